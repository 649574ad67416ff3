//! The board, the start from logs, and the tools for a lecture hall.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

const SLIDE_29: &str = "1 2 3 4 5 6 7 8 9 10 11 12\n1 1 1 4 4 5 5 6 6 6\n1 1 1 4 4 5 5 6 6\n1 1 1 4\n1 1 1 4 4 5 5 6 6 6 6\n\
    1 1 1 4 4 5 5 6 6 6 7 7\n1 1 1 4 4 4 4\n1 1 1 2 2 2 3 3 3 3";

/// Waits until the board has a line with this text.
fn board_says(page: &Page, text: &str) -> Outcome {
    page.wait_until(text, || {
        let lines: String = page.script("return document.getElementById('board')?.textContent ?? '';")?;
        Ok(lines.contains(text))
    })
}

fn has_ring(page: &Page) -> Outcome {
    page.wait_until("the ring", || Ok(page.all("#board")?.is_empty()))
}

#[test]
fn a_slide_is_on_the_stage_after_one_paste_and_two_clicks() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&seed=1&panels=0")?;
        page.press("s")?;
        let field = page.find("#logs-text:focus")?;
        field.script::<()>("document.execCommand('insertText', false, argument);", &SLIDE_29.into())?;
        page.wait_for_text("Line 1 is read as the indexes")?;
        page.find("#ask-winners")?.click()?;
        board_says(page, "n6: last index 7; no vote; cannot win with 3 of 7 votes")?;
        page.find("#logs-leader")?.choose("n6")?;
        page.wait_for_text("n6 cannot be the leader of term 8. n6 can get 3 votes, and needs 4.")?;
        assert!(page.all("#logs-history")?.is_empty());
        page.wait_for_rest()?;
        // The crown of the fourth row is in the middle of the stage's height.
        let [x, y, _, height] = page.find("#stage canvas")?.place()?;
        page.click_at(x + 42.0, y + height / 2.0)?;
        board_says(page, "n1: last index 10; voted for n4")?;
        assert!(field.value()?.contains("6 6 6 6 leader\n") && field.value()?.matches("leader").count() == 1);
        page.find("#logs-play")?.click()?;
        page.find("#outline[data-playing=false] #outline-n4[data-role=leader]")?;
        page.find(".stage.rows").map(drop)
    });
}

#[test]
fn the_keyboard_is_enough_to_start_from_logs_and_nothing_typed_is_lost() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.press("s")?;
        page.find("#logs-text:focus")?;
        page.press("1 2 x")?;
        page.wait_for_text("Line 1: “x” is not a term.")?;
        page.press(key::ESCAPE)?;
        page.find("#play:focus")?;
        page.press("s")?;
        assert_eq!(page.find("#logs-text:focus")?.value()?, "1 2 x");
        page.press(&format!("1 2 leader{0}1 2 2{0}1", key::ENTER))?;
        page.press_holding(key::CONTROL, key::ENTER)?;
        page.find("#ask-history")?;
        page.find("#play:focus")?;
        page.press(key::ENTER)?;
        page.wait_for_text("n2 still has extra entries.")?;
        page.find("#play:focus").map(drop)
    });
}

pub(super) fn paste_logs(page: &Page, text: &str) -> Outcome {
    page.press("s")?;
    page.find("#logs-text:focus")?
        .script("document.execCommand('insertText', false, argument);", &text.into())
}

#[test]
fn the_history_of_a_slide_plays_after_one_paste_and_one_click() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        paste_logs(page, "5 6 7\n5 8\n5 8")?;
        page.wait_for_text("These logs can exist, from term 8 on.")?;
        page.find("#logs-history")?.click()?;
        page.wait_for_text("n1 wins term 5")?;
        page.press("s")?;
        assert_eq!(page.find("#logs-text:focus")?.value()?, "5 6 7\n5 8\n5 8");
        page.find("#logs-reading-0 + button")?.click()?;
        page.wait_for_text("Line 1 is read as the indexes")
    });
}

#[test]
fn the_error_of_a_half_typed_line_waits_for_a_moment() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        page.script::<()>(
            "addEventListener('animationstart', ({ target }) => {
                 if (!target.matches('.refusal')) return;
                 target.getAnimations().forEach((animation) => (animation.currentTime = 0));
                 window.firstOpacity = getComputedStyle(target).opacity;
             });",
        )?;
        paste_logs(page, "1 1\n1 1 lea")?;
        crate::keeping::wait_until(page, "window.firstOpacity === '0'")?;
        crate::keeping::wait_until(
            page,
            "getComputedStyle(document.querySelector('.refusal')).opacity === '1'",
        )
    });
}

#[test]
fn a_pasted_table_keeps_its_names_and_an_error_hides_the_answers() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        paste_logs(
            page,
            "| Server | 1 | 2 |\n|---|---|---|\n| S3 | 1 | |\n| S1 | 1 | 2 |\n| S2 | 1 | 2 |\n19",
        )?;
        page.wait_for_text("Line 6 is left out")?;
        page.find("#ask-winners")?.click()?;
        page.find("#ask-safe")?.click()?;
        page.wait_for_text("Entries 1–2 of S1 are safe.")?;
        page.find("#logs-leader")?.choose("S3")?;
        page.wait_for_text("S3 cannot be the leader of term 3.")?;
        page.expect_accessible("a table with a line that is left out")?;
        page.find("#logs-leader")?.choose("nobody")?;
        page.find(".left-out button")?.click()?;
        board_says(page, "n4: last index 1")?;
        page.find("#logs-text:focus")?;
        page.press(" x")?;
        page.wait_for_text("“x” is not a term.")?;
        assert!(page.all("#slide-answers p, #board, .can-exist")?.is_empty());
        page.find("#logs-text")?.fill("(a) 1 2\n(b) 1 2\n(c) 1")?;
        page.wait_for_text("Entries 1–2 of (a) are safe.")?;
        page.find("#logs-history")?.click()?;
        page.wait_for_text("(a) wins term 1")
    });
}

#[test]
fn two_rows_of_a_larger_cluster_get_their_third_node_with_one_click() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        paste_logs(page, "s1: 1 1 2 3 leader\ns2: 1 1 1 1 1")?;
        page.wait_for_text("These logs cannot exist with only 2 nodes.")?;
        page.find("#logs-more")?.click()?;
        page.wait_for_text("These logs can exist, from term 3 on.")?;
        page.find("#logs-play")?.click()?;
        page.find("#ask-history")?;
        board_says(page, "s3: ")
    });
}

#[test]
fn a_slide_is_a_question_first() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&present=1")?;
        paste_logs(page, "1 2 5\n1 2 5 down\n1 4\n3\nempty")?;
        page.find("#logs-play")?.click()?;
        page.find("#outline[data-playing=false] #outline-n2[data-role=down]")?;
        assert!(page.all("#begin, #now, #slide-answers p")?.is_empty());
        page.press("g")?;
        page.wait_for_text("n3 can win, with the votes of n3, n4 and n5.")?;
        page.press("u")?;
        page.wait_for_text("No entry is safe. n4 lacks entry 1 of n1. It can win later")?;
        page.press("3")?;
        page.find("#hall-election:not([aria-disabled])")?.click()?;
        page.find("#outline-n3[data-role=candidate]")?;
        page.find("#hall-terms")?.click()?;
        page.find("#hall-play")?.click()?;
        page.wait_for_text("leader: n3")?;
        page.expect_accessible("a slide with its terms")?;
        page.find("#hall-diagram")?.click()?;
        page.find(".hall-diagram canvas").map(drop)
    });
}

#[test]
fn captions_choose_the_layout_until_the_reader_does() {
    in_each_browser(|page| {
        page.open("lesson=05-repairing-logs&step=2")?;
        page.find("#lesson[data-place='1']")?;
        board_says(page, "Committed in c1: entries 1–3")?;
        page.press("l")?;
        has_ring(page)?;
        page.press("q")?;
        page.find("#moment-code[data-link$='?lesson=05-repairing-logs&step=2&layout=ring']")?;
        page.wait_for_text("others cannot open the URL of this lab")?;
        page.find("#code-file")?;
        page.wait_for_text("The file has this run, but not the text beside it.")?;
        page.press("q")?;
        page.open("lesson=02-leader-election&layout=logs")?;
        page.find("#lesson")?;
        board_says(page, "n1: last index 0")?;
        page.find("#layout")?.click()?;
        has_ring(page)
    });
}

#[test]
fn a_remote_control_crashes_a_node_in_the_presenter_view() {
    in_each_browser(|page| {
        page.open("preset=three&seed=7&present=1&layout=logs")?;
        page.press(&format!("{0}{0}b", key::PAGE_DOWN))?;
        page.find("#hall-act-0")?;
        page.press(&format!("{}.", key::PAGE_DOWN))?;
        page.find("#outline-n1[data-role=down]")?;
        page.find("#hall-text")?.type_text(&format!("x = 3{}", key::ENTER))?;
        page.find("#hall-play")?.click()?;
        page.find("#outline[data-playing=true]")?;
        page.wait_for_text("x = 3")
    });
}

#[test]
fn the_worksheet_and_the_code_of_a_level_lead_to_the_same_game() {
    in_each_browser(|page| {
        let link_of = |id: &str| -> Outcome<String> {
            let link = page.find(&format!("{id}[data-link]"))?.attribute("data-link")?.unwrap_or_default();
            Ok(link.split_once('?').map_or_else(String::new, |(_, query)| query.to_owned()))
        };
        page.open("lesson=level-2-whose-log&seed=7&step=2&present=1")?;
        let question = page.find("#you[data-shows=turn] .caption-text.question")?.text()?;
        page.press("q")?;
        let code = link_of("#moment-code")?;
        page.press("q")?;
        page.find("#hall-print")?.click()?;
        let sheet = page.find("#worksheet")?.text()?;
        assert!(sheet.contains("You are n3, a voter") && sheet.contains(&question), "{sheet}");
        assert_eq!(page.all("#worksheet img")?.len(), 1);
        let solution = link_of("#worksheet")?;

        page.open(&code)?;
        assert_eq!(page.find("#you[data-shows=turn] .caption-text.question")?.text()?, question);
        page.open(&solution)?;
        page.wait_for_text("Answer: Vote for n")
    });
}

#[test]
fn a_level_says_that_it_does_not_have_the_edition_of_its_link() {
    in_each_browser(|page| {
        page.open("lesson=level-2-whose-log&seed=7&step=2&edition=999")?;
        page.find("#you[data-shows=turn]")?;
        page.wait_for_text("edition=999, which is ignored")
    });
}

#[test]
fn a_question_has_raised_hands_and_a_worksheet() {
    in_each_browser(|page| {
        page.open("lesson=05-repairing-logs&step=3&present=1")?;
        page.find("#hands-0")?.focus()?;
        page.press(&format!("10{}30", key::ENTER))?;
        page.wait_for_text("75 %")?;
        page.find("#hall-print")?.click()?;
        assert!(page.find("#worksheet")?.text()?.contains(&crate::texts::of("05-repairing-logs")[2]));
        page.wait_until("both pictures", || {
            let drawn: usize =
                page.script("return [...document.querySelectorAll('#worksheet img')].filter((it) => it.naturalWidth).length;")?;
            Ok(drawn == 2)
        })?;
        page.press(key::ESCAPE)?;
        page.find("#hands-1")?.focus()?;
        page.press(key::PAGE_DOWN)?;
        page.find("#lesson[data-place='3']")?;
        page.wait_for_text("25 %")
    });
}
