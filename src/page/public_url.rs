//! Whether other people can open a URL of this lab. If not, the page offers no QR codes.

use crate::browser;

pub fn is_lab_public() -> bool {
    others_can_open(&browser::address())
}

/// Whether the address leads to the same page on the phone of a student.
pub fn others_can_open(link: &str) -> bool {
    let host = link.strip_prefix("https://").or(link.strip_prefix("http://"));
    host.and_then(|rest| rest.split(['/', ':']).next()).is_some_and(|host| {
        !(matches!(host, "localhost" | "0.0.0.0" | "[")
            || host.starts_with("127.")
            || host.ends_with(".localhost"))
    })
}
