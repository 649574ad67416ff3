//! Hand-ins survive the ways in which students send them, and damaged ones get a clear message.

use base64ct::{Base64UrlUnpadded, Encoding};
use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_share::hand_in::{
    Answer, CODE_MAX, HandIn, HandInError, MARK, NAME_MAX, Practised, SubmittedRun, Work, read,
};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::Preset;

/// The same hand-in without a number and without practice, as version 1 wrote it. It must stay readable.
const OLD: &str = include_str!("../hand-in.txt");

fn hand_in() -> HandIn {
    let mut run = Preset::Five.run(7);
    let crash = |node: u32| TimedCommand {
        at_us: u64::from(node) * 1_234_567,
        command: Command::Crash { node: NodeId(node) },
    };
    run.commands.extend((1..=3).map(crash));
    let at = Moment { at_us: 9_000_000, given: 3 };
    let answers = vec![Answer::choice(2), Answer::Nothing, Answer::Words("Müller’s majority".into())];
    let practised = vec![Practised {
        template: "fate".into(),
        seed: 4711,
        edition: Edition::LATEST,
        fingerprint: 7,
        answer: Some(2),
    }];
    HandIn {
        name: "Zoë Müller".into(),
        id: "48001".into(),
        works: vec![
            Work { of: "02-leader-election".into(), answers, ..Work::default() },
            Work { of: "stop-a-cluster".into(), played: Some(SubmittedRun { run, at }), ..Work::default() },
            Work { of: "practice".into(), practised, ..Work::default() },
        ],
        ..HandIn::default()
    }
}

/// What version 1 could contain.
fn first_version() -> HandIn {
    let mut hand_in = HandIn { id: String::new(), ..hand_in() };
    hand_in.works.pop();
    hand_in.works[0].answers[0] = Answer::Choice { choice: 2, edition: Edition::RECOVERY };
    hand_in.works[1].played.as_mut().expect("it is a task").run.setup.edition = Edition::PROGRESS;
    hand_in
}

#[test]
fn a_hand_in_is_short_and_old_ones_stay_readable() {
    let code = hand_in().write().expect("a short hand-in");
    assert!(code.len() < 300, "{}: {code}", code.len());
    assert_eq!(read(OLD), [Ok(first_version())]);
    let file = hand_in().file().expect("a short hand-in");
    assert!(file.contains("Zoë Müller") && read(&file) == [Ok(hand_in())], "{file}");
}

#[test]
fn a_code_is_found_in_everything_that_students_send() {
    let code = hand_in().write().expect("a short hand-in");
    let broken = |by: &str| {
        let letters: Vec<char> = code.chars().collect();
        letters.chunks(40).map(String::from_iter).collect::<Vec<_>>().join(by)
    };
    let texts = [
        format!("https://lab.example/?theme=dark#work={code}"),
        format!("Hello,\r\n\r\n> > {}\r\nBest wishes, Zoë", broken("\r\n> > ")),
        format!("\u{201c}{code}\u{201d}."),
        format!("Content-Transfer-Encoding: quoted-printable\n\n{}=\n", broken("=\n")),
        format!("\"Zoë\",\"{code}\",\"3\"\r\n"),
        broken("\u{200b}\u{a0}"),
        code.replace("--", "\u{2014}").replace('-', "\u{2011}"),
    ];
    for text in texts {
        assert_eq!(read(&text), [Ok(hand_in())], "{text}");
    }
    assert_eq!(read(&format!("{code}\n{code}{code}, and {MARK}")).len(), 4);
    assert!(read("no code here").is_empty());
}

#[test]
fn a_damaged_code_is_an_error_and_never_another_hand_in() {
    let code = hand_in().write().expect("a short hand-in");
    for end in MARK.len()..code.len() {
        assert_eq!(read(&code[..end]), [Err(HandInError::CutOff)], "without its end from {end}");
    }
    for place in MARK.len()..code.len() {
        for letter in ["A", "x", "_", "!"] {
            let changed = format!("{}{letter}{}", &code[..place], &code[place + 1..]);
            assert!(changed == code || read(&changed)[0].is_err(), "{letter} at {place}");
        }
    }
    assert_eq!(read(&format!("{MARK}CAAAAAAAAAAAAAA")), [Err(HandInError::Version(8))]);
}

#[test]
fn long_names_are_cut_and_long_hand_ins_are_refused() {
    let long = HandIn { name: "é".repeat(1_000), ..HandIn::default() };
    let read = read(&long.write().expect("it is short after all")).remove(0).expect("a hand-in");
    assert_eq!(read.name.chars().count(), NAME_MAX);
    let work = Work { of: "a".repeat(CODE_MAX), ..Work::default() };
    assert_eq!(HandIn { works: vec![work], ..HandIn::default() }.write(), Err(HandInError::TooLong));
}

#[test]
fn names_of_nodes_do_not_change_a_hand_in() {
    let code = |run| {
        let played = Some(SubmittedRun { run, at: Moment::default() });
        HandIn { works: vec![Work { played, ..Work::default() }], ..HandIn::default() }.write()
    };
    let mut named = Preset::Three.run(1);
    named.setup.names = [(NodeId(1), "etcd-0".to_owned())].into_iter().collect();
    assert_eq!(code(named), code(Preset::Three.run(1)));
}

#[test]
fn a_code_tells_extra_work_from_what_was_asked_for() {
    let with_extra = HandIn { extra: 2, ..hand_in() };
    assert_eq!(read(&with_extra.write().unwrap()), [Ok(with_extra.clone())]);
    assert_eq!(with_extra.assigned(), &with_extra.works[..1]);
    assert!(HandIn { extra: 9, ..hand_in() }.assigned().is_empty());
    let version = |hand_in: HandIn| {
        Base64UrlUnpadded::decode_vec(&hand_in.write().unwrap()[MARK.len()..][..4]).unwrap()[0]
    };
    assert_eq!([version(hand_in()), version(with_extra)], [4, 5]);
}

#[test]
fn a_code_that_an_html_mail_quotes_is_whole() {
    let code = hand_in().write().unwrap();
    let (first, second) = code.split_at(60);
    assert_eq!(read(&format!("&gt; {first}\r\n&gt;&nbsp;{second}\r\n")), [Ok(hand_in())]);
}
