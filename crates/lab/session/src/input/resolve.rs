//! Takes a press through what lies in front of the stage, and then to the table of states.

use super::{Cover, Effect, InputContext, Intent, Source, lecture, table};
use crate::{MoveStep, Travel};

/// People need about this long to notice a change and hold back their finger. They cannot read a caption in this time.
pub const REACTION_MS: f64 = 500.0;
/// For this long after the card has changed, a click on an answer was meant for the button that was there before.
const HASTE_MS: f64 = 400.0;

pub fn resolve(intent: Intent, source: Source, context: &InputContext) -> Effect {
    if context.cover == Some(Cover::Blank) {
        return Effect::Blank(false);
    }
    let is_key = matches!(source, Source::Key | Source::Clicker);
    if is_key && let Some(cover) = context.cover {
        return at_cover(&intent, source, cover, context);
    }
    if is_too_early(&intent, source, context) {
        return Effect::Ignore;
    }
    if let Some(effect) = lecture::resolve(&intent, source, context) {
        return effect;
    }
    match intent {
        Intent::Forward => table::forward(source, context),
        Intent::NextStep => table::next_step(source, context),
        Intent::Back => table::back(source, context),
        Intent::Play => table::play(source, context),
        Intent::Step => table::step(source, context),
        Intent::Seek(Travel::Undo) if context.has_deleted_run => Effect::RestoreRun,
        Intent::Seek(travel) => table::seek(travel, source, context),
        Intent::Choose(index) => table::choose(index, context),
        Intent::Skip => table::skip(context),
        Intent::Move(step) => table::make_move(step, context),
        Intent::Do(command) => table::give(command, source, context),
        Intent::Blank => Effect::Blank(true),
        Intent::PressInBar => Effect::PressInBar,
        Intent::Plain(action) => Effect::Act(action),
    }
}

/// Whether a press was meant for the card before this one. When the run reaches a beat, “Skip” turns into the button that leaves it.
fn is_too_early(intent: &Intent, source: Source, context: &InputContext) -> bool {
    let has_just_arrived = context.since_arrival_ms < REACTION_MS;
    match (source, intent) {
        (Source::Button, Intent::Choose(_)) => has_just_arrived || context.since_beat_ms < HASTE_MS,
        (Source::Button, Intent::Forward | Intent::Back | Intent::Move(MoveStep::Run | MoveStep::Hint))
        | (Source::Key | Source::Clicker, Intent::Forward | Intent::NextStep | Intent::Play) => {
            has_just_arrived
        }
        _ => false,
    }
}

/// A key never changes a run that the reader does not see.
fn at_cover(intent: &Intent, source: Source, cover: Cover, context: &InputContext) -> Effect {
    let is_lecture = context.lecture.is_some();
    let is_clicker = source == Source::Clicker;
    let onward = match intent {
        Intent::Forward | Intent::NextStep | Intent::Play => true,
        Intent::Back => false,
        Intent::Blank => return Effect::Blank(true),
        _ => return Effect::Ignore,
    };
    let other_item = if onward { Effect::NextItem } else { Effect::PreviousItem };
    let overflow = context.lecture.map_or_default(|lecture| lecture.overflow);
    let has_more_text = if onward { overflow.below } else { overflow.above };
    match cover {
        // Whatever the lecturer has opened with the mouse, the clicker must not be stuck behind it.
        Cover::Dialog if is_lecture && is_clicker => Effect::Uncover,
        Cover::Dialog | Cover::Blank => Effect::Ignore,
        Cover::ImpossibleLogs { .. } if !is_lecture && !is_clicker => Effect::Ignore,
        Cover::ImpossibleLogs { is_explained, .. } if !is_lecture || is_explained != onward => {
            Effect::ExplainLogs(onward)
        }
        Cover::ImpossibleLogs { is_item: false, .. } => Effect::CloseLogs,
        Cover::Sheet if has_more_text => Effect::ScrollSheet { down: onward },
        // One more press would skip an item that the room has not seen.
        Cover::Loading if onward => Effect::Ignore,
        Cover::ImpossibleLogs { is_item: true, .. } | Cover::Sheet | Cover::Loading => other_item,
    }
}
