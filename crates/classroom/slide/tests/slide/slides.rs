//! Logs as they stand on slides, and scenarios that start with a leader.

use recraft_i18n::NodeNames;
use recraft_lesson::Layout;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_scenario::lesson::script;
use recraft_scenario::{Report, parse, play, write};
use recraft_sim::codec::{read_run, write_run};
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;
use recraft_slide::{Change, Reading, Slide, Unreadable};
use recraft_soak as soak;

pub(crate) const SLIDE_15: &str =
    "1 1 1 2 2 3 3 3 3 3 leader\n1 1 1 2 2 3 3\n1 1 1 2 2 3 3 3 3 3\n1 1\n1 1 1 2 2 3 3 3";
pub(crate) const SLIDE_16: &str =
    "1 1 1 2 2 3 3 3 leader\n1 1 1 2 2 3 3\n1 1 1 2 2 3 3 3 3\n1 1\n1 1 1 2 2 2 2 2 2";
pub(crate) const SLIDE_29: &str = "1 1 1 4 4 5 5 6 6 6\n1 1 1 4 4 5 5 6 6\n1 1 1 4\n1 1 1 4 4 5 5 6 6 6 6\n\
    1 1 1 4 4 5 5 6 6 6 7 7\n1 1 1 4 4 4 4\n1 1 1 2 2 2 3 3 3 3";

/// The start state without the names of its nodes.
fn setup(text: &str) -> Result<Setup, String> {
    let slide = Slide::read(text).expect("it can be read");
    let setup = slide.setup(slide.least_term()).map_err(|objection| objection.why)?;
    Ok(Setup { names: NodeNames::new(), ..setup })
}

fn crowned(text: &str, node: u32) -> String {
    Change::Crown(Some(NodeId(node))).applied_to(text)
}

pub(crate) fn played(text: &str) -> Report {
    let report = play(&parse(text).expect("a scenario"));
    assert!(report.passed(), "{:?}", report.told);
    report
}

fn refusal(lines: &str) -> String {
    let errors = parse(&format!("recraft scenario 1\nnodes 3\n{lines}")).expect_err("it is refused");
    errors[0].problem.to_string()
}

#[test]
fn rows_are_read_in_all_forms_that_slides_have() {
    let plain = setup("1 1 2\n1\nempty");
    for text in [
        "[1,1,2]\n[1]\n[empty]",
        "s1: 1 1 2\r\ns2: 1\r\ns3: -\r\n",
        "\u{feff}S1\t1\t1\t2\n\nS2\t1\nS3\tempty",
        "n1 log 1 1 2\nn2 log 1\nn3 log empty",
        "(a) 1 1 2\u{b}(b) 1\u{b}(c) ∅",
        "Server 1: 1, 1, 2\nServer 2: 1\nServer 3: empty # new",
        "1\u{a0}1\u{a0}2\n１\nvacío",
        "Ｓ１：【１，１，２】\nＳ２：［１］\nＳ３：【】",
        "节点 1：1、1\u{3000}2\n节点 2：1\n节点 3：空",
        "1: 1 1 2\n2: 1 - -\n3: - - -",
        "1) 1 1 2\n(2) 1\n3. empty",
        "[1] [1] [2]\nPeer 2: 1\nFollower 3: empty",
        "1 2 3\na 1 1 2\nb 1\nc empty",
        "0 1 2\n0: 0 0 1\n1: 0\n2: empty",
        "log index 1 2 3\n1 1 2\n1\nempty",
        "1 2 3 4 5\ns1 1 1 2\ns2 1\ns3 empty",
    ] {
        assert_eq!(setup(text), plain, "{text:?}");
    }
}

fn read(text: &str) -> Slide {
    Slide::read(text).expect(text)
}

fn notes(text: &str) -> Vec<String> {
    read(text).readings.iter().map(Reading::words).collect()
}

#[test]
fn the_reading_of_a_first_row_that_counts_up_is_named_and_can_be_switched() {
    let logs = ["n1: 1 2 3 4\n1 2", "1 2 3\n1 2", "1 2 3 4\n1 2 3 4 4", "5 6 7\n5 8"];
    let indexes = ["1 2 3 4\n1 1", "1 2 3\ns1: 1", "10 11 12 13\n1: 3", "Index 5 6\n1"];
    for text in logs.into_iter().chain(indexes) {
        let mut is_log = logs.contains(&text);
        let mut text = text.to_owned();
        for _ in 0..3 {
            let slide = read(&text);
            let expected =
                if is_log { ("Line 1 is read as a log.", 2) } else { ("Line 1 is read as the indexes.", 1) };
            assert_eq!((slide.readings[0].words().as_str(), slide.nodes()), expected, "{text}");
            let changes = slide.readings[0].changes();
            let change = if let Reading::Indexes { at, is_guess: false } = slide.readings[0] {
                assert_eq!(changes, [], "only a guess has a button: {text}");
                Change::AsLog(at)
            } else {
                changes[0].clone()
            };
            text = change.applied_to(&text);
            is_log = !is_log;
        }
    }
    assert_eq!(notes("\n1 2 3 4\n1 1"), ["Line 2 is read as the indexes."]);
    for wrong in ["index 1 3\n1", "index 1 2\n1 1\nindex 2 3", "index 1000 1001\n1 1"] {
        assert!(Slide::read(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn logs_that_are_shown_from_a_later_index_keep_their_indexes() {
    let text = "  4 5 6 7\nS1: 3\nS2: 3 | 3 4\nS3: 3 3 5";
    assert!(matches!(read(text).readings[..], [Reading::Indexes { .. }, Reading::StartsAt(4)]));
    assert_eq!(setup(text), setup("1 1 1 3\n1 1 1 3 | 3 4\n1 1 1 3 3 5"));
    assert!(setup("index 4\n3\n4\n5").is_ok(), "the hidden entries can differ");
    assert!(setup("index 4 5\n3 3\n3 4\n3 5").is_err(), "they cannot");
}

#[test]
fn slides_can_count_from_0_and_have_commands() {
    let plain = "1(x←5) 1(x←6) 2(get(x))\n1 1";
    for text in [
        "0 set(x, 5) 0 set(x, 6) 1 get(x)\n0 0",
        "0 0 1 set(x, 5) set(\"x\", 6) get(x)\n0(set(x, 5)) 0",
        "Raft Log Index Term Command 0 1 2 0 0 1 set(x, 5) set(x, 6) get(x) 0 1 0 0 set(x, 5) set(x, 6)",
        "Index 0 1 2\nTerm 0 0 1\nCommand set(x, 5) set(x, 6) get(x)\n\n0 1\n0 0\nset(x, 5) set(x, 6)",
    ] {
        assert_eq!(setup(text), Ok(setup(plain).expect("it can exist")), "{text}");
        assert!(
            read(text).readings.contains(&Reading::TermsFromZero { can_be_placeholder: false }),
            "{text}"
        );
        assert_eq!(setup(&crowned(text, 1)), setup(&crowned(plain, 1)), "{text}");
    }
    assert_eq!(setup(&crowned("3 4\nleader: 0 1\nb: 0 1", 2)), setup("1 1 1 2\n1 1 1 2 leader"));
}

#[test]
fn a_node_that_is_down_does_not_vote() {
    for line in ["1 1 2 crashed", "1 1 2 (down)", "S1 (dead): 1 1 2"] {
        let scenario = read(&format!("{line}\n1 1 2\n1")).scenario(2);
        played(&format!("{scenario}expect n1 is down\nexpect n2 can get 2 votes"));
    }
}

#[test]
fn a_value_in_one_row_is_the_value_of_that_entry_in_all_rows() {
    let write = Some(Operation::Put { key: "x".into(), value: "3".into() });
    for entry in ["2(x←3)", "2 (x <- 3)", "2(x = 3)", "2(x:=3)"] {
        let setup = setup(&format!("1 2|\n1 {entry}\n1 1")).expect("it can exist");
        let second = |node| setup.stage[&NodeId(node)].log[1].operation.clone();
        assert_eq!([second(1), second(2), second(3)], [write.clone(), write.clone(), None], "{entry}");
        assert_eq!(setup.stage[&NodeId(1)].commit, 2);
    }
}

#[test]
#[ignore = "slow"]
fn a_correction_keeps_all_that_the_row_says() {
    let parts = [
        "",
        "1",
        "3",
        "11122",
        "x",
        "-",
        "|",
        "2(jmp)",
        "(old)",
        "leader",
        "down",
        "1111111111222222222233333333334",
    ];
    let content = |row: &str| row.replace([' ', '#'], "");
    let mut corrections = 0;
    for name in ["", "s2:", "#2:", "s11122 (old):"] {
        for number in 0..parts.len().pow(3) {
            let words = [0, 1, 2].map(|digit| parts[number / parts.len().pow(digit) % parts.len()]);
            let wrong = format!("{name} {}", words.join(" "));
            let Err(Unreadable { right: Some(right), .. }) = Slide::read(&format!("s1: 1 1 leader\n{wrong}"))
            else {
                continue;
            };
            corrections += 1;
            assert_eq!(content(right.trim_end_matches(" empty")), content(&wrong));
            assert!(right.starts_with(name.trim_start_matches('#')), "{right}");
            assert!(Slide::read(&right).is_ok(), "{right}");
        }
    }
    assert!(corrections > 50, "{corrections}");
}

#[test]
fn a_wrong_row_gets_a_right_one_only_if_its_meaning_is_clear() {
    for (wrong, right) in [
        ("1 1 x 2", None),
        ("1 3 2 leader", None),
        ("1 0", None),
        ("1 1 - 2 2", None),
        ("- 2", None),
        ("1 1 term 2 2", None),
        ("s2: x 1 2", None),
        ("1 2:2", None),
        ("1 1 2 get(x)", None),
        ("1 2(jmp)", None),
        ("1 2(x←", None),
        ("1 | 1 | 2", None),
        ("1 99999999999", None),
        ("3 3 (new leader) 4", None),
        ("S1: 4 5 5       4 4 4        4", None),
        ("s2:", Some("s2: empty")),
        ("#2: 1 1", Some("2: 1 1")),
    ] {
        let Unreadable { line, wrong: shown, right: offered, .. } =
            Slide::read(&format!("1\n{wrong}")).expect_err(wrong);
        assert_eq!((line, shown.as_str(), offered.as_deref()), (2, wrong, right));
    }
    assert!(Slide::read("n1: 1 1 | 2\nn2: 1 | 1 | 2").is_err(), "these bars are no borders");
    assert_eq!(Slide::read("1 1\n11122").expect_err("it is glued").right.as_deref(), Some("1 1 1 2 2"));
}

#[test]
fn the_limits_are_25_nodes_and_1000_entries() {
    let logs = |nodes: usize, entries: usize| Slide::read(&("1 ".repeat(entries) + "\n").repeat(nodes));
    assert!(logs(25, 1_000).is_ok_and(|slide| slide.setup(1).is_ok()));
    assert_eq!(
        logs(26, 1).map_err(|wrong| (wrong.line, wrong.what)),
        Err((26, "There can be at most 25 nodes.".into()))
    );
    assert_eq!(
        logs(1, 1_001).map_err(|wrong| wrong.what),
        Err("A log can have at most 1000 entries.".into())
    );
}

#[test]
fn all_nodes_start_in_the_term_of_the_slide() {
    let term = |text: &str| Slide::read(text).expect("it can be read").least_term();
    assert_eq!([SLIDE_15, SLIDE_16, &crowned(SLIDE_29, 1)].map(term), [3, 4, 8]);
    assert_eq!([SLIDE_29, "leader for term 9: 1 1\n1", "empty leader\nempty"].map(term), [7, 9, 1]);
}

#[test]
fn states_that_cannot_exist_are_refused_with_the_reason() {
    for (text, why) in [
        (
            crowned(SLIDE_29, 6).as_str(),
            "n6 cannot be the leader of term 8. n6 can get 3 votes, and needs 4. n1, n2, n4 and n5 refuse, because their \
             last entries have a later term.",
        ),
        ("1 1 |\n1\n1", "Entry 2 cannot be committed: n2 can win without it."),
        ("1\n1\n1 1 |\n1 1", "Entry 2 cannot be committed: no majority has it."),
        ("1 2\n1 1 2\n1", "Term 2 starts at index 2 on n1, but at index 3 on n2."),
        (
            "1 2 | 3 6\n1 2 5\n1 2 7\n1 2\n1 4",
            "Entry 2 cannot be committed: n5 lacks it, but has an entry of a later term.",
        ),
    ] {
        assert_eq!(setup(text), Err(why.to_owned()), "{text}");
    }
    assert!(setup("1 2 | 4\n1 2 4\n1 2 4\n1\n1 3").is_ok(), "an entry of term 4 has committed it");
}

#[test]
fn the_leader_of_slide_29_starts_with_its_votes_and_without_a_no_op_entry() {
    let text = crowned(SLIDE_29, 1);
    let scenario = Slide::read(&text).expect("it can be read").scenario(8);
    let start = played(&scenario);
    assert_eq!((Ok(start.run.setup.clone()), start.layout), (setup(&text), Layout::Logs));
    played(&format!(
        "{scenario}expect n1 leads\nexpect n2 voted for n1\nexpect n7 voted for n1\nexpect n4 voted for nobody\n\
         after 2s\nexpect n1 leads\nexpect n1 term 8\nexpect n7 log is 1 1 1 4 4 5 5 6 6 6\n\
         expect n5 log is 1 1 1 4 4 5 5 6 6 6 7 7\nexpect committed n1 0\n\
         k1 puts x = 1\nuntil logs of c1 agree\nuntil committed n5 11"
    ));
}

#[test]
fn a_start_with_a_leader_survives_links_and_files() {
    let run =
        played("recraft scenario 1\nnodes 3\nn2 starts as leader, with log 1 2\nn3 starts with log 1 1 1")
            .run;
    let states: Vec<_> = run.setup.stage.values().map(|node| (node.term, node.vote, node.leads)).collect();
    let voter = (2, Some(NodeId(2)), false);
    assert_eq!(states, [voter, (2, Some(NodeId(2)), true), (2, None, false)]);
    assert_eq!(read_run(&write_run(&run)).as_ref(), Ok(&run));
    assert_eq!(played(&write(&run, 0)).run, run);
}

#[test]
fn a_scenario_cannot_start_with_a_leader_that_was_not_elected() {
    for (lines, why) in [
        ("n1 starts as leader\nn2 starts as leader", "n2 starts as leader, too."),
        (
            "n1 starts as leader, with term 2, log 1\nn2 starts with log 1 2",
            "Entry 2 of n2 has this term or a later one",
        ),
        ("n1 starts as leader, with term 2\nn2 starts with log 1, committed 1", "n2 has committed entry 1"),
        (
            "n1 starts as leader, with term 2\nn2 starts with vote n2\nn3 starts with term 1",
            "n1 can get 1 vote, and needs 2.",
        ),
        ("n1 starts as leader, with term 0", "The first election starts term 1."),
    ] {
        assert!(refusal(lines).contains(why), "{}", refusal(lines));
    }
}

#[test]
fn captions_choose_the_layout() {
    let layouts = |lines: &str| {
        let script = script(played(&format!("recraft scenario 1\nnodes 3\n{lines}")));
        (0..script.beats.len()).map(|place| script.layout_at(place)).collect::<Vec<_>>()
    };
    let lines = "say \"a\"\nsay \"b\" showing n1 and chances\nask \"c\"\nsay \"d\" showing ring\nsay \"e\" see view logs";
    let [ring, logs, chances] = [Layout::Ring, Layout::Logs, Layout::Chances];
    assert_eq!(layouts(lines), [ring, chances, chances, ring, logs]);
    assert_eq!(
        layouts(&format!("show logs\nask \"first\"\n{lines}")),
        [logs, logs, chances, chances, ring, logs]
    );
}

/// Rows that are often nearly possible: each one copies a part of another, and adds entries.
pub(crate) fn random_rows(rng: &mut Rng) -> String {
    let mut logs: Vec<Vec<u64>> = Vec::new();
    for _ in 0..rng.between(3, 6) {
        let mut log = rng.pick(&logs).cloned().unwrap_or_default();
        log.truncate(rng.between(1, 6) as usize);
        for _ in 0..rng.between(0, 2) {
            log.push(log.last().map_or(1, |last| last + rng.between(0, 3)));
        }
        logs.push(log);
    }
    let (leader, knower) = (rng.between(0, 6), rng.between(0, 3));
    let line = |(log, node): (&Vec<u64>, u64)| {
        let mut words: Vec<String> =
            log.iter().zip(1..).map(|(term, index)| format!("{term}(x←v{term}.{index})")).collect();
        if node == knower {
            words.insert(rng.between(0, log.len() as u64) as usize, "|".into());
        }
        words.extend(log.is_empty().then(|| "empty".into()));
        words.extend((node == leader).then(|| "leader".into()));
        format!("n{}: {}\n", node + 1, words.join(" "))
    };
    logs.iter().zip(0..).map(line).collect()
}

pub(crate) fn under_faults(mut setup: Setup, rng: &mut Rng) -> World {
    // Single entries let a leader replace a part of a log before it crashes.
    (setup.seed, setup.settings.extensions.batch) = (rng.between(0, 1 << 40), rng.between(1, 3) as u32);
    let mut world = World::new(setup).without_record();
    let nodes: Vec<NodeId> = world.everyone().iter().collect();
    for round in 0..14 {
        let node = *rng.pick(&nodes).expect("there are nodes");
        let some: NodeSet = nodes.iter().copied().filter(|_| rng.percent(50)).collect();
        let write = Operation::Put { key: "x".into(), value: round.to_string().into() };
        let command = match rng.between(0, 8) {
            0 => Command::Crash { node },
            1 | 2 => Command::Restart { node },
            3 | 4 => Command::Timeout { node },
            5 => Command::Partition { groups: vec![world.everyone().without(&some), some] },
            6 => Command::Heal,
            7 => Command::Request { client: ClientId(round + 1), operation: write },
            _ => Command::Request {
                client: ClientId(round + 1),
                operation: Operation::Get { key: "x".into() },
            },
        };
        // A command that is not possible now changes nothing.
        let _ = world.command(command);
        world.run_until(world.now_us() + rng.between(0, 150_000));
    }
    world
}

#[test]
fn accepted_start_states_give_no_violation_under_faults() {
    let mut rng = Rng::new(soak::seed(7));
    let (mut accepted, mut with_leader, mut with_commit) = (0, 0, 0);
    while accepted < soak::size(300, 10_000) {
        let text = random_rows(&mut rng);
        let Ok(setup) = setup(&text) else { continue };
        accepted += 1;
        with_leader += u64::from(setup.stage.values().any(|node| node.leads));
        with_commit += u64::from(setup.stage.values().any(|node| node.commit > 0));
        let world = under_faults(setup, &mut rng);
        assert_eq!(world.checks().first_violation(), None, "{text}");
    }
    assert!(
        with_leader > accepted / 5 && with_commit > accepted / 10,
        "{with_leader} with a leader, {with_commit} with a commit"
    );
}

#[test]
fn a_paste_that_can_mean_something_else_is_refused_or_gets_a_note() {
    for text in
        ["S1\t1\t\t2", "1,1,,2", "(1 1) (2 2)", "1 1; 1 2; 2", "#1: 1 1\n1", "Follower 1 3 3\nFollower 2 3 3"]
    {
        assert!(Slide::read(text).is_err(), "{text}");
    }
    for text in ["[1,1]\n[]\n[1]", "Peer 1\t\t1\t1\t\nPeer 2 empty\nPeer 3 1", "1;1\n-\n1,"] {
        assert_eq!(setup(text), setup("1 1\nempty\n1"), "{text}");
    }
    assert_eq!(setup("Leader Term: 1 1 2\n1"), setup("1 1 2 leader\n1"));
    assert_eq!(notes("a: 1 1\nb: 1\n1 2 3"), ["Line 3 is read as the indexes."]);
    for text in ["Figure 7\n1 1", "1 1\ncurrentTerm: 4"] {
        assert!(read(text).nodes() == 1 && read(text).readings[0].leaves_out(), "{text}");
    }
    assert_eq!(read("leader for term 2: 1 1\n1 1 2\n1").readings, [Reading::LaterTerm(3)]);
}

#[test]
fn an_error_in_a_cell_of_a_spreadsheet_is_refused_and_begins_no_comment() {
    for error in ["#N/A", "#DIV/0!", "#REF!", "#VALUE!", "#NAME?", "#¡VALOR!", "#Н/Д", "###", "#GETTING_DATA"]
    {
        for row in ["S1\t1\t1\tE\t2", "S1\tE\t1\t2", "S1,1,E,2", "S1\t1\t1\tE", "| S1 | 1 | E | 2 |"] {
            let other = row.replace("S1", "S2").replace('E', "1");
            let text = format!("{}\n{other}", row.replace('E', error));
            let refusal = Slide::read(&text).err().map(|unreadable| (unreadable.line, unreadable.what));
            let what = format!("“{error}” is not a term. Write a number for each entry.");
            assert_eq!(refusal, Some((1, what)), "{text}");
        }
    }
    for error in ["#N/A", "#NV", "#¿NOMBRE?", "#SPILL!"] {
        assert!(Slide::read(&format!("S1 1 {error} 2\nS2 1")).is_err(), "{error}");
    }
    assert_eq!(setup("1 1 #TODO! N/A, really!\n1 #see above?"), setup("1 1\n1"));
}

#[test]
fn the_line_with_which_excel_names_its_separator_is_no_node() {
    for (hint, rows) in [("sep=,", "berlin,1,1\nparis,1"), ("\"sep=;\"", "berlin;1;1\nparis;1")] {
        assert_eq!(setup(&format!("{hint}\n{rows}")), setup(rows));
    }
}

#[test]
fn entries_that_the_lab_has_made_up_prove_no_lowest_term_and_are_named() {
    let slide = read("index 2\n1\n1\n4");
    assert_ne!(slide.verdict(), read("1 1\n1 1\n1 4").verdict());
    let scenario = slide.scenario(5);
    assert!(scenario.contains("about \"Before index 2,"));
    played(&scenario);
}

#[test]
fn chinese_rows_need_no_spaces_between_their_words() {
    let plain = setup("leader for term 3: 1 1 2\n1 1 down\nempty");
    assert!(plain.is_ok());
    for leader in ["S1（领导人，任期3）", "任期3的领导人S1"] {
        assert_eq!(setup(&format!("{leader}：1 1 2。\nS2已宕机：1 1\nS3：无")), plain, "{leader}");
    }
    for follower in
        ["跟随者S3：无", "追随者S3：无", "S3：无 追随者", "追随者：无", "追随者 3：无", "S3（追随者）：无"]
    {
        assert_eq!(setup(&format!("任期3的领导人：1 1 2\n宕机：1 1\n{follower}")), plain, "{follower}");
    }
}
