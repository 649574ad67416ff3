//! The steps that follow the setup.

use recraft_sim::codec_of_choice;

use super::{Caption, ChallengeLines, Choice, Condition, Group, Move, Order, Question, Who};

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Counted from 1.
    pub line: usize,
    pub instruction: Instruction,
}

impl Step {
    #[must_use]
    pub const fn your_move(&self) -> Option<&Move> {
        if let Instruction::Say(caption) = &self.instruction { caption.your_move.as_ref() } else { None }
    }

    #[must_use]
    pub fn challenge(&self) -> Option<&ChallengeLines> {
        if let Move::Challenge(lines) = self.your_move()? { Some(lines) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Instruction {
    /// Let time pass until this time, in microseconds since the beginning.
    At(u64),
    /// Let time pass, in microseconds.
    After(u64),
    /// Let time pass: as long as the seed chooses between these times.
    AfterBetween(u64, u64),
    Until {
        condition: Condition,
        /// How long it must be true without a break, in microseconds.
        for_us: u64,
        /// The longest time to wait, in microseconds.
        within_us: u64,
    },
    Do {
        order: Order,
        /// Whether the scenario continues if the command cannot be carried out.
        trying: bool,
    },
    Name {
        name: String,
        nodes: Group,
    },
    /// From now on, measure for this long, in microseconds. `until` is the condition of [`Quantity::TimeUntil`].
    Measure {
        quantity: Quantity,
        until: Option<Condition>,
        within_us: u64,
    },
    /// From now on, the reader decides for this node, or for none.
    You {
        node: Option<Who>,
        /// Whether they also get the questions of a merge. A level must ask for them, so that saved levels keep their questions.
        in_merges: bool,
    },
    Say(Caption),
    Ask(Question),
    /// Show the answer to the last question.
    Reveal {
        /// The reader gets the first of these texts whose condition is met, or that has none.
        because: Vec<Choice>,
    },
    /// A condition that must be met now.
    Expect(Condition),
    /// Let time pass, in microseconds. The condition must be met all the time.
    ExpectFor {
        condition: Condition,
        for_us: u64,
    },
    /// From now on, the condition must never be met for so long without a break, in microseconds.
    ExpectNever {
        condition: Condition,
        for_us: u64,
    },
}

/// What can be measured. [`Meter`](recraft_history::measure::Meter) has the definitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    LongestGap,
    /// From the line `measure` until a condition is first met after the last command.
    TimeUntil,
    WithoutLeader,
    Elections,
    Latency50,
    Latency99,
    Downtime,
}

impl Quantity {
    pub const ALL: [Self; 7] = [
        Self::LongestGap,
        Self::TimeUntil,
        Self::WithoutLeader,
        Self::Elections,
        Self::Latency50,
        Self::Latency99,
        Self::Downtime,
    ];

    /// Its name for programs. Times are in microseconds.
    #[must_use]
    pub const fn key(self) -> &'static str {
        match self {
            Self::LongestGap => "longest_gap_us",
            Self::TimeUntil => "time_until_us",
            Self::WithoutLeader => "without_leader_us",
            Self::Elections => "elections",
            Self::Latency50 => "latency_50_us",
            Self::Latency99 => "latency_99_us",
            Self::Downtime => "downtime_us",
        }
    }
}

codec_of_choice!(Quantity {
    0 => LongestGap,
    1 => TimeUntil,
    2 => WithoutLeader,
    3 => Elections,
    4 => Latency50,
    5 => Latency99,
    6 => Downtime,
});
