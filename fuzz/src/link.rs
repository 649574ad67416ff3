//! The query of the page's address.

use recraft_session::link::parse;

/// Reads the query. The page must report every invalid value.
pub fn check(data: &[u8]) {
    let Ok(query) = core::str::from_utf8(data) else { return };
    let (start, problems) = parse(query);
    assert!(start.load <= 60, "more clients than a link may start: {}", start.load);
    assert!(problems.iter().all(|problem| !problem.is_empty()));
    assert_eq!(parse(query), (start, problems), "the same link says the same");
}
