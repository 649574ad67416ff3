//! What a reader and an embedding page can do with a figure.

use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;

use super::lab::Lab;
use crate::browser::{FIELDS, Field, Peer};
use crate::msg::Msg;

/// Sends a request to load what this field has, and waits.
fn load(lab: &mut Lab, field: &str, value: &str) {
    let fields = FIELDS.map(|name| match name {
        "recraft" => Field::Number(1.0),
        "type" => Field::Text("load".into()),
        _ if name == field => Field::Text(value.into()),
        _ => Field::Missing,
    });
    lab.send(Msg::HostRequest(Peer::OWN_FRAME, Box::new(fields)));
    lab.wait();
}

#[test]
fn a_selected_node_has_buttons_in_each_figure_with_tools() {
    for controls in ["size=fill", "size=small", "controls=all", "controls=few", "controls=play,tools"] {
        for run in ["preset=three", "scenario=election&step=4"] {
            let mut lab = Lab::open(&format!("embed?{run}&{controls}"));
            lab.run("2 #tool-crash");
            assert!(!lab.session().world().server(NodeId(2)).unwrap().is_up(), "{run}&{controls}");
        }
    }
}

#[test]
fn a_selected_node_has_no_buttons_without_tools_or_beside_an_inspector() {
    for url in ["embed?controls=none", "embed?controls=play,timeline", "?preset=three"] {
        let mut lab = Lab::open(url);
        lab.run("2");
        assert!(lab.session().selection().is_some() && !lab.has("tool-crash"), "{url}");
    }
}

#[test]
fn a_memento_restores_the_run_with_its_captions_answers_and_undo() {
    for (run, inputs) in [
        ("preset=three&seed=3", ". . 2 c"),
        ("scenario=election", "Enter #choice-0 Enter"),
        ("scenario=chapter-1&step=10", "#move-n1"),
        ("lesson=02-leader-election&step=3", "2 c"),
        ("practice=03-winner-4711-e4", "#choice-0"),
    ] {
        let mut before = Lab::open(&format!("embed?{run}"));
        before.run(inputs);
        let mut after = Lab::open("embed?code=1");
        load(&mut after, "memento", &before.app.memento().unwrap());
        assert_eq!(after.session().save(), before.session().save(), "{run}");
        assert_eq!(after.text("lesson"), before.text("lesson"), "{run}");
        assert_eq!((after.app.page.awaits_run, after.app.page.notice), (false, None), "{run}");
    }
}

#[test]
fn a_damaged_memento_changes_nothing() {
    let mut lab = Lab::open("embed?preset=three");
    lab.run("2 c");
    let memento = lab.app.memento().unwrap();
    let shortened: String = memento.chars().skip(1).collect();
    for damaged in ["", "雪", &shortened] {
        load(&mut lab, "memento", damaged);
        assert_eq!(lab.app.memento().as_ref(), Some(&memento));
    }
}

#[test]
fn a_loaded_query_opens_the_same_run_as_the_url_of_a_frame() {
    for (query, of_frame) in [
        ("preset=three&seed=3&chance=keyed&load=2", None),
        ("story=merge&step=3", None),
        ("lesson=level-2-whose-log&seed=7&step=2", None),
        ("practice=03-winner-4711-e4", None),
        ("rules=joint-election,with-last-term", Some("scenario=with-last-term")),
        ("chapters=5,2-3", Some("scenario=chapter-2")),
    ] {
        let expected = Lab::open(&format!("embed?{}", of_frame.unwrap_or(query)));
        let mut lab = Lab::open("embed?preset=seven");
        load(&mut lab, "link", &format!("https://lab.example/?{query}"));
        assert_eq!(lab.session().run(), expected.session().run(), "{query}");
        assert_eq!(lab.session().history().moment(), expected.session().history().moment(), "{query}");
    }
}

/// The element adds this option for a film.
#[test]
fn a_figure_plays_the_edition_of_its_url() {
    for run in
        ["scenario=merge", "scenario=chapter-6", "lesson=chapter-6", "lesson=18-when-the-coordinator-dies"]
    {
        for (option, edition) in [("&edition=7", Edition::FLOW_CONTROL), ("", Edition::LATEST)] {
            let lab = Lab::open(&format!("embed?{run}{option}"));
            assert!(lab.session().has_lesson(), "{run}{option}");
            assert_eq!(lab.session().edition(), edition, "{run}{option}");
        }
    }
}
