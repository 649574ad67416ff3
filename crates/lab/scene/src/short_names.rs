//! The names of a scenario's nodes in small places. Like those of a log, they keep the part in which they differ.

use std::collections::BTreeMap;
use std::sync::Arc;

use recraft_i18n::NodeNames;
use recraft_i18n::safe_name::safe_name;
use recraft_i18n::short::{all_differ, short};
use recraft_i18n::wide::columns;
use recraft_protocol::table::Table;
use recraft_protocol::types::NodeId;

use crate::subject::Node;
use crate::text::width;

/// The most characters of a name in a picture. Sentences have the whole name.
const LONGEST: usize = 10;
/// One character and an ellipsis.
const SHORTEST: usize = 2;

pub(crate) struct ShortNames(Table<NodeId, String>);

impl ShortNames {
    /// For places that grow with their text.
    pub(crate) fn usual(names: &NodeNames) -> Self {
        Self::of_length(LONGEST, names)
    }

    /// The longest forms that all fit into this width, in letters of this size.
    pub(crate) fn fitting(room: f32, size: f32, names: &NodeNames) -> Self {
        let mut forms = (SHORTEST..=LONGEST).rev().map(|length| Self::of_length(length, names));
        let fitting = forms.find(|form| form.0.values().all(|name| width(name, size) <= room));
        fitting.unwrap_or_else(|| Self::of_length(SHORTEST, names).without_ellipses())
    }

    /// For the smallest places. The ellipses stay if two nodes would look like one without them.
    fn without_ellipses(self) -> Self {
        let bare: Table<NodeId, String> =
            self.0.iter().map(|(node, name)| (*node, name.replace('…', ""))).collect();
        if all_differ(bare.values()) { Self(bare) } else { self }
    }

    fn of_length(length_max: usize, names: &NodeNames) -> Self {
        let names = names.written();
        let whole: Vec<Arc<str>> = names.values().map(|name| name.as_str().into()).collect();
        let is_too_long = whole.iter().any(|name| columns(name) > length_max);
        let shortened = match initials(&whole, length_max) {
            Some(initials) if is_too_long => initials,
            _ => short(&whole, length_max),
        };
        let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
        for form in &shortened {
            *uses.entry(form).or_default() += 1;
        }
        let mut labels = Table::new();
        for ((node, name), form) in names.iter().zip(&shortened) {
            let number = node.to_string();
            // Two nodes must not look like one. Each place has room for a number, and so for a name of that length.
            let label = if uses[form.as_str()] == 1 {
                form.clone()
            } else if columns(name) <= number.len() {
                name.clone()
            } else {
                number
            };
            labels.insert(*node, safe_name(&label));
        }
        Self(labels)
    }

    /// The same for the nodes of a log, which have no numbers. They have no labels here unless all fit and differ.
    pub(crate) fn fitting_in_log(room: f32, size: f32, nodes: &[Node]) -> Self {
        let whole: Vec<Arc<str>> = nodes.iter().map(|node| node.name.as_str().into()).collect();
        for length in (SHORTEST..=LONGEST).rev() {
            let forms = short(&whole, length);
            if all_differ(&forms) && forms.iter().all(|name| width(name, size) <= room) {
                return Self(nodes.iter().map(|node| node.id).zip(forms).collect());
            }
        }
        Self(Table::new())
    }

    /// `None` if the scenario has not named this node.
    pub(crate) fn get(&self, node: NodeId) -> Option<String> {
        self.0.get(&node).cloned()
    }

    pub(crate) fn of(&self, node: NodeId) -> String {
        self.get(node).unwrap_or_else(|| node.to_string())
    }
}

/// `S1` for `Server 1`, as people shorten it on a slide. `None` unless each name is a word and a number, and then fits.
fn initials(names: &[Arc<str>], length_max: usize) -> Option<Vec<String>> {
    let mut forms = Vec::new();
    for name in names {
        let (word, number) = name.split_once(' ')?;
        let form = format!("{}{number}", word.chars().next()?);
        if !number.bytes().all(|byte| byte.is_ascii_digit()) || columns(&form) > length_max {
            return None;
        }
        forms.push(form);
    }
    Some(forms)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_word_with_a_number_becomes_its_initial() {
        let names = (1..).map(NodeId).zip(["Server 1", "Server 2"].map(String::from)).collect();
        assert_eq!(
            [5, 8].map(|length| ShortNames::of_length(length, &names).of(NodeId(2))),
            ["S2", "Server 2"]
        );
    }

    #[test]
    fn the_nodes_of_a_log_keep_the_part_in_which_their_names_differ() {
        let nodes = [Node::named(NodeId(0), "infra7".into()), Node::named(NodeId(1), "infra8".into())];
        let names = ShortNames::fitting_in_log(width("…a7", 13.0), 13.0, &nodes);
        assert_eq!([0, 1].map(|node| names.of(NodeId(node))), ["…a7", "…a8"]);
    }

    #[test]
    fn two_nodes_never_have_the_same_label() {
        let names = [
            "kube-master01.fra.example.com",
            "kube-master02.fra.example.com",
            "kube-master01.ams.example.com",
        ];
        let names = (1..).map(NodeId).zip(names.map(String::from)).collect();
        for length in SHORTEST..=LONGEST {
            let labels: BTreeSet<String> =
                (1..=3).map(|node| ShortNames::of_length(length, &names).of(NodeId(node))).collect();
            assert_eq!(labels.len(), 3, "{labels:?}");
        }
    }
}
