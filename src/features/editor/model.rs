//! A scenario that the user writes in the page.
//!
//! Playing a scenario can take long. So a worker finds errors, suggests how to continue a line, and plays
//! the scenario. This module stores the text and the results, and turns a scenario into a lesson.

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::with_edition;
use recraft_worker::{Completion, Flaw};

use crate::keep::TypedText;
use crate::ui::words::file_part;

/// The text in the editor when the user starts a new scenario.
pub fn blank() -> String {
    let started = t!("Three nodes have just started.");
    let leads = t!("One of them is the leader.");
    let another = t!("Will there be a new leader?");
    let (yes, no) = (t!(in "answer": "Yes"), t!(in "answer": "No"));
    let why = t!("Two of three nodes are a majority.");
    format!(
        r#"recraft scenario 1
{}
nodes 3

say "{started}" showing c1
until c1 has a leader
let boss be the leader of c1
say "{leads}" showing boss
crash boss
ask "{another}" choices "{yes}" when c1 has a leader | "{no}" when c1 has no leader
after 1s
reveal because "{why}"
"#,
        head()
    )
}

/// The text in the editor when the user starts a new task.
pub fn blank_task() -> String {
    let title = t!("My task");
    let about = t!("What the task is about, in one sentence.");
    let text = t!("Stop the cluster: crash nodes until it has no leader.");
    let goal = t!("The cluster has no leader");
    let hint = t!("How many nodes must vote for a leader?");
    format!(
        r#"recraft scenario 1
title "{title}"
about "{about}"
nodes 5
until c1 has a leader

task "{text}"
allow crash, restart
at most 3 actions
goal "{goal}" when c1 has no leader for 2s
hint "{hint}"

solution
crash n1
crash n2
crash n3
after 3s
"#
    )
}

/// The first lines of a lesson. The author replaces their texts.
fn head() -> String {
    let title = t!("My lesson");
    let about = t!("What the lesson is about, in one sentence.");
    format!(
        "title \"{title}\"\nabout \"{about}\"\nlearned \"{}\"\n",
        t!("What students know after the lesson.")
    )
}

/// The longest scenario that the editor accepts, in bytes.
pub const BYTES_MAX: usize = 200_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Diagnosis {
    #[default]
    Unknown,
    Fine,
    /// The scenario can be played, but something in it is probably wrong.
    Warned(Vec<Flaw>),
    /// The text contains errors, or an expectation of the scenario was not met.
    Flawed(Vec<Flaw>),
    /// The text could not be checked, for this reason.
    Unseen(String),
}

/// The text in the editor, and what is known about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Writing {
    pub text: TypedText,
    pub diagnosis: Diagnosis,
    /// Whether a link to this text was just copied.
    pub is_copied: bool,
    /// The suggestions at the caret.
    pub offered: Completion,
}

impl Writing {
    /// Whether an error is in this line.
    pub fn is_flawed(&self, line: u32) -> bool {
        matches!(&self.diagnosis, Diagnosis::Flawed(flaws) if flaws.iter().any(|flaw| flaw.line == line))
    }

    /// The text for a file or a link. It names its edition, so that it plays in the same way in a later lab.
    pub fn to_export(&self) -> String {
        with_edition(self.text.as_str(), Edition::LATEST)
    }

    pub fn lines(&self) -> u32 {
        self.text.as_str().matches('\n').count() as u32 + 1
    }

    /// The file name: the title in small letters, with hyphens.
    pub fn file_name(&self) -> String {
        let title =
            self.text.as_str().lines().find_map(|line| line.strip_prefix("title \"")?.split('"').next());
        let name = file_part(title.unwrap_or_default());
        format!("{}.scenario", if name.is_empty() { "lesson" } else { &name })
    }
}

/// Adds the first lines of a lesson to a written run.
pub fn with_head(written: &str) -> String {
    written.replacen('\n', &format!("\n{}", head()), 1)
}

#[cfg(test)]
mod tests {
    use recraft_session::{Action, LessonStep, Preset, Session};
    use recraft_sim::codec;
    use recraft_worker::{Answer, PlayedScenario, Request, serve};

    use super::*;
    use crate::activity::{Asker, Written};

    fn ask(request: &Request) -> Answer {
        let mut answers = Vec::new();
        serve(&codec::write(request), &mut |bytes| {
            answers.push(codec::read(bytes).expect("an answer"));
        });
        answers.pop().expect("an answer")
    }

    fn tale_of(text: &str) -> PlayedScenario {
        match ask(&Request::Play { text: text.into(), edition: None }) {
            Answer::Played(played) => played,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_lesson_template_can_be_played_to_its_end() {
        let played = tale_of(&blank());
        assert!(played.failings.is_empty(), "{:?}", played.failings);
        let lesson = std::rc::Rc::new(Written { played, asker: Asker::Author }.lesson());
        let mut session = Session::new(Preset::Five, 1);
        session.play_lesson(lesson.clone(), 0);
        for _ in 0..lesson.script.beats.len() {
            session.act(Action::Lesson(LessonStep::Next));
            while session.playback().is_moving() {
                session.advance(16.0);
            }
        }
        assert_eq!(session.lesson().map(|card| card.place), Some(lesson.script.beats.len()));
    }

    #[test]
    fn the_task_template_can_be_solved_as_it_says() {
        let played = tale_of(&blank_task());
        assert!(played.failings.is_empty(), "{:?}", played.failings);
        let flawed = tale_of(&blank_task().replace("crash n3\n", ""));
        let [failing] = &flawed.failings[..] else { panic!("{:?}", flawed.failings) };
        assert_eq!(failing.line, 13, "{}", failing.what);
    }

    #[test]
    fn a_recorded_run_becomes_a_lesson_with_captions() {
        let mut session = Session::new(Preset::Three, 4);
        session.act(Action::TogglePlay);
        while session.world().now_us() < 700_000 {
            session.advance(50.0);
        }
        session.act(Action::Do(recraft_sim::command::Command::Crash {
            node: recraft_protocol::types::NodeId(2),
        }));
        while session.world().now_us() < 900_000 {
            session.advance(50.0);
        }
        let (run, until_us) = (session.run(), session.world().now_us());
        let notes = [run.commands[0].at_us, until_us]
            .map(|at_us| recraft_history::Note { id: 0, at_us, commands_before: 1, text: "Look".into() })
            .into();
        let Answer::Written(written) = ask(&Request::Write { run: run.clone(), until_us, notes }) else {
            panic!("not written")
        };
        let script = tale_of(&with_head(&written)).script;
        assert_eq!((&script.run, script.end.at_us), (&run, until_us));
        let moments: Vec<u64> = script.beats.iter().map(|beat| beat.at.at_us).collect();
        assert_eq!(moments, [run.commands[0].at_us, until_us]);
        assert_eq!(script.beats[0].at.given, 1, "a note shows what its author saw");
    }

    #[test]
    fn the_file_name_comes_from_the_lesson_title() {
        let named = |title: &str| {
            let mut writing = Writing::default();
            writing.text.show(format!("recraft scenario 1\ntitle \"{title}\""));
            writing.file_name()
        };
        assert_eq!(named("Who leads? (1)"), "who-leads-1.scenario");
        assert_eq!(
            (named("!"), Writing::default().file_name()),
            ("lesson.scenario".into(), "lesson.scenario".into())
        );
    }
}
