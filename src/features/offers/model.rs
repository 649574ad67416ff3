//! Three things to try, in a row under the stage: a write, a fault and a cut. Each button keeps its place,
//! and is grey while it cannot work. A write is always possible: without a majority, you can see it wait.
//! After them is a split, or a merge if there are several clusters, and the editor of members.

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::account::caution;
use recraft_explain::facts::{ClusterFacts, Facts};
use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_session::acts::{Act, client, cluster, node};
use recraft_session::{Action, Selection, Session};
use recraft_sim::command::Command;
use recraft_sim::order::Order;
use recraft_sim::presets::{Preset, figure_3_parts};
use recraft_sim::server::Server;
use recraft_sim::steps::Phase;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

/// The smallest cluster for which a split is offered.
const SPLIT_MIN: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Offers {
    /// Split the only cluster. `None` if there are several, or if it is small.
    pub split: Option<Act>,
    /// Merge two clusters. `None` while there is only one.
    pub merge: Option<Act>,
    /// Open the editor for the members of the cluster that `write` addresses. While any cluster is stuck, it offers a
    /// forced recovery of that one.
    pub members: Act,
    /// Crash the leader, or look after a node that is down.
    pub fault: Act,
    pub write: Act,
    /// A write for each cluster, if there are several.
    pub writes: Vec<Act>,
    /// Isolate the leader, or heal the network.
    pub cut: Act,
    /// The words on the buttons for the fault and the cut. They name no leader, because each election would change them.
    pub fault_words: Words,
    pub cut_words: Words,
    /// Whether a node has a value. Before that, a split would have no data to divide.
    pub has_data: bool,
}

/// The words on a button, for a wide page and for a narrow one.
#[derive(Clone, Debug, PartialEq)]
pub struct Words {
    pub long: String,
    pub short: String,
}

impl Words {
    pub fn of(act: &Act) -> Self {
        Self::new(&act.title, &act.name)
    }

    fn new(long: &str, short: &str) -> Self {
        Self { long: long.to_owned(), short: short.to_owned() }
    }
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
        let anyone = clusters.iter().find_map(|view| view.leader);
        let leader = working.map(|(_, leader)| leader).or(anyone);
        // Without a leader, the buttons keep their places.
        let fault_of = |act: fn(&Session, NodeId) -> Act, title: &str| match leader {
            Some(leader) => act(session, leader),
            None => Act::new(title, "", Action::TogglePlay)
                .unless(Some(t!("This works again when there is a leader."))),
        };
        let repair = repair(session);
        let repair_words = repair.as_ref().map(Words::of);
        let fault = repair.unwrap_or_else(|| fault_of(node::crash, t!("Crash the leader")));
        let heal = session.act_on(None, "heal");
        let latest = latest(&facts);
        let (crash, cut_off) = if latest.len() > 1 {
            (t!("Crash a leader"), t!("Cut a leader off"))
        } else {
            (t!("Crash the leader"), t!("Cut the leader off"))
        };
        let fault_words = repair_words.unwrap_or_else(|| Words::new(crash, t!("Crash")));
        let cut_words = heal.as_ref().map_or_else(|| Words::new(cut_off, t!("Cut off")), Words::of);
        let keys = keys_to_write(&latest, working.map(|(view, _)| view), session.world());
        Some(Self {
            split: split(session, &facts).map(|act| session.checked(act)),
            merge: merge(&facts).map(|act| session.checked(act)),
            members: members(session, &latest, &keys),
            fault: session.checked(fault),
            write: session.checked(client::write_among(session, &keys)),
            cut: session.checked(heal.unwrap_or_else(|| fault_of(node::cut_off, t!("Cut the leader off")))),
            writes: if clusters.len() > 1 { client::writes(session) } else { Vec::new() },
            fault_words,
            cut_words,
            has_data: session.world().servers().any(|it| !it.node_or_disk().machine().data.is_empty()),
        })
    }
}

/// Whether a cluster has a leader that can start a change. A new leader must first commit an entry of its term.
fn is_ready(facts: &Facts, cluster: &ClusterFacts) -> bool {
    let leader = cluster.leader.and_then(|leader| facts.node(leader)?.node);
    leader.is_some_and(Node::has_committed_in_term)
        && matches!(Phase::of(facts.world, cluster.id), Phase::Leading { .. })
        && cluster.gathering.is_none()
}

/// The clusters without heirs, in the order of their keys. New clusters count before a node has entered them. Both buttons look
/// at these clusters, so that one takes the place and the focus of the other at the same moment.
fn latest<'a>(facts: &'a Facts<'a>) -> Vec<&'a ClusterRecord> {
    let is_latest = |record: &&ClusterRecord| !facts.has_heirs(record.cluster);
    let mut latest: Vec<&ClusterRecord> = facts.lineage.live().filter(is_latest).collect();
    latest.order_by_key(|record| record.ranges.ranges().first().map(|range| &range.start));
    latest
}

/// The keys of the first cluster, so that the button says the same during an election, a split and a merge. Only if this cluster
/// may never answer, they are those of one that works.
fn keys_to_write(latest: &[&ClusterRecord], working: Option<&ClusterView>, world: &World) -> KeyRanges {
    let Some(first) = latest.first() else { return KeyRanges::everything() };
    let is_stuck = Phase::of(world, first.cluster) == Phase::Stuck;
    match working {
        Some(view) if is_stuck || world.checks().violations().next().is_some() => view.ranges().clone(),
        _ => first.ranges.clone(),
    }
}

fn members(session: &Session, latest: &[&ClusterRecord], keys: &KeyRanges) -> Act {
    let addressed = latest.iter().find(|record| record.ranges == *keys).or(latest.first());
    let act_with = |record: &ClusterRecord, id| session.act_on(Some(Selection::Cluster(record.cluster)), id);
    let mut recoveries = latest.iter().filter_map(|record| act_with(record, "open-recovery"));
    let recovery = recoveries.find(|act| !act.is_rare && act.does.is_ok());
    let act = recovery.or_else(|| act_with(addressed?, "open-members"));
    act.unwrap_or_else(|| {
        Act::new(t!("Members…"), "", Action::TogglePlay)
            .unless(Some(t!("This works again when there is a leader.")))
    })
}

/// An even split of the only cluster. It may get stuck: that is a part of the experiment.
fn split(session: &Session, facts: &Facts) -> Option<Act> {
    let [only] = latest(facts)[..] else { return None };
    let only = facts.cluster(only.cluster)?;
    if only.configuration.members.len() < SPLIT_MIN {
        return None;
    }
    let act = if session.preset() == Preset::Figure3 && only.id == ClusterId(1) {
        let why = t!("As in the paper: each subcluster gets three nodes and a third of the keys.");
        let split = Action::Do(Command::Split { cluster: only.id, into: figure_3_parts() });
        Act {
            name: cluster::halve(session, only.id)?.name,
            ..Act::new(t!("Split c1 into three"), why, split)
        }
    } else {
        cluster::halve(session, only.id)?
    };
    let not_yet = t!("The cluster can split as soon as it has a leader and no other change is in progress.");
    let why_not = if is_ready(facts, only) { None } else { Some(not_yet) };
    Some(act.unless(why_not))
}

/// The first two clusters whose keys are next to each other, and which are ready for a merge.
fn merge(facts: &Facts) -> Option<Act> {
    let running = latest(facts);
    let mut pairs = running.windows(2);
    let can_merge =
        |record: &&ClusterRecord| facts.cluster(record.cluster).is_some_and(|it| is_ready(facts, it));
    let ready = pairs.find(|pair| pair.iter().all(can_merge));
    let [first, second] = ready.or(running.get(..2))? else { return None };
    let busy = t!("Two clusters can merge as soon as both have a leader and no other change is in progress.");
    let why_not = if ready.is_none() { Some(busy) } else { None };
    Some(cluster::merge(first.cluster, second.cluster).unless(why_not))
}

/// The next step for a node that is down. The restart that the headline advises comes first, and one that needs a warning last.
/// A node that a forced recovery has excluded gets its disk deleted instead.
fn repair(session: &Session) -> Option<Act> {
    let world = session.world();
    let is_excluded = |server: &&Server| world.is_excluded(server.node_or_disk());
    let is_awaited = |server: &&Server| {
        // Nothing waits for a node that has no data and is no member.
        let is_wiped = world.has_lost_data(server.id())
            && server.node_or_disk().cluster().is_none()
            && caution(server.id(), world).is_none();
        !server.is_up() && !world.manager().has_stopped(server.id()) && !is_excluded(server) && !is_wiped
    };
    let advised = session.advised_restart();
    let down = world.servers().filter(is_awaited).map(Server::id);
    let Some(node) = down.min_by_key(|&node| (Some(node) != advised, caution(node, world).is_some())) else {
        let excluded = world.servers().find(is_excluded)?;
        return session.act_on(Some(Selection::Node(excluded.id())), "lose-disk");
    };
    let Some(warning) = caution(node, world) else { return Some(node::crash(session, node)) };
    // The card has the warning above its own button.
    let show_card = Action::Select(Some(Selection::Node(node)));
    let title = t!("Restart {node}…", node = session.names().of(node));
    Some(Act { name: t!("Restart…").into(), ..Act::new(title, warning.words(session.names()), show_card) })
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
    let leader = |view: &ClusterView| Phase::of(facts.world, view.cluster).working_leader();
    clusters.iter().filter_map(move |view| Some((view, leader(view)?)))
}

#[cfg(test)]
mod tests {
    use recraft_session::Preset;

    use super::*;

    /// Plays until the cluster has a leader that can commit, and returns the row.
    fn play_until_leader(session: &mut Session) -> Offers {
        if !session.playback().is_playing() {
            session.act(Action::TogglePlay);
        }
        for _ in 0..20_000 {
            session.advance(16.0);
            if Phase::of(session.world(), ClusterId(1)).working_leader().is_some() {
                return Offers::of(session).unwrap();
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
    fn one_button_splits_a_cluster_and_then_merges_the_parts() {
        let mut session = Session::new(Preset::Seven, 1);
        session.history_mut().play_to(2_000_000);
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.merge, None);
        let split = offers.split.unwrap();
        assert_eq!(split.title, "Split c1");
        session.act(split.does.unwrap());
        assert!(!Offers::of(&session).unwrap().split.unwrap().is_possible(), "it splits already");
        let write = offers.write.title;
        let is_steady = |session: &mut Session, ms: u64| {
            session.history_mut().play_to(ms * 1_000);
            let offers = Offers::of(session).unwrap();
            assert_ne!(offers.split.is_some(), offers.merge.is_some(), "one of the two buttons at {ms} ms");
            assert_eq!(offers.write.title, write, "at {ms} ms");
        };
        for ms in (2_001..2_500).chain([4_000]) {
            is_steady(&mut session, ms);
        }
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.split, None);
        let merge = offers.merge.unwrap();
        assert_eq!(merge.title, "Merge c2 and c3");
        session.act(merge.does.unwrap());
        assert_eq!(session.complaint(), None);
        for ms in 4_001..5_000 {
            is_steady(&mut session, ms);
        }
        assert_eq!(Offers::of(&session).unwrap().split.unwrap().title, "Split c4");
    }

    #[test]
    fn an_election_does_not_change_the_words_on_the_buttons() {
        let mut session = Session::new(Preset::Five, 7);
        let before = play_until_leader(&mut session);
        let leader = session.world().clusters()[0].leader.unwrap();
        session.act(Action::Do(Command::Pause { node: leader }));
        let meanwhile = Offers::of(&session).unwrap();
        let after = play_until_leader(&mut session);
        assert!(after.fault.does != before.fault.does);
        for offers in [meanwhile, after] {
            assert_eq!((&offers.fault_words, &offers.cut_words), (&before.fault_words, &before.cut_words));
        }
    }

    #[test]
    fn no_button_is_disabled_because_the_cluster_would_get_stuck() {
        let mut session = Session::new(Preset::Five, 7);
        session.play_to(2_000_000);
        let leader = session.world().clusters()[0].leader.unwrap();
        let others = (1..=5).rev().map(NodeId).filter(|node| *node != leader);
        session.act(Action::Do(Command::Partition { groups: vec![others.take(2).collect()] }));
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.fault.does, Ok(Action::Do(Command::Crash { node: leader })));
        assert!(offers.split.unwrap().is_possible());
    }

    #[test]
    fn a_forced_recovery_is_offered_for_whichever_cluster_is_stuck() {
        for stuck in [ClusterId(2), ClusterId(3)] {
            let mut session = Session::new(Preset::Seven, 1);
            session.play_to(2_000_000);
            session.act(Offers::of(&session).unwrap().split.unwrap().does.unwrap());
            session.play_to(4_000_000);
            assert_eq!(Offers::of(&session).unwrap().members.name, "Members…");
            for node in session.world().cluster(stuck).unwrap().nodes.iter().skip(1) {
                session.act(Action::Do(Command::Crash { node }));
            }
            session.play_to(6_000_000);
            session.refresh();
            let opens = Action::Edit(Some((stuck, recraft_session::Editor::Recovery)));
            assert_eq!(Offers::of(&session).unwrap().members.does, Ok(opens));
        }
    }

    #[test]
    fn without_a_quorum_the_user_can_still_write() {
        let mut session = Session::new(Preset::Five, 7);
        play_until_leader(&mut session);
        for node in 1..=3 {
            session.act(Action::Do(Command::Crash { node: NodeId(node) }));
        }
        let offers = Offers::of(&session).unwrap();
        assert_eq!(offers.fault.title, "Restart n1");
        session.act(offers.write.does.unwrap());
        assert_eq!((session.complaint(), session.own_requests()), (None, 1));
    }
}
