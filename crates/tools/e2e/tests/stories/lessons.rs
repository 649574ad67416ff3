//! Lessons: one with the keyboard only, one with the pointer and a wrong answer, and the presenter view.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as, key};
use recraft_explain::words::settings::mistake_title;
use recraft_protocol::mistakes::Mistake;

/// The lesson for the tests.
const LESSON: &str = "02-leader-election";

fn number(page: &Page, name: &str) -> Outcome<usize> {
    let text = page.find("#lesson")?.attribute(name)?.unwrap_or_default();
    Ok(text.parse().unwrap_or(usize::MAX))
}

fn place(page: &Page) -> Outcome<usize> {
    number(page, "data-place")
}

fn has_flag(page: &Page, name: &str) -> Outcome<bool> {
    Ok(page.find("#lesson")?.attribute(name)?.as_deref() == Some("true"))
}

/// Waits until the lesson has reached a beat.
fn wait_for_beat(page: &Page, expected: usize) -> Outcome {
    page.wait_until(&format!("beat {expected}"), || Ok(place(page)? == expected))
}

/// Goes to the next beat with a key, and waits until it is reached. An earlier second press would skip the
/// rest of the way.
fn next_beat(page: &Page, with: &str) -> Outcome<usize> {
    let next = place(page)? + 1;
    page.press(with)?;
    wait_for_beat(page, next)?;
    Ok(next)
}

/// Makes a lesson play faster.
fn speed_up(page: &Page) -> Outcome {
    (0..4).try_for_each(|_| page.press("+"))
}

/// Clicks an answer until it is chosen. The page ignores clicks right after the question has appeared.
pub(crate) fn choose(page: &Page, answer: usize) -> Outcome {
    let choice = page.find(&format!("[data-choice='{answer}']"))?;
    page.wait_until("the answer to be chosen", || {
        choice.click()?;
        Ok(choice.attribute("aria-pressed")?.as_deref() == Some("true"))
    })
}

fn caption(page: &Page) -> Outcome<String> {
    page.find("#lesson-says")?.text()
}

#[test]
#[ignore = "soak"]
fn a_lesson_can_be_completed_with_the_keyboard() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        let button = page.find("#lessons-button")?;
        page.wait_until("the way to the lessons by Tab", || {
            page.press(key::TAB)?;
            let here: bool =
                button.script("return document.activeElement === element;", &serde_json::Value::Null)?;
            Ok(here)
        })?;
        page.press(key::ENTER)?;
        page.find(".chapters")?;
        page.expect_accessible("the list of lessons")?;
        for id in ["revision-1".to_owned(), format!("lesson-{LESSON}")] {
            page.wait_until(&format!("the way to #{id} by Tab"), || {
                page.press(key::TAB)?;
                Ok(page.focused()?.attribute("id")?.as_ref() == Some(&id))
            })?;
            page.press(key::ENTER)?;
        }
        wait_for_beat(page, 0)?;
        assert_eq!(
            page.focused()?.attribute("id")?.as_deref(),
            Some("lesson-next"),
            "the keyboard is at the way on"
        );
        speed_up(page)?;
        let beats = number(page, "data-beats")?;
        let (mut asked, mut right) = (0, 0);
        while place(page)? < beats {
            if !page.all("[data-choice]:not(:disabled)")?.is_empty() {
                asked += 1;
                if asked == 1 {
                    page.expect_accessible("a question")?;
                }
                // If the answers are numbers, the key of each is the answer itself.
                let key = page.find("[data-choice='1']")?.attribute("aria-keyshortcuts")?.unwrap_or_default();
                assert_eq!(key, if asked == 1 { "3" } else { "2" });
                page.press(&key)?;
                page.find("[data-choice='1'][aria-pressed=true]")?;
                next_beat(page, "r")?;
                right += usize::from(caption(page)?.starts_with("Correct"));
                continue;
            }
            next_beat(page, key::ENTER)?;
        }
        assert!(asked >= 4, "{asked} questions");
        assert!(right >= 3, "the second answers of this lesson are right, but for the fourth: {right}");
        page.wait_for_text("What you know now")?;
        page.press("b")?;
        wait_for_beat(page, beats - 1)?;
        page.open("preset=three&seed=1")?;
        assert!(page.find_on_map(LESSON)?.label()?.ends_with("Done"), "how far one has come is remembered");
        Ok(())
    });
}

#[test]
fn a_lesson_corrects_wrong_answers_and_continues_after_a_break() {
    in_each_browser(|page| {
        page.open(&format!("lesson={LESSON}"))?;
        wait_for_beat(page, 0)?;
        while page.all("[data-choice]")?.is_empty() {
            let next = place(page)? + 1;
            page.find("#lesson-next")?.click()?;
            wait_for_beat(page, next)?;
        }
        choose(page, 0)?;
        let question = place(page)?;
        page.find("#lesson-next")?.click()?;
        wait_for_beat(page, question + 1)?;
        let said = caption(page)?;
        assert!(said.contains("Your answer: 2") && said.contains("Correct answer: 3"), "{said}");
        page.find("#lesson-back")?.click()?;
        wait_for_beat(page, question)?;
        choose(page, 1)?;
        page.find("#lesson-next")?.click()?;
        page.wait_until("the right answer", || Ok(caption(page)?.starts_with("Correct")))?;
        let role_of_n1 = |page: &Page| page.find("#outline [data-node='n1']")?.attribute("data-role");
        let before = role_of_n1(page)?;
        page.find("#outline-n1")?.script::<()>("element.click();", &serde_json::Value::Null)?;
        page.press("c")?;
        page.wait_until("the way out of the script", || has_flag(page, "data-left"))?;
        page.wait_for_text("You are exploring on your own")?;
        page.expect_accessible("a lesson that was left")?;
        assert_eq!(role_of_n1(page)?.as_deref(), Some("down"));
        page.find("#lesson-next")?.click()?;
        page.wait_until("the way back", || Ok(!has_flag(page, "data-left")?))?;
        // On a slow machine, the outline is rendered later than the card.
        page.wait_until("the node of the lesson", || Ok(role_of_n1(page)? == before))?;
        assert_eq!(place(page)?, question + 1);
        page.find("#lesson-close")?.click()?;
        page.wait_until("no lesson", || Ok(page.all("#lesson")?.is_empty()))
    });
}

/// The picture of the stage, when it no longer changes.
pub(crate) fn still_picture(page: &Page) -> Outcome<String> {
    page.wait_for_rest()?;
    page.script("return document.querySelector('#stage canvas').toDataURL();")
}

#[test]
fn the_picture_fits_the_caption_as_soon_as_a_step_ends() {
    in_each_browser(|page| {
        page.open(&format!("lesson={LESSON}"))?;
        wait_for_beat(page, 0)?;
        speed_up(page)?;
        // The fourth beat is a question, which waits for an answer.
        for keys in ["n", "n", "n", "3n"] {
            next_beat(page, keys)?;
            let shown = still_picture(page)?;
            // This changes nothing, but the stage is drawn again.
            page.press(key::ESCAPE)?;
            let place = place(page)?;
            assert!(still_picture(page)? == shown, "beat {place} was shown with an old picture");
        }
        Ok(())
    });
}

#[test]
fn a_click_right_after_a_question_appears_is_ignored() {
    in_each_browser(|page| {
        page.open(&format!("lesson={LESSON}"))?;
        wait_for_beat(page, 0)?;
        speed_up(page)?;
        // Clicks the first answer as soon as it appears. The clock stands still, so this is early on every machine.
        page.script::<()>(
            "const now = performance.now();
             performance.now = () => now;
             new MutationObserver((_, observer) => {
                const choice = document.querySelector('[data-choice]');
                if (choice) { observer.disconnect(); choice.click(); window.hasty = true; }
            }).observe(document.body, { subtree: true, childList: true });",
        )?;
        while page.all("[data-choice]")?.is_empty() {
            next_beat(page, "n")?;
        }
        page.wait_until("the press", || page.script::<bool>("return window.hasty === true;"))?;
        page.wait_for_rest()?;
        assert!(page.all("[data-choice][aria-pressed=true]")?.is_empty(), "nobody has read the question yet");
        page.script::<()>("delete performance.now;")?;
        choose(page, 0)
    });
}

/// The part of the address after the page itself.
fn address(page: &Page) -> Outcome<String> {
    page.script("return location.search + location.hash;")
}

#[test]
fn a_user_run_returns_unchanged_after_a_lesson() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7")?;
        let start = page.find("#clock")?.text()?;
        page.press("n")?;
        page.wait_until("time to pass", || Ok(page.find("#clock")?.text()? != start))?;
        page.wait_for_rest()?;
        page.press("3")?;
        page.press("c")?;
        page.find("#outline [data-node='n3'][data-role='down']")?;
        let looks = |page: &Page| -> Outcome<[String; 4]> {
            Ok([
                page.find("#clock")?.text()?,
                page.find("#outline-n1")?.label()?,
                page.find("#outline-n3")?.label()?,
                address(page)?,
            ])
        };
        let own = looks(page)?;
        page.find_on_map(LESSON)?.click()?;
        wait_for_beat(page, 0)?;
        assert_eq!(address(page)?, format!("?lesson={LESSON}"));
        assert_eq!(page.title()?, "Electing a leader – Raft simulator – ReCraft Lab");
        page.find("#lesson-close")?.click()?;
        page.wait_until("one's own run", || Ok(looks(page)? == own))?;
        let said = page.find("#narration")?.text()?;
        assert!(said.contains("Your own run is back"), "{said}");
        // A scenario stays open without its captions, and a notice has the way back.
        page.open_tool("Examples")?;
        page.find("#story-election")?.click()?;
        page.find("#lesson-close")?.click()?;
        page.wait_for_text("Your own run is kept as you left it.")?;
        page.expect_accessible("the way back to one's own run")?;
        assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("come-home"));
        page.press(key::ENTER)?;
        page.wait_until("one's own run", || Ok(looks(page)? == own))?;
        // So has This run.
        page.open_tool("Examples")?;
        page.find("#story-figure-8")?.click()?;
        page.find("#outline-n5")?;
        let first = page.find("#own-run")?;
        assert!(first.text()?.contains("Back to your run"), "{}", first.text()?);
        first.click()?;
        page.wait_until("one's own run", || Ok(looks(page)? == own))?;
        // A lesson opens again after a reload.
        page.find_on_map(LESSON)?.click()?;
        wait_for_beat(page, 0)?;
        next_beat(page, "n")?;
        page.script::<()>("location.reload();")?;
        wait_for_beat(page, 1)
    });
}

#[test]
fn a_scenario_has_captions_and_a_link_to_its_lesson() {
    in_each_browser(|page| {
        page.open("scenario=figure-8")?;
        wait_for_beat(page, 0)?;
        speed_up(page)?;
        let beats = number(page, "data-beats")?;
        while place(page)? + 1 < beats {
            next_beat(page, key::ENTER)?;
        }
        page.expect_accessible("a caption that names a lesson")?;
        let link = page.find("#see-0")?;
        assert!(link.text()?.contains("Lesson: Why the current term matters"), "{}", link.text()?);
        link.click()?;
        wait_for_beat(page, 0)?;
        page.wait_for_text("Why the current term matters")
    });
}

#[test]
fn a_caption_leads_to_a_scenario_and_back() {
    in_each_browser(|page| {
        page.open("lesson=15-splitting-a-cluster")?;
        wait_for_beat(page, 0)?;
        page.press("n")?;
        wait_for_beat(page, 1)?;
        page.find("#see-0")?.click()?;
        page.wait_for_text("Why a split is hard")?;
        let back = page.find("#lesson-return")?;
        assert!(back.text()?.contains("Splitting a cluster"), "{}", back.text()?);
        back.click()?;
        wait_for_beat(page, 1)?;
        assert!(page.all("#lesson-return")?.is_empty());
        Ok(())
    });
}

#[test]
fn the_presenter_view_shows_only_the_stage_and_large_texts() {
    in_each_browser(|page| {
        page.open(&format!("lesson={LESSON}&present=1"))?;
        wait_for_beat(page, 0)?;
        assert!(page.all("#side, #run-timeline")?.is_empty());
        for hidden in ["#details", "#lessons-button", ".controls"] {
            assert!(!page.find(hidden)?.is_shown()?, "{hidden} is shown");
        }
        let size: f64 = page.script(
            "return parseFloat(getComputedStyle(document.querySelector('.says .caption-text')).fontSize);",
        )?;
        assert!(size >= 20.0, "{size} px");
        page.press(key::PAGE_DOWN)?;
        wait_for_beat(page, 1)?;
        page.press(key::PAGE_UP)?;
        wait_for_beat(page, 0)?;
        page.expect_accessible("the presenter view")?;
        page.press(key::ESCAPE)?;
        page.wait_until("the whole page", || page.find("#details")?.is_shown())?;
        page.press("p")?;
        page.wait_until("the presenter view", || Ok(!page.find("#details")?.is_shown()?))?;
        page.find("#present")?.click()?;
        page.wait_until("the whole page again", || page.find("#details")?.is_shown())
    });
}

#[test]
fn a_phone_shows_captions_below_the_stage_and_large_buttons() {
    let look = Look { size: Size::PHONE, scheme: Scheme::Dark, ..Look::default() };
    in_each_browser_as(&look, |page| {
        page.open(&format!("lesson={LESSON}"))?;
        wait_for_beat(page, 0)?;
        let [_, stage_top, _, stage_height] = page.find("#stage")?.place()?;
        let [_, top, _, _] = page.find("#lesson-says")?.place()?;
        assert!(top >= stage_top + stage_height, "the caption lies over the stage");
        speed_up(page)?;
        while page.all("[data-choice]")?.is_empty() {
            next_beat(page, "n")?;
        }
        for target in ["#lesson-next", "#lesson-back", "[data-choice='0']"] {
            let [_, y, _, height] = page.find(target)?.place()?;
            assert!(height >= 44.0, "{target} is {height} px high");
            assert!(y + height <= 844.0, "{target} ends at {y} + {height}");
        }
        let wide: Vec<String> = page.script(
            "return [...document.querySelectorAll('html, body, #app, #lesson, #lesson :not(.hidden-visually)')]
                .filter((it) => it.scrollWidth > it.clientWidth && getComputedStyle(it).overflowX !== 'visible' || it.getBoundingClientRect().right > innerWidth)
                .map((it) => it.tagName + '#' + it.id + '.' + it.className);",
        )?;
        assert!(wide.is_empty(), "the page can scroll sideways: {wide:?}");
        page.expect_accessible("a question on a phone")
    });
}

#[test]
fn an_unknown_lesson_shows_an_error_message() {
    in_each_browser(|page| {
        page.open("lesson=99-nothing")?;
        page.wait_for_text("There is no lesson called “99-nothing”")
    });
}

#[test]
fn no_text_for_screen_readers_names_the_mistake_of_a_puzzle() {
    in_each_browser(|page| {
        page.open("lesson=20-puzzle-two-leaders&step=3")?;
        wait_for_beat(page, 2)?;
        page.find("#mistaken")?;
        let all: String = page.script("return document.body.outerHTML.toLowerCase();")?;
        assert!(!all.contains(&mistake_title(Mistake::ForgetVoteAtRestart).to_lowercase()));
        assert!(page.all("#mistaken button")?.is_empty(), "the switches of the mistakes show the answer");
        assert!(all.contains("find out which rule is broken"));
        Ok(())
    });
}

#[test]
fn the_sandbox_does_not_show_the_mistake_of_a_puzzle() {
    in_each_browser(|page| {
        page.open("lesson=20-puzzle-two-leaders&step=3")?;
        page.find("#lesson[data-place='2']")?;
        for way_out in ["#sandbox-button", "#lesson-close"] {
            page.find(way_out)?.click()?;
            page.find("#sandbox-button[aria-current]")?;
            assert!(page.all("#mistaken")?.is_empty(), "{way_out}");
            crate::keeping::go(page, -1)?;
            page.find("#lesson[data-place='2']")?;
        }
        Ok(())
    });
}

#[test]
fn after_a_click_on_an_answer_the_focus_goes_on_to_the_main_button() {
    in_each_browser(|page| {
        page.open_as_is("scenario=chapter-3&step=2")?;
        choose(page, 0)?;
        next_beat(page, "n")?;
        next_beat(page, "n")?;
        page.find("#lesson-next:focus").map(drop)
    });
}

#[test]
fn on_the_path_the_caption_stays_visible_while_the_run_plays() {
    in_each_browser(|page| {
        page.open_as_is("scenario=chapter-3&step=5")?;
        page.find("#lesson[data-place='4']")?;
        page.press("n")?;
        page.find("#lesson[data-moving=true]")?;
        let is_visible = "return document.querySelector('#lesson-says .caption-text').checkVisibility({ opacityProperty: true });";
        assert!(page.script::<bool>(is_visible)? && page.all(".meanwhile")?.is_empty());
        Ok(())
    });
}
