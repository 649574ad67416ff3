//! Tells authors what is wrong with their moves. Only the run shows it, so this plays the scenario and each solution.

use recraft_i18n::t;
use recraft_lesson::YourMove;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::order::Order as _;

use super::{Challenge, Ending, presses};
use crate::model::{Instruction, Order, Scenario, Step, Who};
use crate::player::Telling;
use crate::task::ActionKind;
use crate::{Warning, play_in_its_edition};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Review {
    pub warnings: Vec<Warning>,
    /// The challenges that cannot start, or whose solution does not win.
    pub failures: Vec<Warning>,
}

#[must_use]
pub fn review(scenario: &Scenario) -> Review {
    let mut review = Review::default();
    if !scenario.has_moves() {
        return review;
    }
    let report = play_in_its_edition(scenario);
    let flashbacks =
        scenario.steps.iter().filter(|step| step.challenge().is_some_and(|it| it.flashback.is_some()));
    let lines_of_flashbacks: Vec<usize> = flashbacks.map(|step| step.line).collect();
    for told in &report.told {
        if let Some(why) = told.failure()
            && lines_of_flashbacks.contains(&told.line)
        {
            review.failures.push(Warning::new(told.line, why.to_owned()));
        }
        if matches!(&told.what, Telling::Said { your_move: Some(YourMove::Guided(presses)), .. } if presses.is_empty())
        {
            let what = t!(
                "this move has no gesture, so readers see only a caption. Put a command such as `crash n1` directly after it, or write `say`"
            );
            review.warn(told.line, what.into());
        }
    }
    for challenge in Challenge::all(scenario.in_edition(report.run.setup.edition)) {
        review.look_at_actions(&challenge);
        review.look_at_nodes(&challenge);
        if challenge.is_toy() {
            review.look_at_toy(&challenge);
        } else {
            review.look_at_goals(&challenge);
        }
    }
    review.warnings.order_by_key(|warning| warning.line);
    review
}

impl Review {
    /// `repeat` makes several moves of one line.
    fn warn(&mut self, line: usize, what: String) {
        let warning = Warning::new(line, what);
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    /// A kind of action needs a gesture of its own, or a command of the solution for its button.
    fn look_at_actions(&mut self, challenge: &Challenge) {
        let task = challenge.task();
        if challenge.actions_max() == 0 {
            self.warn(task.line, t!("with `at most 0 actions`, readers cannot do anything").into());
        }
        let solution = challenge.solution().unwrap_or_default();
        for &kind in task.allowed.iter().filter(|kind| !kind.has_gesture()) {
            let mut own = solution.iter().filter(|timed| ActionKind::of(&timed.command) == kind);
            if own.all(|timed| presses(&timed.command, challenge.world()).is_empty()) {
                let what = t!(
                    "readers have no gesture to {do_it}. Use such a command in the solution, so that it gets a button, or remove it from `allow`",
                    do_it = kind.label()
                );
                self.warn(task.line, what);
            }
        }
    }

    /// In an attempt, a line with an unknown node does not fail. It only has no effect.
    fn look_at_nodes(&mut self, challenge: &Challenge) {
        // The solution and the lab's own steps can bring new nodes.
        let played = challenge.play(challenge.solution().unwrap_or_default());
        let mut run = challenge.run().clone();
        run.commands.extend(played.commands);
        let world = run.play(played.outlook.end_us);

        // A step that the solution does not reach can still bring a node in another attempt.
        let added: Vec<NodeId> = challenge.meanwhile().iter().filter_map(new_spare).collect();

        let task = challenge.task();
        let of_goals = task.goals.iter().chain(&task.never).map(|goal| (goal.line, goal.condition.nodes()));
        let of_steps = challenge.meanwhile().iter().map(|step| (step.line, nodes_of(&step.instruction)));
        for (line, nodes) in of_goals.chain(of_steps) {
            for who in nodes {
                if let Who::Node(id) = who
                    && world.server(*id).is_none()
                    && !added.contains(id)
                {
                    self.warn(line, t!("there is no {id}", id = world.names().of(*id)));
                }
            }
        }
    }

    fn look_at_toy(&mut self, toy: &Challenge) {
        let task = toy.task();
        if !task.hints.is_empty() || !task.never.is_empty() || toy.learned().is_some() {
            let what = t!("without a `goal`, a challenge shows no `hint`, `never` or `learned`");
            self.warn(task.line, what.into());
        }
        if let (Some(line), Err(why)) = (task.solution_line, toy.solution()) {
            self.failures.push(Warning::new(line, t!("the solution cannot be played: {why}", why)));
        }
    }

    fn look_at_goals(&mut self, challenge: &Challenge) {
        let task = challenge.task();
        if challenge.play(&[]).outlook.ending == Ending::Won {
            self.warn(task.line, t!("this challenge is won without any action").into());
        }
        let Some(line) = task.solution_line else {
            return self.warn(task.line, t!("this challenge has no solution, so it has no “Show me”").into());
        };
        if let Some(what) = why_solution_fails(challenge) {
            self.failures.push(Warning::new(line, what));
        }
    }
}

fn new_spare(step: &Step) -> Option<NodeId> {
    match step.instruction {
        Instruction::Do { order: Order::Plain(Command::AddSpare { node }), .. } => Some(node),
        _ => None,
    }
}

/// The nodes for which a step waits, which it asks, or to which it gives one of the usual faults.
fn nodes_of(instruction: &Instruction) -> Vec<&Who> {
    match instruction {
        Instruction::Until { condition, .. } => condition.nodes(),
        Instruction::Do { order, trying: false } => match order {
            Order::Crash(nodes)
            | Order::Restart(nodes)
            | Order::Pause(nodes)
            | Order::Resume(nodes)
            | Order::LoseDisk(nodes)
            | Order::TimeOut(nodes)
            | Order::Isolate { nodes, .. } => nodes.iter().collect(),
            Order::Partition(groups) => groups.iter().flatten().collect(),
            Order::Links { links, .. } => {
                links.iter().flat_map(|link| link.to.iter().chain([&link.from])).collect()
            }
            Order::AskAt { node, .. } | Order::PlaceClients { beside: node, .. } => vec![node],
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

fn why_solution_fails(challenge: &Challenge) -> Option<String> {
    let task = challenge.task();
    let actions = match challenge.solution() {
        Ok(actions) => actions,
        Err(why) => return Some(t!("the solution cannot be played: {why}", why)),
    };
    if let Some(kind) =
        actions.iter().map(|timed| ActionKind::of(&timed.command)).find(|kind| !task.allows(*kind))
    {
        return Some(t!("the solution has to {do_it}, but `allow` does not have this", do_it = kind.label()));
    }
    if actions.len() > challenge.actions_max() {
        return Some(t!("the solution has more actions than the challenge allows").into());
    }
    match challenge.play(actions).outlook.ending {
        Ending::Won => None,
        Ending::Never(text) => Some(t!("the solution does not win. It ends with “{text}”", text)),
        Ending::TimeIsUp => Some(t!("the solution does not win before the time is up").into()),
        Ending::Rests => Some(t!("the solution does not reach the goal").into()),
    }
}
