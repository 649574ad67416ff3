//! Events: the record of a run, in order, with reasons.

use recraft_checks::Violation;
use recraft_protocol::io::ClientResult;
use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, EpochTerm, Index, NodeId};

use crate::ballot::SplitVote;
use crate::baseline::Step;
use crate::command::{Command, CommandError};
use crate::flight::{Endpoint, FlightId, Loss};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The number of the event in the run. The first is 1.
    pub seq: u64,
    /// The simulated time, in microseconds.
    pub at_us: u64,
    pub what: What,
    /// Whether a changed rule decided this, against the rule of the papers.
    pub is_overruled: bool,
    pub rules: RunRules,
}

/// How the rules of a run differ from those of the papers at an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunRules {
    /// The deliberate mistakes that the nodes make.
    pub off: Mistakes,
    /// Whether the nodes decide by a changed text of a rule.
    pub are_changed: bool,
    /// The deliberate mistake without which the node would not have done this.
    pub acted: Option<AnyMistake>,
    /// Whether a person has decided in the place of the node.
    pub is_decided: bool,
    /// Whether a leader can tell another node to start an election.
    pub has_transfer: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    /// A node did or decided something.
    Observed {
        node: NodeId,
        observation: Observation,
    },
    Commanded {
        command: Command,
    },
    /// A command could not be carried out.
    CommandFailed {
        command: Command,
        error: CommandError,
    },
    Crashed {
        node: NodeId,
    },
    /// The disk of a node has lost the entries from `first` to `last`, which were the end of its log.
    EntriesLost {
        node: NodeId,
        first: Index,
        last: Index,
    },
    MessageLost {
        flight: FlightId,
        from: Endpoint,
        to: Endpoint,
        why: Loss,
    },
    ClientAsked {
        client: ClientId,
        /// The client's number for the request.
        seq: u64,
        operation: Operation,
        node: NodeId,
        /// How often the client has sent this request, including this time.
        attempt: u32,
    },
    /// A client gets the response to its request.
    ClientAnswered {
        client: ClientId,
        /// The client's number for the request.
        seq: u64,
        operation: Operation,
        result: ClientResult,
        /// The time since the client first sent the request, in microseconds.
        took_us: u64,
        /// The attempt that was successful, if the entry of an earlier attempt was deleted.
        retried: Option<u32>,
    },
    /// The manager of the baseline has taken a step.
    Managed {
        step: Step,
    },
    /// The votes of a term were split, so no candidate got enough.
    VoteSplit {
        vote: SplitVote,
    },
    /// A safety property is violated.
    Violated {
        violation: Violation,
    },
}

impl Event {
    /// A name of the event for programs. It is the same in every language.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match &self.what {
            What::Observed { observation, .. } => observation.name(),
            What::Commanded { .. } => "commanded",
            What::CommandFailed { .. } => "command-failed",
            What::Crashed { .. } => "crashed",
            What::EntriesLost { .. } => "entries-lost",
            What::MessageLost { .. } => "message-lost",
            What::ClientAsked { .. } => "client-asked",
            What::ClientAnswered { .. } => "client-answered",
            What::Managed { .. } => "managed",
            What::VoteSplit { .. } => "vote-split",
            What::Violated { .. } => "violated",
        }
    }

    /// The node that caused the event or that it affected.
    #[must_use]
    pub const fn node(&self) -> Option<NodeId> {
        match &self.what {
            What::Observed { node, .. }
            | What::Crashed { node }
            | What::EntriesLost { node, .. }
            | What::ClientAsked { node, .. } => Some(*node),
            What::Commanded { command } | What::CommandFailed { command, .. } => command.node(),
            _ => None,
        }
    }

    /// The epoch and term of the event, if it has one.
    #[must_use]
    pub const fn at(&self) -> Option<EpochTerm> {
        match &self.what {
            What::Observed { observation, .. } => observation.at(),
            What::VoteSplit { vote } => Some(vote.at),
            _ => None,
        }
    }

    /// The client of the event, if it has one.
    #[must_use]
    pub const fn client(&self) -> Option<ClientId> {
        match &self.what {
            What::Observed { observation: Observation::ClientAnswered(reply), .. } => Some(reply.client),
            What::ClientAsked { client, .. }
            | What::ClientAnswered { client, .. }
            | What::MessageLost { from: Endpoint::Client(client), .. }
            | What::MessageLost { to: Endpoint::Client(client), .. } => Some(*client),
            What::Commanded { command } | What::CommandFailed { command, .. } => match command.client() {
                Some(client) => Some(client),
                None => command.placed_client(),
            },
            _ => None,
        }
    }
}
