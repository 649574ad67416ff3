//! The targets of a move. Each is a real button on top of its thing in the picture, with the orange sign of its verb.

use recraft_i18n::t;
use recraft_lesson::{Press, Spot};
use recraft_scenario::moves::label;
use recraft_scene::geometry::Rect;
use recraft_scene::scene::Scene;
use recraft_session::{MoveCard, MoveStep};

use super::{pressing, words};
use crate::browser::set_variable;
use crate::page::Page;
use crate::ui::element::{Element, button, div, span};

/// Where a target stands whose thing is not in the picture: this far above the lower edge, with this size.
const LOOSE: Rect = Rect::new(0.0, 20.0, 56.0, 26.0);

fn id_of(spot: Spot) -> Option<String> {
    Some(match spot {
        Spot::Node(node) => format!("move-{node}"),
        Spot::Client(client) => format!("move-{client}"),
        Spot::Message(message) => format!("move-{message}"),
        Spot::Manager => "move-manager".into(),
        Spot::Cut(_) => "move-cut".into(),
        Spot::And => "move-and".into(),
        Spot::Rule => "move-rule".into(),
        Spot::Button => return None,
    })
}

/// The first press at each spot of the stage, with the id of its button.
fn on_stage(presses: &[Press]) -> Vec<(String, &Press)> {
    let mut found: Vec<(String, &Press)> = Vec::new();
    for press in presses {
        if let Some(id) = id_of(press.spot)
            && found.iter().all(|(_, other)| other.spot != press.spot)
        {
            found.push((id, press));
        }
    }
    found
}

pub fn targets(card: &MoveCard, page: &Page) -> Element {
    let target = |(id, press): (String, &Press)| {
        let label = label(press, page.session.world());
        let is_round = matches!(press.spot, Spot::Node(_) | Spot::Cut(_) | Spot::Message(_));
        button("target")
            .class_if("round", is_round)
            .class_if("of-message", matches!(press.spot, Spot::Message(_)))
            .class_if("of-rule", press.spot == Spot::Rule)
            .key(id.clone())
            .id(id)
            .once()
            .label(label.clone())
            .title(label)
            .on_click(pressing(&page.on, MoveStep::Press(press.spot)))
            .child((press.spot == Spot::And).then(|| span("loose").child(t!("AND"))))
            .child(words::sign(press.verb))
    };
    div("targets")
        .role("group")
        .label(t!("Your move"))
        // Two names for the same animation let it begin again at each miss.
        .class_if("missed", card.misses % 2 == 1)
        .class_if("missed-again", card.misses > 0 && card.misses.is_multiple_of(2))
        .children(on_stage(&card.presses).into_iter().map(target))
}

/// Moves each button onto its thing. Call this after the stage is drawn.
pub fn pin(presses: &[Press], scene: &Scene, magnification: f32) {
    for (id, press) in on_stage(presses) {
        let area = scene.area_of(press.spot);
        // The AND is not in each picture, but the next attempt can still need it.
        let is_loose = area.is_none() && press.spot == Spot::And;
        let loose =
            Rect { x: (scene.width - LOOSE.w) / 2.0, y: scene.height - LOOSE.y - LOOSE.h / 2.0, ..LOOSE };
        let area = if is_loose { Some(loose) } else { area };
        set_variable(&id, "visibility", if area.is_some() { "visible" } else { "hidden" });
        set_variable(&id, "--loose", if is_loose { "grid" } else { "none" });
        if let Some(area) = area {
            let middle = area.centre().times(magnification);
            set_variable(&id, "translate", &format!("{:.1}px {:.1}px", middle.x, middle.y));
            set_variable(&id, "--wide", &format!("{:.0}px", area.w * magnification));
            set_variable(&id, "--high", &format!("{:.0}px", area.h * magnification));
        }
    }
}
