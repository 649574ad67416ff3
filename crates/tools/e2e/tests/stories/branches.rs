//! The same run with one change: the later commands, the name of the branch, and a link to the comparison.

use recraft_e2e::{Outcome, Page, in_each_browser, key};
use recraft_scenario::{parse, play};
use recraft_share::{Packing, Shared, text};
use recraft_sim::run::Moment;

/// Opens five nodes at 1 s, after n1 and n2 have crashed, and goes back to the beginning.
fn open_before_crashes(page: &Page, query: &str) -> Outcome {
    let scenario =
        parse("recraft scenario 1\nnodes 5\nafter 900ms\ncrash n1\ncrash n2").expect("it is a scenario");
    let run = play(&scenario).run;
    let world = run.play(1_000_000);
    let code = Shared::new(run, Moment::after(1_000_000), &world).write().expect("it is short");
    page.go_to(&format!("{}?{query}#r={}", page.url(), text::write(Packing::Plain, &code)))?;
    page.find("#outline[data-now-us='1000000']")?;
    page.press(key::HOME)?;
    page.find("#outline[data-now-us='0']").map(drop)
}

#[test]
fn a_change_in_the_past_keeps_the_later_commands_and_a_link_opens_the_comparison() {
    in_each_browser(|page| {
        open_before_crashes(page, "panels=1")?;
        page.press("2c")?;
        page.find("#branches summary")?.click()?;
        page.by_role("button", "Compare with Original")?.click()?;
        page.find("#pin-1[aria-label*='n2 is down']")?;
        let compared = page.find(".lanes-bar.unfolded")?.text()?;
        page.open_share()?;
        page.wait_for_text("The link contains both compared branches")?;
        let link = page.wait_for("the link", || {
            Ok(Some(page.find("#run-link")?.value()?).filter(|it| it.contains("#r=")))
        })?;
        page.go_to("about:blank")?;
        page.go_to(&link)?;
        assert_eq!(page.find(".lanes-bar.unfolded")?.text()?, compared);
        assert!(compared.contains("Before (Original)") && page.all("#notice")?.is_empty(), "{compared}");
        page.expect_no_trouble()
    });
}
