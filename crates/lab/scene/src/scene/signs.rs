//! Finds the symbols of the legend in a picture, so that the page can explain them.

use recraft_protocol::table::SmallSet;

use recraft_explain::words::legend::LegendSymbol;

use crate::face::CellFace;
use crate::palette::Ink;

use super::{EntryState, Face, FlightState, LinkKind, Mark, NodeMark, Scene, Strip};

impl Scene {
    /// The symbols of the legend that are on the stage.
    #[must_use]
    pub fn signs(&self) -> SmallSet<LegendSymbol> {
        let mut signs = SmallSet::new();
        self.marks.iter().for_each(|mark| add(&mut signs, mark));
        signs
    }
}

fn add(signs: &mut SmallSet<LegendSymbol>, mark: &Mark) {
    match mark {
        Mark::Hull(hull) => {
            signs.insert(LegendSymbol::Hull);
            signs.extend(hull.selected.then_some(LegendSymbol::Selected));
        }
        Mark::Board(mark) => signs.extend(mark.signs()),
        Mark::Ballots(ballots) => {
            signs.insert(LegendSymbol::Ballots);
            signs.extend((ballots.trays.len() > 1).then_some(LegendSymbol::Joint));
        }
        Mark::Island(_) => _ = signs.insert(LegendSymbol::Island),
        Mark::Seam(_) => _ = signs.insert(LegendSymbol::Proposed),
        Mark::Cut(_) => _ = signs.insert(LegendSymbol::Cut),
        Mark::Link(link) => {
            signs.insert(match link.kind {
                LinkKind::Follows => LegendSymbol::Follows,
                LinkKind::Severed => LegendSymbol::Severed,
                LinkKind::Working => LegendSymbol::WorkingLink,
            });
        }
        Mark::Strip(strip) => add_log(signs, strip),
        Mark::Node(node) => add_node(signs, node),
        Mark::Client(client) => {
            signs.insert(LegendSymbol::Client);
            signs.extend(client.selected.then_some(LegendSymbol::Selected));
        }
        Mark::Swarm(swarm) => _ = signs.insert(LegendSymbol::Message(swarm.glyph)),
        Mark::Flight(flight) => {
            signs.insert(LegendSymbol::Message(flight.glyph));
            signs.extend(matches!(flight.fare, FlightState::Broken(_)).then_some(LegendSymbol::Lost));
            signs.extend(flight.selected.then_some(LegendSymbol::Selected));
        }
        Mark::Harm(harm) => {
            signs.insert(if harm.loss.is_some() { LegendSymbol::LostEntry } else { LegendSymbol::Survivor });
        }
        Mark::Keys(_) => _ = signs.insert(LegendSymbol::Keys),
        Mark::Bridge(_) => _ = signs.insert(LegendSymbol::Bridge),
        Mark::Pips(_) => _ = signs.insert(LegendSymbol::Pips),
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

fn add_log(signs: &mut SmallSet<LegendSymbol>, strip: &Strip) {
    for cell in &strip.cells {
        signs.insert(match cell.look {
            EntryState::Committed | EntryState::Compacted => LegendSymbol::Committed,
            EntryState::Open if cell.ink == Ink::Down => LegendSymbol::Down,
            EntryState::Open => LegendSymbol::Uncommitted,
            EntryState::Missing => LegendSymbol::Missing,
        });
        signs.extend(strip.band.filter(|(last, _)| cell.index <= *last).map(|_| LegendSymbol::Band));
        signs.extend(cell.is_outvoted.then_some(LegendSymbol::Outvoted));
        if cell.face.as_ref().is_some_and(CellFace::is_config) {
            signs.insert(LegendSymbol::ConfigCell);
        }
        signs.extend(cell.boundary.then_some(LegendSymbol::Boundary));
    }
}

fn add_node(signs: &mut SmallSet<LegendSymbol>, node: &NodeMark) {
    signs.insert(match node.face {
        Face::Follower if node.is_learner => LegendSymbol::Learner,
        Face::Follower => LegendSymbol::Follower,
        Face::Leader { .. } => LegendSymbol::Leader,
        Face::Candidate => LegendSymbol::Candidate,
        Face::PreCandidate => LegendSymbol::PreCandidate,
        Face::Down => LegendSymbol::Down,
        Face::Spare => LegendSymbol::Spare,
    });
    signs.extend((!node.below.is_empty()).then_some(LegendSymbol::Badge));
    signs.extend((!node.things.is_empty()).then_some(LegendSymbol::Data));
    signs.extend(node.ring.map(|_| LegendSymbol::ElectionRing));
    signs.extend((!node.parts.is_empty()).then_some(LegendSymbol::Parts));
    signs.extend(node.pulling.then_some(LegendSymbol::Pulling));
    signs.extend(node.paused.then_some(LegendSymbol::Paused));
    signs.extend(node.selected.then_some(LegendSymbol::Selected));
    signs.extend(node.alarmed.then_some(LegendSymbol::Violated));
}

#[cfg(test)]
mod tests {
    use crate::palette::Theme;
    use crate::sample::sample;
    use recraft_explain::words::legend::{LegendSymbol, legend};

    #[test]
    fn every_legend_symbol_is_found_in_its_sample() {
        for item in legend() {
            let signs = sample(item.mark, 250, Theme::Light, 44.0).signs();
            assert!(signs.contains(&item.mark), "{:?} is not among {signs:?}", item.mark);
        }
    }

    #[test]
    fn a_follower_sample_contains_only_its_own_symbols() {
        let signs = sample(LegendSymbol::Follower, 250, Theme::Light, 44.0).signs();
        assert_eq!(signs.into_vec(), [LegendSymbol::Follower, LegendSymbol::Badge]);
    }
}
