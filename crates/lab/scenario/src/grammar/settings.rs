//! Settings: timing, network, extensions and deliberate mistakes.

use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::settings::{Delay, Extensions, MembershipScheme, Reads, Timing};
use recraft_sim::command::Command;
use recraft_sim::like::Like;
use recraft_sim::setup::NetworkSetup;
use winnow::stream::Location;

use crate::expected::TokenKind;
use crate::lex::{
    Line, Read, has, has_or_had, has_sign, maybe, note_span, number, one_word, percent, spanned, time, words,
};
use crate::like_etcd::LikeEtcd;
use crate::model::{Order, Present};
use crate::source::SpanKind;

use super::book::Book;
use super::environment;
use super::names::named;

/// A line `set`: the settings after it, and what it names.
pub(super) struct Set {
    pub(super) present: Present,
    pub(super) like_etcd: LikeEtcd,
    pub(super) of_nodes: bool,
    pub(super) of_network: bool,
    pub(super) of_environment: Vec<Order>,
}

impl Set {
    /// The orders for a line that comes after the setup.
    pub(super) fn into_orders(self) -> Vec<Order> {
        let Present { settings, network } = self.present;
        let mut orders = Vec::new();
        if self.of_nodes && self.like_etcd == LikeEtcd::default() {
            orders.push(Order::Plain(Command::SetSettings { settings }));
        } else if self.of_nodes {
            orders.push(Order::SetLikeEtcd { settings, like_etcd: self.like_etcd });
        } else if self.of_network {
            orders.push(Order::Plain(Command::SetNetwork { network }));
        }
        orders.extend(self.of_environment);
        orders
    }
}

/// Reads `set` and settings with commas between them.
pub(super) fn set(line: &mut Line<'_>, book: &Book) -> Read<Set> {
    words(line, "set")?;
    let mut set = Set {
        present: book.present,
        like_etcd: book.like_etcd,
        of_nodes: false,
        of_network: false,
        of_environment: Vec::new(),
    };
    loop {
        let Present { settings, network } = &mut set.present;
        let like_etcd = &mut set.like_etcd;
        let from = line.current_token_start();
        if maybe(line, |line| timing(line, &mut settings.timing)).is_some() {
            set.of_nodes = true;
        } else if maybe(line, |line| self::network(line, network)).is_some() {
            set.of_network = true;
        } else if let Some(order) = maybe(line, environment::setting) {
            set.of_environment.push(order);
        } else {
            if has(line, "like") {
                let like = one_word(line, &Like::ALL.map(|like| (like.name(), like)))?;
                if like == Like::Etcd {
                    like_etcd.note_line(settings);
                }
                *settings = like.settings(*settings);
            } else if maybe(line, |line| extension(line, &mut settings.extensions, like_etcd)).is_none() {
                mistake(line, &mut settings.mistakes)?;
            }
            set.of_nodes = true;
        }
        note_span(line, from, SpanKind::Setting);
        if !has_sign(line, ",") {
            return Ok(set);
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

fn limit(line: &mut Line<'_>, what: TokenKind) -> Read<Option<u32>> {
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
            let rate = number(line, TokenKind::Bytes)?;
            words(line, "bytes per second")?;
            Some(rate)
        };
    } else {
        words(line, "duplication")?;
        network.duplication_ppm = percent(line)?;
    }
    Ok(())
}

fn extension(line: &mut Line<'_>, extensions: &mut Extensions, like_etcd: &mut LikeEtcd) -> Read<()> {
    if has_or_had(line, "fast backtracking", "fast backup") {
        extensions.fast_backup = on_off(line)?;
    } else if has(line, "window") {
        extensions.window = number(line, TokenKind::Messages)?;
    } else if has(line, "batch") {
        extensions.batch = number(line, TokenKind::Entries)?;
    } else if has(line, "compaction") {
        let after = has(line, "after");
        extensions.compact_after = if after {
            number(line, TokenKind::Entries).map(Some)?
        } else {
            limit(line, TokenKind::Entries)?
        };
    } else if has(line, "chunks") {
        extensions.chunk = limit(line, TokenKind::Items)?;
    } else if has(line, "sessions") {
        extensions.sessions = on_off(line)?;
    } else if has(line, "pre-vote") {
        extensions.pre_vote = on_off(line)?;
    } else if has(line, "check quorum") {
        extensions.check_quorum = on_off(line)?;
    } else if has(line, "transfer") {
        extensions.transfer = on_off(line)?;
        like_etcd.transfer = false;
    } else if has(line, "learners") {
        extensions.learners = on_off(line)?;
        like_etcd.learners = false;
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
        like_etcd.transfer = false;
        like_etcd.learners = false;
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
    let mistake = named(line, TokenKind::Mistake, &AnyMistake::all().collect::<Vec<_>>())?;
    *mistakes = mistakes.switched(mistake, !has(line, "off"));
    Ok(())
}
