//! The labels of nodes that belong to no cluster.

use recraft_explain::facts::Facts;
use recraft_explain::outline::{OnStage, Outline};
use recraft_history::Moment;
use recraft_scenario::{parse, play};
use recraft_scene::compose::still;
use recraft_scene::view::View;
use recraft_sim::world::World;

use crate::access::painted;

const NAMES: &str = "names n1 \"infra-0\", n2 \"infra-1\", n3 \"infra-2\", n4 \"infra-3\"";
const REMOVAL: &str = "remove n3 from c1\nuntil everything is settled";
/// A film on a phone and on a desktop, and the Sandbox on both.
const STAGES: [(f32, f32); 4] = [(388.0, 291.0), (686.0, 291.0), (375.0, 400.0), (1440.0, 640.0)];

fn world_after(names: &str, commands: &str) -> World {
    let code = format!(
        "recraft scenario 1\nnodes 3\nspares n4\n{names}\nn1 times out\nuntil everything is settled\n{commands}"
    );
    let report = play(&parse(&code).unwrap());
    assert!(report.passed(), "{code}");
    report.run.world_at(Moment { at_us: report.world.now_us(), given: report.run.commands.len() })
}

/// How often the picture has each of these texts.
fn counts<const N: usize>(names: &str, commands: &str, size: (f32, f32), texts: [&str; N]) -> [usize; N] {
    let world = world_after(names, commands);
    let shown = painted(&still(&world, &View::sized(size.0, size.1)), |_| true).texts;
    texts.map(|wanted| shown.iter().filter(|(text, ..)| text == wanted).count())
}

#[test]
fn a_removed_node_keeps_its_name_and_is_no_spare() {
    for size in STAGES {
        for commands in [format!("crash n3\n{REMOVAL}"), REMOVAL.to_owned()] {
            let texts = ["infra-2", "removed", "infra-3", "spare"];
            assert_eq!(counts(NAMES, &commands, size, texts), [1; 4], "{size:?}: {commands}");
            assert_eq!(counts("", &commands, size, ["removed"]), [1], "{size:?}: {commands}");
        }
    }
}

#[test]
fn only_a_node_that_is_out_now_counts_as_removed() {
    let back = format!("{REMOVAL}\nadd n3 to c1\nuntil everything is settled");
    for commands in ["crash n3\ncrash n4", "remove n3 from c1", &back] {
        assert_eq!(counts(NAMES, commands, STAGES[1], ["removed"]), [0], "{commands}");
    }
}

#[test]
fn the_text_view_says_removed_too() {
    let world = world_after(NAMES, REMOVAL);
    let facts = Facts::of(&world);
    let stage = OnStage { is_moving: false, shows_quorum: false };
    let lines = Outline::of_run(&world, &facts, &[], stage).lines(world.names());
    let removed: Vec<&String> = lines.iter().filter(|line| line.contains("removed")).collect();
    assert!(removed.len() == 1 && removed[0].starts_with("infra-2"), "{lines:#?}");
}
