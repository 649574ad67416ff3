//! The line `names`, which says what pictures and sentences call the nodes. The language keeps their numbers.

use recraft_i18n::node_names::check_name;
use recraft_protocol::types::NodeId;
use winnow::stream::{Location, Stream};

use super::{Statement, nodes};
use crate::lex::{Line, Read, has_sign, quoted, words, wrong};
use crate::model::NodeName;
use crate::source::{Span, SpanKind};
use crate::words::bad_name;

/// `names n1 "etcd-0", n2 "etcd-1"`
pub(super) fn statement(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "names")?;
    let mut names = Vec::new();
    loop {
        let node = nodes::node_id(line)?;
        names.push(NodeName { node, name: name(line, node)? });
        if !has_sign(line, ",") {
            return Ok(Statement::Names(names));
        }
    }
}

fn name(line: &mut Line<'_>, node: NodeId) -> Read<String> {
    let from = line.current_token_start();
    let rest = line.peek_finish();
    let name = quoted(line)?;
    if let Err(bad) = check_name(node, &name) {
        return wrong(line, from, bad_name(&bad));
    }
    let written = rest[..line.previous_token_end() - from].trim_end();
    let range = from + 1..from + written.len() - 1;
    line.state.spans.borrow_mut().push(Span { kind: SpanKind::Text, range });
    Ok(name)
}
