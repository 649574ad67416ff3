//! Candidates that win, and then stay silent until the next election.

use recraft_i18n::t;

use crate::trace::Trace;
use crate::wire::ballots::{Ballot, ballots};
use crate::wire::timing::elapsed_us;

use super::{Question, Stall, milliseconds};

/// A shorter silence is no reason for an election.
const SILENCE_US: u64 = 100_000;
/// The silence must also be so many times longer than the election, which shows how fast the machine was.
const SLOWER: u64 = 10;
/// So many silent winners make a pattern. Each winner that is quick speaks for a busy machine, and outweighs several.
const SILENT_WINNERS: usize = 2;
const QUICK_WEIGHT: usize = 3;

struct Silence<'a> {
    ballot: &'a Ballot,
    won: usize,
    outdated: usize,
    time_us: u64,
}

pub(super) fn late_first_heartbeat(trace: &Trace) -> Option<Question> {
    let ballots = ballots(trace);
    let silences: Vec<Silence<'_>> = ballots.iter().filter_map(|ballot| silence(trace, ballot)).collect();
    let shortest_us = silences.iter().map(|silence| silence.time_us).min()?;
    let delays = ballots.iter().filter_map(|ballot| Some(elapsed_us(trace, ballot.won?, ballot.led?)));
    let quick = delays.filter(|delay_us| *delay_us < shortest_us / 4).count();
    if silences.len() < SILENT_WINNERS + QUICK_WEIGHT * quick {
        return None;
    }
    let Silence { ballot, won, outdated, time_us } = silences[0];
    let what = t!(
        "{node} won term {term}, but sent no heartbeat in the {time} ms until the next election. {count} terms ended like this.",
        node = trace.name(ballot.candidate),
        term = ballot.term,
        time = milliseconds(time_us),
        count = silences.len()
    );
    Some(Question { stall: Stall::LateFirstHeartbeat, what, events: vec![ballot.asked, won, outdated] })
}

fn silence<'a>(trace: &Trace, ballot: &'a Ballot) -> Option<Silence<'a>> {
    let won = ballot.won?;
    let outdated = ballot.outdated?;
    let time_us = elapsed_us(trace, won, outdated);
    let has_led = ballot.led.is_some_and(|led| led < outdated);
    if has_led || time_us < SILENCE_US || time_us / SLOWER < elapsed_us(trace, ballot.asked, won) {
        return None;
    }
    Some(Silence { ballot, won, outdated, time_us })
}
