//! The inspector's card of a log entry: which nodes have it, and which of them know that it is committed.

use recraft_explain::node_log::{NodeLog, content};
use recraft_protocol::types::{ClusterId, LogId, NodeId};
use recraft_session::Session;

#[derive(Clone, Debug, PartialEq)]
pub struct EntryCard {
    pub id: LogId,
    /// The cluster in which it was appended.
    pub cluster: ClusterId,
    pub text: String,
    pub boundary: bool,
    /// The nodes that have it, and whether each one knows that it is committed.
    pub held: Vec<(NodeId, bool)>,
    /// The nodes that have another entry at this index.
    pub others: Vec<(NodeId, LogId)>,
}

impl EntryCard {
    /// The card of an entry. `None` if no node has the entry, unless the card explains why.
    pub fn new(cluster: ClusterId, id: LogId, session: &Session) -> Option<Self> {
        let mut card =
            Self { id, cluster, text: String::new(), boundary: false, held: Vec::new(), others: Vec::new() };
        for server in session.world().servers() {
            let node = server.node_or_disk();
            let Some(page) = NodeLog::of(node.durable()).at(id.index) else { continue };
            if page.entry.id == id && page.cluster == cluster {
                card.held.push((server.id(), id.index <= node.commit()));
                card.text = content(page.entry, session.names());
                card.boundary = page.entry.ends_epoch();
            } else if node.cluster() == Some(cluster) {
                card.others.push((server.id(), page.entry.id));
            }
        }
        if card.held.is_empty() {
            // The lines of its answer lead to moments at which no node has the entry.
            let entry = session.aids().why()?.answer.as_ref()?.verdict.entry()?;
            card.text = content(entry, session.names());
        }
        Some(card)
    }
}
