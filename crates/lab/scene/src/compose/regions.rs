//! Draws the regions as columns with their names, and names the disks that are slower or faster than the others.

use recraft_explain::words::environment::span;
use recraft_i18n::t;
use recraft_protocol::types::NodeSet;
use recraft_sim::environment::{Environment, Region, Site};

use crate::geometry::{Rect, pt};
use crate::layout::Reach;
use crate::layout::regions::{self, FOOT};
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Mark, Scene, Words};
use crate::subject::{Role, Subject};
use crate::text::{clip, width};

use super::labels::{Placer, Rank};

/// The distance between two columns.
const APART: f32 = 8.0;

fn is_down(subject: &Subject, nodes: &NodeSet) -> bool {
    !nodes.is_empty()
        && nodes.iter().all(|node| subject.node(node).is_none_or(|node| node.role == Role::Down))
}

/// The frame of each region.
fn frames<'a>(around: &'a Environment, motion: &Motion) -> impl Iterator<Item = (&'a Region, Rect)> {
    let places = motion.seen();
    let count = regions::of(around, motion.groups()).len();
    let all = places.homes.iter().map(|home| Rect {
        y: home.cell.y + places.head.total(),
        h: home.cell.h - places.head.total(),
        ..home.cell
    });
    let all = all.reduce(|one, other| one.joined(&other)).unwrap_or_default();
    let all = Rect { y: all.y - 4.0, h: all.h + 4.0 + FOOT * places.word_size, ..all };
    around.regions.iter().enumerate().map(move |(place, region)| {
        let frame = regions::column(all, place, count);
        (region, Rect { x: frame.x + APART / 2.0, w: (frame.w - APART).max(0.0), ..frame })
    })
}

/// The outlines. They are behind the nodes.
pub(super) fn columns(subject: &Subject, motion: &Motion) -> Vec<Mark> {
    let Some(around) = shown_regions(subject, motion) else { return Vec::new() };
    frames(around, motion)
        .map(|(region, frame)| Mark::Region(frame, is_down(subject, &region.nodes)))
        .collect()
}

/// How long a message takes to each other region, if that was set.
fn distances(around: &Environment, region: &Region) -> Vec<String> {
    let site = |region: &Region| Site::Region(region.name.clone());
    let to = |other: &Region| {
        let latency = around.link(&site(region), &site(other)).or(around.between_regions).latency?;
        Some((other.name.clone(), span(latency)))
    };
    let all: Vec<(String, String)> =
        around.regions.iter().filter(|other| other.name != region.name).filter_map(to).collect();
    match &all[..] {
        [] => Vec::new(),
        [(_, time), rest @ ..]
            if all.len() + 1 == around.regions.len() && rest.iter().all(|other| other.1 == *time) =>
        {
            vec![t!("{time} to the others", time), time.clone()]
        }
        _ => vec![all.iter().map(|(name, time)| format!("→ {name} {time}")).collect::<Vec<_>>().join("  ")],
    }
}

/// Writes the time of a write at each node whose disk differs: below its log, or else above it. Beside the node, the time
/// would seem to be that of a link.
pub(super) fn disks(subject: &Subject, motion: &Motion, scene: &Scene, placer: &mut Placer) {
    let Some(around) = subject.environment else { return };
    let size = motion.seen().word_size;
    for (&node, write) in around.disks.iter() {
        let Some((at, radius)) = motion.at(node) else { continue };
        let is_own_log = |mark: &&Mark| matches!(mark, Mark::Strip(strip) if strip.node == node);
        let log = scene.marks.iter().find(is_own_log).and_then(Mark::node_area);
        let bottom = log.map_or(at.y + 1.6 * radius, |log| log.bottom());
        let top = at.y - Reach::FULL.up * radius;
        let text = t!("disk: {time}", time = span(*write));
        let words = |y| Words { ground: true, ..Words::new(&text, pt(at.x, y), size, Ink::Text) };
        placer.offer(Rank::Setting, [bottom + 0.7 * size, top - 0.8 * size].map(words).map(Mark::Words));
    }
}

/// The name of a region in this width. Zones such as `ap-southeast-1a` differ at their ends, so they lose their first parts.
/// If several of `all` names have the same ending, it cannot tell them apart, and the beginning stays.
fn short_name(name: &str, all: &[&str], size: f32, room: f32) -> String {
    if width(name, size) <= room {
        return name.to_owned();
    }
    for (hyphen, _) in name.match_indices('-') {
        let ending = &name[hyphen..];
        let is_shared = all.iter().any(|&other| other != name && other.ends_with(ending));
        let short = format!("…{}", &ending[1..]);
        if !is_shared && width(&short, size) <= room {
            return short;
        }
    }
    clip(name, size, room)
}

pub(super) fn names(subject: &Subject, motion: &Motion, placer: &mut Placer) {
    let Some(around) = subject.environment else { return };
    if around.regions.is_empty() {
        return;
    }
    let size = motion.seen().word_size;
    let all: Vec<&str> = around.regions.iter().map(|region| region.name.as_str()).collect();
    for (region, frame) in frames(around, motion) {
        let name = &region.name;
        let is_down = is_down(subject, &region.nodes);
        let room = frame.w - 6.0;
        let full = if is_down {
            t!("{name} is down", name)
        } else if around.clients.as_ref() == Some(name) {
            t!("{name}, with the clients", name)
        } else {
            name.clone()
        };
        let title = if 1.1 * width(&full, size) <= room { full } else { short_name(name, &all, size, room) };
        let at = |lines: f32| pt(frame.centre().x, frame.bottom() - lines * size);
        let title = Words::new(title, at(2.1), size, if is_down { Ink::Alarm } else { Ink::Text });
        placer.offer(Rank::Reserved, [Mark::Words(Words { bold: true, ..title })]);
        let fitting = distances(around, region).into_iter().filter(|text| width(text, size) <= room);
        placer.offer(
            Rank::Reserved,
            fitting.map(|text| Mark::Words(Words::new(text, at(0.85), size, Ink::Muted))),
        );
    }
}

/// The regions and disks, if the nodes stand in their regions.
const fn shown_regions<'a>(subject: &Subject<'a>, motion: &Motion) -> Option<&'a Environment> {
    if motion.seen().has_regions { subject.environment } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_zone_keeps_the_end_of_its_name() {
        let all = ["ap-southeast-1a", "ap-southeast-1b"];
        for form in ["ap-southeast-1a", "…southeast-1a", "…1a"] {
            assert_eq!(short_name(all[0], &all, 13.0, width(form, 13.0)), form);
        }
    }

    #[test]
    fn regions_with_the_same_ending_keep_their_beginnings() {
        let all = ["us-west-1", "eu-west-1"];
        for name in all {
            let short = short_name(name, &all, 13.0, width("…west-1", 13.0));
            assert!(short.starts_with(&name[..3]) && short.ends_with('…'), "{short}");
        }
    }
}
