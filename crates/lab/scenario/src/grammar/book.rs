//! Collects the statements of a scenario, and checks what no single line shows.

use recraft_i18n::{NUMBERS, t};
use recraft_lesson::Layout;
use recraft_protocol::types::{ClusterId, NodeSet, Term};
use recraft_sim::order::Order as _;
use recraft_sim::rng::Rng;
use recraft_sim::stage::STAGED_ENTRIES_MAX;

use super::blame::Origins;
use super::challenge::{self, OpenChallenge};
use super::drawing::{Chooser, Drawing};
use super::{Statement, first_cluster, telling, whole_line};
use crate::data::StartData;
use crate::error::ScenarioError;
use crate::like_etcd::LikeEtcd;
use crate::model::{
    Caption, EditionSource, Instruction, Move, NodeName, OBSERVED_MAX, Observed, Order, Present, RealProgram,
    Scenario, Step,
};
use crate::moves::CHALLENGES_MAX;
use crate::warning::{self, Warning};
use crate::words::bad_name;
use crate::{doubtful, plausible, start};

/// The scenario as far as it has been read.
pub(super) struct Book {
    pub(super) scenario: Scenario,
    pub(super) present: Present,
    /// What `set like etcd` has added to the present settings.
    pub(super) like_etcd: LikeEtcd,
    pub(super) errors: Vec<ScenarioError>,
    origins: Origins,
    /// The nodes whose line names their term.
    with_term: NodeSet,
    last_line: usize,
    /// What the seed chooses: the number of nodes of c1, and the number of terms in its past.
    size: Option<(u32, u32)>,
    terms: Option<(Term, Term)>,
    /// `None` if no line leaves anything else to the seed.
    pub(super) chooser: Option<Chooser>,
    stretches_terms: bool,
    /// Whether the logs that the seed chooses may be impossible.
    has_doubtful_logs: bool,
    /// The line `data`, and its number of bytes.
    data: Option<(usize, u64)>,
    /// The changes of the environment in the setup. They become the first steps, but the setup can continue after them.
    arranged: Vec<Step>,
    pub(super) challenge: Option<OpenChallenge>,
    /// How many challenges have been read to their end.
    challenges: usize,
}

impl Book {
    pub(super) fn new() -> Self {
        let mut scenario = Scenario::empty();
        scenario.setup.clusters.clear();
        Self {
            scenario,
            present: Present::default(),
            like_etcd: LikeEtcd::default(),
            errors: Vec::new(),
            origins: Origins::default(),
            with_term: NodeSet::new(),
            last_line: 1,
            size: None,
            terms: None,
            chooser: None,
            stretches_terms: false,
            has_doubtful_logs: false,
            data: None,
            arranged: Vec::new(),
            challenge: None,
            challenges: 0,
        }
    }

    pub(super) const fn began(&self) -> bool {
        !self.scenario.steps.is_empty()
    }

    /// Adds what a line says to the scenario.
    pub(super) fn take(&mut self, number: usize, text: &str, statement: Statement) {
        self.last_line = number;
        let Scenario {
            title,
            about,
            after,
            learned,
            setup,
            edition_source,
            shows_only_named,
            kept,
            layout,
            steps,
            task,
            ..
        } = &mut self.scenario;
        if let [first, ..] = &steps[..]
            && !statement.can_follow_commands()
        {
            let first = first.line;
            let what = t!("the setup must come before the first command, which is on line {first}", first);
            return self.errors.push(whole_line(number, text, what));
        }
        match statement {
            Statement::Title(says) => *title = Some(says),
            Statement::About(says) => about.push(says),
            Statement::After(lesson) => *after = Some(lesson),
            Statement::Learned(says) => learned.push(says),
            Statement::Seed(seed) => setup.seed = seed,
            Statement::Chance(chance) => setup.chance = chance,
            Statement::Edition(edition) => {
                setup.edition = edition;
                *edition_source = EditionSource::Line;
            }
            Statement::ShowOnlyNamed => *shows_only_named = true,
            Statement::Show(kinds) => kept.extend(kinds),
            Statement::ShowLogs => *layout = Layout::Logs,
            Statement::Cluster(cluster) => {
                self.origins.note_nodes(number, Some(cluster.cluster), &cluster.members);
                setup.clusters.push(cluster);
            }
            Statement::Nodes(size) => self.take(number, text, Statement::Cluster(first_cluster(size))),
            Statement::NodesBetween(least, most) => {
                let cluster = first_cluster(most.max(least));
                self.origins.note_nodes(number, Some(cluster.cluster), &cluster.members);
                setup.clusters.push(cluster);
                self.size = Some((least, most));
            }
            Statement::Plausible(least, most) => self.terms = Some((least, most)),
            Statement::Doubtful(least, most) => {
                self.terms = Some((least, most));
                self.has_doubtful_logs = true;
            }
            Statement::Spares(spares) => {
                self.origins.note_nodes(number, None, &spares);
                setup.spares = setup.spares.union(&spares);
            }
            Statement::Names(names) => self.take_names(number, text, names),
            Statement::Manager(manager) => setup.manager = manager,
            Statement::Stage { node, stage, names_term } => {
                if names_term {
                    self.with_term.insert(node);
                }
                self.origins.stages.insert(node, number);
                if setup.stage.insert(node, stage).is_some() {
                    let what =
                        t!("the initial state of {node} has already been set", node = NUMBERS.of(node));
                    self.errors.push(whole_line(number, text, what));
                }
            }
            Statement::Data(bytes) => self.data = Some((number, bytes)),
            Statement::Seeds(seeds) => self.scenario.seeds = Some((number, seeds)),
            Statement::Published(who, us) => self.scenario.published.push((who, us)),
            Statement::Observed(time) => self.take_observed(number, text, time),
            Statement::AlsoObserved(times) => self.take_also_observed(number, text, times),
            Statement::ObservedIn(program) => self.take_program(number, text, program),
            Statement::ObservedWithoutMajority => self.scenario.is_observed_without_majority = true,
            Statement::Set { present, like_etcd, orders } => {
                let step =
                    |order| Step { line: number, instruction: Instruction::Do { order, trying: false } };
                self.arranged.extend(orders.into_iter().map(step));
                self.origins.note_settings(number, &self.present, &present);
                self.present = present;
                (setup.settings, setup.network) = (present.settings, present.network);
                self.like_etcd = like_etcd;
                self.scenario.like_etcd = like_etcd;
            }
            Statement::Story(instructions) => self.take_story(number, text, instructions),
            Statement::Challenge(line) => self.take_challenge_line(number, text, line),
            Statement::Draw(Drawing::StretchTerms) => self.stretches_terms = true,
            // They only say which line comes next, or how it is read.
            Statement::Header | Statement::Draw(_) | Statement::Repeat(_) | Statement::End => {}
            Statement::Task(line) => {
                if let Err(what) = line.add_to(task, number) {
                    self.errors.push(whole_line(number, text, what));
                }
            }
        }
    }

    /// The caption of the last step, if that is a `your move` without a challenge.
    pub(super) fn move_before(&self) -> Option<&Caption> {
        match &self.scenario.steps.last()?.instruction {
            Instruction::Say(caption @ Caption { your_move: Some(Move::Guided), .. })
                if self.scenario.task.is_none() =>
            {
                Some(caption)
            }
            _ => None,
        }
    }

    fn take_challenge_line(&mut self, number: usize, text: &str, line: challenge::ChallengeLine) {
        let Some(Step { line: caption_line, instruction: Instruction::Say(caption) }) =
            self.scenario.steps.last_mut()
        else {
            return;
        };
        let mut open = self.challenge.take().unwrap_or_else(|| {
            OpenChallenge::new(*caption_line, caption.text.clone(), self.present, self.like_etcd)
        });
        if !matches!(line, challenge::ChallengeLine::End) {
            if let Err(what) = open.add_line(line, number) {
                self.errors.push(whole_line(number, text, what));
            }
            self.challenge = Some(open);
            return;
        }
        self.present = open.present;
        self.like_etcd = open.like_etcd;
        caption.your_move = Some(Move::Challenge(Box::new(open.lines)));
        self.challenges += 1;
        if self.challenges == CHALLENGES_MAX + 1 {
            let what = t!("a scenario can have at most {limit} challenges", limit = CHALLENGES_MAX);
            self.errors.push(whole_line(number, text, what));
        }
    }

    fn take_story(&mut self, number: usize, text: &str, instructions: Vec<Instruction>) {
        let Scenario { steps, task, .. } = &mut self.scenario;
        let steps = task.as_mut().map_or(steps, |task| &mut task.solution);
        for instruction in instructions {
            match &instruction {
                Instruction::Do { order: Order::Plain(command), .. } => self.present.note(command),
                Instruction::Do { order: Order::SetLikeEtcd { settings, like_etcd }, .. } => {
                    self.present.settings = *settings;
                    self.like_etcd = *like_etcd;
                }
                _ => {}
            }
            let step = Step { line: number, instruction };
            let Some(open) = &mut self.challenge else {
                steps.push(step);
                continue;
            };
            if let Err(what) = open.add_step(step) {
                self.errors.push(whole_line(number, text, what));
            }
        }
    }

    fn take_names(&mut self, number: usize, text: &str, names: Vec<NodeName>) {
        for NodeName { node, name } in names {
            if let Err(bad) = self.scenario.setup.names.add(node, name) {
                return self.errors.push(whole_line(number, text, bad_name(&bad)));
            }
            self.origins.names.insert(node, number);
        }
    }

    /// Lets the seed choose what the setup leaves open.
    fn choose(&mut self) {
        let setup = &mut self.scenario.setup;
        let mut rng = Rng::new(setup.seed);
        let mut between = |(least, most): (u32, u32)| rng.between(least.into(), most.into()) as u32;
        let size = self.size.map(&mut between);
        let terms = self.terms.map(&mut between);
        let logs = if self.has_doubtful_logs { doubtful::logs } else { plausible::logs };
        for cluster in &mut setup.clusters {
            if cluster.cluster == ClusterId(1)
                && let Some(size) = size
            {
                *cluster = first_cluster(size);
            }
            for (node, stage) in terms.iter().flat_map(|&terms| logs(&cluster.members, terms, &mut rng)) {
                if !setup.stage.contains_key(&node) {
                    setup.stage.insert(node, stage);
                }
            }
        }
    }

    pub(super) fn finish(mut self, lines: &[&str]) -> Result<Scenario, Vec<ScenarioError>> {
        if let Some(open) = &self.challenge {
            let line = open.lines.task.line;
            let what = t!("this challenge has no `end`").into();
            self.errors.push(whole_line(line, lines.get(line - 1).unwrap_or(&""), what));
            self.errors.order_by_key(|error| error.line);
        }
        // This comes before the seed chooses the size, so that all seeds have the same errors.
        if self.errors.is_empty()
            && let Err(bad) = self.scenario.setup.names.check(&self.scenario.setup.nodes().collect())
        {
            let line = self.origins.names[&bad.node];
            self.errors.push(whole_line(line, lines.get(line - 1).unwrap_or(&""), bad_name(&bad)));
        }
        let Scenario { setup, like_etcd, .. } = &mut self.scenario;
        setup.settings = like_etcd.settings_in(setup.edition, setup.settings);
        self.choose();
        start::elect_leaders(&mut self.scenario.setup, &self.with_term);
        if self.stretches_terms
            && let Some(chooser) = &mut self.chooser
        {
            chooser.stretch_terms(&mut self.scenario.setup);
        }
        let data_warning = self.add_data();
        let Scenario { steps, has_drawn_setup, .. } = &mut self.scenario;
        *has_drawn_setup = self.size.is_some() || self.terms.is_some() || self.chooser.is_some();
        steps.splice(..0, std::mem::take(&mut self.arranged));
        if let Some(second) =
            steps.iter().filter(|step| matches!(step.instruction, Instruction::Measure { .. })).nth(1)
        {
            let what = t!("a scenario can have only one `measure`").into();
            self.errors.push(whole_line(second.line, lines.get(second.line - 1).unwrap_or(&""), what));
        }
        if self.errors.is_empty()
            && let Err(error) = self.scenario.setup.check()
        {
            let line = self.origins.line_of(&error).unwrap_or(self.last_line);
            let what = crate::words::setup_error(&error);
            self.errors.push(whole_line(line, lines.get(line - 1).unwrap_or(&""), what));
        }
        if let Some((line, what)) = telling::unrevealed(&self.scenario.steps) {
            self.errors.push(whole_line(line, lines.get(line - 1).unwrap_or(&""), what));
        }
        if let Some(task) = &self.scenario.task
            && task.goals.is_empty()
        {
            let what = t!("this task has no goal; add a line such as `goal c1 has no leader`").into();
            self.errors.push(whole_line(task.line, lines.get(task.line - 1).unwrap_or(&""), what));
        }
        if !self.errors.is_empty() {
            return Err(self.errors);
        }
        self.scenario.warnings = self.warnings(data_warning);
        Ok(self.scenario)
    }

    fn take_observed(&mut self, number: usize, text: &str, time: Observed) {
        if self.scenario.observed.replace(time).is_some() {
            let what =
                t!("an experiment can have only one `observed`; write the other times after `also observed`");
            self.errors.push(whole_line(number, text, what.into()));
        }
    }

    fn take_program(&mut self, number: usize, text: &str, program: RealProgram) {
        if self.scenario.observed_in.replace(program).is_some() {
            let what = t!("an experiment can have only one `observed in`; delete one of these lines");
            self.errors.push(whole_line(number, text, what.into()));
        }
    }

    fn take_also_observed(&mut self, number: usize, text: &str, times: Vec<Observed>) {
        self.scenario.also_observed.extend(times);
        if self.scenario.also_observed.len() > OBSERVED_MAX {
            let what = t!("`also observed` can have at most {limit} times", limit = OBSERVED_MAX);
            self.errors.push(whole_line(number, text, what));
        }
    }

    /// Puts the data into the logs. Returns a warning if they have no room for all of it.
    fn add_data(&mut self) -> Option<Warning> {
        let (line, bytes) = self.data?;
        let data = StartData { bytes, stage: self.scenario.setup.stage.clone() };
        let has_room = data.put_into(&mut self.scenario.setup);
        self.scenario.data = Some(data);
        if has_room {
            return None;
        }
        let what = t!(
            "a part of this data is left out, because a log can start with at most {limit} entries",
            limit = STAGED_ENTRIES_MAX
        );
        Some(Warning::new(line, what))
    }

    fn warnings(&self, of_data: Option<Warning>) -> Vec<Warning> {
        let at_its_line = |start::Objection { node, why: what, .. }| {
            let stages = &self.origins.stages;
            let line = stages.get(&node).or_else(|| stages.values().next());
            Warning::new(line.copied().unwrap_or(1), what)
        };
        let mut warnings: Vec<_> = start::impossible(&self.scenario.setup, !self.has_doubtful_logs)
            .into_iter()
            .map(at_its_line)
            .collect();
        warnings.extend(warning::of_names(&self.scenario.steps));
        warnings.extend(warning::of_buttons(&self.scenario.steps));
        if self.scenario.shows_only_named {
            warnings.extend(warning::of_links(&self.scenario.steps));
        }
        warnings.extend(of_data);
        warnings.order_by_key(|warning| warning.line);
        warnings
    }
}
