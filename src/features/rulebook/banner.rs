//! The line above the stage that names what the nodes do differently from the papers. So the user does not think that the real
//! protocol behaves like this.

use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::rules::Rule;
use recraft_rules::book::Line;
use recraft_telling::lines::made_mistakes;
use recraft_telling::words::rulebook::short_name;
use recraft_telling::words::settings::mistakes_words;
use recraft_words::punctuation::signs;
use recraft_words::t;

use crate::features::settings::view::mistake_id;
use crate::msg::{Dialog, Msg, RulebookMsg, RulesMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el};
use crate::ui::press::press;

pub fn banner(page: &Page) -> Option<Element> {
    let session = &page.session;
    let world = session.world();
    let mistakes = made_mistakes(world);
    let mut words: Vec<String> = Vec::new();
    let mut title = t!("Deliberate mistakes: ");
    if let Some(code) = world.changed_rules() {
        let own: Vec<&str> = code.own_rules().map(Rule::name).collect();
        words.extend(code.rulebook().off.iter().map(|line| short_name(line).to_owned()));
        title = t!("Rules off: ");
        if !own.is_empty() {
            title = t!("Changed rules: ");
            words.insert(0, own.join(signs().list));
        }
    }
    // Lessons and figures set equal timers for their own purposes, and say so themselves.
    if page.is_sandbox() && page.embedded.is_none() {
        for line in [Line::RandomTimeout, Line::Heartbeats] {
            if session.rulebook().off.contains(line) {
                title = if words.is_empty() { t!("Rules off: ") } else { title };
                words.push(short_name(line).to_owned());
            }
        }
    }
    if mistakes != Mistakes::NONE {
        let secret = t!("find out which rule is broken");
        words.push(if session.is_puzzle() { secret.to_owned() } else { mistakes_words(mistakes) });
    }
    if words.is_empty() {
        return None;
    }
    let says = el("p")
        .child(el("strong").child(title))
        .child(words.join(signs().semicolon))
        .child(signs().full_stop);
    Some(
        div("mistaken")
            .id("mistaken")
            .role("region")
            .label(title)
            .child(says)
            .child(way_to_rules(mistakes, page)),
    )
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
