//! The help: the language and the theme, what the keys do, and what the symbols on the stage mean.

use recraft_explain::words::legend::{Item, LegendSymbol, legend};
use recraft_explain::words::papers::Rpc;
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_scene::palette::Theme;
use recraft_scene::svg::legend_mark;
use recraft_session::{acts, link};
use yew::prelude::*;

use crate::browser::{languages, value_of};
use crate::features::lanes::downtime::legend_item;
use crate::msg::{Dialog, Msg};
use crate::page::Page;
use crate::page::device::Device;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, fragment, p};
use crate::ui::gloss::terms;
use crate::ui::icon::Icon;
use crate::ui::menu::menu;
use crate::ui::press::{icon_button, press};

/// Where the publisher of this lab has put the manual and the source code. Only the publisher knows that.
const MANUAL: Option<&str> = option_env!("RECRAFT_MANUAL");
const SOURCE: Option<&str> = option_env!("RECRAFT_SOURCE");

/// The URL of a file of the project, if the publisher has named the repository.
pub fn source_url(file: &str) -> Option<String> {
    let repository = SOURCE?;
    if repository.is_empty() {
        None
    } else {
        Some(format!("{}/blob/HEAD/{file}", repository.trim_end_matches('/')))
    }
}

#[derive(PartialEq)]
pub struct Props {
    theme: Theme,
    /// `None` follows the system.
    chosen_theme: Option<link::Theme>,
    /// An embedded lab has no search, and takes its theme from the page around it.
    is_embedded: bool,
    on: Callback<Msg>,
}

impl Props {
    pub fn of(page: &Page) -> Self {
        Self {
            theme: page.device.palette(),
            chosen_theme: page.device.theme,
            is_embedded: page.embedded.is_some(),
            on: page.on.clone(),
        }
    }
}

/// The legend shows its symbols in the colour of the first cluster.
const HUE: u16 = 250;
const SIZE: f32 = 44.0;

/// The keys of the page, with the most important ones first. The table of acts has the others.
fn keys() -> [(&'static [&'static str], &'static str); 34] {
    [
        (&["Space"], t!("Play or pause")),
        (&["→", "."], t!("Step to the next event")),
        (&["←", ","], t!("Step back to the previous event")),
        (&["Home", "End"], t!("Go to the beginning, go to the latest moment")),
        (&["Ctrl Z", "Ctrl ⇧ Z"], t!("Undo or redo")),
        (&["N", "B"], t!("Go to the next or previous step, such as an election or a step of a split")),
        (&["N", "Enter"], t!("In a lesson: continue, or skip the part that is playing")),
        (&["B"], t!("In a lesson: go back")),
        (&["1 – 9"], t!("In a lesson, at a question: choose the answer with this key; R shows what happens")),
        (&["P"], t!("Presenter view: only the stage and large text")),
        (&["+", "−"], t!("Faster, slower")),
        (&["1 – 9"], t!("Select node n1 … n9")),
        (
            &["X"],
            t!("Cut: draw a line through a cluster to cut the network, or from node to node to cut a link"),
        ),
        (&["F"], t!("Zoom to the selected cluster, or fit everything to the screen")),
        (
            &["+", "−", "0", "← ↑ ↓ →"],
            t!("When the stage has the focus: zoom in, zoom out, fit to screen, move"),
        ),
        (&["W"], t!("Write a key")),
        (&["O"], t!("Go to the text view: clusters, nodes and messages as a list")),
        (&["[", "]"], t!("Go to the previous or next event of the selected item")),
        (&["E"], t!("Show or hide the terms of entries, and outside the Sandbox those of nodes")),
        (&["L"], t!("Show the logs as rows, or the ring again")),
        (&["⇧ ← ↑ ↓ →"], t!("When the stage has the focus: select the next entry in the rows")),
        (&["S"], t!("Start from logs that you type or paste")),
        (&["G"], t!("Show or hide who can win an election")),
        (&["U"], t!("Show or hide which entries are safe")),
        (&["Q"], t!("Show a QR code of this moment")),
        (&["M"], t!("Add this as a slide to your lecture")),
        (
            &["Page ↓", "Page ↑"],
            t!("In a lecture, and for logs in the presenter view: one step on, one step back"),
        ),
        (
            &["Page ↓", "Page ↑", "B"],
            t!("In the presenter view of a run: go along the bar, and press its button"),
        ),
        (&["B", "."], t!("In a lecture: make the screen black, or show it again")),
        (&["K"], t!("Open the legend: what the symbols on the stage mean")),
        (&["V"], t!("Show or hide the details")),
        (&["Ctrl K"], t!("Search for any action, view, scenario or lesson")),
        (&["Esc"], t!("Close, or clear the selection")),
        (&["?"], t!("Open this help")),
    ]
}

pub fn help(props: &Props) -> Html {
    fragment()
    .child((!props.is_embedded).then(|| fragment().child(search_button(&props.on)).child(teach_button(&props.on))))
    .child(p("lead")
        .child(t!("Every node here runs the real protocol. The nodes of a cluster agree on one log: the leader appends entries, and commits a new entry when a quorum has it. With ReCraft, clusters can change members, split and merge while they keep serving clients.")))
    .child(choices(props))
    .child(el("h3").child(t!("Keyboard shortcuts")))
    .child(
        checkbox("character-keys", Device::uses_characters(), Callback::from(|_: Event| {
            Device::use_characters(!Device::uses_characters());
        }))
        .child(t!("Use single-key shortcuts (switch this off for a screen reader or speech control)")),
    )
    .child(el("dl")
        .class("keys")
        .children(keys().map(|(keys, does)| el("div")
            .child(el("dt").children(keys.iter().map(|key| el("kbd").child(key))))
            .child(el("dd").child(does))))
        .children(acts::keys().map(|(key, does)| el("div")
            .child(el("dt").child(el("kbd").child(key.to_ascii_uppercase())))
            .child(el("dd").child(does)))))
    .child(el("h3").child(t!("Glossary")))
    .child(el("dl")
        .class("words")
        .children(terms().iter().map(|(term, meaning)| el("div").child(el("dt").child(term)).child(el("dd").child(meaning)))))
    .child(el("h3").child(t!("On the stage")))
    .child(el("ul")
        .class("legend")
        .children(legend().iter().map(|item| sign(item, props.theme))).child(legend_item(props.theme))).into()
}

/// Its id begins with `prefix`, because a page and the run behind it both have this button.
pub fn help_button(prefix: &str, on: &Callback<Msg>) -> Element {
    let label = t!("Help: symbols, terms and shortcuts");
    icon_button(Icon::Help, label, t!("Help: symbols, terms and shortcuts (?)"))
        .id(format!("{prefix}help-button"))
        .on_click(press(on, Msg::Open(Some(Dialog::Help))))
}

/// The way to Search on a phone, whose header has no room for it.
fn search_button(on: &Callback<Msg>) -> Element {
    button("button wide")
        .id("help-search")
        .on_click(press(on, Msg::Open(Some(Dialog::Search))))
        .child(Icon::Search.draw())
        .child(t!("Search"))
}

/// Opens Teach on a phone, whose header has no room for its tab.
fn teach_button(on: &Callback<Msg>) -> Element {
    button("button wide")
        .id("help-teach")
        .on_click(press(on, Msg::Open(Some(Dialog::Teach))))
        .child(Dialog::Teach.title())
}

fn choices(props: &Props) -> Element {
    let link = |url: Option<&'static str>, name: &'static str| {
        let url = url?;
        if url.is_empty() {
            return None;
        }
        Some(
            el("a")
                .class("link")
                .attr("href", url)
                .attr("target", "_blank")
                .attr("rel", "noopener")
                .child(name),
        )
    };
    div("row help-choices")
        .child(language_menu(&props.on))
        .child((!props.is_embedded).then(|| theme_menu(props)))
        .child(link(MANUAL, t!("Manual")))
        .child(link(SOURCE, t!("Source code")))
}

fn theme_menu(props: &Props) -> Element {
    let themes = [
        (None, t!("Same as the system")),
        (Some(link::Theme::Light), t!("Light")),
        (Some(link::Theme::Dark), t!("Dark")),
        (Some(link::Theme::Contrast), t!("High contrast")),
    ];
    let choices =
        themes.map(|(theme, name)| (name.to_owned(), theme == props.chosen_theme, Msg::Theme(theme)));
    let menu = menu("theme", &props.on, vec![("", choices.into())]);
    el("label").class("field").child(el("span").child(t!("Theme"))).child(menu)
}

/// The menu of languages. Each language has its own name for itself.
fn language_menu(on: &Callback<Msg>) -> Html {
    let chosen = on.reform(|event: Event| Msg::Language(value_of(&event)));
    el("label")
        .class("field")
        .child(el("span").child(t!("Language")))
        .child(el("select").class("select").id("language").on_change(chosen).children(
            languages().into_iter().map(|(name, own_name)| {
                let is_spoken = name == recraft_i18n::language();
                el("option")
                    .attr("lang", name.clone())
                    .value(name)
                    .attr("selected", is_spoken)
                    .child(own_name)
            }),
        ))
        .into()
}

pub fn sign(item: &Item, theme: Theme) -> Html {
    let drawing = Html::from_html_unchecked(legend_mark(item.mark, HUE, theme, SIZE).into());
    let rpc = if let LegendSymbol::Message(glyph) = item.mark { Rpc::of_glyph(glyph) } else { None };
    let title = rpc.map_or_else(|| item.title.to_owned(), |rpc| with_brackets(item.title, rpc.name()));
    el("li")
        .child(el("span").attr("aria-hidden", "true").child(drawing))
        .child(el("div").child(el("strong").child(title)).child(el("p").child(item.meaning)))
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_key_in_the_manual_is_in_the_help() {
        let own = keys().into_iter().flat_map(|(keys, _)| keys.iter().map(|key| key.replace(' ', "+")));
        let all: Vec<String> =
            own.chain(acts::keys().map(|(key, _)| key.to_ascii_uppercase().into())).collect();
        let described: String = keys().map(|(_, does)| does).join(" ") + " ";
        let mut checked = 0;
        for page in
            ["docs/guide", "docs/lessons", "docs/failures", "docs/sandbox", "crates/lab/session/README"]
        {
            let text = std::fs::read_to_string(format!("{}/{page}.md", env!("CARGO_MANIFEST_DIR"))).unwrap();
            let prose = text.split("```").step_by(2).flat_map(|part| part.split('`').skip(1).step_by(2));
            let is_key = |code: &&str| {
                code.starts_with("Ctrl+") || code.len() == 1 && code.starts_with(char::is_uppercase)
            };
            // The editor has its own key for suggestions.
            for key in
                prose.filter(is_key).filter(|key| *key != "Ctrl+Space").map(|key| key.replace("Shift", "⇧"))
            {
                let is_answer = ("A"..="C").contains(&key.as_str());
                assert!(
                    all.contains(&key) || is_answer || described.contains(&format!(" {key} ")),
                    "{page}: {key}"
                );
                checked += 1;
            }
        }
        assert!(checked > 15, "{checked}");
    }

    #[test]
    fn no_act_has_a_key_of_the_page() {
        for (key, does) in acts::keys() {
            let key = key.to_ascii_uppercase().to_string();
            assert!(
                keys().iter().all(|(own, _)| !own.contains(&key.as_str())),
                "{key} is not only for: {does}"
            );
        }
    }
}
