//! The page after chapter 4. It compares ReCraft's membership change with Raft's two methods.
//!
//! Its example is the change that the reader has just made.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::membership::steps;
use recraft_protocol::quorum::{SizeChange, majority};
use recraft_protocol::settings::MembershipScheme;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_session::input::Destination;

use super::view::{chapters, last_page, onward, want_more};
use crate::features::lessons::Course;
use crate::msg::Chapter;
use crate::page::Page;
use crate::ui::element::{Element, div, el, p, span};

const OLD_MEMBERS: usize = 5;
const NEW_MEMBERS: usize = 7;

/// What the example takes with one method.
#[derive(Debug, PartialEq, Eq)]
struct Cost {
    steps: usize,
    /// How many nodes must answer in the hardest step, if the right ones answer first.
    nodes_at_best: usize,
    /// The same if the wrong ones do.
    nodes_at_worst: usize,
}

impl Cost {
    fn of(scheme: MembershipScheme) -> Self {
        let members = |count: usize| (1..).map(NodeId).take(count).collect::<NodeSet>();
        let entries = steps(scheme, &members(OLD_MEMBERS), &members(NEW_MEMBERS)).unwrap_or_default();
        if scheme == MembershipScheme::Joint {
            let SizeChange { joint_at_best, joint_at_worst, .. } = SizeChange::of(OLD_MEMBERS, NEW_MEMBERS);
            return Self {
                steps: entries.len(),
                nodes_at_best: joint_at_best,
                nodes_at_worst: joint_at_worst,
            };
        }
        let mut nodes = majority(NEW_MEMBERS);
        for entry in &entries {
            if let ConfigEntry::Membership { quorum, .. } = entry {
                nodes = nodes.max(*quorum);
            }
        }
        Self { steps: entries.len(), nodes_at_best: nodes, nodes_at_worst: nodes }
    }
}

pub(super) fn methods(course: &Course, after: &Destination, page: &Page) -> Element {
    let point = |name: &'static str, text: &'static str| {
        p("ending-point").child(el("strong").child(name)).child(signs().space).child(text)
    };
    let words = div("ending-words")
        .id("ending-words")
        .child(el("h2").child(t!("Is ReCraft's way better?")))
        .child(p("dim").child(t!("Three safe ways to grow from five members to seven")));
    let points = div("ending-ways")
        .child(point(
            t!("Gain:"),
            t!("Any five nodes will do, while joint consensus must count two lists. And however many nodes join, two steps are enough."),
        ))
        .child(point(t!("Cost:"), t!("It always needs five, so that the nodes left over are too few to elect a leader. The other methods can do with four.")))
        .child(want_more(Chapter::Members, &page.on));
    let body = div("ending-body").child(words).child(table()).child(points);
    last_page(body, chapters(None, course), onward(after, course, page), &page.on)
}

fn table() -> Element {
    let titles = [t!("Method"), t!("Steps"), t!("Nodes needed")];
    let head = el("tr").children(titles.map(|title| el("th").attr("scope", "col").child(title)));
    let rows = [
        row(t!("One node at a time"), MembershipScheme::OneAtATime),
        row(t!("Joint consensus"), MembershipScheme::Joint),
        row("ReCraft", MembershipScheme::ReCraft),
    ];
    el("table")
        .class("methods")
        .id("methods")
        .child(el("thead").child(head))
        .child(el("tbody").children(rows))
}

/// A step is a diamond, as in the logs, and a node is a circle.
fn row(name: &'static str, scheme: MembershipScheme) -> Element {
    let Cost { steps, nodes_at_best, nodes_at_worst } = Cost::of(scheme);
    let diamonds = (0..steps).map(|_| span("method-step"));
    let circles = (0..NEW_MEMBERS).map(|index| {
        span("method-node")
            .class_if("needed", index < nodes_at_best)
            .class_if("perhaps", (nodes_at_best..nodes_at_worst).contains(&index))
    });
    let nodes = if nodes_at_best == nodes_at_worst {
        nodes_at_best.to_string()
    } else {
        t!("{least} to {most}", least = nodes_at_best, most = nodes_at_worst)
    };
    let marks = || span("method-marks").attr("aria-hidden", "true");
    el("tr")
        .child(el("th").attr("scope", "row").child(name))
        .child(el("td").child(marks().children(diamonds)).child(steps))
        .child(el("td").child(marks().children(circles)).child(nodes))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The sentences beside the table name these numbers.
    #[test]
    fn each_method_has_its_steps_and_its_quorums_from_five_to_seven() {
        let cost = |steps, nodes_at_best, nodes_at_worst| Cost { steps, nodes_at_best, nodes_at_worst };
        assert_eq!(Cost::of(MembershipScheme::OneAtATime), cost(2, 4, 4));
        assert_eq!(Cost::of(MembershipScheme::Joint), cost(2, 4, 5));
        assert_eq!(Cost::of(MembershipScheme::ReCraft), cost(2, 5, 5));
    }
}
