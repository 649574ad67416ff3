//! The tasks and lessons of a teacher, with the right answers to their questions.

use recraft_history::lesson::Says;
use recraft_script::lesson::script;
use recraft_script::model::{Instruction, Scenario};
use recraft_script::play_in_its_edition;
use recraft_script::task::Judge;
use recraft_share::hand_in::{Answer, Played};
use recraft_words::t;

pub type Course = Vec<Assignment>;

/// A task, a lesson, or both. Or a quiz.
#[derive(Debug)]
pub struct Assignment {
    /// The name under which the lab knows it, or the name of its file.
    pub name: String,
    pub title: String,
    pub judge: Option<Judge>,
    /// For each question with choices: the number of the right choice, counted from 0. `None` for other questions.
    pub right: Vec<Option<u32>>,
    pub(crate) asked: Vec<Asked>,
    /// For each question of a quiz: the name and the text of its template.
    pub templates: Vec<(String, String)>,
    /// A level in which each seed asks other questions. Then `asked` tells only right answers from wrong ones.
    drawn: Option<Box<Scenario>>,
}

/// A question of a lesson.
#[derive(Debug)]
pub(crate) struct Asked {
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
        let judge = scenario.task.is_some().then(|| Judge::new(scenario)).transpose()?;
        let title = scenario.title.clone().filter(|title| !title.trim().is_empty());
        let (mut asked, mut right) = if asks { questions(scenario) } else { Default::default() };
        let drawn = (scenario.is_level() && scenario.has_drawn_setup).then(|| Box::new(scenario.clone()));
        for (asked, right) in
            asked.iter_mut().zip(&mut right).filter(|(_, right)| drawn.is_some() && right.is_some())
        {
            let choices = [t!("The right answer"), t!("A wrong answer")].map(str::to_owned).into();
            (*asked, *right) = (Asked { text: t!("A decision").into(), choices }, Some(0));
        }
        Ok(Some(Self {
            title: title.unwrap_or_else(|| name.to_owned()),
            name: name.to_owned(),
            judge,
            right,
            asked,
            templates: Vec::new(),
            drawn,
        }))
    }

    #[must_use]
    pub const fn quiz(name: String, title: String, templates: Vec<(String, String)>) -> Self {
        Self { name, title, judge: None, right: Vec::new(), asked: Vec::new(), templates, drawn: None }
    }

    /// For each question: which of its choices in `asked` the student has taken.
    pub(crate) fn choices(&self, answers: &[Answer]) -> Vec<Option<u32>> {
        let mut game: Option<(u64, Vec<Option<u32>>)> = None;
        let choice = |(place, answer): (usize, &Answer)| match (answer, &self.drawn) {
            (Answer::Choice(choice) | Answer::Decided { choice, .. }, None) => Some(*choice),
            (&Answer::Decided { seed, choice }, Some(level)) => {
                if game.as_ref().is_none_or(|(own, _)| *own != seed) {
                    game = Some((seed, questions(&level.with_seed(seed)?).1));
                }
                Some(u32::from(*game.as_ref()?.1.get(place)? != Some(choice)))
            }
            _ => None,
        };
        answers.iter().take(self.asked.len()).enumerate().map(choice).collect()
    }

    /// The number of questions whose answers can be checked.
    #[must_use]
    pub fn questions(&self) -> usize {
        self.right.iter().flatten().count() + self.templates.len()
    }
}

/// The questions, and the right choice of each.
fn questions(scenario: &Scenario) -> (Vec<Asked>, Vec<Option<u32>>) {
    let (mut right, mut asked) = (Vec::new(), Vec::<Asked>::new());
    for beat in script(play_in_its_edition(scenario)).beats {
        match beat.says {
            Says::Question { text, choices, .. } => {
                right.push(None);
                asked.push(Asked { text, choices });
            }
            Says::Answer { text, .. } => {
                let choice =
                    asked.last().and_then(|asked| asked.choices.iter().position(|choice| *choice == text));
                if let Some(last) = right.last_mut() {
                    *last = choice.and_then(|choice| u32::try_from(choice).ok());
                }
            }
            Says::Caption { .. } => {}
        }
    }
    (asked, right)
}

/// The assignment that a work belongs to: by its name, or by the beginning of its run.
pub(crate) fn meant(course: &Course, of: &str, played: Option<&Played>) -> Option<usize> {
    let is_named = |one: &Assignment| one.name == of || one.title == of;
    let begins_so = |one: &Assignment| {
        one.judge.as_ref().zip(played).is_some_and(|(judge, Played { run, .. })| {
            let start = judge.start();
            start.setup.is_like(&run.setup) && run.commands.starts_with(&start.commands)
        })
    };
    course.iter().position(is_named).or_else(|| course.iter().position(begins_so))
}
