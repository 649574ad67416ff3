//! Reads everything that has a value.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;

use super::{Parser, Read, is_arrow, preceded, unsupported};
use crate::Symbol;
use crate::flaw::Flaw;
use crate::lex::{Token, intern};
use crate::methods;
use crate::syntax::{
    Argument, Choice, Expression, INHERITED, Item, Kind, Math, Missing, Operator, Slot, Statement,
};

/// What JavaScript has without a declaration.
const GLOBALS: [&str; 17] = [
    "Array",
    "BigInt",
    "Boolean",
    "Date",
    "Infinity",
    "JSON",
    "Map",
    "NaN",
    "Number",
    "Object",
    "Set",
    "String",
    "async",
    "isFinite",
    "isNaN",
    "parseFloat",
    "parseInt",
];

/// The operators between two values. A higher number binds more.
fn operator(token: Token) -> Option<(u8, Operator)> {
    let Token::Sign(sign) = token else { return None };
    Some(match sign {
        "===" => (1, Operator::Equal),
        "!==" => (1, Operator::Unequal),
        "<" => (2, Operator::Less),
        "<=" => (2, Operator::AtMost),
        ">" => (2, Operator::More),
        ">=" => (2, Operator::AtLeast),
        "+" => (3, Operator::Add),
        "-" => (3, Operator::Subtract),
        "*" => (4, Operator::Multiply),
        "/" => (4, Operator::Divide),
        "%" => (4, Operator::Remainder),
        _ => return None,
    })
}

impl Parser {
    pub(super) fn expression(&mut self) -> Read<Expression> {
        self.deeper(|parser| {
            let condition = parser.either()?;
            if !parser.takes(Token::Sign("?")) {
                return Ok(condition);
            }
            let yes = parser.expression()?;
            parser.expect(":")?;
            let no = parser.expression()?;
            let at = condition.at.until(no.at);
            Ok(Expression { at, kind: Kind::Conditional(Box::new([condition, yes, no])) })
        })
    }

    /// Values with `??`, or with `&&` and `||`. JavaScript does not allow both without brackets.
    fn either(&mut self) -> Read<Expression> {
        let (mut value, mut has_and) = self.all_of()?;
        let (sign, choice) = match self.token() {
            Token::Sign("??") => ("??", Choice::Otherwise),
            Token::Sign("||") => ("||", Choice::Or),
            _ => return Ok(value),
        };
        let depth = self.depth;
        while self.takes(Token::Sign(sign)) {
            self.grow()?;
            let (next, also_has_and) = self.all_of()?;
            has_and |= also_has_and;
            let at = value.at.until(next.at);
            value = Expression { at, kind: Kind::Either(choice, Box::new([value, next])) };
        }
        self.depth = depth;
        if matches!(self.token(), Token::Sign("??" | "||")) || (has_and && choice == Choice::Otherwise) {
            return Err(Flaw::new(value.at, t!("Put brackets around && or || beside ??.")));
        }
        Ok(value)
    }

    /// Values with `&&` between them, and whether there is more than one.
    fn all_of(&mut self) -> Read<(Expression, bool)> {
        let mut value = self.compared(1)?;
        let depth = self.depth;
        while self.takes(Token::Sign("&&")) {
            self.grow()?;
            let next = self.compared(1)?;
            let at = value.at.until(next.at);
            value = Expression { at, kind: Kind::Either(Choice::And, Box::new([value, next])) };
        }
        let has_and = self.depth > depth;
        self.depth = depth;
        Ok((value, has_and))
    }

    /// Values between operators that bind at least as much as this one.
    fn compared(&mut self, least: u8) -> Read<Expression> {
        let mut value = self.with_sign()?;
        let depth = self.depth;
        while let Some((binds, operator)) = operator(self.token()).filter(|(binds, _)| *binds >= least) {
            self.grow()?;
            self.skip();
            let next = self.compared(binds + 1)?;
            let at = value.at.until(next.at);
            value = Expression { at, kind: Kind::Two(operator, Box::new([value, next])) };
        }
        self.depth = depth;
        match self.token() {
            Token::Sign("==") => {
                self.fail(t!("Compare with ===. In JavaScript, == also accepts other types."))
            }
            Token::Sign("!=") => {
                self.fail(t!("Compare with !==. In JavaScript, != also accepts other types."))
            }
            Token::Sign(sign @ ("&" | "|" | "^" | "<<" | ">>" | ">>>" | "**"))
            | Token::Word(sign @ ("in" | "instanceof")) => {
                self.fail(t!("“{word}” is not possible in a rule.", word = sign))
            }
            _ => Ok(value),
        }
    }

    fn with_sign(&mut self) -> Read<Expression> {
        let begin = self.at();
        let Token::Sign(sign @ ("!" | "-")) = self.token() else { return self.chain() };
        self.skip();
        let value = self.deeper(Self::with_sign)?;
        let at = begin.until(value.at);
        let value = Box::new(value);
        Ok(Expression { at, kind: if sign == "!" { Kind::Not(value) } else { Kind::Minus(value) } })
    }

    /// A value with its fields, items and methods.
    fn chain(&mut self) -> Read<Expression> {
        let mut value = self.single()?;
        let mut can_end_early = false;
        let depth = self.depth;
        loop {
            self.grow()?;
            let missing = if self.takes(Token::Sign("?.")) {
                can_end_early = true;
                Missing::EndsChain
            } else {
                Missing::Fails
            };
            let has_dot = missing == Missing::EndsChain && self.token() != Token::Sign("[");
            if has_dot || self.takes(Token::Sign(".")) {
                value = self.field(value, missing)?;
            } else if self.takes(Token::Sign("[")) {
                let place = self.expression()?;
                self.expect("]")?;
                let at = value.at.until(self.last_at());
                value = Expression { at, kind: Kind::Item(Box::new([value, place]), missing) };
            } else if self.token() == Token::Sign("(") {
                return self.fail(t!("This is not a function."));
            } else {
                break;
            }
        }
        self.depth = depth;
        if can_end_early {
            value = Expression { at: value.at, kind: Kind::Chain(Box::new(value)) };
        }
        Ok(value)
    }

    fn field(&mut self, value: Expression, missing: Missing) -> Read<Expression> {
        let at = self.at();
        let name = match self.token() {
            Token::Word(word) => intern(word, &mut self.symbols),
            Token::Name(name) => name,
            _ => return self.fail(t!("A name is missing here.")),
        };
        self.skip();
        if INHERITED.contains(&self.shown(name)) {
            return Err(Flaw::new(at, t!("“{word}” is not possible in a rule.", word = self.shown(name))));
        }
        if !self.takes(Token::Sign("(")) {
            let at = value.at.until(at);
            return Ok(Expression { at, kind: Kind::Field(Box::new(value), name, missing) });
        }
        let shown = self.shown(name);
        if shown == "length" {
            return Err(Flaw::new(
                at,
                t!("“length” is a number, not a function. Write it without brackets."),
            ));
        }
        if !methods::NAMES.contains(&shown) {
            let known = methods::NAMES.join(signs().list);
            return Err(Flaw::new(
                at,
                t!("Lists have no “{name}” here. They have: {known}.", name = shown, known),
            ));
        }
        let mut arguments = Vec::new();
        while !self.takes(Token::Sign(")")) {
            arguments.push(self.argument()?);
            if !self.takes(Token::Sign(",")) {
                self.expect(")")?;
                break;
            }
        }
        methods::check(self.shown(name), &arguments).map_err(|what| Flaw::new(at, what))?;
        let at = value.at.until(self.last_at());
        Ok(Expression { at, kind: Kind::Method(Box::new(value), name, arguments, missing) })
    }

    /// A value, or a function such as `n => n > 2` or `(a, b) => a - b`.
    fn argument(&mut self) -> Read<Argument> {
        if !self.is_function() {
            return Ok(Argument::Value(self.expression()?));
        }
        self.arrow().map(|(parameters, body)| Argument::Function(parameters, body))
    }

    /// A function with an arrow, inside of another function.
    pub(super) fn arrow(&mut self) -> Read<(Vec<Slot>, Statement)> {
        self.deeper(|parser| {
            parser.scopes.open();
            let loops = std::mem::take(&mut parser.loops);
            let read = parser
                .parameters()
                .and_then(|(slots, begin)| Ok((slots, preceded(begin, parser.after_parameters()?))));
            parser.loops = loops;
            parser.scopes.close();
            read
        })
    }

    /// The arrow of a function, and its body.
    pub(super) fn after_parameters(&mut self) -> Read<Statement> {
        if self.tokens[self.next].starts_line {
            self.refuse(t!("In JavaScript, “=>” must be on the same line as the names before it."));
        }
        self.expect("=>")?;
        Ok(if self.takes(Token::Sign("{")) {
            Statement::Block(self.statements()?)
        } else {
            Statement::Return(Some(self.expression()?))
        })
    }

    /// Notes what earlier versions accepted at this place.
    fn refuse(&mut self, what: &str) {
        self.refusal.get_or_insert(Flaw::new(self.tokens[self.next].at, what));
    }

    /// Whether an arrow follows the name or the brackets at this place.
    pub(super) fn is_function(&self) -> bool {
        is_arrow(&self.tokens[self.next..])
    }

    /// A value without operators.
    fn single(&mut self) -> Read<Expression> {
        let begin = self.at();
        let token = self.token();
        if self.is_function() {
            return self.fail(unsupported(t!("a function as a value")));
        }
        self.skip();
        let kind = match token {
            Token::Number(number) => Kind::Number(number),
            Token::Text(text) => Kind::Text(text),
            Token::Word("true") => Kind::Bool(true),
            Token::Word("false") => Kind::Bool(false),
            Token::Word("null") => Kind::Null,
            Token::Word("undefined") => Kind::Undefined,
            Token::Name(name) => return self.named(name),
            Token::Sign("(") => {
                let value = self.expression()?;
                self.expect(")")?;
                value.kind
            }
            Token::Sign("[") => Kind::List(self.items("]")?),
            Token::Sign("{") => Kind::Object(self.fields()?),
            _ => {
                // The error is at this token, not at the next one.
                let what = match token {
                    Token::Word("function") => t!("Write this function with an arrow: (a) => a.").to_owned(),
                    Token::Word(word) => t!("“{word}” is not possible in a rule.", word),
                    Token::Sign("...") => unsupported(t!("“...” in this place")),
                    Token::Sign("/") => unsupported(t!("a regular expression")),
                    Token::Sign("+" | "++" | "--") => unsupported(t!("this sign before a value")),
                    _ => t!("A value is missing here.").to_owned(),
                };
                return Err(Flaw::new(begin, what));
            }
        };
        Ok(Expression { at: begin.until(self.last_at()), kind })
    }

    /// A variable, a call of a function, or a function of `Math`.
    fn named(&mut self, name: Symbol) -> Read<Expression> {
        let begin = self.last_at();
        let shown = self.shown(name).to_owned();
        if shown == "Math" {
            return self.math(begin);
        }
        if self.token() == Token::Sign("(") && !self.scopes.has(name) {
            if GLOBALS.contains(&&*shown) && !self.functions.contains(&name) {
                return Err(Flaw::new(begin, unsupported(&shown)));
            }
            let Some(function) = self.functions.iter().position(|known| *known == name) else {
                return Err(Flaw::new(begin, t!("There is no function “{name}”.", name = shown)));
            };
            self.skip();
            self.called.push(function);
            let arguments = self.values(")")?;
            return Ok(Expression { at: begin.until(self.last_at()), kind: Kind::Call(function, arguments) });
        }
        let not_called =
            || t!("“{name}” is a function. Say what it gets: item => {name}(item).", name = shown);
        let found = self.scopes.find(name, &shown);
        let variable = found.map_err(|what| match &*shown {
            "console" => t!("A rule cannot print. “See the rule” shows the values of a decision.").to_owned(),
            _ if self.functions.contains(&name) => not_called(),
            _ if GLOBALS.contains(&&*shown) => unsupported(&shown),
            _ if self.token() == Token::Sign("(") => {
                unsupported(t!("a function in another one that calls itself"))
            }
            _ => what,
        });
        let variable = variable.map_err(|what| Flaw::new(begin, what))?;
        if let Some((_, helper)) = self.helpers.iter().find(|(slot, _)| *slot == variable.slot).cloned() {
            if !self.takes(Token::Sign("(")) {
                return Err(Flaw::new(begin, not_called()));
            }
            let kind = Kind::Helper(helper, self.values(")")?);
            return Ok(Expression { at: begin.until(self.last_at()), kind });
        }
        Ok(Expression { at: begin, kind: Kind::Variable(variable.slot) })
    }

    fn math(&mut self, begin: crate::Span) -> Read<Expression> {
        self.expect(".")?;
        let function = match self.token() {
            Token::Name(name) => match self.shown(name) {
                "min" => Some(Math::Min),
                "max" => Some(Math::Max),
                "floor" => Some(Math::Floor),
                "ceil" => Some(Math::Ceil),
                "round" => Some(Math::Round),
                "abs" => Some(Math::Abs),
                _ => None,
            },
            _ => None,
        };
        let Some(function) = function else {
            return self.fail(t!("Math has only min, max, floor, ceil, round and abs here."));
        };
        self.skip();
        self.expect("(")?;
        let arguments = self.items(")")?;
        Ok(Expression { at: begin.until(self.last_at()), kind: Kind::Math(function, arguments) })
    }

    /// Values up to a closing bracket.
    fn values(&mut self, end: &'static str) -> Read<Vec<Expression>> {
        let mut all = Vec::new();
        while !self.takes(Token::Sign(end)) {
            all.push(self.expression()?);
            if !self.takes(Token::Sign(",")) {
                self.expect(end)?;
                break;
            }
        }
        Ok(all)
    }

    /// Values and lists after `...`, up to a closing bracket.
    fn items(&mut self, end: &'static str) -> Read<Vec<Item>> {
        let mut all = Vec::new();
        while !self.takes(Token::Sign(end)) {
            let is_list = self.takes(Token::Sign("..."));
            let value = self.expression()?;
            all.push(if is_list { Item::All(value) } else { Item::One(value) });
            if !self.takes(Token::Sign(",")) {
                self.expect(end)?;
                break;
            }
        }
        Ok(all)
    }

    fn fields(&mut self) -> Read<Vec<(Symbol, Expression)>> {
        let mut all = Vec::new();
        while !self.takes(Token::Sign("}")) {
            let at = self.at();
            let (name, can_stand_alone) = match self.token() {
                Token::Name(name) => (name, true),
                Token::Text(name) => (name, false),
                Token::Word(word) => (intern(word, &mut self.symbols), false),
                // JavaScript writes larger numbers in another way than Rust.
                Token::Number(number) if number.fract() == 0.0 && number < 1e21 => {
                    (intern(&number.to_string(), &mut self.symbols), false)
                }
                Token::Sign("...") => return self.fail(unsupported(t!("“...” in this place"))),
                Token::Sign("[") => return self.fail(unsupported(t!("a computed name of a field"))),
                _ => return self.fail(t!("A name is missing here.")),
            };
            self.skip();
            if INHERITED.contains(&self.shown(name)) {
                return Err(Flaw::new(
                    at,
                    t!("“{word}” is not possible in a rule.", word = self.shown(name)),
                ));
            }
            let value = if can_stand_alone && matches!(self.token(), Token::Sign("," | "}")) {
                self.named(name)?
            } else {
                self.expect(":")?;
                self.expression()?
            };
            all.push((name, value));
            if !self.takes(Token::Sign(",")) {
                self.expect("}")?;
                break;
            }
        }
        Ok(all)
    }
}
