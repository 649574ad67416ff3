//! The page in other languages: Spanish, Chinese, and two artificial ones, which show texts that do not come from a
//! message file.

use std::path::PathBuf;
use std::sync::LazyLock;

use recraft_e2e::{
    Look, Outcome, Page, Size, in_each_browser, in_each_browser_on, key, page_in_test_languages,
};
use recraft_lesson::VIEWS;

/// Words that are the same in every language: names, keys, formats, and the words of the scenario language.
const SAME_EVERYWHERE: &[&str] = &[
    "ReCraft",
    "Lab",
    "Raft",
    "ReadIndex",
    "RequestVote",
    "AppendEntries",
    "InstallSnapshot",
    "NotifyCommit",
    "PullLog",
    "TimeoutNow",
    "Removed",
    "MergeRedirect",
    "QueryOutcome",
    "PullSnapshot",
    "HoldsEveryPart",
    "etcd",
    "TiKV",
    "Ctrl",
    "Shift",
    "Space",
    "Home",
    "End",
    "Enter",
    "Esc",
    "SVG",
    "PNG",
    "JSON",
    "HTML",
    "MP4",
    "joint",
    "new",
    "old",
    "abort",
    "AddAndResize",
    "RemoveAndResize",
    "ResizeQuorum",
    "put",
    "get",
    "append",
    "delete",
    "if",
    "is",
    "absent",
    "set",
    "apple",
    "banana",
    "red",
];

/// Finds all other words without accents that a user can read or a screen reader reads out.
const PLAIN_WORDS: &str = r#"
    const same = new Set(arguments[0]);
    const found = new Set();
    const look = (text, where) => {
        // What stands in back-ticks is of the scenario language, or has been typed.
        for (const [word] of (text ?? "").replace(/`[^`]*`/g, "").matchAll(/(?<![\w-])[A-Za-z]{3,}(?![\w-])/g)) if (!same.has(word)) found.add(`${word} (${where})`);
    };
    const skipped = "script, style, noscript, textarea, code, kbd, #language, #rule, [id^=offer-], input[type=text], input:not([type]), [readonly]";
    const walk = (element) => {
        if (element.matches(skipped)) return;
        for (const name of ["aria-label", "title", "placeholder", "aria-valuetext", "alt", "label"]) look(element.getAttribute(name), `${element.tagName} ${name}`);
        for (const child of element.childNodes) {
            if (child.nodeType === Node.TEXT_NODE) look(child.data, element.tagName.toLowerCase() + "." + element.className);
            if (child.nodeType === Node.ELEMENT_NODE) walk(child);
        }
    };
    walk(document.body);
    return [...found];
"#;

fn expect_no_plain_word(page: &Page, place: &str) -> Outcome {
    let script = format!(
        "const f = function() {{ {PLAIN_WORDS} }}; return f({});",
        serde_json::json!(SAME_EVERYWHERE)
    );
    let found: Vec<String> = page.script(&script)?;
    assert!(found.is_empty(), "{place}: these words do not come from a message file: {found:?}");
    Ok(())
}

/// Runs a test on the page with the two artificial languages.
fn in_test_languages(look: &Look, story: impl Fn(&Page) -> Outcome) {
    static FOLDER: LazyLock<PathBuf> =
        LazyLock::new(|| page_in_test_languages().expect("a copy of the page"));
    in_each_browser_on(&FOLDER, look, story);
}

/// Plays until the cluster has a leader, and pauses. Returns the leader.
fn play_until_leader(page: &Page) -> Outcome<String> {
    page.find("#play")?.click()?;
    let leader = page.leader("c1")?;
    page.find("#play")?.click()?;
    Ok(leader)
}

#[test]
fn all_texts_of_the_views_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        page.open("lang=en-XA&preset=five&seed=5&speed=1&load=2")?;
        expect_no_plain_word(page, "the page at the beginning")?;
        let leader = play_until_leader(page)?;
        for view in VIEWS.into_iter().filter(|view| *view != "lineage").chain(["flights", "environment"]) {
            page.show(view)?;
            expect_no_plain_word(page, view)?;
        }
        page.select(&leader)?;
        page.find("#whole-state")?.focus()?;
        page.press(key::ENTER)?;
        expect_no_plain_word(page, "a node")?;
        page.find("#crash")?.click()?;
        expect_no_plain_word(page, "a node that is down")?;
        page.select("c1")?;
        expect_no_plain_word(page, "a cluster")?;
        for editor in ["split", "members"] {
            page.find(&format!("#open-{editor}"))?.click()?;
            expect_no_plain_word(page, editor)?;
            page.select("n1")?;
            page.select("c1")?;
        }
        page.find("#help-button")?.click()?;
        expect_no_plain_word(page, "help")?;
        page.press(key::ESCAPE)?;
        for (button, sheet) in [
            ("examples-button", "Examples"),
            ("teach-button", "Teach"),
            ("share-button", "sharing"),
            ("lessons-button", "the lessons"),
        ] {
            page.find(&format!("#{button}"))?.click()?;
            page.find("[role=dialog] h2")?;
            if sheet == "the lessons" {
                page.wait_until("the lessons", || Ok(!page.all(".stop")?.is_empty()))?;
            }
            expect_no_plain_word(page, sheet)?;
            page.press(key::ESCAPE)?;
        }
        Ok(())
    });
}

/// Waits until an element has a text.
fn wait_for(page: &Page, css: &str) -> Outcome {
    page.wait_until(css, || {
        let shown = page.all(css)?;
        Ok(shown.first().is_some_and(|element| element.text().is_ok_and(|text| !text.is_empty())))
    })
}

/// Opens the scenario editor in the artificial language.
fn open_desk(page: &Page) -> Outcome {
    page.open("lang=en-XA&preset=three&seed=1")?;
    page.open_tool("Write a lesson")
}

#[test]
fn all_errors_in_scenarios_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        open_desk(page)?;
        wait_for(page, "#writing-verdict")?;
        expect_no_plain_word(page, "the desk")?;
        for line in [
            "crush n1",
            "crash",
            "say \"x",
            "at 1500min",
            "set loss 5",
            "n1 starts with log 2 1",
            "let nobody be n1",
            "reveal",
            "cluster c2 of n1",
            "set election timeout 0ms",
        ] {
            let place = page.find("#writing-verdict")?.text()?;
            page.find("#writing")?.fill(&format!("recraft scenario 1\nnodes 3\n{line}"))?;
            page.wait_until("another verdict", || Ok(page.find("#writing-verdict")?.text()? != place))?;
            expect_no_plain_word(page, line)?;
        }
        Ok(())
    });
}

#[test]
fn all_notices_about_failed_scenarios_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        open_desk(page)?;
        let mut said = String::new();
        for line in
            ["expect n1 leads", "expect everything is settled", "crash n9", "n1 times out\nlet n1 n2 talk"]
        {
            page.find("#writing")?.fill(&format!("recraft scenario 1\nnodes 3\n{line}\n"))?;
            page.wait_until("a text that can be played", || page.find("#writing-play")?.is_enabled())?;
            page.find("#writing-play")?.click()?;
            said = page.wait_for("a notice about this text", || {
                let notices = page.all(".notice p")?;
                let texts = notices.first().and_then(|notice| notice.text().ok());
                Ok(texts.filter(|text| !text.is_empty() && *text != said))
            })?;
            expect_no_plain_word(page, line)?;
            page.find("#lesson-edit")?.click()?;
            page.find("#writing")?;
        }
        Ok(())
    });
}

#[test]
fn all_errors_in_links_and_files_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        for query in ["lang=en-XA&story=zz", "lang=en-XA&lesson=99-zz", "lang=en-XA&preset=three#r=AAAAAAAA"]
        {
            page.open(query)?;
            wait_for(page, ".notice p")?;
            expect_no_plain_word(page, query)?;
        }
        let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("w1");
        // The page quotes the first line, so it must not contain a word.
        for text in ["{", "1 2 3", "recraft scenario 1\nnodes 3\ncrush n1"] {
            page.open("lang=en-XA&preset=three")?;
            std::fs::write(&file, text).expect("it can be written");
            page.find("#share-button")?.click()?;
            page.find("#open-file")?.choose_file(&file)?;
            wait_for(page, ".notice p, #trace-refused")?;
            expect_no_plain_word(page, text)?;
        }
        Ok(())
    });
}

#[test]
fn all_texts_about_settings_and_searches_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        page.open("lang=en-XA&preset=five&seed=3")?;
        page.show("extensions")?;
        expect_no_plain_word(page, "the protocol")?;
        page.press(key::ESCAPE)?;
        page.show("rules")?;
        page.find("#line-keep-vote")?.click()?;
        page.find("#find-broken")?;
        expect_no_plain_word(page, "what can be wrong")?;
        page.show("state")?;
        page.find("#preset")?.script::<()>(
            "element.selectedIndex = element.options.length - 1; element.dispatchEvent(new Event('change', { bubbles: true }));",
            &serde_json::Value::Null,
        )?;
        page.find("[role=dialog] #story-figure-8")?;
        expect_no_plain_word(page, "the stories")?;
        page.press(key::ESCAPE)?;
        page.show("explore")?;
        page.find("#search")?.click()?;
        page.find("#load-find")?;
        expect_no_plain_word(page, "what a search has found")?;
        page.show("legend")?;
        expect_no_plain_word(page, "the legend")
    });
}

#[test]
fn time_runs_to_the_right_in_right_to_left_languages() {
    for size in [Size::DESKTOP, Size::PHONE] {
        in_test_languages(&Look { size, ..Look::default() }, |page| {
            page.open("lang=ar-XB&preset=three&seed=5&speed=1")?;
            let direction: String =
                page.script("return document.documentElement.dir + ' ' + document.documentElement.lang;")?;
            assert_eq!(direction, "rtl ar-XB");
            let too_wide: bool = page.script("return document.documentElement.scrollWidth > innerWidth;")?;
            assert!(!too_wide, "the page can be scrolled sideways");
            play_until_leader(page)?;
            let of = |css: &str| page.find(css)?.place();
            let (start, play) = (of("#previous-step")?, of("#play")?);
            assert!(start[0] < play[0], "what moves time is ordered as time is");
            assert!(of(".brand")?[0] > of("#help-button")?[0], "the header begins at the right");
            let thumb: String =
                page.script("return getComputedStyle(document.querySelector('#lanes')).direction;")?;
            assert_eq!(thumb, "ltr");
            if size == Size::DESKTOP {
                assert!(of(".side")?[0] < of(".stage")?[0], "the inspector is at the left of the stage");
            }
            Ok(())
        });
    }
}

#[test]
fn a_button_that_copies_grows_with_its_words() {
    in_each_browser(|page| {
        page.open("lang=es&lesson=stop-a-cluster&ask=name")?;
        page.find("#header-hand-in")?.click()?;
        page.find("#hand-in-name")?.fill("Ada")?;
        let overflow: u32 = page
            .find("#copy-hand-in-code")?
            .script("return element.scrollWidth - element.clientWidth;", &serde_json::Value::Null)?;
        assert_eq!(overflow, 0);
        Ok(())
    });
}

#[test]
fn a_lesson_can_be_shown_in_spanish() {
    in_each_browser(|page| {
        page.open("lang=es&lesson=01-what-consensus-is-for")?;
        page.wait_for_text("Para qué sirve el consenso")?;
        let said = || page.find("#lesson-says .caption-text")?.text();
        let first = said()?;
        assert!(first.contains("nodo") || first.contains("servidor") || first.contains("clave"), "{first}");
        page.find("#lesson-next")?.click()?;
        let second =
            page.wait_for("the next caption", || said().map(|text| (text != first).then_some(text)))?;
        assert!(
            [" el ", " la ", " los ", " un ", " una ", " que "].iter().any(|word| second.contains(word)),
            "{second}"
        );
        let language: String = page.script("return document.documentElement.lang;")?;
        assert_eq!(language, "es");
        Ok(())
    });
}

#[test]
fn a_split_works_in_spanish_with_the_keyboard() {
    in_each_browser(|page| {
        page.open("lang=es&preset=five&seed=5&speed=5")?;
        play_until_leader(page)?;
        page.select("c1")?;
        let open = page.find("#open-split")?;
        assert_eq!(open.text()?, "Dividir…");
        open.focus()?;
        page.press(key::ENTER)?;
        let split = page.find("#split")?;
        assert_eq!(split.text()?, "Dividir c1 en 2 clústeres");
        split.focus()?;
        page.press(key::ENTER)?;
        page.find("#play")?.click()?;
        page.find("#outline section[data-cluster='c2']")?;
        page.find("#outline section[data-cluster='c3']")?;
        page.wait_for_event("entra en c2 en la época 1")
    });
}

#[test]
fn changing_the_language_keeps_the_run() {
    in_each_browser(|page| {
        page.open("preset=three&seed=5&speed=1&lang=en")?;
        let leader = play_until_leader(page)?;
        page.find("#help-button")?.click()?;
        page.find("#language")?.choose("Español")?;
        page.wait_for_text("Semilla")?;
        let kept = page.find("#outline section[data-cluster='c1']")?.attribute("data-leader")?;
        assert_eq!(kept, Some(leader), "it is the same moment of the same run");
        page.open("preset=three")?;
        page.wait_for_text("Semilla")?;
        page.find("#help-button")?.click()?;
        page.find("#language")?.choose("English")?;
        page.wait_for_text("Seed")
    });
}

/// Presses keys as an input method does. Returns whether the page has left all of them alone.
const COMPOSE: &str = "
    const press = (key, how) => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...how }));
    return ['ArrowDown', 'Enter', 'Escape'].every((key) => press(key, { isComposing: true }) && press(key, { keyCode: 229 }));";

#[test]
fn the_chinese_search_knows_english_names_and_leaves_an_input_method_alone() {
    in_each_browser(|page| {
        page.open("lang=ZH-hans-cn&preset=three&seed=5")?;
        page.script::<bool>(
            "return dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true }));",
        )?;
        page.find("#search-field")?.type_text("election timeout")?;
        page.wait_until("the setting is the first result", || {
            page.script(
                "return document.querySelector('#found-0')?.textContent.startsWith('选举超时') ?? false;",
            )
        })?;
        assert!(page.script::<bool>(COMPOSE)?);
        page.press(key::ENTER)?;
        page.find("#election").map(drop)
    });
}

/// Runs the page's script again for each list of a browser's languages, and returns what it chooses.
const CHOSEN: &str = "
    return (async () => {
        const chosen = [];
        for (const list of ['zh', 'zh-CN', 'zh-sg', 'zh-Hans-HK', 'zh-TW,zh', 'zh-TW,es', 'zh-HK', 'zh-Hant-CN']) {
            Object.defineProperty(navigator, 'languages', { value: list.split(','), configurable: true });
            chosen.push((await import(new URL(`words.js?${list}`, document.baseURI).href)).code());
        }
        return chosen;
    })();";

#[test]
fn only_codes_of_simplified_chinese_choose_it() {
    in_each_browser(|page| {
        page.open("preset=three")?;
        assert_eq!(page.script::<Vec<String>>(CHOSEN)?, ["zh", "zh", "zh", "zh", "zh", "es", "en", "en"]);
        Ok(())
    });
}

/// The parts of the header and of the playback controls that are outside the window.
const OUTSIDE_WINDOW: &str = "
    const all = [...document.querySelectorAll('.header > *, .header .seed > *, .controls > *, .tabs .tab[aria-selected=true]')];
    const shown = all.filter((one) => one.getClientRects().length > 0 && getComputedStyle(one).clipPath === 'none');
    return shown.filter((one) => one.getBoundingClientRect().right > innerWidth + 0.5).map((one) => one.id || one.className);";

#[test]
#[ignore = "soak"]
fn header_and_controls_fit_into_every_width_in_each_language() {
    in_each_browser(|page| {
        for lang in ["en", "es", "zh"] {
            for width in [360, 390, 480, 640, 700, 760, 820, 900, 1024, 1280] {
                page.resize(Size { name: "some width", width, height: 900 })?;
                page.open(&format!("lang={lang}&preset=hundred&seed=123456"))?;
                let beyond: Vec<String> = page.script(OUTSIDE_WINDOW)?;
                assert_eq!(beyond, [""; 0], "in {lang}, {width} pixels wide");
            }
        }
        Ok(())
    });
}

#[test]
fn all_first_and_embedded_texts_come_from_message_files() {
    in_test_languages(&Look::default(), |page| {
        page.open("")?;
        page.script::<()>("localStorage.clear();")?;
        page.open_as_is("lang=en-XA")?;
        expect_no_plain_word(page, "the first screen")?;
        page.find("#sandbox-button")?.click()?;
        page.find("#offer-fault")?;
        page.find("#play")?.click()?;
        expect_no_plain_word(page, "the Sandbox")?;
        page.show("state")?;
        expect_no_plain_word(page, "This run")?;
        page.press(key::ESCAPE)?;
        page.find("#teach-button")?.click()?;
        page.find("#teachers-link")?;
        expect_no_plain_word(page, "Teach")?;
        page.press(key::ESCAPE)?;
        page.go_to(&format!("{}embed.html?lang=en-XA&preset=three&seed=3", page.url()))?;
        page.find("#open-in-lab")?;
        expect_no_plain_word(page, "an embedded lab")?;
        page.find("#next")?.click()?;
        expect_no_plain_word(page, "an embedded lab where something has happened")
    });
}
