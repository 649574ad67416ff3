//! The link with which a teacher gives out the task, the lesson or the quiz on the stage, and its QR code for the lecture room.

use qrcodegen::{QrCode, QrCodeEcc};
use recraft_words::t;
use yew::prelude::*;

use crate::activity::Handout;
use crate::browser::{self, Home};
use crate::msg::{Dialog, Msg, SharingMsg};
use crate::page::Page;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{self, Element, button, component, div, el, p};
use crate::ui::press::press;

use super::model::NewLink;

/// The light margin that a QR code needs, in modules.
const MARGIN: i32 = 4;

/// Makes the link, if there is something for students on the stage. `number` is that of the link to the run.
pub(super) fn make_link(page: &Page, number: u32) {
    let (on, address, query) = (page.on.clone(), browser::address(), browser::query());
    let asks = query.split('&').find(|option| option.starts_with("ask="));
    let made = move |link| on.emit(Msg::Sharing(SharingMsg::ForStudents(number, link)));
    match page.activity().handout(&page.session) {
        Some(Handout::Option(option)) => {
            made(format!("{address}?{option}{}", asks.map(|asks| format!("&{asks}")).unwrap_or_default()));
        }
        Some(Handout::Scenario(text)) => {
            let address = address + &asks.map(|asks| format!("?{asks}")).unwrap_or_default();
            NewLink::scenario(text).pack(move |link| made(format!("{address}#{link}")));
        }
        None => {}
    }
}

pub(super) fn section(link: &AttrValue, on: &Callback<Msg>) -> Element {
    let copied = copy_field::Props {
        id: "students-link",
        label: t!("The link for your students"),
        text: link.clone(),
        verb: t!("Copy link"),
        is_primary: false,
        next: None,
    };
    let code = if !others_can_open(link) {
        p("note").child(t!(
            "There is no QR code, because others cannot open the address of this lab. Put the lab on a web server."
        ))
    } else if let Ok(code) = QrCode::encode_binary(link.as_bytes(), QrCodeEcc::Low) {
        el("details").child(el("summary").id("show-qr").child(t!("Show a QR code"))).child(picture(&code))
    } else {
        p("note").child(t!("This link is too long for a QR code. Send the link instead."))
    };
    element::section("wide")
        .id("for-students")
        .child(el("h3").child(t!("For your students")))
        .child(p("dim").child(t!("With this link, each student begins at the start.")))
        .child((browser::home() != Home::Package).then(|| component::<CopyField>(copied)))
        .child(code)
        .child(
            div("row").child(
                button("button")
                    .id("share-marks")
                    .on_click(press(on, Msg::Open(Some(Dialog::Marks))))
                    .child(t!("Mark hand-ins…")),
            ),
        )
}

/// Whether the address leads to the same page on the phone of a student.
fn others_can_open(link: &str) -> bool {
    let host = link.strip_prefix("https://").or(link.strip_prefix("http://"));
    host.and_then(|rest| rest.split(['/', ':']).next()).is_some_and(|host| {
        !(matches!(host, "localhost" | "0.0.0.0" | "[")
            || host.starts_with("127.")
            || host.ends_with(".localhost"))
    })
}

fn picture(code: &QrCode) -> Element {
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|&x| code.get_module(x, y)) {
            path += &format!("M{},{}h1v1h-1z", x + MARGIN, y + MARGIN);
        }
    }
    let side = code.size() + 2 * MARGIN;
    el("svg")
        .class("qr")
        .role("img")
        .label(t!("The QR code of the link"))
        .attr("viewBox", format!("0 0 {side} {side}"))
        .attr("shape-rendering", "crispEdges")
        .child(el("path").attr("d", path))
}

#[cfg(test)]
mod tests {
    use super::others_can_open;

    #[test]
    fn only_an_address_on_a_web_server_has_a_qr_code() {
        for link in ["https://lab.example/?lesson=a", "http://192.0.2.7:8080/#scenario=localhost"] {
            assert!(others_can_open(link), "{link}");
        }
        for link in [
            "http://localhost:8080/",
            "http://127.0.0.1/",
            "http://[::1]:80/",
            "http://lab.localhost/",
            "file:///lab.html",
            "blob:https://lab.example/1",
        ] {
            assert!(!others_can_open(link), "{link}");
        }
    }
}
