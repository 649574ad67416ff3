//! What the page of the rulebook prints: the lines of Raft and ReCraft on one sheet, each with what goes wrong without it.

use recraft_explain::words::rulebook::{part_name, result};
use recraft_i18n::t;
use recraft_rules::book::{Group, Line, Part};
use yew::prelude::*;

use crate::page::public_url::others_can_open;
use crate::ui::element::{Element, div, el, p, section};
use crate::ui::rule_line::numbered;

use super::list::group_heading;

/// `address` is the URL of the lab.
pub(super) fn handout(address: &String) -> Html {
    let column = |part: Part| {
        div("rule-column").child(el("h3").child(part_name(part))).children(part.groups().map(group))
    };
    let lead = if others_can_open(address) {
        t!("Switch off the underlined words at {url}", url = format!("{address}?rules"))
    } else {
        t!("In ReCraft Lab, you can switch off the underlined words.").to_owned()
    };
    let source = p("dim").child(t!(
        "ReCraft Lab. After Ongaro and Ousterhout (2014), Figure 2, and Xiong et al. (2025). “Our choice” marks the lab’s own choices."
    ));
    div("handout")
        .child(
            div("rulebook-head")
                .child(el("h2").child(t!("The rules of Raft and ReCraft")))
                .child(p("dim").child(lead)),
        )
        .child(div("rule-columns").child(column(Part::Raft)).child(column(Part::Recraft).child(source)))
        .into()
}

fn group(group: Group) -> Element {
    section("rule-group")
        .class_if("of-recraft", group.part() == Part::Recraft)
        .child(group_heading(group))
        .child(el("ol").children(group.lines().map(row)))
}

fn row(line: Line) -> Element {
    let without = if line.has_switch() { result(line) } else { None };
    el("li")
        .class("rule-line")
        .child(div("rule-text").child(numbered(line, false)))
        .child(without.map(|result| p("dim").child(result)))
}
