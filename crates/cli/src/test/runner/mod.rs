//! Starts a program that speaks Maelstrom's protocol three times, and leads it through situations.
//!
//! Each situation gets a fresh cluster. They run one after another, because some programs use a whole core.

mod cluster;
mod process;
mod random;
mod situations;

use std::time::Duration;

use recraft_trace::event::{Kind, Node};

use super::Options;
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
    report: &'a mut Report<'b>,
    has_elected: bool,
    /// Whether the program has carried out a request. `None` before the first attempt.
    serves: Option<bool>,
    has_had_trouble: bool,
}

pub(super) fn run(options: &Options, report: &mut Report<'_>) -> Result<(), String> {
    let is_named = |name: &str| options.only.iter().any(|only| only == name);
    let mut runner = Runner { options, report, has_elected: false, serves: None, has_had_trouble: false };
    for situation in
        situations::ALL.iter().filter(|situation| options.only.is_empty() || is_named(situation.name))
    {
        if !runner.play((situation.name, situation.title), situation.needs_clients, &situation.play)? {
            return Ok(());
        }
    }
    if options.random.is_some() || is_named(RANDOM) {
        let time = Duration::from_micros(options.random.unwrap_or(RANDOM_US));
        runner.play((RANDOM, "random partitions, delays and losses"), false, &|cluster| {
            random::play(cluster, time)
        })?;
    }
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
            self.report.add(run(ending), &mut recraft_trace::wire::Recorder::new(Vec::new()));
            return Ok(true);
        }
        let patience = self.options.patience.map(Duration::from_micros);
        let mut attempts = 1..ATTEMPTS;
        let (cluster, played) = loop {
            let mut cluster = Cluster::start(&self.options.command, name, self.report.folder()?, patience)?;
            let played = play(&mut cluster);
            if !matches!(played, Err(Stop::Missed)) || attempts.next().is_none() {
                break (cluster, played);
            }
        };
        let has_sent = !cluster.messages().is_empty();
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
                (Ending::NotTested(format!("it did not come about in {ATTEMPTS} attempts")), None, true)
            }
            Err(Stop::NotReached(why)) if !self.has_elected => {
                let sentence = if has_sent {
                    "no node has sent an AppendEntries. A leader must send one with `term`, `prev_log_index` and `entries`"
                } else {
                    "no node has asked for votes. A node must start an election when its timer runs out"
                };
                (Ending::NotTested(why), Some(with_errors(&cluster, NODES[0], sentence)), false)
            }
            Err(Stop::NotReached(why)) => (Ending::NotTested(why), None, true),
            Err(Stop::Trouble(node, what)) => {
                let sentence = format!("{} {what}", cluster::name(node));
                // A program can fail in one situation only.
                let goes_on = cluster.has_served() && !std::mem::replace(&mut self.has_had_trouble, true);
                let why = format!("{} could not go on", cluster::name(node));
                (Ending::NotTested(why), Some(with_errors(&cluster, node, &sentence)), goes_on)
            }
        };
        let mut recorder = cluster.end();
        if has_sent {
            self.report.add(run(ending), &mut recorder);
        }
        trouble.into_iter().for_each(|trouble| self.report.complain(trouble));
        Ok(goes_on)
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
