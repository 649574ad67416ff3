//! Reads the page's address, which says what to start with.
//!
//! `?preset=three|five|seven|figure-3|five-by-five|ten-by-ten|hundred &scenario=NAME &lesson=NAME &practice=KIND-SEED|QUESTIONS &chapters=1-3,5 &present=1
//! &rules=LINE,LINE
//! &lecture=NAME &slide=N &edition=N &step=N &last=N &us=N &given=N &you=NODE &run=0|1 &layout=ring|logs &ask=name|number|mail &panels=0|1 &seed=N &chance=shared|keyed &play=0|1 &speed=1/20 &load=CLIENTS &theme=light|dark|contrast &measure=1|sim|history`
//!
//! An invalid value is reported, and its default is used. So a link with a typing mistake still opens.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_rules::book::Line;
use recraft_scenario::chapters::{self, Chapters};
use recraft_scenario::most_similar;
use recraft_scenario::rulebook::LineRun;
use recraft_sim::chance::Chance;
use recraft_sim::client::MAX_LOAD_CLIENTS;
use recraft_sim::setup::UNRECORDED_EDITION_OF_NAMES;

use super::preset::{Preset, named};
use super::speed::Speed;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Start {
    pub preset: Preset,
    /// The scenario from the library to start with, instead of the preset.
    pub story: Option<String>,
    /// If there is none, the seed is random.
    pub seed: Option<u64>,
    /// If there is none, see [`Self::chance_of_run`].
    pub chance: Option<Chance>,
    /// Whether to play at once.
    pub play: bool,
    /// If there is none, the speed is automatic.
    pub speed: Option<Speed>,
    /// Whether all panels are shown.
    pub panels: Option<bool>,
    /// How many clients send random reads and writes from the beginning.
    pub load: u32,
    pub theme: Option<Theme>,
    /// The name of the lesson to start with.
    pub lesson: Option<String>,
    /// The practice question to start with, or its kind, or a quiz.
    pub practice: Option<String>,
    /// The chapters that a teacher has set as homework.
    pub chapters: Option<Chapters>,
    /// The page of the rulebook, with the lines that are off. The run of the last one plays.
    pub rules: Option<Vec<LineRun>>,
    /// The step of the lesson or scenario to start at, counted from 1.
    pub step: Option<usize>,
    /// The last step, if the URL is a slide of a lecture.
    pub last: Option<usize>,
    /// The name of the lecture to present.
    pub lecture: Option<String>,
    /// The slide of the lecture to start at, counted from 1.
    pub slide: Option<usize>,
    /// The simulated time in microseconds, if the run has gone on from this step.
    pub us: Option<u64>,
    /// How many commands have been given at this time.
    pub given: Option<usize>,
    /// The node for which the reader decides.
    pub you: Option<NodeId>,
    /// Whether the options name what to open, and the run after the `#` is only for other programs.
    pub ignores_run: bool,
    /// The edition of the protocol in which the lesson or scenario is played. If there is none, it is the latest.
    pub edition: Option<Edition>,
    /// Whether the stage shows the board, whatever the lesson or scenario says.
    pub logs: Option<bool>,
    /// What a hand-in must say about its student. `None` if the link asks for no hand-in.
    pub asks: Option<Asks>,
    /// Whether to start in the presentation view.
    pub present: bool,
    /// Whether the run that the link asks for does not exist.
    pub is_unclear: bool,
    /// Whether to measure each frame.
    pub measure: bool,
    /// Whether to measure the simulator alone, before the page shows anything.
    pub measure_simulator: bool,
    /// Whether to measure the history of a long run, before the page shows anything.
    pub measure_history: bool,
}

/// What a teacher needs to know who handed something in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asks {
    Name,
    Number,
    Mail,
}

impl Asks {
    /// What follows `ask=` in a link.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Number => "number",
            Self::Mail => "mail",
        }
    }

    fn named(name: &str) -> Option<Self> {
        [Self::Name, Self::Number, Self::Mail].into_iter().find(|asks| asks.name() == name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
    /// Like the system's theme, but with higher contrast.
    Contrast,
}

impl Theme {
    /// Its name in links, in the browser's storage and on the root element.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Contrast => "contrast",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        [Self::Light, Self::Dark, Self::Contrast].into_iter().find(|theme| theme.name() == name)
    }
}

/// Reads the query of an address. The sentences say which values are not valid, and what would be.
pub fn parse(query: &str) -> (Start, Vec<String>) {
    let mut start = Start::default();
    let mut problems = Vec::new();
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, "1"));
        if name == "rules" {
            problems.extend(start.set_rules(value).err());
        } else if let Err(expected) = start.set(name, value) {
            start.is_unclear |= matches!(name, "preset" | "seed" | "chance");
            problems.push(ignored(name, value, &expected));
        }
    }
    if start.ignores_run && start.story.is_some() {
        start.edition.get_or_insert(UNRECORDED_EDITION_OF_NAMES);
    }
    (start, problems)
}

/// The sentence about an option of a URL that has no effect.
pub fn ignored(name: &str, value: &str, expected: &str) -> String {
    let value: String = value.chars().take(40).collect();
    t!("This link contains {name}={value}, which is ignored: {expected}.", name, value, expected)
}

/// The Sandbox has keyed chance. An embedded lab does not: its host can read the seed, and load the same run with it later.
pub const fn chance_of_new_runs(is_embedded: bool) -> Chance {
    if is_embedded { Chance::Shared } else { Chance::Keyed }
}

impl Start {
    /// The chance of the preset's run. People have saved URLs that name only a seed, so these have shared chance.
    pub const fn chance_of_run(&self, is_embedded: bool) -> Chance {
        match self.chance {
            Some(chance) => chance,
            None if self.seed.is_some() => Chance::Shared,
            None => chance_of_new_runs(is_embedded),
        }
    }

    /// Reads names such as `last-term,joint-election`. `with-NAME` asks for the replay with that line on. A wrong name is
    /// reported, and the others count.
    fn set_rules(&mut self, value: &str) -> Result<(), String> {
        let value = with_commas(value);
        let mut runs = Vec::new();
        let mut wrong = None;
        // An option without a value has the value 1.
        for name in value.split(',').filter(|name| !matches!(*name, "" | "1")) {
            match LineRun::named(name).or_else(|| LineRun::named(&format!("without-{name}"))) {
                Some(run) => runs.push(run),
                None => wrong = wrong.or(Some(name)),
            }
        }
        self.rules = Some(runs);
        let Some(name) = wrong else { return Ok(()) };
        let name: String = name.chars().take(40).collect();
        let names = Line::ALL.into_iter().filter(|line| line.has_switch()).map(Line::name);
        let example = most_similar(&name, names).unwrap_or(Line::LastTerm.name());
        Err(t!(
            "This link names “{name}”, but no line with a switch is called that. Use a name such as “{example}”.",
            name,
            example
        ))
    }

    fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let number = |expected: fn() -> &'static str| value.parse::<u64>().map_err(|_| expected().to_owned());
        match name {
            "preset" => {
                self.preset = named(value).ok_or_else(|| {
                    let names: Vec<&str> = Preset::ALL.iter().map(|preset| preset.name()).collect();
                    t!("the preset must be one of {names}", names = names.join(signs().list))
                })?;
            }
            "scenario" | "story" => self.story = Some(value.chars().take(64).collect()),
            "seed" => self.seed = Some(number(|| t!("the seed must be a whole number"))?),
            "chance" => {
                self.chance = Some(Chance::named(value).ok_or(t!("the value must be shared or keyed"))?);
            }
            "play" => self.play = switch(value)?,
            "measure" if value == "sim" => self.measure_simulator = true,
            "measure" if value == "history" => self.measure_history = true,
            "measure" => self.measure = switch(value)?,
            "speed" => {
                let factor = fraction(value);
                let expected = t!("the speed must be a number or a fraction such as 1/20");
                self.speed = Some(Speed::nearest(factor.ok_or_else(|| expected.to_string())?));
            }
            "load" => {
                let clients = number(|| t!("the load must be a whole number of clients"))?;
                let clients = u32::try_from(clients).ok().filter(|&clients| clients <= MAX_LOAD_CLIENTS);
                self.load = clients
                    .ok_or_else(|| t!("the load can be at most {limit} clients", limit = MAX_LOAD_CLIENTS))?;
            }
            "lesson" => self.lesson = Some(value.chars().take(80).collect()),
            "practice" => self.practice = Some(value.chars().take(80).collect()),
            "chapters" => {
                let expected = || {
                    t!("the chapters must be numbers from 1 to {last}, such as 1-3,5", last = chapters::LAST)
                };
                self.chapters = Some(Chapters::read(&with_commas(value)).ok_or_else(expected)?);
            }
            "lecture" => self.lecture = Some(value.chars().take(80).collect()),
            "step" => self.step = Some(step(value)?),
            "slide" => {
                self.slide = Some(step(value).map_err(|_| t!("the slide must be a whole number from 1"))?);
            }
            "last" => self.last = Some(step(value)?),
            "us" => self.us = Some(number(|| t!("the value must be a whole number"))?),
            "given" => self.given = Some(value.parse().map_err(|_| t!("the value must be a whole number"))?),
            "you" => {
                let node = value.strip_prefix('n').and_then(|number| number.parse().ok());
                self.you = Some(NodeId(node.ok_or(t!("the value must be a node, such as n3"))?));
            }
            "run" => self.ignores_run = !switch(value)?,
            "edition" => {
                let edition = value.parse::<u32>().ok().and_then(|number| Edition::try_from(number).ok());
                self.edition =
                    Some(edition.ok_or(t!("this lab does not have that edition of the protocol"))?);
            }
            "layout" if matches!(value, "ring" | "logs") => self.logs = Some(value == "logs"),
            "layout" => return Err(t!("the layout must be ring or logs").to_owned()),
            "ask" => {
                self.asks = Some(Asks::named(value).ok_or(t!(
                    "a hand-in can ask for a name, a number or an email address (ask=name, ask=number or ask=mail)"
                ))?);
            }
            "present" => self.present = switch(value)?,
            "panels" => self.panels = Some(switch(value)?),
            "theme" => {
                self.theme =
                    Some(Theme::named(value).ok_or(t!("the theme must be light, dark or contrast"))?);
            }
            // Other parameters are not meant for this program.
            _ => {}
        }
        Ok(())
    }
}

/// Some email programs and platforms encode the commas of a link.
fn with_commas(value: &str) -> String {
    value.replace("%2C", ",").replace("%2c", ",")
}

fn step(value: &str) -> Result<usize, String> {
    match value.parse() {
        Ok(step @ 1..) => Ok(step),
        _ => Err(t!("the step must be a whole number from 1").into()),
    }
}

fn switch(value: &str) -> Result<bool, String> {
    match value {
        "1" | "true" => Ok(true),
        "0" | "false" => Ok(false),
        _ => Err(t!("the value must be 1 or 0").into()),
    }
}

/// Reads a fraction (`1/20`) or a decimal number (`0.05`) that is above zero.
fn fraction(value: &str) -> Option<f64> {
    let (up, down) = value.split_once('/').unwrap_or((value, "1"));
    Some(up.parse::<f64>().ok()? / down.parse::<f64>().ok()?)
        .filter(|value| value.is_finite() && *value > 0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_empty_query_gives_the_defaults() {
        assert_eq!(parse(""), (Start::default(), Vec::new()));
    }

    #[test]
    fn a_link_can_set_many_options_at_once() {
        let (start, problems) = parse(
            "preset=figure3&story=merge&seed=42&play=1&speed=1/10&load=3&theme=dark&measure=1&lesson=01-x&present=1&panels=1",
        );
        assert!(problems.is_empty(), "{problems:?}");
        assert_eq!(start.preset, Preset::Figure3);
        assert_eq!(start.story.as_deref(), Some("merge"));
        assert_eq!((start.seed, start.play, start.load, start.measure), (Some(42), true, 3, true));
        assert_eq!((start.speed, start.panels), (Some(Speed::nearest(0.1)), Some(true)));
        assert_eq!(start.theme, Some(Theme::Dark));
        assert_eq!((start.lesson.as_deref(), start.present), (Some("01-x"), true));
    }

    #[test]
    fn older_links_with_story_open_the_same_scenario() {
        assert_eq!(parse("scenario=merge"), parse("story=merge"));
    }

    #[test]
    fn invalid_values_are_reported_and_valid_values_are_kept() {
        let (start, problems) =
            parse("preset=nine&seed=x&speed=1/0&speed=-3&load=1000000&theme=blue&play=perhaps&seed=7");
        assert_eq!(start, Start { seed: Some(7), is_unclear: true, ..Start::default() });
        assert_eq!(problems.len(), 7);
        assert!(problems[0].contains("preset=nine") && problems[0].contains("figure-3"), "{}", problems[0]);
    }

    #[test]
    fn speeds_are_fractions_or_decimals() {
        let speed = |text| fraction(text).map(Speed::nearest);
        assert_eq!(speed("0.05"), Some(Speed::nearest(0.05)));
        assert_eq!((speed("5"), speed("1/200")), (Some(Speed::nearest(5.0)), Some(Speed::nearest(0.005))));
        assert!(
            ["", ".", "fast", "inf", "NaN", "-1", "1/0", "1/x", "0.ü"]
                .iter()
                .all(|text| fraction(text).is_none())
        );
    }

    #[test]
    fn unknown_parameters_are_ignored() {
        assert!(parse("utm_source=x&&=&preset").1.len() == 1);
    }
}
