//! The rules as code: reading one with its values, changing it, and seeing the run that breaks.

use recraft_e2e::{Size, in_each_browser};

#[test]
fn a_wrong_rule_is_explained_and_its_run_is_on_the_stage() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.edit_line("one-vote")?.fill("function vote(me, candidate) { return true; }")?;
        page.expect_accessible("the editor for a rule")?;
        page.find("#rule-check")?.click()?;
        page.wait_for("the run that breaks", || Ok(page.all("#rule-show")?.pop().map(drop)))?;
        let result = page.find("#rule-result")?.text()?;
        assert!(result.contains("votes for every candidate"), "{result}");
        let changed = page.find("#mistaken")?.text()?;
        // The three switches of the function write the same code.
        assert!(changed.contains("Rules off: one vote per term;"), "{changed}");
        page.expect_accessible("the run that a rule breaks")
    });
}

#[test]
fn a_rule_of_plain_raft_is_refuted_on_the_board() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.edit_line("majority-copies")?
            .fill("function reached(matched) { return Math.min(...matched); }")?;
        page.find("#rule-check")?.click()?;
        page.wait_for_text("But a client gets no response to “put x = 1” in 30 seconds.")?;
        page.find("#outline[data-playing=false] #outline-n3[data-role=down]")?;
        assert!(page.all("#outline-n4")?.is_empty(), "three nodes are enough");
        // The button offers the ring, so the board is on the stage.
        page.find("#layout[title^='Show the nodes in a ring']")?;
        page.wait_for_text("n1 has not committed entry 2")?;
        let recap = page.find("#rule-recap")?.text()?;
        assert!(recap.ends_with("n3 crashes. A client sends “put x = 1” to n1."), "{recap}");
        page.expect_accessible("the example for a rule on the board")
    });
}

#[test]
fn an_event_shows_the_rule_that_decided_it() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3&speed=1&play=1")?;
        page.show("events")?;
        let votes = page.wait_for("votes", || Ok(page.all("[data-name=vote-granted] button")?.pop()))?;
        votes.click()?;
        page.find("#event-card")?.click()?;
        page.find("#see-rule")?.click()?;
        let decided = page.find(".code-line.decides")?.text()?;
        assert!(decided.contains("candidate.last.index = 0"), "{decided}");
        let answer = page.find("#row-one-vote .answer")?.text()?;
        assert_eq!(answer, "Answer: Yes");
        page.expect_accessible("a rule with its values")
    });
}

#[test]
fn the_mark_of_a_bracket_is_at_its_place_after_wide_characters() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        // The accent has no width, so the test also works without a Chinese font.
        page.edit_line("one-vote")?.fill("/* 投票 e\u{301} */ ()")?;
        let off_by: f64 = page.script(
            "const code = document.querySelector('recraft-code[paired]');
             const widths = ['/* 投票 e\u{301} */ ', '0'].map((text) => {
               const ruler = Object.assign(document.createElement('span'), { textContent: text });
               const { fontSize, fontFamily } = getComputedStyle(code.querySelector('textarea'));
               Object.assign(ruler.style, { position: 'absolute', whiteSpace: 'pre', fontSize, fontFamily });
               code.append(ruler);
               return ruler.getBoundingClientRect().width;
             });
             return Math.abs(code.style.getPropertyValue('--column-1') - widths[0] / widths[1]);",
        )?;
        assert!(off_by < 0.1, "{off_by} columns");
        Ok(())
    });
}

#[test]
fn a_rule_that_never_ends_hangs_nothing() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.edit_line("one-vote")?.fill("function vote(me, candidate) { while (true) {} }")?;
        page.wait_for_text("Does a loop never end?")?;
        page.find("#rule-use[disabled]").map(drop)
    });
}

#[test]
#[ignore = "soak"]
fn a_task_asks_for_a_rule_and_explains_a_wrong_one() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.find_on_map("write-the-vote-rule")?.click()?;
        page.find("#task-rule")?.click()?;
        page.resize(Size { name: "laptop", width: 1280, height: 720 })?;
        let code = page.find("#rule-code")?;
        let room: [u32; 2] = page.script("return [document.documentElement.scrollHeight, innerHeight];")?;
        assert_eq!(room[0], room[1], "the page scrolls away from its header");
        assert!(page.all("#rule-restore")?.is_empty(), "the right text stays hidden");
        code.fill("function vote(me, candidate) { return candidate.last.index >= me.last.index; }")?;
        page.find("#rule-use")?.click()?;
        page.wait_until("what is wrong", || {
            let limits = page.find("#task-allowed")?.text()?;
            Ok(limits.contains("Your rule answers"))
        })?;
        page.expect_accessible("a task that asks for a rule")?;
        page.find("#rule-code")?.fill(
            "function vote(me, candidate) {\n\
             if (me.votedFor !== null && me.votedFor !== candidate.id) return false;\n\
             if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;\n\
             return candidate.last.index >= me.last.index;\n}",
        )?;
        let text = page.find("#rule-code")?.value()?;
        assert!(
            text.contains("{\n  if (") && text.ends_with(";\n}"),
            "the editor keeps the indentation: {text}"
        );
        let first: String = page.script(
            "const { style } = document.querySelector('recraft-code[paired]');
             return `${style.getPropertyValue('--line-1')}:${style.getPropertyValue('--column-1')}`;",
        )?;
        assert_eq!(first, "0:29", "the last bracket belongs to the one in the first line");
        page.find("#rule-use")?.click()?;
        page.find("#play")?.click()?;
        page.find("#task[data-state=solved]").map(drop)
    });
}
