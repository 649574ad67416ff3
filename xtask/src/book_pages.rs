//! Small changes to the pages that mdBook writes. Without them, the project would need copies of whole
//! templates.
//!
//! - The button of the table of contents is a label. The keyboard cannot reach it, and some screen readers do
//!   not announce its state.
//! - The scripts are at the end of the page, but browsers still load them before they show the page.
//! - On GitHub, the pages link to three files outside `docs/`. The book includes these files as pages of its own.
//! - An empty `unload` handler prevents browsers from keeping the page for the Back button. They report this
//!   as a problem.

use std::fs;
use std::path::Path;

use crate::failure::{Failure, OrFail, Outcome};
use crate::{preview, project};

const LABEL: &str =
    "<label id=\"mdbook-sidebar-toggle\" class=\"icon-button\" for=\"mdbook-sidebar-toggle-anchor\"";
const BUTTON: &str = "<button id=\"mdbook-sidebar-toggle\" class=\"icon-button\" type=\"button\"";
/// Links out of the book, and the pages of the book with the same content.
const OUTSIDE: [(&str, &str); 5] = [
    ("\"CONTRIBUTING.html", "\"contributing.html"),
    ("../CONTRIBUTING.html", "contributing.html"),
    ("../ARCHITECTURE.html", "architecture.html"),
    ("../README.html#get-the-lab", "get-the-lab.html"),
    // The README is one folder above the pages to which it links.
    ("<a href=\"docs/", "<a href=\""),
];
const UNLOAD: &str = "window.onunload = function() { };";

/// Changes the pages in this folder. Call it before the lab is copied there.
pub fn mend(folder: &Path) -> Outcome {
    for file in project::files(folder)? {
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let mended: fn(&str) -> Option<String> =
            match file.extension().and_then(|extension| extension.to_str()) {
                // The separate page with the table of contents does not have this button.
                Some("html") if name != "toc.html" => page,
                Some("js") if name.starts_with("book-") => without_unload,
                _ => continue,
            };
        let text = fs::read_to_string(&file).or_fail("a page of the book cannot be read")?;
        let text = mended(&text).ok_or_else(|| {
            Failure::new("mdBook no longer writes what is to be mended")
                .at(file.display())
                .advice("look at xtask/src/book_pages.rs: perhaps it need not be mended any more")
        })?;
        fs::write(&file, text).or_fail("a page of the book cannot be written")?;
    }
    Ok(())
}

/// An old address only leads to the new one, and stays as it is.
fn page(page: &str) -> Option<String> {
    if page.contains("http-equiv=\"refresh\"") {
        return Some(page.to_owned());
    }
    preview::with_address(&with_late_scripts(&with_button(&inside(page))?)?).ok()
}

fn inside(page: &str) -> String {
    OUTSIDE.iter().fold(page.to_owned(), |page, (outside, inside)| page.replace(outside, inside))
}

fn with_button(page: &str) -> Option<String> {
    let (before, rest) = page.split_once(LABEL)?;
    let (inside, after) = rest.split_once("</label>")?;
    Some(format!("{before}{BUTTON}{inside}</button>{after}"))
}

/// Scripts after the text run when the page has been read. They keep their order.
fn with_late_scripts(page: &str) -> Option<String> {
    let (text, end) = page.split_once("</main>")?;
    let late = end.replace("<script src=", "<script defer src=");
    (late != end).then(|| format!("{text}</main>{late}"))
}

fn without_unload(script: &str) -> Option<String> {
    script.contains(UNLOAD).then(|| script.replacen(UNLOAD, "", 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_label_becomes_a_button_and_nothing_else_changes() {
        let page = format!("<p>{LABEL} title=\"Contents\"><i>=</i>\n</label><label>other</label>");
        let expected = format!("<p>{BUTTON} title=\"Contents\"><i>=</i>\n</button><label>other</label>");
        assert_eq!(with_button(&page), Some(expected));
        assert_eq!(with_button("<label>other</label>"), None);
    }

    #[test]
    fn a_page_that_leads_to_a_new_address_stays_as_it_is() {
        let old = "<meta http-equiv=\"refresh\" content=\"0; URL=watching.html\">";
        assert_eq!(page(old).as_deref(), Some(old));
        assert_eq!(page("<main></main>"), None);
    }

    #[test]
    fn links_out_of_the_book_lead_to_its_own_pages() {
        assert_eq!(inside("<a href=\"../CONTRIBUTING.html#test\">"), "<a href=\"contributing.html#test\">");
        assert_eq!(inside("<a href=\"CONTRIBUTING.html\">"), "<a href=\"contributing.html\">");
    }

    #[test]
    fn only_scripts_after_the_main_text_are_deferred() {
        let page = "<script src=\"a.js\"></script><main>x</main><script>let b;</script><script src=\"c.js\"></script>";
        let expected = "<script src=\"a.js\"></script><main>x</main><script>let b;</script><script defer src=\"c.js\"></script>";
        assert_eq!(with_late_scripts(page).as_deref(), Some(expected));
        assert_eq!(with_late_scripts("<main></main>"), None);
    }

    #[test]
    fn the_unload_handler_is_removed_from_the_script() {
        assert_eq!(without_unload(&format!("a;{UNLOAD}b;")).as_deref(), Some("a;b;"));
        assert_eq!(without_unload("a;b;"), None);
    }
}
