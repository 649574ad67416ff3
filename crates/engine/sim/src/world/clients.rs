//! How clients work: they send requests, follow hints and try again.

use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, LogId, NodeId};

use crate::client::{
    Client, Directory, FIRST_LOAD_CLIENT, MAX_CLIENTS, MAX_LOAD_CLIENTS, Outstanding, Proposed,
    RETRY_PAUSE_US, random_operation,
};
use crate::command::CommandError;
use crate::edition::LabCorrection;
use crate::event::What;
use crate::flight::{Cargo, Endpoint};
use crate::leader_search::LeaderSearch;
use crate::queue::Happening;
use crate::requests::Reply;
use crate::setup::LONGEST_US;
use crate::world::{Load, World};

/// How many hints in a row a client follows before it pauses.
const HOPS: u32 = 3;

/// How many times in a row a client waits for the end of a merge at the same leader. Then it looks up the
/// clusters again, because the leader may be cut off while the merged cluster has started without it.
const MERGE_WAITS: u32 = 8;

pub(super) const fn check_load(clients: u32) -> Result<(), CommandError> {
    if clients > MAX_LOAD_CLIENTS {
        return Err(CommandError::TooMuchLoad { limit: MAX_LOAD_CLIENTS });
    }
    Ok(())
}

impl World {
    pub(super) fn request(
        &mut self,
        client: ClientId,
        operation: &Operation,
        node: Option<NodeId>,
    ) -> Result<(), CommandError> {
        node.map_or(Ok(()), |node| self.existing(node).map(|_| ()))?;
        if self.client(client).is_some_and(|view| view.outstanding.is_some()) {
            return Err(CommandError::ClientBusy(client));
        }
        self.check_room_for(client)?;
        self.add_client(client);
        self.begin_request(client, operation.clone(), node);
        Ok(())
    }

    pub(super) fn check_room_for(&self, client: ClientId) -> Result<(), CommandError> {
        if !self.clients.contains_key(&client) && self.clients.len() >= MAX_CLIENTS as usize {
            return Err(CommandError::TooManyClients { limit: MAX_CLIENTS });
        }
        Ok(())
    }

    /// Creates a client, unless it exists.
    pub(super) fn add_client(&mut self, client: ClientId) {
        self.clients.or_insert_with(client, || Client::new(client));
    }

    fn directory(&mut self, client: ClientId) -> &mut Directory {
        self.directories.of(self.network.placements.group_of(client))
    }

    /// Tells a client about this cluster, or else about all present ones.
    pub(super) fn look_up(&mut self, client: ClientId, cluster: Option<ClusterId>) {
        let directory = self.directories.of(self.network.placements.group_of(client));
        match cluster.and_then(|cluster| self.lineage.get(cluster)) {
            Some(record) => directory.learn(record),
            None => self.lineage.live().for_each(|record| directory.learn(record)),
        }
    }

    pub(super) fn set_load(&mut self, load: Load) -> Result<(), CommandError> {
        check_load(load.clients)?;
        self.load = Load { pause_us: load.pause_us.clamp(1_000, LONGEST_US), ..load };
        for n in 0..MAX_LOAD_CLIENTS {
            let id = ClientId(FIRST_LOAD_CLIENT.0 + n);
            if n < load.clients {
                self.add_client(id);
            }
            let Some(client) = self.clients.get_mut(&id) else { continue };
            let begins = n < load.clients && !client.view.under_load;
            client.view.under_load = n < load.clients;
            if begins && client.view.outstanding.is_none() {
                let first_us = self.dice.for_client(id).between(1, self.load.pause_us);
                self.wake(id, first_us);
            }
        }
        Ok(())
    }

    /// Wakes a client after this time. This replaces the time at which it would have woken before.
    pub(super) fn wake(&mut self, id: ClientId, after_us: u64) {
        if let Some(held) = &mut self.held {
            held.clients.insert(id, after_us);
            return;
        }
        let Some(client) = self.clients.get_mut(&id) else { return };
        let due_us = self.now_us.saturating_add(after_us);
        self.queue.cancel(client.ticket);
        client.ticket = Some(self.queue.push(due_us, Happening::Client(id)));
    }

    /// A client has waited long enough for a response, or its pause has ended.
    pub(super) fn client_turn(&mut self, id: ClientId) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.ticket = None;
        client.hops = 0;
        if let Some(search) = &mut client.search {
            search.note_timer();
        }
        let searching = client.hint.is_none();
        let Some(outstanding) = &client.view.outstanding else {
            if client.view.under_load {
                let operation = random_operation(self.dice.for_client(id), id, client.view.asked + 1);
                self.begin_request(id, operation, None);
            }
            return;
        };
        if searching {
            let key = outstanding.operation.key().to_owned();
            let silent = outstanding.node;
            self.directory(id).forget_leader(&key, silent);
        }
        self.try_again(id);
    }

    fn begin_request(&mut self, id: ClientId, operation: Operation, of: Option<NodeId>) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.view.asked += 1;
        client.hops = 0;
        client.searches = 0;
        client.hint = None;
        client.merge_waits = 0;
        let seq = client.view.asked;
        if LabCorrection::ClientsSearchInRounds.is_in(self.setup.edition) {
            client.search = Some(LeaderSearch::new(&(self.setup.seed, id, seq), self.setup.edition));
        }
        let Some(node) = of.or_else(|| self.next_to_ask(id, operation.key())) else { return };
        let Some(client) = self.clients.get_mut(&id) else { return };
        if !client.view.under_load {
            self.requests.ask(id, &operation, of, self.now_us);
        }
        client.view.outstanding =
            Some(Outstanding { seq, operation, node, attempt: 1, since_us: self.now_us });
        self.statistics.client_requests += 1;
        self.send_request(id);
    }

    /// The node that a client asks about `key` without a hint.
    fn next_to_ask(&mut self, id: ClientId, key: &Text) -> Option<NodeId> {
        let client = self.clients.get_mut(&id)?;
        let directory = self.directories.of(self.network.placements.group_of(id));
        match &mut client.search {
            Some(search) => directory.next_of(search, key, &self.servers.ids().collect()),
            None => directory.earlier_next(key, client.searches, &self.servers),
        }
    }

    /// Sends the request again, with the same number. It goes to the node that a hint named, or to the next
    /// node that may know.
    fn try_again(&mut self, id: ClientId) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        let Some(outstanding) = &client.view.outstanding else { return };
        let key = outstanding.operation.key().clone();
        let hint = client.hint.take().filter(|&node| self.servers.contains(node));
        if hint.is_none() {
            client.searches = client.searches.saturating_add(1);
        }
        let next = hint.or_else(|| self.next_to_ask(id, &key));
        let Some(client) = self.clients.get_mut(&id) else { return };
        let Some(outstanding) = &mut client.view.outstanding else { return };
        if let Some(node) = next {
            outstanding.node = node;
        }
        outstanding.attempt = outstanding.attempt.saturating_add(1);
        self.statistics.client_retries += 1;
        self.send_request(id);
    }

    fn send_request(&mut self, id: ClientId) {
        let outstanding = self.client(id).and_then(|client| client.outstanding.clone());
        let Some(Outstanding { seq, operation, node, attempt, .. }) = outstanding else { return };
        self.record(|| What::ClientAsked { client: id, seq, operation: operation.clone(), node, attempt });
        if self.checking && attempt == 1 {
            self.checker.asked(id, seq, &operation, self.last_seq);
        }
        if let Some(search) = self.search_of(id) {
            search.note_request(node);
        }
        let cargo = Cargo::Request(Command { client: id, seq, operation });
        self.send(Endpoint::Client(id), Endpoint::Node(node), cargo);
        self.wake(id, self.environment.patience_us);
    }

    fn search_of(&mut self, id: ClientId) -> Option<&mut LeaderSearch> {
        self.clients.get_mut(&id)?.search.as_mut()
    }

    /// A response has arrived. If the request was not applied, the response counts only if it is from the
    /// node that the client asked last.
    pub(super) fn answer(&mut self, id: ClientId, from: NodeId, reply: ClientReply) {
        let outstanding = self.client(id).and_then(|client| client.outstanding.as_ref());
        let Some(outstanding) = outstanding.filter(|asked| asked.seq == reply.seq) else { return };
        let key = outstanding.operation.key().to_owned();
        let asked = outstanding.node;
        if let Some(search) = self.search_of(id)
            && from == asked
        {
            search.note_response(from);
        }
        match reply.result {
            ClientResult::Applied { .. } => {
                self.directory(id).note_leader(&key, from);
                self.finish(id, from, reply.result);
            }
            _ if from != asked => {}
            ClientResult::NotLeader { leader } => {
                self.directory(id).forget_leader(&key, from);
                self.follow_hint(id, leader.filter(|&leader| leader != from));
            }
            ClientResult::WrongShard { owner } if self.has(LabCorrection::ClientsLookUpOwner) => {
                self.go_to_owner(id, from, &key, owner.map(|(cluster, _)| cluster));
            }
            ClientResult::WrongShard { owner } => self.earlier_go_to_owner(id, from, owner),
            ClientResult::Merging => self.wait_for_merge(id, from),
        }
    }

    /// The leader `from` does not own `key`, and may have named the `owner`. If this cluster has ended since, the client looks up
    /// the present ones. Then it asks a member of the right cluster.
    fn go_to_owner(&mut self, id: ClientId, from: NodeId, key: &Text, owner: Option<ClusterId>) {
        self.look_up(id, owner.filter(|&cluster| !self.lineage.has_ended(cluster)));
        let directory = self.directories.of(self.network.placements.group_of(id));
        directory.forget_leader(key, from);
        let search = self.clients.get_mut(&id).and_then(|client| client.search.as_mut());
        let member = search.and_then(|search| directory.member_for(search, key));
        self.follow_hint(id, member);
    }

    /// The leader `from` responds that its cluster is being merged. The client asks it again after a pause,
    /// or looks for the merged cluster.
    fn wait_for_merge(&mut self, id: ClientId, from: NodeId) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.merge_waits += 1;
        if client.merge_waits < MERGE_WAITS {
            client.hint = Some(from);
        } else {
            client.merge_waits = 0;
            client.hint = None;
            self.look_up(id, None);
        }
        self.wake(id, RETRY_PAUSE_US);
    }

    /// Sends the request at once to the node that a hint named. Without a hint that the search allows, or after too
    /// many hints in a row, the client pauses and then searches for the leader itself.
    pub(super) fn follow_hint(&mut self, id: ClientId, hint: Option<NodeId>) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.hops += 1;
        let may_ask =
            |node: &NodeId| client.search.as_ref().is_none_or(|search| search.follows_hint_to(*node));
        client.hint = if client.hops <= HOPS { hint.filter(may_ask) } else { None };
        if client.hint.is_some() {
            self.try_again(id);
        } else {
            self.wake(id, RETRY_PAUSE_US);
        }
    }

    /// The attempt of a client that led to this entry, if the entry of an earlier attempt was deleted from
    /// this log. It is known for the last request of each client.
    #[must_use]
    pub fn retried(&self, log: &Log, entry: LogId) -> Option<u32> {
        let Payload::Command(command) = &log.get(entry.index)?.payload else { return None };
        let proposed = self.proposed.get(&command.client).filter(|proposed| proposed.seq == command.seq)?;
        let is_deleted = |before: LogId| before != entry && !log.holds(before);
        (proposed.entry == entry && proposed.before.is_some_and(is_deleted)).then_some(proposed.attempt)
    }

    /// Notes that a leader has proposed the request of a client.
    pub(super) fn note_proposal(&mut self, node: NodeId, entry: &Entry) {
        let Payload::Command(command) = &entry.payload else { return };
        let Some(client) = self.clients.get(&command.client) else { return };
        let Some(outstanding) = client.view.outstanding.as_ref().filter(|asked| asked.seq == command.seq)
        else {
            return;
        };
        // If the client has sent the request to another node since, that was a later attempt.
        let attempt = outstanding.attempt - u32::from(outstanding.node != node && outstanding.attempt > 1);
        let last = self.proposed.get(&command.client).filter(|last| last.seq == command.seq);
        let proposed =
            Proposed { seq: command.seq, entry: entry.id, attempt, before: last.map(|last| last.entry) };
        self.proposed.insert(command.client, proposed);
    }

    /// A request was carried out, as the node `from` has responded.
    fn finish(&mut self, id: ClientId, from: NodeId, result: ClientResult) {
        let pause_us = self.load.pause_us;
        let Some(client) = self.clients.get_mut(&id) else { return };
        let Some(outstanding) = client.view.outstanding.take() else { return };
        client.view.answered += 1;
        self.queue.cancel(client.ticket.take());
        if let Some(held) = &mut self.held {
            held.clients.remove(&id);
        }
        let under_load = client.view.under_load;
        self.statistics.client_answers += 1;
        let Outstanding { seq, operation, since_us, attempt, .. } = outstanding;
        let took_us = self.now_us - since_us;
        let violations = match &result {
            ClientResult::Applied { response, .. } if self.checking => {
                self.checker.answered((id, seq), &operation, response, self.last_seq + 1, self.now_us)
            }
            _ => Vec::new(),
        };
        if let ClientResult::Applied { response, .. } = &result
            && !under_load
        {
            let answer = Reply { response: response.clone(), from, at_us: self.now_us };
            self.requests.answer(id, answer);
        }
        let retried = match &result {
            ClientResult::Applied { entry, .. } if attempt > 1 => {
                self.server(from).and_then(|server| self.retried(server.node()?.log(), *entry))
            }
            _ => None,
        };
        self.record(|| What::ClientAnswered { client: id, seq, operation, result, took_us, retried });
        for violation in violations {
            self.record(|| What::Violated { violation });
        }
        if under_load {
            self.wake(id, pause_us);
        }
    }
}
