//! The events and fields of a trace that could not be read.
//!
//! Only formats with one event on each line have them. In the log of a server, most lines are not about Raft at all.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::event::{Event, FileLine, Node};
use crate::read::{Notice, Problem, Records, Source};
use crate::trace::Trace;

/// How much of a trace was left out, and where the first problem is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dropped {
    pub events: usize,
    /// The invalid fields in lines that were read otherwise.
    pub fields: usize,
    pub file: Arc<str>,
    pub line: u32,
    /// `None` if that line is not valid JSON.
    pub field: Option<String>,
    /// The index of the first event at which the known state of a node can be out of date.
    pub uncertain_from: Option<usize>,
    /// The same, only for the dropped lines that can be about any node.
    pub anonymous_from: Option<usize>,
    /// The nodes of the other lines, in order.
    pub nodes: Vec<Node>,
}

/// What a problem in a line costs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    Event,
    Field,
    /// A field whose absence cannot make a rule look broken.
    HarmlessField,
}

/// One event or field that was left out.
#[derive(Clone, Debug)]
pub(super) struct Omission {
    pub(super) line: FileLine,
    loss: Loss,
    node: Option<Node>,
    field: Option<String>,
}

impl Records {
    /// Notes that the event in the present line was left out.
    pub(super) fn drop_event(&mut self, problem: Problem) {
        let field = if let Problem::Field(field) = problem { Some(field) } else { None };
        self.is_damaged = true;
        self.omissions.push(Omission { line: self.line, loss: Loss::Event, node: self.writer, field });
    }

    /// Notes that a field of the present line was left out.
    pub(super) fn drop_field(&mut self, field: &str, loss: Loss) {
        self.is_damaged |= loss != Loss::HarmlessField;
        self.omissions.push(Omission {
            line: self.line,
            loss,
            node: self.writer,
            field: Some(field.to_owned()),
        });
    }
}

impl Dropped {
    /// `None` if nothing was left out.
    pub(super) fn of(omissions: &[Omission], sources: &[Source<'_>], read: &[Event]) -> Option<Self> {
        let first = omissions.iter().min_by_key(|omission| omission.line)?;
        let events = omissions.iter().filter(|omission| omission.loss == Loss::Event).count();
        let harmful = omissions.iter().filter(|omission| omission.loss != Loss::HarmlessField);
        let nodes: BTreeSet<Node> = harmful.clone().filter_map(|omission| omission.node).collect();
        let anonymous = harmful.clone().filter(|omission| omission.node.is_none());
        Some(Self {
            events,
            fields: omissions.len() - events,
            file: sources.get(first.line.file as usize)?.name.into(),
            line: first.line.number,
            field: first.field.clone(),
            uncertain_from: uncertain_from(harmful, read),
            anonymous_from: uncertain_from(anonymous, read),
            nodes: Vec::from_iter(nodes),
        })
    }
}

/// The earliest index at which something can be missing. The events are sorted by time, which a dropped line does not have.
/// So it can belong directly after the lines above it, or before any line below it.
fn uncertain_from<'a>(omissions: impl Iterator<Item = &'a Omission>, events: &[Event]) -> Option<usize> {
    struct Hole {
        line: FileLine,
        index: usize,
    }
    let mut first_holes = BTreeMap::new();
    for &Omission { line, .. } in omissions {
        let hole = first_holes.entry(line.file).or_insert(Hole { line, index: 0 });
        hole.line = hole.line.min(line);
    }
    for (index, event) in events.iter().enumerate() {
        let Some(hole) = first_holes.get_mut(&event.line.file) else { continue };
        if event.line >= hole.line {
            break;
        }
        hole.index = index + 1;
    }
    first_holes.values().map(|hole| hole.index).min()
}

impl Trace {
    /// What was left out of this trace, if anything.
    #[must_use]
    pub fn dropped(&self) -> Option<&Dropped> {
        self.notices.iter().find_map(|notice| match notice {
            Notice::Dropped(dropped) => Some(dropped),
            _ => None,
        })
    }

    /// Whether something that was left out can have changed the state at this event.
    pub(crate) fn is_uncertain_at(&self, event: usize) -> bool {
        self.dropped().and_then(|dropped| dropped.uncertain_from).is_some_and(|first| first <= event)
    }
}
