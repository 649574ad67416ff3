//! Checks every state of small worlds: `cargo run --profile native -p recraft-search --bin exhaust -- [WORLD
//! …]`.

use std::io::Write;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use recraft_protocol::mistakes::Mistake;
use recraft_search::exhaustive::recraft::{Recraft, Scope, worlds};
use recraft_search::exhaustive::search::{Progress, Search};

const USAGE: &str = "\
Checks every possible order of events in small worlds.

exhaust [OPTION …] [WORLD …]     (without a name: all worlds)

  --limit N          stop after this many states (default: 100 million)
  --mistake NAME     let every node make this deliberate mistake
  --no-symmetry      treat states as different if only the names of nodes differ
  --bound NAME=N     change a bound: last-term, elections, heartbeats, retries, crashes, losses, duplications, commands
  --help             print this help

Exit status: 0 if all worlds are safe, 1 if one is not, 2 if the command line is wrong.";

/// How many states are searched before the program looks at the clock again.
const SLICE: usize = 20_000;
const TELL_EVERY: Duration = Duration::from_secs(10);

struct Options {
    limit: usize,
    mistake: Option<Mistake>,
    symmetry: bool,
    bounds: Vec<(String, u8)>,
    worlds: Vec<worlds::Named>,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let options = match options(&arguments) {
        Ok(Some(options)) => options,
        Ok(None) => {
            println!("{USAGE}");
            return ExitCode::SUCCESS;
        }
        Err(problem) => {
            eprintln!("{problem}\n\n{USAGE}");
            return ExitCode::from(2);
        }
    };
    let mut safe = true;
    for &(name, scope) in &options.worlds {
        match scope_of(scope(), &options) {
            Ok(scope) => safe &= search(name, &scope, options.limit),
            Err(problem) => {
                eprintln!("{problem}");
                return ExitCode::from(2);
            }
        }
    }
    if safe { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn options(arguments: &[String]) -> Result<Option<Options>, String> {
    let mut options =
        Options { limit: 100_000_000, mistake: None, symmetry: true, bounds: Vec::new(), worlds: Vec::new() };
    let mut rest = arguments.iter();
    while let Some(argument) = rest.next() {
        let mut value = || rest.next().ok_or(format!("{argument} needs a value"));
        match argument.as_str() {
            "--help" => return Ok(None),
            "--no-symmetry" => options.symmetry = false,
            "--limit" => {
                let text = value()?;
                options.limit = text.parse().map_err(|_| format!("{text} is not a number"))?;
            }
            "--mistake" => {
                let name = value()?;
                options.mistake =
                    Some(Mistake::named(name).ok_or(format!("there is no mistake called {name}"))?);
            }
            "--bound" => {
                let text = value()?;
                let (name, number) = text.split_once('=').ok_or(format!("write {text} as NAME=NUMBER"))?;
                let number =
                    number.parse().map_err(|_| format!("{number} must be a number from 0 to 255"))?;
                options.bounds.push((name.to_owned(), number));
            }
            name => {
                let world = worlds::NAMED.into_iter().find(|(known, _)| *known == name);
                options.worlds.push(
                    world.ok_or(format!("there is no world called {name}; the worlds are {}", names()))?,
                );
            }
        }
    }
    if options.worlds.is_empty() {
        options.worlds = worlds::NAMED.to_vec();
    }
    Ok(Some(options))
}

fn names() -> String {
    worlds::NAMED.map(|(name, _)| name).join(", ")
}

fn scope_of(mut scope: Scope, options: &Options) -> Result<Scope, String> {
    scope.symmetry = options.symmetry;
    if let Some(mistake) = options.mistake {
        scope = worlds::with_mistake(scope, mistake);
    }
    for (name, number) in &options.bounds {
        let bounds = &mut scope.bounds;
        match name.as_str() {
            "last-term" => bounds.last_term = u32::from(*number),
            "elections" => bounds.elections = *number,
            "heartbeats" => bounds.heartbeats = *number,
            "retries" => bounds.retries = *number,
            "crashes" => bounds.crashes = *number,
            "losses" => bounds.losses = *number,
            "duplications" => bounds.duplications = *number,
            "commands" => scope.commands = worlds::writes(u32::from(*number)),
            _ => return Err(format!("there is no bound called {name}")),
        }
    }
    Ok(scope)
}

/// Searches one world, and returns whether it found no violation. It may stop at the limit, before it has
/// checked every state.
fn search(name: &str, scope: &Scope, limit: usize) -> bool {
    println!(
        "{name}: {:?}, {} commands, {} requests",
        scope.bounds,
        scope.commands.len(),
        scope.requests.len()
    );
    let began = Instant::now();
    let mut told = began;
    let mut search = Search::new(Recraft::new(scope.clone()));
    while !search.progress().done && search.progress().states < limit {
        let progress = search.advance(SLICE);
        if told.elapsed() > TELL_EVERY {
            told = Instant::now();
            println!("  {}", line(&progress, began.elapsed(), search.bytes()));
            let _ = std::io::stdout().flush();
        }
    }
    let progress = search.progress();
    println!("  {}", line(&progress, began.elapsed(), search.bytes()));
    let [hosts, messages, meetings] = search.parts_met();
    println!("  made of {hosts} hosts, {messages} messages, {meetings} meetings of the two");
    println!("  probability that a state was missed: below {:.1e}", search.chance_of_collision());
    let Some(trace) = search.found() else {
        println!(
            "  {}",
            if progress.done {
                "safe: every state was checked"
            } else {
                "safe so far: not every state was checked"
            }
        );
        return true;
    };
    println!("  unsafe after {} steps:\n{trace}", trace.actions.len());
    match trace.run(scope) {
        Some(_) => println!("  (the simulator can replay these steps)"),
        None => println!("  (the simulator cannot replay these steps)"),
    }
    false
}

fn line(progress: &Progress, elapsed: Duration, bytes: usize) -> String {
    let rate = progress.states as f64 / elapsed.as_secs_f64().max(1e-9);
    format!(
        "{:>10} states ({} waiting), {} steps, depth {}, {:.1} s, {:.0} states/s, {:.1} bytes/state",
        progress.states,
        progress.waiting,
        progress.steps,
        progress.depth,
        elapsed.as_secs_f64(),
        rate,
        bytes as f64 / progress.states.max(1) as f64
    )
}
