//! Scenarios that were written for an earlier [edition](recraft_protocol::edition) of the protocol.
//!
//! A correction of the protocol can change a run, so that a scenario no longer goes as it expects. Without the line `edition`,
//! it then fails, because it may pass in an earlier edition only by luck. Its author learns which line would make it pass.
//!
//! A link or a hand-in cannot be corrected, and must open as it did for its sender. So it is played in the edition that it has
//! recorded, or else in an earlier one in which it passes: see [`Scenario::as_of`].

use recraft_i18n::t;
use recraft_protocol::edition::Edition;

use crate::error::ScenarioError;
use crate::grammar::parse;
use crate::model::{EditionSource, Instruction, Scenario};
use crate::player::{Player, Report};
use crate::typed;

impl Scenario {
    /// The same scenario, as if it named this edition.
    #[must_use]
    pub fn in_edition(&self, edition: Edition) -> Self {
        let mut scenario = Self { edition_source: EditionSource::Line, ..self.clone() };
        scenario.setup.edition = edition;
        scenario.setup.settings = self.like_etcd.settings_in(edition, self.setup.settings);
        if let Some(data) = &self.data {
            data.put_into(&mut scenario.setup);
        }
        scenario
    }

    /// The scenario of a link or a hand-in that has recorded this edition. An edition that it names stays.
    #[must_use]
    pub fn as_of(self, recorded: Edition) -> Self {
        if self.edition_source == EditionSource::Line {
            return self;
        }
        Self { edition_source: EditionSource::Recorded, ..self.in_edition(recorded) }
    }

    /// The latest earlier edition in which the scenario `works`. `None` if it names its edition.
    #[must_use]
    pub fn earlier_edition_where(&self, works: impl Fn(&Self) -> bool) -> Option<Edition> {
        if self.edition_source == EditionSource::Line {
            return None;
        }
        self.setup.edition.earlier().find(|edition| works(&self.in_edition(*edition)))
    }
}

/// Reads a text [as of](Scenario::as_of) an edition. An experiment is read again from its text for each case, so its text
/// gets a line with the edition.
///
/// # Errors
/// As [`parse`].
pub fn parse_as_of(text: &str, recorded: Edition) -> Result<Scenario, Vec<ScenarioError>> {
    let scenario = parse(text)?;
    if scenario.is_experiment() { parse(&with_edition(text, recorded)) } else { Ok(scenario.as_of(recorded)) }
}

/// The text with a line that names this edition, unless it has such a line for all its cases.
#[must_use]
pub fn with_edition(text: &str, edition: Edition) -> String {
    let begins_with = |line: &str, word: &str| {
        let first = line.split(typed::is_blank).find(|first| !first.is_empty());
        first.is_some_and(|first| first.eq_ignore_ascii_case(word))
    };
    let mut lines = typed::lines(text);
    let mut before_cases = lines.iter().take_while(|line| !begins_with(line, "vary"));
    if before_cases.any(|line| begins_with(line, "edition")) {
        return text.to_owned();
    }
    let Some(header) = lines.iter().position(|line| begins_with(line, "recraft")) else {
        return text.to_owned();
    };
    // Before all other lines, so that a case can still name its own edition.
    let line = format!("edition {edition}");
    lines.insert(header + 1, &line);
    lines.join("\n") + "\n"
}

/// Plays a scenario. If it fails and names no edition, the earlier ones are tried. For a link or a hand-in, the latest of them
/// that passes counts. Any other scenario stays a failure, and [`Report::passes_in`] has that edition.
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
    if report.passed() || scenario.edition_source == EditionSource::Line {
        return report;
    }
    // An unexpected violation of safety can be a fault of the protocol, which an earlier edition must not hide.
    if report.unforeseen().next().is_some() && !shows_a_violation_on_purpose(scenario, &report) {
        return report;
    }
    let mut earlier = scenario.setup.edition.earlier().map(|edition| play(&scenario.in_edition(edition)));
    match earlier.find(|earlier| earlier.passed() && !stop()) {
        Some(passed) if scenario.edition_source == EditionSource::Recorded => passed,
        Some(passed) => Report { passes_in: Some(passed.run.setup.edition), ..report },
        None => report,
    }
}

/// What the author of a failing scenario can do if it passes in this earlier edition.
#[must_use]
pub fn edition_advice(edition: Edition) -> String {
    t!(
        "this scenario passes in edition {edition} of the protocol. If it was written for that edition, add the line `edition {edition}`",
        edition
    )
}

/// Whether the scenario expects a violation, and a deliberate mistake or a changed rule explains it. Which further ones occur
/// can differ between editions.
fn shows_a_violation_on_purpose(scenario: &Scenario, report: &Report) -> bool {
    let expects_one = scenario.steps.iter().any(|step| match &step.instruction {
        Instruction::Expect(condition) => !condition.violated().is_empty(),
        _ => false,
    });
    let is_broken = !report.world.settings().mistakes.is_empty() || report.world.changed_rules().is_some();
    expects_one && is_broken
}

/// The sentence that tells people that an earlier edition was played, if one was.
#[must_use]
pub fn edition_note(scenario: &Scenario, report: &Report) -> Option<String> {
    let edition = report.run.setup.edition;
    let latest = Edition::LATEST;
    if edition == latest {
        return None;
    }
    Some(if edition == scenario.setup.edition {
        t!(
            "This run uses edition {edition} of the protocol. The latest edition is {latest}.",
            edition,
            latest
        )
    } else {
        t!(
            "This run uses edition {edition} of the protocol, because the scenario does not go as it expects in edition {latest}.",
            edition,
            latest = scenario.setup.edition
        )
    })
}
