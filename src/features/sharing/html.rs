//! The HTML that shows a run in another page.

use recraft_protocol::edition::Edition;
use recraft_scene::svg::escape;

use crate::browser::Home;

use super::address::Address;

/// The options that the element of the npm package has as attributes.
const ATTRIBUTES: [&str; 5] = ["lesson", "scenario", "seed", "step", "layout"];

pub struct Figure<'a> {
    pub title: &'a str,
    pub address: &'a Address,
    /// The link of the run, without its `#`.
    pub fragment: &'a str,
}

impl Figure<'_> {
    /// `lab` is the address of this page.
    pub fn html(&self, home: Home, lab: &str) -> String {
        let (folder, file) = lab.rsplit_once('/').unwrap_or(("", lab));
        let (page, options) = match home {
            Home::Folder => (format!("{folder}/embed.html"), "size=fill"),
            // On the web, the whole address is useful. On a disk, only the file's name is.
            Home::File if lab.starts_with("http") => (lab.to_owned(), "embed=1&size=fill"),
            Home::File => (file.to_owned(), "embed=1&size=fill"),
            Home::Package => return self.element(),
        };
        let place = escape(&self.address.place_with(options, self.fragment));
        let title = escape(self.title);
        format!(
            "<iframe src=\"{page}{place}\" width=\"100%\" height=\"500\" style=\"border: 0\" loading=\"lazy\" \
             allow=\"clipboard-write; fullscreen\" title=\"{title}\"></iframe>"
        )
    }

    /// An option that is no attribute is left out. Then the element gets the run itself, which has its moment and its edition.
    fn element(&self) -> String {
        let options = &self.address.options;
        let is_enough = |(name, value): &(&str, String)| {
            ATTRIBUTES.contains(name) || (*name == "edition" && *value == Edition::LATEST.to_string())
        };
        let is_named = !self.address.needs_fragment && options.iter().all(is_enough);
        let is_between_steps = options.iter().any(|(name, _)| *name == "us");
        let kept: &[&str] = match (is_named, is_between_steps) {
            (true, _) => &ATTRIBUTES,
            (false, false) => &["step", "layout"],
            (false, true) => &["layout"],
        };
        let mut html = format!("<recraft-lab title=\"{}\"", escape(self.title));
        for (name, value) in options.iter().filter(|(name, _)| kept.contains(name)) {
            html += &format!(" {name}=\"{value}\"");
        }
        if !is_named {
            html += &format!(" link=\"#{}\"", escape(self.fragment));
        }
        html + "></recraft-lab>"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_fits_the_place_of_the_lab() {
        let run = Address { needs_fragment: true, ..Address::default() };
        let named = |options: &[(&'static str, &str)]| Address {
            options: options.iter().map(|&(name, value)| (name, value.to_owned())).collect(),
            ..Address::default()
        };
        let merge = named(&[("scenario", "merge"), ("step", "2")]);
        let begins = |home, lab, address: &Address, begin: &str| {
            let html = Figure { title: "A \"run\"", address, fragment: "r=AQ&us=5" }.html(home, lab);
            assert!(html.starts_with(begin), "{html}");
        };
        let web = "https://lab.example/a/";
        begins(
            Home::Folder,
            web,
            &run,
            "<iframe src=\"https://lab.example/a/embed.html?size=fill#r=AQ&amp;us=5\"",
        );
        begins(
            Home::Folder,
            web,
            &merge,
            "<iframe src=\"https://lab.example/a/embed.html?size=fill&amp;scenario=merge&amp;step=2\"",
        );
        begins(
            Home::File,
            "file:///home/me/recraft-lab.html",
            &merge,
            "<iframe src=\"recraft-lab.html?embed=1&amp;size=fill&amp;scenario=merge&amp;step=2\"",
        );
        let element = |address: &Address, attributes: &str| {
            let whole = format!("<recraft-lab title=\"A &quot;run&quot;\" {attributes}></recraft-lab>");
            begins(Home::Package, "blob:https://docs.example/1", address, &whole);
        };
        element(&run, "link=\"#r=AQ&amp;us=5\"");
        element(&merge, "scenario=\"merge\" step=\"2\"");
        element(
            &named(&[("lesson", "a"), ("edition", "1"), ("step", "2")]),
            "step=\"2\" link=\"#r=AQ&amp;us=5\"",
        );
        element(&named(&[("lesson", "a"), ("step", "2"), ("us", "5")]), "link=\"#r=AQ&amp;us=5\"");
    }
}
