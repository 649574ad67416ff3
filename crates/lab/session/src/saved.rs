//! A session as plain data: what the user has done in it, without the states that follow from this.
//!
//! The texts of a lesson or task are not a part of it. They are opened again, perhaps in another language, and the saved
//! session is put on top of them.

use std::hash::Hasher;
use std::rc::Rc;

use recraft_explain::pace::pace;
use recraft_history::undo::UndoStack;
use recraft_history::{BranchId, History, Note, Restoring, SavedHistory};
use recraft_lesson::Script;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::NodeId;
use recraft_sim::codec::{Codec, Reader, Unreadable, write_run};
use recraft_sim::codec_of_record;
use recraft_sim::hash::StableHasher;

use super::lesson::Reading;
use super::moves::Attempt;
use super::preset::{Preset, named, title};
use super::record::Record;
use super::task::TaskProgress;
use super::unfinished::Unfinished;
use super::you::SavedChoice;
use super::{Playback, Session, Speed, TaskStep, Travel, selection_numbers, selection_of};

#[derive(Clone, Debug, PartialEq)]
pub struct Saved {
    history: SavedHistory,
    preset: String,
    title: Option<String>,
    text: Option<String>,
    /// How many commands the run had when it was opened.
    commands: usize,
    awaits_client: bool,
    speed: usize,
    has_auto_speed: bool,
    selection: Vec<u32>,
    compared: Option<BranchId>,
    lesson: Option<Reading>,
    side_road: Option<Reading>,
    task: Option<TaskProgress>,
    /// See [`Session::script_hash`].
    script_hash: u64,
    /// The node that the user has chosen to be.
    you: Option<NodeId>,
    /// The latest answer of the user as a node.
    choice: Option<SavedChoice>,
    /// What the user has done in the move of the shown caption.
    attempt: Attempt,
    /// The beats of the questions that the run has passed, but that still count.
    postponed: Vec<usize>,
    notes: Vec<Note>,
    undo: UndoStack,
    unfinished: Vec<Unfinished>,
    has_drawn_cut: bool,
    /// The name of the function, if the run shows how an attempt at a task fails.
    attempted_rule: Option<String>,
}

codec_of_record!(Saved {
    history,
    preset,
    title,
    text,
    commands,
    awaits_client,
    speed,
    has_auto_speed,
    selection,
    compared,
    lesson,
    side_road,
    task,
    script_hash,
    you,
    choice,
    attempt,
    postponed,
    notes,
    undo,
    unfinished,
    has_drawn_cut,
    attempted_rule,
});

impl Saved {
    /// Whether it has captions or a task.
    pub const fn is_guided(&self) -> bool {
        self.lesson.is_some() || self.task.is_some()
    }

    /// Whether the user has changed the run or written a note. What came with a link or a file does not count.
    pub fn is_changed_by_user(&self) -> bool {
        self.undo.has_own_change() || !self.notes.is_empty() || !self.unfinished.is_empty()
    }

    pub fn notes(&self) -> &[Note] {
        &self.notes
    }

    /// Reads what the first version of the storage has: everything but the role and its answer.
    pub fn read_without_role(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Self {
            history: Codec::read(from)?,
            preset: Codec::read(from)?,
            title: Codec::read(from)?,
            text: Codec::read(from)?,
            commands: Codec::read(from)?,
            awaits_client: Codec::read(from)?,
            speed: Codec::read(from)?,
            has_auto_speed: Codec::read(from)?,
            selection: Codec::read(from)?,
            compared: Codec::read(from)?,
            lesson: Codec::read(from)?,
            side_road: Codec::read(from)?,
            task: Codec::read(from)?,
            script_hash: Codec::read(from)?,
            you: None,
            choice: None,
            attempt: Attempt::default(),
            postponed: Vec::new(),
            notes: Vec::new(),
            undo: UndoStack::default(),
            unfinished: Vec::new(),
            has_drawn_cut: false,
            attempted_rule: None,
        })
    }

    /// Reads what the second and the fourth version have: everything but the answer.
    pub fn read_without_choice(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_role(from)?;
        saved.you = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the fifth version has: everything but the attempt.
    pub fn read_without_attempt(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_choice(from)?;
        saved.choice = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the sixth version has: everything but the postponed questions.
    pub fn read_without_postponed(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_attempt(from)?;
        saved.attempt = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the seventh version has: everything but the notes.
    pub fn read_without_notes(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_postponed(from)?;
        saved.postponed = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the eighth version has: everything up to the notes.
    pub fn read_without_undo(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_notes(from)?;
        saved.notes = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the ninth version has: everything but the attempted rule.
    pub fn read_without_attempted_rule(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_undo(from)?;
        saved.undo = Codec::read(from)?;
        saved.unfinished = Codec::read(from)?;
        saved.has_drawn_cut = Codec::read(from)?;
        Ok(saved)
    }

    /// Reads what the third version of the storage has: the names of the nodes come last, and not in the run.
    pub fn read_with_names_apart(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut saved = Self::read_without_choice(from)?;
        saved.history.set_names(Codec::read(from)?);
        Ok(saved)
    }

    fn preset(&self) -> Preset {
        named(&self.preset).unwrap_or_default()
    }

    pub fn title(&self) -> &str {
        self.title.as_deref().unwrap_or_else(|| title(self.preset()))
    }

    /// Whether the reader was in the middle of a move.
    pub const fn has_attempt(&self) -> bool {
        self.attempt.has_begun()
    }

    pub const fn history(&self) -> &SavedHistory {
        &self.history
    }

    /// Begins to play the run again. `prepared` has its lesson or task.
    pub fn replay(&self, prepared: Option<&Session>) -> Restoring {
        let watcher = prepared.and_then(|session| Some(session.task.as_ref()?.judge.watcher()));
        Restoring::new(self.history.clone(), watcher)
    }

    /// The same in less space, but Undo no longer knows what the user has done.
    pub fn without_undo(&self) -> Self {
        Self { undo: UndoStack::default(), ..self.clone() }
    }

    /// The same run without its lesson or task, which the user can no longer reach.
    pub(crate) fn alone(self) -> Self {
        Self {
            text: None,
            lesson: None,
            side_road: None,
            task: None,
            choice: None,
            attempt: Attempt::default(),
            postponed: Vec::new(),
            ..self
        }
    }
}

impl Session {
    /// This plays nothing, so it is cheap.
    pub fn save(&self) -> Saved {
        let player = if self.has_lesson() { self.player.as_ref() } else { None };
        let home = player.and_then(|player| player.home.as_ref()).map(|home| &home.player);
        Saved {
            history: self.history.save(),
            preset: self.preset().name().into(),
            title: self.origin.title.as_deref().map(str::to_owned),
            text: self.origin.text.as_deref().map(str::to_owned),
            commands: self.origin.commands,
            awaits_client: self.origin.awaits_client,
            speed: self.playback.speed.place(),
            has_auto_speed: self.playback.auto.is_some(),
            selection: selection_numbers(self.selection()),
            compared: self.lanes().compared_branch(),
            lesson: home.or(player).map(|player| player.reading.clone()),
            side_road: home.and(player).map(|player| player.reading.clone()),
            task: self.task.as_ref().map(|task| task.progress.clone()),
            script_hash: self.script_hash(),
            you: self.you.chosen,
            choice: self.save_choice(),
            attempt: self.attempt_to_save(),
            notes: self.written_notes(),
            undo: self.undo.stack.clone(),
            unfinished: self.unfinished(),
            has_drawn_cut: self.requests.has_drawn_cut,
            attempted_rule: self.origin.attempted_rule.map(|rule| rule.name().to_owned()),
            postponed: home.or(player).map_or_default(|player| player.postponed.clone().into_vec()),
        }
    }

    /// The same run at the same moment, paused, without its lesson or task.
    pub fn alone(&self) -> Self {
        let mut alone = self.blank();
        alone.restore(self.save().alone(), self.history.clone());
        alone
    }

    /// Tells the run of this lesson, or the start of this task, from that of another version.
    fn script_hash(&self) -> u64 {
        let start = self.task.as_ref().map(|task| task.judge.start());
        let run = start.or_else(|| Some(&self.player.as_ref()?.lesson.script.run));
        let mut hasher = StableHasher::default();
        hasher.write(&run.map_or_default(|run| write_run(&run.without_names())));
        hasher.finish()
    }

    /// Takes a lesson or task that has just been opened to where the user was in it. `side_road` finds the script with a
    /// name. Returns `false` if the saved run does not belong to this script.
    pub fn prepare_for(&mut self, saved: &Saved, side_road: impl Fn(&str) -> Option<Script>) -> bool {
        if saved.task.is_some() {
            self.step_task(TaskStep::Begin);
        }
        if let (Some(task), Some(progress)) = (&mut self.task, &saved.task) {
            task.progress = progress.clone();
            task.use_edition(saved.history.setup().edition);
        }
        self.fit_toy_to(saved.history.setup());
        if let Some(player) = &mut self.player {
            player.postponed = saved.postponed.iter().copied().collect();
        }
        let player = self.player.take().zip(saved.lesson.clone()).map(|(player, reading)| player.at(reading));
        self.player = match saved.side_road.clone() {
            None => player,
            Some(reading) => player.and_then(|home| {
                let (name, _) = home.lesson.script.beats.get(home.reading.place)?.side_road()?;
                Some(home.onto_side_road(&side_road(name)?)?.at(reading))
            }),
        };
        self.script_hash() == saved.script_hash
    }

    /// Takes the saved run, paused. `history` is its [replay](Saved::replay).
    pub fn restore(&mut self, saved: Saved, mut history: History) {
        saved.undo.reserve_ids(&mut history);
        (self.record, self.history) = (Record::new(&history), history);
        self.playback = Playback::with(Speed::rung(saved.speed));
        self.playback.auto = saved.has_auto_speed.then(|| pace(self.world()));
        let origin = &mut self.origin;
        (origin.preset, origin.commands) = (saved.preset(), saved.commands);
        origin.awaits_client = saved.awaits_client;
        origin.attempted_rule =
            Rule::ALL.into_iter().find(|rule| saved.attempted_rule.as_deref() == Some(rule.name()));
        origin.title = origin.title.take().or(saved.title.map(Rc::from));
        origin.text = origin.text.take().or(saved.text.map(Rc::from));
        if let Some(task) = &mut self.task {
            task.judged = None;
        }
        self.notes = saved.notes;
        self.undo.stack = saved.undo;
        self.infer_undo();
        self.requests.has_drawn_cut = saved.has_drawn_cut;
        self.you.chosen = saved.you;
        self.you.latest = saved.choice.and_then(|choice| self.choice_of(&choice));
        self.follow_moved_beat();
        self.restore_attempt(saved.attempt);
        self.catch_up_with_cursor();
        self.recall_end_of_task();
        self.select(selection_of(&saved.selection));
        self.selected.leap(self.history.world());
        self.travel(Travel::Compare(saved.compared));
        for change in saved.unfinished {
            self.replays.waiting.push_back(change.into_action());
        }
        // All this has happened before.
        self.outbox.events.clear();
    }
}
