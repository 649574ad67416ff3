//! Looks ahead on a copy of a run. So the page can stop at the right moment, and never calls a slow election a standstill.

use recraft_history::History;
use recraft_protocol::types::{ClusterId, Index};
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::task::{Fault, Judge, Verdict};

/// The copy is looked at in steps of this length. All times are in simulated microseconds.
const STEP_US: u64 = 5_000;
/// A run rests if nothing changes for this long, and for ten election timeouts.
const QUIET_US: u64 = 3_000_000;
/// The reader sees this much of a run that rests: a few heartbeats.
const REST_US: u64 = 300_000;
/// A run that never rests is stopped so long after its last command, besides the time that its goals need.
const LONGEST_US: u64 = 10_000_000;
/// It is stopped earlier after this number of events, so that the page answers soon.
const EVENTS_MAX: u64 = 100_000;

/// How a run goes on if the reader does nothing more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook {
    /// The last change before the end.
    pub busy_until_us: u64,
    pub end_us: u64,
    pub ending: Ending,
    /// When each goal is reached.
    pub reached_us: Vec<u64>,
    /// The first moment at which the reader may have to act at once: a condition with a duration has just become true.
    pub cue_us: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    Won,
    /// Something has happened that must never happen. This is its text.
    Never(String),
    TimeIsUp,
    /// Nothing changes any more, but the reader can act again.
    Rests,
}

impl Outlook {
    /// Plays a history that this judge watches, from its cursor on.
    #[must_use]
    pub fn of(mut history: History, judge: &Judge) -> Self {
        let rest = Rest::find(&mut history, judge);
        let verdict = judge.verdict(&history);
        let (end_us, ending) = ending(&verdict, judge, rest.at_us);
        let busy_until_us = rest.news_us.min(end_us);
        Self { busy_until_us, end_us, ending, reached_us: verdict.reached, cue_us: rest.cue_us }
    }
}

fn ending(verdict: &Verdict, judge: &Judge, rest_us: u64) -> (u64, Ending) {
    if let Some(solved_us) = verdict.solved_us() {
        return (solved_us, Ending::Won);
    }
    match verdict.faults.first() {
        Some(Fault::Never { text, at_us }) => (*at_us, Ending::Never(text.clone())),
        Some(Fault::TooLate { limit_us }) if judge.begins().at_us + limit_us <= rest_us => {
            (judge.begins().at_us + limit_us, Ending::TimeIsUp)
        }
        _ => (rest_us, Ending::Rests),
    }
}

struct Rest {
    /// The last change, or the last command.
    news_us: u64,
    at_us: u64,
    cue_us: Option<u64>,
}

impl Rest {
    /// Plays on until nothing has changed for so long that each goal has had its time.
    fn find(history: &mut History, judge: &Judge) -> Self {
        let task = judge.task();
        let goals_us: u64 = task.goals.iter().map(|goal| goal.for_us).sum();
        let lasting_us = task.never.iter().map(|never| never.for_us).fold(goals_us, u64::max);
        let quiet_us = QUIET_US.max(10 * history.world().settings().timing.election.max_us) + lasting_us;
        let last_command_us = history.branch().commands().next_back().map_or(0, |timed| timed.at_us);
        let mut now_us = history.world().now_us();
        let mut news_us = now_us.max(last_command_us);
        let latest_us = news_us + LONGEST_US + quiet_us;
        let events_max = history.world().statistics().events + EVENTS_MAX;
        // Long timeouts need no more steps than usual ones.
        let step_us = STEP_US * (quiet_us / QUIET_US);
        let mut seen = Seen::of(history.world());
        let mut calm_us = None;
        let start_us = now_us;
        let mut cue_us = None;
        while now_us < (news_us + quiet_us).min(latest_us) && history.world().statistics().events < events_max
        {
            now_us += step_us;
            history.play_to(now_us);
            let world = history.world();
            if cue_us.is_none()
                && let Some(since_us) = judge.counting_since_us(history)
                && since_us > start_us
            {
                // By then, the other nodes have heard the news, too.
                cue_us = Some(since_us + world.network().latency.max_us + STEP_US);
            }
            let now = Seen::of(world);
            if now != seen {
                seen = now;
                news_us = news_us.max(now_us);
                calm_us = None;
            }
            // A message that stands still would look broken.
            if calm_us.is_none() && now_us >= news_us + REST_US && world.flights().next().is_none() {
                calm_us = Some(now_us);
            }
        }
        let at_us = calm_us.unwrap_or(u64::MAX).min(news_us + 2 * REST_US).min(now_us);
        Self { news_us, at_us, cue_us }
    }
}

/// What counts as a change. Terms do not count: without a majority, they grow for ever.
#[derive(PartialEq)]
struct Seen {
    /// `None` for a node that is down.
    nodes: Vec<Option<SeenNode>>,
    waiting_clients: usize,
}

#[derive(PartialEq)]
struct SeenNode {
    cluster: Option<ClusterId>,
    leads: bool,
    last: Index,
    commit: Index,
}

impl Seen {
    fn of(world: &World) -> Self {
        let seen = |server: &Server| {
            let node = server.node()?;
            let last = node.log().last().index;
            Some(SeenNode { cluster: node.cluster(), leads: node.is_leader(), last, commit: node.commit() })
        };
        Self {
            nodes: world.servers().map(seen).collect(),
            waiting_clients: world.clients().filter(|client| client.outstanding.is_some()).count(),
        }
    }
}
