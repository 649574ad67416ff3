//! Stories of Raft, in `tests/raft`. Each one is a scenario. After each of its steps, the lines with `#>` say what the
//! nodes have done, and why. Read them to learn Raft.
//!
//! If a change of the protocol or of its sentences is intended, write these lines again, and read the difference:
//! `RECORD=1 cargo test -p recraft-script raft::`

use std::{env, fs};

use recraft_script::parse;
use recraft_script::player::Player;
use recraft_sim::event::What;
use recraft_telling::words::{Importance, sentence};

const RECORDED: &str = "#> ";

/// The scenario, with the events of each step below this step.
fn record(text: &str) -> String {
    let lines: Vec<&str> = text.lines().filter(|line| !line.starts_with(RECORDED)).collect();
    let scenario = parse(&lines.join("\n")).unwrap_or_else(|errors| panic!("{}", errors[0]));
    let (mut player, mut seq, mut story) = (Player::new(&scenario), 0, String::new());
    for (place, line) in lines.iter().enumerate() {
        story += &format!("{line}\n");
        while player.next_step().is_some_and(|step| step.line == place + 1) && player.step() {}
        let is_news = |what: &What| !matches!(what, What::Commanded { .. } | What::MessageLost { .. });
        let sentences = player.world().events_since(seq).filter(|event| is_news(&event.what)).map(sentence);
        for told in sentences.filter(|told| told.importance != Importance::Detail) {
            story += &format!("{RECORDED}{}\n", told.text);
        }
        seq = player.world().last_seq();
    }
    let report = player.finish();
    assert!(report.passed(), "{:?}\n{story}", report.told.iter().find_map(|told| told.failure()));
    story
}

fn goes_as_recorded(name: &str) {
    let file = format!("{}/tests/raft/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(&file).expect("there is such a story").replace("\r\n", "\n");
    let story = record(&text);
    if env::var_os("RECORD").is_some() {
        return fs::write(file, story).expect("it can be written");
    }
    for (number, (is, was)) in (1..).zip(story.lines().chain([""]).zip(text.lines().chain([""]))) {
        assert_eq!(is, was, "{name}, line {number}");
    }
}

#[test]
fn an_election() {
    goes_as_recorded("1-election");
}

#[test]
fn a_write() {
    goes_as_recorded("2-write");
}

#[test]
fn a_repair() {
    goes_as_recorded("3-repair");
}
