//! The explorer: what to search for, the progress of the search, and the result. A worker does the search
//! itself.

use std::rc::Rc;

use recraft_explain::words::{checks, sentence, violations};
use recraft_i18n::{NUMBERS, t, tn};
use recraft_protocol::types::NodeId;
use recraft_search::explore::goals::shown_in;
use recraft_search::explore::hunt::{Find, Found};
use recraft_search::form::Form;
use recraft_search::search_job::Report;
use recraft_sim::event::Event;

use super::goals::found;

/// The name of a limit.
pub fn effort_title(place: usize) -> &'static str {
    match place {
        0 => t!("100 runs"),
        1 => t!("1,000 runs"),
        _ => t!("10,000 runs"),
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Search {
    pub form: Form,
    /// When the current search started, in milliseconds of real time.
    began_ms: Option<f64>,
    /// The progress of the search or its result. Empty before the first search.
    pub words: String,
    /// The found run. The search may still make it shorter.
    pub find: Option<Rc<FindCard>>,
}

impl Search {
    pub fn begin(&mut self, now_ms: f64) {
        (self.began_ms, self.words, self.find) = (Some(now_ms), t!("Searching…").into(), None);
    }

    pub const fn is_under_way(&self) -> bool {
        self.began_ms.is_some()
    }

    /// Handles a report of the search. Ignores it if no search is in progress.
    pub fn handle_report(&mut self, report: &Report, now_ms: f64) {
        let Some(began_ms) = self.began_ms else { return };
        let seconds = ((now_ms - began_ms) / 1_000.0).max(0.001);
        if let Report::Found { find: found, last } = report {
            self.find = Some(Rc::new(FindCard::of(found)));
            self.words = t!("Found a run. Making it as short as possible…").into();
            let asked = self.form.property().filter(|&asked| found.what != Found::Violated(asked));
            match asked {
                _ if !last => {}
                None => self.end(t!("Found a run, and made it as short as possible.").into()),
                Some(asked) => self.end(t!(
                    "This run does not violate “{title}”. The search stops at the first failure, and this is another one. Search random runs instead.",
                    title = checks::title(asked)
                )),
            }
            return;
        }
        self.words = words(report, seconds);
        if report.is_last() {
            self.began_ms = None;
        }
    }

    /// Ends the search, because it is finished or the user has stopped it.
    pub fn end(&mut self, words: String) {
        (self.began_ms, self.words) = (None, words);
    }
}

/// The progress of a search, or its end without a result.
fn words(report: &Report, seconds: f64) -> String {
    let rate = |done: u64| (done as f64 / seconds) as u64;
    match report {
        Report::Looked(runs) => {
            t!(
                "{runs} runs in {seconds} s ({rate} per second).",
                runs,
                seconds = seconds as u64,
                rate = rate(*runs)
            )
        }
        Report::Searched { states, waiting, depth } => t!(
            "{states} states in {seconds} s ({rate} per second). {waiting} are still to be checked. Everything up to {depth} steps is done.",
            states,
            seconds = seconds as u64,
            rate = rate(*states),
            waiting,
            depth
        ),
        Report::Shrinking { replays, commands } => {
            t!(
                "Found a run. Making it shorter: {commands} commands are left after {replays} attempts.",
                commands,
                replays
            )
        }
        Report::Untold { steps } => {
            t!(
                "Found in {steps} steps, but the safety checks do not detect it when these steps are replayed.",
                steps
            )
        }
        Report::Nothing { all: true } => {
            t!("This cannot happen: every state was checked, and nothing goes wrong in any of them.").into()
        }
        Report::Nothing { all: false } => {
            t!("Nothing found. Try a higher limit or other protocol settings.").into()
        }
        Report::Found { .. } => String::new(),
    }
}

/// A found run, described in words.
#[derive(Clone, Debug, PartialEq)]
pub struct FindCard {
    /// The run, and the time at which the result happens.
    pub find: Find,
    /// The result, as the end of "a run in which …".
    pub title: String,
    pub detail: String,
    /// The events that prove the result, with their simulated times in microseconds.
    pub evidence: Vec<(u64, String)>,
    /// The number of nodes and commands, and the length.
    pub size: String,
    pub node: Option<NodeId>,
}

impl FindCard {
    /// Describes a found run. This plays the run again to read the result from its events.
    pub fn of(find: &Find) -> Self {
        let mut detail = String::new();
        let mut evidence = Vec::new();
        let mut node = None;
        match &find.what {
            Found::Violated(property) => {
                let world = find.run.play(find.at_us);
                if let Some(violation) = world.checks().status(*property).violations.first() {
                    detail = violations::detail(&violation.what, NUMBERS);
                    node = violation.nodes.first().copied();
                    let proves = |event: &&Event| violation.events.contains(&event.seq);
                    evidence = world.events().filter(proves).map(told).collect();
                }
            }
            Found::Shown(situation) => {
                let event = shown_in(&find.run, *situation, find.at_us);
                node = event.as_ref().and_then(|event| sentence(event, NUMBERS).nodes.first().copied());
                evidence = event.as_ref().map(told).into_iter().collect();
            }
            Found::Lost(what) | Found::Stuck(what) => detail.clone_from(what),
        }
        let setup = &find.run.setup;
        let nodes = setup.clusters.iter().map(|cluster| cluster.members.len()).sum::<usize>();
        let size = format!(
            "{}, {}, {} ms",
            tn!(nodes + setup.spares.len(), "{count} node", "{count} nodes"),
            tn!(find.run.commands.len(), "{count} command", "{count} commands"),
            find.at_us / 1_000
        );
        Self { find: find.clone(), title: found(&find.what), detail, evidence, size, node }
    }

    /// The moment just before the result happens.
    pub const fn before_us(&self) -> u64 {
        self.find.at_us.saturating_sub(1)
    }
}

fn told(event: &Event) -> (u64, String) {
    (event.at_us, sentence(event, NUMBERS).text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_checks::Property;
    use recraft_protocol::mistakes::{Mistake, Mistakes};
    use recraft_protocol::settings::Settings;
    use recraft_search::explore::goals::Situation;
    use recraft_search::explore::hunt::Goal;

    fn search(form: Form, mistake: Option<Mistake>) -> Search {
        let mistakes = mistake.map_or(Mistakes::NONE, Mistakes::only);
        let search_job = form.search_job(Settings { mistakes, ..Settings::default() }, String::new(), 1);
        let mut explorer = Search { form, ..Search::default() };
        explorer.begin(1_000.0);
        search_job.play(&mut |report| explorer.handle_report(&report, 3_000.0));
        explorer
    }

    #[test]
    fn a_violation_is_found_and_explained() {
        let form = Form { goal: Goal::Violation(Property::NoDoubleVote), ..Search::default().form };
        let explorer = search(form, Some(Mistake::ForgetVoteAtRestart));
        let card = explorer.find.as_ref().expect("something is found");
        assert_eq!(card.title, "“No double vote” is violated");
        assert_eq!(card.evidence.len(), 2, "two votes: {:?}", card.evidence);
        // A candidate votes for itself.
        let votes = |text: &str| text.contains("votes for") || text.contains("starts an election");
        assert!(card.evidence.iter().all(|(_, text)| votes(text)), "{:?}", card.evidence);
        assert!(card.node.is_some() && !card.detail.is_empty() && card.before_us() < card.find.at_us);
        assert!(!explorer.is_under_way());
    }

    #[test]
    fn a_search_finds_the_event_that_reaches_its_goal() {
        let form = Form { goal: Goal::Situation(Situation::TwoLeaders), ..Search::default().form };
        let explorer = search(form, None);
        let card = explorer.find.as_ref().expect("something is found");
        assert_eq!(card.title, "a cluster has two leaders at once, in different terms");
        assert_eq!(card.evidence.len(), 1);
        assert_eq!(card.evidence[0].0, card.find.at_us);
    }

    #[test]
    fn a_stopped_search_ignores_later_reports() {
        let mut explorer = Search::default();
        explorer.begin(0.0);
        explorer.handle_report(&Report::Looked(50), 2_000.0);
        assert!(explorer.is_under_way());
        assert_eq!(explorer.words, "50 runs in 2 s (25 per second).");
        explorer.end("Stopped.".into());
        let over = explorer.clone();
        assert_eq!((over.is_under_way(), over.words.as_str(), &over.find), (false, "Stopped.", &None));
        explorer.handle_report(&Report::Nothing { all: true }, 3_000.0);
        assert_eq!(explorer, over);
    }
}
