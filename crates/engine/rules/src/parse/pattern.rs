//! Reads what gets a value: a name, or names for the parts of a value, such as `{ id, last: theirs }` and `[first]`.

use recraft_i18n::t;

use super::{Parser, Read, unsupported};
use crate::Symbol;
use crate::flaw::{Flaw, Span};
use crate::lex::Token;
use crate::syntax::{Expression, Kind, Missing, Slot, Statement};

pub(super) enum Pattern {
    Name(Symbol, Span),
    Parts(Vec<(Key, Span, Pattern)>),
}

#[derive(Clone, Copy)]
pub(super) enum Key {
    Field(Symbol),
    Item(u16),
}

/// A pattern whose names are declared. They have no value yet.
pub(super) struct Declared {
    /// The place of the whole value.
    pub(super) slot: Slot,
    /// Statements that give the parts to their names.
    pub(super) unpacks: Vec<Statement>,
}

impl Parser {
    pub(super) fn pattern(&mut self) -> Read<Pattern> {
        let end = match self.token() {
            Token::Sign("{") => "}",
            Token::Sign("[") => "]",
            Token::Sign("...") => return self.fail(unsupported(t!("“...” in this place"))),
            _ => return Ok(Pattern::Name(self.name()?, self.last_at())),
        };
        self.skip();
        let mut parts = Vec::new();
        let mut place = 0;
        while !self.takes(Token::Sign(end)) {
            let at = self.at();
            let inner = self.deeper(Self::pattern)?;
            parts.push(match (end, inner) {
                ("]", inner) => (Key::Item(place), at, inner),
                (_, Pattern::Name(name, _)) if self.takes(Token::Sign(":")) => {
                    (Key::Field(name), at, self.deeper(Self::pattern)?)
                }
                (_, Pattern::Name(name, _)) => (Key::Field(name), at, Pattern::Name(name, at)),
                _ => return Err(Flaw::new(at, t!("A name is missing here."))),
            });
            place += 1;
            if self.is_last(end)? {
                break;
            }
        }
        Ok(Pattern::Parts(parts))
    }

    /// Reads what follows a name in a list of names, and says whether this is the closing bracket.
    fn is_last(&mut self, end: &'static str) -> Read<bool> {
        if self.token() == Token::Sign("=") {
            return self.fail(unsupported(t!("a default value")));
        }
        if self.takes(Token::Sign(",")) { Ok(false) } else { self.expect(end).map(|()| true) }
    }

    pub(super) fn declare(&mut self, pattern: &Pattern, is_constant: bool) -> Read<Declared> {
        let slot = self.place_of(pattern, is_constant)?;
        let mut unpacks = Vec::new();
        self.unpack(pattern, slot, is_constant, &mut unpacks)?;
        Ok(Declared { slot, unpacks })
    }

    /// Ends the declaration. The names can be used from here on.
    pub(super) fn give_values(&mut self, declared: &Declared) {
        self.scopes.give_value(declared.slot);
        for statement in &declared.unpacks {
            if let Statement::Set(slot, _) = statement {
                self.scopes.give_value(*slot);
            }
        }
    }

    fn place_of(&mut self, pattern: &Pattern, is_constant: bool) -> Read<Slot> {
        match *pattern {
            Pattern::Name(name, at) => {
                let shown = self.shown(name).to_owned();
                self.scopes.declare(name, &shown, is_constant).map_err(|what| Flaw::new(at, what))
            }
            Pattern::Parts(_) => self.scopes.unnamed().map_err(|what| Flaw::new(self.at(), what)),
        }
    }

    fn unpack(
        &mut self,
        pattern: &Pattern,
        whole: Slot,
        is_constant: bool,
        all: &mut Vec<Statement>,
    ) -> Read<()> {
        let Pattern::Parts(parts) = pattern else { return Ok(()) };
        for &(key, at, ref inner) in parts {
            let of = Expression { at, kind: Kind::Variable(whole) };
            let kind = match key {
                Key::Field(name) => Kind::Field(Box::new(of), name, Missing::Fails),
                Key::Item(place) => {
                    let place = Expression { at, kind: Kind::Number(place.into()) };
                    Kind::Unpacked(Box::new([of, place]))
                }
            };
            let slot = self.place_of(inner, is_constant)?;
            all.push(Statement::Set(slot, Expression { at, kind }));
            self.unpack(inner, slot, is_constant, all)?;
        }
        Ok(())
    }

    /// Declares the parameters in brackets, or a single one without them. They get the next places of the frame. Also returns
    /// the statements with which the function begins.
    pub(super) fn parameters(&mut self) -> Read<(Vec<Slot>, Vec<Statement>)> {
        let mut patterns = Vec::new();
        if self.takes(Token::Sign("(")) {
            while !self.takes(Token::Sign(")")) {
                patterns.push(self.pattern()?);
                if self.is_last(")")? {
                    break;
                }
            }
        } else {
            patterns.push(self.pattern()?);
        }
        let mut slots = Vec::new();
        let mut begin = Vec::new();
        for pattern in &patterns {
            slots.push(self.place_of(pattern, false)?);
        }
        for (pattern, &slot) in patterns.iter().zip(&slots) {
            let mut declared = Declared { slot, unpacks: Vec::new() };
            self.unpack(pattern, slot, false, &mut declared.unpacks)?;
            self.give_values(&declared);
            begin.append(&mut declared.unpacks);
        }
        Ok((slots, begin))
    }
}
