//! Reads fields of JSON objects.

use std::str::FromStr;
use std::sync::Arc;

use serde_json::Value;

use crate::event::{Position, Term};
use crate::read::Problem;

pub(super) fn parse(text: &str) -> Result<Value, Problem> {
    serde_json::from_str(text).map_err(|_| Problem::Other)
}

pub(super) fn missing(field: &str) -> Problem {
    Problem::Field(field.to_owned())
}

/// The first of these fields that exists, because programs use different names for the same thing.
pub(super) fn field<'a>(object: &'a Value, names: &[&str]) -> Option<&'a Value> {
    names.iter().find_map(|name| object.get(name))
}

pub(super) fn number(object: &Value, names: &[&str]) -> Option<u64> {
    unsigned(field(object, names)?)
}

/// A number, also if it is written as a string.
fn float(value: &Value) -> Option<f64> {
    match value {
        Value::String(text) => text.trim().parse().ok(),
        _ => value.as_f64(),
    }
}

/// An integer in any of its usual spellings: `1`, `1.0`, `"1"` or `"1.0"`.
fn integer<T: FromStr>(value: &Value) -> Option<T> {
    let text = as_text(value);
    let text = text.trim();
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if fraction.bytes().all(|digit| digit == b'0') { whole.parse().ok() } else { None }
}

pub(super) fn unsigned(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| integer(value))
}

pub(super) fn signed(value: &Value) -> Option<i64> {
    value.as_i64().or_else(|| integer(value))
}

/// A boolean, also if it is written as a string, or as 0 or 1.
pub(super) fn boolean(value: &Value) -> Option<bool> {
    value.as_bool().or_else(|| match as_text(value).to_ascii_lowercase().as_str() {
        "true" | "1" => Some(true),
        "false" | "0" => Some(false),
        _ => None,
    })
}

/// Whether a line that is not valid JSON is a part of an object: its beginning, or a piece with this key.
pub(super) fn is_fragment(line: &str, key: &str) -> bool {
    line.starts_with("{\"") || line.contains(&format!("\"{key}\":")) || line.contains(&format!("'{key}':"))
}

pub(super) fn text<'a>(object: &'a Value, name: &str) -> Option<&'a str> {
    object.get(name)?.as_str()
}

pub(super) fn term(object: &Value, names: &[&str]) -> Option<Term> {
    number(object, names).map(Term::new)
}

pub(super) fn position(object: &Value, index: &[&str], term: &[&str]) -> Option<Position> {
    Some(Position { index: number(object, index)?, term: self::term(object, term) })
}

/// A string as it is, any other value as JSON.
pub(crate) fn as_text(value: &Value) -> Arc<str> {
    value.as_str().map_or_else(|| serde_json::to_string(value).unwrap_or_default().into(), Into::into)
}

/// The items of a list. Other values have no items.
pub(super) fn items(value: Option<&Value>) -> &[Value] {
    value.and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// A time in microseconds. `unit_us` is the length of its unit. Returns `None` if the time is not possible.
pub(super) fn micros(time: Option<&Value>, unit_us: f64) -> Option<u64> {
    let us = float(time?)? * unit_us;
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a time outside of this range is not one"
    )]
    (0.0..9e18).contains(&us).then(|| us.round() as u64)
}
