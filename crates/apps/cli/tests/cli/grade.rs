//! Tasks, and the marks for what students handed in.

use std::fs;
use std::path::PathBuf;

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::question;
use recraft_scenario::{parse, play};
use recraft_share::hand_in::{Answer, HandIn, Practised, SubmittedRun, Work};
use serde_json::Value;

use super::{err, out, recraft, root, scenarios_in};

/// The work of a student who plays these lines after the start of a task.
pub(crate) fn work(task: &str, lines: &str) -> Work {
    let text = fs::read_to_string(root().join(format!("content/tasks/{task}.scenario"))).expect("a task");
    let scenario = parse(&text).expect("it has no errors");
    let (start, _) = text.split_once("\ntask ").expect("a task");
    let report = play(&parse(&format!("{start}\n{lines}\n")).expect("the lines have no errors"));
    let at = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    let of = scenario.title.expect("a title");
    Work { of, played: Some(SubmittedRun { run: report.run, at }), ..Work::default() }
}

pub(crate) fn code(name: &str, works: Vec<Work>) -> String {
    HandIn { name: name.into(), works, ..HandIn::default() }.write().expect("it is short")
}

/// An empty folder for the hand-ins of a test.
pub(crate) fn folder(test: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(test);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("it can be created");
    folder
}

pub(crate) const SOLVED: &str = "crash n1 n2 n3\nafter 2s";

#[test]
fn every_task_is_solved_by_its_solution() {
    let tasks = scenarios_in("content/tasks");
    assert!(tasks.len() >= 12, "{}", tasks.len());
    let mut arguments = vec!["check", "--quiet"];
    arguments.extend(tasks.iter().filter_map(|path| path.to_str()));
    let output = recraft(&arguments);
    assert!(output.status.success() && err(&output).is_empty(), "{}", err(&output));
}

#[test]
fn a_solution_that_does_not_solve_its_task_is_an_error() {
    let text = fs::read_to_string(root().join("content/tasks/stop-a-cluster.scenario")).expect("a task");
    let output =
        recraft(&["check", &super::file("unsolved", &text.replace("crash n1 n2 n3", "crash n1 n2"))]);
    assert_eq!(output.status.code(), Some(1));
    assert!(err(&output).contains("c1 can commit entries"), "{}", err(&output));
}

#[test]
fn hand_ins_are_found_in_everything_that_students_save() {
    let folder = folder("grade-forms");
    let hand_in = |name: &str, ms: u32| {
        code(
            name,
            vec![work(
                "stop-a-cluster",
                &format!("after {ms}ms crash n1\n{SOLVED}").replace("crash n1 n2", "crash n2"),
            )],
        )
    };
    let utf_16 = |text: &str| {
        let units = [0xfeff].into_iter().chain(text.encode_utf16());
        units.flat_map(u16::to_le_bytes).collect::<Vec<u8>>()
    };
    let quoted = hand_in("Quoted", 3)
        .as_bytes()
        .chunks(50)
        .map(String::from_utf8_lossy)
        .collect::<Vec<_>>()
        .join("\r\n> ");
    let files: [(&str, Vec<u8>); 6] = [
        ("plain.txt", hand_in("Plain", 1).into()),
        ("notepad.txt", utf_16(&hand_in("Notepad", 2))),
        ("mail.eml", format!("From: q@lab.example\r\n\r\n> {quoted}\r\nRegards").into()),
        ("two.txt", format!("“{}”\n{}", hand_in("One", 4), hand_in("Other", 5)).into()),
        (
            "form.csv",
            format!("Time,Code\r\n1,\"{}\"\r\n2,\"{}\"\r\n", hand_in("Form 1", 6), hand_in("Form 2", 7))
                .into(),
        ),
        ("latin-1.txt", [b"M\xfcller: ".to_vec(), hand_in("Latin", 8).into()].concat()),
    ];
    for (name, bytes) in files {
        fs::write(folder.join(name), bytes).expect("it can be written");
    }
    fs::create_dir(folder.join("empty")).expect("it can be created");
    fs::write(folder.join("empty/essay.txt"), "I could not do it.").expect("it can be written");
    let output = recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]);
    let table = out(&output);
    for name in ["Plain", "Notepad", "Quoted", "One", "Other", "Form 1", "Form 2", "Latin"] {
        let row =
            table.lines().find(|line| line.starts_with(name)).unwrap_or_else(|| panic!("{name}: {table}"));
        assert!(row.contains("yes     3"), "{row}");
    }
    assert!(table.contains("empty/essay.txt") && table.contains("no hand-in code"), "{table}");
}

/// A zip with these files. The names of some can say that they have a password.
pub(crate) fn zip(files: &[(&str, &[u8])], locked: &str) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for (name, bytes) in files {
        let options = zip::write::SimpleFileOptions::default();
        zip.start_file(*name, options).expect("it can be started");
        std::io::Write::write_all(&mut zip, bytes).expect("it can be written");
    }
    let mut bytes = zip.finish().expect("it can be finished").into_inner();
    // The flag for a password is in both heads of a file.
    for place in 0..bytes.len().saturating_sub(50) {
        let (flag, name) = match &bytes[place..place + 4] {
            b"PK\x03\x04" => (place + 6, place + 30),
            b"PK\x01\x02" => (place + 8, place + 46),
            _ => continue,
        };
        if !locked.is_empty() && bytes[name..].starts_with(locked.as_bytes()) {
            bytes[flag] |= 1;
        }
    }
    bytes
}

#[test]
fn a_bad_file_costs_nobody_else_the_mark() {
    let folder = folder("grade-bad-files");
    let ada = code("Ada", vec![work("stop-a-cluster", SOLVED)]);
    let photo = vec![7; 100_000];
    let files: [(&str, &[u8]); 3] =
        [("ada.txt", ada.as_bytes()), ("ben.txt", b"secret"), ("photo.png", &photo)];
    fs::write(folder.join("class.zip"), zip(&files, "ben.txt")).expect("it can be written");
    fs::write(folder.join("broken.zip"), b"PK\x03\x04 and nothing more").expect("it can be written");
    // One cell of the table would be longer than a terminal can format.
    fs::write(folder.join("damaged.txt"), "ReCraftWork ".repeat(1_000)).expect("it can be written");
    #[cfg(unix)]
    for (name, to) in [("lost", "/nowhere"), ("circle", ".")] {
        std::os::unix::fs::symlink(to, folder.join(name)).expect("it can be linked");
    }
    let output = recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]);
    let table = out(&output);
    assert!(output.status.success(), "{}", err(&output));
    for (name, what) in [
        ("Ada", "yes     3"),
        ("class.zip/ben.txt", "cannot be unpacked"),
        ("broken.zip", "cannot be read"),
        ("damaged.txt", "1000 codes have this problem"),
    ] {
        assert!(table.lines().any(|row| row.starts_with(name) && row.contains(what)), "{name}: {table}");
    }
    assert_eq!(cfg!(unix), table.contains("\nlost "), "{table}");
    assert!(err(&output).contains("solved by 1"), "{}", err(&output));
}

#[test]
fn a_run_that_would_take_minutes_ends_at_the_first_forbidden_action() {
    let folder = folder("grade-long");
    let mut work = work("stop-a-cluster", "load 30 clients, pausing 1ms");
    let played = work.played.as_mut().expect("a run");
    played.at.at_us = 3_600_000_000;
    fs::write(folder.join("long.txt"), code("Long", vec![work])).expect("it can be written");
    let table = out(&recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]));
    assert!(table.contains("does not allow this: let clients read and write"), "{table}");
}

#[test]
fn a_lesson_has_marks_under_each_of_its_names() {
    let folder = folder("grade-names");
    let answers = vec![Answer::choice(0); 9];
    let lesson = Work { of: "02-leader-election".into(), answers, ..Work::default() };
    fs::write(folder.join("work.txt"), code("Ada", vec![lesson])).expect("it can be written");
    let path = folder.to_str().expect("a path");
    for name in ["leader-election", "02-leader-election", "lessons/02-leader-election.scenario"] {
        let table = out(&recraft(&["grade", name, path]));
        assert!(table.contains(" of 4") && !table.contains("not one of these"), "{name}: {table}");
    }
}

#[test]
fn each_answer_to_a_level_is_judged_in_the_game_of_its_seed() {
    let name = "level-2-whose-log";
    let level = Entry::all().into_iter().find(|entry| entry.name() == name).expect("the level");
    let rights = |seed: u64| -> Vec<Answer> {
        let game = level.game(seed).expect("a game");
        let choice = |timed: &recraft_sim::command::TimedCommand| match timed.command {
            recraft_sim::command::Command::Decide { answer, .. } => Some(u32::from(answer.is_no())),
            _ => None,
        };
        game.run()
            .commands
            .iter()
            .filter_map(choice)
            .map(|choice| Answer::Decided { seed, choice, edition: Edition::LATEST })
            .collect()
    };
    let with_seed_1 = |answer| {
        if let Answer::Decided { choice, edition, .. } = answer {
            Answer::Decided { seed: 1, choice, edition }
        } else {
            answer
        }
    };
    let copied = |seed| rights(seed).into_iter().map(with_seed_1).collect::<Vec<_>>();
    let other = (2..50).find(|&seed| copied(seed) != rights(1)).expect("another order");
    let folder = folder("grade-levels");
    let marks = |answers| {
        let work = Work { of: name.into(), answers, ..Work::default() };
        fs::write(folder.join("work.txt"), code("Ada", vec![work])).expect("it can be written");
        out(&recraft(&["grade", name, folder.to_str().expect("a path")]))
    };
    assert!(marks(rights(other)).contains("3 of 3"));
    assert!(
        marks([&rights(1)[..1], &rights(other)[1..]].concat()).contains("3 of 3"),
        "a game that was left"
    );
    assert!(marks(copied(other)).contains("1 of 3"));
    assert!(marks(vec![Answer::choice(0); 3]).contains("0 of 3"));
}

#[test]
fn a_class_list_says_who_is_who_and_gets_the_points() {
    let folder = folder("grade-class");
    let hand_in = |id: &str, lines: &str| {
        let works = vec![work("stop-a-cluster", lines)];
        HandIn { name: "Wei Zhang".into(), id: id.into(), works, ..HandIn::default() }
            .write()
            .expect("it is short")
    };
    let handed_in = folder.join("handed-in");
    fs::create_dir(&handed_in).expect("it can be created");
    fs::write(handed_in.join("a.txt"), hand_in("48001", SOLVED)).expect("it can be written");
    fs::write(handed_in.join("b.txt"), hand_in("wei2@u.example", "crash n1")).expect("it can be written");
    let points = |list: &[u8]| {
        let file = folder.join("class.csv");
        fs::write(&file, list).expect("it can be written");
        let (file, handed_in) = (file.to_str().expect("a path"), handed_in.to_str().expect("a path"));
        out(&recraft(&["grade", "stop-a-cluster", handed_in, "--class", file, "--gradebook"]))
    };
    // The export of a Canvas gradebook. Other assignments are left out, and a student without a hand-in keeps the old value.
    let canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Essay (7),Stop a cluster (8)\n    Points Possible,,,,,10,1\n\
                  \"Zhang, Wei\",1,48001,wei1@u.example,A,5,\n\"Zhang, Wei\",2,48002,wei2@u.example,A,6,\n\"Berg, Bea\",3,48003,bea@u.example,A,7,0.5\n";
    assert_eq!(
        points(canvas.as_bytes()),
        "Student,ID,SIS User ID,SIS Login ID,Section,Stop a cluster (8)\r\nPoints Possible,,,,,1\r\n\
         \"Zhang, Wei\",1,48001,wei1@u.example,A,1\r\n\"Zhang, Wei\",2,48002,wei2@u.example,A,0\r\n\"Berg, Bea\",3,48003,bea@u.example,A,0.5\r\n"
    );
    // The grading worksheet of a Moodle assignment.
    let moodle = "Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade)\n\
                  Participant 5,Wei Zhang,wei2@u.example,,1.00,-\nParticipant 6,Bea Berg,bea@u.example,,1.00,-\n";
    let filled = points(moodle.as_bytes());
    assert!(
        filled.contains("wei2@u.example,0,1.00,-,") && filled.contains("bea@u.example,,1.00,-,"),
        "{filled}"
    );
    // Excel with semicolons and Latin-1.
    let excel = b"Nachname;Vorname;Nummer\r\nZhang;W\xe9i;0048001\r\n";
    assert!(points(excel).contains("Zhang,W\u{e9}i,0048001,1,"), "{}", points(excel));
}

#[test]
fn two_students_with_one_name_share_no_row_without_a_warning() {
    let folder = folder("grade-same-name");
    for (file, lines) in [("1.txt", SOLVED), ("2.txt", "crash n1")] {
        fs::write(folder.join(file), code("Wei Zhang", vec![work("stop-a-cluster", lines)]))
            .expect("it can be written");
    }
    let table = out(&recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]));
    assert!(table.contains("Several files have this name: 1.txt, 2.txt."), "{table}");
}

#[test]
fn forged_hand_ins_get_the_truth() {
    let folder = folder("grade-forged");
    let honest = work("stop-a-cluster", SOLVED);
    let forge = |change: fn(&mut Work)| {
        let mut work = honest.clone();
        change(&mut work);
        work
    };
    let hand_ins = [
        ("Honest", honest.clone()),
        ("Seed", forge(|work| work.played.iter_mut().for_each(|played| played.run.setup.seed += 1))),
        (
            "Setup",
            forge(|work| {
                work.played
                    .iter_mut()
                    .for_each(|played| played.run.setup.settings.extensions.pre_vote = true);
            }),
        ),
        ("Early", forge(|work| work.played.iter_mut().for_each(|played| played.run.commands[0].at_us = 1))),
        ("Task", Work { of: honest.of.clone(), ..work("two-leaders", "partition boss\nafter 2s") }),
        ("Picture", Work { played: None, ..honest.clone() }),
        ("Copy", honest.clone()),
        ("=1+1", work("stop-a-cluster", "crash n1 n2\nafter 2s")),
    ];
    for (name, work) in hand_ins {
        fs::write(folder.join(format!("{name}.txt")), code(name, vec![work])).expect("it can be written");
    }
    let folder = folder.to_str().expect("a path");
    let table = out(&recraft(&["grade", "stop-a-cluster", folder]));
    let row = |name: &str| table.lines().find(|line| line.starts_with(name)).expect("a row").to_owned();
    for (name, what) in [
        ("Seed", "another seed"),
        ("Setup", "another setup"),
        ("Early", "changed before the start"),
        ("Task", "another seed"),
        ("=1+1", "c1 can commit entries"),
    ] {
        assert!(row(name).contains(" no ") && row(name).contains(what), "{}", row(name));
    }
    assert!(row("Picture").ends_with("The hand-in has no answers and no runs."), "{table}");
    assert!(row("Honest").contains("yes"), "{table}");
    assert!(table.contains("The same run of “Stop a cluster”: Copy, Honest."), "{table}");
    let csv = out(&recraft(&["grade", "stop-a-cluster", folder, "--csv"]));
    assert!(csv.contains("\r\n\"'=1+1\",\"0\",\"1\",\"no\",\"2\""), "{csv}");
    // One submission is one student, also with another file beside the code.
    let submission = self::folder("grade-submission");
    fs::write(submission.join("code.txt"), code("Ada", vec![honest])).expect("it can be written");
    fs::write(submission.join("notes.txt"), "My notes").expect("it can be written");
    let json = out(&recraft(&["grade", "stop-a-cluster", submission.to_str().expect("a path"), "--json"]));
    let result: Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!((&result["name"], &result["score"]), (&"Ada".into(), &1.into()), "{json}");
}

#[test]
fn autograders_get_points_for_tasks_and_answers() {
    let folder = folder("grade-json");
    let lesson =
        Work { of: "02-leader-election".into(), answers: vec![Answer::choice(0); 9], ..Work::default() };
    let works = vec![work("stop-a-cluster", SOLVED), lesson];
    fs::write(folder.join("work.txt"), code("Ada", works)).expect("it can be written");
    let path = folder.to_str().expect("a path");
    let output =
        recraft(&["grade", "stop-a-cluster", "leader-election", path, "--json", "--task-points", "10"]);
    let result: Value = serde_json::from_str(&out(&output)).unwrap_or_else(|_| panic!("{}", err(&output)));
    let tests = result["tests"].as_array().expect("tests");
    assert_eq!((&tests[0]["score"], &tests[0]["max_score"]), (&10.into(), &10.into()), "{result:#}");
    let sum: u64 = tests.iter().filter_map(|test| test["score"].as_u64()).sum();
    assert_eq!(result["score"], sum);
    assert!(tests.len() == 2 && tests[1]["max_score"].as_u64() > Some(1), "{result:#}");
}

#[test]
fn the_questions_of_a_quiz_are_made_again_and_judged() {
    let kinds = Entry::all_practice();
    let answer = |kind: usize, seed, is_right: bool| {
        let question = question(&kinds[kind - 1].text(), seed).expect("a question");
        let answer = Some(((question.right + usize::from(!is_right)) % question.choices.len()) as u32);
        Practised {
            template: kinds[kind - 1].name().into(),
            seed: question.seed(),
            edition: question.edition(),
            fingerprint: question.fingerprint(),
            answer,
        }
    };
    let (skipped, other_version) = (
        Practised { answer: None, ..answer(4, 5, true) },
        Practised { fingerprint: 1, ..answer(4, 8, true) },
    );
    let students = [
        (
            "All",
            vec![answer(3, 1, true), answer(4, 2, true), answer(3, 3, true), answer(4, 4, true)],
            "3 of 3",
        ),
        ("Copy", vec![answer(3, 1, true), answer(4, 2, true), answer(3, 3, true)], "3 of 3"),
        ("Mixed", vec![answer(3, 4, false), skipped, answer(3, 6, true)], "1 of 3"),
        ("Old", vec![answer(3, 7, true), other_version], "1 of 3   1 of the questions cannot be made again"),
        (
            "Twice",
            vec![answer(3, 9, true), answer(1, 9, true), answer(3, 9, true)],
            "1 of 3   2 of the questions",
        ),
    ];
    let work = |practised| vec![Work { of: "practice-3:3-4".into(), practised, ..Work::default() }];
    let codes: Vec<String> =
        students.iter().map(|(name, answers, _)| code(name, work(answers.clone()))).collect();
    let file = folder("grade-quiz").join("codes.txt");
    fs::write(&file, codes.join("\n")).expect("it can be written");
    let table = out(&recraft(&["grade", "practice-3:3-4", file.to_str().expect("a path")]));
    for (name, _, wanted) in students {
        assert!(table.lines().any(|line| line.starts_with(name) && line.contains(wanted)), "{name}: {table}");
    }
    assert!(table.contains("The same run of “3 practice questions”: All, Copy."), "{table}");
    let link = out(&recraft(&["link", "practice-3:3-4", "--ask", "number", "--lab", "https://lab.example/"]));
    assert_eq!(link, "https://lab.example/?practice=3:3-4&ask=number\n");
    assert!(err(&recraft(&["link", "practice-61"])).contains("1 to 60 questions"));
}

#[test]
fn a_file_without_a_code_is_named_unless_it_lies_in_the_folder_of_one_student() {
    let solved = |name| code(name, vec![work("stop-a-cluster", SOLVED)]).into_bytes();
    let files: [(&str, &[u8]); 5] = [
        ("ada.txt", &solved("Ada")),
        ("ben.txt", &solved("Ben")),
        ("cy.pdf", b"%PDF"),
        ("di/code.txt", &solved("Di")),
        ("di/notes.txt", b"It was easy."),
    ];
    let file = folder("grade-beside").join("class.zip");
    fs::write(&file, zip(&files, "nothing")).expect("it can be written");
    let table = out(&recraft(&["grade", "stop-a-cluster", file.to_str().expect("a path")]));
    assert!(table.contains("class.zip/cy.pdf") && !table.contains("notes.txt"), "{table}");
}

/// The page of commit 1012e1e8 made this hand-in, and showed these points.
#[test]
fn an_old_quiz_with_all_kinds_of_questions_keeps_its_points() {
    let file = root().join("crates/apps/cli/tests/quiz-of-1012e1e8.txt");
    let table = out(&recraft(&["grade", "practice-17", file.to_str().expect("a path")]));
    assert!(
        table.lines().any(|line| line.starts_with("Ada") && line.trim_end().ends_with("7 of 17")),
        "{table}"
    );
}

#[test]
fn a_copied_game_of_a_level_is_reported_unless_the_teacher_has_shared_it() {
    let remark = |level: &str, of: &str, seeds: &[u64]| {
        let student = |(&seed, name): (&u64, char)| {
            let answers = vec![Answer::Decided { seed, choice: 0, edition: Edition::LATEST }];
            code(&name.to_string(), vec![Work { of: of.into(), answers, ..Work::default() }])
        };
        let file = folder("grade-games").join("codes.txt");
        let codes: Vec<String> = seeds.iter().zip('A'..).map(student).collect();
        fs::write(&file, codes.join("\n")).expect("it can be written");
        let table = out(&recraft(&["grade", level, file.to_str().expect("a path")]));
        assert!(table.contains(" of "), "{table}");
        table.lines().find(|line| line.starts_with("The same run")).map(str::to_owned)
    };
    let of_lab = |seeds: &[u64]| remark("level-2-whose-log", "level-2-whose-log", seeds);
    assert_eq!(of_lab(&[481_516, 481_516]).as_deref(), Some("The same run of “Whose log?”: A, B."));
    assert_eq!(of_lab(&[481_516, 234_200]), None);
    assert_eq!(of_lab(&[7, 7]), None, "a seed that somebody has typed");
    assert_eq!(of_lab(&[481_516, 481_516, 481_516, 481_516, 234_200]), None, "the game on the projector");
    let own = include_str!("../saved/own-level.scenario").replace("seed 5", "seed 481516");
    assert_eq!(remark(&super::file("fixed-level.scenario", &own), "Votes by chance", &[481_516; 2]), None);
}

/// The page that made these named a chapter by its title, in English, Spanish or Chinese.
#[test]
fn earlier_hand_ins_of_chapters_keep_their_points() {
    let hand_ins = root().join("crates/apps/cli/tests/chapter-hand-ins.txt");
    let output = recraft(&["grade", "chapters-1-6", hand_ins.to_str().expect("a path"), "--csv"]);
    let table = out(&output);
    let points: Vec<&str> = table.lines().skip(1).filter_map(|line| line.split("\",\"").nth(2)).collect();
    assert_eq!(points, ["1", "4", "4", "2", "1", "4"], "{table}");
    assert!(
        err(&output).contains("“Split a cluster” (7 points), “Quiz for chapter 5” (3 points)"),
        "{}",
        err(&output)
    );
    assert!(err(&recraft(&["grade", "chapters-7", "-"])).contains("the chapters have the numbers 1 to 6"));
}
