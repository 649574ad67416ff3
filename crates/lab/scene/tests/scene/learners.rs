//! A learner looks different from a voter, for as long as the quorum of its cluster leaves it out.

use recraft_explain::words::roles::title_of;
use recraft_lesson::{Cue, SymbolKinds};
use recraft_protocol::types::NodeId;
use recraft_scene::compose::{still, still_at};
use recraft_scene::scene::Scene;
use recraft_scene::view::{BoardView, View};
use recraft_sim::world::World;

use crate::access::painted;
use crate::overlaps::faults;
use crate::stage::played;

const ADDED: &str = "add learner n4 to c1\nuntil everything is settled";

fn after(steps: &str) -> World {
    played(&format!(
        "nodes 3\nspares n4\nset learners on\nn1 times out\nuntil everything is settled\n{steps}"
    ))
}

fn squares(scene: &Scene) -> Vec<u32> {
    scene.nodes().filter(|node| node.is_learner).map(|node| node.id.0).collect()
}

#[test]
fn the_configuration_of_the_cluster_says_which_node_is_a_learner() {
    let cases: [(&str, &[u32], &str); 7] = [
        ("", &[], "spare"),
        ("cut off n4\nadd learner n4 to c1\nafter 100ms", &[4], "learner"),
        (ADDED, &[4], "learner"),
        (&format!("{ADDED}\ncrash n4"), &[4], "down"),
        (&format!("{ADDED}\ncrash n1"), &[4], "learner"),
        (&format!("{ADDED}\ncut off n4\npromote n4 in c1\nafter 50ms"), &[], "follower"),
        (&format!("{ADDED}\ncut off n4\nchange learners of c1: remove n4\nafter 50ms"), &[4], "learner"),
    ];
    for (steps, learners, title) in cases {
        let world = after(steps);
        for board in [None, Some(BoardView::default())] {
            assert_eq!(
                squares(&still(&world, &View { board, ..View::sized(688.0, 436.0) })),
                learners,
                "{steps}"
            );
        }
        assert_eq!(title_of(world.server(NodeId(4)).expect("a node"), &world), title, "{steps}");
    }
}

#[test]
fn a_learner_has_its_word_also_beside_data_and_without_other_marks() {
    let world = after(&format!("{ADDED}\nk1 puts apple = red\nuntil everything is settled"));
    let views = [
        View::sized(688.0, 340.0),
        View::sized(388.0, 280.0),
        View { board: Some(BoardView::default()), ..View::sized(688.0, 340.0) },
    ];
    for view in views {
        for cue in [Cue::default(), Cue { shown: SymbolKinds::NONE, is_sparing: true, ..Cue::default() }] {
            let scene = still_at(&world, &view, &cue);
            let words = painted(&scene, |_| true).texts.into_iter().filter(|(text, ..)| text == "learner");
            assert_eq!(words.count(), 1, "at {}", view.width);
            assert_eq!(faults(&scene), [""; 0]);
        }
    }
}
