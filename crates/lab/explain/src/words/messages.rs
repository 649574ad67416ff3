//! Texts about messages: the name and the meaning of each symbol, and a short label for each message.

use recraft_i18n::punctuation::{with_brackets, without_full_stop};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::{ConfigEntry, Outcome};
use recraft_protocol::io::ClientResult;
use recraft_protocol::log::Entry;
use recraft_protocol::message::{AppendRefusal, Body, Candidacy, MergeVote, Message, VoteRefusal};
use recraft_protocol::types::NodeId;
use recraft_sim::flight::{Cargo, Endpoint, Flight, Loss};

use crate::glyph::Glyph;

use super::lists::{entries, short_time};
use super::log::client_result;
use super::manager;
use super::papers::message_name;
use super::reconfiguration::config_on_stage;
use super::refusals::{abort_reason, append_refusal, refusal, vote_refusal};

/// The name of a message. Between nodes, this is its name in the papers.
#[must_use]
pub fn name(cargo: &Cargo) -> String {
    match cargo {
        Cargo::Message(message) => message_name(&message.body),
        Cargo::Request(_) => title(Glyph::Request).to_owned(),
        Cargo::Reply(_) => title(Glyph::Reply).to_owned(),
        Cargo::Order(..) => t!("Manager's order").to_owned(),
        Cargo::Done(..) => t!("Reply to the manager").to_owned(),
    }
}

/// The name of messages with this symbol.
#[must_use]
pub fn title(glyph: Glyph) -> &'static str {
    match glyph {
        Glyph::Ballot => t!("Vote request"),
        Glyph::Vote => t!("Vote"),
        Glyph::VoteRefused => t!("Vote refused"),
        Glyph::Append => t!("Entries"),
        Glyph::Heartbeat => t!("Heartbeat"),
        Glyph::Ack => t!("Acknowledgement"),
        Glyph::AppendRefused => t!("Entries refused"),
        Glyph::Snapshot => t!("Snapshot"),
        Glyph::Notify => t!("Commit notice"),
        Glyph::Pull => t!("Pull"),
        Glyph::PulledLog => t!("Pulled entries"),
        Glyph::PullUnknown => t!("Pull refused"),
        Glyph::Removed => t!("Removal notice"),
        Glyph::Prepare => t!("Prepare"),
        Glyph::MergeYes => t!("Merge vote: yes"),
        Glyph::MergeNo => t!("Merge vote: no"),
        Glyph::Commit => t!("Merge committed"),
        Glyph::Abort => t!("Merge aborted"),
        Glyph::CommitAck => t!("Outcome stored"),
        Glyph::MergeRedirect => t!("Redirect to the leader"),
        Glyph::Query => t!("Outcome request"),
        Glyph::PullPart => t!("Snapshot request"),
        Glyph::HoldsAll => t!("All snapshots received"),
        Glyph::Handover => t!("Leadership transfer"),
        Glyph::Housekeeping => t!("Cleanup check"),
        Glyph::Request => t!("Client request"),
        Glyph::Reply => t!("Response"),
        Glyph::ReplyElsewhere => t!("Redirect"),
    }
}

/// The meaning of messages with this symbol, in one sentence.
#[must_use]
pub fn meaning(glyph: Glyph) -> &'static str {
    match glyph {
        Glyph::Ballot => t!("A candidate asks for a vote."),
        Glyph::Vote => t!("The vote is given."),
        Glyph::VoteRefused => t!("The vote is refused; the event list shows the reason."),
        Glyph::Append => {
            t!("The leader sends log entries: one cell for each entry, in the shade of its term.")
        }
        Glyph::Heartbeat => t!("The leader shows that it is alive, and reports how far it has committed."),
        Glyph::Ack => t!("The follower's log matches the leader's log up to this entry."),
        Glyph::AppendRefused => {
            t!("The follower did not append the entries; the event list shows the reason.")
        }
        Glyph::Snapshot => {
            t!("A copy of all data, for a node that joins, has fallen behind, or takes part in a merge.")
        }
        Glyph::Notify => {
            t!("The last entry of an epoch is committed: every node that has it can enter the next epoch.")
        }
        Glyph::Pull => t!("A node that has fallen behind asks for the entries that it missed."),
        Glyph::PulledLog => t!("The missing entries, up to the end of the old epoch and never beyond."),
        Glyph::PullUnknown => t!(
            "The node that was asked knows of no end of that epoch, and of no removal. Or it no longer has the entries."
        ),
        Glyph::Removed => {
            t!("The receiver is no longer a member: a committed configuration does not include it.")
        }
        Glyph::Prepare => t!("The coordinator of a merge asks a cluster whether it is ready."),
        Glyph::MergeYes => t!("The cluster is prepared, and waits for the decision."),
        Glyph::MergeNo => t!("The cluster is not ready: no merge."),
        Glyph::Commit => t!("The merge is decided: it will take place."),
        Glyph::Abort => t!("The merge is decided: it will not take place."),
        Glyph::CommitAck => t!("The cluster has the outcome in its log."),
        Glyph::MergeRedirect => t!("The node was not the leader of its cluster when it was asked."),
        Glyph::Query => t!("A prepared cluster asks how the merge was decided."),
        Glyph::PullPart => t!("A node of the merged cluster asks for the snapshot of another cluster."),
        Glyph::HoldsAll => t!("The sender has the snapshots of all merging clusters."),
        Glyph::Handover => t!("The leader tells the receiver to start an election immediately."),
        Glyph::Housekeeping => {
            t!("Nodes check whether every node has left an old epoch, so that they can delete its data.")
        }
        Glyph::Request => t!("A client asks to read or write a key."),
        Glyph::Reply => t!("The client's command is committed and applied."),
        Glyph::ReplyElsewhere => t!("This node cannot handle the request, but another node can."),
    }
}

/// The short label of a message on the stage.
#[must_use]
pub fn label(cargo: &Cargo, names: &NodeNames) -> String {
    match cargo {
        Cargo::Message(message) => body_label(message, names),
        Cargo::Request(command) => command.operation.to_string(),
        Cargo::Order(_, order) => manager::order(order).to_owned(),
        Cargo::Done(_, done) => manager::done(done).to_owned(),
        Cargo::Reply(reply) => match &reply.result {
            ClientResult::Applied { .. } => t!("done").to_owned(),
            ClientResult::NotLeader { leader: Some(leader) } => t!("ask {leader}", leader = names.of(leader)),
            ClientResult::NotLeader { leader: None } => t!("not the leader").to_owned(),
            ClientResult::WrongShard { owner: Some((cluster, _)) } => t!("ask {cluster}", cluster),
            ClientResult::WrongShard { owner: None } => t!("wrong cluster").to_owned(),
            ClientResult::Merging => t!("merging, try again").to_owned(),
        },
    }
}

fn body_label(message: &Message, names: &NodeNames) -> String {
    match &message.body {
        Body::RequestVote { last, how } => match (how, last.index) {
            (Candidacy::PreVote, 0) => t!("pre-vote? log empty").to_owned(),
            (Candidacy::PreVote, index) => t!("pre-vote? log ends at {index}", index),
            (_, 0) => t!("vote in {at}? log empty", at = short_time(message.at)),
            (_, index) => t!("vote in {at}? log ends at {index}", at = short_time(message.at), index),
        },
        Body::AskThese(left) => t!("ask {members}", members = names.list(&left.members)),
        Body::TimeoutNow => t!("start an election").to_owned(),
        Body::ChunkAccepted { next, .. } => t!("{next} items received", next),
        Body::SnapshotTaken { last } => t!("snapshot at {index} received", index = last.index),
        Body::AskPassed { cluster, .. } => t!("left {cluster}?", cluster),
        Body::HavePassed { cluster } => t!("left {cluster}", cluster),
        Body::ReleaseBoundary { cluster } => t!("all left {cluster}", cluster),
        Body::PreVoteGranted | Body::VoteGranted | Body::MergeVote { vote: MergeVote::Yes(_), .. } => {
            t!("yes").to_owned()
        }
        Body::VoteRefused { reason } => {
            t!("no: {reason}", reason = short_vote_refusal(reason))
        }
        Body::Append { entries, .. } if entries.is_empty() => {
            t!("heartbeat, {at}", at = short_time(message.at))
        }
        Body::Append { entries, .. } | Body::PulledLog { entries, .. } => entries_label(entries),
        Body::AppendAccepted { matched: 0, .. } => t!("OK").to_owned(),
        Body::AppendAccepted { matched, .. } => t!("I have entry {index}", index = matched),
        Body::AppendRefused { reason } => {
            t!("no: {reason}", reason = short_append_refusal(reason))
        }
        Body::InstallSnapshot { snapshot, offset: 0, done: true, .. } => {
            t!("snapshot at {index}", index = snapshot.last.index)
        }
        Body::InstallSnapshot { snapshot, offset, .. } => {
            t!("snapshot at {index}, from item {offset}", index = snapshot.last.index, offset = offset + 1)
        }
        Body::NotifyCommit { boundary, .. } => t!("entry {index} is committed", index = boundary.index),
        Body::PullLog { from, .. } => t!("pull from {from}", from),
        Body::PulledSnapshot { snapshot } | Body::PartSnapshot { snapshot, .. } => {
            t!("snapshot of {cluster}", cluster = snapshot.cluster)
        }
        Body::PullUnknown { .. } => t!("no news").to_owned(),
        Body::Removed { .. } => t!("you are removed").to_owned(),
        Body::Prepare2PC { plan, .. } => t!("merge {txid}?", txid = plan.txid),
        Body::MergeVote { vote: MergeVote::No(_), .. } => t!("no").to_owned(),
        Body::Commit2PC { outcome: Outcome::Committed(_), .. } => t!("merge committed").to_owned(),
        Body::Commit2PC { outcome: Outcome::Aborted(_), .. } => t!("merge aborted").to_owned(),
        Body::Commit2PCAck { .. } => t!("stored").to_owned(),
        Body::MergeRedirect { leader: Some(leader), .. } => t!("ask {leader}", leader = names.of(leader)),
        Body::MergeRedirect { leader: None, .. } => t!("no leader here").to_owned(),
        Body::QueryOutcome { txid, .. } => format!("{txid}?"),
        Body::PullSnapshot { part, .. } => t!("snapshot of {part}?", part),
        Body::HoldsEveryPart { .. } => t!("all snapshots received").to_owned(),
    }
}

/// What the stage always says beside a message: that it is a copy, or to whom a node sends a client on.
#[must_use]
pub fn remark(flight: &Flight, names: &NodeNames) -> Option<String> {
    if flight.is_copy {
        return Some(t!(in "message": "copy").to_owned());
    }
    matches!(Glyph::of(&flight.cargo), Glyph::ReplyElsewhere).then(|| label(&flight.cargo, names))
}

/// The configuration change in a message, if any. The stage always shows this label.
pub fn carried_change(cargo: &Cargo) -> Option<&'static str> {
    last_change(cargo).map(config_on_stage)
}

pub(super) fn last_change(cargo: &Cargo) -> Option<&ConfigEntry> {
    let Cargo::Message(Message {
        body: Body::Append { entries, .. } | Body::PulledLog { entries, .. }, ..
    }) = cargo
    else {
        return None;
    };
    entries.iter().rev().find_map(|entry| entry.config())
}

fn entries_label(list: &[std::sync::Arc<Entry>]) -> String {
    match (list.first(), list.last()) {
        (Some(first), Some(last)) => entries(first.id.index, last.id.index),
        _ => t!("nothing").to_owned(),
    }
}

fn short_vote_refusal(reason: &VoteRefusal) -> &'static str {
    match reason {
        VoteRefusal::StaleTerm => t!("old term"),
        VoteRefusal::AlreadyVoted { .. } => t!("already voted"),
        VoteRefusal::LogBehind { .. } => t!("your log is behind"),
        VoteRefusal::LeaderAlive { .. } => t!("leader alive"),
        VoteRefusal::LowerEpoch => t!("old epoch"),
        VoteRefusal::HigherEpoch { .. } => t!("other epoch"),
        VoteRefusal::Removed { .. } => t!("you were removed"),
        VoteRefusal::ChangedRule => t!("the changed rule says no"),
    }
}

fn short_append_refusal(reason: &AppendRefusal) -> &'static str {
    match reason {
        AppendRefusal::StaleTerm => t!("old term"),
        AppendRefusal::LowerEpoch => t!("old epoch"),
        AppendRefusal::HigherEpoch { .. } => t!("other epoch"),
        AppendRefusal::Mismatch { .. } => t!("log mismatch"),
        AppendRefusal::MissingParts { .. } => t!("snapshots missing"),
        AppendRefusal::NeedsSnapshot => t!("need a snapshot"),
    }
}

/// The content of a message in one sentence, for the inspector and for screen readers.
#[must_use]
pub fn content(cargo: &Cargo, from: Endpoint, to: Endpoint, names: &NodeNames) -> String {
    match cargo {
        Cargo::Message(message) => body_content(message, names),
        Cargo::Order(_, order) => {
            t!("The manager tells {to}: {order}", to = end(to, names), order = manager::order(order))
        }
        Cargo::Done(_, done) => {
            t!("{from} tells the manager: {done}", from = end(from, names), done = manager::done(done))
        }
        Cargo::Request(command) => {
            t!(
                "{from} asks {to}: {operation}",
                from = end(from, names),
                to = end(to, names),
                operation = command.operation
            )
        }
        Cargo::Reply(reply) => t!(
            "{from} responds to {to}: {answer}",
            from = end(from, names),
            to = end(to, names),
            answer = client_result(&reply.result, names)
        ),
    }
}

pub(crate) fn body_content(message: &Message, names: &NodeNames) -> String {
    let (from, to) = (message.from, message.to);
    match &message.body {
        Body::VoteRefused { reason } => {
            t!(
                "{from} refuses to vote for {to}: {reason}",
                from = names.of(from),
                to = names.of(to),
                reason = vote_refusal(reason, from, to, names)
            )
        }
        Body::AppendRefused { reason } => {
            t!(
                "{from} refuses {to}'s entries: {reason}",
                from = names.of(from),
                to = names.of(to),
                reason = append_refusal(reason, to, names)
            )
        }
        Body::Append { entries: list, previous, commit, .. } if !list.is_empty() => t!(
            "{from} sends {entries} (after entry {index}); it has committed up to entry {commit}",
            from = names.of(from),
            entries = entries_label(list),
            index = previous.index,
            commit
        ),
        Body::MergeVote { vote: MergeVote::No(reason), cluster, .. } => {
            t!("{cluster} votes no: {reason}", cluster, reason = refusal(reason, names))
        }
        Body::Commit2PC { txid, outcome: Outcome::Aborted(reason) } => {
            t!("{txid} is aborted: {reason}", txid, reason = abort_reason(reason, names))
        }
        body => with_brackets(without_full_stop(meaning(Glyph::of_body(body))), body_label(message, names)),
    }
}

/// The name of a sender or receiver.
#[must_use]
pub fn end(endpoint: Endpoint, names: &NodeNames) -> String {
    match endpoint {
        Endpoint::Node(node) => names.of(node),
        Endpoint::Client(client) => client.to_string(),
        Endpoint::Manager => t!("the manager").to_owned(),
    }
}

/// The reason why a message was lost. It comes after a colon.
#[must_use]
pub fn loss(why: Loss, to: Endpoint, names: &NodeNames) -> String {
    match why {
        Loss::Chance => t!("the network lost it").to_owned(),
        Loss::Cut => t!("{to} cannot be reached from the sender", to = end(to, names)),
        Loss::Dropped => t!("it was dropped on purpose").to_owned(),
        Loss::ReceiverDown => t!("{to} is down", to = end(to, names)),
    }
}

/// The nodes among the sender and the receiver.
pub(crate) fn nodes_of(ends: [Endpoint; 2]) -> Vec<NodeId> {
    let node = |end| match end {
        Endpoint::Node(node) => Some(node),
        Endpoint::Client(_) | Endpoint::Manager => None,
    };
    ends.into_iter().filter_map(node).collect()
}
