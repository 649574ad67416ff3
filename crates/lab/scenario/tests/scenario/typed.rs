//! Scenarios as word processors, chats and slides change them: they have the same meaning as the plain ones.

use recraft_scenario::model::Scenario;
use recraft_scenario::{Problem, complete, parse};

const PLAIN: &str = "recraft scenario 1
title \"Two leaders\"
nodes 3
set pre-vote on
until c1 has a leader within 2s
let boss be the leader of c1
cut n1 -> n2
cut n2 <-> n3
k1 puts X = 1
boss times out
say \"The “old” leader – n1 → n2\" showing boss
ask \"Who?\" choices \"n1\" when n1 leads | \"n2\" when not n1 leads
reveal
";

/// What a program makes of the text outside quotation marks.
fn typed(change: impl Fn(&str) -> String) -> String {
    let parts = PLAIN.split('"').enumerate();
    parts.map(|(nth, part)| if nth % 2 == 0 { change(part) } else { format!("“{part}”") }).collect()
}

fn read(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|errors| panic!("{text}\n{}", errors[0]))
}

/// How a program or a person changes the plain text.
type Change = Box<dyn Fn(&str) -> String>;

#[test]
fn a_scenario_from_a_word_processor_has_the_same_meaning() {
    let plain = read(PLAIN);
    assert_eq!(plain.text, PLAIN);
    let arrows = |part: &str| part.replace("<->", "↔").replace("->", "→");
    let capitals = |part: &str| {
        let mut start = part.starts_with("recraft");
        let capital = |c: char| {
            let first = std::mem::replace(&mut start, c == '\n');
            if first { c.to_ascii_uppercase() } else { c }
        };
        part.chars().map(capital).collect::<String>()
    };
    let typings: [(&str, Change); 6] = [
        ("quotation marks", Box::new(str::to_owned)),
        ("arrows", Box::new(arrows)),
        ("no-break spaces", Box::new(|part| part.replace(' ', "\u{a0}"))),
        ("hyphens", Box::new(|part| part.replace('-', "\u{2011}").replace("\u{2011}>", "->"))),
        ("capitals", Box::new(capitals)),
        ("line ends of slides", Box::new(|part| part.replace('\n', "\u{b}"))),
    ];
    for (what, change) in typings {
        let text = typed(change);
        assert_ne!(text, PLAIN);
        assert_eq!(read(&text), plain, "{what}");
    }
    let shouted = PLAIN.replace("nodes", "NODES").replace("n1 -> n2", "N1 -> N2").replace("2s", "2S");
    assert_eq!(read(&format!("\u{feff}{shouted}")), plain);
}

#[test]
fn keys_and_values_keep_their_capitals() {
    // `absent`, `nothing` and `config` are words of the language, but `Absent`, `Nothing` and `Config` are
    // data.
    let text = "recraft scenario 1\nnodes 3\nn1 starts with log 1(Config = 1)\nk1 sets x = 2 if it is Absent\nuntil k1 reads Nothing\n";
    let scenario = read(text);
    assert_eq!(scenario.text, text);
    let quoted = text.replace("Absent", "\"Absent\"").replace("Nothing", "\"Nothing\"");
    let quoted = read(&quoted.replace("Config", "\"Config\""));
    assert_eq!((scenario.steps, scenario.setup), (quoted.steps, quoted.setup));
}

#[test]
fn an_error_in_typed_text_has_its_place_there() {
    let errors = parse("recraft scenario 1\nnodes 3\nsay “a “b” c” showing\u{a0}N9x").unwrap_err();
    let error = &errors[0];
    assert_eq!((error.line, error.column, error.width), (3, 23, 3));
    assert!(error.text.contains('“'));
    let Problem::Unexpected { found, .. } = &error.problem else { panic!("{error}") };
    assert_eq!(found, "`N9x`");
}

#[test]
fn the_next_word_is_suggested_in_typed_text() {
    let before = "recraft scenario 1\nnodes 3\n";
    assert_eq!(complete(&format!("{before}Cra")).words, ["crash"]);
    assert_eq!(complete(&format!("{before}say “a” sho")).words, ["showing"]);
    assert!(complete(&format!("{before}say “the leader of ")).words.is_empty());
}
