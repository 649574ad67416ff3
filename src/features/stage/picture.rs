//! Decides what the picture on the stage shows, and draws it.

use recraft_i18n::t;
use recraft_lesson::{Cue, Layout, Spot, SymbolKind};
use recraft_scene::compose::{frame, frame_with};
use recraft_scene::first_screen;
use recraft_scene::geometry::Point;
use recraft_scene::magnification::magnification;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::staging::Staging;
use recraft_scene::view::{BoardView, Covered, Labels, RuleNotes, Target, Time, View};
use recraft_session::{ReaderState, Session};
use recraft_sim::world::World;
use recraft_trace_scene::logged;

use super::Stage;
use super::covered::covered;
use super::cue::cue;
use super::node_tools::node_with_tools;
use crate::activity::Activity;
use crate::browser;
use crate::features::introductions::YOU;
use crate::features::moves::targets;
use crate::features::stage::questions::{Answers, is_fresh_slide};
use crate::msg::StageMsg;
use crate::page::Page;

/// Below this share of real time, the reader can follow single messages.
const SLOW: f64 = 0.015;
/// A little more than half the width of a node's buttons, in pixels.
const TOOLS_SHIFT: f64 = 140.0;

impl Stage {
    /// Draws the stage after this much real time.
    pub fn draw(&mut self, real_ms: f64, page: &Page) {
        // A saved picture leaves the rulebook behind, so only the canvas can do without its notes.
        let mut view = self.view(page);
        if page.is_rulebook() {
            view.rule_notes = RuleNotes::Hidden;
        }
        let magnification = self.magnification(page);
        if let Some(log) = page.log() {
            self.scene = logged(&log.moment(), &view);
            if let Some(stage) = &mut self.surface {
                stage.draw(&self.scene, magnification);
            }
            return;
        }
        self.scene = match &self.preview {
            Some(preview) => {
                frame(&preview.world, &view, &Cue::default(), &mut self.motion, seconds(real_ms))
            }
            None => self.scene_of_run(real_ms, &view, page),
        };
        if let Some(stage) = &mut self.surface {
            let fade = self.motion.fade();
            if fade >= 1.0 {
                stage.keep();
            }
            stage.draw(&self.scene, magnification);
            if fade > 0.0 {
                stage.draw_kept(fade);
            }
        }
    }

    fn scene_of_run(&mut self, real_ms: f64, view: &View, page: &Page) -> Scene {
        let mut cue = Cue { pointed: self.pointed, ..cue(page.activity(), &page.session, view.theme) };
        if self.answers(page).safe {
            cue = cue.showing(SymbolKind::Band);
        }
        scene_of(&page.session, view, &cue, &mut self.motion, seconds(real_ms))
    }

    pub fn is_settled(&self) -> bool {
        self.motion.is_settled()
    }

    /// The size of the canvas in CSS pixels.
    fn size(&self) -> (f64, f64) {
        self.surface.as_ref().map_or((0.0, 0.0), browser::Stage::size)
    }

    /// How many CSS pixels one unit of the scene takes.
    fn magnification(&self, page: &Page) -> f32 {
        if !page.places.presenting || page.is_first_screen() {
            return 1.0;
        }
        let (width, height) = self.size();
        let node_count =
            if page.has_run() { self.world(page).everyone().len() } else { self.scene.nodes().count() };
        magnification(width as f32, height as f32, node_count)
    }

    /// The point of the scene that is at this point of the canvas.
    pub(super) fn in_scene(&self, on_canvas: Point, page: &Page) -> Point {
        on_canvas.times(1.0 / self.magnification(page))
    }

    /// What the picture shows, and how.
    pub fn view(&self, page: &Page) -> View {
        let (width, height) = self.size();
        let magnification = self.magnification(page);
        let width = width as f32 / magnification;
        let height = height as f32 / magnification;
        let playback = page.playback();
        let time = if !playback.is_moving() {
            Time::Stands
        } else if playback.is_playing() && playback.speed.factor() >= SLOW {
            Time::Fast
        } else {
            Time::Slow
        };
        let stage = View {
            theme: page.device.palette(),
            selection: page.watched().marked,
            hover: self.hand.hover,
            labels: if has_quiet_messages(&page.session) { Labels::Few } else { Labels::Auto },
            reduced_motion: page.device.is_still(),
            camera: self.hand.camera,
            grip: self.hand.grip,
            covered: covered(width, height, page),
            asks: page.activity().hides_the_answer(&page.session) || self.is_unanswered_slide(page),
            has_headline: !page.session.guide().has_card()
                && !page.is_first_screen()
                && page.embedded.as_ref().is_none_or(|embed| embed.shows("caption")),
            places_clients: page.session.places_clients(),
            shows_protocol: page.shows_protocol(),
            rule_notes: if page.session.asked_rule().is_some() {
                RuleNotes::Functions
            } else {
                RuleNotes::Lines
            },
            large: magnification > 1.0,
            you: page.session.you_in_picture(),
            told: page.session.told_violation(),
            ..View::live(width, height, time)
        };
        let mut view = self.staging(page).view(page.session.shown_world(), &stage);
        view.board = self.board(view.board, page);
        if page.is_first_screen() {
            return first_screen::view(&view);
        }
        let selection = page.session.selection();
        if let Some(preview) = &self.preview {
            // The run and its buttons are hidden.
            view.selection = None;
            view.covered = Covered::default();
            view.asks = preview.crowning.is_final;
            view.you = None;
        } else if (view.board.is_some() || page.session.has_pins())
            && matches!(selection, Some(Target::Entry(..)))
        {
            // In a lesson, the rings show only the cluster of a selected entry.
            view.selection = selection;
        }
        view
    }

    /// What the present step asks of the picture, with the reader's own choices.
    fn staging(&self, page: &Page) -> Staging {
        let session = &page.session;
        let mut staging = match session.lesson() {
            Some(card) => Staging::of_beat(&card.lesson, card.place, card.cue()),
            None => Staging::default(),
        };
        staging.layout = page.layout();
        staging.terms = self.shows_terms(page);
        staging.has_text = session.guide().is_story();
        staging.presses = session.presses();
        staging
    }

    pub(super) fn shows_terms(&self, page: &Page) -> bool {
        self.terms.unwrap_or_else(|| page.activity().needs_terms(&page.session))
    }

    /// The answers that the board shows. They wait while the reader must answer a question.
    pub fn answers(&self, page: &Page) -> Answers {
        let are_shown = match &self.preview {
            Some(preview) => !preview.crowning.is_final,
            None => page.layout() != Layout::Ring && !asks_reader(page),
        };
        if !are_shown || self.shows_outdated_logs() {
            return Answers::default();
        }
        Answers { safe: self.answers.safe && !self.shows_impossible_state(), ..self.answers }
    }

    pub fn shows_impossible_state(&self) -> bool {
        self.preview.as_ref().is_some_and(|preview| preview.crowning.is_refused)
    }

    /// Answers about these logs would seem to be about the text, which has an error.
    pub fn shows_outdated_logs(&self) -> bool {
        self.preview.as_ref().is_some_and(|preview| preview.is_outdated)
    }

    pub const fn show_answers(&mut self, answers: Answers) {
        self.answers = answers;
    }

    pub fn is_unanswered_slide(&self, page: &Page) -> bool {
        is_fresh_slide(page) && !self.answers.any()
    }

    pub fn toggle_answer(&mut self, asked: &StageMsg, page: &mut Page) {
        if !page.has_run() || page.embedded.is_some() || self.shows_outdated_logs() {
            return;
        }
        if self.preview.is_none() && asks_reader(page) {
            return page.complain(t!("Answer the question first."));
        }
        self.answers = self.answers(page);
        let answer =
            if *asked == StageMsg::Safe { &mut self.answers.safe } else { &mut self.answers.winners };
        *answer = !*answer;
        if self.preview.is_none() {
            page.choose_layout(true);
        }
        page.frames.request();
    }

    /// Adds the reader's settings to the board of the present step. `None` while the nodes stand in rings.
    fn board(&self, of_step: Option<BoardView>, page: &Page) -> Option<BoardView> {
        let Answers { winners, safe } = self.answers(page);
        let board = BoardView {
            chances: winners,
            names_voters: winners,
            safe,
            unfolded: self.unfolded,
            ..BoardView::default()
        };
        if let Some(preview) = &self.preview {
            return Some(BoardView { crowning: Some(preview.crowning), ..board });
        }
        let own = of_step?;
        Some(BoardView { chances: winners || own.chances, captioned: own.captioned, ..board })
    }

    /// The world on the stage.
    pub fn world<'a>(&'a self, page: &'a Page) -> &'a World {
        self.preview.as_ref().map_or_else(|| page.session.world(), |preview| &preview.world)
    }

    /// Moves what lies on top of the picture to its place: the targets of a move, the ring of the first screen, and the buttons of
    /// the selected message or node.
    pub fn pin(&self, page: &Page) {
        let magnification = self.magnification(page);
        let on_canvas = |at: Point| (f64::from(at.x * magnification), f64::from(at.y * magnification));
        targets::pin(&page.session.presses(), &self.scene, magnification);
        if page.is_first_screen()
            && let Some(node) = self.scene.node(YOU)
        {
            browser::set_variable("maybe-you", "--at", &format!("{}px {}px", node.at.x, node.at.y));
            browser::set_variable("maybe-you", "--node", &format!("{}px", node.radius));
        }
        let size = self.size();
        if let Some(id) = node_with_tools(page) {
            let node = self.scene.node(id);
            let margin = node.map_or(0.0, |node| f64::from(node.radius * magnification) / 2.0);
            let at = node.map(|node| on_canvas(node.at));
            // On the board, they would cover the nodes above, so they move to the right of the names.
            let at =
                at.map(|(x, y)| if page.layout() == Layout::Ring { (x, y) } else { (x + TOOLS_SHIFT, y) });
            return browser::pin(&self.tools, at, margin, size);
        }
        let Some(Target::Flight(id)) = page.session.selected_on_stage() else { return };
        let mark = self.scene.flights().find(|flight| flight.id == id);
        let at = mark.map(|mark| on_canvas(mark.at));
        browser::pin(&self.tools, at, 0.0, size);
    }
}

/// In an attempt, messages need words only if the reader has to choose one.
fn has_quiet_messages(session: &Session) -> bool {
    let presses_freely = matches!(
        session.reader_state(),
        ReaderState::FirstScreen | ReaderState::Challenge { .. } | ReaderState::Task { is_by_hand: true, .. }
    );
    presses_freely && !aims_at_messages(session)
}

fn aims_at_messages(session: &Session) -> bool {
    session.presses().iter().any(|press| matches!(press.spot, Spot::Message(_)))
}

fn asks_reader(page: &Page) -> bool {
    page.session.sees_only_own_node() || page.session.lesson().is_some_and(|card| card.is_open())
}

fn scene_of(session: &Session, view: &View, cue: &Cue, motion: &mut Motion, seconds: f32) -> Scene {
    let world = session.shown_world();
    let proposal = session.draft().map(|draft| draft.proposal(world));
    let mut scene = frame_with(world, proposal.as_ref(), view, cue, motion, seconds);
    // The card of the session, not the one in the panels: the panels change only after this picture.
    if session.lesson().is_some_and(|card| card.is_open()) {
        scene.hide_answers();
    }
    scene
}

/// What the stage shows when nothing moves any more.
pub fn still(activity: &Activity, session: &Session, view: &View) -> Scene {
    scene_of(session, view, &cue(activity, session, view.theme), &mut Motion::new(), 0.0)
}

const fn seconds(ms: f64) -> f32 {
    (ms / 1000.0) as f32
}
