//! After a change in the past: says that the later commands are missing on the new branch, and keeps them on request.
//! Otherwise the new branch could look healthy only because its faults do not happen.

use std::rc::Rc;

use recraft_history::{BranchId, Kept, Misfit};
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_telling::words::lists::duration;
use recraft_telling::words::outside::{command_error, command_words};
use recraft_telling::words::sentence;
use recraft_words::punctuation::{with_brackets, with_colon};
use recraft_words::{NodeNames, t, tn};

use super::Session;

/// How many commands a note lists.
const LISTED_MAX: usize = 4;

/// A note about the later commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Later {
    branch: BranchId,
    pub text: String,
    /// The commands that the branch does not have.
    pub missing: Vec<String>,
    /// Whether the user can still keep them.
    pub can_keep: bool,
}

impl Session {
    /// What to say about the later commands of the current branch.
    pub fn later(&self) -> Option<Rc<Later>> {
        let branch = self.history.branch();
        if let Some(kept) = self.record.kept.as_ref().filter(|kept| kept.branch == branch.id()) {
            return Some(kept.clone());
        }
        let count = self.history.left_out().count();
        // The card of a lesson says that its script has ended. But with other settings, readers expect the same story.
        let is_variant = matches!(
            branch.fork()?.with,
            Some(Command::SetSettings { .. } | Command::SetNetwork { .. } | Command::SetRules { .. })
        );
        // In a task, going back is how you take actions back.
        if count == 0 || self.has_task() || (self.has_lesson() && !is_variant) {
            return None;
        }
        let text = tn!(
            count,
            "This new branch does not have the command that came later:",
            "This new branch does not have the {count} commands that came later:"
        );
        let missing = listed(self.history.left_out().map(|timed| timed_words(timed, self.names())), count);
        Some(Rc::new(Later { branch: branch.id(), text, missing, can_keep: true }))
    }

    pub(super) fn keep_later(&mut self) {
        if !self.later().is_some_and(|later| later.can_keep) {
            return;
        }
        match self.history.keep_left_out() {
            Ok(kept) => {
                self.record.kept = Some(Rc::new(report(self.history.branch().id(), &kept, self.names())));
            }
            Err(why) => self.explain(Err(why)),
        }
    }

    pub(super) fn forget_later(&mut self) {
        self.history.forget_left_out();
        self.record.kept = None;
    }
}

fn report(branch: BranchId, Kept { count, misfits }: &Kept, names: &NodeNames) -> Later {
    let text = if misfits.is_empty() {
        tn!(
            *count,
            "The later command is kept. It comes at the same time as before.",
            "All {count} later commands are kept. They come at the same times as before."
        )
    } else {
        tn!(
            misfits.len(),
            "Kept: {kept} of {all}. This command does not fit the new branch:",
            "Kept: {kept} of {all}. These {count} commands do not fit the new branch:",
            kept = count,
            all = count + misfits.len()
        )
    };
    let lines =
        misfits.iter().map(|(timed, why)| with_brackets(timed_words(timed, names), reason(why, names)));
    Later { branch, text, missing: listed(lines, misfits.len()), can_keep: false }
}

fn reason(misfit: &Misfit, names: &NodeNames) -> String {
    match misfit {
        Misfit::NoSuchMessage => t!("this message does not exist here").into(),
        Misfit::NoSuchCluster(cluster) => {
            t!("the split or merge that created {cluster} is missing here", cluster)
        }
        Misfit::NoSuchMerge => t!("this merge does not exist here").into(),
        Misfit::AlreadyCutOff(node) => t!("{node} is already cut off", node = names.of(node)),
        Misfit::NotCutOff(node) => t!("{node} is not cut off", node = names.of(node)),
        Misfit::Fails(CommandError::UnknownCluster(cluster)) => t!("{cluster} does not exist here", cluster),
        // After the semicolon comes advice for a command that you give now.
        Misfit::Fails(error) => command_error(error, names).split(';').next().unwrap_or_default().into(),
        Misfit::Refused(event) => sentence(event, names).text,
    }
}

fn timed_words(timed: &TimedCommand, names: &NodeNames) -> String {
    with_colon(duration(timed.at_us), command_words(&timed.command, names))
}

/// The first of these `count` lines, and how many more there are.
fn listed(lines: impl Iterator<Item = String>, count: usize) -> Vec<String> {
    let more = (count > LISTED_MAX)
        .then(|| tn!(count - LISTED_MAX, "{count} more command", "{count} more commands"));
    lines.take(LISTED_MAX).chain(more).collect()
}

#[cfg(test)]
mod tests {
    use recraft_protocol::mistakes::Mistake;
    use recraft_protocol::settings::{MembershipScheme, Settings};
    use recraft_protocol::types::NodeId;

    use super::*;
    use crate::session::branches::branches;
    use crate::session::{Action, Preset, Travel};

    const fn crash(node: u32) -> Action {
        Action::Do(Command::Crash { node: NodeId(node) })
    }

    /// Crashes these nodes at 1 s, and goes back to the beginning.
    fn before_crashes(nodes: &[u32]) -> Session {
        let mut session = Session::new(Preset::Seven, 1);
        session.play_to(1_000_000);
        nodes.iter().for_each(|&node| session.act(crash(node)));
        session.act(Action::Travel(Travel::Start));
        assert_eq!(session.later(), None);
        session
    }

    fn set(session: &mut Session, change: impl FnOnce(&mut Settings)) {
        let mut settings = *session.world().settings();
        change(&mut settings);
        session.act(Action::Do(Command::SetSettings { settings }));
    }

    #[test]
    fn the_note_stays_until_the_user_decides_and_then_says_what_does_not_fit() {
        let mut session = before_crashes(&[1, 2]);
        session.act(crash(2));
        session.act(Action::Do(Command::Heal));
        let note = session.later().unwrap();
        assert_eq!(note.text, "This new branch does not have the 2 commands that came later:");
        assert!(note.can_keep && note.missing[0].ends_with("s: crash n1"), "{note:?}");
        session.act(Action::Travel(Travel::KeepLater));
        let note = session.later().unwrap();
        assert_eq!(note.text, "Kept: 1 of 2. This command does not fit the new branch:");
        assert!(!note.can_keep && note.missing[0].ends_with("crash n2 (n2 is down)"), "{note:?}");
        session.act(Action::Travel(Travel::ForgetLater));
        assert_eq!(session.later(), None);
        session.play_to(1_000_000);
        assert!(!session.world().server(NodeId(1)).unwrap().is_up());
    }

    #[test]
    fn a_long_list_is_cut_and_a_closed_note_keeps_nothing() {
        let mut session = before_crashes(&[1, 2, 3, 4, 5, 6]);
        session.act(crash(7));
        assert_eq!(session.later().unwrap().missing[LISTED_MAX..], ["2 more commands"]);
        session.act(Action::Travel(Travel::ForgetLater));
        session.act(Action::Travel(Travel::KeepLater));
        assert_eq!((session.later(), session.run().commands.len()), (None, 1));
    }

    #[test]
    fn a_branch_is_named_after_the_settings_that_were_changed() {
        let name = |session: &Session| branches(session.history()).pop().unwrap().name;
        let mut session = before_crashes(&[1]);
        set(&mut session, |settings| settings.extensions.membership = MembershipScheme::Joint);
        assert_eq!(name(&session), "With: Membership changes (joint consensus)");
        set(&mut session, |settings| settings.extensions.pre_vote = true);
        assert_eq!(name(&session), "With: Pre-Vote on, Membership changes (joint consensus)");
        session.act(Action::Travel(Travel::Compare(Some(BranchId(1)))));
        let first = session.compared().unwrap().sides[0].command.clone();
        assert_eq!(first, Some((0, "Pre-Vote on, Membership changes (joint consensus)".into())));

        session.play_to(500_000);
        session.act(Action::Travel(Travel::To(100_000)));
        set(&mut session, |settings| {
            settings.extensions.pre_vote = false;
            settings.mistakes = [Mistake::VoteForStaleLog].into_iter().collect();
        });
        assert_eq!(name(&session), "With: Pre-Vote off, the mistake “Voting for an outdated log”");

        let mut session = before_crashes(&[1]);
        let network = recraft_sim::setup::NetworkSetup { loss_ppm: 50_000, ..session.world().network() };
        session.act(Action::Do(Command::SetNetwork { network }));
        assert_eq!(name(&session), "With: message loss 5 %");
        session.act(Action::Travel(Travel::Undo));
        assert_eq!(name(&session), "Without: message loss 5 %");
    }
}
