//! `recraft trace --experiment`: prints the experiment for an outage. All other words go to the standard error output.

use clap::{Args, ValueEnum};
use recraft_experiment::outage::{Answers, Fault, Questions, Refusal, from_log, rule_for_timers};
use recraft_scenario::{time_of, time_text};
use recraft_trace::incident::{Incident, incidents, main_incident};
use recraft_trace::rules::broken;
use recraft_trace::wall_clock::WallClock;
use recraft_trace::words::leaders::{Period, no_leader};
use recraft_trace::words::timeline::{beginning_us, earlier_beginning};
use recraft_trace::{System, Timers};

use super::Analysis;

#[derive(Debug, Args)]
#[group(id = "of-experiment")]
pub(super) struct Options {
    /// Print an experiment that plays an outage of the log, for `recraft what-if -`
    #[arg(long, conflicts_with_all = ["json", "quiet"])]
    pub(super) experiment: bool,
    /// Which outage: its number from 1, or the beginning of its time, such as 07:52:44 (default: the longest that
    /// can be simulated, preferably not one during cluster setup)
    #[arg(long, requires = "experiment", value_name = "WHICH")]
    outage: Option<String>,
    /// What happened to the leader, if the log does not show it
    #[arg(long, requires = "experiment")]
    fault: Option<FaultName>,
    /// The heartbeat, and the shortest and longest election timeout, if the log does not show them: 100ms,1s,2s
    #[arg(long, requires = "experiment", value_name = "TIMES", value_parser = timers)]
    timers: Option<Timers>,
    /// Give the nodes the names of your servers. Then links and charts of the experiment contain them, too
    #[arg(long, requires = "experiment")]
    names: bool,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum FaultName {
    Crash,
    Freeze,
    CutOff,
}

fn timers(text: &str) -> Result<Timers, &'static str> {
    let times: Vec<Option<u64>> = text.split(',').map(|time| time_of(time.trim())).collect();
    match times[..] {
        [Some(heartbeat_us), Some(shortest_timeout_us), Some(longest_timeout_us)] => {
            Ok(Timers { heartbeat_us, shortest_timeout_us, longest_timeout_us })
        }
        _ => Err("write three times with their units, such as 100ms,1s,2s"),
    }
}

pub(super) fn text(analysis: &Analysis<'_>, options: &Options) -> Result<String, String> {
    let trace = analysis.trace;
    for caveat in recraft_trace::words::caveats(trace) {
        eprintln!("{}", crate::files::printable(&caveat));
    }
    let all = incidents(trace);
    let place = choose(analysis, &all, options.outage.as_deref())?;
    let incident = &all[place];
    let when = beginning(analysis, incident).map_or_default(|time| format!(", at {time}"));
    let what = crate::files::printable(&no_leader(trace, &incident.gap));
    eprintln!("outage {} of {}{when}: {what}", place + 1, all.len());

    if broken(&analysis.findings).next().is_some() {
        eprintln!("this log breaks a rule of Raft; without --experiment, you see which");
    }
    if let Ok(failover) = incident.failover() {
        let asked = Questions::about(trace, failover);
        if options.timers.is_some() && !asked.timers {
            eprintln!(
                "--timers is not used: the log shows the timers, or this outage does not depend on them"
            );
        }
        if options.fault.is_some() && asked.faults.is_empty() {
            eprintln!("--fault is not used: the log shows what happened to the leader");
        }
    }
    let fault = options.fault.map(|name| match name {
        FaultName::Crash => Fault::Crash,
        FaultName::Freeze => Fault::Freeze,
        FaultName::CutOff => Fault::CutOff,
    });
    let answers = Answers { timers: options.timers, fault, shows_names: options.names };
    from_log(trace, &all, place, answers).map_err(|refusal| match refusal {
        Refusal::Unplayable(why) => why.words(),
        Refusal::BadTimers => format!("--timers: {}", rule_for_timers()),
        Refusal::Unanswered(open) => ask(open, trace.system),
    })
}

/// The place of the outage that the user means.
fn choose(analysis: &Analysis<'_>, all: &[Incident], which: Option<&str>) -> Result<usize, String> {
    let playable = main_incident(all, |incident| incident.failover().is_ok());
    let longest =
        playable.or_else(|| main_incident(all, |_| true)).ok_or("the log shows no time without a leader")?;
    let Some(which) = which else { return Ok(longest) };
    if let Ok(number) = which.parse::<usize>() {
        if !(1..=all.len()).contains(&number) {
            return Err(format!("--outage: the outages are 1 to {}", all.len()));
        }
        return Ok(number - 1);
    }
    let is_meant =
        |place: &usize| analysis.clock(all[*place].gap.from).is_some_and(|time| time.starts_with(which));
    let mut meant: Vec<usize> = (0..all.len()).filter(is_meant).collect();
    if meant.is_empty() {
        // The timeline and the list of leaders can show another time than the first line of an outage, and its date.
        let clock = WallClock::of(analysis.trace);
        let begins = |index: &usize| {
            beginning_us(analysis.trace, &all[*index].gap)
                .is_some_and(|us| clock.time(us).starts_with(which) || clock.moment(us).starts_with(which))
        };
        meant.extend((0..all.len()).filter(begins));
    }
    match meant[..] {
        [only] => Ok(only),
        [] => {
            Err(format!("--outage: no outage begins at {which}; without --experiment, you see their times"))
        }
        [first, .., last] => Err(format!(
            "--outage: several outages begin at {which}; give a more exact time, or a number from {} to {}",
            first + 1,
            last + 1
        )),
    }
}

fn ask_for_timers(system: Option<System>) -> String {
    let question = "the log names no timers, or different ones; add the heartbeat, and the shortest and longest election timeout";
    if let Some(system) = system
        && let Some(timers) = system.default_timers()
    {
        let times =
            [timers.heartbeat_us, timers.shortest_timeout_us, timers.longest_timeout_us].map(time_text);
        return format!("{question}. For the defaults of {}: --timers {}", system.name(), times.join(","));
    }
    format!("{question}. For example: --timers 100ms,1s,2s")
}

fn ask(open: Questions, system: Option<System>) -> String {
    let for_timers = ask_for_timers(system);
    let mut lines = Vec::new();
    if open.timers {
        lines.push(for_timers.as_str());
    }
    if open.faults == [Fault::CutOff] {
        lines.push(
            "the leader still ran, but a majority did not respond; if it was cut off, add --fault cut-off",
        );
    } else if !open.faults.is_empty() {
        lines.push("the log does not show why the leader became silent; add --fault freeze, --fault cut-off or --fault crash");
    }
    lines.join("\n")
}

/// When an outage begins, as the list of leaders shows it.
fn beginning(analysis: &Analysis<'_>, incident: &Incident) -> Option<String> {
    earlier_beginning(analysis.trace, Period::NoLeader(&incident.gap))
        .or_else(|| analysis.clock(incident.gap.from))
}
