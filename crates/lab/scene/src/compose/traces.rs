//! Draws the gesture of the user: a cut, a link to cut, or a dragged node, client or message. A text says what will
//! happen when they release it.

use recraft_explain::words::placement;
use recraft_i18n::t;
use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_sim::client::is_of_load;
use recraft_sim::placement::Clients;

use crate::cutting::Landing;
use crate::geometry::{Point, pt};
use crate::hand::{Pull, pulled};
use crate::hit::{cluster_at, hit, snipped};
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Mark, Scene, Trace, Words};
use crate::subject::Subject;
use crate::view::{Grip, Target, View};
use recraft_explain::words::lists::duration;

pub(super) fn traces(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    let (text, at) = match view.grip {
        Grip::Free | Grip::Camera | Grip::Border(..) => return,
        Grip::Title(cluster, at) => (merge(cluster, at, scene), at),
        Grip::Node(node, at) => (node_text(subject, motion, node, at, scene), at),
        Grip::Client(client, at) => (client_text(subject, motion, client, at, scene), at),
        Grip::Line(from, to)
            if view.has_headline
                && let Some(ends) = snipped(scene, from, to) =>
        {
            scene.marks.push(Mark::Trace(Trace::Line { whole: (from, to), drawn: (from, to) }));
            (both_ways(subject, ends), to)
        }
        Grip::Line(from, to) => (line(subject, motion, from, to, scene), to),
        Grip::Link(from, to) => (link(subject, view, motion, from, to, scene), to),
        Grip::Flight(flight, at) => {
            let message = subject.messages.iter().find(|message| message.id == flight);
            let way_us = message.and_then(|message| message.way_us).unwrap_or(0);
            (flight_text(pulled(scene, flight, at), way_us), at)
        }
    };
    if !text.is_empty() {
        say(text, at, motion.seen().word_size, scene);
    }
}

/// Writes the text above the pointer, where it does not cover anything.
fn say(text: String, at: Point, size: f32, scene: &mut Scene) {
    let half = crate::text::width(&text, size) / 2.0 + 6.0;
    let x = at.x.clamp(half.min(scene.width / 2.0), (scene.width - half).max(scene.width / 2.0));
    let above = scene.unit.max(20.0) * 1.3 + size;
    let y = if at.y > above + size { at.y - above } else { at.y + above };
    let words = Words::new(text, pt(x, y), size, Ink::Text);
    scene.marks.push(Mark::Words(Words { bold: true, ground: true, ..words }));
}

/// Marks the cluster under the pointer, with which the dragged cluster would merge.
fn merge(dragged: ClusterId, at: Point, scene: &mut Scene) -> String {
    let Some(other) = cluster_at(scene, at).filter(|other| *other != dragged) else {
        return t!("merge {cluster} with which cluster?", cluster = dragged);
    };
    for mark in &mut scene.marks {
        if let Mark::Hull(hull) = mark {
            hull.hovered |= hull.cluster == other || hull.cluster == dragged;
        }
    }
    t!("merge {cluster} and {other}", cluster = dragged, other)
}

fn node_text(subject: &Subject, motion: &Motion, node: NodeId, at: Point, scene: &mut Scene) -> String {
    let (Some(home), Some((_, radius))) = (motion.home_of(node), motion.at(node)) else {
        return String::new();
    };
    scene.marks.push(Mark::Trace(Trace::Gap { at: home, radius }));
    match motion.dropped(subject.partition, node, at) {
        (Landing::With(other), Some(_)) => t!(
            "put {node} on {other}\u{2019}s side",
            node = subject.names.of(node),
            other = subject.names.of(other)
        ),
        (Landing::Alone, Some(_)) => t!("isolate {node}", node = subject.names.of(node)),
        (Landing::With(other), None) => t!(
            "{node} can already reach {other}",
            node = subject.names.of(node),
            other = subject.names.of(other)
        ),
        (Landing::Alone, None) => t!("{node} is already isolated", node = subject.names.of(node)),
        (Landing::Back, _) => String::new(),
    }
}

fn client_text(subject: &Subject, motion: &Motion, client: ClientId, at: Point, scene: &mut Scene) -> String {
    if let Some(from) = motion.client_at(client, None) {
        scene.marks.push(Mark::Trace(Trace::Link { from, to: at }));
    }
    let Some(node) = motion.dropped_client(client, at) else { return String::new() };
    let is_alone = !is_of_load(client) || subject.clients.iter().any(|own| own.id == client);
    placement::command(if is_alone { Clients::One(client) } else { Clients::Load }, Some(node), subject.names)
}

fn line(subject: &Subject, motion: &Motion, from: Point, to: Point, scene: &mut Scene) -> String {
    // The whole line goes from one edge of the stage to the other.
    let along = to.minus(from).direction().times(scene.width + scene.height);
    let whole = (from.minus(along), from.plus(along));
    scene.marks.push(Mark::Trace(Trace::Line { whole, drawn: (from, to) }));
    match motion.divided(subject.partition, (from, to)) {
        Some(parts) if parts.len() <= 4 => {
            let counts: Vec<String> = parts.iter().map(|part| part.len().to_string()).collect();
            t!("cut: {sizes}", sizes = counts.join(" | "))
        }
        Some(parts) => t!("cut into {count}", count = parts.len()),
        None => t!("all on one side").to_owned(),
    }
}

fn link(
    subject: &Subject,
    view: &View,
    motion: &Motion,
    from: NodeId,
    to: Point,
    scene: &mut Scene,
) -> String {
    let Some((start, radius)) = motion.at(from) else { return String::new() };
    let start = start.plus(to.minus(start).direction().times(1.3 * radius));
    scene.marks.push(Mark::Trace(Trace::Link { from: start, to }));
    match hit(scene, to.x, to.y) {
        Some(Target::Node(node)) if node != from && view.has_headline => both_ways(subject, (from, node)),
        Some(Target::Node(node)) if node != from => {
            let cut = subject.cut_links.contains(&(from, node));
            if cut {
                t!("restore {from} → {node}", from = subject.names.of(from), node = subject.names.of(node))
            } else {
                t!("cut {from} \u{2192} {node}", from = subject.names.of(from), node = subject.names.of(node))
            }
        }
        _ => t!("to which node?").to_owned(),
    }
}

fn both_ways(subject: &Subject, (one, other): (NodeId, NodeId)) -> String {
    let is_cut = subject.cut_links.contains(&(one, other)) && subject.cut_links.contains(&(other, one));
    let [one, other] = [one, other].map(|node| subject.names.of(node));
    if is_cut { t!("restore {one} ↔ {other}", one, other) } else { t!("cut {one} ↔ {other}", one, other) }
}

fn flight_text(pull: Pull, way_us: u64) -> String {
    match pull {
        Pull::Nothing => String::new(),
        Pull::Drop => t!("drop it").to_owned(),
        Pull::Arrive => t!("deliver it now").to_owned(),
        Pull::Delay(share) => {
            t!("delay it by {duration}", duration = duration((way_us as f32 * share) as u64))
        }
    }
}
