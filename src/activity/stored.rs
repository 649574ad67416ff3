//! All visits as one text, which outlasts a reload. A log can have many megabytes, so only the names of its files
//! are stored.

use std::hash::Hasher;

use recraft_session::{Saved, Session};
use recraft_sim::codec::{Codec, Reader, Unreadable, write_number};
use recraft_sim::hash::StableHasher;
use recraft_sim::{codec_of_choice, codec_of_record};
use recraft_worker::PlayedScenario;

use super::lasting::Lasting;
use super::{Activities, Activity, Asker, Kept, Question, Visit, Written};
use crate::keep::{bytes_of, text_of};
use crate::log_session::LogSession;

/// It must go up with each change of the code below, and of that of [`Saved`].
const VERSION: u64 = 12;

/// Whether a kept visit is stored.
type Choice = fn(&Kept) -> bool;

impl Activities {
    /// How many of the first [texts](Self::texts) have everything that the user would miss.
    pub const WHOLE_TEXTS: usize = 2;

    /// The texts to store, from the best to the shortest: everything, what the user would miss, the same without what Undo
    /// knows, and only the stage.
    pub fn texts<'a>(&'a self, session: &'a Session) -> impl Iterator<Item = String> + 'a {
        let is_missed: Choice = |kept| kept.has_work;
        let choices: [(Choice, bool); 4] =
            [(|_| true, true), (is_missed, true), (is_missed, false), (|_| false, false)];
        let has_work = self.has_work(session);
        let run = session.save();
        choices.into_iter().map(move |(is_chosen, has_undo)| {
            let kept = self.kept.iter().filter(|kept| is_chosen(kept));
            let all = kept.map(|kept| (&kept.visit, kept.has_work, &kept.run));
            let mut bytes = beginning(self.visits);
            for (visit, has_work, run) in all.chain([(&self.now, has_work, &run)]) {
                let instead = visit.instead_of_log();
                let visit = instead.as_ref().unwrap_or(visit);
                if !visit.activity.has_run() {
                    continue;
                }
                if has_undo {
                    write_visit(visit, has_work, run, &mut bytes);
                } else {
                    write_visit(visit, has_work, &run.without_undo(), &mut bytes);
                }
            }
            with_checksum(bytes)
        })
    }

    /// Takes the visits of an earlier page as kept ones. Returns `false` if the text is damaged, or from a later version.
    pub fn read(&mut self, text: &str) -> bool {
        let Some((visits, kept)) = read(text) else { return false };
        self.visits = visits + 1;
        self.now.number = visits + 1;
        self.kept = kept;
        true
    }
}

/// A run that outlasts its tab. It has the form of a tab with one visit, so that it opens in later versions, too.
pub(super) fn text_of_run(run: &Saved) -> String {
    let mut bytes = beginning(1);
    write_visit(&Visit::new(1, Activity::Free), true, run, &mut bytes);
    with_checksum(bytes)
}

pub(super) fn read_run(text: &str) -> Option<Saved> {
    let (_, mut kept) = read(text)?;
    Some(kept.pop()?.run)
}

fn beginning(highest_visit: u32) -> Vec<u8> {
    let mut bytes = Vec::new();
    write_number(VERSION, &mut bytes);
    highest_visit.write(&mut bytes);
    bytes
}

fn write_visit(visit: &Visit, has_work: bool, run: &Saved, out: &mut Vec<u8>) {
    visit.write(out);
    has_work.write(out);
    run.write(out);
}

fn with_checksum(mut bytes: Vec<u8>) -> String {
    bytes.extend(checksum(&bytes));
    text_of(bytes)
}

fn read(text: &str) -> Option<(u32, Vec<Kept>)> {
    let bytes = bytes_of(text)?;
    let (bytes, _) = bytes.split_last_chunk().filter(|(bytes, sum)| checksum(bytes) == **sum)?;
    let mut from = Reader::of_own(bytes);
    let version = from.number().ok()?;
    let read_saved = match version {
        1 => Saved::read_without_role,
        // Version 2 is the same, but its runs have no names.
        2 | 4 => Saved::read_without_choice,
        3 => Saved::read_with_names_apart,
        5 => Saved::read_without_attempt,
        6 => Saved::read_without_postponed,
        7 => Saved::read_without_notes,
        8 => Saved::read_without_undo,
        9 => Saved::read_without_attempted_rule,
        10..=VERSION => Saved::read,
        _ => return None,
    };
    let visits = u32::read(&mut from).ok()?;
    let mut kept = Vec::new();
    while from.end().is_err() {
        let visit = read_visit(&mut from, version).ok()?;
        let has_work = bool::read(&mut from).ok()?;
        kept.push(Kept { visit, has_work, run: read_saved(&mut from).ok()? });
    }
    Some((visits, kept))
}

fn read_visit(from: &mut Reader<'_>, version: u64) -> Result<Visit, Unreadable> {
    if version >= 12 {
        return Visit::read(from);
    }
    let mut visit = Visit::new(Codec::read(from)?, Codec::read(from)?);
    visit.address = Codec::read(from)?;
    visit.from = Codec::read(from)?;
    if version >= 5 {
        visit.lost_log = Codec::read(from)?;
    }
    // Such a run can be from a log.
    if matches!(visit.activity, Activity::Example) {
        visit.lasting = Lasting::Never;
    }
    Ok(visit)
}

fn checksum(bytes: &[u8]) -> [u8; 8] {
    let mut hasher = StableHasher::default();
    hasher.write(bytes);
    hasher.finish().to_le_bytes()
}

impl Codec for Box<LogSession> {
    fn write(&self, _: &mut Vec<u8>) {}

    fn read(_: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Err(Unreadable::Ends)
    }
}

/// Only a scenario with failings has `passes_in`. Before version 11, no failings were stored.
impl Codec for Box<Written> {
    fn write(&self, out: &mut Vec<u8>) {
        let played = &self.played;
        played.text.write(out);
        played.title.write(out);
        played.about.write(out);
        played.learned.write(out);
        played.script.write(out);
        played.failings.write(out);
        played.edition_note.write(out);
        played.is_experiment.write(out);
        if !played.failings.is_empty() {
            played.passes_in.write(out);
        }
        self.asker.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut played = PlayedScenario {
            text: Codec::read(from)?,
            title: Codec::read(from)?,
            about: Codec::read(from)?,
            learned: Codec::read(from)?,
            script: Codec::read(from)?,
            failings: Codec::read(from)?,
            edition_note: Codec::read(from)?,
            is_experiment: Codec::read(from)?,
            passes_in: None,
        };
        if !played.failings.is_empty() {
            played.passes_in = Codec::read(from)?;
        }
        Ok(Self::new(Written { played, asker: Codec::read(from)? }))
    }
}

codec_of_record!(Visit { number, activity, address, from, lost_log, lasting });
codec_of_record!(Question { link, template, seed, fingerprint, right, in_quiz });
codec_of_choice!(Asker { 0 => Reader, 1 => Author, 2 => Host });
codec_of_choice!(Activity {
    0 => Free,
    1 => Example,
    2 => Course(name),
    3 => Library(name),
    4 => Written(written),
    5 => Practice(question),
    6 => Work { student, of },
    7 => Log(log),
    8 => FirstScreen,
    9 => Rulebook(page),
});
