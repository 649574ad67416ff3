//! A worksheet of this moment: the logs, empty rows for afterwards, and a QR code of the solution.

use recraft_history::lesson::Says;
use recraft_scene::board::worksheet as pictures;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;
use recraft_scene::view::View;
use recraft_words::t;
use yew::prelude::*;

use crate::browser;
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p};

use super::qr;
use super::view::Form;

/// The width of the pictures, and the height of a row and of what is above the rows, in pixels. With seven rows, both
/// pictures fit on one page.
const WIDTH: f32 = 860.0;
const ROW: f32 = 46.0;
const HEAD: f32 = 100.0;

pub fn worksheet(form: &Form, page: &Page) -> Html {
    let (session, world) = (&page.session, page.session.world());
    let height = (HEAD + ROW * world.servers().count() as f32).min(WIDTH);
    let (asks, selection) = (page.activity().hides_the_answer(session), None);
    let view = View { theme: Theme::LightContrast, asks, selection, ..View::sized(WIDTH, height) };
    let [now, afterwards] = pictures(world, &view);
    let card = session.lesson();
    let (task, choices) = match card.as_ref().and_then(|card| card.says()) {
        Some(Says::Question { text, choices, .. }) => (text.as_str(), &choices[..]),
        _ => (t!("What happens next? Write the terms of the entries into the empty rows."), &[][..]),
    };
    let solution = match qr::code(&qr::address_of_moment(page, &form.link, true)) {
        Ok(code) => el("figure").child(code).child(el("figcaption").child(t!("Solution"))),
        Err(why) => qr::or_file(why, form, &page.on),
    };
    let print = button("button primary").id("print-worksheet").on_click(|_: MouseEvent| browser::print());
    div("worksheet")
        .id("worksheet")
        .child(print.child(t!("Print")))
        .child(
            div("head")
                .child(
                    div("")
                        .child(el("h3").child(session.title().to_string()))
                        .child(p("name").child(t!("Name:")))
                        .child(p("").child(task.to_owned()))
                        .child(el("ul").children(choices.iter().map(|choice| el("li").child(choice)))),
                )
                .child(solution),
        )
        .child(figure(t!("Now"), &now))
        .child(figure(t!("Afterwards"), &afterwards))
        .into()
}

/// As an image, the picture cannot bring anything but pixels into the page.
fn figure(title: &'static str, scene: &Scene) -> Element {
    let address = format!("data:image/svg+xml,{}", svg(scene).replace('%', "%25").replace('#', "%23"));
    el("figure")
        .child(el("figcaption").child(title))
        .child(el("img").attr("src", address).attr("alt", t!("The logs as rows")))
}
