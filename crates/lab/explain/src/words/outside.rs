//! Texts about everything outside the nodes: commands, crashes, lost messages, clients and safety checks.

use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::io::{ClientResult, Timer};
use recraft_protocol::settings::{Delay, Settings};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, CommandError, CommandKind, Part};
use recraft_sim::environment::{NAME_MAX, REGIONS_MAX};
use recraft_sim::event::What;
use recraft_sim::flight::FlightId;
use recraft_sim::setup::{NetworkSetup, TimeSetting};
use recraft_sim::turn::Answer;

use super::lists::{all_of, attempt, duration, entries, nodes};
use super::log::client_result;
use super::messages::{end, loss, nodes_of};
use super::reconfiguration::{change_words, learner_words};
use super::settings::mistakes_words;
use super::{Importance, Sentence, SentenceKind, checks, election, environment, manager, violations};

/// The sentence for an event that is not a node's observation.
pub(super) fn sentence(what: &What, names: &NodeNames) -> Sentence {
    match what {
        What::Observed { .. } => unreachable!("nodes' own observations are told elsewhere"),
        What::Commanded { command } => {
            let (kind, importance) = weight(command);
            Sentence::new(
                kind,
                importance,
                command.nodes(),
                t!("Command: {command}", command = command_words(command, names)),
            )
        }
        What::CommandFailed { command, error } => Sentence::major(
            weight(command).0,
            command.nodes(),
            t!(
                "Could not {command}: {reason}",
                command = command_words(command, names),
                reason = command_error(error, names)
            ),
        ),
        What::Crashed { node } => Sentence::major(
            SentenceKind::Fault,
            nodes([*node]),
            t!("{node} crashes: everything that is not on its disk is lost", node = names.of(node)),
        ),
        What::EntriesLost { node, first, last } => Sentence::major(
            SentenceKind::Fault,
            nodes([*node]),
            t!(
                "The disk of {node} loses {entries}: it keeps only the earlier entries, its term and its vote",
                node = names.of(node),
                entries = entries(*first, *last)
            ),
        ),
        What::MessageLost { from, to, why, .. } => Sentence::detail(
            SentenceKind::Fault,
            nodes_of([*from, *to]),
            t!(
                "A message from {from} to {to} is lost: {reason}",
                from = end(*from, names),
                to = end(*to, names),
                reason = loss(*why, *to, names)
            ),
        ),
        What::ClientAsked { client, operation, node, attempt, .. } => {
            let text = if *attempt > 1 {
                t!(
                    "{client} asks {node} (attempt {attempt}): {operation}",
                    client,
                    node = names.of(node),
                    attempt,
                    operation
                )
            } else {
                t!("{client} asks {node}: {operation}", client, node = names.of(node), operation)
            };
            Sentence::detail(SentenceKind::Client, nodes([*node]), text)
        }
        What::ClientAnswered { client, operation, result, took_us, retried, .. } => {
            let duration = duration(*took_us);
            let answer = client_result(result, names);
            let text = match retried {
                Some(number) => t!(
                    "{client} gets a response to “{operation}” after {duration}: {answer}, at {attempt}",
                    client,
                    operation,
                    duration,
                    answer,
                    attempt = attempt(*number)
                ),
                None => t!(
                    "{client} gets a response to “{operation}” after {duration}: {answer}",
                    client,
                    operation,
                    duration,
                    answer
                ),
            };
            let importance = match result {
                ClientResult::Applied { .. } => Importance::Minor,
                _ => Importance::Detail,
            };
            Sentence::new(SentenceKind::Client, importance, Vec::new(), text)
        }
        What::Managed { step } => manager::sentence(step, names),
        What::VoteSplit { vote } => election::split_vote(vote, names),
        What::Violated { violation } => Sentence::major(
            SentenceKind::Check,
            violation.nodes.clone(),
            t!(
                "{title} is violated: {detail}",
                title = checks::title(violation.property),
                detail = violations::with_cause(violation, names)
            ),
        ),
    }
}

/// A command as an imperative, such as "crash n1".
#[must_use]
#[expect(clippy::too_many_lines, reason = "one sentence for each variant")]
pub fn command_words(command: &Command, names: &NodeNames) -> String {
    match command {
        Command::Crash { node } => t!("crash {node}", node = names.of(node)),
        Command::Restart { node } => t!("restart {node}", node = names.of(node)),
        Command::Pause { node } => t!("pause {node}", node = names.of(node)),
        Command::Resume { node } => t!("resume {node}", node = names.of(node)),
        Command::SkipNoOp { node } => {
            t!("let {node} start its next term without a no-op entry", node = names.of(node))
        }
        Command::LoseDisk { node } => t!("delete the disk of {node}", node = names.of(node)),
        Command::LoseEntries { node, count: 1 } => {
            t!("let {node} lose its last entry", node = names.of(node))
        }
        Command::LoseEntries { node, count } => {
            t!("let {node} lose its last {count} entries", node = names.of(node), count)
        }
        Command::Compact { node, up_to: None } => t!("compact the log of {node}", node = names.of(node)),
        Command::Compact { node, up_to: Some(index) } => {
            t!("compact the log of {node} up to entry {index}", node = names.of(node), index)
        }
        Command::Timeout { node } => t!("make {node} time out", node = names.of(node)),
        Command::Partition { groups } => partition_words(groups, names),
        Command::Heal => t!("heal the network").to_owned(),
        Command::CutLink { from, to } => {
            t!("cut the link from {from} to {to}", from = names.of(from), to = names.of(to))
        }
        Command::MendLink { from, to } => {
            t!("restore the link from {from} to {to}", from = names.of(from), to = names.of(to))
        }
        Command::Drop { flight } => t!("drop message {flight}", flight),
        Command::Delay { flight, by_us } => {
            t!("delay message {flight} by {duration}", flight, duration = duration(*by_us))
        }
        Command::Duplicate { flight } => t!("duplicate message {flight}", flight),
        Command::Catch { flight } => t!("hold message {flight}", flight),
        Command::Arrive { flight } => t!("deliver message {flight} now", flight),
        Command::SetNetwork { network } => network_words(network),
        Command::Hold => t!("hold all messages and timers").to_owned(),
        Command::Release => t!("release all messages and timers").to_owned(),
        Command::Deliver { flight, up_to: None } => t!("release message {flight}", flight),
        Command::Deliver { flight, up_to: Some(index) } => {
            t!("release message {flight} with its entries up to {index}", flight, index)
        }
        Command::FireTimer { node, timer } => {
            t!("make a timer of {node} run out ({timer})", node = names.of(node), timer = timer_words(*timer))
        }
        Command::Request { client, operation } => t!("let {client} send “{operation}”", client, operation),
        Command::RequestAt { client, node, operation } => {
            t!("let {client} send to {node}: “{operation}”", client, node = names.of(node), operation)
        }
        Command::Load { clients: 0, .. } => t!("stop the load").to_owned(),
        Command::Load { clients, pause_us } => {
            let duration = duration(*pause_us);
            t!("let {clients} clients read and write, with a pause of {duration}", clients, duration)
        }
        Command::PlaceClients { clients, beside } => super::placement::command(*clients, *beside, names),
        Command::AddSpare { node } => t!("add {node} as a spare node", node = names.of(node)),
        Command::ChangeMembers { cluster, add, remove } => {
            t!("change {cluster}: {change}", cluster, change = change_words(add, remove, names))
        }
        Command::Split { cluster, into } => {
            t!("split {cluster} into {parts}", cluster, parts = parts_words(into, names))
        }
        Command::Merge { coordinator, others, members } => {
            merge_words(*coordinator, others, members.as_ref(), names)
        }
        Command::ManagedSplit { cluster, into } => {
            t!("let the manager stop {cluster} and start {parts}", cluster, parts = parts_words(into, names))
        }
        Command::ManagedMerge { clusters, members } => {
            let clusters = all_of(clusters.iter());
            match members {
                Some(members) => t!(
                    "let the manager stop {clusters} and start one cluster instead, keeping {members}",
                    clusters,
                    members = names.list(members)
                ),
                None => t!("let the manager stop {clusters} and start one cluster instead", clusters),
            }
        }
        Command::CrashManager => t!("crash the manager").to_owned(),
        Command::RestartManager => t!("restart the manager").to_owned(),
        Command::CancelMerge { cluster, txid } => t!("cancel merge {txid} of {cluster}", txid, cluster),
        Command::TransferLeadership { cluster, to } => {
            t!("transfer leadership of {cluster} to {to}", cluster, to = names.of(to))
        }
        Command::ChangeLearners { cluster, add, remove } => {
            t!("change {cluster}: {change}", cluster, change = learner_words(add, remove, names))
        }
        Command::Promote { cluster, learners, .. } => {
            t!("promote {learners} in {cluster}", learners = names.list(learners), cluster)
        }
        Command::ForceMembers { cluster, members } => force_words(*cluster, members, names),
        Command::SetSettings { settings } => settings_words(settings),
        Command::SetRules { text } => rules_words(text),
        Command::SetClock { node, speed_ppm } => clock_words(*node, *speed_ppm, names),
        Command::SetElectionTimeout { node, timeout } => timeout_words(*node, *timeout, names),
        Command::SetEnvironment { change } => environment::change_words(change, names),
        Command::CrashRegion { region } => t!("crash the region {region}", region),
        Command::RestartRegion { region } => t!("restart the region {region}", region),
        Command::DecideAtTimer { node, timer, answer } => timer_answer_words(*node, *timer, *answer, names),
        Command::Decide { flight, answer } => message_answer_words(*flight, *answer),
    }
}

fn force_words(cluster: ClusterId, members: &NodeSet, names: &NodeNames) -> String {
    t!(
        "force {cluster} to continue with only {members}",
        cluster,
        members = all_of(names.each(members.iter()))
    )
}

fn parts_words(parts: &[Part], names: &NodeNames) -> String {
    all_of(parts.iter().map(|part| format!("{{{}}}", names.list(&part.members))))
}

fn merge_words(
    coordinator: ClusterId,
    others: &[ClusterId],
    members: Option<&NodeSet>,
    names: &NodeNames,
) -> String {
    let others = all_of(others);
    match members {
        Some(members) => t!(
            "merge {coordinator} with {others}, keeping {members}",
            coordinator,
            others,
            members = names.list(members)
        ),
        None => t!("merge {coordinator} with {others}", coordinator, others),
    }
}

fn timer_answer_words(node: NodeId, timer: Timer, answer: Answer, names: &NodeNames) -> String {
    let answer = super::turn::choice(answer);
    t!(
        "answer “{answer}” when a timer of {node} runs out ({timer})",
        answer,
        node = names.of(node),
        timer = timer_words(timer)
    )
}

fn message_answer_words(flight: FlightId, answer: Answer) -> String {
    t!("answer message {flight} with “{answer}”", flight, answer = super::turn::choice(answer))
}

fn network_words(network: &NetworkSetup) -> String {
    t!(
        "set the latency to {least} – {most}, message loss to {loss} %, duplication to {duplication} %",
        least = duration(network.latency.min_us),
        most = duration(network.latency.max_us),
        loss = f64::from(network.loss_ppm) / 1e4,
        duplication = f64::from(network.duplication_ppm) / 1e4
    )
}

fn rules_words(text: &str) -> String {
    if text.is_empty() { t!("decide by the rules of the papers") } else { t!("change the rules") }.into()
}

fn clock_words(node: NodeId, speed_ppm: u32, names: &NodeNames) -> String {
    let speed = f64::from(speed_ppm) / 1e4;
    t!("let the clock of {node} run at {speed} % of the usual speed", node = names.of(node), speed)
}

fn timeout_words(node: NodeId, timeout: Option<Delay>, names: &NodeNames) -> String {
    match timeout {
        Some(timeout) => t!(
            "set the election timeout of {node} to {least} – {most}",
            node = names.of(node),
            least = duration(timeout.min_us),
            most = duration(timeout.max_us)
        ),
        None => t!("give {node} the same election timeout as the others", node = names.of(node)),
    }
}

fn partition_words(groups: &[NodeSet], names: &NodeNames) -> String {
    match groups {
        [group] if group.len() == 1 => t!("isolate {node}", node = names.list(group)),
        [group] => t!("cut {nodes} off from the other nodes", nodes = all_of(names.each(group.iter()))),
        _ => t!(
            "partition the network into {groups}",
            groups = all_of(groups.iter().map(|group| format!("{{{}}}", names.list(group))))
        ),
    }
}

fn settings_words(settings: &Settings) -> String {
    if *settings == Settings::default() {
        t!("reset the settings").to_owned()
    } else if settings.mistakes.is_empty() {
        t!("change the timing or the extensions").to_owned()
    } else {
        t!("break a rule: {mistakes}", mistakes = mistakes_words(settings.mistakes))
    }
}

/// The reason why a command cannot be carried out, and what the user can do.
#[must_use]
#[expect(clippy::too_many_lines, reason = "one sentence for each variant")]
pub fn command_error(error: &CommandError, names: &NodeNames) -> String {
    match error {
        CommandError::UnknownNode(node) => {
            t!("there is no {node}; choose one on the stage", node = names.of(node))
        }
        CommandError::UnknownFlight(flight) => {
            t!("message {flight} is no longer in flight; pause to select one", flight)
        }
        CommandError::UnknownCluster(cluster) => {
            t!("{cluster} no longer exists; choose one on the stage", cluster)
        }
        CommandError::NotHeld(flight) => t!("message {flight} is not held: it arrives by itself", flight),
        CommandError::CaughtAlready(flight) => {
            t!("message {flight} is already held; release it or drop it", flight)
        }
        CommandError::LinkIsCut(flight) => {
            t!("message {flight} still has to pass a cut link; restore the link first", flight)
        }
        CommandError::HeldAlready => t!("everything is already held").to_owned(),
        CommandError::NothingHeld => t!("nothing is held at the moment").to_owned(),
        CommandError::NodeExists(node) => {
            t!("{node} already exists; choose another number", node = names.of(node))
        }
        CommandError::NodeDown(node) => t!("{node} is down; restart it first", node = names.of(node)),
        CommandError::NodeStopped(node) => {
            t!(
                "{node} was stopped by the manager; only the manager can start it again",
                node = names.of(node)
            )
        }
        CommandError::ManagerDown => t!("the manager is down; restart it first").to_owned(),
        CommandError::ManagerUp => t!("the manager is already running").to_owned(),
        CommandError::ClusterBusy(cluster) => {
            t!("another operation on {cluster} is in progress; try again when it has finished", cluster)
        }
        CommandError::BadParts(cluster) => t!(
            "the subclusters must divide {cluster} completely: each needs members and keys, and together they must include all of them",
            cluster
        ),
        CommandError::NodePaused(node) => t!("{node} is paused; resume it first", node = names.of(node)),
        CommandError::NodeUp(node) => t!("{node} is already running", node = names.of(node)),
        CommandError::NodeSpare(node) => {
            t!("{node} is a spare node; choose a node of a cluster", node = names.of(node))
        }
        CommandError::CannotLoseEntries { node, most: 0 } => t!(
            "{node} has no entries after its snapshot or the start of its cluster; write a key first",
            node = names.of(node)
        ),
        CommandError::CannotLoseEntries { node, most } => tn!(
            *most,
            "{node} can lose only {count} entry: it has no more after its snapshot or the start of its cluster",
            "{node} can lose 1 to {count} entries: it has no more after its snapshot or the start of its cluster",
            node = names.of(node)
        ),
        CommandError::NoSurvivors => t!("a cluster needs a member; choose at least one survivor").to_owned(),
        CommandError::NotStopped(node) => t!(
            "{node} is running; crash it first, because a forced recovery rewrites its disk",
            node = names.of(node)
        ),
        CommandError::NoDataOf { node, cluster } => t!(
            "{node} is not a survivor of {cluster}; leave it out, and add it after the recovery",
            node = names.of(node),
            cluster
        ),
        CommandError::ClusterEnded(cluster) => {
            t!("{cluster} has split or merged; recover a cluster that has come from it", cluster)
        }
        CommandError::RecoveryBlocked { cluster, by } => super::recovery::obstacle(*cluster, *by, names),
        CommandError::SurvivorInSplitOrMerge(node) => t!(
            "{node} has missed the end of a split or a merge; the lab cannot recover a cluster from its disk",
            node = names.of(node)
        ),
        CommandError::NotLearner(node) => t!("{node} is not a learner", node = names.of(node)),
        CommandError::LearnerNotReady { node, entries, last } => t!(
            "{node} has not caught up: as far as the leader knows, it has {entries} of {last} entries",
            node = names.of(node),
            entries,
            last
        ),
        CommandError::InOtherCluster(node) => {
            t!(
                "{node} belongs to another cluster, or is joining one; remove it from there first",
                node = names.of(node)
            )
        }
        CommandError::NoLeader(cluster) => {
            t!(
                "{cluster} has no leader at the moment; wait for an election, or make a node time out",
                cluster
            )
        }
        CommandError::ClientBusy(client) => {
            t!("{client} is still waiting for a response; wait, or use another client", client)
        }
        CommandError::BadTiming(what) => {
            t!(
                "the {what} must be more than 0 and at most one hour, and its minimum cannot be larger than its maximum",
                what = time_setting(*what)
            )
        }
        CommandError::BadClock => {
            t!("the speed of a clock must be between 1 % and 10000 % of the usual one").to_owned()
        }
        CommandError::UnknownRegion(region) => {
            t!("there is no region {region}; put nodes into it first", region)
        }
        CommandError::EmptyRegion(region) => t!("the region {region} has no nodes", region),
        CommandError::BadRegions => t!(
            "there can be at most {limit} regions, with names such as us-east-1a of at most {length} characters",
            limit = REGIONS_MAX,
            length = NAME_MAX
        ),
        CommandError::TooManyNodes { limit } => t!("there can be at most {limit} nodes", limit),
        CommandError::TooManyClients { limit } => t!("there can be at most {limit} clients", limit),
        CommandError::BadRules { what, .. } => t!("the rules are not valid: {what}", what),
        CommandError::TooMuchLoad { limit } => t!("there can be at most {limit} clients under load", limit),
    }
}

fn time_setting(time: TimeSetting) -> &'static str {
    match time {
        TimeSetting::Latency => t!(in "timing": "latency"),
        TimeSetting::ElectionTimeout => t!(in "timing": "election timeout"),
        TimeSetting::Heartbeat => t!(in "timing": "heartbeat"),
        TimeSetting::Retry => t!(in "timing": "retry"),
        TimeSetting::Disk => t!(in "timing": "time of a write"),
        TimeSetting::Patience => t!(in "timing": "patience"),
    }
}

/// The purpose of a timer.
#[must_use]
pub fn timer_words(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => t!(in "timer": "election"),
        Timer::Heartbeat => t!(in "timer": "heartbeat"),
        Timer::Pull => t!(in "timer": "pull"),
        Timer::Merge => t!(in "timer": "merge"),
        Timer::LeaderAlive => t!(in "timer": "leader alive"),
    }
}

fn weight(command: &Command) -> (SentenceKind, Importance) {
    match command {
        Command::Load { .. } => (SentenceKind::Client, Importance::Major),
        Command::Compact { .. } => (SentenceKind::Config, Importance::Detail),
        Command::Split { .. } | Command::ManagedSplit { .. } => (SentenceKind::Split, Importance::Major),
        Command::Merge { .. } | Command::ManagedMerge { .. } | Command::CancelMerge { .. } => {
            (SentenceKind::Merge, Importance::Major)
        }
        Command::Timeout { .. } | Command::TransferLeadership { .. } => {
            (SentenceKind::Election, Importance::Major)
        }
        // The node will report the same event itself, so this sentence is less important.
        Command::Crash { .. }
        | Command::Restart { .. }
        | Command::LoseEntries { .. }
        | Command::Deliver { .. }
        | Command::FireTimer { .. } => (SentenceKind::Fault, Importance::Detail),
        Command::Drop { .. } => (SentenceKind::Fault, Importance::Minor),
        Command::SetRules { text } if !text.is_empty() => (SentenceKind::Fault, Importance::Major),
        Command::SetSettings { settings } if !settings.mistakes.is_empty() => {
            (SentenceKind::Fault, Importance::Major)
        }
        _ => match command.kind() {
            CommandKind::ClientRequest => (SentenceKind::Client, Importance::Minor),
            CommandKind::AdminRequest | CommandKind::Change => (SentenceKind::Config, Importance::Major),
            CommandKind::Fault | CommandKind::Repair => (SentenceKind::Fault, Importance::Major),
        },
    }
}
