//! Finds hand-ins in the texts that students send, and that learning platforms export.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt;

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_protocol::table::{SmallSet, Table};
use recraft_scenario::parse;
use recraft_scenario::player::Player;
use recraft_share::hand_in::{self, HandIn, SubmittedRun, Work};
use recraft_sim::{codec, codec_of_choice};

use crate::Reading;

/// A saved scenario can have so many events, in steps of 4,096.
const LOOKS_MAX: u32 = crate::EVENTS_MAX / 4_096;

/// A hand-in, or the reason why there is none.
#[derive(Clone, Debug)]
pub struct Found {
    /// The file, as the teacher sees it.
    pub place: String,
    /// The mail address of the sender, or an empty string.
    pub sender: String,
    pub what: Result<HandIn, NoHandIn>,
}

/// Why a file gives no hand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoHandIn {
    /// It has no code. Beside a hand-in of the same student, this is no problem.
    NoCode,
    /// The file or its code cannot be read. The text says why, and what to do.
    Unreadable(String),
}

impl fmt::Display for NoHandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoCode => f.write_str(t!("There is no hand-in code in this file.")),
            Self::Unreadable(why) => f.write_str(why),
        }
    }
}

/// What `recraft_unpacker` has taken out of a file. `place` and `sender` are those of [`Found`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text {
        place: String,
        sender: String,
        text: String,
    },
    /// A file cannot be read.
    Problem {
        place: String,
        why: String,
    },
    /// The next pieces are the parts of one document or mail.
    Begin,
    End {
        place: String,
        sender: String,
    },
    /// A class list, with the most likely reading first.
    Table {
        place: String,
        readings: Vec<Reading>,
    },
}

codec_of_choice!(Piece {
    0 => Text { place, sender, text },
    1 => Problem { place, why },
    2 => Begin,
    3 => End { place, sender },
    4 => Table { place, readings },
});

/// Looks for hand-ins in one file after the other.
#[derive(Debug, Default)]
pub struct Finder {
    found: Vec<Found>,
    /// Where the documents and mails begin in `found` whose parts are being read.
    begun: Vec<usize>,
}

impl Finder {
    pub fn look_into(&mut self, piece: Piece) {
        match piece {
            Piece::Text { place, sender, text } => self.add_text(&place, &sender, &text),
            Piece::Problem { place, why } => self.add(&place, "", Err(NoHandIn::Unreadable(why))),
            Piece::Begin => self.begun.push(self.found.len()),
            Piece::End { place, sender } => self.end_parts(&place, &sender),
            Piece::Table { .. } => {}
        }
    }

    /// Everything that was found, each once, and without the files that lie beside a hand-in in the folder of a student.
    #[must_use]
    pub fn finish(mut self) -> Vec<Found> {
        let folder =
            |found: &Found| found.place.rsplit_once(['/', '\\']).map(|(folder, _)| folder.to_owned());
        // In the folder of a whole class, a file without a code is the only sign of its student.
        let mut names = Table::<String, SmallSet<String>>::new();
        for one in &self.found {
            if let (Some(folder), Ok(hand_in)) = (folder(one), &one.what) {
                names.or_default(folder).insert(hand_in.name.clone());
            }
        }
        let is_of_one = |folder: String| names.get(&folder).is_some_and(|names| names.len() == 1);
        self.found.retain(|one| !(one.has_no_code() && folder(one).is_some_and(is_of_one)));
        // A teacher can add the same folder again when a late hand-in has arrived in it.
        let mut seen = BTreeSet::new();
        self.found.retain(|one| {
            let content = one.what.as_ref().map(codec::write).map_err(ToString::to_string);
            seen.insert((one.place.clone(), content))
        });
        self.found
    }

    fn add(&mut self, place: &str, sender: &str, what: Result<HandIn, NoHandIn>) {
        self.found.push(Found { place: place.to_owned(), sender: sender.to_owned(), what });
    }

    /// Looks into the text of a file.
    fn add_text(&mut self, place: &str, sender: &str, text: &str) {
        let text = without_tags(text.trim_start_matches('\u{feff}'));
        let read = hand_in::read(&text);
        if read.is_empty() {
            self.add(place, sender, saved_run(&text));
        }
        // A damaged text can contain the same mistake a thousand times.
        let mut bad = Table::<String, usize>::new();
        for one in read {
            match one {
                Ok(hand_in) => self.add(place, sender, Ok(hand_in)),
                Err(why) => *bad.or_default(why.to_string()) += 1,
            }
        }
        for (why, &many) in bad.iter() {
            let why =
                if many == 1 { why.clone() } else { t!("{many} codes have this problem: {why}", many, why) };
            self.add(place, sender, Err(NoHandIn::Unreadable(why)));
        }
    }

    /// The document or mail has no more parts. Those without a code are no students.
    fn end_parts(&mut self, place: &str, sender: &str) {
        let Some(first) = self.begun.pop() else { return };
        for one in self.found.split_off(first) {
            // A text and its copy in HTML have the same code.
            if !one.has_no_code() && !self.found[first..].iter().any(|known| known.what == one.what) {
                self.found.push(one);
            }
        }
        if self.found.len() == first {
            self.add(place, sender, Err(NoHandIn::NoCode));
        }
    }
}

impl Found {
    fn has_no_code(&self) -> bool {
        matches!(self.what, Err(NoHandIn::NoCode))
    }
}

/// The text of a web page, a mail or a document without its tags, which can be in the middle of a code.
fn without_tags(text: &str) -> String {
    let has_tags =
        ["<?xml", "<html", "<HTML", "<br", "<div", "<p>", "<wbr"].iter().any(|tag| text.contains(tag));
    if !has_tags {
        return text.to_owned();
    }
    let mut parts = text.split('<');
    let first = parts.next().unwrap_or_default().to_owned();
    first + &parts.map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect::<String>()
}

/// A run that a student saved without a hand-in: as a run file, or as a scenario.
fn saved_run(text: &str) -> Result<HandIn, NoHandIn> {
    let (title, played) = if text.trim_start().starts_with('{') {
        run_file(text).map_err(NoHandIn::Unreadable)?
    } else if text.trim_start().starts_with("recraft scenario") {
        let scenario = parse(text).map_err(|errors| {
            NoHandIn::Unreadable(t!(
                "This scenario has an error in line {line}: {error}",
                line = errors[0].line,
                error = errors[0].problem.to_string()
            ))
        })?;
        (scenario.title.clone(), played(&scenario).map_err(NoHandIn::Unreadable)?)
    } else {
        return Err(NoHandIn::NoCode);
    };
    let work = Work { of: title.unwrap_or_default(), played: Some(played), ..Work::default() };
    Ok(HandIn { works: vec![work], ..HandIn::default() })
}

#[cfg(feature = "files")]
fn run_file(text: &str) -> Result<(Option<String>, SubmittedRun), String> {
    let file =
        recraft_share::file::read(text).map_err(|bad| format!("This file has no hand-in: {}.", bad.what))?;
    Ok((file.title, SubmittedRun { run: file.run, at: file.at }))
}

#[cfg(not(feature = "files"))]
fn run_file(_: &str) -> Result<(Option<String>, SubmittedRun), String> {
    Err(t!("There is no hand-in code in this file. If it is a run file, `recraft grade` reads it.").into())
}

fn played(scenario: &recraft_scenario::model::Scenario) -> Result<SubmittedRun, String> {
    thread_local!(static LOOKS: Cell<u32> = const { Cell::new(0) });
    // A number of events, so that each machine has the same result.
    let is_late = || LOOKS.replace(LOOKS.get() + 1) > LOOKS_MAX;
    LOOKS.set(0);
    let mut player = Player::new(scenario).stopped_by(is_late);
    while LOOKS.get() <= LOOKS_MAX && player.step() {}
    if LOOKS.get() > LOOKS_MAX {
        return Err(t!("This scenario takes too long.").into());
    }
    let report = player.finish();
    let at = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    Ok(SubmittedRun { run: report.run, at })
}
