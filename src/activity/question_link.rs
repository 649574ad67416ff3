//! How an address names one question: `03-winner-4711-e4` has the kind, the seed and the edition of the protocol. In
//! `03-winner-r4711-e4`, it is the seed of the question's run.

use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::{Question, again, question};
use recraft_scenario::with_edition;
use recraft_sim::setup::UNRECORDED_EDITION_OF_TEXTS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuestionLink<'a> {
    pub kind: &'a str,
    pub seed: Seed,
    pub edition: Edition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seed {
    /// The seed with which the template looks for a suitable run.
    OfSearch(u64),
    /// The seed of the run that it has found. A quiz keeps only this one.
    OfRun(u64),
}

impl Seed {
    fn read(text: &str) -> Option<Self> {
        match text.strip_prefix('r') {
            Some(number) => number.parse().ok().map(Self::OfRun),
            None => text.parse().ok().map(Self::OfSearch),
        }
    }
}

impl<'a> QuestionLink<'a> {
    pub fn read(link: &'a str) -> Option<Self> {
        let (rest, last) = link.rsplit_once('-')?;
        let Some(edition) = last.strip_prefix('e') else {
            return Some(Self { kind: rest, seed: Seed::read(last)?, edition: UNRECORDED_EDITION_OF_TEXTS });
        };
        let edition = Edition::try_from(edition.parse::<u32>().ok()?).ok()?;
        let (kind, seed) = rest.rsplit_once('-')?;
        Some(Self { kind, seed: Seed::read(seed)?, edition })
    }

    pub fn write(&self) -> String {
        let Self { kind, seed, edition } = *self;
        let seed = match seed {
            Seed::OfSearch(seed) => seed.to_string(),
            Seed::OfRun(seed) => format!("r{seed}"),
        };
        // An older address stays as it is.
        if edition == UNRECORDED_EDITION_OF_TEXTS {
            format!("{kind}-{seed}")
        } else {
            format!("{kind}-{seed}-e{edition}")
        }
    }

    /// `template` is that of its kind.
    pub fn question(&self, template: &Entry) -> Option<Question> {
        match self.seed {
            Seed::OfSearch(seed) => question(&with_edition(&template.text(), self.edition), seed),
            Seed::OfRun(seed) => again(&template.text(), seed, self.edition),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_names_its_edition() {
        for seed in [Seed::OfSearch(7), Seed::OfRun(7)] {
            let link = QuestionLink { kind: "03-winner", seed, edition: Edition::LATEST };
            assert_eq!(QuestionLink::read(&link.write()), Some(link));
        }
        for other in ["03-winner", "03-winner-7-e", "03-winner-7-e99", "03-winner-e4", "10"] {
            assert_eq!(QuestionLink::read(other), None, "{other}");
        }
    }

    /// Each line has a link, and the fingerprint and the right choice that commit ecf027c4 made from it.
    #[test]
    fn an_older_link_asks_the_same_question() {
        let kinds = Entry::all_practice();
        for line in include_str!("questions-of-ecf027c4.txt").lines() {
            let link = QuestionLink::read(line.split(' ').next().unwrap()).unwrap();
            let made = link.question(kinds.iter().find(|kind| kind.name() == link.kind).unwrap()).unwrap();
            assert_eq!(format!("{} {} {}", link.write(), made.fingerprint(), made.right), line);
        }
    }
}
