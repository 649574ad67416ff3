//! The small part of JavaScript in which the rules of Raft can be read and changed.
//!
//! [`ChangedRules`] are rules that replace those of the protocol. [`text_of`] has the right ones. [`book`] has the lines of the
//! rulebook, and switches them off.
//!
//! A program is a list of functions. Each function is one rule, or helps a rule:
//!
//! ```
//! use recraft_rules::{Call, Program, Value};
//!
//! let program = Program::read("function wins(votes, members) { return votes.length > members.length / 2; }").unwrap();
//! let wins = program.function("wins").unwrap();
//! let mut call = Call::new(&program, 10_000);
//! let votes = call.list([1.0, 3.0].map(Value::Number));
//! let members = call.list([1.0, 2.0, 3.0].map(Value::Number));
//! assert_eq!(call.run(wins, &[votes, members]), Ok(Value::Bool(true)));
//! ```
//!
//! # Why not a whole JavaScript engine
//!
//! Boa or QuickJS would make the page much larger, and could not show the values of each line. We add no more syntax.
//!
//! The texts come from links, and they run inside the cluster, thousands of times in each second. So they must
//! neither hang nor reach anything, and the same call must have the same result on every machine:
//!
//! - There are no global values, no clock and no random numbers. A call depends only on its arguments.
//! - Each call has a number of steps. An endless loop stops at the same step everywhere. Copying a list costs one
//!   step for each item, so the steps also limit the memory.
//! - Expressions, blocks and calls can only be nested to a certain depth, so the stack never overflows.
//!
//! # What is the same as in JavaScript
//!
//! **Each program that is accepted here means the same in a browser.** This is more important than accepting
//! much. So whatever JavaScript does silently and surprisingly is an error here: to compare a number with
//! `undefined`, to use a variable before its declaration, to leave a gap in a list, to name a field that does not
//! exist after a dot, `==`, or `===` between two objects. A function that sorts must not contradict itself, because then each
//! browser sorts in another way. A test compares this interpreter with a real engine on random programs.
//!
//! There are `function`, `let`, `const`, `if`, `for`, `while`, `return`, `break`, `continue`, numbers, texts, lists,
//! objects, the usual operators, `Math`, and the usual methods of lists, which take functions such as `n => n > 2`.
//! Helpers can be arrow functions, and declarations can take objects and lists apart. Objects cannot change.
//! There are no classes, no regular expressions, and no functions as values.

pub mod book;
mod flaw;
mod heap;
mod lex;
mod likeness;
mod methods;
mod parse;
mod raft;
mod run;
mod scope;
mod situations;
mod syntax;
pub mod usual;
mod witness;

pub use flaw::{Flaw, Span};
pub use heap::Value;
pub use likeness::{Example, Likeness, likeness, without_body};
pub use raft::{ChangedRules, text_of};
pub use run::{Call, Seen, Trace};
pub use witness::{RuleCall, Witness, WitnessLine};

use syntax::Function;

/// The longest text that is accepted, in bytes.
pub const MAX_BYTES: usize = 20_000;

/// A name of a field, or a text, as a program knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Symbol(u32);

/// Functions that can be called. A call does not change the program, so threads and copies can share it.
#[derive(Debug)]
pub struct Program {
    symbols: Vec<Box<str>>,
    functions: Vec<Function>,
    words: Words,
    /// Why no function has an answer, although the text can be read: see [`Program::refusal`].
    refusal: Option<Flaw>,
}

/// The words and the names of fields that the functions get from outside.
#[derive(Clone, Copy, Debug, Default)]
pub struct Words {
    /// Arguments of one kind are in one group. A function that compares one of them with any other text makes a mistake.
    pub texts: &'static [&'static [&'static str]],
    pub fields: &'static [&'static str],
}

impl Program {
    /// Reads a text.
    ///
    /// # Errors
    /// Says where the text is wrong, and why.
    pub fn read(text: &str) -> Result<Self, Flaw> {
        Self::read_with(text, Words::default())
    }

    /// Reads a text whose functions get these words as arguments.
    ///
    /// # Errors
    /// Says where the text is wrong, and why.
    pub fn read_with(text: &str, words: Words) -> Result<Self, Flaw> {
        parse::program(text, words)
    }

    /// What earlier versions accepted, although it does not mean the same in a browser or replaces another rule by
    /// mistake. Saved runs contain such texts. So they can be read, but their functions have no answer.
    #[must_use]
    pub const fn refusal(&self) -> Option<&Flaw> {
        self.refusal.as_ref()
    }

    /// The function with this name, for [`Call::run`].
    #[must_use]
    pub fn function(&self, name: &str) -> Option<usize> {
        self.functions.iter().position(|function| *self.symbols[function.name.0 as usize] == *name)
    }

    /// Where the name of a function stands.
    #[must_use]
    pub fn place(&self, function: usize) -> Span {
        self.functions.get(function).map_or_else(Span::default, |function| function.at)
    }

    /// The names of all functions, in the order of the text.
    pub fn functions(&self) -> impl Iterator<Item = &str> {
        self.functions.iter().map(|function| self.text(function.name))
    }

    /// The symbol of a name or text. `None` if the program never mentions it: then no argument needs this field.
    #[must_use]
    pub fn symbol(&self, name: &str) -> Option<Symbol> {
        let place = self.symbols.iter().position(|known| **known == *name)?;
        u32::try_from(place).ok().map(Symbol)
    }

    fn text(&self, symbol: Symbol) -> &str {
        self.symbols.get(symbol.0 as usize).map_or("", |text| text)
    }
}
