//! The first minute: the page opens paused, and the user resizes it and starts the run.

use recraft_e2e::{Outcome, Page, Size, in_each_browser};

fn now_us(page: &Page) -> Outcome<u64> {
    page.script("return Number(document.querySelector('#outline').dataset.nowUs);")
}

/// Whether the canvas has the right resolution, and shows something on both sides of its middle.
const IS_DRAWN: &str = "
    const canvas = document.querySelector('#stage canvas');
    const ratio = Math.min(Math.max(devicePixelRatio, 1), 3);
    const fits = canvas.width === Math.round(canvas.clientWidth * ratio)
        && canvas.height === Math.round(canvas.clientHeight * ratio);
    const copy = document.createElement('canvas');
    copy.width = canvas.width;
    copy.height = canvas.height;
    const context = copy.getContext('2d', { willReadFrequently: true });
    context.drawImage(canvas, 0, 0);
    const colours = (x) => {
        const { data } = context.getImageData(x, 0, 1, canvas.height);
        const seen = new Set();
        for (let i = 0; i < data.length; i += 4) seen.add(data.slice(i, i + 4).join());
        return seen.size;
    };
    const left = Math.round(canvas.width / 4), right = Math.round(canvas.width * 3 / 4);
    return fits && colours(left) > 1 && colours(right) > 1;";

/// The top and the bottom of the start button, as shares of the stage's height. The upper and the lower third
/// must stay free for the texts of a cluster.
const POSTER: &str = "
    const stage = document.querySelector('#stage').getBoundingClientRect();
    const button = document.querySelector('#begin').getBoundingClientRect();
    return [(button.top - stage.top) / stage.height, (button.bottom - stage.top) / stage.height];";

#[test]
fn a_click_on_the_start_button_starts_the_clock() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7&speed=1")?;
        assert_eq!(now_us(page)?, 0);
        page.find("#begin")?.click()?;
        page.wait_until("the clock to run", || Ok(now_us(page)? > 50_000))?;
        assert!(page.all("#begin")?.is_empty(), "the button stays after the start");
        assert_eq!(page.find("#outline")?.attribute("data-playing")?.as_deref(), Some("true"));
        page.find("#play")?.click()
    });
}

#[test]
fn the_start_button_does_not_cover_the_cluster_texts() {
    in_each_browser(|page| {
        for preset in ["three", "five", "seven", "figure-3"] {
            page.open(&format!("preset={preset}&seed=7"))?;
            for size in Size::ALL {
                page.resize(size)?;
                let [top, bottom]: [f64; 2] = page.script(POSTER)?;
                assert!(
                    top > 0.3 && bottom < 0.7,
                    "{preset} on a {}: from {top:.2} to {bottom:.2}",
                    size.name
                );
            }
        }
        Ok(())
    });
}

#[test]
fn a_resize_redraws_the_stage_of_a_paused_run() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7")?;
        for size in [Size::TABLET, Size::PHONE, Size::DESKTOP] {
            page.resize(size)?;
            page.wait_until(&format!("the stage to be drawn for a {}", size.name), || {
                page.script::<bool>(IS_DRAWN)
            })?;
        }
        assert_eq!(now_us(page)?, 0);
        Ok(())
    });
}

#[test]
fn a_grey_button_says_why_it_does_not_work() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&seed=3&panels=0")?;
        page.find("#begin")?.click()?;
        page.find("#offer-fault:not([aria-disabled])")?;
        let [x, y, width, height] = page.find("#offer-fault")?.place()?;
        let (x, y) = (x + width / 2.0, y + height / 2.0);
        page.click_at(x, y)?;
        page.click_at(x, y)?;
        let [x, y, width, height] = page.find("#offer-cut[aria-disabled]")?.place()?;
        page.click_at(x + width / 2.0, y + height / 2.0)?;
        page.wait_for_text("This works again when there is a leader.")?;
        // The page still reacts.
        page.find("#lessons-button")?.click()?;
        page.find(".map").map(drop)
    });
}
