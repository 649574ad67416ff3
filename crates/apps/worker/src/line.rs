//! Carries out a line of the scenario language on a run that the user is watching.

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_scenario::model::{Instruction, Step};
use recraft_scenario::player::Player;
use recraft_scenario::{parse, write};
use recraft_sim::command::Command;
use recraft_sim::run::Run;

use crate::ask::Answer;
use crate::serve::flaws;

/// The result of this line in this run at this time. It is [`Answer::Commands`] or [`Answer::Reached`]. If
/// the line fails, it is [`Answer::Checked`] or [`Answer::Failed`].
///
/// This writes the run as a scenario, adds the line at its end, and plays the scenario. So the line means
/// exactly the same as in a scenario. `crash the leader of c1` crashes the present leader, and a changed
/// setting keeps the others. While the line waits, the later commands of the run are carried out, too.
pub(crate) fn line(run: &Run, Moment { at_us, given }: Moment, line: &str) -> Answer {
    let mut so_far = run.clone();
    let later = so_far.commands.split_off(given.min(run.commands.len()));
    let mut text = write(&so_far, at_us);
    let lines = text.lines().count();
    text.push_str(line);
    let scenario = match parse(&text) {
        Ok(scenario) => scenario,
        Err(errors) => {
            let mut flaws = flaws(errors);
            flaws.iter_mut().for_each(|flaw| flaw.line = flaw.line.saturating_sub(lines as u32).max(1));
            return Answer::Checked(flaws);
        }
    };
    let waits = match scenario.steps.last() {
        Some(Step { line, instruction: Instruction::Do { .. } }) if *line > lines => false,
        Some(Step { line, instruction: Instruction::Until { .. } }) if *line > lines => true,
        _ => {
            return Answer::Failed(
                t!("This line does not do anything to a run. Only commands are allowed here.").into(),
            );
        }
    };
    let mut player = Player::new(&scenario);
    while player.next_step().is_some_and(|step| step.line <= lines) {
        player.step();
    }
    if waits {
        player.expect_commands(later);
    }
    player.step();
    let report = player.finish();
    let last = report.told.last().filter(|told| told.line > lines);
    if let Some(why) = last.and_then(|told| told.failure()) {
        return Answer::Failed(why.to_owned());
    }
    if waits {
        return Answer::Reached(report.world.now_us());
    }
    let commands = report.run.commands.into_iter().skip(so_far.commands.len());
    Answer::Commands(commands.map(|timed| timed.command).collect::<Vec<Command>>())
}

#[cfg(test)]
mod tests {
    use recraft_protocol::settings::Extensions;
    use recraft_protocol::types::NodeId;
    use recraft_sim::command::TimedCommand;
    use recraft_sim::presets::Preset;

    use super::*;

    const fn at(at_us: u64, given: usize) -> Moment {
        Moment { at_us, given }
    }

    fn commands(run: &Run, at_us: u64, text: &str) -> Vec<Command> {
        match line(run, at(at_us, run.commands.len()), text) {
            Answer::Commands(commands) => commands,
            other => panic!("{text}: {other:?}"),
        }
    }

    #[test]
    fn a_line_uses_the_state_of_its_moment() {
        let run = Preset::Three.run(3);
        let leader = run.play(1_000_000).clusters()[0].leader.expect("somebody leads");
        assert_eq!(commands(&run, 1_000_000, "crash the leader of c1"), [Command::Crash { node: leader }]);
        assert_eq!(commands(&run, 0, "crash n2"), [Command::Crash { node: NodeId(2) }]);
    }

    #[test]
    fn until_returns_the_time_when_its_condition_is_met() {
        let run = Preset::Three.run(3);
        let Answer::Reached(at_us) = line(&run, at(0, 0), "until c1 has a leader") else {
            panic!("it is reached")
        };
        assert!(run.play(at_us).clusters()[0].leader.is_some());
        assert!(run.play(at_us - 1).clusters()[0].leader.is_none());
        assert!(matches!(line(&run, at(0, 0), "until c2 has a leader within 1s"), Answer::Failed(_)));
    }

    #[test]
    fn until_sees_what_the_run_will_do() {
        let mut run = Preset::Three.run(3);
        let crash = |at_us, node| TimedCommand { at_us, command: Command::Crash { node: NodeId(node) } };
        run.commands = vec![crash(100_000, 1), crash(700_000, 2)];
        let until = |given, at_us, text| line(&run, at(at_us, given), text);
        assert_eq!(until(0, 0, "until n1 is down"), Answer::Reached(100_000));
        assert_eq!(until(0, 0, "until n2 is down"), Answer::Reached(700_000));
        assert_eq!(until(1, 200_000, "until n2 is down"), Answer::Reached(700_000));
        assert!(matches!(until(1, 200_000, "until n3 is down within 2s"), Answer::Failed(_)));
        assert!(matches!(until(1, 200_000, "until n2 is down within 100ms"), Answer::Failed(_)));
        // A command sees only the present.
        assert!(matches!(until(1, 200_000, "restart n2"), Answer::Failed(_)));
    }

    #[test]
    fn a_new_setting_keeps_earlier_settings() {
        let mut run = Preset::Three.run(3);
        for text in ["set pre-vote on", "set check quorum on"] {
            let given = commands(&run, 0, text);
            run.commands.extend(given.into_iter().map(|command| TimedCommand { at_us: 0, command }));
        }
        let Extensions { pre_vote, check_quorum, .. } = run.play(0).settings().extensions;
        assert!(pre_vote && check_quorum);
    }

    #[test]
    fn a_line_without_a_command_is_refused_with_a_reason() {
        let run = Preset::Three.run(3);
        for text in ["after 5ms", "say \"hello\"", "", "# nothing", "expect n1 leads"] {
            assert!(matches!(line(&run, at(0, 0), text), Answer::Failed(_)), "{text}");
        }
        assert!(matches!(line(&run, at(0, 0), "crash the leader of c1"), Answer::Failed(_)));
        let Answer::Checked(flaws) = line(&run, at(1_000, 0), "crush n1") else { panic!("it was read") };
        assert_eq!((flaws[0].line, flaws[0].column), (1, 1));
    }
}
