//! The presses that lead through a lecture. They take the steps of an item, and then open the next one.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Effect, InputContext, Intent, LectureContext, Source, table};
use crate::ReaderState::{
    Answer, Caption, Challenge, Decided, End, FirstScreen, Free, GuidedMove, OffScript, Playing, Question,
    Task, Turn, Waiting,
};
use crate::{Action, LessonStep, Travel};

/// `None` if the press means the same as outside a lecture.
pub(super) fn resolve(intent: &Intent, source: Source, context: &InputContext) -> Option<Effect> {
    let lecture = context.lecture?;
    match intent {
        // The buttons of a card keep the meaning that their names have.
        Intent::Forward | Intent::Back if source == Source::Button => None,
        Intent::Forward | Intent::NextStep => Some(forward(source, lecture, context)),
        Intent::Back => Some(back(source, lecture, context)),
        Intent::Play => play(source, lecture, context),
        Intent::Seek(Travel::Head) => go_to_step(lecture.range.last.max(lecture.range.first), lecture),
        Intent::Seek(Travel::Start) => go_to_step(lecture.range.first, lecture),
        Intent::Step
        | Intent::Seek(_)
        | Intent::Choose(_)
        | Intent::Skip
        | Intent::Move(_)
        | Intent::Do(_)
        | Intent::Blank
        | Intent::PressInBar
        | Intent::Plain(_) => None,
    }
}

/// Where Play leads to the next beat, it also ends the item at its last step.
fn play(source: Source, lecture: LectureContext, context: &InputContext) -> Option<Effect> {
    match context.state {
        // An election would take the question away before the room has seen its answers.
        Free if context.slide.is_some() && source == Source::Key => Some(forward_in_run(lecture, context)),
        Caption | Answer | GuidedMove { .. } | End { has_captions: true } => {
            Some(forward(source, lecture, context))
        }
        Free
        | FirstScreen
        | Question
        | Playing
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => None,
    }
}

const fn go_to_step(step: usize, lecture: LectureContext) -> Option<Effect> {
    if lecture.step.is_none() || lecture.is_on_side_road {
        return None;
    }
    Some(Effect::Act(Action::Lesson(LessonStep::To(step.saturating_sub(1)))))
}

/// An item never ends before an answer, a move or a side road.
fn forward(source: Source, lecture: LectureContext, context: &InputContext) -> Effect {
    let last = lecture.range.last;
    let has_more = match (context.state, lecture.step) {
        (Turn { .. }, _) if source == Source::Key => return Effect::Ignore,
        (Decided { .. }, _) => return table::forward(source, context),
        (Task { .. }, _) => false,
        (Free | FirstScreen | Waiting, _) | (_, None) => return forward_in_run(lecture, context),
        (Question | Turn { .. } | Playing | OffScript, Some(_)) => true,
        (GuidedMove { .. } | Challenge { can_show: true, .. }, Some(step)) => step <= last,
        (Caption | Answer | Challenge { .. } | End { .. }, Some(step)) => {
            step < last || (step == last && context.side_road.is_some())
        }
    };
    if has_more || lecture.is_on_side_road { table::next_in_script(context) } else { Effect::NextItem }
}

fn forward_in_run(lecture: LectureContext, context: &InputContext) -> Effect {
    if context.slide.is_none() {
        return if lecture.has_played { Effect::NextItem } else { Effect::PlayItem };
    }
    match context.next_slide_step() {
        Some(next) if next as usize <= lecture.range.last => Effect::ShowSlide(next),
        _ => Effect::NextItem,
    }
}

fn back(source: Source, lecture: LectureContext, context: &InputContext) -> Effect {
    let has_more = match (context.state, lecture.step) {
        (Decided { .. } | GuidedMove { has_begun: true } | Challenge { has_begun: true, .. }, _)
        | (Playing | OffScript, Some(_)) => true,
        (Free | FirstScreen | Task { .. } | Waiting, _) | (_, None) => {
            return context.previous_slide_step().map_or(Effect::PreviousItem, Effect::ShowSlide);
        }
        (
            Caption | Question | Answer | GuidedMove { .. } | Challenge { .. } | End { .. } | Turn { .. },
            Some(step),
        ) => step > lecture.range.first,
    };
    if has_more || lecture.is_on_side_road { table::back(source, context) } else { Effect::PreviousItem }
}
