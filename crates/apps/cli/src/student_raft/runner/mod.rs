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

use recraft_trace::event::{Message, MessageKind, Node};
use recraft_trace::wire::Recorder;

use super::Options;
use super::invocation::Invocation;
use super::report::{Ending, Report, Run};
use cluster::{Cluster, Ended, NODES, Race, RunResult, Stop};
use situations::Situation;
use trouble::Trouble;

const RANDOM: &str = "random";
const RANDOM_US: u64 = 60_000_000;
const ATTEMPTS: usize = 6;

/// The values of `--only`.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    situations::ALL.iter().map(|situation| situation.name).chain([RANDOM])
}

/// What the situations so far have shown about the program. It decides which of the others are worth the time.
struct Runner<'a, 'b> {
    options: &'a Options,
    program: &'a Invocation,
    report: &'a mut Report<'b>,
    has_elected: bool,
    /// Whether the program has carried out a request. `None` before the first attempt.
    serves: Option<bool>,
    has_had_trouble: bool,
    has_had_race: bool,
}

/// What follows from the way in which a situation has ended.
struct Conclusion {
    ending: Ending,
    /// What is wrong with the program, apart from the rules.
    complaint: Option<String>,
    /// Whether more situations are worth the time.
    goes_on: bool,
}

impl Conclusion {
    const fn go_on(ending: Ending) -> Self {
        Self { ending, complaint: None, goes_on: true }
    }

    const fn give_up(why: String, complaint: Option<String>) -> Self {
        Self { ending: Ending::NotTested(why), complaint, goes_on: false }
    }
}

pub(super) fn run(options: &Options, program: &Invocation, report: &mut Report<'_>) -> Result<(), String> {
    let is_chosen = |name: &&str| {
        let is_named = options.only.iter().any(|only| only == name);
        let is_implied = if *name == RANDOM { options.random.is_some() } else { options.only.is_empty() };
        is_named || is_implied
    };
    let time = Duration::from_micros(options.random.unwrap_or(RANDOM_US));
    let random = Situation {
        name: RANDOM,
        title: "random partitions, delays and losses",
        needs_clients: false,
        play: &|cluster| random::play(cluster, time),
    };
    let mut runner = Runner {
        options,
        program,
        report,
        has_elected: false,
        serves: None,
        has_had_trouble: false,
        has_had_race: false,
    };
    let mut chosen = names().filter(is_chosen);
    for name in chosen.by_ref() {
        let situation =
            situations::ALL.into_iter().find(|situation| situation.name == name).unwrap_or(random);
        let goes_on = runner.play(situation)?;
        if !goes_on {
            break;
        }
    }
    report.not_started = chosen.collect();
    Ok(())
}

impl Runner<'_, '_> {
    /// Plays a situation, and reports it. Returns whether more situations are worth the time.
    fn play(&mut self, situation: Situation<'_>) -> Result<bool, String> {
        let run = |ending| Run { name: situation.name.to_owned(), title: situation.title.to_owned(), ending };
        if situation.needs_clients && self.serves == Some(false) {
            let ending = Ending::NotTested("the program does not answer `write` with `write_ok`".into());
            self.report.add(&run(ending), &mut Recorder::new(Vec::new()));
            return Ok(true);
        }
        let (cluster, played) = self.attempt(situation)?;

        self.has_elected |= cluster.messages().iter().any(|message| message.kind == MessageKind::Append);
        if cluster.has_served() {
            self.serves = Some(true);
        } else if situation.needs_clients && matches!(played, Err(Stop::NotReached(_))) {
            // A program that has served before can, and was only unlucky.
            self.serves.get_or_insert(false);
        }

        let Conclusion { ending, complaint, goes_on } = self.conclude(&cluster, played);
        let Ended { mut recorder, race } = cluster.end();
        self.report.add(&run(ending), &mut recorder);
        self.complain_of_race(race, situation.name);
        if let Some(complaint) = complaint {
            self.report.complain(complaint);
        }
        Ok(goes_on)
    }

    /// Only the first race is shown, because the same one usually occurs in each situation.
    fn complain_of_race(&mut self, race: Option<Race>, situation: &str) {
        let Some(Race { node, report }) = race else { return };
        if self.has_had_race {
            return;
        }
        self.has_had_race = true;
        self.report.complain(format!(
            "{} has reported a data race in the situation {situation}. Use the variable only under a lock.\n\
             The report begins with:\n    {}",
            cluster::name(node),
            report.join("\n    ")
        ));
    }

    /// Starts fresh clusters until the timers of one fit the situation. Returns the last one.
    fn attempt(&mut self, situation: Situation<'_>) -> Result<(Cluster, RunResult), String> {
        let patience = self.options.patience.map(Duration::from_micros);
        let mut attempts = 0;
        loop {
            let mut cluster = Cluster::start(self.program, situation.name, self.report.folder()?, patience)?;
            let played = (situation.play)(&mut cluster);
            attempts += 1;
            if !matches!(played, Err(Stop::Missed)) || attempts == ATTEMPTS {
                return Ok((cluster, played));
            }
            self.complain_of_race(cluster.end().race, situation.name);
        }
    }

    fn conclude(&mut self, cluster: &Cluster, played: RunResult) -> Conclusion {
        let messages = cluster.messages();
        match played {
            // The report finds the broken rule in the messages.
            Ok(()) | Err(Stop::Broken) => {
                Conclusion::go_on(Ending::Played(format!("{} messages", messages.len())))
            }
            Err(Stop::Interrupted) => Conclusion::give_up("you stopped it".into(), None),
            Err(Stop::Missed) => {
                Conclusion::go_on(Ending::NotReached(format!("it did not come about in {ATTEMPTS} attempts")))
            }
            Err(Stop::NotReached(why)) if !self.has_elected => {
                Conclusion::give_up(why, Some(with_errors(cluster, NODES[0], why_no_leader(messages))))
            }
            // Each further situation would wait for this request in vain.
            Err(Stop::NotReached(_)) if hides_its_elections(messages) => {
                let sentence = "no RequestVote was recognised. A candidate must send one with `term` and `last_log_index`.";
                Conclusion::give_up("a message was not understood".into(), Some(sentence.into()))
            }
            Err(Stop::NotReached(why)) => Conclusion::go_on(Ending::NotReached(why)),
            Err(Stop::Trouble(node, trouble)) => self.conclude_from_trouble(cluster, node, &trouble),
        }
    }

    fn conclude_from_trouble(&mut self, cluster: &Cluster, node: Node, trouble: &Trouble) -> Conclusion {
        let name = cluster::name(node);
        let mut sentence = format!("{name} {trouble}");
        if self.program.runs_make() && !self.has_elected {
            sentence += ". If make starts the tests of a course, go to the folder of your lab, or add --labrpc FILE.go";
        }
        // A program that works at first can fail in one situation only. So it gets one more chance.
        let goes_on = cluster.has_served() && !self.has_had_trouble;
        self.has_had_trouble = true;
        Conclusion {
            ending: Ending::NotTested(format!("{name} could not continue")),
            complaint: Some(with_errors(cluster, node, &sentence)),
            goes_on,
        }
    }
}

/// Whether the program has a leader, but its requests for votes are not understood.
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
    } else if !has(|message| message.kind == MessageKind::VoteResponse && message.ok != Some(false)) {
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
