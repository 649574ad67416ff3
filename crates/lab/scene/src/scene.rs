//! The picture as data: a list of marks in drawing order.
//!
//! A mark says what is on the stage, such as "node n2, down, at this place". It has its geometry, and its
//! colours by their meaning. [`crate::paint`] defines how it looks, for every renderer. So you can test and
//! describe the picture, and find items in it, without a screen.

mod ballots;
mod board;
mod find;
mod harm;
mod hide_answers;
mod layers;
mod light;
mod room;
mod signs;
mod you;

pub use ballots::{Ballot, BallotForm, Ballots, Tray, VoteArrow};
pub use board::{Band, BoardCell, BoardMark, CellKind, CheckMark, Crown, RowMark, Symbol, VotesMark};
pub use harm::{HarmMark, Loss};
pub use light::Light;
pub(crate) use room::BOLD;
pub use you::{Arrow, Bubble, Tag, TagLook, YouMark};

use recraft_explain::glyph::Glyph;
use recraft_lesson::Cue;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, Term};
use recraft_sim::flight::{Endpoint, FlightId};

use crate::face::CellFace;
use crate::geometry::{Bow, Point, Rect};
use crate::palette::{Ink, Theme};
use crate::thing::Thing;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// In CSS pixels.
    pub width: f32,
    pub height: f32,
    pub theme: Theme,
    /// The radius of a member's ring.
    pub unit: f32,
    /// The marks on the stage. Later marks cover earlier ones.
    pub marks: Vec<Mark>,
    /// What the caption asks of this picture.
    pub cue: Cue,
    pub light: Light,
}

/// An item on the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum Mark {
    /// The outline of a cluster.
    Hull(Hull),
    Island(Island),
    Group(GroupOutline),
    Board(BoardMark),
    Seam(Seam),
    /// The column of a region, and whether all its nodes are down.
    Region(Rect, bool),
    Cut(Cut),
    Link(Link),
    Strip(Strip),
    Node(NodeMark),
    Client(ClientMark),
    Manager(ManagerMark),
    Tether(Tether),
    /// A request that a node refuses: a no-entry sign, and these words after it.
    Refusal(Words),
    Swarm(Swarm),
    Flight(FlightMark),
    Trace(Trace),
    Halo(Halo),
    Keys(Keys),
    Title(Title),
    Bridge(Bridge),
    Ballots(Ballots),
    VoteArrow(VoteArrow),
    You(YouMark),
    Pointer(Pointer),
    Pips(Pips),
    Words(Words),
    Broken(Broken),
    Harm(HarmMark),
    Loose(Loose),
    /// With reduced motion: a ring around data that has just changed, with its middle and its radius.
    Changed(Point, f32),
    /// The switch of a rule, with its middle and the size of the text beside it.
    Switch {
        at: Point,
        size: f32,
        is_on: bool,
    },
    /// In an animation: the arrow of a reader's mouse, with its tip here.
    Mouse(Point),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Hull {
    pub cluster: ClusterId,
    /// A closed, smooth line.
    pub outline: Vec<Point>,
    pub hue: u16,
    /// The parts of the hull without a quorum, as closed outlines. Nothing can be committed there.
    pub idle: Vec<Vec<Point>>,
    /// Whether none of its nodes knows about it. Then it is dashed, and not filled.
    pub is_unknown: bool,
    pub selected: bool,
    pub hovered: bool,
}

/// The ground below a node that believes it is in another cluster than the one to which it belongs.
#[derive(Clone, Debug, PartialEq)]
pub struct Island {
    pub node: NodeId,
    /// The cluster in which the node believes it is.
    pub cluster: ClusterId,
    pub frame: Rect,
    /// The radius of its corners. `None` if it is only a ring around the node.
    pub corner: Option<f32>,
    pub hue: u16,
    /// Whether its cluster is selected.
    pub selected: bool,
}

/// The line around a group of nodes that a caption counts.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupOutline {
    /// The first node inside it.
    pub node: NodeId,
    /// The corners of a closed line.
    pub outline: Vec<Point>,
    pub ink: Ink,
    pub is_dashed: bool,
}

/// A soft edge around something that a caption names.
#[derive(Clone, Debug, PartialEq)]
pub struct Halo {
    pub shape: HaloShape,
    pub ink: Ink,
    pub width: f32,
    /// The opacity, from 0 to 1.
    pub alpha: f32,
}

#[derive(Clone, Debug, PartialEq)]
pub enum HaloShape {
    Circle { at: Point, radius: f32 },
    Frame(Rect),
    Outline(Vec<Point>),
}

/// The lines along which a cluster splits.
#[derive(Clone, Debug, PartialEq)]
pub struct Seam {
    pub cluster: ClusterId,
    pub lines: Vec<(Point, Point)>,
    /// Whether the split is committed. Before, it is only proposed.
    pub agreed: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// The pieces of the line between the sides.
    pub lines: Vec<(Point, Point)>,
    /// The sides that no line parts from the others: single nodes, and scattered ones.
    pub enclosures: Vec<Enclosure>,
    /// The width of the line.
    pub width: f32,
}

impl Cut {
    /// How far the zigzag swings to each side, in widths of the line.
    pub const SWING: f32 = 2.2;
}

/// A closed border around the nodes of one side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct Enclosure {
    pub rings: Vec<CutRing>,
    pub necks: Vec<Neck>,
}

/// The passage between two rings whose nodes reach each other.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Neck {
    pub path: Bow,
    /// The distance between its two edges.
    pub width: f32,
    /// Whether the nodes at its ends have no quorum.
    pub idle: bool,
}

/// A ring around a node that is cut off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CutRing {
    pub at: Point,
    pub radius: f32,
    /// Whether the node has no quorum.
    pub idle: bool,
}

/// The meaning of a line between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// The first node follows the second.
    Follows,
    /// Messages from the first node to the second are lost.
    Severed,
    /// Messages pass in both directions, although most links are cut.
    Working,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    pub ends: (NodeId, NodeId),
    pub path: Bow,
    /// The shares of the path between which it is not drawn, because a text is there.
    pub gap: Option<[f32; 2]>,
    pub kind: LinkKind,
    pub hue: u16,
}

impl Link {
    /// The parts of the path that are drawn.
    pub fn pieces(&self) -> impl Iterator<Item = Bow> + use<> {
        self.path.without(self.gap)
    }
}

/// The state of an entry in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    /// The node knows that it is committed. The cell is filled.
    Committed,
    /// The node does not know this. The cell has only an outline.
    Open,
    /// Missing. The outline is dashed.
    Missing,
    /// Only in a snapshot. The cell is filled, but lower.
    Compacted,
}

/// One of very many messages.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Speck {
    pub id: FlightId,
    pub at: Point,
    /// The beginning of its trail.
    pub tail: Point,
}

/// Similar messages that are drawn together. Each is a dot with a trail.
#[derive(Clone, Debug, PartialEq)]
pub struct Swarm {
    pub glyph: Glyph,
    pub ink: Ink,
    /// Half of the size of a symbol.
    pub size: f32,
    pub specks: Vec<Speck>,
}

/// A cell of a log, for one entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub index: u64,
    pub x: f32,
    /// At the ends of a log, a cell can be narrower.
    pub w: f32,
    /// The state of its entry.
    pub look: EntryState,
    pub ink: Ink,
    /// The term of its entry, if it is known.
    pub term: Option<Term>,
    /// Whether its entry ends an epoch.
    pub boundary: bool,
    /// What it says. `None` if the node lacks the entry, or nothing is known of it.
    pub face: Option<CellFace>,
    /// Whether it writes to a key that now belongs to another cluster. Then its fruit is paler.
    pub is_foreign: bool,
    /// Whether another entry is committed at this index. Then the cell is hatched.
    pub is_outvoted: bool,
}

/// The last cells of a node's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    pub node: NodeId,
    /// The upper edge of the cells.
    pub y: f32,
    /// The height of the cells.
    pub h: f32,
    pub cells: Vec<Cell>,
    pub terms: CellTerms,
    /// The last index that some node has ever committed, and the colour of the band behind the cells up to there.
    pub band: Option<(u64, Ink)>,
}

/// How the cells of a log show their terms beside their faces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellTerms {
    Hidden,
    /// In a corner, if the cell is large enough.
    Small,
    /// The reader must compare them, so they stand out of the corner.
    Large,
}

/// The look of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Face {
    /// White, with a line in the colour of its cluster.
    Follower,
    /// Filled, with a crown.
    Leader {
        /// How far the crown has appeared, from 0 to 1.
        crowned: f32,
        /// The number on the crown. A log may not tell it.
        term: Option<u64>,
    },
    /// With a thick ring.
    Candidate,
    /// A thin, broken ring. The node only asks whether it could win.
    PreCandidate,
    /// Grey.
    Down,
    /// With a dotted line.
    Spare,
}

/// A text at the bottom of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Badge {
    pub full: String,
    /// For a node that is too small for the full text. It can be empty.
    pub brief: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeMark {
    pub id: NodeId,
    /// Logs have their own names for nodes.
    pub name: String,
    /// On the board, a node shows only its name, in this size. The rest is in its row.
    pub name_size: Option<f32>,
    /// The text at the bottom, such as its term. Empty if its data says enough.
    pub below: String,
    /// The same, for a node that is too small for that text. It can be empty.
    pub brief: String,
    /// Whether it shows this text even as a candidate. Otherwise, a candidate says there what it is.
    pub needs_term: bool,
    /// Its term, if this always has the last line inside the node. Then all other words are on its rim.
    pub term: Option<Badge>,
    /// What it has of the keys that clients asked for.
    pub things: Vec<Thing>,
    /// The number of values for which it has no room.
    pub more: usize,
    pub at: Point,
    /// The radius of its ring.
    pub radius: f32,
    pub face: Face,
    /// Whether it does not vote. Then it is square, which shows at any size and without colours.
    pub is_learner: bool,
    pub hue: u16,
    /// Whether it cannot reach a quorum. Then it is grey.
    pub idle: bool,
    /// The remaining part of its election timer, from 1 to 0.
    pub ring: Option<f32>,
    /// If merge snapshots are missing: the hue of each merging cluster, and whether the node has its data.
    pub parts: Vec<(u16, bool)>,
    /// Whether it waits for the response to a pull.
    pub pulling: bool,
    /// Whether its process is paused.
    pub paused: bool,
    /// Whether it is down because the manager has stopped it.
    pub stopped: bool,
    pub selected: bool,
    pub hovered: bool,
    /// Whether it is involved in a violation.
    pub alarmed: bool,
    /// Whether even its values have the size of words: see [`View::large`](crate::view::View::large).
    pub is_large: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientMark {
    /// The client. If many clients stand here, it is the one that has waited longest.
    pub id: ClientId,
    pub at: Point,
    /// Half of the size of its symbol.
    pub size: f32,
    /// Empty if many clients stand here.
    pub name: String,
    pub says: Vec<Part>,
    pub voice: Voice,
    /// Why it waits, if there is room for it.
    pub why: String,
    /// The width for the symbol and for everything that it says.
    pub room: f32,
    /// Whether its name and its bubble are on the left of its symbol.
    pub speaks_to_left: bool,
    /// Whether it is placed beside a node. Then its position says nothing about which client it is.
    pub is_placed: bool,
    /// Whether you can drag it to a node.
    pub is_movable: bool,
    pub selected: bool,
    pub hovered: bool,
    /// Whether even its values have the size of words: see [`View::large`](crate::view::View::large).
    pub is_large: bool,
}

/// The external manager. It is a box, because it is no node.
#[derive(Clone, Debug, PartialEq)]
pub struct ManagerMark {
    pub frame: Rect,
    pub status: &'static str,
    pub is_down: bool,
}

/// The line from the manager to a node that it has stopped.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tether {
    pub from: Point,
    pub to: Point,
}

/// A part of what a client says.
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    Word(String),
    Thing(Thing),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voice {
    Calm,
    /// The client has waited for a long time.
    Waits,
    /// The answer breaks a rule. The last word says how.
    Wrong,
}

/// Something that a message crosses. Both must stay readable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The message passes over it, on a background of its own.
    Log,
    /// A title or a label. The message passes behind it, and is pale.
    Text,
}

/// Whether a message is still in flight.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FlightState {
    Flying,
    /// The message is lost. The number is its opacity, from 1 to 0.
    Broken(f32),
}

#[derive(Clone, Debug, PartialEq)]
pub struct FlightMark {
    pub id: FlightId,
    pub glyph: Glyph,
    pub path: Bow,
    /// Its progress, from 0 to 1.
    pub share: f32,
    /// Its present place.
    pub at: Point,
    /// Its direction, as a unit vector.
    pub heading: Point,
    /// Half of the size of its symbol.
    pub size: f32,
    /// The colour for the cluster and the term of its sender.
    pub ink: Ink,
    /// The colours of the first entries in the message.
    pub cells: Vec<Ink>,
    /// The data in the message. It is in the place of the symbol.
    pub things: Vec<Thing>,
    /// The number of entries for which there is no cell.
    pub more: usize,
    /// The text beside it.
    pub label: Option<String>,
    /// Its sender, if its label is the name of a request. Such a label counts only the requests of this sender.
    pub label_group: Option<Endpoint>,
    /// The middle of the label.
    pub label_at: Point,
    /// Whether the label names a configuration change. Such labels are always important.
    pub news: bool,
    pub fare: FlightState,
    /// What else is at its place.
    pub obstacle: Option<Obstacle>,
    /// Whether an arrow shows its whole way.
    pub whole: bool,
    /// The opacity of this arrow, from 0 to 1.
    pub strength: f32,
    /// Whether it is held until the user releases it.
    pub held: bool,
    pub selected: bool,
    pub hovered: bool,
    /// Whether even its values have the size of words: see [`View::large`](crate::view::View::large).
    pub is_large: bool,
}

impl FlightMark {
    /// Whether its label is shown because of a configuration change, not because the user asked for it.
    pub(crate) const fn is_news(&self) -> bool {
        self.news && !self.whole && self.label_group.is_none()
    }
}

/// A piece of the key line: the keys of one cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Keys {
    pub cluster: ClusterId,
    pub frame: Rect,
    /// A word before its keys. If they are not those between its neighbours, it names them.
    pub name: String,
    /// The first key, if the piece before ends there.
    pub from: Option<String>,
    /// Whether this border is only planned. The old cluster still owns both pieces.
    pub planned: bool,
    pub hue: u16,
    /// The handle on the border before this piece, if the user can move the border.
    pub grip: Option<KeyGrip>,
    /// Whether the cluster answers requests for these keys now. Otherwise, the piece is pale.
    pub served: bool,
    /// The text size.
    pub size: f32,
    /// Some of the keys, with their values.
    pub things: Vec<KeyThing>,
    /// The number of all other keys.
    pub more: usize,
}

/// A key on the key line.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyThing {
    pub key: String,
    /// Its committed value, if it is a fruit.
    pub thing: Option<Thing>,
    /// How far it is to the right of its place, while it slides there.
    pub aside: f32,
}

/// A handle on the key line, with which the user moves a border of a planned split.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct KeyGrip {
    /// The number of the border, counted from 0.
    pub border: usize,
    /// Its middle. While the user drags it, this is not where the piece begins.
    pub x: f32,
}

/// A key with two values, although a rule forbids it.
#[derive(Clone, Debug, PartialEq)]
pub struct Broken {
    pub at: Point,
    pub size: f32,
    /// The values of the two leaders, from left to right.
    pub values: [Thing; 2],
    /// How far its halves have parted, from 0 to 1.
    pub parted: f32,
}

/// A thing that is neither in a node nor in a log: it falls out of one.
#[derive(Clone, Debug, PartialEq)]
pub struct Loose {
    pub thing: Thing,
    pub at: Point,
    pub size: f32,
    /// The opacity, from 0 to 1.
    pub alpha: f32,
}

/// The name and the epoch of a cluster, inside its outline.
#[derive(Clone, Debug, PartialEq)]
pub struct Title {
    pub cluster: ClusterId,
    /// The middle of its name and its epoch.
    pub at: Point,
    pub name: String,
    /// Empty if it is unknown.
    pub epoch: String,
    /// Whether the epoch is below the name, because the outline is narrow.
    pub is_stacked: bool,
    pub status: Option<Status>,
    pub hue: u16,
    /// The text size.
    pub size: f32,
}

/// What a cluster does, in a few words.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    pub text: String,
    pub at: Point,
    pub align: Align,
    /// The text size.
    pub size: f32,
}

/// A merge that is not complete: an arrow with a word, between the coordinator and another cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Bridge {
    /// The coordinator and the other cluster.
    pub ends: (ClusterId, ClusterId),
    /// From the cluster that speaks to the other one.
    pub arrow: (Point, Point),
    pub text: String,
    /// The middle of the text.
    pub at: Point,
    /// The colour of the cluster that speaks.
    pub hue: u16,
    /// The text size.
    pub size: f32,
}

/// A word below or beside a cell, with a short line to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Pointer {
    /// The middle of the cell's edge that faces the word.
    pub from: Point,
    pub words: Words,
}

/// A node in a row of [`Pips`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pip {
    pub node: NodeId,
    /// Whether the node has a name. Then its number would mislead, because n1 can be `etcd-0`.
    pub is_named: bool,
    pub at: Point,
    pub given: bool,
    pub hue: u16,
}

/// The nodes that have an entry which their cluster must commit.
#[derive(Clone, Debug, PartialEq)]
pub struct Pips {
    pub cluster: ClusterId,
    /// In groups for each majority that is needed. In each group, the nodes that have answered come first.
    pub pips: Vec<Pip>,
    /// The places of the bars that show how many nodes are needed.
    pub bars: Vec<Point>,
    pub radius: f32,
}

/// A line that is neither a message nor a link. Most of them show the gesture that the user is making.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trace {
    /// The cut that the user is drawing: the whole line of the cut, and the part that is drawn.
    Line { whole: (Point, Point), drawn: (Point, Point) },
    /// An arrow for the link that will be cut or restored.
    Link { from: Point, to: Point },
    /// The way of an answer, if the client has chosen the node that it asks.
    Answer(Bow),
    /// The old place of a node that the user is moving.
    Gap {
        at: Point,
        /// The radius of the node.
        radius: f32,
    },
}

/// The position of a text relative to its point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    /// The text begins at the point.
    Start,
    /// The middle of the text is at the point.
    Middle,
    /// The text ends at the point.
    End,
}

/// A text on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Words {
    pub text: String,
    /// The point, in the middle of the text's height.
    pub at: Point,
    /// In pixels.
    pub size: f32,
    pub align: Align,
    pub ink: Ink,
    pub bold: bool,
    /// Whether the text has a background, because it can cover other marks.
    pub ground: bool,
    /// The cluster that the text is about.
    pub about: Option<ClusterId>,
}

impl Words {
    /// A plain text with its middle at this point.
    pub(crate) fn new(text: impl Into<String>, at: Point, size: f32, ink: Ink) -> Self {
        let text = text.into();
        Self { text, at, size, align: Align::Middle, ink, bold: false, ground: false, about: None }
    }
}
