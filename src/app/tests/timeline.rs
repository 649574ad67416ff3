//! The levels of the timeline, and what its lanes say about durations.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::lanes::{Bar, Fill, Lane};
use recraft_scene::palette::Theme;
use recraft_session::diagram_lanes::DiagramLanes;
use recraft_session::{Action, Selection};
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::msg::{DiagramMsg, Level, Msg};

fn bars(lab: &Lab, node: NodeId, fill: Fill) -> Vec<Bar> {
    let (row, _) = lab.picture().rows.iter().rfind(|(row, _)| row.lane == Lane::Node(node)).expect("a lane");
    row.bars.iter().filter(|bar| bar.fill == fill).cloned().collect()
}

#[test]
fn the_first_fault_opens_the_timeline_unless_the_user_has_closed_it() {
    let mut lab = Lab::led("five");
    lab.run("#offer-fault");
    assert!(lab.has("lane-n1"));

    let mut lab = Lab::led("five");
    lab.run("#lanes-toggle #level-charts #offer-fault");
    assert_eq!(lab.app.page.level(), Some(Level::Charts));
    lab.run("#lanes-toggle #offer-fault");
    assert!(!lab.app.page.shows_open_timeline());
}

#[test]
fn a_run_without_pins_has_only_messages_and_charts() {
    let mut lab = Lab::open("?lesson=02-leader-election&panels=1");
    lab.run("#lanes-toggle");
    assert_eq!(lab.app.page.level(), Some(Level::Messages));
    assert!(lab.has("level-charts") && !lab.has("level-nodes"));
}

#[test]
fn a_mark_above_the_diagram_opens_its_pin() {
    let mut lab = Lab::led("five");
    lab.run("#offer-fault #level-messages");
    assert!(lab.has("diagram-frame") && !lab.has("pin-0"));
    lab.run("#pin-mark-0");
    assert!(lab.has("pin-0") && lab.text("lane-card").starts_with("crash"));
}

#[test]
fn the_presenter_view_keeps_its_plain_diagram_and_its_own_time_range() {
    let mut lab = Lab::led("five-by-five");
    let mut look = |inputs: &str| {
        lab.run(inputs);
        let diagram = lab.app.page.diagram((800.0, 200.0), Theme::Light, None, None);
        (lab.session().past().window.span_us as u64, diagram.is_annotated, diagram.lanes.len())
    };
    assert_eq!(look("#lanes-toggle #level-messages"), (100_000, true, 6));
    assert_eq!(look("#past-out p"), (400_000, false, 25));
    assert_eq!(look("p"), (160_000, true, 6));
}

#[test]
fn a_large_diagram_follows_the_selection_unless_it_shows_all_nodes() {
    let mut lab = Lab::led("five-by-five");
    lab.run("#lanes-toggle #level-messages");
    let mut select = |item| {
        lab.send(Msg::Act(Action::Select(Some(item))));
        lab.session().nodes_of_diagram().and_then(|nodes| nodes.first())
    };
    assert_eq!(select(Selection::Cluster(ClusterId(4))), Some(NodeId(16)));
    assert_eq!(select(Selection::Node(NodeId(7))), Some(NodeId(6)));
    lab.send(Msg::Diagram(DiagramMsg::Lanes(DiagramLanes::AllNodes)));
    lab.run("1");
    assert_eq!(lab.session().nodes_of_diagram(), None);
}

#[test]
fn a_step_has_a_duration_only_if_its_bar_is_the_whole_phase() {
    let mut lab = Lab::led("five");
    lab.run("#lanes-toggle #random-faults Space");
    lab.play_for_ms(6_000);
    lab.run("#lanes-fit");
    let tracks = lab.session().lanes().now().tracks;
    let end_us = lab.session().lanes().now().end_us;
    let phases = tracks.phases(ClusterId(1), &(0..end_us));
    let (timed, others): (Vec<&Bar>, Vec<&Bar>) =
        lab.picture().steps().partition(|bar| bar.duration_us.is_some());
    assert!(timed.len() > 5 && others.len() > 1);
    for bar in timed {
        let phase = phases.iter().find(|phase| phase.from_us == bar.from_us).expect("a phase");
        assert!(
            phase.until_us < end_us && bar.duration_us == Some(phase.until_us - phase.from_us),
            "{bar:?}"
        );
    }
}

#[test]
fn a_short_run_shows_the_durations_of_its_steps_and_the_term_of_its_leader() {
    let mut lab = Lab::led("five");
    lab.run("#lanes-toggle");
    let svg = lab.app.lanes.svg(&lab.app.page, Theme::Light);
    for text in [">No leader · 152 ms<", ">Election · 29 ms<", ">n1 leads<", ">term 1<"] {
        assert!(svg.contains(text), "{text}");
    }
}

#[test]
fn a_lane_shows_how_long_its_node_is_cut_off_from_a_majority() {
    let mut lab = Lab::led("five");
    let minority: NodeSet = [NodeId(4), NodeId(5)].into_iter().collect();
    let from_us = lab.session().world().now_us();
    lab.command(Command::Partition { groups: vec![minority.clone()] });
    lab.play_for_ms(300);
    assert_eq!(bars(&lab, NodeId(4), Fill::CutOff)[0].duration_us, None, "it has not ended");
    lab.command(Command::Heal);
    // With only its link to n1, n2 still hears from the leader.
    for other in [3, 4, 5].map(NodeId) {
        lab.command(Command::CutLink { from: NodeId(2), to: other });
        lab.command(Command::CutLink { from: other, to: NodeId(2) });
    }
    lab.play_for_ms(100);
    for node in lab.session().world().everyone().iter() {
        let times: Vec<_> =
            bars(&lab, node, Fill::CutOff).iter().map(|bar| (bar.from_us, bar.duration_us)).collect();
        assert_eq!(
            times,
            if minority.contains(node) { vec![(from_us, Some(300_000))] } else { vec![] },
            "{node}"
        );
    }
}

#[test]
fn one_press_fits_a_long_run_into_the_lanes() {
    let mut lab = Lab::led("five");
    lab.run("#lanes-toggle");
    assert!(!lab.has("lanes-fit"));
    for _ in 0..40 {
        let leader = lab.leader();
        lab.command(Command::Crash { node: leader });
        lab.app.page.session.play_to(lab.session().world().now_us() + 1_500_000);
        lab.command(Command::Restart { node: leader });
    }
    lab.wait();
    assert!(lab.picture().hides()[0]);
    lab.run("#lanes-fit");
    let view = lab.picture().time_in_view();
    assert!(
        view.start == 0 && view.end >= lab.session().world().now_us() && lab.picture().hides() == [false; 2]
    );
    lab.run("#lanes-fit");
    assert!(lab.picture().hides()[0]);
}
