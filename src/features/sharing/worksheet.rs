//! A worksheet of this moment: the question, the logs, empty rows for afterwards, and a QR code of the solution.

use recraft_explain::words::turn as words;
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_lesson::{BeatText, Layout, SymbolKind, with_node_names};
use recraft_scene::board::worksheet as pictures;
use recraft_scene::compose::still_at;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::view::{BoardView, View};
use recraft_session::{Session, YouCard};
use yew::prelude::*;

use super::address::{OnStage, Purpose};
use super::qr;
use super::view::{Form, Link};
use crate::browser;
use crate::features::stage::cue::cue;
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::picture::picture;

/// The width of the pictures, and the height of a row and of what is above the rows, in pixels. With seven rows, both
/// pictures fit on one page.
const WIDTH: f32 = 860.0;
const ROW: f32 = 46.0;
const HEAD: f32 = 100.0;

/// What is printed.
pub struct Sheet {
    /// Who the reader is, if the sheet shows only what one node knows.
    pub role: Option<String>,
    pub question: String,
    pub choices: Vec<String>,
    pub now: Scene,
    /// A node cannot know what the others will have, so its sheet has no such rows.
    pub afterwards: Option<Scene>,
}

impl Sheet {
    pub fn of(stage: OnStage<'_>) -> Self {
        let names = stage.session.names();
        let session = stage.session;
        let world = session.world();
        let height = (HEAD + ROW * world.servers().count() as f32).min(WIDTH);
        let view = View {
            theme: Theme::LightContrast,
            asks: stage.activity.hides_the_answer(session),
            is_puzzle: session.is_puzzle(),
            ..View::sized(WIDTH, height)
        };
        // The sheet has no caption that could light anything, and its rows are filled in with terms.
        let cue = cue(stage.activity, session, view.theme).unlit().showing(SymbolKind::Terms);
        let (question, choices) = question(session);
        let alone = if session.sees_only_own_node() { session.you() } else { None };
        let Some(node) = alone else {
            let [now, afterwards] = pictures(world, &view, &cue);
            return Self { role: None, question, choices, now, afterwards: Some(afterwards) };
        };
        let role = match session.you_card() {
            Some(YouCard::Turn(turn)) => words::role(&turn, names),
            _ => t!("You are {node}", node = names.of(node)),
        };
        let role = t!("{role}. You see only what {node} knows.", role, node = names.of(node));
        let board = (stage.activity.layout(session) != Layout::Ring).then(BoardView::default);
        let now = still_at(world, &View { board, you: session.you_in_picture(), terms: true, ..view }, &cue);
        Self { role: Some(role), question, choices, now, afterwards: None }
    }
}

/// The question on the stage, with its choices.
fn question(session: &Session) -> (String, Vec<String>) {
    let names = session.names();
    if let Some(YouCard::Turn(turn)) = session.you_card() {
        let text = two_sentences(words::situation(&turn, names), words::question(&turn, names));
        return (text, turn.answers().into_iter().map(|answer| words::label(&turn, answer, names)).collect());
    }
    let card = session.lesson();
    match card.as_ref().and_then(|card| card.says()) {
        Some(BeatText::Question { text, choices, .. }) => (
            with_node_names(text, names),
            choices.iter().map(|choice| with_node_names(choice, names)).collect(),
        ),
        // The empty rows are missing.
        _ if session.sees_only_own_node() => (t!("What happens next?").into(), Vec::new()),
        says => {
            let next = t!("What happens next? Write the terms of the entries into the empty rows.");
            // What comes next depends on the move, which the picture does not show.
            if let Some(BeatText::Caption { text, your_move: Some(_), .. }) = says {
                return (two_sentences(with_node_names(text, names), next), Vec::new());
            }
            (next.into(), Vec::new())
        }
    }
}

pub fn worksheet(form: &Form, page: &Page) -> Html {
    let stage = OnStage::of(page);
    let sheet = Sheet::of(stage);
    let link = form.link_to(&stage.address(Purpose::Solution));
    let solution = match qr::code(&link) {
        Ok(code) => el("figure").child(code).child(el("figcaption").child(t!("Solution"))),
        Err(why) => qr::or_file(why, form, page),
    };
    let print = button("button primary").id("print-worksheet").on_click(|_: MouseEvent| browser::print());
    div("worksheet")
        .id("worksheet")
        .attr("data-link", if let Link::Made(link) = link { Some(link) } else { None })
        .child(print.child(t!("Print")))
        .child(
            div("head")
                .child(
                    div("")
                        .child(el("h3").child(page.session.title().to_string()))
                        .child(p("name").child(t!("Name:")))
                        .child(sheet.role.map(|role| p("").child(el("strong").child(role))))
                        .child(p("").child(sheet.question))
                        .child(el("ul").children(sheet.choices.iter().map(|choice| el("li").child(choice)))),
                )
                .child(solution),
        )
        .child(figure(t!("Now"), &sheet.now))
        .child(sheet.afterwards.map(|afterwards| figure(t!("Afterwards"), &afterwards)))
        .into()
}

fn figure(title: &'static str, scene: &Scene) -> Element {
    el("figure").child(el("figcaption").child(title)).child(picture(scene, t!("The logs as rows").into()))
}
