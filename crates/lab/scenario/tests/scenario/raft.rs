//! Stories of Raft and ReCraft, in `tests/raft`. Each one is a scenario. After each of its steps, the lines with `#>` say
//! what the nodes have done, and why. Read them in their order to learn both protocols. `[also n2]` means that n2 did
//! the same in this step, before or after the lines that follow.
//!
//! If a change of the protocol or of its sentences is intended, write these lines again, and read the difference:
//! `RECORD=1 cargo test -p recraft-scenario raft::`

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

use recraft_explain::words::{Importance, Sentence, sentence};
use recraft_i18n::NUMBERS;
use recraft_scenario::parse;
use recraft_scenario::player::Player;
use recraft_sim::event::What;

const RECORDED: &str = "#> ";

/// One line for each sentence of a step. If other nodes do the same, or a node does it again, the first line says so.
fn summarise(sentences: impl Iterator<Item = Sentence>) -> Vec<String> {
    let mut groups: Vec<(String, String, Vec<String>)> = Vec::new();
    for Sentence { text, nodes, .. } in sentences {
        let node = nodes.first().map_or_default(ToString::to_string);
        let deed = text.replacen(&node, "", 1);
        match groups.iter_mut().find(|(known, ..)| *known == deed) {
            Some((.., nodes)) => nodes.push(node),
            None => groups.push((deed, text, vec![node])),
        }
    }
    let line = |(_, text, nodes): (String, String, Vec<String>)| {
        let others: BTreeSet<&str> =
            nodes.iter().map(String::as_str).filter(|node| *node != nodes[0]).collect();
        match nodes.len() {
            1 => text,
            times if others.is_empty() => format!("{text} [{times} times]"),
            _ => format!("{text} [also {}]", Vec::from_iter(others).join(", ")),
        }
    };
    groups.into_iter().map(line).collect()
}

/// The scenario, with the events of each step below this step. Also returns why it failed, if it did.
fn record(text: &str) -> (String, Option<String>) {
    let lines: Vec<&str> = text.lines().filter(|line| !line.starts_with(RECORDED)).collect();
    let scenario = parse(&lines.join("\n")).unwrap_or_else(|errors| panic!("{}", errors[0]));
    let (mut player, mut seq, mut story) = (Player::new(&scenario), 0, String::new());
    for (place, line) in lines.iter().enumerate() {
        story += &format!("{line}\n");
        while player.next_step().is_some_and(|step| step.line == place + 1) && player.step() {}
        let is_news = |what: &What| !matches!(what, What::Commanded { .. } | What::MessageLost { .. });
        let sentences = player
            .world()
            .events_since(seq)
            .filter(|event| is_news(&event.what))
            .map(|event| sentence(event, NUMBERS));
        for told in summarise(sentences.filter(|told| told.importance != Importance::Detail)) {
            story += &format!("{RECORDED}{told}\n");
        }
        seq = player.world().last_seq();
    }
    let report = player.finish();
    let failure = format!("{:?}", report.told.iter().find_map(|told| told.failure()));
    (story, (!report.passed()).then_some(failure))
}

/// What is wrong with a story, if anything.
fn check(file: &Path) -> Option<String> {
    let text = fs::read_to_string(file).expect("it can be read").replace("\r\n", "\n");
    let (story, failure) = record(&text);
    if env::var_os("RECORD").is_some() {
        fs::write(file, story).expect("it can be written");
        return failure;
    }
    let mut lines = (1..).zip(story.lines().chain([""]).zip(text.lines().chain([""])));
    let different = lines.find(|(_, (is, was))| is != was);
    different.map(|(number, (is, was))| format!("line {number}\n   is: {is}\n  was: {was}")).or(failure)
}

#[test]
fn each_story_goes_as_recorded() {
    let folder = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/raft")).expect("there are stories");
    let mut files: Vec<_> = folder.map(|entry| entry.expect("it can be listed").path()).collect();
    files.sort();
    assert!(files.len() >= 20, "only {} stories were found", files.len());
    let problems: Vec<String> =
        files.iter().filter_map(|file| Some(format!("{}: {}", file.display(), check(file)?))).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
