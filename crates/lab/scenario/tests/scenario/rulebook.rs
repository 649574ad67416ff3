//! Every claim of the rulebook: what each line's run shows with the line off and on, and which lines light up.

use std::collections::BTreeSet;
use std::path::Path;

use recraft_checks::Property;
use recraft_explain::lines::uses;
use recraft_explain::words::rulebook::source_file;
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::NodeId;
use recraft_rules::book::{Harm, Line, LineSet, Part, Rulebook, function_without};
use recraft_rules::{ChangedRules, text_of};
use recraft_scenario::library::{Entry, line_runs};
use recraft_scenario::model::Instruction;
use recraft_scenario::rulebook::{LineRun, main_violation, switches};
use recraft_scenario::{Report, parse, play, write};
use recraft_sim::command::Command;
use recraft_sim::traffic::Timestamp;
use recraft_sim::world::World;

/// Each line with a switch, and its file.
fn files() -> Vec<(Line, Entry)> {
    let file = |entry: Entry| match entry.line_run()? {
        LineRun { line, is_on: false } => Some((line, entry)),
        _ => None,
    };
    line_runs(Entry::all()).into_iter().filter_map(file).collect()
}

fn file(line: Line) -> Entry {
    files().into_iter().find(|(own, _)| *own == line).unwrap().1
}

/// Plays the commands of a file with the switches from the table.
fn played(file: &Entry, off: impl Into<LineSet>) -> Report {
    play(file.with_lines_off(off.into()).unwrap().scenario())
}

fn violated(report: &Report) -> BTreeSet<Property> {
    report.world.checks().violations().map(|violation| violation.property).collect()
}

/// The statements of a scenario that act on its run, without the switch.
fn commands(entry: &Entry, line: Line) -> Vec<String> {
    let switch = switches([line].into());
    let is_command = |statement: &&str| {
        let word = statement.split(' ').next().unwrap_or_default();
        let is_text = matches!(word, "" | "#" | "title" | "about" | "say" | "expect");
        !is_text && !switch.iter().any(|own| own == statement)
    };
    entry.source().lines().filter(is_command).map(str::to_owned).collect()
}

#[test]
fn every_switch_has_a_file_that_contains_it() {
    let files = files();
    let with_file: LineSet = files.iter().map(|(line, _)| *line).collect();
    assert_eq!(with_file, Line::ALL.into_iter().filter(|line| line.has_switch()).collect());
    for (line, file) in files {
        let switch = format!("# The switch:\n{}\n", switches([line].into()).join("\n"));
        assert!(file.source().contains(&switch), "{} must contain:\n{switch}", file.name());
    }
}

#[test]
fn without_its_line_a_run_has_exactly_the_stated_harm() {
    for (line, file) in files() {
        let report = played(&file, [line]);
        assert!(report.passed(), "{line:?}");
        let expected = file.scenario().steps.iter().flat_map(|step| match &step.instruction {
            Instruction::Expect(condition) => condition.violated(),
            _ => Vec::new(),
        });
        assert_eq!(violated(&report), expected.collect(), "{line:?}");
        assert_eq!(main_violation(file.scenario()).is_some(), line.harm() == Some(Harm::Safety), "{line:?}");
        let book = Rulebook::of(report.world.settings(), report.world.changed_rules().map(|code| &**code));
        assert_eq!(book.off, [line].into());
        // The page says what the checks have found at the last caption, and goes no further.
        let script = &file.lesson().script;
        assert_eq!(script.beats.last().map(|beat| beat.at), Some(script.end), "{line:?}");
    }
}

#[test]
fn with_its_line_the_same_commands_do_no_harm() {
    for (line, file) in files() {
        let replay = file.with_lines_off(LineSet::EMPTY).unwrap();
        let report = play(replay.scenario());
        assert!(report.passed() && violated(&report).is_empty(), "{line:?}");
        assert_eq!(commands(&replay, line), commands(&file, line), "{line:?}");
        assert_eq!(replay.lesson().script.beats.last().map(|beat| beat.at), Some(replay.lesson().script.end));
        assert_ne!(replay.title(), file.title());
        // The expectations prove the harm only if they fail without the switch.
        let unswitched = file.source().replace(&switches([line].into()).join("\n"), "");
        assert!(!play(&parse(&unswitched).unwrap()).passed(), "{line:?}");
    }
}

#[test]
fn the_function_in_the_editor_does_the_same_harm_as_the_switch() {
    for (line, file) in files() {
        let Some(rule) = line.function() else { continue };
        // The first has no text without it. Without the second, a node would still load its own snapshot.
        if matches!(line, Line::StayJoint | Line::AllSnapshots) {
            continue;
        }
        let code = format!("rules {}", write::quoted(&function_without(rule, [line].into())));
        let report =
            play(&parse(&file.source().replace(&switches([line].into()).join("\n"), &code)).unwrap());
        assert_eq!(violated(&report), violated(&played(&file, [line])), "{line:?}");
    }
}

#[test]
fn the_list_shows_whether_a_correct_function_overrides_a_mistake() {
    let mut tried = 0;
    for (line, file) in files() {
        let (Some(rule), Some(_)) = (line.function(), line.mistake()) else { continue };
        let switch = switches([line].into()).join("\n");
        let both = format!("{switch}\nrules {}", write::quoted(text_of(rule)));
        let report = play(&parse(&file.source().replace(&switch, &both)).unwrap());
        let book = Rulebook::of(report.world.settings(), ChangedRules::read(text_of(rule)).ok().as_ref());
        assert_eq!(book.off.contains(line), !violated(&report).is_empty(), "{line:?}");
        tried += 1;
    }
    assert!(tried >= 12, "{tried}");
}

#[test]
fn a_node_without_lines_1_and_2_forgets_both_its_term_and_its_vote() {
    let switches = switches([Line::KeepTerm, Line::KeepVote].into()).join("\n");
    let text = format!(
        "recraft scenario 1\nnodes 3\n{switches}\nhold everything\nn1 starts an election, reaching n2\ncrash n2\nrestart n2\n"
    );
    let report = play(&parse(&text).unwrap());
    let node = report.world.server(NodeId(2)).unwrap().node().unwrap();
    assert_eq!((node.at().term, node.voted_for()), (0, None));
}

#[test]
fn every_line_of_raft_and_recraft_lights_up_in_a_run_with_all_lines_on() {
    let mut lit = LineSet::EMPTY;
    for (_, file) in files() {
        let replay = file.with_lines_off(LineSet::EMPTY).unwrap();
        let script = &replay.lesson().script;
        for place in 0..script.beats.len() {
            let used = uses(&script.world_at(place), Timestamp::default());
            lit = lit.union(used.iter().map(|used| used.line).collect());
        }
    }
    let dark: Vec<Line> = Line::ALL
        .into_iter()
        .filter(|&line| line.group().part() != Part::More && !lit.contains(line))
        .collect();
    assert_eq!(dark, []);
}

#[test]
fn an_idle_cluster_uses_only_the_lines_about_heartbeats() {
    let mut world =
        play(&parse("recraft scenario 1\nnodes 5\nuntil everything is settled\nwait 1s\n").unwrap()).world;
    let idle = Timestamp { us: world.now_us(), seq: world.last_seq() };
    world.run_until(idle.us + 1_000_000);
    let lit: Vec<usize> = uses(&world, idle).iter().map(|used| used.line.number()).collect();
    assert_eq!(lit, [16, 20, 23]);
}

#[test]
fn the_mistakes_of_lines_4_and_6_survive_a_saved_scenario() {
    let mistakes = Mistakes::of([AnyMistake::LeadInHigherTerm, AnyMistake::AcceptLowerTerm]);
    let mut run = played(&file(Line::StepDown), [Line::StepDown, Line::OldTerm]).run;
    assert_eq!(run.setup.settings.mistakes, mistakes);
    let command = Command::SetSettings { settings: Settings::default() };
    run.commands.push(recraft_sim::command::TimedCommand { at_us: 5_000_000, command });
    let again = play(&parse(&write(&run, 5_000_000)).unwrap());
    assert_eq!(again.run, run);
    assert_eq!(World::new(again.run.setup).settings().mistakes, mistakes);
}

#[test]
fn each_line_without_a_function_names_a_file_of_the_protocol() {
    for line in Line::ALL.into_iter().filter(|line| line.function().is_none()) {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(source_file(line));
        let source = std::fs::read_to_string(&path).unwrap_or_else(|_| panic!("{}", path.display()));
        let hook =
            line.mistake().map(|mistake| format!("{mistake:?}").replace("Listed(", "").replace(')', ""));
        assert!(hook.is_none_or(|hook| source.contains(&hook)), "{line:?}");
    }
}
