//! Carries out requests.

use recraft_protocol::edition::Edition;
use recraft_scenario::lesson::script;
use recraft_scenario::write::write_with_notes;
use recraft_scenario::{
    ScenarioError, complete, edition_note, harm, parse, parse_as_of, play_in_its_edition, with_edition,
};
use recraft_search::search_job::{Report, SearchJob};
use recraft_sim::codec;

use crate::ask::{Answer, Flaw, PlayedScenario, Request};
use crate::check::{Failings, check};
use crate::line::line;
use crate::log::read_log;
use crate::marking::mark;

/// The shortest time between two messages about the progress of a search.
pub(crate) const EVERY_MS: f64 = 150.0;

/// Carries out a request for [`Program::Page`], and calls `answer` for each answer.
pub fn serve(request: &[u8], answer: &mut dyn FnMut(&[u8])) {
    answer(&codec::write(&match codec::read_own(request) {
        Ok(Request::Check { text }) => check(&text),
        Ok(Request::Play { text, edition }) => tell(&text, edition),
        Ok(Request::Write { run, until_us, notes }) => {
            Answer::Written(write_with_notes(&run, until_us, &notes))
        }
        Ok(Request::Line { run, at, text }) => line(&run, at, &text),
        Ok(Request::Complete { before }) => Answer::Completed(complete(&before)),
        Ok(Request::Harm { run, node, right }) => Answer::Harm(harm::judge(&run, node, right)),
        _ => Answer::Misunderstood,
    }));
}

/// The same for [`Program::Logs`].
pub fn serve_logs(request: &[u8], answer: &mut dyn FnMut(&[u8])) {
    answer(&codec::write(&match codec::read_own(request) {
        Ok(Request::ReadLog { files, phrases }) => read_log(&files, &phrases),
        _ => Answer::Misunderstood,
    }));
}

/// The same for [`Program::ManyRuns`]. The clock `now_ms` only decides how often the worker reports the progress.
pub fn serve_many_runs(request: &[u8], now_ms: &dyn Fn() -> f64, answer: &mut dyn FnMut(&[u8])) {
    let mut answer = |said: Answer| answer(&codec::write(&said));
    match codec::read_own(request) {
        Ok(Request::SearchJob(search_job)) => go(&search_job, now_ms, &mut answer),
        Ok(Request::WhatIf(what_if)) => crate::what_if::serve(what_if, now_ms, &mut answer),
        Ok(Request::Mark(marking)) => answer(mark(marking).map_or_else(Answer::Failed, Answer::Marked)),
        Ok(Request::Exam(exam)) => {
            answer(crate::exam::page(&exam).map_or_else(Answer::Failed, Answer::Written));
        }
        _ => answer(Answer::Misunderstood),
    }
}

/// The program that a worker runs. Few readers need the last two, so the page loads them on request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// A copy of the page's own program. It reads and writes scenarios, and looks for the harm of an answer.
    Page,
    /// Reads the logs of other clusters.
    Logs,
    /// Searches, experiments and the marks of a class.
    ManyRuns,
}

impl Request {
    #[must_use]
    pub const fn program(&self) -> Program {
        match self {
            Self::Check { .. }
            | Self::Play { .. }
            | Self::Write { .. }
            | Self::Line { .. }
            | Self::Harm { .. }
            | Self::Complete { .. } => Program::Page,
            Self::ReadLog { .. } => Program::Logs,
            Self::SearchJob(_) | Self::WhatIf(_) | Self::Mark(_) | Self::Exam(_) => Program::ManyRuns,
        }
    }
}

fn go(search_job: &SearchJob, now_ms: &dyn Fn() -> f64, answer: &mut dyn FnMut(Answer)) {
    let mut said_ms = f64::NEG_INFINITY;
    search_job.play(&mut |report| {
        let matters = matches!(report, Report::Found { .. }) || report.is_last();
        let now_ms = now_ms();
        if matters || now_ms - said_ms >= EVERY_MS {
            said_ms = now_ms;
            answer(Answer::Report(report));
        }
    });
}

fn tell(text: &str, recorded: Option<Edition>) -> Answer {
    let scenario = match recorded.map_or_else(|| parse(text), |edition| parse_as_of(text, edition)) {
        Ok(scenario) => scenario,
        Err(errors) => return Answer::Checked(flaws(errors)),
    };
    let report = play_in_its_edition(&scenario);
    let Failings { flaws: failings, passes_in } = Failings::of(&scenario, &report);
    let is_experiment = scenario.is_experiment();
    let fell_back = report.run.setup.edition != scenario.setup.edition;
    Answer::Played(PlayedScenario {
        text: if is_experiment { with_edition(&scenario.text, Edition::LATEST) } else { text.to_owned() },
        failings,
        edition_note: if fell_back { edition_note(&scenario, &report) } else { None },
        is_experiment,
        passes_in,
        script: script(report),
        title: scenario.title,
        about: scenario.about,
        learned: scenario.learned,
    })
}

pub(crate) fn flaws(errors: Vec<ScenarioError>) -> Vec<Flaw> {
    let flaw = |error: ScenarioError| Flaw {
        line: error.line as u32,
        column: error.column as u32,
        width: error.width as u32,
        what: error.problem.to_string(),
    };
    errors.into_iter().map(flaw).collect()
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use recraft_lesson::Script;
    use recraft_protocol::mistakes::{AnyMistake, Mistake, Mistakes};
    use recraft_scenario::Completion;
    use recraft_search::explore::Shard;
    use recraft_search::explore::hunt::{Faults, Goal, Hunt};

    use super::*;
    use crate::log::LogFile;

    /// All answers to a request. Each look at the clock moves it forward by `step_ms`.
    fn ask(request: &Request, step_ms: f64) -> Vec<Answer> {
        let (clock, mut answers) = (Cell::new(0.0), Vec::new());
        let now_ms = || clock.replace(clock.get() + step_ms);
        let mut hear = |bytes: &[u8]| answers.push(codec::read_own(bytes).expect("an answer"));
        match request.program() {
            Program::Page => serve(&codec::write(request), &mut hear),
            Program::Logs => serve_logs(&codec::write(request), &mut hear),
            Program::ManyRuns => serve_many_runs(&codec::write(request), &now_ms, &mut hear),
        }
        answers
    }

    const TEXT: &str = "recraft scenario 1\ntitle \"A crash\"\nabout \"One paragraph.\"\nnodes 3\nseed 7\n\n\
                        until c1 has a leader\nlet first be the leader of c1\ncrash first\nafter 50ms\nexpect first leads\n";

    fn tale_of(text: &str) -> PlayedScenario {
        match ask(&Request::Play { text: text.to_owned(), edition: None }, 0.0).pop() {
            Some(Answer::Played(played)) => played,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_played_scenario_reports_failed_expectations() {
        let played = tale_of(TEXT);
        assert_eq!(played.title.as_deref(), Some("A crash"));
        assert_eq!(played.about, ["One paragraph."]);
        let Script { run, end, .. } = &played.script;
        assert_eq!(run.commands.len(), 1);
        assert_eq!(end.at_us, run.last_command_us() + 50_000);
        let [failing] = &played.failings[..] else { panic!("{:?}", played.failings) };
        assert_eq!((failing.line, failing.column), (11, 1));
        assert!(!failing.what.is_empty());
    }

    #[test]
    fn errors_in_a_scenario_are_reported_with_their_position() {
        let text = TEXT.replace("crash first", "crush first");
        let checked = ask(&Request::Check { text: text.clone() }, 0.0);
        let [Answer::Checked(flaws)] = &checked[..] else { panic!("{checked:?}") };
        assert_eq!((flaws[0].line, flaws[0].column, flaws[0].width), (9, 1, 5));
        assert!(flaws[0].what.contains("did you mean `crash`?"), "{}", flaws[0].what);
        assert_eq!(ask(&Request::Play { text, edition: None }, 0.0), checked, "it is not told either");
        let text = TEXT.replace("expect first leads", "expect first is down");
        assert_eq!(ask(&Request::Check { text }, 0.0), [Answer::Checked(Vec::new())]);
    }

    #[test]
    fn a_check_finds_a_line_that_fails_and_points_at_the_wrong_words() {
        let found = |lines: &str| match ask(
            &Request::Check { text: format!("recraft scenario 1\nnodes 5\n{lines}") },
            0.0,
        )
        .pop()
        {
            Some(Answer::Warned(flaws) | Answer::Checked(flaws)) => {
                flaws.iter().map(|flaw| (flaw.line, flaw.column, flaw.width)).collect::<Vec<_>>()
            }
            other => panic!("{other:?}"),
        };
        assert_eq!(found("crash n9"), [(3, 1, 1)]);
        assert_eq!(found("one of\ncrash n1\nor\ncrash n9\nend"), [(6, 1, 1)]);
        assert_eq!(found("one of\ncrash n9\nor\ncrash n1\nend"), [(4, 1, 1)]);
        let cases = "vary \"V\"\ncase \"a\" crash n1\ncase \"b\" crash n9\nend\nmeasure elections within 1s";
        assert_eq!(found(cases), [(5, 1, 1)]);
        assert_eq!(found("seed 1\none of\ncrash n1\nor\ncrash n2\nend\nexpect n1 is down"), []);
        assert_eq!(found("say \"Look\" showing n7"), [(3, 1, 1)]);
        assert_eq!(found("task \"Stop it\"\ngoal n9 is down"), [(4, 1, 1)]);
        assert_eq!(found("say “Él es {bos}.”"), [(3, 12, 5)]);
        assert_eq!(found("show only what is named\nsay \"See [it](nowhere).\""), [(4, 14, 9)]);
        assert_eq!(found("one of\ncrsh n1\nor\ncrsh n2\nend").len(), 1);
        assert_eq!(found("one of\ncrsh n1\nor\ncrash n2\nend"), [(4, 1, 4)]);
        assert_eq!(found("one of\ncrash n1\nor\ncrsh n2\nend"), [(6, 1, 4)]);
    }

    #[test]
    #[ignore = "slow"]
    fn a_check_says_where_it_has_stopped() {
        let text =
            "recraft scenario 1\nnodes 5\ncrash n9\nload 20 clients, pausing 1ms\nafter 3600s\ncrash n8"
                .into();
        let Some(Answer::Warned(flaws)) = ask(&Request::Check { text }, 0.0).pop() else {
            panic!("no warning")
        };
        assert_eq!(flaws.iter().map(|flaw| flaw.line).collect::<Vec<_>>(), [3, 5]);
        assert!(flaws[1].what.contains("only up to this line"), "{flaws:?}");
    }

    #[test]
    fn a_check_finds_a_violation_only_if_the_scenario_does_not_expect_it() {
        let text = include_str!("../../../../content/scenarios/mistakes/majority-off-by-one.scenario");
        assert_eq!(ask(&Request::Check { text: text.into() }, 0.0), [Answer::Checked(Vec::new())]);
        let text = text.replace("expect violation", "# expect violation");
        let Some(Answer::Warned(flaws)) = ask(&Request::Check { text }, 0.0).pop() else {
            panic!("no warning")
        };
        assert!(flaws[0].what.contains("is violated"), "{flaws:?}");
    }

    #[test]
    #[ignore = "slow"]
    fn a_check_finds_nothing_in_the_built_in_scenarios() {
        for entry in recraft_scenario::library::Entry::all() {
            let answers = ask(&Request::Check { text: entry.text() }, 0.0);
            assert_eq!(answers, [Answer::Checked(Vec::new())], "{}", entry.name());
        }
    }

    #[test]
    fn a_caption_is_returned_with_its_moment() {
        let played = tale_of(&TEXT.replace("crash first", "say \"It crashes.\" showing first\ncrash first"));
        let Script { run, beats, .. } = &played.script;
        let [beat] = &beats[..] else { panic!("{beats:?}") };
        assert_eq!((beat.at.at_us, beat.at.given), (run.last_command_us(), 0));
    }

    #[test]
    fn completion_suggests_the_next_word() {
        let answers = ask(&Request::Complete { before: "recraft scenario 1\nnodes 3\ncra".into() }, 0.0);
        assert_eq!(answers, [Answer::Completed(Completion { typed: 3, words: vec!["crash".into()] })]);
    }

    #[test]
    fn a_run_written_as_a_scenario_gives_the_same_run() {
        let played = tale_of(TEXT);
        let Script { run, end, .. } = &played.script;
        let request = Request::Write { run: run.clone(), until_us: end.at_us, notes: Vec::new() };
        let [Answer::Written(text)] = &ask(&request, 0.0)[..] else { panic!("not one text") };
        let again = tale_of(text);
        assert_eq!((again.script, again.failings), (played.script, Vec::new()));
    }

    fn hunt(runs: u64, mistakes: Mistakes) -> Request {
        Request::SearchJob(SearchJob::Hunt(Hunt {
            goal: Goal::AnythingWrong,
            seed: 1,
            runs,
            shard: Shard::WHOLE,
            faults: Faults::ALL,
            mistakes,
            rules: String::new(),
            extensions: None,
            replays_max: 50,
        }))
    }

    #[test]
    fn a_search_reports_its_progress_and_always_its_result() {
        let request = hunt(4, Mistakes::NONE);
        let (often, seldom) = (ask(&request, EVERY_MS), ask(&request, 0.0));
        assert!(often.len() > seldom.len(), "{} and {}", often.len(), seldom.len());
        let end = Answer::Report(Report::Nothing { all: false });
        for answers in [often, seldom] {
            assert_eq!(answers.iter().filter(|answer| answer.is_last()).collect::<Vec<_>>(), [&end]);
            assert_eq!(answers.last(), Some(&end));
        }
        let found = ask(&hunt(200, Mistakes::only(Mistake::ForgetVoteAtRestart)), 0.0);
        assert!(matches!(found.last(), Some(Answer::Report(Report::Found { last: true, .. }))), "{found:?}");
    }

    #[test]
    fn a_search_gets_the_mistakes_of_lines_4_and_6() {
        for mistake in [AnyMistake::LeadInHigherTerm, AnyMistake::AcceptLowerTerm] {
            let answers = ask(&hunt(200, Mistakes::of([mistake])), 0.0);
            let Some(Answer::Report(Report::Found { find, .. })) = answers.last() else {
                panic!("{mistake}")
            };
            assert_eq!(find.run.setup.settings.mistakes, Mistakes::of([mistake]));
        }
    }

    #[test]
    fn a_log_is_read_with_the_remembered_phrases() {
        let leaders = "000100 LEAD S1 takes the crown at T2\n000200 LEAD S2 becomes leader at T3\n";
        // Longer than any other request.
        let text = leaders.to_owned() + "000300 INFO S2 writes " + &"x".repeat(1 << 20);
        let file = LogFile { name: "run.log".into(), text };
        let read = |phrases: &str| {
            let request = Request::ReadLog { files: vec![file.clone()], phrases: phrases.into() };
            let [Answer::LogRead(read)] = &ask(&request, 0.0)[..] else { panic!("the log is not read") };
            let (report, _) = read.report().unwrap();
            (
                report.trace.elections().iter().filter(|election| election.leader.is_some()).count(),
                read.with_phrases,
            )
        };
        assert_eq!((read(""), read("takes the crown = leader")), ((1, false), (2, true)));
        let request =
            Request::ReadLog { files: vec![LogFile { text: "meow".into(), ..file }], phrases: String::new() };
        assert!(matches!(&ask(&request, 0.0)[..], [Answer::Failed(why)] if why.contains("“meow”")));
    }

    #[test]
    fn an_invalid_request_gets_an_answer() {
        for bytes in [&[][..], &[9], &[2, 200, 1]] {
            let mut answers = Vec::new();
            serve(bytes, &mut |bytes| answers.push(codec::read::<Answer>(bytes)));
            serve_logs(bytes, &mut |bytes| answers.push(codec::read::<Answer>(bytes)));
            serve_many_runs(bytes, &|| 0.0, &mut |bytes| answers.push(codec::read::<Answer>(bytes)));
            assert_eq!(answers, [const { Ok(Answer::Misunderstood) }; 3], "{bytes:?}");
        }
    }
}
