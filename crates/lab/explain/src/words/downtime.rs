//! The words for [downtime](recraft_sim::downtime).

use std::ops::Range;

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_sim::downtime::{Total, totals_by_keys};
use recraft_sim::tracks::Tracks;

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
    let counts =
        |key: &str, own: &Range<u64>| ranges.contains(key) && own.start < time.end && own.end > time.start;
    let totals = totals_by_keys(tracks.lineage(), &downtimes, end_us, &counts);
    let say = |(ranges, own): &(KeyRanges, Total)| {
        t!("Downtime of {keys}: {time}.", keys = keys(ranges), time = total(*own))
    };
    let sentences: Vec<String> = totals.iter().map(say).collect();
    if sentences.is_empty() { None } else { Some(paragraph(&sentences)) }
}
