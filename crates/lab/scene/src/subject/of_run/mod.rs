//! Fills the subject with the state of a run.

mod clients;
mod clusters;
mod elections;
mod groups;
mod messages;
mod nodes;
mod reader;
pub(crate) mod rules;
mod service;
mod veil;

use recraft_explain::doing::Doing;
use recraft_explain::harm::HarmedEntry;
use recraft_explain::managing::Managing;
use recraft_explain::membership::Membership;
use recraft_explain::promise::Forbidden;
use recraft_explain::words::quorum;
use recraft_lesson::{Cue, SymbolKind};
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order;
use recraft_sim::turn::Answer;
use recraft_sim::world::World;

use super::{Harm, Role, Subject, Turn, Viewpoint};
use crate::board::{Board, Knowledge};
use crate::face::CellFace;
use crate::facts::{SceneFacts, Standing};
use crate::proposal::Proposal;
use crate::thing::{Presence, Thing};
use crate::view::View;

pub(crate) use groups::split_plan;

/// A run at one moment. It keeps what the subject refers to.
pub(crate) struct RunSource<'a> {
    world: &'a World,
    view: &'a View,
    facts: SceneFacts<'a>,
    /// `None` unless the picture shows only what one node knows.
    knowledge: Option<Knowledge<'a>>,
    cue: &'a Cue,
    membership: Membership,
}

impl<'a> RunSource<'a> {
    /// `chosen_key` is a key that the reader follows although no client has asked for it. `seen` has the outlines that
    /// the reader saw before they became a node. If these are still true, they stay.
    pub(crate) fn new(
        world: &'a World,
        proposal: Option<&'a Proposal>,
        view: &'a View,
        cue: &'a Cue,
        chosen_key: Option<&str>,
        seen: &Membership,
    ) -> Self {
        let mut facts = SceneFacts::with(world, proposal);
        if let Some(you) = view.you.filter(|_| view.board.is_none()) {
            facts.asked = facts.keys_for(you.node);
        }
        if let Some(key) = chosen_key {
            facts.show_key(key);
        }
        if let Some(told) = view.told {
            facts.tell(told);
        }
        let knowledge = Knowledge::of(world, view);
        let mut membership = facts.membership();
        let has_seen_truth = membership == *seen;
        if let Some(knowledge) = &knowledge
            && !has_seen_truth
        {
            veil::apply_belief(&mut membership, &facts, knowledge.me());
        }
        Self { world, view, facts, knowledge, cue, membership }
    }

    pub(crate) fn subject(&self) -> Subject<'_> {
        let Self { world, view, facts, knowledge, cue, membership } = self;
        let mut switched_rules = rules::switched_off(world, view);
        let are_rules_on = switched_rules.is_empty();
        if are_rules_on && let Some(your_move) = &cue.your_move {
            switched_rules = rules::of_mistakes(your_move.fixed_mistakes);
        }
        let mut subject = Subject {
            now_us: facts.now_us,
            nodes: nodes::all(facts, membership, cue),
            names: facts.names,
            clusters: clusters::all(facts, view),
            groups: groups::all(facts, membership),
            is_merge_settled: clusters::is_merge_settled(facts, membership),
            is_titled: facts.is_titled(),
            knows_keys: true,
            shows_data: !facts.asked.is_empty(),
            clients: clients::followed(facts, cue),
            all_clients: clients::all(facts),
            is_under_load: facts.is_under_load(),
            messages: messages::all(facts, view, cue),
            partition: facts.partition,
            cut_links: facts.cut_links.clone(),
            knows_all_cuts: true,
            elections: elections::all(facts, view),
            merges: clusters::merges(facts),
            forbidden: Forbidden::of(world),
            manager: manager(world, cue),
            conflict: conflict(facts),
            // No node can see that a rule is broken.
            harm: if knowledge.is_none() { harm(facts) } else { Vec::new() },
            environment: Some(world.environment()),
            changed_rules: rules::changed(world, view),
            switched_rules,
            are_rules_on,
            board: self.board(),
            viewpoint: knowledge.as_ref().map(|knowledge| viewpoint(knowledge, facts)),
            reader: None,
            cue: Cue::clone(cue),
        };
        // The question about typed logs is whether they can exist. An alarm would answer it.
        if view.asks && view.board.is_some_and(|board| board.crowning.is_some()) {
            subject.harm.clear();
            subject.conflict = None;
            for node in &mut subject.nodes {
                node.is_alarmed = false;
            }
        }
        // To find out what a cluster does takes long, and only the rings show it.
        if subject.board.is_none() && subject.has_titles() && !view.asks {
            for cluster in &mut subject.clusters {
                if subject.groups.iter().any(|group| group.nodes.shell == cluster.id) {
                    cluster.doing = Some(Doing::of(facts, cluster.id));
                }
            }
        }
        // In the quiz of a chapter, a request that only set up the case would pass for the one in the question.
        if view.asks && cue.is_sparing {
            subject.clients.retain(|client| client.is_waiting);
        }
        // Outlines count the nodes in the caption's way. Grey sides would be a second count in the same picture.
        if !cue.groups.is_empty() {
            for cluster in &mut subject.clusters {
                cluster.without_quorum.clear();
            }
        }
        if cue.shows_quorum() {
            for cluster in &mut subject.clusters {
                cluster.quorum = quorum::in_numbers(world, cluster.id);
            }
        }
        if subject.board.is_none() && subject.has_key_line() {
            service::add_to(&mut subject.groups, facts, view);
        }
        if subject.board.is_none() {
            reader::add_to(&mut subject, facts, knowledge.as_ref(), view);
        }
        subject
    }

    /// A leader, and a running node with another value for the same key. Unlike a conflict of two leaders,
    /// this can also be a node that only lags behind. So it needs words beside the picture that say what has happened.
    pub(crate) fn disagreement(&self) -> Option<[(NodeId, Thing); 2]> {
        let facts = &self.facts;
        let key = *facts.asked.first()?;
        let mut values = Vec::new();
        for node in &facts.nodes {
            if let Some(value) = node.node.and_then(|node| node.machine().data.get(key)) {
                values.push((node, Thing::of_value(facts.requests, key, value, Presence::Kept)));
            }
        }
        // Of two leaders, the later one comes first.
        values.order_by_key(|(node, _)| std::cmp::Reverse((node.standing == Standing::Leader, node.at)));
        let (leader, own) = values.first()?;
        let (other, different) = values.iter().find(|(_, thing)| thing.value != own.value)?;
        Some([(leader.id, own.clone()), (other.id, different.clone())])
    }

    fn board(&self) -> Option<Board<'_>> {
        self.view.board?;
        Some(match &self.knowledge {
            Some(knowledge) => knowledge.board(&self.facts, self.cue),
            None => Board::of_run(self.world, &self.facts, self.view, self.cue),
        })
    }
}

fn manager(world: &World, cue: &Cue) -> Option<Managing> {
    let managing = Managing::of(world);
    if managing == Managing::Idle && !cue.asks_for(SymbolKind::Manager) { None } else { Some(managing) }
}

fn conflict(facts: &SceneFacts) -> Option<[(NodeId, Thing); 2]> {
    let (key, values) = facts.torn(&facts.asked)?;
    Some(values.map(|(leader, value)| (leader, Thing::of_value(facts.requests, key, value, Presence::Kept))))
}

fn harm(facts: &SceneFacts) -> Vec<Harm> {
    let harm = |harmed: HarmedEntry| Harm {
        index: harmed.entry.id.index,
        face: CellFace::of(&harmed.entry, facts.requests, facts.has_only_terms),
        lost_by: harmed.lost_by,
        kept_by: harmed.kept_by,
        is_last_copy: harmed.is_last_copy,
    };
    facts.harmed_entries().into_iter().map(harm).collect()
}

fn viewpoint(knowledge: &Knowledge<'_>, facts: &SceneFacts) -> Viewpoint {
    let turn = knowledge.turn.as_ref().and_then(|turn| {
        Some(Turn {
            message: turn.flight()?,
            sender: turn.sender(),
            role: match turn.right {
                Answer::Vote(_) => Role::Candidate { is_pre_vote: false },
                Answer::Accept(_) | Answer::Keep(_) => Role::Leader,
                _ => Role::Follower,
            },
            term: turn.at().term.into(),
        })
    });
    let seen = facts.flights.iter().filter(|flight| knowledge.has(flight));
    Viewpoint { node: knowledge.me().id(), messages: seen.map(|flight| flight.id).collect(), turn }
}
