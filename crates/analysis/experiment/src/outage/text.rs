//! Writes the experiment for an outage.
//!
//! People publish this text. So it has no line of the log and no time of day, and it names machines only on request.

use std::sync::Arc;

use recraft_i18n::node_names::NODE_NAME_MAX;
use recraft_i18n::short::short;
use recraft_i18n::t;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::VERSION;
use recraft_scenario::model::OBSERVED_MAX;
use recraft_scenario::source::Origin;
use recraft_scenario::write::{delay, quoted, set, time};
use recraft_sim::order::Order;
use recraft_trace::event::Node;
use recraft_trace::incident::Failover;
use recraft_trace::{Length, OnsetKind};

use super::{Fault, Plan};

#[derive(Default)]
struct Text(String);

impl Text {
    fn line(&mut self, line: &str) {
        self.0 += line;
        self.0.push('\n');
    }

    fn marked(&mut self, origin: Origin, line: &str) {
        self.line(&format!("{line}  {}", origin.comment()));
    }

    fn about(&mut self, paragraph: &str) {
        self.line(&format!("about {}", quoted(paragraph)));
    }
}

/// The members in the order of their names. The first one is n1.
struct Members(Vec<Node>);

impl Members {
    fn of(plan: &Plan<'_>) -> Self {
        let mut nodes: Vec<Node> = plan.failover.members.iter().copied().collect();
        // With the length first, m2 comes before m10.
        nodes.order_by_key(|node| (plan.trace.name(*node).len(), plan.trace.name(*node)));
        Self(nodes)
    }

    fn id(&self, node: Node) -> NodeId {
        NodeId(self.0.iter().take_while(|member| **member != node).count() as u32 + 1)
    }
}

/// The number of nodes. If a cluster has replaced a failed leader, it has at least three, even if the log names only two.
pub(super) fn size(failover: &Failover) -> usize {
    if failover.has_all_members { failover.members.len() } else { failover.members.len().max(3) }
}

/// The real election had a majority. If it seems to be missing, a member has come back without a line about it.
fn keeps_majority(failover: &Failover) -> bool {
    let leaders_lost = usize::from(failover.onset.kind != OnsetKind::Transfer);
    2 * (failover.down.len() + leaders_lost) < size(failover)
}

pub(super) fn write(plan: &Plan<'_>) -> String {
    let members = Members::of(plan);
    let mut text = Text::default();
    text.line(&format!("recraft scenario {VERSION}"));
    introduction(&mut text, plan);
    text.line("");
    outages(&mut text, plan);
    cluster(&mut text, plan, &members);
    settings(&mut text, plan);
    story(&mut text, plan, &members);
    text.0
}

fn introduction(text: &mut Text, plan: &Plan<'_>) {
    // The title is about the log, so that it stays true if the user changes the fault.
    let title = match plan.fault.map(|fault| fault.value) {
        Some(Fault::Crash) => t!("Real outage: the leader stopped"),
        Some(Fault::Freeze) => t!("Real outage: the leader froze"),
        Some(Fault::CutOff) => t!("Real outage: the leader was cut off"),
        None => t!("Real outage: the leader transferred the leadership"),
    };
    text.line(&format!("title {}", quoted(title)));
    if plan.failover.lacked_majority {
        text.about(t!("For a part of this outage, so many members were down or silent that the others were no majority. The timeline of the log shows which. The runs do not play that."));
    } else if plan.failover.has_more_events || !keeps_majority(plan.failover) {
        text.about(t!("The log shows more than this fault: a member stopped or came back during the outage. The runs do not play that, so check it first."));
    }
    if plan.trace.has_mixed_timers {
        text.about(t!("The log names different timers. In the runs, all members have the same ones."));
    }
    text.about(if plan.fault.is_some() {
        t!("The real outage and the runs count from the failure of the leader until the next leader wins. Clients can wait longer.")
    } else {
        t!("The real outage and the runs count from the request to take over until the next leader wins. Clients can wait longer.")
    });
    if plan.fault.is_some_and(|fault| fault.origin == Origin::User) {
        text.about(t!("No line of the log shows the moment of the failure. The lab has calculated its bounds once, from the timers. If these timers are wrong, the bounds are wrong, too."));
    }
    if plan.others.iter().chain([&plan.length]).any(|length| length.origin == Origin::Assumed) {
        text.about(t!("Where a length is assumed, one follower missed the leader long before the winner did. The lab assumes that the leader had already failed then."));
    }
    if plan.others.len() > OBSERVED_MAX {
        text.about(&t!("Only the first {limit} other outages of this kind are shown.", limit = OBSERVED_MAX));
    }
}

fn cluster(text: &mut Text, plan: &Plan<'_>, members: &Members) {
    let size = size(plan.failover);
    let origin = if plan.failover.has_all_members { Origin::Log } else { Origin::Assumed };
    text.marked(origin, &format!("nodes {size}"));
    if !plan.shows_names {
        return;
    }
    let names: Vec<Arc<str>> = members.0.iter().map(|node| plan.trace.name(*node).into()).collect();
    let mut taken: Vec<String> = Vec::new();
    let mut items = Vec::new();
    for (node, name) in members.0.iter().zip(short(&names, NODE_NAME_MAX)) {
        let id = members.id(*node);
        let name = name.replace(char::is_control, "").trim().to_owned();
        // The nodes that the log does not name keep their numbers, so no other node can be called so.
        let is_reserved = (members.0.len() + 1..=size).any(|number| name == format!("n{number}"));
        if !name.is_empty() && name != id.to_string() && !is_reserved && !taken.contains(&name) {
            items.push(format!("{id} {}", quoted(&name)));
            taken.push(name);
        }
    }
    if !items.is_empty() {
        text.marked(Origin::Log, &format!("names {}", items.join(", ")));
    }
}

fn settings(text: &mut Text, plan: &Plan<'_>) {
    let timers = plan.timers.value;
    let timeout = Delay { min_us: timers.shortest_timeout_us, max_us: timers.longest_timeout_us };
    text.marked(plan.timers.origin, &format!("set heartbeat {}", time(timers.heartbeat_us)));
    text.marked(plan.timers.origin, &format!("set election timeout {}", delay(timeout)));
    match plan.failover.pre_vote {
        Some(true) => text.marked(Origin::Log, "set pre-vote on"),
        Some(false) => text.marked(Origin::Log, "set pre-vote off"),
        None => text.marked(Origin::Assumed, "set pre-vote off"),
    }
    text.marked(Origin::Assumed, "set check quorum on");
    if plan.fault.is_none() {
        text.marked(Origin::Log, "set transfer on");
        text.marked(Origin::Assumed, "set disk 200us to 1ms");
    }
    text.marked(Origin::Assumed, "set latency 200us to 1ms");
}

/// The runs have no clients. A log does not show the load, and an election does not need any.
fn story(text: &mut Text, plan: &Plan<'_>, members: &Members) {
    let timers = plan.timers.value;
    let leader = members.id(plan.failover.onset.leader);
    text.line(&format!("{leader} times out"));
    text.marked(Origin::Log, &format!("until {leader} leads"));
    let down: NodeSet = plan.failover.down.iter().map(|node| members.id(*node)).collect();
    if !down.is_empty() && keeps_majority(plan.failover) {
        text.marked(Origin::Log, &format!("crash {}", set(&down)));
    }
    // The fault can come at any moment between two heartbeats, also in a row whose heartbeat is twice as long.
    let moment = Delay { min_us: 5 * timers.heartbeat_us, max_us: 7 * timers.heartbeat_us };
    text.marked(Origin::Assumed, &format!("after {}", delay(moment)));

    let window = time(5 * timers.longest_timeout_us);
    let Some(fault) = plan.fault else {
        // The log counts from the request. In a run, the old leader can still commit at that moment.
        text.line(&format!("measure time until c1 has a leader other than {leader} within {window}"));
        text.marked(
            Origin::Log,
            &format!("transfer leadership of c1 to {}", members.id(plan.failover.winner)),
        );
        return;
    };
    text.line(&format!("measure time without a leader within {window}"));
    let verb = match fault.value {
        Fault::Crash => "crash",
        Fault::Freeze => "pause",
        Fault::CutOff => "cut off",
    };
    text.marked(fault.origin, &format!("{verb} {leader}"));
}

fn outages(text: &mut Text, plan: &Plan<'_>) {
    text.marked(plan.length.origin, &format!("observed {}", length(plan.length.value)));
    for origin in [Origin::Log, Origin::User, Origin::Assumed] {
        let others = plan.others.iter().take(OBSERVED_MAX).filter(|other| other.origin == origin);
        let lengths: Vec<String> = others.map(|other| length(other.value)).collect();
        if !lengths.is_empty() {
            text.marked(origin, &format!("also observed {}", lengths.join(", ")));
        }
    }
    match plan.trace.system {
        Some(system) => text.marked(Origin::Log, &format!("observed in {}", quoted(system.name()))),
        None => text.line("observed in an unknown program"),
    }
    if plan.failover.lacked_majority {
        text.marked(Origin::Log, "observed without a majority");
    }
}

fn length(Length { min_us, max_us }: Length) -> String {
    match max_us {
        Some(max_us) if max_us == min_us => time(min_us),
        Some(max_us) => delay(Delay { min_us, max_us }),
        None => format!("at least {}", time(min_us)),
    }
}
