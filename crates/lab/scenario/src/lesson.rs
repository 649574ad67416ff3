//! Lessons: turns scenarios into [`Script`]s of beats.

use std::ops::Deref;

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_i18n::wide::{columns, word_count};
use recraft_lesson::{Beat, BeatText, Layout, Lesson, Role, Script, Shown};
use recraft_sim::command::Command;

use crate::library::Entry;
use crate::model::{Instruction, Step};
use crate::player::{Report, Telling, Told};

/// The reading speed of students who also watch the stage.
const WORDS_A_MINUTE: usize = 130;
/// The time to think about a question, in seconds.
const THINKS_S: usize = 15;
/// The time for the attempts at a challenge, in seconds.
const TRIES_S: usize = 30;
/// The time for all decisions of a level, in seconds. Only its run shows how many there are.
const DECIDES_S: usize = 130;
/// How long the page plays the run between two beats, in seconds.
const PLAYS_S: usize = 5;
/// A caption with more letters than this does not fit into two large lines.
const LARGE_LETTERS_MAX: usize = 170;

/// Whether the page shows a caption in smaller letters.
#[must_use]
pub fn is_long_caption(text: &str) -> bool {
    columns(text) > LARGE_LETTERS_MAX
}

/// How many pages come before a beat, including those of side roads. `find` looks up the scenario of a side road.
pub fn pages_before<Side: Deref<Target = Entry>>(
    script: &Script,
    place: usize,
    find: impl Fn(&str) -> Option<Side>,
) -> usize {
    let with_side_road = |beat: &Beat| {
        let side = beat.side_road().and_then(|(name, _)| find(name));
        1 + side.map_or(0, |side| side.beats() - script.shared_beats(&side.lesson().script, beat.at))
    };
    script.beats.iter().take(place).map(with_side_road).sum()
}

/// Where a figure is among its author's steps, such as “3 of 5”. The opening has no number, and neither has an only step.
#[must_use]
pub fn step_count(lesson: &Lesson, place: usize) -> Option<String> {
    let opening = usize::from(lesson.has_opening);
    let count = lesson.script.beats.len() - opening;
    if place < opening || count < 2 {
        return None;
    }
    // The end keeps the last caption, and so its number.
    let number = (place + 1 - opening).min(count);
    Some(t!("{number} of {count}", number, count))
}

/// The beats of a scenario that has been played.
#[must_use]
pub fn script(report: Report) -> Script {
    let end = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    let mut beats = Vec::new();
    let mut roles = Vec::new();
    for told in report.told {
        let role = role_at(&told);
        beats.extend(beats_of(told, report.layout));
        roles.resize(beats.len(), role);
    }
    if roles.iter().all(|role| *role == Role::Usual) {
        roles.clear();
    }
    Script { beats, run: report.run, end, layout: report.layout, marks: report.marks, roles }
}

fn role_at(told: &Told) -> Role {
    match &told.what {
        _ if told.to_nobody => Role::Nobody,
        Telling::Asked(question) => question.without_logs.clone().map_or(Role::Usual, Role::WithoutLogs),
        _ => Role::Usual,
    }
}

/// The beats of a caption, question or answer. A question that contains its answer becomes two beats, so that
/// students have time to think.
fn beats_of(told: Told, usual: Layout) -> Vec<Beat> {
    let says = match told.what {
        Telling::Said { text, phrases, showing: mut shows, layout, see, button, your_move } => {
            if layout != usual {
                shows.push(Shown::Layout(layout));
            }
            vec![BeatText::Caption { text, phrases, shows, see, button, your_move }]
        }
        Telling::Asked(question) => {
            let choices = question.choices.into_iter().map(|choice| choice.text).collect();
            let because = question.because;
            let answer = question.answer.map(|text| BeatText::Answer { text, because, whys: Vec::new() });
            [BeatText::Question { text: question.text, choices, you: question.you, shows: question.shows }]
                .into_iter()
                .chain(answer)
                .collect()
        }
        Telling::Revealed { answer, because, whys } => vec![BeatText::Answer { text: answer, because, whys }],
        Telling::Expected(_) | Telling::Failed(_) => Vec::new(),
    };
    says.into_iter().map(|says| Beat { at: told.at, says }).collect()
}

/// The name of the button that goes on from a beat, unless its author has chosen one. If the clusters change next, it says so.
#[must_use]
pub fn word_for_next(lesson: &Lesson, place: usize) -> &'static str {
    match lesson.script.next_command(place) {
        Some(Command::CrashManager) => t!("Crash the manager"),
        Some(Command::RestartManager) => t!("Restart the manager"),
        // In the story of the merge, a split is only there to be refused.
        Some(Command::Split { .. }) if lesson.name != "watch-a-merge" => t!("Split it"),
        Some(Command::Merge { .. }) => t!("Merge them"),
        _ => t!("Next"),
    }
}

/// How many beats these steps have.
pub(crate) fn beats(steps: &[Step]) -> usize {
    let beats = |step: &Step| match &step.instruction {
        Instruction::Say(_) | Instruction::Reveal { .. } => 1,
        Instruction::Ask(question) => 1 + usize::from(question.answer.is_some()),
        _ => 0,
    };
    steps.iter().map(beats).sum()
}

/// About how many minutes these steps take, with the time to read, to think and to watch.
pub(crate) fn minutes(steps: &[Step]) -> u32 {
    let mut read = 0;
    let is_level = steps.iter().any(|step| matches!(step.instruction, Instruction::You { .. }));
    let mut seconds = if is_level { DECIDES_S } else { 0 };
    // Whether the run has played since the last beat. The time before the first beat does not count.
    let mut has_begun = false;
    let mut plays = false;
    for step in steps {
        let reads = match &step.instruction {
            Instruction::Say(caption) => {
                if step.challenge().is_some() {
                    seconds += TRIES_S;
                }
                word_count(&caption.text)
            }
            Instruction::Ask(question) => {
                seconds += THINKS_S;
                let choices = question.choices.iter().map(|choice| choice.text.as_str());
                choices.chain([&*question.text]).chain(question.because.as_deref()).map(word_count).sum()
            }
            Instruction::Reveal { because } => {
                because.iter().map(|reason| word_count(&reason.text)).max().unwrap_or(0)
            }
            Instruction::Name { .. } | Instruction::Expect(_) | Instruction::You { .. } => continue,
            _ => {
                plays = has_begun;
                continue;
            }
        };
        (read, has_begun) = (read + reads, true);
        seconds += if std::mem::take(&mut plays) { PLAYS_S } else { 0 };
    }
    seconds += read * 60 / WORDS_A_MINUTE;
    u32::try_from(seconds.div_ceil(60)).unwrap_or(u32::MAX).max(1)
}
