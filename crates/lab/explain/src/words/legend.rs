//! The legend: every mark of the stage with its meaning. If you add a mark to the stage, add it here, too.

use recraft_i18n::t;

use crate::glyph::Glyph;

use super::messages;

/// A mark of the legend. The picture draws it: `recraft_scene::svg::legend_mark`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LegendSymbol {
    Follower,
    /// The filled disc and the crown of a leader.
    Leader,
    Candidate,
    /// A node that asks whether it could win an election.
    PreCandidate,
    /// A node that receives the log, but does not vote.
    Learner,
    Down,
    /// A node whose process is paused.
    Paused,
    /// A node that does not belong to any cluster.
    Spare,
    ElectionRing,
    /// The term of a node.
    Badge,
    /// What a node has of a key.
    Data,
    /// The band behind the cells of committed entries.
    Band,
    /// The log cell of an entry that the node knows to be committed.
    Committed,
    /// The log cell of an entry in whose place another one is committed.
    Outvoted,
    /// The log cell of an entry that the node does not know to be committed.
    Uncommitted,
    /// The log cell of a missing entry.
    Missing,
    /// The log cell of a configuration change.
    ConfigCell,
    /// The bar at the end of an epoch.
    Boundary,
    /// On the board: `nextIndex` and `matchIndex`.
    Believed,
    /// On the board: one cell for many entries.
    Fold,
    Follows,
    Hull,
    /// The ground below a node that is not in the cluster to which it belongs.
    Island,
    /// The line along which a cluster will split.
    Proposed,
    /// What a new leader needs during a split.
    Joint,
    /// The line that shows which cluster owns which keys.
    Keys,
    /// The merge snapshots that a node has.
    Parts,
    Pulling,
    /// The votes of a candidate.
    Ballots,
    /// A row of the nodes that have an entry.
    Pips,
    /// A merge that is not complete.
    Bridge,
    Cut,
    /// A link that is cut in one direction.
    Severed,
    /// A link that works, among many that are cut.
    WorkingLink,
    Lost,
    Selected,
    Violated,
    /// A committed entry that a log has lost.
    LostEntry,
    /// The red edge around a copy of such an entry.
    Survivor,
    Client,
    Message(Glyph),
}

/// An entry of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    pub mark: LegendSymbol,
    pub title: &'static str,
    pub meaning: &'static str,
}

/// The whole legend in reading order: nodes, logs, clusters, splits and merges, faults, messages.
#[must_use]
pub fn legend() -> Vec<Item> {
    let messages = Glyph::ALL.into_iter().map(|glyph| Item {
        mark: LegendSymbol::Message(glyph),
        title: messages::title(glyph),
        meaning: messages::meaning(glyph),
    });
    nodes()
        .into_iter()
        .chain(logs())
        .chain(board())
        .chain(clusters())
        .chain(faults())
        .chain(messages)
        .collect()
}

fn item(mark: LegendSymbol, title: &'static str, meaning: &'static str) -> Item {
    Item { mark, title, meaning }
}

fn nodes() -> [Item; 11] {
    [
        item(
            LegendSymbol::Follower,
            t!("Follower"),
            t!("Only a ring, with its name and its data. The colour of the ring shows its cluster."),
        ),
        item(
            LegendSymbol::Leader,
            t!("Leader"),
            t!(
                "Solid, with a crown. A large crown has the number of its term. While it cannot reach a majority, it is grey, and its crown is hollow."
            ),
        ),
        item(
            LegendSymbol::Candidate,
            t!("Candidate"),
            t!("A thick ring. The node asks the others for their votes."),
        ),
        item(
            LegendSymbol::PreCandidate,
            t!("Pre-candidate"),
            t!("A thin, broken ring. The node only asks whether it could win. Its term stays the same."),
        ),
        item(
            LegendSymbol::Learner,
            t!("Learner"),
            t!(
                "A square. The node receives the log, but it does not vote. It does not count for the quorum."
            ),
        ),
        item(
            LegendSymbol::ElectionRing,
            t!("Election timer"),
            t!("A thin grey ring that empties over time. When it is empty, the node starts an election."),
        ),
        item(
            LegendSymbol::Badge,
            t!("Term"),
            t!(
                "Each election starts a new term. In the Sandbox, every running node shows its term. Elsewhere, a node with data shows it only if it is not that of the only leader. Press E to see the terms of all nodes and entries. “E1 T2” is epoch 1, term 2."
            ),
        ),
        item(
            LegendSymbol::Data,
            t!(in "legend": "Data"),
            t!(
                "A fruit or a label is a value that the node has carried out. Hollow: it is only in the log. Lightly filled, in lessons: it is safe on the disk of a node that has restarted. Dotted: it is not here yet. Crossed out: there is no value. “+1”: the node has one more value."
            ),
        ),
        item(
            LegendSymbol::Down,
            t!("Down"),
            t!(
                "Grey, with the word “down” or a cross. Its entries are grey too: they are still on its disk. After a restart, it must learn again how much of its log is committed."
            ),
        ),
        item(
            LegendSymbol::Paused,
            t!("Paused"),
            t!("Two bars. Its process stands still, but keeps its memory. Messages wait until it continues."),
        ),
        item(
            LegendSymbol::Spare,
            t!("Spare"),
            t!(
                "Dotted: the node knows no cluster. At the edge, it does not belong to any cluster. Inside a cluster, it counts as a member."
            ),
        ),
    ]
}

fn logs() -> [Item; 6] {
    [
        item(
            LegendSymbol::Band,
            t!("Committed"),
            t!(
                "A band behind the log. Some node has committed these indexes. No crash makes the band shorter."
            ),
        ),
        item(
            LegendSymbol::Committed,
            t!("Known to be committed"),
            t!(
                "A filled cell: this node knows that the entry is committed. A cell shows what its entry writes, or a dot. Its term is in a corner. In a row of terms, it shows only the term."
            ),
        ),
        item(
            LegendSymbol::Uncommitted,
            t!("Not known to be committed"),
            t!("An outlined cell. The node has the entry, but does not know whether it is committed."),
        ),
        item(
            LegendSymbol::Missing,
            t!("Missing entry"),
            t!("A dashed cell. Another node of the cluster has this entry, but this node does not."),
        ),
        item(
            LegendSymbol::ConfigCell,
            t!("Configuration entry"),
            t!(
                "A cell with a letter or a diamond. J is C_joint, N is C_new, P is the promise to merge, C_TX, and A is C_abort. A diamond changes the members."
            ),
        ),
        item(LegendSymbol::Boundary, t!("Epoch boundary"), t!("A bar after the entry that ended an epoch.")),
    ]
}

fn board() -> [Item; 5] {
    [
        item(
            LegendSymbol::LostEntry,
            t!("Lost entry"),
            t!("Crossed out, with “lost!”. The entry was committed, and this log had it."),
        ),
        item(
            LegendSymbol::Survivor,
            t!("Surviving copy"),
            t!("A red edge. This entry was committed, but a leader or another node has a different one."),
        ),
        item(
            LegendSymbol::Outvoted,
            t!("Conflicting entry"),
            t!(
                "A hatched cell. Another entry is committed at this index. In rows of logs, a cell after the band is hatched if the latest leader has another entry there."
            ),
        ),
        item(
            LegendSymbol::Believed,
            t!("nextIndex and matchIndex"),
            t!(
                "What the selected leader believes. The triangle is the next entry that it will send. The line is below the entries that it knows to match."
            ),
        ),
        item(
            LegendSymbol::Fold,
            t!("Many entries in one cell"),
            t!(
                "A column such as “1–40” stands for these entries. Click its cell to see them. A grey block is a snapshot. A cluster’s name before index 1 is the data from a merge."
            ),
        ),
    ]
}

fn clusters() -> [Item; 11] {
    [
        item(LegendSymbol::Follows, t!("Follows"), t!("A thin line from a follower to its leader.")),
        item(
            LegendSymbol::Hull,
            t!("Cluster"),
            t!(
                "An outline around its members. It splits or merges when N is committed. It is dashed while none of its nodes knows about it. A part without a majority is grey."
            ),
        ),
        item(
            LegendSymbol::Island,
            t!("Island"),
            t!(
                "This node believes that it is in the cluster of this colour. Usually, it has not yet learned of a split, a merge or its own removal."
            ),
        ),
        item(
            LegendSymbol::Ballots,
            t!("Ballots"),
            t!(
                "A tick is a vote that has reached the candidate, or a member that counts for the leader. A group that lacks votes is yellow."
            ),
        ),
        item(
            LegendSymbol::Pips,
            t!("Copies"),
            t!(
                "In figures: one dot for each node, filled when it has the entry. The bar marks how many are needed."
            ),
        ),
        item(
            LegendSymbol::Proposed,
            t!("Subcluster"),
            t!(
                "The cluster splits along this line. It is dashed while the split is proposed, and solid when J is committed."
            ),
        ),
        item(
            LegendSymbol::Joint,
            t!("Joint phase"),
            t!("A new leader needs a majority of the group on each side of the AND."),
        ),
        item(
            LegendSymbol::Bridge,
            t!(in "legend": "Merge"),
            t!(
                "An arrow between two clusters. Its word is the question of the coordinator, the answer, or the decision."
            ),
        ),
        item(
            LegendSymbol::Keys,
            t!("Key line"),
            t!(
                "All keys in order. Each cluster owns the part in its colour. A letter is the first key of the part to its right. “a–l” means the keys that begin with these letters. A part is not filled while no leader answers for its keys. Click a key to see it in the nodes."
            ),
        ),
        item(
            LegendSymbol::Parts,
            t!("Merge snapshots"),
            t!(
                "One box for each cluster that merges. It is filled when the node has the data of that cluster."
            ),
        ),
        item(
            LegendSymbol::Pulling,
            t!("Pulling"),
            t!("The node is waiting for the entries that it missed in an epoch that has ended."),
        ),
    ]
}

fn faults() -> [Item; 7] {
    [
        item(
            LegendSymbol::Cut,
            t!("Partition"),
            t!("A red zigzag line, or a dashed red border around nodes. No message can cross it."),
        ),
        item(LegendSymbol::Severed, t!("Cut link"), t!("Messages in the direction of the arrow are lost.")),
        item(
            LegendSymbol::WorkingLink,
            t!("Working link"),
            t!(
                "A thick line. If many of a cluster’s links are cut, the picture shows those that still work."
            ),
        ),
        item(
            LegendSymbol::Lost,
            t!("Lost message"),
            t!("It breaks apart and fades at the point where it was lost."),
        ),
        item(
            LegendSymbol::Selected,
            t!("Selected"),
            t!("A solid orange ring. A dotted one marks what a caption is about."),
        ),
        item(
            LegendSymbol::Violated,
            t!("Violated"),
            t!("A red ring with “!”. This node is part of a safety violation."),
        ),
        item(
            LegendSymbol::Client,
            t!("Client"),
            t!(
                "It appears above the cluster that it asks, and says what it wants and what it got. Yellow: it has waited for a long time. If you place it beside a node, a dotted line joins the two."
            ),
        ),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_legend_item_has_a_unique_title_and_a_meaning() {
        let legend = legend();
        assert!(legend.iter().all(|item| !item.title.is_empty() && item.meaning.ends_with('.')));
        let mut titles: Vec<&str> = legend.iter().map(|item| item.title).collect();
        titles.sort_unstable();
        titles.dedup();
        assert_eq!(titles.len(), legend.len());
    }

    #[test]
    fn every_message_symbol_is_in_the_legend() {
        let legend = legend();
        assert!(
            Glyph::ALL
                .iter()
                .all(|&glyph| legend.iter().any(|item| item.mark == LegendSymbol::Message(glyph)))
        );
    }
}
