//! Reads the content of earlier hand-ins. Their answers do not record an edition.
//!
//! Version 1 has neither an id nor practice. Version 2 is version 3 without the answers of levels.

use recraft_sim::codec::{self, Unreadable};
use recraft_sim::setup::UNRECORDED_EDITION_OF_TEXTS;
use recraft_sim::{codec_of_choice, codec_of_record};

use super::{Answer, HandIn, Practised, SubmittedRun, Work};

struct HandIn1 {
    name: String,
    works: Vec<Work1>,
}

struct Work1 {
    of: String,
    answers: Vec<Answer3>,
    played: Option<SubmittedRun>,
}

struct HandIn3 {
    name: String,
    id: String,
    works: Vec<Work3>,
}

struct Work3 {
    work: Work1,
    practised: Vec<Practised3>,
}

struct Practised3 {
    template: String,
    seed: u64,
    fingerprint: u32,
    answer: Option<u32>,
}

enum Answer3 {
    Nothing,
    Choice(u32),
    Words(String),
    Decided { seed: u64, choice: u32 },
}

codec_of_record!(HandIn1 { name, works });
codec_of_record!(Work1 { of, answers, played });
codec_of_record!(HandIn3 { name, id, works });
codec_of_record!(Work3 { work, practised });
codec_of_record!(Practised3 { template, seed, fingerprint, answer });
codec_of_choice!(Answer3 { 0 => Nothing, 1 => Choice(choice), 2 => Words(words), 3 => Decided { seed, choice } });

pub(super) fn read_version_1(content: &[u8]) -> Result<HandIn, Unreadable> {
    let HandIn1 { name, works } = codec::read(content)?;
    Ok(HandIn {
        name,
        id: String::new(),
        works: works.into_iter().map(Work::from).collect(),
        ..HandIn::default()
    })
}

pub(super) fn read_version_3(content: &[u8]) -> Result<HandIn, Unreadable> {
    let HandIn3 { name, id, works } = codec::read(content)?;
    Ok(HandIn { name, id, works: works.into_iter().map(Work::from).collect(), ..HandIn::default() })
}

impl From<Work1> for Work {
    fn from(Work1 { of, answers, played }: Work1) -> Self {
        Self { of, answers: answers.into_iter().map(Answer::from).collect(), played, practised: Vec::new() }
    }
}

impl From<Work3> for Work {
    fn from(Work3 { work, practised }: Work3) -> Self {
        Self { practised: practised.into_iter().map(Practised::from).collect(), ..work.into() }
    }
}

impl From<Practised3> for Practised {
    fn from(Practised3 { template, seed, fingerprint, answer }: Practised3) -> Self {
        Self { template, seed, edition: UNRECORDED_EDITION_OF_TEXTS, fingerprint, answer }
    }
}

impl From<Answer3> for Answer {
    fn from(answer: Answer3) -> Self {
        let edition = UNRECORDED_EDITION_OF_TEXTS;
        match answer {
            Answer3::Nothing => Self::Nothing,
            Answer3::Choice(choice) => Self::Choice { choice, edition },
            Answer3::Words(words) => Self::Words(words),
            Answer3::Decided { seed, choice } => Self::Decided { seed, choice, edition },
        }
    }
}
