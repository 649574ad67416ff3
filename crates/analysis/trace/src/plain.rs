//! Turns the bytes of a file into text.

/// The text of a file without colours. `PowerShell` writes UTF-16, and other programs write UTF-8. Bytes that
/// are not text do not stop the reader.
#[must_use]
pub fn plain(bytes: Vec<u8>) -> String {
    let wide = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.as_chunks::<2>().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    let text = match bytes[..] {
        [0xff, 0xfe, ..] | [_, 0, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, _, ..] => wide(u16::from_be_bytes),
        _ => String::from_utf8(bytes)
            .unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned()),
    };
    // Some old programs end a line only with this character.
    let text = if !text.contains('\n') && text.contains('\r') { text.replace('\r', "\n") } else { text };
    // Web pages and chats replace a space by one at which a line does not break.
    let text = if text.contains('\u{a0}') { text.replace('\u{a0}', " ") } else { text };
    if text.starts_with('\u{feff}') || text.as_bytes().contains(&0x1b) {
        without_colours(text.trim_start_matches('\u{feff}'))
    } else {
        text
    }
}

/// A colour begins with the character ESC, and ends with a letter.
fn without_colours(text: &str) -> String {
    let mut parts = text.split('\u{1b}');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|c: char| c.is_ascii_alphabetic() || c == '\n').unwrap_or(part.len());
        let rest = &part[end..];
        out.push_str(rest.strip_prefix(|c: char| c.is_ascii_alphabetic()).unwrap_or(rest));
    }
    out
}
