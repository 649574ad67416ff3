//! Hand-ins: the work of a student as one code, which a teacher can check with `recraft grade`.
//!
//! A hand-in has the name that the student typed, perhaps a number or a mail address, the answers to the questions of
//! lessons and practice, and the runs of tasks. It has no points and no results. The reader plays each run again, so nobody can type in a result by hand.
//!
//! ```
//! use recraft_share::hand_in::{Answer, HandIn, Work, read};
//!
//! let answers = vec![Answer::choice(1), Answer::Words("A majority is up.".into())];
//! let work = Work { of: "02-leader-election".into(), answers, ..Work::default() };
//! let hand_in = HandIn { name: "Ada".into(), id: "48001".into(), works: vec![work], ..HandIn::default() };
//! let code = hand_in.write().expect("it is short");
//! assert!(code.starts_with("ReCraftWork"));
//! assert_eq!(read(&format!("Dear teacher,\n> {code}\nAda")), [Ok(hand_in)]);
//! ```
//!
//! # The code
//!
//! The code is [`MARK`] and base64url without padding. Its bytes are the version, the length of the content, four bytes
//! of its hash, and the content in the [code of runs](recraft_sim::codec). So the reader finds codes in any text: in a
//! mail with line breaks and quotation marks, in a link, or in a table. It knows where a code ends, and notices each
//! changed character.
//!
//! Each answer records its edition of the protocol, because another edition can have another right answer. The browser
//! keeps the first answer to each question, so one work can have answers of several editions. All earlier versions are still
//! read.
//!
//! Version 5 adds the fields of [`HandIn`] that follow its works. A code without them has version 4, because the browser
//! stores all work as such a code, and SCORM modules of different ages share that storage.

mod earlier;

use std::fmt;

use base64ct::{Base64UrlUnpadded, Encoding};
use recraft_history::Moment;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_sim::codec::{self, LASTS_US_MAX, Reader, Unreadable, write_number};
use recraft_sim::run::Run;
use recraft_sim::{codec_of_choice, codec_of_record};

use crate::stored::checksum;

/// Every code begins with these letters.
pub const MARK: &str = "ReCraftWork";
/// The latest version.
pub const VERSION: u8 = 5;
/// The longest code, in characters, without its mark.
pub const CODE_MAX: usize = 1 << 16;
/// The longest name of a student, in characters.
pub const NAME_MAX: usize = 100;
/// The longest answer in a student's own words, in characters.
pub const WORDS_MAX: usize = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandIn {
    /// The name that the student typed.
    pub name: String,
    /// A number or a mail address, if the teacher asks for it. Otherwise an empty string.
    pub id: String,
    pub works: Vec<Work>,
    /// How many of the last works the student has added to those that were asked for.
    pub extra: usize,
    /// For each work that is a teacher's own text: its name, and the fingerprint of the questions that the student had.
    pub fingerprints: Vec<(String, u32)>,
    /// Whether another student has handed in from this browser, whose work has not been deleted since.
    pub is_of_shared_browser: bool,
}

/// The content of version 4.
struct Version4 {
    name: String,
    id: String,
    works: Vec<Work>,
}

/// What a student did in one lesson or task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Work {
    /// The lesson or task: the name of its file without the ending, or its title if it has no name.
    pub of: String,
    /// The answers to the questions of the lesson, in order. They can be fewer than the questions.
    pub answers: Vec<Answer>,
    /// The run of a task.
    pub played: Option<SubmittedRun>,
    /// The answers to questions that are made from a template, in order.
    pub practised: Vec<Practised>,
}

/// An answer to a question of practice. The reader makes the question again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Practised {
    /// The name of the template.
    pub template: String,
    /// The seed of the question's run.
    pub seed: u64,
    pub edition: Edition,
    /// Shows whether the reader makes the same question from template, seed and edition as the student's page did.
    pub fingerprint: u32,
    /// The number of the choice, counted from 0. `None` if the student looked at the answer without choosing one.
    pub answer: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The student did not answer this question.
    Nothing,
    /// The number of a choice, counted from 0.
    Choice { choice: u32, edition: Edition },
    /// The student's own words.
    Words(String),
    /// The number of a choice in a level, and the seed of the game. Another seed can ask another question at this place.
    Decided { seed: u64, choice: u32, edition: Edition },
}

impl Answer {
    /// A choice in the latest edition.
    #[must_use]
    pub const fn choice(choice: u32) -> Self {
        Self::Choice { choice, edition: Edition::LATEST }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmittedRun {
    pub run: Run,
    /// The furthest moment that the student reached.
    pub at: Moment,
}

codec_of_record!(HandIn { name, id, works, extra, fingerprints, is_of_shared_browser });
codec_of_record!(Version4 { name, id, works });
codec_of_record!(Work { of, answers, played, practised });
codec_of_record!(Practised { template, seed, edition, fingerprint, answer });
codec_of_choice!(Answer {
    0 => Nothing,
    1 => Choice { choice, edition },
    2 => Words(words),
    3 => Decided { seed, choice, edition },
});
codec_of_record!(SubmittedRun { run, at });

/// Why a hand-in cannot be written or read. The message says what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandInError {
    /// It would be longer than [`CODE_MAX`].
    TooLong,
    /// The end is missing.
    CutOff,
    /// Some characters have changed.
    Damaged,
    Version(u8),
}

impl fmt::Display for HandInError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => f.write_str(&t!(
                "This is too long for one code, which can have at most {limit} characters. Hand in fewer tasks at once.",
                limit = CODE_MAX
            )),
            Self::CutOff => {
                f.write_str(t!("The code is incomplete. Copy the whole code, up to the last character."))
            }
            Self::Damaged => f.write_str(t!("The code is damaged: some characters have changed. Copy it again.")),
            Self::Version(version) => f.write_str(&t!(
                "The code has version {version}, but only version {own} is supported. Use the latest version of ReCraft Lab.",
                version,
                own = VERSION
            )),
        }
    }
}

impl std::error::Error for HandInError {}

impl HandIn {
    /// The works that the student was asked for, or has chosen to hand in instead.
    #[must_use]
    pub fn assigned(&self) -> &[Work] {
        &self.works[..self.works.len().saturating_sub(self.extra)]
    }

    /// Writes the code. Names and answers that are too long lose their end.
    ///
    /// # Errors
    /// If the code would be too long.
    pub fn write(&self) -> Result<String, HandInError> {
        let mut short = self.clone();
        short.name = cut(&short.name, NAME_MAX);
        short.id = cut(&short.id, NAME_MAX);
        for answer in short.works.iter_mut().flat_map(|work| &mut work.answers) {
            if let Answer::Words(words) = answer {
                *words = cut(words, WORDS_MAX);
            }
        }
        // The task has the names of the nodes.
        for played in short.works.iter_mut().filter_map(|work| work.played.as_mut()) {
            played.run = played.run.without_names();
        }
        let (version, content) = match short {
            Self { name, id, works, extra: 0, fingerprints, is_of_shared_browser: false }
                if fingerprints.is_empty() =>
            {
                (4, codec::write(&Version4 { name, id, works }))
            }
            longer => (VERSION, codec::write(&longer)),
        };
        let mut bytes = vec![version];
        write_number(content.len() as u64, &mut bytes);
        bytes.extend(checksum(&content));
        bytes.extend(content);
        let letters = Base64UrlUnpadded::encode_string(&bytes);
        if letters.len() > CODE_MAX { Err(HandInError::TooLong) } else { Ok(format!("{MARK}{letters}")) }
    }

    /// The text of a file to hand in: the code, and what it is for people who open the file.
    ///
    /// # Errors
    /// If the code would be too long.
    pub fn file(&self) -> Result<String, HandInError> {
        let code = self.write()?;
        let works: Vec<&str> = self.works.iter().map(|work| work.of.as_str()).collect();
        let title = t!("ReCraft Lab: work of {name}", name = cut(&self.name, NAME_MAX).replace('\n', " "));
        let note = t!("Hand in this file as it is. `recraft grade` reads it.");
        Ok(format!("{title}\n{}\n\n{note}\n\n{code}\n", works.join(", ")))
    }
}

fn cut(text: &str, most: usize) -> String {
    text.trim().chars().filter(|c| !c.is_control() || *c == '\n').take(most).collect()
}

/// Reads all hand-ins in a text, in order. Anything around the codes is ignored.
#[must_use]
pub fn read(text: &str) -> Vec<Result<HandIn, HandInError>> {
    let text = plain(text);
    text.split(MARK).skip(1).map(one).collect()
}

/// The text without everything that mails, word processors and tables put into long words.
fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    // An HTML mail has these for the marks of its quoted lines, and for the spaces after them.
    for c in text.replace("&gt;", "").replace("&nbsp;", "").chars() {
        match c {
            // Word processors write a dash for two hyphens.
            '\u{2013}' | '\u{2014}' => plain.push_str("--"),
            '\u{2010}' | '\u{2011}' | '\u{2212}' => plain.push('-'),
            // Marks of quoted lines and soft line breaks in mails; invisible characters.
            '>' | '|' | '=' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => {}
            c if c.is_whitespace() || c.is_control() => {}
            c => plain.push(c),
        }
    }
    plain
}

/// Reads the code at the beginning of a text.
fn one(text: &str) -> Result<HandIn, HandInError> {
    let strange = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    let letters = &text[..text.find(strange).unwrap_or(text.len())];
    // The first bytes say how long the code is.
    let (head, _) = letters.split_at_checked(8).ok_or(HandInError::CutOff)?;
    let head = Base64UrlUnpadded::decode_vec(head).map_err(|_| HandInError::Damaged)?;
    let version = head[0];
    if !(1..=VERSION).contains(&version) {
        return Err(HandInError::Version(version));
    }
    let number = |bytes: &[u8]| Reader::new(bytes)?.number();
    let length = number(&head[1..]).map_err(|_| HandInError::Damaged)?;
    let length =
        usize::try_from(length).ok().filter(|length| *length <= CODE_MAX).ok_or(HandInError::Damaged)?;
    let mut before = Vec::new();
    write_number(length as u64, &mut before);
    let before = 1 + before.len() + 4;
    let letters = letters.get(..((before + length) * 4).div_ceil(3)).ok_or(HandInError::CutOff)?;
    let bytes = Base64UrlUnpadded::decode_vec(letters).map_err(|_| HandInError::Damaged)?;
    let (before, content) = bytes.split_at(before);
    if !before.ends_with(&checksum(content)) {
        return Err(HandInError::Damaged);
    }
    let hand_in = match version {
        1 => earlier::read_version_1(content),
        2 | 3 => earlier::read_version_3(content),
        4 => codec::read(content).map(|Version4 { name, id, works }| HandIn {
            name,
            id,
            works,
            ..HandIn::default()
        }),
        _ => codec::read(content),
    };
    let mut hand_in: HandIn = hand_in.map_err(|_: Unreadable| HandInError::Damaged)?;
    // A changed program can write longer names.
    hand_in.name = cut(&hand_in.name, NAME_MAX);
    hand_in.id = cut(&hand_in.id, NAME_MAX);
    let is_possible = |played: &SubmittedRun| {
        let last_us = played.run.last_command_us().max(played.at.at_us);
        played.run.setup.check().is_ok() && last_us <= LASTS_US_MAX
    };
    let mut played = hand_in.works.iter().filter_map(|work| work.played.as_ref());
    if played.all(is_possible) { Ok(hand_in) } else { Err(HandInError::Damaged) }
}
