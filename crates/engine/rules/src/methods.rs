//! The methods of lists.

use recraft_i18n::t;

use crate::flaw::{Flaw, Span};
use crate::heap::{List, ListId, Value};
use crate::run::{Call, Ran, Stop};
use crate::syntax::{Argument, Expression, Kind, Operator, Slot, Statement};

pub(crate) const NAMES: [&str; 17] = [
    "at",
    "concat",
    "every",
    "filter",
    "find",
    "findIndex",
    "findLast",
    "includes",
    "indexOf",
    "map",
    "push",
    "reduce",
    "reverse",
    "slice",
    "some",
    "sort",
    "toSorted",
];

/// What a method takes: the number of values at least and at most, and the number of functions before them.
fn takes(name: &str) -> (usize, usize, usize) {
    match name {
        "every" | "filter" | "find" | "findIndex" | "findLast" | "map" | "some" | "sort" | "toSorted" => {
            (0, 0, 1)
        }
        "reduce" => (1, 1, 1),
        "slice" => (0, 2, 0),
        "reverse" => (0, 0, 0),
        _ => (1, 1, 0),
    }
}

/// Whether these arguments fit the method. Fails with the reason.
pub(crate) fn check(name: &str, arguments: &[Argument]) -> Result<(), String> {
    let (least, most, functions) = takes(name);
    let given = arguments.iter().take_while(|argument| matches!(argument, Argument::Function(..))).count();
    let values = arguments.len() - given;
    let has_late_function =
        arguments[given..].iter().any(|argument| matches!(argument, Argument::Function(..)));
    if given == functions && !has_late_function && (least..=most).contains(&values) {
        return Ok(());
    }
    Err(match name {
        "sort" | "toSorted" => t!("Say how to sort: {name}((a, b) => a - b).", name).to_string(),
        "reduce" => t!("Write it like this: reduce((sum, item) => sum + item, 0).").to_owned(),
        _ if functions == 1 => t!("Write it like this: {name}(item => item > 0).", name).to_string(),
        _ => t!("“{name}” takes other arguments.", name).to_string(),
    })
}

impl<'p> Call<'p> {
    pub(crate) fn method(&mut self, list: ListId, name: &str, given: &'p [Argument], at: Span) -> Ran<Value> {
        match given {
            [Argument::Function(parameters, body), rest @ ..] => {
                let start = match rest {
                    [Argument::Value(start)] => Some(self.value(start)?),
                    _ => None,
                };
                let mut ask = |call: &mut Self, items: &[Value]| {
                    call.pay(1, at)?;
                    call.arrow(parameters, body, items)
                };
                if let "sort" | "toSorted" = name {
                    let first = parameters.first().copied().unwrap_or(Slot::MAX);
                    let is_fair = is_difference(parameters, body);
                    let mut compare =
                        |call: &mut Self, items: [Value; 2]| call.comparing(first, |call| ask(call, &items));
                    let sorted = self.sorted(list, at, is_fair, &mut compare)?;
                    if name == "toSorted" {
                        return Ok(self.heap.add_list(sorted));
                    }
                    *self.changing(list, at)? = sorted;
                    return Ok(Value::List(list));
                }
                self.with_function(list, name, start, &mut ask)
            }
            _ => {
                let mut values = Vec::with_capacity(given.len());
                for argument in given {
                    if let Argument::Value(value) = argument {
                        values.push((self.value(value)?, value));
                    }
                }
                self.with_values(list, name, &values, at)
            }
        }
    }

    fn with_function(
        &mut self,
        list: ListId,
        name: &str,
        start: Option<Value>,
        ask: &mut impl FnMut(&mut Self, &[Value]) -> Ran<Value>,
    ) -> Ran<Value> {
        // As in JavaScript: items that the function adds are not visited, and changed ones are visited as they are.
        let length = self.heap.list(list).len();
        let missing = self.heap.list(list).missing();
        let first = if let "find" | "findIndex" | "findLast" = name { 0 } else { missing };
        let mut made = Vec::new();
        let mut last = start.unwrap_or(Value::Undefined);
        for step in first..length {
            let place = if name == "findLast" { length - 1 - step } else { step };
            let item = self.heap.list(list).get(place);
            if name == "reduce" {
                last = ask(self, &[last, item, number(place), Value::List(list)])?;
                continue;
            }
            let answer = ask(self, &[item, number(place), Value::List(list)])?;
            let is_true = self.is_true(answer);
            match name {
                "map" => made.push(answer),
                "filter" if is_true => made.push(item),
                "every" if !is_true => return Ok(Value::Bool(false)),
                "some" if is_true => return Ok(Value::Bool(true)),
                "find" | "findLast" if is_true => return Ok(item),
                "findIndex" if is_true => return Ok(number(place)),
                _ => {}
            }
        }
        Ok(match name {
            "map" => self.heap.add_list(List::after(missing, made)),
            "filter" => self.heap.add_list(List::of(made)),
            "every" => Value::Bool(true),
            "some" => Value::Bool(false),
            "findIndex" => Value::Number(-1.0),
            "reduce" => last,
            _ => Value::Undefined,
        })
    }

    /// Sorts by insertion, which is stable. Each browser has another method. So all have the same result only if the
    /// function does not contradict itself.
    fn sorted(
        &mut self,
        list: ListId,
        at: Span,
        is_fair: bool,
        ask: &mut impl FnMut(&mut Self, [Value; 2]) -> Ran<Value>,
    ) -> Ran<List> {
        let all = self.copied(list, at)?;
        let mut items: Vec<Value> = Vec::with_capacity(all.len());
        let mut compare = |call: &mut Self, pair| match ask(call, pair)? {
            Value::Number(order) if !order.is_nan() => Ok(order),
            _ => Err(flaw(at, t!("The function must return a number, such as a - b."))),
        };
        // JavaScript puts missing items at the end, without asking.
        let (missing, known): (Vec<_>, Vec<_>) = all.into_iter().partition(|item| *item == Value::Undefined);
        for item in known {
            let mut place = items.len();
            while place > 0 && compare(self, [items[place - 1], item])? > 0.0 {
                place -= 1;
            }
            items.insert(place, item);
        }
        if !is_fair && !self.is_order(&items, &mut compare)? {
            return Err(flaw(at, t!("The function contradicts itself. Let it return a - b, or b - a.")));
        }
        items.extend(missing);
        Ok(List::of(items))
    }

    /// Whether the function says the same about each two sorted items, in both directions.
    fn is_order(
        &mut self,
        items: &[Value],
        compare: &mut impl FnMut(&mut Self, [Value; 2]) -> Ran<f64>,
    ) -> Ran<bool> {
        // Items in the same group are equal for the function. What it says about an item and its copy does not matter,
        // unless other items are in their group.
        let mut groups = vec![0; items.len()];
        let mut has_ties = false;
        let mut has_odd_copies = false;
        for later in 1..items.len() {
            for earlier in (0..later).rev() {
                let (one, other) = (items[earlier], items[later]);
                let (there, back) = (compare(self, [one, other])?, compare(self, [other, one])?);
                let is_copy = one == other && !matches!(one, Value::List(_) | Value::Object(_));
                if earlier + 1 == later {
                    groups[later] = groups[earlier] + usize::from(there < 0.0 && !is_copy);
                }
                let is_tie = groups[earlier] == groups[later];
                let is_fair = if is_tie { there == 0.0 && back == 0.0 } else { there < 0.0 && back > 0.0 };
                if is_copy {
                    has_odd_copies |= !is_fair;
                } else if !is_fair {
                    return Ok(false);
                } else {
                    has_ties |= is_tie;
                }
            }
        }
        Ok(!(has_ties && has_odd_copies))
    }

    fn with_values(
        &mut self,
        list: ListId,
        name: &str,
        given: &[(Value, &Expression)],
        at: Span,
    ) -> Ran<Value> {
        let length = self.heap.list(list).len();
        match (name, given) {
            ("push", &[(item, _)]) => {
                self.changing(list, at)?.push(item);
                Ok(number(length + 1))
            }
            ("at", &[(place, written)]) => {
                let place = self.place_from(place, written.at, length)?;
                Ok(place.map_or(Value::Undefined, |place| self.heap.list(list).get(place)))
            }
            ("includes" | "indexOf", &[(wanted, _)]) => {
                let first = if name == "includes" { 0 } else { self.heap.list(list).missing() };
                self.pay(length - first, at)?;
                let is_nan = |value| matches!(value, Value::Number(number) if f64::is_nan(number));
                let finds_nan = name == "includes" && is_nan(wanted);
                let items = self.heap.list(list);
                let mut found = None;
                for place in first..length {
                    let item = items.get(place);
                    let is_object = matches!((item, wanted), (Value::List(_) | Value::Object(_), _));
                    let is_found = if is_object { item == wanted } else { self.is_same(item, wanted, at)? };
                    if is_found || (finds_nan && is_nan(item)) {
                        found = Some(place);
                        break;
                    }
                }
                Ok(if name == "includes" {
                    Value::Bool(found.is_some())
                } else {
                    found.map_or(Value::Number(-1.0), number)
                })
            }
            ("concat", &[(Value::List(other), _)]) => {
                let mut items = self.copied(list, at)?;
                items.extend(self.copied(other, at)?);
                Ok(self.heap.add_list(List::of(items)))
            }
            ("concat", _) => Err(flaw(at, t!("Only a list can be added to a list with concat."))),
            ("reverse", _) => {
                let mut items = self.copied(list, at)?;
                items.reverse();
                *self.changing(list, at)? = List::of(items);
                Ok(Value::List(list))
            }
            // slice
            _ => {
                let items = self.copied(list, at)?;
                let mut ends = [0, length];
                for (end, (place, written)) in ends.iter_mut().zip(given) {
                    *end = self.end_from(*place, written.at, length)?;
                }
                let part = items.get(ends[0]..ends[1]).unwrap_or_default().to_vec();
                Ok(self.heap.add_list(List::of(part)))
            }
        }
    }

    /// The items of a list. Copying costs one step for each of them.
    pub(crate) fn copied(&mut self, list: ListId, at: Span) -> Ran<Vec<Value>> {
        self.pay(self.heap.list(list).len(), at)?;
        Ok(self.heap.list(list).all())
    }

    /// The place of an item. Negative numbers count from the end.
    fn place_from(&self, given: Value, at: Span, length: usize) -> Ran<Option<usize>> {
        let place = self.whole(given, at)?;
        let place = if place < 0.0 { place + as_number(length) } else { place };
        Ok((place >= 0.0 && place < as_number(length)).then(|| as_place(place)))
    }

    /// The end of a part of a list, between 0 and its length.
    fn end_from(&self, given: Value, at: Span, length: usize) -> Ran<usize> {
        let place = self.whole(given, at)?;
        let place = if place < 0.0 { place + as_number(length) } else { place };
        Ok(as_place(place.clamp(0.0, as_number(length))))
    }

    fn whole(&self, given: Value, at: Span) -> Ran<f64> {
        match given {
            Value::Number(place) if place.fract() == 0.0 => Ok(place),
            _ => Err(flaw(at, t!("This must be a whole number."))),
        }
    }
}

/// Whether a function returns the difference of the same value of both items, such as `a.term - b.term`.
fn is_difference(parameters: &[Slot], body: &Statement) -> bool {
    let (
        &[first, second],
        Statement::Return(Some(Expression { kind: Kind::Two(Operator::Subtract, parts), .. })),
    ) = (parameters, body)
    else {
        return false;
    };
    let (mut left, mut right) = (&parts[0].kind, &parts[1].kind);
    while let (Kind::Field(one, name, _), Kind::Field(other, same, _)) = (left, right)
        && name == same
    {
        (left, right) = (&one.kind, &other.kind);
    }
    match (left, right) {
        (Kind::Variable(left), Kind::Variable(right)) => {
            [*left, *right] == [first, second] || [*left, *right] == [second, first]
        }
        _ => false,
    }
}

pub(crate) fn flaw(at: Span, what: impl Into<String>) -> Stop {
    Stop::Flaw(Box::new(Flaw::new(at, what)))
}

#[expect(clippy::cast_precision_loss, reason = "the steps limit the length of lists to far less")]
pub(crate) fn as_number(length: usize) -> f64 {
    length as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the callers have checked it")]
pub(crate) fn as_place(number: f64) -> usize {
    number as usize
}

fn number(length: usize) -> Value {
    Value::Number(as_number(length))
}
