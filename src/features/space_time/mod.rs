//! The space-time diagram: its canvas, and what pointers do on it.

pub mod model;
pub mod view;

use recraft_explain::words::fate::Mood;
use recraft_i18n::t;
use recraft_scene::hand::Pointer;
use recraft_scene::spacetime::diagram::NAMES;
use recraft_scene::spacetime::{self, Diagram, Verdict, hit};
use recraft_session::{Action, LookAt, Selection};
use yew::NodeRef;

use crate::browser;
use crate::features::inspector::cards::Inspected;
use crate::msg::{DiagramMsg, Msg};
use crate::page::Page;

/// How near the pointer must be to an item, in pixels: for a mouse and for a finger.
const REACH: (f32, f32) = (7.0, 16.0);
/// While the run plays, the diagram is drawn this often, in milliseconds. With many messages, it takes longer than the
/// stage, which must stay smooth.
const EVERY_MS: f64 = 50.0;
/// A pointer that moves further than this is dragging, in pixels.
const SLOP: f32 = 4.0;

#[derive(Default)]
pub struct Canvas {
    pub canvas: NodeRef,
    surface: Option<browser::Stage>,
    diagram: Diagram,
    hover: Option<Selection>,
    down: Vec<Pointer>,
    dragged: bool,
    /// The real time since the last drawing.
    waited_ms: f64,
}

impl Canvas {
    /// Connects to the canvas of the diagram while it is on the page.
    pub fn connect(&mut self, shown: bool, page: &Page) {
        if self.surface.as_ref().is_some_and(|surface| !surface.is_on(&self.canvas)) {
            self.surface = None;
        }
        if shown && self.surface.is_none() {
            let on = page.on.clone();
            self.surface = browser::Stage::new(&self.canvas, move || on.emit(Msg::Resized));
            page.frames.request();
        } else if !shown {
            self.surface = None;
        }
    }

    pub fn measure(&mut self) {
        if let Some(stage) = &mut self.surface {
            stage.measure();
        }
    }

    pub fn draw(&mut self, real_ms: f64, inspected: &Inspected, page: &mut Page) {
        let theme = page.device.palette();
        let Some(stage) = &self.surface else { return };
        self.waited_ms += real_ms;
        let plays = real_ms > 0.0 && page.playback().is_playing();
        if plays && self.waited_ms < EVERY_MS {
            return;
        }
        self.waited_ms = 0.0;
        let (width, height) = stage.size();
        let size = (width as f32, height as f32);
        self.diagram = page.diagram(size, theme, self.hover, verdict(inspected));
        if plays || self.diagram.is_annotated {
            // Of many lanes, few are in view. If the user scrolls, the next drawing follows in a moment.
            stage.draw_diagram(&self.diagram.part(stage.heights_in_view()));
        } else {
            stage.draw_diagram(&self.diagram);
        }
    }

    /// Handles a pointer event. Returns whether the panels must be updated.
    pub fn update(&mut self, gesture: DiagramMsg, page: &mut Page) -> bool {
        page.frames.request();
        match gesture {
            DiagramMsg::Down(pointer) => {
                if self.down.is_empty() {
                    self.dragged = false;
                }
                self.down.push(pointer);
                false
            }
            DiagramMsg::Move(pointer) => self.moved(pointer, page),
            DiagramMsg::Up(pointer) => {
                self.down.retain(|other| other.id != pointer.id);
                let tapped = !self.dragged && self.down.is_empty();
                if tapped {
                    let found = self.under(pointer);
                    page.act(Action::Select(found));
                }
                tapped
            }
            DiagramMsg::Gone(id) => {
                self.down.retain(|other| other.id != id);
                self.hover = None;
                false
            }
            DiagramMsg::Scrolled => false,
            DiagramMsg::Lanes(lanes) => {
                page.session.choose_diagram_lanes(lanes);
                true
            }
            DiagramMsg::Wheel(x, right, down) => {
                let change = if right.abs() > down.abs() {
                    LookAt::Pan(right / self.plot_width())
                } else {
                    LookAt::Zoom(1.0015_f64.powf(down.clamp(-400.0, 400.0)), self.share(x))
                };
                page.act(Action::LookAt(change));
                true
            }
        }
    }

    /// Saves the diagram as a picture.
    pub fn save(&self, page: &mut Page) {
        let name = "recraft-space-time.svg";
        if !browser::save(name, "image/svg+xml", &spacetime::svg(&self.diagram, Some(self.diagram.theme))) {
            page.complain(t!("This browser does not allow the page to save files."));
        }
    }

    fn moved(&mut self, pointer: Pointer, page: &mut Page) -> bool {
        let Some(place) = self.down.iter().position(|other| other.id == pointer.id) else {
            let hover = self.under(pointer);
            let changed = self.hover.is_some() != hover.is_some();
            self.hover = hover;
            return changed;
        };
        let (before, now) = (self.down[place].at.x, pointer.at.x);
        if !self.dragged && (now - before).abs() < SLOP {
            return false;
        }
        self.dragged = true;
        let change = match self.down.iter().find(|other| other.id != pointer.id) {
            // When two fingers move apart, the part between them grows.
            Some(other) => {
                let (was, is) = ((before - other.at.x).abs().max(8.0), (now - other.at.x).abs().max(8.0));
                LookAt::Zoom(f64::from(was) / f64::from(is), self.share(other.at.x.into()))
            }
            None => LookAt::Pan(f64::from(before - now) / self.plot_width()),
        };
        self.down[place] = pointer;
        page.act(Action::LookAt(change));
        true
    }

    fn under(&self, Pointer { at, coarse, .. }: Pointer) -> Option<Selection> {
        hit(&self.diagram, at.x, at.y, if coarse { REACH.1 } else { REACH.0 })
    }

    fn plot_width(&self) -> f64 {
        f64::from((self.diagram.width - NAMES).max(1.0))
    }

    fn share(&self, x: f64) -> f64 {
        ((x - f64::from(NAMES)) / self.plot_width()).clamp(0.0, 1.0)
    }

    /// Whether the pointer is over an item that can be selected.
    pub const fn points_at_item(&self) -> bool {
        self.hover.is_some()
    }
}

/// The fate of the selected message, as far as its card gives it away.
fn verdict(inspected: &Inspected) -> Option<Verdict> {
    let Inspected::Message(card) = inspected else { return None };
    Some(Verdict { words: card.fate.title.clone(), is_negative: card.fate.mood == Mood::No })
}
