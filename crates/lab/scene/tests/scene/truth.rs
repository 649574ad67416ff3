//! Holds the picture of every step of every lesson, story and practice template against the state of the nodes.

use recraft_lesson::Cue;
use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::node::{Node, Role};
use recraft_scene::compose::still;
use recraft_scene::face::CellFace;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::scene::{EntryState, Face, Mark, Scene, Strip};
use recraft_scene::thing::Presence;
use recraft_scene::view::View;
use recraft_sim::server::Server;

use crate::check::Check;
use crate::stage::{played, step, steps_of};
use crate::steps::{STAGES, Step};

fn running(step: &Step) -> impl Iterator<Item = &Node> {
    step.world.servers().filter_map(Server::node)
}

pub(crate) fn a_node_shows_or_counts_each_value_that_a_client_has_written() -> Check {
    Check::of_pictures(2_000, |step, scene, found| {
        // On the board, the rows have the data.
        let scene = if step.view.board.is_some() {
            &step.picture_in(&View { width: scene.width, height: scene.height, board: None, ..step.view })
        } else {
            scene
        };
        for node in running(step).filter(|node| node.cluster().is_some() && node.exchange().is_none()) {
            let has = step
                .world
                .requests()
                .keys()
                .filter(|(key, _)| node.machine().data.contains_key(*key))
                .count();
            let mark = scene.node(node.id()).expect("it is drawn");
            let shown =
                mark.things.iter().filter(|thing| thing.presence == Presence::Kept).count() + mark.more;
            found.push((has != shown).then(|| format!("{} has {has} values, and shows {shown}", node.id())));
        }
    })
}

pub(crate) fn equal_logs_look_equal() -> Check {
    Check::of_pictures(2_000, |step, scene, found| {
        let node = |strip: &Strip| step.world.server(strip.node).expect("it exists").node_or_disk();
        let content = |strip: &Strip| {
            strip.cells.iter().map(|cell| (cell.index, cell.term, cell.face.clone())).collect::<Vec<_>>()
        };
        for (one, other) in scene.strips().zip(scene.strips().skip(1)) {
            if node(one).cluster() == node(other).cluster()
                && node(one).log() == node(other).log()
                && node(one).durable().passed == node(other).durable().passed
            {
                found.push(
                    (content(one) != content(other)).then(|| format!("{} and {}", one.node, other.node)),
                );
            }
        }
    })
}

pub(crate) fn a_filled_cell_is_what_its_node_knows_and_the_band_covers_all_of_them() -> Check {
    Check::of_pictures(10_000, |step, scene, found| {
        for strip in scene.strips() {
            let node = step.world.server(strip.node).expect("it exists").node_or_disk();
            for cell in strip.cells.iter().filter(|cell| cell.term.is_some()) {
                let (knows, band) = (cell.index <= node.commit(), strip.band.map_or(0, |(last, _)| last));
                let is_right =
                    knows == (cell.look == EntryState::Committed) && (!knows || cell.index <= band);
                found.push((!is_right).then(|| format!("entry {} of {}", cell.index, strip.node)));
            }
        }
    })
}

#[test]
fn the_band_outlasts_crashes_and_shows_which_entries_conflict() {
    let mut steps = steps_of("06-the-commit-rule");
    let mut step =
        steps.find(|step| step.text.contains("Committed entries are safe")).expect("a known caption");
    (step.cue, step.view.board) = (Cue::default(), None);
    let scene = step.picture(STAGES[0]);
    assert!(scene.strips().all(|strip| strip.band.is_some_and(|(last, _)| last == 3)));
    assert!(running(&step).all(|node| node.commit() < 3));
    let hatched = |strip: &Strip| strip.cells.iter().filter(|cell| cell.is_outvoted).count();
    assert_eq!(scene.strips().map(hatched).collect::<Vec<_>>(), [2, 0, 0, 0, 0]);
}

pub(crate) fn the_steps_of_splits_and_merges_have_their_letters() -> Check {
    Check::of_pictures(500, |step, scene, found| {
        for strip in scene.strips() {
            let node = step.world.server(strip.node).expect("it exists").node_or_disk();
            for cell in strip.cells.iter().filter(|_| node.cluster().is_some()) {
                let letter = match node.log().get(cell.index).and_then(|entry| entry.config()) {
                    Some(ConfigEntry::SplitJoint(_)) => 'J',
                    Some(ConfigEntry::SplitNew(_) | ConfigEntry::MergeNew(_)) => 'N',
                    Some(ConfigEntry::MergePrepare(_)) => 'P',
                    _ => continue,
                };
                found.push(
                    (cell.face != Some(CellFace::Letter(letter)))
                        .then(|| format!("entry {} of {}", cell.index, strip.node)),
                );
            }
        }
    })
}

pub(crate) fn the_joint_phase_has_trays_that_cover_no_node() -> Check {
    Check::of_pictures(40, |step, scene, found| {
        let needs_both = |node: &Node| {
            matches!(node.configuration().stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_))
                && node.election_quorum().0.len() > 1
                && node.cluster().is_some_and(|cluster| !step.world.lineage().has_ended(cluster))
        };
        let shows_votes = !step.is_question && step.cue.shows(recraft_lesson::SymbolKind::Votes);
        if shows_votes
            && step.view.board.is_none()
            && scene.seams().next().is_some()
            && running(step).any(needs_both)
        {
            found.push(scene.ballots().next().is_none().then(|| "no tray".to_owned()));
        }
        for ballots in scene.ballots() {
            let covered = scene
                .nodes()
                .find(|node| Rect::square(node.at, 0.7 * node.radius).overlaps(&ballots.bounds()));
            found.push(covered.map(|node| format!("a tray covers {}", node.id)));
        }
    })
}

pub(crate) fn no_line_passes_behind_a_node_and_nothing_touches_the_edge() -> Check {
    Check::of_pictures(3_000, |_, scene, found| {
        for link in scene.links() {
            let others = scene.nodes().filter(|node| node.id != link.ends.0 && node.id != link.ends.1);
            let points: Vec<Point> = (0..=20_u8).map(|step| link.path.at(f32::from(step) / 20.0)).collect();
            let hit = others
                .into_iter()
                .find(|node| points.iter().any(|at| at.distance(node.at) < 0.95 * node.radius));
            found.push(hit.map(|node| format!("the line of {} passes behind {}", link.ends.0, node.id)));
        }
        let stage = Rect::new(0.0, 0.0, scene.width, scene.height).grown(-2.0);
        found.extend(
            scene
                .hulls()
                .map(|hull| (!stage.contains(&Rect::around(&hull.outline), 0.0)).then(|| "edge".to_owned())),
        );
    })
}

pub(crate) fn a_caption_stops_without_a_swarm_of_messages() -> Check {
    Check::of_pictures(1_000, |_, scene, found| {
        let count = scene.flights().filter(|flight| !flight.held).count();
        let has_swarm = scene.marks.iter().any(|mark| matches!(mark, Mark::Swarm(_)));
        found.push((has_swarm || count > 2 * scene.nodes().count()).then(|| format!("{count} messages")));
    })
}

pub(crate) fn a_practice_question_shows_the_logs_whole() -> Check {
    Check::of_pictures(400, |step, scene, found| {
        for strip in scene.strips().filter(|_| step.view.asks) {
            let first = strip.cells.first().map_or(1, |cell| cell.index);
            found.push(
                (first > 1 || strip.h < 9.0)
                    .then(|| format!("the log of {} begins at {first}, in {} px", strip.node, strip.h)),
            );
        }
    })
}

fn picture(text: &str) -> Scene {
    still(&played(text), &View::sized(1100.0, 700.0))
}

#[test]
fn a_pre_candidate_does_not_look_like_a_candidate() {
    let text = "nodes 3\nset pre-vote on\nhold everything\nfire election timer of n1";
    assert!(matches!(
        played(text).servers().next().and_then(Server::node).map(Node::role),
        Some(Role::PreCandidate { .. })
    ));
    assert_eq!(picture(text).nodes().next().map(|node| node.face), Some(Face::PreCandidate));
}

#[test]
fn a_copy_and_the_advice_to_ask_the_leader_have_labels() {
    let labels =
        |text: &str| picture(text).flights().filter_map(|flight| flight.label.clone()).collect::<Vec<_>>();
    assert_eq!(labels("nodes 3\nn1 times out\nduplicate request-vote from n1 to n2\nafter 5ms"), ["copy"]);
    let asks = "nodes 3\nset latency 10ms\nn1 times out\nafter 100ms\nk1 gets x at n2\nafter 15ms";
    assert_eq!(labels(asks), ["ask n1"]);
}

#[test]
fn labels_claim_only_what_has_happened() {
    let cases = [
        ("12-one-at-a-time-and-joint.15", ">joining<", ">no data<"),
        ("21-puzzle-the-lost-write.09", ">(none)<", ">nothing<"),
        ("merge-coordinator-dies-before-prepare.01", ">c1<", ">Merge?<"),
    ];
    for (name, right, wrong) in cases {
        let picture = recraft_scene::svg::svg(&step(name).picture(STAGES[0]));
        assert!(picture.contains(right) && !picture.contains(wrong), "{name}");
    }
    let served = |name: &str| {
        // Its captions do not name the keys.
        still(&step(name).world, &View::sized(1280.0, 500.0)).keys().filter(|keys| keys.served).count()
    };
    assert_eq!(["split-votes-from-every-group.01", "split-votes-from-every-group.02"].map(served), [3, 0]);
}
