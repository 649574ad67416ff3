//! The runs that the user has made besides the one on the stage: in this tab, in others, and in earlier visits.

use recraft_explain::words::lists::duration;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_session::{Action, Travel};
use yew::prelude::*;

use crate::activity::{Activities, Kept};
use crate::browser::{self, DAY_MS};
use crate::features::inspector::view::parts::folded;
use crate::msg::{Column, ColumnTab, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, span};
use crate::ui::icon::Icon;
use crate::ui::notice::REVERSAL;
use crate::ui::press::{act, icon_button, press};

/// `None` if there are no such runs.
pub(super) fn section(activities: &Activities, on: &Callback<Msg>) -> Option<Element> {
    let one = |kept: &Kept| {
        let number = kept.visit.number;
        let title = kept.run.title();
        let words =
            span("word").child(title.to_owned()).child(" ").child(span("dim small").child(about(kept)));
        let open = button("entry").id(id_of(kept)).on_click(press(on, Msg::GoBack(number)));
        let delete = icon_button(
            Icon::Close,
            t!("Delete “{title}” ({about})", title, about = about(kept)),
            t!("Delete"),
        )
        .id(format!("delete-run-{number}"))
        .on_click(press(on, Msg::DeleteRun(number)));
        div("earlier-run").key(number).child(open.child(Icon::Backward.draw()).child(words)).child(delete)
    };
    let count = activities.earlier_runs().count();
    if count == 0 {
        return None;
    }
    let list = div("earlier-runs").children(activities.earlier_runs().map(one));
    Some(folded("earlier-section", t!("Your earlier runs"), Some(count.to_string())).child(list))
}

fn id_of(kept: &Kept) -> String {
    format!("earlier-run-{}", kept.visit.number)
}

/// What tells a kept run from others with the same title.
pub fn about(kept: &Kept) -> String {
    let run = kept.run.history().run();
    let at = kept.run.history().at;
    let mut facts = vec![tn!(
        run.commands.len(),
        "Seed {seed}, {count} command, at {time}",
        "Seed {seed}, {count} commands, at {time}",
        seed = run.setup.seed,
        time = duration(at.at_us)
    )];
    let notes = kept.run.notes().len();
    if notes > 0 {
        facts.push(tn!(notes, "{count} note", "{count} notes"));
    }
    if let Some(key) = kept.visit.run_key() {
        let days = (browser::wall_clock_ms().saturating_sub(key.stored_at_ms) / DAY_MS) as u32;
        if days > 0 {
            facts.push(tn!(days, "{count} day ago", "{count} days ago"));
        }
    }
    facts.join(signs().comma)
}

/// Tells a visitor who gets a new run about the runs that they have left in this browser.
pub fn offer(page: &mut Page) {
    if page.notice.is_none() && !page.activities.runs_of_other_tabs().is_empty() {
        page.complain(runs_are_kept());
    }
}

pub fn delete(number: u32, page: &mut Page) {
    page.activities.delete_run(number);
    page.complain(run_is_deleted());
    page.places.focus(REVERSAL);
}

/// Brings the latest deleted run back. The notice stays while there is another one.
pub fn restore(page: &mut Page) {
    page.activities.restore_deleted_run();
    if !page.activities.has_deleted_run() {
        page.notice = None;
        page.places.focus("earlier-section");
    }
}

/// Whether Undo means a deleted run, and not the run on the stage.
pub fn offers_undo(page: &Page) -> bool {
    page.notice.as_deref() == Some(run_is_deleted())
}

fn runs_are_kept() -> &'static str {
    t!("This browser has kept your earlier work in the Sandbox.")
}

fn run_is_deleted() -> &'static str {
    t!("The run is deleted.")
}

/// The button of a notice, if the notice is about earlier runs.
pub fn button_of_notice(text: &str, page: &Page) -> Option<Element> {
    if text == run_is_deleted() {
        Some(
            button("button")
                .id(REVERSAL)
                .on_click(act(&page.on, Action::Travel(Travel::Undo)))
                .child(t!("Undo")),
        )
    } else if text == runs_are_kept() {
        way_to_kept_runs(button("button"), page)
    } else {
        None
    }
}

/// Lets a button lead to the runs of earlier visits. `None` if there are none.
pub fn way_to_kept_runs(made: Element, page: &Page) -> Option<Element> {
    let (words, msg) = match page.activities.runs_of_other_tabs() {
        [] => return None,
        [only] => (t!("Open your run"), Msg::GoBack(only.visit.number)),
        [latest, ..] => (t!("Show your runs"), Msg::ShowAt(Column::Tab(ColumnTab::State), id_of(latest))),
    };
    Some(made.id("kept-runs").on_click(press(&page.on, msg)).child(words))
}
