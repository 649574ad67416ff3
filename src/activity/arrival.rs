//! Where a link leads inside its activity: the step, the moment, and the node that the reader is.

use recraft_history::Moment;
use recraft_protocol::types::NodeId;

use crate::session::link::Start;
use crate::session::{Action, LessonStep, Session, YouStep};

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

    pub(super) fn go_there(self, session: &mut Session) {
        if let Some(beat) = self.beat
            && let Some(card) = session.lesson()
        {
            session.act(Action::Lesson(LessonStep::To(card.lesson.place_of(beat))));
            if let Some(moment) = self.moment {
                session.go_back(moment);
            }
        }
        if let Some(node) = self.you
            && session.world().server(node).is_some()
        {
            session.act(Action::You(YouStep::Be(node)));
            session.pause();
        }
    }
}
