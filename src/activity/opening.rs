//! How each activity begins.

use std::rc::Rc;

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::t;
use recraft_lesson::{Lesson, Part, Script};
use recraft_protocol::edition::Edition;
use recraft_rules::book::{LineSet, Protocol};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::moves::first_toy;
use recraft_scenario::task::{Judge, without_solution};
use recraft_scenario::{parse, practice, with_edition};
use recraft_session::{Action, Beside, Preset, RulebookPage, Selection, Session, Solution, TaskPlayer};
use recraft_share::hand_in::SubmittedRun;
use recraft_sim::chance::Chance;
use recraft_sim::run::Run;

use super::{Activity, Asker, Question, Written};
use crate::log_session::LogSession;

/// A moment can be this much later than the end of its scenario, in microseconds.
const AHEAD_US: u64 = 60_000_000;

/// With this seed, the first election has a winner at once, and so has the next one if the visitor crashes it.
const FIRST_SEED: u64 = 3;

/// A request to open an activity, with everything that this needs.
pub enum Opening {
    FirstScreen,
    /// The run of the first screen, a lesson or a task at its moment, without any text.
    Sandbox,
    Preset {
        preset: Preset,
        seed: u64,
        chance: Chance,
    },
    /// The run of a link, which has been played up to its moment.
    Shared(Box<Session>),
    Example {
        title: &'static str,
        run: Box<Run>,
        at_us: u64,
        selection: Option<Selection>,
    },
    /// A lesson at this beat, or a task.
    Course {
        entry: Rc<Entry>,
        place: usize,
    },
    Library(Rc<Entry>),
    Written(Box<Written>, StartAt),
    Practice {
        title: String,
        made: Box<practice::Question>,
        question: Question,
        /// Whether it opens at its answer, because the reader has answered it in an earlier visit.
        is_answered: bool,
    },
    Work {
        student: String,
        of: String,
        /// The task, if it belongs to the course.
        entry: Option<Rc<Entry>>,
        attempt: Option<Box<SubmittedRun>>,
    },
    Log(Box<LogSession>),
    /// The page of the rulebook, and the scenario that [`RulebookPage::file`] names.
    Rulebook(RulebookPage, Option<Rc<Entry>>),
    /// A run with the code from the editor, beside the rulebook.
    BesideRulebook {
        /// The switches of the page, which this run does not follow.
        off: LineSet,
        title: &'static str,
        run: Box<Run>,
        at_us: u64,
    },
}

/// The moment that a scenario shows first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StartAt {
    /// The first caption, or the beginning if there are no captions.
    #[default]
    Beginning,
    /// A simulated time in microseconds, and how many commands have been given by then. Without this number, it is
    /// the moment after all commands of that time.
    Time { us: u64, given: Option<usize> },
}

/// Whether the lab has the whole page. An embedded lab keeps no runs, and can hide captions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    Page,
    /// Inside another page, which can hide the captions.
    Embedded {
        captions: bool,
    },
}

/// An activity at its beginning.
pub(super) struct Begun {
    pub activity: Activity,
    pub session: Session,
    /// What is missing of it or different in it, and why.
    pub problem: Option<String>,
}

impl Opening {
    /// A lesson at this beat, a task, or the game that a level makes with this seed.
    pub fn of_course(entry: &Rc<Entry>, edition: Edition, seed: u64, place: usize) -> Self {
        // Another seed is another game, so it begins at its start.
        let place = if entry.part() == Some(Part::Levels) { 0 } else { place };
        Self::Course { entry: entry.as_played(edition, seed), place }
    }

    /// `before` is the session on the stage, whose speed stays.
    ///
    /// # Errors
    /// Says why the activity cannot begin.
    pub(super) fn begin(self, before: &Session, setting: Setting) -> Result<Begun, String> {
        let mut session = before.blank();
        let mut problem = None;
        let (activity, title) = match self {
            Self::FirstScreen => {
                session.start(Preset::Five, FIRST_SEED, Chance::Keyed);
                session.act(Action::SetAutoSpeed);
                if let Some(toy) = first_toy() {
                    session.play_toy(&Rc::new(toy));
                }
                (Activity::FirstScreen, None)
            }
            Self::Sandbox if before.has_lesson() || before.has_task() || before.origin.title.is_some() => {
                session = before.alone();
                (Activity::Example, before.origin.title.clone())
            }
            Self::Sandbox => {
                session = before.alone();
                (Activity::Free, None)
            }
            Self::Preset { preset, seed, chance } => {
                session.start(preset, seed, chance);
                keep_protocol(before, &mut session);
                (Activity::Free, None)
            }
            Self::Shared(shared) => {
                session = *shared;
                (Activity::Free, session.origin.title.clone())
            }
            Self::Example { title, run, at_us, selection } => {
                session.load(*run, at_us);
                session.act(Action::Select(selection));
                (Activity::Example, Some(title.into()))
            }
            Self::Course { entry, place } => {
                begin_course(&entry, place, &mut session)?;
                (Activity::Course(entry.name().into()), Some(entry.title().into()))
            }
            Self::Library(entry) => {
                session.load(entry.run().clone(), 0);
                if let Some(captions) = setting.captions_of(&entry) {
                    session.add_captions(captions);
                }
                (Activity::Library(entry.name().into()), Some(entry.title().into()))
            }
            Self::Written(written, start) => {
                problem = written.begin(setting, &mut session);
                // The reader of a figure has no use for this note. Its author gets it from `recraft run`.
                if problem.is_none() && setting == Setting::Page {
                    problem.clone_from(&written.played.edition_note);
                }
                start.go_there(&written.played.script, &mut session);
                let title = written.title().into();
                (Activity::Written(written), Some(title))
            }
            Self::Practice { title, made, question, is_answered } => {
                let lesson = Lesson { title: title.clone(), ..Lesson::of(script(made.report)) };
                session.play_lesson(Rc::new(lesson), usize::from(is_answered));
                session.origin.text = Some(made.text.into());
                (Activity::Practice(question), Some(title.into()))
            }
            Self::Work { student, of, entry, attempt } => {
                begin_work(entry.as_deref(), attempt.map(|attempt| *attempt), &mut session);
                let title = entry.as_ref().map_or(of.as_str(), |entry| entry.title());
                let title = t!("{name}: {title}", name = student, title).into();
                (Activity::Work { student, of }, Some(title))
            }
            Self::Log(log) => (Activity::Log(log), None),
            Self::Rulebook(page, file) => {
                let title = page.begin(file.as_deref(), &mut session)?;
                (Activity::Rulebook(page), Some(title))
            }
            Self::BesideRulebook { off, title, run, at_us } => {
                session.load(*run, at_us);
                let page = RulebookPage { off, beside: Beside::Code };
                (Activity::Rulebook(page), Some(title.into()))
            }
        };
        session.origin.title = title;
        Ok(Begun { activity, session, problem })
    }
}

/// The protocol settings and the switches stay for the next run, unless they came from a scenario.
fn keep_protocol(before: &Session, session: &mut Session) {
    if before.origin.title.is_some() {
        return;
    }
    let mut protocol = Protocol { settings: *before.world().settings(), code: String::new() };
    for line in before.rulebook().off.iter() {
        protocol.switch(line, false);
    }
    for action in session.actions_for(protocol) {
        session.act(action);
    }
    session.take_as_start();
}

fn begin_course(entry: &Entry, place: usize, session: &mut Session) -> Result<(), String> {
    let judge = entry.scenario().task.is_some().then(|| Judge::new(entry.scenario())).transpose();
    let judge = judge.map_err(|_| t!("This task cannot begin. Reload the page, and try again."))?;
    match judge.map(TaskPlayer::new) {
        Some(task) if entry.beats() == 0 => session.play_task(task),
        task => {
            session.play_lesson(entry.lesson().clone(), place);
            session.origin.task = task.map(Box::new);
        }
    }
    Ok(())
}

fn begin_work(entry: Option<&Entry>, attempt: Option<SubmittedRun>, session: &mut Session) {
    if let Some(judge) = entry.and_then(|entry| Judge::new(entry.scenario()).ok()) {
        session.play_task(TaskPlayer::new(judge));
    }
    match attempt {
        Some(SubmittedRun { run, at }) if session.has_task() => {
            session.show_attempt(Solution { run, end: at });
        }
        Some(SubmittedRun { run, at }) => session.load(run, at.at_us),
        None => {}
    }
}

impl Setting {
    /// The captions of a lesson or scenario, if it has any and the page shows them.
    pub(super) fn captions_of(self, entry: &Entry) -> Option<Rc<Lesson>> {
        match self {
            _ if entry.beats() == 0 => None,
            Self::Page => Some(entry.lesson().clone()),
            Self::Embedded { captions: true } => Some(Rc::new(Lesson::clone(entry.lesson()).with_opening())),
            Self::Embedded { captions: false } => None,
        }
    }
}

impl Written {
    fn title(&self) -> &str {
        let untitled = if self.asker == Asker::Author { t!("Untitled lesson") } else { t!("A scenario") };
        self.played.title.as_deref().unwrap_or(untitled)
    }

    pub fn lesson(&self) -> Lesson {
        Lesson {
            title: self.title().into(),
            about: paragraph(&self.played.about),
            learned: self.played.learned.clone(),
            text: self.played.text.clone(),
            ..Lesson::of(self.played.script.clone())
        }
    }

    /// Opens everything that the author has written. Returns why the task is missing, if its start fails.
    fn begin(&self, setting: Setting, session: &mut Session) -> Option<String> {
        let mut lesson = Rc::new(self.lesson());
        let is_embedded = setting != Setting::Page;
        // Authors always get the card, because it has the way back to the editor.
        let shows_card = (self.asker == Asker::Author || !lesson.script.beats.is_empty())
            && setting != Setting::Embedded { captions: false };
        if is_embedded && self.played.title.is_none() && self.played.about.is_empty() {
            Rc::make_mut(&mut lesson).title.clear();
        } else if is_embedded {
            lesson = Rc::new(Rc::unwrap_or_clone(lesson).with_opening());
        }
        let with_task = match parse(&self.played.text).ok() {
            Some(scenario) if scenario.task.is_some() => Some(scenario.in_edition(self.edition())),
            _ => None,
        };
        let judge = with_task.as_ref().map(Judge::new).transpose();
        let problem = judge.as_ref().err();
        let problem = problem.map(|why| t!("The task cannot begin, because its start fails: {why}.", why));
        let mut task = judge.ok().flatten().map(TaskPlayer::new);
        let begins_with_task = !shows_card || lesson.script.beats.is_empty();
        let first_task = if begins_with_task { task.take() } else { None };
        match first_task {
            Some(task) => session.play_task(task),
            None if !shows_card => session.load(lesson.script.run.clone(), 0),
            None if !is_embedded => session.play_lesson(lesson, 0),
            // The embedding page has chosen the speed.
            None => {
                session.load(lesson.script.run.clone(), 0);
                session.add_captions(lesson);
            }
        }
        let mut text =
            without_solution(with_task.as_ref().map_or(&self.played.text, |scenario| &scenario.text));
        if self.played.passes_in.is_some() {
            // Without this line, a link would open in the edition in which the scenario passes.
            text = with_edition(&text, self.edition());
        }
        session.origin.text = Some(text.into());
        session.origin.task = task.map(Box::new);
        problem
    }
}

impl StartAt {
    fn go_there(self, script: &Script, session: &mut Session) {
        let Self::Time { us, given } = self else { return };
        let end_us = script.end.at_us;
        // The time of a caption means the state at that caption, without the commands that follow it at the same time. The
        // time of the end means the end.
        let means_the_end = us > 0 && us >= end_us;
        let caption = if means_the_end { None } else { script.beats.iter().find(|beat| beat.at.at_us == us) };
        let given = given.or(caption.map(|beat| beat.at.given));
        // A task begins where its start ends, and a lesson at its first caption: this is the present moment. A link
        // to an earlier one means the beginning.
        let begins_us = if session.has_task() || session.has_lesson() { session.world().now_us() } else { 0 };
        if (begins_us..=end_us.max(begins_us) + AHEAD_US).contains(&us) {
            session.reach(us);
            if let Some(given) = given {
                session.before_commands(given);
            }
        }
    }
}
