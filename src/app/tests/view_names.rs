//! The names and numbers of views in captions, links and the storage of a tab. They are released, so each must open its place.

use recraft_lesson::VIEWS;
use recraft_scene::lanes::Detail;

use super::lab::Lab;
use crate::features::sharing::model::NewLink;
use crate::msg::{Msg, Tab};
use crate::page::places::Places;

/// The name and the number of each view, and words that only this view shows, if [`has_view`] needs them.
const RELEASED: [(&str, u32, &str); 9] = [
    ("events", 2, "Go to …"),
    ("space-time", 3, "Click an arrow"),
    ("quorums", 6, "An election needs"),
    ("data", 7, "all keys"),
    ("charts", 10, "Measure hundreds of runs"),
    ("checks", 8, "Election safety"),
    ("explore", 9, ""),
    ("rules", 11, "Vote for at most one candidate"),
    ("lineage", 5, ""),
];

fn has_view(lab: &Lab, name: &str, words: &str) -> bool {
    match name {
        "lineage" => lab.app.page.lanes_detail() == Detail::Clusters,
        "explore" => lab.has("goal"),
        _ => (lab.text("side") + &lab.text("run-timeline")).contains(words),
    }
}

/// Opens a link in a new browser.
fn follow_link(lab: &mut Lab, link: &str) {
    *lab = Lab::open("?preset=five");
    lab.app.sharing.open_link(&mut lab.app.page, link);
    lab.wait();
}

#[test]
fn a_caption_shows_its_view_alone_and_takes_it_away_again() {
    assert_eq!(RELEASED.map(|(name, ..)| name), VIEWS);
    for (name, _, words) in RELEASED {
        let mut lab = Lab::with_scenario(&format!(
            "recraft scenario 1\nnodes 3\nuntil c1 has a leader\nsay \"One.\"\nsay \"Two.\" see view {name}\nsay \"Three.\""
        ));
        assert!(!has_view(&lab, name, words), "{name}");
        lab.run("Enter");
        assert!(has_view(&lab, name, words), "{name}: {}", lab.page_text());
        assert!(!lab.has("tab-state") && !lab.has("level-charts"), "{name}");
        lab.run("Enter");
        assert!(!lab.has("side") && !lab.app.page.shows_open_timeline(), "{name}");
    }
}

#[test]
fn a_link_and_a_reload_open_the_view_and_keep_the_selection() {
    for (name, number, words) in RELEASED {
        let tab = Tab::named(name).expect(name);
        assert_eq!(tab.number(), number);
        let mut lab = Lab::led("three");
        lab.run("2");
        lab.send(Msg::Show(tab));
        let selection = lab.session().selection();
        let link = NewLink::of(lab.session(), false, lab.app.page.places.open_view()).unwrap().text(None);
        let check = |lab: &Lab| {
            assert!(has_view(lab, name, words), "{name}: {}", lab.page_text());
            assert!(selection.is_some() && lab.session().selection() == selection, "{name}");
        };
        lab.run("reload");
        check(&lab);
        follow_link(&mut lab, &link);
        check(&lab);
    }
}

#[test]
fn a_link_prefers_the_timeline_to_the_column() {
    let mut lab = Lab::led("three");
    lab.run("#details #tab-events #lanes-toggle");
    assert_eq!(lab.app.page.places.open_view(), Some(Tab::Events));
    lab.run("#level-charts");
    assert_eq!(lab.app.page.places.open_view(), Some(Tab::Charts));
}

#[test]
fn the_words_that_earlier_versions_have_stored_open_their_places() {
    for (words, is_kept_open, view) in [
        ("tab-inspector collapsed", false, None),
        ("tab-data collapsed panels", true, None),
        ("tab-inspector panels", true, Some(Tab::Inspector)),
        ("tab-rules panels", true, Some(Tab::Rules)),
        ("tab-space-time lanes", false, Some(Tab::SpaceTime)),
        ("tab-lineage", false, Some(Tab::Lineage)),
        ("tab-events collapsed clusters", false, Some(Tab::Lineage)),
    ] {
        let mut places = Places::default();
        places.open_as_stored(words);
        assert_eq!((places.is_kept_open, places.open_view()), (is_kept_open, view), "{words}");
    }
}

#[test]
fn a_reload_also_keeps_the_places_that_links_have_no_number_for() {
    for (way, control) in [("#tab-settings", "load"), ("#tab-settings #section-environment", "regions")] {
        let mut lab = Lab::led("three");
        lab.run(&format!("#details {way} reload"));
        assert!(lab.has(control), "{way}");
    }
}

#[test]
fn the_view_of_a_caption_comes_back_after_a_card_or_the_legend() {
    for (name, words) in [("checks", "Election safety"), ("quorums", "An election needs")] {
        let mut lab = Lab::with_scenario(&format!(
            "recraft scenario 1\nnodes 3\nsay \"One.\" see view {name}\nsay \"Two.\""
        ));
        for inputs in ["1 Escape", "k k", "k #column-close", "1 k Escape"] {
            lab.run(inputs);
            assert!(
                has_view(&lab, name, words) && !lab.has("legend") && !lab.has("card-title"),
                "{name}: {inputs}"
            );
        }
        lab.run("1 Enter Escape");
        assert!(!lab.has("side"), "{name} belongs to the first caption");
    }
}
