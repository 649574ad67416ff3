//! The address that opens what is on the stage. Every way of sharing takes it from here, so none can forget a part.
//!
//! An address either names its activity (`?lesson=…`), or carries the run or the scenario after its `#`. A name is short, and
//! brings the captions at once. A run is always possible, and stays the same in later versions of the lab.

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_lesson::{BeatText, Layout, Lesson};
use recraft_protocol::edition::Edition;
use recraft_scenario::write::time;
use recraft_session::{LessonCard, RulebookPage, Session, YouCard};

use super::model::text_to_share;
use crate::activity::{Activity, QuestionLink, Seed};
use crate::page::Page;
use crate::page::library::scenario;

/// What is on the stage.
#[derive(Clone, Copy)]
pub struct OnStage<'a> {
    pub activity: &'a Activity,
    pub session: &'a Session,
    /// Whether the user has chosen the board or the ring.
    pub logs: Option<bool>,
}

/// What an address is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// A link to this moment. It always carries the run, with the speed, the view and the selection.
    Link,
    /// The same link, to the beginning.
    Beginning,
    /// A QR code or an embedded lab at this moment. A code must be short, and an embedded lab does not look for the lesson that
    /// belongs to a run. So it has a name if it can.
    Short,
    /// The same, at the beginning.
    ShortBeginning,
    /// The code on a worksheet: it leads to the answer, or to what happens next.
    Solution,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The options of the query, with their values.
    pub options: Vec<(&'static str, String)>,
    /// Whether the run or the scenario must follow after a `#`.
    pub needs_fragment: bool,
    /// Says what is on the stage, but not in the address.
    pub omission: Option<&'static str>,
}

impl Address {
    pub(super) fn of_run() -> Self {
        Self { needs_fragment: true, ..Self::default() }
    }

    /// The part from `?` or `#` on. `fragment` is the [link](super::model::NewLink) of the run, without its `#`.
    pub fn place(&self, fragment: &str) -> String {
        self.place_with("", fragment)
    }

    /// The same, with some other options first.
    pub fn place_with(&self, others: &str, fragment: &str) -> String {
        let mut place = if others.is_empty() { String::new() } else { format!("?{others}") };
        for (name, value) in &self.options {
            place.push(if place.is_empty() { '?' } else { '&' });
            place += &format!("{name}={value}");
        }
        if self.needs_fragment {
            place += &format!("#{fragment}");
        }
        place
    }

    fn add(&mut self, name: &'static str, value: impl std::fmt::Display) {
        self.options.push((name, value.to_string()));
    }
}

impl<'a> OnStage<'a> {
    pub const fn of(page: &'a Page) -> Self {
        Self { activity: page.activity(), session: &page.session, logs: page.places.logs }
    }

    pub fn address(self, purpose: Purpose) -> Address {
        let mut address = match purpose {
            Purpose::Link => self.at_this_moment(self.name_before_run()),
            Purpose::Short => self.at_this_moment(self.name()),
            Purpose::Beginning => at_the_beginning(self.name_before_run()),
            Purpose::ShortBeginning => at_the_beginning(self.name()),
            Purpose::Solution => self.at_the_solution(),
        };
        let has_texts = !address.needs_fragment || self.card().is_some() || self.has_text();
        if let Some(logs) = self.layout_to_name(has_texts) {
            address.add("layout", if logs { "logs" } else { "ring" });
        }
        let is_guided = self.session.has_lesson() || self.session.has_task();
        if self.has_decided() || (is_guided && !has_texts) {
            address.omission = Some(t!("Others get this run, but not the text beside it."));
        }
        // People also give a link to the command line and to embedded labs, which read only the part after its `#`.
        if matches!(purpose, Purpose::Link | Purpose::Beginning) && !address.needs_fragment {
            address.add("run", 0);
            address.needs_fragment = true;
        }
        address
    }

    /// The same address for an embedded lab. It has no rulebook, but knows the run of each line as a scenario.
    pub fn for_figure(self, mut address: Address) -> Address {
        if let Some(run) = self.activity.rulebook().and_then(RulebookPage::run) {
            for option in address.options.iter_mut().filter(|(name, _)| *name == "rules") {
                *option = ("scenario", run.name());
            }
        }
        address
    }

    /// The code block that shows the built-in scenario on the stage as a figure. `None` for any other run, and after a change.
    pub fn code_block(self, from_the_beginning: bool) -> Option<String> {
        let name = match self.activity {
            Activity::Library(name) => name.clone(),
            // A figure has only its own line off.
            Activity::Rulebook(page) => page.run()?.name(),
            _ => return None,
        };
        let mut options = format!("scenario={name}");
        if self.session.has_lesson() {
            // The name opens neither a side road nor an earlier version of the scenario.
            self.name()?;
            let card = self.card()?;
            if !from_the_beginning {
                // The end of a scenario is no step that a figure could begin at.
                let last = card.lesson.script.beats.len().saturating_sub(1);
                options += &format!(" step={}", step(&card.lesson, card.place.min(last)));
            }
        } else if self.session.is_changed() || self.session.edition() != Edition::LATEST {
            return None;
        } else if !from_the_beginning && self.session.world().now_us() > 0 {
            options += &format!(" at={}", time(self.session.world().now_us()));
        }
        if let Some(logs) = self.layout_to_name(true) {
            options += if logs { " layout=logs" } else { " layout=ring" };
        }
        Some(format!("```recraft {options}\n```\n"))
    }

    /// Says what is on the stage, but not in the file that **Save scenario** writes.
    pub fn omission_of_file(self) -> Option<&'static str> {
        let has_text = self.session.text().is_some();
        let is_guided = self.session.has_lesson() || self.session.has_task();
        if self.session.sees_only_own_node() && (self.session.has_chosen_node() || !has_text) {
            Some(t!("The file has only the run. It shows every log, and asks no question."))
        } else if is_guided && !has_text {
            Some(t!("The file has this run, but not the text beside it."))
        } else {
            None
        }
    }

    fn at_this_moment(self, name: Option<Address>) -> Address {
        let mut address = name.unwrap_or_else(Address::of_run);
        if let Some(card) = self.card() {
            self.add_step(&card.lesson, card.place, &mut address);
        } else if let Activity::Written(written) = self.activity
            && self.session.has_task()
            && self.has_text()
        {
            // The task follows the last caption.
            let lesson = written.lesson();
            self.add_step(&lesson, lesson.script.beats.len(), &mut address);
        }
        if let Some(node) = self.session.you()
            && self.session.has_chosen_node()
            && !self.has_decided()
        {
            address.add("you", node);
        }
        address
    }

    fn at_the_solution(self) -> Address {
        // At a turn outside a level, the lab judges the reader's own answer.
        if self.session.has_chosen_node() && self.session.sees_only_own_node() {
            return self.at_this_moment(self.name());
        }
        if let Some(card) = self.card()
            && let Some(place) = self.place_of_solution(&card)
        {
            let mut address = self.name().unwrap_or_else(Address::of_run);
            address.add("step", step(&card.lesson, place));
            return address;
        }
        let mut address = Address::of_run();
        address.add("play", 1);
        address
    }

    /// Whether the page shows what the user's decision for a node has led to. A link has only the decision, as a command.
    fn has_decided(self) -> bool {
        matches!(self.session.you_card(), Some(YouCard::Decided { .. }))
    }

    /// The card of the lesson, if others can get its captions. These belong to the script alone.
    fn card(self) -> Option<LessonCard> {
        if self.session.lanes().compared_branch().is_some() {
            return None;
        }
        self.session.lesson().filter(|card| !card.left)
    }

    /// Whether a link carries the text of the scenario, and not only its run.
    fn has_text(self) -> bool {
        text_to_share(self.session).is_some()
    }

    fn is_level(self) -> bool {
        self.session.lesson().is_some_and(|card| card.lesson.script.you_at(card.place).is_some())
    }

    /// The name of a level or a practice question, whose runs alone would show what the question hides, or of a page of the
    /// rulebook, which is more than its run.
    fn name_before_run(self) -> Option<Address> {
        if self.is_level() || self.activity.question().is_some() || self.activity.rulebook().is_some() {
            self.name()
        } else {
            None
        }
    }

    /// The options that open the same run with its texts. `None` if only the run itself can do that.
    fn name(self) -> Option<Address> {
        let session = self.session;
        let now = session.history().moment();
        let card = self.card().filter(|card| card.fork.is_none() && now <= card.lesson.script.end);
        let is_fresh_task = session.task_begins() == Some(now) && !session.is_changed();
        let mut address = Address::default();
        match self.activity {
            Activity::Course(name) if card.is_some() || is_fresh_task => {
                address.add("lesson", name);
                // The answers of a level follow from its run. So a printed code must get the same run, also years later.
                if self.is_level() {
                    address.add("seed", session.seed());
                }
                if self.is_level() || session.edition() != Edition::LATEST {
                    address.add("edition", session.edition());
                }
            }
            // The name opens the latest version, and an old link can have brought an earlier one.
            Activity::Library(name) if *scenario(name)?.run() == card.as_ref()?.lesson.script.run => {
                address.add("scenario", name);
                // At a turn, this name stands in the place of the run.
                if self.is_level() {
                    address.add("edition", session.edition());
                }
            }
            Activity::Rulebook(page) if card.is_some() => address.add("rules", page.link()),
            Activity::Practice(question) if card.is_some() && question.in_quiz.is_none() => {
                address.add("practice", &question.link);
            }
            // The name of a quiz would give each reader another question.
            Activity::Practice(question) if card.is_some() => {
                let seed = Seed::OfRun(question.seed);
                let link = QuestionLink { kind: &question.template, seed, edition: session.edition() };
                address.add("practice", link.write());
            }
            Activity::Course(_)
            | Activity::Library(_)
            | Activity::Practice(_)
            | Activity::Free
            | Activity::Example
            | Activity::Written(_)
            | Activity::Work { .. }
            | Activity::FirstScreen
            | Activity::Rulebook(_)
            | Activity::Log(_) => return None,
        }
        Some(address)
    }

    fn add_step(self, lesson: &Lesson, place: usize, address: &mut Address) {
        // The beat that a figure has put first is no step.
        if lesson.has_opening && place == 0 {
            return;
        }
        address.add("step", step(lesson, place));
        let script = &lesson.script;
        // The moments of a flashback would open an earlier step.
        if script.beats.get(place).is_some_and(|beat| beat.flashback().is_some()) {
            return;
        }
        let now = self.session.history().moment();
        if now != script.beats.get(place).map_or(script.end, |beat| beat.at) {
            address.add("us", now.at_us);
            address.add("given", now.given);
        }
    }

    /// The beat that answers the shown question, or else the next one at which the run has moved on.
    fn place_of_solution(self, card: &LessonCard) -> Option<usize> {
        let script = &card.lesson.script;
        let mut later = card.place + 1..script.beats.len();
        if card.asks() {
            return later.find(|&place| matches!(script.beats[place].says, BeatText::Answer { .. }));
        }
        let is_later = |moment: Moment| moment > self.session.history().moment();
        let next = later.find(|&place| is_later(script.beats[place].at));
        next.or_else(|| is_later(script.end).then_some(script.beats.len()))
    }

    /// Whether the address must ask for the board or for the ring. Without its texts, a run does not know their layout.
    fn layout_to_name(self, has_texts: bool) -> Option<bool> {
        if has_texts || self.logs.is_some() {
            return self.logs;
        }
        let has_logs = self.activity.layout(self.session) != Layout::Ring;
        (has_logs != self.session.starts_with_leader()).then_some(has_logs)
    }
}

fn at_the_beginning(name: Option<Address>) -> Address {
    let Some(mut address) = name else { return Address::of_run() };
    // Without a step, a lesson goes on where its reader has left it.
    address.add("step", 1);
    address
}

/// The number of a beat in an address. It counts the beats of the author, from 1.
fn step(lesson: &Lesson, place: usize) -> usize {
    place + usize::from(!lesson.has_opening)
}
