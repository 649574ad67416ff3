//! What a lesson leaves out or says more plainly than the Sandbox.

use recraft_lesson::{Cue, SymbolKind, SymbolKinds};
use recraft_protocol::types::NodeId;
use recraft_scene::compose::still_at;
use recraft_scene::palette::Ink;
use recraft_scene::scene::{BoardMark, Mark, Part, Scene, Voice};
use recraft_scene::text::width;
use recraft_scene::thing::Presence;
use recraft_scene::view::{BoardView, Labels, View};

use crate::access::painted;
use crate::check::Check;
use crate::stage::played;
use crate::steps::STAGES;

const WRITTEN: &str = "nodes 3\nset latency 10ms\nn1 times out\nafter 100ms\nk1 puts apple = red\n";

fn lesson(kinds: &[SymbolKind]) -> Cue {
    let shown: SymbolKinds = kinds.iter().copied().collect();
    Cue { shown, used: shown, is_sparing: true, ..Cue::default() }
}

fn view((width, height): (f32, f32)) -> View {
    View { width, height, labels: Labels::All, ..View::default() }
}

fn picture(text: &str, cue: &Cue) -> Scene {
    still_at(&played(text), &view(STAGES[0]), cue)
}

fn labels(scene: &Scene) -> Vec<String> {
    scene.flights().filter_map(|flight| flight.label.clone()).collect()
}

#[test]
fn requests_for_votes_have_one_plain_label() {
    let world = played("nodes 5\nset latency 10ms\nn1 times out\nafter 5ms");
    let slow = View { slow: true, labels: Labels::Auto, ..view(STAGES[0]) };
    assert_eq!(labels(&still_at(&world, &slow, &lesson(&[SymbolKind::Messages]))), ["vote for me?"]);
}

#[test]
fn a_request_from_another_epoch_names_its_epoch_with_its_term() {
    let text = "nodes 4\nset latency 10ms\nn1 times out\nuntil everything is settled\ncrash n4\n\
                split c1 into n1 n2 with keys up to m | n3 n4 with keys from m\nuntil n3 is in c3\nafter 20ms\n\
                hold everything\nrestart n4\nn4 times out\nafter 1ms";
    let with_terms = labels(&picture(text, &lesson(&[SymbolKind::Messages, SymbolKind::Terms])));
    assert!(with_terms.contains(&"vote for me? epoch 0, term 2".to_owned()), "{with_terms:?}");
    assert!(labels(&picture(text, &lesson(&[SymbolKind::Messages]))).contains(&"vote for me?".to_owned()));
}

#[test]
fn a_label_names_an_entry_only_while_the_entries_are_shown() {
    let text = "nodes 2\nset latency 10ms\nn1 times out\nuntil n1 leads\nafter 5ms";
    assert_eq!(labels(&picture(text, &lesson(&[SymbolKind::Messages]))), ["store this"]);
    assert_eq!(
        labels(&picture(text, &lesson(&[SymbolKind::Messages, SymbolKind::Entries]))),
        ["store entry 1"]
    );
}

/// Any message can get its label: the reader only has to point at it.
pub(crate) fn no_message_of_a_lesson_speaks_of_what_is_not_shown() -> Check {
    Check::of_steps(500, |step, found| {
        if !step.cue.is_sparing || step.view.board.is_some() {
            return;
        }
        let mut unknown = vec!["×", "C_", "Resize", "pull", "tx"];
        if !step.view.terms && !step.cue.shows(SymbolKind::Terms) {
            unknown.push("term");
        }
        if !step.cue.shows(SymbolKind::Entries) {
            unknown.extend(["log", "entr"]);
        }
        let all = View { terms: step.view.terms, ..view(STAGES[0]) };
        for label in labels(&still_at(&step.world, &all, &step.cue.clone().playing())) {
            found.push(unknown.iter().any(|word| label.contains(word)).then_some(label));
        }
    })
}

#[test]
fn a_client_of_a_lesson_waits_without_a_clock() {
    let text = format!("{WRITTEN}after 100ms\ncrash n2\ncrash n3\nk1 gets apple\nafter 120ms");
    let last_word = |cue: &Cue| {
        let scene = picture(&text, cue);
        let client = scene.clients().next().expect("k1");
        assert_eq!(client.voice, Voice::Waits);
        client.says.last().cloned()
    };
    assert_eq!(last_word(&lesson(&[SymbolKind::Clients])), Some(Part::Word("waiting".into())));
    assert_eq!(last_word(&Cue::default()), Some(Part::Word("120 ms".into())));
}

#[test]
fn the_key_line_of_a_lesson_has_the_letters_of_each_part() {
    let parts = |border: &str, cue: &Cue| -> Vec<String> {
        let text =
            format!("cluster c1 of n1 with keys up to {border}\ncluster c2 of n2 with keys from {border}");
        picture(&text, cue)
            .keys()
            .map(|keys| keys.from.clone().unwrap_or_else(|| keys.name.clone()))
            .collect()
    };
    assert_eq!(parts("m", &lesson(&[SymbolKind::Keys])), ["keys a–l", "keys m–z"]);
    assert_eq!(parts("melon", &lesson(&[SymbolKind::Keys])), ["keys", "melon"]);
    assert_eq!(parts("m", &Cue::default()), ["keys", "m"]);
}

#[test]
fn the_entries_of_a_crashed_node_are_not_hollow() {
    let world = played(&format!("{WRITTEN}after 200ms\ncrash n3"));
    for board in [None, Some(BoardView::default())] {
        let scene = still_at(&world, &View { board, ..view(STAGES[0]) }, &Cue::default());
        let is_grey = |node: NodeId| {
            let is_its_log = |mark: &Mark| match mark {
                Mark::Strip(strip) => strip.node == node,
                Mark::Board(BoardMark::Row(row)) => row.node == node,
                _ => false,
            };
            painted(&scene, is_its_log).fills.contains(&Ink::Down)
        };
        assert_eq!([2, 3].map(NodeId).map(is_grey), [false, true], "{board:?}");
    }
}

#[test]
fn after_a_restart_only_a_committed_value_looks_saved() {
    let presence = |before_crash: &str| {
        let scene = picture(&format!("{WRITTEN}{before_crash}\ncrash n1\nrestart n1"), &lesson(&[]));
        scene.node(NodeId(1)).expect("n1").things[0].presence
    };
    assert_eq!(presence("after 200ms"), Presence::Saved);
    assert_eq!(presence("until n1 log has 2 entries"), Presence::Open);
}

#[test]
fn on_a_phone_the_indexes_cannot_be_taken_for_terms() {
    let first_headings = |log: &str| -> Vec<String> {
        let world = played(&format!("nodes 3\nn1 starts with log {log}"));
        let board = View { board: Some(BoardView::default()), ..view(STAGES[1]) };
        let is_head = |mark: &Mark| matches!(mark, Mark::Board(BoardMark::Head(..)));
        let texts = painted(&still_at(&world, &board, &Cue::default()), is_head).texts;
        let (term, at, face) = texts.iter().find(|(text, ..)| text == "term").expect("a heading");
        let (first, first_at, _) = &texts[0];
        let gap = first_at.x - at.x - f32::midpoint(width(term, face.size), width(first, face.size));
        assert!(gap > 0.9 * face.size, "{log}: {gap}");
        texts.into_iter().take(2).map(|(text, ..)| text).collect()
    };
    assert_eq!(first_headings("1 1 1 1 1"), ["index 1", "2"]);
    assert_eq!(first_headings("1 1 1 1 1 1 1 1 1"), ["#1", "#2"]);
}
