//! A reader who is a node decides in the ring, if the turn is not about logs.

use recraft_lesson::{BeatText, Cue};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::NodeId;
use recraft_scenario::library::Entry;
use recraft_scene::compose::{frame, still_at};
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Arrow, Face, Mark, Scene, YouMark};
use recraft_scene::thing::{Fruit, Presence};
use recraft_scene::view::{Sees, View, You};
use recraft_sim::command::Command;
use recraft_sim::turn::{Answer, Turn};
use recraft_sim::world::World;

use crate::overlaps::faults;

const YOU: NodeId = NodeId(3);
const VOTES: &str = "level-1-one-vote";
const SPLIT: &str = "level-5-in-a-split";
const MERGE: &str = "level-6-in-a-merge";
const PHONE: (f32, f32) = (390.0, 570.0);
/// The last one has no room for trays.
const STAGES: [(f32, f32); 3] = [PHONE, (1280.0, 480.0), (760.0, 400.0)];

struct Step {
    name: String,
    world: World,
    cue: Cue,
    sees: Sees,
    /// `None` unless the question is open.
    turn: Option<Turn>,
}

impl Step {
    fn view(&self, (width, height): (f32, f32)) -> View {
        let you = Some(You { node: YOU, sees: self.sees });
        View { width, height, you, tidy: true, ..View::default() }
    }

    fn picture(&self, size: (f32, f32)) -> Scene {
        let mut scene = still_at(&self.world, &self.view(size), &self.cue);
        if self.turn.is_some() {
            scene.hide_answers();
        }
        scene
    }

    fn node(&self, id: NodeId) -> &Node {
        self.world.server(id).expect("a node").node_or_disk()
    }
}

fn game(level: &str, seed: u64) -> Vec<Step> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == level).expect("a known level");
    let game = entry.game(seed).expect("it has games");
    let script = &game.lesson().script;
    let mut steps = Vec::new();
    for (place, beat) in script.beats.iter().enumerate() {
        assert!(script.asks_in_ring(place));
        let world = script.run.world_at(beat.at);
        steps.push(Step {
            name: format!("{level}, seed {seed}, step {}", place + 1),
            turn: beat.you().and_then(|you| world.next_turn(you)),
            sees: if matches!(beat.says, BeatText::Answer { .. }) { Sees::Answer } else { Sees::OwnNode },
            cue: script.cue_at(place),
            world,
        });
    }
    steps
}

fn steps(levels: &[&str]) -> Vec<Step> {
    levels.iter().flat_map(|level| (1..=12).flat_map(|seed| game(level, seed))).collect()
}

fn marks(scene: &Scene) -> impl Iterator<Item = &YouMark> {
    scene.marks.iter().filter_map(|mark| if let Mark::You(own) = mark { Some(own) } else { None })
}

fn tag(scene: &Scene, node: NodeId) -> Option<&str> {
    marks(scene).find_map(|mark| match mark {
        YouMark::Tag(tag) if tag.node == node => Some(tag.text.as_str()),
        _ => None,
    })
}

fn arrows(scene: &Scene) -> impl Iterator<Item = &Arrow> {
    marks(scene).filter_map(|mark| if let YouMark::Arrow(arrow) = mark { Some(arrow) } else { None })
}

fn ballot(scene: &Scene) -> Point {
    let at =
        marks(scene).find_map(|mark| if let YouMark::Ballot { at, .. } = mark { Some(*at) } else { None });
    at.expect("the reader has a ballot")
}

const fn frame_of(mark: &YouMark) -> Option<Rect> {
    match mark {
        YouMark::Tag(tag) => Some(tag.frame),
        YouMark::Bubble(bubble) => Some(bubble.frame),
        _ => None,
    }
}

fn is_beside(at: Point, node: NodeId, scene: &Scene) -> bool {
    let node = scene.node(node).expect("it is drawn");
    at.distance(node.at) < 2.0 * node.radius
}

#[test]
fn before_the_answer_no_other_node_has_a_crown_a_term_or_a_count() {
    let mut hidden_leaders = 0;
    for step in steps(&[VOTES, SPLIT, MERGE]).iter().filter(|step| step.sees == Sees::OwnNode) {
        let scene = step.picture(PHONE);
        let me = step.node(YOU);
        let has_asked =
            |node| Some(node) == me.voted_for() || Some(node) == step.turn.as_ref().map(Turn::sender);
        for node in scene.nodes().filter(|node| node.id != YOU) {
            let is_plain =
                node.face == Face::Follower || (node.face == Face::Candidate && has_asked(node.id));
            assert!(is_plain && node.below.is_empty() && node.ring.is_none(), "{}: {}", step.name, node.id);
            assert!(matches!(tag(&scene, node.id), None | Some("has your vote")), "{}", step.name);
            hidden_leaders += usize::from(step.node(node.id).is_leader());
        }
        assert!(arrows(&scene).all(|arrow| arrow.from == YOU || arrow.to == YOU), "{}", step.name);
        assert_eq!(scene.strips().count() + scene.clients().count(), 0, "{}", step.name);
        assert!(scene.words().any(|words| words.text == "you"), "{}", step.name);
    }
    assert!(hidden_leaders >= 36, "{hidden_leaders}");
}

#[test]
fn the_ballot_is_beside_the_reader_until_it_is_given_in_the_term_of_the_question() {
    for step in steps(&[VOTES]) {
        let Some(turn) = &step.turn else { continue };
        let scene = step.picture(PHONE);
        assert!(scene.nodes().all(|node| node.things.iter().map(|it| it.fruit).eq([Some(Fruit::Apple)])));
        assert_eq!(tag(&scene, YOU), Some(format!("term {}", turn.me.at().term).as_str()));
        let asked = format!("term {}", turn.at().term);
        assert!(marks(&scene).any(|mark| matches!(mark, YouMark::Bubble(it) if it.detail == asked)));
        assert!(arrows(&scene).any(|arrow| (arrow.from, arrow.to) == (turn.sender(), YOU)));
        let holder = turn.me.voted_for().filter(|_| turn.right == Answer::Vote(false));
        assert!(is_beside(ballot(&scene), holder.unwrap_or(YOU), &scene), "{}", step.name);
        let tagged = scene.nodes().find(|node| tag(&scene, node.id) == Some("has your vote"));
        assert_eq!(tagged.map(|node| node.id), holder, "{}", step.name);
    }
}

#[test]
fn no_arrow_crosses_the_label_of_the_unused_ballot() {
    let question = &game(VOTES, 3)[1];
    for stage in [(960.0, 350.0), (1000.0, 400.0), (1280.0, 480.0)] {
        let scene = question.picture(stage);
        let label = scene.words().find(|words| words.text == "your vote").expect("the vote is unused");
        for arrow in arrows(&scene) {
            let mut points = (0..=100_u8).map(|percent| arrow.path.at(f32::from(percent) / 100.0));
            assert!(!points.any(|point| label.bounds().holds(point)), "{stage:?}");
        }
    }
}

#[test]
fn after_a_vote_the_count_agrees_with_the_candidate_and_with_the_arrows() {
    for step in steps(&[VOTES]).iter().filter(|step| step.sees == Sees::Answer) {
        let scene = step.picture(PHONE);
        let candidate = step.cue.turn.as_ref().expect("it is answered").sender;
        let Role::Candidate { votes, .. } = step.node(candidate).role() else { panic!("{}", step.name) };
        let arrived = arrows(&scene).filter(|arrow| arrow.to == candidate && arrow.from != YOU).count();
        assert_eq!(arrived + 1, votes.len(), "{}: its own vote has no arrow", step.name);
        let count = tag(&scene, candidate).expect("it has a count");
        assert!(count.starts_with(&format!("{} vote", votes.len())) && count.ends_with("needs 3"), "{count}");
        let is_flying = arrows(&scene).any(|arrow| arrow.to == candidate && arrow.done < 1.0);
        assert_eq!(is_flying, step.node(YOU).voted_for() == Some(candidate), "{}", step.name);
    }
}

#[test]
fn the_ballot_flies_to_the_candidate_and_arrives() {
    let steps = game(VOTES, 3);
    let candidate = steps[1].turn.as_ref().expect("a turn").sender();
    let mut motion = Motion::new();
    let mut fly = |step: &Step| {
        let mut distances = Vec::new();
        while distances.is_empty() || !motion.is_settled() {
            let scene = frame(&step.world, &step.view(PHONE), &step.cue, &mut motion, 0.05);
            distances.push(ballot(&scene).distance(scene.node(candidate).expect("it is drawn").at));
            assert!(distances.len() < 100, "it never rests");
        }
        distances
    };
    fly(&steps[1]);
    for distances in [fly(&steps[2]), fly(&steps[3])] {
        assert!(distances.len() > 8 && distances[0] > distances[distances.len() - 1] + 15.0, "{distances:?}");
    }
    let scene = steps[3].picture(PHONE);
    assert!(is_beside(ballot(&scene), candidate, &scene));
}

#[test]
fn in_a_split_the_trays_have_the_voters_and_only_the_answer_has_counts() {
    for step in steps(&[SPLIT]) {
        let Some(turn) = &step.cue.turn else { continue };
        let scene = step.picture(PHONE);
        let trays = &scene.ballots().next().expect("the reader has votes").trays;
        let given = trays.iter().flat_map(|tray| &tray.ballots).filter(|ballot| ballot.is_given);
        assert_eq!(turn.votes, given.map(|ballot| ballot.voter).collect(), "{}", step.name);
        assert_eq!((trays.len(), arrows(&scene).count() + 1), (2, turn.votes.len()), "{}", step.name);
        let is_answered = step.sees == Sees::Answer;
        assert!(trays.iter().all(|tray| tray.sentence.is_empty() != is_answered), "{}", step.name);
        let lacks_votes = trays.iter().any(|tray| tray.lacks_votes);
        assert_eq!(lacks_votes, is_answered && turn.right == Answer::Lead(false), "{}", step.name);
        for node in scene.nodes().filter(|node| node.id != YOU && matches!(node.face, Face::Leader { .. })) {
            assert_eq!(tag(&scene, node.id), Some("old leader"), "{}", step.name);
        }
    }
}

#[test]
fn in_a_merge_the_decision_is_hidden_and_missing_data_is_dotted() {
    for step in steps(&[MERGE]) {
        let Some(turn) = &step.turn else { continue };
        let scene = step.picture(PHONE);
        let mut clusters: Vec<u32> = scene.hulls().map(|hull| hull.cluster.0).collect();
        clusters.sort_unstable();
        let you = scene.node(YOU).expect("it is drawn");
        let dotted = you.things.iter().filter(|thing| thing.presence == Presence::Coming).count();
        if let Answer::Alone(_) = turn.right {
            assert_eq!((clusters, dotted), (vec![1, 2], 0), "{}", step.name);
        } else {
            assert_eq!((clusters, dotted, you.parts.len()), (vec![3], 1, 0), "{}", step.name);
            let arrives = scene.marks.iter().any(|mark| matches!(mark, Mark::Loose(_)));
            assert_eq!(arrives, turn.right == Answer::Start(true), "{}", step.name);
        }
    }
}

#[test]
fn the_nodes_stay_in_their_places() {
    for (level, seed) in
        [VOTES, SPLIT, MERGE].into_iter().flat_map(|level| (1..=6).map(move |seed| (level, seed)))
    {
        let steps = game(level, seed);
        for size in STAGES {
            let places = |step: &Step| step.picture(size).nodes().map(|node| node.at).collect::<Vec<_>>();
            for pair in
                steps.windows(2).filter(|pair| pair[0].node(YOU).cluster() == pair[1].node(YOU).cluster())
            {
                assert_eq!(places(&pair[0]), places(&pair[1]), "{} at {size:?}", pair[1].name);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_text_covers_anything_in_the_ring_of_a_level() {
    let steps = steps(&[VOTES, SPLIT, MERGE]);
    let mut wrong = Vec::new();
    for language in ["en", "es", "zh"] {
        if language != "en" {
            recraft_translations::speak(language).expect("a language");
        }
        for step in &steps {
            for size in STAGES {
                let scene = step.picture(size);
                let mut found = faults(&scene);
                let frames: Vec<Rect> = marks(&scene).filter_map(frame_of).collect();
                if (0..frames.len())
                    .any(|place| frames[..place].iter().any(|other| other.overlaps(&frames[place])))
                {
                    found.push("a tag or a bubble covers another one".to_owned());
                }
                wrong.extend(
                    found.iter().map(|fault| format!("{language}, {} at {size:?}: {fault}", step.name)),
                );
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn a_reader_who_waits_with_all_the_data_keeps_it() {
    let can_start = |step: &Step| step.turn.as_ref().is_some_and(|turn| turn.right == Answer::Start(true));
    let mut step = game(MERGE, 1).into_iter().find(can_start).expect("the last turn");
    let flight = step.turn.take().and_then(|turn| turn.flight()).expect("the last snapshot");
    step.world.command(Command::Decide { flight, answer: Answer::Start(false) }).expect("an answer");
    step.world.run_until(step.world.now_us() + 25_000);
    step.sees = Sees::Answer;
    assert!(step.node(YOU).exchange().is_some_and(|exchange| exchange.held == exchange.of));
    let scene = step.picture(PHONE);
    let fruits: Vec<Presence> =
        scene.node(YOU).expect("you").things.iter().map(|thing| thing.presence).collect();
    assert_eq!(fruits, [Presence::Kept; 2]);
}
