//! The part of a node that is compared with other nodes and with the memory.

use recraft_checks::Property;
use recraft_protocol::log::Log;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId};
use serde::Serialize;

use crate::exhaustive::fingerprint::{Renaming, fingerprint};
use crate::exhaustive::model::Breach;

use super::host::Host;
use super::memory::{Commit, Memory};

#[derive(Clone, Debug, Serialize)]
pub struct View {
    cluster: Option<ClusterId>,
    log: Log,
    leads: Option<(NodeId, EpochTerm)>,
    /// The last applied index and a hash of the data. `None` while parts of a merge are missing.
    state: Option<(Index, u64)>,
    /// The latest request of each client in this data, or `None` if the data does not contain the requests.
    sessions: Option<Vec<(ClientId, u64)>>,
}

impl View {
    pub(super) fn of(host: &Host) -> Self {
        let node = &host.node;
        let machine = || fingerprint(0, node.machine(), &Renaming::none());
        Self {
            cluster: node.cluster(),
            log: node.log().clone(),
            leads: host.leads().map(|_| (node.id(), node.at())),
            state: node.exchange().is_none().then(|| (node.applied(), machine())),
            sessions: (host.remembers_requests() && node.exchange().is_none()).then(|| {
                node.machine().sessions.iter().map(|(&client, session)| (client, session.seq)).collect()
            }),
        }
    }

    /// A violation that two nodes of the same cluster show together. They must have *matching logs*, and the
    /// same data after the same entries.
    pub(super) fn compare(&self, other: &Self) -> Option<Breach> {
        if self.cluster != other.cluster {
            return None;
        }
        let cluster = self.cluster?;
        if let Some((one, two)) = mismatch(&self.log, &other.log) {
            let detail = format!("in {cluster} the logs of two nodes agree at {one} but not at {two}");
            return Some(Breach { property: Property::LogMatching, detail });
        }
        let ((applied, state), (its_applied, its_state)) = (self.state?, other.state?);
        (applied == its_applied && state != its_state).then(|| Breach {
            property: Property::StateMachineSafety,
            detail: format!(
                "two nodes of {cluster} have applied the entries up to {applied} and differ in their state"
            ),
        })
    }

    /// A violation that a node and the memory show together.
    pub(super) fn recall(&self, memory: &Memory) -> Option<Breach> {
        self.lacks_entry(memory).or_else(|| self.lacks_request(memory))
    }

    /// *Nothing lost*: all later data must contain the effect of a client's request. This includes the data
    /// of clusters that come from this cluster.
    fn lacks_request(&self, memory: &Memory) -> Option<Breach> {
        let cluster = self.cluster?;
        let sessions = self.sessions.as_ref()?;
        let (applied, _) = self.state?;
        let ancestors = memory.ancestors(cluster);
        let concerned = memory.committed.iter().filter(|((owner, index), _)| {
            (*owner == cluster && *index <= applied) || ancestors.contains(owner)
        });
        let has = |client, seq| sessions.iter().any(|&(known, newest)| known == client && newest >= seq);
        let mut lost = concerned.filter_map(|(_, commit)| commit.request.map(|request| (commit.id, request)));
        lost.find(|&(_, (client, seq))| !has(client, seq)).map(|(id, (client, _))| Breach {
            property: Property::NothingLost,
            detail: format!(
                "what {client} did with the committed entry {id} is not in the state of a node of {cluster}"
            ),
        })
    }

    /// *Leader completeness*: a leader must have all entries that were committed in earlier terms.
    fn lacks_entry(&self, memory: &Memory) -> Option<Breach> {
        let (leader, at) = self.leads?;
        let cluster = self.cluster?;
        let lacks = |commit: &Commit| {
            commit.at < at && commit.id.index > self.log.base().index && !self.log.holds(commit.id)
        };
        let mut lacking =
            memory.committed.iter().filter(|((owner, _), commit)| *owner == cluster && lacks(commit));
        lacking.next().map(|(_, commit)| Breach {
            property: Property::LeaderCompleteness,
            detail: format!(
                "{} was committed in {cluster} at {}, but {leader}, who leads at {at}, does not hold it",
                commit.id, commit.at
            ),
        })
    }
}

/// An index at which two logs have the same entry, and an earlier index at which they differ.
fn mismatch(one: &Log, other: &Log) -> Option<(LogId, Index)> {
    let first = one.base().index.max(other.base().index) + 1;
    let last = one.last().index.min(other.last().index);
    let mut agree: Option<LogId> = None;
    for index in (first..=last).rev() {
        let mine = one.get(index)?;
        let theirs = other.get(index)?;
        if mine.id == theirs.id {
            agree.get_or_insert(mine.id);
        }
        if let Some(above) = agree
            && mine != theirs
        {
            return Some((above, index));
        }
    }
    None
}
