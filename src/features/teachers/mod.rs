//! The page Teach: the ready lectures, the link that students get, an exam to print, and the ways to the other tools of teachers.

mod homework;
pub mod page;

use recraft_i18n::t;
use recraft_scenario::chapters::Chapters;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::{QUESTIONS_MAX, ranges};
use recraft_worker::{Answer, Exam, Request};

use crate::activity::Handout;
use crate::browser;
use crate::features::sharing::model::NewLink;
use crate::msg::{Msg, TeachersMsg};
use crate::page::Page;
use crate::work::{Job, WorkFailure};

/// In the list of what students can get, a lesson or a task of the lab has its name. These are the other options.
const CHAPTERS: &str = "chapters";
const QUIZ: &str = "quiz";
const OWN: &str = "own";

/// The teacher's own text on the stage.
struct OwnText {
    title: String,
    /// The part of its link after `#`. It is empty until the text is packed.
    link: String,
}

pub struct Teachers {
    /// What the students get.
    work: String,
    chapters: Chapters,
    own: Option<OwnText>,
    /// What a hand-in asks for.
    ask: String,
    questions: u32,
    variants: u32,
    /// The places of the kinds of questions that are not asked.
    left_out: Vec<usize>,
    job: Option<Job>,
    /// What has become of the exam.
    said: &'static str,
}

impl Default for Teachers {
    fn default() -> Self {
        Self {
            work: CHAPTERS.into(),
            chapters: Chapters::NONE.with(1, true).with(2, true).with(3, true),
            own: None,
            ask: "number".into(),
            questions: 10,
            variants: 4,
            left_out: Vec::new(),
            job: None,
            said: "",
        }
    }
}

impl Teachers {
    /// The page has opened. It begins with what is on the stage.
    pub fn open(&mut self, page: &Page) {
        self.own = None;
        if let Some(Handout::Scenario { text, edition }) = page.activity().handout(&page.session) {
            self.work = OWN.into();
            self.own = Some(OwnText { title: page.session.title().to_string(), link: String::new() });
            let on = page.on.clone();
            NewLink::scenario(text, edition)
                .pack(move |link| on.emit(Msg::Teachers(TeachersMsg::Packed(link))));
        } else if let Some(name) = page.activity().name_in_course() {
            self.work = name.to_owned();
        } else if let Some(work) = page.activity().chapter_work() {
            self.work = CHAPTERS.into();
            if !self.chapters.contains(work.chapter) {
                self.chapters = Chapters::NONE.with(work.chapter, true);
            }
        } else if self.work == OWN {
            self.work = CHAPTERS.into();
        }
    }

    pub fn update(&mut self, msg: TeachersMsg, page: &Page) {
        self.said = "";
        let kinds = page.library.kinds();
        match msg {
            TeachersMsg::Work(work) => self.work = work,
            TeachersMsg::Ask(ask) => self.ask = ask,
            TeachersMsg::Questions(count) => self.questions = count.clamp(1, QUESTIONS_MAX),
            TeachersMsg::Variants(count) => self.variants = count.clamp(1, Exam::VARIANTS_MAX),
            TeachersMsg::Kind(place) if self.left_out.contains(&place) => {
                self.left_out.retain(|other| *other != place);
            }
            TeachersMsg::Kind(place) => self.left_out.push(place),
            TeachersMsg::Chapter(chapter) => {
                let number = chapter.story().chapter;
                self.chapters = self.chapters.with(number, !self.chapters.contains(number));
            }
            TeachersMsg::OnlyRaft => self.switch_only_raft(kinds),
            TeachersMsg::Packed(link) => {
                if let Some(own) = &mut self.own {
                    own.link = link;
                }
            }
            TeachersMsg::MakeExam => {
                let asked = kinds.iter().enumerate().filter(|(place, _)| !self.left_out.contains(place));
                let exam = Exam {
                    title: if self.is_only_raft(kinds) { "Raft" } else { t!("Raft and ReCraft") }.into(),
                    templates: asked.map(|(_, kind)| (kind.name().to_owned(), kind.text())).collect(),
                    questions: self.questions,
                    variants: self.variants,
                    seed: browser::fresh_seed(),
                    replaced: Vec::new(),
                };
                page.start_job(&mut self.job, &Request::Exam(exam), |sent| {
                    Msg::Teachers(TeachersMsg::Made(sent))
                });
            }
            TeachersMsg::Made(sent) => {
                self.said = match sent.to(&mut self.job) {
                    None => "",
                    Some(Ok(Answer::Written(html))) if browser::save("exam.html", "text/html", &html) => {
                        t!("Saved to your downloads. Open the file, read each question, and print it.")
                    }
                    Some(Ok(Answer::Written(_))) => t!("This browser does not allow the page to save files."),
                    Some(news) => news.err().unwrap_or(WorkFailure::BrokeDown).words(),
                }
            }
        }
    }

    /// The switch has no state of its own, so it cannot contradict the list of kinds.
    fn is_only_raft(&self, kinds: &[Entry]) -> bool {
        !kinds.is_empty() && beyond_raft(kinds).iter().all(|place| self.left_out.contains(place))
    }

    fn switch_only_raft(&mut self, kinds: &[Entry]) {
        let was_on = self.is_only_raft(kinds);
        let beyond = beyond_raft(kinds);
        self.left_out.retain(|place| !beyond.contains(place));
        if !was_on {
            self.left_out.extend(beyond);
        }
    }

    /// The link for the students, without the address of the lab. `kinds` is the number of all kinds of questions. `None` if
    /// a quiz has none of them, no chapter is chosen, or the teacher's own text is not packed yet.
    fn link(&self, kinds: usize) -> Option<String> {
        let ask = format!("&ask={}", self.ask);
        Some(match (&*self.work, &self.own) {
            (OWN, Some(OwnText { link, .. })) if link.is_empty() => return None,
            (OWN, Some(OwnText { link, .. })) => format!("{}#{link}", ask.replace('&', "?")),
            (CHAPTERS, _) if self.chapters == Chapters::NONE => return None,
            (CHAPTERS, _) => format!("?chapters={}{ask}", self.chapters),
            (QUIZ, _) => {
                let asked: Vec<u32> = (0..kinds)
                    .filter(|place| !self.left_out.contains(place))
                    .map(|place| place as u32 + 1)
                    .collect();
                if asked.is_empty() {
                    return None;
                }
                format!("?practice={}:{}{ask}", self.questions, ranges(&asked))
            }
            (name, _) => format!("?lesson={name}{ask}"),
        })
    }
}

/// The places of the kinds of questions that need more than the lessons about Raft.
fn beyond_raft(kinds: &[Entry]) -> Vec<usize> {
    (0..kinds.len()).filter(|&place| !kinds[place].needs_only_raft()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_raft_leaves_out_the_other_kinds_and_keeps_the_choice_among_those_of_raft() {
        let kinds = Entry::all_practice();
        let mut teachers = Teachers { work: QUIZ.into(), left_out: vec![0, 12], ..Teachers::default() };
        teachers.switch_only_raft(&kinds);
        assert!(teachers.is_only_raft(&kinds));
        assert_eq!(teachers.link(kinds.len()).unwrap(), "?practice=10:2-11,17-18&ask=number");
        teachers.switch_only_raft(&kinds);
        assert_eq!(teachers.left_out, [0]);
    }

    #[test]
    fn the_link_has_the_work_and_what_a_hand_in_asks_for() {
        let link = |teachers: Teachers| teachers.link(6);
        let quiz = |left_out: &[usize]| Teachers {
            work: QUIZ.into(),
            left_out: left_out.to_vec(),
            ..Teachers::default()
        };
        assert_eq!(link(quiz(&[])).unwrap(), "?practice=10:1-6&ask=number");
        assert_eq!(link(quiz(&[3, 5])).unwrap(), "?practice=10:1-3,5&ask=number");
        assert_eq!(link(quiz(&[0, 1, 2, 3, 4, 5])), None);
        assert_eq!(link(Teachers::default()).unwrap(), "?chapters=1-3&ask=number");
        let only_name = Teachers { ask: "name".into(), ..Teachers::default() };
        assert_eq!(link(only_name).unwrap(), "?chapters=1-3&ask=name");
        assert_eq!(link(Teachers { chapters: Chapters::NONE, ..Teachers::default() }), None);
        let task = Teachers { work: "stop-a-cluster".into(), ask: "name".into(), ..Teachers::default() };
        assert_eq!(link(task).unwrap(), "?lesson=stop-a-cluster&ask=name");
        let own = Teachers {
            work: OWN.into(),
            own: Some(OwnText { title: String::new(), link: "scenario=AQ".into() }),
            ..Teachers::default()
        };
        assert_eq!(link(own).unwrap(), "?ask=number#scenario=AQ");
    }
}
