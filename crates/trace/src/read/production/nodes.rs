//! Which node wrote a line, in which Raft group, and which nodes the line names.

use std::sync::Arc;

use crate::event::{Cause, Node, Role};
use crate::read::Records;
use crate::read::meaning::Meaning;
use crate::read::sentence::{Hole, Said};

use super::{Production, is_about_connection, machine, survey};

/// The node that wrote a line.
pub(super) struct Writer {
    pub(super) node: Node,
    /// Whether it has the name by which other nodes know it.
    pub(super) is_named: bool,
}

impl Production {
    /// Sets the Raft group of the line. Returns the name of the machine, if it was that name that gave the group.
    pub(super) fn enter_group(said: &Said<'_>, line: &str, out: &mut Records) -> Option<Arc<str>> {
        let mut machine = None;
        let mut scope = None;
        let group = if let Some(region) = said.values.get(Hole::Region) {
            format!("region {region}")
        } else if let Some(group) = said.values.get(Hole::Group) {
            // In each group, the same name is another node.
            if out.survey.has_many_groups() {
                scope = Some(group.into());
            }
            short(group).to_owned()
        } else if said.has_id {
            let (name, group) = out.survey.group(line, &out.file_name)?;
            machine = Some(name.into());
            scope = Some(group.into());
            group.to_owned()
        } else {
            return None;
        };
        out.cluster = Some(out.cluster(&group));
        out.scope = scope;
        machine
    }

    /// `None` if no other line of this program is about Raft.
    pub(super) fn writer(
        &mut self,
        said: &Said<'_>,
        text: &str,
        line: &str,
        out: &mut Records,
    ) -> Option<Writer> {
        let program = survey::program(text, line, out.line.file);
        let place = self.names.number(&program);
        self.programs.resize(self.names.list.len(), None);
        let logged_name = said.values.get(Hole::Me);
        let name = logged_name.filter(|name| out.survey.is_name(name)).map(ToOwned::to_owned);
        let found = match (name, self.programs[place]) {
            (Some(name), last) => {
                if let Some(stranger) = self.stranger.take_if(|stranger| Some(*stranger) == last)
                    && out.find(&name).is_none()
                {
                    out.nodes.rename(stranger.place(), &name);
                }
                Writer { node: node(&name, out), is_named: true }
            }
            // A leader does not wait for its own heartbeats. So the file continues with the log of another server.
            (None, Some(last))
                if said.values.get(Hole::OldLeader) == Some(&out.nodes.list[last.place()])
                    && self.memory(last).role == Some(Role::Leader) =>
            {
                let node = out.node(&program);
                self.stranger = Some(node);
                Writer { node, is_named: false }
            }
            // Lines without a name belong to the last node of the program.
            (None, Some(last)) if logged_name.is_none() && said.values.get(Hole::Group).is_none() => {
                Writer { node: last, is_named: out.survey.name_of(&program).is_some() }
            }
            _ => match out.survey.name_of(&program).map(ToOwned::to_owned) {
                Some(name) => Writer { node: node(&name, out), is_named: true },
                None if makes_a_node(said) => {
                    let node = out.node(&program);
                    out.nameless.insert(node, program);
                    Writer { node, is_named: false }
                }
                // If nothing names another machine, the line belongs to the last node that wrote.
                None if machine::machine(line).is_empty() => Writer { node: self.writer?, is_named: false },
                None => return None,
            },
        };
        self.programs[place] = Some(found.node);
        Some(found)
    }
}

/// Whether a line shows that its program is a node. Any program can complain or stop.
pub(super) fn makes_a_node(said: &Said<'_>) -> bool {
    match said.interpretation.meaning {
        Meaning::Nothing | Meaning::Stops => said.interpretation.cause == Some(Cause::LostLog),
        Meaning::RecentElection => said.values.get(Hole::Leader).is_some(),
        Meaning::HasName | Meaning::HasId | Meaning::HasTimers | Meaning::Usual => false,
        meaning => !is_about_connection(meaning),
    }
}

/// Some programs write 00128, and others 128.
fn short(name: &str) -> &str {
    let is_number = !name.is_empty() && name.bytes().all(|c| c.is_ascii_digit());
    let zeros = name.bytes().take(name.len().saturating_sub(1)).take_while(|c| *c == b'0').count();
    if is_number { &name[zeros..] } else { name }
}

pub(super) fn node(name: &str, out: &mut Records) -> Node {
    let name = out.survey.usual_name(short(name)).to_owned();
    out.node(&name)
}

/// The node with this name. `None` if it can be a server that the trace knows by another name, or without one. It would
/// look like another node.
pub(super) fn peer(name: &str, me: Node, is_named: bool, out: &mut Records) -> Option<Node> {
    let has_address = out.nodes.list[me.place()].contains(':');
    let address = out.survey.address_of(name).filter(|address| has_address && out.survey.is_name(address));
    let name = out.survey.usual_name(address.unwrap_or(name)).to_owned();
    if is_named && has_address == name.contains(':') && !out.survey.has_unnamed_writer() {
        return Some(node(&name, out));
    }
    match &out.scope {
        Some(scope) => out.find(&format!("{name} {scope}")),
        None => out.find(&name),
    }
}

/// The nodes in a list such as `1, 2, 3` or `161 178`.
pub(super) fn list(text: &str, is_decimal: bool, out: &mut Records) -> Vec<Node> {
    let names = text.split([',', ' ']).filter(|name| !name.is_empty());
    let hex = |name: &str| name.parse::<u64>().map_or_else(|_| name.to_owned(), |id| format!("{id:x}"));
    let names: Vec<String> = names.map(|name| if is_decimal { hex(name) } else { name.to_owned() }).collect();
    out.nodes(names.iter().map(String::as_str))
}
