//! Reads a value in Go's format *gob*, which describes its own types. See the documentation of `encoding/gob`.
//!
//! Go itself decodes only into known types, and each student has others. So the tap writes the bytes as they are, which also lets
//! the tests keep their timing.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::{Map, Value};

/// Deeper values are not read.
const DEPTH_MAX: usize = 40;

const BOOL: i64 = 1;
const INT: i64 = 2;
const UINT: i64 = 3;
const FLOAT: i64 = 4;
const BYTES: i64 = 5;
const STRING: i64 = 6;
const COMPLEX: i64 = 7;
const INTERFACE: i64 = 8;

enum Type {
    /// An array or a slice.
    List(i64),
    Struct(Vec<(String, i64)>),
    Map(i64, i64),
    /// It has its own encoding.
    Opaque,
}

struct Reader<'a> {
    rest: &'a [u8],
    types: BTreeMap<i64, Rc<Type>>,
}

/// `None` if the bytes are damaged.
pub(super) fn read(bytes: &[u8]) -> Option<Value> {
    let mut reader = Reader { rest: bytes, types: BTreeMap::new() };
    reader.unsigned()?;
    let id = reader.type_of_value()?;
    reader.whole(id, 0)
}

impl<'a> Reader<'a> {
    fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        self.rest.split_off(..length)
    }

    /// A small number is one byte. Otherwise that byte is the negated count of the bytes that follow.
    fn unsigned(&mut self) -> Option<u64> {
        let first = self.take(1)?[0];
        if first < 128 {
            return Some(first.into());
        }
        let bytes = self.take(first.wrapping_neg().into()).filter(|bytes| bytes.len() <= 8)?;
        Some(bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    /// The lowest bit says whether the other bits are complemented.
    fn signed(&mut self) -> Option<i64> {
        let number = self.unsigned()?;
        let half = (number >> 1).cast_signed();
        Some(if number & 1 == 1 { !half } else { half })
    }

    /// Each item takes at least one byte.
    fn length(&mut self) -> Option<usize> {
        usize::try_from(self.unsigned()?).ok().filter(|length| *length <= self.rest.len())
    }

    fn bytes(&mut self) -> Option<&'a [u8]> {
        let length = self.length()?;
        self.take(length)
    }

    fn text(&mut self) -> Option<String> {
        Some(String::from_utf8_lossy(self.bytes()?).into_owned())
    }

    /// Calls `field` with the number of each field of a struct that was sent.
    fn fields(&mut self, mut field: impl FnMut(&mut Self, usize) -> Option<()>) -> Option<()> {
        let mut next = 0_usize;
        loop {
            match usize::try_from(self.unsigned()?).ok()? {
                0 => return Some(()),
                step => next = next.checked_add(step)?,
            }
            field(self, next - 1)?;
        }
    }

    /// New types are described before their first value, also in the middle of another value.
    fn type_of_value(&mut self) -> Option<i64> {
        loop {
            let id = self.signed()?;
            if id >= 0 {
                return Some(id);
            }
            self.fields(|reader, form| {
                let described = reader.description(form)?;
                reader.types.insert(id.checked_neg()?, described.into());
                Some(())
            })?;
            // The length of the next part.
            self.unsigned()?;
        }
    }

    /// `form` is a field of Go's `wireType`: array, slice, struct, map, or a type that encodes itself.
    fn description(&mut self, form: usize) -> Option<Type> {
        const STRUCT: usize = 2;
        // By their place in the description: the types of the items, or of the keys and the items.
        let mut ids = [0; 3];
        let mut fields = Vec::new();
        self.fields(|reader, place| {
            match place {
                0 => _ = reader.name_and_id()?,
                _ if form == STRUCT => {
                    fields = (0..reader.length()?).map(|_| reader.name_and_id()).collect::<Option<_>>()?;
                }
                _ => *ids.get_mut(place)? = reader.signed()?,
            }
            Some(())
        })?;
        Some(match form {
            0 | 1 => Type::List(ids[1]),
            STRUCT => Type::Struct(fields),
            3 => Type::Map(ids[1], ids[2]),
            _ => Type::Opaque,
        })
    }

    fn name_and_id(&mut self) -> Option<(String, i64)> {
        let mut name = String::new();
        let mut id = 0;
        self.fields(|reader, place| {
            match place {
                0 => name = reader.text()?,
                _ => id = reader.signed()?,
            }
            Some(())
        })?;
        Some((name, id))
    }

    /// A value that is not part of a struct or a list.
    fn whole(&mut self, id: i64, depth: usize) -> Option<Value> {
        if !matches!(self.types.get(&id).map(Rc::as_ref), Some(Type::Struct(_))) {
            self.unsigned()?;
        }
        self.value(id, depth)
    }

    fn value(&mut self, id: i64, depth: usize) -> Option<Value> {
        if depth >= DEPTH_MAX {
            return None;
        }
        let depth = depth + 1;
        Some(match id {
            BOOL => (self.unsigned()? != 0).into(),
            INT => self.signed()?.into(),
            UINT => self.unsigned()?.into(),
            FLOAT => f64::from_bits(self.unsigned()?.swap_bytes()).into(),
            BYTES => format!("{} bytes", self.bytes()?.len()).into(),
            STRING => self.text()?.into(),
            COMPLEX => vec![self.value(FLOAT, depth)?, self.value(FLOAT, depth)?].into(),
            INTERFACE if self.bytes()?.is_empty() => Value::Null,
            INTERFACE => {
                let id = self.type_of_value()?;
                self.unsigned()?;
                self.whole(id, depth)?
            }
            _ => match &*self.types.get(&id)?.clone() {
                Type::List(item) => {
                    (0..self.length()?).map(|_| self.value(*item, depth)).collect::<Option<_>>()?
                }
                Type::Map(key, item) => {
                    let mut map = Map::new();
                    for _ in 0..self.length()? {
                        let key = match self.value(*key, depth)? {
                            Value::String(text) => text,
                            other => other.to_string(),
                        };
                        map.insert(key, self.value(*item, depth)?);
                    }
                    map.into()
                }
                Type::Struct(fields) => self.object(fields, depth)?.into(),
                Type::Opaque => self.value(BYTES, depth)?,
            },
        })
    }

    fn object(&mut self, fields: &[(String, i64)], depth: usize) -> Option<Map<String, Value>> {
        // Go leaves out each field that is zero.
        let zero = |id: &i64| match *id {
            BOOL => false.into(),
            INT | UINT | FLOAT => 0.into(),
            STRING => "".into(),
            _ if matches!(self.types.get(id).map(Rc::as_ref), Some(Type::List(_))) => {
                Value::Array(Vec::new())
            }
            _ => Value::Null,
        };
        let mut object: Map<_, _> = fields.iter().map(|(name, id)| (name.clone(), zero(id))).collect();
        self.fields(|reader, place| {
            let (name, id) = fields.get(place)?;
            *object.get_mut(name)? = reader.value(*id, depth)?;
            Some(())
        })?;
        Some(object)
    }
}
