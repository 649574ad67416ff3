//! Practice questions: each template makes questions that have one right answer, and that cannot be guessed without the picture.

use std::collections::{BTreeMap, BTreeSet};

use recraft_protocol::edition::Edition;
use recraft_scenario::library::{CHAPTER_QUIZZES, Entry, PRACTICE};
use recraft_scenario::model::Instruction;
use recraft_scenario::player::{Report, Telling};
use recraft_scenario::practice::{Question, again, new_question, question, with_seed};
use recraft_scenario::{parse, with_edition};
use recraft_soak as soak;

use crate::stories::{must_fail, must_pass};

#[test]
#[ignore = "slow"]
fn each_kind_makes_questions_that_cannot_be_guessed() {
    assert!(PRACTICE.len() >= 16);
    std::thread::scope(|scope| {
        for (name, template) in PRACTICE.iter().chain(CHAPTER_QUIZZES) {
            scope.spawn(move || cannot_be_guessed(name, template));
        }
    });
}

/// The strategies that do not look at the picture. Each one has its name, and the places among which it guesses.
fn strategies(question: &Question, kinds: usize) -> Vec<(String, Vec<usize>)> {
    let Question { asks, choices, .. } = question;
    let places = |is_it: &dyn Fn(usize) -> bool| (0..choices.len()).filter(|&place| is_it(place)).collect();
    let lengths = || choices.iter().map(String::len);
    let is_named =
        |place: usize| choices[place].split(' ').any(|word| word.starts_with('n') && asks.contains(word));
    let mut strategies: Vec<(String, Vec<usize>)> = vec![
        ("the last one".into(), vec![choices.len() - 1]),
        ("the longest".into(), places(&|place| Some(choices[place].len()) == lengths().max())),
        ("the shortest".into(), places(&|place| Some(choices[place].len()) == lengths().min())),
        ("a node of the question".into(), places(&is_named)),
        ("no node of the question".into(), places(&|place| !is_named(place))),
    ];
    strategies.extend((0..5).map(|wanted| (format!("place {wanted}"), places(&|place| place == wanted))));
    // Words such as “Neither”, or the first of two names in the question.
    strategies.extend(
        (0..kinds).map(|kind| (format!("choice {kind}"), places(&|place| question.kinds[place] == kind))),
    );
    strategies
}

fn cannot_be_guessed(name: &str, template: &str) {
    let questions = soak::size(100, 1_000);
    // How far the share of right guesses may be from chance. In a sample, luck alone moves it further.
    let tolerance = if soak::is_on() { 0.10 } else { 0.20 };
    let (mut chance, mut won, mut looks) = (0.0, BTreeMap::<String, f64>::new(), BTreeSet::new());
    for seed in 0..questions {
        let Some(question) = question(template, seed) else { panic!("{name} has no question {seed}") };
        let blind = 1.0 / question.choices.len() as f64;
        chance += blind;
        looks.insert(question.looks());
        for (strategy, places) in strategies(&question, 5) {
            let hits = f64::from(u8::from(places.contains(&question.right)));
            *won.entry(strategy).or_default() +=
                if places.is_empty() { blind } else { hits / places.len() as f64 };
        }
    }
    for (strategy, won) in won {
        let above = (won - chance) / questions as f64;
        assert!(
            above <= tolerance,
            "{name}: {strategy} is right in {won:.0} of {questions}, and chance in {chance:.0}"
        );
        assert!(
            above >= -tolerance || !strategy.starts_with("place"),
            "{name}: {strategy} is right in only {won:.0}"
        );
    }
    // In half an hour, a fast reader gets ten questions of one kind.
    assert!(looks.len() >= 20, "{name} has only {} different questions", looks.len());
}

#[test]
#[ignore = "slow"]
fn a_key_stays_the_same_if_the_next_events_come_later() {
    for (name, template) in PRACTICE.iter().chain(CHAPTER_QUIZZES) {
        let later: String =
            template
                .lines()
                .map(|line| {
                    if line.starts_with("ask ") {
                        format!("after 12ms\n{line}\n")
                    } else {
                        format!("{line}\n")
                    }
                })
                .collect();
        for seed in 0..20 {
            let Some(first) = question(template, seed) else { panic!("{name} {seed}") };
            let key = |question: &Question| (question.choices.clone(), question.right);
            assert_eq!(with_seed(&later, first.seed()).as_ref().map(key), Some(key(&first)), "{name} {seed}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_reader_does_not_get_the_same_question_twice() {
    for (name, template) in PRACTICE.iter().chain(CHAPTER_QUIZZES) {
        let mut seen = Vec::new();
        for nth in 0..10 {
            let Some((seed, new)) = new_question(template, nth * 1_000, &seen) else { panic!("{name}") };
            assert!(!seen.contains(&new.looks()), "{name}: question {nth}");
            assert_eq!(question(template, seed).map(|linked| linked.text), Some(new.text.clone()), "{name}");
            seen.push(new.looks());
        }
    }
}

/// While everything is held, nothing depends on the random numbers of the run, or on a few more milliseconds.
#[test]
fn each_question_is_asked_while_everything_is_held() {
    for kind in Entry::all_templates() {
        let scenario = parse(&kind.text()).unwrap_or_else(|errors| panic!("{}: {}", kind.name(), errors[0]));
        let lesson = scenario.after.clone().unwrap_or_default();
        let has_lesson = Entry::all().iter().any(|entry| entry.name() == lesson);
        assert!(has_lesson || kind.is_of_chapter(), "{}: {lesson}", kind.name());
        let Some(question) = question(&kind.text(), 1) else { panic!("{}", kind.name()) };
        let mut player = recraft_scenario::player::Player::new(&question.scenario);
        while player.next_step().is_some_and(|step| !matches!(step.instruction, Instruction::Ask(_))) {
            player.step();
        }
        assert!(player.world().is_held(), "{}", kind.name());
        assert_eq!(player.world().checks().violations().count(), 0, "{}", kind.name());
    }
}

#[test]
fn the_seed_chooses_nodes_times_and_logs() {
    let story = "nodes 3 to 7\nplausible logs after 3 to 5 terms\nhold everything\nlet lost be 1 to 2 nodes of c1 except n1\ncrash lost\n\
                 expect n1 is up\nafter 5ms to 60ms\nlet rest be every node of c1 that is up\nexpect each of rest is up\nexpect each of lost is down";
    let runs: Vec<_> = (0..20).map(|seed| must_pass(&format!("seed {seed}\n{story}"))).collect();
    let again = must_pass(&format!("seed 3\n{story}"));
    assert_eq!((&again.run, again.world.full_hash()), (&runs[3].run, runs[3].world.full_hash()));
    let mut sizes: Vec<usize> = runs.iter().map(|run| run.run.setup.clusters[0].members.len()).collect();
    sizes.sort_unstable();
    sizes.dedup();
    assert_eq!(sizes, [3, 4, 5, 6, 7]);
}

#[test]
fn conditions_can_be_about_what_happens_next() {
    // Figure 8 (c) of the Raft paper: entry 2 is on a majority, and can still be lost.
    must_pass(
        "nodes 5\nn1 starts with term 4, log 1 2 4, committed 1\nn2 starts with term 4, log 1 2, committed 1\n\
         n3 starts with term 4, log 1 2, committed 1\nn4 starts with term 4, log 1, committed 1\nn5 starts with term 4, log 1 3, committed 1\n\
         hold everything\ncrash n1\nexpect n5 can win and n5 can get 4 votes and n2 can get 3 votes\nexpect not n4 can win\n\
         expect entry 2 of n2 can be lost and entry 2 of n2 can survive\nexpect not entry 1 of n2 can be lost\n\
         expect n3 has the last entry of n2 and not n5 has entry 2 of n2\nexpect n5 conflicts with n2 in 1 entry\n\
         expect c1 survives 1 crash\nexpect n2 reaches n5 and not n2 reaches n1\ncut n2 -> n5\nexpect not n2 reaches n5",
    );
    assert_eq!(
        must_fail(
            "nodes 3\nn1 starts with log 1 2\nn2 starts with log 1\nhold everything\ncrash n3\nexpect n2 can win"
        ),
        "n2 can get 1 vote, and needs 2. n1 refuses, because its last entry has a later term."
    );
}

/// A hand-in names each question by its template, its seed and its fingerprint. These are from commit 1012e1e8.
#[test]
fn the_questions_in_old_hand_ins_keep_their_fingerprints() {
    let old = [
        ("01-majority", 406_463_420, 1_636_805_251),
        ("02-partition", 406_463_420, 4_274_903_721),
        ("03-winner", 406_463_420, 2_966_682_314),
        ("04-votes", 370_643_763, 2_038_852_635),
        ("05-split-vote", 561_512_408, 3_088_856_403),
        ("06-overwrite", 4_083_292_336, 982_371_066),
        ("07-fate", 370_643_763, 2_272_935_840),
        ("08-repair", 4_083_292_336, 2_990_726_771),
        ("09-reads", 1_359_740_194, 2_537_759_172),
        ("10-snapshot", 406_463_420, 1_507_299_908),
        ("11-disk", 406_463_420, 3_948_872_385),
        ("12-joint", 1_730_679_539, 157_356_364),
        ("13-resize", 406_463_420, 2_263_167_304),
        ("14-split-cut", 1_359_740_194, 1_152_803_738),
        ("15-merge-gone", 1_359_740_194, 2_482_699_144),
        ("16-laggard", 4_083_292_336, 860_250_872),
        ("17-forgotten-vote", 406_463_420, 54_683_304),
    ];
    let templates = Entry::all_practice();
    for (name, seed, fingerprint) in old {
        let template = templates.iter().find(|entry| entry.name() == name).expect(name);
        assert_eq!(
            again(&template.text(), seed, Edition::RECOVERY).map(|made| made.fingerprint()),
            Some(fingerprint),
            "{name}"
        );
    }
}

/// Why each choice of the question is right or wrong.
fn whys(report: &Report) -> &[String] {
    let revealed = report.told.iter().find_map(|told| match &told.what {
        Telling::Revealed { whys, .. } => Some(whys),
        _ => None,
    });
    revealed.expect("an answer")
}

#[test]
#[ignore = "slow"]
fn each_choice_is_explained_by_the_state_of_its_run() {
    for (name, template) in PRACTICE {
        for seed in 0..12 {
            let report = question(template, seed).expect(name).report;
            let whys = whys(&report);
            // Each one names a node or a cluster, or counts.
            let is_of_state = |why: &String| why.contains(|letter: char| letter.is_ascii_digit());
            assert!(whys.iter().all(is_of_state), "{name} {seed}: {whys:?}");
        }
    }
}

/// The answer appears after the election. Any node of the winning side could explain it, but the picture crowns only one.
#[test]
fn an_answer_about_a_side_names_the_leader_in_its_picture() {
    let mut leaders = 0;
    for entry in Entry::all_practice() {
        if !["02-partition", "12-joint", "14-split-cut"].contains(&entry.name()) {
            continue;
        }
        for seed in 0..12 {
            let report = question(entry.source(), seed).unwrap().report;
            let explanation = whys(&report).join(" ");
            for leader in report.world.clusters().iter().filter_map(|cluster| cluster.leader) {
                assert!(
                    explanation.contains(&format!("{leader} can get")),
                    "{seed}, {leader}: {explanation}"
                );
                leaders += 1;
            }
        }
    }
    assert!(leaders > 12, "{leaders}");
}

#[test]
fn an_answer_about_a_losing_side_names_the_candidate_in_its_picture() {
    let entry = Entry::all_practice().into_iter().find(|entry| entry.name() == "14-split-cut").unwrap();
    let report = question(&with_edition(entry.source(), Edition::try_from(4).unwrap()), 7).unwrap().report;
    let explanation = whys(&report).join(" ");
    assert!(explanation.contains("n2 can get") && explanation.contains("n5 can get"), "{explanation}");
}

#[test]
fn the_reason_for_an_answer_fits_the_case_that_was_drawn() {
    let entry = Entry::all_templates().into_iter().find(|entry| entry.name() == "chapter-5-pull").unwrap();
    let mut cases = [0; 2];
    for seed in 0..6 {
        let asked = question(entry.source(), seed).unwrap();
        let because = asked.report.told.iter().find_map(|told| match &told.what {
            Telling::Revealed { because, .. } => because.clone(),
            _ => None,
        });
        let stays = asked.choices[asked.right] == "Still c1";
        assert_eq!(because.unwrap().contains("enters its own cluster"), !stays, "{seed}");
        cases[usize::from(stays)] += 1;
    }
    assert!(!cases.contains(&0), "{cases:?}");
}
