//! What the lines `observed in` and `observed without a majority` change: the verdict, and the settings on offer.

use recraft_experiment::export::{self, Format};
use recraft_experiment::{Chart, Experiment, Form, PlayOptions, Quantity, Results};
use recraft_scenario::complete;
use recraft_scenario::source::Outline;

/// An outage that is much longer than the runs. The election timeout is from `timeout_ms` to twice as much.
fn text(heartbeat_ms: u64, timeout_ms: u64, more: &str) -> String {
    let longest_ms = 2 * timeout_ms;
    format!(
        "recraft scenario 1\nseeds 100\nobserved 5min\nnodes 3\nset heartbeat {heartbeat_ms}ms\n\
         set election timeout {timeout_ms}ms to {longest_ms}ms\nn1 times out\nuntil n1 leads\n\
         measure time without a leader within 10s\ncrash n1\n{more}\n"
    )
}

fn form(text: &str) -> Form {
    Form::of(&Experiment::read(text).unwrap())
}

/// The text in which this varies.
fn varied(text: &str, title: &str) -> Option<String> {
    form(text).more.into_iter().find(|offer| offer.label == title).map(|offer| offer.text)
}

fn labels(text: &str) -> Vec<String> {
    form(text).design.cases.iter().map(recraft_experiment::Case::label).collect()
}

/// One line with the verdict of each measure, and then each kind of file.
fn everything(text: &str) -> String {
    let experiment = Experiment::read(text).unwrap();
    let design = experiment.design();
    let results = experiment.play_all(&design, PlayOptions::default());
    let verdicts =
        Quantity::ALL.map(|quantity| Chart::of(&design, &results, quantity).verdict.replace('\n', " "));
    let files = [Format::Table, Format::Csv, Format::Json, Format::Svg]
        .map(|format| export::write(&design, &results, design.quantity, format));
    verdicts.join("\n") + &files.join("\n")
}

const VERDICTS: [&str; 3] = ["longer than all", r#""standing":"longer""#, "median is lower"];

#[test]
#[ignore = "slow"]
fn only_etcd_and_texts_without_a_program_get_a_verdict() {
    let all = |line: &str| everything(&varied(&text(100, 1_000, line), "Election timeout").unwrap());
    for line in ["", r#"observed in "etcd""#] {
        let said = all(line);
        assert!(VERDICTS.iter().all(|verdict| said.contains(verdict)), "{line}: {}", &said[..2_000]);
    }
    for (line, why) in [
        (r#"observed in "Nomad""#, "does not model the timers of Nomad"),
        (r#"observed in "my own""#, "does not model the timers of my own"),
        ("observed in an unknown program", "does not model the timers of other programs"),
    ] {
        let said = all(line);
        for verdict in VERDICTS.into_iter().chain(["The median is", "is usual", "a real etcd"]) {
            assert!(!said.contains(verdict), "{line}: {verdict}");
        }
        assert!(said.lines().take(Quantity::ALL.len()).all(|verdict| verdict.contains(why)), "{line}");
        assert!(said.contains("Your outage lasted 300,000 ms."), "a table has no other place for it");
        assert!(said.contains(r#""no_verdict":"The l"#) && said.contains("<desc>The l"));
    }
}

#[test]
fn the_reason_does_not_wait_for_the_runs_and_needs_no_observed_time() {
    let design = form(&text(100, 1_000, r#"observed in "Vault""#).replace("observed 5min\n", "")).design;
    assert!(Chart::of(&design, &Results::new(&design), design.quantity).verdict.contains("no verdict"));
}

#[test]
fn an_outage_without_a_majority_is_compared_only_with_several_faults() {
    let said = everything(&text(100, 1_000, "observed without a majority"));
    assert!(said.contains("A majority was missing") && said.contains(r#""standing":null"#));
    assert!(said.contains("Your outage lasted 300,000 ms.") && !said.contains("longer than all"));
    let with_freeze = "observed without a majority\npause n2\nafter 3s\nresume n2";
    assert!(everything(&text(100, 1_000, with_freeze)).contains("longer than all"));
}

/// etcd 3.4.16 starts with 100 and 500, and with 100 and 50000. It refuses 499 and 50001.
#[test]
fn etcd_accepts_each_offered_timeout() {
    for (heartbeat_ms, timeout_ms) in [(100, 1_000), (100, 500), (50, 250), (3, 17), (1, 5), (3_000, 30_000)]
    {
        let text =
            varied(&text(heartbeat_ms, timeout_ms, r#"observed in "etcd""#), "Election timeout").unwrap();
        let cases = Outline::of(&text).unwrap().scenarios().unwrap();
        for (case, label) in cases.iter().zip(labels(&text)).skip(1) {
            let timing = case.setup.settings.timing;
            let heartbeat = timing.heartbeat_us / 1_000;
            let timeout = timing.election.min_us / 1_000;
            assert!(heartbeat > 0 && (5 * heartbeat..=50_000).contains(&timeout), "{label}");
            assert_eq!(label, format!("--election-timeout={timeout} --heartbeat-interval={heartbeat}"));
        }
    }
}

#[test]
fn each_program_gets_its_own_settings_and_no_others() {
    let of = |program: &str, timeout_ms: u64, title: &str| {
        let text = text(timeout_ms / 10, timeout_ms, &format!("observed in \"{program}\""));
        varied(&text, title).map(|text| labels(&text)[1..].join("; "))
    };
    let timeouts = |program: &str, timeout_ms: u64| of(program, timeout_ms, "Election timeout");
    assert_eq!(
        timeouts("Consul", 5_000).unwrap(),
        "performance { raft_multiplier = 1 }; performance { raft_multiplier = 2 }; performance { raft_multiplier = 10 }"
    );
    assert!(timeouts("Vault", 5_000).unwrap().starts_with("storage raft { performance_multiplier = 1 };"));
    assert!(timeouts("Nomad", 5_000).unwrap().starts_with("server { raft_multiplier = 1 };"));
    assert_eq!(timeouts("my own", 1_000).unwrap(), "250–500 ms; 500 ms–1 s; 2–4 s");
    assert_eq!(timeouts("NATS", 4_000), None);
    assert_eq!(of("etcd", 1_000, "Pre-Vote").unwrap(), "--pre-vote=true");
    for title in ["Pre-Vote and CheckQuorum", "Settings of real programs"] {
        assert_eq!([of("etcd", 1_000, title), of("Consul", 5_000, title)], [None, None]);
    }
}

#[test]
fn a_label_with_flags_follows_the_values_and_impossible_timers_are_named() {
    let before = form(&varied(&text(100, 1_000, r#"observed in "etcd""#), "Election timeout").unwrap());
    let heartbeat = before.variations[0].cases[1].story[1].fields[0];
    assert_eq!(
        labels(&before.with(heartbeat, "heartbeat 50ms"))[1],
        "--election-timeout=250 --heartbeat-interval=50"
    );
    let refused = everything(&before.with(heartbeat, "heartbeat 51ms"));
    assert!(refused.starts_with("etcd cannot have the timers of “250–500 ms”."), "{}", &refused[..200]);

    let before = form(&varied(&text(100, 1_000, r#"observed in "etcd""#), "Pre-Vote").unwrap());
    let switch = before.variations[0].cases[1].story[0].fields[0];
    assert_eq!(labels(&before.with(switch, "pre-vote off"))[1], "--pre-vote=false");
}

#[test]
fn the_picture_explains_its_rows_and_only_runs_with_clients_speak_of_them() {
    let plain = text(100, 1_000, r#"observed in "etcd""#);
    let design = form(&varied(&plain, "Election timeout").unwrap()).design;
    let results = Results::new(&design);
    let caption = Chart::of(&design, &results, design.quantity).caption;
    for words in
        ["The rows differ in this: Election timeout.", "The cluster has 3 nodes.", "--election-timeout=1000"]
    {
        assert!(caption.contains(words), "{caption}");
    }
    assert!(
        export::write(&design, &results, design.quantity, Format::Svg).contains(">Election timeout</text>")
    );
    assert!(!caption.contains("clients"), "{caption}");
    let measured: Vec<Quantity> =
        Quantity::ALL.into_iter().filter(|quantity| design.measures(*quantity)).collect();
    assert_eq!(measured, [Quantity::WithoutLeader, Quantity::Elections, Quantity::Downtime]);

    let with_clients = form(&format!("{plain}k1 puts x = 1\n")).design;
    assert!(
        with_clients.measures(Quantity::Latency99) && with_clients.simulated.contains("clients try again")
    );
}

#[test]
fn the_new_lines_are_suggested_and_checked() {
    let offered = complete("recraft scenario 1\nobserved ").words;
    assert!(
        ["in", "without"].iter().all(|word| offered.iter().any(|own| own.starts_with(word))),
        "{offered:?}"
    );
    for (lines, words) in [
        ("observed in \"etcd\"\nobserved in \"Vault\"", "only one `observed in`"),
        ("vary \"x\"\ncase \"a\"\ncase \"b\" observed in \"Vault\"\nend", "differ in `observed`"),
    ] {
        let errors = Experiment::read(&text(100, 1_000, lines)).unwrap_err();
        assert!(errors[0].to_string().contains(words), "{}", errors[0]);
    }
}
