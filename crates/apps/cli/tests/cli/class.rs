//! Whose hand-in it is, and the points in a class list.

use std::fs;
use std::process::Output;

use recraft_history::Moment;
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play};
use recraft_share::hand_in::{Answer, HandIn, SubmittedRun, Work};
use serde_json::Value;

use super::grade::{SOLVED, code, folder, work, zip};
use super::{err, out, recraft};

const CLASS: &str = "First name,Last name,ID number,Email address\nAda,Quill,48001,ada@u.example\nIda,Yew,48012,ida@u.example\n\
                     Jon,Zed,48013,jon@u.example\nJörg,Müller,48014,jm@u.example\n";

fn solved(name: &str, id: &str) -> String {
    HandIn {
        name: name.into(),
        id: id.into(),
        works: vec![work("stop-a-cluster", SOLVED)],
        ..HandIn::default()
    }
    .write()
    .expect("it is short")
}

/// Marks these files in a zip. An empty class list is none.
fn grade(test: &str, files: &[(&str, &str)], class: &[u8], options: &[&str]) -> Output {
    let folder = folder(test);
    let (work, list) = (folder.join("work.zip"), folder.join("class"));
    let files: Vec<_> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    fs::write(&work, zip(&files, "")).and_then(|()| fs::write(&list, class)).expect("they can be written");
    let (work, list) = (work.to_str().expect("a path"), list.to_str().expect("a path"));
    let class = if class.is_empty() { &[][..] } else { &["--class", list] };
    recraft(&[&["grade", "stop-a-cluster", work], class, options].concat())
}

/// The first cells of the lines that have got a point.
fn with_point(output: &Output) -> Vec<String> {
    let lines = out(output);
    let head = lines.lines().next().unwrap_or_default();
    let column = head.split(',').position(|head| head == "Stop a cluster").expect("a column for the points");
    lines
        .lines()
        .filter(|line| line.split(',').nth(column) == Some("1"))
        .filter_map(|line| Some(line.split(',').next()?.to_owned()))
        .collect()
}

#[test]
fn no_student_gets_the_point_if_number_name_sender_and_folder_disagree() {
    let mail = format!("From: jon@u.example\r\nContent-Type: text/plain\r\n\r\n{}", solved("Ada Quill", ""));
    for (file, text, why) in [
        ("a.txt", solved("Jon Zed", "48012"), "The number belongs to Ida Yew, but the name is “Jon Zed”."),
        ("a.txt", solved("Jonny", "48012"), "The number belongs to Ida Yew, but the name is “Jonny”."),
        (
            "a.txt",
            solved("Gus Guest", "48012"),
            "The number belongs to Ida Yew, but the name is “Gus Guest”.",
        ),
        (
            "Jon Zed_7_assignsubmission_file/a.txt",
            solved("Ada Quill", "48001"),
            "file of Jon Zed has the code of Ada Quill.",
        ),
        ("zedjon_48013_9_a.txt", solved("Ada Quill", ""), "file of Jon Zed has the code of Ada Quill."),
        ("a.eml", mail, "Jon Zed has sent the code of Ada Quill."),
        ("a.txt", solved("Ada and Jon", "48001, 48013"), "together: Ada Quill, Jon Zed."),
        ("a.txt", solved("Ada Quill & Jon Zed", "48001"), "together: Ada Quill, Jon Zed."),
    ] {
        let output = grade("class-unclear", &[(file, &text)], CLASS.as_bytes(), &["--gradebook"]);
        assert!(with_point(&output).is_empty() && !out(&output).contains(",0,"), "{why}: {}", out(&output));
        assert!(
            err(&output).contains("1 hand-in is unclear.") && err(&output).contains(why),
            "{why}: {}",
            err(&output)
        );
    }
    let table =
        out(&grade("class-unclear", &[("a.txt", &solved("Jon Zed", "48012"))], CLASS.as_bytes(), &[]));
    assert!(table.starts_with("1 hand-in is unclear.") && table.contains("\n? Jon Zed "), "{table}");
    assert_eq!(table.matches("a.txt may belong to this student.").count(), 2, "{table}");
    let both = [("a.txt", &*solved("Ida Yew", "48012")), ("b.txt", &*solved("Jon Zed", "48012"))];
    let table = out(&grade("class-unclear", &both, b"", &[]));
    assert!(table.contains("Jon Zed and Ida Yew have typed the same number, 48012."), "{table}");
}

#[test]
fn small_differences_are_no_doubt() {
    for (file, name, id, owner) in [
        ("a.txt", "Jonny", "48013", "Jon"),
        ("a.txt", "zed, jon", "4801", "Jon"),
        ("a.txt", "Jorg Muller", "", "Jörg"),
        ("Jo\u{308}rg Mu\u{308}ller_7_assignsubmission_file/a.txt", "JM", "", "Jörg"),
    ] {
        let output = grade("class-clear", &[(file, &solved(name, id))], CLASS.as_bytes(), &["--gradebook"]);
        assert_eq!(with_point(&output), [owner], "{name}: {}", err(&output));
    }
    // The number of the course is also that of a student.
    let codes = ["Ada Quill", "Ida Yew", "Jon Zed", "Jörg Müller"].map(|name| {
        (
            format!("course 48001/{}", name.len() + name.bytes().map(usize::from).sum::<usize>()),
            solved(name, ""),
        )
    });
    let files = codes.each_ref().map(|(file, code)| (&**file, &**code));
    assert_eq!(with_point(&grade("class-clear", &files, CLASS.as_bytes(), &["--gradebook"])).len(), 4);
}

#[test]
fn a_gradebook_names_the_students_who_get_no_mark() {
    let files = [("a.txt", &*solved("Ida Yew", "")), ("b.txt", &*solved("Kim Park", ""))];
    let output = grade("class-unlisted", &files, CLASS.as_bytes(), &["--gradebook"]);
    assert_eq!(with_point(&output), ["Ida"]);
    let said = err(&output);
    assert!(said.contains("1 student is not in the class list, and gets no mark: Kim Park."), "{said}");
    let output = grade("class-listed", &files[..1], CLASS.as_bytes(), &["--gradebook"]);
    assert!(!err(&output).contains("no mark"), "{}", err(&output));
}

#[test]
fn a_cut_off_code_is_in_the_line_of_its_student() {
    let files = [("Ida Yew.txt", &solved("Ida Yew", "")[..60])];
    let table = out(&grade("class-cut", &files, CLASS.as_bytes(), &[]));
    assert!(
        table.lines().count() == 5
            && table.lines().any(|row| row.starts_with("Ida Yew") && row.contains("incomplete")),
        "{table}"
    );
    assert!(
        out(&grade("class-cut", &files, CLASS.as_bytes(), &["--gradebook"]))
            .contains("ida@u.example,,\"The code is incomplete.")
    );
}

#[test]
fn points_fit_the_column_of_the_platform() {
    let filled = |folder: &str, class: &str| {
        let files = [(&*format!("{folder}/a.txt"), &*solved("Zoë Berg", ""))];
        out(&grade("class-platforms", &files, class.as_bytes(), &["--gradebook"]))
    };
    let moodle = "Identifier,Full name,Grade,Maximum Grade,Feedback comments\r\nParticipant 7,Zoë Berg,,100.00,-\r\n\
                  Participant 8,Zoë Berg,,100.00,\"- Good.\nSee me.\"\r\n";
    assert_eq!(
        filled("Zoë Berg_8_assignsubmission_file", moodle),
        moodle.replace(",,100.00,\"", ",100,100.00,\"")
    );
    let anonymous = "Identificador,Calificación,Calificación máxima\r\nParticipante7,,\"7,50\"\r\nParticipante8,,\"7,50\"\r\n";
    assert_eq!(
        filled("Participante_7_assignsubmission_file", anonymous),
        anonymous.replace("e7,,", "e7,\"7,50\",")
    );
    let canvas = "Student,ID,Section,Stop a cluster (retake) (82),Stop a cluster (81)\n,,,Manual Posting,\n\
                  Points Possible,,,5.00,20.00\n\"Berg, Zoë\",101,A,,\n=1+1,102,A,,3\n";
    assert_eq!(
        filled("a", canvas),
        "Student,ID,Section,Stop a cluster (81)\r\nPoints Possible,,,20.00\r\n\"Berg, Zoë\",101,A,20\r\n'=1+1,102,A,3\r\n"
    );
}

#[test]
fn a_class_list_can_be_a_workbook() {
    let row = |cells: &[&str]| {
        let cell = |text: &&str| match text.parse::<u32>() {
            Ok(number) => format!("<c><v>{number}</v></c>"),
            Err(_) => format!("<c t=\"inlineStr\"><is><t>{text}</t></is></c>"),
        };
        format!("<row>{}</row>", cells.iter().map(cell).collect::<String>())
    };
    let sheet = |rows: &[&[&str]]| {
        format!(
            "<worksheet><sheetData>{}</sheetData></worksheet>",
            rows.iter().map(|cells| row(cells)).collect::<String>()
        )
    };
    let relation = |id: &str, kind: &str, to: &str| {
        format!(
            "<Relationship Id=\"{id}\" Type=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}\" Target=\"{to}\"/>"
        )
    };
    let parts = [
        ("_rels/.rels", format!("<Relationships>{}</Relationships>", relation("w", "officeDocument", "xl/workbook.xml"))),
        ("xl/workbook.xml", r#"<workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets><sheet name="Notes" sheetId="1" r:id="a"/><sheet name="Class" sheetId="2" r:id="b"/></sheets></workbook>"#.into()),
        (
            "xl/_rels/workbook.xml.rels",
            format!("<Relationships>{}{}</Relationships>", relation("a", "worksheet", "worksheets/a.xml"), relation("b", "worksheet", "worksheets/b.xml")),
        ),
        ("xl/worksheets/a.xml", sheet(&[&["Read me first"]])),
        ("xl/worksheets/b.xml", sheet(&[&["Spring"], &["Name", "Number"], &["Ada Quill", "48001"], &["Ida Yew", "48012"]])),
    ];
    let workbook = zip(&parts.each_ref().map(|(name, text)| (*name, text.as_bytes())), "");
    let files = [("a.txt", &*solved("Ada", "48001"))];
    let output = grade("class-workbook", &files, &workbook, &["--gradebook"]);
    assert_eq!(
        out(&output),
        "Name,Number,Stop a cluster\r\nAda Quill,48001,1\r\nIda Yew,48012,\r\n",
        "{}",
        err(&output)
    );
    let damaged = grade("class-workbook", &files, &workbook[..200], &[]);
    assert!(
        damaged.status.code() == Some(2) && err(&damaged).contains("Save the list as CSV"),
        "{}",
        err(&damaged)
    );
}

#[test]
fn gradescope_always_gets_one_object() {
    let result = |files: &[(&str, &str)], option| -> Value {
        serde_json::from_str(&out(&grade("class-gradescope", files, b"", &[option]))).expect("it is JSON")
    };
    assert_eq!(result(&[("a.txt", "no code"), ("b.txt", "no code")], "--json")["score"], 0);
    let two = [("a.txt", &*solved("Ada", "")), ("b.txt", &*solved("Ben", ""))];
    assert_eq!(result(&two[..1], "--gradescope")["score"], 1);
    assert!(result(&two, "--gradescope")["output"].as_str().is_some_and(|why| why.contains("Ada, Ben")));
    assert!(result(&two, "--json").is_array());
}

#[test]
fn the_answers_of_a_class_are_counted() {
    let lesson = "recraft scenario 1\ntitle \"Quiz\"\nnodes 3\nask \"How many?\" choices \"one\" | \"two\" | \"three\" answer \"two\"\n\
                  ask \"Sure?\" choices \"yes\" | \"no\" answer \"yes\"\n";
    let student = |(name, choices): (&str, &[u32])| {
        code(
            name,
            vec![Work {
                of: "Quiz".into(),
                answers: choices.iter().copied().map(Answer::choice).collect(),
                ..Work::default()
            }],
        )
    };
    let file = folder("class-answers").join("codes.txt");
    fs::write(&file, [("A", &[1, 0][..]), ("B", &[1]), ("C", &[2, 1])].map(student).join("\n"))
        .expect("it can be written");
    let output =
        recraft(&["grade", &super::file("answers", lesson), file.to_str().expect("a path"), "--answers"]);
    let lines: Vec<String> =
        out(&output).lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    assert_eq!(
        lines.join(", "),
        "Quiz, 1. How many?, 0 one, 2 ✓ two, 1 three, 2. Sure?, 1 ✓ yes, 1 no, 1 No answer",
        "{}",
        err(&output)
    );
}

#[test]
fn names_in_the_encodings_of_excel_come_back_whole() {
    let files = [("a.txt", &*solved("Šimon O'Brien", ""))];
    let western = b"Name;Number\r\n\x8aimon O\x92Brien;1\r\n\x8eofia C\x9cur;2\r\n";
    let guessed = grade("class-encoding", &files, western, &["--gradebook"]);
    assert_eq!(with_point(&guessed), ["Šimon O’Brien"]);
    assert!(out(&guessed).contains("Žofia Cœur"), "{}", out(&guessed));
    let said = err(&guessed);
    assert!(said.contains("encoding of the class list is unclear") && said.contains("--encoding"), "{said}");
    let named = grade("class-encoding", &files, western, &["--gradebook", "--encoding", "windows-1252"]);
    assert_eq!(out(&named), "\u{feff}Name,Number,Stop a cluster\r\nŠimon O’Brien,1,1\r\nŽofia Cœur,2,\r\n");
    assert!(!err(&named).contains("unclear"), "{}", err(&named));
    for (label, why) in [("utf-8", "no text in UTF-8"), ("western", "Excel uses these: windows-1252")] {
        let refused = grade("class-encoding", &files, western, &["--encoding", label]);
        assert!(refused.status.code() == Some(2) && err(&refused).contains(why), "{}", err(&refused));
    }
    let canvas = "\u{feff}LastName,FirstName,ID,Section\nO’Brien,Šimon,1,A\n";
    assert!(
        out(&grade("class-encoding", &files, canvas.as_bytes(), &["--gradebook"])).starts_with("LastName")
    );
}

#[test]
fn cells_without_points_come_back_as_they_were() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    let class = "Name,Number,Note,Stop a cluster\r\n Ada  Quill ,007,\"a\u{b}b\u{85}\n\",\r\nIda Yew,008,\u{a0}, 1 \r\n";
    let output = grade("class-cells", &files, class.as_bytes(), &["--gradebook"]);
    assert_eq!(out(&output), class.replace("\",\r", "\",1\r"));
    let output = grade("class-cells", &files, b"Name,Number,Note\nAda Quill,007, =1+1\n", &["--gradebook"]);
    assert!(out(&output).contains(",' =1+1,") && err(&output).contains("1 cell gets an apostrophe"));
}

#[test]
fn extra_work_of_one_student_does_not_count_and_the_program_says_so() {
    let lesson =
        Work { of: "02-leader-election".into(), answers: vec![Answer::choice(0)], ..Work::default() };
    let more = code("Ida Yew", vec![work("stop-a-cluster", SOLVED), lesson]);
    let files = [("a.txt", &*solved("Ada Quill", "")), ("b.txt", &*more)];
    let output = grade("class-extra", &files, CLASS.as_bytes(), &["--gradebook"]);
    assert_eq!(with_point(&output), ["Ada", "Ida"]);
    let said = "Counted: “Stop a cluster” (1 point). Not counted: “02-leader-election” (1 student).";
    assert!(err(&output).contains(said) && err(&output).contains("To change this"), "{}", err(&output));
    let both = err(&grade("class-extra", &files, b"", &["leader-election"]));
    assert!(both.contains("counts for every student, but it is in only 1 of 2 hand-ins."), "{both}");
    let file = folder("class-extra").join("b.txt");
    fs::write(&file, more).expect("it can be written");
    let unnamed = recraft(&["grade", file.to_str().expect("a path")]);
    assert!(out(&unnamed).is_empty() && err(&unnamed).contains("“02-leader-election” (1 student)"));
}

#[test]
fn work_that_no_student_has_handed_in_gets_a_warning() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    let said = err(&grade("class-no-work", &files, b"", &["leader-election"]));
    assert_eq!(said.matches("counts for every student, but no hand-in contains it.").count(), 1, "{said}");
}

#[test]
fn homework_without_points_fills_no_gradebook_with_zeros() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    let output = grade("class-zero", &files, CLASS.as_bytes(), &["--gradebook", "--task-points", "0"]);
    assert!(out(&output).is_empty() && err(&output).contains("every student would get 0"));
    let output = grade("class-zero", &files, CLASS.as_bytes(), &["--gradebook", "--answer-points", "0"]);
    assert_eq!(with_point(&output), ["Ada"]);
}

#[test]
fn a_scale_gets_its_words_from_the_thresholds_of_the_teacher() {
    let failed = code("Ida Yew", vec![work("stop-a-cluster", "crash n1")]);
    let files = [("a.txt", &*solved("Ada Quill", "")), ("b.txt", &*failed)];
    let worksheet = |head: &str, words: &str, grades: [&str; 3]| {
        let mut text = format!("Identifier,Full name,Grade,{head}\r\n");
        for (number, (name, grade)) in ["Ada Quill", "Ida Yew", "Jon Zed"].iter().zip(grades).enumerate() {
            text += &format!("Participant {number},{name},{grade},{words}\r\n");
        }
        text
    };
    let filled = |class: String, options: &[&str]| {
        grade("class-scale", &files, class.as_bytes(), &[&["--gradebook"], options].concat())
    };
    let three = "\"Fail\n Pass\n Merit\"";
    for head in ["Scale", "Asteikko"] {
        for (option, grades) in [("50,100", ["Merit", "Fail", "Pass"]), ("0,80", ["Merit", "Pass", "Pass"])] {
            let output = filled(worksheet(head, three, ["", "", "Pass"]), &["--scale", option]);
            assert_eq!(out(&output), worksheet(head, three, grades), "{}", err(&output));
        }
    }
    let one_word = filled(worksheet("Scale", "Done", [""; 3]), &["--scale", "100"]);
    assert_eq!(out(&one_word), worksheet("Scale", "Done", ["Done", "", ""]));
    for options in [&[][..], &["--scale", "50"], &["--scale", "80,50"], &["--scale", "50,101"]] {
        let refused = filled(worksheet("Scale", three, [""; 3]), options);
        assert!(refused.status.code() == Some(2) && out(&refused).is_empty(), "{options:?}");
        assert!(
            err(&refused).contains("scale: Fail, Pass, Merit.") && err(&refused).contains("`--scale 50,75`")
        );
        assert!(err(&refused).contains("whole numbers from 0 to 100"));
    }
    assert!(
        err(&filled(worksheet("Maximum Grade", "10", [""; 3]), &["--scale", "50"])).contains("has no scale")
    );
    for (head, cell, is_refused) in [
        ("Quiz (Letter)", "B+", true),
        ("测验 (百分比)", "75.00 %", true),
        ("Quiz (Real)", "Pass", true),
        ("Quiz (Real)", "2.00", false),
    ] {
        let output = filled(format!("First name,Last name,{head}\nAda,Quill,{cell}\n"), &["--column", head]);
        assert_eq!(err(&output).contains("instead of points"), is_refused, "{head}: {}", err(&output));
    }
}

#[test]
fn last_names_are_enough_to_doubt_a_code_in_the_folder_of_a_friend() {
    let class = b"Last name,Number\nRossi,48001\nVega,48002\nVega,48003\nMia,48004\n";
    let graded = |file: &str, name, id| {
        grade("class-last-names", &[(file, &solved(name, id))], class, &["--gradebook"])
    };
    for (file, name, id) in [
        ("Lou Vega_7_assignsubmission_file/a.txt", "Mia Rossi", "48001"),
        ("Lou Vega_7_assignsubmission_file/a.txt", "Mia Rossi", ""),
        ("Lou Vega_7_assignsubmission_file/a.txt", "Ana Vega", "48003"),
        ("Gus Guest_7_assignsubmission_file/a.txt", "Mia Rossi", "48001"),
        ("Lou Vega/a.txt", "Mia Rossi", "48001"),
        ("lou-vega.txt", "Mia Rossi", "48001"),
    ] {
        let output = graded(file, name, id);
        let said = err(&output);
        assert!(
            with_point(&output).is_empty() && said.contains(&format!("has the code of {name}.")),
            "{file}: {said}"
        );
    }
    for file in [
        "Mia Rossi_7_assignsubmission_file/a.txt",
        "Mia Anna Rossi_7_assignsubmission_file/a.txt",
        "Mia Rossi/a.txt",
        "week 3/a.txt",
    ] {
        assert_eq!(with_point(&graded(file, "Mia Rossi", "48001")), ["Rossi"], "{file}");
    }
}

/// A hand-in of Ada with these choices in the lesson about elections. `None` is a question without an answer.
fn with_answers(choices: &[Option<u32>]) -> String {
    let answers = choices.iter().map(|choice| choice.map_or(Answer::Nothing, Answer::choice)).collect();
    code("Ada Quill", vec![Work { of: "02-leader-election".into(), answers, ..Work::default() }])
}

/// What `recraft grade` writes for that lesson, with each option that chooses a format.
fn in_each_format(test: &str, codes: &[&str], class: &str) -> [String; 7] {
    let folder = folder(test);
    let list = folder.join("class.csv");
    let work = folder.join("work");
    fs::create_dir(&work).and_then(|()| fs::write(&list, class)).expect("they can be written");
    for (number, code) in codes.iter().enumerate() {
        fs::write(work.join(format!("{number}.txt")), code).expect("it can be written");
    }
    let [list, work] = [&list, &work].map(|path| path.to_str().expect("a path"));
    [&[][..], &["--csv"], &["--excel"], &["--json"], &["--gradescope"], &["--gradebook"], &["--answers"]].map(
        |format| {
            let options = ["grade", "leader-election", work, "--class", list, "--answer-points", "0.5"];
            let output = recraft(&[&options, format].concat());
            // The tally has no row for a student, so its doubts stand beside it.
            if format == ["--answers"] { err(&output) } else { out(&output) }
        },
    )
}

/// The right choice in the first two questions of that lesson.
fn right_choices() -> [u32; 2] {
    let lesson =
        Entry::all().into_iter().find(|entry| entry.name() == "02-leader-election").expect("it exists");
    let script = &lesson.lesson().script;
    let mut right =
        (0..script.beats.len()).filter_map(|beat| (0..4).find(|&choice| script.is_right(beat, choice)));
    [(); 2].map(|()| right.next().expect("a question") as u32)
}

#[test]
fn two_answers_to_one_question_are_unclear_in_every_format() {
    let [right, _] = right_choices();
    let codes = [with_answers(&[Some(u32::from(right == 0))]), with_answers(&[Some(right)])];
    let outputs = in_each_format("class-conflict", &[&codes[0], &codes[1]], "Name,Number\nAda Quill,48001\n");
    for output in &outputs {
        assert!(output.contains("0.txt (0 right answers), 1.txt (1 right answer)."), "{output}");
    }
    let [table, csv, _, json, gradescope, gradebook, _] = outputs;
    assert!(table.contains("? Ada Quill  ? / 2") && csv.contains(r#""? Ada Quill","","2","#), "{table}{csv}");
    assert!(json.contains(r#""score": 0,"#) && gradescope.contains(r#""score": 0,"#), "{json}");
    assert!(gradebook.contains("Ada Quill,48001,,\"Unclear: "), "{gradebook}");
}

#[test]
fn a_later_hand_in_can_add_answers_and_each_can_be_worth_half_a_point() {
    let [first, second] = right_choices().map(Some);
    let codes = [with_answers(&[first, None]), with_answers(&[first, second]), with_answers(&[None, second])];
    let [only_first, both, only_second] = codes.each_ref().map(String::as_str);
    for (codes, points, grade) in [
        (vec![only_first], "0.5", "0.50"),
        (vec![only_first, both], "1", "1"),
        (vec![both, only_first], "1", "1"),
        (vec![only_first, only_second], "1", "1"),
    ] {
        let [table, csv, excel, json, _, gradebook, _] =
            in_each_format("class-added", &codes, "Name,Number\nAda Quill,48001\n");
        assert!(table.contains(&format!("Ada Quill  {points} / 2")), "{table}");
        assert!(csv.contains(&format!(r#""{points}","2","#)), "{csv}");
        assert!(excel.contains(&format!(r#""{}";"2";"#, points.replace('.', ","))), "{excel}");
        assert!(json.contains(&format!(r#""score": {points},"#)), "{json}");
        assert!(gradebook.ends_with(&format!("Ada Quill,48001,{grade}\r\n")), "{gradebook}");
    }
}

#[test]
fn a_hand_in_for_something_else_is_explained_in_every_format() {
    let other = code("Ada Quill", vec![work("stop-a-cluster", SOLVED)]);
    for output in in_each_format("class-other", &[&other], "Name,Number\nAda Quill,48001\n") {
        assert!(output.contains("Not counted: “Stop a cluster”."), "{output}");
    }
}

#[test]
fn another_task_with_the_same_start_counts_only_with_a_remark() {
    let last_week = Work { of: "Week 1".into(), ..work("stop-a-cluster", SOLVED) };
    let table = |hand_in: HandIn| {
        let code = HandIn { name: "Ada".into(), ..hand_in }.write().expect("it is short");
        out(&grade("class-weeks", &[("a.txt", &code)], b"", &[]))
    };
    let renamed = table(HandIn { works: vec![last_week.clone()], ..HandIn::default() });
    assert!(
        renamed.contains("1 / 1") && renamed.contains("“Week 1” counts as “Stop a cluster”"),
        "{renamed}"
    );
    let works = vec![work("stop-a-cluster", "crash n1"), last_week.clone()];
    let extra = table(HandIn { works, extra: 1, ..HandIn::default() });
    assert!(extra.contains("0 / 1") && extra.contains("Not counted: “Week 1”"), "{extra}");
    let fingerprints = vec![("Week 1".into(), 7)];
    let with_questions = table(HandIn { works: vec![last_week], fingerprints, ..HandIn::default() });
    assert!(!with_questions.contains("1 / 1") && with_questions.contains("Not counted"), "{with_questions}");
}

#[test]
fn tasks_without_titles_that_begin_alike_each_find_their_solution() {
    let start = "recraft scenario 1\nnodes 5\nuntil everything is settled\n";
    let mut tasks = Vec::new();
    let mut codes = String::new();
    for node in ["n1", "n2"] {
        let task = format!("{start}task \"Crash {node}.\"\nallow crash\ngoal \"Down\" when {node} is down\n");
        tasks.push(super::file(&format!("alike-{node}"), &task));
        let report = play(&parse(&format!("{start}crash {node}\nafter 1s\n")).expect("a scenario"));
        let at = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
        let played = Some(SubmittedRun { run: report.run, at });
        codes += &code("Ada", vec![Work { of: "A scenario".into(), played, ..Work::default() }]);
    }
    let file = folder("class-alike").join("codes.txt");
    fs::write(&file, codes).expect("it can be written");
    let table = out(&recraft(&["grade", &tasks[0], &tasks[1], file.to_str().expect("a path")]));
    assert!(table.contains("2 / 2"), "{table}");
}

#[test]
fn one_number_with_two_names_is_a_doubt_about_both() {
    let marias = ["Maria Garcia", "Maria Lopez"];
    for (names, class) in
        [(marias, ""), (marias, "Name\nMaria Garcia\nMaria Lopez\n"), (["王伟", "王伟明"], "")]
    {
        let files = [("a.txt", &*solved(names[0], "11")), ("b.txt", &*solved(names[1], "11"))];
        let csv = out(&grade("class-one-number", &files, class.as_bytes(), &["--csv"]));
        assert_eq!(csv.matches("have typed the same number, 11.").count(), 2, "{csv}");
    }
}

#[test]
fn work_that_is_named_twice_counts_once() {
    let files = [("a.txt", &*solved("Ada", ""))];
    let twice = ["stop-a-cluster", "chapters-1", "chapters-1", "chapter-1"];
    let table = out(&grade("class-twice", &files, b"", &twice));
    assert!(table.contains("1 / 8"), "{table}");
    let text = "recraft scenario 1\ntitle \"Stop a cluster\"\nnodes 3\nask \"?\" choices \"a\" | \"b\" answer \"a\"\n";
    let refused = grade("class-twice", &files, b"", &[&super::file("same-title", text)]);
    assert!(err(&refused).contains("two different texts have the title"), "{}", err(&refused));
}

#[test]
fn a_worksheet_in_any_language_gets_its_grades() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    for worksheet in [
        "\u{feff}识别码,全名,电子邮件地址,状态,成绩,最高成绩,允许更改成绩,最后修改（教师）,评语反馈\r\n\
         参与者101,Ada Quill,ada@u.example,已经提交等待评分,GRADE,100.00,是,-,\r\n\
         参与者102,Ben Ortiz,ben@u.example,已经提交等待评分,,100.00,是,-,\r\n",
        "Идентификатор,Полное имя,Статус,Оценка,Максимальная оценка,Оценка может быть изменена\r\n\
         Участник 7,Ada Quill,Ответы для оценки,GRADE,\"100,00\",Да\r\n",
    ] {
        let output =
            grade("class-languages", &files, worksheet.replace("GRADE", "").as_bytes(), &["--gradebook"]);
        assert_eq!(out(&output), worksheet.replace("GRADE", "100"), "{}", err(&output));
    }
}

#[test]
fn a_maximum_in_a_heading_scales_the_points() {
    let files = [("a.txt", &*solved("Ada Quill", "48001"))];
    let filled = |class: &str, options: &[&str]| {
        grade("class-headings", &files, class.as_bytes(), &[&["--gradebook"], options].concat())
    };
    let brightspace = |head: &str, cell: &str| {
        format!(
            "OrgDefinedId,Last Name,First Name,{head},End-of-Line Indicator\r\n#48001,Quill,Ada,{cell},#\r\n"
        )
    };
    let quiz = "Raft quiz Points Grade <Numeric MaxPoints:20 Weight:5>";
    for column in [quiz, "Raft quiz"] {
        assert_eq!(out(&filled(&brightspace(quiz, ""), &["--column", column])), brightspace(quiz, "20"));
    }
    let new = filled(&brightspace(quiz, ""), &[]);
    assert_eq!(out(&new), brightspace(&format!("{quiz},Stop a cluster Points Grade"), ",1"));
    assert!(err(&new).contains("They are not scaled"), "{}", err(&new));
    let blackboard =
        "Last Name,First Name,Student ID,Stop a cluster [Total Pts: 20 Score] |114592\r\nQuill,Ada,48001,";
    let output = filled(&format!("{blackboard}Needs Grading"), &[]);
    assert_eq!(out(&output), format!("{blackboard}20\r\n"));
    assert!(!err(&output).contains("not scaled"), "{}", err(&output));
    let canvas = "Student,ID,Section,Stop a cluster (8)\r\nMögliche Punkte,,,20\r\n\"Quill, Ada\",48001,A,";
    assert_eq!(out(&filled(canvas, &[])), format!("{canvas}20\r\n"));
    let twice = "Student,ID,Section,Stop a cluster (8),Stop a cluster (9)\n\"Quill, Ada\",48001,A,,\n";
    assert!(err(&filled(twice, &[])).contains("Several columns have the title"));
    assert!(out(&filled(twice, &["--column", "Stop a cluster (9)"])).ends_with("48001,A,1\r\n"));
    let unknown = filled("Name,Grade,Year\nAda Quill,,2026\n", &["--column", "Grade"]);
    assert!(out(&unknown).ends_with("Ada Quill,1,2026\r\n") && err(&unknown).contains("They are not scaled"));
}

#[test]
fn a_gradebook_has_the_doubts_until_they_are_gone() {
    let files = [("a.txt", &*solved("Ada Quill", "")), ("b.txt", &*solved("Kim Park", ""))];
    let canvas = "Student,ID,Section,Stop a cluster (8)\r\nPoints Possible,,,1\r\n\"Quill, Ada\",1,A,";
    let first = out(&grade("class-doubts", &files, canvas.as_bytes(), &["--gradebook"]));
    let head = first.lines().next().expect("a head");
    assert!(head.contains("Final Grade") && head.contains("Kim Park: Not in the class list."), "{head}");
    assert!(first.ends_with(",A,1,1 other student has the same run.\r\n"), "{first}");
    for old in ["0.5", "EX"] {
        let class = format!("{canvas}{old}");
        let filled = out(&grade("class-doubts", &files[..1], class.as_bytes(), &["--gradebook"]));
        assert!(filled.contains(&format!(",A,1,This replaces {old} in the column")), "{filled}");
    }
    let again = grade("class-doubts", &files[..1], first.as_bytes(), &["--gradebook"]);
    assert_eq!(out(&again), format!("{canvas}1\r\n"));
}

#[test]
fn the_names_in_the_hand_ins_decide_between_encodings() {
    for (bytes, names) in [
        (&b"Ana Pe\xf1a"[..], &["Ana Peña", "Ana Peńa"][..]),
        (b"Eva Kova\xe8", &["Eva Kovač", "Eva Kovaè"]),
        (b"\xcd\xf5\xce\xb0", &["王伟"]),
    ] {
        let class = [b"Name,Number\r\n", bytes, b",48001\r\n"].concat();
        for &name in names {
            let folder = format!("{name}_7_assignsubmission_file/a.txt");
            for (file, typed) in [("a.txt", name), (&*folder, "")] {
                let output =
                    grade("class-evidence", &[(file, &solved(typed, "48001"))], &class, &["--gradebook"]);
                assert_eq!(with_point(&output), [name], "{}", err(&output));
                assert!(err(&output).contains("encoding of the class list is unclear"), "{}", err(&output));
            }
        }
    }
}

#[test]
fn a_head_in_another_language_comes_back() {
    let files = [("a.txt", &*solved("Ada Quill", "48001"))];
    for head in ["姓名,学号,成绩", "Jméno,Číslo,Body"] {
        let class = format!("Raft:\r\n{head}\r\nAda Quill,48001,\r\nIda Yew,48002,\r\nJon Zed,48003,\r\n");
        let column = head.rsplit(',').next().expect("a column");
        let output = grade("class-head", &files, class.as_bytes(), &["--gradebook", "--column", column]);
        assert_eq!(out(&output), class.replace("Raft:\r\n", "").replace("48001,", "48001,1"));
    }
}

#[test]
fn a_list_of_words_on_one_line_is_not_taken_for_one_grade() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    let worksheet = |grade: &str, words: &str| {
        format!("Identifier,Full name,Grade,Scale\r\nParticipant 1,Ada Quill,{grade},{words}\r\n")
    };
    let filled = |words: &str, options: &[&str]| {
        let options = [&["--gradebook"], options].concat();
        grade("class-one-line", &files, worksheet("", words).as_bytes(), &options)
    };
    for (words, option, best) in [
        ("Fail    Pass    Merit", "50,80", "Merit"),
        ("Not yet   Well done", "50", "Well done"),
        ("\"Not yet\nWell   done\"", "50", "Well   done"),
        ("Well done", "50", "Well done"),
    ] {
        let output = filled(words, &["--scale", option]);
        assert_eq!(out(&output), worksheet(best, words), "{}", err(&output));
    }
    assert!(err(&filled("Fail Pass", &["--scale", "50"])).contains("put each on its own line"));
    for (words, options) in
        [("Fail Pass Merit", &[][..]), ("Fail/Pass", &[]), ("FailPassMerit", &["--scale", "50,80"])]
    {
        let said = err(&filled(words, options));
        assert!(said.contains("put each on its own line") && !said.contains("--scale 50"), "{said}");
    }
}

#[test]
fn a_scale_can_have_signs_as_words_and_a_worksheet_in_any_language() {
    let files = [("a.txt", &*solved("Ada Quill", ""))];
    let worksheet = |grade: &str| {
        format!(
            "Identyfikator,Pełna nazwa,Status,Ocena,Skala\r\n\
             Uczestnik 1,Ada Quill,Oddane,{grade},\"-\n=\"\r\n\
             Uczestnik 2,Ida Yew,Brak,,\"-\n=\"\r\n"
        )
    };
    let options = ["--gradebook", "--column", "Ocena", "--scale", "50"];
    let output = grade("class-signs", &files, worksheet("").as_bytes(), &options);
    assert_eq!(out(&output), worksheet("="), "{}", err(&output));
}
