//! The settings of the picture: its size, the selection, and the number of labels.

pub use recraft_explain::harm::Told;
pub use recraft_explain::target::Target;
use recraft_lesson::{Layout, Shown};
use recraft_protocol::types::{ClientId, ClusterId, Index, NodeId};
use recraft_sim::flight::FlightId;
use recraft_sim::world::World;
use serde::{Deserialize, Serialize};

use crate::board::leader_among;
use crate::camera::Camera;
use crate::geometry::Point;
use crate::palette::Theme;

/// Which messages have labels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Labels {
    /// Labels are on selected messages, on those under the pointer, and on configuration changes. In slow
    /// motion, all messages have labels.
    #[default]
    Auto,
    /// Labels are only on selected messages and on those under the pointer.
    Few,
    All,
}

/// The gesture that the user is making on the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Grip {
    #[default]
    Free,
    /// The user moves the camera, so it must follow immediately.
    Camera,
    /// The user drags a node to this point, to another side of a partition.
    Node(NodeId, Point),
    /// The user drags a client to this point, to place it beside a node.
    Client(ClientId, Point),
    /// The user draws a cut between these points.
    Line(Point, Point),
    /// The user draws a line from a node to this point, to cut or restore the link.
    Link(NodeId, Point),
    Flight(FlightId, Point),
    /// The user moves the border with this number on the key line of a planned split.
    Border(usize, Point),
    /// The user drags the title of a cluster to this point, to merge it with another cluster.
    Title(ClusterId, Point),
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct View {
    /// In CSS pixels, before any magnification.
    pub width: f32,
    pub height: f32,
    pub theme: Theme,
    pub selection: Option<Target>,
    /// The item under the pointer.
    pub hover: Option<Target>,
    /// Whether simulated time is so slow that you can read labels.
    pub slow: bool,
    pub labels: Labels,
    /// Whether items jump instead of moving, and messages are drawn as whole arrows.
    pub reduced_motion: bool,
    pub camera: Camera,
    pub grip: Grip,
    pub covered: Covered,
    /// Whether a text below each cluster says what it waits for. The page has its own text for this, but a
    /// figure needs it.
    pub captions: bool,
    /// Whether the headline is above the picture. Then the trays show the quorum that it counts.
    pub has_headline: bool,
    pub rule_notes: RuleNotes,
    /// Whether the user can place any client by dragging it. One that is placed already can always be dragged.
    pub places_clients: bool,
    /// Whether the reader must answer a question about the picture. Then it does not show which nodes can elect a leader.
    pub asks: bool,
    /// Whether all nodes and log cells show their terms, even in the place of their data.
    pub terms: bool,
    /// Whether this is the picture of the Sandbox, which shows the protocol: each node has its term, each message starts
    /// beside its sender, and requests have their names from the papers.
    pub shows_protocol: bool,
    /// Whether the reader must find out which rule is switched off. Then the picture does not name it.
    pub is_puzzle: bool,
    /// Whether simulated time passes.
    pub runs: bool,
    /// Whether the picture is [magnified](crate::magnification) for a room. Then even values have the size of words, and cells have no small terms.
    pub large: bool,
    /// Whether the run stands still for a caption. Then a swarm of messages is thinned out to those that matter.
    pub tidy: bool,
    /// The violation that a text beside the picture tells. Then only its nodes have red rings.
    pub told: Option<Told>,
    pub you: Option<You>,
    /// `None` shows the nodes in rings.
    pub board: Option<BoardView>,
}

/// The settings of the board, which shows the logs as rows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BoardView {
    /// Whether each row has the votes that its node can get.
    pub chances: bool,
    /// Whether these votes have the names of their voters, where there is room.
    pub names_voters: bool,
    /// Whether the band has the safe entries instead of the committed ones.
    pub safe: bool,
    /// The leader that a caption is about. The board shows its `nextIndex` and `matchIndex`.
    pub captioned: Option<NodeId>,
    /// The last index of the fold that the user has opened.
    pub unfolded: Option<Index>,
    pub crowning: Option<Crowning>,
    /// Whether empty cells follow each log, as on a worksheet.
    pub has_room_to_write: bool,
}

/// The node that the reader is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct You {
    pub node: NodeId,
    pub sees: Sees,
}

/// What the picture shows to a reader who is a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sees {
    /// Only what this node knows.
    OwnNode,
    /// What the answer to the [turn of the cue](recraft_lesson::Cue::turn) has led to. All else steps back.
    Answer,
    Everything,
}

/// The user chooses the leader of a start state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Crowning {
    pub leader: Option<NodeId>,
    /// Whether the choice is made, so that the other nodes need no crown.
    pub is_final: bool,
    /// Whether the state cannot exist.
    pub is_refused: bool,
    /// For each row: the index of the entry that is a reason for this, or 0. An array keeps a view cheap to copy.
    pub blamed: [u16; 25],
}

/// The parts of the stage that the controls of the page cover, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Covered {
    /// The width and height of the covered lower right corner.
    pub corner: (f32, f32),
    /// The height of the covered upper edge.
    pub top: f32,
}

/// How simulated time passes while a picture is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Time {
    Stands,
    /// The reader can follow single messages.
    Slow,
    Fast,
}

impl BoardView {
    /// The board for a layout, beside a caption that names these things. `None` for the rings.
    pub(crate) fn of_layout(layout: Layout, world: &World, named: &[Shown]) -> Option<Self> {
        if layout == Layout::Ring {
            return None;
        }
        let targets: Vec<Target> = named.iter().copied().filter_map(target_of).collect();
        let captioned = leader_among(world, &targets);
        Some(Self { chances: layout == Layout::Chances, captioned, ..Self::default() })
    }
}

impl View {
    /// The stage of the page, and of a film, which must look the same. A text beside it says what happens.
    #[must_use]
    pub fn live(width: f32, height: f32, time: Time) -> Self {
        Self { width, height, slow: time != Time::Fast, runs: time != Time::Stands, ..Self::default() }
    }

    /// A figure of this size without a selection.
    #[must_use]
    pub fn sized(width: f32, height: f32) -> Self {
        Self { width, height, captions: true, ..Self::default() }
    }
}

/// The item that you can select, if a caption names one.
#[must_use]
pub const fn target_of(shown: Shown) -> Option<Target> {
    match shown {
        Shown::Node(node) => Some(Target::Node(node)),
        Shown::Cluster(cluster) => Some(Target::Cluster(cluster)),
        Shown::Client(client) => Some(Target::Client(client)),
        Shown::Sign(_) | Shown::Index(_) | Shown::Kind(_) | Shown::Layout(_) | Shown::Grouped(_) => None,
    }
}

/// How the corner of the picture names the rules that differ from the papers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RuleNotes {
    /// It names the lines of the rulebook that are off, and the reader's own functions.
    #[default]
    Lines,
    /// It names only the changed functions, because the reader must find out what they lack.
    Functions,
    /// The page around the picture names them.
    Hidden,
}
