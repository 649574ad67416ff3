//! The sentence for each claim. It uses only the data of the claim.

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::observation::StepDown;
use recraft_protocol::quorum::Count;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::steps::Answer;

use crate::claims::{Claim, Need, Note, Spread};

use super::lists::{self, all_clauses, all_of, attempt, duration, entries, sentence, time};
use super::reconfiguration::config_letter;
use super::refusals::abort_reason;
use super::{advice, placement, violations};

/// If there are more nodes than this in a group, a text writes ranges or only their number.
const NODES_NAMED: usize = 6;
/// At most this many groups that lack a majority are told. The advice covers all of them.
const GROUPS_TOLD: usize = 2;

impl Claim {
    #[must_use]
    #[expect(clippy::too_many_lines, reason = "a table with one text for each claim")]
    pub fn words(&self, names: &NodeNames) -> String {
        let list = |nodes: &NodeSet| all_of(names.each(nodes.iter()));
        match self {
            Self::Evidence { violation, is_past } => {
                let what = sentence(&violations::with_cause(violation, names), names);
                if *is_past { t!("At {time}: {what}", time = duration(violation.at_us), what) } else { what }
            }
            Self::Up { need, up } => too_few_up(need, up, names),
            Self::Reach { node, need, reached, has_one_way_link } => {
                reach(*node, need, reached, *has_one_way_link, names)
            }
            Self::Partitioned { .. } => t!("The network is also partitioned.").into(),
            Self::Behind { nodes } => tn!(
                nodes.len(),
                "{nodes} reaches enough members, but its log is behind.",
                "{nodes} reach enough members, but their logs are behind.",
                nodes = list(nodes)
            ),
            Self::Stranded { leader, nodes } => tn!(
                nodes.len(),
                "{leader} cannot repair the log of {nodes}, which does not accept its entries.",
                "{leader} cannot repair the logs of {nodes}, which do not accept its entries.",
                leader = names.of(leader),
                nodes = list(nodes)
            ),
            Self::LaterTerm { leader, nodes } => tn!(
                nodes.len(),
                "{nodes} is in a later term, and no longer accepts entries from {leader}.",
                "{nodes} are in later terms, and no longer accept entries from {leader}.",
                nodes = list(nodes),
                leader = names.of(leader)
            ),
            Self::Heard { nodes, .. } => {
                t!("Its heartbeats still restart the timers of {nodes}.", nodes = list(nodes))
            }
            Self::ToElect { need, entry: None } => {
                t!("A new leader needs the votes of {quorum}.", quorum = quorum(need, names))
            }
            Self::ToElect { need, entry: Some(entry) } => {
                t!(
                    "A candidate that has {entry} needs the votes of {quorum}.",
                    entry = explained(entry),
                    quorum = quorum(need, names)
                )
            }
            Self::Votes { candidate, need, votes: given, more, is_pre_vote } => {
                let given = if *is_pre_vote {
                    tn!(given.len(), "{count} pre-vote", "{count} pre-votes")
                } else {
                    tn!(given.len(), "{count} vote", "{count} votes")
                };
                votes(&names.of(candidate), &given, *more, need)
            }
            Self::Refused { voters, .. } => {
                tn!(voters.len(), "{nodes} has refused.", "{nodes} have refused.", nodes = list(voters))
            }
            Self::TimedOut { .. } => t!("Its timer ran out.").into(),
            Self::HandedOver { .. } => t!("The leader told it to start this election.").into(),
            Self::StillLeads { leader } => t!("{leader} still leads.", leader = names.of(leader)),
            Self::SteppedDown { leader, reason } => stepped_down(&names.of(leader), *reason, names),
            Self::Elected { votes, quorum, .. } => {
                let who = if votes.len() > NODES_NAMED {
                    t!("{count} nodes", count = votes.len())
                } else {
                    list(votes)
                };
                t!(
                    "It won with the votes of {who}. That election needed {quorum}.",
                    who,
                    quorum = lists::quorum(quorum, names)
                )
            }
            Self::CarriedAcross { .. } => {
                t!("It led the split, and stayed leader without an election.").into()
            }
            Self::OtherLeader { node, at, is_powerless: true } => {
                t!(
                    "{node} still believes that it leads {time}, but it cannot commit new entries.",
                    node = names.of(node),
                    time = time(*at)
                )
            }
            Self::OtherLeader { node, at, is_powerless: false } => {
                t!("{node} also acts as leader, in {time}.", node = names.of(node), time = time(*at))
            }
            Self::Copies { holders, members, .. } => tn!(
                holders.len(),
                "{count} of {group} has it.",
                "{count} of {group} have it.",
                group = all_members(*members)
            ),
            Self::Confirmations { leader, entry, need, confirmed, more } => {
                let leader = names.of(leader);
                let entry = name_of(entry);
                let quorum = quorum(need, names);
                if need.quorum.0.len() > 1 {
                    return t!(
                        "To commit {entry}, {leader} needs {quorum}; at least {more} more must confirm it.",
                        entry,
                        leader,
                        quorum,
                        more
                    );
                }
                tn!(
                    confirmed.len(),
                    "To commit {entry}, {leader} needs {quorum}; {count} has confirmed it.",
                    "To commit {entry}, {leader} needs {quorum}; {count} have confirmed it.",
                    entry,
                    leader,
                    quorum
                )
            }
            Self::OldTerm { leader, entry, at } => t!(
                "Entry {index} is from term {old}, so {leader} can commit it only together with an entry of term {term}.",
                index = entry.id.index,
                old = entry.id.at.term,
                leader = names.of(leader),
                term = at.term
            ),
            Self::NoOwnEntry { leader } => {
                t!("{leader} has no entry of its own term yet. Write something.", leader = names.of(leader))
            }
            Self::ExtraEntries { nodes, .. } => tn!(
                nodes.len(),
                "{nodes} still has extra entries.",
                "{nodes} still have extra entries.",
                nodes = list(nodes)
            ),
            Self::Uncommitted { leader, entry } => t!(
                "{leader} has not committed {written}.",
                leader = names.of(leader),
                written = content(entry)
            ),
            Self::Unanswered { operation } => {
                t!("{written} has no response yet.", written = request(operation))
            }
            Self::DiskLoss { nodes } => tn!(
                nodes.len(),
                "The disk of {nodes} has lost entries.",
                "The disks of {nodes} have lost entries.",
                nodes = list(nodes)
            ),
            Self::RiskyRestart { nodes } => tn!(
                nodes.len(),
                "Restarting {nodes} can lose committed data: its disk has lost entries, but its vote still counts.",
                "Restarting {nodes} can lose committed data: their disks have lost entries, but their votes still count.",
                nodes = list(nodes)
            ),
            Self::Excluded { nodes } => tn!(
                nodes.len(),
                "{nodes} is excluded, but has the old data. Delete its disk to avoid a split brain.",
                "{nodes} are excluded, but have the old data. Delete their disks to avoid a split brain.",
                nodes = list(nodes)
            ),
            Self::Keepers { nodes } => tn!(
                nodes.len(),
                "Everything committed is still on the disk of {nodes}.",
                "Everything committed is still on the disks of {nodes}.",
                nodes = list(nodes)
            ),
            Self::Answered { answer, spread } => answered(answer, *spread),
            Self::Members { need, learners } if learners.is_empty() => {
                t!("A quorum is now {quorum}.", quorum = quorum(need, names))
            }
            Self::Members { need, learners } => t!(
                "A quorum is {quorum}. Learners do not count: {nodes}.",
                quorum = quorum(need, names),
                nodes = list(learners)
            ),
            Self::MergeVotes { leader, open } if open.is_empty() => {
                t!("{leader} has all votes, but has not decided.", leader = names.of(leader))
            }
            Self::MergeVotes { leader, open } => t!(
                "{leader} still needs a yes from {clusters}.",
                leader = names.of(leader),
                clusters = all_of(open)
            ),
            Self::Coordinator { leader } => t!("{leader} coordinates the merge.", leader = names.of(leader)),
            Self::AbortReason(reason) => t!("The reason: {reason}.", reason = abort_reason(reason, names)),
            Self::HaveData { nodes, members } => tn!(
                nodes.len(),
                "{count} of {group} has the data of all old clusters.",
                "{count} of {group} have the data of all old clusters.",
                group = all_members(*members)
            ),
            Self::NeedsData { leader, need } => {
                t!(
                    "To commit, {leader} must reach {quorum} with this data.",
                    leader = names.of(leader),
                    quorum = quorum(need, names)
                )
            }
            Self::NotEntered { nodes, cluster } => {
                tn!(
                    nodes.len(),
                    "{nodes} has not entered {cluster} yet.",
                    "{nodes} have not entered {cluster} yet.",
                    nodes = list(nodes),
                    cluster
                )
            }
            Self::NotLeft { nodes } => tn!(
                nodes.len(),
                "{nodes} has not entered its new cluster yet.",
                "{nodes} have not entered their new clusters yet.",
                nodes = list(nodes)
            ),
            Self::Removed { nodes } => tn!(
                nodes.len(),
                "{nodes} is not a member of any new cluster.",
                "{nodes} are not members of any new cluster.",
                nodes = list(nodes)
            ),
            Self::Leaders(leaders) => {
                let clauses = leaders.iter().map(|(leader, cluster)| {
                    t!("{leader} leads {cluster}", leader = names.of(leader), cluster)
                });
                sentence(&all_clauses(clauses), names)
            }
            Self::WithoutLeader(clusters) => tn!(
                clusters.len(),
                "{clusters} has no leader.",
                "{clusters} have no leader.",
                clusters = all_of(clusters)
            ),
            Self::StuckClusters(clusters) => tn!(
                clusters.len(),
                "{clusters} is stuck: select it to see why.",
                "{clusters} are stuck: select one to see why.",
                clusters = all_of(clusters)
            ),
            Self::NotMember { node } => {
                t!("{node} is no longer a member, and does not count.", node = names.of(node))
            }
            Self::SlowSnapshot { nodes } => {
                t!("A snapshot is on its way to {nodes}, over a slow link.", nodes = list(nodes))
            }
            Self::SlowDisk { nodes } => tn!(
                nodes.len(),
                "{nodes} has a very slow disk.",
                "{nodes} have very slow disks.",
                nodes = list(nodes)
            ),
            Self::CutLinks(links) => {
                let words = links.iter().map(|(from, to)| format!("{} → {}", names.of(from), names.of(to)));
                tn!(
                    links.len(),
                    "The link {links} is cut.",
                    "The links {links} are cut.",
                    links = all_of(words)
                )
            }
            Self::Down(nodes) => advice::down(nodes, names),
            Self::Paused(nodes) => advice::paused(nodes, names),
            Self::OutOfReach { leader, nodes } => t!(
                "{leader} cannot exchange messages with {nodes}.",
                leader = names.of(leader),
                nodes = list(nodes)
            ),
            Self::Enough { .. } => t!("The rest are still enough.").into(),
            Self::Beside { clients, node } => placement::beside(*clients, *node, names),
            Self::ClientAdvice { clients, leader, healing_helps } => {
                placement::advice(*clients, *leader, *healing_helps, names)
            }
            Self::Cause(fault) => advice::cause(*fault, names),
            Self::Advice(faults) => advice::advice(faults, names),
            Self::BeyondRepair => {
                t!("Restarting nodes and healing the network is not enough. Go back in time.").into()
            }
            Self::Note(note) => note.words().into(),
        }
    }
}

impl Note {
    fn words(self) -> &'static str {
        match self {
            Self::Rings => t!("Each ring is a timer. The first to run out asks the others for their votes."),
            Self::NoticeByTimer => t!("The others notice it when a timer runs out."),
            Self::NextElection => t!("A timer must run out again."),
            Self::PreVoteKeepsTerm => t!("A node starts a new term only if it gets enough pre-votes."),
            Self::LeaderWasAlive => t!("The reason: a leader was recently alive."),
            Self::ClientRepeats => {
                t!("A client repeats its request until it gets a response from the leader.")
            }
            Self::OnlyResponsesAreLost => {
                t!("Requests still arrive and can take effect, but the responses are lost.")
            }
            Self::ChangedCommitRule => t!("A changed rule decides when an entry is committed."),
            Self::EnoughByThePapers => t!("Without a changed rule, that would have been enough."),
            Self::OnDisks => t!("Everything committed is still on their disks."),
            Self::OnNoDisk => t!("This part of the log was committed, but no disk has it any more."),
            Self::OnlyNoOps => t!("It had only no-ops, so no write of a client was in it."),
            Self::OnlyManagerStarts => t!("The nodes that it has stopped do nothing until it starts them."),
            Self::OwnLogs => t!("Each cluster has its own keys and its own log."),
            Self::NotAlone => t!("After its promise (P), it may not decide alone."),
            Self::Conflict => {
                t!("The deleted entries conflicted with the log of a leader. In Raft, the leader's log wins.")
            }
            Self::MissedEntries => t!("A leader keeps sending each follower the entries that it lacks."),
            Self::MissedEpoch => {
                t!("A node that hears of a later epoch pulls the entries that ended its own.")
            }
            Self::HadBoundary => t!("It already had N, so this notice was enough to enter the next epoch."),
            Self::TermsRestart => t!("Terms restart at 0."),
            Self::TransferHoldsRequests => t!("New requests wait until the transfer has ended."),
            Self::Repetition => t!("The request has arrived again, so this is another entry for it."),
            Self::Risk => t!("Be careful: a node that lacks committed entries can then win."),
            Self::Held => t!("Everything is held until you release it."),
        }
    }
}

fn all_members(count: usize) -> String {
    tn!(count, "{count} member", "{count} members")
}

/// "5 members", or "{n1, n2, n3}" for a count that is not the only one or not about all members.
fn group(need: &Need, count: &Count, names: &NodeNames) -> String {
    if need.is_of_all_members {
        all_members(count.of.len())
    } else if count.of.len() > NODES_NAMED {
        format!("{{{}}}", advice::every_one(&count.of, names))
    } else {
        format!("{{{}}}", names.list(&count.of))
    }
}

/// "3 of 5 members", or "2 of {n1, n2, n3} and 2 of {n4, n5}".
fn quorum(need: &Need, names: &NodeNames) -> String {
    all_of(
        need.quorum
            .0
            .iter()
            .map(|count| t!("{need} of {group}", need = count.need, group = group(need, count, names))),
    )
}

/// One sentence for each count that these nodes do not meet. `words` gets how many there are, the group, and how many are needed.
fn unmet(
    need: &Need,
    nodes: &NodeSet,
    names: &NodeNames,
    words: impl Fn(usize, String, usize) -> String,
) -> String {
    let counts = need.quorum.0.iter().filter(|count| count.missing(nodes) > 0);
    let sentences =
        counts.map(|count| words(count.of.intersection(nodes).len(), group(need, count, names), count.need));
    paragraph(&sentences.take(GROUPS_TOLD).collect::<Vec<_>>())
}

/// Whether the quorum is not simply a majority of the members, which is what a reader expects.
fn is_special(need: &Need) -> bool {
    !need.is_of_all_members || need.quorum.0.iter().any(|count| count.need > Count::majority(&count.of).need)
}

fn too_few_up(need: &Need, up: &NodeSet, names: &NodeNames) -> String {
    let is_special = is_special(need);
    unmet(need, up, names, |count, group, need| {
        if is_special {
            tn!(
                count,
                "{count} of {group} is up; this reconfiguration needs {need}.",
                "{count} of {group} are up; this reconfiguration needs {need}.",
                group,
                need
            )
        } else {
            tn!(
                count,
                "{count} of {group} is up; the cluster needs {need}.",
                "{count} of {group} are up; the cluster needs {need}.",
                group,
                need
            )
        }
    })
}

fn reach(node: NodeId, need: &Need, reached: &NodeSet, has_one_way_link: bool, names: &NodeNames) -> String {
    let is_special = is_special(need);
    let is_alone = need.is_of_all_members && *reached == NodeSet::from_iter([node]);
    let node = names.of(node);
    unmet(need, reached, names, |count, group, need| {
        let reach = match (is_alone, has_one_way_link) {
            (true, _) => {
                return t!(
                    "{node} cannot exchange messages with any other member; it needs {need} of {group}.",
                    node,
                    need,
                    group
                );
            }
            (false, true) => t!("{node} reaches {count} of {group} in both directions", node, count, group),
            (false, false) => t!("{node} reaches {count} of {group}", node, count, group),
        };
        if is_special {
            t!("{reach}; this reconfiguration needs {need}.", reach, need)
        } else {
            t!("{reach}; it needs {need}.", reach, need)
        }
    })
}

fn votes(node: &str, votes: &str, more: Option<usize>, need: &Need) -> String {
    match more {
        None => t!("{node} has {votes}. A changed rule decides how many it needs.", node, votes),
        Some(more) if need.quorum.0.len() > 1 => t!(
            "{node} has {votes}, and needs at least {more} more for a majority of each group.",
            node,
            votes,
            more
        ),
        Some(more) => t!("{node} has {votes} and needs {more} more.", node, votes, more),
    }
}

pub(super) fn stepped_down(node: &str, reason: StepDown, names: &NodeNames) -> String {
    match reason {
        StepDown::HigherTerm { from, .. } => {
            t!("{node} stepped down, because {other} was in a later term.", node, other = names.of(from))
        }
        StepDown::QuorumLost => t!("{node} stepped down, because too few members answered.", node),
        StepDown::Removed => t!("{node} stepped down, because it was removed.", node),
        StepDown::LeaderSeen { .. } | StepDown::EpochEnded | StepDown::LaterEpochSeen { .. } => {
            t!("{node} stepped down.", node)
        }
    }
}

fn answered(answer: &Answer, spread: Spread) -> String {
    let written = request(&answer.operation);
    match (&answer.response, spread) {
        (Response::Unchanged(_), _) => {
            t!("{written} changed nothing, because the comparison failed.", written)
        }
        (Response::Done, Spread::Retried(number)) => {
            t!(
                "{written} is committed at {attempt}: the client had sent it again.",
                written,
                attempt = attempt(number)
            )
        }
        (Response::Done, Spread::AppliedByAll { members }) => {
            t!("{written} is committed, and all {count} members have applied it.", written, count = members)
        }
        (Response::Done, Spread::Stored { holders, members }) => tn!(
            holders,
            "{written} is committed, and {count} of {group} has it.",
            "{written} is committed, and {count} of {group} have it.",
            written,
            group = all_members(members)
        ),
        _ => t!("It has responded to {written}.", written),
    }
}

/// "apple = red" for a plain write. Any other request is quoted, because its effect depends on the data.
fn request(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => format!("{key} = {value}"),
        _ => format!("“{operation}”"),
    }
}

/// The request in a client's entry.
pub(super) fn content(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Command(command) => request(&command.operation),
        _ => name_of(entry),
    }
}

/// The letter that an entry has on the stage, or else "entry 4".
fn name_of(entry: &Entry) -> String {
    match entry.config().and_then(config_letter) {
        Some(letter) => letter.to_owned(),
        None => entries(entry.id.index, entry.id.index),
    }
}

fn explained(entry: &ConfigEntry) -> &'static str {
    match entry {
        ConfigEntry::SplitJoint(_) | ConfigEntry::SplitNew(_) => t!("the plan to split (J)"),
        _ => t!("the new configuration"),
    }
}
