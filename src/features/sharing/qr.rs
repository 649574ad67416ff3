//! QR codes of links, and the dialog that shows this moment on the whole screen.

use qrcodegen::{QrCode, QrCodeEcc};
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::{Msg, SharingMsg};
use crate::page::Page;
use crate::page::public_url::others_can_open;
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::press::press;

use super::address::{OnStage, Purpose};
use super::view::{Form, Link};

/// The light margin that a QR code needs, in modules.
const MARGIN: i32 = 4;
/// The code of a longer link has more than 100 modules on each side.
const EASY_TO_SCAN: usize = 800;

/// The picture of a link.
///
/// # Errors
/// Says why there is none.
pub fn code(link: &Link) -> Result<Element, &'static str> {
    let too_long = t!("This link is too long for a QR code.");
    match link {
        Link::Coming => Err(t!("Creating the link…")),
        Link::TooLong => Err(too_long),
        Link::Made(link) if others_can_open(link) => QrCode::encode_binary(link.as_bytes(), QrCodeEcc::Low)
            .map(|code| picture(&code))
            .map_err(|_| too_long),
        Link::Made(_) | Link::Nowhere => Err(t!(
            "There is no QR code, because others cannot open the URL of this lab. Put the lab on a web server."
        )),
    }
}

pub fn whole_screen(form: &Form, page: &Page) -> Html {
    let address = OnStage::of(page).address(Purpose::Short);
    let link = form.link_to(&address);
    let is_dense = matches!(&link, Link::Made(link) if link.len() > EASY_TO_SCAN);
    let dense = t!("This code is dense. Phones at the back of the room may not read it.");
    let content = match code(&link) {
        Ok(code) => div("whole-qr").child(code).child(is_dense.then(|| or_file(dense, form, page))),
        Err(why) => div("whole-qr").child(or_file(why, form, page)),
    };
    content
        .child(address.omission.map(|note| div("or-file").child(p("").child(note))))
        .id("moment-code")
        .attr("data-link", if let Link::Made(link) = link { Some(link) } else { None })
        .into()
}

/// Says what is wrong with a code, and offers the file.
pub(super) fn or_file(why: &'static str, form: &Form, page: &Page) -> Element {
    let save = button("button").id("code-file").on_click(press(&page.on, Msg::Sharing(SharingMsg::File)));
    div("or-file")
        .child(p("").child(why).child(signs().space).child(t!("You can give your students a file instead.")))
        .child(OnStage::of(page).omission_of_file().map(|note| p("").child(note)))
        .child(save.child(t!("Save scenario")))
        .child(p("said").role("status").child(&form.said))
}

/// What a teacher must know after copying a link for students.
pub fn warning_for_copy(link: &str) -> Option<&'static str> {
    if others_can_open(link) {
        return None;
    }
    Some(t!("Copied. This link works only on your computer. For your students, put the lab on a web server."))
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
    use super::{others_can_open, warning_for_copy};

    #[test]
    fn only_an_address_on_a_web_server_has_a_qr_code() {
        for link in ["https://lab.example/?lesson=a", "http://192.0.2.7:8080/#scenario=localhost"] {
            assert!(others_can_open(link), "{link}");
            assert_eq!(warning_for_copy(link), None);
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
            assert!(warning_for_copy(link).is_some_and(|text| text.contains("only on your computer")));
        }
    }
}
