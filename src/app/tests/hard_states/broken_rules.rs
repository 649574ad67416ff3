//! What the page says when a line is off, or when a disk has lost what a line relies on.

use recraft_protocol::types::NodeId;
use recraft_rules::book::Line;

use super::{THREE, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::LaneItem;

fn with_mistake(mistake: &str, start: &str, rest: &str) -> String {
    with_seed(&start.replace("at 0ms", &format!("set mistake {mistake}\nat 0ms")), 3, rest)
}

#[test]
fn only_what_has_survived_a_restart_lights_up() {
    let lit_after = |fault: &str| {
        let rest = format!("at 200ms k1 puts apple = red at n1\nat 400ms {fault}\nat 450ms restart n2");
        let lights = Lab::at_ms(&with_seed(THREE, 3, &rest), 450).session().lights();
        lights.into_iter().filter(|(_, node)| *node == NodeId(2)).map(|(line, _)| line).collect::<Vec<_>>()
    };
    assert_eq!(lit_after("crash n2"), [Line::KeepTerm, Line::KeepVote, Line::KeepLog]);
    assert_eq!(lit_after("n2 loses its last entry"), [Line::KeepTerm, Line::KeepVote]);
    assert_eq!(lit_after("n2 loses its disk"), []);
    let earlier = "n2 loses its last entry\nat 410ms restart n2\nat 420ms crash n2";
    assert_eq!(lit_after(earlier), [Line::KeepTerm, Line::KeepVote, Line::KeepLog]);
}

#[test]
fn a_leader_that_cannot_repair_the_follower_which_it_needs_has_downtime() {
    let rest = "at 300ms pause n1\nat 310ms k1 puts apple = red at n1\nat 690ms k2 puts apple = green at n2
        at 780ms resume n1\nat 1200ms crash n1\nat 1300ms k3 puts pear = green at n3";
    let mut lab = Lab::at_ms(&with_mistake("accept-lower-term", THREE, rest), 3_000);
    assert!(lab.page_text().contains("n3 still leads, but has no quorum"), "{}", lab.text("now-why"));
    lab.open_item(LaneItem::Downtime(1_200_000));
    assert!(lab.text("why-question").starts_with("Why has this downtime not ended"));
    assert_eq!(
        lab.causes(),
        [
            "n1 is down.",
            "Line 6 is switched off: “Refuse or ignore messages from a lower term.”",
            "n3 cannot repair the log of n2, which does not accept its entries."
        ]
    );
}

#[test]
fn of_two_leaders_in_one_term_neither_is_deposed_and_one_that_commits_prevents_downtime() {
    let ignores_votes = "rules \"function vote(me, message) { return true; }\"";
    let start = THREE.replace(
        "at 0ms n1 times out",
        &format!("{ignores_votes}\nat 0ms cut n1 <-> n3\nn1 times out\nn3 times out"),
    );
    let rest = "at 500ms cut off n3\nexpect violation election-safety";
    let lab = Lab::at_ms(&with_seed(&start, 3, rest), 450);
    assert!(lab.text("now-why").contains("n1 and n3 both act as leader"), "{}", lab.text("now-why"));
    assert_eq!(lab.session().lanes().now().tracks.downtimes(&(400_000..1_000_000)), []);
}
