//! The protocol's extensions as switches: each one offers a few values.

use recraft_explain::words::SentenceKind;
use recraft_i18n::t;
use recraft_protocol::settings::{Extensions, MembershipScheme, Reads};

/// An extension of Raft that you can switch on.
pub struct Extension {
    /// The group in which it is shown.
    pub subject: SentenceKind,
    pub title: &'static str,
    pub meaning: &'static str,
    /// The values that the page offers: their names, and all extensions with this value. An extension with two
    /// values is off or on. Its values need no names.
    pub choices: Vec<(&'static str, Extensions)>,
}

impl Extension {
    /// The position of the present value among the choices. `None` if a scenario has set another value.
    pub fn chosen(&self, now: Extensions) -> Option<usize> {
        self.choices.iter().position(|(_, extensions)| *extensions == now)
    }
}

pub fn membership_schemes() -> [(&'static str, MembershipScheme); 3] {
    [
        ("ReCraft", MembershipScheme::ReCraft),
        (t!("one node at a time"), MembershipScheme::OneAtATime),
        (t!("joint consensus"), MembershipScheme::Joint),
    ]
}

/// The extensions in the order in which they are shown.
#[expect(clippy::too_many_lines, reason = "one entry for each extension")]
pub fn extensions(now: Extensions) -> [Extension; 12] {
    let switch = |with: &dyn Fn(bool) -> Extensions| vec![("", with(false)), ("", with(true))];
    let window = |window| Extensions { window, ..now };
    let batch = |batch| Extensions { batch, ..now };
    let after = |compact_after| Extensions { compact_after, ..now };
    let chunk = |chunk| Extensions { chunk, ..now };
    let reads = |reads| Extensions { reads, ..now };
    [
        Extension {
            subject: SentenceKind::Election,
            title: t!("Pre-Vote"),
            meaning: t!(
                "Before a node starts an election, it asks whether it could win. So a node that was cut off does not raise the term for nothing."
            ),
            choices: switch(&|pre_vote| Extensions { pre_vote, ..now }),
        },
        Extension {
            subject: SentenceKind::Election,
            title: t!("CheckQuorum"),
            meaning: t!(
                "A leader that does not hear from a quorum steps down. A node that has just heard from a leader does not vote for another node."
            ),
            choices: switch(&|check_quorum| Extensions { check_quorum, ..now }),
        },
        Extension {
            subject: SentenceKind::Election,
            title: t!("Leadership transfer"),
            meaning: t!(
                "A leader can transfer leadership to a member whose log is complete. To do this, select a node."
            ),
            choices: switch(&|transfer| Extensions { transfer, ..now }),
        },
        Extension {
            subject: SentenceKind::Log,
            title: t!("Fast log backtracking"),
            meaning: t!(
                "A follower whose log differs reports where the conflicting term starts. So the leader goes back one term at a time, not one entry at a time."
            ),
            choices: switch(&|fast_backup| Extensions { fast_backup, ..now }),
        },
        Extension {
            subject: SentenceKind::Log,
            title: t!("Pipelining"),
            meaning: t!(
                "How many messages with entries a leader sends to a follower without waiting for a response."
            ),
            choices: vec![("1", window(1)), ("2", window(2)), ("4", window(4)), ("8", window(8))],
        },
        Extension {
            subject: SentenceKind::Log,
            title: t!("Entries per message"),
            meaning: t!("How many entries one message can carry."),
            choices: vec![
                ("1", batch(1)),
                ("2", batch(2)),
                (t!("up to 8"), batch(8)),
                (t!("up to 64"), batch(64)),
            ],
        },
        Extension {
            subject: SentenceKind::Log,
            title: t!("Log compaction"),
            meaning: t!(
                "When the log has this many applied entries, a snapshot replaces them. A node that still needs them receives the snapshot instead."
            ),
            choices: vec![
                (t!("never"), after(None)),
                (t!("after 8 entries"), after(Some(8))),
                (t!("after 16 entries"), after(Some(16))),
                (t!("after 64 entries"), after(Some(64))),
            ],
        },
        Extension {
            subject: SentenceKind::Log,
            title: t!("Snapshot chunks"),
            meaning: t!("How many items of a snapshot one message can carry."),
            choices: vec![
                (t!("whole snapshot"), chunk(None)),
                (t!("2 items"), chunk(Some(2))),
                (t!("8 items"), chunk(Some(8))),
                (t!("32 items"), chunk(Some(32))),
            ],
        },
        Extension {
            subject: SentenceKind::Config,
            title: t!("Learners"),
            meaning: t!("Nodes that receive the log but cannot vote. To add some, select a cluster."),
            choices: switch(&|learners| Extensions { learners, ..now }),
        },
        Extension {
            subject: SentenceKind::Config,
            title: t!("Membership changes"),
            meaning: t!(
                "ReCraft changes any number of nodes at once, with a larger quorum in between. Raft changes one node at a time, or uses joint consensus with two majorities."
            ),
            choices: membership_schemes()
                .map(|(name, membership)| (name, Extensions { membership, ..now }))
                .into(),
        },
        Extension {
            subject: SentenceKind::Client,
            title: t!("Client sessions"),
            meaning: t!("If a client sends a command again, the command still takes effect only once."),
            choices: switch(&|sessions| Extensions { sessions, ..now }),
        },
        Extension {
            subject: SentenceKind::Client,
            title: t!("Reads"),
            meaning: t!(
                "A read goes through the log like a write. Or the leader answers directly, if it has confirmed that it is still the leader (ReadIndex) or has a lease."
            ),
            choices: vec![
                (t!("through the log"), reads(Reads::ThroughLog)),
                ("ReadIndex", reads(Reads::ReadIndex)),
                (t!("lease"), reads(Reads::Lease)),
            ],
        },
    ]
}
