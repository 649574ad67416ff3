//! How the lab knows what a line says, in an experiment that was made from a log.
//!
//! It is a comment at the end of the line. So it changes no run, and it travels with the text.

use std::ops::Range;

use recraft_sim::codec_of_choice;

use super::{SourceLine, SpanKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Log,
    User,
    Assumed,
}

codec_of_choice!(Origin { 0 => Log, 1 => User, 2 => Assumed });

impl Origin {
    #[must_use]
    pub const fn comment(self) -> &'static str {
        match self {
            Self::Log => "# from the log",
            Self::User => "# from you",
            Self::Assumed => "# assumed",
        }
    }
}

impl SourceLine {
    /// `None` if the line has no comment, or another one.
    #[must_use]
    pub fn origin(&self) -> Option<Origin> {
        let comment = self.text[self.after_statement()?].trim();
        [Origin::Log, Origin::User, Origin::Assumed].into_iter().find(|origin| origin.comment() == comment)
    }

    /// The text with another origin. `None` if the line has none.
    #[must_use]
    pub fn with_origin(&self, origin: Origin) -> Option<String> {
        self.origin()?;
        Some(self.replaced(vec![(self.after_statement()?, format!("  {}", origin.comment()))]))
    }

    fn after_statement(&self) -> Option<Range<usize>> {
        Some(self.span(&SpanKind::Statement, 0)?.end..self.text.len())
    }
}
