//! Tells a student which answers their hand-in lacks.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_scenario::chapters::ChapterWork;
use recraft_session::Session;
use recraft_share::hand_in::{Answer, Work};
use yew::Callback;

use crate::features::lessons::course::title_of_work;
use crate::msg::{LessonsMsg, Msg};
use crate::ui::element::{Element, button, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;

/// Says how many answers the lesson of the session lacks in this work.
pub fn missing_answers(work: &Work, session: &Session) -> Option<String> {
    let mut skipped = 0;
    let mut open = 0;
    for question in session.questions() {
        if work.answers.get(question.index) != Some(&Answer::Nothing) {
            continue;
        }
        if question.is_skipped {
            skipped += 1;
        } else {
            open += 1;
        }
    }
    in_one_text([skipped_in_lesson(skipped), unanswered(open)])
}

/// The same for a quiz with this number of questions.
pub fn missing_in_quiz(work: &Work, questions: usize) -> Option<String> {
    let count = work.practised.iter().filter(|practised| practised.answer.is_none()).count();
    let skipped = (count > 0).then(|| {
        tn!(
            count,
            "You skipped {count} question, so it gives no point.",
            "You skipped {count} questions, so they give no points."
        )
    });
    in_one_text([skipped, unanswered(questions.saturating_sub(work.practised.len()))])
}

fn unanswered(count: usize) -> Option<String> {
    (count > 0).then(|| {
        tn!(
            count,
            "You have not answered {count} question yet.",
            "You have not answered {count} questions yet."
        )
    })
}

fn in_one_text(warnings: [Option<String>; 2]) -> Option<String> {
    let warnings: Vec<String> = warnings.into_iter().flatten().collect();
    if warnings.is_empty() { None } else { Some(warnings.join(signs().space)) }
}

/// The stories and quizzes of the homework, each with the number of its questions without an answer. A button leads to these.
pub fn of_chapters(works: &[(ChapterWork, usize)], on: &Callback<Msg>) -> Element {
    let mut list = el("ul").class("hand-in-works").id("hand-in-works");
    for &(work, open) in works {
        let state = if open == 0 {
            span("good").child(Icon::Check.draw()).child(t!("All answered"))
        } else {
            button("link")
                .id(format!("hand-in-open-{}", work.name()))
                .on_click(press(on, Msg::Lessons(LessonsMsg::DoWork(work))))
                .child(tn!(open, "Answer {count} more question", "Answer {count} more questions"))
        };
        list =
            list.child(el("li").child(span("").child(title_of_work(work))).child(signs().space).child(state));
    }
    list
}

/// `None` if no question was skipped.
fn skipped_in_lesson(count: usize) -> Option<String> {
    if count == 0 {
        return None;
    }
    Some(tn!(
        count,
        "You skipped {count} question, so it gives no point. To answer it, open the lesson again.",
        "You skipped {count} questions, so they give no points. To answer them, open the lesson again."
    ))
}

/// Says which answer counts. A task has no answers, so it gets no such sentence.
pub fn rule(work: &Work) -> Option<&'static str> {
    if work.answers.is_empty() && work.practised.is_empty() {
        return None;
    }
    Some(t!("Only your first answer to each question counts."))
}
