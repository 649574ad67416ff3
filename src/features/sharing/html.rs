//! The HTML that shows a run in another page.

use recraft_i18n::xml::escape;

use super::address::Address;
use crate::browser::Home;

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

    /// Attributes are easier to read and to change, but only `link` takes every address.
    fn element(&self) -> String {
        let options = &self.address.options;
        let mut html = format!("<recraft-lab title=\"{}\"", escape(self.title));
        if self.address.needs_fragment || options.iter().any(|(name, _)| !ATTRIBUTES.contains(name)) {
            html += &format!(" link=\"{}\"", escape(&self.address.place(self.fragment)));
        } else {
            for (name, value) in options {
                html += &format!(" {name}=\"{value}\"");
            }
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
        element(&named(&[("lesson", "a"), ("us", "5")]), "link=\"?lesson=a&amp;us=5\"");
        element(&named(&[("practice", "a-r7"), ("step", "2")]), "link=\"?practice=a-r7&amp;step=2\"");
        let turn = Address { needs_fragment: true, ..named(&[("you", "n3")]) };
        element(&turn, "link=\"?you=n3#r=AQ&amp;us=5\"");
    }
}
