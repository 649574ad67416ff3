//! The plugins follow their generators' Markdown: includes, quotations, tabs and comments. They also work without a copy of
//! the simulator. `cargo xtask test sites` runs these tests.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use recraft_e2e::{OrFail, Outcome, Page, Site, generators, in_each_browser};
use xtask::process::{command, run_aside};
use xtask::project;

use super::host::{frame, lab};
use super::manual::{LAB, blocks, recipe, recipe_details};
use super::sites::{
    ASTRO, CAPTIONS, DOCUSAURUS, LOADED, built_in, expect_film, from_pip, in_film, install, next_page, npx,
    open_own_figure, sources, wait_for_caption, with_copied_lab, write,
};

const SETTINGS: &str = include_str!("../../sites/mkdocs/mkdocs.yml");
/// The titles of the figures in `forms.md`.
const FORMS: [&str; 5] = ["snippet", "included", "quotation", "tab", "braces"];
const WRONG: &str =
    "---\ntitle: Wrong\n---\n\n> ```recraft\n> recraft scenario 1\n> nodes 3\n> crsh n2\n> ```\n";

/// The command that builds a site with MkDocs or Zensical.
fn build(generator: &str, folder: &Path) -> Command {
    let mut python = from_pip("mkdocs", "python");
    python.args(["-m", generator, "build"]).env("SITE_URL", "http://127.0.0.1/").current_dir(folder);
    python
}

/// A wrong block gives this warning, and fails only a strict build.
fn expect_warning(generator: &str, folder: &Path, warning: &str) -> Outcome {
    write(folder, &[("docs/wrong.md", WRONG)])?;
    for options in [&[][..], &["--strict"]] {
        let built = build(generator, folder).args(options).output().or_fail("Python does not start")?;
        let said = String::from_utf8_lossy(&[built.stdout, built.stderr].concat()).into_owned();
        assert!(said.contains(warning), "{said}");
        assert_eq!(built.status.success(), options.is_empty(), "{said}");
    }
    Ok(())
}

fn expect_first_caption(page: &Page, figure: &str) -> Outcome {
    page.find(figure)?;
    page.script::<()>(&format!("document.querySelector('{figure}').scrollIntoView();"))?;
    wait_for_caption(page, figure, CAPTIONS[0])
}

/// Builds the site without a warning, and looks at each way to write a block.
fn expect_forms(page: &Page, generator: &str, folder: &Path) -> Outcome {
    run_aside(build(generator, folder).arg("--strict"))?;
    page.go_to(&format!("{}forms/", Site::new(folder.join("site")).start(0)?.url()))?;
    for title in FORMS {
        expect_first_caption(page, &format!("[title={title}]"))?;
    }
    assert_eq!(page.all("recraft-lab")?.len(), FORMS.len());
    page.find("blockquote [title=quotation]")?;
    page.find(".admonition [title=tab]")?;
    let code: String = page.script("return document.querySelector('pre code').textContent;")?;
    assert_eq!(code.trim(), "```recraft\nan example\n```");
    expect_film(page, "[title=braces]", &CAPTIONS)
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn mkdocs_finds_each_block_with_and_without_superfences() {
    let with_tabs = SETTINGS.replace("superfences", "superfences: { preserve_tabs: true }");
    let plain = SETTINGS
        .replace("  - pymdownx.superfences\n", "")
        .replace("name: material", "name: mkdocs\n  highlightjs: false");
    in_each_browser(|page| {
        let folder = with_copied_lab("mkdocs", "forms", "docs/lab")?;
        for settings in [SETTINGS, &with_tabs, &plain] {
            write(&folder, &[("mkdocs.yml", &settings.replace("navigation.instant", "navigation.top"))])?;
            expect_forms(page, "mkdocs", &folder)?;
        }
        expect_warning("mkdocs", &folder, "wrong.md:8:1: ")
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn zensical_builds_the_same_site() {
    let settings = SETTINGS
        .replace("markdown_extensions:", blocks(recipe_details("Zensical"), "yaml")[0])
        .replace("navigation.instant", "navigation.top");
    in_each_browser(|page| {
        let folder = with_copied_lab("mkdocs", "zensical", "docs/lab")?;
        write(&folder, &[("mkdocs.yml", &settings)])?;
        // The second build takes its pages from the cache. MkDocs accepts the same settings.
        for generator in ["zensical", "zensical", "mkdocs"] {
            expect_forms(page, generator, &folder)?;
        }
        expect_warning("zensical", &folder, "wrong.md:8:1: ")
    });
}

/// Adds the lines of each table in `additions` to the same table in `settings`, as a reader of the manual does.
fn with_additions(settings: &str, additions: &str) -> String {
    let mut settings = settings.to_owned();
    for table in additions.split("\n\n") {
        let (header, _) = table.split_once('\n').expect("a table has a header");
        assert!(settings.lines().any(|line| line == header), "the settings have no {header}");
        settings = settings.replacen(header, table, 1);
    }
    settings
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_recipe_for_zensical_fits_a_new_site() {
    const OWN: &str = "recraft-lab[title=\"Two nodes stay\"]";
    let recipe = recipe("Zensical");
    let copy = recipe.split('`').nth(1).expect("the recipe begins with a command");
    let build =
        blocks(recipe, "sh")[0].lines().find(|line| line.contains("build")).expect("it builds the site");
    in_each_browser(|page| {
        let folder = generators::installed("mkdocs").join(format!("site-new-{}", page.browser()));
        let _ = fs::remove_dir_all(&folder);
        run_aside(from_pip("mkdocs", "zensical").arg("new").arg(&folder))?;
        let read = |name: &str| fs::read_to_string(folder.join(name)).or_fail("the new site lacks a file");
        let step = build.replace("python -m", "run:");
        assert!(read(".github/workflows/docs.yml")?.contains(&step), "the workflow has no {step}");

        // Instant navigation needs the site's own URL, so the server starts first.
        write(&folder, &[("site/index.html", "")])?;
        let url = Site::new(folder.join("site")).start(0)?.url();
        let settings = read("zensical.toml")?.replace("https://www.example.com/", &url);
        let settings = with_additions(&settings, blocks(recipe, "toml")[0]);
        // The fonts and the generated first page would load files from other hosts.
        let settings = with_additions(&settings, "[project.theme]\nfont = false");
        write(
            &folder,
            &[
                ("zensical.toml", &settings),
                ("docs/index.md", include_str!("../../sites/mkdocs/docs/index.md")),
                ("docs/own.md", include_str!("../../sites/mkdocs/docs/own.md")),
            ],
        )?;
        install(&folder)?;
        run_aside(&mut npx(&folder, copy))?;
        run_aside(from_pip("mkdocs", "python").args(build.split(' ').skip(1)).current_dir(&folder))?;

        page.go_to(&url)?;
        frame(page, "#first")?;
        page.script::<()>("window.isFirst = true;")?;
        next_page(page)?;
        page.find(OWN)?;
        expect_film(page, OWN, &["n2 has crashed."])?;
        assert!(page.script::<bool>("return window.isFirst === true;")?, "the page was loaded again");
        expect_warning("zensical", &folder, "wrong.md:8:1: ")
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn mkdocs_needs_only_saved_films_and_a_simulator_of_another_origin() {
    in_each_browser(|page| {
        let folder = sources("mkdocs", "films")?;
        install(&folder)?;
        write(&folder, &[("mkdocs.yml", &SETTINGS.replace("navigation.instant", "navigation.top"))])?;
        let copy = blocks(recipe("Films only"), "sh")[0].replace("copy lab", "copy docs/lab");
        run_aside(&mut npx(&folder, &copy.replace(LAB, &lab()?.url())))?;
        run_aside(&mut build("mkdocs", &folder))?;
        fs::remove_dir_all(folder.join("node_modules")).or_fail("the package cannot be removed")?;
        expect_forms(page, "mkdocs", &folder)?;
        expect_warning("mkdocs", &folder, "wrong.md:5: this block has no saved film")
    });
}

/// Builds a VitePress site under a base, and returns its URL.
fn vitepress(generator: &str, folder: &Path) -> Outcome<String> {
    let program = generators::installed(generator).join("node_modules/vitepress/bin/vitepress.js");
    run_aside(command("node").arg(program).args(["build", "--base", "/docs/"]).current_dir(folder))?;
    Ok(Site { under: "/docs/".to_owned(), ..Site::new(folder.join(".vitepress/dist")) }.start(0)?.url())
}

const IMPORTED: &str = "#imported recraft-lab";

/// Builds the site with this version of VitePress, and looks at each way to write a block.
fn expect_vitepress_forms(page: &Page, generator: &str) -> Outcome {
    const VISIBLE: &str =
        "return [...document.querySelector('.blocks').children].map((tab) => tab.offsetHeight > 0);";
    let folder = sources(generator, "forms")?;
    // Both versions build the same pages.
    project::copy(&generators::site("vitepress"), &folder)?;
    install(&folder)?;
    page.go_to(&format!("{}forms.html", vitepress(generator, &folder)?))?;
    expect_first_caption(page, ".active [title=\"first [tab]\"]")?;
    assert_eq!(page.script::<[bool; 3]>(VISIBLE)?, [true, false, false]);
    page.script::<()>("document.querySelectorAll('.tabs label')[1].click();")?;
    expect_first_caption(page, ".active [size=medium]")?;
    assert_eq!(page.script::<[bool; 3]>(VISIBLE)?, [false, true, false]);

    expect_film(page, IMPORTED, &CAPTIONS)?;
    let path: String =
        page.within(&frame(page, IMPORTED)?, |page| page.script("return location.pathname;"))?;
    assert_eq!(path, "/docs/recraft-simulator/embed.html");
    let bytes: u32 = page.script(LOADED)?;
    assert!(bytes < 500_000, "the page loads {bytes} bytes outside the frame");
    // This server sends no CORS headers.
    expect_film(page, "recraft-lab[sandbox]", &CAPTIONS)
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn vitepress_has_imports_code_groups_and_the_ordinary_simulator() {
    in_each_browser(|page| expect_vitepress_forms(page, "vitepress"));
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn vitepress_2_builds_the_same_site() {
    in_each_browser(|page| expect_vitepress_forms(page, "vitepress-2"));
}

/// The server of `vitepress dev`. It ends with its input.
const DEV_SERVER: &str = "
    const server = await (await import('vitepress')).createServer('.', { base: '/docs/', host: '127.0.0.1' });
    await server.listen();
    console.log(server.resolvedUrls.local[0]);
    process.stdin.on('end', () => process.exit()).resume();";

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn the_dev_server_of_vitepress_has_films_and_the_simulator() {
    in_each_browser(|page| {
        let folder = sources("vitepress", "dev")?;
        install(&folder)?;
        let mut node = command("node");
        node.args(["--input-type=module", "-e", DEV_SERVER]).current_dir(&folder);
        let mut server =
            node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().or_fail("Node does not start")?;
        let mut lines =
            BufReader::new(server.stdout.take().expect("it is piped")).lines().map_while(Result::ok);
        let url = lines.find(|line| line.starts_with("http")).expect("the server starts");
        page.go_to(&format!("{url}forms.html"))?;
        page.find(IMPORTED)?;
        expect_film(page, IMPORTED, &CAPTIONS)?;
        page.go_to(&lab()?.url())?;
        server.wait().map(drop).or_fail("the server does not end")
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn vitepress_can_leave_out_the_simulator() {
    let settings = include_str!("../../sites/vitepress/.vitepress/config.mjs")
        .replace("});", "}, { simulator: false });");
    in_each_browser(|page| {
        let folder = sources("vitepress", "films")?;
        install(&folder)?;
        write(&folder, &[(".vitepress/config.mjs", &settings)])?;
        page.go_to(&format!("{}forms.html", vitepress("vitepress", &folder)?))?;
        expect_first_caption(page, IMPORTED)?;
        assert!(page.script::<bool>(&format!("return !{};", in_film(IMPORTED, ".change")))?);
        expect_small_files(&folder.join(".vitepress/dist"), 500_000)
    });
}

/// Checks that a built site has no copy of the simulator, which takes several megabytes in any form.
fn expect_small_files(site: &Path, bytes_max: u64) -> Outcome {
    for file in project::files(site)? {
        assert!(file.metadata().is_ok_and(|data| data.len() < bytes_max), "{}", file.display());
    }
    Ok(())
}

/// Steps through a film, and checks that its simulator comes from the lab at this URL.
fn expect_hosted_simulator(page: &Page, figure: &str, url: &str) -> Outcome {
    expect_film(page, figure, &CAPTIONS)?;
    let loaded: String = page.within(&frame(page, figure)?, |page| page.script("return location.href;"))?;
    assert!(loaded.starts_with(&format!("{url}embed.html")), "{loaded}");
    Ok(())
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn astro_can_use_a_hosted_simulator() {
    in_each_browser(|page| {
        let url = lab()?.url();
        let settings = include_str!("../../sites/astro/astro.config.mjs")
            .replace("recraft()", &format!("recraft({{ simulator: '{url}' }})"));
        let folder = sources("astro", "hosted")?;
        write(&folder, &[("astro.config.mjs", &settings)])?;
        open_own_figure(page, &built_in(&folder, "astro", ASTRO, "dist")?)?;
        expect_hosted_simulator(page, "[size=medium]", &url)?;
        expect_small_files(&folder.join("dist"), 500_000)
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn docusaurus_can_use_a_hosted_simulator() {
    in_each_browser(|page| {
        let url = lab()?.url();
        let settings = include_str!("../../sites/docusaurus/docusaurus.config.js").replace(
            "\"recraft-lab/docusaurus\"",
            &format!("['recraft-lab/docusaurus', {{ simulator: '{url}' }}]"),
        );
        let folder = sources("docusaurus", "hosted")?;
        write(&folder, &[("docusaurus.config.js", &settings)])?;
        open_own_figure(page, &built_in(&folder, "docusaurus", DOCUSAURUS, "build")?)?;
        expect_hosted_simulator(page, "[size=medium]", &url)?;
        // The scripts of Docusaurus itself are not minified here.
        expect_small_files(&folder.join("build"), 2_000_000)
    });
}
