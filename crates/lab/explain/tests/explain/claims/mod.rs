//! Checks every claim in the explorer's random runs, without the code that made it.
//!
//! A [`Witness`] recounts from the nodes, looks the past up in the events, and plays copies of the world for everything about
//! the future. Short detours from each run add what the explorer does not do, such as held messages or a lost disk.

mod cases;
mod causes;
mod detours;
mod fate_runs;
mod fates;
mod findings;
mod forecasts;
mod question_runs;
mod recovery;
mod sentences;
mod settings;
mod topics;
mod waits;
mod witness;

use std::collections::BTreeMap;
use std::fmt::Debug;

use recraft_explain::account::Account;
use recraft_explain::claims::{Claim, Note};
use recraft_explain::diagnosis::Diagnosis;
use recraft_explain::now::{alarm, narration};
use recraft_i18n::NUMBERS;
use recraft_protocol::config::Configuration;
use recraft_search::explore::{Campaign, Knobs};
use recraft_sim::rng::Rng;
use recraft_sim::steps::{Phase, StepKind};
use recraft_sim::world::World;
use recraft_soak as soak;

use witness::Witness;

/// At this percentage of the steps and commands, all claims about the present and the past are checked.
const CHECKED_PERCENT: u64 = 35;
/// At this percentage of them, the forecasts and the advice are checked, too.
const DIAGNOSED_PERCENT: u64 = 3;
/// At this percentage of them, a detour begins.
const DETOUR_PERCENT: u64 = 3;
const DETOUR_US: u64 = 700_000;

#[derive(Default)]
struct Audit {
    /// How often each kind of claim was checked.
    kinds: BTreeMap<String, u64>,
    failures: Vec<String>,
    /// The run that is being played, and its detour.
    origin: String,
    /// How many messages of each likeness were sent.
    alike: BTreeMap<String, u64>,
}

impl Audit {
    fn of(seed: u64, runs: u64) -> Self {
        let mut audit = Self::default();
        for (name, world) in detours::staged() {
            audit.origin = name.into();
            audit.check_all(&world, &mut Rng::new(0));
        }
        audit.origin = "a staged run".into();
        for run in question_runs::staged() {
            audit.inquire_into(&run, &mut Rng::new(0));
        }
        (0..runs).for_each(|nth| audit.play(seed, nth));
        audit
    }

    fn of_fates(seed: u64, runs: u64) -> Self {
        let mut audit = Self::default();
        for (name, run, end_us) in fate_runs::staged() {
            audit.origin = name.into();
            audit.follow_messages(&run, end_us);
            audit.alike.clear();
        }
        for nth in 0..runs {
            let outcome = Campaign { seed, runs, knobs: fate_runs::knobs(nth) }.explore(nth);
            audit.origin = format!("run {nth}");
            audit.follow_messages(&outcome.run, outcome.world.now_us());
        }
        audit
    }

    fn play(&mut self, seed: u64, nth: u64) {
        let knobs = if nth % 20 == 19 { Knobs::of_baseline() } else { Knobs::default() };
        let mut run = Campaign { seed, runs: nth + 1, knobs }.explore(nth).run;
        let mut name = format!("run {nth}");
        let rng = &mut Rng::new(!(nth ^ seed));
        if nth % 5 == 1 {
            let line = settings::any_line(rng);
            settings::switch_off(line, &mut run);
            name += &format!(" without {line:?}");
        } else if nth % 5 == 3 {
            settings::worsen_links(&mut run, rng);
            name += " with poor links";
        }
        self.origin.clone_from(&name);
        self.inquire_into(&run, &mut Rng::new(!nth));
        let rng = &mut Rng::new(nth);
        self.origin = format!("{name} with other faults");
        self.inquire_into(&detours::with_other_faults(&run, &mut Rng::new(nth ^ seed)), &mut Rng::new(!nth));
        let mut world = World::new(run.setup.clone());
        for timed in run.commands {
            while next_step(&mut world, timed.at_us) {
                self.visit(&name, &world, rng);
            }
            let _ = world.command(timed.command);
            self.visit(&name, &world, rng);
        }
    }

    fn visit(&mut self, name: &str, world: &World, rng: &mut Rng) {
        self.origin = name.into();
        if rng.percent(DIAGNOSED_PERCENT) {
            self.check_all(world, rng);
        } else if rng.percent(CHECKED_PERCENT) {
            self.check(world, &Diagnosis::default(), rng);
        }
        if !rng.percent(DETOUR_PERCENT) {
            return;
        }
        let mut world = world.clone();
        self.origin = format!("{name} with {:?}", detours::begin(&mut world, rng));
        let end_us = world.now_us() + rng.below(DETOUR_US);
        while next_step(&mut world, end_us) {
            self.check(&world, &Diagnosis::default(), rng);
        }
        self.check_all(&world, rng);
    }

    fn check_all(&mut self, world: &World, rng: &mut Rng) {
        let diagnosis = Diagnosis::of(world);
        self.check(world, &diagnosis, rng);
        for record in world.lineage().live() {
            let witness = Witness { world, cluster: record.cluster, seed: rng.next_u64() };
            let account = Account::diagnosed(world, record.cluster, &diagnosis);
            self.note("never silent".into(), witness.is_told_if_stuck(&diagnosis), world, &account);
            if diagnosis.is_stuck(record.cluster) {
                self.note("stuck".into(), witness.stays_stuck(), world, &account);
            }
            self.note("can win".into(), witness.chance_is_true(), world, &account);
        }
    }

    fn check(&mut self, world: &World, diagnosis: &Diagnosis, rng: &mut Rng) {
        let shown = world
            .lineage()
            .iter()
            .filter(|record| record.ended_us.is_none() || world.cluster(record.cluster).is_some());
        let mut accounts: Vec<Account> =
            shown.map(|record| Account::diagnosed(world, record.cluster, diagnosis)).collect();
        let headline = narration(world, diagnosis, None).expect("a cluster");
        accounts.extend(alarm(world, headline.cluster));
        if !accounts.contains(&headline) {
            accounts.push(headline);
        }
        for account in &accounts {
            let witness = Witness { world, cluster: account.cluster, seed: rng.next_u64() };
            self.note("recorded phase".into(), is_recorded(world, account), world, account);
            self.note(kind("Topic", &account.topic), witness.confirms_topic(&account.topic), world, account);
            for claim in &account.claims {
                if let Claim::Advice(faults) = claim
                    && !account.claims.contains(&Claim::Note(Note::Risk))
                {
                    let mut others = world.lineage().live().map(|record| witness.about(record.cluster));
                    let spares_others =
                        others.all(|other| other.is_safe_after(faults) || !other.is_safe_after(&[]));
                    self.note(
                        "safe advice".into(),
                        witness.is_safe_after(faults) && spares_others,
                        world,
                        account,
                    );
                }
                let kind =
                    if let Claim::Note(note) = claim { kind("Note", note) } else { kind("Claim", claim) };
                self.note(kind, witness.confirms(claim, &account.topic), world, account);
            }
        }
    }

    fn note(&mut self, kind: String, is_true: bool, world: &World, account: &Account) {
        if !is_true {
            let (topic, sentences) = (account.topic.words(NUMBERS), account.sentences(NUMBERS));
            let moment = format!("{} at {} µs, {}", account.cluster, world.now_us(), self.origin);
            self.failures
                .push(format!("{kind} fails: {topic} | {sentences} ({moment})\n{}", describe(world)));
        }
        *self.kinds.entry(kind).or_default() += 1;
    }

    fn assert_all_true(&self) {
        assert!(self.failures.is_empty(), "\n{}", self.failures.join("\n"));
    }
}

/// Plays until a named step begins, and returns `true`. If none does, it plays until `end_us`.
fn next_step(world: &mut World, end_us: u64) -> bool {
    let before = world.steps().count();
    while world.next_event_us().is_some_and(|due_us| due_us <= end_us) {
        world.step();
        if world.steps().count() > before {
            return true;
        }
    }
    world.run_until(end_us);
    false
}

/// Whether the steps have kept up with the phase. A node gives up a pre-vote without any observation, so that phase can end late.
fn is_recorded(world: &World, account: &Account) -> bool {
    let mut own = world.steps().iter().rev().filter(|step| step.cluster == account.cluster);
    let latest = own.find_map(|step| if let StepKind::Phase(phase) = step.kind { Some(phase) } else { None });
    latest.is_none_or(|phase| phase == account.phase || phase == Phase::PreVote)
}

/// One line for each node, for the message of a failure.
fn describe(world: &World) -> String {
    let mut text = format!(
        "  partition {:?}, cuts {:?}, {:?}\n",
        world.partition(),
        world.cut_links().collect::<Vec<_>>(),
        world.network()
    );
    text += &format!("  {:?}, {:?}\n", world.environment().links, world.environment().between_regions);
    text += &format!(
        "  disks {:?} {:?}, {:?}\n",
        world.environment().disk,
        world.environment().disks,
        world.load()
    );
    for server in world.servers() {
        let node = server.node_or_disk();
        let role = if server.is_up() { node.role().name() } else { "down" };
        let paused = if world.is_paused(node.id()) { " (paused)" } else { "" };
        let Configuration { members, quorum, stage, .. } = node.configuration();
        let log = format!("last {:?}, commit {}", node.log().last(), node.commit());
        let configuration = format!("{quorum} of {}, {}", NUMBERS.list(members), stage.name());
        text += &format!(
            "  {}: {role}{paused} in {:?}, term {}, {log}, {configuration}\n",
            node.id(),
            node.cluster(),
            node.at().term
        );
    }
    text
}

fn kind(of: &str, value: &impl Debug) -> String {
    format!("{of}::{}", first_word(&format!("{value:?}")))
}

fn first_word(text: &str) -> &str {
    text.split(|letter: char| !letter.is_alphanumeric()).next().unwrap()
}

/// All variants of these enums, from their source. So a new kind of claim is required here without being listed.
fn variants(source: &str, enums: &[&str]) -> Vec<String> {
    let mut kinds = Vec::new();
    for name in enums {
        let lines = source.lines().skip_while(|line| *line != format!("pub enum {name} {{"));
        let variants = lines
            .take_while(|line| *line != "}")
            .map(str::trim)
            .filter(|line| line.starts_with(char::is_uppercase));
        let known = kinds.len();
        kinds.extend(variants.map(|line| format!("{name}::{}", first_word(line))));
        assert!(kinds.len() > known, "{name} is not in the source");
    }
    kinds
}

fn all_kinds() -> Vec<String> {
    let source = concat!(
        include_str!("../../../src/claims.rs"),
        include_str!("../../../src/why/findings.rs"),
        include_str!("../../../src/why/cause/mod.rs")
    );
    let kinds = variants(
        source,
        &["Topic", "Claim", "Note", "Cause", "Finding", "Wait", "Recovery", "Trigger", "Verdict"],
    );
    assert!(kinds.len() > 50);
    kinds
}

#[test]
fn staged_runs_reach_what_random_runs_rarely_do() {
    let audit = Audit::of(1, 0);
    for kind in ["Claim::SlowSnapshot", "Wait::Split"] {
        assert!(audit.kinds.contains_key(kind), "{kind} is not among {:?}", audit.kinds.keys());
    }
}

#[test]
fn every_claim_is_true_in_random_runs() {
    let audit = Audit::of(soak::seed(1), soak::size(5, 100));
    println!("{} checks: {:?}", audit.kinds.values().sum::<u64>(), audit.kinds);
    audit.assert_all_true();
}

/// This test is not sampled, because a new kind of claim must not arrive without a run that checks it.
#[test]
#[ignore = "slow"]
fn every_claim_is_true_and_every_kind_occurs() {
    let audit = Audit::of(1, 100);
    audit.assert_all_true();
    let mut missing = all_kinds();
    missing.retain(|kind| kind != "Claim::Note" && !audit.kinds.contains_key(kind));
    assert!(missing.is_empty(), "these kinds never occurred: {missing:?}");
}

#[test]
fn every_fate_is_true_in_staged_runs() {
    let audit = Audit::of_fates(1, 0);
    audit.assert_all_true();
    for kind in [
        "Body::SnapshotTaken",
        "Comparison::EndedEpoch",
        "Comparison::RemovingEntry",
        "VoteRefusal::ChangedRule",
        "fate: held",
    ] {
        assert!(audit.kinds.contains_key(kind), "{kind} is not among {:?}", audit.kinds.keys());
    }
}

#[test]
#[ignore = "slow"]
fn every_fate_is_true_in_random_runs() {
    let audit = Audit::of_fates(soak::seed(1), soak::size(1, 100));
    println!("{} checks: {:?}", audit.kinds.values().sum::<u64>(), audit.kinds);
    audit.assert_all_true();
}

/// This test is not sampled, because a new kind of message or refusal must not arrive without a run that checks it.
#[test]
#[ignore = "slow"]
fn every_fate_is_true_and_every_kind_of_message_and_refusal_occurs() {
    let audit = Audit::of_fates(1, 80);
    audit.assert_all_true();
    let mut missing = fates::all_kinds();
    missing.retain(|kind| !audit.kinds.contains_key(kind));
    assert!(missing.is_empty(), "these kinds never occurred: {missing:?}");
}
