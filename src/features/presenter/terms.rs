//! The terms along a time line, as in Figure 5 of the Raft paper. It shows their order, not how long they last.

use recraft_i18n::t;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId, Term};
use recraft_scene::facts::SceneFacts;
use recraft_scene::palette::{Tone, rgb};
use recraft_session::{Selection, Session};

use crate::page::Page;
use crate::ui::element::{Element, el, span};

/// The line has only the latest terms.
const TERMS_MAX: Term = 10;

#[derive(Debug, PartialEq, Eq)]
enum Leader {
    Was(NodeId),
    Nobody,
    /// The term began before the run.
    Unknown,
}

/// The terms of the selected cluster, or of the first one.
pub fn terms(page: &Page) -> Option<Element> {
    let session = &page.session;
    let facts = SceneFacts::of(session.world());
    let selected = match session.selection() {
        Some(Selection::Cluster(cluster)) => facts.cluster(cluster),
        Some(Selection::Node(node)) => facts.clusters.iter().find(|cluster| cluster.nodes.contains(node)),
        _ => None,
    };
    let cluster = selected.or(facts.clusters.first())?;
    let latest = cluster.nodes.iter().filter_map(|node| Some(facts.node(node)?.at)).max()?;
    let mut line =
        el("ol").class("term-line").id("term-line").label(t!("Terms of {cluster}", cluster = cluster.id));
    // Term 0 has no election, so it is there only until the first one.
    let first = latest.term.saturating_sub(TERMS_MAX - 1).max(1).min(latest.term);
    for term in first..=latest.term {
        let item = el("li").child(el("b").child(t!("term {term}", term)));
        line = line.child(match leader_of(EpochTerm::new(latest.epoch, term), cluster.id, session) {
            Leader::Was(node) => {
                let colour = rgb(facts.ink(cluster.id, term, Tone::Solid), page.device.palette()).hex();
                item.class("led")
                    .style(format!("border-color:{colour}"))
                    .child(span("").child(t!("leader: {node}", node = page.session.names().of(node))))
            }
            Leader::Nobody => item.child(span("").child(t!("no leader"))),
            Leader::Unknown => item.child(span("").child(t!("before the run"))),
        });
    }
    Some(line)
}

fn leader_of(at: EpochTerm, cluster: ClusterId, session: &Session) -> Leader {
    let world = session.world();
    let mut reigns = session.history().branch().marks().reigns().iter();
    if let Some(reign) =
        reigns.find(|it| it.cluster == cluster && it.at == at && it.from_us <= world.now_us())
    {
        return Leader::Was(reign.node);
    }
    let mut leader = Leader::Nobody;
    let setup = world.setup();
    for node in setup.clusters.iter().filter(|it| it.cluster == cluster).flat_map(|it| it.members.iter()) {
        match setup.stage.get(&node) {
            Some(stage) if stage.leads && stage.term == at.term => return Leader::Was(node),
            Some(stage) if (1..=stage.term).contains(&at.term) => leader = Leader::Unknown,
            _ => {}
        }
    }
    leader
}
