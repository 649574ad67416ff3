//! The card of a dare: a button for each node, hints, and what the state of the run says about the attempt.

pub mod merge;
pub mod split;

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_words::t;

use crate::activity::Activity;
use crate::features::introductions;
use crate::session::dare::{Dare, DareStep};
use crate::session::{Action, LessonCard, Session};
use crate::ui::caption::Addition;
use crate::ui::element::{Element, button, div, fragment, p};
use crate::ui::names::Names;
use crate::ui::press::act;

/// Whether the reader is at a dare, or has left the story there.
pub fn is_open(card: &LessonCard, activity: &Activity) -> bool {
    card.dare().is_some_and(|dare| introductions::is(activity, dare.story()))
}

/// Whether the attempt has shown what the dare is about, so that the story can go on.
pub fn is_done(session: &Session) -> bool {
    match session.dare() {
        Some(Dare::Split) => split::Outcome::of(session.world()).is_won(),
        Some(Dare::Merge) => merge::Outcome::of(session).is_final(),
        None => false,
    }
}

/// What differs between the cards of the dares.
struct Parts {
    text: Element,
    /// The nodes that are cut off, or down.
    picked: NodeSet,
    /// What the button of a node does.
    label: fn(&str) -> String,
    button: Option<Element>,
    /// Each gives more away than the one before.
    hints: Vec<&'static str>,
}

pub fn dare(card: &LessonCard, names: Names<'_>) -> Addition {
    let parts = match card.dare() {
        Some(Dare::Split) => split::parts(card, names),
        Some(Dare::Merge) => merge::parts(names),
        None => return Addition::default(),
    };
    let pick = |node: NodeId| {
        move_button(DareStep::Pick(node), names)
            .id(format!("dare-{node}"))
            .label((parts.label)(&node.to_string()))
            .truth("aria-pressed", parts.picked.contains(node))
            .child(node.to_string())
    };
    let everyone = names.session.world().everyone();
    let nodes = div("dare-nodes").role("group").label(t!("Nodes")).children(everyone.iter().map(pick));
    let mut text =
        fragment().child(parts.text.id("dare").class_if("plays", names.session.playback().is_moving()));
    let mut buttons = fragment().child(nodes).child(div("dare-main").child(parts.button));
    if !parts.hints.is_empty() {
        // After the last hint, the first one comes again.
        let hint = card.hints.checked_sub(1).map(|place| parts.hints[place % parts.hints.len()]);
        let word = if hint.is_some() { t!("Next hint") } else { t!("Hint") };
        text = text.child(hint.map(|hint| p("aside").id("dare-hint-text").child(hint)));
        buttons = buttons.child(move_button(DareStep::Hint, names).id("dare-hint").child(word));
    }
    Addition { text: text.into(), buttons: buttons.into() }
}

fn move_button(step: DareStep, names: Names<'_>) -> Element {
    button("button").on_click(act(names.on, Action::Dare(step)))
}
