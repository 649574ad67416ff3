//! The header: the name of the lab and the three doors. The Sandbox adds New run, Share and Details.

use recraft_words::t;
use yew::prelude::*;

use crate::features::column::details_button;
use crate::features::this_run::start::new_run_menu;
use crate::msg::{Dialog, Msg, Tab};
use crate::session::Preset;
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::icon::{Icon, mark};
use crate::ui::press::{add_to_lecture_icon, press};

use super::doors::{Room, doors};

#[derive(Clone, PartialEq)]
pub struct Props {
    pub preset: Preset,
    pub violations: usize,
    pub has_lost: bool,
    /// Whether the header has New run and Share.
    pub has_run_buttons: bool,
    /// Whether the column is kept open. `None` if the header has no button for it.
    pub is_kept_open: Option<bool>,
    pub room: Room,
    /// Whether a log is on the stage in place of the run.
    pub log: bool,
    /// Whether a story, a lesson or a level is on the stage.
    pub story: bool,
    /// Whether the card says what has gone wrong, for a reader who does not know the words of the checks.
    pub is_harm_told: bool,
    /// Whether the user works on a lecture, and needs the button that adds a slide.
    pub collects: bool,
    /// The title and the progress of the caption below the stage.
    pub heading: Option<Html>,
    pub on: Callback<Msg>,
}

pub fn header(props: &Props) -> Html {
    let on = &props.on;
    let name = el("h1").class("brand").child(mark()).child(span("brand-name").child("ReCraft Lab"));
    let has_verdict = (props.violations > 0 || props.has_lost) && !props.log && !props.is_harm_told;
    let run_buttons =
        || div("run-buttons").child(new_run_menu(props.preset, on)).child(share_button(on).class("quiet"));
    el("header")
        .class("header")
        .child(name)
        .child(props.heading.clone())
        .child(span("gap"))
        .child(has_verdict.then(|| verdict(props)))
        .child(props.collects.then(|| add_to_lecture_icon("header-add", on)))
        .child(props.has_run_buttons.then(run_buttons))
        .child(props.is_kept_open.map(|is_kept_open| details_button(is_kept_open, on)))
        .child(doors(props.room, on))
        .into()
}

pub fn share_button(on: &Callback<Msg>) -> Element {
    button("button")
        .id("share-button")
        .title(t!("Share this run as a link, picture, video or file"))
        .on_click(press(on, Msg::Open(Some(Dialog::Share))))
        .child(t!("Share"))
}

/// The red button that leads to the checks.
fn verdict(props: &Props) -> Element {
    let mut verdict =
        button("verdict violated").id("verdict").on_click(press(&props.on, Msg::Show(Tab::Checks)));
    let words = match props.violations {
        0 => {
            verdict = verdict.title(t!(
                "Committed entries are on no disk any more. The checks report a violation as soon as a node acts without them."
            ));
            t!("Entries lost").to_owned()
        }
        _ if props.story => t!("Which rule broke?").to_owned(),
        count => t!("Violations: {count}", count),
    };
    verdict.child(Icon::Alarm.draw()).child(el("span").child(words))
}
