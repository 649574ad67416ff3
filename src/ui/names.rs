//! The names in a caption. Each has the colour of its thing on the stage, and the thing pulses while the reader points at it.
//!
//! A name is a `span` without a role, so a screen reader reads the sentence in one piece. Only the first name of a paragraph is a
//! stop for Tab. The arrow keys lead to the others.
//!
//! The text of a caption has the numbers of its nodes. They give the colours, and only here do they become the names of the run.
//! So the sentences that the lab writes for a caption use [`NUMBERS`](recraft_i18n::NUMBERS), as authors do.

use recraft_i18n::NodeNames;
use recraft_i18n::punctuation::with_whole_logs;
use recraft_lesson::{Emphasis, Phrase, Shown, nodes_by_name, pieces, read_links};
use recraft_scenario::lesson::is_long_caption;
use recraft_scene::name_look::{self, NameLook};
use recraft_scene::palette::{Theme, Tone};
use recraft_session::Session;
use recraft_sim::server::Server;
use yew::prelude::*;

use crate::browser::focus_sibling;
use crate::msg::{Msg, StageMsg};
use crate::ui::colour::css;
use crate::ui::element::{Element, el, fragment, p, span};
use crate::ui::press::send;

/// A text whose words can name things on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words {
    pub text: String,
    pub phrases: Vec<Phrase>,
}

impl Words {
    /// A text that can contain what users have typed. Its brackets stay as they are.
    pub fn plain(text: impl Into<String>) -> Self {
        Self { text: text.into(), phrases: Vec::new() }
    }

    /// A text with links such as `[these](votes)`, as in a scenario.
    pub fn linked(written: &str) -> Self {
        let (text, phrases) = read_links(written);
        Self { text, phrases }
    }

    pub fn named(&self) -> Vec<Shown> {
        pieces(&self.text, &self.phrases).into_iter().filter_map(|piece| piece.names).collect()
    }
}

/// Draws captions with the colours that the stage has now.
#[derive(Clone, Copy)]
pub struct Names<'a> {
    pub session: &'a Session,
    pub theme: Theme,
    pub on: &'a Callback<Msg>,
}

impl Names<'_> {
    pub fn paragraph(self, words: &Words) -> Element {
        self.paragraph_with(&words.text, &words.phrases)
    }

    pub fn paragraph_with(self, text: &str, phrases: &[Phrase]) -> Element {
        let pieces = name_look::pieces(text, phrases, self.session.world());
        let first = pieces.iter().position(|piece| piece.names.is_some());
        let parts = pieces.iter().enumerate().map(|(place, piece)| {
            let words = match piece.names {
                Some(shown) => self.name(piece.text, shown, Some(place) == first).into(),
                None => Html::from(with_whole_logs(piece.text)),
            };
            with_emphasis(words, piece.emphasis)
        });
        p("caption-text").class_if("long", is_long_caption(text)).children(parts)
    }

    fn name(self, text: &str, shown: Shown, is_stop: bool) -> Element {
        let point = move || Msg::Stage(StageMsg::Point(Some(shown)));
        let stop_pointing = || Msg::Stage(StageMsg::Point(None));
        // A finger leaves at once, and has covered the name meanwhile. So its thing pulses until the next touch.
        let leave =
            send(self.on, move |event: PointerEvent| (event.pointer_type() != "touch").then(stop_pointing));
        let words = nodes_by_name(text, self.session.names());
        let name = span("named")
            .class_if("whole", name_look::stays_whole(&words))
            .attr("tabindex", if is_stop { "0" } else { "-1" })
            .on_pointer_down(self.on.reform(move |_: PointerEvent| point()))
            .on_pointer_move(self.on.reform(move |_: PointerEvent| point()))
            .on_pointer_leave(leave)
            .on_focus(self.on.reform(move |_: FocusEvent| point()))
            .on_blur(self.on.reform(move |_: FocusEvent| stop_pointing()))
            .on_key_down(go_to_other_name)
            .child(words);
        match look(text, shown, self.session) {
            NameLook::Hue(hue) => {
                let colour = |tone| css(hue, 0, tone, self.theme);
                name.style(format!("--tint:{};--hue:{}", colour(Tone::Tint), colour(Tone::Word)))
            }
            other => name.classes(other.class()),
        }
    }
}

/// An author's text whose names do not point at the stage, such as an answer on a button.
pub fn styled(text: &str, names: &NodeNames) -> Element {
    let pieces = pieces(text, &[]);
    fragment().children(
        pieces.iter().map(|piece| with_emphasis(with_whole_logs(&piece.shown(names)).into(), piece.emphasis)),
    )
}

fn with_emphasis(mut words: Html, emphasis: Emphasis) -> Html {
    if emphasis.is_code {
        words = el("code").child(words).into();
    }
    if emphasis.is_bold {
        words = el("strong").child(words).into();
    }
    words
}

#[expect(clippy::needless_pass_by_value, reason = "Yew passes events by value")]
fn go_to_other_name(event: KeyboardEvent) {
    let onward = match event.key().as_str() {
        "ArrowRight" => true,
        "ArrowLeft" => false,
        _ => return,
    };
    // Elsewhere, these keys move through time.
    event.prevent_default();
    focus_sibling(&event, onward);
}

/// How these words look, which name this thing. The reader's own node and the harm of their answer stand out.
pub fn look(text: &str, shown: Shown, session: &Session) -> NameLook {
    let world = session.world();
    match shown {
        Shown::Node(node) if session.you() == Some(node) => NameLook::You,
        // The reader's node cannot know which other nodes are down.
        Shown::Node(node) if session.sees_only_own_node() => {
            NameLook::of_member(world.server(node).map(Server::node_or_disk), world)
        }
        Shown::Index(index) if session.overwritten_index() == Some(index) => NameLook::Harm,
        _ => NameLook::of(text, shown, world),
    }
}
