//! What differs between two runs. Each sentence has only values that were measured in them, and names no cause.

use std::cmp::Reverse;
use std::mem::discriminant;
use std::ops::Range;

use recraft_i18n::punctuation::{two_sentences, with_brackets, with_colon};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClusterId, NodeId, Term};
use recraft_sim::downtime::{Downtime, Total, pieces, totals_by_keys};
use recraft_sim::order::Order;
use recraft_sim::tracks::{Ending, Goal, Request, Tracks};

use crate::words::downtime::total;
use crate::words::keys::keys;
use crate::words::lists::duration;

/// What a sentence is about, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Safety,
    /// A request ends in another way, or starts only now.
    Ending,
    /// Often only because an equal request now works, so this comes after that one.
    NoStart,
    Downtime,
    Leader,
    /// A request takes another time. The largest difference comes first.
    Duration(Reverse<u64>),
    /// It is the same in both runs, or only repeats the edit.
    Background,
}

type Sentence = (Rank, String);

/// Two runs, as far as both reach.
pub struct Comparison<'a> {
    pub before: &'a Tracks,
    pub now: &'a Tracks,
    pub end_us: u64,
    /// Of two that are equally important, the later one in this list is reported first.
    pub requests: Vec<RequestPair<'a>>,
    pub names: &'a NodeNames,
}

/// One request in both runs. It is `None` where it does not start.
#[derive(Clone, Copy)]
pub struct RequestPair<'a> {
    pub before: Option<&'a Request>,
    pub now: Option<&'a Request>,
    /// Whether only one run was given its command. Then it is no news that the request starts only there.
    pub is_edit: bool,
}

impl Comparison<'_> {
    /// There is at least one sentence, and the most important is first.
    #[must_use]
    pub fn differences(&self) -> Vec<String> {
        let mut found = Vec::new();
        found.extend(self.safety());
        found.push(self.downtime());
        found.extend(self.now.lineage().iter().filter_map(|record| self.leaders(record.cluster)));
        // The later request is closer to what the user is doing.
        let mut pairs = self.requests.clone();
        pairs.reverse();
        // A reconfiguration concerns all clients.
        pairs.order_by_key(|pair| pair.now.or(pair.before).is_some_and(is_of_client));
        found.extend(pairs.into_iter().filter_map(|pair| self.request(pair)));
        found.order_by_key(|(rank, _)| *rank);
        found.into_iter().map(|(_, sentence)| sentence).collect()
    }

    const fn time(&self) -> Range<u64> {
        0..self.end_us
    }

    fn safety(&self) -> Option<Sentence> {
        let end = duration(self.end_us);
        let runs = [self.before, self.now];
        let losses = runs.map(|tracks| tracks.first_loss_us(self.end_us).map(duration));
        let failures = runs.map(|tracks| tracks.violations(&self.time()).first().copied().map(duration));
        // After a failed check, data can be gone without a proof of it. So only a run without one is said to lose nothing.
        let sentence = match (losses, failures) {
            ([None, Some(at)], [None, _]) if self.before.may_have_lost_data(self.end_us) => {
                t!("Now committed data is lost at {at}. Before, some may have been lost, too.", at)
            }
            ([Some(at), None], [_, None]) if self.now.may_have_lost_data(self.end_us) => {
                t!("Now some data may still be lost. Before, committed data was lost at {at}.", at)
            }
            ([None, Some(at)], [None, _]) => {
                t!("Now committed data is lost at {at}. Before, none was lost by {end}.", at, end)
            }
            ([None, Some(now)], [Some(before), _]) => {
                t!(
                    "Now committed data is lost at {now}. Before, a safety check failed at {before}.",
                    now,
                    before
                )
            }
            ([Some(at), None], [_, None]) => self.saved_data(&at),
            ([Some(before), None], [_, Some(now)]) => {
                t!(
                    "Now a safety check fails at {now}. Before, committed data was lost at {before}.",
                    now,
                    before
                )
            }
            (_, [None, None]) => return None,
            (_, [None, Some(at)]) => {
                t!("Now a safety check fails at {at}. Before, none had failed by {end}.", at, end)
            }
            (_, [Some(at), None]) => {
                t!("Now no safety check has failed by {end}. Before, one failed at {at}.", end, at)
            }
            (_, [Some(before), Some(at)]) if before == at => {
                t!("A safety check fails at {at} in both runs.", at)
            }
            (_, [Some(before), Some(now)]) => {
                t!("A safety check fails in both runs: now at {now}, before at {before}.", now, before)
            }
        };
        Some((Rank::Safety, sentence))
    }

    /// The sentence for data that was lost `at` this time, and no longer is. Often only it is in sight, so it names the price.
    fn saved_data(&self, at: &str) -> String {
        let end = duration(self.end_us);
        let [has_stopped, stops] = [self.before, self.now]
            .map(|tracks| Total::of(&tracks.downtimes(&self.time()), self.end_us).is_open);
        if stops && !has_stopped {
            t!("Now no data is lost by {end}, but some keys are still not writable.", end)
        } else {
            t!("Now no data is lost by {end}. Before, committed data was lost at {at}.", end, at)
        }
    }

    /// If only some keys differ, it counts only these. Otherwise, keys that are stuck in both runs would hide the difference.
    fn downtime(&self) -> Sentence {
        let runs = [self.before, self.now];
        let early_fault_us = runs.iter().filter_map(|tracks| tracks.early_fault_us(self.end_us)).min();
        let mut downtimes = runs.map(|tracks| tracks.counted_downtimes(early_fault_us, self.end_us));
        let [old, new] = runs.map(|tracks| pieces(tracks.lineage()));
        let finest = if old.len() > new.len() { old } else { new };
        let mut differing = Vec::new();
        for piece in finest {
            let totals = downtimes.each_ref().map(|own| self.total_of(&piece, own));
            if total(totals[0]) != total(totals[1]) {
                differing.push((piece, totals));
            }
        }
        let changed = KeyRanges::of(differing.iter().map(|(piece, _)| piece.clone()));
        if !changed.is_empty() {
            for own in &mut downtimes {
                own.retain(|downtime| downtime.keys.overlaps(&changed));
            }
        }
        let totals = downtimes.each_ref().map(|own| Total::of(own, self.end_us));
        if !totals[0].is_open
            && let Some((stopped, at_us)) = self.last_stop(&downtimes[1], &changed)
        {
            let [at, end] = [at_us, self.end_us].map(duration);
            let sentence = t!(
                "Now the downtime of {keys} begins at {at}, and has not ended by {end}.",
                keys = keys(&stopped),
                at,
                end
            );
            return (Rank::Downtime, sentence);
        }
        // A long downtime of other keys can also hide most of the difference. So can one that has moved to other keys.
        differing.order_by_key(|(_, own)| Reverse(gap_us(*own)));
        let [before, now] = totals.map(total);
        if let Some((piece, own)) = differing.first()
            && (gap_us(*own) > 2 * gap_us(totals) || before == now)
        {
            let grows = |[before, now]: &[Total; 2]| now.us > before.us;
            let mut sentence = change_of(&KeyRanges::of([piece.clone()]), *own);
            if let Some((piece, other)) = differing.iter().find(|(_, other)| grows(other) != grows(own)) {
                sentence = two_sentences(sentence, change_of(&KeyRanges::of([piece.clone()]), *other));
            }
            (Rank::Downtime, sentence)
        } else if before == now {
            (Rank::Background, t!("The downtime is {now} in both runs.", now))
        } else {
            (Rank::Downtime, change_of(&changed, totals))
        }
    }

    /// For how long any of these keys cannot be written.
    fn total_of(&self, piece: &KeyRange, downtimes: &[Downtime]) -> Total {
        let piece = KeyRanges::of([piece.clone()]);
        let own: Vec<Downtime> =
            downtimes.iter().filter(|downtime| downtime.keys.overlaps(&piece)).cloned().collect();
        Total::of(&own, self.end_us)
    }

    /// Of the `changed` keys that cannot be written at the end of the present run: those that have stopped first, and when.
    fn last_stop(&self, downtimes: &[Downtime], changed: &KeyRanges) -> Option<(KeyRanges, u64)> {
        let is_last = |key: &str, time: &Range<u64>| changed.contains(key) && time.end == self.end_us;
        let totals = totals_by_keys(self.now.lineage(), downtimes, self.end_us, &is_last);
        let (stopped, total) = totals.into_iter().max_by_key(|(_, total)| *total)?;
        Some((stopped, self.end_us - total.us))
    }

    /// `None` if the runs agree on the leaders, or if the cluster has other nodes or keys in the other run.
    fn leaders(&self, cluster: ClusterId) -> Option<Sentence> {
        let (old, new) = (self.before.lineage().get(cluster)?, self.now.lineage().get(cluster)?);
        if old.members != new.members || old.ranges != new.ranges {
            return None;
        }
        let [before, now] = [self.before, self.now].map(|tracks| tenures(tracks, cluster, &self.time()));
        let (&(former, _), &(latest, _)) = (before.last()?, now.last()?);
        let leader = self.names.of(latest);
        let still_leads = |tracks: &Tracks| {
            tracks
                .phases(cluster, &self.time())
                .last()
                .is_some_and(|last| last.value.working_leader().is_some())
        };
        let mut sentence =
            if now.len() == 1 && before.len() > 1 && before[0].0 == latest && still_leads(self.now) {
                t!("{leader} now stays leader.", leader)
            } else if now.len() > 1
                && before.len() == 1
                && now[0].0 == former
                && latest != former
                && still_leads(self.before)
            {
                t!(
                    "{former} no longer stays leader. The last election goes to {leader}.",
                    former = self.names.of(former),
                    leader
                )
            } else if now.len() != before.len() {
                tn!(
                    now.len() - 1,
                    "A leader is elected again {count} time instead of {before}.",
                    "A leader is elected again {count} times instead of {before}.",
                    before = before.len() - 1
                )
            } else if latest != former {
                t!("The last leader is {leader} instead of {former}.", leader, former = self.names.of(former))
            } else {
                return None;
            };
        if self.now.lineage().iter().nth(1).is_some() {
            sentence = with_colon(cluster, sentence);
        }
        Some((Rank::Leader, sentence))
    }

    fn request(&self, pair: RequestPair<'_>) -> Option<Sentence> {
        let RequestPair { before: old, now: new, is_edit } = pair;
        let what = self.distinct_subject(pair)?;
        let was_dropped = old.is_some_and(|old| matches!(old.ending(self.end_us), Ending::Dropped { .. }));
        let rank_of_single = if is_edit || was_dropped { Rank::Background } else { Rank::NoStart };
        let Some(new) = new else { return Some((rank_of_single, t!("{what} no longer starts.", what))) };
        let now = new.ending(self.end_us);
        let present = self.present(&what, now);
        let Some(old) = old else {
            if !is_edit {
                let rank =
                    if matches!(now, Ending::Dropped { .. }) { Rank::Background } else { Rank::Ending };
                return Some((rank, two_sentences(present, t!("Before, it did not start."))));
            }
            let rank =
                if matches!(now, Ending::Took { .. }) { Rank::Duration(Reverse(0)) } else { Rank::Ending };
            return Some((rank, present));
        };
        let before = old.ending(self.end_us);
        if let (Ending::Took { us: before_us }, Ending::Took { us: now_us }) = (before, now) {
            let [before, now] = [before_us, now_us].map(duration);
            return if before != now {
                Some((
                    Rank::Duration(Reverse(before_us.abs_diff(now_us))),
                    t!("{what} takes {now} instead of {before}.", what, now, before),
                ))
            } else if is_of_client(new) {
                None
            } else {
                Some((Rank::Background, t!("{what} takes {now} in both runs.", what, now)))
            };
        }
        if self.present(&what, before) == present {
            return Some((Rank::Background, two_sentences(present, t!("That was so before, too."))));
        }
        let rank = if discriminant(&before) == discriminant(&now) { Rank::Background } else { Rank::Ending };
        Some((rank, two_sentences(present, past(before))))
    }

    /// The words for a request. If another one has the same, they also name its client or its cluster.
    fn distinct_subject(&self, pair: RequestPair<'_>) -> Option<String> {
        let request = pair.now.or(pair.before)?;
        let what = subject(request);
        let all = self.requests.iter().filter_map(|other| other.now.or(other.before));
        // Times that are a second apart never round to the same words.
        let is_near = |other: &&Request| other.began.at_us.abs_diff(request.began.at_us) < 1_000_000;
        if all.filter(is_near).filter(|other| subject(other) == what).count() < 2 {
            return Some(what);
        }
        if let Goal::Response(client, _) = request.goal {
            return Some(with_brackets(what, client));
        }
        let tracks = if pair.now.is_some() { self.now } else { self.before };
        match tracks.lineage().iter().find(|record| request.first_entry_in(record.cluster).is_some()) {
            Some(record) => Some(with_brackets(what, record.cluster)),
            None => Some(what),
        }
    }

    fn present(&self, what: &str, ending: Ending) -> String {
        let end = duration(self.end_us);
        match ending {
            Ending::Open => t!("{what} has not finished by {end}.", what, end),
            Ending::Unwritable => {
                t!("{what} still has unwritable keys at {end}.", what, end)
            }
            Ending::Took { us } => t!("{what} takes {now}.", what, now = duration(us)),
            Ending::Aborted { at_us } => t!("{what} is aborted at {at}.", what, at = duration(at_us)),
            Ending::Dropped { at_us } => t!("{what} is dropped at {at}.", what, at = duration(at_us)),
        }
    }
}

const fn gap_us([before, now]: [Total; 2]) -> u64 {
    before.us.abs_diff(now.us)
}

/// The sentence for the downtimes of these keys, before and now.
fn change_of(changed: &KeyRanges, totals: [Total; 2]) -> String {
    let [before, now] = totals.map(total);
    if changed.is_empty() || *changed == KeyRanges::everything() {
        t!("The downtime is {now} instead of {before}.", now, before)
    } else {
        t!("The downtime of {keys} is {now} instead of {before}.", keys = keys(changed), now, before)
    }
}

fn past(ending: Ending) -> String {
    match ending {
        Ending::Open => t!("Before, it did not finish.").into(),
        Ending::Unwritable => t!("Before, its keys did not all become writable again.").into(),
        Ending::Took { us } => t!("Before, it took {before}.", before = duration(us)),
        Ending::Aborted { at_us } => t!("Before, it was aborted at {at}.", at = duration(at_us)),
        Ending::Dropped { at_us } => t!("Before, it was dropped at {at}.", at = duration(at_us)),
    }
}

const fn is_of_client(request: &Request) -> bool {
    matches!(request.goal, Goal::Response(..))
}

/// The leaders of a cluster that have had a quorum, in order and each with its term.
fn tenures(tracks: &Tracks, cluster: ClusterId, time: &Range<u64>) -> Vec<(NodeId, Option<Term>)> {
    let mut tenures = Vec::new();
    for span in tracks.phases(cluster, time) {
        tenures.extend(
            span.value.working_leader().map(|leader| (leader, tracks.led_term(leader, span.from_us))),
        );
    }
    tenures.dedup();
    tenures
}

fn subject(request: &Request) -> String {
    let at = duration(request.began.at_us);
    match &request.goal {
        Goal::Response(_, Operation::Get { .. }) => t!("The read at {at}", at),
        Goal::Response(..) => t!("The write at {at}", at),
        Goal::Split => t!("The split at {at}", at),
        Goal::Merge => t!("The merge at {at}", at),
        Goal::Members(members) => tn!(
            members.len(),
            "The change to {count} member at {at}",
            "The change to {count} members at {at}",
            at
        ),
    }
}
