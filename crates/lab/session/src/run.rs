//! The state of the session, and how an action changes it.

use std::rc::Rc;

use recraft_explain::diagnosis::Diagnosis;
use recraft_explain::pace::pace;
use recraft_history::{History, Moment, Note};
use recraft_protocol::edition::Edition;
use recraft_protocol::machine::Operation;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClientId, ClusterId};
use recraft_sim::chance::Chance;
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;
use recraft_sim::world::World;

use super::action::{Action, Editor, Selection};
use super::aids::Subject;
use super::draft::Draft;
use super::event::Outbox;
use super::feed::Feed;
use super::lesson::LessonPlayer;
use super::moves::Moves;
use super::past::{self, Past};
use super::playback::Playback;
use super::preset::title;
use super::record::Record;
use super::replays::Replays;
use super::selected::Selected;
use super::speed::Speed;
use super::task::TaskPlayer;
use super::undo::Undo;
use super::you::You;

pub struct Session {
    /// The run with all its branches. The world is the state at the cursor.
    pub(crate) history: History,
    pub(crate) playback: Playback,
    /// The moment after which Next step has found nothing more.
    pub(crate) last_step: Option<Moment>,
    pub(crate) selected: Selected,
    /// The split or merge that the user is planning.
    pub(crate) draft: Option<Draft>,
    /// The current lesson.
    pub(crate) player: Option<LessonPlayer>,
    /// The current task.
    pub(crate) task: Option<TaskPlayer>,
    pub(crate) you: You,
    pub(crate) moves: Moves,
    pub(crate) record: Record,
    pub(crate) past: Past,
    pub(crate) notes: Vec<Note>,
    pub(crate) undo: Undo,
    pub(crate) replays: Replays,
    pub origin: Origin,
    pub(crate) requests: Requests,
    /// Why the last action failed, if it did.
    pub(crate) complaint: Option<String>,
    /// What the last action has done, if the user might not see that.
    pub(crate) report: Option<String>,
    /// The result of Shorten, until the page takes it.
    pub(crate) shortened: Option<String>,
    pub(crate) outbox: Outbox,
}

/// Where the run comes from.
pub struct Origin {
    pub(crate) preset: Preset,
    /// The title of the run, if it did not start with a preset.
    pub title: Option<Rc<str>>,
    /// The scenario of the run, as its author has written it.
    pub text: Option<Rc<str>>,
    /// The task that follows the captions of the scenario.
    pub task: Option<Box<TaskPlayer>>,
    /// The function that a task asks for, if this run shows how the reader's attempt at it fails.
    pub attempted_rule: Option<Rule>,
    /// How many commands the run had when it was opened.
    pub(crate) commands: usize,
    /// Whether a visit begins with this run in the Sandbox, so that a client will come by itself.
    pub awaits_client: bool,
}

/// The requests that the user has made on this page.
#[derive(Default)]
pub(crate) struct Requests {
    /// The client of the latest request, and what was selected at that moment.
    pub(crate) latest: Option<(ClientId, Option<Selection>)>,
    /// Whether the user has drawn a cut in this run. Then new clients get a side, even if there was no client to place.
    pub(crate) has_drawn_cut: bool,
}

impl Session {
    /// A new run with shared chance, paused at its beginning.
    pub fn new(preset: Preset, seed: u64) -> Self {
        Self::with_chance(preset, seed, Chance::Shared)
    }

    pub fn with_chance(preset: Preset, seed: u64, chance: Chance) -> Self {
        Self::of(preset, History::new(preset.run(seed).with_chance(chance)))
    }

    /// A session without a run of its own, which has the speed of this one.
    pub fn blank(&self) -> Self {
        let mut blank = Self::new(Preset::Five, 1);
        (blank.playback.speed, blank.playback.auto) = (self.playback.speed, self.playback.auto);
        blank
    }

    /// Replaces the run, but keeps the speed.
    fn replace(&mut self, other: Self) {
        let left = std::mem::replace(self, other);
        (self.playback.speed, self.playback.auto) = (left.playback.speed, left.playback.auto);
        self.outbox = left.outbox;
    }

    /// Replaces the current run with `run`, paused at `cursor_us`. Its later commands are still to come.
    pub fn load(&mut self, run: Run, cursor_us: u64) {
        self.load_history(History::new(run), cursor_us);
    }

    pub(crate) fn load_history(&mut self, history: History, cursor_us: u64) {
        // This preset has no offers of its own, so the offers fit any run.
        self.replace(Self::of(Preset::Five, history));
        self.history.play_to(cursor_us);
        self.catch_up_with_cursor();
    }

    /// Opens another run of the same scenario, which keeps its title, its text and its task.
    pub(crate) fn reopen(&mut self, open: impl FnOnce(&mut Self)) {
        self.finish_replays();
        if self.is_changed() {
            let left = self.save().alone();
            self.outbox.displaced.push(left);
        }
        let Origin { title, text, task, .. } = &mut self.origin;
        let title = title.take();
        let text = text.take();
        let task = task.take();
        open(self);
        (self.origin.title, self.origin.text, self.origin.task) = (title, text, task);
    }

    /// Replaces the current run with this history, paused at its cursor.
    pub fn open(&mut self, history: History, preset: Preset, speed: Speed, selection: Option<Selection>) {
        self.replace(Self::of(preset, history));
        self.playback.speed = speed;
        self.select(selection);
        self.selected.leap(self.history.world());
        self.infer_undo();
    }

    /// Replaces the current run with a new run of a preset.
    pub fn start(&mut self, preset: Preset, seed: u64, chance: Chance) {
        self.replace(Self::with_chance(preset, seed, chance));
    }

    fn of(preset: Preset, history: History) -> Self {
        let commands = history.branch().commands().count();
        let record = Record::new(&history);
        let mut session = Self {
            history,
            playback: Playback::default(),
            last_step: None,
            selected: Selected::default(),
            draft: None,
            player: None,
            task: None,
            you: You::default(),
            moves: Moves::default(),
            record,
            past: Past::default(),
            notes: Vec::new(),
            undo: Undo::default(),
            replays: Replays::default(),
            origin: Origin {
                preset,
                title: None,
                text: None,
                task: None,
                attempted_rule: None,
                commands,
                awaits_client: false,
            },
            requests: Requests::default(),
            complaint: None,
            report: None,
            shortened: None,
            outbox: Outbox::default(),
        };
        session.catch_up_with_cursor();
        session
    }

    /// Carries out an action of the user.
    pub fn act(&mut self, action: Action) {
        self.complaint = None;
        self.report = None;
        self.undo.reversal = None;
        self.pins_mut().let_go();
        if self.must_wait(&action) {
            return self.postpone(action);
        }
        self.prepare_record(&action);
        if !action.changes_only_view() {
            self.last_step = None;
        }
        if matches!(action, Action::TogglePlay | Action::NextEvent | Action::SkipAhead | Action::Travel(_)) {
            self.leave_flashback();
        }
        let was_moving = self.playback.is_moving();
        let before_us = self.world().now_us();
        let given = if action.gives_commands() { Some(self.history.moment().given) } else { None };
        if !matches!(action, Action::Move(_) | Action::Select(_)) {
            self.stop_countdown();
        }
        match action {
            Action::TogglePlay => self.toggle_play(),
            Action::NextEvent => self.next_event(),
            Action::SkipAhead => self.skip_ahead(),
            Action::Travel(travel) => self.travel(travel),
            Action::SetAutoSpeed => self.playback.auto = Some(pace(self.world())),
            Action::SetSpeed(speed) => (self.playback.speed, self.playback.auto) = (speed, None),
            Action::Select(selection) => {
                self.past.along = None;
                self.select(selection);
                self.show_selected();
                self.show_cluster_of_selection();
            }

            Action::LookAt(change) => self.look_at(change),
            Action::Walk { onward } => self.walk(onward),
            Action::SumUp { from_us, until_us } => self.record.summed_up = Some((from_us, until_us)),
            Action::Edit(editor) => self.edit(editor),
            Action::Plan(draft) => {
                self.edit(None);
                self.draft = Some(draft);
            }
            Action::Redraft(change) => self.change_draft(change),
            Action::Do(command) => self.give_on_a_side(command),
            Action::DoAll(commands) => self.give_in_order(commands),
            Action::DrawCut { groups, placements } => self.draw_cut(groups, placements),
            Action::ToggleLink(one, other) => self.toggle_link(one, other),
            Action::ToggleSurvivor(node) => self.toggle_survivor(node),
            Action::Recover(cluster, survivors) => self.recover(cluster, &survivors),
            Action::Pin(action) => self.act_on_pin(&action),
            Action::Write { key, value, at } => {
                self.ask(Operation::Put { key: key.into(), value: value.into() }, at);
            }
            Action::Read { key, at } => self.ask(Operation::Get { key: key.into() }, at),
            Action::Lesson(step) => self.step_lesson(step),
            Action::Move(step) => self.step_move(step),
            Action::Task(step) => self.step_task(step),
            Action::You(step) => self.step_you(step),
            // The page does this, because the run is not in this session.
            Action::OpenOwnRun => {}
        }
        self.record_commands();
        if let Some(given) = given {
            self.follow_form_in_task(given);
        }
        let begins_to_move = self.playback.is_moving() && !was_moving;
        if begins_to_move || self.world().now_us() != before_us {
            self.return_to_present();
        }
        self.show_beat_at_cursor();
        self.follow_moves();
        self.show_flashback();
        self.report_position();
    }

    /// Updates everything that depends on the cursor. Call this when time has passed, and after a jump. The event for the page
    /// comes last, because a solved task can still move the cursor.
    pub(crate) fn catch_up_with_cursor(&mut self) {
        self.show_beat_at_cursor();
        self.follow_moves();
        self.judge_task();
        let has_jumped = self.record.catch_up(&self.history);
        if has_jumped {
            self.requests.latest = None;
            self.selected.leap(self.history.world());
            self.return_to_present();
        }
        self.selected.pass_time(self.history.world());
        self.renew_stale_draft();
        self.report_position();
    }

    /// Updates what only the panels need.
    pub fn refresh(&mut self) {
        self.record.refresh(&self.history);
        self.selected.refresh(&self.history);
        if self.guide().has_card() {
            // Advice would give away the answer of a question or a task.
            self.record.diagnosis = Diagnosis::default();
        } else if !self.record.diagnosis.holds_for(self.world()) {
            self.record.diagnosis = Diagnosis::of(self.world());
        }
        self.overview_update().refresh();
        self.refresh_aids();
        self.watch();
    }

    pub(crate) fn select(&mut self, item: Option<Selection>) {
        if self.selected.item != item {
            if self.selected.editor.is_some() {
                self.draft = None;
            }
            self.selected = Selected::new(item, self.history.world());
            let subject = item.and_then(|item| Subject::of(item, self.world()));
            self.aids_mut().inquire(subject);
            self.catch_up_with_cursor();
        }
    }

    fn edit(&mut self, editor: Option<(ClusterId, Editor)>) {
        match editor {
            None => (self.selected.editor, self.draft) = (None, None),
            Some((cluster, editor)) => {
                self.select(Some(Selection::Cluster(cluster)));
                self.selected.editor = Some(editor);
                self.aids_mut().inquire(None);
                self.draft = self.draft_for(cluster, editor);
                if editor == Editor::Recovery {
                    self.choose_running_survivors(cluster);
                }
            }
        }
    }

    pub const fn world(&self) -> &World {
        self.history.world()
    }

    /// The run with all its branches.
    pub const fn history(&self) -> &History {
        &self.history
    }

    pub const fn history_mut(&mut self) -> &mut History {
        &mut self.history
    }

    /// The client of the latest request from this page, and what was selected at that moment.
    pub const fn asked(&self) -> Option<(ClientId, Option<Selection>)> {
        self.requests.latest
    }

    /// The run of the current branch: its seed and commands.
    pub fn run(&self) -> Run {
        self.history.run()
    }

    /// The preset with which the run started.
    pub const fn preset(&self) -> Preset {
        self.origin.preset
    }

    pub fn title(&self) -> Rc<str> {
        self.origin.title.clone().unwrap_or_else(|| title(self.preset()).into())
    }

    /// The scenario of the run as its author has written it, as long as the run goes as it says.
    pub fn text(&self) -> Option<&str> {
        let is_whole = self.history.branch().commands().count() == self.origin.commands;
        let is_same =
            is_whole && if self.has_lesson() { self.on_script() } else { !self.has_other_commands() };
        // The text has the start of its flashbacks, too.
        if !(is_same || self.waits_at_flashback()) || self.is_on_side_road() {
            return None;
        }
        self.origin.text.as_deref()
    }

    /// The edition of the protocol in which the run is played.
    pub fn edition(&self) -> Edition {
        self.world().setup().edition
    }

    /// Whether time has passed in the run.
    pub fn is_played(&self) -> bool {
        self.history.branch().head().at_us > 0
    }

    /// Whether the user has changed the run or written a note since it was opened.
    pub fn is_changed(&self) -> bool {
        let has_acted = self.undo.stack.has_own_change() || !self.unfinished().is_empty();
        has_acted || !self.notes.is_empty() || self.has_other_commands()
    }

    fn has_other_commands(&self) -> bool {
        if self.waits_at_flashback() {
            // The lab has opened this branch beside the script.
            return self.history.branches().count() > 2;
        }
        self.history.branches().count() > 1 || self.history.branch().commands().count() > self.origin.commands
    }

    /// The number that decides everything random in the run.
    pub fn seed(&self) -> u64 {
        self.world().setup().seed
    }

    pub const fn playback(&self) -> &Playback {
        &self.playback
    }

    pub const fn selection(&self) -> Option<Selection> {
        self.selected.item
    }

    /// The item on the stage that belongs to the selection.
    pub fn selected_on_stage(&self) -> Option<Selection> {
        match self.selected.item? {
            Selection::Event(seq) => {
                let place = past::event(self.world(), seq).and_then(past::place_of);
                place.and_then(past::selected)
            }
            Selection::Entry(cluster, _) => Some(Selection::Cluster(cluster)),
            other => Some(other),
        }
    }

    /// The open editor of the selected cluster.
    pub const fn editor(&self) -> Option<Editor> {
        self.selected.editor
    }

    pub const fn feed(&self) -> &Feed {
        &self.record.feed
    }

    /// Whether the run plays under load, so fast that a few seconds replace all lines of the event list.
    pub fn rushes(&self) -> bool {
        const FAST: f64 = 0.1;
        self.playback.is_playing() && self.playback.speed.factor() >= FAST && self.world().load().clients > 0
    }

    /// The colour of a cluster, as a hue in degrees.
    pub fn hue_of(&self, cluster: ClusterId) -> u16 {
        self.record.hue_of(cluster)
    }

    /// Why the last action failed, if it did.
    pub fn complaint(&self) -> Option<&str> {
        self.complaint.as_deref()
    }

    /// What the last action has done, if the user might not see that.
    pub fn report(&self) -> Option<&str> {
        self.report.as_deref()
    }
}
