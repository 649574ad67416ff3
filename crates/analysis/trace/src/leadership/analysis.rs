//! Reads the events in order, and finds the leaders, their elections, and the times without a leader.

use std::collections::{BTreeMap, BTreeSet};

use super::reign::{Reign, Successor, are_far_apart, patience_us};
use super::testimony::{Claim, Testimony};
use super::{Election, Gap, GapKind, Leadership, Length, Reason, Sign};
use crate::event::{Cluster, Event, Ground, Message, MessageKind, Node, Role, Term, What};
use crate::read::Format;
use crate::state::NodeState;
use crate::trace::Trace;

/// An operator starts the members of a recovered cluster one after the other, within this time.
const RECOVERY_US: u64 = 3_600_000_000;

/// What is known about the leader of a cluster, while the trace is read.
#[derive(Clone, Default)]
struct Present {
    reign: Option<Reign>,
    /// The place of the election of each term.
    terms: BTreeMap<Term, usize>,
    /// Before the first leader: the first event at which a node asks for votes, or has no leader.
    asked: Option<usize>,
    /// The attempts to become leader since the last sign of a leader.
    campaigns: Vec<Campaign>,
}

/// A node asks for votes.
#[derive(Clone, Copy)]
struct Campaign {
    node: Node,
    event: usize,
    /// `None` for a Pre-Vote, or if the log does not name the term.
    term: Option<Term>,
    /// Whether the node had been quiet for a long time. Then it has probably followed a leader.
    follows_pause: bool,
}

struct Follow<'a> {
    trace: &'a Trace,
    testimony: Testimony,
    nodes: Vec<NodeState>,
    /// The nodes that have begun a new history, each with its last such start.
    recovered: BTreeMap<Node, usize>,
    /// If the trace does not name the cluster of a leader, it is the first.
    clusters: Vec<Present>,
    elections: Vec<Election>,
    gaps: Vec<Gap>,
}

impl Leadership {
    /// Reads all events. [`Trace::leadership`] keeps the result.
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut follow = Follow {
            trace,
            testimony: Testimony::of(trace),
            nodes: vec![NodeState::default(); trace.nodes().len()],
            clusters: vec![Present::default(); trace.clusters().len() + 1],
            recovered: BTreeMap::new(),
            elections: Vec::new(),
            gaps: Vec::new(),
        };
        for (at, event) in trace.events().iter().enumerate() {
            follow.event(at, event);
        }
        follow.end();
        Self { elections: follow.elections, gaps: follow.gaps }
    }
}

fn number(cluster: Option<Cluster>) -> usize {
    cluster.map_or(0, |cluster| cluster.0 as usize + 1)
}

impl Follow<'_> {
    fn event(&mut self, at: usize, event: &Event) {
        let node = event.node;
        let state = &mut self.nodes[node.place()];
        let before = state.without_entries();
        self.trace.apply(at, state);
        let cluster = state.cluster;
        let term = state.term;
        let present = &mut self.clusters[number(cluster)];
        let is_emptied =
            event.facts.fresh && before.cluster == cluster && before.term > Some(Term::default());
        if is_emptied || event.is_recovery() {
            // The cluster can use its earlier terms again.
            present.terms.clear();
            if let Some(reign) = &mut present.reign {
                reign.term = None;
                reign.before = None;
                reign.after = None;
                let start = self.recovered.get(&reign.leader);
                let is_same_recovery =
                    start.is_some_and(|start| self.trace.time_between(*start, at) <= Some(RECOVERY_US));
                reign.precedes_recovery |= event.is_recovery() && !is_same_recovery;
            }
        }
        if event.is_recovery() {
            self.recovered.insert(node, at);
        }
        // A new run of a test starts its own servers.
        let is_other_run = event.facts.fresh && before.cluster != cluster;
        let present = &mut self.clusters[number(before.cluster.or(cluster))];
        if let Some(reign) = &mut present.reign
            && !is_other_run
        {
            if reign.leader == node && !event.facts.has_guessed_author {
                reign.observe(self.trace, at, &before, self.nodes[node.place()].role);
            } else {
                reign.watch(at, event);
            }
        }
        let message = match event.what {
            What::Sent(id) | What::Received(id) => Some(self.trace.message(id)),
            _ => None,
        };
        if let (Some(reign), Some(message)) = (&mut self.clusters[number(cluster)].reign, message) {
            reign.hear(self.trace, at, message);
        }
        let sent = if matches!(event.what, What::Sent(_)) { message.and_then(role_of_sender) } else { None };
        let is_long_ago = |last: usize| self.trace.time_between(last, at) > Some(patience_us(self.trace));
        let follows_pause = !matches!(before.role, Some(Role::PreCandidate | Role::Candidate))
            && before.event.is_none_or(is_long_ago);
        let told = event.facts.role.map(|role| (role, term));
        for (role, term) in told.into_iter().chain(sent.map(|(role, term)| (role, Some(term)))) {
            match role {
                Role::Leader => {
                    self.claim(at, cluster, Claim { leader: node, term, ground: Ground::Own });
                }
                Role::Candidate => {
                    // The state of a node keeps its last known term, which can be much older than this election.
                    let is_named = event.facts.term.is_some() || sent.is_some() || !self.trace.is_excerpt();
                    let term = if is_named { term } else { None };
                    let campaign = Campaign { node, event: at, term, follows_pause };
                    self.ask(cluster, campaign, before.role == Some(Role::PreCandidate));
                }
                Role::PreCandidate => {
                    self.ask(cluster, Campaign { node, event: at, term: None, follows_pause }, false);
                }
                _ => {}
            }
        }
        self.speak_of_leader(at, cluster, event);
    }

    /// A node says which leader it follows, or that it has lost its leader.
    fn speak_of_leader(&mut self, at: usize, cluster: Option<Cluster>, event: &Event) {
        let facts = &event.facts;
        if let Some(leader) = facts.leader
            && facts.role != Some(Role::Leader)
        {
            let is_guess = facts.is_guessed && self.trace.format.guesses_leaders();
            let ground = if is_guess { Ground::Guess } else { Ground::Belief };
            self.claim(at, cluster, Claim { leader, term: facts.term, ground });
        } else if facts.has_lost_leader {
            let present = &mut self.clusters[number(cluster)];
            match &mut present.reign {
                Some(reign) => {
                    let is_about_another = facts.old_leader.is_some_and(|(old, _)| old != reign.leader)
                        && reign.has_decided(facts.term);
                    if !is_about_another && !reign.is_earlier(facts.term) {
                        reign.contest(at, event.node);
                    }
                }
                None if facts.old_leader.is_none() => _ = present.asked.get_or_insert(at),
                None => {}
            }
        }
        if let Some((leader, term)) = facts.old_leader {
            self.ended(at, cluster, leader, term);
        }
    }

    /// A node says who was leader until now. If no earlier line names this leader, its beginning is not in the log.
    fn ended(&mut self, at: usize, cluster: Option<Cluster>, leader: Node, mut term: Option<Term>) {
        const NEAR: usize = 10;
        let event = &self.trace.events()[at];
        let NodeState { role, term: now, .. } = self.nodes[event.node.place()];
        let is_own = leader == event.node;
        let present = &mut self.clusters[number(cluster)];
        let has_lost_majority = present.reign.as_ref().is_some_and(|reign| reign.has_lost_majority);
        // Usually a higher term has ended its time, and this is the present one.
        if role == Some(Role::PreCandidate) || (is_own && has_lost_majority) {
            term = term.or(now);
        }
        // Many followers do not log whom they follow. If the log of this leader is missing, only its end shows it.
        let is_later = !event.facts.is_guessed
            && !self.testimony.has_spoken(leader)
            && self.trace.is_excerpt()
            && present.reign.as_ref().is_some_and(|reign| reign.is_over_at(self.trace, at));
        match &mut present.reign {
            Some(reign) if reign.leader == leader => {
                if let (None, Some(term)) = (reign.term, term) {
                    reign.term = Some(term);
                    self.name_term(cluster, leader, term);
                }
                return;
            }
            Some(reign) if is_later => {
                let gap = reign.time_without(self.trace, event.node, at);
                self.gaps.extend(gap.map(|gap| Gap { cluster, ..gap }));
            }
            // A slow follower can say this after the next election.
            Some(reign) if reign.term.or(reign.before).is_none_or(|known| now <= Some(known)) => return,
            _ => {}
        }
        let is_it = |election: &Election| election.leader.is_some_and(|(known, _)| known == leader);
        if !is_later && self.elections.iter().rev().take(NEAR).any(is_it) {
            return;
        }
        let place = self.election_of_leader(cluster, term);
        if self.elections[place].leader.is_some() {
            return;
        }
        self.elections[place].leader = Some((leader, at));
        self.elections[place].sign = if event.facts.is_guessed { Sign::Vote } else { Sign::Ends };
        // Earlier elections have nothing to do with the time after it.
        let present = &mut self.clusters[number(cluster)];
        let is_candidate = matches!(role, Some(Role::Candidate | Role::PreCandidate));
        let running = present.campaigns.iter().rfind(|campaign| is_candidate && campaign.node == event.node);
        present.campaigns = running.copied().into_iter().collect();
        present.asked = None;
        let mut reign = Reign::new(leader, term, at);
        reign.before = now;
        reign.after = present.reign.as_ref().and_then(Reign::latest_term);
        if is_own {
            reign.step_down(at, event);
        } else {
            reign.lose(at, event.node);
            reign.contest(at, event.node);
        }
        present.reign = Some(reign);
    }

    /// The place of the election that a leader has won. If its term is unknown, this is a new one.
    fn election_of_leader(&mut self, cluster: Option<Cluster>, term: Option<Term>) -> usize {
        self.election(cluster, term).unwrap_or_else(|| {
            self.elections.push(Election { cluster, ..Election::default() });
            self.elections.len() - 1
        })
    }

    /// The place of the election of this term. `None` if the term is unknown.
    fn election(&mut self, cluster: Option<Cluster>, term: Option<Term>) -> Option<usize> {
        let next = self.elections.len();
        let place = *self.clusters[number(cluster)].terms.entry(term?).or_insert(next);
        if place == next {
            self.elections.push(Election { cluster, term, ..Election::default() });
        }
        Some(place)
    }

    /// A node starts an election, or asks whether it would win one. `follows_pre_vote` means that it has asked this before.
    fn ask(&mut self, cluster: Option<Cluster>, campaign: Campaign, follows_pre_vote: bool) {
        let Campaign { node, event: at, term, .. } = campaign;
        if let Some(place) = self.election(cluster, term) {
            let candidates = &mut self.elections[place].candidates;
            if candidates.iter().any(|(other, _)| *other == node) {
                return;
            }
            candidates.push((node, at));
        }
        let present = &mut self.clusters[number(cluster)];
        match &mut present.reign {
            Some(reign) => {
                // Many students log a candidacy before they raise the term.
                let is_decided = reign.has_decided(term) && self.trace.format != Format::Lab;
                if is_decided || reign.is_earlier(term.or(self.trace.events()[at].facts.term)) {
                    return;
                }
                reign.contest(at, node);
            }
            None => _ = present.asked.get_or_insert(at),
        }
        if follows_pre_vote
            && let Some(pre_vote) = present.campaigns.iter_mut().rfind(|earlier| earlier.node == node)
        {
            pre_vote.term = term;
        } else {
            present.campaigns.push(campaign);
        }
    }

    /// A node says that it is the leader, or which leader it follows.
    fn claim(&mut self, at: usize, cluster: Option<Cluster>, claim: Claim) {
        let Claim { leader, term, ground } = claim;
        let trace = self.trace;
        let present = &mut self.clusters[number(cluster)];
        let is_present = present.reign.as_ref().is_some_and(|reign| is_about(trace, at, claim, reign));
        if self.testimony.overrules(trace, at, cluster, claim, is_present) {
            return;
        }
        let Some(reign) = &mut present.reign else { return self.begin(at, cluster, claim) };
        // A leader that wakes up complains about its late heartbeats, before it learns that it was replaced.
        let facts = &trace.events()[at].facts;
        let is_old_news = facts.cause.is_some() || (facts.is_guessed && trace.is_excerpt());
        if !is_present && ground == Ground::Own && is_old_news {
            return;
        }
        if is_present {
            if ground == Ground::Own {
                reign.speak(at);
            } else if reign.confirm(trace, at, ground) {
                present.campaigns.clear();
            }
            if let (None, Some(term)) = (reign.term, term) {
                reign.term = Some(term);
                self.name_term(cluster, leader, term);
            }
            return;
        }
        // A late line about an earlier leader changes nothing now.
        let is_earlier = match (term, reign.term) {
            (Some(_), _) => reign.has_decided(term),
            // Without a term, only a node itself can prove that it has replaced a leader that is beyond doubt.
            (None, Some(_)) => ground != Ground::Own && reign.is_beyond_doubt(trace, at),
            (None, None) => false,
        };
        // A program with a mistake can step down, and then be leader again without a new term.
        let leads_again = leader == reign.leader
            && reign.has_ended()
            && self.nodes[leader.place()].role == Some(Role::Leader)
            && trace.is_test();
        if !is_earlier || leads_again {
            return self.begin(at, cluster, claim);
        }
        let Some(place) = self.election(cluster, term) else { return };
        let election = &mut self.elections[place];
        match election.leader {
            None => {
                election.leader = Some((leader, at));
                election.sign = Sign::Past;
            }
            Some((first, _)) => {
                let is_known = first == leader || election.rivals.iter().any(|(rival, _)| *rival == leader);
                if !is_known && ground == Ground::Own {
                    election.rivals.push((leader, at));
                }
            }
        }
    }

    /// The term of the present leader has become known only now.
    fn name_term(&mut self, cluster: Option<Cluster>, leader: Node, term: Term) {
        let is_it = |election: &Election| {
            election.cluster == cluster
                && election.term.is_none()
                && election.leader.is_some_and(|(known, _)| known == leader)
        };
        let Some(place) = self.elections.iter().rposition(is_it) else { return };
        match self.clusters[number(cluster)].terms.get(&term) {
            Some(&other) if self.elections[other].leader.is_none() => {
                let Election { leader, sign, replaced, .. } = self.elections[place];
                let known = &mut self.elections[other];
                known.leader = leader;
                known.sign = sign;
                known.replaced = replaced;
                self.elections[place].leader = None;
            }
            Some(_) => {}
            None => {
                self.elections[place].term = Some(term);
                self.clusters[number(cluster)].terms.insert(term, place);
            }
        }
    }

    /// A new leader begins.
    fn begin(&mut self, at: usize, cluster: Option<Cluster>, Claim { leader, term, ground }: Claim) {
        let trace = self.trace;
        let place = self.election_of_leader(cluster, term);
        let election = &mut self.elections[place];
        let candidacy =
            election.candidates.iter().find(|(other, _)| *other == leader).map(|(_, event)| *event);
        let next = Successor { node: leader, event: at, candidacy };
        election.leader.get_or_insert((leader, at));
        let mut reign = Reign::new(leader, term, at);
        match ground {
            Ground::Own => reign.speak(at),
            Ground::Belief => reign.follow(trace, at),
            Ground::Guess => {
                election.sign = Sign::Vote;
                reign.confirm(trace, at, ground);
            }
        }
        let present = &mut self.clusters[number(cluster)];
        let mut campaigns = std::mem::take(&mut present.campaigns);
        let pause = last_pause(trace, &campaigns, leader);
        // The winner's last attempt has not failed. If its log is missing, this is the attempt of a node that now follows it.
        let winning = campaigns.iter().rposition(|campaign| campaign.node == leader);
        if let Some(place) = winning.or(campaigns.len().checked_sub(1)) {
            campaigns.remove(place);
        }
        let asked = present.asked.take();
        reign.after = present.reign.as_ref().and_then(Reign::latest_term);
        match present.reign.replace(reign) {
            Some(old) if old.is_left_behind(trace, next) => {
                election.replaced = Some((old.leader, Reason::LeftBehind));
            }
            Some(old) => {
                if let Some(outage) = old.outage(trace, next) {
                    campaigns.retain(|campaign| campaign.event >= outage.first_event);
                    let gap = Gap { cluster, term_before: old.term, term_after: term, ..outage.gap };
                    let mut gap = with_failed(gap, &campaigns);
                    // The winner can also have led before its log begins.
                    let log_beginning = self.testimony.late_beginning(trace, leader);
                    if let Some(from) = unproven_from(trace, &old, &gap, next, pause.max(log_beginning)) {
                        campaigns.retain(|campaign| campaign.event >= from);
                        let doubtful = Gap::new(trace, from, Some(at), GapKind::Doubtful);
                        gap = with_failed(
                            Gap { cluster, term_before: old.term, term_after: term, ..doubtful },
                            &campaigns,
                        );
                    }
                    self.gaps.push(gap);
                }
                let reason = old.reason(trace, next, self.nodes[leader.place()].config.as_deref());
                election.replaced = reason.map(|reason| (old.leader, reason));
            }
            None => {
                let Some(first) = asked else { return };
                let from = pause.map_or(first, |pause| pause.max(first));
                campaigns.retain(|campaign| campaign.event >= from);
                let gap = Gap { cluster, term_after: term, ..first_gap(trace, from, next) };
                let gap = with_failed(gap, &campaigns);
                // Every cluster needs an election to begin. It is worth a word only if the first one failed, or a node complains.
                if gap.elections > 0 || trace.events()[from].facts.has_lost_leader {
                    self.gaps.push(gap);
                }
            }
        }
    }

    fn end(&mut self) {
        let trace = self.trace;
        for (number, present) in self.clusters.iter().enumerate() {
            let cluster = number.checked_sub(1).map(|place| Cluster(place as u32));
            let gap = match &present.reign {
                // If everything is in the trace, the leader still leads.
                Some(reign) if trace.complete && !reign.has_ended() => None,
                // A test can end at any moment.
                Some(_) if trace.format == Format::Lab && self.clusters.len() > 2 => None,
                Some(reign) => reign.last_gap(trace).map(|gap| Gap { term_before: reign.term, ..gap }),
                None => present.asked.map(|from| Gap::new(trace, from, None, GapKind::Sure)),
            };
            self.gaps.extend(gap.map(|gap| with_failed(Gap { cluster, ..gap }, &present.campaigns)));
        }
        self.elections.retain(|election| election.leader.is_some() || !election.candidates.is_empty());
    }
}

/// Whether a claim is about this reign, and not about another time in which the same node leads.
fn is_about(trace: &Trace, at: usize, claim: Claim, reign: &Reign) -> bool {
    if claim.leader != reign.leader || (claim.ground == Ground::Own && reign.has_ended()) {
        return false;
    }
    match (claim.term, reign.term) {
        (Some(claimed), Some(known)) => claimed == known,
        (Some(_), None) if reign.has_decided(claim.term) => false,
        (Some(claimed), None) if reign.before.is_some() => Some(claimed) <= reign.before,
        // A follower can name a leader that has just stepped down.
        _ => reign.ended_at().is_none_or(|end| !are_far_apart(trace, end, at)),
    }
}

/// The last attempt of the winner that follows a long time in which it was quiet, and no other node asked for votes.
fn last_pause(trace: &Trace, campaigns: &[Campaign], winner: Node) -> Option<usize> {
    if !trace.is_excerpt() {
        return None;
    }
    let is_after_pause = |place: &usize| {
        let campaign = campaigns[*place];
        let is_long_ago =
            |earlier: &Campaign| trace.time_between(earlier.event, campaign.event) > Some(patience_us(trace));
        campaign.node == winner
            && campaign.follows_pause
            && campaigns[..*place].last().is_none_or(is_long_ago)
    };
    (0..campaigns.len()).rfind(is_after_pause).map(|place| campaigns[place].event)
}

/// If the logs do not prove a gap: the event since which the winner knew no leader.
fn unproven_from(
    trace: &Trace,
    old: &Reign,
    gap: &Gap,
    next: Successor,
    pause: Option<usize>,
) -> Option<usize> {
    if !trace.is_excerpt() || gap.kind != GapKind::Sure {
        return None;
    }
    if let Some(transfer) = old.transfer_by_another(trace, next) {
        return Some(transfer);
    }
    // A leader whose log is missing can have served in a term between the two.
    let is_next_term = gap
        .term_before
        .zip(gap.term_after)
        .is_some_and(|(before, after)| before.term.checked_add(1) == Some(after.term));
    if let Some(pause) = pause
        && !is_next_term
        && trace.time_between(gap.from, pause) > Some(patience_us(trace))
    {
        return Some(pause);
    }
    if old.can_have_served(trace, gap, next.node) { Some(gap.from) } else { None }
}

/// The time before the first leader in the log.
fn first_gap(trace: &Trace, from: usize, next: Successor) -> Gap {
    let mut gap = Gap::new(trace, from, Some(next.event), GapKind::Sure);
    if !trace.is_excerpt() {
        return gap;
    }
    if trace.events()[next.event].node == next.node {
        // The log can begin in the middle of this time.
        let times = trace.time_us(from).zip(trace.time_us(next.event));
        gap.length = times.map(|(from_us, until_us)| Length::between(trace, None, from_us, until_us));
    } else {
        gap.kind = GapKind::Doubtful;
    }
    gap
}

/// Counts the elections that no node won. All candidates of a term take part in the same election.
fn with_failed(gap: Gap, campaigns: &[Campaign]) -> Gap {
    let mut terms = BTreeSet::new();
    let failed = campaigns.iter().filter(|campaign| match campaign.term {
        Some(term) => !gap.is_decided(Some(term)) && terms.insert(term),
        None => true,
    });
    Gap { elections: failed.count(), ..gap }
}

/// The role that a node has if it sends this message, and its term.
fn role_of_sender(message: &Message) -> Option<(Role, Term)> {
    match message.kind {
        MessageKind::Vote => Some((Role::Candidate, message.term?)),
        MessageKind::Append | MessageKind::Snapshot => Some((Role::Leader, message.term?)),
        _ => None,
    }
}
