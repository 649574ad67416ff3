//! Marks without a terminal: the teacher drops the hand-ins for the task, the lesson or the quiz on the stage.
//!
//! One worker unpacks the files, and another one judges them as `recraft grade` does. Nothing leaves the browser.

pub mod view;

use recraft_words::t;
use recraft_worker::{Answer, Marked, Marking, Piece, Request, Subject};

use crate::activity::Handout;
use crate::browser;
use crate::features::lessons::Lessons;
use crate::msg::{Dialog, MarksMsg, Msg, Sheet};
use crate::page::Page;
use crate::ui::words::file_part;
use crate::work::{Job, WorkFailure};

/// A solved task can be worth so many points.
const POINTS_MAX: u32 = 1_000;

#[derive(Default)]
pub struct Marks {
    /// The title of what is marked. `None` if nothing on the stage can be handed in.
    title: Option<String>,
    pieces: Vec<Piece>,
    /// The name and the text of the class list.
    class: Option<(String, String)>,
    points: Option<u32>,
    /// Whether files are being unpacked.
    unpacks: bool,
    job: Option<Job>,
    marked: Option<Marked>,
    problem: Option<String>,
}

impl Marks {
    pub fn update(&mut self, msg: MarksMsg, page: &mut Page, lessons: &Lessons) {
        self.problem = None;
        match msg {
            MarksMsg::Unpacking => {
                (self.pieces, self.marked, self.job, self.unpacks) = (Vec::new(), None, None, true);
                page.places.open(Some(Dialog::Marks));
            }
            MarksMsg::Unpacked(_) if !self.unpacks => {}
            MarksMsg::Unpacked(pieces) => {
                self.unpacks = false;
                self.problem = pieces.as_ref().err().cloned();
                self.pieces = pieces.unwrap_or_default();
                self.mark(page, lessons);
            }
            MarksMsg::Class(pieces) => match pieces.as_deref() {
                Ok([Piece::Text { place, text, .. }]) => {
                    self.class = Some((place.clone(), text.clone()));
                    self.mark(page, lessons);
                }
                _ => self.problem = Some(t!("Save the class list as CSV, and choose that file.").into()),
            },
            MarksMsg::Points(points) => {
                self.points = Some(points.clamp(1, POINTS_MAX));
                self.mark(page, lessons);
            }
            MarksMsg::Stop => (self.job, self.unpacks) = (None, false),
            MarksMsg::Marked(sent) => match sent.to(&mut self.job) {
                None => {}
                Some(Ok(Answer::Marked(marked))) => self.marked = Some(marked),
                Some(Ok(Answer::Failed(why))) => self.problem = Some(why),
                Some(news) => {
                    self.problem = Some(news.err().unwrap_or(WorkFailure::BrokeDown).words().into());
                }
            },
            MarksMsg::Save(sheet) => self.save(sheet),
        }
    }

    /// Marks the files for what is on the stage now.
    pub fn mark(&mut self, page: &Page, lessons: &Lessons) {
        let subject = subject(page, lessons);
        (self.marked, self.job) = (None, None);
        self.title = subject.as_ref().map(|(_, subject)| match subject {
            Subject::Quiz { title, .. } => title.clone(),
            Subject::Scenario(_) => page.session.title().to_string(),
        });
        let Some((name, subject)) = subject.filter(|_| !self.pieces.is_empty()) else { return };
        let (class, points) = (self.class.clone().map(|(_, text)| text), self.points.unwrap_or(1));
        let request = Request::Mark(Marking { name, subject, pieces: self.pieces.clone(), class, points });
        page.start_job(&mut self.job, &request, |sent| Msg::Marks(MarksMsg::Marked(sent)));
    }

    fn save(&mut self, sheet: Sheet) {
        let Some((marked, title)) = self.marked.as_ref().zip(self.title.as_ref()) else { return };
        let text = match sheet {
            Sheet::Csv => &marked.csv,
            Sheet::Excel => &marked.excel,
            Sheet::Gradebook => marked.gradebook.as_ref().unwrap_or(&marked.csv),
        };
        if !browser::save(&format!("marks-{}.csv", file_part(title)), "text/csv", text) {
            self.problem = Some(t!("This browser does not allow the page to save files.").into());
        }
    }
}

/// What students can hand in of that which is on the stage, with its name in their hand-ins.
fn subject(page: &Page, lessons: &Lessons) -> Option<(String, Subject)> {
    if let Some(quiz) = lessons.practice.quiz_on_stage(page.activity()) {
        return Some(quiz);
    }
    let (session, name) = (&page.session, page.activity().name_in_course());
    if let Some(entry) = lessons.all().iter().find(|entry| Some(entry.name()) == name) {
        return Some((entry.name().to_owned(), Subject::Scenario(entry.text())));
    }
    let Handout::Scenario(text) = page.activity().handout(session)? else { return None };
    Some((session.title().to_string(), Subject::Scenario(text.to_owned())))
}
