//! A quiz: a number of practice questions that a teacher asks for. Each student gets the same kinds, about other runs.

use recraft_i18n::t;

use crate::chapters::{self, ChapterWork};
use crate::library::Entry;

/// The name of a quiz begins like this, in hand-ins and on the command line. In a link, `practice=` stands for it.
pub const NAME: &str = "practice-";
/// A quiz or an exam can have so many questions.
pub const QUESTIONS_MAX: u32 = 60;
/// A quiz without a list has the kinds up to this number. It must never change: hand-ins name only their quiz.
const LAST_UNLISTED_KIND: u32 = 17;

/// `10` are ten questions of the kinds 1 to 17, and `10:1-8,12` are ten questions of the kinds with these numbers.
/// `chapter-5` is the quiz that follows this chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quiz {
    pub questions: u32,
    /// The numbers of the kinds, as ranges.
    kinds: Vec<(u32, u32)>,
    /// The number of the chapter that it follows. Then it has no numbered kinds.
    pub chapter: Option<u32>,
}

impl Quiz {
    /// Reads what follows [`NAME`].
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        if let Some(ChapterWork { chapter, is_quiz: false }) = ChapterWork::named(text) {
            let questions = chapters::templates(chapter).count() as u32;
            return Some(Self { questions, kinds: Vec::new(), chapter: Some(chapter) });
        }
        let range = |range: &str| {
            let (first, last) = range.split_once('-').unwrap_or((range, range));
            Some((first.parse().ok()?, last.parse().ok()?))
        };
        let (questions, kinds) = match text.split_once(':') {
            Some((questions, kinds)) => (questions, kinds.split(',').map(range).collect::<Option<_>>()?),
            None => (text, vec![(1, LAST_UNLISTED_KIND)]),
        };
        Some(Self { questions: questions.parse().ok()?, kinds, chapter: None })
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::read(name.strip_prefix(NAME)?)
    }

    #[must_use]
    pub fn title(&self) -> String {
        match self.chapter {
            Some(number) => t!("Quiz for chapter {number}", number),
            None => {
                recraft_i18n::tn!(self.questions, "{count} practice question", "{count} practice questions")
            }
        }
    }

    /// The template of each question. `all` are the templates in the order of the course, and those of the chapters.
    ///
    /// # Errors
    /// If there are too many questions, or no such kinds.
    pub fn templates<'a>(&self, all: &'a [Entry]) -> Result<Vec<&'a Entry>, String> {
        if let Some(chapter) = self.chapter {
            let named = |name| all.iter().find(|entry| entry.name() == name);
            let found: Option<Vec<&Entry>> = chapters::templates(chapter).map(named).collect();
            return found.ok_or_else(|| {
                t!("The lessons could not be loaded. Check your connection and try again.").into()
            });
        }
        let all: Vec<&Entry> = all.iter().filter(|entry| !entry.is_of_chapter()).collect();
        let exists = |&(first, last): &(u32, u32)| 1 <= first && first <= last && last as usize <= all.len();
        if !(1..=QUESTIONS_MAX).contains(&self.questions) || all.is_empty() || !self.kinds.iter().all(exists)
        {
            return Err(t!(
                "A quiz can have 1 to {limit} questions, and the kinds have the numbers 1 to {kinds}.",
                limit = QUESTIONS_MAX,
                kinds = all.len()
            ));
        }
        let is_wanted = |number| self.kinds.iter().any(|&(first, last)| (first..=last).contains(&number));
        let wanted = all.into_iter().zip(1..).filter(|&(_, number)| is_wanted(number));
        Ok(spread(&wanted.map(|(entry, _)| entry).collect::<Vec<_>>(), self.questions as usize))
    }

    /// The name and the text of each question's template.
    ///
    /// # Errors
    /// As [`templates`](Self::templates).
    pub fn texts(&self, all: &[Entry]) -> Result<Vec<(String, String)>, String> {
        Ok(self.templates(all)?.iter().map(|entry| (entry.name().to_owned(), entry.text())).collect())
    }
}

/// Writes ascending numbers as a link has them: `1-3,5`.
#[must_use]
pub fn ranges(numbers: &[u32]) -> String {
    let ranges = numbers.chunk_by(|one, next| one + 1 == *next).map(|row| match row {
        [first, .., last] => format!("{first}-{last}"),
        _ => row[0].to_string(),
    });
    ranges.collect::<Vec<_>>().join(",")
}

/// The kind of each question. The questions are spread over all kinds. With more questions than kinds, the kinds repeat.
#[must_use]
pub fn spread<'a, Kind>(kinds: &[&'a Kind], questions: usize) -> Vec<&'a Kind> {
    let many = kinds.len();
    let place = |question| if questions > many { question % many } else { question * many / questions };
    (0..questions).map(|question| kinds[place(question)]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_says_how_many_questions_there_are_and_of_which_kinds() {
        let all = Entry::all_templates();
        let numbers = |name: &str| {
            let templates = Quiz::named(name)?.templates(&all).ok()?;
            Some(templates.iter().map(|entry| &entry.name()[..2]).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(numbers("practice-5:3-4,12").as_deref(), Some("03 04 12 03 04"));
        assert_eq!(numbers("practice-2:1-8").as_deref(), Some("01 05"));
        assert_eq!(numbers("practice-1").as_deref(), Some("01"));
        assert_eq!(numbers("practice-10").as_deref(), Some("01 02 04 06 07 09 11 12 14 16"));
        assert_eq!(numbers("practice-2:17-18").as_deref(), Some("17 18"));
        for wrong in ["0", "61", "3:", "3:0", "3:4-2", "3:19", "chapter-7", "03-winner", "03-winner-7", ""] {
            assert_eq!(numbers(&format!("practice-{wrong}")), None, "{wrong}");
        }
        for (entry, number) in Entry::all_practice().iter().zip(1..) {
            assert!(entry.name().starts_with(&format!("{number:02}-")), "a link names it as {number}");
        }
    }
}
