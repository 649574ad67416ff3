//! The texts that a class list can be if its encoding is unclear, and how to choose among them.
//!
//! This needs no tables of encodings, so each program of the page can use it.

use std::collections::BTreeSet;

use recraft_i18n::punctuation::signs;
use recraft_sim::codec_of_record;

use crate::Found;
use crate::class::BOM;
use crate::owner::typed;
use crate::table::one_line;

/// A sample has so many cells, unless it needs more to differ from the other readings.
const SAMPLE_CELLS: usize = 4;

/// The text of a class list in one encoding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// `None` if there is no doubt about the encoding.
    pub guessed_encoding: Option<String>,
    pub text: String,
}

codec_of_record!(Reading { guessed_encoding, text });

impl Reading {
    /// A text whose encoding did not have to be guessed.
    #[must_use]
    pub const fn certain(text: String) -> Self {
        Self { guessed_encoding: None, text }
    }

    /// The place of the reading that has the most names of the hand-ins. Students type their names in Unicode, and learning
    /// platforms name their folders in it. Of equally good readings, it is the first.
    #[must_use]
    pub fn most_likely(readings: &[Self], found: &[Found]) -> usize {
        if readings.len() < 2 {
            return 0;
        }
        let mut names = BTreeSet::new();
        for one in found {
            names.extend(words_outside_ascii(&typed(one).0));
            names.extend(words_outside_ascii(&one.place));
        }
        let matches =
            |place: &usize| words_outside_ascii(&readings[*place].text).intersection(&names).count();
        // Of equals, `max_by_key` takes the last one.
        (0..readings.len()).rev().max_by_key(matches).unwrap_or(0)
    }

    /// A few cells in which the teacher sees whether the encoding is right. The first ones tell it from each of the other
    /// readings, because two encodings can agree in most letters. Each further cell has a new letter.
    #[must_use]
    pub fn sample(&self, readings: &[Self]) -> String {
        let mut shown: Vec<&str> = Vec::new();
        for other in readings {
            if let Some((own, _)) = self.cells().zip(other.cells()).find(|(own, other)| own != other)
                && !shown.contains(&own)
            {
                shown.push(own);
            }
        }
        for cell in self.cells() {
            if shown.len() >= SAMPLE_CELLS {
                break;
            }
            if cell.chars().any(|c| !c.is_ascii() && !shown.iter().any(|known| known.contains(c))) {
                shown.push(cell);
            }
        }
        shown.iter().map(|cell| one_line(cell, 30)).collect::<Vec<_>>().join(signs().list)
    }

    /// All encodings of Excel write these separators in the same way, so the cells of two readings are in step.
    fn cells(&self) -> impl Iterator<Item = &str> {
        self.text.split([',', ';', '\t', '"', '\r', '\n', BOM]).map(str::trim)
    }
}

/// The words that depend on the encoding, in small letters. They keep their accents: `Peña` and `Peńa` are the same bytes.
fn words_outside_ascii(text: &str) -> BTreeSet<String> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_ascii()).map(str::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_shows_where_the_readings_differ() {
        let readings = ["Cœur", "Cśur"]
            .map(|last| Reading::certain(format!("Name\nJosé\nZoë\nJörg\nMüller\nŠimon\n{last}\n")));
        assert_eq!(readings[0].sample(&readings), "Cœur, José, Zoë, Jörg");
        assert_eq!(readings[1].sample(&readings), "Cśur, José, Zoë, Jörg");
    }
}
