//! The course: loads and starts the lessons, and stores the reader's progress.

pub mod card;
pub mod course;
pub mod list;
pub mod stairs;
mod standing;

use std::rc::Rc;

use recraft_history::lesson::{Beat, Lesson, Link, Part, Says};
use recraft_script::library::{self, Entry};
use recraft_share::hand_in::{Played, Work, read};
use recraft_words::t;

use crate::browser;
use crate::msg::{LessonsMsg, Msg, Tab};
use crate::page::Page;
use crate::page::library::{scenario, scenario_with};
use crate::session::{Action, LessonCard, LessonStep, Solution, TaskCard, TaskOrigin, TaskPlayer, TaskStep};

use card::NowYou;
use course::{Progress, lesson_of, task_of};
use standing::Standing;

use crate::features::practice::Practice;

/// The storage key of the reader's progress.
const PROGRESS_KEY: &str = "recraft-lessons";
/// For this long after the card has changed, clicks on an answer are ignored. They were meant for the Next
/// button, which was there before.
const HASTE_MS: f64 = 400.0;

/// The lessons, and whether they are loaded.
#[derive(Default)]
pub enum Shelf {
    /// They have not been needed yet.
    #[default]
    Closed,
    Coming,
    /// They could not be loaded.
    Missing,
    Open(Vec<Rc<Entry>>),
}

#[derive(Default)]
pub struct Lessons {
    pub shelf: Shelf,
    pub progress: Progress,
    pub practice: Practice,
    /// The lesson to start as soon as the lessons are loaded.
    wanted: Option<String>,
    /// The question to ask as soon as the lessons are loaded. `None` in it means any question.
    question: Option<Option<String>>,
    /// Whether a shared run waits for its captions.
    recognises: bool,
    /// The view to which the shown caption refers.
    view: Option<Tab>,
    /// The shown beat, and when it appeared, in milliseconds.
    shown: (usize, f64),
    /// The lesson that the address and the title of the page name.
    named: Option<Named>,
    /// The hand-in to show as soon as the lessons are loaded.
    work: Option<String>,
    /// The lessons and scenarios whose captions led here, with their beats. The last one is the nearest.
    roads: Vec<Stop>,
    /// The beat that was shown last.
    last: Option<Stop>,
    /// What other scripts of the page have heard last.
    told: Option<Standing>,
}

/// A beat of a lesson or scenario.
type Stop = (Rc<Lesson>, usize);

/// The lesson in the address, with the address before and after it was added, and the title before.
struct Named {
    lesson: String,
    before: String,
    since: String,
    title: String,
}

impl Lessons {
    /// Restores the reader's progress. A link can ask for a lesson.
    pub fn new(wanted: Option<String>, question: Option<String>) -> Self {
        let question = question.map(Some);
        let progress = browser::recall(PROGRESS_KEY).as_deref().map(Progress::read).unwrap_or_default();
        let practice = Practice::stored();
        Self { progress, practice, wanted, question, shown: (0, f64::NEG_INFINITY), ..Self::default() }
    }

    pub fn update(&mut self, msg: LessonsMsg, page: &mut Page) {
        match msg {
            LessonsMsg::Fetch => self.fetch(page),
            LessonsMsg::Fetched(file) => {
                let course = |text: String| {
                    let entries = library::course(Entry::read(&text)).into_iter().map(Rc::new).collect();
                    Shelf::Open(entries)
                };
                if let Some(text) = &file {
                    self.practice.set_kinds(library::practice(Entry::read(text)));
                }
                self.shelf = file.map_or(Shelf::Missing, course);
                if let Some(name) = self.wanted.take() {
                    self.begin(&name, page);
                }
                if let Some(question) = self.question.take() {
                    self.practise(question, page);
                }
                self.recognise(page);
                if let Some(work) = self.work.take() {
                    self.show_work(work, page);
                }
            }
            LessonsMsg::Recognise => {
                self.recognises = true;
                self.fetch(page);
                self.recognise(page);
            }
            LessonsMsg::Begin(name) => self.begin(&name, page),
            LessonsMsg::Return => self.go_back(page),
            LessonsMsg::Practise(question) => self.practise(question, page),
            LessonsMsg::ShowWork(text) => self.show_work(text, page),
        }
    }

    /// Loads the lessons, if they are not there yet.
    pub fn fetch(&mut self, page: &Page) {
        if matches!(self.shelf, Shelf::Closed | Shelf::Missing) {
            self.shelf = Shelf::Coming;
            let on = page.on.clone();
            browser::fetch(&browser::lessons(), move |file| {
                on.emit(Msg::Lessons(LessonsMsg::Fetched(file)));
            });
        }
    }

    /// Loads the lessons if a link asks for one of them.
    pub fn fetch_wanted(&mut self, page: &Page) {
        if self.wanted.is_some() || self.question.is_some() {
            self.fetch(page);
        }
    }

    /// A link contains only the run of a lesson. The captions come from here.
    fn recognise(&mut self, page: &mut Page) {
        if !matches!(self.shelf, Shelf::Open(_)) || !std::mem::take(&mut self.recognises) {
            return;
        }
        let run = page.session.history().run();
        let lesson = self.all().iter().find(|entry| entry.beats() > 0 && entry.plays(&run)).cloned();
        if let Some(entry) = lesson.or_else(|| scenario_with(&run).filter(|entry| entry.beats() > 0)) {
            page.session.origin.title = Some(entry.title().into());
            page.session.add_captions(entry.lesson().clone());
        }
    }

    /// The lessons and tasks, if they are loaded.
    pub fn all(&self) -> &[Rc<Entry>] {
        if let Shelf::Open(lessons) = &self.shelf { lessons } else { &[] }
    }

    fn named(&self, name: &str) -> Option<&Rc<Entry>> {
        self.all().iter().find(|entry| entry.name() == name)
    }

    /// Updates everything that depends on the shown beat or on the task: the reader's progress, the address, and the
    /// view to which the caption refers.
    pub fn follow(&mut self, card: Option<&LessonCard>, task: Option<&TaskCard>, page: &mut Page) {
        // The beats of a side road are not those of the lesson.
        if card.is_some_and(|card| card.fork.is_some()) {
            return;
        }
        self.practice.follow(card);
        self.note_progress(card, page);
        self.follow_road(card);
        // Its captions lead to lessons, whose titles are shown.
        if card.is_some_and(LessonCard::is_scenario) && matches!(self.shelf, Shelf::Closed) {
            self.fetch(page);
        }
        if let Some(task) =
            task.filter(|task| matches!(task.origin, TaskOrigin::Course(_) | TaskOrigin::Shared))
        {
            self.note(task.name_in_course(), &page.session.title(), usize::from(task.has_solution), 1, page);
        }
        self.tell_standing(match task {
            Some(task) => Some(Standing::of_task(task, &page.session.title())),
            None => card.map(Standing::of_lesson),
        });
        if page.embedded.is_none() {
            let question = self.practice.open().map(|open| format!("practice={open}"));
            let lesson = card.and_then(|card| {
                let name = card.name_in_course().map(|name| format!("lesson={name}"));
                Some((name.or(question)?, card.lesson.title.as_str()))
            });
            let title = page.session.title();
            let task = task.and_then(|task| Some((format!("lesson={}", task.name_in_course()?), &*title)));
            self.name_lesson(task.or(lesson).as_ref());
        }
        self.open_view_of_caption(card, page);
    }

    /// Notes the way back when a caption has led to another lesson or scenario.
    fn follow_road(&mut self, card: Option<&LessonCard>) {
        let now = card.map(|card| (card.lesson.clone(), card.place));
        let name = |stop: &Option<Stop>| stop.as_ref().map(|(lesson, _)| lesson.name.clone());
        let before = std::mem::replace(&mut self.last, now);
        if name(&before) == name(&self.last) {
            return;
        }
        let to = name(&self.last).unwrap_or_default();
        // After the last beat, there is nothing to go back to.
        let leads_here = |(lesson, place): &Stop| match lesson.script.beats.get(*place..) {
            Some([Beat { says: Says::Caption { see, .. }, .. }, _, ..]) => see
                .iter()
                .any(|link| matches!(link, Link::Lesson(name) | Link::Scenario(name) if *name == to)),
            _ => false,
        };
        match before.filter(leads_here) {
            Some(before) => self.roads.push(before),
            None => self.roads.clear(),
        }
    }

    /// The title of the lesson or scenario to which the way back leads.
    pub fn way_back(&self) -> Option<&str> {
        self.roads.last().map(|(lesson, _)| lesson.title.as_str())
    }

    fn go_back(&mut self, page: &mut Page) {
        let Some((lesson, place)) = self.roads.pop() else { return };
        if let Some(entry) = self.named(&lesson.name) {
            page.open_lesson(entry, place);
        } else if page.open_library(&lesson.name) {
            page.act(Action::Lesson(LessonStep::To(place)));
        } else {
            page.open_run(Some(lesson.title.as_str().into()), |session| {
                session.play_lesson(lesson.clone(), place);
            });
        }
        // This is the way back, and not another side road.
        self.last = Some((lesson, place));
    }

    fn tell_standing(&mut self, now: Option<Standing>) {
        let now = now.map(|now| now.after(self.told.as_ref()));
        if self.told != now {
            now.iter().for_each(|now| browser::tell_result(&now.value()));
            self.told = now;
        }
    }

    /// Opens the view to which a caption refers, once for each caption.
    fn open_view_of_caption(&mut self, card: Option<&LessonCard>, page: &mut Page) {
        let view = |link: &Link| if let Link::View(name) = link { Tab::named(name) } else { None };
        let view = card.into_iter().flat_map(LessonCard::links).find_map(view);
        if view != self.view {
            self.view = view;
            if let Some(tab) = view {
                page.places.show(tab);
                page.frames.request();
            }
        }
    }

    /// The lessons, scenarios and views to which the shown caption links, with their titles.
    pub fn links(&self, card: &LessonCard) -> Vec<(Link, String)> {
        let explains = self.practice.lesson().filter(|_| card.is_practice() && !card.asks() && !card.left);
        if let Some(lesson) = explains {
            let link = Link::Lesson(lesson.to_owned());
            return vec![(link.clone(), self.title_of(&link))];
        }
        card.links().into_iter().map(|link| (link.clone(), self.title_of(link))).collect()
    }

    fn title_of(&self, link: &Link) -> String {
        match link {
            Link::Lesson(name) => {
                let lessons = self.all();
                let place = lessons.iter().position(|lesson| lesson.name() == name);
                place.map_or_else(
                    || name.clone(),
                    |place| {
                        t!("Lesson {number}: {title}", number = place + 1, title = lessons[place].title())
                    },
                )
            }
            Link::Scenario(name) | Link::SideRoad { name, .. } => {
                let entry = scenario(name);
                t!("Scenario: {title}", title = entry.as_ref().map_or(name.as_str(), |entry| entry.title()))
            }
            Link::View(name) => {
                t!("View: {title}", title = Tab::named(name).map_or(name.as_str(), |tab| tab.name()))
            }
        }
    }

    fn begin(&mut self, name: &str, page: &mut Page) {
        if matches!(self.shelf, Shelf::Closed | Shelf::Coming) {
            self.wanted = Some(name.into());
            return self.fetch(page);
        }
        if matches!(self.shelf, Shelf::Missing) {
            return page.refuse(t!(
                "The lessons could not be loaded. Check your connection, then open “Lessons” again."
            ));
        }
        let Some(entry) = self.named(name) else {
            return page.refuse(t!(
                "There is no lesson called “{name}”. Open “Lessons” to see the full list.",
                name
            ));
        };
        page.open_lesson(entry, self.progress.place(name));
    }

    fn practise(&mut self, question: Option<String>, page: &mut Page) {
        if !matches!(self.shelf, Shelf::Open(_)) {
            self.question = Some(question);
            return self.fetch(page);
        }
        self.practice.ask(question.as_deref(), page);
    }

    /// Shows the first work of a hand-in.
    fn show_work(&mut self, text: String, page: &mut Page) {
        if matches!(self.shelf, Shelf::Closed | Shelf::Coming) {
            self.work = Some(text);
            return self.fetch(page);
        }
        let hand_in = match read(&text).into_iter().next() {
            Some(Ok(hand_in)) => hand_in,
            Some(Err(bad)) => return page.refuse(bad.to_string()),
            None => return page.refuse(t!("This link contains no work. Copy the whole link.")),
        };
        let name = hand_in.name;
        let Some(Work { of, played, .. }) = hand_in.works.into_iter().next() else { return };
        let entry = self.named(&of).cloned();
        let title = entry.as_ref().map_or(&*of, |entry| entry.title());
        let Some(Played { run, at }) = played else {
            return page.refuse(t!(
                "{name} has answered the questions of “{title}”. The teacher reads the answers with `recraft grade`.",
                name,
                title
            ));
        };
        let task = entry.as_ref().and_then(|entry| TaskPlayer::of_course(entry).ok());
        let shown = t!("{name}: {title}", name, title);
        page.make_way(Some(shown.into()), |session| match task {
            Some(task) => {
                session.play_task(task.with_origin(TaskOrigin::Work(name.into())));
                session.show_attempt(Solution { run, end: at });
            }
            None => session.load(run, at.at_us),
        });
        page.places.open(None);
    }

    fn note_progress(&mut self, card: Option<&LessonCard>, page: &Page) {
        let Some(card) = card.filter(|card| !card.left) else { return };
        if self.shown.0 != card.place {
            self.shown = (card.place, browser::now_ms());
        }
        if card.is_practice() {
            return;
        }
        self.note(
            card.name_in_course(),
            &card.lesson.title,
            card.place,
            card.lesson.script.beats.len(),
            page,
        );
    }

    /// The page around a SCORM module reads what this stores. It knows a lesson or task that is not in the course by
    /// its title.
    fn note(&mut self, name: Option<&str>, title: &str, place: usize, end: usize, page: &Page) {
        if page.embedded.is_some() && name.is_none() {
            return;
        }
        let name = name.map_or_else(|| title.replace(['=', ';'], " "), str::to_owned);
        if self.progress.note(&name, place, end) {
            browser::remember(PROGRESS_KEY, Some(&self.progress.write()));
        }
    }

    /// Whether a click comes so soon after the card has changed that it was meant for the previous card.
    pub fn is_hasty(&self, action: &Action) -> bool {
        matches!(action, Action::Lesson(LessonStep::Choose(_))) && browser::now_ms() - self.shown.1 < HASTE_MS
    }

    /// During a lesson of the course, the address and the title name the lesson. So it opens again after a
    /// reload, and a bookmark says what it is. After the lesson, the old address and title come back.
    fn name_lesson(&mut self, lesson: Option<&(String, &str)>) {
        let name = lesson.map(|(name, _)| name.as_str());
        if self.named.as_ref().map(|named| named.lesson.as_str()) == name {
            return;
        }
        let (mut before, mut title) = (browser::place(), browser::title());
        if let Some(named) = self.named.take() {
            title = named.title;
            if named.since == before {
                before = named.before;
            }
        }
        let since = match name {
            Some(name) if !browser::query().split('&').any(|pair| pair == name) => format!("?{name}"),
            Some(_) => browser::place(),
            None => before.clone(),
        };
        browser::replace_address(&since);
        browser::set_title(
            &lesson.map_or_else(|| title.clone(), |(_, lesson)| format!("{lesson} – {title}")),
        );
        self.named = name.map(|name| Named { lesson: name.into(), before, since, title });
    }

    /// The task that belongs to the lesson on the stage.
    pub fn task_after(&self, card: &LessonCard) -> Option<NowYou> {
        if let Some(text) = &card.task {
            return Some(NowYou { text: text.to_string(), begin: Msg::Act(Action::Task(TaskStep::Begin)) });
        }
        let name = task_of(card.name_in_course()?)?;
        let text = self.named(name)?.scenario().task.as_ref()?.text.clone();
        Some(NowYou { text, begin: Msg::Lessons(LessonsMsg::Begin(name.into())) })
    }

    /// The lesson after the one on the stage.
    pub fn next(&self, card: &LessonCard) -> Option<&Rc<Entry>> {
        self.next_to(card.name_in_course()?)
    }

    /// The lesson after the one to which this task belongs.
    pub fn next_after_task(&self, card: &TaskCard) -> Option<&Rc<Entry>> {
        let number = lesson_of(card.name_in_course()?)?;
        let lesson = self.all().iter().find(|lesson| lesson.name().starts_with(number))?;
        self.next_to(lesson.name())
    }

    fn next_to(&self, name: &str) -> Option<&Rc<Entry>> {
        let lessons = self.all();
        let place = lessons.iter().position(|lesson| lesson.name() == name)?;
        lessons.get(place + 1).filter(|lesson| lesson.part() != Some(Part::Tasks))
    }

    /// Handles a key during a lesson. Returns whether the key does anything.
    pub fn press(&mut self, key: &str, card: &LessonCard, page: &mut Page) -> bool {
        let tell = match (key, card.chosen_by(key)) {
            (_, Some(choice)) => LessonStep::Choose(choice),
            ("enter" | "pagedown" | "r", _) => LessonStep::Next,
            ("n", _) if !card.left => LessonStep::Next,
            ("b" | "pageup", _) => LessonStep::Back,
            // A reader who types the number of the answer does not want to choose another answer or a node.
            (key, _)
                if card.is_open() && card.has_numbers() && key.bytes().all(|byte| byte.is_ascii_digit()) =>
            {
                return true;
            }
            _ => return false,
        };
        let over = card.place >= card.lesson.script.beats.len();
        if card.is_practice() && !card.asks() && !card.left && !card.moving && tell == LessonStep::Next {
            self.practise(None, page);
        } else if over && tell == LessonStep::Next && !card.left {
            if let Some(name) = self.next(card).map(|lesson| lesson.name().to_owned()) {
                self.begin(&name, page);
            }
        } else {
            page.act(Action::Lesson(tell));
        }
        true
    }
}
