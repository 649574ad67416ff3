//! Selects the entries of the board with the keyboard.

use recraft_explain::node_log::NodeLog;
use recraft_protocol::types::{Index, NodeId};
use recraft_scene::scene::RowMark;
use recraft_scene::view::Target;
use recraft_session::Action;
use recraft_sim::world::World;

use super::Stage;
use crate::page::Page;

/// An entry in the log of one node.
struct Cell {
    row: NodeId,
    entry: Target,
}

impl Stage {
    /// Moves the selection so many columns to the right, and so many rows down.
    pub fn select_cell(&mut self, right: i8, down: i8, page: &mut Page) {
        if let Some(cell) = self.next_cell(right, down, page) {
            self.row = Some(cell.row);
            page.act(Action::Select(Some(cell.entry)));
        }
    }

    /// Rows without entries are skipped. Without a selected entry, the next cell is the last entry of the selected node, or
    /// of the first row.
    fn next_cell(&self, right: i8, down: i8, page: &Page) -> Option<Cell> {
        let world = page.session.world();
        let selection = page.session.selection();
        let rows: Vec<&RowMark> = self.scene.rows().collect();
        let Some(Target::Entry(_, id)) = selection else {
            let selected = rows.iter().filter(|row| selection == Some(Target::Node(row.node)));
            return selected.chain(&rows).find_map(|row| nearest_cell(world, row.node, Index::MAX));
        };
        // The selected entry can be in several rows. The row of the last step comes first.
        let has_it = |row: &&RowMark| row.cells.iter().any(|cell| cell.is_selected);
        let of_last_step = rows.iter().position(|row| has_it(row) && Some(row.node) == self.row);
        let place = of_last_step.or_else(|| rows.iter().position(has_it))?;
        let index = id.index.saturating_add_signed(right.into());
        for steps in 1..=rows.len().cast_signed() {
            let row = rows.get(place.checked_add_signed(steps * isize::from(down))?)?;
            if let Some(cell) = nearest_cell(world, row.node, index) {
                return Some(cell);
            }
        }
        None
    }
}

/// The entry of a node that is nearest to this index. `None` if its log is empty.
fn nearest_cell(world: &World, node: NodeId, index: Index) -> Option<Cell> {
    let log = NodeLog::of(world.server(node)?.node_or_disk().durable());
    let found = log.at(index.min(log.last()).max(log.first()))?;
    Some(Cell { row: node, entry: Target::Entry(found.cluster, found.entry.id) })
}
