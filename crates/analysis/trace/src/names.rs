//! Numbers names: 0, 1, 2, …

use std::collections::BTreeMap;
use std::sync::Arc;

/// Each new name gets the next number.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    pub(crate) list: Vec<Arc<str>>,
    numbers: BTreeMap<Arc<str>, usize>,
}

impl Names {
    /// The number of a name, or `None` if the name is new.
    pub(crate) fn find(&self, name: &str) -> Option<usize> {
        self.numbers.get(name).copied()
    }

    /// Gives a number another name. The name must be new.
    pub(crate) fn rename(&mut self, number: usize, name: &str) {
        let name = Arc::<str>::from(name);
        self.numbers.remove(&self.list[number]);
        self.list[number] = name.clone();
        self.numbers.insert(name, number);
    }

    /// The number of a name. A new name gets the next number.
    pub(crate) fn number(&mut self, name: &str) -> usize {
        if let Some(number) = self.find(name) {
            return number;
        }
        let number = self.list.len();
        let name = Arc::<str>::from(name);
        self.list.push(name.clone());
        self.numbers.insert(name, number);
        number
    }
}
