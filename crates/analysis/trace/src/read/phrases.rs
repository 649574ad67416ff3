//! What words in a log mean. Users write it into the log, or beside it: `phrase: took the crown = leader`.
//!
//! A phrase with holes is a [sentence](super::sentence): `[{me}] leads term {term} = leader`. A phrase without holes fits a
//! line that contains words with these beginnings, one after the other. `|` separates words that mean the same.
//! In both kinds, `...` stands for any text.

use recraft_i18n::full_width::narrowed_outside_quotes;

use crate::read::Source;
use crate::read::meaning::Interpretation;
use crate::read::production::text::unwrap;
use crate::read::sentence::{Program, Said, Values, words_of};
use crate::read::tokens::{has_phrase, has_pieces, tokens, words};

pub use crate::read::meaning::meanings;

/// The beginning of a line with a phrase.
pub const PREFIX: &str = "phrase:";

/// How many phrases a log can have. Each line is compared with all of them.
pub const PHRASES_MAX: usize = 1_000;

/// In a phrase, this matches the parts of a line that vary and mean nothing to the lab.
const GAP: &str = "...";

#[derive(Clone, Debug)]
struct Phrase {
    /// Its words with spaces between them, or a [`GAP`].
    text: String,
    /// See [`words_of`].
    words: u128,
    interpretation: Interpretation,
}

impl Phrase {
    fn fits(&self, words: &[&str]) -> bool {
        if self.text.contains(GAP) {
            has_pieces(words, self.text.split(GAP))
        } else {
            has_phrase(words, &self.text)
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Phrases {
    phrases: Vec<Phrase>,
    sentences: Program,
}

/// The phrases in the lines of a log.
fn own(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter_map(|line| line.trim_start().strip_prefix(PREFIX)).map(str::trim)
}

impl Phrases {
    /// One phrase in each line. Indented lines are samples.
    pub(super) fn of<'a>(lines: impl Iterator<Item = &'a str>) -> Self {
        let lines = lines.filter(|line| !line.starts_with([' ', '#']));
        // A log keeps its full-width signs only inside of quotation marks, so a phrase must fit both forms.
        let mut forms: Vec<_> = lines.flat_map(|line| [line.into(), narrowed_outside_quotes(line)]).collect();
        forms.dedup();
        let (sentences, phrases): (Vec<&str>, Vec<&str>) =
            forms.iter().map(|line| &**line).partition(|line| line.contains(['{', '…']));
        let mut all = Self { phrases: Vec::new(), sentences: Program::of(&sentences.join("\n")) };
        for phrase in phrases.into_iter().filter_map(read) {
            // Numbers are no words, so thousands of phrases can be the same.
            if all.phrases.last().is_none_or(|last| last.text != phrase.text) {
                all.phrases.push(phrase);
            }
        }
        all
    }

    /// The phrases in the lines of these logs, and the first one that cannot be used.
    pub(super) fn in_logs(sources: &[Source<'_>]) -> (Self, Option<String>) {
        let all = || sources.iter().flat_map(|source| own(source.text));
        let unused =
            all().take(PHRASES_MAX).find(|phrase| is_unknown(phrase)).or_else(|| all().nth(PHRASES_MAX));
        (Self::of(all().take(PHRASES_MAX)), unused.map(ToOwned::to_owned))
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.phrases.is_empty() && self.sentences.is_empty()
    }

    /// Whether a line with these words can fit a phrase.
    pub(super) fn can_say(&self, all: u128) -> bool {
        self.sentences.can_say(all) || self.phrases.iter().any(|phrase| phrase.words & !all == 0)
    }

    /// What a line says, if it fits a phrase with holes.
    pub(super) fn sentence<'a>(&self, line: &'a str, is_whole: bool) -> Option<Said<'a>> {
        if self.sentences.is_empty() { None } else { self.sentences.say(line, is_whole) }
    }

    /// What these words of a line mean.
    pub(super) fn interpret(&self, words: &[&str]) -> Option<Interpretation> {
        let all = words.iter().fold(0, |all, word| all | words_of(word));
        let fits = |phrase: &&Phrase| phrase.words & !all == 0 && phrase.fits(words);
        self.phrases.iter().find(fits).map(|phrase| phrase.interpretation)
    }

    /// What a line says in the words that users have described.
    pub(super) fn say<'a>(&self, line: &'a str) -> Option<Said<'a>> {
        let by_words = || {
            let interpretation = self.interpret(&words(&tokens(line)))?;
            Some(Said {
                interpretation,
                values: Values::default(),
                has_id: false,
                is_whole: false,
                is_watchful: false,
                mark: None,
            })
        };
        if self.is_empty() { None } else { self.sentence(line, false).or_else(by_words) }
    }
}

fn read(line: &str) -> Option<Phrase> {
    let (text, meaning) = line.rsplit_once('=')?;
    let interpretation = Interpretation::named(meaning.trim())?;
    let plain = |piece: &str| {
        if piece.contains('|') { piece.trim().to_owned() } else { words(&tokens(piece)).join(" ") }
    };
    let pieces: Vec<String> = text.split(GAP).map(plain).filter(|piece| !piece.is_empty()).collect();
    let text = pieces.join(GAP);
    let sure = pieces.iter().flat_map(|piece| piece.split(' ')).filter(|word| !word.contains('|'));
    let words = sure.fold(0, |all, word| all | words_of(word));
    (!text.is_empty()).then_some(Phrase { text, words, interpretation })
}

/// Whether a phrase cannot be used, because its meaning is not known.
#[must_use]
pub fn is_unknown(phrase: &str) -> bool {
    let phrase = &*narrowed_outside_quotes(phrase);
    Phrases::of([phrase].into_iter()).is_empty()
}

/// Finds what a phrase says about a line: the values in its holes. `None` if the phrase has no known meaning.
pub fn finder(phrase: &str) -> Option<impl Fn(&str) -> Option<String>> {
    let own = Phrases::of([phrase].into_iter());
    let find = move |line: &str| {
        let line = &*narrowed_outside_quotes(line);
        let is_likely = !line.starts_with(PREFIX) && own.can_say(words_of(line));
        is_likely.then(|| own.say(&unwrap(line).0).map(|said| said.values.to_string())).flatten()
    };
    (!is_unknown(phrase)).then_some(find)
}

/// The log and the phrases at its end.
pub(super) fn split(text: &str) -> (&str, &str) {
    let mut end = text.trim_end().len();
    let length = end;
    while let Some(start) = text[..end].rfind('\n').filter(|start| text[start + 1..].starts_with(PREFIX)) {
        end = start;
    }
    (&text[..end], &text[end..length])
}

/// The phrases at the end of a log, one in each line.
#[must_use]
pub fn written(text: &str) -> String {
    own(split(text).1).collect::<Vec<_>>().join("\n")
}

/// The log with these phrases at its end, in place of the present ones.
#[must_use]
pub fn write(text: &str, phrases: &str) -> String {
    let phrases = phrases.lines().map(str::trim).filter(|phrase| !phrase.is_empty());
    phrases.fold(split(text).0.to_owned(), |text, phrase| text + "\n" + PREFIX + " " + phrase)
}
