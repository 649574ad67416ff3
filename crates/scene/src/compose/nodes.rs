//! Draws nodes, with the data that they have.

use recraft_protocol::types::{ClusterId, EpochTerm, NodeSet};
use recraft_telling::words::lists::time_in_brief;
use recraft_words::t;

use crate::geometry::Rect;
use crate::motion::Motion;
use crate::scene::{Face, Mark, NodeMark, Scene};
use crate::subject::{Node, Role, Subject};
use crate::view::{Target, View};

/// The text at the bottom of a node.
#[derive(Default)]
struct Badge {
    full: String,
    /// For a node that is too small for the full text.
    brief: String,
}

pub(super) fn nodes(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    let groups = subject.groups(motion.have_parted());
    let residents: Vec<(NodeSet, ClusterId)> =
        groups.iter().map(|group| (group.nodes.nodes().collect(), group.resident)).collect();
    for node in &subject.nodes {
        let Some((at, radius)) = motion.at(node.id) else { continue };
        if !scene.frame().overlaps(&Rect::square(at, 2.5 * radius)) {
            continue;
        }
        // Most nodes of its group are in this cluster.
        let home = residents.iter().find(|(nodes, _)| nodes.contains(node.id)).map(|(_, cluster)| *cluster);
        let epoch = home.and_then(|home| subject.epoch(home));
        let mut without_quorum = subject.clusters.iter().flat_map(|cluster| &cluster.without_quorum);
        let badge = badge(subject, view, node);
        scene.marks.push(Mark::Node(NodeMark {
            id: node.id,
            name: node.name.clone(),
            name_size: None,
            below: badge.full,
            brief: badge.brief,
            needs_term: node.has_lease || (view.terms && node.role != Role::Spare),
            things: node.things.clone(),
            more: node.more_things,
            at,
            radius,
            face: face(node.role, node.term, motion.crowned(node.id)),
            behind: node.cluster.is_some() && epoch.is_some_and(|epoch| node.epoch < epoch),
            hue: subject.hue(node.cluster.unwrap_or(ClusterId(0))),
            idle: without_quorum.any(|side| side.contains(node.id)),
            ring: node.timer,
            parts: node.parts.iter().map(|&(cluster, has_data)| (subject.hue(cluster), has_data)).collect(),
            pulling: node.is_pulling,
            paused: node.is_paused,
            selected: node.is_in_focus || view.selection == Some(Target::Node(node.id)),
            hovered: view.hover == Some(Target::Node(node.id)),
            alarmed: node.is_alarmed,
        }));
    }
}

fn badge(subject: &Subject, view: &View, node: &Node) -> Badge {
    if !view.terms {
        if node.has_lease {
            return Badge { full: t!("has a lease").to_owned(), brief: t!("lease").to_owned() };
        }
        if !node.things.is_empty() && !stands_out(subject, node) {
            return Badge::default();
        }
    }
    match node.role {
        Role::Spare if node.member_of.is_some() => {
            // A node that was removed and is added again still has its log.
            let has_entries = node.log.as_ref().is_some_and(|log| log.last > 0);
            let text = if has_entries { t!("returning") } else { t!("no data") };
            Badge { full: text.to_owned(), brief: String::new() }
        }
        Role::Down | Role::Spare => Badge::default(),
        Role::Learner => Badge { full: t!("learner").to_owned(), ..term(subject, view, node) },
        _ => term(subject, view, node),
    }
}

fn term(subject: &Subject, view: &View, node: &Node) -> Badge {
    let Some(term) = node.term else { return Badge { full: t!("term ?").to_owned(), brief: String::new() } };
    let epoch = node.epoch;
    // Plain Raft has no epochs.
    if view.terms && subject.is_titled {
        let brief = time_in_brief(EpochTerm::new(epoch, term as u32));
        return Badge { full: t!("epoch {epoch}, term {term}", epoch, term), brief };
    }
    // The title of a cluster tells its epoch. If it cannot, the node does.
    let is_epoch_told = node.cluster.is_some_and(|cluster| subject.epoch(cluster).is_some());
    let term = if epoch > 0 && !is_epoch_told { format!("{epoch}.{term}") } else { term.to_string() };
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
        Role::Candidate { is_pre_vote: true, .. } => Face::PreCandidate,
        Role::Candidate { given, needed, .. } => Face::Candidate { given, needed },
        Role::Leader => Face::Leader { crowned, term },
        Role::Spare | Role::NotMember | Role::Unknown => Face::Spare,
        Role::Down => Face::Down,
    }
}
