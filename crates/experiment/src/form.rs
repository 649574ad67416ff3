//! An experiment as sentences with fields, and the changes that make sense for it.
//!
//! The text stays the only state. A field is a part of it, and each offer is the whole text after its change. So the page
//! can show a form without knowing the language.

use std::ops::Range;

use recraft_script::source::{Block, CASES_MAX, Outline, RUNS_MAX, is_empty};
use recraft_script::write::{quoted, time};
use recraft_sim::code_of_record;
use recraft_words::{t, tn};

use crate::{Design, Experiment, variations};

/// Stands for a field in the words of a [`Sentence`].
pub const FIELD: char = '\u{fffc}';

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// The text of the experiment, to which the fields refer.
    pub text: String,
    pub design: Design,
    /// What happens, in its order.
    pub story: Vec<Sentence>,
    pub variations: Vec<Variation>,
    /// What else can vary.
    pub more: Vec<Offer>,
    /// What else can happen at the end.
    pub faults: Vec<Offer>,
    pub seeds: Vec<Offer>,
    pub windows: Vec<Offer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// In the reader's language, with a [`FIELD`] for each field.
    pub words: String,
    pub fields: Vec<Field>,
    /// The text without this line, if it can go.
    pub without: Option<String>,
}

/// A part of the text, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    pub from: usize,
    pub to: usize,
}

/// A block `vary`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    pub title: String,
    pub cases: Vec<VariedCase>,
    /// The text with only the first case, and without the block.
    pub without: String,
    /// The text with a copy of the last case, if there is room for one.
    pub longer: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VariedCase {
    /// Its label, between the quotation marks.
    pub label: Field,
    pub story: Vec<Sentence>,
    /// The text without this case, unless it is the only one.
    pub without: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub label: String,
    pub text: String,
}

/// The words for a line that begins like a pattern. Each `*` is a field. All languages keep the fields in this order.
fn wordings() -> Vec<(&'static str, String)> {
    let (a, b, c) = (FIELD, FIELD, FIELD);
    vec![
        ("nodes *", t!("The cluster has {a} nodes.", a)),
        ("cluster * of * with *", t!("{a} has the nodes {b}, with {c}.", a, b, c)),
        ("spares *", t!("Spare nodes: {a}.", a)),
        ("data * bytes", t!("The data has {a} bytes.", a)),
        ("region *", t!("Regions: {a}.", a)),
        ("set election timeout * to *", t!("The election timeout is {a} to {b}.", a, b)),
        ("set latency * to *", t!("Messages take {a} to {b}.", a, b)),
        ("set links between regions latency * to *", t!("Between regions, messages take {a} to {b}.", a, b)),
        ("set disk *", t!("A write to disk takes {a}.", a)),
        ("set * disk *", t!("On {a}, a write to disk takes {b}.", a, b)),
        ("set patience *", t!("Clients try again after {a}.", a)),
        ("set clients in *", t!("The clients are in {a}.", a)),
        ("set *", t!("Setting: {a}.", a)),
        ("* times out", t!("{a} times out.", a)),
        ("until * leads", t!("Wait until {a} leads.", a)),
        ("until * has a leader", t!("Wait until {a} has a leader.", a)),
        ("until *", t!("Wait until {a}.", a)),
        ("load * clients, pausing *", t!("{a} clients read and write, with a pause of {b}.", a, b)),
        ("after * to *", t!("Wait for {a} to {b}.", a, b)),
        ("after *", t!("Wait for {a}.", a)),
        ("wait *", t!("Wait for {a}.", a)),
        ("let * be *", t!("{a} is {b}.", a, b)),
        ("crash region *", t!("The region {a} fails.", a)),
        ("crash *", t!("Crash {a}.", a)),
        ("restart *", t!("Restart {a}.", a)),
        ("pause *", t!("Pause {a}.", a)),
        ("resume *", t!("Resume {a}.", a)),
        ("cut off *", t!("Cut {a} off.", a)),
        ("cut *", t!("Cut the link {a}.", a)),
        ("partition *", t!("Partition the network: {a}.", a)),
        ("heal", t!("Heal the network.").into()),
        ("split * into *", t!("Split {a} into {b}.", a, b)),
        ("merge * with *", t!("Merge {a} with {b}.", a, b)),
        ("stop and split * into *", t!("The manager splits {a} into {b}.", a, b)),
        ("stop and merge *", t!("The manager merges {a}.", a)),
        ("change members of *: *", t!("Change the members of {a}: {b}.", a, b)),
        ("add * to *", t!("Add {a} to {b}.", a, b)),
        ("repeat * times", t!("Repeat {a} times:", a)),
        ("end", t!("End of the repetition.").into()),
        ("*", a.to_string()),
    ]
}

/// The parts of a line that stand for the stars of a pattern.
fn captures(line: &str, pattern: &str) -> Option<Vec<Range<usize>>> {
    let mut parts = pattern.split('*').peekable();
    let mut at = line.len() - line.strip_prefix(parts.next()?)?.len();
    let mut found = Vec::new();
    while let Some(part) = parts.next() {
        let length = if parts.peek().is_some() {
            line[at..].find(part)?
        } else {
            line[at..].strip_suffix(part)?.len()
        };
        found.push(at..at + length);
        at += length + part.len();
    }
    // Several settings in one line are not one time.
    let is_list = pattern.starts_with("set ") && pattern != "set *" && line.contains(',');
    (at == line.len() && !is_list).then_some(found)
}

/// The lines of an experiment, for making other texts from them.
pub(crate) struct Lines<'a> {
    pub(crate) outline: &'a Outline,
}

impl Lines<'_> {
    pub(crate) fn all(&self) -> &[String] {
        &self.outline.lines
    }

    /// The text with other lines in the place of these.
    pub(crate) fn with(&self, replaced: Range<usize>, new: &[String]) -> String {
        let (before, after) = (&self.all()[..replaced.start], &self.all()[replaced.end..]);
        let text: String =
            before.iter().chain(new).chain(after).flat_map(|line| [line.as_str(), "\n"]).collect();
        text.trim_end().to_owned() + "\n"
    }

    pub(crate) fn block_at(&self, place: usize) -> Option<&Block> {
        self.outline.blocks.iter().find(|block| (block.start..=block.end).contains(&place))
    }

    /// The lines outside all blocks, with their places.
    pub(crate) fn outside(&self) -> impl DoubleEndedIterator<Item = (usize, &str)> {
        let lines = self.all().iter().map(|line| line.trim()).enumerate();
        lines.filter(|(place, line)| !is_empty(line) && self.block_at(*place).is_none())
    }

    pub(crate) fn find(&self, beginning: &str) -> Option<(usize, &str)> {
        self.outside().find(|(_, line)| line.starts_with(beginning))
    }

    fn start_of(&self, place: usize) -> usize {
        self.all()[..place].iter().map(|line| line.len() + 1).sum()
    }

    /// The sentence for a line, without its first `skipped` bytes.
    fn sentence(&self, place: usize, skipped: usize, wordings: &[(&str, String)]) -> Option<Sentence> {
        let rest = &self.all()[place][skipped..];
        let (line, from) =
            (rest.trim(), self.start_of(place) + skipped + rest.len() - rest.trim_start().len());
        match line.split(' ').next()? {
            _ if is_empty(line) => None,
            "recraft" | "title" | "about" | "seed" | "seeds" | "edition" | "published" => None,
            "measure" => Some(Sentence {
                words: t!("The measurement starts.").into(),
                fields: Vec::new(),
                without: None,
            }),
            first => {
                let (words, found) =
                    wordings.iter().find_map(|(pattern, words)| Some((words, captures(line, pattern)?)))?;
                let fields = found
                    .into_iter()
                    .map(|part| Field { from: from + part.start, to: from + part.end })
                    .collect();
                let can_go = skipped == 0 && !["nodes", "cluster", "let", "repeat", "end"].contains(&first);
                Some(Sentence {
                    words: words.clone(),
                    fields,
                    without: can_go.then(|| self.with(place..place + 1, &[])),
                })
            }
        }
    }

    fn variation(&self, block: &Block, room: usize, wordings: &[(&str, String)]) -> Variation {
        let case = |case: &recraft_script::source::Case| {
            let (head, start) = (&self.all()[case.lines.start][..case.head], self.start_of(case.lines.start));
            let skipped = |place| if place == case.lines.start { case.head } else { 0 };
            VariedCase {
                label: Field {
                    from: start + head.find('"').map_or(0, |at| at + 1),
                    to: start + head.rfind('"').unwrap_or(0),
                },
                story: case
                    .lines
                    .clone()
                    .filter_map(|place| self.sentence(place, skipped(place), wordings))
                    .collect(),
                without: (block.cases.len() > 1).then(|| self.with(case.lines.clone(), &[])),
            }
        };
        let lines_of = |case: &recraft_script::source::Case, head: &str| {
            let mut lines = self.all()[case.lines.clone()].to_vec();
            lines[0].replace_range(..case.head, head);
            lines.retain(|line| !line.trim().is_empty() && !line.trim().starts_with("published"));
            lines
        };
        let (first, last) = (&block.cases[0], &block.cases[block.cases.len() - 1]);
        let copy = lines_of(
            last,
            &format!("  case {} ", quoted(&t!("row {number}", number = block.cases.len() + 1))),
        );
        let has_room = self.outline.count() / block.cases.len() * (block.cases.len() + 1) <= room;
        let kept: Vec<String> = lines_of(first, "").iter().map(|line| line.trim().to_owned()).collect();
        Variation {
            title: block.title.clone(),
            cases: block.cases.iter().map(case).collect(),
            without: self.with(block.start..block.end + 1, &kept),
            longer: has_room.then(|| self.with(block.end..block.end, &copy)),
        }
    }

    /// The text with another time to measure.
    pub(crate) fn with_window(&self, us: u64) -> Option<String> {
        let (place, line) = self.find("measure ")?;
        Some(self.with(place..place + 1, &[format!("{}within {}", line.rsplit_once("within")?.0, time(us))]))
    }

    fn with_seeds(&self, seeds: u32) -> String {
        let replaced = self.find("seeds ").map(|(place, _)| place..place + 1);
        let second = self.outside().next().map_or(0, |(place, _)| place + 1);
        self.with(replaced.unwrap_or(second..second), &[format!("seeds {seeds}")])
    }
}

/// The usual choices, with the present one in its place among them.
fn choices(usual: &[u64], present: u64) -> impl Iterator<Item = u64> {
    let (lower, higher) =
        (usual.iter().filter(move |&&one| one < present), usual.iter().filter(move |&&one| one > present));
    lower.copied().chain([present]).chain(higher.copied())
}

/// The line of a case whose label is only a time or a number of nodes, with the value that it has now. Otherwise the row
/// would keep a wrong name.
fn relabelled(line: &str) -> Option<String> {
    let (head, rest) = line.split_once('"')?;
    let (label, rest) = rest.split_once('"')?;
    if let Some(count) = rest.trim().strip_prefix("nodes ").and_then(|count| count.parse::<u64>().ok()) {
        let label_for = |count: u64| tn!(count, "{count} node", "{count} nodes");
        let old = label.split(' ').find_map(|word| word.parse().ok())?;
        return if label == label_for(old) {
            Some(format!("{head}\"{}\"{rest}", label_for(count)))
        } else {
            None
        };
    }
    let is_time = |word: &&str| word.starts_with(|c: char| c.is_ascii_digit()) && word.ends_with('s');
    let times: Vec<&str> = rest.split(',').next()?.split(' ').filter(is_time).collect();
    let is_only_time = is_time(&label) && label.chars().all(|c| c.is_ascii_digit() || " –.,mµus".contains(c));
    (is_only_time && !times.is_empty()).then(|| format!("{head}\"{}\"{rest}", times.join("–")))
}

impl Form {
    #[must_use]
    pub fn of(experiment: &Experiment) -> Self {
        let (lines, design, wordings) =
            (Lines { outline: &experiment.outline }, experiment.design(), wordings());
        let text = lines.with(0..0, &[]);
        let room = CASES_MAX.min((RUNS_MAX / design.seeds) as usize);
        let sentence = |place: usize| match lines.block_at(place) {
            Some(block) if block.start == place => Some(Sentence {
                words: t!("This varies: {title}.", title = block.title),
                fields: Vec::new(),
                without: None,
            }),
            Some(_) => None,
            None => lines.sentence(place, 0, &wordings),
        };
        let seeds = choices(&[20, 100, 200, 1_000, 4_000], design.seeds.into());
        let seeds =
            seeds.filter(|seeds| seeds * design.cases.len() as u64 <= RUNS_MAX.into()).map(|seeds| Offer {
                label: tn!(seeds, "{count} run", "{count} runs"),
                text: if seeds == design.seeds.into() {
                    text.clone()
                } else {
                    lines.with_seeds(seeds as u32)
                },
            });
        let window = |us: u64| {
            let label = t!(
                "for {time}",
                time =
                    recraft_telling::words::environment::span(recraft_protocol::settings::Delay::exactly(us))
            );
            Some(Offer {
                label,
                text: if us == design.within_us { text.clone() } else { lines.with_window(us)? },
            })
        };
        Self {
            story: (0..lines.all().len()).filter_map(sentence).collect(),
            variations: lines
                .outline
                .blocks
                .iter()
                .map(|block| lines.variation(block, room, &wordings))
                .collect(),
            more: variations::offers(&lines, &experiment.cases[0], &design, room / design.cases.len()),
            faults: variations::faults(&lines, &experiment.cases[0]),
            seeds: seeds.collect(),
            windows: choices(&[1, 2, 5, 10, 30, 60].map(|seconds| seconds * 1_000_000), design.within_us)
                .filter_map(window)
                .collect(),
            text,
            design,
        }
    }

    /// The text with another value in a field.
    #[must_use]
    pub fn with(&self, Field { from, to }: Field, value: &str) -> String {
        let (before, after) =
            (self.text.get(..from).unwrap_or_default(), self.text.get(to..).unwrap_or_default());
        let (above, start) = before.split_at(before.rfind('\n').map_or(0, |end| end + 1));
        let (end, below) = after.split_at(after.find('\n').unwrap_or(after.len()));
        let line = format!("{start}{}{end}", value.trim());
        let is_after_label = start.matches('"').count() == 2;
        format!("{above}{}{below}", is_after_label.then(|| relabelled(&line)).flatten().unwrap_or(line))
    }

    #[must_use]
    pub fn value(&self, Field { from, to }: Field) -> &str {
        self.text.get(from..to).unwrap_or_default()
    }
}

code_of_record!(Form { text, design, story, variations, more, faults, seeds, windows });
code_of_record!(Sentence { words, fields, without });
code_of_record!(Field { from, to });
code_of_record!(Variation { title, cases, without, longer });
code_of_record!(VariedCase { label, story, without });
code_of_record!(Offer { label, text });
