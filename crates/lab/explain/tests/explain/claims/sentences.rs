//! The check for each claim below a topic.

use recraft_explain::claims::{Claim, Need, Note, Spread, Topic};
use recraft_explain::diagnosis::Fault;
use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::io::{ClientResult, Timer};
use recraft_protocol::log::Payload;
use recraft_protocol::machine::Response;
use recraft_protocol::message::{Body, Candidacy};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::{Leadership, Observation as O};
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::{Index, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::environment::Environment;
use recraft_sim::event::What;
use recraft_sim::flight::Cargo;
use recraft_sim::steps::Answer;

use super::witness::{Witness, smallest_addition};

impl Witness<'_> {
    #[expect(clippy::too_many_lines, reason = "a table with one check for each claim")]
    pub(super) fn confirms(&self, claim: &Claim, topic: &Topic) -> bool {
        let world = self.world;
        let timeout_us = world.settings().timing.election.max_us;
        match claim.clone() {
            Claim::Evidence { violation, is_past } => {
                is_past == (violation.at_us < world.now_us()) && *topic == Topic::Violation(violation)
            }
            Claim::Up { need, up } => {
                self.is_in_force(&need)
                    && up == self.among(&need.quorum.voters(), |node| self.is_up(node.id()))
                    && !need.quorum.is_met_by(&up)
            }
            Claim::Reach { node, need, reached, .. } => {
                self.is_in_force(&need)
                    && self.is_active(node)
                    && reached == self.reached_by(node).intersection(&need.quorum.voters())
                    && !need.quorum.is_met_by(&reached)
            }
            Claim::Partitioned { voters } => {
                voters.iter().any(|node| !world.can_reach(node, voters.first().unwrap()))
            }
            Claim::Behind { nodes } => self.all(&nodes, |node| {
                let is_ahead = |other: &Node| {
                    node.cluster() != other.cluster() || other.log().last() > node.log().last()
                };
                self.nodes().any(|other| is_ahead(other) && self.reached_by(node.id()).contains(other.id()))
            }),
            Claim::Stranded { leader, nodes } => self.all(&nodes, |node| self.refuses_for_good(node, leader)),
            Claim::LaterTerm { leader, nodes } => self.all(&nodes, |node| node.at() > self.node(leader).at()),
            Claim::Heard { leader, nodes } => {
                self.is_active(leader)
                    && self.all(&nodes, |node| {
                        self.is_active(node.id())
                            && self.sends(leader, node.id())
                            && node.at() == self.node(leader).at()
                    })
            }
            Claim::ToElect { need, entry: None } => {
                self.is_in_force(&need) && self.next_leader_needs(&need.quorum)
            }
            Claim::ToElect { need, entry: Some(entry) } => {
                let mut holders = self
                    .nodes()
                    .filter(|node| node.log().iter().rev().find_map(|own| own.config()) == Some(&entry));
                self.is_in_force(&need) && holders.all(|node| node.election_quorum() == need.quorum)
            }
            Claim::Votes { candidate, need, votes, more, is_pre_vote } => {
                let node = self.node(candidate);
                let (Role::PreCandidate { votes: own } | Role::Candidate { votes: own, .. }) = node.role()
                else {
                    return false;
                };
                let Some(more) = more else { return world.changed_rules().is_some() };
                let body = if is_pre_vote { Body::PreVoteGranted } else { Body::VoteGranted };
                let wins = |senders: &NodeSet| {
                    self.reaction(candidate, senders, |_| body.clone())
                        .iter()
                        .any(|report| matches!(report, O::BecameLeader { .. } | O::StoodForElection { .. }))
                };
                votes == own.intersection(&need.quorum.voters())
                    && takes_exactly(more, &need.quorum, &votes, wins)
            }
            Claim::Refused { candidate, voters } => self.all(&voters, |voter| {
                self.has_reported(
                    voter.id(),
                    |report| matches!(report, O::VoteRefused { to, .. } if *to == candidate),
                )
            }),
            Claim::TimedOut { candidate } => !self.was_told_to_stand(candidate),
            Claim::HandedOver { candidate } => world
                .everyone()
                .iter()
                .any(|node| self.has_reported(node, |report| *report == O::HandedOver { to: candidate })),
            Claim::StillLeads { leader } => self.leads(leader),
            Claim::SteppedDown { leader, reason } => {
                self.has_reported(leader, |report| *report == O::SteppedDown { led: true, reason })
            }
            Claim::Elected { leader, votes, quorum } => {
                let at = self.node(leader).at();
                quorum.is_met_by(&votes)
                    && self.has_reported(leader, |report| match report {
                        O::StoodForElection { at: own, quorum: needed } => *own == at && *needed == quorum,
                        _ => false,
                    })
                    && votes.iter().all(|voter| {
                        voter == leader
                            || self.has_reported(voter, |report| *report == O::VoteGranted { to: leader, at })
                    })
            }
            Claim::CarriedAcross { leader } => self.has_reported(leader, |report| match report {
                O::BecameLeader { at, how: Leadership::CarriedAcross { .. } } => {
                    *at == self.node(leader).at()
                }
                _ => false,
            }),
            Claim::OtherLeader { node, at, is_powerless } => {
                self.leads(node)
                    && self.node(node).at() == at
                    && !(is_powerless && self.commits_new_entry(node))
            }
            Claim::Copies { entry, holders, members } => {
                holders == self.holders(entry) && members == self.members().len()
            }
            Claim::Confirmations { leader, entry, need, confirmed, more } => {
                let commits = |senders: &NodeSet| self.commits_with(leader, entry.id.index, senders);
                self.is_in_force(&need)
                    && confirmed.without(&self.holders(entry.id)).iter().all(|node| self.has_lost_data(node))
                    && takes_exactly(more, &need.quorum, &confirmed, commits)
            }
            Claim::OldTerm { leader, entry, at } => {
                at == self.node(leader).at()
                    && !self.is_committed(entry.id)
                    && !self.commits_with(leader, entry.id.index, &self.members())
            }
            Claim::NoOwnEntry { leader } => {
                self.node(leader).log().iter().all(|entry| entry.id.at < self.node(leader).at())
            }
            Claim::ExtraEntries { leader, nodes } => {
                self.all(&nodes, |node| node.log().last().index > self.node(leader).log().last().index)
            }
            Claim::Uncommitted { leader, entry } => {
                self.node(leader).log().holds(entry.id) && !self.is_committed(entry.id)
            }
            Claim::Unanswered { operation } => world
                .requests()
                .iter()
                .any(|(_, request)| request.operation == operation && request.answer.is_none()),
            Claim::Answered { answer, spread } => self.was_answered(&answer, spread),
            Claim::DiskLoss { nodes } => self.all(&nodes, |node| self.has_lost_data(node.id())),
            Claim::RiskyRestart { nodes } => self.all(&nodes, |node| {
                self.has_lost_data(node.id()) && !self.is_up(node.id()) && self.members().contains(node.id())
            }),
            Claim::Excluded { nodes } => self.all(&nodes, |node| {
                let is_left_out = |what: &What| {
                    matches!(what, What::Commanded { command: Command::ForceMembers { members, .. } } if !members.contains(node.id()))
                };
                node.cluster() == Some(self.cluster) && world.events().any(|event| is_left_out(&event.what))
            }),
            Claim::Keepers { nodes } => {
                let last = world.checks().ever_committed(self.cluster);
                self.all(&nodes, |node| node.log().last().index >= last)
            }
            Claim::NotMember { node } => !self.leader().unwrap().configuration().members.contains(node),
            Claim::SlowSnapshot { nodes } => nodes.iter().all(|node| {
                world.flights().any(|flight| {
                    let Cargo::Message(message) = &flight.cargo else { return false };
                    message.to == node
                        && matches!(message.body, Body::InstallSnapshot { .. } | Body::PartSnapshot { .. })
                        && flight.due_us - flight.sent_us > timeout_us
                })
            }),
            Claim::SlowDisk { nodes } => nodes.iter().all(|node| {
                world.environment().disk_of(node).is_some_and(|write| write.max_us > timeout_us)
                    || world.write_ends_us(node) > Some(world.now_us() + timeout_us)
            }),
            Claim::CutLinks(links) => {
                !links.is_empty() && links.iter().all(|&(from, to)| !world.can_reach(from, to))
            }
            Claim::Members { need, learners } => {
                let configuration = self.leader().unwrap().configuration();
                need.quorum == configuration.election_quorum() && learners == configuration.learners
            }
            Claim::MergeVotes { leader, open } => {
                let Stage::MergePrepared(plan) = &self.node(leader).configuration().stage else {
                    return false;
                };
                let has_voted = |cluster| {
                    let mut in_office =
                        self.reports(leader).take_while(|report| !matches!(report, O::BecameLeader { .. }));
                    cluster == self.cluster
                        || in_office.any(|report| {
                            *report == O::MergeVoteReceived { txid: plan.txid, cluster, yes: true }
                        })
                };
                plan.participants.iter().all(|part| has_voted(part.cluster) != open.contains(&part.cluster))
            }
            Claim::Coordinator { leader } => {
                let Stage::MergePrepared(plan) = &self.leader().unwrap().configuration().stage else {
                    return false;
                };
                self.about(plan.coordinator).leads(leader)
            }
            Claim::AbortReason(reason) => match self.last_change() {
                Some(ConfigEntry::MergeAbort { reason: own, .. }) => *own == reason,
                _ => false,
            },
            Claim::HaveData { nodes, members } => {
                let complete: NodeSet =
                    self.nodes().filter(|node| node.durable().exchange.is_none()).map(Node::id).collect();
                members == self.members().len() && nodes == complete.intersection(&self.members())
            }
            Claim::NeedsData { leader, need } => {
                self.node(leader).commit_quorum() == need.quorum && !world.can_commit(leader)
            }
            Claim::NotEntered { nodes, cluster } => {
                nodes.is_subset(&self.members())
                    && self.all(&nodes, |node| node.at().epoch < world.lineage().get(cluster).unwrap().epoch)
            }
            Claim::NotLeft { nodes } => {
                self.all(&nodes, |node| self.is_in_ended_cluster(node) && self.has_seat(node.id()))
            }
            Claim::Removed { nodes } => {
                self.all(&nodes, |node| self.is_in_ended_cluster(node) && !self.has_seat(node.id()))
            }
            Claim::Leaders(leaders) => {
                leaders.iter().all(|&(leader, cluster)| self.about(cluster).leads(leader))
            }
            Claim::WithoutLeader(clusters) => {
                clusters.iter().all(|&cluster| self.about(cluster).leader().is_none())
            }
            Claim::StuckClusters(clusters) => {
                clusters.iter().all(|&cluster| self.about(cluster).stays_stuck())
            }
            Claim::Down(nodes) => self.all(&nodes, |node| !self.is_up(node.id())),
            Claim::Paused(nodes) => self.all(&nodes, |node| world.is_paused(node.id())),
            Claim::OutOfReach { leader, nodes } => {
                self.all(&nodes, |node| !self.sends(leader, node.id()) || !self.sends(node.id(), leader))
            }
            Claim::Enough { leader } => self.has_quorum(leader),
            Claim::Beside { clients, node } => self.last_placement(clients) == Some(node),
            Claim::ClientAdvice { clients, leader, healing_helps } => {
                self.is_answered_after(clients, Command::PlaceClients { clients, beside: Some(leader) })
                    && (!healing_helps || self.is_answered_after(clients, Command::Heal))
            }
            Claim::Cause(fault) => self.has_fault(fault),
            Claim::Advice(faults) => {
                faults.iter().all(|&fault| self.has_fault(fault)) && self.is_freed_by(&faults)
            }
            Claim::BeyondRepair => self.is_beyond_repair(),
            Claim::Note(note) => self.applies(note, topic),
        }
    }

    fn applies(&self, note: Note, topic: &Topic) -> bool {
        let world = self.world;
        // A timer that has run out can still wait for the disk.
        let has_timer = |node: &Node| {
            world.is_held()
                || world.is_writing(node.id())
                || world.server(node.id()).unwrap().timer(Timer::Election).is_some()
        };
        match note {
            Note::Rings | Note::NoticeByTimer | Note::NextElection => self.nodes().any(has_timer),
            Note::PreVoteKeepsTerm => world.settings().extensions.pre_vote,
            Note::LeaderWasAlive => matches!(topic, Topic::RefusedPreVote { .. }),
            Note::ClientRepeats => world.clients().any(|client| client.outstanding.is_some()),
            Note::OnlyResponsesAreLost => {
                let Topic::CutOffClients { clients, leader } = *topic else { return false };
                self.last_placement(clients)
                    .is_some_and(|node| self.sends(node, leader) && !self.sends(leader, node))
            }
            Note::ChangedCommitRule => world.changed_rules().is_some(),
            Note::EnoughByThePapers => {
                let Topic::HeldBack { leader, index } = *topic else { return false };
                let leader = self.node(leader);
                let entry = leader.log().id(index).unwrap();
                entry.at == leader.at() && leader.commit_quorum().is_met_by(&self.holders(entry))
            }
            Note::OnDisks => {
                let committed = world.checks().ever_committed(self.cluster);
                self.members().iter().any(|node| {
                    self.node(node).log().last().index >= committed
                        && self.node(node).durable().exchange.is_none()
                })
            }
            Note::OnNoDisk => matches!(topic, Topic::Lost { .. }),
            Note::OnlyNoOps => match topic {
                Topic::Lost { cluster, entries } => entries.clone().all(|index| {
                    let id = world.checks().committed_entry(*cluster, index).unwrap();
                    world.checks().entry(*cluster, id).unwrap().payload == Payload::Noop
                }),
                _ => false,
            },
            Note::OnlyManagerStarts => {
                world.everyone().iter().all(|node| !world.manager().has_stopped(node) || !self.is_up(node))
            }
            Note::OwnLogs => {
                let live = || world.lineage().live();
                live().all(|one| live().all(|other| one == other || !one.ranges.overlaps(&other.ranges)))
            }
            Note::NotAlone => match &self.leader().unwrap().configuration().stage {
                Stage::MergePrepared(plan) => plan.coordinator != self.cluster,
                _ => false,
            },
            Note::Conflict => matches!(topic, Topic::Overwrite { .. }) && world.changed_rules().is_none(),
            Note::MissedEntries => matches!(topic, Topic::CatchUp { .. }),
            Note::MissedEpoch => matches!(topic, Topic::Pull { .. } | Topic::Pulled { .. }),
            Note::HadBoundary => matches!(topic, Topic::Notified { .. }),
            Note::TermsRestart => matches!(topic, Topic::Split { .. }),
            Note::TransferHoldsRequests => matches!(topic, Topic::Transfer { .. }),
            Note::Repetition => {
                let Topic::Replicates { entry, .. } = topic else { return false };
                let is_earlier = |report: &O| match report {
                    O::Proposed { entry: other } => other.id != entry.id && other.payload == entry.payload,
                    _ => false,
                };
                world.everyone().iter().any(|node| self.has_reported(node, is_earlier))
            }
            Note::Risk => {
                // A broken rule can commit an entry that a majority lacks.
                let lacks_entries = |node: &Node| {
                    node.log().last().index < world.committed_up_to(node.cluster().unwrap_or(self.cluster))
                };
                world.everyone().iter().any(|node| self.has_lost_data(node))
                    || (!world.follows_the_papers()
                        && world.everyone().iter().any(|node| lacks_entries(self.node(node))))
                    || world.checks().violations().next().is_some()
            }
            Note::Held => world.is_held(),
        }
    }

    /// Whether a node of the cluster uses this quorum, and its text counts the right group.
    fn is_in_force(&self, need: &Need) -> bool {
        if self.nodes().next().is_none() {
            return need.quorum == Quorum(vec![Count::majority(&self.members())]);
        }
        self.nodes().any(|node| {
            let is_used = need.quorum == node.election_quorum()
                || (node.is_leader() && need.quorum == node.commit_quorum());
            is_used && (!need.is_of_all_members || need.quorum.voters() == node.configuration().members)
        })
    }

    /// Whether a copy of the leader commits anything when these nodes confirm the entry at `index`.
    fn commits_with(&self, leader: NodeId, index: Index, senders: &NodeSet) -> bool {
        let node = self.node(leader);
        let Role::Leader(leading) = node.role() else { panic!("{leader} does not lead") };
        let body = |from| {
            let membership = leading.progress.get(&from).map_or(0, |progress| progress.membership);
            Body::AppendAccepted { matched: index, round: 0, membership }
        };
        // The commit index stops at the end of an epoch.
        let awaited = if node.configuration().is_leaving() {
            index.min(node.configurations().last().unwrap().0)
        } else {
            index
        };
        self.reaction(leader, senders, body)
            .iter()
            .any(|report| matches!(report, O::Committed { index, .. } if *index >= awaited))
    }

    /// Whether a request of this election says that a leader has started it.
    fn was_told_to_stand(&self, candidate: NodeId) -> bool {
        self.world.flights().any(|flight| {
            let Cargo::Message(message) = &flight.cargo else { return false };
            message.from == candidate
                && message.at == self.node(candidate).at()
                && matches!(message.body, Body::RequestVote { how: Candidacy::HandedOver, .. })
        })
    }

    fn was_answered(&self, answer: &Answer, spread: Spread) -> bool {
        let result = ClientResult::Applied { response: answer.response.clone(), entry: answer.entry };
        if !self.has_reported(
            answer.leader,
            |report| matches!(report, O::ClientAnswered(reply) if reply.result == result),
        ) {
            return false;
        }
        if answer.response != Response::Done {
            return true;
        }
        let has_spread = match spread {
            Spread::Retried(attempt) => attempt > 1,
            Spread::AppliedByAll { members } => {
                members == self.members().len()
                    && self.all(&self.members(), |node| node.applied() >= answer.entry.index)
            }
            Spread::Stored { holders, members } => {
                members == self.members().len() && holders == self.holders(answer.entry).len()
            }
        };
        has_spread && self.is_committed(answer.entry)
    }

    fn is_in_ended_cluster(&self, node: &Node) -> bool {
        node.cluster().is_some_and(|cluster| self.world.lineage().has_ended(cluster))
    }

    fn has_seat(&self, id: NodeId) -> bool {
        self.world.lineage().live().any(|record| {
            let is_learner = self
                .world
                .cluster(record.cluster)
                .is_some_and(|view| view.configuration.learners.contains(id));
            is_learner || self.about(record.cluster).members().contains(id)
        })
    }

    fn has_fault(&self, fault: Fault) -> bool {
        let world = self.world;
        match fault {
            Fault::Rules => world.changed_rules().is_some() || !world.settings().mistakes.is_empty(),
            Fault::Timing(timing) => timing == world.settings().timing,
            Fault::Clock(node) => {
                world.by_clock(node, 1_000_000) != 1_000_000 || world.settings_of(node) != *world.settings()
            }
            Fault::Environment => *world.environment() != Environment::default(),
            Fault::Latency(latency) => latency == world.network().latency,
            Fault::Loss { ppm } => ppm > 0 && ppm == world.network().loss_ppm,
            Fault::Down(node) => !self.is_up(node),
            Fault::Cut { is_partition: true } => world.partition().is_some(),
            Fault::Cut { is_partition: false } => world.cut_links().next().is_some(),
            Fault::Paused(node) => world.is_paused(node),
            Fault::ManagerDown => !world.manager().is_up(),
            Fault::Held => world.holds_anything(),
        }
    }
}

/// Whether `more` further answers are the fewest that complete the quorum, and the node itself agrees.
fn takes_exactly(more: usize, quorum: &Quorum, have: &NodeSet, is_enough: impl Fn(&NodeSet) -> bool) -> bool {
    let added = smallest_addition(quorum, have);
    added.len() == more && is_enough(&added) && !is_enough(&added.iter().skip(1).collect())
}
