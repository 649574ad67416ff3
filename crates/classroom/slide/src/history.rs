//! “How did we get here?”: the scenario that leads from empty logs to those of a slide.
//!
//! Everything is held, and each step is one by hand. Each election reaches all nodes, so they always have the same term.

use recraft_explain::safety::Rows;
use recraft_explain::words::lists::all_of;
use recraft_explain::words::past;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{NUMBERS, t, tn};
use recraft_log_solver::{Reign, State, Verdict, decide};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{NodeId, Term};
use recraft_scenario::VERSION;
use recraft_scenario::start;
use recraft_scenario::write::{operation, staged_entry};
use recraft_sim::client::MAX_CLIENTS;

use super::Slide;

impl Slide {
    /// The scenario that ends with these logs. If there is a leader, it leads `term`.
    ///
    /// # Errors
    /// Says in whole sentences why there is none.
    pub fn history(&self, term: Term) -> Result<String, String> {
        self.setup(term).map_err(|objection| objection.why)?;
        let Verdict::Possible(earliest) = &self.verdict else { return Err(self.verdict()) };
        let too_long = || t!("This history is too long to play.").to_owned();
        let mut reigns = earliest.reigns.clone();
        if self.leader().is_some() && term > earliest.term {
            let Verdict::Possible(later) = decide(&State::of(&self.members(), term)) else {
                return Err(too_long());
            };
            reigns = later.reigns;
        }
        let mut writer = Writer {
            slide: self,
            rows: start::rows(&self.members()),
            lines: Vec::new(),
            term: reigns.first().map_or(0, |first| first.term - 1),
            leader: None,
            clients: 0,
        };
        writer.begin();
        for reign in &reigns {
            // A single node cannot lose an election.
            while self.nodes() == 1 && writer.term + 1 < reign.term {
                let log = reign.log[..reign.inherited()].into();
                writer.elect(&Reign { term: writer.term + 1, log, ..reign.clone() });
            }
            writer.elect(reign);
            writer.deliver(reign);
        }
        writer.end();
        if writer.clients > MAX_CLIENTS {
            return Err(too_long());
        }
        Ok(writer.lines.join("\n") + "\n")
    }
}

/// The write for an entry without a value. The board does not show a value that only repeats the term and the index.
pub(crate) fn filler(term: Term, index: usize) -> Operation {
    Operation::Put { key: "entry".into(), value: format!("{term}.{index}").into() }
}

struct Writer<'a> {
    slide: &'a Slide,
    rows: Rows,
    lines: Vec<String>,
    /// The term of all nodes after these lines, and its leader.
    term: Term,
    leader: Option<NodeId>,
    /// Each write needs a new client, because the earlier ones may still wait.
    clients: u32,
}

impl Writer<'_> {
    fn say(&mut self, text: &str) {
        self.lines.push(format!("say \"{}\" showing entries", text.replace('"', "'")));
    }

    fn begin(&mut self) {
        self.lines.extend([
            format!("recraft scenario {VERSION}"),
            format!("title \"{}\"", t!("How did we get here?").replace('"', "'")),
            "show logs".into(),
            "show only what is named".into(),
            "show terms, votes and messages".into(),
            format!("nodes {}", self.slide.nodes()),
        ]);
        self.lines.extend(self.slide.line_of_names());
        for node in &self.rows.nodes {
            self.lines.push(format!("{node} starts with term {}, log empty", self.term));
        }
        self.lines.push("hold everything".into());
        if self.term == 0 {
            self.say(t!("At first, all logs are empty."));
        } else {
            self.say(&t!(
                "All logs are empty. No node has won an election up to term {term}.",
                term = self.term
            ));
        }
    }

    fn elect(&mut self, reign: &Reign) {
        let leader = self.rows.nodes[reign.leader];
        let mut caption = Vec::new();
        self.lines.push(String::new());
        // A leader has no election timer.
        if self.leader == Some(leader) {
            self.lines.extend([format!("crash {leader}"), "after 5ms".into(), format!("restart {leader}")]);
            caption.push(t!("{leader} crashes and restarts.", leader = NUMBERS.of(leader)));
        }
        let failed = reign.term - self.term - 1;
        if failed > 0 {
            self.lines.extend(vec![format!("{leader} starts an election, reaching nobody"); failed as usize]);
            caption.push(tn!(
                failed,
                "{count} election fails, because its messages are lost.",
                "{count} elections fail, because their messages are lost."
            ));
        }
        let first = reign.inherited() + 1;
        let has_no_op = first <= reign.log.len() && self.typed_operation(reign.term, first).is_none();
        let how = if has_no_op { "" } else { ", without a no-op" };
        self.lines.push(format!("{leader} starts an election, reaching every node of c1{how}"));
        for index in first + usize::from(has_no_op)..=reign.log.len() {
            self.append(leader, reign.term, index);
        }
        self.term = reign.term;
        self.leader = Some(leader);
        self.lines.push(format!("expect {leader} leads and {leader} term {}", reign.term));
        caption.push(past::election(reign, &self.rows));
        self.say(&caption.join(signs().space));
    }

    fn typed_operation(&self, term: Term, index: usize) -> Option<Operation> {
        let mut entries = self.slide.stages().filter_map(|(_, stage)| stage.log.get(index - 1));
        entries.find(|entry| entry.term == term)?.operation.clone()
    }

    fn append(&mut self, leader: NodeId, term: Term, index: usize) {
        let request = operation(&self.typed_operation(term, index).unwrap_or_else(|| filler(term, index)));
        self.clients += 1;
        self.lines.extend([
            format!("k{} {request} at {leader}", self.clients),
            format!("until {leader} log has {index} entries"),
            "try drop everything".into(),
        ]);
    }

    fn deliver(&mut self, reign: &Reign) {
        let leader = self.rows.nodes[reign.leader];
        for delivery in &reign.deliveries {
            let to: Vec<String> = delivery.to.iter().map(|&node| self.rows.nodes[node].to_string()).collect();
            self.lines.push(format!(
                "{leader} replicates to {} up to index {}",
                to.join(" "),
                delivery.up_to
            ));
            self.say(&past::delivery(delivery, reign, &self.rows));
        }
    }

    fn end(&mut self) {
        self.lines.push(String::new());
        for (node, stage) in self.slide.stages() {
            let entries: Vec<String> = stage.log.iter().map(staged_entry).collect();
            let log = if entries.is_empty() { "empty".into() } else { entries.join(" ") };
            self.lines.push(format!("expect {node} log is {log}"));
        }
        let down = self.slide.down();
        if !down.is_empty() {
            self.lines.extend(down.iter().map(|node| format!("crash {node}")));
            self.say(&tn!(
                down.len(),
                "Then {nodes} crashes.",
                "Then {nodes} crash.",
                nodes = all_of(NUMBERS.each(down.iter()))
            ));
        }
        self.say(t!("These are the logs of the question. Other histories can lead to them, too."));
    }
}
