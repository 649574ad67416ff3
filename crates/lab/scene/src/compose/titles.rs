//! Writes the title of each cluster, and its status, inside its outline or beside its ring.

use std::iter::once_with;

use recraft_explain::doing::Doing;
use recraft_i18n::t;

use crate::geometry::{Point, Rect, pt};
use crate::hit::inside;
use crate::layout::{LEAST_LETTERS, Outline, Places};
use crate::motion::Motion;
use crate::scene::{Align, Mark, Status, Title};
use crate::subject::{Cluster, Subject};
use crate::text::clip;
use crate::view::View;

use super::labels::{Placer, Rank};

/// The distance between the middles of the title and of a status below it, relative to the text size.
const LINE: f32 = 1.25;

pub(super) fn titles<'a>(subject: &'a Subject, view: &'a View, motion: &'a Motion, placer: &mut Placer<'a>) {
    if !subject.has_titles() && !subject.cue.writes_cluster_name {
        return;
    }
    let places = motion.seen();
    let stage = Rect::new(0.0, 0.0, view.width, view.height);
    let hulls: Vec<_> = motion.hulls().collect();
    for outline in places.outlines.iter().filter(|outline| stage.overlaps(&outline.frame)) {
        let Some(cluster) = subject.cluster(outline.cluster) else { continue };
        // A title travels with the corner of an outline that moves. In a ring, it waits until the nodes have left the middle.
        if places.is_ring() && !motion.is_shaped(cluster.id) {
            continue;
        }
        let mut pieces = hulls.iter().filter(|(id, _)| *id == cluster.id).map(|(_, points)| points);
        let now = pieces
            .clone()
            .map(|points| Rect::around(points))
            .reduce(|a, b| a.joined(&b))
            .unwrap_or(outline.frame);
        let aside = if now.contains(&outline.frame, 1.0) {
            Point::default()
        } else {
            pt(now.x - outline.frame.x, now.y - outline.frame.y)
        };
        let heading = Heading { cluster, outline, places, view };
        // An oval that is becoming a box has no corner for it yet.
        let start = pt(outline.frame.x, outline.frame.y).plus(aside).plus(heading.margin().times(0.8));
        if !motion.is_shaped(cluster.id) && !pieces.any(|points| inside(points, start)) {
            continue;
        }
        let choices = heading.choices();
        placer.offer_lazily(Rank::Title, choices.map(move |title| Mark::Title(moved(title, aside))));
    }
}

fn status_size(title_size: f32) -> f32 {
    (0.86 * title_size).max(LEAST_LETTERS + 1.0).min(title_size)
}

fn moved(mut title: Title, by: Point) -> Title {
    title.at = title.at.plus(by);
    if let Some(status) = &mut title.status {
        status.at = status.at.plus(by);
    }
    title
}

#[derive(Clone, Copy)]
struct Heading<'a> {
    cluster: &'a Cluster,
    outline: &'a Outline,
    places: &'a Places,
    view: &'a View,
}

impl Heading<'_> {
    /// The forms and places of the title, the best first. Its status is left out before its epoch is.
    fn choices(self) -> impl Iterator<Item = Title> {
        let with_status = self.bare_titles().flat_map(move |title| self.with_status(&title));
        self.beside_ring()
            .into_iter()
            .chain(with_status)
            .chain(self.bare_titles())
            .chain(once_with(move || self.last_resorts()).flatten())
    }

    /// The title of a merged cluster at the left of its ring. No line crosses it there, but only a wide stage has the room.
    fn beside_ring(&self) -> Option<Title> {
        if !self.places.is_ring() || self.cluster.epoch? == 0 {
            return None;
        }
        let size = self.places.title_size;
        let end = pt(self.outline.frame.x - 0.7 * size, self.outline.frame.centre().y - 0.5 * size);
        let mut title = self.title(end, size);
        title.at.x -= title.room().w / 2.0;
        let text = self.cluster.doing.and_then(|doing| doing.texts().into_iter().next());
        let at = end.plus(pt(0.0, LINE * size));
        title.status = text.map(|text| Status { text, at, align: Align::End, size: status_size(size) });
        Some(title)
    }

    /// This title with each form and place of its status.
    fn with_status(&self, title: &Title) -> Vec<Title> {
        let mut choices = Vec::new();
        for text in self.cluster.doing.as_ref().map_or_default(Doing::texts) {
            for status in self.statuses(title, &text) {
                choices.push(Title { status: Some(status), ..title.clone() });
            }
        }
        choices
    }

    /// The outline of one small node has room only for the name, or not even for this.
    fn last_resorts(&self) -> Vec<Title> {
        let mut choices = Vec::new();
        let name = Title { epoch: String::new(), ..self.title(Point::default(), LEAST_LETTERS) };
        if !self.places.is_ring() {
            let edge = self.upper_edge();
            let half = name.room().w / 2.0 + 0.3 * self.places.corner;
            for x in [edge.x + half, edge.right() - half] {
                choices.push(Title { at: pt(x, edge.y + 0.8 * LEAST_LETTERS), ..name.clone() });
            }
        }
        let frame = self.outline.frame;
        for y in [frame.y + 0.8 * LEAST_LETTERS, frame.y - 0.7 * LEAST_LETTERS, frame.bottom()] {
            choices.push(self.title(pt(frame.centre().x, y), LEAST_LETTERS));
        }
        choices
    }

    fn title(&self, at: Point, size: f32) -> Title {
        let cluster = self.cluster;
        Title {
            cluster: cluster.id,
            at,
            name: clip(&cluster.name, size, (0.75 * self.outline.frame.w).max(4.0 * size)),
            epoch: cluster.epoch.map_or_default(|epoch| t!("epoch {epoch}", epoch)),
            is_stacked: false,
            status: None,
            hue: cluster.hue,
            size,
        }
    }

    fn has_two_lines(&self) -> bool {
        self.places.title_band > 3.0 * self.places.title_size
    }

    /// The distance between the title and the corner of its outline.
    fn margin(&self) -> Point {
        let Places { title_size: size, title_band, corner, .. } = *self.places;
        let down = (0.6 * title_band).min(1.5 * size);
        pt(if self.has_two_lines() { 1.7 * size } else { size.max(0.6 * corner) }, down)
    }

    /// The upper edge of the outline, as a box without a height. If the camera cuts it off, the edge of the stage takes its place.
    fn upper_edge(&self) -> Rect {
        let frame = self.outline.frame;
        let (left, right) = (frame.x.max(0.0), frame.right().min(self.view.width));
        Rect::new(left, frame.y.max(self.view.covered.top), right - left, 0.0)
    }

    fn holds(&self, area: Rect) -> bool {
        area.corners().iter().all(|corner| inside(&self.outline.points, *corner))
    }

    /// The titles without a status that are inside the outline.
    fn bare_titles(self) -> impl Iterator<Item = Title> {
        let titles = if self.places.is_ring() { self.titles_in_ring() } else { self.titles_in_box() };
        titles.into_iter().filter(move |title| self.holds(title.room()))
    }

    /// An oval has no corner, but the middle of its ring is free. A log can reach into it from above.
    fn titles_in_ring(&self) -> Vec<Title> {
        let mut titles = Vec::new();
        for size in [self.places.title_size, LEAST_LETTERS] {
            for lines in [0.0, -1.0, 1.0, -2.0, 2.0, 3.0, 4.0, 5.0] {
                titles.push(self.title(self.outline.frame.centre().plus(pt(0.0, lines * size)), size));
            }
        }
        titles
    }

    fn titles_in_box(&self) -> Vec<Title> {
        let edge = self.upper_edge();
        let at_the_left = |size: f32, down: f32| {
            let title = self.title(Point::default(), size);
            let wide = title.room().w;
            let left = self.margin().x.min((edge.w - wide) / 2.0);
            Title { at: pt(edge.x + left + wide / 2.0, edge.y + down), ..title }
        };
        let middle = pt(edge.centre().x, edge.y + 1.6 * LEAST_LETTERS);
        vec![
            at_the_left(self.places.title_size, self.margin().y),
            at_the_left(LEAST_LETTERS, self.margin().y),
            at_the_left(LEAST_LETTERS, 0.9 * LEAST_LETTERS),
            Title { is_stacked: true, ..self.title(middle, LEAST_LETTERS) },
        ]
    }

    /// The places for a status inside the outline: below the title, at the right end of its line, or at the lower edge.
    fn statuses(&self, title: &Title, text: &str) -> Vec<Status> {
        let size = status_size(title.size);
        let status = |at: Point, align: Align| Status { text: text.to_owned(), at, align, size };
        let (margin, room) = (self.margin(), title.room());
        let wide = status(title.at, Align::Start).room().w;
        let next_line = room.bottom() + (LINE - 0.6) * title.size;
        let edge = self.upper_edge();
        let at_the_end =
            status(pt(edge.right() - margin.x.min((edge.w - wide) / 2.0), title.at.y), Align::End);
        let below = status(pt(room.x, next_line), Align::Start);
        let at_the_bottom = status(pt(title.at.x, self.outline.frame.bottom() - size), Align::Middle);
        let mut statuses = if self.places.is_ring() {
            vec![status(pt(title.at.x, next_line), Align::Middle)]
        } else if self.has_two_lines() {
            vec![below, at_the_end, at_the_bottom]
        } else {
            vec![at_the_end, below, at_the_bottom]
        };
        let beside_title = Rect { w: room.w + 0.5 * size, ..room };
        statuses.retain(|status| self.holds(status.room()) && !status.room().overlaps(&beside_title));
        statuses
    }
}
