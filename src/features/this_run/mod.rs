//! This run: what the side column shows while nothing is selected.

pub mod earlier;
pub mod flights;
pub mod start;

use recraft_i18n::t;
use recraft_session::Action;

use crate::features::inspector::cards::StartCard;
use crate::features::inspector::view::key_form::key_form;
use crate::features::inspector::view::network::{Partition, PartitionProps};
use crate::features::inspector::view::parts::{TITLE, action_grid, folded};
use crate::page::Page;
use crate::ui::element::{Element, button, component, div, el};
use crate::ui::memo::memo;
use crate::ui::press::{act, change_in_sandbox};

/// The parts that other features draw.
pub struct Parts {
    /// The controls for which the header and the bar of a narrow page have no room.
    pub controls: Option<Element>,
    pub flights: Element,
    /// The sections that show the state of the whole run.
    pub views: [Element; 3],
}

pub fn this_run(card: &StartCard, parts: Parts, page: &Page) -> Element {
    let on = &page.on;
    let way_back =
        || button("button").id("own-run").on_click(act(on, Action::OpenOwnRun)).child(t!("Back to your run"));
    let partition = || {
        component::<Partition>(PartitionProps {
            nodes: card.nodes.clone(),
            names: page.session.names().clone(),
            on: on.clone(),
        })
    };
    let can_take_run = page.session.lesson().is_some_and(|card| !card.hides_mistake())
        && !page.activity().hides_the_answer(&page.session);
    div("card start")
        .key("start")
        .child(el("h2").id(TITLE).attr("tabindex", "-1").child(t!("This run")))
        .child(can_take_run.then(|| change_in_sandbox(on)))
        // While the run plays, the column is rendered often. The field must keep what the user types.
        .child(memo(start::start, start::Props::of(page)))
        .child(parts.controls)
        .child(action_grid(card.acts.iter().filter(|act| act.id != "load"), on))
        .child(page.activities.own_run().is_some().then(way_back))
        .child(parts.flights)
        .child(folded("key-section", t!("Read or write a key"), None).child(key_form(0, &card.asking, on)))
        .child((!card.cut).then(partition))
        .children(parts.views)
        .child(earlier::section(&page.activities, on))
}
