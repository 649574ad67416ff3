//! Turns what a challenge or a task allows into presses. A press on a node can have only one meaning at a time: the *tool*.

use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_scenario::model::{Condition, NodeFact};
use recraft_scenario::moves::{cut_around, presses};
use recraft_scenario::task::{ActionKind, Goal, Task};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::flight::Fate;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::Open;
use crate::Session;
use crate::commands::OWN_CLIENTS;
use crate::next_value::asked_for;

/// The key of a request if no goal names one.
const USUAL_KEY: &str = "apple";

/// What a press on the stage does. A tool also does the opposite, if that is allowed: it restarts a node that is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Crash,
    Pause,
    EndTimer,
    CutOff,
    Members,
    /// A client asks the pressed node.
    Write,
    Read,
    Drop,
}

impl Tool {
    const fn of(kind: ActionKind) -> Option<Self> {
        Some(match kind {
            ActionKind::Crash | ActionKind::Restart => Self::Crash,
            ActionKind::Pause | ActionKind::Resume => Self::Pause,
            ActionKind::TimeOut => Self::EndTimer,
            ActionKind::Partition => Self::CutOff,
            ActionKind::Members => Self::Members,
            ActionKind::Write => Self::Write,
            ActionKind::Read => Self::Read,
            ActionKind::Drop => Self::Drop,
            _ => return None,
        })
    }
}

/// What the next press can reach.
pub(super) struct Reach<'a> {
    /// The state that it changes.
    pub(super) world: &'a World,
    pub(super) task: &'a Task,
    /// The nodes of the reader's cut, if a press changes that cut.
    pub(super) cut: Option<NodeSet>,
    /// Whether an action is left.
    pub(super) can_add: bool,
}

impl Session {
    /// The tools of the open move, in the order of its line `allow`.
    pub(super) fn tools(&self) -> Vec<Tool> {
        match (self.open_move(), &self.task) {
            (Some(Open::Challenge(challenge)), _) => {
                let mut tools = tools_of(challenge.task());
                // The clients of the solution send its requests.
                for timed in challenge.solution().unwrap_or_default() {
                    let own = Tool::of(ActionKind::of(&timed.command));
                    tools.retain(|tool| !matches!(tool, Tool::Write | Tool::Read) || Some(*tool) != own);
                }
                tools
            }
            (Some(Open::Task), Some(player)) => tools_of(player.judge.task()),
            _ => Vec::new(),
        }
    }

    pub(super) fn tool(&self) -> Option<Tool> {
        let tools = self.tools();
        match self.moves.tool {
            Some(chosen) if tools.contains(&chosen) => Some(chosen),
            _ => tools.first().copied(),
        }
    }

    /// The presses of the present tool, and the button that heals the network.
    pub(super) fn presses_of_tool(&self, reach: &Reach<'_>) -> Vec<Press> {
        let Reach { world, task, can_add, .. } = *reach;
        let mut all: Vec<Press> = match self.tool() {
            Some(Tool::CutOff) if can_add || reach.cut.is_some() => {
                world.servers().map(|server| cutting(server.id(), reach)).collect()
            }
            Some(Tool::Drop) if can_add => dropping(world),
            Some(tool) if can_add => {
                world.servers().filter_map(|server| self.on_node(tool, server, reach)).collect()
            }
            _ => Vec::new(),
        };
        let is_cut = world.partition().is_some() || world.cut_links().next().is_some();
        if is_cut && can_add && task.allows(ActionKind::Heal) {
            all.push(Press { verb: Verb::Heal, spot: Spot::Button, command: Command::Heal });
        }
        all
    }

    fn on_node(&self, tool: Tool, server: &Server, reach: &Reach<'_>) -> Option<Press> {
        let Reach { world, task, .. } = *reach;
        let node = server.id();
        let (verb, command) = match (tool, server.node()) {
            (Tool::Crash, Some(_)) => (Verb::Crash, Command::Crash { node }),
            (Tool::Crash, None) => (Verb::Restart, Command::Restart { node }),
            (Tool::Pause, Some(_)) if world.is_paused(node) => (Verb::Resume, Command::Resume { node }),
            (Tool::Pause, Some(_)) => (Verb::Pause, Command::Pause { node }),
            (Tool::EndTimer, Some(own)) if !own.is_leader() && !self.has_just_timed_out(node) => {
                (Verb::EndTimer, Command::Timeout { node })
            }
            (Tool::Members, _) => change_of_members(node, world)?,
            (Tool::Write | Tool::Read, Some(_)) => {
                let is_free =
                    |client: &ClientId| world.client(*client).is_none_or(|view| view.outstanding.is_none());
                let client = OWN_CLIENTS.map(ClientId).find(is_free)?;
                (Verb::Send, Command::RequestAt { client, node, operation: self.request(tool, task) })
            }
            _ => return None,
        };
        if task.allows(ActionKind::of(&command)) {
            Some(Press { verb, spot: Spot::Node(node), command })
        } else {
            None
        }
    }

    /// A second press in the same moment would only waste an action.
    fn has_just_timed_out(&self, node: NodeId) -> bool {
        let now = self.history.moment();
        let later = self.history.branch().commands().count() - now.given;
        let given = self.history.branch().commands().rev().skip(later);
        let mut just_now = given.take_while(|timed| timed.at_us == now.at_us);
        just_now.any(|timed| timed.command == Command::Timeout { node })
    }

    /// The request of a client. It is about the key that the goals name.
    fn request(&self, tool: Tool, task: &Task) -> Operation {
        let named = task.goals.iter().flat_map(stored_by).next().map(|stored| stored.key);
        let latest = self.world().requests().iter().last().map(|(_, request)| &**request.operation.key());
        let key = named.or(latest).unwrap_or(USUAL_KEY);
        if tool == Tool::Read {
            return Operation::Get { key: key.into() };
        }
        // A task knows which of its goals comes next.
        let of_challenge = if self.has_task() {
            None
        } else {
            task.goals.iter().find_map(|goal| asked_for(&goal.condition, key))
        };
        let value = of_challenge.cloned().unwrap_or_else(|| self.next_value(key));
        Operation::Put { key: key.into(), value: value.into() }
    }
}

/// A key that a goal names. Without a value, it must be absent.
struct Stored<'a> {
    key: &'a str,
    value: Option<&'a str>,
}

fn stored_by(goal: &Goal) -> Vec<Stored<'_>> {
    let mut all = Vec::new();
    for part in goal.condition.parts() {
        if let Condition::Key { key, value, .. }
        | Condition::Node { fact: NodeFact::Key { key, value }, .. } = part
        {
            all.push(Stored { key, value: value.as_deref() });
        }
    }
    all
}

/// Whether a press can only mean one request: all goals name the same key, and none asks for two values.
pub(super) fn has_one_request(task: &Task) -> bool {
    let keys: Vec<&str> = task.goals.iter().flat_map(stored_by).map(|stored| stored.key).collect();
    let has_one_value = |goal: &Goal| {
        let values: Vec<&str> = stored_by(goal).into_iter().filter_map(|stored| stored.value).collect();
        values.iter().all(|value| *value == values[0])
    };
    keys.iter().all(|key| *key == keys[0]) && task.goals.iter().all(has_one_value)
}

/// How many buttons a move can have below its instruction: its tools, and the commands that have no place on the stage.
pub fn buttons_max(task: &Task, solution: &[TimedCommand], world: &World) -> usize {
    let tools = tools_of(task).len();
    let of_solution = solution.iter().filter(|timed| !ActionKind::of(&timed.command).has_gesture());
    let presses = of_solution.flat_map(|timed| presses(&timed.command, world));
    let commands = presses.filter(|press| press.spot == Spot::Button).count();
    commands + usize::from(task.allows(ActionKind::Heal)) + if tools > 1 { tools } else { 0 }
}

fn tools_of(task: &Task) -> Vec<Tool> {
    let mut tools = Vec::new();
    for tool in task.allowed.iter().filter_map(|kind| Tool::of(*kind)) {
        if !tools.contains(&tool) {
            tools.push(tool);
        }
    }
    tools
}

fn cutting(node: NodeId, reach: &Reach<'_>) -> Press {
    let is_apart = reach.cut.as_ref().is_some_and(|side| side.contains(node));
    Press {
        verb: if is_apart { Verb::Reconnect } else { Verb::CutOff },
        spot: Spot::Node(node),
        command: cut_around(with_node_switched(reach.cut.clone(), node), reach.world),
    }
}

fn dropping(world: &World) -> Vec<Press> {
    let flying = world.flights().filter(|flight| matches!(flight.fate, Fate::Arrives));
    let drop =
        |flight| Press { verb: Verb::Drop, spot: Spot::Message(flight), command: Command::Drop { flight } };
    flying.map(|flight| drop(flight.id)).collect()
}

/// Removes a member, or adds another node to the first cluster.
fn change_of_members(node: NodeId, world: &World) -> Option<(Verb, Command)> {
    let running: Vec<_> = world.clusters().into_iter().filter(|view| !view.ended).collect();
    let alone = NodeSet::from_iter([node]);
    Some(match running.iter().find(|view| view.configuration.members.contains(node)) {
        Some(own) => (
            Verb::Remove,
            Command::ChangeMembers { cluster: own.cluster, add: NodeSet::new(), remove: alone },
        ),
        None => (
            Verb::Add,
            Command::ChangeMembers { cluster: running.first()?.cluster, add: alone, remove: NodeSet::new() },
        ),
    })
}

/// The nodes that the reader has pressed for a cut. [`cut_around`] makes them the first group.
pub(super) fn side_of(cut: &Command) -> NodeSet {
    match cut {
        Command::Partition { groups } => groups.first().cloned().unwrap_or_default(),
        _ => NodeSet::new(),
    }
}

/// The side of a cut after a press on this node.
pub(super) fn with_node_switched(side: Option<NodeSet>, node: NodeId) -> NodeSet {
    let mut side = side.unwrap_or_default();
    if side.contains(node) {
        side.remove(node);
    } else {
        side.insert(node);
    }
    side
}
