//! Log replication, as the leaders of earlier editions ran it.

use crate::edition::Correction;
use crate::entries::Entries;
use crate::io::Output;
use crate::message::{AppendRefusal, Body, NOTHING_MATCHED};
use crate::node::append::Echo;
use crate::node::{FollowerState, Node, Progress, Role};
use crate::types::{Index, NodeId};

impl Node {
    pub(in crate::node) fn earlier_send_append(&mut self, peer: NodeId, out: &mut Output) {
        let batch = Index::from(self.settings.extensions.batch.max(1));
        let counts_heartbeats = self.lacks(Correction::EntriesWaitOnlyForAnswers);
        let Role::Leader(leading) = &mut self.volatile.role else { return };
        let Some(progress) = leading.progress.get_mut(&peer) else { return };
        let next = progress.next;
        let Some(previous) = self.durable.log.id(next.saturating_sub(1)) else {
            progress.enter(FollowerState::Probing);
            progress.wait_for_answer();
            return self.earlier_send_snapshot(peer, out);
        };
        let last = self.durable.log.last().index.min(next + batch - 1);
        let entries = self.durable.log.slice(next, last).cloned().collect::<Entries>();
        if !entries.is_empty() || progress.is_streaming() || counts_heartbeats {
            progress.earlier_sent(entries.len());
        }
        let round = leading.reads.round;
        let membership = progress.membership;
        let commit = self.volatile.commit;
        self.send(peer, Body::Append { previous, entries, commit, round, membership }, out);
    }

    pub(super) fn earlier_on_append_accepted(
        &mut self,
        from: NodeId,
        matched: Index,
        echo: Echo,
        out: &mut Output,
    ) {
        if !self.is_of_present_membership(from, echo) {
            return;
        }
        let last = self.durable.log.last().index;
        let window = self.settings.extensions.window;
        let waits_for_news = self.lacks(Correction::EntriesWaitOnlyForAnswers);
        self.earlier_note_arrival_of_snapshot(from, matched);
        let Some(leading) = self.leading() else { return };
        let answers_heartbeat =
            matched == NOTHING_MATCHED && leading.rare.earlier.sending.contains_key(&from);
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        progress.round = progress.round.max(echo.round.min(leading.reads.round));
        if answers_heartbeat {
            progress.answered(); // The snapshot is still on its way.
            return self.confirm_reads(out);
        }
        if leading.rare.earlier.sending.get(&from).is_some_and(|sending| matched >= sending.last) {
            leading.rare.earlier.sending.remove(&from);
        }
        leading.rare.earlier.doubted.remove(&from);
        let is_news = matched.min(last) > progress.matched;
        if waits_for_news {
            progress.advance(matched.min(last), window);
        } else {
            progress.accepted(matched.min(last), window);
        }
        if leading.snapshots.get(&from).is_some_and(|(snapshot, _)| matched >= snapshot.last.index) {
            leading.snapshots.remove(&from);
        }
        if matched > self.volatile.commit {
            self.advance_commit_index(out);
        }
        self.release_if_told(from, out);
        self.confirm_reads(out);
        self.send_timeout_now_if_ready(from, out);
        let streams = self.progress(from).is_some_and(Progress::is_streaming);
        if is_news || streams || !waits_for_news {
            self.send_more(from, out);
        }
    }

    pub(super) fn earlier_on_append_refused(
        &mut self,
        from: NodeId,
        reason: AppendRefusal,
        out: &mut Output,
    ) {
        let base = self.durable.log.base().index;
        let last = self.durable.log.last().index;
        let repeats_at_once = !self.lacks(Correction::EntriesWaitOnlyForAnswers);
        let Some(leading) = self.leading() else { return };
        let Some(progress) = leading.progress.get_mut(&from) else { return };
        let AppendRefusal::Mismatch { at, try_after } = reason else {
            progress.outstanding = 0;
            progress.answered();
            if matches!(reason, AppendRefusal::MissingParts { .. }) {
                self.earlier_send_snapshot_if_log_is_too_long(from, out);
            }
            return;
        };
        let sends_again = if progress.doubts_refusal(at, try_after, base) {
            true
        } else if repeats_at_once {
            progress.mismatched(at, try_after, last)
        } else {
            progress.go_back(at, try_after, last)
        };
        if sends_again {
            self.send_append(from, out);
        }
    }
}

impl Progress {
    /// Each message takes room until any answer arrives, even a message without entries.
    pub(in crate::node) const fn earlier_sent(&mut self, entries: usize) {
        self.wait_for_answer();
        if self.is_streaming() {
            self.next += entries as Index;
        }
    }

    /// If the node has acknowledged `at`, the refusal is probably older than the acknowledgement. To believe it would cost a
    /// snapshot. So the leader asks again, and believes a second refusal. Returns whether it asks again.
    fn doubts_refusal(&mut self, at: Index, try_after: Index, base: Index) -> bool {
        let answers_last_probe = self.next == at.saturating_add(1);
        if !answers_last_probe || at > self.matched || !(1..base.min(at)).contains(&try_after) {
            return false;
        }
        self.answered();
        self.matched = try_after;
        self.enter(FollowerState::Probing);
        self.outstanding = 0;
        true
    }
}
