//! Writes settings as lines of a scenario.

use recraft_protocol::settings::{Delay, MembershipScheme, Reads, Settings};
use recraft_sim::setup::NetworkSetup;

use super::Detail;
use super::pieces::{decimal, time};

/// The settings of the network. The short form leaves out shares of 0 %.
pub(super) fn network(from: &NetworkSetup, network: &NetworkSetup, detail: Detail) -> String {
    let mut said = vec![format!("latency {}", delay(network.latency))];
    for (name, ppm) in [("loss", network.loss_ppm), ("duplication", network.duplication_ppm)] {
        if detail == Detail::Full || ppm > 0 {
            said.push(format!("{name} {}%", percentage(ppm)));
        }
    }
    match network.bytes_per_second {
        rate if rate == from.bytes_per_second => {}
        None => said.push("bandwidth unlimited".into()),
        Some(rate) => said.push(format!("bandwidth {rate} bytes per second")),
    }
    said.join(", ")
}

/// Millionths as a percentage, without the sign.
pub(super) fn percentage(ppm: u32) -> String {
    decimal(u64::from(ppm), 4)
}

/// A range of times: `10ms to 20ms`.
#[must_use]
pub fn delay(delay: Delay) -> String {
    format!("{} to {}", time(delay.min_us), time(delay.max_us))
}

/// The changes that turn one into the other.
pub(crate) fn settings(from: &Settings, to: &Settings) -> Vec<String> {
    let mut said = Vec::new();
    let mut say = |differs: bool, text: String| {
        if differs {
            said.push(text);
        }
    };
    let (old, new) = (&from.timing, &to.timing);
    say(old.election != new.election, format!("election timeout {}", delay(new.election)));
    say(old.heartbeat_us != new.heartbeat_us, format!("heartbeat {}", time(new.heartbeat_us)));
    say(old.retry_us != new.retry_us, format!("retry {}", time(new.retry_us)));

    let (old, new) = (&from.extensions, &to.extensions);
    let switch = |name: &str, on: bool| format!("{name} {}", if on { "on" } else { "off" });
    let limit = |name: &str, limit: Option<u32>| {
        limit.map_or_else(
            || format!("{} off", name.trim_end_matches(" after")),
            |limit| format!("{name} {limit}"),
        )
    };
    say(old.fast_backup != new.fast_backup, switch("fast backtracking", new.fast_backup));
    say(old.window != new.window, format!("window {}", new.window));
    say(old.batch != new.batch, format!("batch {}", new.batch));
    say(old.compact_after != new.compact_after, limit("compaction after", new.compact_after));
    say(old.chunk != new.chunk, limit("chunks", new.chunk));
    say(old.sessions != new.sessions, switch("sessions", new.sessions));
    say(old.reads != new.reads, format!("reads {}", reads(new.reads)));
    say(old.pre_vote != new.pre_vote, switch("pre-vote", new.pre_vote));
    say(old.check_quorum != new.check_quorum, switch("check quorum", new.check_quorum));
    say(old.transfer != new.transfer, switch("transfer", new.transfer));
    say(old.learners != new.learners, switch("learners", new.learners));
    say(old.membership != new.membership, format!("membership {}", scheme(new.membership)));

    let (old, new) = (&from.mistakes, &to.mistakes);
    old.iter_all().for_each(|mistake| say(!new.has(mistake), format!("mistake {mistake} off")));
    new.iter_all().for_each(|mistake| say(!old.has(mistake), format!("mistake {mistake}")));
    said
}

const fn reads(reads: Reads) -> &'static str {
    match reads {
        Reads::ThroughLog => "through the log",
        Reads::ReadIndex => "by read index",
        Reads::Lease => "by lease",
    }
}

const fn scheme(scheme: MembershipScheme) -> &'static str {
    match scheme {
        MembershipScheme::ReCraft => "recraft",
        MembershipScheme::OneAtATime => "one node at a time",
        MembershipScheme::Joint => "joint",
    }
}
