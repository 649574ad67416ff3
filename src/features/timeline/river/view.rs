//! Draws the river over the bands of the timeline.

use std::rc::Rc;

use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_words::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::session::{Action, LessonStep, Travel};
use crate::ui::element::{button, div, el, span};
use crate::ui::press::act;
use crate::ui::words::milliseconds;

use super::model::{Letter, River};

#[derive(PartialEq)]
pub struct RiverProps {
    pub river: Rc<Option<River>>,
    /// The length of the timeline.
    pub span_us: u64,
    pub theme: Theme,
    pub on: Callback<Msg>,
}

/// The names of the clusters, the starts of their epochs, and the letters of a figure. The pointer goes
/// through the names to the timeline below them. For the keyboard and screen readers, they are buttons.
pub fn river(props: &RiverProps) -> Html {
    let Some(river) = &*props.river else { return Html::default() };
    let percent = |us: u64| us as f64 * 100.0 / props.span_us as f64;
    let epochs = river.lives.iter().filter(|life| life.epoch > 0).map(|life| {
        let left = percent(life.born_us);
        let place = life.place.style();
        el("i").style(format!("left:{left:.2}%;{place}"))
    });
    let names = river.lives.iter().map(|life| {
        let (from_us, until_us) = life.name_us;
        let (left, width) = (percent(from_us), percent(until_us - from_us));
        button(if life.is_led { "led" } else { "pale" })
            .key(life.cluster.0)
            .style(format!("left:{left:.2}%;width:{width:.2}%;{}", life.place.style()))
            .label(life.says.clone())
            .attr("data-owner", life.cluster.to_string())
            .on_click(act(&props.on, Action::Travel(Travel::To(life.born_us))))
            .child(
                el("span")
                    .child(el("b").child(life.cluster.to_string()))
                    .child(el("small").child(format!(" · {}", life.keys))),
            )
    });
    div("river")
        .role("group")
        .label(t!("Owners of the keys"))
        .style(format!("--on-solid:{}", rgb(Ink::OnSolid, props.theme).hex()))
        .child(div("owners").child(span("epochs").children(epochs)).children(names))
        .child(div("letters").children(river.letters.iter().enumerate().map(|(place, letter)| {
            let says = t!("({letter}) at {at} ms", letter = letter.letter, at = milliseconds(letter.at_us));
            el("button")
                .key(letter.beat)
                .label(says.clone())
                .title(says)
                .style(format!("left:{}", beside(&percent, &river.letters, place)))
                .attr("aria-current", letter.is_shown.then_some("step"))
                .on_click(act(&props.on, Action::Lesson(LessonStep::To(letter.beat))))
                .child(letter.letter.to_string())
        })))
        .into()
}

/// The place of a letter: at its time, but beside the letters before it, and with room for those after it.
fn beside(percent: &dyn Fn(u64) -> f64, letters: &[Letter], place: usize) -> String {
    let pushed = letters[..=place].iter().enumerate().map(|(before, letter)| {
        format!("calc({:.2}% + {} * var(--letter))", percent(letter.at_us), place - before)
    });
    let pushed = pushed.collect::<Vec<_>>().join(",");
    format!("min(100% - {} * var(--letter),max({pushed}))", letters.len() - place)
}
