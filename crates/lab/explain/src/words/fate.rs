//! Sentences about the fate of a message: what its receiver does with it, and why.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{Epoch, LogId, Term};
use recraft_sim::delivery::{Handling, Receiver};
use recraft_sim::event::Event;
use recraft_sim::flight::{Cargo, Flight, Loss};

use super::lists::{sentence, time};
use super::log::client_result;
use super::messages::{end, loss, name};
use super::refusals::{append_refusal, refusal, vote_refusal};
use crate::fate::{Change, Comparison, Irrelevance, Reaction, Reason, observations};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tense {
    Future,
    Past,
}

/// A short title, and the sentences that explain it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FateText {
    pub mood: Mood,
    pub title: String,
    pub sentences: Vec<String>,
}

/// Whether the message gets what it asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mood {
    Yes,
    No,
    Neutral,
}

/// Puts the fate of one message into words, in one tense.
#[derive(Clone, Copy)]
pub struct FateWriter<'a> {
    pub flight: &'a Flight,
    pub tense: Tense,
    pub names: &'a NodeNames,
}

impl FateWriter<'_> {
    fn receiver(self) -> String {
        end(self.flight.to, self.names)
    }

    fn sender(self) -> String {
        end(self.flight.from, self.names)
    }

    /// A receiver that is not down loses a message only if too many others wait in it.
    #[must_use]
    pub fn lost(self, why: Loss, receiver: Receiver) -> FateText {
        let title = match self.tense {
            Tense::Future => t!("It will be lost"),
            Tense::Past => t!("It was lost"),
        };
        let to = self.receiver();
        let is_down = receiver == Receiver::Down;
        let reason = match (self.tense, why) {
            (Tense::Future, Loss::Chance) => t!("the network will lose it by chance").to_owned(),
            (Tense::Future, Loss::Dropped) => t!("a later command drops it").to_owned(),
            (Tense::Future, Loss::ReceiverDown) if is_down => t!("{to} will be down", to),
            (Tense::Future, Loss::ReceiverDown) => t!("too many messages will be waiting in {to}", to),
            (Tense::Past, Loss::ReceiverDown) if is_down => t!("{to} was down", to),
            (Tense::Past, Loss::ReceiverDown) => t!("too many messages were waiting in {to}", to),
            (Tense::Past, Loss::Cut) => t!("{to} could not be reached from the sender", to),
            (Tense::Future, Loss::Cut) | (Tense::Past, Loss::Chance | Loss::Dropped) => {
                loss(why, self.flight.to, self.names)
            }
        };
        FateText { mood: Mood::No, title: title.to_owned(), sentences: vec![sentence(&reason, self.names)] }
    }

    /// The receiver goes down while the message waits in it.
    #[must_use]
    pub fn unread(self) -> FateText {
        let node = self.receiver();
        let (title, reason) = match self.tense {
            Tense::Future => {
                (t!("It will be lost"), t!("{node} will go down before it reads the message.", node))
            }
            Tense::Past => (t!("It was lost"), t!("{node} went down before it read the message.", node)),
        };
        FateText { mood: Mood::No, title: title.to_owned(), sentences: vec![reason] }
    }

    /// Why the message waits in its receiver. In the past tense, it has arrived and still waits.
    #[must_use]
    pub fn waiting(self, receiver: Receiver) -> FateText {
        let node = self.receiver();
        let (title, reason) = match (self.tense, receiver == Receiver::Paused) {
            (Tense::Future, true) => (t!("It will wait"), t!("{node} will be paused.", node)),
            (Tense::Future, false) => (t!("It will wait"), t!("{node} must write to its disk first.", node)),
            (Tense::Past, true) => (t!("It has arrived, and waits"), t!("{node} is paused.", node)),
            (Tense::Past, false) => {
                (t!("It has arrived, and waits"), t!("{node} is writing to its disk.", node))
            }
        };
        FateText { mood: Mood::Neutral, title: title.to_owned(), sentences: vec![reason] }
    }

    #[must_use]
    pub fn handled(self, handling: &Handling) -> FateText {
        let reaction = Reaction::of(&self.flight.cargo, handling);
        let mood = match reaction {
            Reaction::Refuses { .. } => Mood::No,
            Reaction::Votes | Reaction::Accepts => Mood::Yes,
            _ => Mood::Neutral,
        };
        let mut sentences = Vec::new();
        match &reaction {
            Reaction::Refuses { reason, comparison, keeps_it } => {
                sentences.push(self.refusal(reason, *comparison, handling));
                if *keeps_it {
                    sentences.push(self.keeping());
                }
            }
            Reaction::Ignores(why) => {
                let reason = why.and_then(|why| self.irrelevance(why, handling));
                sentences.push(reason.unwrap_or_else(|| {
                    t!("The message changes nothing on {node}, and gets no reply.", node = self.receiver())
                }));
            }
            _ => sentences = self.effects(&reaction, handling),
        }
        if let (Cargo::Message(message), Some(step)) = (&self.flight.cargo, &handling.node)
            && step.after.keeps_merge_message(message)
        {
            sentences.insert(0, self.keeping());
        }
        FateText { mood, title: self.title(&reaction), sentences }
    }

    fn title(self, reaction: &Reaction) -> String {
        let node = self.receiver();
        match (reaction, self.tense) {
            (Reaction::Refuses { .. }, Tense::Future) => t!("{node} will refuse it", node),
            (Reaction::Refuses { .. }, Tense::Past) => t!("{node} refused it", node),
            (Reaction::Votes, Tense::Future) => t!("{node} will say yes", node),
            (Reaction::Votes, Tense::Past) => t!("{node} said yes", node),
            (Reaction::Accepts, Tense::Future) => t!("{node} will accept it", node),
            (Reaction::Accepts, Tense::Past) => t!("{node} accepted it", node),
            (Reaction::Acts | Reaction::Sends, Tense::Future) => t!("{node} will act on it", node),
            (Reaction::Acts | Reaction::Sends, Tense::Past) => t!("{node} acted on it", node),
            (Reaction::Notes, Tense::Future) => t!("{node} will note it", node),
            (Reaction::Notes, Tense::Past) => t!("{node} noted it", node),
            (Reaction::Ignores(_), Tense::Future) => t!("{node} will ignore it", node),
            (Reaction::Ignores(_), Tense::Past) => t!("{node} ignored it", node),
            (Reaction::Receives, Tense::Future) => t!("It will arrive").to_owned(),
            (Reaction::Receives, Tense::Past) => t!("It has arrived").to_owned(),
        }
    }

    fn refusal(self, reason: &Reason, comparison: Option<Comparison>, handling: &Handling) -> String {
        let names = self.names;
        let is_refusal = |observation: &Observation| {
            matches!(
                observation,
                Observation::VoteRefused { .. }
                    | Observation::AppendRefused { .. }
                    | Observation::MergeVoteRefused { .. }
            )
        };
        // Only the event knows that a changed rule or a deliberate mistake has decided.
        let event =
            observations(handling).find(|(_, observation)| is_refusal(observation)).map(|(event, _)| event);
        if let Some(event) = event.filter(|event| event.is_overruled || event.rules.acted.is_some()) {
            return self.event(event);
        }
        if let Some(comparison) = comparison {
            return self.comparison(comparison);
        }
        let reason = match (reason, &self.flight.cargo) {
            (Reason::Vote(reason), Cargo::Message(request)) => vote_refusal(reason, request.to, request.from, names),
            (Reason::Append(reason), Cargo::Message(request)) => append_refusal(reason, request.from, names),
            // Only a node can ask for a vote, or send entries.
            (Reason::Vote(_) | Reason::Append(_), _) => return String::new(),
            (Reason::Merge(reason), _) => refusal(reason, names),
            (Reason::Client(result), _) => client_result(result, names),
            (Reason::Returning, _) => t!(
                "it was in this cluster before; it stores the entries, but acknowledges none until its log reaches the entry that removed it"
            )
            .to_owned(),
        };
        sentence(&t!("{node} says no: {reason}", node = self.receiver(), reason), names)
    }

    fn comparison(self, comparison: Comparison) -> String {
        use {Comparison as C, Tense::Future, Tense::Past};
        let node = self.receiver();
        let from = self.sender();
        match (comparison, self.tense) {
            (C::Term { sent, own }, _) => self.older_term(sent, own),
            (C::Epoch { sent, own }, _) => self.other_epoch(sent, own),
            (C::EndedEpoch { sent }, _) => {
                t!("The message is from epoch {sent}, which has ended for {node}.", sent, node)
            }
            (C::Vote { voted_for, .. }, Future) => {
                t!(
                    "{from} asks for the vote, but {node} will already have voted for {other}.",
                    from,
                    node,
                    other = self.names.of(voted_for)
                )
            }
            (C::Vote { voted_for, .. }, Past) => {
                t!(
                    "{from} asked for the vote, but {node} had already voted for {other}.",
                    from,
                    node,
                    other = self.names.of(voted_for)
                )
            }
            (C::LastEntry { sent, own }, _) if sent.at == own.at => t!(
                "{from}'s log is shorter: it ends at index {sent}, and {node}'s at index {own}.",
                from,
                sent = sent.index,
                node,
                own = own.index
            ),
            (C::LastEntry { sent, own }, _) if sent.index == 0 => {
                t!(
                    "{from}'s log is empty, but {node}'s ends with an entry from {own}.",
                    from,
                    node,
                    own = time(own.at)
                )
            }
            (C::LastEntry { sent, own }, _) => t!(
                "{from}'s log is older: it ends with an entry from {sent}, and {node}'s with one from {own}.",
                from,
                sent = time_beside(sent, own),
                node,
                own = time_beside(own, sent)
            ),
            (C::RemovingEntry { own, .. }, _) => t!(
                "{node} was in this cluster before. {from}'s log does not reach entry {index} from {own}, which removed {node}.",
                node,
                from,
                index = own.index,
                own = time(own.at)
            ),
            (C::PreviousEntry { sent, own }, _) => t!(
                "The logs differ at index {index}: {from}'s entry is from {sent}, but {node}'s is from {own}.",
                index = sent.index,
                from,
                sent = time_beside(sent, own),
                node,
                own = time_beside(own, sent)
            ),
            (C::ShortLog { previous, last: 0 }, _) => {
                t!("prevLogIndex is {previous}, but {node}'s log is empty.", previous, node)
            }
            (C::ShortLog { previous, last }, _) => {
                t!("prevLogIndex is {previous}, but {node}'s log ends at index {last}.", previous, node, last)
            }
        }
    }

    fn older_term(self, sent: Term, own: Term) -> String {
        let node = self.receiver();
        match self.tense {
            Tense::Future => t!(
                "The message is from term {sent}, but {node} will already be in term {own}.",
                sent,
                node,
                own
            ),
            Tense::Past => {
                t!("The message is from term {sent}, but {node} was already in term {own}.", sent, node, own)
            }
        }
    }

    fn other_epoch(self, sent: Epoch, own: Epoch) -> String {
        let node = self.receiver();
        match (sent < own, self.tense) {
            (true, Tense::Future) => t!(
                "The message is from epoch {sent}, but {node} will already be in epoch {own}.",
                sent,
                node,
                own
            ),
            (true, Tense::Past) => t!(
                "The message is from epoch {sent}, but {node} was already in epoch {own}.",
                sent,
                node,
                own
            ),
            (false, Tense::Future) => t!(
                "The message is from epoch {sent}, but {node} will still be in epoch {own}.",
                sent,
                node,
                own
            ),
            (false, Tense::Past) => {
                t!("The message is from epoch {sent}, but {node} was still in epoch {own}.", sent, node, own)
            }
        }
    }

    fn keeping(self) -> String {
        let node = self.receiver();
        match self.tense {
            Tense::Future => t!("{node} will keep the message, to handle it again when it is ready.", node),
            Tense::Past => t!("{node} kept the message, to handle it again when it is ready.", node),
        }
    }

    fn irrelevance(self, why: Irrelevance, handling: &Handling) -> Option<String> {
        let Cargo::Message(message) = &self.flight.cargo else { return None };
        let receiver = &handling.node.as_ref()?.before;
        let node = self.receiver();
        Some(match (why, self.tense) {
            (Irrelevance::OlderTerm, _) => self.older_term(message.at.term, receiver.at().term),
            (Irrelevance::OtherCluster, _) => t!(
                "The message is not from {cluster}, the cluster of {node}.",
                cluster = receiver.cluster()?,
                node
            ),
            (Irrelevance::NoCandidate, Tense::Future) => t!("{node} will no longer be a candidate.", node),
            (Irrelevance::NoCandidate, Tense::Past) => t!("{node} was no longer a candidate.", node),
            (Irrelevance::NoLeader, Tense::Future) => t!("{node} will no longer be the leader.", node),
            (Irrelevance::NoLeader, Tense::Past) => t!("{node} was no longer the leader.", node),
            (Irrelevance::KnownEntries(index), _) => t!(
                "The reply brings nothing new: matchIndex of {peer} is already {index}.",
                peer = self.sender(),
                index
            ),
            (Irrelevance::OlderEpoch, _) => self.other_epoch(message.at.epoch, receiver.at().epoch),
            (Irrelevance::LeftCluster(cluster), _) => {
                t!("The message is about the end of {cluster}, which is no news to {node}.", cluster, node)
            }
            (Irrelevance::Spare, _) => t!("{node} knows of no cluster that it belongs to.", node),
        })
    }

    /// What the receiver changes, and the most important thing that it reports or else sends.
    fn effects(self, reaction: &Reaction, handling: &Handling) -> Vec<String> {
        let event = match reaction {
            Reaction::Votes => observations(handling)
                .find(|(_, it)| {
                    matches!(it, Observation::VoteGranted { .. } | Observation::PreVoteGranted { .. })
                })
                .map(|(event, _)| event),
            _ => handling.events.iter().min_by_key(|event| super::sentence(event, self.names).importance),
        };
        let mut sentences = Vec::new();
        match Change::of(&self.flight.cargo, handling) {
            // Nearly every event restarts the timer, too.
            Some(Change::ElectionTimer) if event.is_some() => {}
            Some(change) => sentences.push(self.change(change)),
            None => {}
        }
        match event {
            Some(event) => sentences.push(self.event(event)),
            None => sentences.extend(self.sending(handling)),
        }
        sentences
    }

    fn event(self, event: &Event) -> String {
        sentence(&super::sentence(event, self.names).text, self.names)
    }

    fn change(self, change: Change) -> String {
        use Tense::{Future, Past};
        let node = self.receiver();
        let peer = self.sender();
        let (variable, from, to) = match (change, self.tense) {
            (Change::MatchIndex { from, to }, _) => ("matchIndex", from, to),
            (Change::NextIndex { from, to }, _) => ("nextIndex", from, to),
            (Change::PreVotes(count), Future) => {
                return t!("This will raise its count of Pre-Votes to {count}.", count);
            }
            (Change::PreVotes(count), Past) => {
                return t!("This raised its count of Pre-Votes to {count}.", count);
            }
            (Change::Refusals(count), Future) => {
                return t!("This will raise its count of refusals to {count}.", count);
            }
            (Change::Refusals(count), Past) => {
                return t!("This raised its count of refusals to {count}.", count);
            }
            (Change::ElectionTimer, Future) => return t!("{node} will restart its election timer.", node),
            (Change::ElectionTimer, Past) => return t!("{node} restarted its election timer.", node),
        };
        match (from < to, self.tense) {
            (true, Future) => t!(
                "{node} will raise {variable} of {peer} from {from} to {to}.",
                node,
                variable,
                peer,
                from,
                to
            ),
            (true, Past) => {
                t!("{node} raised {variable} of {peer} from {from} to {to}.", node, variable, peer, from, to)
            }
            (false, Future) => t!(
                "{node} will lower {variable} of {peer} from {from} to {to}.",
                node,
                variable,
                peer,
                from,
                to
            ),
            (false, Past) => {
                t!("{node} lowered {variable} of {peer} from {from} to {to}.", node, variable, peer, from, to)
            }
        }
    }

    /// The first message that the receiver sends.
    fn sending(self, handling: &Handling) -> Option<String> {
        let first = handling.sent.first()?;
        let message = name(&first.cargo);
        let to = end(first.to, self.names);
        Some(match self.tense {
            Tense::Future => t!("It will send “{message}” to {to}.", message, to),
            Tense::Past => t!("It sent “{message}” to {to}.", message, to),
        })
    }
}

/// The term of an entry. It has its epoch if the other entry is from another one, because then the epoch decides.
fn time_beside(entry: LogId, other: LogId) -> String {
    if entry.at.epoch == other.at.epoch {
        t!("term {term}", term = entry.at.term)
    } else {
        t!("term {term} of epoch {epoch}", term = entry.at.term, epoch = entry.at.epoch)
    }
}
