//! The sentence for each cause. Where the headline has one for the same fact, it is that sentence.

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::io::Refusal;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::world::TOTAL_LOSS_PPM;

use super::advice::{self, every_one, percent};
use super::claims::stepped_down;
use super::environment::{link, span};
use super::lists::{all_of, sentence};
use super::refusals::{abort_reason, refusal};
use super::rulebook::plain_text;
use crate::claims::{Claim, Topic};
use crate::diagnosis::Fault;
use crate::why::{Cause, Links};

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
            Self::Latency { links, latency } => slow_links(links, *latency, names),
            Self::SlowDisks(nodes) => {
                tn!(
                    nodes.len(),
                    "{nodes} waits for a slow disk.",
                    "{nodes} wait for slow disks.",
                    nodes = list(nodes)
                )
            }
            Self::LostData(nodes) => Claim::DiskLoss { nodes: nodes.clone() }.words(names),
            Self::Loss { links, ppm } => lossy_links(links, *ppm, names),
            Self::Timing(timing) => advice::cause(Fault::Timing(*timing), names),
            Self::Clock { node, second_us } => t!(
                "The clock of {node} needs {time} to count one second.",
                node = names.of(node),
                time = span(Delay::exactly(*second_us))
            ),
            Self::ElectionTimeout { node, timeout } => {
                t!("The election timeout of {node} is {time}.", node = names.of(node), time = span(*timeout))
            }
            Self::ClientTimeout { us } => {
                t!("Without a response, a client tries again after {time}.", time = span(Delay::exactly(*us)))
            }
            Self::LineOff(line) => {
                t!(
                    "Line {number} is switched off: “{line}”",
                    number = line.number(),
                    line = plain_text(*line)
                )
            }
            Self::EditedRules => advice::cause(Fault::Rules, names),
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
            Self::Stranded { leader, nodes } => {
                Claim::Stranded { leader: *leader, nodes: nodes.clone() }.words(names)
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

/// The sentences for causes that hide each other, or for a single one.
#[must_use]
pub fn together(causes: &[Cause], names: &NodeNames) -> String {
    let mut sentences: Vec<String> = causes.iter().map(|cause| cause.words(names)).collect();
    if causes.len() > 1 {
        sentences.push(t!("Removing only one of these changes little.").into());
    }
    paragraph(&sentences)
}

fn slow_links(links: &Links, latency: Delay, names: &NodeNames) -> String {
    let time = span(latency);
    match links {
        Links::All => advice::cause(Fault::Latency(latency), names),
        Links::BetweenRegions => t!("Messages between regions take {time}.", time),
        Links::Between { from, to, both } => {
            t!("Messages on the link {link} take {time}.", link = link(from, to, *both, names), time)
        }
    }
}

fn lossy_links(links: &Links, ppm: u32, names: &NodeNames) -> String {
    let percent = percent(ppm);
    match links {
        Links::All => advice::cause(Fault::Loss { ppm }, names),
        Links::BetweenRegions => t!("The links between regions lose {percent} % of all messages.", percent),
        Links::Between { from, to, both } if ppm >= TOTAL_LOSS_PPM => {
            t!("The link {link} loses all messages.", link = link(from, to, *both, names))
        }
        Links::Between { from, to, both } => {
            t!(
                "The link {link} loses {percent} % of all messages.",
                link = link(from, to, *both, names),
                percent
            )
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
