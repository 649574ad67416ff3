//! Changes the language: the page is loaded again in the new language, at the same place.

use recraft_i18n::t;

use crate::browser;
use crate::keep;
use crate::page::browser_tab::{options, with_language, without};

use super::App;

impl App {
    /// Says why the page is in English, if the reader has chosen another language.
    pub fn report_missing_language(&mut self) {
        let Some(language) = browser::missing_language() else { return };
        if self.page.embedded.is_some() {
            return;
        }
        let problem = t!(
            "The translation ({language}) could not be loaded. Check your connection, then reload the page.",
            language
        );
        let after = |other: Option<&str>| match other {
            Some(other) => format!("{other} {problem}"),
            None => problem.clone(),
        };
        if self.page.awaits_run {
            // Opening the run clears the notice.
            self.page.address_problem = Some(after(self.page.address_problem.as_deref()));
        }
        self.page.complain(after(self.page.notice.as_deref()));
    }

    /// Loads the page again in this language, with everything that was on the stage.
    pub fn speak(&mut self, name: &str) {
        if !self.lectures.prepare_reload() {
            self.page.places.open(None);
            return self.page.complain(t!(
                "Changing the language would lose your lecture, because your browser cannot store it. Save it as a file, reload the page, and try again."
            ));
        }
        if !self.page.prepare_reload() {
            self.page.places.open(None);
            return self.page.complain(t!(
                "Changing the language would lose your work, because your browser cannot store it. Keep it with Share or Hand in, reload the page, and try again."
            ));
        }
        keep::LANGUAGE.set(Some(name));
        // If the browser does not store the language, the URL carries it.
        let is_stored = keep::LANGUAGE.get().as_deref() == Some(name);
        let language = if is_stored { None } else { Some(format!("lang={name}")) };
        self.page.session.pause();
        // The language in an old address would override the chosen one.
        for address in self.page.activities.visits_mut().filter_map(|visit| visit.address.as_mut()) {
            *address = with_language(address, language.as_deref());
        }
        if self.lectures.presentation.is_some() {
            browser::replace_entry(browser::entry().as_deref(), &without(&browser::place(), "lang="));
        }
        self.page.enter_address(true);
        self.page.store();
        let place = with_language(&browser::place(), language.as_deref());
        let query = options(&place).collect::<Vec<_>>().join("&");
        if !is_stored {
            // Navigating would create a new history entry, which does not name the stored run.
            browser::replace_entry(browser::entry().as_deref(), &place);
        }
        browser::reload_with(&query, &browser::fragment());
    }
}
