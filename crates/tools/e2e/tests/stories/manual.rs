//! The examples of the manual work as they are printed.

use std::fs;
use std::path::PathBuf;

use recraft_e2e::{OrFail, Outcome, Page, Site, generators, in_each_browser};
use serde_json::json;
use xtask::bundle;
use xtask::project;

use super::host::{ask, frame, lab, open};

const EMBEDDING: &str = include_str!("../../../../../docs/embedding.md");
const FIGURES: &str = include_str!("../../../../embed/figure/README.md");
pub(super) const RECIPES: &str = include_str!("../../../../../docs/recipes.md");
pub(super) const FOR_AUTHORS: &str = include_str!("../../../../../docs/for-authors.md");
const PACKAGE: &str = include_str!("../../../../../npm/README.md");

/// What stands for the address of the lab.
pub(super) const LAB: &str = "https://lab.example/";

/// How the frame that shows the single file begins.
const FROM_THE_DISK: &str = "<iframe src=\"recraft-lab.html?embed=1";

/// The code blocks of a language.
pub(super) fn blocks<'a>(text: &'a str, language: &str) -> Vec<&'a str> {
    let fence = format!("\n```{language}\n");
    text.split(&fence).skip(1).filter_map(|rest| Some(rest.split_once("\n```")?.0)).collect()
}

/// The code blocks that a text shows with their fences, as an author writes them.
pub(super) fn blocks_with_fences(text: &str) -> Vec<&str> {
    text.split("\n````text\n").skip(1).filter_map(|rest| Some(rest.split_once("````")?.0)).collect()
}

/// The scenario that authors write in their tutorial.
pub(super) fn first_scenario() -> &'static str {
    blocks(FOR_AUTHORS, "recraft size=medium step=1")[0]
}

fn section(page: &'static str, heading: &str) -> &'static str {
    let (_, rest) = page.split_once(&format!("\n## {heading}\n")).expect("there is such a heading");
    rest.split("\n## ").next().unwrap_or(rest)
}

/// The part of the recipes below a heading.
pub(super) fn recipe(heading: &str) -> &'static str {
    section(RECIPES, heading)
}

/// What the README of the npm package adds to a recipe.
pub(super) fn recipe_details(heading: &str) -> &'static str {
    section(PACKAGE, heading)
}

/// Each figure of the page shows a cluster, and no error.
fn expect_runs(page: &Page) -> Outcome {
    for place in 1..=page.all("recraft-lab")?.len() {
        let lab = format!("recraft-lab:nth-of-type({place})");
        frame(page, &lab)?;
        let state = ask(page, &lab, "state()")?;
        assert!(state["nodes"].as_array().is_some_and(|nodes| nodes.len() >= 3), "{state}");
    }
    for frame in page.all("body > iframe")? {
        page.within(&frame, |page| page.wait_for_text("Two clusters merge by a two-phase commit"))?;
    }
    Ok(())
}

#[test]
fn share_has_the_block_of_the_tutorial() {
    in_each_browser(|page| {
        page.open_as_is("")?;
        for control in ["#examples-button", "#to-shelf-runbooks", "#figure-lose-a-zone"] {
            page.find(control)?.click()?;
            page.wait_for_rest()?;
        }
        assert_eq!(page.find("#code-block")?.value()?, blocks_with_fences(FOR_AUTHORS)[0]);
        Ok(())
    });
}

#[test]
fn one_file_and_one_line_make_a_figure_from_the_disk() {
    in_each_browser(|page| {
        let line = blocks(EMBEDDING, "html").into_iter().find(|html| html.starts_with(FROM_THE_DISK));
        let line = line.expect("the manual has such a frame");
        let folder = bundle::folder().join(page.browser().to_string());
        fs::create_dir_all(&folder).or_fail("the folder cannot be made")?;
        let lab = bundle::document(&recraft_e2e::tested_page())?;
        fs::write(folder.join("recraft-lab.html"), lab).or_fail("the lab cannot be written")?;
        let file = folder.join("figure.html");
        let body = format!("<!doctype html><html lang=en><meta charset=utf-8><title>One file</title>{line}");
        fs::write(&file, body).or_fail("the page cannot be written")?;
        page.go_to(&format!("file://{}", file.display()))?;
        expect_runs(page)
    });
}

#[test]
fn each_figure_of_the_manual_shows_its_run() {
    in_each_browser(|page| {
        let figures: Vec<&str> = [EMBEDDING, FIGURES, RECIPES, PACKAGE]
            .into_iter()
            .flat_map(|text| blocks(text, "html"))
            .filter(|html| !html.starts_with(FROM_THE_DISK))
            .filter(|html| html.contains("<recraft-lab") || html.contains("<iframe"))
            .collect();
        assert!(figures.len() >= 5, "{figures:?}");
        for (place, html) in figures.into_iter().enumerate() {
            open(page, &format!("manual-{place}"), &html.replace(LAB, "LAB/"))?;
            expect_runs(page)?;
        }
        Ok(())
    });
}

#[test]
fn the_script_of_the_manual_controls_a_lab() {
    in_each_browser(|page| {
        open(page, "manual-api", "<recraft-lab preset=three></recraft-lab>")?;
        frame(page, "recraft-lab")?;
        let script = blocks(EMBEDDING, "js")[0];
        let down: usize = page.script(&format!(
            "const console = {{ log() {{}} }};
             return (async () => {{ {script}\n return (await lab.state()).nodes.filter((node) => !node.up).length; }})();"
        ))?;
        assert_eq!(down, 1, "the script has crashed the leader");
        Ok(())
    });
}

/// Opens these slides with reveal.js, and with the first scripts of its recipe.
fn present(page: &Page, slides: &str, scripts: &[&str]) -> Outcome {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("slides-{}", scripts.len()));
    project::copy(&generators::installed("bundlers").join("node_modules/reveal.js/dist"), &folder)?;
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>Slides</title><link rel=icon href='data:,'>
         <link rel=stylesheet href=reveal.css><script src=reveal.js></script><script defer src='{}recraft-lab.js'></script>
         <div class=reveal><div class=slides>{slides}</div></div>
         <script type=module>await Reveal.initialize({{ transition: 'none' }});\n{}\ndocument.body.id = 'begun';</script>",
        lab()?.url(),
        scripts.join("\n")
    );
    fs::write(folder.join("index.html"), html).or_fail("the slides cannot be written")?;
    page.go_to(&Site::new(folder).start(0)?.url())?;
    page.find("#begun").map(drop)
}

#[test]
fn slides_and_a_lab_control_each_other() {
    const FIGURE: &str = "<recraft-lab preset=three seed=3></recraft-lab>";
    in_each_browser(|page| {
        let (html, scripts) =
            (blocks(recipe_details("reveal.js"), "html"), blocks(recipe_details("reveal.js"), "js"));
        let slides = format!("<section>A</section><section>{FIGURE}</section><section id=last>B</section>");
        present(page, &slides, &scripts[..1])?;
        page.script::<()>("Reveal.next();")?;
        page.find("#last.present")?;

        present(page, &format!("<section>{FIGURE}{}</section>", html[html.len() - 1]), &scripts)?;
        frame(page, "recraft-lab")?;
        for (step, has_leader) in [("next", true), ("prev", false)] {
            page.script::<()>(&format!("Reveal.{step}();"))?;
            page.wait_until("the moment of the step", || {
                let leader = &ask(page, "recraft-lab", "state()")?["clusters"][0]["leader"];
                Ok((*leader != json!(null)) == has_leader)
            })?;
        }
        Ok(())
    });
}

/// The sites in `sites/` are built and opened. So the recipes work if the sites have their lines.
#[test]
fn the_tested_sites_follow_the_recipes() {
    let sites = [
        ("VitePress", "js", "vitepress/.vitepress/config.mjs"),
        ("Docusaurus", "js", "docusaurus/docusaurus.config.js"),
        ("Astro", "js", "astro/astro.config.mjs"),
        ("Vite, webpack, Next.js", "js", "bundlers/main.js"),
        ("Vite, webpack, Next.js", "js", "next/app/page.tsx"),
        ("MkDocs", "yaml", "mkdocs/mkdocs.yml"),
    ];
    for (heading, language, file) in sites {
        let source = fs::read_to_string(generators::site(file)).expect("the site has this file");
        for line in blocks(recipe(heading), language)[0].lines() {
            // The site has more settings in its last brackets.
            let start = line.split(['"', ']']).next().filter(|_| line.starts_with("export")).unwrap_or(line);
            assert!(source.contains(start), "{file} lacks: {line}");
        }
    }
    let is_in_recipes = |line: &&str| RECIPES.contains(line.trim_end_matches([',', ';']));
    let rows = PACKAGE.lines().filter(|line| line.starts_with('|')).filter_map(|row| row.split('`').nth(1));
    for line in rows.filter(|code| code.contains("recraft")).filter_map(|code| code.split(';').next()) {
        assert!(line == "recraft" || is_in_recipes(&line), "the package and the recipes differ: {line}");
    }
}
