//! Fills the outline with what the log of another cluster shows.

use recraft_explain::outline::{ClientItem, NodeItem, Outline};
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_trace::Trace;
use recraft_trace::state::NodeState;
use recraft_trace::wire::{Exchange, exchanges};
use recraft_trace::words::messages::{names, said};

use crate::log_session::{LogSession, role_words};

pub fn of_log(shown: &LogSession) -> Outline {
    let trace = &shown.log.trace;
    let state = trace.state(shown.event());
    Outline {
        others: state.nodes.iter().enumerate().map(|(place, state)| node(trace, place, state)).collect(),
        clients: exchanges(trace, shown.event()).iter().map(|exchange| client(trace, exchange)).collect(),
        ..Outline::default()
    }
}

fn node(trace: &Trace, place: usize, state: &NodeState) -> NodeItem {
    let name = trace.nodes()[place].to_string();
    let mut details = Vec::new();
    if trace.only_messages
        && let Some(last) = state.log.last()
        && last > 0
    {
        details.push(t!("last index {index}", index = trace.own_index(last)));
    }
    if !state.cut.is_empty() {
        details.push(t!("{node} cannot reach {others}", node = name, others = names(trace, state.cut)));
    }
    NodeItem {
        id: NodeId(place as u32),
        name,
        role: role_words(state),
        term: state.term.map(|term| term.to_string()),
        details,
        disk: None,
    }
}

fn client(trace: &Trace, exchange: &Exchange<'_>) -> ClientItem {
    let request = said(trace, exchange.asked);
    let text = match exchange.response {
        Some((event, _)) => format!("{request}{}{}", signs().semicolon, said(trace, event)),
        None => request,
    };
    ClientItem { id: None, text }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log_session::log_of;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["alpha","beta","gamma"],"unit":"us"}
{"t":0,"node":"alpha","event":"state","role":"leader","term":7}
{"t":1,"node":"gamma","event":"crash"}
"#;

    #[test]
    fn the_outline_of_a_log_says_only_what_the_log_shows() {
        let outline = of_log(&LogSession::new(log_of(&[("run.jsonl", LOG)])));
        let lines: Vec<String> = outline.others.iter().map(NodeItem::line).collect();
        assert_eq!(lines, ["alpha, leader, term 7", "beta, unknown", "gamma, down"]);
        assert!(outline.clusters.is_empty() && outline.flights.is_none());
    }
}
