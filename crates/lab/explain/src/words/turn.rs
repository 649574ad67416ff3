//! Sentences for a person who is a node: the question, the answers, and the reason for the right one.

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::Stage;
use recraft_protocol::message::Body;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{Index, LogId, NodeId, NodeSet};
use recraft_sim::turn::{Answer, OldCluster, Turn};

use super::lists::{all_of, entries, quorum, time};

#[must_use]
pub fn role(turn: &Turn, names: &NodeNames) -> String {
    let node = turn.me.id();
    match turn.right {
        Answer::Vote(_) => t!("You are {node}, a voter", node = names.of(node)),
        Answer::Accept(_) | Answer::Keep(_) => t!("You are {node}, a follower", node = names.of(node)),
        Answer::Commit(_) | Answer::Alone(_) => t!("You are {node}, the leader", node = names.of(node)),
        Answer::Start(_) => t!("You are {node}, in a merged cluster", node = names.of(node)),
        Answer::Lead(_) => t!("You are {node}, a candidate", node = names.of(node)),
    }
}

/// What the message says, or what the node waits for.
#[must_use]
pub fn situation(turn: &Turn, names: &NodeNames) -> String {
    let from = turn.sender();
    let now = time(turn.at());
    let index = turn.entry.index;
    let then = time(turn.entry.at);
    let sent = entries(index + 1, turn.sent());
    match turn.right {
        Answer::Alone(_) => t!("Your cluster has promised to merge, but the coordinator is silent.").into(),
        Answer::Start(_) => situation_in_merge(turn, names),
        Answer::Vote(_) if has_same_data(turn) => match turn.me.voted_for() {
            None => {
                t!("{from} has the same data as you, and wants to lead {now}.", from = names.of(from), now)
            }
            Some(other) if turn.me.at() == turn.at() => t!(
                "{from} wants to lead {now}, too. In this term, you voted for {other}.",
                from = names.of(from),
                now,
                other = names.of(other)
            ),
            Some(other) => t!(
                "In {then}, you voted for {other}. Now {from} wants to lead {now}.",
                then = time(turn.me.at()),
                other = names.of(other),
                from = names.of(from),
                now
            ),
        },
        Answer::Vote(_) if index == 0 => {
            t!("{from} asks for your vote in {now}. Its log is empty.", from = names.of(from), now)
        }
        Answer::Vote(_) => t!(
            "{from} asks for your vote in {now}. Its last entry has index {index} and {then}.",
            from = names.of(from),
            now,
            index,
            then
        ),
        Answer::Accept(_) if index == 0 => {
            t!(
                "{from} is the leader of {now}, and sends you {sent}. Its log begins there.",
                from = names.of(from),
                now,
                sent
            )
        }
        Answer::Accept(_) => t!(
            "{from} is the leader of {now}, and sends you {sent}. In its log, entry {index} has {then}.",
            from = names.of(from),
            now,
            sent,
            index,
            then
        ),
        Answer::Keep(_) => t!(
            "{from} sends you {sent}, and you accept the message. Your own log already goes up to entry {last}.",
            from = names.of(from),
            sent,
            last = turn.me.log().last().index
        ),
        Answer::Commit(_) => t!(
            "You lead in {now}, and {from} answers. Now {nodes} have entry {index}, which is from {then}.",
            now,
            from = names.of(from),
            nodes = all_of(
                names
                    .each(turn.me.configuration().members.iter().filter(|&node| turn.matched(node) >= index))
            ),
            index,
            then
        ),
        Answer::Lead(_) if subclusters(&turn.me, names).is_some() => {
            two_sentences(t!("Your cluster is splitting."), own_votes(&turn.votes(), names))
        }
        Answer::Lead(_) => own_votes(&turn.votes(), names),
    }
}

fn own_votes(votes: &NodeSet, names: &NodeNames) -> String {
    t!("You now have the votes of {nodes}.", nodes = all_of(names.each(votes.iter())))
}

fn situation_in_merge(turn: &Turn, names: &NodeNames) -> String {
    let clusters = turn.old_clusters();
    let Some(Body::PartSnapshot { snapshot, .. }) = turn.body() else { return merged_data(&clusters) };
    let from = names.of(turn.sender());
    let sends = t!("{from} sends you the data of {cluster}.", from, cluster = snapshot.cluster);
    if clusters.iter().all(|old| old.is_here) {
        let here = all_of(clusters.iter().map(|old| old.cluster));
        two_sentences(sends, t!("With it, you have the data of {here}.", here))
    } else {
        two_sentences(sends, merged_data(&clusters))
    }
}

/// Whether the sentences of a turn speak of logs. Then the picture must show them.
#[must_use]
pub fn is_about_logs(turn: &Turn) -> bool {
    match turn.right {
        Answer::Vote(_) => !has_same_data(turn),
        Answer::Accept(_) | Answer::Keep(_) | Answer::Commit(_) => true,
        Answer::Lead(_) | Answer::Alone(_) | Answer::Start(_) => false,
    }
}

/// Whether a candidate has the log of the voter, and all of it is committed. Then a beginner need not hear of logs.
fn has_same_data(turn: &Turn) -> bool {
    turn.entry == turn.me.log().last() && turn.me.commit() == turn.entry.index
}

fn merged_data(clusters: &[OldCluster]) -> String {
    let names = |is_here| all_of(clusters.iter().filter(|old| old.is_here == is_here).map(|old| old.cluster));
    if clusters.iter().all(|old| old.is_here) {
        t!("You have the data of {here}.", here = names(true))
    } else if clusters.iter().any(|old| old.is_here) {
        t!(
            "You have the data of {here}, but that of {missing} has not arrived.",
            here = names(true),
            missing = names(false)
        )
    } else {
        t!("The data of {missing} has not arrived.", missing = names(false))
    }
}

fn subclusters(me: &Node, names: &NodeNames) -> Option<String> {
    let (Stage::SplitEntering(plan) | Stage::SplitLeaving(plan)) = &me.configuration().stage else {
        return None;
    };
    Some(all_of(plan.subs.iter().map(|sub| format!("{{{}}}", names.list(&sub.members)))))
}

#[must_use]
pub fn question(turn: &Turn, names: &NodeNames) -> String {
    match turn.right {
        Answer::Vote(_) => t!("Do you vote for {from}?", from = names.of(turn.sender())),
        Answer::Accept(_) => t!("Do you accept {sent}?", sent = entries(turn.entry.index + 1, turn.sent())),
        Answer::Keep(_) => t!("Which is the last entry of your own log that you keep?").into(),
        Answer::Commit(_) => t!("Do you commit entry {index}?", index = turn.entry.index),
        Answer::Lead(_) => t!("Are you elected?").into(),
        Answer::Alone(_) => t!("Do you cancel the merge alone?").into(),
        Answer::Start(_) => t!("Do you start with this data?").into(),
    }
}

/// The text of its button.
#[must_use]
pub fn label(turn: &Turn, answer: Answer, names: &NodeNames) -> String {
    match answer {
        Answer::Vote(true) => t!("Vote for {from}", from = names.of(turn.sender())),
        _ => choice(answer),
    }
}

/// The same where its turn is not known.
#[must_use]
pub fn choice(answer: Answer) -> String {
    match answer {
        Answer::Vote(true) => t!("Vote for it").into(),
        Answer::Accept(true) => t!("Accept").into(),
        Answer::Vote(false) | Answer::Accept(false) => t!("Refuse").into(),
        Answer::Keep(0) => t!("Keep nothing").into(),
        Answer::Keep(index) => t!("Entry {index}", index),
        Answer::Commit(true) => t!("Commit it").into(),
        Answer::Lead(true) => t!("Lead").into(),
        Answer::Alone(true) => t!("Cancel it").into(),
        Answer::Start(true) => t!("Start now").into(),
        Answer::Commit(false) | Answer::Lead(false) | Answer::Alone(false) | Answer::Start(false) => {
            t!("Wait").into()
        }
    }
}

/// What the person has done.
#[must_use]
pub fn deed(turn: &Turn, answer: Answer, names: &NodeNames) -> String {
    match answer {
        Answer::Vote(true) => t!("You voted for {from}", from = names.of(turn.sender())),
        Answer::Accept(true) => t!("You accepted").into(),
        Answer::Vote(false) | Answer::Accept(false) => t!("You refused").into(),
        Answer::Keep(0) => t!("You kept nothing").into(),
        Answer::Keep(index) => t!("You kept your log up to entry {index}", index),
        Answer::Commit(true) => t!("You committed entry {index}", index = turn.entry.index),
        Answer::Lead(true) => t!("You became leader").into(),
        Answer::Alone(true) => t!("You cancelled the merge").into(),
        Answer::Start(true) => t!("You started").into(),
        Answer::Commit(false) | Answer::Lead(false) | Answer::Alone(false) | Answer::Start(false) => {
            t!("You waited").into()
        }
    }
}

/// What the papers do instead.
#[must_use]
pub fn correction(turn: &Turn) -> String {
    let protocol = if turn.me.configuration().stage == Stage::Stable { "Raft" } else { "ReCraft" };
    match turn.right {
        Answer::Vote(true) => t!("Raft votes here.").into(),
        Answer::Accept(true) => t!("Raft accepts here.").into(),
        Answer::Vote(false) | Answer::Accept(false) => t!("Raft refuses here.").into(),
        Answer::Keep(0) => t!("Raft keeps nothing here.").into(),
        Answer::Keep(index) => t!("Raft keeps the log up to entry {index} here.", index),
        Answer::Commit(true) => t!("Raft commits here.").into(),
        Answer::Commit(false) => t!("Raft waits here.").into(),
        Answer::Alone(_) | Answer::Start(false) => t!("ReCraft waits here.").into(),
        Answer::Start(true) => t!("ReCraft starts here.").into(),
        Answer::Lead(true) => t!("In {protocol}, you are elected now.", protocol),
        Answer::Lead(false) => t!("In {protocol}, you are not elected yet.", protocol),
    }
}

/// Why the right answer is right.
#[must_use]
pub fn reason(turn: &Turn, names: &NodeNames) -> String {
    let index = turn.entry.index;
    let then = time(turn.entry.at);
    let log = turn.me.log();
    match turn.right {
        Answer::Vote(_) => reason_of_vote(turn, names),
        Answer::Alone(_) => t!(
            "The coordinator relies on your promise, and may already have decided to merge. So you ask it again."
        )
        .into(),
        Answer::Start(false) => {
            t!("After you start, you can become leader. Then clients would not find the missing data. So you ask for it again.").into()
        }
        Answer::Start(true) => t!("You have the data of every old cluster. So clients find all of it, even if you become leader.").into(),
        Answer::Accept(true) if index == 0 => t!("No entry comes before these, so nothing can differ.").into(),
        Answer::Accept(true) => {
            t!("Your entry {index} has {then}, too. So both logs are the same up to there.", index, then)
        }
        Answer::Accept(false) => match log.id(index) {
            Some(own) => t!(
                "Your entry {index} has {own}, not {then}. So the logs already differ before the new entries. The leader must begin earlier.",
                index,
                own = time(own.at),
                then
            ),
            None => t!("You have no entry {index}, so your log would have a gap. The leader must begin earlier.", index),
        },
        Answer::Keep(keep) if keep < log.last().index => t!(
            "Your entry {first} has another term than that of the leader. You delete it and all after it, but nothing before it.",
            first = keep + 1
        ),
        Answer::Keep(keep) if keep > turn.sent() => t!(
            "None of these entries conflicts with yours. The message may be late, and your later entries may be committed. So you delete nothing."
        )
        .into(),
        Answer::Keep(_) => t!("None of these entries conflicts with yours, so you delete nothing.").into(),
        Answer::Commit(true) => t!(
            "Entry {index} is from your own term, and a quorum has it. This also commits all entries before it.",
            index
        ),
        Answer::Commit(false) => t!(
            "Entry {index} is from an earlier term. Another node may have an entry of a later term there, and may still win an election. So a leader counts only for entries of its own term.",
            index
        ),
        Answer::Lead(_) => {
            let needed = turn.me.election_quorum();
            let rule = if subclusters(&turn.me, names).is_some() && needed.0.len() > 1 {
                t!("During a split, you need a majority of every subcluster.").to_owned()
            } else {
                t!("You need these votes: {votes}.", votes = quorum(&needed, names))
            };
            match needed.missing(&turn.votes()) {
                0 => rule + signs().space + t!("You have enough votes."),
                count => rule + signs().space + &tn!(count, "{count} vote is missing.", "{count} votes are missing."),
            }
        }
    }
}

/// What it costs to say no where the rule allows a yes.
#[must_use]
pub fn delay(turn: &Turn, names: &NodeNames) -> String {
    let from = turn.sender();
    match turn.right {
        Answer::Vote(_) => {
            t!("{from} must win without your vote, or the nodes need a new election.", from = names.of(from))
        }
        Answer::Accept(_) | Answer::Keep(_) => {
            t!("{from} must send these entries again.", from = names.of(from))
        }
        Answer::Commit(_) => t!("Clients wait longer for their responses.").into(),
        Answer::Lead(_) => t!("You need one more vote now, or a new election.").into(),
        Answer::Alone(_) | Answer::Start(_) => {
            t!("The merged cluster must do without you for longer.").into()
        }
    }
}

fn reason_of_vote(turn: &Turn, names: &NodeNames) -> String {
    let from = turn.sender();
    let theirs = turn.entry;
    let mine = turn.me.log().last();
    if let Some(other) = turn.me.voted_for()
        && turn.me.at() == turn.at()
    {
        return t!(
            "You have already voted for {other} in this term. With one vote each, only one node can get more than half of the votes.",
            other = names.of(other)
        );
    }
    if has_same_data(turn) {
        return match turn.me.voted_for() {
            Some(_) => t!(
                "A new term is a new election, so you have a new vote. It counts only when it reaches {from}.",
                from = names.of(from)
            ),
            None => {
                t!(
                    "You had not voted in this term, and the nodes need a leader. Your vote counts only when it reaches {from}.",
                    from = names.of(from)
                )
            }
        };
    }
    let own = time(mine.at);
    let then = time(theirs.at);
    let logs = match theirs.at.cmp(&mine.at) {
        _ if theirs == mine => t!("Both logs end in the same way.").into(),
        _ if mine.index == 0 => t!("Your own log is empty.").into(),
        _ if theirs.index == 0 => t!("The log of {from} is empty.", from = names.of(from)),
        std::cmp::Ordering::Equal if theirs.index > mine.index => {
            t!("Both last entries have {own}, and the log of {from} is longer.", own, from = names.of(from))
        }
        std::cmp::Ordering::Equal => t!("Both last entries have {own}, and your log is longer.", own),
        later if later.reverse() == theirs.index.cmp(&mine.index) => t!(
            "Your last entry has {own}, and that of {from} has {then}. The later term wins, even against a longer log.",
            own,
            from = names.of(from),
            then
        ),
        _ => t!(
            "Your last entry has {own}, and that of {from} has {then}. The later term wins.",
            own,
            from = names.of(from),
            then
        ),
    };
    match turn.right {
        Answer::Vote(true) => t!("You have not voted in this term.").to_owned() + signs().space + &logs,
        _ => {
            logs + signs().space
                + &t!("Your last entry may be committed, and {from} does not have it.", from = names.of(from))
        }
    }
}

/// Everything that a node knows, in lines for a screen reader. `turn` adds the entries that its message brings.
#[must_use]
pub fn knowledge(me: &Node, turn: Option<&Turn>, names: &NodeNames) -> Vec<String> {
    /// More entries would take too long to read out.
    const ENTRIES_MAX: Index = 12;
    let terms = |owner: NodeId, ids: Vec<LogId>| {
        let terms: Vec<String> = ids.iter().map(|id| id.at.term.to_string()).collect();
        let entries = entries(ids.first()?.index, ids.last()?.index);
        Some(t!(
            "Log of {owner}, terms of {entries}: {terms}",
            owner = names.of(owner),
            entries,
            terms = terms.join(" ")
        ))
    };
    let node = me.id();
    let last = me.log().last().index;
    let first =
        turn.map_or(last, |turn| turn.entry.index.min(last)).min((last + 1).saturating_sub(ENTRIES_MAX));
    let own = terms(node, (first.max(1)..=last).filter_map(|index| me.log().id(index)).collect());
    let sent = turn.and_then(|turn| match turn.body() {
        Some(Body::Append { entries, .. }) => {
            terms(turn.sender(), entries.iter().map(|entry| entry.id).collect())
        }
        _ => None,
    });
    let mut lines =
        vec![term_and_vote(me, names), own.unwrap_or_else(|| t!("Your own log is empty.").into())];
    if me.commit() > 0 {
        lines.push(t!("You know that the log is committed up to entry {index}.", index = me.commit()));
    }
    lines.extend(around(me, turn, names));
    lines.extend(sent);
    lines
}

/// The same for the ring, which has the data of the node in the place of its log. `data` has a text for each key.
#[must_use]
pub fn knowledge_without_logs(
    me: &Node,
    turn: Option<&Turn>,
    data: &[String],
    names: &NodeNames,
) -> Vec<String> {
    let mut lines = vec![term_and_vote(me, names)];
    if !data.is_empty() {
        lines.push(t!("Your data: {data}.", data = data.join(signs().semicolon)));
    }
    lines.extend(around(me, turn, names));
    lines
}

fn term_and_vote(me: &Node, names: &NodeNames) -> String {
    let node = names.of(me.id());
    let now = time(me.at());
    match me.voted_for() {
        Some(other) => {
            t!(
                "You are {node}, in {now}. In this term, you have voted for {other}.",
                node,
                now,
                other = names.of(other)
            )
        }
        None => t!("You are {node}, in {now}. In this term, you have not voted.", node, now),
    }
}

/// What a node knows of the others.
fn around(me: &Node, turn: Option<&Turn>, names: &NodeNames) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(groups) = subclusters(me, names) {
        lines.push(t!("The subclusters are {groups}.", groups));
    }
    if let Some(turn) = turn {
        lines.push(situation(turn, names));
        // The situation leaves this to the picture, to have room for the earlier vote.
        if matches!(turn.right, Answer::Vote(_)) && has_same_data(turn) && me.voted_for().is_some() {
            lines.push(t!("{from} has the same data as you.", from = names.of(turn.sender())));
        }
    } else if let Role::Candidate { votes, .. } = me.role() {
        lines.push(own_votes(votes, names));
    } else if me.exchange().is_some() {
        lines.push(merged_data(&OldCluster::all(me)));
    }
    lines
}
