//! Which node wrote a line, in which Raft group, and which nodes the line names.

use std::sync::Arc;

use recraft_i18n::t;

use crate::event::{Cause, Node, Role};
use crate::read::meaning::Meaning;
use crate::read::sentence::{Hole, Said};
use crate::read::{Notice, Records};

use super::Production;
use super::connections::is_note;
use super::envelope::Envelope;
use super::survey::ProgramId;

/// The node that wrote a line.
#[derive(Clone, Copy)]
pub(super) struct Writer {
    pub(super) node: Node,
    /// Whether it has the name by which other nodes know it.
    pub(super) is_named: bool,
    /// See [`LoggedFacts::has_guessed_author`](crate::event::LoggedFacts::has_guessed_author).
    pub(super) is_guessed: bool,
}

impl Writer {
    const fn sure(node: Node, is_named: bool) -> Self {
        Self { node, is_named, is_guessed: false }
    }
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

    /// `None` if no other line of this program is about Raft, or if the line needs an author and does not show it.
    pub(super) fn writer(
        &mut self,
        said: &Said<'_>,
        program: ProgramId,
        line: &str,
        out: &mut Records,
    ) -> Option<Writer> {
        let logged_name = said.values.get(Hole::Me);
        let name = logged_name.filter(|name| out.survey.is_name(name)).map(ToOwned::to_owned);
        if name.is_none() && out.survey.is_mixed(program) {
            return self.guess_writer(said, out);
        }
        let found = match (name, self.programs.get(&program).copied()) {
            (Some(name), _) => Writer::sure(node(&name, out), true),
            // A leader does not wait for its own heartbeats. So the file continues with the log of another server.
            (None, Some(last))
                if said.values.get(Hole::OldLeader) == Some(&out.nodes.list[last.place()])
                    && self.memory(last).role == Some(Role::Leader) =>
            {
                Writer::sure(out.node(t!("another server")), false)
            }
            // Lines without a name belong to the last node of the program.
            (None, Some(last)) if logged_name.is_none() && said.values.get(Hole::Group).is_none() => {
                Writer::sure(last, out.survey.name_of(program).is_some())
            }
            _ => match out.survey.name_of(program).map(ToOwned::to_owned) {
                Some(name) => Writer::sure(node(&name, out), true),
                None if makes_a_node(said)
                    || (out.survey.is_writer(program) && !out.survey.has_groups(program)) =>
                {
                    let placeholder = out.survey.placeholder(program).to_owned();
                    let node = out.node(&placeholder);
                    out.nameless.insert(node, program);
                    Writer::sure(node, false)
                }
                None if !Envelope::of(line).machine.is_empty() => return None,
                // The line has no prefix, although others have one: `-- Reboot --`
                None => match self.writers {
                    [Some(only), None] => Writer::sure(only, false),
                    [None, _] => return None,
                    _ => return self.guess_writer(said, out),
                },
            },
        };
        self.programs.insert(program, found.node);
        self.writers =
            [Some(found.node), self.writers.into_iter().flatten().find(|other| *other != found.node)];
        out.writers.entry(program).or_default().insert(found.node);
        Some(found)
    }

    /// A complaint is worth something without its author. Any other line would give a role or a term to the wrong node.
    fn guess_writer(&mut self, said: &Said<'_>, out: &mut Records) -> Option<Writer> {
        let meaning = said.interpretation.meaning;
        if meaning == Meaning::Starts {
            self.unclaimed_start = Some(Start { time_us: out.time_us });
        }
        if !is_note(meaning) && !meaning.is_about_setup() {
            out.notice(Notice::Merged(out.file_name.clone()));
            return None;
        }
        let peer = said.values.get(Hole::Peer).and_then(|name| out.find(out.survey.usual_name(name)));
        let node = self.writers.into_iter().flatten().find(|node| Some(*node) != peer)?;
        Some(Writer { node, is_named: true, is_guessed: true })
    }
}

/// A server has started, and the line does not show which one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Start {
    time_us: Option<u64>,
}

impl Start {
    /// Whether a node that says now that it is a follower is perhaps this server.
    pub(super) fn is_recent(self, now_us: Option<u64>) -> bool {
        const RECENT_US: u64 = 1_000_000;
        self.time_us.zip(now_us).is_none_or(|(then, now)| then.abs_diff(now) <= RECENT_US)
    }
}

/// Whether a line shows that its program is a node. Any program can complain or stop.
pub(super) fn makes_a_node(said: &Said<'_>) -> bool {
    match said.interpretation.meaning {
        Meaning::Nothing | Meaning::Stops => said.interpretation.cause == Some(Cause::LostLog),
        Meaning::RecentElection => said.values.get(Hole::Leader).is_some(),
        Meaning::Usual => false,
        meaning => !meaning.is_about_connection() && !meaning.is_about_setup(),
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
pub(super) fn peer(name: &str, writer: Writer, out: &mut Records) -> Option<Node> {
    if !out.survey.is_name(name) {
        return None;
    }
    let has_address = out.nodes.list[writer.node.place()].contains(':');
    let is_known = out.survey.is_of_writer(name) && !out.survey.has_many_groups();
    let name = out.survey.usual_name(name).to_owned();
    let fits = writer.is_named && has_address == name.contains(':') && !out.survey.has_unnamed_writer();
    if is_known || fits {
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
