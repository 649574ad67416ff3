//! What you can do to the whole run: its network, its clients and its manager.

use recraft_i18n::t;
use recraft_sim::command::Command;

use super::{Act, Entry, entry};
use crate::Action;

/// The load that the page starts.
pub const LOAD_CLIENTS: u32 = 3;
/// How long its clients wait between requests.
pub const LOAD_PAUSE_US: u64 = 30_000;

pub(super) const ACTS: [Entry<()>; 5] = [
    entry("heal", None, |session, ()| {
        let about = t!("Messages get through again, and nodes that are behind catch up.");
        let heal = Act::new(t!("Heal the network"), about, Action::Do(Command::Heal)).named(t!("Heal"));
        session.is_cut().then_some(heal)
    }),
    entry("hold-all", None, |session, ()| {
        Some(if session.hold().is_some() {
            let about = t!("Messages and timers continue from where they are.");
            Act::new(t!("Release everything"), about, Action::Do(Command::Release))
        } else {
            let about = t!("Messages and timers stand still. You can deliver the messages one by one.");
            Act::new(t!("Hold everything"), about, Action::Do(Command::Hold))
        })
    }),
    entry("new-node", None, |session, ()| {
        let about = t!("A spare node belongs to no cluster until you add it to one.");
        Some(Act::new(
            t!("Add a spare node"),
            about,
            Action::Do(Command::AddSpare { node: session.next_node() }),
        ))
    }),
    entry("load", None, |session, ()| {
        let load = |clients| Action::Do(Command::Load { clients, pause_us: LOAD_PAUSE_US });
        let about = t!("They read and write random keys all the time.");
        Some(if session.world().load().clients > 0 {
            Act::new(t!("Stop the clients"), about, load(0))
        } else {
            Act::new(t!("Let three clients read and write"), about, load(LOAD_CLIENTS))
        })
    }),
    entry("manager", None, |session, ()| {
        let manager = session.world().manager();
        if !manager.is_up() {
            let about = t!("It continues with the jobs in its journal.");
            return Some(Act::new(t!("Restart the manager"), about, Action::Do(Command::RestartManager)));
        }
        let about =
            t!("Its jobs stand still until it runs again, and so do the clusters that it has stopped.");
        let crash = Act::new(t!("Crash the manager"), about, Action::Do(Command::CrashManager));
        manager.unfinished().map(|_| crash)
    }),
];
