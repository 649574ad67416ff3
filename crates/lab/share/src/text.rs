//! The characters of a link: version, packing and content, as base64url without padding.

use base64ct::{Base64UrlUnpadded, Encoding};
use recraft_sim::codec::Unreadable;

use crate::{LinkError, TEXT_MAX, VERSION};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Packing {
    Plain,
    /// Compressed with Deflate (RFC 1951, without a header).
    Deflated,
}

/// Writes the characters of a link.
#[must_use]
pub fn write(packing: Packing, packed: &[u8]) -> String {
    let mut bytes = vec![VERSION, packing as u8];
    bytes.extend_from_slice(packed);
    Base64UrlUnpadded::encode_string(&bytes)
}

/// Reads the characters of a link, but does not unpack them. It ignores line breaks and spaces, and
/// punctuation after the link.
///
/// # Errors
/// Says what is wrong with the text.
pub fn read(text: &str) -> Result<(Packing, Vec<u8>), LinkError> {
    if text.len() > TEXT_MAX {
        return Err(LinkError::TooLong);
    }
    let text = text.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_');
    let letters: String = text.chars().filter(|c| !c.is_whitespace()).collect();
    let bytes = decode(&letters)?;
    let packing = match *bytes {
        [] | [VERSION] => return Err(LinkError::CutOff),
        [VERSION, 0, ..] => Packing::Plain,
        [VERSION, 1, ..] => Packing::Deflated,
        [VERSION, other, ..] => return Err(LinkError::Damaged(Unreadable::Kind(other.into()))),
        [other, ..] => return Err(LinkError::Version(other)),
    };
    Ok((packing, bytes[2..].to_vec()))
}

fn decode(letters: &str) -> Result<Vec<u8>, LinkError> {
    let strange = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    match Base64UrlUnpadded::decode_vec(letters) {
        Ok(bytes) => Ok(bytes),
        Err(_) if letters.contains(strange) => Err(LinkError::Damaged(Unreadable::Text)),
        // The last character is incomplete, so the end is missing.
        Err(_) => Err(LinkError::CutOff),
    }
}

/// Unpacks without the help of a browser.
///
/// # Errors
/// If the content is damaged, or too large.
#[cfg(feature = "unpack")]
pub fn unpack(packing: Packing, packed: Vec<u8>) -> Result<Vec<u8>, LinkError> {
    use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
    match packing {
        Packing::Plain => Ok(packed),
        Packing::Deflated => {
            decompress_to_vec_with_limit(&packed, crate::BODY_MAX).map_err(|error| match error.status {
                TINFLStatus::HasMoreOutput => LinkError::TooLong,
                _ => LinkError::Spoilt,
            })
        }
    }
}

/// Packs without the help of a browser, if this makes the content shorter.
#[cfg(feature = "unpack")]
#[must_use]
pub fn pack(code: Vec<u8>) -> (Packing, Vec<u8>) {
    if code.len() < crate::WORTH_PACKING {
        return (Packing::Plain, code);
    }
    let deflated = miniz_oxide::deflate::compress_to_vec(&code, 9);
    if deflated.len() < code.len() { (Packing::Deflated, deflated) } else { (Packing::Plain, code) }
}
