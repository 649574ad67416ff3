//! The letters of a figure from a paper. Each stands at the moment of its caption, and leads there.

use recraft_i18n::t;
use recraft_lesson::BeatText;
use recraft_scene::lanes::Picture;
use recraft_session::{Action, LessonStep, Session};
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{Element, div, el};
use crate::ui::press::act;
use crate::ui::words::milliseconds;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Letter {
    pub letter: char,
    pub at_us: u64,
    /// The number of its beat.
    pub beat: usize,
    /// Whether the run is at this caption, or between it and the next letter.
    pub is_shown: bool,
}

/// The captions of the scenario that start with "(a)", "(b)" and so on.
pub fn letters(session: &Session) -> Vec<Letter> {
    let Some(card) = session.lesson() else { return Vec::new() };
    if card.left {
        return Vec::new();
    }
    let letter = |text: &str| {
        let mut characters = text.chars();
        let found = (characters.next(), characters.next(), characters.next());
        if let (Some('('), Some(letter @ 'a'..='z'), Some(')')) = found { Some(letter) } else { None }
    };
    let lettered = card.lesson.script.beats.iter().enumerate().filter_map(|(beat, told)| match &told.says {
        BeatText::Caption { text, .. } => {
            Some(Letter { letter: letter(text)?, at_us: told.at.at_us, beat, is_shown: false })
        }
        _ => None,
    });
    let mut letters: Vec<Letter> = lettered.collect();
    if let Some(shown) = letters.iter_mut().rfind(|letter| letter.beat <= card.place) {
        shown.is_shown = true;
    }
    letters.retain(|letter| session.hidden_from_us().is_none_or(|hidden_us| letter.at_us < hidden_us));
    letters
}

pub(super) fn buttons(letters: &[Letter], picture: &Picture, on: &Callback<Msg>) -> Element {
    let percent = |us: u64| f64::from(100.0 * picture.axis.x(us) / picture.width).max(0.0);
    div("letters").children(letters.iter().enumerate().map(|(index, letter)| {
        let says = t!("({letter}) at {at} ms", letter = letter.letter, at = milliseconds(letter.at_us));
        el("button")
            .key(letter.beat)
            .label(says.clone())
            .title(says)
            .style(format!("left:{}", beside(&percent, letters, index)))
            .attr("aria-current", if letter.is_shown { Some("step") } else { None })
            .on_click(act(on, Action::Lesson(LessonStep::To(letter.beat))))
            .child(letter.letter.to_string())
    }))
}

/// The place of a letter: at its time, but beside the letters before it, and with room for those after it.
fn beside(percent: &dyn Fn(u64) -> f64, letters: &[Letter], place: usize) -> String {
    let pushed = letters[..=place].iter().enumerate().map(|(before, letter)| {
        format!("calc({:.2}% + {} * var(--letter))", percent(letter.at_us), place - before)
    });
    let pushed = pushed.collect::<Vec<_>>().join(",");
    format!("min(100% - {} * var(--letter),max({pushed}))", letters.len() - place)
}
