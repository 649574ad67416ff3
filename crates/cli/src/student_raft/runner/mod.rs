//! Starts a program that speaks Maelstrom's protocol three times, and leads it through situations.
//!
//! Each situation gets a fresh cluster. They run one after another, because some programs use a whole core.

mod clients;
mod cluster;
mod load;
mod process;
mod random;
mod situations;
mod trouble;

use std::time::Duration;

use recraft_trace::event::{Kind, Message, Node};

use super::Options;
use super::invocation::Invocation;
use super::report::{Ending, Report, Run};
use cluster::{Cluster, NODES, Played, Stop};

const RANDOM: &str = "random";
const RANDOM_US: u64 = 60_000_000;
const ATTEMPTS: usize = 6;

/// The values of `--only`.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    situations::ALL.iter().map(|situation| situation.name).chain([RANDOM])
}

struct Runner<'a, 'b> {
    options: &'a Options,
    program: &'a Invocation,
    report: &'a mut Report<'b>,
    has_elected: bool,
    /// Whether the program has carried out a request. `None` before the first attempt.
    serves: Option<bool>,
    has_had_trouble: bool,
}

pub(super) fn run(options: &Options, program: &Invocation, report: &mut Report<'_>) -> Result<(), String> {
    let is_chosen = |name: &&str| {
        let is_named = options.only.iter().any(|only| only == name);
        let is_implied = if *name == RANDOM { options.random.is_some() } else { options.only.is_empty() };
        is_named || is_implied
    };
    let time = Duration::from_micros(options.random.unwrap_or(RANDOM_US));
    let mut runner =
        Runner { options, program, report, has_elected: false, serves: None, has_had_trouble: false };
    let mut chosen = names().filter(is_chosen);
    for name in chosen.by_ref() {
        let goes_on = match situations::ALL.iter().find(|situation| situation.name == name) {
            Some(it) => runner.play((name, it.title), it.needs_clients, &it.play)?,
            None => runner.play((name, "random partitions, delays and losses"), false, &|cluster| {
                random::play(cluster, time)
            })?,
        };
        if !goes_on {
            break;
        }
    }
    report.not_started = chosen.collect();
    Ok(())
}

impl Runner<'_, '_> {
    /// Returns whether more situations are worth the time.
    fn play(
        &mut self,
        (name, title): (&str, &str),
        needs_clients: bool,
        play: &dyn Fn(&mut Cluster) -> Played,
    ) -> Result<bool, String> {
        let run = |ending| Run { name: name.to_owned(), title: title.to_owned(), ending };
        if needs_clients && self.serves == Some(false) {
            let ending = Ending::NotTested("the program does not answer `write` with `write_ok`".into());
            self.report.add(&run(ending), &mut recraft_trace::wire::Recorder::new(Vec::new()));
            return Ok(true);
        }
        let patience = self.options.patience.map(Duration::from_micros);
        let mut attempts = 1..ATTEMPTS;
        let (cluster, played) = loop {
            let mut cluster = Cluster::start(self.program, name, self.report.folder()?, patience)?;
            let played = play(&mut cluster);
            if !matches!(played, Err(Stop::Missed)) || attempts.next().is_none() {
                break (cluster, played);
            }
        };
        self.has_elected |= cluster.messages().iter().any(|message| message.kind == Kind::Append);
        if cluster.has_served()
            || (needs_clients && self.serves.is_none() && matches!(played, Err(Stop::NotReached(_))))
        {
            self.serves = Some(cluster.has_served());
        }
        let (ending, trouble, goes_on) = match played {
            Ok(()) | Err(Stop::Broken) => {
                (Ending::Played(format!("{} messages", cluster.messages().len())), None, true)
            }
            Err(Stop::Interrupted) => (Ending::NotTested("you stopped it".into()), None, false),
            Err(Stop::Missed) => {
                (Ending::NotReached(format!("it did not come about in {ATTEMPTS} attempts")), None, true)
            }
            Err(Stop::NotReached(why)) if !self.has_elected => {
                let sentence = why_no_leader(cluster.messages());
                (Ending::NotTested(why), Some(with_errors(&cluster, NODES[0], sentence)), false)
            }
            // Each further situation would wait for this request in vain.
            Err(Stop::NotReached(_)) if hides_its_elections(cluster.messages()) => {
                let sentence = "no RequestVote was recognised. A candidate must send one with `term` and `last_log_index`.";
                (Ending::NotTested("a message was not understood".into()), Some(sentence.into()), false)
            }
            Err(Stop::NotReached(why)) => (Ending::NotReached(why), None, true),
            Err(Stop::Trouble(node, what)) => {
                let mut sentence = format!("{} {what}", cluster::name(node));
                if self.program.runs_make() && !self.has_elected {
                    sentence += ". If make starts the tests of a course, go to the folder of your lab, or add --labrpc FILE.go";
                }
                // A program can fail in one situation only.
                let goes_on = cluster.has_served() && !std::mem::replace(&mut self.has_had_trouble, true);
                let why = format!("{} could not go on", cluster::name(node));
                (Ending::NotTested(why), Some(with_errors(&cluster, node, &sentence)), goes_on)
            }
        };
        let mut recorder = cluster.end();
        self.report.add(&run(ending), &mut recorder);
        if let Some(trouble) = trouble {
            self.report.complain(trouble);
        }
        Ok(goes_on)
    }
}

fn hides_its_elections(messages: &[Message]) -> bool {
    messages.iter().any(|message| message.is_unclear) && !messages.iter().any(situations::is_vote_request)
}

/// The first step of an election that these messages do not show.
fn why_no_leader(messages: &[Message]) -> &'static str {
    let has = |is_it: fn(&Message) -> bool| messages.iter().any(is_it);
    if has(|message| message.is_unclear) {
        "no AppendEntries was recognised. A leader must send one with `term`, `prev_log_index` and `entries`"
    } else if !has(situations::is_vote_request) {
        "no node has asked for votes. A node must start an election when its timer runs out"
    } else if !has(|message| message.kind == Kind::VoteResponse && message.ok != Some(false)) {
        "no node has granted a vote. Check how a node answers a request for its vote"
    } else {
        "no node has sent an AppendEntries. A leader must send one with `term`, `prev_log_index` and `entries`"
    }
}

/// A sentence, and the end of the error output of a node.
fn with_errors(cluster: &Cluster, node: Node, sentence: &str) -> String {
    match &cluster.last_errors(node)[..] {
        [] => format!("{sentence}."),
        lines => format!(
            "{sentence}.\nThe error output of {} ends with:\n    {}",
            cluster::name(node),
            lines.join("\n    ")
        ),
    }
}
