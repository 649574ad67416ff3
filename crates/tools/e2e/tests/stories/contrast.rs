//! The theme with high contrast, which can be chosen in the header or in a link.

use recraft_e2e::{Look, Outcome, Page, Scheme, in_each_browser, in_each_browser_as};

/// The colour of the stage's corner, where nothing is drawn.
fn corner(page: &Page) -> Outcome<[u8; 3]> {
    page.script(
        "const canvas = document.querySelector('#stage canvas');
         const [r, g, b] = canvas.getContext('2d').getImageData(2, 2, 1, 1).data;
         return [r, g, b];",
    )
}

#[test]
#[ignore = "soak"]
fn texts_have_high_contrast_in_light_and_dark_colours() {
    for (scheme, stage) in [(Scheme::Light, [255; 3]), (Scheme::Dark, [0; 3])] {
        in_each_browser_as(&Look { scheme, ..Look::default() }, |page| {
            page.open("preset=five&seed=7&theme=contrast&speed=1&play=1")?;
            page.wait_until("a leader", || {
                let said: String = page.script("return document.querySelector('#outline').textContent;")?;
                Ok(said.contains("leader"))
            })?;
            page.press(" ")?;
            page.wait_until(&format!("a stage of {stage:?}"), || Ok(corner(page)? == stage))?;
            for view in ["space-time", "quorums", "data", "charts", "checks", "explore", "settings"] {
                page.show(view)?;
                page.expect_high_contrast(view)?;
            }
            page.find("#layout")?.click()?;
            page.expect_high_contrast("the board")?;
            page.press("1")?;
            page.expect_high_contrast("a node")?;
            page.find("#help-button")?.click()?;
            page.expect_high_contrast("help")?;
            page.find("#sheet-close")?.click()?;
            for sheet in ["lessons-button", "share-button"] {
                page.find(&format!("#{sheet}"))?.click()?;
                page.expect_high_contrast(sheet)?;
                page.find("#sheet-close")?.click()?;
            }
            page.expect_accessible("the page in high contrast")
        });
    }
}

#[test]
fn high_contrast_can_be_chosen_and_is_remembered() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7")?;
        let theme =
            || page.script::<Option<String>>("return document.documentElement.dataset.theme ?? null;");
        page.find("#help-button")?.click()?;
        page.find("#theme")?.choose("Dark")?;
        assert_eq!(theme()?.as_deref(), Some("dark"));
        page.find("#theme")?.choose("High contrast")?;
        assert_eq!(theme()?.as_deref(), Some("contrast"));
        page.open("preset=five&seed=7")?;
        assert_eq!(theme()?.as_deref(), Some("contrast"));
        page.find("#help-button")?.click()?;
        page.find("#theme")?.choose("Same as the system")?;
        assert_eq!(theme()?, None);
        Ok(())
    });
}
