//! The options after the language of a code block. `npm/fence.js` and `npm/recraft_mkdocs.py` read the same ones.
//!
//! The examples in `tests/options/examples.json` test all three readers. In each, `info` is the text after the fence.
//! A figure gets its `attributes`, in which `true` is a flag without a value. `unknown` lists the options that do not
//! exist. With neither, the block stays text. To add an option, change all three readers and add an example.

use recraft_scenario::most_similar;

use crate::moment;

/// Options that are also attributes of the element `<recraft-lab>`.
const ATTRIBUTES: [&str; 15] = [
    "scenario", "size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "step",
    "title", "lang", "keys", "sandbox",
];
const FOR_PICTURES: [&str; 3] = ["animate", "from", "to"];
/// The words that can stand in a list of `controls`. There, `none` adds nothing.
const CONTROLS: [&str; 9] =
    ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools", "none"];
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
    let rest = text.trim_start_matches(SEPARATORS);
    let word = first_word(rest);
    if word.is_empty() {
        return None;
    }
    match word.split_once('=') {
        Some((name, _)) if !name.is_empty() => {
            let (value, after) = split_value(name, &rest[name.len() + 1..]);
            *text = after;
            Some((name, value))
        }
        _ => {
            *text = &rest[word.len()..];
            Some((word, "1"))
        }
    }
}

/// The value with which a text begins, and the text after it.
fn split_value<'a>(name: &str, text: &'a str) -> (&'a str, &'a str) {
    for mark in ['"', '\''] {
        if let Some(quoted) = text.strip_prefix(mark)
            && let Some(parts) = quoted.split_once(mark)
        {
            return parts;
        }
    }
    let mut end = first_word(text).len();
    while let Some(word) = text[end..].strip_prefix(',').map(first_word)
        && continues_value(name, word)
    {
        end += 1 + word.len();
    }
    text.split_at(end)
}

/// Whether a word after a comma still belongs to the value of an option. Other commas separate options, as is usual in
/// mdBook.
fn continues_value(name: &str, word: &str) -> bool {
    match name {
        "controls" => CONTROLS.contains(&word),
        "title" => {
            let option = word.split('=').next().unwrap_or_default();
            !word.is_empty() && !names().contains(&option)
        }
        _ => false,
    }
}

fn first_word(text: &str) -> &str {
    text.split(SEPARATORS).next().unwrap_or_default()
}

fn names() -> Vec<&'static str> {
    [&ATTRIBUTES[..], &FOR_PICTURES, &["text"]].concat()
}

fn unknown(name: &str) -> String {
    let all = names();
    match most_similar(name, all.iter().copied()) {
        Some(meant) => format!("there is no option {name}; did you mean {meant}?"),
        None => format!("there is no option {name}; the options are {}", all.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Map, Value};

    use super::*;
    use crate::fences::{Piece, pieces};

    /// The attributes of the figure for a block, or `None` if the block stays text.
    fn attributes(info: &str) -> Result<Option<Map<String, Value>>, String> {
        let markdown = format!("```{info}\ncluster 3\n```\n");
        for piece in pieces(&markdown) {
            let Piece::Block(block) = piece else { continue };
            let options = Options::read(&block.options)?;
            if !options.is_text {
                let names = options.attributes.iter().map(|(name, _)| *name);
                return Ok(Some(names.map(|name| (name.into(), options.attribute(name).into())).collect()));
            }
        }
        Ok(None)
    }

    #[test]
    fn the_examples_for_all_readers_hold() {
        let examples: Vec<Value> =
            serde_json::from_str(include_str!("../tests/options/examples.json")).unwrap();
        for example in examples {
            let read = attributes(example["info"].as_str().unwrap());
            if let Some(first) = example["unknown"][0].as_str() {
                assert_eq!(read, Err(unknown(first)), "{example}");
                continue;
            }
            let mut expected = example["attributes"].as_object().cloned();
            for value in expected.iter_mut().flat_map(Map::values_mut) {
                if *value == true {
                    *value = "1".into();
                }
            }
            assert_eq!(read, Ok(expected), "{example}");
        }
    }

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
        for source in
            [include_str!("../../../../npm/fence.js"), include_str!("../../../../npm/recraft_mkdocs.py")]
        {
            let list = |name: &str| -> Vec<&str> {
                let (_, rest) = source.split_once(&format!("{name} = [")).unwrap();
                rest.split(']').next().unwrap().split('"').skip(1).step_by(2).collect()
            };
            assert_eq!(list("ATTRIBUTES"), ATTRIBUTES);
            assert_eq!(list("FOR_PICTURES"), FOR_PICTURES);
            assert_eq!(list("CONTROLS"), CONTROLS);
        }
    }
}
