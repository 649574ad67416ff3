//! Turns an outage in the log of a real cluster into an experiment that plays the same fault.
//!
//! The facts come from [`recraft_trace::incident`]. If the log does not show the timers or the fault, the user must say them.
//! The result is ordinary text: see [`text`].

mod text;

use recraft_i18n::t;
use recraft_scenario::source::Origin;
use recraft_sim::like::Like;
use recraft_trace::incident::{Failover, Incident, Unplayable};
use recraft_trace::{Length, OnsetKind, System, Timers, Trace};

const HEARTBEAT_US_MIN: u64 = 1_000;
const TIMEOUT_US_MAX: u64 = 120_000_000;

/// What can make a leader silent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Crash,
    Freeze,
    CutOff,
}

impl Fault {
    /// The faults that fit the log, if it does not show which one it was.
    const fn possible(onset: OnsetKind) -> &'static [Self] {
        match onset {
            OnsetKind::Silence => &[Self::Freeze, Self::CutOff, Self::Crash],
            // The followers can have failed instead, so even this needs an answer.
            OnsetKind::LostMajority => &[Self::CutOff],
            OnsetKind::Stop | OnsetKind::Transfer | OnsetKind::StepDown => &[],
        }
    }
}

/// What the user knows and wants. An answer counts only if there is its question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answers {
    pub timers: Option<Timers>,
    pub fault: Option<Fault>,
    /// Whether the nodes get the names of the real servers. In a link, the sender cannot see that it contains them.
    pub shows_names: bool,
}

/// What the log does not show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Questions {
    pub timers: bool,
    /// The user must choose one of these, unless there are none.
    pub faults: &'static [Fault],
}

impl Questions {
    #[must_use]
    pub fn about(trace: &Trace, failover: &Failover) -> Self {
        Self {
            // A transfer waits for no timer.
            timers: logged_timers(trace).is_none() && failover.onset.kind != OnsetKind::Transfer,
            faults: Fault::possible(failover.onset.kind),
        }
    }

    #[must_use]
    pub const fn is_empty(self) -> bool {
        !self.timers && self.faults.is_empty()
    }
}

/// Why there is no experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    Unplayable(Unplayable),
    /// These questions have no answer yet.
    Unanswered(Questions),
    BadTimers,
}

#[must_use]
pub fn rule_for_timers() -> String {
    t!(
        "The heartbeat must be at least {least} ms, and shorter than the election timeout. The timeout needs a lower and a higher limit, up to {most} s.",
        least = HEARTBEAT_US_MIN / 1_000,
        most = TIMEOUT_US_MAX / 1_000_000
    )
}

const fn can_be_played(timers: Timers) -> bool {
    HEARTBEAT_US_MIN <= timers.heartbeat_us
        && timers.heartbeat_us < timers.shortest_timeout_us
        && timers.shortest_timeout_us < timers.longest_timeout_us
        && timers.longest_timeout_us <= TIMEOUT_US_MAX
}

/// The timers for a transfer, which does not depend on them.
fn assumed_timers(trace: &Trace) -> Timers {
    if let Some(timers) = trace.system.and_then(System::default_timers) {
        return timers;
    }
    let timing = Like::Etcd.settings(recraft_protocol::settings::Settings::default()).timing;
    Timers {
        heartbeat_us: timing.heartbeat_us,
        shortest_timeout_us: timing.election.min_us,
        longest_timeout_us: timing.election.max_us,
    }
}

fn logged_timers(trace: &Trace) -> Option<Timers> {
    let timers = trace.timers?;
    if trace.has_mixed_timers || !can_be_played(timers) { None } else { Some(timers) }
}

/// A value, and how the lab knows it.
#[derive(Clone, Copy)]
struct Fact<T> {
    value: T,
    origin: Origin,
}

/// All that the text of the experiment says.
struct Plan<'a> {
    trace: &'a Trace,
    failover: &'a Failover,
    timers: Fact<Timers>,
    /// `None` for a transfer.
    fault: Option<Fact<Fault>>,
    length: Fact<Length>,
    /// The lengths of the other outages of the same kind.
    others: Vec<Fact<Length>>,
    shows_names: bool,
}

/// The text of the experiment for the incident at the place `chosen`. `incidents` are all those of this trace.
///
/// # Errors
/// If the lab cannot play it, or needs other answers.
pub fn from_log(
    trace: &Trace,
    incidents: &[Incident],
    chosen: usize,
    answers: Answers,
) -> Result<String, Refusal> {
    let incident = &incidents[chosen];
    let failover = incident.failover().map_err(Refusal::Unplayable)?;
    let asked = Questions::about(trace, failover);
    let names_fault = answers.fault.is_some_and(|fault| asked.faults.contains(&fault));
    let open = Questions {
        timers: asked.timers && answers.timers.is_none(),
        faults: if names_fault { &[] } else { asked.faults },
    };
    if !open.is_empty() {
        return Err(Refusal::Unanswered(open));
    }
    let timers = match (logged_timers(trace), answers.timers) {
        (Some(value), _) => Fact { value, origin: Origin::Log },
        (None, Some(value)) if asked.timers => Fact { value, origin: Origin::User },
        _ => Fact { value: assumed_timers(trace), origin: Origin::Assumed },
    };
    if !can_be_played(timers.value) {
        return Err(Refusal::BadTimers);
    }
    let fault = match failover.onset.kind {
        OnsetKind::Stop => Some(Fact { value: Fault::Crash, origin: Origin::Log }),
        OnsetKind::Silence | OnsetKind::LostMajority => {
            answers.fault.map(|value| Fact { value, origin: Origin::User })
        }
        OnsetKind::Transfer | OnsetKind::StepDown => None,
    };

    // The runs count from the fault. If no line shows its moment, only the timers say how long before an election it was.
    let incident = incident.with_timers(trace, timers.value);
    let failover = incident.failover().map_err(Refusal::Unplayable)?;
    let mut others = Vec::new();
    for (place, other) in incidents.iter().enumerate() {
        if place != chosen
            && other.gap.cluster == incident.gap.cluster
            && let Ok(alike) = other.with_timers(trace, timers.value).failover()
            && are_alike(trace, failover, alike)
        {
            others.push(length_of(other, alike, timers));
        }
    }
    let length = length_of(&incident, failover, timers);
    Ok(text::write(&Plan {
        trace,
        failover,
        timers,
        fault,
        length,
        others,
        shows_names: answers.shows_names,
    }))
}

fn length_of(incident: &Incident, failover: &Failover, timers: Fact<Timers>) -> Fact<Length> {
    let needs_timers = incident.gap.failure.is_some();
    match failover.likely_length(timers.value) {
        Some(value) => Fact { value, origin: Origin::Assumed },
        None if needs_timers => Fact { value: failover.length, origin: timers.origin },
        None => Fact { value: failover.length, origin: Origin::Log },
    }
}

/// Whether the same runs stand for both.
fn are_alike(trace: &Trace, one: &Failover, other: &Failover) -> bool {
    let has_same_settings = !trace.has_mixed_timers && one.pre_vote == other.pre_vote;
    one.onset.kind == other.onset.kind
        && text::size(one) == text::size(other)
        && one.has_more_events == other.has_more_events
        && one.lacked_majority == other.lacked_majority
        && one.down.len() == other.down.len()
        && (has_same_settings || one.onset.kind == OnsetKind::Transfer)
}
