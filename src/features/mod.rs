//! The features of the page, one folder (or file) each: `model` has its values, which are tested natively,
//! and `view` draws them. Features know the session and the messages, but not the application.
//!
//! # Add a view
//!
//! Add a folder here, using `data` as an example: `model.rs` computes values from the session, and `view.rs` renders
//! them. Then add:
//!
//! - a `Tab` with an unused link number to `src/msg/places.rs`, and its place: a `Section` of the side column (also in
//!   `Section::ALL`) or a `Level` of the timeline;
//! - its content to `View` in `src/app/views.rs`;
//! - its section to a tab in `src/app/column.rs`, or its level to `src/app/timeline.rs` and
//!   `src/features/timeline/frame.rs`;
//! - its name to `VIEWS` (`crates/lab/lesson/src/lib.rs`) and `docs/scenario.md` for captions, and to `page.show`
//!   (`crates/tools/e2e/src/lab.rs`) for browser tests;
//! - its styles to `styles/views.css`.

pub mod charts;
pub mod checks;
pub mod column;
pub mod data;
pub mod editor;
pub mod environment;
pub mod events;
pub mod examples;
pub mod explorer;
pub mod first_screen;
pub mod help;
pub mod inspector;
pub mod introductions;
pub mod lanes;
pub mod lecture;
pub mod legend;
pub mod lessons;
pub mod log_reader;
pub mod marks;
pub mod moves;
pub mod now;
pub mod offers;
pub mod other_settings;
pub mod outline;
pub mod practice;
pub mod presenter;
pub mod quorums;
pub mod rulebook;
pub mod rules;
pub mod search;
pub mod settings;
pub mod sharing;
pub mod space_time;
pub mod stage;
pub mod start_logs;
pub mod tasks;
pub mod teachers;
pub mod this_run;
pub mod timeline;
pub mod update;
pub mod what_if;
pub mod why;
pub mod you;

use std::rc::Rc;

use recraft_i18n::NodeNames;
use recraft_scene::palette::Theme;
use recraft_session::Selection;
use yew::Callback;

use crate::msg::Msg;

/// What a view of the run needs to draw itself.
#[derive(PartialEq)]
pub struct ViewProps<M> {
    /// The values from the view's `model`.
    pub shown: Rc<M>,
    pub selection: Option<Selection>,
    pub theme: Theme,
    pub names: NodeNames,
    pub on: Callback<Msg>,
}
