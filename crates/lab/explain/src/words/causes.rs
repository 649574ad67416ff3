//! The sentence for each cause. Where the headline has one for the same fact, it is that sentence.

use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::io::Refusal;
use recraft_protocol::types::{NodeId, NodeSet};

use super::advice::{self, every_one};
use super::claims::stepped_down;
use super::lists::{all_of, duration, sentence};
use super::refusals::{abort_reason, refusal};
use crate::claims::{Claim, Topic};
use crate::diagnosis::Fault;
use crate::why::Cause;

/// At most this many cut links are named. A link that is cut in both directions counts once.
const LINKS_NAMED: usize = 6;

impl Cause {
    #[must_use]
    pub fn words(&self, names: &NodeNames) -> String {
        let list = |nodes: &NodeSet| every_one(nodes, names);
        let topic = |topic: Topic| sentence(&topic.words(names), names);
        match self {
            Self::LeaderDown { leader } => topic(Topic::LeaderDown { leader: *leader }),
            Self::LeaderPaused { leader } => topic(Topic::LeaderPaused { leader: *leader }),
            Self::Transfer { leader, to } => topic(Topic::Transfer { leader: *leader, to: *to }),
            Self::Down(nodes) => advice::down(nodes, names),
            Self::Paused(nodes) => advice::paused(nodes, names),
            Self::Partition(sides) => match &sides[..] {
                [one, other] => {
                    t!("A partition separates {one} from {other}.", one = list(one), other = list(other))
                }
                _ => t!(
                    "A partition separates these groups: {groups}.",
                    groups = all_of(sides.iter().map(|side| format!("{{{}}}", names.list(side))))
                ),
            },
            Self::CutLinks(links) => cut_links(links, names),
            Self::SlowLink { from, to, us } => t!(
                "A message from {from} to {to} takes {time}.",
                from = names.of(from),
                to = names.of(to),
                time = duration(*us)
            ),
            Self::SlowDisks(nodes) => {
                tn!(
                    nodes.len(),
                    "{nodes} waits for a slow disk.",
                    "{nodes} wait for slow disks.",
                    nodes = list(nodes)
                )
            }
            Self::LostData(nodes) => Claim::DiskLoss { nodes: nodes.clone() }.words(names),
            Self::Loss { ppm } => advice::cause(Fault::Loss { ppm: *ppm }, names),
            Self::OwnLinks => advice::cause(Fault::Environment, names),
            Self::Held => advice::cause(Fault::Held, names),
            Self::ManagerDown => advice::cause(Fault::ManagerDown, names),
            Self::Stopped => {
                t!("The manager has stopped nodes, and has not started all of them again.").into()
            }
            Self::SlowSnapshots(nodes) => Claim::SlowSnapshot { nodes: nodes.clone() }.words(names),
            Self::ClientCutOff { client, node } => {
                t!("A cut separates {client} from {nodes}.", client, nodes = names.of(node))
            }
            Self::VotesNo { cluster, reason } => {
                t!("{cluster} votes no ({reason}).", cluster, reason = without_advice(reason, names))
            }
            Self::Refused { leader, reason } => t!(
                "{voter} refuses: {reason}.",
                voter = names.of(leader),
                reason = without_advice(reason, names)
            ),
            Self::RequestLost { leader } => {
                t!("{leader} goes down before it handles the request.", leader = names.of(leader))
            }
            Self::Abort(reason) => {
                t!("The merge is aborted: {reason}.", reason = abort_reason(reason, names))
            }
            Self::LeaderRestarted { leader } => {
                t!("{leader} has restarted, so it no longer leads.", leader = names.of(leader))
            }
            Self::SteppedDown { leader, reason } => stepped_down(&names.of(leader), *reason, names),
            Self::LaterTerm { leader, nodes } => {
                Claim::LaterTerm { leader: *leader, nodes: nodes.clone() }.words(names)
            }
            Self::ForcedRecovery { members } => {
                t!("A forced recovery leaves only {members} in the cluster.", members = list(members))
            }
            Self::Split { cluster } => t!(
                "The split of {cluster} stops writes from N on. A new cluster takes them again when it has a leader.",
                cluster
            ),
            Self::Merge { clusters } => t!(
                "The merge of {clusters} stops writes from N on, until the new cluster has a leader and a quorum has the data.",
                clusters = all_of(clusters)
            ),
            Self::NoLeader { cluster, is_first: true } => t!("{cluster} has not had a leader yet.", cluster),
            Self::NoLeader { cluster, is_first: false } => t!("{cluster} has no leader.", cluster),
        }
    }
}

/// The reason of a refusal. After its semicolon comes advice for a request that you make now.
fn without_advice(reason: &Refusal, names: &NodeNames) -> String {
    refusal(reason, names).split([';', '；']).next().unwrap_or_default().to_owned()
}

fn cut_links(links: &[(NodeId, NodeId)], names: &NodeNames) -> String {
    let mut named = Vec::new();
    for &(from, to) in links {
        let is_two_way = links.contains(&(to, from));
        if !is_two_way || from < to {
            named.push(format!("{} {} {}", names.of(from), if is_two_way { '↔' } else { '→' }, names.of(to)));
        }
    }
    let count = named.len();
    if count > LINKS_NAMED {
        named.truncate(LINKS_NAMED - 1);
        named.push(t!("{count} more", count = count - named.len()));
    }
    tn!(count, "The link {links} is cut.", "The links {links} are cut.", links = all_of(named))
}
