//! The lanes: the whole run in one picture, in which the user moves through time and edits the commands.
//!
//! | File | Job |
//! | --- | --- |
//! | `model` | decides what the picture of [`recraft_scene::lanes`] shows |
//! | `pointer` | turns clicks and drags into actions of the session |
//! | `view` | the canvas, and the controls on it for the keyboard and screen readers |
//! | `bar` | the line above the lanes: a hint, or what differs between Before and Now |
//! | `overview` | the frame and the pins on the row of steps above the diagram |
//! | `cards` | the cards of a pin, a lane and a step |
//! | `downtime` | the cards of the lane Downtime, and its item in the legend |
//! | `map` | the fault map, in the lanes and in a card |
//! | `map_summary` | the worst case of a fault map |
//! | `notes` | the card of a note |
//! | `letters` | the letters of a figure from a paper |
//! | `words` | the picture as text |
//!
//! The picture changes with the panels, a few times in a second, and is drawn only if it differs. The style sheet smooths the
//! movement of the cursor. During a drag, everything follows once in each frame.

pub mod bar;
pub mod cards;
pub mod downtime;
pub mod letters;
mod map;
mod map_summary;
pub mod model;
mod notes;
mod overview;
mod pointer;
pub mod view;
pub mod words;

use recraft_history::BranchId;
use recraft_history::edit::PinId;
use recraft_protocol::types::NodeId;
use recraft_scene::geometry::Point;
use recraft_scene::hand::Pointer;
use recraft_scene::lanes::{self, Detail, Drag, Picture, PinKey, Space, Window};
use recraft_scene::palette::Theme;
use recraft_session::aids::{FaultKind, Subject};
use recraft_session::{Action, PinAction, Travel};
use yew::NodeRef;

use crate::browser;
use crate::features::column;
use crate::msg::{LaneItem, LanesMsg, Msg, Tab};
use crate::page::Page;
use pointer::Press;

/// The width of a saved picture, and of one that has not been measured yet.
const USUAL_WIDTH: f32 = 1_200.0;
/// When the cursor leaves the window, it comes back at this share of the width.
const CURSOR_SHARE: f32 = 0.3;
/// Up to this share of the width, a pin has room for its label.
const PIN_SHARE_MAX: f32 = 0.88;

#[derive(Default)]
pub struct Lanes {
    canvas: NodeRef,
    surface: Option<browser::Stage>,
    pub picture: Picture,
    /// The theme in which the canvas has the picture. `None` if it must be drawn.
    drawn: Option<Theme>,
    window: Window,
    /// Whether the user has asked to see the whole run at once.
    fits_whole_run: bool,
    /// The time of the cursor when the user scrolled. The window follows the cursor again as soon as it moves.
    scrolled_at_us: Option<u64>,
    /// The item whose card is open.
    pub selected: Option<LaneItem>,
    /// The map that the user has opened on the card of a request.
    map_kind: Option<FaultKind>,
    /// The node that the user has chosen in that map. The card offers its fault at the cursor.
    aimed_at: Option<NodeId>,
    press: Option<Press>,
    /// The branch and the time at which the mouse has dropped a pin. The axis stays until the mouse leaves, so that the pin stays under it.
    dropped: Option<(BranchId, u64)>,
    /// The latest move of a pointer, which the next frame handles.
    moved: Option<Pointer>,
    /// The time to which the next frame goes.
    scrubbed_us: Option<u64>,
    hover: Option<Point>,
    /// Whether the lanes would open by themselves, but something would move under the pointer.
    pub waits_to_open: bool,
}

impl Lanes {
    /// Connects to the canvas after a rendering, which can create another one.
    pub fn connect(&mut self, page: &Page) {
        if !self.surface.as_ref().is_some_and(|surface| surface.is_on(&self.canvas)) {
            let on = page.on.clone();
            self.surface = browser::Stage::new(&self.canvas, move || on.emit(Msg::Resized));
        }
    }

    pub fn measure(&mut self) {
        if let Some(surface) = &mut self.surface {
            surface.measure();
        }
        self.drawn = None;
    }

    /// Another activity is on the stage.
    pub fn begin_again(&mut self) {
        *self = Self { canvas: self.canvas.clone(), surface: self.surface.take(), ..Self::default() };
    }

    /// Returns whether the panels must be updated.
    pub fn update(&mut self, msg: LanesMsg, page: &mut Page) -> bool {
        page.frames.request();
        match msg {
            LanesMsg::Point(phase, pointer) => return self.point(phase, pointer, page),
            LanesMsg::Scrub(us) => {
                self.scrubbed_us = Some(us);
                return false;
            }
            LanesMsg::Scroll(by) => {
                self.dropped = None;
                self.window = self.picture.scrolled(by);
                self.scrolled_at_us = Some(page.watched().now_us);
            }
            LanesMsg::Fit(fits) => {
                self.dropped = None;
                self.fits_whole_run = fits;
            }
            LanesMsg::Show(detail) => self.show(detail, page),
            LanesMsg::ShowPin(id) => self.show_pin(id, page),
            LanesMsg::Close => self.select(None, page),
            LanesMsg::Open(item) => {
                self.select(Some(item), page);
                page.places.focus(cards::CARD);
            }
            LanesMsg::GoTo(us) => {
                page.session.pause();
                go_to(us, page);
            }
            LanesMsg::Edit(action) => {
                page.places.focus(if matches!(action, PinAction::Adjust { .. }) {
                    map::MAP
                } else {
                    view::SLIDER
                });
                page.act(Action::Pin(action));
                self.map_kind = None;
                self.unfold(page);
            }
            LanesMsg::Aim(node, us) => self.aim(node, us, page),
            LanesMsg::Map(request, kind) => self.show_map(request, kind, page),
            LanesMsg::RandomFaults => {
                page.act(Action::Pin(PinAction::RandomFaults));
                self.unfold(page);
                page.let_time_run();
                page.places.focus(view::SLIDER);
            }
            LanesMsg::AddNote => self.add_note(page),
            LanesMsg::WriteNote(id, text) => {
                page.session.write_note(id, text);
                page.pass_on_complaint();
            }
            LanesMsg::MoveNote(id, us) => {
                page.session.move_note(id, us);
                page.pass_on_complaint();
                go_to_note(id, page);
            }
            LanesMsg::RemoveNote(id) => {
                page.session.remove_note(id);
                page.pass_on_complaint();
                self.selected = None;
                page.places.focus(view::SLIDER);
            }
            LanesMsg::View(tab, at_us) => {
                go_to(at_us, page);
                page.show_view(tab);
                page.places.focus(if tab == Tab::Events { column::PANEL } else { "level-messages" });
            }
        }
        true
    }

    /// Folds or opens the lanes. In a pause, they open at the latest pin, because people come to move it.
    fn show(&mut self, detail: Detail, page: &mut Page) {
        page.places.show_lanes(detail);
        let now_us = page.session.world().now_us();
        self.scrolled_at_us = None;
        if detail != Detail::Steps
            && !page.playback().is_moving()
            && let Some(latest) =
                page.session.lanes().now().pins.iter().rfind(|named| named.pin.at_us <= now_us)
        {
            self.window = Window { at_us: latest.pin.at_us, share: CURSOR_SHARE };
            self.scrolled_at_us = Some(now_us);
        }
        if detail == Detail::Steps {
            page.session.act(Action::Travel(Travel::Compare(None)));
        } else {
            page.make_room_for_timeline();
        }
    }

    fn show_pin(&mut self, id: PinId, page: &mut Page) {
        self.show(Detail::Nodes, page);
        self.select(Some(LaneItem::Pin(id)), page);
        if let Some(named) = page.session.lanes().pin(id) {
            self.window = Window { at_us: named.pin.at_us, share: CURSOR_SHARE };
            self.scrolled_at_us = Some(page.session.world().now_us());
        }
        page.places.focus(cards::CARD);
    }

    /// Shows a shortened run from its first fault or request, although the cursor is at the failed check.
    pub fn scroll_to_first_cause(&mut self, page: &Page) {
        if let Some(first) =
            page.session.lanes().now().pins.iter().find(|named| named.pin.settings_change().is_none())
        {
            self.window = Window { at_us: first.pin.at_us, share: map::START_SHARE };
            self.scrolled_at_us = Some(page.session.world().now_us());
        }
    }

    fn add_note(&mut self, page: &mut Page) {
        page.finish_replays();
        match page.session.add_note() {
            Ok(id) => {
                self.unfold(page);
                self.select(Some(LaneItem::Note(id)), page);
                page.places.focus(notes::TEXT);
            }
            Err(why_not) => page.complain(why_not),
        }
    }

    fn unfold(&mut self, page: &mut Page) {
        if page.lanes_detail() == Detail::Steps {
            self.show(Detail::Nodes, page);
            self.scrolled_at_us = None;
        }
    }

    /// There is only one card, so this clears the selection on the stage.
    fn select(&mut self, item: Option<LaneItem>, page: &mut Page) {
        self.aimed_at = None;
        self.map_kind = None;
        page.session.end_note_edit();
        if let Some(item) = &item {
            page.session.pause();
            page.session.act(Action::Select(None));
            page.places.turn_to_state();
            let subject = subject_of(item, page.session.world().now_us());
            page.session.aids_mut().inquire(subject);
            self.keep_in_view(item, page);
            // The question is at the top of the card.
            browser::scroll_to_start(column::PANEL);
            browser::scroll_to_start(cards::CARD);
        } else if let Some(closed) = &self.selected {
            page.places.focus(view::id_of(closed));
        }
        self.selected = item;
    }

    /// Ties the window to a pin whose card is about to make the lanes narrower.
    fn keep_in_view(&mut self, item: &LaneItem, page: &Page) {
        if page.shows_column() || page.device.is_narrow() {
            return;
        }
        let at_us = match *item {
            LaneItem::Pin(id) => page.session.lanes().pin(id).map(|named| named.pin.at_us),
            LaneItem::Note(id) => page.session.note(id).map(|note| note.at_us),
            LaneItem::Lane(_) | LaneItem::Step(_) | LaneItem::Downtime(_) => None,
        };
        let Some(at_us) = at_us else { return };
        let plot = self.picture.plot();
        let share = (self.picture.axis.x(at_us) - plot.start) / (plot.end - plot.start);
        self.window = Window { at_us, share: share.clamp(0.0, PIN_SHARE_MAX) };
        self.scrolled_at_us = Some(page.session.world().now_us());
    }

    pub const fn is_pressed(&self) -> bool {
        self.press.is_some()
    }

    /// Cancels a drag, or else closes the card. Returns whether there was one of them.
    pub fn escape(&mut self, page: &mut Page) -> bool {
        if self.press.is_some() {
            self.cancel_press(page);
            return true;
        }
        let has_card = self.selected.is_some();
        self.select(None, page);
        has_card
    }

    /// Makes the picture again. Returns whether it has changed.
    pub fn refresh(&mut self, page: &mut Page) -> bool {
        self.open_at_first_fault(page);
        self.follow_selection(page);
        let session = &page.session;
        let mut picture = self.next_picture(page);
        let time = picture.axis.time_at(f32::MIN)..picture.axis.time_at(f32::MAX);
        map::add_regions(picture.rows.iter_mut().map(|(row, _)| row), session, &time);
        picture.selected = match self.selected {
            Some(LaneItem::Pin(id)) => Some(PinKey::Command(id)),
            Some(LaneItem::Note(id)) => Some(PinKey::Note(id)),
            _ => None,
        };
        picture.drag = None;
        if let Some((id, origin)) = self.dragged_pin()
            && session.pins().trial().is_some()
        {
            picture.selected = Some(id);
            picture.drag = Some(Drag {
                origin,
                targets_us: session.pins().snap_targets().iter().map(|target| target.at_us).collect(),
            });
        }
        if picture == self.picture {
            return false;
        }
        self.picture = picture;
        self.drawn = None;
        page.frames.request();
        true
    }

    /// Closes a card that has lost its item or its room, and tells the session which aids are in view.
    fn follow_selection(&mut self, page: &mut Page) {
        let session = &page.session;
        let is_gone = match self.selected {
            Some(LaneItem::Pin(id)) => session.lanes().pin(id).is_none() && !session.pins().are_being_read(),
            Some(LaneItem::Note(id)) => session.note(id).is_none(),
            Some(LaneItem::Lane(_) | LaneItem::Step(_) | LaneItem::Downtime(_)) | None => false,
        };
        if is_gone || !is_editable(page) || session.selection().is_some() {
            self.selected = None;
            self.map_kind = None;
        }
        let session = &mut page.session;
        if self.selected.is_none() && session.selection().is_none() {
            session.aids_mut().inquire(None);
        }
        session.drop_empty_notes(if let Some(LaneItem::Note(id)) = self.selected { Some(id) } else { None });
        session.choose_map(self.map_choice(session));
    }

    fn next_picture(&mut self, page: &Page) -> Picture {
        let measured = self.surface.as_ref().map_or(0.0, |surface| surface.size().0 as f32);
        let mut space = model::space(page, if measured > 0.0 { measured } else { USUAL_WIDTH });
        space.fits_whole_time = self.fits_whole_run && space.lane_px.is_some();
        if let Some(log) = page.log() {
            return model::of_log(log, space);
        }
        let session = &page.session;
        let detail = page.lanes_detail();
        if self.press.is_some() {
            let mut picture = self.picture.clone();
            let time = picture.axis.time_at(f32::MIN)..picture.axis.time_at(f32::MAX);
            picture.refill(model::rows_of_now(session, detail, &time));
            return picture;
        }
        let picture = model::of_run(session, detail, space, self.window);
        let now_us = session.world().now_us();
        self.dropped.take_if(|at| {
            *at != (session.history().branch().id(), now_us) || picture.plot() != self.picture.plot()
        });
        if self.dropped.is_some() {
            return Picture { axis: self.picture.axis.clone(), ..picture };
        }
        self.scrolled_at_us.take_if(|us| *us != now_us);
        if self.scrolled_at_us.is_none() && !has_room_after(&picture, now_us) {
            self.window = Window { at_us: now_us, share: CURSOR_SHARE };
            return model::of_run(session, detail, space, self.window);
        }
        picture
    }

    /// On a phone, the lanes would leave little of the stage. There, the user pulls them up.
    fn open_at_first_fault(&mut self, page: &mut Page) {
        self.waits_to_open = false;
        let is_undecided =
            page.places.lanes.is_none() && page.places.level.is_none() && !page.device.is_narrow();
        if !is_undecided
            || !page.has_run()
            || !page.session.lanes().now().pins.iter().any(|named| named.pin.command.disturbs())
        {
            return;
        }
        if !page.device.has_touch() && browser::is_hovered(":is(.stage canvas, .run-lanes)") {
            self.waits_to_open = true;
        } else {
            page.places.lanes = Some(Detail::Nodes);
        }
    }

    pub fn draw(&mut self, page: &Page) {
        let theme = page.device.palette();
        if let Some(surface) = &self.surface
            && self.drawn.replace(theme) != Some(theme)
        {
            surface.draw_lanes(&self.picture, theme);
        }
    }

    /// The open lanes around the window as an SVG document.
    pub fn svg(&self, page: &Page, theme: Theme) -> String {
        let detail = if page.lanes_detail() == Detail::Clusters { Detail::Clusters } else { Detail::Nodes };
        let space = Space { width: USUAL_WIDTH, lane_px: Some(28.0), ..Space::default() };
        let window = model::of_run(&page.session, detail, space, self.window);
        // A file cannot scroll, so it is as wide as the steps need.
        let width = (window.plot().start + window.axis.x(u64::MAX) - window.axis.x(0)).ceil();
        let mut whole = model::of_run(&page.session, detail, Space { width, ..space }, self.window);
        whole.rows.retain(|(row, _)| !model::is_unused(row));
        lanes::svg(&whole, theme)
    }
}

/// What the card of an item explains.
fn subject_of(item: &LaneItem, now_us: u64) -> Option<Subject> {
    match item {
        LaneItem::Pin(id) => Some(Subject::Pin(*id)),
        LaneItem::Step(step) => {
            Some(Subject::Step(step.cluster?, now_us.clamp(step.from_us, step.until_us - 1)))
        }
        LaneItem::Downtime(us) => Some(Subject::Downtime(*us)),
        LaneItem::Lane(_) | LaneItem::Note(_) => None,
    }
}

/// Whether a time is in view, with room for the steps that follow it.
fn has_room_after(picture: &Picture, us: u64) -> bool {
    let plot = picture.plot();
    let last_us = picture.axis.time_at(plot.end - 0.2 * (plot.end - plot.start));
    (picture.time_in_view().start..=last_us).contains(&us)
}

/// Whether the lanes are open, and have pins and cards.
fn is_editable(page: &Page) -> bool {
    page.lanes_detail() != Detail::Steps && page.session.has_pins()
}

/// Shows the state that the author of a note saw.
fn go_to_note(id: u32, page: &mut Page) {
    let Some(note) = page.session.note(id) else { return };
    let moment = note.moment_in(page.session.history().branch());
    go_to(moment.at_us, page);
    page.session.before_commands(moment.given);
}

/// Goes to a time that the lanes show. The run is played up to it if necessary.
fn go_to(us: u64, page: &mut Page) {
    match page.activities.log_mut() {
        Some(log) => log.act(&Action::Travel(Travel::To(us))),
        None => {
            let us = us.min(page.session.lanes().now().end_us);
            if us > page.session.history().branch().head().at_us {
                page.session.reach(us);
            }
            page.session.act(Action::Travel(Travel::To(us)));
        }
    }
}
