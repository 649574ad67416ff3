//! The words of a log. Users can say what they mean, and see which lines fit. The phrases are lines at the end of the
//! log: so they also work in a link, and on the command line.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_sim::codec_of_record;
use recraft_trace::read::phrases::{finder, meanings, write, written};
use recraft_worker::LogFile;
use yew::prelude::*;

use crate::browser::value_of;
use crate::keep;
use crate::msg::{LogMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::press::press;

use super::LogReader;

/// The preview looks at so many lines of the log, and shows at most so many characters of a line.
const LINES: usize = 20_000;
const LINE_MAX: usize = 200;

/// The phrases of the last log.
pub fn remembered() -> String {
    keep::USED_PHRASES.get().unwrap_or_default()
}

/// The phrases that somebody writes, and what each of them finds in the log.
pub struct Writing {
    text: String,
    found: Vec<(String, Found)>,
}

/// The phrases that the user has typed last, and the name of the file that they are for.
struct Typed {
    file: String,
    text: String,
}

codec_of_record!(Typed { file, text });

enum Found {
    /// Its meaning is not known.
    Unknown,
    /// The number of lines, and the first of them with the values in the holes.
    Lines(usize, Option<(String, String)>),
}

impl Found {
    fn of(phrase: &str, log: &str) -> Self {
        let Some(find) = finder(phrase) else { return Self::Unknown };
        let mut fits = log.lines().take(LINES).filter_map(|line| Some((line, find(line.trim())?)));
        let first = fits.next().map(|(line, values)| (line.chars().take(LINE_MAX).collect(), values));
        Self::Lines(usize::from(first.is_some()) + fits.count(), first)
    }
}

impl LogReader {
    /// The file for which the user can write phrases.
    fn first_file<'a>(&'a self, page: &'a Page) -> Option<&'a LogFile> {
        self.refused_files.first().or_else(|| page.log()?.log.files().next())
    }

    /// A log has been read. If the user has typed other phrases for it than it has, they are in the field again.
    pub(super) fn restore_phrases(&mut self, page: &Page) {
        let Some(typed) = keep::TYPED_PHRASES.value::<Typed>() else { return };
        let Some(file) = self.first_file(page) else { return };
        if typed.file == file.name && written(&write("", &typed.text)) != written(&file.text) {
            self.try_phrases(typed.text, page);
        }
    }

    /// Shows which lines these phrases fit.
    pub fn try_phrases(&mut self, text: String, page: &Page) {
        let Some(LogFile { name, text: log }) = self.first_file(page) else { return };
        keep::TYPED_PHRASES.set_value(&Typed { file: name.clone(), text: text.clone() });
        let phrases = text.lines().map(str::trim).filter(|phrase| !phrase.is_empty());
        let found = phrases.map(|phrase| (phrase.to_owned(), Found::of(phrase, log))).collect();
        self.writing = Some(Writing { text, found });
    }

    /// Reads the log again with these phrases.
    pub fn use_phrases(&mut self, page: &mut Page) {
        let Some(Writing { text, .. }) = &self.writing else { return };
        keep::USED_PHRASES.set(if text.trim().is_empty() { None } else { Some(text) });
        let read = |file: &LogFile| (file.name.clone(), Some(write(&file.text, text)));
        let files = match page.log() {
            Some(shown) if self.refused_files.is_empty() => shown.log.files().map(read).collect(),
            _ => self.refused_files.iter().map(read).collect(),
        };
        self.open(files, page);
    }
}

/// The field for the phrases of this log.
pub fn form(reader: &LogReader, log: &str, on: &Callback<Msg>) -> Element {
    let typed = on.reform(|event: InputEvent| Msg::Log(LogMsg::TryPhrases(value_of(&event))));
    let (text, found) = match &reader.writing {
        Some(Writing { text, found }) => (text.clone(), &found[..]),
        None => (written(log), &[][..]),
    };
    div("trace-phrases")
        .child(p("dim").child(t!(
            "Say what the sentences of your program mean, one in each line: `{simple}`. With names in braces, the lab also reads the values: `{with_holes}`. Meanings: `{meanings}`.",
            simple = "took the crown = leader",
            with_holes = "[{me}] leads term {term} = leader",
            meanings = meanings().collect::<Vec<_>>().join(signs().list)
        )))
        .child(
            el("textarea")
                .class("input")
                .id("trace-phrases")
                .attr("rows", "4")
                .attr("spellcheck", "false")
                .label(t!("Words in your log"))
                .value(text)
                .on_input(typed),
        )
        .child(el("ul").id("trace-fits").attr("aria-live", "polite").children(found.iter().map(preview)))
        .child(
            button("button")
                .id("trace-use-phrases")
                .attr("disabled", reader.writing.is_none())
                .on_click(press(on, Msg::Log(LogMsg::UsePhrases)))
                .child(t!("Read the log with these words")),
        )
}

/// What a phrase finds.
fn preview((phrase, found): &(String, Found)) -> Element {
    let (class, said, first) = match found {
        Found::Unknown => ("bad", t!("no known meaning after “=”").into(), None),
        Found::Lines(0, _) => ("bad", t!("no line fits").into(), None),
        Found::Lines(lines, first) => {
            ("good", tn!(*lines, "{count} line fits", "{count} lines fit"), first.as_ref())
        }
    };
    let line = |(line, values): &(String, String)| {
        span("dim small").child(el("code").child(line)).child(" ").child(values)
    };
    el("li")
        .child(el("code").child(phrase))
        .child(signs().colon)
        .child(span(class).child(said))
        .child(" ")
        .child(first.map(line))
}
