//! Leaders that get responses, and make little or nothing of them.
//!
//! A leader can send many requests before it has read the first response. So only *rounds* count: each request is sent
//! after the response before it has arrived, and gets its own response quickly.

use std::collections::BTreeMap;

use recraft_i18n::t;

use crate::event::{Message, MessageKind, Node, Position, Term, What};
use crate::trace::Trace;
use crate::wire::ballots::majority;
use crate::wire::timing::elapsed_us;

use super::{Question, Stall};

/// A slower response means a busy machine or a slow network, and the leader may have stopped waiting for it.
const QUICK_US: u64 = 50_000;
/// A stall has at least so many rounds, and lasts at least so long.
const ROUNDS: usize = 8;
const STALL_US: u64 = 1_000_000;
/// Going back by one entry is what Figure 2 says. It hurts only on a long way.
const STEPS_BACK: usize = 20;

/// A request of a leader, and a response of the same term that has reached it. Moments are places in the trace.
#[derive(Clone, Copy)]
struct Round<'a> {
    leader: Node,
    follower: Node,
    term: Term,
    request: &'a Message,
    ok: Option<bool>,
    sent: usize,
    learned: usize,
}

impl<'a> Round<'a> {
    fn of(trace: &'a Trace, response: &Message, learned: usize) -> Option<Self> {
        let request = trace.request_of(response)?;
        if response.kind != MessageKind::AppendResponse || response.term > request.term {
            return None;
        }
        Some(Self {
            leader: request.from?,
            follower: request.to?,
            term: request.term?,
            request,
            ok: response.ok,
            sent: request.sent?,
            learned,
        })
    }
}

/// Rounds that follow each other.
#[derive(Clone, Copy)]
struct Series<'a> {
    first: Round<'a>,
    last: Round<'a>,
    count: usize,
}

impl<'a> Series<'a> {
    const fn new(first: Round<'a>) -> Self {
        Self { first, last: first, count: 1 }
    }

    fn add(&mut self, trace: &Trace, round: Round<'a>) {
        if round.sent > self.last.learned && elapsed_us(trace, round.sent, round.learned) <= QUICK_US {
            self.last = round;
            self.count += 1;
        }
    }

    fn lasts(&self, trace: &Trace, rounds: usize) -> bool {
        self.count >= rounds && elapsed_us(trace, self.first.learned, self.last.sent) >= STALL_US
    }
}

/// A leader and one of its followers, in one term.
#[derive(Default)]
struct Link<'a> {
    /// The last entry that the follower has acknowledged.
    acknowledged: u64,
    /// By their previous index: the requests that were refused, and never accepted later.
    refused: BTreeMap<u64, Series<'a>>,
    /// Refusals, each of which begins one entry earlier.
    steps_back: Option<Series<'a>>,
    /// Accepted entries that begin at the same index, with no later ones since.
    resent: Option<Series<'a>>,
    snapshots: Option<Series<'a>>,
}

/// A leader in one term.
#[derive(Default)]
struct Leader<'a> {
    term: Term,
    links: BTreeMap<Node, Link<'a>>,
    /// Its first entry of this term.
    own_from: Option<u64>,
    /// The highest commit index that it has sent.
    commit: u64,
    /// An entry that it could commit, with the rounds since.
    uncommitted: Option<(u64, Series<'a>)>,
}

struct Search<'a> {
    trace: &'a Trace,
    /// Some programs never say yes to a heartbeat. Then a no means nothing.
    accepts_heartbeats: bool,
    found: BTreeMap<Stall, Question>,
}

pub(super) fn stalls(trace: &Trace) -> Vec<Question> {
    let accepts_heartbeat = |response: &Message| {
        let is_heartbeat = |request: &Message| request.kind == MessageKind::Append && request.count() == 0;
        response.ok == Some(true) && trace.request_of(response).is_some_and(is_heartbeat)
    };
    let accepts_heartbeats = trace.messages().iter().any(accepts_heartbeat);
    let mut search = Search { trace, accepts_heartbeats, found: BTreeMap::new() };
    let mut leaders: Vec<Leader<'_>> = trace.nodes().iter().map(|_| Leader::default()).collect();
    for (at, event) in trace.events().iter().enumerate() {
        let leader = &mut leaders[event.node.place()];
        match event.what {
            What::Sent(id) => search.sent(leader, trace.message(id)),
            What::Received(id) => {
                if let Some(round) = Round::of(trace, trace.message(id), at)
                    && round.term == leader.term
                {
                    search.round(leader, round);
                }
            }
            What::Crashed => {
                search.end_term(&std::mem::take(leader));
                for link in leaders.iter_mut().filter_map(|leader| leader.links.remove(&event.node)) {
                    search.end_link(&link);
                }
            }
            _ => {}
        }
    }
    for leader in &leaders {
        search.end_term(leader);
    }
    search.found.into_values().collect()
}

impl<'a> Search<'a> {
    fn sent(&mut self, leader: &mut Leader<'a>, message: &Message) {
        let (MessageKind::Append | MessageKind::Snapshot, Some(term)) = (&message.kind, message.term) else {
            return;
        };
        if term < leader.term {
            return;
        }
        if term > leader.term {
            self.end_term(&std::mem::replace(leader, Leader { term, ..Leader::default() }));
        }
        let own = message.entries.iter().flatten().find(|entry| entry.term == Some(term));
        leader.own_from = leader.own_from.into_iter().chain(own.map(|entry| entry.index)).min();
        leader.commit = leader.commit.max(message.commit.unwrap_or(0));
        if leader.uncommitted.is_some_and(|(index, _)| index <= leader.commit) {
            leader.uncommitted = None;
        }
    }

    fn round(&mut self, leader: &mut Leader<'a>, round: Round<'a>) {
        let link = leader.links.entry(round.follower).or_default();
        match (&round.request.kind, round.request.previous, round.ok) {
            (MessageKind::Snapshot, ..) => self.snapshot(link, round),
            (_, Some(previous), Some(false)) => self.refused(link, round, previous),
            (_, Some(previous), Some(true)) => {
                self.accepted(link, round, previous);
                self.count_copies(leader, round);
            }
            _ => {}
        }
    }

    fn snapshot(&mut self, link: &mut Link<'a>, round: Round<'a>) {
        // The pieces of one snapshot differ in a field such as `offset`.
        let is_same = |old: &Message| old.until == round.request.until && old.own == round.request.own;
        match &mut link.snapshots {
            Some(series) if is_same(series.first.request) => series.add(self.trace, round),
            _ => self.end_snapshots(link.snapshots.replace(Series::new(round))),
        }
    }

    fn refused(&mut self, link: &mut Link<'a>, round: Round<'a>, previous: Position) {
        // Heartbeats can have a fixed previous index, which the leader never meant to repair.
        let asks_for_repair = self.accepts_heartbeats && previous.index > link.acknowledged;
        if round.request.count() > 0 || asks_for_repair {
            link.refused
                .entry(previous.index)
                .and_modify(|series| series.add(self.trace, round))
                .or_insert_with(|| Series::new(round));
        }
        let before = link.steps_back.and_then(|series| series.last.request.previous);
        match (&mut link.steps_back, before) {
            // A request that was sent again, or that is late.
            (_, Some(before)) if previous.index >= before.index => {}
            // Where each entry has another term, going back by a term looks the same.
            (Some(series), Some(before))
                if previous.index + 1 == before.index && previous.term == before.term =>
            {
                series.last = round;
                series.count += 1;
            }
            _ => self.end_steps_back(link.steps_back.replace(Series::new(round))),
        }
    }

    fn accepted(&mut self, link: &mut Link<'a>, round: Round<'a>, previous: Position) {
        let until = round.request.until.unwrap_or(previous.index);
        link.refused = link.refused.split_off(&until.saturating_add(1));
        self.end_steps_back(link.steps_back.take());
        let resent_after = link.resent.and_then(|series| series.first.request.previous);
        if resent_after.is_some_and(|before| previous.index > before.index) {
            link.resent = None;
        }
        // Some programs accept each heartbeat, so only entries count.
        if round.request.count() > 0 {
            link.acknowledged = link.acknowledged.max(until);
            match &mut link.resent {
                Some(series) if resent_after == Some(previous) => series.add(self.trace, round),
                Some(_) => {}
                None => link.resent = Some(Series::new(round)),
            }
        }
    }

    fn count_copies(&self, leader: &mut Leader<'a>, round: Round<'a>) {
        if let Some((index, series)) = &mut leader.uncommitted {
            // A leader may tell a follower only about the entries that this follower has.
            if round.request.commit.is_some() && leader.links[&round.follower].acknowledged >= *index {
                series.add(self.trace, round);
            }
            return;
        }
        let mut acknowledged: Vec<u64> = leader.links.values().map(|link| link.acknowledged).collect();
        acknowledged.sort_unstable();
        // The leader has a copy, too.
        let followers = majority(self.trace) - 1;
        if let Some(&index) = acknowledged.iter().nth_back(followers.saturating_sub(1))
            && index > leader.commit
            && leader.own_from.is_some_and(|own| own <= index)
        {
            leader.uncommitted = Some((index, Series::new(round)));
        }
    }

    fn end_term(&mut self, leader: &Leader<'a>) {
        for link in leader.links.values() {
            self.end_link(link);
        }
        if let Some((index, series)) = leader.uncommitted
            && series.lasts(self.trace, ROUNDS)
        {
            let what = t!(
                "{leader} knew that a majority has entry {index} of its own term. But its next {count} AppendEntries did not commit it.",
                leader = self.trace.name(series.first.leader),
                index = self.trace.own_index(index),
                count = series.count - 1
            );
            self.ask(Stall::CommitStays, what, &series);
        }
    }

    fn end_link(&mut self, link: &Link<'a>) {
        let trace = self.trace;
        self.end_steps_back(link.steps_back);
        self.end_snapshots(link.snapshots);
        if let Some((&index, series)) = link.refused.iter().find(|(_, series)| series.lasts(trace, ROUNDS)) {
            let what = t!(
                "{follower} refused to continue after entry {index}, but {leader} asked for the same {count} times.",
                follower = trace.name(series.first.follower),
                index = trace.own_index(index),
                leader = trace.name(series.first.leader),
                count = series.count
            );
            self.ask(Stall::RepeatsRefused, what, series);
        }
        if let Some(series) = link.resent
            && series.lasts(trace, ROUNDS)
        {
            let what = t!(
                "{follower} acknowledged entry {index}, but {leader} sent it {count} more times.",
                follower = trace.name(series.first.follower),
                index = trace.own_index(previous_index(series.first).saturating_add(1)),
                leader = trace.name(series.first.leader),
                count = series.count - 1
            );
            self.ask(Stall::RepeatsAcknowledged, what, &series);
        }
    }

    fn end_steps_back(&mut self, series: Option<Series<'a>>) {
        if let Some(series) = series
            && series.lasts(self.trace, STEPS_BACK)
        {
            let what = t!(
                "After each refusal of {follower}, {leader} went back by only one entry: from entry {first} to entry {last}.",
                follower = self.trace.name(series.first.follower),
                leader = self.trace.name(series.first.leader),
                first = self.trace.own_index(previous_index(series.first)),
                last = self.trace.own_index(previous_index(series.last))
            );
            self.ask(Stall::BacksUpByOne, what, &series);
        }
    }

    fn end_snapshots(&mut self, series: Option<Series<'a>>) {
        if let Some(series) = series
            && series.lasts(self.trace, ROUNDS)
        {
            let what = t!(
                "{leader} sent the snapshot up to entry {index} to {follower} {count} times, and got a response each time.",
                leader = self.trace.name(series.first.leader),
                index = self.trace.own_index(series.first.request.until.unwrap_or(0)),
                follower = self.trace.name(series.first.follower),
                count = series.count
            );
            self.ask(Stall::RepeatsSnapshot, what, &series);
        }
    }

    fn ask(&mut self, stall: Stall, what: String, series: &Series<'a>) {
        let events = vec![series.first.sent, series.first.learned, series.last.sent];
        self.found.entry(stall).or_insert(Question { stall, what, events });
    }
}

fn previous_index(round: Round<'_>) -> u64 {
    round.request.previous.map_or(0, |previous| previous.index)
}
