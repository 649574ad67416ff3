//! Things: the look of a key with its value. Eight keys are fruit, and all others are labels with the value on them.
//! So you see at once which nodes have the same value.

use recraft_explain::data::Held;
use recraft_i18n::t;
use recraft_i18n::wide::columns;
use recraft_protocol::keys::Key;
use recraft_protocol::value::Value;
use recraft_sim::requests::Requests;

use crate::palette::Colour;

/// The letters of a value that fit on a label.
const LETTERS: usize = 8;
/// The letters of a value that fit on a fruit.
const ON_FRUIT: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fruit {
    Apple,
    Banana,
    Cherry,
    Kiwi,
    Lemon,
    Pear,
    Plum,
    Quince,
}

impl Fruit {
    fn of(key: &str) -> Option<Self> {
        match key {
            "apple" => Some(Self::Apple),
            "banana" => Some(Self::Banana),
            "cherry" => Some(Self::Cherry),
            "kiwi" => Some(Self::Kiwi),
            "lemon" => Some(Self::Lemon),
            "pear" => Some(Self::Pear),
            "plum" => Some(Self::Plum),
            "quince" => Some(Self::Quince),
            _ => None,
        }
    }
}

/// The word with which a client asks for a key. A fruit has the name that the captions use for it.
pub(crate) fn spoken(key: &str) -> &str {
    match Fruit::of(key) {
        Some(Fruit::Apple) => t!(in "fruit": "apple"),
        Some(Fruit::Banana) => t!(in "fruit": "banana"),
        Some(Fruit::Cherry) => t!(in "fruit": "cherry"),
        Some(Fruit::Kiwi) => t!(in "fruit": "kiwi"),
        Some(Fruit::Lemon) => t!(in "fruit": "lemon"),
        Some(Fruit::Pear) => t!(in "fruit": "pear"),
        Some(Fruit::Plum) => t!(in "fruit": "plum"),
        Some(Fruit::Quince) => t!(in "fruit": "quince"),
        None => key,
    }
}

/// What has become of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// Carried out.
    Kept,
    /// In a log, but not carried out.
    Open,
    /// Committed and on the disk of a node, which must learn this again after a restart. Only lessons tell it from `Open`.
    Saved,
    /// Not here yet.
    Coming,
    /// There is no value any more.
    Gone,
}

/// A key with its value.
#[derive(Clone, Debug, PartialEq)]
pub struct Thing {
    /// `None` for a label.
    pub fruit: Option<Fruit>,
    /// The value, if it is a colour. A fruit has this colour.
    pub colour: Option<Colour>,
    /// The value, as far as there is room for it.
    pub value: String,
    /// The key, if it is so short that a label can name it beside the value.
    pub key: Option<char>,
    /// The look of a label, from 0 to 2. Values that follow each other have different ones.
    pub look: usize,
    pub presence: Presence,
    /// How far it has grown into its place, from 0 to 1.
    pub grown: f32,
}

fn letter(key: &str) -> Option<char> {
    let mut letters = key.chars();
    match (letters.next(), letters.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

impl Thing {
    /// A value of this key, with a text of any length.
    #[must_use]
    pub fn new(requests: &Requests, key: &str, value: &str, presence: Presence) -> Self {
        let colour = Colour::named(value);
        let short: String = value.chars().take(LETTERS).collect();
        let short = if short.len() < value.len() { format!("{}…", short.trim_end()) } else { short };
        let fits_on_fruit = colour.is_some() || columns(value) <= ON_FRUIT;
        let fruit = if fits_on_fruit { Fruit::of(key) } else { None };
        Self {
            fruit,
            colour,
            value: short,
            key: letter(key),
            look: if fruit.is_some() { 0 } else { requests.look(key, value) },
            presence,
            grown: 1.0,
        }
    }

    /// The value that a node has, or that a client was told.
    #[must_use]
    pub fn of_value(requests: &Requests, key: &str, value: &Value, presence: Presence) -> Self {
        // A client can append to a value without end. Then the end is what is new.
        let end = value.abridged(4 * LETTERS);
        let thing = Self::new(requests, key, &end, presence);
        match end.strip_prefix('…') {
            Some(_) => Self { value: value.abridged(LETTERS), ..thing },
            None => thing,
        }
    }

    /// A key without a value.
    #[must_use]
    pub fn without_value(key: &str, presence: Presence) -> Self {
        Self {
            fruit: Fruit::of(key),
            colour: None,
            value: String::new(),
            key: None,
            look: 0,
            presence,
            grown: 1.0,
        }
    }

    /// What a node has of a key.
    pub(crate) fn held(requests: &Requests, key: &Key, held: &Held) -> Self {
        match held {
            Held::Kept(value) => Self::of_value(requests, key, value, Presence::Kept),
            Held::Logged(text) => Self::new(requests, key, text, Presence::Open),
            Held::Coming => Self::without_value(key, Presence::Coming),
            Held::Gone => Self::without_value(key, Presence::Gone),
        }
    }

    /// The same thing with only the first letter of its value.
    pub(crate) fn initial(&self) -> Self {
        let value = if self.is_written() { self.value.chars().take(1).collect() } else { self.value.clone() };
        Self { value, key: None, ..self.clone() }
    }

    /// Whether the value is written on it. A fruit has the colour of its value instead.
    pub(crate) const fn is_written(&self) -> bool {
        !self.value.is_empty() && (self.fruit.is_none() || self.colour.is_none())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_belong_to_fruit_and_all_other_values_are_written() {
        let requests = Requests::default();
        let thing = |key, value| Thing::new(&requests, key, value, Presence::Kept);
        let apple = thing("apple", "red");
        assert_eq!((apple.fruit, apple.is_written()), (Some(Fruit::Apple), false));
        assert!(thing("apple", "7").is_written() && thing("door", "red").is_written());
        assert_eq!(thing("apple", "seven").fruit, None, "there is no room for this value on an apple");
        assert_eq!(thing("text", "once upon a time").value, "once upo…");
        let mut value = Value::from("ann, ben");
        for _ in 0..40 {
            value.append(", carl");
        }
        assert_eq!(Thing::of_value(&requests, "list", &value, Presence::Kept).value, "…rl, carl");
    }
}
