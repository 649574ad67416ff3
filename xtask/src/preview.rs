//! The picture that chats and social networks show for a link. Most of them need its whole address, which only the
//! publisher knows.

use lol_html::{RewriteStrSettings, element, rewrite_str};

use crate::failure::{OrFail, Outcome};

pub const PICTURE: &str = "preview.png";

/// The address at which the lab will be, if the publisher has given it.
pub fn lab() -> Option<String> {
    std::env::var("RECRAFT_LAB").ok().filter(|lab| !lab.is_empty())
}

pub fn with_address(page: &str) -> Outcome<String> {
    lab().map_or_else(|| Ok(page.to_owned()), |lab| at(&lab, page))
}

fn at(lab: &str, page: &str) -> Outcome<String> {
    let address = format!("{}/{PICTURE}", lab.trim_end_matches("index.html").trim_end_matches('/'));
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!("meta[property='og:image']", |meta| Ok(
            meta.set_attribute("content", &address)?
        )));
    rewrite_str(page, settings).or_fail("the page cannot name its picture")
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_page_that_people_share_gets_the_whole_address_of_its_picture() {
        for (lab, page) in [
            ("https://lab.example/a", include_str!("../../index.html")),
            ("https://lab.example/a/", include_str!("../../assets/essay.html")),
            ("https://lab.example/a/index.html", include_str!("../../docs/theme/head.hbs")),
        ] {
            let page = super::at(lab, page).unwrap();
            assert!(
                page.contains("og:title") && page.contains("\"https://lab.example/a/preview.png\""),
                "{page}"
            );
        }
    }
}
