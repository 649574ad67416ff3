//! The essay beside the lab, and figures with captions as its readers meet them.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as, key};

use super::host::{ask, frame, open};

/// The number of figures, and the places of three of them.
const FIGURES: usize = 10;
const WITHOUT_THE_AND: usize = 6;
const WITH_THE_AND: usize = 7;
const CHART: usize = 9;

/// The map leads to the essay.
fn open_essay(page: &Page) -> Outcome {
    page.open_as_is("")?;
    page.find_on_map("chapter-5")?;
    page.unfold("revision-5")?;
    page.find("#start-essay")?.click()?;
    page.wait_until("the pictures for readers without scripts", || {
        let script =
            "return [...document.images].filter((image) => image.naturalWidth > 0 && image.alt).length;";
        Ok(page.script::<usize>(script).ok() == Some(FIGURES))
    })
}

/// Waits until a script is true for the `document` of a figure. Chromium's driver does not answer inside the last frame of this
/// page, so the page looks into its frames.
fn in_figure(page: &Page, number: usize, script: &str) -> Outcome {
    page.wait_until(script, || {
        let is_true: bool = page.script(&format!(
            "const lab = window.document.querySelectorAll('recraft-lab')[{number} - 1];
             lab.scrollIntoView({{ block: 'center' }});
             // In the release page, a film comes first.
             lab.shadowRoot?.querySelector('.film .change')?.click();
             const document = lab.querySelector('iframe:not([inert])')?.contentDocument;
             return Boolean(document?.body && ({script}));"
        ))?;
        Ok(is_true)
    })
}

fn says(page: &Page, number: usize, text: &str) -> Outcome {
    in_figure(page, number, &format!("document.body.innerText.includes('{text}')"))
}

/// A click from a script is like a key, so time waits for Run.
fn press(page: &Page, number: usize, moves: &[&str]) -> Outcome {
    for name in moves {
        let buttons = format!("document.querySelectorAll('#move-{name}:not([aria-disabled])')");
        in_figure(page, number, &format!("[...{buttons}].map((it) => it.click()).length"))?;
    }
    Ok(())
}

#[test]
#[ignore = "soak"]
fn the_first_screen_of_the_essay_has_a_whole_figure_in_which_the_reader_writes() {
    for size in [Size { name: "laptop", width: 1280, height: 720 }, Size::PHONE] {
        in_each_browser_as(&Look { size, ..Look::default() }, |page| {
            open_essay(page)?;
            says(page, 1, "It wants a green apple.")?;
            let bottom: f64 = page.script(
                "return document.querySelector('recraft-lab').getBoundingClientRect().bottom + scrollY;",
            )?;
            assert!(bottom <= f64::from(size.height), "{}: the figure ends at {bottom}", size.name);
            press(page, 1, &["k1"])?;
            says(page, 1, "Now choose a client yourself.")?;
            press(page, 1, &["k2"])?;
            says(page, 1, "put plum = yellow. Answer after")
        });
    }
}

#[test]
#[ignore = "soak"]
fn the_same_cut_breaks_the_apple_only_without_the_and() {
    in_each_browser(|page| {
        open_essay(page)?;
        press(page, WITHOUT_THE_AND, &["n4", "run"])?;
        says(page, WITHOUT_THE_AND, "Still one apple.")?;
        press(page, WITHOUT_THE_AND, &["undo", "n1", "n3", "run"])?;
        says(page, WITHOUT_THE_AND, "Both sides own the apple.")?;

        press(page, WITH_THE_AND, &["n1", "n3", "run"])?;
        says(page, WITH_THE_AND, "four votes of six, but it fails")?;
        press(page, WITH_THE_AND, &["and", "run"])?;
        says(page, WITH_THE_AND, "That is why both halves must agree.")?;
        // The main button does not lead into another story.
        in_figure(page, WITH_THE_AND, "document.querySelector('#lesson-next').textContent === 'Start again'")
    });
}

#[test]
fn the_chart_of_the_essay_has_both_kinds_of_election_and_does_not_take_the_focus() {
    in_each_browser(|page| {
        open_essay(page)?;
        // The text below the chart says "a third" and "a quarter" of these.
        says(
            page,
            CHART,
            "at once” (142 ms) than for “ReCraft, waits for a timer” (329 ms) and “Manager, waits for a timer” (434 ms)",
        )?;
        assert_eq!(page.script::<String>("return document.activeElement.localName;")?, "body");
        Ok(())
    });
}

#[test]
fn a_figure_whose_only_caption_is_a_move_reserves_room_for_it() {
    in_each_browser(|page| {
        let code = "recraft scenario 1\nnodes 3\nyour move \"Crash n1.\"\ncrash n1";
        open(page, "move", &format!("<recraft-lab id=a start=press code='{code}'></recraft-lab>"))?;
        page.find("#a > iframe")?;
        assert_eq!(page.script::<u32>("return document.querySelector('#a').offsetHeight;")?, 535);
        Ok(())
    });
}

#[test]
fn on_a_phone_a_figure_with_captions_keeps_its_height_and_its_controls() {
    const HEIGHT: &str = "return document.querySelector('#a').offsetHeight;";
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        let timed = "size=small code='recraft scenario 1\nnodes 3\nat 500ms say \"One caption.\"'";
        for (attributes, height, has_timeline) in [("scenario=merge step=1", 583, true), (timed, 463, false)]
        {
            let viewport = "<meta name=viewport content='width=device-width'>";
            open(
                page,
                "phone",
                &format!("{viewport}<recraft-lab id=a start=press {attributes}></recraft-lab>"),
            )?;
            page.find("#a > iframe")?;
            assert_eq!(page.script::<u32>(HEIGHT)?, height, "{attributes}");
            ask(page, "#a", "state()")?;
            page.within(&frame(page, "#a")?, |page| {
                for control in ["#lesson-next", "#play", "#open-in-lab"] {
                    assert!(page.find(control)?.is_shown()?, "{control}");
                }
                assert_eq!(page.find(".run-lanes")?.is_shown()?, has_timeline);
                page.wait_for_rest()
            })?;
            assert_eq!(page.script::<u32>(HEIGHT)?, height, "{attributes}");
        }
        Ok(())
    });
}

#[test]
fn an_experiment_by_name_is_a_whole_chart_that_cannot_be_closed() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        let viewport = "<meta name=viewport content='width=device-width'>";
        open(
            page,
            "chart",
            &format!("{viewport}<recraft-lab id=a size=small scenario=6-region-fails></recraft-lab>"),
        )?;
        ask(page, "#a", "state()")?;
        page.within(&frame(page, "#a")?, |page| {
            let chart_fits = "document.querySelector('#dots')?.getBoundingClientRect().bottom < innerHeight";
            page.find("[data-worst='0']")?;
            becomes_true(page, chart_fits)?;
            page.find("#dots-0")?.focus()?;
            page.press(key::ESCAPE)?;
            page.press(key::ENTER)?;
            // The frame changes its height now, so a pointer could miss the button.
            becomes_true(page, "document.activeElement.id === 'play'")?;
            page.find("#what-if-back")?.focus()?;
            page.press(key::ENTER)?;
            becomes_true(page, chart_fits)?;
            becomes_true(page, "document.activeElement.id === 'dots-0'")
        })
    });
}

fn becomes_true(page: &Page, script: &str) -> Outcome {
    page.wait_until(script, || page.script::<bool>(&format!("return Boolean({script});")))
}

#[test]
fn a_page_can_load_a_level_by_name_and_a_caption_with_bold_words_and_code() {
    in_each_browser(|page| {
        let shows = |selector: &str, text: &str| {
            let script = format!("document.querySelector('{selector}')?.textContent.includes('{text}')");
            page.within(&frame(page, "#a")?, |page| becomes_true(page, &script))
        };
        open(page, "named", "<recraft-lab id=a preset=three></recraft-lab>")?;
        ask(page, "#a", "load({ scenario: 'level-2-whose-log' })")?;
        shows(".says", "A leader needs every committed entry")?;
        let code = r#"recraft scenario 1\nnodes 3\nnames n1 "db"\nsay "**n1** has `<i>n1`." then "Stop n1"\ncrash n1"#;
        ask(page, "#a", &format!("load({{ code: '{code}' }})"))?;
        shows(".says strong", "db")?;
        shows(".says code", "<i>n1")?;
        shows("#lesson-next", "Stop db")
    });
}
