//! Nodes whose clocks run at another speed, or that have an election timeout of their own.

use recraft_protocol::io::Timer;
use recraft_protocol::settings::{Delay, Settings};
use recraft_protocol::types::NodeId;

use crate::command::CommandError;
use crate::server::TIMERS;
use crate::setup::{LONGEST_US, TimeSetting, is_bad};
use crate::world::World;

/// The usual speed of a clock.
pub const USUAL_PPM: u32 = 1_000_000;
/// Clocks can be up to a hundred times slower or faster than usual.
const FACTOR_MAX: u32 = 100;

/// What is different on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Clock {
    speed_ppm: u32,
    election: Option<Delay>,
}

impl Default for Clock {
    fn default() -> Self {
        Self { speed_ppm: USUAL_PPM, election: None }
    }
}

impl Clock {
    /// How much simulated time passes until this clock has counted `us`.
    fn lasts_us(self, us: u64) -> u64 {
        let lasts = u128::from(us) * u128::from(USUAL_PPM) / u128::from(self.speed_ppm);
        u64::try_from(lasts).unwrap_or(u64::MAX).clamp(1, LONGEST_US)
    }
}

impl World {
    /// The settings of this node.
    #[must_use]
    pub fn settings_of(&self, node: NodeId) -> Settings {
        let mut settings = self.settings;
        if let Some(election) = self.clocks.get(&node).and_then(|clock| clock.election) {
            settings.timing.election = election;
        }
        settings
    }

    /// How long a timer of this node takes, if its clock has to count `us`.
    #[must_use]
    pub fn by_clock(&self, node: NodeId, us: u64) -> u64 {
        self.clocks.get(&node).map_or(us, |clock| clock.lasts_us(us))
    }

    pub(super) fn set_clock(&mut self, node: NodeId, speed_ppm: u32) -> Result<(), CommandError> {
        self.check_clock(node, speed_ppm)?;
        let before = self.clocks.get(&node).copied().unwrap_or_default();
        self.clocks.insert(node, Clock { speed_ppm, ..before });
        for timer in TIMERS {
            let left_us = match &self.held {
                Some(held) => held.timers.get(&(node, timer)).copied(),
                None => self
                    .servers
                    .get(node)
                    .and_then(|server| server.ticket(timer))
                    .map(|ticket| ticket.due_us - self.now_us),
            };
            if let Some(left_us) = left_us {
                let counts = u128::from(left_us) * u128::from(before.speed_ppm) / u128::from(speed_ppm);
                self.run_timer(node, timer, u64::try_from(counts).unwrap_or(LONGEST_US).clamp(1, LONGEST_US));
            }
        }
        Ok(())
    }

    pub(super) fn check_clock(&self, node: NodeId, speed_ppm: u32) -> Result<(), CommandError> {
        self.existing(node)?;
        if !(USUAL_PPM / FACTOR_MAX..=USUAL_PPM * FACTOR_MAX).contains(&speed_ppm) {
            return Err(CommandError::BadClock);
        }
        Ok(())
    }

    pub(super) fn set_election_timeout(
        &mut self,
        node: NodeId,
        timeout: Option<Delay>,
    ) -> Result<(), CommandError> {
        self.check_election_timeout(node, timeout)?;
        let before = self.clocks.get(&node).copied().unwrap_or_default();
        self.clocks.insert(node, Clock { election: timeout, ..before });
        let settings = self.settings_of(node);
        if let Some(server) = self.servers.get_mut(node) {
            server.node.set_settings(settings);
        }
        if self.is_timer_set(node, Timer::Election) {
            self.set_timer(node, Timer::Election, Some(settings.timing.election));
        }
        Ok(())
    }

    pub(super) fn check_election_timeout(
        &self,
        node: NodeId,
        timeout: Option<Delay>,
    ) -> Result<(), CommandError> {
        self.existing(node)?;
        if timeout.is_some_and(is_bad) {
            return Err(CommandError::BadTiming(TimeSetting::ElectionTimeout));
        }
        Ok(())
    }
}
