//! The rules about logs and committed entries.

use recraft_i18n::t;

use crate::event::{Entry, MessageKind, Node, Role, Term, What};
use crate::rules::{Checker, Link, Memory, Rule, Seen, Step};

impl Checker {
    pub(super) fn check_log(&mut self, step: &Step<'_>) {
        if let What::Sent(id) = step.event.what {
            let message = step.trace.message(id);
            if let (MessageKind::AppendResponse, Some(true), Some(matched)) =
                (&message.kind, message.ok, message.matched)
            {
                let memory = &mut self.memories[step.node.place()];
                if memory.kept < matched {
                    memory.kept = matched;
                    memory.kept_since = Some(step.at);
                }
            }
            // A leader sends its commit index together with entries.
            let state = &self.nodes[step.node.place()];
            let leads = state.role == Some(Role::Leader) && state.term == message.term;
            if let (MessageKind::Append, Some(_), Some(commit), true, false) =
                (&message.kind, message.previous, message.commit, leads, step.trace.complete)
            {
                self.check_counted(commit, step);
            }
        }
        if step.same_cluster {
            self.check_deleted(step);
        }
        for &index in &step.edit.written {
            self.check_link(index, step);
        }
        let Some(commit) = step.event.facts.commit else { return };
        // After a restart, a node must learn its commit index again.
        let before = if step.same_cluster && !step.restarted { step.before.commit } else { None };
        self.check_commit_index(before, commit, step);
        self.note_committed(before.unwrap_or(0), commit, step);
        if self.nodes[step.node.place()].role == Some(Role::Leader) {
            self.check_counted(commit, step);
        }
    }

    /// Checks the entries that the node has just deleted or overwritten.
    fn check_deleted(&mut self, step: &Step<'_>) {
        let Memory { kept, kept_since, .. } = self.memories[step.node.place()];
        for old in &step.edit.deleted {
            let index = old.index;
            let Some(Link { entry, seen, .. }) = self.committed.get(&(step.cluster, index, Term::default()))
            else {
                continue;
            };
            // After a restart, entries can be missing that were neither on disk nor acknowledged.
            let may_be_lost = step.restarted && !step.trace.durable && kept < index;
            if entry.term.is_some() && entry.term == old.term && entry.agrees(old) && !may_be_lost {
                let committed = seen.event;
                let had_it = match kept_since {
                    Some(since) if kept >= index => since,
                    _ => committed,
                };
                let node = step.trace.name(step.node);
                let what = t!("{node} no longer has entry {index}, which was committed.", node, index);
                self.broken(Rule::CommittedStays, what, &[had_it, committed], step);
            }
        }
        let memory = &mut self.memories[step.node.place()];
        if step.event.facts.on_disk {
            memory.kept = self.nodes[step.node.place()].log.last().unwrap_or(0);
            memory.kept_since = Some(step.at);
        } else if step.restarted {
            memory.kept = 0;
        }
    }

    /// Compares an entry in the log of a node with the same entry in other logs.
    fn check_link(&mut self, index: u64, step: &Step<'_>) {
        let log = &self.nodes[step.node.place()].log;
        let Some(entry) = log.get(index).cloned() else { return };
        let Some(term) = entry.term else { return };
        let previous = log.term(index.wrapping_sub(1));
        let new = Link { entry, previous, seen: Seen { node: step.node, event: step.at } };
        let Some(known) = self.links.get_mut(&(step.cluster, index, term)) else {
            self.links.insert((step.cluster, index, term), new);
            return;
        };
        // If the log names only the last entry, nothing can be compared.
        let both_before = known.previous.is_some() && previous.is_some();
        let is_compared = both_before || (known.entry.value.is_some() && new.entry.value.is_some());
        let differ = if !known.entry.agrees(&new.entry) {
            Some(index)
        } else if both_before && known.previous != previous {
            Some(index.wrapping_sub(1))
        } else {
            known.previous = known.previous.or(previous);
            known.entry.fill_in(&new.entry);
            None
        };
        let first = known.seen;
        if is_compared {
            self.checked(Rule::LogsMatch);
        }
        if let Some(differ) = differ {
            let (one, other) = (step.trace.name(first.node), step.trace.name(step.node));
            let what = if differ == index {
                t!(
                    "{one} and {other} have different entries with index {index}, although the terms are the same.",
                    one,
                    other,
                    index
                )
            } else {
                t!(
                    "The logs of {one} and {other} share entry {shared}, but differ at entry {differ}.",
                    one,
                    other,
                    shared = index,
                    differ
                )
            };
            self.broken(Rule::LogsMatch, what, &[first.event], step);
        }
    }

    fn check_commit_index(&mut self, before: Option<u64>, commit: u64, step: &Step<'_>) {
        let risen = &mut self.memories[step.node.place()].risen;
        let since = *risen;
        if before.is_none_or(|before| commit > before) {
            *risen = Some(step.at);
        }
        let named = step.event.facts.commit_before;
        let Some(before) = named.or(before) else { return };
        self.checked(Rule::CommitNeverDecreases);
        if commit < before && named.is_none() && !step.trace.format.is_ordered() {
            // Lines can be in the wrong order, and the log may not show that the node has restarted.
            self.is_commit_unclear = true;
        } else if commit < before {
            let what = t!(
                "The commit index of {node} decreased from {from} to {to}.",
                node = step.trace.name(step.node),
                from = before,
                to = commit
            );
            self.broken(Rule::CommitNeverDecreases, what, since.as_slice(), step);
        }
    }

    /// Compares the entries that the node has committed with those of other nodes.
    fn note_committed(&mut self, before: u64, commit: u64, step: &Step<'_>) {
        let log = &self.nodes[step.node.place()].log;
        let newest = log.entries().rev().skip_while(|entry| entry.index > commit);
        let mut new: Vec<Entry> = newest.take_while(|entry| entry.index > before).cloned().collect();
        new.reverse();
        // Entries that were committed before, but became known only now.
        let late = step.edit.written.iter().filter(|&&index| index <= before);
        new.extend(late.filter_map(|&index| log.get(index).cloned()));
        for entry in new {
            let index = entry.index;
            let key = (step.cluster, index, Term::default());
            let Some(known) = self.committed.get_mut(&key) else {
                let seen = Seen { node: step.node, event: step.at };
                self.committed.insert(key, Link { entry, previous: None, seen });
                continue;
            };
            let agree = known.entry.agrees(&entry);
            let other = known.seen;
            known.entry.fill_in(&entry);
            self.checked(Rule::SameCommits);
            self.checked(Rule::CommittedStays);
            if !agree {
                let what = t!(
                    "{one} and {other} committed different entries with index {index}.",
                    one = step.trace.name(other.node),
                    other = step.trace.name(step.node),
                    index
                );
                self.broken(Rule::SameCommits, what, &[other.event], step);
            }
        }
    }

    /// Checks an entry that a leader has committed. A leader does this by counting.
    fn check_counted(&mut self, commit: u64, step: &Step<'_>) {
        let leader = step.node;
        let Some(term) = self.nodes[leader.place()].term else { return };
        let memory = &mut self.memories[leader.place()];
        // The trace may show this commit index only now, although the node had it before its election.
        let mut reign = memory.reign.filter(|reign| reign.0 == term);
        if let (None, true, Some(before)) = (reign, step.trace.complete, step.before.commit) {
            reign = Some((term, before, step.at));
        }
        if step.before.role != Some(Role::Leader) || !step.same_cluster {
            reign = None;
        }
        if reign.is_none_or(|(_, before, _)| commit > before) {
            memory.reign = Some((term, commit, step.at));
        }
        let Some((_, _, since)) = reign.filter(|(_, before, _)| commit > *before) else { return };
        let Some(entry) = self.nodes[leader.place()].log.term(commit) else { return };
        self.checked(Rule::CommitsOwnTerm);
        if entry < term {
            let what = t!(
                "In term {term}, {leader} committed entry {index} of term {entry} by counting. A later leader can still overwrite such an entry.",
                term,
                leader = step.trace.name(leader),
                index = commit,
                entry
            );
            self.broken(Rule::CommitsOwnTerm, what, &[since], step);
        }
        if step.trace.complete && self.nodes[leader.place()].config.is_some() {
            self.checked(Rule::CommittedByMajority);
            let accepted = self.can_have_accepted((term, commit), step);
            let can_have = |node: Node| {
                let log = &self.nodes[node.place()].log;
                node == leader
                    || accepted[node.place()]
                    || (log.last().is_none_or(|last| last >= commit)
                        && log.term(commit).is_none_or(|known| known == entry))
            };
            if let Some((copies, needed)) = self.too_few(step, &can_have) {
                let others: Vec<usize> = self.nodes.iter().filter_map(|node| node.event).collect();
                let what = t!(
                    "{leader} committed entry {index}, but at most {copies} of the {needed} nodes that are needed had it.",
                    leader = step.trace.name(leader),
                    index = commit,
                    copies,
                    needed
                );
                self.broken(Rule::CommittedByMajority, what, &others, step);
            }
        }
    }
}
