//! One line of a text: what it says, and where its values are.

use std::ops::Range;

use recraft_protocol::types::NodeId;
use recraft_sim::order::Order as _;

use crate::grammar::{LineReader, Statement};
use crate::model::{Group, Instruction, Order};
use crate::typed;

use super::outline::is_blank;

#[derive(Clone, Debug)]
pub struct SourceLine {
    /// As it is written, without its line break.
    pub text: String,
    /// `None` if the line is blank, has an error, or only marks a block `vary` or one of its cases.
    pub statement: Option<Statement>,
    /// In the order of their beginnings. A span can be inside another one. None is empty.
    pub spans: Vec<Span>,
}

/// Where a value is in its line, in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub kind: SpanKind,
    pub range: Range<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// All that the line says, without `case "…"` and without a comment. A line with an error has this span, too.
    Statement,
    Number,
    Time,
    /// A name that the line gives to nodes, or that of a region.
    Name,
    /// A name in a line `names`, without its quotation marks.
    Text,
    Cluster,
    Keys,
    Condition,
    /// One node, by its number.
    Node(NodeId),
    /// Any number of nodes: `n1 n2`, `the leader of c1`.
    Nodes,
    /// `any of n1 n2`, or `2 of n1 to n5`. If `except` follows, this word belongs to the span.
    SomeOf {
        count: u32,
        among: Group,
        has_except: bool,
    },
    /// What an order acts on, if that is more than nodes: `the manager`, `n1 <-> n2`, the sides of a partition.
    Object,
    /// `add n4, remove n1`
    Changes,
    /// One item after `set`.
    Setting,
    /// The value of `election timeout` for all nodes.
    ElectionTimeout,
    /// The value of `latency`.
    Latency,
    /// The value of `disk`.
    WriteTime,
    /// The first time after `observed`, or its bounds.
    Observed,
}

impl SourceLine {
    /// Reads a line without the lines before it. So it cannot use a name.
    #[must_use]
    pub fn read(text: &str) -> Self {
        Self::read_with(&mut LineReader::new(), text, 0)
    }

    pub(super) fn unread(text: &str) -> Self {
        Self { text: text.to_owned(), statement: None, spans: Vec::new() }
    }

    /// Reads the statement that begins at the byte `from`.
    pub(super) fn read_with(reader: &mut LineReader, text: &str, from: usize) -> Self {
        let mut line = Self::unread(text);
        let written = &text[from..];
        if is_blank(written) {
            return line;
        }
        let spans = match reader.read(written) {
            Some((statement, spans)) => {
                line.statement = Some(statement);
                spans
            }
            None => {
                let indent = written.len() - written.trim_start_matches(typed::is_blank).len();
                vec![Span { kind: SpanKind::Statement, range: indent..written.len() }]
            }
        };
        for Span { kind, range } in spans {
            // The grammar reads each value together with the blanks after it.
            let length = written[range.clone()].trim_end_matches(typed::is_blank).len();
            let start = from + range.start;
            if length > 0 {
                line.spans.push(Span { kind, range: start..start + length });
            }
        }
        line.spans.order_by_key(|span| span.range.start);
        line
    }

    /// Whether it has only blanks or a comment.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        is_blank(&self.text)
    }

    /// Its steps. The settings of the setup are none.
    #[must_use]
    pub fn instructions(&self) -> &[Instruction] {
        match &self.statement {
            Some(Statement::Story(instructions)) => instructions,
            _ => &[],
        }
    }

    /// The order with which it begins, also in the setup. `None` if a wait or `try` comes first.
    #[must_use]
    pub fn order(&self) -> Option<&Order> {
        if let Some(Statement::Set { orders, .. }) = &self.statement {
            return orders.first();
        }
        match self.instructions().first()? {
            Instruction::Do { order, trying: false } => Some(order),
            _ => None,
        }
    }

    /// Where its values of this kind are.
    pub fn spans_of<'a>(&'a self, kind: &'a SpanKind) -> impl DoubleEndedIterator<Item = Range<usize>> + 'a {
        self.spans.iter().filter(move |span| span.kind == *kind).map(|span| span.range.clone())
    }

    /// Where the value of this kind is that comes after `nth` others.
    #[must_use]
    pub fn span(&self, kind: &SpanKind, nth: usize) -> Option<Range<usize>> {
        self.spans_of(kind).nth(nth)
    }

    /// Its first value of this kind, as it is written.
    #[must_use]
    pub fn written(&self, kind: &SpanKind) -> Option<&str> {
        self.span(kind, 0).map(|range| &self.text[range])
    }

    /// The text with other words in these places. They must not overlap.
    #[must_use]
    pub fn replaced(&self, mut changes: Vec<(Range<usize>, String)>) -> String {
        changes.order_by_key(|(range, _)| range.start);
        let mut text = self.text.clone();
        // From the right, so that the places of the others stay.
        for (range, words) in changes.into_iter().rev() {
            text.replace_range(range, &words);
        }
        text
    }
}
