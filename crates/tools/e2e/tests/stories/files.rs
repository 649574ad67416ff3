//! Files that the page saves and opens: pictures, videos, runs and scenarios.

use std::path::PathBuf;

use recraft_e2e::{Outcome, Page, in_each_browser, key};

/// The log of a cluster with two leaders in the same term.
const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"leader","term":2}
{"t":5,"node":"n2","event":"state","role":"leader","term":2}"#;

/// Stores saved files in the page, so that the browser does not ask for a folder.
pub(crate) const KEEP_SAVED_FILES: &str = "
    window.saved = [];
    const address = URL.createObjectURL.bind(URL);
    let last = null;
    URL.createObjectURL = (blob) => { last = blob; return address(blob); };
    HTMLAnchorElement.prototype.click = function () { window.saved.push({ name: this.download, blob: last }); };
    return null;";

/// The name, the type, the first bytes and the text of the last saved file.
const LAST_SAVED_FILE: &str = "
    const { name, blob } = window.saved.at(-1);
    return blob.arrayBuffer().then((bytes) => [name, blob.type, [...new Uint8Array(bytes.slice(0, 24))], new TextDecoder().decode(bytes)]);";

pub(crate) struct Saved {
    pub(crate) name: String,
    kind: String,
    bytes: Vec<u8>,
    pub(crate) text: String,
}

fn now_us(page: &Page) -> Outcome<u64> {
    page.script("return Number(document.querySelector('#outline').dataset.nowUs);")
}

fn outline(page: &Page) -> Outcome<String> {
    page.script("return document.querySelector('#outline').textContent;")
}

/// Presses a button that saves a file, and waits for the file.
pub(crate) fn save(page: &Page, button: &str) -> Outcome<Saved> {
    let before: usize = page.script("return window.saved.length;")?;
    page.find(button)?.click()?;
    saved_after(page, before, button)
}

fn saved_after(page: &Page, before: usize, what: &str) -> Outcome<Saved> {
    page.wait_until(&format!("what {what} saves"), || {
        let now: usize = page.script("return window.saved.length;")?;
        Ok(now > before)
    })?;
    let (name, kind, bytes, text) = page.script(LAST_SAVED_FILE)?;
    Ok(Saved { name, kind, bytes, text })
}

/// Plays a run with a leader and a crash, and opens the sheet for sharing.
fn open_share_sheet(page: &Page) -> Outcome {
    page.open("preset=three&seed=4&speed=1")?;
    page.script::<()>(KEEP_SAVED_FILES)?;
    page.find("#begin")?.click()?;
    page.wait_until("some time to pass", || Ok(now_us(page)? > 600_000))?;
    page.press("2")?;
    page.press("c")?;
    page.open_share()?;
    page.find("#run-link").map(drop)
}

/// Creates a file with this text.
fn file(name: &str, text: &str) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("it can be written");
    path
}

fn choose_file(page: &Page, path: &std::path::Path) -> Outcome {
    page.open_share()?;
    page.find("#open-file")?.choose_file(path)
}

#[test]
fn the_stage_can_be_saved_as_svg_and_png() {
    in_each_browser(|page| {
        open_share_sheet(page)?;
        let svg = save(page, "#save-svg")?;
        assert_eq!(svg.kind, "image/svg+xml");
        assert!(svg.name.starts_with("recraft-three-4-") && svg.name.ends_with("ms.svg"), "{}", svg.name);
        assert!(
            svg.text.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\"")
                && svg.text.contains(">n2</text>")
        );
        page.find("#picture-scale")?.choose("2 ×")?;
        let png = save(page, "#save-png")?;
        assert!(png.name.ends_with("ms.png") && png.kind == "image/png", "{}", png.name);
        assert_eq!(png.bytes[..8], [0x89, b'P', b'N', b'G', 0x0d, 0x0a, 0x1a, 0x0a]);
        let number = |at: usize| {
            u32::from_be_bytes([png.bytes[at], png.bytes[at + 1], png.bytes[at + 2], png.bytes[at + 3]])
        };
        let stage: [u32; 2] = page.script(
            "const c = document.querySelector('#stage canvas'); return [c.clientWidth, c.clientHeight];",
        )?;
        assert_eq!([number(16), number(20)], stage.map(|length| 2 * length), "twice as large as the stage");

        page.find("#picture-theme")?.choose("Dark")?;
        let dark = save(page, "#save-svg")?;
        assert_ne!(dark.text, svg.text);
        Ok(())
    });
}

#[test]
fn saving_a_film_does_not_change_the_run() {
    in_each_browser(|page| {
        open_share_sheet(page)?;
        let (now, words) = (now_us(page)?, outline(page)?);
        page.find("#record-span")?.choose("200 ms")?;
        let film = save(page, "#record-film")?;
        assert!(film.text.starts_with("<svg ") && film.text.contains("prefers-reduced-motion"));
        // Each mark is written once, with its movement.
        assert!(
            film.text.contains("<animateTransform ") && film.text.len() < 150_000,
            "{} bytes",
            film.text.len()
        );
        page.wait_until("the moment before", || Ok(now_us(page)? == now && outline(page)? == words))
    });
}

#[test]
fn a_video_is_saved_if_the_browser_can_record_it() {
    in_each_browser(|page| {
        open_share_sheet(page)?;
        let now = now_us(page)?;
        page.find("#record-span")?.choose("1.00 s")?;
        let before: usize = page.script("return window.saved.length;")?;
        page.find("#record-video")?.click()?;
        if page.find("#share-said")?.text()?.contains("cannot record") {
            return Ok(());
        }
        let video = saved_after(page, before, "the recording")?;
        if page.script("return MediaRecorder.isTypeSupported('video/mp4;codecs=avc1');")? {
            assert!(
                video.name.ends_with(".mp4") && video.kind == "video/mp4",
                "{} {}",
                video.name,
                video.kind
            );
            assert_eq!(&video.bytes[4..8], b"ftyp", "it is an MP4 file");
        } else {
            assert!(
                video.name.ends_with(".webm") && video.kind == "video/webm",
                "{} {}",
                video.name,
                video.kind
            );
            assert_eq!(video.bytes[..4], [0x1a, 0x45, 0xdf, 0xa3], "it is a Matroska file");
        }
        page.wait_until("the moment before", || Ok(now_us(page)? == now))?;

        // This recording would take 100 seconds.
        page.open("preset=three&seed=4&speed=1/10")?;
        page.script::<()>(KEEP_SAVED_FILES)?;
        page.open_share()?;
        page.find("#record-span")?.choose("10.00 s")?;
        page.find("#record-video")?.click()?;
        page.find("#record-progress")?;
        page.find("#stop-recording")?.click()?;
        page.find("#record-video")?;
        page.wait_until("the moment before", || Ok(now_us(page)? == 0))?;
        assert_eq!(page.script::<usize>("return window.saved.length;")?, 0, "what was stopped is not saved");
        Ok(())
    });
}

#[test]
fn a_run_is_saved_as_a_scenario_and_opened_again() {
    in_each_browser(|page| {
        open_share_sheet(page)?;
        let scenario = save(page, "#save-scenario")?;
        assert!(scenario.name.ends_with(".scenario") && scenario.text.starts_with("recraft scenario 1"));
        assert!(scenario.text.contains("crash n2"), "{}", scenario.text);

        page.open("preset=five&seed=1")?;
        choose_file(page, &file(&format!("run-{}.scenario", page.browser()), &scenario.text))?;
        page.wait_until("the run of three nodes", || Ok(page.all("#outline-n5")?.is_empty()))?;
        page.find("#outline-n3")?;
        assert_eq!(now_us(page)?, 0, "it starts at its beginning");
        assert!(page.all("#share-said")?.is_empty(), "the sheet is closed");
        Ok(())
    });
}

#[test]
fn a_saved_scenario_names_its_edition_even_if_its_author_has_not() {
    in_each_browser(|page| {
        page.open("preset=five&seed=1")?;
        page.script::<()>(KEEP_SAVED_FILES)?;
        let own = "recraft scenario 1\nnodes 3\nsay \"Mine.\"\n";
        choose_file(page, &file(&format!("own-{}.scenario", page.browser()), own))?;
        page.wait_for_text("Mine.")?;
        page.open_share()?;
        let line = format!("\nedition {}\n", recraft_protocol::edition::Edition::LATEST);
        assert_eq!(save(page, "#save-scenario")?.text, own.replacen('\n', &line, 1));
        Ok(())
    });
}

#[test]
fn a_dropped_file_is_opened_or_its_error_is_shown() {
    in_each_browser(|page| {
        page.open("preset=five&seed=1")?;
        let drop = |name: &str, text: &str| -> Outcome {
            let (name, text) = (serde_json::json!(name), serde_json::json!(text));
            page.script(&format!(
                "const data = new DataTransfer();
                 data.items.add(new File([{text}], {name}));
                 window.dispatchEvent(new DragEvent('drop', {{ dataTransfer: data, bubbles: true, cancelable: true }}));
                 return null;"
            ))
        };
        let words = outline(page)?;
        let notice = |says: &str| {
            page.wait_until(&format!("the notice: {says}"), || {
                let notices = page.all("#notice")?;
                let Some(notice) = notices.first() else { return Ok(false) };
                Ok(notice.text()?.contains(says))
            })
        };
        drop("a.scenario", "recraft scenario 1\nnodes 3\ncrush n1\n")?;
        notice("“a.scenario” cannot be opened. Line 3, column 1:")?;
        drop("<img src=x onerror=alert(1)>.scenario", "{")?;
        notice("“<img src=x onerror=alert(1)>.scenario” cannot be opened.")?;
        drop("large.scenario", &" ".repeat(1_000_001))?;
        notice("“large.scenario” is too large")?;
        assert_eq!(outline(page)?, words, "nothing has changed");

        // Any other file is opened as the log of a cluster.
        drop("node.log", "meow")?;
        assert!(page.find("#trace-refused")?.text()?.contains("No known format fits"));
        drop("node.jsonl", LOG)?;
        assert_eq!(page.find("#trace-verdict")?.text()?, "n1 and n2 were both leader in term 2.");

        page.press(key::ESCAPE)?;
        drop("good.scenario", "recraft scenario 1\ntitle \"<b>Seven</b>\"\nnodes 7\nseed 2\nafter 1s\n")?;
        page.find("#outline-n7")?;
        let title: String = page.script(
            "const menu = document.querySelector('#preset'); return menu.options[menu.selectedIndex].text;",
        )?;
        assert_eq!(title, "<b>Seven</b>");
        Ok(())
    });
}

#[test]
fn a_long_scenario_says_that_it_is_playing_and_a_run_file_says_what_opens_it() {
    in_each_browser(|page| {
        page.open("preset=three&seed=4")?;
        let drop_file = |text: &str| {
            page.script::<()>(&format!(
                "const dataTransfer = new DataTransfer();
                 dataTransfer.items.add(new File([{text:?}], 'file'));
                 dispatchEvent(new DragEvent('drop', {{ dataTransfer }}));"
            ))
        };
        drop_file("recraft scenario 1\nnodes 3\nload 30 clients, pausing 1ms\nafter 1400min\n")?;
        page.wait_for_text("Playing the scenario…")?;
        page.find("#notice button")?.click()?;
        drop_file("{ \"format\": \"recraft-run-file\", \"version\": 1 }")?;
        page.wait_for_text("`recraft link FILE` makes a link")?;
        // The worker is free again.
        drop_file("recraft scenario 1\ntitle \"A short one\"\nnodes 3\nsay \"It has opened.\"\n")?;
        page.wait_for_text("It has opened.")
    });
}

#[test]
fn a_task_has_a_link_for_students_but_no_qr_code_on_the_own_computer() {
    in_each_browser(|page| {
        page.open("lesson=stop-a-cluster&ask=mail&seed=3")?;
        page.find("#task")?;
        page.open_share()?;
        assert!(page.find("#students-link")?.value()?.ends_with("?lesson=stop-a-cluster&ask=mail"));
        page.find("#copy-students-link.primary")?;
        assert!(page.all("#show-qr, #share-code")?.is_empty());
        Ok(())
    });
}
