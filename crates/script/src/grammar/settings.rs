//! Settings: timing, network, extensions and deliberate mistakes.

use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::{Delay, Extensions, MembershipScheme, Reads, Timing};
use recraft_sim::like::Like;
use recraft_sim::setup::NetworkSetup;
use winnow::stream::Location;

use crate::expected::Kind;
use crate::lex::{
    Line, Read, has, has_or_had, has_sign, maybe, note_span, number, one_word, percent, spanned, time, words,
};
use crate::model::{Order, Present};
use crate::source::SpanKind;

use super::environment;
use super::names::named;

/// What a line `set` names.
#[derive(Default)]
pub(super) struct Named {
    pub(super) of_nodes: bool,
    pub(super) of_network: bool,
    pub(super) of_environment: Vec<Order>,
}

/// Reads `set` and settings with commas between them. It changes those of the nodes and of the network in `present`.
pub(super) fn set(line: &mut Line<'_>, present: &mut Present) -> Read<Named> {
    words(line, "set")?;
    let Present { settings, network } = present;
    let mut named = Named::default();
    loop {
        let from = line.current_token_start();
        if maybe(line, |line| timing(line, &mut settings.timing)).is_some() {
            named.of_nodes = true;
        } else if maybe(line, |line| self::network(line, network)).is_some() {
            named.of_network = true;
        } else if let Some(order) = maybe(line, environment::setting) {
            named.of_environment.push(order);
        } else {
            if has(line, "like") {
                *settings = one_word(line, &Like::ALL.map(|like| (like.name(), like)))?.settings(*settings);
            } else if maybe(line, |line| extension(line, &mut settings.extensions)).is_none() {
                mistake(line, &mut settings.mistakes)?;
            }
            named.of_nodes = true;
        }
        note_span(line, from, SpanKind::Setting);
        if !has_sign(line, ",") {
            return Ok(named);
        }
    }
}

pub(super) fn delay(line: &mut Line<'_>) -> Read<Delay> {
    let min_us = time(line)?;
    let max_us = if has(line, "to") { time(line)? } else { min_us };
    Ok(Delay { min_us, max_us })
}

pub(super) fn on_off(line: &mut Line<'_>) -> Read<bool> {
    one_word(line, &[("on", true), ("off", false)])
}

fn limit(line: &mut Line<'_>, what: Kind) -> Read<Option<u32>> {
    if has(line, "off") { Ok(None) } else { number(line, what).map(Some) }
}

fn timing(line: &mut Line<'_>, timing: &mut Timing) -> Read<()> {
    if has(line, "election timeout") {
        timing.election = spanned(line, SpanKind::ElectionTimeout, delay)?;
    } else if has(line, "heartbeat") {
        timing.heartbeat_us = time(line)?;
    } else {
        words(line, "retry")?;
        timing.retry_us = time(line)?;
    }
    Ok(())
}

fn network(line: &mut Line<'_>, network: &mut NetworkSetup) -> Read<()> {
    if has(line, "latency") {
        network.latency = spanned(line, SpanKind::Latency, delay)?;
    } else if has(line, "loss") {
        network.loss_ppm = percent(line)?;
    } else if has(line, "bandwidth") {
        network.bytes_per_second = if has(line, "unlimited") {
            None
        } else {
            let rate = number(line, Kind::Bytes)?;
            words(line, "bytes per second")?;
            Some(rate)
        };
    } else {
        words(line, "duplication")?;
        network.duplication_ppm = percent(line)?;
    }
    Ok(())
}

fn extension(line: &mut Line<'_>, extensions: &mut Extensions) -> Read<()> {
    if has_or_had(line, "fast backtracking", "fast backup") {
        extensions.fast_backup = on_off(line)?;
    } else if has(line, "window") {
        extensions.window = number(line, Kind::Messages)?;
    } else if has(line, "batch") {
        extensions.batch = number(line, Kind::Entries)?;
    } else if has(line, "compaction") {
        let after = has(line, "after");
        extensions.compact_after =
            if after { number(line, Kind::Entries).map(Some)? } else { limit(line, Kind::Entries)? };
    } else if has(line, "chunks") {
        extensions.chunk = limit(line, Kind::Items)?;
    } else if has(line, "sessions") {
        extensions.sessions = on_off(line)?;
    } else if has(line, "pre-vote") {
        extensions.pre_vote = on_off(line)?;
    } else if has(line, "check quorum") {
        extensions.check_quorum = on_off(line)?;
    } else if has(line, "transfer") {
        extensions.transfer = on_off(line)?;
    } else if has(line, "learners") {
        extensions.learners = on_off(line)?;
    } else if has(line, "reads") {
        let ways = [
            ("through the log", Reads::ThroughLog),
            ("by read index", Reads::ReadIndex),
            ("by lease", Reads::Lease),
        ];
        extensions.reads = one_word(line, &ways)?;
    } else if has(line, "membership") {
        let schemes = [("recraft", MembershipScheme::ReCraft), ("joint", MembershipScheme::Joint)];
        extensions.membership = if has_or_had(line, "one node at a time", "one at a time") {
            MembershipScheme::OneAtATime
        } else {
            one_word(line, &schemes)?
        };
    } else {
        words(line, "extensions")?;
        *extensions = one_word(line, &[("all", Extensions::all()), ("none", Extensions::default())])?;
    }
    Ok(())
}

fn mistake(line: &mut Line<'_>, mistakes: &mut Mistakes) -> Read<()> {
    if has(line, "mistakes") {
        words(line, "none")?;
        *mistakes = Mistakes::NONE;
        return Ok(());
    }
    words(line, "mistake")?;
    let mistake = named(line, Kind::Mistake, &Mistake::ALL)?;
    *mistakes = if has(line, "off") { mistakes.without(mistake) } else { mistakes.with(mistake) };
    Ok(())
}
