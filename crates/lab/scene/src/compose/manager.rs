//! Draws the external manager, with a line to each node that only it can start again.

use recraft_explain::managing::Managing;

use crate::geometry::{Point, Rect, pt};
use crate::motion::Motion;
use crate::scene::{ManagerMark, Mark, Scene, Tether};
use crate::subject::Subject;

pub(super) fn manager(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let (Some(managing), Some(frame)) = (subject.manager, motion.seen().manager) else { return };
    for node in subject.nodes.iter().filter(|node| node.is_stopped) {
        if let Some((to, _)) = motion.at(node.id) {
            scene.marks.push(Mark::Tether(Tether { from: port(frame), to }));
        }
    }
    let is_down = managing == Managing::Down;
    scene.marks.push(Mark::Manager(ManagerMark { frame, status: managing.status(), is_down }));
}

/// Where its lines and its messages begin.
pub(super) fn port(frame: Rect) -> Point {
    pt(frame.centre().x, frame.y)
}
