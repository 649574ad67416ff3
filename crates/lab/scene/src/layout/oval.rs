//! Stretches the oval around a ring into the free part of the stage, until the logs of its lower nodes are inside.
//! The nodes keep their places and their size.

use crate::geometry::{Point, Rect, pt};
use crate::hit::inside;

use super::clearance::LOG_WITH_TERMS;
use super::{Clearance, Home, Outline, Places, doors};

/// Half of the width of a full log, in radii.
const HALF_LOG: f32 = 1.65;
/// The oval grows in steps, to both sides and downwards. In radii.
const STEP: Point = pt(0.2, 0.1);
const STEPS_MAX: u8 = 6;

/// `area` is the part of the stage for the cluster. Its lowest `below` pixels are for a caption.
pub(super) fn around_logs(mut places: Places, area: Rect, below: f32) -> Places {
    let has_clients_in_corners = doors::has_free_corners(&places);
    for _ in 0..STEPS_MAX {
        if has_room(&places) {
            break;
        }
        let larger = stretched(&places, area, below);
        if has_clients_in_corners && !doors::has_free_corners(&larger) {
            break;
        }
        places = larger;
    }
    places.clearance = Clearance::in_oval(&places.outlines[0].points, &places.spots);
    places
}

fn has_room(places: &Places) -> bool {
    places.spots.iter().all(|spot| {
        let corner = |x: f32| spot.at.plus(pt(x, LOG_WITH_TERMS).times(spot.radius));
        [-HALF_LOG, HALF_LOG].iter().all(|x| inside(&places.outlines[0].points, corner(*x)))
    })
}

/// The same places, with an oval that is one step larger, as far as the area allows.
fn stretched(places: &Places, area: Rect, below: f32) -> Places {
    let outline = &places.outlines[0];
    let old = outline.frame;
    let aside = (STEP.x * places.radius).min(old.x - area.x).min(area.right() - old.right()).max(0.0);
    let down = (STEP.y * places.radius).min(area.bottom() - below - old.bottom()).max(0.0);
    let new = Rect::new(old.x - aside, old.y, old.w + 2.0 * aside, old.h + down);
    let moved =
        |at: &Point| pt(new.x + (at.x - old.x) * new.w / old.w, new.y + (at.y - old.y) * new.h / old.h);
    let outline =
        Outline::of(outline.cluster, outline.nodes.clone(), outline.points.iter().map(moved).collect());
    let mut home = Home { cell: area, frame: outline.frame, ..places.homes[0] };
    home.cell = doors::above_oval(&home, places.voice());
    Places { homes: vec![home], outlines: vec![outline], ..places.clone() }
}
