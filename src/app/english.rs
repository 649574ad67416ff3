//! The English texts beside those of another language. People know many things by their English names, and search for these.

use recraft_i18n::table::{self, Table};
use recraft_scenario::library::Entry;

use crate::browser;
use crate::msg::Msg;
use crate::page::Page;

/// Separates the table from the scenarios in its file.
const TABLE_ENDS: char = '\u{1d}';

#[derive(Default)]
pub enum English {
    #[default]
    Missing,
    Coming,
    Loaded {
        table: Table,
        scenarios: Vec<Entry>,
    },
}

impl English {
    /// Loads the texts, if the page needs them and they are not there yet.
    pub fn fetch(&mut self, page: &Page) {
        if recraft_i18n::language() == "en" || !matches!(self, Self::Missing) {
            return;
        }
        *self = Self::Coming;
        let on = page.on.clone();
        let [table, lessons] = browser::english_files();
        browser::fetch(&table, move |table| {
            browser::fetch(&lessons, move |lessons| {
                on.emit(Msg::English(table.zip(lessons).map(|(table, lessons)| table + &lessons)));
            });
        });
    }

    /// Without the files, the search still works in the reader's language, and the next search asks for them again.
    pub fn read(files: Option<String>) -> Self {
        let files = files.unwrap_or_default();
        let (table, scenarios) = files.split_once(TABLE_ENDS).unwrap_or_default();
        match table::read(table.to_owned()) {
            Ok(table) => Self::Loaded { table, scenarios: Entry::read(scenarios) },
            Err(_) => Self::Missing,
        }
    }
}
