//! What a visitor can do while the program loads, and how the program takes over.

use recraft_e2e::{
    Look, Outcome, Page, Scheme, Site, Size, in_each_browser, in_each_browser_as, key, tested_page,
};
use xtask::page::Form;
use xtask::size::{Phase, phase_at_start};

use super::films::share_of_difference;

/// The program and its texts do not arrive until the test calls `letProgramCome()`. After `loseProgram()`, they never do.
const HOLD_PROGRAM: &str = "const waits = new Promise((done, fail) => Object.assign(window, { letProgramCome: done, loseProgram: fail }));
    const fetchAtOnce = window.fetch;
    window.fetch = async (address, ...rest) => (/[.](wasm|txt)$/.test(address) && (await waits), fetchAtOnce(address, ...rest));";

/// Opens the page while its program is held back. Returns `false` for the quick page, which has no films.
fn open_without_program(page: &Page, query: &str) -> Outcome<bool> {
    if tested_page() == Form::Quick.folder() {
        return Ok(false);
    }
    let site = Site { first_script: Some(HOLD_PROGRAM), ..Site::new(tested_page()) }.start(0)?;
    page.go_to(&format!("{}{query}", site.url()))?;
    Ok(true)
}

#[test]
fn the_first_screen_moves_before_the_program_is_there_and_then_goes_on() {
    in_each_browser(|page| {
        if !open_without_program(page, "")? {
            return Ok(());
        }
        page.find(".placeholder-stage img[src^='films/first-']")?;
        let first = page.picture()?;
        page.wait_until("a movement", || Ok(page.picture()? != first))?;
        assert!(page.all("[data-ready]")?.is_empty(), "the program is not held back");
        page.script::<()>("document.documentElement.dataset.filmBegan -= 20000; window.letProgramCome();")?;
        page.find("[data-ready]")?;
        let outline = page.find("#outline")?;
        assert_eq!(outline.attribute("data-playing")?.as_deref(), Some("false"), "the election begins again");
        page.wait_for_text("All five have the apple.")
    });
}

/// Runs a test on the first screen of a page whose program is held back.
fn on_first_screen(test: impl Fn(&Page) -> Outcome) {
    in_each_browser(|page| if open_without_program(page, "")? { test(page) } else { Ok(()) });
}

fn wait_for_step(page: &Page, step: usize) -> Outcome {
    page.find(&format!(".story-film[data-step='{step}'] .lesson")).map(drop)
}

/// Presses Start, and makes the moves up to this step.
fn play_to_step(page: &Page, last: usize) -> Outcome {
    page.find(".first-button")?.click()?;
    for step in 1..last {
        wait_for_step(page, step)?;
        // Right after the film has appeared, its target may not have a box. A failed try clicks nothing.
        page.wait_until("a target to press", || Ok(page.find(".story-film .target")?.click().is_ok()))?;
    }
    wait_for_step(page, last)
}

fn let_program_take_over(page: &Page) -> Outcome {
    assert!(page.all("[data-ready]")?.is_empty(), "the program is not held back");
    page.script::<()>("window.letProgramCome();")?;
    page.find("[data-ready]")?;
    page.wait_until("the end of the film", || Ok(page.all(".story-film")?.is_empty()))
}

#[test]
fn start_allows_the_first_move_in_each_language_and_the_chapter_counts() {
    in_each_browser(|page| {
        for language in ["en", "es", "zh"] {
            if !open_without_program(page, &format!("?lang={language}"))? {
                return Ok(());
            }
            play_to_step(page, 2)?;
            let loaded: Vec<String> = page.script(
                "return performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname.slice(1));",
            )?;
            for path in loaded.iter().filter(|path| *path != "first-script.js") {
                assert_eq!(phase_at_start(path), Some(Phase::FirstMove), "`cargo xtask size` misses {path}");
            }
            let texts = || -> Outcome<Vec<String>> {
                page.script(
                    "const parts = ['.captioned .header', '.shown .caption-text', '.shown .how', '.ways'];
                     return parts.map((css) => document.querySelector(css).textContent);",
                )
            };
            let of_film = texts()?;
            let_program_take_over(page)?;
            page.find("#lesson[data-place='1']")?;
            assert_eq!(texts()?, of_film, "{language}");
            assert_eq!(page.script::<String>("return localStorage['recraft-lessons'];")?, "chapter-1=1");
            page.find("#move-n4")?.click()?;
            page.find("#lesson[data-place='2']")?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn nothing_jumps_when_the_program_takes_over() {
    // No film is drawn for the last window.
    for (width, height, scheme, step) in
        [(1440, 900, Scheme::Light, 1), (375, 553, Scheme::Dark, 2), (1000, 680, Scheme::Light, 3)]
    {
        let look = Look { size: Size { name: "window", width, height }, scheme, ..Look::default() };
        in_each_browser_as(&look, |page| {
            if !open_without_program(page, "")? {
                return Ok(());
            }
            play_to_step(page, step)?;
            page.hover_at(1.0, 1.0)?;
            let boxes = || -> Outcome<Vec<f64>> {
                page.script(
                    "const parts = document.querySelectorAll('.captioned :is(.header h2, .stage, .target, .shown .caption-text, .way)');
                     return [...parts].map((it) => it.getBoundingClientRect()).flatMap((it) => [it.x, it.y, it.width, it.height]);",
                )
            };
            let before = boxes()?;
            let film = page.picture()?;
            let_program_take_over(page)?;
            page.wait_for_rest()?;
            let after = boxes()?;
            let is_in_place = before.iter().zip(&after).all(|(one, other)| (one - other).abs() <= 1.5);
            assert!(is_in_place && before.len() == after.len(), "{width} px: {before:?} became {after:?}");
            let share = share_of_difference(page, "body", [&film, &page.picture()?])?;
            eprintln!("{} at {width} px: {:.2} % of the pixels differ", page.browser(), 100.0 * share);
            assert!(share < 0.02, "{width} px: {share} of the pixels differ");
            Ok(())
        });
    }
}

#[test]
fn the_key_r_goes_on_in_the_film_as_it_does_in_the_program() {
    on_first_screen(|page| {
        play_to_step(page, 1)?;
        page.wait_until("the next step", || {
            page.press("r")?;
            Ok(page.all(".story-film[data-step='1']")?.is_empty())
        })
    });
}

#[test]
fn a_press_at_the_end_of_the_film_waits_for_the_program() {
    on_first_screen(|page| {
        play_to_step(page, 3)?;
        page.expect_accessible("the film of chapter 1")?;
        // A press just after the caption has appeared is taken for a late press on Skip.
        page.wait_until("the notice", || {
            page.press(key::ENTER)?;
            Ok(!page.all(".story-film .notice")?.is_empty())
        })?;
        page.wait_for_text("The simulator is loading…")?;
        let_program_take_over(page)?;
        page.find("#you[data-shows='turn']")?;
        page.wait_until("the stage to fill its area", || {
            Ok(page.find("#stage")?.place()? == page.find(".stage-area")?.place()?)
        })
    });
}

#[test]
fn a_move_counts_if_the_program_arrives_while_it_plays() {
    on_first_screen(|page| {
        play_to_step(page, 1)?;
        page.script::<()>("document.querySelector('.target').click(); window.letProgramCome();")?;
        page.find("#lesson[data-place='1']").map(drop)
    });
}

#[test]
fn back_forward_and_reload_keep_the_step_of_the_film() {
    on_first_screen(|page| {
        play_to_step(page, 2)?;
        page.script::<()>("history.back();")?;
        page.wait_until("the first screen", || Ok(page.all(".story-film")?.is_empty()))?;
        assert_eq!(page.find(".first-button")?.text()?, "Start");
        page.script::<()>("history.forward();")?;
        wait_for_step(page, 2)?;
        page.go_to(&page.script::<String>("return location.href;")?)?;
        wait_for_step(page, 2)
    });
}

#[test]
fn after_the_film_the_url_and_the_history_are_those_of_a_usual_start() {
    on_first_screen(|page| {
        play_to_step(page, 2)?;
        let_program_take_over(page)?;
        assert_eq!(page.script::<String>("return location.search;")?, "?scenario=chapter-1");
        // If this loaded the page again, its program would be held back.
        page.script::<()>("history.back();")?;
        assert_eq!(page.find("#start")?.text()?, "Continue");
        page.script::<()>("history.forward();")?;
        page.find("#lesson[data-place='1']").map(drop)
    });
}

#[test]
fn leaving_the_film_cancels_a_waiting_press() {
    on_first_screen(|page| {
        play_to_step(page, 1)?;
        page.find("#lesson-close")?.click()?;
        page.find(".story-film .notice")?;
        page.script::<()>("history.back();")?;
        page.wait_until("the first screen", || Ok(page.all(".story-film")?.is_empty()))?;
        play_to_step(page, 1)?;
        let_program_take_over(page)?;
        page.wait_for_rest()?;
        page.find("#lesson[data-place='0']").map(drop)
    });
}

#[test]
fn continue_waits_for_the_program() {
    on_first_screen(|page| {
        page.go_to(
            &page
                .script::<String>("localStorage['recraft-lessons'] = 'chapter-1=6'; return location.href;")?,
        )?;
        page.by_role("button", "Continue")?.click()?;
        page.wait_for_text("Starting…")?;
        let_program_take_over(page)?;
        page.find("#lesson[data-place='6']").map(drop)
    });
}

#[test]
fn the_film_says_when_the_program_cannot_be_loaded() {
    on_first_screen(|page| {
        play_to_step(page, 1)?;
        page.script::<()>("window.loseProgram();")?;
        assert!(page.find(".story-film .notice")?.text()?.starts_with("The lab could not start"));
        page.wait_until("the error in the console", || Ok(!page.trouble()?.is_empty()))?;
        page.forget_reports()
    });
}

#[test]
fn a_linked_story_plays_its_film_and_the_lab_begins_at_the_same_caption() {
    in_each_browser(|page| {
        if !open_without_program(page, "?scenario=raft-in-five-minutes")? {
            return Ok(());
        }
        page.find(".story-film #lesson-next")?.click()?;
        wait_for_step(page, 2)?;
        let caption = page.find(".story-film .shown .caption-text")?.text()?;
        let_program_take_over(page)?;
        page.find("#lesson[data-place='1']")?;
        assert_eq!(page.find("#lesson .caption-text")?.text()?, caption);
        Ok(())
    });
}
