//! Narrows the rings to the turn of a reader who is a node.

use recraft_explain::glyph::Glyph;
use recraft_explain::waiting::tallies;
use recraft_explain::words::lists::short_time;
use recraft_lesson::{RingTurn, Shown};
use recraft_protocol::config::Stage;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{EpochTerm, NodeId, NodeSet};
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::turn::{Answer, Turn};

use super::{elections, veil};
use crate::board::Knowledge;
use crate::facts::{SceneFacts, Standing};
use crate::subject::{Decision, Election, Exchange, Message, Reader, Seeker, Subject, Transit, Vote};
use crate::view::{Sees, View};

pub(super) fn add_to(subject: &mut Subject, facts: &SceneFacts, knowledge: Option<&Knowledge>, view: &View) {
    let Some(you) = view.you else { return };
    let decision = match knowledge {
        Some(knowledge) => Some(before_answer(subject, facts, knowledge, view)),
        None if you.sees == Sees::Answer => after_answer(subject, facts, you.node, view),
        None => None,
    };
    if decision.is_some() {
        // The decision says which nodes are lit. They need no halo.
        subject.cue.named.retain(|shown| matches!(shown, Shown::Cluster(_)));
        for node in &mut subject.nodes {
            node.follows = None;
            node.timer = None;
            node.is_pulling = false;
        }
    }
    subject.reader = Some(Reader { node: you.node, decision });
}

fn before_answer(subject: &mut Subject, facts: &SceneFacts, knowledge: &Knowledge, view: &View) -> Decision {
    let me = knowledge.me();
    let turn = knowledge.turn.as_ref();
    // A caption can tell the reader more than their node knows.
    let told: NodeSet =
        subject.nodes.iter().map(|node| node.id).filter(|id| subject.cue.names(Shown::Node(*id))).collect();
    let election = match (turn, me.role()) {
        (Some(turn), _) if matches!(turn.right, Answer::Lead(_)) => own_election(me, &turn.votes()),
        (None, Role::Candidate { votes, .. }) => own_election(me, votes),
        (None, _) => told.iter().find_map(|node| elections::of_candidate(facts.node(node)?)),
        (Some(_), _) => None,
    };
    let mut decision = decision(me, turn.map(|turn| turn.right), election.as_ref());
    decision.nodes = decision.nodes.union(&told);
    decision.vote = known_vote(me, turn);
    if let Some(turn) = turn {
        decision.nodes.insert(turn.sender());
        decision.exchange = exchange(turn);
    } else if view.runs {
        let own = Endpoint::Node(me.id());
        decision.messages = flying(subject, me.id(), |message| message.from == own || message.to == own);
    }
    veil::draw_over(subject, facts, me, &told);
    let asking = turn.filter(|turn| matches!(turn.right, Answer::Vote(_))).map(Turn::sender);
    for candidate in asking.into_iter().chain(decision.vote.and_then(Vote::candidate)) {
        veil::show_as_candidate(subject, candidate);
        decision.nodes.insert(candidate);
    }
    subject.elections = election.into_iter().collect();
    decision
}

/// `None` if the run has gone on so far that the turn no longer explains the picture.
fn after_answer(subject: &mut Subject, facts: &SceneFacts, you: NodeId, view: &View) -> Option<Decision> {
    let RingTurn { sender, epoch, term, right, votes } = subject.cue.turn.clone()?;
    let me = facts.node(you)?.node.filter(|me| me.at() == EpochTerm::new(epoch, term))?;
    let election = match right {
        Answer::Lead(_) => own_election(me, &votes),
        Answer::Vote(_) => facts.node(sender).filter(|it| it.at == me.at()).and_then(elections::of_candidate),
        _ => None,
    };
    let mut decision = decision(me, Some(right), election.as_ref());
    decision.nodes.insert(sender);
    if matches!(right, Answer::Vote(_)) {
        decision.vote = Some(vote_after_answer(subject, me, sender));
        if let Some(candidate) = me.voted_for() {
            decision.nodes.insert(candidate);
        }
        if !view.runs && sent(subject, you, sender, Glyph::VoteRefused).is_some() {
            decision.exchange = Some(Exchange::Refusal { to: sender });
        }
    }
    for node in &facts.nodes {
        if node.standing == Standing::Leader && node.cluster == me.cluster() && node.at < me.at() {
            decision.old_leaders.insert(node.id);
        }
    }
    if view.runs {
        decision.messages = flying(subject, you, |_| true);
    }
    if !right.is_about_merge() {
        for cluster in &mut subject.clusters {
            cluster.doing = None;
            // The line of a split stays as the reader's node knows it.
            cluster.can_forget_split = true;
        }
    }
    subject.elections = election.into_iter().collect();
    Some(decision)
}

/// What is the same before and after the answer. `right` is `None` on the way to a turn.
fn decision(me: &Node, right: Option<Answer>, election: Option<&Election>) -> Decision {
    let stage = &me.configuration().stage;
    let is_merging = right.is_some_and(Answer::is_about_merge)
        || me.exchange().is_some()
        || matches!(stage, Stage::MergePrepared(_) | Stage::MergeLeaving(_));
    let own = election.filter(|election| election.candidate() == Some(me.id()));
    let mut nodes = own.map_or_default(Election::given);
    nodes.insert(me.id());
    Decision {
        nodes,
        term: (!is_merging).then(|| short_time(me.at())),
        is_splitting: matches!(stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_)),
        ..Decision::default()
    }
}

fn own_election(me: &Node, votes: &NodeSet) -> Option<Election> {
    Some(Election {
        cluster: me.cluster()?,
        seeker: Seeker::Candidate { node: me.id(), is_pre_vote: false },
        tallies: tallies(&me.election_quorum(), votes),
    })
}

/// A node knows for which candidate it has voted. It cannot know whether its vote has arrived.
fn known_vote(me: &Node, turn: Option<&Turn>) -> Option<Vote> {
    let is_election = match turn {
        Some(turn) => matches!(turn.right, Answer::Vote(_)),
        None => {
            let is_stable = me.configuration().stage == Stage::Stable && me.exchange().is_none();
            is_stable && matches!(me.role(), Role::Follower { leader: None })
        }
    };
    if !is_election {
        return None;
    }
    let is_new_term = turn.is_some_and(|turn| turn.at() > me.at());
    match me.voted_for() {
        Some(to) if !is_new_term && to == me.id() => None,
        Some(to) if !is_new_term => Some(Vote::Given { to }),
        _ => Some(Vote::Unused),
    }
}

fn vote_after_answer(subject: &Subject, me: &Node, sender: NodeId) -> Vote {
    let Some(to) = me.voted_for() else { return Vote::Unused };
    match sent(subject, me.id(), to, Glyph::Vote) {
        Some(message) if to == sender => Vote::Sent { to, share: message.share },
        _ => Vote::Given { to },
    }
}

fn exchange(turn: &Turn) -> Option<Exchange> {
    let from = turn.sender();
    match turn.right {
        Answer::Vote(_) => Some(Exchange::Request { from, term: short_time(turn.at()) }),
        Answer::Start(_) => Some(Exchange::Data { from, message: turn.flight()? }),
        _ => None,
    }
}

/// The latest message of this kind that is on its way between two nodes.
fn sent<'a>(subject: &'a Subject, from: NodeId, to: NodeId, glyph: Glyph) -> Option<&'a Message<'a>> {
    subject.messages.iter().rfind(|message| {
        let is_between = message.from == Endpoint::Node(from) && message.to == Endpoint::Node(to);
        is_between && message.glyph == glyph && message.transit == Transit::Flying
    })
}

/// The chosen messages that move between nodes. The reader's vote is not among them, because it is a ballot.
fn flying(subject: &Subject, you: NodeId, is_chosen: impl Fn(&Message) -> bool) -> Vec<FlightId> {
    let is_drawn = |message: &&Message| {
        let is_own_vote = message.from == Endpoint::Node(you) && message.glyph == Glyph::Vote;
        let is_between_nodes = matches!([message.from, message.to], [Endpoint::Node(_), Endpoint::Node(_)]);
        is_between_nodes && !message.is_held && !is_own_vote && is_chosen(message)
    };
    subject.messages.iter().filter(is_drawn).map(|message| message.id).collect()
}
