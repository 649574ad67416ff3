//! A line that the user draws between nodes. It cuts the network at once.

use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_scene::geometry::Point;
use recraft_scene::hit::snipped;
use recraft_session::Action;
use recraft_sim::command::Command;

use super::Stage;
use crate::msg::Msg;
use crate::page::Page;

impl Stage {
    /// Cuts or restores both directions of a link. Lessons and tasks count single commands, so there it is only one direction.
    pub(super) fn toggle_link(&mut self, from: NodeId, to: NodeId, page: &Page) {
        let action = if self.view(page).has_headline {
            Action::ToggleLink(from, to)
        } else if page.session.is_link_cut(from, to) {
            Action::Do(Command::MendLink { from, to })
        } else {
            Action::Do(Command::CutLink { from, to })
        };
        self.hand.cutting = false;
        page.on.emit(Msg::Act(action));
    }

    pub(super) fn divide(&mut self, ends: (Point, Point), page: &mut Page) {
        if self.view(page).has_headline
            && let Some((one, other)) = snipped(&self.scene, ends.0, ends.1)
        {
            return self.toggle_link(one, other, page);
        }
        let world = page.session.world();
        let Some(groups) = self.motion.divided(world.partition(), ends) else {
            return page.complain(t!(
                "That line does not separate any nodes. Draw it between nodes that can reach each other."
            ));
        };
        let action = if page.session.places_clients() {
            Action::DrawCut { groups, placements: self.motion.placements(world.partition(), ends) }
        } else {
            Action::Do(Command::Partition { groups })
        };
        // The scissors draw only one line. The next drag moves the stage again.
        self.hand.cutting = false;
        self.motion.keep_line(ends, world.partition().is_none());
        page.on.emit(Msg::Act(action));
    }
}
