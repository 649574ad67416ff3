//! Small changes to the pages that mdBook writes. Without them, the project would need copies of whole
//! templates.
//!
//! - The button of the table of contents is a label. The keyboard cannot reach it, and some screen readers do
//!   not announce its state.
//! - The scripts are at the end of the page, but browsers still load them before they show the page.
//! - Links between the manual and the rest of the repository are written for GitHub, where the folders differ.
//! - An empty `unload` handler prevents browsers from keeping the page for the Back button. They report this
//!   as a problem.

use std::fs;
use std::path::Path;

use lol_html::{RewriteStrSettings, element, rewrite_str};

use crate::failure::{Failure, OrFail, Outcome};
use crate::{book_appendix, preview, project};

const LABEL: &str =
    "<label id=\"mdbook-sidebar-toggle\" class=\"icon-button\" for=\"mdbook-sidebar-toggle-anchor\"";
const BUTTON: &str = "<button id=\"mdbook-sidebar-toggle\" class=\"icon-button\" type=\"button\"";
const UNLOAD: &str = "window.onunload = function() { };";

/// Changes the pages in this folder. Call it before the lab is copied there.
pub fn mend(folder: &Path) -> Outcome {
    for file in project::files(folder)? {
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        // The separate page with the table of contents has neither the button nor the text.
        let is_page = file.extension().is_some_and(|extension| extension == "html") && name != "toc.html";
        let is_script =
            file.extension().is_some_and(|extension| extension == "js") && name.starts_with("book-");
        if !is_page && !is_script {
            continue;
        }
        let text = fs::read_to_string(&file).or_fail("a page of the book cannot be read")?;
        let mended = if is_script {
            without_unload(&text)
        } else if file.starts_with(folder.join(book_appendix::FOLDER)) {
            page(&text, book_appendix::link_from_appendix)
        } else {
            page(&text, book_appendix::link_from_manual)
        };
        let text = mended.ok_or_else(|| {
            Failure::new("mdBook no longer writes what is to be mended")
                .at(file.display())
                .advice("look at xtask/src/book_pages.rs: perhaps it need not be mended any more")
        })?;
        fs::write(&file, text).or_fail("a page of the book cannot be written")?;
    }
    Ok(())
}

/// An old address only leads to the new one, and stays as it is.
fn page(page: &str, adapt_link: fn(&str) -> String) -> Option<String> {
    if page.contains("http-equiv=\"refresh\"") {
        return Some(page.to_owned());
    }
    preview::with_address(&with_late_scripts(&with_button(&with_links(page, adapt_link)?)?)?).ok()
}

/// Adapts the links and pictures in the text of the page.
fn with_links(page: &str, adapt_link: fn(&str) -> String) -> Option<String> {
    let mut settings = RewriteStrSettings::new();
    for name in ["href", "src", "srcset"] {
        settings =
            settings.append_element_content_handler(element!(format!("main [{name}]"), move |element| {
                let link = element.get_attribute(name).unwrap_or_default();
                let adapted = adapt_link(&link);
                if adapted != link {
                    element.set_attribute(name, &adapted)?;
                }
                Ok(())
            }));
    }
    rewrite_str(page, settings).ok()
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
        assert_eq!(page(old, str::to_uppercase).as_deref(), Some(old));
        assert_eq!(page("<main></main>", str::to_uppercase), None);
    }

    #[test]
    fn only_the_links_in_the_text_are_adapted() {
        let page = r#"<a href="a"></a><main><a href="b">href="c"</a><img src="d"></main>"#;
        let expected = r#"<a href="a"></a><main><a href="B">href="c"</a><img src="D"></main>"#;
        assert_eq!(with_links(page, str::to_uppercase).as_deref(), Some(expected));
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
