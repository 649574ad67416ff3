//! Lets the data move when it changes: a new value grows in its node, and what a node or a log loses falls out of it.
//!
//! This compares each scene with the one before, and uses real time. So it needs to know nothing about the protocol. With
//! reduced motion, nothing moves, and a ring marks a new value.

use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;

use crate::camera::Camera;
use crate::face::CellFace;
use crate::geometry::pt;
use crate::scene::{Broken, Face, Keys, Loose, Mark, NodeMark, Scene, Strip};
use crate::thing::{Presence, Thing};
use crate::travel::Travel;
use crate::view::View;

/// The durations of the movements, in seconds.
const SHRINK_S: f32 = 0.12;
const GROW_S: f32 = 0.2;
const FALL_S: f32 = 0.35;
const APPEAR_S: f32 = 0.3;
const BREAK_S: f32 = 0.2;
const RING_S: f32 = 1.0;

#[derive(Clone, Debug, Default)]
pub(crate) struct Changes {
    /// The simulated time of the last scene, and whether it showed all terms. `None` before the first scene.
    last: Option<(u64, bool)>,
    nodes: Table<NodeId, Change>,
    /// The logs of the last scene that showed data.
    strips: Vec<Strip>,
    /// What falls out of logs, and for how many seconds.
    falling: Vec<(Loose, f32)>,
    /// The places of the keys on the key line, and the view to which they belong.
    keys: (Table<String, Travel<2>>, (f32, f32, Camera)),
    /// For how many seconds a key has had two values.
    broken_s: f32,
}

/// The last change of the data in a node.
#[derive(Clone, Debug)]
struct Change {
    before: Vec<Thing>,
    now: Vec<Thing>,
    /// The colour of its cluster in the last scene.
    hue: u16,
    /// Whether the node has entered another cluster with this change. Otherwise it has not given up any key: clients only
    /// ask for other ones.
    has_moved: bool,
    passed_s: f32,
}

/// How far a movement has come, from 0 to 1.
fn share(passed_s: f32, whole_s: f32) -> f32 {
    (passed_s / whole_s).clamp(0.0, 1.0)
}

impl Changes {
    /// Changes the scene after `dt` seconds. Returns whether something still moves.
    pub(crate) fn show(&mut self, now_us: u64, view: &View, dt: f32, scene: &mut Scene) -> bool {
        // Nothing has happened to the data if the reader goes back in time, or only looks at it in another way.
        let last = self.last.replace((now_us, view.terms));
        if last.is_none_or(|(last_us, terms)| now_us < last_us || terms != view.terms) {
            *self = Self { last: self.last, broken_s: f32::INFINITY, ..Self::default() };
        }
        let mut more = Vec::new();
        let mut moves = false;
        let mut is_broken = false;
        let strips = std::mem::take(&mut self.strips);
        let seen = (view.width, view.height, view.camera);
        let (keys, seen_before) = std::mem::replace(&mut self.keys, (Table::new(), seen));
        for mark in &mut scene.marks {
            match mark {
                Mark::Keys(piece) if !view.reduced_motion => {
                    moves |= self.keys(piece, (seen == seen_before).then_some(&keys), dt);
                }
                Mark::Node(node) => moves |= self.node(node, view, dt, &mut more),
                Mark::Strip(strip) if !view.reduced_motion => self.strip(strip, &strips),
                Mark::Broken(broken) => {
                    is_broken = true;
                    moves |= !view.reduced_motion && self.broken(broken, dt);
                }
                _ => {}
            }
        }
        if !is_broken {
            self.broken_s = 0.0;
        }
        self.falling.retain_mut(|(loose, passed_s)| {
            *passed_s += dt;
            more.push(fallen(loose.clone(), 1.5 * loose.size, *passed_s));
            *passed_s < FALL_S
        });
        scene.marks.extend(more);
        moves || !self.falling.is_empty()
    }

    fn node(&mut self, node: &mut NodeMark, view: &View, dt: f32, more: &mut Vec<Mark>) -> bool {
        let before = Vec::new();
        let hue = node.hue;
        let passed_s = f32::INFINITY;
        let at_rest = || Change { before, now: node.things.clone(), hue, has_moved: false, passed_s };
        let change = self.nodes.or_insert_with(node.id, at_rest);
        change.passed_s += dt;
        if change.now != node.things {
            change.before = std::mem::replace(&mut change.now, node.things.clone());
            change.has_moved = change.hue != hue;
            change.passed_s = 0.0;
        }
        change.hue = hue;
        let Change { before, now, has_moved, passed_s, .. } = &*change;
        let shows_data = node.face != Face::Down && node.radius >= NodeMark::TINY;
        if !shows_data || *passed_s >= if view.reduced_motion { RING_S } else { FALL_S } {
            return false;
        }
        let is_new = |thing: &Thing| thing.presence == Presence::Kept && !before.contains(thing);
        let new = now.iter().enumerate().filter(|(_, thing)| is_new(thing));
        if view.reduced_motion {
            let places = new.map(|(nth, _)| node.place_of(now, nth));
            more.extend(places.map(|(at, size, _)| Mark::Changed(at, 0.62 * size)));
            return true;
        }
        new.for_each(|(nth, _)| node.things[nth].grown = share(passed_s - SHRINK_S, GROW_S));
        let old = before.iter().enumerate().filter(|(_, thing)| thing.presence == Presence::Kept);
        for (nth, thing) in old.filter(|(_, thing)| !now.contains(thing)) {
            let (at, size, _) = node.place_of(before, nth);
            let loose = Loose { thing: thing.clone(), at, size, alpha: 1.0 };
            if *has_moved && now.len() < before.len() {
                more.push(fallen(loose, 0.5 * node.radius, *passed_s));
            } else if *passed_s < SHRINK_S {
                more.push(Mark::Loose(Loose { size: size * (1.0 - passed_s / SHRINK_S), ..loose }));
            }
        }
        true
    }

    /// Lets the data of an entry fall out of its cell, if another entry has taken the cell.
    fn strip(&mut self, strip: &Strip, before: &[Strip]) {
        for old in before.iter().filter(|old| old.node == strip.node) {
            for taken in &old.cells {
                let Some(CellFace::Fruit(fruit)) = &taken.face else { continue };
                let Some(cell) = strip.cells.iter().find(|cell| cell.index == taken.index) else { continue };
                if cell.term.is_some() && cell.term != taken.term {
                    // This is normal Raft, so it has no colour.
                    let value = if fruit.is_written() { fruit.value.clone() } else { String::new() };
                    let thing = Thing { colour: None, presence: Presence::Open, value, ..fruit.clone() };
                    let at = pt(cell.x + cell.w / 2.0, strip.y + strip.h / 2.0);
                    self.falling.push((Loose { thing, at, size: strip.h, alpha: 1.0 }, 0.0));
                }
            }
        }
        if strip.cells.iter().any(|cell| matches!(cell.face, Some(CellFace::Fruit(_)))) {
            self.strips.push(strip.clone());
        }
    }

    /// Lets the keys of a piece of the key line slide from their earlier places.
    fn keys(&mut self, piece: &mut Keys, before: Option<&Table<String, Travel<2>>>, dt: f32) -> bool {
        let mut moves = false;
        for place in 0..piece.things.len() {
            let aim = piece.room_of(place).centre().x;
            let own = &mut piece.things[place];
            let aim = [aim, piece.frame.y];
            // Between two rows, there is no line on which a key could slide.
            let known = before
                .and_then(|before| before.get(&own.key))
                .filter(|way| (way.now()[1] - aim[1]).abs() < piece.frame.h);
            let mut way = known.copied().unwrap_or(Travel::at(aim));
            moves |= !way.advance(aim, dt);
            own.aside = way.now()[0] - aim[0];
            self.keys.0.insert(own.key.clone(), way);
        }
        moves
    }

    fn broken(&mut self, broken: &mut Broken, dt: f32) -> bool {
        self.broken_s += dt;
        broken.size *= share(self.broken_s, APPEAR_S).max(0.05);
        broken.parted = share(self.broken_s - APPEAR_S, BREAK_S);
        broken.parted < 1.0
    }
}

/// A thing that falls this far and fades, after so many seconds.
fn fallen(loose: Loose, way: f32, passed_s: f32) -> Mark {
    let share = share(passed_s, FALL_S);
    Mark::Loose(Loose { at: loose.at.plus(pt(0.0, way * share * share)), alpha: 1.0 - share, ..loose })
}
