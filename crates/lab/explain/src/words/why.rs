//! The words for the answers to "why?".

use recraft_i18n::punctuation::{two_sentences, with_colon, with_full_stop};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::observation::Crossing;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, NodeId, NodeSet};
use recraft_sim::flight::Loss;
use recraft_sim::steps::{Phase, Reconfiguration};
use recraft_sim::tracks::StepName;

use super::advice::{down, every_one, paused};
use super::lists::{duration, entries, quorum, sentence, time};
use super::refusals::vote_refusal;
use super::steps::step_name;
use crate::claims::Claim;
use crate::why::{Answer, Finding, Recovery, Trigger, Verdict, Wait};

impl Finding {
    #[must_use]
    pub fn words(&self, names: &NodeNames) -> String {
        let list = |nodes| every_one(nodes, names);
        match self {
            Self::Attempts { client, nodes, wait, paused_us: 0 } => attempts(*client, nodes, *wait, names),
            Self::Attempts { client, nodes, wait, paused_us } => two_sentences(
                attempts(*client, nodes, *wait, names),
                t!("{client} itself pauses for {time} of this time.", client, time = duration(*paused_us)),
            ),
            Self::Phase { cluster, phase, quorum } => phase_words(*cluster, *phase, quorum.as_ref(), names),
            Self::LeaderCrashes { leader } => t!("The leader {leader} crashes.", leader = names.of(leader)),
            Self::FailedTerms { count } => {
                tn!(*count, "{count} term passes without a winner.", "{count} terms pass without a winner.")
            }
            Self::Candidate { node, at, trigger } => candidate(&names.of(node), *at, *trigger),
            Self::Votes { voters, candidate } => tn!(
                voters.len(),
                "{voters} votes for {candidate}.",
                "{voters} vote for {candidate}.",
                voters = list(voters),
                candidate = names.of(candidate)
            ),
            Self::Refusal { voter, candidate, reason } => t!(
                "{voter} refuses: {reason}.",
                voter = names.of(voter),
                reason = vote_refusal(reason, *voter, *candidate, names)
            ),
            Self::Unreached { voters, loss: Loss::ReceiverDown } => tn!(
                voters.len(),
                "The request does not reach {voters}, which is down.",
                "The request does not reach {voters}, which are down.",
                voters = list(voters)
            ),
            Self::Unreached { voters, loss: Loss::Cut } => {
                t!("A cut stops the request to {voters}.", voters = list(voters))
            }
            Self::Unreached { voters, .. } => t!("A request to {voters} is lost.", voters = list(voters)),
            Self::Wins { leader, votes } => {
                t!(
                    "{leader} wins as soon as it has the votes of {votes}.",
                    leader = names.of(leader),
                    votes = list(votes)
                )
            }
            Self::StartsAsLeader { leader } => {
                t!("The run starts with {leader} as its leader.", leader = names.of(leader))
            }
            Self::Appends { leader, at } => {
                t!("{leader} appends the entry in {term}.", leader = names.of(leader), term = time(*at))
            }
            Self::Holders { nodes } => {
                tn!(nodes.len(), "{nodes} has the entry.", "{nodes} have the entry.", nodes = list(nodes))
            }
            Self::NoQuorum { leader } => {
                t!("{leader} has no quorum to commit it.", leader = names.of(leader))
            }
            Self::LeadsWithout { leader, at } => t!(
                "{leader} leads {term}, and does not have the entry.",
                leader = names.of(leader),
                term = time(*at)
            ),
            Self::Counts { leader, holders, quorum: need } => t!(
                "{leader} needs {quorum}. It counts {holders}, and commits the entry.",
                leader = names.of(leader),
                quorum = quorum(need, names),
                holders = list(holders)
            ),
            Self::Commits { node } => t!("{node} treats the entry as committed.", node = names.of(node)),
            Self::Overwritten { nodes, leader: Some(leader) } => t!(
                "{leader} overwrites the entry on {nodes}.",
                leader = names.of(leader),
                nodes = list(nodes)
            ),
            Self::Overwritten { nodes, leader: None } => {
                t!("The entry is overwritten on {nodes}.", nodes = list(nodes))
            }
            Self::Recovery { node, step } => recovery(*node, step, names),
            Self::Topic(topic) => sentence(&topic.words(names), names),
            Self::Claim(advice @ Claim::Advice(_)) => {
                two_sentences(advice.words(names), t!("This has worked in a replay."))
            }
            Self::Claim(claim) => claim.words(names),
        }
    }
}

fn attempts(client: ClientId, asked: &[NodeId], wait: Wait, names: &NodeNames) -> String {
    let distinct: NodeSet = asked.iter().copied().collect();
    let count = distinct.len();
    let nodes = every_one(&distinct, names);
    match wait {
        Wait::Down => tn!(
            count,
            "{client} waits for {nodes}, which is down.",
            "{client} waits for {nodes}, which are down.",
            client,
            nodes
        ),
        Wait::Crash => {
            tn!(count, "{nodes} crashes before it responds.", "{nodes} crash before they respond.", nodes)
        }
        Wait::Paused => tn!(
            count,
            "{client} waits for {nodes}, which is paused.",
            "{client} waits for {nodes}, which are paused.",
            client,
            nodes
        ),
        Wait::NoQuorum => tn!(
            count,
            "{client} waits for {nodes}, which has no quorum.",
            "{client} waits for {nodes}, which have no quorum.",
            client,
            nodes
        ),
        Wait::Lost => tn!(
            count,
            "A message between {client} and {nodes} is lost.",
            "Messages between {client} and the nodes {nodes} are lost.",
            client,
            nodes
        ),
        Wait::CutOff => t!("A cut separates {client} from {nodes}.", client, nodes),
        Wait::Silence => t!("{client} waits for a response from {nodes}.", client, nodes),
        Wait::NoLeaderKnown => tn!(
            count,
            "{nodes} replies that it knows no leader.",
            "{nodes} reply that they know no leader.",
            nodes
        ),
        Wait::Redirected => {
            tn!(count, "{nodes} redirects {client}.", "{nodes} redirect {client}.", nodes, client)
        }
        Wait::Arrival => t!("The request travels to {node}.", node = nodes),
        Wait::Disk => t!("{node} has the request, but waits for its disk.", node = nodes),
        Wait::Transfer => {
            t!("{leader} holds the request back while it tries to transfer its leadership.", leader = nodes)
        }
        Wait::Split => t!("{leader} holds the request back until N is committed.", leader = nodes),
        Wait::Confirmation => {
            t!("{leader} makes sure that it still leads, and that its data is current.", leader = nodes)
        }
        Wait::Commit => {
            t!("{leader} has appended the request, and waits until it is committed.", leader = nodes)
        }
        Wait::Deposed => t!("{node} has appended the request, but no longer leads.", node = nodes),
        Wait::Held => t!("A message of {client} is held.", client),
        Wait::Response => t!("The response travels to {client}.", client),
        Wait::Merging => tn!(
            count,
            "{nodes} replies that its cluster is merging.",
            "{nodes} reply that their cluster is merging.",
            nodes
        ),
        Wait::Stopped => tn!(
            count,
            "{nodes} is stopped, and refuses the request.",
            "{nodes} are stopped, and refuse the request.",
            nodes
        ),
    }
}

fn recovery(id: NodeId, step: &Recovery, names: &NodeNames) -> String {
    let node = names.of(id);
    match step {
        Recovery::LostData => Claim::DiskLoss { nodes: NodeSet::from_iter([id]) }.words(names),
        Recovery::Down => down(&NodeSet::from_iter([id]), names),
        Recovery::Paused => paused(&NodeSet::from_iter([id]), names),
        Recovery::Cut { others } => t!(
            "{leader} cannot exchange messages with {nodes}.",
            leader = node,
            nodes = every_one(others, names)
        ),
        Recovery::Running => t!("{node} runs again.", node),
        Recovery::Connected => t!("No link of {node} is cut any more.", node),
        Recovery::Spare => t!("{node} knows of no cluster that it belongs to.", node),
        Recovery::MissedEntries { cluster } => {
            t!("{node} lacks a committed entry of {cluster}.", node, cluster)
        }
        Recovery::MissedEnd { cluster } => {
            t!("{cluster} has ended, but {node} is still in it.", cluster, node)
        }
        Recovery::Bid { is_pre_vote: false } => t!("{node} asks for votes.", node),
        Recovery::Bid { is_pre_vote: true } => t!("{node} asks for pre-votes.", node),
        Recovery::Pull { from, epoch } => t!(
            "{node} hears of epoch {epoch}. It needs the last entries of its own epoch, and asks {other} first.",
            node,
            epoch,
            other = names.of(from)
        ),
        Recovery::Entrance { cluster, how: Crossing::Pulled(from) } => t!(
            "{node} has pulled everything up to N from {other}, and enters {cluster}.",
            node,
            other = names.of(from),
            cluster
        ),
        Recovery::Entrance { cluster, how: Crossing::Notified(by) | Crossing::Told(by) } => t!(
            "{node} has N, and learns from {other} that it is committed. That is enough to enter {cluster}.",
            node,
            other = names.of(by),
            cluster
        ),
        Recovery::Entrance { cluster, how: Crossing::Counted } => {
            t!("{node} commits N, and enters {cluster}.", node, cluster)
        }
        Recovery::Snapshot { from, last } => t!(
            "{node} gets a snapshot from {other}, with the data up to entry {last}.",
            node,
            other = names.of(from),
            last
        ),
        Recovery::MergedData => t!("{node} has collected the data of the old clusters.", node),
        Recovery::Deletion { first, last } => {
            t!("{node} deletes {entries} from its log.", node, entries = entries(*first, *last))
        }
        Recovery::Entries { from, first, last } => t!(
            "{node} has received {entries} from {other}.",
            node,
            entries = entries(*first, *last),
            other = names.of(from)
        ),
        Recovery::Level { cluster, index: Some(index) } => t!(
            "{node} has caught up, but it lacks the entry that {cluster} first committed at index {index}.",
            node,
            cluster,
            index
        ),
        Recovery::Level { cluster, index: None } => t!(
            "{node} has reached the commit index of {cluster}. A safety check has failed, so its data may still differ.",
            node,
            cluster
        ),
        Recovery::UpToDate { cluster } => {
            t!("{node} is up to date with everything that {cluster} has committed.", node, cluster)
        }
    }
}

fn phase_words(cluster: ClusterId, phase: Phase, need: Option<&Quorum>, names: &NodeNames) -> String {
    let step = step_name(StepName::Phase(phase), names);
    match (phase, need) {
        (Phase::Reconfiguring { leader, step: Reconfiguration::Promised, .. }, _) => {
            t!(
                "{cluster} has promised. Its leader {leader} has no decision yet.",
                cluster,
                leader = names.of(leader)
            )
        }
        (Phase::Reconfiguring { leader, .. }, Some(need)) => t!(
            "{step}: the leader {leader} needs {quorum}.",
            step,
            leader = names.of(leader),
            quorum = quorum(need, names)
        ),
        (Phase::Exchange, _) => t!("{cluster} waits for the data of the old clusters.", cluster),
        (Phase::Stalled { leader }, _) => {
            t!(
                "{leader} is still the leader of {cluster}, but cannot commit.",
                leader = names.of(leader),
                cluster
            )
        }
        (Phase::Transfer { leader, to }, _) => {
            t!(
                "{leader} holds writes back, and waits for {node} to take over.",
                leader = names.of(leader),
                node = names.of(to)
            )
        }
        (Phase::PreVote, _) => t!("{cluster} holds a pre-vote.", cluster),
        (Phase::Stuck, _) => t!("No node of {cluster} has a quorum for new writes.", cluster),
        (Phase::Leaderless, _) => t!("{cluster} has no leader.", cluster),
        (Phase::Election { at }, _) => {
            t!("{cluster} holds an election for {term}.", cluster, term = time(at))
        }
        _ => with_full_stop(&with_colon(cluster, step)),
    }
}

fn candidate(node: &str, at: EpochTerm, trigger: Trigger) -> String {
    let term = time(at);
    match trigger {
        Trigger::FirstTimer => {
            t!("The timer of {node} runs out first. It asks for votes in {term}.", node, term)
        }
        Trigger::Timer => t!("The timer of {node} runs out. It asks for votes in {term}.", node, term),
        Trigger::PreVotes => t!("{node} has enough pre-votes. It asks for votes in {term}.", node, term),
        Trigger::Other => t!("{node} asks for votes in {term}.", node, term),
    }
}

impl Answer {
    /// The verdict in a few words, such as "59 ms".
    #[must_use]
    pub fn verdict_words(&self, names: &NodeNames) -> String {
        let end = duration(self.end_us);
        match self.verdict {
            Verdict::Took { us } => format!("{} ms", us / 1_000),
            Verdict::Aborted => t!(in "outcome": "aborted").into(),
            Verdict::Dropped => t!(in "outcome": "dropped").into(),
            Verdict::Unfinished => t!("not finished by {end}", end),
            Verdict::Unwritable => t!("committed, but not writable by {end}", end),
            Verdict::Missing => t!(in "outcome": "does not exist").into(),
            Verdict::Leads { leader } => t!("{leader} leads from {end}", leader = names.of(leader), end),
            Verdict::Serves { leader, cluster } => {
                t!("{leader} leads {cluster} from {end}", leader = names.of(leader), cluster, end)
            }
            Verdict::CaughtUp => t!("up to date at {end}", end),
            Verdict::NoLeader => t!("no leader by {end}", end),
            Verdict::Committed { at_us, .. } => t!("committed at {at}", at = duration(at_us)),
            Verdict::Overwritten { .. } => t!(in "outcome": "overwritten").into(),
            Verdict::Uncommitted { .. } => t!("not committed by {end}", end),
            Verdict::Described => String::new(),
        }
    }
}
