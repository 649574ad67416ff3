//! The parts of states. Each host, message and memory is stored once, with a number and its fingerprints. The
//! result of each thing that happened to a host is also stored once.

use super::model::{Breach, Effect, Model};
use super::table::Numbers;

/// The number of a part among the parts of its kind.
pub(super) type Id = u32;

/// Added to the number of an act, so that it differs from the numbers of messages.
const ACT: u32 = 1 << 31;

/// Stores things of one kind, each only once.
#[derive(Debug)]
pub(super) struct Kept<T> {
    things: Vec<T>,
    /// For each thing, its fingerprints for all names, one after the other.
    prints: Vec<u64>,
    namings: usize,
    by_print: Numbers,
}

impl<T> Kept<T> {
    fn new(namings: usize) -> Self {
        Self { things: Vec::new(), prints: Vec::new(), namings, by_print: Numbers::default() }
    }

    /// The number of a thing, and whether it is new. `print` gives its fingerprint for each way to name the
    /// hosts.
    fn keep(&mut self, thing: T, print: impl Fn(&T, usize) -> u64) -> (Id, bool) {
        let first = print(&thing, 0);
        if let Some(id) = self.by_print.get(first) {
            return (id, false);
        }
        let id = self.things.len() as Id;
        self.by_print.insert(first, id);
        self.prints.push(first);
        self.prints.extend((1..self.namings).map(|naming| print(&thing, naming)));
        self.things.push(thing);
        (id, true)
    }

    pub(super) fn get(&self, id: Id) -> &T {
        &self.things[id as usize]
    }

    /// The fingerprint of a thing with the names number `naming`.
    #[inline]
    pub(super) fn print(&self, id: Id, naming: usize) -> u64 {
        self.prints[id as usize * self.namings + naming]
    }
}

/// The result of something that happened to a host.
#[derive(Clone, Debug)]
pub(super) struct Transition {
    pub(super) host: Id,
    pub(super) messages: Box<[Id]>,
    /// The number of the list of facts plus one, or 0 without facts.
    facts: Id,
    pub(super) breach: Option<Breach>,
    /// Whether nothing happened: the host has not changed and has sent nothing.
    pub(super) idle: bool,
}

/// All parts that the search has found so far.
#[derive(Debug)]
pub(super) struct Parts<M: Model> {
    pub(super) model: M,
    pub(super) namings: usize,
    pub(super) hosts: Kept<M::Host>,
    pub(super) messages: Kept<M::Message>,
    pub(super) memories: Kept<M::Memory>,
    facts: Kept<Vec<M::Fact>>,
    views: Kept<M::View>,
    /// The view of each host.
    view_of: Vec<Id>,
    /// The position of each message's receiver.
    receivers: Vec<u8>,
    transitions: Vec<Transition>,
    transition_of: Numbers,
    learnt: Vec<Result<Id, Breach>>,
    learnt_of: Numbers,
    /// Pairs of views without a violation.
    agreed: Numbers,
}

/// Stored instead of a result if the host cannot receive messages.
const CLOSED: Id = Id::MAX - 1;

pub(super) const fn pair(one: Id, other: u32) -> u64 {
    (one as u64) << 32 | other as u64
}

impl<M: Model> Parts<M> {
    pub(super) fn new(model: M) -> Self {
        let namings = model.namings().max(1);
        Self {
            namings,
            model,
            hosts: Kept::new(namings),
            messages: Kept::new(namings),
            memories: Kept::new(namings),
            facts: Kept::new(1),
            views: Kept::new(1),
            view_of: Vec::new(),
            receivers: Vec::new(),
            transitions: Vec::new(),
            transition_of: Numbers::default(),
            learnt: Vec::new(),
            learnt_of: Numbers::default(),
            agreed: Numbers::default(),
        }
    }

    pub(super) fn receiver(&self, message: Id) -> usize {
        usize::from(self.receivers[message as usize])
    }

    /// How many hosts, messages and results are stored.
    pub(super) fn counts(&self) -> [usize; 3] {
        [self.hosts.things.len(), self.messages.things.len(), self.transitions.len()]
    }

    pub(super) fn keep_host(&mut self, host: M::Host) -> Id {
        let (id, new) = self.hosts.keep(host, |host, naming| self.model.print_host(host, naming));
        if new {
            let view = self.model.view(self.hosts.get(id));
            self.view_of.push(self.views.keep(view, |view, _| self.model.print_view(view)).0);
        }
        id
    }

    pub(super) fn keep_message(&mut self, message: M::Message) -> Id {
        let receiver = self.model.receiver(&message);
        let print = |message: &M::Message, naming| self.model.print_message(message, naming);
        let (id, new) = self.messages.keep(message, print);
        if new {
            self.receivers.push(receiver as u8);
        }
        id
    }

    pub(super) fn keep_memory(&mut self, memory: M::Memory) -> Id {
        self.memories.keep(memory, |memory, naming| self.model.print_memory(memory, naming)).0
    }

    /// The result when a message arrives, or `None` if the host cannot receive messages.
    pub(super) fn on_arrival(&mut self, host: Id, message: Id) -> Option<Id> {
        self.on(host, message, |parts| {
            parts.model.deliver(parts.hosts.get(host), parts.messages.get(message))
        })
    }

    /// The result of an act.
    pub(super) fn on_act(&mut self, host: Id, act: M::Act) -> Option<Id> {
        let number = ACT | self.model.number(act);
        self.on(host, number, |parts| Some(parts.model.act(parts.hosts.get(host), act)))
    }

    /// The result of the thing with this number at a host.
    fn on(&mut self, host: Id, number: u32, effect: impl Fn(&Self) -> Option<Effect<M>>) -> Option<Id> {
        let key = pair(host, number);
        let transition = self.transition_of.get(key).unwrap_or_else(|| {
            let transition = effect(self).map_or(CLOSED, |effect| self.keep_transition(host, effect));
            self.transition_of.insert(key, transition);
            transition
        });
        (transition != CLOSED).then_some(transition)
    }

    fn keep_transition(&mut self, before: Id, effect: Effect<M>) -> Id {
        let host = self.keep_host(effect.host);
        let messages: Box<[Id]> =
            effect.messages.into_iter().map(|message| self.keep_message(message)).collect();
        let facts = if effect.facts.is_empty() {
            0
        } else {
            self.facts.keep(effect.facts, |facts, _| self.model.print_facts(facts)).0 + 1
        };
        let idle = host == before && messages.is_empty() && facts == 0 && effect.breach.is_none();
        self.transitions.push(Transition { host, messages, facts, breach: effect.breach, idle });
        (self.transitions.len() - 1) as Id
    }

    #[inline]
    pub(super) fn transition(&self, id: Id) -> &Transition {
        &self.transitions[id as usize]
    }

    /// The memory after a result.
    pub(super) fn remember(&mut self, memory: Id, transition: Id) -> Result<Id, Breach> {
        let facts = self.transition(transition).facts;
        if facts == 0 {
            return Ok(memory);
        }
        let key = pair(memory, facts);
        if let Some(known) = self.learnt_of.get(key) {
            return self.learnt[known as usize].clone();
        }
        let after = self.model.remember(self.memories.get(memory), self.facts.get(facts - 1));
        let after = after.map(|memory| self.keep_memory(memory));
        self.learnt_of.insert(key, self.learnt.len() as Id);
        self.learnt.push(after.clone());
        after
    }

    /// A violation that two hosts show together.
    pub(super) fn compare(&mut self, one: Id, other: Id) -> Option<Breach> {
        let (one, other) = (self.view_of[one as usize], self.view_of[other as usize]);
        let key = pair(one.min(other), one.max(other));
        if self.agreed.get(key).is_some() {
            return None;
        }
        let breach = self.model.compare(self.views.get(one), self.views.get(other));
        if breach.is_none() {
            self.agreed.insert(key, 1);
        }
        breach
    }

    pub(super) fn has_same_view(&self, one: Id, other: Id) -> bool {
        self.view_of[one as usize] == self.view_of[other as usize]
    }

    /// A violation that a host and the memory show together.
    pub(super) fn recall(&self, memory: Id, host: Id) -> Option<Breach> {
        self.model.recall(self.memories.get(memory), self.views.get(self.view_of[host as usize]))
    }

    /// A violation in a state in which nothing can happen any more.
    pub(super) fn rest(&self, hosts: &[Id]) -> Option<Breach> {
        let hosts: Vec<&M::Host> = hosts.iter().map(|&host| self.hosts.get(host)).collect();
        self.model.rest(&hosts)
    }

    /// Whether a message can never have an effect at this host.
    pub(super) fn is_void(&self, host: Id, message: Id) -> bool {
        self.model.is_void(self.hosts.get(host), self.messages.get(message))
    }
}
