//! Which cluster owns which keys at which time, and the letters of a figure.
//!
//! Each key has one height, at all times. The starts of all key ranges divide the river into rows of the same
//! height. So you can also see a cluster with few keys.

use recraft_checks::lineage::{ClusterRecord, Lineage};
use recraft_history::lesson::Says;
use recraft_protocol::types::{ClusterId, Epoch};
use recraft_telling::words::keys::keys;
use recraft_words::t;

use crate::session::Session;
use crate::ui::words::milliseconds;

use super::super::model::{Band, Place};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct River {
    pub lives: Vec<Life>,
    /// The moments of the captions that start with a letter, as in a figure of a paper.
    pub letters: Vec<Letter>,
}

/// The time in which a cluster owns its keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Life {
    pub cluster: ClusterId,
    pub epoch: Epoch,
    pub place: Place,
    /// Its name is here: the longest time with a leader, or else its whole life.
    pub name_us: (u64, u64),
    pub born_us: u64,
    pub is_led: bool,
    pub keys: String,
    /// The same in words.
    pub says: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Letter {
    pub letter: char,
    pub at_us: u64,
    /// The number of its beat.
    pub beat: usize,
    /// Whether the run is at this caption, or between it and the next letter.
    pub is_shown: bool,
}

/// The rows of a cluster's keys. There are several places if its keys are not next to each other.
pub fn places(record: &ClusterRecord, lineage: &Lineage) -> Vec<Place> {
    let mut starts: Vec<&str> = lineage
        .iter()
        .flat_map(|record| record.ranges.ranges())
        .flat_map(|range| [Some(range.start.as_str()), range.end.as_deref()])
        .flatten()
        .chain([""])
        .collect();
    starts.sort_unstable();
    starts.dedup();
    let mut places: Vec<Place> = Vec::new();
    for (row, _) in starts.iter().enumerate().filter(|(_, start)| record.ranges.contains(start)) {
        match places.last_mut().filter(|last| last.first + last.rows == row) {
            Some(last) => last.rows += 1,
            None => places.push(Place { first: row, rows: 1, of: starts.len() }),
        }
    }
    places
}

impl River {
    /// The river of this run. `None` while there has been only one cluster.
    pub fn of(session: &Session, bands: &[Band], head_us: u64) -> Option<Self> {
        let lineage = session.history().branch().lineage();
        let is_known = |at_us: u64| session.hidden_from_us().is_none_or(|hidden_us| at_us < hidden_us);
        let known = || lineage.iter().filter(|record| is_known(record.born_us));
        known().nth(1)?;
        let life = |record: &ClusterRecord| {
            let ended_us = record.ended_us.filter(|&us| is_known(us));
            life(&ClusterRecord { ended_us, ..record.clone() }, lineage, bands, head_us)
        };
        let mut letters = letters(session);
        letters.retain(|letter| is_known(letter.at_us));
        Some(Self { lives: known().filter_map(life).collect(), letters })
    }
}

fn life(record: &ClusterRecord, lineage: &Lineage, bands: &[Band], head_us: u64) -> Option<Life> {
    let place = places(record, lineage).into_iter().max_by_key(|place| place.rows)?;
    let born_us = record.born_us;
    let ended_us = record.ended_us.unwrap_or(head_us);
    let cluster = record.cluster;
    let epoch = record.epoch;
    let keys = keys(&record.ranges);
    // Neighbouring bands with a leader are one stretch, although their terms have different shades.
    let mut longest: Option<(u64, u64)> = None;
    let mut led: Option<(u64, u64)> = None;
    for band in bands.iter().filter(|band| band.cluster == Some(cluster) && band.place == place) {
        led = match (band.step, led) {
            (None, _) => None,
            (Some(_), Some((from_us, _))) => Some((from_us, band.until_us)),
            (Some(_), None) => Some((band.from_us, band.until_us)),
        };
        let length =
            |stretch: Option<(u64, u64)>| stretch.map_or(0, |(from_us, until_us)| until_us - from_us);
        if length(led) > length(longest) {
            longest = led;
        }
    }
    let born = milliseconds(born_us);
    let led_since = match longest {
        Some((from_us, _)) => t!("with a leader from {from} ms on", from = milliseconds(from_us)),
        None => t!("without a leader").to_owned(),
    };
    let says = match record.ended_us {
        Some(us) => t!(
            "{cluster} · {keys}, epoch {epoch}: from {born} to {ended} ms, {leader}",
            cluster,
            keys,
            epoch,
            born,
            ended = milliseconds(us),
            leader = led_since
        ),
        None => t!(
            "{cluster} · {keys}, epoch {epoch}: since {born} ms, {leader}",
            cluster,
            keys,
            epoch,
            born,
            leader = led_since
        ),
    };
    let name_us = longest.unwrap_or((born_us, ended_us.max(born_us)));
    Some(Life { cluster, epoch, place, name_us, born_us, is_led: longest.is_some(), keys, says })
}

/// The captions of the scenario that start with "(a)", "(b)" and so on.
fn letters(session: &Session) -> Vec<Letter> {
    let Some(card) = session.lesson().filter(|card| !card.left) else { return Vec::new() };
    let letter = |text: &str| {
        let mut characters = text.chars();
        let found = (characters.next(), characters.next(), characters.next());
        if let (Some('('), Some(letter @ 'a'..='z'), Some(')')) = found { Some(letter) } else { None }
    };
    let lettered = card.lesson.script.beats.iter().enumerate().filter_map(|(beat, told)| match &told.says {
        Says::Caption { text, .. } => {
            Some(Letter { letter: letter(text)?, at_us: told.at.at_us, beat, is_shown: false })
        }
        _ => None,
    });
    let mut letters: Vec<Letter> = lettered.collect();
    if let Some(shown) = letters.iter_mut().rfind(|letter| letter.beat <= card.place) {
        shown.is_shown = true;
    }
    letters
}

#[cfg(test)]
mod tests {
    use recraft_protocol::keys::{KeyRange, KeyRanges};

    use super::*;

    #[test]
    fn each_key_has_the_same_height_before_and_after_a_merge() {
        let mut lineage = Lineage::default();
        let all = [("", "h"), ("h", "p"), ("p", ""), ("", "p")];
        for (id, (start, end)) in (1..).zip(all) {
            lineage.add_first(ClusterId(id), [id].into(), KeyRanges::of([KeyRange::new(start, end)]));
        }
        let place = |id| places(lineage.get(ClusterId(id)).unwrap(), &lineage);
        let row = |first, rows| vec![Place { first, rows, of: 3 }];
        assert_eq!([1, 2, 3, 4].map(place), [row(0, 1), row(1, 1), row(2, 1), row(0, 2)]);
    }
}
