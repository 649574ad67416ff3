//! The line above the stage that names what the nodes do differently from the papers. So the user does not think that the real
//! protocol behaves like this.

use recraft_explain::lines::made_mistakes;
use recraft_explain::words::rulebook::short_name;
use recraft_explain::words::settings::{missing_rule, mistakes_words};
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::rules::Rule;
use recraft_rules::book::{Line, LineSet};

use crate::features::settings::view::mistake_id;
use crate::msg::{Dialog, Msg, RulebookMsg, RulesMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el};
use crate::ui::press::press;

pub fn banner(page: &Page) -> Option<Element> {
    let session = &page.session;
    let mistakes = made_mistakes(session.world());
    let (title, words) = names(mistakes, page)?;
    let says = el("p").child(el("strong").child(title)).child(words).child(signs().full_stop);
    Some(
        div("mistaken")
            .id("mistaken")
            .role("region")
            .label(title)
            .child(says)
            .child(way_to_rules(mistakes, page)),
    )
}

/// The title of the banner, and what follows it. `None` if the nodes follow the papers.
fn names(mistakes: Mistakes, page: &Page) -> Option<(&'static str, String)> {
    let session = &page.session;
    let mut functions = Vec::new();
    let mut lines = LineSet::EMPTY;
    if let Some(code) = session.world().changed_rules() {
        // The name of a line would tell the reader what their function lacks.
        if session.asked_rule().is_some() || session.is_puzzle() {
            functions.extend(code.rules().map(Rule::name));
        } else {
            functions.extend(code.own_rules().map(Rule::name));
            lines = code.rulebook().off;
        }
    }
    // Lessons and figures set equal timers for their own purposes, and say so themselves.
    if page.is_sandbox() && page.embedded.is_none() {
        let off = session.rulebook().off;
        lines = lines.union(
            [Line::RandomTimeout, Line::Heartbeats].into_iter().filter(|&line| off.contains(line)).collect(),
        );
    }
    let mut words: Vec<String> = lines.iter().map(|line| short_name(line).to_owned()).collect();
    if session.is_puzzle() && !mistakes.is_empty() {
        words.push(t!("find out which rule is broken").to_owned());
    } else if !lines.is_empty() {
        words.extend(mistakes.iter_all().map(|mistake| missing_rule(mistake).to_owned()));
    } else if !mistakes.is_empty() {
        words.push(mistakes_words(mistakes));
    }
    let title = if !functions.is_empty() {
        words.insert(0, functions.join(signs().list));
        t!("Changed rules: ")
    } else if !lines.is_empty() {
        t!("Rules off: ")
    } else if !mistakes.is_empty() {
        t!("Deliberate mistakes: ")
    } else {
        return None;
    };
    Some((title, words.join(signs().semicolon)))
}

/// An embedded lab has no rulebook, but a dialog with the mistakes.
fn way_to_rules(mistakes: Mistakes, page: &Page) -> Option<Element> {
    let session = &page.session;
    let way = |name: &'static str, msg| {
        button("link").id("see-mistaken").on_click(press(&page.on, msg)).child(name)
    };
    if session.is_puzzle() {
        return None;
    }
    if page.embedded.is_some() {
        let first = mistakes.iter().next()?;
        let opens = match session.why_lines_are_locked() {
            Some(why) => Msg::Complain(why),
            None => Msg::OpenAt(Dialog::Mistakes, mistake_id(first)),
        };
        return Some(way(t!("Break a rule…"), opens));
    }
    if let Some(task) = page.task_behind_counterexample() {
        return Some(way(t!("Back to the task"), Msg::GoBack(task)));
    }
    if let Some(rule) = session.asked_rule() {
        return Some(way(t!("See the rule"), Msg::Rules(RulesMsg::Open(rule))));
    }
    if session.why_lines_are_hidden().is_some() {
        return None;
    }
    let book = session.rulebook();
    let first: Line = book.edited.iter().chain(book.off.iter()).next()?;
    Some(way(t!("See the rule"), Msg::Rulebook(RulebookMsg::See(first, None))))
}
