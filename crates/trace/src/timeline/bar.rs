//! Paints the bar of one member. Each step paints over what the steps before it have shown less certainly.

use super::canvas::Canvas;
use super::complaints::{About, Complaint, Complaints, REPEAT_US};
use super::group::Group;
use super::leaders::Leaders;
use super::lives::{Life, Lives, Own};
use super::majority::Lists;
use super::offices::Office;
use super::span::touching;
use super::{Bar, CLOSE_US, Span, Status};
use crate::event::Node;
use crate::reign::{patience_us, timeout_us};

/// A leader notices within these times that a member has stopped, and that it is silent.
const STOP_NOTICED_US: u64 = 2_000_000;
const SILENCE_NOTICED_US: u64 = 6_000_000;

pub(super) struct Sources<'a> {
    pub(super) group: &'a Group<'a>,
    pub(super) lives: &'a Lives,
    pub(super) leaders: &'a Leaders,
    pub(super) complaints: &'a Complaints,
    pub(super) lists: &'a Lists,
}

/// The time after a life, or before the first one.
#[derive(Clone, Copy)]
struct Absence {
    span: Span,
    before: Option<Life>,
    after: Option<Life>,
}

impl Sources<'_> {
    pub(super) fn bar(&self, node: Node) -> Bar {
        let nothing = About::default();
        let about = self.complaints.0.get(&node).unwrap_or(&nothing);
        let own = self.lives.get(&node);
        let mut canvas = Canvas::new(self.group.span);
        if let Some(own) = own {
            self.paint_running(&mut canvas, node, own, about);
            self.paint_without_role(&mut canvas, node, own);
            self.paint_unknown(&mut canvas, node, own, about);
        }
        self.paint_silent(&mut canvas, node, about);
        if let Some(own) = own {
            for absence in self.absences(own) {
                self.paint_quiet(&mut canvas, own, absence);
                self.paint_down(&mut canvas, node, about, absence);
            }
        }
        for office in self.offices(node) {
            canvas.paint(office.span, Status::Leads, Some(office.event));
        }
        Bar { node, has_log: own.is_some(), stretches: canvas.stretches() }
    }

    fn offices(&self, node: Node) -> impl Iterator<Item = &Office> {
        self.leaders.offices.iter().filter(move |office| office.leader == node)
    }

    /// The leaders in this time whose logs would complain about a member that is missing.
    fn watchers(&self, span: Span) -> impl Iterator<Item = &Office> {
        let is_watchful = self.group.trace.presence.is_watchful;
        touching(&self.leaders.offices, span, |office| office.span)
            .iter()
            .filter(move |office| is_watchful && office.is_own)
    }

    fn absences(&self, own: &Own) -> Vec<Absence> {
        let whole = self.group.span;
        let lives = || own.lives.iter().copied().map(Some);
        let pairs = [None].into_iter().chain(lives()).zip(lives().chain([None]));
        let absence = |(before, after): (Option<Life>, Option<Life>)| {
            let from_us = before.map_or(whole.from_us, |life| life.span.until_us);
            Absence {
                span: Span::new(from_us, after.map_or(whole.until_us, |life| life.span.from_us)),
                before,
                after,
            }
        };
        pairs.map(absence).collect()
    }

    /// It runs between its own lines, and as long as a leader watches it and does not complain.
    fn paint_running(&self, canvas: &mut Canvas, node: Node, own: &Own, about: &About) {
        for life in &own.lives {
            if self.group.trace.presence.is_watchful {
                canvas.paint(life.span, Status::Follows, Some(life.first_event));
                continue;
            }
            for line in own.lines_in(life.span) {
                canvas.paint(line.within(life.span), Status::Follows, Some(life.first_event));
            }
        }
        for Absence { mut span, before, after } in self.absences(own) {
            let has_start = after.is_some_and(|life| life.has_start);
            if has_start && before.is_none() {
                continue;
            }
            let event = before.or(after).map(|life| life.first_event);
            if has_start {
                span.until_us = span.until_us.saturating_sub(STOP_NOTICED_US);
            } else {
                for line in own.lines_in(span) {
                    canvas.paint(line.within(span), Status::Follows, event);
                }
            }
            let mut unwatched_from_us = span.from_us;
            for office in self.watchers(span).filter(|office| office.leader != node) {
                let mut watched = office.span.within(span);
                // The leader reaches it, and it has not started again. So it has also run while there was no leader.
                let first_look =
                    Span::new(watched.from_us, watched.from_us.saturating_add(SILENCE_NOTICED_US));
                if watched.length_us() >= SILENCE_NOTICED_US && !about.is_missed_in(first_look) {
                    watched.from_us = unwatched_from_us;
                    unwatched_from_us = watched.until_us;
                }
                for part in self.lists.times_as_member(node, watched) {
                    canvas.paint(part, Status::Follows, event);
                }
            }
        }
    }

    /// If its log begins while it runs, it can be the leader itself, until a line shows its role or another leader.
    fn paint_without_role(&self, canvas: &mut Canvas, node: Node, own: &Own) {
        let mut from_us = self.group.span.from_us;
        let until_us = own.first_role_us.unwrap_or(self.group.span.until_us);
        let offices = touching(&self.leaders.offices, Span::new(from_us, until_us), |office| office.span);
        for office in offices.iter().filter(|office| office.leader != node) {
            canvas.paint(Span::new(from_us, office.span.from_us), Status::Unknown, None);
            from_us = office.span.until_us;
        }
        canvas.paint(Span::new(from_us, until_us), Status::Unknown, None);
    }

    /// The times in which its life and a quiet leader prove nothing.
    fn paint_unknown(&self, canvas: &mut Canvas, node: Node, own: &Own, about: &About) {
        for complaint in &about.complaints {
            // It can have been missing since its last line, and until it writes again.
            let Span { from_us, until_us } = complaint.span;
            let from_us =
                self.unnoticed_since_us(about, complaint).max(own.last_line_us(from_us).unwrap_or(0));
            let ends = [own.next_line_us(until_us), complaint.back_us];
            let until_us = ends.into_iter().flatten().fold(until_us.saturating_add(REPEAT_US), u64::min);
            canvas.paint(Span::new(from_us, until_us), Status::Unknown, None);
        }
        for office in self.offices(node) {
            let end_us = office.left_us.max(office.ended_us);
            let back_us = own.next_line_us(end_us.unwrap_or(office.span.until_us)).unwrap_or(u64::MAX);
            canvas.paint(Span::new(office.span.until_us, back_us), Status::Unknown, None);
        }
        for leaderless in &self.leaders.leaderless {
            for quiet in quiet_times(own, *leaderless, patience_us(self.group.trace)) {
                canvas.paint(quiet, Status::Unknown, None);
            }
        }
    }

    /// Since when a member can have been missing before this complaint.
    fn unnoticed_since_us(&self, about: &About, complaint: &Complaint) -> u64 {
        let from_us = complaint.span.from_us;
        if complaint.has_beginning || about.is_missed_in(Span::at(from_us.saturating_sub(1))) {
            return from_us;
        }
        let is_refused = about.refusals.binary_search_by_key(&complaint.event, |it| it.event).is_ok();
        let noticed_us = if is_refused { STOP_NOTICED_US } else { SILENCE_NOTICED_US };
        // While there is no leader, no member watches the others.
        let earlier = Span::new(0, from_us.saturating_sub(noticed_us));
        let last_leader = touching(&self.leaders.offices, earlier, |office| office.span).last();
        let watched_us = last_leader.map_or(0, |office| office.span.until_us.min(from_us));
        watched_us.saturating_sub(noticed_us)
    }

    fn paint_silent(&self, canvas: &mut Canvas, node: Node, about: &About) {
        let own = self.lives.get(&node);
        for complaint in about.complaints.iter().filter(|complaint| self.is_credible(node, about, complaint))
        {
            let mut span = complaint.span;
            if let Some(quiet) = own.and_then(|own| self.quiet_after(own, complaint)) {
                span = span.with(quiet);
            }
            canvas.paint(span, Status::Silent, Some(complaint.event));
        }
        // The others have lost it as their leader, and it has not noticed this.
        let Some(own) = own else { return };
        for office in self.offices(node).filter(|office| office.is_own) {
            let (Some(ended_us), Some(end)) = (office.ended_us, office.end) else { continue };
            if self.group.trace.events()[end].node != node {
                let back_us = own.next_line_us(ended_us).unwrap_or(ended_us);
                canvas.paint(Span::new(ended_us, back_us), Status::Silent, office.end);
            }
        }
    }

    /// If the leader that misses a member fails, the complaints end. But the member would ask for votes if it ran.
    fn quiet_after(&self, own: &Own, complaint: &Complaint) -> Option<Span> {
        let until_us = complaint.span.until_us;
        let back_us = own.next_line_us(until_us)?.min(complaint.back_us.unwrap_or(u64::MAX));
        let quiet = Span::new(until_us, back_us);
        let timeout_us = self.group.trace.timers?.longest_timeout_us;
        let leaderless = touching(&self.leaders.leaderless, quiet, |it| *it).first()?.within(quiet);
        if leaderless.length_us() > timeout_us && leaderless.from_us - until_us <= REPEAT_US {
            Some(Span::new(until_us, leaderless.until_us))
        } else {
            None
        }
    }

    /// A voter without a leader asks for votes. If it writes nothing for longer, and then starts again, it did not run.
    fn paint_quiet(&self, canvas: &mut Canvas, own: &Own, Absence { span, before, after }: Absence) {
        let (Some(_), Some(start), Some(timers)) = (before, after, self.group.trace.timers) else { return };
        if !start.has_start {
            return;
        }
        for leaderless in touching(&self.leaders.leaderless, span, |it| *it) {
            // After any other line but those of its start, it has still run.
            let quiet = quiet_times(own, leaderless.within(span), patience_us(self.group.trace));
            let is_last = |quiet: &Span| own.lines_in(Span::new(quiet.until_us, span.until_us)).len() <= 1;
            if let Some(quiet) = quiet.into_iter().find(is_last) {
                let from_us = quiet.from_us.saturating_add(timers.longest_timeout_us);
                return canvas.paint(
                    Span::new(from_us, span.until_us),
                    Status::Down,
                    Some(start.first_event),
                );
            }
        }
    }

    /// It has said that it stops. Or its own log has ended, and its machine says that no program is there.
    fn paint_down(
        &self,
        canvas: &mut Canvas,
        node: Node,
        about: &About,
        Absence { span, before, .. }: Absence,
    ) {
        let Some(before) = before else { return };
        if let Some(stop) = before.stop {
            return canvas.paint(span, Status::Down, Some(stop));
        }
        let mut painted_until_us = 0;
        for refusal in touching(&about.refusals, span, |refusal| Span::at(refusal.time_us)) {
            if refusal.time_us < painted_until_us {
                continue;
            }
            // The others try to connect to their leader only after they have missed it.
            let tried = Span::new(
                refusal.time_us.saturating_sub(timeout_us(self.group.trace)).max(span.from_us),
                refusal.time_us,
            );
            let last_office =
                touching(&self.leaders.offices, Span::new(0, refusal.time_us), |office| office.span).last();
            let from_us = match last_office {
                Some(&Office { leader, ended_us: Some(ended_us), .. })
                    if leader == node && tried.distance_us(Span::at(ended_us)) == 0 =>
                {
                    ended_us
                }
                _ => refusal.time_us,
            };
            // Its last messages can arrive after the refusal. If it is reached later, a part of its log is missing.
            let later =
                about.reached_us.partition_point(|us| *us <= refusal.time_us.saturating_add(CLOSE_US));
            painted_until_us = about.reached_us.get(later).map_or(span.until_us, |us| span.until_us.min(*us));
            canvas.paint(Span::new(from_us, painted_until_us), Status::Down, Some(refusal.event));
        }
    }

    /// A member that is cut off complains about healthy ones. Then one of them leads, or a leader reaches them.
    fn is_credible(&self, node: Node, about: &About, complaint: &Complaint) -> bool {
        if complaint.witness.is_none() {
            return false;
        }
        let offices = touching(&self.leaders.offices, complaint.span, |office| office.span);
        !offices.iter().any(|office| {
            let both = office.span.within(complaint.span);
            if both.length_us() < CLOSE_US || complaint.witness == Some(office.leader) {
                return false;
            }
            let is_watching = self.group.trace.presence.is_watchful && office.is_own;
            let around = Span::new(both.from_us, both.until_us.saturating_add(SILENCE_NOTICED_US));
            office.leader == node || (is_watching && !about.is_missed_by(office.leader, around))
        })
    }
}

/// The parts of a span in which a member writes nothing for longer than this.
fn quiet_times(own: &Own, span: Span, longer_than_us: u64) -> Vec<Span> {
    let mut quiet = Vec::new();
    let mut from_us = span.from_us;
    for line in own.lines_in(span).iter().chain([&Span::at(span.until_us)]) {
        if line.from_us.saturating_sub(from_us) > longer_than_us {
            quiet.push(Span::new(from_us, line.from_us));
        }
        from_us = line.until_us;
    }
    quiet
}
