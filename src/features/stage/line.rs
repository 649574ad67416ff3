//! A line that the user draws between nodes. It cuts the network at once.

use recraft_scene::geometry::Point;
use recraft_sim::command::Command;
use recraft_words::t;

use crate::msg::Msg;
use crate::page::Page;
use crate::session::Action;

use super::Stage;

impl Stage {
    pub(super) fn divide(&mut self, ends: (Point, Point), page: &mut Page) {
        let world = page.session.world();
        let Some(groups) = self.motion.divided(world.partition(), ends) else {
            return page.complain(t!(
                "That line does not separate any nodes. Draw it between nodes that can reach each other."
            ));
        };
        // The scissors draw only one line. The next drag moves the stage again.
        self.hand.cutting = false;
        self.motion.keep_line(ends, world.partition().is_none());
        page.on.emit(Msg::Act(Action::Do(Command::Partition { groups })));
    }
}
