//! The stage: the picture of the clusters, and what pointers do on it.
//!
//! | File | Job |
//! | --- | --- |
//! | `picture` | decides what the picture shows, and draws it in each frame |
//! | `cue` | decides what is lit in a lesson, and which kinds of marks wait |
//! | `covered` | tells the picture where buttons and notes lie on top of it |
//! | `pointer` | turns clicks and drags into actions of the session |
//! | `line` | a line that the user draws to cut the network |
//! | `tools` | the toolbar and the wheel: zoom, scissors, terms |
//! | `message_tools`, `node_tools` | the buttons beside a selected message, and beside a node of a figure |
//! | `tips` | texts that explain a badge or a tool |
//! | `questions` | the questions about a slide, below the board |

mod cells;
mod covered;
pub mod cue;
mod line;
pub mod message_tools;
mod node_tools;
pub mod picture;
mod pointer;
pub mod questions;
mod tips;
mod tools;
pub mod view;

use std::rc::Rc;

use recraft_lesson::Shown;
use recraft_protocol::types::{Index, NodeId};
use recraft_scene::hand::Hand;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::view::Crowning;
use recraft_sim::world::World;
use yew::NodeRef;

use crate::browser;
use crate::features::stage::questions::Answers;
use crate::msg::Msg;
use crate::page::Page;

pub use pointer::Change;

#[derive(Default)]
pub struct Stage {
    pub scene: Scene,
    motion: Motion,
    pub hand: Hand,
    /// Whether the dragged message was put on hold for the drag.
    holds_for_drag: bool,
    /// While the user moves a border of a planned split: the key at which the border was before.
    border_began_at: Option<String>,
    /// The buttons beside a message or a node.
    pub tools: NodeRef,
    pub canvas: NodeRef,
    surface: Option<browser::Stage>,
    /// Whether the reader wants all terms. `None` leaves this to the lesson or task.
    terms: Option<bool>,
    answers: Answers,
    /// The logs that the user is typing, while they are in the place of the run.
    pub preview: Option<Preview>,
    /// The last index of the fold that the user has opened on the board.
    unfolded: Option<Index>,
    /// The row in which the keyboard has selected an entry.
    row: Option<NodeId>,
    /// The name in the caption at which the reader points.
    pub pointed: Option<Shown>,
}

pub struct Preview {
    pub world: Rc<World>,
    pub crowning: Crowning,
    /// Whether the text has an error. Then the world is that of an earlier text.
    pub is_outdated: bool,
}

impl Stage {
    /// Connects to the canvas after a rendering, which can create another one.
    pub fn connect(&mut self, page: &Page) {
        if self.surface.as_ref().is_some_and(|surface| surface.is_on(&self.canvas)) {
            return;
        }
        let on = page.on.clone();
        self.surface = browser::Stage::new(&self.canvas, move || on.emit(Msg::Resized));
        page.frames.request();
    }

    pub fn measure(&mut self) {
        if let Some(surface) = &mut self.surface {
            surface.measure();
        }
    }

    /// Another activity is on the stage.
    pub fn begin_again(&mut self) {
        self.motion = Motion::new();
        self.hand = Hand::default();
        self.terms = None;
        self.answers = Answers::default();
        self.unfolded = None;
        self.pointed = None;
    }
}
