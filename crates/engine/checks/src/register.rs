//! A second, independent model of a single key. The checks compare the histories of clients and the data of
//! nodes with it. It shares only the operations and the string types with the replicated store.

use std::num::NonZeroU64;

use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::text::Text;
use recraft_protocol::value::Value as StoreValue;

/// The value of a key, or `None` if it is absent. Cheap to copy.
pub(super) type Value = Option<StoreValue>;

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Returned {
    Done,
    Read(Value),
    /// The compare-and-set found this other value and changed nothing.
    Unchanged(Value),
}

impl Returned {
    /// The result in a response, or `None` if the response does not show whether the operation has taken
    /// effect.
    pub(super) fn of(response: &Response) -> Option<Self> {
        match response {
            Response::Done => Some(Self::Done),
            Response::Value(read) => Some(Self::Read(read.clone())),
            Response::Unchanged(found) => Some(Self::Unchanged(found.clone())),
            Response::WrongShard | Response::Superseded => None,
        }
    }
}

/// Carries out `operation` on the value of its key.
pub(super) fn carry_out(value: &mut Value, operation: &Operation) -> Returned {
    match operation {
        Operation::Get { .. } => return Returned::Read(value.clone()),
        Operation::Put { value: new, .. } => *value = Some(new.into()),
        Operation::Append { value: more, .. } => match value {
            Some(value) => value.append(more),
            None => *value = Some(more.into()),
        },
        Operation::Delete { .. } => *value = None,
        Operation::CompareAndSet { expected, value: new, .. } => {
            if !is(value.as_ref(), expected.as_ref()) {
                return Returned::Unchanged(value.clone());
            }
            *value = Some(new.into());
        }
    }
    Returned::Done
}

fn is(value: Option<&StoreValue>, expected: Option<&Text>) -> bool {
    match (value, expected) {
        (Some(value), Some(expected)) => *value == **expected,
        (None, None) => true,
        _ => false,
    }
}

/// A hash of a value. An absent value has a hash that no string has.
pub(super) fn digest(value: Option<&StoreValue>) -> NonZeroU64 {
    value.and_then(|value| NonZeroU64::new(value.digest().max(2))).unwrap_or(NonZeroU64::MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key() -> Text {
        "k".into()
    }

    #[test]
    fn every_operation_on_a_key_gives_the_correct_answer() {
        let mut value = None;
        let mut answer_to = |operation| carry_out(&mut value, &operation);
        let of = |value: &str| Some(StoreValue::from(value));
        let put = |value: &str| Operation::Put { key: key(), value: value.into() };
        let append = |value: &str| Operation::Append { key: key(), value: value.into() };
        let swap = |expected: Option<&str>, value: &str| Operation::CompareAndSet {
            key: key(),
            expected: expected.map(Into::into),
            value: value.into(),
        };
        assert_eq!(answer_to(Operation::Get { key: key() }), Returned::Read(None));
        assert_eq!(answer_to(append("a")), Returned::Done);
        assert_eq!(answer_to(append("b")), Returned::Done);
        assert_eq!(answer_to(Operation::Get { key: key() }), Returned::Read(of("ab")));
        assert_eq!(answer_to(swap(Some("x"), "y")), Returned::Unchanged(of("ab")));
        assert_eq!(answer_to(swap(Some("ab"), "c")), Returned::Done);
        assert_eq!(answer_to(Operation::Get { key: key() }), Returned::Read(of("c")));
        assert_eq!(answer_to(Operation::Delete { key: key() }), Returned::Done);
        assert_eq!(answer_to(swap(None, "d")), Returned::Done);
        assert_eq!(answer_to(put("e")), Returned::Done);
        assert_eq!(answer_to(Operation::Get { key: key() }), Returned::Read(of("e")));
    }

    #[test]
    fn an_absent_value_differs_from_an_empty_value() {
        assert_ne!(digest(None), digest(Some(&"".into())));
        assert_ne!(digest(Some(&"a".into())), digest(Some(&"b".into())));
    }
}
