//! Draws the stage for the log of any Raft cluster. Facts that the log does not contain are drawn as unknown.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::flight::FlightId;
use recraft_trace::event::{Kind, Message, MessageId, Node, Role, Term, Vote, What};
use recraft_trace::rules::Broken;
use recraft_trace::state::NodeState;
use recraft_trace::{ClusterState, Trace, short, words};
use recraft_words::t;

use crate::board::Board;
use crate::board::grid::Seating;
use crate::geometry::{Bow, Rect};
use crate::kin::hue_of_first;
use crate::layout::{NodeGroup, Places, Plan, Spot, place};
use crate::motion::seen;
use crate::palette::{Ink, Tone, step_of_term};
use crate::scene::{Cell, Face, Fare, FlightMark, Hull, Keys, Link, LinkKind, Look, Mark, NodeMark, Scene};
use crate::view::View;
use recraft_telling::glyph::Glyph;

use super::flights::way;
use super::logged_clients::{clients, guests};
use super::logs::{room, row};
use crate::motion::STRIP_CELLS;

/// At most this many messages are drawn. If there are more, the latest ones are drawn.
const FLIGHTS: usize = 40;
/// A message shows at most this many entries.
const CELLS: usize = 4;
/// The number of lanes for messages between the same two nodes.
const LANES: usize = 5;
/// How many characters of a name fit into a node.
const NAME_MAX: usize = 10;
/// A message that is never received is shown for this many events.
const SEEN_FOR: f32 = 12.0;

/// A moment of a log.
#[derive(Clone, Copy, Debug)]
pub struct Logged<'a> {
    pub trace: &'a Trace,
    /// The last event, as its place in [`Trace::events`].
    pub event: usize,
    /// The progress to the next event, from 0 to 1.
    pub share: f32,
    /// The selected node. If there is none, the node of the event is marked.
    pub selected: Option<Node>,
    /// The first broken rule. From the event that proves it, the nodes in the proof are marked.
    pub broken: Option<&'a Broken>,
}

/// Draws a moment of a log.
#[must_use]
pub fn logged(moment: &Logged<'_>, view: &View) -> Scene {
    let state = moment.trace.state(moment.event);
    let stage = Stage::new(moment, &state, view);
    let mut scene = Scene::new(view, stage.places.radius);
    if let Some(board) = &stage.board {
        board.draw(&stage.places, view, &|node| stage.places.spot(node).map(|spot| spot.at.y), &mut scene);
    } else {
        scene.marks.extend(stage.hulls());
        scene.marks.extend(stage.follows());
        scene.marks.extend(stage.cuts());
    }
    scene.marks.extend(stage.nodes());
    scene.leave_only_names(&stage.places);
    if !stage.places.crowded && stage.board.is_none() {
        scene.marks.extend(stage.logs());
    }
    scene.marks.extend(clients(moment, &stage.places));
    scene.marks.extend(stage.flights(view));
    super::labels::labels(view, &mut scene);
    scene.marks.extend(stage.names());
    scene
}

/// The moment, and the places of everything on the stage.
struct Stage<'a> {
    moment: &'a Logged<'a>,
    /// The state of the cluster after the last event.
    state: &'a ClusterState,
    /// The cluster with which each node is drawn.
    homes: Vec<Option<ClusterId>>,
    places: Places,
    /// `None` if the nodes stand in rings.
    board: Option<Board<'a>>,
    /// The short names of the nodes.
    short: Vec<String>,
}

const fn id(node: Node) -> NodeId {
    NodeId(node.0)
}

fn hue(cluster: ClusterId) -> u16 {
    hue_of_first(cluster.0 as usize)
}

/// The cluster with which a node is drawn. If the log does not name any clusters, all nodes are in one.
fn home(trace: &Trace, cluster: &ClusterState, node: Node) -> Option<ClusterId> {
    let state = cluster.nodes.get(node.place())?;
    match state.cluster.or_else(|| trace.first_cluster(node)) {
        _ if state.role == Some(Role::NotMember) || is_removed(cluster, node, state) => None,
        Some(cluster) => Some(ClusterId(cluster.0)),
        None => trace.clusters().is_empty().then_some(ClusterId(0)),
    }
}

/// Whether the leader of this node's cluster uses a configuration without the node.
fn is_removed(cluster: &ClusterState, node: Node, state: &NodeState) -> bool {
    let leaders = cluster.nodes.iter().filter(|other| {
        other.role == Some(Role::Leader) && other.cluster == state.cluster && other.term >= state.term
    });
    leaders.max_by_key(|leader| leader.term).and_then(|leader| leader.config.as_ref()).is_some_and(|config| {
        let groups = [&config.voters, &config.outgoing, &config.learners];
        !config.voters.is_empty() && !groups.iter().any(|group| group.contains(&node))
    })
}

impl<'a> Stage<'a> {
    fn new(moment: &'a Logged<'a>, state: &'a ClusterState, view: &View) -> Self {
        let (mut groups, mut spares): (Vec<(ClusterId, Vec<NodeId>)>, Vec<NodeId>) = (Vec::new(), Vec::new());
        let nodes = 0..state.nodes.len() as u32;
        let homes: Vec<_> = nodes.map(|node| home(moment.trace, state, Node(node))).collect();
        for (node, home) in (0..).zip(&homes) {
            match *home {
                None => spares.push(NodeId(node)),
                Some(home) => match groups.iter_mut().find(|(cluster, _)| *cluster == home) {
                    Some((_, nodes)) => nodes.push(NodeId(node)),
                    None => groups.push((home, vec![NodeId(node)])),
                },
            }
        }
        let groups = groups.into_iter().map(|(cluster, nodes)| NodeGroup::of(cluster, nodes)).collect();
        let (plan, short) =
            (Plan::of(groups, spares).with_clients(&guests(moment)), short(moment.trace.nodes(), NAME_MAX));
        let board = view.board.map(|_| Board::of_log((moment.trace, state), &homes, &short, view));
        let places =
            board.as_ref().map_or_else(|| place(&plan, view), |it| Seating::of(it, view).place(&plan, view));
        let places = seen(&places, view.camera.kept(), (view.width, view.height));
        Self { moment, state, homes, places, board, short }
    }

    fn states(&self) -> impl Iterator<Item = (Node, &'a NodeState, Spot)> {
        let nodes = (0..).map(Node).zip(&self.state.nodes);
        nodes.filter_map(|(node, state)| Some((node, state, *self.places.spot(id(node))?)))
    }

    fn home(&self, node: Node) -> Option<ClusterId> {
        self.homes.get(node.place()).copied().flatten()
    }

    fn hue_of(&self, node: Node) -> u16 {
        hue(self.home(node).unwrap_or(ClusterId(0)))
    }

    /// The colour of a term, or grey if the term is unknown.
    fn ink(&self, node: Node, term: Option<Term>, tone: Tone) -> Ink {
        term.map_or(Ink::Muted, |term| Ink::cluster(self.hue_of(node), step_of_term(term.term as u32), tone))
    }

    fn hulls(&self) -> impl Iterator<Item = Mark> {
        self.places.homes.iter().map(|home| {
            Mark::Hull(Hull {
                cluster: home.cluster,
                outline: home.contour.outline(),
                hue: hue(home.cluster),
                idle: Vec::new(),
                selected: false,
                hovered: false,
                sealed: false,
                gathering: false,
            })
        })
    }

    /// The names of the clusters, if there are several. A log does not say which keys they own.
    fn names(&self) -> impl Iterator<Item = Mark> {
        let head = self.places.head.key;
        let many = head > 0.0 && self.places.homes.len() > 1;
        self.places.homes.iter().filter(move |_| many).map(move |home| {
            let names = self.moment.trace.clusters();
            let name = names.get(home.cluster.0 as usize).map_or_else(String::new, ToString::to_string);
            let frame = Rect::new(home.cell.x, home.cell.y, home.cell.w, head);
            Mark::Keys(Keys::named(home.cluster, frame, name, hue(home.cluster)))
        })
    }

    fn follows(&self) -> impl Iterator<Item = Mark> {
        self.states().filter_map(|(node, state, spot)| {
            let leader = state
                .leader
                .filter(|&leader| leader != node && state.up != Some(false) && !state.cut.contains(leader))?;
            let is_down = |other: &NodeState| other.up == Some(false);
            if self.state.nodes.get(leader.place()).is_some_and(is_down) {
                return None;
            }
            let other = self.places.spot(id(leader))?;
            let path = Bow::between(spot.at, other.at, spot.radius, other.radius, 0.0);
            let ends = (id(node), id(leader));
            Some(Mark::Link(Link { ends, path, kind: LinkKind::Follows, hue: self.hue_of(node) }))
        })
    }

    fn cuts(&self) -> impl Iterator<Item = Mark> {
        self.states().flat_map(move |(node, state, spot)| {
            state.cut.nodes().filter_map(move |other| {
                let far = self.places.spot(id(other))?;
                let path = Bow::between(spot.at, far.at, spot.radius, far.radius, 0.0);
                Some(Mark::Link(Link {
                    ends: (id(node), id(other)),
                    path,
                    kind: LinkKind::Severed,
                    hue: self.hue_of(node),
                }))
            })
        })
    }

    fn nodes(&self) -> impl Iterator<Item = Mark> {
        self.states().map(|(node, state, spot)| {
            let below = match (state.role, state.term) {
                _ if state.up == Some(false) => String::new(),
                (Some(Role::Learner), _) => t!("learner").to_owned(),
                (_, Some(term)) => t!("term {term}", term),
                (_, None) => t!("term ?").to_owned(),
            };
            Mark::Node(NodeMark {
                id: id(node),
                name: self.short.get(node.place()).cloned().unwrap_or_default(),
                name_size: None,
                below,
                brief: state.term.map_or_else(String::new, |term| t!("T{term}", term)),
                needs_term: false,
                more: 0,
                things: Vec::new(),
                at: spot.at,
                radius: spot.radius,
                face: self.face(node, state),
                behind: false,
                hue: self.hue_of(node),
                idle: false,
                ring: None,
                parts: Vec::new(),
                pulling: false,
                paused: false,
                selected: self.marked() == Some(node),
                hovered: false,
                alarmed: self.is_alarmed(node),
            })
        })
    }

    fn marked(&self) -> Option<Node> {
        let of_the_event = || Some(self.moment.trace.events().get(self.moment.event)?.node);
        self.moment.selected.or_else(of_the_event)
    }

    fn is_alarmed(&self, node: Node) -> bool {
        let Logged { trace, event, broken, .. } = *self.moment;
        let proven = broken.filter(|broken| event >= broken.at());
        proven.is_some_and(|broken| broken.events.iter().any(|&event| trace.events()[event].node == node))
    }

    fn face(&self, node: Node, state: &NodeState) -> Face {
        match (state.up, state.role) {
            (Some(false), _) => Face::Down,
            (_, Some(Role::Leader)) if self.may_be_deposed(state) => Face::Spare,
            (_, None | Some(Role::NotMember)) => Face::Spare,
            (_, Some(Role::Follower | Role::Learner)) => Face::Follower,
            (_, Some(Role::PreCandidate)) => Face::PreCandidate,
            (_, Some(Role::Candidate)) => self.votes(node, state),
            (_, Some(Role::Leader)) => Face::Leader { crowned: 1.0, term: state.term.map(|term| term.term) },
        }
    }

    /// Whether a leader may no longer be one, because another node leads a later term. A complete trace says
    /// when a leader steps down.
    fn may_be_deposed(&self, state: &NodeState) -> bool {
        let leads_later = |other: &NodeState| {
            other.role == Some(Role::Leader) && other.cluster == state.cluster && other.term > state.term
        };
        !self.moment.trace.complete && self.state.nodes.iter().any(leads_later)
    }

    /// The votes for a candidate that the log shows.
    fn votes(&self, candidate: Node, state: &NodeState) -> Face {
        let votes = |(_, other, _): &(Node, &NodeState, Spot)| {
            other.term == state.term && other.vote == Some(Vote::For(candidate))
        };
        let own = self.home(candidate);
        let members = match &state.config {
            Some(config) => config.voters.len(),
            None => self.states().filter(|(other, ..)| self.home(*other) == own).count(),
        };
        let quorum = state.config.as_ref().and_then(|config| config.quorum);
        Face::Candidate {
            given: self.states().filter(votes).count(),
            needed: quorum.unwrap_or(members / 2 + 1),
        }
    }

    fn logs(&self) -> impl Iterator<Item = Mark> {
        let shows_entries = self.moment.trace.format.shows_entries();
        let places: Vec<_> = self.states().map(|(.., spot)| (spot.at, spot.radius)).collect();
        let room = if self.places.homes.len() == 1 { room(&places) } else { 0.0 };
        self.states().filter(move |(.., spot)| shows_entries && spot.radius >= self.places.radius).map(
            move |(node, state, spot)| {
                let own = self.home(node);
                let others = self.states().filter(|(other, ..)| self.home(*other) == own);
                let newest = others.filter_map(|(_, state, _)| end(state)).max().unwrap_or(0);
                let cell = |index, x, w| self.cell(node, state, (index, x, w));
                Mark::Strip(row(
                    id(node),
                    (spot.at, spot.radius, room),
                    (newest as f32, newest, STRIP_CELLS),
                    cell,
                ))
            },
        )
    }

    fn cell(&self, node: Node, state: &NodeState, (index, x, w): (u64, f32, f32)) -> Cell {
        let term = state.log.term(index);
        let look = match end(state) {
            None => Look::Missing,
            Some(last) if index > last => Look::Missing,
            _ if index <= state.log.start() => Look::Compacted,
            _ if state.commit.is_some_and(|commit| index <= commit) => Look::Committed,
            _ => Look::Open,
        };
        let ink = if state.up == Some(false) { Ink::Down } else { self.ink(node, term, Tone::Solid) };
        let term = term.map(|term| term.term as u32).filter(|_| look != Look::Missing);
        Cell { index, x, w, look, ink, term, config: false, boundary: false, sign: None, is_outvoted: false }
    }

    /// The messages in flight, and the message of the last event.
    fn flights(&self, view: &View) -> Vec<Mark> {
        let (Logged { trace, event, .. }, state) = (*self.moment, self.state);
        let told = trace.events().get(event).and_then(|event| match event.what {
            What::Sent(message) | What::Received(message) | What::Lost(message) => Some(message),
            _ => None,
        });
        let flying = state.flights.iter().copied().filter(|&message| Some(message) != told);
        let first = state.flights.len().saturating_sub(FLIGHTS);
        let mut lanes: Vec<(Option<Node>, Option<Node>)> = Vec::new();
        let mut flights = Vec::new();
        for message in flying.skip(first).chain(told) {
            let ends = (trace.message(message).from, trace.message(message).to);
            let lane = lanes.iter().filter(|other| **other == ends).count() % LANES;
            lanes.push(ends);
            flights.extend(self.flight(message, lane, (Some(message) == told, view)).map(Mark::Flight));
        }
        flights
    }

    fn flight(&self, message: MessageId, lane: usize, (told, view): (bool, &View)) -> Option<FlightMark> {
        let sent = self.moment.trace.message(message);
        let sender = sent.from?;
        let (from, to) = (self.places.spot(id(sender))?, self.places.spot(id(sent.to?))?);
        let (from, to, grid) = ((from.at, from.radius * 1.06), (to.at, to.radius * 1.06), self.places.grid);
        let size = grid.map_or((0.2 * self.places.radius).max(5.5), |grid| grid.message_size());
        let path =
            grid.map_or_else(|| way(from, to, lane as u32, size), |grid| grid.way(from, to, lane as u32));
        let (share, fare) = self.progress(message)?;
        let log = &self.state.nodes.get(sender.place())?.log;
        // A recording names each entry only the first time.
        let term = |place: usize| match (sent.previous, sent.until) {
            (Some(previous), Some(_)) => log.term(previous.index.saturating_add(place as u64 + 1)),
            _ => sent.entries.as_ref()?.get(place)?.term,
        };
        let is_proof =
            self.moment.broken.zip(sent.received).is_some_and(|(broken, at)| broken.events.contains(&at));
        let is_late = is_proof && self.moment.trace.only_messages && self.moment.trace.is_late(message);
        // The text below the stage already describes the message of the last event.
        let label = (!told && view.slow).then(|| words::message(&sent.kind));
        let label = is_late.then(|| t!("late message").to_owned()).or(label);
        Some(FlightMark {
            id: FlightId(message.0 as u64),
            glyph: glyph(sent),
            at: path.at(share),
            heading: path.heading(share),
            path,
            share,
            size,
            ink: self.ink(sender, sent.term, Tone::Line),
            things: Vec::new(),
            cells: (0..sent.count().min(CELLS))
                .map(|place| self.ink(sender, term(place), Tone::Solid))
                .collect(),
            more: sent.count().saturating_sub(CELLS),
            label,
            label_at: path.at(share),
            news: is_late,
            fare,
            whole: told,
            strength: 1.0,
            held: false,
            selected: told || is_late,
            hovered: false,
        })
    }

    /// The progress of a message, counted in events. A message that is never received is drawn for a few
    /// events, up to the middle of its way. The log does not show whether and where it was lost.
    fn progress(&self, message: MessageId) -> Option<(f32, Fare)> {
        let message = self.moment.trace.message(message);
        let now = self.moment.event as f32 + self.moment.share;
        let sent = message.sent.map_or(now, |sent| sent as f32);
        let share = |end: usize| ((now - sent) / (end as f32 - sent).max(1.0)).clamp(0.0, 1.0);
        Some(match (message.received, message.lost) {
            (Some(received), _) => (0.06 + 0.88 * share(received), Fare::Flying),
            (None, Some(lost)) if now >= lost as f32 => (0.5, Fare::Broken(1.0 - self.moment.share)),
            (None, Some(lost)) => (0.06 + 0.44 * share(lost), Fare::Flying),
            (None, None) if now > sent + SEEN_FOR => return None,
            (None, None) => (0.06 + 0.44 * (now - sent) / SEEN_FOR, Fare::Flying),
        })
    }
}

/// The highest index with a known entry.
fn end(state: &NodeState) -> Option<u64> {
    state.log.last().or_else(|| state.log.entries().next_back().map(|entry| entry.index))
}

pub(crate) fn glyph(message: &Message) -> Glyph {
    let answered = |yes, no| match message.ok {
        Some(true) => yes,
        Some(false) => no,
        None => Glyph::Reply,
    };
    match &message.kind {
        Kind::Vote | Kind::PreVote => Glyph::Ballot,
        Kind::VoteResponse | Kind::PreVoteResponse => answered(Glyph::Vote, Glyph::VoteRefused),
        Kind::Append if message.entries.is_some() && message.count() == 0 => Glyph::Heartbeat,
        Kind::Append => Glyph::Append,
        Kind::AppendResponse if message.ok == Some(false) => Glyph::AppendRefused,
        Kind::AppendResponse => Glyph::Ack,
        Kind::Snapshot => Glyph::Snapshot,
        Kind::TimeoutNow => Glyph::Handover,
        Kind::Other(_) => Glyph::Request,
    }
}

#[cfg(test)]
mod tests {
    use recraft_trace::{Source, open};

    use super::*;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["alpha","beta","gamma"],"unit":"us"}
{"t":0,"node":"alpha","event":"state","role":"leader","term":7,"log":[{"index":1,"term":7}],"commit":1}
{"t":1,"node":"alpha","event":"send","id":1,"to":"beta","type":"append","term":7,"entries":[{"index":2,"term":7}]}
{"t":2,"node":"gamma","event":"crash"}
{"t":3,"node":"beta","event":"receive","id":1}
"#;

    fn scene_at(event: usize, share: f32) -> Scene {
        let trace = open(&[Source { name: "log", text: LOG }]).unwrap();
        let moment = Logged { trace: &trace, event, share, selected: None, broken: None };
        logged(&moment, &View::sized(900.0, 500.0))
    }

    #[test]
    fn nodes_show_their_own_names_and_unknown_terms() {
        let scene = scene_at(2, 0.0);
        let nodes = scene.nodes().map(|node| (node.name.as_str(), node.below.as_str(), node.face));
        assert_eq!(
            nodes.collect::<Vec<_>>(),
            [
                ("alpha", "term 7", Face::Leader { crowned: 1.0, term: Some(7) }),
                ("beta", "term ?", Face::Spare),
                ("gamma", "", Face::Down)
            ]
        );
    }

    #[test]
    fn a_message_travels_between_its_send_and_receive_events() {
        let share = |event, part| scene_at(event, part).flights().next().map(|flight| flight.share);
        let (sent, later, arrived) = (share(1, 0.0).unwrap(), share(1, 0.5).unwrap(), share(3, 0.0).unwrap());
        assert!(sent < later && later < share(2, 0.0).unwrap() && arrived > 0.9, "{sent} {later} {arrived}");
        assert!(share(0, 0.0).is_none());
    }

    #[test]
    fn a_recording_shows_its_partition_its_client_and_its_late_message() {
        let text = include_str!("../../../../docs/sample-recording.jsonl");
        let trace = open(&[Source { name: "log", text }]).unwrap();
        let findings = recraft_trace::rules::check(&trace);
        let broken = recraft_trace::rules::broken(&findings).next();
        let moment =
            Logged { trace: &trace, event: broken.unwrap().events[1], share: 0.0, selected: None, broken };
        for board in [None, Some(crate::view::BoardView::default())] {
            let scene = logged(&moment, &View { board, ..View::sized(900.0, 500.0) });
            let has = |fits: fn(&Mark) -> bool| scene.marks.iter().any(fits);
            assert!(has(|mark| matches!(
                mark,
                Mark::Cut(_) | Mark::Link(Link { kind: LinkKind::Severed, .. })
            )));
            assert!(has(
                |mark| matches!(mark, Mark::Client(client) if client.name == "c3" && client.says.len() == 2)
            ));
            assert!(scene.flights().any(|flight| flight.label.as_deref() == Some("late message")));
        }
    }

    #[test]
    fn the_last_entries_are_drawn_below_each_node() {
        let scene = scene_at(1, 0.0);
        let strips = scene
            .marks
            .iter()
            .filter_map(|mark| if let Mark::Strip(strip) = mark { Some(strip) } else { None });
        let looks: Vec<Vec<Look>> =
            strips.map(|strip| strip.cells.iter().map(|cell| cell.look).collect()).collect();
        assert_eq!(looks[0], [Look::Committed, Look::Open]);
        assert_eq!(looks[1], [Look::Missing, Look::Missing]);
    }
}
