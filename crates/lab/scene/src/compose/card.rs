//! A picture of a run with two lines of words below it, which a reader can keep and send to others.

use recraft_explain::membership::Membership;
use recraft_lesson::Cue;
use recraft_sim::world::World;

use crate::geometry::pt;
use crate::motion::Motion;
use crate::palette::{Ink, Theme};
use crate::scene::{Align, BOLD, Mark, Scene, Words};
use crate::subject::of_run::RunSource;
use crate::text::{width, wrap};
use crate::view::{Labels, View};

/// The width and the height, in CSS pixels.
pub const CARD_SIZE: (f32, f32) = (520.0, 540.0);
const PICTURE_HIGH: f32 = 436.0;
const MARGIN: f32 = 24.0;
const HEADLINE: f32 = 25.0;
const NOTE: f32 = 17.0;
const BRAND: &str = "ReCraft Lab";

pub struct CardWords<'a> {
    pub headline: &'a str,
    /// It must name the rule that is off, because the picture does not.
    pub note: &'a str,
}

/// The card with this moment of a run.
#[must_use]
pub fn card(world: &World, cue: &Cue, theme: Theme, words: &CardWords<'_>) -> Scene {
    let (wide, high) = CARD_SIZE;
    let view =
        View { width: wide, height: PICTURE_HIGH, theme, labels: Labels::Few, tidy: true, ..View::default() };
    let source = RunSource::new(world, None, &view, cue, None, &Membership::new());
    let mut subject = source.subject();
    subject.switched_rules.clear();
    if subject.conflict.is_none() && world.checks().first_violation().is_some() {
        subject.conflict = source.disagreement();
        // The checks name witnesses, which a card cannot explain.
        for node in &mut subject.nodes {
            node.is_alarmed = false;
        }
    }
    let mut scene = super::compose(&subject, &view, &mut Motion::new(), 0.0);
    scene.height = high;

    let room = wide - 2.0 * MARGIN;
    let line = |text: &str, y: f32, size: f32, ink: Ink| Words {
        align: Align::Start,
        ..Words::new(text, pt(MARGIN, y), size, ink)
    };
    let size = HEADLINE.min(room / (BOLD * width(words.headline, 1.0)));
    scene.marks.push(Mark::Words(Words { bold: true, ..line(words.headline, 458.0, size, Ink::Text) }));
    let brand_wide = BOLD * width(BRAND, NOTE);
    let mut y = 490.0;
    for text in wrap(words.note, NOTE, room - brand_wide - MARGIN, 2) {
        scene.marks.push(Mark::Words(line(&text, y, NOTE, Ink::Muted)));
        y += 1.35 * NOTE;
    }
    let brand = Words::new(BRAND, pt(wide - MARGIN, 490.0 + 1.35 * NOTE), NOTE, Ink::Text);
    scene.marks.push(Mark::Words(Words { bold: true, align: Align::End, ..brand }));
    scene
}
