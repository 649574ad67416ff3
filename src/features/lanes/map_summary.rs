//! The worst case of a fault map in words, and the button that puts the fault there.

use recraft_explain::words::downtime::total;
use recraft_explain::words::lists::{duration, sentence};
use recraft_i18n::punctuation::{paragraph, two_sentences, with_brackets, with_colon};
use recraft_i18n::{NodeNames, t};
use recraft_search::fault_map::{Case, Fault, FaultMap, Outcome};
use recraft_session::PinAction;
use recraft_session::aids::MapChoice;
use recraft_sim::downtime::Total;

use super::map::{outcome_words, side_effect};
use crate::msg::{LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, fragment, p};
use crate::ui::press::press_all;
use crate::ui::words::milliseconds;

/// `request` is the name of the request, such as "the merge". The fault that delays it most is named only if it is another one.
pub(super) fn summary(map: &FaultMap, choice: MapChoice, request: &str, page: &Page) -> Element {
    let row = |id: &'static str, name: &'static str, (fault, case): &(Fault, Case)| {
        let mut words = words(fault, case, request, page.session.names());
        if matches!(choice, MapChoice::Request(..))
            && let Some(effect) = side_effect(case.time.start, &page.session)
        {
            words = two_sentences(words, effect);
        }
        let go = button("button").id(id).on_click(press_all(&page.on, placement(fault, case, choice, page)));
        div("map-case").child(go.child(name)).child(p("").id(format!("{id}-words")).child(words))
    };
    let worst = match &map.worst {
        Some(worst) => row("map-worst", t!("Worst case"), worst),
        None if map.stops_anyway => p("small")
            .id("map-worst-words")
            .child(t!("Some keys stop even without this fault, so the map cannot compare downtimes.")),
        None => p("small").id("map-worst-words").child(t!("No fault in this map is known to add downtime.")),
    };
    let slowest = match &map.slowest {
        Some(slowest) if map.slowest != map.worst => Some(row("map-slowest", t!("Longest delay"), slowest)),
        _ => None,
    };
    fragment().child(worst).child(slowest)
}

fn words(fault: &Fault, case: &Case, request: &str, names: &NodeNames) -> String {
    let at = milliseconds(case.time.start);
    let fault = match *fault {
        Fault::Crash(node) => t!("{node} crashes at {at} ms", node = names.of(node), at),
        Fault::CutOff(node) => t!("{node} is cut off at {at} ms", node = names.of(node), at),
        Fault::Cut(_) => t!("the cut comes at {at} ms", at),
    };
    let mut sentences = vec![sentence(&fault, names)];
    let is_unsafe = matches!(case.outcome, Outcome::Lost | Outcome::Unsafe);
    if is_unsafe || case.cost.took_us.is_none() || case.cost.downtime_us.is_none() {
        sentences = vec![sentence(&with_colon(fault, outcome_words(case.outcome)), names)];
    }
    if let (Some(now_us), Some(usual_us)) = (case.cost.downtime_us, case.usual.downtime_us) {
        let [now, before] = [now_us, usual_us].map(|us| total(Total { is_open: false, us }));
        if now != before {
            sentences.push(t!(
                "From the request on, the downtime is {now} instead of {before}.",
                now,
                before
            ));
        }
    }
    if let (Some(now_us), Some(usual_us)) = (case.cost.took_us, case.usual.took_us) {
        let [mut now, before] = [now_us, usual_us].map(duration);
        let differs = now != before;
        if now_us > usual_us {
            now = with_brackets(now, format!("+{}", duration(now_us - usual_us)));
        }
        if differs {
            sentences.push(sentence(
                &t!("{what} takes {now} instead of {before}.", what = request, now, before),
                names,
            ));
        }
    }
    paragraph(&sentences)
}

/// Moves the selected fault to a case. The map of a request has no pin, so it adds one.
fn placement(fault: &Fault, case: &Case, choice: MapChoice, page: &Page) -> Vec<Msg> {
    let at_us = case.time.start;
    let messages = match (choice, fault.node()) {
        (MapChoice::Fault { pin, .. }, node) => {
            // At the same time, the fault could come before a command that its copy already had.
            let pins = page.session.lanes().of_run().pins;
            let follows_command = pins.iter().any(|named| named.pin.at_us == at_us && named.pin.id > pin);
            vec![LanesMsg::Edit(PinAction::Adjust { pin, at_us: at_us + u64::from(follows_command), node })]
        }
        (MapChoice::Request(..), Some(node)) => {
            vec![LanesMsg::Aim(Some(node), at_us), LanesMsg::Edit(PinAction::TryFault(node))]
        }
        (MapChoice::Request(..), None) => Vec::new(),
    };
    messages.into_iter().map(Msg::Lanes).collect()
}
