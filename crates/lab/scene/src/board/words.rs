//! The board in words, for screen readers.

use recraft_explain::harm::HarmedEntry;
use recraft_explain::words::lists::entries;
use recraft_explain::words::turn::knowledge;
use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{NodeNames, t};
use recraft_lesson::Cue;
use recraft_sim::world::World;

use super::columns::first_difference;
use super::{Board, Knowledge, NO_VOTE, Row};
use crate::facts::SceneFacts;
use crate::view::{BoardView, View};

/// One line for each band and each row. The outline has the terms of the entries, so they are not here.
#[must_use]
pub fn in_words(world: &World, view: &View) -> Vec<String> {
    if let Some(known) = Knowledge::of(world, view) {
        return knowledge(known.me(), known.turn.as_ref(), world.names());
    }
    let facts = SceneFacts::of(world);
    // The page has its own sentence for the safe entries. Here, a band always means “committed”.
    let view = View { board: view.board.map(|board| BoardView { safe: false, ..board }), ..*view };
    let board = Board::of_run(world, &facts, &view, &Cue::default());
    let harm = facts.harmed_entries();
    let mut lines = Vec::new();
    for group in &board.groups {
        for band in &group.bands {
            let entries = entries(band.first, band.last);
            let line = t!("Committed in {cluster}: {entries}", cluster = band.cluster, entries);
            if !lines.contains(&line) {
                lines.push(line);
            }
        }
        lines.extend(group.rows.iter().map(|row| line(row, &harm, world.names())));
    }
    lines
}

fn line(row: &Row<'_>, harm: &[HarmedEntry], names: &NodeNames) -> String {
    let vote =
        if row.vote == NO_VOTE { t!("no vote").into() } else { t!("voted for {node}", node = &row.vote) };
    let progress =
        row.progress.map(|progress| format!("nextIndex {}, matchIndex {}", progress.next, progress.matched));
    let chance = row.chance.as_ref().map(|votes| match votes.wins {
        true if votes.must_wait => t!(
            "can win with {given} of {all} votes, once no leader is heard",
            given = votes.given,
            all = votes.of
        ),
        true => t!("can win with {given} of {all} votes", given = votes.given, all = votes.of),
        false => t!("cannot win with {given} of {all} votes", given = votes.given, all = votes.of),
    });
    let differs = first_difference(row).map(|index| t!("differs from entry {index} on", index));
    let parts = [Some(t!("last index {index}", index = row.last)), Some(vote), differs, progress, chance];
    let harm = harm.iter().filter_map(|harmed| harmed.words(row.node));
    with_colon(
        names.of(row.node),
        harm.chain(parts.into_iter().flatten()).collect::<Vec<_>>().join(signs().semicolon),
    )
}
