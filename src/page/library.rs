//! The scenarios of the library in the reader's language.

use std::rc::Rc;

use recraft_script::library::{Entry, library};
use recraft_script::most_similar;
use recraft_sim::run::Run;
use recraft_words::t;

use crate::browser;

thread_local! {
    static SCENARIOS: Vec<Rc<Entry>> = library(entries()).into_iter().map(Rc::new).collect();
}

fn entries() -> Vec<Entry> {
    if cfg!(test) { Entry::all() } else { Entry::read(&browser::scenarios()) }
}

/// The scenario with this run, in the edition of the run. It can be an earlier version, which the library no longer lists.
pub fn scenario_with(run: &Run) -> Option<Rc<Entry>> {
    let earlier = entries().into_iter().filter(Entry::is_earlier).map(Rc::new);
    scenarios()
        .into_iter()
        .chain(earlier)
        .map(|entry| entry.for_setup(&run.setup))
        .find(|entry| entry.plays(run))
}

/// All of them, sorted by shelf.
pub fn scenarios() -> Vec<Rc<Entry>> {
    SCENARIOS.with(Vec::clone)
}

/// The one with this name.
pub fn scenario(name: &str) -> Option<Rc<Entry>> {
    SCENARIOS.with(|entries| entries.iter().find(|entry| entry.name() == name).cloned())
}

/// Says that none of these scenarios or lessons has a name, and which name would work. A figure has no menu that lists them.
pub fn unknown(name: &str, entries: &[Rc<Entry>]) -> String {
    let name: String = name.chars().take(80).collect();
    let mut names = entries.iter().map(|entry| entry.name());
    match most_similar(&name, names.clone()).or_else(|| names.clone().find(|own| own.contains(&name))) {
        Some(meant) => t!("“{name}” is not in the library. Did you mean “{meant}”?", name, meant),
        None => t!(
            "“{name}” is not in the library. Use a name from the gallery of the manual, such as “{example}”.",
            name,
            example = names.next().unwrap_or_default()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_of_an_earlier_edition_keep_their_captions() {
        for entry in scenarios() {
            let earlier = entry.in_edition(recraft_protocol::edition::Edition::RECOVERY);
            let found = scenario_with(earlier.run());
            assert!(found.is_some_and(|found| found.run() == earlier.run()), "{}", entry.name());
        }
    }

    #[test]
    fn runs_of_rewritten_stories_keep_their_captions() {
        let released = recraft_share::library::read(include_str!("../../assets/library-runs.txt"));
        for name in ["watch-a-split", "why-a-split-is-hard"] {
            let run = &released.iter().find(|kept| kept.name == name).unwrap().run;
            assert!(scenario_with(run).is_some_and(|entry| entry.beats() > 3), "{name}");
        }
    }
}
