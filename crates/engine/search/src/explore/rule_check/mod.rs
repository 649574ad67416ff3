//! The check of changed rules. It looks for the example that a teacher would give.
//!
//! A rule of plain Raft is refuted with plain Raft. So the check plays several series of runs, one after the other:
//!
//! 1. **Short runs** with three, five and four fixed nodes. Each follows a *sketch* of a few steps, and then demands
//!    progress while a minority stays down. A rule that counts nodes in a reconfiguration has short runs, too.
//! 2. **Long runs with fixed members**, for mistakes that need many clients or many faults.
//! 3. **Long runs** with reconfigurations. These are the runs of `recraft explore --rules`.
//!
//! All runs are numbered in this order, and the first one that fails counts. So several workers can share a check.
//!
//! Tasks do not use this check. They compare a rule with the right one: see [`recraft_rules::likeness`].

mod play;
mod rounds;
mod simplify;
mod sketch;

use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::rules::Rule;
use recraft_rules::ChangedRules;

use crate::search_job::Report;

use super::hunt::{Faults, Find, Goal, Hunt};
use super::mistakes::runs_for_rules;
use super::{Shard, seed_of};

use simplify::{Failing, simplest};
use sketch::Sketch;

/// How many smaller runs are tried to make a long run shorter.
const REPLAYS_MAX: u32 = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleCheck {
    /// The text of the changed rules.
    pub rules: String,
    /// With another seed, the check plays other runs.
    pub seed: u64,
    /// The part of the runs that this check plays.
    pub shard: Shard,
}

/// How many runs of each kind a check plays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effort {
    /// Short runs with three, four or five fixed nodes.
    pub fixed: u64,
    /// Short runs in which a node stays down during a split or a membership change.
    pub changing: u64,
    pub long: u64,
}

impl Effort {
    #[must_use]
    pub const fn short(self) -> u64 {
        self.fixed + self.changing
    }

    #[must_use]
    pub const fn all(self) -> u64 {
        self.short() + self.long
    }

    /// The runs of several checks together.
    #[must_use]
    pub const fn times(self, checks: u64) -> Self {
        Self { fixed: self.fixed * checks, changing: self.changing * checks, long: self.long * checks }
    }
}

/// Runs of one kind.
#[derive(Clone, Copy, Debug)]
struct Series {
    kind: Kind,
    runs: u64,
}

#[derive(Clone, Copy, Debug)]
enum Kind {
    Short(Short),
    LongFixed,
    Long,
}

#[derive(Clone, Copy, Debug)]
enum Short {
    Fixed { nodes: u32 },
    Split,
    Growth,
}

impl RuleCheck {
    /// A whole check.
    #[must_use]
    pub fn new(rules: &str, seed: u64) -> Self {
        Self { rules: rules.to_owned(), seed, shard: Shard::WHOLE }
    }

    #[must_use]
    pub fn effort(&self) -> Effort {
        let mut effort = Effort::default();
        for Series { kind, runs } in self.series() {
            match kind {
                Kind::Short(Short::Fixed { .. }) => effort.fixed += runs,
                Kind::Short(Short::Split | Short::Growth) => effort.changing += runs,
                Kind::LongFixed | Kind::Long => effort.long += runs,
            }
        }
        effort
    }

    /// Whether this check has found the run among its short runs.
    #[must_use]
    pub fn is_short(&self, find: &Find) -> bool {
        find.nth.is_some_and(|nth| nth < self.effort().short())
    }

    /// Plays runs until one fails, and makes this run simpler. Returns `None` if no run fails.
    pub fn play(&self, tell: &mut dyn FnMut(Report)) -> Option<Find> {
        self.play_first(self.effort().all(), tell)
    }

    /// The same with only the short runs.
    pub fn play_short_runs(&self, tell: &mut dyn FnMut(Report)) -> Option<Find> {
        self.play_first(self.effort().short(), tell)
    }

    fn play_first(&self, runs: u64, tell: &mut dyn FnMut(Report)) -> Option<Find> {
        let mut numbers = self.shard.numbers(runs).peekable();
        let mut first = 0;
        let mut looked = 0;
        for series in self.series() {
            while let Some(nth) = numbers.next_if(|&nth| nth < first + series.runs) {
                if let Some(find) = self.try_run(series, nth - first, nth, tell) {
                    return Some(find);
                }
                looked += 1;
                tell(Report::Looked(looked));
            }
            first += series.runs;
        }
        None
    }

    /// Plays the run at this `place` of a series. `nth` is its number in the whole check.
    fn try_run(&self, series: Series, place: u64, nth: u64, tell: &mut dyn FnMut(Report)) -> Option<Find> {
        let short = match series.kind {
            Kind::Short(short) => short,
            Kind::LongFixed => {
                let hunt = self.hunt(Faults { changes: false, ..Faults::ALL });
                return hunt.try_run(&hunt.knobs(), seed_of(self.seed, nth), nth, tell);
            }
            Kind::Long => {
                let hunt = self.hunt(Faults::ALL);
                return hunt.try_run(&hunt.knobs(), seed_of(self.seed, place), nth, tell);
            }
        };
        let changed = self.changed();
        let mut sketches = (place..series.runs).map(|later| {
            let seed = seed_of(self.seed, nth - place + later);
            match short {
                Short::Fixed { nodes } => Sketch::with_fixed_nodes(nodes, &changed, later, seed),
                Short::Split => Sketch::of_split(seed),
                Short::Growth => Sketch::of_growth(seed),
            }
        });
        let sketch = sketches.next()?;
        let example = play::any_failure(&sketch, &self.rules)?;
        tell(Report::Found { find: example.find(nth), last: false });
        Some(simplest(Failing::new(sketch, example), &mut sketches, &self.rules).find(nth))
    }

    fn hunt(&self, faults: Faults) -> Hunt {
        Hunt {
            goal: Goal::AnythingWrong,
            seed: self.seed,
            runs: 1,
            shard: Shard::WHOLE,
            faults,
            mistakes: Mistakes::NONE,
            rules: self.rules.clone(),
            extensions: None,
            replays_max: REPLAYS_MAX,
        }
    }

    fn changed(&self) -> Vec<Rule> {
        ChangedRules::read(&self.rules).map_or_default(|rules| rules.rules().collect())
    }

    fn series(&self) -> Vec<Series> {
        let changed = self.changed();
        let has_plain_rule = changed.iter().copied().any(is_plain_raft);
        let mut all = Vec::new();
        if has_plain_rule {
            all.push(Series { kind: Kind::Short(Short::Fixed { nodes: 3 }), runs: 2_000 });
            all.push(Series { kind: Kind::Short(Short::Fixed { nodes: 5 }), runs: 300 });
            // Only an even number shows the difference between a half and a majority.
            all.push(Series { kind: Kind::Short(Short::Fixed { nodes: 4 }), runs: 200 });
        }
        if changed.contains(&Rule::WinsDuringSplit) || changed.contains(&Rule::CommitsDuringSplit) {
            all.push(Series { kind: Kind::Short(Short::Split), runs: 100 });
        }
        if changed.contains(&Rule::QuorumAfterAdding) {
            all.push(Series { kind: Kind::Short(Short::Growth), runs: 100 });
        }
        if has_plain_rule {
            all.push(Series { kind: Kind::LongFixed, runs: 50 });
        }
        all.push(Series { kind: Kind::Long, runs: runs_for_rules(&self.rules) });
        all
    }
}

/// Whether nodes ask this rule in a cluster whose members never change.
#[must_use]
pub const fn is_plain_raft(rule: Rule) -> bool {
    !matches!(
        rule,
        Rule::WinsDuringSplit
            | Rule::QuorumAfterAdding
            | Rule::MayReconfigure
            | Rule::CommitsDuringSplit
            | Rule::PullsUpTo
            | Rule::DecidesMerge
            | Rule::StartsMerged
    )
}
