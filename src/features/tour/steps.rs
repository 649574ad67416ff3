//! The tour for a first visit. It suggests one thing at a time, in the line that says what is happening.
//!
//! A step waits until the run is ready for it, and ends when the user has done it. If the user does something of their
//! own, the tour ends.

use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_words::t;

use crate::features::offers::model::Offers;
use crate::session::Session;
use crate::session::acts::Act;

/// The steps of the tour, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Play,
    Crash,
    /// Restart the node, so that the next step finds all nodes running.
    Restart,
    Cut,
    Past,
    /// Split the cluster. This is the end of the tour.
    Split,
}

/// What a step asks the user to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub text: String,
    /// The id of the control to use.
    pub at: &'static str,
}

impl Step {
    /// Moves on to the next step that is not done yet. Returns whether the tour continues.
    pub fn advance(&mut self, session: &Session) -> bool {
        if goes_own_way(session) {
            return false;
        }
        loop {
            let is_done = match self {
                Self::Play => session.playback().is_playing(),
                Self::Crash => has_down(session),
                Self::Restart => !has_down(session),
                Self::Cut => session.is_cut(),
                Self::Past => !session.history().is_at_head(),
                Self::Split if has_split(session) => return false,
                Self::Split => false,
            };
            if !is_done {
                return true;
            }
            *self = match self {
                Self::Play => Self::Crash,
                Self::Crash => Self::Restart,
                Self::Restart => Self::Cut,
                Self::Cut => Self::Past,
                Self::Past | Self::Split => Self::Split,
            };
        }
    }

    /// What to do now. `None` while the run is not ready for this step.
    pub fn hint(self, offers: Option<&Offers>) -> Option<Hint> {
        let works = offers.is_some_and(|offers| offers.works);
        let titled = |at: &'static str, text: String| Some(Hint { text, at });
        match self {
            Self::Crash => {
                let offer = &offers?.fault;
                if !offer.is_possible() {
                    return None;
                }
                titled("offer-fault", t!("Now try a failure: {title}.", title = &offer.title))
            }
            Self::Restart if works => {
                let title = &offers?.fault.title;
                titled("offer-fault", t!("The cluster works without this node. Next step: {title}.", title))
            }
            Self::Cut if works => {
                let offer = &offers?.cut;
                if !offer.is_possible() {
                    return None;
                }
                titled("offer-cut", t!("Now cut the network: {title}.", title = &offer.title))
            }
            Self::Past if works => titled(
                "scrubber",
                t!("Now go back in time: drag the marker on the timeline, or press ←.").to_owned(),
            ),
            // The run is in the past, perhaps before its first election.
            Self::Split => match offers.and_then(|offers| offers.split.as_ref()) {
                Some(Act { title, does: Ok(_), .. }) => {
                    titled("offer-split", t!("One more thing: this cluster can become two. {title}.", title))
                }
                // The leader has to reach a majority of each half.
                _ if works && offers?.repair.is_some() => {
                    let Offers { repair, cut, fault, .. } = offers?;
                    let at = (*repair)?;
                    let title = if at == "offer-cut" { &cut.title } else { &fault.title };
                    titled(at, t!("One more thing: this cluster can become two. {title}.", title))
                }
                _ => titled(
                    "play",
                    t!("One more thing: this cluster can become two. Play until it has a leader.").to_owned(),
                ),
            },
            // In these states, the page shows its normal text.
            Self::Play | Self::Restart | Self::Cut | Self::Past => None,
        }
    }
}

/// Whether the user is planning something, or has done something that no step asks for. Requests of clients do not get in
/// the way.
fn goes_own_way(session: &Session) -> bool {
    let asks_for = |command: &Command| {
        use Command as C;
        matches!(
            command,
            C::Crash { .. }
                | C::Restart { .. }
                | C::Partition { .. }
                | C::Heal
                | C::Request { .. }
                | C::RequestAt { .. }
        )
    };
    session.draft().is_some() || session.history().last_command().is_some_and(|last| !asks_for(&last.command))
}

fn has_split(session: &Session) -> bool {
    session.world().lineage().iter().any(|record| !record.parents.is_empty())
}

fn has_down(session: &Session) -> bool {
    !session.world().servers().all(Server::is_up)
}

#[cfg(test)]
mod tests {
    use recraft_protocol::types::{ClusterId, NodeId};

    use crate::session::draft::Draft;
    use crate::session::{Action, Preset, Travel};

    use super::*;

    /// Plays until the step has a hint, and returns it.
    fn hint(step: &mut Step, session: &mut Session) -> Hint {
        for _ in 0..40_000 {
            assert!(step.advance(session));
            if let Some(hint) = step.hint(Offers::of(session).as_ref()) {
                return hint;
            }
            session.advance(16.0);
        }
        panic!("no hint at {step:?}")
    }

    /// Plays while the tour asks for it.
    fn play_on(step: &mut Step, session: &mut Session) {
        for _ in 0..40_000 {
            if hint(step, session).at != "play" {
                return;
            }
            session.advance(16.0);
        }
        panic!("no leader")
    }

    #[test]
    fn each_tour_step_waits_for_the_action_of_the_user() {
        let mut session = Session::new(Preset::Five, 7);
        let mut step = Step::Play;
        assert!(step.advance(&session) && step.hint(Offers::of(&session).as_ref()).is_none());
        session.act(Action::TogglePlay);
        let offer = |session: &Session| Offers::of(session).unwrap();
        for (expected, at) in
            [(Step::Crash, "offer-fault"), (Step::Restart, "offer-fault"), (Step::Cut, "offer-cut")]
        {
            let hint = hint(&mut step, &mut session);
            assert_eq!((step, hint.at), (expected, at));
            let offers = offer(&session);
            let offered = if at == "offer-cut" { offers.cut } else { offers.fault };
            session.act(offered.does.unwrap());
        }
        assert_eq!(hint(&mut step, &mut session).at, "scrubber");
        session.act(Action::TogglePlay);
        session.act(Action::Travel(Travel::Start));
        assert_eq!(hint(&mut step, &mut session).at, "play", "there is no leader yet");
        session.act(Action::TogglePlay);
        play_on(&mut step, &mut session);
        assert_eq!(hint(&mut step, &mut session).at, "offer-cut", "half of the nodes cannot be reached");
        session.act(offer(&session).cut.does.unwrap());
        play_on(&mut step, &mut session);
        assert_eq!(hint(&mut step, &mut session).at, "offer-split");
        session.act(offer(&session).split.unwrap().does.unwrap());
        for _ in 0..10_000 {
            if !step.advance(&session) {
                return;
            }
            session.advance(16.0);
        }
        panic!("the tour ends with the split")
    }

    #[test]
    fn after_a_crash_the_tour_asks_for_a_restart_first() {
        let mut session = Session::new(Preset::Five, 7);
        session.act(Action::TogglePlay);
        let mut step = Step::Play;
        hint(&mut step, &mut session);
        session.act(fault_action(&session));
        hint(&mut step, &mut session);
        assert_eq!(step, Step::Restart);
        assert!(has_down(&session));
    }

    #[test]
    fn the_tour_ends_when_users_do_something_of_their_own() {
        let ways: [fn(&Session) -> Action; 3] = [
            |_| Action::Do(Command::Timeout { node: NodeId(2) }),
            |session| Offers::of(session).unwrap().split.unwrap().does.unwrap(),
            |session| Action::Plan(Draft::split(ClusterId(1), session.world()).unwrap()),
        ];
        for own in ways {
            let mut session = Session::new(Preset::Five, 7);
            session.act(Action::TogglePlay);
            let mut step = Step::Play;
            assert_eq!(hint(&mut step, &mut session).at, "offer-fault");
            while Offers::of(&session).unwrap().split.unwrap().does.is_err() {
                session.advance(16.0);
            }
            session.act(own(&session));
            assert!(!step.advance(&session));
        }
    }

    fn fault_action(session: &Session) -> Action {
        Offers::of(session).unwrap().fault.does.unwrap()
    }
}
