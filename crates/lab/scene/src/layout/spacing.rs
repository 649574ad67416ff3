//! Chooses how generous the columns are. Titles and arrows get more room as long as the nodes hardly shrink for it.

use crate::geometry::pt;

use super::columns::{Columns, Spacing};
use super::{FEW, Head, LEAST_LETTERS, LOW, NodeGroup, Places, Plan, SMALL, TIGHT_TITLE};

/// From this height on, a narrow stage has two groups above each other.
const STACKS: f32 = 300.0;
/// The same height in a story. A phone gives it less only beside a summary or a very long question, so its groups seldom turn.
const STACKS_IN_STORY: f32 = 260.0;
/// If the nodes would have a smaller radius than this, two groups may stand side by side after all.
const LEAST_STACKED: f32 = 16.0;
/// In a story on a short phone, the label of an island hangs below the last outline. It needs this much more than the margin.
const BELOW_LAST_ROW: f32 = 6.0;
/// Nodes may shrink to this share of their size, to give titles and arrows more room.
const FOR_SPACING: f32 = 0.93;

/// The places in `columns`, with the best spacing for a stage of this size.
pub(super) fn best_columns(
    plan: &Plan,
    (width, height): (f32, f32),
    title_size: f32,
    mut columns: Columns,
) -> Places {
    let groups = &plan.groups;
    let blocks = groups.iter().map(|group| group.blocks.len()).sum();
    let [roomy @ .., tight] = spacings(width, blocks, title_size);
    if plan.is_sparing && width < SMALL && height < LOW && plan.notes == 0 && !plan.has_manager {
        columns.area.h -= BELOW_LAST_ROW;
    }
    let mut tightest = Columns { spacing: tight, ..columns };
    if !plan.has_clients() && height < LOW {
        // A low stage cannot afford an empty row.
        tightest.head = Head { state: 0.0, ..columns.head };
    }
    let least_height = if plan.is_sparing { STACKS_IN_STORY } else { STACKS };
    if width < SMALL && height >= least_height {
        tightest.stacks = Columns { stacks: true, ..tightest }.places(groups).radius >= LEAST_STACKED;
        columns.stacks = tightest.stacks;
    }
    if groups.iter().map(NodeGroup::len).sum::<usize>() <= FEW && height >= LOW {
        columns.between_rows = 2.0 * LEAST_LETTERS;
    }
    let largest = tightest.places(groups);
    let mut roomy = roomy.into_iter().map(|spacing| Columns { spacing, ..columns }.places(groups));
    roomy.find(|places| places.radius >= FOR_SPACING * largest.radius).unwrap_or(largest)
}

/// The spacings for columns on a stage of this width, from the most generous to the tightest.
fn spacings(width: f32, blocks: usize, title_size: f32) -> [Spacing; 4] {
    let spacing =
        |across, down, title: f32, below| Spacing { gap: pt(across, down), title: title * title_size, below };
    if width < SMALL {
        let tight = spacing(8.0, 8.0, TIGHT_TITLE, 4.0);
        return [
            spacing(8.0, 60.0, 2.6, 26.0),
            spacing(8.0, 36.0, 2.0, 24.0),
            spacing(8.0, 10.0, 1.8, 24.0),
            tight,
        ];
    }
    // Between many blocks, wide gaps would take too much of the stage.
    let wide = if blocks <= 3 { 104.0 } else { 30.0 };
    // Only the first has two lines for the title and the status.
    let tight = spacing(22.0, 14.0, TIGHT_TITLE, 8.0);
    [spacing(wide, 60.0, 3.5, 34.0), spacing(wide, 14.0, 1.9, 10.0), spacing(22.0, 14.0, 2.4, 34.0), tight]
}
