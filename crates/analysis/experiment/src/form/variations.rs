//! What can vary in an experiment: a setting, the victim or the moment. Each offer adds a block `vary` to the text.

use std::ops::Range;

use recraft_explain::words::environment::span;
use recraft_i18n::t;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::NodeSet;
use recraft_scenario::model::{Instruction, Order, Pool, Scenario, Who};
use recraft_scenario::source::{Outline, Source, SourceLine, SpanKind, Statement};
use recraft_scenario::write::{self, quoted};
use recraft_sim::command::Command;
use recraft_sim::environment::Region;
use recraft_sim::setup::LONGEST_US;
use recraft_trace::System;

use crate::Design;
use crate::program::{self, Pace};
use crate::roles::VICTIM;

use super::labels::{pace_label, pre_vote_flag};
use super::sizes::AnySize;
use super::story::Story;
use super::{Offer, measure_line, with_window};

/// A block that is not in the text yet.
struct NewBlock {
    title: &'static str,
    /// The lines in whose place it comes. With an empty range, all lines stay.
    replaces: Range<usize>,
    cases: Vec<NewCase>,
    /// The shortest time to measure, in microseconds. In less, the slowest case would seem not to recover.
    window_us_min: u64,
}

pub(super) struct NewCase {
    label: String,
    /// Line breaks separate its lines. Empty if the case changes nothing.
    lines: String,
}

pub(super) fn case(label: impl Into<String>, lines: impl Into<String>) -> NewCase {
    NewCase { label: label.into(), lines: lines.into() }
}

/// Cases that differ in a range of milliseconds, which follows these words.
fn timed_cases(words: &str, ranges_ms: &[Range<u64>]) -> Vec<NewCase> {
    let timed = |ms: &Range<u64>| {
        let delay = Delay { min_us: ms.start * 1_000, max_us: ms.end * 1_000 };
        let label = if ms.start == 0 { format!("0–{} ms", ms.end) } else { span(delay) };
        let written = if ms.is_empty() { write::time(delay.min_us) } else { write::delay(delay) };
        case(label, format!("{words} {written}"))
    };
    ranges_ms.iter().map(timed).collect()
}

/// Cases that differ in an exact number of milliseconds, which follows these words.
fn exactly_timed_cases(words: &str, times_ms: [u64; 4]) -> Vec<NewCase> {
    timed_cases(words, &times_ms.map(|ms| ms..ms))
}

/// A case for each region, whose name follows these words.
fn region_cases(story: &Story<'_>, words: &str) -> Vec<NewCase> {
    story.regions().into_iter().map(|Region { name, .. }| case(name, format!("{words} {name}"))).collect()
}

impl NewBlock {
    /// A block before the line that has this place.
    const fn before(place: usize, title: &'static str, cases: Vec<NewCase>) -> Self {
        Self { title, replaces: place..place, cases, window_us_min: 0 }
    }

    /// A block in the place of this line.
    const fn instead_of(place: usize, title: &'static str, cases: Vec<NewCase>) -> Self {
        Self { title, replaces: place..place + 1, cases, window_us_min: 0 }
    }

    const fn measured_for_at_least(mut self, us: u64) -> Self {
        self.window_us_min = us;
        self
    }

    /// Puts a case that changes nothing before the others, and leaves out those that say the same.
    fn begin_unchanged(&mut self, story: &Story<'_>) {
        let mut cases = std::mem::take(&mut self.cases);
        cases.retain(|case| !self.changes_nothing(case, story));
        let present: Vec<&str> =
            story.source.lines[self.replaces.clone()].iter().map(|line| line.text.trim()).collect();
        cases.insert(0, case(t!("unchanged"), present.join("\n")));
        self.cases = cases;
    }

    fn changes_nothing(&self, case: &NewCase, story: &Story<'_>) -> bool {
        let text = story.source.text_with(self.replaces.clone(), std::slice::from_ref(&case.lines));
        let first = Outline::of(&text).ok().and_then(|outline| outline.scenario(0, None).ok());
        first.is_some_and(|first| play_alike(&first, story.scenario))
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = vec![format!("vary {}", quoted(self.title))];
        for case in &self.cases {
            let line = format!("  case {} {}", quoted(&case.label), case.lines.replace('\n', "\n    "));
            lines.push(line.trim_end().to_owned());
        }
        lines.push("end".to_owned());
        lines
    }

    /// The offer to add it to this text. `None` if it would be inside a `repeat`, where `vary` is an error.
    fn offer(&self, source: &Source, design: &Design) -> Option<Offer> {
        let mut text = source.text_with(self.replaces.clone(), &self.lines());
        let outline = Outline::of(&text).ok()?;
        if outline.blocks.len() == source.blocks.len() {
            return None;
        }
        if design.within_us < self.window_us_min
            && let Some(longer) = with_window(&Source::of(&outline), self.window_us_min)
        {
            text = longer;
        }
        Some(Offer { label: self.title.to_owned(), text })
    }
}

fn play_alike(one: &Scenario, other: &Scenario) -> bool {
    let [own, others] = [one, other].map(|scenario| scenario.steps.iter().map(|step| &step.instruction));
    one.setup == other.setup && own.eq(others)
}

/// For a real cluster, the heartbeat changes with the timeout, and the labels are the settings of its program.
fn timeouts(story: &Story<'_>) -> NewBlock {
    const WINDOW_US_MIN: u64 = 5_000_000;
    let block = |cases| NewBlock::before(story.after_setup(), t!("Election timeout"), cases);
    if !story.has_real_outages() {
        let cases = timed_cases("set election timeout", &[150..300, 300..600, 500..1_000, 1_000..2_000]);
        return block(cases).measured_for_at_least(WINDOW_US_MIN);
    }
    let system = program::system(story.scenario);
    let mut cases = Vec::new();
    let mut window_us = WINDOW_US_MIN;
    for pace in Pace::of(story.scenario).alternatives(system) {
        let lines = format!(
            "set election timeout {}\nset heartbeat {}",
            write::delay(pace.election),
            write::time(pace.heartbeat_us)
        );
        cases.push(case(pace_label(pace, system), lines));
        window_us = window_us.max(2 * pace.election.max_us);
    }
    block(cases).measured_for_at_least(window_us.min(LONGEST_US))
}

/// A known program gets only the switches that the lab knows of it. etcd has one for Pre-Vote, and none for CheckQuorum.
fn extensions(story: &Story<'_>) -> Option<NewBlock> {
    let place = story.after_setup();
    match program::system(story.scenario) {
        None => {
            let cases = vec![
                case(t!(in "extensions": "neither"), "set pre-vote off, check quorum off"),
                case("Pre-Vote", "set pre-vote on, check quorum off"),
                case("CheckQuorum", "set pre-vote off, check quorum on"),
                case(t!(in "extensions": "both"), "set pre-vote on, check quorum on"),
            ];
            Some(NewBlock::before(place, t!("Pre-Vote and CheckQuorum"), cases))
        }
        Some(System::Etcd) => {
            let cases = vec![
                case(pre_vote_flag(false), "set pre-vote off"),
                case(pre_vote_flag(true), "set pre-vote on"),
            ];
            Some(NewBlock::before(place, "Pre-Vote", cases))
        }
        Some(_) => None,
    }
}

/// The comparison with which an experiment opens: ReCraft against a manager, or else several election timeouts. Its first case
/// changes nothing, so the run that the user has seen is still there.
pub(super) fn first_comparison(story: &Story<'_>, design: &Design) -> Option<Offer> {
    let mut block = manager(story).unwrap_or_else(|| timeouts(story));
    match block.cases.iter().position(|case| block.changes_nothing(case, story)) {
        Some(index) => block.cases[..=index].rotate_right(1),
        None => block.begin_unchanged(story),
    }
    block.offer(story.source, design)
}

/// The offers that have at most `cases_max` cases, and whose block the experiment does not have yet.
pub(super) fn offers(story: &Story<'_>, design: &Design, cases_max: usize) -> Vec<Offer> {
    let fits = |block: &NewBlock| {
        block.cases.len() <= cases_max && !design.varied.iter().any(|title| title == block.title)
    };
    let mut offers = Vec::new();
    // This is the only offer that also changes other lines.
    if let Some(AnySize { source, place, cases }) = AnySize::of(story) {
        let block = NewBlock::instead_of(place, t!("Number of nodes"), cases);
        if fits(&block) {
            offers.extend(block.offer(&source, design));
        }
    }
    let mut blocks = Vec::new();
    blocks.extend(victim(story));
    blocks.extend(failing_region(story));
    blocks.extend(moment(story));
    blocks.extend(slow_disks(story));
    blocks.extend(manager(story));
    blocks.extend(settings(story));
    if story.has_real_outages() {
        for block in &mut blocks {
            block.begin_unchanged(story);
        }
        blocks.retain(|block| block.cases.len() > 1);
    }
    offers.extend(blocks.into_iter().filter(fits).filter_map(|block| block.offer(story.source, design)));
    offers
}

/// The settings that always make sense, after those that fit this experiment.
fn settings(story: &Story<'_>) -> Vec<NewBlock> {
    let place = story.after_setup();
    let block = |title, cases| NewBlock::before(place, title, cases);
    let mut blocks = Vec::new();
    if story.scenario.makes_clusters() {
        let ways = vec![
            case(t!("by timer"), "set first election by timer"),
            case(t!("at once"), "set first election at once"),
        ];
        blocks.push(block(t!("First election"), ways));
    }
    if story
        .orders()
        .any(|order| matches!(order, Order::Change { learners: false, .. } | Order::Promote { .. }))
    {
        let schemes = vec![
            case("ReCraft", "set membership recraft"),
            case(t!("joint consensus"), "set membership joint"),
        ];
        blocks.push(block(t!("Membership change"), schemes));
    }
    let losses = [0, 1, 5, 20].map(|percent| case(format!("{percent} %"), format!("set loss {percent}%")));
    let reads = vec![
        case(t!("through the log"), "set reads through the log"),
        case("ReadIndex", "set reads by read index"),
        case(t!("with a lease"), "set reads by lease"),
    ];
    let programs = vec![
        case(t!("as here"), ""),
        case(t!("like etcd"), "set like etcd"),
        case(t!("like TiKV"), "set like TiKV"),
    ];
    blocks.push(timeouts(story));
    blocks.extend(extensions(story));
    blocks.extend([
        block(t!("Latency"), timed_cases("set latency", &[1..2, 10..20, 30..40, 60..70])),
        block(t!("All disks"), timed_cases("set disk", &[1..2, 5..10, 20..40, 50..100])),
    ]);
    if story.has_real_outages()
        && let Some((measure, _)) = measure_line(story.source)
    {
        // These runs have no clients. With an earlier loss, the leader of the log could lose its first election.
        blocks.push(NewBlock::before(measure, t!("Message loss"), losses.into_iter().skip(1).collect()));
    } else {
        blocks.extend([
            block(t!("Client timeout"), exactly_timed_cases("set patience", [100, 200, 400, 1_000])),
            block(t!("Message loss"), losses.into()),
            block(t!("Reads"), reads),
        ]);
    }
    // One program cannot have all the settings of another one.
    if program::system(story.scenario).is_none() {
        blocks.push(block(t!("Settings of real programs"), programs).measured_for_at_least(30_000_000));
    }
    let regions = region_cases(story, "set clients in");
    if regions.len() > 1 {
        blocks.insert(1, block(t!("Where the clients are"), regions));
    }
    blocks
}

/// Who is hit by the last line that chooses a victim.
fn victim(story: &Story<'_>) -> Option<NewBlock> {
    let (place, line) = story.measured().rfind(|(_, line)| chooses_victim(line))?;
    let statement = line.span(&SpanKind::Statement, 0)?;
    let nodes = line.span(&SpanKind::Nodes, 0)?;
    let verb = &line.text[statement.start..nodes.start];
    let hits = |label: &str, who: &str| case(label, format!("{verb}{who}"));

    let members = story.members();
    let mut cases = vec![hits(t!("the leader"), &story.leader())];
    match part_of_leader(story) {
        Some(part) => cases.extend([
            hits(t!("a follower in the leader's part"), &story.follower_among(part)),
            hits(t!("a node in another part"), &format!("any of {}", write::set(&members.without(part)))),
        ]),
        None => cases.push(hits(t!("a follower"), &story.follower())),
    }
    // Other lines can use a name where the language allows only one node.
    let is_name = matches!(line.instructions(), [Instruction::Name { .. }]);
    let must_be_one = is_name && story.measured().any(|(_, line)| needs_single_node(line));
    if !must_be_one {
        let two = match story.only_cluster() {
            Some(cluster) => format!("2 nodes of {cluster}"),
            None => format!("2 of {}", write::set(&members.union(&story.scenario.setup.spares))),
        };
        cases.insert(0, hits(t!("no node"), "nobody"));
        cases.push(hits(t!("any two nodes"), &two));
    }
    Some(NewBlock::instead_of(place, t!("Which node fails"), cases))
}

/// In `let victim1 be n2` and `crash victim1`, the first line chooses the victim. The second one only uses it.
fn chooses_victim(line: &SourceLine) -> bool {
    let nodes = match (line.instructions(), line.order()) {
        ([Instruction::Name { name, .. }], _) if name.starts_with(VICTIM) => return true,
        ([Instruction::Name { nodes, .. }], _)
        | (_, Some(Order::Crash(nodes) | Order::Pause(nodes) | Order::Isolate { nodes, cut_off: true })) => {
            nodes
        }
        _ => return false,
    };
    !nodes.iter().any(depends_on_victim)
}

fn depends_on_victim(who: &Who) -> bool {
    match who {
        Who::Named(name) => name.starts_with(VICTIM),
        Who::Picked(pick) => {
            let is_among = matches!(&pick.of, Pool::These(nodes) if nodes.iter().any(depends_on_victim));
            is_among || pick.except.iter().any(depends_on_victim)
        }
        _ => false,
    }
}

/// A link has one node at each end, and one node times out.
fn needs_single_node(line: &SourceLine) -> bool {
    line.instructions().iter().any(|instruction| {
        matches!(
            instruction,
            Instruction::Do { order: Order::Links { .. } | Order::SetLink { .. } | Order::TimeOut(_), .. }
        )
    })
}

/// The nodes with which the first leader stays in a split, or else its cluster. `None` if there is no other part.
fn part_of_leader<'a>(story: &'a Story<'_>) -> Option<&'a NodeSet> {
    let split = story.orders().find_map(|order| match order {
        Order::Plain(Command::Split { into, .. } | Command::ManagedSplit { into, .. }) => Some(into),
        _ => None,
    });
    let parts: Vec<&NodeSet> = match split {
        Some(parts) => parts.iter().map(|part| &part.members).collect(),
        None => story.scenario.setup.clusters.iter().map(|cluster| &cluster.members).collect(),
    };
    if parts.len() < 2 {
        return None;
    }
    let leader = story.first_leader()?;
    parts.into_iter().find(|part| part.contains(leader))
}

/// Which region fails last. `None` if a region restarts, because that line would name the wrong one.
fn failing_region(story: &Story<'_>) -> Option<NewBlock> {
    let crashes = |line: &SourceLine| matches!(line.order(), Some(Order::Plain(Command::CrashRegion { .. })));
    let restarts =
        |line: &SourceLine| matches!(line.order(), Some(Order::Plain(Command::RestartRegion { .. })));
    if story.measured().any(|(_, line)| restarts(line)) {
        return None;
    }
    let (place, _) = story.measured().rfind(|(_, line)| crashes(line))?;
    Some(NewBlock::instead_of(place, t!("Which region fails"), region_cases(story, "crash region")))
}

/// How long after the first command the second one comes. The block replaces the waits between them.
///
/// `None` if the second command has its own wait, as in `after 1s crash n2`. The labels would name the wrong times.
fn moment(story: &Story<'_>) -> Option<NewBlock> {
    use Instruction::{After, AfterBetween, Name, Until};
    let waits =
        |line: &SourceLine| matches!(line.instructions(), [After(_) | AfterBetween(..) | Until { .. }]);
    let prepares = |line: &SourceLine| {
        matches!(line.instructions(), [Name { .. }])
            || matches!(line.statement, Some(Statement::Seeds(_) | Statement::Repeat(_)))
    };
    let (first, _) = story.measured().find(|(_, line)| !waits(line) && !prepares(line))?;
    let lines = &story.source.lines;
    let second = (first + 1..lines.len()).find(|&place| !lines[place].is_blank() && !waits(&lines[place]))?;
    if matches!(lines[second].instructions(), [After(_) | AfterBetween(..) | Until { .. }, _, ..]) {
        return None;
    }
    Some(NewBlock {
        title: t!("When the second command comes"),
        replaces: first + 1..second,
        cases: timed_cases("after", &[0..20, 20..50, 50..100, 100..300]),
        window_us_min: 0,
    })
}

/// How slow the disk of one node is. If no line names such a node, it is the leader or a follower.
fn slow_disks(story: &Story<'_>) -> Vec<NewBlock> {
    let speeds = |who: &str| exactly_timed_cases(&format!("set {who} disk"), [10, 50, 100, 500]);
    let speeds_and_heartbeats = |who: &str| {
        let mut cases = speeds(who);
        let skipping = format!("set {who} disk 500ms, heartbeats skip the disk on");
        cases.push(case(t!("500 ms, and heartbeats skip the disk"), skipping));
        cases
    };
    let slow_disk = story.measured().find(|(_, line)| matches!(line.order(), Some(Order::Disk { .. })));
    if let Some((place, line)) = slow_disk
        && let Some(who) = line.written(&SpanKind::Nodes)
    {
        return vec![NewBlock::instead_of(place, t!("One slow disk"), speeds_and_heartbeats(who))];
    }
    let Some((measure, _)) = measure_line(story.source) else { return Vec::new() };
    let mut blocks = Vec::new();
    if story.source.blocks.iter().all(|block| block.title != t!("One slow disk")) {
        blocks.push(NewBlock::before(
            measure + 1,
            t!("The leader's disk"),
            speeds_and_heartbeats(&story.leader()),
        ));
    }
    let mut cases = vec![case(t!("like the others"), "")];
    cases.extend(speeds(&story.follower()));
    blocks.push(NewBlock::before(measure + 1, t!("A follower's disk"), cases));
    blocks
}

/// The first split or merge, by ReCraft and by the manager.
fn manager(story: &Story<'_>) -> Option<NewBlock> {
    story.measured().find_map(|(place, line)| {
        let statement = line.span(&SpanKind::Statement, 0)?;
        let by_recraft = &line.text[statement.clone()];
        let by_manager = match line.order()? {
            Order::Plain(Command::Split { .. }) => format!("stop and {by_recraft}"),
            Order::Plain(Command::Merge { coordinator, .. }) => {
                let others = line.span(&SpanKind::Cluster, 1)?.start..statement.end;
                format!("stop and merge {coordinator} and {}", &line.text[others])
            }
            _ => return None,
        };
        let cases = vec![case("ReCraft", by_recraft), case(t!("a manager"), by_manager)];
        Some(NewBlock::instead_of(place, t!("ReCraft or a manager"), cases))
    })
}
