//! What the address of an item opens. It is an ordinary address of the lab, and `last` can name its last step.

use std::rc::Rc;

use percent_encoding::percent_decode_str;
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::link::{Start, parse};
use recraft_share::scenario::BEGINS as SCENARIO_LINK;
use recraft_slide::Slide;

use crate::activity::QuestionLink;
use crate::features::sharing::RUN_LINK;
use crate::features::start_logs::link::{self, LogsLink};
use crate::page::browser_tab::options;
use crate::page::library::{Library, Loading, named_scenarios, scenario, unknown};

#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    pub opens: Opens,
    pub start: Start,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opens {
    /// A lesson, a level or a task.
    Lesson(String),
    /// What the option `scenario` names: a scenario, a lesson or an experiment.
    Named(String),
    Question(String),
    Preset,
    /// The part after the `#` of a link to a run or to the text of a scenario.
    Link(String),
    Logs(LogsLink),
}

/// The part of an address from `?` or `#` on.
pub fn place_in(address: &str) -> Option<&str> {
    address.find(['?', '#']).map(|from| &address[from..])
}

/// Whether this part of an address is meant for the lab.
pub fn names_something(place: &str) -> bool {
    opens(place, &parse(&query_of(place)).0).is_some()
}

pub fn no_quiz() -> &'static str {
    t!("A quiz gives points, so it cannot be in a lecture. Add single questions instead.")
}

pub fn query_of(place: &str) -> String {
    let query = options(place).collect::<Vec<_>>().join("&");
    percent_decode_str(&query).decode_utf8_lossy().into_owned()
}

fn opens(place: &str, start: &Start) -> Option<Opens> {
    let fragment = place.split_once('#').map_or("", |(_, fragment)| fragment);
    if let Some(logs) = fragment.strip_prefix(link::BEGINS) {
        return Some(Opens::Logs(LogsLink::read(logs)));
    }
    if !start.ignores_run && (fragment.starts_with(RUN_LINK) || fragment.starts_with(SCENARIO_LINK)) {
        return Some(Opens::Link(fragment.into()));
    }
    if let Some(question) = &start.practice {
        return Some(Opens::Question(question.clone()));
    }
    if let Some(name) = &start.lesson {
        return Some(Opens::Lesson(name.clone()));
    }
    if let Some(name) = &start.story {
        return Some(Opens::Named(name.clone()));
    }
    if options(place).any(|option| option.starts_with("preset=")) { Some(Opens::Preset) } else { None }
}

impl Target {
    /// # Errors
    /// Says what is wrong with the address.
    pub fn read(place: &str) -> Result<Self, String> {
        let (start, problems) = parse(&query_of(place));
        if !problems.is_empty() {
            return Err(problems.join(signs().space));
        }
        let Some(opens) = opens(place, &start) else {
            return Err(t!(
                "This URL names nothing that a lecture can show. Open the scene in the lab, and add it with the key M."
            )
            .into());
        };
        if let (Some(first), Some(last)) = (start.step, start.last)
            && last < first
        {
            return Err(t!(
                "This slide begins at step {first}, so it cannot end at step {last}.",
                first,
                last
            ));
        }
        Ok(Self { opens, start })
    }

    /// Whether it needs the texts that the page loads on request.
    pub fn needs_library(&self) -> bool {
        match &self.opens {
            Opens::Lesson(_) | Opens::Question(_) => true,
            Opens::Named(name) => scenario(name).is_none(),
            Opens::Preset | Opens::Link(_) | Opens::Logs(_) => false,
        }
    }

    /// Why it cannot open, as far as that is known without opening it.
    pub fn problem(&self, library: &Library) -> Option<String> {
        if self.needs_library() && library.loading() != Loading::Done {
            return None;
        }
        match &self.opens {
            Opens::Lesson(name) => self.problem_among(name, library.lessons()),
            Opens::Named(name) => self.problem_among(
                name,
                &[&named_scenarios(), library.lessons(), library.experiments()].concat(),
            ),
            Opens::Question(link) if Quiz::read(link).is_some() => Some(no_quiz().into()),
            Opens::Question(link) => {
                let kind = QuestionLink::read(link).map_or(link.as_str(), |question| question.kind);
                if library.template(kind).is_some() {
                    return None;
                }
                Some(t!(
                    "There is no question called “{name}”. Open one under “Learn”, and add it with the key M.",
                    name = link
                ))
            }
            Opens::Logs(logs) => Slide::read(&logs.text).err().map(|unreadable| link::refusal(&unreadable)),
            Opens::Preset | Opens::Link(_) => None,
        }
    }

    fn problem_among(&self, name: &str, entries: &[Rc<Entry>]) -> Option<String> {
        let Some(entry) = entries.iter().find(|entry| entry.name() == name) else {
            return Some(unknown(name, entries));
        };
        // The end of a lesson counts as a step, and each game of a level has its own steps.
        let step = self.start.step?;
        if entry.scenario().is_level() || step <= entry.beats() + 1 {
            return None;
        }
        Some(t!(
            "“{name}” has no step {step}. Its last one is step {last}.",
            name,
            step,
            last = entry.beats()
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_opens_what_it_opens_in_the_browser() {
        let opens = |place| Target::read(place).unwrap().opens;
        assert_eq!(opens("?lesson=02-a&step=2&run=0#r=AQ"), Opens::Lesson("02-a".into()));
        assert_eq!(opens("?step=2#r=AQ"), Opens::Link("r=AQ".into()));
        assert_eq!(opens("?story=merge&present=1"), Opens::Named("merge".into()));
        assert_eq!(opens("?practice=10%3A1"), Opens::Question("10:1".into()));
        assert_eq!(opens("?preset=five&seed=3"), Opens::Preset);
        assert_eq!(Target::read("?last=2#logs=1").unwrap().start.last, Some(2));
    }

    #[test]
    fn a_wrong_address_says_what_is_wrong() {
        assert!(Target::read("?lesion=02-a").unwrap_err().contains("names nothing"));
        assert!(Target::read("?lesson=02-a&last=0").unwrap_err().contains("last=0"));
        let problem = |place| Target::read(place).unwrap().problem(&Library::of_project());
        assert!(problem("?lesson=02-leader-electon").unwrap().contains("02-leader-election"));
        assert!(Target::read("?lesson=a&step=9&last=3").unwrap_err().contains("cannot end at step 3"));
        assert!(problem("?lesson=02-leader-election&step=99").unwrap().contains("no step 99"));
        assert!(problem("?scenario=marge").unwrap().contains("“merge”"));
        assert!(problem("?practice=10").unwrap().contains("quiz"));
        assert!(problem("?practice=99-none-7").unwrap().contains("99-none-7"));
        assert!(problem("#logs=S1:+1+1/S2:+2+1").unwrap().contains("Line 2"));
        for right in ["?practice=03-winner", "?practice=03-winner-7-e4", "?scenario=7-slow-disk"] {
            assert_eq!(problem(right), None, "{right}");
        }
    }
}
