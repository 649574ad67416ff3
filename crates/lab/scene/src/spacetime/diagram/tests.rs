//! Tests diagrams of runs.

use recraft_sim::command::Command;
use recraft_sim::presets::Preset;
use recraft_sim::world::World;

use crate::spacetime::{Focus, Lives, hit, involves, svg};

use super::*;

fn world(us: u64, load: u32) -> (World, Lives) {
    let mut world = World::new(Preset::Five.run(3).setup);
    let _ = world.command(Command::Load { clients: load, pause_us: 5_000 });
    world.run_until(us);
    let mut lives = Lives::default();
    lives.take(&world);
    (world, lives)
}

fn look(from_us: f64, span_us: f64) -> DiagramSettings<'static> {
    DiagramSettings {
        width: 800.0,
        height: 220.0,
        theme: Theme::Light,
        from_us,
        span_us,
        selection: None,
        hover: None,
        cone: None,
        annotations: None,
    }
}

#[test]
fn message_lines_run_right_from_sender_to_receiver() {
    let (world, lives) = world(900_000, 0);
    let diagram = Diagram::of(&world, &lives, &look(0.0, 1_000_000.0));
    assert_eq!(diagram.left_out, 0);
    assert_eq!(diagram.lines.len(), world.traffic().iter().count());
    let y = |end: Endpoint| {
        let lane = diagram.lanes.iter().find(|lane| lane.node.map(Endpoint::Node) == Some(end));
        lane.map(|lane| lane.y)
    };
    for line in &diagram.lines {
        let sent = world.traffic().get(line.id).unwrap_or_else(|| panic!("{}", line.id));
        assert_eq!(Some(line.from.y), y(sent.from));
        assert_eq!(Some(line.onward.unwrap_or(line.to).y), y(sent.to));
        assert!(line.onward.unwrap_or(line.to).x > line.from.x);
    }
}

#[test]
fn a_crowded_diagram_omits_messages_and_counts_them() {
    let (world, lives) = world(8_000_000, 20);
    let look = look(0.0, 8_000_000.0);
    let diagram = Diagram::of(&world, &lives, &look);
    assert!(diagram.lines.len() <= LINES_MAX && diagram.left_out > LINES_MAX);
    let near =
        Diagram::of(&world, &lives, &DiagramSettings { from_us: 7_950_000.0, span_us: 50_000.0, ..look });
    assert!(near.left_out == 0 && !near.lines.is_empty());
}

#[test]
fn messages_outside_the_cone_are_dimmed() {
    let (world, lives) = world(900_000, 0);
    let middle = world.traffic().iter().nth(40).unwrap_or_else(|| panic!("there are messages"));
    let cone = Cone::of(Focus::message(middle), world.traffic());
    let selection = Some(Target::Flight(middle.id));
    let look = DiagramSettings { cone: Some(&cone), selection, ..look(0.0, 1_000_000.0) };
    let diagram = Diagram::of(&world, &lives, &look);
    let dim = diagram.lines.iter().filter(|line| line.dim).count();
    assert!(dim > 0 && dim < diagram.lines.len(), "{dim} of {}", diagram.lines.len());
    assert!(diagram.lines.iter().any(|line| line.id == middle.id && !line.dim));
}

#[test]
fn the_pointer_finds_messages_symbols_and_node_names() {
    let (world, lives) = world(900_000, 0);
    let diagram = Diagram::of(&world, &lives, &look(0.0, 1_000_000.0));
    let sign = diagram.signs.first().unwrap_or_else(|| panic!("somebody stood for election"));
    assert_eq!(hit(&diagram, sign.at.x, sign.at.y, 6.0), Some(Target::Event(sign.seq)));
    assert_eq!(hit(&diagram, 5.0, diagram.lanes[2].y, 6.0), diagram.lanes[2].node.map(Target::Node));
    let line = diagram.lines.iter().find(|line| line.to.x - line.from.x > 4.0);
    let middle = line.map(|line| (line.from.towards(line.to, 0.5), line.id));
    let (at, _) = middle.unwrap_or_else(|| panic!("there is a line"));
    assert!(matches!(hit(&diagram, at.x, at.y, 6.0), Some(Target::Flight(_))));
    assert_eq!(hit(&diagram, 799.0, 1.0, 3.0), None);
}

#[test]
fn the_axis_has_at_least_two_well_spaced_times() {
    for span_us in [50.0, 4_000.0, 123_456.0, 9_000_000.0, 3.0e9] {
        let (world, lives) = world(10, 0);
        let diagram = Diagram::of(&world, &lives, &look(0.0, span_us));
        let apart = diagram.ticks.windows(2).map(|pair| pair[1].x - pair[0].x);
        assert!(apart.clone().all(|x| x > 60.0), "{span_us}: {:?}", diagram.ticks);
        assert!(diagram.ticks.len() >= 2, "{span_us}: {:?}", diagram.ticks);
    }
}

#[test]
fn a_part_has_its_lanes_and_all_messages_that_cross_them() {
    let (world, lives) = world(900_000, 2);
    let whole = Diagram::of(&world, &lives, &look(0.0, 1_000_000.0));
    let mut left_out = 0;
    for (place, lane) in whole.lanes.iter().enumerate() {
        let part = whole.part(lane.y - 5.0..lane.y + 5.0);
        assert_eq!(part.lanes, std::slice::from_ref(lane));
        assert!(part.signs.iter().eq(whole.signs.iter().filter(|sign| sign.at.y == lane.y)));
        assert!(part.bands.iter().eq(whole.bands.iter().filter(|band| band.from.y == lane.y)));
        let place_of = |end| if let Endpoint::Node(node) = end { node.0 as usize - 1 } else { 5 };
        for line in &whole.lines {
            let sent = world.traffic().get(line.id).unwrap();
            let [from, to] = [sent.from, sent.to].map(place_of);
            assert_eq!(part.lines.contains(line), (from.min(to)..=from.max(to)).contains(&place));
        }
        left_out += whole.lines.len() - part.lines.len();
    }
    assert!(left_out > 0);
}

fn annotated(annotations: Annotations) -> DiagramSettings<'static> {
    DiagramSettings { annotations: Some(annotations), ..look(0.0, 1_000_000.0) }
}

#[test]
fn the_nodes_without_a_lane_share_one_and_their_own_messages_are_left_out() {
    let (world, lives) = world(900_000, 0);
    let nodes: NodeSet = [NodeId(2), NodeId(3)].into_iter().collect();
    let diagram =
        Diagram::of(&world, &lives, &annotated(Annotations { nodes: Some(nodes.clone()), verdict: None }));
    assert_eq!(
        diagram.lanes.iter().map(|lane| lane.name.as_str()).collect::<Vec<_>>(),
        ["n2", "n3", "others"]
    );
    let involved = world.traffic().iter().filter(|sent| involves(sent, &nodes)).count();
    assert!(involved < world.traffic().iter().count());
    assert_eq!((diagram.lines.len(), diagram.left_out), (involved, 0));
    assert!(diagram.signs.iter().all(|sign| sign.at.y < diagram.lanes[2].y));
}

#[test]
fn only_the_selected_message_gets_the_verdict() {
    let (world, lives) = world(900_000, 0);
    let ids: Vec<FlightId> = world.traffic().iter().map(|sent| sent.id).collect();
    let verdict = Verdict { words: "n2 refused it".into(), is_negative: true };
    let mut look = annotated(Annotations { verdict: Some(verdict), nodes: None });
    look.selection = Some(Target::Flight(ids[0]));
    assert!(svg(&Diagram::of(&world, &lives, &look), None).contains(">RequestVote: n2 refused it<"));
    look.hover = Some(Target::Flight(ids[1]));
    let name = Verdict { words: "RequestVote".into(), is_negative: false };
    assert_eq!(Diagram::of(&world, &lives, &look).note, Some((ids[1], name)));
}
