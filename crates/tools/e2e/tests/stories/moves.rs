//! The reader's moves: with a finger, with the keyboard and with a clicker, on a page, in a figure and in a hall.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as, key};

use crate::{host, share};

const LAPTOP: Size = Size { name: "laptop", width: 1280, height: 720 };

fn phone() -> Look {
    Look { size: Size::PHONE, ..Look::default() }
}

/// Touches the middle of a target, as soon as it lies on its thing.
fn tap(page: &Page, target: &str) -> Outcome {
    page.wait_until(target, || page.find(target)?.is_shown())?;
    let [x, y, width, height] = page.find(target)?.place()?;
    assert!(width >= 44.0 && height >= 44.0, "{target} is {width} × {height}");
    page.tap_at(x + width / 2.0, y + height / 2.0)
}

fn open_chapter(page: &Page, step: usize, more: &str) -> Outcome {
    page.open_as_is(&format!("scenario=chapter-1&step={step}{more}"))?;
    page.wait_until(&format!("step {step}"), || Ok(page.script::<usize>(STEP)? == step))
}

/// The number in the heading. It is 25 at the end.
const STEP: &str = "if (document.getElementById('ending')) return 25;
    return Number(document.querySelector('#heading .count')?.textContent.match(/\\d+/)[0] ?? 0);";

/// Presses the main button while the run plays to the next step, which skips the way.
fn hurry_past(page: &Page, step: usize) -> Outcome {
    page.wait_until(&format!("the step after {step}"), || {
        page.script::<()>("document.querySelector('#lesson[data-moving=true] #lesson-next')?.click();")?;
        Ok(page.script::<usize>(STEP)? > step
            && page.all("[data-moving=true], [data-just-arrived]")?.is_empty())
    })
}

#[test]
#[ignore = "soak"]
fn a_finger_makes_each_move_of_chapter_1() {
    let moves: [(usize, &[&str]); 12] = [
        (1, &["n1"]),
        (2, &["n4"]),
        (7, &["k1"]),
        (8, &["n1"]),
        (10, &["n2", "n4", "n5"]),
        (11, &["n5", "n1"]),
        (17, &["n2", "n3", "n4", "n5"]),
        (18, &["n1"]),
        (21, &["k1"]),
        (22, &["cut"]),
        (24, &["n3", "n4"]),
        (25, &[]),
    ];
    in_each_browser_as(&Look { reduced_motion: true, ..phone() }, |page| {
        open_chapter(page, 1, "")?;
        page.expect_accessible("a guided move")?;
        loop {
            let step: usize = page.script(STEP)?;
            match moves.iter().find(|(own, _)| *own == step) {
                Some((25, _)) => return page.wait_for_text("You broke the apple."),
                Some((_, targets)) => {
                    for target in *targets {
                        tap(page, &format!("#move-{target}"))?;
                    }
                    if let [run] = &page.all("#move-run")?[..] {
                        run.click()?;
                        page.wait_for_text("Solved")?;
                        page.find("#lesson-next.primary")?.click()?;
                    }
                }
                // The reader's node votes for the first candidate, and refuses the second one.
                None if !page.all("#you[data-shows=turn]")?.is_empty() => {
                    page.press(if step == 14 { "2" } else { "1" })?;
                }
                None => page.find("#lesson-next")?.click()?,
            }
            hurry_past(page, step)?;
        }
    });
}

#[test]
fn tab_reaches_a_target_and_time_waits_for_run_after_enter() {
    in_each_browser(|page| {
        open_chapter(page, 10, "")?;
        let now = || page.find("#outline")?.attribute("data-now-us");
        let before = now()?;
        page.find("#stage .view")?.focus()?;
        for node in 1..=3 {
            page.press(key::TAB)?;
            assert_eq!(page.focused()?.label()?, format!("Crash n{node}"));
            page.press(key::ENTER)?;
            page.find(&format!("#outline-n{node}[data-role=down]"))?;
            page.find("#stage .view")?.focus()?;
        }
        page.script::<()>("await new Promise((done) => setTimeout(done, 1500));")?;
        assert_eq!(now()?, before);
        page.expect_accessible("a challenge")?;
        page.press(" ")?;
        page.find("#move-result[role=status] .good")?;
        page.expect_accessible("a won challenge")
    });
}

#[test]
fn a_clicker_goes_through_moves_and_challenges_in_the_presenter_view() {
    in_each_browser(|page| {
        open_chapter(page, 8, "&present=1")?;
        page.find("#move-n1")?;
        for step in [8, 9] {
            page.press(key::PAGE_DOWN)?;
            hurry_past(page, step)?;
        }
        page.press(key::PAGE_DOWN)?;
        page.wait_for_text("This is the solution")?;
        page.press(key::PAGE_DOWN)?;
        hurry_past(page, 10)?;
        assert!(page.all("#outline [data-role=down]")?.is_empty());
        page.find("#move-n1")?.click()?;
        page.find("#move-n5")?.click()?;
        page.find("#you[data-shows=turn]").map(drop)
    });
}

/// Notes the places of the nodes and of the main button in each frame, and whether anything scrolls.
const WATCH: &str = "
    window.seen = {};
    const note = (name, value) => (seen[name] ??= new Set()).add(value);
    const look = () => {
        for (const it of document.querySelectorAll('.target.round:not(#move-cut), .ways .way')) {
            const { x, y, width, height } = it.getBoundingClientRect();
            const isPlaced = getComputedStyle(it).visibility === 'visible';
            if (isPlaced) note(it.id, [x + width / 2, y + height / 2].map((px) => Math.round(px)).join());
        }
        note('stage', document.querySelector('#stage').offsetHeight);
        const card = document.querySelector('.lesson');
        note('scrolls', card.scrollHeight > card.clientHeight + 1 || card.scrollWidth > card.clientWidth + 1);
        requestAnimationFrame(look);
    };
    look();";

const MOVED: &str = "return Object.entries(seen)
    .filter(([name, values]) => values.size > 1 || (name === 'scrolls' && values.has(true)))
    .map(([name, values]) => `${name}: ${[...values].slice(0, 4).join(' ')}`);";

#[test]
#[ignore = "soak"]
fn in_no_language_does_a_node_or_the_main_button_move_during_a_move() {
    let attempts: [(&str, &[&str], &str); 4] = [
        ("scenario=watch-a-split&step=4", &["n4", "n6", "n5", "n3"], "#move-result > *"),
        ("scenario=watch-a-merge&step=2", &["n3"], "#move-result > *"),
        ("scenario=chapter-1&step=24", &["n1"], "#move-result > *"),
        ("lesson=no-winner", &["n1", "n2", "n3"], "#task[data-state=solved]"),
    ];
    in_each_browser(|page| {
        for (size, languages) in [(Size::PHONE, ["en", "es", "zh", "es"]), (LAPTOP, ["es", "zh", "es", "en"])]
        {
            page.resize(size)?;
            for ((query, targets, end), language) in attempts.iter().zip(languages) {
                page.script::<()>("localStorage.clear();").unwrap_or_default();
                page.open_as_is(&format!("{query}&lang={language}"))?;
                page.find("#move-n1")?;
                page.wait_for_rest()?;
                page.script::<()>(WATCH)?;
                for target in *targets {
                    page.find(&format!("#move-{target}"))?.click()?;
                }
                page.find(end)?;
                let moved: Vec<String> = page.script(MOVED)?;
                assert!(moved.is_empty(), "{query} in {language} on a {}: {moved:?}", size.name);
            }
        }
        Ok(())
    });
}

#[test]
fn a_wrong_press_lets_the_target_pulse_and_a_line_cuts() {
    in_each_browser(|page| {
        open_chapter(page, 24, "")?;
        page.wait_for_rest()?;
        let [x, y, width, height] = page.find("#move-n1")?.place()?;
        let [_, top, _, stage] = page.find("#stage")?.place()?;
        page.click_at(x - 30.0, y + height / 2.0)?;
        page.find(".targets.missed")?;
        assert!(page.all("#side, #move-undo")?.is_empty());
        let between = f64::midpoint(x + width, page.find("#move-n3")?.place()?[0]);
        page.drag((between, top + 10.0), (between, top + stage - 10.0))?;
        page.wait_for_text("Solved")
    });
}

#[test]
fn the_last_step_of_the_five_minutes_crashes_the_leader_with_one_press() {
    in_each_browser_as(&phone(), |page| {
        page.open_as_is("scenario=raft-in-five-minutes&step=12")?;
        let first = page.leader("c1")?;
        tap(page, &format!("#move-{first}"))?;
        page.find(&format!("#outline-{first}[data-role=down]"))?;
        page.find("#outline [data-role=leader]").map(drop)
    });
}

#[test]
fn a_link_replays_an_attempt() {
    in_each_browser(|page| {
        page.open_as_is("scenario=watch-a-split&step=4")?;
        page.find("#lesson-next")?.click()?;
        page.wait_for_text("This is the solution")?;
        let link = share::link(page)?;
        page.go_to("about:blank")?;
        page.go_to(&link)?;
        page.find("#outline-n6[data-role=leader]")?;
        page.find("#verdict.violated").map(drop)
    });
}

#[test]
fn an_author_has_moves_and_challenges_in_a_figure() {
    const BODY: &str = "<recraft-lab id=lab controls=few><script type='text/recraft'>
recraft scenario 1
seed 3
nodes 3
names n1 \"alpha\"
until n1 leads
your move \"n1 leads.\"
crash n1
until c1 has a leader
your move \"Stop them.\"
  allow crash
  goal c1 cannot commit
  learned \"One of three is too few.\"
end
</script></recraft-lab>";
    in_each_browser(|page| {
        host::open(page, "moves", BODY)?;
        let frame = host::frame(page, "#lab")?;
        page.within(&frame, |page| {
            page.wait_for_text("Press alpha to crash it")?;
            page.find("button[aria-label='Crash alpha']")?.click()?;
            page.wait_for_text("Press a node to crash it")?;
            page.find("#move-n2")?.click()?;
            page.wait_for_text("One of three is too few.")?;
            page.expect_accessible("a challenge in a figure")
        })
    });
}

#[test]
fn a_double_press_on_a_target_opens_no_card_over_the_next_question() {
    in_each_browser(|page| {
        open_chapter(page, 18, "")?;
        page.wait_for_rest()?;
        // One script makes both presses, so that no slow machine comes between them.
        page.script::<()>(
            "const target = document.querySelector('#move-n1');
            const { x, y, width } = target.getBoundingClientRect();
            const at = { clientX: x + width / 2, clientY: y + width / 2, pointerId: 1, isPrimary: true, bubbles: true };
            const events = ['pointerdown', 'pointerup'].map((kind) => new PointerEvent(kind, at));
            target.click();
            await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
            events.forEach((event) => document.querySelector('#stage').dispatchEvent(event));",
        )?;
        page.wait_for_text("What will they do?")?;
        page.wait_for_rest()?;
        assert!(page.all("#to-sandbox")?.is_empty());
        Ok(())
    });
}

#[test]
fn a_phone_in_landscape_shows_the_targets_and_the_tools_together() {
    let size = Size { name: "landscape", width: 844, height: 390 };
    in_each_browser_as(&Look { size, ..Look::default() }, |page| {
        page.open_as_is("lesson=two-leaders")?;
        page.wait_for_rest()?;
        let [_, ways_top, ..] = page.find(".lesson .ways")?.place()?;
        for (part, bottom) in [("#move-how", ways_top), ("#tool-crash", ways_top), ("#move-n1", 390.0)] {
            let [_, y, _, height] = page.find(part)?.place()?;
            assert!(y + height <= bottom, "{part} ends at {}", y + height);
        }
        Ok(())
    });
}
