//! Which program wrote a log. Several programs share one Raft library, so the lines about Raft do not show it.

use crate::leadership::Timers;
use crate::read::{File, Format};

/// A program that runs Raft in production.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Etcd,
    K3s,
    Pd,
    Tikv,
    Consul,
    Nomad,
    Vault,
    Nats,
    Kafka,
    RabbitMq,
}

/// Only so many bytes at the beginning of each file are searched. A program shows its marks in many lines.
const SAMPLE_BYTES: usize = 1_000_000;

impl System {
    /// In the order in which they are tried. k3s and PD contain the server of etcd, and their logs have its marks, too.
    pub const ALL: [Self; 10] = [
        Self::Nomad,
        Self::Vault,
        Self::Consul,
        Self::Nats,
        Self::Kafka,
        Self::RabbitMq,
        Self::Tikv,
        Self::Pd,
        Self::K3s,
        Self::Etcd,
    ];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::K3s => "k3s",
            Self::Pd => "PD",
            Self::Tikv => "TiKV",
            Self::Consul => "Consul",
            Self::Nomad => "Nomad",
            Self::Vault => "Vault",
            Self::Nats => "NATS",
            Self::Kafka => "Kafka",
            Self::RabbitMq => "RabbitMQ",
        }
    }

    /// The program with this name, in small or capital letters.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|system| system.name().eq_ignore_ascii_case(name))
    }

    /// The timers of a server whose settings do not name any. `None` if the lab does not know them.
    ///
    /// A follower of HashiCorp's library looks at the time of the last heartbeat only every one to two timeouts. So it can
    /// need three timeouts to miss its leader.
    #[must_use]
    pub const fn default_timers(self) -> Option<Timers> {
        Some(match self {
            Self::Etcd => timers_in_ms(100, 1_000, 2_000),
            Self::Tikv => timers_in_ms(2_000, 10_000, 20_000),
            Self::Consul | Self::Vault => timers_in_ms(500, 5_000, 15_000),
            Self::Nomad => timers_in_ms(100, 1_000, 3_000),
            Self::Nats => timers_in_ms(1_000, 4_000, 9_000),
            Self::K3s | Self::Pd | Self::Kafka | Self::RabbitMq => return None,
        })
    }

    /// Texts that only this program writes. Its bare name is not enough, because a machine or a key can have any name.
    const fn marks(self) -> &'static [&'static str] {
        match self {
            Self::Etcd => &[
                "\"etcdserver/",
                "\tetcdserver/",
                "| etcdserver",
                "\"rafthttp/",
                "| rafthttp: ",
                "etcdmain",
                "| embed: ",
                "starting an etcd server",
                "\"local-member-id",
                " etcd[",
            ],
            Self::K3s => &[" k3s[", "Starting k3s", "/k3s/server/db/"],
            Self::Pd => &["Welcome to Placement Driver", "] [raft.go:"],
            Self::Tikv => &["Welcome to TiKV", "] [region_id="],
            Self::Consul => &["Consul agent running", "agent.server.raft", "] consul: ", " consul["],
            Self::Nomad => &["Nomad agent started", "nomad.raft", "] nomad: ", "]  nomad: ", " nomad["],
            Self::Vault => &["Vault server started", "storage.raft", " vault["],
            Self::Nats => &["Starting nats-server", "JetStream cluster", "] RAFT ["],
            Self::Kafka => &["[RaftManager ", "org.apache.kafka.raft"],
            Self::RabbitMq => &["Starting RabbitMQ", "' in vhost '"],
        }
    }

    /// The program that wrote these files. `None` if they do not show it, or are no logs of servers.
    pub(super) fn of(files: &[File<'_>]) -> Option<Self> {
        if files.iter().any(|file| file.format != Format::Production) {
            return None;
        }
        Self::ALL.into_iter().find(|system| files.iter().any(|file| system.has_written(file.source.text)))
    }

    fn has_written(self, text: &str) -> bool {
        let mut end = text.len().min(SAMPLE_BYTES);
        while !text.is_char_boundary(end) {
            end -= 1;
        }
        self.marks().iter().any(|mark| text[..end].contains(mark))
    }
}

const fn timers_in_ms(heartbeat: u64, shortest_timeout: u64, longest_timeout: u64) -> Timers {
    Timers {
        heartbeat_us: heartbeat * 1_000,
        shortest_timeout_us: shortest_timeout * 1_000,
        longest_timeout_us: longest_timeout * 1_000,
    }
}
