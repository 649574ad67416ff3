//! Moves everything to the place where it belongs. Only this part of the picture remembers the previous
//! frame.
//!
//! [`Motion::advance`] moves everything towards its new place, in *real* time. When places change, nodes,
//! hulls and clients start and arrive together ([`crate::travel`]). Values that change all the time use a
//! spring. Numbers and colours change immediately. Messages and timers depend on simulated time, so they are
//! not handled here. When everything has arrived, [`Motion::is_settled`] is true, and a paused page need not
//! draw another frame. With reduced motion, everything arrives immediately, and the old picture fades out
//! ([`Motion::fade`]).
//!
//! # Look at a motion
//!
//! `cargo run -p recraft-scene --example frames -- FOLDER` draws twelve frames of each kind of split and merge at
//! desktop and phone sizes.

mod detours;
mod hulls;
mod islands;

use recraft_explain::membership::Membership;
use recraft_lesson::{Cue, Shown};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, ClusterId, Epoch, Index, NodeId};
use recraft_sim::client::is_of_load;
use recraft_sim::flight::FlightId;
use recraft_sim::world::World;

use crate::board::grid::Seating;
use crate::camera::Camera;
use crate::changes::Changes;
use crate::compose::{LabelSides, Ports};
use crate::geometry::{Point, Rect, pt};
use crate::layout::{Guest, NodeGroup, Places, Plan, Reach, Spot, place, plan};
use crate::scene::Scene;
use crate::spring::Spring;
use crate::subject::of_run::RunSource;
use crate::subject::{Node, Role, Subject, Transit};
use crate::travel::Travel;
use crate::view::{Covered, Grip, View};

use detours::Route;
use hulls::Hulls;
use islands::Islands;

/// The number of cells that the stage shows of each log.
pub const STRIP_CELLS: u64 = 6;

/// If two frames are farther apart than this, for example in a hidden tab, only this time counts. In seconds.
const LONGEST_STEP: f32 = 0.5;
/// A node that squeezes past another one keeps at least this share of its size.
const LEAST_SCALE: f32 = 0.4;
/// The time in which a crown appears, in seconds.
const CROWNING_S: f32 = 0.25;
/// How long a lost message stays visible, in seconds.
const LOSS_S: f32 = 0.4;
/// The time that the ballot of the reader needs for its whole way, in seconds.
const BALLOT_S: f32 = 1.2;

#[derive(Clone, Debug)]
struct Glide {
    /// Its place and its radius.
    way: Travel<3>,
    /// How far the middle of its way is from the straight line.
    bend: Point,
    /// Less than 1 while it squeezes past another node.
    scale: f32,
    /// Whether the user drags it now.
    carried: bool,
    /// Its state in the previous frame.
    was: NodeState,
    /// How long it has been leader, in seconds of real time.
    crowned_s: f32,
}

/// If one of these changes, a node looks so different that the old picture fades out.
#[derive(Clone, Copy, Debug, PartialEq)]
struct NodeState {
    /// Without its fields, so that a new vote does not count.
    role: std::mem::Discriminant<Role>,
    epoch: Epoch,
    term: Option<u64>,
    cluster: Option<ClusterId>,
}

impl NodeState {
    const fn of(node: &Node) -> Self {
        let role = std::mem::discriminant(&node.role);
        Self { role, epoch: node.epoch, term: node.term, cluster: node.cluster }
    }
}

impl Glide {
    fn at(&self) -> (Point, f32) {
        let [x, y, radius] = self.way.now();
        (pt(x, y).plus(detours::offset(self.bend, self.way.progress())), radius)
    }

    fn is_moving(&self) -> bool {
        self.way.progress() < 1.0
    }

    /// Ends its movement at this point.
    fn put_at(&mut self, at: Point) {
        self.way = Travel::at([at.x, at.y, self.at().1]);
        self.bend = Point::default();
    }
}

#[derive(Clone, Copy, Debug)]
struct Eye {
    scale: Spring,
    x: Spring,
    y: Spring,
}

impl Default for Eye {
    fn default() -> Self {
        Self { scale: Spring::at(1.0), x: Spring::at(0.5), y: Spring::at(0.5) }
    }
}

impl Eye {
    const fn camera(&self) -> Camera {
        Camera { scale: self.scale.value(), x: self.x.value(), y: self.y.value() }
    }

    /// Moves towards a camera. Returns whether it has arrived.
    fn ease(&mut self, to: Camera, dt: f32) -> bool {
        let scale = self.scale.advance(to.scale, dt, 0.002);
        let x = self.x.advance(to.x, dt, 0.0003);
        self.y.advance(to.y, dt, 0.0003) && x && scale
    }
}

/// The length of one pulse in seconds, and the number of pulses.
const PULSE_S: f32 = 0.9;
const PULSES: f32 = 3.0;

/// The present places of everything that moves.
#[derive(Clone, Debug, Default)]
pub struct Motion {
    plan: Plan,
    /// `None` unless the board is on the stage.
    seating: Option<Seating>,
    /// Where everything belongs if the camera shows the whole stage.
    places: Places,
    /// The same places as the camera shows them now.
    seen: Places,
    eye: Eye,
    nodes: Table<NodeId, Glide>,
    hulls: Hulls,
    islands: Islands,
    seen_membership: Membership,
    /// The index to which the logs of each cluster are scrolled.
    log_ends: Table<ClusterId, Spring>,
    clients: Table<Guest, Travel<2>>,
    /// How long each lost message has been visible, in seconds.
    lost: Table<FlightId, f32>,
    unsettled: bool,
    /// Whether the nodes have arrived in the rows of the board.
    has_rows: bool,
    begun: bool,
    size: (f32, f32),
    covered: Covered,
    /// With reduced motion: the opacity of the old picture, which fades out.
    fade: Spring,
    /// Whether something has jumped to another place or state since the last frame.
    leapt: bool,
    changes: Changes,
    label_sides: LabelSides,
    ports: Ports,
    /// The key that the user has chosen on the key line.
    chosen: Option<String>,
    /// The lines of the user's own cuts, as shares of the stage.
    drawn: Vec<(Point, Point)>,
    /// The name in the caption at which the reader pointed in the previous frame.
    pointed: Option<Shown>,
    /// How long the reader has pointed at it, in seconds.
    pointed_s: f32,
    /// How much of its way the ballot of the reader has flown. `None` before it is drawn for the first time.
    ballot: Option<f32>,
}

impl Motion {
    /// An empty stage. The first items appear immediately, without movement.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Lets `dt_s` seconds of real time pass, and moves everything towards its new place.
    pub(crate) fn advance(&mut self, world: &World, view: &View, cue: &Cue, dt_s: f32) {
        let source = RunSource::new(world, None, view, cue, self.chosen_key(), self.seen_membership());
        self.advance_to(&source.subject(), view, dt_s);
    }

    /// Moves everything to its place immediately. Use this for still pictures, and after a jump in time.
    pub fn jump(&mut self, world: &World, view: &View, cue: &Cue) {
        *self = Self::new();
        self.advance(world, view, cue, 0.0);
    }

    /// Whether everything is where it belongs.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        !self.unsettled
    }

    /// The opacity of the old picture, which fades out after a jump. It is 1 in the frame of the jump, then
    /// less, and 0 at the end. Without reduced motion, it is always 0.
    #[must_use]
    pub const fn fade(&self) -> f32 {
        self.fade.value()
    }

    pub(crate) fn advance_to(&mut self, subject: &Subject, view: &View, dt_s: f32) {
        // While the user changes the size of the stage, everything must follow immediately.
        let resized = self.size != (view.width, view.height);
        let fades = view.reduced_motion && self.begun && !resized;
        let real = dt_s.clamp(0.0, LONGEST_STEP);
        if view.you.is_none() {
            self.seen_membership =
                subject.nodes.iter().filter_map(|node| Some((node.id, node.member_of?))).collect();
        }
        let mut plan = plan(subject, view);
        if self.keeps_columns(subject, view) {
            plan.is_reunited = false;
        }
        let seating =
            subject.board.as_ref().map(|board| Seating::of(board, &subject.clients, view, subject.names));
        let replaced = resized || self.covered != view.covered || plan != self.plan || !self.begun;
        let replaced = replaced || seating != self.seating;
        if replaced {
            let places = seating.as_ref().map_or_else(|| place(&plan, view), |rows| rows.place(&plan, view));
            let have_new_places = places.spots != self.places.spots;
            self.places = places;
            self.seating = seating;
            if have_new_places {
                self.plan_routes();
            }
            self.hulls.aim_at(&self.places, have_new_places || self.nodes.values().any(Glide::is_moving));
            self.plan = plan;
            self.size = (view.width, view.height);
            self.covered = view.covered;
        }
        let dt = if !self.begun || view.reduced_motion { f32::INFINITY } else { real };
        let before = self.eye.camera();
        let at_once = resized || view.grip == Grip::Camera;
        self.unsettled = !self.eye.ease(view.camera.kept(), if at_once { f32::INFINITY } else { dt });
        if replaced || before != self.eye.camera() {
            self.seen = seen(&self.places, self.eye.camera(), self.size);
        }
        self.carry(view.grip);
        let dt_place = if resized { f32::INFINITY } else { dt };
        self.move_nodes(subject, dt_place, dt);
        let is_home =
            |spot: &Spot| self.nodes.get(&spot.node).is_some_and(|it| (it.at().0.x - spot.at.x).abs() < 1.0);
        self.has_rows = self.seating.is_some() && (self.has_rows || self.places.spots.iter().all(is_home));
        self.squeeze();
        self.unsettled |= !self.hulls.advance(dt_place);
        self.unsettled |= !self.islands.advance(subject, dt);
        self.scroll_logs(subject, dt);
        self.move_clients(dt_place);
        self.let_losses_fade(subject, if self.begun { real } else { 0.0 });
        self.let_pulse(subject.cue.pointed, view, real);
        self.begun = true;
        self.let_fade(fades && before == self.eye.camera(), real);
    }

    /// How far the halo of the thing at which the reader points has swollen, from 0 to 1.
    pub(crate) fn pulse(&self) -> f32 {
        libm::sinf(std::f32::consts::PI * self.pointed_s / PULSE_S).powi(2)
    }

    /// A halo pulses a few times and then rests, so that a name with the focus does not keep the page busy.
    fn let_pulse(&mut self, pointed: Option<Shown>, view: &View, dt: f32) {
        if pointed != self.pointed {
            self.pointed = pointed;
            self.pointed_s = 0.0;
        }
        if pointed.is_some() && !view.reduced_motion && self.pointed_s < PULSES * PULSE_S {
            self.pointed_s = (self.pointed_s + dt).min(PULSES * PULSE_S);
            self.unsettled = true;
        }
    }

    /// Moves the ballot of the reader towards this share of its way, and returns where it is. It never flies backwards.
    pub(crate) fn let_ballot_fly(&mut self, aim: f32, view: &View, dt_s: f32) -> f32 {
        let flown = match self.ballot {
            Some(before) if !view.reduced_motion => {
                aim.min(before + dt_s.clamp(0.0, LONGEST_STEP) / BALLOT_S)
            }
            _ => aim,
        };
        self.ballot = Some(flown);
        self.unsettled |= flown < aim;
        flown
    }

    /// Lets the nodes show this key, too. If they do so already, they stop.
    pub fn choose_key(&mut self, key: &str) {
        self.chosen = (self.chosen.as_deref() != Some(key)).then(|| key.to_owned());
        // No data has changed.
        self.changes = Changes::default();
    }

    pub(crate) fn chosen_key(&self) -> Option<&str> {
        self.chosen.as_deref()
    }

    pub(crate) const fn label_sides(&mut self) -> &mut LabelSides {
        &mut self.label_sides
    }

    pub(crate) const fn ports(&mut self) -> &mut Ports {
        &mut self.ports
    }

    /// Adds the movements of the data to a scene that shows the present state.
    pub(crate) fn show_changes(&mut self, now_us: u64, view: &View, dt_s: f32, scene: &mut Scene) {
        self.unsettled |= self.changes.show(now_us, view, dt_s.clamp(0.0, LONGEST_STEP), scene);
    }

    /// Lets the old picture fade out after a jump.
    fn let_fade(&mut self, fades: bool, dt: f32) {
        let leapt = std::mem::take(&mut self.leapt);
        if !fades {
            self.fade.jump(0.0);
        } else if leapt {
            self.fade.jump(1.0);
            self.unsettled = true;
        } else {
            self.unsettled |= !self.fade.advance(0.0, dt, 0.02);
        }
    }

    /// Moves a dragged node to the pointer.
    fn carry(&mut self, grip: Grip) {
        let Grip::Node(node, at) = grip else { return };
        let at = self.eye.camera().laid(at, self.size);
        if let Some(glide) = self.nodes.get_mut(&node) {
            glide.put_at(at);
            glide.carried = true;
        }
    }

    /// Whether the nodes of a merged cluster must wait before they form a ring. No target may move away under the reader's finger.
    fn keeps_columns(&self, subject: &Subject, view: &View) -> bool {
        let is_reader_busy =
            view.grip != Grip::Free || subject.cue.your_move.is_some() || subject.viewpoint.is_some();
        self.begun && is_reader_busy && !self.plan.is_ring()
    }

    /// Starts all nodes from where they are, on ways that pass each other. The rows of the board only slide up and down.
    fn plan_routes(&mut self) {
        let mut ids = Vec::new();
        let mut routes = Vec::new();
        for spot in &self.places.spots {
            let Some(glide) = self.nodes.get_mut(&spot.node) else { continue };
            let (from, radius) = glide.at();
            glide.put_at(from);
            ids.push(spot.node);
            routes.push(Route {
                from,
                to: spot.at,
                radius: f32::midpoint(radius, spot.radius),
                bend: Point::default(),
            });
        }
        if self.seating.is_some() || self.places.crowded {
            return;
        }
        detours::bend_apart(&mut routes);
        for (id, route) in ids.iter().zip(routes) {
            if let Some(glide) = self.nodes.get_mut(id) {
                glide.bend = route.bend;
            }
        }
    }

    /// Shrinks gliding nodes for a moment where their ways leave too little room to pass.
    fn squeeze(&mut self) {
        let mut discs = Vec::new();
        if !self.has_rows && self.nodes.values().any(Glide::is_moving) {
            discs.extend(self.nodes.iter().map(|(id, glide)| (*id, glide.at())));
        }
        for (id, glide) in self.nodes.iter_mut() {
            let (at, radius) = glide.at();
            glide.scale = 1.0;
            for (_, (other, other_radius)) in discs.iter().filter(|(other, _)| other != id) {
                glide.scale = glide.scale.min(at.distance(*other) / (radius + other_radius)).max(LEAST_SCALE);
            }
        }
    }

    fn move_nodes(&mut self, subject: &Subject, dt_place: f32, dt: f32) {
        self.nodes.retain(|id, _| self.places.spot(*id).is_some());
        for node in &subject.nodes {
            let Some(&spot) = self.places.spot(node.id) else { continue };
            let aim = [spot.at.x, spot.at.y, spot.radius];
            let is = NodeState::of(node);
            let glide = self.nodes.or_insert_with(node.id, || Glide {
                way: Travel::at(aim),
                bend: Point::default(),
                scale: 1.0,
                carried: false,
                was: is,
                crowned_s: if self.begun { 0.0 } else { CROWNING_S },
            });
            if !std::mem::take(&mut glide.carried) {
                self.leapt |= glide.at().0.distance(spot.at) > 1.0;
                self.unsettled |= !glide.way.advance(aim, dt_place);
            }
            self.leapt |= glide.was != is;
            glide.was = is;
            if node.role == Role::Leader {
                glide.crowned_s = (glide.crowned_s + dt).min(CROWNING_S);
                self.unsettled |= glide.crowned_s < CROWNING_S;
            } else {
                glide.crowned_s = 0.0;
            }
        }
    }

    fn scroll_logs(&mut self, subject: &Subject, dt: f32) {
        self.log_ends.retain(|&id, _| subject.cluster(id).is_some_and(|cluster| cluster.log_end.is_some()));
        for cluster in &subject.clusters {
            let Some(log_end) = cluster.log_end else { continue };
            let log_end = (log_end - skipped_indexes(log_end)) as f32;
            let spring = self.log_ends.or_insert_with(cluster.id, || Spring::at(log_end));
            if (spring.value() - log_end).abs() > 3.0 * STRIP_CELLS as f32 {
                spring.jump(log_end);
            }
            self.unsettled |= !spring.advance(log_end, dt, 0.01);
        }
    }

    fn move_clients(&mut self, dt: f32) {
        let places = &self.places;
        self.clients.retain(|guest, _| places.seats.iter().any(|seat| seat.guest == *guest));
        for seat in &places.seats {
            let aim = [seat.at.x, seat.at.y];
            self.unsettled |= !self.clients.or_insert_with(seat.guest, || Travel::at(aim)).advance(aim, dt);
        }
    }

    /// Lost messages fade out in real time, even if simulated time is very slow.
    fn let_losses_fade(&mut self, subject: &Subject, dt: f32) {
        let mut lost: Table<FlightId, f32> = Table::new();
        for message in
            subject.messages.iter().filter(|message| matches!(message.transit, Transit::Lost { .. }))
        {
            let passed = self.lost.get(&message.id).map_or(0.0, |passed| (passed + dt).min(LOSS_S));
            self.unsettled |= passed < LOSS_S;
            lost.insert(message.id, passed);
        }
        self.lost = lost;
    }

    /// The opacity of a lost message, from 1 to 0.
    pub(crate) fn left_of(&self, flight: FlightId) -> f32 {
        self.lost.get(&flight).map_or(1.0, |passed| 1.0 - passed / LOSS_S)
    }

    /// Where everything belongs, as the camera shows it.
    pub(crate) const fn seen(&self) -> &Places {
        &self.seen
    }

    /// The node beside which a client or the load is placed.
    pub(crate) fn node_beside(&self, guest: Guest) -> Option<NodeId> {
        self.plan.node_beside(guest)
    }

    /// Whether the stage shows a load.
    pub(crate) const fn has_load(&self) -> bool {
        self.plan.has_load()
    }

    /// The groups of nodes that stand together.
    pub(crate) fn groups(&self) -> &[NodeGroup] {
        &self.plan.groups
    }

    /// Saves the line of a cut that the user has drawn. `is_first` means that there was no cut before.
    pub fn keep_line(&mut self, (from, to): (Point, Point), is_first: bool) {
        if is_first {
            self.drawn.clear();
        }
        let (width, height) = self.size;
        let share = |at: Point| {
            let laid = self.eye.camera().laid(at, self.size);
            pt(laid.x / width.max(1.0), laid.y / height.max(1.0))
        };
        let line = (share(from), share(to));
        self.drawn.push(line);
    }

    /// The lines of the user's own cuts, as the camera shows them.
    pub(crate) fn drawn(&self) -> Vec<(Point, Point)> {
        let (width, height) = self.size;
        let seen = |share: Point| self.eye.camera().seen(pt(share.x * width, share.y * height), self.size);
        self.drawn.iter().map(|&(from, to)| (seen(from), seen(to))).collect()
    }

    /// Where a node belongs, as the camera shows it.
    pub(crate) fn home_of(&self, node: NodeId) -> Option<Point> {
        self.seen.spot(node).map(|spot| spot.at)
    }

    /// The middle of a node's area, with its log. Cuts keep their distance from this point.
    pub(crate) fn body_of(&self, node: NodeId) -> Option<Point> {
        self.seen.spot(node).map(|spot| spot.at.plus(pt(0.0, Reach::FULL.lift() * spot.radius)))
    }

    /// The present place of a node and its radius, as the camera shows them.
    pub(crate) fn at(&self, node: NodeId) -> Option<(Point, f32)> {
        let glide = self.nodes.get(&node)?;
        let (at, radius) = glide.at();
        let camera = self.eye.camera();
        Some((
            camera.seen(at, self.size),
            grown(glide.scale * radius, camera, self.places.crowded, self.size),
        ))
    }

    /// The middle of a node's row on the board. `None` while the node comes from the ring. The row of a dragged node stays.
    pub(crate) fn row_of(&self, node: NodeId) -> Option<f32> {
        let (home, (at, _)) = (self.home_of(node)?, self.at(node)?);
        match (self.has_rows, (at.x - home.x).abs() < 1.0) {
            (false, _) => None,
            (true, true) => Some(at.y),
            (true, false) => Some(home.y),
        }
    }

    pub(crate) fn guest_at(&self, guest: Guest) -> Option<Point> {
        let [x, y] = self.clients.get(&guest)?.now();
        Some(self.eye.camera().seen(pt(x, y), self.size))
    }

    /// Where a client stands that talks with this node. In a crowd, it stands at the door of the node's cluster.
    pub(crate) fn client_at(&self, client: ClientId, node: Option<NodeId>) -> Option<Point> {
        let load = if is_of_load(client) { self.guest_at(Guest::Load) } else { None };
        self.guest_at(Guest::One(client)).or(load).or_else(|| {
            let is_there = |group: &NodeGroup| group.nodes().any(|other| Some(other) == node);
            let door = self.plan.groups.iter().position(is_there);
            let crowds = self.seen.seats.iter().filter(|seat| matches!(seat.guest, Guest::Crowd(_)));
            self.guest_at(crowds.min_by_key(|seat| Some(seat.group) != door)?.guest)
        })
    }

    /// How far a leader's crown has appeared, from 0 to 1.
    pub(crate) fn crowned(&self, node: NodeId) -> f32 {
        self.nodes.get(&node).map_or(1.0, |glide| glide.crowned_s / CROWNING_S)
    }

    /// The present outlines as the camera shows them, each with its cluster.
    pub(crate) fn hulls(&self) -> impl Iterator<Item = (ClusterId, Vec<Point>)> + '_ {
        let camera = self.eye.camera();
        let see =
            move |outline: Vec<Point>| outline.into_iter().map(|at| camera.seen(at, self.size)).collect();
        self.hulls.now().map(move |(cluster, outline)| (cluster, see(outline)))
    }

    /// Whether the outline of a cluster has the shape that belongs to it.
    pub(crate) fn is_shaped(&self, cluster: ClusterId) -> bool {
        self.hulls.has_arrived(cluster)
    }

    /// The cluster of a node's island, and how much of the island is left, from 1 to 0.
    pub(crate) fn island_of(&self, node: NodeId) -> Option<(ClusterId, f32)> {
        self.islands.of(node)
    }

    /// The outline of each node in the latest frame in which the reader was not a node.
    pub(crate) const fn seen_membership(&self) -> &Membership {
        &self.seen_membership
    }

    /// The index to which the logs of a cluster are scrolled, counted after the [skipped ones](skipped_indexes).
    pub(crate) fn log_end(&self, cluster: ClusterId) -> f32 {
        self.log_ends.get(&cluster).map_or(0.0, Spring::value)
    }
}

/// How many indexes are left out when logs with this end scroll. An `f32` cannot tell the indexes of a real cluster apart,
/// which go into the millions. Enough of them remain for the logs to look long.
pub(crate) const fn skipped_indexes(log_end: Index) -> Index {
    const STEP: Index = 10_000;
    (log_end / STEP).saturating_sub(1) * STEP
}

/// The radius on the screen for this radius in the layout. If you zoom in, nodes grow, but only up to a
/// limit. If there are many nodes, they grow more slowly, so that there is room for their logs.
fn grown(radius: f32, camera: Camera, crowded: bool, size: (f32, f32)) -> f32 {
    let factor = if crowded { camera.scale.sqrt() } else { camera.scale };
    let most = (0.16 * size.0.min(size.1)).max(48.0).max(radius);
    (radius * factor).min(most)
}

fn seen_rect(rect: Rect, camera: Camera, size: (f32, f32)) -> Rect {
    let (from, to) = (camera.seen(pt(rect.x, rect.y), size), camera.seen(rect.corners()[2], size));
    Rect::new(from.x, from.y, to.x - from.x, to.y - from.y)
}

/// All places as the camera shows them. Texts grow much less than nodes.
fn seen(places: &Places, camera: Camera, size: (f32, f32)) -> Places {
    let mut seen = places.clone();
    if camera.is_whole() {
        return seen;
    }
    let larger = |radius: f32| grown(radius, camera, places.crowded, size);
    seen.radius = larger(places.radius);
    seen.name_radius = places.name_radius.map(larger);
    for spot in &mut seen.spots {
        (spot.at, spot.radius) = (camera.seen(spot.at, size), larger(spot.radius));
    }
    let see = |rect: &mut Rect| *rect = seen_rect(*rect, camera, size);
    for home in &mut seen.homes {
        see(&mut home.cell);
        see(&mut home.frame);
    }
    for outline in &mut seen.outlines {
        see(&mut outline.frame);
        for at in &mut outline.points {
            *at = camera.seen(*at, size);
        }
    }
    seen.blocks.iter_mut().chain(&mut seen.tiles).for_each(see);
    for seat in &mut seen.seats {
        seat.at = camera.seen(seat.at, size);
    }
    seen.clearance.aside *= camera.scale;
    seen.clearance.strictly_aside *= camera.scale;
    seen.clearance.below *= camera.scale;
    seen.ballots = places.ballots.map(|strip| seen_rect(strip, camera, size));
    seen.manager =
        places.manager.map(|frame| Rect::centred(camera.seen(frame.centre(), size), frame.w, frame.h));
    seen.grid = places.grid.map(|grid| grid.seen(camera, size));
    let words = camera.scale.sqrt().sqrt();
    seen.title_size = places.title_size * words;
    seen.word_size = places.word_size * words;
    // When the nodes are far enough apart, there is room for logs again.
    let room = Reach::COMPACT.down * places.radius * camera.scale;
    seen.crowded = places.crowded && Reach::FULL.down * seen.radius > room;
    seen
}

#[cfg(test)]
mod tests {
    use recraft_sim::command::Command;
    use recraft_sim::setup::Setup;

    use super::*;

    const FRAME_S: f32 = 1.0 / 60.0;

    fn reduced_motion() -> View {
        View { reduced_motion: true, ..View::sized(900.0, 500.0) }
    }

    /// The number of frames until nothing moves or fades any more.
    fn frames(motion: &mut Motion, world: &World, view: &View) -> usize {
        let settles = |motion: &mut Motion| {
            motion.advance(world, view, &Cue::default(), FRAME_S);
            motion.is_settled()
        };
        (0..120).take_while(|_| !settles(motion)).count()
    }

    #[test]
    fn reduced_motion_replaces_movements_with_a_fade() {
        let mut world = World::new(Setup::one_cluster(5, 3));
        let (mut motion, view) = (Motion::new(), reduced_motion());
        motion.advance(&world, &view, &Cue::default(), FRAME_S);
        assert!(motion.is_settled() && motion.fade() == 0.0, "there was nothing before");
        world.command(Command::Crash { node: NodeId(2) }).unwrap();
        motion.advance(&world, &view, &Cue::default(), FRAME_S);
        assert_eq!((motion.fade(), motion.is_settled()), (1.0, false), "n2 is down");
        motion.advance(&world, &view, &Cue::default(), FRAME_S);
        assert!((0.5..1.0).contains(&motion.fade()), "{}", motion.fade());
        let frames = frames(&mut motion, &world, &view);
        assert!((10..60).contains(&frames) && motion.fade() == 0.0, "{frames}");
        // Without captions there is more room, so all nodes jump to new places.
        motion.advance(&world, &View { captions: false, ..view }, &Cue::default(), FRAME_S);
        let at = motion.at(NodeId(1)).unwrap().0;
        assert!(motion.fade() == 1.0 && at.distance(motion.home_of(NodeId(1)).unwrap()) < 0.01);
    }

    #[test]
    fn heartbeats_and_resizing_do_not_start_a_fade() {
        let mut world = World::new(Setup::one_cluster(5, 3));
        let (mut motion, view) = (Motion::new(), reduced_motion());
        world.run_until(3_000_000);
        motion.advance(&world, &view, &Cue::default(), FRAME_S);
        world.run_until(3_200_000);
        motion.advance(&world, &view, &Cue::default(), FRAME_S);
        assert_eq!((motion.fade(), motion.is_settled()), (0.0, true), "heartbeats");
        motion.advance(&world, &View { width: 700.0, ..view }, &Cue::default(), FRAME_S);
        assert_eq!((motion.fade(), motion.is_settled()), (0.0, true));
        let moving = View { reduced_motion: false, ..view };
        world.command(Command::Crash { node: NodeId(2) }).unwrap();
        motion.advance(&world, &moving, &Cue::default(), FRAME_S);
        assert_eq!(motion.fade(), 0.0, "it moves instead");
    }
}
