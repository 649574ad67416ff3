//! Warnings, and the start states of the library.

use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::types::NodeId;
use recraft_scenario::library::{CHAPTER_QUIZZES, PRACTICE, SCENARIOS};
use recraft_scenario::model::Scenario;
use recraft_scenario::parse;
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

/// n2 can win term 2 with the vote of n3, and then write another entry 3.
const TERM_TOO_LOW: &str =
    "nodes 3\nn1 starts with log 1 2 2(x = 1)\nn2 starts with log 1\nn3 starts with log 1";

fn scenario(text: &str) -> Scenario {
    parse(&format!("recraft scenario 1\n{text}")).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

fn warnings(text: &str) -> Vec<String> {
    scenario(text).warnings.iter().map(|warning| format!("{}: {}", warning.line, warning.what)).collect()
}

#[test]
fn a_start_state_that_cannot_exist_is_a_warning() {
    assert_eq!(
        warnings(TERM_TOO_LOW),
        [
            "4: n2 can become a second leader of term 2, which already has entries. Let all nodes start in term 2"
        ]
    );
    assert_eq!(
        warnings("nodes 3\nn1 starts with log 1 1, committed 2\nn2 starts with log 1\nn3 starts with log 1"),
        ["3: entry 2 cannot be committed: n2 can win without it"]
    );
    assert_eq!(
        warnings("nodes 2\nn1 starts with log 1 2\nn2 starts with log 1 1 2"),
        ["4: term 2 starts at index 2 on n1, but at index 3 on n2"]
    );
    let has_voted =
        "nodes 3\nn1 starts with log 1 2\nn2 starts with term 2, vote n1, log 1\nn3 starts with log 1";
    assert_eq!(warnings(has_voted), [""; 0]);
}

#[test]
fn a_name_in_braces_that_was_never_given_is_a_warning() {
    assert_eq!(
        warnings("nodes 3\nlet old be n1\nsay \"{old} and {odl} are in {n1} or {n1, n2}.\""),
        ["4: no line before this one gives the name `odl`. Add `let odl be …`"]
    );
}

/// Whether correct nodes violate safety, if random faults follow this start.
fn goes_wrong(start: &Setup, seed: u64) -> bool {
    let mut setup = Setup { seed, ..start.clone() };
    setup.settings.mistakes = Mistakes::NONE;
    setup.settings.extensions.sessions = true;
    let (mut world, mut rng) = (World::new(setup), Rng::new(seed));
    let nodes: Vec<NodeId> = world.everyone().iter().collect();
    let _ = world.command(Command::Load { clients: 2, pause_us: 20_000 });
    for _ in 0..12 {
        let node = *rng.pick(&nodes).expect("there are nodes");
        let _ = world.command(match rng.below(6) {
            0 => Command::Crash { node },
            1 => Command::Restart { node },
            2 => world.isolation(node),
            3 => Command::Heal,
            _ => Command::Timeout { node },
        });
        world.run_until(world.now_us() + rng.between(1_000, 300_000));
    }
    world.checks().first_violation().is_some()
}

#[test]
#[ignore = "slow"]
fn random_faults_from_each_start_state_of_the_library_are_safe() {
    assert!((0..40).any(|seed| goes_wrong(&scenario(TERM_TOO_LOW).setup, seed)), "these faults find nothing");
    let seeded = PRACTICE.iter().chain(CHAPTER_QUIZZES).flat_map(|&(path, text)| {
        (1..=5).map(move |seed| {
            (path, text.replacen("recraft scenario 1\n", &format!("recraft scenario 1\nseed {seed}\n"), 1))
        })
    });
    let library = SCENARIOS.iter().filter(|(path, _)| !path.starts_with("scenarios/earlier/"));
    for (path, text) in library.map(|&(path, text)| (path, text.to_owned())).chain(seeded) {
        let scenario = parse(&text).expect("it can be read");
        assert_eq!(scenario.warnings, [], "{path}");
        for seed in 0..if scenario.setup.stage.is_empty() { 1 } else { 40 } {
            assert!(!goes_wrong(&scenario.setup, seed), "{path}, seed {seed}");
        }
    }
}

#[test]
fn a_link_that_leads_nowhere_gets_a_warning_if_the_scenario_shows_only_what_it_names() {
    let steps = "nodes 3\nlet old be n1
        say \"[It]({old}) needs [two](votes) [on the left](vote), for [x](entry two) in log[3].\"
        ask \"Is [this](entry 2) committed?\"";
    let advice = "names nothing on the stage. Write a target such as `n1`, `J`, `entry 2` or `votes`";
    assert_eq!(
        warnings(&format!("show only what is named\n{steps}")),
        [
            format!("5: the link to `vote` {advice}"),
            format!("5: the link to `entry two` {advice}"),
            "6: links work only in `say`. Remove the brackets".to_owned(),
        ]
    );
    assert_eq!(warnings(steps), [""; 0]);
}

#[test]
fn a_button_that_opens_nothing_gets_a_warning() {
    let of = |end: &str| warnings(&format!("nodes 3\nrepeat 2 times\nsay \"Look.\" {end}\nend"));
    assert_eq!(
        of("then scenario an-old-valeu \"Try it\""),
        [
            "4: the library has no scenario `an-old-valeu`, so this button opens nothing. Did you mean `an-old-value`?"
        ]
    );
    for (end, advice) in [
        ("see scenario mine", "Remove it"),
        ("see lesson mine", "Remove it"),
        ("see lesson figure-8", "`scenario figure-8`?"),
        ("see scenario 02-leader-election", "`lesson 02-leader-election`?"),
    ] {
        assert!(matches!(&of(end)[..], [only] if only.contains(advice)), "{end}: {:?}", of(end));
    }
    let known =
        "see lesson 02-leader-election, lesson stop-a-cluster, lesson watch-a-split, scenario figure-8";
    assert_eq!(of(&format!("{known}, view data then scenario an-old-value \"Try it\"")), [""; 0]);
}
