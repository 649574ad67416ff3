//! The tasks and lessons of a teacher, with the right answers to their questions.

use std::sync::OnceLock;

use recraft_i18n::t;
use recraft_lesson::BeatText;
use recraft_protocol::edition::Edition;
use recraft_scenario::chapters::present_name;
use recraft_scenario::lesson::script;
use recraft_scenario::model::{EditionSource, Instruction, Scenario};
use recraft_scenario::task::Judge;
use recraft_scenario::{parse, play_in_its_edition};
use recraft_share::hand_in::{Answer, Work};

use crate::tally::{right_answer, wrong_answer};

/// People type smaller seeds than this into a link. The page draws one for only one student in a thousand.
const TYPED_SEEDS: u64 = 1_000;

pub type Course = Vec<Assignment>;

/// A task, a lesson, or both. Or a quiz.
#[derive(Debug)]
pub struct Assignment {
    /// The name under which the lab knows it, or the name of its file.
    pub name: String,
    pub title: String,
    pub judge: Option<Judge>,
    /// For each question of a quiz: the name and the text of its template.
    pub templates: Vec<(String, String)>,
    lesson: Option<Box<Lesson>>,
}

/// A scenario with questions.
#[derive(Debug)]
struct Lesson {
    scenario: Scenario,
    /// What a lesson of the lab was before, each with its last edition.
    earlier: Vec<(Edition, Scenario)>,
    /// One for each edition of the protocol. An edition is played when the first answer needs it.
    keys: Vec<(Edition, OnceLock<AnswerKey>)>,
}

/// The questions of a run, and the right choice of each.
#[derive(Clone, Debug, Default)]
pub(crate) struct AnswerKey {
    pub(crate) asked: Vec<LessonQuestion>,
    /// For each question with choices: the number of the right choice, counted from 0. `None` for other questions.
    pub(crate) right: Vec<Option<u32>>,
    fingerprint: Option<u32>,
}

/// A level, as one student has played it.
struct Game {
    seed: u64,
    edition: Edition,
    key: AnswerKey,
}

/// A student's choice in one question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Chosen {
    pub(crate) text: String,
    pub(crate) is_right: bool,
}

/// A question of a lesson.
#[derive(Clone, Debug)]
pub(crate) struct LessonQuestion {
    pub(crate) text: String,
    pub(crate) choices: Vec<String>,
}

impl Assignment {
    /// `None` if the scenario has neither a task nor questions.
    ///
    /// # Errors
    /// If the task cannot begin.
    pub fn new(name: &str, scenario: &Scenario) -> Result<Option<Self>, String> {
        let asks = scenario.is_level()
            || scenario.steps.iter().any(|step| matches!(step.instruction, Instruction::Ask(_)));
        if scenario.task.is_none() && !asks {
            return Ok(None);
        }
        // The work is done already, so it must count even if its task begins only in an earlier edition.
        let scenario = &scenario.clone().as_of(scenario.setup.edition);
        let judge = scenario.task.is_some().then(|| Judge::new(scenario)).transpose()?;
        let title = scenario.title.clone().filter(|title| !title.trim().is_empty());
        let lesson = asks.then(|| Box::new(Lesson::new(scenario)));
        Ok(Some(Self {
            title: title.unwrap_or_else(|| name.to_owned()),
            name: name.to_owned(),
            judge,
            templates: Vec::new(),
            lesson,
        }))
    }

    #[must_use]
    pub const fn quiz(name: String, title: String, templates: Vec<(String, String)>) -> Self {
        Self { name, title, judge: None, templates, lesson: None }
    }

    /// Adds the [earlier texts](recraft_scenario::library::Entry::earlier_texts) of a lesson of the lab. Answers of their
    /// editions are judged by them.
    #[must_use]
    pub fn with_earlier_texts(mut self, texts: &[(Edition, String)]) -> Self {
        if let Some(lesson) = &mut self.lesson {
            lesson.earlier =
                texts.iter().filter_map(|(last, text)| Some((*last, parse(text).ok()?))).collect();
        }
        self
    }

    /// The questions of the lesson in an edition, or else in that of its scenario.
    fn key(&self, edition: Option<Edition>) -> Option<&AnswerKey> {
        let lesson = self.lesson.as_deref()?;
        lesson.key(edition.unwrap_or(lesson.scenario.setup.edition))
    }

    /// Whether a student who had the questions with this fingerprint had those of this text.
    pub(crate) fn has_questions(&self, fingerprint: u32, edition: Option<Edition>) -> bool {
        self.key(edition).is_some_and(|key| key.fingerprint == Some(fingerprint))
    }

    /// The questions of the lesson, as a tally shows them.
    pub(crate) fn key_for_tally(&self, edition: Option<Edition>) -> AnswerKey {
        let mut key = self.key(edition).cloned().unwrap_or_default();
        if self.lesson.as_ref().is_some_and(|lesson| lesson.is_drawn()) {
            for (asked, right) in
                key.asked.iter_mut().zip(&mut key.right).filter(|(_, right)| right.is_some())
            {
                let choices = [right_answer(), wrong_answer()].map(str::to_owned).into();
                *asked = LessonQuestion { text: t!("A decision").into(), choices };
                *right = Some(0);
            }
        }
        key
    }

    /// The edition of these answers. If they have several, it is the one with the most questions, so that no student has
    /// more right answers than questions.
    pub(crate) fn edition_of(&self, answers: &[Answer]) -> Option<Edition> {
        let editions = answers.iter().filter_map(|answer| match *answer {
            Answer::Choice { edition, .. } | Answer::Decided { edition, .. } => Some(edition),
            Answer::Nothing | Answer::Words(_) => None,
        });
        editions.max_by_key(|&edition| (self.questions(Some(edition)), edition))
    }

    /// What the student has chosen in each question. An answer is judged in the edition in which it was given.
    pub(crate) fn choices(&self, answers: &[Answer]) -> Vec<Option<Chosen>> {
        let mut last_game = None;
        answers.iter().enumerate().map(|(place, answer)| self.chosen(place, answer, &mut last_game)).collect()
    }

    /// The answers of a level usually belong to one game, so `last_game` saves playing it again.
    fn chosen(&self, place: usize, answer: &Answer, last_game: &mut Option<Game>) -> Option<Chosen> {
        let lesson = self.lesson.as_deref()?;
        let (choice, edition, seed) = match *answer {
            Answer::Choice { choice, edition } => (choice, edition, None),
            Answer::Decided { seed, choice, edition } => (choice, edition, Some(seed)),
            Answer::Nothing | Answer::Words(_) => return None,
        };
        let key = lesson.key(edition)?;
        let right = *key.right.get(place)?;
        if !lesson.is_drawn() {
            let text = key.asked[place].choices.get(choice as usize)?.clone();
            return Some(Chosen { text, is_right: right == Some(choice) });
        }
        let seed = seed?;
        if last_game.as_ref().is_none_or(|game| (game.seed, game.edition) != (seed, edition)) {
            let key = AnswerKey::of(&lesson.scenario_in(edition).with_seed(seed)?, edition);
            *last_game = Some(Game { seed, edition, key });
        }
        let is_right = right.is_some() && *last_game.as_ref()?.key.right.get(place)? == Some(choice);
        Some(Chosen { text: if is_right { right_answer() } else { wrong_answer() }.into(), is_right })
    }

    /// The seed of the game in which these answers to a level began. `None` if the teacher has fixed it, in the text of the level
    /// or in a link.
    pub(crate) fn drawn_seed(&self, answers: &[Answer]) -> Option<u64> {
        let lesson = self.lesson.as_deref()?;
        let (seed, edition) = answers.iter().find_map(|answer| match *answer {
            Answer::Decided { seed, edition, .. } => Some((seed, edition)),
            _ => None,
        })?;
        let is_fixed = seed < TYPED_SEEDS || seed == lesson.scenario_in(edition).setup.seed;
        if is_fixed { None } else { Some(seed) }
    }

    /// The number of questions whose answers can be checked. Chance can give another number in another edition.
    pub(crate) fn questions(&self, edition: Option<Edition>) -> usize {
        self.key(edition).map_or(0, |key| key.right.iter().flatten().count()) + self.templates.len()
    }

    /// What it is worth if a solved task and a right answer give one point each.
    #[must_use]
    pub fn points(&self) -> usize {
        usize::from(self.judge.is_some()) + self.questions(None)
    }

    /// Whether a question is answered in the student's own words.
    pub(crate) fn asks_for_words(&self, edition: Option<Edition>) -> bool {
        self.key(edition).is_some_and(|key| key.right.contains(&None))
    }
}

impl Lesson {
    fn new(scenario: &Scenario) -> Self {
        let editions = std::iter::once(Edition::LATEST).chain(Edition::LATEST.earlier());
        Self {
            scenario: scenario.clone(),
            earlier: Vec::new(),
            keys: editions.map(|edition| (edition, OnceLock::new())).collect(),
        }
    }

    /// Whether it is a level in which each seed asks other questions. Then a tally tells only right answers from wrong ones.
    fn is_drawn(&self) -> bool {
        self.scenario.is_level() && self.scenario.has_drawn_setup
    }

    fn scenario_in(&self, edition: Edition) -> &Scenario {
        let earlier = self.earlier.iter().filter(|(last, _)| edition <= *last).min_by_key(|(last, _)| *last);
        earlier.map_or(&self.scenario, |(_, scenario)| scenario)
    }

    fn key(&self, edition: Edition) -> Option<&AnswerKey> {
        let (_, key) = self.keys.iter().find(|(own, _)| *own == edition)?;
        Some(key.get_or_init(|| AnswerKey::of(self.scenario_in(edition), edition)))
    }
}

impl AnswerKey {
    fn of(scenario: &Scenario, edition: Edition) -> Self {
        let mut scenario = scenario.clone();
        if edition < scenario.setup.edition {
            // If the teacher's file names an edition, it was saved after the students got their link.
            scenario.edition_source = EditionSource::Recorded;
        }
        let scenario = scenario.as_of(edition);
        let report = play_in_its_edition(&scenario);
        let mut right = Vec::new();
        let mut asked = Vec::<LessonQuestion>::new();
        let script = script(report);
        let fingerprint = script.fingerprint(&scenario.text);
        for beat in script.beats {
            match beat.says {
                BeatText::Question { text, choices, .. } => {
                    right.push(None);
                    asked.push(LessonQuestion { text, choices });
                }
                BeatText::Answer { text, .. } => {
                    let choice = asked
                        .last()
                        .and_then(|asked| asked.choices.iter().position(|choice| *choice == text));
                    if let Some(last) = right.last_mut() {
                        *last = choice.and_then(|choice| u32::try_from(choice).ok());
                    }
                }
                BeatText::Caption { .. } => {}
            }
        }
        Self { asked, right, fingerprint }
    }
}

/// The assignment that has the name or the title of a work.
pub(crate) fn assignment_named(course: &Course, of: &str) -> Option<usize> {
    let present = present_name(of);
    let by_name = course.iter().position(|one| one.name == of || one.title == of);
    by_name.or_else(|| course.iter().position(|one| one.name == present))
}

/// The assignments that a work without their name can belong to. Many tasks begin alike, so the questions decide first.
pub(crate) fn assignments_like(course: &Course, work: &Work, fingerprint: Option<u32>) -> Vec<usize> {
    let is_alike = |one: &Assignment| match (fingerprint, &one.judge, &work.played) {
        (Some(fingerprint), ..) => one.has_questions(fingerprint, one.edition_of(&work.answers)),
        (None, Some(judge), Some(played)) => judge.is_attempt(&played.run),
        _ => false,
    };
    (0..course.len()).filter(|&index| is_alike(&course[index])).collect()
}
