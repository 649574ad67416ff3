//! The sentences that say how their writer gets on with another server, and the complaints.

use crate::event::{Connection, LoggedFacts, Miss, Node, What};
use crate::read::meaning::Meaning;
use crate::read::production::lease::Complaint;
use crate::read::production::nodes::Writer;
use crate::read::production::settings::duration_us;
use crate::read::sentence::{Hole, Said};
use crate::read::{Found, Records};

/// A server can repeat a complaint many times in a second.
const REPEATED_US: u64 = 1_000_000;

/// Whether the sentence says nothing about the role, the term or the leader of its writer.
pub(super) const fn is_note(meaning: Meaning) -> bool {
    matches!(meaning, Meaning::Nothing) || meaning.is_about_connection()
}

/// Adds the event of such a sentence.
pub(super) fn note(said: &Said<'_>, text: &str, writer: Writer, peer: Option<Node>, out: &mut Records) {
    let cause = said.interpretation.cause;
    let facts = LoggedFacts {
        has_guessed_author: writer.is_guessed,
        cluster: out.cluster,
        cause: cause.map(|cause| (cause, peer)),
        connection: peer.and_then(|peer| connection(said.interpretation.meaning, peer)),
        miss: peer.and_then(|peer| miss(said, text, peer)),
        ..LoggedFacts::default()
    };
    let is_about_unknown_peer = said.interpretation.meaning.is_miss() && peer.is_none() && cause.is_none();
    if is_about_unknown_peer || is_repeated(writer.node, &facts, out) {
        return;
    }
    let waited_us = said.values.get(Hole::Lease).and_then(duration_us);
    if let (Some(peer), Some(time_us), Some(waited_us), false) =
        (peer, out.time_us, waited_us, writer.is_guessed)
    {
        out.lease_complaints.push(Complaint { peer, leader: writer.node, time_us, waited_us });
    }
    *out.push(writer.node, Found::Other(What::Noted)) = facts;
}

/// Only a complaint about a member shows for how long this member is missing. Of other ones, the first is enough.
fn is_repeated(node: Node, facts: &LoggedFacts, out: &Records) -> bool {
    let Some(last) = out.list.last() else { return false };
    if last.node != node || last.facts.cause != facts.cause || facts.connection.is_some() {
        return false;
    }
    if facts.miss.is_none() {
        return facts.cause.is_some();
    }
    let is_recent = last.time_us.zip(out.time_us).is_none_or(|(then, now)| then.abs_diff(now) < REPEATED_US);
    last.facts.miss == facts.miss && is_recent
}

const fn connection(meaning: Meaning, peer: Node) -> Option<Connection> {
    match meaning {
        Meaning::GetsConnection => Some(Connection::Opened(peer)),
        Meaning::LosesConnection => Some(Connection::Lost(peer)),
        Meaning::PeerClosesConnection => Some(Connection::Closed(peer)),
        _ => None,
    }
}

fn miss(said: &Said<'_>, text: &str, peer: Node) -> Option<Miss> {
    let meaning = said.interpretation.meaning;
    if !meaning.is_miss() {
        return None;
    }
    let silence = said.values.get(Hole::Silence).or(said.values.get(Hole::Lease));
    Some(Miss {
        peer,
        is_refused: text.contains("connection refused") || text.contains("actively refused"),
        is_late: meaning == Meaning::MissedPeer,
        for_ms: silence.and_then(duration_us).and_then(|us| u32::try_from(us / 1_000).ok()).unwrap_or(0),
    })
}
