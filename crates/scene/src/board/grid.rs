//! Where the rows of the board belong. This depends only on who stands where, so no election and no entry moves a node.

use recraft_protocol::types::NodeId;
use recraft_words::t;

use crate::camera::Camera;
use crate::geometry::{Bow, Point, Rect, pt};
use crate::layout::{LEAST_LETTERS, Places, Plan, SMALL, Spot, is_wide, seats_in_row};
use crate::text::width;
use crate::view::View;

use super::Board;

/// The largest text, in pixels: on a screen, and for the last row of a room.
const LETTERS: f32 = 21.0;
const LETTERS_LARGE: f32 = 26.0;
/// The distance between two rows, relative to the text size. The text shrinks until the rows have the first one.
const LEAST_PITCH: f32 = 2.3;
const MOST_PITCH: f32 = 3.8;
/// The height of a line of text, and of the row of clients, relative to the text size.
pub(super) const LINE: f32 = 1.3;
const CLIENTS: f32 = 2.5;
/// The room around the rows of a group, and between two groups, relative to the text size.
pub(super) const PAD: f32 = 0.25;
/// The height of the note about changed rules, in pixels.
const FOOTNOTE: f32 = 58.0;
/// On a small stage, the logs need the whole width. So the toolbar is a row below them, at most this high.
const TOOLBAR: f32 = 58.0;
/// A narrower stage shows votes only to a reader who is a node.
const WITH_VOTES: f32 = 600.0;
/// With more voters, their number stands in the place of their row.
const PIPS_MAX: usize = 9;
/// The distance between two votes, relative to the text size.
pub(crate) const PIP_PITCH: f32 = 0.85;

/// Everything on the board that needs a place.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Seating {
    groups: Vec<Vec<NodeId>>,
    spares: Vec<NodeId>,
    hides_clusters: bool,
    /// The largest number of voters, if the board shows who can win.
    voters: Option<usize>,
    /// The number of characters of the longest term, and of the longest vote.
    longest_term: usize,
    longest_vote: usize,
    has_footnote: bool,
    /// Whether crowns stand in the place of the messages.
    has_crowns: bool,
    /// Whether the reader is a node.
    has_you: bool,
    is_large: bool,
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
    pub(super) term: f32,
    pub(super) vote: Option<f32>,
    /// The left and right ends of the room for cells.
    pub(super) logs_left: f32,
    pub(super) logs_right: f32,
    /// Whether there is room for a row of votes after the logs.
    pub(super) has_pips: bool,
    /// The middle of the line with spare nodes and hidden clusters, and where the clusters begin.
    pub(super) foot: Point,
    /// The distance between two rows.
    pub(super) pitch: f32,
    /// The text size.
    pub(crate) letters: f32,
}

impl Seating {
    pub(crate) fn of(board: &Board<'_>, view: &View) -> Self {
        let longest = |text: fn(&super::Row<'_>) -> usize| board.rows().map(text).max().unwrap_or(0).max(2);
        let voters = board.groups.iter().map(|group| group.rows.len()).max();
        let shows_chances = view.board.is_some_and(|board| board.chances) && !view.asks;
        let counted = board.rows().filter_map(|row| row.chance).map(|votes| votes.of).max();
        Self {
            groups: board
                .groups
                .iter()
                .map(|group| group.rows.iter().map(|row| row.node).collect())
                .collect(),
            spares: board.spares.clone(),
            hides_clusters: !board.hidden.is_empty(),
            voters: if shows_chances { voters.max(counted) } else { None },
            longest_term: longest(|row| row.term.len()),
            longest_vote: longest(|row| row.vote.chars().count()).max(3),
            has_footnote: board.has_footnote,
            has_crowns: view.board.is_some_and(|board| board.crowning.is_some()),
            has_you: view.board.is_some_and(|board| board.you.is_some()),
            is_large: view.large,
        }
    }

    /// The part of the stage that nothing covers.
    fn area(&self, view: &View) -> Rect {
        let margin = if view.width < SMALL { 4.0 } else { 12.0 };
        let (column, row) = match view.covered.corner {
            (width, _) if is_wide((view.width, view.height)) && view.width >= SMALL => (width, 0.0),
            (_, height) => (0.0, height.min(TOOLBAR)),
        };
        let top = view.covered.top.max(0.6 * margin);
        let bottom = row.max(if self.has_footnote { FOOTNOTE } else { 0.6 * margin });
        Rect::new(margin, top, view.width - margin - column.max(margin), view.height - top - bottom)
    }

    /// The places of everything. `plan` has the clients.
    pub(crate) fn place(&self, plan: &Plan, view: &View) -> Places {
        let area = self.area(view);
        let is_narrow = view.width < SMALL;
        let has_foot = self.hides_clusters || !self.spares.is_empty();
        let rows = (self.groups.iter().map(Vec::len).sum::<usize>() + usize::from(has_foot)).max(1) as f32;
        let clients = if plan.has_clients() { CLIENTS } else { 0.0 };
        // The height of everything but the rows, relative to the text size.
        let others = clients + LINE + self.groups.len() as f32 * (LINE + 3.0 * PAD);
        // A row with twelve cells needs so many letters, without and with the votes.
        let ems = if self.voters.is_some() { 46.0 } else { 34.0 };
        let most = if self.is_large { LETTERS_LARGE } else { LETTERS }.min(view.width / ems);
        let letters = most.min(area.h / (others + rows * LEAST_PITCH)).max(LEAST_LETTERS).floor();
        let pitch = ((area.h - others * letters) / rows).clamp(2.0, MOST_PITCH * letters);
        let radius = (0.42 * pitch).min(if is_narrow { 1.1 } else { 1.4 } * letters);
        let mut grid = self.across(area, letters, radius, is_narrow);
        grid.pitch = pitch;

        let top = area.y + (area.h - others * letters - rows * pitch).max(0.0) / 2.0;
        let mut places = Places { radius, title_size: letters, word_size: letters, ..Places::default() };
        let mut y = top + (clients + LINE) * letters;
        for group in &self.groups {
            y += (PAD + LINE) * letters;
            for &node in group {
                places.spots.push(Spot { node, at: pt(grid.nodes + radius, y + pitch / 2.0), radius });
                y += pitch;
            }
            y += 2.0 * PAD * letters;
        }
        let step = (2.4 * radius).min((grid.right - grid.nodes) / (self.spares.len() + 1) as f32);
        grid.foot = pt(grid.nodes + radius, y + pitch / 2.0);
        for &node in &self.spares {
            places.spots.push(Spot { node, at: grid.foot, radius: radius.min(step / 2.0) });
            grid.foot.x += step;
        }
        places.spots.sort_by_key(|spot| spot.node);
        seats_in_row(plan, Rect { y: top, h: CLIENTS * letters, ..area }, &mut places);
        Places { grid: Some(grid), ..places }
    }

    /// The grid from left to right.
    fn across(&self, area: Rect, letters: f32, radius: f32, is_narrow: bool) -> Grid {
        let nodes = area.x
            + if is_narrow {
                2.0
            } else if self.has_crowns {
                3.2
            } else {
                5.0
            } * letters;
        let mut x = nodes + 2.0 * radius + 0.2 * letters;
        let has_votes = area.w >= WITH_VOTES || self.has_you;
        let mut column = |title: &str, characters: usize| {
            // On a narrow stage, the title reaches over the nodes.
            let title = if is_narrow && !has_votes { 0.0 } else { width(title, letters) + 0.7 * letters };
            let wide = (0.62 * letters * characters as f32 + 0.2 * letters).max(title);
            x += wide;
            x - wide / 2.0
        };
        let term = column(t!("term"), self.longest_term);
        let vote = has_votes.then(|| column(t!("vote"), self.longest_vote));
        let pips = |voters: usize| {
            (voters as f32 + 1.0) * PIP_PITCH * letters + 1.15 * width(t!("can win"), letters)
        };
        let has_pips = self.voters.is_some_and(|voters| voters <= PIPS_MAX && pips(voters) < 0.33 * area.w);
        let chances = match self.voters {
            Some(voters) if has_pips => pips(voters) + letters,
            Some(voters) => width(&format!("{voters}/{voters} ✓"), letters) + 0.6 * letters,
            None => 0.0,
        };
        let edge = if is_narrow { 0.25 } else { 0.6 } * letters;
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
            term: x(self.term),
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
        0.74 * self.pitch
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
        let (from, to) = (from.at.minus(pt(from.gap, 0.0)), to.at.minus(pt(to.gap, 0.0)));
        let rows = (to.y - from.y).abs() / self.pitch;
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
