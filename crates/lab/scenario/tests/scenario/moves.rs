//! `your move`: its lines, what authors are told, and sweeps that show that no challenge of the library depends on luck.

use recraft_lesson::{Spot, Verb, YourMove};
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::moves::{AttemptRun, Challenge, Ending, review};
use recraft_scenario::{parse, play};
use recraft_sim::codec::{Codec, Reader};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::world::World;
use recraft_soak as soak;

const START: &str =
    "recraft scenario 1\nseed 3\nnodes 5\nspares n6\nuntil n1 leads\nuntil everything is settled\n";

const STOP_THEM: &str = r#"your move "Stop them."
  allow crash
  goal "They cannot save" when c1 cannot commit for 2s
  solution
    crash n1 n2 n3
end
"#;

fn presses(lines: &str) -> Vec<(Verb, Spot)> {
    let script = script(play(&parse(&format!("{START}{lines}")).unwrap()));
    let Some(YourMove::Guided(presses)) = script.beats[0].your_move() else {
        panic!("no guided move in {lines}")
    };
    presses.iter().map(|press| (press.verb, press.spot)).collect()
}

const fn node(number: u32) -> Spot {
    Spot::Node(NodeId(number))
}

#[test]
fn a_guided_move_has_the_commands_of_one_kind_that_follow_it_at_once() {
    let crashes = [(Verb::Crash, node(2)), (Verb::Crash, node(1)), (Verb::Crash, node(4))];
    assert_eq!(
        presses("your move \"\"\ncrash n2 the leader of c1\nexpect n2 is down\ncrash n4\nrestart n2"),
        crashes
    );
    assert_eq!(presses("your move \"\"\ncrash n2\nafter 1ms\ncrash n3"), crashes[..1]);
    assert_eq!(presses("your move \"\"\ncrash n2\nsay \"\"\ncrash n3"), crashes[..1]);
    for cut in ["partition n2 n4", "cut off n2 n4", "partition n1 n3 n5 n6 | n2 n4"] {
        assert_eq!(
            presses(&format!("your move \"\"\n{cut}")),
            [(Verb::CutOff, node(2)), (Verb::CutOff, node(4))]
        );
    }
    assert_eq!(presses("cut off n3\nyour move \"\"\nheal"), [(Verb::Heal, Spot::Cut(NodeId(3)))]);
    assert_eq!(presses("your move \"\"\nk2 gets apple"), [(Verb::Send, Spot::Client(ClientId(2)))]);
    assert_eq!(presses("your move \"\"\nfire election timer of n2"), [(Verb::EndTimer, node(2))]);
    assert_eq!(presses("your move \"\"\nadd n6 to c1"), [(Verb::Add, node(6))]);
    assert_eq!(presses("your move \"\"\nload 1 clients, pausing 20ms"), [(Verb::Other, Spot::Button)]);
}

#[test]
fn a_move_changes_neither_the_run_nor_the_moments_of_its_captions() {
    let rest = "set election timeout 200ms to 400ms\nafter 1s\nsay \"Later.\"";
    let mistaken = STOP_THEM.replace("    crash", "    set mistake majority-off-by-one\n    crash");
    let with =
        script(play(&parse(&format!("{START}{mistaken}your move \"Now.\"\ncrash n2\n{rest}")).unwrap()));
    let without =
        script(play(&parse(&format!("{START}say \"Stop them.\"\nsay \"Now.\"\ncrash n2\n{rest}")).unwrap()));
    assert_eq!(with.run, without.run, "the mistake of the solution is not in later settings");
    assert!(with.beats.iter().map(|beat| beat.at).eq(without.beats.iter().map(|beat| beat.at)));

    let mut bytes = Vec::new();
    with.write(&mut bytes);
    assert_eq!(Codec::read(&mut Reader::of_own(&bytes)), Ok(with));
}

#[test]
fn a_wrong_challenge_says_where_and_what_to_do() {
    for (old, new, line, what) in [
        ("end\n", "", 7, "this challenge has no `end`"),
        ("    crash n1 n2 n3", "    say \"Done.\"", 11, "put `end` before this line"),
        ("  solution\n", "  learned \"A\"\n  learned \"B\"\n  solution\n", 11, "only one `learned`"),
        ("  solution\n", "", 10, "meanwhile"),
        ("your move", "say", 8, "A challenge begins with `your move"),
        ("  allow crash\n", "", 8, "has `allow` in the next line"),
    ] {
        let errors = parse(&format!("{START}{}", STOP_THEM.replace(old, new))).unwrap_err();
        assert!(errors[0].line == line && errors[0].to_string().contains(what), "{old}: {}", errors[0]);
    }
    let typo = parse(&format!("{START}let goal be n1\ngoal tims out\n")).unwrap_err();
    assert!(!typo[0].to_string().contains("challenge"), "{}", typo[0]);
    let many = format!("{START}repeat 51 times\n{STOP_THEM}end\n");
    assert!(parse(&many).unwrap_err()[0].to_string().contains("at most 50 challenges"));
}

#[test]
fn authors_hear_of_moves_that_readers_cannot_make_or_need_not_make() {
    let told = |lines: &str| {
        let review = review(&parse(&format!("{START}{lines}")).unwrap());
        let of = |kind: &'static str| {
            move |it: recraft_scenario::Warning| format!("{kind} {}: {}", it.line, it.what)
        };
        let all = review
            .warnings
            .into_iter()
            .map(of("warning"))
            .chain(review.failures.into_iter().map(of("failure")));
        all.collect::<Vec<_>>().join("\n")
    };
    assert_eq!(told(STOP_THEM), "");
    let in_another_attempt = "meanwhile\nuntil n5 is down\nadd spare n7\nuntil n7 is spare\ngoal";
    assert_eq!(told(&STOP_THEM.replace("  goal", in_another_attempt)), "");
    for (lines, what) in [
        ("your move \"\"\nafter 1s\ncrash n1".to_owned(), "warning 7: this move has no gesture"),
        ("your move \"\"\nhold everything".to_owned(), "warning 7: this move has no gesture"),
        ("your move \"\"\nlet n1 n2 talk".to_owned(), "warning 7: this move has no gesture"),
        (
            STOP_THEM.replace("cannot commit", "has a leader"),
            "warning 7: this challenge is won without any action",
        ),
        (
            STOP_THEM.replace("allow crash", "allow crash, delay"),
            "warning 7: readers have no gesture to delay",
        ),
        (
            STOP_THEM.replace("  solution\n    crash n1 n2 n3\n", ""),
            "warning 7: this challenge has no solution",
        ),
        (STOP_THEM.replace("n1 n2 n3", "n2 n3"), "failure 10: the solution does not reach the goal"),
        (STOP_THEM.replace("allow crash", "allow restart"), "failure 10: the solution has to crash nodes"),
        (
            STOP_THEM.replace("crash\n", "crash\nat most 2 actions\n"),
            "failure 11: the solution has more actions",
        ),
        (STOP_THEM.replace("    crash", "    restart"), "failure 10: the solution cannot be played: line 11"),
        (STOP_THEM.replace("  goal", "meanwhile\nuntil n9 leads\ngoal"), "warning 10: there is no n9"),
        (STOP_THEM.replace("  goal", "meanwhile\ncrash n8\ngoal"), "warning 10: there is no n8"),
        (STOP_THEM.replace("  goal", "meanwhile\nk1 puts a = b at n7\ngoal"), "warning 10: there is no n7"),
        (STOP_THEM.replace("  goal", "meanwhile\ncut n1 -> n7\ngoal"), "warning 10: there is no n7"),
        (STOP_THEM.replace("  goal", "never n7 is down\ngoal"), "warning 9: there is no n7"),
        ("your move \"\"\nallow crash\nat most 0 actions\nend".to_owned(), "warning 7: with `at most 0"),
        ("your move \"\"\nallow crash\nhint \"A\"\nend".to_owned(), "warning 7: without a `goal`"),
        (
            "your move \"\"\nallow crash\nsolution\ncrash n9\nend".to_owned(),
            "failure 9: the solution cannot be played",
        ),
    ] {
        assert!(told(&lines).starts_with(what), "{lines}: {}", told(&lines));
    }
}

#[test]
#[ignore = "slow"]
fn each_move_of_the_library_has_a_gesture_and_each_solution_wins() {
    let entries = Entry::all();
    let with_moves: Vec<_> = entries.iter().filter(|entry| entry.scenario().has_moves()).collect();
    assert!(with_moves.len() >= 5);
    for entry in with_moves {
        assert_eq!(review(entry.scenario()), Default::default(), "{}", entry.name());
    }
}

pub(crate) fn challenge(story: &str, number: usize) -> Challenge {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == story).unwrap();
    Challenge::all(entry.scenario().clone()).remove(number)
}

/// All sets of the first so many nodes, but not the empty one.
pub(crate) fn sets(nodes: u32) -> impl Iterator<Item = NodeSet> {
    (1..1_u32 << nodes)
        .map(move |bits| (1..=nodes).filter(|node| bits >> (node - 1) & 1 == 1).map(NodeId).collect())
}

pub(crate) fn at(at_us: u64, commands: impl IntoIterator<Item = Command>) -> Vec<TimedCommand> {
    commands.into_iter().map(|command| TimedCommand { at_us, command }).collect()
}

pub(crate) fn crashes(nodes: &NodeSet) -> impl Iterator<Item = Command> {
    nodes.iter().map(|node| Command::Crash { node })
}

pub(crate) fn last_world(challenge: &Challenge, played: &AttemptRun) -> World {
    let mut run = challenge.run().clone();
    run.commands.extend(played.commands.iter().cloned());
    run.play(played.outlook.end_us)
}

fn apples(world: &World) -> Vec<String> {
    let nodes = world.servers().filter_map(|server| server.node());
    nodes.filter_map(|node| Some(node.machine().data.get("apple")?.to_string())).collect()
}

#[test]
#[ignore = "slow"]
fn of_the_31_cuts_of_the_split_none_wins_with_the_and_and_two_win_without_it() {
    let challenge = challenge("watch-a-split", 0);
    let mut settings = *challenge.world().settings();
    settings.mistakes = settings.mistakes.with(Mistake::ElectSplitWithOldQuorum);
    for (rule, winning) in [(None, &[][..]), (Some(Command::SetSettings { settings }), &[[1, 2], [1, 3]])] {
        let mut wins = Vec::new();
        for side in sets(5) {
            let mut endings = Vec::new();
            // The reader can press the nodes of either side.
            for pressed in [challenge.world().everyone().without(&side), side.clone()] {
                let cut = Command::Partition { groups: vec![pressed] };
                let played =
                    challenge.play(&at(challenge.begins().at_us, rule.clone().into_iter().chain([cut])));
                let world = last_world(&challenge, &played);
                if played.outlook.ending == Ending::Won {
                    assert!(world.checks().first_violation().is_some());
                } else {
                    assert!(
                        apples(&world).iter().all(|apple| apple == "red"),
                        "{side:?}: {:?}",
                        apples(&world)
                    );
                }
                endings.push(played.outlook.ending);
            }
            assert_eq!(endings[0], endings[1], "{side:?}");
            if endings[0] == Ending::Won {
                wins.push(side.iter().map(|node| node.0).collect::<Vec<_>>());
            }
        }
        assert_eq!(wins, winning);
    }
}

/// Moments from the start to the end of the merge without faults.
fn moments_of_merge(challenge: &Challenge) -> impl Iterator<Item = u64> {
    (challenge.begins().at_us..challenge.play(&[]).outlook.end_us).step_by(4_000 * soak::step(9))
}

#[test]
#[ignore = "slow"]
fn one_crash_never_stops_the_merge() {
    let challenge = challenge("watch-a-merge", 0);
    for at_us in moments_of_merge(&challenge) {
        for node in (1..=6).map(NodeId) {
            let ending = challenge.play(&at(at_us, [Command::Crash { node }])).outlook.ending;
            assert!(matches!(ending, Ending::Never(_)), "{node} at {at_us}: {ending:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn two_early_crashes_stop_the_merge_only_in_the_same_cluster() {
    let challenge = challenge("watch-a-merge", 0);
    let solved_us = challenge.solution().unwrap()[0].at_us;
    for at_us in (challenge.begins().at_us..=solved_us).step_by(4_000 * soak::step(9)) {
        for pair in sets(6).filter(|nodes| nodes.len() == 2) {
            let is_one_cluster = pair.iter().all(|node| node.0 <= 3) || pair.iter().all(|node| node.0 > 3);
            let ending = challenge.play(&at(at_us, crashes(&pair))).outlook.ending;
            assert_eq!(ending == Ending::Won, is_one_cluster, "{pair:?} at {at_us}: {ending:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn three_crashes_stop_five_nodes_and_two_never_do_in_any_order_and_at_any_pace() {
    let challenge = challenge("chapter-1", 0);
    for nodes in sets(5) {
        let ending = challenge.play(&at(challenge.begins().at_us, crashes(&nodes))).outlook.ending;
        assert_eq!(ending, if nodes.len() >= 3 { Ending::Won } else { Ending::Rests }, "{nodes:?}");
    }
    for first in (1..=5).map(NodeId) {
        let one = at(challenge.begins().at_us, [Command::Crash { node: first }]);
        let rest_us = challenge.play(&one).outlook.end_us;
        for at_us in (challenge.begins().at_us..rest_us).step_by(25_000 * soak::step(8)).chain([rest_us]) {
            for nodes in sets(5).filter(|nodes| nodes.len() <= 2 && !nodes.contains(first)) {
                let actions = [one.clone(), at(at_us, crashes(&nodes))].concat();
                let is_won = challenge.play(&actions).outlook.ending == Ending::Won;
                assert_eq!(is_won, nodes.len() == 2, "{first}, then {nodes:?} at {at_us}");
            }
        }
    }
}

#[test]
fn with_two_of_five_each_cut_that_leaves_two_nodes_on_both_sides_breaks_the_apple() {
    let challenge = challenge("chapter-1", 2);
    for side in sets(5).filter(|side| side.len() < 5) {
        let played = challenge
            .play(&at(challenge.begins().at_us, [Command::Partition { groups: vec![side.clone()] }]));
        assert_eq!(played.outlook.ending == Ending::Won, matches!(side.len(), 2 | 3), "{side:?}");
    }
}

#[test]
fn four_timers_always_spoil_the_election_and_one_never_does() {
    let challenge = challenge("chapter-1", 1);
    for nodes in sets(5).filter(|nodes| !nodes.contains(NodeId(1)) && matches!(nodes.len(), 1 | 4)) {
        let timeouts = nodes.iter().map(|node| Command::Timeout { node });
        let is_won = challenge.play(&at(challenge.begins().at_us, timeouts)).outlook.ending == Ending::Won;
        assert_eq!(is_won, nodes.len() == 4, "{nodes:?}");
    }
}

#[test]
fn with_votes_for_old_logs_the_apple_is_lost_only_if_a_node_without_it_wins() {
    let challenge = challenge("chapter-2", 0);
    for node in [1, 2, 3, 5].map(NodeId) {
        let played = challenge.play(&at(challenge.begins().at_us, [Command::Timeout { node }]));
        let is_won = played.outlook.ending == Ending::Won;
        let is_harmed = last_world(&challenge, &played).checks().first_violation().is_some();
        assert_eq!([is_won, is_harmed], [node.0 <= 2; 2], "{node}");
    }
}

#[test]
fn an_old_apple_is_read_only_from_a_leader_that_has_missed_a_write() {
    let challenge = challenge("chapter-3", 0);
    let [_, write, read] = challenge.solution().unwrap() else { panic!("a cut, a write and a read") };
    let leader = challenge.world().clusters()[0].leader.unwrap();
    for side in sets(5).filter(|side| side.len() <= 2) {
        for requests in [[write, read], [read, write]] {
            // The reader presses when the run rests.
            let mut actions =
                at(challenge.begins().at_us, [Command::Partition { groups: vec![side.clone()] }]);
            for request in requests {
                actions.extend(at(challenge.play(&actions).outlook.end_us, [request.command.clone()]));
            }
            let is_won = challenge.play(&actions).outlook.ending == Ending::Won;
            assert_eq!(is_won, side.contains(leader) && requests[0] == write, "{side:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn four_crashes_stop_seven_nodes_and_three_never_do() {
    let challenge = challenge("chapter-4", 0);
    for nodes in sets(7).filter(|nodes| matches!(nodes.len(), 3 | 4)) {
        let ending = challenge.play(&at(challenge.begins().at_us, crashes(&nodes))).outlook.ending;
        assert_eq!(ending == Ending::Won, nodes.len() == 4, "{nodes:?}");
    }
}

#[test]
#[ignore = "slow"]
fn with_a_plain_majority_each_cut_between_three_old_members_and_the_leader_breaks_the_apple() {
    let challenge = challenge("chapter-4", 1);
    let leader = challenge.world().clusters()[0].leader.unwrap();
    for side in sets(7).filter(|side| !side.contains(leader)) {
        let played = challenge
            .play(&at(challenge.begins().at_us, [Command::Partition { groups: vec![side.clone()] }]));
        let is_old_majority = side.len() == 3 && side.iter().all(|node| node.0 <= 5);
        assert_eq!(played.outlook.ending == Ending::Won, is_old_majority, "{side:?}");
    }
}
