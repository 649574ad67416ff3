//! Three things to try, in a row under the stage: a fault, a write and a cut. Each button keeps its place,
//! and is grey while it cannot work. A write is always possible: without a majority, you can see it wait.
//! In front of them is a split, or a merge if there are several clusters.

use recraft_protocol::node::Node;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_telling::facts::{ClusterFacts, Facts};
use recraft_telling::situation::Situation;
use recraft_words::t;

use crate::session::acts::{Act, client, cluster, node};
use crate::session::{Action, Session};

/// The smallest cluster for which a split is offered.
const SPLIT_MIN: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Offers {
    /// Split the only cluster. `None` if there are several, or if it is small.
    pub split: Option<Act>,
    /// Merge two clusters. `None` while there is only one.
    pub merge: Option<Act>,
    /// Crash the leader, or restart a node that is down.
    pub fault: Act,
    pub write: Act,
    /// Isolate the leader, or heal the network.
    pub cut: Act,
    /// Whether a leader can commit entries.
    pub works: bool,
    /// The button that heals the network or restarts a node, if one of them is possible.
    pub repair: Option<&'static str>,
}

impl Offers {
    /// What the user can try now. `None` before the first election.
    pub fn of(session: &Session) -> Option<Self> {
        if session.world().statistics().elections == 0 && !session.starts_with_leader() {
            return None;
        }
        let facts = Facts::of(session.world());
        let clusters = running(session);
        let working = led(&facts, &clusters).next();
        let leader = working.map(|(_, leader)| leader);
        let is_replaceable = working.is_some_and(|(view, _)| facts.can_elect(view.cluster, leader));
        // Without a leader, the buttons keep their places.
        let fault_of = |act: fn(&Session, NodeId) -> Act, title: &str| match leader {
            Some(leader) => {
                let why_not = t!("The other nodes could not elect a new leader.");
                act(session, leader).unless((!is_replaceable).then_some(why_not))
            }
            None => Act::new(title, "", Action::TogglePlay)
                .unless(Some(t!("This works again when a leader can commit entries."))),
        };
        let down = restartable(session);
        let fault = match down {
            Some(down) => node::crash(session, down),
            None => fault_of(node::crash, t!("Crash the leader")),
        };
        let heal = session.act_on(None, "heal");
        let repair = if heal.is_some() { Some("offer-cut") } else { down.map(|_| "offer-fault") };
        let view = working.map(|(view, _)| view).or(clusters.first());
        Some(Self {
            split: split(session, &facts).map(|act| session.checked(act)),
            merge: merge(&facts).map(|act| session.checked(act)),
            fault: session.checked(fault),
            write: session.checked(client::write(session, view, false)),
            cut: session.checked(heal.unwrap_or_else(|| fault_of(node::cut_off, t!("Cut the leader off")))),
            works: working.is_some(),
            repair,
        })
    }
}

/// Whether a cluster has a leader that can start a change. A new leader must first commit an entry of its term.
fn is_ready(facts: &Facts, cluster: &ClusterFacts) -> bool {
    let leader = cluster.leader.and_then(|leader| facts.node(leader)?.node);
    leader.is_some_and(Node::has_committed_in_term)
        && matches!(Situation::of(facts, cluster), Situation::Working { .. })
}

/// The clusters without heirs. A merged cluster exists as soon as the first of its parents has ended. Both buttons look at
/// these clusters, so that one takes the place and the focus of the other at the same moment.
fn latest<'a>(facts: &'a Facts<'a>) -> Vec<&'a ClusterFacts<'a>> {
    let is_latest =
        |cluster: &&ClusterFacts| !facts.has_heirs(cluster.id) && !facts.lineage.has_ended(cluster.id);
    facts.clusters.iter().filter(is_latest).collect()
}

/// An even split of the only cluster. It cannot begin while it would have to wait for nodes that are down or cut off.
fn split(session: &Session, facts: &Facts) -> Option<Act> {
    let [only] = latest(facts)[..] else { return None };
    if only.configuration.members.len() < SPLIT_MIN {
        return None;
    }
    let act = cluster::halve(session, only.id)?;
    let ends = match &act.does {
        Ok(Action::Do(Command::Split { into, .. })) => only
            .leader
            .is_some_and(|leader| facts.reaches_majorities(leader, into.iter().map(|part| &part.members))),
        _ => false,
    };
    let not_yet = t!("The cluster can split as soon as it has a leader and no other change is in progress.");
    Some(act.unless((!is_ready(facts, only) || !ends).then_some(not_yet)))
}

/// The first two clusters whose keys are next to each other, and which are ready for a merge.
fn merge(facts: &Facts) -> Option<Act> {
    let running = latest(facts);
    let mut pairs = running.windows(2);
    let ready = pairs.find(|pair| pair.iter().all(|cluster| is_ready(facts, cluster)));
    let [first, second] = ready.or(running.get(..2))? else { return None };
    let busy = t!("Two clusters can merge as soon as both have a leader and no other change is in progress.");
    Some(cluster::merge(first.id, second.id).unless(ready.is_none().then_some(busy)))
}

/// The first node that the user can restart.
pub fn restartable(session: &Session) -> Option<NodeId> {
    let world = session.world();
    let can_restart = |server: &&Server| !server.is_up() && !world.manager().has_stopped(server.id());
    world.servers().find(can_restart).map(Server::id)
}

/// The clusters that have not ended.
pub fn running(session: &Session) -> Vec<ClusterView> {
    session.world().clusters().into_iter().filter(|view| !view.ended).collect()
}

/// The clusters with a leader that can commit entries. Other clusters cannot carry out any request.
pub fn led<'a>(
    facts: &'a Facts,
    clusters: &'a [ClusterView],
) -> impl Iterator<Item = (&'a ClusterView, NodeId)> {
    let leader = |view: &ClusterView| Situation::of(facts, facts.cluster(view.cluster)?).leader();
    clusters.iter().filter_map(move |view| Some((view, leader(view)?)))
}

#[cfg(test)]
mod tests {
    use crate::session::Preset;

    use super::*;

    /// Plays until the cluster has a leader that can commit, and returns the row.
    fn play_until_leader(session: &mut Session) -> Offers {
        if !session.playback().is_playing() {
            session.act(Action::TogglePlay);
        }
        for _ in 0..20_000 {
            session.advance(16.0);
            if let Some(offers) = Offers::of(session).filter(|offers| offers.works) {
                return offers;
            }
        }
        panic!("no leader")
    }

    #[test]
    fn nothing_is_offered_before_there_is_a_leader() {
        assert_eq!(Offers::of(&Session::new(Preset::Five, 7)), None);
    }

    #[test]
    fn crashes_and_cuts_can_be_undone_with_the_same_button() {
        let mut session = Session::new(Preset::Five, 7);
        let offers = play_until_leader(&mut session);
        let Ok(Action::Do(Command::Crash { node: leader })) = offers.fault.does.clone() else {
            panic!("{offers:?}")
        };
        session.act(offers.fault.does.unwrap());
        assert_eq!(session.complaint(), None);
        let offers = play_until_leader(&mut session);
        assert_eq!(offers.fault.title, format!("Restart {leader}"));
        session.act(offers.cut.does.unwrap());
        assert_eq!(Offers::of(&session).unwrap().cut.title, "Heal the network");
    }

    #[test]
    fn the_first_button_splits_a_cluster_and_then_merges_the_parts() {
        let mut session = Session::new(Preset::Figure3, 1);
        session.history_mut().play_to(2_000_000);
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.merge, None);
        let split = offers.split.unwrap();
        assert_eq!(split.title, "Split c1");
        session.act(split.does.unwrap());
        assert!(!Offers::of(&session).unwrap().split.unwrap().is_possible(), "it splits already");
        session.history_mut().play_to(4_000_000);
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.split, None);
        let merge = offers.merge.unwrap();
        assert_eq!(merge.title, "Merge c2 and c3");
        session.act(merge.does.unwrap());
        assert_eq!(session.complaint(), None);
        for ms in 4_001..5_000 {
            session.history_mut().play_to(ms * 1_000);
            let offers = Offers::of(&session).unwrap();
            assert_ne!(offers.split.is_some(), offers.merge.is_some(), "one of the two buttons at {ms} ms");
        }
        assert_eq!(Offers::of(&session).unwrap().split.unwrap().title, "Split c4");
    }

    #[test]
    fn without_a_quorum_the_user_can_still_write_but_not_cut() {
        let mut session = Session::new(Preset::Five, 7);
        play_until_leader(&mut session);
        for node in 1..=3 {
            session.act(Action::Do(Command::Crash { node: NodeId(node) }));
        }
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.fault.title, "Restart n1");
        assert!(!offers.works && !offers.cut.is_possible());
        session.act(offers.write.does.unwrap());
        assert_eq!((session.complaint(), session.own_requests()), (None, 1));
    }
}
