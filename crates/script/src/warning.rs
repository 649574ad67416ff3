//! What is probably wrong in a scenario that can still be played: a start state that no cluster can reach, and a name
//! in braces that no line gives.

use recraft_protocol::quorum::majority;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{NodeId, Term};
use recraft_sim::setup::Setup;
use recraft_sim::stage::NodeStage;
use recraft_words::t;

use crate::model::{Instruction, RIGHT, Step, WRONG};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// Counted from 1.
    pub line: usize,
    pub what: String,
}

/// The members of a cluster with their start states.
type Members<'a> = [(NodeId, &'a NodeStage)];

/// Why the start state cannot exist, with the node that shows it. From such a state, correct rules can violate safety.
pub(crate) fn of_start(setup: &Setup) -> Vec<(NodeId, String)> {
    let empty = NodeStage::default();
    let mut found = Vec::new();
    for cluster in &setup.clusters {
        let members = cluster.members.iter().map(|node| (node, setup.stage.get(&node).unwrap_or(&empty)));
        let members: Vec<_> = members.collect();
        found.extend([second_leader, lost_commit, two_beginnings].iter().filter_map(|look| look(&members)));
    }
    found
}

/// Whether a majority has logs that are not ahead of the candidate's, and `is_free` to vote.
fn can_win(members: &Members<'_>, candidate: &NodeStage, is_free: impl Fn(&NodeStage) -> bool) -> bool {
    let rank = |node: &NodeStage| (node.log.last().map(|entry| entry.term), node.log.len());
    let voters = members.iter().filter(|(_, voter)| rank(voter) <= rank(candidate) && is_free(voter));
    voters.count() >= majority(members.len())
}

/// A term with entries has had its leader. So no node may be able to win it.
fn second_leader(members: &Members<'_>) -> Option<(NodeId, String)> {
    let terms: SmallSet<Term> =
        members.iter().flat_map(|(_, node)| &node.log).map(|entry| entry.term).collect();
    let highest = *terms.iter().max()?;
    members.iter().find_map(|&(node, candidate)| {
        let is_open = |term: &Term| {
            let is_free =
                |voter: &NodeStage| voter.term < *term || (voter.term == *term && voter.vote.is_none_or(|vote| vote == node));
            candidate.term < *term && can_win(members, candidate, is_free)
        };
        let term = terms.iter().copied().find(is_open)?;
        let what = t!(
            "{node} can become a second leader of term {term}, which already has entries. Let all nodes start in term {highest}",
            node,
            term,
            highest
        );
        Some((node, what))
    })
}

/// Each node that can win an election must have the committed entries.
fn lost_commit(members: &Members<'_>) -> Option<(NodeId, String)> {
    let &(knower, ahead) = members.iter().max_by_key(|(_, node)| node.commit)?;
    let committed = ahead.log.get(..usize::try_from(ahead.commit).ok()?)?;
    let lacks = |node: &NodeStage| !node.log.starts_with(committed) && can_win(members, node, |_| true);
    let &(node, _) = members.iter().find(|(_, node)| lacks(node))?;
    Some((
        knower,
        t!("entry {index} cannot be committed: {node} can win without it", index = ahead.commit, node),
    ))
}

/// The only leader of a term has appended its first entry at one index.
fn two_beginnings(members: &Members<'_>) -> Option<(NodeId, String)> {
    let mut beginnings = Table::new();
    for &(node, stage) in members {
        let firsts = (1usize..)
            .zip(&stage.log)
            .filter(|&(index, entry)| index == 1 || stage.log[index - 2].term != entry.term);
        for (index, entry) in firsts {
            let (other, first) = *beginnings.or_insert_with(entry.term, || (node, index));
            if first != index {
                let what = t!(
                    "term {term} starts at index {first} on {other}, but at index {index} on {node}",
                    term = entry.term,
                    first,
                    other,
                    index,
                    node
                );
                return Some((node, what));
            }
        }
    }
    None
}

/// The names in braces that no earlier line gives. Readers would see them as they are.
pub(crate) fn of_names(steps: &[Step]) -> Vec<Warning> {
    let (mut given, mut warnings) = (Vec::new(), Vec::new());
    for Step { line, instruction } in steps {
        let texts: Vec<&String> = match instruction {
            Instruction::Name { name, .. } => {
                given.push(name.as_str());
                continue;
            }
            Instruction::Say(caption) => vec![&caption.text],
            Instruction::Ask(question) => {
                if question.choices.iter().any(|choice| choice.among.is_some()) {
                    given.extend([RIGHT, WRONG]);
                }
                let choices = question.choices.iter().map(|choice| &choice.text);
                choices.chain([&question.text]).chain(&question.because).collect()
            }
            Instruction::Reveal { because } => because.iter().collect(),
            _ => continue,
        };
        for name in texts.into_iter().flat_map(|text| in_braces(text)).filter(|name| !given.contains(name)) {
            let what = t!("no line before this one gives the name `{name}`. Add `let {name} be …`", name);
            let warning = Warning { line: *line, what };
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
    }
    warnings
}

/// The words in braces. `{n1}` and `{a, b}` are sets, not names.
fn in_braces(text: &str) -> impl Iterator<Item = &str> {
    let is_name = |word: &&str| {
        let is_id = word.get(1..).is_some_and(|number| number.parse::<u32>().is_ok());
        word.starts_with(char::is_alphabetic)
            && word.chars().all(|c| c.is_alphanumeric() || "-_".contains(c))
            && !is_id
    };
    text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0)).filter(is_name)
}
