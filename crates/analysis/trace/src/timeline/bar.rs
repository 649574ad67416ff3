//! Paints the bar of one member. Each step paints over what the steps before it have shown less certainly.
//!
//! Only three things make a member down or silent: its own lines, refused connections, and the complaints of a proven leader.

use super::canvas::Canvas;
use super::complaints::{About, Complaint, Complaints, REPEAT_US};
use super::group::Group;
use super::leaders::{Leaders, Office};
use super::lives::{Life, Lives, Own};
use super::span::touching;
use super::voters::Membership;
use super::{Bar, CLOSE_US, Span, Status};
use crate::event::Node;
use crate::leadership::{patience_us, step_down_us, timeout_us};

/// A leader notices within these times that a member has stopped, and that it is silent.
const STOP_NOTICED_US: u64 = 2_000_000;
const SILENCE_NOTICED_US: u64 = 6_000_000;

pub(super) struct Sources<'a> {
    pub(super) group: &'a Group<'a>,
    pub(super) lives: &'a Lives,
    pub(super) leaders: &'a Leaders,
    pub(super) complaints: &'a Complaints,
    pub(super) membership: &'a Membership,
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
        for complaint in &about.complaints {
            Self::paint_refused(&mut canvas, own, complaint);
            self.paint_missed_by_leader(&mut canvas, node, complaint);
        }
        if let Some(own) = own {
            self.paint_replaced(&mut canvas, node, own);
            self.paint_frozen(&mut canvas, node, own, about);
            for absence in self.absences(own) {
                self.paint_quiet(&mut canvas, own, absence);
                self.paint_down(&mut canvas, node, about, absence);
            }
        }
        for office in self.offices(node) {
            canvas.paint(office.span, Status::Leads, Some(office.event));
        }
        Bar { node, has_log: own.is_some(), stretches: canvas.stretches(), unanswered: Vec::new() }
    }

    fn offices(&self, node: Node) -> impl Iterator<Item = &Office> {
        self.leaders.offices.iter().filter(move |office| office.leader == node)
    }

    /// The leaders in this time whose logs would complain about a member that is missing.
    fn watchers(&self, span: Span) -> impl Iterator<Item = &Office> {
        let is_watchful = self.group.is_watchful;
        touching(&self.leaders.offices, span, |office| office.span)
            .iter()
            .filter(move |office| is_watchful && office.is_own)
    }

    /// Whether the log of every member covers this span. If not, a member can have led unseen, and its followers were quiet.
    fn has_all_logs(&self, span: Span) -> bool {
        let covers =
            |own: &Own| own.last_line_us(span.from_us).is_some() && own.next_line_us(span.until_us).is_some();
        let mut members =
            self.group.members.iter().filter(|node| self.membership.can_be_member(**node, span.until_us));
        members.all(|node| self.lives.get(node).is_some_and(covers))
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
            if self.group.is_watchful {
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
                let is_member = self.membership.can_be_member(node, watched.from_us);
                // The leader reaches it, and it has not started again. So it has also run while there was no leader.
                let first_look =
                    Span::new(watched.from_us, watched.from_us.saturating_add(SILENCE_NOTICED_US));
                if is_member && watched.length_us() >= SILENCE_NOTICED_US && !about.is_missed_in(first_look) {
                    watched.from_us = unwatched_from_us;
                    unwatched_from_us = watched.until_us;
                }
                for part in self.membership.times_as_member(node, watched) {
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
        for complaint in about.complaints.iter().filter(|complaint| !self.is_overruled(complaint)) {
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
        for &span in self.leaders.rivals.get(&node).into_iter().flatten() {
            canvas.paint(span, Status::Unknown, None);
        }
        Self::paint_after_log(canvas, own, about);
        for leaderless in &self.leaders.leaderless {
            for quiet in quiet_times(own, *leaderless, patience_us(self.group.trace)) {
                canvas.paint(quiet, Status::Unknown, None);
            }
        }
    }

    /// If it stops after its last line, a quiet leader proves nothing until another member reaches it again.
    fn paint_after_log(canvas: &mut Canvas, own: &Own, about: &About) {
        let Some(last) = own.lives.last() else { return };
        let mut paint_from = |stopped_us| {
            canvas.paint(Span::new(stopped_us, about.next_reached_us(stopped_us)), Status::Unknown, None);
        };
        if last.stop.is_some() {
            paint_from(last.span.until_us);
        }
        for refusal in about.refusals.iter().filter(|refusal| refusal.time_us >= last.span.until_us) {
            paint_from(refusal.time_us);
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

    /// Its machine refuses connections. While its own log goes on, only a firewall can be the reason.
    fn paint_refused(canvas: &mut Canvas, own: Option<&Own>, complaint: &Complaint) {
        let Some(refused) = complaint.refused else { return };
        let lives = own.map_or(&[][..], |own| touching(&own.lives, refused, |life| life.span));
        for span in refused.without(lives.iter().map(|life| life.span)) {
            canvas.paint(span, Status::Silent, Some(complaint.event));
        }
    }

    /// A proven leader misses it. A leader that is cut off complains, too, but only until it steps down.
    fn paint_missed_by_leader(&self, canvas: &mut Canvas, node: Node, complaint: &Complaint) {
        if complaint.is_request {
            return;
        }
        let offices = touching(&self.leaders.offices, complaint.span, |office| office.span);
        for office in offices.iter().filter(|it| it.is_own && Some(it.leader) == complaint.witness) {
            let mut span = complaint.span.within(office.span);
            let proven_us = span.from_us.saturating_add(step_down_us(self.group.trace));
            let log_goes_on =
                self.lives.get(&office.leader).is_some_and(|own| own.next_line_us(proven_us).is_some());
            if proven_us > office.span.until_us || !log_goes_on {
                continue;
            }
            // When the leader is gone, only the member's own log can show that it stays silent.
            if let Some(quiet) = self.lives.get(&node).and_then(|own| own.pause_at(span.until_us)) {
                span.until_us = quiet.until_us.min(complaint.span.until_us);
            }
            canvas.paint(span, Status::Silent, Some(complaint.event));
        }
    }

    /// The others have replaced it as their leader, and its own log shows that it has not noticed this.
    fn paint_replaced(&self, canvas: &mut Canvas, node: Node, own: &Own) {
        for office in self.offices(node).filter(|office| office.is_own) {
            let (Some(ended_us), Some(end)) = (office.ended_us, office.end) else { continue };
            if self.group.trace.events()[end].node != node {
                let back_us = own.next_line_us(ended_us).unwrap_or(ended_us);
                canvas.paint(Span::new(ended_us, back_us), Status::Silent, office.end);
            }
        }
    }

    /// A voter that runs and has no leader asks for votes. This one is missed, and its own log pauses for more than a timeout.
    fn paint_frozen(&self, canvas: &mut Canvas, node: Node, own: &Own, about: &About) {
        for complaint in &about.complaints {
            let from_us = complaint.span.from_us;
            let Some(pause) = own.pause_at(from_us) else { continue };
            let missed = Span::new(from_us, pause.until_us.min(complaint.back_us.unwrap_or(u64::MAX)));
            let Some(leaderless) = touching(&self.leaders.leaderless, missed, |it| *it).first() else {
                continue;
            };
            let quiet = leaderless.within(missed);
            let is_voter = self.membership.voters(from_us).is_some_and(|voters| voters.contains(&node));
            let is_near = quiet.distance_us(complaint.span) <= REPEAT_US;
            if is_voter
                && is_near
                && self.has_all_logs(Span::new(leaderless.from_us, quiet.from_us))
                && quiet.length_us() > timeout_us(self.group.trace)
            {
                canvas.paint(quiet, Status::Silent, Some(complaint.event));
            }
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
            if let Some(quiet) = quiet.into_iter().find(is_last)
                && self.has_all_logs(Span::new(leaderless.from_us, quiet.from_us))
            {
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
        Absence { span, before, after }: Absence,
    ) {
        let Some(before) = before else { return };
        let down_until_us = |stopped_us: u64| {
            let until_us = about.next_reached_us(stopped_us).min(span.until_us);
            // A log that ends does not show whether its server has started again.
            if after.is_some() { until_us } else { until_us.min(about.refused_until_us(stopped_us)) }
        };
        let mut painted_until_us = 0;
        if let Some(stop) = before.stop {
            painted_until_us = down_until_us(span.from_us);
            canvas.paint(Span::new(span.from_us, painted_until_us), Status::Down, Some(stop));
        }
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
            painted_until_us = down_until_us(refusal.time_us);
            canvas.paint(Span::new(from_us, painted_until_us), Status::Down, Some(refusal.event));
        }
    }

    /// Whether another member than the witness leads during the whole complaint. This leader would complain, too.
    fn is_overruled(&self, complaint: &Complaint) -> bool {
        let span = complaint.span;
        if complaint.witness.is_none() || complaint.refused.is_some() || span.length_us() < SILENCE_NOTICED_US
        {
            return false;
        }
        let leaders = self.watchers(span).filter(|office| Some(office.leader) != complaint.witness);
        let unwatched = span.without(leaders.map(|office| office.span));
        unwatched.iter().all(|part| part.length_us() < CLOSE_US)
    }
}

/// The parts of a span in which a member writes nothing for longer than this.
fn quiet_times(own: &Own, span: Span, longer_than_us: u64) -> Vec<Span> {
    let mut quiet = span.without(own.lines_in(span).iter().copied());
    quiet.retain(|part| part.length_us() > longer_than_us);
    quiet
}
