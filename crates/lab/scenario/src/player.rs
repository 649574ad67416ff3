//! Plays a scenario: carries out each step in a simulated world. It also writes down each command with its
//! time, so that you can replay the run without the scenario.

mod by_hand;
mod choosing;
mod flashback;
pub mod harm;
mod measuring;
mod moves;
mod orders;
mod silence;
mod turns;

use std::cell::RefCell;

use recraft_checks::{Property, Violation};
use recraft_history::Moment;
use recraft_history::measure::Meter;
use recraft_i18n::NodeNames;
use recraft_i18n::t;
use recraft_lesson::{
    self as lesson, Grouped, Layout, Link, Phrase, SymbolKind, VisibleSymbols, YourMove, read_links,
};
use recraft_protocol::edition::Edition;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::check::{Refused, check, is_request, last_refusal};
use crate::model::{
    Caption, Condition, Instruction, Move, Names, Question, Scenario, Shown, Step, Which, Who,
};
use crate::words::line_error;
use choosing::{PendingQuestion, RightAnswer};
pub use measuring::{Measured, Until};
use moves::OpenMove;
pub(crate) use moves::Start;

/// A caption, a question or an answer, or the result of a step.
#[derive(Clone, Debug, PartialEq)]
pub struct Told {
    pub line: usize,
    pub at: Moment,
    pub what: Telling,
    /// Whether this is outside the part in which the reader is a node, in a scenario that says `you are nobody`.
    pub to_nobody: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Telling {
    Said {
        /// Without the brackets of its links.
        text: String,
        phrases: Vec<Phrase>,
        showing: Vec<lesson::Shown>,
        layout: Layout,
        /// The lessons and scenarios that the reader can open from here.
        see: Vec<Link>,
        button: Option<String>,
        your_move: Option<YourMove>,
    },
    Asked(Question),
    /// The answer to the last question, as the run shows it.
    Revealed {
        /// The text of the right choice.
        answer: String,
        because: Option<String>,
        /// For each choice: why it is right or wrong. Empty if this is easy to see.
        whys: Vec<String>,
    },
    /// An expectation. If it was not met, the error says what is true instead.
    Expected(Result<(), String>),
    /// A command could not be carried out, or a condition was not met in time.
    Failed(String),
}

impl Told {
    /// The reason why the scenario fails, if this makes it fail.
    #[must_use]
    pub fn failure(&self) -> Option<&str> {
        match &self.what {
            Telling::Expected(Err(why)) | Telling::Failed(why) => Some(why),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Player<'a> {
    scenario: &'a Scenario,
    next: usize,
    world: World,
    run: Run,
    names: Names,
    /// Chooses what the scenario leaves to the seed.
    chance: RefCell<Rng>,
    told: Vec<Told>,
    /// The last question, if the run will show its answer.
    asked: Option<PendingQuestion>,
    /// The commands that others will give while time passes, the next one last.
    expected: Vec<TimedCommand>,
    /// The messages that are dropped when they are sent, and until when.
    dropping: Vec<(Which, u64)>,
    /// What must never happen.
    never: Vec<Never<'a>>,
    stop: fn() -> bool,
    /// Only an experiment has one.
    meter: Option<Box<Meter>>,
    window: Option<measuring::Window<'a>>,
    silence: silence::Silence,
    /// The node for which the reader decides.
    you: Option<NodeId>,
    /// Whether the reader also decides in merges. Without this, levels that teachers have saved keep their questions.
    asks_in_merges: bool,
    /// Whether the scenario says `you are nobody`. Otherwise, the reader of a level is its node from the first caption on.
    has_ordinary_parts: bool,
    /// After this many rounds of messages, a step by hand fails.
    rounds_max: usize,
    open_move: Option<OpenMove>,
}

/// A condition that must never be met for so long.
#[derive(Clone, Debug)]
struct Never<'a> {
    line: usize,
    condition: &'a Condition,
    for_us: u64,
    /// Since when it has been met.
    since_us: Option<u64>,
}

/// Makes the choices of a scenario independent of the random numbers of its world.
const CHOOSES: u64 = 0x05ee_d0fc;
/// The player asks `stop` once in this number of events.
const LOOK_EVERY: u32 = 4_096;

#[derive(Clone, Debug)]
pub struct Report {
    /// The setup and the commands, which replay the run.
    pub run: Run,
    /// The state at the end. Like the lines of the scenario, it calls nodes by their numbers. The run has their names.
    pub world: World,
    pub told: Vec<Told>,
    /// The names that the scenario has given to nodes.
    pub names: Names,
    /// The safety properties that the scenario expects to be violated.
    pub foreseen: SmallSet<Property>,
    /// The figures for the line `measure`, if there is one.
    pub measured: Option<Measured>,
    /// The layout of the stage, unless a caption names another one.
    pub layout: Layout,
    pub marks: VisibleSymbols,
    /// If the scenario fails and names no edition: the latest earlier one in which it passes.
    /// Only [`play_in_its_edition`](crate::play_in_its_edition) looks for it.
    pub passes_in: Option<Edition>,
}

impl Report {
    /// The layout at this moment: that of its first caption, or else that of the latest one before it.
    #[must_use]
    pub fn layout_at(&self, at: Moment) -> Layout {
        let captions = || {
            self.told.iter().filter_map(|told| match told.what {
                Telling::Said { layout, .. } => Some((told.at, layout)),
                _ => None,
            })
        };
        let now = captions().find(|(said, _)| *said == at);
        now.or_else(|| captions().rfind(|(said, _)| *said < at)).map_or(self.layout, |(_, layout)| layout)
    }

    /// The violations that the scenario does not expect.
    pub fn unforeseen(&self) -> impl Iterator<Item = &Violation> {
        self.world.checks().violations().filter(|violation| !self.foreseen.contains(&violation.property))
    }

    /// Whether all expectations were met, all commands were carried out, and only expected violations
    /// happened.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.told.iter().all(|told| told.failure().is_none()) && self.unforeseen().next().is_none()
    }
}

/// Plays a scenario from beginning to end.
#[must_use]
pub fn play(scenario: &Scenario) -> Report {
    let mut player = Player::new(scenario);
    while player.step() {}
    player.finish()
}

impl<'a> Player<'a> {
    #[must_use]
    pub fn new(scenario: &'a Scenario) -> Self {
        Self {
            scenario,
            next: 0,
            // Errors quote the lines of the scenario, and captions get their names when they are shown.
            world: World::new(Setup { names: NodeNames::new(), ..scenario.setup.clone() }),
            run: Run::new(scenario.setup.clone()),
            names: Names::new(),
            chance: RefCell::new(Rng::new(scenario.setup.seed ^ CHOOSES)),
            told: Vec::new(),
            asked: None,
            expected: Vec::new(),
            dropping: Vec::new(),
            never: Vec::new(),
            stop: || false,
            meter: scenario.is_experiment().then(Box::default),
            window: None,
            silence: silence::Silence::default(),
            you: None,
            asks_in_merges: false,
            has_ordinary_parts: scenario
                .steps
                .iter()
                .any(|step| matches!(step.instruction, Instruction::You { node: None, .. })),
            rounds_max: by_hand::ROUNDS_MAX,
            open_move: None,
        }
    }

    /// Calls `stop` regularly while time passes. If it returns `true`, the present step fails.
    #[must_use]
    pub const fn stopped_by(mut self, stop: fn() -> bool) -> Self {
        self.stop = stop;
        self
    }

    /// From now on, these commands are carried out at their times, as in a run that continues.
    pub fn expect_commands(&mut self, mut commands: Vec<TimedCommand>) {
        commands.reverse();
        self.expected = commands;
    }

    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    #[must_use]
    pub fn told(&self) -> &[Told] {
        &self.told
    }

    /// The names that the scenario has given to nodes so far.
    #[must_use]
    pub const fn names(&self) -> &Names {
        &self.names
    }

    #[must_use]
    pub fn next_step(&self) -> Option<&'a Step> {
        self.scenario.steps.get(self.next)
    }

    /// Plays the next step. Returns `false` if there was none.
    pub fn step(&mut self) -> bool {
        let Some(Step { line, instruction }) = self.next_step() else { return false };
        self.next += 1;
        self.end_move_before(instruction);
        let failure = self.take(*line, instruction).err();
        if let Some(why) = failure {
            self.tell(*line, Telling::Failed(why));
        }
        self.drop_as_ordered();
        self.look_for_never();
        true
    }

    /// Ends the run. In an experiment, this first plays the rest of the time that it measures.
    #[must_use]
    pub fn finish(mut self) -> Report {
        let measured = self.close_window();
        Report { measured, ..self.give_up() }
    }

    /// Ends the run where it is.
    #[must_use]
    pub fn give_up(mut self) -> Report {
        for never in std::mem::take(&mut self.never) {
            self.tell(never.line, Telling::Expected(Ok(())));
        }
        let foreseen = self.scenario.steps.iter().flat_map(|step| match &step.instruction {
            Instruction::Expect(condition) => condition.violated(),
            _ => Vec::new(),
        });
        let Self { run, world, told, names, scenario, .. } = self;
        Report {
            foreseen: foreseen.collect(),
            run,
            world,
            told,
            names,
            layout: scenario.layout,
            marks: if scenario.shows_only_named {
                VisibleSymbols::Named(scenario.kept.clone())
            } else {
                VisibleSymbols::All
            },
            measured: None,
            passes_in: None,
        }
    }

    fn tell(&mut self, line: usize, what: Telling) {
        let at = Moment { at_us: self.world.now_us(), given: self.run.commands.len() };
        let to_nobody = self.has_ordinary_parts && self.you.is_none();
        self.told.push(Told { line, at, what, to_nobody });
    }

    fn take(&mut self, line: usize, instruction: &'a Instruction) -> Result<(), String> {
        match instruction {
            Instruction::At(us) if *us < self.world.now_us() => {
                return Err(t!("it is already {time}", time = crate::write::time(self.world.now_us())));
            }
            Instruction::At(us) => _ = self.pass(*us, |_| false)?,
            Instruction::AfterBetween(least_us, most_us) => {
                let us = self.chance.borrow_mut().between(*least_us, *most_us);
                self.pass(self.world.now_us() + us, |_| false)?;
            }
            Instruction::After(us) => _ = self.pass(self.world.now_us() + us, |_| false)?,
            Instruction::Until { condition, for_us, within_us } => {
                if !self.pass_until(condition, *for_us, self.world.now_us() + within_us)? {
                    let time = crate::write::time(*within_us);
                    let why = self.check(condition).err();
                    let why = why.unwrap_or_else(|| t!("this is true, but not for long enough yet").into());
                    return Err(t!("this did not happen within {time}: {why}", time, why));
                }
            }
            Instruction::Do { order, trying } => {
                // A saved run has `try` before a refused command, which must keep its time.
                if !trying {
                    self.wait_for_learners(order)?;
                }
                let given = self.run.commands.len();
                let done = self.carry_out(order).and_then(|()| self.check_accepted(given));
                if !trying {
                    done?;
                }
            }
            Instruction::Measure { until, within_us, .. } => self.open_window(until.as_ref(), *within_us),
            Instruction::Name { name, nodes } => {
                let nodes = self.nodes(nodes)?;
                self.names.insert(name.clone(), nodes.into_iter().collect());
            }
            Instruction::You { node, in_merges } => {
                self.you = node.as_ref().map(|who| self.node(who)).transpose()?;
                self.asks_in_merges = *in_merges;
            }
            Instruction::Say(caption) => self.say(line, caption)?,
            Instruction::Ask(question) => {
                let asked = self.offer(question)?;
                self.tell(line, Telling::Asked(asked.question.clone()));
                self.asked = Some(asked);
            }
            Instruction::Reveal { because } => {
                let Some(asked) = self.asked.take() else {
                    return Err(t!("there is no open question").into());
                };
                let RightAnswer { text: answer, whys } = self.answer(&asked)?;
                let because = self.fitting_reason(&asked, because).map(|because| self.with_names(because));
                self.tell(line, Telling::Revealed { answer, because, whys });
            }
            Instruction::Expect(condition) => {
                self.tell(line, Telling::Expected(self.check(condition)));
            }
            Instruction::ExpectFor { condition, for_us } => {
                let until_us = self.world.now_us() + for_us;
                self.pass(until_us, |player| player.check(condition).is_err())?;
                let time = crate::write::time(self.world.now_us());
                let met = self.check(condition).map_err(|why| t!("at {time}: {why}", time, why));
                self.tell(line, Telling::Expected(met));
                self.pass(until_us, |_| false)?;
            }
            Instruction::ExpectNever { condition, for_us } => {
                self.never.push(Never { line, condition, for_us: *for_us, since_us: None });
            }
        }
        Ok(())
    }

    fn say(&mut self, line: usize, caption: &'a Caption) -> Result<(), String> {
        let mut showing = self.targets(&caption.showing)?;
        // Even a picture with all marks has large terms and the quorum only if its caption asks for them.
        for kind in [SymbolKind::Terms, SymbolKind::Quorum] {
            if self.scenario.kept.contains(&kind) {
                showing.push(lesson::Shown::Kind(kind));
            }
        }
        let (text, phrases) = read_links(&self.with_names(&caption.text));
        let see = caption.see.clone();
        let named = |shown: &Shown| if let Shown::Layout(layout) = shown { Some(*layout) } else { None };
        let layout = caption.showing.iter().find_map(named).unwrap_or(self.scenario.layout);
        let button = caption.button.as_ref().map(|button| self.with_names(button));
        let your_move = match &caption.your_move {
            None => None,
            Some(Move::Challenge(lines)) => {
                moves::show_targets(&lines.task, &mut showing);
                match &lines.flashback {
                    Some(flashback) => Some(YourMove::Flashback(self.go_back(flashback)?.0)),
                    None => Some(YourMove::Challenge),
                }
            }
            Some(Move::Guided) => {
                self.open_move = Some(OpenMove { caption: self.told.len(), kind: None });
                Some(YourMove::Guided(Vec::new()))
            }
        };
        self.tell(line, Telling::Said { text, phrases, showing, layout, see, button, your_move });
        Ok(())
    }

    /// Fails if the leader has refused the last command, unless the scenario checks that itself.
    fn check_accepted(&self, given: usize) -> Result<(), String> {
        let asked = self.run.commands[given..].last().is_some_and(|timed| is_request(&timed.command));
        if !asked || self.looks_at_request() {
            return Ok(());
        }
        let Some(Refused { name, reason, missing_line }) = last_refusal(&self.world) else { return Ok(()) };
        if let Some(line) = missing_line {
            return Err(t!(
                "the leader refused this: {reason}; write `{line}` before it, or `expect refused {name}` after it",
                reason,
                line,
                name
            ));
        }
        Err(t!(
            "the leader refused this: {reason}; if you expect that, add `expect refused {name}`",
            reason,
            name
        ))
    }

    /// Whether the scenario checks the response to a request before the next command.
    fn looks_at_request(&self) -> bool {
        let asked = self.asked.iter().flat_map(|asked| &asked.question.choices);
        let answers_depend = asked.filter_map(|choice| choice.when.as_ref()).any(Condition::is_about_request);
        let steps = self.scenario.steps[self.next..].iter();
        steps.take_while(|step| !matches!(step.instruction, Instruction::Do { .. })).any(|step| {
            match &step.instruction {
                Instruction::Expect(condition) | Instruction::Until { condition, .. } => {
                    condition.is_about_request()
                }
                Instruction::Reveal { .. } => answers_depend,
                _ => false,
            }
        })
    }

    /// Lets time pass until the condition has been met for so long without a break, but at most until this time. Returns
    /// whether it has.
    fn pass_until(&mut self, condition: &Condition, for_us: u64, until_us: u64) -> Result<bool, String> {
        let mut since_us = None;
        loop {
            let now_us = self.world.now_us();
            let is_met = self.check(condition).is_ok();
            since_us = if is_met { since_us.or(Some(now_us)) } else { None };
            if since_us.is_some_and(|since_us| now_us - since_us >= for_us) {
                return Ok(true);
            }
            if now_us >= until_us {
                return Ok(false);
            }
            let due_us = since_us.map_or(until_us, |since_us| until_us.min(since_us + for_us));
            self.pass(due_us, |player| player.check(condition).is_ok() != is_met)?;
        }
    }

    /// Looks whether something has happened that must never happen. Between two events, nothing changes.
    fn look_for_never(&mut self) {
        let now_us = self.world.now_us();
        for mut never in std::mem::take(&mut self.never) {
            let lasts =
                |since_us: Option<u64>| since_us.is_some_and(|since_us| now_us - since_us >= never.for_us);
            let has_lasted = lasts(never.since_us);
            let is_met = self.check(never.condition).is_ok();
            never.since_us = if is_met { never.since_us.or(Some(now_us)) } else { None };
            if has_lasted || lasts(never.since_us) {
                let time = crate::write::time(now_us);
                self.tell(never.line, Telling::Expected(Err(t!("this happened at {time}", time))));
            } else {
                self.never.push(never);
            }
        }
    }

    /// Lets time pass until `is_done`, but at most until this time. Returns whether it is done.
    fn pass(&mut self, until_us: u64, is_done: impl Fn(&Self) -> bool) -> Result<bool, String> {
        let mut happened = 0u32;
        while !is_done(self) {
            let due_us = self.world.next_event_us().filter(|due_us| *due_us <= until_us);
            let is_next = |timed: &mut TimedCommand| timed.at_us < due_us.unwrap_or(until_us + 1);
            if let Some(timed) = self.expected.pop_if(is_next) {
                self.world.run_until(timed.at_us);
                // The run goes on as it did, also after a command that was refused.
                let _ = self.try_to(timed.command);
                continue;
            }
            let Some(due_us) = due_us else {
                self.world.run_until(until_us);
                self.measure();
                self.look_for_never();
                return Ok(false);
            };
            if self.you.is_some() {
                self.step_with_turns(due_us);
            } else {
                self.world.step();
            }
            self.measure();
            if !self.dropping.is_empty() || !self.never.is_empty() {
                self.drop_as_ordered();
                self.look_for_never();
            }
            happened += 1;
            if happened.is_multiple_of(LOOK_EVERY) && (self.stop)() {
                return Err(t!("it was stopped").into());
            }
        }
        Ok(true)
    }

    /// The things on the stage that the words after `showing` mean now.
    fn targets(&self, showing: &[Shown]) -> Result<Vec<lesson::Shown>, String> {
        let mut targets = Vec::new();
        for (shown, group) in showing.iter().zip(0..) {
            match shown {
                Shown::Node(who) => targets.push(lesson::Shown::Node(self.node(who)?)),
                Shown::Cluster(cluster) => targets.push(lesson::Shown::Cluster(*cluster)),
                Shown::Client(client) => targets.push(lesson::Shown::Client(*client)),
                Shown::Index(index) => targets.push(lesson::Shown::Index(*index)),
                Shown::Kind(kind) => targets.push(lesson::Shown::Kind(*kind)),
                Shown::Layout(_) => {}
                Shown::Group { nodes, of } => {
                    let list: NodeSet = self.nodes(of)?.into_iter().collect();
                    let of = list.len() as u32;
                    for node in self.nodes(nodes)?.into_iter().filter(|node| list.contains(*node)) {
                        targets.push(lesson::Shown::Grouped(Grouped { group, node, of }));
                    }
                }
            }
        }
        Ok(targets)
    }

    fn check(&self, condition: &Condition) -> Result<(), String> {
        check(&self.world, &self.names, condition)
    }

    fn node(&self, who: &Who) -> Result<NodeId, String> {
        match who {
            Who::Picked(pick) => match self.pick(pick)?[..] {
                [node] => Ok(node),
                _ => Err(t!("there must be one node here").into()),
            },
            who => crate::check::node(&self.world, &self.names, who),
        }
    }

    fn nodes(&self, group: &[Who]) -> Result<Vec<NodeId>, String> {
        let mut nodes = Vec::new();
        for who in group {
            match who {
                Who::Picked(pick) => nodes.extend(self.pick(pick)?),
                who => {
                    nodes.extend(crate::check::nodes(&self.world, &self.names, std::slice::from_ref(who))?);
                }
            }
        }
        Ok(nodes)
    }

    /// Carries out a command, and adds it to the run.
    fn give(&mut self, command: Command) -> Result<(), String> {
        self.try_to(command).map_err(|error| line_error(&error))
    }

    fn try_to(&mut self, command: Command) -> Result<(), CommandError> {
        let at_us = self.world.now_us();
        self.add_to_move(&command);
        self.run.commands.push(TimedCommand { at_us, command: command.clone() });
        let result = self.world.command(command);
        self.measure();
        // A region is also a name for its nodes.
        if let Some(TimedCommand { command: Command::SetEnvironment { .. }, .. }) = self.run.commands.last() {
            self.names.extend(
                self.world
                    .environment()
                    .regions
                    .iter()
                    .map(|region| (region.name.clone(), region.nodes.clone())),
            );
        }
        result
    }
}
