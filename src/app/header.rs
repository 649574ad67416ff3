//! The header: the name of the lab, the tabs, Search and Help. The Sandbox adds New run, Share and Details, and a lesson its heading.

use recraft_i18n::t;
use recraft_session::Preset;
use yew::prelude::*;

use super::tabs::{HeaderTab, tabs};
use crate::features::column::details_button;
use crate::features::help::help_button;
use crate::features::this_run::start::new_run_menu;
use crate::msg::{Dialog, Msg, Tab};
use crate::page::Page;
use crate::ui::dialog::close_button;
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::icon::{Icon, mark};
use crate::ui::press::{add_to_lecture_icon, icon_button, press};

#[derive(Clone, PartialEq)]
pub struct Props {
    pub preset: Preset,
    pub violations: usize,
    pub has_lost: bool,
    /// Whether the header has New run and Share.
    pub has_run_buttons: bool,
    /// Whether the column is kept open. `None` if the header has no button for it.
    pub is_kept_open: Option<bool>,
    pub tabs: &'static [HeaderTab],
    pub current: Option<HeaderTab>,
    /// Whether Share is an icon, as it is beside a lesson.
    pub has_share_icon: bool,
    /// Whether the link of a teacher has asked for the work on the stage.
    pub hands_in: bool,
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
    let has_verdict = (props.violations > 0 || props.has_lost) && !props.log && !props.is_harm_told;
    let run_buttons =
        || div("run-buttons").child(new_run_menu(props.preset, on)).child(share_button(on).class("quiet"));
    el("header")
        .class("header")
        .child(brand())
        .child(tabs(props.tabs, props.current, "", on))
        .child(props.heading.clone())
        .child(span("gap"))
        .child(has_verdict.then(|| verdict(props)))
        .child(props.collects.then(|| add_to_lecture_icon("header-add", on)))
        .child(props.hands_in.then(|| hand_in_button(on)))
        .child(search_and_help("", on).child(props.has_share_icon.then(|| share_icon(on))))
        .child(props.has_run_buttons.then(run_buttons))
        .child(props.is_kept_open.map(|is_kept_open| details_button(is_kept_open, on)))
        .into()
}

/// The header of Learn, Examples or Teach. `is_covered` says whether a dialog is in front of that page.
pub fn page_header(shown: Dialog, is_covered: bool, page: &Page) -> Element {
    let on = &page.on;
    let header = el("header").class("header");
    // The dialog has the button with this id.
    let close = if is_covered { span("close-room") } else { close_button(on) };
    if page.embedded.is_some() {
        return header.child(el("h2").child(shown.title())).child(span("gap")).child(close);
    }
    header
        .child(brand())
        .child(tabs(HeaderTab::ALL, HeaderTab::of_page(shown), "page-", on))
        .child(span("gap"))
        .child(search_and_help("page-", on).child(close))
}

fn brand() -> Element {
    el("h1").class("brand").child(mark()).child(span("brand-name").child("ReCraft Lab"))
}

/// Each id begins with `prefix`, as those of the tabs do.
fn search_and_help(prefix: &str, on: &Callback<Msg>) -> Element {
    let search =
        icon_button(Icon::Search, t!("Search"), t!("Search for any action, lesson or setting (Ctrl+K)"))
            .class("search-button")
            .id(format!("{prefix}search-button"))
            .on_click(press(on, Msg::Open(Some(Dialog::Search))));
    div("header-icons").child(search).child(help_button(prefix, on))
}

fn hand_in_button(on: &Callback<Msg>) -> Element {
    button("button")
        .id("header-hand-in")
        .title(t!("Get a code with your answers for your teacher"))
        .on_click(press(on, Msg::Open(Some(Dialog::HandIn))))
        .child(t!("Hand in…"))
}

fn share_icon(on: &Callback<Msg>) -> Element {
    icon_button(Icon::Share, t!("Share"), t!("Share this run as a link, picture, video or file"))
        .id("share-button")
        .on_click(press(on, Msg::Open(Some(Dialog::Share))))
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
