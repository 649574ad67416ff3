//! Draws the page Teach, with its three columns: in class, homework, and the teacher's own material.

use recraft_i18n::t;
use recraft_scenario::library::Entry;
use yew::prelude::*;

use crate::features::lecture::list::Lecture;
use crate::features::lessons::map::until_loaded;
use crate::features::sharing::view::FIGURE;
use crate::msg::{Dialog, LectureMsg, Msg, PresentationMsg, StartLogsMsg};
use crate::page::Page;
use crate::page::library::{Loading, scenario};
use crate::ui::dialog::page_title;
use crate::ui::element::{Element, button, div, el, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{press, press_all};
use crate::ui::thumbnail::{Thumbnail, picture_card};

use super::{Teachers, homework};

/// Each ready lecture, with the scene and the step that its thumbnail shows.
const THUMBNAILS: [(&str, &str, usize); 2] = [("raft", "hall-election", 5), ("recraft", "hall-split", 10)];

pub fn teach(state: &Teachers, page: &Page) -> Html {
    let title = page_title(t!("Teach"), t!("Students need only a link. Nothing is uploaded."));
    let head = div("page-head").child(title);
    if page.library.loading() != Loading::Done {
        return div("teach").child(head).child(until_loaded(page)).into();
    }
    div("teach")
        .id("teachers")
        .child(head)
        .child(column(t!("In class")).child(ready_lectures(page)).children(in_class(page)))
        .child(homework_and_exams(state, page))
        .child(column(t!("Your own material")).children(own_material(page)))
        .into()
}

fn column(title: &'static str) -> Element {
    section("").child(el("h3").child(title))
}

fn ready_lectures(page: &Page) -> Element {
    let cards = page.library.lectures().iter().filter_map(|lecture| lecture_card(lecture, page));
    el("ul").class("picture-cards").children(cards)
}

fn lecture_card(lecture: &Entry, page: &Page) -> Option<Element> {
    let name = lecture.name();
    let (_, scene, step) = THUMBNAILS.into_iter().find(|(own, ..)| *own == name)?;
    let thumbnail = Thumbnail { scenario: scenario(scene)?, step, theme: page.device.palette(), nth: 0 };
    let title = Lecture::read(lecture.source()).unwrap_or_default().title().to_owned();
    let messages =
        vec![Msg::Lecture(LectureMsg::OpenReady(name.into())), Msg::Presentation(PresentationMsg::At(0))];
    let card = picture_card(thumbnail, title, t!("Start this lecture").into());
    Some(el("li").child(card.id(format!("present-{name}")).on_click(press_all(&page.on, messages))))
}

fn in_class(page: &Page) -> Vec<Element> {
    let on = &page.on;
    let about = t!("Collect slides, and present them with one key");
    let mut tools = vec![
        tool(Icon::Legend, t!("Your lectures"), about)
            .id("open-lectures")
            .on_click(opens(Dialog::Lecture, on)),
    ];
    let leaves = |msg| press(on, Msg::Choose(Box::new(msg)));
    if has_run_to_show(page) {
        let present = tool(Icon::Whole, t!("Present your run"), t!("A large picture for the projector"));
        tools.push(present.id("present-run").on_click(leaves(Msg::Present(true))));
    }
    if page.has_run() {
        let logs = tool(Icon::Rows, t!("Start from logs"), t!("Simulate the logs on your slide"));
        tools.push(logs.id("open-start-logs").on_click(leaves(Msg::StartLogs(StartLogsMsg::Open))));
    }
    tools
}

fn homework_and_exams(state: &Teachers, page: &Page) -> Element {
    let on = &page.on;
    let words = tool_words(t!("Print an exam"), t!("Variants of the quiz, with an answer key"));
    let summary = el("summary").class("entry tool").id("open-exam").child(Icon::Print.draw()).child(words);
    let marks =
        tool(Icon::Check, t!("Mark hand-ins"), t!("Fill in your class list, and see common mistakes"));
    column(t!("Homework and exams"))
        .child(homework::work(state, &page.library, on))
        .child(el("details").class("exam").child(summary).child(homework::exam(state, &page.library, on)))
        .child(marks.id("teachers-marks").on_click(opens(Dialog::Marks, on)))
}

fn own_material(page: &Page) -> Vec<Element> {
    let on = &page.on;
    let write = tool(Icon::Pen, t!("Write a lesson"), t!("Your own run, captions and questions"));
    let mut tools = vec![write.id("write-lesson").on_click(opens(Dialog::Writing, on))];
    let figure = |purpose| tool(Icon::Source, t!("Put a figure on your site"), purpose).id("open-figure");
    if has_run_to_show(page) {
        let worksheet = tool(Icon::Print, t!("Print a worksheet"), t!("Your run as an exercise on paper"));
        tools.push(worksheet.id("open-worksheet").on_click(opens(Dialog::Worksheet, on)));
        let share = press(on, Msg::OpenAt(Dialog::Share, FIGURE.into()));
        tools.push(figure(t!("A live figure, a picture or a film of your run")).on_click(share));
    } else {
        tools.push(figure(t!("Choose an example, and press Embed")).on_click(opens(Dialog::Examples, on)));
    }
    tools
}

/// A log is no run, and that of the first screen is not the teacher's.
const fn has_run_to_show(page: &Page) -> bool {
    page.has_run() && !page.is_first_screen()
}

fn opens(dialog: Dialog, on: &Callback<Msg>) -> Callback<MouseEvent> {
    press(on, Msg::Open(Some(dialog)))
}

fn tool(icon: Icon, title: &'static str, purpose: &'static str) -> Element {
    button("entry tool").child(icon.draw()).child(tool_words(title, purpose))
}

fn tool_words(title: &'static str, purpose: &'static str) -> Element {
    span("word").child(title).child(el("small").child(purpose))
}
