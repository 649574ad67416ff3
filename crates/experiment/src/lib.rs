//! Experiments: one scenario, a few cases, and many seeds.
//!
//! A scenario with a line `measure` is an experiment. Its blocks `vary` give the cases, and each case is played with each
//! seed. Each of these runs is one [`Dot`]. [`Results`] collects the dots in any order, and a [`Chart`] sums them up. So the
//! figures are the same on any number of threads.
//!
//! - [`from_run`] turns a recorded run into an experiment that means the same with every seed.
//! - A [`Form`] shows an experiment as sentences, with the changes that make sense.
//! - [`export`] writes the results as a table, as CSV, as JSON and as SVG.

mod chart;
mod comparison;
pub mod drawing;
pub mod export;
mod form;
mod quantity;
mod results;
mod roles;
mod run;
mod threads;
mod verdict;

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_script::model::{ClusterFact, Condition, Instruction, Scenario};
use recraft_script::player::Player;
use recraft_script::source::{Outline, Source, SpanKind, no_measure, too_many};
use recraft_script::{ScenarioError, parse, whole_line};
use recraft_sim::run::Run;
use recraft_sim::{code_of_choice, code_of_record};
use recraft_telling::words::violations;
use recraft_words::t;

pub use chart::{Axis, Chart, Figures, Row, Sample, Unrecovered};
pub use form::{FIELD, Field, Form, Offer, Sentence, Variation, VariedCase};
pub use recraft_script::model::Quantity;
pub use results::{Dot, Impossible, Results, Value};
pub use roles::from_run;
pub use threads::Host;

/// The number of seeds if the scenario does not say it.
pub const SEEDS: u32 = 200;

/// What an experiment compares and measures. This is all that a [`Chart`] needs besides the results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design {
    pub title: String,
    pub about: Vec<String>,
    /// The title of each block `vary`.
    pub varied: Vec<String>,
    pub cases: Vec<Case>,
    pub first_seed: u64,
    pub seeds: u32,
    /// What is shown first.
    pub quantity: Quantity,
    /// The condition of [`Quantity::TimeUntil`], if there is one.
    pub until: Option<Until>,
    pub within_us: u64,
    /// The sentences that name an earlier edition of the protocol, latency, disks and patience.
    pub simulated: String,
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
    /// `condition` is that of the line `measure`. Without one, a split or a merge gives a condition by itself.
    fn of(scenario: &Scenario, condition: Option<&Condition>) -> Option<Self> {
        let written = match condition {
            Some(_) => written_condition(scenario)?,
            None if scenario.makes_clusters() => "the new clusters serve".to_owned(),
            None => return None,
        };
        let title = match condition {
            Some(Condition::NewClustersServe) | None => t!("Until the new clusters serve").into(),
            Some(Condition::Cluster { cluster, fact: ClusterFact::HasLeader }) => {
                t!("Until {cluster} has a leader", cluster)
            }
            Some(_) => t!("Until “{condition}”", condition = written),
        };
        Some(Self { written, title })
    }
}

/// The condition of the line `measure`, in the plain form of the language.
fn written_condition(scenario: &Scenario) -> Option<String> {
    let source = Source::read(&scenario.text).ok()?;
    let (_, line) = form::measure_line(&source)?;
    // The line can begin with a wait, which has a condition of its own.
    let condition = line.spans_of(&SpanKind::Condition).next_back()?;
    Some(line.text[condition].to_owned())
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// One for each block `vary`.
    pub labels: Vec<String>,
    /// For each block: the place of its case. Labels can repeat, so they do not tell cases apart.
    pub places: Vec<usize>,
    /// Medians that others have published: who, and the time in microseconds.
    pub published: Vec<(String, u64)>,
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

    /// How long a run has to recover, from the start of the measurement. What is open at the end of the window gets one
    /// more window, but a condition does not.
    #[must_use]
    pub const fn limit_us(&self, quantity: Quantity) -> u64 {
        if matches!(quantity, Quantity::TimeUntil) { self.within_us } else { 2 * self.within_us }
    }
}

#[derive(Clone, Debug)]
pub struct Experiment {
    outline: Outline,
    /// The plain scenario of each case.
    cases: Vec<Scenario>,
    first_seed: u64,
    seeds: u32,
}

/// One run of an experiment, to be watched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opened {
    pub run: Run,
    /// The moment just before the last fault.
    pub at: Moment,
    /// Why it did not apply, or the property that it violates. Empty otherwise.
    pub problem: String,
}

impl Experiment {
    /// Reads an experiment.
    ///
    /// # Errors
    /// Returns the errors of all cases. It is also an error if the scenario measures nothing, or if its cases differ in
    /// `measure`, `seed` or `seeds` from edition 4 on.
    pub fn read(text: &str) -> Result<Self, Vec<ScenarioError>> {
        if !parse(text)?.is_experiment() {
            let last = text.trim_end().lines().count().max(1);
            return Err(vec![whole_line(
                last,
                text.trim_end().lines().last().unwrap_or_default(),
                no_measure(),
            )]);
        }
        let outline = Outline::of(text).map_err(|error| vec![error])?;
        let cases = outline.scenarios()?;
        if let Some(error) = odd_case(&outline, &cases) {
            return Err(vec![error]);
        }
        let Common { seed: first_seed, seeds, .. } = Common::of(&cases[0]);
        Ok(Self { outline, cases, first_seed, seeds })
    }

    #[must_use]
    pub const fn case_count(&self) -> usize {
        self.cases.len()
    }

    #[must_use]
    pub const fn seeds(&self) -> u32 {
        self.seeds
    }

    /// Plays other seeds than the text names.
    ///
    /// # Errors
    /// If there would be too many runs.
    pub fn set_seeds(&mut self, seeds: u32) -> Result<(), String> {
        too_many(self.cases.len(), seeds).map_or(Ok(()), Err)?;
        self.seeds = seeds;
        Ok(())
    }

    #[must_use]
    pub fn design(&self) -> Design {
        let first = &self.cases[0];
        let (quantity, until, within_us) = match Common::of(first).measure {
            Some(Instruction::Measure { quantity, until, within_us }) => {
                (*quantity, until.as_ref(), *within_us)
            }
            _ => (Quantity::LongestGap, None, 0),
        };
        let case = |(nth, scenario): (usize, &Scenario)| Case {
            labels: self.outline.chosen(nth).iter().map(|case| case.label.clone()).collect(),
            places: self.outline.places(nth),
            published: scenario.published.clone(),
        };
        Design {
            title: first.title.clone().unwrap_or_else(|| t!("What if?").into()),
            about: first.about.clone(),
            varied: self.outline.blocks.iter().map(|block| block.title.clone()).collect(),
            cases: self.cases.iter().enumerate().map(case).collect(),
            first_seed: self.first_seed,
            seeds: self.seeds,
            quantity,
            until: Until::of(first, until),
            within_us,
            simulated: self.edition_note() + &Player::new(first).simulated(),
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
        note + " "
    }

    /// The plain scenario of a run.
    fn scenario(&mut self, case: usize, nth: u32) -> &Scenario {
        let (seed, scenario) = (self.first_seed.wrapping_add(nth.into()), &mut self.cases[case]);
        if scenario.has_drawn_setup {
            // Only a setup that the seed chooses needs the text again. If that fails, the last setup stays.
            self.outline.scenario(case, Some(seed)).into_iter().for_each(|drawn| *scenario = drawn);
        }
        scenario.setup.seed = seed;
        scenario
    }

    /// Plays the run of a case with the seed that has this place. Returns `None` if `stop` has ended it.
    pub fn play(&mut self, case: usize, nth: u32, stop: fn() -> bool) -> Option<Dot> {
        let scenario = self.scenario(case, nth);
        let player = Player::new(scenario).stopped_by(stop);
        let mut played = run::play(if scenario.reads_events() { player } else { player.without_record() });
        if played.was_refused {
            // Only the record has the reason.
            played = run::play(Player::new(scenario).stopped_by(stop));
        }
        if stop() {
            return None;
        }
        Some(played.into_dot(case, nth, &scenario.text))
    }

    /// The same run, with everything that is needed to watch it. `None` if there is no such case.
    pub fn open(&mut self, case: usize, nth: u32) -> Option<Opened> {
        self.cases.get(case)?;
        let report = run::play(Player::new(self.scenario(case, nth))).report;
        let failed = report.told.iter().find_map(|told| Some((told, told.failure()?)));
        let problem = match (failed, report.unforeseen().next()) {
            (_, Some(violation)) => violations::with_name(violation),
            (Some((told, why)), _) => t!("line {line}: {why}", line = told.line, why),
            (None, None) => String::new(),
        };
        let from = report.measured.map_or(Moment::default(), |measured| measured.from);
        let commands = report.run.commands.iter().enumerate().skip(from.given);
        let faults: Vec<_> = commands.filter(|(_, timed)| timed.command.disturbs()).collect();
        // After a reconfiguration, the fault that strikes it is what the reader wants to see.
        let strikes =
            |(_, timed): &&(usize, &recraft_sim::command::TimedCommand)| !roles::reconfigures(&timed.command);
        let fault = faults.iter().find(strikes).or(faults.first());
        let at = fault.map(|(given, timed)| Moment { at_us: timed.at_us, given: *given });
        let at = at.or(failed.map(|(told, _)| told.at)).unwrap_or(from);
        Some(Opened { run: report.run, at, problem })
    }
}

/// What all cases must have in common, because the chart has one axis and one caption.
struct Common<'a> {
    measure: Option<&'a Instruction>,
    seed: u64,
    seeds: u32,
}

impl<'a> Common<'a> {
    fn of(scenario: &'a Scenario) -> Self {
        let mut instructions = scenario.steps.iter().map(|step| &step.instruction);
        Self {
            measure: instructions.find(|instruction| matches!(instruction, Instruction::Measure { .. })),
            seed: scenario.setup.seed,
            seeds: scenario.seeds.map_or(SEEDS, |(_, seeds)| seeds),
        }
    }

    /// The first word of the line in which they differ.
    fn difference(&self, other: &Self) -> Option<&'static str> {
        if self.measure != other.measure {
            Some("measure")
        } else if self.seed != other.seed {
            Some("seed")
        } else if self.seeds != other.seeds {
            Some("seeds")
        } else {
            None
        }
    }
}

/// The error for the first case that differs from the first one in what they must have in common.
fn odd_case(outline: &Outline, cases: &[Scenario]) -> Option<ScenarioError> {
    // People have saved such experiments in earlier editions, and these must still open.
    if cases.iter().all(|case| case.setup.edition < Edition::PATIENCE) {
        return None;
    }
    let first = Common::of(cases.first()?);
    let (nth, word) =
        cases.iter().enumerate().find_map(|(nth, case)| Some((nth, first.difference(&Common::of(case))?)))?;
    let (case, first) =
        outline.chosen(nth).into_iter().zip(outline.chosen(0)).find(|(own, first)| own != first)?;
    let what = t!(
        "the cases “{first}” and “{case}” differ in `{word}`; write one such line for all cases, outside `vary`",
        first = first.label,
        case = case.label,
        word
    );
    Some(whole_line(case.lines.start + 1, &outline.lines[case.lines.start], what))
}

code_of_record!(Design {
    title,
    about,
    varied,
    cases,
    first_seed,
    seeds,
    quantity,
    until,
    within_us,
    simulated
});
code_of_record!(Until { written, title });
code_of_record!(Case { labels, places, published });
code_of_record!(Opened { run, at, problem });
code_of_record!(Dot { case, nth, values, silent_wait_us, impossible, had_no_leader, is_violated, events });
code_of_record!(Impossible { line, text, why });
code_of_choice!(Value { 0 => Is(amount), 1 => Never, 2 => Missing });
