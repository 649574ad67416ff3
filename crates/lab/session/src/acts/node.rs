//! What you can do to a node.

use recraft_explain::account::caution;
use recraft_explain::facts::Facts;
use recraft_i18n::t;
use recraft_protocol::io::Timer;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::environment::Change;
use recraft_sim::server::Server;
use recraft_sim::world::USUAL_PPM;

use super::{Act, Entry, entry, region};
use crate::{Action, Session, YouStep};

const SECOND_US: u64 = 1_000_000;
const SLOW_WRITE_US: u64 = 100_000;

pub(super) const ACTS: [Entry<NodeId>; 14] = [
    entry("crash", Some(('c', || t!("Crash or restart the selected node"))), |session, node| {
        Some(crash(session, node))
    }),
    entry("pause", Some(('z', || t!("Pause or resume the selected node"))), |session, node| {
        Some(pause(session, node))
    }),
    entry("isolate", Some(('i', || t!("Cut off or reconnect the selected node"))), |session, node| {
        Some(cut_off(session, node))
    }),
    entry("timeout", Some(('t', || t!("Force a timeout on the selected node"))), |session, node| {
        Some(end_timer(session, node))
    }),
    entry("be", Some(('y', || t!("Be the selected node"))), |session, node| {
        let about = t!("The run stops when this node must decide something, and you decide in its place.");
        let act =
            Act::new(t!("Be {node}", node = session.names().of(node)), about, Action::You(YouStep::Be(node)));
        let is_guided = session.has_lesson() || session.has_task();
        Some(act.unless(is_guided.then(|| t!("Close the lesson or the task first."))))
    }),
    entry("compact", None, |session, node| {
        let about =
            t!("A snapshot replaces the applied entries. Nodes that still need them get the snapshot.");
        let compact = Action::Do(Command::Compact { node, up_to: None });
        let act = Act::new(t!("Compact the log of {node}", node = session.names().of(node)), about, compact);
        let log_is_empty =
            running(session, node).is_some_and(|node| node.applied() <= node.log().base().index);
        let why_not = t!(
            "{node} has no applied entries that are not in its snapshot.",
            node = session.names().of(node)
        );
        Some(act.named(t!("Compact log")).rare().unless(log_is_empty.then_some(why_not)))
    }),
    entry("lose-disk", None, |session, node| {
        let about = t!("It loses its log, its term and its vote. If it is a member, it still counts as one.");
        let lose = Action::Do(Command::LoseDisk { node });
        Some(
            Act::new(t!("Delete the disk of {node}", node = session.names().of(node)), about, lose)
                .named(t!("Delete disk"))
                .rare(),
        )
    }),
    entry("lose-entry", None, |session, node| {
        let about = t!(
            "It crashes, and its last entry is gone, as after a missing fsync. Its term and its vote stay. Repeat this to lose more entries."
        );
        let lose = Action::Do(Command::LoseEntries { node, count: 1 });
        Some(
            Act::new(t!("Let {node} lose its last entry", node = session.names().of(node)), about, lose)
                .named(t!("Lose last entry"))
                .rare(),
        )
    }),
    entry("own-disk", None, |session, node| {
        let set =
            |write| Action::Do(Command::SetEnvironment { change: Change::Disk { node: Some(node), write } });
        let act = if session.world().environment().disks.contains_key(&node) {
            Act::new(
                t!("Make the disk of {node} like the others", node = session.names().of(node)),
                t!("Its writes take as long as theirs."),
                set(None),
            )
            .named(t!("Usual disk"))
        } else {
            let about = t!("Each write (fsync) takes 100 ms, and the node waits for it.");
            Act::new(
                t!("Slow the disk of {node} down", node = session.names().of(node)),
                about,
                set(Some(Delay::exactly(SLOW_WRITE_US))),
            )
            .named(t!("Slow disk"))
        };
        Some(act.rare())
    }),
    entry("crash-region", None, |session, node| {
        Some(region::crash(session, session.world().environment().region_of(node)?).rare())
    }),
    entry("cut-region", None, |session, node| {
        Some(region::cut_off(session, session.world().environment().region_of(node)?).rare())
    }),
    entry("own-clock", None, |session, node| {
        let set = |speed_ppm| Action::Do(Command::SetClock { node, speed_ppm });
        let act = if session.world().by_clock(node, SECOND_US) == SECOND_US {
            let about = t!("All its timers take twice as long. Its messages are as fast as before.");
            Act::new(
                t!("Slow the clock of {node} down", node = session.names().of(node)),
                about,
                set(USUAL_PPM / 2),
            )
            .named(t!("Slow clock"))
        } else {
            let about = t!("Its timers are as fast as those of the others.");
            Act::new(
                t!("Set the clock of {node} right", node = session.names().of(node)),
                about,
                set(USUAL_PPM),
            )
            .named(t!("Usual clock"))
        };
        Some(act.rare())
    }),
    entry("own-timeout", None, |session, node| {
        let usual = session.world().settings().timing.election;
        let set = |timeout| Action::Do(Command::SetElectionTimeout { node, timeout });
        let act = if session.world().settings_of(node).timing.election == usual {
            let short = Delay { min_us: usual.min_us / 2, max_us: usual.max_us / 2 };
            let about = t!("It waits half as long as the others, so it often starts the next election.");
            Act::new(
                t!("Give {node} a short election timeout", node = session.names().of(node)),
                about,
                set(Some(short)),
            )
            .named(t!("Short timeout"))
        } else {
            let about = t!("It waits as long as the others.");
            Act::new(
                t!("Give {node} the usual election timeout", node = session.names().of(node)),
                about,
                set(None),
            )
            .named(t!("Usual timeout"))
        };
        Some(act.rare())
    }),
    entry("hand-over", None, |session, to| {
        let cluster = could_lead(session, to)?;
        let about = t!(
            "The leader brings this node's log up to date, then tells it to start an election immediately"
        );
        let transfer = Action::Do(Command::TransferLeadership { cluster, to });
        Some(Act::new(
            t!("Transfer leadership of {cluster} to {to}", cluster, to = session.names().of(to)),
            about,
            transfer,
        ))
    }),
];

/// Crashes a node, or restarts it if it is down.
pub fn crash(session: &Session, node: NodeId) -> Act {
    let names = session.names();
    let crash = Action::Do(Command::Crash { node });
    let world = session.world();
    if !world.server(node).is_some_and(Server::is_up) {
        let about = if let Some(warning) = caution(node, world) {
            warning.words(names)
        } else if Facts::of(world).lost_entries().is_some() {
            t!("It restarts with what is on its disk. This does not bring the lost entries back.").into()
        } else {
            t!("It restarts with what is on its disk. A member catches up once a leader reaches it.").into()
        };
        return Act::new(
            t!("Restart {node}", node = names.of(node)),
            about,
            Action::Do(Command::Restart { node }),
        )
        .named(t!("Restart"));
    }
    let clusters = world.clusters();
    let mut running = clusters.iter().filter(|view| !view.ended);
    let has_several = running.clone().count() > 1;
    let title = match running.find(|view| view.leader == Some(node)) {
        None => {
            let about = t!("It stops. Its memory is lost, but its disk is kept.");
            return Act::new(t!("Crash {node}", node = names.of(node)), about, crash).named(t!("Crash"));
        }
        Some(view) if has_several => {
            t!("Crash {leader}, the leader of {cluster}", leader = names.of(node), cluster = view.cluster)
        }
        Some(_) => t!("Crash {node}, the leader", node = names.of(node)),
    };
    let about = t!("The others stop hearing from it. If they still have a quorum, they elect a new leader.");
    Act::new(title, about, crash).named(t!("Crash"))
}

/// Cuts a node off, or connects it again.
pub fn cut_off(session: &Session, node: NodeId) -> Act {
    let toggle = Action::Do(session.isolation(node));
    if session.is_isolated(node) {
        let about = t!("Messages reach this node again.");
        return Act::new(t!("Reconnect {node}", node = session.names().of(node)), about, toggle)
            .named(t!("Reconnect"));
    }
    let about = if running(session, node).is_some_and(Node::is_leader) {
        t!(
            "It still believes that it is the leader, but reaches no other node. If the others have a quorum, they elect a new leader."
        )
    } else {
        t!("A partition separates this node from all others.")
    };
    Act::new(t!("Cut {node} off", node = session.names().of(node)), about, toggle).named(t!("Cut off"))
}

fn pause(session: &Session, node: NodeId) -> Act {
    if session.world().is_paused(node) {
        let about = t!("Its process runs again, and handles the messages that have waited.");
        let resume = Action::Do(Command::Resume { node });
        return Act::new(t!("Resume {node}", node = session.names().of(node)), about, resume)
            .named(t!("Resume"));
    }
    // The button has the name of the node, because the bar has a Pause, too.
    let about = t!("Its process stands still, but keeps its memory. The others think that it has crashed.");
    Act::new(t!("Pause {node}", node = session.names().of(node)), about, Action::Do(Command::Pause { node }))
}

/// Ends the election timer of a node. A leader has a heartbeat timer instead.
fn end_timer(session: &Session, node: NodeId) -> Act {
    let names = session.names();
    let role = running(session, node).map(Node::role);
    if let Some(Role::Leader(_)) = role {
        let about = t!("It does not wait for its heartbeat timer.");
        let fire = Action::Do(Command::FireTimer { node, timer: Timer::Heartbeat });
        return Act::new(t!("Let {node} send heartbeats", node = names.of(node)), about, fire)
            .named(t!("Heartbeat"));
    }
    let about = t!("It tries to become leader in the next term. This can make the present leader step down.");
    let act = Act::new(
        t!("Force a timeout on {node}", node = names.of(node)),
        about,
        Action::Do(Command::Timeout { node }),
    );
    let why_not = match role {
        None | Some(Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. }) => None,
        Some(_) => Some(t!("{node} has no election timer at the moment.", node = names.of(node))),
    };
    act.named(t!("Force a timeout")).unless(why_not)
}

fn running(session: &Session, node: NodeId) -> Option<&Node> {
    session.world().server(node).and_then(Server::node)
}

/// The cluster whose leadership could be transferred to a node. This needs the transfer extension, and another member
/// must be leader.
fn could_lead(session: &Session, node: NodeId) -> Option<ClusterId> {
    let world = session.world();
    if !world.settings().extensions.transfer {
        return None;
    }
    let own = running(session, node)?.cluster()?;
    let cluster = world.cluster(own)?;
    let other_leads = cluster.leader.is_some_and(|leader| leader != node);
    (other_leads && cluster.configuration.members.contains(node)).then_some(own)
}
