//! Reads a message, and checks each of its fields.

use recraft_history::Stop;
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_session::link::{Start, Theme, ignored, parse};
use recraft_session::preset::named;
use recraft_session::{Action, LessonStep, Preset, Speed, Travel};

use super::{AHEAD_MS, Level, Refusal};
use crate::activity::Arrival;
use crate::app::embedding::query_link::name_in;
use crate::app::lecture_url::not_in_figure;
use crate::browser::{FIELDS, Field, Fields, VERSION, Value};

/// The longest name, id or type, in bytes.
const NAME_MAX: usize = 64;
/// The longest line of the scenario language that a message can contain, in bytes.
const LINE_MAX: usize = 1000;
/// The largest whole number that JavaScript represents exactly.
const EXACT_MAX: f64 = 9_007_199_254_740_991.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Read {
    /// The response repeats this id.
    pub id: Value,
    /// The type. Empty if the message has no valid type.
    pub kind: String,
    /// The request, or why it is refused.
    pub asked: Result<HostRequest, Refusal>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum HostRequest {
    Load {
        what: What,
        /// The simulated time to show first, in microseconds. `None` means the beginning, or the moment in a
        /// link.
        at_us: Option<u64>,
        play: bool,
    },
    /// Play, at this speed if there is one.
    Play(Option<Speed>),
    Pause,
    /// Go to a simulated time, in microseconds.
    Seek(u64),
    /// Change the speed, or go to another event.
    Act(Action),
    /// Go to the caption or question with this number, counted from 1. 0 is the beginning.
    Caption(usize),
    /// Go to this position on the way through the captions, counted from 0.
    Position(usize),
    Command(String),
    State,
    /// Which events the lab reports without a request, if any.
    Events(Option<Level>),
    /// `None` follows the system.
    SetTheme(Option<Theme>),
}

impl HostRequest {
    /// Whether the request is about the run on the stage.
    pub const fn needs_run(&self) -> bool {
        !matches!(self, Self::Load { .. } | Self::SetTheme(_) | Self::Events(_))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum What {
    /// A preset with its seed. Without a seed, a random one is used.
    Preset(Preset, Option<u64>),
    /// The name of a scenario in the library.
    Story(String),
    /// The text of a scenario, and the edition in which it was played before, such as for a film.
    Scenario(String, Option<Edition>),
    Link {
        /// The part of a link after the `#`, or only the code of a run.
        fragment: String,
        /// Where the options of the link lead.
        arrival: Arrival,
    },
    /// A link whose query names the run.
    Query(Box<Start>),
    Trace(String),
    /// What a lab has sent in its message `memento`.
    Memento(String),
}

pub fn read(fields: &Fields) -> Read {
    let (id, checked_id) = match get(fields, "id") {
        Field::Missing => (Value::Nothing, Ok(())),
        Field::Number(number) => (Value::Number(*number), Ok(())),
        Field::Text(text) if text.len() <= NAME_MAX => (Value::text(text.as_str()), Ok(())),
        _ => (Value::Nothing, Err(wrong("id", t!("a number, or a string of at most 64 characters")))),
    };
    let kind = match get(fields, "type") {
        Field::Text(kind) if kind.len() <= NAME_MAX => kind.clone(),
        _ => String::new(),
    };
    let asked = version(fields).and(checked_id).and_then(|()| asked(&kind, fields));
    Read { id, kind, asked }
}

fn version(fields: &Fields) -> Result<(), Refusal> {
    match get(fields, "recraft") {
        Field::Number(version) if *version == f64::from(VERSION) => Ok(()),
        _ => Err(Refusal::new(
            "version",
            t!(
                "This lab uses version {version} of the message API. Set recraft: {version}.",
                version = VERSION
            ),
        )),
    }
}

fn asked(kind: &str, fields: &Fields) -> Result<HostRequest, Refusal> {
    Ok(match kind {
        "load" => load(fields)?,
        "play" => HostRequest::Play(optional(fields, "speed", speed)?),
        "pause" => HostRequest::Pause,
        "speed" => HostRequest::Act(Action::SetSpeed(required(fields, "speed", speed)?)),
        "seek" => HostRequest::Seek(required(fields, "ms", time)?),
        "step" => optional(fields, "to", step)?.unwrap_or(HostRequest::Act(Action::NextEvent)),
        "position" => {
            HostRequest::Position(usize::try_from(required(fields, "to", whole)?).unwrap_or(usize::MAX))
        }
        "command" => HostRequest::Command(required(fields, "line", line)?),
        "until" => HostRequest::Command(format!("until {}", required(fields, "line", line)?)),
        "state" => HostRequest::State,
        "events" => HostRequest::Events(required(fields, "level", level)?),
        "theme" => HostRequest::SetTheme(required(fields, "theme", theme)?),
        _ => {
            let types =
                "load, play, pause, speed, seek, step, position, command, until, state, events, theme";
            return Err(Refusal::new("type", t!("Unknown message type. The types are {types}.", types)));
        }
    })
}

fn load(fields: &Fields) -> Result<HostRequest, Refusal> {
    let seed = optional(fields, "seed", whole)?;
    let preset = optional(fields, "preset", preset)?.map(|preset| What::Preset(preset, seed));
    let story = optional(fields, "story", name)?.map(What::Story);
    let scenario = optional(fields, "scenario", text)?.map(scenario);
    let edition = optional(fields, "edition", edition)?;
    let code = optional(fields, "code", text)?.map(|code| What::Scenario(code, edition));
    let link = optional(fields, "link", link_text)?.as_deref().map(link).transpose()?;
    let trace = optional(fields, "trace", text)?.map(What::Trace);
    let memento = optional(fields, "memento", text)?.map(What::Memento);
    let mut wanted = [preset, story, scenario, code, link, trace, memento].into_iter().flatten();
    let (Some(what), None) = (wanted.next(), wanted.next()) else {
        return Err(Refusal::new(
            "field",
            t!("Specify what to load: exactly one of preset, scenario, code, link or trace."),
        ));
    };
    let at_us = optional(fields, "ms", time)?;
    let link_plays = matches!(&what, What::Query(start) if start.play);
    Ok(HostRequest::Load { what, at_us, play: optional(fields, "play", flag)?.unwrap_or(link_plays) })
}

/// The name of a scenario. Older pages also wrote its text here.
fn scenario(text: String) -> What {
    if text.contains(char::is_whitespace) { What::Scenario(text, None) } else { What::Story(text) }
}

fn get<'a>(fields: &'a Fields, name: &str) -> &'a Field {
    let place = FIELDS.iter().position(|field| *field == name);
    place.map_or(&Field::Missing, |place| &fields[place])
}

/// Reads a field. An error says what the value should be.
type Reader<T> = fn(&Field) -> Result<T, &'static str>;

fn required<T>(fields: &Fields, name: &'static str, read: Reader<T>) -> Result<T, Refusal> {
    match get(fields, name) {
        Field::TooLong => Err(Refusal::new("too-long", t!("The field {name} is too long.", name))),
        field => read(field).map_err(|expected| wrong(name, expected)),
    }
}

fn optional<T>(fields: &Fields, name: &'static str, read: Reader<T>) -> Result<Option<T>, Refusal> {
    match get(fields, name) {
        Field::Missing => Ok(None),
        _ => required(fields, name, read).map(Some),
    }
}

fn wrong(name: &str, expected: &str) -> Refusal {
    Refusal::new("field", t!("The field {name} must be {expected}.", name, expected))
}

fn text(field: &Field) -> Result<String, &'static str> {
    if let Field::Text(text) = field { Ok(text.clone()) } else { Err(t!("a string")) }
}

fn name(field: &Field) -> Result<String, &'static str> {
    text(field).ok().filter(|name| name.len() <= NAME_MAX).ok_or(t!("a name of at most 64 characters"))
}

fn link_text(field: &Field) -> Result<String, &'static str> {
    text(field).map_err(|_| t!("a link from the lab, or the part of it after the #"))
}

/// Reads a whole link, the part from its `?` or `#`, or the part after `#r=`.
fn link(text: &str) -> Result<What, Refusal> {
    let (address, fragment) = match text.rsplit_once('#') {
        Some(parts) => parts,
        None if text.contains('?') => (text, ""),
        None => ("", text),
    };
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let (start, _) = parse(query);
    if start.lecture.is_some() {
        return Err(Refusal::new("field", not_in_figure()));
    }
    if !fragment.is_empty() || !names_run(query, &start) {
        return Ok(What::Link { fragment: fragment.to_owned(), arrival: Arrival::of(&start) });
    }
    // An invalid option that does not choose the run, such as a theme, has no effect on a loaded link anyway.
    let mut problems: Vec<String> = options_of_run(query).flat_map(|option| parse(option).1).collect();
    if start.load > 0 && (start.practice.is_some() || name_in(&start).is_some()) {
        problems.push(ignored("load", &start.load.to_string(), t!("only a new run can start with clients")));
    }
    if !problems.is_empty() {
        return Err(Refusal::new("field", problems.join(signs().space)));
    }
    Ok(What::Query(Box::new(start)))
}

/// Whether a query says which run to open. `start` is the same query, parsed.
fn names_run(query: &str, start: &Start) -> bool {
    start.rules.is_some() || start.chapters.is_some() || options_of_run(query).next().is_some()
}

/// The options of a query that choose a preset, scenario, lesson or practice question.
fn options_of_run(query: &str) -> impl Iterator<Item = &str> {
    const NAMES: [&str; 8] = ["scenario", "story", "lesson", "practice", "preset", "seed", "chance", "load"];
    query.split('&').filter(|option| option.split_once('=').is_some_and(|(name, _)| NAMES.contains(&name)))
}

fn line(field: &Field) -> Result<String, &'static str> {
    let line = text(field).ok().filter(|line| line.len() <= LINE_MAX && !line.contains(['\n', '\r']));
    line.ok_or(t!("one line of a scenario, with at most 1000 characters"))
}

fn flag(field: &Field) -> Result<bool, &'static str> {
    if let Field::Flag(flag) = field { Ok(*flag) } else { Err(t!("true or false")) }
}

fn number(field: &Field) -> Option<f64> {
    if let Field::Number(number) = field { Some(*number).filter(|number| number.is_finite()) } else { None }
}

fn whole(field: &Field) -> Result<u64, &'static str> {
    let whole =
        number(field).filter(|number| (0.0..=EXACT_MAX).contains(number) && number.trunc() == *number);
    whole.map(|number| number as u64).ok_or(t!("a whole number from 0 to 2⁵³"))
}

fn edition(field: &Field) -> Result<Edition, &'static str> {
    let number = whole(field).ok().and_then(|number| u32::try_from(number).ok());
    number
        .and_then(|number| Edition::try_from(number).ok())
        .ok_or(t!("an edition of the protocol that this lab has"))
}

fn speed(field: &Field) -> Result<Speed, &'static str> {
    let factor = number(field).filter(|factor| (0.0001..=1000.0).contains(factor));
    factor.map(Speed::nearest).ok_or(t!("a number from 0.0001 to 1000: simulated seconds per real second"))
}

/// Reads a time. [`reachable`] checks later whether the run allows it.
fn time(field: &Field) -> Result<u64, &'static str> {
    let ms = number(field).filter(|ms| (0.0..=86_400_000.0).contains(ms));
    ms.map(|ms| (ms * 1000.0) as u64).ok_or(t!("a simulated time in milliseconds, from 0 to 86400000"))
}

fn preset(field: &Field) -> Result<Preset, &'static str> {
    let preset = text(field).ok().and_then(|name| named(&name));
    preset.ok_or(t!("one of three, five, seven, figure-3, five-by-five, ten-by-ten or hundred"))
}

fn step(field: &Field) -> Result<HostRequest, &'static str> {
    if let Ok(number) = whole(field) {
        return Ok(HostRequest::Caption(usize::try_from(number).unwrap_or(usize::MAX)));
    }
    Ok(HostRequest::Act(match text(field).as_deref() {
        Ok("next") => Action::NextEvent,
        Ok("back") => Action::Travel(Travel::Back(Stop::Anything)),
        Ok("milestone") => Action::SkipAhead,
        Ok("start") => Action::Travel(Travel::Start),
        Ok("caption") => Action::Lesson(LessonStep::Next),
        Ok("caption-back") => Action::Lesson(LessonStep::Back),
        _ => {
            return Err(t!(
                "next, back, milestone, start, caption, caption-back, or the number of a caption"
            ));
        }
    }))
}

fn level(field: &Field) -> Result<Option<Level>, &'static str> {
    match text(field).as_deref() {
        Ok("none") => Ok(None),
        Ok("milestones") => Ok(Some(Level::Milestones)),
        Ok("all") => Ok(Some(Level::All)),
        _ => Err(t!("none, milestones or all")),
    }
}

fn theme(field: &Field) -> Result<Option<Theme>, &'static str> {
    match text(field).as_deref() {
        Ok("auto") => Ok(None),
        Ok(name) => Theme::named(name).map(Some).ok_or(t!("auto, light, dark or contrast")),
        Err(_) => Err(t!("auto, light, dark or contrast")),
    }
}

/// Checks whether a message may go to this time, in a run that has been played up to `head_us`.
pub fn reachable(at_us: u64, head_us: u64) -> Result<(), Refusal> {
    if at_us <= head_us + (AHEAD_MS * 1000.0) as u64 {
        return Ok(());
    }
    let text = t!(
        "That is too far ahead. You can go at most {seconds} simulated seconds beyond what has been played.",
        seconds = AHEAD_MS as u64 / 1000
    );
    Err(Refusal::new("too-far", text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::browser::TEXT_MAX;
    use crate::browser::is_ours;

    fn message(parts: &[(&str, Field)]) -> Fields {
        let of = |name: &&str| parts.iter().find(|(key, _)| key == name).map(|(_, field)| field.clone());
        let mut fields = FIELDS.each_ref().map(|name| of(name).unwrap_or(Field::Missing));
        if fields[0] == Field::Missing {
            fields[0] = Field::Number(1.0);
        }
        fields
    }

    fn word(text: &str) -> Field {
        Field::Text(text.into())
    }

    fn asked(parts: &[(&str, Field)]) -> Result<HostRequest, Refusal> {
        read(&message(parts)).asked
    }

    fn code(parts: &[(&str, Field)]) -> &'static str {
        asked(parts).expect_err("it is refused").code
    }

    #[test]
    fn every_message_type_can_be_read() {
        let number = Field::Number;
        assert_eq!(asked(&[("type", word("play"))]), Ok(HostRequest::Play(None)));
        assert_eq!(
            asked(&[("type", word("play")), ("speed", number(0.1))]),
            Ok(HostRequest::Play(Some(Speed::nearest(0.1))))
        );
        assert_eq!(asked(&[("type", word("pause"))]), Ok(HostRequest::Pause));
        assert_eq!(
            asked(&[("type", word("speed")), ("speed", number(2.0))]),
            Ok(HostRequest::Act(Action::SetSpeed(Speed::nearest(2.0))))
        );
        assert_eq!(asked(&[("type", word("seek")), ("ms", number(1.5))]), Ok(HostRequest::Seek(1500)));
        assert_eq!(asked(&[("type", word("step"))]), Ok(HostRequest::Act(Action::NextEvent)));
        assert_eq!(
            asked(&[("type", word("step")), ("to", word("milestone"))]),
            Ok(HostRequest::Act(Action::SkipAhead))
        );
        assert_eq!(
            asked(&[("type", word("step")), ("to", word("caption"))]),
            Ok(HostRequest::Act(Action::Lesson(LessonStep::Next)))
        );
        assert_eq!(
            asked(&[("type", word("command")), ("line", word("crash n1"))]),
            Ok(HostRequest::Command("crash n1".into()))
        );
        assert_eq!(asked(&[("type", word("state"))]), Ok(HostRequest::State));
        assert_eq!(
            asked(&[("type", word("events")), ("level", word("all"))]),
            Ok(HostRequest::Events(Some(Level::All)))
        );
        assert_eq!(
            asked(&[("type", word("theme")), ("theme", word("auto"))]),
            Ok(HostRequest::SetTheme(None))
        );
        assert_eq!(
            asked(&[("type", word("theme")), ("theme", word("dark"))]),
            Ok(HostRequest::SetTheme(Some(Theme::Dark)))
        );
        let what = What::Preset(Preset::Seven, Some(4));
        assert_eq!(
            asked(&[
                ("type", word("load")),
                ("preset", word("seven")),
                ("seed", number(4.0)),
                ("play", Field::Flag(true)),
                ("ms", number(2.0))
            ]),
            Ok(HostRequest::Load { what, at_us: Some(2000), play: true })
        );
        let what = What::Story("merge".into());
        assert_eq!(
            asked(&[("type", word("load")), ("scenario", word("merge"))]),
            asked(&[("type", word("load")), ("story", word("merge"))])
        );
        assert_eq!(
            asked(&[("type", word("load")), ("code", word("recraft scenario 1"))]),
            asked(&[("type", word("load")), ("scenario", word("recraft scenario 1"))])
        );
        assert_eq!(
            asked(&[("type", word("load")), ("story", word("merge"))]),
            Ok(HostRequest::Load { what, at_us: None, play: false })
        );
        for (text, part, options) in [
            ("https://lab.example/?theme=dark#r=AQB4", "r=AQB4", ""),
            ("https://lab.example/?step=2&you=n3#r=AQB4", "r=AQB4", "step=2&you=n3"),
            ("#scenario=AQB4&us=5", "scenario=AQB4&us=5", ""),
            ("r=AQB4", "r=AQB4", ""),
            ("AQB4", "AQB4", ""),
        ] {
            let what = What::Link { fragment: part.into(), arrival: Arrival::of(&parse(options).0) };
            assert_eq!(
                asked(&[("type", word("load")), ("link", word(text))]),
                Ok(HostRequest::Load { what, at_us: None, play: false })
            );
        }
    }

    #[test]
    fn messages_of_other_versions_are_refused() {
        for version in [
            Field::Number(2.0),
            Field::Number(1.5),
            word("1"),
            Field::Flag(true),
            Field::Other,
            Field::Number(f64::NAN),
        ] {
            assert_eq!(code(&[("recraft", version), ("type", word("play"))]), "version");
        }
    }

    #[test]
    fn messages_for_other_programs_are_ignored() {
        let foreign = FIELDS.map(|name| if name == "type" { word("webpackOk") } else { Field::Missing });
        assert!(!is_ours(&foreign) && is_ours(&message(&[])));
    }

    #[test]
    fn hostile_messages_are_refused_with_a_reason() {
        let long = "x".repeat(TEXT_MAX as usize);
        let cases: [(&str, &[(&str, Field)]); 21] = [
            ("type", &[]),
            ("type", &[("type", word("<script>alert(1)</script>"))]),
            ("type", &[("type", Field::TooLong)]),
            ("type", &[("type", word("__proto__"))]),
            ("field", &[("type", word("state")), ("id", Field::Other)]),
            ("field", &[("type", word("state")), ("id", word(&long))]),
            ("field", &[("type", word("seek")), ("ms", Field::Number(f64::INFINITY))]),
            ("field", &[("type", word("seek")), ("ms", Field::Number(-1.0))]),
            ("field", &[("type", word("seek")), ("ms", word("1"))]),
            ("field", &[("type", word("seek"))]),
            ("field", &[("type", word("speed")), ("speed", Field::Number(f64::NAN))]),
            ("field", &[("type", word("load"))]),
            ("field", &[("type", word("load")), ("preset", word("five")), ("story", word("merge"))]),
            ("field", &[("type", word("load")), ("preset", word("five")), ("seed", Field::Number(1e300))]),
            ("field", &[("type", word("load")), ("story", word(&long))]),
            ("too-long", &[("type", word("load")), ("scenario", Field::TooLong)]),
            ("too-long", &[("type", word("load")), ("link", Field::TooLong)]),
            ("field", &[("type", word("load")), ("link", Field::Number(1.0))]),
            ("field", &[("type", word("load")), ("link", word("AQB4")), ("preset", word("five"))]),
            ("field", &[("type", word("command")), ("line", word("crash n1\ncrash n2"))]),
            ("field", &[("type", word("command")), ("line", word(&long))]),
        ];
        for (expected, parts) in cases {
            assert_eq!(code(parts), expected, "{parts:?}");
        }
    }

    #[test]
    fn a_link_with_an_option_that_cannot_work_is_refused_with_the_reason() {
        for (text, reason) in [
            ("?preset=five&load=40", "at most 32 clients"),
            ("?scenario=merge&load=3", "only a new run"),
            ("?preset=fiv&seed=3", "the preset must be one of"),
            ("?lecture=raft", "cannot show a lecture"),
        ] {
            let refusal = format!("{:?}", link(text).unwrap_err());
            assert!(refusal.contains(reason), "{text}: {refusal}");
        }
        assert!(link("?scenario=merge&theme=system").is_ok());
    }

    #[test]
    fn a_response_does_not_repeat_text_that_is_too_long() {
        let long = "x".repeat(1000);
        let read = read(&message(&[("id", word(&long)), ("type", word(&long))]));
        assert_eq!((read.id, read.kind.as_str()), (Value::Nothing, ""));
        assert!(read.asked.unwrap_err().text.len() < 200);
    }

    #[test]
    fn a_seek_too_far_into_the_future_is_refused() {
        assert!(reachable(60_000_000, 0).is_ok() && reachable(61_000_000, 2_000_000).is_ok());
        assert_eq!(reachable(60_000_001, 0).unwrap_err().code, "too-far");
    }
}
