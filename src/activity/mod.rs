//! The activity: what is on the stage, and why. This folder does not use the browser or the page.
//!
//! - [`Activity`] says what is open. Whatever differs between a lesson, a question and a log is a `match` on it.
//! - [`Activities::open`] is the only door. An [`Opening`] has everything that it needs.
//! - What leaves the stage is [`Kept`], in one stack. All ways back lead into it: “Back to your run”, the way back from
//!   a caption's link or from a log, the browser's Back button, and a reload.
//! - The runs that the user has changed in the Sandbox also outlast the tab (`lasting`).
//! - [`Activities::take_events`] says what has happened. Progress, marks, the address and the storage listen to it.
//!
//! The door never has to ask, because it keeps what it replaces: the commands of all branches, the moment, and the reader's
//! place and answers. This needs almost no memory, so no run has to go for another one. The way back opens the texts of a
//! lesson again, and plays the run on top of them. A change of the language does the same. The price is time: a long run
//! comes back over several frames.
//!
//! # Add an activity
//!
//! Add it to [`Activity`] and [`Opening`]. The compiler makes you define how it is started, restored, stored, shared
//! and scored. Open it with `Page::open`. Add it to `WAYS` in `src/activity/tests.rs` to test it against every other
//! activity.

mod arrival;
mod lasting;
mod open;
mod opening;
mod own_name;
mod question_link;
mod stored;
#[cfg(test)]
mod tests;
mod way_back;

use recraft_lesson::Layout;
use recraft_protocol::edition::Edition;
use recraft_scenario::chapters::{ChapterWork, teaching_step};
use recraft_scenario::rulebook::LineRun;
use recraft_session::{LessonCard, RulebookPage, Session};
use recraft_share::hand_in::{Answer, Practised};
use recraft_worker::PlayedScenario;

use crate::log_session::LogSession;

pub use arrival::Arrival;
pub use open::{Activities, Opened, Visit};
pub use opening::{Opening, Setting, StartAt};
pub use own_name::OwnName;
pub use question_link::{QuestionLink, Seed};
pub use recraft_session::Event;
pub use way_back::{Kept, Returned, Shelves};

pub enum Activity {
    /// The cluster that runs by itself when the address asks for nothing.
    FirstScreen,
    /// The user's own run: from a preset, or from a link.
    Free,
    /// A run that the lab has made or found, or that is left after its captions or its task were closed.
    Example,
    /// The lesson or task of the course with this name.
    Course(String),
    /// The scenario of the library with this name.
    Library(String),
    /// A scenario from a link, a file, the editor or an embedding page.
    Written(Box<Written>),
    Practice(Question),
    /// What a student has handed in for the task with the name `of`.
    Work {
        student: String,
        of: String,
    },
    /// The log of another cluster. The session behind it is blank.
    Log(Box<LogSession>),
    Rulebook(RulebookPage),
}

#[derive(Clone)]
pub struct Written {
    pub played: PlayedScenario,
    pub asker: Asker,
}

impl Written {
    /// The edition of the protocol in which the scenario was played.
    const fn edition(&self) -> Edition {
        self.played.script.run.setup.edition
    }
}

/// Who has asked for a written scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asker {
    /// A reader, with a link or a file.
    Reader,
    /// The author, from the editor. A button leads back to it.
    Author,
    /// The page that embeds the lab.
    Host,
}

/// A practice question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// How a link names it: `03-winner-4711-e4`, or `10` in a quiz.
    pub link: String,
    pub template: String,
    pub seed: u64,
    pub fingerprint: u32,
    /// The place of the right choice.
    pub right: usize,
    /// In a quiz: how many questions come before it.
    pub in_quiz: Option<usize>,
}

impl Question {
    /// The chapter and the step that teach the answer. `None` unless it belongs to the quiz of a chapter.
    pub fn teaching_step(&self) -> Option<(u32, usize)> {
        teaching_step(&self.template, self.right)
    }

    /// The question with an answer, as a hand-in has it. `edition` is that of its run.
    pub fn answered(&self, chosen: Option<usize>, edition: Edition) -> Practised {
        let Self { template, seed, fingerprint, .. } = self.clone();
        Practised { template, seed, edition, fingerprint, answer: chosen.map(|place| place as u32) }
    }
}

/// A choice in the lesson on the stage, as a hand-in has it.
pub fn answer_of(chosen: Option<usize>, session: &Session) -> Answer {
    let edition = session.edition();
    match chosen.map(|place| place as u32) {
        None => Answer::Nothing,
        Some(choice) if session.you().is_some() => Answer::Decided { seed: session.seed(), choice, edition },
        Some(choice) => Answer::Choice { choice, edition },
    }
}

/// What a teacher gives to the students, so that each begins at the start.
#[derive(Debug, PartialEq, Eq)]
pub enum Handout<'a> {
    /// An option of the address, such as `lesson=02-leader-election`.
    Option(String),
    /// The text of a scenario, without the solution of its task, and the edition in which the teacher sees it.
    Scenario { text: &'a str, edition: Edition },
}

impl Activity {
    /// The option of an address that opens it, if there is one.
    pub fn option(&self) -> Option<String> {
        match self {
            Self::Course(name) => Some(format!("lesson={name}")),
            Self::Library(name) => Some(format!("scenario={name}")),
            Self::Practice(question) => Some(format!("practice={}", question.link)),
            Self::Rulebook(page) if page.link().is_empty() => Some("rules".into()),
            Self::Rulebook(page) => Some(format!("rules={}", page.link())),
            Self::FirstScreen
            | Self::Free
            | Self::Example
            | Self::Written(_)
            | Self::Work { .. }
            | Self::Log(_) => None,
        }
    }

    pub fn handout<'a>(&self, session: &'a Session) -> Option<Handout<'a>> {
        if let Some(work) = self.chapter_work() {
            return Some(Handout::Option(format!("chapters={}", work.chapter)));
        }
        match self {
            Self::Course(_) | Self::Practice(_) => self.option().map(Handout::Option),
            Self::Written(written) if session.has_lesson() || session.has_task() => {
                Some(Handout::Scenario { text: session.origin.text.as_deref()?, edition: written.edition() })
            }
            Self::FirstScreen
            | Self::Free
            | Self::Example
            | Self::Library(_)
            | Self::Written(_)
            | Self::Work { .. }
            | Self::Rulebook(_)
            | Self::Log(_) => None,
        }
    }

    /// The story or the quiz of a chapter, if it is one.
    pub fn chapter_work(&self) -> Option<ChapterWork> {
        match self {
            Self::Library(name) => ChapterWork::named(name),
            Self::Practice(question) => Some(ChapterWork::quiz(ChapterWork::named(&question.link)?.chapter)),
            _ => None,
        }
    }

    /// Whether it is a quiz that a teacher has set. Unlike the quiz of a chapter, it has no place on the map.
    pub fn is_teachers_quiz(&self) -> bool {
        self.question().is_some_and(|question| question.in_quiz.is_some()) && self.chapter_work().is_none()
    }

    /// The name under which the user's progress and answers count: the name in the lab, or else one with the title.
    /// The answers to a quiz count together, under its own name.
    pub fn counts_as(&self, session: &Session) -> Option<String> {
        match self {
            Self::Course(name) | Self::Library(name) => Some(name.clone()),
            Self::Written(written) => Some(OwnName::of(&session.title(), &written.played).to_string()),
            Self::FirstScreen
            | Self::Free
            | Self::Example
            | Self::Practice(_)
            | Self::Work { .. }
            | Self::Rulebook(_)
            | Self::Log(_) => None,
        }
    }

    /// Whether the reader can hand in the answers to the lesson on this card.
    pub fn takes_answers(&self, card: &LessonCard) -> bool {
        (self.name_in_course().is_some() || self.asker() == Some(Asker::Reader)) && card.questions() > 0
    }

    /// Whether the page calls it a scenario, and not a lesson.
    pub fn is_scenario(&self) -> bool {
        matches!(self, Self::Library(_) | Self::Practice(_))
            || self.asker().is_some_and(|asker| asker != Asker::Author)
    }

    /// Whether the stage shows the terms of all nodes and entries.
    pub fn needs_terms(&self, session: &Session) -> bool {
        // The quiz of a chapter is drawn as its story is.
        let is_practice = self.question().is_some_and(|question| question.teaching_step().is_none());
        is_practice || session.needs_terms()
    }

    /// The layout that its author has chosen for the present moment.
    pub fn layout(&self, session: &Session) -> Layout {
        match (session.lesson(), self) {
            // Only the ring shows the data of the nodes.
            _ if session.shows_harm_to_clients() => Layout::Ring,
            _ if session.decides_on_board() => Layout::Logs,
            (Some(card), _) => card.lesson.script.layout_at(card.place),
            (None, Self::Written(written)) => written.played.script.layout,
            (None, Self::Log(shown)) if shown.log.trace.only_messages => Layout::Logs,
            _ if session.starts_with_leader() => Layout::Logs,
            _ => Layout::Ring,
        }
    }

    /// Whether a practice question is open, or the user must decide for a node. Then the page must not say what follows from the state of the nodes.
    pub fn hides_the_answer(&self, session: &Session) -> bool {
        session.sees_only_own_node()
            || (self.question().is_some() && session.lesson().is_some_and(|card| card.is_open()))
    }

    /// Whether it is the lesson or the scenario of the library with this name.
    pub fn has_name(&self, name: &str) -> bool {
        matches!(self, Self::Course(own) | Self::Library(own) if own == name)
    }

    pub fn name_in_course(&self) -> Option<&str> {
        if let Self::Course(name) = self { Some(name) } else { None }
    }

    pub const fn question(&self) -> Option<&Question> {
        if let Self::Practice(question) = self { Some(question) } else { None }
    }

    pub fn asker(&self) -> Option<Asker> {
        if let Self::Written(written) = self { Some(written.asker) } else { None }
    }

    /// The student whose work this is.
    pub fn student(&self) -> Option<&str> {
        if let Self::Work { student, .. } = self { Some(student) } else { None }
    }

    pub fn log(&self) -> Option<&LogSession> {
        if let Self::Log(log) = self { Some(log) } else { None }
    }

    /// Whether it is a simulated run. Otherwise it is a log, which can only be watched, and is not stored.
    pub const fn has_run(&self) -> bool {
        !matches!(self, Self::Log(_))
    }

    pub const fn rulebook(&self) -> Option<RulebookPage> {
        if let Self::Rulebook(page) = self { Some(*page) } else { None }
    }

    /// Whether it needs the lessons, tasks and questions.
    pub const fn needs_course(&self) -> bool {
        matches!(self, Self::Course(_) | Self::Practice(_) | Self::Work { .. })
    }

    /// Whether it needs the texts that the page loads on request.
    pub fn needs_library(&self) -> bool {
        match self {
            Self::Rulebook(page) => page.run().is_some(),
            Self::Library(name) => LineRun::named(name).is_some(),
            _ => self.needs_course(),
        }
    }

    /// Whether the user would miss this run. Only their own run has a seed that they may never find again.
    fn has_work(&self, session: &Session) -> bool {
        match self {
            Self::FirstScreen | Self::Rulebook(_) => false,
            Self::Free => session.is_changed() || session.is_played(),
            _ => session.is_changed(),
        }
    }

    /// Whether `next` is only another one of the same: the next question, or the next version of a text. Then it is no step
    /// for the browser's Back button.
    fn is_renewed_by(&self, next: &Self) -> bool {
        match (self, next) {
            (Self::Free, Self::Free | Self::FirstScreen) | (Self::Example, Self::Example) => true,
            // Only a link leads to a teacher's quiz, so other questions must not replace it.
            (Self::Practice(old), Self::Practice(new)) => !self.is_teachers_quiz() || old.link == new.link,
            (Self::Written(old), Self::Written(new)) => [old.asker, new.asker] == [Asker::Author; 2],
            (Self::Course(old), Self::Course(new)) | (Self::Library(old), Self::Library(new)) => old == new,
            // Back leads from the run of any line to the list alone.
            (Self::Rulebook(old), Self::Rulebook(new)) => !old.beside.is_of_part() || new.beside.is_of_part(),
            _ => false,
        }
    }
}
