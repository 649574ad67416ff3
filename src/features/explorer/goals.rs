//! The situations that users can search for. Each text completes the sentence "Find me a run in which …".

use recraft_explain::words::checks;
use recraft_i18n::t;
use recraft_search::explore::goals::Situation;
use recraft_search::explore::hunt::{Found, Goal};

pub(super) fn situation(situation: Situation) -> &'static str {
    match situation {
        Situation::SplitVote => t!("a vote is split, and no candidate wins"),
        Situation::TwoLeaders => t!("a cluster has two leaders at once, in different terms"),
        Situation::EntryOverwritten => t!("entries of a follower's log are overwritten"),
        Situation::LeaderRemoved => t!("a leader removes itself and steps down"),
        Situation::SplitWithoutItsLeader => t!("a split completes although its leader crashed"),
        Situation::LaggardFetched => t!("a lagging node catches up across an epoch boundary"),
        Situation::MergeAborted => t!("a merge is aborted"),
        Situation::MergeWithoutItsLeader => t!("a merge completes although its leader crashed"),
    }
}

pub(super) fn goal(goal: Goal) -> String {
    match goal {
        Goal::AnythingWrong => t!("something goes wrong").into(),
        Goal::Violation(property) => violated(property),
        Goal::Situation(asked) => situation(asked).into(),
    }
}

pub(super) fn found(found: &Found) -> String {
    match found {
        Found::Violated(property) => violated(*property),
        Found::Lost(_) => t!("something is lost or duplicated").into(),
        Found::Stuck(_) => t!("the clusters never settle").into(),
        Found::Shown(asked) => situation(*asked).into(),
    }
}

fn violated(property: recraft_checks::Property) -> String {
    t!("“{title}” is violated", title = checks::title(property))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_goal_has_its_own_sentence_ending() {
        let goals = Situation::ALL.map(Goal::Situation).into_iter().chain([Goal::AnythingWrong]);
        let all: std::collections::BTreeSet<String> = goals.map(goal).collect();
        assert_eq!(all.len(), Situation::ALL.len() + 1);
        assert!(all.iter().all(|words| words.starts_with(char::is_lowercase) && !words.ends_with('.')));
    }
}
