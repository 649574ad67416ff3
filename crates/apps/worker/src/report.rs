//! The report about a log, in the [compact code](recraft_sim::codec) of runs. So the page does not read the log again.

use std::sync::Arc;

use recraft_sim::codec::{Reader, Unreadable, write_number};
use recraft_trace::event::{
    Cause, Cluster, Config, Connection, Entry, Event, FileLine, LoggedFacts, Message, MessageId, MessageKind,
    Miss, NewHistory, Node, NodeSet, Operation, Position, Request, Response, Role, Term, Vote, What,
};
use recraft_trace::read::{Dropped, Notice, Unread};
use recraft_trace::rules::{Broken, Finding, Outcome, Rule};
use recraft_trace::timeline::{
    Bar, Span, Status, Stretch, Timeline, Unanswered, WithoutLeader, WithoutMajority,
};
use recraft_trace::words::timeline::Outages;
use recraft_trace::{
    Election, Failure, Format, Gap, GapKind, Leadership, Length, Onset, OnsetKind, Reason, Report, Sign,
    System, Timers, Trace,
};

use crate::log_story::{LogStory, PeriodLine};

/// Like [`recraft_sim::codec::Codec`], for types of another crate.
trait Pack: Sized {
    fn pack(&self, out: &mut Vec<u8>);

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable>;
}

pub(crate) fn write(report: &Report, story: &LogStory) -> Vec<u8> {
    let mut bytes = Vec::new();
    report.pack(&mut bytes);
    story.pack(&mut bytes);
    bytes
}

/// `None` if the bytes do not come from [`write`].
pub(crate) fn read(bytes: &[u8]) -> Option<(Report, LogStory)> {
    let mut from = Reader::of_own(bytes);
    let report = Pack::unpack(&mut from).ok()?;
    from.end().ok()?;
    Some(report)
}

/// Types that are packed as another one.
macro_rules! like {
    ($($type:ty as $other:ty: |$value:ident| $pack:expr, |$packed:ident| $unpack:expr;)*) => {
        $(impl Pack for $type {
            fn pack(&self, out: &mut Vec<u8>) {
                let $value = self;
                <$other>::pack(&$pack, out);
            }

            fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
                let $packed = <$other>::unpack(from)?;
                $unpack.ok_or(Unreadable::Number)
            }
        })*
    };
}

like! {
    u32 as u64: |number| u64::from(*number), |number| number.try_into().ok();
    usize as u64: |number| *number as u64, |number| number.try_into().ok();
    bool as u64: |is| u64::from(*is), |is| Some(is == 1);
    Arc<str> as String: |text| text.to_string(), |text| Some(text.into());
    Node as u32: |node| node.0, |number| Some(Node(number));
    i64 as u64: |number| number.cast_unsigned(), |number| Some(number.cast_signed());
    NodeSet as u64: |nodes| nodes.0, |number| Some(NodeSet(number));
    Cluster as u32: |cluster| cluster.0, |number| Some(Cluster(number));
    MessageId as usize: |message| message.0, |number| Some(MessageId(number));
    Rule as usize: |rule| *rule as usize, |number| Rule::ALL.into_iter().find(|rule| *rule as usize == number);
    System as usize: |system| *system as usize,
        |number| System::ALL.into_iter().find(|system| *system as usize == number);
    Format as usize: |format| *format as usize,
        |number| Format::ALL.into_iter().find(|format| *format as usize == number);
}

impl Pack for u64 {
    fn pack(&self, out: &mut Vec<u8>) {
        write_number(*self, out);
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        from.number()
    }
}

impl Pack for String {
    fn pack(&self, out: &mut Vec<u8>) {
        self.len().pack(out);
        out.extend_from_slice(self.as_bytes());
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let length = from.length()?;
        Self::from_utf8(from.bytes(length)?.to_vec()).map_err(|_| Unreadable::Text)
    }
}

fn pack_all<T: Pack>(items: &[T], out: &mut Vec<u8>) {
    items.len().pack(out);
    items.iter().for_each(|item| item.pack(out));
}

impl<T: Pack> Pack for Vec<T> {
    fn pack(&self, out: &mut Vec<u8>) {
        pack_all(self, out);
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        (0..from.length()?).map(|_| T::unpack(from)).collect()
    }
}

impl<T: Pack> Pack for Option<T> {
    fn pack(&self, out: &mut Vec<u8>) {
        self.is_some().pack(out);
        if let Some(value) = self {
            value.pack(out);
        }
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        if bool::unpack(from)? { T::unpack(from).map(Some) } else { Ok(None) }
    }
}

macro_rules! pointers {
    ($($type:ident)*) => {
        $(impl<T: Pack> Pack for $type<T> {
            fn pack(&self, out: &mut Vec<u8>) {
                (**self).pack(out);
            }

            fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
                T::unpack(from).map(Self::new)
            }
        })*
    };
}

pointers! { Box Arc }

impl<A: Pack, B: Pack> Pack for (A, B) {
    fn pack(&self, out: &mut Vec<u8>) {
        self.0.pack(out);
        self.1.pack(out);
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok((A::unpack(from)?, B::unpack(from)?))
    }
}

macro_rules! records {
    ($($type:ident { $($field:ident),* $(,)? })*) => {
        $(impl Pack for $type {
            fn pack(&self, out: &mut Vec<u8>) {
                $(self.$field.pack(out);)*
            }

            fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
                Ok(Self { $($field: Pack::unpack(from)?),* })
            }
        })*
    };
}

records! {
    Term { epoch, term }
    Position { index, term }
    Entry { index, term, value }
    Config { voters, outgoing, learners, quorum }
    LoggedFacts {
        fresh, is_guessed, cluster, role, term, vote, leader, has_lost_majority, has_lost_leader, old_leader,
        cause, connection, rivals_in, has_reset_timer, log, last, on_disk, commit, commit_before, snapshot, config,
        cut, has_guessed_author, miss, new_history,
    }
    Miss { peer, is_refused, is_late, for_ms }
    Message {
        from, to, kind, term, previous, entries, last, commit, ok, matched, until, request, is_unclear, own, sent, received, lost,
    }
    Request { client, id, key, operation }
    Response { client, id, ok, value }
    FileLine { file, number }
    Dropped { events, fields, file, line, field, uncertain_from, anonymous_from, nodes }
    Unread { count, lines }
    Event { line, time_us, node, what, facts }
    Broken { rule, what, events }
    Finding { rule, outcome }
    Election { cluster, term, candidates, leader, sign, rivals, replaced }
    Gap { cluster, from, until, kind, elections, length, failure, term_before, term_after, onset }
    Leadership { elections, gaps }
    Failure { worked_us, first_timeout_us, shown_us, led_us, until_us }
    Onset { leader, kind, first_timeout }
    Length { min_us, max_us }
    Timers { heartbeat_us, shortest_timeout_us, longest_timeout_us }
    Report { trace, findings }
    Timeline { cluster, span, bars, without_leader, without_majority }
    Span { from_us, until_us }
    Bar { node, has_log, stretches, unanswered }
    Unanswered { span, peers, asks_for_votes, event }
    Stretch { span, status, event }
    WithoutLeader { gap, certain, possible }
    WithoutMajority { span, down, silent, voters }
    LogStory { heading, answer, obstacle, periods, periods_left_out, outages, zone, text }
    PeriodLine { event, earlier_beginning, what, why }
    Outages { without_leader, without_majority }
}

macro_rules! choices {
    ($($type:ident { $($number:literal $variant:ident $(($($item:ident),*))? $({$($field:ident),*})?),* $(,)? })*) => {
        $(impl Pack for $type {
            fn pack(&self, out: &mut Vec<u8>) {
                match self {
                    $(Self::$variant $(($($item),*))? $({$($field),*})? => {
                        write_number($number, out);
                        $($($item.pack(out);)*)?
                        $($($field.pack(out);)*)?
                    })*
                }
            }

            fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
                Ok(match from.number()? {
                    $($number => {
                        $($(let $item = Pack::unpack(from)?;)*)?
                        $($(let $field = Pack::unpack(from)?;)*)?
                        Self::$variant $(($($item),*))? $({$($field),*})?
                    })*
                    other => return Err(Unreadable::Kind(other)),
                })
            }
        })*
    };
}

choices! {
    Role { 0 Follower, 1 PreCandidate, 2 Candidate, 3 Leader, 4 Learner, 5 NotMember }
    Status { 0 Leads, 1 Follows, 2 Down, 3 Silent, 4 Unknown }
    NewHistory { 0 Alone, 1 Restored, 2 Forced }
    Vote { 0 NotYet, 1 For(node) }
    MessageKind {
        0 Vote, 1 VoteResponse, 2 PreVote, 3 PreVoteResponse, 4 Append, 5 AppendResponse, 6 Snapshot, 7 TimeoutNow,
        8 Other(name),
    }
    Operation { 0 Read, 1 Write(value), 2 Append(value), 3 Delete, 4 Other(name) }
    What {
        0 Changed, 1 Sent(message), 2 Received(message), 3 Lost(message), 4 Crashed, 5 Restarted, 6 Asked(request),
        7 Answered(response), 8 Noted,
    }
    Notice {
        0 Skipped(name), 1 ArrivalUnknown, 2 ClocksDiffer, 3 Dropped(dropped), 4 OnlyLeader, 5 NotUnderstood(lines, line),
        6 UnusedPhrase(phrase), 7 FullWidth(sign), 8 Merged(name), 9 Copy(name), 10 PerhapsTwice,
        11 OtherProcess(name), 12 OneLine(name), 13 DamagedRows { name, rows, line },
    }
    Outcome { 0 Broken(broken), 1 Suspected(broken), 2 Holds { checked }, 3 Unknown }
    Reason { 0 Removed, 1 Transferred, 2 Stopped, 3 Emptied, 4 NoMajority, 5 Unreachable, 6 LeftBehind }
    OnsetKind { 0 Stop, 1 Silence, 2 Transfer, 3 StepDown, 4 LostMajority }
    GapKind { 0 Sure, 1 Doubtful }
    Connection { 0 Opened(peer), 1 Lost(peer), 2 Closed(peer), 3 LeaderClosed }
    Sign { 0 Begins, 1 Ends, 2 Vote, 3 Past }
    Cause {
        0 SlowDisk, 1 OtherClock, 2 BadCertificate, 3 OtherCluster, 4 RemovedMember, 5 NoMemory, 6 NoConnection,
        7 LostLog,
    }
}

/// The states are computed again, because they are larger than the events.
impl Pack for Trace {
    fn pack(&self, out: &mut Vec<u8>) {
        self.format.pack(out);
        [self.complete, self.durable, self.is_damaged, self.only_messages].iter().for_each(|is| is.pack(out));
        self.system.pack(out);
        self.listed.pack(out);
        self.index_shift.pack(out);
        self.has_whole_seconds.pack(out);
        self.zone_us.pack(out);
        self.timers.pack(out);
        self.has_mixed_timers.pack(out);
        self.pre_vote.pack(out);
        self.notices.pack(out);
        self.lines_ignored.pack(out);
        self.unread.pack(out);
        self.timelines.pack(out);
        self.entry_starts.pack(out);
        pack_all(self.nodes(), out);
        pack_all(self.full_names(), out);
        pack_all(self.clusters(), out);
        pack_all(self.messages(), out);
        pack_all(self.events(), out);
        self.leadership().pack(out);
    }

    fn unpack(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut trace = Self::to_restore(Pack::unpack(from)?);
        for is in [&mut trace.complete, &mut trace.durable, &mut trace.is_damaged, &mut trace.only_messages] {
            *is = Pack::unpack(from)?;
        }
        trace.system = Pack::unpack(from)?;
        trace.listed = Pack::unpack(from)?;
        trace.index_shift = Pack::unpack(from)?;
        trace.has_whole_seconds = Pack::unpack(from)?;
        trace.zone_us = Pack::unpack(from)?;
        trace.timers = Pack::unpack(from)?;
        trace.has_mixed_timers = Pack::unpack(from)?;
        trace.pre_vote = Pack::unpack(from)?;
        trace.notices = Pack::unpack(from)?;
        trace.lines_ignored = Pack::unpack(from)?;
        trace.unread = Pack::unpack(from)?;
        trace.timelines = Pack::unpack(from)?;
        trace.entry_starts = Pack::unpack(from)?;
        let names = [Pack::unpack(from)?, Pack::unpack(from)?, Pack::unpack(from)?];
        trace.restore(names, Pack::unpack(from)?, Pack::unpack(from)?, Pack::unpack(from)?);
        Ok(trace)
    }
}

#[cfg(test)]
mod tests {
    use recraft_trace::{Source, open};

    use super::*;

    #[test]
    fn a_report_arrives_as_it_was_sent() {
        let logs = [
            include_str!("../../../../docs/sample-trace.jsonl"),
            "2026-01-01T10:00:00.1Z a1 became leader at term 2\n2026-01-01T10:00:05.0Z a1 became follower at term 3\n",
            "2026-01-01T10:00:00.1Z a1 became leader at term 2\n2026-01-01T10:00:05.0Z b2 became candidate at term 3\n2026-01-01T10:00:05.1Z b2 became leader at term 3\n",
            include_str!("../../../analysis/trace/tests/samples/consul.log"),
            "000100 VOTE S1 asks for votes in T2\n000200 LEAD S1 becomes leader for T2\n000300 LEAD S2 becomes leader for T2\n",
        ];
        for text in logs {
            let sent = Report::of(open(&[Source { name: "log", text }]).unwrap());
            let story = LogStory::of(&sent, &[crate::LogFile { name: "log".into(), text: text.into() }]);
            let bytes = write(&sent, &story);
            let (arrived, arrived_story) = read(&bytes).unwrap();
            assert_eq!(arrived_story, story);
            assert_eq!(arrived.trace.timelines, sent.trace.timelines);
            assert_eq!(arrived.trace.events(), sent.trace.events());
            assert_eq!(arrived.findings, sent.findings);
            assert_eq!(
                (arrived.trace.system, &arrived.trace.listed),
                (sent.trace.system, &sent.trace.listed)
            );
            assert_eq!(arrived.trace.leadership(), sent.trace.leadership());
            assert_eq!(arrived.trace.nodes(), sent.trace.nodes());
            for event in 0..sent.trace.events().len() {
                let (was, is) = (sent.trace.state(event), arrived.trace.state(event));
                assert_eq!(format!("{is:?}"), format!("{was:?}"), "{event}");
            }
            assert!(read(&bytes[..bytes.len() - 1]).is_none());
        }
    }
}
