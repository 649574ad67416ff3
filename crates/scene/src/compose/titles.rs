//! Writes the title of each cluster, and its status, inside its outline.

use std::iter::once_with;

use recraft_telling::doing::Doing;
use recraft_words::t;

use crate::geometry::{Point, Rect, pt};
use crate::hit::inside;
use crate::layout::{LEAST_LETTERS, Outline, Places, Reach};
use crate::motion::Motion;
use crate::scene::{Align, Mark, Status, Title};
use crate::subject::{Cluster, Subject};
use crate::text::clip;
use crate::view::View;

use super::labels::{Placer, Rank};

/// The distance between the middles of the title and of a status below it, relative to the text size.
const LINE: f32 = 1.25;
/// A cluster with many nodes has its title above one of the first.
const NODES_MAX: usize = 4;

pub(super) fn titles<'a>(subject: &'a Subject, view: &'a View, motion: &'a Motion, placer: &mut Placer<'a>) {
    if !subject.has_titles() && !subject.cue.writes_cluster_name {
        return;
    }
    let places = motion.seen();
    let stage = Rect::new(0.0, 0.0, view.width, view.height);
    let mut titled = Vec::new();
    for (outline, (id, now)) in places.outlines.iter().zip(motion.hulls()) {
        let Some(cluster) = subject.cluster(id) else { continue };
        if titled.contains(&id) || !stage.overlaps(&outline.frame) {
            continue;
        }
        titled.push(id);
        // A title travels with the corner of an outline that changes.
        let now = Rect::around(&now);
        let aside = pt(now.x - outline.frame.x, now.y - outline.frame.y);
        let choices = Heading { cluster, outline, places, view }.choices();
        placer.offer_lazily(Rank::Title, choices.map(move |title| Mark::Title(moved(title, aside))));
    }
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
        // A wide box has a band for its title. Other shapes need more tries.
        let is_wide_box =
            self.outline.ledges.len() == 1 && self.outline.frame.w > 16.0 * self.places.title_size;
        let tries = if is_wide_box { 3 } else { usize::MAX };
        let with_status = self.bare_titles().take(tries).flat_map(move |title| self.with_status(&title));
        with_status.chain(self.bare_titles()).chain(once_with(move || self.last_resorts()).flatten())
    }

    /// This title with each form and place of its status.
    fn with_status(&self, title: &Title) -> Vec<Title> {
        let mut choices = Vec::new();
        for text in self.cluster.doing.as_ref().map(Doing::texts).unwrap_or_default() {
            for status in self.statuses(title, &text) {
                choices.push(Title { status: Some(status), ..title.clone() });
            }
        }
        choices
    }

    /// The outline of one small node has room only for the name, or not even for this.
    fn last_resorts(&self) -> Vec<Title> {
        let mut choices = Vec::new();
        for ledge in self.ledges().take(2) {
            let name = Title { epoch: String::new(), ..self.title(Point::default(), LEAST_LETTERS) };
            let half = name.room().w / 2.0 + 0.3 * self.places.corner;
            for x in [ledge.x + half, ledge.right() - half] {
                choices.push(Title { at: pt(x, ledge.y + 0.8 * LEAST_LETTERS), ..name.clone() });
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
            epoch: cluster.epoch.map(|epoch| t!("epoch {epoch}", epoch)).unwrap_or_default(),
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

    /// The upper edges of the outline. If the camera cuts them off, the edge of the stage takes their place.
    fn ledges(&self) -> impl Iterator<Item = Rect> {
        self.outline.ledges.iter().map(|ledge| {
            let (left, right) = (ledge.x.max(0.0), ledge.right().min(self.view.width));
            Rect::new(left, ledge.y.max(self.view.covered.top), right - left, 0.0)
        })
    }

    fn holds(&self, area: Rect) -> bool {
        area.corners().iter().all(|corner| inside(&self.outline.points, *corner))
    }

    /// The titles without a status that are inside the outline: below a ledge, or else above a node.
    fn bare_titles(self) -> impl Iterator<Item = Title> {
        let groups = [Self::large_titles, Self::small_titles];
        groups.into_iter().flat_map(move |group| group(&self)).filter(move |title| self.holds(title.room()))
    }

    fn large_titles(&self) -> Vec<Title> {
        if self.outline.ledges.is_empty() {
            // An oval has no corner, but the middle of its ring is free.
            return vec![self.title(self.outline.frame.centre(), self.places.title_size)];
        }
        self.below_ledges(self.places.title_size, self.margin().y)
    }

    fn below_ledges(&self, size: f32, down: f32) -> Vec<Title> {
        let title = self.title(Point::default(), size);
        let wide = title.room().w;
        let below = |ledge: Rect| {
            let left = self.margin().x.min((ledge.w - wide) / 2.0);
            Title { at: pt(ledge.x + left + wide / 2.0, ledge.y + down), ..title.clone() }
        };
        self.ledges().map(below).collect()
    }

    fn small_titles(&self) -> Vec<Title> {
        let mut titles = self.below_ledges(LEAST_LETTERS, self.margin().y);
        titles.extend(self.below_ledges(LEAST_LETTERS, 0.9 * LEAST_LETTERS));
        let own = self.places.spots.iter().filter(|spot| inside(&self.outline.points, spot.at));
        for spot in own.take(NODES_MAX) {
            // The higher place leaves a line for the status.
            for lines in [0.7 + LINE, 0.7] {
                let above = pt(0.0, Reach::FULL.up * spot.radius + lines * LEAST_LETTERS);
                titles.push(self.title(spot.at.minus(above), LEAST_LETTERS));
            }
        }
        for ledge in self.ledges().take(2) {
            let at = pt(ledge.centre().x, ledge.y + 1.6 * LEAST_LETTERS);
            titles.push(Title { is_stacked: true, ..self.title(at, LEAST_LETTERS) });
        }
        titles
    }

    /// The places for a status inside the outline: below the title, at the right end of its line, or at the lower edge.
    fn statuses(&self, title: &Title, text: &str) -> Vec<Status> {
        let size = (0.86 * title.size).max(LEAST_LETTERS + 1.0).min(title.size);
        let status = |at: Point, align: Align| Status { text: text.to_owned(), at, align, size };
        let (margin, room) = (self.margin(), title.room());
        let wide = status(title.at, Align::Start).room().w;
        let at_the_end = |ledge: Rect| {
            status(pt(ledge.right() - margin.x.min((ledge.w - wide) / 2.0), title.at.y), Align::End)
        };
        let is_above = |ledge: &Rect| (0.0..=margin.y + 1.0).contains(&(title.at.y - ledge.y));
        let mut statuses: Vec<Status> = self.ledges().filter(is_above).map(at_the_end).collect();
        let below = status(pt(room.x, room.bottom() + (LINE - 0.6) * title.size), Align::Start);
        statuses.insert(if self.has_two_lines() { 0 } else { statuses.len() }, below);
        statuses.push(status(pt(title.at.x, self.outline.frame.bottom() - size), Align::Middle));
        let beside_title = Rect { w: room.w + 0.5 * size, ..room };
        statuses.retain(|status| self.holds(status.room()) && !status.room().overlaps(&beside_title));
        statuses
    }
}
