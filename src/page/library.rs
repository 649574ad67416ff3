//! The scenarios of the library in the reader's language.

use std::rc::Rc;

use recraft_script::library::{Entry, library};
use recraft_sim::run::Run;

use crate::browser;

thread_local! {
    static SCENARIOS: Vec<Rc<Entry>> = library(entries()).into_iter().map(Rc::new).collect();
}

fn entries() -> Vec<Entry> {
    if cfg!(test) { Entry::all() } else { Entry::read(&browser::scenarios()) }
}

/// The scenario with this run. It can be an earlier version, which the library no longer lists.
pub fn scenario_with(run: &Run) -> Option<Rc<Entry>> {
    let earlier = entries().into_iter().filter(Entry::is_earlier).map(Rc::new);
    scenarios().into_iter().chain(earlier).find(|entry| entry.plays(run))
}

/// All of them, sorted by shelf.
pub fn scenarios() -> Vec<Rc<Entry>> {
    SCENARIOS.with(Vec::clone)
}

/// The one with this name.
pub fn scenario(name: &str) -> Option<Rc<Entry>> {
    SCENARIOS.with(|entries| entries.iter().find(|entry| entry.name() == name).cloned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_of_rewritten_stories_keep_their_captions() {
        let released = recraft_share::library::read(include_str!("../../assets/library-runs.txt"));
        for name in ["watch-a-split", "why-a-split-is-hard"] {
            let run = &released.iter().find(|kept| kept.name == name).unwrap().run;
            assert!(scenario_with(run).is_some_and(|entry| entry.beats() > 3), "{name}");
        }
    }
}
