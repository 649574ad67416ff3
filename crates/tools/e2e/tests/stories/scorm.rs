//! The SCORM module reports to a learning platform what a student has finished.

use std::fs;
use std::path::Path;
use std::process::Command;

use recraft_e2e::{Failure, OrFail, Outcome, Page, Site, in_each_browser, tested_page};
use serde_json::json;
use xtask::process::{cargo_natively, run_aside};
use xtask::{project, setup};

use crate::practice::answer;

/// A learning platform with the module in a frame. The query of its address is the student. It gives back only the data
/// after the `#` of its address.
const PLATFORM: &str =
    "<!doctype html><meta charset=\"utf-8\"><title>Platform</title><link rel=\"icon\" href=\"data:,\">
<script src=\"scorm.js\"></script><script>window.API = new Scorm12API({ autocommit: false });
API.cmi.core.student_id = location.search.slice(1); API.cmi.core.student_name = location.search.slice(1);
API.cmi.suspend_data = location.hash.slice(1);</script>
<iframe src=\"module/index.html\" title=\"module\" style=\"width:100%;height:90vh\"></iframe>";

/// The command line of the lab.
pub(crate) fn recraft() -> Outcome<Command> {
    // The native tests have compiled the same packages.
    run_aside(cargo_natively("build").args(["--bin", "recraft"]))?;
    Ok(Command::new(project::build_folder().join("debug/recraft")))
}

/// Packs these lessons, and unpacks them under a platform, as a teacher and the platform do.
fn platform(folder: &Path, lessons: &[&str]) -> Outcome {
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(folder).or_fail("the folder for the platform cannot be made")?;
    let package = folder.join("module.zip");
    let mut recraft = recraft()?;
    recraft.arg("scorm").args(lessons);
    recraft.arg("--page").arg(tested_page()).arg("--output").arg(&package).current_dir(project::root());
    let made = recraft.output().or_fail("recraft did not start")?;
    if !made.status.success() {
        return Err(Failure::new(String::from_utf8_lossy(&made.stderr)));
    }
    let bytes = fs::File::open(&package).or_fail("there is no module")?;
    let mut module = zip::ZipArchive::new(bytes).or_fail("the module is no zip")?;
    module.extract(folder.join("module")).or_fail("the module cannot be unpacked")?;
    fs::copy(setup::scorm_script(), folder.join("scorm.js")).or_fail("scorm-again was not found")?;
    fs::write(folder.join("index.html"), PLATFORM).or_fail("the platform cannot be written")
}

fn value(page: &Page, name: &str) -> Outcome<String> {
    page.script(&format!("return String(API.LMSGetValue('{name}'));"))
}

/// What the platform has stored for each lesson, without their ids.
fn stored_marks(page: &Page) -> Outcome<String> {
    let data = value(page, "cmi.suspend_data")?;
    let parts = data.trim_start_matches('#').split(',').map(|part| part.get(3..).unwrap_or_default());
    Ok(parts.collect::<Vec<_>>().join(","))
}

#[test]
fn a_learning_platform_gets_the_score_and_the_completion() {
    in_each_browser(|page| {
        let folder = project::root().join(format!("target/e2e/scorm-{}", page.browser()));
        platform(&folder, &["01-what-consensus-is-for", "02-leader-election"])?;
        let site = Site::new(&folder).start(0)?;
        page.go_to(&site.url())?;
        let course = page.find("iframe")?;
        page.within(&course, |page| {
            let lab = page.find("iframe")?;
            page.within(&lab, |page| page.find("[data-ready='true']").map(drop))
        })?;
        assert_eq!(value(page, "cmi.core.lesson_status")?, "incomplete");
        assert_eq!(value(page, "cmi.core.score.raw")?, "0");
        // Reading a whole lesson takes minutes, so this says what the lab says at its end. Skipped questions give no points. The
        // first score is half of two thirds. It would be 34 if the lesson's score were rounded, too.
        for (name, answers, score, status) in [
            ("01-what-consensus-is-for", json!([true, true, false]), "33", "incomplete"),
            ("02-leader-election", json!([true, false, true, null]), "58", "completed"),
        ] {
            let detail =
                json!({ "kind": "lesson", "name": name, "title": "", "completed": true, "answers": answers });
            page.within(&course, |page| {
                let lab = page.find("iframe")?;
                page.within(&lab, |page| {
                    page.script::<()>(&format!(
                        "dispatchEvent(new CustomEvent('recraft-result', {{ detail: {detail} }}));"
                    ))
                })
            })?;
            page.wait_until("the score", || Ok(value(page, "cmi.core.score.raw")? == score))?;
            assert_eq!(value(page, "cmi.core.lesson_status")?, status);
        }
        assert_eq!(stored_marks(page)?, "errw,erwro");
        Ok(())
    });
}

/// Does something in the lab inside the module.
fn in_lab<T>(page: &Page, what: impl FnOnce(&Page) -> Outcome<T>) -> Outcome<T> {
    page.within(&page.find("iframe")?, |page| {
        page.wait_until("the lab", || {
            let ready =
                "return !!document.querySelector('iframe').contentDocument?.querySelector('#lesson');";
            page.script::<bool>(ready)
        })?;
        page.within(&page.find("iframe")?, what)
    })
}

#[test]
fn a_quiz_counts_also_on_a_platform_that_gives_nothing_back() {
    in_each_browser(|page| {
        let folder = project::root().join(format!("target/e2e/scorm-quiz-{}", page.browser()));
        platform(&folder, &["practice-2:1", "02-leader-election"])?;
        let site = Site::new(&folder).start(0)?;
        let visit = |student: &str| page.go_to(&format!("{}?{student}", site.url()));
        let says = || in_lab(page, |page| page.find("#quiz")?.text());
        visit("ada")?;
        let mut marks = String::new();
        for number in 1..=2 {
            assert_eq!(says()?, format!("Question {number} of 2 in your quiz."));
            marks += in_lab(page, |page| {
                answer(page)?;
                Ok(if page.all(".came.good")?.is_empty() { "w" } else { "r" })
            })?;
            visit("ada")?;
        }
        // The module goes on with the lesson, and tells the platform again what the browser has kept.
        in_lab(page, |page| page.find("#lesson").map(drop))?;
        assert_eq!(stored_marks(page)?.split(',').next(), Some(&*format!("e{marks}")));
        let right = marks.matches('r').count();
        assert_eq!(value(page, "cmi.core.score.raw")?, (right * 25).to_string());
        assert_eq!(page.script::<String>("return API.cmi.core.toJSON().exit;")?, "suspend");
        visit("ben")?;
        assert_eq!(says()?, "Question 1 of 2 in your quiz.");
        assert!(!stored_marks(page)?.contains(['e', 'r', 'w']));
        Ok(())
    });
}

/// Chapter 4 has three points, and so has its quiz. Chapter 5 has seven.
#[test]
fn a_module_with_chapters_reports_the_share_of_their_points() {
    in_each_browser(|page| {
        let folder = project::root().join(format!("target/e2e/scorm-chapters-{}", page.browser()));
        platform(&folder, &["chapters-4-5"])?;
        let site = Site::new(&folder).start(0)?;
        page.go_to(&format!("{}?ada", site.url()))?;
        in_lab(page, |page| {
            page.wait_until("the first answer", || {
                page.script(
                    "if (document.querySelector('.came.good')) return true;
                     const answer = document.querySelector('.choice.chosen') ? null : document.querySelector('.choice:enabled');
                     (answer ?? document.getElementById('lesson-next')).click();
                     return false;",
                )
            })
        })?;
        page.wait_until("one point of 16", || Ok(value(page, "cmi.core.score.raw")? == "6"))
    });
}

/// Answers the first question of the chapter in the module, and returns whether the answer was right.
fn answer_first_question(page: &Page, choice: usize) -> Outcome<bool> {
    in_lab(page, |page| {
        page.wait_until("the answer", || {
            page.script(&format!(
                "if (document.querySelector('.came')) return true;
                 const answer = document.querySelector('.choice.chosen') ? null : document.querySelectorAll('.choice:enabled')[{choice}];
                 (answer ?? document.getElementById('lesson-next')).click();
                 return false;"
            ))
        })?;
        Ok(!page.all(".came.good")?.is_empty())
    })
}

#[test]
fn the_first_answer_counts_in_another_browser_whose_storage_is_full() {
    in_each_browser(|page| {
        let folder = project::root().join(format!("target/e2e/scorm-again-{}", page.browser()));
        platform(&folder, &["chapter-4"])?;
        let site = Site::new(&folder).start(0)?;
        let in_new_browser = |student: &str, stored: &str| {
            page.go_to(&format!("{}scorm.js", site.url()))?;
            page.script::<()>(
                "localStorage.clear(); sessionStorage.clear();
                 for (let size = 1 << 20, key = 0; size >= 1; )
                   try { localStorage.setItem(key++, 'x'.repeat(size)); } catch { size >>= 1; }
                 return null;",
            )?;
            page.go_to(&format!("{}?{student}#{stored}", site.url()))
        };
        let stored = || stored_marks(page);
        in_new_browser("ada", "")?;
        let mut right = 0;
        while !answer_first_question(page, right)? {
            right += 1;
            in_new_browser("ada", "")?;
        }
        page.wait_until("the right answer", || Ok(stored()?.ends_with("roo")))?;
        assert_eq!(value(page, "cmi.core.score.raw")?, "33");
        // After a wrong answer, and after a finished lesson of an earlier module.
        for before in ["woo", "0e"] {
            in_new_browser("ada", before)?;
            assert!(answer_first_question(page, right)?);
            page.within(&page.find("iframe")?, |page| page.wait_for_text("Only your first answers count."))?;
            assert_eq!((stored()?.as_str(), value(page, "cmi.core.score.raw")?.as_str()), (before, "0"));
        }
        Ok(())
    });
}

#[test]
fn a_module_opens_each_own_text_and_keeps_the_answers_of_another_tab() {
    in_each_browser(|page| {
        let folder = project::root().join(format!("target/e2e/scorm-own-{}", page.browser()));
        let mut texts = Vec::new();
        for title in ["First", "Second"] {
            let file = folder.with_extension(format!("{title}.scenario"));
            let question = format!("ask \"{title}?\" choices \"a\" | \"b\" answer \"a\"");
            fs::write(&file, format!("recraft scenario 1\ntitle \"{title}\"\nnodes 3\n{question}\n"))
                .or_fail("a text cannot be written")?;
            texts.push(file.display().to_string());
        }
        platform(&folder, &[&texts[0], &texts[1]])?;
        let site = Site::new(&folder).start(0)?;
        page.go_to(&format!("{}?ada", site.url()))?;
        in_lab(page, |page| page.wait_for_text("First?"))?;
        // The other tab has got the first answer right.
        page.script::<()>("localStorage.setItem('recraft-module /module/index.html ada', 'er,0');")?;
        page.within(&page.find("iframe")?, |page| page.find("nav li:last-child a")?.click())?;
        in_lab(page, |page| page.wait_for_text("Second?"))?;
        page.wait_until("the answer of the other tab", || Ok(stored_marks(page)? == "er,o"))?;
        assert_eq!(value(page, "cmi.core.score.raw")?, "50");
        // The teacher has swapped the lessons.
        let data = value(page, "cmi.suspend_data")?;
        page.go_to(&format!("{}scorm.js", site.url()))?;
        platform(&folder, &[&texts[1], &texts[0]])?;
        page.go_to(&format!("{}?ben#{data},zzzer", site.url()))?;
        in_lab(page, |page| page.wait_for_text("Second?"))?;
        assert_eq!(stored_marks(page)?, "o,er,er", "the last part is of a lesson that the module has lost");
        page.go_to(&format!("{}scorm.js", site.url()))?;
        page.go_to(&format!("{}?cy##zzzer", site.url()))?;
        page.within(&page.find("iframe")?, |page| {
            page.wait_for_text("Your teacher has changed this module")
        })?;
        // The teacher has deleted the first attempt, and the student has answered again on another computer.
        page.go_to(&format!("{}scorm.js", site.url()))?;
        page.go_to(&format!("{}?ada#0,ew", site.url()))?;
        in_lab(page, |page| page.wait_for_text("Second?"))?;
        assert_eq!(value(page, "cmi.core.score.raw")?, "0");
        Ok(())
    });
}
