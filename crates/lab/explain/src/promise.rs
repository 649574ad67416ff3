//! What the promise to merge forbids. A refusal changes no state, so only the events show it.

use recraft_i18n::t;
use recraft_protocol::config::Stage;
use recraft_protocol::io::{AdminRequest, Refusal};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeId;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::world::World;

/// How long a refusal is shown, in microseconds of simulated time.
const SHOWN_US: u64 = 8_000;

/// A request that a leader has just refused, because its cluster has promised to merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forbidden {
    pub leader: NodeId,
    pub words: &'static str,
}

impl Forbidden {
    #[must_use]
    pub fn of(world: &World) -> Option<Self> {
        // Each frame asks this, and nearly always no events need to be searched.
        let mut running = world.servers().filter_map(Server::node);
        if !running.any(|node| matches!(node.configuration().stage, Stage::MergePrepared(_))) {
            return None;
        }
        let mut recent = world.events().rev().take_while(|event| event.at_us + SHOWN_US >= world.now_us());
        recent.find_map(|event| match &event.what {
            What::Observed {
                node,
                observation: Observation::RequestRefused { request, reason: Refusal::MergeInProgress { .. } },
            } => Some(Self { leader: *node, words: words(request) }),
            _ => None,
        })
    }
}

fn words(request: &AdminRequest) -> &'static str {
    match request {
        AdminRequest::Split { .. } => t!("Split? No"),
        AdminRequest::Merge { .. } => t!("Another merge? No"),
        _ => t!("Change? No"),
    }
}
