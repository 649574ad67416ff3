//! The page of the rulebook: which lines are off, and which run stands beside them.

use std::rc::Rc;

use recraft_protocol::machine::Operation;
use recraft_protocol::types::ClientId;
use recraft_rules::book::{Line, LineSet, Protocol};
use recraft_script::library::Entry;
use recraft_script::play;
use recraft_script::rulebook::LineRun;
use recraft_sim::code::{Codec, Reader, Unreadable};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_words::t;

use crate::session::{Action, Session};

/// With this seed, the first election has a winner at once.
const SEED: u64 = 3;
/// How often the client of the cluster writes, and the time between its writes.
const WRITES: usize = 30;
const WRITE_EVERY_US: u64 = 300_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RulebookPage {
    pub off: LineSet,
    pub beside: Beside,
}

/// The run beside the lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Beside {
    /// A cluster that elects a leader and serves a client.
    #[default]
    Cluster,
    /// The run of this line. It fails if the line is off.
    Line(Line),
    /// A run with the code from the editor.
    Code,
}

impl RulebookPage {
    /// The page on which only this line is off.
    pub const fn without(line: Line) -> Self {
        Self { off: LineSet::EMPTY.with(line), beside: Beside::Line(line) }
    }

    /// The page that a URL names.
    pub fn of_link(runs: &[LineRun]) -> Self {
        runs.iter().fold(Self::default(), |page, run| page.switched(run.line, run.is_on).playing(run.line))
    }

    /// The value of the option `rules` in a URL. The line whose run plays is the last.
    pub fn link(self) -> String {
        let Some(run) = self.run() else { return String::new() };
        let last = if run.is_on { run.name() } else { run.line.name().to_owned() };
        let others = self.off.without(run.line).iter().map(|line| line.name().to_owned());
        others.chain([last]).collect::<Vec<_>>().join(",")
    }

    pub const fn run(self) -> Option<LineRun> {
        match self.beside {
            Beside::Line(line) => Some(LineRun { line, is_on: !self.off.contains(line) }),
            Beside::Cluster | Beside::Code => None,
        }
    }

    /// The page after a press on a switch. A line that is switched off plays its run.
    pub fn switched(self, line: Line, is_on: bool) -> Self {
        if !is_on {
            return Self { off: self.off.with(line), beside: Beside::Line(line) };
        }
        let beside = if self.beside == Beside::Code { Beside::Cluster } else { self.beside };
        Self { off: self.off.without(line), beside }
    }

    const fn playing(self, line: Line) -> Self {
        Self { beside: Beside::Line(line), ..self }
    }

    /// Where the last caption leads: to the replay with the line on, and from there to the next line.
    pub fn next(self) -> Option<Self> {
        let run = self.run()?;
        if !run.is_on {
            return Some(self.switched(run.line, true));
        }
        match Line::ALL.into_iter().find(|&line| line > run.line && line.has_switch()) {
            Some(line) => Some(self.switched(line, false)),
            None => Some(Self { beside: Beside::Cluster, ..self }),
        }
    }

    /// The name of the scenario that it needs from the library.
    pub fn file(self) -> Option<String> {
        Some(LineRun { is_on: false, ..self.run()? }.name())
    }

    /// Opens its run. `file` is the scenario with the name [`Self::file`].
    pub(super) fn begin(self, file: Option<&Entry>, session: &mut Session) -> Result<Rc<str>, String> {
        let Some(run) = self.run() else {
            session.load(cluster(self.off), 0);
            session.act(Action::SetAutoSpeed);
            return Ok(t!("A cluster of three nodes").into());
        };
        let missing = || t!("The run of this line is missing. Reload the page, and try again.").to_owned();
        let file = file.ok_or_else(missing)?;
        let mut entry = file.with_lines_off(self.off).ok_or_else(missing)?;
        // The captions are true only if the run goes as it expects.
        if !play(entry.scenario()).passed() {
            let own = if run.is_on { LineSet::EMPTY } else { LineSet::from([run.line]) };
            entry = file.with_lines_off(own).ok_or_else(missing)?;
        }
        session.play_lesson(entry.lesson().clone(), 0);
        Ok(entry.title().into())
    }
}

/// Three nodes without these lines, and a client that keeps them busy.
fn cluster(off: LineSet) -> Run {
    let Protocol { settings, code } = Protocol::without(off);
    let mut run = Run::new(Setup { settings, ..Setup::one_cluster(3, SEED) });
    if !code.is_empty() {
        run.commands.push(TimedCommand { at_us: 0, command: Command::SetRules { text: code } });
    }
    for (colour, nth) in ["red", "green", "yellow"].into_iter().cycle().take(WRITES).zip(1..) {
        let operation = Operation::Put { key: "apple".into(), value: colour.into() };
        let command = Command::Request { client: ClientId(1), operation };
        run.commands.push(TimedCommand { at_us: nth * WRITE_EVERY_US, command });
    }
    run
}

/// Lines are stored by name, because their numbers can change. A line that no longer exists is left out.
impl Codec for RulebookPage {
    fn write(&self, out: &mut Vec<u8>) {
        self.off.iter().map(|line| line.name().to_owned()).collect::<Vec<String>>().write(out);
        self.run().map(|run| run.line.name().to_owned()).write(out);
        (self.beside == Beside::Code).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let off = Vec::<String>::read(from)?.iter().filter_map(|name| Line::named(name)).collect();
        let line = Option::<String>::read(from)?.and_then(|name| Line::named(&name));
        let has_code = bool::read(from)?;
        let beside = match line {
            Some(line) => Beside::Line(line),
            None if has_code => Beside::Code,
            None => Beside::Cluster,
        };
        Ok(Self { off, beside })
    }
}
