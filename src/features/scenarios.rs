//! The list of the scenarios in the library.

use recraft_script::library::{Entry, Shelf};
use recraft_words::t;
use yew::prelude::*;

use crate::activity::Activity;
use crate::features::introductions::offered_scenarios;
use crate::msg::Msg;
use crate::page::library::scenario;
use crate::ui::element::{Element, div, el, fragment, p};
use crate::ui::press::press;

fn shelf_title(shelf: Shelf) -> &'static str {
    match shelf {
        Shelf::Start => t!("Start here"),
        Shelf::Famous => t!("Famous failures"),
        Shelf::Runbooks => t!("Runbooks"),
        Shelf::Raft => t!("Elections and logs"),
        Shelf::Members => t!("Membership changes"),
        Shelf::Splits => t!("Splits"),
        Shelf::Merges => t!("Merges"),
        Shelf::Mistakes => t!("Deliberate mistakes"),
        Shelf::Lectures => t!("Scenes for lectures"),
    }
}

/// Whether a famous failure is on the stage.
pub fn is_famous(activity: &Activity) -> bool {
    let Activity::Library(name) = activity else { return false };
    scenario(name).is_some_and(|entry| entry.shelf() == Some(Shelf::Famous))
}

/// The list of scenarios with which a run can start.
pub fn list(on: &Callback<Msg>) -> Html {
    let section = |shelf| fragment().child(el("h3").child(shelf_title(shelf))).child(on_shelf(shelf, on));
    div("library")
        .child(p("lead").child(t!(
            "Each scenario is a run. You can play it, pause it, step through it, or change something in the middle."
        )))
        .children(Shelf::ALL.map(section))
        .into()
}

pub fn famous(on: &Callback<Msg>) -> Html {
    div("library").child(on_shelf(Shelf::Famous, on)).into()
}

fn on_shelf(shelf: Shelf, on: &Callback<Msg>) -> Element {
    let scenarios = offered_scenarios();
    let entries = scenarios.iter().filter(|entry| entry.shelf() == Some(shelf));
    el("ul").class("suggestions").children(entries.map(|entry| one(entry, on)))
}

fn one(entry: &Entry, on: &Callback<Msg>) -> Html {
    el("li")
        .key(entry.name().to_owned())
        .child(
            el("button")
                .id(format!("story-{}", entry.name()))
                .on_click(press(on, Msg::OpenScenario(entry.name().to_owned())))
                .child(el("strong").child(entry.title().to_owned()))
                .child(el("span").child(entry.about())),
        )
        .into()
}
