//! What the search needs to know about a system.
//!
//! A system consists of *hosts* that share no state. Each thing happens to one host, which changes and sends
//! messages. The search does not need more, and this makes it fast. It computes the result of each message at
//! each host only once, even if very many states contain them.

use std::fmt::Debug;

use recraft_checks::Property;

/// How often limited things have happened so far, with one number for each kind. The model defines the kinds,
/// except for [`Spent::LOSSES`] and [`Spent::DUPLICATIONS`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Spent(pub [u8; 8]);

impl Spent {
    /// The place of lost messages.
    pub const LOSSES: usize = 0;
    /// The place of duplicated messages.
    pub const DUPLICATIONS: usize = 1;

    /// Adds one at `place`.
    #[must_use]
    pub const fn plus(mut self, place: usize) -> Self {
        self.0[place] = self.0[place].saturating_add(1);
        self
    }

    /// The number at `place`.
    #[must_use]
    pub const fn at(self, place: usize) -> u8 {
        self.0[place]
    }
}

/// A step: what happens to a host or to a message.
#[derive(Clone, Copy, Debug)]
pub enum Step<Message, Act> {
    Deliver(Message),
    Lose(Message),
    /// From now on, there are two copies of the message.
    Duplicate(Message),
    /// An act at the host with this position.
    Act(usize, Act),
}

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breach {
    pub property: Property,
    /// What is wrong, in one sentence.
    pub detail: String,
}

/// The result of something that happens to a host.
#[derive(Clone, Debug)]
pub struct Effect<M: Model + ?Sized> {
    pub host: M::Host,
    pub messages: Vec<M::Message>,
    /// What the memory must know about the step.
    pub facts: Vec<M::Fact>,
    /// A violation that this host alone shows.
    pub breach: Option<Breach>,
}

#[derive(Clone, Debug)]
pub struct Beginning<M: Model + ?Sized> {
    /// All hosts. The position of a host never changes.
    pub hosts: Vec<M::Host>,
    /// The messages on their way.
    pub messages: Vec<M::Message>,
    pub memory: M::Memory,
}

/// A system for the search.
pub trait Model {
    type Host: Clone + Debug;
    type Message: Clone + Debug;
    /// What a state must remember of its past, so that the properties can be checked.
    type Memory: Clone + Debug;
    type Fact: Clone + Debug;
    /// The part of a host that is compared with other hosts and with the memory.
    type View: Clone + Debug;
    /// Something that can happen to a host, except the arrival of a message.
    type Act: Copy + Debug;

    fn begin(&self) -> Beginning<Self>;

    /// How many equivalent ways there are to name the hosts. The first one is the present one.
    fn namings(&self) -> usize;

    /// The fingerprint of a host with the names number `naming`.
    fn print_host(&self, host: &Self::Host, naming: usize) -> u64;
    /// The fingerprint of a message with the names number `naming`.
    fn print_message(&self, message: &Self::Message, naming: usize) -> u64;
    /// The fingerprint of the memory with the names number `naming`.
    fn print_memory(&self, memory: &Self::Memory, naming: usize) -> u64;
    /// The fingerprint of a list of facts.
    fn print_facts(&self, facts: &[Self::Fact]) -> u64;
    fn print_view(&self, view: &Self::View) -> u64;

    /// The position of the host that receives a message.
    fn receiver(&self, message: &Self::Message) -> usize;

    /// Everything that can happen to a host, except the arrival of messages. Each act comes with the new
    /// value of `spent`.
    fn acts(&self, host: &Self::Host, spent: Spent) -> Vec<(Self::Act, Spent)>;
    /// A different number for each act, below 2³¹.
    fn number(&self, act: Self::Act) -> u32;
    fn act(&self, host: &Self::Host, act: Self::Act) -> Effect<Self>;
    /// The result when a message arrives, or `None` if the host cannot receive messages.
    fn deliver(&self, host: &Self::Host, message: &Self::Message) -> Option<Effect<Self>>;
    /// Whether a message has no effect at this host, now and at any later time.
    fn is_void(&self, host: &Self::Host, message: &Self::Message) -> bool;
    /// Whether the search does not deliver a message that has no effect now. It may have an effect later. To
    /// find violations, the search does not need states in which such a message is gone.
    fn skips_idle_arrivals(&self) -> bool {
        true
    }
    /// How many messages can be lost, and how many can be duplicated.
    fn accidents(&self) -> (u8, u8);

    /// The memory after these facts.
    ///
    /// # Errors
    /// If the facts contradict the memory. The error is the violation.
    fn remember(&self, memory: &Self::Memory, facts: &[Self::Fact]) -> Result<Self::Memory, Breach>;
    /// The part of a host that is compared.
    fn view(&self, host: &Self::Host) -> Self::View;
    /// A violation that two hosts show together.
    fn compare(&self, one: &Self::View, other: &Self::View) -> Option<Breach>;
    /// A violation that a host and the memory show together.
    fn recall(&self, memory: &Self::Memory, view: &Self::View) -> Option<Breach>;
    /// A violation in a state in which nothing can happen any more. It must be permanent, and not only a
    /// result of the limits.
    fn rest(&self, _hosts: &[&Self::Host]) -> Option<Breach> {
        None
    }
}
