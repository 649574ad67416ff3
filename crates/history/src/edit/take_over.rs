//! Gives a branch the commands that it has left on its parent, with the meaning that they had there.

use recraft_protocol::table::{SmallSet, Table};

use super::change::EditError;
use super::editor::{Editor, sort};
use super::pin::{Pin, PinId};
use crate::{Branch, Kept};

/// The pins of `own` together with those that it has left out, and what has become of the commands after `start_us`.
/// Commands that are still to come are among the pins only if `own` was edited.
pub(crate) fn take_over(own: &Branch, parent: &Branch, start_us: u64) -> Result<(Vec<Pin>, Kept), EditError> {
    // The cursor or an edit has already played this far, so the steps need no limit.
    let editor = Editor::new(if own.pins.is_empty() { played_part(own) } else { own.clone() }, u64::MAX)?;
    let of_parent = Editor::new(played_part(parent), u64::MAX)?;
    let shared = own.fork.as_ref().map_or(0, |fork| fork.at.given);
    let own_after_fork: Vec<&Pin> = in_run(&editor).take(own.head.given).skip(shared).collect();

    // After the fork, both branches have used the same ids for different pins.
    let mut new_ids = Table::new();
    let mut taken = Vec::new();
    for ((index, pin), id) in in_run(&of_parent).enumerate().skip(shared).zip((editor.next_id.0..).map(PinId))
    {
        let mut copy = Pin { id, ..pin.clone() };
        renumber(&mut copy, &new_ids);
        if own.left_out.contains(&index) {
            new_ids.insert(pin.id, id);
            taken.push(copy);
        } else {
            // If a command was undone and given again, later commands mean the new one.
            let again = own_after_fork.iter().find(|own| repeats(own, &copy));
            new_ids.insert(pin.id, again.map_or(id, |own| own.id));
        }
    }
    // The pins of an edited branch can still refer to pins that have stayed on the parent.
    let mut wanted = editor.pins().to_vec();
    for pin in &wanted {
        new_ids.remove(&pin.id);
    }
    for pin in &mut wanted {
        renumber(pin, &new_ids);
    }

    // The branch's own commands after the start can also stop working.
    let own_later = own_after_fork.into_iter().filter(|pin| pin.at_us > start_us);
    let reported: SmallSet<PinId> = own_later.chain(&taken).map(|pin| pin.id).collect();
    wanted.extend(taken);
    for pin in wanted.iter_mut().filter(|pin| reported.contains(&pin.id)) {
        pin.intent.was_refused = false;
    }
    let start = editor.position_after(start_us);
    sort(&mut wanted[start.pins_before..]);
    let pins = editor.resolve(&wanted, start)?;
    let mut kept = Kept::default();
    for pin in pins.iter().filter(|pin| reported.contains(&pin.id)) {
        match &pin.misfit {
            Some(misfit) => kept.misfits.push((pin.timed(), misfit.clone())),
            None => kept.count += 1,
        }
    }
    Ok((pins, kept))
}

fn played_part(branch: &Branch) -> Branch {
    let mut branch = branch.clone();
    branch.forget_future();
    branch
}

fn in_run(editor: &Editor) -> impl Iterator<Item = &Pin> {
    editor.pins().iter().filter(|pin| pin.is_in_run)
}

fn repeats(new: &Pin, old: &Pin) -> bool {
    new.misfit.is_none() && new.intent.command == old.intent.command && new.intent.makers == old.intent.makers
}

fn renumber(pin: &mut Pin, new_ids: &Table<PinId, PinId>) {
    for id in pin.intent.references_mut() {
        if let Some(&new) = new_ids.get(id) {
            *id = new;
        }
    }
}
