//! The names of the steps, as a row of steps shows them.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::MembershipStep;
use recraft_sim::steps::{Phase, Reconfiguration};
use recraft_sim::tracks::StepName;

pub fn step_name(step: StepName, names: &NodeNames) -> String {
    let name = match step {
        StepName::Phase(phase) => return phase_name(phase, names),
        StepName::Overwrite => t!(in "step": "Overwrite"),
        StepName::CatchUp => t!(in "step": "Catch-up"),
        StepName::Snapshot => t!(in "step": "Snapshot"),
        StepName::Pull => t!(in "step": "Pulled"),
        StepName::Notice => t!(in "step": "Late notice"),
        StepName::SplitVote => t!(in "step": "Split vote"),
        StepName::RefusedPreVote => t!(in "step": "Pre-vote refused"),
    };
    name.into()
}

fn phase_name(phase: Phase, names: &NodeNames) -> String {
    let name = match phase {
        Phase::Leading { leader } => return t!("{leader} leads", leader = names.of(leader)),
        Phase::Stalled { leader } => return t!("{leader} cannot commit", leader = names.of(leader)),
        Phase::Leaderless => t!(in "step": "No leader"),
        Phase::PreVote => t!("Pre-Vote"),
        Phase::Election { .. } => t!(in "step": "Election"),
        Phase::Stuck => t!(in "step": "Stuck"),
        Phase::Exchange => t!(in "step": "Data exchange"),
        Phase::Transfer { .. } => t!(in "step": "Transfer"),
        Phase::Ended => t!(in "step": "Ended"),
        Phase::Reconfiguring { step, .. } => match step {
            Reconfiguration::Membership(MembershipStep::AddAndResize) => t!(in "step": "Grow"),
            Reconfiguration::Membership(MembershipStep::RemoveAndResize) => t!(in "step": "Shrink"),
            Reconfiguration::Membership(MembershipStep::ResizeQuorum) => t!(in "step": "Resize quorum"),
            Reconfiguration::Membership(MembershipStep::LeaveJoint) => t!(in "step": "End joint"),
            Reconfiguration::Joint => t!(in "step": "Joint"),
            Reconfiguration::Members => t!(in "step": "Members"),
            Reconfiguration::SplitPlan => t!(in "step": "Plan (J)"),
            Reconfiguration::SplitEnd => t!(in "step": "End (N)"),
            Reconfiguration::Promise => t!(in "step": "Promise (P)"),
            Reconfiguration::Promised => t!(in "step": "Promised"),
            Reconfiguration::Decision => t!(in "step": "Decision (N)"),
            Reconfiguration::Abort => t!(in "step": "Abort (A)"),
        },
    };
    name.into()
}

/// The leader or the letter of the entry, for a step with little room.
pub fn short_step_name(step: StepName, names: &NodeNames) -> Option<String> {
    match step {
        StepName::Phase(Phase::Leading { leader }) => Some(names.of(leader)),
        _ => letter(step).map(String::from),
    }
}

const fn letter(step: StepName) -> Option<&'static str> {
    let StepName::Phase(Phase::Reconfiguring { step, .. }) = step else { return None };
    match step {
        Reconfiguration::SplitPlan => Some("J"),
        Reconfiguration::Promise => Some("P"),
        Reconfiguration::SplitEnd | Reconfiguration::Decision => Some("N"),
        Reconfiguration::Abort => Some("A"),
        Reconfiguration::Membership(_)
        | Reconfiguration::Joint
        | Reconfiguration::Members
        | Reconfiguration::Promised => None,
    }
}

/// The moment at which `step` follows `previous`, such as "when J is committed".
pub fn beginning(previous: Option<StepName>, step: StepName, names: &NodeNames) -> String {
    if let StepName::Phase(Phase::Reconfiguring { step, .. }) = step
        && let Some(entry) = previous.and_then(letter)
        && matches!((entry, step), ("J", Reconfiguration::SplitEnd) | ("P", Reconfiguration::Promised))
    {
        return t!("when {entry} is committed", entry);
    }
    t!("when “{step}” begins", step = step_name(step, names))
}
