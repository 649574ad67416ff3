//! Draws the outlines of clusters, and the seams of clusters that will split.

use crate::contour::sides;
use crate::geometry::{Point, Rect, pt};
use crate::layout::Home;
use crate::motion::Motion;
use crate::scene::{Hull, Mark, Scene, Seam};
use crate::subject::{Group, Subject};
use crate::view::{Target, View};

use super::cut::{Division, between_words, idle};
use super::parting::Line;

pub(super) fn hulls(
    subject: &Subject,
    view: &View,
    motion: &Motion,
    division: Option<&Division>,
    scene: &mut Scene,
) {
    for (id, outline) in motion.hulls() {
        if !scene.frame().overlaps(&Rect::around(&outline)) {
            continue;
        }
        scene.marks.push(Mark::Hull(Hull {
            cluster: id,
            idle: idle(subject, id, &outline, division),
            outline,
            is_unknown: subject.is_unknown(id),
            hue: subject.hue(id),
            selected: view.selection == Some(Target::Cluster(id)),
            hovered: view.hover == Some(Target::Cluster(id)),
        }));
    }
}

/// The lines between the future subclusters of each cluster that splits.
pub(super) fn seams(subject: &Subject, motion: &Motion, scene: &Scene) -> Vec<Mark> {
    let mut seams = Vec::new();
    let places = motion.seen();
    // First the nodes sort themselves. Only then, the lines appear between them.
    for cluster in subject.clusters.iter().filter(|cluster| motion.is_shaped(cluster.id)) {
        let Some(outline) = places.outline(cluster.id) else { continue };
        let is_part = |group: &Group| group.nodes.shell == cluster.id;
        let mut lines = Vec::new();
        for (groups, homes) in subject.groups.windows(2).zip(places.homes.windows(2)) {
            if groups.iter().all(is_part) {
                lines.extend(across(border(&homes[0], &homes[1]), &outline.points));
            }
        }
        if !lines.is_empty() {
            seams.push(Mark::Seam(Seam {
                cluster: cluster.id,
                lines: between_words(lines, 0.0, scene),
                agreed: !cluster.can_forget_split,
            }));
        }
    }
    seams
}

/// The part of a level or upright line from its first to its last crossing with an outline.
fn across((from, to): Line, outline: &[Point]) -> Option<Line> {
    let offset = |at: Point| at.minus(from).dot(to.minus(from).left());
    let mut crossings = Vec::new();
    for (one, next) in sides(outline) {
        let (here, there) = (offset(one), offset(next));
        if (here < 0.0) != (there < 0.0) {
            crossings.push(one.towards(next, here / (here - there)));
        }
    }
    if crossings.is_empty() {
        return None;
    }
    let [first, _, last, _] = Rect::around(&crossings).corners();
    Some((first, last))
}

/// The line in the gap between a group and the next one, which is beside it or in the next row.
fn border(one: &Home, next: &Home) -> Line {
    let both = one.frame.joined(&next.frame);
    if one.cell.y == next.cell.y {
        let x = f32::midpoint(one.frame.right(), next.frame.x);
        (pt(x, both.y), pt(x, both.bottom()))
    } else {
        let y = f32::midpoint(one.frame.bottom(), next.cell.y);
        (pt(both.x, y), pt(both.right(), y))
    }
}
