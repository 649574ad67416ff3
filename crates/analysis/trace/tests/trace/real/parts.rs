//! People rarely have the whole logs. A part of them never accuses a member that the whole logs show as healthy.

use std::collections::BTreeSet;

use recraft_soak as soak;
use recraft_trace::event::Node;
use recraft_trace::rules::{broken, check};
use recraft_trace::timeline::{Bar, Span, Status, Timeline};
use recraft_trace::{Reason, Source, Trace};

use super::faults::{Log, read};
use super::forms::clock;
use super::{logs_in, path};
use crate::story;

/// Others reach a server only a moment after its start.
const SLACK_US: u64 = 1_500_000;

/// The lines whose time of day is kept. A line without a time belongs to the line before it.
pub(super) fn cut(log: &Log, is_kept: &dyn Fn(&str) -> bool) -> Log {
    let mut time = "";
    let mut text = String::new();
    for line in log.text.lines() {
        time = clock(line).unwrap_or(time);
        if is_kept(time) {
            text += line;
        }
        text.push('\n');
    }
    Log { name: log.name.clone(), text }
}

/// Evenly spread seconds in which a server has written something.
fn moments(logs: &[Log]) -> Vec<&str> {
    let count = soak::size(2, 4) as usize;
    let times = logs.iter().flat_map(|log| log.text.lines().filter_map(clock));
    let seconds: BTreeSet<&str> = times.map(|time| &time[..8]).collect();
    let step = seconds.len().div_ceil(count + 1);
    seconds.into_iter().step_by(step).skip(1).collect()
}

/// The name and the id of a node. A part of the logs may know only one of them.
fn names(trace: &Trace, node: Node) -> Vec<&str> {
    let full = trace.full_name(node);
    full.strip_suffix(')')
        .and_then(|full| full.split_once(" ("))
        .map_or(vec![full], |(name, id)| vec![name, id])
}

/// Whether a node leads a new cluster while the old one goes on. For the old one, it really is missing.
fn has_seceded(trace: &Trace, node: Node) -> bool {
    let mut won = trace.elections().iter().filter(|it| it.leader.is_some_and(|(leader, _)| leader == node));
    won.any(|election| matches!(election.replaced, Some((_, Reason::LeftBehind))))
}

fn healthy_us(bar: &Bar, span: Span) -> u64 {
    let overlap_us =
        |other: Span| other.until_us.min(span.until_us).saturating_sub(other.from_us.max(span.from_us));
    let runs = bar.stretches.iter().filter(|it| matches!(it.status, Status::Leads | Status::Follows));
    let runs_us: u64 = runs.map(|stretch| overlap_us(stretch.span)).sum();
    // A member that asks for votes in vain runs, but is not healthy.
    let in_vain = bar.unanswered.iter().filter(|time| time.asks_for_votes);
    runs_us.saturating_sub(in_vain.map(|time| overlap_us(time.span)).sum())
}

#[derive(Default)]
struct Audit {
    /// How many accusations were compared with the whole logs.
    compared: usize,
    faults: Vec<String>,
}

impl Audit {
    fn run(&mut self, name: &str, logs: &[Log]) {
        let whole = read(logs);
        for (index, log) in logs.iter().enumerate() {
            let mut others = logs.to_vec();
            others.remove(index);
            self.part(&format!("{name} without {}", log.name), &whole, &others);
            self.part(&format!("{name}, only {}", log.name), &whole, std::slice::from_ref(log));
        }
        for (turn, moment) in moments(logs).into_iter().enumerate() {
            for (side, keeps_end) in [("from", true), ("until", false)] {
                let is_kept = |time: &str| (time >= moment) == keeps_end;
                let all: Vec<Log> = logs.iter().map(|log| cut(log, &is_kept)).collect();
                self.part(&format!("{name} {side} {moment}"), &whole, &all);
                let index = turn % logs.len();
                let mut one = logs.to_vec();
                one[index] = all[index].clone();
                self.part(&format!("{name}, {} {side} {moment}", logs[index].name), &whole, &one);
            }
        }
    }

    fn part(&mut self, title: &str, whole: &Trace, logs: &[Log]) {
        let sources: Vec<Source<'_>> =
            logs.iter().map(|log| Source { name: &log.name, text: &log.text }).collect();
        // A short part can lack any line about Raft.
        let Ok(part) = story::open(&sources) else { return };
        self.faults.extend(broken(&check(&part)).map(|broken| format!("{title}: {}", broken.what)));
        for timeline in &part.timelines {
            let cluster = timeline.cluster.map(|cluster| part.cluster(cluster));
            let is_same = |other: &&Timeline| other.cluster.map(|it| whole.cluster(it)) == cluster;
            let Some(known) = whole.timelines.iter().find(is_same) else { continue };
            for bar in &timeline.bars {
                let id = *names(&part, bar.node).last().unwrap();
                if let Some(known) = known.bars.iter().find(|other| names(whole, other.node).contains(&id))
                    && !has_seceded(whole, known.node)
                {
                    self.compare(&format!("{title}: {id}"), bar, known);
                }
            }
        }
    }

    fn compare(&mut self, title: &str, bar: &Bar, known: &Bar) {
        for stretch in bar.stretches.iter().filter(|stretch| stretch.status.is_missing()) {
            self.compared += 1;
            let healthy_us = healthy_us(known, stretch.span);
            if healthy_us > SLACK_US {
                self.faults.push(format!(
                    "{title} is {:?}, but healthy for {} ms",
                    stretch.status,
                    healthy_us / 1_000
                ));
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_part_of_the_logs_accuses_no_healthy_member() {
    let mut audit = Audit::default();
    for kind in ["logs", "timelines"] {
        let folders = std::fs::read_dir(path(kind, "")).unwrap();
        let names: BTreeSet<String> =
            folders.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
        for name in names.iter().step_by(soak::step(4)) {
            audit.run(name, &logs_in(kind, name));
        }
    }
    assert!(audit.faults.is_empty(), "{}", audit.faults.join("\n"));
    let least = if soak::is_on() { 1_000 } else { 100 };
    assert!(audit.compared > least, "only {} accusations were compared", audit.compared);
}

/// A rare case that the sample above leaves out. The member without a log can have led the quiet ones.
#[test]
fn quiet_members_are_not_accused_after_the_log_of_another_has_ended() {
    let mut logs = logs_in("timelines", "nomad-1.11");
    let whole = read(&logs);
    let log = logs.iter_mut().find(|log| log.name == "m2.log").unwrap();
    *log = cut(log, &|time| time < "14:18:15");
    let mut audit = Audit::default();
    audit.part("m2.log until 14:18:15", &whole, &logs);
    assert_eq!(audit.faults, [""; 0]);
}
