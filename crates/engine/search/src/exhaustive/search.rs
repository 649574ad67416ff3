//! The search itself. It is breadth-first, so it finds the first violation on a shortest way.
//!
//! While a state waits for its successors, it is a short list of numbers: its hosts, its memory, its `Spent`
//! and its messages. After that, only its fingerprint is left. The fingerprint is made from the sum over the
//! parts of the state, because with other names the parts have another order. If there are several equivalent
//! ways to name the hosts, the smallest fingerprint counts. So the search visits only one of the states that
//! differ only in names.

use std::collections::VecDeque;

use super::model::{Breach, Model, Spent, Step};
use super::parts::Parts;
use super::successors::{pack, print, successors};
use super::table::Reached;

/// The progress of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// How many different states were reached. States that differ only in names count once.
    pub states: usize,
    /// How many states wait for their successors.
    pub waiting: usize,
    /// How many steps were tried, including steps to known states.
    pub steps: u64,
    /// The search has seen all states that this many steps can reach.
    pub depth: u32,
    /// Whether the search has ended, because it has seen everything or found a violation.
    pub done: bool,
}

/// The steps from the first state to another one.
pub type Way<M> = Vec<Step<<M as Model>::Message, <M as Model>::Act>>;

/// Where a violation was found.
#[derive(Clone, Debug)]
struct Broken {
    /// The state before the violation. If nothing can happen any more, this is the wrong state itself.
    state: u32,
    /// The number of the step that leads to the violation.
    step: Option<u16>,
    breach: Breach,
}

#[derive(Debug)]
pub struct Search<M: Model> {
    parts: Parts<M>,
    hosts: usize,
    reached: Reached,
    /// The states whose successors are not known yet, oldest first.
    waiting: VecDeque<Box<[u32]>>,
    first: Vec<u32>,
    progress: Progress,
    /// The number of states up to the end of the present depth.
    layer_ends: usize,
    /// How many steps a way can have.
    deepest: u32,
    broken: Option<Broken>,
}

impl<M: Model> Search<M> {
    /// A search that has seen only the first state.
    #[must_use]
    pub fn new(model: M) -> Self {
        let beginning = model.begin();
        let mut parts = Parts::new(model);
        let hosts = beginning.hosts.len();
        let mut first: Vec<u32> = beginning.hosts.into_iter().map(|host| parts.keep_host(host)).collect();
        first.push(parts.keep_memory(beginning.memory));
        first.extend(pack(Spent::default()));
        let mut messages: Vec<u32> =
            beginning.messages.into_iter().map(|message| parts.keep_message(message)).collect();
        messages.sort_unstable();
        first.extend(messages);
        let mut reached = Reached::default();
        reached.insert(print(&parts, hosts, &first), 0, 0);
        Self {
            parts,
            hosts,
            reached,
            waiting: [first.clone().into()].into(),
            first,
            progress: Progress { states: 1, waiting: 1, ..Progress::default() },
            layer_ends: 1,
            deepest: u32::MAX,
            broken: None,
        }
    }

    /// Limits the number of steps of a way.
    #[must_use]
    pub const fn down_to(mut self, steps: u32) -> Self {
        self.deepest = steps;
        self
    }

    #[must_use]
    pub const fn progress(&self) -> Progress {
        self.progress
    }

    #[must_use]
    pub const fn model(&self) -> &M {
        &self.parts.model
    }

    /// How many different hosts, messages and results there were.
    #[must_use]
    pub fn parts_met(&self) -> [usize; 3] {
        self.parts.counts()
    }

    /// How many bytes the reached states and the waiting states need. The parts of the states need additional
    /// memory.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.reached.bytes() + self.waiting.iter().map(|state| size_of_val(&**state)).sum::<usize>()
    }

    /// The maximum probability that two different states had the same fingerprint, so that the search missed
    /// one. This is the number of pairs divided by the number of fingerprints.
    #[must_use]
    pub fn chance_of_collision(&self) -> f64 {
        let states = self.progress.states as f64;
        states * states / 2f64.powi(65)
    }

    /// Finds the successors of up to `states` states, and returns the progress.
    pub fn advance(&mut self, states: usize) -> Progress {
        for _ in 0..states {
            if self.progress.done {
                break;
            }
            self.expand_next();
        }
        self.progress
    }

    /// The violation that was found, and the way to it.
    #[must_use]
    pub fn breach(&mut self) -> Option<(Way<M>, Breach)> {
        let Broken { state, step, breach } = self.broken.clone()?;
        let mut way = self.reached.way_to(state);
        way.extend(step);
        Some((self.retrace(&way), breach))
    }

    fn expand_next(&mut self) {
        let number = self.reached.len() - self.waiting.len();
        let Some(state) = self.waiting.pop_front() else { return };
        if number == self.layer_ends {
            self.progress.depth += 1;
            self.layer_ends = self.reached.len();
            if self.progress.depth >= self.deepest {
                self.progress.done = true;
                return;
            }
        }
        let number = number as u32;
        let mut step = 0u16;
        let mut goes_on = false;
        let Self { parts, hosts, reached, waiting, broken, progress, .. } = self;
        successors(parts, *hosts, &state, |met| {
            progress.steps += 1;
            goes_on = true;
            let print = match met.print {
                Ok(print) => print,
                Err(breach) => {
                    *broken = Some(Broken { state: number, step: Some(step), breach });
                    return false;
                }
            };
            if reached.insert(print, number, step) {
                waiting.push_back(met.state.into());
            }
            step = step.saturating_add(1);
            true
        });
        if !goes_on && let Some(breach) = parts.rest(&state[..*hosts]) {
            *broken = Some(Broken { state: number, step: None, breach });
        }
        progress.states = reached.len();
        progress.waiting = waiting.len();
        progress.done = broken.is_some() || waiting.is_empty();
    }

    /// Finds the steps of a way again. Each number is the position among the successors of the state before.
    fn retrace(&mut self, way: &[u16]) -> Way<M> {
        let mut state = self.first.clone();
        let mut steps = Vec::new();
        for &wanted in way {
            let mut nth = 0u16;
            let mut taken = None;
            successors(&mut self.parts, self.hosts, &state, |met| {
                if nth == wanted {
                    taken = Some((met.step, met.state.to_vec()));
                }
                nth = nth.saturating_add(1);
                taken.is_none()
            });
            let Some((step, next)) = taken else { break };
            let message = |id| self.parts.messages.get(id).clone();
            steps.push(match step {
                Step::Deliver(id) => Step::Deliver(message(id)),
                Step::Lose(id) => Step::Lose(message(id)),
                Step::Duplicate(id) => Step::Duplicate(message(id)),
                Step::Act(place, act) => Step::Act(place, act),
            });
            state = next;
        }
        steps
    }
}

#[cfg(test)]
mod tests {
    use recraft_checks::Property;

    use super::*;
    use crate::exhaustive::recraft::{Bounds, Recraft, Scope, worlds};

    /// The search is breadth-first, so the way to a state is never longer than the depth of the search. Every
    /// step can be shown.
    #[test]
    fn the_search_knows_the_steps_to_every_state() {
        let bounds = Bounds { last_term: 1, elections: 1, ..Bounds::default() };
        let mut search = Search::new(Recraft::new(Scope { bounds, ..worlds::cluster(3) }));
        let progress = search.advance(usize::MAX);
        let mut before = 0;
        for state in 0..progress.states {
            let numbers = search.reached.way_to(state as u32);
            let way = search.retrace(&numbers);
            assert!(way.len() >= before && way.len() <= progress.depth as usize + 1);
            assert_eq!(way.len(), numbers.len());
            before = way.len();
            let breach = Breach { property: Property::ElectionSafety, detail: String::new() };
            assert_eq!(search.model().trace(way, breach).actions.len(), before);
        }
    }
}
