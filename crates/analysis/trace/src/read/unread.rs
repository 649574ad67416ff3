//! Lines about leaders that no sentence fits. After such a line, the last known leader is perhaps not the present one.

use std::borrow::Cow;

use crate::event::{FileLine, Role};
use crate::read::unpack::lines;
use crate::read::{Record, Records};

/// So many lines are shown, with at most so many characters each.
const SHOWN_MAX: usize = 3;
const LENGTH_MAX: usize = 300;

/// The words with which programs write about a change of the leader.
const TOPICS: [&str; 19] = [
    "leader",
    "leadership",
    "elected",
    "election",
    "candidate",
    "follower",
    "quorum",
    "majority",
    "step",
    "steps",
    "stepping",
    "stepped",
    "stepdown",
    "resign",
    "resigns",
    "resigned",
    "resigning",
    "abdicates",
    "panic",
];

/// The lines about leaders that were not understood, after the last line that names a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unread {
    pub count: usize,
    /// The first ones.
    pub lines: Vec<String>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Skipped {
    pub(super) line: FileLine,
    time_us: Option<u64>,
    /// The number of events that were read before it.
    events: usize,
}

/// Whether a line has a word about leaders. Names of fields and of loggers do not count: `leader-id=`, `"steps":`,
/// `agent.leader`.
pub(super) fn is_about_leaders(line: &str) -> bool {
    let is_border = |c: char| !c.is_ascii_alphanumeric() && !"._-=/".contains(c);
    let mut rest = line;
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.find(is_border).unwrap_or(rest.len()));
        let word = word.trim_end_matches('.');
        // Some programs name the function: `onLeaderStop`
        let is_topic =
            word.starts_with("onLeader") || TOPICS.iter().any(|topic| topic.eq_ignore_ascii_case(word));
        if is_topic && !after.starts_with("\":") && !after.starts_with("\\\":") {
            return true;
        }
        rest = after.trim_start_matches(is_border);
    }
    false
}

impl Records {
    /// Notes the present line. What it tells has happened at this time.
    pub(super) fn skip(&mut self, time_us: Option<u64>) {
        self.skipped.push(Skipped { line: self.line, time_us, events: self.list.len() });
    }
}

/// The events must still be in the order in which they were read. `texts` are the files.
pub(super) fn after_last_leader(out: &Records, texts: &[Cow<'_, str>]) -> Unread {
    let names_leader = |(_, record): &(usize, &Record)| {
        record.facts.role == Some(Role::Leader) || record.facts.leader.is_some()
    };
    let all = out.list.iter().enumerate().filter(names_leader);
    let Some((place, last)) = all.max_by_key(|(_, record)| record.time_us) else { return Unread::default() };
    let is_later = |skipped: &&Skipped| match skipped.time_us.zip(last.time_us) {
        Some((then, known)) if then != known => then > known,
        _ => skipped.line.file != last.line.file || skipped.events > place,
    };
    let later = || out.skipped.iter().filter(is_later);
    let text = |Skipped { line, .. }: &Skipped| {
        let mut all = lines(texts.get(line.file as usize)?);
        let (_, text) = all.find(|(number, text)| *number == line.number && is_about_leaders(text))?;
        let end = text.char_indices().nth(LENGTH_MAX);
        Some(end.map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end])))
    };
    Unread { count: later().count(), lines: later().take(SHOWN_MAX).filter_map(text).collect() }
}
