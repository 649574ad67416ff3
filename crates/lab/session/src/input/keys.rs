//! The intent of each key. `app/keys.rs` has the shortcuts, which open and close the parts of the page.

use recraft_history::Stop;

use super::{Cover, InputContext, Intent, Source};
use crate::{Guide, Travel};

pub enum KeyMeaning {
    Input(Intent, Source),
    Shortcut,
    Nothing,
}

/// `key` is the browser's name of the key, in lower case.
pub fn meaning_of_key(key: &str, context: &InputContext) -> KeyMeaning {
    if let Some(intent) = of_clicker(key, context) {
        return KeyMeaning::Input(intent, Source::Clicker);
    }
    let intent = match key {
        "enter" | "r" => Intent::Forward,
        "n" => Intent::NextStep,
        "b" => Intent::Back,
        " " => Intent::Play,
        "arrowright" | "." => Intent::Step,
        "arrowleft" | "," => Intent::Seek(Travel::Back(Stop::Anything)),
        "home" => Intent::Seek(Travel::Start),
        "end" => Intent::Seek(Travel::Head),
        "undo" if context.cover == Some(Cover::Dialog) => return KeyMeaning::Shortcut,
        "undo" => Intent::Seek(Travel::Undo),
        "redo" => Intent::Seek(Travel::Redo),
        _ => return of_answer(key, context),
    };
    KeyMeaning::Input(intent, Source::Key)
}

/// Clickers send different keys. Those that also have another meaning count only in front of a room.
fn of_clicker(key: &str, context: &InputContext) -> Option<Intent> {
    let is_lecture = context.lecture.is_some() && context.cover != Some(Cover::Dialog);
    let has_lesson = matches!(context.state.guide(), Guide::Script | Guide::OpenLesson);
    match key {
        _ if context.cover == Some(Cover::Blank) => Some(Intent::Blank),
        "." | "b" if context.lecture.is_some() => Some(Intent::Blank),
        "pagedown" => Some(Intent::Forward),
        "pageup" => Some(Intent::Back),
        "arrowright" if is_lecture => Some(Intent::Forward),
        "arrowleft" if is_lecture => Some(Intent::Back),
        "." if context.is_bar_focused => Some(Intent::PressInBar),
        "b" if context.is_bar_focused && !has_lesson => Some(Intent::PressInBar),
        _ => None,
    }
}

fn of_answer(key: &str, context: &InputContext) -> KeyMeaning {
    let Ok(digit @ '0'..='9') = key.parse::<char>() else { return KeyMeaning::Shortcut };
    match context.answer_keys.iter().position(|own| *own == Some(digit)) {
        Some(index) => KeyMeaning::Input(Intent::Choose(index), Source::Key),
        None if context.digits_are_answers => KeyMeaning::Nothing,
        None => KeyMeaning::Shortcut,
    }
}
