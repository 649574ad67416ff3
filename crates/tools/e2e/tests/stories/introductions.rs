//! The two short introductions: all of Raft, and a split.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

use crate::texts;

/// Goes to the end of the open introduction, and answers its questions. Returns all texts.
fn read_to_the_end(page: &Page) -> Outcome<String> {
    let mut read = String::new();
    let card = || page.find("#lesson");
    let number = |name: &str| -> Outcome<usize> {
        Ok(card()?.attribute(name)?.and_then(|number| number.parse().ok()).unwrap_or_default())
    };
    let steps = number("data-beats")?;
    for step in 0..steps {
        page.wait_until(&format!("step {step}"), || Ok(number("data-place")? == step))?;
        read += &page.find("#lesson-says")?.text()?;
        page.find("#lesson-next")?.click()?;
        if card()?.attribute("data-moving")?.as_deref() == Some("true") {
            // The second press skips the rest of the way.
            page.press("n")?;
        }
    }
    page.wait_until("the end", || Ok(number("data-place")? == steps))?;
    Ok(read + &page.find("#lesson-says")?.text()?)
}

/// The buttons of the pages of the story about a split.
const BUTTONS: [&str; 17] = [
    "Add clients",
    "Show me",
    "Return to the story",
    "Try it",
    "Show me",
    "Go back, and do it right",
    "Next",
    "Show me",
    "Show me",
    "Show me",
    "Show me",
    "Show me",
    "Return to the story",
    "Next",
    "Show me",
    "Show me",
    "Next",
];

/// The captions of these pages, with those of the three side roads.
fn story() -> Vec<String> {
    let mut pages = texts::of("watch-a-split");
    pages.splice(4..4, texts::of("why-an-epoch"));
    pages.splice(2..2, texts::of("why-a-split-is-hard").split_off(1));
    pages.splice(1..1, texts::of("why-a-leader-is-busy").split_off(1));
    pages
}

/// Presses the key for the next page until it has these words.
fn hurry_to(page: &Page, words: &str) -> Outcome {
    page.press("n")?;
    page.wait_until(words, || {
        let is_there = page.find("#lesson-says")?.text()?.contains(words);
        // A click could come too late, and would then leave the next page. At a challenge, the key has shown the solution first.
        page.script::<bool>(
            "const next = document.querySelector('#lesson:is([data-moving=true], :has(#move-undo)) #lesson-next');
            next?.click();
            return !next;",
        )
        .map(|stands| is_there && stands)
    })
}

#[test]
#[ignore = "soak"]
fn the_stories_of_raft_and_of_a_split_can_be_read_to_their_ends() {
    in_each_browser(|page| {
        for size in [Size::DESKTOP, Size::PHONE] {
            page.resize(size)?;
            page.open_as_is("panels=0")?;
            page.find_on_map("raft-in-five-minutes")?.click()?;
            let read = read_to_the_end(page)?;
            for text in texts::of("raft-in-five-minutes") {
                assert!(read.contains(&text), "“{text}” is missing: {read}");
            }
            page.expect_accessible(&format!("the end of the first introduction on a {}", size.name))?;
            page.open_as_is("scenario=watch-a-split")?;
            let story = story();
            page.wait_for_text(&story[0])?;
            for (before, (words, button)) in story.iter().zip(BUTTONS).enumerate() {
                if before > 0 {
                    hurry_to(page, words)?;
                }
                let count: String =
                    page.script("return document.querySelector('#heading .count').textContent;")?;
                assert_eq!(count, format!("{} of 17", before + 1));
                assert_eq!(page.find("#lesson-next")?.text()?.trim(), button);
            }
            page.expect_accessible(&format!("the two queues on a {}", size.name))?;
        }
        hurry_to(page, "What you know now")?;
        page.find("#try-it")?.click()?;
        page.find("#offer-merge").map(drop)
    });
}

#[test]
fn the_map_opens_the_split() {
    in_each_browser(|page| {
        page.open_as_is("panels=0")?;
        page.find_on_map("chapter-5")?.click()?;
        let captions = texts::of("chapter-5");
        page.wait_for_text(&captions[0])?;
        page.press("n")?;
        page.wait_for_text(&captions[1])
    });
}

#[test]
#[ignore = "soak"]
fn the_reader_fails_at_the_and_and_then_gets_two_apples() {
    in_each_browser(|page| {
        page.open_as_is("scenario=watch-a-split")?;
        page.find("#lesson-next:focus")?;
        let story = story();
        for words in &story[1..8] {
            hurry_to(page, words)?;
        }
        page.find("#move-hint")?.click()?;
        page.wait_for_text("The side of n1 needs two nodes of its half.")?;
        page.find("#move-n1")?.click()?;
        page.find("#move-n2")?.click()?;
        page.wait_for_text("n6 has four votes of six, but it fails at the AND.")?;
        assert!(page.find("#hint")?.text()?.contains("The side of n1"), "a correct cut brings no new hint");
        page.find("#move-hint")?.click()?;
        page.wait_for_text("A press switches it.")?;
        page.expect_accessible("a failed attempt")?;
        page.by_role("button", "Switch the AND off")?.click()?;
        page.wait_for_text("So in a split, a new leader needs a majority of each half.")?;
        assert_eq!(page.find("#lesson-next")?.text()?, "Continue");
        assert!(page.all("#verdict")?.is_empty(), "the checks have words that the reader does not know");
        page.find("#lesson-next")?.click()?;
        page.wait_for_text(&story[8])
    });
}

#[test]
#[ignore = "soak"]
fn a_merge_outlasts_one_crash_and_a_manager_does_not() {
    in_each_browser(|page| {
        page.open_as_is("scenario=watch-a-merge&step=2")?;
        page.find("#move-n3")?.focus()?;
        page.press(key::TAB)?;
        page.press(key::ENTER)?;
        page.find("#outline-n4[data-role=down]")?;
        page.find("#move-run")?.click()?;
        page.wait_for_text("They have merged anyway")?;
        page.expect_accessible("an attempt to stop a merge")?;
        page.find("#move-n5")?.click()?;
        page.find("#move-n6")?.click()?;
        page.wait_for_text("After two crashes in the same cluster")?;
        page.find("#lesson-next")?.click()?;
        let manager = texts::of("why-no-manager");
        page.wait_for_text(&manager[1])?;
        page.by_role("button", "Crash the manager")?.click()?;
        page.wait_for_text(&manager[2])?;
        let manager: String =
            page.script("return document.getElementById('outline-manager').textContent;")?;
        assert_eq!(manager, "The manager is down");
        page.by_role("button", "Restart the manager").map(drop)
    });
}
