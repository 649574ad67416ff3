//! The situations in which a Raft shows its mistakes.
//!
//! A situation only holds, loses and releases the program's own messages. So it works in every dialect, and all that
//! it does could happen in a real network. It never sends a message twice.

use std::time::Duration;

use recraft_trace::event::{Message, MessageId, MessageKind, Node, Role};

use super::clients::{Access, Status};
use super::cluster::{Action, Cluster, NODES, RunResult, Stop, name};

#[derive(Clone, Copy)]
pub(super) struct Situation<'a> {
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    /// Whether the program must carry out the requests of clients.
    pub(super) needs_clients: bool,
    pub(super) play: &'a dyn Fn(&mut Cluster) -> RunResult,
}

pub(super) const ALL: [Situation<'static>; 7] = [
    Situation {
        name: "late-append",
        title: "an AppendEntries arrives after a later one",
        needs_clients: true,
        play: &late_append,
    },
    Situation {
        name: "stale-candidate",
        title: "a node that has missed a write asks for votes first",
        needs_clients: true,
        play: &stale_candidate,
    },
    Situation {
        name: "second-candidate",
        title: "a second candidate of the same term asks after the election",
        needs_clients: false,
        play: &second_candidate,
    },
    Situation {
        name: "late-vote",
        title: "a vote arrives when the candidate is in a later term",
        needs_clients: false,
        play: &late_vote,
    },
    Situation {
        name: "late-response",
        title: "a response arrives when the log of the leader has grown",
        needs_clients: true,
        play: &late_response,
    },
    Situation {
        name: "figure-8",
        title: "a leader is elected again, with an entry of its earlier term",
        needs_clients: true,
        play: &figure_8,
    },
    Situation {
        name: "deposed-leader",
        title: "a leader is cut off, gets requests, and returns with a longer log",
        needs_clients: true,
        play: &deposed_leader,
    },
];

pub(super) const fn is_vote_request(message: &Message) -> bool {
    matches!(message.kind, MessageKind::Vote | MessageKind::PreVote)
}

const fn is_vote_response(message: &Message) -> bool {
    matches!(message.kind, MessageKind::VoteResponse | MessageKind::PreVoteResponse)
}

const fn belongs_to_pre_vote(message: &Message) -> bool {
    matches!(message.kind, MessageKind::PreVote | MessageKind::PreVoteResponse)
}

fn is_from(message: &Message, kind: &MessageKind, from: Node) -> bool {
    message.kind == *kind && message.from == Some(from)
}

fn has_entries(message: &Message) -> bool {
    message.kind == MessageKind::Append && message.count() > 0
}

fn others(node: Node) -> [Node; 2] {
    [1, 2].map(|step| NODES[(node.place() + step) % NODES.len()])
}

impl Cluster {
    /// Only the nodes of the group reach each other, and only with the messages that `action` lets pass.
    fn connect_with(&mut self, group: &[Node], action: impl Fn(&Message, usize) -> Action + 'static) {
        self.show_links(group);
        let group = group.to_vec();
        self.policy = Box::new(move |message, held| {
            let is_inside = [message.from, message.to].iter().flatten().all(|node| group.contains(node));
            match action(message, held) {
                Action::Pass if !is_inside => Action::Lose,
                action => action,
            }
        });
    }

    pub(super) fn connect(&mut self, group: &[Node]) {
        self.connect_with(group, |_, _| Action::Pass);
    }

    fn connect_holding(&mut self, group: &[Node], holds: impl Fn(&Message, usize) -> bool + 'static) {
        self.connect_with(
            group,
            move |message, held| if holds(message, held) { Action::Hold } else { Action::Pass },
        );
    }

    fn connect_only(&mut self, group: &[Node], passes: impl Fn(&Message) -> bool + 'static) {
        self.connect_with(group, move |message, _| if passes(message) { Action::Pass } else { Action::Lose });
    }

    /// Waits for so many new messages that fit, and returns the last of them.
    fn wait_for_messages(
        &mut self,
        count: usize,
        what: &str,
        fits: impl Fn(&Self, &Message) -> bool,
    ) -> RunResult<MessageId> {
        let mut next = self.messages().len();
        let mut seen = 0;
        self.wait_until(what, |cluster| {
            while seen < count
                && let Some(message) = cluster.messages().get(next)
            {
                next += 1;
                if fits(cluster, message) {
                    seen += 1;
                }
            }
            seen == count
        })?;
        Ok(MessageId(next - 1))
    }

    pub(super) fn wait_for_message(
        &mut self,
        what: &str,
        fits: impl Fn(&Message) -> bool,
    ) -> RunResult<Message> {
        let id = self.wait_for_messages(1, what, |_, message| fits(message))?;
        Ok(self.messages()[id.0].clone())
    }

    fn wait_for_election_of(&mut self, node: Node) -> RunResult<Message> {
        self.wait_for_message(&format!("{} asks for votes", name(node)), |message| {
            is_vote_request(message) && message.from == Some(node)
        })
    }

    /// The next messages of a node show what it has made of the last one that it got.
    fn wait_for_reaction(&mut self, node: Node, count: usize) -> RunResult {
        self.wait_until("all messages have arrived", Self::is_quiet)?;
        let what = format!("{} sends its next messages", name(node));
        self.wait_for_messages(count, &what, |_, message| message.from == Some(node)).map(drop)
    }

    /// Asks the leader of the group, until it works. Returns that node.
    fn serve_request(&mut self, group: &[Node], access: Access) -> RunResult<Node> {
        for _ in 0..4 {
            // A deposed leader still sends heartbeats, but would never answer.
            let is_current = |cluster: &Self, message: &Message| {
                group.iter().all(|node| cluster.term(*node) <= message.term)
            };
            let leads = |cluster: &Self, message: &Message| {
                group.iter().any(|node| is_from(message, &MessageKind::Append, *node))
                    && is_current(cluster, message)
            };
            let id = self.wait_for_messages(1, "a leader sends AppendEntries", leads)?;
            let heartbeat = self.messages()[id.0].clone();
            let leader = heartbeat.from.unwrap_or_default();
            let request = self.request(leader, access, 0);
            let has_ended = |cluster: &Self| {
                cluster.status(request) != Status::Pending || !is_current(cluster, &heartbeat)
            };
            self.run_for(Duration::from_secs(3), has_ended)?;
            if self.status(request) == Status::Served {
                return Ok(leader);
            }
        }
        Err(Stop::NotReached("the leader did not carry out the request of a client in 4 attempts".into()))
    }

    /// A leader that has committed a write, and its followers.
    fn settle(&mut self) -> RunResult<(Node, [Node; 2])> {
        let leader = self.serve_request(&NODES, Access::Write)?;
        Ok((leader, others(leader)))
    }

    /// Only the candidate gets responses, until it asks in a term in which the voter has not voted for itself.
    fn let_candidate_ask(&mut self, candidate: Node, voter: Node) -> RunResult {
        self.connect_only(&[candidate, voter], move |message| {
            is_vote_request(message) || (is_vote_response(message) && message.from == Some(voter))
        });
        let what = format!("{} asks {} first", name(candidate), name(voter));
        let is_free = |cluster: &Self, response: &Message| {
            let term = cluster.recorder.trace().request_of(response).unwrap_or(response).term;
            let has_asked = || {
                cluster
                    .messages()
                    .iter()
                    .any(|own| is_from(own, &MessageKind::Vote, voter) && own.term == term)
            };
            // With Pre-Vote, a candidate that is behind never gets further than this.
            let is_stopped =
                is_from(response, &MessageKind::PreVoteResponse, voter) && response.ok == Some(false);
            is_stopped || (is_from(response, &MessageKind::VoteResponse, voter) && !has_asked())
        };
        self.wait_for_messages(1, &what, is_free).map(drop)
    }

    /// Waits until one of two nodes that are cut off starts an election, and returns it. It does not win.
    fn let_one_leave_its_term(&mut self, nodes: [Node; 2]) -> RunResult<Node> {
        if self.wait_for_election_of(nodes[0])?.kind == MessageKind::Vote {
            return Ok(nodes[0]);
        }
        // With Pre-Vote, a node does not reach a later term alone.
        self.connect_only(&nodes, belongs_to_pre_vote);
        let what = format!("{} or {} starts an election", name(nodes[0]), name(nodes[1]));
        let request = self.wait_for_message(&what, |message| {
            nodes.iter().any(|node| is_from(message, &MessageKind::Vote, *node))
        })?;
        Ok(request.from.unwrap_or_default())
    }

    /// A read shows whether a client sees any damage.
    fn end_with_read(&mut self, group: &[Node]) -> RunResult {
        self.connect(group);
        self.serve_request(group, Access::Read).map(drop)
    }
}

/// A follower that cuts its log after each AppendEntries loses a committed entry. Its next request for votes shows this.
fn late_append(cluster: &mut Cluster) -> RunResult {
    let (leader, [follower, other]) = cluster.settle()?;
    cluster.connect_holding(&[leader, follower], move |message, held| {
        has_entries(message) && message.to == Some(follower) && held == 0
    });
    cluster.write(leader, 1);
    cluster.wait_until("the leader sends the entry", |cluster| !cluster.held.is_empty())?;
    let write = cluster.write(leader, 0);
    cluster.wait_until("the leader confirms the next write", |cluster| {
        cluster.status(write) == Status::Served
    })?;
    cluster.connect(&[]);
    cluster.wait_until("all messages have arrived", Cluster::is_quiet)?;
    cluster.release();
    cluster.wait_for_election_of(follower)?;
    cluster.end_with_read(&[follower, other])
}

/// A voter that does not compare the logs elects a leader that lacks a committed entry.
fn stale_candidate(cluster: &mut Cluster) -> RunResult {
    let (leader, [voter, behind]) = cluster.settle()?;
    cluster.connect(&[leader, voter]);
    cluster.serve_request(&[leader, voter], Access::Write)?;
    cluster.let_candidate_ask(behind, voter)?;
    cluster.end_with_read(&[voter, behind])
}

/// A voter that forgets its vote when it hears from the leader votes twice in one term.
fn second_candidate(cluster: &mut Cluster) -> RunResult {
    cluster.connect_holding(&NODES, |_, _| true);
    let first = cluster.wait_for_message("a node asks for votes", is_vote_request)?.from.unwrap_or_default();
    let [voter, second] = others(first);
    cluster.keep_held(|_, message| (message.from, message.to) == (Some(first), Some(voter)));
    cluster.release();
    cluster.connect_holding(&[first, voter], move |message, held| {
        (message.from, message.to) == (Some(second), Some(voter)) && held == 0
    });
    cluster.wait_for_message("a follower answers a leader", |message| {
        message.kind == MessageKind::AppendResponse
    })?;
    cluster.wait_until(&format!("{} asks for votes", name(second)), |cluster| !cluster.held.is_empty())?;
    let held = &cluster.messages()[cluster.held[0].0];
    let state = &cluster.recorder.trace().last_state().nodes[voter.place()];
    // A second vote is a mistake only in the term of the first one.
    if held.kind == MessageKind::Vote && (held.term != state.term || state.role != Some(Role::Follower)) {
        return Err(Stop::Missed);
    }
    cluster.connect(&[second, voter]);
    cluster.release();
    let what = format!("{} or {} becomes leader", name(second), name(voter));
    cluster
        .wait_for_message(&what, |message| {
            message.kind == MessageKind::Append && message.to != Some(first) && message.from != Some(first)
        })
        .map(drop)
}

/// A candidate that counts a vote of an earlier term becomes leader without a majority.
fn late_vote(cluster: &mut Cluster) -> RunResult {
    let grants = |message: &Message| message.kind == MessageKind::VoteResponse && message.ok == Some(true);
    cluster.connect_holding(&NODES, move |message, _| grants(message));
    let vote = cluster.wait_for_messages(1, "a node grants its vote", |_, message| grants(message))?;
    let Message { to, term, .. } = cluster.messages()[vote.0];
    let candidate = to.unwrap_or_default();
    // Many programs answer with the term that they had before.
    let term = term.max(cluster.term(candidate));
    // With Pre-Vote, a node does not reach a later term alone.
    cluster.connect_only(&NODES, belongs_to_pre_vote);
    let what = format!("{} starts the next election", name(candidate));
    cluster.wait_for_message(&what, |message| {
        is_from(message, &MessageKind::Vote, candidate) && message.term > term
    })?;
    cluster.keep_held(|id, _| id == vote);
    cluster.release();
    cluster.wait_for_reaction(candidate, 3)
}

/// A leader that takes a response for its present log commits an entry that only it has.
fn late_response(cluster: &mut Cluster) -> RunResult {
    let (leader, [follower, other]) = cluster.settle()?;
    cluster.connect_holding(&[leader, follower], move |message, _| {
        is_from(message, &MessageKind::AppendResponse, follower)
    });
    cluster.write(leader, 0);
    cluster.wait_until(&format!("{} acknowledges the entry", name(follower)), |cluster| {
        let trace = cluster.recorder.trace();
        cluster.held.iter().any(|id| trace.request_of(trace.message(*id)).is_none_or(has_entries))
    })?;
    cluster.connect(&[]);
    cluster.write(leader, 0);
    cluster.wait_for_messages(3, "the leader sends the next entry", |_, message| {
        is_from(message, &MessageKind::Append, leader)
    })?;
    cluster.release();
    cluster.wait_for_reaction(leader, 5)?;
    cluster.end_with_read(&[follower, other])
}

/// A leader must not commit an entry of an earlier term by counting its copies (Figure 8 of the Raft paper).
fn figure_8(cluster: &mut Cluster) -> RunResult {
    let (leader, followers) = cluster.settle()?;
    let term = cluster.term(leader);
    cluster.connect(&[]);
    cluster.write(leader, 0);
    let follower = cluster.let_one_leave_its_term(followers)?;
    cluster.connect_only(&[leader, follower], move |message| {
        // The leader can also learn of the later term from a refusal.
        let is_outdated = is_from(message, &MessageKind::Append, leader) && message.term <= term;
        is_vote_request(message)
            || is_vote_response(message)
            || is_outdated
            || message.kind == MessageKind::AppendResponse
    });
    let what = format!("{} is leader again", name(leader));
    cluster.wait_for_message(&what, |message| {
        is_from(message, &MessageKind::Append, leader) && message.term > term
    })?;
    cluster.connect(&[leader, follower]);
    let what = format!("{} accepts the entry", name(follower));
    cluster.wait_for_messages(2, &what, |_, message| {
        is_from(message, &MessageKind::AppendResponse, follower) && message.ok == Some(true)
    })?;
    let what = format!("{} sends its next messages", name(leader));
    cluster.wait_for_messages(6, &what, |_, message| message.from == Some(leader)).map(drop)
}

/// The old leader must not answer a read alone. The others must refuse its late entries, and must not elect it for the
/// length of its log.
fn deposed_leader(cluster: &mut Cluster) -> RunResult {
    let (old, followers) = cluster.settle()?;
    cluster.connect_holding(&followers, move |message, held| {
        has_entries(message) && message.from == Some(old) && held < 2
    });
    for _ in 0..4 {
        cluster.write(old, 0);
    }
    let new = cluster.serve_request(&followers, Access::Write)?;
    let voter = if new == followers[0] { followers[1] } else { followers[0] };
    let read = cluster.read(old, 0);
    cluster.run_for(Duration::from_millis(300), |cluster| cluster.status(read) != Status::Pending)?;
    cluster.release();
    let term = cluster.term(voter);
    cluster.connect_only(&[old, voter], move |message| {
        message.kind == MessageKind::AppendResponse
            || (is_from(message, &MessageKind::Append, old) && message.term < term)
    });
    cluster.wait_for_election_of(old)?;
    cluster.let_candidate_ask(old, voter)?;
    cluster.end_with_read(&[old, voter])
}
