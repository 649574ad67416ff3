//! Names the rules that are switched off or changed, in a corner. So a picture of the run never looks like one of the
//! real protocol.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;

use crate::geometry::pt;
use crate::layout::{NOTE, is_wide};
use crate::palette::Ink;
use crate::scene::{Align, BOLD, Mark, Words};
use crate::subject::Subject;
use crate::text::{clip, width};
use crate::view::View;

use super::labels::{Placer, Rank};

const SIZE: f32 = 13.0;
/// The text size on a wide stage.
const SIZE_WIDE: f32 = 15.0;

/// Each rule has a line below the clusters. The layout leaves room for them.
pub(super) fn changed_rules(subject: &Subject, view: &View, placer: &mut Placer) {
    let size = if view.width > 700.0 { SIZE_WIDE } else { SIZE };
    let mut y = view.height - NOTE / 2.0;
    let right = view.width - size;
    let words = |text: &str, x: f32, y: f32, ink| Words {
        align: Align::Start,
        ground: true,
        ..Words::new(clip(text, size, right - x), pt(x, y), size, ink)
    };
    if let Some(names) = &subject.changed_rules {
        let text = t!("Changed rules: {names}", names = names.join(signs().list));
        placer.offer(Rank::Reserved, [Mark::Words(words(&text, size, y, Ink::Text))]);
        y -= NOTE;
    }
    let is_on = subject.are_rules_on;
    let title = if is_on { t!("Rule on:") } else { t!("Rule off:") };
    let brief_title = if is_on { t!(in "rule": "On:") } else { t!(in "rule": "Off:") };
    let ink = if is_on { Ink::Text } else { Ink::Alarm };
    for &rule in &subject.switched_rules {
        let name = if view.is_puzzle { t!("Which one?") } else { rule };
        let fits = 3.7 * size + BOLD * width(title, size) + width(name, size) <= right;
        let title = if fits { title } else { brief_title };
        let note = |title_y: f32, name_x: f32| {
            vec![
                Mark::Switch { at: pt(1.8 * size, title_y), size, is_on },
                Mark::Words(Words { bold: true, ..words(title, 3.3 * size, title_y, ink) }),
                Mark::Words(words(name, name_x, y, Ink::Text)),
            ]
        };
        let mut choices = vec![note(y, 3.7 * size + BOLD * width(title, size))];
        // On a tall stage, the row of the tools has room for two short lines.
        let (_, high) = view.covered.corner;
        if high >= 2.0 * NOTE && subject.rule_notes() == 1 && !is_wide((view.width, view.height)) {
            choices.push(note(y - NOTE, 0.7 * size));
        }
        placer.offer_groups(Rank::Reserved, choices);
        y -= NOTE;
    }
}
