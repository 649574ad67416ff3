//! Says what a cluster lacks in a step, and measures for how long it has no working leader.

use recraft_protocol::types::ClusterId;
use recraft_sim::event::What;
use recraft_sim::steps::{News, Phase, StepKind};
use recraft_sim::tracks::StepName;
use recraft_sim::world::World;

use super::{Finding, Line, Observer, Verdict};
use crate::account::Account;
use crate::claims::Claim;
use crate::diagnosis::Diagnosis;

#[derive(Default)]
pub(super) struct Outage {
    key: String,
    /// The number of changes of the world at the last look.
    changes: Option<u64>,
    leaderless_since_us: Option<u64>,
    /// For how long it had no working leader before that.
    earlier_us: u64,
    lines: Vec<Line>,
}

impl Outage {
    pub(super) fn of_key(key: &str) -> Self {
        Self { key: key.into(), ..Self::default() }
    }

    pub(super) fn explained(cluster: ClusterId, step: StepName, world: &World) -> Option<Self> {
        let key = &world.lineage().get(cluster)?.ranges.ranges().first()?.start;
        let mut account = Account::diagnosed(world, cluster, &Diagnosis::of(world));
        if step == StepName::RefusedPreVote
            && let Some(refusal) = refused_pre_vote(cluster, world)
        {
            account = refusal;
        }
        let findings =
            [Finding::Topic(account.topic)].into_iter().chain(account.claims.into_iter().map(Finding::Claim));
        Some(Self {
            lines: findings.map(|finding| Line { at_us: world.now_us(), finding }).collect(),
            ..Self::of_key(key)
        })
    }

    fn total_us(&self, world: &World) -> u64 {
        self.earlier_us + self.leaderless_since_us.map_or(0, |since_us| world.now_us() - since_us)
    }
}

impl Observer for Outage {
    fn observe(&mut self, events: &[&What], world: &World) -> Option<Verdict> {
        if self.changes.replace(world.changes()) != Some(world.changes()) || !events.is_empty() {
            self.earlier_us = self.total_us(world);
            // In a merge, the old cluster comes first. It serves the key until it ends.
            let owner = world.lineage().live().find(|record| record.ranges.contains(&self.key))?;
            let is_leaderless =
                Phase::under_leader(world, owner.cluster).and_then(Phase::working_leader).is_none();
            self.leaderless_since_us = if is_leaderless { Some(world.now_us()) } else { None };
        }
        None
    }

    fn verdict_at_end(&self, world: &World) -> Verdict {
        if self.leaderless_since_us.is_some() {
            Verdict::OngoingOutage
        } else {
            Verdict::OutageOf { us: self.total_us(world) }
        }
    }

    fn lines(&self) -> Vec<Line> {
        self.lines.clone()
    }
}

/// The latest refusal of a pre-vote, and the cut links that can have led to it.
fn refused_pre_vote(cluster: ClusterId, world: &World) -> Option<Account> {
    let news = world.steps().iter().rev().find_map(|step| match &step.kind {
        StepKind::News(news @ News::RefusedPreVote { .. }) if step.cluster == cluster => Some(news),
        _ => None,
    })?;
    let mut account = Account::of_news(world, cluster, news)?;
    let others = Account::of(world, cluster).claims;
    account.claims.extend(
        others.into_iter().filter(|claim| matches!(claim, Claim::CutLinks(_) | Claim::OutOfReach { .. })),
    );
    Some(account)
}
