//! The branches of a run, with their names.

use recraft_explain::words::lists::duration;
use recraft_explain::words::outside::command_words;
use recraft_explain::words::settings::mistake_title;
use recraft_history::{Branch, BranchId, History};
use recraft_i18n::punctuation::{signs, with_brackets};
use recraft_i18n::t;
use recraft_protocol::settings::{Delay, Settings};
use recraft_sim::command::Command;
use recraft_sim::setup::NetworkSetup;

use super::extensions::extensions;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchItem {
    pub id: BranchId,
    pub name: String,
    pub from_us: u64,
    pub until_us: u64,
    /// Whether the cursor is on it.
    pub is_current: bool,
}

/// The branches with their names. Equal names get a number.
pub fn branches(history: &History) -> Vec<BranchItem> {
    let mut items: Vec<BranchItem> = Vec::new();
    for branch in history.branches() {
        let plain = name(history, branch);
        let same = |name: &str| items.iter().any(|item| item.name == name);
        let numbered = (2..).map(|nth| format!("{plain} ({nth})"));
        let name = std::iter::once(plain.clone()).chain(numbered).find(|name| !same(name));
        items.push(BranchItem {
            id: branch.id(),
            name: name.unwrap_or(plain),
            from_us: branch.fork().map_or(0, |fork| fork.at.at_us),
            until_us: branch.head().at_us,
            is_current: branch.id() == history.branch().id(),
        });
    }
    items
}

/// The name that the user has given to a branch, or else what makes it different.
fn name(history: &History, branch: &Branch) -> String {
    let (None, Some(fork)) = (branch.name(), branch.fork()) else {
        return branch.name().unwrap_or(t!("Original")).into();
    };
    let words = |branch: Option<&Branch>, command: &Command| {
        let change = branch.and_then(|branch| {
            let mut later = branch.commands().skip(fork.at.given);
            change_words(history, branch, fork.at.given + later.position(|timed| timed.command == *command)?)
        });
        change.unwrap_or_else(|| command_words(command, history.world().names()))
    };
    match (&fork.with, &fork.without) {
        (Some(with), Some(without)) if with == without => {
            t!("At another time: {command}", command = words(Some(branch), with))
        }
        (Some(with), _) => t!("With: {command}", command = words(Some(branch), with)),
        (None, Some(without)) => t!("Without: {command}", command = words(history.get(fork.parent), without)),
        (None, None) => t!("Another branch").into(),
    }
}

/// Which settings of the protocol and of the network are changed by the command at this place. Such a command has all
/// settings, so its own words cannot say that. Each switch in a dialog gives a command, so those that follow at the
/// same time count, too. `None` if it changes none.
fn change_words(history: &History, branch: &Branch, place: usize) -> Option<String> {
    let after = |given: usize| {
        let setup = history.world().setup();
        branch.commands().take(given).fold((setup.settings, setup.network), |now, timed| {
            match timed.command {
                Command::SetSettings { settings } => (settings, now.1),
                Command::SetNetwork { network } => (now.0, network),
                _ => now,
            }
        })
    };
    let at_us = branch.commands().nth(place)?.at_us;
    let changes = branch.commands().skip(place).take_while(|timed| {
        timed.at_us == at_us
            && matches!(timed.command, Command::SetSettings { .. } | Command::SetNetwork { .. })
    });
    let (old, new) = (after(place), after(place + changes.count()));
    let words = [protocol_changes(&old.0, &new.0), network_changes(old.1, new.1)].concat();
    (!words.is_empty()).then(|| words.join(signs().comma))
}

pub fn protocol_changes(old: &Settings, new: &Settings) -> Vec<String> {
    let mut words = Vec::new();
    for (before, now) in extensions(old.extensions).iter().zip(extensions(new.extensions)) {
        let chosen = now.chosen(new.extensions);
        let setting = now.title;
        if before.chosen(old.extensions) != chosen {
            words.push(match chosen.map(|place| (now.choices[place].0, place)) {
                Some(("", 0)) => t!("{setting} off", setting),
                Some(("", _)) => t!("{setting} on", setting),
                Some((value, _)) => with_brackets(setting, value),
                None => setting.into(),
            });
        }
    }
    if old.timing.election != new.timing.election {
        words.push(t!("election timeout {range}", range = range(new.timing.election)));
    }
    if old.timing.heartbeat_us != new.timing.heartbeat_us {
        words.push(t!("a heartbeat every {duration}", duration = duration(new.timing.heartbeat_us)));
    }
    let broken = new.mistakes.iter_all().filter(|&mistake| !old.mistakes.has(mistake));
    words.extend(broken.map(|mistake| t!("the mistake “{title}”", title = mistake_title(mistake))));
    let mended = old.mistakes.iter_all().filter(|&mistake| !new.mistakes.has(mistake));
    words.extend(mended.map(|mistake| t!("the mistake “{title}” off", title = mistake_title(mistake))));
    words
}

pub(crate) fn network_changes(old: NetworkSetup, new: NetworkSetup) -> Vec<String> {
    let percent = |ppm: u32| f64::from(ppm) / 1e4;
    let words = [
        (old.latency != new.latency).then(|| t!("latency {range}", range = range(new.latency))),
        (old.loss_ppm != new.loss_ppm).then(|| t!("message loss {share} %", share = percent(new.loss_ppm))),
        (old.duplication_ppm != new.duplication_ppm)
            .then(|| t!("duplication {share} %", share = percent(new.duplication_ppm))),
    ];
    words.into_iter().flatten().collect()
}

fn range(delay: Delay) -> String {
    format!("{} – {}", duration(delay.min_us), duration(delay.max_us))
}

#[cfg(test)]
mod tests {
    use recraft_protocol::mistakes::Mistake;
    use recraft_protocol::settings::{MembershipScheme, Settings};
    use recraft_protocol::types::NodeId;

    use super::*;
    use crate::{Action, Preset, Session, Travel};

    const fn crash(node: u32) -> Action {
        Action::Do(Command::Crash { node: NodeId(node) })
    }

    /// Crashes these nodes at 1 s, and goes back to the beginning.
    fn before_crashes(nodes: &[u32]) -> Session {
        let mut session = Session::new(Preset::Seven, 1);
        session.play_to(1_000_000);
        nodes.iter().for_each(|&node| session.act(crash(node)));
        session.act(Action::Travel(Travel::Start));
        session
    }

    fn set(session: &mut Session, change: impl FnOnce(&mut Settings)) {
        let mut settings = *session.world().settings();
        change(&mut settings);
        session.act(Action::Do(Command::SetSettings { settings }));
    }

    #[test]
    fn a_branch_is_named_after_the_settings_that_were_changed() {
        let name = |session: &Session| branches(session.history()).pop().unwrap().name;
        let mut session = before_crashes(&[1]);
        set(&mut session, |settings| settings.extensions.membership = MembershipScheme::Joint);
        assert_eq!(name(&session), "With: Membership changes (joint consensus)");
        set(&mut session, |settings| settings.extensions.pre_vote = true);
        assert_eq!(name(&session), "With: Pre-Vote on, Membership changes (joint consensus)");

        session.play_to(500_000);
        session.act(Action::Travel(Travel::To(100_000)));
        set(&mut session, |settings| {
            settings.extensions.pre_vote = false;
            settings.mistakes = [Mistake::VoteForStaleLog].into_iter().collect();
        });
        assert_eq!(name(&session), "With: Pre-Vote off, the mistake “Voting for an outdated log”");

        let mut session = before_crashes(&[1]);
        let network = NetworkSetup { loss_ppm: 50_000, ..session.world().network() };
        session.act(Action::Do(Command::SetNetwork { network }));
        assert_eq!(name(&session), "With: message loss 5 %");
        session.before_commands(0);
        session.act(Action::Travel(Travel::LeaveOut));
        assert_eq!(name(&session), "Without: message loss 5 %");
    }
}
