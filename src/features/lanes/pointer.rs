//! What a mouse or a finger does in the lanes.
//!
//! | Gesture | Meaning |
//! | --- | --- |
//! | drag a pin | move it in time, or to the lane of another node |
//! | drag anything else | move through time |
//! | click a pin, a lane, a step, a request or a crown | open its card |
//! | click the map | move the selected fault there, or offer to add one |
//! | click the lane of the notes | add a note there |
//! | click Before | unfold its lanes, or fold them |
//! | swipe up or down | open, scroll or fold the lanes |

use recraft_history::Branch;
use recraft_history::edit::PinId;
use recraft_protocol::types::NodeId;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hand::{Phase, Pointer};
use recraft_scene::lanes::{Detail, Fill, Lane, NamedPin, PinKey};
use recraft_session::aids::{MapChoice, Subject};
use recraft_session::{Action, PinAction, Travel};

use super::{Lanes, go_to, go_to_note, is_editable, view};
use crate::browser;
use crate::msg::LaneItem;
use crate::page::Page;

/// A step attracts a pin or a click from this distance, in pixels.
const SNAP_PX: f32 = 8.0;
/// A finger folds the lanes when it pulls them this far beyond their top.
const FOLD_PX: f32 = 48.0;

#[derive(Clone, Copy)]
pub(super) struct Press {
    start: Pointer,
    pin: Option<PressedPin>,
    is_dragging: bool,
    /// Whether a finger has moved up or down, without a pin.
    is_swipe: bool,
}

/// A pin as it was before the drag.
#[derive(Clone, Copy)]
struct PressedPin {
    id: PinKey,
    at_us: u64,
    frame: Rect,
}

/// How far a pointer may miss a pin, and how far it may move in a click.
const fn slop(pointer: Pointer) -> f32 {
    if pointer.coarse { 12.0 } else { 4.0 }
}

impl Lanes {
    /// Returns whether the panels must be updated.
    pub(super) fn point(&mut self, phase: Phase, pointer: Pointer, page: &mut Page) -> bool {
        if self.press.is_some_and(|press| press.start.id != pointer.id) {
            return false;
        }
        self.moved = None;
        match phase {
            Phase::Move => {
                self.moved = Some(pointer);
                return false;
            }
            Phase::Down => {
                page.session.end_note_edit();
                let pin = self.picture.pin_at(pointer.at, slop(pointer));
                let pin = pin.map(|(pin, frame)| PressedPin { id: pin.id, at_us: pin.at_us, frame });
                self.press = Some(Press { start: pointer, pin, is_dragging: false, is_swipe: false });
                return false;
            }
            Phase::Up => {
                self.drag_to(pointer, page);
                self.release(page);
            }
            Phase::Gone => {
                self.cancel_press(page);
                self.dropped = None;
            }
        }
        self.hover = None;
        true
    }

    /// Handles the moves since the last frame. Returns whether there were any.
    pub fn follow_pointer(&mut self, page: &mut Page) -> bool {
        if let Some(us) = self.scrubbed_us.take() {
            go_to(us, page);
            return true;
        }
        let Some(pointer) = self.moved.take() else { return false };
        self.hover = if self.press.is_none() && !pointer.coarse { Some(pointer.at) } else { None };
        self.drag_to(pointer, page);
        true
    }

    pub(super) fn dragged_pin(&self) -> Option<(PinKey, Rect)> {
        self.press?.pin.map(|pin| (pin.id, pin.frame))
    }

    fn drag_to(&mut self, pointer: Pointer, page: &mut Page) {
        let Some(mut press) = self.press else { return };
        let way = pointer.at.minus(press.start.at);
        if !press.is_dragging {
            if way.length() <= slop(pointer) {
                return;
            }
            press.is_dragging = true;
            if let Some(pin) = press.pin {
                page.session.pause();
                if let PinKey::Command(id) = pin.id {
                    page.session.pick_up(id, &self.picture.time_in_view());
                    page.pass_on_complaint();
                }
            } else if pointer.coarse && way.y.abs() > way.x.abs() {
                press.is_swipe = true;
            }
            self.press = Some(press);
        }
        match press.pin {
            Some(pin) => match pin.id {
                PinKey::Command(id) => self.hold(id, pin, way, page),
                PinKey::Note(id) => {
                    let steps_us = self.picture.steps().map(|step| step.from_us);
                    go_to(
                        self.picture.snapped(self.picture.axis.x(pin.at_us) + way.x, steps_us, SNAP_PX),
                        page,
                    );
                    let now_us = page.session.world().now_us();
                    page.session.move_note(id, now_us.min(self.picture.time_in_view().end.saturating_sub(1)));
                }
            },
            None if press.is_swipe => self.swipe(way.y, page),
            None => go_to(self.picture.snapped(pointer.at.x, std::iter::empty(), 0.0), page),
        }
    }

    /// The browser cannot scroll the lanes itself, because it would also take the vertical drags of pins.
    fn swipe(&mut self, down: f32, page: &mut Page) {
        let opens = self.picture.is_slim && down < 0.0 && page.has_run() && page.session.has_pins();
        let folds = !self.picture.is_slim && !browser::scroll_by(view::WINDOW, -down) && down > FOLD_PX;
        if opens || folds {
            self.press = None;
            self.show(if opens { Detail::Nodes } else { Detail::Steps }, page);
        }
    }

    fn hold(&self, id: PinId, pin: PressedPin, way: Point, page: &mut Page) {
        let session = &mut page.session;
        // Its old time is a target, too, so that a move to another lane can keep it.
        let targets_us = session.pins().snap_targets().iter().map(|target| target.at_us).chain([pin.at_us]);
        let at_us = self.picture.snapped(self.picture.axis.x(pin.at_us) + way.x, targets_us, SNAP_PX);
        let at_us = at_us.min(self.picture.time_in_view().end.saturating_sub(1));

        let mut node = session.lanes().pin(id).and_then(|named| named.pin.node());
        let y = pin.frame.centre().y;
        if node.is_some()
            && let [Some(Lane::Node(_)), Some(Lane::Node(other))] =
                [y, y + way.y].map(|y| self.picture.lane_at(y))
        {
            node = Some(other);
        }
        session.pins_mut().hold_at(at_us, node);
    }

    /// Puts a dragged pin back.
    pub(super) fn cancel_press(&mut self, page: &mut Page) {
        page.session.pins_mut().let_go();
        if let Some(PressedPin { id: PinKey::Note(id), at_us, .. }) =
            self.press.take().and_then(|press| press.pin)
        {
            page.session.move_note(id, at_us);
        }
    }

    fn release(&mut self, page: &mut Page) {
        let Some(press) = self.press.take() else { return };
        page.session.end_note_edit();
        if let Some(edit) = page.session.pins_mut().let_go() {
            page.act(Action::Pin(PinAction::Edit(edit)));
            self.dropped = Some((page.session.history().branch().id(), page.session.world().now_us()));
        }
        match press.pin {
            _ if press.is_dragging => {}
            Some(pin) => {
                if let PinKey::Note(id) = pin.id {
                    go_to_note(id, page);
                }
                let item = LaneItem::from(pin.id);
                page.places.focus(view::id_of(&item));
                self.select(Some(item), page);
            }
            None => self.click(press.start.at, page),
        }
    }

    fn click(&mut self, at: Point, page: &mut Page) {
        if self.picture.row_at(at.y).is_some_and(|row| row.is_before) {
            return page.act(toggle_before(page));
        }
        let lane = self.picture.lane_at(at.y);
        if at.x >= self.picture.plot().start && lane != Some(Lane::Settings) {
            go_to(self.time_of_click(at), page);
        }
        if let Some(region) = self.picture.bar_at(at)
            && matches!(region.fill, Fill::Region(_))
        {
            let node = if let Some(Lane::Node(node)) = lane { Some(node) } else { None };
            let at_us = self.time_of_click(at).max(region.from_us + 1).min(region.until_us - 1);
            return self.click_on_map(node, at_us, page);
        }
        if lane == Some(Lane::Notes) {
            return self.add_note(page);
        }
        if is_editable(page) {
            let item = match (self.picture.bar_at(at), lane) {
                (Some(bar), _) if bar.fill.is_step() => Some(LaneItem::Step(bar.clone())),
                (Some(bar), Some(Lane::Downtime)) => Some(LaneItem::Downtime(bar.from_us)),
                (Some(bar), Some(Lane::Client(client))) => {
                    let is_its_pin = |named: &&NamedPin| {
                        named.pin.works()
                            && named.pin.at_us <= bar.from_us
                            && named.pin.command.client() == Some(client)
                    };
                    page.session
                        .lanes()
                        .now()
                        .pins
                        .iter()
                        .rfind(is_its_pin)
                        .map(|named| LaneItem::Pin(named.pin.id))
                }
                (_, None | Some(Lane::Steps)) => None,
                (_, Some(lane)) => Some(LaneItem::Lane(lane)),
            };
            self.select(item, page);
            if let Some(Lane::Node(node)) = lane
                && self.picture.has_crown_at(at)
            {
                page.session
                    .aids_mut()
                    .inquire(self.picture.bar_at(at).map(|bar| Subject::Crown(node, bar.from_us)));
            }
        }
    }

    fn click_on_map(&mut self, node: Option<NodeId>, at_us: u64, page: &mut Page) {
        let Some(MapChoice::Fault { pin, .. }) = page.session.aids().map_choice() else {
            return self.aim(node, at_us, page);
        };
        let has_node = page.session.lanes().pin(pin).is_some_and(|named| named.pin.node().is_some());
        page.act(Action::Pin(PinAction::Adjust { pin, at_us, node: if has_node { node } else { None } }));
    }

    pub(super) fn time_of_click(&self, at: Point) -> u64 {
        let steps_us = self.picture.steps().map(|step| step.from_us);
        let signs_us =
            self.picture.row_at(at.y).into_iter().flat_map(|row| &row.signs).map(|(at_us, _)| *at_us);
        self.picture.snapped(at.x, steps_us.chain(signs_us), SNAP_PX)
    }
}

/// Unfolds the lanes of Before, or folds them again.
pub(super) fn toggle_before(page: &Page) -> Action {
    let session = &page.session;
    let other = if session.lanes().compared_branch().is_some() {
        None
    } else {
        session.before_branch().map(Branch::id)
    };
    Action::Travel(Travel::Compare(other))
}
