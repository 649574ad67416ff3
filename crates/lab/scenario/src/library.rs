//! The scenarios of the lab: the library, and the lessons and tasks of the course.
//!
//! They are text files. An [`Entry`] reads its own text only as far as it is needed: a list shows titles and descriptions,
//! and a scenario is played only when it is opened.

use std::cell::OnceCell;
use std::rc::Rc;

use recraft_explain::words::settings::{mistake_meaning, mistake_title};
use recraft_i18n::punctuation::paragraph;
use recraft_lesson::{Lesson, Part};
use recraft_protocol::edition::Edition;
use recraft_protocol::mistakes::Mistake;
use recraft_rules::book::LineSet;
use recraft_sim::order::Order as _;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;

use crate::lesson::{beats, minutes, script};
use crate::model::Scenario;
use crate::rulebook::{self, LineRun};
use crate::task::without_solution;
use crate::{parse, play, with_edition};

/// The path of each scenario in the project, and its text in English. `build.rs` writes this list. It is for native
/// programs. The page loads the scenarios in the reader's language.
pub const SCENARIOS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// Only the paths of [`SCENARIOS`]. The compiler copies them, so a program that uses them does not contain the texts.
const PATHS: [&str; SCENARIOS.len()] = {
    let mut paths = [""; SCENARIOS.len()];
    let mut place = 0;
    while place < paths.len() {
        paths[place] = SCENARIOS[place].0;
        place += 1;
    }
    paths
};

/// The texts that lessons and scenarios had in earlier editions of the protocol, and levels with another start, in the same form.
/// See [`Entry::in_edition`] and [`Entry::with_earlier_start`].
const EARLIER_TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/earlier_texts.rs"));

/// The templates of the practice questions, in the same form.
pub const PRACTICE: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/practice.rs"));

/// The templates of the questions that follow the chapters, in the same form.
pub const CHAPTER_QUIZZES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/chapter_quizzes.rs"));

/// The ready experiments, in the same form.
pub const EXPERIMENTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/experiments.rs"));

/// Ends each scenario in the files that the page loads. `cargo xtask` writes them.
const ENDS: char = '\u{c}';

/// The topic of a scenario in the library. The page shows the scenarios in these groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Shelf {
    /// The stories for a first visit.
    Start,
    /// Failures of real systems and from the literature, each with its source.
    Famous,
    /// What operators do, as figures to copy.
    Runbooks,
    /// Elections and logs: Raft.
    Raft,
    Members,
    Splits,
    Merges,
    /// The effects of deliberate mistakes.
    Mistakes,
    /// The short scenes of the ready lectures, which teachers can also use in their own.
    Lectures,
}

impl Shelf {
    /// All topics, in the order in which the page shows them.
    pub const ALL: [Self; 9] = [
        Self::Start,
        Self::Famous,
        Self::Runbooks,
        Self::Raft,
        Self::Members,
        Self::Splits,
        Self::Merges,
        Self::Mistakes,
        Self::Lectures,
    ];
}

/// The shelf for each scenario. The first entry that matches the beginning of its name decides.
const SHELVES: [(&str, Shelf); 24] = [
    ("chapter", Shelf::Start),
    ("raft-in-five-minutes", Shelf::Start),
    ("watch-a-split", Shelf::Start),
    ("watch-a-merge", Shelf::Start),
    ("why-a-leader-is-busy", Shelf::Splits),
    ("why-a-split-is-hard", Shelf::Splits),
    ("why-an-epoch", Shelf::Splits),
    ("why-a-merge-needs-promises", Shelf::Merges),
    ("why-no-manager", Shelf::Merges),
    ("an-old-value", Shelf::Mistakes),
    ("a-missing-fsync", Shelf::Mistakes),
    ("figure-8-mistake", Shelf::Mistakes),
    ("single-server-change-bug", Shelf::Mistakes),
    ("election", Shelf::Raft),
    ("split-vote", Shelf::Raft),
    ("log-repair", Shelf::Raft),
    ("a-client-on-each-side", Shelf::Raft),
    ("figure-7", Shelf::Raft),
    ("figure-8", Shelf::Raft),
    ("figure-1", Shelf::Members),
    ("single-server-change", Shelf::Members),
    ("figure-3", Shelf::Splits),
    ("split", Shelf::Splits),
    ("merge", Shelf::Merges),
];

/// The number of the last lesson in each part of the course.
const PARTS: [(u32, Part); 3] = [(10, Part::Raft), (19, Part::Recraft), (u32::MAX, Part::Puzzles)];

fn part_of_lesson(name: &str) -> Option<Part> {
    let number: u32 = name.split('-').next()?.parse().ok()?;
    PARTS.into_iter().find(|(last, _)| number <= *last).map(|(_, part)| part)
}

/// A scenario of the lab.
#[derive(Debug)]
pub struct Entry {
    /// The path of its file in the project.
    path: String,
    text: String,
    /// The texts that it had before, each with its last edition.
    earlier: Vec<(Edition, String)>,
    /// The text of a level from before its nodes began with other data.
    earlier_start: Option<String>,
    /// Only the title and the description.
    head: OnceCell<Scenario>,
    scenario: OnceCell<Scenario>,
    lesson: OnceCell<Rc<Lesson>>,
}

/// The scenarios of the library, sorted by shelf and name.
#[must_use]
pub fn library(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.shelf().is_some());
    entries.order_by(|a, b| (a.shelf(), a.name()).cmp(&(b.shelf(), b.name())));
    entries
}

/// The lessons of the course in their order, then the tasks and the levels.
#[must_use]
pub fn course(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.part().is_some());
    entries
}

/// The templates of the practice questions, in the order of the course.
#[must_use]
pub fn practice(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.file().0 == "practice");
    entries
}

/// The same, and after them those of the chapters' quizzes.
#[must_use]
pub fn templates(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.file().0 == "practice" || entry.is_of_chapter());
    entries
}

/// The runs of the rulebook's lines, with each line off and on. Only the rulebook lists them.
#[must_use]
pub fn line_runs(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.line_run().is_some());
    entries
}

/// The ready experiments.
#[must_use]
pub fn experiments(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.file().0 == "experiments");
    entries
}

/// The ready lectures. Their texts are Markdown, not scenarios.
#[must_use]
pub fn lectures(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.retain(|entry| entry.file().0 == "lectures");
    entries
}

impl Entry {
    /// The templates of the practice questions in English, for native programs.
    #[must_use]
    pub fn all_practice() -> Vec<Self> {
        PRACTICE.iter().map(|(path, text)| Self::new(path, text)).collect()
    }

    /// The same, and after them those of the chapters' quizzes.
    #[must_use]
    pub fn all_templates() -> Vec<Self> {
        PRACTICE.iter().chain(CHAPTER_QUIZZES).map(|(path, text)| Self::new(path, text)).collect()
    }

    /// The ready experiments in English, for native programs.
    #[must_use]
    pub fn all_experiments() -> Vec<Self> {
        EXPERIMENTS.iter().map(|(path, text)| Self::new(path, text)).collect()
    }

    /// All scenarios of the project in English, for native programs.
    #[must_use]
    pub fn all() -> Vec<Self> {
        Self::of_files(SCENARIOS.iter().chain(EARLIER_TEXTS).copied())
    }

    /// All scenarios of the project without their texts. They have only a name, and a shelf or a part.
    pub(crate) fn all_without_texts() -> Vec<Self> {
        Self::of_files(PATHS.iter().map(|path| (*path, "")))
    }

    /// The scenarios in a file that the page loads. Each one begins with its path on a line.
    #[must_use]
    pub fn read(file: &str) -> Vec<Self> {
        Self::of_files(file.split(ENDS).filter_map(|part| part.split_once('\n')))
    }

    /// Takes paths and texts. An earlier text is no entry of its own, and comes after the present one. The replays of the
    /// rulebook's runs have no files, and are added at the end.
    fn of_files<'a>(files: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<Self> {
        let mut entries: Vec<Self> = Vec::new();
        for (path, text) in files {
            if let Some(file) = path.strip_prefix("levels/earlier/") {
                if let Some(level) = entries.iter_mut().find(|entry| entry.path == format!("levels/{file}")) {
                    level.earlier_start = Some(text.into());
                }
                continue;
            }
            let Some((present, edition)) = of_earlier_text(path) else {
                entries.push(Self::new(path, text));
                continue;
            };
            if let Some(entry) = entries.iter_mut().find(|entry| entry.path == present) {
                entry.earlier.push((edition, text.into()));
            }
        }
        let replays: Vec<Self> =
            entries.iter().filter_map(|entry| entry.with_lines_off(LineSet::EMPTY)).collect();
        entries.extend(replays);
        entries
    }

    fn new(path: &str, text: &str) -> Self {
        let head = OnceCell::new();
        let scenario = OnceCell::new();
        let lesson = OnceCell::new();
        Self {
            path: path.into(),
            text: text.into(),
            earlier: Vec::new(),
            earlier_start: None,
            head,
            scenario,
            lesson,
        }
    }

    /// The line of the rulebook whose run this is.
    #[must_use]
    pub fn line_run(&self) -> Option<LineRun> {
        match self.file() {
            (rulebook::FOLDER, name) => LineRun::named(name),
            _ => None,
        }
    }

    /// The same commands while these lines are off. `None` unless this is the file of a line of the rulebook.
    #[must_use]
    pub fn with_lines_off(&self, off: LineSet) -> Option<Self> {
        let LineRun { line, is_on: false } = self.line_run()? else { return None };
        let name = LineRun { line, is_on: !off.contains(line) }.name();
        Some(Self::new(
            &format!("{}/{name}.scenario", rulebook::FOLDER),
            &rulebook::text(&self.text, line, off),
        ))
    }

    /// The game that a level makes with this seed. `None` if it is no level.
    #[must_use]
    pub fn game(&self, seed: u64) -> Option<Self> {
        if self.part() != Some(Part::Levels) {
            return None;
        }
        let (header, rest) = self.text.split_once('\n')?;
        Some(Self::new(&self.path, &format!("{header}\nseed {seed}\n{rest}")))
    }

    /// The same entry, as it was played in this edition of the protocol. A later edition can have needed another seed or
    /// another step, but shared and kept runs still need their captions. So the text from before such a change stays in a
    /// folder such as `lessons/edition-3`.
    #[must_use]
    pub fn in_edition(&self, edition: Edition) -> Self {
        let earlier = self.earlier.iter().filter(|(last, _)| edition <= *last).min_by_key(|(last, _)| *last);
        let text = earlier.map_or(&self.text, |(_, text)| text);
        Self::new(&self.path, &with_edition(text, edition))
    }

    /// The texts that it had before, each with its last edition. See [`Self::in_edition`].
    #[must_use]
    pub fn earlier_texts(&self) -> &[(Edition, String)] {
        &self.earlier
    }

    /// The level as it was before its nodes began with other data. It has the same questions at the same moments. Only shared and
    /// kept runs need it, because their setup has that data. Its text is in `levels/earlier`.
    #[must_use]
    pub fn with_earlier_start(&self) -> Option<Self> {
        Some(Self::new(&self.path, self.earlier_start.as_ref()?))
    }

    /// The entry as it was played for a run with this setup: in its edition, and a level with its seed and its start.
    #[must_use]
    pub fn for_setup(self: &Rc<Self>, setup: &Setup) -> Rc<Self> {
        if let Some(earlier) = self.with_earlier_start() {
            let game = Rc::new(earlier).as_played(setup.edition, setup.seed);
            if game.scenario().setup.is_like(setup) {
                return game;
            }
        }
        self.as_played(setup.edition, setup.seed)
    }

    /// The entry in this edition, and a level with this seed.
    #[must_use]
    pub fn as_played(self: &Rc<Self>, edition: Edition, seed: u64) -> Rc<Self> {
        let entry = if edition == Edition::LATEST { self.clone() } else { Rc::new(self.in_edition(edition)) };
        entry.game(seed).map_or(entry, Rc::new)
    }

    /// The name of the file without its ending.
    #[must_use]
    pub fn name(&self) -> &str {
        self.file().1
    }

    /// The folder and the name of the file.
    fn file(&self) -> (&str, &str) {
        let path = self.path.trim_end_matches(".scenario").trim_end_matches(".md");
        path.rsplit_once('/').unwrap_or(("", path))
    }

    /// The topic, if the scenario belongs to the library.
    #[must_use]
    pub fn shelf(&self) -> Option<Shelf> {
        match self.file() {
            ("scenarios", name) => {
                SHELVES.into_iter().find(|(beginning, _)| name.starts_with(beginning)).map(|(_, shelf)| shelf)
            }
            ("scenarios/baseline", "manager-merges") => Some(Shelf::Merges),
            ("scenarios/baseline", _) => Some(Shelf::Splits),
            ("scenarios/mistakes", _) => Some(Shelf::Mistakes),
            ("scenarios/famous", _) => Some(Shelf::Famous),
            ("scenarios/runbooks", _) => Some(Shelf::Runbooks),
            ("lectures/scenes", _) => Some(Shelf::Lectures),
            _ => None,
        }
    }

    /// Whether it is a template in the quiz of a chapter.
    #[must_use]
    pub fn is_of_chapter(&self) -> bool {
        self.file().0 == "practice/chapters"
    }

    /// Whether it is an earlier version of a scenario, which is kept for old links.
    #[must_use]
    pub fn is_earlier(&self) -> bool {
        self.file().0 == "scenarios/earlier"
    }

    /// Whether this is its run.
    #[must_use]
    pub fn plays(&self, run: &Run) -> bool {
        // Only a scenario with the same setup needs to be played for this.
        self.scenario().setup.is_like(&run.setup) && self.run().commands == run.commands
    }

    /// The part of the course to which it belongs, if any. The number at the beginning of a lesson's name decides.
    #[must_use]
    pub fn part(&self) -> Option<Part> {
        match self.file() {
            ("tasks", _) => Some(Part::Tasks),
            ("levels", _) => Some(Part::Levels),
            ("lessons", name) => part_of_lesson(name),
            _ => None,
        }
    }

    /// Whether a kind of practice question needs only the lessons about Raft. These end before membership changes.
    #[must_use]
    pub fn needs_only_raft(&self) -> bool {
        self.scenario().after.as_deref().and_then(part_of_lesson) == Some(Part::Raft)
    }

    /// A test makes sure that each scenario of the project can be read. If not, it is empty.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        self.scenario.get_or_init(|| read(&self.text))
    }

    fn head(&self) -> &Scenario {
        self.head.get_or_init(|| {
            let is_head =
                |line: &&str| ["recraft ", "title ", "about "].iter().any(|word| line.starts_with(word));
            let lines: Vec<&str> = self.text.lines().filter(is_head).chain(["nodes 1"]).collect();
            read(&lines.join("\n"))
        })
    }

    /// The text of its file.
    #[must_use]
    pub fn source(&self) -> &str {
        &self.text
    }

    /// The text that people may see: without the solution of a task.
    #[must_use]
    pub fn text(&self) -> String {
        without_solution(&self.scenario().text)
    }

    /// The title. Deliberate mistakes have the same one everywhere in the lab.
    #[must_use]
    pub fn title(&self) -> &str {
        let mistake = Mistake::named(self.name()).map(mistake_title);
        mistake.or(self.head().title.as_deref()).unwrap_or_else(|| self.name())
    }

    /// The description, in one or two sentences.
    #[must_use]
    pub fn about(&self) -> String {
        let mistake = Mistake::named(self.name()).map(mistake_meaning);
        mistake.map_or_else(|| paragraph(&self.head().about), str::to_owned)
    }

    /// About how many minutes a reader needs.
    #[must_use]
    pub fn minutes(&self) -> u32 {
        minutes(&self.scenario().steps)
    }

    /// The number of beats.
    #[must_use]
    pub fn beats(&self) -> usize {
        if self.scenario().is_level() {
            self.lesson().script.beats.len()
        } else {
            beats(&self.scenario().steps)
        }
    }

    /// The played scenario with its captions.
    #[must_use]
    pub fn lesson(&self) -> &Rc<Lesson> {
        self.lesson.get_or_init(|| {
            Rc::new(Lesson {
                has_opening: false,
                text: self.text.clone(),
                name: self.name().into(),
                part: self.part(),
                title: self.title().into(),
                about: self.about(),
                learned: self.scenario().learned.clone(),
                script: script(play(self.scenario())),
            })
        })
    }

    #[must_use]
    pub fn run(&self) -> &Run {
        &self.lesson().script.run
    }
}

/// For a path such as `lessons/edition-3/NAME.scenario`: the path of the present text, and the edition.
fn of_earlier_text(path: &str) -> Option<(String, Edition)> {
    let (folder, rest) = path.split_once("/edition-")?;
    let (number, file) = rest.split_once('/')?;
    let edition = Edition::try_from(number.parse::<u32>().ok()?).ok()?;
    Some((format!("{folder}/{file}"), edition))
}

fn read(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|_| Scenario::empty())
}
