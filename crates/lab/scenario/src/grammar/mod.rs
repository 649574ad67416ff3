//! Reads a scenario line by line. The first words of a line choose the rule that reads it.
//!
//! After an error, reading continues with the next line, so that authors see all errors at once.

mod blame;
mod book;
mod challenge;
mod conditions;
mod drawing;
mod environment;
pub(crate) mod experiment;
pub(crate) mod names;
mod node_names;
pub(crate) mod nodes;
mod orders;
mod settings;
mod statement;
mod task;
mod telling;

use std::borrow::Cow;
use std::collections::BTreeSet;

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{ClusterId, NodeId, Term};
use recraft_sim::baseline::ManagerSetup;
use recraft_sim::chance::Chance;
use recraft_sim::codec::LASTS_US_MAX;
use recraft_sim::order::Order as _;
use recraft_sim::setup::ClusterSetup;
use recraft_sim::stage::DATA_MAX;
use recraft_sim::stage::{NodeStage, StagedEntry};
use winnow::error::EmptyError;
use winnow::stream::{LocatingSlice, Location, Stateful};

use self::book::Book;
use self::drawing::{Chooser, Drawing};
pub use self::statement::Statement;
use crate::error::{Problem, ScenarioError};
use crate::expected::TokenKind;
use crate::hint;
use crate::lex::{
    Line, Notes, Read, blanks, end, first_of, has, has_or_had, has_sign, maybe, next_word, number, quoted,
    spanned, time, word_as, words, wrong,
};
use crate::model::{EntryContent, Instruction, Order, Scenario};
use crate::source::{Outline, Span, SpanKind};
use crate::typed::{self, Plain, is_blank};

pub const VERSION: u32 = 1;
/// The longest scenario that is read, in bytes.
pub const TEXT_MAX: usize = 1_000_000;
/// The seed of a scenario that names none.
pub(crate) const USUAL_SEED: u64 = 1;
/// How long `until` waits if the scenario does not say it.
pub(crate) const PATIENCE_US: u64 = 10_000_000;
/// At most this many lines are read again, because `repeat` is before them.
const REPEATED_MAX: usize = 10_000;
/// The longest past of plausible logs, in terms.
const TERMS_MAX: Term = 9;
/// At most this many parts of one `one of` are checked, because each needs a reading of the whole text.
const VARIANTS_MAX: usize = 200;
/// Reading stops after this many errors.
const ERRORS_MAX: usize = 20;

/// Reads a scenario. Of an experiment, it checks all cases, and returns the first.
///
/// # Errors
/// Returns all errors in the order of their lines, but at most 20.
pub fn parse(text: &str) -> Result<Scenario, Vec<ScenarioError>> {
    if text.len() > TEXT_MAX {
        let what = t!(
            "a scenario can have at most {limit} bytes; this one has {bytes}",
            limit = TEXT_MAX,
            bytes = text.len()
        );
        return Err(vec![whole_line(1, "", what)]);
    }
    if !Outline::is_needed(text) {
        return parse_plain(text, None);
    }
    let outline = Outline::of(text).map_err(|error| vec![error])?;
    if outline.blocks.is_empty() {
        return parse_plain(text, None);
    }
    let first = outline.scenarios()?.swap_remove(0);
    Ok(Scenario {
        text: outline.lines.iter().flat_map(|line| [line.trim_end_matches('\r'), "\n"]).collect(),
        ..first
    })
}

/// Enough scenarios of a text to contain each case of `vary` and each part of `one of`. [`parse`] reads only the parts that the
/// seed chooses.
///
/// # Errors
/// The errors that any seed would meet.
pub fn variants(text: &str) -> Result<Vec<Scenario>, Vec<ScenarioError>> {
    let outline = Outline::of(text).map_err(|error| vec![error])?;
    let mut scenarios = Vec::new();
    let mut errors = Vec::new();
    for combination in 0..outline.count() {
        let text = outline.text(combination);
        let mut checked = BTreeSet::new();
        for _ in 0..VARIANTS_MAX {
            let before = checked.len();
            match parse_chosen(&text, None, Some(&mut checked)) {
                Ok(scenario) if checked.len() > before => scenarios.push(scenario),
                Ok(_) => {}
                Err(found) => errors.extend(found),
            }
            if checked.len() == before {
                break;
            }
        }
    }
    errors.order_by_key(|error| error.line);
    errors.dedup_by_key(|error| error.line);
    errors.truncate(ERRORS_MAX);
    if errors.is_empty() { Ok(scenarios) } else { Err(errors) }
}

/// Reads a scenario without `vary`. `seed` replaces the one in the text.
pub(crate) fn parse_plain(text: &str, seed: Option<u64>) -> Result<Scenario, Vec<ScenarioError>> {
    parse_chosen(text, seed, None)
}

/// With `checked`, this prefers the parts of `one of` whose line numbers are not in the set yet, and adds them to it.
fn parse_chosen(
    text: &str,
    seed: Option<u64>,
    checked: Option<&mut BTreeSet<usize>>,
) -> Result<Scenario, Vec<ScenarioError>> {
    let notes = Notes::default();
    let lines = typed::lines(text);
    let mut plain: Vec<Cow<'_, str>> = lines.iter().map(|&line| line.into()).collect();
    let mut numbered = lines.iter().zip(1..).filter(|(line, _)| {
        let line = line.trim_start_matches(is_blank);
        !line.is_empty() && !line.starts_with('#')
    });
    let Some((header_line, number)) = numbered.next() else {
        return Err(vec![whole_line(
            1,
            "",
            t!("the first line of a scenario must be `recraft scenario {version}`", version = VERSION),
        )]);
    };
    let ((), header) = read(number, header_line, &notes, header).map_err(|error| vec![error])?;
    plain[number - 1] = header;
    let mut book = Book::new();
    let mut numbered: Vec<(&str, usize)> = numbered.map(|(line, number)| (*line, number)).collect();
    book.chooser = Chooser::choose(&mut numbered, seed, checked.as_deref()).map_err(|error| vec![error])?;
    if let Some(checked) = checked {
        checked.extend(numbered.iter().map(|(_, number)| *number));
    }
    let mut next = 0;
    let mut repeats = Vec::new();
    let mut repeated = 0;
    while let Some(&(line, number)) = numbered.get(next) {
        next += 1;
        match read(number, line, &notes, |input| statement(input, &book)) {
            Ok((statement, read)) => {
                plain[number - 1] = read;
                match statement {
                    Statement::Repeat(times) => repeats.push(Repeat { from: next, left: times }),
                    Statement::End => match repeats.last_mut() {
                        None => {
                            let what = t!("there is no `repeat` before this `end`").into();
                            book.errors.push(whole_line(number, line, what));
                        }
                        // The lines are read again, because a setting keeps the settings before it.
                        Some(repeat) if repeat.left > 1 && book.errors.is_empty() => {
                            repeat.left -= 1;
                            repeated += next - repeat.from;
                            next = repeat.from;
                            if repeated > REPEATED_MAX {
                                let (line, number) = numbered[next - 1];
                                let what = t!("`repeat` can add at most {limit} lines", limit = REPEATED_MAX);
                                book.errors.push(whole_line(number, line, what));
                                break;
                            }
                        }
                        Some(_) => _ = repeats.pop(),
                    },
                    Statement::Draw(Drawing::SwapNames(nodes)) => {
                        *notes.swapped.borrow_mut() =
                            book.chooser.as_mut().map_or_default(|chooser| chooser.names(&nodes));
                    }
                    said => book.take(number, line, said),
                }
            }
            Err(mut error) => {
                if let Problem::Unexpected { meant, .. } = &mut error.problem {
                    let can_be_read =
                        |other: &str| read(number, other, &notes, |input| statement(input, &book)).is_ok();
                    *meant = hint::meant(&Plain::of(line).text, can_be_read);
                }
                book.errors.push(error);
            }
        }
        if book.errors.len() >= ERRORS_MAX {
            break;
        }
    }
    if book.errors.is_empty()
        && let Some(repeat) = repeats.last()
    {
        let (line, number) = numbered[repeat.from - 1];
        book.errors.push(whole_line(number, line, t!("this `repeat` has no `end`").into()));
    }
    book.scenario.text = plain.iter().flat_map(|line| [line.trim_end_matches('\r'), "\n"]).collect();
    book.scenario.setup.seed = seed.unwrap_or(book.scenario.setup.seed);
    book.finish(&lines)
}

/// Reads each line once, where it stands: nothing is repeated, and the seed chooses nothing.
pub(crate) struct LineReader {
    notes: Notes,
    /// What a line means depends on the lines before it.
    book: Book,
}

impl LineReader {
    pub(crate) fn new() -> Self {
        Self { notes: Notes::default(), book: Book::new() }
    }

    /// What the next line says, and where its values are. `None` if it has an error.
    pub(crate) fn read(&mut self, text: &str) -> Option<(Statement, Vec<Span>)> {
        let any_statement = |line: &mut Line<'_>| {
            if maybe(line, header).is_some() {
                return Ok(Statement::Header);
            }
            match maybe(line, |line| statement(line, &self.book)) {
                Some(statement) => Ok(statement),
                None => drawing::structure(line),
            }
        };
        let (statement, _) =
            read(0, text, &self.notes, |line| spanned(line, SpanKind::Statement, any_statement)).ok()?;
        self.book.take(0, text, statement.clone());
        Some((statement, self.notes.spans.take()))
    }
}

/// Lines that are read several times.
struct Repeat {
    /// The place of the first line.
    from: usize,
    /// How many times they must be read, with the present one.
    left: u32,
}

/// An error that points at a whole line. `line` is counted from 1.
#[must_use]
pub fn whole_line(line: usize, text: &str, what: String) -> ScenarioError {
    let lead = text.chars().take_while(|c| c.is_whitespace()).count();
    let width = text.trim().chars().count().max(1);
    ScenarioError { line, column: lead + 1, width, problem: Problem::Wrong(what), text: text.into() }
}

/// Reads one line by a rule. Returns what it says, and its plain form. The spans in `notes` refer to `text`.
///
/// First, the line is read as it is. Only if that is not possible, typographic characters and capitals count
/// like plain ones. So they never change the meaning of a line that the grammar can read.
fn read<'a, T>(
    number: usize,
    text: &'a str,
    notes: &Notes,
    rule: impl Fn(&mut Line<'_>) -> Read<T>,
) -> Result<(T, Cow<'a, str>), ScenarioError> {
    let whole = |text: &str, any_case: bool| {
        notes.begin(any_case);
        let mut line: Line<'_> = Stateful { input: LocatingSlice::new(text), state: notes };
        blanks(&mut line)?;
        let said = rule(&mut line)?;
        end(&mut line)?;
        Ok::<_, EmptyError>(said)
    };
    if let Ok(said) = whole(text, false) {
        return Ok((said, text.into()));
    }
    let plain = Plain::of(text);
    match whole(&plain.text, true) {
        Ok(said) => {
            for Span { range, .. } in notes.spans.borrow_mut().iter_mut() {
                *range = plain.place(range.start)..plain.place(range.end);
            }
            Ok((said, notes.spelled(&plain.text).into()))
        }
        Err(EmptyError) => {
            let (at, width, problem) = notes.problem(&plain.text);
            let from = plain.place(at);
            let to = plain.place(at + width);
            let column = text[..from].chars().count() + 1;
            let width = text[from..to].chars().count().max(1);
            Err(ScenarioError { line: number, column, width, problem, text: text.into() })
        }
    }
}

fn header(line: &mut Line<'_>) -> Read<()> {
    words(line, "recraft scenario")?;
    let from = line.current_token_start();
    match number::<u32>(line, TokenKind::Version)? {
        VERSION => Ok(()),
        other => wrong(
            line,
            from,
            t!(
                "this is version {other} of the language, but only version {own} is supported",
                other,
                own = VERSION
            ),
        ),
    }
}

fn statement(line: &mut Line<'_>, book: &Book) -> Read<Statement> {
    if let Some(open) = &book.challenge {
        return match maybe(line, challenge::line) {
            Some(statement) => Ok(statement),
            None if open.takes_steps() => story(line, book).map(Statement::Story),
            None => nodes::nothing(),
        };
    }
    if book.move_before().is_some()
        && let Some(statement) = maybe(line, challenge::first_line)
    {
        return Ok(statement);
    }
    let is_in_task = book.scenario.task.as_ref().is_some_and(|task| task.solution_line.is_none());
    if !is_in_task && let Some(repeat) = maybe(line, repeat) {
        return Ok(repeat);
    }
    if !is_in_task && let Some(drawing) = maybe(line, drawing::line) {
        return Ok(Statement::Draw(drawing));
    }
    match &book.scenario.task {
        None => {
            if let Some(task) = maybe(line, task::task) {
                return Ok(Statement::Task(task));
            }
        }
        Some(task) if task.solution_line.is_none() => return task::line(line).map(Statement::Task),
        Some(_) => return story(line, book).map(Statement::Story),
    }
    if let Some(statement) = maybe(line, beginning).or_else(|| maybe(line, experiment::statement)) {
        return Ok(statement);
    }
    if !book.began() {
        if let Some(set) = maybe(line, |line| settings::set(line, book)) {
            let settings::Set { present, like_etcd, of_environment, .. } = set;
            return Ok(Statement::Set { present, like_etcd, orders: of_environment });
        }
        if let Some(regions) = maybe(line, environment::regions) {
            return Ok(Statement::Set {
                present: book.present,
                like_etcd: book.like_etcd,
                orders: vec![regions],
            });
        }
    }
    let first_word = next_word(line);
    if let Some(steps) = maybe(line, |line| story(line, book)) {
        return Ok(Statement::Story(steps));
    }
    challenge::misplaced(line, first_word)
}

/// `repeat 20 times` and `end`
fn repeat(line: &mut Line<'_>) -> Read<Statement> {
    if has(line, "repeat") {
        let from = line.current_token_start();
        let times = number(line, TokenKind::Number)?;
        words(line, "times")?;
        let _ = has_sign(line, ":");
        return match times {
            0 => wrong(line, from, t!("the lines must run at least once").into()),
            times => Ok(Statement::Repeat(times)),
        };
    }
    // An older scenario can have a node with the name `end`.
    words(line, "end").and_then(|()| end(line)).map(|()| Statement::End)
}

fn beginning(line: &mut Line<'_>) -> Read<Statement> {
    if has(line, "title") {
        return quoted(line).map(Statement::Title);
    }
    if has(line, "about") {
        return quoted(line).map(Statement::About);
    }
    if has_or_had(line, "learned", "learnt") {
        return quoted(line).map(Statement::Learned);
    }
    if has(line, "after lesson") {
        return word_as(line, TokenKind::Lesson, |word| Some(word.to_owned())).map(Statement::After);
    }
    let is_doubtful = has(line, "doubtful logs after");
    if is_doubtful || has(line, "plausible logs after") {
        let from = line.current_token_start();
        let least: Term = number(line, TokenKind::Term)?;
        let most = if has(line, "to") { number(line, TokenKind::Term)? } else { least };
        if most.max(least) > TERMS_MAX {
            return wrong(line, from, t!("there can be at most {limit} terms", limit = TERMS_MAX));
        }
        words(line, "terms")?;
        return Ok(if is_doubtful {
            Statement::Doubtful(least, most)
        } else {
            Statement::Plausible(least, most)
        });
    }
    if has(line, "seed") {
        return number(line, TokenKind::Number).map(Statement::Seed);
    }
    if has(line, "chance keyed") {
        return Ok(Statement::Chance(Chance::Keyed));
    }
    if has(line, "chance shared") {
        return Ok(Statement::Chance(Chance::Shared));
    }
    if let Some(edition) = maybe(line, edition) {
        return Ok(edition);
    }
    if let Some(statement) = maybe(line, telling::show) {
        return Ok(statement);
    }
    if has(line, "spares") {
        return nodes::node_set(line).map(Statement::Spares);
    }
    if has(line, "manager starts nodes in") {
        return time(line).map(|start_us| Statement::Manager(ManagerSetup { start_us }));
    }
    first_of(line, &[cluster, nodes, stage, initial_data, node_names::statement])
}

/// `data 1000000 bytes`
fn initial_data(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "data")?;
    let from = line.current_token_start();
    let bytes = number(line, TokenKind::Bytes)?;
    if bytes > DATA_MAX {
        return wrong(line, from, t!("the data can have at most {limit} bytes", limit = DATA_MAX));
    }
    words(line, "bytes").map(|()| Statement::Data(bytes))
}

/// `edition 2`
fn edition(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "edition")?;
    let from = line.current_token_start();
    match Edition::try_from(number::<u32>(line, TokenKind::Number)?) {
        Ok(edition) => Ok(Statement::Edition(edition)),
        Err(_) => wrong(
            line,
            from,
            t!(
                "this version of the lab has the editions 1 to {latest} of the protocol",
                latest = Edition::LATEST
            ),
        ),
    }
}

/// `cluster c1 of n1 n2 n3 with keys up to m`
fn cluster(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "cluster")?;
    let cluster = nodes::cluster(line)?;
    words(line, "of")?;
    let members = nodes::node_set(line)?;
    let ranges = if has(line, "with") { nodes::ranges(line)? } else { KeyRanges::everything() };
    Ok(Statement::Cluster(ClusterSetup { cluster, members, ranges }))
}

/// `nodes 5`: cluster c1 with the members n1 to n5 and all keys. `nodes 3 to 7` lets the seed choose.
fn nodes(line: &mut Line<'_>) -> Read<Statement> {
    words(line, "nodes")?;
    let least = nodes::count(line)?;
    if has(line, "to") {
        return Ok(Statement::NodesBetween(least, nodes::count(line)?));
    }
    Ok(Statement::Nodes(least))
}

fn first_cluster(size: u32) -> ClusterSetup {
    let members = (1..=size).map(NodeId).collect();
    ClusterSetup { cluster: ClusterId(1), members, ranges: KeyRanges::everything() }
}

/// `n1 starts with term 3, vote n2, log 1 1 2(x = 1), committed 2`, `n1 starts as leader, with term 8`
fn stage(line: &mut Line<'_>) -> Read<Statement> {
    let node = nodes::node_id(line)?;
    let leads = has(line, "starts as leader");
    let mut goes_on = if leads {
        let _ = has_sign(line, ",");
        has(line, "with")
    } else if has_or_had(line, "starts with", "begins with") {
        true
    } else {
        return nodes::nothing();
    };
    let mut stage = NodeStage { leads, ..NodeStage::default() };
    let mut term = None;
    while goes_on {
        if has(line, "term") {
            term = Some(number(line, TokenKind::Term)?);
        } else if has(line, "vote") {
            stage.vote = Some(nodes::node_id(line)?);
        } else if has(line, "log") {
            stage.log = staged_log(line)?;
        } else {
            words(line, "committed")?;
            stage.commit = number(line, TokenKind::Index)?;
        }
        goes_on = has_sign(line, ",");
    }
    stage.term = term.unwrap_or_else(|| stage.log.last().map_or(0, |entry| entry.term));
    Ok(Statement::Stage { node, stage, names_term: term.is_some() })
}

fn staged_log(line: &mut Line<'_>) -> Read<Vec<StagedEntry>> {
    let from = line.current_token_start();
    let mut entries = Vec::new();
    for pattern in nodes::log(line)? {
        let operation = match pattern.says {
            None | Some(EntryContent::Noop) => None,
            Some(EntryContent::Operation(operation)) => Some(operation),
            Some(EntryContent::Config) => {
                return wrong(
                    line,
                    from,
                    t!("you cannot set a configuration entry; let the cluster create it").into(),
                );
            }
        };
        if pattern.at.epoch != 0 {
            return wrong(
                line,
                from,
                t!("a run starts in epoch 0; split or merge the cluster to get to a later epoch").into(),
            );
        }
        entries.push(StagedEntry { term: pattern.at.term, operation });
    }
    Ok(entries)
}

fn story(line: &mut Line<'_>, book: &Book) -> Read<Vec<Instruction>> {
    let mut instructions = Vec::new();
    if let Some(when) = maybe(line, when) {
        instructions.push(when);
        let _ = has_sign(line, ":");
        if maybe(line, end).is_some() {
            return Ok(instructions);
        }
    }
    if let Some(told) = maybe(line, telling) {
        instructions.push(told);
        return Ok(instructions);
    }
    let trying = has(line, "try");
    let mut orders = match maybe(line, |line| settings::set(line, book)) {
        None => maybe(line, orders::start_load)
            .map_or_else(|| orders::order(line).map(|order| vec![order]), Ok)?,
        Some(settings::Set { of_nodes: true, of_network: true, .. }) => {
            return wrong(line, 0, t!("put the network settings on a line of their own").into());
        }
        Some(set) => set.into_orders(),
    };
    if let [Order::Promote { is_like_etcd, .. }] = &mut orders[..] {
        *is_like_etcd = book.like_etcd.promotes_if_caught_up;
    }
    instructions.extend(orders.into_iter().map(|order| Instruction::Do { order, trying }));
    Ok(instructions)
}

/// `at 300ms`, `after 2s`, `until n1 leads within 5s`
fn when(line: &mut Line<'_>) -> Read<Instruction> {
    if has(line, "at") {
        return time_of_run(line).map(Instruction::At);
    }
    if has(line, "after") || has(line, "wait") {
        let least_us = time_of_run(line)?;
        if has(line, "to") {
            return time_of_run(line).map(|most_us| Instruction::AfterBetween(least_us, most_us));
        }
        return Ok(Instruction::After(least_us));
    }
    words(line, "until")?;
    let (condition, for_us) = conditions::lasting(line)?;
    let _ = has_sign(line, ",");
    let within_us = if has(line, "within") { time(line)?.min(LASTS_US_MAX) } else { PATIENCE_US + for_us };
    Ok(Instruction::Until { condition, for_us, within_us })
}

fn time_of_run(line: &mut Line<'_>) -> Read<u64> {
    let from = line.current_token_start();
    match time(line)? {
        us if us > LASTS_US_MAX => wrong(line, from, t!("a scenario can last at most one day").into()),
        us => Ok(us),
    }
}

fn telling(line: &mut Line<'_>) -> Read<Instruction> {
    first_of(
        line,
        &[telling::say, telling::ask, telling::reveal, telling::you, expect, name, experiment::measure],
    )
}

/// `expect n1 leads`, `expect c1 has a leader for 5s`, `expect never c1 has no leader for 2s`
fn expect(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "expect")?;
    let never = |line: &mut Line<'_>| words(line, "never").and_then(|()| conditions::lasting(line));
    if let Some((condition, for_us)) = maybe(line, never) {
        return Ok(Instruction::ExpectNever { condition, for_us });
    }
    Ok(match conditions::lasting(line)? {
        (condition, 0) => Instruction::Expect(condition),
        (condition, for_us) => Instruction::ExpectFor { condition, for_us },
    })
}

/// `let old be the leader of c1`, `let side be 2 to 3 nodes of c1`
fn name(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "let")?;
    let name = nodes::new_name(line)?;
    words(line, "be")?;
    let nodes = nodes::group(line)?;
    line.state.names.borrow_mut().insert(name.clone());
    Ok(Instruction::Name { name, nodes })
}
