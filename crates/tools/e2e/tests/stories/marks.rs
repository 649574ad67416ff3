//! Marks on the page: a teacher gets the same table as from `recraft grade`.

use std::fs;
use std::io::{Cursor, Write};
use std::path::PathBuf;

use recraft_e2e::{OrFail, Outcome, Page, in_each_browser};
use recraft_history::Moment;
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play};
use recraft_share::hand_in::{Answer, HandIn, SubmittedRun, Work};
use zip::write::SimpleFileOptions;

use crate::scorm::recraft;

const TASK: &str = "stop-a-cluster";
const CLASS: &str = "Identifier;Full name;Email address;Grade;Maximum Grade\r\nParticipant 1;Ada L;ada@lab.example;;1.00\r\n\
                     Participant 2;\"Müller; Ben\";ben@lab.example;;1.00\r\nParticipant 3;Cy;cy@lab.example;;1.00\r\n\
                     Participant 4;Di;di@lab.example;;1.00\r\nParticipant 5;Missing;m@lab.example;;1.00\r\n";
/// A mail from Ben. Its attachment has the code in place of `CODE`.
const MAIL: &str = "From: Ben <ben@lab.example>\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed;\r\n boundary=\"b=1\"\r\n\r\n\
                    --b=1\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\nGr=C3=BC=C3=9Fe\r\n\
                    --b=1\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n\r\nCODE\r\n--b=1--\r\n";

/// The code of a student who crashes these nodes.
fn code(name: &str, crashed: &str) -> String {
    let task = Entry::all().into_iter().find(|entry| entry.name() == TASK).expect("the task").text();
    let (start, _) = task.split_once("\ntask ").expect("a task");
    let report = play(&parse(&format!("{start}\ncrash {crashed}\nafter 2s\n")).expect("a scenario"));
    let at = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    let work =
        Work { of: TASK.into(), played: Some(SubmittedRun { run: report.run, at }), ..Work::default() };
    HandIn { name: name.into(), works: vec![work], ..HandIn::default() }.write().expect("it is short")
}

fn zip(files: &[(&str, &[u8])], options: SimpleFileOptions) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, options).expect("it can be started");
        zip.write_all(bytes).expect("it can be written");
    }
    zip.finish().expect("it can be finished").into_inner()
}

/// What a learning platform exports.
fn export(page: &Page) -> Outcome<Vec<u8>> {
    let usual = SimpleFileOptions::default();
    let document = |code: String| {
        let text = format!("<?xml?><t>{}</t><t>{}</t>", &code[..40], &code[40..]);
        zip(
            &[
                ("[Content_Types].xml", b"<?xml?>"),
                ("word/document.xml", text.as_bytes()),
                ("word/a.png", b""),
            ],
            usual,
        )
    };
    let attached = page.script::<String>(&format!(
        "return btoa(String.fromCharCode(...{:?}));",
        document(code("Benny", "n1 n2"))
    ))?;
    let wide: Vec<u8> =
        format!("\u{feff}{}", code("Cy", "n1 n2 n3")).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let inner = zip(
        &[("di.txt", code("Di", "n3 n4 n5").as_bytes())],
        usual.compression_method(zip::CompressionMethod::Stored),
    );
    let files: [(&str, &[u8]); 8] = [
        ("Ada L_1/work.docx", &document(code("Ada L", "n1 n2 n3"))),
        ("Ada L_1/photo.jpg", b"a photo"),
        ("ben.eml", &MAIL.replace("CODE", &attached).into_bytes()),
        ("cy.txt", &wide),
        ("di.zip", &inner),
        ("essay.txt", b"I could not do it."),
        ("cut.txt", &code("Cut", "n1").into_bytes()[..50]),
        ("__MACOSX/._cy.txt", b""),
    ];
    Ok(zip(&files, usual.large_file(true)))
}

/// Presses a button, and returns the text of the file that it saves.
fn saved(page: &Page, button: &str) -> Outcome<String> {
    page.script::<()>(
        "const address = URL.createObjectURL; URL.createObjectURL = (blob) => address(window.saved = blob);
         HTMLAnchorElement.prototype.click = () => {}; return null;",
    )?;
    page.find(button)?.click()?;
    page.script("return window.saved.text();")
}

#[test]
fn the_page_gives_the_same_marks_as_the_command_line() {
    in_each_browser(|page| {
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("marks-{}", page.browser()));
        let (work, class) = (folder.join("work.zip"), folder.join("class.csv"));
        page.open(&format!("lesson={TASK}"))?;
        fs::create_dir_all(&folder).or_fail("there is no folder")?;
        fs::write(&work, export(page)?)
            .and_then(|()| fs::write(&class, CLASS))
            .or_fail("a file cannot be written")?;
        page.find("#task")?;
        page.open_share()?;
        page.find("#share-marks")?.click()?;
        page.find("#marks-files")?.choose_file(&work)?;
        page.wait_for_text("6 students: “Stop a cluster” solved by 3")?;
        page.find("#marks-class")?.choose_file(&class)?;
        page.wait_for_text("7 students: “Stop a cluster” solved by 3")?;
        page.expect_accessible("the table of marks")?;
        for (button, option) in
            [("#marks-csv", "--csv"), ("#marks-excel", "--excel"), ("#marks-gradebook", "--gradebook")]
        {
            let graded = recraft()?.args(["grade", TASK, option, "--class"]).args([&class, &work]).output();
            let wanted =
                String::from_utf8(graded.or_fail("recraft did not start")?.stdout).or_fail("no text")?;
            assert_eq!(saved(page, button)?, wanted.trim_start_matches('\u{feff}'), "{option}");
        }
        let gradebook = saved(page, "#marks-gradebook")?;
        assert!(
            gradebook.contains("ada@lab.example,1,1.00,")
                && gradebook.contains("2,Müller; Ben,ben@lab.example,0,1.00,"),
            "{gradebook}"
        );
        Ok(())
    });
}

#[test]
fn a_teacher_gives_out_work_and_decides_unclear_hand_ins() {
    in_each_browser(|page| {
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("teacher-{}", page.browser()));
        let (work, class) = (folder.join("work.zip"), folder.join("class.csv"));
        let answers =
            Work { of: "02-leader-election".into(), answers: vec![Answer::choice(0); 9], ..Work::default() };
        let lesson = HandIn { name: "Di".into(), works: vec![answers], ..HandIn::default() }
            .write()
            .expect("it is short");
        let copied = code("Ada L", "n1 n2 n3");
        let files = [("Cy_3_assignsubmission_file/a.txt", copied.as_bytes()), ("b.txt", lesson.as_bytes())];
        fs::create_dir_all(&folder)
            .and_then(|()| fs::write(&work, zip(&files, SimpleFileOptions::default())))
            .and_then(|()| fs::write(&class, CLASS))
            .or_fail("a file cannot be written")?;
        page.open("seed=1")?;
        page.open_tool("Teach")?;
        page.find("#teachers-work")?.choose("A quiz")?;
        page.find("#teachers-kinds")?.click()?;
        page.find("#teachers-kind-0")?.click()?;
        page.wait_for_text("Kinds of questions: 17 of 18")?;
        page.wait_until("the link to the changed quiz", || {
            Ok(page.find("#teachers-link")?.value()?.ends_with("?practice=10:2-18&ask=number"))
        })?;
        page.expect_accessible("the place for teachers")?;
        page.find("#teachers-marks")?.click()?;
        page.find("#marks-class")?.choose_file(&class)?;
        page.wait_for_text("class.csv")?;
        page.find("#marks-files")?.choose_file(&work)?;
        page.wait_for_text("What did you ask your class to hand in?")?;
        assert!(page.script::<bool>("return !document.querySelector('#marks-table, #marks-gradebook');")?);
        page.expect_accessible("the question what counts")?;
        page.find("#marks-counts-0")?.click()?;
        page.wait_for_text("Not counted: “Stop a cluster” (1 student).")?;
        page.find("#marks-counts-1")?.click()?;
        page.wait_for_text("counts for every student, but it is in only 1 of 2 hand-ins.")?;
        page.wait_for_text("1 hand-in is unclear.")?;
        page.wait_for_text("The folder or file of Cy has the code of Ada L.")?;
        page.find("#marks-answers")?.click()?;
        page.expect_accessible("an unclear hand-in")?;
        assert!(saved(page, "#marks-gradebook")?.contains("ada@lab.example,,1.00,Unclear: "));
        page.find("#marks-cases button:nth-of-type(2)")?.click()?;
        page.wait_for_text("“Stop a cluster” solved by 1")?;
        let gradebook = saved(page, "#marks-gradebook")?;
        assert!(
            gradebook.contains("ada@lab.example,0.20,1.00,") && gradebook.contains("cy@lab.example,,1.00,"),
            "{gradebook}"
        );
        Ok(())
    });
}

#[test]
fn a_teacher_chooses_the_encoding_and_the_pass_mark_of_a_worksheet() {
    in_each_browser(|page| {
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("scale-{}", page.browser()));
        let work = folder.join("work.txt");
        let class = folder.join("class.csv");
        // `Zoë`, as Excel saves it on a Mac.
        let worksheet = b"Identifier,Full name,Grade,Scale\r\nParticipant 1,Zo\x91 Berg,,\"Fail\nPass\"\r\n";
        fs::create_dir_all(&folder)
            .and_then(|()| fs::write(&work, code("Zoë Berg", "n1 n2 n3")))
            .and_then(|()| fs::write(&class, worksheet))
            .or_fail("a file cannot be written")?;
        page.open("seed=1")?;
        page.open_tool("Teach")?;
        page.find("#teachers-work")?.choose("A quiz")?;
        page.wait_for_text("Kinds of questions: 18 of 18")?;
        page.find("#teachers-marks")?.click()?;
        page.find("#marks-files")?.choose_file(&work)?;
        page.wait_for_text("Counted: “Stop a cluster” (1 point).")?;
        page.find("#marks-class")?.choose_file(&class)?;
        page.wait_for_text("The encoding of the class list is unclear.")?;
        page.wait_for_text("This assignment has a scale: Fail, Pass.")?;
        assert!(page.script::<bool>("return document.querySelector('#marks-gradebook').disabled;")?);
        page.expect_accessible("an unclear encoding and a scale")?;
        let likely: String =
            page.script("return document.querySelector('#marks-encoding').selectedOptions[0].text;")?;
        assert_eq!(likely, "Zoë Berg (macintosh)", "the hand-in has this name");
        page.script::<()>(
            "const [list, field] = document.querySelectorAll('#marks-encoding, #marks-threshold-0');
             list.value = [...list.options].find((option) => option.text.startsWith('Zoë Berg')).value;
             field.value = 50;
             for (const changed of [list, field]) changed.dispatchEvent(new Event('change', { bubbles: true }));
             return null;",
        )?;
        page.wait_for_text("0 × Fail, 1 × Pass")?;
        assert!(saved(page, "#marks-gradebook")?.contains("Participant 1,Zoë Berg,Pass,"));
        Ok(())
    });
}

#[test]
fn a_teacher_saves_an_exam() {
    in_each_browser(|page| {
        page.open("seed=1")?;
        page.open_tool("Teach")?;
        page.find("#teachers-work")?.choose("A quiz")?;
        page.wait_for_text("Kinds of questions: 18 of 18")?;
        page.script::<()>(
            "const address = URL.createObjectURL; URL.createObjectURL = (blob) => address(window.saved = blob);
             HTMLAnchorElement.prototype.click = () => {};
             for (const field of document.querySelectorAll('#teachers-questions, #teachers-variants')) {
               field.value = 2;
               field.dispatchEvent(new Event('change', { bubbles: true }));
             }
             return null;",
        )?;
        page.find("#teachers-kinds")?.click()?;
        page.find("#teachers-only-raft")?.click()?;
        page.wait_for_text("Kinds of questions: 13 of 18")?;
        page.find("#open-exam")?.click()?;
        page.find("#teachers-exam")?.click()?;
        page.wait_for_text("Open the file, read each question")?;
        let exam: String = page.script("return window.saved.text();")?;
        assert!(exam.contains("<h1>Raft: variant A</h1>") && exam.contains("Student number"));
        assert_eq!(
            (exam.matches("<img src=\"data:image/svg").count(), exam.matches("class=\"key\"").count()),
            (4, 2)
        );
        Ok(())
    });
}
