//! The usual wrong answers: what people write for a rule when they get it wrong, and what happens then.

use recraft_i18n::t;
use recraft_protocol::rules::Rule;

/// A wrong text of a rule.
#[derive(Clone, Copy, Debug)]
pub struct Usual {
    pub rule: Rule,
    pub text: &'static str,
    /// Whether long random runs show that it is wrong. Some wrong answers only make the cluster slower. Others need a node
    /// that stays down, as in the short runs of a check.
    pub is_found: bool,
    says: fn() -> &'static str,
}

impl Usual {
    /// What this text does, and what to think about. It does not contain the solution.
    #[must_use]
    pub fn explanation(&self) -> &'static str {
        (self.says)()
    }
}

const fn found(rule: Rule, text: &'static str, says: fn() -> &'static str) -> Usual {
    Usual { rule, text, is_found: true, says }
}

const fn slow(rule: Rule, text: &'static str, says: fn() -> &'static str) -> Usual {
    Usual { rule, text, is_found: false, says }
}

/// All of them, by rule.
pub const ALL: [Usual; 53] = [
    found(Rule::Vote, "function vote(me, candidate) { return true; }", || {
        t!("This node votes for every candidate that asks. How many votes may it give in one term?")
    }),
    found(Rule::Vote, "function vote(me, candidate) { return false; }", || {
        t!("This node never votes for another node. Then no candidate gets a majority.")
    }),
    found(
        Rule::Vote,
        "function vote(me, candidate) {
           if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
           return candidate.last.index >= me.last.index;
         }",
        || t!("This node compares the logs, but it can vote for two candidates in one term. Look at me.votedFor."),
    ),
    found(
        Rule::Vote,
        "function vote(me, candidate) { return me.votedFor === null || me.votedFor === candidate.id; }",
        || t!("This node votes only once in a term, but the candidate's log can lack committed entries. Compare the logs."),
    ),
    found(
        Rule::Vote,
        "function vote(me, candidate) {
           return (me.votedFor === null || me.votedFor === candidate.id) && candidate.last.index >= me.last.index;
         }",
        || t!("This node compares only the length of the logs. A long log can end with old entries, which were never committed."),
    ),
    found(
        Rule::Vote,
        "function vote(me, candidate) {
           return (me.votedFor === null || me.votedFor === candidate.id) && candidate.last.term >= me.last.term;
         }",
        || t!("This node compares only the last terms. If they are equal, one log can still be shorter than the other."),
    ),
    found(
        Rule::Vote,
        "function vote(me, candidate) {
           if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
           if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
           return candidate.last.index > me.last.index;
         }",
        || t!("This node wants a longer log than its own. If all logs are equal, no candidate can win."),
    ),
    found(
        Rule::Vote,
        "function vote(me, candidate) {
           if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
           return candidate.last.term >= me.last.term && candidate.last.index >= me.last.index;
         }",
        || t!("This is safe, but too strict. A log with a later last term is more up to date, even if it is shorter."),
    ),
    slow(
        Rule::Vote,
        "function vote(me, candidate) {
           if (me.votedFor !== null) return false;
           if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
           return candidate.last.index >= me.last.index;
         }",
        || t!("This is safe. But if the answer gets lost, the candidate asks again, and then this node refuses."),
    ),
    found(Rule::Wins, "function wins(votes, members) { return votes.length >= members.length / 2; }", || {
        t!("Half of the members is not a majority. With four members, two candidates can win in the same term.")
    }),
    slow(Rule::Wins, "function wins(votes, members) { return votes.length === members.length; }", || {
        t!("This is safe, but all members must vote. If one node is down, there is no leader.")
    }),
    found(Rule::Wins, "function wins(votes, members) { return votes.length >= 2; }", || {
        t!("Two votes are a majority only in a cluster of two or three members.")
    }),
    found(Rule::ForgetsVote, "function forgetsVote(me, message) { return message.term >= me.term; }", || {
        t!("This node forgets its vote at each message of the same term. Then it can vote again in this term.")
    }),
    found(Rule::ForgetsVote, "function forgetsVote(me, message) { return true; }", || {
        t!("This node forgets its vote at each message. Then it can vote twice in one term.")
    }),
    found(Rule::ForgetsVote, "function forgetsVote(me, message) { return false; }", || {
        t!("This node keeps its vote for ever. A vote counts only for one term, and each new term needs new votes.")
    }),
    found(Rule::RestartsTimer, "function restartsTimer(event) { return true; }", || {
        t!("Everything restarts the election timer, also requests of clients. While clients ask, no node starts an election.")
    }),
    found(Rule::RestartsTimer, "function restartsTimer(event) { return false; }", || {
        t!("A leader cannot stop the elections of its followers. It loses its office again and again.")
    }),
    slow(Rule::RestartsTimer, "function restartsTimer(event) { return event === \"heard from leader\"; }", || {
        t!("This is safe. But a node that has just voted can start an election itself, before the new leader is known.")
    }),
    slow(
        Rule::RestartsTimer,
        "function restartsTimer(event) { return event !== \"client request\" && event !== \"heard from old leader\"; }",
        || t!("This is safe. But a candidate with an old log delays the elections of all nodes that refuse to vote for it."),
    ),
    found(Rule::Accepts, "function accepts(me, message) { return true; }", || {
        t!("This follower accepts every message. If its own earlier entries are different, the two logs differ from then on.")
    }),
    found(Rule::Accepts, "function accepts(me, message) { return me.last.index >= message.previous.index; }", || {
        t!("This follower has an entry at that index, but it can be another one. What else identifies an entry?")
    }),
    found(Rule::Accepts, "function accepts(me, message) { return me.last.index === message.previous.index; }", || {
        t!("This follower accepts entries only at the end of its log. So it can never replace entries that conflict.")
    }),
    found(Rule::Keep, "function keep(me, message) { return message.previous.index; }", || {
        t!("This follower deletes all its later entries, also when a message is old or empty. It may have acknowledged them.")
    }),
    found(Rule::Keep, "function keep(me, message) { return me.last.index; }", || {
        t!("This follower never deletes an entry, even if the leader has another one at the same index.")
    }),
    found(Rule::Keep, "function keep(me, message) { return me.commit; }", || {
        t!("This follower deletes entries that it has acknowledged, but that it does not know to be committed yet.")
    }),
    found(Rule::RetryAfter, "function retryAfter(me, message) { return message.previous.index; }", || {
        t!("The leader tries the same place again and again, and the follower always refuses.")
    }),
    found(Rule::RetryAfter, "function retryAfter(me, message) { return me.last.index; }", || {
        t!("This helps if the log is too short. If the entry conflicts, the leader must go further back.")
    }),
    slow(Rule::RetryAfter, "function retryAfter(me, message) { return me.commit; }", || {
        t!("This is right, but the leader sends more entries than necessary.")
    }),
    found(Rule::Acknowledges, "function acknowledges(me, message) { return me.last.index; }", || {
        t!("The end of this log can contain old entries that the leader does not have. Which entries has the message checked?")
    }),
    found(Rule::Acknowledges, "function acknowledges(me, message) { return message.previous.index; }", || {
        t!("This follower never acknowledges the new entries. So they cannot be committed.")
    }),
    found(Rule::LearnsCommit, "function learnsCommit(me, message) { return message.commit; }", || {
        t!("The leader has committed its own entries. This follower may have other entries at the same indexes.")
    }),
    found(Rule::LearnsCommit, "function learnsCommit(me, message) { return Math.min(message.commit, me.last.index); }", || {
        t!("The end of this log can contain old entries. Which of its entries has this message checked?")
    }),
    found(Rule::LearnsCommit, "function learnsCommit(me, message) { return me.commit; }", || {
        t!("This follower never learns that an entry is committed, so it never applies one.")
    }),
    found(Rule::Reached, "function reached(matched) { return matched.toSorted((a, b) => b - a)[0]; }", || {
        t!("One node has this entry, but a majority may not. If this node fails, the entry is lost.")
    }),
    found(
        Rule::Reached,
        "function reached(matched) { return matched.toSorted((a, b) => b - a)[Math.floor((matched.length - 1) / 2)]; }",
        || t!("This is right with an odd number of nodes. With four nodes, only two have this entry."),
    ),
    slow(Rule::Reached, "function reached(matched) { return Math.min(...matched); }", || {
        t!("This is safe, but all members must have the entry. If one node is down, the leader cannot commit anything.")
    }),
    found(Rule::Commits, "function commits(me, entry) { return true; }", || {
        t!("A quorum has this entry of an earlier term. A later leader can still overwrite it: this is Figure 8 of the paper.")
    }),
    found(Rule::Survives, "function survives(field) { return field === \"term\" || field === \"log\"; }", || {
        t!("This node forgets its vote when it restarts. Then it can vote again in the same term.")
    }),
    found(Rule::Survives, "function survives(field) { return field === \"term\" || field === \"votedFor\"; }", || {
        t!("This node forgets its log when it restarts. It has acknowledged entries that are now lost.")
    }),
    found(Rule::Applies, "function applies(request, newest) { return request >= newest; }", || {
        t!("A client that gets no response sends its request again, with the same number. This node then applies it twice.")
    }),
    found(Rule::MayRead, "function mayRead(me) { return me.committedInTerm; }", || {
        t!("Another node may have become leader in the meantime. Then this node answers with old data.")
    }),
    found(Rule::MayRead, "function mayRead(me) { return me.confirmedByQuorum; }", || {
        t!("A new leader may not know yet which entries are committed. Then it answers with old data.")
    }),
    found(
        Rule::WinsDuringSplit,
        "function winsDuringSplit(votes, subclusters) {
           const all = subclusters.reduce((sum, members) => sum + members.length, 0);
           return votes.length > all / 2;
         }",
        || t!("This is a majority of the old cluster. A subcluster may already be on its own, and elect another leader."),
    ),
    found(
        Rule::QuorumAfterAdding,
        "function quorumAfterAdding(members, oldQuorum) { return Math.floor(members.length / 2) + 1; }",
        || t!("This majority of the new members may not contain any node of an old majority. Both could decide."),
    ),
    found(Rule::MayReconfigure, "function mayReconfigure(me) { return me.configuration <= me.commit; }", || {
        t!("This leader checks P1, but not P3. It may not know yet what the leader before it has changed.")
    }),
    found(
        Rule::CommitsDuringSplit,
        "function commitsDuringSplit(step, have, members, subcluster) {
           return have.filter((node) => subcluster.includes(node)).length > subcluster.length / 2;
         }",
        || t!("One subcluster commits C_joint alone. The other nodes may not know of the split, and elect a leader that overwrites it."),
    ),
    found(
        Rule::CommitsDuringSplit,
        "function commitsDuringSplit(step, have, members, subcluster) { return false; }",
        || t!("This leader never commits during a split. So the split never ends."),
    ),
    found(Rule::PullsUpTo, "function pullsUpTo(boundary, commit) { return commit; }", || {
        t!("The entries after the epoch boundary belong to this node's new cluster. The lagging node can be in another one.")
    }),
    found(Rule::PullsUpTo, "function pullsUpTo(boundary, commit) { return boundary - 1; }", || {
        t!("The lagging node never gets the entry that ends its epoch. So it cannot enter the next one.")
    }),
    found(
        Rule::DecidesMerge,
        "function decidesMerge(role, yes, no, clusters) { return role === \"participant\" || no > 0 || yes === clusters; }",
        || t!("A prepared cluster stops waiting, and aborts. But the coordinator may already have decided to merge."),
    ),
    found(Rule::DecidesMerge, "function decidesMerge(role, yes, no, clusters) { return false; }", || {
        t!("No cluster ever decides. So all of them stay prepared for ever.")
    }),
    found(Rule::StartsMerged, "function startsMerged(snapshots, clusters) { return true; }", || {
        t!("This node starts with only the data of its own old cluster. The keys of the other clusters are lost.")
    }),
    found(Rule::StartsMerged, "function startsMerged(snapshots, clusters) { return false; }", || {
        t!("This node never starts, although it has all data. So the merged cluster gets no leader.")
    }),
];
