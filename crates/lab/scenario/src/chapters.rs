//! The chapters as homework: what belongs to each one, and how links, hand-ins and the command line name it.
//!
//! A chapter has two *works*, its story and its quiz. They are marked apart, so that a story keeps the points that it has in
//! hand-ins without a quiz.

use std::fmt;

use crate::practice::quiz;

/// The number of the last chapter.
pub const LAST: u32 = 6;
/// How a set of chapters begins on the command line. In a link, `chapters=` stands for it.
pub const NAME: &str = "chapters-";
/// How the name of a story begins.
const STORY: &str = "chapter-";

/// The template of each question of a chapter's quiz, with the step of the story that teaches its answer: one for all
/// choices, or one for each. The order must never change, because hand-ins name only their quiz.
const QUIZZES: [[(&str, &[usize]); 3]; LAST as usize] = [
    [("chapter-1-crashes", &[8]), ("chapter-1-candidates", &[16]), ("chapter-1-cut", &[22])],
    [("chapter-2-copies", &[6]), ("chapter-2-old-log", &[15]), ("chapter-2-uncommitted", &[14, 5, 15])],
    [("chapter-3-power", &[5, 3, 4]), ("chapter-3-repeated", &[11]), ("chapter-3-read", &[19])],
    [("chapter-4-quorum", &[11]), ("chapter-4-cut", &[11]), ("chapter-4-steps", &[17])],
    [("chapter-5-votes", &[5]), ("chapter-5-hollow", &[19, 19, 20, 10]), ("chapter-5-pull", &[20])],
    [("chapter-6-clients", &[9, 9, 11]), ("chapter-6-crashes", &[3]), ("chapter-6-snapshots", &[16])],
];

/// Earlier hand-ins name a story by its title, in the student's language. These must stay if a title changes.
const EARLIER_NAMES: [[&str; 3]; LAST as usize] = [
    ["Elect a leader", "Elige un líder", "选出领导人"],
    ["Copy the log", "Copiar el registro", "复制日志"],
    ["Keep the data", "Conservar los datos", "保住数据"],
    ["Change members", "Cambiar miembros", "变更成员"],
    ["Split a cluster", "Dividir un clúster", "分裂一个集群"],
    ["Merge two clusters", "Fusionar dos clústeres", "合并两个集群"],
];

/// The story or the quiz of a chapter. They sort in the order in which a student does them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ChapterWork {
    /// From 1 to [`LAST`].
    pub chapter: u32,
    pub is_quiz: bool,
}

impl ChapterWork {
    #[must_use]
    pub const fn story(chapter: u32) -> Self {
        Self { chapter, is_quiz: false }
    }

    #[must_use]
    pub const fn quiz(chapter: u32) -> Self {
        Self { chapter, is_quiz: true }
    }

    /// Its name in hand-ins: `chapter-5`, or `practice-chapter-5`.
    #[must_use]
    pub fn name(self) -> String {
        let quiz = if self.is_quiz { quiz::NAME } else { "" };
        format!("{quiz}{STORY}{}", self.chapter)
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Chapters::ALL.works().find(|work| work.name() == name)
    }

    /// The story that an earlier hand-in calls by this title.
    #[must_use]
    pub fn of_earlier_name(title: &str) -> Option<Self> {
        let (_, chapter) = EARLIER_NAMES.iter().zip(1..).find(|(titles, _)| titles.contains(&title))?;
        Some(Self::story(chapter))
    }
}

/// The name that a work has in hand-ins today.
#[must_use]
pub fn present_name(name: &str) -> String {
    ChapterWork::of_earlier_name(name).map_or_else(|| name.to_owned(), ChapterWork::name)
}

/// The names of the templates in the quiz of a chapter.
pub fn templates(chapter: u32) -> impl Iterator<Item = &'static str> {
    let quiz = QUIZZES.iter().zip(1..).filter(move |(_, number)| *number == chapter);
    quiz.flat_map(|(questions, _)| questions.map(|(template, _)| template))
}

/// The chapter and the step that teach the answer to a question of a quiz, if this choice is right. `None` for other templates.
#[must_use]
pub fn teaching_step(template: &str, right: usize) -> Option<(u32, usize)> {
    for (questions, chapter) in QUIZZES.iter().zip(1..) {
        if let Some((_, steps)) = questions.iter().find(|(name, _)| *name == template) {
            return Some((chapter, *steps.get(right).or(steps.first())?));
        }
    }
    None
}

/// A set of chapters, which is written like `1-3,5`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapters([bool; LAST as usize]);

impl Chapters {
    pub const NONE: Self = Self([false; LAST as usize]);
    pub const ALL: Self = Self([true; LAST as usize]);

    /// `None` unless the text names chapters, and only those that exist.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        let mut chapters = Self::NONE;
        for range in text.split(',') {
            let (first, last) = range.split_once('-').unwrap_or((range, range));
            let (first, last): (u32, u32) = (first.parse().ok()?, last.parse().ok()?);
            if first < 1 || last < first || LAST < last {
                return None;
            }
            for chapter in first..=last {
                chapters = chapters.with(chapter, true);
            }
        }
        Some(chapters)
    }

    /// The same set with or without a chapter.
    #[must_use]
    pub fn with(mut self, chapter: u32, is_in: bool) -> Self {
        for (own, number) in self.0.iter_mut().zip(1..) {
            if number == chapter {
                *own = is_in;
            }
        }
        self
    }

    pub fn numbers(self) -> impl Iterator<Item = u32> {
        (1..=LAST).filter(move |&chapter| self.0[chapter as usize - 1])
    }

    #[must_use]
    pub fn contains(self, chapter: u32) -> bool {
        self.numbers().any(|own| own == chapter)
    }

    /// The stories and the quizzes, in their order.
    pub fn works(self) -> impl Iterator<Item = ChapterWork> {
        self.numbers().flat_map(|chapter| [ChapterWork::story(chapter), ChapterWork::quiz(chapter)])
    }
}

impl fmt::Display for Chapters {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&quiz::ranges(&self.numbers().collect::<Vec<_>>()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library::Entry;

    #[test]
    fn a_set_of_chapters_is_read_and_written_as_ranges() {
        let written = |text| Chapters::read(text).map(|chapters| chapters.to_string());
        assert_eq!(written("5,1-2,3").as_deref(), Some("1-3,5"));
        for wrong in ["", "0", "7", "3-1", "1-7", "1,", "one", "1-2-3", "-1"] {
            assert_eq!(written(wrong), None, "{wrong}");
        }
        let names: Vec<String> = Chapters::read("2,5").unwrap().works().map(ChapterWork::name).collect();
        assert_eq!(names, ["chapter-2", "practice-chapter-2", "chapter-5", "practice-chapter-5"]);
    }

    #[test]
    fn each_template_of_a_chapter_is_in_its_quiz_and_names_a_step_of_its_story() {
        let stories = Entry::all();
        let mut files: Vec<String> = Vec::new();
        for template in Entry::all_templates().iter().filter(|template| template.is_of_chapter()) {
            for right in 0..4 {
                let (chapter, step) = teaching_step(template.name(), right)
                    .unwrap_or_else(|| panic!("no step teaches {}", template.name()));
                let story = stories.iter().find(|story| story.name() == ChapterWork::story(chapter).name());
                assert!(step <= story.unwrap().lesson().script.beats.len(), "{}", template.name());
            }
            files.push(template.name().into());
        }
        assert_eq!(files.len(), Chapters::ALL.numbers().flat_map(templates).count());
    }
}
