//! What the user has done in lessons and tasks: the answers, and the runs that solved a task.
//!
//! The browser keeps it in the form of a hand-in, so that it can be handed in later, also after a reload.

use recraft_scenario::chapters::present_name;
use recraft_session::{Session, Solution};
use recraft_share::hand_in::{Answer, HandIn, SubmittedRun, Work, read};

use crate::activity::{Activity, OwnName, answer_of};
use crate::keep::{self, Merge, Merged, MergedKey};

/// The user's work on the stage. `None` if there are neither questions nor a task.
pub fn on_stage(activity: &Activity, session: &Session) -> Option<Work> {
    if !session.has_task() && !session.has_lesson() {
        return None;
    }
    let of = activity.counts_as(session)?;
    if let Some(Solution { run, end }) = session.attempt() {
        return Some(Work { of, played: Some(SubmittedRun { run, at: end }), ..Work::default() });
    }
    let answers: Vec<Answer> =
        session.answers().into_iter().map(|chosen| answer_of(chosen, session)).collect();
    if answers.is_empty() {
        return None;
    }
    Some(Work { of, answers, ..Work::default() })
}

/// All work of the user, with the latest at the end. The name is the one that the student typed last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Works {
    pub all: HandIn,
    /// Whether a learning platform has said who the student is.
    pub is_known: bool,
}

impl Merge for Works {
    const KEY: MergedKey = keep::WORK;

    fn read(text: &str) -> Self {
        let all = read(text).into_iter().find_map(Result::ok).unwrap_or_default();
        let mut works = Self { all, is_known: false };
        for title in works.all.works.iter().map(|work| work.of.clone()).collect::<Vec<_>>() {
            works.adopt(&title, &present_name(&title));
        }
        works
    }

    fn write(&self) -> Option<String> {
        self.all.write().ok()
    }

    /// The stored answers were given first. The stored attempts and the stored name are the later ones.
    fn merge(&mut self, Self { all: stored, .. }: Self) {
        if !self.is_known {
            self.all.name = stored.name;
            self.all.id = stored.id;
        }
        let own = std::mem::replace(&mut self.all.works, stored.works);
        for work in own {
            match self.all.works.iter_mut().find(|stored| stored.of == work.of) {
                Some(stored) => fill_gaps(stored, work),
                None => self.all.works.push(work),
            }
        }
    }
}

pub fn is_empty(work: &Work) -> bool {
    work.played.is_none()
        && work.practised.is_empty()
        && work.answers.iter().all(|answer| *answer == Answer::Nothing)
}

/// Adds what only `other` has.
fn fill_gaps(work: &mut Work, other: Work) {
    for (place, answer) in other.answers.into_iter().enumerate() {
        match work.answers.get_mut(place) {
            Some(gap @ Answer::Nothing) => *gap = answer,
            Some(_) => {}
            None => work.answers.push(answer),
        }
    }
    let answered = work.practised.len();
    work.practised.extend(other.practised.into_iter().skip(answered));
    if work.played.is_none() {
        work.played = other.played;
    }
}

impl Works {
    /// The work of a student whom a learning platform has named. Each has their own, apart from the work done in this
    /// browser outside a module.
    pub fn of_platform(id: &str, name: &str) -> Merged<Self> {
        let mut own = Merged::<Self>::stored_for(id);
        own.change(|own| {
            // Earlier modules kept the work of their last student in the shared place.
            let shared = Merged::<Self>::stored();
            if own.all.works.is_empty() && shared.all.id == id {
                own.all.works.clone_from(&shared.all.works);
            }
            (own.all.id, own.all.name) = (id.to_owned(), name.to_owned());
            own.is_known = true;
            false
        });
        own
    }

    pub fn of(&self, name: &str) -> Option<&Work> {
        self.all.works.iter().find(|work| work.of == name)
    }

    /// Takes what is stored under the title of a scenario, as earlier versions of the lab did it. It stays there, too, because a
    /// teacher's own lesson can have that title. Returns whether anything has changed.
    pub fn adopt(&mut self, title: &str, name: &str) -> bool {
        let (Some(earlier), None) = (self.of(title), self.of(name)) else { return false };
        self.all.works.push(Work { of: name.to_owned(), ..earlier.clone() });
        true
    }

    /// A teacher has changed only the questions or only the task of a text. Takes the work on the other part from an earlier version.
    /// A text without a title has another one in each language. Returns whether anything has changed.
    pub fn adopt_unchanged_part(&mut self, name: &str, has_title: bool) -> bool {
        let now = OwnName::read(name);
        let mut adopted = Work { of: name.to_owned(), ..Work::default() };
        // The latest attempt counts, and the first answers.
        for work in &self.all.works {
            let earlier = OwnName::read(&work.of);
            if has_title && earlier.title != now.title {
                continue;
            }
            if now.task.is_some() && earlier.task == now.task && work.played.is_some() {
                adopted.played.clone_from(&work.played);
            }
            if now.questions.is_some() && earlier.questions == now.questions {
                fill_gaps(&mut adopted, Work { answers: work.answers.clone(), ..Work::default() });
            }
        }
        if self.of(name).is_some_and(|own| own.played.is_some()) {
            adopted.played = None;
        }
        self.note(adopted)
    }

    /// The work together with what was stored of the same lesson. The first answer to a question counts.
    pub fn with_earlier(&self, work: Work) -> Work {
        let Some(earlier) = self.of(&work.of) else { return work };
        // A teacher's text can have questions and then a task, but only one of them is on the stage.
        let played = work.played.clone().or_else(|| earlier.played.clone());
        let practised = if work.practised.is_empty() { &earlier.practised } else { &work.practised }.clone();
        let mut whole = Work { played, practised, ..earlier.clone() };
        fill_gaps(&mut whole, work);
        whole
    }

    /// Stores the work. Returns whether anything has changed.
    pub fn note(&mut self, work: Work) -> bool {
        let work = self.with_earlier(work);
        if is_empty(&work) || self.of(&work.of) == Some(&work) {
            return false;
        }
        self.all.works.retain(|other| other.of != work.of);
        self.all.works.push(work);
        true
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::Moment;
    use recraft_protocol::edition::Edition;
    use recraft_share::hand_in::Practised;
    use recraft_sim::presets::Preset;

    use super::*;

    fn answers(of: &str, answers: &[Answer]) -> Work {
        Work { of: of.into(), answers: answers.to_vec(), ..Work::default() }
    }

    #[test]
    fn stored_work_is_read_again_and_anything_else_is_ignored() {
        let mut works = Works::default();
        works.all.name = "Zoë".into();
        let played = SubmittedRun { run: Preset::Three.run(4), at: Moment { at_us: 5, given: 0 } };
        assert!(works.note(Work { of: "04-a".into(), played: Some(played), ..Work::default() }));
        assert!(works.note(answers("02-b", &[Answer::choice(1), Answer::Nothing])));
        assert_eq!(Works::read(&works.write().unwrap()), works);
        assert_eq!(Works::read("04-a=end"), Works::default());
    }

    #[test]
    fn each_student_of_a_platform_has_their_own_work() {
        let lesson = |choice| answers("02-b", &[Answer::choice(choice)]);
        Merged::<Works>::stored().change(|anybody| anybody.note(lesson(0)));
        for (id, choice) in [("1", 1), ("2", 2)] {
            let mut own = Works::of_platform(id, "Ada");
            assert!(own.all.works.is_empty());
            own.change(|own| own.note(lesson(choice)));
        }
        assert_eq!(Works::of_platform("1", "Ada L.").all.works, [lesson(1)]);
        let mut shared = Merged::<Works>::stored();
        assert_eq!(shared.all.works, [lesson(0)]);
        // As an earlier module has stored it.
        shared.change(|shared| {
            shared.all.id = "3".into();
            true
        });
        assert_eq!(Works::of_platform("3", "Cy").all.works, [lesson(0)]);
    }

    #[test]
    fn a_changed_text_keeps_the_work_on_its_unchanged_part() {
        let name = |title, task, questions| {
            OwnName { title, task: Some(task), questions: Some(questions) }.to_string()
        };
        let played = Some(SubmittedRun { run: Preset::Three.run(4), at: Moment { at_us: 5, given: 0 } });
        let adopted = |name: String, has_title| {
            let mut works = Works::default();
            works.note(Work { played: played.clone(), ..answers("A\u{1f}1\u{1f}1", &[Answer::choice(1)]) });
            works.adopt_unchanged_part(&name, has_title);
            works.of(&name).map_or_default(|work| (work.played.is_some(), work.answers.len()))
        };
        assert_eq!(adopted(name("A", 1, 2), true), (true, 0));
        assert_eq!(adopted(name("A", 2, 1), true), (false, 1));
        assert_eq!(adopted(name("B", 1, 1), true), (false, 0));
        assert_eq!(adopted(name("B", 1, 1), false), (true, 1));
    }

    fn quiz(choices: &[u32]) -> Work {
        let answer = |&choice: &u32| Practised {
            template: "03-winner".into(),
            seed: 1,
            edition: Edition::LATEST,
            fingerprint: 0,
            answer: Some(choice),
        };
        Work { of: "practice-5".into(), practised: choices.iter().map(answer).collect(), ..Work::default() }
    }

    #[test]
    fn an_older_tab_keeps_the_stored_answers_and_the_stored_name() {
        let of = |name: &str, id: &str, works: Vec<Work>| Works {
            all: HandIn { name: name.into(), id: id.into(), works, ..HandIn::default() },
            is_known: false,
        };
        let lesson = |first, second| answers("02-b", &[first, second]);
        let stored = of("Zoë", "123", vec![quiz(&[0, 1]), lesson(Answer::choice(1), Answer::Nothing)]);
        let mut older = of("Zo", "12", vec![lesson(Answer::choice(0), Answer::choice(2)), quiz(&[0, 2, 2])]);
        older.merge(stored);
        assert_eq!(
            older,
            of("Zoë", "123", vec![quiz(&[0, 1, 2]), lesson(Answer::choice(1), Answer::choice(2))])
        );
    }

    #[test]
    fn a_text_with_questions_and_a_task_keeps_both() {
        let mut works = Works::default();
        let played = Some(SubmittedRun { run: Preset::Three.run(4), at: Moment { at_us: 5, given: 0 } });
        works.note(answers("Own", &[Answer::choice(1), Answer::Nothing]));
        works.note(Work { of: "Own".into(), played: played.clone(), ..Work::default() });
        works.note(answers("Own", &[Answer::Nothing, Answer::choice(0)]));
        assert_eq!(
            works.all.works,
            [Work { played, ..answers("Own", &[Answer::choice(1), Answer::choice(0)]) }]
        );
    }

    #[test]
    fn the_first_answer_to_a_question_stays() {
        let mut works = Works::default();
        assert!(
            !works.note(answers("02-b", &[const { Answer::Nothing }; 2])),
            "there is nothing to keep yet"
        );
        assert!(works.note(answers("02-b", &[Answer::choice(1), Answer::Nothing])));
        assert!(
            !works.note(answers("02-b", &[const { Answer::Nothing }; 2])),
            "the lesson has been opened again"
        );
        assert!(works.note(answers("02-b", &[Answer::choice(0), Answer::choice(2)])));
        assert_eq!(works.of("02-b").unwrap().answers, [Answer::choice(1), Answer::choice(2)]);
    }
}
