//! Computes the places of everything on the stage. They depend only on the subject and on the size of the
//! stage.
//!
//! All sizes are relative to the stage, so a phone and a projector show the same picture. The unit is the
//! radius of a node's ring. A plain Raft cluster has its nodes on an ellipse ([`ring`]). Several clusters are columns
//! in the order of their keys ([`columns`]), and each has one of the [`outlines`]. Above them is a line that shows who
//! owns which keys, and the clients that ask for them ([`doors`]). A placed client stands [`beside`] its node. Below them are the ballots. The room for these is there
//! from the start, so that nothing moves when they appear, unless a story never shows them.
//!
//! The same structure always has the same places. Nothing moves because of a partition, a crash, a new leader or a message.
//! The one exception is a removed node that does not know it: it gets more room while it is running.

mod beside;
mod clearance;
mod columns;
mod doors;
mod groups;
mod outlines;
mod oval;
mod pack;
pub(crate) mod regions;
mod ring;
mod rooms;
mod row;
mod spacing;
pub(crate) mod spares;

use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::board::grid::Grid;
use crate::geometry::{Point, Rect, pt};
use crate::subject::{Client, Group, Node, Subject};
use crate::view::{Covered, View};

pub(crate) use clearance::Clearance;
use columns::{Columns, Spacing};
pub use doors::{Guest, Seat};

pub use groups::{Block, NodeGroup};
pub use outlines::Outline;
pub(crate) use row::seats_in_row;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub node: NodeId,
    pub at: Point,
    /// The radius of its ring.
    pub radius: f32,
}

/// The place of a group of nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Home {
    pub cluster: ClusterId,
    /// The part of the stage that belongs to it.
    pub cell: Rect,
    /// The part of it that is inside outlines.
    pub frame: Rect,
    /// Whether its nodes stand in a ring.
    pub is_oval: bool,
}

/// The height of what is above each group, in pixels. What never appears has none.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Head {
    /// The key line, with the gap below it.
    pub key: f32,
    /// The row of clients below the key line.
    pub state: f32,
}

impl Head {
    /// The gap below the key line.
    pub(crate) const KEY_GAP: f32 = 5.0;

    fn of(plan: &Plan, view: &View) -> Self {
        let (key, state) = match (view.width < SMALL, view.height < LOW) {
            (true, _) => (18.0, 30.0),
            (_, true) => (20.0, 32.0),
            _ => (26.0, 40.0),
        };
        let key = if plan.uses.keys { key + Self::KEY_GAP } else { 0.0 };
        let state = if plan.uses.clients { state } else { 0.0 };
        // A story hardly ever shows both at once, so they share one row. The clients of a ring are beside it anyway.
        match plan.upper_row {
            _ if plan.is_ring() || state == 0.0 => Self { key, state },
            UpperRow::Both => Self { key, state },
            UpperRow::Clients => Self { key: 0.0, state },
            UpperRow::Keys => Self { key, state: state - key },
        }
    }

    pub(crate) fn total(&self) -> f32 {
        self.key + self.state
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Places {
    /// The radius of a member's ring. All other sizes depend on it.
    pub radius: f32,
    /// Whether there are so many nodes that there is no room for their logs.
    pub crowded: bool,
    /// The names of nodes must also fit into this radius: see [`least_radius`].
    pub(crate) name_radius: Option<f32>,
    /// Whether the nodes stand in the columns of their regions.
    pub(crate) has_regions: bool,
    /// Whether logs can appear below the nodes.
    pub(crate) has_logs: bool,
    /// The members and spare nodes, sorted by name.
    pub spots: Vec<Spot>,
    /// The groups, in the order of the stage.
    pub homes: Vec<Home>,
    /// One for each cluster to which some nodes belong. During a merge, a cluster can have several.
    pub outlines: Vec<Outline>,
    /// The box of each block of nodes, in the order of the stage. A ring has none.
    pub(crate) blocks: Vec<Rect>,
    /// The share of the stage that each node of a block has. Neighbours touch.
    pub(crate) tiles: Vec<Rect>,
    /// The height for the title of a cluster, above its nodes.
    pub(crate) title_band: f32,
    /// The height for the label of an island, between two rows of nodes.
    pub(crate) between_rows: f32,
    /// The radius of an outline's corners.
    pub(crate) corner: f32,
    /// The room for logs inside the outlines.
    pub(crate) clearance: Clearance,
    pub seats: Vec<Seat>,
    pub head: Head,
    /// The strip for ballots, below all outlines. `None` if the stage cannot afford it, or if no votes are shown.
    pub ballots: Option<Rect>,
    /// The box of the manager, below the clusters.
    pub(crate) manager: Option<Rect>,
    /// The size of a cluster's title in pixels.
    pub title_size: f32,
    /// The size of small words in pixels.
    pub word_size: f32,
    /// `None` unless the nodes stand in the rows of the board.
    pub grid: Option<Grid>,
}

impl Places {
    pub(crate) fn spot(&self, node: NodeId) -> Option<&Spot> {
        self.spots.binary_search_by_key(&node, |spot| spot.node).ok().map(|place| &self.spots[place])
    }

    /// The text size of what clients say.
    pub(crate) fn voice(&self) -> f32 {
        (0.4 * self.head.state).max(LEAST_LETTERS)
    }

    pub(crate) fn outline(&self, cluster: ClusterId) -> Option<&Outline> {
        self.outlines.iter().find(|outline| outline.cluster == cluster)
    }

    pub(crate) fn is_ring(&self) -> bool {
        self.homes.first().is_some_and(|home| home.is_oval)
    }

    pub(crate) fn home(&self, cluster: ClusterId) -> Option<&Home> {
        self.homes.iter().find(|home| home.cluster == cluster)
    }
}

/// The distance from a node's centre to the edges of its decorations, in radii.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reach {
    /// To the left and right, for the log.
    pub side: f32,
    /// Upwards, for the crown.
    pub up: f32,
    /// Downwards, for the log.
    pub down: f32,
}

impl Reach {
    pub const FULL: Self = Self { side: 1.18, up: 1.34, down: 1.54 };
    /// For nodes without logs.
    pub const COMPACT: Self = Self { side: 1.12, up: 1.34, down: 1.12 };

    /// The area of a node with its decorations.
    #[must_use]
    pub fn footprint(&self, at: Point, radius: f32) -> Rect {
        let side = self.side * radius;
        let up = self.up * radius;
        let down = self.down * radius;
        Rect::new(at.x - side, at.y - up, 2.0 * side, up + down)
    }

    /// How far a node is above its place on the ellipse. So its crown and its log have equal room.
    pub(crate) fn lift(&self) -> f32 {
        (self.down - 1.0) / 2.0
    }
}

/// The smallest text on the stage, in pixels.
pub const LEAST_LETTERS: f32 = 13.0;

/// The height of the label of an island, with the room around it.
pub(crate) const ISLAND_LABEL: f32 = LEAST_LETTERS + 5.0;

/// With more nodes than this, the stage shows no logs.
const CROWD: usize = 40;

/// More nodes than this need the room that ballots, and labels between their rows, would take.
const FEW: usize = 9;

/// A stage that is narrower than this has less room between its items.
pub(crate) const SMALL: f32 = 500.0;
/// A stage that is lower than this has a lower key line.
const LOW: f32 = 450.0;

/// A ring that has less height than this uses the width of the stage instead.
const FLAT_RING: f32 = 485.0;

/// The height of the caption below a cluster, relative to its text size.
pub(crate) const CAPTION: f32 = 3.8;

/// The height of a line that names a rule which is off.
pub(crate) const NOTE: f32 = 22.0;
/// The background of such a line must not cover the outline above it.
const ABOVE_NOTES: f32 = 3.0;

/// The distance between the picture and the edge of the stage.
const MARGIN: f32 = 12.0;

/// The sizes on a stage that do not depend on the number of nodes.
#[derive(Clone, Copy, Debug)]
struct Scale {
    /// The radius of a node's ring, if there is enough room.
    ring: f32,
    title: f32,
    word: f32,
    strip: spares::Strip,
    margin: f32,
}

impl Scale {
    fn of(view: &View, plan: &Plan) -> Self {
        let View { width, height, .. } = *view;
        // A magnified stage is low, so a ring uses more of its height. Columns need that room for their arrows.
        let share_of_height = if view.large && plan.is_ring() { 0.15 } else { 0.118 };
        let ring = (share_of_height * height)
            .min(width * if width < 600.0 || !plan.is_ring() { 0.118 } else { 0.1 });
        let word = (0.22 * ring).max(LEAST_LETTERS);
        Self {
            ring,
            title: (0.3 * ring).clamp(15.0, 24.0),
            word,
            strip: spares::Strip::of(plan, (width, height), ring, word),
            margin: MARGIN.min(0.035 * width.min(height)),
        }
    }
}

/// Divides the stage into the area for clusters and the one for spare nodes. On a wide stage, spare nodes are at the
/// right, above the toolbar. On a tall stage, they are at the bottom. Covered parts stay empty: the upper edge, and a
/// column or a row at the lower right corner.
fn areas(size: (f32, f32), covered: Covered, scale: &Scale, spares: bool) -> (Rect, Rect) {
    let top = covered.top.max(scale.margin);
    let stage = Rect::new(scale.margin, top, size.0 - 2.0 * scale.margin, size.1 - top - scale.margin);
    let column = (covered.corner.0 - scale.margin).max(0.0);
    let row = (covered.corner.1 - scale.margin).max(0.0);
    let side = if spares { scale.strip.breadth } else { 0.0 };
    if is_wide(size) {
        let right = side.max(column);
        let spares = Rect::new(stage.right() - right, stage.y, right, stage.h - row);
        (Rect { w: stage.w - right, ..stage }, spares)
    } else {
        let low = side.max(row);
        let spares = Rect::new(stage.x, stage.bottom() - low, stage.w - column, low);
        (Rect { h: stage.h - low, ..stage }, spares)
    }
}

/// Whether a stage is so wide that spare nodes are at its side. Otherwise, they are below the clusters.
#[must_use]
pub fn is_wide((width, height): (f32, f32)) -> bool {
    width > 1.15 * height
}

/// Everything that needs a place. The places depend only on this and on the size of the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    pub(crate) groups: Vec<NodeGroup>,
    /// Whether the nodes of a merged cluster leave their columns, and form a ring again.
    pub(crate) is_reunited: bool,
    spares: Vec<NodeId>,
    /// Whether one of them is running, and still believes that it is a member. It can disturb its cluster, so it needs room
    /// for its term and its log.
    has_unaware_spare: bool,
    spare_labels: spares::LabelSize,
    /// The nodes of each column, if there are regions.
    regions: Vec<NodeSet>,
    /// The user's clients, each with the number of the group that it asks. Those that a caption names come first, then the latest request.
    clients: Vec<(ClientId, usize)>,
    /// Those of them that have no answer yet.
    waiting: Vec<ClientId>,
    /// Those of them for which the user has chosen a node.
    named: Vec<(ClientId, NodeId)>,
    /// The clients and the load that are placed, each with its node.
    placed: Vec<(Guest, NodeId)>,
    /// The number of lines at the bottom that name rules which are off or changed.
    notes: usize,
    /// Whether there are clients that send requests all the time.
    loaded: bool,
    has_manager: bool,
    /// Whether the scenario has named its nodes.
    has_names: bool,
    /// Whether this is a lesson that shows only what it names.
    is_sparing: bool,
    uses: Uses,
    upper_row: UpperRow,
    /// Whether clusters have titles.
    titled: bool,
    /// Whether there are captions below the clusters.
    captions: bool,
}

/// What can appear. Its room is always there, so that no node moves when it does.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Uses {
    keys: bool,
    clients: bool,
    entries: bool,
    votes: bool,
    /// The number of lines that tell a quorum.
    quorum_lines: usize,
}

impl Uses {
    fn of(subject: &Subject) -> Self {
        let cue = &subject.cue;
        let lines = subject.clusters.iter().map(|cluster| cluster.quorum.len());
        Self {
            keys: subject.knows_keys && (cue.uses(SymbolKind::Keys) || subject.is_proposing_split()),
            clients: (subject.knows_keys || !subject.clients.is_empty()) && cue.uses(SymbolKind::Clients),
            entries: cue.uses(SymbolKind::Entries),
            votes: subject.knows_keys && cue.uses(SymbolKind::Votes),
            quorum_lines: lines.fold(usize::from(cue.uses(SymbolKind::Quorum)), usize::max),
        }
    }
}

/// What needs the room above the clusters now.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum UpperRow {
    #[default]
    Both,
    Keys,
    Clients,
}

impl UpperRow {
    fn of(subject: &Subject) -> Self {
        if !subject.cue.shows(SymbolKind::Keys) && !subject.is_proposing_split() {
            Self::Clients
        } else if subject.cue.shows(SymbolKind::Clients) || subject.clients.iter().any(Client::is_wronged) {
            Self::Both
        } else {
            Self::Keys
        }
    }
}

impl Plan {
    /// Whether the nodes are in a ring: there is only a plain Raft cluster, or one that has settled after a merge.
    pub(crate) fn is_ring(&self) -> bool {
        self.regions.is_empty() && (!self.titled || self.is_reunited) && self.groups.len() == 1
    }

    /// The number of the group that has this node. A spare node counts to the first one.
    fn group_of(&self, node: NodeId) -> usize {
        self.groups.iter().position(|group| group.nodes().any(|own| own == node)).unwrap_or(0)
    }

    /// The node beside which a client or the load is placed.
    pub(crate) fn node_beside(&self, guest: Guest) -> Option<NodeId> {
        self.placed.iter().find(|(own, _)| *own == guest).map(|(_, node)| *node)
    }
}

/// Everything that needs a place.
pub(crate) fn plan(subject: &Subject, view: &View) -> Plan {
    let shown = &subject.groups;
    let groups: Vec<NodeGroup> = shown.iter().map(|group| group.nodes.clone()).collect();
    let members: NodeSet = groups.iter().flat_map(NodeGroup::nodes).collect();
    let clients = || subject.clients.iter();
    let is_named = |client: &&Client| subject.cue.names(Shown::Client(client.id));
    let by_importance = clients().filter(is_named).chain(clients().filter(|client| !is_named(client)));
    let mut regions = subject.environment.map_or_default(|around| regions::of(around, &groups));
    let caption = if view.captions { CAPTION * LEAST_LETTERS } else { 0.0 };
    if groups.len() > 1 && view.height < (regions::LEAST_BAND + caption) * groups.len() as f32 {
        regions.clear();
    }
    Plan {
        // The title needs the middle of the ring, which one or two nodes do not leave free.
        is_reunited: subject.is_merge_settled && members.len() > 2,
        // Spare nodes, removed nodes, and nodes that a merge has left out.
        spares: subject.nodes.iter().map(|node| node.id).filter(|node| !members.contains(*node)).collect(),
        has_unaware_spare: subject.nodes.iter().any(Node::is_unaware_spare),
        spare_labels: spares::LabelSize::of(subject),
        regions,
        clients: by_importance.map(|client| (client.id, door(client, shown))).collect(),
        waiting: clients().filter(|client| client.is_waiting).map(|client| client.id).collect(),
        named: clients()
            .filter_map(|client| Some((client.id, client.beside.or(client.chosen_node)?)))
            .collect(),
        placed: placed(subject),
        notes: subject.rule_notes(),
        loaded: subject.is_under_load,
        has_manager: subject.manager.is_some(),
        has_names: !subject.names.written().is_empty(),
        is_sparing: subject.cue.is_sparing,
        uses: Uses::of(subject),
        upper_row: UpperRow::of(subject),
        titled: subject.has_titles(),
        captions: view.captions,
        groups,
    }
}

/// In a fixed order, so that a new request moves nobody.
fn placed(subject: &Subject) -> Vec<(Guest, NodeId)> {
    let mut placed: Vec<(Guest, NodeId)> =
        subject.clients.iter().filter_map(|client| Some((Guest::One(client.id), client.beside?))).collect();
    placed.order_by_key(|(guest, _)| *guest);
    placed.extend(subject.all_clients.iter().find_map(|client| Some((Guest::Load, client.load_beside?))));
    placed
}

/// The number of the group that has the node of a placed client, or else owns its key. If this is unknown, the client stands
/// at the first one.
fn door(client: &Client, groups: &[Group]) -> usize {
    if let Some(node) = client.beside {
        return groups.iter().position(|group| group.nodes.nodes().any(|own| own == node)).unwrap_or(0);
    }
    let Some(key) = client.key else { return 0 };
    groups.iter().position(|group| group.keys.as_ref().is_some_and(|keys| keys.contains(key))).unwrap_or(0)
}

/// The places of everything on a stage.
pub(crate) fn place(plan: &Plan, view: &View) -> Places {
    let mut places = arrange(plan, view);
    if plan.has_names && plan.is_ring() {
        places.name_radius = least_radius(plan, view);
    }
    places
}

/// The radius of a member in the fullest rings that the nodes can form: with all of them, or beside one spare node. A name that
/// fits there keeps its form while members come and go.
fn least_radius(plan: &Plan, view: &View) -> Option<f32> {
    let ring = plan.groups.first()?;
    let nodes: Vec<NodeId> = ring.nodes().chain(plan.spares.iter().copied()).collect();
    let radius_with = |count: usize| {
        let (members, spares) = nodes.split_at(count);
        let groups = vec![NodeGroup::of(ring.cluster, members.to_vec())];
        arrange(&Plan { groups, spares: spares.to_vec(), has_unaware_spare: false, ..plan.clone() }, view)
            .radius
    };
    (1..=nodes.len()).rev().take(2).map(radius_with).reduce(f32::min)
}

fn arrange(plan: &Plan, view: &View) -> Places {
    let spares = &plan.spares;
    let size = (view.width, view.height);
    let scale = Scale::of(view, plan);
    let (mut area, mut beside) = areas(size, view.covered, &scale, !spares.is_empty());
    if plan.notes > 0 && !spares.is_empty() && !is_wide(size) {
        // The notes are below the spare nodes, and may need one more line.
        let lift = NOTE * (plan.notes + 1) as f32;
        area.h -= lift;
        beside.y -= lift;
    }
    if plan.notes > 0 {
        area.h = area.h.min(size.1 - NOTE * plan.notes as f32 - ABOVE_NOTES - area.y);
    }
    let count = plan.groups.iter().map(NodeGroup::len).sum::<usize>();
    let ballots =
        if plan.uses.votes && plan.regions.is_empty() { ballot_strip(area, size, count) } else { None };
    area.h -= ballots.map_or(0.0, |strip| strip.h);
    let manager = if plan.has_manager { Some(take_room_for_manager(&mut area, ballots)) } else { None };
    let crowded = count > CROWD;
    let most = if count > 6 { 0.8 * scale.ring } else { scale.ring };
    let reach = if crowded || !plan.uses.entries { Reach::COMPACT } else { Reach::FULL };
    let head = Head::of(plan, view);
    let below = room_below(plan, &scale);
    let whole = |places| Places { crowded, head, title_size: scale.title, word_size: scale.word, ..places };
    let mut places = if plan.is_ring() {
        let packed = |above: f32| {
            let room = pack::Room { most, reach, above, below, is_low: area.h < FLAT_RING };
            let mut places = whole(pack::pack(&plan.groups[0], area, size, &room));
            let voice = places.voice();
            for home in &mut places.homes {
                home.cell = doors::above_oval(home, voice);
            }
            places
        };
        // Clients cost no height if there is room for them in the corners above the oval.
        let low = packed(head.key);
        let ring = if doors::has_free_corners(&low) { low } else { packed(head.total()) };
        if reach == Reach::FULL { oval::around_logs(ring, area, below) } else { ring }
    } else if !plan.regions.is_empty() {
        let title = if plan.titled { TIGHT_TITLE * scale.title } else { 0.0 };
        let bands = regions::Bands { area, head: head.total(), title, below, word: scale.word, most, reach };
        whole(bands.places(&plan.groups, &plan.regions))
    } else {
        let columns = Columns {
            area,
            stacks: false,
            spacing: Spacing::default(),
            head,
            foot: below,
            margin: if size.0 < SMALL { 3.0 } else { 10.0 },
            between_rows: 0.0,
            most,
            reach,
        };
        let places = spacing::best_columns(plan, size, scale.title, columns);
        Places { head: places.head, ..whole(places) }
    };
    if !plan.is_ring() {
        add_tiles(reach, &mut places);
        outlines::add_boxes(&plan.groups, reach, &mut places);
    }
    spares::add_spares(plan, beside, &scale, &mut places);
    places.spots.order_by_key(|spot| spot.node);
    places.seats = beside::all_seats(plan, &places, Rect { h: area.h - below, ..area });
    Places { ballots, manager, has_logs: reach == Reach::FULL, ..places }
}

/// The height below the clusters, for what they wait for or for their quorums.
fn room_below(plan: &Plan, scale: &Scale) -> f32 {
    let captions = if plan.captions { CAPTION * scale.word } else { 0.0 };
    match plan.uses.quorum_lines {
        0 => captions,
        // One line lies on the lower edge of the outline. A caption sends it to the upper edge.
        1 => captions.max(0.8 * scale.title),
        _ => captions + 3.0 * LEAST_LETTERS,
    }
}

/// The box of the manager. Stopped nodes hold no elections, so it uses the strip of the ballots if there is one. Then no node
/// moves when it appears.
fn take_room_for_manager(area: &mut Rect, ballots: Option<Rect>) -> Rect {
    const WIDTH: f32 = 190.0;
    const HEIGHT: f32 = 48.0;
    const GAP: f32 = 14.0;
    let bottom = ballots.unwrap_or(*area).bottom();
    if ballots.is_none() {
        area.h -= (HEIGHT + GAP).min(area.h / 2.0);
    }
    Rect::new(area.centre().x - WIDTH / 2.0, bottom - HEIGHT, WIDTH, HEIGHT)
}

/// The least height for a title, relative to its text size.
const TIGHT_TITLE: f32 = 1.5;

fn add_tiles(reach: Reach, places: &mut Places) {
    // Most of the room between two rows belongs to the lower one.
    let up = pt(0.0, 0.35 * places.between_rows);
    let middle = |spot: &Spot| reach.footprint(spot.at, spot.radius).centre().minus(up);
    let rooms_of = |block: &Rect| {
        let seats: Vec<Point> = places.spots.iter().map(middle).filter(|at| block.holds(*at)).collect();
        rooms::divide(*block, &seats, places.radius)
    };
    let rooms: Vec<Rect> = places.blocks.iter().flat_map(rooms_of).collect();
    places.tiles = rooms::tiles(&rooms, places.head.total());
    // A log stays in the room of its node, so that it fits on an island.
    for room in &rooms {
        places.clearance.aside =
            places.clearance.aside.min((0.46 * room.w).max(reach.side * places.radius + 3.0));
    }
}

/// The lower part of the area, if the stage has room for the ballots of so many nodes.
fn ballot_strip(area: Rect, (width, height): (f32, f32), count: usize) -> Option<Rect> {
    if height < LOW || count > FEW {
        return None;
    }
    let h = if width < SMALL { 56.0 } else { 76.0 };
    Some(Rect { y: area.bottom() - h, h, ..area })
}

/// The place with this number, of `count` places in the middle of `strip`, along its longer side. The
/// distance between them is at most `pitch`.
fn along(strip: Rect, place: usize, count: usize, pitch: f32, head: f32) -> Point {
    let upright = strip.h > strip.w;
    let room = if upright { strip.h - 2.0 * head } else { strip.w };
    let pitch = pitch.min(room / count as f32);
    let offset = (place as f32 - (count as f32 - 1.0) / 2.0) * pitch;
    let centre = strip.centre();
    if upright { pt(centre.x, centre.y + offset) } else { pt(centre.x + offset, centre.y) }
}
