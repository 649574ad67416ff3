//! The values of a call. Lists and objects are numbers of places in a [`Heap`], which ends with the call. So
//! values are cheap to copy, a list can contain itself, and nothing has to be freed one by one.

use std::fmt;

use crate::Symbol;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value {
    Undefined,
    Null,
    Bool(bool),
    Number(f64),
    Text(Symbol),
    /// A list of the call that made it.
    List(ListId),
    /// An object of the call that made it.
    Object(ObjectId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListId(u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ObjectId(u32);

impl Value {
    pub(crate) fn is_missing(self) -> bool {
        matches!(self, Self::Undefined | Self::Null)
    }
}

/// Objects from this number on are the entries of a log.
const FIRST_ENTRY: u32 = 1 << 31;

/// A list. A log begins with items that take no memory: first those that are missing, because they are in a
/// snapshot, and then its entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct List {
    missing: usize,
    entries: usize,
    items: Vec<Value>,
}

impl List {
    pub(crate) const fn of(items: Vec<Value>) -> Self {
        Self { missing: 0, entries: 0, items }
    }

    pub(crate) fn len(&self) -> usize {
        self.missing + self.entries + self.items.len()
    }

    pub(crate) fn get(&self, place: usize) -> Value {
        let Some(place) = place.checked_sub(self.missing) else { return Value::Undefined };
        match place.checked_sub(self.entries) {
            None => Value::Object(ObjectId(FIRST_ENTRY | number(place))),
            Some(place) => self.items.get(place).copied().unwrap_or(Value::Undefined),
        }
    }

    /// How many items are missing at the beginning. As in a list of JavaScript with gaps, most functions skip them.
    pub(crate) const fn missing(&self) -> usize {
        self.missing
    }

    /// A list with so many missing items at its beginning.
    pub(crate) const fn after(missing: usize, items: Vec<Value>) -> Self {
        Self { missing, entries: 0, items }
    }

    /// All items, also the missing ones.
    pub(crate) fn all(&self) -> Vec<Value> {
        (0..self.len()).map(|place| self.get(place)).collect()
    }

    pub(crate) fn push(&mut self, item: Value) {
        self.items.push(item);
    }

    /// Changes an item. Returns whether it exists and does not belong to a log.
    pub(crate) fn set(&mut self, place: usize, value: Value) -> bool {
        let place = place.checked_sub(self.missing + self.entries);
        let item = place.and_then(|place| self.items.get_mut(place));
        item.map(|item| *item = value).is_some()
    }
}

/// Finds the fields of the entries in a log, by the place of the entry and the name of the field.
pub(crate) struct Entries<'a>(pub(crate) Box<dyn Fn(usize, Symbol) -> Option<Value> + 'a>);

impl fmt::Debug for Entries<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Entries")
    }
}

#[derive(Debug, Default)]
pub(crate) struct Heap<'a> {
    log: Option<Entries<'a>>,
    lists: Vec<List>,
    /// The fields of all objects, one object after the other.
    fields: Vec<(Symbol, Value)>,
    /// For each object, where its fields begin and end.
    objects: Vec<(u32, u32)>,
    /// Lists before this number cannot change now.
    pub(crate) fixed: usize,
}

fn number(place: usize) -> u32 {
    u32::try_from(place).unwrap_or(u32::MAX)
}

impl<'a> Heap<'a> {
    pub(crate) fn add_list(&mut self, list: List) -> Value {
        self.lists.push(list);
        Value::List(ListId(number(self.lists.len() - 1)))
    }

    pub(crate) fn add_object(&mut self, fields: impl IntoIterator<Item = (Symbol, Value)>) -> Value {
        let begin = number(self.fields.len());
        if begin == 0 {
            // Enough for the usual arguments, so that the list does not grow in several steps.
            self.fields.reserve(24);
        }
        self.fields.extend(fields);
        self.objects.push((begin, number(self.fields.len())));
        Value::Object(ObjectId(number(self.objects.len() - 1)))
    }

    pub(crate) fn list(&self, list: ListId) -> &List {
        &self.lists[list.0 as usize]
    }

    /// `None` if the list cannot change now.
    pub(crate) fn list_mut(&mut self, list: ListId) -> Option<&mut List> {
        let place = list.0 as usize;
        if place < self.fixed { None } else { self.lists.get_mut(place) }
    }

    pub(crate) const fn count(&self) -> usize {
        self.lists.len()
    }

    /// A log. There can be one in each call.
    pub(crate) fn add_log(&mut self, missing: usize, entries: usize, fields: Entries<'a>) -> Value {
        self.log = Some(fields);
        self.add_list(List { missing, entries, items: Vec::new() })
    }

    /// A field of an object, if it exists.
    pub(crate) fn field(&self, object: ObjectId, name: Symbol) -> Option<Value> {
        if let (Some(Entries(fields)), Some(place)) = (&self.log, object.0.checked_sub(FIRST_ENTRY)) {
            return fields(place as usize, name);
        }
        let (begin, end) = self.objects[object.0 as usize];
        // The last one counts if a name stands twice.
        let fields = self.fields[begin as usize..end as usize].iter();
        fields.rev().find(|field| field.0 == name).map(|field| field.1)
    }
}
