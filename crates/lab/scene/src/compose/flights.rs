//! Draws messages in flight.

use recraft_explain::glyph::Glyph;
use recraft_i18n::punctuation::with_colon;
use recraft_lesson::SymbolKind;
use recraft_protocol::table::{SmallSet, Table};
use recraft_sim::flight::Endpoint;

use super::clients::clients;
use super::crowd::Crowd;
use super::headers::key_pieces;
use super::labels::Placer;
use super::ports::{Departure, Departures};
use super::space::Space;
use super::titles::titles;
use super::ways::best_bow;
use crate::board::grid::WayEnd;
use crate::geometry::{Bow, Point, Rect, limited};
use crate::motion::Motion;
use crate::palette::Tone;
use crate::scene::{FlightMark, FlightState, Mark, Scene};
use crate::subject::{Contents, Message, Subject, Transit};
use crate::view::{Grip, Labels, Target, View};

/// If two nodes exchange messages within this time, the messages travel next to each other, in microseconds.
const TOGETHER_US: u64 = 4_000;
/// The number of lanes for messages between the same two ends.
const LANES: u32 = 5;

/// A way ends at this distance from the middle of a node, in radii.
const RIM: f32 = 1.06;
/// Before this share of its way, a message counts as just sent.
const JUST_SENT: f32 = 0.1;

/// In a lesson, a message on hold stays this share of its way from both ends, so that no node hides it.
const HELD_FROM_END: f32 = 0.25;
/// At a caption, any other message is just clear of the nodes. In halves of its size.
const CLEAR_OF_END: f32 = 1.8;

/// A reader can look at so many messages beside a caption.
const TIDY_MAX: usize = 6;
/// In a large picture, half of a symbol has at least this size, so that the sign on it has the size of words.
const LEAST_SIZE_LARGE: f32 = 9.3;

/// If there are more messages than this for each pixel of a node's radius, similar messages are drawn
/// together. So a larger stage shows more of them separately.
const CROWD: f32 = 2.0;

pub(super) fn flights(subject: &Subject, view: &View, motion: &mut Motion, scene: &mut Scene) {
    let shown = subject.messages.iter().filter(|message| !waits_for_its_name(subject, view, message));
    only(shown.collect(), subject, view, motion, scene);
}

/// Whether a message is left out, because no caption has named messages, or the client at its end.
fn waits_for_its_name(subject: &Subject, view: &View, message: &Message) -> bool {
    if is_the_point(message) || view.selection == Some(Target::Flight(message.id)) {
        return false;
    }
    let has_client = [message.from, message.to].iter().any(|end| matches!(end, Endpoint::Client(_)));
    !subject.cue.shows(SymbolKind::Messages) || (has_client && !subject.cue.shows(SymbolKind::Clients))
}

/// Draws these messages, and no others.
pub(super) fn only(
    mut shown: Vec<&Message>,
    subject: &Subject,
    view: &View,
    motion: &mut Motion,
    scene: &mut Scene,
) {
    shown.retain(|message| !flickers(view, message));
    if view.tidy {
        tidy(&mut shown, subject, view);
    }
    let size = motion.seen().grid.map_or((scene.unit * 0.2).max(5.5), |grid| grid.message_size());
    let size = if view.large { size.max(LEAST_SIZE_LARGE) } else { size };
    let is_crowded = shown.len() as f32 > (CROWD * scene.unit).clamp(24.0, 110.0);
    let frames = motion.seen().outlines.iter().map(|outline| outline.frame);
    let area = frames.reduce(|all, frame| all.joined(&frame)).unwrap_or_default().grown(-size);
    let mut departures = Departures::after(std::mem::take(motion.ports()), subject.now_us, size);
    let starts_among_words =
        |message: &&Message| !matches!(message.from, Endpoint::Node(_)) && message.share < JUST_SENT;
    let avoids_words = !view.runs || shown.iter().any(starts_among_words);
    let traffic = Traffic { subject, view, motion, size, area, is_crowded, avoids_words };
    let mut lanes = Lanes::default();
    let mut announced = SmallSet::new();
    let mut crowd = Crowd::new(size);
    for message in shown {
        let Some(path) = traffic.path(message, lanes.next(message), &mut departures, scene) else { continue };
        let is_gone = traffic.fare(message) == FlightState::Broken(0.0);
        let is_visible = scene.frame().overlaps(&Rect::around(&[path.from, path.control, path.to]));
        if !is_visible || (is_gone && !traffic.is_looked_at(message)) {
            continue;
        }
        if is_crowded && traffic.can_join_crowd(message) {
            let share = if view.reduced_motion { 0.5 } else { message.share };
            crowd.add(message, &path, share, subject.ink(message.origin, Tone::Line));
            continue;
        }
        // If one node sends the same configuration change several times, only the first message has a label.
        let is_first_news = message.change.is_some_and(|change| announced.insert((message.from, change)));
        scene.marks.push(Mark::Flight(traffic.mark(message, path, is_first_news)));
    }
    crowd.settle(scene, motion.seen().word_size);
    *motion.ports() = departures.into_ports();
}

/// Whether the user holds a message or has selected it. Then it is never left out.
fn stays(view: &View, message: &Message) -> bool {
    message.is_held || view.selection == Some(Target::Flight(message.id))
}

/// Whether the picture is about this message: it belongs to the present event, or to the proof of a violation.
const fn is_the_point(message: &Message) -> bool {
    message.is_in_focus || message.alarm.is_some()
}

/// With reduced motion, messages are arrows that stand still. Those of heartbeats and their responses would come and go
/// several times in a second, so they are shown only while the run is paused.
fn flickers(view: &View, message: &Message) -> bool {
    view.reduced_motion && view.runs && message.is_idle && !stays(view, message)
}

/// Thins out a swarm. First the heartbeats, their responses and the lost messages go. Then only the latest message stays on
/// each way, and refusals go last.
fn tidy(messages: &mut Vec<&Message>, subject: &Subject, view: &View) {
    if messages.len() > TIDY_MAX {
        let is_down = |end| matches!(end, Endpoint::Node(node) if subject.is_down(node));
        let is_over = |message: &Message| message.transit != Transit::Flying || is_down(message.to);
        let matters = |message: &Message| !matches!(message.glyph, Glyph::Heartbeat | Glyph::Ack);
        messages.retain(|message| stays(view, message) || (matters(message) && !is_over(message)));
    }
    if messages.len() > TIDY_MAX {
        let all = messages.clone();
        let is_later = |one: &Message, other: &Message| {
            one.from == other.from && one.to == other.to && one.id > other.id
        };
        messages.retain(|message| stays(view, message) || !all.iter().any(|other| is_later(other, message)));
    }
    if messages.len() > 2 * TIDY_MAX {
        messages.retain(|message| stays(view, message) || message.glyph != Glyph::VoteRefused);
    }
}

/// Gives messages that travel next to each other different lanes.
#[derive(Default)]
struct Lanes {
    /// The time and the lane of the last message on each way.
    last: Table<(Endpoint, Endpoint), (Option<u64>, u32)>,
}

impl Lanes {
    fn next(&mut self, message: &Message) -> u32 {
        let way = (message.from, message.to);
        let lane = match (self.last.get(&way), message.sent_us) {
            (None, _) => 0,
            (Some(&(Some(last_us), _)), Some(sent_us)) if sent_us.abs_diff(last_us) >= TOGETHER_US => 0,
            // Without times, any two messages could be near each other.
            (Some(&(_, lane)), _) => (lane + 1) % LANES,
        };
        self.last.insert(way, (message.sent_us, lane));
        lane
    }
}

/// What all messages of a picture have in common.
struct Traffic<'a> {
    subject: &'a Subject<'a>,
    view: &'a View,
    motion: &'a Motion,
    /// Half of the size of a symbol.
    size: f32,
    /// The box around all outlines. Beyond it are the keys, the clients and the ballots.
    area: Rect,
    is_crowded: bool,
    /// Whether new messages keep clear of the key line, the titles and the clients. Placing those twice takes time, so a
    /// playing run does it only for the messages of clients and of the manager.
    avoids_words: bool,
}

impl Traffic<'_> {
    /// The path of a message. In the Sandbox, it begins at a port beside its sender.
    fn path(&self, message: &Message, lane: u32, departures: &mut Departures, scene: &Scene) -> Option<Bow> {
        let from = self.place(message.from, message.to)?;
        let to = self.place(message.to, message.from)?;
        if let Some(grid) = self.motion.seen().grid {
            return Some(grid.way(from, to, lane));
        }
        let path = self.between_rims(message, from, to, lane);
        if !self.view.shows_protocol {
            return Some(path);
        }
        // The port suits the places to which the nodes glide, so that it need not change on their way.
        let (home, other_home) = (self.at_home(message.from, from), self.at_home(message.to, to));
        let is_at_home = home.at == from.at && other_home.at == to.at;
        let departure = Departure {
            id: message.id,
            sender: home,
            is_from_node: matches!(message.from, Endpoint::Node(_)),
            path: if is_at_home { path } else { self.between_rims(message, home, other_home, lane) },
            share: if self.view.reduced_motion { 0.5 } else { message.share },
        };
        // The user cannot aim at a message that races along its way, or at one of a swarm.
        let needs_room =
            !(self.is_crowded && self.view.runs) && (self.view.slow || message.share < JUST_SENT);
        let port = departures.port(&departure, needs_room, || self.space(scene));
        Some(port.lead(path, from, self.size))
    }

    /// Where a new message must not start. The key line, the titles and the clients are not in the scene yet, so they are
    /// placed here once more.
    fn space(&self, scene: &Scene) -> Space {
        let Self { subject, view, motion, .. } = *self;
        let mut space = Space::around(scene, &[], view, motion);
        if self.avoids_words {
            space.take(key_pieces(subject, view, motion, scene).iter().map(|piece| piece.frame));
            let mut placer = Placer::default();
            clients(subject, view, motion, &mut placer);
            titles(subject, view, motion, &mut placer);
            placer.place(&mut space, &mut Scene::default());
        }
        space
    }

    /// An end of a way, at the place where it belongs.
    fn at_home(&self, end: Endpoint, now: WayEnd) -> WayEnd {
        let Endpoint::Node(node) = end else { return now };
        self.motion.seen().spot(node).map_or(now, |spot| WayEnd { at: spot.at, gap: RIM * spot.radius })
    }

    fn between_rims(&self, message: &Message, from: WayEnd, to: WayEnd, lane: u32) -> Bow {
        let places = self.motion.seen();
        let wished =
            limited(from.at.distance(to.at) * 0.07, 1.3 * self.size, 34.0) + lane as f32 * 2.4 * self.size;
        let bent = |bow: f32| Bow::between(from.at, to.at, from.gap, to.gap, bow);
        let home = |end: Endpoint, now: WayEnd| match end {
            Endpoint::Node(node) => self.motion.home_of(node).unwrap_or(now.at),
            _ => now.at,
        };
        let clear = best_bow(home(message.from, from), home(message.to, to), wished, places);
        if !self.area.holds(from.at) || !self.area.holds(to.at) {
            return bent(clear);
        }
        // A message rather passes behind a node than leaves the clusters.
        let is_inside = |way: &Bow| [0.3, 0.5, 0.7].iter().all(|share| self.area.holds(way.at(*share)));
        [clear, wished, wished / 2.0].into_iter().map(bent).find(is_inside).unwrap_or_else(|| bent(0.0))
    }

    fn place(&self, end: Endpoint, other: Endpoint) -> Option<WayEnd> {
        match end {
            Endpoint::Node(node) => self.motion.at(node).map(|(at, radius)| WayEnd { at, gap: radius * RIM }),
            Endpoint::Manager => self
                .motion
                .seen()
                .manager
                .map(|frame| WayEnd { at: super::manager::port(frame), gap: self.size }),
            Endpoint::Client(client) => {
                let node = if let Endpoint::Node(node) = other { Some(node) } else { None };
                self.motion
                    .client_at(client, node)
                    .map(|at| WayEnd { at, gap: 1.4 * self.motion.seen().voice() })
            }
        }
    }

    fn fare(&self, message: &Message) -> FlightState {
        match message.transit {
            Transit::Flying | Transit::Arriving => FlightState::Flying,
            Transit::Lost { opacity } => {
                FlightState::Broken(opacity.unwrap_or_else(|| self.motion.left_of(message.id)))
            }
        }
    }

    /// Whether the user has selected a message, or points at it.
    fn is_looked_at(&self, message: &Message) -> bool {
        let own = Some(Target::Flight(message.id));
        self.view.selection == own || self.view.hover == own
    }

    /// Where the user drags a message.
    fn dragged_to(&self, message: &Message) -> Option<Point> {
        match self.view.grip {
            Grip::Flight(dragged, at) if dragged == message.id => Some(at),
            _ => None,
        }
    }

    /// Whether a message is so usual that a dot is enough for it.
    fn can_join_crowd(&self, message: &Message) -> bool {
        let stands_out = self.is_looked_at(message)
            || self.dragged_to(message).is_some()
            || message.is_held
            || message.change.is_some()
            || is_the_point(message);
        is_routine(message.glyph) && self.fare(message) == FlightState::Flying && !stands_out
    }

    fn mark(&self, message: &Message, path: Bow, is_first_news: bool) -> FlightMark {
        let Self { subject, view, .. } = *self;
        let fare = self.fare(message);
        // The cross of a lost message stays clear of both ends.
        let true_share =
            if fare == FlightState::Flying { message.share } else { message.share.clamp(0.08, 0.94) };
        // A lesson holds messages to play step by step. Its captions say so, and no sign need cover a node for it.
        let is_held_by_lesson = message.is_held && subject.cue.is_sparing && !self.is_looked_at(message);
        let share = if view.reduced_motion && fare == FlightState::Flying {
            0.5
        } else if message.is_held && (view.tidy || subject.cue.is_sparing) {
            true_share.clamp(HELD_FROM_END, 1.0 - HELD_FROM_END)
        } else if view.tidy {
            let clear = (CLEAR_OF_END * self.size / path.from.distance(path.to).max(1.0)).min(0.5);
            limited(true_share, clear, 1.0 - clear)
        } else {
            true_share
        };
        let dragged_to = self.dragged_to(message);
        let own = Some(Target::Flight(message.id));
        let contents = (message.contents)();
        // In a crowd, one cell stands for all entries, except in the message that the picture is about.
        let is_brief = self.is_crowded && !is_the_point(message);
        let cells = if is_brief { 1 } else { Contents::ENTRIES_MAX };
        let first_entries = contents.first_entries.iter().take(cells);
        FlightMark {
            id: message.id,
            glyph: message.glyph,
            at: dragged_to.unwrap_or_else(|| path.at(share)),
            heading: path.heading(share),
            path,
            share,
            size: self.size,
            is_large: self.view.large,
            ink: subject.ink(message.origin, Tone::Line),
            cells: first_entries.map(|origin| subject.ink(*origin, Tone::Solid)).collect(),
            more: if is_brief { 0 } else { contents.entry_count.saturating_sub(cells) },
            things: contents.things,
            news: message.change.is_some() || message.alarm.is_some(),
            label: self.label(message, share, is_first_news),
            label_group: (message.is_named && self.shows_text(message, share)).then_some(message.from),
            label_at: path.at(share),
            fare,
            obstacle: None,
            strength: if view.reduced_motion { strength(true_share) } else { 1.0 },
            whole: view.reduced_motion
                || message.is_in_focus
                || self.is_looked_at(message)
                || dragged_to.is_some(),
            held: message.is_held && !is_held_by_lesson,
            selected: view.selection == own || is_the_point(message),
            hovered: view.hover == own,
        }
    }

    /// The text beside a message: all that it says, or else only what is unusual about it.
    fn label(&self, message: &Message, share: f32, is_first_news: bool) -> Option<String> {
        if let Some(alarm) = message.alarm {
            return Some(alarm.to_owned());
        }
        let may_remark = self.fare(message) == FlightState::Flying && self.view.labels != Labels::Few;
        if self.shows_text(message, share) {
            let text = (message.text)();
            return Some(match &message.remark {
                Some(remark) if may_remark && message.is_copy => with_colon(remark, text),
                _ => text,
            });
        }
        if !may_remark {
            return None;
        }
        // Under load, there would be too many remarks.
        if message.remark.is_some() && !self.subject.is_under_load {
            return message.remark.clone();
        }
        if is_first_news { message.change.map(str::to_owned) } else { None }
    }

    fn shows_text(&self, message: &Message, share: f32) -> bool {
        if self.is_looked_at(message) {
            return true;
        }
        // The text about the event already describes its message.
        if message.is_in_focus {
            return false;
        }
        // A moving message gets its text when it is clear of the nodes, as all are at a caption. A message of a log has no
        // speed: it may stay next to a node for many events, and would have no text for all of them.
        let is_at_caption = self.view.tidy && !message.is_idle;
        // In the Sandbox, a message is clear of its sender from the start, and a pause leaves time to read.
        let is_studied = self.view.shows_protocol && !self.view.runs;
        let is_in_sight =
            is_at_caption || is_studied || message.way_us.is_none() || (0.1..0.92).contains(&share);
        let has_room = self.fare(message) == FlightState::Flying && is_in_sight;
        // If clients speak, they and their data say what routine messages are about.
        let is_explained =
            self.subject.shows_data && is_routine(message.glyph) && !(is_studied && message.is_named);
        match self.view.labels {
            Labels::Auto => self.view.slow && !self.is_crowded && has_room && !is_explained,
            Labels::Few => false,
            Labels::All => has_room,
        }
    }
}

/// Whether a message is a part of every read and write.
const fn is_routine(glyph: Glyph) -> bool {
    matches!(glyph, Glyph::Heartbeat | Glyph::Append | Glyph::Ack | Glyph::Request | Glyph::Reply)
}

/// The opacity of an arrow that stands for a whole message. It appears and disappears slowly, because it does
/// not move.
fn strength(share: f32) -> f32 {
    (share.min(1.0 - share) * 7.0).clamp(0.3, 1.0)
}
