//! Each error has its place, the text that was found, and what was expected.

use recraft_scenario::{Problem, ScenarioError, parse};

fn errors(text: &str) -> Vec<ScenarioError> {
    parse(text).expect_err("the text is wrong")
}

fn error_of(line: &str) -> ScenarioError {
    let mut errors = errors(&format!("recraft scenario 1\nnodes 5\n{line}"));
    assert_eq!(errors.len(), 1, "{errors:?}");
    errors.remove(0)
}

/// The column, what was found and what was expected.
fn unexpected(line: &str) -> (usize, String, Vec<String>) {
    let error = error_of(line);
    match error.problem {
        Problem::Unexpected { found, expected, .. } => {
            (error.column, found, expected.iter().map(ToString::to_string).collect())
        }
        Problem::Wrong(what) => panic!("{what}"),
    }
}

fn wrong(line: &str) -> (usize, String) {
    let error = error_of(line);
    match error.problem {
        Problem::Wrong(what) => (error.column, what),
        other => panic!("{other}"),
    }
}

#[test]
fn an_error_points_to_the_first_unexpected_word() {
    let (column, found, expected) = unexpected("at 300ms crash x3");
    assert_eq!((column, found.as_str()), (16, "`x3`"));
    assert!(expected.contains(&"a node such as n3".to_owned()), "{expected:?}");
    let (column, found, expected) = unexpected("cut n1 n2");
    assert_eq!((column, found.as_str(), expected), (8, "`n2`", vec!["`<->`".into(), "`->`".into()]));
    let (column, found, expected) = unexpected("split c1 into n1 n2 with keys up");
    assert_eq!((column, found.as_str()), (33, "the end of the line"));
    assert_eq!(expected, ["`to`"]);
    let (column, _, expected) = unexpected("say \"?\" see view quorum");
    assert_eq!((column, expected), (18, vec!["the name of a view such as logs".into()]));
}

#[test]
fn words_after_a_complete_line_are_an_error() {
    let (column, found, expected) = unexpected("heal n1");
    assert_eq!((column, found.as_str(), expected), (6, "`n1`", vec!["the end of the line".to_owned()]));
}

#[test]
fn a_misspelled_word_gets_a_suggestion() {
    let error = error_of("set mistake vote-for-stale-lok").to_string();
    assert!(error.contains("did you mean `vote-for-stale-log`?"), "{error}");
    assert!(error_of("exepct n1 leads").to_string().contains("did you mean `expect`?"));
}

#[test]
fn common_wrong_forms_get_the_right_suggestion() {
    let pairs = [
        ("set check-quorum on", "set check quorum on"),
        ("set CheckQuorum on", "set check quorum on"),
        ("set prevote on", "set pre-vote on"),
        ("enable check-quorum", "set check quorum on"),
        ("expect n1 is leader", "expect n1 leads"),
        ("assert n1 is the leader", "expect n1 leads"),
        ("until the leader of c1 is n2", "until n2 leads"),
        ("until n1 is leader within 5s", "until n1 leads within 5s"),
        ("expect n1 commit index 4", "expect n1 committed 4"),
        ("remove n3 from c1, add n4", "change members of c1: add n4, remove n3"),
        ("add n6 n7 to c1 and remove n1, n2", "change members of c1: add n6 n7, remove n1, n2"),
        ("add n6 to c1 as a learner", "add learner n6 to c1"),
        ("freeze n1", "pause n1"),
        ("hold snapshot", "hold install-snapshot"),
        ("until n3 sends snapshot to n1", "until n3 sends install-snapshot to n1"),
        ("kill n1", "crash n1"),
        ("isolate n1", "partition n1"),
        ("cut n1 n2", "cut n1 <-> n2"),
        ("n1 starts an election", "n1 times out"),
        ("drop AppendEntries from n1", "drop append from n1"),
        ("put x = 1", "k1 puts x = 1"),
        ("sleep 2s", "wait 2s"),
        ("k1 writes \"A b\" = 1 # why", "k1 puts \"A b\" = 1"),
        ("transfer leadership to n2", "transfer leadership of c1 to n2"),
    ];
    for (written, meant) in pairs {
        let error = error_of(written).to_string();
        assert!(error.contains(&format!("did you mean `{meant}`?")), "{written}: {error}");
    }
}

#[test]
fn columns_count_characters_not_bytes() {
    let error = error_of("say \"Grüße\" nonsense");
    assert_eq!((error.line, error.column, error.width), (3, 13, 8));
    let shown = error.to_string();
    let mark = shown.lines().last().unwrap();
    assert_eq!(mark, format!("  | {}^^^^^^^^", " ".repeat(12)));
}

#[test]
fn impossible_values_get_an_explanation() {
    assert!(wrong("crash n5 to n1").1.contains("not a valid range of nodes"));
    assert!(wrong("let nobody be n1").1.contains("choose another name"));
    assert!(wrong("ask \"?\" choices \"a\" answer \"b\"").1.contains("not one of the choices"));
    assert!(wrong("at 1500min").1.contains("one day"));
    assert!(wrong("at 1s set heartbeat 1ms, loss 1%").1.contains("line of their own"));
    assert!(wrong("n1 starts with log 1 1.2").1.contains("epoch 0"));
}

#[test]
fn an_impossible_starting_log_is_reported_at_its_line() {
    let errors = errors("recraft scenario 1\nnodes 3\nn1 starts with log 1 2\nn2 starts with log 3 1\nat 1s");
    assert_eq!(errors.len(), 1);
    assert_eq!((errors[0].line, errors[0].problem.to_string().contains("lower term")), (4, true));
}

#[test]
fn setup_lines_must_come_before_the_first_step() {
    let errors = errors("recraft scenario 1\nnodes 3\nat 1s\nseed 4");
    assert_eq!(errors[0].line, 4);
    assert!(errors[0].problem.to_string().contains("line 3"));
}

#[test]
fn all_errors_are_reported_together() {
    let errors = errors("recraft scenario 1\nnodes 3\ncrash\nheal\nrestart q\n\n# fine\nsay hello");
    assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [3, 5, 8]);
}

#[test]
fn a_missing_or_wrong_header_is_explained() {
    assert!(errors("")[0].to_string().contains("recraft scenario 1"));
    assert!(errors("nodes 3")[0].problem.to_string().contains("`recraft`"));
    assert!(errors("recraft scenario 2")[0].problem.to_string().contains("version 2"));
    assert!(errors("recraft scenario 1")[0].problem.to_string().contains("no nodes"));
}

#[test]
fn incomplete_lines_do_not_make_the_parser_panic() {
    // The parser must not panic on any prefix of a line, or on a line with one character missing.
    let lines = [
        "at 1.5s set election timeout 10ms to 20ms, mistake decide-alone off",
        "n1 starts with term 3, vote n2, log 1 1(x = \"a \\u{e9}\") 2(deletes y), committed 2",
        "ask \"a\" choices \"b\" | \"c\" answer \"b\" because \"d\"",
        "split c1 into n1 to n3 with keys up to h and from p | n4 with no keys",
        "until not k1 reads \"ü\" within 3s",
    ];
    for line in lines {
        for (at, c) in line.char_indices() {
            let _ = parse(&format!("recraft scenario 1\nnodes 5\n{}", &line[..at]));
            let without = format!("{}{}", &line[..at], &line[at + c.len_utf8()..]);
            let _ = parse(&format!("recraft scenario 1\nnodes 5\n{without}"));
        }
    }
    assert!(parse(&"x".repeat(recraft_scenario::TEXT_MAX + 1)).is_err());
}

#[test]
#[ignore = "slow"]
fn very_long_or_deeply_nested_texts_are_refused() {
    let long = |line: String| parse(&format!("recraft scenario 1\nnodes 3\n{line}"));
    assert!(long(format!("expect {}n1 leads", "not ".repeat(200_000))).is_err());
    assert!(long(format!("n1 starts with log{}", " 1".repeat(400_000))).is_err());
    assert!(long(format!("say {}", "\"".repeat(900_000))).is_err());
    assert!(long("crash n1 to n4000000000".into()).is_err());
    let many: String = (0..20_000).map(|nth| format!("let a{nth}b be n1\n")).collect();
    assert!(long(many).is_ok());
}

#[test]
fn each_question_about_the_run_needs_its_own_reveal() {
    let question = "ask \"Who?\" choices \"n1\" when n1 leads | \"n2\" when n2 leads";
    assert!(error_of(question).to_string().contains("add `reveal`"));
    assert_eq!(error_of(&format!("{question}\n{question}\nreveal")).line, 3);
    assert!(error_of("reveal").to_string().contains("there is no open question"));
    assert!(wrong("ask \"Who?\" choices \"n1\" when n1 leads | \"n2\"").1.contains("either every choice"));
}

#[test]
fn a_key_or_a_value_with_other_characters_gets_the_advice_to_quote_it() {
    for (line, column, word) in [
        ("k1 puts service/web = up", 9, "service/web"),
        ("k1 gets /registry/pods", 9, "/registry/pods"),
        ("k1 puts web = 10.0.0.1:80 at n1", 15, "10.0.0.1:80"),
        ("expect key größe = 1 in c1", 12, "größe"),
    ] {
        let advice =
            format!("a key or a value with such characters needs quotation marks; write `\"{word}\"`");
        assert_eq!(wrong(line), (column, advice));
    }
}

#[test]
fn a_region_can_have_the_name_of_a_real_zone() {
    let text = "recraft scenario 1\nnodes 3\nregion us-east-1a n1 | \"europe-west1-b\" n2 n3
        set link us-east-1a <-> europe-west1-b loss 1%\nset clients in us-east-1a
        partition europe-west1-b\ncrash region \"us-east-1a\"\nexpect n1 is down";
    assert!(recraft_scenario::play(&parse(text).unwrap()).passed());
    assert!(wrong("region \"US East\" n1").1.contains("as in `us-east-1a`"));
}

#[test]
fn a_source_must_be_a_plain_https_url() {
    for url in
        ["javascript:alert(1)", "http://a.org", "https://", "https://a.org@b.org/", "https://a.org\\\\b"]
    {
        assert!(
            wrong(&format!("say \"a\" see source \"b\" \"{url}\"")).1.starts_with("a source needs"),
            "{url}"
        );
    }
}
