//! The dialog in which a teacher chooses the hand-ins and the class list, and gets the table of marks.

use recraft_grading::counting::{self, HandedIn};
use recraft_grading::tally;
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_worker::{Gradebook, Marked, Piece, Share, Tally};
use yew::prelude::*;

use crate::browser::{unpack_hand_ins, value_of};
use crate::msg::{MarksMsg, Msg, Sheet};
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::press::press;

use super::{ClassFile, Marks, Source};

/// Unpacks the files that were dropped or chosen with this event, and marks them.
pub fn take(event: &Event, on: &Callback<Msg>) {
    let then = on.reform(|pieces| Msg::Marks(MarksMsg::Unpacked(pieces)));
    unpack_hand_ins(event, then);
    on.emit(Msg::Marks(MarksMsg::Unpacking));
}

pub fn marks(state: &Marks, on: &Callback<Msg>) -> Html {
    let told = on.clone();
    let hand_ins = Callback::from(move |event: Event| take(&event, &told));
    let unpacked = |msg: fn(Result<Vec<Piece>, String>) -> MarksMsg| {
        let then = on.reform(move |pieces| Msg::Marks(msg(pieces)));
        Callback::from(move |event: Event| unpack_hand_ins(&event, then.clone()))
    };
    let field = |id, told| el("input").id(id).attr("type", "file").on_change(told);
    let choose =
        |words: &str, field: Element| el("label").class("button file").child(words.to_owned()).child(field);
    let list = state.class.as_ref().map_or(t!("Choose a class list…"), |class| &class.name);
    let is_busy = state.unpacking > 0 || state.job.is_some();
    let done = if is_busy { None } else { state.marked.as_ref() };
    // The main action follows the teacher: first the hand-ins, then the marks.
    let files = choose(t!("Choose files…"), field("marks-files", hand_ins.clone()).attr("multiple", true));
    let folder =
        choose(t!("Choose a folder…"), field("marks-folder", hand_ins).attr("webkitdirectory", true));
    let class = choose(list, field("marks-class", unpacked(MarksMsg::Class)).attr("data-table", true));
    let own =
        choose(t!("Add your own tasks…"), field("marks-own", unpacked(MarksMsg::Own)).attr("multiple", true));
    let remove = (!state.pieces.is_empty())
        .then(|| action("marks-remove", t!("Remove all hand-ins"), MarksMsg::RemoveAll, on).class("quiet"));
    div("marks stack")
        .id("marks")
        .child(p("dim").child(t!(
            "Drop a folder, a zip file, emails or a table with your students’ codes here. Nothing leaves your browser."
        )))
        .child(
            div("row")
                .child(files.class_if("primary", state.pieces.is_empty()))
                .child(folder.class("quiet"))
                .child(class.class("quiet"))
                .child(own.class("quiet"))
                .child(remove),
        )
        .child(paste_field(&state.pasted, on))
        .child(state.class.as_ref().and_then(|class| encoding(class, on)))
        .child(state.asks_what_counts.then(|| question(state)))
        .child((!state.assignments.is_empty()).then(|| what_counts(state, on)))
        .child(state.has_files().then(|| points_field(state, on)))
        .child(state.problem.as_ref().map(|why| p("note bad").role("alert").child(why)))
        .child(state.marked.as_ref().filter(|marked| !marked.unclear.is_empty()).map(|marked| cases(marked, &state.chosen, on)))
        .child(
            div("stack")
                .id("marks-said")
                .role("status")
                .child(is_busy.then(|| p("dim").child(t!("Marking…"))))
                .children(done.iter().flat_map(|marked| &marked.warnings).map(|warning| p("note warn").child(warning)))
                .children(done.iter().flat_map(|marked| &marked.remarks).map(|remark| p("").child(remark))),
        )
        .child(is_busy.then(|| action("marks-stop", t!("Cancel"), MarksMsg::Stop, on)))
        .child(state.marked.as_ref().map(|marked| result(state, marked, is_busy, on)))
        .into()
}

fn action(id: &'static str, words: &'static str, msg: MarksMsg, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, Msg::Marks(msg))).child(words)
}

fn paste_field(pasted: &str, on: &Callback<Msg>) -> Element {
    let field = el("textarea")
        .class("input mono")
        .id("marks-paste")
        .attr("rows", "1")
        .attr("spellcheck", "false")
        .value(pasted.to_owned())
        .on_input(on.reform(|event: InputEvent| Msg::Marks(MarksMsg::Paste(value_of(&event)))));
    let has_no_code = !pasted.trim().is_empty();
    fragment()
        .child(el("label").class("field").child(span("").child(t!("Or paste codes and links"))).child(field))
        .child(
            has_no_code
                .then(|| p("note warn").role("alert").child(t!("There is no hand-in code in this text."))),
        )
}

/// It is a text field, because a field for numbers takes only one of the two decimal marks.
fn points_field(state: &Marks, on: &Callback<Msg>) -> Element {
    let problem = state.points().err();
    let field = el("input")
        .class("input")
        .id("marks-points")
        .attr("inputmode", "decimal")
        .truth("aria-invalid", problem.is_some())
        .value(state.typed_points.clone().unwrap_or_else(|| "1".into()))
        .on_input(on.reform(|event: InputEvent| Msg::Marks(MarksMsg::Points(value_of(&event)))));
    fragment()
        .child(el("label").class("row").child(t!("Points for a solved task or a right answer")).child(field))
        .child(problem.map(|why| p("note bad").id("marks-points-problem").role("alert").child(why)))
}

/// Asks what counts. It also names the works that the lab does not know by their names.
fn question(state: &Marks) -> Element {
    let mut unknown = state.works.clone();
    unknown.retain(|work| !state.assignments.iter().any(|one| one.is_surely(&work.name)));
    let has_title_of_lab = |work: &HandedIn| {
        state.assignments.iter().any(|one| one.source == Source::Lab && one.title == work.name)
    };
    let (copies, unknown): (Vec<_>, Vec<_>) = unknown.into_iter().partition(has_title_of_lab);
    let mut note = div("note warn stack").id("marks-question").role("alert");
    if state.works.is_empty() {
        return note.child(t!(
            "No work was found in these files. Choose the files with the codes of your students."
        ));
    }
    note = note.child(p("").child(t!(
        "What did you ask your class to hand in? Everything that you choose counts for every student."
    )));
    if !copies.is_empty() {
        note = note.child(p("").child(t!(
            "Your link contained a copy of {works}. If you changed its text, add your file. Otherwise, tick it below.",
            works = counting::listed(&copies)
        )));
    }
    if !unknown.is_empty() {
        note = note.child(p("").child(t!(
            "The lab does not know {works}. If this is your own task, open it or add its file.",
            works = counting::listed(&unknown)
        )));
    }
    note
}

fn what_counts(state: &Marks, on: &Callback<Msg>) -> Element {
    let mut row =
        div("row").role("group").label(t!("What counts")).child(el("strong").child(t!("What counts")));
    for (place, one) in state.assignments.iter().enumerate() {
        let works: Vec<&HandedIn> = state.works.iter().filter(|work| one.is_called(&work.name)).collect();
        let words = if works.is_empty() {
            one.title.clone()
        } else {
            counting::label(&one.title, works.iter().map(|work| work.students).sum())
        };
        let words = match one.source {
            Source::Lab => words,
            Source::File => with_colon(&one.name, words),
            Source::Stage => with_colon(t!("The text that is open"), words),
        };
        let change = on.reform(move |_: Event| Msg::Marks(MarksMsg::Count(place)));
        row = row.child(checkbox(format!("marks-counts-{place}"), one.counts, change).child(words));
    }
    row
}

/// If the encoding of the class list is a guess, the teacher chooses by the look of the names.
fn encoding(class: &ClassFile, on: &Callback<Msg>) -> Option<Element> {
    let mut select = el("select").class("select").id("marks-encoding").on_change(
        on.reform(|event: Event| Msg::Marks(MarksMsg::Reading(value_of(&event).parse().unwrap_or(0)))),
    );
    for (place, reading) in class.readings.iter().enumerate() {
        let words = format!("{} ({})", reading.sample(&class.readings), reading.guessed_encoding.as_ref()?);
        let is_chosen = place == class.chosen.unwrap_or(class.likely);
        // An option that the user has touched ignores `selected`. Another list must show its own guess, so it gets a new one.
        let option = el("option").key(format!("{place} {is_chosen}")).value(place.to_string());
        select = select.child(option.attr("selected", is_chosen).child(words));
    }
    let asks = t!(
        "The encoding of the class list is unclear. Choose the line with the right letters, or save the list as “CSV UTF-8”."
    );
    Some(div("note warn").role("status").child(el("label").class("stack").child(asks).child(select)))
}

/// The unclear hand-ins. A second press takes a choice back.
fn cases(marked: &Marked, chosen: &[(String, u32)], on: &Callback<Msg>) -> Element {
    let mut list = el("ul").class("cases stack").id("marks-cases");
    for (index, unclear) in marked.unclear.iter().enumerate() {
        let one = |(name, choice): (&String, u32)| {
            let case = unclear.key();
            let is_chosen = chosen.contains(&(case.clone(), choice));
            button("button")
                .id(format!("marks-case-{index}-{choice}"))
                .class_if("primary", is_chosen)
                .truth("aria-pressed", is_chosen)
                .on_click(press(on, Msg::Marks(MarksMsg::Choose { case, choice })))
                .child(name)
        };
        let choices =
            div("row").role("group").label(unclear.what.clone()).child(span("dim").child(&unclear.question));
        list = list.child(
            el("li")
                .child(p("").child(&unclear.what))
                .child(choices.children(unclear.choices.iter().zip(0..).map(one))),
        );
    }
    section("stack").child(el("h3").child(t!("Unclear hand-ins"))).child(list)
}

fn result(state: &Marks, marked: &Marked, is_old: bool, on: &Callback<Msg>) -> Element {
    let save = |id, words, sheet| action(id, words, MarksMsg::Save(sheet), on).attr("disabled", is_old);
    let mut table = el("table").id("marks-table");
    for (place, row) in marked.rows.iter().enumerate() {
        table = table.child(
            el("tr").children(row.iter().map(|cell| el(if place == 0 { "th" } else { "td" }).child(cell))),
        );
    }
    div("stack")
        .class_if("dim", is_old)
        .child(marked.gradebook.as_ref().map(|gradebook| column(gradebook, &state.thresholds, on)))
        .child(
            div("row")
                .child(marked.gradebook.as_ref().map(|gradebook| {
                    action(
                        "marks-gradebook",
                        t!("Save for your learning platform"),
                        MarksMsg::Save(Sheet::Gradebook),
                        on,
                    )
                    .attr("disabled", is_old || gradebook.text.is_none())
                    .class("primary")
                }))
                .child(
                    save("marks-csv", t!("Save as CSV"), Sheet::Csv).class(if marked.gradebook.is_some() {
                        "quiet"
                    } else {
                        "primary"
                    }),
                )
                .child(
                    save("marks-excel", t!("Save for Excel with decimal commas"), Sheet::Excel)
                        .class("quiet"),
                ),
        )
        .child(hardest(&marked.tallies))
        .child((!marked.tallies.is_empty()).then(|| tallies(&marked.tallies)))
        .child(div("sheet").attr("tabindex", "0").child(table))
}

/// The column that gets the marks. If it has a scale, each word has a field. The lab suggests no pass mark.
fn column(gradebook: &Gradebook, thresholds: &[Option<u32>], on: &Callback<Msg>) -> Element {
    let option = |head: &String| {
        el("option").value(head.clone()).attr("selected", *head == gradebook.column).child(head)
    };
    let select = el("select")
        .class("select")
        .id("marks-column")
        .on_change(on.reform(|event: Event| Msg::Marks(MarksMsg::Column(value_of(&event)))))
        .child(gradebook.column.is_empty().then(|| option(&gradebook.column).attr("disabled", true)))
        .children(gradebook.columns.iter().map(option));
    let choice = el("label").class("row").child(t!("Column for the points")).child(select);
    let mut row = div("row");
    for (step, word) in gradebook.steps.iter().enumerate() {
        let typed = thresholds.get(step).copied().flatten();
        let change = move |event: Event| {
            Msg::Marks(MarksMsg::Threshold { step, percent: value_of(&event).parse().ok() })
        };
        let input = el("input")
            .class("input")
            .id(format!("marks-threshold-{step}"))
            .attr("type", "number")
            .attr("min", "0")
            .attr("max", "100")
            .first_value(typed.map_or_default(|percent| percent.to_string()))
            .on_change(on.reform(change));
        row = row.child(el("label").class("row").child(t!("“{word}” from (%)", word)).child(input));
    }
    let remark = p(if gradebook.text.is_some() { "dim" } else { "note warn" });
    div("stack")
        .child(choice)
        .child(remark.role("status").child(&gradebook.remark))
        .child((!gradebook.steps.is_empty()).then_some(row))
}

/// The questions that most students got wrong.
fn hardest(tallies: &[Tally]) -> Option<Element> {
    let hardest = tally::hardest(tallies);
    if hardest.is_empty() {
        return None;
    }
    let list = el("ul").children(hardest.iter().map(|tally| el("li").child(tally.summary())));
    Some(section("").id("marks-hardest").child(el("h3").child(t!("The hardest questions"))).child(list))
}

/// For each question, a bar for each answer.
fn tallies(tallies: &[Tally]) -> Element {
    let mut all = el("details")
        .class("tallies")
        .child(el("summary").id("marks-answers").child(t!("Answers to each question")));
    for (place, tally) in tallies.iter().enumerate() {
        let students: u32 = tally.answers.iter().map(|share| share.students).sum();
        let bar = |share: &Share| {
            let right = share.is_right.then(|| {
                span("good").child(" ✓").child(span("hidden-visually").child(t!("The right answer")))
            });
            el("li")
                .child(
                    span("bar")
                        .class_if("right", share.is_right)
                        .style(format!("--share:{}%", share.students * 100 / students.max(1))),
                )
                .child(el("strong").child(share.students.to_string()))
                .child(span("").child(&share.answer).child(right))
        };
        all = all
            .child((place == 0 || tallies[place - 1].of != tally.of).then(|| el("h3").child(&tally.of)))
            .child(p("").child(&tally.question))
            .child(el("ul").children(tally.answers.iter().map(bar)));
    }
    all
}
