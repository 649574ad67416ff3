//! Practice: a question from a link, its answer, and the next one.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as};
use recraft_share::hand_in::read;

fn place(page: &Page) -> Outcome<usize> {
    let text = page.find("#lesson")?.attribute("data-place")?.unwrap_or_default();
    Ok(text.parse().unwrap_or(usize::MAX))
}

fn wait_for_place(page: &Page, expected: usize) -> Outcome {
    page.wait_until(&format!("place {expected}"), || Ok(place(page)? == expected))
}

/// Chooses an answer with its key, and lets the run answer.
pub(crate) fn answer(page: &Page) -> Outcome {
    page.find("#lesson-next")?.focus()?;
    page.wait_until("the answer to be chosen", || {
        let key = page.find("[data-choice='0']")?.attribute("aria-keyshortcuts")?.unwrap_or_default();
        page.press(&key.to_lowercase())?;
        Ok(page.find("[data-choice='0']")?.attribute("aria-pressed")?.as_deref() == Some("true"))
    })?;
    page.press("n")?;
    wait_for_place(page, 1)
}

#[test]
fn one_question_follows_the_other() {
    in_each_browser(|page| {
        page.open("practice=03-winner-7")?;
        wait_for_place(page, 0)?;
        let first = page.find("#lesson-says")?.text()?;
        assert!(first.contains("has crashed. Which of the nodes listed below can win"), "{first}");
        page.expect_accessible("a practice question")?;
        answer(page)?;
        let says = page.find("#lesson-says")?.text()?;
        assert!(says.contains("votes, and needs"), "{says}");
        page.find("#watch-again")?.click()?;
        wait_for_place(page, 1)?;
        assert_eq!(page.find("#see-0")?.text()?, "Lesson: Repairing logs");
        page.find("#lesson-next")?.click()?;
        wait_for_place(page, 0)?;
        assert_ne!(page.find("#lesson-says")?.text()?, first);
        assert!(
            page.script::<String>("return location.search;")?.contains("practice="),
            "the address names the question"
        );
        page.find("#lessons-button")?.click()?;
        page.find("#practise")?;
        page.find("#practise")?.click()?;
        wait_for_place(page, 0)
    });
}

#[test]
fn a_phone_shows_a_question_and_its_answers() {
    let look = Look { size: Size::PHONE, scheme: Scheme::Dark, ..Look::default() };
    in_each_browser_as(&look, |page| {
        page.open("practice=14-split-cut-3")?;
        wait_for_place(page, 0)?;
        page.expect_accessible("a question on a phone")
    });
}

#[test]
fn a_teachers_link_asks_a_number_of_questions_and_they_are_handed_in() {
    in_each_browser(|page| {
        page.open("practice=2:1,3&ask=number")?;
        page.wait_for_text("Question 1 of 2 in your quiz.")?;
        page.find("#lesson-next")?.click()?;
        page.wait_for_text("Choose an answer first.")?;
        answer(page)?;
        // Another choice after the answer does not count.
        page.find("#lesson-back")?.click()?;
        page.wait_for("the other choice", || {
            page.find("[data-choice='1']")?.click()?;
            Ok(page.all("[data-choice='1'].chosen")?.pop().map(drop))
        })?;
        page.open("practice=2:1,3&ask=number")?;
        page.wait_for_text("Question 2 of 2 in your quiz.")?;
        answer(page)?;
        page.find("#quiz-hand-in")?.click()?;
        page.find("#hand-in-name")?.type_text("Ada")?;
        page.find("#hand-in-id")?.type_text("48001")?;
        let hand_in = read(&page.find("#hand-in-code")?.value()?).remove(0).expect("a hand-in");
        let [work] = &hand_in.works[..] else { panic!("{hand_in:?}") };
        let answers: Vec<_> = work.practised.iter().map(|one| (one.template.as_str(), one.answer)).collect();
        assert_eq!(work.of, "practice-2:1,3");
        assert_eq!(answers, [("01-majority", Some(0)), ("03-winner", Some(0))]);
        Ok(())
    });
}

#[test]
fn all_answers_are_in_sight_on_a_phone() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        for kind in ["12-joint", "13-resize", "14-split-cut", "15-merge-gone", "16-laggard"] {
            page.open_as_is(&format!("practice={kind}-3"))?;
            wait_for_place(page, 0)?;
            let hidden: usize = page.script(
                "const top = document.querySelector('.ways').getBoundingClientRect().top;
                 return [...document.querySelectorAll('.choice')].filter(it => it.getBoundingClientRect().bottom > top + 1).length;",
            )?;
            assert_eq!(hidden, 0, "{kind}");
        }
        Ok(())
    });
}
