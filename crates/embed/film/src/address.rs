//! Addresses of pictures, as documents write them.

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// What ends or breaks an address in an attribute, whichever quotes the attribute has.
const PICTURE: &AsciiSet = &CONTROLS.add(b'"').add(b'\'').add(b'#').add(b'%').add(b'<').add(b'>').add(b'&');
/// What means something else in an address, or ends it in Markdown.
const PATH: &AsciiSet = &PICTURE
    .add(b' ')
    .add(b'?')
    .add(b':')
    .add(b'\\')
    .add(b'(')
    .add(b')')
    .add(b'[')
    .add(b']')
    .add(b'`')
    .add(b'{')
    .add(b'}')
    .add(b'|')
    .add(b'^');

/// A picture as a `data:` address, for pages without a separate file.
#[must_use]
pub fn data_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", encoded(svg.trim_end(), PICTURE))
}

/// The address of a file with this path, for a document that refers to it.
#[must_use]
pub fn path_address(path: &str) -> String {
    encoded(&path.replace(std::path::MAIN_SEPARATOR, "/"), PATH)
}

/// Letters of other alphabets stay as they are: browsers encode them, and people can read them.
fn encoded(text: &str, set: &'static AsciiSet) -> String {
    let mut out = String::with_capacity(text.len());
    for part in text.split_inclusive(|c: char| !c.is_ascii()) {
        let ascii = part.trim_end_matches(|c: char| !c.is_ascii());
        out.extend(utf8_percent_encode(ascii, set));
        out.push_str(&part[ascii.len()..]);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_with_any_characters_is_one_address() {
        assert_eq!(
            path_address("my figs/C# 100%/größe (1).svg"),
            "my%20figs/C%23%20100%25/größe%20%281%29.svg"
        );
        assert_eq!(path_address("/tmp/figures/readme-a-crash.svg"), "/tmp/figures/readme-a-crash.svg");
    }
}
