//! Says what a cluster lacks in a step.

use recraft_protocol::types::ClusterId;
use recraft_sim::event::What;
use recraft_sim::steps::{News, StepKind};
use recraft_sim::tracks::StepName;
use recraft_sim::world::World;

use super::cause::{self, Causes, suspects};
use super::{Finding, Observer, TimedFinding, Verdict};
use crate::account::Account;
use crate::claims::Claim;
use crate::diagnosis::Diagnosis;

/// The account of one moment.
pub(super) struct State {
    cluster: ClusterId,
    lines: Vec<TimedFinding>,
}

impl State {
    pub(super) fn new(cluster: ClusterId, step: StepName, world: &World) -> Option<Self> {
        world.lineage().get(cluster)?;
        let mut account = Account::diagnosed(world, cluster, &Diagnosis::of(world));
        if step == StepName::RefusedPreVote
            && let Some(refusal) = refused_pre_vote(cluster, world)
        {
            account = refusal;
        }
        let findings =
            [Finding::Topic(account.topic)].into_iter().chain(account.claims.into_iter().map(Finding::Claim));
        Some(Self {
            cluster,
            lines: findings.map(|finding| TimedFinding { at_us: world.now_us(), finding }).collect(),
        })
    }
}

impl Observer for State {
    fn observe(&mut self, _: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        causes.note(world.now_us(), cause::of_cluster(self.cluster, world));
        causes.suspect(world.now_us(), suspects::of_clusters(&[self.cluster], &[], world));
        Some(Verdict::Described)
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        self.lines.clone()
    }
}

/// The latest refusal of a pre-vote, and the cut links that can have led to it.
fn refused_pre_vote(cluster: ClusterId, world: &World) -> Option<Account> {
    let mut account = world.steps().iter().rev().find_map(|step| match &step.kind {
        StepKind::News(News::RefusedPreVote { candidate, voters }) if step.cluster == cluster => {
            Some(Account::of_refused_pre_vote(world, cluster, *candidate, voters.clone()))
        }
        _ => None,
    })?;
    let others = Account::of(world, cluster).claims;
    account.claims.extend(
        others.into_iter().filter(|claim| matches!(claim, Claim::CutLinks(_) | Claim::OutOfReach { .. })),
    );
    Some(account)
}
