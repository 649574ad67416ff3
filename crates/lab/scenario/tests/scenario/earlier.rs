//! The parser accepts the forms of earlier versions for ever. They are never suggested or written.

use recraft_scenario::model::Scenario;
use recraft_scenario::{complete, parse};

/// The earlier form of a line, and the present form.
const FORMS: [(&str, &str); 11] = [
    ("learnt \"a\"", "learned \"a\""),
    ("n1 begins with term 3", "n1 starts with term 3"),
    ("n1 stands, reaching n2", "n1 starts an election, reaching n2"),
    ("expect n1 stands", "expect n1 is a candidate"),
    ("mend n1 -> n2", "restore n1 -> n2"),
    ("mend n1 <-> n2", "restore n1 <-> n2"),
    ("deliver append to n2 at once", "deliver append to n2 now"),
    ("until everything at rest", "until everything is settled"),
    ("expect n1 crossed by word of its leader", "expect n1 crossed by leader"),
    ("set membership one at a time", "set membership one node at a time"),
    ("set fast backup on", "set fast backtracking on"),
];

fn scenario(line: &str) -> String {
    format!("recraft scenario 1\nnodes 3\n{line}")
}

#[test]
fn earlier_forms_mean_the_same() {
    for (earlier, now) in FORMS {
        let read = |line| {
            let scenario = parse(&scenario(line)).unwrap_or_else(|errors| panic!("{}", errors[0]));
            Scenario { text: String::new(), ..scenario }
        };
        assert_eq!(read(earlier), read(now), "{earlier}");
    }
}

#[test]
fn only_todays_forms_are_suggested() {
    for (earlier, now) in FORMS {
        let from = earlier.bytes().zip(now.bytes()).take_while(|(a, b)| a == b).count();
        let from = earlier[..from].rfind(' ').map_or(0, |blank| blank + 1);
        let word = |line: &str| line[from..].split(' ').next().map(str::to_owned).expect("a word differs");
        let offered = complete(&scenario(&now[..from])).words;
        assert!(offered.contains(&word(now)), "{now}: {offered:?}");
        assert!(!offered.contains(&word(earlier)), "{earlier}: {offered:?}");
    }
}
