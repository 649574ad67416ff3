//! What the links of teachers have asked for. It decides what **Hand in** gives, whatever is on the stage.

use recraft_i18n::tn;
use recraft_scenario::chapters::{self, ChapterWork, Chapters};
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::link::{Start, parse};
use recraft_sim::{codec, codec_of_record};

use crate::activity::Activity;
use crate::keep::{self, Merge, Merged, MergedKey};
use crate::page::Page;
use crate::page::browser_tab::{options, without};

/// The browser keeps so many assignments, the latest ones.
const KEPT_MAX: usize = 10;

/// The homework of one link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// As the command line writes it: `chapters-1-3`, `practice-10`, the name of a lesson, or else the
    /// [name](Activity::counts_as) of a teacher's own text.
    pub name: String,
    /// The title of a lesson or a task.
    title: String,
    /// The link from `?` on, which opens the homework at its beginning.
    pub url: String,
}

codec_of_record!(Assignment { name, title, url });

impl Assignment {
    /// `url` can name the story or the quiz at which a student was when they copied it.
    pub fn of_chapters(chapters: Chapters, url: &str) -> Self {
        let mut url = url.to_owned();
        if options(&url).any(|option| option.starts_with("chapters=")) {
            for option in ["scenario=", "story=", "lesson=", "practice=", "step=", "rules"] {
                url = without(&url, option);
            }
        }
        Self { name: format!("{}{chapters}", chapters::NAME), title: String::new(), url }
    }

    /// The lesson, task, quiz or chapter on the stage, if a student can hand it in.
    pub fn on_stage(page: &Page, url: &str) -> Option<Self> {
        let name = page.name_in_hand_ins()?;
        if let Some(work) = ChapterWork::named(&name) {
            return Some(Self::of_chapters(Chapters::NONE.with(work.chapter, true), url));
        }
        Some(Self { name, title: page.session.title().to_string(), url: url.to_owned() })
    }

    pub fn chapters(&self) -> Option<Chapters> {
        Chapters::read(self.name.strip_prefix(chapters::NAME)?)
    }

    /// The names of its works in a hand-in.
    pub fn works(&self) -> Vec<String> {
        match self.chapters() {
            Some(chapters) => chapters.works().map(ChapterWork::name).collect(),
            None => vec![self.name.clone()],
        }
    }

    pub fn is_on_stage(&self, page: &Page) -> bool {
        page.name_in_hand_ins().is_some_and(|name| self.works().contains(&name))
    }

    pub fn title(&self) -> String {
        if let Some(chapters) = self.chapters() {
            let numbers = chapters.to_string();
            return tn!(chapters.numbers().count(), "Chapter {numbers}", "Chapters {numbers}", numbers);
        }
        Quiz::named(&self.name).map_or_else(|| self.title.clone(), |quiz| quiz.title())
    }

    /// The options of its link.
    pub fn start(&self) -> Start {
        parse(&options(&self.url).collect::<Vec<_>>().join("&")).0
    }
}

/// The assignments of the person, with the latest at the end. Each comes with whether it has been handed in.
#[derive(Default)]
struct Assignments(Vec<(Assignment, bool)>);

impl Merge for Assignments {
    const KEY: MergedKey = keep::ASSIGNMENTS;

    fn read(text: &str) -> Self {
        Self(keep::bytes_of(text).and_then(|bytes| codec::read_own(&bytes).ok()).unwrap_or_default())
    }

    fn write(&self) -> Option<String> {
        Some(keep::text_of(codec::write(&self.0)))
    }

    fn merge(&mut self, stored: Self) {
        *self = stored;
    }
}

/// The homework of a student. A figure and a SCORM module have none of the browser's.
#[derive(Default)]
pub struct Homework {
    /// The chapters in the URL. Without a hand-in, these are only where the reader begins.
    pub chapters_of_url: Option<Chapters>,
    /// What the student has opened in this tab. Two tabs can have two assignments.
    of_tab: Option<Assignment>,
    of_person: Option<Merged<Assignments>>,
}

impl Homework {
    /// Includes what the student has opened in other tabs, and on other days.
    pub fn join_person(&mut self) {
        self.of_person = Some(Merged::stored());
    }

    /// Call this after a reload. Returns whether the tab had an assignment.
    pub fn restore(&mut self, page: &Page) -> bool {
        self.of_tab = page.beside_visits(keep::ASSIGNMENT).and_then(|stored| stored.value());
        self.of_tab.is_some()
    }

    /// Takes what other tabs have stored.
    pub fn refresh(&mut self) {
        if let Some(all) = &mut self.of_person {
            all.refresh();
        }
    }

    /// The student has opened its link, or chosen it in Learn.
    pub fn choose(&mut self, assignment: Assignment, page: &Page) {
        if let Some(stored) = page.beside_visits(keep::ASSIGNMENT) {
            stored.set_value(&assignment);
        }
        self.change(|all| {
            let earlier = all.iter().position(|(known, _)| known.name == assignment.name);
            let is_handed_in = earlier.is_some_and(|index| all.remove(index).1);
            all.push((assignment.clone(), is_handed_in));
            all.drain(..all.len().saturating_sub(KEPT_MAX));
        });
        self.of_tab = Some(assignment);
    }

    pub fn remove(&mut self, name: &str, page: &Page) {
        self.change(|all| all.retain(|(known, _)| known.name != name));
        if self.of_tab.take_if(|own| own.name == name).is_some()
            && let Some(stored) = page.beside_visits(keep::ASSIGNMENT)
        {
            stored.forget();
        }
    }

    pub fn note_handed_in(&mut self, name: &str) {
        self.change(|all| {
            for (known, is_handed_in) in all {
                *is_handed_in |= known.name == name;
            }
        });
    }

    /// The work with this name has a new answer or solution, which no earlier hand-in has.
    pub fn note_new_work(&mut self, name: &String) {
        self.change(|all| {
            for (known, is_handed_in) in all {
                *is_handed_in &= !known.works().contains(name);
            }
        });
    }

    fn change(&mut self, change: impl FnOnce(&mut Vec<(Assignment, bool)>)) {
        let Some(all) = &mut self.of_person else { return };
        all.change(|Assignments(all)| {
            let before = all.clone();
            change(all);
            *all != before
        });
    }

    fn all(&self) -> &[(Assignment, bool)] {
        self.of_person.as_ref().map_or(&[], |all| &all.0)
    }

    /// What has not been handed in, with the latest first.
    pub fn pending(&self) -> impl Iterator<Item = &Assignment> {
        self.all().iter().rev().filter(|(_, is_handed_in)| !is_handed_in).map(|(assignment, _)| assignment)
    }

    pub fn is_handed_in(&self, name: &str) -> bool {
        self.all().iter().any(|(known, is_handed_in)| known.name == name && *is_handed_in)
    }

    /// The assignment through which the page leads the student.
    pub fn active(&self) -> Option<&Assignment> {
        self.of_tab.as_ref().or_else(|| self.pending().next())
    }

    /// The same, but in a tab without one, the homework to which the work with this name belongs comes first.
    pub fn active_at(&self, work: Option<&String>) -> Option<&Assignment> {
        self.of_tab.as_ref().or_else(|| self.pending_with(work?)).or_else(|| self.active())
    }

    pub fn pending_with(&self, work: &String) -> Option<&Assignment> {
        self.pending().find(|assignment| assignment.works().contains(work))
    }

    /// The assignment that was opened last, even if it has been handed in. Students lose files, and hand in again.
    pub fn latest(&self) -> Option<&Assignment> {
        self.of_tab.as_ref().or_else(|| self.all().last().map(|(assignment, _)| assignment))
    }

    pub const fn is_chosen_in_tab(&self) -> bool {
        self.of_tab.is_some()
    }

    pub fn named(&self, name: &str) -> Option<&Assignment> {
        let all = self.all().iter().map(|(assignment, _)| assignment);
        self.of_tab.iter().chain(all).find(|assignment| assignment.name == name)
    }

    /// The chapters that are handed in together with this activity. `None` if it belongs to no such homework.
    pub fn chapters_with(&self, activity: &Activity) -> Option<Chapters> {
        let work = activity.chapter_work()?;
        self.active_at(Some(&work.name()))?.chapters().filter(|chapters| chapters.contains(work.chapter))
    }
}
