//! Logs as people paste them: tables of all kinds, the names of their nodes, and slides that show only some nodes.

use recraft_lesson::nodes_by_name;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::NodeId;
use recraft_scenario::{parse, play};
use recraft_sim::rng::Rng;
use recraft_slide::{Change, Reading, Slide};

use crate::slides::random_rows;

const FORMS: [&str; 3] = [
    include_str!("pasted_forms.txt"),
    include_str!("pasted_variants.txt"),
    include_str!("pasted_labels.txt"),
];

struct Form {
    name: &'static str,
    text: &'static str,
    expected: Vec<(&'static str, &'static str)>,
}

fn forms() -> Vec<Form> {
    let mut forms = Vec::new();
    for block in FORMS.iter().flat_map(|file| file.split("\n=== ").skip(1)) {
        let (name, rest) = block.split_once('\n').expect("a name");
        let mut parts = rest.trim_end().split("\n--> ");
        let text = parts.next().expect("a text");
        forms.push(Form {
            name,
            text,
            expected: parts.map(|line| line.split_once(": ").expect(line)).collect(),
        });
    }
    forms
}

/// The nodes as the board has them.
fn logs(slide: &Slide) -> String {
    let setup = slide.before_election(slide.least_term());
    let mut rows = Vec::new();
    for (&node, stage) in setup.stage.iter() {
        let mut row = format!("{}:", setup.names.of(node));
        for (entry, index) in stage.log.iter().zip(1..) {
            row += &match &entry.operation {
                Some(Operation::Put { key, value }) => format!(" {}({key}←{value})", entry.term),
                Some(Operation::Get { key }) => format!(" {}(get({key}))", entry.term),
                _ => format!(" {}", entry.term),
            };
            row += if index == stage.commit { " |" } else { "" };
        }
        row += if stage.log.is_empty() { " empty" } else { "" };
        row += if slide.down().contains(node) { " down" } else { "" };
        row += if slide.leader() == Some(node) { " leader" } else { "" };
        rows.push(row);
    }
    rows.join(" / ")
}

fn logs_of(text: &str) -> String {
    Slide::read(text).map_or_else(|flaw| format!("line {}: {}", flaw.line, flaw.what), |slide| logs(&slide))
}

fn left_out(slide: &Slide) -> String {
    let mut lines = Vec::new();
    for reading in &slide.readings {
        match reading {
            Reading::LeftOut { at, .. } => lines.push(at.line),
            Reading::NoLogs(others) => lines.extend(others),
            _ => {}
        }
    }
    lines.sort_unstable();
    lines.iter().map(usize::to_string).collect::<Vec<_>>().join(" ")
}

fn changes(slide: &Slide) -> Vec<Change> {
    slide.readings.iter().flat_map(Reading::changes).collect()
}

/// What is wrong with the reading of this form.
fn misreadings(form: &Form) -> Vec<String> {
    let slide = match (Slide::read(form.text), &form.expected[..]) {
        (Ok(slide), _) => slide,
        (Err(flaw), [("refused", why)]) => {
            let (line, words) = why.split_once(": ").expect("a line");
            let is_right = line == format!("line {}", flaw.line) && flaw.what.contains(words);
            return if is_right { Vec::new() } else { vec![format!("{flaw:?}")] };
        }
        (Err(flaw), _) => return vec![format!("{flaw:?}")],
    };
    let said = slide.readings.iter().map(Reading::words).collect::<Vec<_>>().join(" ");
    let mut expected = form.expected.clone();
    if expected.iter().all(|(key, _)| *key != "left out") {
        expected.push(("left out", ""));
    }
    let mut wrong = Vec::new();
    for (key, right) in expected {
        let found = match key {
            "logs" | "refused" => logs(&slide),
            "left out" => left_out(&slide),
            "term" => slide.least_term().to_string(),
            "says" if said.contains(right) => continue,
            "says" => said.clone(),
            _ => match changes(&slide).iter().find(|change| key == format!("after {}", change.name())) {
                Some(change) => logs_of(&change.applied_to(form.text)),
                None => "there is no such button".into(),
            },
        };
        if found != right {
            wrong.push(format!("{key}: {found}"));
        }
    }
    wrong
}

#[test]
fn each_form_has_its_right_reading() {
    let forms = forms();
    assert!(forms.len() > 130 && forms.iter().all(|form| !form.expected.is_empty()));
    let wrong = |form: &Form| {
        misreadings(form).into_iter().map(|what| format!("{}: {what}", form.name)).collect::<Vec<_>>()
    };
    let wrong: Vec<String> = forms.iter().flat_map(wrong).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn in_each_form_a_crown_and_a_further_node_change_nothing_else() {
    for form in forms() {
        let Ok(slide) = Slide::read(form.text) else { continue };
        let without_crown = logs(&slide).replace(" leader", "");
        let mut text = form.text.to_owned();
        for leader in (1..=slide.nodes()).rev().map(|node| Some(NodeId(node))).chain([None]) {
            text = Change::Crown(leader).applied_to(&text);
            let crowned = Slide::read(&text).expect(&text);
            assert_eq!(crowned.leader(), leader, "{}\n{text}", form.name);
            assert_eq!(logs(&crowned).replace(" leader", ""), without_crown, "{}\n{text}", form.name);
        }
        let mut larger = Change::AddNodes(vec!["n9: empty".into()]).applied_to(form.text);
        // An empty log can take the majority from an entry that a column calls committed. A copy of the first log does not.
        if logs_of(&larger).contains("Which entries are committed?") {
            let terms = slide.before_election(1).stage.values().next().expect("a node").log.clone();
            let terms: Vec<String> = terms.iter().map(|entry| entry.term.to_string()).collect();
            larger = Change::AddNodes(vec![format!("n9: {}", terms.join(" "))]).applied_to(form.text);
        }
        assert!(logs_of(&larger).starts_with(&format!("{} / n9:", logs(&slide))), "{}\n{larger}", form.name);
    }
}

#[test]
fn a_click_keeps_as_much_of_the_text_as_it_can() {
    let table = "| Server | 1 | 2 |\n|---|---|---|\n| S1 | 1 | 1 | # old\n| S2 | 1 | |\n| votes | 1 | 1 |";
    assert_eq!(Change::Crown(Some(NodeId(1))).applied_to(table), table.replace("| # old", "| leader # old"));
    let click = |text: &str, nth: usize| changes(&Slide::read(text).expect(text))[nth].applied_to(text);
    let taken_in = click(table, 0);
    assert_eq!(taken_in, table.replace("| votes | 1 | 1 |", "votes log: 1 1"));
    assert_eq!(click(&taken_in, 0), table.replace("| votes | 1 | 1 |", "# votes log: 1 1"));
    let columns = "Quiz 2\nS1\tS2 # old\n1\t1\n2";
    assert_eq!(
        Change::Crown(Some(NodeId(2))).applied_to(columns),
        "S1: 1\nS2: 1 leader\n# Quiz 2\n# 2\n# old"
    );
}

#[test]
fn a_click_keeps_a_column_that_is_left_out_as_a_comment() {
    let votes = "Server,Log,votedFor\nS1,1 1 2,S1\nS2,1 1,S1\nS3,1,S2";
    let crowned = Change::Crown(Some(NodeId(2))).applied_to(votes);
    assert_eq!(crowned, votes.replace("S2,1 1,S1", "S2: 1 1 leader # S2,1 1,S1"));

    let table = "| Server | 1 | 2 | commitIndex |\n|---|---|---|---|\n| S1 | 1 | 1 | 1 |\n| S2 | 1 | | 1 |";
    let readings = Slide::read(table).expect(table).readings;
    let [_, Reading::Indexes { at, .. }] = readings[..] else { panic!("{readings:?}") };
    let taken_in = Change::AsLog(at).applied_to(table);
    assert!(table.lines().all(|line| taken_in.contains(line)), "{taken_in}");
    assert!(logs_of(&taken_in).ends_with(": 1 2 / S1: 1 1 / S2: 1"), "{taken_in}");
    assert_eq!(left_out(&Slide::read(&taken_in).expect(&taken_in)), "", "{taken_in}");
}

#[test]
fn numbered_headings_are_not_called_nodes() {
    let slide = Slide::read("Question 1\n1 1 2\n1 1\n1\nQuestion 2").expect("it can be read");
    assert_eq!(slide.readings, [Reading::NoLogs(vec![1, 5])]);
}

#[test]
fn no_heading_becomes_a_node_without_a_note() {
    let headings = [
        "Current term: 3",
        "lastApplied: 2",
        "Question 3",
        "commitIndex: 2",
        "Commit index: 2",
        "Q3: 1",
        "currentTerm: 3 3",
        "Leader: 2",
    ];
    for logs in [
        "S1: 1 1 2\nS2: 1 1",
        "(a) 1 1 2\n(b) 1 1",
        "1 1 2\n1 1",
        "ada: 1 1 2\nbob: 1 1",
        "leader: 1 1 2\nfollower: 1 1",
    ] {
        for heading in headings {
            // Without names, that is the log of the leader.
            if heading == "Leader: 2" && !logs.starts_with(['S', '(']) {
                continue;
            }
            for (text, line) in [(format!("{heading}\n{logs}"), 1), (format!("{logs}\n{heading}"), 3)] {
                let slide = Slide::read(&text).expect(&text);
                let is_asked =
                    changes(&slide).iter().any(|it| matches!(it, Change::LeaveOut(at) if at.line == line));
                let is_left_out = left_out(&slide) == line.to_string() && logs_of(&text) == logs_of(logs);
                assert!(is_left_out || is_asked, "{text}\n{:?}", slide.readings);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn mangled_forms_are_read_or_refused_and_their_clicks_work() {
    let forms = forms();
    let signs: Vec<char> = "|&\t\n,;:=#\\\"'()[]{}<>-.←任期é₁ 0199S".chars().collect();
    let mut rng = Rng::new(11);
    let mut read = 0;
    for _ in 0..3_000 {
        let mut letters: Vec<char> = rng.pick(&forms).expect("forms").text.chars().collect();
        for _ in 0..rng.between(1, 6) {
            let at = rng.between(0, letters.len() as u64) as usize;
            let end = letters.len().min(at + rng.between(0, 3) as usize);
            let sign = *rng.pick(&signs).expect("signs");
            let count = if rng.percent(5) { 12 } else { rng.between(0, 1) as usize };
            letters.splice(at..end, vec![sign; count]);
        }
        let text: String = letters.into_iter().collect();
        let Ok(slide) = Slide::read(&text) else { continue };
        read += 1;
        for change in changes(&slide) {
            assert_ne!(change.applied_to(&text), text, "{change:?}");
        }
        if slide.setup(slide.least_term()).is_ok() {
            assert!(parse(&slide.scenario(slide.least_term())).is_ok(), "{text:?}");
        }
    }
    assert!(read > 1_000, "{read}");
}

#[test]
fn the_names_of_the_slide_are_in_its_run_its_history_and_its_objections() {
    assert_eq!(logs_of("leader: 1 1\nn1: 1 1\nn2: 1\nn2: 1"), "n3: 1 1 leader / n1: 1 1 / n2: 1 / n4: 1");

    let slide = Slide::read("n3: 1 1\nn1: 1 1 2 2\nn2: 1 1 2").expect("it can be read");
    for scenario in [slide.scenario(2), slide.history(2).expect("it has one")] {
        assert_eq!(play(&parse(&scenario).expect(&scenario)).run.setup.names.of(NodeId(1)), "n3");
    }
    let captions = nodes_by_name(&slide.history(2).expect("it has one"), slide.names());
    assert!(captions.contains("n1 wins term 2"), "{captions}");

    let why = |text: &str| Slide::read(text).expect(text).setup(3).expect_err(text).why;
    assert_eq!(why("n2: 1 2\nn1: 1 1 2\nn3: 1"), "Term 2 starts at index 2 on n2, but at index 3 on n1.");
    assert_eq!(why("ada: 1 1 |\nbob: 1\neve: 1"), "Entry 2 cannot be committed: bob can win without it.");
    assert!(
        why("a: 1 leader\nb: 1 1\nc: 1 1").starts_with("a cannot be the leader of term 3. a can get 1 vote")
    );
    assert!(why("a: 1 1\nb: 1 2\nc: 1 3").contains("[1 1] (a) and [1 2] (b)"));
}

#[test]
fn a_huge_text_is_refused_at_once() {
    for text in ["Question 3\n".repeat(3_000), "| S1 ".repeat(3_000)] {
        assert!(logs_of(&text).ends_with("The text can have at most 2500 rows and 2500 columns."));
    }
}

fn more_nodes(text: &str) -> Option<Vec<String>> {
    Some(Slide::read(text).expect(text).more_nodes(text, 0)?.lines)
}

#[test]
fn logs_that_cannot_exist_alone_get_the_fewest_further_nodes() {
    for (text, lines) in [
        ("1 1 1 2 2 3 3 3 3 3\n1 1 1 2 2 3 4 4", &["empty"][..]),
        ("1 1 2 3 leader\n1 1 1 1 1", &["empty"]),
        ("leader: 1 1 2 3\nfollower: 1 1 1 1 1", &["follower: empty"]),
        ("(a) 1 1\n(b) 1 2\n(c) 1 3", &["(d): empty", "(e): empty"]),
        ("| S2 | 1 | 1 |\n| S1 | 1 | 2 |", &["S3: empty"]),
        ("{\"ada\": [1, 1], \"bob\": [1, 2]}", &["follower: empty"]),
        ("s1: 1 1 |\ns2: 1", &["s3: 1 1"]),
    ] {
        assert_eq!(more_nodes(text), Some(lines.iter().map(|&line| line.to_owned()).collect()), "{text}");
    }
    for text in ["1 1\n1", "1 2\n1 1 2", "1(x←1)\n1(x←2)", "1 1 |\n1 2 |", ""] {
        assert_eq!(more_nodes(text), None, "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn the_history_of_each_offer_of_more_nodes_plays() {
    let mut rng = Rng::new(13);
    let mut offers = 0;
    while offers < 40 {
        let text = random_rows(&mut rng);
        let Some(more) = Slide::read(&text).expect(&text).more_nodes(&text, 0) else { continue };
        offers += 1;
        let larger = more.change().applied_to(&text);
        assert!(logs_of(&larger).starts_with(&logs_of(&text)), "{larger}");
        crate::histories::must_lead_to(&larger);
    }
}

#[test]
fn a_lost_election_names_the_log_that_the_leader_had_then() {
    let why = |text: &str| {
        let slide = Slide::read(text).expect(text);
        slide.setup(slide.least_term()).expect_err(text).why
    };
    let said = why("S1: 4 5 5\nS2: 4 6 6 6 leader");
    assert!(said.contains("term 6. At the election, S2 had only [4]. S2 can get 1 vote"), "{said}");
    assert!(!why("S1: 4 5 5\nS2: 4 leader").contains("had only"));
}
