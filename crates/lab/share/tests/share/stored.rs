//! A stored history is read back whole, and a damaged one is refused.

use recraft_history::{History, Restoring};
use recraft_protocol::edition::Edition;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_share::stored::{StorageError, TEXT_MAX, read, write};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::Preset;

/// [`two_branches`], as version 1 wrote it. It must stay readable.
const VERSION_1: &str = "AWHX_ysBAQEDAQIDAQAAAJBOoJwBAADwkwngpxLQhgPwkwkAAUAAAAEAAAAAAAAAAAIBAAAAAAABwM8kAAHAzyQCAQZTaW4gbjIBAYC1GAABAAIBAAEAAAEBgLUYAAKg9zYBoMIeAQ";

fn two_branches() -> History {
    two_branches_in(Edition::LATEST)
}

fn two_branches_in(edition: Edition) -> History {
    let mut run = Preset::Three.run(1);
    run.setup.edition = edition;
    let mut history = History::new(run);
    history.play_to(600_000);
    history.act(Command::Crash { node: NodeId(1) }).unwrap();
    history.seek_us(400_000);
    history.act(Command::Crash { node: NodeId(2) }).unwrap();
    history.rename(history.branch().id(), "Sin n2");
    history.play_to(900_000);
    history.seek_us(500_000);
    history
}

#[test]
fn a_history_is_read_back_with_its_branches_and_its_moment() {
    let history = two_branches();
    let text = write(&history).unwrap();
    assert_eq!(read(&text), Ok(history.save()), "{text}");
    assert_eq!(read(VERSION_1), Ok(two_branches_in(Edition::PROGRESS).save()));
    let again = Restoring::new(read(&text).unwrap(), None).finish();
    assert_eq!((again.branches().count(), again.branch().name()), (2, Some("Sin n2")));
    assert_eq!(again.world().full_hash(), history.world().full_hash());
}

#[test]
fn a_damaged_text_is_an_error_and_never_another_history() {
    let text = write(&two_branches()).unwrap();
    for place in 0..text.len() {
        assert_eq!(read(&text[..place]), Err(StorageError::Damaged), "without its end from {place}");
        for letter in ["A", "x", "é"] {
            let changed = format!("{}{letter}{}", &text[..place], &text[place + 1..]);
            assert!(changed == text || read(&changed).is_err(), "{letter} at {place}");
        }
    }
    assert_eq!(read("CAAAAAAAAAAA"), Err(StorageError::Version(8)));
    assert_eq!(read(&"A".repeat(TEXT_MAX + 1)), Err(StorageError::TooLong));
}

#[test]
fn a_history_with_too_many_commands_is_refused() {
    let mut run = Preset::Three.run(1);
    let operation = Operation::Put { key: "k".into(), value: "x".repeat(1_000).into() };
    run.commands =
        vec![TimedCommand { at_us: 1, command: Command::Request { client: ClientId(1), operation } }; 800];
    assert_eq!(write(&History::new(run)), Err(StorageError::TooLong));
}
