//! Runs a function.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;

use crate::flaw::{Flaw, Span};
use crate::heap::{Entries, Heap, List, ListId, ObjectId, Value};
use crate::methods::{as_number, as_place, flaw};
use crate::syntax::{
    Choice, Expression, INHERITED, Item, Kind, Loop, Math, Missing, Operator, Slot, Statement,
};
use crate::{Program, Symbol};

/// How deeply values, statements and calls can be nested while a function runs.
const MAX_DEPTH: usize = 200;

/// Why a value cannot be computed.
#[derive(Debug)]
pub(crate) enum Stop {
    Flaw(Box<Flaw>),
    /// A value before `?.` is missing, so the rest of its chain is left out.
    EndOfChain,
}

pub(crate) type Ran<T> = Result<T, Stop>;

/// What follows a statement.
pub(crate) enum Next {
    Statement,
    Break,
    Continue,
    Return(Value),
}

/// A value that a call has looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    /// Where it stands in the text, such as `me.term`.
    pub at: Span,
    pub value: String,
}

/// What a call has looked at, and what it returned.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trace {
    /// Numbers, texts and so on, but no lists and objects.
    pub seen: Vec<Seen>,
    /// Where the text returned its answer.
    pub returned: Option<Span>,
}

/// The most values that a trace has.
const MOST_SEEN: usize = 100;

/// One call of a function from outside, with its arguments and its steps.
#[derive(Debug)]
pub struct Call<'p> {
    program: &'p Program,
    pub(crate) heap: Heap<'p>,
    trace: Option<Trace>,
    /// The variables of all functions that run now.
    variables: Vec<Value>,
    /// Where the variables of the innermost function begin.
    frame: usize,
    /// While a function compares two items to sort them: its frame, and its first variable. It cannot change anything
    /// outside, because each browser calls it in another order.
    compares: Option<(usize, Slot)>,
    steps_left: usize,
    depth: usize,
}

impl<'p> Call<'p> {
    /// A call that can take so many steps.
    #[must_use]
    pub fn new(program: &'p Program, steps: usize) -> Self {
        Self {
            program,
            heap: Heap::default(),
            trace: None,
            variables: Vec::new(),
            frame: 0,
            compares: None,
            steps_left: steps,
            depth: 0,
        }
    }

    /// Notes what the call looks at.
    #[must_use]
    pub fn traced(self) -> Self {
        Self { trace: Some(Trace::default()), ..self }
    }

    /// What the call has looked at, if it is [traced](Self::traced).
    pub fn trace(self) -> Option<Trace> {
        self.trace
    }

    /// A list as an argument.
    pub fn list(&mut self, items: impl IntoIterator<Item = Value>) -> Value {
        self.heap.add_list(List::of(items.into_iter().collect()))
    }

    /// A log as an argument. It can be long, so the call looks only at the entries that it needs. The first items
    /// are missing: these are `undefined`. `field` finds a field of an entry by its place, from 0, if it exists.
    pub fn log(
        &mut self,
        missing: usize,
        entries: usize,
        field: impl Fn(usize, Symbol) -> Option<Value> + 'p,
    ) -> Value {
        self.heap.add_log(missing, entries, Entries(Box::new(field)))
    }

    /// An object as an argument. Fields that the program never mentions can be left out.
    pub fn object(&mut self, fields: impl IntoIterator<Item = (Option<Symbol>, Value)>) -> Value {
        self.heap.add_object(fields.into_iter().filter_map(|(name, value)| Some((name?, value))))
    }

    /// The items of a list that the function has returned.
    #[must_use]
    pub fn items(&self, list: Value) -> Option<Vec<Value>> {
        if let Value::List(list) = list { Some(self.heap.list(list).all()) } else { None }
    }

    /// Calls a function of the program.
    ///
    /// # Errors
    /// If the function does something that is not possible, or takes too many steps.
    pub fn run(&mut self, function: usize, arguments: &[Value]) -> Result<Value, Flaw> {
        if let Some(refusal) = self.program.refusal() {
            return Err(refusal.clone());
        }
        self.call(function, arguments, Span::default()).map_err(|stop| match stop {
            Stop::Flaw(flaw) => *flaw,
            Stop::EndOfChain => Flaw::new(Span::default(), ""),
        })
    }

    /// Takes some of the steps that are left.
    pub(crate) fn pay(&mut self, steps: usize, at: Span) -> Ran<()> {
        let left = self.steps_left.checked_sub(steps);
        self.steps_left = left.ok_or_else(|| flaw(at, too_long()))?;
        Ok(())
    }

    fn deeper<T>(&mut self, at: Span, run: impl FnOnce(&mut Self) -> Ran<T>) -> Ran<T> {
        if self.depth >= MAX_DEPTH {
            return Err(flaw(at, too_deep()));
        }
        self.depth += 1;
        let result = run(self);
        self.depth -= 1;
        result
    }

    fn call(&mut self, function: usize, arguments: &[Value], at: Span) -> Ran<Value> {
        let Some(called) = self.program.functions.get(function) else {
            return Err(flaw(at, t!("This function does not exist.")));
        };
        // Otherwise, functions with many variables could take seconds.
        self.pay(called.slots, at)?;
        let around = self.frame;
        self.frame = self.variables.len();
        self.variables.reserve(called.slots);
        self.variables.extend(arguments.iter().copied().take(called.parameters));
        self.variables.resize(self.frame + called.slots, Value::Undefined);
        let next = self.deeper(at, |call| call.block(&called.body));
        self.variables.truncate(self.frame);
        self.frame = around;
        Ok(if let Next::Return(value) = next? { value } else { Value::Undefined })
    }

    /// Runs a function that is an argument. Its variables are in the frame of the function around it.
    pub(crate) fn arrow(
        &mut self,
        parameters: &[Slot],
        body: &'p Statement,
        arguments: &[Value],
    ) -> Ran<Value> {
        for (place, slot) in parameters.iter().enumerate() {
            self.set(*slot, arguments.get(place).copied().unwrap_or(Value::Undefined));
        }
        Ok(if let Next::Return(value) = self.statement(body)? { value } else { Value::Undefined })
    }

    fn set(&mut self, slot: Slot, value: Value) {
        self.variables[self.frame + usize::from(slot)] = value;
    }

    fn block(&mut self, statements: &'p [Statement]) -> Ran<Next> {
        for statement in statements {
            match self.statement(statement)? {
                Next::Statement => {}
                next => return Ok(next),
            }
        }
        Ok(Next::Statement)
    }

    fn statement(&mut self, statement: &'p Statement) -> Ran<Next> {
        match statement {
            Statement::Set(slot, written) => {
                let value = self.value(written)?;
                if self.compares.is_some_and(|(frame, first)| frame == self.frame && *slot < first) {
                    return Err(only_compares(written.at));
                }
                self.set(*slot, value);
            }
            Statement::SetItem(list, place, value) => self.set_item(list, place, value)?,
            Statement::If(condition, then, otherwise) => {
                let condition_value = self.value(condition)?;
                if self.is_true(condition_value) {
                    return self.deeper(condition.at, |call| call.statement(then));
                }
                if let Some(otherwise) = otherwise {
                    return self.deeper(condition.at, |call| call.statement(otherwise));
                }
            }
            Statement::Loop(given) => return self.repeat(given),
            Statement::ForOf(slot, list, body) => return self.for_of(*slot, list, body),
            Statement::Return(None) => return Ok(Next::Return(Value::Undefined)),
            Statement::Return(Some(given)) => {
                let value = self.value(given)?;
                if let Some(trace) = &mut self.trace {
                    // The function that was called from outside returns last.
                    trace.returned = Some(given.at);
                }
                return Ok(Next::Return(value));
            }
            Statement::Break => return Ok(Next::Break),
            Statement::Continue => return Ok(Next::Continue),
            Statement::Block(statements) => {
                return self.deeper(Span::default(), |call| call.block(statements));
            }
            Statement::Do(action) => {
                self.value(action)?;
            }
        }
        Ok(Next::Statement)
    }

    fn set_item(&mut self, list: &'p Expression, place: &'p Expression, value: &'p Expression) -> Ran<()> {
        let Value::List(target) = self.value(list)? else {
            return Err(flaw(list.at, t!("Only items of lists can change.")));
        };
        let given = self.value(place)?;
        let value = self.value(value)?;
        let list = self.changing(target, list.at)?;
        let end = as_number(list.len());
        let is_set = match given {
            Value::Number(number) if number == end => {
                list.push(value);
                true
            }
            Value::Number(number) if number.fract() == 0.0 && (0.0..end).contains(&number) => {
                list.set(as_place(number), value)
            }
            _ => false,
        };
        let what = || t!("The list has no such item. Add new items at its end.");
        if is_set { Ok(()) } else { Err(flaw(place.at, what())) }
    }

    /// A list that the program changes.
    pub(crate) fn changing(&mut self, list: ListId, at: Span) -> Ran<&mut List> {
        self.heap.list_mut(list).ok_or_else(|| only_compares(at))
    }

    /// Lets a function compare two items.
    pub(crate) fn comparing<T>(&mut self, first: Slot, compare: impl FnOnce(&mut Self) -> T) -> T {
        let around = (self.compares, self.heap.fixed);
        self.compares = Some((self.frame, first));
        self.heap.fixed = self.heap.count();
        let result = compare(self);
        (self.compares, self.heap.fixed) = around;
        result
    }

    /// What `===` says. Values that are never equal are a mistake.
    pub(crate) fn is_same(&self, left: Value, right: Value, at: Span) -> Ran<bool> {
        let is_right = match (left, right) {
            (Value::Undefined | Value::Null, _)
            | (_, Value::Undefined | Value::Null)
            | (Value::Number(_), Value::Number(_))
            | (Value::Bool(_), Value::Bool(_)) => true,
            (Value::Text(left), Value::Text(right)) => {
                self.is_possible(left, right, at)?;
                self.is_possible(right, left, at)?;
                true
            }
            (Value::List(_) | Value::Object(_), Value::List(_) | Value::Object(_)) => {
                let what =
                    t!("Two objects or lists are only equal if they are the same one. Compare their fields.");
                return Err(flaw(at, what));
            }
            _ => false,
        };
        if is_right {
            return Ok(left == right);
        }
        let (left, right) = (self.shown(left), self.shown(right));
        Err(flaw(
            at,
            t!("{left} and {right} are never equal, because they have different types.", left, right),
        ))
    }

    /// Whether an argument can be this text. If not, it is probably a typing error.
    fn is_possible(&self, argument: Symbol, text: Symbol, at: Span) -> Ran<()> {
        let words = self.program.words.texts.iter();
        let own = self.program.text(argument);
        match words.copied().find(|group| group.contains(&own)) {
            Some(group) if !group.contains(&self.program.text(text)) => {
                let known: Vec<String> = group.iter().map(|word| format!("\"{word}\"")).collect();
                let text = self.program.text(text);
                let known = known.join(signs().list);
                Err(flaw(at, t!("This is never \"{text}\". It can be {known}.", text, known)))
            }
            _ => Ok(()),
        }
    }

    fn repeat(&mut self, given: &'p Loop) -> Ran<Next> {
        if let Some(first) = &given.first {
            self.statement(first)?;
        }
        loop {
            let mut at = Span::default();
            if let Some(condition) = &given.condition {
                let goes_on = self.value(condition)?;
                if !self.is_true(goes_on) {
                    return Ok(Next::Statement);
                }
                at = condition.at;
            }
            self.pay(1, at)?;
            match self.deeper(at, |call| call.statement(&given.body))? {
                Next::Break => return Ok(Next::Statement),
                next @ Next::Return(_) => return Ok(next),
                Next::Statement | Next::Continue => {}
            }
            if let Some(step) = &given.step {
                self.statement(step)?;
            }
        }
    }

    fn for_of(&mut self, slot: Slot, list: &'p Expression, body: &'p Statement) -> Ran<Next> {
        let Value::List(items) = self.value(list)? else {
            return Err(flaw(list.at, t!("“for … of” needs a list.")));
        };
        let mut place = 0;
        // The body can add items, and these are visited, too.
        while place < self.heap.list(items).len() {
            self.pay(1, list.at)?;
            self.set(slot, self.heap.list(items).get(place));
            place += 1;
            match self.deeper(list.at, |call| call.statement(body))? {
                Next::Break => break,
                next @ Next::Return(_) => return Ok(next),
                Next::Statement | Next::Continue => {}
            }
        }
        Ok(Next::Statement)
    }

    /// What `if` makes of a value.
    pub(crate) fn is_true(&self, value: Value) -> bool {
        match value {
            Value::Undefined | Value::Null => false,
            Value::Bool(yes) => yes,
            Value::Number(number) => number != 0.0 && !number.is_nan(),
            Value::Text(text) => !self.program.text(text).is_empty(),
            Value::List(_) | Value::Object(_) => true,
        }
    }

    pub(crate) fn value(&mut self, expression: &'p Expression) -> Ran<Value> {
        let at = expression.at;
        self.pay(1, at)?;
        Ok(match &expression.kind {
            Kind::Undefined => Value::Undefined,
            Kind::Null => Value::Null,
            Kind::Bool(yes) => Value::Bool(*yes),
            Kind::Number(number) => Value::Number(*number),
            Kind::Text(text) => Value::Text(*text),
            Kind::Variable(slot) => {
                let value = self.variables[self.frame + usize::from(*slot)];
                self.note(value, at);
                value
            }
            kind => {
                let value = self.deeper(at, |call| call.computed(kind, at))?;
                if let Kind::Field(..)
                | Kind::Item(..)
                | Kind::Unpacked(_)
                | Kind::Chain(_)
                | Kind::Call(..)
                | Kind::Helper(..)
                | Kind::Method(..) = kind
                {
                    self.note(value, at);
                }
                value
            }
        })
    }

    /// Notes a value for the trace.
    fn note(&mut self, value: Value, at: Span) {
        let is_plain = !matches!(value, Value::List(_) | Value::Object(_));
        if is_plain && self.trace.as_ref().is_some_and(|trace| trace.seen.len() < MOST_SEEN) {
            let seen = Seen { at, value: self.shown(value) };
            self.trace.iter_mut().for_each(|trace| trace.seen.push(seen.clone()));
        }
    }

    /// A value that consists of others.
    fn computed(&mut self, kind: &'p Kind, at: Span) -> Ran<Value> {
        match kind {
            Kind::List(items) => {
                let items = self.all_of(items)?.into_iter().map(|(item, _)| item).collect();
                Ok(self.heap.add_list(List::of(items)))
            }
            Kind::Object(fields) => {
                let mut all = Vec::with_capacity(fields.len());
                for (name, value) in fields {
                    all.push((*name, self.value(value)?));
                }
                Ok(self.heap.add_object(all))
            }
            Kind::Not(value) => {
                let value = self.value(value)?;
                Ok(Value::Bool(!self.is_true(value)))
            }
            Kind::Minus(value) => Ok(Value::Number(-self.number(value)?)),
            Kind::Two(operator, values) => self.two(*operator, &values[0], &values[1]),
            Kind::Either(choice, values) => {
                let first = self.value(&values[0])?;
                let takes_second = match choice {
                    Choice::And => self.is_true(first),
                    Choice::Or => !self.is_true(first),
                    Choice::Otherwise => first.is_missing(),
                };
                if takes_second { self.value(&values[1]) } else { Ok(first) }
            }
            Kind::Conditional(parts) => {
                let condition = self.value(&parts[0])?;
                self.value(if self.is_true(condition) { &parts[1] } else { &parts[2] })
            }
            Kind::Chain(chain) => match self.value(chain) {
                Err(Stop::EndOfChain) => Ok(Value::Undefined),
                value => value,
            },
            Kind::Field(of, name, missing) => self.field(of, *name, *missing, at),
            Kind::Item(item, missing) => self.item(&item[0], &item[1], *missing),
            Kind::Unpacked(item) => {
                let list = self.value(&item[0])?;
                self.item_of_list(list, item[0].at, &item[1])
            }
            Kind::Call(function, arguments) => {
                let values = self.values(arguments)?;
                self.call(*function, &values, at)
            }
            Kind::Helper(helper, arguments) => {
                let values = self.values(arguments)?;
                // Also while it helps to sort, it can set its own variables.
                let around = self.compares;
                let is_here = |frame| frame == self.frame;
                self.compares = around.map(|(frame, first)| {
                    (frame, if is_here(frame) { first.min(helper.first) } else { first })
                });
                let value = self.arrow(&helper.parameters, &helper.body, &values);
                self.compares = around;
                value
            }
            Kind::Method(of, name, arguments, missing) => {
                let list = self.value(of)?;
                let Value::List(list) = list else {
                    let name = self.program.text(*name).to_owned();
                    return self.without(list, &name, *missing, at);
                };
                self.method(list, self.program.text(*name), arguments, at)
            }
            Kind::Math(function, arguments) => self.math(*function, arguments),
            // `value` has computed the others.
            _ => Ok(Value::Undefined),
        }
    }

    fn values(&mut self, arguments: &'p [Expression]) -> Ran<Vec<Value>> {
        let mut values = Vec::with_capacity(arguments.len());
        for argument in arguments {
            values.push(self.value(argument)?);
        }
        Ok(values)
    }

    /// The values of these items, and where they stand.
    fn all_of(&mut self, items: &'p [Item]) -> Ran<Vec<(Value, Span)>> {
        let mut all = Vec::with_capacity(items.len());
        for item in items {
            match item {
                Item::One(value) => all.push((self.value(value)?, value.at)),
                Item::All(written) => match self.value(written)? {
                    Value::List(list) => {
                        all.extend(self.copied(list, written.at)?.into_iter().map(|item| (item, written.at)));
                    }
                    _ => return Err(flaw(written.at, t!("A list must follow “...”."))),
                },
            }
        }
        Ok(all)
    }

    /// The end of an access to a value that has no such field or method.
    fn without(&self, value: Value, name: &str, missing: Missing, at: Span) -> Ran<Value> {
        if value.is_missing() && missing == Missing::EndsChain {
            return Err(Stop::EndOfChain);
        }
        let is_missing = value.is_missing();
        let value = self.shown(value);
        Err(flaw(
            at,
            if is_missing {
                t!("{value} has no “{name}”. Write ?. if the value can be missing.", value, name)
            } else {
                t!("{value} has no “{name}”.", value, name)
            },
        ))
    }

    fn field(&mut self, of: &'p Expression, name: Symbol, missing: Missing, at: Span) -> Ran<Value> {
        match self.value(of)? {
            Value::Object(object) => self.heap.field(object, name).ok_or_else(|| self.no_field(name, at)),
            Value::List(list) if self.program.text(name) == "length" => {
                Ok(Value::Number(as_number(self.heap.list(list).len())))
            }
            other => self.without(other, self.program.text(name), missing, at),
        }
    }

    fn no_field(&self, name: Symbol, at: Span) -> Stop {
        let name = self.program.text(name);
        let known = self.program.words.fields;
        let meant = known.iter().find(|field| field.eq_ignore_ascii_case(name));
        let Some(meant) = meant else { return flaw(at, t!("There is no field “{name}” here.", name)) };
        flaw(at, t!("There is no field “{name}” here. Do you mean “{meant}”?", name, meant))
    }

    fn item(&mut self, of: &'p Expression, place: &'p Expression, missing: Missing) -> Ran<Value> {
        match self.value(of)? {
            Value::Object(object) => self.field_by_key(object, place),
            other if other.is_missing() && missing == Missing::EndsChain => Err(Stop::EndOfChain),
            other => self.item_of_list(other, of.at, place),
        }
    }

    /// `object[key]`. An object is a table here, so a missing key is no mistake, unlike a missing field after a dot.
    fn field_by_key(&mut self, object: ObjectId, key: &'p Expression) -> Ran<Value> {
        let name = match self.value(key)? {
            Value::Text(text) => self.program.text(text).to_owned(),
            // This also covers -0.
            Value::Number(0.0) => "0".to_owned(),
            // JavaScript writes the numbers outside of this range in another way than Rust.
            Value::Number(number) if (1e-6..1e21).contains(&number.abs()) => number.to_string(),
            word @ (Value::Undefined | Value::Null | Value::Bool(_)) => self.shown(word),
            other => {
                let value = self.shown(other);
                return Err(flaw(key.at, t!("{value} cannot be the name of a field. Use a string.", value)));
            }
        };
        if INHERITED.contains(&&*name) {
            return Err(flaw(key.at, t!("“{word}” is not possible in a rule.", word = name)));
        }
        let field = self.program.symbol(&name).and_then(|name| self.heap.field(object, name));
        Ok(field.unwrap_or(Value::Undefined))
    }

    fn item_of_list(&mut self, list: Value, at: Span, place: &'p Expression) -> Ran<Value> {
        let Value::List(list) = list else {
            return Err(flaw(at, t!("{value} is not a list, so it has no items.", value = self.shown(list))));
        };
        let place = self.number(place)?;
        let is_place = place >= 0.0 && place.fract() == 0.0 && place.is_finite();
        Ok(if is_place { self.heap.list(list).get(as_place(place)) } else { Value::Undefined })
    }

    fn number(&mut self, written: &'p Expression) -> Ran<f64> {
        match self.value(written)? {
            Value::Number(number) => Ok(number),
            other => Err(self.no_number(other, written.at)),
        }
    }

    fn no_number(&self, value: Value, at: Span) -> Stop {
        flaw(at, t!("A number is needed here, but this is {value}.", value = self.shown(value)))
    }

    fn two(&mut self, operator: Operator, first: &'p Expression, second: &'p Expression) -> Ran<Value> {
        let (left, right) = (self.value(first)?, self.value(second)?);
        match operator {
            Operator::Equal => return self.is_same(left, right, first.at.until(second.at)).map(Value::Bool),
            Operator::Unequal => {
                return self.is_same(left, right, first.at.until(second.at)).map(|same| Value::Bool(!same));
            }
            _ => {}
        }
        let Value::Number(left) = left else { return Err(self.no_number(left, first.at)) };
        let Value::Number(right) = right else { return Err(self.no_number(right, second.at)) };
        Ok(match operator {
            Operator::Less => Value::Bool(left < right),
            Operator::AtMost => Value::Bool(left <= right),
            Operator::More => Value::Bool(left > right),
            Operator::AtLeast => Value::Bool(left >= right),
            Operator::Add => Value::Number(left + right),
            Operator::Subtract => Value::Number(left - right),
            Operator::Multiply => Value::Number(left * right),
            Operator::Divide => Value::Number(left / right),
            Operator::Remainder => Value::Number(left % right),
            Operator::Equal | Operator::Unequal => Value::Undefined,
        })
    }

    fn math(&mut self, function: Math, arguments: &'p [Item]) -> Ran<Value> {
        let mut numbers = Vec::with_capacity(arguments.len());
        for (value, at) in self.all_of(arguments)? {
            let Value::Number(number) = value else { return Err(self.no_number(value, at)) };
            numbers.push(number);
        }
        let first = numbers.first().copied().unwrap_or(f64::NAN);
        Ok(Value::Number(match function {
            Math::Min => numbers.into_iter().fold(f64::INFINITY, |least, next| -larger(-least, -next)),
            Math::Max => numbers.into_iter().fold(f64::NEG_INFINITY, larger),
            Math::Ceil => first.ceil(),
            // Halves go up, and the sign of zero stays.
            Math::Round if first - first.floor() >= 0.5 => (first.floor() + 1.0).copysign(first),
            Math::Floor | Math::Round => first.floor(),
            Math::Abs => first.abs(),
        }))
    }

    /// A value in a message.
    fn shown(&self, value: Value) -> String {
        match value {
            Value::Undefined => "undefined".to_owned(),
            Value::Null => "null".to_owned(),
            Value::Bool(yes) => yes.to_string(),
            Value::Number(number) => number.to_string(),
            Value::Text(text) => format!("\"{}\"", self.program.text(text)),
            Value::List(_) => t!("a list").to_owned(),
            Value::Object(_) => t!("an object").to_owned(),
        }
    }
}

fn too_long() -> &'static str {
    t!("This takes too long. Does a loop never end?")
}

fn too_deep() -> &'static str {
    t!("This function calls itself too often.")
}

/// Whether a call has only run out of steps or depth.
pub(crate) fn is_exhausted(flaw: &Flaw) -> bool {
    flaw.what == too_long() || flaw.what == too_deep()
}

fn only_compares(at: Span) -> Stop {
    flaw(at, t!("A function that sorts cannot change anything. It only compares two items."))
}

/// The larger number, as in JavaScript: not a number if one of them is none, and 0 is larger than -0.
fn larger(left: f64, right: f64) -> f64 {
    if left.is_nan() || right.is_nan() {
        return f64::NAN;
    }
    let is_left = left > right || (left == right && left.is_sign_positive());
    if is_left { left } else { right }
}
