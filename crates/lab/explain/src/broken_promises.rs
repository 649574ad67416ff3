//! The lines of the rulebook that an event would show at work, if a disk had not lost what they rely on.

use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::types::{EpochTerm, NodeId, NodeSet};
use recraft_rules::book::{Line, LineSet};
use recraft_sim::command::Command;
use recraft_sim::event::{Event, What};
use recraft_sim::world::World;

/// The lines whose promise does not hold in this event, although the node follows them.
pub(crate) fn broken_promises(event: &Event, world: &World) -> LineSet {
    let What::Observed { node, ref observation } = event.what else { return LineSet::EMPTY };
    let earlier = || world.events().rev().skip_while(|other| other.seq >= event.seq).map(|other| &other.what);
    match *observation {
        Observation::Restarted { .. } if world.has_lost_data(node) => {
            lost_before_restart(node, earlier(), world)
        }
        Observation::VoteGranted { to, at }
            if (world.has_lost_data(node) || !world.follows_the_papers())
                && earlier().any(|what| vote_in(what, node, at).is_some_and(|other| other != to)) =>
        {
            [Line::OneVote].into()
        }
        Observation::Committed {
            index, how: CommitEvidence::Counted { ref holders, ref quorum }, ..
        } => {
            let has_lost_it = |&holder: &NodeId| {
                world.has_lost_data(holder)
                    && world.server(holder).is_some_and(|server| server.durable().log.last().index < index)
            };
            let lost: NodeSet = holders.iter().filter(has_lost_it).collect();
            if lost.is_empty() || quorum.is_met_by(&holders.without(&lost)) {
                LineSet::EMPTY
            } else {
                [Line::MajorityCopies].into()
            }
        }
        _ => LineSet::EMPTY,
    }
}

/// What has not survived a restart. `earlier` has the events before it, the latest first.
fn lost_before_restart<'a>(node: NodeId, earlier: impl Iterator<Item = &'a What>, world: &World) -> LineSet {
    let all = [Line::KeepTerm, Line::KeepVote, Line::KeepLog].into();
    let mut lost = LineSet::EMPTY;
    for what in earlier {
        match *what {
            What::Commanded { command: Command::LoseDisk { node: own } } if own == node => return all,
            What::EntriesLost { node: own, .. } if own == node => lost = lost.with(Line::KeepLog),
            What::Observed { node: own, .. } if own == node => return lost,
            _ => {}
        }
    }
    // The loss can be among the events that the world has forgotten.
    if world.events().next().is_some_and(|first| first.seq > 1) { all } else { lost }
}

/// The candidate for which a node votes in this event, if the vote is for this term.
fn vote_in(what: &What, voter: NodeId, term: EpochTerm) -> Option<NodeId> {
    let What::Observed { node, ref observation } = *what else { return None };
    match *observation {
        Observation::VoteGranted { to, at } if (node, at) == (voter, term) => Some(to),
        Observation::StoodForElection { at, .. } if (node, at) == (voter, term) => Some(node),
        _ => None,
    }
}
