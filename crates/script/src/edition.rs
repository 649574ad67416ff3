//! Scenarios that were written for an earlier [edition](recraft_protocol::edition) of the protocol.
//!
//! A correction of the protocol can change a run, so that a scenario no longer goes as it expects. If the scenario does
//! not name its edition, the earlier ones are tried. This is only for people's files. [`play`](crate::play) never does
//! it, so it cannot hide a fault from the tests.

use recraft_protocol::edition::Edition;
use recraft_words::t;

use crate::model::Scenario;
use crate::player::{Player, Report};

impl Scenario {
    /// The same scenario, as if it named this edition.
    #[must_use]
    pub fn in_edition(&self, edition: Edition) -> Self {
        let mut scenario = Self { names_edition: true, ..self.clone() };
        scenario.setup.edition = edition;
        scenario
    }
}

/// Plays a scenario in the edition that it names, or else in the latest one in which it passes. If it passes in none, this
/// is the report of the latest edition.
#[must_use]
pub fn play_in_its_edition(scenario: &Scenario) -> Report {
    play_in_its_edition_until(scenario, || false)
}

/// Like [`play_in_its_edition`], but it ends early when `stop` returns `true`.
#[must_use]
pub fn play_in_its_edition_until(scenario: &Scenario, stop: fn() -> bool) -> Report {
    let play = |scenario: &Scenario| {
        let mut player = Player::new(scenario).stopped_by(stop);
        while !stop() && player.step() {}
        player.finish()
    };
    let report = play(scenario);
    // An unexpected violation of safety is always shown.
    if report.passed() || scenario.names_edition || report.unforeseen().next().is_some() {
        return report;
    }
    let mut earlier = scenario.setup.edition.earlier().map(|edition| play(&scenario.in_edition(edition)));
    earlier.find(|earlier| earlier.passed() && !stop()).unwrap_or(report)
}

/// The sentence that tells people that an earlier edition was played, if one was.
#[must_use]
pub fn edition_note(scenario: &Scenario, report: &Report) -> Option<String> {
    let (edition, latest) = (report.run.setup.edition, Edition::LATEST);
    if edition == latest {
        return None;
    }
    Some(if scenario.names_edition {
        t!(
            "This run uses edition {edition} of the protocol. The latest edition is {latest}.",
            edition,
            latest
        )
    } else {
        t!(
            "This run uses edition {edition} of the protocol, because the scenario does not go as it expects in edition {latest}.",
            edition,
            latest
        )
    })
}
