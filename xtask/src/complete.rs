//! Adds what is made of the sources: what neither Trunk nor `assemble` creates.
//!
//! - the tables of texts, one for each language;
//! - the script of the element, which is joined from modules;
//! - the sample log;
//! - smaller scripts and styles;
//! - `embed.html`, the page for embedded labs, and the pictures that it shows before it starts;
//! - the films of the first screen and of the first stories, and the essay;
//! - the service worker, which stores the page for use without a network.

use std::env;
use std::fs;
use std::iter;
use std::mem;
use std::path::{Path, PathBuf};
use std::process::Command;

use lol_html::html_content::ContentType;
use lol_html::{RewriteStrSettings, element, rewrite_str, text};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{cargo_natively, command, output, run_aside};
use crate::setup::{minified, minify, minify_scripts};
use crate::{element, essay, offline, preview, project, sample_log, words};

/// The tag with the content security policy of the page.
pub const POLICY: &str = "meta[http-equiv=Content-Security-Policy]";

/// What an embedded lab says in print if nobody has looked at it. `assets/embed.js` has the same text.
const PRINTED: &str =
    "<p class=\"embed-printed\">This figure is interactive. Open this page in a browser to see it.</p>";

/// `cargo xtask complete`: completes the page in the folder that Trunk uses during its build. Trunk calls it after
/// each build (see `Trunk.toml`).
pub fn complete_for_trunk() -> Outcome {
    let Some(folder) = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from) else {
        return Err(Failure::new("there is no page to complete")
            .at("TRUNK_STAGING_DIR")
            .advice("run `trunk build --release`, which calls this, or `cargo xtask build`"));
    };
    words::add(&folder)?;
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        return complete(Form::Release, &folder);
    }
    complete(Form::Quick, &folder)?;
    let index = folder.join("index.html");
    let page = fs::read_to_string(&index).or_fail("the built page cannot be read")?;
    fs::write(&index, with_reloading(&page)?).or_fail("the page cannot be written")
}

/// Completes the page in this folder, which has the program and the tables of texts.
pub fn complete(form: Form, folder: &Path) -> Outcome {
    let page = fs::read_to_string(folder.join("index.html")).or_fail("the built page cannot be read")?;
    let page = if form == Form::Release { with_smaller_styles(&page, folder)? } else { page };
    let add_embedded = |page: &str| {
        fs::write(folder.join("embed.html"), embedded(page)?).or_fail("embed.html cannot be written")
    };
    element::add(folder)?;
    sample_log::add(folder)?;
    if form == Form::Quick {
        essay::add_with_pictures(folder)?;
        add_embedded(&page)?;
        return offline::add_nothing(folder);
    }
    minify_scripts(folder)?;
    eprintln!("Drawing pictures and films");
    run_aside(cargo_natively("build").args(["--example", "posters", "--example", "films"]))?;
    add_posters(folder)?;
    add_films(folder)?;
    let page = with_posters(&page, folder)?;
    add_embedded(&page)?;
    fs::write(folder.join("index.html"), preview::with_address(&page)?)
        .or_fail("the page cannot be written")?;
    // This script contains a list of all other files, which must be complete.
    offline::add(folder)?;
    minify(folder, iter::once(folder.join(offline::FILE)))
}

fn with_smaller_styles(page: &str, folder: &Path) -> Outcome<String> {
    let mut styles = String::new();
    let file = folder.join("styles.css");
    let settings = RewriteStrSettings::new().append_element_content_handler(text!("style", |chunk| {
        styles.push_str(chunk.as_str());
        chunk.remove();
        if chunk.last_in_text_node() {
            fs::write(&file, mem::take(&mut styles))?;
            chunk.replace(minified(&file)?.trim(), ContentType::Html);
            fs::remove_file(&file)?;
        }
        Ok(())
    }));
    rewrite_str(page, settings).or_fail("the styles cannot be made smaller")
}

/// Creates the page for embedded labs. A page can contain many labs that the reader never starts, so this
/// page does not load the program in advance. `assets/embed.js` shows a picture, and loads the program when
/// the reader starts the lab.
fn embedded(page: &str) -> Outcome<String> {
    let first = "<meta name=\"robots\" content=\"noindex\"><link rel=\"modulepreload\" href=\"./embed.js\">";
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!(
            "link[rel=modulepreload][href*=recraft-lab], link[rel=manifest]",
            |link| {
                link.remove();
                Ok(())
            }
        ))
        .append_element_content_handler(element!("title", |title| {
            title.after(first, ContentType::Html);
            Ok(())
        }))
        .append_element_content_handler(element!("#app", |app| {
            // Browsers print a frame that was never in view before its scripts have run.
            app.set_inner_content(PRINTED, ContentType::Html);
            Ok(())
        }));
    rewrite_str(page, settings).or_fail("embed.html cannot be made")
}

/// `trunk serve` adds an inline script that reloads the page after each build. The policy of a page for
/// development allows it.
fn with_reloading(page: &str) -> Outcome<String> {
    let settings = RewriteStrSettings::new().append_element_content_handler(element!(POLICY, |meta| {
        let policy = meta.get_attribute("content").unwrap_or_default();
        let policy = policy.replace("script-src", "script-src 'unsafe-inline'");
        meta.set_attribute("content", &policy.replace("connect-src", "connect-src ws:"))?;
        Ok(())
    }));
    rewrite_str(page, settings).or_fail("the page cannot be changed for development")
}

/// Names the pictures and the films in the page, so that its scripts can show one of them while the program loads.
fn with_posters(page: &str, folder: &Path) -> Outcome<String> {
    let files = project::files(&folder.join("posters"))?;
    let names = files.iter().filter_map(|file| file.file_name()?.to_str()?.strip_suffix(".light.svg"));
    let names = names.collect::<Vec<_>>().join(" ");
    let films = project::files(&folder.join("films"))?;
    let names_of_films = films.iter().filter_map(|file| file.file_stem()?.to_str());
    let names_of_films = names_of_films.collect::<Vec<_>>().join(" ");
    let settings = RewriteStrSettings::new().append_element_content_handler(element!("body", |body| {
        body.set_attribute("data-films", &names_of_films)?;
        body.set_attribute("data-posters", &names)?;
        Ok(())
    }));
    rewrite_str(page, settings).or_fail("the page cannot name its pictures")
}

/// Draws the pictures that an embedded lab shows before it starts: the first moment of each preset and
/// scenario.
fn add_posters(folder: &Path) -> Outcome {
    let posters = folder.join("posters");
    fs::create_dir_all(&posters).or_fail("the folder for the pictures cannot be made")?;
    run_aside(example("posters").arg(posters))
}

/// Draws the films of the first screen and of the first stories, and adds the essay with its films.
fn add_films(folder: &Path) -> Outcome {
    let text = output(example("films").arg(folder).arg(essay::source())).ok_or_else(|| {
        Failure::new("the films cannot be drawn")
            .advice("run `cargo run --example films -- dist docs/how-a-cluster-splits.md`")
    })?;
    essay::add(folder, &text)
}

fn example(name: &str) -> Command {
    command(
        project::build_folder().join("debug/examples").join(name).with_extension(env::consts::EXE_EXTENSION),
    )
}

#[cfg(test)]
mod tests {
    use super::{embedded, with_reloading};

    const PAGE: &str = "<head><meta http-equiv=\"Content-Security-Policy\" content=\"script-src 'self'; connect-src 'self'\"><title>Lab</title>\
                        <link rel=\"modulepreload\" href=\"./words.js\"><link rel=\"modulepreload\" href=\"./recraft-lab-1.js\"></head>\
                        <body><div id=\"app\"><div>Loading</div></div><noscript>Sorry</noscript></body>";

    #[test]
    fn an_embedded_page_does_not_preload_the_program() {
        let made = embedded(PAGE).unwrap();
        assert!(!made.contains("recraft-lab-1") && !made.contains("Loading"), "{made}");
        assert!(
            made.contains("./words.js") && made.contains("./embed.js") && made.contains("noindex"),
            "{made}"
        );
        assert!(made.contains("<div id=\"app\"><p class=\"embed-printed\">"), "{made}");
        assert!(made.contains("</p></div><noscript>Sorry</noscript>"), "{made}");
    }

    #[test]
    fn a_development_page_can_reload_itself() {
        let made = with_reloading(PAGE).unwrap();
        assert!(made.contains("script-src 'unsafe-inline' 'self'; connect-src ws: 'self'"), "{made}");
    }
}
