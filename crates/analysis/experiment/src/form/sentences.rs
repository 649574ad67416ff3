//! Turns a line into a sentence in the reader's language, with a field for each of its values.
//!
//! A sentence hides nothing that its line says. So the last field often takes the whole rest of the statement, and a line
//! without a sentence of its own is one field.

use std::ops::Range;

use recraft_i18n::punctuation::{signs, with_brackets};
use recraft_i18n::{NUMBERS, NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_scenario::model::{ClusterFact, Condition, Instruction, NodeFact, Order};
use recraft_scenario::source::SpanKind::{
    self, Changes, Cluster, ElectionTimeout, Keys, Latency, Name, Nodes, Number, Object, Setting, Time,
    WriteTime,
};
use recraft_scenario::source::{Source, SourceLine, Statement};
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, LinkSetup};

use super::{FIELD, Field, Sentence};

/// The words of a sentence, and where its fields are in the line. All languages keep the fields in this order.
type Wording = (String, Vec<Range<usize>>);

impl Sentence {
    /// A sentence that the user can neither change nor remove.
    pub(super) const fn fixed(words: String) -> Self {
        Self { words, fields: Vec::new(), is_quoted: false, origin: None, without: None }
    }
}

/// The sentence for the line that has this place. `None` if the form does not show the line.
pub(super) fn sentence(source: &Source, place: usize, names: &NodeNames) -> Option<Sentence> {
    let line = &source.lines[place];
    let statement = line.span(&SpanKind::Statement, 0)?;
    if is_hidden(line) {
        return None;
    }
    if let [Instruction::Measure { .. }] = line.instructions() {
        return Some(Sentence::fixed(t!("The measurement starts.").into()));
    }
    let values = Values { line, end: statement.end };
    let (words, fields) = of_statement(&values).unwrap_or_else(|| (FIELD.to_string(), vec![statement]));
    let begins_case =
        source.block_at(place).is_some_and(|block| block.cases.iter().any(|case| case.lines.start == place));
    let can_go = !begins_case && !is_needed_by_others(line);
    Some(Sentence {
        words: with_names(&words, &fields, line, names),
        fields: fields.iter().map(|range| Field::of(source, place, range)).collect(),
        is_quoted: matches!(line.statement, Some(Statement::Names(_))),
        origin: line.origin(),
        without: can_go.then(|| source.text_with(place..place + 1, &[])),
    })
}

/// A field is a part of the scenario, and so it has the numbers of its nodes. Their names follow it in brackets.
fn with_names(words: &str, fields: &[Range<usize>], line: &SourceLine, names: &NodeNames) -> String {
    let mut text = String::new();
    for (nth, part) in words.split_inclusive(FIELD).enumerate() {
        text += part;
        let Some(field) = fields.get(nth) else { continue };
        let spans = line.spans.iter().filter(|span| field.contains(&span.range.start));
        let nodes: Vec<NodeId> = spans
            .filter_map(|span| if let SpanKind::Node(node) = span.kind { Some(node) } else { None })
            .collect();
        if nodes.iter().any(|node| names.written().contains_key(node)) {
            text = with_brackets(text, names.each(nodes).collect::<Vec<_>>().join(signs().list));
        }
    }
    text
}

/// These lines are no part of what happens. The text keeps them, and the page shows some of them in other places.
const fn is_hidden(line: &SourceLine) -> bool {
    use Statement::{
        About, Chance, Edition, Header, ObservedIn, ObservedWithoutMajority, Published, Seed, Seeds, Title,
    };
    matches!(
        line.statement,
        Some(
            Header
                | Title(_)
                | About(_)
                | Seed(_)
                | Seeds(_)
                | Chance(_)
                | Edition(_)
                | Published(..)
                | ObservedIn(_)
                | ObservedWithoutMajority
        )
    )
}

/// Without such a line, other lines would have errors.
fn is_needed_by_others(line: &SourceLine) -> bool {
    use Statement::{Cluster, End, Nodes, NodesBetween, Repeat};
    matches!(line.statement, Some(Nodes(_) | NodesBetween(..) | Cluster(_) | Repeat(_) | End))
        || matches!(line.instructions(), [Instruction::Name { .. }])
}

/// Finds the fields of a line. `None` means that the line has no such value, so the sentence does not fit.
struct Values<'a> {
    line: &'a SourceLine,
    /// Where its statement ends.
    end: usize,
}

impl Values<'_> {
    fn first(&self, kind: &SpanKind) -> Option<Range<usize>> {
        self.line.span(kind, 0)
    }

    /// From the first value of this kind to the end of the statement.
    fn rest(&self, kind: &SpanKind) -> Option<Range<usize>> {
        Some(self.first(kind)?.start..self.end)
    }

    fn rest_from_second(&self, kind: &SpanKind) -> Option<Range<usize>> {
        Some(self.line.span(kind, 1)?.start..self.end)
    }

    /// Whether the statement ends with its first value of this kind.
    fn ends_with(&self, kind: &SpanKind) -> bool {
        self.first(kind).is_some_and(|range| range.end == self.end)
    }

    /// The two fields of `10ms to 20ms`, if the first value of this kind is such a range.
    fn range_of_times(&self, kind: &SpanKind) -> Option<Vec<Range<usize>>> {
        let value = self.first(kind)?;
        let mut times = self.line.spans_of(&Time).filter(|time| value.contains(&time.start));
        Some(vec![times.next()?, times.next()?.start..self.end])
    }
}

fn of_statement(values: &Values<'_>) -> Option<Wording> {
    let [a, b, c] = [FIELD; 3];
    if values.first(&Setting).is_some() {
        return of_settings(values);
    }
    Some(match values.line.statement.as_ref()? {
        Statement::Nodes(_) | Statement::NodesBetween(..) => {
            (t!("The cluster has {a} nodes.", a), vec![values.rest(&Number)?])
        }
        Statement::Cluster(_) => (
            t!("{a} has the nodes {b}, with {c}.", a, b, c),
            vec![values.first(&Cluster)?, values.first(&Nodes)?, values.first(&Keys)?],
        ),
        Statement::Names(names) => {
            let each: Vec<String> =
                names.iter().map(|named| t!("{a} is {b}.", a = NUMBERS.of(named.node), b)).collect();
            (each.join(signs().space), values.line.spans_of(&SpanKind::Text).collect())
        }
        Statement::Observed(_) => {
            (t!("The real outage took {a}.", a), vec![values.rest(&SpanKind::Observed)?])
        }
        Statement::AlsoObserved(_) => {
            (t!("Other real outages: {a}", a), vec![values.rest(&SpanKind::Observed)?])
        }
        Statement::Spares(_) => (t!("Spare nodes: {a}.", a), vec![values.first(&Nodes)?]),
        Statement::Data(_) => (t!("The data has {a} bytes.", a), vec![values.first(&Number)?]),
        Statement::Repeat(_) => (t!("Repeat {a} times:", a), vec![values.first(&Number)?]),
        Statement::End => (t!("End of the repetition.").into(), Vec::new()),
        Statement::Set { .. } => of_order(values, values.line.order()?)?,
        Statement::Story(instructions) => of_instruction(values, instructions.first()?)?,
        _ => return None,
    })
}

/// A line `set`, in the setup or later.
fn of_settings(values: &Values<'_>) -> Option<Wording> {
    let line = values.line;
    let waits_or_tries = !line.instructions().is_empty() && line.order().is_none();
    if waits_or_tries {
        return of_instruction(values, line.instructions().first()?);
    }
    if line.spans_of(&Setting).count() == 1
        && let Some(wording) = of_one_setting(values)
    {
        return Some(wording);
    }
    Some((t!("Setting: {a}.", a = FIELD), vec![values.rest(&Setting)?]))
}

fn of_one_setting(values: &Values<'_>) -> Option<Wording> {
    let [a, b] = [FIELD; 2];
    if let Some(times) = values.range_of_times(&ElectionTimeout) {
        return Some((t!("The election timeout is {a} to {b}.", a, b), times));
    }
    Some(match values.line.order() {
        Some(Order::Disk { .. }) => (
            t!("On {a}, a write to disk takes {b}.", a, b),
            vec![values.first(&Nodes)?, values.first(&WriteTime)?],
        ),
        Some(Order::Plain(Command::SetEnvironment { change })) => match change {
            Change::BetweenRegions { setup: LinkSetup { loss_ppm: None, bytes_per_second: None, .. } } => {
                (t!("Between regions, messages take {a} to {b}.", a, b), values.range_of_times(&Latency)?)
            }
            Change::Disk { .. } => (t!("A write to disk takes {a}.", a), vec![values.first(&WriteTime)?]),
            Change::Patience { .. } => (t!("Clients try again after {a}.", a), vec![values.first(&Time)?]),
            Change::Clients { .. } => (t!("The clients are in {a}.", a), vec![values.first(&Name)?]),
            _ => return None,
        },
        // The latency of one link is not that of all messages.
        Some(Order::SetLink { .. }) => return None,
        _ => (t!("Messages take {a} to {b}.", a, b), values.range_of_times(&Latency)?),
    })
}

fn of_instruction(values: &Values<'_>, instruction: &Instruction) -> Option<Wording> {
    let [a, b] = [FIELD; 2];
    Some(match instruction {
        Instruction::After(_) => (t!("Wait for {a}.", a), vec![values.rest(&Time)?]),
        Instruction::AfterBetween(..) => {
            (t!("Wait for {a} to {b}.", a, b), vec![values.first(&Time)?, values.rest_from_second(&Time)?])
        }
        Instruction::Until { condition, .. } => {
            let says_no_more = values.ends_with(&SpanKind::Condition);
            match condition {
                Condition::Node { fact: NodeFact::Leads, .. } if says_no_more => {
                    (t!("Wait until {a} leads.", a), vec![values.first(&Nodes)?])
                }
                Condition::Cluster { fact: ClusterFact::HasLeader, .. } if says_no_more => {
                    (t!("Wait until {a} has a leader.", a), vec![values.first(&Cluster)?])
                }
                _ => (t!("Wait until {a}.", a), vec![values.rest(&SpanKind::Condition)?]),
            }
        }
        Instruction::Name { .. } => {
            (t!("{a} is {b}.", a, b), vec![values.first(&Name)?, values.rest(&Nodes)?])
        }
        Instruction::Do { order, trying: false } => of_order(values, order)?,
        _ => return None,
    })
}

fn of_order(values: &Values<'_>, order: &Order) -> Option<Wording> {
    let [a, b] = [FIELD; 2];
    Some(match order {
        Order::Plain(command) => of_command(values, command)?,
        Order::TimeOut(_) => (t!("{a} times out.", a), vec![values.first(&Nodes)?]),
        Order::Crash(_) => (t!("Crash {a}.", a), vec![values.rest(&Nodes)?]),
        Order::Restart(_) => (t!("Restart {a}.", a), vec![values.rest(&Nodes)?]),
        Order::Pause(_) => (t!("Pause {a}.", a), vec![values.rest(&Nodes)?]),
        Order::Resume(_) => (t!("Resume {a}.", a), vec![values.rest(&Nodes)?]),
        Order::Isolate { cut_off: true, .. } => (t!("Cut {a} off.", a), vec![values.rest(&Nodes)?]),
        Order::Links { cut: true, .. } => (t!("Cut the link {a}.", a), vec![values.first(&Object)?]),
        Order::Transfer { .. } => (
            t!("Transfer the leadership of {a} to {b}.", a, b),
            vec![values.first(&Cluster)?, values.rest(&Nodes)?],
        ),
        Order::PlaceClients { .. } => {
            (t!("Place {a} beside {b}.", a, b), vec![values.first(&Object)?, values.rest(&Nodes)?])
        }
        Order::Partition(_) => (t!("Partition the network: {a}.", a), vec![values.first(&Object)?]),
        Order::Clock { .. } | Order::ElectionTimeout { .. } => {
            (t!("Setting: {a}.", a), vec![values.rest(&Nodes)?])
        }
        Order::Change { learners: false, .. } if values.first(&Changes).is_some() => (
            t!("Change the members of {a}: {b}.", a, b),
            vec![values.first(&Cluster)?, values.first(&Changes)?],
        ),
        Order::Change { add, .. } if !add.is_empty() => {
            // The nodes can name a cluster, too.
            let cluster = values.line.spans_of(&Cluster).next_back()?;
            (t!("Add {a} to {b}.", a, b), vec![values.first(&Object)?, cluster])
        }
        _ => return None,
    })
}

fn of_command(values: &Values<'_>, command: &Command) -> Option<Wording> {
    let [a, b] = [FIELD; 2];
    Some(match command {
        Command::SetEnvironment { change: Change::Regions { .. } } => {
            (t!("Regions: {a}.", a), vec![values.rest(&Name)?])
        }
        Command::Load { .. } => (
            t!("{a} clients read and write, with a pause of {b}.", a, b),
            vec![values.first(&Number)?, values.first(&Time)?],
        ),
        Command::CrashRegion { .. } => (t!("The region {a} fails.", a), vec![values.first(&Name)?]),
        Command::CrashManager => (t!("Crash {a}.", a), vec![values.first(&Object)?]),
        Command::RestartRegion { .. } | Command::RestartManager => {
            (t!("Restart {a}.", a), vec![values.first(&Object)?])
        }
        Command::Heal => (t!("Heal the network.").into(), Vec::new()),
        Command::Split { .. } => {
            (t!("Split {a} into {b}.", a, b), vec![values.first(&Cluster)?, values.first(&Object)?])
        }
        Command::Merge { .. } => (
            t!("Merge {a} with {b}.", a, b),
            vec![values.first(&Cluster)?, values.rest_from_second(&Cluster)?],
        ),
        Command::ManagedSplit { .. } => (
            t!("The manager splits {a} into {b}.", a, b),
            vec![values.first(&Cluster)?, values.first(&Object)?],
        ),
        Command::ManagedMerge { .. } => (t!("The manager merges {a}.", a), vec![values.rest(&Cluster)?]),
        _ => return None,
    })
}
