//! Links to the text of a scenario: `#scenario=CODE&edition=4&us=20000&given=1`.
//!
//! `CODE` is the packed text, in the [characters of links](crate::text). A text need not name its edition of the protocol,
//! so the link records the one in which its sender saw it.

use std::fmt::Write as _;

use recraft_protocol::edition::{Edition, UnknownEdition};
use recraft_sim::setup::UNRECORDED_EDITION_OF_TEXTS;

use crate::LinkError;

/// How the part after `#` begins.
pub const BEGINS: &str = "scenario=";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScenarioLink<'a> {
    pub code: &'a str,
    /// It counts as the latest edition for the text.
    pub edition: Edition,
    /// The time to show, in microseconds.
    pub at_us: Option<u64>,
    /// How many commands have been given at that time.
    pub given: Option<usize>,
}

impl<'a> ScenarioLink<'a> {
    /// Reads what follows [`BEGINS`]. A moment that is not valid is ignored, because the run is the same without it.
    ///
    /// # Errors
    /// If the edition is not one that this version has.
    pub fn read(link: &'a str) -> Result<Self, LinkError> {
        // A link can stand at the end of a sentence, or in brackets.
        let link = link.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && !"-_=".contains(c));
        let (code, options) = link.split_once('&').unwrap_or((link, ""));
        let value = |name: &str| {
            // HTML writes `&amp;`, and people copy links from there.
            let mut options = options.split('&').map(|option| option.trim_start_matches("amp;"));
            options.find_map(|option| option.strip_prefix(name))
        };
        let edition = match value("edition=") {
            None => UNRECORDED_EDITION_OF_TEXTS,
            Some(number) => {
                let number: u32 = number.parse().map_err(|_| LinkError::Spoilt)?;
                Edition::try_from(number).map_err(|UnknownEdition(number)| LinkError::Edition(number))?
            }
        };
        let at_us = value("us=").and_then(|us| us.parse().ok());
        let given = value("given=").and_then(|given| given.parse().ok());
        Ok(Self { code, edition, at_us, given })
    }

    /// Writes the part after `#`.
    #[must_use]
    pub fn write(&self) -> String {
        let mut link = format!("{BEGINS}{}&edition={}", self.code, self.edition);
        if let Some(at_us) = self.at_us {
            let _ = write!(link, "&us={at_us}");
        }
        if let Some(given) = self.given {
            let _ = write!(link, "&given={given}");
        }
        link
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_records_its_edition_and_an_older_one_has_edition_3() {
        let link = ScenarioLink { code: "AQ-", edition: Edition::LATEST, at_us: Some(5), given: Some(1) };
        let plain = ScenarioLink { at_us: None, given: None, ..link };
        for link in [link, plain, ScenarioLink { edition: Edition::FIRST, ..plain }] {
            for end in ["", ".", ").\n"] {
                assert_eq!(ScenarioLink::read(&(link.write() + end)[BEGINS.len()..]), Ok(link));
            }
            assert_eq!(ScenarioLink::read(&link.write().replace('&', "&amp;")[BEGINS.len()..]), Ok(link));
        }
        let edition = Edition::RECOVERY;
        assert_eq!(ScenarioLink::read("AQ-&us=5&given=1"), Ok(ScenarioLink { edition, ..link }));
        assert_eq!(ScenarioLink::read("AQ-&us=x&more"), Ok(ScenarioLink { edition, ..plain }));
    }

    #[test]
    fn an_unknown_edition_is_never_played_as_another_one() {
        assert_eq!(ScenarioLink::read("AQ&edition=99"), Err(LinkError::Edition(99)));
        assert_eq!(ScenarioLink::read("AQ&edition=0"), Err(LinkError::Edition(0)));
        assert_eq!(ScenarioLink::read("AQ&edition="), Err(LinkError::Spoilt));
        assert_eq!(ScenarioLink::read("AQ&edition=x&us=5"), Err(LinkError::Spoilt));
    }
}
