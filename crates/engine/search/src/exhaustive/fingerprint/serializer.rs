//! The serialiser for fingerprints. It hashes its input.

use std::fmt;

use recraft_sim::hash::mix;
use serde::ser::{
    Error, Serialize, SerializeMap, SerializeSeq, SerializeStruct, SerializeStructVariant, SerializeTuple,
    SerializeTupleStruct, SerializeTupleVariant, Serializer,
};

use super::{Renaming, scramble};

const START: u64 = 0x243f_6a88_85a3_08d3;

/// Why a value could not be written. This does not happen for values with fingerprints.
#[derive(Debug)]
pub(super) struct Unwritable;

impl fmt::Display for Unwritable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the value cannot be written out")
    }
}

impl std::error::Error for Unwritable {}

impl Error for Unwritable {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self
    }
}

pub(super) struct Mixer<'a> {
    renaming: &'a Renaming,
    state: u64,
    /// Whether the next number is the name of a node.
    node: bool,
    /// Whether the next sequence is a set of nodes.
    set: bool,
}

impl<'a> Mixer<'a> {
    pub(super) const fn new(renaming: &'a Renaming, kind: u64) -> Self {
        Self { renaming, state: START ^ kind, node: false, set: false }
    }

    pub(super) const fn finish(&self) -> u64 {
        scramble(self.state)
    }

    #[inline]
    const fn word(&mut self, word: u64) {
        self.state = mix(self.state, word);
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
    }

    const fn fresh(&self) -> Self {
        Self::new(self.renaming, 0)
    }
}

/// A sequence, a structure, a variant or a map. The order of its members matters, except in a set and in a
/// map.
pub(super) struct Members<'m, 'a> {
    mixer: &'m mut Mixer<'a>,
    /// The present member, if the order does not matter.
    apart: Option<Mixer<'a>>,
    /// The sum of such members.
    sum: u64,
    count: u64,
}

impl<'m, 'a> Members<'m, 'a> {
    const fn in_order(mixer: &'m mut Mixer<'a>) -> Self {
        Self { mixer, apart: None, sum: 0, count: 0 }
    }

    const fn in_any_order(mixer: &'m mut Mixer<'a>) -> Self {
        Self { apart: Some(mixer.fresh()), ..Self::in_order(mixer) }
    }

    #[inline]
    fn member<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Unwritable> {
        self.count += 1;
        let Some(apart) = &mut self.apart else { return value.serialize(&mut *self.mixer) };
        value.serialize(&mut *apart)?;
        self.sum = self.sum.wrapping_add(apart.finish());
        *apart = self.mixer.fresh();
        Ok(())
    }

    fn close(self) {
        self.mixer.word(self.sum);
        self.mixer.word(self.count);
    }
}

macro_rules! numbers {
    ($($method:ident: $number:ty),*) => {
        $(fn $method(self, value: $number) -> Result<(), Unwritable> {
            self.word(value as u64);
            Ok(())
        })*
    };
}

impl<'m, 'a> Serializer for &'m mut Mixer<'a> {
    type Ok = ();
    type Error = Unwritable;
    type SerializeSeq = Members<'m, 'a>;
    type SerializeTuple = Members<'m, 'a>;
    type SerializeTupleStruct = Members<'m, 'a>;
    type SerializeTupleVariant = Members<'m, 'a>;
    type SerializeMap = Members<'m, 'a>;
    type SerializeStruct = Members<'m, 'a>;
    type SerializeStructVariant = Members<'m, 'a>;

    numbers!(serialize_bool: bool, serialize_i8: i8, serialize_i16: i16, serialize_i32: i32,
        serialize_i64: i64, serialize_u8: u8, serialize_u16: u16, serialize_u64: u64,
        serialize_char: char);

    fn serialize_u32(self, value: u32) -> Result<(), Unwritable> {
        let value = if std::mem::take(&mut self.node) { self.renaming.name(value) } else { value };
        self.word(u64::from(value));
        Ok(())
    }

    fn serialize_f32(self, value: f32) -> Result<(), Unwritable> {
        self.serialize_f64(f64::from(value))
    }

    fn serialize_f64(self, value: f64) -> Result<(), Unwritable> {
        self.word(value.to_bits());
        Ok(())
    }

    fn serialize_str(self, value: &str) -> Result<(), Unwritable> {
        self.bytes(value.as_bytes());
        Ok(())
    }

    fn serialize_bytes(self, value: &[u8]) -> Result<(), Unwritable> {
        self.bytes(value);
        Ok(())
    }

    fn serialize_none(self) -> Result<(), Unwritable> {
        self.word(0);
        Ok(())
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Unwritable> {
        self.word(1);
        value.serialize(self)
    }

    fn serialize_unit(self) -> Result<(), Unwritable> {
        self.word(0);
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Result<(), Unwritable> {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &'static str, place: u32, _: &'static str) -> Result<(), Unwritable> {
        self.word(u64::from(place));
        Ok(())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Result<(), Unwritable> {
        match name {
            "NodeId" => self.node = true,
            "NodeSet" => self.set = true,
            _ => {}
        }
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        place: u32,
        _: &'static str,
        value: &T,
    ) -> Result<(), Unwritable> {
        self.word(u64::from(place));
        value.serialize(self)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Members<'m, 'a>, Unwritable> {
        let set = std::mem::take(&mut self.set);
        Ok(if set { Members::in_any_order(self) } else { Members::in_order(self) })
    }

    fn serialize_tuple(self, _: usize) -> Result<Members<'m, 'a>, Unwritable> {
        Ok(Members::in_order(self))
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Members<'m, 'a>, Unwritable> {
        Ok(Members::in_order(self))
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        place: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Members<'m, 'a>, Unwritable> {
        self.word(u64::from(place));
        Ok(Members::in_order(self))
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Members<'m, 'a>, Unwritable> {
        Ok(Members::in_any_order(self))
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Members<'m, 'a>, Unwritable> {
        Ok(Members::in_order(self))
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        place: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Members<'m, 'a>, Unwritable> {
        self.word(u64::from(place));
        Ok(Members::in_order(self))
    }
}

macro_rules! members {
    ($($kind:ident: $method:ident),*) => {
        $(impl $kind for Members<'_, '_> {
            type Ok = ();
            type Error = Unwritable;

            fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Unwritable> {
                self.member(value)
            }

            fn end(self) -> Result<(), Unwritable> {
                self.close();
                Ok(())
            }
        })*
    };
}

members!(SerializeSeq: serialize_element, SerializeTuple: serialize_element,
    SerializeTupleStruct: serialize_field, SerializeTupleVariant: serialize_field);

macro_rules! fields {
    ($($kind:ident),*) => {
        $(impl $kind for Members<'_, '_> {
            type Ok = ();
            type Error = Unwritable;

            fn serialize_field<T: Serialize + ?Sized>(
                &mut self,
                _: &'static str,
                value: &T,
            ) -> Result<(), Unwritable> {
                self.member(value)
            }

            fn end(self) -> Result<(), Unwritable> {
                self.close();
                Ok(())
            }
        })*
    };
}

fields!(SerializeStruct, SerializeStructVariant);

impl SerializeMap for Members<'_, '_> {
    type Ok = ();
    type Error = Unwritable;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Unwritable> {
        self.apart.as_mut().map_or(Ok(()), |entry| key.serialize(entry))
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Unwritable> {
        self.member(value)
    }

    fn end(self) -> Result<(), Unwritable> {
        self.close();
        Ok(())
    }
}
