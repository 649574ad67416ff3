//! Carries a violation on until clients notice it. Two leaders, or two ends of a split, look harmless by themselves.
//!
//! Each ending is really played. It is told only if the clients get these responses, and do not get them after the right answer.

use recraft_checks::{Contradiction, Violation};
use recraft_explain::data::{KEYS_MAX, LONG_US};
use recraft_explain::words::violations::detail;
use recraft_i18n::{NUMBERS, t};
use recraft_protocol::io::Timer;
use recraft_protocol::keys::Key;
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, Flight};
use recraft_sim::server::Server;
use recraft_sim::turn::Answer;

use super::{Harm, HarmStep, Player, ROUNDS_MAX, Search, Step, followers};

/// The keys that clients write. The stage draws them as fruit, and the usual split separates them.
const FRUITS: [&str; 2] = ["apple", "pear"];
/// A request counts as unanswered after this time on a healed network, in microseconds.
const PATIENCE_US: u64 = 10_000_000;

enum Ending {
    /// Each of two leaders saves another value.
    TwoValues([NodeId; 2]),
    /// You save a value, but the cluster that gets its key in the split does not have it.
    LostInSplit(Key),
    /// You lead the merged cluster without this key.
    LostInMerge(Key),
    /// The merged cluster never starts, so no node serves this key.
    Unreachable(Key),
}

impl Search<'_> {
    /// `None` if no ending fits this violation.
    pub(super) fn tell_with_clients(
        &self,
        start: &Player<'_>,
        way: &[Step],
        violation: &Violation,
    ) -> Option<Harm> {
        self.endings(start, violation).iter().find_map(|ending| {
            let mut trial = Trial { search: self, player: start.clone(), steps: Vec::new() };
            let text = trial.play(ending, way)?;
            let mut control = Trial { search: self, player: self.control.clone(), steps: Vec::new() };
            if control.play(ending, way).is_some() {
                return None;
            }
            // A write can change which entries the violation is about.
            let first = self.violations(&trial.player.world).min_by_key(|violation| violation.at_us)?;
            Some(Harm {
                property: first.property,
                what: detail(&first.what, NUMBERS),
                commands: trial.player.run.commands,
                steps: trial.steps,
                overwritten: None,
                for_clients: Some(text),
            })
        })
    }

    fn endings(&self, start: &Player<'_>, violation: &Violation) -> Vec<Ending> {
        if let Contradiction::TwoLeaders { leaders, .. } = *violation.what {
            return vec![Ending::TwoValues(leaders)];
        }
        let requests = start.world.requests();
        let Some(you) = start.world.server(self.you).and_then(Server::node) else { return Vec::new() };
        let saved = requests.keys().map(|(key, _)| key).filter(|key| !requests.written(key).is_empty());
        let elsewhere = saved.filter(|key| you.machine().data.get(*key).is_none()).take(KEYS_MAX).cloned();
        match self.right {
            Answer::Lead(_) => FRUITS.into_iter().map(|key| Ending::LostInSplit(key.into())).collect(),
            Answer::Alone(_) => elsewhere.map(Ending::Unreachable).collect(),
            Answer::Start(_) => elsewhere.map(Ending::LostInMerge).collect(),
            Answer::Vote(_) | Answer::Accept(_) | Answer::Keep(_) | Answer::Commit(_) => Vec::new(),
        }
    }
}

/// An ending that is being played.
struct Trial<'a> {
    search: &'a Search<'a>,
    player: Player<'a>,
    steps: Vec<HarmStep>,
}

impl Trial<'_> {
    /// Returns what the clients notice. `None` if the run goes another way.
    fn play(&mut self, ending: &Ending, way: &[Step]) -> Option<String> {
        match ending {
            Ending::TwoValues(leaders) => self.two_values(*leaders, way),
            Ending::LostInSplit(key) => self.lost_in_split(key, way),
            Ending::LostInMerge(key) => self.lost_in_merge(key, way),
            Ending::Unreachable(key) => self.unreachable(key, way),
        }
    }

    fn two_values(&mut self, [one, other]: [NodeId; 2], way: &[Step]) -> Option<String> {
        self.take(way);
        let ranges = &self.node(one)?.configuration().ranges;
        let key: Key = FRUITS.into_iter().find(|key| ranges.contains(key))?.into();
        // A write of the value that the nodes already have would not change the picture.
        let is_red = self.node(one)?.machine().data.get(&key).is_some_and(|value| *value == *"red");
        let first = if is_red { "yellow" } else { "red" };
        for (leader, rival, value) in [(one, other, first), (other, one, "green")] {
            // Each leader reaches the nodes that have voted for it.
            let is_voter = |id: &NodeId| {
                *id == self.search.you || self.node(*id).is_some_and(|node| node.voted_for() != Some(rival))
            };
            let voters = self.followers(leader)?.iter().filter(|id| *id != rival).filter(is_voter).collect();
            self.save(leader, &key, value, voters)?;
        }
        let value = |leader| self.node(leader)?.machine().data.get(&key);
        if value(one)? == value(other)? {
            return None;
        }
        Some(t!(
            "Now {one} and {other} both lead. Each told a client “saved”, so “{key}” has two values.",
            one = NUMBERS.of(one),
            other = NUMBERS.of(other),
            key
        ))
    }

    fn lost_in_split(&mut self, key: &Key, way: &[Step]) -> Option<String> {
        let you = self.search.you;
        let own = self.node(you).filter(|node| node.is_leader())?.at();
        let value = "yellow";
        let voters = self
            .followers(you)?
            .iter()
            .filter(|id| self.node(*id).is_some_and(|node| node.at() == own))
            .collect();
        let writer = self.ask(Some(you), Operation::Put { key: key.clone(), value: value.into() })?;
        self.tell(t!("{writer} sends you {key} = {value}.", writer, key, value));
        self.take(way);
        if self.response(writer).is_none() {
            self.take(&[Step::Replicate(you, voters)]);
        }
        if self.response(writer)? != Response::Done {
            return None;
        }
        let is_heir = |node: &&Node| {
            node.is_leader() && node.at().epoch > own.epoch && node.configuration().ranges.contains(key)
        };
        let heir = self.player.world.servers().filter_map(Server::node).find(is_heir)?.id();
        let reader = self.read(heir, key)?;
        let Response::Value(got) = self.response(reader)? else { return None };
        if got.is_some_and(|got| got == *value) {
            return None;
        }
        Some(t!(
            "You told {writer} that {key} = {value} is saved. But {heir} ended the split without it, so {reader} does not get it.",
            writer,
            key,
            value,
            heir = NUMBERS.of(heir),
            reader
        ))
    }

    fn lost_in_merge(&mut self, key: &Key, way: &[Step]) -> Option<String> {
        let you = self.search.you;
        self.take(way);
        self.heal();
        for _ in 0..ROUNDS_MAX {
            let collects = |id: &NodeId| self.node(*id).is_some_and(|node| node.exchange().is_some());
            let collecting: NodeSet = self.search.nodes.iter().filter(collects).collect();
            for node in collecting.iter() {
                self.player.give(Command::FireTimer { node, timer: Timer::Pull }).ok()?;
            }
            self.player.deliver_from(None).ok()?;
        }
        self.tell(t!("The other nodes collect their data. You no longer ask for yours.").into());
        self.take(&[Step::ElectLater(you)]);
        let reader = self.read(you, key)?;
        if self.response(reader)? != Response::Value(None) {
            return None;
        }
        Some(t!(
            "Now {you} leads without “{key}”. It was saved, but {reader} hears that it does not exist.",
            you = NUMBERS.of(you),
            key,
            reader
        ))
    }

    fn unreachable(&mut self, key: &Key, way: &[Step]) -> Option<String> {
        self.take(way);
        self.heal();
        self.player.give(Command::Release).ok()?;
        let reader = self.ask(None, Operation::Get { key: key.clone() })?;
        self.player.pass(self.player.world.now_us() + 5 * LONG_US, |_| false).ok()?;
        // The reader watches only the beginning of the wait.
        let mut later = self.player.world.clone();
        later.run_until(later.now_us() + PATIENCE_US);
        if later.requests().of(reader)?.answer.is_some() {
            return None;
        }
        let merged = later.servers().find_map(|server| server.node()?.exchange())?.decision.into;
        self.player.give(Command::Hold).ok()?;
        self.tell(t!("All messages arrive again, and {reader} asks for “{key}”.", reader, key));
        let own = self.node(self.search.you)?.cluster()?;
        Some(t!(
            "But the others have merged into {merged}, which cannot start without the data of {own}. So {reader} cannot get “{key}” any more.",
            merged,
            own,
            reader,
            key
        ))
    }

    fn node(&self, id: NodeId) -> Option<&Node> {
        self.player.world.server(id)?.node()
    }

    fn followers(&self, leader: NodeId) -> Option<NodeSet> {
        let leader = self.node(leader).filter(|node| node.is_leader())?;
        Some(followers(&self.player.world, leader))
    }

    fn take(&mut self, way: &[Step]) {
        for step in way {
            self.steps.push(self.player.take_and_tell(step, &self.search.nodes));
        }
    }

    fn tell(&mut self, text: String) {
        self.steps.push(HarmStep { text, until_us: self.player.world.now_us() });
    }

    fn heal(&mut self) {
        // This fails only if there is nothing to heal.
        let _ = self.player.give(Command::Heal);
    }

    fn save(&mut self, leader: NodeId, key: &Key, value: &str, reaching: NodeSet) -> Option<()> {
        let client = self.ask(Some(leader), Operation::Put { key: key.clone(), value: value.into() })?;
        self.player.take_by_hand(&Step::Replicate(leader, reaching), &self.search.nodes);
        if self.response(client)? != Response::Done {
            return None;
        }
        self.tell(t!(
            "A client, {client}, asks {leader} to save {key} = {value}.",
            client,
            leader = NUMBERS.of(leader),
            key,
            value
        ));
        Some(())
    }

    /// Returns the client that has its response now.
    fn read(&mut self, leader: NodeId, key: &Key) -> Option<ClientId> {
        let reader = self.ask(Some(leader), Operation::Get { key: key.clone() })?;
        self.player.take_by_hand(&Step::Replicate(leader, self.followers(leader)?), &self.search.nodes);
        self.response(reader)?;
        self.tell(t!("{reader} asks {leader} for “{key}”.", reader, leader = NUMBERS.of(leader), key));
        Some(reader)
    }

    /// Lets a client send a request, and waits until it has arrived.
    fn ask(&mut self, node: Option<NodeId>, operation: Operation) -> Option<ClientId> {
        let world = &self.player.world;
        // The stage shows the latest request of each client. An earlier one about this key must stay there.
        let is_free = |id: &ClientId| {
            world.client(*id).is_none_or(|client| client.outstanding.is_none())
                && world.requests().of(*id).is_none_or(|request| request.operation.key() != operation.key())
        };
        let client = (1..u32::MAX).map(ClientId).find(is_free)?;
        let command = match node {
            Some(node) => Command::RequestAt { client, node, operation },
            None => Command::Request { client, operation },
        };
        self.player.give(command).ok()?;
        self.wait_for_messages_of(client);
        Some(client)
    }

    fn response(&mut self, client: ClientId) -> Option<Response> {
        self.wait_for_messages_of(client);
        Some(self.player.world.requests().of(client)?.answer.as_ref()?.response.clone())
    }

    fn wait_for_messages_of(&mut self, client: ClientId) {
        let world = &mut self.player.world;
        let own = world.flights().filter(|flight| {
            !flight.is_held() && [flight.from, flight.to].contains(&Endpoint::Client(client))
        });
        if let Some(arrived_us) = own.map(Flight::settles_us).max() {
            world.run_until(arrived_us);
        }
    }
}
