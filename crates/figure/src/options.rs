//! The options after the language of a code block. `npm/fence.js` and `npm/recraft_mkdocs.py` read the same ones.

use recraft_script::most_similar;

use crate::moment;

/// Options that are also attributes of the element `<recraft-lab>`.
const ATTRIBUTES: [&str; 15] = [
    "scenario", "size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "step",
    "title", "lang", "keys", "sandbox",
];
const FOR_PICTURES: [&str; 3] = ["animate", "from", "to"];
/// A comma before one of these continues the value of `controls`. Other commas separate options, as is usual in mdBook.
const CONTROLS: [&str; 8] = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools"];
const SEPARATORS: [char; 3] = [' ', ',', '\t'];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options<'a> {
    pub attributes: Vec<(&'a str, &'a str)>,
    pub at_us: Option<u64>,
    /// The beginning of an animation.
    pub from_us: Option<u64>,
    /// The end of an animation.
    pub to_us: Option<u64>,
    pub animate: bool,
    /// Whether the document shows the block as text.
    pub is_text: bool,
}

impl<'a> Options<'a> {
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<&'a str> {
        self.attributes.iter().rev().find(|(own, _)| *own == name).map(|(_, value)| *value)
    }

    /// Whether the figure shows the logs as rows, whatever its scenario says.
    #[must_use]
    pub fn shows_logs(&self) -> bool {
        self.attribute("layout") == Some("logs")
    }

    /// Reads `size=small at=300ms title="A crash"`.
    ///
    /// # Errors
    /// Names the option that does not exist, or the time that cannot be read.
    pub fn read(mut text: &'a str) -> Result<Self, String> {
        let mut options = Self::default();
        while let Some((name, value)) = next_option(&mut text) {
            match name {
                "text" => options.is_text = true,
                "animate" => options.animate = true,
                "from" => options.from_us = Some(moment(value)?),
                "to" => options.to_us = Some(moment(value)?),
                _ if ATTRIBUTES.contains(&name) => options.attributes.push((name, value)),
                _ => return Err(unknown(name)),
            }
        }
        options.at_us = options.attribute("at").map(moment).transpose()?;
        Ok(options)
    }
}

/// Takes the name and the value of the first option from a text.
fn next_option<'a>(text: &mut &'a str) -> Option<(&'a str, &'a str)> {
    let word = |text: &str| text.find(SEPARATORS).unwrap_or(text.len());
    let rest = Some(text.trim_start_matches(SEPARATORS)).filter(|rest| !rest.is_empty())?;
    let Some((name, _)) = rest[..word(rest)].split_once('=') else {
        *text = &rest[word(rest)..];
        return Some((&rest[..word(rest)], "1"));
    };
    let rest = &rest[name.len() + 1..];
    let mut end = word(rest);
    while let Some(more) = rest[end..].strip_prefix(',')
        && name == "controls"
        && CONTROLS.contains(&&more[..word(more)])
    {
        end += 1 + word(more);
    }
    let quoted = ['"', '\''].into_iter().find_map(|mark| rest.strip_prefix(mark)?.split_once(mark));
    let (value, after) = quoted.unwrap_or(rest.split_at(end));
    *text = after;
    Some((name, value))
}

fn unknown(name: &str) -> String {
    let all = [&ATTRIBUTES[..], &FOR_PICTURES, &["text"]].concat();
    match most_similar(name, all.iter().copied()) {
        Some(meant) => format!("there is no option {name}; did you mean {meant}?"),
        None => format!("there is no option {name}; the options are {}", all.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_can_have_spaces_and_commas() {
        let read = Options::read("title=\"Why, and text\" controls=play,timeline,lang=es,animate at='1min'")
            .unwrap();
        let expected =
            [("title", "Why, and text"), ("controls", "play,timeline"), ("lang", "es"), ("at", "1min")];
        assert_eq!(read.attributes, expected);
        assert_eq!((read.animate, read.is_text, read.at_us), (true, false, Some(60_000_000)));
        assert_eq!(Options::read("sise=large").unwrap_err(), "there is no option sise; did you mean size?");
    }

    #[test]
    fn all_readers_of_code_blocks_know_the_same_options() {
        for source in [include_str!("../../../npm/fence.js"), include_str!("../../../npm/recraft_mkdocs.py")]
        {
            let list = |name: &str| -> Vec<&str> {
                let (_, rest) = source.split_once(&format!("{name} = [")).unwrap();
                rest.split(']').next().unwrap().split('"').skip(1).step_by(2).collect()
            };
            assert_eq!((list("ATTRIBUTES"), list("FOR_PICTURES")), (ATTRIBUTES.into(), FOR_PICTURES.into()));
        }
    }
}
