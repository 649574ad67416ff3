//! What you can do to the link between two nodes.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;

use super::{Act, Entry, entry};
use crate::{Action, Session};

pub(super) const ACTS: [Entry<(NodeId, NodeId)>; 3] = [
    entry("link-out", None, |session, (one, other)| Some(one_way(session, one, other))),
    entry("link-back", None, |session, (one, other)| Some(one_way(session, other, one))),
    entry("link-both", None, |session, (one, other)| {
        let title = if session.is_link_cut(one, other) && session.is_link_cut(other, one) {
            t!("Restore both directions")
        } else {
            t!("Cut both directions")
        };
        Some(Act::new(title, title, Action::ToggleLink(one, other)))
    }),
];

fn one_way(session: &Session, from: NodeId, to: NodeId) -> Act {
    toggle(from, to, session.is_link_cut(from, to), session.names())
}

/// Cuts one direction of a link, or restores it.
pub fn toggle(from: NodeId, to: NodeId, is_cut: bool, names: &NodeNames) -> Act {
    let action =
        Action::Do(if is_cut { Command::MendLink { from, to } } else { Command::CutLink { from, to } });
    let [from, to] = [from, to].map(|node| names.of(node));
    if is_cut {
        Act::new(
            t!("Restore {from} → {to}", from, to),
            t!("Restore the link from {from} to {to}", from, to),
            action,
        )
    } else {
        Act::new(t!("Cut {from} → {to}", from, to), t!("Cut the link from {from} to {to}", from, to), action)
    }
}

impl Session {
    pub fn is_link_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.world().cut_links().any(|link| link == (from, to))
    }

    /// Cuts both directions of a link, or restores them if both are cut.
    pub(crate) fn toggle_link(&mut self, one: NodeId, other: NodeId) {
        let restores = self.is_link_cut(one, other) && self.is_link_cut(other, one);
        let [there, back] = [(one, other), (other, one)].map(|(from, to)| {
            if restores { Command::MendLink { from, to } } else { Command::CutLink { from, to } }
        });
        match (self.is_link_cut(one, other), self.is_link_cut(other, one)) {
            (true, false) => self.give(back),
            (false, true) => self.give(there),
            _ => self.give_all(vec![there, back]),
        }
    }
}
