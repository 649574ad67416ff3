//! Selects the entries of the board with the keyboard.

use recraft_protocol::types::NodeId;
use recraft_scene::scene::{RowMark, Scene};
use recraft_scene::view::Target;
use recraft_sim::world::World;
use recraft_telling::node_log::NodeLog;

/// A step on the board, in columns to the right and in rows downwards.
pub type Step = (i8, i8);

/// The entry next to the selected one, with its row. `row` is the row of the last step. Without a selected entry, it is the
/// last entry of the selected node, or of the first row.
pub fn next_to(
    selection: Option<Target>,
    row: Option<NodeId>,
    (right, down): Step,
    (scene, world): (&Scene, &World),
) -> Option<(NodeId, Target)> {
    let log = |node: NodeId| Some(NodeLog::of(world.server(node)?.node_or_disk().durable()));
    let entry = |node: NodeId, index: u64| {
        let page = log(node).and_then(|log| log.at(index.min(log.last()).max(log.first())))?;
        Some((node, Target::Entry(page.cluster, page.entry.id)))
    };
    let rows: Vec<&RowMark> = scene.rows().collect();
    let Some(Target::Entry(_, id)) = selection else {
        let selected = rows.iter().filter(|row| selection == Some(Target::Node(row.node)));
        return selected.chain(&rows).find_map(|row| entry(row.node, u64::MAX));
    };
    let has_it = |own: &&RowMark| own.cells.iter().any(|cell| cell.is_selected);
    let place =
        rows.iter().position(|own| has_it(own) && Some(own.node) == row).or(rows.iter().position(has_it))?;
    let onward = |step: isize| rows.get(place.checked_add_signed(step * isize::from(down))?);
    let mut onward = (1..=rows.len().cast_signed()).map_while(onward);
    onward.find_map(|row| entry(row.node, id.index.saturating_add_signed(right.into())))
}
