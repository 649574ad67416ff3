//! Draws the hulls of clusters, and the seams of clusters that will split.

use recraft_protocol::types::ClusterId;

use crate::contour::Contour;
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
    for (id, contour) in connected(subject, motion) {
        let outline = contour.outline();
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
            gathering: cluster.is_some_and(|cluster| cluster.is_gathering),
        }));
    }
    seams(subject, motion, scene);
}

/// The hulls, each with the cluster in which most of its nodes are. Neighbours that touch and belong to the same
/// cluster are one hull.
fn connected(subject: &Subject, motion: &Motion) -> Vec<(ClusterId, Contour)> {
    let mut all: Vec<(ClusterId, Contour)> = Vec::new();
    for group in subject.groups(motion.have_parted()) {
        let own = group.resident;
        for (_, contour) in motion.hulls().filter(|(id, _)| *id == group.nodes.cluster) {
            match all.last_mut().filter(|(last, before)| *last == own && touch(&before.frame, &contour.frame))
            {
                Some((_, before)) => {
                    let [lower_right, _, _, upper_right] = contour.round;
                    let [_, lower_left, upper_left, _] = before.round;
                    before.frame = before.frame.joined(&contour.frame);
                    before.round = [lower_right, lower_left, upper_left, upper_right];
                }
                None => all.push((own, contour)),
            }
        }
    }
    all
}

/// Whether the second box begins where the first one ends.
fn touch(left: &Rect, right: &Rect) -> bool {
    (left.right() - right.x).abs() < 0.5 && (left.y - right.y).abs() < 0.5 && (left.h - right.h).abs() < 0.5
}

/// The seams of all clusters that split. They are between groups with a common outline.
fn seams(subject: &Subject, motion: &Motion, scene: &mut Scene) {
    let mut seams: Vec<Seam> = Vec::new();
    // First the nodes sort themselves. Only then, the lines appear between them.
    let has_arrived = |home: &&Home| {
        let frame = home.contour.frame;
        motion.hulls().filter(|(id, _)| *id == home.cluster).all(|(_, now)| {
            (now.frame.x - frame.x).abs() < 1.0 && (now.frame.right() - frame.right()).abs() < 1.0
        })
    };
    let parts = motion.seen().homes.iter().filter(|home| home.shell != home.cluster);
    for home in parts.filter(has_arrived) {
        let lines = border(home);
        match seams.iter_mut().find(|seam| seam.cluster == home.shell) {
            Some(seam) => seam.lines.extend(lines),
            None => {
                let agreed = !subject.cluster(home.shell).is_some_and(|old| old.can_forget_split);
                seams.push(Seam { cluster: home.shell, lines: lines.collect(), agreed });
            }
        }
    }
    scene.marks.extend(seams.into_iter().filter(|seam| !seam.lines.is_empty()).map(Mark::Seam));
}

/// The lines at the right and at the bottom of a hull, if it touches another one there.
fn border(home: &Home) -> impl Iterator<Item = (Point, Point)> {
    let frame = home.contour.frame;
    let right = (pt(frame.right(), frame.y), pt(frame.right(), frame.bottom()));
    let bottom = (pt(frame.x, frame.bottom()), pt(frame.right(), frame.bottom()));
    [(home.joins.right, right), (home.joins.down, bottom)]
        .into_iter()
        .filter(|(joins, _)| *joins)
        .map(|one| one.1)
}
