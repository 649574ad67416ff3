//! The lines of an experiment: `vary`, `case`, `measure`, `seeds`, `published` and `observed`.

use recraft_i18n::t;
use recraft_sim::setup::LONGEST_US;
use winnow::stream::{Location, Stream};

use crate::expected::TokenKind;
use crate::lex::{Line, Notes, Read, has, has_sign, number, percent, quoted, spanned, time, words, wrong};
use crate::model::{Instruction, Observed, Quantity, RealProgram};
use crate::source::{RUNS_MAX, SpanKind};

use super::{Statement, conditions, read, repeat};

/// `measure longest gap within 2s`
pub(super) fn measure(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "measure")?;
    let mut until = None;
    let quantity = if has(line, "longest gap") {
        Quantity::LongestGap
    } else if has(line, "downtime") {
        Quantity::Downtime
    } else if has(line, "time without a leader") {
        Quantity::WithoutLeader
    } else if has(line, "elections") {
        Quantity::Elections
    } else if has(line, "latency") {
        let from = line.current_token_start();
        match percent(line)? {
            500_000 => Quantity::Latency50,
            990_000 => Quantity::Latency99,
            _ => return wrong(line, from, t!("you can measure `latency 50%` and `latency 99%`").into()),
        }
    } else {
        words(line, "time until")?;
        until = Some(conditions::condition(line)?);
        Quantity::TimeUntil
    };
    words(line, "within")?;
    let from = line.current_token_start();
    match time(line)? {
        within_us @ 1..=LONGEST_US => Ok(Instruction::Measure { quantity, until, within_us }),
        _ => wrong(line, from, t!("the time to measure must be more than 0 and at most one hour").into()),
    }
}

/// `seeds 200`, `published "Ongaro" 287ms`, `observed 1.2s`
pub(super) fn statement(line: &mut Line<'_>) -> Read<Statement> {
    let from = line.current_token_start();
    if has(line, "seeds") {
        return match number(line, TokenKind::Number)? {
            seeds @ 1..=RUNS_MAX => Ok(Statement::Seeds(seeds)),
            _ => wrong(line, from, t!("an experiment can have 1 to {limit} runs", limit = RUNS_MAX)),
        };
    }
    if has(line, "published") {
        return Ok(Statement::Published(quoted(line)?, time(line)?));
    }
    if has(line, "observed") {
        if has(line, "in") {
            return program(line).map(Statement::ObservedIn);
        }
        if has(line, "without a majority") {
            return Ok(Statement::ObservedWithoutMajority);
        }
        return spanned(line, SpanKind::Observed, observed).map(Statement::Observed);
    }
    if has(line, "also observed") {
        let mut times = vec![spanned(line, SpanKind::Observed, observed)?];
        while has_sign(line, ",") {
            times.push(observed(line)?);
        }
        return Ok(Statement::AlsoObserved(times));
    }
    // `Outline` has taken away all of these that are in their place.
    let is_case = has(line, "case");
    if !is_case {
        words(line, "vary")?;
    }
    quoted(line)?;
    let why = if is_case {
        t!("there is no `vary` before this `case`")
    } else {
        t!("`vary` needs a line of its own, outside other blocks")
    };
    wrong(line, from, why.into())
}

/// Reads the program of a real outage: a name such as `"Consul"`, or `an unknown program` if its log did not show one.
fn program(line: &mut Line<'_>) -> Read<RealProgram> {
    if has(line, "an unknown program") {
        return Ok(RealProgram::Unknown);
    }
    let name = quoted(line)?;
    Ok(match name.trim() {
        "" => RealProgram::Unknown,
        name => RealProgram::Named(name.to_owned()),
    })
}

/// `1.2s`, `800ms to 2s`, `at least 3s`
fn observed(line: &mut Line<'_>) -> Read<Observed> {
    const YEAR_US: u64 = 365 * 24 * 3_600_000_000;
    let from = line.current_token_start();
    let is_open = has(line, "at least");
    let min_us = time(line)?;
    let max_us = if !is_open && has(line, "to") { time(line)? } else { min_us };
    if min_us > max_us {
        return wrong(line, from, t!("write the shorter time first").into());
    }
    if max_us > YEAR_US {
        return wrong(line, from, t!("an observed time can be at most one year").into());
    }
    Ok(Observed { min_us, max_us: if is_open { None } else { Some(max_us) } })
}

/// What a line means for the blocks of a text.
pub(crate) enum Shape {
    Vary(String),
    Case {
        label: String,
        /// Where the label begins, with its quotation mark, and where the rest of the line begins. Both are in bytes.
        label_from: usize,
        rest_from: usize,
    },
    Repeat,
    End,
}

fn shape(line: &mut Line<'_>) -> Read<Shape> {
    if has(line, "vary") {
        return quoted(line).map(Shape::Vary);
    }
    if has(line, "case") {
        let label_from = line.current_token_start();
        let label = quoted(line)?;
        let rest_from = line.current_token_start();
        line.finish();
        return Ok(Shape::Case { label, label_from, rest_from });
    }
    repeat(line).map(|said| if matches!(said, Statement::End) { Shape::End } else { Shape::Repeat })
}

/// The shape of a line, and its plain form.
pub(crate) fn shape_of(text: &str) -> Option<(Shape, String)> {
    read(0, text, &Notes::default(), shape).ok().map(|(shape, plain)| (shape, plain.into_owned()))
}
