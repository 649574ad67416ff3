//! The path through the six chapters, their endings, and the map that keeps them.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as};

/// Presses an answer if the page waits for one, or else the main button. Returns the ending on the page, if there is one.
const GO_ON: &str = "
    const ending = document.getElementById('chapter-done');
    if (ending) return ending.textContent;
    const answers = [...document.querySelectorAll('#you [data-choice]')];
    const answer = answers[Math.floor(performance.now() / 700) % answers.length];
    (answer ?? document.getElementById('lesson-next'))?.click();
    return null;";

/// Whether the card and the main button are whole in the window.
const FITS: &str = "
    return ['.ending-card', '#lesson-next', '#want-more'].every((it) => {
        const { top, bottom, left, right } = document.querySelector(it).getBoundingClientRect();
        return top >= 0 && left >= 0 && bottom <= innerHeight && right <= innerWidth;
    });";

/// What each ending says to a reader who has watched the solution.
const ENDINGS: [&str; 6] = [
    "This is how it breaks.",
    "This is how an apple gets lost.",
    "This is how a read goes wrong.",
    "This is how it breaks.",
    "This is how a split breaks.",
    "This is how a merge stops.",
];

fn without_motion(size: Size) -> Look {
    Look { size, reduced_motion: true, ..Look::default() }
}

fn first_visit(page: &Page, query: &str) -> Outcome {
    page.open("")?;
    page.script::<()>("localStorage.clear();")?;
    page.open_as_is(query)
}

/// Presses what the page offers until it shows the end of a chapter.
fn go_to_ending(page: &Page) -> Outcome<String> {
    let heading = || page.script::<Option<String>>("return document.getElementById('heading')?.textContent;");
    loop {
        let before = heading()?;
        let mut ending = None;
        page.wait_until(&format!("the step after {before:?}"), || {
            ending = page.script::<Option<String>>(GO_ON)?;
            Ok(ending.is_some() || heading()? != before)
        })?;
        if let Some(ending) = ending {
            return Ok(ending);
        }
    }
}

/// Chooses the first answer to each question after a chapter, and goes on.
fn take_quiz(page: &Page) -> Outcome {
    page.find("#quiz")?;
    page.wait_until("the end of the quiz", || {
        page.script(
            "if (!document.getElementById('quiz')) return true;
             const answer = document.querySelector('.choice.chosen') ? null : document.querySelector('.choice:enabled');
             (answer ?? document.getElementById('lesson-next')).click();
             return false;",
        )
    })
}

#[test]
fn on_a_phone_a_tap_on_a_node_moves_neither_the_picture_nor_the_main_button() {
    in_each_browser_as(&without_motion(Size::PHONE), |page| {
        first_visit(page, "scenario=chapter-5&step=7")?;
        let places = || {
            page.script::<String>(
                "return JSON.stringify(['#stage', '#lesson-next'].map((it) => document.querySelector(it).getBoundingClientRect()));",
            )
        };
        page.find("#lesson-next")?;
        let before = places()?;
        page.select("n3")?;
        assert_eq!(places()?, before);
        page.find("#lesson-next")?.click()?;
        page.wait_for_text("Normally, N now starts c3")
    });
}

#[test]
fn on_a_short_phone_a_task_with_forms_leaves_room_for_its_picture() {
    in_each_browser_as(&without_motion(Size::PHONE), |page| {
        page.resize(Size { name: "short phone", width: SHORT_PHONE.0, height: SHORT_PHONE.1 })?;
        first_visit(page, "lesson=catch-up-by-pull")?;
        page.find("#task")?;
        let height: f64 =
            page.script("return document.getElementById('stage').getBoundingClientRect().height;")?;
        assert!(height >= 220.0, "{height}");
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn the_main_button_leads_from_the_first_screen_to_the_finale_on_a_phone() {
    in_each_browser_as(&without_motion(Size::PHONE), |page| {
        first_visit(page, "")?;
        page.find("#start")?.click()?;
        for chapter in 1..=6 {
            page.find("#lesson")?;
            assert_eq!(go_to_ending(page)?, format!("Chapter {chapter} is done"));
            assert_eq!(page.find("#ending h2")?.text()?, ENDINGS[chapter - 1]);
            assert!(page.script::<bool>(FITS)?, "chapter {chapter}");
            if chapter == 6 {
                page.expect_accessible("the end of a chapter on a phone")?;
            }
            page.find("#lesson-next")?.click()?;
            if chapter == 4 {
                page.find("#methods")?;
                page.expect_accessible("the three methods on a phone")?;
                page.find("#lesson-next:focus")?.click()?;
            }
            take_quiz(page)?;
        }
        page.wait_for_text("With all the rules on, can you break it?")?;
        assert!(page.script::<bool>(FITS)?, "the finale");
        page.expect_accessible("the finale on a phone")?;
        assert_eq!(page.find("#lesson-next:focus")?.text()?, "Try it in the Sandbox");
        page.find("#want-more")?.click()?;
        page.find("#lesson-18-when-the-coordinator-dies:focus")?;
        assert_eq!(page.find("#map-done")?.text()?, "6 of 6 chapters done");
        page.expect_accessible("the map on a phone")?;
        page.unfold("revision-6")?;
        page.find("#practise-6")?.click()?;
        page.wait_until("a question", || page.script("return /practice=15-/.test(location.search);"))
    });
}

/// Collects the faults of the layout at each step, just before the press that leaves it.
const WATCH_LAYOUT: &str = "
    window.faults = new Set();
    window.steps = new Set();
    addEventListener('click', () => {
        const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
        const [stage, words, button] = ['#stage', '.says', '#lesson-next'].map(box);
        const text = document.querySelector('.says')?.textContent;
        if (button && (button.bottom > innerHeight || button.right > innerWidth)) faults.add(`the button is cut: ${text}`);
        if (!stage || !words) return;
        steps.add(text);
        const isSummary = document.querySelector('.learnt');
        if (stage.height < (isSummary ? 190 : 260)) faults.add(`the stage has ${stage.height} px: ${text}`);
        if (words.top < stage.bottom - 1) faults.add(`the caption has scrolled away: ${text}`);
        if (!isSummary && words.bottom > box('.ways').top + 1) faults.add(`the caption is cut: ${text}`);
    }, true);";

/// Moves the page's clock past the half second in which a new caption ignores presses. Otherwise, a walk spends half of its
/// time waiting. Two frames pass first, so that the page can lay out the caption.
const SKIP_REACTION_TIME: &str = "
    const root = document.documentElement;
    const realNow = performance.now.bind(performance);
    let skippedMs = 0;
    performance.now = () => realNow() + skippedMs;
    new MutationObserver(async () => {
        if (!root.hasAttribute('data-just-arrived')) return;
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
        skippedMs += 500;
    }).observe(root, { attributeFilter: ['data-just-arrived'] });";

const SHORT_PHONE: (u32, u32) = (375, 553);
const NARROW_PHONE: (u32, u32) = (320, 568);

/// `crates/lab/scene/tests/scene/phones.rs` checks what the pictures show on a stage of this height.
fn walk_the_path_on_short_phones(language: &str, sizes: &[(u32, u32)]) {
    in_each_browser_as(&without_motion(Size::PHONE), |page| {
        for &(width, height) in sizes {
            page.resize(Size { name: "short phone", width, height })?;
            first_visit(page, &format!("scenario=chapter-1&lang={language}"))?;
            page.script::<()>(WATCH_LAYOUT)?;
            page.script::<()>(SKIP_REACTION_TIME)?;
            for chapter in 1..=6 {
                page.find("#lesson")?;
                go_to_ending(page)?;
                page.find("#lesson-next")?.click()?;
                if chapter == 4 {
                    page.find("#methods")?;
                    page.find("#lesson-next")?.click()?;
                }
                take_quiz(page)?;
            }
            assert!(page.script::<String>("return document.documentElement.lang;")?.starts_with(language));
            assert!(page.script::<usize>("return steps.size;")? > 120);
            assert_eq!(page.script::<Vec<String>>("return [...faults];")?, [""; 0], "{width} × {height}");
        }
        Ok(())
    });
}

#[test]
fn the_whole_path_fits_a_short_phone_in_english() {
    walk_the_path_on_short_phones("en", &[SHORT_PHONE]);
}

#[test]
#[ignore = "soak"]
fn the_whole_path_fits_a_narrow_phone_in_english() {
    walk_the_path_on_short_phones("en", &[NARROW_PHONE]);
}

#[test]
#[ignore = "soak"]
fn the_whole_path_fits_short_phones_in_spanish() {
    walk_the_path_on_short_phones("es", &[SHORT_PHONE, NARROW_PHONE]);
}

#[test]
#[ignore = "soak"]
fn the_whole_path_fits_short_phones_in_chinese() {
    walk_the_path_on_short_phones("zh", &[SHORT_PHONE, NARROW_PHONE]);
}

#[test]
#[ignore = "soak"]
fn the_ending_and_the_map_keep_the_apple_that_the_reader_has_broken() {
    in_each_browser_as(&without_motion(Size::DESKTOP), |page| {
        first_visit(page, "scenario=chapter-1&step=24")?;
        let picture = |within: &str| page.find(&format!("{within} .ending-card"))?.attribute("src");
        // A friend has sent this address, so the chapter is still open.
        assert_eq!(go_to_ending(page)?, "This is the last step of chapter 1");
        assert_eq!(page.find("#lesson-next")?.text()?, "Start: Elect a leader");
        page.open_as_is("scenario=chapter-1&step=23")?;
        assert_eq!(go_to_ending(page)?, "Chapter 1 is done");
        let solution = picture("#ending")?;

        page.find("#ending-try")?.click()?;
        for press in ["#move-n4", "#move-n5", "#move-run", "#lesson-next.primary"] {
            page.find(press)?.click()?;
        }
        page.wait_for_text("You broke the apple.")?;
        page.find("#lesson-next:focus")?;
        let own = picture("#ending")?;
        assert_ne!(own, solution);
        page.find("#ending-save")?.click()?;
        page.wait_for_text("Saved to your downloads.")?;
        page.find("#ending-dare")?.click()?;
        page.wait_for_text("to a friend")?;
        crate::keeping::reload(page)?;
        assert_eq!(picture("#ending")?, own);

        page.open("")?;
        page.find_on_map("chapter-1")?;
        assert_eq!(picture(".map")?, own);
        page.open("")?;
        page.by_role("button", "Continue")?.click()?;
        page.wait_until("chapter 2", || page.script("return location.search === '?scenario=chapter-2';"))
    });
}

#[test]
fn only_a_lesson_that_an_address_has_opened_ends_with_a_hand_in() {
    in_each_browser(|page| {
        first_visit(page, "lesson=03-split-votes&step=21")?;
        page.find("#lesson-hand-in")?;
        crate::keeping::reload(page)?;
        page.find("#lesson-hand-in")?;
        page.find_on_map("level-1-one-vote")?.click()?;
        page.wait_until("the end of the level", || {
            page.script(&format!("if (document.getElementById('level-score')) return true; (() => {{ {GO_ON} }})(); return false;"))
        })?;
        assert!(page.all("#lesson-hand-in")?.is_empty());
        Ok(())
    });
}
