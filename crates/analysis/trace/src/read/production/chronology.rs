//! Puts the lines of a file in the order of time, and on the clock of their server.
//!
//! A line of systemd has only the stamp of the journal. This stamp can lack the year and the fraction of a second, and can
//! be in another zone than the server's own times. The server's lines have both times, so they show how to convert it.

use std::collections::{BTreeMap, BTreeSet};

use crate::read::unpack::lines;

use super::calendar::{Undated, own_time};
use super::envelope::Envelope;
use super::nodes::makes_a_node;
use super::{Production, text, time};

const SECOND_US: u64 = 1_000_000;

/// The lines of a file, the earliest first.
pub(super) struct Chronology<'a> {
    pub(super) entries: Vec<Entry<'a>>,
    /// Whether the file has the latest line first.
    pub(super) is_reversed: bool,
}

pub(super) struct Entry<'a> {
    pub(super) number: u32,
    pub(super) line: &'a str,
    /// Its time on the clock of the server, if its stamp can be compared with this clock.
    pub(super) server_time_us: Option<u64>,
    /// Whether that time comes from the stamp, and not from the server.
    pub(super) is_converted: bool,
    envelope: Envelope<'a>,
    own_us: Option<u64>,
}

impl<'a> Chronology<'a> {
    pub(super) fn of(text: &'a str, reader: &Production) -> Self {
        let entry = |(number, line)| {
            let envelope = Envelope::of(line);
            Entry {
                number,
                line,
                server_time_us: None,
                is_converted: false,
                envelope,
                own_us: own_time(envelope),
            }
        };
        let mut entries: Vec<Entry<'a>> = lines(text).map(entry).collect();
        let is_reversed = is_reversed(&entries);
        if is_reversed {
            entries.reverse();
        }
        let mut machines: BTreeMap<&str, Vec<&mut Entry<'a>>> = BTreeMap::new();
        for entry in entries.iter_mut().filter(|entry| !entry.envelope.stamp.is_empty()) {
            machines.entry(entry.envelope.machine).or_default().push(entry);
        }
        for entries in machines.values_mut() {
            convert_stamps(entries, reader);
        }
        Self { entries, is_reversed }
    }
}

/// Whether most steps from one line to the next go back in time. Stamps are compared only with stamps.
fn is_reversed(entries: &[Entry<'_>]) -> bool {
    let own: Vec<u64> = entries.iter().filter_map(|entry| entry.own_us).collect();
    let mut undated = Undated::default();
    let stamps: Vec<u64> = entries
        .iter()
        .map(|entry| entry.envelope.stamp)
        .filter_map(|stamp| time::dated(stamp).or_else(|| undated.read(|year| time::undated(stamp, year))))
        .collect();
    let steps = || own.windows(2).chain(stamps.windows(2));
    let falls = steps().filter(|pair| pair[1] < pair[0]).count();
    let rises = steps().filter(|pair| pair[1] > pair[0]).count();
    falls > 2 * rises
}

/// Gives each line of one machine its time on the clock of the server.
fn convert_stamps(entries: &mut [&mut Entry<'_>], reader: &Production) {
    // Other programs of the machine can write their times in yet another zone.
    let mut servers = BTreeSet::new();
    for entry in entries.iter() {
        let sender = entry.envelope.sender;
        if entry.own_us.is_some() && !servers.contains(sender) && is_about_raft(entry.line, reader) {
            servers.insert(sender);
        }
    }
    for entry in entries.iter_mut().filter(|entry| servers.contains(entry.envelope.sender)) {
        entry.server_time_us = entry.own_us;
    }
    let Some(mut anchor) = entries.iter().find_map(|entry| Anchor::of(entry)) else { return };
    let mut previous_us = 0;
    for entry in entries {
        if let Some(own) = Anchor::of(entry) {
            anchor = own;
            previous_us = own.time_us;
        } else if let Some(time_us) = anchor.convert(entry.envelope.stamp) {
            // A stamp in whole seconds must not move a line before the one that it follows.
            let is_same_second = time_us / SECOND_US == previous_us / SECOND_US;
            entry.server_time_us = Some(if is_same_second { time_us.max(previous_us) } else { time_us });
            entry.is_converted = true;
        }
    }
}

fn is_about_raft(line: &str, reader: &Production) -> bool {
    reader.can_say(line) && reader.said(&text::unwrap(line).0).is_some_and(|said| makes_a_node(&said))
}

/// A line with both a stamp and the server's own time.
#[derive(Clone, Copy)]
struct Anchor {
    time_us: u64,
    /// What to add to a stamp.
    offset_us: i64,
}

impl Anchor {
    fn of(entry: &Entry<'_>) -> Option<Self> {
        /// Time zones differ by multiples of this. The rest is the delay until the tool got the line.
        const STEP_US: i64 = 15 * 60 * 1_000_000;
        let time_us = entry.server_time_us?;
        let difference_us = time_us.cast_signed() - time::near(entry.envelope.stamp, time_us)?.cast_signed();
        Some(Self { time_us, offset_us: (difference_us + STEP_US / 2).div_euclid(STEP_US) * STEP_US })
    }

    fn convert(self, stamp: &str) -> Option<u64> {
        time::near(stamp, self.time_us)?.checked_add_signed(self.offset_us)
    }
}
