use std::collections::BTreeSet;

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;

use super::{Act, cluster, keys, message, node, run};
use crate::{Action, Preset, Selection, Session};

/// Where the page has a command: the id of its act, or else the form in which you also say who, what or how much.
macro_rules! places {
    ($($command:ident => $place:expr,)*) => {
        /// A new command does not compile without a place on the page.
        const fn is_complete(command: &Command) {
            match command {
                $(Command::$command { .. } => {})*
            }
        }
        const PLACES: &[(&str, Place)] = &[$((stringify!($command), $place),)*];
    };
}

enum Place {
    Act(&'static str),
    Form(&'static str),
}
use Place::{Act as ById, Form};

places! {
    Crash => ById("crash"),
    Restart => ById("crash"),
    Pause => ById("pause"),
    Resume => ById("pause"),
    SkipNoOp => Form("the history of typed logs"),
    LoseDisk => ById("lose-disk"),
    LoseEntries => ById("lose-entry"),
    Compact => ById("compact"),
    Timeout => ById("timeout"),
    FireTimer => ById("timeout"),
    Partition => ById("isolate"),
    Heal => ById("heal"),
    CutLink => Form("the links of a node"),
    MendLink => Form("the links of a node"),
    SetNetwork => Form("latency and loss"),
    Drop => ById("drop"),
    Delay => ById("delay"),
    Duplicate => ById("duplicate"),
    Catch => ById("hold"),
    Deliver => ById("hold"),
    Arrive => ById("arrive"),
    Hold => ById("hold-all"),
    Release => ById("hold-all"),
    Request => Form("read or write a key"),
    RequestAt => Form("read or write a key at a node"),
    Load => ById("load"),
    PlaceClients => Form("the location of a client"),
    AddSpare => ById("new-node"),
    ChangeMembers => ById("open-members"),
    Promote => ById("open-members"),
    ForceMembers => ById("open-recovery"),
    ChangeLearners => Form("the learners of a cluster"),
    Split => ById("open-split"),
    Merge => ById("open-merge"),
    CancelMerge => ById("cancel-merge"),
    TransferLeadership => ById("hand-over"),
    ManagedSplit => ById("managed-split"),
    ManagedMerge => ById("managed-merge"),
    CrashManager => ById("manager"),
    RestartManager => ById("manager"),
    SetClock => ById("own-clock"),
    SetElectionTimeout => ById("own-timeout"),
    SetSettings => Form("the dialog with the protocol"),
    SetRules => Form("the rules"),
    SetEnvironment => ById("own-disk"),
    CrashRegion => ById("crash-region"),
    RestartRegion => ById("crash-region"),
    Decide => ById("be"),
    DecideAtTimer => ById("be"),
}

#[test]
fn each_command_has_a_place_on_the_page() {
    is_complete(&Command::Heal);
    let ids = node::ACTS.iter().map(|entry| entry.id).chain(cluster::ACTS.iter().map(|entry| entry.id));
    let ids =
        ids.chain(message::ACTS.iter().map(|entry| entry.id)).chain(run::ACTS.iter().map(|entry| entry.id));
    let ids: Vec<&str> = ids.collect();
    assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "two acts share an id: {ids:?}");
    for (command, place) in PLACES {
        match place {
            ById(id) => assert!(ids.contains(id), "{command} needs the act {id}"),
            Form(what) => assert!(!what.is_empty()),
        }
    }
}

#[test]
fn no_two_acts_share_a_key() {
    let all: Vec<char> = keys().map(|(key, _)| key).collect();
    assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), all.len(), "{all:?}");
}

fn act(session: &Session, item: Option<Selection>, id: &str) -> Act {
    session.act_on(item, id).unwrap_or_else(|| panic!("no act {id}"))
}

#[test]
fn an_act_says_why_it_is_impossible_and_becomes_possible_again() {
    let mut session = Session::new(Preset::Five, 7);
    session.history_mut().play_to(2_000_000);
    let node = Some(Selection::Node(NodeId(2)));
    let pause = act(&session, node, "pause");
    assert_eq!(pause.title, "Pause n2");
    session.act(pause.does.unwrap());
    assert_eq!(act(&session, node, "pause").name, "Resume");
    assert_eq!(act(&session, node, "compact").does, Err("n2 is paused; resume it first.".into()));
    session.act(Action::Select(node));
    session.act(session.act_of_key('c').unwrap().unwrap());
    assert!(
        !act(&session, node, "pause").is_possible() && act(&session, node, "crash").title == "Restart n2"
    );
    session.act(Action::Select(None));
    assert!(session.act_of_key('c').unwrap().unwrap_err().starts_with("Select a node first"));
    assert_eq!(session.act_of_key('q'), None);
}

#[test]
fn a_node_loses_one_entry_with_each_press_until_it_has_none() {
    let mut session = Session::new(Preset::Five, 7);
    session.history_mut().play_to(2_000_000);
    let node = Some(Selection::Node(NodeId(2)));
    let last = |session: &Session| session.world().server(NodeId(2)).unwrap().durable().log.last().index;
    assert!(last(&session) > 0);
    for left in (0..last(&session)).rev() {
        session.act(act(&session, node, "lose-entry").does.unwrap());
        assert_eq!(last(&session), left);
    }
    assert_eq!(act(&session, node, "crash").title, "Restart n2");
    assert!(act(&session, node, "lose-entry").does.unwrap_err().starts_with("n2 has no entries"));
}

#[test]
fn a_cluster_of_five_can_split_but_not_merge() {
    let mut session = Session::new(Preset::Five, 7);
    session.history_mut().play_to(2_000_000);
    let cluster = Some(Selection::Cluster(ClusterId(1)));
    assert!(act(&session, cluster, "open-split").is_possible());
    assert!(act(&session, cluster, "open-merge").does.unwrap_err().contains("no other cluster"));
    let managed = act(&session, cluster, "managed-split").does.unwrap();
    session.act(managed);
    assert_eq!(act(&session, None, "manager").title, "Crash the manager");
}

#[test]
fn the_buttons_of_a_run_and_its_nodes_need_no_copy_of_the_world() {
    let mut session = Session::new(Preset::Five, 1);
    session.act(Action::SetAutoSpeed);
    session.act(Action::TogglePlay);
    for _ in 0..750 {
        session.advance(20.0);
    }
    let nodes = (1..=5).map(|node| Some(Selection::Node(NodeId(node))));
    let mut commands = 0;
    for act in nodes.chain([None]).flat_map(|item| session.unchecked(item)) {
        if let Ok(Action::Do(command)) = &act.does {
            assert!(session.world().predict(command).is_some(), "{}", act.id);
            commands += 1;
        }
    }
    assert!(commands > 40, "only {commands} buttons have a command");
}
