//! What the grammar expects at a place in a line. It is noted when the line contains something else.
//!
//! An error names it in the reader's language. [`complete`](crate::complete()) turns it into suggestions.

use std::fmt;

use recraft_i18n::t;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    /// A word or symbol of the language.
    Word(String),
    Kind(TokenKind),
}

/// Parts of a line that are not words of the language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    End,
    Node,
    Cluster,
    Client,
    Transaction,
    Message,
    NameOfNode,
    NewName,
    Region,
    Mistake,
    Property,
    KindOfMessage,
    Reason,
    Stage,
    Time,
    Share,
    Quoted,
    Key,
    Value,
    TermOfEntry,
    Index,
    Term,
    Epoch,
    Number,
    Nodes,
    Clients,
    Messages,
    Entries,
    Items,
    Bytes,
    Boundaries,
    Actions,
    Version,
    Lesson,
    Scenario,
    View,
}

impl Expected {
    /// A word or a symbol.
    pub(crate) fn word(word: &str) -> Self {
        Self::Word(word.to_owned())
    }
}

impl TokenKind {
    /// Its name in the middle of a sentence.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::End => t!("the end of the line"),
            Self::Node => t!("a node such as n3"),
            Self::Cluster => t!("a cluster such as c1"),
            Self::Client => t!("a client such as k1"),
            Self::Transaction => t!("a merge transaction such as tx1"),
            Self::Message => t!("a message such as m12"),
            Self::NameOfNode => t!("the name of a node"),
            Self::NewName => t!("a name for a node"),
            Self::Region => t!("the name of a region"),
            Self::Mistake => t!("the name of a mistake"),
            Self::Property => t!("a property such as election-safety"),
            Self::KindOfMessage => t!("a kind of message such as append"),
            Self::Reason => t!("a reason such as P3"),
            Self::Stage => t!("a stage such as stable"),
            Self::Time => t!("a time such as 300ms or 2s"),
            Self::Share => t!("a percentage such as 1%"),
            Self::Quoted => t!("text in quotation marks"),
            Self::Key => t!("a key"),
            Self::Value => t!("a value"),
            Self::TermOfEntry => t!("an entry's term such as 2 (or 1.2: epoch 1, term 2)"),
            Self::Index => t!("an index"),
            Self::Term => t!("a term"),
            Self::Epoch => t!("an epoch"),
            Self::Number => t!("a number"),
            Self::Nodes => t!("a number of nodes"),
            Self::Clients => t!("a number of clients"),
            Self::Messages => t!("a number of messages"),
            Self::Entries => t!("a number of entries"),
            Self::Items => t!("a number of items"),
            Self::Bytes => t!("a number of bytes"),
            Self::Boundaries => t!("a number of boundaries"),
            Self::Actions => t!("a number of actions"),
            Self::Lesson => t!("the name of a lesson such as 02-leader-election"),
            Self::Scenario => t!("the name of a scenario such as figure-8"),
            Self::View => t!("the name of a view such as logs"),
            Self::Version => t!("the version, which is 1"),
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Word(word) => write!(f, "`{word}`"),
            Self::Kind(kind) => f.write_str(kind.name()),
        }
    }
}
