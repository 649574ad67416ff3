//! A scale of Moodle: words such as `Fail` and `Pass` instead of points.
//!
//! The worksheet of such an assignment lists the words in the column after the grade, one on each line, the lowest first.
//! Some versions of Moodle write three spaces instead of each line break.
//! Moodle ignores every grade that is not one of these words. The worksheet does not say how much a student needs for each.

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::t;

use crate::platform::Maximum;
use crate::table::one_line;
use crate::{ClassList, Points};

pub(crate) struct Scale {
    words: Vec<String>,
}

impl Scale {
    /// The scale of the grades in this column, if they have one.
    pub(crate) fn of(class: &ClassList, column: usize) -> Option<Self> {
        let cell = class.after_grade(column)?;
        let words = words_in(cell);
        (words.len() > 1 || Maximum::read(cell).is_none()).then_some(Self { words })
    }

    /// The words that need a threshold. The lowest of several words needs none.
    pub(crate) fn steps(&self) -> &[String] {
        if self.words.len() == 1 { &self.words } else { &self.words[1..] }
    }

    /// Whether each step has a percentage, and none is below the one before.
    pub(crate) fn fits(&self, thresholds: &[u32]) -> bool {
        thresholds.len() == self.steps().len()
            && thresholds.is_sorted()
            && thresholds.iter().all(|&percent| percent <= 100)
    }

    /// The word for so many points. Nothing is rounded. `None` below the threshold of a scale with one word.
    pub(crate) fn word(&self, thresholds: &[u32], points: Points, out_of: Points) -> Option<&String> {
        let is_reached =
            |percent: u32| points.hundredths * 100 >= u64::from(percent) * out_of.hundredths.max(1);
        let reached = self.steps().iter().zip(thresholds).rfind(|&(_, &percent)| is_reached(percent));
        match reached {
            Some((word, _)) => Some(word),
            None if self.words.len() > 1 => self.words.first(),
            None => None,
        }
    }

    /// Whether its only word can be a whole list, with a separator that is not known here. Moodle would ignore such a grade.
    pub(crate) fn can_be_unsplit(&self, thresholds: &[u32]) -> bool {
        let [only] = &self.words[..] else { return false };
        let is_plain_word = only.chars().all(char::is_alphanumeric);
        // With several thresholds, the teacher has said that there are several words.
        !is_plain_word || thresholds.len() > 1
    }

    /// Why there is no gradebook yet.
    pub(crate) fn question(&self, thresholds: &[u32]) -> String {
        let question = t!(
            "This assignment has a scale: {words}. Moodle takes only these words. Say from which share of the points a student gets each one: whole numbers from 0 to 100 %, in rising order.",
            words = one_line(&self.words.join(signs().list), 300)
        );
        if !self.can_be_unsplit(thresholds) {
            return question;
        }
        two_sentences(question, Self::warning_of_list())
    }

    /// See [`Self::can_be_unsplit`].
    pub(crate) fn warning_of_list() -> &'static str {
        t!(
            "The worksheet lists only one grade. If the scale has several, first put each on its own line in the column of the scale."
        )
    }

    /// How many students have got each word.
    pub(crate) fn tally(&self, grades: &[Option<String>]) -> String {
        let count = |word: &String| grades.iter().flatten().filter(|grade| *grade == word).count();
        self.words
            .iter()
            .map(|word| format!("{} × {}", count(word), one_line(word, 40)))
            .collect::<Vec<_>>()
            .join(signs().list)
    }
}

/// The words in a cell. If it has several lines, spaces belong to the words.
pub(crate) fn words_in(cell: &str) -> Vec<String> {
    const BREAKS: [char; 3] = ['\n', '\r', '\t'];
    let cell = cell.trim();
    let parts: Vec<&str> =
        if cell.contains(BREAKS) { cell.split(BREAKS).collect() } else { cell.split("   ").collect() };
    parts.into_iter().map(str::trim).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}
