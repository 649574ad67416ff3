//! Chooses the request, the nodes and the time of a [fault map](recraft_search::fault_map).

use std::cmp::Reverse;

use recraft_history::edit::{Edit, Pin, PinId};
use recraft_history::undo::RunChange;
use recraft_protocol::machine::Operation;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::lanes::NODES_MAX;
use recraft_search::fault_map::{Fault, FaultMap, Plan, Survey};
use recraft_sim::command::{Command, CommandKind, TimedCommand};
use recraft_sim::order::Order;
use recraft_sim::tracks::{NodeState, Status, Tracks};
use recraft_sim::world::World;

use super::Aids;
use crate::pins::RunLanes;
use crate::pins::companions::{companions_of, with_repairs};
use crate::pins::editing::{EditRequest, Sequel};

/// How far a map reaches before and after a fault that comes long after the request.
const BEFORE_FAULT_US: u64 = 2_000_000;
const AFTER_FAULT_US: u64 = 300_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Crash,
    CutOff,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MapChoice {
    /// One fault during this request, in place of those that the run has from then on.
    Request(PinId, FaultKind),
    /// This fault at other nodes and moments. Without a request, the nearest one counts.
    Fault { pin: PinId, request: Option<PinId> },
}

pub(super) struct Mapping {
    choice: MapChoice,
    /// `None` if the run has no request.
    request: Option<PinId>,
    /// The faults and loads that the map of a request leaves out, with their repairs.
    left_out: Vec<PinId>,
    survey: Option<Survey>,
    map: Option<FaultMap>,
}

impl Mapping {
    fn new(choice: MapChoice, lanes: RunLanes<'_>) -> Option<Self> {
        let editor = lanes.history.editor().ok()?;
        let left_out = match choice {
            MapChoice::Request(id, _) => later_faults(id, editor.pins(), lanes),
            MapChoice::Fault { .. } => Vec::new(),
        };
        let plan = plan(choice, editor.pins(), &left_out, lanes.of_run().tracks);
        Some(Self {
            choice,
            request: plan.as_ref().map(|plan| plan.request),
            left_out,
            survey: plan.map(|plan| Survey::new(&editor, plan)),
            map: None,
        })
    }

    pub(super) fn advance(&mut self) {
        if let Some(map) = self.survey.as_mut().and_then(Survey::advance) {
            self.map = Some(map);
            self.survey = None;
        }
    }
}

/// Whether a pin is a write, a split, a merge or a membership change.
pub fn can_be_mapped(pin: &Pin) -> bool {
    let is_change = match &pin.command {
        Command::Request { operation, .. } | Command::RequestAt { operation, .. } => {
            !matches!(operation, Operation::Get { .. })
        }
        other => !other.reconfigured_clusters().is_empty(),
    };
    is_change && pin.works()
}

/// Whether a pin is a crash or a cut.
pub fn has_map(pin: &Pin) -> bool {
    matches!(pin.command, Command::Crash { .. } | Command::Partition { .. } | Command::CutLink { .. })
        && pin.cuts_off() != Some(false)
}

impl FaultKind {
    /// The command for a cut depends on the partition that the world already has.
    pub(crate) fn command(self, node: NodeId, world: &World) -> Command {
        match self {
            Self::Crash => Command::Crash { node },
            Self::CutOff => world.isolation(node),
        }
    }
}

impl Aids {
    /// Begins to make this map, unless it is the present one.
    pub(super) fn choose_map(&mut self, choice: Option<MapChoice>, lanes: RunLanes<'_>) {
        if self.version.is_some() && self.map_choice() != choice {
            self.map = choice.and_then(|choice| Mapping::new(choice, lanes));
        }
    }

    /// The pins that no replay of a request's map has, in order of time.
    pub fn left_out_of_map(&self) -> &[PinId] {
        self.map.as_ref().map_or(&[], |mapping| &mapping.left_out)
    }

    /// The pins that the replay for a fault at this time does not have.
    pub fn replaced_by_fault(&self, at_us: u64, lanes: RunLanes<'_>) -> Vec<PinId> {
        let is_replaced =
            |pin: &&Pin| pin.is_on && (pin.at_us > at_us || self.left_out_of_map().contains(&pin.id));
        lanes.of_run().pins.iter().map(|named| &named.pin).filter(is_replaced).map(|pin| pin.id).collect()
    }

    /// The edit that adds a fault of the map at the cursor, and switches off what its replay did not have. So the run ends as the
    /// map says. `None` without the map of a request.
    pub(crate) fn edit_for_fault(&self, node: NodeId, lanes: RunLanes<'_>) -> Option<EditRequest> {
        let Some(MapChoice::Request(_, kind)) = self.map_choice() else { return None };
        let world = lanes.history.world();
        let mut edits: Vec<Edit> = self
            .replaced_by_fault(world.now_us(), lanes)
            .into_iter()
            .map(|pin| Edit::Switch { pin, on: false })
            .collect();
        if self.fault_map().is_some_and(|map| map.stops_load)
            && let Some(request) = self.mapped_request(lanes)
        {
            let command = Command::Load { clients: 0, pause_us: world.load().pause_us };
            edits.push(Edit::Add(TimedCommand { at_us: request.at_us, command }));
        }
        let mut request = EditRequest::new(Edit::All(edits), RunChange::Command(kind.command(node, world)));
        request.sequel = Some(Sequel::Fault { kind, node });
        Some(request)
    }

    pub fn map_choice(&self) -> Option<MapChoice> {
        self.map.as_ref().map(|mapping| mapping.choice)
    }

    pub fn is_mapping(&self) -> bool {
        self.map.as_ref().is_some_and(|mapping| mapping.survey.is_some())
    }

    pub fn mapped_request<'a>(&self, lanes: RunLanes<'a>) -> Option<&'a Pin> {
        Some(&lanes.pin(self.map.as_ref()?.request?)?.pin)
    }

    /// `None` until it is complete.
    pub fn fault_map(&self) -> Option<&FaultMap> {
        self.map.as_ref()?.map.as_ref()
    }
}

/// The faults and loads after a request, with their repairs, but without the crash of "With n3 down".
/// If a map had them, its early part would show one fault, and the rest two.
fn later_faults(request: PinId, pins: &[Pin], lanes: RunLanes<'_>) -> Vec<PinId> {
    let mut later = pins.iter().skip_while(|pin| pin.id != request);
    let down = later.next().and_then(|request| second_fault(request, lanes)).map(|(_, edit)| edit);
    let is_on_hold = is_on_hold_at(request, pins);
    let is_left_out = |pin: &&Pin| {
        let is_fault = pin.command.kind() == CommandKind::Fault && pin.cuts_off() != Some(false);
        // A run that is on hold cannot continue without these. A later hold is left out together with them.
        let is_progress = is_on_hold
            && matches!(
                pin.command,
                Command::Deliver { .. } | Command::Arrive { .. } | Command::FireTimer { .. }
            );
        let is_load = matches!(pin.command, Command::Load { .. });
        (is_fault || is_load || matches!(pin.command, Command::ForceMembers { .. }))
            && !is_progress
            && pin.is_on
            && down != Some(Edit::Switch { pin: pin.id, on: false })
    };
    let mut faults = SmallSet::new();
    for pin in later.filter(is_left_out) {
        faults.insert(pin.id);
        if matches!(pin.command, Command::ForceMembers { .. }) {
            faults.extend(companions_of(pin.id, pins));
        }
    }
    let belongs =
        |pin: &&Pin| faults.contains(&pin.id) || pin.fault().is_some_and(|fault| faults.contains(&fault));
    pins.iter().filter(belongs).map(|pin| pin.id).collect()
}

/// A follower that can be down during a request, and the edit that crashes it there or takes this crash back.
pub fn second_fault(request: &Pin, lanes: RunLanes<'_>) -> Option<(NodeId, Edit)> {
    let lanes = lanes.of_run();
    let cluster = *clusters_of(request, lanes.tracks).first()?;
    let with_status = |status| {
        let is_meant = |node: &NodeId| {
            state_before(request, *node, lanes.tracks) == Some(NodeState { cluster: Some(cluster), status })
        };
        lanes.tracks.nodes().filter(is_meant).collect::<NodeSet>()
    };
    let mut followers = with_status(Status::Running);
    // In a split, the subcluster of the leader shows the most.
    if let Command::Split { into, .. } = &request.command
        && let Some(leader) = with_status(Status::Leading).first()
        && let Some(part) = into.iter().find(|part| part.members.contains(leader))
    {
        followers = followers.intersection(&part.members);
    }
    let node = followers.iter().max()?;
    let crash = TimedCommand { at_us: request.at_us, command: Command::Crash { node } };
    let edit = match lanes.pins.iter().find(|named| named.pin.timed() == crash) {
        Some(named) => Edit::Switch { pin: named.pin.id, on: !named.pin.is_on },
        None => Edit::Add(crash),
    };
    Some((node, edit))
}

/// Whether the run or a message was put on hold before a request, and was not released.
fn is_on_hold_at(request: PinId, pins: &[Pin]) -> bool {
    let mut is_on_hold = false;
    for pin in pins.iter().take_while(|pin| pin.id != request).filter(|pin| pin.works()) {
        match pin.command {
            Command::Hold | Command::Catch { .. } => is_on_hold = true,
            Command::Release => is_on_hold = false,
            _ => {}
        }
    }
    is_on_hold
}

fn plan(choice: MapChoice, pins: &[Pin], left_out: &[PinId], tracks: &Tracks) -> Option<Plan> {
    let find = |id| pins.iter().find(|pin| pin.id == id);
    let (fault, request) = match choice {
        MapChoice::Fault { pin, request } => (find(pin)?, request),
        MapChoice::Request(id, kind) => {
            let request = find(id)?;
            return Some(Plan {
                request: id,
                faults: faults(kind, request, None, tracks),
                without: left_out.to_vec(),
                time: request.at_us..request.at_us,
            });
        }
    };
    let request = request.map_or_else(|| nearest_request(fault, pins, tracks), find)?;
    let moved: Vec<&Pin> =
        companions_of(fault.id, pins).into_iter().filter_map(find).chain([fault]).collect();
    let faults = match fault.command {
        Command::Crash { .. } => faults(FaultKind::Crash, request, fault.node(), tracks),
        _ if fault.node().is_some() && moved.len() == 1 => {
            faults(FaultKind::CutOff, request, fault.node(), tracks)
        }
        _ => vec![Fault::Cut(moved.iter().map(|pin| pin.command.clone()).collect())],
    };
    let start_us = request.at_us.max(fault.at_us.saturating_sub(BEFORE_FAULT_US));
    let time = start_us..start_us.max(fault.at_us + AFTER_FAULT_US);
    Some(Plan { request: request.id, faults, without: with_repairs(fault.id, pins), time })
}

/// The latest request that is open during a fault, or else the one that is closest to it.
fn nearest_request<'a>(fault: &Pin, pins: &'a [Pin], tracks: &Tracks) -> Option<&'a Pin> {
    let distance_us = |pin: &&Pin| {
        let request = tracks.requests().iter().rfind(|request| request.began.at_us == pin.at_us);
        let end_us =
            request.and_then(|request| request.finished).map_or(pin.at_us + BEFORE_FAULT_US, |end| end.at_us);
        fault.at_us.abs_diff(fault.at_us.clamp(pin.at_us, end_us))
    };
    pins.iter().rev().filter(|pin| can_be_mapped(pin)).min_by_key(distance_us)
}

/// A fault for each node. Of many nodes, it takes the victim, and then the leaders and other nodes that handle the request.
fn faults(kind: FaultKind, request: &Pin, victim: Option<NodeId>, tracks: &Tracks) -> Vec<Fault> {
    let clusters = clusters_of(request, tracks);
    let mut nodes: Vec<NodeId> = tracks.nodes().collect();
    nodes.order_by_key(|&node| {
        let state = state_before(request, node, tracks);
        let takes_part =
            state.and_then(|state| state.cluster).is_some_and(|cluster| clusters.contains(&cluster))
                || request.command.nodes().contains(&node);
        let leads = state.is_some_and(|state| state.status == Status::Leading);
        Reverse((Some(node) == victim, takes_part, leads))
    });
    nodes.truncate(NODES_MAX);
    nodes.order_by(Ord::cmp);
    nodes.into_iter().map(if kind == FaultKind::Crash { Fault::Crash } else { Fault::CutOff }).collect()
}

fn state_before(request: &Pin, node: NodeId, tracks: &Tracks) -> Option<NodeState> {
    Some(tracks.states(node, &(request.at_us.saturating_sub(1)..request.at_us + 1)).first()?.value)
}

/// The clusters that must handle a request.
fn clusters_of(request: &Pin, tracks: &Tracks) -> Vec<ClusterId> {
    let (Command::Request { operation, .. } | Command::RequestAt { operation, .. }) = &request.command else {
        return request.command.reconfigured_clusters();
    };
    let owner = tracks
        .lineage()
        .iter()
        .rfind(|record| record.born_us <= request.at_us && record.ranges.contains(operation.key()));
    owner.map(|record| record.cluster).into_iter().collect()
}
