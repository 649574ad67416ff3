//! Links: their content, their length, and their errors.

use std::collections::BTreeSet;

use recraft_history::{History, Moment};
use recraft_protocol::edition::Edition;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_share::library;
use recraft_share::origin::{Origin, hash};
use recraft_share::text::{pack, read, unpack, write};
use recraft_share::{BODY_MAX, LinkError, Packing, Shared, TEXT_MAX};
use recraft_sim::codec::{Unreadable, write_run};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::{Preset, figure_3_parts, figure_3_script};
use recraft_sim::run::Run;
use recraft_sim::world::World;

/// Writes a link. `FORMAT.md` explains each step.
fn link(shared: &Shared) -> String {
    let (packing, packed) = pack(shared.write().expect("it is short enough"));
    write(packing, &packed)
}

fn open(text: &str) -> Result<Shared, LinkError> {
    let (packing, packed) = read(text)?;
    Shared::read(&unpack(packing, packed)?, &[])
}

fn shared(run: Run, at_us: u64) -> Shared {
    let mut history = History::new(run);
    history.play_to(at_us);
    Shared { view: vec![5, 3, 1, 2], ..Shared::new(history.run(), history.moment(), history.world()) }
}

fn at(at_us: u64, command: Command) -> TimedCommand {
    TimedCommand { at_us, command }
}

fn put(at_us: u64, key: &str, value: &str) -> TimedCommand {
    let operation = Operation::Put { key: key.into(), value: value.into() };
    at(at_us, Command::Request { client: ClientId(1), operation })
}

/// Ten things that a user does in a minute.
fn ten_actions() -> Vec<TimedCommand> {
    vec![
        put(1_234_567, "apple", "red"),
        at(2_345_678, Command::Crash { node: NodeId(3) }),
        at(3_456_789, Command::Restart { node: NodeId(3) }),
        at(8_765_432, Command::Partition { groups: vec![NodeSet::from([1, 2])] }),
        at(14_567_890, Command::Heal),
        at(21_098_765, Command::Load { clients: 3, pause_us: 30_000 }),
        at(33_445_566, Command::AddSpare { node: NodeId(10) }),
        at(
            38_111_222,
            Command::ChangeMembers { cluster: ClusterId(1), add: [10].into(), remove: [2].into() },
        ),
        at(47_222_333, Command::Timeout { node: NodeId(5) }),
        at(56_333_444, Command::Split { cluster: ClusterId(1), into: figure_3_parts() }),
    ]
}

#[test]
#[ignore = "slow"]
fn the_link_of_any_preset_with_ten_actions_is_short() {
    for preset in Preset::ALL {
        let mut run = preset.run(987_654);
        run.commands.extend(ten_actions());
        let shared = shared(run, 58_000_000);
        let text = link(&shared);
        println!("{}: {} letters", preset.name(), text.len());
        assert!(text.len() < 250, "{}: {} letters", preset.name(), text.len());
        assert_eq!(open(&text), Ok(Shared { origin: Origin::Preset(preset), ..shared }));
    }
}

#[test]
fn a_link_restores_the_run_moment_and_view() {
    let script = figure_3_script(7);
    for at_us in [0, 1, 1_000_000, 2_500_000, 9_500_000] {
        let shared = shared(script.clone(), at_us);
        assert_eq!(open(&link(&shared)), Ok(shared));
    }
}

#[test]
fn a_link_can_point_between_two_commands_of_the_same_time() {
    let mut run = Preset::Three.run(1);
    run.commands = vec![at(500_000, Command::Crash { node: NodeId(1) }), at(500_000, Command::Heal)];
    let mut history = History::new(run);
    history.play_to(500_000);
    history.seek(Moment { at_us: 500_000, given: 1 });
    let shared = Shared::new(history.run(), history.moment(), history.world());
    assert_eq!(open(&link(&shared)).map(|shared| shared.at), Ok(Moment { at_us: 500_000, given: 1 }));
}

/// The runs of the library in released versions, as the page loads them.
const LIBRARY_RUNS: &str = include_str!("../../../../../assets/library-runs.txt");

/// `library-links.txt` contains links of the released versions that begin with a scenario of their library.
#[test]
fn links_to_scenarios_of_earlier_libraries_still_open() {
    let runs = library::read(LIBRARY_RUNS);
    assert_eq!(runs.len(), LIBRARY_RUNS.lines().count());
    let links = include_str!("../library-links.txt").lines().filter(|line| !line.starts_with('#'));
    let mut names = BTreeSet::new();
    for line in links {
        let (text, hash_then) = line.split_once(' ').expect("a link and the hash of its run");
        let (packing, packed) = read(text).expect("it is a link");
        let code = unpack(packing, packed).expect("it can be unpacked");
        assert!(Shared::needs_library(&code), "{text}");
        assert_eq!(Shared::read(&code, &[]), Err(LinkError::NoSuchStory));
        let shared = Shared::read(&code, &runs).unwrap_or_else(|bad| panic!("{text}: {bad}"));
        assert_eq!(hash(&write_run(&shared.run)).to_string(), hash_then, "{text}");
        let again = shared.write().expect("it is short enough");
        assert!(!Shared::needs_library(&again), "a new link contains the whole run");
        names.extend(
            runs.iter().filter(|run| shared.origin == Origin::Story(run.name.clone())).map(|run| &run.name),
        );
    }
    assert_eq!(names, runs.iter().map(|run| &run.name).collect());
}

#[test]
fn the_link_of_a_long_run_is_compressed() {
    let mut run = Preset::Five.run(1);
    run.commands = (0..2_000).map(|n| put(n * 50_000, &format!("key {}", n % 7), "value")).collect();
    let shared = shared(run, 90_000_000);
    let (plain, text) = (shared.write().unwrap(), link(&shared));
    assert!(text.len() * 4 < plain.len(), "{} letters for {} bytes", text.len(), plain.len());
    assert_eq!(open(&text), Ok(shared));
}

#[test]
fn a_link_to_a_very_long_run_is_refused() {
    let mut run = Preset::Five.run(1);
    let long = "x".repeat(1_000);
    run.commands = (0..200).map(|n| put(n, "k", &long)).collect();
    assert_eq!(shared(run, 0).write(), Err(LinkError::TooLong));
}

#[test]
fn commands_are_sorted_by_time() {
    let mut run = Preset::Three.run(1);
    run.commands = vec![at(500, Command::Heal), at(100, Command::Hold)];
    let shared = Shared::new(run, Moment::default(), History::new(Preset::Three.run(1)).world());
    assert_eq!(shared.run.commands[1].at_us, 500);
    assert_eq!(open(&link(&shared)), Ok(shared));
}

#[test]
fn invalid_links_are_refused_with_a_helpful_error() {
    let text = link(&shared(figure_3_script(7), 2_500_000));
    for end in 0..text.len() {
        let bad = open(&text[..end]).expect_err("a part of a link is no link");
        assert!(
            matches!(bad, LinkError::CutOff | LinkError::Spoilt | LinkError::Damaged(_)),
            "{end}: {bad:?}"
        );
    }
    assert_eq!(open(""), Err(LinkError::CutOff));
    assert_eq!(open("<script>alert(1)</script>"), Err(LinkError::Damaged(Unreadable::Text)));
    assert_eq!(open("BwAB"), Err(LinkError::Version(7)));
    assert_eq!(open("AQlB"), Err(LinkError::Damaged(Unreadable::Kind(9))));
    assert_eq!(open(&"A".repeat(TEXT_MAX + 1)), Err(LinkError::TooLong));
    let bomb = pack(vec![0; 100 * BODY_MAX]);
    assert_eq!(bomb.0, Packing::Deflated);
    assert_eq!(open(&write(Packing::Deflated, &bomb.1[..4_000])), Err(LinkError::TooLong));
    for bad in [
        LinkError::TooLong,
        LinkError::CutOff,
        LinkError::Spoilt,
        LinkError::Damaged(Unreadable::Number),
        LinkError::Version(9),
        LinkError::Packed,
        LinkError::NoSuchStory,
        LinkError::NoLibrary,
    ] {
        assert!(bad.to_string().ends_with('.') && bad.to_string().matches('.').count() >= 2, "{bad}");
    }
}

#[test]
fn line_breaks_and_extra_characters_in_a_link_are_ignored() {
    let shared = shared(Preset::Five.run(42), 0);
    let text = link(&shared);
    let (front, back) = text.split_at(9);
    assert_eq!(open(&format!("{front}\r\n{back}>.")), Ok(shared));
}

#[test]
fn the_numbers_of_presets_never_change() {
    for (preset, number) in Preset::ALL.into_iter().zip(0..) {
        for (edition, begin) in
            [(Edition::PROGRESS, vec![3, 1, number]), (Edition::RECOVERY, vec![3, 5, 3, number])]
        {
            let shared = shared(in_edition(preset.run(1), edition), 0);
            assert!(shared.write().unwrap().starts_with(&begin), "{preset:?}");
            assert_eq!(open(&link(&shared)), Ok(shared));
        }
    }
}

fn in_edition(mut run: Run, edition: Edition) -> Run {
    run.setup.edition = edition;
    run
}

/// `links.txt` contains links of every released version, each with the hash of its run.
#[test]
fn links_of_every_version_are_read() {
    let lines =
        include_str!("../links.txt").lines().filter(|line| !line.starts_with('#') && !line.is_empty());
    let mut count = 0;
    for line in lines {
        let parts: Vec<&str> = line.split_whitespace().collect();
        let [text, commands, at_us, given, hash_then] = parts[..] else {
            panic!("not a line of links: {line}")
        };
        let shared = open(text).unwrap_or_else(|bad| panic!("{text}: {bad}"));
        let hash_now = hash(&write_run(&shared.run));
        let actual = [shared.run.commands.len() as u64, shared.at.at_us, shared.at.given as u64, hash_now];
        assert_eq!(actual.map(|number| number.to_string()), [commands, at_us, given, hash_then], "{text}");
        count += 1;
    }
    assert!(count >= 4);
}

/// The state at the moment of a link.
fn world_of(shared: &Shared) -> World {
    shared.run.world_at(shared.at)
}

/// A link with a mark fails here if the state hash has changed, or if its run has.
#[test]
fn no_released_link_claims_to_differ() {
    let runs = library::read(LIBRARY_RUNS);
    let lines = include_str!("../links.txt").lines().chain(include_str!("../library-links.txt").lines());
    let mut marked = [0, 0];
    for text in lines.filter_map(|line| line.split(' ').next()).filter(|text| text.starts_with("AQ")) {
        let (packing, packed) = read(text).expect("it is a link");
        let shared = Shared::read(&unpack(packing, packed).unwrap(), &runs).unwrap();
        assert!(!shared.differs_from(&world_of(&shared)), "{text}");
        marked[usize::from(shared.mark.is_some())] += 1;
    }
    assert!(marked[0] > 50 && marked[1] >= 8, "{marked:?}");
}

#[test]
fn a_new_link_whose_run_differs_says_so() {
    let sent = shared(figure_3_script(7), 6_500_000);
    assert!(!sent.differs_from(&world_of(&sent)));
    let changes: [fn(&mut Run); 3] = [
        |run| run.setup.seed += 1,
        |run| run.setup.network.latency.max_us += 1_000,
        |run| run.commands[0].command = put(0, "apple", "another value").command,
    ];
    for change in changes {
        let mut changed = sent.clone();
        change(&mut changed.run);
        let opened = open(&link(&changed)).expect("it is a link");
        assert!(opened.differs_from(&world_of(&opened)));
    }
}

/// The link of [`two_branches`] in form 4. It must stay readable.
const TWO_BRANCHES: &str = "AQAEAwEBBQECAwQFAQAAAJBOoJwBAADwkwngpxLQhgPwkwkAAUAAAAEAAAAAAAAAAAIBAAAAAAABoPc2AAHgxlsCAQZTaW4gbjIBAcDPJAABAAIBAAEAAAEBwM8kAAKAn0kB4NwqAa8Kw3foegA";

/// The open branch crashes n2. The other one has this command, after the shared moment.
fn two_branches(command: Command) -> Shared {
    two_branches_in(Edition::LATEST, command)
}

fn two_branches_in(edition: Edition, command: Command) -> Shared {
    let mut history = History::new(in_edition(Preset::Five.run(3), edition));
    let first = history.branch().id();
    history.play_to(900_000);
    history.act(command).unwrap();
    history.play_to(1_500_000);
    history.seek_us(600_000);
    history.act(Command::Crash { node: NodeId(2) }).unwrap();
    history.rename(history.branch().id(), "Sin n2");
    history.play_to(1_200_000);
    history.seek_us(700_000);
    Shared::new(history.run(), history.moment(), history.world()).compared_with(&history, first)
}

#[test]
fn a_link_contains_two_branches_and_notices_a_difference_in_either() {
    let shared = two_branches(Command::Crash { node: NodeId(1) });
    let text = link(&shared);
    assert_eq!(open(&text).as_ref(), Ok(&shared), "{text}");
    assert_eq!(
        open(TWO_BRANCHES),
        Ok(two_branches_in(Edition::PROGRESS, Command::Crash { node: NodeId(1) }))
    );
    let history = shared.restoring().finish();
    let heads: Vec<_> = history.branches().map(|branch| (branch.name(), branch.head().at_us)).collect();
    assert_eq!(heads, [(None, 1_500_000), (Some("Sin n2"), 1_200_000)]);
    assert!(history.moment().at_us == 700_000 && !shared.differs_in(&history));
    let changed = two_branches(Command::Crash { node: NodeId(4) }).restoring().finish();
    assert!(!shared.differs_from(changed.world()) && shared.differs_in(&changed));
    for end in 0..text.len() {
        assert!(open(&text[..end]).is_err(), "{end}");
    }
}

#[test]
fn a_link_has_the_names_of_its_nodes_and_refuses_names_that_a_scenario_could_not_have() {
    let with_names = |names: [&str; 2]| {
        let mut run = Preset::Three.run(1);
        run.setup.names = (1..).map(NodeId).zip(names.map(String::from)).collect();
        run.commands.push(at(5, Command::Crash { node: NodeId(2) }));
        shared(run, 100)
    };
    let named = with_names(["etcd-0", "אלף"]);
    assert_eq!(open(&link(&named)), Ok(named));
    for wrong in [["a", "a"], ["a", ""], ["a", "b\n"], ["a", "n3"], ["a", &"b".repeat(41)]] {
        assert!(open(&link(&with_names(wrong))).is_err(), "{wrong:?}");
    }
}
