//! The lists of members in the lines of `HashiCorp`'s programs.
//!
//! A follower does not log that its members change. So such a list is no lasting fact about the node that wrote it.

use crate::read::Records;
use crate::read::meaning::Meaning;
use crate::read::production::nodes::{Writer, peer};
use crate::read::production::roster::{Listed, listed};
use crate::read::sentence::Said;
use crate::timeline::MemberList;

/// Adds the list that a line contains, if each of its servers can be a node. A forced start changes the members.
pub(super) fn add_list(said: &Said<'_>, text: &str, writer: Writer, is_forced: bool, out: &mut Records) {
    let Some(time_us) = out.time_us else { return };
    let is_change = is_forced || said.interpretation.meaning == Meaning::ChangesMembers;
    let mut servers: Vec<Listed<'_>> = listed(text).collect();
    if said.interpretation.meaning == Meaning::HasPeers
        && let Some((_, rest)) = text.split_once(" peers=")
    {
        let all = rest.trim_start_matches('"').split(['"', ' ']).next().unwrap_or_default();
        servers.extend(all.split(',').map(|address| Listed { id: address, address, votes: true }));
    }
    let mut list = MemberList { time_us, is_change, ..MemberList::default() };
    for server in servers {
        let Some(node) = peer(server.address, writer, out) else { return };
        if server.votes {
            list.voters.insert(node);
        } else {
            list.learners.insert(node);
        }
    }
    if !list.voters.is_empty() {
        out.presence.member_lists.push(list);
    }
}
