//! The content of the timeline: how far the run has been played, its events, and its branches.

use std::rc::Rc;

use recraft_checks::lineage::ClusterRecord;
use recraft_history::{Branch, Mark, MarkKind, Marks, Reign, Stall};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::kin::{Kin, hue_of_first};
use recraft_telling::words::outside::command_words;
use recraft_words::NodeNames;

use crate::session::branches::{BranchItem, branches};
use crate::session::compare::Compared;
use crate::session::later::Later;
use crate::session::log::{EVENT_US, Log, Stretch};
use crate::session::{LogSession, Selection, Session};

use super::river::model::{River, places};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// What the tooltips of its marks call the nodes.
    pub names: NodeNames,
    /// The cursor, in simulated microseconds.
    pub now_us: u64,
    /// The end of the played part.
    pub head_us: u64,
    /// The length of the timeline, in simulated microseconds.
    pub span_us: u64,
    /// Whether the cursor is before the end of the played part.
    pub past: bool,
    pub dots: Rc<Vec<Dot>>,
    pub bands: Rc<Vec<Band>>,
    pub river: Rc<Option<River>>,
    pub branches: Rc<Vec<BranchItem>>,
    pub undo: Option<String>,
    /// The command that Redo would repeat.
    pub redo: Option<String>,
    pub node: Option<NodeId>,
    pub compared: Option<Rc<Compared>>,
    /// The note about the commands that a change in the past has left out.
    pub later: Option<Rc<Later>>,
    /// The log of another cluster, if the timeline is not that of a run.
    pub log: Option<Rc<Log>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    pub kind: MarkKind,
    pub at_us: u64,
    /// How many marks it represents, because they are too close to be drawn separately.
    pub count: u32,
    pub node: Option<NodeId>,
    pub cluster: Option<ClusterId>,
}

/// The time of a cluster in one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    pub from_us: u64,
    pub until_us: u64,
    pub place: Place,
    /// `None` in the log of another program.
    pub cluster: Option<ClusterId>,
    pub hue: u16,
    /// The shade of the term. `None` while the cluster has no leader that can commit.
    pub step: Option<u8>,
}

/// The rows of a band: the first one, how many it has, and how many rows there are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub first: usize,
    pub rows: usize,
    pub of: usize,
}

impl Place {
    /// Its upper edge and its height, as a style.
    pub fn style(self) -> String {
        let share = 100.0 / self.of as f64;
        format!("top:{:.1}%;height:{:.1}%", self.first as f64 * share, self.rows as f64 * share)
    }
}

/// The kinds of marks on the timeline. Later ones are drawn over earlier ones.
const DRAWN: [MarkKind; 11] = [
    MarkKind::Commit,
    MarkKind::Command,
    MarkKind::Election,
    MarkKind::SplitVote,
    MarkKind::Members,
    MarkKind::Epoch,
    MarkKind::Split,
    MarkKind::Merge,
    MarkKind::Mend,
    MarkKind::Fault,
    MarkKind::Violation,
];
/// Marks of the same kind that are closer than this fraction of the timeline become one dot.
const DOTS_PER_LINE: u64 = 120;
/// Bands shorter than this fraction of the timeline are left out.
const BANDS_PER_LINE: u64 = 300;
/// With more clusters, the timeline has no bands.
const CLUSTERS_MAX: usize = 48;
/// The shortest length of the timeline.
const SPAN_US_MIN: u64 = 1_000_000;

impl Timeline {
    pub fn of(session: &Session) -> Self {
        let history = session.history();
        let branch = history.branch();
        let now_us = history.moment().at_us;
        let played_us = branch.head().at_us.max(now_us);
        // What happens after the next question of a lesson is hidden. The length stays, so that nothing moves.
        let hidden_from_us = session.hidden_from_us();
        let is_known = |at_us: u64| hidden_from_us.is_none_or(|hidden_us| at_us < hidden_us);
        let head_us = hidden_from_us.map_or(played_us, |us| us.min(played_us));
        let span_us = span(played_us);
        let mut bands = bands(branch, played_us, span_us);
        bands.retain(|band| is_known(band.from_us));
        bands.iter_mut().for_each(|band| band.until_us = band.until_us.min(head_us));
        Self {
            now_us,
            head_us,
            span_us,
            past: if hidden_from_us.is_some() { now_us < head_us } else { !history.is_at_head() },
            dots: Rc::new(dots(branch.marks(), span_us, is_known)),
            river: Rc::new(River::of(session, &bands, head_us)),
            bands: Rc::new(bands),
            names: session.names().clone(),
            // For the reader, an attempt is a part of the story.
            branches: Rc::new(if session.is_in_attempt() { Vec::new() } else { branches(history) }),
            undo: history.last_command().map(|timed| command_words(&timed.command, session.names())),
            redo: history
                .redone()
                .filter(|timed| is_known(timed.at_us))
                .map(|timed| command_words(&timed.command, session.names())),
            node: match session.selection() {
                Some(Selection::Node(node)) => Some(node),
                _ => None,
            },
            compared: session.compared().cloned(),
            later: session.later(),
            log: None,
        }
    }

    /// The timeline of a log. Marks of the same kind that are close together become one dot.
    pub fn of_log(shown: &LogSession) -> Self {
        let log = &shown.log;
        let end_us = shown.end_us().max(EVENT_US);
        let at_us = |event: usize| event as u64 * EVENT_US;
        let mut dots: Vec<Dot> = Vec::new();
        for &(kind, event) in log.marks() {
            let at_us = at_us(event);
            match dots.last_mut() {
                Some(last) if last.kind == kind && at_us.abs_diff(last.at_us) < end_us / DOTS_PER_LINE => {
                    last.count += 1;
                }
                _ => dots.push(Dot { kind, at_us, count: 1, node: None, cluster: None }),
            }
        }
        let of = log.trace.clusters().len().max(1);
        let band = |stretch: &Stretch| Band {
            from_us: at_us(stretch.from),
            until_us: at_us(stretch.until),
            place: Place { first: stretch.cluster, rows: 1, of },
            cluster: None,
            hue: hue_of_first(stretch.cluster),
            step: stretch.step,
        };
        Self {
            now_us: shown.now_us(),
            head_us: shown.end_us(),
            span_us: end_us,
            dots: Rc::new(dots),
            bands: Rc::new(log.stretches().iter().map(band).collect()),
            log: Some(log.clone()),
            ..Self::default()
        }
    }

    /// The bands of a run in which a cluster has no leader that can commit. Neighbours are joined.
    pub fn pale_bands(&self) -> Vec<Band> {
        let mut pale: Vec<Band> = Vec::new();
        for band in self.bands.iter().filter(|band| band.step.is_none() && band.cluster.is_some()) {
            let is_before = |last: &&mut Band| last.cluster == band.cluster && last.until_us == band.from_us;
            if let Some(last) = pale.last_mut().filter(is_before) {
                last.until_us = band.until_us;
            } else if !pale.iter().any(|it| it.cluster == band.cluster && it.from_us == band.from_us) {
                // A cluster whose keys are not next to each other has the same band in several places.
                pale.push(*band);
            }
        }
        pale
    }

    /// The position of a time, in percent.
    pub fn percent(&self, us: u64) -> f64 {
        us as f64 * 100.0 / self.span_us as f64
    }

    /// The time at a position, which is a number from 0 to 1.
    pub fn time_at(&self, part: f64) -> u64 {
        ((part.clamp(0.0, 1.0) * self.span_us as f64) as u64).min(self.head_us)
    }

    /// The nearest dot to a position, within `reach`. Both are numbers from 0 to 1.
    pub fn dot_at(&self, part: f64, reach: f64) -> Option<&Dot> {
        let distance = |dot: &&Dot| (dot.at_us as f64 / self.span_us as f64 - part).abs();
        let near = self.dots.iter().filter(|dot| distance(dot) <= reach);
        // Commits come last, because there are many. If two dots are equally near, the one in front wins.
        near.min_by(|a, b| {
            let rank = |dot: &&Dot| DRAWN.iter().rposition(|&kind| kind == dot.kind);
            let weight = |dot: &&Dot| u8::from(dot.kind == MarkKind::Commit);
            weight(a).cmp(&weight(b)).then(distance(a).total_cmp(&distance(b))).then(rank(b).cmp(&rank(a)))
        })
    }
}

/// The length of the timeline for a run that has been played up to `head_us`. It is a round number, so that
/// the dots do not move all the time while the run plays.
pub fn span(head_us: u64) -> u64 {
    let mut unit = SPAN_US_MIN;
    loop {
        for tenths in [10, 15, 20, 30, 40, 60, 80] {
            let span = unit / 10 * tenths;
            if head_us <= span {
                return span;
            }
        }
        unit = unit.saturating_mul(10);
        if unit > u64::MAX / 100 {
            return head_us;
        }
    }
}

fn dots(marks: &Marks, span_us: u64, is_known: impl Fn(u64) -> bool) -> Vec<Dot> {
    let mut dots: Vec<Dot> = Vec::new();
    for kind in DRAWN {
        let first = dots.len();
        for mark in marks.of(kind).iter().filter(|mark| is_known(mark.first_us)) {
            put(&mut dots, first, mark, kind, span_us / DOTS_PER_LINE);
        }
        // The page identifies dots by their distance from the end. So a new dot does not move the others of
        // its kind.
        dots[first..].reverse();
    }
    dots
}

/// Adds a mark to the dots of its kind, which start at `first`.
fn put(dots: &mut Vec<Dot>, first: usize, mark: &Mark, kind: MarkKind, apart_us: u64) {
    let Mark { first_us: at_us, count, node, cluster, .. } = *mark;
    if dots.len() > first
        && let Some(last) = dots.last_mut().filter(|last| at_us - last.at_us < apart_us)
    {
        last.count += count;
    } else {
        dots.push(Dot { kind, at_us, count, node, cluster });
    }
}

/// The bands of all clusters, at the height of their keys. Those of later epochs are in front: they own the
/// keys that both have.
fn bands(branch: &Branch, head_us: u64, span_us: u64) -> Vec<Band> {
    let lineage = branch.lineage();
    let kin = Kin::of_all(lineage);
    let mut records: Vec<&ClusterRecord> = lineage.iter().collect();
    if records.len() > CLUSTERS_MAX {
        return Vec::new();
    }
    records.sort_by_key(|record| (record.epoch, record.cluster));
    let mut bands = Vec::new();
    for record in records {
        let hue = kin.get(&record.cluster).map_or(250, Kin::hue);
        let (from_us, until_us) = (record.born_us, record.ended_us.unwrap_or(head_us));
        for place in places(record, lineage) {
            let band = Band { from_us, until_us, place, cluster: Some(record.cluster), hue, step: None };
            leaders(&mut bands, band, record.cluster, branch.marks(), span_us / BANDS_PER_LINE);
        }
    }
    bands
}

/// Divides a band by the leaders of its cluster. Parts without a leader that can commit have no `step`.
fn leaders(bands: &mut Vec<Band>, whole: Band, cluster: ClusterId, marks: &Marks, least_us: u64) {
    let mut band = whole;
    let mut change = |at_us: u64, step| {
        if at_us > band.from_us + least_us {
            bands.push(Band { until_us: at_us, ..band });
            band.from_us = at_us;
        }
        band.step = step;
    };
    let led = |reign: &&Reign| reign.cluster == cluster && reign.from_us < whole.until_us;
    let mut reigns = marks.reigns().iter().filter(led).peekable();
    while let Some(reign) = reigns.next() {
        // A cluster has the colour of its leader, in every term.
        change(reign.from_us, Some(0));
        let next_us = reigns.peek().map_or(whole.until_us, |next| next.from_us);
        let end_us = reign.until_us.map_or(next_us, |until_us| until_us.min(next_us));
        let is_own =
            |stall: &&Stall| stall.node == reign.node && (reign.from_us..=end_us).contains(&stall.from_us);
        for stall in marks.stalls().iter().filter(is_own) {
            change(stall.from_us, None);
            if let Some(until_us) = stall.until_us.filter(|&until_us| until_us < end_us) {
                change(until_us, Some(0));
            }
        }
        if end_us < next_us {
            change(end_us, None);
        }
    }
    bands.push(band);
}

#[cfg(test)]
mod tests {
    use recraft_sim::command::Command;

    use crate::session::{Action, Preset, Travel};

    use super::*;

    #[test]
    fn the_timeline_shows_that_a_cluster_has_lost_its_leader() {
        let mut session = Session::new(Preset::Five, 7);
        session.act(Action::TogglePlay);
        let leader = |session: &Session| session.world().clusters()[0].leader;
        while leader(&session).is_none() {
            session.advance(16.0);
        }
        (0..20).for_each(|_| _ = session.advance(16.0));
        let has_leader = |session: &Session| Timeline::of(session).bands.last().unwrap().step.is_some();
        assert!(has_leader(&session));
        session.act(Action::Do(Command::Crash { node: leader(&session).unwrap() }));
        (0..20).for_each(|_| _ = session.advance(16.0));
        assert!(!has_leader(&session));
    }

    #[test]
    fn the_timeline_is_pale_while_a_leader_has_no_majority() {
        let mut session = Session::new(Preset::Five, 7);
        session.history_mut().play_to(1_000_000);
        let leader = session.world().clusters()[0].leader.unwrap();
        let followers: Vec<NodeId> = session.world().everyone().iter().filter(|it| *it != leader).collect();
        let last_pale = |session: &Session| {
            let band = *Timeline::of(session).pale_bands().last().unwrap();
            band.from_us / 1_000..band.until_us / 1_000
        };
        for (node, until_us) in followers.iter().zip([1_100_000, 1_200_000, 2_000_000]) {
            session.act(Action::Do(Command::Crash { node: *node }));
            session.history_mut().play_to(until_us);
        }
        assert_eq!(session.world().clusters()[0].leader, Some(leader));
        assert_eq!(last_pale(&session), 1_200..2_000);
        session.act(Action::Do(Command::Restart { node: followers[0] }));
        session.history_mut().play_to(3_000_000);
        assert_eq!(last_pale(&session), 1_200..2_000);
        // A branch that begins in the stretch has no restart.
        session.act(Action::Travel(Travel::To(1_500_000)));
        session.act(Action::Do(Command::Crash { node: followers[3] }));
        session.history_mut().play_to(2_500_000);
        assert_eq!(last_pale(&session), 1_200..2_500);
    }

    #[test]
    fn the_timeline_covers_the_run_without_much_empty_space() {
        for head_us in [0, 1, 999_999, 1_000_000, 1_000_001, 7_300_000, 59_999_999, 123_456_789_000] {
            let span_us = span(head_us);
            assert!(span_us >= head_us && (span_us == SPAN_US_MIN || span_us <= head_us / 10 * 15 + 10));
        }
    }
}
