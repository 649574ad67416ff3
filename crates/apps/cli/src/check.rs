//! `recraft check`: checks scenarios without running them. Only moves and tasks are played: with their solutions, and without any
//! action.

use std::path::{Path, PathBuf};

use clap::Args;
use recraft_protocol::types::NodeId;
use recraft_scenario::model::{Scenario, Who};
use recraft_scenario::moves::{Review, review};
use recraft_scenario::task::{Task, earlier_edition_of_solution, needs_no_action, solve};
use recraft_scenario::{play, variants};

use crate::files::{Bad, complain, load_whole, print};
use crate::verdict::{Verdict, advise_edition};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The scenario files; - is the standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print only errors and warnings
    #[arg(short, long)]
    quiet: bool,
}

pub(crate) fn run(options: &Options) -> Verdict {
    let one = |path: &PathBuf| match load_all_parts(path) {
        Ok(scenario) => {
            if !options.quiet {
                let title = scenario.title.as_deref().unwrap_or("untitled scenario");
                let count = scenario.steps.len();
                let steps = if scenario.steps.len() == 1 { "step" } else { "steps" };
                print(&format!("{}: {title}, {count} {steps}\n", path.display()));
            }
            let Review { warnings, failures } = review(&scenario);
            for warning in scenario.warnings.iter().chain(&warnings).chain(&needs_no_action(&scenario)) {
                eprintln!("{}: line {}: warning: {}", path.display(), warning.line, warning.what);
            }
            for failure in &failures {
                eprintln!("{}: line {}: {}", path.display(), failure.line, failure.what);
            }
            if scenario.task.is_some() && check_task(path, &scenario, options.quiet) == Verdict::Failed {
                advise_edition(path, earlier_edition_of_solution(&scenario));
                return Verdict::Failed;
            }
            if failures.is_empty() {
                return Verdict::Held;
            }
            let works = |earlier: &Scenario| play(earlier).passed() && review(earlier).failures.is_empty();
            advise_edition(path, scenario.earlier_edition_where(works));
            Verdict::Failed
        }
        Err(bad) => complain(path, &bad),
    };
    let verdict = options.files.iter().map(one).max().unwrap_or(Verdict::Held);
    if verdict == Verdict::Held && !options.quiet {
        eprintln!("No errors. To see whether a scenario goes as it expects, use `recraft run`");
    }
    verdict
}

/// Loads a scenario, and also reads the parts of `one of` that its seed does not choose.
fn load_all_parts(path: &Path) -> Result<Scenario, Bad> {
    let scenario = load_whole(path)?;
    variants(&scenario.text).map_err(Bad::Text)?;
    Ok(scenario)
}

/// Warns if a goal depends on a certain node that neither the task nor the goal mentions. Then a right solution with
/// another node fails.
fn warn_of_nodes(path: &str, task: &Task) {
    for goal in task.goals.iter().chain(&task.never) {
        let nodes = goal.condition.nodes().into_iter();
        let mut named: Vec<NodeId> =
            nodes.filter_map(|who| if let Who::Node(node) = who { Some(*node) } else { None }).collect();
        named.dedup();
        let is_hidden = |node: &NodeId| {
            let name = node.to_string();
            let mut words = task
                .text
                .split(|c: char| !c.is_alphanumeric())
                .chain(goal.text.split(|c: char| !c.is_alphanumeric()));
            !words.any(|word| word == name)
        };
        // Several nodes usually stand for “each of them” or “one of them”.
        if let [node] = named[..]
            && is_hidden(&node)
        {
            eprintln!(
                "{path}: line {}: this goal depends on {node}, but the text of the task does not name it. A right solution with another node fails. You can write `a follower of c1`, which is any follower",
                goal.line
            );
        }
    }
}

/// A task must be solved by its solution.
fn check_task(path: &Path, scenario: &Scenario, quiet: bool) -> Verdict {
    let path = path.display();
    scenario.task.iter().for_each(|task| warn_of_nodes(&path.to_string(), task));
    match solve(scenario) {
        Ok(Some((_, verdict))) if verdict.is_solved() => {
            if !quiet {
                print(&format!("{path}: the solution works. {verdict}\n"));
            }
            Verdict::Held
        }
        Ok(Some((_, verdict))) => {
            eprintln!("{path}: the solution does not solve the task. {verdict}");
            Verdict::Failed
        }
        Ok(None) => {
            eprintln!(
                "{path}: this task has no solution, so nothing shows that it can be solved. Add a line `solution`, and steps that solve it"
            );
            Verdict::Held
        }
        Err(why) => {
            eprintln!("{path}: {why}");
            Verdict::Failed
        }
    }
}
