//! Whether the present logs of a cluster can occur.

use recraft_explain::facts::Facts;
use recraft_explain::safety::Rows;
use recraft_explain::words::past;
use recraft_i18n::t;
use recraft_log_solver::{State, Verdict, decide};
use recraft_protocol::types::ClusterId;
use recraft_sim::world::World;

pub(super) struct Past {
    /// `None` if there is no clear answer.
    pub(super) can_occur: Option<bool>,
    /// The history or the reason, in whole sentences.
    pub(super) account: String,
}

impl Past {
    pub(super) fn of(world: &World, cluster: ClusterId) -> Self {
        let unknown = || Self {
            can_occur: None,
            account: t!("The lab does not know whether these logs can exist.").into(),
        };
        let facts = Facts::of(world);
        let Some(rows) = Rows::of(&facts, cluster) else { return unknown() };
        let term = rows.nodes.iter().filter_map(|&node| facts.node(node)).map(|node| node.at.term).max();
        match decide(&State { logs: rows.logs.clone(), ..State::default() }) {
            Verdict::Possible(history) if Some(history.term) > term => {
                Self { can_occur: None, account: past::from_term(&history) }
            }
            Verdict::Possible(history) => {
                Self { can_occur: Some(true), account: past::history(&history, &rows) }
            }
            Verdict::Impossible(reason) => {
                Self { can_occur: Some(false), account: past::reason(&reason, &rows) }
            }
            Verdict::Unknown => unknown(),
        }
    }
}
