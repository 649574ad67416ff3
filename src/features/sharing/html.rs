//! The HTML that shows a run in another page.

use recraft_scene::svg::escape;

use crate::activity::Activity;
use crate::browser::Home;
use crate::session::Session;

/// What other pages can call the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    pub title: String,
    /// The option of an address that shows the same, such as `scenario=merge`. Only for a scenario or a lesson at its
    /// beginning, or if a link would have no captions.
    pub option: Option<String>,
    /// The option for the layout, if the reader has chosen one.
    pub layout: Option<String>,
}

impl Named {
    pub fn of(activity: &Activity, session: &Session) -> Self {
        let shows_the_same = session.lesson().is_some_and(|card| match activity {
            Activity::Course(_) => !card.left,
            Activity::Library(_) => !card.left && card.place == 0,
            _ => false,
        });
        let option = activity.option().filter(|_| shows_the_same);
        Self { title: session.title().to_string(), option, layout: None }
    }
}

/// `address` is that of this page, and `link` is the part of a link after the `#`.
pub fn of(home: Home, address: &str, link: &str, named: &Named) -> String {
    let (folder, file) = address.rsplit_once('/').unwrap_or(("", address));
    let title = escape(&named.title);
    let (options, hash) = match &named.option {
        Some(option) => (format!("size=fill&amp;{option}"), String::new()),
        None => ("size=fill".to_owned(), format!("#{link}")),
    };
    let options = named.layout.iter().fold(options, |options, layout| format!("{options}&amp;{layout}"));
    let layout =
        named.layout.as_ref().map(|layout| format!(" {}\"", layout.replace('=', "=\""))).unwrap_or_default();
    let page = match home {
        Home::Folder => format!("{folder}/embed.html?"),
        // On the web, the whole address is useful. On a disk, only the file's name is.
        Home::File if address.starts_with("http") => format!("{address}?embed=1&amp;"),
        Home::File => format!("{file}?embed=1&amp;"),
        Home::Package => {
            return format!("<recraft-lab title=\"{title}\"{layout} link=\"#{link}\"></recraft-lab>");
        }
    };
    format!(
        "<iframe src=\"{page}{options}{hash}\" width=\"100%\" height=\"500\" style=\"border: 0\" loading=\"lazy\" \
         allow=\"clipboard-write; fullscreen\" title=\"{title}\"></iframe>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_fits_the_place_of_the_lab() {
        let run = Named { title: "A \"run\"".into(), ..Named::default() };
        let merge = Named { title: "Merge".into(), option: Some("scenario=merge".into()), layout: None };
        let begins = |home, address, named, begin: &str| {
            let html = of(home, address, "r=AQ&us=5", named);
            assert!(html.starts_with(begin), "{html}");
        };
        let web = "https://lab.example/a/";
        begins(
            Home::Folder,
            web,
            &run,
            "<iframe src=\"https://lab.example/a/embed.html?size=fill#r=AQ&us=5\"",
        );
        begins(
            Home::Folder,
            web,
            &merge,
            "<iframe src=\"https://lab.example/a/embed.html?size=fill&amp;scenario=merge\"",
        );
        let disk = "file:///home/me/recraft-lab.html";
        begins(
            Home::File,
            disk,
            &merge,
            "<iframe src=\"recraft-lab.html?embed=1&amp;size=fill&amp;scenario=merge\"",
        );
        begins(
            Home::Package,
            "blob:https://docs.example/1",
            &run,
            "<recraft-lab title=\"A &quot;run&quot;\" link=\"#r=AQ&us=5\"",
        );
    }
}
