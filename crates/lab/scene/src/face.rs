//! The face of a cell: the one thing that it says about its entry, in the rings and on the board.
//!
//! The face depends only on the entry and on how the run began. So no step of a lesson changes it. Less room only makes it shorter.

use std::borrow::Cow;

use recraft_explain::data::written;
use recraft_explain::node_log::{BEFORE_CONDITION, brief_content};
use recraft_explain::words::reconfiguration::config_letter;
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{Index, Term};
use recraft_sim::requests::Requests;
use recraft_sim::setup::Setup;

use crate::geometry::{Point, Rect};
use crate::layout::LEAST_LETTERS;
use crate::scene::BOLD;
use crate::text::{clip, width};
use crate::thing::{Presence, Thing};

#[derive(Clone, Debug, PartialEq)]
pub enum CellFace {
    /// A no-op entry, or the first entry of a merged cluster. Neither asks a node to do anything.
    Dot,
    /// A step of a split or a merge.
    Letter(char),
    /// Any other change of the configuration.
    Diamond,
    Fruit(Thing),
    /// What the entry says, such as "x = 2".
    Value(String),
    /// The logs are rows of terms, or nothing else is known of the entry.
    Term(Term),
}

impl CellFace {
    /// `has_only_terms` is what [`has_only_terms`] says about the run.
    pub(crate) fn of(entry: &Entry, requests: &Requests, has_only_terms: bool) -> Self {
        if let Some(letter) = entry.config().and_then(letter) {
            return Self::Letter(letter);
        }
        if has_only_terms {
            return Self::Term(entry.id.at.term);
        }
        match &entry.payload {
            Payload::Noop => Self::Dot,
            Payload::Command(command) => match fruit(&command.operation, requests) {
                Some(fruit) => Self::Fruit(fruit),
                None => Self::Value(brief_content(entry)),
            },
            Payload::Config(_) if matches!(entry.config(), Some(ConfigEntry::Genesis(_))) => Self::Dot,
            Payload::Config(_) => Self::Diamond,
        }
    }

    /// What is written. A dot, a diamond and a fruit are drawn.
    #[must_use]
    pub fn text(&self) -> Cow<'_, str> {
        match self {
            Self::Dot | Self::Diamond | Self::Fruit(_) => Cow::Borrowed(""),
            Self::Letter(letter) => letter.to_string().into(),
            Self::Value(value) => value.into(),
            Self::Term(term) => term.to_string().into(),
        }
    }

    pub(crate) const fn is_config(&self) -> bool {
        matches!(self, Self::Letter(_) | Self::Diamond)
    }

    /// Its width at this text size.
    pub(crate) fn width(&self, size: f32) -> f32 {
        match self {
            Self::Dot => 0.5 * size,
            Self::Diamond => size,
            Self::Fruit(_) => 1.4 * size,
            _ => BOLD * width(&self.text(), size),
        }
    }

    pub(crate) fn height(&self, size: f32) -> f32 {
        if matches!(self, Self::Fruit(_)) { self.width(size) } else { size }
    }

    /// The face in `room` pixels. A value becomes smaller than `wished` before it becomes shorter.
    pub(crate) fn inscribed(&self, at: Point, wished: f32, room: f32) -> Option<Inscription> {
        let least = LEAST_LETTERS.min(wished);
        let size = wished.min((room / self.width(1.0).max(0.1)).floor());
        let (face, size) = match self {
            _ if size >= least => (self.clone(), size),
            Self::Value(value) => (Self::Value(shortened(value, least, room / BOLD)), least),
            // One bold sign can be read in a smaller size than words.
            _ => (self.clone(), size),
        };
        if size < LEAST_SIGN || face.width(size) > room {
            return None;
        }
        Some(Inscription { face, at, size })
    }
}

/// Smaller faces are left out.
const LEAST_SIGN: f32 = 7.0;

/// A face at its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Inscription {
    pub face: CellFace,
    /// Its middle.
    pub at: Point,
    /// The text size.
    pub size: f32,
}

impl Inscription {
    #[must_use]
    pub fn bounds(&self) -> Rect {
        Rect::centred(self.at, self.face.width(self.size), self.face.height(self.size))
    }
}

fn fruit(operation: &Operation, requests: &Requests) -> Option<Thing> {
    let thing = Thing::new(requests, operation.key(), written(operation)?, Presence::Kept);
    if thing.fruit.is_some() { Some(thing) } else { None }
}

pub(crate) fn letter(entry: &ConfigEntry) -> Option<char> {
    config_letter(entry)?.chars().next()
}

/// Whether the run begins with logs that are rows of terms, as on a slide: no entry was given a value. The history
/// of a slide begins with an empty row for each node.
pub(crate) fn has_only_terms(setup: &Setup) -> bool {
    let mut entries = setup.stage.values().flat_map(|stage| stage.log.iter().enumerate()).peekable();
    if entries.peek().is_none() {
        return matches!(&setup.clusters[..], [cluster] if cluster.members.len() == setup.stage.len())
            && setup.stage.values().all(|stage| !stage.leads && stage.vote.is_none());
    }
    entries.all(|(place, entry)| {
        entry
            .operation
            .as_ref()
            .is_none_or(|operation| says_nothing(operation, entry.term, place as Index + 1))
    })
}

/// Practice questions and the histories of slides have writes whose values only repeat the term and the index.
pub(crate) fn says_nothing(operation: &Operation, term: Term, index: Index) -> bool {
    matches!(operation, Operation::Put { value, .. } if *value.as_str() == format!("{term}.{index}"))
}

/// The width in which [`shortened`] need not cut the written value itself.
pub(crate) fn least_width(value: &str, size: f32) -> f32 {
    let value = value.split_once(BEFORE_CONDITION).map_or(value, |(write, _)| write);
    let Some((key, own)) = [" = ", " + "].iter().find_map(|sign| value.split_once(sign)) else {
        return width(value, size);
    };
    if own.starts_with(char::is_alphabetic) {
        return width(own, size);
    }
    // A number keeps its sign, and a key of one letter.
    let before = if key.len() == 1 { "x=" } else { "=" };
    width(before, size) + width(own, size)
}

/// The longest form of a value that has room: "door = open", "door=open", "open", "op…" or "o".
pub(crate) fn shortened(value: &str, size: f32, room: f32) -> String {
    let fits = |text: &str| width(text, size) <= room;
    if fits(value) {
        return value.to_owned();
    }
    let tight = value.replace(" = ", "=").replace(" + ", "+");
    if fits(&tight) {
        return tight;
    }
    if let Some((write, _)) = tight.split_once(BEFORE_CONDITION) {
        // The key goes before the condition does, because "seat=bob" would claim that Bob gets the seat.
        let start = write.find('=').unwrap_or(0);
        let is_word = write[start..].trim_start_matches('=').starts_with(char::is_alphabetic);
        let keyless = if is_word { tight[start..].trim_start_matches('=') } else { &tight[start..] };
        if fits(keyless) {
            return keyless.to_owned();
        }
        let own = keyless.split(BEFORE_CONDITION).next().unwrap_or(keyless);
        return shortened(own, size, room);
    }
    // A number alone would look like a term, so its sign stays. The key is the last choice, because all its writes look equal.
    let part = match tight.split_once(['=', '+']) {
        Some((_, own)) if own.starts_with(char::is_alphabetic) => own,
        Some((key, _)) if fits(&tight[key.len()..]) => &tight[key.len()..],
        Some((key, _)) if fits(key) => key,
        _ => &tight,
    };
    let cut = clip(part, size, room);
    if cut.chars().count() > 2 || cut == part { cut } else { part.chars().take(1).collect() }
}
