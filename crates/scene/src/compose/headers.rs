//! Draws what is above the hulls: the key line with the data, and below it the row of clients and states. A single
//! cluster has a key line as soon as a client asks for a key.

use std::mem::discriminant;

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_telling::doing::Doing;
use recraft_words::{t, tn};

use crate::geometry::{Point, Rect, pt};
use crate::layout::{Head, Home, LEAST_LETTERS, SMALL, is_wide};
use crate::motion::Motion;
use crate::palette::{Ink, Tone};
use crate::scene::{KeyGrip, KeyThing, Keys, Mark, Mood, Scene, State, Title, Words};
use crate::subject::{Group, KeyValue, Role, Service, Subject};
use crate::text::width;
use crate::view::{Grip, View};

use super::bridge::common;

/// The text size of the row of states, relative to its height.
const STATE_TEXT: f32 = 0.45;
/// A longer key is shortened, so that it leaves room for others. Relative to the text size.
const KEY_EMS: f32 = 8.0;

pub(super) fn key_lines_and_titles(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    if !subject.has_key_line() {
        return;
    }
    let places = motion.seen();
    let header = Header {
        subject,
        view,
        groups: subject.groups(motion.have_parted()),
        homes: &places.homes,
        head: places.head,
    };
    for place in 0..header.groups.len().min(header.homes.len()) {
        scene.marks.push(Mark::Keys(header.piece(place)));
        header.add_title(place, scene);
    }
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
    /// Whether there has always been only one cluster, as in plain Raft.
    const fn is_plain(&self) -> bool {
        self.groups.len() == 1 && !self.subject.is_titled
    }

    /// The area that the key line and the title of a group span. A single cluster has the whole width of its part of the
    /// stage.
    fn frame(&self, place: usize) -> Rect {
        let home = &self.homes[place];
        if home.contour.bend.x > 0.0 { home.cell } else { home.contour.frame }
    }

    fn are_in_one_row(&self, one: usize, other: usize) -> bool {
        self.homes.get(other).is_some_and(|home| home.cell.y == self.homes[one].cell.y)
    }

    /// The room for a piece of the key line. Neighbours in a row meet in the middle between their hulls.
    fn room_on_key_line(&self, place: usize) -> Rect {
        if self.groups[place].keys.is_none() {
            // Pieces that touch would say that their keys do.
            return Rect { h: self.head.key, ..self.homes[place].cell };
        }
        let own = self.frame(place);
        let (mut left, mut right) = (own.x, own.right());
        if place > 0 && self.are_in_one_row(place, place - 1) {
            left = f32::midpoint(left, self.frame(place - 1).right());
        }
        if self.are_in_one_row(place, place + 1) {
            right = f32::midpoint(right, self.frame(place + 1).x);
        }
        Rect::new(left, self.homes[place].cell.y, (right - left).max(0.0), self.head.key)
    }

    /// The piece of the key line above a group. If its keys are unknown, it has only the name of the cluster.
    fn piece(&self, place: usize) -> Keys {
        let subject = self.subject;
        let group = &self.groups[place];
        // In a merge, a group keeps its place when its nodes have moved on.
        let named = if group.is_future { group.nodes.shell } else { group.nodes.cluster.max(group.resident) };
        let frame = self.room_on_key_line(place);
        let mut piece = Keys::named(group.resident, frame, subject.name(named), subject.hue(named));
        let (Some(ranges), Some(service)) = (&group.keys, &group.service) else { return piece };

        let borders = self.borders(place);
        piece.planned = group.is_future;
        piece.served = service.is_served;
        piece.from = borders.from.cloned();
        if group.is_future && piece.from.is_some() {
            // The piece before has the name of the old cluster, which still owns both.
            piece.name.clear();
        } else if self.is_plain() {
            if !group.is_future {
                piece.name = t!("keys").to_owned();
            }
        } else if let Some(epoch) = subject.epoch(named) {
            let dated = format!("{} \u{b7} {}", piece.name, t!("epoch {epoch}", epoch));
            if width(&dated, piece.size) < 0.5 * frame.w {
                piece.name = dated;
            }
        }
        let with_keys = format!("{}: {ranges}", piece.name);
        if !borders.tell_its_keys && !group.is_future && width(&with_keys, piece.size) < frame.w {
            piece.name = with_keys;
        }
        piece.grip = grip(self.view, group, &piece);
        add_values(&mut piece, service);
        piece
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

    /// The width for a title. Groups beside each other that do the same thing say it with the same words, so the narrowest of
    /// them counts.
    fn common_room(&self, place: usize) -> f32 {
        let kind = |place: usize| Some(discriminant(&self.groups.get(place)?.service.as_ref()?.doing));
        let is_alike = |other: &usize| self.are_in_one_row(place, *other) && kind(*other) == kind(place);
        (0..self.homes.len()).filter(is_alike).map(|other| self.frame(other).w).fold(f32::MAX, f32::min)
    }

    fn add_title(&self, place: usize, scene: &mut Scene) {
        let Self { subject, view, head, .. } = *self;
        let group = &self.groups[place];
        let home = &self.homes[place];
        let Some(service) = &group.service else { return };
        // The badge of the joint phase speaks for all subclusters.
        if self.is_plain() || (service.doing == Doing::Joint && group.proposed.is_none()) {
            return;
        }
        let frame = self.frame(place);
        let (left, right) = (frame.x.max(0.0), frame.right().min(view.width));
        // A hull that touches the one above it begins higher.
        let top = home.contour.frame.y.max(home.cell.y + head.total());
        let bottom = home.contour.frame.bottom();
        if left >= right || bottom < 0.0 || top > view.height {
            return;
        }
        let plain = Title {
            cluster: service.cluster,
            at: pt(f32::midpoint(left, right), top - 0.5 * head.state),
            name: subject.name(service.cluster),
            epoch: t!("epoch {epoch}", epoch = subject.epoch(service.cluster).unwrap_or(0)),
            state: None,
            hue: subject.hue(service.cluster),
            size: (STATE_TEXT * head.state).max(LEAST_LETTERS),
        };
        if plain.room().y < -0.5 * plain.size {
            // The title is outside the visible part. If enough of the cluster is visible, write its name at the edge.
            if (bottom.min(view.height) - top.max(0.0)) > 0.4 * (bottom - top) {
                scene.marks.push(Mark::Words(at_upper_edge(&plain)));
            }
            return;
        }

        // The title stands beside the clients.
        let speaking = scene.clients().filter(|client| (client.at.y - plain.at.y).abs() < 0.5 * head.state);
        let here = speaking.filter(|client| (left..right).contains(&client.at.x));
        let end_of_clients = here.map(|client| client.area().right()).reduce(f32::max);
        let room = match end_of_clients {
            Some(end) => right - end,
            None => self.common_room(place).min(right - left),
        };
        let mut title = fitted(plain, self.states(group, service), subject.hue(group.nodes.cluster), room);
        if let Some(end) = end_of_clients {
            if title.room().w <= room {
                title.at.x = title.at.x.max(end + title.room().w / 2.0);
            } else {
                // Below a group comes the key line of the next row.
                let next_row = self.homes.iter().map(|other| other.cell.y).find(|&y| y > home.cell.y);
                title.at =
                    free_place(&title, home.contour.frame, top, next_row.unwrap_or(view.height), view, scene);
            }
        }
        scene.marks.push(Mark::Title(title));
    }

    /// The ways to say what a group does, the longest first.
    fn states(&self, group: &Group, service: &Service) -> Vec<State> {
        if let Some(part) = group.proposed {
            let cluster = self.subject.name(group.nodes.cluster);
            let text = tn!(part.members, "{cluster}: {count} node", "{cluster}: {count} nodes", cluster);
            return vec![State { text, votes: None, mood: Mood::Plans }];
        }
        let doing = &service.doing;
        doing.texts().into_iter().map(|text| State { text, votes: votes(doing), mood: mood(doing) }).collect()
    }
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
    let mut room = piece.frame.w - width(&piece.name, piece.size) - 5.0 * piece.size;
    let mut shown: Vec<&KeyValue> = Vec::new();
    for value in &service.values {
        room -= width(value.key, piece.size).min(KEY_EMS * piece.size) + 2.4 * piece.size;
        if room <= 0.0 {
            break;
        }
        shown.push(value);
    }
    shown.sort_by_key(|value| value.key);
    piece.more = service.stored.saturating_sub(shown.iter().filter(|value| value.has_value).count());
    let thing = |value: &KeyValue| KeyThing {
        key: value.key.to_string(),
        thing: value.value.clone().filter(|thing| thing.fruit.is_some()),
        aside: 0.0,
    };
    piece.things = shown.into_iter().map(thing).collect();
}

const fn mood(doing: &Doing) -> Mood {
    match doing {
        Doing::Hidden | Doing::Answers => Mood::Serves,
        Doing::Elects | Doing::ClientsWait | Doing::Lags(_) => Mood::Waits,
        Doing::Joint
        | Doing::VotesYes
        | Doing::AsksToMerge
        | Doing::Stores { .. }
        | Doing::WaitsFor { .. }
        | Doing::VotesNo => Mood::Plans,
    }
}

/// The votes or copies of a group: how many there are, and of how many nodes.
const fn votes(doing: &Doing) -> Option<(usize, usize)> {
    match *doing {
        Doing::Stores { given, of } => Some((given, of)),
        _ => None,
    }
}

/// The title with the longest state that has room, in this hue. A state is never left out, but a name is.
fn fitted(plain: Title, states: Vec<State>, hue: u16, room: f32) -> Title {
    let mut shortest = None;
    for state in states {
        let title = Title { state: Some(state), hue, ..plain.clone() };
        if title.room().w <= room {
            return title;
        }
        shortest = Some(title);
    }
    match shortest {
        Some(title) => title.without_votes(),
        None if plain.room().w <= room => plain,
        None => Title { name: String::new(), ..plain },
    }
}

fn at_upper_edge(title: &Title) -> Words {
    let ink = Ink::cluster(title.hue, 2, Tone::Word);
    let words = Words::new(title.words(), pt(title.at.x, 1.3 * title.size), title.size, ink);
    Words { bold: true, ground: true, about: Some(title.cluster), ..words }
}

/// The place for a title along the upper or the lower edge of its hull that covers the nodes least.
fn free_place(title: &Title, hull: Rect, top: f32, floor: f32, view: &View, scene: &Scene) -> Point {
    let (wide, high) = view.covered.corner;
    let tools = Rect::new(view.width - wide, view.height - high, wide, high);
    let own = title.room();
    let nodes = scene.marks.iter().filter_map(Mark::node_area);
    let half = pt(own.w / 2.0, own.h / 2.0);
    let edge = (half.x + title.size).min(hull.w / 2.0);
    let rows = [top + half.y, hull.bottom() - half.y, (hull.bottom() + half.y).min(floor - half.y)];
    let columns = [hull.centre().x, hull.right() - edge, hull.x + edge];
    let covered = |at: &Point| {
        let frame = Rect { x: at.x - half.x, y: at.y - half.y, ..own };
        let keys = scene.keys().map(|keys| keys.frame);
        nodes.clone().chain(keys).chain([tools]).map(|other| common(&other, &frame)).sum::<f32>()
    };
    let places = rows.into_iter().flat_map(|y| columns.map(|x| pt(x, y)));
    places.min_by(|a, b| covered(a).total_cmp(&covered(b))).unwrap_or(title.at)
}

/// A name for the spare nodes.
pub(super) fn title_of_spares(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    if !is_wide((view.width, view.height)) || view.width < SMALL {
        return;
    }
    let spares = subject.nodes.iter().filter(|node| node.role == Role::Spare && node.member_of.is_none());
    let highest = spares.filter_map(|node| motion.at(node.id)).min_by(|a, b| a.0.y.total_cmp(&b.0.y));
    if let Some((first, size)) = highest {
        let at = pt(first.x, first.y - size - motion.seen().word_size * 1.2);
        scene.marks.push(Mark::Words(Words::new(t!("spare"), at, motion.seen().word_size, Ink::Muted)));
    }
}
