//! Opens the log of another cluster. The page must name the broken rule, and each line must lead to its
//! moment.

use std::fs;

use recraft_e2e::{OrFail, in_each_browser, key};
use xtask::{bundle, process, project};

const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2","n3"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"leader","term":2}
{"t":5,"node":"n2","event":"state","role":"follower","term":2}
{"t":9,"node":"n3","event":"state","role":"leader","term":2}"#;

#[test]
fn a_log_shows_its_first_broken_rule() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&panels=0")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-text")?.fill("meow")?;
        page.find("#trace-read")?.click()?;
        assert!(page.find("#trace-refused")?.text()?.contains("No known format fits"));
        page.expect_accessible("a text that is no log")?;

        page.find("#trace-text")?.fill(LOG)?;
        page.find("#trace-read")?.click()?;
        assert_eq!(page.find("#trace-verdict")?.text()?, "n1 and n3 were both leader in term 2.");
        page.find("#trace-close")?.click()?;
        page.find("#outline-n1")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-reopen")?.click()?;
        assert!(page.find("#trace-verdict")?.text()?.starts_with("n1 and n3"), "the log is still there");
        page.expect_accessible("the log of another cluster")?;
        let shown = || page.find("#trace-current")?.text();
        assert!(shown()?.contains("n3"), "the proof is shown first");
        page.find("#back")?.click()?;
        page.wait_until("the line before", || Ok(shown()?.contains("n2")))?;
        page.press(key::RIGHT)?;
        page.wait_until("the line after", || Ok(shown()?.contains("n3")))?;
        page.find("#trace-node")?.choose("n1")?;
        assert!(page.find("#trace-facts")?.text()?.contains("leader"));
        page.find("#back")?.click()?;
        page.wait_until("the only line of n1", || Ok(shown()?.contains("n1")))?;
        page.find("#next")?.click()?;
        assert!(
            page.find("#notice")?.text()?.contains("no later event"),
            "the other lines are about other nodes"
        );
        page.find("#trace-node")?.choose("All nodes")?;
        // The diagram has room for 45 events, and begins with one free place.
        page.script::<()>("document.querySelector('.trace-diagram').scrollIntoView({ block: 'center' });")?;
        let [x, y, width, height] = page.find(".trace-diagram canvas")?.place()?;
        page.click_at(x + 58.0 + (width - 58.0) * 2.0 / 45.0, y + (height - 20.0) / 2.0)?;
        page.wait_until("the line of the event", || Ok(shown()?.contains("n2")))?;
        let lesson = page.find("#trace-lesson")?.attribute("href")?.unwrap_or_default();
        page.open_as_is(lesson.trim_start_matches("./?"))?;
        page.find("#lesson").map(drop)
    });
}

#[test]
fn a_log_can_be_played_and_shared_as_a_link() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&panels=0")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-text")?.fill(LOG)?;
        page.find("#trace-read")?.click()?;
        let link = page.find("#trace-link")?.value()?;
        let colours = || {
            page.script::<usize>(
                "const canvas = document.querySelector('#stage canvas');
                 const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
                 return new Set(new Uint32Array(data.buffer)).size;",
            )
        };
        assert!(colours()? > 20, "the stage is drawn");
        page.find("#speed-menu")?.choose("10 events per second")?;
        page.find("#play")?.click()?;
        page.wait_until("the end of the log", || {
            let event = page.find("#lanes")?.attribute("aria-valuenow")?;
            Ok(page.find("#play")?.text()? == "Play" && event.as_deref() == Some("2"))
        })?;

        page.open_as_is("preset=five&panels=0")?;
        page.script::<()>(&format!("location.href = '{link}';"))?;
        assert_eq!(page.find("#trace-verdict")?.text()?, "n1 and n3 were both leader in term 2.");
        Ok(())
    });
}

#[test]
fn users_can_say_what_their_words_mean() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&panels=0")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-text")?.fill("11:42:24 [broker-1] INFO took the crown of term 2")?;
        page.find("#trace-read")?.click()?;
        page.find("#trace-refused")?;
        page.find("#trace-phrases")?.fill("[{me}] ... crown of term {term} = leader")?;
        let fits = page.find("#trace-fits")?.text()?;
        assert!(fits.contains("1 line fits") && fits.contains("me: broker-1, term: 2"), "{fits}");
        page.expect_accessible("phrases for a log")?;
        page.find("#trace-use-phrases")?.click()?;
        assert_eq!(page.find("#trace-verdict")?.text()?, "The leader is broker-1, since 11:42:24.");
        Ok(())
    });
}

/// A leader steps down, and another one follows after 10 seconds.
const SERVER_LOG: &str = "2026-01-01T10:00:00.1Z a1 became leader at term 2
2026-01-01T10:00:05.0Z a1 became follower at term 3
2026-01-01T10:00:15.0Z b2 became leader at term 4";

#[test]
fn a_server_log_shows_its_leaders_first() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&panels=0")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-text")?.fill(SERVER_LOG)?;
        page.find("#trace-read")?.click()?;
        assert_eq!(
            page.find("#trace-verdict")?.text()?,
            "The cluster had no leader for 10.0 s, until 10:00:15.000."
        );
        page.wait_for_text("The leader is b2, since 10:00:15.0. The leader changed once.")?;
        page.wait_for_text("This result is less certain")?;
        let leaders = page.find(".trace-leaders")?.text()?;
        assert!(leaders.contains("10:00:05.0") && leaders.contains("no leader for 10.0 s"), "{leaders}");
        page.expect_accessible("a server log")
    });
}

#[test]
fn a_log_is_read_on_a_page_without_workers() {
    in_each_browser(|page| {
        page.before_documents("() => { window.Worker = undefined; }")?;
        page.open_as_is("preset=five&panels=0")?;
        page.open_tool("Open a Raft log")?;
        page.find("#trace-text")?.fill(LOG)?;
        page.find("#trace-read")?.click()?;
        assert_eq!(page.find("#trace-verdict")?.text()?, "n1 and n3 were both leader in term 2.");
        Ok(())
    });
}

/// The page is the one that `recraft open` writes.
#[test]
#[ignore = "soak"]
fn a_recording_opens_from_the_disk_with_its_late_message() {
    in_each_browser(|page| {
        let folder = bundle::folder().join(page.browser().to_string());
        fs::create_dir_all(&folder).or_fail("the folder cannot be made")?;
        let (lab, opened) = (folder.join("beside-recraft.html"), folder.join("opened.html"));
        fs::write(&lab, bundle::document(&recraft_e2e::tested_page())?)
            .or_fail("the lab cannot be written")?;
        let mut open = super::scorm::recraft()?;
        open.arg("open").arg(project::root().join("docs/sample-recording.jsonl"));
        process::run(open.arg("--page").arg(&lab).arg("-o").arg(&opened))?;
        page.go_to(&format!("file://{}", opened.display()))?;
        assert_eq!(
            page.find("#trace-verdict")?.text()?,
            "n2 had acknowledged entry 3, but now its log ends with entry 2."
        );
        assert!(page.find("#trace-current")?.text()?.contains("last_log_index: 2"));
        page.find(".trace-evidence li:nth-child(2) button")?.click()?;
        let shown = || page.find("#trace-current")?.text();
        page.wait_until("the late message", || Ok(shown()?.contains("n2 receives an older AppendEntries")))?;
        let outline = page.script::<String>("return document.getElementById('outline').textContent;")?;
        for part in
            ["last index 3, n2 cannot reach n1, n3", "c3 asks n1 to write 501 = 1003; c3 gets a confirmation"]
        {
            assert!(outline.contains(part), "{outline}");
        }
        page.expect_accessible("a recording")
    });
}
