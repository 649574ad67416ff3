//! The user's changes to the run. Each one is a command at the present time.

use recraft_explain::words::lists::sentence;
use recraft_explain::words::outside::command_error;
use recraft_explain::words::sentence as told;
use recraft_history::NotDone;
use recraft_history::edit::{Edit, EditError};
use recraft_i18n::punctuation::with_full_stop;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_scenario::task::ActionKind;
use recraft_sim::client::is_of_load;
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::pins::words::edit_error;
use super::{Action, Editor, Selection, Session};

/// The page's own clients.
pub(crate) const OWN_CLIENTS: std::ops::RangeInclusive<u32> = 1..=8;

impl Session {
    /// Gives a command to the world now, and stores it in the run. In the past, this starts a branch. If the
    /// command fails, the page says why.
    pub(crate) fn give(&mut self, command: Command) {
        if let Some(why) = self.task_refuses(ActionKind::of(&command)) {
            self.complaint = Some(why);
            return;
        }
        self.end_replay();
        self.give_up_attempt();
        // A scenario that holds everything delivers its messages one by one. After a release, its later
        // commands no longer fit, so the run continues without them.
        let ends_story = command == Command::Release && self.world().is_held() && self.has_commands_to_come();
        if !ends_story && self.inserts(&command) {
            return self.insert(command);
        }
        let seq = self.world().last_seq();
        let done = if ends_story { self.history.act_instead(command) } else { self.history.act(command) };
        self.explain(done);
        self.complaint = self.complaint.take().or_else(|| refused(self.world(), seq));
        self.catch_up_with_cursor();
    }

    /// Gives commands that belong together. Before later commands, they are one edit.
    pub(crate) fn give_all(&mut self, commands: Vec<Command>) {
        if !commands.first().is_some_and(|first| self.inserts(first)) {
            for command in commands {
                self.give(command);
            }
            return;
        }
        self.add_as_one_edit(commands);
    }

    /// Gives commands of which each can depend on those before it.
    pub(crate) fn give_in_order(&mut self, commands: Vec<Command>) {
        if !commands.first().is_some_and(|first| self.inserts(first)) {
            return self.give_all(commands);
        }
        let at_us = self.world().now_us();
        let timed = commands.into_iter().map(|command| TimedCommand { at_us, command });
        let begun = self.edit_run(&Edit::AddAll(timed.collect()), None);
        self.explain_edit(begun);
    }

    /// Adds commands at the present time, so that one undo takes all of them back.
    pub(crate) fn add_as_one_edit(&mut self, commands: Vec<Command>) {
        let at_us = self.world().now_us();
        let edits = commands.into_iter().map(|command| Edit::Add(TimedCommand { at_us, command }));
        let begun = self.edit_run(&Edit::All(edits.collect()), None);
        self.explain_edit(begun);
        self.catch_up_with_cursor();
    }

    /// Carries out a whole forced recovery. It stops no node unless all steps are possible.
    pub(crate) fn recover(&mut self, cluster: ClusterId, survivors: &NodeSet) {
        let world = self.world();
        if let Err(error) = world.recovery_source(cluster, survivors) {
            self.complaint = Some(complaint(&error, self.names()));
            return;
        }
        let running = survivors.iter().filter(|&node| world.server(node).is_some_and(Server::is_up));
        let mut commands: Vec<Command> = running.map(|node| Command::Crash { node }).collect();
        commands.push(Command::ForceMembers { cluster, members: survivors.clone() });
        commands.extend(survivors.iter().map(|node| Command::Restart { node }));
        self.complaint = commands.iter().find_map(|command| self.task_refuses(ActionKind::of(command)));
        if self.complaint.is_some() {
            return;
        }
        if self.has_pins() && !self.pins().are_awaited() {
            self.add_as_one_edit(commands);
        } else {
            self.give_all(commands);
        }
        self.selected.editor = None;
    }

    /// Adds a command before later ones, which stay at their times.
    fn insert(&mut self, command: Command) {
        self.complaint = self.failure_of(&command);
        if self.complaint.is_none() {
            let edit = Edit::Add(TimedCommand { at_us: self.world().now_us(), command });
            let begun = self.edit_run(&edit, None);
            self.explain_edit(begun);
            self.catch_up_with_cursor();
        }
    }

    /// In the first run, a client writes by itself as soon as the leader can answer. So visitors see what the cluster is
    /// for. If the user has acted before, it stays away.
    pub(crate) fn let_first_client_come(&mut self) {
        self.origin.awaits_client = self.origin.awaits_client && !self.is_changed();
        if !self.origin.awaits_client || !self.playback.is_playing() || !self.history.is_at_head() {
            return;
        }
        let is_ready = |node: &&Node| node.is_leader() && node.has_committed_in_term();
        let leader = self.world().servers().filter_map(Server::node).find(is_ready);
        let Some(node) = leader.map(Node::id) else { return };
        let operation = Operation::Put { key: "apple".into(), value: "red".into() };
        self.give(Command::RequestAt { client: ClientId(1), node, operation });
        (self.origin.awaits_client, self.origin.commands) = (false, self.origin.commands + 1);
    }

    /// Says why the history has not done something.
    pub(crate) fn explain(&mut self, done: Result<(), NotDone>) {
        match done {
            Ok(()) => {}
            Err(NotDone::Refused(error)) => self.complaint = Some(complaint(&error, self.names())),
            Err(NotDone::TooManyBranches) => self.complaint = Some(edit_error(EditError::TooManyBranches)),
        }
    }

    pub(crate) fn ask(&mut self, operation: Operation, at: Option<NodeId>) {
        if operation.key().is_empty() {
            self.complaint = Some(t!("Enter a key first, for example k.").into());
            return;
        }
        let Some(client) = self.client_for_request(at) else {
            let limit = OWN_CLIENTS.end();
            self.complaint = Some(t!(
                "{limit} requests from this page are still waiting for a response. Let the run continue until one gets a response. If none does, check that the cluster has a leader and a quorum, and that the clients reach it.",
                limit
            ));
            return;
        };
        self.requests.latest = Some((client, self.selected.item));
        self.give_on_a_side(match at {
            Some(node) => Command::RequestAt { client, node, operation },
            None => Command::Request { client, operation },
        });
    }

    /// The selected client, or else the first own client that is not waiting. If the user has chosen a node, it is one that
    /// reaches this node, if possible.
    fn client_for_request(&self, at: Option<NodeId>) -> Option<ClientId> {
        let world = self.world();
        let is_free = |client: &ClientId| world.client(*client).is_none_or(|view| view.outstanding.is_none());
        if let Some(Selection::Client(client)) = self.selected.item
            && at.is_none()
            && !is_of_load(client)
            && is_free(&client)
        {
            return Some(client);
        }
        let free = || OWN_CLIENTS.map(ClientId).filter(is_free);
        let reaches = |client: &ClientId| at.is_none_or(|node| world.client_reaches(*client, node));
        free().find(reaches).or_else(|| free().next())
    }

    /// Why an action is not possible now: the task on the stage does not allow it, or the run cannot carry it out.
    pub fn refusal(&self, action: &Action) -> Option<String> {
        if let Action::Do(command) = action {
            return self.task_refuses(ActionKind::of(command)).or_else(|| self.failure_of(command));
        }
        self.task_refuses(match action {
            Action::Write { .. } => ActionKind::Write,
            Action::Read { .. } => ActionKind::Read,
            Action::Edit(Some((_, Editor::Members))) => ActionKind::Members,
            Action::Edit(Some((_, Editor::Recovery))) => ActionKind::ForceMembers,
            Action::Edit(Some((_, Editor::Split))) => ActionKind::Split,
            Action::Edit(Some((_, Editor::Merge(_)))) => ActionKind::Merge,
            _ => return None,
        })
    }

    /// Why the run would not carry out a command now.
    fn failure_of(&self, command: &Command) -> Option<String> {
        if let Some(result) = self.world().predict(command) {
            return result.err().map(|error| complaint(&error, self.names()));
        }
        let mut trial = self.world().clone();
        match trial.command(command.clone()) {
            Ok(()) => refused(&trial, self.world().last_seq()),
            Err(error) => Some(complaint(&error, self.names())),
        }
    }

    /// Isolates a node from all others, or connects it again.
    pub fn isolation(&self, node: NodeId) -> Command {
        self.world().isolation(node)
    }

    /// The name of the next new node.
    pub fn next_node(&self) -> NodeId {
        NodeId(self.world().servers().map(|server| server.id().0).max().unwrap_or(0) + 1)
    }
}

/// Why a command failed, and what to do.
pub(crate) fn complaint(error: &CommandError, names: &NodeNames) -> String {
    sentence(&command_error(error, names), names)
}

/// Why a leader has refused a request since the event with this number.
fn refused(world: &World, since: u64) -> Option<String> {
    world.events_since(since).find_map(|event| match &event.what {
        What::Observed { observation: Observation::RequestRefused { .. }, .. } => {
            Some(with_full_stop(&told(event, world.names()).text))
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Preset;

    /// Plays the first screen for this many seconds.
    fn watch(session: &mut Session, seconds: u32) {
        session.act(Action::SetAutoSpeed);
        session.act(Action::TogglePlay);
        for _ in 0..seconds * 50 {
            session.advance(20.0);
        }
    }

    fn apples(session: &Session) -> usize {
        let nodes = session.world().servers().filter_map(Server::node);
        nodes.filter(|node| node.machine().data.get("apple").is_some_and(|value| *value == *"red")).count()
    }

    #[test]
    fn in_the_first_run_one_client_writes_by_itself() {
        for seed in 1..=5 {
            let mut session = Session::new(Preset::Five, seed);
            session.origin.awaits_client = true;
            watch(&mut session, 15);
            assert_eq!((apples(&session), session.run().commands.len()), (5, 1), "seed {seed}");
            assert!(!session.is_changed(), "the user has done nothing");
        }
    }

    #[test]
    fn no_client_comes_to_a_preset_or_after_the_user_has_acted() {
        for has_acted in [false, true] {
            let mut session = Session::new(Preset::Five, 4);
            if has_acted {
                session.origin.awaits_client = true;
                session.act(Action::Do(Command::Crash { node: NodeId(1) }));
            }
            watch(&mut session, 15);
            assert_eq!(apples(&session), 0);
        }
    }
}
