//! A deck of the real reveal.js steps through its figures, without a script by the author.

use std::fs;
use std::path::PathBuf;

use recraft_e2e::{OrFail, Outcome, Page, Site, generators, in_each_browser, key};
use recraft_film::{Request, draw};
use xtask::project;

use super::host::{ask, frame, lab, open};
use super::manual::{blocks, recipe_details};

const QUESTION: &str = "recraft scenario 1\nnodes 3\nsay \"One.\"\nn1 times out\nuntil n1 leads\nsay \"Two.\"\n\
    ask \"Who leads?\" answer \"The first node.\"\nsay \"Last.\"";
const TWO_CAPTIONS: &str = "recraft scenario 1\nnodes 3\nsay \"One.\"\nsay \"Two.\"";

/// Starts each deck of the page. No script of the lab can find them, because there is no global `Reveal`.
/// A single deck keeps its size, because the browser's driver misses the buttons in a scaled frame.
const START: &str = "import Reveal from './reveal.mjs';
    const all = [...document.querySelectorAll('.reveal')];
    const options = all.length > 1 ? { embedded: true, keyboardCondition: 'focused' } : { minScale: 1, maxScale: 1 };
    const decks = all.map((element) => new Reveal(element, { transition: 'none', ...options }));
    await Promise.all(decks.map((deck) => deck.initialize()));";

fn figure(id: &str, code: &str) -> String {
    format!("<recraft-lab id={id} size=small><script type=text/recraft>{code}</script></recraft-lab>")
}

/// A deck with this slide between the slides `#before` and `#after`.
fn deck(slide: &str) -> String {
    format!(
        "<div class=reveal><div class=slides><section id=before>A</section>\
         <section id=slide>{slide}</section><section id=after>B</section></div></div>"
    )
}

fn folder_of(page: &Page, name: &str) -> Outcome<PathBuf> {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("deck-{name}-{}", page.browser()));
    project::copy(&generators::installed("bundlers").join("node_modules/reveal.js/dist"), &folder)?;
    Ok(folder)
}

/// Opens the decks. The script has the first one as `Reveal`.
fn show(page: &Page, folder: PathBuf, decks: &str, script: &str) -> Outcome {
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>Slides</title><link rel=icon href='data:,'>
         <link rel=stylesheet href=reveal.css><script defer src='{}recraft-lab.js'></script>{decks}
         <script type=module>{START}\n{{ const Reveal = decks[0];\n{script}\n}}\ndocument.body.id = 'begun';</script>",
        lab()?.url(),
    );
    fs::write(folder.join("index.html"), html).or_fail("the slides cannot be written")?;
    page.go_to(&Site::new(folder).start(0)?.url())?;
    page.find("#begun").map(drop)
}

/// Opens a deck, and goes to this slide.
fn present(page: &Page, name: &str, slide: &str) -> Outcome {
    show(page, folder_of(page, name)?, &deck(slide), "")?;
    press_for(page, key::PAGE_DOWN, "#slide.present")
}

fn press_for(page: &Page, key: &str, css: &str) -> Outcome {
    page.press(key)?;
    page.find(css).map(drop)
}

/// Waits until the lab shows this text on its card, and its slide is the present one.
fn expect_caption(page: &Page, lab: &str, text: &str) -> Outcome {
    page.within(&page.find(&format!("section.present > {lab} > iframe:not([inert])"))?, |page| {
        page.wait_until(text, || {
            page.script(&format!(
                "return document.querySelector('#lesson[data-moving=false] #lesson-says')?.textContent.includes('{text}') ?? false;"
            ))
        })
    })
}

fn click_in(page: &Page, lab: &str, css: &str) -> Outcome {
    page.within(&page.find(&format!("{lab} > iframe"))?, |page| page.find(css)?.click())?;
    page.wait_until("the deck has the keys", || {
        page.script("return document.activeElement === document.body;")
    })
}

#[test]
fn the_keys_of_a_deck_go_through_a_figure_and_back() {
    in_each_browser(|page| {
        present(page, "keys", &figure("a", QUESTION))?;
        expect_caption(page, "#a", "One.")?;
        let forward = [
            (key::PAGE_DOWN, "Two."),
            (key::SPACE, "Who leads?"),
            (key::RIGHT, "The first node."),
            ("n", "Last."),
        ];
        for (key, text) in forward {
            page.press(key)?;
            expect_caption(page, "#a", text)?;
        }
        press_for(page, key::PAGE_DOWN, "#after.present")?;
        for (key, text) in [(key::PAGE_UP, "Last."), (key::LEFT, "The first node."), ("p", "Who leads?")] {
            page.press(key)?;
            expect_caption(page, "#a", text)?;
        }

        // A black deck and the overview keep their keys.
        press_for(page, "b", ".reveal.paused")?;
        page.press(key::PAGE_DOWN)?;
        press_for(page, "b", ".reveal:not(.paused)")?;
        press_for(page, "o", ".reveal.overview")?;
        press_for(page, key::RIGHT, "#after.present")?;
        press_for(page, "o", ".reveal:not(.overview)")?;
        page.press(key::PAGE_UP)?;
        expect_caption(page, "#a", "Who leads?")?;

        click_in(page, "#a", "#lesson-back")?;
        expect_caption(page, "#a", "Two.")?;
        page.press(key::PAGE_UP)?;
        expect_caption(page, "#a", "One.")?;
        press_for(page, key::PAGE_UP, "#before.present")?;

        // Quick presses count, too.
        page.press(&key::PAGE_DOWN.repeat(4))?;
        expect_caption(page, "#a", "The first node.")
    });
}

#[test]
fn figures_and_fragments_of_a_vertical_slide_take_turns() {
    in_each_browser(|page| {
        let (a, b) = (figure("a", TWO_CAPTIONS), figure("b", TWO_CAPTIONS));
        let slides = format!(
            "<section><p class=fragment id=x>X</p>{a}<p class=fragment id=y>Y</p>{b}</section><section id=below>C</section>"
        );
        present(page, "turns", &slides)?;
        press_for(page, key::DOWN, "#x.visible")?;
        page.press(key::DOWN)?;
        expect_caption(page, "#a", "Two.")?;
        page.find("#y:not(.visible)")?;
        press_for(page, key::DOWN, "#y.visible")?;
        expect_caption(page, "#b", "One.")?;
        page.press(key::DOWN)?;
        expect_caption(page, "#b", "Two.")?;
        press_for(page, key::DOWN, "#below.present")?;
        page.press(&key::UP.repeat(2))?;
        expect_caption(page, "#b", "One.")?;
        press_for(page, key::UP, "#y:not(.visible)")?;
        expect_caption(page, "#a", "Two.")
    });
}

#[test]
fn a_deck_goes_through_a_film_and_on_in_the_program() {
    in_each_browser(|page| {
        let attributes =
            [("id", "a"), ("code", QUESTION)].map(|(name, value)| (name.to_owned(), value.to_owned()));
        let film = draw(&Request { attributes: attributes.into(), address: String::new() }, &[]);
        let folder = folder_of(page, "film")?;
        for (name, content) in &film.files {
            fs::write(folder.join(name), content).or_fail("the film cannot be written")?;
        }
        let expect_in_film = |text: &str| {
            let says = "document.querySelector('#a').shadowRoot.querySelector('.film:not(.moving) .says')";
            page.wait_until(text, || page.script(&format!("return {says}?.textContent === '{text}';")))
        };
        show(page, folder, &deck(&film.html), "")?;
        page.press(key::PAGE_DOWN)?;
        expect_in_film("One.")?;
        page.press(key::PAGE_DOWN)?;
        expect_in_film("Two.")?;
        assert!(page.all("iframe")?.is_empty(), "captions need no program");
        // The second press comes while the program loads for the question.
        page.press(&key::PAGE_DOWN.repeat(2))?;
        expect_caption(page, "#a", "The first node.")?;
        page.press(&key::PAGE_UP.repeat(3))?;
        expect_caption(page, "#a", "One.")?;
        press_for(page, key::PAGE_UP, "#before.present")
    });
}

#[test]
fn a_press_waits_for_a_figure_that_has_not_started() {
    in_each_browser(|page| {
        present(page, "waits", &figure("a", QUESTION).replace("size=small", "start=press"))?;
        page.press(key::PAGE_DOWN)?;
        expect_caption(page, "#a", "Two.")
    });
}

#[test]
fn a_figure_without_steps_lets_the_keys_through() {
    in_each_browser(|page| {
        let kept = figure("a", TWO_CAPTIONS).replace("size=small", "size=small keys=page");
        let broken = figure("b", "recraft scenario 1\nsay \"One.\"\nno such line");
        present(
            page,
            "through",
            &format!("{kept}{broken}<recraft-lab preset=three size=small></recraft-lab>"),
        )?;
        expect_caption(page, "#a", "One.")?;
        assert_eq!(ask(page, "#b", "state()")?["code"], "scenario");
        press_for(page, key::PAGE_DOWN, "#after.present")?;
        page.forget_reports()
    });
}

#[test]
fn a_click_in_a_figure_gives_the_keys_to_its_deck() {
    in_each_browser(|page| {
        let embedded =
            |id: &str| deck(&figure(id, QUESTION)).replace("class=reveal", "class=reveal style=height:300px");
        let decks = embedded("a") + &embedded("b");
        show(page, folder_of(page, "several")?, &decks, "decks.forEach((deck) => deck.slide(1));")?;
        for lab in ["#a", "#b"] {
            expect_caption(page, lab, "One.")?;
            page.find(lab)?.click()?;
            page.find(&format!(".reveal.focused {lab}"))?;
            page.press(key::PAGE_DOWN)?;
            expect_caption(page, lab, "Two.")?;
        }
        expect_caption(page, "#a", "Two.")
    });
}

#[test]
fn a_figure_that_a_script_controls_does_not_step_twice() {
    in_each_browser(|page| {
        let figure = figure("a", QUESTION);
        let fragments = blocks(recipe_details("reveal.js"), "html");
        let scripts = blocks(recipe_details("reveal.js"), "js");
        let slide = format!("{figure}{}", fragments[fragments.len() - 1]);
        let script = format!("const lab = document.querySelector('#a');\n{}", scripts[1]);
        show(page, folder_of(page, "recipe")?, &deck(&slide), &script)?;
        page.press(key::PAGE_DOWN)?;
        expect_caption(page, "#a", "One.")?;
        press_for(page, key::PAGE_DOWN, "[data-until].visible")?;
        expect_caption(page, "#a", "Two.")?;
        press_for(page, key::PAGE_DOWN, "#after.present")?;

        present(page, "scripted", &figure)?;
        expect_caption(page, "#a", "One.")?;
        ask(page, "#a", "pause()")?;
        press_for(page, key::PAGE_DOWN, "#after.present")
    });
}

/// Between them, these have guided moves, challenges, side roads, questions, and turns of a reader who is a node.
#[test]
#[ignore = "soak"]
fn each_position_is_the_same_on_the_way_forward_and_back() {
    const WALK: &str = "const lab = document.querySelector('recraft-lab');
        const go = (to) => lab.ask({ type: 'position', to });
        return (async () => {
            const { lastPosition } = await lab.state();
            const wrong = lastPosition > 3 ? [] : ['too few positions'];
            for (let to = 1; to <= lastPosition; to += 1) if ((await go(to)).position !== to) wrong.push(`forward to ${to}`);
            for (let to = lastPosition - 1; to >= 0; to -= 1) if ((await go(to)).position !== to) wrong.push(`back to ${to}`);
            return wrong;
        })();";
    in_each_browser(|page| {
        for run in ["scenario=chapter-1", "scenario=watch-a-split", "lesson=02-leader-election"] {
            open(page, "positions", &format!("<recraft-lab {run}></recraft-lab>"))?;
            frame(page, "recraft-lab")?;
            assert_eq!(page.script::<Vec<String>>(WALK)?, [""; 0], "{run}");
        }
        assert_eq!(ask(page, "recraft-lab", "ask({ type: 'position', to: 999 })")?["code"], "too-far");
        Ok(())
    });
}

#[test]
fn a_reload_in_the_middle_of_a_slide_does_not_skip_its_figure() {
    in_each_browser(|page| {
        let slide = format!(
            "<p class=fragment id=first>A</p>{}<p class=fragment id=later>B</p>",
            figure("lab", TWO_CAPTIONS)
        );
        show(page, folder_of(page, "reload")?, &deck(&slide), "")?;
        page.script::<()>(
            "history.replaceState(null, '', '#/1/0/1'); document.body.id = ''; location.reload();",
        )?;
        page.find("#begun #slide.present #first.visible")?;
        page.find("#lab .fragment:not(.visible)")?;
        page.find("#later:not(.visible)").map(drop)
    });
}
