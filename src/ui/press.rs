//! Buttons, and their callbacks. [`press`] is not generic, so that the program contains it only once.

use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_session::acts::Act;
use recraft_session::input::{Intent, Source};
use recraft_session::{Action, Selection};
use recraft_sim::command::Command;
use yew::prelude::*;

use super::icon::Icon;
use crate::msg::Msg;
use crate::ui::element::{Element, Piece, Value, button, span};

/// Sends this message when the button is pressed.
pub fn press(on: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    let on = on.clone();
    Callback::from(move |_| on.emit(msg.clone()))
}

/// Sends these messages in their order when the button is pressed.
pub fn press_all(on: &Callback<Msg>, messages: Vec<Msg>) -> Callback<MouseEvent> {
    let on = on.clone();
    Callback::from(move |_| messages.iter().for_each(|msg| on.emit(msg.clone())))
}

/// Sends this action to the session when the button is pressed.
pub fn act(on: &Callback<Msg>, action: Action) -> Callback<MouseEvent> {
    press(on, Msg::Act(action))
}

/// Sends this intent when the button is pressed.
pub fn intend(on: &Callback<Msg>, intent: Intent) -> Callback<MouseEvent> {
    press(on, Msg::Input(intent, Source::Button))
}

/// The button of an act.
pub fn act_button(act: &Act, on: &Callback<Msg>) -> Element {
    acting(button("button").id(act.id).child(&act.name), act, on).once()
}

/// Lets a button carry out an act.
pub fn acting(made: Element, act: &Act, on: &Callback<Msg>) -> Element {
    explained(made, act).on_click(press(on, sent_by(act)))
}

/// Lets a button carry out an action, unless there is a reason against it.
pub fn unless(made: Element, why_not: Option<&str>, action: Action, on: &Callback<Msg>) -> Element {
    let msg = why_not.map_or(Msg::Act(action), |why_not| Msg::Complain(why_not.into()));
    grey(made, why_not).on_click(press(on, msg))
}

/// While a button cannot work, it is grey. But it keeps the focus, and still reacts: it says why.
pub fn grey(made: Element, why_not: Option<&str>) -> Element {
    match why_not {
        Some(why_not) => made.title(why_not.to_owned()).truth("aria-disabled", true),
        None => made,
    }
}

fn explained(made: Element, act: &Act) -> Element {
    let title = match act.key {
        Some(key) => with_brackets(&act.about, key.to_ascii_uppercase()),
        None => act.about.clone(),
    };
    grey(made.title(title), act.does.as_ref().err().map(String::as_str))
}

fn sent_by(act: &Act) -> Msg {
    act.does.clone().map_or_else(Msg::Complain, Msg::Act)
}

/// A button that carries out a planned change and ends the plan. Without a command, the change is not possible.
pub fn carry_out(
    id: &'static str,
    name: impl Piece,
    command: Option<Command>,
    on: &Callback<Msg>,
) -> Element {
    let is_possible = command.is_some();
    let sender = on.clone();
    let carry_out = move |_: MouseEvent| {
        if let Some(command) = command.clone() {
            sender.emit(Msg::Act(Action::Edit(None)));
            // The last action decides whether there is a complaint.
            sender.emit(Msg::Act(Action::Do(command)));
        }
    };
    button("button primary").id(id).attr("disabled", !is_possible).on_click(carry_out).child(name)
}

/// Sends the message that `message` makes of an event, if it makes one.
pub fn send<E: 'static>(on: &Callback<Msg>, message: impl Fn(E) -> Option<Msg> + 'static) -> Callback<E> {
    let on = on.clone();
    Callback::from(move |event| {
        if let Some(msg) = message(event) {
            on.emit(msg);
        }
    })
}

/// A button that shows only an icon.
pub fn icon_button(icon: Icon, label: impl Value, title: impl Value) -> Element {
    button("button quiet icon").label(label).title(title).child(icon.draw())
}

/// The button that turns the ring into the board, and back. `logs` says whether the board is on the stage.
pub fn layout_button(id: &'static str, logs: bool, on: &Callback<Msg>) -> Element {
    let (icon, word, title) = if logs {
        (Icon::Ring, t!("Ring"), t!("Show the nodes in a ring (L)"))
    } else {
        (Icon::Rows, t!("Logs"), t!("Show the logs as rows (L)"))
    };
    word_button("button quiet layout", icon, word, title).id(id).on_click(press(on, Msg::OtherLayout))
}

pub fn presenter_button(presenting: bool, on: &Callback<Msg>) -> Element {
    let icon = if presenting { Icon::Shrink } else { Icon::Whole };
    icon_button(icon, t!("Presenter view"), t!("Presenter view: only the stage and large text (P)"))
        .id("present")
        .truth("aria-pressed", presenting)
        .on_click(press(on, Msg::Present(!presenting)))
}

/// The button that hands the run of a lesson to the Sandbox.
pub fn change_in_sandbox(on: &Callback<Msg>) -> Element {
    button("button")
        .id("to-sandbox")
        .on_click(press(on, Msg::PlayInSandbox))
        .child(t!("Change it in the Sandbox"))
}

/// The button that adds what the user sees to their lecture.
pub fn add_to_lecture(id: &'static str, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, Msg::AddToLecture)).child(t!("Add to lecture"))
}

/// The same where there is little room.
pub fn add_to_lecture_icon(id: &'static str, on: &Callback<Msg>) -> Element {
    icon_button(Icon::Plus, t!("Add to lecture"), t!("Add this as a slide to your lecture (M)"))
        .id(id)
        .on_click(press(on, Msg::AddToLecture))
}

/// The way out of the presenter view, which hides all other controls.
pub fn leave_presenter_view(on: &Callback<Msg>) -> Element {
    button("button leave-presenting")
        .id("present")
        .on_click(press(on, Msg::Present(false)))
        .child(Icon::Shrink.draw())
        .child(t!("End presenter view"))
}

/// A button with an icon and a word. Where there is little room, the style sheet hides the word.
pub fn word_button(class: &'static str, icon: Icon, word: &'static str, title: &'static str) -> Element {
    button(class).label(word).title(title).child(icon.draw()).child(span("word").child(word))
}

/// A name that selects its item.
pub fn link(on: &Callback<Msg>, target: Selection, name: &str) -> Html {
    button("link").on_click(act(on, Action::Select(Some(target)))).child(name.to_owned()).into()
}

/// A node's name, which selects the node.
pub fn node_link(on: &Callback<Msg>, node: NodeId, names: &NodeNames) -> Html {
    link(on, Selection::Node(node), &names.of(node))
}

/// A cluster's name, which selects the cluster.
pub fn cluster_link(on: &Callback<Msg>, cluster: ClusterId) -> Html {
    link(on, Selection::Cluster(cluster), &cluster.to_string())
}
