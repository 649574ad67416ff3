//! What the lab knows about the program of a real cluster, which the line `observed in` names.
//!
//! A verdict needs a model that was compared with the real program. Only etcd has one. A text without this line is about
//! the lab's own Raft, so it gets a verdict, too.

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_protocol::settings::{Delay, Timing};
use recraft_scenario::model::{RealProgram, Scenario};
use recraft_trace::System;

const MS_US: u64 = 1_000;
const SECOND_US: u64 = 1_000_000;

/// etcd does not start if its election timeout is shorter than so many heartbeats, or longer than this time.
const ETCD_HEARTBEATS_MIN: u64 = 5;
const ETCD_TIMEOUT_US_MAX: u64 = 50 * SECOND_US;

/// HashiCorp's programs multiply an election timeout of 1 s by a whole number up to this one.
const MULTIPLIER_MAX: u64 = 10;
const USUAL_MULTIPLIERS: [u64; 4] = [1, 2, 5, MULTIPLIER_MAX];

/// Other timers are near the present ones.
const USUAL_PERCENTAGES: [u64; 3] = [25, 50, 200];

/// The program of this experiment, if the lab knows its name.
pub(crate) fn system(scenario: &Scenario) -> Option<System> {
    match scenario.observed_in.as_ref()? {
        RealProgram::Named(name) => System::named(name),
        RealProgram::Unknown => None,
    }
}

/// Why this experiment has no verdict. `None` if it has one.
pub(crate) fn why_no_verdict(scenario: &Scenario) -> Option<String> {
    if system(scenario) == Some(System::Etcd) {
        return None;
    }
    let why = match scenario.observed_in.as_ref()? {
        RealProgram::Named(program) => {
            t!("The lab does not model the timers of {program}, so it gives no verdict.", program)
        }
        RealProgram::Unknown => t!(
            "The log does not show that it is from etcd. The lab does not model the timers of other programs, so it gives no verdict."
        )
        .into(),
    };
    Some(two_sentences(
        why,
        t!("The runs show only the lab's own Raft. Your program can be much slower or faster."),
    ))
}

/// A heartbeat and an election timeout.
#[derive(Clone, Copy)]
pub(crate) struct Pace {
    pub(crate) heartbeat_us: u64,
    pub(crate) election: Delay,
}

impl Pace {
    pub(crate) const fn of(scenario: &Scenario) -> Self {
        let Timing { heartbeat_us, election, .. } = scenario.setup.settings.timing;
        Self { heartbeat_us, election }
    }

    /// The same proportions, with this shortest timeout. All times are whole milliseconds.
    fn scaled_to(self, timeout_us: u64) -> Self {
        let scaled = |us: u64| {
            let exact_us = u128::from(us) * u128::from(timeout_us) / u128::from(self.election.min_us.max(1));
            u64::try_from(exact_us).unwrap_or(u64::MAX) / MS_US * MS_US
        };
        Self {
            heartbeat_us: scaled(self.heartbeat_us),
            election: Delay { min_us: scaled(self.election.min_us), max_us: scaled(self.election.max_us) },
        }
    }

    /// The nearest timers that etcd can have. It counts its timeout in whole heartbeats.
    fn in_heartbeats_of(self, heartbeat_us: u64) -> Self {
        let heartbeats = (self.election.min_us / self.heartbeat_us.max(1)).max(ETCD_HEARTBEATS_MIN);
        let min_us = heartbeats * heartbeat_us;
        Self { heartbeat_us, election: Delay { min_us, max_us: 2 * min_us } }
    }

    pub(crate) const fn is_possible_in_etcd(self) -> bool {
        let Delay { min_us, max_us } = self.election;
        self.heartbeat_us >= MS_US
            && self.heartbeat_us.is_multiple_of(MS_US)
            && min_us.is_multiple_of(MS_US)
            && min_us >= ETCD_HEARTBEATS_MIN * self.heartbeat_us
            && min_us <= ETCD_TIMEOUT_US_MAX
            && max_us == 2 * min_us
    }

    /// The settings that give a program these timers. `None` if it has no such settings, or the lab does not know them.
    pub(crate) fn flags(self, system: System) -> Option<String> {
        let name = timeout_flag(system)?;
        let timeout_us = self.election.min_us;
        if system == System::Etcd {
            if !self.is_possible_in_etcd() {
                return None;
            }
            return Some(format!(
                "{name}={} --heartbeat-interval={}",
                timeout_us / MS_US,
                self.heartbeat_us / MS_US
            ));
        }
        let multiplier = timeout_us / SECOND_US;
        if !timeout_us.is_multiple_of(SECOND_US) || !(1..=MULTIPLIER_MAX).contains(&multiplier) {
            return None;
        }
        Some(format!("{} {{ {name} = {multiplier} }}", timeout_block(system)?))
    }

    /// Other timers to compare with these. A known program gets only timers that it accepts, and for which the lab knows
    /// the settings.
    pub(crate) fn alternatives(self, system: Option<System>) -> Vec<Self> {
        let near = USUAL_PERCENTAGES.map(|percent| self.scaled_to(self.election.min_us * percent / 100));
        let mut all = match system {
            None => near.to_vec(),
            Some(System::Etcd) => near.map(|pace| self.in_heartbeats_of(pace.heartbeat_us)).to_vec(),
            Some(_) => USUAL_MULTIPLIERS.map(|multiplier| self.scaled_to(multiplier * SECOND_US)).to_vec(),
        };
        all.retain(|pace| pace.heartbeat_us > 0 && system.is_none_or(|system| pace.flags(system).is_some()));
        all
    }
}

/// The name of the setting for the election timeout.
pub(crate) const fn timeout_flag(system: System) -> Option<&'static str> {
    match system {
        System::Etcd => Some("--election-timeout"),
        System::Consul | System::Nomad => Some("raft_multiplier"),
        System::Vault => Some("performance_multiplier"),
        System::K3s | System::Pd | System::Tikv | System::Nats | System::Kafka | System::RabbitMq => None,
    }
}

/// The block of the configuration file that must contain this setting.
const fn timeout_block(system: System) -> Option<&'static str> {
    match system {
        System::Consul => Some("performance"),
        System::Nomad => Some("server"),
        // A label cannot contain quotation marks, and HCL does not need them.
        System::Vault => Some("storage raft"),
        _ => None,
    }
}

pub(crate) fn rule_of_etcd() -> String {
    t!(
        "Its shortest election timeout is at least {least} heartbeats and at most {most} s, in whole milliseconds. The longest one is twice as long.",
        least = ETCD_HEARTBEATS_MIN,
        most = ETCD_TIMEOUT_US_MAX / SECOND_US
    )
}
