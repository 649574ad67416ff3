//! Finds the students of a class list by a number, a name or the name of a file.
//!
//! Each search takes its candidates from an index, so that marking takes a time in proportion to the size of the class.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use recraft_i18n::full_width::narrowed;
use recraft_sim::order::Order;

use crate::ClassList;
use crate::class::is_id;
use crate::names::{are_same, likeness, sorted_words};
use crate::platform::{Platform, participant};

/// The rows in which each key occurs.
#[derive(Default)]
struct Index(BTreeMap<String, Vec<usize>>);

impl Index {
    /// Add the rows in their order.
    fn add(&mut self, key: String, row: usize) {
        if key.is_empty() {
            return;
        }
        let rows = self.0.entry(key).or_default();
        if rows.last() != Some(&row) {
            rows.push(row);
        }
    }

    fn rows(&self, key: &str) -> &[usize] {
        self.0.get(key).map_or(&[], Vec::as_slice)
    }

    /// The rows with any of these keys, in their order.
    fn rows_of_any(&self, keys: impl IntoIterator<Item: AsRef<str>>) -> Vec<usize> {
        let mut rows = Vec::new();
        for key in keys {
            rows.extend(self.rows(key.as_ref()));
        }
        rows.order_by(Ord::cmp);
        rows.dedup();
        rows
    }

    fn keys_beginning_with<'a>(&'a self, beginning: &'a str) -> impl Iterator<Item = &'a str> {
        let keys = self.0.range(beginning.to_owned()..).map(|(key, _)| key.as_str());
        keys.take_while(move |key| key.starts_with(beginning))
    }
}

pub(crate) struct Lookup<'a> {
    pub(crate) list: &'a ClassList,
    /// The words in the name of each student.
    words: Vec<Vec<String>>,
    by_participant: Index,
    /// By each cell as a [plain number or address](plain_id).
    by_id: Index,
    /// By each cell that looks like a number or an address, in small letters.
    by_written_id: Index,
    /// By the [letters](letters_of) of the name.
    by_letters: Index,
    by_word: Index,
    /// By that word of the name which the fewest students have.
    by_rarest_word: Index,
    /// By the words of each cell, and of each two neighbours. Most classes never need it.
    by_any_cell: OnceCell<Index>,
}

/// The same for all [equal](are_same) names, however they are divided into words.
fn letters_of(words: &[String]) -> String {
    let mut letters: Vec<char> = words.concat().chars().collect();
    letters.order_by(Ord::cmp);
    letters.into_iter().collect()
}

/// Where each character of a text begins.
fn boundaries(text: &str) -> impl Iterator<Item = usize> {
    text.char_indices().map(|(index, _)| index)
}

impl<'a> Lookup<'a> {
    pub(crate) fn new(list: &'a ClassList) -> Self {
        let words: Vec<_> = (0..list.rows.len()).map(|row| sorted_words(&list.name(row))).collect();
        let [
            mut by_participant,
            mut by_id,
            mut by_written_id,
            mut by_letters,
            mut by_word,
            mut by_rarest_word,
        ] = <[Index; 6]>::default();
        for (row, name) in words.iter().enumerate() {
            if let Some((_, number)) = participant(&list.rows[row][0]) {
                by_participant.add(number.into(), row);
            }
            for cell in cells(list, row) {
                by_id.add(plain_id(cell), row);
                if cell.len() >= 3 && is_id(cell) {
                    by_written_id.add(cell.to_lowercase(), row);
                }
            }
            by_letters.add(letters_of(name), row);
            for word in name {
                by_word.add(word.clone(), row);
            }
        }
        if !matches!(list.platform, Platform::Worksheet { .. }) {
            by_participant = Index::default();
        }
        for (row, name) in words.iter().enumerate() {
            if let Some(rarest) = name.iter().min_by_key(|word| by_word.rows(word).len()) {
                by_rarest_word.add(rarest.clone(), row);
            }
        }
        let by_any_cell = OnceCell::new();
        Self {
            list,
            words,
            by_participant,
            by_id,
            by_written_id,
            by_letters,
            by_word,
            by_rarest_word,
            by_any_cell,
        }
    }

    /// The name of a student, with a number or a mail address if another student has this name, too.
    pub(crate) fn full_name(&self, row: usize) -> String {
        let name = self.list.name(row);
        let is_own = |cell: &&String| is_id(cell) && self.by_id.rows(&plain_id(cell)) == [row];
        match self.list.rows[row].iter().find(is_own) {
            Some(id) if self.with_name(&name).len() > 1 => format!("{name} ({id})"),
            _ => name,
        }
    }

    /// The students to whom Moodle has given this number in one assignment.
    pub(crate) fn with_participant(&self, number: &str) -> Vec<usize> {
        self.by_participant.rows(number).to_vec()
    }

    /// The students with this number or mail address.
    pub(crate) fn with_id(&self, id: &str) -> Vec<usize> {
        self.by_id.rows(&plain_id(id)).to_vec()
    }

    /// The students with this name. Its parts can have another order.
    pub(crate) fn with_name(&self, name: &str) -> Vec<usize> {
        let name = sorted_words(name);
        let mut named = self.by_letters.rows(&letters_of(&name)).to_vec();
        named.retain(|&row| are_same(&self.words[row], &name));
        if !named.is_empty() || name.is_empty() {
            return named;
        }
        // It can stand in a column that is not known as one with names, or in two.
        self.by_any_cell.get_or_init(|| self.index_all_cells()).rows(&name.join(" ")).to_vec()
    }

    fn index_all_cells(&self) -> Index {
        let mut index = Index::default();
        for row in 0..self.list.rows.len() {
            let cells = cells(self.list, row);
            for text in cells.iter().cloned().chain(cells.windows(2).map(|pair| pair.join(" "))) {
                index.add(sorted_words(&text).join(" "), row);
            }
        }
        index
    }

    /// The students whose names are most like this one: `Ben` for `Benny`.
    pub(crate) fn like_name(&self, name: &str) -> Vec<usize> {
        let name = sorted_words(name);
        let mut related = Vec::new();
        for word in &name {
            related.extend(boundaries(word).map(|end| &word[..end]));
            related.push(word);
            if word.len() >= 3 {
                related.extend(self.by_word.keys_beginning_with(word));
            }
        }
        let mut rows = self.by_word.rows_of_any(related);
        let most = rows.iter().map(|&row| likeness(&self.words[row], &name)).max().filter(|most| *most > 0);
        rows.retain(|&row| Some(likeness(&self.words[row], &name)) == most);
        rows
    }

    /// The students whose number, mail address or name is in this name of a file or a folder.
    pub(crate) fn in_file_name(&self, name: &str) -> Vec<usize> {
        let lower = name.to_lowercase();
        let parts = sorted_words(name);
        let mut ids: Vec<&str> = parts.iter().map(String::as_str).collect();
        // Nothing says where an address begins or ends in the name of a file.
        for (at, _) in lower.match_indices('@') {
            for start in boundaries(&lower[..at]) {
                let addresses = self.by_written_id.keys_beginning_with(&lower[start..=at]);
                ids.extend(addresses.filter(|address| lower[start..].starts_with(address)));
            }
        }
        let by_id = self.by_written_id.rows_of_any(ids);
        if !by_id.is_empty() {
            return by_id;
        }
        let stem = sorted_words(name.rsplit_once('.').map_or(name, |(stem, _)| stem));
        let mut rows = self.named_within(name);
        rows.retain(|&row| self.words[row].len() > 1 || self.words[row] == stem);
        rows
    }

    /// The students whose whole listed name is a part of this text. A list can have only last names.
    pub(crate) fn named_within(&self, text: &str) -> Vec<usize> {
        let parts = sorted_words(text);
        let mut rows = self.by_rarest_word.rows_of_any(&parts);
        rows.retain(|&row| self.words[row].iter().all(|word| parts.contains(word)));
        rows
    }
}

/// The cells that can say who a student is. Points cannot.
fn cells(list: &ClassList, row: usize) -> &[String] {
    let cells = &list.rows[row];
    match list.platform {
        Platform::Canvas { width } | Platform::Worksheet { grade: width } => &cells[..width.min(cells.len())],
        Platform::Brightspace | Platform::Other => cells,
    }
}

/// A number or a mail address without what spreadsheets and people change: capitals, spaces, zeros at the beginning, signs
/// around a number and between its thousands, and `.0` after it.
fn plain_id(id: &str) -> String {
    let id: String =
        narrowed(id).to_lowercase().chars().filter(|c| !c.is_whitespace() && !"#'=\"".contains(*c)).collect();
    let whole = [".0", ".00", ",0", ",00"].iter().find_map(|end| id.strip_suffix(end)).unwrap_or(&id);
    let mut groups = whole.split(['.', ',']);
    let is_digits = |group: &str| group.bytes().all(|byte| byte.is_ascii_digit());
    let is_number =
        groups.next().is_some_and(is_digits) && groups.all(|group| group.len() == 3 && is_digits(group));
    if is_number { whole.replace(['.', ','], "").trim_start_matches('0').to_owned() } else { id }
}
