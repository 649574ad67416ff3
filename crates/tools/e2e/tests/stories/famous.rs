//! A famous failure and a forced recovery, on a phone.

use recraft_e2e::{Look, Size, in_each_browser_as, key};

#[test]
fn a_famous_failure_leads_to_the_sandbox_and_its_cluster_can_be_recovered() {
    let look = Look { size: Size::PHONE, reduced_motion: true, ..Look::default() };
    in_each_browser_as(&look, |page| {
        page.open_as_is("preset=three")?;
        page.find("#examples-button")?.click()?;
        page.find("#story-nats-2025")?.click()?;
        let source = page.find(".see a[href='https://jepsen.io/analyses/nats-2.12.1']")?;
        assert_eq!(source.text()?, "Source: Jepsen (jepsen.io)");
        page.expect_accessible("a caption with its source")?;
        page.wait_until("the Sandbox", || {
            page.script(
                "document.getElementById('lesson-next')?.click(); return !document.getElementById('lesson');",
            )
        })?;

        page.press_holding(key::CONTROL, "k")?;
        page.find("#search-field")?.type_text("force a recovery")?;
        page.press(key::ENTER)?;
        page.find("#survivor-n1")?.click()?;
        page.wait_for_text("Stop n1 for good")?;
        page.expect_accessible("the editor of a forced recovery")?;
        page.find("#recover")?.click()?;
        page.wait_for_text("cluster of 2 nodes")
    });
}
