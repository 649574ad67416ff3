//! Draws the game of a level. Not every game teaches equally well, so the page passes over some seeds. A seed that an address
//! gives is always played.

use recraft_lesson::Script;
use recraft_scenario::library::Entry;
use recraft_sim::turn::{Answer, Turn};

/// At least a third of the games of each level fit.
const TRIES: usize = 32;

/// The first of these seeds whose game fits.
pub fn seed_of_game(level: &Entry, seeds: impl Iterator<Item = u64>) -> u64 {
    let mut chosen = 0;
    for seed in seeds.take(TRIES) {
        chosen = seed;
        if level.game(seed).is_none_or(|game| fits(&game.lesson().script)) {
            break;
        }
    }
    chosen
}

fn fits(script: &Script) -> bool {
    let turns: Vec<Turn> = script
        .beats
        .iter()
        .filter_map(|beat| beat.you().and_then(|you| script.run.world_at(beat.at).next_turn(you)))
        .collect();
    let Some(first) = turns.first() else { return true };
    // The ring shows data in the place of logs.
    if script.asks_in_ring(0) && first.me.machine().data.is_empty() {
        return false;
    }
    let counts_votes = turns.iter().any(|turn| matches!(turn.right, Answer::Lead(_)));
    !counts_votes || turns.iter().any(is_majority_too_few)
}

/// Whether a reader who only counts all votes gives the wrong answer.
fn is_majority_too_few(turn: &Turn) -> bool {
    turn.right == Answer::Lead(false) && 2 * turn.votes().len() > turn.me.configuration().members.len()
}

#[cfg(test)]
mod tests {
    use recraft_lesson::BeatText;

    use super::*;

    fn level(name: &str) -> Entry {
        Entry::all().into_iter().find(|entry| entry.name() == name).unwrap()
    }

    #[test]
    fn in_a_drawn_game_of_a_split_four_of_six_votes_are_too_few() {
        let level = level("level-5-in-a-split");
        for from in 1..=20 {
            let game = level.game(seed_of_game(&level, from..)).unwrap();
            let script = &game.lesson().script;
            let turn = script.cue_at(1).turn.unwrap();
            assert_eq!(turn.votes.len(), 4, "from {from}");
            assert!(matches!(&script.beats[2].says, BeatText::Answer { text, .. } if text == "Wait"));
            assert!(script.run.world_at(script.beats[1].at).requests().keys().count() > 0, "it has fruit");
        }
    }
}
