//! A figure shows the run and the moment that its author has named, its reader can change that run, and the changes survive
//! a move within the page.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as, key};
use recraft_sim::presets::Preset;
use serde_json::{Value, json};

use super::host::{ask, frame, open, plain_host};

/// Opens a run, and pastes the HTML from **Share** into a page of another origin.
fn paste_html_of(page: &Page, query: &str) -> Outcome {
    page.open_as_is(query)?;
    page.open_share()?;
    let html = page.find("#frame")?.value()?;
    page.go_to(&plain_host(&format!("pasted-{}", page.browser()), &html)?.url())
}

/// Presses down the middle of the stage until the top node offers **Crash**, and then presses that button.
fn crash_top_node(page: &Page, press: fn(&Page, f64, f64) -> Outcome) -> Outcome {
    let frame = page.find("iframe")?;
    let [frame_x, frame_y, ..] = frame.place()?;
    let [left, top, width, height] = page.within(&frame, |page| {
        page.find("[data-ready] .app:not(.unasked)")?;
        page.wait_for_rest()?;
        page.find("#stage canvas")?.place()
    })?;
    for down in (10..height as usize / 2).step_by(14) {
        press(page, frame_x + left + width / 2.0, frame_y + top + down as f64)?;
        if page.within(&frame, |page| Ok(!page.all("#tool-crash")?.is_empty()))? {
            break;
        }
    }
    let [x, y, width, height] = page.within(&frame, |page| {
        let button = page.find("#tool-crash")?;
        page.wait_for_rest()?;
        button.place()
    })?;
    press(page, frame_x + x + width / 2.0, frame_y + y + height / 2.0)?;
    page.within(&frame, |page| {
        page.wait_until("the node to be down", || {
            page.script("return document.querySelector('#outline').textContent.includes('n3, down');")
        })
    })
}

#[test]
fn a_mouse_crashes_a_node_in_the_html_from_share() {
    in_each_browser(|page| {
        paste_html_of(page, "preset=five&seed=3")?;
        crash_top_node(page, Page::click_at)
    });
}

#[test]
fn a_finger_crashes_a_node_in_the_html_from_share() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        paste_html_of(page, "preset=five&seed=3")?;
        crash_top_node(page, Page::tap_at)
    });
}

/// Moves the element to the start of the page, and returns its state afterwards.
fn moved(page: &Page) -> Outcome<Value> {
    page.script::<()>("document.body.prepend(document.querySelector('#a'));")?;
    ask(page, "#a", "state()")
}

#[test]
fn what_a_reader_does_with_the_keyboard_survives_a_move() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        open(page, "moved-by-reader", "<recraft-lab id=a preset=three at=640ms sandbox></recraft-lab>")?;
        ask(page, "#a", "state()")?;
        page.within(&frame(page, "#a")?, |page| {
            page.find("#stage-picture")?.focus()?;
            page.press("2")?;
            page.find("#tool-crash")?;
            page.wait_for_rest()?;
            page.press(key::TAB)?;
            page.press(key::ENTER)
        })?;
        let before = page.wait_for("n2 to be down", || {
            let state = ask(page, "#a", "state()")?;
            Ok((state["nodes"][1]["up"] == false).then_some(state))
        })?;
        assert_eq!(moved(page)?, before);
        Ok(())
    });
}

#[test]
fn what_a_script_does_survives_a_move() {
    in_each_browser(|page| {
        open(
            page,
            "moved-by-script",
            "<recraft-lab id=a code='recraft scenario 1&#10;nodes 3' at=640ms></recraft-lab>",
        )?;
        let crashed = ask(page, "#a", "command('crash the leader of c1')")?;
        assert_eq!(moved(page)?, crashed);

        // The second move comes before the new frame has loaded.
        page.script::<()>("const lab = document.querySelector('#a'); document.body.append(lab); document.body.prepend(lab);")?;
        assert_eq!(ask(page, "#a", "state()")?, crashed);

        let loaded: Value = page.script(
            "const lab = document.querySelector('#a');
             return lab.load({ link: '#r=AQABASoAAAAAACaRjwA', ms: 300 }).then((state) => (document.body.append(lab), state));",
        )?;
        assert_eq!(ask(page, "#a", "state()")?, loaded);

        page.script::<()>(
            "const lab = document.querySelector('#a'); lab.setAttribute('at', '7ms'); document.body.append(lab);",
        )?;
        assert_eq!(ask(page, "#a", "state()")?["ms"], 7, "a new attribute still restarts the figure");
        Ok(())
    });
}

#[test]
fn a_move_does_not_repeat_earlier_events() {
    in_each_browser(|page| {
        open(page, "moved-events", "<recraft-lab id=a preset=three seed=1 at=1s></recraft-lab>")?;
        ask(page, "#a", "events('milestones')")?;
        page.script::<()>(
            "window.heard = []; document.querySelector('#a').addEventListener('recraft-event', (event) => heard.push(event.detail));",
        )?;
        let heard = || page.script::<usize>("return heard.length;");
        ask(page, "#a", "command('crash n1')")?;
        page.wait_until("the first crash", || Ok(heard()? == 1))?;
        moved(page)?;
        ask(page, "#a", "command('crash n2')")?;
        page.wait_until("the second crash", || Ok(heard()? > 1))?;
        ask(page, "#a", "state()")?;
        assert_eq!(heard()?, 2);
        Ok(())
    });
}

#[test]
fn a_moved_figure_plays_by_itself_when_it_is_seen_unless_it_was_paused() {
    in_each_browser(|page| {
        let html = "<recraft-lab id=a preset=three seed=1 autoplay></recraft-lab>";
        open(page, "moved-autoplay", html)?;
        let plays = |wanted: bool| {
            page.wait_until("playback", || Ok(ask(page, "#a", "state()")?["playing"] == wanted))
        };
        plays(true)?;
        page.script::<()>("document.body.style.height = '5000px'; scrollTo(0, 4000);")?;
        plays(false)?;
        moved(page)?;
        page.script::<()>("scrollTo(0, 0);")?;
        plays(true)?;

        let paused = ask(page, "#a", "pause()")?;
        for _ in 0..2 {
            moved(page)?;
            page.within(&frame(page, "#a")?, Page::wait_for_rest)?;
            assert_eq!(ask(page, "#a", "state()")?, paused);
        }
        Ok(())
    });
}

#[test]
fn a_lesson_or_a_log_that_a_script_has_loaded_survives_a_move() {
    const LOG: &str = "raft2024/01/01 10:00:00 INFO: a1 became candidate at term 2\n\
                       raft2024/01/01 10:00:01 INFO: a1 became leader at term 2\n\
                       raft2024/01/01 10:00:02 INFO: a1 became follower at term 3\n";
    in_each_browser(|page| {
        open(page, "moved-after-load", "<div id=place></div>")?;
        let lesson: Value = page.script(
            "return customElements.whenDefined('recraft-lab').then(async () => {
                const lab = Object.assign(document.createElement('recraft-lab'), { id: 'a' });
                document.querySelector('#place').append(lab);
                await lab.load({ scenario: '02-leader-election' });
                return lab.step(3);
            });",
        )?;
        assert_eq!(moved(page)?, lesson);

        ask(page, "#a", &format!("load({})", json!({ "trace": LOG })))?;
        let log = ask(page, "#a", "seek(10)")?;
        assert!(log["line"].is_number(), "{log}");
        assert_eq!(moved(page)?, log);
        Ok(())
    });
}

/// Replaces the figure in the page by one with these attributes, and returns its state.
fn state_with(page: &Page, attributes: &Value) -> Outcome<Value> {
    page.script::<()>(&format!(
        "return customElements.whenDefined('recraft-lab').then(() => {{
            const lab = Object.assign(document.createElement('recraft-lab'), {{ id: 'a' }});
            for (const [name, value] of Object.entries({attributes})) lab.setAttribute(name, value);
            document.body.replaceChildren(lab);
        }});"
    ))?;
    ask(page, "#a", "state()")
}

#[test]
fn a_move_does_not_replace_an_invalid_link_by_another_run() {
    in_each_browser(|page| {
        open(page, "moved-invalid", "<recraft-lab id=a link='#r=AQ'></recraft-lab>")?;
        assert!(ask(page, "#a", "state()")?["code"].is_string());
        assert!(moved(page)?["code"].is_string());
        page.forget_reports()
    });
}

#[test]
fn at_works_with_each_way_to_name_a_run() {
    let scenario =
        recraft_share::text::write(recraft_share::Packing::Plain, b"recraft scenario 1\nnodes 3\n");
    in_each_browser(|page| {
        open(page, "at", "")?;
        for (name, value) in [
            ("preset", "three"),
            ("lesson", "02-leader-election"),
            ("link", "?scenario=merge"),
            ("link", "#r=AQABASoAAAAAACaRjwA"),
            ("link", "#logs=S1:+1+1+2/S2:+1+1/S3:+1"),
            ("link", &format!("#scenario={scenario}")),
        ] {
            let state = state_with(page, &json!({ name: value, "at": "640ms" }))?;
            assert_eq!(state["ms"], 640, "{name}={value}: {state}");
        }
        Ok(())
    });
}

#[test]
fn a_link_can_name_its_run_in_the_query_alone() {
    in_each_browser(|page| {
        open(page, "query", "")?;
        let link = "https://lab.example/?preset=three&seed=3&chance=keyed";
        let state = state_with(page, &json!({ "link": link, "at": "640ms" }))?;
        let mut run = Preset::Three.run(3);
        run.setup.chance = recraft_sim::chance::Chance::Keyed;
        assert_eq!(state["hash"], format!("{:016x}", run.play(640_000).state_hash()), "{state}");
        assert_eq!(state_with(page, &json!({ "link": "?rules" }))?["ms"], 0);

        for link in ["?story=merge&step=2", "?rules=joint-election,last-term", "?chapters=2-3"] {
            let state = state_with(page, &json!({ "link": link }))?;
            assert!(state["lastPosition"].as_u64() > Some(0), "{link}: {state}");
            assert_eq!(
                ask(page, "#a", &format!("load({{ link: '{link}' }})"))?["hash"],
                state["hash"],
                "{link}"
            );
        }
        Ok(())
    });
}
