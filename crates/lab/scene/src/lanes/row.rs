//! What the lanes show, in simulated time.

use recraft_explain::words::lists::duration;
use recraft_history::edit::PinId;
use recraft_protocol::types::{ClientId, ClusterId, NodeId};

use super::LETTERS;
use crate::text::width;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// The steps of all clusters. Clusters that exist at the same time have different levels.
    Steps,
    /// The times in which keys cannot be written.
    Downtime,
    /// The steps of one cluster, and below them its origin and the pins of its nodes.
    Cluster(ClusterId),
    Node(NodeId),
    Client(ClientId),
    /// For faults that do not belong to one node.
    Network,
    /// For everything else that applies to the whole run.
    Settings,
    /// For what the user has written.
    Notes,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub lane: Lane,
    pub name: String,
    /// Whether it belongs to the earlier one of two runs.
    pub is_before: bool,
    /// Into how many lines its height is divided. Pins and signs are on the last one.
    pub levels: usize,
    pub bars: Vec<Bar>,
    /// The parts of a fault map. They lie on top of the bars.
    pub regions: Vec<Bar>,
    pub signs: Vec<(u64, Sign)>,
    /// In order of time.
    pub pins: Vec<PinMark>,
    /// What comes after this time has not been played yet, and is pale.
    pub played_us: u64,
    /// How far the run is known. A bar that reaches this time has not ended.
    pub end_us: u64,
}

impl Row {
    pub const fn new(lane: Lane, name: String) -> Self {
        Self {
            lane,
            name,
            is_before: false,
            levels: 1,
            bars: Vec::new(),
            regions: Vec::new(),
            signs: Vec::new(),
            pins: Vec::new(),
            played_us: u64::MAX,
            end_us: u64::MAX,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bar {
    pub from_us: u64,
    pub until_us: u64,
    pub level: usize,
    pub fill: Fill,
    /// The colour of its cluster.
    pub hue: Option<u16>,
    /// The cluster of a step.
    pub cluster: Option<ClusterId>,
    /// The longest comes first. The first one that fits is shown.
    pub labels: Vec<String>,
    /// How long it lasts, if both of its ends are known. Open lanes show this where there is room.
    pub duration_us: Option<u64>,
}

impl Bar {
    /// Its longest label, followed by its duration.
    #[must_use]
    pub fn timed_label(&self) -> Option<String> {
        Some(format!("{} · {}", self.labels.first()?, duration(self.duration_us?)))
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fill {
    /// A step without a working leader, or news.
    #[default]
    Step,
    /// A step with a working leader.
    LedStep,
    StuckStep,
    /// A node that runs, or the life of a cluster.
    Member,
    Leader,
    Paused,
    Down,
    /// Cuts separate a node from a majority. It lies on top of its other bars.
    CutOff,
    /// A client waits for its response.
    Request,
    /// Some keys cannot be written, or none can.
    Downtime {
        is_total: bool,
    },
    /// Only words, which say what an empty lane is for.
    Hint,
    Region(Shade),
}

/// The colours of a fault map, from harmless to bad.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Shade {
    /// The grade of the added downtime, from 0 to 3.
    Delay(u8),
    Yellow,
    Lilac,
    Purple,
    Red,
    /// The outcome is not known.
    Blank,
}

impl Fill {
    pub const fn is_step(self) -> bool {
        matches!(self, Self::Step | Self::LedStep | Self::StuckStep)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Candidacy,
    PreVote,
    NewEpoch,
    Violation,
}

/// What a pin stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PinKey {
    Command(PinId),
    Note(u32),
}

#[derive(Clone, Debug, PartialEq)]
pub struct PinMark {
    pub id: PinKey,
    pub at_us: u64,
    pub label: String,
    pub state: PinState,
    pub is_fault: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PinState {
    On,
    Off,
    /// It is on, but does not work in this run.
    Hollow,
}

impl PinMark {
    pub(super) fn width(&self) -> f32 {
        // Its letters are bold, and it has a point.
        1.15 * width(&self.label, LETTERS) + 18.0
    }
}
