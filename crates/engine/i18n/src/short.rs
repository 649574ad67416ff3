//! Short forms of names, for places in which the whole names do not fit.

use std::collections::BTreeSet;
use std::sync::Arc;

/// How far into a name [`short`] looks for the part that differs, in characters.
const MIDDLE_MAX: usize = 64;

/// Names for small places, with at most this many characters if possible. They keep the part that differs.
#[must_use]
pub fn short(names: &[Arc<str>], length_max: usize) -> Vec<String> {
    let mut parts: Vec<Vec<&str>> =
        names.iter().map(|name| name.split_inclusive(['.', ':', '/', '@', '_', '-']).collect()).collect();
    let length = |parts: &[&str]| parts.iter().map(|part| part.chars().count()).sum::<usize>();
    while parts.iter().any(|parts| length(parts) > length_max) && parts.iter().all(|parts| parts.len() > 1) {
        let same = |end: fn(&[&str]) -> Option<String>| {
            parts.windows(2).all(|pair| end(&pair[0]) == end(&pair[1])) && parts.len() > 1
        };
        if same(|parts| parts.last().map(ToString::to_string)) {
            parts.iter_mut().for_each(|parts| _ = parts.pop());
        } else if same(|parts| parts.first().map(ToString::to_string)) {
            parts.iter_mut().for_each(|parts| _ = parts.remove(0));
        } else {
            break;
        }
    }
    let joined: Vec<String> = parts.iter().map(|parts| whole(&parts.concat())).collect();
    // Keep the beginning, or else the end, or else a part of both.
    let cut_all =
        |head: usize| joined.iter().map(|name| cut(name, head, length_max)).collect::<Vec<String>>();
    let ends = std::iter::once(length_max - 1).chain(0..length_max - 1).map(cut_all);
    // Some names differ only in their middle.
    let middles =
        (1..MIDDLE_MAX).map(|from| joined.iter().map(|name| middle(name, from, length_max)).collect());
    let mut forms = ends.chain(middles);
    forms.find(|names: &Vec<String>| all_differ(names)).unwrap_or_else(|| cut_all(0))
}

/// Whether no two of these names are equal.
pub fn all_differ<'a>(names: impl IntoIterator<Item = &'a String>) -> bool {
    let mut seen = BTreeSet::new();
    names.into_iter().all(|name| seen.insert(name))
}

/// A name with an ellipsis after its first `head` characters, if it is too long.
fn cut(name: &str, head: usize, length_max: usize) -> String {
    let count = name.chars().count();
    if count <= length_max {
        return name.to_owned();
    }
    let tail = length_max - 1 - head;
    name.chars().take(head).chain(['…']).chain(name.chars().skip(count - tail)).collect()
}

/// The part of a name from this character on, between two ellipses, if the name is too long.
fn middle(name: &str, from: usize, length_max: usize) -> String {
    if name.chars().count() < from + length_max {
        return cut(name, 0, length_max);
    }
    let part: String = name.chars().skip(from).take(length_max.saturating_sub(2)).collect();
    format!("…{part}…")
}

/// A name without the separator at its end.
fn whole(name: &str) -> String {
    name.trim_end_matches(['.', ':', '/', '@', '_', '-']).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_names_keep_the_part_that_differs() {
        let short =
            |names: &[&str]| short(&names.iter().map(|name| Arc::from(*name)).collect::<Vec<_>>(), 10);
        assert_eq!(short(&["localhost:2379", "localhost:22379"]), ["2379", "22379"]);
        assert_eq!(short(&["10.0.0.1:8300", "10.0.0.2:8300"]), ["10.0.0.1", "10.0.0.2"]);
        assert_eq!(short(&["172.19.64.105:8300", "172.19.91.14:8300"]), ["19.64.105", "19.91.14"]);
        assert_eq!(
            short(&["vault-0.vault-internal:8201", "vault-1.vault-internal:8201"]),
            ["vault-0", "vault-1"]
        );
        assert_eq!(short(&["my-cluster-etcd-0", "my-cluster-etcd-1"]), ["etcd-0", "etcd-1"]);
        assert_eq!(short(&["8e9e05c52164694d", "91bc3c398fb3c146"]), ["8e9e05c52…", "91bc3c398…"]);
        assert_eq!(short(&["serverserver01", "serverserver02"]), ["…rserver01", "…rserver02"]);
        assert_eq!(
            short(&["east-database1", "east-database2", "west-database1"]),
            ["e…atabase1", "e…atabase2", "w…atabase1"]
        );
        assert_eq!(
            short(&["prod-eu-west-1a-etcd.local", "prod-eu-west-1b-etcd.local", "prod-us-1"]),
            ["…-west-1a…", "…-west-1b…", "us-1"]
        );
        assert_eq!(short(&["n1", "n2"]), ["n1", "n2"]);
        assert_eq!(short(&["172.19.64.105:8300"]), ["172.19.64…"]);
    }
}
