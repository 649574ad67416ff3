//! The search for runs: "Find me a run in which …".

use std::rc::Rc;

use recraft_checks::Property;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_rules::book::{Line, LineSet, Rulebook};
use recraft_search::exhaustive::recraft::worlds;
use recraft_search::explore::goals::Situation;
use recraft_search::explore::hunt::{Faults, Goal};
use recraft_search::form::{EFFORTS, Form};
use yew::prelude::*;

use crate::msg::{ExplorerMsg, Msg};
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::menu::menu;
use crate::ui::press::press;
use crate::ui::rule_line::numbers;
use crate::ui::words::milliseconds;

use super::goals::goal;
use super::model::{FindCard, Search, effort_title};

#[derive(PartialEq)]
pub struct Props {
    pub explorer: Rc<Search>,
    pub book: Rulebook,
    /// The lines that the code of the run switches off or replaces.
    pub code_lines: LineSet,
    pub on: Callback<Msg>,
}

pub fn explore(props: &Props) -> Html {
    let explorer = &props.explorer;
    let busy = explorer.is_under_way();
    div("explore")
        // The result comes first, because the panel can be low.
        .child(explorer.find.as_ref().map(|card| find(card, &props.on)))
        .child(
            el("fieldset")
                .class("ask")
                .attr("disabled", busy)
                .child(what(explorer.form, &props.on))
                .child(how(explorer.form, &props.on))
                .child(with(explorer.form, props)),
        )
        .child(
            div("row")
                .child(if busy {
                    button("button")
                        .id("stop-search")
                        .on_click(press(&props.on, Msg::Explorer(ExplorerMsg::Stop)))
                        .child(t!("Stop"))
                } else {
                    button("button primary")
                        .id("search")
                        .on_click(press(&props.on, Msg::Explorer(ExplorerMsg::Start)))
                        .child(t!("Search"))
                })
                .child(p("grow").id("search-state").role("status").child(if explorer.words.is_empty() {
                    t!("The search runs in the background. You can stop it at any time.").to_owned()
                } else {
                    explorer.words.clone()
                })),
        )
        .into()
}

/// The message that changes the settings of the search.
const fn set(form: Form) -> Msg {
    Msg::Explorer(ExplorerMsg::Form(form))
}

fn field(name: &'static str, menu: Element) -> Element {
    el("label").class("field").child(el("span").child(name)).child(menu)
}

fn what(form: Form, on: &Callback<Msg>) -> Element {
    let choice = |other: Goal| (goal(other), other == form.goal, set(Form { goal: other, ..form }));
    let failures = [Goal::AnythingWrong].into_iter().chain(Property::ALL.map(Goal::Violation));
    let groups = vec![
        (t!("Failures"), failures.map(choice).collect()),
        (t!("Interesting, but no failure"), Situation::ALL.map(Goal::Situation).map(choice).into()),
    ];
    field(t!("Find a run in which"), menu("goal", on, groups))
}

fn how(form: Form, on: &Callback<Msg>) -> Element {
    let world = form.small_world();
    let random = (t!("random runs").into(), world.is_none(), set(Form { world: None, ..form }));
    let mut methods = vec![("", vec![random])];
    if !matches!(form.goal, Goal::Situation(_)) {
        let choice = |((name, _), nth): (&worlds::Named, u32)| {
            let other = Some(nth);
            (recraft_explain::words::worlds::title(name), other == world, set(Form { world: other, ..form }))
        };
        let small_worlds = worlds::NAMED.iter().zip(0..).map(choice).collect();
        methods.push((t!("All possible orders of events in a small setup"), small_worlds));
    }
    let efforts = EFFORTS.iter().enumerate().map(|(effort, (_, states))| {
        let words =
            if world.is_some() { t!("{states} states", states) } else { effort_title(effort).to_owned() };
        (words, effort == form.effort, set(Form { effort, ..form }))
    });
    div("pair")
        .child(field(t!("By checking"), menu("method", on, methods)))
        .child(field(t!("At most"), menu("effort", on, vec![("", efforts.collect())])))
}

fn with(form: Form, props: &Props) -> Html {
    let on = &props.on;
    let check = |id: &'static str, words: &'static str, is_on: bool, turned: Form| {
        let onchange = on.reform(move |_: Event| set(turned));
        checkbox(id, is_on, onchange).child(words)
    };
    let fault = |id: &'static str, words: &'static str, choice: fn(&mut Faults) -> &mut bool| {
        let mut faults = form.faults;
        let is_on = choice(&mut faults);
        *is_on = !*is_on;
        check(id, words, !*is_on, Form { faults, ..form })
    };
    fragment()
        .child(form.small_world().is_none().then(|| {
            div("row")
                .child(fault("with-crashes", t!("crashes"), |faults| &mut faults.crashes))
                .child(fault("with-partitions", t!("partitions"), |faults| &mut faults.partitions))
                .child(fault("with-messages", t!("lost and late messages"), |faults| &mut faults.messages))
                .child(fault("with-changes", t!("splits, merges, membership changes"), |faults| {
                    &mut faults.changes
                }))
                .child(check(
                    "as-here",
                    t!("only the extensions selected on this page"),
                    form.as_here,
                    Form { as_here: !form.as_here, ..form },
                ))
        }))
        .child(p("dim").id("variant").child(searched_protocol(props.book, props.code_lines, form)))
        .into()
}

/// Says which lines the search leaves out, and which it cannot leave out.
fn searched_protocol(book: Rulebook, code_lines: LineSet, form: Form) -> String {
    let is_ignored = |line: &Line| {
        let is_timer = matches!(line, Line::RandomTimeout | Line::Heartbeats);
        is_timer || (form.small_world().is_some() && code_lines.contains(*line))
    };
    let (ignored, used): (Vec<Line>, Vec<Line>) = book.off.union(book.edited).iter().partition(is_ignored);
    let mut sentences = vec![if used.is_empty() {
        t!("The correct protocol, with no rule broken.").to_owned()
    } else {
        tn!(
            used.len(),
            "With your change to line {lines}.",
            "With your changes to lines {lines}.",
            lines = numbers(used.iter().copied().collect())
        )
    }];
    if !ignored.is_empty() {
        sentences.push(tn!(
            ignored.len(),
            "This search cannot change line {lines}.",
            "This search cannot change lines {lines}.",
            lines = numbers(ignored.iter().copied().collect())
        ));
    }
    sentences.join(signs().space)
}

fn find(card: &FindCard, on: &Callback<Msg>) -> Html {
    section("find")
        .id("find")
        .label(t!("Search result"))
        .child(el("h3").child(t!("A run in which {what}", what = card.title)))
        .child((!card.detail.is_empty()).then(|| el("p").child(&card.detail)))
        .child(el("ol").class("recent").children(card.evidence.iter().map(|(at_us, text)| {
            el("li").child(el("time").child(milliseconds(*at_us))).child(el("span").child(text))
        })))
        .child(
            div("row")
                .child(
                    button("button primary")
                        .id("load-find")
                        .on_click(press(on, Msg::Explorer(ExplorerMsg::Load)))
                        .child(t!("Open this run")),
                )
                .child(span("dim small grow").child(t!(
                    "{size}. It opens just before this moment: press “Next step” to see it.",
                    size = card.size
                ))),
        )
        .into()
}
