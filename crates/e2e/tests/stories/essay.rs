//! The essay beside the lab, and figures with captions as its readers meet them.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as, key};

use super::host::{ask, frame, open};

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

#[test]
fn the_map_leads_to_the_essay_and_its_challenge_can_be_won() {
    in_each_browser(|page| {
        page.open_as_is("")?;
        page.find_on_map("watch-a-split")?;
        page.find("#start-essay")?.click()?;
        page.wait_until("the pictures for readers without scripts", || {
            let script =
                "return [...document.images].filter((image) => image.naturalWidth > 0 && image.alt).length;";
            Ok(page.script::<usize>(script).ok() == Some(8))
        })?;
        let says = |number, text: &str| {
            in_figure(page, number, &format!("document.body.innerText.includes('{text}')"))
        };
        let press = |number, id: &str| {
            in_figure(
                page,
                number,
                &format!(
                    "[...document.querySelectorAll('{id}:not([aria-disabled])')].map((it) => it.click()).length"
                ),
            )
        };
        says(1, "The leader is n1.")?;
        says(7, "The median is lower for “ReCraft")?;
        assert_eq!(page.script::<String>("return document.activeElement.localName;")?, "body");
        for button in ["Cut it in two", "Write to both"] {
            says(2, button)?;
            // A caption ignores a press in its first moment, so this presses until the button has changed.
            let next = "document.querySelector('#lesson-next')";
            in_figure(page, 2, &format!("{next}.textContent !== '{button}' || {next}.click()"))?;
        }
        says(2, "One key now has two values.")?;
        says(2, "Start again")?;
        says(5, "a different apple")?;
        press(5, "#move-n1")?;
        press(5, "#move-n2")?;
        // A click from a script is like a key, so time waits for Run.
        press(5, "#move-run")?;
        says(5, "fails at the AND")?;
        press(5, "#move-and")?;
        press(5, "#move-run")?;
        says(5, "Solved")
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
                assert_eq!(page.find(".scrubber")?.is_shown()?, has_timeline);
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
