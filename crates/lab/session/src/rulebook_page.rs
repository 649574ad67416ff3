//! The page of the rulebook: which lines are off, and which run stands beside them.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_rules::book::{Line, LineSet, Part};
use recraft_scenario::library::Entry;
use recraft_scenario::rulebook::{LineRun, switches};
use recraft_scenario::{parse, play};
use recraft_sim::codec::{Codec, Reader, Unreadable};
use recraft_sim::run::Run;

use crate::{Action, Session};

/// The runs that play while no line has its run on the stage. Each is the setup, and what follows the switches.
const CLUSTER: [&str; 2] = [
    "seed 3\nnodes 3",
    "repeat 10 times
       after 300ms try k1 puts apple = red
       after 300ms try k1 puts apple = green
       after 300ms try k1 puts apple = yellow
     end",
];
const SPLIT_AND_MERGE: [&str; 2] = [
    "seed 3\nnodes 4",
    "after 300ms try split c1 into n1 n2 with keys up to m | n3 n4 with keys from m
     after 600ms try merge c2 with c3",
];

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
    /// A cluster that splits, and merges again.
    SplitAndMerge,
    /// The run of this line. It fails if the line is off.
    Line(Line),
    /// A run with the code from the editor.
    Code,
}

impl Beside {
    /// The run that shows the lines of a part at work.
    pub const fn of_part(part: Part) -> Self {
        match part {
            Part::Raft | Part::More => Self::Cluster,
            Part::Recraft => Self::SplitAndMerge,
        }
    }

    /// Whether it is such a run. A narrow page shows only the list then.
    pub const fn is_of_part(self) -> bool {
        matches!(self, Self::Cluster | Self::SplitAndMerge)
    }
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
        let run = self.run();
        let others = self.off.iter().filter(|&line| run.is_none_or(|run| run.line != line));
        let last = run.map(|run| if run.is_on { run.name() } else { run.line.name().to_owned() });
        others.map(|line| line.name().to_owned()).chain(last).collect::<Vec<_>>().join(",")
    }

    pub const fn run(self) -> Option<LineRun> {
        match self.beside {
            Beside::Line(line) => Some(LineRun { line, is_on: !self.off.contains(line) }),
            Beside::Cluster | Beside::SplitAndMerge | Beside::Code => None,
        }
    }

    /// The page after a press on a switch. A line that is switched off plays its run.
    pub fn switched(self, line: Line, is_on: bool) -> Self {
        if !is_on {
            return Self { off: self.off.with(line), beside: Beside::Line(line) };
        }
        let beside =
            if self.beside == Beside::Code { Beside::of_part(line.group().part()) } else { self.beside };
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

    /// A run of three nodes without the lines that are off.
    pub fn cluster(self) -> Option<Run> {
        run_without(self.off, [CLUSTER[0], ""])
    }

    /// Opens its run. `file` is the scenario with the name [`Self::file`].
    pub fn begin(self, file: Option<&Entry>, session: &mut Session) -> Result<Rc<str>, String> {
        let missing = || t!("The run of this line is missing. Reload the page, and try again.").to_owned();
        let Some(run) = self.run() else {
            let (text, title) = match self.beside {
                Beside::SplitAndMerge => (SPLIT_AND_MERGE, t!("A split, and a merge")),
                _ => (CLUSTER, t!("A cluster of three nodes")),
            };
            session.load(run_without(self.off, text).ok_or_else(missing)?, 0);
            session.act(Action::SetAutoSpeed);
            return Ok(title.into());
        };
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

fn run_without(off: LineSet, [setup, steps]: [&str; 2]) -> Option<Run> {
    let text = format!("recraft scenario 1\n{setup}\n{}\n{steps}\n", switches(off).join("\n"));
    Some(play(&parse(&text).ok()?).run)
}

/// Lines are stored by name, because their numbers can change. A line that no longer exists is left out.
impl Codec for RulebookPage {
    fn write(&self, out: &mut Vec<u8>) {
        self.off.iter().map(|line| line.name().to_owned()).collect::<Vec<String>>().write(out);
        self.run().map(|run| run.line.name().to_owned()).write(out);
        (self.beside == Beside::Code).write(out);
        (self.beside == Beside::SplitAndMerge).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let off = Vec::<String>::read(from)?.iter().filter_map(|name| Line::named(name)).collect();
        let line = Option::<String>::read(from)?.and_then(|name| Line::named(&name));
        let has_code = bool::read(from)?;
        let splits = bool::read(from)?;
        let beside = match line {
            Some(line) => Beside::Line(line),
            None if has_code => Beside::Code,
            None if splits => Beside::SplitAndMerge,
            None => Beside::Cluster,
        };
        Ok(Self { off, beside })
    }
}
