//! Finds the successors of a state.
//!
//! A state is a list of numbers: its hosts, its memory, its [`Spent`] (two numbers), and its messages in
//! ascending order.

use super::fingerprint::scramble;
use super::model::{Breach, Model, Spent, Step};
use super::parts::{Id, Parts, pair};

/// A successor: the step that leads to it, its state, and its fingerprint or its violation.
pub(super) struct Met<'s, A> {
    pub(super) step: Step<Id, A>,
    pub(super) state: &'s [u32],
    pub(super) print: Result<u64, Breach>,
}

/// Packs the counters into two numbers.
pub(super) const fn pack(spent: Spent) -> [u32; 2] {
    let [a, b, c, d, e, f, g, h] = spent.0;
    [u32::from_le_bytes([a, b, c, d]), u32::from_le_bytes([e, f, g, h])]
}

const fn unpack(words: [u32; 2]) -> Spent {
    let ([a, b, c, d], [e, f, g, h]) = (words[0].to_le_bytes(), words[1].to_le_bytes());
    Spent([a, b, c, d, e, f, g, h])
}

/// The fingerprint of a state: the smallest one of all ways to name the hosts. Each is made from the sum over
/// the parts of the state.
pub(super) fn print<M: Model>(parts: &Parts<M>, hosts: usize, state: &[u32]) -> u64 {
    let spent = scramble(pair(state[hosts + 1], state[hosts + 2]) ^ 0x5eed);
    let print = |naming| {
        let of_hosts = state[..hosts].iter().map(|&host| parts.hosts.print(host, naming));
        let of_messages = state[hosts + 3..].iter().map(|&message| parts.messages.print(message, naming));
        let rest = parts.memories.print(state[hosts], naming).wrapping_add(spent);
        scramble(of_hosts.chain(of_messages).fold(rest, u64::wrapping_add))
    };
    (0..parts.namings).map(print).min().unwrap_or(0)
}

struct Expansion<'a, M: Model> {
    parts: &'a mut Parts<M>,
    hosts: usize,
    /// The state whose successors are searched.
    state: &'a [u32],
    /// The present successor.
    next: Vec<u32>,
}

/// Calls `meet` for every successor of a state, until it returns `false`. The order is always the same.
pub(super) fn successors<M: Model>(
    parts: &mut Parts<M>,
    hosts: usize,
    state: &[u32],
    mut meet: impl FnMut(Met<'_, M::Act>) -> bool,
) {
    let mut expansion = Expansion { parts, hosts, state, next: Vec::new() };
    let _ = expansion
        .arrivals(&mut meet)
        .and_then(|()| expansion.acts(&mut meet))
        .and_then(|()| expansion.accidents(&mut meet));
}

/// `None` if the caller needs no more successors.
type Goes = Option<()>;

impl<'a, M: Model> Expansion<'a, M> {
    /// The messages of the state. Equal messages count once.
    fn messages(&self) -> impl Iterator<Item = Id> + use<'a, M> {
        self.state[self.hosts + 3..].chunk_by(|one, other| one == other).map(|copies| copies[0])
    }

    fn spent(&self) -> Spent {
        unpack([self.state[self.hosts + 1], self.state[self.hosts + 2]])
    }

    fn arrivals(&mut self, meet: &mut impl FnMut(Met<'_, M::Act>) -> bool) -> Goes {
        let skips = self.parts.model.skips_idle_arrivals();
        let spent = self.spent();
        for message in self.messages() {
            let host = self.state[self.parts.receiver(message)];
            let Some(transition) = self.parts.on_arrival(host, message) else { continue };
            if !(skips && self.parts.transition(transition).idle) {
                self.visit(Step::Deliver(message), spent, Some(transition), meet)?;
            }
        }
        Some(())
    }

    fn acts(&mut self, meet: &mut impl FnMut(Met<'_, M::Act>) -> bool) -> Goes {
        let spent = self.spent();
        for place in 0..self.hosts {
            let host = self.state[place];
            for (act, spent) in self.parts.model.acts(self.parts.hosts.get(host), spent) {
                let Some(transition) = self.parts.on_act(host, act) else { continue };
                if !self.parts.transition(transition).idle {
                    self.visit(Step::Act(place, act), spent, Some(transition), meet)?;
                }
            }
        }
        Some(())
    }

    fn accidents(&mut self, meet: &mut impl FnMut(Met<'_, M::Act>) -> bool) -> Goes {
        let spent = self.spent();
        let (losses, duplications) = self.parts.model.accidents();
        if spent.at(Spent::LOSSES) < losses {
            for message in self.messages() {
                self.visit(Step::Lose(message), spent.plus(Spent::LOSSES), None, meet)?;
            }
        }
        if spent.at(Spent::DUPLICATIONS) < duplications {
            for message in self.messages() {
                self.visit(Step::Duplicate(message), spent.plus(Spent::DUPLICATIONS), None, meet)?;
            }
        }
        Some(())
    }

    /// Creates the successor, checks it, and passes it to `meet`.
    fn visit(
        &mut self,
        step: Step<Id, M::Act>,
        spent: Spent,
        transition: Option<Id>,
        meet: &mut impl FnMut(Met<'_, M::Act>) -> bool,
    ) -> Goes {
        let made = self.make(step, spent, transition);
        let print = made.map(|()| print(self.parts, self.hosts, &self.next));
        let needs_more = meet(Met { step, state: &self.next, print });
        if needs_more { Some(()) } else { None }
    }

    fn make(&mut self, step: Step<Id, M::Act>, spent: Spent, transition: Option<Id>) -> Result<(), Breach> {
        let place = match step {
            Step::Deliver(message) | Step::Lose(message) | Step::Duplicate(message) => {
                self.parts.receiver(message)
            }
            Step::Act(place, _) => place,
        };
        let mut host = self.state[place];
        let mut memory = self.state[self.hosts];
        if let Some(transition) = transition {
            let done = self.parts.transition(transition);
            if let Some(breach) = &done.breach {
                return Err(breach.clone());
            }
            host = done.host;
            memory = self.parts.remember(memory, transition)?;
        }
        self.next.clear();
        self.next.extend_from_slice(&self.state[..self.hosts]);
        self.next[place] = host;
        self.next.push(memory);
        self.next.extend(pack(spent));
        self.carry_messages(step, transition, place);
        self.look(place)
    }

    /// Writes the messages of the successor: the remaining messages and the new ones. Messages that can no
    /// longer have an effect at the changed host are removed.
    fn carry_messages(&mut self, step: Step<Id, M::Act>, transition: Option<Id>, place: usize) {
        let Self { parts, state, next, .. } = self;
        let first = next.len();
        let host = next[place];
        let changed = host != state[place];
        let mut gone = match step {
            Step::Deliver(message) | Step::Lose(message) => Some(message),
            Step::Duplicate(_) | Step::Act(..) => None,
        };
        for &message in &state[first..] {
            if gone == Some(message) {
                gone = None; // Other copies of the message stay.
            } else if !(changed && parts.receiver(message) == place && parts.is_void(host, message)) {
                next.push(message);
            }
        }
        if let Step::Duplicate(message) = step {
            next.push(message);
        }
        if let Some(transition) = transition {
            for &message in &parts.transition(transition).messages {
                if !parts.is_void(next[parts.receiver(message)], message) {
                    next.push(message);
                }
            }
        }
        next[first..].sort_unstable();
    }

    /// Compares the changed host with the other hosts, and the hosts with the memory.
    fn look(&mut self, place: usize) -> Result<(), Breach> {
        let host = self.next[place];
        let memory = self.next[self.hosts];
        let looks_the_same = self.parts.has_same_view(host, self.state[place]);
        let breach = |breach: Option<Breach>| breach.map_or(Ok(()), Err);
        for other in 0..self.hosts {
            let its = self.next[other];
            if other != place && !looks_the_same {
                breach(self.parts.compare(host, its))?;
            }
            if (other == place && !looks_the_same) || memory != self.state[self.hosts] {
                breach(self.parts.recall(memory, its))?;
            }
        }
        Ok(())
    }
}
