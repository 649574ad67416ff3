//! Saves the run as a scenario, and opens scenarios. The worker reads and writes the language.

use recraft_i18n::punctuation::{ends_sentence, signs};
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::with_edition;
use recraft_scenario::write::quoted;
use recraft_session::Action;
use recraft_share::hand_in::MARK;
use recraft_worker::{Answer, Flaw, Piece, Request};

use super::notes::{scenario_request, with_title};
use super::{FILE_MAX, LinkOutcome, Sharing};
use crate::activity::Asker;
use crate::browser::{self, Given, Timeout};
use crate::msg::{LectureMsg, LogMsg, MarksMsg, Msg, SharingMsg, StartAt};
use crate::page::Page;
use crate::ui::words::file_part;
use crate::work::News;

/// After this long, the page says that it is playing a scenario.
const PATIENCE_MS: u32 = 1_000;

impl Sharing {
    pub(super) fn say_saved(&mut self, saved: bool) {
        self.form_mut().say(if saved {
            t!("Saved to your downloads.")
        } else {
            t!("This browser does not allow the page to save files.")
        });
    }

    /// Saves the scenario of the run as its author has written it, or asks the worker to write the run as one.
    pub(super) fn write_file(&mut self, page: &mut Page) {
        if let Some(text) = page.session.text()
            && !self.form.has_captions
        {
            // Without this line, a later lab would play the file in its own latest edition.
            return self.say_saved(save(page, &with_edition(text, page.session.edition())));
        }
        self.form_mut().say(t!("Saving the file…"));
        self.file(page, &scenario_request(&page.session, self.form.has_captions));
    }

    /// Asks the worker to read a scenario, or passes a lecture on. Other files are opened as logs of a cluster.
    pub(super) fn open_files(&mut self, page: &mut Page, mut given: Given) {
        if matches!(&given[..], [(_, Some(text))] if is_run_file(text)) {
            page.places.open(None);
            return page.complain(t!(
                "This is a run file for other programs. `recraft link FILE` makes a link from it, which opens here. The run on this page has not changed."
            ));
        }
        if given.iter().any(|(_, text)| text.as_ref().is_some_and(|text| text.contains(MARK))) {
            let piece = |(place, text): (String, Option<String>)| Piece::Text {
                place,
                sender: String::new(),
                text: text.unwrap_or_default(),
            };
            page.on.emit(Msg::Marks(MarksMsg::Unpacking));
            return page.on.emit(Msg::Marks(MarksMsg::Unpacked(Ok(given.into_iter().map(piece).collect()))));
        }
        if let [(name, text)] = &mut given[..]
            && is_lecture(name, text.as_deref())
        {
            return page.on.emit(Msg::Lecture(LectureMsg::Open(text.take())));
        }
        let is_one = given.len() == 1 && is_scenario(&given[0].0, given[0].1.as_deref());
        if !is_one {
            return page.on.emit(Msg::Log(LogMsg::Open(given)));
        }
        let (name, text) = given.remove(0);
        let name: String = name.chars().take(80).collect();
        let Some(text) = text.filter(|text| text.len() <= FILE_MAX as usize) else {
            let limit = FILE_MAX / 1000;
            page.complain(t!("“{name}” is too large. A scenario can have at most {limit} kB. The run on this page has not changed.", name, limit));
            return;
        };
        self.opening = name;
        self.open_scenario(page, text, None, StartAt::Beginning);
    }

    /// Asks the worker to play a scenario. `edition` is the one that its link has recorded. It will be shown at `start`.
    pub(super) fn open_scenario(
        &mut self,
        page: &mut Page,
        text: String,
        edition: Option<Edition>,
        start: StartAt,
    ) {
        self.start = start;
        self.coming = None;
        self.links += 1;
        self.file(page, &Request::Play { text, edition });
        let on = page.on.clone();
        self.patience = Some(Timeout::new(PATIENCE_MS, move || on.emit(Msg::Sharing(SharingMsg::Slow))));
    }

    pub(super) fn say_slow(&self, page: &mut Page) {
        if self.filing.is_some() {
            page.places.open(None);
            page.complain(playing());
        }
    }

    fn file(&mut self, page: &mut Page, request: &Request) {
        page.start_job(&mut self.filing, request, |sent| Msg::Sharing(SharingMsg::Filed(sent)));
    }

    pub(super) fn filed(&mut self, page: &mut Page, news: News) {
        self.patience = None;
        page.notice.take_if(|notice| *notice == playing());
        match news {
            Ok(Answer::Written(text)) => {
                self.say_saved(save(page, &file_text(text, self.form.has_captions, page)));
            }
            Ok(Answer::Played(played)) => {
                page.open_scenario(played, Asker::Reader, self.start);
                if std::mem::take(&mut self.plays_on) && page.embedded.is_none() {
                    page.session.act(Action::TogglePlay);
                }
                self.recording = None;
                self.outcome = Some(LinkOutcome::Arrived);
            }
            Ok(Answer::Checked(flaws)) => self.refuse_file(page, &flaws),
            Ok(_) => self.complain_of_file(t!("Something went wrong.")),
            Err(failure) => self.complain_of_file(failure.words()),
        }
    }

    fn refuse_file(&mut self, page: &mut Page, flaws: &[Flaw]) {
        let name = &self.opening;
        let text = match flaws {
            [] => t!("“{name}” cannot be opened.", name),
            [Flaw { line, column, what, .. }, more @ ..] => {
                let more = match more.len() {
                    0 => String::new(),
                    count => t!(" (And {count} more.)", count),
                };
                let end = if ends_sentence(what) { "" } else { signs().full_stop };
                t!(
                    "“{name}” cannot be opened. Line {line}, column {column}: {what}{end}{more}",
                    name,
                    line,
                    column,
                    what,
                    end,
                    more
                )
            }
        };
        page.places.open(None);
        self.outcome = Some(LinkOutcome::Refused(t!("{text} The run on this page has not changed.", text)));
    }

    fn complain_of_file(&mut self, why: &'static str) {
        self.form_mut().say(why);
        self.outcome = Some(LinkOutcome::Refused(why.into()));
    }
}

fn playing() -> &'static str {
    t!("Playing the scenario… Close this message to stop.")
}

/// Whether `recraft run --run-file` has written this text.
fn is_run_file(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains("\"recraft-run-file\"")
}

/// A written run with its title, unless that is only the name of a preset.
pub fn file_text(run: String, has_captions: bool, page: &Page) -> String {
    match &page.session.origin.title {
        _ if has_captions => with_title(&run, page),
        Some(title) => run.replacen('\n', &format!("\ntitle {}\n", quoted(title)), 1),
        None => run,
    }
}

/// Saves a scenario to the downloads. Returns whether the browser allows it.
fn save(page: &Page, text: &str) -> bool {
    browser::save(&format!("{}.scenario", file_name(page)), "text/plain", text)
}

/// The name of a file of this moment, without its ending: the run, its seed, and the time in
/// milliseconds.
pub(super) fn file_name(page: &Page) -> String {
    let name = match &page.session.origin.title {
        Some(title) => file_part(&title.chars().take(60).collect::<String>()),
        None => page.session.preset().name().to_owned(),
    };
    format!("recraft-{name}-{}-{}ms", page.session.seed(), page.session.world().now_us() / 1000)
}

fn is_scenario(name: &str, text: Option<&str>) -> bool {
    let begins = |text: &str| {
        let blank = |c: char| c.is_whitespace() || c == '\u{feff}';
        let words = text.split(blank).filter(|word| !word.is_empty()).take(2);
        words.map(str::to_ascii_lowercase).eq(["recraft", "scenario"])
    };
    name.ends_with(".scenario") || text.is_some_and(begins)
}

/// Some editors add `.txt` to a name. A log can have an address in it, but it does not begin as Markdown does.
fn is_lecture(name: &str, text: Option<&str>) -> bool {
    let name = name.to_ascii_lowercase();
    if [".md", ".markdown"].iter().any(|ending| name.ends_with(ending)) {
        return true;
    }
    let text = text.unwrap_or_default().trim_start_matches('\u{feff}').trim_start();
    let has_link = ["](?", "](#", "?lesson=", "?scenario="].iter().any(|sign| text.contains(sign));
    text.starts_with(['#', '-', '*']) && has_link && !name.ends_with(".scenario")
}

#[cfg(test)]
mod tests {
    use super::{is_lecture, is_scenario};

    #[test]
    fn a_file_is_a_lecture_by_its_name_or_its_beginning() {
        assert!(is_lecture("Week 1.MD", None) && is_lecture("a.md.txt", Some("# A\n- [B](?lesson=b)")));
        assert!(!is_lecture("etcd.log", Some("12:00 GET /?lesson=b")));
        assert!(!is_lecture("a.txt", Some("# A comment\nrecraft scenario 1")));
        assert!(!is_lecture("a.scenario", Some("# See ?lesson=b\nrecraft scenario 1")));
    }

    #[test]
    fn scenario_files_are_recognised_by_name_or_first_line() {
        assert!(
            is_scenario("a.scenario", None) && is_scenario("a.txt", Some("\u{feff}\nrecraft scenario 1\n"))
        );
        assert!(is_scenario("a.txt", Some("Recraft\u{a0}scenario 1")), "a word processor changed it");
        assert!(!is_scenario("etcd.log", Some("{}")) && !is_scenario("etcd.log", None));
    }
}
