//! Compares the names of people, as they type them and as lists have them.

use recraft_i18n::full_width::narrowed;
use recraft_i18n::wide::is_wide;
use recraft_sim::order::Order;

/// Letters with accents, and the letter that people type instead.
const ACCENTS: [(&str, char); 12] = [
    ("àáâãäåąă", 'a'),
    ("çćč", 'c'),
    ("èéêëęě", 'e'),
    ("ìíîïı", 'i'),
    ("ł", 'l'),
    ("ñńň", 'n'),
    ("òóôõöøő", 'o'),
    ("ř", 'r'),
    ("śšşș", 's'),
    ("ùúûüůű", 'u'),
    ("ýÿ", 'y'),
    ("źżž", 'z'),
];

/// The words of a name, in small letters without accents. They are sorted, because lists and people put the last name in
/// different places.
pub(crate) fn sorted_words(name: &str) -> Vec<String> {
    let plain = |c: char| {
        ACCENTS.iter().find(|(all, _)| !c.is_ascii() && all.contains(c)).map_or(c, |(_, plain)| *plain)
    };
    // In the names of files, macOS writes an accent as a character of its own.
    let is_kept = |c: &char| !matches!(c, '\u{300}'..='\u{36f}' | '\'' | '’');
    let name: String = narrowed(name).to_lowercase().chars().filter(is_kept).map(plain).collect();
    let mut words: Vec<String> = name
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect();
    words.order_by(Ord::cmp);
    words
}

/// Whether two names have the same [words](sorted_words). A Chinese name can have a space between its two parts, or none.
pub(crate) fn are_same(one: &[String], other: &[String]) -> bool {
    match (one, other) {
        ([whole], [first, second]) | ([first, second], [whole]) if whole.chars().all(is_wide) => {
            *whole == format!("{first}{second}") || *whole == format!("{second}{first}")
        }
        _ => one == other,
    }
}

/// How much two names have in common. A word counts more than the beginning of one. 0 means nothing.
pub(crate) fn likeness(one: &[String], other: &[String]) -> usize {
    let begins = |long: &String, short: &String| short.len() >= 3 && long.starts_with(&**short);
    let worth = |word: &String| match word {
        _ if word.len() > 1 && other.contains(word) => 2,
        _ => usize::from(other.iter().any(|other| begins(word, other) || begins(other, word))),
    };
    one.iter().map(worth).sum()
}

/// Whether each name has a word that the other lacks. A missing middle name and `Ben` for `Benny` are no such difference.
#[must_use]
pub fn contradict(one: &str, other: &str) -> bool {
    let has_own_word = |name: &str, other: &str| {
        let other = sorted_words(other);
        sorted_words(name)
            .iter()
            .any(|word| !other.iter().any(|known| known.starts_with(word) || word.starts_with(known)))
    };
    has_own_word(one, other) && has_own_word(other, one)
}

/// Whether `longer` has all words of a name, as after a student has added their last name. `Wei Liu` does not extend `Wei Li`.
#[must_use]
pub fn extends_name(longer: &str, name: &str) -> bool {
    let [longer, name] = [longer, name].map(sorted_words);
    are_same(&longer, &name) || name.iter().all(|word| longer.contains(word))
}

/// Whether two names can belong to one person.
pub(crate) fn are_alike(one: &str, other: &str) -> bool {
    let one = sorted_words(one);
    let other = sorted_words(other);
    one == other || one.is_empty() || other.is_empty() || likeness(&one, &other) > 0
}
