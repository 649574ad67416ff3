//! What you can do to a region. These acts are in the table of its nodes.

use recraft_i18n::t;
use recraft_sim::command::Command;
use recraft_sim::environment::Region;

use super::Act;
use crate::{Action, Session};

/// Crashes all nodes of a region, or restarts them if all are down.
pub fn crash(session: &Session, own: &Region) -> Act {
    let name = &own.name;
    let region = own.name.clone();
    if session.world().is_down(own) {
        let about = t!("Its nodes restart with what is on their disks.");
        let restart = Action::Do(Command::RestartRegion { region });
        return Act::new(t!("Restart the region {name}", name), about, restart).named(t!("Restart region"));
    }
    let crash = Action::Do(Command::CrashRegion { region });
    Act::new(t!("Crash the region {name}", name), t!("All its nodes stop at the same moment."), crash)
        .named(t!("Crash region"))
}

/// Cuts a region off, or lets it return to the largest side of the partition.
pub fn cut_off(session: &Session, Region { name, nodes }: &Region) -> Act {
    let sides = session.world().partition().unwrap_or_default();
    let mut groups: Vec<_> =
        sides.iter().map(|side| side.without(nodes)).filter(|side| !side.is_empty()).collect();
    let is_cut_off = sides.contains(nodes);
    if is_cut_off && let Some(largest) = groups.iter_mut().max_by_key(|side| side.len()) {
        *largest = largest.union(nodes);
        let about = t!("Messages from other regions reach it again.");
        let reconnect = Action::Do(Command::Partition { groups });
        return Act::new(t!("Reconnect the region {name}", name), about, reconnect)
            .named(t!("Reconnect region"));
    }
    groups.push(nodes.clone());
    let about = t!("Its nodes reach only each other. Clients still reach them.");
    Act::new(t!("Cut the region {name} off", name), about, Action::Do(Command::Partition { groups }))
        .named(t!("Cut region off"))
        .unless(nodes.is_empty().then(|| t!("This region has no nodes.")))
}
