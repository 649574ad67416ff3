//! Names the rules that are switched off or changed, in a corner. So a picture of the run never looks like one of the
//! real protocol.

use recraft_protocol::rules::Rule;
use recraft_sim::world::World;
use recraft_telling::words::settings::missing_rule;
use recraft_words::t;

use crate::facts::RULES_MAX;
use crate::geometry::pt;
use crate::layout::{NOTE, is_wide};
use crate::palette::Ink;
use crate::scene::{Align, BOLD, Mark, Scene, Words};
use crate::text::{clip, width};
use crate::view::View;

const SIZE: f32 = 13.0;
/// The text size on a wide stage.
const SIZE_WIDE: f32 = 15.0;

/// Each rule has a line below the clusters. The layout leaves room for them.
pub(super) fn changed_rules(world: &World, view: &View, scene: &mut Scene) {
    let size = if scene.width > 700.0 { SIZE_WIDE } else { SIZE };
    let mut y = scene.height - NOTE / 2.0;
    let right = scene.width - size;
    let words = |text: &str, x: f32, y: f32, ink| Words {
        align: Align::Start,
        ground: true,
        ..Words::new(clip(text, size, right - x), pt(x, y), size, ink)
    };
    if let Some(rules) = world.changed_rules() {
        let names: Vec<_> = rules.rules().map(Rule::name).collect();
        let text = t!("Changed rules: {names}", names = names.join(", "));
        scene.marks.push(Mark::Words(words(&text, size, y, Ink::Text)));
        y -= NOTE;
    }
    let notes = world.settings().mistakes.iter().count() + usize::from(world.changed_rules().is_some());
    for mistake in world.settings().mistakes.iter().take(RULES_MAX) {
        let (title, name) =
            (t!("Rule off:"), if view.is_puzzle { t!("Which one?") } else { missing_rule(mistake) });
        let (x, (covered, high)) = (3.7 * size + BOLD * width(title, size), view.covered.corner);
        // On a tall stage, the row of the tools has room for two short lines.
        let is_covered = x + width(name, size) > scene.width - covered;
        let has_room = high >= 2.0 * NOTE && notes == 1 && !is_wide((view.width, view.height));
        let (x, first) = if is_covered && has_room { (0.7 * size, y - NOTE) } else { (x, y) };
        scene.marks.extend([
            Mark::Switch(pt(1.8 * size, first), size),
            Mark::Words(Words { bold: true, ..words(title, 3.3 * size, first, Ink::Alarm) }),
            Mark::Words(words(name, x, y, Ink::Text)),
        ]);
        y -= NOTE;
    }
}
