//! From the logs of real servers to the chart of an experiment.

use recraft_e2e::{Outcome, Page, in_each_browser, key};
use xtask::project;

use crate::keeping::reload;
use crate::what_if::verdict;

pub(crate) fn open_logs(page: &Page, folder: &str, servers: [&str; 3]) -> Outcome {
    page.open_as_is("preset=three&panels=0")?;
    page.open_tool("Open a Raft log")?;
    choose_logs(page, folder, servers)
}

/// The dialog for logs must be open.
pub(crate) fn choose_logs(page: &Page, folder: &str, servers: [&str; 3]) -> Outcome {
    let folder = project::root().join("crates/analysis/trace/tests/real/logs").join(folder);
    let files = servers.map(|server| folder.join(format!("{server}.log.gz")));
    page.find("#trace-file")?.choose_files(&files)?;
    page.find("#outage").map(|_| ())
}

#[test]
fn an_outage_becomes_an_experiment_that_keeps_its_changes() {
    in_each_browser(|page| {
        open_logs(page, "etcd-3-frozen-follower", ["m1", "m2", "m3"])?;
        page.find("#outage")?.choose("03:47:11.937: no leader for 3.6 s")?;
        page.find("#outage-play")?.click()?;
        assert!(verdict(page, 1)?.starts_with("Your outage of 3,572 ms is longer than all 200 runs"));
        page.find("#dots-0 .observed")?;
        assert!(page.find("#real-outages")?.text()?.contains("2 real outages"));
        page.expect_accessible("a real outage among the runs")?;

        page.find("#what-if-vary")?.choose("Number of nodes")?;
        assert!(verdict(page, 3)?.starts_with("“3 nodes”: Your outage of 3,572 ms"));
        page.press(key::ESCAPE)?;
        page.open_tool("What if?")?;
        verdict(page, 3)?;

        page.find("[data-worst='0']")?.click()?;
        page.find("#what-if-back")?.click()?;
        verdict(page, 3)?;
        reload(page)?;
        assert!(verdict(page, 3)?.contains("3,572 ms"));
        Ok(())
    });
}

#[test]
fn the_longest_outage_is_chosen_first_and_its_rows_have_the_flags_of_etcd() {
    in_each_browser(|page| {
        open_logs(page, "etcd-3-frozen-follower", ["m1", "m2", "m3"])?;
        page.find("#outage-play")?.click()?;
        assert!(verdict(page, 1)?.starts_with("Your outage of 3,572 ms"));
        page.find("#what-if-vary")?.choose("Election timeout")?;
        assert!(verdict(page, 4)?.contains("lower for “--election-timeout=250 --heartbeat-interval=25”"));
        Ok(())
    });
}

#[test]
fn the_lab_asks_for_what_the_log_does_not_show() {
    in_each_browser(|page| {
        open_logs(page, "nats-debug", ["n1", "n2", "n3"])?;
        // This leader was frozen, so the log does not show how it has failed.
        page.find("#outage")?.choose("10:00:05.668, _meta_: no leader for 2 ms to 8.2 s")?;
        page.find("#outage-play")?.click()?;
        page.find("#outage-crash")?.click()?;
        page.wait_for_text("Enter all three times")?;
        page.expect_accessible("the questions about an outage")?;
        let defaults = page.find("#outage-defaults")?;
        assert_eq!(defaults.text()?, "Use the defaults of NATS");
        defaults.click()?;
        page.wait_until("the defaults", || Ok(page.find("#outage-longest")?.value()? == "9s"))?;
        page.find("#outage-heartbeat")?.fill("1 s")?;
        page.find("#outage-shortest")?.fill("4s")?;
        page.find("#outage-longest")?.fill("9000ms")?;
        page.press(key::ENTER)?;
        page.find("#outage-questions:focus")?;
        page.find("#outage-crash")?.click()?;
        assert!(verdict(page, 1)?.starts_with("The lab does not model the timers of NATS"));
        assert_eq!(page.all(".what-if .measures button")?.len(), 3, "these runs have no clients");
        assert_eq!(
            page.find("#what-if-story")?.text()?.matches("from you").count(),
            4,
            "two timers, the fault and the bounds"
        );

        page.press(key::ESCAPE)?;
        page.wait_until("the log", || Ok(page.all(".what-if")?.is_empty()))?;
        reload(page)?;
        page.wait_for_text("Open this log again: n1.log")?;
        page.expect_accessible("the question for a log after a reload")?;
        page.press(key::ESCAPE)?;
        assert!(page.find("#notice")?.text()?.contains("does not keep logs"));
        page.open_tool("What if?")?;
        assert!(verdict(page, 1)?.contains("NATS"), "the experiment outlasts its log");
        page.wait_for_text("your outage: 2,002 to 8,177 ms")
    });
}

#[test]
fn no_link_is_copied_while_a_new_name_has_an_error() {
    in_each_browser(|page| {
        open_logs(page, "etcd-3", ["m1", "m2", "m3"])?;
        page.find("#outage-names")?.click()?;
        page.find("#outage-play")?.click()?;
        verdict(page, 1)?;
        page.find("input[aria-label='n1 is']")?.fill("m2")?;
        page.press(key::ENTER)?;
        page.wait_for_text("cannot both have the name")?;
        page.find("#what-if-link")?.click()?;
        page.wait_for_text("Correct the error first.")
    });
}

#[test]
fn an_outage_that_cannot_be_played_leads_to_one_that_can() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&panels=0")?;
        page.open_tool("Open a Raft log")?;
        // The log of m3, which wins after the second outage, is missing.
        let folder = project::root().join("crates/analysis/trace/tests/real/logs/etcd-3-frozen-follower");
        page.find("#trace-file")?.choose_files(&["m1.log.gz", "m2.log.gz"].map(|name| folder.join(name)))?;
        page.find("#outage")?.choose("03:47:14.637: m1 had no leader for 873 ms")?;
        page.find("#outage-unplayable")?;
        page.find("#outage-playable")?.click()?;
        page.find("#outage-play").map(drop)
    });
}

#[test]
fn an_experiment_names_the_servers_only_on_request() {
    in_each_browser(|page| {
        for shows_names in [false, true] {
            open_logs(page, "etcd-3", ["m1", "m2", "m3"])?;
            page.find("#outage-names")?.click()?;
            page.open_tool("Open a Raft log")?;
            choose_logs(page, "etcd-3-frozen-follower", ["m1", "m2", "m3"])?;
            page.wait_for_text("no leader for 3.6 s")?;
            if shows_names {
                page.find("#outage-names")?.click()?;
            }
            page.find("#outage-play")?.click()?;
            verdict(page, 1)?;
            assert_eq!(!page.all("input[aria-label='n1 is']")?.is_empty(), shows_names);
        }
        Ok(())
    });
}
