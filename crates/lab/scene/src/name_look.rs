//! How the names in a caption look. Each has the colour of its thing on the stage.

use recraft_explain::doing::Joint;
use recraft_explain::facts::Facts;
use recraft_i18n::t;
use recraft_i18n::wide::columns;
use recraft_lesson::{self as lesson, Phrase, Piece, Shown, SymbolKind};
use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::types::ClusterId;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::kin::Kin;

/// The most columns of a name that surely fit into one line of a caption.
const WHOLE_MAX: usize = 26;

/// Whether these words are a short name with a hyphen, such as `infra-3`. A browser would break the line at the hyphen.
#[must_use]
pub fn stays_whole(words: &str) -> bool {
    words.contains('-') && !words.contains(' ') && columns(words) <= WHOLE_MAX
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameLook {
    /// A cluster, or a running node of it.
    Hue(u16),
    /// The node that the reader is.
    You,
    /// A client, or a node or a cluster that is not running.
    Grey,
    /// An entry with a letter.
    Cell,
    /// The entry that a violation is about.
    Harm,
    /// Votes that are too few.
    Lacking,
    /// The sign between the groups of a joint election.
    And,
    /// Other marks have no colour of their own.
    Mark,
}

impl NameLook {
    /// How these words look, which name this thing.
    #[must_use]
    pub fn of(text: &str, shown: Shown, world: &World) -> Self {
        match shown {
            Shown::Node(node) => Self::of_member(world.server(node).and_then(Server::node), world),
            Shown::Cluster(cluster) => Self::of_cluster(cluster, world),
            Shown::Client(_) => Self::Grey,
            Shown::Sign(_) => Self::Cell,
            Shown::Kind(SymbolKind::Votes) if text == t!("AND") => Self::And,
            Shown::Kind(SymbolKind::Votes) if lacks_votes(world) => Self::Lacking,
            Shown::Index(_) | Shown::Kind(_) | Shown::Layout(_) | Shown::Grouped(_) => Self::Mark,
        }
    }

    /// A node has the colour of its cluster.
    #[must_use]
    pub fn of_member(node: Option<&Node>, world: &World) -> Self {
        match node.and_then(Node::cluster) {
            Some(cluster) => Self::of_cluster(cluster, world),
            None => Self::Grey,
        }
    }

    fn of_cluster(cluster: ClusterId, world: &World) -> Self {
        match Kin::of_all(world.lineage()).get(&cluster) {
            Some(kin) => Self::Hue(kin.hue()),
            None => Self::Grey,
        }
    }

    /// Its class in the style sheets of the page and of films. A hue and grey need none.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Hue(_) | Self::Grey => "",
            Self::You => "as-you",
            Self::Cell => "as-cell",
            Self::Harm => "as-harm",
            Self::Lacking => "as-lacking",
            Self::And => "as-and",
            Self::Mark => "as-mark",
        }
    }
}

/// The pieces of a caption in this state of the run.
#[must_use]
pub fn pieces<'a>(text: &'a str, phrases: &[Phrase], world: &World) -> Vec<Piece<'a>> {
    let mut pieces = lesson::pieces(text, phrases);
    if !has_letters(world) {
        for piece in pieces.iter_mut().filter(|piece| matches!(piece.names, Some(Shown::Sign(_)))) {
            piece.names = None;
        }
    }
    pieces
}

/// Whether an entry can have a letter. In a single cluster that does not split, “N” is only a word.
fn has_letters(world: &World) -> bool {
    let splits =
        |node: &Node| matches!(node.configuration().stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_));
    world.lineage().iter().count() > 1 || world.servers().any(|server| splits(server.node_or_disk()))
}

/// Whether a candidate in a joint election lacks the votes of a group.
fn lacks_votes(world: &World) -> bool {
    let facts = Facts::of(world);
    let mut joints = facts.clusters.iter().filter_map(|cluster| Joint::of(&facts, cluster));
    joints.any(|joint| {
        joint.candidate.is_some() && joint.tallies.iter().any(|tally| tally.have.len() < tally.need)
    })
}
