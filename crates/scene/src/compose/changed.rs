//! Names the rules that are switched off or changed, in a corner. So a picture of the run never looks like one of the
//! real protocol.

use recraft_protocol::rules::Rule;
use recraft_sim::world::World;
use recraft_telling::words::settings::missing_rule;
use recraft_words::t;

use crate::geometry::pt;
use crate::layout::{SMALL, is_wide};
use crate::palette::Ink;
use crate::scene::{Align, Mark, Scene, Words};
use crate::text::wrap;
use crate::view::View;

const SIZE: f32 = 13.0;
/// The text size on a wide stage.
const SIZE_WIDE: f32 = 15.0;
/// At most this many rules are named.
const RULES_MAX: usize = 3;

pub(super) fn changed_rules(world: &World, view: &View, scene: &mut Scene) {
    let size = if scene.width > 700.0 { SIZE_WIDE } else { SIZE };
    let mut lines: Vec<String> = Vec::new();
    if let Some(rules) = world.changed_rules() {
        let names: Vec<_> = rules.rules().map(Rule::name).collect();
        lines.push(t!("Changed rules: {names}", names = names.join(", ")));
    }
    let name = |mistake| if view.is_puzzle { t!("Which one?") } else { missing_rule(mistake) };
    let off: Vec<&str> = world.settings().mistakes.iter().map(name).collect();
    // A small, low stage has no free corner, so one long line below the nodes covers least.
    let is_tight = scene.width < SMALL && is_wide((scene.width, scene.height));
    let room = if is_tight { scene.width - 6.0 * size } else { 11.0 * size };
    let named = off.iter().take(RULES_MAX).flat_map(|rule| wrap(rule, size, room, 2));
    lines.splice(0..0, named);
    // The last line is at the bottom.
    let bottom = scene.height - size;
    let at = |above: usize, x: f32| pt(x, bottom - 1.35 * size * above as f32);
    let words = |text: &str, at, ink| {
        let words = Words::new(text, at, size, ink);
        Words { align: Align::Start, ground: true, ..words }
    };
    let texts = lines.iter().rev().enumerate();
    scene.marks.extend(texts.map(|(above, text)| Mark::Words(words(text, at(above, size), Ink::Text))));
    if !off.is_empty() {
        let title = if off.len() == 1 { t!("Rule off:") } else { t!("Rules off:") };
        let title = words(title, at(lines.len(), 3.9 * size), Ink::Alarm);
        scene.marks.push(Mark::Switch(at(lines.len(), 2.1 * size), size));
        scene.marks.push(Mark::Words(Words { bold: true, ..title }));
    }
}
