//! The names that mean the same server, as far as lines say so.
//!
//! A server of HashiCorp's programs has an address, an id and a name, and different lines use different ones. The trace uses
//! the address, and shows the name.

use std::collections::{BTreeMap, BTreeSet};

use crate::read::production::text::field;

/// A server in a list of members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Listed<'a> {
    pub(super) id: &'a str,
    pub(super) address: &'a str,
    pub(super) votes: bool,
}

/// The servers that a line lists: `{Voter ID ADDRESS}` or `{Suffrage:Voter ID:… Address:…}`
pub(super) fn listed(text: &str) -> impl Iterator<Item = Listed<'_>> {
    text.split('{').skip(1).filter_map(|server| {
        let (server, _) = server.split_once('}')?;
        let mut words = server.split(' ');
        let suffrage = words.next()?;
        let votes = match suffrage.trim_start_matches("Suffrage:") {
            "Voter" => true,
            "Nonvoter" | "Staging" => false,
            _ => return None,
        };
        let id = words.next()?.trim_start_matches("ID:");
        let address = words.next()?.trim_start_matches("Address:");
        if id.is_empty() || address.is_empty() { None } else { Some(Listed { id, address, votes }) }
    })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Alias {
    Id,
    Name,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Roster {
    /// For each address, the ids and names that lines give it.
    stated: BTreeMap<String, BTreeSet<(Alias, String)>>,
    /// The address that the trace uses, for each id, name and address.
    usual: BTreeMap<String, String>,
    /// The name for users of each usual address.
    labels: BTreeMap<String, String>,
    /// Addresses that different servers had at different times.
    reused: BTreeSet<String>,
}

impl Roster {
    /// Takes the ids that a line names together with their addresses.
    pub(super) fn read(&mut self, text: &str) {
        const PAIRS: [(&str, &str); 3] = [
            ("last-leader-id=", "last-leader-addr="),
            ("leader-id=", "leader-address="),
            ("leader-id=", "leader="),
        ];
        for server in listed(text) {
            self.add(Alias::Id, server.id, server.address);
        }
        for (id, address) in PAIRS {
            if let (Some(id), Some(address)) = (field(text, id), field(text, address)) {
                self.add(Alias::Id, id, address);
            }
        }
    }

    pub(super) fn add(&mut self, kind: Alias, alias: &str, address: &str) {
        if alias != address && address.contains(':') && !is_any_address(address) {
            self.stated.entry(address.to_owned()).or_default().insert((kind, alias.to_owned()));
        }
    }

    /// Joins the names, after all lines were read.
    pub(super) fn settle(&mut self) {
        let mut addresses: BTreeMap<&(Alias, String), Vec<&String>> = BTreeMap::new();
        for (address, aliases) in &self.stated {
            for alias in aliases {
                addresses.entry(alias).or_default().push(address);
            }
        }
        // A server that has lost its data comes back with a new id, and keeps its address. But if a server has moved, too,
        // then another one has taken its old address.
        for (address, aliases) in &self.stated {
            for kind in [Alias::Id, Alias::Name] {
                let of_kind = || aliases.iter().filter(move |alias| alias.0 == kind);
                if of_kind().count() > 1 && of_kind().any(|alias| addresses[alias].len() > 1) {
                    self.reused.insert(address.clone());
                }
            }
        }
        for first in self.stated.keys() {
            let mut open = vec![first];
            while let Some(address) = open.pop() {
                if self.reused.contains(address) || self.usual.contains_key(address) {
                    continue;
                }
                self.usual.insert(address.clone(), first.clone());
                for alias @ (kind, name) in &self.stated[address] {
                    self.usual.insert(name.clone(), first.clone());
                    if *kind == Alias::Name || !is_random(name) {
                        self.labels.insert(first.clone(), name.clone());
                    }
                    open.extend(addresses.remove(alias).into_iter().flatten());
                }
            }
        }
    }

    /// The one name that the trace uses for this server, if the roster has it.
    pub(super) fn usual_name(&self, name: &str) -> Option<&str> {
        self.usual.get(name).map(String::as_str)
    }

    pub(super) fn is_reused(&self, address: &str) -> bool {
        self.reused.contains(address)
    }

    /// The usual names of servers, each with its name for users.
    pub(super) fn labels(&self) -> impl Iterator<Item = (&str, &str)> {
        self.labels.iter().map(|(usual, label)| (usual.as_str(), label.as_str()))
    }
}

/// Whether a server listens on all addresses of its machine, and does not say which one the others use.
pub(super) fn is_any_address(address: &str) -> bool {
    address.rsplit_once(':').is_some_and(|(host, _)| ["[::]", "0.0.0.0", ""].contains(&host))
}

/// A UUID tells a reader less than an address does.
fn is_random(id: &str) -> bool {
    id.bytes().all(|c| c.is_ascii_hexdigit() || c == b'-') && id.contains('-')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn roster(lines: &[&str]) -> Roster {
        let mut roster = Roster::default();
        for line in lines {
            roster.read(line);
        }
        roster.settle();
        roster
    }

    #[test]
    fn a_server_can_change_its_address_or_its_id() {
        let moved = roster(&["{Voter one 10.0.0.1:1}", "last-leader-addr=10.0.0.9:1 last-leader-id=one"]);
        assert_eq!(moved.usual_name("10.0.0.9:1"), Some("10.0.0.1:1"));
        let emptied = roster(&["{Voter a-1 10.0.0.1:1}", "[{Suffrage:Nonvoter ID:b-2 Address:10.0.0.1:1}]"]);
        assert_eq!([emptied.usual_name("a-1"), emptied.usual_name("b-2")], [Some("10.0.0.1:1"); 2]);
        assert_eq!(emptied.labels().count(), 0);
    }

    #[test]
    fn an_address_that_another_server_takes_over_joins_nothing() {
        let roster = roster(&[
            "{Voter one 10.0.0.1:1} {Voter two 10.0.0.2:1}",
            "{Voter one 10.0.0.3:1} {Voter two 10.0.0.1:1}",
        ]);
        assert!(roster.is_reused("10.0.0.1:1"));
        assert_eq!(
            [roster.usual_name("one"), roster.usual_name("two")],
            [Some("10.0.0.3:1"), Some("10.0.0.2:1")]
        );
    }
}
