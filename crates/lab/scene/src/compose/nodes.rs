//! Draws nodes, with the data that they have.

use recraft_explain::words::lists::time_in_brief;
use recraft_i18n::t;
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, Epoch, EpochTerm};

use crate::geometry::Rect;
use crate::layout::LEAST_LETTERS;
use crate::motion::Motion;
use crate::palette::Theme;
use crate::scene::{Badge, Face, Mark, NodeMark, Scene};
use crate::short_names::ShortNames;
use crate::subject::{Node, Role, Subject};
use crate::thing::Presence;
use crate::view::{Target, View};

/// Below this radius, a node has room for its term or for its data, but not for both.
const LEAST_WITH_TERM_AND_DATA: f32 = 34.0;

/// The badges of terms that this picture has written. Nearly all nodes of a cluster have the same one.
type TermBadges = Table<(Option<ClusterId>, Epoch, Option<u64>), Badge>;

pub(super) fn nodes(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    // A spare node is smaller than a member, so each size has its own forms of the names.
    let mut names_by_room: Table<u32, ShortNames> = Table::new();
    let mut terms = TermBadges::new();
    for node in &subject.nodes {
        let Some((at, radius)) = motion.at(node.id) else { continue };
        if !scene.frame().overlaps(&Rect::square(at, 2.5 * radius)) {
            continue;
        }
        let name_radius = motion.seen().name_radius.map_or(radius, |least| least.min(radius));
        let room = (NodeMark::NAME_ROOM * name_radius).floor();
        let names = names_by_room.or_insert_with(room as u32, || short_names(subject, room));
        let mut without_quorum = subject.clusters.iter().flat_map(|cluster| &cluster.without_quorum);
        let is_selected = node.is_in_focus || view.selection == Some(Target::Node(node.id));
        let steps_back = scene.light.node_steps_back(node.id);
        let shows_term = view.terms || is_selected || (subject.cue.shows(SymbolKind::Terms) && !steps_back);
        let keeps_term = view.shows_protocol
            && subject.board.is_none()
            && !matches!(node.role, Role::Down | Role::Spare)
            && radius >= NodeMark::LEAST_WITH_TERM;
        let has_data = !keeps_term || radius >= LEAST_WITH_TERM_AND_DATA;
        // On the board, the row has the term.
        let badge = if subject.board.is_some() {
            Badge::default()
        } else if keeps_term {
            let value = if has_data { value_in_words(view, node) } else { String::new() };
            status(node).unwrap_or_else(|| Badge { full: value, brief: String::new() })
        } else {
            badge(subject, view, node, shows_term, &mut terms)
        };
        scene.marks.push(Mark::Node(NodeMark {
            is_large: view.large,
            id: node.id,
            name: names.get(node.id).unwrap_or_else(|| node.name.clone()),
            name_size: None,
            below: badge.full,
            brief: badge.brief,
            needs_term: !keeps_term && (node.has_lease || (view.terms && node.role != Role::Spare)),
            term: keeps_term.then(|| term_badge(subject, node, &mut terms)),
            things: if has_data { node.things.clone() } else { Vec::new() },
            more: if steps_back || !has_data { 0 } else { node.more_things },
            at,
            radius,
            face: face(node.role, if shows_term { node.term } else { None }, motion.crowned(node.id)),
            is_learner: node.is_learner,
            hue: subject.hue(node.cluster.or(node.member_of).unwrap_or(ClusterId(0))),
            idle: without_quorum.any(|side| side.contains(node.id)),
            ring: timer(subject, node),
            parts: node.parts.iter().map(|&(cluster, has_data)| (subject.hue(cluster), has_data)).collect(),
            pulling: node.is_pulling,
            paused: node.is_paused,
            stopped: node.is_stopped,
            selected: is_selected,
            hovered: view.hover == Some(Target::Node(node.id)),
            alarmed: node.is_alarmed,
        }));
    }
}

fn short_names(subject: &Subject, room: f32) -> ShortNames {
    let has_own_names = || subject.nodes.iter().any(|node| node.name != node.id.to_string());
    if subject.names.written().is_empty() && has_own_names() {
        ShortNames::fitting_in_log(room, LEAST_LETTERS, &subject.nodes)
    } else {
        ShortNames::fitting(room, LEAST_LETTERS, subject.names)
    }
}

/// A timer that is on hold has no ring, unless the caption is about timers.
fn timer(subject: &Subject, node: &Node) -> Option<f32> {
    if !subject.cue.shows(SymbolKind::Timers) {
        return None;
    }
    let is_explained = subject.cue.names(Shown::Kind(SymbolKind::Timers)) && node.role == Role::Follower;
    if node.timer.is_none() && is_explained {
        return Some(1.0);
    }
    node.timer
}

fn badge(subject: &Subject, view: &View, node: &Node, shows_term: bool, terms: &mut TermBadges) -> Badge {
    if !view.terms {
        if let Some(status) = status(node) {
            return status;
        }
        let has_term_beside_data = shows_term && !node.things.is_empty() && stands_out(subject, node);
        if !node.things.is_empty() && !has_term_beside_data {
            return Badge { full: value_in_words(view, node), brief: String::new() };
        }
    }
    match node.role {
        Role::Spare if node.member_of.is_some() => {
            // A node that was removed and is added again still has its log.
            let has_entries = node.log.as_ref().is_some_and(|log| log.last > 0);
            let text = if has_entries { t!("joining") } else { t!("no data") };
            Badge { full: text.to_owned(), brief: String::new() }
        }
        Role::Down | Role::Spare => Badge::default(),
        _ if shows_term => term_badge(subject, node, terms),
        _ => Badge::default(),
    }
}

/// The words for a learner, and for a leader with a lease.
fn status(node: &Node) -> Option<Badge> {
    if node.role == Role::Learner {
        return Some(Badge { full: t!("learner").to_owned(), brief: String::new() });
    }
    node.has_lease.then(|| Badge { full: t!("has a lease").to_owned(), brief: t!("lease").to_owned() })
}

fn term_badge(subject: &Subject, node: &Node, terms: &mut TermBadges) -> Badge {
    terms.or_insert_with((node.cluster, node.epoch, node.term), || term(subject, node)).clone()
}

/// The word below a node's only thing. With high contrast, the reader may not see the colour of a fruit.
fn value_in_words(view: &View, node: &Node) -> String {
    let [thing] = &node.things[..] else { return String::new() };
    let has_high_contrast = matches!(view.theme, Theme::LightContrast | Theme::DarkContrast);
    match thing.presence {
        Presence::Gone => t!("none").to_owned(),
        Presence::Kept | Presence::Open | Presence::Saved if has_high_contrast && !thing.is_written() => {
            thing.value.clone()
        }
        _ => String::new(),
    }
}

fn term(subject: &Subject, node: &Node) -> Badge {
    let Some(term) = node.term else { return Badge { full: t!("term ?").to_owned(), brief: String::new() } };
    let epoch = node.epoch;
    // The title of a cluster tells its epoch. If it cannot, the node does.
    let is_epoch_told = node.cluster.is_some_and(|cluster| subject.epoch(cluster).is_some());
    if epoch > 0 && !is_epoch_told {
        return Badge {
            full: t!("epoch {epoch}, term {term}", epoch, term),
            brief: time_in_brief(EpochTerm::new(epoch, term as u32)),
        };
    }
    Badge { full: t!("term {term}", term), brief: t!("T{term}", term) }
}

/// Whether a node shows its term beside its data: it differs from the term of the only leader, or there is no only
/// leader.
fn stands_out(subject: &Subject, node: &Node) -> bool {
    let leads = |other: &&Node| other.role == Role::Leader && other.cluster == node.cluster;
    let mut leaders = subject.nodes.iter().filter(leads);
    match (leaders.next(), leaders.next()) {
        (Some(leader), None) => leader.epoch != node.epoch || leader.term != node.term,
        _ => true,
    }
}

/// `crowned` says how far the crown of a leader has appeared.
pub(super) const fn face(role: Role, term: Option<u64>, crowned: f32) -> Face {
    match role {
        Role::Follower | Role::Learner => Face::Follower,
        Role::Candidate { is_pre_vote: true } => Face::PreCandidate,
        Role::Candidate { .. } => Face::Candidate,
        Role::Leader => Face::Leader { crowned, term },
        Role::Spare | Role::NotMember | Role::Unknown => Face::Spare,
        Role::Down => Face::Down,
    }
}
