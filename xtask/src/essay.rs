//! Puts the essay of the book beside the lab, so that each copy of the lab has it without mdBook.
//!
//! Its pictures are in the repository: `recraft markdown` draws them. So this needs no native build of the simulator.

use std::fs;
use std::path::Path;

use pulldown_cmark::{Parser, html};

use crate::failure::{Failure, OrFail, Outcome};
use crate::{preview, project};

/// How the names of its text, its page and its pictures begin.
pub const NAME: &str = "how-a-cluster-splits";

pub fn add(folder: &Path) -> Outcome {
    let read =
        |path: &str| fs::read_to_string(project::root().join(path)).or_fail("the essay cannot be read");
    let source = format!("docs/{NAME}.md");
    let text = with_labs(&read(&source)?).ok_or_else(|| {
        Failure::new("a scenario has no picture").at(&source).advice("run `recraft markdown` with this file")
    })?;
    let mut body = String::new();
    html::push_html(&mut body, Parser::new(&text));
    let page = preview::with_address(&read("assets/essay.html")?.replace("<!-- text -->", &body))?;
    fs::write(folder.join(format!("{NAME}.html")), page).or_fail("the essay cannot be written")?;
    project::copy(&project::root().join("docs").join(NAME), &folder.join(NAME))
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
