//! Places all clients in one row, above the board.

use crate::geometry::Rect;

use super::{Head, Home, Places, Plan, doors};

impl Plan {
    pub(crate) const fn has_load(&self) -> bool {
        self.loaded
    }

    pub(crate) const fn has_clients(&self) -> bool {
        self.loaded || !self.clients.is_empty()
    }
}

/// Adds the seats to `places`. The clients of each cluster have a part of the row.
pub(crate) fn seats_in_row(plan: &Plan, row: Rect, places: &mut Places) {
    let is_asked = |group: usize| plan.loaded || plan.clients.iter().any(|(_, door)| *door == group);
    let w = row.w / (0..plan.groups.len()).filter(|&group| is_asked(group)).count().max(1) as f32;
    let home = |(nth, group): (usize, &super::NodeGroup)| {
        let cell = Rect { x: row.x + w * (0..nth).filter(|&group| is_asked(group)).count() as f32, w, ..row };
        Home { cluster: group.cluster, cell, frame: cell, is_oval: false }
    };
    places.head = Head { state: row.h, ..Head::default() };
    let with_doors = Places { homes: plan.groups.iter().enumerate().map(home).collect(), ..places.clone() };
    places.seats = doors::seats(plan, &with_doors, &[]);
}
