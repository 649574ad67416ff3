//! What can vary in an experiment: a setting, the victim or the moment. Each offer adds a block `vary` to the text.

use std::ops::Range;

use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_script::model::{Instruction, Order, Scenario};
use recraft_script::source::{Outline, is_empty};
use recraft_script::write::{self, quoted};
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, Region};
use recraft_telling::words::environment::span;
use recraft_words::t;

use crate::form::Lines;
use crate::sizes::{Sizes, sizes};
use crate::{Design, Offer};

/// A block, and the lines that it replaces.
struct Proposal {
    title: &'static str,
    replaces: Range<usize>,
    /// The label and the lines of each case.
    cases: Vec<(String, String)>,
    /// The shortest time to measure, in microseconds. In less, the slowest case would seem not to recover.
    needs_us: u64,
}

fn proposal(title: &'static str, replaces: Range<usize>, cases: &[(&str, &str)]) -> Proposal {
    let cases = cases.iter().map(|&(label, lines)| (label.to_owned(), lines.to_owned())).collect();
    Proposal { title, replaces, cases, needs_us: 0 }
}

/// Cases that differ in a range of milliseconds, which follows these words.
fn times(title: &'static str, replaces: Range<usize>, words: &str, ranges: &[[u64; 2]]) -> Proposal {
    let case = |&[least, most]: &[u64; 2]| {
        let delay = Delay { min_us: least * 1_000, max_us: most * 1_000 };
        let written = if least == most { write::time(delay.min_us) } else { write::delay(delay) };
        (if least == 0 { format!("0–{most} ms") } else { span(delay) }, format!("{words} {written}"))
    };
    Proposal { title, replaces, cases: ranges.iter().map(case).collect(), needs_us: 0 }
}

/// The offers that have at most `room` cases.
pub(crate) fn offers(lines: &Lines<'_>, scenario: &Scenario, design: &Design, room: usize) -> Vec<Offer> {
    let reader = Reader { lines, scenario };
    let mut proposals: Vec<Proposal> =
        [reader.victim(), reader.region(), reader.moment()].into_iter().flatten().collect();
    proposals.extend(reader.slow_disks());
    proposals.extend(reader.means());
    proposals.extend(reader.settings());
    let fits = |proposal: &Proposal| {
        proposal.cases.len() <= room && !design.varied.iter().any(|title| title == proposal.title)
    };
    let offer = |lines: &Lines<'_>, Proposal { title, replaces, cases, needs_us }| {
        let case = |(label, lines): &(String, String)| {
            format!("  case {} {}", quoted(label), lines.replace('\n', "\n    "))
        };
        let mut block = vec![format!("vary {}", quoted(title))];
        block.extend(cases.iter().map(|one| case(one).trim_end().to_owned()).chain(["end".to_owned()]));
        let text = lines.with(replaces, &block);
        let longer = || Lines { outline: &Outline::of(&text).ok()? }.with_window(needs_us);
        Offer {
            label: title.to_owned(),
            text: (design.within_us < needs_us).then(longer).flatten().unwrap_or(text),
        }
    };
    let mut offers = Vec::new();
    if let Some(Sizes { lines, place, cases }) = reader.sizes() {
        let proposal =
            Proposal { title: t!("Number of nodes"), replaces: place..place + 1, cases, needs_us: 0 };
        if fits(&proposal) {
            offers.push(offer(&Lines { outline: &Outline { lines, blocks: Vec::new() } }, proposal));
        }
    }
    offers.extend(proposals.into_iter().filter(fits).map(|proposal| offer(lines, proposal)));
    offers
}

/// What can happen after the last line.
pub(crate) fn faults(lines: &Lines<'_>, scenario: &Scenario) -> Vec<Offer> {
    let reader = Reader { lines, scenario };
    let (leader, end) = (reader.leader(), lines.all().len());
    let follower = reader.follower();
    let mut faults = vec![
        (t!("The leader crashes").to_owned(), format!("crash {leader}")),
        (t!("A follower crashes").to_owned(), format!("crash {follower}")),
        (t!("The leader is cut off").to_owned(), format!("cut off {leader}")),
        (t!("The leader's disk becomes slow").to_owned(), format!("set {leader} disk 200ms")),
        (t!("A follower's disk becomes slow").to_owned(), format!("set {follower} disk 200ms")),
        (t!("One link of the leader fails").to_owned(), format!("cut {follower} <-> {leader}")),
        (t!("Time passes").to_owned(), "after 100ms to 200ms".to_owned()),
        (t!("The network heals").to_owned(), "heal".to_owned()),
    ];
    let fails =
        |Region { name, .. }: &Region| (t!("The region {name} fails", name), format!("crash region {name}"));
    faults.extend(reader.regions().into_iter().map(fails));
    faults
        .into_iter()
        .map(|(label, line)| Offer { label, text: format!("{}{line}\n", lines.with(end..end, &[])) })
        .collect()
}

/// The words for the node in a line such as `set n1 disk 200ms`.
fn owner_of_disk(line: &str) -> Option<&str> {
    Some(line.strip_prefix("set ")?.split_once(" disk ")?.0)
}

struct Reader<'a> {
    lines: &'a Lines<'a>,
    scenario: &'a Scenario,
}

impl Reader<'_> {
    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.scenario.steps.iter().filter_map(|step| match &step.instruction {
            Instruction::Do { order: Order::Plain(command), .. } => Some(command),
            _ => None,
        })
    }

    fn regions(&self) -> Vec<&Region> {
        let mut all: Vec<&Region> = Vec::new();
        for command in self.commands() {
            let Command::SetEnvironment { change: Change::Regions { regions } } = command else { continue };
            all.retain(|old| !regions.is_empty() && regions.iter().all(|new| new.name != old.name));
            all.extend(regions);
        }
        all
    }

    fn members(&self) -> NodeSet {
        self.scenario.setup.clusters.iter().fold(NodeSet::new(), |all, cluster| all.union(&cluster.members))
    }

    /// The leader that a line `until n1 leads` has fixed.
    fn first_leader(&self) -> Option<NodeId> {
        let number = |line: &str| line.strip_prefix("until n")?.strip_suffix(" leads")?.parse().ok();
        self.lines.outside().find_map(|(_, line)| number(line)).map(NodeId)
    }

    /// The words for the leader. Across a split or a merge, its cluster has no lasting name.
    fn leader(&self) -> String {
        match (
            self.first_leader().filter(|_| self.scenario.makes_clusters()),
            self.scenario.setup.clusters.first(),
        ) {
            (Some(leader), _) => leader.to_string(),
            (None, Some(cluster)) => format!("the leader of {}", cluster.cluster),
            (None, None) => "n1".into(),
        }
    }

    /// The only cluster, if it keeps its name and its nodes. Words that name it fit each number of nodes.
    fn only_cluster(&self) -> Option<ClusterId> {
        let setup = &self.scenario.setup;
        match &setup.clusters[..] {
            [only] if setup.spares.is_empty() && !self.scenario.makes_clusters() => Some(only.cluster),
            _ => None,
        }
    }

    /// The words for any follower.
    fn follower(&self) -> String {
        match self.only_cluster() {
            Some(cluster) => format!("any node of {cluster} except {}", self.leader()),
            None => format!("any of {} except {}", write::set(&self.members()), self.leader()),
        }
    }

    fn sizes(&self) -> Option<Sizes> {
        self.only_cluster()?;
        sizes(self.lines, &self.regions(), self.first_leader())
    }

    /// The lines after `measure`, outside all blocks.
    fn measured(&self) -> impl DoubleEndedIterator<Item = (usize, &str)> {
        let measure = self.lines.find("measure ").map_or(usize::MAX, |(place, _)| place);
        self.lines.outside().filter(move |(place, _)| *place > measure)
    }

    /// The empty range after the last line of the setup. Settings there replace those before them.
    fn after_setup(&self) -> Range<usize> {
        const SETUP: [&str; 15] = [
            "recraft",
            "title",
            "about",
            "seed",
            "seeds",
            "edition",
            "nodes",
            "cluster",
            "spares",
            "set",
            "region",
            "regions",
            "data",
            "manager",
            "published",
        ];
        let is_step = |line: &String| {
            let line = if line.trim().starts_with("case") {
                line.rsplit('"').next().unwrap_or_default()
            } else {
                line
            };
            let first = line.split_whitespace().next().unwrap_or_default();
            !is_empty(line)
                && !SETUP.contains(&first)
                && !["vary", "end"].contains(&first)
                && !line.contains(" starts ")
        };
        let place = self.lines.all().iter().position(is_step).unwrap_or(0);
        let place = self.lines.block_at(place).map_or(place, |block| block.start);
        place..place
    }

    fn settings(&self) -> Vec<Proposal> {
        let at = || self.after_setup();
        let timeouts = [[150, 300], [300, 600], [500, 1_000], [1_000, 2_000]];
        let switches = [
            (t!(in "extensions": "neither"), "set pre-vote off, check quorum off"),
            ("Pre-Vote", "set pre-vote on, check quorum off"),
            ("CheckQuorum", "set pre-vote off, check quorum on"),
            (t!(in "extensions": "both"), "set pre-vote on, check quorum on"),
        ];
        let programs =
            [(t!("as here"), ""), (t!("like etcd"), "set like etcd"), (t!("like TiKV"), "set like TiKV")];
        let reads = [
            (t!("through the log"), "set reads through the log"),
            ("ReadIndex", "set reads by read index"),
            (t!("with a lease"), "set reads by lease"),
        ];
        let mut all = vec![
            Proposal {
                needs_us: 5_000_000,
                ..times(t!("Election timeout"), at(), "set election timeout", &timeouts)
            },
            proposal(t!("Pre-Vote and CheckQuorum"), at(), &switches),
            times(t!("Latency"), at(), "set latency", &[[1, 2], [10, 20], [30, 40], [60, 70]]),
            times(t!("All disks"), at(), "set disk", &[[1, 2], [5, 10], [20, 40], [50, 100]]),
            times(
                t!("Patience of clients"),
                at(),
                "set patience",
                &[[100; 2], [200; 2], [400; 2], [1_000; 2]],
            ),
            proposal(
                t!("Message loss"),
                at(),
                &[
                    ("0 %", "set loss 0%"),
                    ("1 %", "set loss 1%"),
                    ("5 %", "set loss 5%"),
                    ("20 %", "set loss 20%"),
                ],
            ),
            proposal(t!("Reads"), at(), &reads),
            Proposal { needs_us: 30_000_000, ..proposal(t!("Settings of real programs"), at(), &programs) },
        ];
        let changes = |step: &recraft_script::model::Step| {
            matches!(step.instruction, Instruction::Do { order: Order::Change { learners: false, .. }, .. })
        };
        if self.scenario.steps.iter().any(changes) {
            let schemes =
                [("ReCraft", "set membership recraft"), (t!("joint consensus"), "set membership joint")];
            all.insert(0, proposal(t!("Membership change"), at(), &schemes));
        }
        if self.scenario.makes_clusters() {
            let ways = [
                (t!("by timer"), "set first election by timer"),
                (t!("at once"), "set first election at once"),
            ];
            all.insert(0, proposal(t!("First election"), at(), &ways));
        }
        let places = self
            .regions()
            .into_iter()
            .map(|Region { name, .. }| (name.clone(), format!("set clients in {name}")));
        let cases: Vec<_> = places.collect();
        if cases.len() > 1 {
            all.insert(
                1,
                Proposal { title: t!("Where the clients are"), replaces: at(), cases, needs_us: 0 },
            );
        }
        all
    }

    /// Who is hit by the last line that names a victim.
    fn victim(&self) -> Option<Proposal> {
        let is_victim = |line: &str| {
            let names = ["crash ", "pause ", "cut off ", "let "].iter().any(|verb| line.starts_with(verb));
            names
                && !line.starts_with("crash region")
                && !line.ends_with("manager")
                && !line.contains(" victim")
                || line.starts_with("let victim")
        };
        let (place, line) = self.measured().rfind(|(_, line)| is_victim(line))?;
        let is_name = line.starts_with("let ");
        let verb = if is_name {
            line.split_inclusive(" be ").next()?
        } else if line.starts_with("cut") {
            "cut off "
        } else {
            line.split_inclusive(' ').next()?
        };
        let (leader, members) = (self.leader(), self.members());
        let mut cases = vec![(t!("the leader").to_owned(), leader.clone())];
        let parts = self.commands().find_map(|command| match command {
            Command::Split { into, .. } | Command::ManagedSplit { into, .. } => {
                Some(into.iter().map(|part| &part.members).collect())
            }
            _ => None,
        });
        let parts: Vec<&NodeSet> = parts
            .unwrap_or_else(|| self.scenario.setup.clusters.iter().map(|cluster| &cluster.members).collect());
        let follower = |nodes: &NodeSet| format!("any of {} except {leader}", write::set(nodes));
        match parts
            .iter()
            .find(|part| parts.len() > 1 && self.first_leader().is_some_and(|leader| part.contains(leader)))
        {
            Some(own) => cases.extend([
                (t!("a follower in the leader's part").to_owned(), follower(own)),
                (
                    t!("a node in another part").to_owned(),
                    format!("any of {}", write::set(&members.without(own))),
                ),
            ]),
            None => cases.push((t!("a follower").to_owned(), self.follower())),
        }
        // A link has one node at each end.
        if !is_name || self.measured().all(|(_, line)| !line.contains("->") && !line.ends_with("times out")) {
            let everyone = members.union(&self.scenario.setup.spares);
            let two = match self.only_cluster() {
                Some(cluster) => format!("2 nodes of {cluster}"),
                None => format!("2 of {}", write::set(&everyone)),
            };
            cases.push((t!("any two nodes").to_owned(), two));
            cases.insert(0, (t!("no node").to_owned(), "nobody".into()));
        }
        let cases = cases.into_iter().map(|(label, who)| (label, format!("{verb}{who}"))).collect();
        Some(Proposal { title: t!("Which node fails"), replaces: place..place + 1, cases, needs_us: 0 })
    }

    fn region(&self) -> Option<Proposal> {
        let mut crashes = self.measured().filter(|(_, line)| line.starts_with("crash region"));
        let replaces = match crashes.next_back() {
            Some((place, _)) if self.measured().all(|(_, line)| !line.starts_with("restart region")) => {
                place..place + 1
            }
            _ => return None,
        };
        let cases = self
            .regions()
            .into_iter()
            .map(|Region { name, .. }| (name.clone(), format!("crash region {name}")));
        Some(Proposal { title: t!("Which region fails"), replaces, cases: cases.collect(), needs_us: 0 })
    }

    /// How long after the first command the second one comes.
    fn moment(&self) -> Option<Proposal> {
        let waits = |line: &str| ["after ", "wait ", "until "].iter().any(|word| line.starts_with(word));
        let is_command = |line: &str| {
            !waits(line) && !["let ", "seeds ", "repeat "].iter().any(|word| line.starts_with(word))
        };
        let (first, _) = self.measured().find(|(_, line)| is_command(line))?;
        let later =
            self.lines.all().iter().enumerate().skip(first + 1).map(|(place, line)| (place, line.trim()));
        let (second, _) = later.into_iter().find(|(_, line)| !is_empty(line) && !waits(line))?;
        Some(times(
            t!("When the second command comes"),
            first + 1..second,
            "after",
            &[[0, 20], [20, 50], [50, 100], [100, 300]],
        ))
    }

    /// How slow the disk of one node is. If no line names such a node, it is the leader or a follower.
    fn slow_disks(&self) -> Vec<Proposal> {
        let speeds = |title, replaces, who: &str| {
            times(title, replaces, &format!("set {who} disk"), &[[10; 2], [50; 2], [100; 2], [500; 2]])
        };
        let with_heartbeats = |title, replaces, who: &str| {
            let mut proposal = speeds(title, replaces, who);
            let skipping = format!("set {who} disk 500ms, heartbeats skip the disk on");
            proposal.cases.push((t!("500 ms, and heartbeats skip the disk").into(), skipping));
            proposal
        };
        if let Some((place, who)) =
            self.measured().find_map(|(place, line)| Some((place, owner_of_disk(line)?)))
        {
            return vec![with_heartbeats(t!("One slow disk"), place..place + 1, who)];
        }
        let Some((measure, _)) = self.lines.find("measure ") else { return Vec::new() };
        let first = measure + 1..measure + 1;
        let mut of_follower = speeds(t!("A follower's disk"), first.clone(), &self.follower());
        of_follower.cases.insert(0, (t!("like the others").into(), String::new()));
        if self.lines.outline.blocks.iter().any(|block| block.title == t!("One slow disk")) {
            return vec![of_follower];
        }
        vec![with_heartbeats(t!("The leader's disk"), first, &self.leader()), of_follower]
    }

    /// ReCraft against the manager.
    fn means(&self) -> Option<Proposal> {
        let managed = |line: &str| match line.split_once(' ')? {
            ("split", _) => Some(format!("stop and {line}")),
            ("merge", _) => Some(format!("stop and {}", line.replacen(" with ", " and ", 1))),
            _ => None,
        };
        let (place, line, managed) =
            self.measured().find_map(|(place, line)| Some((place, line, managed(line)?)))?;
        Some(proposal(
            t!("ReCraft or a manager"),
            place..place + 1,
            &[("ReCraft", line), (t!("a manager"), &managed)],
        ))
    }
}
