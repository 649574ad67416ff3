//! `cargo xtask bundle`: packs the whole page into one file that works from the disk, without a network. It
//! also makes a zip with this file for learning platforms.
//!
//! The file is the built page with all other files in it. The scripts are in an import map. The other files
//! are in data blocks, compressed and in base64. When the page loads a file, `bundle.js` unpacks the block
//! with this name. The content security policy allows the scripts by their hashes.
//!
//! `monolith` cannot do this: it embeds what the HTML names, but not what the scripts fetch.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;
use lol_html::html_content::ContentType;
use lol_html::{RewriteStrSettings, element, rewrite_str};
use serde_json::{Map, json};

use crate::failure::{Failure, OrFail, Outcome};
use crate::package::{self, Entry};
use crate::page::Form;
use crate::{complete, digest, element, page, project, setup};

const FETCH: &str = include_str!("bundle.js");
const README: &str = "\
ReCraft Lab: watch, control, break and understand Raft and ReCraft.

index.html is the whole lab. It works without a network, and nothing has to be installed: open it in a browser, or upload this zip
to a learning platform as a resource that consists of files (in Moodle: \"File\", with index.html as the main file). It reports no
marks: `recraft scorm` makes a SCORM module that does.
";

/// Installs the tools, builds the page if necessary, writes both files, and prints where they are.
pub fn bundle() -> Outcome {
    setup::for_page(Form::Release)?;
    page::build(Form::Release)?;
    for file in [make(&Form::Release.folder())?, zipped()?] {
        let bytes = fs::metadata(&file).map_or(0, |data| data.len());
        println!("{} ({} kB)", file.display(), bytes / 1000);
    }
    Ok(())
}

/// The folder with both files.
pub fn folder() -> PathBuf {
    project::root().join("target/bundle")
}

/// Writes the single file, and returns its path. `dist` is the folder with the built page.
pub fn make(dist: &Path) -> Outcome<PathBuf> {
    fs::create_dir_all(folder()).or_fail("the folder for the bundle cannot be made")?;
    let place = folder().join("recraft-lab.html");
    fs::write(&place, document(dist)?).or_fail("the bundle cannot be written")?;
    Ok(place)
}

fn zipped() -> Outcome<PathBuf> {
    let place = folder().join("recraft-lab.zip");
    let html = fs::read(folder().join("recraft-lab.html")).or_fail("the bundle cannot be read")?;
    let zip = package::zipped(&files_of_zip(html)?)?;
    fs::write(&place, zip).or_fail("the zip cannot be written")?;
    Ok(place)
}

pub(crate) fn files_of_zip(html: Vec<u8>) -> Outcome<Vec<Entry>> {
    let mut files = vec![Entry::new("index.html", html), Entry::new("README.txt", README)];
    files.extend(package::licences("")?);
    Ok(files)
}

/// Scripts that only other pages load, or that do not work in a single file.
const LEFT_OUT: [&str; 5] = ["boot.js", element::PLAYER, "offline.js", "recraft-lab.js", "updates.js"];

/// The page in this folder as one document.
pub fn document(dist: &Path) -> Outcome<String> {
    let mut scripts = Map::new();
    let mut blocks = String::new();
    for file in &project::files(dist)? {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        match file.extension().and_then(|extension| extension.to_str()) {
            Some("js") if !LEFT_OUT.contains(&&*name) => {
                let address = format!("data:text/javascript;base64,{}", STANDARD.encode(read(file)?));
                scripts.insert(format!("./{name}"), address.into());
            }
            Some("wasm" | "json" | "txt") => {
                // Browsers do not run scripts of an unknown type, so these blocks can contain any data.
                let packed = packed(&read(file)?)?;
                blocks
                    .push_str(&format!("<script type=\"text/plain\" id=\"file {name}\">{packed}</script>\n"));
            }
            _ => {}
        }
    }
    let map = json!({ "imports": scripts }).to_string();
    let boot = text(&dist.join("boot.js"))?;
    if boot.contains("</script") {
        return Err(Failure::new("this script would end its own element").at("boot.js"));
    }
    let icon = format!("data:image/svg+xml;base64,{}", STANDARD.encode(read(&dist.join("icon.svg"))?));
    let hashes = [&*map, FETCH, &*boot].map(|script| format!("'{}'", digest::sha256(script))).join(" ");
    let policy = format!(
        "default-src 'none'; script-src {hashes} 'wasm-unsafe-eval' data:; style-src 'unsafe-inline'; img-src data: blob:; \
         connect-src data: blob:; media-src blob:; worker-src blob:; base-uri 'none'; form-action 'none'"
    );
    let first = format!("<script type=\"importmap\">{map}</script><script>{FETCH}</script>");
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!(complete::POLICY, |meta| {
            meta.set_attribute("content", &policy)?;
            meta.after(&first, ContentType::Html);
            Ok(())
        }))
        .append_element_content_handler(element!(
            "link:not([rel=icon]), meta[property^='og:image']",
            |link| {
                link.remove();
                Ok(())
            }
        ))
        .append_element_content_handler(element!("link[rel=icon]", |link| {
            link.set_attribute("href", &icon)?;
            Ok(())
        }))
        .append_element_content_handler(element!("script[data-wasm]", |script| {
            script.remove_attribute("src");
            script.set_inner_content(&boot, ContentType::Html);
            Ok(())
        }))
        .append_element_content_handler(element!("body", |body| {
            // There are no pictures beside it.
            body.remove_attribute("data-posters");
            body.remove_attribute("data-films");
            body.append(&blocks, ContentType::Html);
            Ok(())
        }));
    rewrite_str(&text(&dist.join("index.html"))?, settings).or_fail("the page cannot be made one file")
}

fn packed(bytes: &[u8]) -> Outcome<String> {
    let mut packer = GzEncoder::new(Vec::new(), Compression::best());
    packer.write_all(bytes).or_fail("a file cannot be compressed")?;
    Ok(STANDARD.encode(packer.finish().or_fail("a file cannot be compressed")?))
}

fn text(file: &Path) -> Outcome<String> {
    fs::read_to_string(file)
        .or_fail("a part of the page cannot be read")
        .map_err(|failure| failure.at(file.display()))
}

fn read(file: &Path) -> Outcome<Vec<u8>> {
    fs::read(file).or_fail("a part of the page cannot be read").map_err(|failure| failure.at(file.display()))
}
