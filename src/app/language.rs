//! Changes the language: the page is loaded again in the new language, at the same place.

use recraft_words::t;

use crate::activity::Activity;
use crate::browser;
use crate::features::sharing::model::NewLink;
use crate::keep;
use crate::page::browser_tab::{options, without};

use super::App;

/// Some browsers do not accept longer addresses. Then the run starts again.
const LINK_MAX: usize = 30_000;

impl App {
    /// Loads the page again in this language, with everything that was on the stage.
    pub fn speak(&mut self, name: &str) {
        if !self.lectures.prepare_reload() {
            self.page.places.open(None);
            return self.page.complain(t!(
                "Changing the language would lose your lecture, because your browser cannot store it. Save it as a file, reload the page, and try again."
            ));
        }
        keep::LANGUAGE.set(Some(name));
        self.page.session.pause();
        // The language in an old address would override the chosen one.
        for address in self.page.activities.visits_mut().filter_map(|visit| visit.address.as_mut()) {
            *address = without(address, "lang=");
        }
        if self.lectures.presentation.is_some() {
            browser::replace_entry(browser::entry().as_deref(), &without(&browser::place(), "lang="));
        }
        self.page.enter_address(true);
        if (self.page.knows_address() && self.page.store()) || self.lectures.presentation.is_some() {
            let place = without(&browser::place(), "lang=");
            return reload_in(name, options(&place).map(str::to_owned).collect(), &browser::fragment());
        }
        // Without the tab's storage, only the address can carry the lesson or the present branch.
        let query = browser::query();
        let keeps = |option: &&str| !["lang=", "lesson="].iter().any(|start| option.starts_with(start));
        let mut kept: Vec<String> = options(&query).filter(keeps).map(str::to_owned).collect();
        let link = match self.page.activity() {
            // The reader's progress in the lesson is stored.
            lesson @ Activity::Course(_) => {
                kept.extend(lesson.option());
                None
            }
            _ => NewLink::of(&self.page.session, false, self.page.places.open_view()).ok(),
        };
        let link = link.map(|link| link.text(None)).filter(|link| link.len() <= LINK_MAX).unwrap_or_default();
        reload_in(name, kept, &link);
    }
}

/// Reloads the page with these options. If the browser has not stored the language, the URL carries it.
fn reload_in(language: &str, mut options: Vec<String>, fragment: &str) {
    if keep::LANGUAGE.get().as_deref() != Some(language) {
        options.push(format!("lang={language}"));
    }
    browser::reload_with(&options.join("&"), fragment);
}
