//! How a slide counts: its first index and its first term. The lab counts both from 1.

use recraft_protocol::types::Index;
use recraft_sim::stage::{STAGED_ENTRIES_MAX, StagedEntry};

use super::Unreadable;
use super::reading::Reading;
use super::row::{Part, Row, too_long};
use super::sheet::Sheet;

/// The logs of the sheet. They start with index 1, in term 1 or later.
pub(crate) fn renumbered(sheet: &Sheet, readings: &mut Vec<Reading>) -> Result<Vec<Row>, Unreadable> {
    let mut rows: Vec<Row> = sheet.logs().cloned().collect();
    let zeros = |row: &Row| row.stage.log.iter().filter(|entry| entry.term == 0).count();
    if rows.iter().any(|row| zeros(row) > 0) {
        readings.push(Reading::TermsFromZero { can_be_placeholder: rows.iter().all(|row| zeros(row) == 1) });
        for Row { stage, .. } in &mut rows {
            stage.log.iter_mut().for_each(|entry| entry.term += 1);
            if stage.term > 0 {
                stage.term += 1;
            }
        }
    }
    let indexes = sheet.rows.iter().find(|row| row.part == Part::Indexes);
    match indexes.map_or(1, |row| row.stage.log[0].term as usize) {
        0 => readings.push(Reading::IndexesFromZero),
        1 => {}
        first_index => {
            readings.push(Reading::StartsAt(first_index));
            rows.iter_mut().try_for_each(|row| add_hidden(row, first_index - 1))?;
        }
    }
    Ok(rows)
}

fn add_hidden(row: &mut Row, hidden: usize) -> Result<(), Unreadable> {
    if hidden.saturating_add(row.stage.log.len()) > STAGED_ENTRIES_MAX {
        return Err(row.refuse(too_long()));
    }
    let stage = &mut row.stage;
    stage.log.splice(..0, vec![StagedEntry { term: 1, operation: None }; hidden]);
    if stage.commit > 0 {
        stage.commit += hidden as Index;
    }
    Ok(())
}
