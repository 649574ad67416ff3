//! A program after reading. Names of variables are already places in the frame of their function.

use std::sync::Arc;

use crate::Symbol;
use crate::flaw::Span;

/// Fields that every object has in JavaScript, but that are no data.
pub(crate) const INHERITED: [&str; 12] = [
    "constructor",
    "hasOwnProperty",
    "isPrototypeOf",
    "propertyIsEnumerable",
    "toLocaleString",
    "toString",
    "valueOf",
    "__proto__",
    "__defineGetter__",
    "__defineSetter__",
    "__lookupGetter__",
    "__lookupSetter__",
];

/// The place of a variable in the frame of its function.
pub(crate) type Slot = u16;

#[derive(Debug)]
pub(crate) struct Function {
    pub(crate) name: Symbol,
    /// Where its name stands.
    pub(crate) at: Span,
    /// Its whole text, from the first word to the last sign.
    pub(crate) whole: Span,
    /// The names of its parameters.
    pub(crate) names: Vec<Symbol>,
    /// The parameters have the first places in the frame.
    pub(crate) parameters: usize,
    /// How many places the frame has.
    pub(crate) slots: usize,
    pub(crate) body: Vec<Statement>,
    /// Whether the text calls it.
    pub(crate) is_called: bool,
}

/// A function in another one: `const rank = (entry) => …`. It cannot call itself, so its variables can be in the frame around it.
#[derive(Debug)]
pub(crate) struct Helper {
    pub(crate) parameters: Vec<Slot>,
    pub(crate) body: Statement,
    /// The first place that belongs to it.
    pub(crate) first: Slot,
}

#[derive(Debug)]
pub(crate) enum Statement {
    /// Declares or changes a variable.
    Set(Slot, Expression),
    /// Changes an item of a list: the list, the place, and the new value.
    SetItem(Expression, Expression, Expression),
    If(Expression, Box<Statement>, Option<Box<Statement>>),
    Loop(Box<Loop>),
    /// For each item of a list.
    ForOf(Slot, Expression, Box<Statement>),
    Return(Option<Expression>),
    Break,
    Continue,
    Block(Vec<Statement>),
    Do(Expression),
}

/// A loop with `for` or `while`.
#[derive(Debug)]
pub(crate) struct Loop {
    pub(crate) first: Option<Statement>,
    pub(crate) condition: Option<Expression>,
    pub(crate) step: Option<Statement>,
    pub(crate) body: Statement,
}

#[derive(Debug)]
pub(crate) struct Expression {
    pub(crate) at: Span,
    pub(crate) kind: Kind,
}

#[derive(Debug)]
pub(crate) enum Kind {
    Undefined,
    Null,
    Bool(bool),
    Number(f64),
    Text(Symbol),
    Variable(Slot),
    List(Vec<Item>),
    Object(Vec<(Symbol, Expression)>),
    Not(Box<Expression>),
    Minus(Box<Expression>),
    Two(Operator, Box<[Expression; 2]>),
    /// Takes the second value if the first one decides so.
    Either(Choice, Box<[Expression; 2]>),
    /// `condition ? yes : no`
    Conditional(Box<[Expression; 3]>),
    Field(Box<Expression>, Symbol, Missing),
    /// `list[place]` or `object[key]`
    Item(Box<[Expression; 2]>, Missing),
    /// An item for `const [a, b] = list`. Unlike [`Self::Item`], it is an error for an object.
    Unpacked(Box<[Expression; 2]>),
    /// The whole chain after a `?.`, which ends early if the value before it is missing.
    Chain(Box<Expression>),
    Call(usize, Vec<Expression>),
    Helper(Arc<Helper>, Vec<Expression>),
    /// A method of a list.
    Method(Box<Expression>, Symbol, Vec<Argument>, Missing),
    /// A function of `Math`.
    Math(Math, Vec<Item>),
}

#[derive(Debug)]
pub(crate) enum Item {
    One(Expression),
    /// `...list`
    All(Expression),
}

#[derive(Debug)]
pub(crate) enum Argument {
    Value(Expression),
    /// A function such as `n => n > 2`. Its parameters are places in the frame around it.
    Function(Vec<Slot>, Statement),
}

/// What happens if the value before a dot is `null` or `undefined`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Missing {
    Fails,
    /// After `?.`: the chain is `undefined`.
    EndsChain,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Equal,
    Unequal,
    Less,
    AtMost,
    More,
    AtLeast,
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    And,
    Or,
    /// `??`
    Otherwise,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Math {
    Min,
    Max,
    Floor,
    Ceil,
    Round,
    Abs,
}
