//! The list of the messages in flight. It reaches those that are too small or too close together for a click on the stage.

use recraft_explain::words::messages::{end, name};
use recraft_i18n::t;
use recraft_session::{Selection, Session};
use recraft_sim::flight::Flight;
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::element::{button, el, p, span};
use crate::ui::press::press;

/// How many messages the list has at most.
const LISTED_MAX: usize = 200;

pub fn flights(session: &Session, on: &Callback<Msg>) -> Html {
    let note = |text: &'static str| p("dim small").child(text).into();
    if session.playback().is_moving() {
        return note(t!("Pause to see them. They change too fast to read."));
    }
    let count = session.world().flights().count();
    if count == 0 {
        return note(t!("No message is in flight."));
    }
    let names = session.names();
    let receiver = |flight: &Flight| {
        let to = end(flight.to, names);
        let label = t!(
            "{message} from {from} to {to}",
            message = name(&flight.cargo),
            from = end(flight.from, names),
            to
        );
        button("link")
            .id(format!("flight-{}", flight.id))
            .label(label)
            .on_click(press(on, Msg::Inspect(Selection::Flight(flight.id))))
            .child(to)
    };
    let row = |(title, group): (String, Vec<&Flight>)| {
        el("tr")
            .child(el("th").attr("scope", "row").child(title))
            .child(el("td").class("dim").child(format!("{} →", end(group[0].from, names))))
            .child(el("td").child(span("names").children(group.into_iter().map(receiver))))
    };
    let rows = grouped(session.world().flights().take(LISTED_MAX)).into_iter().map(row);
    let more = count.saturating_sub(LISTED_MAX);
    el("div")
        .child(
            el("table")
                .class("values flights")
                .label(t!("Messages in flight"))
                .child(el("tbody").children(rows)),
        )
        .child((more > 0).then(|| p("dim small").child(t!("and {more} more", more))))
        .into()
}

/// Puts together the messages of the same name that one sender has sent at the same moment.
fn grouped<'a>(flights: impl Iterator<Item = &'a Flight>) -> Vec<(String, Vec<&'a Flight>)> {
    let mut groups: Vec<(String, Vec<&Flight>)> = Vec::new();
    for flight in flights {
        let title = name(&flight.cargo);
        let belongs = |(own, group): &&mut (String, Vec<&Flight>)| {
            *own == title && group[0].from == flight.from && group[0].sent_us == flight.sent_us
        };
        match groups.iter_mut().find(belongs) {
            Some((_, group)) => group.push(flight),
            None => groups.push((title, vec![flight])),
        }
    }
    groups
}
