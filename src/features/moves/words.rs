//! The sign of each press, and the words for the tools.

use recraft_i18n::t;
use recraft_lesson::Verb;
use recraft_scenario::moves::{self, Choice, Instruction};
use recraft_scene::icons;
use recraft_session::{MoveCard, MoveKind, Session, Tool};

use crate::ui::element::{Element, span};
use crate::ui::icon;

/// The orange sign of a verb. It is the same on the stage and in the instruction.
pub(super) fn sign(verb: Verb) -> Element {
    span("sign").child(icon::draw(icons::of_verb(verb)))
}

/// The name of a tool in the list of a move that has several.
pub(super) fn name_of(tool: Tool) -> &'static str {
    match tool {
        Tool::Crash => t!(in "tool": "Crash"),
        Tool::Pause => t!(in "tool": "Pause"),
        Tool::EndTimer => t!(in "tool": "Timer"),
        Tool::CutOff => t!(in "tool": "Cut"),
        Tool::Members => t!(in "tool": "Members"),
        Tool::Write => t!(in "tool": "Write"),
        Tool::Read => t!(in "tool": "Read"),
        Tool::Drop => t!(in "tool": "Drop"),
    }
}

pub(super) const fn verb_of(tool: Tool) -> Verb {
    match tool {
        Tool::Crash => Verb::Crash,
        Tool::Pause => Verb::Pause,
        Tool::EndTimer => Verb::EndTimer,
        Tool::CutOff => Verb::CutOff,
        Tool::Members => Verb::Add,
        Tool::Write | Tool::Read => Verb::Send,
        Tool::Drop => Verb::Drop,
    }
}

/// `None` if nothing on the stage can be pressed.
pub(super) fn instruction(card: &MoveCard, session: &Session) -> Option<Instruction> {
    let choice = match card.kind {
        MoveKind::Guided => Choice::Guided,
        _ => Choice::Free { tool: card.tool.map(verb_of) },
    };
    moves::instruction(&card.presses, choice, session.names())
}
