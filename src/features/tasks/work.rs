//! What the user has done in lessons and tasks: the answers, and the runs that solved a task.
//!
//! The browser keeps it in the form of a hand-in, so that it can be handed in later, also after a reload.

use recraft_scenario::chapters::present_name;
use recraft_session::{Session, Solution};
use recraft_share::hand_in::{Answer, HandIn, SubmittedRun, Work, read};

use crate::activity::{Activity, answer_of};
use crate::keep::{self, Merge, MergedKey};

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
        } else if !stored.id.is_empty() && stored.id != self.all.id {
            // The platform has named another student in that tab.
            return;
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
    /// Notes who the student is. The work of another student is not kept.
    pub fn belong_to(&mut self, id: &str, name: &str) {
        let was_unknown = self.all.id.is_empty() && (self.all.name.is_empty() || self.all.name == name);
        if self.all.id != id && !was_unknown {
            self.all.works.clear();
        }
        (self.all.id, self.all.name) = (id.to_owned(), name.to_owned());
        self.is_known = true;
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
    fn the_work_of_another_student_is_not_kept() {
        let mut works = Works::default();
        works.belong_to("1", "Ada");
        works.note(answers("02-b", &[Answer::choice(1)]));
        works.belong_to("1", "Ada L.");
        assert_eq!(works.all.works.len(), 1);
        works.belong_to("2", "Ben");
        assert!(works.all.works.is_empty() && works.all.name == "Ben");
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
        older.merge(stored.clone());
        assert_eq!(
            older,
            of("Zoë", "123", vec![quiz(&[0, 1, 2]), lesson(Answer::choice(1), Answer::choice(2))])
        );

        let mut of_platform = Works::default();
        of_platform.belong_to("7", "Ben");
        of_platform.merge(stored);
        assert_eq!((of_platform.all.name.as_str(), of_platform.all.works.len()), ("Ben", 0));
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
