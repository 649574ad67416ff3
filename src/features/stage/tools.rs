//! The toolbar of the stage, its keys and the wheel. They change what the user sees, but not the run.

use recraft_scene::camera::Camera;
use recraft_scene::geometry::pt;

use crate::msg::StageMsg;
use crate::page::Page;

use super::Stage;

/// How much a key or button zooms in.
const STEP: f32 = 1.5;
/// How far an arrow key moves the stage.
const SHIFT_PX: f32 = 80.0;
/// How much one unit of the wheel zooms.
const WHEEL: f32 = 0.0018;

impl Stage {
    pub fn show_whole(&mut self) {
        self.hand.camera = Camera::WHOLE;
    }

    /// Changes the visible part of the stage. Returns whether the page must be rendered.
    pub fn look_at(&mut self, look: StageMsg, page: &Page) -> bool {
        let was_whole = self.hand.camera.is_whole();
        let middle = pt(self.scene.width / 2.0, self.scene.height / 2.0);
        match look {
            StageMsg::Wheel(by, x, y) => {
                let factor = (-by as f32 * WHEEL).clamp(-0.5, 0.5).exp();
                self.hand.zoom(factor, self.in_scene(pt(x as f32, y as f32), page), &self.scene);
            }
            StageMsg::Closer(true) => self.hand.zoom(STEP, middle, &self.scene),
            StageMsg::Closer(false) => self.hand.zoom(1.0 / STEP, middle, &self.scene),
            StageMsg::Shift(x, y) => self.hand.shift(pt(x * SHIFT_PX, y * SHIFT_PX), &self.scene),
            StageMsg::Whole => {
                self.unfolded = None;
                self.hand.fit(None, &self.scene);
            }
            StageMsg::Fit => self.hand.fit(page.watched().marked, &self.scene),
            StageMsg::Scissors => {
                self.hand.cutting = !self.hand.cutting;
                return true;
            }
            StageMsg::Point(shown) => {
                if self.pointed != shown {
                    self.pointed = shown;
                    page.frames.request();
                }
                return false;
            }
            StageMsg::Cell(..) | StageMsg::Winners | StageMsg::Safe => {}
            StageMsg::Terms => self.terms = Some(!self.shows_terms(page)),
            StageMsg::Key(key) => self.motion.choose_key(&key),
        }
        page.frames.request();
        was_whole != self.hand.camera.is_whole()
    }
}
