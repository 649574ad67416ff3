//! What readers call the nodes: `etcd-0` instead of `n1`, after a line `names` in a scenario.
//!
//! The names belong to a run, which has them in its setup. Each function that writes a node for readers takes them as an
//! argument, and asks [`NodeNames::of`]. [`t!`](crate::t) does not accept a bare node, so the compiler finds a text that forgets
//! them. `Display` always writes the number, which is right for ids, scenarios and programs.
//!
//! ```
//! use recraft_protocol::types::NodeId;
//! use recraft_i18n::{NodeNames, t};
//!
//! let names: NodeNames = [(NodeId(1), "etcd-0".to_owned())].into_iter().collect();
//! assert_eq!(t!("{node} has {key}", node = names.of(NodeId(1)), key = "n1"), "etcd-0 has n1");
//! assert_eq!(names.of(NodeId(2)), "n2");
//! ```
//!
//! ```compile_fail,E0277
//! # use recraft_protocol::types::NodeId;
//! # use recraft_i18n::t;
//! t!("{node} has {key}", node = NodeId(1), key = "n1");
//! ```

use std::borrow::Borrow;

use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::punctuation::signs;
use crate::safe_name::safe_name;
use crate::wide::is_in_word;

/// The longest name, in characters.
pub const NODE_NAME_MAX: usize = 40;

/// No names. This is for texts that programs read, and for texts about the lines of a scenario.
pub const NUMBERS: &NodeNames = &NodeNames::new();

/// A node that has no name here keeps its number. A run need not have all nodes that have a name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NodeNames(Table<NodeId, String>);

impl NodeNames {
    #[must_use]
    pub const fn new() -> Self {
        Self(Table::new())
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The names exactly as their author has written them, for files and links.
    #[must_use]
    pub const fn written(&self) -> &Table<NodeId, String> {
        &self.0
    }

    /// What readers call this node. The result is [safe](safe_name) in any sentence.
    #[must_use]
    pub fn of(&self, node: impl Borrow<NodeId>) -> String {
        let node = node.borrow();
        self.0.get(node).map_or_else(|| node.to_string(), |name| safe_name(name))
    }

    /// What readers call each of these nodes.
    pub fn each(&self, nodes: impl IntoIterator<Item: Borrow<NodeId>>) -> impl Iterator<Item = String> {
        nodes.into_iter().map(|node| self.of(node))
    }

    /// The nodes with commas between them.
    #[must_use]
    pub fn list(&self, nodes: &NodeSet) -> String {
        self.each(nodes.iter()).collect::<Vec<_>>().join(signs().list)
    }

    /// Whether the first word of this text is the name of a node.
    #[must_use]
    pub fn begin(&self, text: &str) -> bool {
        let is_first =
            |name: String| text.strip_prefix(&name).is_some_and(|rest| !rest.starts_with(is_in_word));
        self.each(self.0.keys()).any(is_first)
    }

    /// Gives a node its name.
    ///
    /// # Errors
    /// If it has one already.
    pub fn add(&mut self, node: NodeId, name: String) -> Result<(), BadName> {
        if self.0.contains_key(&node) {
            return Err(BadName { node, fault: NameFault::Second });
        }
        self.0.insert(node, name);
        Ok(())
    }

    /// Checks that readers can tell the nodes apart. `nodes` are those of the run.
    ///
    /// # Errors
    /// Says which name is wrong, and why.
    pub fn check(&self, nodes: &NodeSet) -> Result<(), BadName> {
        let mut owners = Table::new();
        for (&node, name) in self.0.iter() {
            check_name(node, name)?;
            if let Some(other) = owners.insert(name.clone(), node) {
                return Err(BadName { node, fault: NameFault::Taken { other, name: name.clone() } });
            }
        }
        for other in nodes.iter().filter(|other| !self.0.contains_key(other)) {
            if let Some(&node) = owners.get(&other.to_string()) {
                return Err(BadName { node, fault: NameFault::NumberOf(other) });
            }
        }
        Ok(())
    }
}

impl Default for &NodeNames {
    fn default() -> Self {
        NUMBERS
    }
}

impl FromIterator<(NodeId, String)> for NodeNames {
    fn from_iter<T: IntoIterator<Item = (NodeId, String)>>(names: T) -> Self {
        Self(names.into_iter().collect())
    }
}

/// Checks one name by itself.
///
/// # Errors
/// If it is empty or too long, or if it has a control character.
pub fn check_name(node: NodeId, name: &str) -> Result<(), BadName> {
    if name.trim().is_empty() || name.chars().count() > NODE_NAME_MAX {
        return Err(BadName { node, fault: NameFault::Length });
    }
    if name.contains(char::is_control) {
        return Err(BadName { node, fault: NameFault::ControlCharacter });
    }
    Ok(())
}

/// Why a node cannot have its name.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BadName {
    pub node: NodeId,
    pub fault: NameFault,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum NameFault {
    Length,
    ControlCharacter,
    /// The node has a name already.
    Second,
    Taken {
        other: NodeId,
        name: String,
    },
    /// The name is the number under which this other node is shown.
    NumberOf(NodeId),
}
