//! Reads the text of an experiment, and gives the scenario of each run.

use recraft_i18n::t;
use recraft_scenario::model::{Instruction, Scenario};
use recraft_scenario::source::{Outline, TooManyRuns, check_runs, no_measure};
use recraft_scenario::{ScenarioError, parse, whole_line};
use recraft_sim::edition::LabCorrection;

/// The number of seeds if the scenario does not say it.
const USUAL_SEEDS: u32 = 200;

#[derive(Clone, Debug)]
pub struct Experiment {
    pub(crate) outline: Outline,
    /// The plain scenario of each case. There is at least one.
    pub(crate) cases: Vec<Scenario>,
    pub(crate) first_seed: u64,
    pub(crate) seeds: u32,
}

impl Experiment {
    /// Reads an experiment.
    ///
    /// # Errors
    /// Returns the errors of all cases. It is also an error if the scenario measures nothing, or if its cases differ in
    /// `measure`, `seed` or `seeds` from edition 4 on.
    pub fn read(text: &str) -> Result<Self, Vec<ScenarioError>> {
        if !parse(text)?.is_experiment() {
            let lines: Vec<&str> = text.trim_end().lines().collect();
            return Err(vec![whole_line(lines.len().max(1), lines.last().unwrap_or(&""), no_measure())]);
        }
        let outline = Outline::of(text).map_err(|error| vec![error])?;
        let cases = outline.scenarios()?;
        if let Some(error) = odd_case(&outline, &cases) {
            return Err(vec![error]);
        }
        Ok(Self { first_seed: cases[0].setup.seed, seeds: seeds_of(&cases[0]), outline, cases })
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
    pub fn set_seeds(&mut self, seeds: u32) -> Result<(), TooManyRuns> {
        check_runs(self.cases.len(), seeds)?;
        self.seeds = seeds;
        Ok(())
    }

    /// The plain scenario of a run. It is that of the case with a new seed, because a copy for each run would cost time.
    pub(crate) fn scenario(&mut self, case: usize, nth: u32) -> &Scenario {
        let seed = self.first_seed.wrapping_add(nth.into());
        let scenario = &mut self.cases[case];
        // Only a setup that the seed chooses needs the text again. If its choice does not fit the other lines, the run gets
        // the setup of the first seed. That of the run before it would depend on the number of threads.
        if scenario.has_drawn_setup {
            let drawn = self.outline.scenario(case, Some(seed));
            if let Ok(drawn) = drawn.or_else(|_| self.outline.scenario(case, None)) {
                *scenario = drawn;
            }
        }
        scenario.setup.seed = seed;
        scenario
    }
}

pub(crate) fn measure_of(scenario: &Scenario) -> Option<&Instruction> {
    let mut instructions = scenario.steps.iter().map(|step| &step.instruction);
    instructions.find(|instruction| matches!(instruction, Instruction::Measure { .. }))
}

fn seeds_of(scenario: &Scenario) -> u32 {
    scenario.seeds.map_or(USUAL_SEEDS, |(_, seeds)| seeds)
}

/// The first word of a line in which two cases differ, although the chart has one axis and one caption for all of them.
fn forbidden_difference(one: &Scenario, other: &Scenario) -> Option<&'static str> {
    if measure_of(one) != measure_of(other) {
        Some("measure")
    } else if one.setup.seed != other.setup.seed {
        Some("seed")
    } else if seeds_of(one) != seeds_of(other) {
        Some("seeds")
    } else if one.observed != other.observed
        || one.also_observed != other.also_observed
        || one.observed_in != other.observed_in
        || one.is_observed_without_majority != other.is_observed_without_majority
    {
        Some("observed")
    } else {
        None
    }
}

/// The error for the first case that differs from the first one in what they must have in common.
fn odd_case(outline: &Outline, cases: &[Scenario]) -> Option<ScenarioError> {
    // People have saved such experiments in earlier editions, and these must still open.
    if cases.iter().all(|case| !LabCorrection::CasesMeasureAlike.is_in(case.setup.edition)) {
        return None;
    }
    let (odd, word) = cases
        .iter()
        .enumerate()
        .find_map(|(place, case)| Some((place, forbidden_difference(&cases[0], case)?)))?;
    // The error points at the first block in which the two have chosen differently.
    let (case, first) =
        outline.chosen(odd).into_iter().zip(outline.chosen(0)).find(|(own, first)| own != first)?;
    let what = t!(
        "the cases “{first}” and “{case}” differ in `{word}`; write one such line for all cases, outside `vary`",
        first = first.label,
        case = case.label,
        word
    );
    Some(whole_line(case.lines.start + 1, &outline.lines[case.lines.start], what))
}
