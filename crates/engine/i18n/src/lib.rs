//! The texts for the user, in the user's language.
//!
//! # How it works
//!
//! English texts are in the source code, where you can read them. They also identify the messages, as in
//! gettext. The file of another language gives a translation for each English text.
//!
//! ```
//! use recraft_i18n::{t, tn};
//!
//! assert_eq!(t!("Start the clock"), "Start the clock");
//! let (node, last) = ("n1", 7);
//! assert_eq!(t!("{node} was elected in term {term}", node, term = last), "n1 was elected in term 7");
//! assert_eq!(tn!(3, "{count} message", "{count} messages"), "3 messages");
//! ```
//!
//! - [`t!`] with only a text returns a `&'static str`. With arguments, it returns a `String`. The names of
//!   arguments help translators, who can change their order. The compiler checks that the names and the text
//!   agree.
//! - [`tn!`] is for numbers with a singular and a plural. Its first argument is the number, which the text
//!   calls `{count}`.
//! - `t!(in "button": "Split")` adds a context. It is for English words that have several translations.
//! - A node is no [`Argument`]. Its run says what it is called: see [`node_names`].
//!
//! Each message is a whole sentence. Do not build sentences from parts, because other languages have another
//! word order and other endings. Join lists and whole sentences with [`punctuation`]. Measure and break texts with [`wide`].
//!
//! # Where the texts are
//!
//! `cargo xtask words` collects all messages in `locales/messages.pot`. Files such as `locales/es.po` translate
//! them. For the page, each language becomes a table (see [`table`]) in its own file. The page loads one
//! table before it shows anything, also for English. So the compiled program contains only [keys](key), which
//! the compiler computes, and no texts. `cargo xtask test words` checks that all keys are different. It also
//! finds translations that are missing or old, or that lack an argument.
//!
//! Native programs (the command line and the tests) contain the English texts. They show them if no table is
//! loaded.
//!
//! # What is missing on purpose
//!
//! There are no genders, no cases and no date formats, because the texts do not need them. Numbers must be
//! formatted before. The names of nodes and clusters, and the words of the scenario language, are the same in
//! all languages.
//!
//! # Add a text
//!
//! Wrap it in `t!("…")` and run `cargo xtask words`. Translating is optional (see `locales/README.md`). Refer to a node
//! with `names.of(node)`, taking the names from the run, as in `world.names()`.

mod argument;
pub mod full_width;
mod key;
mod macros;
mod message;
pub mod node_names;
pub mod punctuation;
pub mod safe_name;
pub mod short;
pub mod table;
pub mod wide;
pub mod xml;

pub use argument::{Argument, Count, agree, agree_on_count};
pub use key::{key, key_with_context};
pub use message::{Message, Plural};
pub use node_names::{NUMBERS, NodeNames};
pub use table::{BadTable, decimal_mark, direction, is_chinese, language, language_tag, load, source};
