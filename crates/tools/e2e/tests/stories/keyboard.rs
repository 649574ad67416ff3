//! Splits a cluster with the keyboard only, and checks the texts for screen readers.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

/// Presses Tab until the right element has the keyboard focus. Neither the pointer nor a script moves the
/// focus.
fn tab_to(page: &Page, what: &str, is_it: impl Fn(&Page) -> Outcome<bool>) -> Outcome {
    for _ in 0..80 {
        page.press(key::TAB)?;
        if is_it(page)? {
            return Ok(());
        }
    }
    page.wait_until(&format!("{what} by Tab"), || is_it(page))
}

/// Records the text of the live region, which a screen reader would read out.
const RECORD_NARRATION: &str = "
    const says = document.querySelector('#narration');
    document.body.dataset.heard = '';
    new MutationObserver(() => document.body.dataset.heard += says.textContent + '; ').observe(says, { childList: true, characterData: true, subtree: true });";

fn has_keyboard(page: &Page, id: &str) -> Outcome<bool> {
    Ok(page.focused()?.attribute("id")?.as_deref() == Some(id))
}

fn outline(page: &Page) -> Outcome<String> {
    page.script("return document.querySelector('#outline').textContent;")
}

#[test]
fn a_split_works_with_the_keyboard_and_a_screen_reader() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7&speed=1")?;
        page.script::<()>(RECORD_NARRATION)?;
        tab_to(page, "the way to “Play”", |page| has_keyboard(page, "play"))?;
        page.press(key::ENTER)?;
        page.wait_until("a leader in the outline", || Ok(outline(page)?.contains("leader n")))?;
        page.wait_until("the leader to have committed", || {
            let commits: bool = page.script("return [...document.querySelectorAll('#outline [data-node]')].every((node) => Number(node.dataset.commit) > 0);")?;
            Ok(commits)
        })?;

        page.press("o")?;
        page.wait_until("the keyboard in the outline", || has_keyboard(page, "outline-c1"))?;
        let name = page.focused()?.label()?;
        page.by_role("button", &name)?;
        assert!(name.contains("c1") && name.contains("5"), "the cluster is called “{name}”");
        page.press(key::DOWN)?;
        assert!(page.focused()?.label()?.starts_with("n1"), "{}", page.focused()?.label()?);
        page.press(key::UP)?;
        page.press(key::ENTER)?;

        tab_to(page, "the way to “Split…”", |page| has_keyboard(page, "open-split"))?;
        page.press(key::ENTER)?;
        // The focus must not leave the editor on the way to its button.
        tab_to(page, "the way to the button that splits", |page| {
            Ok(page.focused()?.label()?.starts_with("Split c1 into"))
        })?;
        page.press(key::ENTER)?;

        page.wait_until("two clusters in the outline", || {
            let words = outline(page)?;
            Ok(words.contains("c2") && words.contains("c3"))
        })?;
        page.wait_until("a leader of the new epoch to be told", || {
            let heard: String = page.script("return document.body.dataset.heard;")?;
            // The leader of the new epoch. Changes that came too quickly to be announced are only in the
            // event list.
            Ok(heard.contains("epoch 1") && heard.contains("lead"))
        })?;
        page.expect_accessible("two clusters")
    });
}
