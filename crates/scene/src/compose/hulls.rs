//! Draws the outlines of clusters, and the seams of clusters that will split.

use crate::geometry::{Point, Rect, pt};
use crate::layout::Home;
use crate::motion::Motion;
use crate::scene::{Hull, Mark, Scene, Seam};
use crate::subject::Subject;
use crate::view::{Target, View};

use super::cut::{Division, idle};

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
        let cluster = subject.cluster(id);
        scene.marks.push(Mark::Hull(Hull {
            cluster: id,
            idle: idle(subject, id, &outline, division),
            outline,
            hue: subject.hue(id),
            selected: view.selection == Some(Target::Cluster(id)),
            hovered: view.hover == Some(Target::Cluster(id)),
            sealed: cluster.is_some_and(|cluster| cluster.is_sealed),
        }));
    }
    seams(subject, motion, scene);
}

/// The lines between the future subclusters of each cluster that splits.
fn seams(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let places = motion.seen();
    // First the nodes sort themselves. Only then, the lines appear between them.
    for cluster in subject.clusters.iter().filter(|cluster| motion.is_shaped(cluster.id)) {
        let groups = motion.groups().iter().zip(&places.homes);
        let parts = groups.filter(|(group, _)| group.shell == cluster.id && group.cluster != cluster.id);
        let homes: Vec<&Home> = parts.map(|(_, home)| home).collect();
        let lines: Vec<(Point, Point)> = homes.windows(2).map(|pair| border(pair[0], pair[1])).collect();
        if !lines.is_empty() {
            scene.marks.push(Mark::Seam(Seam {
                cluster: cluster.id,
                lines,
                agreed: !cluster.can_forget_split,
            }));
        }
    }
}

/// The line in the gap between a group and the next one, which is beside it or in the next row.
fn border(one: &Home, next: &Home) -> (Point, Point) {
    let both = one.frame.joined(&next.frame);
    if one.cell.y == next.cell.y {
        let x = f32::midpoint(one.frame.right(), next.frame.x);
        (pt(x, both.y), pt(x, both.bottom()))
    } else {
        let y = f32::midpoint(one.frame.bottom(), next.cell.y);
        (pt(both.x, y), pt(both.right(), y))
    }
}
