//! The essay beside the lab, and figures with captions as its readers meet them.

use recraft_e2e::{Element, Look, Outcome, Page, Size, in_each_browser, in_each_browser_as};

use super::host::{ask, frame, open};

/// The frame of a figure. The driver does not answer about a lazy frame that has not loaded, so this starts it first.
fn figure(page: &Page, number: usize) -> Outcome<Element<'_>> {
    let lab = format!("recraft-lab:nth-of-type({number})");
    page.find(&format!("{lab} > iframe"))?;
    ask(page, &lab, "state()")?;
    frame(page, &lab)
}

#[test]
fn the_first_screen_leads_to_the_essay_and_its_dare_can_be_won() {
    in_each_browser(|page| {
        page.open_as_is("")?;
        page.find("#start-essay")?.click()?;
        page.wait_for("the pictures for readers without scripts", || {
            let script =
                "return [...document.images].filter((image) => image.naturalWidth > 0 && image.alt).length;";
            Ok((page.script::<usize>(script).ok() == Some(7)).then_some(()))
        })?;
        page.within(&figure(page, 1)?, |page| page.wait_for_text("Both clients ask the leader, n1."))?;
        page.within(&figure(page, 7)?, |page| page.wait_for_text("The median is lower for “ReCraft"))?;
        assert_eq!(page.script::<String>("return document.activeElement.localName;")?, "body");
        page.within(&figure(page, 4)?, |page| {
            page.wait_for_text("Can you get two apples?")?;
            page.find("#dare-try")?.click()?;
            page.wait_for_text("fails at the AND")?;
            page.find("#dare-off")?.click()?;
            page.wait_for_text("You win")
        })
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
