//! One function for each intent, with one arm for each state. No `match` has a wildcard, so the compiler asks what each intent
//! means in a new state.

#![deny(clippy::wildcard_enum_match_arm)]
#![expect(clippy::match_same_arms, reason = "the arms are grouped by state, and not by effect")]

use recraft_sim::command::Command;

use super::{Destination, Effect, InputContext, Source};
use crate::ReaderState::{
    Answer, Caption, Challenge, Decided, End, FirstScreen, Free, GuidedMove, OffScript, Playing, Question,
    Task, Turn, Waiting,
};
use crate::{Action, LessonStep, MoveStep, TaskStep, Travel, YouStep};

/// What the main button of the card does. Its name follows from this.
pub fn main_button(context: &InputContext) -> Effect {
    forward(Source::Button, context)
}

pub(super) fn forward(source: Source, context: &InputContext) -> Effect {
    if source.is_program() {
        return if source == Source::Deck { next_in_script(context) } else { next_beat(context) };
    }
    let ends_figure = context.is_last_beat
        && matches!(context.after, Some(Destination::Beginning | Destination::Rulebook(_)));
    match context.state {
        // These keys lead from one turn to the next, so one press too many must not give the answer away.
        Turn { .. } if source == Source::Key => Effect::Ignore,
        Question | Turn { is_level: true } if context.needs_choice => Effect::AskForChoice,
        Playing if ends_figure => leave(context),
        Question
        | Turn { is_level: true }
        | Playing
        | OffScript
        | GuidedMove { .. }
        | Challenge { can_show: true, .. } => next_in_script(context),
        Caption | Answer | Challenge { can_show: false, .. } => {
            // Neither a figure nor a practice question has an end to show.
            if ends_figure || context.is_practice { leave(context) } else { next_beat(context) }
        }
        // The main button would drop the task, which has a button of its own.
        End { .. } if context.has_own_task && source != Source::Button => {
            Effect::Act(Action::Task(TaskStep::Begin))
        }
        End { .. } => leave(context),
        Task { is_solved: false, .. } if source == Source::Key => Effect::Ignore,
        Task { .. } => leave(context),
        Decided { is_right: true, .. } => Effect::Act(Action::You(YouStep::GoOn)),
        // The room has had its vote.
        Decided { has_two_answers: true, .. } if context.is_presenting => {
            Effect::Act(Action::You(YouStep::Other))
        }
        Decided { .. } => Effect::Act(Action::You(YouStep::Again)),
        Waiting if source == Source::Button => Effect::Act(Action::TogglePlay),
        Free | FirstScreen | Waiting | Turn { is_level: false } => in_presenter_view(true, source, context),
    }
}

pub(super) fn next_step(source: Source, context: &InputContext) -> Effect {
    match context.state {
        Task { is_by_hand: true, is_solved: true, .. } => forward(source, context),
        Free | FirstScreen | OffScript | End { has_captions: false } | Task { .. } | Waiting => {
            Effect::Act(Action::NEXT_STEP)
        }
        Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | End { .. }
        | Turn { .. }
        | Decided { .. } => forward(source, context),
    }
}

pub(super) fn back(source: Source, context: &InputContext) -> Effect {
    let previous_beat = Effect::Act(Action::Lesson(LessonStep::Back));
    if source.is_program() {
        return previous_beat;
    }
    match context.state {
        GuidedMove { has_begun: true } | Challenge { has_begun: true, .. } => {
            Effect::Act(Action::Move(MoveStep::Undo))
        }
        Decided { .. } => Effect::Act(Action::You(YouStep::Again)),
        Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Turn { is_level: true } => previous_beat,
        Free | FirstScreen | Task { .. } | Waiting | Turn { is_level: false } => {
            if source == Source::Key {
                Effect::Act(Action::PREVIOUS_STEP)
            } else {
                in_presenter_view(false, source, context)
            }
        }
    }
}

pub(super) fn play(source: Source, context: &InputContext) -> Effect {
    let is_reader = !source.is_program();
    let run = Effect::Act(Action::Move(MoveStep::Run));
    match context.state {
        Turn { .. } if source == Source::Key => Effect::Ignore,
        Question | Turn { .. } if context.needs_choice => Effect::AskForChoice,
        GuidedMove { has_begun: true } if is_reader => next_beat(context),
        FirstScreen | Challenge { .. } if is_reader && !context.captions_pass => run,
        Task { takes_presses: true, .. } if source == Source::Key => run,
        Caption | GuidedMove { .. } | Challenge { .. }
            if context.side_road.is_some() && !context.captions_pass =>
        {
            next_beat(context)
        }
        Free
        | FirstScreen
        | Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Act(Action::TogglePlay),
    }
}

pub(super) const fn step(source: Source, context: &InputContext) -> Effect {
    match context.state {
        Turn { is_level: true } if !source.is_program() => wait_at_turn(context),
        Free
        | FirstScreen
        | Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Act(Action::NextEvent),
    }
}

pub(super) fn seek(travel: Travel, source: Source, context: &InputContext) -> Effect {
    let is_reader = !source.is_program();
    let is_step = matches!(travel, Travel::Back(_) | Travel::On(_) | Travel::Undo | Travel::Redo);
    match context.state {
        Turn { is_level: true } if is_reader && is_step => wait_at_turn(context),
        GuidedMove { has_begun: true } | Challenge { has_begun: true, .. }
            if is_reader && travel == Travel::Undo =>
        {
            Effect::Act(Action::Move(MoveStep::Undo))
        }
        Free
        | FirstScreen
        | Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Act(Action::Travel(travel)),
    }
}

pub(super) const fn choose(index: usize, context: &InputContext) -> Effect {
    match context.state {
        Question => Effect::Act(Action::Lesson(LessonStep::Choose(index))),
        Turn { .. } => Effect::Act(Action::You(YouStep::Answer(index))),
        Free
        | FirstScreen
        | Caption
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Decided { .. } => Effect::Ignore,
    }
}

pub(super) const fn skip(context: &InputContext) -> Effect {
    match context.state {
        Question | Turn { is_level: true } if context.needs_choice => {
            Effect::Act(Action::Lesson(LessonStep::Skip))
        }
        Free
        | FirstScreen
        | Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Ignore,
    }
}

pub(super) fn make_move(step: MoveStep, context: &InputContext) -> Effect {
    match context.state {
        // The script has the commands of all presses, so the run is the same in each order.
        GuidedMove { .. } if context.moves.is_last_press(&step) => next_beat(context),
        FirstScreen | GuidedMove { .. } | Challenge { .. } | Task { .. } => Effect::Act(Action::Move(step)),
        Free
        | Caption
        | Question
        | Answer
        | Playing
        | OffScript
        | End { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Ignore,
    }
}

/// A reader who gives a command of the story with a key or a panel stays in the story.
pub(super) fn give(command: Command, source: Source, context: &InputContext) -> Effect {
    let is_move = !source.is_program() && context.moves.allow(&command);
    match context.state {
        Caption if is_move => next_beat(context),
        FirstScreen | GuidedMove { .. } | Challenge { .. } if is_move => {
            make_move(MoveStep::Give(command), context)
        }
        Free
        | FirstScreen
        | Caption
        | Question
        | Answer
        | Playing
        | GuidedMove { .. }
        | Challenge { .. }
        | OffScript
        | End { .. }
        | Task { .. }
        | Waiting
        | Turn { .. }
        | Decided { .. } => Effect::Act(Action::Do(command)),
    }
}

/// Shows the solution of the open challenge, or else the next beat.
pub(super) fn next_in_script(context: &InputContext) -> Effect {
    if matches!(context.state, Challenge { can_show: true, .. }) {
        return Effect::Act(Action::Move(MoveStep::ShowMe));
    }
    next_beat(context)
}

fn next_beat(context: &InputContext) -> Effect {
    match &context.side_road {
        Some(name) => Effect::TakeSideRoad(name.clone()),
        None => Effect::Act(Action::Lesson(LessonStep::Next)),
    }
}

/// A turn exists only at its own moment, so a step in time would replace it with an ordinary question.
const fn wait_at_turn(context: &InputContext) -> Effect {
    if context.needs_choice { Effect::AskForChoice } else { Effect::Ignore }
}

fn leave(context: &InputContext) -> Effect {
    context.after.clone().map_or(Effect::Ignore, Effect::GoTo)
}

/// Without captions, a clicker shows the answers about a slide, and then moves along the presenter's bar.
fn in_presenter_view(onward: bool, source: Source, context: &InputContext) -> Effect {
    if source != Source::Clicker || !context.is_presenting {
        return Effect::Ignore;
    }
    let slide_step = if onward { context.next_slide_step() } else { context.previous_slide_step() };
    slide_step.map_or(Effect::FocusInBar { onward }, Effect::ShowSlide)
}
