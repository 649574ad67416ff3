//! What each input does in each situation, on the whole page.
//!
//! In the files of `input_table`, a line `## name | URL | inputs` sets up a situation. The next line is what the page shows there.
//! Each further line has some inputs, and what each of them changes. `RECORD=1 cargo xtask test native --name input_table`
//! writes these lines, so a change of behaviour is visible in the diff.

use std::fmt::Write;

use recraft_session::YouCard;
use recraft_share::hand_in::Answer;

use super::lab::Lab;
use crate::browser;

const KEYS: &str = "Enter r n PageDown Space ArrowRight . End b PageUp ArrowLeft Home Undo 1 c";
const BUTTONS: &str = "#lesson-next #task-next #try-it #lecture-next #lesson-back #move-undo #lecture-back #play #choice-0 \
    #move-n1 #move-rule #skip-question #sandbox-button";
const REQUESTS: &str =
    "host:step=caption host:step=caption-back host:step=next host:play host:position=1 host:position=10";

const OWN_LESSON: &str = "recraft scenario 1\nnodes 3\nn1 times out\nuntil everything is settled\nsay \"n1 leads.\"\ncrash n1\n\
    until c1 has a leader\nsay \"Another node leads.\"";

fn set_up(url: &str, inputs: &str) -> Lab {
    let mut lab = match url.strip_prefix("lecture ") {
        Some(item) => Lab::with_lecture(&format!("# Before\n\n- [Item]({item})\n\n# After\n")),
        None if url == "own lesson" => Lab::with_scenario(OWN_LESSON),
        None => Lab::open(url),
    };
    lab.run(inputs);
    lab
}

fn card(lab: &Lab) -> String {
    let session = lab.session();
    let mut words = Vec::new();
    if let Some(card) = session.lesson() {
        words.push(format!("step {}", card.place + 1));
        words.extend(card.chosen.map(|index| format!("choice {index}")));
        if card.fork.is_some() {
            words.push("side road".into());
        }
        if card.left {
            words.push("left".into());
        }
    }
    match session.you_card() {
        Some(YouCard::Turn(_)) => words.push("turn".into()),
        Some(YouCard::Decided { .. }) => words.push("decided".into()),
        Some(YouCard::Waiting { .. }) => words.push("waiting".into()),
        None => {}
    }
    words.join(", ")
}

/// The answers that a hand-in would have.
fn stored_answers(lab: &Lab) -> String {
    let mut answers = Vec::new();
    for work in lab.app.hand_in.works() {
        answers.extend(work.practised.iter().map(|practised| practised.answer));
        answers.extend(work.answers.iter().map(|answer| match answer {
            Answer::Choice { choice, .. } | Answer::Decided { choice, .. } => Some(*choice),
            _ => None,
        }));
    }
    answers.iter().map(|answer| answer.map_or_else(|| "_".into(), |choice| choice.to_string())).collect()
}

/// What the reader can see, as names and values.
fn observe(lab: &Lab) -> Vec<(&'static str, String)> {
    let page = &lab.app.page;
    let world = page.session.world();
    let controls = lab.controls();
    let text = |id: &str| controls.get(id).map_or_default(|control| control.text.clone());
    let flag = |is_set: bool| String::from(if is_set { "yes" } else { "" });
    let answers = lab.app.stage.answers(page);
    vec![
        ("URL", browser::place()),
        ("lecture", text("lecture-list").chars().take("1 of 3".len()).collect()),
        ("blank", flag(controls.contains_key("blank-screen"))),
        ("card", card(lab)),
        ("button", text("lesson-next") + &text("task-next")),
        ("result", text("move-result") + &text("task-news")),
        ("hint", flag(controls.contains_key("hint"))),
        ("run", format!("{} ms {:04x}", world.now_us() / 1000, world.state_hash() & 0xffff)),
        ("plays", flag(page.playback().is_moving())),
        ("answers", stored_answers(lab)),
        ("winners", flag(answers.winners)),
        ("safe", flag(answers.safe)),
        ("logs explained", flag(lab.app.start_logs.question() == Some(true))),
        ("selected", flag(page.session.selection().is_some())),
        ("dialog", page.places.dialog.map_or_default(|dialog| format!("{dialog:?}"))),
        ("notice", text("notice") + &text("lecture-note")),
    ]
}

fn describe<'a>(values: impl Iterator<Item = &'a (&'static str, String)>) -> String {
    let words =
        |(name, value): &(&str, String)| format!("{name}: {}", if value.is_empty() { "no" } else { value });
    let all: Vec<String> = values.map(words).collect();
    if all.is_empty() { "nothing".into() } else { all.join("; ") }
}

fn record(heading: &str) -> String {
    let [_, url, inputs] = heading.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
        panic!("{heading}")
    };
    let lab = set_up(url, inputs);
    let before = observe(&lab);
    let controls = lab.controls();
    let mut all: Vec<&str> = KEYS.split(' ').collect();
    if lab.app.page.places.dialog.is_none() {
        all.extend(BUTTONS.split(' ').filter(|id| controls.contains_key(&id[1..])));
    }
    if url.starts_with("embed") {
        all.extend(REQUESTS.split(' '));
    }
    let mut rows: Vec<(String, Vec<&str>)> = Vec::new();
    for input in all {
        let mut lab = set_up(url, inputs);
        lab.give(input);
        lab.wait();
        let change = describe(observe(&lab).iter().filter(|value| !before.contains(value)));
        match rows.iter_mut().find(|(other, _)| *other == change) {
            Some((_, same)) => same.push(input),
            None => rows.push((change, vec![input])),
        }
    }
    let mut text = format!("{heading}\n{}\n", describe(before.iter().filter(|(_, value)| !value.is_empty())));
    for (change, same) in rows {
        writeln!(text, "  {} → {change}", same.join(" ")).unwrap();
    }
    text
}

fn check(name: &str) {
    let path = format!("{}/src/app/tests/input_table/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    let expected = std::fs::read_to_string(&path).unwrap();
    let situations: Vec<String> =
        expected.lines().filter(|line| line.starts_with("## ")).map(record).collect();
    if std::env::var_os("RECORD").is_some() {
        return std::fs::write(path, situations.join("\n")).unwrap();
    }
    for (now, recorded) in situations.iter().zip(expected.split("\n\n")) {
        assert!(
            now.trim() == recorded.trim(),
            "{name}.txt has:\n{recorded}\n\nBut the page does this:\n{now}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn free_runs() {
    check("free_runs");
}

#[test]
#[ignore = "slow"]
fn stories() {
    check("stories");
}

#[test]
#[ignore = "slow"]
fn moves() {
    check("moves");
}

#[test]
#[ignore = "slow"]
fn questions() {
    check("questions");
}

#[test]
#[ignore = "slow"]
fn levels() {
    check("levels");
}

#[test]
#[ignore = "slow"]
fn tasks() {
    check("tasks");
}

#[test]
#[ignore = "slow"]
fn lectures() {
    check("lectures");
}

#[test]
#[ignore = "slow"]
fn figures() {
    check("figures");
}
