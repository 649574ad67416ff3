//! Texts about membership changes, splits and the beginning of merges, as they appear in the log.

use recraft_i18n::punctuation::{signs, with_brackets};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::{ConfigEntry, MembershipStep, Stage, SubCluster};
use recraft_protocol::io::AdminRequest;
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{NodeId, NodeSet};

use super::lists::{all_of, nodes};
use super::refusals::{abort_reason, refusal};
use super::{Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    match observation {
        Observation::ConfigurationAppended { id, entry } => appended(node, id.index, entry, names),
        Observation::ConfigurationCommitted { id, entry } => Sentence::minor(
            kind_of(entry),
            nodes([node]),
            t!(
                "{config_entry} is committed on {node} (entry {index})",
                config_entry = config_entry(entry, names),
                node = names.of(node),
                index = id.index
            ),
        ),
        Observation::ConfigurationUndone { id } => Sentence::minor(
            SentenceKind::Config,
            nodes([node]),
            t!(
                "{node} returns to its previous configuration: entry {index} was deleted before it was committed",
                node = names.of(node),
                index = id.index
            ),
        ),
        Observation::RequestAccepted { request, id } => Sentence::major(
            kind_of_request(request),
            nodes([node]),
            t!(
                "{node} accepts the request to {request}: it starts with entry {index}",
                node = names.of(node),
                request = request_words(request, names),
                index = id.index
            ),
        ),
        Observation::RequestRefused { request, reason } => Sentence::major(
            kind_of_request(request),
            nodes([node]),
            t!(
                "{node} refuses the request to {request}: {reason}",
                node = names.of(node),
                request = request_words(request, names),
                reason = refusal(reason, names)
            ),
        ),
        _ => unreachable!("not an observation of this group"),
    }
}

fn appended(node: NodeId, index: u64, entry: &ConfigEntry, names: &NodeNames) -> Sentence {
    let effect = match entry {
        ConfigEntry::Membership { members, quorum, .. } => {
            t!("from now on, {quorum} of {members} nodes must agree", quorum, members = members.len())
        }
        ConfigEntry::Joint { old, new } => {
            t!("from now on, a majority of {{{old}}} and a majority of {{{new}}} must agree", old = names.list(old), new = names.list(new))
        }
        ConfigEntry::Learners(_) => t!("learners receive the log but do not count for a quorum").to_owned(),
        ConfigEntry::SplitJoint(_) => {
            t!("from now on, an election needs a majority of every subcluster").to_owned()
        }
        ConfigEntry::SplitNew(_) => {
            t!("a majority of the leader's own subcluster commits it; elections still need a majority of every subcluster").to_owned()
        }
        ConfigEntry::MergePrepare(_) => {
            t!("no other reconfiguration until the merge is decided; clients are still served").to_owned()
        }
        ConfigEntry::MergeNew(_) => t!("no more commands in this epoch").to_owned(),
        ConfigEntry::MergeAbort { .. } => t!("the cluster can be reconfigured again").to_owned(),
        ConfigEntry::Genesis(_) => t!("a new log starts").to_owned(),
    };
    Sentence::minor(
        kind_of(entry),
        nodes([node]),
        t!(
            "{node} has {config_entry} in its log (entry {index}): {effect}",
            node = names.of(node),
            config_entry = config_entry(entry, names),
            index,
            effect
        ),
    )
}

/// The name of a configuration entry, and its content.
#[must_use]
pub fn config_entry(entry: &ConfigEntry, names: &NodeNames) -> String {
    match entry {
        ConfigEntry::Membership { members, quorum, .. } => {
            t!("{step} ({quorum} of {members})", step = config_short(entry), quorum, members = members.len())
        }
        ConfigEntry::Joint { old, new } => {
            t!("C_old,new ({{{old}}} and {{{new}}})", old = names.list(old), new = names.list(new))
        }
        ConfigEntry::Learners(learners) if learners.is_empty() => t!("no learners").to_owned(),
        ConfigEntry::Learners(learners) => t!("learners {learners}", learners = names.list(learners)),
        ConfigEntry::SplitJoint(plan) => {
            t!("C_joint (split {parent} into {subs})", parent = plan.parent, subs = sub_names(&plan.subs))
        }
        ConfigEntry::SplitNew(plan) => {
            t!("C_new (split {parent} into {subs})", parent = plan.parent, subs = sub_names(&plan.subs))
        }
        ConfigEntry::MergePrepare(plan) => t!(
            "C_TX (merge {clusters} into {into}, {txid})",
            clusters = all_of(plan.participants.iter().map(|part| part.cluster)),
            into = plan.into,
            txid = plan.txid
        ),
        ConfigEntry::MergeNew(decision) => {
            t!("C_new (merge into {into}, {txid})", into = decision.into, txid = decision.txid)
        }
        ConfigEntry::MergeAbort { txid, reason } => {
            t!("C_abort ({txid}: {reason})", txid, reason = abort_reason(reason, names))
        }
        ConfigEntry::Genesis(decision) => t!(
            "genesis (the log of {into} starts here, with all the data of {clusters})",
            into = decision.into,
            clusters = all_of(decision.participants.iter().map(|part| part.cluster))
        ),
    }
}

/// The short name of a configuration entry, as in the papers.
#[must_use]
pub fn config_short(entry: &ConfigEntry) -> &'static str {
    match entry {
        ConfigEntry::Membership { step, members, quorum, .. } => {
            step_name(*step, *quorum > majority(members.len()))
        }
        ConfigEntry::Joint { .. } => "C_old,new",
        ConfigEntry::Learners(_) => t!("learners"),
        ConfigEntry::SplitJoint(_) => "C_joint",
        ConfigEntry::SplitNew(_) | ConfigEntry::MergeNew(_) => "C_new",
        ConfigEntry::MergePrepare(_) => "C_TX",
        ConfigEntry::MergeAbort { .. } => "C_abort",
        ConfigEntry::Genesis(_) => t!("genesis"),
    }
}

/// The letter that stands for a step of a split or a merge on the stage. The legend explains them.
#[must_use]
pub const fn config_letter(entry: &ConfigEntry) -> Option<&'static str> {
    match entry {
        ConfigEntry::SplitJoint(_) => Some("J"),
        ConfigEntry::SplitNew(_) | ConfigEntry::MergeNew(_) => Some("N"),
        ConfigEntry::MergePrepare(_) => Some("P"),
        ConfigEntry::MergeAbort { .. } => Some("A"),
        _ => None,
    }
}

/// The name of a configuration entry on the stage and above it: its letter, if its cell has one.
pub(crate) fn config_on_stage(entry: &ConfigEntry) -> &'static str {
    config_letter(entry).unwrap_or_else(|| config_short(entry))
}

/// The name of a step of a membership change. Plain Raft has the steps that keep a majority as their quorum, too, so only the
/// others get ReCraft's names.
fn step_name(step: MembershipStep, has_larger_quorum: bool) -> &'static str {
    match step {
        MembershipStep::AddAndResize | MembershipStep::RemoveAndResize if !has_larger_quorum => {
            t!("membership change")
        }
        MembershipStep::AddAndResize => "AddAndResize",
        MembershipStep::RemoveAndResize => "RemoveAndResize",
        MembershipStep::ResizeQuorum => "ResizeQuorum",
        MembershipStep::LeaveJoint => "C_new",
    }
}

/// The reconfiguration in progress. `None` if there is none.
#[must_use]
pub fn stage(stage: &Stage, names: &NodeNames) -> Option<String> {
    Some(match stage {
        Stage::Stable => return None,
        Stage::Changing { target } => t!("changing its members to {target}", target = names.list(target)),
        Stage::Joint { new, .. } => {
            t!("changing its members to {new} by joint consensus", new = names.list(new))
        }
        Stage::SplitEntering(plan) => t!("splitting into {subs}", subs = sub_names(&plan.subs)),
        Stage::SplitLeaving(plan) => t!("completing the split into {subs}", subs = sub_names(&plan.subs)),
        Stage::MergePrepared(plan) => t!("prepared to merge into {into}", into = plan.into),
        Stage::MergeLeaving(decision) => t!("completing the merge into {into}", into = decision.into),
    })
}

/// A request to the leader of a cluster. The text comes after "to".
fn request_words(request: &AdminRequest, names: &NodeNames) -> String {
    match request {
        AdminRequest::ChangeMembers { add, remove } => change_words(add, remove, names),
        AdminRequest::Split { subs } => {
            let parts = subs.iter().map(|sub| {
                with_brackets(
                    sub.cluster,
                    [names.list(&sub.members), sub.ranges.to_string()].join(signs().semicolon),
                )
            });
            t!("split into {parts}", parts = all_of(parts))
        }
        AdminRequest::Merge { into, others, members, .. } => {
            let named = all_of(others.iter().map(|other| other.cluster));
            match members {
                Some(members) => {
                    t!(
                        "merge with {named} into {into} with members {members}",
                        named,
                        into,
                        members = names.list(members)
                    )
                }
                None => t!("merge with {named} into {into}", named, into),
            }
        }
        AdminRequest::CancelMerge { txid } => t!("cancel merge {txid}", txid),
        AdminRequest::TransferLeadership { to } => t!("transfer leadership to {to}", to = names.of(to)),
        AdminRequest::ChangeLearners { add, remove } => learner_words(add, remove, names),
    }
}

/// A membership change. The text comes after "to".
pub(crate) fn change_words(add: &NodeSet, remove: &NodeSet, names: &NodeNames) -> String {
    match (add.is_empty(), remove.is_empty()) {
        (true, true) => t!("change no members").to_owned(),
        (false, true) => t!("add {add}", add = all_of(names.each(add.iter()))),
        (true, false) => t!("remove {remove}", remove = all_of(names.each(remove.iter()))),
        (false, false) => {
            t!(
                "add {add} and remove {remove}",
                add = all_of(names.each(add.iter())),
                remove = all_of(names.each(remove.iter()))
            )
        }
    }
}

pub(crate) fn learner_words(add: &NodeSet, remove: &NodeSet, names: &NodeNames) -> String {
    let change = change_words(add, remove, names);
    tn!(add.len() + remove.len(), "{change} as a learner", "{change} as learners", change)
}

fn sub_names(subs: &[SubCluster]) -> String {
    all_of(subs.iter().map(|sub| sub.cluster))
}

const fn kind_of(entry: &ConfigEntry) -> SentenceKind {
    match entry {
        ConfigEntry::Membership { .. } | ConfigEntry::Joint { .. } | ConfigEntry::Learners(_) => {
            SentenceKind::Config
        }
        ConfigEntry::SplitJoint(_) | ConfigEntry::SplitNew(_) => SentenceKind::Split,
        _ => SentenceKind::Merge,
    }
}

const fn kind_of_request(request: &AdminRequest) -> SentenceKind {
    match request {
        AdminRequest::ChangeMembers { .. } | AdminRequest::ChangeLearners { .. } => SentenceKind::Config,
        AdminRequest::TransferLeadership { .. } => SentenceKind::Election,
        AdminRequest::Split { .. } => SentenceKind::Split,
        AdminRequest::Merge { .. } | AdminRequest::CancelMerge { .. } => SentenceKind::Merge,
    }
}
