//! Plays the runs of all students again, and makes their practice questions again.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use recraft_scenario::practice::again;
use recraft_scenario::task::{GRACE_US, Judge, Verdict};
use recraft_share::hand_in::{Practised, SubmittedRun};
use recraft_sim::command::TimedCommand;
use recraft_sim::run::Run;

use crate::course::Chosen;
use crate::{Course, Host, tally};

/// Later parts of a run do not count: one hour of simulated time.
const LASTS_US_MAX: u64 = 3_600_000_000;
/// A run can have so many events. An hour with ten nodes has fewer, and playing them takes seconds.
pub const EVENTS_MAX: u32 = 5_000_000;
/// The judge looks at a run in such steps of simulated time. So it can stop early.
const STEP_US: u64 = 1_000_000;

/// Something that must be judged.
pub(crate) struct Job {
    pub(crate) student: usize,
    /// The number of the hand-in among those of the student.
    pub(crate) hand_in: usize,
    pub(crate) assignment: usize,
    pub(crate) done: Done,
}

/// What a student has done.
pub(crate) enum Done {
    Run(Box<SubmittedRun>),
    Quiz(Vec<Practised>),
}

#[derive(Clone)]
pub(crate) enum Judged {
    /// The assignment has no task, or the host stopped the work.
    Nothing,
    /// The run has too many events.
    Endless,
    Run(Verdict),
    /// The answers, and how many of them belong to questions that the quiz does not have.
    Quiz {
        foreign: usize,
        chosen: Vec<Option<Chosen>>,
    },
}

pub(crate) fn judge_all(course: &Course, jobs: &[Job], host: Host) -> Vec<Judged> {
    let next = AtomicUsize::new(0);
    let done = AtomicUsize::new(0);
    let verdicts = Mutex::new(vec![Judged::Nothing; jobs.len()]);
    let work = || {
        // Each thread takes the next job that no other one has taken.
        while !(host.stops)() {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let Some(job) = jobs.get(number) else { break };
            let assignment = &course[job.assignment];
            let verdict = match (&job.done, &assignment.judge) {
                (Done::Run(played), Some(judge)) => judge_run(judge, played, host),
                (Done::Run(_), None) => Judged::Nothing,
                (Done::Quiz(answers), _) => judge_quiz(&assignment.templates, answers),
            };
            if let Ok(mut verdicts) = verdicts.lock() {
                verdicts[number] = verdict;
            }
            (host.tells)(done.fetch_add(1, Ordering::Relaxed) + 1, jobs.len());
        }
    };
    match host.threads.min(jobs.len()) {
        #[cfg(not(target_family = "wasm"))]
        threads @ 2.. => std::thread::scope(|scope| {
            for _ in 0..threads {
                scope.spawn(work);
            }
        }),
        _ => work(),
    }
    verdicts.into_inner().unwrap_or_default()
}

/// Judges the answers to a quiz. An answer counts only for a question of the kind that the quiz has at this place, and only once.
fn judge_quiz(templates: &[(String, String)], answers: &[Practised]) -> Judged {
    let mut foreign = 0;
    let mut chosen = vec![None; templates.len()];
    for (place, ((name, template), own)) in templates.iter().zip(answers).enumerate() {
        let is_new = answers[..place].iter().all(|other| (&other.template, other.seed) != (name, own.seed));
        let counts = is_new && own.template == *name;
        let question = if counts { again(template, own.seed, own.edition) } else { None };
        match question.filter(|question| question.fingerprint() == own.fingerprint) {
            Some(question) => {
                let is_right = own.answer == Some(question.right as u32);
                let choice = own.answer.and_then(|answer| question.choices.get(answer as usize));
                // Skipping is final, so another hand-in cannot fill this gap.
                let text =
                    choice.map_or(tally::no_answer().into(), |choice| tally::of_quiz(choice, is_right));
                chosen[place] = Some(Chosen { text, is_right });
            }
            None => foreign += 1,
        }
    }
    Judged::Quiz { foreign, chosen }
}

/// Judges one run. It ends when the task is solved, or when nothing can solve it any more.
fn judge_run(judge: &Judge, SubmittedRun { run, at }: &SubmittedRun, host: Host) -> Judged {
    let of_edition = judge.of_other_edition(run.setup.edition);
    let judge = of_edition.as_ref().unwrap_or(judge);
    let end_us = (at.at_us + GRACE_US).min(LASTS_US_MAX);
    // Commands after the last moment were undone.
    let is_given = |timed: &&TimedCommand| timed.at_us <= at.at_us;
    let commands = run.commands.iter().take(at.given).take_while(is_given).cloned().collect();
    // Marks have the numbers of the nodes, however the run was handed in.
    let mut history = judge.watch(Run { setup: run.setup.clone(), commands }.without_names());
    let begun = history.world().statistics().events;
    let mut now_us = judge.begins().at_us.min(end_us);
    loop {
        history.play_to(now_us);
        let verdict = judge.verdict(&history);
        if verdict.is_solved() || !verdict.faults.is_empty() || now_us >= end_us {
            return Judged::Run(verdict);
        }
        if history.world().statistics().events - begun > u64::from(EVENTS_MAX) {
            return Judged::Endless;
        }
        if (host.stops)() {
            return Judged::Nothing;
        }
        now_us = (now_us + STEP_US).min(end_us);
    }
}
