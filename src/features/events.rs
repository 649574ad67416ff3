//! The event list: what happened and why, latest first, with filters.

use std::rc::Rc;

use recraft_explain::words::{Importance, SentenceKind};
use recraft_i18n::t;
use recraft_protocol::table::SmallSet;
use recraft_session::feed::{Feed, FeedLine};
use recraft_session::{Action, Selection};
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::memo::memo_of;
use crate::ui::press::{act, press};
use crate::ui::words::milliseconds;

/// How many lines the list shows at most.
const SHOWN_MAX: usize = 100;
/// While events rush by, the lines out of view are gone before you can scroll to them. But they would take most of the time.
const RUSHING_MAX: usize = 30;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub feed: Feed,
    /// Whether the events come too fast to read.
    pub rushes: bool,
    pub selection: Option<Selection>,
    pub on: Callback<Msg>,
}

/// The filters, which are stored only in this list.
#[derive(Clone, Default, PartialEq)]
struct Filter {
    /// The chosen kinds. If it is empty, all kinds are shown.
    kinds: SmallSet<SentenceKind>,
    details: bool,
}

impl Filter {
    fn shows(&self, line: &FeedLine) -> bool {
        (self.details || line.importance != Importance::Detail)
            && (self.kinds.is_empty() || self.kinds.contains(&line.kind))
    }
}

/// The rows of the list, from top to bottom. A visible line keeps its row, and so it keeps the focus. When a
/// line disappears, a new line gets its row. Under load, all lines change ten times a second. New elements
/// would take much more time than new texts.
#[derive(Default)]
struct Rows {
    /// The number of each line, and the number of its row.
    taken: Vec<(u64, u64)>,
    made: u64,
}

impl Rows {
    /// Assigns a row to each of these lines.
    fn give(&mut self, lines: &[u64]) {
        let before = std::mem::take(&mut self.taken);
        let row_of = |line: u64| before.iter().find(|taken| taken.0 == line).map(|taken| taken.1);
        let mut free = before.iter().filter(|taken| !lines.contains(&taken.0)).map(|taken| taken.1);
        for &line in lines {
            let row = row_of(line).or_else(|| free.next()).unwrap_or_else(|| {
                self.made += 1;
                self.made
            });
            self.taken.push((line, row));
        }
    }
}

#[component]
pub fn Events(props: &Props) -> Html {
    let filter = use_state(Filter::default);
    let rows = use_mut_ref(Rows::default);
    let most = if props.rushes && filter.kinds.is_empty() { RUSHING_MAX } else { SHOWN_MAX };
    let lines: Vec<&Rc<FeedLine>> =
        props.feed.lines.iter().rev().filter(|line| filter.shows(line)).take(most).collect();
    rows.borrow_mut().give(&lines.iter().map(|line| line.event.seq).collect::<Vec<_>>());
    div("events")
        .child(filters(&filter, &props.feed.kinds))
        .child(if lines.is_empty() {
            p("empty").child(t!("Nothing to show yet."))
        } else {
            el("ol").class("lines").label(t!("Events, latest first")).attr("tabindex", "0").children(
                lines.iter().zip(&rows.borrow().taken).map(|(&line, &(seq, row))| {
                    memo_of(
                        row,
                        event_line,
                        LineProps {
                            line: line.clone(),
                            selected: props.selection == Some(Selection::Event(seq)),
                            on: props.on.clone(),
                        },
                    )
                }),
            )
        })
        .into()
}

fn filters(filter: &UseStateHandle<Filter>, present: &SmallSet<SentenceKind>) -> Html {
    let chip = |kind: SentenceKind| {
        let chosen = filter.kinds.contains(&kind);
        let filter = filter.clone();
        let onclick = move |_| {
            let mut next = (*filter).clone();
            if !next.kinds.remove(&kind) {
                next.kinds.insert(kind);
            }
            filter.set(next);
        };
        button("chip").truth("aria-pressed", chosen).on_click(onclick).child(kind.title())
    };
    let details = {
        let filter = filter.clone();
        move |_: Event| filter.set(Filter { details: !filter.details, ..(*filter).clone() })
    };
    div("filters")
        .child(
            div("chips")
                .role("group")
                .label(t!("Show only"))
                .children(SentenceKind::ALL.into_iter().filter(|kind| present.contains(kind)).map(chip)),
        )
        .child(
            checkbox(None::<&str>, filter.details, details).class("small details").child(t!("Every event")),
        )
        .into()
}

/// An event or a message in a list of another view. Pressing it selects it.
pub fn told(target: Selection, at_us: u64, text: &str, selected: bool, on: &Callback<Msg>) -> Element {
    button("told")
        .attr("aria-current", selected.then_some("true"))
        .on_click(act(on, Action::Select(Some(target))))
        .child(el("time").child(milliseconds(at_us)))
        .child(el("span").child(text.to_owned()))
}

#[derive(PartialEq)]
struct LineProps {
    line: Rc<FeedLine>,
    selected: bool,
    on: Callback<Msg>,
}

fn event_line(props: &LineProps) -> Html {
    let event = &props.line.event;
    let sentence = props.line.sentence();
    let weight = match sentence.importance {
        Importance::Major => "major",
        Importance::Minor => "minor",
        Importance::Detail => "detail",
    };
    let onclick = act(&props.on, Action::Select(Some(Selection::Event(event.seq))));
    let kind = sentence.kind.name();
    el("li")
        .class("line")
        .class(weight)
        .attr("data-seq", event.seq.to_string())
        .attr("data-kind", kind)
        .attr("data-name", event.name())
        .child(
            el("button")
                .on_click(onclick)
                .attr("aria-current", props.selected.then_some("true"))
                .child(el("time").child(milliseconds(event.at_us)))
                .child(span("kind").class(kind).attr("aria-hidden", "true"))
                .child(span("text").child(&sentence.text)),
        )
        .child(props.selected.then(|| {
            button("link")
                .id("event-card")
                .on_click(press(&props.on, Msg::ShowCard))
                .child(t!("Causes and effects"))
        }))
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(rows: &mut Rows, lines: &[u64]) -> Vec<u64> {
        rows.give(lines);
        rows.taken.iter().map(|taken| taken.1).collect()
    }

    #[test]
    fn event_lines_keep_their_rows_and_free_rows_are_reused() {
        let mut list = Rows::default();
        assert_eq!(rows(&mut list, &[3, 2, 1]), [1, 2, 3]);
        assert_eq!(rows(&mut list, &[5, 4, 3]), [2, 3, 1]);
        // If all lines are new, no element moves.
        assert_eq!(rows(&mut list, &[9, 8, 7]), [2, 3, 1]);
        assert_eq!(rows(&mut list, &[9]), [2]);
        assert_eq!(rows(&mut list, &[11, 10, 9]), [4, 5, 2]);
    }
}
