//! Which name means which variable.

use recraft_i18n::t;

use crate::Symbol;
use crate::syntax::Slot;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Variable {
    name: Symbol,
    pub(crate) slot: Slot,
    is_constant: bool,
    /// Not before the end of its declaration: `let a = a` is an error.
    has_value: bool,
}

#[derive(Debug, Default)]
struct Scope {
    variables: Vec<Variable>,
    /// Names that were looked up here, but belong to the outside. They cannot be declared here any more, because
    /// in JavaScript a declaration applies to its whole block, also to the lines before it.
    from_outside: Vec<Symbol>,
}

/// The blocks around a place in a function, from the outside to the inside.
#[derive(Debug, Default)]
pub(crate) struct Scopes {
    scopes: Vec<Scope>,
    /// How many places the frame of the function needs.
    pub(crate) slots: usize,
}

impl Scopes {
    pub(crate) fn open(&mut self) {
        self.scopes.push(Scope::default());
    }

    pub(crate) fn close(&mut self) {
        self.scopes.pop();
    }

    /// Declares a variable, which has no value yet. Fails with the reason.
    pub(crate) fn declare(&mut self, name: Symbol, shown: &str, is_constant: bool) -> Result<Slot, String> {
        let Some(scope) = self.scopes.last_mut() else { return Err(String::new()) };
        if shown == "Math" {
            return Err(t!("“Math” is already the name of something else.").to_owned());
        }
        if scope.variables.iter().any(|known| known.name == name) {
            return Err(t!("“{name}” is already declared. Choose another name.", name = shown));
        }
        if scope.from_outside.contains(&name) {
            return Err(t!("“{name}” is used before this line. Declare it first.", name = shown));
        }
        let slot = self.unnamed()?;
        let variable = Variable { name, slot, is_constant, has_value: false };
        if let Some(scope) = self.scopes.last_mut() {
            scope.variables.push(variable);
        }
        Ok(slot)
    }

    /// A place for a value that has no name. Fails with the reason.
    pub(crate) fn unnamed(&mut self) -> Result<Slot, String> {
        let slot =
            Slot::try_from(self.slots).map_err(|_| t!("This function has too many variables.").to_owned())?;
        self.slots += 1;
        Ok(slot)
    }

    /// Ends the declaration of a variable. It can be used from here on.
    pub(crate) fn give_value(&mut self, slot: Slot) {
        let all = self.scopes.iter_mut().flat_map(|scope| &mut scope.variables);
        all.filter(|variable| variable.slot == slot).for_each(|variable| variable.has_value = true);
    }

    /// The variable with this name. Fails with the reason.
    pub(crate) fn find(&mut self, name: Symbol, shown: &str) -> Result<Variable, String> {
        for scope in self.scopes.iter_mut().rev() {
            if let Some(found) = scope.variables.iter().find(|known| known.name == name) {
                let missing = || t!("“{name}” has no value yet.", name = shown);
                return found.has_value.then_some(*found).ok_or_else(missing);
            }
            if !scope.from_outside.contains(&name) {
                scope.from_outside.push(name);
            }
        }
        Err(t!("“{name}” is not declared.", name = shown))
    }

    /// Whether the variable at this place was declared with `const`.
    pub(crate) fn is_constant(&self, slot: Slot) -> bool {
        let mut all = self.scopes.iter().flat_map(|scope| &scope.variables);
        all.any(|variable| variable.slot == slot && variable.is_constant)
    }

    /// Whether there is a variable with this name.
    pub(crate) fn has(&mut self, name: Symbol) -> bool {
        // Looking for it notes that the name is used here.
        let _ = self.find(name, "");
        self.scopes.iter().any(|scope| scope.variables.iter().any(|known| known.name == name))
    }
}
