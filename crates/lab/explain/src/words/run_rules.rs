//! Sentences about events of a run in which a rule is switched off or changed. They must not give a reason of the papers
//! that does not hold there.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::observation::Observation;
use recraft_sim::event::{Event, RunRules};

use super::lists::quorum;
use super::settings::missing_rule;
use super::{Importance, Sentence};

/// The mistakes that change who can win or commit during a split.
const IN_SPLITS: [Mistake; 4] = [
    Mistake::ElectSplitWithOldQuorum,
    Mistake::ElectByAppendedSplitNew,
    Mistake::CommitJointWithOneSub,
    Mistake::MajorityOffByOne,
];

/// The usual sentence for an observation, corrected for the rules of its run.
pub(super) fn of_this_run(
    usual: Sentence,
    observation: &Observation,
    event: &Event,
    names: &NodeNames,
) -> Sentence {
    use Observation as O;
    // Sentences have the form “fact: reason”.
    let fact = usual.text.split(signs().colon).next().unwrap_or_default();
    let what = match event.rules.acted {
        _ if event.is_overruled && event.rules.is_decided => {
            return Sentence {
                text: t!("{fact}: you decided so", fact),
                importance: Importance::Major,
                ..usual
            };
        }
        _ if event.is_overruled => t!("{fact}: its changed rule says so", fact),
        Some(mistake) => {
            // Their reasons only name the nodes that were counted.
            let is_true = matches!(observation, O::BecameLeader { .. } | O::Committed { .. });
            let fact = if is_true { &usual.text } else { fact };
            t!("{fact}. Rule off: {rule}", fact, rule = missing_rule(mistake))
        }
        None if quotes_other_rules(observation, event.rules) => {
            return Sentence { text: fact.to_owned(), ..usual };
        }
        // The election can have begun on a leader's word. Its observation does not say whether the timer ran out.
        None if event.rules.has_transfer
            && let O::StoodForElection { quorum: need, .. } = observation =>
        {
            let text = t!("{fact}: it needs votes from {quorum}", fact, quorum = quorum(need, names));
            return Sentence { text, ..usual };
        }
        None => return usual,
    };
    let has_agreed = matches!(
        observation,
        O::VoteGranted { .. }
            | O::PreVoteGranted { .. }
            | O::BecameLeader { .. }
            | O::RequestAccepted { .. }
            | O::MergeVotedYes { .. }
    );
    let text = if has_agreed {
        t!("{what}. The right rule would have refused here", what)
    } else {
        t!("{what}. The right rule would have decided otherwise here", what)
    };
    Sentence { text, importance: Importance::Major, ..usual }
}

fn quotes_other_rules(observation: &Observation, rules: RunRules) -> bool {
    let is_split = matches!(
        observation,
        Observation::ConfigurationAppended {
            entry: ConfigEntry::SplitJoint(_) | ConfigEntry::SplitNew(_),
            ..
        }
    );
    is_split && (rules.are_changed || IN_SPLITS.iter().any(|&mistake| rules.off.contains(mistake)))
}
