//! Two hashes of a world: of what people can see, and of everything that decides how the run continues.

use recraft_protocol::io::Timer;
use recraft_protocol::log::Payload;
use recraft_protocol::machine::Response;
use recraft_protocol::value::Value;

use crate::codec::Codec;
use crate::hash::stable_hash;
use crate::server::Server;
use crate::world::World;

/// Appends values in the code of runs, which never changes. A derived `Hash` would change with each new field.
macro_rules! put {
    ($out:expr, $($value:expr),+) => {{ $($value.write($out);)+ }};
}

impl World {
    /// A hash of what people can see: the time, the nodes with their logs and data, the clusters, the clients with
    /// their responses and placements, the messages on their way, and the broken links.
    ///
    /// It is the same natively and in WebAssembly. Links contain a part of it, so it must not change between versions:
    /// a new private field has no part in it, and a new visible one only in runs that use it.
    #[must_use]
    pub fn state_hash(&self) -> u64 {
        let out = &mut Vec::new();
        put!(out, self.now_us, self.partition().map(<[_]>::to_vec), self.cut_links().collect::<Vec<_>>());
        put!(out, self.paused.keys().copied().collect::<Vec<_>>(), self.everyone());
        self.servers().for_each(|server| put_server(server, out));
        for one in self.lineage.iter() {
            put!(
                out,
                one.cluster,
                one.epoch,
                one.parents,
                one.members,
                one.ranges,
                one.born_us,
                one.ended_us
            );
        }
        self.clients().for_each(|client| put!(out, client.client, client.asked, client.answered));
        for answer in self.requests.iter().filter_map(|(_, request)| request.answer.as_ref()) {
            let (kind, value) = match &answer.response {
                Response::Done => (0u32, &None),
                Response::Value(value) => (1, value),
                Response::Unchanged(value) => (2, value),
                Response::WrongShard => (3, &None),
                Response::Superseded => (4, &None),
            };
            put!(out, answer.from, answer.at_us, kind, value.as_ref().map(Value::text));
        }
        self.flights().for_each(|flight| put!(out, flight.id, flight.sent_us, flight.due_us));
        self.placements().iter().for_each(|(clients, beside)| put!(out, clients, beside));
        stable_hash(out)
    }

    /// A hash of everything that decides how the run continues, also the queue, the random generator and the private
    /// fields of the nodes. Tests compare worlds with it. It changes with the program, so never store it.
    #[must_use]
    pub fn full_hash(&self) -> u64 {
        let time = (self.now_us, &self.dice, &self.queue, &self.held, &self.paused, &self.clocks);
        let parts = (&self.servers, &self.network, &self.flights, &self.clients, &self.manager, self.load);
        let names = (&self.directories, &self.lineage, self.clusters_named, self.transactions_named);
        let around = (&self.environment, &self.disks, &self.decided, &self.decided_at_timers);
        stable_hash(&(
            time,
            parts,
            names,
            around,
            &self.recovered,
            self.settings,
            self.changed_rules().map(|rules| rules.text()),
        ))
    }
}

fn put_server(server: &Server, out: &mut Vec<u8>) {
    let node = server.node_or_disk();
    let config = node.configuration();
    let log = node.log();
    put!(out, server.is_up(), node.role().name().to_owned(), node.cluster(), node.at().epoch, node.at().term);
    put!(
        out,
        node.voted_for(),
        node.leader(),
        node.commit(),
        node.applied(),
        log.base().index,
        log.last().index
    );
    put!(
        out,
        config.members,
        config.quorum as u64,
        config.learners,
        config.ranges,
        config.stage.name().to_owned()
    );
    put!(out, server.timer(Timer::Election).map(|timer| timer.due_us));
    for entry in log.iter() {
        put!(out, entry.id.at.epoch, entry.id.at.term);
        match &entry.payload {
            Payload::Noop => out.push(0),
            Payload::Config(_) => out.push(1),
            Payload::Command(command) => put!(out, 2u32, command.client, command.seq, command.operation),
        }
    }
    put!(out, node.machine().data.len() as u64);
    node.machine().data.iter().for_each(|(key, value)| put!(out, key, value.text()));
}
