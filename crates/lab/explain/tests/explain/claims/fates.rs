//! Checks the fates of messages: predicts each one in a copy, plays on, and compares with what the receiver really did.
//!
//! The check never follows a message. It gives the message to a copy of the receiver, and looks for the result in the real run.

use std::collections::BTreeSet;

use recraft_explain::fate::fields::fields;
use recraft_explain::fate::{Change, Comparison, Irrelevance, Reaction, Reason, last_change};
use recraft_explain::words::fate::{FateWriter, Tense};
use recraft_history::{History, MessageFate, Moment};
use recraft_i18n::NUMBERS;
use recraft_protocol::io::{ClientResult, Input, Output, Timer};
use recraft_protocol::message::{AppendRefusal, Body, MergeVote, Message, VoteRefusal};
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::node::{Node, Role};
use recraft_sim::command::Command;
use recraft_sim::delivery::{Delivery, Handling};
use recraft_sim::event::What;
use recraft_sim::flight::{Cargo, Endpoint, Flight};
use recraft_sim::run::Run;
use recraft_sim::traffic::End;
use recraft_sim::world::World;

use super::{Audit, first_word, kind, variants};

/// Of the messages that are like this many earlier ones, only some are checked.
const ALIKE_MAX: u64 = 6;
const SAMPLED_EVERY: u64 = 499;

/// The kinds that must occur: every message, every refusal, and every claim about them.
pub(super) fn all_kinds() -> Vec<String> {
    let mut kinds: Vec<String> = Body::NAMES.iter().map(|name| format!("Body::{name}")).collect();
    let messages = include_str!("../../../../../protocol/src/message.rs");
    let claims =
        concat!(include_str!("../../../src/fate/mod.rs"), include_str!("../../../src/fate/refusal.rs"));
    kinds.extend(variants(messages, &["VoteRefusal", "AppendRefusal"]));
    kinds.extend(variants(claims, &["Reaction", "Irrelevance", "Change", "Reason", "Comparison"]));
    kinds.extend(variants(include_str!("../../../../../engine/sim/src/delivery.rs"), &["Delivery"]));
    kinds.extend(variants(include_str!("../../../../../engine/sim/src/flight.rs"), &["Cargo", "Loss"]));
    let others = [
        "paused",
        "slow disk",
        "duplicate",
        "changed rule",
        "kept request",
        "kept message of a merge",
        "held",
        "blocked",
        "last change",
    ];
    kinds.extend(others.map(|name| format!("fate: {name}")));
    kinds
}

/// What a message is like, so that rare ones are always checked. This guesses, and decides nothing else.
fn likeness(flight: &Flight, world: &World) -> String {
    let (Cargo::Message(message), Endpoint::Node(to)) = (&flight.cargo, flight.to) else {
        return first_word(&format!("{:?}", flight.cargo)).to_owned();
    };
    let mut node = world.server(to).unwrap().node_or_disk().clone();
    let mut out = Output::default();
    node.receive(message, &mut out);
    let reply = match out.messages.first().map(|reply| &reply.body) {
        Some(Body::VoteRefused { reason }) => kind("", reason),
        Some(Body::AppendRefused { reason }) => kind("", reason),
        Some(body) => body.name().to_owned(),
        None => String::new(),
    };
    let waits = (world.is_paused(to), world.is_writing(to));
    let relation = (message.cluster == node.cluster(), message.at.cmp(&node.at()), node.role().name());
    format!(
        "{} {reply} {} {waits:?} {relation:?} {}",
        message.body.name(),
        out.observations.len(),
        flight.is_copy
    )
}

impl Audit {
    /// Plays a run, and checks the fates of its messages from the moment at which they are sent.
    pub(super) fn follow_messages(&mut self, run: &Run, end_us: u64) {
        let mut history = History::with_spacing(run.clone(), 512);
        let mut seen = 0;
        while let Some(us) = history.next_us().filter(|&us| us <= end_us) {
            history.play_to(us);
            let world = history.world();
            let new = world.flights().rev().take_while(|flight| flight.id.0 > seen);
            for flight in new.filter(|flight| world.is_in_flight(flight.id)) {
                let alike = self.alike.entry(likeness(flight, world)).or_default();
                *alike += 1;
                if *alike <= ALIKE_MAX
                    || flight.id.0.is_multiple_of(SAMPLED_EVERY)
                    || world.changed_rules().is_some()
                {
                    self.check_fate(&history, flight);
                }
            }
            seen = world.messages_sent();
        }
    }

    fn check_fate(&mut self, history: &History, flight: &Flight) {
        let fate = history.fate(flight.id).unwrap();
        let mut real = history.clone();
        let mut check = Check { kinds: BTreeSet::new(), faults: Vec::new() };
        check.that(!fate.has_happened(history) && fate.holds_for(history), "it is a prediction");
        if flight.is_held() {
            check.kinds.insert("fate: held".into());
            let is_blocked = real.act(Command::Arrive { flight: flight.id }).is_err();
            check.saw("blocked", is_blocked);
            check.that(fate.is_blocked == is_blocked, "it can be delivered, or not");
        }
        check.delivery(&fate, &mut real);
        self.note_fate(check, &fate);
    }

    fn note_fate(&mut self, check: Check, fate: &MessageFate) {
        for fault in check.faults {
            self.failures.push(format!("fate fails: {fault} ({})\n  {:?}", self.origin, fate.flight));
        }
        for kind in check.kinds {
            *self.kinds.entry(kind).or_default() += 1;
        }
    }
}

/// The check of one fate.
struct Check {
    kinds: BTreeSet<String>,
    faults: Vec<String>,
}

impl Check {
    fn that(&mut self, is_true: bool, claim: &str) {
        if !is_true {
            self.faults.push(claim.to_owned());
        }
    }

    fn saw(&mut self, name: &str, has_occurred: bool) {
        if has_occurred {
            self.kinds.insert(format!("fate: {name}"));
        }
    }

    /// Plays the real run as far as the prediction reaches.
    fn delivery(&mut self, fate: &MessageFate, real: &mut History) {
        let flight = &fate.flight;
        self.kinds.insert(kind("Delivery", &fate.delivery));
        let end = |real: &History| real.world().traffic().get(flight.id).and_then(|sent| sent.end);
        let has_arrived_at = |real: &History, us| matches!(end(real), Some(End::Arrived(at)) if at.us == us);
        let node = if let Endpoint::Node(node) = flight.to { Some(node) } else { None };
        match &fate.delivery {
            Delivery::InFlight => {
                real.play_to(flight.sent_us + 500_000);
                self.that(real.world().is_in_flight(flight.id), "it stays in flight");
            }
            Delivery::Lost { at_us, why } => {
                self.kinds.insert(kind("Loss", why));
                real.play_to(*at_us);
                let is_lost = matches!(end(real), Some(End::Lost { at, why: own, .. }) if at.us == *at_us && own == *why);
                self.that(is_lost, "it is lost so");
            }
            Delivery::Waiting { arrived_us } => {
                real.play_to(*arrived_us);
                let world = real.world();
                self.that(has_arrived_at(real, *arrived_us), "it arrives then");
                self.that(
                    node.is_some_and(|node| world.is_paused(node) || world.is_writing(node)),
                    "it waits",
                );
            }
            Delivery::Unread { arrived_us, down_us } => {
                real.play_to(*down_us);
                self.that(has_arrived_at(real, *arrived_us), "it arrives then");
                let mut at_end = real.clone();
                at_end.seek(Moment::after(down_us - 1));
                let world = at_end.world();
                let waits = node.is_some_and(|node| world.is_paused(node) || world.is_writing(node));
                self.that(waits, "it waits until the node goes down");
            }
            Delivery::Handled(handling) => {
                real.play_to(handling.arrived_us);
                self.that(has_arrived_at(real, handling.arrived_us), "it arrives then");
                if handling.at_us > handling.arrived_us {
                    let is_paused = node.is_some_and(|node| real.world().is_paused(node));
                    let has_command =
                        real.last_command().is_some_and(|last| last.at_us == handling.arrived_us);
                    self.that(has_command || handling.was_paused == is_paused, "it waits for this reason");
                    self.saw("paused", is_paused);
                    self.saw("slow disk", node.is_some_and(|node| real.world().is_writing(node)));
                }
                real.play_to(handling.at_us);
                self.handling(flight, handling, real);
            }
        }
        if fate.delivery.is_final() {
            let afterwards = real.fate(flight.id).unwrap();
            self.that(afterwards.has_happened(real), "it has happened");
            self.that(summary(&afterwards) == summary(fate), "the past is as predicted");
        }
    }

    fn handling(&mut self, flight: &Flight, handling: &Handling, real: &History) {
        let world = real.world();
        self.kinds.insert(kind("Cargo", &flight.cargo));
        self.saw("duplicate", flight.is_copy);
        for event in &handling.events {
            self.that(world.events_since(event.seq - 1).next() == Some(event), "the event happens");
        }
        for sent in &handling.sent {
            let own = world.traffic().get(sent.id).unwrap();
            self.that(
                (own.from, own.at.us, &own.cargo) == (flight.to, handling.at_us, &sent.cargo),
                "it sends this",
            );
        }
        let reaction = Reaction::of(&flight.cargo, handling);
        self.kinds.insert(kind("Reaction", &reaction));
        for tense in [Tense::Future, Tense::Past] {
            let text = FateWriter { flight, tense, names: NUMBERS }.handled(handling);
            let needs_no_reason = matches!(reaction, Reaction::Notes | Reaction::Receives);
            self.that(needs_no_reason || text.sentences.iter().any(|it| !it.is_empty()), "it is explained");
        }
        let Some(step) = &handling.node else { return };
        let input = match &flight.cargo {
            Cargo::Message(message) => Input::Message(message.clone()),
            Cargo::Request(command) => Input::Client(command.clone()),
            _ => return self.that(false, "no node reads this"),
        };
        let mut node = step.before.clone();
        let rules = world.changed_rules().cloned().map(|rules| rules as _);
        let mut out = Output { rules, ..Output::default() };
        node.handle(input, &mut out);
        self.saw("changed rule", !out.overruled.is_empty());
        self.that(node == step.after && out.timers == handling.timers, "the step is that of this message");
        self.that(out.messages.len() + out.replies.len() == handling.sent.len(), "nothing else is sent");
        // Other messages of the same microsecond may have moved the real node on.
        let is_alone = handling.at_us == handling.arrived_us
            && real.last_command().is_none_or(|last| last.at_us < handling.at_us)
            && world
                .traffic()
                .iter()
                .rev()
                .filter(|sent| sent.arrived().is_some_and(|at| at.us == handling.at_us))
                .count()
                == 1
            && world.last_seq() == handling.events.last().map_or(world.last_seq(), |last| last.seq);
        let is_same = |own: &Node| (own.durable(), own.commit()) == (node.durable(), node.commit());
        self.that(
            !is_alone || world.server(node.id()).unwrap().node().is_some_and(is_same),
            "the node ends so",
        );
        if let Cargo::Request(command) = &flight.cargo {
            let reply =
                out.replies.iter().find(|reply| (reply.client, reply.seq) == (command.client, command.seq));
            let refusal =
                reply.map(|reply| &reply.result).filter(|it| !matches!(it, ClientResult::Applied { .. }));
            let claimed = if let Reaction::Refuses { reason, .. } = &reaction { Some(reason) } else { None };
            self.kinds.extend(claimed.map(|reason| kind("Reason", reason)));
            self.that(claimed.cloned() == refusal.cloned().map(Reason::Client), "the request is refused so");
        }
        if let Cargo::Message(message) = &flight.cargo {
            self.kinds.insert(format!("Body::{}", message.body.name()));
            let replay = Replay { message, before: &step.before, after: &node, out: &out };
            self.reaction(&reaction, &replay);
            self.change(Change::of(&flight.cargo, handling), &replay);
            self.highlight(&flight.cargo, handling, &reaction);
            let text = FateWriter { flight, tense: Tense::Past, names: NUMBERS }.handled(handling);
            let says_kept = text.sentences.first().is_some_and(|first| first.contains("kept the message"));
            self.saw("kept message of a merge", says_kept);
            self.that(says_kept == node.keeps_merge_message(message), "it keeps the message of a merge");
        }
    }

    fn reaction(&mut self, reaction: &Reaction, replay: &Replay) {
        let Replay { message, before, after, out } = *replay;
        let is_silent = out.observations.is_empty() && out.messages.is_empty() && out.replies.is_empty();
        let reply = replay.reply();
        let is_true = match reaction {
            Reaction::Refuses { reason, comparison, keeps_it } => {
                self.saw("kept request", *keeps_it);
                self.that(*keeps_it == (after.early_request() == Some(message)), "it keeps the request");
                if let Some(comparison) = comparison {
                    self.kinds.insert(kind("Comparison", comparison));
                    self.that(replay.shows(*comparison), &format!("{comparison:?}"));
                }
                self.refusal(reason, replay)
            }
            Reaction::Votes => matches!(reply, Some(Body::VoteGranted | Body::PreVoteGranted)),
            Reaction::Accepts => matches!(reply, Some(Body::AppendAccepted { .. })),
            Reaction::Acts => !out.observations.is_empty() && !replay.is_refused(),
            Reaction::Sends => out.observations.is_empty() && !is_silent && !replay.is_refused(),
            Reaction::Notes => is_silent && (before != after || !out.timers.is_empty()),
            Reaction::Ignores(why) => {
                self.kinds.extend(why.map(|why| kind("Irrelevance", &why)));
                is_silent && before == after && why.is_none_or(|why| replay.is_irrelevant(why))
            }
            Reaction::Receives => false,
        };
        self.that(is_true, &format!("{reaction:?}"));
    }

    fn refusal(&mut self, reason: &Reason, replay: &Replay) -> bool {
        self.kinds.insert(kind("Reason", reason));
        match (reason, replay.reply()) {
            (Reason::Vote(own), Some(reply)) => {
                self.kinds.insert(kind("VoteRefusal", own));
                let is_removed = matches!((own, reply), (VoteRefusal::Removed { .. }, Body::Removed(_)));
                is_removed || *reply == Body::VoteRefused { reason: *own }
            }
            (Reason::Append(own), Some(Body::AppendRefused { reason })) => {
                self.kinds.insert(kind("AppendRefusal", own));
                own == reason
            }
            (Reason::Merge(own), Some(Body::MergeVote { vote: MergeVote::No(reason), .. })) => own == reason,
            (Reason::Returning, Some(Body::AppendRefused { reason: AppendRefusal::Mismatch { .. } })) => {
                let left =
                    replay.message.cluster.and_then(|cluster| replay.after.durable().left.get(&cluster));
                left.is_some_and(|left| replay.after.log().last() < left.by)
            }
            _ => false,
        }
    }

    fn change(&mut self, change: Option<Change>, replay: &Replay) {
        let Some(change) = change else { return };
        self.kinds.insert(kind("Change", &change));
        let known = |node: &Node| match node.role() {
            Role::Leader(leading) => {
                leading.progress.get(&replay.message.from).map(|it| (it.matched, it.next))
            }
            _ => None,
        };
        let both = known(replay.before).zip(known(replay.after));
        let is_true = match (change, replay.after.role()) {
            (Change::MatchIndex { from, to }, _) => {
                both.is_some_and(|(old, new)| (old.0, new.0) == (from, to))
            }
            (Change::NextIndex { from, to }, _) => {
                both.is_some_and(|(old, new)| (old.1, new.1) == (from, to))
            }
            (Change::PreVotes(count), Role::PreCandidate { votes }) => votes.len() == count,
            (Change::Refusals(count), Role::Candidate { refusals, .. }) => refusals.len() == count,
            (Change::ElectionTimer, _) => {
                replay.out.timers.iter().any(|it| it.0 == Timer::Election && it.1.is_some())
            }
            _ => false,
        };
        self.that(is_true, &format!("{change:?}"));
    }

    /// A comparison is highlighted with both its values, and the event before it is the receiver's own.
    fn highlight(&mut self, cargo: &Cargo, handling: &Handling, reaction: &Reaction) {
        let fields = fields(cargo, Some(handling), false, NUMBERS);
        let deciding: Vec<_> = fields.iter().filter(|field| field.is_deciding).collect();
        self.that(deciding.len() <= 1, "at most one field decides");
        if matches!(reaction, Reaction::Votes | Reaction::Accepts) {
            self.that(deciding.is_empty(), "no single field decides a yes");
        }
        if matches!(reaction, Reaction::Refuses { comparison: Some(_), .. }) {
            self.that(deciding.first().is_some_and(|field| field.own.is_some()), "both values are shown");
        }
        if let (Some(event), Some(step)) = (last_change(cargo, handling), &handling.node) {
            self.saw("last change", true);
            let is_own = matches!(event.what, What::Observed { node, .. } if node == step.before.id());
            let is_same_time = event
                .at()
                .is_none_or(|at| at.epoch == step.before.at().epoch || step.before.cluster().is_none());
            self.that(
                is_own && is_same_time && event.at_us <= handling.at_us,
                "this event has set the value",
            );
        }
    }
}

/// What the card says about a message that was handled, or else what became of it.
fn summary(fate: &MessageFate) -> String {
    let Delivery::Handled(handling) = &fate.delivery else { return format!("{:?}", fate.delivery) };
    let text = FateWriter { flight: &fate.flight, tense: Tense::Past, names: NUMBERS }.handled(handling);
    format!("{text:?} {:?} {}", fields(&fate.flight.cargo, Some(handling), true, NUMBERS), handling.at_us)
}

/// A copy of the receiver has handled the message.
#[derive(Clone, Copy)]
struct Replay<'a> {
    message: &'a Message,
    before: &'a Node,
    after: &'a Node,
    out: &'a Output,
}

impl Replay<'_> {
    /// The first answer to the sender that says yes or no.
    fn reply(&self) -> Option<&Body> {
        let to_sender = self.out.messages.iter().filter(|reply| reply.to == self.message.from);
        to_sender.map(|reply| &reply.body).find(|body| match self.message.body {
            Body::RequestVote { .. } => {
                matches!(
                    body,
                    Body::VoteGranted | Body::PreVoteGranted | Body::VoteRefused { .. } | Body::Removed(_)
                )
            }
            Body::Append { .. } | Body::InstallSnapshot { .. } => {
                matches!(body, Body::AppendAccepted { .. } | Body::AppendRefused { .. })
            }
            Body::Prepare2PC { .. } => matches!(body, Body::MergeVote { .. }),
            _ => false,
        })
    }

    fn is_refused(&self) -> bool {
        matches!(
            self.reply(),
            Some(
                Body::VoteRefused { .. }
                    | Body::AppendRefused { .. }
                    | Body::MergeVote { vote: MergeVote::No(_), .. }
            )
        )
    }

    /// Whether the message and the receiver have these values, and they differ in the way that the sentence says.
    fn shows(&self, comparison: Comparison) -> bool {
        let Self { message, before, .. } = *self;
        let log = before.log();
        let ballot = message.cluster.and_then(|cluster| before.durable().ballots.get(&cluster));
        let last = if let Body::RequestVote { last, .. } = message.body { Some(last) } else { None };
        let previous = if let Body::Append { previous, .. } = message.body { Some(previous) } else { None };
        match comparison {
            Comparison::Term { sent, own } => {
                let is_own = before.at().term == own || ballot.is_some_and(|(at, _)| at.term == own);
                sent == message.at.term && is_own && sent < own
            }
            Comparison::Epoch { sent, own } => {
                (sent, own) == (message.at.epoch, before.at().epoch) && sent != own
            }
            Comparison::EndedEpoch { sent } => {
                sent == message.at.epoch
                    && message.cluster.is_some_and(|it| before.durable().passed.contains_key(&it))
            }
            Comparison::Vote { candidate, voted_for } => {
                let is_own =
                    before.voted_for() == Some(voted_for) || ballot.is_some_and(|it| it.1 == Some(voted_for));
                candidate == message.from && is_own && candidate != voted_for
            }
            Comparison::LastEntry { sent, own } => last == Some(sent) && own == log.last() && sent < own,
            Comparison::RemovingEntry { sent, own } => {
                let left = message.cluster.and_then(|cluster| before.durable().left.get(&cluster));
                last == Some(sent) && left.is_some_and(|left| left.by == own) && sent < own
            }
            Comparison::PreviousEntry { sent, own } => {
                previous == Some(sent) && log.id(sent.index) == Some(own) && sent.at != own.at
            }
            Comparison::ShortLog { previous: index, last } => {
                previous.is_some_and(|it| it.index == index) && last == log.last().index && last < index
            }
        }
    }

    fn is_irrelevant(&self, why: Irrelevance) -> bool {
        let Self { message, before, .. } = *self;
        match why {
            Irrelevance::OlderTerm => {
                message.at.epoch == before.at().epoch
                    && message.at.term < before.at().term
                    && !before.settings().mistakes.has(AnyMistake::AcceptLowerTerm)
            }
            Irrelevance::NoLeader => !before.is_leader(),
            Irrelevance::KnownEntries(index) => {
                let Role::Leader(leading) = before.role() else { return false };
                leading.progress.get(&message.from).is_some_and(|progress| progress.matched == index)
                    && matches!(message.body, Body::AppendAccepted { matched, .. } if matched <= index)
            }
            Irrelevance::OlderEpoch => message.at.epoch < before.at().epoch,
            Irrelevance::LeftCluster(cluster) => before.durable().passed.contains_key(&cluster),
            Irrelevance::Spare => matches!(before.role(), Role::Spare),
            Irrelevance::OtherCluster => message.cluster != before.cluster(),
            Irrelevance::NoCandidate => matches!(before.role(), Role::Follower { .. } | Role::Leader(_)),
        }
    }
}
