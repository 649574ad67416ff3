//! Marks without a terminal: the teacher drops the hand-ins, which say what counts. If they disagree, the teacher chooses.
//!
//! One worker unpacks the files, and another one judges them as `recraft grade` does. Nothing leaves the browser.

pub mod view;

use recraft_grading::Points;
use recraft_grading::counting::HandedIn;
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::parse;
use recraft_scenario::practice::quiz::Quiz;
use recraft_share::hand_in;
use recraft_worker::{Answer, Marked, Marking, Piece, Reading, Request, Subject};

use crate::activity::Handout;
use crate::browser;
use crate::msg::{Dialog, MarksMsg, Msg, Sheet};
use crate::page::Page;
use crate::page::library::{Library, scenarios};
use crate::ui::words::file_part;
use crate::work::{Job, WorkFailure};

/// A task, a lesson or a quiz that can be marked.
struct Assignment {
    /// Its name in hand-ins.
    name: String,
    title: String,
    subject: Subject,
    counts: bool,
    source: Source,
}

/// Where the text of an assignment comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Lab,
    File,
    /// The teacher's own text behind the dialog. It can be another version than the students had, so it counts only by choice.
    Stage,
}

impl Assignment {
    /// A hand-in can also name it by its title.
    fn is_called(&self, name: &str) -> bool {
        self.name == name || self.title == name
    }

    /// Whether it is certainly the work with this name. A teacher's changed copy of a lesson can still have the lesson's title.
    fn is_surely(&self, name: &str) -> bool {
        self.name == name || (self.source == Source::File && self.title == name)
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
    /// The teacher's own texts, and then what the hand-ins contain.
    assignments: Vec<Assignment>,
    /// Whether the teacher has chosen what counts. Until then, it is what the hand-ins say was asked for.
    has_chosen: bool,
    /// Whether there are no marks because nothing counts.
    asks_what_counts: bool,
    /// What the hand-ins contain.
    works: Vec<HandedIn>,
    pieces: Vec<Piece>,
    class: Option<ClassFile>,
    /// The key of each decided case, with the teacher's choice.
    chosen: Vec<(String, u32)>,
    column: Option<String>,
    /// What the teacher has typed as the points for a task or an answer.
    typed_points: Option<String>,
    /// What is in the field for codes. A text with a code leaves it at once.
    pasted: String,
    /// How many texts have been pasted.
    pastes: usize,
    /// If the column has a scale: the percentage that the teacher has typed for each word.
    thresholds: Vec<Option<u32>>,
    /// How many sets of files are being unpacked.
    unpacking: usize,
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

    pub fn update(&mut self, msg: MarksMsg, page: &mut Page) {
        // The answer of the worker must not hide why a file could not be read.
        if !matches!(msg, MarksMsg::Marked(_)) {
            self.problem = None;
        }
        match msg {
            MarksMsg::Unpacking => {
                self.unpacking += 1;
                return page.places.open(Some(Dialog::Marks));
            }
            MarksMsg::Unpacked(_) if self.unpacking == 0 => return,
            MarksMsg::Unpacked(pieces) => {
                self.unpacking -= 1;
                match pieces {
                    Ok(pieces) => self.pieces.extend(pieces),
                    Err(why) => self.problem = Some(why),
                }
            }
            MarksMsg::Paste(text) if hand_in::read(&text).is_empty() => return self.pasted = text,
            MarksMsg::Paste(text) => {
                self.pasted.clear();
                self.pastes += 1;
                let place = t!("Pasted text {number}", number = self.pastes);
                self.pieces.push(Piece::Text { place, sender: String::new(), text });
                page.places.open(Some(Dialog::Marks));
            }
            MarksMsg::RemoveAll => {
                self.remove_hand_ins();
                page.places.focus("marks-files");
            }
            MarksMsg::Class(pieces) => {
                let Some(Piece::Table { place, readings }) = self.readable(pieces).pop() else { return };
                self.class = Some(ClassFile { name: place, readings, likely: 0, chosen: None });
                self.column = None;
                self.thresholds.clear();
                self.marked = None;
            }
            MarksMsg::Reading(place) => {
                let Some(class) = &mut self.class else { return };
                class.chosen = Some(place.min(class.readings.len() - 1));
                // The heads of the columns change, too.
                self.column = None;
            }
            MarksMsg::Own(pieces) => {
                for piece in self.readable(pieces) {
                    let Piece::Text { place, text, .. } = piece else { continue };
                    let name = place.trim_end_matches(".scenario").to_owned();
                    let title =
                        parse(&text).ok().and_then(|scenario| scenario.title).unwrap_or_else(|| name.clone());
                    if !self.has_chosen {
                        self.count_only(&[]);
                    }
                    self.has_chosen = true;
                    let subject = Subject::Scenario { text, edition: Edition::LATEST, earlier: Vec::new() };
                    self.add_own(Assignment { name, title, subject, counts: true, source: Source::File });
                }
            }
            MarksMsg::Count(place) => {
                let Some(one) = self.assignments.get_mut(place) else { return };
                one.counts = !one.counts;
                self.has_chosen = true;
            }
            MarksMsg::Choose { case, choice } => {
                let takes_back = self.chosen.contains(&(case.clone(), choice));
                self.chosen.retain(|(decided, _)| *decided != case);
                if !takes_back {
                    self.chosen.push((case, choice));
                }
            }
            MarksMsg::Column(column) => self.column = Some(column),
            MarksMsg::Threshold { step, percent } => {
                self.thresholds.resize(self.thresholds.len().max(step + 1), None);
                self.thresholds[step] = percent;
            }
            MarksMsg::Points(points) => self.typed_points = Some(points),
            MarksMsg::Stop => {
                self.job = None;
                self.marked = None;
                self.unpacking = 0;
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

    /// The dialog has opened. The teacher's own text on the stage can be chosen, unless a file has its title.
    pub fn open(&mut self, page: &Page) {
        let is_known = |own: &Assignment| {
            let has_file = |one: &Assignment| one.source == Source::File && one.title == own.title;
            self.assignments.iter().any(|one| one.subject == own.subject || has_file(one))
        };
        let own = own_text_on_stage(page).filter(|own| !is_known(own));
        let is_new = own.is_some();
        if let Some(own) = own {
            self.add_own(own);
        }
        if is_new || (self.marked.is_none() && self.job.is_none()) {
            self.mark(page);
        }
    }

    /// The lessons and quizzes of the lab have loaded, so the names in the hand-ins can be known now.
    pub fn hear_library(&mut self, page: &Page) {
        self.mark(page);
    }

    /// Begins with another set of hand-ins. The class list and the teacher's own texts stay.
    fn remove_hand_ins(&mut self) {
        self.assignments.retain(|one| one.source != Source::Lab);
        self.count_only(&[]);
        *self = Self {
            assignments: std::mem::take(&mut self.assignments),
            class: self.class.take(),
            typed_points: self.typed_points.take(),
            ..Self::default()
        };
    }

    /// Adds a text of the teacher in place of an earlier version. It comes first, because it can have the title of a text of the lab.
    fn add_own(&mut self, own: Assignment) {
        self.assignments
            .retain(|one| one.source == Source::Lab || (one.name != own.name && one.title != own.title));
        self.assignments.insert(0, own);
    }

    /// Makes the works with these names or titles count, and no others. Nothing counts if one of them is unknown.
    fn count_only(&mut self, names: &[String]) {
        let index_of = |name: &String| {
            self.assignments.iter().position(|one| one.source != Source::Stage && one.is_surely(name))
        };
        let indexes: Vec<usize> = names.iter().map(index_of).collect::<Option<_>>().unwrap_or_default();
        for (index, one) in self.assignments.iter_mut().enumerate() {
            one.counts = indexes.contains(&index);
        }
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
        let before: Vec<bool> = self.assignments.iter().map(|one| one.counts).collect();
        for known in marked.works.iter().filter_map(|work| of_lab(&work.name, &page.library)) {
            if self.assignments.iter().all(|other| other.name != known.name) {
                self.assignments.push(known);
            }
        }
        if !self.has_chosen {
            self.count_only(&marked.assigned);
        }
        if self.counted().next().is_none() {
            self.asks_what_counts = true;
        } else if self.assignments.iter().map(|one| one.counts).eq(before) {
            self.marked = Some(marked);
        } else {
            self.mark(page);
        }
    }

    /// What a solved task and a right answer are worth, or why the typed text does not say it.
    fn points(&self) -> Result<Points, &'static str> {
        match self.typed_points.as_deref().map_or(Ok(Points::whole(1)), str::parse)? {
            Points::ZERO => Err(t!("With 0 points, nobody could get a mark. Type a larger number.")),
            points => Ok(points),
        }
    }

    fn counted(&self) -> impl Iterator<Item = &Assignment> {
        self.assignments.iter().filter(|one| one.counts)
    }

    fn mark(&mut self, page: &Page) {
        self.job = None;
        self.asks_what_counts = false;
        let (false, Ok(points)) = (self.pieces.is_empty(), self.points()) else {
            self.marked = None;
            return;
        };
        let request = Request::Mark(Marking {
            subjects: self.counted().map(|one| (one.name.clone(), one.subject.clone())).collect(),
            pieces: self.pieces.clone(),
            class: self.class.as_ref().map_or_default(ClassFile::candidates),
            chosen: self.chosen.clone(),
            column: self.column.clone(),
            thresholds: self.thresholds.iter().flatten().copied().collect(),
            titles: self.assignments.iter().map(|one| (one.name.clone(), one.title.clone())).collect(),
            points,
        });
        page.start_job(&mut self.job, &request, |sent| Msg::Marks(MarksMsg::Marked(sent)));
    }

    fn save(&mut self, sheet: Sheet) {
        // While a job runs, the marks are those of the earlier choices.
        if self.job.is_some() || self.unpacking > 0 {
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
    Some(Assignment { name, title, subject, counts: false, source: Source::Lab })
}

fn own_text_on_stage(page: &Page) -> Option<Assignment> {
    let Handout::Scenario { text, edition } = page.activity().handout(&page.session)? else { return None };
    let name = page.session.title().to_string();
    let subject = Subject::Scenario { text: text.to_owned(), edition, earlier: Vec::new() };
    Some(Assignment { title: name.clone(), name, subject, counts: false, source: Source::Stage })
}
