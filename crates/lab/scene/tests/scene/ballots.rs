//! Votes are counted once, for the right candidate.

use recraft_lesson::{Cue, SymbolKind, SymbolKinds};
use recraft_protocol::node::Role;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::library::Entry;
use recraft_scene::compose::{still, still_at};
use recraft_scene::scene::{Ballots, Mark, Scene, VoteArrow};
use recraft_scene::view::View;
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::access::painted;
use crate::check::Check;
use crate::overlaps::faults;
use crate::stage::{Stage, at_beat, played, script};
use crate::steps::{self, STAGES};

fn view((width, height): (f32, f32)) -> View {
    View { width, height, tidy: true, ..View::default() }
}

pub(crate) fn sentences(scene: &Scene) -> Vec<&str> {
    scene.ballots().flat_map(|ballots| &ballots.trays).map(|tray| tray.sentence.as_str()).collect()
}

/// The voters with a tick.
pub(crate) fn ticks(ballots: &Ballots) -> NodeSet {
    let all = ballots.trays.iter().flat_map(|tray| &tray.ballots);
    all.filter(|ballot| ballot.is_given).map(|ballot| ballot.voter).collect()
}

/// In the joint phase, n1 and n2 are cut off, and n6 asks for votes.
fn challenge() -> World {
    let mut world = at_beat(&script("watch-a-split"), 3);
    world.command(Command::Partition { groups: vec![NodeSet::from([1, 2])] }).expect("a cut");
    world.run_until(world.now_us() + 45_000);
    world.command(Command::Timeout { node: NodeId(6) }).expect("an election");
    world.run_until(world.now_us() + 45_000);
    world
}

#[test]
fn the_challenge_shows_two_counts_and_no_other() {
    for size in STAGES {
        let scene = still_at(&challenge(), &view(size), &script("watch-a-split").cue_at(3));
        let texts = painted(&scene, |_| true).texts;
        let is_count = |text: &&str| ["vote", "need", " of ", "/"].iter().any(|word| text.contains(word));
        let counts: Vec<&str> = texts.iter().map(|(text, ..)| text.as_str()).filter(is_count).collect();
        assert_eq!(counts, ["1 vote, needs 2", "3 votes, needs 2"], "{size:?}");
        let ballots = scene.ballots().next().expect("ballots");
        assert_eq!((ballots.candidate, ticks(ballots)), (Some(NodeId(6)), NodeSet::from([3, 4, 5, 6])));
        assert_eq!(ballots.trays.iter().map(|tray| tray.lacks_votes).collect::<Vec<_>>(), [true, false]);
        assert_eq!(faults(&scene), [""; 0]);
    }
}

#[test]
fn each_ballot_is_below_its_voter_on_a_wide_stage() {
    let scene = still(&challenge(), &view(STAGES[0]));
    let ballots: Vec<_> = scene.ballots().flat_map(|it| &it.trays).flat_map(|tray| &tray.ballots).collect();
    assert_eq!(ballots.len(), 6);
    for ballot in ballots {
        assert!((ballot.x - scene.node(ballot.voter).expect("a voter").at.x).abs() < 1.0, "{ballot:?}");
    }
}

#[test]
fn a_joint_phase_without_a_candidate_claims_no_votes() {
    let scene = still(&at_beat(&script("watch-a-split"), 3), &view(STAGES[0]));
    assert_eq!(sentences(&scene), ["a new leader needs 2"; 2]);
    assert!(scene.ballots().all(|it| ticks(it).is_empty() && it.trays.iter().all(|tray| !tray.lacks_votes)));
}

#[test]
fn rivals_have_their_names_and_their_terms_if_these_differ() {
    let rivals = "nodes 4\nhold everything\nfire election timer of n1\nfire election timer of n2\n";
    for (more, expected) in [
        ("", ["n1: 1 vote, needs 3", "n2: 1 vote, needs 3"]),
        ("fire election timer of n2", ["n1, term 1: 1 vote, needs 3", "n2, term 2: 1 vote, needs 3"]),
    ] {
        let scene = still(&played(&format!("{rivals}{more}")), &view(STAGES[0]));
        let mut said = sentences(&scene);
        said.sort_unstable();
        assert_eq!(said, expected);
    }
}

#[test]
fn ballots_wait_until_they_are_shown_and_stay_only_in_a_question_that_names_them() {
    let counts = |scene: &Scene| {
        scene.marks.iter().filter(|it| matches!(it, Mark::Ballots(_) | Mark::VoteArrow(_))).count()
    };
    let picture = |shown| still_at(&challenge(), &view(STAGES[0]), &Cue { shown, ..Cue::default() });
    let mut scene = picture(SymbolKinds::NONE.with(SymbolKind::Votes));
    assert_eq!(
        (counts(&picture(SymbolKinds::NONE)), counts(&scene)),
        (0, 4),
        "the ballots, and three arrows"
    );
    scene.hide_answers();
    let mut unasked = picture(SymbolKinds::ALL);
    unasked.hide_answers();
    assert_eq!((counts(&scene), counts(&unasked)), (4, 0));
}

/// The picture at the answer of a practice question.
fn answer(kind: &str, seed: u64, size: (f32, f32)) -> Scene {
    let kinds = Entry::all_practice().into_iter().filter(|entry| entry.name() == kind).collect();
    let name = format!("practice-{kind}-{seed}.02");
    steps::of(Vec::new(), kinds).find(|step| step.name == name).expect("a known step").picture(size)
}

fn arrows(scene: &Scene) -> Vec<&VoteArrow> {
    scene
        .marks
        .iter()
        .filter_map(|mark| if let Mark::VoteArrow(it) = mark { Some(it) } else { None })
        .collect()
}

#[test]
fn a_status_moves_out_of_the_way_of_a_vote() {
    let scene = answer("16-laggard", 0, STAGES[0]);
    assert_eq!(arrows(&scene).iter().map(|arrow| arrow.gap).collect::<Vec<_>>(), [None]);
    assert_eq!(scene.titles().filter(|title| title.status.is_some()).count(), 2);
}

#[test]
fn nodes_on_islands_have_all_their_arrows_on_a_phone() {
    let scene = answer("14-split-cut", 3, STAGES[1]);
    let mut gaps: Vec<_> = arrows(&scene).iter().map(|arrow| (arrow.voter.0, arrow.gap.is_some())).collect();
    gaps.sort_unstable();
    assert_eq!(gaps, [(1, false), (2, false), (4, false)]);
    assert_eq!(scene.titles().filter(|title| title.status.is_some()).count(), 2);
}

/// Each candidate with the votes that have reached it.
fn candidates(world: &World) -> Vec<(NodeId, &NodeSet)> {
    let nodes = world.servers().filter_map(Server::node);
    nodes
        .filter_map(|node| match node.role() {
            Role::Candidate { votes, .. } | Role::PreCandidate { votes } => Some((node.id(), votes)),
            _ => None,
        })
        .collect()
}

fn is_counted_once(scene: &Scene, candidate: NodeId, votes: &NodeSet) -> bool {
    let own: Vec<&Ballots> = scene.ballots().filter(|it| it.candidate == Some(candidate)).collect();
    matches!(own[..], [one] if one.trays[0].ballots.is_empty() || ticks(one) == *votes)
}

pub(crate) fn every_step_that_shows_votes_counts_them_for_each_candidate() -> Check {
    Check::of_pictures(31, |step, scene, found| {
        if !step.cue.shows(SymbolKind::Votes) || step.is_question || step.view.board.is_some() {
            return;
        }
        let time = |node| step.world.server(node).map(|server| server.node_or_disk().at());
        let all = candidates(&step.world);
        for &(candidate, votes) in &all {
            let is_outdated = all.iter().any(|(rival, _)| time(*rival) > time(candidate));
            // A phone can lack the room for the rivals of earlier terms.
            let is_dropped = (scene.width, scene.height) == STAGES[1]
                && is_outdated
                && scene.ballots().all(|it| it.candidate != Some(candidate));
            let is_right = is_dropped || is_counted_once(scene, candidate, votes);
            found.push((!is_right).then(|| candidate.to_string()));
        }
    })
}

#[test]
fn a_free_run_counts_the_votes_on_stages_of_all_sizes() {
    for nodes in [3, 5, 9, 25, 100] {
        let mut stage = Stage::nodes(nodes);
        stage.until(|world| !candidates(world).is_empty());
        for size in [(1280.0, 500.0), (390.0, 600.0), (390.0, 345.0), (820.0, 300.0)] {
            let scene = still(&stage.world, &view(size));
            for (candidate, votes) in candidates(&stage.world) {
                assert!(is_counted_once(&scene, candidate, votes), "{nodes} nodes at {size:?}");
            }
        }
    }
}

#[test]
fn below_the_headline_the_tray_has_the_quorum_that_it_counts() {
    let start = "recraft scenario 1\nnodes 4\nspares n5 n6\nn1 times out\nat 500ms\n";
    let split = "split c1 into n1 n2 with keys up to n | n3 n4 with keys from n\n";
    for (steps, sentence, given) in [
        (split.to_owned(), "J: 1 confirmation, needs 3", NodeSet::from([1])),
        (format!("{split}until c1 stage split-leaving"), "N: 1 confirmation, needs 2", NodeSet::from([1])),
        ("add n5 n6 to c1".to_owned(), "entry 2: 1 confirmation, needs 4", NodeSet::from([1])),
        ("partition n1 n2".to_owned(), "the leader reaches 2, needs 3", NodeSet::from([1, 2])),
        ("crash n2 n3".to_owned(), "2 are up, needs 3", NodeSet::from([1, 4])),
    ] {
        let world =
            recraft_scenario::play(&recraft_scenario::parse(&format!("{start}{steps}")).unwrap()).world;
        let scene = still(&world, &View { has_headline: true, ..view((1440.0, 620.0)) });
        assert_eq!(sentences(&scene), [sentence]);
        assert_eq!(ticks(scene.ballots().next().unwrap()), given);
    }
}
