//! Draws the key line above the outlines, with the data. A single cluster has a key line as soon as a client asks for a key.

use recraft_i18n::{t, tn};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_sim::order::Order;

use crate::geometry::Rect;
use crate::layout::{Head, Home};
use crate::motion::Motion;
use crate::scene::{KeyGrip, KeyThing, Keys, Mark, Scene};
use crate::subject::{Group, KeyValue, Service, Subject};
use crate::text::width;
use crate::view::{Grip, View};

/// A longer key is shortened, so that it leaves room for others. Relative to the text size.
const KEY_EMS: f32 = 8.0;
/// The room for the number of the keys that are left out.
const COUNT_EMS: f32 = 2.0;

pub(super) fn key_line(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    let pieces = key_pieces(subject, view, motion, scene);
    scene.marks.extend(pieces.into_iter().map(Mark::Keys));
}

/// The pieces of the key line that are shown now. The scene must have its outlines.
pub(super) fn key_pieces(subject: &Subject, view: &View, motion: &Motion, scene: &Scene) -> Vec<Keys> {
    if !subject.has_key_line() {
        return Vec::new();
    }
    let places = motion.seen();
    let header = Header { subject, view, groups: &subject.groups, homes: &places.homes, head: places.head };
    let pieces = (0..header.groups.len().min(header.homes.len())).filter_map(|place| header.piece(place));
    // A piece between two rows waits until the outlines have parted.
    let is_shown = |piece: &Keys| {
        let is_covering = || scene.hulls().any(|hull| Rect::around(&hull.outline).overlaps(&piece.frame));
        motion.is_shaped(piece.cluster) || piece.frame.y == places.homes[0].cell.y || !is_covering()
    };
    pieces.filter(is_shown).collect()
}

/// The groups with their places. A group and its home have the same place in their lists.
struct Header<'a> {
    subject: &'a Subject<'a>,
    view: &'a View,
    groups: &'a [Group<'a>],
    homes: &'a [Home],
    head: Head,
}

impl Header<'_> {
    fn are_in_one_row(&self, one: usize, other: usize) -> bool {
        self.homes.get(other).is_some_and(|home| home.cell.y == self.homes[one].cell.y)
    }

    /// The room for a piece whose cluster has its subclusters in several rows. They share the line above the outline, because a
    /// second line would hide messages. A lesson shows keys only to say which half gets which, so there each half keeps its line.
    fn room_above_stack(&self, index: usize) -> Option<Rect> {
        if self.groups[index].nodes.cluster == self.groups[index].nodes.shell {
            return None;
        }
        let is_sibling = |group: &Group| group.nodes.shell == self.groups[index].nodes.shell;
        let first = self.groups.iter().position(is_sibling)?;
        let last = self.groups.iter().rposition(is_sibling)?;
        if self.are_in_one_row(first, last) || self.subject.cue.is_sparing {
            return None;
        }
        let all = self.homes[first].cell.joined(&self.homes.get(last)?.cell);
        let w = all.w / (last - first + 1) as f32;
        Some(Rect::new(all.x + w * (index - first) as f32, all.y, w, self.head.key - Head::KEY_GAP))
    }

    /// The room for a piece of the key line. Neighbours in a row meet in the middle between their hulls.
    fn room_on_key_line(&self, place: usize) -> Rect {
        if let Some(room) = self.room_above_stack(place) {
            return room;
        }
        let own = self.homes[place].cell;
        let (mut left, mut right) = (own.x, own.right());
        if place > 0 && self.are_in_one_row(place, place - 1) {
            left = f32::midpoint(left, self.homes[place - 1].cell.right());
        }
        if self.are_in_one_row(place, place + 1) {
            right = f32::midpoint(right, self.homes[place + 1].cell.x);
        }
        Rect::new(left, self.homes[place].cell.y, (right - left).max(0.0), self.head.key - Head::KEY_GAP)
    }

    /// The piece of the key line above a group. Its colour tells the cluster, so it does not repeat the title.
    fn piece(&self, place: usize) -> Option<Keys> {
        let group = &self.groups[place];
        let (ranges, service) = (group.keys.as_ref()?, group.service.as_ref()?);
        let borders = self.borders(place);
        // A letter alone on a border would need an explanation. But the user who plans a split drags it.
        let is_plain = self.subject.cue.is_sparing && group.proposed.is_none();
        let letters = if is_plain { first_letters(ranges) } else { None };
        let name = if let Some(part) = group.proposed {
            let cluster = self.subject.name(group.nodes.cluster);
            tn!(part.members, "{cluster}: {count} node", "{cluster}: {count} nodes", cluster)
        } else if let Some(letters) = &letters {
            t!("keys {letters}", letters)
        } else if !borders.tell_its_keys {
            ranges.to_string()
        } else if place == 0 {
            t!("keys").to_owned()
        } else {
            String::new()
        };
        let hue =
            self.subject.hue(if group.proposed.is_some() { group.nodes.cluster } else { service.cluster });
        let mut piece = Keys::named(service.cluster, self.room_on_key_line(place), name, hue);
        piece.planned = group.is_future;
        piece.served = service.is_served;
        piece.from = if letters.is_some() { None } else { borders.from.cloned() };
        piece.grip = grip(self.view, group, &piece);
        add_values(&mut piece, service);
        Some(piece)
    }

    fn borders(&self, place: usize) -> Borders<'_> {
        let single = |place: usize| match self.groups.get(place)?.keys.as_ref().map(KeyRanges::ranges)? {
            [range] => Some(range),
            _ => None,
        };
        let Some(own) = single(place) else { return Borders { from: None, tell_its_keys: false } };
        let touches = |one: &KeyRange, next: &KeyRange| one.end.as_ref() == Some(&next.start);
        let continues = place.checked_sub(1).and_then(single).is_some_and(|before| touches(before, own));
        let is_start_clear = if place == 0 { own.start.is_empty() } else { continues };
        let is_end_clear = if place + 1 == self.groups.len() {
            own.end.is_none()
        } else {
            single(place + 1).is_some_and(|after| touches(own, after))
        };
        Borders { from: continues.then_some(&own.start), tell_its_keys: is_start_clear && is_end_clear }
    }
}

/// The letters with which the keys of a part begin, such as “a–l”. `None` for all keys, and unless the borders are single letters.
fn first_letters(ranges: &KeyRanges) -> Option<String> {
    let [range] = ranges.ranges() else { return None };
    let first = match range.start.as_bytes() {
        [] if range.end.is_some() => b'a',
        [letter @ b'a'..=b'z'] => *letter,
        _ => return None,
    };
    let last = match range.end.as_deref().map(str::as_bytes) {
        None => b'z',
        Some([letter @ b'b'..=b'z']) => letter - 1,
        Some(_) => return None,
    };
    Some(format!("{}–{}", char::from(first), char::from(last)))
}

/// What the key line tells about a piece by its place alone.
struct Borders<'a> {
    /// Its first key, if the piece before ends there.
    from: Option<&'a String>,
    /// Whether its keys are exactly those between its neighbours.
    tell_its_keys: bool,
}

/// The handle on the left border of a piece, with which the user moves the border of a planned split.
fn grip(view: &View, group: &Group, piece: &Keys) -> Option<KeyGrip> {
    let border = group.proposed?.number.checked_sub(1)?;
    piece.from.as_ref()?;
    let x = match view.grip {
        Grip::Border(held, at) if held == border => at.x,
        _ => piece.frame.x,
    };
    Some(KeyGrip { border, x })
}

/// Puts as many keys on a piece of the key line as have room, and counts the others.
fn add_values(piece: &mut Keys, service: &Service) {
    let mut room = piece.frame.w - width(&piece.name, piece.size) - 3.0 * piece.size;
    let mut shown: Vec<&KeyValue> = Vec::new();
    for value in &service.values {
        room -= width(value.key, piece.size).min(KEY_EMS * piece.size) + 2.4 * piece.size;
        // The last of all keys can have the room of the count.
        let is_last = shown.len() + 1 == service.values.len() && service.stored <= service.values.len();
        let for_count = if is_last { 0.0 } else { COUNT_EMS * piece.size };
        if room <= for_count {
            break;
        }
        shown.push(value);
    }
    shown.order_by_key(|value| value.key);
    piece.more = service.stored.saturating_sub(shown.iter().filter(|value| value.has_value).count());
    let thing = |value: &KeyValue| KeyThing {
        key: value.key.to_string(),
        thing: value.value.clone().filter(|thing| thing.fruit.is_some()),
        aside: 0.0,
    };
    piece.things = shown.into_iter().map(thing).collect();
}
