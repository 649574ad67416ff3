//! The card of a message: its name, its fields and its fate.

use std::rc::Rc;

use recraft_explain::fate::fields::{Name, Value};
use recraft_explain::words::papers::Variable;
use recraft_lesson::Part;
use recraft_protocol::message::Body;
use recraft_protocol::types::NodeId;
use recraft_scenario::library::{Entry, course};
use recraft_session::{Action, Preset, Selection, Session, Travel};
use recraft_sim::chance::Chance;
use recraft_sim::command::Command;
use recraft_sim::flight::{Cargo, Endpoint, FlightId};

use super::lab::Lab;
use crate::features::inspector::cards::{Arrival, Inspected, MessageCard};
use crate::features::offers::model::Offers;

const N5: NodeId = NodeId(5);
/// The entry `C_new` on its way from n1 to n5, which the notice of its commit overtakes.
const OVERTAKEN: FlightId = FlightId(64);

fn step(session: &mut Session, count: usize) {
    for _ in 0..count {
        session.act(Action::NEXT_STEP);
        while session.playback().is_moving() {
            session.advance(50.0);
        }
    }
}

fn after_election() -> Session {
    let mut session = Session::with_chance(Preset::Five, 3, Chance::Keyed);
    session.pins_mut().allow(true);
    step(&mut session, 3);
    session
}

/// n1 has just entered the new epoch.
fn after_split() -> Session {
    let mut session = after_election();
    session.act(Offers::of(&session).unwrap().write.does.unwrap());
    step(&mut session, 2);
    session.act(Offers::of(&session).unwrap().split.unwrap().does.unwrap());
    step(&mut session, 2);
    assert_eq!(session.world().now_us() / 1000, 337);
    session
}

fn card(session: &mut Session, id: FlightId) -> Rc<MessageCard> {
    session.act(Action::Select(Some(Selection::Flight(id))));
    session.refresh();
    let Inspected::Message(card) = Inspected::of(session) else { panic!("{id} is selected") };
    card
}

fn fate(session: &mut Session, id: FlightId) -> String {
    let card = card(session, id);
    format!("{}: {}", card.fate.title, card.fate.sentences.join(" "))
}

#[test]
fn a_message_of_an_ended_epoch_shows_both_epochs_and_the_event_between_them() {
    let mut session = after_split();
    let hash = session.world().full_hash();
    let card = card(&mut session, OVERTAKEN);
    assert_eq!((card.name.as_str(), card.to, card.is_predicted), ("AppendEntries", Endpoint::Node(N5), true));
    let deciding: Vec<_> = card.fields.iter().filter(|field| field.is_deciding).collect();
    let [field] = deciding[..] else { panic!("{deciding:?}") };
    assert_eq!((field.name, &field.value), (Name::Paper(Variable::Epoch), &Value::Text("0".into())));
    assert_eq!(field.own.as_ref().unwrap().value, "1");
    let lines: Vec<&str> = card.happenings.iter().map(|it| it.text.as_str()).collect();
    assert!(lines[0].starts_with("n5 enters c3 in epoch 1"), "{lines:?}");
    let rest = [
        "This message arrives.",
        "n5 refuses n1's entries: they were sent in an epoch that has ended.",
        "AppendEntries reply to n1 (no: old epoch)",
    ];
    assert_eq!(lines[1..], rest);
    assert_eq!(
        fate(&mut session, OVERTAKEN),
        "n5 will refuse it: The message is from epoch 0, but n5 will already be in epoch 1."
    );
    assert_eq!(session.world().full_hash(), hash, "only a copy has run");

    session.reach(400_000);
    assert_eq!(
        fate(&mut session, OVERTAKEN),
        "n5 refused it: The message is from epoch 0, but n5 was already in epoch 1."
    );
    session.act(Action::Travel(Travel::To(340_000)));
    assert!(fate(&mut session, OVERTAKEN).starts_with("n5 will refuse it"));
}

#[test]
fn the_fate_follows_each_command_and_its_undo() {
    let refused = "n5 will refuse it";
    for (command, expected) in [
        (Command::Arrive { flight: OVERTAKEN }, "n5 accepted it"),
        (Command::Catch { flight: OVERTAKEN }, "n5 will accept it"),
        (Command::Drop { flight: OVERTAKEN }, "It was lost: It was dropped on purpose."),
        (Command::Pause { node: N5 }, "It will wait: n5 will be paused."),
        (Command::Crash { node: N5 }, "It will be lost: n5 will be down."),
    ] {
        let mut session = after_split();
        assert!(fate(&mut session, OVERTAKEN).starts_with(refused));
        session.act(Action::Do(command));
        let changed = fate(&mut session, OVERTAKEN);
        assert!(changed.starts_with(expected), "{changed}");
        session.act(Action::Travel(Travel::Undo));
        assert!(fate(&mut session, OVERTAKEN).starts_with(refused), "after {expected}");
    }
}

#[test]
fn the_fate_of_a_held_message_changes_with_its_receiver() {
    let mut session = after_split();
    session.act(Action::Do(Command::Catch { flight: OVERTAKEN }));
    assert!(fate(&mut session, OVERTAKEN).starts_with("n5 will accept it"));
    session.reach(400_000);
    assert!(fate(&mut session, OVERTAKEN).starts_with("n5 will refuse it"));
    assert_eq!(card(&mut session, OVERTAKEN).arrival, Arrival::Held);
}

#[test]
fn a_message_waits_in_a_paused_node_until_it_resumes_or_crashes() {
    for (command, expected) in [
        (
            Command::Resume { node: N5 },
            "n5 refused it: The message is from epoch 0, but n5 was already in epoch 1.",
        ),
        (Command::Crash { node: N5 }, "It was lost: n5 went down before it read the message."),
    ] {
        let mut session = after_split();
        session.act(Action::Do(Command::Pause { node: N5 }));
        session.reach(360_000);
        assert_eq!(fate(&mut session, OVERTAKEN), "It has arrived, and waits: n5 is paused.");
        session.act(Action::Do(command));
        assert_eq!(fate(&mut session, OVERTAKEN), expected);
    }
}

#[test]
fn a_reply_without_an_event_names_the_new_match_index() {
    let mut session = after_election();
    let is_reply =
        |cargo: &Cargo| matches!(cargo, Cargo::Message(it) if matches!(it.body, Body::AppendAccepted { .. }));
    let replies: Vec<FlightId> =
        session.world().flights().filter(|it| is_reply(&it.cargo)).map(|it| it.id).collect();
    assert!(!replies.is_empty());
    for id in replies {
        let told = fate(&mut session, id);
        assert!(
            told.starts_with("n1 will note it: n1 will raise matchIndex of n")
                && told.ends_with("from 0 to 1."),
            "{told}"
        );
    }
}

#[test]
fn a_message_keeps_its_card_long_after_it_has_left_the_record() {
    let mut session = after_split();
    session.act(Action::Do(Command::Load { clients: 8, pause_us: 1_000 }));
    session.reach(9_000_000);
    session.act(Action::Travel(Travel::To(8_900_000)));
    assert!(session.world().traffic().get(OVERTAKEN).is_none());
    assert!(fate(&mut session, OVERTAKEN).starts_with("n5 refused it"));
}

#[test]
fn lessons_and_tasks_predict_nothing() {
    for part in [Part::Raft, Part::Recraft, Part::Levels, Part::Tasks] {
        let lesson =
            course(Entry::all()).into_iter().filter(|entry| entry.part() == Some(part)).nth(1).unwrap();
        let mut lab = Lab::open(&format!("?lesson={}", lesson.name()));
        let session = &mut lab.app.page.session;
        let id = loop {
            let world = session.world();
            if let Some(flight) = world.flights().find(|flight| world.is_in_flight(flight.id)) {
                break flight.id;
            }
            let us = session.history().next_us().expect("a message is sent");
            session.history_mut().play_to(us);
        };
        let card = card(session, id);
        assert!(
            ["It is on its way", "It is held"].contains(&card.fate.title.as_str()),
            "{part:?}: {:?}",
            card.fate
        );
        assert!(card.fields.iter().all(|field| field.own.is_none() && !field.is_deciding), "{part:?}");
        assert!(card.happenings.is_empty() && !card.is_predicted, "{part:?}");
    }
}

#[test]
fn a_held_message_behind_a_cut_has_no_fate_until_the_link_is_restored() {
    let mut session = after_split();
    session.act(Action::Do(Command::Catch { flight: OVERTAKEN }));
    session.act(Action::Do(session.world().isolation(N5)));
    assert_eq!(fate(&mut session, OVERTAKEN), "It is held: You cannot deliver it while its link is cut.");
    assert!(!card(&mut session, OVERTAKEN).is_predicted);
    session.act(Action::Do(Command::Heal));
    assert!(fate(&mut session, OVERTAKEN).starts_with("n5 will accept it"));
}

#[test]
fn a_follower_refuses_a_write() {
    let mut session = after_election();
    session.act(Action::Write { key: "x".into(), value: "1".into(), at: Some(NodeId(2)) });
    let request = FlightId(session.world().messages_sent());
    assert_eq!(fate(&mut session, request), "n2 will refuse it: n2 says no: not the leader; ask n1.");
}

#[test]
fn the_receiver_has_values_only_for_fields_that_it_compares() {
    let mut session = after_split();
    let own = |card: &MessageCard| -> Vec<String> {
        card.fields.iter().filter_map(|field| Some(field.own.as_ref()?.value.clone())).collect()
    };
    assert_eq!(own(&card(&mut session, OVERTAKEN)), ["1", "0 (epoch 1)"]);
    let is_notice =
        |cargo: &Cargo| matches!(cargo, Cargo::Message(it) if matches!(it.body, Body::NotifyCommit { .. }));
    let notice = session.world().flights().find(|it| is_notice(&it.cargo)).unwrap().id;
    assert_eq!(own(&card(&mut session, notice)), ["not compared", "c1"]);
}
