//! Paints the bar of one member. Each step paints over what the steps before it have shown less certainly.

use std::collections::BTreeMap;

use super::complaints::{About, Complaint, Complaints, REPEAT_US};
use super::group::Group;
use super::leaders::{Leaders, Office};
use super::lives::{Life, Lives, Own};
use super::majority::Lists;
use super::span::touching;
use super::{Bar, CLOSE_US, Span, Status, Stretch};
use crate::event::Node;
use crate::reign::patience_us;

/// A leader notices within these times that a member has stopped, and that it is silent.
const STOP_NOTICED_US: u64 = 2_000_000;
const SILENCE_NOTICED_US: u64 = 6_000_000;

/// The lines of different members about one moment are up to so far apart. A shorter stretch is no status of its own.
const BLIP_US: u64 = 300_000;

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
            self.paint_running(&mut canvas, node, own);
            self.paint_unknown(&mut canvas, node, own, about);
            for absence in self.absences(own) {
                self.paint_quiet(&mut canvas, own, absence);
            }
        }
        self.paint_silent(&mut canvas, node, about);
        for absence in own.into_iter().flat_map(|own| self.absences(own)) {
            paint_down(&mut canvas, about, absence);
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
    fn paint_running(&self, canvas: &mut Canvas, node: Node, own: &Own) {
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
            for office in self.watchers(span).filter(|office| office.leader != node) {
                for part in self.lists.times_as_member(node, office.span.within(span)) {
                    canvas.paint(part, Status::Follows, event);
                }
            }
            // Without a leader, a member that runs is quiet for a moment, too.
            for pair in touching(&self.leaders.offices, span, |office| office.span).windows(2) {
                let between = Span::new(pair[0].span.until_us, pair[1].span.from_us);
                let is_watched = self.watchers(pair[1].span).any(|office| office.event == pair[1].event);
                if is_watched
                    && pair[1].span.within(span).length_us() >= SILENCE_NOTICED_US
                    && self.lists.is_member(node, between.until_us)
                {
                    canvas.paint(between.within(span), Status::Follows, event);
                }
            }
        }
    }

    /// The times in which its life and a quiet leader prove nothing.
    fn paint_unknown(&self, canvas: &mut Canvas, node: Node, own: &Own, about: &About) {
        // It can have been frozen since its last line, until it writes again.
        let around = |span: Span, before_us: u64, after_us: u64| {
            let last_us = own.last_line_us(span.from_us).unwrap_or(0);
            let next_us = own.next_line_us(span.until_us).unwrap_or(u64::MAX);
            Span::new(
                last_us.max(span.from_us.saturating_sub(before_us)),
                next_us.min(span.until_us.saturating_add(after_us)),
            )
        };
        for complaint in &about.complaints {
            let mut span = complaint.span;
            let is_refused =
                about.refusals.binary_search_by_key(&complaint.event, |refusal| refusal.event).is_ok();
            let noticed_us = match (complaint.has_beginning, is_refused) {
                (true, _) => 0,
                (false, true) => STOP_NOTICED_US,
                (false, false) => SILENCE_NOTICED_US,
            };
            let is_first = !about.is_missed_at(span.from_us.saturating_sub(1));
            // A new leader cannot have complained before it was elected.
            let unwatched = touching(
                &self.leaders.offices,
                Span::new(0, span.from_us.saturating_sub(noticed_us)),
                |it| it.span,
            )
            .last();
            let watched_until_us = unwatched.map_or(0, |office| office.span.until_us);
            let before_us = if is_first {
                noticed_us.max(span.from_us.saturating_sub(watched_until_us.saturating_sub(noticed_us)))
            } else {
                0
            };
            span = around(span, before_us, if complaint.has_end { 0 } else { REPEAT_US });
            canvas.paint(span, Status::Unknown, None);
        }
        for office in self.offices(node) {
            let end = Span::new(office.span.until_us, office.ended_us.unwrap_or(self.group.span.until_us));
            for quiet in quiet_times(own, around(end, 0, u64::MAX), 0) {
                canvas.paint(quiet, Status::Unknown, None);
            }
        }
        for leaderless in &self.leaders.leaderless {
            for quiet in quiet_times(own, *leaderless, patience_us(self.group.trace)) {
                canvas.paint(quiet, Status::Unknown, None);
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
            for quiet in quiet_times(own, leaderless.within(span), patience_us(self.group.trace)) {
                let from_us = quiet.from_us.saturating_add(timers.longest_timeout_us);
                canvas.paint(Span::new(from_us, span.until_us), Status::Down, Some(start.first_event));
            }
        }
    }

    fn paint_silent(&self, canvas: &mut Canvas, node: Node, about: &About) {
        for complaint in about.complaints.iter().filter(|complaint| self.is_credible(node, about, complaint))
        {
            canvas.paint(complaint.span, Status::Silent, Some(complaint.event));
        }
        // The others have elected a leader without it, and it has not noticed this.
        let Some(own) = self.lives.get(&node) else { return };
        for office in self.offices(node).filter(|office| office.is_own) {
            let Some(ended_us) = office.ended_us else { continue };
            let Some(back_us) = own.next_line_us(ended_us) else { continue };
            canvas.paint(Span::new(ended_us, back_us), Status::Silent, office.end);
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

/// It has said that it stops. Or its own log has ended, and its machine says that no program is there.
fn paint_down(canvas: &mut Canvas, about: &About, Absence { span, before, after }: Absence) {
    if let Some(stop) = before.and_then(|life| life.stop) {
        return canvas.paint(span, Status::Down, Some(stop));
    }
    // If its log begins while it runs, a refusal before can be from any earlier stop.
    if before.is_none() && after.is_some_and(|life| !life.has_start) {
        return;
    }
    let mut painted_until_us = 0;
    for refusal in touching(&about.refusals, span, |refusal| Span::at(refusal.time_us)) {
        if refusal.time_us < painted_until_us {
            continue;
        }
        // Its last messages can arrive after the refusal. If it is reached later, a part of its log is missing.
        let later = about.reached_us.partition_point(|us| *us <= refusal.time_us.saturating_add(CLOSE_US));
        painted_until_us = about.reached_us.get(later).map_or(span.until_us, |us| span.until_us.min(*us));
        canvas.paint(Span::new(refusal.time_us, painted_until_us), Status::Down, Some(refusal.event));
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

#[derive(Clone, Copy)]
struct Paint {
    status: Status,
    event: Option<usize>,
}

/// The status from each of these moments on.
struct Canvas {
    whole: Span,
    paints: BTreeMap<u64, Paint>,
}

impl Canvas {
    fn new(whole: Span) -> Self {
        let mut paints = BTreeMap::new();
        paints.insert(whole.from_us, Paint { status: Status::Unknown, event: None });
        Self { whole, paints }
    }

    fn paint(&mut self, span: Span, status: Status, event: Option<usize>) {
        let span = span.within(self.whole);
        let Some((_, &after)) = self.paints.range(..=span.until_us).next_back() else { return };
        if span.length_us() == 0 {
            return;
        }
        while let Some((&covered, _)) = self.paints.range(span.from_us..span.until_us).next() {
            self.paints.remove(&covered);
        }
        self.paints.insert(span.from_us, Paint { status, event });
        self.paints.insert(span.until_us, after);
    }

    fn stretches(mut self) -> Vec<Stretch> {
        self.paints.remove(&self.whole.until_us);
        let ends = self.paints.keys().skip(1).chain([&self.whole.until_us]);
        let mut exact = Vec::new();
        for ((&from_us, &Paint { status, event }), &until_us) in self.paints.iter().zip(ends) {
            append(&mut exact, Stretch { span: Span::new(from_us, until_us), status, event });
        }
        let blip_us = BLIP_US.min(self.whole.length_us() / 50);
        let mut stretches: Vec<Stretch> = Vec::new();
        for mut stretch in exact {
            let is_blip =
                stretch.span.length_us() < blip_us && !matches!(stretch.status, Status::Leads | Status::Down);
            let is_news = stretch.span.until_us == self.whole.until_us && stretch.status != Status::Unknown;
            if let (true, false, Some(last)) = (is_blip, is_news, stretches.last()) {
                stretch.status = last.status;
            }
            append(&mut stretches, stretch);
        }
        stretches
    }
}

fn append(stretches: &mut Vec<Stretch>, stretch: Stretch) {
    match stretches.last_mut() {
        Some(last) if last.status == stretch.status => last.span.until_us = stretch.span.until_us,
        _ => stretches.push(stretch),
    }
}
