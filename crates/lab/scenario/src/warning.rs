//! What is probably wrong in a scenario that can still be played: a start state that no cluster can reach, a name
//! in braces that no line gives, and a link or a button that leads nowhere.

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_lesson::{Link, link_targets, named_by_link};
use recraft_protocol::table::SmallSet;

use crate::error::most_similar;
use crate::library::{Entry, Shelf};
use crate::model::{Instruction, Move, RIGHT, Step, WRONG};
use crate::task::Task;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// Counted from 1.
    pub line: usize,
    pub what: String,
    /// The wrong words, as the line has them. `None` if the warning is about the whole line.
    pub words: Option<String>,
}

impl Warning {
    #[must_use]
    pub const fn new(line: usize, what: String) -> Self {
        Self { line, what, words: None }
    }
}

/// The names in braces that no earlier line gives. Readers would see them as they are.
pub(crate) fn of_names(steps: &[Step]) -> Vec<Warning> {
    let mut given = Vec::new();
    let mut warnings = Vec::new();
    for Step { line, instruction } in steps {
        match instruction {
            Instruction::Name { name, .. } => given.push(name.as_str()),
            Instruction::Ask(question) if question.choices.iter().any(|choice| choice.among.is_some()) => {
                given.extend([RIGHT, WRONG]);
            }
            _ => {}
        }
        let texts = texts_of(instruction);
        for name in texts.into_iter().flat_map(|text| in_braces(text)).filter(|name| !given.contains(name)) {
            let what = t!("no line before this one gives the name `{name}`. Add `let {name} be …`", name);
            let warning = Warning { line: *line, what, words: Some(format!("{{{name}}}")) };
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
    }
    warnings
}

/// The links that readers would see with their brackets. Only a scenario that shows what it names is asked: in older ones,
/// brackets are text.
pub(crate) fn of_links(steps: &[Step]) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for Step { line, instruction } in steps {
        let mut targets = texts_of(instruction).into_iter().flat_map(|text| link_targets(text));
        let at_link = |target, what| Warning { line: *line, what, words: Some(format!("({target})")) };
        if let Instruction::Say(_) = instruction {
            for target in targets {
                // A name in braces becomes a node only during the run.
                if named_by_link(target).is_none() && in_braces(target).next().is_none() {
                    let what = t!(
                        "the link to `{target}` names nothing on the stage. Write a target such as `n1`, `J`, `entry 2` or `votes`",
                        target
                    );
                    warnings.push(at_link(target, what));
                }
            }
        } else if let Some(target) = targets.next() {
            warnings.push(at_link(target, t!("links work only in `say`. Remove the brackets").to_owned()));
        }
    }
    warnings
}

/// The buttons that would open a scenario or a lesson that the lab does not have.
pub(crate) fn of_buttons(steps: &[Step]) -> Vec<Warning> {
    let mut seen_lines = SmallSet::default();
    let mut warnings = Vec::new();
    for Step { line, instruction } in steps {
        let Instruction::Say(caption) = instruction else { continue };
        // `repeat` makes several steps of one line.
        if seen_lines.insert(*line) {
            warnings.extend(caption.see.iter().filter_map(|link| of_button(link, *line)));
        }
    }
    warnings
}

fn of_button(link: &Link, line: usize) -> Option<Warning> {
    let (name, can_open): (&str, fn(&Entry) -> bool) = match link {
        Link::Scenario(name) => (name, |entry| entry.shelf().is_some() || entry.line_run().is_some()),
        Link::SideRoad { name, .. } => (name, |entry| entry.shelf().is_some()),
        // The stories for a first visit are on the map of the course, too.
        Link::Lesson(name) => (name, |entry| entry.part().is_some() || entry.shelf() == Some(Shelf::Start)),
        // The grammar has checked these.
        Link::View(_) | Link::Source { .. } => return None,
    };
    let entries = Entry::all_without_texts();
    let known = || entries.iter().filter(|entry| can_open(entry)).map(Entry::name);
    if known().any(|known| known == name) {
        return None;
    }
    let what = if matches!(link, Link::Lesson(_)) {
        t!("the course has no lesson `{name}`, so this button opens nothing.", name)
    } else {
        t!("the library has no scenario `{name}`, so this button opens nothing.", name)
    };
    let of_other_kind = entries.iter().find(|entry| entry.name() == name).and_then(|entry| match link {
        Link::Scenario(_) if entry.part().is_some() => Some(format!("lesson {name}")),
        Link::Lesson(_) if entry.shelf().is_some() => Some(format!("scenario {name}")),
        _ => None,
    });
    let advice = match of_other_kind.as_deref().or_else(|| most_similar(name, known())) {
        Some(meant) => t!("Did you mean `{meant}`?", meant),
        None => t!("Remove it, or choose one that the page offers.").to_owned(),
    };
    Some(Warning { line, what: two_sentences(what, advice), words: Some(name.into()) })
}

/// The texts that readers see.
fn texts_of(instruction: &Instruction) -> Vec<&String> {
    match instruction {
        Instruction::Say(caption) => {
            let mut texts = vec![&caption.text];
            if let Some(Move::Challenge(lines)) = &caption.your_move {
                let Task { goals, never, hints, .. } = &lines.task;
                for goal in goals.iter().chain(never) {
                    texts.push(&goal.text);
                    texts.extend(&goal.otherwise);
                }
                texts.extend(hints.iter().chain(&lines.learned));
            }
            texts
        }
        Instruction::Ask(question) => {
            let choices = question.choices.iter().map(|choice| &choice.text);
            choices.chain([&question.text]).chain(&question.because).collect()
        }
        Instruction::Reveal { because } => because.iter().map(|reason| &reason.text).collect(),
        _ => Vec::new(),
    }
}

/// The words in braces. `{n1}` and `{a, b}` are sets, not names.
fn in_braces(text: &str) -> impl Iterator<Item = &str> {
    let is_name = |word: &&str| {
        let is_id = word.get(1..).is_some_and(|number| number.parse::<u32>().is_ok());
        word.starts_with(char::is_alphabetic)
            && word.chars().all(|c| c.is_alphanumeric() || "-_".contains(c))
            && !is_id
    };
    text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0)).filter(is_name)
}
