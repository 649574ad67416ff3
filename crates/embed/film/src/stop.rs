//! What stands beside the picture where the film stops: the same words and buttons as in the card of the lab.

use recraft_explain::facts::Facts;
use recraft_explain::outline::{OnStage, Outline};
use recraft_explain::words::lists::duration;
use recraft_i18n::punctuation::with_whole_logs;
use recraft_i18n::t;
use recraft_lesson::{Beat, BeatText, Piece, Press, Shown, Spot};
use recraft_scenario::lesson::{is_long_caption, step_count, word_for_next};
use recraft_scenario::moves::{Choice, instruction, label};
use recraft_scene::board::in_words;
use recraft_scene::icons;
use recraft_scene::name_look::{self, NameLook};
use recraft_scene::palette::{Ink, Theme, Tone, rgb};
use recraft_scene::scene::Scene;
use recraft_sim::world::World;
use serde::Serialize;

use crate::renderer::{FilmRenderer, Reel};
use crate::story::{Host, Need, Story};

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Stop {
    /// The number with which the element sends the lab to this caption, when the lab takes over.
    step: usize,
    /// The hash of the state, as in the lab's `state()`.
    hash: String,
    /// The length of the reel that leads here.
    reel_ms: u32,
    /// What the card says while this reel plays.
    meanwhile: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    title: Option<String>,
    /// Such as “3 of 5”.
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<String>,
    says: Vec<Words>,
    /// Whether the caption gets smaller letters on the lab's own page.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_long: bool,
    /// At the end: what the reader knows now.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    learned: Vec<Vec<Words>>,
    /// The name of the main button.
    next: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    needs_program: Option<Need>,
    /// Whether the main button starts the figure again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_last: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    your_move: Option<YourMove>,
    /// The picture in words.
    outline: Vec<String>,
}

/// A part of a caption with one look.
#[derive(Clone, Debug, Default, Serialize)]
struct Words {
    text: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    bold: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    code: bool,
    /// If they name something on the stage: the class of their look.
    #[serde(skip_serializing_if = "Option::is_none")]
    named: Option<&'static str>,
    /// Whether they are a name that must stay in one line.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    whole: bool,
    /// The colours behind the letters and of the letters, if they are those of a cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    tint: Option<Colour>,
    #[serde(skip_serializing_if = "Option::is_none")]
    hue: Option<Colour>,
}

/// A colour in light and in dark mode.
pub(crate) type Colour = [String; 2];

pub(crate) fn colour(ink: Ink) -> Colour {
    [Theme::Light, Theme::Dark].map(|theme| rgb(ink, theme).hex())
}

#[derive(Clone, Debug, Serialize)]
struct YourMove {
    /// What to press on the stage. `None` if all targets are buttons of the card.
    how: Option<Sign>,
    targets: Vec<Target>,
}

#[derive(Clone, Debug, Serialize)]
struct Sign {
    text: String,
    icon: &'static str,
    filled: bool,
}

#[derive(Clone, Debug, Serialize)]
struct Target {
    sign: Sign,
    /// `None` for a button of the card.
    area: Option<Area>,
}

/// The middle and the size of a thing on the stage.
#[derive(Clone, Debug, Serialize)]
struct Area {
    x: i32,
    y: i32,
    width: i32,
    height: i32,
    round: bool,
}

impl Stop {
    /// The renderer has just drawn the reel that leads to this place.
    pub(crate) fn at(story: &Story, place: usize, renderer: &FilmRenderer<'_>, reel: &Reel) -> Self {
        let world = renderer.world();
        let facts = Facts::of(world);
        let stage = OnStage { is_moving: false, shows_quorum: reel.last.cue.shows_quorum() };
        let mut outline = Outline::of_run(world, &facts, &facts.asked_keys(), stage).lines(world.names());
        let view = renderer.view_at(place);
        if view.board.is_some() && story.need(place) != Some(Need::Here) {
            outline.extend(in_words(world, &view));
        }
        Self {
            step: story.step_at(place),
            hash: format!("{:016x}", world.state_hash()),
            reel_ms: reel.animation.length_once_ms(),
            meanwhile: meanwhile(reel.left_out_us),
            title: title(story, place).map(str::to_owned),
            count: if story.host == Host::Figure { step_count(&story.lesson, place) } else { None },
            says: words_of(story.caption(place), story, place, world),
            is_long: is_long_caption(story.caption(place)),
            learned: story.learned_at(place).iter().map(|what| words_of(what, story, place, world)).collect(),
            next: next(story, place),
            needs_program: story.need(place),
            is_last: story.is_last(place),
            your_move: your_move(story.presses(place), &reel.last, world),
            outline,
        }
    }
}

/// Without this, a reader would take the film for the whole time between two captions.
fn meanwhile(left_out_us: u64) -> String {
    if left_out_us == 0 {
        return t!("Playing…").into();
    }
    t!("Playing… The film leaves out {time}.", time = duration(left_out_us))
}

/// The title above the first caption.
pub(crate) fn title(story: &Story, place: usize) -> Option<&str> {
    let title = &story.lesson.title;
    match &story.beat(place)?.says {
        BeatText::Caption { text, .. } if place == 0 && !title.is_empty() && title != text => Some(title),
        _ => None,
    }
}

/// The caption at a place, or another text that stands there.
fn words_of(text: &str, story: &Story, place: usize, world: &World) -> Vec<Words> {
    let beat = story.beat(place);
    let phrases = match beat.map(|beat| &beat.says) {
        Some(BeatText::Caption { phrases, .. }) => &phrases[..],
        _ => &[],
    };
    let reader = story.reader_at(place).map(|you| you.node);
    let words = |piece: &Piece<'_>| {
        let text = with_whole_logs(&piece.shown(world.names()));
        let plain = Words {
            whole: piece.names.is_some() && name_look::stays_whole(&text),
            text,
            bold: piece.emphasis.is_bold,
            code: piece.emphasis.is_code,
            ..Words::default()
        };
        // At the end, the run has gone on. So the colours of the last caption could be wrong.
        match (piece.names, beat) {
            (Some(Shown::Node(node)), Some(_)) if reader == Some(node) => plain.with_look(NameLook::You),
            (Some(shown), Some(_)) => plain.with_look(NameLook::of(piece.text, shown, world)),
            _ => plain,
        }
    };
    name_look::pieces(text, phrases, world).iter().map(words).collect()
}

impl Words {
    fn with_look(mut self, look: NameLook) -> Self {
        self.named = Some(look.class());
        if let NameLook::Hue(hue) = look {
            self.tint = Some(colour(Ink::cluster(hue, 0, Tone::Tint)));
            self.hue = Some(colour(Ink::cluster(hue, 0, Tone::Word)));
        }
        self
    }
}

fn next(story: &Story, place: usize) -> String {
    if story.need(place) == Some(Need::Here) {
        return t!("Start the lab").into();
    }
    if story.is_last(place) {
        return t!("Start again").into();
    }
    let beat = story.beat(place);
    let of_side_road = beat.and_then(Beat::side_road).map(|(_, button)| button);
    if let Some(own) = of_side_road.or(beat.and_then(Beat::button)) {
        return story.plain(own);
    }
    if story.presses(place).is_empty() { word_for_next(&story.lesson, place) } else { t!("Show me") }.into()
}

fn your_move(presses: &[Press], scene: &Scene, world: &World) -> Option<YourMove> {
    if presses.is_empty() {
        return None;
    }
    let sign = |text, verb| {
        let icon = icons::of_verb(verb);
        Sign { text, icon, filled: icons::is_filled(icon) }
    };
    let mut targets = Vec::new();
    for press in presses {
        let area = scene.area_of(press.spot).map(|area| Area {
            x: area.centre().x.round() as i32,
            y: area.centre().y.round() as i32,
            width: area.w.round() as i32,
            height: area.h.round() as i32,
            round: matches!(press.spot, Spot::Node(_) | Spot::Cut(_) | Spot::Message(_)),
        });
        targets.push(Target { sign: sign(label(press, world), press.verb), area });
    }
    let how = instruction(presses, Choice::Guided, world.names()).map(|how| sign(how.text, how.verb));
    Some(YourMove { how, targets })
}
