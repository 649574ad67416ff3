//! A whole scenario: its texts, its setup and its steps.

use recraft_lesson as lesson;
use recraft_protocol::settings::Settings;
use recraft_sim::codec_of_record;
use recraft_sim::command::Command;
use recraft_sim::setup::{NetworkSetup, Setup};

use super::{Instruction, Step};
use crate::data::StartData;
use crate::like_etcd::LikeEtcd;
use crate::task::Task;
use crate::warning::Warning;

#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    pub title: Option<String>,
    /// The description, with one string for each paragraph.
    pub about: Vec<String>,
    /// The lesson that explains it.
    pub after: Option<String>,
    /// What students know after the scenario, with one sentence in each string.
    pub learned: Vec<String>,
    pub setup: Setup,
    pub edition_source: EditionSource,
    /// The line `data`, if there is one. The setup has its entries already.
    pub data: Option<StartData>,
    /// What `set like etcd` has added to the settings of the setup.
    pub like_etcd: LikeEtcd,
    /// Whether a kind of mark waits until a caption names it, and what a caption does not name steps back.
    pub shows_only_named: bool,
    /// The kinds of marks that each caption shows.
    pub kept: Vec<lesson::SymbolKind>,
    /// The layout of the stage, unless a caption names another one.
    pub layout: lesson::Layout,
    pub steps: Vec<Step>,
    /// The line `seeds` of an experiment, and its number.
    pub seeds: Option<(usize, u32)>,
    /// Medians that others have published for this case of an experiment: who, and the time in microseconds.
    pub published: Vec<(String, u64)>,
    /// The real outage that an experiment is about, and other real outages of its kind.
    pub observed: Option<Observed>,
    pub also_observed: Vec<Observed>,
    /// The program that had these outages. `None` without a line `observed in`.
    pub observed_in: Option<RealProgram>,
    /// Whether a majority was missing in these outages.
    pub is_observed_without_majority: bool,
    /// Whether the seed has chosen a part of the setup, or some of the lines.
    pub has_drawn_setup: bool,
    /// What is probably wrong, in the order of the lines.
    pub warnings: Vec<Warning>,
    /// What people do after the steps, if the scenario sets a task.
    pub task: Option<Task>,
    /// The text of the scenario in its plain form: with the quotation marks, blanks and capitals of the
    /// language.
    pub text: String,
}

impl Scenario {
    /// One node, and nothing else.
    pub(crate) fn empty() -> Self {
        Self {
            title: None,
            about: Vec::new(),
            after: None,
            learned: Vec::new(),
            setup: Setup::one_cluster(1, crate::grammar::USUAL_SEED),
            edition_source: EditionSource::Latest,
            data: None,
            like_etcd: LikeEtcd::default(),
            shows_only_named: false,
            kept: Vec::new(),
            layout: lesson::Layout::Ring,
            warnings: Vec::new(),
            seeds: None,
            published: Vec::new(),
            observed: None,
            also_observed: Vec::new(),
            observed_in: None,
            is_observed_without_majority: false,
            has_drawn_setup: false,
            steps: Vec::new(),
            task: None,
            text: String::new(),
        }
    }

    /// Whether the reader is a node in it.
    #[must_use]
    pub fn is_level(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.instruction, Instruction::You { node: Some(_), .. }))
    }

    /// Whether the reader acts at one of its captions.
    #[must_use]
    pub fn has_moves(&self) -> bool {
        self.steps.iter().any(|step| step.your_move().is_some())
    }

    /// The same scenario with another seed.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Option<Self> {
        crate::grammar::parse_plain(&self.text, Some(seed)).ok()
    }
}

/// Where the edition in the setup of a scenario comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditionSource {
    /// The scenario names none.
    Latest,
    /// Its line `edition`.
    Line,
    /// A link or a hand-in: see [`Scenario::as_of`].
    Recorded,
}

/// The most times in the lines `also observed`.
pub const OBSERVED_MAX: usize = 1_000;

/// The program of a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RealProgram {
    Named(String),
    Unknown,
}

/// A time that was measured in a real cluster, or its bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Observed {
    pub min_us: u64,
    /// `None` if only the lower bound is known.
    pub max_us: Option<u64>,
}

codec_of_record!(Observed { min_us, max_us });

impl Observed {
    #[must_use]
    pub fn is_exact(self) -> bool {
        self.max_us == Some(self.min_us)
    }
}

/// The settings and the network after the lines that have been read or written so far.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Present {
    pub settings: Settings,
    pub network: NetworkSetup,
}

impl Present {
    /// Notes what a command changes.
    pub(crate) const fn note(&mut self, command: &Command) {
        match command {
            Command::SetSettings { settings } => self.settings = *settings,
            Command::SetNetwork { network } => self.network = *network,
            _ => {}
        }
    }
}
