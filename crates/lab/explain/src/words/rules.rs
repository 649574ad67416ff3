//! Texts about the rules that people can read and change: see [`Rule`].

use recraft_i18n::punctuation::{signs, with_full_stop};
use recraft_i18n::t;
use recraft_protocol::rules::{Decision, Rule};
use recraft_rules::{Example, Likeness};

use super::SentenceKind;

/// The group in which a rule is shown.
#[must_use]
pub const fn rule_subject(rule: Rule) -> SentenceKind {
    match rule {
        Rule::Vote | Rule::Wins | Rule::ForgetsVote | Rule::RestartsTimer | Rule::Survives => {
            SentenceKind::Election
        }
        Rule::Accepts
        | Rule::Keep
        | Rule::RetryAfter
        | Rule::Acknowledges
        | Rule::LearnsCommit
        | Rule::Reached
        | Rule::Commits => SentenceKind::Log,
        Rule::Applies | Rule::MayRead => SentenceKind::Client,
        Rule::QuorumAfterAdding | Rule::MayReconfigure => SentenceKind::Config,
        Rule::WinsDuringSplit | Rule::CommitsDuringSplit => SentenceKind::Split,
        Rule::DecidesMerge | Rule::StartsMerged => SentenceKind::Merge,
        Rule::PullsUpTo => SentenceKind::CatchUp,
    }
}

/// The question that a rule answers.
#[must_use]
pub fn rule_question(rule: Rule) -> &'static str {
    match rule {
        Rule::Vote => t!("Does this node vote for the candidate?"),
        Rule::Wins => t!("Are these votes enough to become leader?"),
        Rule::ForgetsVote => t!("A message arrives. Does this node forget its vote?"),
        Rule::RestartsTimer => t!("Does this event restart the election timer?"),
        Rule::Accepts => t!("Does the follower's log fit the new entries?"),
        Rule::Keep => t!("Which is the last entry of its own log that the follower keeps?"),
        Rule::RetryAfter => {
            t!("The follower refuses the entries. After which entry does the leader try again?")
        }
        Rule::Acknowledges => t!("Up to which entry is the follower's log the same as the leader's?"),
        Rule::LearnsCommit => t!("Up to which entry does the follower commit?"),
        Rule::Reached => {
            t!("Each number is the last entry that a node has. Which entry does a majority have?")
        }
        Rule::Commits => t!("A majority has this entry. Does the leader commit it now?"),
        Rule::Survives => t!("A node crashes and restarts. Does it still have this?"),
        Rule::Applies => t!("A client's request is committed. Does the store apply it?"),
        Rule::MayRead => t!("A client reads a key. Does the leader answer from its own data now?"),
        Rule::WinsDuringSplit => t!("The cluster splits. Are these votes enough to become leader?"),
        Rule::QuorumAfterAdding => t!("Nodes were just added. How many of the members must agree now?"),
        Rule::MayReconfigure => t!("Does the leader start another change of its cluster now?"),
        Rule::CommitsDuringSplit => t!("The cluster splits. Are these nodes enough to commit an entry?"),
        Rule::PullsUpTo => t!("A lagging node pulls. Up to which entry does it get the log?"),
        Rule::DecidesMerge => t!("Does this cluster decide the outcome of the merge now?"),
        Rule::StartsMerged => t!("Clusters have merged. Does this node have enough snapshots to start?"),
    }
}

/// Where the rule is in the papers.
#[must_use]
pub fn rule_source(rule: Rule) -> &'static str {
    match rule {
        Rule::Vote => t!("Raft, sections 5.2 and 5.4.1"),
        Rule::Wins | Rule::RestartsTimer => t!("Raft, section 5.2"),
        Rule::ForgetsVote => t!("Raft, section 5.1"),
        Rule::Accepts
        | Rule::Keep
        | Rule::RetryAfter
        | Rule::Acknowledges
        | Rule::LearnsCommit
        | Rule::Reached => t!("Raft, section 5.3"),
        Rule::Commits => t!("Raft, section 5.4.2"),
        Rule::Survives => t!("Raft, Figure 2"),
        Rule::Applies => t!("Raft, section 8"),
        Rule::MayRead => t!("Ongaro's dissertation, section 6.4"),
        Rule::WinsDuringSplit
        | Rule::MayReconfigure
        | Rule::CommitsDuringSplit
        | Rule::PullsUpTo
        | Rule::DecidesMerge
        | Rule::StartsMerged => t!("ReCraft, section III"),
        Rule::QuorumAfterAdding => t!("ReCraft, section IV"),
    }
}

/// The values that the function can use, as they are written in it.
#[must_use]
pub const fn rule_values(rule: Rule) -> &'static [&'static str] {
    match rule {
        Rule::Vote => &[
            "me.votedFor",
            "me.last.term",
            "me.last.index",
            "candidate.id",
            "candidate.last.term",
            "candidate.last.index",
        ],
        Rule::Wins => &["votes.length", "members.length"],
        Rule::ForgetsVote => &["me.term", "message.term"],
        Rule::RestartsTimer => &[
            "event",
            "\"heard from leader\"",
            "\"granted vote\"",
            "\"refused vote\"",
            "\"heard from old leader\"",
            "\"client request\"",
        ],
        Rule::Accepts => {
            &["me.log[3]?.term", "me.last.index", "message.previous.index", "message.previous.term"]
        }
        Rule::Keep => &["message.entries", "entry.index", "entry.term", "me.log[3]?.term", "me.last.index"],
        Rule::RetryAfter => &["message.previous.index", "me.last.index", "me.commit"],
        Rule::Acknowledges => &["message.previous.index", "message.entries.length", "me.last.index"],
        Rule::LearnsCommit => &[
            "message.commit",
            "message.previous.index",
            "message.entries.length",
            "me.commit",
            "me.last.index",
        ],
        Rule::Reached => &["matched", "matched.length", "matched.toSorted((a, b) => b - a)"],
        Rule::Commits => &["entry.index", "entry.term", "me.term", "me.commit"],
        Rule::Survives => &["field", "\"term\"", "\"votedFor\"", "\"log\""],
        Rule::Applies => &["request", "newest"],
        Rule::MayRead => &["me.committedInTerm", "me.confirmedByQuorum"],
        Rule::WinsDuringSplit => &["votes", "subclusters", "members.includes(node)", "members.length"],
        Rule::QuorumAfterAdding => &["members.length", "oldQuorum"],
        Rule::MayReconfigure => &["me.configuration", "me.commit", "me.log[me.commit]?.term", "me.term"],
        Rule::CommitsDuringSplit => &[
            "step",
            "\"C_joint\"",
            "\"C_new\"",
            "have",
            "members",
            "subcluster",
            "subcluster.includes(node)",
        ],
        Rule::PullsUpTo => &["boundary", "commit"],
        Rule::DecidesMerge => &["role", "\"coordinator\"", "\"participant\"", "yes", "no", "clusters"],
        Rule::StartsMerged => &["snapshots", "clusters"],
    }
}

/// Hints for people who write the rule themselves. Each one says more than the one before.
#[must_use]
#[expect(clippy::too_many_lines, reason = "a table with one row for each rule")]
pub fn rule_hints(rule: Rule) -> Vec<&'static str> {
    match rule {
        Rule::Vote => vec![
            t!(
                "A node has one vote in each term. me.votedFor is null, or the node that it has voted for. That node may ask again."
            ),
            t!(
                "The new leader must have all committed entries. So compare the last entries of the two logs."
            ),
            t!(
                "The later term wins. If the terms are equal, the longer log wins. Equal logs are good enough."
            ),
        ],
        Rule::Wins => vec![
            t!(
                "Two leaders in one term must be impossible. So two groups of voters must always share a node."
            ),
            t!("More than half of the members is enough. Exactly half is not."),
        ],
        Rule::ForgetsVote => vec![
            t!("A vote is valid for one term."),
            t!("The node enters a new term when a message has a higher term than its own."),
        ],
        Rule::RestartsTimer => vec![
            t!(
                "The timer says how long the node waits for a leader. Which events show that a leader is there, or will be soon?"
            ),
            t!("There are two: entries or a heartbeat from the leader, and a vote that this node has given."),
        ],
        Rule::Accepts => vec![
            t!("Each message names the entry before the new ones. Does the follower have the same entry?"),
            t!(
                "An entry is the same if its index and its term are equal. Write ?. because the log can be too short."
            ),
        ],
        Rule::Keep => vec![
            t!(
                "The message can be old, or its entries may be there already. Then the follower must not delete anything."
            ),
            t!(
                "Look at the new entries one by one. Find the first that the follower does not have with the same term."
            ),
        ],
        Rule::RetryAfter => vec![
            t!("The logs are different at message.previous. Go one entry back."),
            t!(
                "The follower's log can be much shorter. And its committed entries are certainly the same as the leader's."
            ),
        ],
        Rule::Acknowledges => vec![
            t!("Only the entries up to the end of this message have been compared."),
            t!("Start from message.previous.index, and count the entries."),
        ],
        Rule::LearnsCommit => vec![
            t!("The leader's commit index can be beyond the entries that this follower has compared."),
            t!("The commit index never goes back. Math.min and Math.max help."),
        ],
        Rule::Reached => vec![
            t!("Sort the numbers, and look at one place in the list."),
            t!("Sort from large to small. With 5 nodes, take the third number: sorted[2]."),
        ],
        Rule::Commits => vec![
            t!(
                "Figure 8 of the paper shows an entry that a majority has, and that a later leader overwrites."
            ),
            t!("A leader counts only for entries of its own term. Earlier entries are committed with them."),
        ],
        Rule::Survives => vec![
            t!("What would go wrong if the node did not remember it?"),
            t!("Without its vote, it could vote twice. Without its log, committed entries could be lost."),
        ],
        Rule::Applies => vec![
            t!("A client that gets no response sends its request again, with the same number."),
            t!("newest is the highest number of this client that the store has applied. It is 0 at first."),
        ],
        Rule::MayRead => vec![
            t!("Another node may already be leader. Who can tell?"),
            t!(
                "A new leader does not know yet which entries are committed, until it has committed one itself."
            ),
        ],
        Rule::WinsDuringSplit => vec![
            t!("Each subcluster may soon decide alone. So each of them must agree."),
            t!("For each subcluster, count only the votes of its own members."),
        ],
        Rule::QuorumAfterAdding => vec![
            t!("Each new quorum must share a node with each old one."),
            t!(
                "A majority is the least. If oldQuorum nodes can decide without you, all others are not enough."
            ),
        ],
        Rule::MayReconfigure => vec![
            t!("P1: the last configuration must be committed. me.configuration is its index."),
            t!("P3: the leader must have committed an entry of its own term."),
        ],
        Rule::CommitsDuringSplit => vec![
            t!(
                "step is the last entry of the split in the leader's log. have lists the nodes that have the entry to commit."
            ),
            t!(
                "After C_joint, the old cluster still decides. After C_new, the leader's own subcluster decides alone."
            ),
        ],
        Rule::PullsUpTo => vec![
            t!(
                "boundary is the entry that ends the epoch. commit is the commit index of the node that answers."
            ),
            t!("Only the entries up to the epoch boundary are the same in all subclusters."),
        ],
        Rule::DecidesMerge => vec![
            t!(
                "yes and no count the votes that this cluster knows. Without a yes from all clusters, the decision is to abort."
            ),
            t!("Only the coordinator decides. One no is enough to abort."),
        ],
        Rule::StartsMerged => vec![
            t!("Each old cluster has left one snapshot with its keys."),
            t!("This node can become leader. Then it must have the keys of all clusters."),
        ],
    }
}

/// An answer in a few words.
#[must_use]
pub fn answer_words(answer: Decision) -> String {
    match answer {
        Decision::Is(true) => t!(in "answer": "Yes").to_owned(),
        Decision::Is(false) => t!(in "answer": "No").to_owned(),
        Decision::Number(number) => number.to_string(),
    }
}

/// What a text of a rule does wrong. `None` if it answers like the rule of the papers.
#[must_use]
pub fn wrong_rule(rule: Rule, likeness: &Likeness) -> Option<String> {
    match likeness {
        Likeness::Right => None,
        Likeness::Usual(usual) => Some(usual.explanation().to_owned()),
        Likeness::Other(Some(found)) => Some(example(found)),
        Likeness::Other(None) => Some(t!("The function “{name}” is missing.", name = rule.name())),
    }
}

/// A situation in which the reader's rule is wrong. It shows only the arguments, because the right text would be the
/// solution.
fn example(example: &Example) -> String {
    let given: Vec<String> = example.given.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    let given = given.join(signs().comma);
    let papers = answer_words(example.papers);
    match &example.answer {
        Ok(answer) => t!(
            "An example: {values}. Your rule answers “{own}”, and the rule of the papers “{papers}”.",
            values = given,
            own = answer_words(*answer),
            papers
        ),
        Err(none) => t!(
            "Your rule has no answer: {what} An example: {values}.",
            what = with_full_stop(&none.what),
            values = given
        ),
    }
}
