//! "The same run without …": what becomes of the question and of the whole run without each recent pin.

use recraft_explain::why::{Answer, Question, Verdict};
use recraft_explain::words::downtime::total;
use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::{all_of, duration};
use recraft_history::edit::Edit;
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::keys::KeyRanges;
use recraft_scene::lanes::NamedPin;
use recraft_session::aids::{Judgement, Variant, Why};
use recraft_session::pins::words::group_words;
use recraft_session::{PinAction, Session};

use super::{answered, request_name};
use crate::features::inspector::view::parts::folded;
use crate::msg::{LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::press::press;

/// The section of a card. It is open at first.
pub fn variants(page: &Page) -> Option<Element> {
    let list = div("why-part").child(variant_list(page)?);
    Some(folded("why-variants", t!("The same run without …"), None).attr("open", true).child(list))
}

pub(super) fn variant_list(page: &Page) -> Option<Element> {
    let why = answered(&page.session)?;
    why.variants.first()?;
    let own = why.own.as_ref()?;
    let usual = result(own, why, &page.session);
    let mut changed = Vec::new();
    let mut unchanged = Vec::new();
    for variant in &why.variants {
        let result =
            variant.judgement.as_ref().map_or_else(|| "…".into(), |other| result(other, why, &page.session));
        let rows = if result == usual { &mut unchanged } else { &mut changed };
        rows.extend(row(variant, result, page));
    }
    let fold = tn!(unchanged.len(), "{count} pin changes none of this", "{count} pins change none of this");
    let has_unchanged = !unchanged.is_empty();
    let fold = el("details")
        .child(el("summary").id("without-unchanged").child(fold))
        .child(el("ul").children(unchanged));
    let hint = t!(
        "Each is one replay with this seed, so it can also differ by chance. Downtime and checks count up to {end}.",
        end = duration(own.end_us)
    );
    Some(
        fragment()
            .child(p("small").id("without-nothing").child(t!("With all pins: {result}", result = usual)))
            .child(el("ul").children(changed))
            .child(has_unchanged.then_some(fold))
            .child(p("dim small").child(hint)),
    )
}

fn row(variant: &Variant, result: String, page: &Page) -> Option<Element> {
    let session = &page.session;
    let group: Vec<&NamedPin> = variant.without.iter().filter_map(|&id| session.lanes().pin(id)).collect();
    let pin = &group.first()?.pin;
    let switch_off = Msg::Lanes(LanesMsg::Edit(PinAction::Edit(Edit::Switch { pin: pin.id, on: false })));
    let at = el("time").child(t!("at {at}", at = duration(pin.at_us)));
    Some(
        el("li").child(
            button("why-variant")
                .id(format!("without-{}", pin.id.0))
                .title(t!("Switch this pin off, and compare the runs"))
                .on_click(press(&page.on, switch_off))
                .child(span("").child(group_words(&group, session.names())).child(" ").child(at))
                .child(" ")
                .child(el("strong").child(result)),
        ),
    )
}

/// Such as "takes 59 ms · downtime 210 ms". Lost data or a failed check comes first.
fn result(judgement: &Judgement, why: &Why, session: &Session) -> String {
    let mut parts = Vec::new();
    let own = why.own.as_ref();
    if judgement.loses_data {
        parts.push(t!("committed data is lost").into());
    } else if judgement.is_unsafe {
        parts.push(t!("a safety check fails").into());
    } else if judgement.may_lose_data {
        parts.push(t!("data may be lost").into());
    } else if own.is_some_and(|own| own.loses_data || own.may_lose_data) {
        parts.push(t!("no data is lost").into());
    } else if own.is_some_and(|own| own.is_unsafe) {
        parts.push(t!("no check fails").into());
    }
    parts.extend(judgement.answer.as_ref().map(|answer| verdict(answer, why.question(), session.names())));
    for named in judgement.flipped.iter().filter_map(|&id| session.lanes().pin(id)) {
        let request = request_name(&named.pin);
        let at = duration(named.pin.at_us);
        if named.pin.works() {
            parts.push(t!("{request} at {at} does not start", request, at));
        } else {
            parts.push(t!("{request} at {at} starts", request, at));
        }
    }
    parts.push(t!("downtime {time}", time = downtime(judgement)));
    parts.join(" · ")
}

/// Keys that differ get their own figures, because keys that are stuck would hide all others in one total.
fn downtime(judgement: &Judgement) -> String {
    match &judgement.downtime_by_keys[..] {
        [(only, _)] if *only == KeyRanges::everything() => total(judgement.downtime),
        few @ ([_] | [_, _] | [_, _, _]) => {
            all_of(few.iter().map(|(ranges, own)| with_brackets(total(*own), keys(ranges))))
        }
        _ => total(judgement.downtime),
    }
}

fn verdict(answer: &Answer, question: &Question, names: &NodeNames) -> String {
    match (&answer.verdict, question) {
        (Verdict::Serves { leader, .. } | Verdict::Leads { leader }, Question::Crown { at_us, .. })
            if answer.end_us == *at_us =>
        {
            t!("{leader} leads at that time", leader = names.of(leader))
        }
        (Verdict::Missing, Question::Entry { id, .. }) => {
            t!("this entry does not appear at index {index}", index = id.index)
        }
        (Verdict::Missing, Question::Request) => t!("the request does not work").into(),
        (Verdict::Took { .. }, _) => t!("takes {time}", time = answer.verdict_words(names)),
        _ => answer.verdict_words(names),
    }
}
