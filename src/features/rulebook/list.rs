//! The lines of the rulebook, with their switches and their lights.

use recraft_explain::words::rulebook::{caveat, group_title, part_name, result};
use recraft_i18n::{NodeNames, t, tn};
use recraft_rules::book::{self, Group, Line, LineSet, Part};
use yew::prelude::*;

use crate::msg::{Msg, RulebookMsg};
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;
use crate::ui::rule_line::numbered;

use super::LiveLines;

pub fn switch_id(line: Line) -> String {
    format!("line-{}", line.name())
}

/// The id of the words of a line. In the side column, they are a button.
pub fn text_id(line: Line) -> String {
    format!("line-{}-text", line.name())
}

pub fn row_id(line: Line) -> String {
    format!("row-{}", line.name())
}

pub(super) fn part_id(part: Part) -> String {
    format!("part-{}", part as usize + 1)
}

/// The list, and what differs between the page and the side column.
pub struct List<'a> {
    pub live: &'a LiveLines,
    pub unfolded: LineSet,
    /// The line that the reader is looking at.
    pub current: Option<Line>,
    /// Whether the words of a line unfold it. Otherwise they belong to its switch.
    pub text_unfolds: bool,
    /// What a press on a switch sends. The second argument says whether it switches the line on.
    pub on_switch: &'a dyn Fn(Line, bool) -> Callback<MouseEvent>,
    /// What an unfolded line shows below its explanation.
    pub more: &'a dyn Fn(Line) -> Html,
    pub names: &'a NodeNames,
    pub on: &'a Callback<Msg>,
}

impl List<'_> {
    pub fn group(&self, group: Group) -> Element {
        let rows = el("ol").children(group.lines().map(|line| self.row(line)));
        section("rule-group").key(group as usize).child(group_heading(group)).child(rows)
    }

    fn row(&self, line: Line) -> Element {
        let book = self.live.book;
        let light = self.live.lights.iter().find(|(lit, _)| *lit == line);
        let is_unfolded = self.unfolded.contains(line);
        let is_edited = book.edited.contains(line);
        let light_name = light.map(|(_, node)| self.names.of(*node).to_string());
        let mut words =
            if self.text_unfolds { self.unfolding(button("rule-text"), line) } else { span("rule-text") };
        words = words.id(text_id(line)).child(numbered(line, book.off.contains(line)));
        let control = if is_edited {
            Some(self.edited(line))
        } else if line.has_switch() {
            let is_on = !book.off.contains(line);
            Some(
                switch(line, is_on, (self.on_switch)(line, !is_on))
                    .id(switch_id(line))
                    .attr("aria-labelledby", text_id(line)),
            )
        } else if self.text_unfolds {
            None
        } else {
            Some(self.why_no_switch(line))
        };
        let row = el(if self.text_unfolds { "div" } else { "label" })
            .class("rule-row")
            .child(span("rule-light").attr("aria-hidden", "true").child(light_name))
            .child(words)
            .child(control);
        el("li")
            .class("rule-line")
            .id(row_id(line))
            .class_if("off", book.off.contains(line))
            .class_if("lit", light.is_some())
            .class_if("current", self.current == Some(line))
            .child(row)
            .child(
                is_unfolded
                    .then(|| div("rule-more").child(explanation(line, is_edited)).child((self.more)(line))),
            )
    }

    fn unfolding(&self, made: Element, line: Line) -> Element {
        made.truth("aria-expanded", self.unfolded.contains(line))
            .on_click(press(self.on, Msg::Rulebook(RulebookMsg::Unfold(line))))
    }

    fn why_no_switch(&self, line: Line) -> Element {
        let label = t!("Why does line {number} have no switch?", number = line.number());
        let why = button("rule-why").id(format!("why-{}", line.name())).title(label.clone()).label(label);
        self.unfolding(why, line).child(Icon::Help.draw())
    }

    fn edited(&self, line: Line) -> Element {
        button("rule-edited")
            .id(switch_id(line))
            .title(t!("Your own code decides instead of this line"))
            .attr("aria-describedby", text_id(line))
            .on_click(press(self.on, Msg::Rulebook(RulebookMsg::Edit(line))))
            .child(t!(in "line": "edited"))
    }
}

pub(super) fn switch(line: Line, is_on: bool, on_click: Callback<MouseEvent>) -> Element {
    let title = if is_on {
        t!("Switch off line {number}", number = line.number())
    } else {
        t!("Switch on line {number}", number = line.number())
    };
    button("rule-switch").role("switch").truth("aria-checked", is_on).title(title).on_click(on_click)
}

pub(super) fn group_heading(group: Group) -> Element {
    let (title, gloss) = group_title(group);
    el("h3").child(title).child(gloss.map(|gloss| fragment().child(" ").child(span("dim").child(gloss))))
}

fn explanation(line: Line, is_edited: bool) -> Element {
    fragment()
        .child(is_edited.then(|| p("").child(t!("Your own code decides instead of this line."))))
        .child(result(line).map(|result| p("").child(result)))
        .child(caveat(line).map(|caveat| p("dim").child(caveat)))
}

/// The buttons Raft, ReCraft and More. Each counts its lines that do not apply.
pub(super) fn parts(shown: Part, book: book::Rulebook, on: &Callback<Msg>) -> Element {
    let one = |part: Part| {
        let count_of = |lines: LineSet| lines.iter().filter(|line| line.group().part() == part).count();
        let count = count_of(book.off);
        let note = if count > 0 {
            Some(tn!(count, "{count} off", "{count} off"))
        } else if count_of(book.edited) > 0 {
            Some(t!(in "line": "edited").to_owned())
        } else {
            None
        };
        button("rule-part")
            .id(part_id(part))
            .truth("aria-pressed", part == shown)
            .on_click(press(on, Msg::Rulebook(RulebookMsg::Part(part))))
            .child(part_name(part))
            .child(note.map(|note| fragment().child(" ").child(span("bad").child(note))))
    };
    div("rule-parts").role("group").label(t!("Parts of the rulebook")).children(Part::ALL.map(one))
}
