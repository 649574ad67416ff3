//! The side column and the timeline: what is in sight after a few actions, and how much room the stage keeps.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as, key};

use crate::cards::{expect_in_sight, play_to_the_split};
use crate::lanes::{LAPTOP, middle};

pub(crate) const PHONE: Size = Size { name: "phone with its bars", width: 390, height: 664 };

/// Runs a test in English with light colours, and in Spanish with dark ones.
pub(crate) fn in_two_looks(size: Size, test: impl Fn(&Page, &str) -> Outcome) {
    for (language, scheme) in [("en", Scheme::Light), ("es", Scheme::Dark)] {
        in_each_browser_as(&Look { size, scheme, ..Look::default() }, |page| test(page, language));
    }
}

pub(crate) fn click_in_sight(page: &Page, css: &str) -> Outcome {
    expect_in_sight(page, css)?;
    page.find(css)?.click()?;
    page.wait_for_rest()
}

#[test]
fn three_clicks_break_a_rule_while_the_stage_stays_in_sight() {
    in_two_looks(LAPTOP, |page, language| {
        page.open_as_is(&format!("preset=five&seed=3&panels=0&lang={language}"))?;
        for control in ["#details", "#tab-rules", "#line-last-term"] {
            click_in_sight(page, control)?;
            expect_in_sight(page, "#stage")?;
        }
        page.find("#line-last-term[aria-checked=false]")?;
        page.expect_contrast("the rules")
    });
}

#[test]
fn an_arrow_among_25_nodes_leads_to_the_reason_of_its_refusal() {
    in_two_looks(LAPTOP, |page, language| {
        page.open_as_is(&format!(
            "preset=five-by-five&seed=3&chance=keyed&speed=1&panels=0&lang={language}"
        ))?;
        for _ in 0..9 {
            click_in_sight(page, "#next-step")?;
        }
        page.select("c4")?;
        page.find("#stage .view")?.focus()?;
        click_in_sight(page, "#lanes-toggle")?;
        click_in_sight(page, "#level-messages")?;
        // The diagram shows n16 to n20 and the others, from 125 ms to 225 ms. The request of n20 is near n17 at this point.
        let [left, top, width, height] = page.find(".plot canvas")?.place()?;
        page.click_at(left + 58.0 + 0.66 * (width - 58.0), top + 1.9 * (height - 20.0) / 6.0)?;
        expect_in_sight(page, "#fate.no, #fields .deciding")?;
        let fate = page.find("#fate")?.text()?;
        assert!(fate.contains("n17") && fate.contains("n18"), "{fate}");
        assert!(page.find("#fields .deciding")?.text()?.contains("n20"));
        page.expect_accessible("the messages")
    });
}

#[test]
fn a_phone_shows_the_fate_of_a_message_together_with_the_stage_and_play() {
    in_two_looks(PHONE, |page, language| {
        play_to_the_split(page, language)?;
        page.select("m64")?;
        page.find("#stage .view")?.focus()?;
        expect_in_sight(page, "#fate.no, #fields .deciding, #stage, #play")?;
        assert!(page.find("#stage")?.place()?[3] >= 190.0);
        Ok(())
    });
}

#[test]
fn the_view_of_a_caption_does_not_move_next() {
    for size in [LAPTOP, PHONE] {
        in_two_looks(size, |page, language| {
            page.open_as_is(&format!("lesson=13-recraft-membership-change&step=8&lang={language}"))?;
            page.find("#lesson[data-place='7']")?;
            page.wait_for_rest()?;
            let next = page.find("#lesson-next")?.place()?;
            page.open_as_is(&format!("lesson=13-recraft-membership-change&step=9&lang={language}"))?;
            page.find("#side .calculator")?;
            page.wait_for_rest()?;
            if size == LAPTOP {
                expect_in_sight(page, "#change-from, #change-to, [data-scheme=recraft]")?;
            }
            expect_in_sight(page, "#lesson-next")?;
            assert_eq!(page.find("#lesson-next")?.place()?.map(f64::round), next.map(f64::round));
            Ok(())
        });
    }
}

#[test]
fn a_first_visit_is_calm_and_the_open_panels_leave_room_for_the_stage() {
    in_two_looks(LAPTOP, |page, language| {
        page.open_as_is(&format!("preset=five&seed=3&chance=keyed&speed=1&panels=0&lang={language}"))?;
        for _ in 0..3 {
            click_in_sight(page, "#next-step")?;
        }
        assert!(page.all("#side, .timeline.open")?.is_empty());
        let controls: Vec<String> = page.script(
            "return [...document.querySelectorAll('.app :is(a, button, select, input, [role=slider])')]
                .filter((it) => !it.closest('.outline') && it.checkVisibility()).map((it) => it.id);",
        )?;
        assert!(controls.len() <= 22, "{controls:?}");
        assert!(page.find("#stage")?.place()?[3] >= 467.0);

        let bar = || -> Outcome<_> { Ok([middle(page, "#play")?, middle(page, "#offer-write")?]) };
        let before = bar()?;
        click_in_sight(page, "#details")?;
        click_in_sight(page, "#lanes-toggle")?;
        let [_, _, width, height] = page.find("#stage")?.place()?;
        assert!(width >= 920.0 && height >= 335.0, "{width} × {height} px");
        for (level, share) in [("#level-nodes", 0.31), ("#level-messages", 0.31), ("#level-charts", 0.42)] {
            click_in_sight(page, level)?;
            assert!(page.find("#run-timeline")?.place()?[3] <= share * 720.0, "{level}");
            assert_eq!(bar()?, before);
        }
        Ok(())
    });
}

#[test]
fn the_grip_resizes_the_timeline_and_the_times_stay_in_sight() {
    in_each_browser(|page| {
        page.resize(LAPTOP)?;
        play_to_the_split(page, "en")?;
        let height = || -> Outcome<f64> { Ok(page.find("#run-timeline")?.place()?[3]) };
        let usual = height()?;
        let (x, y) = middle(page, "#timeline-grip")?;
        page.drag((x, y), (x, y - 60.0))?;
        page.wait_until("a higher timeline", || Ok((height()? - usual - 60.0).abs() < 3.0))?;
        page.find("#timeline-grip")?.focus()?;
        page.press(&key::DOWN.repeat(5))?;
        page.find(".lanes-window.scrolls")?;
        for scrolled in [0, 15, 1000] {
            page.script::<()>(&format!("document.getElementById('lanes-window').scrollTop = {scrolled};"))?;
            let ([_, top, _, height], [_, times_top, _, times_height]) =
                (page.find("#lanes-window")?.place()?, page.find("#lanes-times")?.place()?);
            assert!((top + height - times_top - times_height).abs() < 1.5, "after {scrolled} px");
        }
        assert!(page.find("#lanes-times")?.text()?.contains("152 ms"));
        Ok(())
    });
}

#[test]
fn the_charts_have_their_table_in_sight_and_no_line_crosses_a_title() {
    in_each_browser(|page| {
        page.resize(LAPTOP)?;
        page.open("preset=five&seed=3&speed=1&load=2&play=1")?;
        page.leader("c1")?;
        page.show("charts")?;
        expect_in_sight(page, "#chart-figures tr")?;
        let is_above: bool = page.script(
            "const layer = (css) => Number(getComputedStyle(document.querySelector(css)).zIndex);
             const table = document.querySelector('.charts-pane .wide-table');
             return layer('.plots figcaption') > layer('.plots .over') && table.scrollWidth <= table.clientWidth;",
        )?;
        assert!(is_above);
        Ok(())
    });
}

#[test]
fn a_slider_follows_a_slow_drag_while_the_run_plays() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3&speed=1&play=1")?;
        page.show("settings")?;
        let [left, top, width, height] = page.find("#loss")?.place()?;
        let words = || -> Outcome<String> {
            Ok(page.find("#loss")?.attribute("aria-valuetext")?.unwrap_or_default())
        };
        page.mouse_down(left + 6.0, top + height / 2.0)?;
        page.mouse_move(left + width / 2.0, top + height / 2.0)?;
        let dragged =
            page.wait_for("the value under the pointer", || Ok(Some(words()?).filter(|it| it != "0 %")))?;
        let time = page.find("#clock")?.text()?;
        page.wait_until("another rendering", || Ok(page.find("#clock")?.text()? != time))?;
        page.mouse_up()?;
        page.wait_for_event("Command: set the latency")?;
        assert_eq!(words()?, dragged);
        Ok(())
    });
}

#[test]
fn a_low_or_crowded_window_keeps_the_caption_the_column_and_the_levels_in_sight() {
    in_each_browser(|page| {
        page.resize(Size { name: "phone in landscape", width: 844, height: 390 })?;
        page.open_as_is("lesson=13-recraft-membership-change&step=9")?;
        page.find("#side")?;
        expect_in_sight(page, "#lesson-says")?;
        page.resize(Size { name: "low window", width: 1280, height: 480 })?;
        page.open("preset=five&seed=3")?;
        expect_in_sight(page, "#tab-settings, #share-button, #details")?;
        page.resize(Size { name: "small laptop", width: 1000, height: 720 })?;
        page.show("nodes")?;
        page.edit_line("one-vote")?;
        expect_in_sight(page, ".timeline-head button")
    });
}
