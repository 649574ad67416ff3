//! The log of a node, from the beginning of its lineage. The entries are read from its disk, so long logs cost nothing.
//!
//! The entries before an epoch boundary come from the node's record of that boundary. After a merge, a log starts again.

use std::sync::Arc;

use recraft_i18n::{NodeNames, t};
use recraft_protocol::durable::Durable;
use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClusterId, Index, LogId};

use crate::words::reconfiguration::{config_entry, config_short};

/// An entry, and the cluster in which it was appended.
#[derive(Clone, Copy, Debug)]
pub struct Page<'a> {
    pub entry: &'a Arc<Entry>,
    pub cluster: ClusterId,
}

#[derive(Clone, Debug)]
pub struct NodeLog<'a> {
    /// The parts of the log, latest first, each with its cluster.
    stretches: Vec<(ClusterId, &'a Log)>,
}

impl<'a> NodeLog<'a> {
    #[must_use]
    pub fn of(disk: &'a Durable) -> Self {
        let mut stretches = Vec::new();
        if let Some(base) = &disk.base {
            stretches.push((base.cluster, &disk.log));
            let mut from = disk.log.base();
            let passed =
                |boundary: LogId| disk.passed.values().find(move |passed| passed.snapshot.last == boundary);
            while from.index > 0
                && stretches.len() <= disk.passed.len()
                && let Some(before) = passed(from)
            {
                stretches.push((before.snapshot.cluster, &before.log));
                from = before.log.base();
            }
        }
        Self { stretches }
    }

    /// The index of the first entry. In an empty log, the index that the next entry will get.
    #[must_use]
    pub fn first(&self) -> Index {
        self.stretches.last().map_or(0, |(_, log)| log.base().index) + 1
    }

    #[must_use]
    pub fn last(&self) -> Index {
        self.stretches.first().map_or(0, |(_, log)| log.last().index)
    }

    /// The entry at an index. `None` if it is compacted or does not exist.
    #[must_use]
    pub fn at(&self, index: Index) -> Option<Page<'a>> {
        self.stretches.iter().find_map(|&(cluster, log)| Some(Page { entry: log.get(index)?, cluster }))
    }
}

/// What an entry says, in words.
#[must_use]
pub fn content(entry: &Entry, names: &NodeNames) -> String {
    match &entry.payload {
        Payload::Noop => t!("no-op: starts the leader's term").into(),
        Payload::Command(command) => command.operation.to_string(),
        Payload::Config(config) => config_entry(config, names),
    }
}

/// The same for a cell. A no-op entry has no text.
#[must_use]
pub fn brief_content(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Noop => String::new(),
        Payload::Config(config) => config_short(config).into(),
        Payload::Command(command) => match &command.operation {
            Operation::Get { key } => format!("{key}?"),
            Operation::Put { key, value } => format!("{key} = {value}"),
            Operation::Append { key, value } => format!("{key} + {value}"),
            Operation::Delete { key } => format!("{key} ×"),
            Operation::CompareAndSet { key, expected, value } => {
                format!("{key} = {value}{BEFORE_CONDITION}{}", condition(expected.as_deref()))
            }
        },
    }
}

/// The space before the condition in a [`brief_content`]. It lets a narrow cell find the condition in any language.
pub const BEFORE_CONDITION: char = '\u{a0}';

/// The condition of a compare-and-set, as it follows the write.
#[must_use]
pub fn condition(expected: Option<&str>) -> String {
    match expected {
        Some(value) => t!("if it is {value}", value),
        None => t!(in "compare-and-set": "if free").to_owned(),
    }
}
