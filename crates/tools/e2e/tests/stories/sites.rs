//! The lab in real sites, which are built with their own tools. Each site in `sites/` follows `docs/recipes.md`.
//!
//! Vite and webpack are tested with the other stories. The tests of site generators are ignored, because their tools are
//! large: `cargo xtask test sites` installs them and runs these tests before each release.

use std::env;
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use recraft_e2e::{OrFail, Outcome, Page, Running, Site, generators, in_each_browser, tested_page};
use serde_json::{Value, json};
use xtask::options::{Package, Packages};
use xtask::package::{folder as packages, package};
use xtask::process::{cargo_natively, command, run_aside};
use xtask::{page::Form, project};

use super::host::{ask, frame, lab, open};
use super::manual::{FOR_AUTHORS, LAB, blocks, blocks_with_fences, first_scenario, recipe};

/// Copies the sources of a site into an empty folder beside the installed generator, where Node looks for it. The
/// tests run in several browsers at the same time, and each needs its own copy.
pub(super) fn sources(generator: &str, name: &str) -> Outcome<PathBuf> {
    let browsers = env::var("RECRAFT_BROWSERS").unwrap_or_default();
    let folder = generators::installed(generator).join(format!("site-{name}-{browsers}"));
    let _ = fs::remove_dir_all(&folder);
    project::copy(&generators::site(generator), &folder)?;
    Ok(folder)
}

/// The sources of a site, with the lab in one of their folders.
pub(super) fn with_copied_lab(generator: &str, name: &str, place: &str) -> Outcome<PathBuf> {
    let folder = sources(generator, name)?;
    install(&folder)?;
    run_aside(&mut npx(&folder, &format!("npx ./recraft-lab.tgz copy {place} --figures")))?;
    Ok(folder)
}

/// A command of the manual, in a folder where the package is installed.
pub(super) fn npx(folder: &Path, line: &str) -> Command {
    let (_, words) = line.split_once(" ./recraft-lab.tgz ").expect("it is a command of the package");
    let mut node = command("node");
    node.arg("node_modules/recraft-lab/bin/recraft-lab.js").args(words.split(' ')).current_dir(folder);
    node
}

/// A program that pip has installed.
pub(super) fn from_pip(generator: &str, program: &str) -> Command {
    command(
        generators::installed(generator).join(if cfg!(windows) { "Scripts" } else { "bin" }).join(program),
    )
}

pub(super) fn write(folder: &Path, files: &[(&str, &str)]) -> Outcome {
    files.iter().try_for_each(|(name, text)| {
        let file = folder.join(name);
        fs::create_dir_all(file.parent().unwrap_or(folder))
            .and_then(|()| fs::write(&file, text))
            .or_fail("the site cannot be written")
    })
}

fn mkdocs() -> Outcome<Running> {
    let folder = with_copied_lab("mkdocs", "mkdocs", "docs/lab")?;
    // The site contains its own address, so the server is there before the site.
    let site = folder.join("site");
    write(&site, &[("index.html", "")])?;
    let running = Site::new(site).start(0)?;
    let mut mkdocs = from_pip("mkdocs", "mkdocs");
    mkdocs.env("SITE_URL", running.url()).args(["build", "--quiet", "--config-file"]);
    run_aside(mkdocs.arg(folder.join("mkdocs.yml")))?;
    Ok(running)
}

/// Builds an unchanged copy of a site. See [`built_in`].
fn built((generator, name): (&str, &str), tool: (&str, &[&str]), output: &str) -> Outcome<Running> {
    built_in(&sources(generator, name)?, generator, tool, output)
}

/// A page with a task, for [`expect_no_solution`].
pub(super) const TASK: &str = "# A task\n\n```recraft\nrecraft scenario 1\nnodes 3\nsay \"Look.\"\ntask \"Stop n1\"\n\
                               goal n1 is down\nsolution\ncrash n1 # SECRET-STEP\n```\n";

/// The built site has the task, but none of its pages and scripts has the solution.
pub(super) fn expect_no_solution(site: &Path) -> Outcome {
    let mut has_task = false;
    for file in project::files(site)? {
        let Ok(text) = fs::read_to_string(&file) else { continue };
        has_task |= text.contains("goal n1 is down");
        assert!(!text.contains("SECRET-STEP"), "{}", file.display());
    }
    assert!(has_task);
    Ok(())
}

pub(super) const ASTRO: (&str, &[&str]) = ("astro/bin/astro.mjs", &["build"]);
pub(super) const DOCUSAURUS: (&str, &[&str]) =
    ("@docusaurus/core/bin/docusaurus.mjs", &["build", "--no-minify"]);

/// Builds a site with a tool from npm, after the package of the lab was installed there. `program` is a file in
/// `node_modules`, and `output` the folder with the built site.
pub(super) fn built_in(
    folder: &Path,
    generator: &str,
    (program, arguments): (&str, &[&str]),
    output: &str,
) -> Outcome<Running> {
    install(folder)?;
    // Astro looks there for the packages that it must compile.
    fs::copy(generators::site(generator).join("package.json"), folder.join("package.json"))
        .or_fail("the site cannot be written")?;
    let program = generators::installed(generator).join("node_modules").join(program);
    let mut node = command("node");
    node.env("ASTRO_TELEMETRY_DISABLED", "1").env("NEXT_TELEMETRY_DISABLED", "1");
    run_aside(node.arg(program).args(arguments).current_dir(folder))?;
    Site::new(folder.join(output)).start(0)
}

/// Packs the lab, and installs the package as an author does. The generator itself is in the folder above.
pub(super) fn install(folder: &Path) -> Outcome {
    // A test must not read the package while another one writes it.
    static PACKED: OnceLock<Outcome> = OnceLock::new();
    let quick = tested_page() == Form::Quick.folder();
    PACKED.get_or_init(|| package(&Packages { packages: vec![Package::Npm], quick, tag: None })).clone()?;
    fs::write(folder.join("package.json"), r#"{ "private": true }"#).or_fail("the site cannot be written")?;
    let _ = fs::remove_file(folder.join("package-lock.json"));
    let mut npm = command("npm");
    npm.args(["install", "--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error"]);
    run_aside(npm.arg(packages().join("recraft-lab.tgz")).current_dir(folder))
}

/// The first page has a library scenario. Goes on to the next one, which has a scenario of the author with two captions.
pub(super) fn open_own_figure(page: &Page, site: &Running) -> Outcome {
    page.go_to(&site.url())?;
    page.within(&frame(page, "#first")?, |page| page.wait_for_text("There is no leader yet."))?;
    next_page(page)?;
    page.wait_until("the next page", || Ok(!page.all("recraft-lab[size=medium]")?.is_empty()))
}

/// The captions of the author's scenario in the sites.
pub(super) const CAPTIONS: [&str; 2] = ["Three nodes have started.", "n2 has crashed."];

/// A script that gives a part of the film in a figure, if it is there.
pub(super) fn in_film(lab: &str, part: &str) -> String {
    format!("document.querySelector('{lab}')?.shadowRoot?.querySelector('.film {part}')")
}

pub(super) fn wait_for_caption(page: &Page, lab: &str, caption: &str) -> Outcome {
    let script = format!("return {}?.textContent ?? '';", in_film(lab, ".says"));
    page.wait_until(caption, || Ok(page.script::<String>(&script)?.contains(caption)))
}

/// A figure is a film that steps through these captions without the lab. After a press, the lab goes on at the last one.
pub(super) fn expect_film(page: &Page, lab: &str, captions: &[&str]) -> Outcome {
    page.script::<()>(&format!("document.querySelector('{lab}').scrollIntoView({{ block: 'center' }});"))?;
    for (place, caption) in captions.iter().enumerate() {
        if place > 0 {
            page.script::<()>(&format!("{}.click();", in_film(lab, ".next")))?;
        }
        wait_for_caption(page, lab, caption)?;
    }
    assert!(page.all(&format!("{lab} > iframe"))?.is_empty(), "the lab loads before a press");
    page.script::<()>(&format!("{}.click();", in_film(lab, ".change")))?;
    page.within(&frame(page, lab)?, |page| page.wait_for_text(captions[captions.len() - 1]))
}

/// A scenario of the author begins at its first caption, goes on to the second one, and follows the colours of the page.
fn expect_own(page: &Page, lab: &str) -> Outcome {
    page.within(&frame(page, lab)?, |page| {
        page.wait_for_text("Three nodes have started.")?;
        page.find("#lesson-next")?.click()?;
        page.wait_for_text("n2 has crashed.")
    })?;
    page.script::<()>("document.body.style.setProperty('color', 'white', 'important');")?;
    page.within(&frame(page, lab)?, |page| page.find("[data-theme=dark]").map(drop))
}

/// Waits until the lab shows the author's own run: three nodes, of which this one has crashed.
fn wait_for_crash(page: &Page, lab: &str, node: usize) -> Outcome {
    page.wait_until("the author's own run", || {
        let state = ask(page, lab, "state()")?;
        let down: Vec<&Value> = state["nodes"].as_array().into_iter().flatten().map(|it| &it["up"]).collect();
        let expected: Vec<Value> = (0..3).map(|other| json!(other != node)).collect();
        Ok(down.into_iter().eq(&expected))
    })
}

pub(super) fn next_page(page: &Page) -> Outcome {
    page.script::<()>(
        "[...document.querySelectorAll('a')].find((link) => link.textContent === 'Next page').click();",
    )
}

/// A page with a library scenario, an own one and a log.
fn expect_bundled(site: &Running, page: &Page) -> Outcome {
    page.go_to(&site.url())?;
    page.within(&frame(page, "#first")?, |page| page.wait_for_text("There is no leader yet."))?;
    expect_own(page, "#own")?;
    frame(page, "#log")?;
    let state = ask(page, "#log", "until('n1 leads')")?;
    assert_eq!(state["line"], json!(4), "{state}");
    Ok(())
}

/// The arrow of the first figure opens the whole lab, with the captions of its scenario.
fn expect_whole_lab(page: &Page) -> Outcome {
    page.within(&frame(page, "#first")?, |page| {
        page.script::<()>("const { open } = window; window.open = (...all) => (window.whole = open(...all));")?;
        page.find("#open-in-lab")?.click()?;
        page.wait_until("the whole lab", || {
            let script = "return window.whole?.document.querySelector('.app:not(.embedded) .says')?.textContent ?? '';";
            Ok(page.script::<String>(script)?.contains("There is no leader yet."))
        })?;
        page.script("window.whole.close();")
    })
}

#[test]
fn the_commands_of_the_npm_package_work() -> Outcome {
    let folder = sources("bundlers", "commands")?;
    install(&folder)?;
    run_aside(command("node").arg("--test").arg(generators::site("package.test.mjs")).current_dir(&folder))
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_steps_for_authors_give_two_films() {
    const ICON: &str = "---\nhead: [[link, { rel: icon, href: 'data:,' }]]\n---\n\n";
    in_each_browser(|page| {
        let folder = sources("vitepress", "authors")?;
        let figures = blocks_with_fences(FOR_AUTHORS);
        write(
            &folder,
            &[
                (".vitepress/config.mjs", blocks(FOR_AUTHORS, "js")[0]),
                ("index.md", &format!("{ICON}{}", figures[0])),
                ("own.md", &format!("{ICON}{}", figures[1])),
            ],
        )?;
        let vitepress = ("vitepress/bin/vitepress.js", &["build"][..]);
        let site = built_in(&folder, "vitepress", vitepress, ".vitepress/dist")?;
        page.go_to(&site.url())?;
        expect_film(page, "recraft-lab", &["No zone has a majority", "Two servers are down"])?;
        page.go_to(&format!("{}own.html", site.url()))?;
        expect_film(page, "recraft-lab", &["It takes all writes.", "is down.", "have elected a new primary."])
    });
}

#[test]
fn the_recipe_for_plain_html_gives_a_film() {
    in_each_browser(|page| {
        let folder = sources("bundlers", "plain-html")?;
        install(&folder)?;
        let (copy, film) =
            blocks(recipe("Plain HTML"), "sh")[0].split_once('\n').expect("there are two commands");
        run_aside(&mut npx(&folder, copy))?;
        write(&folder, &[("crash.scenario", first_scenario())])?;
        let film = film.strip_suffix(" > element.txt").expect("the element goes into a file");
        let printed = npx(&folder, film).output().or_fail("Node does not start")?;
        assert!(printed.status.success(), "{}", String::from_utf8_lossy(&printed.stderr));
        let figure = format!("<link rel=icon href='data:,'>{}", String::from_utf8_lossy(&printed.stdout));
        let html =
            blocks(recipe("Plain HTML"), "html")[0].replace("<!-- Paste the element here. -->", &figure);
        write(&folder, &[("index.html", &html)])?;
        let site = Site::new(folder).start(0)?;
        page.go_to(&site.url())?;
        expect_film(page, "recraft-lab", &["It takes all writes.", "is down.", "have elected a new primary."])
    });
}

#[test]
fn the_npm_package_works_with_vite() {
    in_each_browser(|page| {
        let vite = ("vite/bin/vite.js", &["build", "--logLevel=error"][..]);
        expect_bundled(&built(("bundlers", "vite"), vite, "dist")?, page)
    });
}

#[test]
#[ignore = "soak"]
fn the_npm_package_works_with_webpack() {
    in_each_browser(|page| {
        // The new script replaces its source, so the same page loads it.
        let options = ["--mode=production", "--entry=./main.js", "--output-path=.", "--no-stats"];
        expect_bundled(&built(("bundlers", "webpack"), ("webpack-cli/bin/cli.js", &options), ".")?, page)?;
        expect_whole_lab(page)
    });
}

/// The size of the page and of all files that it has loaded, after gzip.
pub(super) const LOADED: &str = "
    const files = [location.href, ...performance.getEntriesByType('resource').map((entry) => entry.name)];
    const weigh = async (file) => (await new Response((await fetch(file)).body.pipeThrough(new CompressionStream('gzip'))).blob()).size;
    return Promise.all(files.filter((file) => file.startsWith('http')).map(weigh)).then((sizes) => sizes.reduce((sum, size) => sum + size));";

#[test]
#[ignore = "soak"]
fn three_figures_of_the_npm_package_are_light_and_do_not_jump() {
    const HEIGHT: &str = "return document.querySelector('recraft-lab').offsetHeight;";
    in_each_browser(|page| {
        let options = ["--mode=production", "--entry=./three.js", "--output-path=.", "--no-stats"];
        let site = built(("bundlers", "three"), ("webpack-cli/bin/cli.js", &options), ".")?;
        page.go_to(&format!("{}three.html", site.url()))?;
        // Only the release page has pictures.
        if tested_page() != Form::Quick.folder() {
            page.wait_until("the first pictures", || {
                let script = "return [...document.querySelectorAll('recraft-lab')].every((lab) => lab.shadowRoot?.querySelector('img')?.complete);";
                page.script::<bool>(script)
            })?;
        }
        let (bytes, height): (u32, u32) = (page.script(LOADED)?, page.script(HEIGHT)?);
        assert!(bytes <= 80_000 && page.all("iframe")?.is_empty(), "{bytes}");
        let first = frame(page, "recraft-lab[scenario=election]")?;
        page.within(&first, |page| page.wait_for_text("There is no leader yet."))?;
        assert_eq!(page.script::<u32>(HEIGHT)?, height);
        Ok(())
    });
}

/// The server of `npx serve` and `docusaurus serve`. It ends with its input.
const CLEAN_URLS: &str = "
    const server = require('node:http').createServer((request, response) => require('serve-handler')(request, response, { public: process.argv[1] }));
    server.listen(0, '127.0.0.1', () => console.log(server.address().port));
    process.stdin.on('end', () => process.exit()).resume();";

#[test]
fn options_survive_a_host_that_shortens_addresses() {
    in_each_browser(|page| {
        let mut node = command("node");
        node.args(["-e", CLEAN_URLS]).arg(tested_page()).current_dir(generators::installed("bundlers"));
        let mut server =
            node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().or_fail("Node does not start")?;
        let port =
            server.stdout.take().and_then(|out| BufReader::new(out).lines().next()?.ok()).unwrap_or_default();
        let lab = format!("http://127.0.0.1:{port}/");
        let html = format!(
            "<!doctype html><html lang=en><meta charset=utf-8><title>Host</title><link rel=icon href='data:,'>
             <script src={lab}recraft-lab.js></script><recraft-lab preset=seven></recraft-lab>"
        );
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("clean-urls");
        write(&folder, &[("index.html", &html)])?;
        page.go_to(&Site::new(folder).start(0)?.url())?;
        let path = page.within(&frame(page, "recraft-lab")?, |page| {
            page.script::<String>("return location.pathname;")
        })?;
        assert_eq!(path, "/embed", "the host has changed the address");
        assert_eq!(ask(page, "recraft-lab", "state()")?["nodes"].as_array().map(Vec::len), Some(7));
        server.wait().map(drop).or_fail("the server does not end")
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn a_code_block_is_a_figure_in_docusaurus() {
    in_each_browser(|page| {
        let site = built(("docusaurus", "docusaurus"), DOCUSAURUS, "build")?;
        open_own_figure(page, &site)?;
        // Its block is empty.
        page.find("recraft-lab[scenario=merge][film]")?;
        expect_film(page, "[size=medium]", &CAPTIONS)
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn a_code_block_is_a_figure_in_astro() {
    in_each_browser(|page| {
        let site = built(("astro", "astro"), ASTRO, "dist")?;
        open_own_figure(page, &site)?;
        expect_film(page, "[size=medium]", &CAPTIONS)
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_npm_package_works_with_next() {
    in_each_browser(|page| {
        let site = built(("next", "next"), ("next/dist/bin/next", &["build"]), "out")?;
        open_own_figure(page, &site)?;
        expect_own(page, "[size=medium]")
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn a_code_block_is_a_figure_in_mkdocs_with_instant_navigation() {
    const OWN: &str = "recraft-lab[title=\"Two nodes stay\"]";
    in_each_browser(|page| {
        page.go_to(&mkdocs()?.url())?;
        frame(page, "#first")?;
        page.script::<()>("window.isFirst = true;")?;
        next_page(page)?;
        page.find(OWN)?;
        expect_film(page, OWN, &["n2 has crashed."])?;
        wait_for_crash(page, OWN, 1)?;
        assert!(page.script::<bool>("return window.isFirst === true;")?, "the page was loaded again");
        page.script::<()>("history.back();")?;
        page.find("#first")?;
        frame(page, "#first")?;
        assert_eq!(ask(page, "#first", "state()")?["nodes"].as_array().map(Vec::len), Some(5));
        Ok(())
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_npm_package_works_in_vitepress_and_follows_a_framework() {
    in_each_browser(|page| {
        let vitepress = ("vitepress/bin/vitepress.js", &["build"][..]);
        let site = built(("vitepress", "vitepress"), vitepress, ".vitepress/dist")?;
        page.go_to(&format!("{}plain.html", site.url()))?;
        page.script::<()>("return customElements.whenDefined('recraft-lab').then(() => {});")?;
        let bytes: u32 = page.script(LOADED)?;
        assert!(bytes < 250_000, "a page without a figure loads {bytes} bytes");
        page.go_to(&format!("{}script.html", site.url()))?;
        expect_own(page, "#script")?;
        expect_film(
            page,
            "recraft-lab[title=\"A node stops\"]",
            &["Three {{ nodes }} have started.", CAPTIONS[1]],
        )?;
        page.go_to(&site.url())?;
        frame(page, "#first")?;
        next_page(page)?;
        page.find("#own")?;
        frame(page, "#own")?;
        wait_for_crash(page, "#own", 0)?;
        ask(page, "#own", "seek(500)")?;
        page.find("#same")?.click()?;
        assert_eq!(ask(page, "#own", "state()")?["ms"], json!(500), "the same value starts the run again");
        page.find("#other")?.click()?;
        wait_for_crash(page, "#own", 1)
    });
}

/// Builds the Hugo site in this folder, and returns what Hugo has said.
fn hugo(folder: &Path) -> Outcome<String> {
    let built = command("hugo").current_dir(folder).output().or_fail("Hugo does not start")?;
    let said = String::from_utf8_lossy(&[built.stdout, built.stderr].concat()).into_owned();
    assert!(built.status.success(), "{said}");
    Ok(said)
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn a_code_block_is_a_figure_in_hugo() {
    if project::find_program("hugo").is_none() {
        eprintln!("SKIPPED: the recipe for Hugo needs the program hugo on the PATH");
        return;
    }
    in_each_browser(|page| {
        let folder = sources("hugo", "hugo")?;
        install(&folder)?;
        let block = blocks_with_fences(recipe("Hugo"))[0];
        write(
            &folder,
            &[("content/own.md", block), ("content/own.es.md", block), ("content/new.md", block)],
        )?;
        run_aside(&mut npx(&folder, blocks(recipe("Hugo"), "sh")[0]))?;
        write(
            &folder,
            &[("content/new.md", &block.replace("The node", "This node")), ("content/task.md", TASK)],
        )?;
        let said = hugo(&folder)?;
        assert!(said.matches("WARN").count() == 2 && said.contains("new.md:1:1"), "{said}");
        expect_no_solution(&folder.join("public"))?;
        // Two languages, each wide and narrow.
        assert_eq!(project::files(&folder.join("public/recraft"))?.len(), 4);

        // The server needs a first page, which this site lacks.
        write(&folder, &[("public/index.html", "")])?;
        let site = Site { under: "/docs/".to_owned(), ..Site::new(folder.join("public")) }.start(0)?;
        let captions = ["takes all writes.", "have elected a new leader."];
        page.go_to(&format!("{}own/", site.url()))?;
        expect_film(page, "recraft-lab", &captions)?;
        page.go_to(&format!("{}es/own/", site.url()))?;
        wait_for_caption(page, "recraft-lab", captions[0])?;
        let back: String = page.script(&format!("return {}.outerHTML;", in_film("recraft-lab", ".back")))?;
        assert!(back.contains("Atrás"), "{back}");
        page.go_to(&format!("{}new/", site.url()))?;
        page.within(&frame(page, "recraft-lab")?, |page| page.wait_for_text("This node with the crown"))
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_recipe_for_sphinx_works() {
    in_each_browser(|page| {
        let folder = sources("sphinx", "sphinx")?;
        install(&folder)?;
        write(&folder, &[("crash.scenario", first_scenario())])?;
        let (copy, film) =
            blocks(recipe("Sphinx"), "sh")[0].split_once('\n').expect("there are two commands");
        run_aside(&mut npx(&folder, copy))?;
        let (film, file) = film.split_once(" > ").expect("the element goes into a file");
        let printed = npx(&folder, film).output().or_fail("Node does not start")?;
        write(&folder, &[(file, &String::from_utf8_lossy(&printed.stdout))])?;
        let (settings, figure) = (blocks(recipe("Sphinx"), "python")[0], blocks(recipe("Sphinx"), "rst")[0]);
        let settings =
            format!("{settings}\nexclude_patterns = ['node_modules']\nhtml_favicon = '_static/lab/icon.svg'");
        write(&folder, &[("conf.py", &settings), ("index.rst", &format!("A page\n======\n\n{figure}\n"))])?;
        run_aside(from_pip("sphinx", "sphinx-build").args(["--quiet", ".", "site"]).current_dir(&folder))?;
        page.go_to(&Site::new(folder.join("site")).start(0)?.url())?;
        page.find("recraft-lab")?;
        expect_film(page, "recraft-lab", &["It takes all writes.", "is down."])
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_cells_for_jupyter_work() {
    in_each_browser(|page| {
        // A notebook shows the value of the last line of a cell.
        let shown = |cell: &str, form: &str| {
            let (imports, last) = cell.rsplit_once('\n').unwrap_or_default();
            let script = format!("{imports}\nprint({last}._repr_{form}_())");
            let output = from_pip("sphinx", "python")
                .args(["-c", &script])
                .output()
                .or_fail("Python does not start")?;
            Outcome::Ok(String::from_utf8_lossy(&output.stdout).into_owned())
        };
        let cells = blocks(recipe("Jupyter"), "python");
        let figures =
            shown(cells[0], "html")?.replace(LAB, "LAB/") + "<recraft-lab preset=three></recraft-lab>";
        open(page, "jupyter", &figures)?;
        page.within(&page.find("body > iframe")?, |page| page.wait_for_text("Two clusters merge"))?;
        page.script::<()>(&shown(cells[cells.len() - 1], "javascript")?)?;
        page.wait_until("the lab to play", || {
            Ok(ask(page, "recraft-lab", "state()")?["playing"] == json!(true))
        })
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn a_code_block_is_a_figure_in_mdbook() {
    in_each_browser(|page| {
        run_aside(cargo_natively("build").args(["--bin", "mdbook-recraft"]))?;
        let program = project::build_folder().join("debug/mdbook-recraft");
        let settings = blocks(recipe("mdBook"), "toml")[0]
            .replace(LAB, &lab()?.url())
            .replace("\"mdbook-recraft\"", &format!("'{}'", program.display()));
        let text =
            fs::read_to_string(generators::site("mkdocs").join("docs/own.md")).or_fail("there is no page")?;
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("mdbook");
        write(
            &folder,
            &[("book.toml", &settings), ("src/SUMMARY.md", "- [Own](own.md)"), ("src/own.md", &text)],
        )?;
        run_aside(command("mdbook").arg("build").arg(&folder))?;
        page.go_to(&Site::new(folder.join("book")).start(0)?.url())?;
        expect_film(page, "recraft-lab", &["n2 has crashed."])
    });
}

/// This builds the last commit from nothing, as a user does.
#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn npm_installs_the_lab_from_a_git_address() {
    in_each_browser(|page| {
        let folder = sources("bundlers", "git")?;
        write(&folder, &[("package.json", "{}"), ("package-lock.json", "{}")])?;
        let address = format!("git+file://{}", project::root().display());
        run_aside(
            command("npm").args(["install", "--no-audit", "--allow-git=root", &address]).current_dir(&folder),
        )?;
        run_aside(command("npx").args(["--no", "recraft-lab", "copy", "lab"]).current_dir(&folder))?;
        page.go_to(&Site::new(folder.join("lab")).start(0)?.url())?;
        page.find_on_map("chapter-5")?;
        page.find("#start-essay")?;
        let vite = generators::installed("bundlers").join("node_modules/vite/bin/vite.js");
        run_aside(command("node").arg(vite).args(["build", "--logLevel=error"]).current_dir(&folder))?;
        expect_bundled(&Site::new(folder.join("dist")).start(0)?, page)
    });
}
