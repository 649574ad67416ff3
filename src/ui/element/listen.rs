//! The listeners of elements. Yew has a different type for each kind of event, and these are the ones that
//! the page needs.

use std::rc::Rc;

use yew::html::{
    onblur, onchange, onclick, oncopy, onfocus, oninput, onkeydown, onpointercancel, onpointerdown,
    onpointerleave, onpointermove, onpointerup, onscroll, onsubmit, ontoggle, onwheel,
};
use yew::prelude::*;
use yew::virtual_dom::Listener;

use super::Element;

impl Element {
    /// Called when the user clicks, or presses a button with the keyboard.
    pub fn on_click(self, told: impl Into<Callback<MouseEvent>>) -> Self {
        self.listen(Rc::new(onclick::Wrapper::new(told.into())))
    }

    /// Makes a button ignore the second click of a double click, although its name stays the same.
    pub fn once(self) -> Self {
        self.attr("data-once", true)
    }

    /// Called when the element opens or closes.
    pub fn on_toggle(self, told: impl Into<Callback<Event>>) -> Self {
        self.listen(Rc::new(ontoggle::Wrapper::new(told.into())))
    }

    pub fn on_scroll(self, told: impl Into<Callback<Event>>) -> Self {
        self.listen(Rc::new(onscroll::Wrapper::new(told.into())))
    }

    /// Called when the user has finished a change.
    pub fn on_change(self, told: impl Into<Callback<Event>>) -> Self {
        self.listen(Rc::new(onchange::Wrapper::new(told.into())))
    }

    /// Called for each change while the user types.
    pub fn on_input(self, told: impl Into<Callback<InputEvent>>) -> Self {
        self.listen(Rc::new(oninput::Wrapper::new(told.into())))
    }

    /// Called when the user copies the selected text.
    pub fn on_copy(self, told: impl Into<Callback<Event>>) -> Self {
        self.listen(Rc::new(oncopy::Wrapper::new(told.into())))
    }

    /// Called when the user submits a form.
    pub fn on_submit(self, told: impl Into<Callback<SubmitEvent>>) -> Self {
        self.listen(Rc::new(onsubmit::Wrapper::new(told.into())))
    }

    pub fn on_focus(self, told: impl Into<Callback<FocusEvent>>) -> Self {
        self.listen(Rc::new(onfocus::Wrapper::new(told.into())))
    }

    pub fn on_blur(self, told: impl Into<Callback<FocusEvent>>) -> Self {
        self.listen(Rc::new(onblur::Wrapper::new(told.into())))
    }

    pub fn on_key_down(self, told: impl Into<Callback<KeyboardEvent>>) -> Self {
        self.listen(Rc::new(onkeydown::Wrapper::new(told.into())))
    }

    pub fn on_pointer_down(self, told: impl Into<Callback<PointerEvent>>) -> Self {
        self.listen(Rc::new(onpointerdown::Wrapper::new(told.into())))
    }

    pub fn on_pointer_move(self, told: impl Into<Callback<PointerEvent>>) -> Self {
        self.listen(Rc::new(onpointermove::Wrapper::new(told.into())))
    }

    pub fn on_pointer_up(self, told: impl Into<Callback<PointerEvent>>) -> Self {
        self.listen(Rc::new(onpointerup::Wrapper::new(told.into())))
    }

    /// Called when the browser takes over the pointer, for example to scroll.
    pub fn on_pointer_cancel(self, told: impl Into<Callback<PointerEvent>>) -> Self {
        self.listen(Rc::new(onpointercancel::Wrapper::new(told.into())))
    }

    pub fn on_pointer_leave(self, told: impl Into<Callback<PointerEvent>>) -> Self {
        self.listen(Rc::new(onpointerleave::Wrapper::new(told.into())))
    }

    pub fn on_wheel(self, told: impl Into<Callback<WheelEvent>>) -> Self {
        self.listen(Rc::new(onwheel::Wrapper::new(told.into())))
    }

    fn listen(mut self, listener: Rc<dyn Listener>) -> Self {
        self.0.listeners.push(Some(listener));
        self
    }
}
