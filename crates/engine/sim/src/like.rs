//! Settings like the defaults of programs in production. Only the timers and the extensions are like theirs: the nodes
//! still run the protocol of the lab.

use recraft_protocol::settings::{Delay, Reads, Settings};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Like {
    /// A heartbeat every 100 ms, and an election timeout of 1 s. It reads by ReadIndex, has learners, and can transfer
    /// its leadership.
    Etcd,
    /// A tick of 1 s, a heartbeat every 2 ticks, and an election timeout of 10 ticks. It reads with a lease.
    Tikv,
}

impl Like {
    pub const ALL: [Self; 2] = [Self::Etcd, Self::Tikv];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::Tikv => "TiKV",
        }
    }

    /// These settings, with the defaults of the program. Both programs use Pre-Vote, CheckQuorum and pipelining, and
    /// draw each election timeout between its setting and twice as much. The window of 8 messages is the lab's choice:
    /// etcd allows 512, and TiKV 256. In etcd 3.4, Pre-Vote is off unless you switch it on.
    #[must_use]
    pub const fn settings(self, mut settings: Settings) -> Settings {
        let (heartbeat_us, election_us, reads) = match self {
            Self::Etcd => (100_000, 1_000_000, Reads::ReadIndex),
            Self::Tikv => (2_000_000, 10_000_000, Reads::Lease),
        };
        settings.timing.heartbeat_us = heartbeat_us;
        settings.timing.election = Delay { min_us: election_us, max_us: 2 * election_us };
        let extensions = &mut settings.extensions;
        extensions.pre_vote = true;
        extensions.check_quorum = true;
        extensions.fast_backup = true;
        extensions.reads = reads;
        extensions.window = 8;
        if matches!(self, Self::Etcd) {
            extensions.learners = true;
            extensions.transfer = true;
        }
        settings
    }
}
