//! Real outages beside the simulated ones: the lines `observed` and `also observed`.
//!
//! They are compared with the first row of the chart. The other rows show what another setting would have changed.

pub(crate) mod verdict;

use recraft_explain::words::environment::span;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_protocol::settings::Delay;
use recraft_scenario::model::{Instruction, Observed, Order, Quantity, Scenario};
use recraft_scenario::source::{Origin, SourceLine, Statement};
use recraft_sim::order::Order as _;
use recraft_sim::{codec_of_choice, codec_of_record};

use crate::program::{self, Pace};
use crate::quantity::Unit;
use crate::{Quantiles, Sample, Value};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Real {
    /// The outage that the experiment is about.
    pub own: Option<Observed>,
    /// This one and the others, the shortest first.
    pub all: Vec<Observed>,
    /// Whether the text marks one of them as assumed.
    pub(crate) is_assumed: bool,
    /// Whether a majority was missing in them, and the runs play only one fault. The two cannot be compared then.
    pub(crate) has_other_cause: bool,
    pub(crate) basis: Basis,
    /// The sentences that name the settings of the first row, and known differences from real systems.
    pub(crate) caption: String,
}

/// What decides the time of a run in the first row. The verdict must not blame anything else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    Election,
    ElectionWithoutPreVote,
    Transfer,
    SeveralFaults,
    Other,
}

impl Basis {
    fn of(scenario: &Scenario, quantity: Quantity) -> Self {
        let instructions = scenario.steps.iter().map(|step| &step.instruction);
        let measured =
            instructions.skip_while(|instruction| !matches!(instruction, Instruction::Measure { .. }));
        let orders: Vec<&Instruction> =
            measured.filter(|instruction| matches!(instruction, Instruction::Do { .. })).collect();
        if orders.len() > 1 {
            Self::SeveralFaults
        } else if matches!(orders[..], [Instruction::Do { order: Order::Transfer { .. }, .. }]) {
            Self::Transfer
        } else if quantity != Quantity::WithoutLeader {
            Self::Other
        } else if scenario.setup.settings.extensions.pre_vote {
            Self::Election
        } else {
            Self::ElectionWithoutPreVote
        }
    }
}

impl Real {
    /// `None` if the experiment names no real time, or measures no time.
    pub(crate) fn of(cases: &[Scenario], quantity: Quantity) -> Option<Self> {
        let first = &cases[0];
        let mut all = first.also_observed.clone();
        all.extend(first.observed);
        if all.is_empty() || Unit::of(quantity) == Unit::Count {
            return None;
        }
        all.order_by_key(|outage| (outage.min_us, outage.max_us));
        let timing = first.setup.settings.timing;
        let mut caption = vec![t!("A single outage never proves a cause.").to_owned()];
        let lacks_pre_vote = |case: &Scenario| Basis::of(case, quantity) == Basis::ElectionWithoutPreVote;
        if program::why_no_verdict(first).is_none() && cases.iter().any(lacks_pre_vote) {
            caption.push(
                t!("Without Pre-Vote, a real etcd needs a second election much more often than the lab.")
                    .into(),
            );
        }
        if cases.iter().any(|case| case.setup.settings.timing.election.min_us < timing.election.min_us) {
            caption
                .push(t!("In a real cluster, a shorter timeout can also cause needless elections.").into());
        }
        let nodes: usize = first.setup.clusters.iter().map(|cluster| cluster.members.len()).sum();
        caption.push(tn!(nodes, "The cluster has {count} node.", "The cluster has {count} nodes."));
        caption.push(t!(
            "The heartbeat is {heartbeat}, and the election timeout is {timeout}.",
            heartbeat = span(Delay::exactly(timing.heartbeat_us)),
            timeout = span(timing.election)
        ));
        if let Some(system) = program::system(first)
            && let Some(flags) = Pace::of(first).flags(system)
        {
            caption.push(t!("In {program}, this is {flags}.", program = system.name(), flags));
        }
        let basis = Basis::of(first, quantity);
        Some(Self {
            own: first.observed,
            all,
            is_assumed: is_assumed(first),
            has_other_cause: first.is_observed_without_majority && basis != Basis::SeveralFaults,
            basis,
            caption: caption.join(signs().space),
        })
    }

    /// Whether the outages have a row of their own.
    #[must_use]
    pub const fn has_row(&self) -> bool {
        self.all.len() > 1 || self.own.is_none()
    }

    #[must_use]
    pub fn label(&self) -> String {
        tn!(self.all.len(), "{count} real outage", "{count} real outages")
    }

    /// The outages whose exact length is known.
    pub(crate) fn samples(&self) -> Vec<Sample> {
        let exact = self.all.iter().filter(|outage| outage.is_exact());
        exact.zip(0..).map(|(outage, nth)| Sample { value: Value::Is(outage.min_us), nth }).collect()
    }

    pub(crate) fn has_bounds(&self) -> bool {
        self.all.iter().any(|outage| !outage.is_exact())
    }

    /// The median, the 95 % value and the worst outage. Bounds have no ranks, so with them there are no figures.
    #[must_use]
    pub fn figures(&self) -> [Value; 3] {
        match Quantiles::of(&self.samples()) {
            Some(figures) if !self.has_bounds() => {
                [figures.median, figures.p95.unwrap_or(Value::Missing), figures.worst]
            }
            _ => [Value::Missing; 3],
        }
    }

    pub(crate) fn amounts(&self) -> impl Iterator<Item = u64> {
        self.all.iter().flat_map(|outage| [outage.min_us, outage.max_us.unwrap_or(outage.min_us)])
    }
}

fn is_assumed(scenario: &Scenario) -> bool {
    scenario.text.lines().map(SourceLine::read).any(|line| {
        matches!(line.statement, Some(Statement::Observed(_) | Statement::AlsoObserved(_)))
            && line.origin() == Some(Origin::Assumed)
    })
}

pub(crate) fn words(outage: Observed) -> String {
    let unit = Unit::Milliseconds;
    match outage.max_us {
        _ if outage.is_exact() => unit.words(outage.min_us),
        Some(max_us) => t!("{min} to {max}", min = unit.number(outage.min_us), max = unit.words(max_us)),
        None => t!("at least {min}", min = unit.words(outage.min_us)),
    }
}

codec_of_record!(Real { own, all, is_assumed, has_other_cause, basis, caption });
codec_of_choice!(Basis { 0 => Election, 1 => ElectionWithoutPreVote, 2 => Transfer, 3 => SeveralFaults, 4 => Other });
