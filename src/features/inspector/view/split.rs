//! The editor of a split: the new cluster of each node, and the keys between the clusters. The stage shows the same
//! draft.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::NodeSet;
use recraft_scene::palette::{Theme, Tone};
use recraft_session::Action;
use recraft_session::draft::{Redraft, SplitDraft, parts_max};
use yew::prelude::*;

use super::parts::{finish, outcome};
use crate::browser::value_of;
use crate::features::inspector::cards::ClusterCard;
use crate::msg::Msg;
use crate::ui::colour::css;
use crate::ui::element::{button, div, el, p, section, span};
use crate::ui::gloss::glossed;
use crate::ui::press::{act, send};

/// `hues` are the colours of the new clusters on the stage.
pub fn split_editor(
    card: &ClusterCard,
    draft: &SplitDraft,
    hues: &[u16],
    theme: Theme,
    on: &Callback<Msg>,
    names: &NodeNames,
) -> Html {
    let problems = draft.problems();
    let warnings: Vec<_> = if problems.is_empty() {
        draft.stuck(&card.down, names).into_iter().chain(draft.warning(names)).collect()
    } else {
        Vec::new()
    };
    let clusters = (0..draft.parts()).map(|part| draft.name(part).to_string());
    section("editor")
        .id("split-editor")
        .label(t!("Split {cluster}", cluster = card.id))
        .child(parts_chooser(draft, parts_max(&card.config.members), on))
        .child(members(draft, &card.down, hues, theme, on, names))
        .child(boundaries(draft, on))
        .child(outcome(clusters.zip(draft.proposed()).collect(), names))
        .children(problems.iter().map(|problem| p("note bad").role("status").child(problem)))
        .children(warnings.into_iter().map(|text| p("note warn").role("status").child(text)))
        .child(p("dim small").child(glossed(&t!(
            "First, C_joint commits with {quorum} of {members} nodes. From then on, a new leader needs votes from every group. Then C_new commits with a majority of the leader's own group, and each group continues in epoch {epoch}.",
            quorum = card.config.quorum,
            members = card.config.members.len(),
            epoch = card.epoch + 1
        ))))
        .child(
            div("row").child(finish(
                "split",
                t!("Split {cluster} into {parts} clusters", cluster = card.id, parts = draft.parts()),
                draft.command(),
                on,
            )),
        )
        .into()
}

fn parts_chooser(draft: &SplitDraft, most: usize, on: &Callback<Msg>) -> Option<Html> {
    let one = |parts: usize| {
        el("button")
            .truth("aria-pressed", parts == draft.parts())
            .on_click(act(on, Action::Redraft(Redraft::Parts(parts))))
            .child(parts)
    };
    (most > 2).then(|| {
        div("row")
            .role("group")
            .label(t!("Number of new clusters"))
            .child(span("label grow").child(t!("New clusters")))
            .child(div("segmented").children((2..=most).map(one)))
            .into()
    })
}

/// A button for each node, in the colour of its new cluster. It moves the node to the next cluster.
fn members(
    draft: &SplitDraft,
    down: &NodeSet,
    hues: &[u16],
    theme: Theme,
    on: &Callback<Msg>,
    names: &NodeNames,
) -> Html {
    let one = |(node, home)| {
        let hue = |tone| css(hues.get(home).copied().unwrap_or_default(), 2, tone, theme);
        let own = draft.name(home);
        let next = draft.name((home + 1) % draft.parts());
        button("pick")
            .key(format!("{node}"))
            .id(format!("home-{node}"))
            .attr("data-home", own.to_string())
            .title(t!(
                "{node} goes to {cluster}. Press to move it to {next}",
                node = names.of(node),
                cluster = own,
                next
            ))
            .style(format!("--hue:{};--tint:{}", hue(Tone::Word), hue(Tone::Tint)))
            .on_click(act(on, Action::Redraft(Redraft::SendOn(node))))
            .child(el("strong").child(names.of(node)))
            .child(el("small").child(if down.contains(node) {
                t!("down").to_owned()
            } else {
                own.to_string()
            }))
    };
    div("picks")
        .role("group")
        .label(t!("Press a node to move it to the next cluster"))
        .children(draft.homes().map(one))
        .into()
}

fn boundaries(draft: &SplitDraft, on: &Callback<Msg>) -> Html {
    let one = |(place, key): (usize, &String)| {
        el("label")
            .class("field")
            .key(place)
            .child(el("span").child(t!("First key of {cluster}", cluster = draft.name(place + 1))))
            .child(
                el("input")
                    .class("input")
                    .id(format!("cut-{place}"))
                    .attr("maxlength", "16")
                    .attr("autocapitalize", "off")
                    .attr("spellcheck", "false")
                    .value(key.clone())
                    .on_input(send(on, move |event: InputEvent| {
                        Some(Msg::Act(Action::Redraft(Redraft::Cut(place, value_of(&event)))))
                    })),
            )
    };
    div("cuts").children(draft.cuts().iter().enumerate().map(one)).into()
}
