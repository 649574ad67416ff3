//! The messages between the lab and an embedding page, as plain values. `crate::app::embedding` explains
//! them.

pub const VERSION: u32 = 1;
/// The fields that messages may have; the adapter reads no others.
pub const FIELDS: [&str; 19] = [
    "recraft", "id", "type", "preset", "story", "scenario", "code", "link", "trace", "seed", "speed", "ms",
    "play", "to", "line", "level", "theme", "memento", "edition",
];
/// The longest string in a message. A scenario has about a tenth of this length.
pub const TEXT_MAX: u32 = 1 << 16;
/// The longest log or memento in a message.
pub const TRACE_MAX: u32 = 10_000_000;

#[derive(Clone, Debug, PartialEq)]
pub enum Field {
    Missing,
    Text(String),
    /// A string with more than [`TEXT_MAX`] characters, or a log or memento with more than [`TRACE_MAX`].
    TooLong,
    Number(f64),
    Flag(bool),
    Other,
}

/// The fields of a message, in the order of [`FIELDS`].
pub type Fields = [Field; FIELDS.len()];

/// Whether a message is for the lab. Other scripts send messages too, and get no response.
pub const fn is_ours(fields: &Fields) -> bool {
    !matches!(fields[0], Field::Missing)
}

/// A value that the lab sends.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// `null`.
    Nothing,
    Flag(bool),
    Number(f64),
    Text(String),
    List(Vec<Self>),
    Record(Vec<(&'static str, Self)>),
}

impl Value {
    pub fn text(text: impl Into<String>) -> Self {
        Self::Text(text.into())
    }

    pub fn name(name: Option<impl ToString>) -> Self {
        name.map_or(Self::Nothing, |name| Self::Text(name.to_string()))
    }

    /// Converts a simulated time to milliseconds.
    pub fn ms(us: u64) -> Self {
        Self::Number(us as f64 / 1000.0)
    }

    /// Exact up to 2⁵³.
    pub fn count(count: u64) -> Self {
        Self::Number(count as f64)
    }

    pub fn count_of(count: Option<impl Into<u64>>) -> Self {
        count.map_or(Self::Nothing, |count| Self::count(count.into()))
    }

    pub fn names(names: impl Iterator<Item = impl ToString>) -> Self {
        Self::List(names.map(|name| Self::Text(name.to_string())).collect())
    }
}

#[cfg(test)]
impl Value {
    pub fn field(&self, name: &str) -> &Self {
        let Self::Record(fields) = self else { panic!("{self:?} is no object") };
        let found = fields.iter().find(|(key, _)| *key == name);
        found.map_or(&Self::Nothing, |(_, value)| value)
    }

    pub fn items(&self) -> &[Self] {
        let Self::List(items) = self else { panic!("{self:?} is no array") };
        items
    }
}
