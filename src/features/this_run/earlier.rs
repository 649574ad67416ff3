//! The runs that the user has made in this tab, besides the one on the stage.

use recraft_explain::words::lists::duration;
use recraft_i18n::{t, tn};
use yew::prelude::*;

use crate::activity::{Activities, Kept};
use crate::features::inspector::view::parts::folded;
use crate::msg::Msg;
use crate::ui::element::{Element, button, div, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;

/// `None` if there are no such runs.
pub(super) fn section(activities: &Activities, on: &Callback<Msg>) -> Option<Element> {
    let one = |kept: &Kept| {
        let words = span("word")
            .child(kept.run.title().to_owned())
            .child(" ")
            .child(span("dim small").child(about(kept)));
        button("entry")
            .on_click(press(on, Msg::GoBack(kept.visit.number)))
            .child(Icon::Backward.draw())
            .child(words)
    };
    activities.runs().next()?;
    let list = div("earlier-runs").children(activities.runs().map(one));
    let count = activities.runs().count().to_string();
    Some(folded("earlier-section", t!("Your earlier runs"), Some(count)).child(list))
}

/// What tells a kept run from others with the same title.
pub fn about(kept: &Kept) -> String {
    let run = kept.run.history().run();
    let at = kept.run.history().at;
    tn!(
        run.commands.len(),
        "Seed {seed}, {count} command, at {time}",
        "Seed {seed}, {count} commands, at {time}",
        seed = run.setup.seed,
        time = duration(at.at_us)
    )
}
