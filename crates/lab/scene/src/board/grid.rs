//! Where the rows of the board belong. This depends only on who stands where, so no election and no entry moves a node.

use recraft_i18n::wide;
use recraft_i18n::{NodeNames, t};
use recraft_lesson::SymbolKind;
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order;

use super::Board;
use crate::camera::Camera;
use crate::geometry::{Bow, Point, Rect, pt};
use crate::layout::{LEAST_LETTERS, NOTE, Places, Plan, SMALL, Spot, is_wide, seats_in_row};
use crate::scene::BOLD;
use crate::short_names::ShortNames;
use crate::subject::Client;
use crate::text::width;
use crate::view::View;

/// The largest text, in pixels.
const LETTERS: f32 = 21.0;
/// The distance between two rows, relative to the text size. The text shrinks until the rows have the first one.
const LEAST_PITCH: f32 = 2.3;
const MOST_PITCH: f32 = 4.6;
/// On a narrow stage, the text is small, but there is much height.
const MOST_PITCH_NARROW: f32 = 6.2;
/// The height of a line of text, and of the row of clients, relative to the text size.
pub(super) const LINE: f32 = 1.3;
const CLIENTS: f32 = 2.5;
/// The room around the rows of a group, and between two groups, relative to the text size.
pub(super) const PAD: f32 = 0.35;
/// The room around the board, in pixels.
const MARGIN: f32 = 12.0;
/// A lower stage has no height to spare: not for the whole margin, and not for a second line below the rows.
const LOW: f32 = 400.0;
/// The room on the left of the nodes on a narrow stage, in pixels. It holds the word "down".
const GUTTER_NARROW: f32 = 46.0;
/// On a small stage, the logs need the whole width. So the toolbar is a row below them, at most this high.
const TOOLBAR: f32 = 58.0;
/// A narrower stage shows votes only to a reader who is a node, and in a lesson that chooses its marks.
const WITH_VOTES: f32 = 600.0;
/// With more voters, their number stands in the place of their row.
const PIPS_MAX: usize = 9;
/// The distance between two votes, relative to the text size.
pub(crate) const PIP_PITCH: f32 = 0.85;
/// The size of the names of voters, relative to the text size.
pub(crate) const NAMES: f32 = 0.85;

/// Everything on the board that needs a place.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Seating {
    groups: Vec<Vec<NodeId>>,
    spares: Vec<NodeId>,
    hides_clusters: bool,
    /// The largest number of voters, if the board shows who can win.
    voters: Option<usize>,
    /// The width of all their names, relative to the text size, if the board names them.
    names_of_voters: Option<f32>,
    /// The number of characters of the longest term, and of the longest vote. `None` if no step shows their column.
    longest_term: Option<usize>,
    longest_vote: Option<usize>,
    footnotes: usize,
    /// The width of the longest title, relative to the text size.
    widest_title: f32,
    /// Whether some step has marks that need a name below the rows.
    has_keys: bool,
    /// Whether crowns stand in the place of the messages.
    has_crowns: bool,
    /// Whether clients can be seen at some step. A wrong answer always is.
    shows_clients: bool,
    /// Whether the reader is a node.
    has_you: bool,
    /// Whether a lesson has only the kinds of marks that it names.
    chooses_marks: bool,
}

/// The geometry of the board, apart from its nodes. All lengths are in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Grid {
    /// The left and right edges of the hulls.
    pub(super) left: f32,
    pub(super) right: f32,
    /// The left edge of the nodes. Messages travel between it and the edge of the hulls.
    pub(super) nodes: f32,
    /// The middles of the columns for terms and votes.
    pub(super) term: Option<f32>,
    pub(super) vote: Option<f32>,
    /// The left and right ends of the room for cells.
    pub(super) logs_left: f32,
    pub(super) logs_right: f32,
    /// Whether there is room for a row of votes after the logs.
    pub(super) has_pips: bool,
    /// Whether titles have a line of their own. Otherwise, they stand before the headings.
    pub(super) has_title_lines: bool,
    /// The number of lines below the rows, for the names of bands and for the keys.
    pub(super) foot_lines: usize,
    /// The middle of the line with spare nodes and hidden clusters, and where the clusters begin.
    pub(super) foot: Point,
    /// The distance between two rows.
    pub(super) pitch: f32,
    pub(crate) letters: f32,
}

impl Seating {
    pub(crate) fn of(board: &Board<'_>, clients: &[Client], view: &View, names: &NodeNames) -> Self {
        let longest = |text: fn(&super::Row<'_>) -> usize| board.rows().map(text).max().unwrap_or(0).max(2);
        let if_used = |kind, characters: usize| if board.cue.uses(kind) { Some(characters) } else { None };
        let voters = board.groups.iter().map(|group| group.rows.len()).max();
        let shows_chances = view.board.is_some_and(|board| board.chances) && !view.asks;
        let counted = board.rows().filter_map(|row| row.chance.as_ref()).map(|votes| votes.of).max();
        let names_voters = view.board.is_some_and(|board| board.names_voters);
        let short = ShortNames::usual(names);
        let names =
            || board.rows().map(|row| BOLD * NAMES * width(&format!("{} ", short.of(row.node)), 1.0)).sum();
        let titles = board.groups.iter().map(|group| BOLD * width(&group.name.text, 1.0));
        let named_below = [SymbolKind::Band, SymbolKind::Differences, SymbolKind::Progress];
        Self {
            groups: board
                .groups
                .iter()
                .map(|group| group.rows.iter().map(|row| row.node).collect())
                .collect(),
            spares: board.spares.clone(),
            hides_clusters: !board.hidden.is_empty(),
            voters: if shows_chances { voters.max(counted) } else { None },
            names_of_voters: names_voters.then(names),
            longest_term: if_used(SymbolKind::Terms, longest(|row| row.term.len())),
            longest_vote: if_used(SymbolKind::Votes, longest(|row| wide::columns(&row.vote)).max(3)),
            footnotes: board.footnotes,
            widest_title: titles.fold(0.0, f32::max),
            has_keys: board.veils.is_empty() && named_below.into_iter().any(|kind| board.cue.uses(kind)),
            has_crowns: view.board.is_some_and(|board| board.crowning.is_some()),
            shows_clients: board.cue.uses(SymbolKind::Clients) || clients.iter().any(Client::is_wronged),
            has_you: view.you.is_some(),
            chooses_marks: board.cue.is_sparing,
        }
    }

    /// The part of the stage that nothing covers.
    fn area(&self, view: &View) -> Rect {
        let margin = if view.height < LOW { MARGIN / 2.0 } else { MARGIN };
        let (column, row) = match view.covered.corner {
            (width, _) if is_wide((view.width, view.height)) && view.width >= SMALL => (width, 0.0),
            (_, height) => (0.0, height.min(TOOLBAR)),
        };
        let top = view.covered.top.max(margin);
        let bottom = row.max(margin).max(self.footnotes as f32 * NOTE + margin / 2.0);
        let room = view.width - MARGIN - column.max(MARGIN);
        Rect::new(MARGIN, top, room, view.height - top - bottom)
    }

    /// The places of everything. `plan` has the clients.
    pub(crate) fn place(&self, plan: &Plan, view: &View) -> Places {
        let area = self.area(view);
        let is_narrow = view.width < SMALL;
        let has_foot = self.hides_clusters || !self.spares.is_empty();
        let rows = (self.groups.iter().map(Vec::len).sum::<usize>() + usize::from(has_foot)).max(1) as f32;
        let clients = if plan.has_clients() && self.shows_clients { CLIENTS } else { 0.0 };
        let has_title_lines = self.has_title_lines(is_narrow);
        let foot_lines = match self.has_keys {
            false => 0,
            true if is_narrow && view.height >= LOW => 2,
            true => 1,
        };
        // The height of a hull above its rows, and of everything but the rows, relative to the text size.
        let head = PAD + if has_title_lines { 2.0 } else { 1.0 } * LINE;
        let others = clients + foot_lines as f32 * LINE + self.groups.len() as f32 * (head + 2.0 * PAD) - PAD;
        // A row with twelve cells needs so many letters.
        let ems = match self.voters {
            Some(_) => 46.0,
            None if is_narrow => 26.0,
            None => 34.0,
        };
        let most = LETTERS.min(view.width / ems);
        let letters = most.min(area.h / (others + rows * LEAST_PITCH)).max(LEAST_LETTERS).floor();
        let most_pitch = if is_narrow { MOST_PITCH_NARROW } else { MOST_PITCH };
        let pitch = ((area.h - others * letters) / rows).clamp(2.0, most_pitch * letters);
        let radius = (if self.has_you { 0.36 } else { 0.4 } * pitch).min(1.3 * letters);
        let mut grid =
            Grid { pitch, has_title_lines, foot_lines, ..self.across(area, letters, radius, is_narrow) };

        let top = area.y + (area.h - others * letters - rows * pitch).max(0.0) / 2.0;
        let mut places = Places { radius, title_size: letters, word_size: letters, ..Places::default() };
        let mut y = top + clients * letters;
        for group in &self.groups {
            y += head * letters;
            for &node in group {
                places.spots.push(Spot { node, at: pt(grid.nodes + radius, y + pitch / 2.0), radius });
                y += pitch;
            }
            y += 2.0 * PAD * letters;
        }
        y += (foot_lines as f32 * LINE - PAD) * letters;
        let step = (2.4 * radius).min((grid.right - grid.nodes) / (self.spares.len() + 1) as f32);
        grid.foot = pt(grid.nodes + radius, y + pitch / 2.0);
        for &node in &self.spares {
            places.spots.push(Spot { node, at: grid.foot, radius: radius.min(step / 2.0) });
            grid.foot.x += step;
        }
        places.spots.order_by_key(|spot| spot.node);
        seats_in_row(plan, Rect { y: top, h: CLIENTS * letters, ..area }, &mut places);
        Places { grid: Some(grid), ..places }
    }

    /// The room on the left of the nodes on a wide stage, relative to the text size.
    const fn gutter(&self) -> f32 {
        if self.has_crowns { 3.2 } else { 5.0 }
    }

    /// Whether the titles are too wide to stand above the nodes and the room on their left.
    fn has_title_lines(&self, is_narrow: bool) -> bool {
        self.widest_title > 0.0 && (is_narrow || self.widest_title > self.gutter() + 2.6)
    }

    /// The grid from left to right.
    fn across(&self, area: Rect, letters: f32, radius: f32, is_narrow: bool) -> Grid {
        let nodes = area.x + if is_narrow { GUTTER_NARROW } else { self.gutter() * letters };
        let mut x = nodes + 2.0 * radius + if is_narrow { 0.45 } else { 0.7 } * letters;
        if !self.has_title_lines(is_narrow) {
            x = x.max(area.x + (self.widest_title + 0.7) * letters);
        }
        let has_votes = area.w >= WITH_VOTES || self.has_you || self.chooses_marks;
        let longest_vote = if has_votes { self.longest_vote } else { None };
        let mut column = |title: &str, characters: usize| {
            // On a narrow stage, the headings reach over the nodes, to leave room for the logs.
            let title = if is_narrow { 0.0 } else { width(title, letters) + 0.9 * letters };
            let wide = (0.55 * letters * characters as f32 + 0.2 * letters).max(title);
            x += wide;
            x - wide / 2.0
        };
        let term = self.longest_term.map(|characters| column(t!("term"), characters));
        let vote = longest_vote.map(|characters| column(t!("vote"), characters));
        let pips = |voters: usize| match self.names_of_voters {
            Some(names) => (names + 1.2) * letters,
            None => (voters as f32 + 1.0) * PIP_PITCH * letters + 1.15 * width(t!("can win"), letters),
        };
        // On a narrow stage, the logs need that room.
        let has_pips = !is_narrow
            && self.voters.is_some_and(|voters| voters <= PIPS_MAX && pips(voters) < 0.33 * area.w);
        let chances = match self.voters {
            Some(voters) if has_pips => pips(voters) + letters,
            Some(voters) => width(&format!("{voters}/{voters} ✓"), letters) + 0.6 * letters,
            None => 0.0,
        };
        let edge = if is_narrow { 0.45 } else { 0.8 } * letters;
        Grid {
            left: area.x,
            right: area.right(),
            nodes,
            term,
            vote,
            logs_left: x + 0.5 * edge,
            logs_right: area.right() - edge - chances,
            has_pips,
            letters,
            ..Grid::default()
        }
    }
}

impl Grid {
    /// The grid as the camera shows it.
    pub(crate) fn seen(self, camera: Camera, size: (f32, f32)) -> Self {
        let x = |x: f32| camera.seen(pt(x, 0.0), size).x;
        Self {
            left: x(self.left),
            right: x(self.right),
            nodes: x(self.nodes),
            term: self.term.map(x),
            vote: self.vote.map(x),
            logs_left: x(self.logs_left),
            logs_right: x(self.logs_right),
            foot: camera.seen(self.foot, size),
            pitch: self.pitch * camera.scale,
            letters: self.letters * camera.scale,
            ..self
        }
    }

    /// The height of a cell. Below it, there is room for what a leader believes.
    pub(super) fn cell_height(&self) -> f32 {
        0.77 * self.pitch
    }

    /// The text size in a row. It is below [`LEAST_LETTERS`] only if the rows are too many to be read.
    pub(super) fn row_letters(&self) -> f32 {
        self.letters.min(0.95 * self.cell_height())
    }

    /// Half of the size of a message.
    pub(crate) fn message_size(&self) -> f32 {
        (0.4 * self.letters).max(5.5)
    }

    /// The way between two places: an arc on the left of the nodes. Longer ways go further out, and ways upwards stay inside
    /// those downwards.
    pub(crate) fn way(&self, from: WayEnd, to: WayEnd, lane: u32) -> Bow {
        // It meets a node at a slant, and so passes the word beside it.
        let slant = pt(-0.8, 0.6_f32.copysign(to.at.y - from.at.y));
        let (from, to) =
            (from.at.plus(slant.times(from.gap)), to.at.plus(pt(slant.x, -slant.y).times(to.gap)));
        let rows = ((to.y - from.y).abs() / self.pitch).ceil();
        // The share of the room on the left that the arc takes.
        let share = rows / (rows + 1.6) * if to.y < from.y { 0.8 } else { 1.15 } + 0.08 * lane as f32;
        let out = share.min(1.0) * (self.nodes - self.left - 1.5 * self.message_size());
        // An arc reaches half-way to its control point. Even so, the symbol of a message must stay inside the hull.
        let wished = from.x.min(to.x).min(self.nodes) - 2.0 * out;
        let leftmost = 2.0 * (self.left + 1.5 * self.message_size()) - f32::midpoint(from.x, to.x);
        Bow { from, control: pt(wished.max(leftmost), f32::midpoint(from.y, to.y)), to }
    }
}

/// One end of a way, and the distance that the way keeps from it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WayEnd {
    pub at: Point,
    pub gap: f32,
}
