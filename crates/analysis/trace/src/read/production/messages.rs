//! The sentences that are about a message: requests for votes, their responses, and the transfer of leadership.

use recraft_i18n::t;

use crate::event::{Message, MessageKind, Node, Term, Vote, What};
use crate::read::meaning::{Interpretation, Meaning};
use crate::read::sentence::{Hole, Said};
use crate::read::{Found, Records};

use super::{Production, Subject, position};

impl Production {
    /// Adds the event of a message, if the sentence is about one. Returns whether that is all that the sentence says.
    pub(super) fn message(&mut self, said: &Said<'_>, subject: Subject, out: &mut Records) -> bool {
        let Said { interpretation: Interpretation { meaning, is_pre_vote: pre, .. }, values, .. } = said;
        let Subject { me, peer, term, last } = subject;
        let memory = self.memory(me);
        let theirs = position(values, Hole::PeerLast, Hole::PeerLastTerm);
        let request = |from, to, term, last| Message { last, ..vote(*pre, None, from, to, term) };
        match (meaning, peer) {
            (Meaning::AsksForVote, Some(voter)) => {
                out.message(true, request(me, voter, term, last)).last = last;
            }
            (Meaning::GetsRequest, Some(candidate)) => {
                memory.asked = Some((candidate, term));
                out.message(false, request(candidate, me, term, theirs));
            }
            (Meaning::Votes | Meaning::RefusesVote, _) => {
                let Some((candidate, term)) = peer.map(|peer| (peer, term)).or(memory.asked) else {
                    return false;
                };
                if peer.is_some() {
                    out.message(false, request(candidate, me, term, theirs));
                }
                let ok = *meaning == Meaning::Votes;
                let facts = out.message(true, vote(*pre, Some(ok), me, candidate, term));
                facts.last = last;
                if ok && !pre {
                    facts.term = term;
                    facts.vote = Some(Vote::For(candidate));
                }
            }
            (Meaning::GetsVote | Meaning::GetsRefusal, Some(voter)) if voter != me => {
                let ok = Some(*meaning == Meaning::GetsVote);
                out.message(false, vote(*pre, ok, voter, me, term.or(memory.term)));
            }
            (Meaning::GetsVote | Meaning::GetsRefusal, _) => _ = out.push(me, Found::Other(What::Noted)),
            (Meaning::GetsMessage | Meaning::GetsEntries, Some(other)) => {
                let kind = MessageKind::Other(t!("a message").into());
                out.message(false, Message::new(kind, Some(other), Some(me), None));
                return *meaning == Meaning::GetsMessage;
            }
            (Meaning::HandsOver, Some(next)) => {
                out.message(true, Message::new(MessageKind::TimeoutNow, Some(me), Some(next), None));
            }
            (Meaning::TakesOver, Some(old)) => {
                // Only the leader of the present term can ask for this.
                if term.is_some() {
                    let facts = out.push(me, Found::Other(What::Changed));
                    facts.term = term;
                    facts.leader = Some(old);
                }
                out.message(false, Message::new(MessageKind::TimeoutNow, Some(old), Some(me), None));
            }
            _ => return false,
        }
        true
    }
}

/// A voter that has a leader sends no response. But it is there, and will not vote. So this adds a refusal.
pub(super) fn ignored_request(said: &Said<'_>, subject: Subject, out: &mut Records) {
    let Subject { me, peer: Some(candidate), .. } = subject else { return };
    let pre = said.interpretation.is_pre_vote;
    let last = position(&said.values, Hole::PeerLast, Hole::PeerLastTerm);
    out.message(false, Message { last, ..vote(pre, None, candidate, me, None) });
    out.message(true, vote(pre, Some(false), me, candidate, None));
}

/// A request for a vote, or a response (`ok`).
fn vote(pre: bool, ok: Option<bool>, from: Node, to: Node, term: Option<Term>) -> Message {
    let kind = match (pre, ok) {
        (false, None) => MessageKind::Vote,
        (false, _) => MessageKind::VoteResponse,
        (true, None) => MessageKind::PreVote,
        (true, _) => MessageKind::PreVoteResponse,
    };
    Message { ok, ..Message::new(kind, Some(from), Some(to), term) }
}
