//! Puts the essay of the book beside the lab, so that each copy of the lab has it without mdBook.
//!
//! Its pictures are in the repository: `recraft markdown` draws them. So the quick page needs no native build of the simulator.
//! The release page has films instead.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Parser, Tag, TagEnd, html};

use crate::failure::{Failure, OrFail, Outcome};
use crate::{preview, project};

/// How the names of its text, its page and its pictures begin.
pub const NAME: &str = "how-a-cluster-splits";

/// The text of the essay.
pub fn source() -> PathBuf {
    project::root().join(format!("docs/{NAME}.md"))
}

/// Adds the essay with the pictures of the repository in its figures.
pub fn add_with_pictures(folder: &Path) -> Outcome {
    let text = fs::read_to_string(source()).or_fail("the essay cannot be read")?;
    let text = with_labs(&text).ok_or_else(|| {
        Failure::new("a scenario has no picture")
            .at(project::shown(&source()))
            .advice("run `recraft markdown` with this file")
    })?;
    add(folder, &text)?;
    project::copy(&project::root().join("docs").join(NAME), &folder.join(NAME))
}

/// Adds the page of the essay. `text` is its Markdown, with an element for each figure.
pub fn add(folder: &Path, text: &str) -> Outcome {
    let frame =
        fs::read_to_string(project::root().join("assets/essay.html")).or_fail("the essay cannot be read")?;
    let page = preview::with_address(&frame.replace("<!-- text -->", &as_html(text)))?;
    fs::write(folder.join(format!("{NAME}.html")), page).or_fail("the essay cannot be written")
}

/// A copy of the lab has no manual beside it, so a link to another page of the manual keeps only its words.
fn as_html(text: &str) -> String {
    let mut is_left_out = false;
    let events = Parser::new(text).filter(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            is_left_out = dest_url.contains(".md") && !dest_url.contains("://");
            !is_left_out
        }
        Event::End(TagEnd::Link) => !is_left_out,
        _ => true,
    });
    let mut body = String::new();
    html::push_html(&mut body, events);
    body
}

/// Puts each picture into a live figure with its scenario. The options of a block are valid attributes.
fn with_labs(text: &str) -> Option<String> {
    let text = text.replace("\r\n", "\n");
    let mut parts = text.split("<!-- recraft ");
    let mut out = parts.next()?.to_owned();
    for part in parts {
        let (options, rest) = part.split_once('\n')?;
        let (code, rest) = rest.split_once("-->")?;
        let (picture, rest) = rest.split_once("<!-- /recraft -->")?;
        let script = if code.is_empty() {
            String::new()
        } else {
            format!("<script type=\"text/recraft\">\n{code}</script>")
        };
        out += &format!("<recraft-lab lang=en {options}>\n\n{script}{picture}</recraft-lab>{rest}");
    }
    (!out.contains("```recraft")).then_some(out)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_links_into_the_manual_become_plain_words() {
        assert_eq!(
            super::as_html("[Times](results.md#split) of [Raft](https://raft.example/a.md)"),
            "<p>Times of <a href=\"https://raft.example/a.md\">Raft</a></p>\n"
        );
    }
}
