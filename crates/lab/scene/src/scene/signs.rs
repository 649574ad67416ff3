//! Finds the symbols of the legend in a picture, so that the page can explain them.

use recraft_protocol::table::SmallSet;

use recraft_explain::words::legend::Mark as Sign;

use crate::face::CellFace;
use crate::palette::Ink;

use super::{Face, Fare, LinkKind, Look, Mark, NodeMark, Scene, Strip};

impl Scene {
    /// The symbols of the legend that are on the stage.
    #[must_use]
    pub fn signs(&self) -> SmallSet<Sign> {
        let mut signs = SmallSet::new();
        self.marks.iter().for_each(|mark| add(&mut signs, mark));
        signs
    }
}

fn add(signs: &mut SmallSet<Sign>, mark: &Mark) {
    match mark {
        Mark::Hull(hull) => {
            signs.insert(Sign::Hull);
            signs.extend(hull.selected.then_some(Sign::Selected));
        }
        Mark::Board(mark) => signs.extend(mark.signs()),
        Mark::Ballots(ballots) => {
            signs.insert(Sign::Ballots);
            signs.extend((ballots.trays.len() > 1).then_some(Sign::Joint));
        }
        Mark::Island(_) => _ = signs.insert(Sign::Island),
        Mark::Seam(_) => _ = signs.insert(Sign::Proposed),
        Mark::Cut(_) => _ = signs.insert(Sign::Cut),
        Mark::Link(link) => {
            signs.insert(match link.kind {
                LinkKind::Follows => Sign::Follows,
                LinkKind::Severed => Sign::Severed,
                LinkKind::Working => Sign::WorkingLink,
            });
        }
        Mark::Strip(strip) => add_log(signs, strip),
        Mark::Node(node) => add_node(signs, node),
        Mark::Client(client) => {
            signs.insert(Sign::Client);
            signs.extend(client.selected.then_some(Sign::Selected));
        }
        Mark::Swarm(swarm) => _ = signs.insert(Sign::Message(swarm.glyph)),
        Mark::Flight(flight) => {
            signs.insert(Sign::Message(flight.glyph));
            signs.extend(matches!(flight.fare, Fare::Broken(_)).then_some(Sign::Lost));
            signs.extend(flight.selected.then_some(Sign::Selected));
        }
        Mark::Harm(harm) => {
            signs.insert(if harm.loss.is_some() { Sign::LostEntry } else { Sign::Survivor });
        }
        Mark::Keys(_) => _ = signs.insert(Sign::Keys),
        Mark::Bridge(_) => _ = signs.insert(Sign::Bridge),
        Mark::Pips(_) => _ = signs.insert(Sign::Pips),
        // These marks point at other items, or explain themselves with a text.
        Mark::Trace(_)
        | Mark::VoteArrow(_)
        | Mark::You(_)
        | Mark::Pointer(_)
        | Mark::Manager(_)
        | Mark::Tether(_)
        | Mark::Refusal(_)
        | Mark::Halo(_)
        | Mark::Group(_)
        | Mark::Title(_)
        | Mark::Words(_)
        | Mark::Region(..)
        | Mark::Switch { .. }
        | Mark::Mouse(_)
        | Mark::Loose(_)
        | Mark::Changed(..)
        | Mark::Broken(_) => {}
    }
}

fn add_log(signs: &mut SmallSet<Sign>, strip: &Strip) {
    for cell in &strip.cells {
        signs.insert(match cell.look {
            Look::Committed | Look::Compacted => Sign::Committed,
            Look::Open if cell.ink == Ink::Down => Sign::Down,
            Look::Open => Sign::Uncommitted,
            Look::Missing => Sign::Missing,
        });
        signs.extend(strip.band.filter(|(last, _)| cell.index <= *last).map(|_| Sign::Band));
        signs.extend(cell.is_outvoted.then_some(Sign::Outvoted));
        if cell.face.as_ref().is_some_and(CellFace::is_config) {
            signs.insert(Sign::ConfigCell);
        }
        signs.extend(cell.boundary.then_some(Sign::Boundary));
    }
}

fn add_node(signs: &mut SmallSet<Sign>, node: &NodeMark) {
    signs.insert(match node.face {
        Face::Follower if node.is_learner => Sign::Learner,
        Face::Follower => Sign::Follower,
        Face::Leader { .. } => Sign::Leader,
        Face::Candidate => Sign::Candidate,
        Face::PreCandidate => Sign::PreCandidate,
        Face::Down => Sign::Down,
        Face::Spare => Sign::Spare,
    });
    signs.extend((!node.below.is_empty()).then_some(Sign::Badge));
    signs.extend((!node.things.is_empty()).then_some(Sign::Data));
    signs.extend(node.ring.map(|_| Sign::ElectionRing));
    signs.extend((!node.parts.is_empty()).then_some(Sign::Parts));
    signs.extend(node.pulling.then_some(Sign::Pulling));
    signs.extend(node.paused.then_some(Sign::Paused));
    signs.extend(node.selected.then_some(Sign::Selected));
    signs.extend(node.alarmed.then_some(Sign::Violated));
}

#[cfg(test)]
mod tests {
    use crate::palette::Theme;
    use crate::sample::sample;
    use recraft_explain::words::legend::{Mark as Sign, legend};

    #[test]
    fn every_legend_symbol_is_found_in_its_sample() {
        for item in legend() {
            let signs = sample(item.mark, 250, Theme::Light, 44.0).signs();
            assert!(signs.contains(&item.mark), "{:?} is not among {signs:?}", item.mark);
        }
    }

    #[test]
    fn a_follower_sample_contains_only_its_own_symbols() {
        let signs = sample(Sign::Follower, 250, Theme::Light, 44.0).signs();
        assert_eq!(signs.into_vec(), [Sign::Follower, Sign::Badge]);
    }
}
