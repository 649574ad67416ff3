//! Links of an earlier version still contain everything that their authors have written.

use recraft_scenario::player::Telling;
use recraft_scenario::{parse, play};
use recraft_share::text::{read, unpack};

const LINKS: &str = include_str!("links.txt");

#[test]
fn released_links_open_with_their_title_their_captions_and_their_task() {
    let links: Vec<_> = LINKS.lines().filter_map(|line| line.split_once(" #scenario=")).collect();
    assert_eq!(links.len(), 5);
    for (name, link) in links {
        let code = link.split('&').next().unwrap_or_default();
        let (packing, packed) = read(code).unwrap_or_else(|bad| panic!("{name}: {bad}"));
        let text = unpack(packing, packed).unwrap_or_else(|bad| panic!("{name}: {bad}"));
        let scenario =
            parse(&String::from_utf8(text).unwrap()).unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
        assert!(scenario.title.is_some(), "{name}");
        assert_eq!(scenario.task.is_some(), name.starts_with("tasks/"), "{name}");
        let report = play(&scenario);
        assert!(report.passed(), "{name}");
        let is_caption = |what: &Telling| matches!(what, Telling::Said { .. } | Telling::Asked(_));
        assert!(scenario.task.is_some() || report.told.iter().any(|told| is_caption(&told.what)), "{name}");
    }
}
