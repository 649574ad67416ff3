//! The JSON of `recraft run --json`. It has its own types, so that the format stays the same when the types
//! of the simulator change. `docs/run.schema.json` explains the fields. A test compares the output with
//! `docs/run.schema.json`.

mod state;

use std::collections::BTreeMap;

use recraft_checks::{Property, Violation};
use recraft_experiment::Quantity;
use recraft_explain::words::{Importance, sentence, violations};
use recraft_history::measure::{Figures, Meter};
use recraft_i18n::NUMBERS;
use recraft_protocol::types::NodeId;
use recraft_scenario::model::Scenario;
use recraft_scenario::player::{Telling, Told};
use recraft_scenario::{Report, ScenarioError, command_lines};
use recraft_sim::chance::Chance;
use recraft_sim::event::Event;
use serde::Serialize;

use crate::files::Bad;

/// The name of the format, and its version. A change that removes a field or changes its meaning needs a new
/// version. New fields do not.
const FORMAT: &str = "recraft-run";
const VERSION: u32 = 1;
/// The figures are given for at most this many faults, the last ones.
const FAULTS_MAX: usize = 1_000;

#[derive(Serialize)]
struct Document<'a> {
    format: &'static str,
    version: u32,
    file: &'a str,
    title: Option<&'a str>,
    about: &'a [String],
    passed: bool,
    edition: u32,
    seed: u64,
    #[serde(skip_serializing_if = "Chance::is_shared")]
    chance: Chance,
    ended_us: u64,
    state_hash: String,
    told: Vec<ToldJson>,
    checks: Vec<CheckJson>,
    nodes: Vec<state::NodeJson>,
    clusters: Vec<state::ClusterJson>,
    clients: Vec<state::ClientJson>,
    commands: Vec<CommandJson>,
    /// The counts have the same names as in `recraft explore --json`.
    statistics: BTreeMap<&'static str, u64>,
    measures: Measures,
    #[serde(skip_serializing_if = "Option::is_none")]
    observations: Option<Vec<EventJson>>,
}

/// `crates/analysis/experiment/README.md` defines these figures.
#[derive(Serialize)]
struct Measures {
    /// For the whole run.
    run: FiguresJson,
    after_faults: Vec<FiguresJson>,
    /// For the line `measure`.
    window: Option<FiguresJson>,
}

#[derive(Serialize)]
struct FiguresJson {
    from_us: u64,
    until_us: u64,
    longest_gap_us: Option<u64>,
    downtime_us: u64,
    without_leader_us: u64,
    elections: u64,
    requests: u64,
    latency_50_us: Option<u64>,
    latency_99_us: Option<u64>,
    /// The names of the times that are not over yet.
    open: Vec<&'static str>,
}

/// A step of the scenario with its result.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum ToldKind {
    Caption {
        text: String,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        see: Vec<String>,
    },
    Question {
        text: String,
        choices: Vec<String>,
        answer: Option<String>,
        because: Option<String>,
    },
    Answer {
        text: String,
        because: Option<String>,
    },
    Expectation {
        text: String,
        met: bool,
        instead: Option<String>,
    },
    Failure {
        text: String,
        why: String,
    },
}

#[derive(Serialize)]
struct ToldJson {
    line: usize,
    at_us: u64,
    #[serde(flatten)]
    kind: ToldKind,
}

#[derive(Serialize)]
struct CheckJson {
    property: Property,
    checked: u64,
    held: bool,
    foreseen: bool,
    violations: Vec<ViolationJson>,
}

#[derive(Serialize)]
struct ViolationJson {
    at_us: u64,
    nodes: Vec<String>,
    events: Vec<u64>,
    detail: String,
}

#[derive(Serialize)]
struct CommandJson {
    at_us: u64,
    text: String,
}

#[derive(Serialize)]
struct EventJson {
    seq: u64,
    at_us: u64,
    kind: &'static str,
    importance: &'static str,
    nodes: Vec<String>,
    text: String,
}

#[derive(Serialize)]
struct Errors<'a> {
    format: &'static str,
    version: u32,
    file: &'a str,
    errors: Vec<ErrorJson>,
}

#[derive(Serialize)]
struct ErrorJson {
    /// `None` if the file cannot be read.
    line: Option<usize>,
    column: Option<usize>,
    message: String,
}

/// The result of a run, as one line of JSON.
pub(crate) fn json(file: &str, scenario: &Scenario, report: &Report, observations: bool) -> String {
    let world = &report.world;
    let lines = command_lines(&report.run);
    let commands = report.run.commands.iter().zip(lines);
    line(&Document {
        format: FORMAT,
        version: VERSION,
        file,
        title: scenario.title.as_deref(),
        about: &scenario.about,
        passed: report.passed(),
        edition: report.run.setup.edition.into(),
        seed: report.run.setup.seed,
        chance: report.run.setup.chance,
        ended_us: world.now_us(),
        state_hash: format!("{:016x}", world.state_hash()),
        told: report.told.iter().map(|told| told_json(scenario, told)).collect(),
        checks: Property::ALL.into_iter().map(|property| check_json(report, property)).collect(),
        nodes: world.servers().map(state::node).collect(),
        clusters: world.lineage().iter().map(|record| state::cluster(world, record)).collect(),
        clients: world.clients().map(state::client).collect(),
        commands: commands.map(|(timed, text)| CommandJson { at_us: timed.at_us, text }).collect(),
        statistics: BTreeMap::from(world.statistics().counts()),
        measures: measures(report),
        observations: observations.then(|| world.events().map(event_json).collect()),
    })
}

fn measures(report: &Report) -> Measures {
    let end_us = report.world.now_us();
    let meter = Meter::of(&report.run, end_us);
    let after_faults = meter.after_faults(report.run.commands.iter(), FAULTS_MAX);
    Measures {
        run: figures_json(meter.so_far(0, end_us)),
        after_faults: after_faults.into_iter().map(|fault| figures_json(fault.figures)).collect(),
        window: report.measured.map(|measured| figures_json(measured.figures)),
    }
}

fn figures_json(figures: Figures) -> FiguresJson {
    let Figures {
        from_us,
        until_us,
        longest_gap,
        downtime,
        without_leader,
        elections,
        requests,
        latency_50,
        latency_99,
    } = figures;
    let times = [
        (Quantity::LongestGap, longest_gap),
        (Quantity::Downtime, Some(downtime)),
        (Quantity::WithoutLeader, Some(without_leader)),
        (Quantity::Latency50, latency_50),
        (Quantity::Latency99, latency_99),
    ];
    let open = times.into_iter().filter(|(_, time)| time.is_some_and(|time| time.is_open));
    FiguresJson {
        from_us,
        until_us,
        longest_gap_us: longest_gap.map(|time| time.us),
        downtime_us: downtime.us,
        without_leader_us: without_leader.us,
        elections,
        requests,
        latency_50_us: latency_50.map(|time| time.us),
        latency_99_us: latency_99.map(|time| time.us),
        open: open.map(|(quantity, _)| quantity.key()).collect(),
    }
}

/// The errors in a file, as one line of JSON.
pub(crate) fn errors(file: &str, bad: &Bad) -> String {
    let error = |error: &ScenarioError| ErrorJson {
        line: Some(error.line),
        column: Some(error.column),
        message: error.problem.to_string(),
    };
    let errors = match bad {
        Bad::Text(errors) => errors.iter().map(error).collect(),
        Bad::File(what) => vec![ErrorJson { line: None, column: None, message: what.clone() }],
    };
    line(&Errors { format: FORMAT, version: VERSION, file, errors })
}

fn line(document: &impl Serialize) -> String {
    // This cannot fail, because all keys are strings and the text stays in memory.
    serde_json::to_string(document).unwrap_or_default() + "\n"
}

fn told_json(scenario: &Scenario, told: &Told) -> ToldJson {
    let said = || scenario.text.lines().nth(told.line - 1).unwrap_or_default().trim().to_owned();
    let kind = match &told.what {
        Telling::Said { text, see, .. } => {
            ToldKind::Caption { text: text.clone(), see: see.iter().map(ToString::to_string).collect() }
        }
        Telling::Asked(question) => ToldKind::Question {
            text: question.text.clone(),
            choices: question.choices.iter().map(|choice| choice.text.clone()).collect(),
            answer: question.answer.clone(),
            because: question.because.clone(),
        },
        Telling::Revealed { answer, because, .. } => {
            ToldKind::Answer { text: answer.clone(), because: because.clone() }
        }
        Telling::Expected(met) => {
            ToldKind::Expectation { text: said(), met: met.is_ok(), instead: met.clone().err() }
        }
        Telling::Failed(why) => ToldKind::Failure { text: said(), why: why.clone() },
    };
    ToldJson { line: told.line, at_us: told.at.at_us, kind }
}

fn check_json(report: &Report, property: Property) -> CheckJson {
    let status = report.world.checks().status(property);
    let violation = |violation: &Violation| ViolationJson {
        at_us: violation.at_us,
        nodes: violation.nodes.iter().map(ToString::to_string).collect(),
        events: violation.events.clone(),
        detail: violations::with_cause(violation, NUMBERS),
    };
    CheckJson {
        property,
        checked: status.checked,
        held: status.violations.is_empty(),
        foreseen: report.foreseen.contains(&property),
        violations: status.violations.iter().map(violation).collect(),
    }
}

/// An observation, with the same sentence as in the page's event list.
fn event_json(event: &Event) -> EventJson {
    let sentence = sentence(event, NUMBERS);
    EventJson {
        seq: event.seq,
        at_us: event.at_us,
        kind: event.name(),
        importance: match sentence.importance {
            Importance::Major => "major",
            Importance::Minor => "minor",
            Importance::Detail => "detail",
        },
        nodes: sentence.nodes.iter().map(NodeId::to_string).collect(),
        text: sentence.text,
    }
}
