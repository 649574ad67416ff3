//! The page in its browser tab: the address, the title, the Back button, and what outlasts a reload.
//!
//! Each entry of the browser's history names a [visit](crate::activity::Visit), and the tab's own storage has the visits. So
//! two tabs keep two runs. An address that the user opens gets a new entry without a name: it shows what it asks for, and
//! never a stored run. An embedded lab has none of all this.
//!
//! During a lecture, each slide has an entry. Its URL names the slide, whichever visit is on the stage.

use recraft_i18n::t;

use crate::activity::{Activities, Activity};
use crate::browser::{self, Listener};
use crate::keep::{self, BesideVisits, OfTab, Student};
use crate::msg::Msg;

use super::Page;

/// How the entry of Learn, Examples or Teach ends. Before this, it names the visit behind that page.
const COVERED: &str = " map";
/// The options of an address that stay when another activity opens.
const LASTING: [&str; 3] = ["lang=", "theme=", "chapters="];
/// It makes homework of the chapters in the address, or else of its activity. So it stays only with them.
const ASK: &str = "ask=";

pub struct BrowserTab {
    key: String,
    student: Student,
    /// The title of the page without that of a lesson.
    title: String,
    /// Whether the browser has refused a run that the user would miss.
    has_unstored_run: bool,
    has_warned_of_storage: bool,
    slide: Option<SlideEntry>,
    /// The URL from `#` on, as the page has last read or written it. The browser reports a new one only a moment later.
    known_fragment: String,
    _back: Option<Listener>,
}

/// The slide of a lecture, as the browser's history has it.
pub struct SlideEntry {
    /// From `?` on, without the lasting options.
    pub url: String,
    pub title: String,
    /// Whether the next visit that opens is the slide itself, and so needs no entry of its own.
    pub awaits_visit: bool,
}

impl SlideEntry {
    /// Its URL with the lasting options of the present one.
    fn full_url(&self) -> String {
        let before = browser::place();
        query(options(&self.url).chain(lasting_options(&before, false))) + fragment(&self.url)
    }

    fn is_current(&self) -> bool {
        self.full_url() == browser::place()
    }
}

impl BrowserTab {
    /// The visit that an entry of the history names, if it is one of this page.
    fn visit_of(&self, entry: &str) -> Option<u32> {
        entry.strip_prefix(&self.key)?.strip_prefix(' ')?.trim_end_matches(COVERED).parse().ok()
    }
}

impl Page {
    /// Connects the page with its tab. After a reload, returns the visit that was on the stage.
    pub fn join_tab(&mut self) -> Option<u32> {
        let entry = browser::entry().unwrap_or_default();
        let key = entry.split(' ').next().filter(|key| key.starts_with(keep::VISITS));
        let stored = key.filter(|key| self.read_stored(key).is_some());
        let fresh = || format!("{}{}", keep::VISITS, browser::opened_at_us());
        let on = self.on.clone();
        let tab = BrowserTab {
            key: stored.map_or_else(fresh, str::to_owned),
            student: Student::present(),
            title: browser::title(),
            has_unstored_run: false,
            has_warned_of_storage: false,
            slide: None,
            known_fragment: fragment(&browser::place()).into(),
            _back: browser::on_entry(move |entry| on.emit(Msg::Entry(entry))),
        };
        let visit = tab.visit_of(&entry).filter(|&number| self.activities.kept(number).is_some());
        if visit.is_none() && !entry.is_empty() {
            browser::replace_entry(None, &browser::place());
        }
        self.tab = Some(tab);
        self.read_lasting_runs();
        self.protect_work();
        visit
    }

    /// The first line has the view, and the rest the visits.
    fn read_stored(&mut self, key: &str) -> Option<()> {
        let stored = keep::visits(key).text()?;
        let (view, visits) = stored.split_once('\n')?;
        if !self.activities.read(visits) {
            return None;
        }
        self.places.open_as_stored(view);
        self.activities.lecture_visits =
            keep::LECTURE_VISITS.of(&keep::visits(key)).value().unwrap_or_default();
        Some(())
    }

    /// Whether runs outlast the tab. In a frame, the lab is a part of another site, such as a learning platform.
    fn keeps_runs(&self) -> bool {
        self.tab.as_ref().is_some_and(|tab| !tab.student.has_left()) && !browser::is_framed()
    }

    /// Takes the runs that other tabs and earlier visits have stored.
    pub fn read_lasting_runs(&mut self) {
        if self.keeps_runs() {
            self.activities.read_lasting_runs();
        }
    }

    fn protect_work(&self) {
        if self.keeps_runs() {
            keep::protect_work();
        }
    }

    /// Stores the visits and the view. Returns whether a reload would bring back every run that the user would miss.
    pub fn store(&mut self) -> bool {
        // The visits name the stored runs, so these come first.
        let has_refused_run = self.keeps_runs() && !self.activities.store_lasting_runs(&self.session);
        let Some(tab) = &mut self.tab else { return false };
        tab.has_unstored_run |= has_refused_run;
        let view = self.places.stored();
        let stored = keep::visits(&tab.key);
        let taken = self
            .activities
            .texts(&self.session)
            .position(|visits| stored.set_text(&format!("{view}\n{visits}")));
        let has_work = self.activities.has_work(&self.session) || self.activities.runs().next().is_some();
        !has_work || taken.is_some_and(|index| index < Activities::WHOLE_TEXTS)
    }

    pub fn store_before_leaving(&mut self) {
        self.activities.reclaim_run();
        self.store();
    }

    /// Stores everything after the user has done something. If the address could not be opened, a reload tries it again, until the user
    /// has worked on the run that the page shows instead.
    pub fn store_work(&mut self) -> bool {
        if self.activities.has_work(&self.session) {
            self.name_entry();
        }
        let is_stored = self.store();
        if let Some(tab) = &mut self.tab {
            tab.has_unstored_run |= !is_stored;
        }
        self.protect_work();
        is_stored
    }

    /// Stores the work, and returns whether a reload loses none of it. The lab must not reload itself otherwise.
    pub fn prepare_reload(&mut self) -> bool {
        self.store_work() && !keep::has_unstored_work()
    }

    /// Says once that the browser does not take the user's work. Returns whether it has said so now.
    pub fn warn_of_unstored_work(&mut self) -> bool {
        let Some(tab) = &mut self.tab else { return false };
        if tab.has_warned_of_storage
            || self.notice.is_some()
            || !(tab.has_unstored_run || keep::has_unstored_work())
        {
            return false;
        }
        tab.has_warned_of_storage = true;
        self.complain(t!(
            "The storage of your browser is full or blocked. If you reload or close this page, you can lose your work."
        ));
        true
    }

    /// Where this thing is stored. `None` in an embedded lab.
    pub fn beside_visits(&self, thing: BesideVisits) -> Option<OfTab> {
        Some(thing.of(&keep::visits(&self.tab.as_ref()?.key)))
    }

    /// The same, to change the thing.
    pub fn beside_visits_mut(&mut self, thing: BesideVisits) -> Option<OfTab> {
        self.name_entry();
        self.beside_visits(thing)
    }

    /// Gives an entry without a name to the visit on the stage. Otherwise a reload would open the link in its URL again.
    /// A link that the page has not read yet stays in the URL, or it would never open.
    fn name_entry(&mut self) {
        let is_read = self.tab.as_ref().is_some_and(|tab| tab.known_fragment == fragment(&browser::place()));
        if browser::entry().is_none() && is_read && !self.awaits_run {
            self.enter_address(true);
        }
    }

    /// Notes that the page has read or written the present URL.
    pub fn note_url(&mut self) {
        if let Some(tab) = &mut self.tab {
            tab.known_fragment = fragment(&browser::place()).into();
        }
    }

    /// From now on, the page stores no visits.
    pub fn leave_tab(&mut self) {
        self.tab = None;
    }

    /// Whether the address is one that this page has made or opened already.
    pub fn knows_address(&self) -> bool {
        self.tab
            .as_ref()
            .is_some_and(|tab| browser::entry().is_some_and(|entry| tab.visit_of(&entry).is_some()))
    }

    /// The user has pressed Back or Forward, and has come to this entry. Returns the visit to bring back.
    pub fn visit_at(&mut self, entry: &str) -> Option<u32> {
        let number = self.tab.as_ref()?.visit_of(entry);
        self.activities.stop_returning();
        if number == Some(self.activities.now().number) {
            self.notice = None;
            self.places.open(None);
            self.enter_address(true);
        } else if number.is_some_and(|number| self.activities.kept(number).is_some()) {
            return number;
        } else if self.store() && !keep::has_unstored_work() {
            // Only its address is left.
            browser::reload();
        } else {
            self.enter_address(true);
        }
        None
    }

    /// The visit that an entry of the history names, if it is one of this page.
    pub fn visit_of(&self, entry: &str) -> Option<u32> {
        self.tab.as_ref()?.visit_of(entry)
    }

    /// From now on, the visit with this number gives no points.
    pub fn note_lecture_visit(&mut self, number: u32) {
        if !self.activities.lecture_visits.contains(&number) {
            self.activities.lecture_visits.push(number);
        }
        if let Some(storage) = self.beside_visits(keep::LECTURE_VISITS) {
            storage.set_value(&self.activities.lecture_visits);
        }
    }

    /// Gives a slide a new entry in the history, unless the present entry is for it.
    pub fn enter_slide(&mut self, slide: SlideEntry) {
        if let Some(entry) = browser::entry()
            && !slide.is_current()
            && !browser::is_framed()
        {
            browser::push_entry(&entry, &slide.full_url());
        }
        self.name_slide(slide);
        self.enter_address(true);
    }

    /// Makes the URL and the title of the present entry name this slide.
    pub fn name_slide(&mut self, slide: SlideEntry) {
        let Some(tab) = &mut self.tab else { return };
        if !slide.is_current() {
            browser::replace_entry(browser::entry().as_deref(), &slide.full_url());
        }
        browser::set_title(&format!("{} – {}", slide.title, tab.title));
        tab.slide = Some(slide);
    }

    pub(super) fn presents_slide(&self) -> bool {
        self.places.presenting && self.tab.as_ref().is_some_and(|tab| tab.slide.is_some())
    }

    /// Whether the URL still names the slide at which the lecturer is.
    pub fn is_at_slide(&self) -> bool {
        self.tab.as_ref().and_then(|tab| tab.slide.as_ref()).is_some_and(SlideEntry::is_current)
    }

    /// The lecture has ended. The URL names the visit again, unless the user has already gone to another one.
    pub fn leave_slide(&mut self) {
        let slide = self.tab.as_mut().and_then(|tab| tab.slide.take());
        if slide.is_some_and(|slide| slide.is_current()) {
            self.enter_address(true);
        }
    }

    /// Gives Learn, Examples or Teach an entry, so that the Back button closes it. Whatever opens next takes this entry.
    pub fn enter_page(&self) {
        if let Some(entry) = browser::entry()
            && self.knows_address()
            && !entry.ends_with(COVERED)
            && !browser::is_framed()
        {
            browser::push_entry(&format!("{entry}{COVERED}"), &browser::place());
        }
    }

    /// The activity has changed, but the user has not gone anywhere.
    pub(super) fn rename_address(&mut self) {
        self.activities.set_address(address_of(self.activity(), &browser::place(), true));
        self.enter_address(true);
    }

    /// Gives the visit on the stage an entry in the history, with its address and its title. `replaces` says whether it
    /// takes the present entry.
    pub fn enter_address(&mut self, replaces: bool) {
        let Some(tab) = &self.tab else { return };
        let visit = self.activities.now();
        let place = browser::place();
        let before = browser::entry();
        let address = match &visit.address {
            Some(address) if !names_lecture(address) => address.clone(),
            None if before.is_none() && names(&place, &visit.activity) && !names_lecture(&place) => place,
            _ => address_of(&visit.activity, &place, before.is_none() && self.activities.counts()),
        };
        let entry = format!("{} {}", tab.key, visit.number);
        let url = match &tab.slide {
            Some(slide) => slide.full_url(),
            // With the URL of its lesson, the browser would take the link to the same homework for a reload.
            None if !self.activities.counts() => query(options(&address).chain(["via=lecture"])),
            None => address.clone(),
        };
        // In a frame, the Back button belongs to the page around it, such as a learning platform.
        if replaces
            || tab.slide.as_ref().is_some_and(|slide| slide.awaits_visit)
            || before.is_none_or(|before| before == entry || before.ends_with(COVERED))
            || browser::is_framed()
        {
            browser::replace_entry(Some(&entry), &url);
        } else {
            browser::push_entry(&entry, &url);
        }
        let is_named = matches!(visit.activity, Activity::Course(_) | Activity::Practice(_));
        let title = match &tab.slide {
            Some(slide) => format!("{} – {}", slide.title, tab.title),
            None if visit.activity.rulebook().is_some() => format!("{} – {}", t!("The rulebook"), tab.title),
            None if is_named => format!("{} – {}", self.session.title(), tab.title),
            None => tab.title.clone(),
        };
        browser::set_title(&title);
        self.activities.set_address(address);
        self.note_url();
    }
}

/// The options in the part of an address from `?` or `#` on.
pub fn options(place: &str) -> impl Iterator<Item = &str> {
    let query = place.split('#').next().unwrap_or_default();
    query.trim_start_matches('?').split('&').filter(|option| !option.is_empty())
}

/// The same part without the options that begin like this.
pub fn without(place: &str, beginning: &str) -> String {
    query(options(place).filter(|option| !option.starts_with(beginning))) + fragment(place)
}

/// Replaces the `lang=` option in a URL from `?` or `#` on. `None` removes it.
pub fn with_language(url: &str, option: Option<&str>) -> String {
    let url = without(url, "lang=");
    query(options(&url).chain(option)) + fragment(&url)
}

/// The part from `#` on.
fn fragment(place: &str) -> &str {
    place.find('#').map_or("", |from| &place[from..])
}

/// `is_same` says whether the activity of the address stays, too.
fn lasting_options(place: &str, is_same: bool) -> impl Iterator<Item = &str> {
    let keeps_ask = is_same || options(place).any(|option| option.starts_with("chapters="));
    options(place).filter(move |option| {
        LASTING.iter().any(|name| option.starts_with(name)) || (keeps_ask && option.starts_with(ASK))
    })
}

/// Whether a URL opens a lecture. A visit must not keep such a URL, or Back and a reload would not lead to the visit.
fn names_lecture(place: &str) -> bool {
    place.split(['?', '&', '#']).any(|option| option.starts_with("lecture="))
}

/// Joins options into the query of a URL, with its `?`.
fn query<'a>(options: impl Iterator<Item = &'a str>) -> String {
    options.zip(0..).map(|(option, nth)| format!("{}{option}", if nth == 0 { '?' } else { '&' })).collect()
}

/// Whether the address asks for this activity.
fn names(place: &str, activity: &Activity) -> bool {
    match activity.option() {
        Some(own) => options(place).any(|option| option.replace("story=", "scenario=") == own),
        None => place.contains('#'),
    }
}

/// The address of an activity that is opened at the address `before`. `is_asked_for` says whether that address has opened it.
fn address_of(activity: &Activity, before: &str, is_asked_for: bool) -> String {
    let own = activity.option();
    let is_same = is_asked_for || (own.is_some() && names(before, activity));
    query(own.as_deref().into_iter().chain(lasting_options(before, is_same)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_never_names_the_activity_before() {
        let before = "?lesson=02-a&lang=es&seed=4&ask=number#r=AQ";
        let of_lesson = |name: &str, before| address_of(&Activity::Course(name.into()), before, false);
        assert_eq!(of_lesson("03-b", before), "?lesson=03-b&lang=es");
        assert_eq!(of_lesson("02-a", before), "?lesson=02-a&lang=es&ask=number");
        assert_eq!(of_lesson("03-b", "?chapters=1&ask=mail"), "?lesson=03-b&chapters=1&ask=mail");
        assert_eq!(address_of(&Activity::Example, before, false), "?lang=es");
        assert_eq!(address_of(&Activity::Free, "?lesson=02-a", false), "");
        assert_eq!(without(before, "lang="), "?lesson=02-a&seed=4&ask=number#r=AQ");
        assert!(
            names(before, &Activity::Course("02-a".into())) && !names(before, &Activity::Course("02".into()))
        );
        assert!(names("?story=merge", &Activity::Library("merge".into())));
    }
}
