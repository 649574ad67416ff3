//! What a scenario leaves to its seed, and the choices of its questions.

use std::rc::Rc;

use recraft_explain::words::lists::all_of;
use recraft_i18n::{NUMBERS, t};
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order as _;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::check::{account, check, check_of, nodes, nodes_of, reasons};
use crate::model::{Choice, Condition, Names, Pick, Question, RIGHT, WRONG};

use super::Player;

/// A question whose answer will be shown.
#[derive(Clone, Debug)]
pub(super) struct PendingQuestion {
    /// With all choices.
    pub(super) question: Question,
    /// For each choice: the node that it is about.
    about: Vec<Option<NodeId>>,
    /// The state at the question, if it decides the answer.
    deciding_state: Option<Rc<DecidingState>>,
}

#[derive(Debug)]
struct DecidingState {
    world: World,
    names: Names,
}

#[derive(Clone, Debug)]
pub(super) struct RightAnswer {
    pub(super) text: String,
    /// Why each choice is right or wrong.
    pub(super) whys: Vec<String>,
}

impl Player<'_> {
    /// The nodes that the seed chooses, in their order.
    pub(super) fn pick(&self, pick: &Pick) -> Result<Vec<NodeId>, String> {
        let mut nodes = self.pool(pick)?;
        let Some((least, most)) = pick.count else { return Ok(nodes) };
        let mut chance = self.chance.borrow_mut();
        let count = chance.between(least.into(), u64::from(most).min(nodes.len() as u64)) as usize;
        if nodes.len() < count {
            return Err(t!("there are only {count} such nodes", count = nodes.len()));
        }
        if pick.neighbours {
            let first = chance.below(nodes.len() as u64) as usize;
            nodes.rotate_left(first);
        } else {
            chance.shuffle(&mut nodes);
        }
        nodes.truncate(count);
        nodes.order_by(Ord::cmp);
        Ok(nodes)
    }

    /// The running nodes from which to choose.
    fn pool(&self, pick: &Pick) -> Result<Vec<NodeId>, String> {
        let mut pool = nodes_of(&self.world, &self.names, &pick.of)?;
        let except = nodes(&self.world, &self.names, &pick.except)?;
        pool.retain(|&node| {
            self.world.server(node).is_some_and(Server::is_up)
                && !except.contains(&node)
                && pick
                    .that
                    .as_ref()
                    .is_none_or(|that| check_of(&self.world, &self.names, node, that).is_ok())
        });
        Ok(pool)
    }

    /// Replaces the names in braces by the nodes that have them: `{old} has crashed`.
    pub(crate) fn with_names(&self, text: &str) -> String {
        self.names.iter().fold(text.to_owned(), |text, (name, nodes)| {
            let name = format!("{{{name}}}");
            if text.contains(&name) { text.replace(&name, &all_of(NUMBERS.each(nodes.iter()))) } else { text }
        })
    }

    /// Asks a question: chooses the nodes among its choices, and decides the answer if the present state does.
    pub(super) fn offer(&mut self, question: &Question) -> Result<PendingQuestion, String> {
        let mut choices = Vec::new();
        let mut about = Vec::new();
        let has_otherwise = question.choices.iter().any(|choice| choice.when == Some(Condition::Otherwise));
        for choice in &question.choices {
            let Choice { when, among, .. } = choice;
            let Some(among) = among else {
                choices.push(Choice { text: self.with_names(&choice.text), ..choice.clone() });
                about.push(None);
                continue;
            };
            for node in self.candidates(among, when.as_ref(), has_otherwise)? {
                choices.push(Choice { text: node.to_string(), when: when.clone(), among: None });
                about.push(Some(node));
            }
        }
        if question.is_mixed {
            let mut order: Vec<usize> = (0..choices.len()).collect();
            self.chance.borrow_mut().shuffle(&mut order);
            choices = order.iter().map(|&place| choices[place].clone()).collect();
            about = order.iter().map(|&place| about[place]).collect();
        }
        let text = self.with_names(&question.text);
        let shows = self.targets(&question.showing)?;
        let mut asked = PendingQuestion {
            question: Question { text, choices, shows, ..question.clone() },
            about,
            deciding_state: None,
        };
        if question.is_answered_now {
            let state = DecidingState { world: self.world.clone(), names: self.names.clone() };
            asked.deciding_state = Some(Rc::new(state));
            let answer = self.right_choice(&asked)?;
            self.name_choices(&asked, &answer);
        }
        Ok(asked)
    }

    /// Chooses nodes so that exactly one of them is right. If another choice can be right, too, sometimes none is.
    fn candidates(
        &self,
        among: &Pick,
        when: Option<&Condition>,
        has_otherwise: bool,
    ) -> Result<Vec<NodeId>, String> {
        let is_right =
            |&node: &NodeId| when.is_some_and(|when| check_of(&self.world, &self.names, node, when).is_ok());
        let (mut right, mut wrong): (Vec<NodeId>, Vec<NodeId>) =
            self.pool(among)?.into_iter().partition(is_right);
        let (least, most) = among.count.unwrap_or((1, u32::MAX));
        let mut chance = self.chance.borrow_mut();
        chance.shuffle(&mut right);
        chance.shuffle(&mut wrong);
        let all = u64::from(most).min((wrong.len() + 1) as u64);
        let count = chance.between(u64::from(least).min(all), all) as usize;
        let none_is_right = has_otherwise && (right.is_empty() || chance.below(count as u64 + 1) == 0);
        right.truncate(usize::from(!none_is_right));
        wrong.truncate(count - right.len());
        right.append(&mut wrong);
        if right.len() < least as usize {
            return Err(t!("there are too few nodes for these choices").into());
        }
        right.order_by(Ord::cmp);
        Ok(right)
    }

    /// Gives the nodes among the choices the names `right` and `wrong`.
    fn name_choices(&mut self, asked: &PendingQuestion, answer: &str) {
        let nodes = |is_right: bool| {
            let choices = asked.about.iter().zip(&asked.question.choices);
            choices
                .filter(|(_, choice)| (choice.text == answer) == is_right)
                .filter_map(|(node, _)| *node)
                .collect()
        };
        self.names.insert(RIGHT.to_owned(), nodes(true));
        self.names.insert(WRONG.to_owned(), nodes(false));
    }

    /// The state that decides the answer: the one at the question, or the present one.
    fn state_for<'a>(&'a self, asked: &'a PendingQuestion) -> (&'a World, &'a Names) {
        match &asked.deciding_state {
            Some(state) => (&state.world, &state.names),
            None => (&self.world, &self.names),
        }
    }

    /// The text of the right choice. Exactly one choice must be right.
    fn right_choice(&self, asked: &PendingQuestion) -> Result<String, String> {
        let (world, names) = self.state_for(asked);
        let choices = || asked.question.choices.iter().zip(&asked.about);
        let holds = |(choice, about): &(&Choice, &Option<NodeId>)| match (&choice.when, about) {
            (Some(when), Some(node)) => check_of(world, names, *node, when).is_ok(),
            (Some(when), None) => check(world, names, when).is_ok(),
            (None, _) => false,
        };
        let otherwise = || choices().find(|(choice, _)| choice.when == Some(Condition::Otherwise));
        let mut right = choices().filter(holds);
        match (right.next().or_else(otherwise), right.next()) {
            (Some((answer, _)), None) => Ok(answer.text.clone()),
            (None, _) => Err(t!("none of the choices is right").into()),
            (Some((one, _)), Some((other, _))) => Err(t!(
                "both \u{201c}{one}\u{201d} and \u{201c}{other}\u{201d} are right",
                one = one.text,
                other = other.text
            )),
        }
    }

    /// The first of these reasons that fits the state which decides the answer.
    pub(super) fn fitting_reason<'a>(
        &self,
        asked: &PendingQuestion,
        reasons: &'a [Choice],
    ) -> Option<&'a str> {
        let (world, names) = self.state_for(asked);
        let fits = |reason: &&Choice| match &reason.when {
            None | Some(Condition::Otherwise) => true,
            Some(when) => check(world, names, when).is_ok(),
        };
        reasons.iter().find(fits).map(|reason| reason.text.as_str())
    }

    /// The right choice, with the reasons for each choice.
    pub(super) fn answer(&self, asked: &PendingQuestion) -> Result<RightAnswer, String> {
        let text = self.right_choice(asked)?;
        let (world, names) = self.state_for(asked);
        let choices = asked.question.choices.iter().zip(&asked.about);
        let why = |(choice, about): (&Choice, &Option<NodeId>)| {
            choice.when.as_ref().and_then(|when| account(world, names, *about, when)).unwrap_or_default()
        };
        let is_template = self.scenario.after.is_some() && self.scenario.task.is_none();
        let whys = if is_template { self.whys_of_template(asked) } else { choices.map(why).collect() };
        Ok(RightAnswer { text, whys })
    }

    /// Why each choice of a practice question is right or wrong. “None of them” is explained by all other choices.
    fn whys_of_template(&self, asked: &PendingQuestion) -> Vec<String> {
        let (world, names) = self.state_for(asked);
        let choices = || asked.question.choices.iter().zip(&asked.about);
        let own = |(choice, about): (&Choice, &Option<NodeId>)| {
            choice.when.as_ref().map_or_default(|when| reasons(world, &self.world, names, *about, when))
        };
        let why = |(choice, about): (&Choice, &Option<NodeId>)| {
            let is_rest = choice.when == Some(Condition::Otherwise);
            let all = if is_rest { choices().flat_map(own).collect() } else { own((choice, about)) };
            let is_first = |(place, reason): &(usize, &String)| !all[..*place].contains(reason);
            all.iter()
                .enumerate()
                .filter(is_first)
                .map(|(_, reason)| reason.as_str())
                .collect::<Vec<_>>()
                .join(" ")
        };
        choices().map(why).collect()
    }
}
