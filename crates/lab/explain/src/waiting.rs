//! Says what each cluster and each node waits for, in one line. Figures have this line below the cluster.

use recraft_i18n::punctuation::{paragraph, without_full_stop};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::edition::Correction;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use crate::account::Account;
use crate::claims::{Claim, Topic};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    pub of: NodeSet,
    pub have: NodeSet,
    pub need: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub text: String,
    /// The votes or confirmations that the cluster collects, if any.
    pub tallies: Vec<Tally>,
    pub awaited: Awaited,
}

/// What the tallies of a [`Waiting`] count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// The votes for candidates. The text counts them, too.
    Votes,
    /// The votes in an election that no candidate can win.
    LostElection,
    /// The nodes that have an entry, or nothing at all.
    Other,
}

/// What `cluster` waits for: the claim of its [`Account`] that names what is missing. `None` if it only serves its clients.
#[must_use]
pub fn waiting_for(world: &World, cluster: ClusterId) -> Option<Waiting> {
    world.lineage().get(cluster)?;
    let mut account = Account::of(world, cluster);
    if matches!(account.topic, Topic::Beginning { .. }) {
        account.topic = Topic::NoLeader;
    }
    let is_unusual = matches!(
        account.topic,
        Topic::TwoLeaders { .. } | Topic::RivalLeaders { .. } | Topic::CutOffClients { .. }
    );
    if matches!(account.phase, Phase::Leading { .. }) && !is_unusual {
        return None;
    }
    let mut waiting =
        Waiting { text: account.topic.words(world.names()), tallies: Vec::new(), awaited: Awaited::Other };
    for claim in &account.claims {
        match claim {
            Claim::Votes { need, votes, .. } => {
                waiting.tallies.extend(tallies(&need.quorum, votes));
                waiting.awaited = Awaited::Votes;
            }
            Claim::Confirmations { need, confirmed, .. } => {
                waiting.tallies = tallies(&need.quorum, confirmed);
            }
            _ => {}
        }
    }
    if matches!(account.topic, Topic::SplitVote { .. }) {
        waiting.awaited = Awaited::LostElection;
    } else if waiting.awaited == Awaited::Votes {
        let of_votes = account
            .claims
            .iter()
            .filter(|claim| matches!(claim, Claim::Votes { .. } | Claim::Refused { .. } | Claim::Down(_)));
        let sentences: Vec<String> = of_votes.map(|claim| claim.words(world.names())).collect();
        waiting.text = without_full_stop(&paragraph(&sentences)).to_owned();
    } else if let Some(claim) = account.claims.iter().find(|claim| names_what_is_missing(claim)) {
        waiting.text = without_full_stop(&claim.words(world.names())).to_owned();
    }
    Some(waiting)
}

const fn names_what_is_missing(claim: &Claim) -> bool {
    matches!(
        claim,
        Claim::Up { .. }
            | Claim::Reach { .. }
            | Claim::Behind { .. }
            | Claim::Confirmations { .. }
            | Claim::OtherLeader { .. }
            | Claim::MergeVotes { .. }
            | Claim::HaveData { .. }
            | Claim::NotEntered { .. }
            | Claim::NotLeft { .. }
            | Claim::Removed { .. }
    )
}

/// What these nodes give to each majority of a quorum.
#[must_use]
pub fn tallies(quorum: &Quorum, have: &NodeSet) -> Vec<Tally> {
    let tally = |count: &recraft_protocol::quorum::Count| Tally {
        of: count.of.clone(),
        have: have.intersection(&count.of),
        need: count.need,
    };
    quorum.0.iter().map(tally).collect()
}

/// The data that a node waits for, and who can give it. The documentation of `recraft_protocol` lists all such waits.
#[must_use]
pub fn node_waits_for(node: &Node, names: &NodeNames) -> Vec<String> {
    let pull = node.pulling().map(|pulling| {
        t!(
            "it has fallen behind and is waiting for the missing entries from {from}",
            from = names.of(pulling.from)
        )
    });
    let exchange = node.exchange().map(|exchange| {
        let held = exchange.held;
        let of = exchange.of;
        if !node.edition().has(Correction::PresentDataAfterMerge) {
            return t!("it has {held} of {of} merge snapshots, and asks the nodes of the old clusters in turn", held, of);
        }
        if node.edition().has(Correction::AskLeaderAfterMerge) {
            return t!(
                "it has {held} of {of} merge snapshots, and asks the nodes of the old clusters and its leader in turn",
                held,
                of
            );
        }
        t!(
            "it has {held} of {of} merge snapshots, and asks the nodes of the old clusters in turn. If none answers, a leader sends it the data",
            held,
            of
        )
    });
    let members = node.keeps_snapshot_for();
    let keeps = (!members.is_empty())
        .then(|| t!("it keeps the snapshot of its old cluster, and asks {members} again and again whether it is still needed", members = names.list(&members)));
    [pull, exchange, keeps].into_iter().flatten().collect()
}
