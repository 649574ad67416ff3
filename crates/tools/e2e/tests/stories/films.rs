//! Figures with a film: the reader steps through them without the program, and the lab takes over when a reader or a script needs it.

use std::fs;
use std::path::PathBuf;
use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use recraft_e2e::{
    Look, OrFail, Outcome, Page, Running, Site, Size, in_each_browser, in_each_browser_as, key, tested_page,
};
use recraft_film::{Figure, Request, answer, draw, english_library};
use recraft_protocol::edition::Edition;
use recraft_scenario::{parse, play};
use serde_json::{Value, json};

use super::host::{ask, frame, lab, open};

const CRASH: &str = "recraft scenario 1\nnodes 3\nnames n1 \"db\"\nn1 times out\nuntil everything is settled\n\
    say \"n1 is the **primary**.\"\nyour move \"Now stop n1.\"\ncrash n1\nuntil c1 has a leader\nsay \"Another node leads.\"";

const MERGE: &str = "recraft scenario 1\ncluster c1 of n1 n2 with keys up to m\ncluster c2 of n3 n4 with keys from m\n\
                     until everything is settled\nsay \"Two clusters.\"\nmerge c1 with c2\nuntil c3 has a leader\nsay \"One cluster.\"";

const QUESTION: &str =
    "recraft scenario 1\nnodes 3\nsay \"Three nodes.\"\nask \"Who leads?\" answer \"No node yet.\"";

fn figure(code: &str) -> Figure {
    figure_with([("id", "a"), ("code", code)])
}

fn figure_with(attributes: [(&str, &str); 2]) -> Figure {
    let attributes = attributes.map(|(name, value)| (name.to_owned(), value.to_owned()));
    draw(&Request { attributes: attributes.into(), address: String::new() }, &[])
}

/// A page with a figure. Its origin is not that of the lab, and its policy is as strict as a film allows.
struct Host {
    name: &'static str,
    figure: Figure,
    /// It runs before the script of the lab.
    script: &'static str,
    lab: Running,
}

impl Host {
    fn of(name: &'static str, code: &str) -> Outcome<Self> {
        Ok(Self { name, figure: figure(code), script: "", lab: lab()? })
    }

    fn open(&self, page: &Page) -> Outcome {
        let folder =
            PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("{}-{}", self.name, page.browser()));
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).or_fail("the host's folder cannot be made")?;
        let lab = self.lab.url();
        let html = format!(
            "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'><title>Host</title>\
             <link rel=icon href='data:,'><script defer src=host.js></script><script defer src='{lab}recraft-lab.js'></script>\
             <body style='margin:0'>{}<p>After</p>",
            self.figure.html
        );
        let files = self.figure.files.iter().map(|(name, content)| (name.as_str(), content.as_str()));
        for (name, content) in files.chain([("index.html", html.as_str()), ("host.js", self.script)]) {
            fs::write(folder.join(name), content).or_fail("the host cannot be written")?;
        }
        let policy = format!(
            "Content-Security-Policy: default-src 'none'; script-src 'self' {lab}; style-src-attr 'unsafe-inline'; img-src data:; \
             connect-src 'self'; frame-src {lab}; require-trusted-types-for 'script'"
        );
        page.go_to(&Site { headers: vec![policy], ..Site::new(folder) }.start(0)?.url())
    }
}

/// Waits until a condition holds. It has the element as `lab`, and finds the parts of the film with `part`.
fn wait(page: &Page, condition: &str) -> Outcome {
    page.wait_until(condition, || {
        page.script(&format!(
            "const lab = document.querySelector('recraft-lab');
             const part = (css) => lab?.shadowRoot?.querySelector(css);
             return Boolean({condition});"
        ))
    })
}

fn wait_for_caption(page: &Page, text: &str) -> Outcome {
    wait(page, &format!("part('.film:not(.moving) .says')?.textContent === '{text}'"))
}

/// Opens a page with the film that `film --step 1` draws.
pub(super) fn open_at_first_caption(page: &Page, name: &'static str, code: &str) -> Outcome {
    let figure = figure_with([("step", "1"), ("code", code)]);
    Host { name, figure, script: "", lab: lab()? }.open(page)?;
    wait(page, "part('.film:not(.moving) .says')")
}

fn wait_for_lab(page: &Page) -> Outcome {
    wait(page, "!part('.film') && lab.querySelector('iframe:not([inert])')")
}

/// Clicks a part of the film with the mouse.
fn press(page: &Page, css: &str) -> Outcome {
    let [x, y]: [f64; 2] = page.script(&format!(
        "const lab = document.querySelector('recraft-lab');
         const {{ x, y, width, height }} = lab.shadowRoot.querySelector('{css}').getBoundingClientRect();
         return [x + width / 2, y + height / 2];"
    ))?;
    page.click_at(x, y)
}

/// Waits until the browser reports this text. Then it forgets all reports, so that the test can pass.
fn expect_report(page: &Page, text: &str) -> Outcome {
    page.wait_until(text, || Ok(page.trouble()?.iter().any(|report| report.to_string().contains(text))))?;
    page.forget_reports()
}

#[test]
fn a_reader_goes_through_a_film_without_the_program() {
    in_each_browser(|page| {
        Host::of("film", CRASH)?.open(page)?;
        wait_for_caption(page, "db is the primary.")?;
        wait(page, "lab.offsetHeight === 535 && part('ul').textContent.includes('db, leader')")?;
        press(page, ".next")?;
        wait_for_caption(page, "Now stop db.")?;
        wait(page, "part('.target').ariaLabel === 'Crash db' && part('.next').textContent === 'Show me'")?;
        // A press beside the target is a miss, and no wish for the program.
        page.click_at(20.0, 40.0)?;
        press(page, ".target")?;
        // This word is hidden at the beginning and at the end of the reel, so it proves that the browser plays it.
        wait(
            page,
            "[...part('.view').querySelectorAll('text')].some((it) => it.textContent === 'candidate' && it.getBoundingClientRect().width > 0)",
        )?;
        wait_for_caption(page, "Another node leads.")?;
        wait(
            page,
            "part('.view').textContent.includes('down') && !part('.view').textContent.includes('candidate')",
        )?;
        wait(page, "lab.shadowRoot.activeElement === part('.next') || !lab.shadowRoot.activeElement")?;
        press(page, ".back")?;
        wait_for_caption(page, "Now stop db.")?;
        page.script::<()>("document.querySelector('#a').shadowRoot.querySelector('.next').focus();")?;
        page.press(key::ENTER)?;
        page.press("n")?;
        wait_for_caption(page, "Another node leads.")?;
        page.script::<()>("document.body.style.setProperty('color', 'white');")?;
        wait(page, "getComputedStyle(part('.stage')).backgroundColor === 'rgb(13, 16, 23)'")?;
        assert!(page.all("iframe")?.is_empty());
        Ok(())
    });
}

#[test]
fn a_figure_counts_its_steps_keeps_names_whole_and_its_hint_covers_nothing() {
    const ZONES: &str = "recraft scenario 1\nnodes 3\nnames n1 \"infra-0\"\nregion zone-a n1 | zone-b n2 | zone-c n3\n\
        say \"The first of these three nodes is n1.\"\ncrash n1\nsay \"It is down.\"";
    in_each_browser(|page| {
        Host::of("count", ZONES)?.open(page)?;
        wait(page, "part('.count')?.textContent === '1 of 2'")?;
        // The line ends at each place of the name in turn.
        let pieces: u32 = page.script(
            "const name = document.querySelector('#a').shadowRoot.querySelector('.shown .named');
             const pieces = Array.from({ length: 300 }, (_, more) => {
                 name.parentElement.style.width = `${100 + more}px`;
                 return name.getClientRects().length;
             });
             return Math.max(...pieces);",
        )?;
        assert_eq!(pieces, 1);
        press(page, ".next")?;
        wait(page, "part('.count').textContent === '2 of 2'")?;
        page.script::<()>(
            "const root = document.querySelector('#a').shadowRoot;
             const box = (element) => element.getBoundingClientRect();
             const names = [...root.querySelectorAll('.view text')].filter((text) => /^zone-/.test(text.textContent));
             window.words = [...names, root.querySelector('.shown .says')].map(box);",
        )?;
        press(page, ".change")?;
        wait(page, "part('.hint .status')?.textContent.startsWith('Press a node')")?;
        let is_free: Vec<bool> = page.script(
            "const hint = document.querySelector('#a').shadowRoot.querySelector('.status').getBoundingClientRect();
             return words.map(({ top, bottom }) => bottom <= hint.top || top >= hint.bottom);",
        )?;
        assert_eq!(is_free, [true; 4]);
        page.within(&frame(page, "#a")?, |lab| lab.wait_for_text("2 of 2"))
    });
}

#[test]
fn a_film_keeps_the_focus_when_its_width_changes() {
    in_each_browser(|page| {
        Host::of("focus", CRASH)?.open(page)?;
        wait_for_caption(page, "db is the primary.")?;
        press(page, ".next")?;
        wait_for_caption(page, "Now stop db.")?;
        for (button, width, picture) in [(".back", 390, 388), (".target", 690, 686), (".next", 390, 388)] {
            page.script::<()>(&format!(
                "document.querySelector('#a').shadowRoot.querySelector('{button}').focus();
                 document.body.style.width = '{width}px';"
            ))?;
            wait(page, &format!("part('.film svg')?.getAttribute('width') === '{picture}'"))?;
            wait(page, &format!("lab.shadowRoot.activeElement === part('{button}')"))?;
        }
        Ok(())
    });
}

#[test]
fn a_film_of_de5d3cd2_plays_its_move_and_leaves_its_challenge_to_the_lab() {
    let files = [
        ("6814474b6c618f44.svg", include_str!("film-de5d3cd2/films/6814474b6c618f44.svg")),
        ("6814474b6c618f44.narrow.svg", include_str!("film-de5d3cd2/films/6814474b6c618f44.narrow.svg")),
    ];
    play_earlier_film("film-de5d3cd2", include_str!("film-de5d3cd2/element.html"), files);
}

#[test]
fn a_film_of_789764ca_plays_its_move_and_leaves_its_challenge_to_the_lab() {
    let files = [
        ("c0ac15d366428b64.svg", include_str!("film-789764ca/films/c0ac15d366428b64.svg")),
        ("c0ac15d366428b64.narrow.svg", include_str!("film-789764ca/films/c0ac15d366428b64.narrow.svg")),
    ];
    play_earlier_film("film-789764ca", include_str!("film-789764ca/element.html"), files);
}

fn play_earlier_film(name: &'static str, element: &str, files: [(&str, &str); 2]) {
    in_each_browser(|page| {
        let mut host = Host::of(name, CRASH)?;
        host.figure.html = element.replace("films/", "");
        host.figure.files = files.map(|(name, content)| (name.to_owned(), content.to_owned())).into();
        host.open(page)?;
        wait_for_caption(page, "Three crashes")?;
        press(page, ".next")?;
        wait_for_caption(page, "n1 leads. Crash it!")?;
        assert!(page.all("iframe")?.is_empty());
        press(page, ".target")?;
        wait_for_lab(page)?;
        page.within(&frame(page, "recraft-lab")?, |page| page.wait_for_text("How few crashes stop them?"))
    });
}

/// The film of a merge, as if it had ended with this state hash in a version that recorded no edition.
fn earlier_film_of_a_merge(name: &'static str, hash: &str) -> Outcome<Host> {
    let mut host = Host::of(name, MERGE)?;
    let edition = format!("\"edition\":{},", Edition::LATEST);
    for file in host.figure.files.values_mut() {
        *file = file.replace("&quot;", "\"");
        assert!(file.contains(&edition) && file.contains(&hash_of_merge(Edition::LATEST)));
        *file = file.replace(&edition, "").replace(&hash_of_merge(Edition::LATEST), hash);
    }
    Ok(host)
}

fn hash_of_merge(edition: Edition) -> String {
    format!("{:016x}", play(&parse(MERGE).unwrap().in_edition(edition)).world.state_hash())
}

#[test]
fn the_lab_continues_a_film_in_its_edition_or_else_starts_again() {
    let earlier = hash_of_merge(Edition::FLOW_CONTROL);
    assert_ne!(earlier, hash_of_merge(Edition::LATEST));
    in_each_browser(|page| {
        let hand_over = |hash: &str, caption: &str| {
            earlier_film_of_a_merge("film-of-a-merge", hash)?.open(page)?;
            wait_for_caption(page, "Two clusters.")?;
            press(page, ".next")?;
            wait_for_caption(page, "One cluster.")?;
            let state = ask(page, "#a", "state()")?;
            wait_for_lab(page)?;
            page.within(&frame(page, "#a")?, |page| page.wait_for_text(caption))?;
            Outcome::Ok(state["hash"].clone())
        };
        assert_eq!(hand_over(&earlier, "One cluster.")?, json!(earlier));
        hand_over("0000000000000000", "Two clusters.")?;
        expect_report(page, "another version")
    });
}

/// The share of an element's pixels that differ by more than 32 of 255 in two pictures of the window.
pub(super) fn share_of_difference(page: &Page, css: &str, pictures: [&[u8]; 2]) -> Outcome<f64> {
    page.script(&format!(
        "const {{ x, y, width, height }} = document.querySelector('{css}').getBoundingClientRect();
         const pixels = async (picture) => {{
             const image = new Image();
             image.src = 'data:image/png;base64,' + picture;
             await image.decode();
             const context = Object.assign(document.createElement('canvas'), {{ width, height }}).getContext('2d');
             context.drawImage(image, -x, -y, innerWidth, image.height * innerWidth / image.width);
             return context.getImageData(0, 0, width, height).data;
         }};
         return Promise.all({}.map(pixels)).then(([one, other]) => {{
             let differ = 0;
             for (let at = 0; at < one.length; at += 4) differ += [0, 1, 2].some((it) => Math.abs(one[at + it] - other[at + it]) > 32);
             return differ / (one.length / 4);
         }});",
        json!(pictures.map(|picture| STANDARD.encode(picture)))
    ))
}

#[test]
fn the_lab_takes_over_at_the_same_caption_with_the_same_picture() {
    let hash = format!("{:016x}", play(&parse(CRASH).unwrap()).world.state_hash());
    in_each_browser(|page| {
        let host = Host::of("taking-over", CRASH)?;
        for width in [390, 690, 762] {
            host.open(page)?;
            page.script::<()>(&format!("document.body.style.width = '{width}px';"))?;
            let picture = if width < 600 { 388 } else { 686 };
            wait(page, &format!("part('.film svg')?.getAttribute('width') === '{picture}'"))?;
            for _ in 0..3 {
                page.script::<()>("document.querySelector('#a').shadowRoot.querySelector('.next').click();")?;
            }
            wait_for_caption(page, "Another node leads.")?;
            page.wait_for_rest()?;
            let film = page.picture()?;
            assert_eq!(ask(page, "#a", "state()")?["hash"], json!(hash));
            wait_for_lab(page)?;
            page.within(&frame(page, "#a")?, |page| {
                page.wait_for_text("Another node leads.")?;
                page.wait_for_rest()
            })?;
            page.wait_for_rest()?;
            let share = share_of_difference(page, "#a", [&film, &page.picture()?])?;
            eprintln!("{} at {width} px: {:.1} % of the pixels differ", page.browser(), 100.0 * share);
            assert!(share < 0.05, "{width} px: {share}");
            wait(page, "lab.offsetHeight === 535")?;
        }
        Ok(())
    });
}

#[test]
fn a_reader_who_wants_to_change_the_run_can_crash_a_node() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        Host::of("changing", CRASH)?.open(page)?;
        wait_for_caption(page, "db is the primary.")?;
        let [x, y]: [f64; 2] = page.script(
            "const texts = [...document.querySelector('#a').shadowRoot.querySelectorAll('text')];
             const { x, y, width } = texts.find((it) => it.textContent === 'n2').getBoundingClientRect();
             return [x + width / 2, y + 8];",
        )?;
        press(page, ".change")?;
        wait_for_lab(page)?;
        wait(page, "part('.hint')?.textContent.startsWith('Press a node')")?;
        page.click_at(x, y)?;
        page.within(&frame(page, "#a")?, |page| page.find("#tool-crash")?.click())?;
        page.wait_until("n2 to be down", || Ok(ask(page, "#a", "state()")?["nodes"][1]["up"] == false))?;
        assert_eq!(ask(page, "#a", "step(9)")?["code"], "too-far");
        // A number leads back to the script.
        let state = ask(page, "#a", "step(3)")?;
        assert_eq!((&state["nodes"][0]["up"], &state["nodes"][1]["up"]), (&json!(false), &json!(true)));
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn a_question_loads_the_program_and_the_film_stays_usable_if_that_fails() {
    in_each_browser(|page| {
        let site = Site { headers: vec!["Cache-Control: no-store".into()], ..Site::new(tested_page()) };
        let is_down = site.down.clone();
        Host { lab: site.start(0)?, ..Host::of("question", QUESTION)? }.open(page)?;
        wait_for_caption(page, "Three nodes.")?;
        is_down.store(true, Ordering::Relaxed);
        press(page, ".next")?;
        wait_for_caption(page, "Who leads?")?;
        wait(page, "part('.status').textContent.includes('is loading')")?;
        press(page, ".back")?;
        wait_for_caption(page, "Three nodes.")?;
        wait(page, "part('.status').textContent.includes('did not load')")?;
        expect_report(page, "There is no answer")?;
        is_down.store(false, Ordering::Relaxed);
        press(page, ".next")?;
        wait_for_lab(page)?;
        page.within(&frame(page, "#a")?, |page| page.wait_for_text("See the answer"))
    });
}

#[test]
fn a_site_without_a_simulator_offers_none_and_says_where_one_is_needed() {
    const FILMS_ONLY: &str = "globalThis[Symbol.for('recraft-lab simulator')] = false;";
    in_each_browser(|page| {
        Host { script: FILMS_ONLY, ..Host::of("films-only", QUESTION)? }.open(page)?;
        wait_for_caption(page, "Three nodes.")?;
        press(page, ".stage")?;
        assert_eq!(ask(page, "#a", "state()")?["code"], "frame");
        wait(page, "!part('.change') && !part('.status').textContent")?;
        press(page, ".next")?;
        wait(page, "part('.status').textContent.includes('needs the simulator')")?;
        wait(page, "part('.next').offsetWidth === 0")?;
        page.script::<()>(
            "document.body.lang = 'es'; document.querySelector('#a').removeAttribute('film');",
        )?;
        wait(page, "part('.problem').textContent.includes('necesita el simulador')")?;
        assert!(page.all("iframe")?.is_empty());
        expect_report(page, "has only films")
    });
}

#[test]
fn a_program_that_stalls_loads_again_at_the_next_press() {
    const STALLS_ONCE: &str = "if (!sessionStorage.stalled) WebAssembly.compileStreaming = () => {
        sessionStorage.stalled = 1;
        parent.postMessage('stalled', '*');
        return new Promise(() => {});
    };";
    // The first timer of a minute runs out as soon as the program has stalled.
    const HURRIES: &str = "const usual = setTimeout;
        window.setTimeout = (then, ms) => {
            if (ms === 60000) window.minute ??= then;
            return usual(then, ms);
        };
        addEventListener('message', ({ data }) => data === 'stalled' && minute());";
    in_each_browser(|page| {
        let site = Site { first_script: Some(STALLS_ONCE), ..Site::new(tested_page()) };
        Host { lab: site.start(0)?, script: HURRIES, ..Host::of("stalled", CRASH)? }.open(page)?;
        wait_for_caption(page, "db is the primary.")?;
        press(page, ".change")?;
        wait(page, "part('.status').textContent.includes('did not load')")?;
        press(page, ".change")?;
        wait_for_lab(page)
    });
}

#[test]
fn a_page_that_waits_for_the_lab_gets_it_without_a_press() {
    const EARLY: &str = "const lab = document.querySelector('#a');
        lab.addEventListener('recraft-ready', async () => (lab.dataset.heard = (lab.dataset.heard ?? '') + (await lab.step('caption')).nodes.length));";
    const LISTENS: &str = "customElements.whenDefined('recraft-lab').then(() => { const lab = document.querySelector('#a');
        lab.addEventListener('recraft-ready', () => (lab.dataset.heard = (lab.dataset.heard ?? '') + 3)); });";
    const AWAITS: &str = "customElements.whenDefined('recraft-lab').then(async () => { const lab = document.querySelector('#a');
        await lab.ready; lab.dataset.heard = 3; });";
    const ASKS: &str = "customElements.whenDefined('recraft-lab').then(async () => { const lab = document.querySelector('#a');
        lab.dataset.heard = (await lab.state()).nodes.length; });";
    in_each_browser(|page| {
        for script in [EARLY, LISTENS, AWAITS, ASKS] {
            Host { script, ..Host::of("waiting", CRASH)? }.open(page)?;
            wait(page, "lab.dataset.heard")?;
            wait_for_lab(page)?;
            ask(page, "#a", "events('milestones')")?;
            assert_eq!(ask(page, "#a", "command('crash n3')")?["nodes"][2]["up"], false, "{script}");
            assert_eq!(
                ask(page, "#a", "load({ preset: 'five', seed: 1 })")?["nodes"].as_array().map(Vec::len),
                Some(5)
            );
            wait(page, "lab.dataset.heard === '3'")?;
        }
        Ok(())
    });
}

#[test]
fn a_figure_keeps_its_height_while_the_page_is_read() {
    in_each_browser(|page| {
        let mut host = Host {
            script: "document.body.dataset.height = document.querySelector('#a').offsetHeight;",
            ..Host::of("early", CRASH)?
        };
        // MkDocs loads the script of the lab without `defer`.
        host.figure.html += &format!("<script src='{}recraft-lab.js'></script>", host.lab.url());
        host.open(page)?;
        wait(page, "document.body.dataset.height === '535' && part('.film')")
    });
}

#[test]
fn a_lab_that_takes_over_in_a_hidden_figure_has_its_stage() {
    in_each_browser(|page| {
        Host::of("hidden", CRASH)?.open(page)?;
        wait_for_caption(page, "db is the primary.")?;
        page.script::<()>("document.querySelector('#a').hidden = true;")?;
        wait(page, "lab.offsetHeight === 0")?;
        ask(page, "#a", "pause()")?;
        page.script::<()>("document.querySelector('#a').hidden = false;")?;
        page.within(&frame(page, "#a")?, |page| {
            page.wait_until("the stage", || Ok(page.find(".stage-area")?.place()?[3] > 300.0))
        })
    });
}

#[test]
fn a_press_that_leads_into_a_side_road_is_not_lost_while_the_program_loads() {
    let attributes = [("id", "a"), ("scenario", "watch-a-split"), ("step", "1")]
        .map(|(name, value)| (name.to_owned(), value.to_owned()));
    let figure = draw(&Request { attributes: attributes.into(), address: String::new() }, &english_library());
    in_each_browser(|page| {
        Host { figure: figure.clone(), ..Host::of("side-road", CRASH)? }.open(page)?;
        wait(page, "part('.next')?.textContent === 'Add clients' && !lab.querySelector('iframe')")?;
        press(page, ".next")?;
        wait_for_lab(page)?;
        page.within(&frame(page, "#a")?, |page| {
            page.wait_until("the side road", || Ok(!page.all("#lesson[data-beats='3']")?.is_empty()))
        })
    });
}

#[test]
#[ignore = "soak"]
fn a_film_that_is_missing_outdated_or_changed_is_not_shown() {
    let changed = |from: &str, to: &str| {
        let mut figure = figure(CRASH);
        for file in figure.files.values_mut() {
            assert!(file.contains(from), "the film has no {from}");
            *file = file.replacen(from, to, 1);
        }
        figure
    };
    let mut missing = figure(CRASH);
    missing.files.clear();
    let mut outdated = figure(CRASH);
    outdated.html = outdated.html.replace("nodes 3", "nodes 5");
    let cases = [
        (missing, "answers with 404"),
        (outdated, "another scenario"),
        (changed("<circle ", "<script>alert(1)</script><circle "), "contains <script>"),
        (changed("<circle ", "<circle onclick=\"alert(1)\" "), "the attribute onclick"),
        (changed("attributeName=\"display\"", "attributeName=\"href\""), "the attribute href"),
    ];
    in_each_browser(|page| {
        for (figure, why) in &cases {
            Host { figure: figure.clone(), ..Host::of("no-film", CRASH)? }.open(page)?;
            page.within(&frame(page, "#a")?, |page| page.wait_for_text("is the primary."))?;
            expect_report(page, why)?;
        }
        Ok(())
    });
}

#[test]
fn the_buttons_beside_the_captions_of_an_author_have_the_language_of_the_page() {
    in_each_browser(|page| {
        let own =
            "<recraft-lab id=a code='recraft scenario 1\nnodes 3\nsay \"Uno.\"\nsay \"Dos.\"'></recraft-lab>";
        open(
            page,
            "language",
            &format!("<div lang=es-MX>{own}<recraft-lab id=b scenario=merge></recraft-lab></div>"),
        )?;
        page.within(&frame(page, "#a")?, |page| page.wait_for_text("Siguiente"))?;
        // The library is translated, so it follows the reader.
        page.within(&frame(page, "#b")?, |page| page.wait_for_text("Next"))
    });
}

#[test]
fn webassembly_draws_the_same_films_as_native_code() {
    in_each_browser(|page| {
        page.open("preset=three")?;
        for name in ["split-vote", "chapter-1", "watch-a-split"] {
            let request = json!({ "attributes": { "scenario": name }, "address": "" }).to_string();
            let drawn: Value = page.script(&format!(
                "return (async () => {{
                    const program = await import(new URL('many_runs.js', location.href));
                    await program.default();
                    const {{ table, scenarios }} = window.recraftWords;
                    program.speak(table);
                    return JSON.parse(program.figure({}, scenarios)).html;
                }})();",
                json!(request)
            ))?;
            let native: Value = serde_json::from_str(&answer(&request, &english_library())).unwrap();
            // The element has the hash of both files.
            assert!(drawn == native["html"] && drawn.to_string().contains("film="), "{name}");
        }
        Ok(())
    });
}
