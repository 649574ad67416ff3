//! Undoes the terms from the last to the first.
//!
//! To undo a term, its leader loses the entries of this term. Each other log that is a prefix of the leader's log
//! becomes empty, because it can have arrived in this term. Then a majority must not be ahead of the leader.

use std::ops::ControlFlow::{self, Break, Continue};

use recraft_protocol::table::SmallSet;
use recraft_protocol::types::Term;

use crate::State;
use crate::history::{self, Reign, Step};
use crate::log::{Log, ahead_of, before, rank, tips, wins_despite};
use crate::reason::{Cell, LostElection, last_cells};

/// Whether leaders may have entries that no log has at the end. `1 / 1 / 2 / 3 6 / 3 8 / 5 / 3 8` needs one of term 4.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Ghosts {
    Without,
    With,
}

/// The steps that are left. Ghosts have their own, so that a simple history in a later term is still found.
pub(crate) struct Budget {
    without_ghosts: u32,
    with_ghosts: u32,
}

impl Default for Budget {
    fn default() -> Self {
        Self { without_ghosts: 5_000, with_ghosts: 5_000 }
    }
}

pub(crate) enum Outcome {
    Found(Vec<Reign>),
    Nothing,
    /// The steps were used up, or there were plans that could not be played.
    Doubt,
}

/// Logs at the end of a term. They are sorted, because the names of the nodes do not matter.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    term: Term,
    ghosts: Ghosts,
    /// The logs of the nodes that must keep the committed entries.
    of_holders: Vec<Log>,
    of_others: Vec<Log>,
}

pub(crate) struct Search<'a> {
    goal: &'a State,
    /// A majority got this log in the term of its last entry, which committed it. It is empty if nothing must be committed.
    committed: Log,
    ghosts: Ghosts,
    steps_left: u32,
    /// The terms that are undone, the latest first.
    plan: Vec<Step>,
    failed_plans: u32,
    /// No plan leads to these.
    dead_ends: SmallSet<Position>,
    /// The lost election in the earliest term that the search has reached.
    obstacle: Option<LostElection>,
}

impl<'a> Search<'a> {
    pub(crate) fn new(goal: &'a State, committed: Log) -> Self {
        Self {
            goal,
            committed,
            ghosts: Ghosts::Without,
            steps_left: 0,
            plan: Vec::new(),
            failed_plans: 0,
            dead_ends: SmallSet::new(),
            obstacle: None,
        }
    }

    pub(crate) fn into_obstacle(self) -> Option<LostElection> {
        self.obstacle
    }

    /// Looks for a history that ends in this term.
    pub(crate) fn run(&mut self, term: Term, ghosts: Ghosts, budget: &mut Budget) -> Outcome {
        let steps = match ghosts {
            Ghosts::Without => &mut budget.without_ghosts,
            Ghosts::With => &mut budget.with_ghosts,
        };
        self.ghosts = ghosts;
        self.steps_left = *steps;
        self.failed_plans = 0;
        self.plan.clear();
        let logs = &self.goal.logs;
        let end = match self.goal.leader {
            Some(leader) => self.undo(logs, self.step(logs, term, leader, &logs[leader])),
            None => self.explain(logs, term),
        };
        *steps = self.steps_left;
        match end {
            Break(outcome) => outcome,
            Continue(()) if self.failed_plans > 0 => Outcome::Doubt,
            Continue(()) => Outcome::Nothing,
        }
    }

    fn spend_step(&mut self) -> ControlFlow<Outcome> {
        if self.steps_left == 0 {
            return Break(Outcome::Doubt);
        }
        self.steps_left -= 1;
        Continue(())
    }

    /// Tries each way to have these logs at the end of this term.
    fn explain(&mut self, logs: &[Log], term: Term) -> ControlFlow<Outcome> {
        self.spend_step()?;
        if term == 0 {
            if let Some(reigns) = history::play(self.plan.iter().rev(), &self.goal.logs) {
                return Break(Outcome::Found(reigns));
            }
            self.failed_plans += 1;
            return Continue(());
        }
        let position = self.position(logs, term);
        if self.dead_ends.contains(&position) {
            return Continue(());
        }
        let failed_before = self.failed_plans;
        self.try_leaders(logs, term)?;
        if self.failed_plans == failed_before {
            self.dead_ends.insert(position);
        }
        Continue(())
    }

    fn position(&self, logs: &[Log], term: Term) -> Position {
        let mut position =
            Position { term, ghosts: self.ghosts, of_holders: Vec::new(), of_others: Vec::new() };
        for (node, log) in logs.iter().enumerate() {
            let is_holder = !self.least_log(node, term).is_empty();
            let sorted = if is_holder { &mut position.of_holders } else { &mut position.of_others };
            sorted.insert(sorted.partition_point(|other| other < log), log.clone());
        }
        position
    }

    fn try_leaders(&mut self, logs: &[Log], term: Term) -> ControlFlow<Outcome> {
        let tips = tips(logs);
        // A term with entries leaves no choice: the node with most of them was its leader.
        if let Some(&leader) = tips.iter().find(|&&node| rank(&logs[node]).term == term) {
            return self.undo(logs, self.step(logs, term, leader, &logs[leader]));
        }
        // Otherwise, the term had no leader, or one that only handed out old entries. The tip of a branch wins whenever a
        // prefix of it wins, and it can hand out more.
        self.explain(logs, term - 1)?;
        let mut winners = Vec::new();
        for &leader in &tips {
            let step = self.step(logs, term, leader, &logs[leader]);
            if wins_despite(ahead_of(&step.log, &self.at_election(logs, &step)).len(), logs) {
                winners.push(leader);
                if step.gets.iter().any(|&entries| entries > 0) {
                    self.undo(logs, step)?;
                }
            }
        }
        if self.ghosts == Ghosts::With {
            for base in self.bases_of_ghosts(logs, term, &tips, &winners) {
                self.try_ghosts(logs, term, &base)?;
            }
        }
        Continue(())
    }

    /// The logs that are worth handing out, but that only a leader with a ghost can hand out.
    fn bases_of_ghosts(&self, logs: &[Log], term: Term, tips: &[usize], winners: &[usize]) -> Vec<Log> {
        let mut bases: Vec<Log> = Vec::new();
        for tip in tips.iter().map(|&node| &logs[node]) {
            for base in (1..=tip.len()).map(|length| &tip[..length]) {
                let receivers = (0..logs.len()).filter(|&node| self.can_get(logs, term, node, base)).count();
                // A whole branch must still be somewhere before, so one receiver gains nothing.
                let least = if base.len() == tip.len() { 2 } else { 1 };
                let needs_ghost = !winners.iter().any(|&node| logs[node].starts_with(base));
                if receivers >= least && needs_ghost && !bases.iter().any(|known| **known == *base) {
                    bases.push(base.into());
                }
            }
        }
        bases
    }

    /// Tries leaders that have `base`, and then one or more ghosts. Only a node whose log does not matter later can be one.
    fn try_ghosts(&mut self, logs: &[Log], term: Term, base: &[Term]) -> ControlFlow<Outcome> {
        let mut leaders: Vec<usize> = (0..logs.len()).collect();
        leaders.retain(|&node| logs[node] == self.least_log(node, term));
        if leaders.is_empty() {
            return Continue(());
        }
        let later = rank(base).term + 1..term.min(self.goal.highest_term());
        let unused = later.filter(|ghost| !logs.iter().any(|log| log.contains(ghost)));
        let longer: Vec<Log> = unused.map(|ghost| [base, &[ghost]].concat().into()).collect();
        for log in &longer {
            for &leader in &leaders {
                self.undo(logs, self.step(logs, term, leader, log))?;
            }
        }
        longer.iter().try_for_each(|log| self.try_ghosts(logs, term, log))
    }

    /// What a node has before this term if nothing else matters: nothing, or the committed entries.
    fn least_log(&self, node: usize, term: Term) -> Log {
        if term > rank(&self.committed).term && self.goal.logs[node].starts_with(&self.committed) {
            self.committed.clone()
        } else {
            Log::default()
        }
    }

    /// Whether the log of this node can have arrived in this term, from a leader with the log `of_leader`.
    fn can_get(&self, logs: &[Log], term: Term, node: usize, of_leader: &[Term]) -> bool {
        of_leader.starts_with(&logs[node]) && logs[node] != self.least_log(node, term)
    }

    /// The leader ends the term with this log, and has handed out all that it could.
    fn step(&self, logs: &[Log], term: Term, leader: usize, log: &Log) -> Step {
        let gets =
            |node| if node != leader && self.can_get(logs, term, node, log) { logs[node].len() } else { 0 };
        Step { term, leader, log: log.clone(), gets: (0..logs.len()).map(gets).collect() }
    }

    fn at_election(&self, logs: &[Log], step: &Step) -> Vec<Log> {
        let mut earlier = logs.to_vec();
        for node in (0..logs.len()).filter(|&node| step.gets[node] > 0) {
            earlier[node] = self.least_log(node, step.term);
        }
        earlier[step.leader] = before(&step.log, step.term).into();
        earlier
    }

    /// Goes on before this step, if its leader can have won.
    fn undo(&mut self, logs: &[Log], step: Step) -> ControlFlow<Outcome> {
        self.spend_step()?;
        let Step { term, leader, .. } = step;
        let earlier = self.at_election(logs, &step);
        // Another node has more entries of this term than its leader.
        if earlier.iter().any(|log| rank(log).term == term) {
            return Continue(());
        }
        let ahead = ahead_of(&earlier[leader], &earlier);
        if wins_despite(ahead.len(), logs) {
            self.plan.push(step);
            self.explain(&earlier, term - 1)?;
            self.plan.pop();
            return Continue(());
        }
        let is_earliest = self.obstacle.as_ref().is_none_or(|known| term < known.term);
        if is_earliest && self.ghosts == Ghosts::Without && rank(&step.log).term == term {
            let first = Cell { node: leader, index: earlier[leader].len() + 1 };
            self.obstacle = Some(LostElection { term, first, ahead: last_cells(&ahead, &earlier) });
        }
        Continue(())
    }
}
