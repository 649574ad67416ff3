//! The options of an embedded lab. They are in its address, beside those of [every
//! link](recraft_session::link):
//!
//! `embed.html?controls=title,caption,play,step,timeline,speed,clock,tools|all|few|none
//! &allow-origin=https://host.example`
//!
//! (or `?embed=1 …` with the page itself, which loads more at once). `assets/embed.js` reads four more
//! before the program is loaded: `size`, `start`, `autoplay` and `film`.

use recraft_i18n::t;

/// The parts of an embedded lab that can be hidden. Links and the style sheet use the same names.
pub const PARTS: [&str; 8] = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools"];

const NOBODY: &str = "nobody";

/// The options in the address of an embedded lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Embed {
    /// The hidden parts, each as a CSS class of the page: `no-speed`.
    pub without: String,
    /// Whether the address does not list controls. Then the lab shows one row with the most important ones.
    pub bare: bool,
    /// Whether a bare lab has only the controls that lead through its run. This is the default of a small one.
    pub few: bool,
    /// The only origin whose messages are accepted.
    pub allow_origin: Option<String>,
    /// The rest of the query, which the whole page reads.
    pub rest: String,
}

impl Embed {
    /// Whether this one of the [parts](PARTS) is shown.
    pub fn shows(&self, part: &str) -> bool {
        self.without.split(' ').all(|hidden| hidden.strip_prefix("no-") != Some(part))
    }

    /// The language and the theme, for the case that the whole page opens a run of its own.
    pub fn looks(&self) -> String {
        let looks =
            self.rest.split('&').filter(|pair| pair.starts_with("lang=") || pair.starts_with("theme="));
        looks.collect::<Vec<_>>().join("&")
    }
}

/// Reads the query of the address of an embedded lab. The sentences say which options are not valid.
pub fn parse(query: &str, is_origin: impl Fn(&str) -> bool) -> (Embed, Vec<String>) {
    let mut shown = None;
    let mut allow_origin = None;
    let mut rest = Vec::new();
    let mut problems = Vec::new();
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, "1"));
        match name {
            "controls" => shown = Some(value),
            "allow-origin" if is_origin(value) => allow_origin = Some(value.to_string()),
            "allow-origin" => {
                // The author of the link wants to restrict access. So an invalid origin must not allow all
                // origins.
                allow_origin = Some(NOBODY.into());
                problems.push(t!("The allowed origin in this link is not valid. Write only the origin, for example https://host.example.").into());
            }
            "embed" | "size" | "start" | "autoplay" | "film" => {}
            _ => rest.push(pair),
        }
    }
    let is_small = query.split('&').any(|pair| pair == "size=small");
    let few = shown == Some("few") || (shown.is_none() && is_small);
    if few {
        shown = None;
    }
    let names = shown.map(|shown| shown.split(',').filter(|name| !name.is_empty()).collect::<Vec<_>>());
    let names = names.filter(|names| names != &["all"]);
    let unknown = names.iter().flatten().find(|name| **name != "none" && !PARTS.contains(name));
    if unknown.is_some() {
        problems.push(t!(
            "This link asks for controls that do not exist. The valid values are {controls}, all and none.",
            controls = PARTS.join(", ") + ", few"
        ));
    }
    let left_out = PARTS.iter().filter(|part| names.as_ref().is_some_and(|names| !names.contains(part)));
    let without = left_out.map(|part| format!("no-{part}")).collect::<Vec<_>>().join(" ");
    (Embed { without, bare: shown.is_none(), few, allow_origin, rest: rest.join("&") }, problems)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(query: &str) -> (Embed, Vec<String>) {
        parse(query, |text| text.starts_with("https://"))
    }

    #[test]
    fn embedded_labs_show_all_parts_unless_some_are_listed() {
        assert_eq!((read("embed=1").0.without.as_str(), read("embed=1").0.bare), ("", true));
        let all = read("embed=1&controls=all").0;
        assert_eq!((all.without.as_str(), all.bare), ("", false));
        assert_eq!(
            read("embed=1&controls=play,timeline").0.without,
            "no-title no-caption no-step no-speed no-clock no-tools"
        );
        assert_eq!(read("embed=1&controls=none").0.without.split(' ').count(), PARTS.len());
    }

    #[test]
    fn a_small_figure_has_few_controls_unless_its_author_lists_others() {
        for query in ["size=small", "size=large&controls=few"] {
            let (embed, problems) = read(query);
            assert!(embed.few && embed.bare && embed.shows("caption") && problems.is_empty(), "{query}");
        }
        for query in ["size=medium", "size=small&controls=all", "size=small&controls=play"] {
            assert!(!read(query).0.few, "{query}");
        }
    }

    #[test]
    fn other_parameters_are_kept_for_the_full_page() {
        let (embed, problems) = read("embed=1&story=merge&size=large&controls=none&seed=3");
        assert_eq!((embed.rest.as_str(), problems.len()), ("story=merge&seed=3", 0));
        assert_eq!(read("embed=1&play=1&theme=dark&lang=es&scenario=merge").0.looks(), "theme=dark&lang=es");
    }

    #[test]
    fn an_invalid_origin_does_not_allow_any_page() {
        let (embed, problems) = read("embed=1&allow-origin=host.example&controls=lasers");
        assert_eq!((embed.allow_origin.as_deref(), problems.len()), (Some(NOBODY), 2));
        assert_eq!(
            read("embed=1&allow-origin=https://a.example").0.allow_origin.as_deref(),
            Some("https://a.example")
        );
    }
}
