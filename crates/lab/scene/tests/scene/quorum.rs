//! The size of the quorum is in a picture only if its author asks for it.

use recraft_lesson::{Cue, Shown, SymbolKind};
use recraft_scenario::{lesson, parse, play};
use recraft_scene::compose::still_at;
use recraft_scene::scene::Scene;
use recraft_scene::view::{BoardView, View};

use crate::overlaps::faults;
use crate::stage::{at_beat, played};

const LED: &str = "n1 times out\nuntil everything is settled";

fn quorum_in(scene: &Scene) -> String {
    let is_quorum = |text: &&str| text.starts_with("quorum") || text.starts_with("to ");
    scene.words().map(|words| words.text.as_str()).filter(is_quorum).collect::<Vec<_>>().join("; ")
}

#[test]
fn the_quorum_is_there_from_the_caption_that_asks_for_it_to_the_next() {
    for marks in ["", "show only what is named\n"] {
        for (kept, expected) in [("", [false, true, false]), ("show quorum\n", [true; 3])] {
            let captions = "say \"A\"\nsay \"B\" showing quorum\nsay \"C\"";
            let text = format!("recraft scenario 1\n{marks}{kept}nodes 3\n{LED}\n{captions}");
            let script = lesson::script(play(&parse(&text).expect("a scenario")));
            for (place, is_there) in expected.into_iter().enumerate() {
                for cue in [script.cue_at(place), script.cue_at(place).playing()] {
                    let scene = still_at(&at_beat(&script, place), &View::sized(688.0, 340.0), &cue);
                    assert_eq!(
                        quorum_in(&scene),
                        if is_there { "quorum: 2 of 3" } else { "" },
                        "{place}: {text}"
                    );
                    assert!(!cue.asks_for(SymbolKind::Manager));
                }
            }
        }
    }
}

#[test]
fn the_quorum_is_true_and_covers_nothing() {
    let three = format!("nodes 3\nspares n4 n5\nset learners on\n{LED}");
    let split =
        format!("nodes 6\n{LED}\nsplit c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m");
    let cases = [
        (format!("{three}\nadd learner n4 to c1\nuntil everything is settled"), "quorum: 2 of 3"),
        (format!("{three}\nadd n4 to c1\nuntil everything is settled\ncrash n1"), "quorum: 3 of 4"),
        (format!("{three}\nset membership joint\nadd n4 n5 to c1"), "quorum: 2 of 3 and 3 of 5"),
        (split.clone(), "to elect: 2 of 3 and 2 of 3; to commit: 4 of 6"),
        (format!("{split}\nuntil everything is settled"), "quorum: 2 of 3; quorum: 2 of 3"),
    ];
    let cue = Cue { named: vec![Shown::Kind(SymbolKind::Quorum)], ..Cue::default() };
    let views = [
        View::sized(688.0, 340.0),
        View::sized(388.0, 280.0),
        View { captions: false, ..View::sized(388.0, 280.0) },
        View { board: Some(BoardView::default()), ..View::sized(688.0, 436.0) },
    ];
    for (text, expected) in cases {
        let world = played(&text);
        for view in &views {
            let scene = still_at(&world, view, &cue);
            assert_eq!(quorum_in(&scene), expected, "at {}", view.width);
            assert_eq!(faults(&scene), [""; 0], "{expected} at {}", view.width);
        }
    }
}

#[test]
fn two_leaders_that_count_differently_each_say_what_they_need() {
    let start = "nodes 5\nspares n6 n7\nn1 times out\nuntil everything is settled\npartition n2 n3 n4";
    let cue = Cue { named: vec![Shown::Kind(SymbolKind::Quorum)], ..Cue::default() };
    for (change, expected) in
        [("", &["quorum: 3 of 5"][..]), ("add n6 n7 to c1", &["n1 needs 5 of 7", "n2 needs 3 of 5"])]
    {
        let world = played(&format!("{start}\n{change}\nn2 times out\nuntil c1 has two leaders"));
        let scene = still_at(&world, &View::sized(688.0, 340.0), &cue);
        let counts = scene.words().map(|words| words.text.as_str()).filter(|text| text.contains(" of "));
        assert_eq!(counts.collect::<Vec<_>>(), expected);
    }
}
