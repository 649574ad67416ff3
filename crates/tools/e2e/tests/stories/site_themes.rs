//! In Docusaurus, figures share the code blocks with other themes and with the site's own component.
//! `cargo xtask test sites` runs these tests.

use recraft_e2e::{Outcome, Page, in_each_browser};

use super::host::frame;
use super::sites::{CAPTIONS, DOCUSAURUS, TASK, built_in, expect_film, expect_no_solution, sources, write};

const SETTINGS: &str = include_str!("../../sites/docusaurus/docusaurus.config.js");
const OUR_THEME: &str = "\"recraft-lab/docusaurus\"";
const LIVE_THEME: &str = "\"@docusaurus/theme-live-codeblock\"";
const SWIZZLED: &str = "src/theme/CodeBlock/index.js";

/// The site's settings with these themes, for webpack.
fn with_themes([first, second]: [&str; 2]) -> String {
    SETTINGS.replace(OUR_THEME, &format!("{first}, {second}"))
}

/// The same settings for Rspack.
fn with_rspack(settings: &str) -> String {
    settings.replace("themes:", "future: { v4: true, faster: true },\n  themes:")
}

/// Builds the site with these files and opens `kinds.mdx`. Checks its two figures: a fenced block and a component.
fn expect_figures(page: &Page, name: &str, files: &[(&str, &str)]) -> Outcome {
    let folder = sources("docusaurus", name)?;
    write(&folder, files)?;
    write(&folder, &[("docs/task.md", TASK)])?;
    page.go_to(&format!("{}kinds/", built_in(&folder, "docusaurus", DOCUSAURUS, "build")?.url()))?;
    expect_no_solution(&folder.join("build"))?;
    page.find("recraft-lab[size=medium][film]")?;
    expect_film(page, "[size=medium]", &CAPTIONS)?;
    page.within(&frame(page, "[scenario=election]")?, |page| page.wait_for_text("There is no leader yet."))
}

/// The live block has run its code, and the ordinary block is highlighted.
fn expect_live_and_plain_code(page: &Page) -> Outcome {
    page.wait_until("the result of the live block", || {
        page.script("return document.querySelector('#live output')?.textContent === '42';")
    })?;
    page.find("#plain .token.keyword").map(drop)
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn docusaurus_keeps_live_code_blocks_of_an_earlier_theme() {
    let settings = with_rspack(&with_themes([LIVE_THEME, OUR_THEME]));
    in_each_browser(|page| {
        expect_figures(page, "live-first", &[("docusaurus.config.js", &settings)])?;
        expect_live_and_plain_code(page)
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn docusaurus_keeps_live_code_blocks_of_a_later_theme_and_a_wrapper() {
    const WRAPPER: &str = "
        import CodeBlock from '@theme-original/CodeBlock';
        export default (props) => <div className='wrapper'><CodeBlock {...props} /></div>;";
    let settings = with_themes([OUR_THEME, LIVE_THEME]);
    in_each_browser(|page| {
        expect_figures(page, "live-last", &[("docusaurus.config.js", &settings), (SWIZZLED, WRAPPER)])?;
        expect_live_and_plain_code(page)?;
        page.find("#plain > .wrapper").map(drop)
    });
}

#[test]
#[ignore = "needs site generators: `cargo xtask test sites`"]
fn docusaurus_has_figures_beside_an_ejected_code_block() {
    const EJECTED: &str = "export default ({ children }) => <pre className='ejected'>{children}</pre>;";
    let settings = with_rspack(SETTINGS);
    in_each_browser(|page| {
        expect_figures(page, "ejected", &[("docusaurus.config.js", &settings), (SWIZZLED, EJECTED)])?;
        page.find("#plain > .ejected").map(drop)
    });
}
