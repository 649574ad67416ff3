//! Writes below each cluster what it waits for, and which nodes have answered. A figure needs this, because it has no
//! page around it that says this. Votes are counted only by the ballots.

use recraft_protocol::types::ClusterId;

use crate::geometry::{Point, Rect, pt};
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Align, Mark, Pip, Pips, Words};
use crate::subject::Subject;
use crate::text::{width, wrap};
use crate::view::View;
use recraft_explain::waiting::{Awaited, Tally, Waiting};

use super::labels::{Placer, Rank};

pub(super) fn captions(subject: &Subject, view: &View, motion: &Motion, placer: &mut Placer) {
    if !view.captions {
        return;
    }
    // Groups that are still in the same cluster have one caption.
    let mut rooms: Vec<(ClusterId, Rect)> = Vec::new();
    for (group, home) in subject.groups.iter().zip(&motion.seen().homes) {
        let cluster = group.nodes.shell;
        let frame = home.frame;
        let room = Rect::new(home.cell.x.min(frame.x), frame.y, home.cell.w.max(frame.w), frame.h);
        let are_bands = motion.seen().has_regions;
        match rooms.last_mut().filter(|(last, before)| *last == cluster && (are_bands || before.y == room.y))
        {
            Some((_, before)) => *before = before.joined(&room),
            None => rooms.push((cluster, room)),
        }
    }
    for (cluster, room) in rooms {
        if let Some(waiting) = subject.cluster(cluster).and_then(|cluster| cluster.waiting.as_ref()) {
            let caption = below(subject, cluster, room, waiting, motion.seen().word_size, view.width);
            placer.offer_groups(Rank::Reserved, [caption]);
        }
    }
}

/// The text and the dots of a caption. They are in one line if there is enough room.
fn below(
    subject: &Subject,
    cluster: ClusterId,
    hull: Rect,
    Waiting { text, tallies, awaited }: &Waiting,
    size: f32,
    stage_width: f32,
) -> Vec<Mark> {
    let tallies: &[Tally] = match awaited {
        Awaited::Votes => return Vec::new(),
        Awaited::LostElection => &[],
        Awaited::Other => tallies,
    };
    let room = hull.w.min(stage_width) - 8.0;
    let mut y = hull.bottom() + 1.1 * size;
    let (radius, row) = row_of(tallies, size, room);
    let lines = wrap(text, size, room, if row > 0.0 { 1 } else { 2 });
    let widest = lines.iter().map(|line| width(line, size)).fold(0.0, f32::max);
    let beside = row > 0.0 && row + widest + 2.0 * size <= room;
    let total = if beside { row + size + widest } else { row.max(widest) };
    let half = total / 2.0 + 4.0;
    let middle =
        hull.centre().x.clamp(half.min(stage_width / 2.0), (stage_width - half).max(stage_width / 2.0));
    let from = middle - if beside { total } else { row } / 2.0;
    let mut marks = Vec::new();
    if row > 0.0 {
        marks.push(Mark::Pips(pips(subject, cluster, tallies, pt(from, y), radius)));
    }
    let (x, align) = if beside { (from + row + size, Align::Start) } else { (middle, Align::Middle) };
    if row > 0.0 && !beside {
        y += radius + size * 1.1;
    }
    for text in lines {
        let words = Words::new(text, pt(x, y), size, Ink::Text);
        marks.push(Mark::Words(Words { align, about: Some(cluster), ..words }));
        y += size * 1.3;
    }
    marks
}

const PIP_PITCH: f32 = 2.5;
const SMALLEST_PIP: f32 = 2.2;

fn row_width(tallies: &[Tally], radius: f32) -> f32 {
    let pips: usize = tallies.iter().map(|tally| tally.of.len()).sum();
    (pips as f32 * PIP_PITCH + (tallies.len() as f32 - 1.0).max(0.0) * 1.6) * radius
}

/// The size of the dots, and the width of their row. If there are many, they are smaller. If they
/// would be too small to see, they are left out.
fn row_of(tallies: &[Tally], size: f32, room: f32) -> (f32, f32) {
    let wished = (size * 0.78).min(room / 26.0);
    let radius = (wished * room / row_width(tallies, wished).max(1.0)).min(wished);
    if radius < SMALLEST_PIP { (wished, 0.0) } else { (radius, row_width(tallies, radius)) }
}

/// The nodes of each majority that is needed. Those that have answered come first, and a bar marks how many
/// are needed.
fn pips(subject: &Subject, cluster: ClusterId, tallies: &[Tally], from: Point, radius: f32) -> Pips {
    let names = subject.names.written();
    let mut row = Pips { cluster, pips: Vec::new(), bars: Vec::new(), radius };
    let mut x = from.x + radius * PIP_PITCH / 2.0;
    for tally in tallies {
        let missing = tally.of.without(&tally.have);
        for (place, node) in tally.have.iter().chain(missing.iter()).enumerate() {
            let given = tally.have.contains(node);
            let hue = subject.hue(subject.node(node).and_then(|node| node.cluster).unwrap_or(cluster));
            row.pips.push(Pip { node, is_named: names.contains_key(&node), at: pt(x, from.y), given, hue });
            if place + 1 == tally.need {
                row.bars.push(pt(x + radius * PIP_PITCH / 2.0, from.y));
            }
            x += radius * PIP_PITCH;
        }
        x += radius * 1.6;
    }
    row
}
