//! The picture of the Sandbox: terms on all nodes, and messages that can be pressed when they are sent.

use recraft_lesson::Cue;
use recraft_protocol::types::NodeId;
use recraft_scene::compose::{frame, still};
use recraft_scene::geometry::Rect;
use recraft_scene::hit::hit;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Face, Mark, Scene};
use recraft_scene::view::{Target, Time, View};
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::presets::Preset;
use recraft_sim::world::World;

use crate::access::painted;
use crate::stage::played;

const STAGES: [(f32, f32); 4] = [(1280.0, 467.0), (920.0, 335.0), (1440.0, 640.0), (390.0, 384.0)];

fn sandbox((width, height): (f32, f32), time: Time) -> View {
    View { shows_protocol: true, has_headline: true, ..View::live(width, height, time) }
}

fn texts_of(scene: &Scene, id: NodeId) -> Vec<(String, f32)> {
    let painted = painted(scene, |mark| matches!(mark, Mark::Node(node) if node.id == id));
    painted.texts.into_iter().map(|(text, at, _)| (text, at.y)).collect()
}

/// Plays until the next message is sent. Returns all messages of that moment.
fn send(world: &mut World) -> Vec<FlightId> {
    let before = world.messages_sent();
    while world.messages_sent() == before {
        world.run_until(world.now_us() + 100);
    }
    world.flights().map(|flight| flight.id).filter(|id| id.0 > before).collect()
}

#[test]
fn an_isolated_candidate_shows_its_term_and_its_role_below_it() {
    let world = played(
        "nodes 5\nn1 starts as leader, with term 1\nk1 puts apple = red\nuntil everything is settled\n\
         cut off n3\nuntil n3 term 5 within 5s",
    );
    for size in STAGES {
        let scene = still(&world, &sandbox(size, Time::Stands));
        let texts = texts_of(&scene, NodeId(3));
        let y = |wanted: &str| texts.iter().find(|(text, _)| text == wanted).map(|(_, y)| *y);
        let term = y("term 5").unwrap_or_else(|| panic!("{size:?}: {texts:?}"));
        assert!(y("candidate").is_none_or(|role| role - term >= 14.0), "{size:?}: {texts:?}");
        for node in scene.nodes() {
            assert_eq!(node.things.is_empty(), node.radius < 34.0, "{size:?}");
        }
    }
}

#[test]
fn each_running_node_shows_its_term() {
    for preset in [Preset::Three, Preset::Seven, Preset::Figure3, Preset::FiveByFive] {
        let mut world = World::new(preset.run(3).setup);
        for until_ms in [180, 200, 600] {
            world.run_until(1_000 * until_ms);
            for size in &STAGES[..3] {
                let scene = still(&world, &sandbox(*size, Time::Stands));
                for node in scene.nodes().filter(|node| node.face != Face::Spare) {
                    let term = world.server(node.id).unwrap().node_or_disk().at().term;
                    let texts = texts_of(&scene, node.id);
                    let is_term = |text: &String| [format!("term {term}"), format!("T{term}")].contains(text);
                    assert!(texts.iter().any(|(text, _)| is_term(text)), "{preset:?} {size:?}: {texts:?}");
                }
            }
        }
    }
}

/// The number of messages that were checked, and those that could not be seen or pressed when they were sent.
fn hidden_when_sent(preset: Preset, seed: u64, size: (f32, f32)) -> (usize, Vec<FlightId>) {
    let mut world = World::new(preset.run(seed).setup);
    let mut motion = Motion::new();
    let (mut count, mut hidden) = (0, Vec::new());
    for moment in 0..120 {
        if moment == 60 {
            world.command(Command::Load { clients: 1, pause_us: 20_000 }).unwrap();
        }
        let new = send(&mut world);
        let scene = frame(&world, &sandbox(size, Time::Stands), &Cue::default(), &mut motion, 1.0);
        count += new.len();
        for mark in scene.flights().filter(|mark| new.contains(&mark.id)) {
            let is_behind_node = scene.nodes().any(|node| node.at.distance(mark.at) < node.radius);
            let is_on_other =
                scene.flights().any(|other| other.id != mark.id && other.at.distance(mark.at) < mark.size);
            if is_behind_node
                || is_on_other
                || hit(&scene, mark.at.x, mark.at.y) != Some(Target::Flight(mark.id))
            {
                hidden.push(mark.id);
            }
        }
    }
    (count, hidden)
}

#[test]
fn a_message_can_be_pressed_when_it_is_sent() {
    let (count, hidden) = hidden_when_sent(Preset::Five, 3, STAGES[1]);
    assert!(count > 120 && hidden.is_empty(), "{hidden:?} of {count}");
}

#[test]
#[ignore = "slow"]
fn in_many_runs_a_message_can_be_pressed_when_it_is_sent() {
    let mut complaints = Vec::new();
    for preset in [Preset::Three, Preset::Five, Preset::Seven, Preset::Figure3, Preset::FiveByFive] {
        // On a phone, 25 nodes leave no room between them.
        for size in STAGES.into_iter().filter(|size| preset != Preset::FiveByFive || size.0 > 400.0) {
            for seed in 1..=4 {
                let (count, hidden) = hidden_when_sent(preset, seed, size);
                if !hidden.is_empty() {
                    complaints
                        .push(format!("{preset:?}, seed {seed}, {size:?}: {} of {count}", hidden.len()));
                }
            }
        }
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}

#[test]
fn a_message_is_at_its_true_share_and_does_not_jump_when_the_run_plays_on() {
    let mut world = World::new(Preset::Five.run(3).setup);
    let mut motion = Motion::new();
    for _ in 0..60 {
        send(&mut world);
        let [paused, playing] = [Time::Stands, Time::Fast]
            .map(|time| frame(&world, &sandbox(STAGES[0], time), &Cue::default(), &mut motion, 1.0));
        let plain = still(&world, &View { shows_protocol: false, ..sandbox(STAGES[0], Time::Stands) });
        assert!(paused.flights().map(|mark| mark.at).eq(playing.flights().map(|mark| mark.at)));
        assert!(paused.flights().map(|mark| mark.share).eq(plain.flights().map(|mark| mark.share)));
        assert!(playing.flights().all(|mark| mark.label.is_none()));
    }
}

#[test]
fn in_a_pause_the_requests_of_one_sender_have_one_label() {
    let mut world = World::new(Preset::Five.run(3).setup);
    let first = send(&mut world)[0];
    let labels = |view: &View| -> Vec<String> {
        still(&world, view).flights().filter_map(|mark| mark.label.clone()).collect()
    };
    let view = sandbox(STAGES[0], Time::Stands);
    assert_eq!(labels(&view), ["4 × RequestVote"]);
    let selected = still(&world, &View { selection: Some(Target::Flight(first)), ..view });
    let mark = selected.flights().find(|mark| mark.id == first).unwrap();
    assert!(mark.whole && mark.label.as_deref() == Some("RequestVote"));
}

#[test]
fn a_count_of_votes_is_never_nearer_to_another_cluster() {
    let mut count = 0;
    for seed in 1..=3 {
        let mut world = World::new(Preset::FiveByFive.run(seed).setup);
        for until_ms in (160..240).step_by(20) {
            world.run_until(1_000 * until_ms);
            for size in STAGES {
                let scene = still(&world, &sandbox(size, Time::Stands));
                for label in scene.ballots().filter(|it| it.trays.iter().all(|tray| tray.ballots.is_empty()))
                {
                    let middle = label.bounds().centre();
                    let distance = |cluster| {
                        let frame = scene.bounds_of(Target::Cluster(cluster)).unwrap();
                        let dx = (frame.x - middle.x).max(middle.x - frame.right()).max(0.0);
                        dx + (frame.y - middle.y).max(middle.y - frame.bottom()).max(0.0)
                    };
                    let mut others = scene.hulls().filter(|hull| hull.cluster != label.cluster);
                    assert!(others.all(|hull| distance(hull.cluster) > distance(label.cluster)), "{label:?}");
                    count += 1;
                }
            }
        }
    }
    assert!(count > 0);
}

/// The areas in which a message would be hidden, or would hide words.
fn lettered_areas(scene: &Scene) -> Vec<Rect> {
    let mut areas = Vec::new();
    for mark in &scene.marks {
        match mark {
            Mark::Client(client) => areas.push(client.area()),
            Mark::Keys(keys) => areas.push(keys.frame),
            Mark::Title(title) => areas.extend(title.areas()),
            Mark::Manager(manager) => areas.push(manager.frame),
            _ => {}
        }
    }
    areas
}

#[test]
fn the_messages_of_clients_and_of_the_manager_start_clear_of_all_words() {
    const TWO: &str = "cluster c1 of n1 n2 n3 with keys up to m\ncluster c2 of n4 n5 n6 with keys from m";
    const BOTH_WRITE: &str = "k1 puts apple = red\nk2 puts pear = green";
    let runs = [
        ("nodes 3", "k1 puts apple = red", 1),
        ("nodes 5", "k1 puts apple = red", 1),
        ("nodes 5", BOTH_WRITE, 2),
        ("nodes 7", BOTH_WRITE, 2),
        (TWO, BOTH_WRITE, 2),
        (TWO, "stop and merge c1 and c2 keeping n1 n2 n3 n4 n5", 6),
    ];
    let mut complaints = Vec::new();
    for (setup, commands, count) in runs {
        let world = played(&format!("{setup}\nuntil everything is settled\n{commands}"));
        let is_from_outside = |id| !matches!(world.flight(id).unwrap().from, Endpoint::Node(_));
        let sizes = STAGES.into_iter().chain([(1440.0, 430.0), (375.0, 300.0)]);
        for (size, time) in sizes.flat_map(|size| [(size, Time::Stands), (size, Time::Slow)]) {
            let scene = still(&world, &sandbox(size, time));
            let marks: Vec<_> = scene.flights().filter(|mark| is_from_outside(mark.id)).collect();
            assert_eq!(marks.len(), count, "{commands}, {size:?}");
            for mark in marks {
                let symbol = Rect::square(mark.at, mark.size);
                let is_covered = lettered_areas(&scene).iter().any(|area| area.overlaps(&symbol));
                if is_covered || hit(&scene, mark.at.x, mark.at.y) != Some(Target::Flight(mark.id)) {
                    complaints.push(format!("{setup:?}, {commands:?}, {size:?}: {}", mark.id));
                }
            }
        }
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}
