//! Chooses what the headline tells: the latest step, or else the cluster that is worst off. A failed check stands above that.

use recraft_checks::lineage::ClusterRecord;
use recraft_checks::{Contradiction, Violation};
use recraft_i18n::punctuation::paragraph;
use recraft_i18n::t;
use recraft_protocol::node::Node;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::ClusterId;
use recraft_sim::steps::{Phase, Reconfiguration, Step, StepKind, is_recent};
use recraft_sim::world::World;

use crate::account::{Account, leaders, left_behind};
use crate::claims::{Claim, Note, Topic};
use crate::diagnosis::{Diagnosis, with_partners};
use crate::words::lists::sentence;

/// The headline in words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// The state, in a few words without a full stop.
    pub what: String,
    /// The reason, or what is needed.
    pub why: String,
}

impl Now {
    #[must_use]
    pub fn of(world: &World) -> Self {
        Self::diagnosed(world, &Diagnosis::of(world), None)
    }

    /// The same, for a caller that keeps the diagnosis from one moment to the next.
    #[must_use]
    pub fn diagnosed(world: &World, diagnosis: &Diagnosis, selected: Option<ClusterId>) -> Self {
        let Some(account) = narration(world, diagnosis, selected) else { return Self::default() };
        let names = world.names();
        let Some(alarm) = alarm(world, account.cluster) else {
            return Self { what: title(&account, world), why: account.sentences(names) };
        };
        // The violation has the room, so the rest is only what happens, and what to do about it.
        let mut why =
            vec![alarm.sentences(names), t!("Now: {what}", what = sentence(&title(&account, world), names))];
        why.extend(account.claims.iter().filter(|claim| is_guidance(claim)).map(|claim| claim.words(names)));
        Self { what: title(&alarm, world), why: paragraph(&why) }
    }
}

fn title(account: &Account, world: &World) -> String {
    let what = account.topic.words(world.names());
    if world.lineage().iter().count() > 1 && !account.topic.needs_no_cluster() {
        return t!("{cluster}: {what}", cluster = account.cluster, what);
    }
    what
}

const fn is_guidance(claim: &Claim) -> bool {
    matches!(
        claim,
        Claim::Advice(_)
            | Claim::BeyondRepair
            | Claim::Excluded { .. }
            | Claim::RiskyRestart { .. }
            | Claim::Note(Note::Risk | Note::Held)
    )
}

/// The claims about lost entries or a failed check. They concern the whole run, so `cluster` can be any.
#[must_use]
pub fn alarm(world: &World, cluster: ClusterId) -> Option<Account> {
    let of_run = |topic, claims| Some(Account { cluster, phase: Phase::of(world, cluster), topic, claims });
    if let Some((cluster, entries)) = world.lost_entries() {
        let mut claims = vec![Claim::Note(Note::OnNoDisk)];
        if world.are_no_ops(cluster, entries.clone())
            && !world.has_lost_committed_data()
            && world.has_inherited_data_on_disk()
        {
            claims.push(Claim::Note(Note::OnlyNoOps));
        }
        return of_run(Topic::Lost { cluster, entries }, claims);
    }
    let first = main_violation(world)?;
    let violation = Box::new(first.clone());
    let evidence = Claim::Evidence { violation: violation.clone(), is_past: world.now_us() > first.at_us };
    of_run(Topic::Violation(violation), vec![evidence])
}

/// The claims about what happens now. A `selected` cluster comes first if it is stuck. `None` for a world without clusters.
#[must_use]
pub fn narration(world: &World, diagnosis: &Diagnosis, selected: Option<ClusterId>) -> Option<Account> {
    let live: Vec<ClusterId> = world.lineage().live().map(|record| record.cluster).collect();
    let worst = *live
        .iter()
        .rev()
        .max_by_key(|&&cluster| (diagnosis.is_stuck(cluster), trouble(Phase::of(world, cluster))))?;
    let of_run =
        |topic, claims| Some(Account { cluster: worst, phase: Phase::of(world, worst), topic, claims });
    if let Some(cluster) = selected
        && diagnosis.is_stuck(cluster)
    {
        return Some(Account::diagnosed(world, cluster, diagnosis));
    }
    let is_calm = !diagnosis.is_stuck(worst) && matches!(Phase::of(world, worst), Phase::Leading { .. });
    let mut latest = latest_step(world, diagnosis, is_calm);
    // The small side of a partition holds elections all the time, and its client repeats its request. Neither may hide why it waits.
    let is_repetitive =
        |account: &Account| is_challenge(&account.topic) || account.is_about_cut_off_client(world);
    if is_calm && latest.as_ref().is_none_or(is_repetitive) {
        latest = cut_off_clients(world, diagnosis, &live).or(latest);
    }
    let mut account = match latest {
        Some(account) => account,
        None if is_calm && live.len() > 1 => {
            let mut accounts = live.iter().map(|&cluster| Account::diagnosed(world, cluster, diagnosis));
            let unusual = accounts.find(|account| !matches!(account.topic, Topic::Leads { .. }));
            return unusual.or_else(|| of_run(Topic::Clusters { count: live.len() }, overview(world, &live)));
        }
        None => Account::diagnosed(world, worst, diagnosis),
    };
    let mut stuck: Vec<ClusterId> =
        live.into_iter().filter(|&other| other != account.cluster && diagnosis.is_stuck(other)).collect();
    if diagnosis.is_stuck(account.cluster) {
        // The advice also frees the partners of a merge, and the cluster that it creates.
        let partners = with_partners(world, account.cluster);
        stuck.retain(|other| {
            !partners.iter().any(|&partner| world.lineage().descendants(partner).contains(other))
        });
    }
    if !stuck.is_empty() {
        account.claims.push(Claim::StuckClusters(stuck));
    }
    Some(account)
}

const fn is_challenge(topic: &Topic) -> bool {
    matches!(topic, Topic::Election { .. } | Topic::PreVote { .. } | Topic::RefusedPreVote { .. })
}

/// The account of a cluster whose leader is out of reach for a waiting client.
fn cut_off_clients(world: &World, diagnosis: &Diagnosis, live: &[ClusterId]) -> Option<Account> {
    if world.placements().is_empty() {
        return None;
    }
    let mut accounts = live.iter().map(|&cluster| Account::diagnosed(world, cluster, diagnosis));
    accounts.find(|account| matches!(account.topic, Topic::CutOffClients { .. }))
}

/// The first violation, because the others usually follow from it. But if the old majority returns after a forced recovery,
/// that is a new failure.
fn main_violation(world: &World) -> Option<&Violation> {
    let is_of_old_majority =
        |violation: &&Violation| matches!(*violation.what, Contradiction::ExcludedLeaderCommits { .. });
    let all = || world.checks().violations();
    all().find(is_of_old_majority).or_else(|| all().min_by_key(|violation| violation.at_us))
}

/// How much a phase deserves the headline.
const fn trouble(phase: Phase) -> u8 {
    match phase {
        Phase::Ended | Phase::Leading { .. } => 0,
        Phase::Exchange => 1,
        Phase::Reconfiguring { step: Reconfiguration::Promised, .. } => 2,
        Phase::Reconfiguring { .. } | Phase::Transfer { .. } => 3,
        Phase::Leaderless | Phase::PreVote | Phase::Election { .. } | Phase::Stalled { .. } => 4,
        Phase::Stuck => 5,
    }
}

/// The account of the latest step that is recent and still holds. If all clusters work (`is_calm`), news stays for as long as it
/// repeats itself.
fn latest_step(world: &World, diagnosis: &Diagnosis, is_calm: bool) -> Option<Account> {
    let mut outdated = SmallSet::new();
    for step in world.steps().iter().rev() {
        let Step { cluster, at_us, last_us, commands, ref kind } = *step;
        if outdated.contains(&cluster) {
            continue;
        }
        let told_us = if is_calm { last_us } else { at_us };
        // After a command, the user wants to see what it has changed.
        let is_fresh = is_recent(world, told_us) && commands == world.steps().commands();
        match kind {
            StepKind::News(news) => {
                if is_fresh
                    && !diagnosis.is_stuck(cluster)
                    && let Some(account) = Account::of_news(world, cluster, news)
                {
                    return Some(account);
                }
            }
            StepKind::Phase(_) if is_fresh && is_calm => return None,
            StepKind::Phase(_) if is_fresh => return Some(Account::diagnosed(world, cluster, diagnosis)),
            StepKind::Phase(_) => _ = outdated.insert(cluster),
        }
    }
    None
}

/// What there is to say about several clusters that all work.
fn overview(world: &World, live: &[ClusterId]) -> Vec<Claim> {
    let ended = world.lineage().iter().filter(|record| record.ended_us.is_some());
    let lagging = ended.flat_map(|record| world.nodes_in(record.cluster)).map(Node::id).collect();
    let mut claims = leaders(world, live);
    let behind = left_behind(world, &lagging);
    // With a broken rule, two clusters can own the same keys.
    let shares_keys = |one: &ClusterRecord| {
        world.lineage().live().any(|other| other.cluster != one.cluster && other.ranges.overlaps(&one.ranges))
    };
    if behind.is_empty() && !world.lineage().live().any(shares_keys) {
        claims.push(Claim::Note(Note::OwnLogs));
    }
    claims.extend(behind);
    claims
}
