//! The gestures on the stage: pressing, dragging and pinching.
//!
//! This state machine gets the events of the pointers and the present scene. It returns what the page must do
//! ([`Gesture`]). It does not depend on the browser, so you can test every gesture. It ignores presses that
//! began outside the stage.
//!
//! | gesture | meaning |
//! | --- | --- |
//! | press and release | select the item; catch a message |
//! | press twice | on a cluster, zoom in on it; on the background, show everything |
//! | drag the background | move the camera; with the scissors (or Shift), cut the stage in two |
//! | drag a node | move it to another side of the partition; with the scissors, cut or restore the link to the node at the end |
//! | drag a client | place it beside the nearest node |
//! | drag the title of a cluster onto another | plan to merge them |
//! | drag a letter on the key line | move the border of a planned split |
//! | drag a message | back: delay it; to its end: deliver it now; away from its path: drop it |
//! | two fingers | move and zoom |

use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_sim::flight::FlightId;

use crate::camera::Camera;
use crate::geometry::{Bow, Point, Rect};
use crate::hit::{Handle, cluster_at, handle, hit, touch};
use crate::scene::Scene;
use crate::view::{Grip, Target};

/// If a pointer moves farther than this, a press becomes a drag, in pixels.
const SLOP: f32 = 6.0;
/// The same distance for a finger, which moves more by accident.
const SLOP_TOUCH: f32 = 12.0;
/// A cluster fits the stage if it becomes larger by at least this factor.
const WORTH_A_ZOOM: f32 = 1.3;
/// Two presses within this time are a double press, in milliseconds.
const TWICE_MS: f64 = 350.0;
/// If you drag a message farther than this from its path, it is dropped, in pixels.
const OFF_WAY: f32 = 44.0;
/// If you drag a message past this share of its path, it is delivered.
const AT_END: f32 = 0.93;
/// If you drag a message back by at least this share of its path, it is delayed.
const BACK: f32 = 0.03;

/// The state of a pointer at one moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pointer {
    pub id: i32,
    /// The place on the stage, in CSS pixels.
    pub at: Point,
    /// Whether it is a finger.
    pub coarse: bool,
    /// Whether Shift is pressed, which has the same effect as the scissors.
    pub shift: bool,
    /// The time in milliseconds.
    pub at_ms: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Down,
    Move,
    Up,
    /// The browser has cancelled the pointer.
    Gone,
}

/// What happens to a dragged message if you release it here.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pull {
    Nothing,
    Drop,
    Arrive,
    /// Delay it by this share of its whole way.
    Delay(f32),
}

/// What the page must do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Gesture {
    /// The pointer is now over this item.
    Hover(Option<Target>),
    Select(Option<Target>),
    /// The user has pressed a message: select it, and hold it if time is running.
    Catch(FlightId),
    /// The user has started to drag a message. It must not move by itself.
    Take(FlightId),
    /// The user has released a dragged message.
    Let(FlightId, Pull),
    Look(Camera),
    /// Separate the nodes on the two sides of the line through these points.
    Divide(Point, Point),
    /// Drop a node here.
    Put(NodeId, Point),
    /// Drop a client here.
    PutClient(ClientId, Point),
    /// Cut the link from the first node to the second, or restore it.
    Link(NodeId, NodeId),
    /// Merge the first cluster with the second.
    Merge(ClusterId, ClusterId),
    /// The user has moved a border of a planned split this far, as a share of the key line.
    Border(usize, f32),
    /// Only draw the stage again.
    Seen,
}

#[derive(Clone, Copy, Debug)]
struct Press {
    pointer: Pointer,
    from: Point,
    target: Option<Target>,
    handle: Option<Handle>,
    /// Whether the target is a client that can be dragged.
    moves_client: bool,
    cutting: bool,
    dragging: bool,
}

/// The gestures in progress, and the camera that they move.
#[derive(Clone, Debug, Default)]
pub struct Hand {
    pub camera: Camera,
    /// Whether the scissors are selected, so that dragging cuts.
    pub cutting: bool,
    /// The item under the pointer.
    pub hover: Option<Target>,
    /// The gesture in progress, as the stage shows it.
    pub grip: Grip,
    presses: Vec<Press>,
    /// Whether two fingers were down. Then the last finger does not count as a press.
    pinched: bool,
    tapped: Option<(f64, Point)>,
}

impl Hand {
    /// Handles an event of a pointer. Returns what the page must do, if anything.
    pub fn point(&mut self, phase: Phase, pointer: Pointer, scene: &Scene) -> Option<Gesture> {
        let known = self.presses.iter().position(|press| press.pointer.id == pointer.id);
        match (phase, known) {
            (Phase::Down, None) => self.press(pointer, scene),
            (Phase::Move, None) => self.hover_at((!pointer.coarse).then_some(pointer), scene),
            (Phase::Move, Some(place)) => self.drag(place, pointer, scene),
            (Phase::Up, Some(place)) => self.release(place, pointer, scene),
            (Phase::Gone, Some(place)) => self.let_go(place),
            (Phase::Gone, None) => self.hover_at(None, scene),
            (Phase::Down, Some(_)) | (Phase::Up, None) => None,
        }
    }

    /// Zooms around a point, with the wheel or a key.
    pub fn zoom(&mut self, factor: f32, about: Point, scene: &Scene) {
        self.camera = self.camera.closer(factor, about, size(scene));
    }

    /// Moves the picture by a vector.
    pub fn shift(&mut self, by: Point, scene: &Scene) {
        self.camera = self.camera.dragged(by, size(scene));
    }

    /// Zooms in on a cluster, or shows everything. If the cluster already fills the stage, this also shows
    /// everything.
    pub fn fit(&mut self, target: Option<Target>, scene: &Scene) {
        let cluster = target.filter(|target| matches!(target, Target::Cluster(_)));
        let frame = cluster.and_then(|cluster| scene.bounds_of(cluster));
        let fitted = frame.and_then(|frame| {
            let fitted = self.camera.fitting(frame, size(scene));
            // A cluster that is as high as the stage does not fit any larger. Then zoom in on its middle.
            let middle = Rect { y: frame.y + frame.h / 4.0, h: frame.h / 2.0, ..frame };
            let closer = || self.camera.is_whole().then(|| self.camera.fitting(middle, size(scene)));
            if fitted.scale < WORTH_A_ZOOM { closer() } else { Some(fitted) }
        });
        // Titles grow less than hulls, so the second result can be a little different.
        let again = |camera: &Camera| {
            let moved = (camera.x - self.camera.x).abs() + (camera.y - self.camera.y).abs();
            (camera.scale / self.camera.scale - 1.0).abs() < 0.25 && moved < 0.1
        };
        self.camera = fitted.filter(|camera| !again(camera)).unwrap_or_default();
    }

    /// Whether a pointer is pressed.
    #[must_use]
    pub fn is_pressed(&self) -> bool {
        !self.presses.is_empty()
    }

    fn hover_at(&mut self, pointer: Option<Pointer>, scene: &Scene) -> Option<Gesture> {
        let hover = pointer.and_then(|pointer| hit(scene, pointer.at.x, pointer.at.y));
        if self.hover == hover {
            return None;
        }
        self.hover = hover;
        Some(Gesture::Hover(hover))
    }

    fn press(&mut self, pointer: Pointer, scene: &Scene) -> Option<Gesture> {
        if self.presses.len() > 1 {
            return None;
        }
        let at = pointer.at;
        let find = if pointer.coarse { touch } else { hit };
        let cutting = self.cutting || pointer.shift;
        let target = find(scene, at.x, at.y);
        let is_free = !matches!(target, Some(Target::Node(_) | Target::Flight(_) | Target::Client(_)));
        let handle = handle(scene, at).filter(|handle| match handle {
            Handle::Border(_) => true,
            Handle::Title(_) => is_free && !cutting,
        });
        let moves_client =
            scene.clients().any(|client| client.is_movable && target == Some(Target::Client(client.id)));
        self.presses.push(Press {
            pointer,
            from: at,
            target,
            handle,
            moves_client,
            cutting,
            dragging: false,
        });
        self.pinched = self.presses.len() > 1;
        // With the second finger, the gesture moves the camera. This cancels the first finger's gesture.
        if self.pinched { self.leave() } else { None }
    }

    fn drag(&mut self, place: usize, pointer: Pointer, scene: &Scene) -> Option<Gesture> {
        let before = self.presses[place].pointer.at;
        self.presses[place].pointer = pointer;
        if let [a, b] = &self.presses[..] {
            let fixed = if place == 0 { b.pointer.at } else { a.pointer.at };
            return Some(self.pinch((before, pointer.at), fixed, scene));
        }
        let press = &mut self.presses[place];
        let slop = if pointer.coarse { SLOP_TOUCH } else { SLOP };
        let begins = !press.dragging && press.from.distance(pointer.at) > slop;
        press.dragging |= begins;
        if !press.dragging || self.pinched {
            return None;
        }
        let press = *press;
        self.grip = self.gripped(&press);
        match self.grip {
            Grip::Camera => {
                self.camera = self.camera.dragged(pointer.at.minus(before), size(scene));
                Some(Gesture::Look(self.camera))
            }
            Grip::Flight(flight, _) if begins => Some(Gesture::Take(flight)),
            Grip::Border(border, at) => {
                let pieces = scene.keys().map(|keys| keys.frame).reduce(|a, b| a.joined(&b));
                let wide = pieces.map_or(scene.width, |line| line.w).max(1.0);
                Some(Gesture::Border(border, (at.x - press.from.x) / wide))
            }
            _ => Some(Gesture::Seen),
        }
    }

    fn gripped(&self, press: &Press) -> Grip {
        let at = press.pointer.at;
        match press.handle {
            Some(Handle::Border(border)) => return Grip::Border(border, at),
            Some(Handle::Title(cluster)) => return Grip::Title(cluster, at),
            None => {}
        }
        match press.target {
            Some(Target::Node(node)) if press.cutting => Grip::Link(node, at),
            _ if press.cutting => Grip::Line(press.from, at),
            Some(Target::Node(node)) => Grip::Node(node, at),
            Some(Target::Client(client)) if press.moves_client => Grip::Client(client, at),
            Some(Target::Flight(flight)) => Grip::Flight(flight, at),
            _ => Grip::Camera,
        }
    }

    /// Handles the movement of one of two fingers. The other finger does not move at this moment.
    fn pinch(&mut self, (from, to): (Point, Point), fixed: Point, scene: &Scene) -> Gesture {
        let (before, after) = (from.distance(fixed), to.distance(fixed));
        let by = to.minus(from).times(0.5);
        let middle = to.towards(fixed, 0.5);
        self.grip = Grip::Camera;
        self.camera = self.camera.dragged(by, size(scene)).closer(
            (after / before.max(1.0)).clamp(0.5, 2.0),
            middle,
            size(scene),
        );
        Gesture::Look(self.camera)
    }

    fn release(&mut self, place: usize, pointer: Pointer, scene: &Scene) -> Option<Gesture> {
        let press = self.presses.remove(place);
        if self.pinched {
            self.pinched = !self.presses.is_empty();
            self.grip = Grip::Free;
            return Some(Gesture::Seen);
        }
        let grip = std::mem::take(&mut self.grip);
        if !press.dragging {
            return Some(self.tap(&press, pointer, scene));
        }
        Some(match grip {
            Grip::Node(node, at) => Gesture::Put(node, at),
            Grip::Client(client, at) => Gesture::PutClient(client, at),
            Grip::Line(from, to) => Gesture::Divide(from, to),
            Grip::Link(from, at) => match hit(scene, at.x, at.y) {
                Some(Target::Node(to)) if to != from => Gesture::Link(from, to),
                _ => Gesture::Seen,
            },
            Grip::Flight(flight, at) => Gesture::Let(flight, pulled(scene, flight, at)),
            Grip::Title(cluster, at) => match cluster_at(scene, at) {
                Some(other) if other != cluster => Gesture::Merge(cluster, other),
                _ => Gesture::Seen,
            },
            Grip::Camera | Grip::Border(..) | Grip::Free => Gesture::Seen,
        })
    }

    fn tap(&mut self, press: &Press, pointer: Pointer, scene: &Scene) -> Gesture {
        let twice = self.tapped.take().is_some_and(|(at_ms, at)| {
            pointer.at_ms - at_ms < TWICE_MS && at.distance(pointer.at) < 4.0 * SLOP
        });
        if twice && !matches!(press.target, Some(Target::Flight(_) | Target::Node(_))) {
            self.fit(press.target, scene);
            return Gesture::Look(self.camera);
        }
        self.tapped = Some((pointer.at_ms, pointer.at));
        match press.target {
            Some(Target::Flight(flight)) => Gesture::Catch(flight),
            target => Gesture::Select(target),
        }
    }

    fn let_go(&mut self, place: usize) -> Option<Gesture> {
        self.presses.remove(place);
        self.pinched &= !self.presses.is_empty();
        self.leave().or(Some(Gesture::Seen))
    }

    /// Cancels the gesture in progress, and ignores all fingers that are still down.
    pub fn give_up(&mut self) -> Option<Gesture> {
        self.presses.clear();
        self.leave()
    }

    fn leave(&mut self) -> Option<Gesture> {
        match std::mem::take(&mut self.grip) {
            Grip::Flight(flight, _) => Some(Gesture::Let(flight, Pull::Nothing)),
            _ => None,
        }
    }
}

const fn size(scene: &Scene) -> (f32, f32) {
    (scene.width, scene.height)
}

/// What happens to a message if you release it at `at`.
#[must_use]
pub fn pulled(scene: &Scene, flight: FlightId, at: Point) -> Pull {
    let Some(mark) = scene.flights().find(|mark| mark.id == flight) else { return Pull::Nothing };
    let share = nearest(&mark.path, at);
    if mark.path.at(share).distance(at) > OFF_WAY {
        Pull::Drop
    } else if share > AT_END && share > mark.share {
        Pull::Arrive
    } else if share < mark.share - BACK {
        Pull::Delay(mark.share - share)
    } else {
        Pull::Nothing
    }
}

/// The share of a path at which it is nearest to a point.
pub(crate) fn nearest(path: &Bow, at: Point) -> f32 {
    let distance = |share: f32| path.at(share).distance(at);
    let steps = (0..=40).map(|step| step as f32 / 40.0);
    steps.min_by(|&a, &b| distance(a).total_cmp(&distance(b))).unwrap_or(0.0)
}
