//! What is probably wrong in a scenario that can still be played: a start state that no cluster can reach, and a name
//! in braces that no line gives.

use recraft_words::t;

use crate::model::{Instruction, RIGHT, Step, WRONG};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// Counted from 1.
    pub line: usize,
    pub what: String,
}

/// The names in braces that no earlier line gives. Readers would see them as they are.
pub(crate) fn of_names(steps: &[Step]) -> Vec<Warning> {
    let mut given = Vec::new();
    let mut warnings = Vec::new();
    for Step { line, instruction } in steps {
        let texts: Vec<&String> = match instruction {
            Instruction::Name { name, .. } => {
                given.push(name.as_str());
                continue;
            }
            Instruction::Say(caption) => vec![&caption.text],
            Instruction::Ask(question) => {
                if question.choices.iter().any(|choice| choice.among.is_some()) {
                    given.extend([RIGHT, WRONG]);
                }
                let choices = question.choices.iter().map(|choice| &choice.text);
                choices.chain([&question.text]).chain(&question.because).collect()
            }
            Instruction::Reveal { because } => because.iter().collect(),
            _ => continue,
        };
        for name in texts.into_iter().flat_map(|text| in_braces(text)).filter(|name| !given.contains(name)) {
            let what = t!("no line before this one gives the name `{name}`. Add `let {name} be …`", name);
            let warning = Warning { line: *line, what };
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
    }
    warnings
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
