//! The stage: draws the clusters in each frame, and converts what pointers do on them to actions of the
//! session.

mod bars;
mod cells;
pub mod message_tools;
pub mod view;

use std::rc::Rc;

use recraft_history::lesson::{Layout, Part};
use recraft_protocol::types::{Index, NodeId, NodeSet};
use recraft_scene::board::leader_among;
use recraft_scene::camera::Camera;
use recraft_scene::compose::{frame_with, logged};
use recraft_scene::cutting::{Landing, parted};
use recraft_scene::geometry::{Point, pt};
use recraft_scene::hand::{Gesture, Hand, Phase, Pointer, Pull};
use recraft_scene::hit::key_at;
use recraft_scene::layout::is_wide;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{CellKind, Scene};
use recraft_scene::view::{BoardView, Covered, Crowning, Grip, Labels, Target, View, You};
use recraft_sim::command::Command;
use recraft_sim::flight::{Flight, FlightId};
use recraft_sim::world::World;
use recraft_telling::facts::plain_raft;
use recraft_telling::words::lists::time_in_brief;
use recraft_words::t;
use yew::NodeRef;

use crate::browser;
use crate::features::introductions::shows_waits;
use crate::msg::{Msg, StageMsg, StartLogsMsg};
use crate::page::Page;
use crate::session::draft::{Draft, Redraft};
use crate::session::{Action, LessonCard, LogSession};

use bars::Bars;

/// How much a key or button zooms in.
const STEP: f32 = 1.5;
/// How far an arrow key moves the stage.
const SHIFT_PX: f32 = 80.0;
/// The size of the stage's toolbar with its distance to the edge, for a mouse and for a finger. The numbers
/// are its width, its length with few and with all buttons, and the length of one more button.
const TOOLS: [[f32; 4]; 2] = [[46.0, 106.0, 166.0, 40.0], [62.0, 156.0, 248.0, 48.0]];
/// The same on the first screen, where the buttons have words: the width and height of the column and of the
/// row. They include **Heal**, so that the stage does not move when the user cuts the network.
const TOOLS_WITH_WORDS: [[(f32, f32); 2]; 2] =
    [[(100.0, 110.0), (230.0, 46.0)], [(106.0, 156.0), (240.0, 62.0)]];
/// The height of the note about held messages, and of the buttons for a planned change, with its distance to the edge, for a mouse and for a finger.
const ON_HOLD: [f32; 2] = [42.0, 58.0];
/// The height of the warning below these buttons, on a wide stage and on a narrow one.
const WARNING: [f32; 2] = [30.0, 50.0];
/// How much one unit of the wheel zooms.
const WHEEL: f32 = 0.0018;

/// What a pointer event has changed.
pub enum Change {
    Nothing,
    /// Only the view of the run. The panels stay the same.
    View,
    Run,
}

impl Change {
    const fn of_view(changed: bool) -> Self {
        if changed { Self::View } else { Self::Nothing }
    }
}

/// The stage: the picture, and what the pointer does on it.
#[derive(Default)]
pub struct Stage {
    pub scene: Scene,
    motion: Motion,
    pub hand: Hand,
    /// Whether the dragged message was put on hold for the drag.
    taken: bool,
    /// The line that the user has drawn through a cluster, until they choose what it means.
    drawn: Option<Drawn>,
    /// The border that the user is moving, with the key that was there before.
    border: Option<(usize, String)>,
    /// The buttons beside a message.
    pub tools: NodeRef,
    pub canvas: NodeRef,
    surface: Option<browser::Stage>,
    /// Whether the reader wants all terms. `None` leaves this to the lesson or task.
    terms: Option<bool>,
    /// The waiting times, while they are in the place of the clusters.
    pub waits: Option<Bars>,
    /// The logs that the user is typing, while they are in the place of the run.
    pub preview: Option<Preview>,
    /// The last index of the fold that the user has opened on the board.
    unfolded: Option<Index>,
    /// The row in which the keyboard has selected an entry.
    row: Option<NodeId>,
}

pub struct Preview {
    pub world: Rc<World>,
    pub crowning: Crowning,
}

/// A line between nodes. It can split a cluster, or cut the network.
struct Drawn {
    line: (Point, Point),
    /// The nodes on one side of the line, without those of the cluster that it can split.
    apart: NodeSet,
    /// The part of the cluster on the same side, or the reason why the line cannot split a cluster now.
    part: Result<usize, String>,
}

impl Stage {
    /// Connects to the canvas after a rendering, which can create another one. Returns whether it has.
    pub fn connect(&mut self, page: &Page) -> bool {
        if self.surface.as_ref().is_some_and(|surface| surface.is_on(&self.canvas)) {
            return false;
        }
        let on = page.on.clone();
        self.surface = browser::Stage::new(&self.canvas, move || on.emit(Msg::Resized));
        page.frames.request();
        true
    }

    pub fn measure(&mut self) {
        if let Some(surface) = &mut self.surface {
            surface.measure();
        }
    }

    /// Another activity is on the stage.
    pub fn begin_again(&mut self) {
        (self.motion, self.hand) = (Motion::new(), Hand::default());
        (self.drawn, self.terms, self.waits) = (None, None, None);
        self.unfolded = None;
    }

    /// Measures the waiting times when the story needs them.
    pub fn follow_story(&mut self, card: Option<&LessonCard>, page: &Page) {
        let card = card.filter(|card| shows_waits(card, page.activity()));
        self.waits = card.and_then(|card| self.waits.take().or_else(|| Bars::of(card)));
    }

    fn shows_terms(&self, page: &Page) -> bool {
        self.terms.unwrap_or_else(|| page.activity().needs_terms(&page.session))
    }

    /// The settings of the board. `None` while the nodes stand in rings.
    fn board(&self, page: &Page) -> Option<BoardView> {
        let board = BoardView { unfolded: self.unfolded, ..BoardView::default() };
        if let Some(preview) = &self.preview {
            return Some(BoardView { chances: true, crowning: Some(preview.crowning), ..board });
        }
        let layout = Some(page.layout()).filter(|layout| *layout != Layout::Ring)?;
        let captioned =
            page.session.lesson().and_then(|card| leader_among(page.session.world(), &card.shows()));
        let you = page.session.you().map(|node| You { node, is_alone: page.session.is_alone() });
        Some(BoardView { chances: layout == Layout::Chances, captioned, you, ..board })
    }

    /// The world on the stage.
    fn world<'a>(&'a self, page: &'a Page) -> &'a World {
        self.preview.as_ref().map_or_else(|| page.session.world(), |preview| &preview.world)
    }

    pub fn select_cell(&mut self, step: cells::Step, page: &mut Page) {
        let next =
            cells::next_to(page.session.selection(), self.row, step, (&self.scene, page.session.world()));
        if let Some((row, entry)) = next {
            self.row = Some(row);
            page.act(Action::Select(Some(entry)));
        }
    }

    pub fn show_whole(&mut self) {
        self.hand.camera = Camera::WHOLE;
    }

    pub fn is_settled(&self) -> bool {
        self.motion.is_settled() && self.waits.as_ref().is_none_or(Bars::is_settled)
    }

    /// Draws the stage after this much real time.
    pub fn draw(&mut self, real_ms: f64, page: &Page) {
        let view = self.view(page);
        if let Some(log) = page.log() {
            self.scene = logged(&log.moment(), &view);
            if let Some(stage) = &mut self.surface {
                stage.draw(&self.scene);
            }
            return;
        }
        let is_run = self.preview.is_none();
        let world = self.preview.as_ref().map_or_else(|| page.session.world(), |preview| &preview.world);
        let proposal = page.session.draft().filter(|_| is_run).map(|draft| draft.proposal(world));
        self.scene = frame_with(world, proposal.as_ref(), &view, &mut self.motion, (real_ms / 1000.0) as f32);
        // The card of the session, not the one in the panels: the panels follow only after this picture.
        if let Some(card) = page.session.lesson().filter(|_| is_run) {
            self.scene.shed_light(&card.shows());
            if card.is_open() {
                self.scene.hush();
            }
        }
        if let Some(bars) = self.waits.as_mut().filter(|_| is_run) {
            self.scene = bars.draw(real_ms, &view);
        }
        if let Some(stage) = &mut self.surface {
            let fade = self.motion.fade();
            if fade >= 1.0 {
                stage.keep();
            }
            stage.draw(&self.scene);
            if fade > 0.0 {
                stage.draw_kept(fade);
            }
        }
    }

    /// What the picture shows, and how.
    pub fn view(&self, page: &Page) -> View {
        let (width, height) = self.surface.as_ref().map_or((0.0, 0.0), browser::Stage::size);
        let (playback, board) = (page.playback(), self.board(page));
        let view = View {
            width: width as f32,
            height: height as f32,
            theme: page.device.palette(),
            selection: selected(page),
            hover: self.hand.hover,
            slow: !playback.is_playing() || playback.speed.factor() < 0.015,
            labels: Labels::Auto,
            reduced_motion: page.device.is_still(),
            camera: self.hand.camera,
            grip: match (self.hand.grip, &self.drawn) {
                (Grip::Free, Some(Drawn { line: (from, to), part: Err(_), .. })) => Grip::Line(*from, *to),
                (grip, _) => grip,
            },
            covered: Covered {
                corner: covered((width as f32, height as f32), page),
                top: self.covered_above(page),
            },
            captions: false,
            asks: page.activity().hides_the_answer(&page.session),
            terms: self.shows_terms(page),
            is_puzzle: page.session.lesson().is_some_and(|card| card.lesson.part == Some(Part::Puzzles)),
            runs: playback.is_moving(),
            large: page.places.presenting,
            tidy: page.session.has_lesson() && !playback.is_moving(),
            board,
        };
        match page.session.selection() {
            _ if self.preview.is_some() => {
                View { selection: None, covered: Covered::default(), asks: false, ..view }
            }
            entry @ Some(Target::Entry(..)) if board.is_some() => View { selection: entry, ..view },
            _ => view,
        }
    }

    /// Moves the buttons of the selected message beside the message.
    pub fn pin(&self, page: &Page) {
        let Some(Target::Flight(id)) = page.session.selected_on_stage() else { return };
        let mark = self.scene.flights().find(|flight| flight.id == id);
        let (width, height) = (f64::from(self.scene.width), f64::from(self.scene.height));
        let at = mark.map(|mark| (f64::from(mark.at.x), f64::from(mark.at.y)));
        browser::pin(&self.tools, at, (width, height));
    }

    /// Changes the visible part of the stage. Returns whether the page must be rendered.
    pub fn look_at(&mut self, look: StageMsg, page: &Page) -> bool {
        let whole = self.hand.camera.is_whole();
        let middle = pt(self.scene.width / 2.0, self.scene.height / 2.0);
        match look {
            StageMsg::Wheel(by, x, y) => {
                let factor = (-by as f32 * WHEEL).clamp(-0.5, 0.5).exp();
                self.hand.zoom(factor, pt(x as f32, y as f32), &self.scene);
            }
            StageMsg::Closer(true) => self.hand.zoom(STEP, middle, &self.scene),
            StageMsg::Closer(false) => self.hand.zoom(1.0 / STEP, middle, &self.scene),
            StageMsg::Shift(x, y) => self.hand.shift(pt(x * SHIFT_PX, y * SHIFT_PX), &self.scene),
            StageMsg::Whole => {
                self.unfolded = None;
                self.hand.fit(None, &self.scene);
            }
            StageMsg::Fit => self.hand.fit(selected(page), &self.scene),
            StageMsg::Scissors => {
                self.hand.cutting = !self.hand.cutting;
                self.forget_line();
                return true;
            }
            StageMsg::ForgetLine | StageMsg::Cell(..) => {}
            StageMsg::Terms => self.terms = Some(!self.shows_terms(page)),
            StageMsg::Key(key) => self.motion.choose_key(&key),
            StageMsg::SaveBars => self.waits.iter().for_each(|bars| bars.save(page)),
        }
        // The line belongs to the part of the stage that was visible.
        let forgets = self.forget_line();
        page.frames.request();
        forgets || whole != self.hand.camera.is_whole()
    }

    /// Explains the badge under the pointer, unless the user is dragging.
    pub fn tip(&self, page: &Page) -> Option<String> {
        if page.log().is_some() || self.preview.is_some() {
            return None;
        }
        let world = page.session.world();
        match self.hand.hover.filter(|_| !self.hand.is_pressed())? {
            Target::Node(node) => {
                let at = world.server(node)?.node_or_disk().at();
                Some(if plain_raft(world) {
                    t!("Each election starts a new term.").to_owned()
                } else {
                    t!(
                        "{at} means term {term} of epoch {epoch}. Each election starts a new term; each split or merge starts a new epoch.",
                        at = time_in_brief(at),
                        term = at.term,
                        epoch = at.epoch
                    )
                })
            }
            _ => None,
        }
    }

    /// How to use the tool that the user has chosen, or how to change what they plan.
    pub fn tip_for_tool(&self, page: &Page) -> Option<&str> {
        match page.session.draft() {
            Some(Draft::Split(_)) if page.layout() != Layout::Ring => {
                Some(t!("Click a node to move it to the other cluster."))
            }
            Some(Draft::Split(_)) => Some(t!(
                "Click a node to move it to the other cluster. Drag the letter to move the border."
            )),
            Some(Draft::Merge(_)) => Some(t!("The clusters become one, with all their keys.")),
            None if self.only_cuts().is_some() => self.only_cuts(),
            None => self.hand.cutting.then(|| {
                t!("Draw a line through a cluster, or from node to node. With the keyboard, use More → Partition….")
            }),
        }
    }

    pub fn point(&mut self, phase: Phase, pointer: Pointer, page: &mut Page) -> Change {
        let whole = self.hand.camera.is_whole();
        if phase == Phase::Down {
            self.border = None;
        }
        let Some(gesture) = self.hand.point(phase, pointer, &self.scene) else { return Change::Nothing };
        page.frames.request();
        let cell = self.scene.cell_at(pointer.at).map(|cell| cell.kind);
        if let (Gesture::Select(_), Some(CellKind::Fold { unfolds })) = (gesture, cell) {
            self.unfolded = Some(unfolds);
            return Change::View;
        }
        if page.log().is_some() || self.preview.is_some() {
            // In a log and in the editor of logs, nothing can be moved or cut.
            return match gesture {
                Gesture::Select(Some(Target::Node(node))) if self.preview.is_some() => {
                    page.on.emit(Msg::StartLogs(StartLogsMsg::Crown(node)));
                    Change::Nothing
                }
                Gesture::Select(_) if self.preview.is_some() => Change::Nothing,
                Gesture::Select(target) => {
                    page.act(Action::Select(target));
                    Change::Run
                }
                Gesture::Hover(_) => Change::View,
                _ => Change::of_view(whole != self.hand.camera.is_whole()),
            };
        }
        match gesture {
            Gesture::Hover(_) => return Change::View,
            Gesture::Look(camera) => {
                return Change::of_view(self.forget_line() || whole != camera.is_whole());
            }
            Gesture::Seen => return Change::of_view(phase != Phase::Move),
            Gesture::Select(target) => match key_at(&self.scene, pointer.at) {
                Some(key) if page.session.draft().is_none() => self.motion.choose_key(key),
                _ => select(target, page),
            },
            Gesture::Border(border, by) => self.move_border(border, by, page),
            Gesture::Merge(one, other) => {
                page.act(Action::Plan(Draft::merge(one, Some(other), page.session.world())));
            }
            Gesture::Catch(flight) => {
                catch(flight, page);
                page.act(Action::Select(Some(Target::Flight(flight))));
            }
            Gesture::Take(flight) => self.taken = catch(flight, page),
            Gesture::Let(flight, pull) => self.let_go(flight, pull, page),
            Gesture::Divide(from, to) => self.divide((from, to), page),
            Gesture::Put(node, at) if plans_split(page, node) => {
                if let (Landing::With(other), _) = self.motion.dropped(None, node, at) {
                    page.act(Action::Redraft(Redraft::Join(node, other)));
                }
            }
            Gesture::Put(node, at) => {
                let partition = page.session.world().partition();
                if let (_, Some(groups)) = self.motion.dropped(partition, node, at) {
                    give(page, Command::Partition { groups });
                }
            }
            Gesture::Link(from, to) => {
                let cut = page.session.world().cut_links().any(|link| link == (from, to));
                give(page, if cut { Command::MendLink { from, to } } else { Command::CutLink { from, to } });
                self.hand.cutting = false;
            }
        }
        Change::Run
    }

    /// Cancels the current drag. Returns whether there was one.
    pub fn give_up(&mut self, page: &mut Page) -> bool {
        let busy = self.hand.is_pressed();
        if let Some(Gesture::Let(flight, pull)) = self.hand.give_up() {
            self.let_go(flight, pull, page);
        }
        page.frames.request();
        busy
    }

    fn let_go(&mut self, flight: FlightId, pull: Pull, page: &mut Page) {
        let taken = std::mem::take(&mut self.taken);
        let Some((held, way_us)) =
            page.session.world().flight(flight).map(|flight| (flight.is_held(), flight.way_us()))
        else {
            return;
        };
        let goes_on = match pull {
            Pull::Nothing => taken,
            Pull::Delay(_) => held,
            Pull::Drop | Pull::Arrive => false,
        };
        if goes_on {
            give(page, Command::Deliver { flight, up_to: None });
        }
        match pull {
            Pull::Nothing => {}
            Pull::Drop => give(page, Command::Drop { flight }),
            Pull::Arrive => give(page, Command::Arrive { flight }),
            Pull::Delay(share) => {
                let by_us = (way_us as f32 * share).max(1000.0) as u64;
                give(page, Command::Delay { flight, by_us });
            }
        }
        page.session.act(Action::Select(Some(Target::Flight(flight))));
    }

    /// Asks what a line means. If it can only cut the network, the buttons are the same, and say why.
    fn divide(&mut self, line: (Point, Point), page: &mut Page) {
        let world = page.session.world();
        let (draft, part) = match self.split_along(line, world) {
            Ok((draft, part)) => (Some(draft), Ok(part)),
            Err(why) if self.motion.divided(world.partition(), line).is_some() => (None, Err(why)),
            Err(_) => {
                return page.complain(t!(
                    "That line does not separate any nodes. Draw it between nodes that can reach each other."
                ));
            }
        };
        let beyond = self.motion.beyond(line);
        let apart = match &draft {
            Some(Draft::Split(draft)) => beyond.without(&draft.homes().map(|(node, _)| node).collect()),
            _ => beyond,
        };
        // The scissors draw only one line. The next drag moves the stage again.
        self.hand.cutting = false;
        page.act(draft.map_or(Action::Edit(None), Action::Plan));
        self.drawn = Some(Drawn { line, apart, part });
    }

    fn cut(&mut self, line: (Point, Point), groups: Vec<NodeSet>, page: &mut Page) {
        self.motion.keep_line(line, page.session.world().partition().is_none());
        give(page, Command::Partition { groups });
    }

    /// The split that a line can mean, and the part of the cluster on the left side of the line.
    ///
    /// # Errors
    /// Says why the line can only cut the network.
    fn split_along(&self, line: (Point, Point), world: &World) -> Result<(Draft, usize), String> {
        let running = world.clusters().into_iter().filter(|view| !view.ended);
        let mut divided = running
            .filter_map(|view| Some((view.cluster, self.motion.halves(&view.configuration.members, line)?)));
        let (cluster, halves) = divided.next().ok_or_else(|| {
            t!("This line cannot split a cluster, because it does not go between the nodes of one.")
        })?;
        if divided.next().is_some() {
            return Err(
                t!("This line goes through several clusters. Only one cluster can split at a time.").into()
            );
        }
        let beyond = self.motion.beyond(line);
        let part = usize::from(halves[1].iter().any(|node| beyond.contains(node)));
        Ok((Draft::split_along(cluster, &halves, world)?, part))
    }

    /// The run has gone on, so the line can perhaps split the cluster now.
    pub fn follow_line(&mut self, page: &mut Page) {
        let Some(Drawn { line, part: Err(_), .. }) = self.drawn else { return };
        match self.split_along(line, page.session.world()) {
            _ if page.session.draft().is_some() || page.session.editor().is_some() => self.drawn = None,
            Ok(_) => self.divide(line, page),
            Err(why) => self.drawn.iter_mut().for_each(|drawn| drawn.part = Err(why.clone())),
        }
    }

    /// Forgets a line that can only cut the network. Returns whether there was one.
    pub fn forget_line(&mut self) -> bool {
        self.drawn.take_if(|drawn| drawn.part.is_err()).is_some()
    }

    /// How much of the upper edge of the stage is covered.
    fn covered_above(&self, page: &Page) -> f32 {
        let asks = page.session.draft_by_hand().is_some() || self.only_cuts().is_some();
        let notes = asks || page.session.hold_to_explain().is_some();
        let draft = page.session.draft_by_hand();
        let warns = draft.is_some_and(|draft| draft.warning(page.session.world()).is_some());
        let is_narrow = self.scene.width < 640.0;
        let row = if notes { ON_HOLD[usize::from(page.device.has_touch())] } else { 0.0 };
        row + if warns { WARNING[usize::from(is_narrow)] } else { 0.0 }
    }

    /// Why the line that the user has drawn can only cut the network. `None` if there is no such line.
    pub fn only_cuts(&self) -> Option<&str> {
        self.drawn.as_ref()?.part.as_ref().err().map(String::as_str)
    }

    /// Cuts the network between the two groups that the user has drawn and perhaps changed.
    pub fn cut_here(&mut self, page: &mut Page) {
        let Some(Drawn { line, apart, part }) = self.drawn.take() else { return };
        let own = match (page.session.draft(), part) {
            (Some(Draft::Split(draft)), Ok(part)) => draft.proposed().into_iter().nth(part),
            _ => None,
        };
        let apart = own.map_or_else(|| apart.clone(), |own| own.members.union(&apart));
        let world = page.session.world();
        let sides = world.partition().map_or_else(|| vec![world.everyone()], <[NodeSet]>::to_vec);
        let groups = parted(&sides, &apart);
        page.act(Action::Edit(None));
        match groups {
            Some(groups) => self.cut(line, groups, page),
            None => page.complain(t!("These nodes cannot reach each other already.")),
        }
    }

    fn move_border(&mut self, border: usize, by: f32, page: &mut Page) {
        let Some(Draft::Split(draft)) = page.session.draft() else { return };
        let key = || draft.cuts().get(border).cloned().unwrap_or_default();
        let (_, from) = self.border.get_or_insert_with(|| (border, key())).clone();
        page.act(Action::Redraft(Redraft::Shift(border, from, by)));
    }
}

/// Whether the user plans to split the cluster of this node.
fn plans_split(page: &Page, node: NodeId) -> bool {
    matches!(page.session.draft(), Some(Draft::Split(draft)) if draft.homes().any(|(member, _)| member == node))
}

/// Selects an item. While the user plans a split, a click on a node moves the node to the next cluster.
fn select(target: Option<Target>, page: &mut Page) {
    match target {
        Some(Target::Node(node)) if plans_split(page, node) => {
            page.act(Action::Redraft(Redraft::SendOn(node)));
        }
        // A click beside the nodes must not lose what the user has planned.
        None | Some(Target::Cluster(_)) if page.session.draft().is_some() => {}
        target => page.act(Action::Select(target)),
    }
}

/// The selected item on the stage.
fn selected(page: &Page) -> Option<Target> {
    page.log().map_or_else(|| page.session.selected_on_stage(), LogSession::selection)
}

/// The selected message, if the user can drag it now: it is on hold, or time is paused.
fn within_reach(page: &Page) -> Option<&Flight> {
    let Some(Target::Flight(id)) = page.session.selected_on_stage() else { return None };
    let world = page.session.world();
    let flight = world.flight(id)?;
    let flies = flight.settles_us() > world.now_us();
    (flies && (flight.is_held() || !page.session.playback().is_moving())).then_some(flight)
}

/// How much of the lower right corner of the stage is covered by the toolbar. On a wide stage, the
/// toolbar is a column, otherwise a row. The style sheet uses the same proportion, and hides some buttons
/// on a small stage.
fn covered(size: (f32, f32), page: &Page) -> (f32, f32) {
    // While an editor shows a plan on the stage, the toolbar is hidden.
    let plans = page.session.draft().is_some() && page.session.editor().is_some();
    if plans
        || page.places.presenting
        || page.embedded.as_ref().is_some_and(|embedded| !embedded.shows("tools"))
    {
        return (0.0, 0.0);
    }
    let touch = usize::from(page.device.has_touch());
    if page.log().is_some() {
        let [across, along, ..] = TOOLS[touch];
        return if page.embedded.is_some() { (0.0, 0.0) } else { (across, along) };
    }
    if !page.places.panels && !page.session.has_lesson() {
        return TOOLS_WITH_WORDS[touch][usize::from(!is_wide(size))];
    }
    let [across, few, all, heal] = TOOLS[touch];
    let along = if size.0 < 640.0 || size.1 < 300.0 { few } else { all };
    let along = if page.session.is_cut() { along + heal } else { along };
    if is_wide(size) { (across, along) } else { (along, across) }
}

/// Holds a message while time passes, so that the user can drag it. Returns whether it was put on hold
/// now.
fn catch(flight: FlightId, page: &mut Page) -> bool {
    let free = page.session.world().flight(flight).is_some_and(|flight| !flight.is_held());
    let catches = free && page.session.playback().is_moving();
    if catches {
        give(page, Command::Catch { flight });
    }
    catches
}

fn give(page: &mut Page, command: Command) {
    page.act(Action::Do(command));
}
