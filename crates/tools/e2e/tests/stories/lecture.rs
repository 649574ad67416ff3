//! A lecture: collecting its slides, presenting them with one key, and sharing them.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

use crate::keeping::{go, reload, wait_until};

/// Waits until a press counts again, and presses the key.
pub(crate) fn press(page: &Page, key: &str) -> Outcome {
    page.find(":root:not([data-just-arrived]) #lecture-bar:not([data-shows=opening])")?;
    page.press(key)
}

pub(crate) fn at(page: &Page, place: usize, shows: &str) -> Outcome {
    page.find(&format!("#lecture-bar[data-place='{place}'][data-shows={shows}]")).map(drop)
}

/// The text of the slide at this index. It is hidden while the Markdown parser loads, so this waits for the parser.
fn text_at(page: &Page, index: usize) -> Outcome<String> {
    at(page, index, "text")?;
    page.find("#lecture-sheet")?.text()
}

fn at_beat(page: &Page, beat: usize) -> Outcome {
    page.find(&format!("#lesson[data-place='{beat}'][data-moving=false]")).map(drop)
}

pub(crate) fn write(page: &Page, text: &str) -> Outcome {
    page.open_tool("Lecture")?;
    page.find("#lecture-as-text")?.click()?;
    page.find("#lecture-text")?.script(
        "element.focus(); element.select(); document.execCommand('insertText', false, argument);",
        &text.into(),
    )
}

fn present(page: &Page, text: &str) -> Outcome {
    page.open_as_is("preset=three&seed=1&panels=0")?;
    write(page, text)?;
    page.find("#lecture-present:not([aria-disabled])")?.click()
}

pub(crate) fn text_of_lecture(page: &Page) -> Outcome<String> {
    page.open_tool("Lecture")?;
    page.find("#lecture-as-text")?.click()?;
    let text = page.find("#lecture-text")?.value()?;
    page.find("#lecture-as-text")?.click()?;
    Ok(text)
}

/// Presses Page Down until the lecture says that it has ended. Returns what each slide has shown.
pub(crate) fn walk_to_the_end(page: &Page) -> Outcome<Vec<String>> {
    walk_and_check(page, || Ok(()))
}

/// The same, with a check of each screen.
pub(crate) fn walk_and_check(page: &Page, mut check: impl FnMut() -> Outcome) -> Outcome<Vec<String>> {
    const PRESSES_MAX: usize = 1_000;
    let mut shown: Vec<String> = Vec::new();
    for _ in 0..PRESSES_MAX {
        check()?;
        let (place, shows, has_ended): (usize, String, bool) = page.wait_for("an open slide", || {
            page.script(
                "const { place, shows } = document.getElementById('lecture-bar')?.dataset ?? { shows: 'opening' };
                 if (shows === 'opening' || 'justArrived' in document.documentElement.dataset) return null;
                 return [Number(place), shows, document.getElementById('lecture-note') !== null];",
            )
        })?;
        assert!(place <= shown.len(), "the key has skipped slide {}", shown.len());
        if place == shown.len() {
            shown.push(shows);
        }
        if has_ended {
            return Ok(shown);
        }
        page.press(key::PAGE_DOWN)?;
    }
    panic!("the key is stuck at slide {}", shown.len());
}

#[test]
#[ignore = "soak"]
fn the_key_makes_moves_and_answers_in_a_story_a_level_and_a_run() {
    in_each_browser(|page| {
        present(
            page,
            "?scenario=watch-a-merge&last=2\n?lesson=level-1-one-vote&seed=7&last=3\n?lesson=stop-a-cluster\n?preset=three&seed=7\n# End",
        )?;
        assert_eq!(walk_to_the_end(page)?, ["stage", "stage", "stage", "stage", "text"]);
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn one_press_adds_anything_on_the_stage() {
    in_each_browser(|page| {
        page.open_as_is("lesson=05-repairing-logs&step=2")?;
        at_beat(page, 1)?;
        page.press("m")?;
        page.wait_for_text("is slide 1 of “Your lecture”")?;
        page.press("n")?;
        at_beat(page, 2)?;
        page.find("#header-add")?.click()?;
        page.wait_for_text("Slide 1 of your lecture now ends with this step.")?;
        page.open_as_is("practice=03-winner-7-e4")?;
        page.find("#lesson")?;
        page.press("m")?;
        page.wait_for_text("is slide 2 of")?;
        page.open_as_is("preset=three&seed=7&panels=0")?;
        page.press("2cm")?;
        page.wait_for_text("is slide 3 of")?;
        page.press("s")?;
        page.find("#logs-text:focus")?.fill("1 2\n1")?;
        page.find("#logs-add")?.click()?;
        page.wait_for_text("is slide 4 of")?;
        page.open_as_is("scenario=7-slow-disk")?;
        page.find("#what-if-moment")?.click()?;
        page.wait_for_text("is slide 5 of")?;
        page.press(key::ESCAPE)?;
        let text = text_of_lecture(page)?;
        for address in [
            "(?lesson=05-repairing-logs&step=2&last=3)",
            "(?practice=03-winner-7-e4)",
            "(#r=",
            "(#logs=1+2/1)",
            "(#scenario=",
        ] {
            assert!(text.contains(address), "{address} is not in {text}");
        }
        page.expect_accessible("the list of a lecture")?;
        page.find("#moment-2")?.click()?;
        page.find("#outline-n2[data-role=down]")?;
        press(page, key::PAGE_DOWN)?;
        page.find("#outline[data-playing=true]")?;
        press(page, key::PAGE_DOWN)?;
        at(page, 3, "stage")?;
        page.find("#lecture-list")?.click()?;
        page.find("#moment-4")?.click()?;
        at(page, 4, "chart")?;
        page.find("#what-if-verdict").map(drop)
    });
}

#[test]
fn the_list_is_reordered_and_nothing_is_lost() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        write(page, "# One\n## Two\n- [Three](?lesson=02-leader-electon)")?;
        page.find("#lecture-as-text")?.click()?;
        page.wait_for_text("Did you mean “02-leader-election”?")?;
        page.find("#moment-down-0")?.click()?;
        page.find("#moment-down-1:focus")?;
        page.find("#moment-up-2")?.click()?;
        page.find("#moment-remove-0")?.click()?;
        page.find("#lecture-put-back:focus")?.click()?;
        page.find("#lecture-heading")?.click()?;
        page.find("#lecture-text:focus")?;
        page.press("Four")?;
        let text = "## Two\n\n- [Three](?lesson=02-leader-electon)\n\n# One\n\n## Four\n";
        assert_eq!(page.find("#lecture-text:focus")?.value()?, text);
        page.find("#lecture-of-raft")?.click()?;
        page.wait_until("the short link", || {
            Ok(page.find("#lecture-link")?.value()?.ends_with("?lecture=raft"))
        })?;
        page.find("#lecture-new")?.click()?;
        page.wait_for_text("This lecture has no slides yet.")?;
        page.find("#lecture-own-0")?.click()?;
        page.find("#moment-1")?.click()?;
        at(page, 1, "refused")?;
        press(page, key::PAGE_DOWN)?;
        assert_eq!(text_at(page, 2)?, "One");
        page.find("#lecture-sheet:focus").map(drop)
    });
}

#[test]
fn logs_are_a_question_first_and_the_key_leads_back() {
    in_each_browser(|page| {
        present(
            page,
            "[Who can win?](#logs=1+2/1/1)\n[Can they occur?](#logs=1+2/2+2/1)\n?lesson=05-repairing-logs&step=2&last=3\n# End",
        )?;
        at(page, 0, "stage")?;
        assert_eq!(page.find(".lecture-question")?.text()?, "Who can win?");
        assert!(page.all("#slide-answers p, #hall")?.is_empty());
        press(page, key::PAGE_DOWN)?;
        page.find("#ask-winners[aria-pressed=true]")?;
        // A click must not stop the key.
        page.find("#hall-node")?.click()?;
        press(page, key::PAGE_DOWN)?;
        page.find("#ask-winners[aria-pressed=false] + #ask-safe[aria-pressed=true]")?;
        page.find("#hall-text")?.click()?;
        press(page, key::PAGE_DOWN)?;
        page.wait_for_text("wins term 1")?;
        page.find("#lecture-list")?.click()?;
        page.find("#moment-1")?.click()?;
        at(page, 1, "logs")?;
        assert!(page.all(".refusal")?.is_empty());
        press(page, key::PAGE_DOWN)?;
        page.wait_for_text("This state cannot exist.")?;
        page.expect_accessible("logs that cannot exist")?;
        press(page, key::PAGE_DOWN)?;
        at_beat(page, 1)?;
        assert_eq!(walk_from_lesson(page)?, 3);

        press(page, key::PAGE_UP)?;
        at(page, 2, "stage")?;
        at_beat(page, 2)?;
        press(page, key::PAGE_UP)?;
        at_beat(page, 1)?;
        press(page, key::PAGE_UP)?;
        page.wait_for_text("This state cannot exist.")?;
        press(page, key::PAGE_UP)?;
        press(page, key::PAGE_UP)?;
        at(page, 0, "stage")?;
        page.find("#ask-safe[aria-pressed=true]").map(drop)
    });
}

/// Presses the button of the bar until a text follows the lesson. Returns the last beat that has stood on the screen.
fn walk_from_lesson(page: &Page) -> Outcome<usize> {
    let mut beat = 0;
    while page.all("#lecture-sheet")?.is_empty() {
        let card = page.find(":root:not([data-just-arrived]) #lesson[data-moving=false]")?;
        beat = card.attribute("data-place")?.and_then(|place| place.parse().ok()).unwrap_or(0);
        page.find("#lecture-next")?.click()?;
        page.wait_for_rest()?;
    }
    Ok(beat)
}

#[test]
fn a_student_opens_the_link_and_a_reload_keeps_the_place() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        write(
            page,
            "# *Week* <b>3</b>\n- **One** key\n?lesson=05-repairing-logs&last=2\n?scenario=figure-7\n#logs=1+2/2+2/1",
        )?;
        let link = page.find("#lecture-link")?.value()?;
        page.go_to("about:blank")?;
        page.go_to(&link)?;
        at(page, 0, "text")?;
        page.expect_accessible("a slide with text")?;
        reload(page)?;
        at(page, 0, "text")?;
        assert_eq!(page.find("#lecture-sheet h2")?.text()?, "Week <b>3</b>");
        assert_eq!(page.find("#lecture-sheet")?.label()?, "Week <b>3</b>");
        assert!(page.title()?.starts_with("Week <b>3</b>, slide 1"));
        press(page, key::RIGHT)?;
        at_beat(page, 0)?;
        press(page, key::PAGE_DOWN)?;
        at_beat(page, 1)?;
        reload(page)?;
        at_beat(page, 1)?;
        page.expect_accessible("a lesson in a lecture")?;
        page.find("#lecture-leave")?.click()?;
        page.find(".app:not(.presenting) #lesson-next")?;
        page.press("p")?;
        press(page, key::PAGE_DOWN)?;
        at(page, 2, "stage")?;
        go(page, -1)?;
        at(page, 1, "stage")?;
        go(page, -1)?;
        at(page, 0, "text")?;
        page.find("#lecture-list")?.click()?;
        page.find("#moment-3")?.click()?;
        at(page, 3, "logs")?;
        reload(page)?;
        at(page, 3, "logs")?;
        let bookmark: String = page.script("return location.href;")?;
        page.go_to("about:blank")?;
        page.go_to(&bookmark)?;
        at(page, 3, "logs")
    });
}

#[test]
fn outside_a_lecture_the_clicker_works_after_a_click() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        page.press("s")?;
        page.find("#logs-text:focus")?.fill("1 2\n2 2\n1")?;
        page.find("#logs-play")?.click()?;
        page.find("#logs-edit")?;
        page.press(key::PAGE_DOWN)?;
        page.wait_for_text("This state cannot exist.")?;
        page.find("#logs-edit")?.click()?;
        page.find("#logs-text:focus")?.fill("1 2\n1\n1")?;
        page.find("#logs-play")?.click()?;
        page.find("#ask-history")?;
        page.press("p")?;
        for shown in ["#ask-winners[aria-pressed=true]", "#ask-safe[aria-pressed=true]", "#lesson"] {
            page.press(key::PAGE_DOWN)?;
            page.find(shown)?;
        }

        page.open_as_is("preset=three&seed=7&present=1")?;
        page.find("#hall-play")?.click()?;
        page.press(key::PAGE_DOWN)?;
        page.find("#hall-node:focus")?;
        page.press("b")?;
        page.find("#hall-act-0")?;

        let address = format!("{}#logs=1+2/1/1&term=7", page.url());
        page.go_to("about:blank")?;
        page.go_to(&address)?;
        page.find("#ask-history")?;
        page.press("s")?;
        wait_until(page, "document.getElementById('logs-term')?.value === '7'")
    });
}

#[test]
fn the_lecturer_keeps_the_place_while_the_list_changes() {
    in_each_browser(|page| {
        present(page, "?lesson=05-repairing-logs&step=2&last=2\n# Two\n# Three")?;
        at_beat(page, 1)?;
        page.find("#lecture-list")?.click()?;
        page.find("#moment-down-0")?.click()?;
        page.find("#moment-1[aria-current=true]")?;
        for opens_field in ["s", "k"] {
            page.press(key::PAGE_DOWN)?;
            page.find(".app:not([inert]) #lecture-bar[data-place='1']")?;
            if opens_field == "s" {
                page.press("s")?;
            } else {
                page.press_holding(key::CONTROL, "k")?;
            }
            page.find(":is(textarea, input):focus")?;
        }
        page.press(key::PAGE_DOWN)?;
        page.find(".app:not([inert]) #lecture-list")?.click()?;
        page.find("#moment-remove-1")?.click()?;
        page.find("#lecture-present")?.click()?;
        assert_eq!(text_at(page, 1)?, "Three");
        Ok(())
    });
}

#[test]
fn a_lecture_neither_shows_nor_loses_an_answer_of_a_quiz() {
    in_each_browser(|page| {
        page.open_as_is("practice=2:1,3")?;
        page.find("#quiz")?;
        page.press("m")?;
        page.wait_for_text("A quiz gives points")?;
        write(page, "# One")?;
        page.find("#lecture-present:not([aria-disabled])")?.click()?;
        at(page, 0, "text")?;
        page.press(key::ESCAPE)?;
        crate::lessons::choose(page, 0)?;
        page.find("#lesson-next")?.click()?;
        wait_until(page, "localStorage.getItem('recraft-work')?.length > 0")
    });
}

#[test]
fn the_key_shows_all_of_a_text_that_does_not_fit() {
    const IS_AT_END: &str = "document.querySelector('#lecture-sheet a')?.getBoundingClientRect().bottom \
        < document.getElementById('lecture-bar').offsetTop";
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        write(
            page,
            &format!("# Long\n{}   - [The paper](https://raft.example)\n# Short", "1. A line\n".repeat(14)),
        )?;
        page.wait_for_text("Slide 1: This text does not fit")?;
        assert_eq!(page.all("#lecture-warnings p")?.len(), 1);
        page.find("#lecture-present")?.click()?;
        page.find("#lecture-sheet ol ul a[target=_blank]")?;
        assert!(!page.script::<bool>(&format!("return {IS_AT_END};"))?);
        press(page, key::PAGE_DOWN)?;
        wait_until(page, IS_AT_END)?;
        press(page, key::PAGE_DOWN)?;
        at(page, 1, "text")?;
        press(page, key::PAGE_UP)?;
        wait_until(page, IS_AT_END)
    });
}
