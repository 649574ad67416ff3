//! The parts that the cards below the picture share: that of a lesson, and that of a reader who is a node.

use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, div, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, presenter_button, press};

/// What another feature adds to a step of a lesson.
#[derive(Default)]
pub struct Addition {
    /// It stands below the caption, and screen readers read it with the caption.
    pub text: Html,
    /// They stand beside Back and Next.
    pub buttons: Html,
}

impl Addition {
    pub fn of_text(text: Html) -> Self {
        Self { text, buttons: Html::default() }
    }
}

/// The title and the progress of a card. They are in the header of the page, or else the first line of the card.
pub struct Heading {
    pub title: String,
    pub progress: Option<Progress>,
    /// A button besides those for the presenter view and for closing.
    pub button: Option<Element>,
    pub close: Close,
}

#[derive(Clone, Copy)]
pub struct Progress {
    /// The number of the shown page, from 1.
    pub page: usize,
    pub pages: usize,
}

/// The button that closes a card.
pub struct Close {
    pub id: &'static str,
    pub label: &'static str,
    pub title: &'static str,
    pub sends: Msg,
}

impl Heading {
    pub fn draw(self, presenting: bool, on: &Callback<Msg>) -> Html {
        let Close { id, label, title, sends } = self.close;
        div("lesson-head")
            .id("heading")
            .child(el("h2").child(self.title))
            .child(self.progress.map(Progress::bar))
            .child(self.progress.map(|Progress { page, pages }| {
                span("count").child(t!("{number} of {count}", number = page, count = pages))
            }))
            .child(self.button)
            .child(presenter_button(presenting, on))
            .child(icon_button(Icon::Close, label, title).class("close").id(id).on_click(press(on, sends)))
            .into()
    }
}

impl Progress {
    fn bar(self) -> Element {
        div("bar").attr("aria-hidden", "true").style(format!("--page:{};--pages:{}", self.page, self.pages))
    }
}
