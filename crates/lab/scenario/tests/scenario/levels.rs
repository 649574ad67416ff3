//! The levels in which the reader is a node, with many seeds: right answers change nothing, and wrong ones do real harm.

use std::collections::BTreeSet;
use std::rc::Rc;

use recraft_explain::facts::Facts;
use recraft_explain::words::turn::label;
use recraft_i18n::NUMBERS;
use recraft_lesson::{BeatText, Part, Script};
use recraft_protocol::types::NodeId;
use recraft_scenario::harm::{self, Finding, HARMS, HARMS_OF_MERGE};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play, write};
use recraft_sim::codec;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::turn::{Answer, Turn};
use recraft_soak as soak;

const YOU: NodeId = NodeId(3);

fn levels() -> Vec<Entry> {
    let mut all = Entry::all();
    all.retain(|entry| entry.part() == Some(Part::Levels));
    assert_eq!(all.len(), 6);
    all
}

fn games(level: &Entry) -> impl Iterator<Item = Entry> {
    (1..=soak::size(25, 200)).map(|seed| level.game(seed).unwrap())
}

/// Each turn of a game, with the run up to it.
fn turns(game: &Entry) -> Vec<(Turn, Run, u64)> {
    let script = &game.lesson().script;
    let turn = |beat: &recraft_lesson::Beat| {
        let turn = script.run.world_at(beat.at).next_turn(beat.you()?).expect("the beat is a turn");
        let BeatText::Question { choices, .. } = &beat.says else { return None };
        assert_eq!(
            *choices,
            turn.answers().into_iter().map(|answer| label(&turn, answer, NUMBERS)).collect::<Vec<_>>()
        );
        let commands = script.run.commands[..beat.at.given].to_vec();
        Some((turn, Run { setup: script.run.setup.clone(), commands }, beat.at.at_us))
    };
    script.beats.iter().filter_map(turn).collect()
}

fn answered(run: &Run, at_us: u64, turn: &Turn, answer: Answer) -> Run {
    let mut run = run.clone();
    run.commands.push(TimedCommand { at_us, command: turn.command(answer) });
    run
}

#[test]
#[ignore = "slow"]
fn with_right_answers_a_level_is_the_run_without_a_player() {
    for level in levels() {
        for game in games(&level) {
            let with = play(game.scenario());
            let failures: Vec<_> =
                with.told.iter().filter_map(|told| Some((told.line, told.failure()?))).collect();
            assert!(with.passed(), "{} with seed {}: {failures:?}", level.name(), with.run.setup.seed);
            let without = play(
                &parse(&game.source().replace(", also in merges", "").replace("you are n3", "")).unwrap(),
            );
            assert!(without.run.commands.len() < with.run.commands.len());
            assert_eq!(with.world.full_hash(), without.world.full_hash(), "{}", level.name());
        }
    }
}

#[test]
#[ignore = "slow"]
fn each_game_needs_a_yes_and_a_no_and_has_the_same_number_of_turns() {
    for (level, count) in levels().iter().zip([3, 3, 5, 3, 2, 3]) {
        let (mut starts, mut orders) = (BTreeSet::new(), BTreeSet::new());
        for game in games(level) {
            let turns = turns(&game);
            let rights: Vec<Answer> = turns.iter().map(|(turn, ..)| turn.right).collect();
            assert_eq!(rights.len(), count, "{}: {rights:?}", level.name());
            let yes = |answer: &Answer| !answer.is_no() && !matches!(answer, Answer::Keep(_));
            assert!(rights.iter().any(yes) && rights.iter().any(|answer| answer.is_no()), "{rights:?}");
            starts.insert(format!("{:?} {}", turns[0].0.me.log(), turns[0].0.sender()));
            orders.insert(format!("{rights:?} {}", turns[0].0.votes()));
        }
        // The questions of a merge can come in only one order.
        let least_orders = if level.name() == "level-6-in-a-merge" { 1 } else { 2 };
        assert!(
            starts.len() >= 10 && orders.len() >= least_orders,
            "{}: {} and {orders:?}",
            level.name(),
            starts.len()
        );
    }
}

/// Gives each wrong answer of each game, and plays the harm that the search shows.
fn wrong_answers_do_harm(level: &Entry) {
    for game in games(level) {
        for (turn, run, at_us) in turns(&game) {
            for answer in turn.answers().into_iter().filter(|answer| *answer != turn.right) {
                let mut wrong = answered(&run, at_us, &turn, answer);
                let name = format!("{} with seed {}: {answer:?}", level.name(), run.setup.seed);
                let right = answered(&run, at_us, &turn, turn.right).play(at_us + 1);
                assert_ne!(wrong.play(at_us + 1).full_hash(), right.full_hash(), "{name} is carried out");
                // A search without a result tries every way, so a few seeds must do for these answers.
                let is_trap = !answer.is_no()
                    && !matches!((answer, turn.right), (Answer::Keep(a), Answer::Keep(b)) if a < b && b <= turn.sent());
                if run.setup.seed <= 3 {
                    assert_eq!(
                        harm::judge(&wrong, YOU, turn.right) == Finding::OnlySlow,
                        answer.is_no(),
                        "{name}"
                    );
                }
                if !is_trap && run.setup.seed > 3 {
                    continue;
                }
                let Finding::Harm(harm) = harm::search(&wrong, YOU, turn.right) else {
                    assert!(!is_trap, "{name} shows no harm");
                    continue;
                };
                assert!(!answer.is_no(), "{name} is like a lost message, but: {harm:?}");
                if run.setup.seed == 1 {
                    println!(
                        "{name}: {:?} {}",
                        harm.steps.iter().map(|step| &step.text).collect::<Vec<_>>(),
                        harm.for_clients.as_ref().unwrap_or(&harm.what)
                    );
                }
                wrong.commands.extend(harm.commands);
                let end = wrong.play(harm.steps.last().map_or(at_us + 1, |step| step.until_us));
                let harms: &[_] = if answer.is_about_merge() { &HARMS_OF_MERGE } else { &HARMS };
                assert!(harms.contains(&harm.property) && harm.steps.len() <= 4, "{name}: {:?}", harm.steps);
                let facts = Facts::of(&end);
                let is_noticed = match answer {
                    Answer::Lead(_) | Answer::Start(_) => {
                        Some(facts.says().iter().any(|says| says.fault.is_some()))
                    }
                    Answer::Alone(_) => Some(facts.says().iter().any(|says| says.is_late)),
                    _ if level.name() == "level-1-one-vote" => {
                        Some(facts.torn(&facts.asked_keys()).is_some())
                    }
                    _ => None,
                };
                if let Some(is_noticed) = is_noticed {
                    assert!(
                        is_noticed && harm.for_clients.is_some(),
                        "{name}: no client notices {:?}",
                        harm.steps
                    );
                }
                assert!(
                    end.checks().violations().any(|it| it.property == harm.property),
                    "{name}: {}",
                    harm.what
                );
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn wrong_votes_do_harm() {
    levels()[..2].iter().for_each(wrong_answers_do_harm);
}

#[test]
#[ignore = "slow"]
fn wrong_answers_of_a_follower_do_harm() {
    wrong_answers_do_harm(&levels()[2]);
}

#[test]
#[ignore = "slow"]
fn wrong_answers_of_a_leader_do_harm() {
    wrong_answers_do_harm(&levels()[3]);
}

#[test]
#[ignore = "slow"]
fn a_wrong_count_in_a_split_does_harm() {
    wrong_answers_do_harm(&levels()[4]);
}

#[test]
#[ignore = "slow"]
fn wrong_answers_in_a_merge_do_harm() {
    wrong_answers_do_harm(&levels()[5]);
}

fn answers_about_merges(text: &str) -> Vec<Answer> {
    let report = play(&parse(text).unwrap());
    assert!(report.passed(), "{:?}", report.told);
    assert_eq!(play(&parse(&write(&report.run, report.world.now_us())).unwrap()).run, report.run);
    let answers = report.run.commands.iter().filter_map(|timed| match timed.command {
        Command::Decide { answer, .. } | Command::DecideAtTimer { answer, .. } => Some(answer),
        _ => None,
    });
    answers.filter(|answer| answer.is_about_merge()).collect()
}

#[test]
fn a_timer_asks_once_in_a_merge_and_only_if_the_level_says_so() {
    let longer = levels()[5].source().replacen("after 160ms", "after 2s", 1);
    assert_eq!(
        answers_about_merges(&longer),
        [Answer::Alone(false), Answer::Start(false), Answer::Start(true)]
    );
    assert_eq!(answers_about_merges(&longer.replace(", also in merges", "")), []);
}

#[test]
fn with_other_rules_a_refusal_is_not_called_safe() {
    for rules in
        ["", "set mistake vote-for-stale-log", "rules \"function vote(me, candidate) { return true; }\""]
    {
        let text = format!(
            "recraft scenario 1\nnodes 3\n{rules}\nhold everything\nn1 times out\nyou are n3\ndeliver request-vote\nafter 30ms\n"
        );
        let mut run = play(&parse(&text).unwrap()).run;
        let Some(TimedCommand { command: Command::Decide { answer, .. }, .. }) = run.commands.last_mut()
        else {
            panic!("n3 is asked");
        };
        *answer = Answer::Vote(false);
        assert_eq!(
            harm::judge(&run, YOU, Answer::Vote(true)) == Finding::OnlySlow,
            rules.is_empty(),
            "{rules}"
        );
    }
}

/// n5 has a longer log with an older last entry, and asks n3 for its vote.
fn stale_candidate(rules: &str, rest: &str) -> String {
    format!(
        "recraft scenario 1\nnodes 5\nn1 starts with term 3, log 1 3, committed 2\nn2 starts with term 3, log 1 3\n\
         n3 starts with term 3, log 1 3\nn4 starts with term 3, log 1\nn5 starts with term 3, log 1 2 2\n{rules}\n\
         hold everything\nfire election timer of n5\n{rest}\n"
    )
}

const ASKED: &str = "you are n3\ndeliver request-vote to n3\nafter 30ms\nexpect n3 voted for nobody";

#[test]
fn the_right_answer_is_that_of_the_papers_also_with_other_rules() {
    for rules in
        ["", "set mistake vote-for-stale-log", "rules \"function vote(me, candidate) { return true; }\""]
    {
        let report = play(&parse(&stale_candidate(rules, ASKED)).unwrap());
        assert!(report.passed(), "{rules}: {:?}", report.told);
        let last = report.run.commands.last().map(|timed| &timed.command);
        assert!(matches!(last, Some(Command::Decide { answer: Answer::Vote(false), .. })), "{rules}");
    }
}

#[test]
fn harm_is_also_found_if_disks_take_time() {
    let mut run = play(
        &parse(&stale_candidate("set disk 5ms", "you are n3\nafter 9ms\ndeliver request-vote\nafter 30ms"))
            .unwrap(),
    )
    .run;
    let Some(TimedCommand { command: Command::Decide { answer, .. }, .. }) = run.commands.last_mut() else {
        panic!("n3 is asked");
    };
    *answer = Answer::Vote(true);
    assert!(
        matches!(harm::search(&run, YOU, Answer::Vote(false)), Finding::Harm(harm) if harm.what.contains("new leader n5"))
    );
}

#[test]
fn harm_that_other_rules_do_is_not_blamed_on_the_answer() {
    // Here n1, n2 and n4 elect n5, whatever n3 answers.
    let rest = "decide request-vote to n3: vote yes\ndeliver request-vote to n3 now";
    let text =
        stale_candidate("set mistake vote-for-stale-log", "you are n3\ndeliver request-vote\nafter 30ms");
    let mut run = play(&parse(&text).unwrap()).run;
    let Some(TimedCommand { command: Command::Decide { answer, .. }, .. }) = run.commands.last_mut() else {
        panic!("n3 is asked");
    };
    *answer = Answer::Vote(true);
    assert_eq!(harm::search(&run, YOU, Answer::Vote(false)), Finding::NotFound { steps: harm::STEPS_MAX });
    assert!(play(&parse(&stale_candidate("", &format!("{rest}\nexpect n3 voted for n5"))).unwrap()).passed());
}

#[test]
fn a_decision_holds_for_one_message_also_behind_a_disk_or_a_pause() {
    let vote = "decide request-vote to n3: vote yes\ndeliver request-vote to n3\nafter 30ms";
    let again = "expect n3 voted for n5\nfire election timer of n5\nafter 30ms\ndeliver request-vote to n3\nafter 60ms\nexpect n3 voted for nobody";
    for rest in [
        vote.to_owned(),
        format!("set disk 20ms\n{vote}\nafter 30ms"),
        format!("pause n3\n{vote}\nresume n3"),
    ] {
        let report = play(&parse(&stale_candidate("", &format!("{rest}\n{again}"))).unwrap());
        assert!(report.passed(), "{rest}: {:?}", report.told);
        let written = write(&report.run, report.world.now_us());
        assert_eq!(play(&parse(&written).unwrap()).run, report.run, "{written}");
    }
}

#[test]
fn in_any_run_right_answers_change_nothing() {
    let story = "load 2 clients, pausing 40ms\nafter 600ms\ncrash the leader of c1\nafter 900ms\npartition n1 n2 | n3 n4 n5\n\
                 after 900ms\nheal\nafter 600ms\nload off\nafter 300ms";
    let mut asked = BTreeSet::new();
    for seed in 1..=12 {
        let network = ["latency 10ms", "loss 10%, duplication 10%", "disk 3ms"][seed % 3];
        let text =
            |you: &str| format!("recraft scenario 1\nseed {seed}\nnodes 5\nset {network}\n{you}\n{story}\n");
        let without = play(&parse(&text("")).unwrap());
        for node in 1..=5 {
            let with = play(&parse(&text(&format!("you are n{node}"))).unwrap());
            assert_eq!(with.world.full_hash(), without.world.full_hash(), "seed {seed}, n{node}");
            asked.extend(with.run.commands.iter().filter_map(|timed| match timed.command {
                Command::Decide { answer, .. } => format!("{answer:?}").split('(').next().map(str::to_owned),
                _ => None,
            }));
        }
    }
    assert_eq!(Vec::from_iter(asked), ["Accept", "Commit", "Keep", "Lead", "Vote"]);
}

#[test]
fn blocks_that_do_not_fit_say_what_is_wrong() {
    let error = |lines: &str| {
        let errors = parse(&format!("recraft scenario 1\nnodes 3\n{lines}\n")).unwrap_err();
        (errors[0].line, errors[0].problem.to_string())
    };
    assert_eq!(error("one of\ncrash n1"), (3, "this block has no `end`".into()));
    assert_eq!(error("one of\ncrash n1\nand\ncrash n2\nend").0, 5);
    assert!(error(&"one of\n".repeat(100)).1.contains("at most 8 blocks"));
    let nested =
        "recraft scenario 1\nnodes 3\none of\nrepeat 2 times\nn1 times out\nend\nend\nn2 times out\n";
    assert_eq!(play(&parse(nested).unwrap()).run.commands.len(), 3);
}

fn script_of(text: &str) -> Script {
    let report = play(&parse(text).unwrap());
    assert!(report.passed(), "{:?}", report.told);
    script(report)
}

/// A caption, and then a caption, a turn and its answer for n3.
const ONE_TURN: &str = "recraft scenario 1\nnodes 3\nhold everything\nn1 times out\nsay \"Before.\"\nyou are n3\nsay \"Now.\"\n\
                        deliver request-vote to n3\nafter 30ms\n";

#[test]
fn the_reader_is_a_node_only_until_they_are_nobody() {
    let you = |script: &Script| {
        (0..=script.beats.len()).map(|place| script.you_at(place).is_some()).collect::<Vec<_>>()
    };
    let lesson = script_of(&format!("{ONE_TURN}you are nobody\nsay \"After.\""));
    assert_eq!((you(&lesson), lesson.is_level()), (vec![false, true, true, true, false, false], false));
    assert_eq!(codec::read_own::<Script>(&codec::write(&lesson)).ok(), Some(lesson));
    let level = script_of(&format!("{ONE_TURN}say \"After.\""));
    assert_eq!((you(&level), level.is_level()), (vec![true; 6], true));
    assert!(levels().iter().all(|level| level.lesson().script.is_level()));
}

#[test]
fn only_turns_that_need_no_logs_are_asked_in_the_ring() {
    let in_ring =
        |script: &Script| (0..=script.beats.len()).filter(|place| script.asks_in_ring(*place)).count();
    let rings: Vec<bool> = levels().iter().map(|level| in_ring(&level.lesson().script) > 0).collect();
    assert_eq!(rings, [true, false, false, false, true, true]);
    assert_eq!(in_ring(&script_of(ONE_TURN)), 5);
    assert_eq!(in_ring(&script_of(&ONE_TURN.replace("nodes 3", "show logs\nnodes 3"))), 0);
    assert_eq!(in_ring(&script_of(&stale_candidate("", ASKED))), 0, "the logs differ");
    // A script that an earlier version has stored does not say what its turns are about.
    assert_eq!(in_ring(&Script { roles: Vec::new(), ..script_of(ONE_TURN) }), 0);
}

#[test]
fn a_run_of_the_first_level_from_before_the_apple_keeps_its_captions() {
    let level = Rc::new(levels().remove(0));
    let earlier = level.with_earlier_start().expect("its logs had other entries");
    for seed in 1..=8 {
        let games = [earlier.game(seed).unwrap(), level.game(seed).unwrap()];
        assert_ne!(games[0].run(), games[1].run());
        assert_eq!(games[0].lesson().script.beats, games[1].lesson().script.beats);
        for game in games {
            assert!(level.for_setup(&game.run().setup).plays(game.run()), "seed {seed}");
        }
    }
}
