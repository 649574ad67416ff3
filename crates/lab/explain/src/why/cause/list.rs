//! Collects the causes that an inquiry meets, and puts them in order.

use recraft_protocol::types::ClusterId;
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::order::Order;
use recraft_sim::world::World;

use super::Cause;

/// The causes that an inquiry has met, each with the time at which it first held.
#[derive(Default)]
pub(in crate::why) struct Causes {
    met: Vec<(u64, Cause)>,
    /// The latest look. Its causes count only if time passes, because several commands can make up one fault.
    latest: (u64, Vec<Cause>),
    /// Whether something held the subject up just before the latest look.
    was_held_up: bool,
    /// What can have held it up, each with the time at which it first could.
    pub(in crate::why) suspects: Vec<(u64, Cause)>,
}

impl Causes {
    pub(in crate::why) fn note(&mut self, at_us: u64, present: Vec<Cause>) {
        if at_us > self.latest.0 {
            self.met = self.with_latest();
            self.was_held_up = !self.latest.1.is_empty();
        }
        self.latest = (at_us, present);
    }

    /// Adds something that happens only for a moment.
    pub(in crate::why) fn add(&mut self, at_us: u64, cause: Cause) {
        if !self.with_latest().iter().any(|(_, known)| known.covers(&cause)) {
            self.met.retain(|(_, known)| !cause.covers(known));
            self.met.push((at_us, cause));
        }
    }

    pub(in crate::why) fn suspect(&mut self, at_us: u64, suspects: Vec<Cause>) {
        for suspect in suspects {
            if !self.suspects.iter().any(|(_, known)| known.covers(&suspect)) {
                self.suspects.retain(|(_, known)| !suspect.covers(known));
                self.suspects.push((at_us, suspect));
            }
        }
    }

    /// Adds the forced recovery of a cluster, if it is among these events.
    pub(in crate::why) fn note_recovery(&mut self, cluster: ClusterId, events: &[&What], world: &World) {
        let has_failed = events.iter().any(|what| matches!(what, What::CommandFailed { .. }));
        for what in events {
            if let What::Commanded { command: Command::ForceMembers { cluster: own, members } } = what
                && *own == cluster
                && !has_failed
            {
                self.add(world.now_us(), Cause::ForcedRecovery { members: members.clone() });
            }
        }
    }

    /// Keeps only the causes so far that meet a condition, which also gets their time.
    pub(in crate::why) fn retain(&mut self, is_kept: impl Fn(u64, &Cause) -> bool) {
        self.met = self.with_latest();
        self.met.retain(|(at_us, cause)| is_kept(*at_us, cause));
        self.suspects.retain(|(at_us, suspect)| is_kept(*at_us, suspect));
        self.latest.1.clear();
    }

    fn with_latest(&self) -> Vec<(u64, Cause)> {
        let (at_us, present) = &self.latest;
        let mut all = self.met.clone();
        for cause in present {
            let is_news = !(cause.is_sequel() && self.was_held_up);
            if is_news && !all.iter().any(|(_, known)| known.covers(cause)) {
                // As more nodes are hit by the same fault, one sentence names them all.
                all.retain(|(_, known)| !cause.covers(known));
                all.push((*at_us, cause.clone()));
            }
        }
        all
    }

    /// The most important first, and otherwise in order of time.
    pub(in crate::why) fn list(&self) -> Vec<(u64, Cause)> {
        let mut all = self.with_latest();
        all.order_by_key(|(at_us, cause)| (cause.rank(), *at_us));
        all
    }

    /// The same for a subject that is still held up. What holds it up now comes before what is over.
    pub(in crate::why) fn list_while_open(&self) -> Vec<(u64, Cause)> {
        let present = &self.latest.1;
        let is_over = |cause: &Cause| !present.iter().any(|own| own.covers(cause));
        let mut all = self.list();
        // Of the nodes or links of an earlier fault, only those that are left are named.
        for cause in present
            .iter()
            .filter(|cause| matches!(cause, Cause::Down(_) | Cause::Paused(_) | Cause::CutLinks(_)))
        {
            if let Some((_, known)) = all.iter_mut().find(|(_, known)| known.covers(cause) && is_over(known))
            {
                known.clone_from(cause);
            }
        }
        all.order_by_key(|(_, cause)| (cause.rank(), is_over(cause)));
        all
    }
}
