//! The words for the first line of a headline.

use recraft_checks::{Contradiction, Violation};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::{ConfigEntry, MembershipStep, SplitPlan};
use recraft_protocol::types::{ClusterId, NodeSet};

use crate::claims::Topic;

use super::claims::content;
use super::lists::{all_of, entries, time};
use super::{checks, placement};

impl Topic {
    /// A few words without a full stop.
    #[must_use]
    #[expect(clippy::too_many_lines, reason = "a table with one text for each topic")]
    pub fn words(&self, names: &NodeNames) -> String {
        let list = |nodes: &NodeSet| all_of(names.each(nodes.iter()));
        match self {
            Self::Violation(violation) => broken(violation),
            Self::Lost { cluster, entries: lost } => {
                t!(
                    "Lost for ever: {entries} of {cluster}",
                    entries = entries(*lost.start(), *lost.end()),
                    cluster
                )
            }
            Self::Manager(managing) => managing.headline().into(),
            Self::Beginning { nodes } => beginning(*nodes),
            Self::Clusters { count } => {
                tn!(*count, "{count} cluster shares the keys", "{count} clusters share the keys")
            }
            Self::AllDown => t!("All members are down").into(),
            Self::NoQuorum { is_majority: true } => t!("No majority: new writes cannot be committed").into(),
            Self::NoQuorum { is_majority: false } => t!("No quorum: new writes cannot be committed").into(),
            Self::NoneElectable => t!("No node can get enough votes").into(),
            Self::NoLeader => t!("There is no leader").into(),
            Self::LeaderDown { leader } => t!("{leader}, the leader, is down", leader = names.of(leader)),
            Self::LeaderPaused { leader } => t!("{leader}, the leader, is paused", leader = names.of(leader)),
            Self::LeaderWithoutQuorum { leader } => {
                t!("{leader} still leads, but has no quorum", leader = names.of(leader))
            }
            Self::PreVote { candidate } => {
                t!("{node} asks if it could win an election", node = names.of(candidate))
            }
            Self::Election { candidate, at } => {
                t!("{node} asks for votes in {time}", node = names.of(candidate), time = time(*at))
            }
            Self::SplitVote { at } => t!("Split vote: no node can win {time}", time = time(*at)),
            Self::Leads { leader, at } => {
                t!("{leader} leads {time}", leader = names.of(leader), time = time(*at))
            }
            Self::TwoLeaders { leader, other } => {
                t!(
                    "{node} leads now. {other} does not know it yet",
                    node = names.of(leader),
                    other = names.of(other)
                )
            }
            Self::RivalLeaders { leader, other } => t!(
                "{one} and {other} both act as leader",
                one = names.of(leader.min(other)),
                other = names.of(leader.max(other))
            ),
            Self::Transfer { leader, to } => t!(
                "{leader} is transferring leadership to {node}",
                leader = names.of(leader),
                node = names.of(to)
            ),
            Self::Replicates { leader, entry } => t!(
                "{leader} sends {written} to the others",
                leader = names.of(leader),
                written = content(entry)
            ),
            Self::HeldBack { leader, index } => {
                t!("{leader} has not committed entry {index}", leader = names.of(leader), index)
            }
            Self::NoResponse { client, node } => {
                t!("Client {client} gets no response from {node}", client, node = names.of(node))
            }
            Self::Retry { client, node } => {
                t!("Client {client} sends its request again, to {node}", client, node = names.of(node))
            }
            Self::CutOffClients { clients, leader } => placement::cut_off(*clients, *leader, names),
            Self::Reconfigures { cluster, entry } => step(*cluster, entry),
            Self::Coordinates { leader, clusters, is_successor: false } => {
                t!(
                    "{leader} coordinates the merge of {clusters}",
                    leader = names.of(leader),
                    clusters = all_of(clusters)
                )
            }
            Self::Coordinates { leader, clusters, is_successor: true } => {
                t!(
                    "{leader} resumes the merge of {clusters} as its coordinator",
                    leader = names.of(leader),
                    clusters = all_of(clusters)
                )
            }
            Self::AwaitsDecision { cluster, coordinator } => {
                t!("{cluster} has promised to merge, and waits for {coordinator}", cluster, coordinator)
            }
            Self::MissesOutcome { cluster, is_aborted: true, .. } => {
                t!("The merge is aborted, but {cluster} still waits", cluster)
            }
            Self::MissesOutcome { cluster, is_aborted: false, .. } => {
                t!("The merge is decided, but {cluster} still waits", cluster)
            }
            Self::Exchange => t!("The merged cluster collects its data").into(),
            Self::Split { cluster, into } => {
                t!("{cluster} has split into {parts}", cluster, parts = all_of(into))
            }
            Self::Merged { cluster, into } => {
                t!("{cluster} has ended, to become part of {into}", cluster, into)
            }
            Self::TransferFailed { leader, to } => t!(
                "{leader} has given up the transfer to {node}",
                leader = names.of(leader),
                node = names.of(to)
            ),
            Self::MembersChanged => t!("The membership change is complete").into(),
            Self::MergeAborted => t!("The merge is aborted").into(),
            Self::Overwrite { nodes, first } => tn!(
                nodes.len(),
                "{nodes} has overwritten its log from entry {first} on",
                "{nodes} have overwritten their logs from entry {first} on",
                nodes = list(nodes),
                first
            ),
            Self::CatchUp { nodes } => {
                tn!(
                    nodes.len(),
                    "{nodes} has received entries that it missed",
                    "{nodes} have received entries that they missed",
                    nodes = list(nodes)
                )
            }
            Self::Snapshot { nodes } => {
                tn!(
                    nodes.len(),
                    "{nodes} has installed a snapshot",
                    "{nodes} have installed a snapshot",
                    nodes = list(nodes)
                )
            }
            Self::Pull { node, from } => t!(
                "{node} asks {from} for the end of its epoch",
                node = names.of(node),
                from = names.of(from)
            ),
            Self::Pulled { node, from, left } => {
                t!(
                    "{node} has pulled the end of {cluster} from {from}",
                    node = names.of(node),
                    cluster = left,
                    from = names.of(from)
                )
            }
            Self::Notified { node, by, left } => t!(
                "{node} has learned from {other} that {cluster} has ended",
                node = names.of(node),
                other = names.of(by),
                cluster = left
            ),
            Self::RefusedPreVote { candidate, voters } => tn!(
                voters.len(),
                "{nodes} has refused a pre-vote for {node}",
                "{nodes} have refused pre-votes for {node}",
                nodes = list(voters),
                node = names.of(candidate)
            ),
        }
    }

    /// Whether its words are about the whole run, or name their cluster themselves.
    pub(crate) const fn needs_no_cluster(&self) -> bool {
        match self {
            Self::Reconfigures { entry, .. } => !matches!(
                entry,
                ConfigEntry::Membership { .. } | ConfigEntry::Joint { .. } | ConfigEntry::Learners(_)
            ),
            Self::Violation(_)
            | Self::Lost { .. }
            | Self::Manager(_)
            | Self::Clusters { .. }
            | Self::Coordinates { .. }
            | Self::AwaitsDecision { .. }
            | Self::MissesOutcome { .. }
            | Self::Split { .. }
            | Self::Merged { .. }
            | Self::Pull { .. }
            | Self::Pulled { .. }
            | Self::Notified { .. } => true,
            _ => false,
        }
    }
}

fn broken(violation: &Violation) -> String {
    match *violation.what {
        Contradiction::LostInRecovery { .. } => t!("The forced recovery has lost data").into(),
        Contradiction::ExcludedLeaderCommits { .. } => t!("An excluded node has committed entries").into(),
        _ => t!("A rule is broken: {rule}", rule = checks::title(violation.property)),
    }
}

fn beginning(count: usize) -> String {
    match count {
        3 => t!("Raft: three computers keep the same data").to_owned(),
        5 => t!("Raft: five computers keep the same data").to_owned(),
        7 => t!("Raft: seven computers keep the same data").to_owned(),
        9 => t!("Raft: nine computers keep the same data").to_owned(),
        _ => {
            tn!(count, "Raft: {count} computer keeps the data", "Raft: {count} computers keep the same data")
        }
    }
}

/// The name of a step of a reconfiguration. It explains the letter that its entry has on the stage.
fn step(cluster: ClusterId, entry: &ConfigEntry) -> String {
    let parts = |plan: &SplitPlan| all_of(plan.subs.iter().map(|sub| sub.cluster));
    match entry {
        ConfigEntry::SplitJoint(plan) => {
            t!("Step 1: J is the plan to split {cluster} into {parts}", cluster, parts = parts(plan))
        }
        ConfigEntry::SplitNew(plan) => {
            t!("Step 2: N ends {cluster}, and starts {parts}", cluster, parts = parts(plan))
        }
        ConfigEntry::MergePrepare(plan) => {
            let others = plan.participants.iter().map(|part| part.cluster).filter(|other| *other != cluster);
            t!("P is the promise of {cluster} to merge with {others}", cluster, others = all_of(others))
        }
        ConfigEntry::MergeNew(_) | ConfigEntry::Genesis(_) => {
            t!("{cluster} decides to merge (entry N)", cluster)
        }
        ConfigEntry::MergeAbort { .. } => t!("A is the decision that {cluster} does not merge", cluster),
        ConfigEntry::Joint { .. } => t!("Joint consensus: old and new members must agree").into(),
        ConfigEntry::Learners(_) => t!("The cluster changes its learners").into(),
        ConfigEntry::Membership { step, members, quorum, .. } => match step {
            MembershipStep::AddAndResize => tn!(
                members.len(),
                "The cluster grows to {count} member",
                "The cluster grows to {count} members"
            ),
            MembershipStep::RemoveAndResize => {
                tn!(
                    members.len(),
                    "The cluster shrinks to {count} member",
                    "The cluster shrinks to {count} members"
                )
            }
            MembershipStep::ResizeQuorum => {
                t!("The quorum returns to a majority: {quorum} of {all}", quorum, all = members.len())
            }
            MembershipStep::LeaveJoint => {
                t!("Joint consensus ends: only the new configuration counts").into()
            }
        },
    }
}
