//! The values of the dialog with the protocol's settings.

use recraft_protocol::settings::{Delay, Timing};

pub use recraft_session::extensions::{Extension, extensions};

/// Sets election timeouts between `ms` and twice `ms`, the same ratio as in the Raft paper.
pub const fn with_election_ms(timing: Timing, ms: u64) -> Timing {
    Timing { election: Delay { min_us: ms * 1_000, max_us: ms * 2_000 }, ..timing }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use recraft_protocol::settings::{Extensions, Settings};
    use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
    use recraft_session::{Action, Preset, Selection, Session, Speed};
    use recraft_sim::command::Command;

    use super::*;
    use crate::features::inspector::cards::Inspected;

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
