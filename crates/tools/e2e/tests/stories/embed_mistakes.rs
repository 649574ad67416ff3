//! What a page shows if its author has made a mistake: never another run than the one that was asked for.

use std::fs;
use std::path::PathBuf;

use recraft_e2e::{OrFail, Outcome, Page, in_each_browser};
use serde_json::json;

use super::host::{ask, frame, lab, open};

const OWN: &str = "<p id=own>The author's own words.</p>";

/// What the element with this name says in the place of its lab.
fn alert(page: &Page, lab: &str) -> Outcome<String> {
    page.wait_for("the message", || {
        let said: String = page.script(&format!(
            "return document.querySelector('{lab}').shadowRoot.querySelector('[role=alert]').textContent;"
        ))?;
        Ok((!said.is_empty()).then_some(said))
    })
}

/// What the element says below its lab.
fn warnings(page: &Page) -> Outcome<String> {
    page.script("return document.querySelector('#a').shadowRoot.querySelector('[role=status]').innerText;")
}

/// The element shows only what its author has put inside, and says why. The console has the same message.
fn expect_refused(page: &Page, why: &str) -> Outcome {
    let said = alert(page, "#a")?;
    assert!(said.contains(why), "{said}");
    assert!(page.find("#own")?.is_shown()?);
    for frame in page.all("#a > iframe")? {
        assert!(!frame.is_shown()?, "another run is shown");
    }
    assert!(page.trouble()?.iter().any(|report| report.text.contains(why)));
    page.forget_reports()
}

#[test]
fn an_element_without_a_run_shows_none() {
    in_each_browser(|page| {
        open(page, "misspelled", &format!("<recraft-lab id=a scenaro=merge>{OWN}</recraft-lab>"))?;
        expect_refused(page, "no attribute “scenaro”")?;
        assert_eq!(ask(page, "#a", "play()")?["code"], "field");
        // The page can still load a run.
        let state = ask(page, "#a", "load({ preset: 'three' })")?;
        assert_eq!(state["nodes"].as_array().map(Vec::len), Some(3), "{state}");
        page.wait_until("the lab", || page.find("#a > iframe")?.is_shown())
    });
}

#[test]
fn an_unknown_scenario_is_not_replaced_by_another_run() {
    in_each_browser(|page| {
        for (attribute, why) in [
            ("scenario=mrge", "not in the library. Did you mean “merge”?"),
            ("lesson=99-none", "99-none"),
            ("preset=nine", "preset=nine"),
        ] {
            open(page, "unknown", &format!("<recraft-lab id=a {attribute}>{OWN}</recraft-lab>"))?;
            expect_refused(page, why)?;
            assert_eq!(ask(page, "#a", "state()")?["code"], "unknown", "{attribute}");
        }
        Ok(())
    });
}

#[test]
fn a_wrong_option_or_time_is_said_below_a_figure_that_works() {
    in_each_browser(|page| {
        for (attributes, ms, said) in [
            ("at=1min width=700 theme=system", 60_000, ""),
            ("at=soon", 0, "at cannot be “soon”. Write a time such as 300ms, 1.5s or 1min."),
            ("sise=large", 0, "There is no option “sise”. Did you mean “size”?"),
            ("size=lagre", 0, "size cannot be “lagre”. Did you mean “large”?"),
            ("data-unknown=colour", 0, "There is no option “colour”. Remove it."),
        ] {
            let code = "recraft scenario 1\nnodes 3\nafter 1min";
            open(page, "options", &format!("<recraft-lab id=a {attributes} code='{code}'></recraft-lab>"))?;
            assert_eq!(ask(page, "#a", "state()")?["ms"], json!(ms), "{attributes}");
            assert_eq!(warnings(page)?.trim(), said);
            page.forget_reports()?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn a_blocked_frame_leaves_the_authors_content() {
    in_each_browser(|page| {
        let body = format!("<recraft-lab id=a preset=three src='http://127.0.0.1:9/'>{OWN}</recraft-lab>");
        open(page, "blocked", &body)?;
        assert!(page.find("#own")?.is_shown()?);
        expect_refused(page, "no answer from http://127.0.0.1:9/embed.html")
    });
}

#[test]
fn a_scenario_is_found_whenever_it_arrives() {
    in_each_browser(|page| {
        let scenario = "recraft scenario 1\nnodes 3\ncrash n2\n";
        // The script has no `defer`, so the browser knows the element before it has read the scenario.
        let body = format!(
            "<script src='LAB/recraft-lab.js'></script><recraft-lab id=a><script type='text/recraft'>{scenario}</script></recraft-lab>
             <div><recraft-lab id=b></recraft-lab></div><div><recraft-lab id=c></recraft-lab></div>"
        );
        open(page, "late", &body)?;
        page.script::<()>(
            "const scenario = document.querySelector('#a > script');
             document.querySelector('#b').append(scenario.cloneNode(true));
             document.querySelector('#c').after(scenario.cloneNode(true));",
        )?;
        for lab in ["#a", "#b", "#c"] {
            let state = page.wait_for("the scenario", || {
                let state = ask(page, lab, "state()")?;
                Ok(state["nodes"].is_array().then_some(state))
            })?;
            assert_eq!(state["nodes"].as_array().map(Vec::len), Some(3), "{lab}: {state}");
            assert_eq!(state["nodes"][1]["up"], json!(false), "{lab}: {state}");
        }
        Ok(())
    });
}

#[test]
fn a_scenario_that_a_markdown_tool_has_changed_is_explained() {
    in_each_browser(|page| {
        let changed = "recraft scenario 1\nnodes 3\n<p>crash n2\nsay &quot;It has crashed.&quot;</p>\n";
        open(
            page,
            "changed",
            &format!("<recraft-lab id=a>{OWN}<script type='text/recraft'>{changed}</script></recraft-lab>"),
        )?;
        expect_refused(page, "it contains “<p>”. Write an empty line")
    });
}

#[test]
fn an_unclosed_tag_does_not_swallow_the_page() {
    in_each_browser(|page| {
        open(
            page,
            "unclosed",
            "<recraft-lab id=a preset=three /><h2 id=next>The next part</h2><p>Text.</p>",
        )?;
        assert!(page.find("#next")?.is_shown()?);
        assert_eq!(ask(page, "#a", "state()")?["nodes"].as_array().map(Vec::len), Some(3));
        assert!(page.find("#next")?.is_shown()?);
        assert!(page.trouble()?.iter().all(|report| report.text.contains("</recraft-lab>")));
        page.forget_reports()
    });
}

#[test]
fn a_lab_keeps_its_moment_when_the_page_changes_around_it() {
    in_each_browser(|page| {
        open(page, "moved", "<recraft-lab id=a preset=three seed=3></recraft-lab><div id=place></div>")?;
        frame(page, "#a")?;
        ask(page, "#a", "seek(500)")?;
        page.script::<()>(
            "const lab = document.querySelector('#a');
             lab.querySelector('iframe').dataset.first = '';
             for (const [name, value] of [['preset', 'three'], ['size', 'medium'], ['play', 'false']]) lab.setAttribute(name, value);",
        )?;
        assert_eq!(ask(page, "#a", "state()")?["ms"], json!(500));
        assert_eq!(page.all("#a > iframe[data-first]")?.len(), 1, "the same values do not start it again");
        page.script::<()>("document.querySelector('#place').append(document.querySelector('#a'));")?;
        assert_eq!(ask(page, "#a", "state()")?["ms"], json!(500));
        Ok(())
    });
}

#[test]
fn an_invalid_origin_leaves_the_figure_usable() {
    in_each_browser(|page| {
        open(
            page,
            "origin",
            "<iframe src='LAB/embed.html?preset=three&allow-origin=host.example' width=700 height=500></iframe>",
        )?;
        let frame = page.find("iframe")?;
        page.within(&frame, |page| {
            page.find(".embed-poster, [data-ready]")?.click()?;
            page.find("[data-ready]").map(drop)
        })?;
        assert!(page.trouble()?.iter().all(|report| report.text.contains("allow-origin=host.example")));
        page.forget_reports()
    });
}

/// The event that scripts of the page get is also in the console.
#[test]
fn a_figure_that_does_not_go_as_written_says_so() {
    in_each_browser(|page| {
        for (name, wrong, why) in [
            ("expected", "expect n1 is down", "n1"),
            ("refused", "restart n1", "n1"),
            ("never", "until n1 is down within 1s", "n1"),
        ] {
            let scenario = format!("recraft scenario 1\nnodes 3\n{wrong}\nafter 1s\n");
            // The lab starts with the first request, so the page already listens to it.
            let body = format!(
                "<recraft-lab id=a start=press><script type='text/recraft'>{scenario}</script></recraft-lab>"
            );
            open(page, name, &body)?;
            page.script::<()>(
                "const lab = document.querySelector('#a'); lab.dataset.wrong = '';
                 lab.addEventListener('recraft-error', ({ detail }) => lab.dataset.wrong += detail.message);",
            )?;
            // The run is shown as it went.
            let state = ask(page, "#a", "state()")?;
            assert_eq!(state["nodes"].as_array().map(Vec::len), Some(3), "{name}: {state}");
            let said = page.wait_for("the event", || {
                let said: String = page.script("return document.querySelector('#a').dataset.wrong;")?;
                Ok((!said.is_empty()).then_some(said))
            })?;
            assert!(warnings(page)?.contains(&said), "{name}: {said}");
            assert!(said.contains("ine 3") && said.contains(why), "{name}: {said}");
            assert!(page.trouble()?.iter().any(|report| report.text.contains(&said)), "{name}: {said}");
            page.forget_reports()?;
        }
        Ok(())
    });
}

#[test]
fn a_page_from_the_disk_shows_its_figures_or_says_why_not() {
    in_each_browser(|page| {
        let lab = lab()?;
        let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("from-the-disk.html");
        let body = format!(
            "<!doctype html><html lang=en><meta charset=utf-8><title>Mine</title><script src='{}recraft-lab.js'></script>
             <recraft-lab id=a src='lab/'>{OWN}<script type='text/recraft'>recraft scenario 1\nnodes 3\n</script></recraft-lab>
             <recraft-lab id=b><script type='text/recraft'>recraft scenario 1\nnodes 3\ncrash n2\n</script></recraft-lab>",
            lab.url()
        );
        fs::write(&file, body).or_fail("the page cannot be written")?;
        page.go_to(&format!("file://{}", file.display()))?;
        assert_eq!(ask(page, "#b", "state()")?["nodes"][1]["up"], json!(false));
        assert_eq!(ask(page, "#a", "state()")?["code"], "frame");
        expect_refused(page, "The lab is a file on your disk")
    });
}

#[test]
fn an_element_that_a_listener_moves_during_a_warning_opens_one_frame() {
    in_each_browser(|page| {
        open(page, "moved-by-listener", "<div id=first></div><div id=second></div>")?;
        let frames: usize = page.script(
            "return customElements.whenDefined('recraft-lab').then(() => {
                const lab = document.createElement('recraft-lab');
                lab.id = 'a';
                lab.setAttribute('preset', 'three');
                lab.setAttribute('size', 'larg');
                lab.addEventListener('recraft-error', () => document.querySelector('#second').append(lab), { once: true });
                const changes = new MutationObserver(() => {});
                changes.observe(lab, { childList: true });
                document.querySelector('#first').append(lab);
                return changes.takeRecords().flatMap((change) => [...change.addedNodes]).length;
            });",
        )?;
        assert_eq!(frames, 1);
        frame(page, "#a")?;
        page.forget_reports()
    });
}

#[test]
fn a_file_that_arrives_late_does_not_replace_a_newer_run() {
    in_each_browser(|page| {
        open(page, "late-file", "<div id=place></div>")?;
        page.script::<()>(
            "const file = (nodes) => ({ ok: true, text: async () => `recraft scenario 1\\nnodes ${nodes}` });
            window.fetch = async (url) => {
                if (url.endsWith('fast.txt')) return file(3);
                return new Promise((resolve) => (window.deliver = () => resolve(file(5))));
            };
            const lab = document.createElement('recraft-lab');
            lab.id = 'a';
            lab.setAttribute('href', 'slow.txt');
            document.querySelector('#place').append(lab);",
        )?;
        page.wait_until("the request for the slow file", || page.script("return 'deliver' in window;"))?;
        page.script::<()>("document.querySelector('#a').setAttribute('href', 'fast.txt');")?;
        let nodes = || -> Outcome<_> { Ok(ask(page, "#a", "state()")?["nodes"].as_array().map(Vec::len)) };
        assert_eq!(nodes()?, Some(3));

        page.script::<()>("deliver();")?;
        page.within(&frame(page, "#a")?, Page::wait_for_rest)?;
        assert_eq!(nodes()?, Some(3));
        Ok(())
    });
}

#[test]
fn an_invalid_src_is_reported_and_can_be_corrected() {
    in_each_browser(|page| {
        open(
            page,
            "invalid-src",
            &format!("<recraft-lab id=a preset=three src='http://'>{OWN}</recraft-lab>"),
        )?;
        expect_refused(page, "“http://” is not a valid URL")?;
        assert_eq!(ask(page, "#a", "state()")?["code"], "frame");
        assert_eq!(ask(page, "#a", "ready")?["code"], "frame");
        page.script::<()>("document.querySelector('#a').removeAttribute('src');")?;
        assert_eq!(ask(page, "#a", "state()")?["nodes"].as_array().map(Vec::len), Some(3));
        Ok(())
    });
}

#[test]
fn ready_resolves_although_an_attribute_changes_while_the_page_waits() {
    in_each_browser(|page| {
        open(page, "changed-early", "<div id=first></div>")?;
        let nodes: usize = page.script(
            "return customElements.whenDefined('recraft-lab').then(async () => {
                const lab = document.createElement('recraft-lab');
                lab.setAttribute('preset', 'three');
                document.querySelector('#first').append(lab);
                const { ready } = lab;
                lab.setAttribute('preset', 'five');
                await ready;
                return (await lab.state()).nodes.length;
            });",
        )?;
        assert_eq!(nodes, 5);
        Ok(())
    });
}
