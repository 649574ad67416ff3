//! Marks without a terminal: the teacher drops the hand-ins, and chooses the tasks, lessons and quizzes that count.
//!
//! One worker unpacks the files, and another one judges them as `recraft grade` does. Nothing leaves the browser.

pub mod view;

use recraft_grading::counting::{HandedIn, obvious_works};
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::practice::quiz::Quiz;
use recraft_worker::{Answer, Marked, Marking, Piece, Reading, Request, Subject};

use crate::activity::Handout;
use crate::browser;
use crate::features::practice::Practice;
use crate::msg::{Dialog, MarksMsg, Msg, Sheet};
use crate::page::Page;
use crate::page::library::{Library, scenarios};
use crate::ui::words::file_part;
use crate::work::{Job, WorkFailure};

/// A solved task can be worth so many points.
const POINTS_MAX: u32 = 1_000;

/// A task, a lesson or a quiz that can be marked.
struct Assignment {
    /// Its name in hand-ins.
    name: String,
    title: String,
    subject: Subject,
    counts: bool,
}

impl Assignment {
    /// A hand-in can also name it by its title.
    fn is_called(&self, name: &str) -> bool {
        self.name == name || self.title == name
    }
}

/// The file of a class list.
struct ClassFile {
    name: String,
    /// There are several if its encoding is unclear.
    readings: Vec<Reading>,
    /// The place of the reading that fits the hand-ins.
    likely: usize,
    /// The place of the reading that the teacher has chosen instead.
    chosen: Option<usize>,
}

impl ClassFile {
    /// The readings among which the worker chooses.
    fn candidates(&self) -> Vec<Reading> {
        match self.chosen {
            Some(place) => vec![self.readings[place].clone()],
            None => self.readings.clone(),
        }
    }
}

#[derive(Default)]
pub struct Marks {
    /// What is on the stage, what the hand-ins contain, and the teacher's own files.
    assignments: Vec<Assignment>,
    /// The name of what was on the stage when the dialog opened.
    on_stage: Option<String>,
    /// The names of what counts only because the hand-ins contain nothing else.
    assumed: Vec<String>,
    /// Whether the teacher has changed what counts since these hand-ins came. Then the page assumes nothing.
    has_chosen: bool,
    /// Whether there are no marks because nothing counts.
    asks_what_counts: bool,
    /// What the hand-ins contain.
    works: Vec<HandedIn>,
    pieces: Vec<Piece>,
    class: Option<ClassFile>,
    /// What the teacher has chosen in each unclear case.
    chosen: Vec<Option<u32>>,
    column: Option<String>,
    points: Option<u32>,
    /// If the column has a scale: the percentage that the teacher has typed for each word.
    thresholds: Vec<Option<u32>>,
    /// Whether files are being unpacked.
    unpacks: bool,
    job: Option<Job>,
    /// While a job runs, this is the result before it.
    marked: Option<Marked>,
    problem: Option<String>,
}

impl Marks {
    /// Whether the teacher has opened hand-ins or a class list. The browser keeps neither them nor the choices about them.
    pub const fn has_files(&self) -> bool {
        !self.pieces.is_empty() || self.class.is_some()
    }

    pub fn update(&mut self, msg: MarksMsg, page: &mut Page, practice: &Practice) {
        self.problem = None;
        match msg {
            MarksMsg::Unpacking => {
                self.pieces = Vec::new();
                self.marked = None;
                self.job = None;
                self.unpacks = true;
                self.chosen.clear();
                self.forget_works();
                return page.places.open(Some(Dialog::Marks));
            }
            MarksMsg::Unpacked(_) if !self.unpacks => return,
            MarksMsg::Unpacked(pieces) => {
                self.unpacks = false;
                self.problem = pieces.as_ref().err().cloned();
                self.pieces = pieces.unwrap_or_default();
                self.look_at_stage(page, practice);
            }
            MarksMsg::Class(pieces) => {
                let Some(Piece::Table { place, readings }) = self.readable(pieces).pop() else { return };
                self.class = Some(ClassFile { name: place, readings, likely: 0, chosen: None });
                self.chosen.clear();
                self.column = None;
                self.thresholds.clear();
                self.marked = None;
            }
            MarksMsg::Reading(place) => {
                let Some(class) = &mut self.class else { return };
                class.chosen = Some(place.min(class.readings.len() - 1));
                // Other names give other unclear cases, and the heads of the columns change, too.
                self.chosen.clear();
                self.column = None;
            }
            MarksMsg::Own(pieces) => {
                for piece in self.readable(pieces) {
                    let Piece::Text { place, text, .. } = piece else { continue };
                    let name = place.trim_end_matches(".scenario").to_owned();
                    self.put(Assignment {
                        title: name.clone(),
                        name,
                        subject: Subject::Scenario { text, edition: Edition::LATEST, earlier: Vec::new() },
                        counts: true,
                    });
                }
            }
            MarksMsg::Count(place) => {
                let Some(one) = self.assignments.get_mut(place) else { return };
                one.counts = !one.counts;
                self.assumed.clear();
                self.has_chosen = true;
            }
            MarksMsg::Choose { case, choice } => {
                self.chosen.resize(self.chosen.len().max(case + 1), None);
                let takes_back = self.chosen[case] == Some(choice);
                self.chosen[case] = if takes_back { None } else { Some(choice) };
            }
            MarksMsg::Column(column) => self.column = Some(column),
            MarksMsg::Threshold { step, percent } => {
                self.thresholds.resize(self.thresholds.len().max(step + 1), None);
                self.thresholds[step] = percent;
            }
            MarksMsg::Points(points) => self.points = Some(points.clamp(1, POINTS_MAX)),
            MarksMsg::Stop => {
                self.job = None;
                self.marked = None;
                self.unpacks = false;
                return;
            }
            MarksMsg::Marked(sent) => {
                let Some(news) = sent.to(&mut self.job) else { return };
                self.marked = None;
                match news {
                    Ok(Answer::Marked(marked)) => self.take(marked, page),
                    Ok(Answer::Failed(why)) => self.problem = Some(why),
                    news => self.problem = Some(news.err().unwrap_or(WorkFailure::BrokeDown).words().into()),
                }
                return;
            }
            MarksMsg::Save(sheet) => return self.save(sheet),
        }
        self.mark(page);
    }

    /// The dialog has opened.
    pub fn open(&mut self, page: &Page, practice: &Practice) {
        if self.look_at_stage(page, practice) || (self.marked.is_none() && self.job.is_none()) {
            self.mark(page);
        }
    }

    /// What is on the stage now counts, instead of what was there before. Returns whether this is another assignment.
    fn look_at_stage(&mut self, page: &Page, practice: &Practice) -> bool {
        let Some(now) = on_stage(page, practice) else { return false };
        let is_known = self.assignments.iter().any(|one| one.name == now.name && one.subject == now.subject);
        let before = self.on_stage.replace(now.name.clone());
        if is_known && before == self.on_stage {
            return false;
        }
        if let Some(one) = self.assignments.iter_mut().find(|one| Some(&one.name) == before.as_ref()) {
            one.counts = false;
        }
        self.put(now);
        true
    }

    /// What was assumed for some hand-ins says nothing about others. What the teacher has chosen stays.
    fn forget_works(&mut self) {
        self.drop_assumption();
        self.has_chosen = false;
        self.asks_what_counts = false;
        self.works.clear();
    }

    fn drop_assumption(&mut self) {
        for name in std::mem::take(&mut self.assumed) {
            self.set_counts(&name, false);
        }
    }

    /// Returns whether there is an assignment with this name or title.
    fn set_counts(&mut self, name: &str, counts: bool) -> bool {
        let Some(one) = self.assignments.iter_mut().find(|one| one.is_called(name)) else { return false };
        one.counts = counts;
        true
    }

    /// Adds what the teacher has named.
    fn put(&mut self, assignment: Assignment) {
        self.drop_assumption();
        self.assignments.retain(|other| other.name != assignment.name);
        self.assignments.push(assignment);
    }

    /// The pieces of the files that can be read. If one cannot be read, this is the problem.
    fn readable(&mut self, pieces: Result<Vec<Piece>, String>) -> Vec<Piece> {
        let mut readable = Vec::new();
        for piece in pieces.unwrap_or_else(|why| vec![Piece::Problem { place: String::new(), why }]) {
            match piece {
                Piece::Problem { why, .. } => self.problem = Some(why),
                piece => readable.push(piece),
            }
        }
        readable
    }

    /// Offers what else the hand-ins contain. There are no marks until it is clear what counts.
    fn take(&mut self, marked: Marked, page: &Page) {
        if let Some(class) = &mut self.class {
            class.likely = marked.reading;
        }
        self.works.clone_from(&marked.works);
        for known in marked.works.iter().filter_map(|work| of_lab(&work.name, &page.library)) {
            if self.assignments.iter().all(|other| other.name != known.name) {
                self.assignments.push(Assignment { counts: false, ..known });
            }
        }
        if self.counted().next().is_some() {
            self.marked = Some(marked);
            return;
        }
        if !self.has_chosen {
            for work in obvious_works(&marked.works) {
                if self.set_counts(&work.name, true) {
                    self.assumed.push(work.name.clone());
                }
            }
        }
        if self.assumed.is_empty() {
            self.asks_what_counts = true;
        } else {
            self.mark(page);
        }
    }

    fn counted(&self) -> impl Iterator<Item = &Assignment> {
        self.assignments.iter().filter(|one| one.counts)
    }

    fn mark(&mut self, page: &Page) {
        self.job = None;
        self.asks_what_counts = false;
        if self.pieces.is_empty() {
            return;
        }
        let request = Request::Mark(Marking {
            subjects: self.counted().map(|one| (one.name.clone(), one.subject.clone())).collect(),
            pieces: self.pieces.clone(),
            class: self.class.as_ref().map_or_default(ClassFile::candidates),
            chosen: self.chosen.clone(),
            column: self.column.clone(),
            thresholds: self.thresholds.iter().flatten().copied().collect(),
            points: self.points.unwrap_or(1),
        });
        page.start_job(&mut self.job, &request, |sent| Msg::Marks(MarksMsg::Marked(sent)));
    }

    fn save(&mut self, sheet: Sheet) {
        // While a job runs, the marks are those of the earlier choices.
        if self.job.is_some() {
            return;
        }
        let Some(marked) = &self.marked else { return };
        let text = match sheet {
            Sheet::Csv => &marked.csv,
            Sheet::Excel => &marked.excel,
            Sheet::Gradebook => {
                let Some(text) = marked.gradebook.as_ref().and_then(|book| book.text.as_ref()) else {
                    return;
                };
                text
            }
        };
        let counted: Vec<&Assignment> = self.counted().collect();
        let title = if let [only] = counted[..] { &only.title } else { "recraft" };
        if !browser::save(&format!("marks-{}.csv", file_part(title)), "text/csv", text) {
            self.problem = Some(t!("This browser does not allow the page to save files.").into());
        }
    }
}

/// The lesson, the scenario, the task or the quiz of the lab that has this name in hand-ins.
fn of_lab(name: &str, library: &Library) -> Option<Assignment> {
    let (name, title, subject) = if let Some(quiz) = Quiz::named(name) {
        let templates = quiz.texts(library.templates()).ok()?;
        // Several other quizzes can have the same title.
        let title = if quiz.chapter.is_some() { quiz.title() } else { with_brackets(quiz.title(), name) };
        (name.to_owned(), title, Subject::Quiz { title: quiz.title(), templates })
    } else {
        let mut entries = library.lessons().iter().cloned().chain(scenarios());
        let entry = entries.find(|entry| entry.name() == name || entry.title() == name)?;
        let earlier = entry.earlier_texts().to_vec();
        let subject = Subject::Scenario { text: entry.text(), edition: Edition::LATEST, earlier };
        (entry.name().to_owned(), entry.title().to_owned(), subject)
    };
    Some(Assignment { name, title, subject, counts: true })
}

/// What students can hand in of that which is on the stage.
fn on_stage(page: &Page, practice: &Practice) -> Option<Assignment> {
    let session = &page.session;
    let activity = page.activity();
    // A chapter is usually one of several in a link, and the hand-ins name them all.
    if activity.chapter_work().is_some() {
        return None;
    }
    if let Some(name) = practice.quiz_on_stage(activity).or(activity.name_in_course()) {
        return of_lab(name, &page.library);
    }
    let Handout::Scenario { text, edition } = activity.handout(session)? else { return None };
    let name = session.title().to_string();
    let subject = Subject::Scenario { text: text.to_owned(), edition, earlier: Vec::new() };
    Some(Assignment { title: name.clone(), name, subject, counts: true })
}
