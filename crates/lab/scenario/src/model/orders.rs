//! What a scenario does to its run.

use recraft_protocol::io::Timer;
use recraft_protocol::machine::Operation;
use recraft_protocol::settings::Delay;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClientId, ClusterId, Index};
use recraft_sim::command::Command;
use recraft_sim::environment::LinkSetup;
use recraft_sim::flight::FlightId;
use recraft_sim::placement::Clients;
use recraft_sim::turn::Answer;

use super::{End, Group, Who};
use crate::like_etcd::LikeEtcd;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Which {
    One(FlightId),
    /// All messages in flight that match.
    All {
        /// The name of the kind. If `None`, all messages between nodes match.
        kind: Option<String>,
        from: Option<End>,
        to: Option<End>,
        /// Only one of the matching messages, in the order in which they were sent.
        place: Option<Place>,
    },
}

/// The links from one node to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub from: Who,
    pub to: Group,
    /// Whether the links back are meant, too.
    pub both: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The message after this many others.
    After(usize),
    Last,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    Drop,
    /// Let them arrive later, by this many microseconds.
    Delay(u64),
    Duplicate,
    Catch,
    /// Deliver them now, even if they are held.
    Arrive,
    /// Release held messages. With an index, they deliver only the entries up to this index.
    Deliver(Option<Index>),
    /// Decide in the place of their receivers.
    Decide(Answer),
}

/// A command of a scenario. [`Order::Plain`] is for orders that are exactly one command of the simulation.
/// They do not name a node by its role.
#[derive(Clone, Debug, PartialEq)]
pub enum Order {
    Plain(Command),
    Crash(Group),
    Restart(Group),
    Pause(Group),
    Resume(Group),
    /// Delete everything on the disks of these nodes.
    LoseDisk(Group),
    /// Delete the last entries of this node's log.
    LoseEntries {
        node: Who,
        count: Index,
    },
    /// If one of these nodes wins the next term, it appends no no-op entry.
    SkipNoOp(Group),
    /// Let these nodes replace committed entries by a snapshot.
    Compact {
        nodes: Group,
        /// Compact only the entries up to this index.
        up_to: Option<Index>,
    },
    /// Let the election timers of these nodes run out.
    TimeOut(Group),
    /// Give the answer of a node for the next time that its timer runs out.
    DecideAtTimer {
        timer: Timer,
        node: Who,
        answer: Answer,
    },
    Fire {
        timer: Timer,
        node: Who,
    },
    Partition(Vec<Group>),
    /// Separate each of these nodes from all others, or let it return to the largest group.
    Isolate {
        nodes: Group,
        cut_off: bool,
    },
    /// Drop these messages, also those that are sent within this time. The scenario continues meanwhile.
    DropFor {
        which: Which,
        for_us: u64,
    },
    /// Cut or restore links.
    Links {
        cut: bool,
        links: Vec<Link>,
    },
    /// Let the clocks of these nodes run at another speed, in millionths of the usual one.
    Clock {
        nodes: Group,
        speed_ppm: u32,
    },
    /// Give these nodes an election timeout of their own. `None` is the timeout of the others.
    ElectionTimeout {
        nodes: Group,
        timeout: Option<Delay>,
    },
    /// Change a link. A name can be that of a region.
    SetLink {
        from: Who,
        to: Who,
        both: bool,
        setup: LinkSetup,
    },
    /// Give the disks of these nodes a time of their own. `None` is the time of the others.
    Disk {
        nodes: Group,
        write: Option<Delay>,
    },
    Messages {
        handling: Handling,
        which: Which,
    },
    /// A client sends a request to this node.
    AskAt {
        client: ClientId,
        node: Who,
        operation: Operation,
    },
    /// Put clients beside this node.
    PlaceClients {
        clients: Clients,
        beside: Who,
    },
    /// Change a cluster's members, or its learners.
    Change {
        cluster: ClusterId,
        add: Group,
        remove: Group,
        /// Whether the change is about learners.
        learners: bool,
    },
    /// Turn learners into members.
    Promote {
        cluster: ClusterId,
        nodes: Group,
        /// Whether the line says `if caught up`.
        if_caught_up: bool,
        /// Whether it comes after `set like etcd`.
        is_like_etcd: bool,
    },
    /// Change the settings in or after a line `set like etcd`. The edition decides what this line has added.
    SetLikeEtcd {
        settings: Settings,
        like_etcd: LikeEtcd,
    },
    /// Turn members into learners: remove them, then add them as learners.
    Demote {
        cluster: ClusterId,
        nodes: Group,
    },
    /// Recover from a lost quorum with these survivors.
    ForceMembers {
        cluster: ClusterId,
        members: Group,
    },
    Transfer {
        cluster: ClusterId,
        to: Who,
    },
    /// A step by hand. The election timer of the node runs out. Only requests for votes and their responses
    /// arrive, and only between this node and those in `reaching`. All other messages that this step causes
    /// are dropped.
    Elect {
        nodes: Group,
        reaching: Group,
        without_no_op: bool,
    },
    /// A step by hand. The leader sends the missing entries to its followers, and receives their responses.
    /// All other messages that this step causes are dropped.
    Replicate {
        from: Who,
        to: Group,
        /// Send only the entries up to this index.
        up_to: Option<Index>,
    },
    /// A step by hand. The leaders among these nodes send a heartbeat. All messages between these nodes
    /// arrive, until there are no more. Then this happens a second time, so that the followers learn what has
    /// been committed.
    Talk(Group),
}

impl Order {
    /// Whether it gives commands at several moments. Then no single press can give it.
    #[must_use]
    pub const fn takes_time(&self) -> bool {
        matches!(
            self,
            Self::Elect { .. }
                | Self::Replicate { .. }
                | Self::Talk(_)
                | Self::Demote { .. }
                | Self::DropFor { .. }
        )
    }
}
