//! The name under which the browser stores the work on a teacher's own text.
//!
//! Many texts have the same title, such as the one that the editor suggests. So the name also says which task and which questions
//! the text has. Other changes, such as a corrected caption, keep the name.

use std::fmt;
use std::hash::Hasher;

use recraft_sim::codec::write_run;
use recraft_sim::hash::StableHasher;
use recraft_worker::PlayedScenario;

/// No title has this character.
const SEPARATOR: char = '\u{1f}';

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnName<'a> {
    /// What the teacher finds in a hand-in.
    pub title: &'a str,
    /// A hash of the start and the goals of its task.
    pub task: Option<u32>,
    /// The [fingerprint](recraft_lesson::Script::fingerprint) of its questions.
    pub questions: Option<u32>,
}

impl<'a> OwnName<'a> {
    pub fn of(title: &'a str, PlayedScenario { text, script, .. }: &PlayedScenario) -> Self {
        let goals = text.lines().filter(|line| line.trim_start().to_lowercase().starts_with("goal"));
        let conditions: Vec<&str> = goals.filter_map(|goal| goal.rsplit('"').next()).collect();
        let task = (!conditions.is_empty()).then(|| {
            let mut hasher = StableHasher::default();
            hasher.write(&write_run(&script.run));
            hasher.write(conditions.concat().as_bytes());
            hasher.finish() as u32
        });
        Self { title, task, questions: script.fingerprint(text) }
    }

    /// Any other name in the storage is read as a title without hashes.
    pub fn read(stored: &'a str) -> Self {
        let mut parts = stored.split(SEPARATOR);
        let title = parts.next().unwrap_or_default();
        let mut hash = || parts.next()?.parse().ok();
        Self { title, task: hash(), questions: hash() }
    }
}

impl fmt::Display for OwnName<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [task, questions] =
            [self.task, self.questions].map(|hash| hash.map_or_default(|hash| hash.to_string()));
        write!(f, "{}{SEPARATOR}{task}{SEPARATOR}{questions}", self.title)
    }
}
