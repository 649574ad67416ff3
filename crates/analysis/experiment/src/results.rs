//! The results of the runs.

use recraft_i18n::t;
use recraft_scenario::model::Quantity;
use recraft_sim::{codec_of_choice, codec_of_record};

use crate::Design;

/// One quantity of one run. A run that does not recover in time ranks above all numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// Microseconds, or a count.
    Is(u64),
    /// Not within [the limit](Design::limit_us) of the experiment.
    Never,
    /// There was nothing to measure, for example no request.
    Missing,
}

impl Value {
    #[must_use]
    pub const fn amount(self) -> Option<u64> {
        match self {
            Self::Is(amount) => Some(amount),
            Self::Never | Self::Missing => None,
        }
    }
}

/// The result of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dot {
    pub case: usize,
    /// The place of its seed.
    pub nth: u32,
    /// In the order of [`Quantity::ALL`]. Empty if a line was impossible in this run: it did not apply.
    pub values: Vec<Value>,
    /// The longest time between two responses in which a leader was ready, but all clients waited for silent nodes.
    pub silent_wait_us: u64,
    /// Why it did not apply.
    pub impossible: Option<Impossible>,
    /// Whether a cluster had no leader even before the fault. A fault that is meant to come before the first election
    /// does not count.
    pub had_no_leader: bool,
    pub is_violated: bool,
    /// How many steps the simulator took.
    pub events: u64,
}

/// A line that could not be carried out in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impossible {
    /// Counted from 1.
    pub line: usize,
    pub text: String,
    pub why: String,
}

impl Impossible {
    #[must_use]
    pub fn words(&self) -> String {
        t!("Line {line}, “{text}”: {what}", line = self.line, text = self.text, what = self.why)
    }
}

impl Dot {
    /// Whether all lines were possible in this run.
    #[must_use]
    pub const fn has_applied(&self) -> bool {
        !self.values.is_empty()
    }

    /// `None` if the run did not apply.
    #[must_use]
    pub fn value(&self, quantity: Quantity) -> Option<Value> {
        self.values.get(quantity as usize).copied()
    }
}

/// The dots that have arrived so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Results {
    cases: usize,
    /// By seed, and then by case.
    dots: Vec<Option<Dot>>,
    /// How many of them are there without a hole.
    whole: usize,
}

impl Results {
    #[must_use]
    pub fn new(design: &Design) -> Self {
        let cases = design.cases.len();
        Self { cases, dots: vec![None; cases * design.seeds as usize], whole: 0 }
    }

    pub fn add(&mut self, dot: Dot) {
        if let Some(place) = self.dots.get_mut(dot.nth as usize * self.cases + dot.case) {
            *place = Some(dot);
        }
        self.whole += self.dots[self.whole..].iter().take_while(|dot| dot.is_some()).count();
    }

    /// How many seeds are finished in every case, without a hole. Only they count: bad runs take longer, so the runs that
    /// happen to be finished would look too good.
    #[must_use]
    pub fn seeds(&self) -> u32 {
        self.whole.checked_div(self.cases).unwrap_or(0) as u32
    }

    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.whole == self.dots.len()
    }

    /// The dots of these seeds.
    pub fn dots(&self) -> impl Iterator<Item = &Dot> + Clone {
        self.dots[..self.seeds() as usize * self.cases].iter().flatten()
    }

    /// The dots of these seeds in one case.
    pub fn dots_of(&self, case: usize) -> impl Iterator<Item = &Dot> + Clone {
        self.dots().filter(move |dot| dot.case == case)
    }

    #[must_use]
    pub fn get(&self, case: usize, nth: u32) -> Option<&Dot> {
        self.dots.get(nth as usize * self.cases + case)?.as_ref()
    }
}

impl Extend<Dot> for Results {
    fn extend<T: IntoIterator<Item = Dot>>(&mut self, dots: T) {
        for dot in dots {
            self.add(dot);
        }
    }
}

codec_of_record!(Dot { case, nth, values, silent_wait_us, impossible, had_no_leader, is_violated, events });
codec_of_record!(Impossible { line, text, why });
codec_of_choice!(Value { 0 => Is(amount), 1 => Never, 2 => Missing });
