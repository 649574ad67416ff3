//! What only a browser can tell about Undo: the keys, and where the focus goes. `src/app/tests/undo.rs` has the rest.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

/// Opens a run with an early crash, which has been switched off and on. So it has four branches.
fn open_with_branches(page: &Page) -> Outcome {
    page.open_as_is("preset=five&seed=3&chance=keyed&speed=1&play=1&panels=0")?;
    page.leader("c1")?;
    page.find("#offer-fault:not([aria-disabled])")?.click()?;
    page.find("#play")?.click()?;
    page.find("#pin-0")?.focus()?;
    for count in 2..=4 {
        page.press(key::DELETE)?;
        page.wait_for_text(&format!("{count} branches"))?;
    }
    Ok(())
}

#[test]
fn renaming_a_branch_only_renames_it_and_a_deleted_one_comes_back_by_keyboard() {
    in_each_browser(|page| {
        open_with_branches(page)?;
        page.find("#branches summary")?.click()?;
        page.find("#branch-3 + .deeds [aria-label^=Rename]")?.click()?;
        page.press_holding(key::CONTROL, "a")?;
        page.press("keep me")?;
        page.press(key::ENTER)?;
        page.by_role("button", "Delete keep me")?.focus()?;
        page.find("#branch-4[aria-pressed=true]")?;

        page.press(key::ENTER)?;
        page.wait_for_text("The branch “keep me” is deleted.")?;
        page.find("#reversal:focus")?;
        page.expect_accessible("a deleted branch")?;
        page.press(key::ENTER)?;
        page.wait_for_text("Undone: delete the branch “keep me”.")?;
        page.wait_for_text("4 branches")?;
        page.wait_until("the focus to be on a control", || {
            page.script("return document.activeElement !== document.body;")
        })
    });
}

#[test]
fn the_delete_key_removes_a_note_and_undo_brings_it_back() {
    in_each_browser(|page| {
        open_with_branches(page)?;
        page.find("#add-note")?.click()?;
        page.find("#note-text:focus")?;
        page.press("look")?;
        page.press(key::ENTER)?;
        page.find("#note-0:focus")?;
        page.press(key::DELETE)?;
        page.wait_for_text("The note is removed.")?;
        page.press_holding(key::CONTROL, "z")?;
        assert!(page.find("#note-0")?.label()?.ends_with("look"));
        Ok(())
    });
}
