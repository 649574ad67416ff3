//! Opens scenarios: those of the library and of the course, and those from links, files, the editor and embedding
//! pages. All of them get onto the stage by [`Page::open_run`].

use std::rc::Rc;

use recraft_history::Moment;
use recraft_history::lesson::{Beat, Lesson, Says};
use recraft_script::library::Entry;
use recraft_script::parse;
use recraft_script::task::Judge;
use recraft_words::t;
use recraft_worker::PlayedScenario;

use crate::msg::StartAt;
use crate::session::{Session, TaskOrigin, TaskPlayer};

use super::Page;
use super::library::scenario;

/// The button of a lesson that goes on.
pub const FORWARD: &str = "lesson-next";
/// A moment can be this much later than the end of its scenario, in microseconds.
const AHEAD_US: u64 = 60_000_000;

/// Who has asked for a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asker {
    /// A reader, with a link or a file.
    Reader,
    /// The author, from the editor. A button leads back to it.
    Author,
    /// The page that embeds the lab.
    Host,
}

impl Page {
    /// Opens a scenario of the library at its beginning. Returns whether there is one with this name.
    pub fn open_library(&mut self, name: &str) -> bool {
        let Some(entry) = scenario(name) else { return false };
        let captions = self.captions_of(&entry);
        self.open_run(Some(entry.title().into()), |session| {
            session.load(entry.run().clone(), 0);
            captions.into_iter().for_each(|captions| session.add_captions(captions));
        });
        self.places.open(None);
        true
    }

    /// The captions of a library scenario, if it has any and the page shows them.
    pub fn captions_of(&self, entry: &Entry) -> Option<Rc<Lesson>> {
        let lesson = (entry.beats() > 0 && self.shows_captions()).then(|| entry.lesson().clone());
        if self.embedded.is_some() { lesson.map(with_opening) } else { lesson }
    }

    fn shows_captions(&self) -> bool {
        self.embedded.as_ref().is_none_or(|embed| embed.shows("caption"))
    }

    /// Opens a lesson of the course at this beat, or a task of the course.
    pub fn open_lesson(&mut self, entry: &Entry, place: usize) {
        let has_task = entry.scenario().task.is_some();
        let Ok(task) = has_task.then(|| TaskPlayer::of_course(entry)).transpose() else {
            return self.refuse(t!("This task cannot begin. Reload the page, and try again."));
        };
        let has_captions = entry.beats() > 0;
        self.open_run(Some(entry.title().into()), |session| match task {
            Some(task) if !has_captions => session.play_task(task),
            task => {
                session.play_lesson(entry.lesson().clone(), place);
                session.origin.task = task.map(Box::new);
            }
        });
        self.places.open(None);
        self.places.focus(if has_captions { FORWARD } else { "play" });
    }

    /// Whether students can hand in their work on what is on the stage.
    pub fn sets_work(&self) -> bool {
        let session = &self.session;
        session.has_task()
            || session.origin.task.is_some()
            || session.lesson().is_some_and(|card| card.can_be_handed_in())
    }

    /// Opens a practice question at this beat. `text` is its scenario.
    pub fn open_question(&mut self, question: Lesson, text: String, place: usize) {
        self.open_run(Some(question.title.as_str().into()), |session| {
            session.play_lesson(Rc::new(question), place);
            session.origin.text = Some(text.into());
        });
        self.places.open(None);
        self.places.focus(FORWARD);
    }

    /// Opens a scenario with everything that its author has written.
    pub fn open_scenario(&mut self, played: PlayedScenario, asker: Asker, start: StartAt) {
        let mut lesson = lesson(&played, asker);
        let end_us = lesson.script.end.at_us;
        let start = at_first_caption(start, &lesson);
        let is_embedded = self.embedded.is_some();
        // Authors always get the card, because it has the way back to the editor.
        let shows_captions =
            (asker == Asker::Author || !lesson.script.beats.is_empty()) && self.shows_captions();
        let title = Some(Rc::from(lesson.title.as_str()));
        if is_embedded && played.title.is_none() && played.about.is_empty() {
            Rc::make_mut(&mut lesson).title.clear();
        } else if is_embedded {
            lesson = with_opening(lesson);
        }
        let TaskOf { mut task, text, problem } = TaskOf::scenario(&played.text, asker);
        let has_captions = shows_captions && !lesson.script.beats.is_empty();
        let open = |session: &mut Session| {
            match task.take_if(|_| !has_captions) {
                Some(task) => session.play_task(task),
                None if !shows_captions => session.load(lesson.script.run.clone(), 0),
                None if !is_embedded => session.play_lesson(lesson, 0),
                // The embedding page has chosen the speed.
                None => {
                    session.load(lesson.script.run.clone(), 0);
                    session.add_captions(lesson);
                }
            }
            session.origin.text = Some(text.into());
            session.origin.task = task.map(Box::new);
            // A task begins where its start ends, and a lesson at its first caption: this is the present moment. A link
            // to an earlier one means the beginning.
            let begins_us =
                if session.has_task() || session.has_lesson() { session.world().now_us() } else { 0 };
            if let StartAt::Time { us, given } = start
                && (begins_us..=end_us.max(begins_us) + AHEAD_US).contains(&us)
            {
                session.reach(us);
                given.into_iter().for_each(|given| session.before_commands(given));
            }
        };
        if asker == Asker::Reader {
            self.make_way(title, open);
        } else {
            self.open_run(title, open);
        }
        let was_in_dialog = self.places.dialog.is_some();
        self.places.open(None);
        if was_in_dialog && has_captions && !is_embedded {
            self.places.focus(FORWARD);
        }
        problem.into_iter().for_each(|problem| self.complain(problem));
        if let Some(first) = played.failings.first().filter(|_| !is_embedded) {
            self.complain(t!(
                "The run did not go as the lesson expects. Line {line}: {what}.",
                line = first.line,
                what = first.what
            ));
        }
        self.flaws = played.failings;
    }
}

/// The time of a caption means the state at that caption, without the commands that follow it at the same time. The time of
/// the end means the end.
fn at_first_caption(start: StartAt, lesson: &Lesson) -> StartAt {
    match start {
        StartAt::Time { us, given: None } if us == 0 || us < lesson.script.end.at_us => {
            let first = lesson.script.beats.iter().find(|beat| beat.at.at_us == us);
            StartAt::Time { us, given: first.map(|beat| beat.at.given) }
        }
        other => other,
    }
}

/// The task at the end of a scenario.
struct TaskOf {
    /// `None` if the scenario has no task, or if its start fails.
    task: Option<TaskPlayer>,
    /// The scenario without the solution of the task.
    text: String,
    problem: Option<String>,
}

impl TaskOf {
    fn scenario(text: &str, asker: Asker) -> Self {
        let none = Self { task: None, text: text.to_owned(), problem: None };
        let Ok(scenario) = parse(text) else { return none };
        if scenario.task.is_none() {
            return none;
        }
        let origin = if asker == Asker::Author { TaskOrigin::Author } else { TaskOrigin::Shared };
        let text = scenario.without_solution();
        match Judge::new(&scenario) {
            Ok(judge) => Self { task: Some(TaskPlayer::new(origin, judge)), text, problem: None },
            Err(why) => {
                let problem = t!("The task cannot begin, because its start fails: {why}.", why);
                Self { task: None, text, problem: Some(problem) }
            }
        }
    }
}

/// The lesson of a played scenario. Only lessons of their author have no name.
pub fn lesson(played: &PlayedScenario, asker: Asker) -> Rc<Lesson> {
    let (name, untitled) = match asker {
        Asker::Reader => ("shared", t!("A scenario")),
        Asker::Author => ("", t!("Untitled lesson")),
        Asker::Host => ("embedded", t!("A scenario")),
    };
    Rc::new(Lesson {
        name: name.into(),
        part: None,
        title: played.title.clone().unwrap_or_else(|| untitled.into()),
        about: played.about.join(" "),
        learned: played.learned.clone(),
        script: played.script.clone(),
    })
}

/// If the first caption comes later, adds one with the title at the beginning. So the reader also sees what
/// happens before the first caption.
fn with_opening(mut lesson: Rc<Lesson>) -> Rc<Lesson> {
    if lesson.script.beats.first().is_some_and(|beat| beat.at.at_us > 0) {
        let lesson = Rc::make_mut(&mut lesson);
        let text = if lesson.about.is_empty() { lesson.title.clone() } else { lesson.about.clone() };
        let says = Says::Caption { text, shows: Vec::new(), see: Vec::new() };
        lesson.script.beats.insert(0, Beat { at: Moment { at_us: 0, given: 0 }, says });
    }
    lesson
}
