//! Cuts, splits and merges by hand: a line between nodes, the handle of a planned split, a title that is dropped on another
//! cluster, and a split with only the keyboard. The stage shows a plan before anything happens.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

type At = (f64, f64);

/// Opens a run with a leader, as on a first visit, and returns the place of the stage: left, top, width, height.
fn open(page: &Page, size: Size) -> Outcome<[f64; 4]> {
    page.resize(size)?;
    page.open_as_is("preset=figure-3&seed=3&speed=1&play=1&panels=0")?;
    page.leader("c1")?;
    page.find("#offer-split:not([aria-disabled])")?;
    stage(page)
}

fn stage(page: &Page) -> Outcome<[f64; 4]> {
    page.find("#stage canvas")?.place()
}

/// A point of the stage, as shares of its width and height.
fn at([left, top, width, height]: [f64; 4], x: f64, y: f64) -> At {
    (left + width * x, top + height * y)
}

/// How the user drags: with the mouse, or with a finger.
type Drag = fn(&Page, At, At) -> Outcome;

#[test]
#[ignore = "soak"]
fn a_dragged_title_merges_two_clusters() {
    in_each_browser(|page| {
        let ways: [(Size, Drag); 2] = [(Size::DESKTOP, Page::drag), (Size::PHONE, Page::drag_by_touch)];
        for (size, drag) in ways {
            page.resize(size)?;
            page.open_as_is("preset=seven&seed=3&speed=1&play=1&panels=0")?;
            page.find("#offer-split:not([aria-disabled])")?.click()?;
            page.leader("c2")?;
            page.leader("c3")?;
            page.find("#offer-merge:not([aria-disabled])")?;
            // The title is below the key line.
            let place = stage(page)?;
            let title = at(place, 0.3, 0.0);
            drag(page, (title.0, title.1 + 12.0), at(place, 0.75, 0.7))?;
            let merge = page.find("#plan")?;
            assert_eq!(merge.text()?, "Merge c2 and c3");
            page.expect_accessible(&format!("a planned merge on a {}", size.name))?;
            merge.click()?;
            page.leader("c4")?;
        }
        Ok(())
    });
}

#[test]
fn a_line_cuts_the_network_at_once_and_can_begin_in_the_text_above_the_stage() {
    in_each_browser(|page| {
        let ways: [(Size, Drag); 2] = [(Size::DESKTOP, Page::drag), (Size::PHONE, Page::drag_by_touch)];
        for (size, drag) in ways {
            let place = open(page, size)?;
            let [left, top, width, height] = page.find("#now-what")?.place()?;
            page.find("#scissors")?.click()?;
            drag(page, (left + width / 2.0, top + height / 2.0), at(place, 0.52, 0.9))?;
            page.wait_until("the offer to heal", || {
                Ok(page.find("#offer-cut")?.text()?.starts_with("Heal"))
            })?;
            assert!(page.all("#planned")?.is_empty());
            assert_eq!(stage(page)?, place);
        }
        Ok(())
    });
}

#[test]
fn a_line_in_the_sandbox_places_each_client() {
    in_each_browser(|page| {
        let place = open(page, Size::DESKTOP)?;
        page.find("#offer-write")?.click()?;
        page.wait_for_text("k3: put plum = blue. Answer after")?;
        page.find("#scissors")?.click()?;
        page.drag(at(place, 0.45, 0.1), at(place, 0.45, 0.9))?;
        // The stage has had room for only two of them.
        ["k1", "k2", "k3"].iter().try_for_each(|client| page.wait_for_text(&format!("{client} is beside")))
    });
}

#[test]
fn the_handle_of_a_planned_split_moves_the_keys() {
    in_each_browser(|page| {
        open(page, Size::DESKTOP)?;
        page.find("#play")?.click()?;
        page.select("c1")?;
        page.find("#open-split")?.click()?;
        let key =
            || page.script::<String>("return document.querySelector('#split-editor input.input').value;");
        page.find("#split-editor")?;
        let planned = key()?;
        // The handle is on the key line, between the two groups. One of these places has it.
        page.wait_until("the border to move", || {
            for x in [0.4, 0.45, 0.5, 0.55, 0.6] {
                let [left, top, width, _] = stage(page)?;
                page.drag((left + width * x, top + 24.0), (left + width * (x + 0.12), top + 24.0))?;
                if key()? != planned {
                    return Ok(true);
                }
            }
            Ok(false)
        })
    });
}

/// Whether two elements cover each other.
fn overlap(page: &Page, one: &str, other: &str) -> Outcome<bool> {
    let [a, b] = [page.find(one)?.place()?, page.find(other)?.place()?];
    let common = |from: usize| (a[from] + a[from + 2]).min(b[from] + b[from + 2]) - a[from].max(b[from]);
    Ok(common(0) > 1.0 && common(1) > 1.0)
}

#[test]
#[ignore = "soak"]
fn with_the_keyboard_the_editor_shows_its_plan_beside_the_stage() {
    in_each_browser(|page| {
        for size in [Size::DESKTOP, Size::PHONE] {
            open(page, size)?;
            page.select("c1")?;
            page.find("#open-split")?.focus()?;
            page.press(key::ENTER)?;
            page.find("#split-editor")?;
            assert!(
                !overlap(page, "#side", "#stage canvas")?,
                "the editor covers the stage on a {}",
                size.name
            );
            let home = || page.find("#home-n1")?.attribute("data-home");
            assert_eq!(home()?.as_deref(), Some("c2"));
            page.find("#home-n1")?.focus()?;
            page.press(key::ENTER)?;
            page.wait_until("n1 to move", || Ok(home()?.as_deref() == Some("c3")))?;
            assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("home-n1"), "the focus stays");
            let [_, y, _, height] = page.find("#split")?.place()?;
            assert!(y + height <= f64::from(size.height), "the button is visible on a {}", size.name);
            page.expect_accessible(&format!("the editor of a split on a {}", size.name))?;
            page.find("#split")?.focus()?;
            page.press(key::ENTER)?;
            page.leader("c2")?;
            page.leader("c3")?;
        }
        Ok(())
    });
}
