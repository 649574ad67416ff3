//! The messages of a log that are on their way, and the message of its last event.

use recraft_explain::glyph::Glyph;
use recraft_i18n::t;
use recraft_scene::subject::{Contents, Message, Transit};
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_trace::event::{self as log, MessageId, MessageKind, What};
use recraft_trace::words;

use super::{LogSource, Logged, id};

/// At most this many messages are in a picture. If there are more, it has the latest ones.
const MESSAGES_MAX: usize = 40;
/// A message that is never received is shown for this many events.
const SEEN_FOR: f32 = 12.0;

pub(super) fn all<'a>(source: &'a LogSource<'a>) -> Vec<Message<'a>> {
    let Logged { trace, event, .. } = source.moment;
    let in_focus = trace.events().get(event).and_then(|event| match event.what {
        What::Sent(message) | What::Received(message) | What::Lost(message) => Some(message),
        _ => None,
    });
    let flights = &source.state.flights;
    let others = flights.iter().copied().filter(|&other| Some(other) != in_focus);
    let latest = others.skip(flights.len().saturating_sub(MESSAGES_MAX));
    latest.chain(in_focus).filter_map(|own| message(source, own, Some(own) == in_focus)).collect()
}

/// `None` if the log does not say who sends or gets it, or if it is no longer shown.
fn message<'a>(source: &'a LogSource<'a>, own: MessageId, is_in_focus: bool) -> Option<Message<'a>> {
    let Logged { trace, broken, .. } = source.moment;
    let message = trace.message(own);
    let sender = message.from?;
    let (share, transit) = progress(&source.moment, message)?;
    let is_proof = broken.zip(message.received).is_some_and(|(broken, event)| broken.events.contains(&event));
    let is_late = is_proof && trace.only_messages && trace.is_late(own);
    let glyph = glyph(message);
    Some(Message {
        id: FlightId(own.0 as u64),
        from: Endpoint::Node(id(sender)),
        to: Endpoint::Node(id(message.to?)),
        glyph,
        origin: source.origin(sender, message.term),
        sent_us: None,
        way_us: None,
        share,
        transit,
        is_held: false,
        is_copy: false,
        is_named: false,
        is_idle: glyph == Glyph::Heartbeat,
        is_in_focus,
        change: None,
        remark: None,
        alarm: if is_late { Some(t!("late message")) } else { None },
        text: Box::new(|| words::message(&message.kind)),
        contents: Box::new(move || contents(source, message, sender)),
    })
}

/// The progress of a message, counted in events. A message that is never received is drawn for a few
/// events, up to the middle of its way. The log does not show whether and where it was lost.
fn progress(moment: &Logged<'_>, message: &log::Message) -> Option<(f32, Transit)> {
    let now = moment.event as f32 + moment.share;
    let sent = message.sent.map_or(now, |sent| sent as f32);
    let share = |end: usize| ((now - sent) / (end as f32 - sent).max(1.0)).clamp(0.0, 1.0);
    Some(match (message.received, message.lost) {
        (Some(received), _) => (0.06 + 0.88 * share(received), Transit::Flying),
        (None, Some(lost)) if now >= lost as f32 => {
            (0.5, Transit::Lost { opacity: Some(1.0 - moment.share) })
        }
        (None, Some(lost)) => (0.06 + 0.44 * share(lost), Transit::Flying),
        (None, None) if now > sent + SEEN_FOR => return None,
        (None, None) => (0.06 + 0.44 * (now - sent) / SEEN_FOR, Transit::Flying),
    })
}

fn contents(source: &LogSource<'_>, message: &log::Message, sender: log::Node) -> Contents {
    let term = |place: usize| match (message.previous, message.until) {
        // A recording names each entry only the first time, so its term comes from the log of the sender.
        (Some(previous), Some(_)) => {
            let log = &source.state.nodes.get(sender.place())?.log;
            log.term(previous.index.saturating_add(place as u64 + 1))
        }
        _ => message.entries.as_ref()?.get(place)?.term,
    };
    let first = 0..message.count().min(Contents::ENTRIES_MAX);
    Contents {
        things: Vec::new(),
        first_entries: first.map(|place| source.origin(sender, term(place))).collect(),
        entry_count: message.count(),
    }
}

pub(crate) fn glyph(message: &log::Message) -> Glyph {
    let answered = |yes, no| match message.ok {
        Some(true) => yes,
        Some(false) => no,
        None => Glyph::Reply,
    };
    match &message.kind {
        MessageKind::Vote | MessageKind::PreVote => Glyph::Ballot,
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => answered(Glyph::Vote, Glyph::VoteRefused),
        MessageKind::Append if message.entries.is_some() && message.count() == 0 => Glyph::Heartbeat,
        MessageKind::Append => Glyph::Append,
        MessageKind::AppendResponse if message.ok == Some(false) => Glyph::AppendRefused,
        MessageKind::AppendResponse => Glyph::Ack,
        MessageKind::Snapshot => Glyph::Snapshot,
        MessageKind::TimeoutNow => Glyph::Handover,
        MessageKind::Other(_) => Glyph::Request,
    }
}
