//! While the reader decides for a node, the board has only what this node knows.

use recraft_lesson::Part;
use recraft_scenario::library::Entry;
use recraft_scene::compose::still;
use recraft_scene::scene::{Face, Mark};
use recraft_scene::view::{BoardView, Sees, View, You};
use recraft_sim::turn::Answer;

#[test]
fn other_rows_have_only_what_the_message_says() {
    let levels = Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Levels));
    let mut turns = 0;
    for game in levels.flat_map(|level| (1..=4).map(move |seed| level.game(seed).expect("a level"))) {
        let script = &game.lesson().script;
        for (beat, node) in script.beats.iter().filter_map(|beat| Some((beat, beat.you()?))) {
            let world = script.run.world_at(beat.at);
            let turn = world.next_turn(node).expect("a turn");
            let board = Some(BoardView::default());
            let you = Some(You { node, sees: Sees::OwnNode });
            let scene = still(&world, &View { board, you, ..View::sized(390.0, 400.0) });
            turns += 1;
            assert_eq!(
                scene.flights().map(|flight| flight.id).collect::<Vec<_>>(),
                Vec::from_iter(turn.flight())
            );
            for row in scene.rows() {
                let known = match turn.right {
                    _ if row.node == node => 1..=turn.me.log().last().index,
                    Answer::Commit(_) => 1..=turn.matched(row.node),
                    _ if row.node == turn.sender() => turn.entry.index.max(1)..=turn.sent(),
                    _ => std::ops::RangeInclusive::new(1, 0),
                };
                let log = world.server(row.node).expect("a node").node_or_disk().log();
                let real: Vec<_> =
                    known.map(|index| (index, log.id(index).map(|id| id.at.term.to_string()))).collect();
                // The data of the merged clusters stands before the first entry.
                let merged = if row.node == node { turn.old_clusters().len() } else { 0 };
                assert!(row.cells[..merged].iter().all(|cell| cell.indexes.0 == 0));
                let shown: Vec<_> = row.cells[merged..]
                    .iter()
                    .map(|cell| (cell.indexes.0, cell.term.map(|term| term.to_string())))
                    .collect();
                assert_eq!(shown, real, "{} in {}", row.node, game.name());
                assert!(row.cells.iter().all(|cell| !cell.differs && (row.node == node || !cell.is_filled)));
            }
            let tells = |mark: &Mark| matches!(mark, Mark::Node(it) if ![node, turn.sender()].contains(&it.id) && it.face != Face::Follower);
            assert!(!scene.marks.iter().any(tells), "{}", game.name());
        }
    }
    assert_eq!(turns, 4 * 19);
}
