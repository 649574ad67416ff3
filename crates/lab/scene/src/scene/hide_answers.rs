//! Takes the answers out of a picture while a question is open.

use recraft_lesson::SymbolKind;

use super::{BoardMark, Mark, Scene, Symbol};

impl Scene {
    /// Removes votes, quorums, the grey of a side that has none, and the texts about what clusters wait for. Places and past events stay
    /// visible. So do the votes of candidates and the hatching in the band, if the question names them as its evidence.
    pub fn hide_answers(&mut self) {
        let keeps_votes = self.cue.asks_for(SymbolKind::Votes);
        let names_band = self.cue.asks_for(SymbolKind::Band);
        let keeps_hatching = names_band
            && self.rows().flat_map(|row| &row.cells).any(|cell| cell.differs && cell.contradicts_band);
        self.marks.retain_mut(|mark| match mark {
            Mark::Board(BoardMark::Key(Symbol::Differs, _)) => keeps_hatching,
            Mark::Board(mark) => {
                mark.hide_answers(names_band);
                true
            }
            Mark::Pips(_) | Mark::Refusal(_) => false,
            Mark::Ballots(ballots) => keeps_votes && ballots.candidate.is_some(),
            Mark::VoteArrow(_) => keeps_votes,
            // Bold texts are names. Other texts about a cluster say what it waits for.
            Mark::Words(words) => words.about.is_none() || words.bold,
            Mark::Title(title) => {
                title.status = None;
                true
            }
            Mark::Hull(hull) => {
                hull.idle.clear();
                true
            }
            Mark::Node(node) => {
                node.idle = false;
                true
            }
            Mark::Cut(cut) => {
                for enclosure in &mut cut.enclosures {
                    enclosure.rings.iter_mut().for_each(|ring| ring.idle = false);
                    enclosure.necks.iter_mut().for_each(|neck| neck.idle = false);
                }
                true
            }
            _ => true,
        });
    }
}
