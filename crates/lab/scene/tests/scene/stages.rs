//! The look of nodes, logs, messages and faults.

use recraft_explain::glyph::Glyph;
use recraft_protocol::node::Node;
use recraft_protocol::types::NodeId;
use recraft_scene::geometry::Rect;
use recraft_scene::hit::hit;
use recraft_scene::palette::Theme;
use recraft_scene::scene::{EntryState, Face, FlightMark, FlightState, Scene, Strip};
use recraft_scene::svg::svg;
use recraft_scene::view::{Labels, Target};
use recraft_sim::command::Command;
use recraft_sim::flight::{Fate, FlightId};
use recraft_sim::presets::Preset;
use recraft_sim::setup::Setup;

use crate::stage::{Stage, leader};

#[test]
fn a_projector_shows_terms_that_can_be_read() {
    // The stage of a lesson in the presenter view at 1280 × 720.
    for nodes in [3, 5] {
        let mut stage = Stage::with_leader(nodes);
        stage.run_ms(100);
        (stage.view.width, stage.view.height) = (1280.0, 330.0);
        let picture = stage.picture();
        let heights: Vec<f32> = picture.strips().map(|strip| strip.h).collect();
        let at: Vec<_> = picture.nodes().map(|node| (node.at, node.radius)).collect();
        assert!(heights.len() == nodes as usize && heights.iter().all(|&h| h >= 16.0), "{heights:?} {at:?}");
    }
}

#[test]
fn a_crashed_node_is_crossed_out_and_its_log_is_grey() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(300);
    stage.command(Command::Crash { node: NodeId(2) });
    let picture = stage.picture();
    let node = picture.node(NodeId(2)).expect("n2");
    assert_eq!((node.face, node.ring), (Face::Down, None));
    let strip = picture.strips().find(|strip| strip.node == NodeId(2)).expect("its log");
    assert!(
        strip
            .cells
            .iter()
            .all(|cell| cell.look == EntryState::Missing || cell.ink == recraft_scene::palette::Ink::Down)
    );
}

#[test]
fn the_ring_empties_with_the_timer() {
    let mut stage = Stage::nodes(3);
    let mut last: Vec<f32> = vec![1.1; 3];
    for _ in 0..5 {
        stage.run_ms(20);
        let now: Vec<f32> = stage.picture().nodes().filter_map(|node| node.ring).collect();
        assert!(now.iter().zip(&last).all(|(now, last)| now < last && *now > 0.0), "{last:?} then {now:?}");
        last = now;
    }
}

#[test]
fn the_leader_is_marked_and_linked_to_its_followers() {
    let mut stage = Stage::with_leader(5);
    stage.run_ms(200);
    let first = leader(&stage.world, 1).expect("a leader");
    let picture = stage.picture();
    let leaders: Vec<NodeId> =
        picture.nodes().filter(|node| matches!(node.face, Face::Leader { .. })).map(|node| node.id).collect();
    assert_eq!(leaders, [first]);
    assert_eq!(picture.links().filter(|link| link.ends.1 == first).count(), 4);
}

#[test]
fn a_candidate_shows_its_votes_and_how_many_it_needs() {
    let mut stage = Stage::nodes(5);
    stage.until(|world| world.events().any(|event| format!("{:?}", event.what).contains("StoodForElection")));
    let picture = stage.picture();
    assert!(picture.nodes().any(|node| node.face == Face::Candidate));
    assert!(svg(&picture).contains(">candidate<"));
    assert_eq!(crate::ballots::sentences(&picture), ["1 vote, needs 3"]);
    assert!(picture.words().all(|words| !words.text.contains("needs")), "a figure counts them only once");
}

#[test]
fn a_leader_without_a_quorum_is_grey_and_keeps_its_old_term() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(200);
    let first = leader(&stage.world, 1).expect("a leader");
    stage.command(Command::Partition { groups: vec![[first].into_iter().collect()] });
    stage.until(|world| world.servers().any(|s| s.id() != first && s.node().is_some_and(Node::is_leader)));
    let picture = stage.picture();
    let other = picture
        .nodes()
        .find(|node| node.id != first && matches!(node.face, Face::Leader { .. }))
        .expect("a new leader");
    let old = picture.node(first).expect("the old one");
    let term = |face| if let Face::Leader { term, .. } = face { term } else { None };
    assert!(old.idle && !other.idle && term(old.face) < term(other.face));
}

#[test]
fn entries_with_the_same_index_are_in_the_same_column() {
    let mut stage = Stage::with_leader(5);
    stage.command(Command::Load { clients: 2, pause_us: 5_000 });
    stage.run_ms(700);
    let picture = stage.picture();
    let column = |index: u64| -> Vec<f32> {
        let places = picture.strips().filter_map(|strip| {
            let node = picture.node(strip.node)?;
            let cell = strip.cells.iter().find(|cell| cell.index == index)?;
            Some(cell.x - node.at.x)
        });
        places.collect()
    };
    let newest =
        picture.strips().flat_map(|strip| &strip.cells).map(|cell| cell.index).max().expect("entries");
    for index in newest - 3..=newest {
        let places = column(index);
        assert_eq!(places.len(), 5, "every node has a cell for {index}, if only a missing one");
        assert!(places.iter().all(|x| (x - places[0]).abs() < 0.01));
    }
}

#[test]
fn opposite_messages_between_two_nodes_do_not_overlap() {
    let mut stage = Stage::with_leader(3);
    stage.command(Command::Load { clients: 3, pause_us: 1_000 });
    let mut met = 0;
    for _ in 0..200 {
        stage.run_ms(3);
        let picture = stage.picture();
        let flights: Vec<_> = picture.flights().filter(|flight| flight.glyph != Glyph::Heartbeat).collect();
        for (i, a) in flights.iter().enumerate() {
            for b in &flights[..i] {
                let ends = |id| stage.world.flight(id).map(|flight| (flight.from, flight.to));
                let opposite = ends(a.id) == ends(b.id).map(|(from, to)| (to, from));
                if opposite && (a.share + b.share - 1.0).abs() < 0.1 && (0.25..0.75).contains(&a.share) {
                    met += 1;
                    assert!(a.at.distance(b.at) > a.size, "{:?} meets {:?}", a.id, b.id);
                }
            }
        }
    }
    assert!(met > 5, "some do meet: {met}");
}

#[test]
fn a_lost_message_fades_within_400_ms_even_while_paused() {
    let mut setup = Setup::one_cluster(3, 7);
    setup.network.loss_ppm = 1_000_000;
    let mut stage = Stage::of(setup);
    let lost = |picture: &Scene| {
        picture
            .flights()
            .filter(|flight| matches!(flight.fare, FlightState::Broken(_)))
            .cloned()
            .collect::<Vec<_>>()
    };
    stage.frame();
    stage.until(|world| {
        world
            .flights()
            .any(|flight| matches!(flight.fate, Fate::Lost { at_us, .. } if at_us < world.now_us()))
    });
    let first = lost(&stage.frame());
    assert!(!first.is_empty() && first.iter().all(|flight| flight.label.is_none()));
    for _ in 0..12 {
        stage.frame();
    }
    let later = lost(&stage.frame());
    assert!(later.iter().all(|flight| matches!(flight.fare, FlightState::Broken(left) if left < 0.6)));
    assert_eq!(later[0].at, first[0].at, "it stays where it was lost");
    for _ in 0..12 {
        stage.frame();
    }
    assert!(lost(&stage.frame()).is_empty());
}

#[test]
fn messages_dropped_by_a_command_are_not_drawn() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(100);
    stage.until(|world| world.flights().next().is_some());
    let flight = stage.world.flights().next().expect("a message").id;
    stage.command(Command::Drop { flight });
    assert!(stage.picture().flights().all(|mark| mark.id != flight));
}

#[test]
fn the_pointer_finds_nodes_messages_and_clusters() {
    let mut stage = Stage::with_leader(5);
    stage.run_ms(100);
    stage.until(|world| world.flights().next().is_some());
    stage.run_ms(6);
    let picture = stage.picture();
    for node in picture.nodes() {
        assert_eq!(hit(&picture, node.at.x, node.at.y), Some(Target::Node(node.id)));
    }
    let flight = picture.flights().next().expect("a message");
    assert_eq!(hit(&picture, flight.at.x + 8.0, flight.at.y), Some(Target::Flight(flight.id)));
    let strip = picture.strips().next().expect("a log");
    let cell = &strip.cells[0];
    let on_log = hit(&picture, cell.x + cell.w / 2.0, strip.y + strip.h - 1.0);
    assert_eq!(on_log, Some(Target::Node(strip.node)));
    let hull = picture.hulls().next().expect("a hull");
    assert_eq!(hit(&picture, 640.0, hull.outline[12].y - 12.0), Some(Target::Cluster(hull.cluster)));
    assert_eq!(hit(&picture, 3.0, picture.height - 3.0), None);
}

#[test]
fn a_paused_picture_settles_and_then_stays_the_same() {
    let mut stage = Stage::with_leader(5);
    stage.command(Command::Load { clients: 2, pause_us: 5_000 });
    for _ in 0..60 {
        stage.run_ms(5);
        stage.frame();
    }
    let frames = (0..120)
        .take_while(|_| {
            stage.frame();
            !stage.motion.is_settled()
        })
        .count();
    assert!(frames < 60, "settles within a second: {frames} frames");
    let still = stage.frame();
    assert_eq!(still, stage.frame());
}

#[test]
fn reduced_motion_skips_movements_and_draws_whole_arrows() {
    let mut stage = Stage::with_leader(5);
    stage.view.reduced_motion = true;
    stage.frame();
    stage.view.width = 700.0;
    stage.run_ms(100);
    stage.until(|world| world.flights().next().is_some());
    let picture = stage.frame();
    assert!(stage.motion.is_settled());
    assert!(picture.flights().all(|flight| flight.whole));
}

#[test]
fn labels_appear_on_the_selected_message_or_on_all() {
    let mut stage = Stage::with_leader(5);
    stage.run_ms(100);
    stage.until(|world| world.flights().next().is_some());
    stage.run_ms(6);
    let quiet = stage.picture();
    assert!(quiet.flights().all(|flight| flight.label.is_none()));
    stage.view.selection = quiet.flights().next().map(|flight| Target::Flight(flight.id));
    assert_eq!(stage.picture().flights().filter(|flight| flight.label.is_some()).count(), 1);
    stage.view.labels = Labels::All;
    assert!(stage.picture().flights().all(|flight| flight.label.is_some()));
}

#[test]
#[ignore = "slow"]
fn message_labels_stay_on_the_stage_and_do_not_overlap() {
    let mut stage = Stage::with_leader(9);
    (stage.view.width, stage.view.height, stage.view.slow) = (390.0, 390.0, true);
    stage.run_ms(100);
    stage.command(crate::stage::split_into_thirds());
    let mut labelled = 0;
    for ms in 0..600 {
        if ms == 400 {
            // An election after the split.
            stage.command(Command::Timeout { node: NodeId(5) });
        }
        stage.run_ms(1);
        let picture = stage.picture();
        let at: Vec<_> =
            picture.flights().filter(|flight| flight.label.is_some()).map(|flight| flight.label_at).collect();
        labelled += at.len();
        for (place, one) in at.iter().enumerate() {
            assert!((0.0..390.0).contains(&one.x) && (0.0..390.0).contains(&one.y), "{one:?}");
            assert!(
                at[..place]
                    .iter()
                    .all(|other| (other.y - one.y).abs() >= 13.0 || (other.x - one.x).abs() > 12.0)
            );
        }
    }
    assert!(labelled > 60, "{labelled}");
}

#[test]
fn message_labels_do_not_cover_the_hold_symbols() {
    let mut stage = Stage::nodes(5);
    (stage.view.width, stage.view.height, stage.view.slow) = (820.0, 520.0, true);
    stage.until(|world| world.flights().count() > 0);
    stage.command(Command::Hold);
    let mut labelled = 0;
    for flight in 1..12 {
        _ = stage.world.command(Command::Arrive { flight: FlightId(flight) });
        stage.run_ms(4);
        let picture = stage.picture();
        let labels = picture.flights().filter(|flight| flight.label.is_some());
        for label in labels.map(|flight| Rect::new(flight.label_at.x, flight.label_at.y, 0.0, 0.0).grown(5.0))
        {
            labelled += 1;
            assert!(picture.flights().filter_map(FlightMark::hold_box).all(|hold| !hold.overlaps(&label)));
        }
    }
    assert!(labelled > 10, "{labelled}");
}

#[test]
fn the_same_world_gives_the_same_scene_and_valid_svg() {
    let mut stage = Stage::with_leader(5);
    stage.run_ms(500);
    let first = stage.picture();
    assert_eq!(first, stage.picture());
    stage.view.theme = Theme::Dark;
    let dark = svg(&stage.picture());
    assert!(dark.starts_with("<svg") && dark.ends_with("</svg>") && dark != svg(&first));
    assert!(!dark.contains("NaN") && !dark.contains("inf"));
}

#[test]
fn long_logs_of_neighbours_leave_room_for_their_dots() {
    let mut stage = Stage::of(Preset::FiveByFive.run(1).setup);
    stage.command(Command::Load { clients: 20, pause_us: 10_000 });
    stage.run_ms(3_000);
    for width in [1200.0, 1280.0, 1340.0, 1440.0] {
        (stage.view.width, stage.view.height) = (width, 560.0);
        let picture = stage.picture();
        let row = |strip: &Strip| {
            Some((strip.y, strip.h, strip.cells.first()?.clone(), strip.cells.last()?.clone()))
        };
        let rows: Vec<_> = picture.strips().filter_map(row).collect();
        assert!(rows.len() == 25 && rows.iter().all(|(_, _, first, _)| first.index > 1));
        for (y, height, first, _) in &rows {
            let beside =
                rows.iter().filter(|(other, _, _, last)| (other - y).abs() < *height && last.x < first.x);
            let gap = beside.map(|(.., last)| first.x - last.x - last.w).fold(f32::MAX, f32::min);
            assert!(gap >= 0.9 * height, "{width}: {gap} beside cells of {height}");
        }
    }
}
