//! The run beside the list on the page of the rulebook: its title, its stage, its captions and its buttons.

use recraft_checks::Property;
use recraft_explain::words::checks::title;
use recraft_explain::words::rulebook::{caveat, cost, demand};
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_lesson::BeatText;
use recraft_rules::book::{Harm, LineSet};
use recraft_scenario::rulebook::{LineRun, main_violation};
use recraft_session::input::Intent;
use recraft_session::{Beside, LessonCard, RulebookPage};
use yew::prelude::*;

use super::column::code_button;
use super::list::switch;
use super::page::opening;
use crate::features::lessons::card::way_back;
use crate::features::sharing::view::COPY_BLOCK;
use crate::msg::{Dialog, Msg, RulebookMsg};
use crate::page::Page;
use crate::page::library::scenario;
use crate::page::opening::FORWARD;
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::{Names, styled};
use crate::ui::press::{intend, press};
use crate::ui::rule_line::{numbered, numbers};

/// The id of the button that opens the editor.
pub(super) const EDIT: &str = "edit-line";

/// What the application draws for the run.
pub struct Parts<'a> {
    pub stage: Html,
    /// The editor, while it is open.
    pub editor: Option<Html>,
    pub card: Option<&'a LessonCard>,
    /// What is happening in a run without captions.
    pub now: &'a str,
}

pub fn run(shown: RulebookPage, parts: Parts<'_>, page: &Page) -> Element {
    let Parts { stage, editor, card, now } = parts;
    let is_editing = editor.is_some();
    let (head, below) = match (shown.run(), card) {
        (Some(run), Some(card)) => (head(shown, run, card, page), captions(shown, run, card, page)),
        _ => (plain_head(shown, page), without_captions(shown, now, page)),
    };
    section("rule-run")
        .id("rule-run")
        .label(t!("Example run"))
        .class_if("editing", is_editing)
        .child(
            page.activities
                .came_from()
                .map_or_else(|| to_list(&page.on), |kept| way_back(kept, &page.on).class("quiet to-story")),
        )
        .child(div("run-head").child(editor.unwrap_or_else(|| head.into())))
        .child(div("run-stage").child(stage))
        .child(below)
        .child(shown.run().and_then(|run| caveat(run.line)).map(|caveat| p("dim run-caveat").child(caveat)))
        .child(foot(shown, is_editing, &page.on))
}

/// Only a narrow page shows this button.
fn to_list(on: &Callback<Msg>) -> Element {
    button("button quiet to-list")
        .id("all-rules")
        .on_click(press(on, Msg::Rulebook(RulebookMsg::ToList)))
        .child(Icon::Backward.draw())
        .child(t!("All rules"))
}

fn plain_head(shown: RulebookPage, page: &Page) -> Element {
    let kicker = if shown.beside == Beside::Code {
        p("kicker bad").child(t!("With your code"))
    } else if shown.off.is_empty() {
        p("kicker good").child(t!("All lines are on"))
    } else {
        let count = shown.off.iter().count();
        p("kicker bad").child(tn!(
            count,
            "Without line {lines}",
            "Without lines {lines}",
            lines = numbers(shown.off)
        ))
    };
    let about = match shown.beside {
        _ if !shown.off.is_empty() => None,
        Beside::Cluster => Some(t!("They elect a leader, and serve a client.")),
        Beside::SplitAndMerge => Some(t!("Four nodes become two clusters, and then one again.")),
        Beside::Line(_) | Beside::Code => None,
    };
    fragment()
        .child(kicker)
        .child(el("h2").child(page.session.title().to_string()))
        .child(about.map(|about| p("dim").child(about)))
}

fn head(shown: RulebookPage, run: LineRun, card: &LessonCard, page: &Page) -> Element {
    let LineRun { line, is_on } = run;
    let number = line.number();
    let kicker = if is_on {
        p("kicker good").child(t!("The same run, with line {number} on", number))
    } else {
        p("kicker bad").child(t!("Without line {number}", number))
    };
    // A narrow page shows the line itself, because its list is covered.
    let toggle = switch(line, is_on, press(&page.on, opening(shown.switched(line, !is_on))));
    let row = el("label")
        .class("rule-row")
        .child(span("rule-text").id("run-line").child(numbered(line, !is_on)))
        .child(toggle.id("run-switch").attr("aria-labelledby", "run-line"));
    fragment()
        .child(div("rule-line own-line").class_if("off", !is_on).child(row))
        .child(kicker.id("run-kicker"))
        .child(el("h2").id("run-title").child(&card.lesson.title))
        .child(p("dim about").child(styled(&card.lesson.about, page.session.names())))
        .child(other_lines(shown, run, page))
}

/// Says which other lines are off, and whether this run could do without them.
fn other_lines(shown: RulebookPage, run: LineRun, page: &Page) -> Option<Element> {
    let on = &page.on;
    let others = shown.off.without(run.line);
    if others.is_empty() {
        return None;
    }
    let count = others.iter().count();
    let lines = numbers(others);
    let is_alone = page.session.rulebook().off.without(run.line).is_empty();
    let says = if is_alone {
        tn!(
            count,
            "You have also switched off line {lines}. That would change this example, so it plays with that line on.",
            "You have also switched off lines {lines}. That would change this example, so it plays with those lines on.",
            lines
        )
    } else {
        tn!(count, "Line {lines} is off in this run, too.", "Lines {lines} are off in this run, too.", lines)
    };
    let own = if run.is_on { LineSet::EMPTY } else { LineSet::from([run.line]) };
    let others_on = button("link")
        .id("others-on")
        .on_click(press(on, opening(RulebookPage { off: own, ..shown })))
        .child(tn!(count, "Switch it back on", "Switch them back on"));
    let search = button("link")
        .id("search-without")
        .on_click(press(on, Msg::Rulebook(RulebookMsg::Search)))
        .child(t!("Search for a failure"));
    let note = p("note").id("other-lines").child(says).child(signs().space).child(others_on);
    Some(note.child(is_alone.then(|| fragment().child(" · ").child(search))))
}

/// All captions are there from the beginning, so that neither the stage nor the buttons move from step to step.
fn captions(shown: RulebookPage, run: LineRun, card: &LessonCard, page: &Page) -> Element {
    let names = Names { session: &page.session, theme: page.device.palette(), on: &page.on };
    let beats = &card.lesson.script.beats;
    let last = beats.len().saturating_sub(1);
    let place = card.place.min(last);
    let step = |index: usize| {
        let BeatText::Caption { text, phrases, .. } = &beats[index].says else { return div("run-step") };
        div("run-step")
            .child(names.paragraph_with(text, phrases))
            .child((index == last).then(|| verdict(run, index == place, page)))
    };
    let says = div("run-says")
        .child(div("earlier").attr("inert", true).children((0..place).map(step)))
        .child(
            div("present")
                .id("lesson-says")
                .attr("aria-live", "polite")
                .attr("aria-atomic", "true")
                .child(step(place)),
        )
        .child(div("later").attr("inert", true).children((place + 1..beats.len()).map(step)));
    div("run-captions")
        .id("lesson")
        .class_if("between", card.is_between)
        .attr("data-place", card.place.to_string())
        .attr("data-beats", beats.len().to_string())
        .truth("data-left", card.left)
        .truth("data-moving", card.moving)
        .child(says)
        .child(ways(shown, run, card, &page.on))
}

/// What the checks say at the last caption. Before it, this is invisible, and only keeps its room.
fn verdict(run: LineRun, is_reached: bool, page: &Page) -> Element {
    let checks = page.session.world().checks();
    let expected = scenario(&run.name()).and_then(|entry| main_violation(entry.scenario()));
    let is_violated = |property: &Property| !is_reached || !checks.status(*property).violations.is_empty();
    let violated =
        expected.filter(is_violated).or(checks.first_violation().map(|violation| violation.property));
    let note = match (violated, run.line.harm().and_then(cost)) {
        (Some(property), _) => violation(property),
        (None, Some(cost)) if !run.is_on => p("note warn").child(cost),
        (None, _) if run.line.harm() == Some(Harm::Safety) => {
            p("note safe").child(t!("This time, every safety check holds."))
        }
        (None, _) => p("note safe").child(t!("This time, the cluster gets on with its work.")),
    };
    note.id("run-verdict")
}

fn violation(property: Property) -> Element {
    p("note bad")
        .child(el("strong").child(t!("Violated: {property}.", property = title(property))))
        .child(signs().space)
        .child(demand(property))
}

fn ways(shown: RulebookPage, run: LineRun, card: &LessonCard, on: &Callback<Msg>) -> Element {
    let count = card.lesson.script.beats.len();
    let number = (card.place + 1).min(count);
    let back = button("button")
        .id("lesson-back")
        .title(t!("Go back (B)"))
        .attr("disabled", card.place == 0)
        .on_click(intend(on, Intent::Back))
        .child(t!("Back"));
    let dots = span("run-dots")
        .role("img")
        .label(t!("{number} of {count}", number, count))
        .children((1..=count).map(|own| el("i").class_if("reached", own <= number)));
    let name = match shown.next().and_then(RulebookPage::run) {
        _ if card.moving && number < count => t!("Skip").to_owned(),
        _ if number < count => t!("Next").to_owned(),
        Some(next) if next.line == run.line => t!("Replay with line {number} on", number = run.line.number()),
        Some(next) => t!("Switch off line {number}", number = next.line.number()),
        None => t!("All rules").to_owned(),
    };
    let forward =
        button("button primary").id(FORWARD).once().on_click(intend(on, Intent::Forward)).child(name);
    div("run-ways").child(back).child(dots).child(forward)
}

/// What is happening in a run that has no captions, and the controls of its time.
fn without_captions(shown: RulebookPage, now: &str, page: &Page) -> Element {
    let on = &page.on;
    let (icon, name) = if page.is_running() { (Icon::Pause, t!("Pause")) } else { (Icon::Play, t!("Play")) };
    let play = button("button").id("play").on_click(intend(on, Intent::Play)).child(icon.draw()).child(name);
    let step = button("button").id("next-step").on_click(intend(on, Intent::NextStep)).child(t!("Next step"));
    let follows_only_code = shown.beside == Beside::Code && shown.off != page.session.rulebook().off;
    let note = follows_only_code
        .then(|| p("dim small").child(t!("This run follows only your code, not the switches.")));
    let violated = page.session.world().checks().first_violation().map(|first| violation(first.property));
    div("run-captions")
        .child(
            div("run-now")
                .id("now")
                .child(p("caption-text").child(now.to_owned()))
                .child(violated)
                .child(note),
        )
        .child(div("run-ways").child(play).child(step))
}

fn foot(shown: RulebookPage, is_editing: bool, on: &Callback<Msg>) -> Element {
    let quiet = |id: &'static str, name: &'static str, msg: Msg| {
        button("button quiet").id(id).on_click(press(on, msg)).child(name)
    };
    let mut row = div("run-foot");
    if let Some(run) = shown.run()
        && !is_editing
    {
        row = row.child(code_button(run.line, on).map(|code| code.class("quiet").id(EDIT)));
    }
    row = row.child(quiet("to-sandbox", t!("Open in Sandbox"), Msg::PlayInSandbox)).child(span("gap"));
    if shown.beside == Beside::Code {
        return row.child(quiet("copy-rules-link", t!("Share"), Msg::Open(Some(Dialog::Share))));
    }
    row.child(quiet("copy-rules-link", t!("Copy link"), Msg::Rulebook(RulebookMsg::CopyLink))).child(
        shown.run().map(|_| quiet("embed-line", t!("Embed"), Msg::OpenAt(Dialog::Share, COPY_BLOCK.into()))),
    )
}
