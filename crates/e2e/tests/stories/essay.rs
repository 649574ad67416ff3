//! The essay beside the lab, and figures with captions as its readers meet them.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as};

use super::host::{ask, frame, open};

/// Waits until a script is true for the `document` of a figure. Chromium's driver does not answer inside the last frame of this
/// page, so the page looks into its frames.
fn in_figure(page: &Page, number: usize, script: &str) -> Outcome {
    page.wait_until(script, || {
        let is_true: bool = page.script(&format!(
            "const lab = window.document.querySelector('recraft-lab:nth-of-type({number})');
             lab.scrollIntoView({{ block: 'center' }});
             const document = lab.querySelector('iframe')?.contentDocument;
             return Boolean(document?.body && ({script}));"
        ))?;
        Ok(is_true)
    })
}

#[test]
fn the_map_leads_to_the_essay_and_its_dare_can_be_won() {
    in_each_browser(|page| {
        page.open_as_is("")?;
        page.find_on_map("watch-a-split")?;
        page.find("#start-essay")?.click()?;
        page.wait_until("the pictures for readers without scripts", || {
            let script =
                "return [...document.images].filter((image) => image.naturalWidth > 0 && image.alt).length;";
            Ok(page.script::<usize>(script).ok() == Some(7))
        })?;
        let says = |number, text: &str| {
            in_figure(page, number, &format!("document.body.innerText.includes('{text}')"))
        };
        let press = |id: &str| {
            in_figure(
                page,
                4,
                &format!(
                    "[...document.querySelectorAll('{id}:not([aria-disabled])')].map((it) => it.click()).length"
                ),
            )
        };
        says(1, "Both clients ask the leader, n1.")?;
        says(7, "The median is lower for “ReCraft")?;
        assert_eq!(page.script::<String>("return document.activeElement.localName;")?, "body");
        says(4, "two apples?")?;
        press("#dare-n1")?;
        press("#dare-n2")?;
        says(4, "fails at the AND")?;
        press("#dare-off")?;
        says(4, "You win")
    });
}

#[test]
fn on_a_phone_a_figure_with_captions_keeps_its_height_and_its_controls() {
    const HEIGHT: &str = "return document.querySelector('#a').offsetHeight;";
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        let timed = "size=small code='recraft scenario 1\nnodes 3\nat 500ms say \"One caption.\"'";
        for (attributes, height) in [("scenario=merge step=1", 583), (timed, 463)] {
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
                page.wait_for_rest()
            })?;
            assert_eq!(page.script::<u32>(HEIGHT)?, height, "{attributes}");
        }
        Ok(())
    });
}
