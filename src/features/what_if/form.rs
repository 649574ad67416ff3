//! An experiment as sentences with fields: what happens, what varies, and how much.

use std::rc::Rc;

use recraft_experiment::{FIELD, Field, Form, Offer, Sentence, Variation};
use recraft_i18n::full_width::narrowed_outside_quotes;
use recraft_i18n::t;
use recraft_i18n::wide::columns;
use recraft_scenario::source::Origin;
use yew::prelude::*;

use crate::browser::{take_choice, value_of};
use crate::msg::{Msg, WhatIfMsg};
use crate::ui::element::{Element, button, div, el, fragment, span};
use crate::ui::icon::Icon;
use crate::ui::menu::menu;
use crate::ui::press::{icon_button, press, send};

use super::message;

pub struct Props {
    pub form: Rc<Form>,
    /// See [`super::WhatIf::refused_texts`].
    pub refused_texts: u32,
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.form, &other.form)
    }
}

fn change(text: &str) -> Msg {
    message(WhatIfMsg::Change(text.to_owned()))
}

pub fn form(props: &Props) -> Html {
    let form = &*props.form;
    let on = &props.on;
    let choices = |id, offers: &[Offer]| {
        let choice = |offer: &Offer| (offer.label.clone(), offer.text == form.text, change(&offer.text));
        menu(id, on, vec![("", offers.iter().map(choice).collect())])
    };
    let first = if form.variations.is_empty() { t!("Choose what varies…") } else { t!("Vary one more…") };
    let step = |sentence: &Sentence| {
        el("li").child(self::sentence(props, sentence)).child(remove(
            on,
            sentence.without.as_deref(),
            t!("Remove this step"),
        ))
    };
    fragment()
        .child(el("h3").child(t!("What varies")))
        .children(form.variations.iter().map(|own| variation(props, own)))
        .child(commands("what-if-vary", first, &form.more, on))
        .child(el("h3").child(t!("What happens")))
        .child(el("ol").class("story").id("what-if-story").children(form.story.iter().map(step)))
        .child(commands("what-if-add", t!("Add a step…"), &form.faults, on))
        .child(el("h3").child(t!("How much")))
        .child(
            div("row")
                .child(choices("what-if-seeds", &form.seeds).label(t!("Runs in each row")))
                .child(choices("what-if-window", &form.windows).label(t!("How long each run is measured"))),
        )
        .into()
}

/// A menu whose options change the text.
fn commands(id: &'static str, title: &'static str, offers: &[Offer], on: &Callback<Msg>) -> Option<Element> {
    let texts: Vec<String> = offers.iter().map(|offer| offer.text.clone()).collect();
    let chosen =
        send(on, move |event: Event| Some(change(texts.get(take_choice(&event).parse::<usize>().ok()?)?)));
    let options = offers
        .iter()
        .enumerate()
        .map(|(place, offer)| el("option").value(place.to_string()).child(&offer.label));
    let first = el("option").value("").attr("selected", true).child(title);
    (!offers.is_empty()).then(|| {
        el("select").class("select").id(id).label(title).on_change(chosen).child(first).children(options)
    })
}

fn remove(on: &Callback<Msg>, without: Option<&str>, title: &'static str) -> Option<Element> {
    without.map(|text| icon_button(Icon::Close, title, title).on_click(press(on, change(text))))
}

fn variation(props: &Props, variation: &Variation) -> Element {
    let on = &props.on;
    let cases = variation.cases.iter().map(|case| {
        let story = case.story.iter().map(|own| el("small").child(sentence(props, own)));
        let label = field(props, case.label, t!("Name of the row"), true);
        el("li").child(div("").child(label).children(story)).child(remove(
            on,
            case.without.as_deref(),
            t!("Remove this row"),
        ))
    });
    div("variation")
        .role("group")
        .label(variation.title.clone())
        .child(div("head").child(el("b").child(&variation.title)).child(remove(
            on,
            Some(&variation.without),
            t!("Stop varying this"),
        )))
        .child(el("ul").class("story").children(cases))
        .child(
            variation
                .longer
                .as_ref()
                .map(|text| button("link").on_click(press(on, change(text))).child(t!("Add a row"))),
        )
}

fn sentence(props: &Props, sentence: &Sentence) -> Element {
    let label = sentence.words.replace(FIELD, "…");
    let mut fields = sentence.fields.iter();
    let parts = sentence.words.split(FIELD).map(|words| {
        // In a list of names, only the words before a field say whose name it is.
        let label = if sentence.is_quoted { words.trim_matches(['.', '。', ' ']) } else { &label };
        let field = fields.next().map(|&own| field(props, own, label, sentence.is_quoted));
        fragment().child(words.to_owned()).child(field)
    });
    span("sentence").children(parts).child(sentence.origin.map(origin))
}

fn origin(origin: Origin) -> Element {
    let words = match origin {
        Origin::Log => t!("from the log"),
        Origin::User => t!("from you"),
        Origin::Assumed => t!("assumed"),
    };
    fragment().child(" ").child(span("origin").class_if("assumed", origin == Origin::Assumed).child(words))
}

/// A part of the text that the user can change.
fn field(props: &Props, field: Field, label: &str, is_quoted: bool) -> Element {
    let form = props.form.clone();
    let value = if is_quoted { form.quoted_value(field) } else { form.value(field).to_owned() };
    let changed = send(&props.on, move |event: Event| {
        let typed = value_of(&event);
        let text = if is_quoted {
            form.with_quoted(field, &typed)
        } else {
            form.with(field, &narrowed_outside_quotes(&typed))
        };
        Some(change(&text))
    });
    el("input")
        .class("part")
        .id(format!("part-{}", field.from))
        // What the user types stays while the page is rendered, but only as long as the text has this value.
        .key(format!("{} {value}", props.refused_texts))
        .label(label.to_owned())
        .attr("size", columns(&value).max(1))
        .attr("spellcheck", "false")
        .attr("autocapitalize", "off")
        .title(value.clone())
        .first_value(value)
        .on_change(changed)
}
