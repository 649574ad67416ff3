//! The words for [downtime](recraft_sim::downtime).

use std::ops::Range;

use recraft_protocol::keys::KeyRanges;
use recraft_sim::downtime::{Total, pieces, stretches_of};
use recraft_sim::tracks::Tracks;
use recraft_words::punctuation::paragraph;
use recraft_words::t;

use super::keys::keys;
use super::lists::duration;

/// "420 ms", or "at least 2.00 s" if it is not over.
#[must_use]
pub fn total(total: Total) -> String {
    let time = duration(total.us);
    match total {
        Total { is_open: true, .. } => t!("at least {time}", time),
        Total { us: 0, .. } => "0 ms".into(),
        Total { .. } => time,
    }
}

#[must_use]
pub fn meaning() -> &'static str {
    t!(
        "These keys cannot be written: no leader both accepts a write and reaches a quorum. A leader that is cut off serves nobody, even if it does not know that yet. Clients usually wait longer, because they must still find the leader."
    )
}

/// One sentence for each range of `ranges` that cannot be written at some moment of `time`. A downtime counts as a whole, also
/// if it begins earlier or ends later. `None` if there is none.
#[must_use]
pub fn downtime_words(tracks: &Tracks, ranges: &KeyRanges, time: &Range<u64>, end_us: u64) -> Option<String> {
    let downtimes = tracks.downtimes(&(0..end_us));
    let mut alike: Vec<(Total, KeyRanges)> = Vec::new();
    for piece in pieces(tracks.lineage()).into_iter().filter(|piece| ranges.contains(&piece.start)) {
        let mut own = Total::default();
        for stretch in stretches_of(&piece.start, &downtimes) {
            if stretch.start < time.end && stretch.end > time.start {
                own = Total { is_open: stretch.end == end_us, us: own.us + stretch.end - stretch.start };
            }
        }
        let piece = KeyRanges::of([piece]);
        match alike.iter_mut().find(|(known, _)| *known == own) {
            Some((_, known)) => *known = known.union(&piece),
            None if own.us > 0 => alike.push((own, piece)),
            None => {}
        }
    }
    let say = |(own, ranges): &(Total, KeyRanges)| {
        t!("Downtime of {keys}: {time}.", keys = keys(ranges), time = total(*own))
    };
    let sentences: Vec<String> = alike.iter().map(say).collect();
    if sentences.is_empty() { None } else { Some(paragraph(&sentences)) }
}
