//! What an experiment compares and measures.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_lesson::nodes_by_name;
use recraft_protocol::edition::Edition;
use recraft_scenario::model::{ClusterFact, Condition, Instruction, Quantity, Scenario};
use recraft_scenario::player::Player;
use recraft_scenario::source::{Source, SpanKind};
use recraft_sim::codec_of_record;
use recraft_trace::System;

use crate::experiment::measure_of;
use crate::program::{self, Pace};
use crate::{Experiment, Real};

/// All that a [`Chart`](crate::Chart) needs besides the results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design {
    pub title: String,
    pub about: Vec<String>,
    /// The title of each block `vary`.
    pub varied: Vec<String>,
    /// The same with the numbers of the nodes, for files that programs read.
    pub written_varied: Vec<String>,
    pub cases: Vec<Case>,
    pub first_seed: u64,
    pub seeds: u32,
    /// What is shown first.
    pub quantity: Quantity,
    /// The condition of [`Quantity::TimeUntil`], if there is one.
    pub until: Option<Until>,
    /// The length of the window.
    pub within_us: u64,
    /// The sentences that name an earlier edition of the protocol, latency, disks and patience.
    pub simulated: String,
    pub real: Option<Real>,
    /// Why the chart has no verdict, if the lab does not model the real program.
    pub no_verdict: Option<String>,
    /// Whether a client sends requests in some case.
    pub has_clients: bool,
}

/// The condition that ends the time of [`Quantity::TimeUntil`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Until {
    /// In the scenario language.
    pub written: String,
    /// The name of the quantity, in the reader's language.
    pub title: String,
}

impl Until {
    /// `condition` is that of the line `measure`. Without one, a split or a merge in any case gives a condition by itself.
    fn of(cases: &[Scenario], condition: Option<&Condition>) -> Option<Self> {
        let written = match condition {
            Some(_) => written_condition(&cases[0])?,
            None if cases.iter().any(Scenario::makes_clusters) => "the new clusters serve".to_owned(),
            None => return None,
        };
        let title = match condition {
            Some(Condition::NewClustersServe) | None => t!("Until the new clusters serve").into(),
            Some(Condition::Cluster { cluster, fact: ClusterFact::HasLeader }) => {
                t!("Until {cluster} has a leader", cluster)
            }
            Some(Condition::Cluster { cluster, fact: ClusterFact::OtherLeader(_) }) => {
                t!("Until {cluster} has another leader", cluster)
            }
            Some(_) => t!("Until “{condition}”", condition = nodes_by_name(&written, &cases[0].setup.names)),
        };
        Some(Self { written, title })
    }
}

/// The condition of the line `measure`, in the plain form of the language.
fn written_condition(scenario: &Scenario) -> Option<String> {
    // The text can have more such lines, in parts that the seed has not chosen.
    let step = scenario.steps.iter().find(|step| matches!(step.instruction, Instruction::Measure { .. }))?;
    let source = Source::read(&scenario.text).ok()?;
    let line = source.lines.get(step.line - 1)?;
    // The line can begin with a wait, which has a condition of its own.
    let condition = line.spans_of(&SpanKind::Condition).next_back()?;
    Some(line.text[condition].to_owned())
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// One for each block `vary`, with the names of the nodes.
    pub labels: Vec<String>,
    /// The same with their numbers, for files that programs read.
    pub written_labels: Vec<String>,
    /// For each block: the place of its case. Labels can repeat, so they do not tell cases apart.
    pub places: Vec<usize>,
    /// Medians that others have published: who, and the time in microseconds.
    pub published: Vec<(String, u64)>,
    /// Whether the experiment is about etcd, and etcd cannot have the timers of this case.
    pub has_impossible_timers: bool,
}

impl Case {
    #[must_use]
    pub fn label(&self) -> String {
        if self.labels.is_empty() { t!("all runs").into() } else { self.labels.join(" · ") }
    }
}

impl Design {
    #[must_use]
    pub const fn seed(&self, nth: u32) -> u64 {
        self.first_seed.wrapping_add(nth as u64)
    }

    /// Whether the runs have this quantity, or the line `measure` asks for it.
    #[must_use]
    pub fn measures(&self, quantity: Quantity) -> bool {
        match quantity {
            _ if quantity == self.quantity => true,
            Quantity::TimeUntil => self.until.is_some(),
            Quantity::LongestGap | Quantity::Latency50 | Quantity::Latency99 => self.has_clients,
            Quantity::Downtime | Quantity::WithoutLeader | Quantity::Elections => true,
        }
    }

    /// The paragraphs that must stay with a chart. Beside real outages, they say what the comparison does not prove.
    pub(crate) fn caveats(&self) -> &[String] {
        if self.real.is_some() { &self.about } else { &[] }
    }

    /// How long a run has to recover, from the start of the measurement. What is open at the end of the window gets one
    /// more window, but a condition does not.
    #[must_use]
    pub const fn limit_us(&self, quantity: Quantity) -> u64 {
        if matches!(quantity, Quantity::TimeUntil) { self.within_us } else { 2 * self.within_us }
    }
}

impl Experiment {
    #[must_use]
    pub fn design(&self) -> Design {
        let first = &self.cases[0];
        let names = &first.setup.names;
        let (quantity, until, within_us) = match measure_of(first) {
            Some(Instruction::Measure { quantity, until, within_us }) => {
                (*quantity, until.as_ref(), *within_us)
            }
            // `read` has refused such a text.
            _ => (Quantity::LongestGap, None, 0),
        };
        let case = |(place, scenario): (usize, &Scenario)| {
            let written: Vec<String> =
                self.outline.chosen(place).iter().map(|case| case.label.clone()).collect();
            Case {
                labels: written.iter().map(|label| nodes_by_name(label, &scenario.setup.names)).collect(),
                written_labels: written,
                places: self.outline.places(place),
                published: scenario.published.clone(),
                has_impossible_timers: program::system(scenario) == Some(System::Etcd)
                    && !Pace::of(scenario).is_possible_in_etcd(),
            }
        };
        Design {
            title: first.title.clone().unwrap_or_else(|| t!("What if?").into()),
            about: first.about.iter().map(|text| nodes_by_name(text, names)).collect(),
            varied: self.outline.blocks.iter().map(|block| nodes_by_name(&block.title, names)).collect(),
            written_varied: self.outline.blocks.iter().map(|block| block.title.clone()).collect(),
            cases: self.cases.iter().enumerate().map(case).collect(),
            first_seed: self.first_seed,
            seeds: self.seeds,
            quantity,
            until: Until::of(&self.cases, until),
            within_us,
            simulated: self.edition_note() + &Player::new(first).simulated(),
            real: Real::of(&self.cases, quantity),
            no_verdict: self.cases.iter().find_map(program::why_no_verdict),
            has_clients: self.cases.iter().any(Scenario::has_clients),
        }
    }

    /// The sentences of an experiment do not show its edition, but its results depend on it. Empty for the latest edition,
    /// and if the cases compare editions.
    fn edition_note(&self) -> String {
        let edition = self.cases[0].setup.edition;
        if edition == Edition::LATEST || self.cases.iter().any(|case| case.setup.edition != edition) {
            return String::new();
        }
        let note = t!(
            "This experiment uses edition {edition} of the protocol. The latest edition is {latest}.",
            edition,
            latest = Edition::LATEST
        );
        note + signs().space
    }
}

codec_of_record!(Design {
    title,
    about,
    varied,
    written_varied,
    cases,
    first_seed,
    seeds,
    quantity,
    until,
    within_us,
    simulated,
    real,
    no_verdict,
    has_clients
});
codec_of_record!(Until { written, title });
codec_of_record!(Case { labels, written_labels, places, published, has_impossible_timers });
