//! Clients: their requests, and how they find the right node.
//!
//! A client has one session and at most one open request. It sends the request to the node that it believes
//! to be the leader of the key's cluster. It follows hints (*not the leader*, *wrong shard*). If it gets no
//! response, it sends the request with the same number to another node. Clients share their knowledge
//! about the clusters in a [`Directory`], like the client library of an application. Placed clients have their own. A node may say *wrong
//! shard* without knowing the right cluster. Then clients look up the present clusters, as in a name service.
//! The module `leader_search` says in which order a client asks the nodes.

use recraft_checks::lineage::{ClusterRecord, Lineage};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::table::Table;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, Epoch, LogId, NodeId, NodeSet};
use serde::Serialize;

use crate::leader_search::LeaderSearch;
use crate::placement::Clients;
use crate::queue::Ticket;
use crate::rng::Rng;

/// How long a client usually waits for a response before it sends the request again.
pub const PATIENCE_US: u64 = 400_000;
/// How long a client waits after a response that did not help, before it sends the request again.
pub const RETRY_PAUSE_US: u64 = 60_000;
/// The first client of a load. The ids of the others follow.
pub const FIRST_LOAD_CLIENT: ClientId = ClientId(101);
pub const MAX_CLIENTS: u32 = 64;
pub const MAX_LOAD_CLIENTS: u32 = MAX_CLIENTS / 2;

/// Whether a load uses this id.
#[must_use]
pub fn is_of_load(client: ClientId) -> bool {
    (FIRST_LOAD_CLIENT.0..FIRST_LOAD_CLIENT.0 + MAX_LOAD_CLIENTS).contains(&client.0)
}

/// The visible part of a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct ClientView {
    pub client: ClientId,
    pub outstanding: Option<Outstanding>,
    /// How many of its requests have a response.
    pub answered: u64,
    pub asked: u64,
    /// Whether the client belongs to the load, so that it sends requests all the time.
    pub under_load: bool,
}

/// A request without a response.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Outstanding {
    /// The client's number for the request.
    pub seq: u64,
    pub operation: Operation,
    /// The node to which the client sent the request last.
    pub node: NodeId,
    /// How often the client has sent the request.
    pub attempt: u32,
    pub since_us: u64,
}

/// The last entry for the last request of a client. It is not a part of the state: only events contain it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Proposed {
    pub(crate) seq: u64,
    pub(crate) entry: LogId,
    pub(crate) attempt: u32,
    /// The entry for the same request before this one.
    pub(crate) before: Option<LogId>,
}

/// A client with its internal state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Client {
    pub(crate) view: ClientView,
    /// When the client stops waiting for a response, or when its pause ends.
    pub(crate) ticket: Option<Ticket>,
    /// How often the client has searched for a node without a hint, for the present request.
    pub(crate) searches: u32,
    /// `None` before edition 4, in which the client searches in a fixed order.
    pub(crate) search: Option<LeaderSearch>,
    /// How many hints in a row the client has followed without a pause.
    pub(crate) hops: u32,
    /// The node from a hint, to which the client sends the request next.
    pub(crate) hint: Option<NodeId>,
    /// How many times in a row a leader has told the client to wait for the end of a merge.
    pub(crate) merge_waits: u32,
}

impl Client {
    pub(crate) const fn new(client: ClientId) -> Self {
        let view = ClientView { client, outstanding: None, answered: 0, asked: 0, under_load: false };
        Self { view, ticket: None, searches: 0, search: None, hops: 0, hint: None, merge_waits: 0 }
    }
}

/// What clients know about a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Route {
    epoch: Epoch,
    ranges: KeyRanges,
    pub(crate) members: NodeSet,
    pub(crate) leader: Option<NodeId>,
}

/// The directories of all clients. Placed clients do not share theirs, because what they learn must not cross a cut.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Directories {
    shared: Directory,
    own: Table<Clients, Directory>,
}

impl Directories {
    pub(crate) fn new(lineage: &Lineage) -> Self {
        Self { shared: Directory::new(lineage), own: Table::new() }
    }

    pub(crate) fn of(&mut self, clients: Clients) -> &mut Directory {
        self.own.get_mut(&clients).unwrap_or(&mut self.shared)
    }

    /// Gives these clients a directory of their own, which starts with what they know. Or lets them share again.
    pub(crate) fn set_apart(&mut self, clients: Clients, is_apart: bool) {
        if is_apart {
            self.own.or_insert_with(clients, || self.shared.clone());
        } else {
            self.own.remove(&clients);
        }
    }

    /// Tells all clients about a cluster, as a name service would.
    pub(crate) fn announce(&mut self, record: &ClusterRecord) {
        self.shared.learn(record);
        self.own.values_mut().for_each(|directory| directory.learn(record));
    }
}

/// What clients know about all clusters. They start with the clusters of the setup, and learn more from hints
/// and responses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Directory {
    routes: Table<ClusterId, Route>,
}

impl Directory {
    fn new(lineage: &Lineage) -> Self {
        let mut directory = Self::default();
        lineage.iter().for_each(|record| directory.learn(record));
        directory
    }

    /// Adds a cluster, if clients do not know it yet.
    pub(crate) fn learn(&mut self, record: &ClusterRecord) {
        self.routes.or_insert_with(record.cluster, || Route {
            epoch: record.epoch,
            ranges: record.ranges.clone(),
            members: record.members.clone(),
            leader: None,
        });
    }

    /// The latest known cluster that owns `key`.
    pub(crate) fn route(&mut self, key: &Text) -> Option<&mut Route> {
        let owners = self.routes.values_mut().filter(|route| route.ranges.contains(key));
        owners.max_by_key(|route| route.epoch)
    }

    /// Remembers the leader of the cluster that owns `key`, after it has carried out a request.
    pub(crate) fn note_leader(&mut self, key: &Text, leader: NodeId) {
        if let Some(route) = self.route(key) {
            route.leader = Some(leader);
        }
    }

    /// Forgets `node` as the leader of the cluster that owns `key`. It is not the leader, or it did not
    /// respond.
    pub(crate) fn forget_leader(&mut self, key: &Text, node: NodeId) {
        if let Some(route) = self.route(key)
            && route.leader == Some(node)
        {
            route.leader = None;
        }
    }

    /// The next node of a search for the leader of the cluster that owns `key`.
    pub(crate) fn next_of(&mut self, search: &mut LeaderSearch, key: &Text, all: &NodeSet) -> Option<NodeId> {
        match self.route(key) {
            Some(route) => search.next(&route.members, route.leader, all),
            None => search.next(all, None, all),
        }
    }

    /// A member of the cluster that owns `key`, if the search allows one.
    pub(crate) fn member_for(&mut self, search: &mut LeaderSearch, key: &Text) -> Option<NodeId> {
        let route = self.route(key)?;
        search.next_owner(&route.members, route.leader)
    }
}

/// The keys that many clients of a load read and write at the same time.
pub const HOT_KEYS: [&str; 4] = ["c0", "k0", "s0", "50"];

/// A random request of a client under load. The keys start with all letters and digits, so that each range of
/// a split gets some requests.
///
/// - All deletions, and a third of the plain reads and writes, go to a few *hot* keys (`c0` …). So clients
///   use the same keys at the same time.
/// - Appends have their own keys (`a+` …). Each appends a unique token, so that a later check can find
///   acknowledged writes that were lost or done twice.
/// - Each compare-and-set changes one of a few counters (`c=` …) to its next number. After the last number,
///   the first one follows. So some of them succeed.
pub(crate) fn random_operation(rng: &mut Rng, client: ClientId, seq: u64) -> Operation {
    const FIRST_LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789";
    let place = rng.below(FIRST_LETTERS.len() as u64) as usize;
    let letter = char::from(FIRST_LETTERS[place]);
    let hot = char::from(HOT_KEYS[place % HOT_KEYS.len()].as_bytes()[0]);
    let third = rng.below(3);
    let key = if third == 2 { name(hot, '0') } else { name(letter, if third == 0 { '0' } else { '1' }) };
    match rng.below(10) {
        0..3 => Operation::Put { key, value: request(client, seq).text() },
        3 if third == 0 => Operation::Delete { key: name(hot, '0') },
        3 => {
            let place = (seq % 3) as usize;
            let expected = match place {
                0 if third == 1 => Some(2),
                0 => None,
                _ => Some(place - 1),
            };
            let number = |place: usize| Text::from(["0", "1", "2"][place]);
            Operation::CompareAndSet {
                key: name(hot, '='),
                expected: expected.map(number),
                value: number(place),
            }
        }
        4..7 => Operation::Append { key: name(letter, '+'), value: request(client, seq).then(b';').text() },
        7 => Operation::Get { key: name(letter, '+') },
        _ => Operation::Get { key },
    }
}

/// A key with two characters.
fn name(letter: char, kind: char) -> Text {
    Short::default().then(letter as u8).then(kind as u8).text()
}

/// The name of a request, which clients of the load write and append.
fn request(client: ClientId, seq: u64) -> Short {
    Short::default().number(client.0.into()).then(b'.').number(seq)
}

/// A short ASCII string that needs no heap memory, because each request needs several of them.
#[derive(Clone, Copy, Debug, Default)]
struct Short {
    bytes: [u8; Self::MAX],
    len: usize,
}

impl Short {
    /// Enough for two numbers and the characters around them.
    const MAX: usize = 32;

    fn then(mut self, letter: u8) -> Self {
        self.bytes[self.len] = letter;
        self.len += 1;
        self
    }

    fn number(mut self, number: u64) -> Self {
        let digits = number.checked_ilog10().unwrap_or(0) as usize + 1;
        let mut rest = number;
        for place in (self.len..self.len + digits).rev() {
            self.bytes[place] = b'0' + (rest % 10) as u8;
            rest /= 10;
        }
        self.len += digits;
        self
    }

    fn text(&self) -> Text {
        std::str::from_utf8(&self.bytes[..self.len]).unwrap_or_default().into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_request_contains_its_client_and_number() {
        for (client, seq) in [(0, 0), (7, 9), (101, 10), (u32::MAX, u64::MAX / 10)] {
            let named = request(ClientId(client), seq).then(b';').text();
            assert_eq!(named.as_str(), format!("{client}.{seq};"));
        }
    }
}
