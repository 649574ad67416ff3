//! The quorums: which responses are being counted, and what the quorums before and after a change have in
//! common. Also has a calculator of membership changes.

use recraft_explain::waiting::Tally;
use recraft_explain::words::lists::all_of;
use recraft_i18n::punctuation::{with_colon, with_full_stop};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::quorum::Quorum;
use recraft_scene::palette::Tone;
use yew::prelude::*;

use crate::features::ViewProps;
use crate::ui::colour::css;
use crate::ui::element::{component, div, el, fragment, span};
use crate::ui::press::{cluster_link, node_link};

use super::figure_5::{self, Calculator};
use super::model::Quorums;

pub fn quorums(props: &ViewProps<Quorums>) -> Html {
    let quorums = &props.shown;
    let hue = format!("--hue:{}", css(quorums.hue, 2, Tone::Solid, props.theme));
    div("quorums")
        .style(hue)
        .attr("data-quorums", quorums.cluster.map(|cluster| cluster.to_string()))
        .child(
            el("section")
                .label(t!("Current quorums"))
                .child(el("h3").child(
                    quorums.cluster.map(|cluster| {
                        fragment().child(span("swatch")).child(cluster_link(&props.on, cluster))
                    }),
                ))
                .child(el("p").role("status").child(with_full_stop(&quorums.says)))
                .child(counts(props)),
        )
        .child(component::<Calculator>(figure_5::Props { members: quorums.members }))
        .into()
}

/// What is being counted, and what an election and a commit need. The element around it sets `--hue`.
pub fn counts(props: &ViewProps<Quorums>) -> Html {
    let quorums = &props.shown;
    fragment()
        .child(group(t!("Votes being counted"), &quorums.counting, props))
        .child(group(t!("An election needs"), &quorums.election, props))
        .child(group(t!("A commit needs"), &quorums.commit, props))
        .child(quorums.change.as_ref().map(|change| overlap(change, &props.names)))
        .into()
}

fn group(title: &str, counts: &[Tally], props: &ViewProps<Quorums>) -> Html {
    if counts.is_empty() {
        return Html::default();
    }
    div("counts")
        .child(el("h4").child(title.to_owned()))
        .children(counts.iter().enumerate().map(|(place, count)| {
            div("count")
                .child(span("need").child(if place > 0 { t!("and ") } else { "" }).child(t!(
                    "{need} of {of}",
                    need = count.need,
                    of = count.of.len()
                )))
                .child(el("ul").children(count.of.iter().map(|node| {
                    let (class, word) = if count.have.contains(node) {
                        ("given", t!("yes"))
                    } else if props.shown.up.contains(node) {
                        ("open", t!("not yet"))
                    } else {
                        ("gone", t!("down"))
                    };
                    el("li")
                        .class("vote")
                        .class(class)
                        .child(node_link(&props.on, node, &props.names))
                        .child(span("hidden-visually").child(with_colon("", word)))
                })))
                .child(span("dim small").child(missing(count)))
        }))
        .into()
}

fn missing(count: &Tally) -> String {
    let have = count.of.intersection(&count.have);
    match count.need.saturating_sub(have.len()) {
        0 => t!("enough").into(),
        more => t!("{more} more needed", more),
    }
}

/// How much the quorums before and after a change overlap.
fn overlap((old, new): &(Quorum, Quorum), names: &NodeNames) -> Html {
    let size = |quorum: &Quorum| {
        all_of(quorum.0.iter().map(|count| t!("{need} of {of}", need = count.need, of = count.of.len())))
    };
    let verdict = match old.least_overlap(new) {
        0 => t!(
            "These quorums might not overlap: a leader elected after the change might not have everything that was committed before it."
        )
        .to_owned(),
        least => t!(
            "Any two of these quorums have at least {least} of {shared} in common: a leader elected after the change has everything that was committed before it.",
            least,
            shared = names.list(&old.voters().intersection(&new.voters()))
        ),
    };
    div("counts")
        .child(el("h4").child(t!("Before and after")))
        .child(el("p").child(t!(
            "A commit before the change needs {before}; an election after it needs {after}. {verdict}",
            before = size(old),
            after = size(new),
            verdict
        )))
        .into()
}
