//! The line `names`, which says what pictures and sentences call the nodes. The language keeps their numbers.

use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;
use recraft_sim::setup::Setup;
use recraft_words::t;
use winnow::stream::{Location, Stream};

use super::{Statement, nodes};
use crate::lex::{Line, Read, has_sign, quoted, words, wrong};
use crate::model::{NODE_NAME_MAX, NodeName};
use crate::source::{Span, SpanKind};

/// `names n1 "etcd-0", n2 "etcd-1"`
pub(super) fn statement(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "names")?;
    let mut names = Vec::new();
    loop {
        names.push(NodeName { node: nodes::node_id(line)?, name: name(line)? });
        if !has_sign(line, ",") {
            return Ok(Statement::Names(names));
        }
    }
}

fn name(line: &mut Line<'_>) -> Read<String> {
    let from = line.current_token_start();
    let rest = line.peek_finish();
    let name = quoted(line)?;
    if name.trim().is_empty() || name.chars().count() > NODE_NAME_MAX {
        return wrong(line, from, t!("a name must have 1 to {limit} characters", limit = NODE_NAME_MAX));
    }
    if name.contains(char::is_control) {
        return wrong(line, from, t!("a name cannot have a line break or another control character").into());
    }
    let written = rest[..line.previous_token_end() - from].trim_end();
    let range = from + 1..from + written.len() - 1;
    line.state.spans.borrow_mut().push(Span { kind: SpanKind::Text, range });
    Ok(name)
}

/// Adds the names of a line to those of the lines before it.
pub(super) fn add(names: &mut Table<NodeId, String>, new: Vec<NodeName>) -> Result<(), String> {
    for NodeName { node, name } in new {
        if names.contains_key(&node) {
            return Err(t!("{node} already has a name", node));
        }
        if let Some((other, _)) = names.iter().find(|(_, known)| **known == name) {
            return Err(t!("{other} and {node} cannot both have the name `{name}`", other, node, name));
        }
        names.insert(node, name);
    }
    Ok(())
}

/// Checks that no name is the number under which another node of the setup is shown.
pub(super) fn check(names: &Table<NodeId, String>, setup: &Setup) -> Result<(), String> {
    let members = setup.clusters.iter().flat_map(|cluster| cluster.members.iter());
    for other in members.chain(setup.spares.iter()).filter(|other| !names.contains_key(other)) {
        if let Some((node, _)) = names.iter().find(|(_, name)| **name == other.to_string()) {
            return Err(t!(
                "{node} can have the name `{other}` only if {other} gets another name",
                node,
                other
            ));
        }
    }
    Ok(())
}
