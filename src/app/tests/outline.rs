//! The outline says what the stage shows, so that a student who cannot see can answer the same questions.

use std::rc::Rc;

use recraft_explain::outline::{NodeItem, Outline};
use recraft_lesson::Lesson;
use recraft_protocol::types::NodeId;
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play};
use recraft_scene::compose::still;
use recraft_scene::scene::{EntryState, Face, LinkKind, Mark, Scene};
use recraft_scene::view::{BoardView, View};
use recraft_session::{Action, Preset, Session};
use recraft_sim::command::Command;
use recraft_sim::flight::Endpoint;

use crate::features::lessons::course::english;
use crate::features::outline::of_session;

fn line_of(outline: &Outline, id: NodeId) -> String {
    let mut nodes = outline.clusters.iter().flat_map(|cluster| &cluster.nodes).chain(&outline.spares);
    nodes.find(|node| node.id == id).map(NodeItem::line).expect("each node is in the outline")
}

/// The term of an entry, as a listener gets it from the line of its node.
fn term_in(line: &str, index: u64) -> Option<u32> {
    let (_, rest) = line.split_once("terms of entries ").or_else(|| line.split_once("term of entry "))?;
    let (range, terms) = rest.split(';').next()?.split_once(": ")?;
    let first: u64 = range.split(' ').next()?.parse().ok()?;
    terms.split(' ').filter_map(|term| term.parse().ok()).nth(index.checked_sub(first)? as usize)
}

/// Returns how many marks were compared.
fn compare(scene: &Scene, session: &Session, place: &str) -> usize {
    let outline = of_session(session);
    let says = |node, words: &str| {
        let line = line_of(&outline, node);
        assert!(line.contains(words), "{place}: “{words}” is not in “{line}”");
    };
    let is_compared = |mark: &&Mark| {
        match mark {
            Mark::Strip(strip) => {
                let line = line_of(&outline, strip.node);
                for cell in &strip.cells {
                    assert_eq!(
                        term_in(&line, cell.index),
                        cell.term,
                        "{place}, entry {}: {line}",
                        cell.index
                    );
                    let commit =
                        line.rsplit_once("committed up to ").and_then(|(_, index)| index.parse().ok());
                    if let (Some(commit), Some(_)) = (commit, cell.term) {
                        assert_eq!(
                            cell.index <= commit,
                            cell.look == EntryState::Committed,
                            "{place}: {line}"
                        );
                    }
                }
            }
            Mark::Node(node) => {
                match node.face {
                    Face::Down => says(node.id, "down"),
                    Face::Candidate => says(node.id, "has votes from"),
                    _ => {}
                }
                let signs =
                    [(node.ring.is_some(), "timer"), (node.pulling, "pulls"), (node.alarmed, "violation")];
                signs.iter().filter(|(is_shown, _)| *is_shown).for_each(|(_, words)| says(node.id, words));
            }
            Mark::Link(link) if link.kind == LinkKind::Severed => {
                let both = line_of(&outline, link.ends.0) + &line_of(&outline, link.ends.1);
                assert!(both.contains("cut off from") || both.contains("do not reach"), "{place}: {both}");
            }
            Mark::Flight(mark) => {
                let Some(flight) = session.world().flight(mark.id) else { return false };
                let (_, text) = outline.messages.iter().find(|(id, _)| *id == mark.id).expect("it is listed");
                for end in [flight.from, flight.to] {
                    let Endpoint::Node(node) = end else { continue };
                    assert!(text.contains(&session.names().of(node)), "{place}: {node} is not in “{text}”");
                }
            }
            _ => return false,
        }
        true
    };
    scene.marks.iter().filter(is_compared).count()
}

/// A reader who is a node hears its log, and not those of the others.
fn compare_own_row(node: NodeId, session: &Session) {
    let board = Some(BoardView::default());
    let you = session.you_in_picture();
    let scene = still(session.world(), &View { board, you, ..View::sized(1200.0, 700.0) });
    let outline = of_session(session);
    let (_, known) = outline.alone.as_ref().expect("the outline has the node");
    let row = scene.rows().find(|row| row.node == node).expect("the board has the node");
    let terms: Vec<String> = row.cells.iter().filter_map(|cell| Some(cell.term?.to_string())).collect();
    assert!(outline.clusters.is_empty() && known.contains(&terms.join(" ")), "{terms:?}: {known}");
}

/// In the ring, they hear its data and its voters, and nothing about logs.
fn compare_own_node(node: NodeId, session: &Session) {
    let scene = still(session.world(), &View { you: session.you_in_picture(), ..View::sized(1200.0, 700.0) });
    let outline = of_session(session);
    let (_, known) = outline.alone.as_ref().expect("the outline has the node");
    assert!(outline.clusters.is_empty() && !known.contains(" log") && !known.contains("entry"), "{known}");
    for thing in &scene.node(node).expect("the ring has the node").things {
        let words = if thing.value.is_empty() { "has not arrived yet" } else { &thing.value };
        assert!(known.contains(words), "“{words}” is not in “{known}”");
    }
    let voters = known.split_once("the votes of").map_or("", |(_, voters)| voters);
    for ballot in scene.ballots().flat_map(|ballots| &ballots.trays).flat_map(|tray| &tray.ballots) {
        assert_eq!(voters.contains(&ballot.name), ballot.is_given, "{known}");
    }
}

#[test]
#[ignore = "slow"]
fn at_each_step_of_the_course_the_outline_says_what_the_stage_shows() {
    let mut compared = 0;
    for lesson in english() {
        let mut session = Session::new(Preset::Five, 1);
        for beat in 0..lesson.script.beats.len() {
            session.play_lesson(lesson.clone(), beat);
            if let Some(node) = session.you().filter(|_| session.sees_only_own_node()) {
                if session.decides_on_board() {
                    compare_own_row(node, &session);
                } else {
                    compare_own_node(node, &session);
                }
                continue;
            }
            let scene = still(session.world(), &View::sized(1200.0, 700.0));
            compared += compare(&scene, &session, &format!("{}, step {beat}", lesson.name));
        }
    }
    assert!(compared > 3_000, "{compared}");
}

#[test]
fn the_outline_says_which_nodes_are_cut_off() {
    let mut session = Session::new(Preset::Three, 1);
    session.act(Action::Do(Command::Partition { groups: vec![[NodeId(3)].into_iter().collect()] }));
    session.act(Action::Do(Command::CutLink { from: NodeId(1), to: NodeId(2) }));
    let line = |node| line_of(&of_session(&session), NodeId(node));
    assert!(line(1).contains("cut off from n3; its messages do not reach n2;"), "{}", line(1));
    assert!(line(2).contains("cut off from n3;") && !line(2).contains("reach"), "{}", line(2));
    assert!(line(3).contains("cut off from n1 and n2;"), "{}", line(3));
}

#[test]
fn the_outline_names_a_lost_write_where_the_stage_shows_it() {
    let text = "recraft scenario 1\nseed 7\nnodes 5\nset mistake vote-for-stale-log\nuntil everything is settled\n\
        partition n4 n5\nk1 puts apple = red\nuntil k1 is answered\nafter 200ms\ncrash n1 n2\nheal\n\
        n4 times out\nuntil n4 leads\nuntil n3 has deleted entries";
    let report = play(&parse(text).expect("it can be read"));
    let mut session = Session::new(Preset::Five, 1);
    session.load(report.run, report.world.now_us());
    let scene = still(session.world(), &View::sized(1200.0, 700.0));
    let drawn = scene.harm().filter(|harm| harm.loss.is_some()).count();
    let outline = of_session(&session);
    let nodes = outline.clusters.iter().flat_map(|cluster| &cluster.nodes);
    let named = nodes.filter(|node| node.line().contains("has lost the committed entry")).count();
    assert!(drawn > 0 && named == drawn, "{drawn} drawn, {named} named");
}

#[test]
fn under_load_the_outline_has_the_logs_only_during_a_pause() {
    let mut session = Session::new(Preset::Five, 4);
    session.act(Action::Do(Command::Load { clients: 3, pause_us: 10_000 }));
    session.reach(1_000_000);
    let names_log = |session: &Session| line_of(&of_session(session), NodeId(1)).contains("terms of entries");
    assert!(names_log(&session));
    session.act(Action::TogglePlay);
    assert!(!names_log(&session));
}

#[test]
fn the_outline_names_learners_and_tells_the_quorum_while_the_stage_does() {
    let text = "recraft scenario 1\nnodes 3\nspares n4\nset learners on\nn1 times out\nuntil everything is settled\n\
                add learner n4 to c1\nuntil everything is settled\nsay \"A\"\nsay \"B\" showing quorum";
    let mut lesson = Lesson::clone(Entry::all()[0].lesson());
    lesson.script = script(play(&parse(text).expect("a scenario")));
    for (place, end) in [(0, "leader n1, learners n4"), (1, "leader n1, learners n4, quorum: 2 of 3")] {
        let mut session = Session::new(Preset::Three, 1);
        session.play_lesson(Rc::new(lesson.clone()), place);
        let outline = of_session(&session);
        let line = outline.clusters[0].line(session.names());
        assert!(line.ends_with(end), "{line}");
        assert!(line_of(&outline, NodeId(4)).starts_with("n4, learner, "));
    }
}
