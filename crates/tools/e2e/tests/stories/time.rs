//! Time travel: the user can go to every moment and try every alternative, with the pointer and with the
//! keyboard.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

/// The simulated time on the clock, in milliseconds.
fn clock(page: &Page) -> Outcome<f64> {
    let text: String = page.script("return document.querySelector('#clock .now-ms').textContent;")?;
    Ok(text.replace('\u{202f}', "").parse().unwrap_or(f64::NAN))
}

/// Waits until the clock shows a suitable time, and returns it.
fn wait_for_clock(page: &Page, what: &str, is: impl Fn(f64) -> bool) -> Outcome<f64> {
    page.wait_for(what, || Ok(Some(clock(page)?).filter(|&now| is(now))))
}

/// The same, but also waits until the clock has stopped. The page follows a drag with a short delay.
fn wait_for_still_clock(page: &Page, what: &str, is: impl Fn(f64) -> bool) -> Outcome<f64> {
    let mut before = None;
    page.wait_for(what, || {
        let now = clock(page)?;
        let has_stopped = before.replace(now) == Some(now);
        Ok(Some(now).filter(|&now| has_stopped && is(now)))
    })
}

fn in_the_past(page: &Page) -> Outcome<bool> {
    Ok(!page.all("#head")?.is_empty())
}

/// Plays until the cluster has had a leader for some time, and pauses. Returns the time on the clock.
fn play_and_pause(page: &Page) -> Outcome<f64> {
    page.open("preset=three&seed=5&speed=1")?;
    page.find("#play")?.click()?;
    wait_for_clock(page, "a second and a half to pass", |now| now > 1_500.0)?;
    page.find("#play")?.click()?;
    let stopped_at = clock(page)?;
    wait_for_clock(page, "the clock to stand", |now| now >= stopped_at)
}

#[test]
fn buttons_keys_and_pointer_can_reach_any_moment() {
    in_each_browser(|page| {
        let head = play_and_pause(page)?;
        assert!(!in_the_past(page)?);
        page.show("events")?;
        page.find("#back")?.click()?;
        let before = wait_for_clock(page, "a step back", |now| now < head)?;
        page.find("#back")?.click()?;
        wait_for_clock(page, "another step back", |now| now < before)?;
        page.find("#next")?.click()?;
        wait_for_clock(page, "a step on again", |now| (now - before).abs() < 0.05)?;
        page.find("#head")?.click()?;
        wait_for_clock(page, "the newest moment", |now| now == head)?;
        assert!(!in_the_past(page)?);

        page.find("#go")?.choose("Previous election")?;
        let elected = wait_for_clock(page, "the election", |now| now < head - 100.0)?;
        page.wait_for_text("votes from")?;
        page.find("#go")?.choose("Beginning")?;
        wait_for_clock(page, "the beginning", |now| now == 0.0)?;
        page.find("#go")?.choose("Next election")?;
        wait_for_clock(page, "the same election", |now| now == elected)?;

        let line = page.find("#lanes")?;
        line.focus()?;
        let keys =
            [(key::HOME, 0.0, 0.0), (key::END, head, head), (key::PAGE_DOWN, head * 0.85, head * 0.95)];
        for (pressed, least, most) in keys {
            page.press(pressed)?;
            wait_for_clock(page, "the line of time to follow its keys", |now| (least..=most).contains(&now))?;
        }
        let text = line.attribute("aria-valuetext")?.unwrap_or_default();
        assert!(text.contains("in the past"), "{text}");
        page.press(key::END)?;
        page.press(key::LEFT)?;
        wait_for_clock(page, "an arrow to step back", |now| now < head)?;

        let [x, y, width, height] = line.place()?;
        let at = |part: f64| (x + width * part, y + height * 0.5);
        // This drag does not move: a slow page can show a moment from the middle of a longer one.
        page.drag(at(0.3), at(0.3))?;
        let pressed =
            wait_for_clock(page, "the line to follow a click", |now| now > 100.0 && now < head * 0.6)?;
        page.drag(at(0.3), at(0.4))?;
        let dragged = wait_for_still_clock(page, "the line to follow the pointer", |now| now > pressed)?;
        let [thumb_x, ..] = page.find("#lanes .thumb")?.place()?;
        assert!(
            (thumb_x - at(0.4).0).abs() < 4.0,
            "the cursor is where the pointer is: {pressed}, {dragged}"
        );
        page.hover_at(at(0.2).0, at(0.2).1)?;
        page.find(".run-lanes .tip")?.text().map(|text| assert!(text.contains("ms"), "{text}"))?;
        page.press(key::SPACE)?;
        wait_for_clock(page, "playing to repeat the past and go on", |now| now > head + 50.0)?;
        assert!(page.all(".branches li")?.is_empty(), "playing begins no branch");
        page.expect_no_trouble()
    });
}

#[test]
fn a_command_can_be_undone_and_two_branches_compared() {
    in_each_browser(|page| {
        play_and_pause(page)?;
        let down = |node: &str| -> Outcome<bool> {
            page.script(&format!(
                "return document.querySelector('#outline-{node}').textContent.includes('down');"
            ))
        };
        page.press("1")?;
        page.press("c")?;
        page.wait_until("n1 to crash", || down("n1"))?;
        page.press_holding(key::CONTROL, "z")?;
        page.wait_until("n1 to be up again", || Ok(!down("n1")?))?;
        page.show("events")?;
        page.find("#redo")?.click()?;
        page.wait_until("n1 to be down again", || down("n1"))?;
        page.find("#undo")?.click()?;
        page.wait_until("n1 to be up", || Ok(!down("n1")?))?;

        page.press("2")?;
        page.press("c")?;
        page.find("#branches summary")?.click()?;
        page.find("#branch-3")?;
        assert!(down("n2")? && !down("n1")?);
        assert_eq!(page.find("#branch-3")?.attribute("aria-pressed")?.as_deref(), Some("true"));
        page.wait_for_text("With: crash n2")?;

        page.by_role("button", "Compare with Original")?.click()?;
        page.find(".lanes-bar.unfolded")?;
        page.wait_for_text("Before (Original)")?;
        page.find("#lanes-toggle")?.click()?;
        page.find(".lanes-side #branches")?;

        let is_open = || page.script::<bool>("return document.querySelector('#branches').open;");
        assert!(!is_open()?, "a click elsewhere closes the menu");
        page.find("#branches summary")?.click()?;
        page.by_role("button", "Rename With: crash n2")?.click()?;
        // If the driver cleared the field, it would also leave it, and the page would save an empty name.
        page.find("#branch-name")?.focus()?;
        page.press_holding(key::CONTROL, "a")?;
        page.press("the other way")?;
        page.press(key::ENTER)?;
        page.by_role("button", "Rename the other way")?;

        page.find("#branch-1")?.focus()?;
        page.press(key::ENTER)?;
        page.wait_until("the first branch to be shown", || {
            Ok(page.find("#branch-1")?.attribute("aria-pressed")?.as_deref() == Some("true"))
        })?;
        page.show("events")?;
        page.find("#go")?.choose("Latest moment")?;
        page.wait_until("n1 to be down on this branch", || Ok(down("n1")? && !down("n2")?))?;
        if !is_open()? {
            page.find("#branches summary")?.click()?;
        }
        page.by_role("button", "Delete the other way")?.click()?;
        page.wait_until("one branch to be left", || Ok(page.all(".branches li")?.is_empty()))?;
        page.expect_no_trouble()
    });
}

#[test]
fn the_speed_is_automatic_until_the_user_chooses_one() {
    in_each_browser(|page| {
        page.open("preset=three&seed=5")?;
        assert_eq!(page.find("#speed-menu")?.value()?, "0");
        page.find("#play")?.click()?;
        wait_for_clock(page, "the quiet time before the first election to pass", |now| now > 100.0)?;
        page.find("#speed-menu")?.choose("Speed: 100×")?;
        wait_for_clock(page, "the chosen speed", |now| now > 20_000.0).map(drop)
    });
}

#[test]
fn a_run_stops_when_the_memory_is_full() {
    in_each_browser(|page| {
        page.keep_exports()?;
        page.go_to(&format!("{}?preset=three&seed=5&speed=1&play=1", page.url()))?;
        wait_for_clock(page, "time to pass", |now| now > 300.0)?;
        // Simulates the memory of a long run.
        page.script::<()>("window.recraftExports.memory.grow(4000);")?;
        page.find("#outline[data-playing=false]")?;
        page.wait_for_text("reached the memory limit of the lab")?;
        let stopped_at = clock(page)?;
        // The run itself did not use this memory, so it can continue.
        page.find("#play")?.click()?;
        wait_for_clock(page, "time to go on", |now| now > stopped_at + 300.0).map(drop)
    });
}

fn wait_for_headline(page: &Page, start: &str) -> Outcome {
    page.wait_until(start, || Ok(page.find("#now-what")?.text()?.starts_with(start)))?;
    page.wait_for_rest()
}

#[test]
fn next_step_and_back_lead_through_a_split_and_the_advice_frees_it() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&seed=3&speed=1&play=1&panels=0")?;
        page.find("#offer-split:not([aria-disabled])")?;
        page.find("#play")?.click()?;
        page.find("#offer-split")?.click()?;
        wait_for_headline(page, "Step 1: J is the plan")?;
        page.find("#next-step")?.click()?;
        wait_for_headline(page, "Step 2: N ends c1")?;
        page.press("n")?;
        wait_for_headline(page, "c1 has split")?;
        page.find("#previous-step")?.click()?;
        wait_for_headline(page, "Step 2")?;
        page.press("b")?;
        wait_for_headline(page, "Step 1")?;

        for key in ["1", "c", "4", "c", "5", "c", key::ESCAPE] {
            page.press(key)?;
        }
        wait_for_headline(page, "No ")?;
        assert!(page.find("#now-why")?.text()?.ends_with("Restart n4 and n5."));
        page.expect_accessible("a stuck split")?;
        for node in ["n4", "n5"] {
            page.wait_until("the advised button", || Ok(page.find("#offer-fault")?.text()?.ends_with(node)))?;
            page.find("#offer-fault")?.click()?;
        }
        page.find("#play")?.click()?;
        page.leader("c2")?;
        page.leader("c3").map(drop)
    });
}
