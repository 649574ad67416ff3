use std::fmt;

/// A part of the text, in bytes: from the first one, to the one after the last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Span {
    pub from: u32,
    pub to: u32,
}

impl Span {
    /// From the beginning of this span to the end of a later one.
    pub(crate) fn until(self, last: Self) -> Self {
        Self { from: self.from, to: last.to }
    }

    /// The line and the column of the beginning, both from 1.
    #[must_use]
    pub fn place(self, text: &str) -> (usize, usize) {
        let before = text.get(..self.from as usize).unwrap_or(text);
        let line = before.rsplit('\n').next().unwrap_or_default();
        (before.matches('\n').count() + 1, line.chars().count() + 1)
    }
}

/// What is wrong with a program or a call, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    pub at: Span,
    /// A sentence in the language of the reader.
    pub what: String,
}

impl Flaw {
    pub(crate) fn new(at: Span, what: impl Into<String>) -> Self {
        Self { at, what: what.into() }
    }
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)
    }
}

impl std::error::Error for Flaw {}
