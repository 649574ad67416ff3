//! The page of the rulebook: the list, and beside it a run.

use recraft_explain::words::rulebook::caveat;
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_rules::book::{Group, Line, LineSet, Part};
use recraft_session::{Beside, RulebookPage};
use yew::prelude::*;

use super::handout::handout;
use super::list::{List, parts};
use super::{LineList, LiveLines};
use crate::browser;
use crate::features::lessons::course;
use crate::msg::{Chapter, LessonsMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::memo::memo;
use crate::ui::press::press;

/// The groups that begin the second column of their part.
const SECOND_COLUMNS: [Group; 3] = [Group::Followers, Group::Merge, Group::Lagging];

/// The message that opens the page like this.
pub const fn opening(shown: RulebookPage) -> Msg {
    Msg::Lessons(LessonsMsg::Rulebook(shown))
}

/// On a narrow page, the run of a line covers the list. The list stays below it, so that it keeps its scroll position.
pub fn rulebook(
    state: &LineList,
    shown: RulebookPage,
    live: &LiveLines,
    run: Element,
    page: &Page,
) -> Element {
    el("main")
        .class("rulebook")
        .id("rulebook")
        .class_if("shows-run", !shown.beside.is_of_part() || state.in_editor.is_some())
        .child(lines(state, shown, live, page))
        .child(run)
        .child(memo(handout, browser::address()))
}

fn lines(state: &LineList, shown: RulebookPage, live: &LiveLines, page: &Page) -> Element {
    let on = &page.on;
    // The run can have fewer lines off than the page: see `RulebookPage::begin`.
    let mut live = live.clone();
    if shown.beside == Beside::Code {
        // The reader's code can be just what other switches would write.
        let by_code = live.book.off.iter().filter(|&line| !shown.off.contains(line));
        for rule in by_code.filter_map(Line::function) {
            live.book.edited = live.book.edited.union(LineSet::of_function(rule));
        }
    }
    live.book.off = shown.off.iter().filter(|&line| !live.book.edited.contains(line)).collect();
    live.lights.retain(|(line, _)| !shown.off.contains(*line));
    let list = List {
        live: &live,
        unfolded: state.unfolded.iter().filter(|line| !line.has_switch()).collect(),
        current: shown.run().map(|run| run.line),
        text_unfolds: false,
        on_switch: &|line: Line, is_on| press(on, opening(shown.switched(line, is_on))),
        more: &|_| Html::default(),
        names: page.session.names(),
        on,
    };
    let groups: Vec<Group> = state.part.groups().collect();
    let middle = groups.iter().position(|group| SECOND_COLUMNS.contains(group)).unwrap_or(groups.len());
    let (first, second) = groups.split_at(middle);
    let column =
        |groups: &[Group]| div("rule-column").children(groups.iter().map(|&group| list.group(group)));
    let (title, lead) = heading(state.part);
    let head = div("rulebook-head")
        .child(div("").child(el("h2").id("rulebook-title").child(title)).child(p("dim").child(lead)))
        .child(parts(state.part, live.book, on));
    let columns = div("rule-columns")
        .child(column(first).child((state.part == Part::Recraft).then(|| recraft_terms(on))))
        .child(
            div("rule-column")
                .child(column(second))
                .child(caveat_of_run(shown, state.part))
                .child(foot(state.part)),
        );
    section("rulebook-list")
        .id("rulebook-list")
        .attr("aria-labelledby", "rulebook-title")
        .attr("data-part", (state.part as usize + 1).to_string())
        .child(head)
        .child(columns)
}

fn heading(part: Part) -> (&'static str, &'static str) {
    match part {
        Part::Raft => (t!("The rules of Raft"), t!("Switch off a line, and watch what goes wrong.")),
        Part::Recraft => (
            t!("The rules of ReCraft"),
            t!("Raft’s rules still hold. These let a cluster grow, split and merge."),
        ),
        Part::More => (t!("More rules"), t!("A real implementation needs these, too.")),
    }
}

/// What the line whose run plays must admit. Beside the stage, it would take room from the picture.
fn caveat_of_run(shown: RulebookPage, part: Part) -> Option<Element> {
    let line = shown.run()?.line;
    if line.group().part() != part {
        return None;
    }
    let title = el("strong").child(t!("About line {number}:", number = line.number()));
    Some(p("note line-caveat").id("line-caveat").child(title).child(signs().space).child(caveat(line)?))
}

/// The words that the lines of ReCraft use without explaining them.
fn recraft_terms(on: &Callback<Msg>) -> Element {
    let terms = [
        ("C_joint", t!("J in the pictures: the entry that plans a split into subclusters.")),
        ("C_TX", t!("P in the pictures: the entry with which a cluster promises to merge.")),
        (
            "C_new",
            t!("N in the pictures: the entry that ends a split or a merge. The next epoch begins after it."),
        ),
        ("P1–P3", t!("The paper’s three conditions for any change.")),
    ];
    let chapter = button("link")
        .id("learn-recraft")
        .on_click(press(on, Msg::Lessons(LessonsMsg::Begin(course::story(Chapter::Split).into()))))
        .child(t!("Learn how a cluster splits"));
    let term = |(name, meaning)| {
        div("").child(el("dt").child(el("code").child(name))).child(el("dd").child(meaning))
    };
    div("rulebook-foot dim")
        .child(el("dl").class("recraft-terms").children(terms.map(term)))
        .child(p("").child(chapter))
}

fn foot(part: Part) -> Element {
    let source = match part {
        Part::Raft => t!("After Figure 2 of the Raft paper, in our own words."),
        Part::Recraft => t!("After the ReCraft paper, in our own words."),
        Part::More => t!("Some come from the Raft papers, and others are the lab’s own."),
    };
    let print = button("link")
        .id("print-rules")
        .on_click(Callback::from(|_: MouseEvent| browser::print()))
        .child(t!("Print the handout"));
    let light = p("rule-legend")
        .child(span("rule-light").attr("aria-hidden", "true").child("n2"))
        .child(t!("A line lights up when a node uses it."));
    let entries = p("").child(t!("Filled entries are committed. A dot is the empty entry of a new leader."));
    div("rulebook-foot dim")
        .child(light)
        .child(entries)
        .child(p("").child(source).child(signs().space).child(print))
}
