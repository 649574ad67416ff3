//! Reads a program: first its functions and statements. `expression` reads what has a value.

mod expression;
mod pattern;

use std::sync::Arc;

use recraft_i18n::t;

use crate::flaw::{Flaw, Span};
use crate::lex::{Lexed, Token, lex};
use crate::scope::Scopes;
use crate::syntax::{Expression, Function, Helper, Kind, Loop, Operator, Slot, Statement};
use pattern::Pattern;

use crate::{MAX_BYTES, Program, Symbol, Words};

/// How deeply blocks and expressions can be nested. The interpreter calls itself for each level.
const MAX_DEPTH: usize = 60;

type Read<T> = Result<T, Flaw>;

struct Parser {
    tokens: Vec<Lexed>,
    next: usize,
    symbols: Vec<Box<str>>,
    /// The names of all functions. A function can be called before its text.
    functions: Vec<Symbol>,
    scopes: Scopes,
    /// The functions in the present one, each with the place of its name.
    helpers: Vec<(Slot, Arc<Helper>)>,
    /// How many loops are around this place, in the same function.
    loops: usize,
    depth: usize,
    /// The functions that others call.
    called: Vec<usize>,
    refusal: Option<Flaw>,
}

pub(crate) fn program(text: &str, words: Words) -> Read<Program> {
    if text.len() > MAX_BYTES {
        let at = Span::default();
        return Err(Flaw::new(
            at,
            t!("This text is too long. It can have at most {count} bytes.", count = MAX_BYTES),
        ));
    }
    let mut symbols: Vec<Box<str>> = words.texts.iter().copied().flatten().map(|&word| word.into()).collect();
    let tokens = lex(text, &mut symbols)?;
    let functions = declared_functions(&tokens, &symbols)?;
    let mut parser = Parser {
        tokens,
        next: 0,
        symbols,
        functions,
        scopes: Scopes::default(),
        helpers: Vec::new(),
        loops: 0,
        depth: 0,
        called: Vec::new(),
        refusal: None,
    };
    let mut all = Vec::new();
    while parser.token() != Token::End {
        all.push(parser.function()?);
    }
    for called in parser.called {
        all[called].is_called = true;
    }
    Ok(Program { symbols: parser.symbols, functions: all, words, refusal: parser.refusal })
}

/// Says that JavaScript has this, and rules do not.
pub(crate) fn unsupported(what: &str) -> String {
    t!("This is JavaScript that rules do not support: {what}.", what)
}

/// The statement, after these others.
fn preceded(mut before: Vec<Statement>, statement: Statement) -> Statement {
    if before.is_empty() {
        return statement;
    }
    before.push(statement);
    Statement::Block(before)
}

/// How many tokens the first one is, with all that it encloses if it is an opening bracket.
fn length_of_first(tokens: &[Lexed]) -> usize {
    let mut depth = 0_usize;
    let is_end = |lexed: &Lexed| {
        match lexed.token {
            Token::Sign("(" | "[" | "{") => depth += 1,
            Token::Sign(")" | "]" | "}") => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0
    };
    tokens.iter().position(is_end).map_or(tokens.len(), |last| last + 1)
}

/// Whether an arrow follows the first name or brackets.
fn is_arrow(tokens: &[Lexed]) -> bool {
    matches!(tokens.first(), Some(Lexed { token: Token::Name(_) | Token::Sign("("), .. }))
        && tokens.get(length_of_first(tokens)).is_some_and(|lexed| lexed.token == Token::Sign("=>"))
}

/// Whether the tokens begin like `const name = (a) =>`.
fn declares_arrow(tokens: &[Lexed]) -> bool {
    let [word, _, sign, value @ ..] = tokens else { return false };
    matches!(word.token, Token::Word("const" | "let")) && sign.token == Token::Sign("=") && is_arrow(value)
}

/// The names of the functions that stand outside of all others.
fn declared_functions(mut tokens: &[Lexed], symbols: &[Box<str>]) -> Read<Vec<Symbol>> {
    let mut all = Vec::new();
    let mut enclosed = 0..0;
    let whole = tokens.len();
    while let [first, second, ..] = tokens {
        // The word `function` also counts inside of brackets, because one of them can be missing.
        let place = whole - tokens.len();
        let is_declared =
            first.token == Token::Word("function") || (!enclosed.contains(&place) && declares_arrow(tokens));
        if let (true, Token::Name(name)) = (is_declared, second.token) {
            let shown = &*symbols[name.0 as usize];
            if all.contains(&name) || shown == "Math" {
                let what = t!("“{name}” is already declared. Choose another name.", name = shown);
                return Err(Flaw::new(second.at, what));
            }
            all.push(name);
        }
        if !enclosed.contains(&place) {
            enclosed = place..place + length_of_first(tokens);
        }
        tokens = &tokens[1..];
    }
    Ok(all)
}

impl Parser {
    fn token(&self) -> Token {
        self.tokens[self.next].token
    }

    fn at(&self) -> Span {
        self.tokens[self.next].at
    }

    /// Where the last token was.
    fn last_at(&self) -> Span {
        self.tokens[self.next.saturating_sub(1)].at
    }

    fn skip(&mut self) {
        // The end is never skipped.
        self.next = (self.next + 1).min(self.tokens.len() - 1);
    }

    fn fail<T>(&self, what: impl Into<String>) -> Read<T> {
        Err(Flaw::new(self.at(), what))
    }

    fn takes(&mut self, token: Token) -> bool {
        let takes = self.token() == token;
        if takes {
            self.skip();
        }
        takes
    }

    fn expect(&mut self, sign: &'static str) -> Read<()> {
        if self.takes(Token::Sign(sign)) {
            return Ok(());
        }
        self.fail(t!("“{sign}” is missing here.", sign))
    }

    fn shown(&self, symbol: Symbol) -> &str {
        &self.symbols[symbol.0 as usize]
    }

    fn name(&mut self) -> Read<Symbol> {
        match self.token() {
            Token::Name(name) => {
                self.skip();
                Ok(name)
            }
            Token::Word(word) => {
                self.fail(t!("“{word}” is a word of the language. Choose another name.", word))
            }
            _ => self.fail(t!("A name is missing here.")),
        }
    }

    fn function(&mut self) -> Read<Function> {
        if self.token() == Token::Sign("}") {
            return self.fail(t!("This bracket closes nothing. Delete it."));
        }
        let is_arrow = declares_arrow(&self.tokens[self.next..]);
        if !is_arrow && self.token() != Token::Word("function") {
            return self.fail(t!("Only functions are allowed here. Begin with “function”."));
        }
        let first = self.at();
        self.skip();
        let name = self.name()?;
        let at = self.last_at();
        if is_arrow {
            self.skip();
        } else if self.token() != Token::Sign("(") {
            self.expect("(")?;
        }
        self.scopes = Scopes::default();
        self.helpers = Vec::new();
        self.scopes.open();
        let from = self.next;
        let (parameters, mut body) = self.parameters()?;
        let names = self.tokens[from..self.next].iter().filter_map(|lexed| match lexed.token {
            Token::Name(name) => Some(name),
            _ => None,
        });
        let names = names.collect();
        if is_arrow {
            body.push(self.after_parameters()?);
            self.end()?;
        } else {
            self.expect("{")?;
            body.extend(self.statements()?);
        }
        self.scopes.close();
        let slots = self.scopes.slots;
        let whole = first.until(self.last_at());
        Ok(Function { name, at, whole, names, parameters: parameters.len(), slots, body, is_called: false })
    }

    /// Statements up to the closing bracket, in the scope that is open.
    fn statements(&mut self) -> Read<Vec<Statement>> {
        let mut all = Vec::new();
        while !self.takes(Token::Sign("}")) {
            if self.token() == Token::End {
                return self.fail(t!("“{sign}” is missing here.", sign = "}"));
            }
            if let Token::Word(word @ ("let" | "const")) = self.token() {
                self.declaration(word == "const", &mut all)?;
                self.end()?;
            } else {
                all.push(self.statement()?);
            }
        }
        Ok(all)
    }

    fn block(&mut self) -> Read<Statement> {
        self.scopes.open();
        let statements = self.statements()?;
        self.scopes.close();
        Ok(Statement::Block(statements))
    }

    /// Reads something that can contain itself.
    fn deeper<T>(&mut self, read: impl FnOnce(&mut Self) -> Read<T>) -> Read<T> {
        self.grow()?;
        let result = read(self);
        self.depth -= 1;
        result
    }

    /// Adds a level. `1 + 2 + 3` has one for each operator, because the result of one is part of the next.
    fn grow(&mut self) -> Read<()> {
        if self.depth >= MAX_DEPTH {
            return self.fail(t!("This is nested too deeply. Use more lines or functions."));
        }
        self.depth += 1;
        Ok(())
    }

    /// The end of a statement: a semicolon, or a new line.
    fn end(&mut self) -> Read<()> {
        let is_free = self.tokens[self.next].starts_line || self.token() == Token::Sign("}");
        if self.takes(Token::Sign(";")) || is_free {
            return Ok(());
        }
        self.fail(t!("This does not fit here. Is an operator or a semicolon missing before it?"))
    }

    fn declaration(&mut self, is_constant: bool, all: &mut Vec<Statement>) -> Read<()> {
        self.skip();
        loop {
            let pattern = self.pattern()?;
            let declared = self.declare(&pattern, is_constant)?;
            let has_value = self.takes(Token::Sign("="));
            let is_name = matches!(pattern, Pattern::Name(..));
            if has_value && is_name && self.is_function() {
                let (parameters, body) = self.arrow()?;
                self.helpers
                    .push((declared.slot, Arc::new(Helper { parameters, body, first: declared.slot })));
            } else if has_value {
                all.push(Statement::Set(declared.slot, self.expression()?));
            } else if is_constant || !is_name {
                return self.fail(t!("A “const” needs a value: const name = value."));
            } else {
                all.push(Statement::Set(
                    declared.slot,
                    Expression { at: self.last_at(), kind: Kind::Undefined },
                ));
            }
            self.give_values(&declared);
            all.extend(declared.unpacks);
            if !self.takes(Token::Sign(",")) {
                return Ok(());
            }
        }
    }

    fn statement(&mut self) -> Read<Statement> {
        self.deeper(|parser| match parser.token() {
            Token::Sign("{") => {
                parser.skip();
                parser.block()
            }
            Token::Sign(";") => {
                parser.skip();
                Ok(Statement::Block(Vec::new()))
            }
            Token::Word(word) => parser.statement_with(word),
            _ => {
                let action = parser.action()?;
                parser.end()?;
                Ok(action)
            }
        })
    }

    /// A statement that begins with a word of the language.
    fn statement_with(&mut self, word: &'static str) -> Read<Statement> {
        match word {
            "if" => {
                self.skip();
                let condition = self.in_brackets()?;
                let then = Box::new(self.statement()?);
                let otherwise =
                    if self.takes(Token::Word("else")) { Some(Box::new(self.statement()?)) } else { None };
                Ok(Statement::If(condition, then, otherwise))
            }
            "while" => {
                self.skip();
                let condition = Some(self.in_brackets()?);
                let body = self.body_of_loop()?;
                Ok(Statement::Loop(Box::new(Loop { first: None, condition, step: None, body })))
            }
            "for" => {
                self.skip();
                self.expect("(")?;
                self.scopes.open();
                let read = self.for_loop();
                self.scopes.close();
                read
            }
            "return" => {
                self.skip();
                let has_none =
                    self.tokens[self.next].starts_line || matches!(self.token(), Token::Sign(";" | "}"));
                let value = if has_none { None } else { Some(self.expression()?) };
                self.end()?;
                Ok(Statement::Return(value))
            }
            "break" | "continue" => {
                if self.loops == 0 {
                    return self.fail(t!("“{word}” can only be used in a loop.", word));
                }
                self.skip();
                self.end()?;
                Ok(if word == "break" { Statement::Break } else { Statement::Continue })
            }
            "let" | "const" => self.fail(t!("Put {{ }} around this declaration.")),
            "function" => {
                self.fail(t!("Put this function below the other one, or write it as const name = (a) => a."))
            }
            "true" | "false" | "null" | "undefined" => {
                self.fail(t!("This line has no effect. Is “return” missing?"))
            }
            _ => self.fail(t!("“{word}” is not possible in a rule.", word)),
        }
    }

    fn in_brackets(&mut self) -> Read<Expression> {
        self.expect("(")?;
        let value = self.expression()?;
        if self.token() == Token::Sign("=") {
            return self.fail(t!("This would change a variable. Compare with ===."));
        }
        self.expect(")")?;
        Ok(value)
    }

    fn body_of_loop(&mut self) -> Read<Statement> {
        self.loops += 1;
        let body = self.statement();
        self.loops -= 1;
        body
    }

    /// A loop with `for`, after the opening bracket.
    fn for_loop(&mut self) -> Read<Statement> {
        let first = match self.token() {
            Token::Word(word @ ("let" | "const")) => {
                if self.is_for_of() {
                    return self.for_of();
                }
                if let Some(Lexed { token: Token::Word("in"), at, .. }) = self.tokens.get(self.next + 2) {
                    let what = t!("Write “of” instead of “in”. In JavaScript, “in” does not give the items.");
                    return Err(Flaw::new(*at, what));
                }
                let mut declared = Vec::new();
                self.declaration(word == "const", &mut declared)?;
                Some(Statement::Block(declared))
            }
            Token::Sign(";") => None,
            _ => Some(self.action()?),
        };
        self.expect(";")?;
        let condition = if self.token() == Token::Sign(";") { None } else { Some(self.expression()?) };
        self.expect(";")?;
        let step = if self.token() == Token::Sign(")") { None } else { Some(self.action()?) };
        self.expect(")")?;
        let body = self.body_of_loop()?;
        Ok(Statement::Loop(Box::new(Loop { first, condition, step, body })))
    }

    /// Whether the word `of` follows the declared name.
    fn is_for_of(&self) -> bool {
        let rest = &self.tokens[self.next + 1..];
        let after = rest.get(length_of_first(rest)).map(|lexed| lexed.token);
        matches!(after, Some(Token::Name(name)) if self.shown(name) == "of")
    }

    fn for_of(&mut self) -> Read<Statement> {
        let is_constant = self.token() == Token::Word("const");
        self.skip();
        let pattern = self.pattern()?;
        let declared = self.declare(&pattern, is_constant)?;
        self.skip();
        let list = self.expression()?;
        self.give_values(&declared);
        self.expect(")")?;
        let body = preceded(declared.unpacks, self.body_of_loop()?);
        Ok(Statement::ForOf(declared.slot, list, Box::new(body)))
    }

    /// A call, or a change of a variable or an item.
    fn action(&mut self) -> Read<Statement> {
        let sign_before = self.token();
        let begin = self.at();
        if let Token::Sign("++" | "--") = sign_before {
            self.skip();
            let target = self.expression()?;
            return self.counted(target, sign_before, begin);
        }
        let target = self.expression()?;
        let Token::Sign(sign) = self.token() else { return self.effect(target) };
        let operator = match sign {
            "++" | "--" if !self.tokens[self.next].starts_line => {
                self.skip();
                return self.counted(target, Token::Sign(sign), begin);
            }
            "=" => None,
            "+=" => Some(Operator::Add),
            "-=" => Some(Operator::Subtract),
            "*=" => Some(Operator::Multiply),
            "/=" => Some(Operator::Divide),
            "%=" => Some(Operator::Remainder),
            "&&=" | "||=" | "??=" | "**=" | "<<=" | ">>=" | ">>>=" => {
                return self.fail(t!("“{word}” is not possible in a rule.", word = sign));
            }
            _ => return self.effect(target),
        };
        self.skip();
        let value = self.expression()?;
        self.change(target, operator, value)
    }

    fn effect(&self, value: Expression) -> Read<Statement> {
        let has_effect = match &value.kind {
            Kind::Chain(chain) => matches!(chain.kind, Kind::Method(..)),
            kind => matches!(kind, Kind::Method(..) | Kind::Call(..) | Kind::Helper(..)),
        };
        if has_effect {
            return Ok(Statement::Do(value));
        }
        Err(Flaw::new(value.at, t!("This line has no effect. Is “return” missing?")))
    }

    /// `count++` or `--count`
    fn counted(&mut self, target: Expression, sign: Token, begin: Span) -> Read<Statement> {
        let operator = if sign == Token::Sign("++") { Operator::Add } else { Operator::Subtract };
        let one = Expression { at: begin.until(self.last_at()), kind: Kind::Number(1.0) };
        self.change(target, Some(operator), one)
    }

    fn change(
        &mut self,
        target: Expression,
        operator: Option<Operator>,
        value: Expression,
    ) -> Read<Statement> {
        let at = target.at;
        match (target.kind, operator) {
            (Kind::Variable(slot), _) if self.scopes.is_constant(slot) => {
                Err(Flaw::new(at, t!("A “const” cannot change. Declare it with “let”.")))
            }
            (Kind::Variable(slot), None) => Ok(Statement::Set(slot, value)),
            (Kind::Variable(slot), Some(operator)) => {
                let before = Expression { at, kind: Kind::Variable(slot) };
                let at = at.until(value.at);
                Ok(Statement::Set(
                    slot,
                    Expression { at, kind: Kind::Two(operator, Box::new([before, value])) },
                ))
            }
            (Kind::Item(item, _), None) => {
                let [list, place] = *item;
                Ok(Statement::SetItem(list, place, value))
            }
            (Kind::Item(..), Some(_)) => Err(Flaw::new(at, t!("Write this in full: list[i] = list[i] + 1."))),
            (Kind::Field(..), _) => {
                Err(Flaw::new(at, t!("A rule cannot change fields. It only returns its answer.")))
            }
            _ => Err(Flaw::new(at, t!("Only variables and items of lists can change."))),
        }
    }
}
