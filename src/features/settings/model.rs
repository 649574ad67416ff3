//! The protocol's extensions as switches: each one offers a few values.

use recraft_protocol::settings::{Delay, Extensions, MembershipScheme, Reads, Timing};
use recraft_telling::words::Kind;
use recraft_words::t;

/// An extension of Raft that you can switch on.
pub struct Extension {
    /// The group in which it is shown.
    pub subject: Kind,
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

/// The extensions in the order in which they are shown.
#[expect(clippy::too_many_lines, reason = "one entry for each extension")]
pub fn extensions(now: Extensions) -> [Extension; 12] {
    let switch = |with: &dyn Fn(bool) -> Extensions| vec![("", with(false)), ("", with(true))];
    let window = |window| Extensions { window, ..now };
    let batch = |batch| Extensions { batch, ..now };
    let after = |compact_after| Extensions { compact_after, ..now };
    let chunk = |chunk| Extensions { chunk, ..now };
    let scheme = |membership| Extensions { membership, ..now };
    let reads = |reads| Extensions { reads, ..now };
    [
        Extension {
            subject: Kind::Election,
            title: t!("Pre-Vote"),
            meaning: t!(
                "Before a node starts an election, it asks whether it could win. So a node that was cut off does not raise the term for nothing."
            ),
            choices: switch(&|pre_vote| Extensions { pre_vote, ..now }),
        },
        Extension {
            subject: Kind::Election,
            title: t!("CheckQuorum"),
            meaning: t!(
                "A leader that does not hear from a quorum steps down. A node that has just heard from a leader does not vote for another node."
            ),
            choices: switch(&|check_quorum| Extensions { check_quorum, ..now }),
        },
        Extension {
            subject: Kind::Election,
            title: t!("Leadership transfer"),
            meaning: t!(
                "A leader can transfer leadership to a member whose log is complete. To do this, select a node."
            ),
            choices: switch(&|transfer| Extensions { transfer, ..now }),
        },
        Extension {
            subject: Kind::Log,
            title: t!("Fast log backtracking"),
            meaning: t!(
                "A follower whose log differs reports where the conflicting term starts. So the leader goes back one term at a time, not one entry at a time."
            ),
            choices: switch(&|fast_backup| Extensions { fast_backup, ..now }),
        },
        Extension {
            subject: Kind::Log,
            title: t!("Pipelining"),
            meaning: t!(
                "How many messages with entries a leader sends to a follower without waiting for a response."
            ),
            choices: vec![("1", window(1)), ("2", window(2)), ("4", window(4)), ("8", window(8))],
        },
        Extension {
            subject: Kind::Log,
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
            subject: Kind::Log,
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
            subject: Kind::Log,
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
            subject: Kind::Config,
            title: t!("Learners"),
            meaning: t!("Nodes that receive the log but cannot vote. To add some, select a cluster."),
            choices: switch(&|learners| Extensions { learners, ..now }),
        },
        Extension {
            subject: Kind::Config,
            title: t!("Membership changes"),
            meaning: t!(
                "ReCraft changes any number of nodes at once, with a larger quorum in between. Raft changes one node at a time, or uses joint consensus with two majorities."
            ),
            choices: vec![
                ("ReCraft", scheme(MembershipScheme::ReCraft)),
                (t!("one node at a time"), scheme(MembershipScheme::OneAtATime)),
                (t!("joint consensus"), scheme(MembershipScheme::Joint)),
            ],
        },
        Extension {
            subject: Kind::Client,
            title: t!("Client sessions"),
            meaning: t!("If a client sends a command again, the command still takes effect only once."),
            choices: switch(&|sessions| Extensions { sessions, ..now }),
        },
        Extension {
            subject: Kind::Client,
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

/// Sets election timeouts between `ms` and twice `ms`, the same ratio as in the Raft paper.
pub const fn with_election_ms(timing: Timing, ms: u64) -> Timing {
    Timing { election: Delay { min_us: ms * 1_000, max_us: ms * 2_000 }, ..timing }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::inspector::cards::Inspected;
    use crate::session::{Action, Preset, Selection, Session, Speed};
    use recraft_protocol::settings::Settings;
    use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
    use recraft_sim::command::Command;
    use std::collections::BTreeSet;

    fn leader(session: &Session) -> Option<NodeId> {
        session.world().clusters()[0].leader
    }

    /// Plays until a condition is true. It must become true within five simulated seconds.
    fn play_until(session: &mut Session, condition: impl Fn(&Session) -> bool) {
        let until_us = session.world().now_us() + 5_000_000;
        while !condition(session) {
            assert!(session.world().now_us() < until_us, "it does not come about");
            session.advance(20.0);
        }
    }

    /// A cluster of three nodes with a leader and these extensions.
    fn session_with_leader(extensions: Extensions) -> Session {
        let mut session = Session::new(Preset::Three, 1);
        let settings = Settings { extensions, ..Settings::default() };
        session.act(Action::Do(Command::SetSettings { settings }));
        session.act(Action::SetSpeed(Speed::nearest(5.0)));
        session.act(Action::TogglePlay);
        play_until(&mut session, |session| leader(session).is_some());
        session
    }

    fn hand_over(session: &Session, node: NodeId) -> Option<Action> {
        session.act_on(Some(Selection::Node(node)), "hand-over")?.does.ok()
    }

    #[test]
    fn only_followers_are_offered_leadership_if_transfer_is_on() {
        let plain = session_with_leader(Extensions::default());
        assert!((1..=3).all(|id| hand_over(&plain, NodeId(id)).is_none()));
        let mut session = session_with_leader(Extensions { transfer: true, ..Extensions::default() });
        let first = leader(&session).unwrap();
        assert_eq!(hand_over(&session, first), None);
        let to = (1..=3).map(NodeId).find(|&node| node != first).unwrap();
        session.act(hand_over(&session, to).expect("it is offered"));
        play_until(&mut session, |session| leader(session) == Some(to));
    }

    #[test]
    fn learners_are_shown_only_if_the_extension_is_on() {
        let card = |session: &mut Session| {
            session.act(Action::Select(Some(Selection::Cluster(ClusterId(1)))));
            match Inspected::of(session) {
                Inspected::Cluster(card) => card.learners.clone(),
                other => panic!("{other:?}"),
            }
        };
        assert_eq!(card(&mut session_with_leader(Extensions::default())), None);
        let mut session = session_with_leader(Extensions { learners: true, ..Extensions::default() });
        assert_eq!(card(&mut session), Some(NodeSet::new()));
        // A leader must commit an entry of its term before it changes the members (P3).
        play_until(&mut session, |session| session.world().clusters()[0].commit > 0);
        session.act(Action::Do(Command::AddSpare { node: session.next_node() }));
        let (cluster, add, remove) = (ClusterId(1), NodeSet::from([4]), NodeSet::new());
        session.act(Action::Do(Command::ChangeLearners { cluster, add, remove }));
        play_until(&mut session, |session| session.world().clusters()[0].configuration.learners.len() == 1);
        assert_eq!(card(&mut session), Some(NodeSet::from([4])));
    }

    /// The position of each extension's value among its choices.
    fn chosen(now: Extensions) -> [Option<usize>; 12] {
        extensions(now).map(|extension| extension.chosen(now))
    }

    #[test]
    fn choosing_an_extension_option_changes_no_other_extension() {
        let plain = Extensions::default();
        for (place, extension) in extensions(plain).into_iter().enumerate() {
            for (nth, (_, now)) in extension.choices.into_iter().enumerate() {
                let mut expected = chosen(plain);
                expected[place] = Some(nth);
                assert_eq!(chosen(now), expected, "{}", extension.title);
            }
        }
    }

    #[test]
    fn options_exist_for_no_extensions_and_for_all_extensions() {
        for extensions in [Extensions::default(), Extensions::all()] {
            assert!(chosen(extensions).iter().all(Option::is_some));
        }
        let custom = Extensions { batch: 3, ..Extensions::default() };
        let batch = extensions(custom).into_iter().find(|extension| extension.title == "Entries per message");
        assert_eq!(batch.unwrap().chosen(custom), None);
    }

    #[test]
    fn every_extension_has_a_unique_title_and_a_meaning() {
        let extensions = extensions(Extensions::default());
        let titles: BTreeSet<_> = extensions.iter().map(|extension| extension.title).collect();
        assert_eq!(titles.len(), extensions.len());
        assert!(extensions.iter().all(|extension| extension.meaning.ends_with('.')));
    }

    #[test]
    fn the_default_election_timeout_starts_at_150_milliseconds() {
        assert_eq!(with_election_ms(Timing::default(), 150), Settings::default().timing);
    }
}
