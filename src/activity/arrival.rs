//! Where a link leads inside its activity: the step, the moment, and the node that the reader is.

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_protocol::types::NodeId;
use recraft_session::link::Start;
use recraft_session::{Action, LessonStep, Session, YouStep};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Arrival {
    /// The place of a beat among those of the author. A moment is not enough, because several beats can have the same one.
    beat: Option<usize>,
    /// A moment on the way from this beat to the next one.
    moment: Option<Moment>,
    you: Option<NodeId>,
}

impl Arrival {
    pub fn of(start: &Start) -> Self {
        let moment = start.us.map(|at_us| Moment { at_us, given: start.given.unwrap_or(usize::MAX) });
        Self { beat: start.step.map(|step| step - 1), moment, you: start.you }
    }

    /// Returns what the link asks for in vain, if anything.
    pub(super) fn go_there(self, session: &mut Session) -> Option<String> {
        let of_step = self.go_to_step(session);
        self.become_node(session).or(of_step)
    }

    fn go_to_step(self, session: &mut Session) -> Option<String> {
        let beat = self.beat?;
        let card = session.lesson()?;
        session.act(Action::Lesson(LessonStep::To(card.lesson.place_of(beat))));
        if let Some(moment) = self.moment {
            session.go_back(moment);
        }
        // The end counts as one more step.
        let count = card.lesson.script.beats.len() - usize::from(card.lesson.has_opening);
        if beat <= count {
            return None;
        }
        Some(t!("This link asks for step {step}, but the last one is step {count}.", step = beat + 1, count))
    }

    fn become_node(self, session: &mut Session) -> Option<String> {
        let node = self.you?;
        if session.world().server(node).is_none() {
            return Some(t!(
                "This link asks you to be {node}, but its run has no such node.",
                node = session.names().of(node)
            ));
        }
        // A task allows only its own actions, and a level has its own node.
        if session.has_task() || session.lesson().is_some_and(|card| card.lesson.part == Some(Part::Levels)) {
            return Some(t!(
                "This link asks you to be {node}. That is not possible in a task or a level.",
                node = session.names().of(node)
            ));
        }
        let was_playing = session.playback().is_playing();
        session.act(Action::You(YouStep::Be(node)));
        if !was_playing {
            session.pause();
        }
        None
    }
}
