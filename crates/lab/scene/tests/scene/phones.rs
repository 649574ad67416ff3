//! The pictures of the six chapters on short phones have what their captions name.

use recraft_i18n::t;
use recraft_lesson::{Shown, SymbolKind};
use recraft_scene::compose::still;
use recraft_scene::geometry::Rect;
use recraft_scene::scene::{NodeMark, Scene};
use recraft_scene::view::View;

use crate::check::Check;
use crate::outlines::TWO_CLUSTERS;
use crate::stage::played;
use crate::steps::{SHORT_STAGE, Step};

/// The stage in a window of 320 × 568, and what a long caption leaves of it. See `styles/caption.css`.
const NARROW_STAGES: [(f32, f32); 2] = [(320.0, 300.0), (320.0, 260.0)];

pub(crate) fn the_path_shows_what_it_names() -> Check {
    Check::of_steps(300, |step, found| {
        if ["chapter-", "watch-a-", "why-"].iter().any(|start| step.name.starts_with(start)) {
            for size in NARROW_STAGES.into_iter().chain([SHORT_STAGE]) {
                found.push(missing(step, &step.picture(size)).map(|what| format!("{what} at {size:?}")));
            }
        }
    })
}

fn missing(step: &Step, scene: &Scene) -> Option<String> {
    let has_rings = step.view.board.is_none();
    if has_rings
        && scene.nodes().any(|node| !node.things.is_empty() && node.radius < NodeMark::LEAST_WITH_FRUIT)
    {
        return Some(format!("a radius of {} leaves no room for fruit", scene.unit));
    }
    let stage = Rect::new(0.0, 0.0, scene.width, scene.height);
    if let Some(words) = scene.words().find(|words| !stage.contains(&words.bounds(), 1.0)) {
        return Some(format!("“{}” is cut", words.text));
    }
    let has_epoch = scene.words().any(|words| words.text.ends_with(&t!("epoch {epoch}", epoch = 0)));
    if step.name.starts_with("why-an-epoch") && scene.islands().next().is_some() && !has_epoch {
        return Some("the island has no epoch".into());
    }
    // A caption can name what only its move will bring.
    let wide = step.picture((1280.0, 500.0));
    let lost = step.cue.named.iter().find(|shown| is_drawn(**shown, &wide) && !is_drawn(**shown, scene));
    lost.map(|shown| format!("{shown:?} is missing"))
}

fn is_drawn(shown: Shown, scene: &Scene) -> bool {
    /// Lower cells have no face.
    const LEAST_CELL: f32 = 9.0;
    let mut logs = scene.strips().filter(|strip| strip.h >= LEAST_CELL);
    match shown {
        Shown::Client(id) => scene.clients().any(|client| client.id == id && !client.name.is_empty()),
        Shown::Cluster(id) => scene.titles().any(|title| title.cluster == id),
        Shown::Sign(_) | Shown::Index(_) => {
            logs.any(|strip| strip.cells.iter().any(|cell| cell.is_meant_by(shown)))
        }
        Shown::Kind(SymbolKind::Entries) => logs.next().is_some(),
        Shown::Kind(SymbolKind::Votes) => scene.ballots().next().is_some(),
        Shown::Kind(SymbolKind::Keys) => {
            scene.keys().next().is_some() && scene.keys().all(|keys| !keys.things.is_empty())
        }
        _ => true,
    }
}

#[test]
fn two_clusters_stand_side_by_side_if_a_stack_would_hide_their_nodes() {
    let world = played(&format!("{TWO_CLUSTERS}\nk1 puts apple = red\nafter 300ms"));
    let scene = still(&world, &View::sized(375.0, 320.0));
    assert!(scene.nodes().count() == 6 && scene.unit > 20.0, "{}", scene.unit);
}
