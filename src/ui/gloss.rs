//! Explains technical terms in a sentence. The first use of a term is marked, and shows its meaning when the
//! user points at it or presses it. The help dialog lists all terms.

use recraft_explain::words::papers::Variable;
use recraft_i18n::t;
use recraft_i18n::wide::is_wide;
use yew::prelude::*;

use crate::ui::element::{Element, Piece, el, fragment};

const TERMS: usize = 13;

pub fn terms() -> [(&'static str, &'static str); TERMS] {
    [
        (
            "C_joint",
            t!(
                "The log entry that starts a split. A node that has it needs a majority of every subcluster to become leader."
            ),
        ),
        ("C_new", t!("The log entry that decides a split or a merge. It ends the epoch.")),
        (
            "C_TX",
            t!(
                "The log entry with which a cluster prepares for a merge. After that, the cluster starts no other reconfiguration until the merge is decided."
            ),
        ),
        ("C_abort", t!("The log entry that cancels a merge.")),
        ("tx", t!("Short for transaction. Each merge gets a name such as tx1.")),
        (
            t!(in "glossary": "coordinator"),
            t!(
                "The cluster that starts a merge. It asks the other clusters, collects their votes and decides."
            ),
        ),
        (
            t!(in "glossary": "spare"),
            t!("A node that does not belong to any cluster. You can add it to one as a member."),
        ),
        (
            t!(in "glossary": "genesis"),
            t!("The first entry in a merged cluster's log, with all the data of the clusters that merged."),
        ),
        (
            t!(in "glossary": "epoch"),
            t!("A number that goes up with every split and every merge of a cluster."),
        ),
        (
            t!(in "glossary": "term"),
            t!("A number that goes up with every election. Each term has at most one leader."),
        ),
        (
            t!(in "glossary": "quorum"),
            t!(
                "The number of nodes that must agree. Usually this is a majority: more than half of the members."
            ),
        ),
        (
            t!(in "glossary": "committed"),
            t!("Stored on so many nodes that it can never be lost: every later leader has it."),
        ),
        (
            t!(in "glossary": "seed"),
            t!("The number that decides everything random in a run. The same seed gives the same run."),
        ),
    ]
}

/// Splits a text after its spaces. Chinese has none, so there each of the terms is a word, and so is each other character.
fn words<'a>(mut text: &'a str, terms: &[&str]) -> Vec<&'a str> {
    let mut words = Vec::new();
    while let Some(first) = text.chars().next() {
        let length = if is_wide(first) {
            terms.iter().find(|term| text.starts_with(**term)).map_or(first.len_utf8(), |term| term.len())
        } else {
            let word = text.split_inclusive(' ').next().unwrap_or(text);
            word.find(is_wide).unwrap_or(word.len())
        };
        words.push(&text[..length]);
        text = &text[length..];
    }
    words
}

/// A term that shows its meaning when the user points at it or presses it.
fn explained(term: impl Piece, meaning: &'static str) -> Element {
    el("details")
        .class("gloss")
        .child(el("summary").title(meaning).child(term))
        .child(el("span").child(meaning))
}

/// The name of a variable from the papers, with its gloss.
pub fn variable(variable: Variable) -> Element {
    explained(el("code").attr("translate", "no").child(variable.name()), variable.gloss())
        // Their glosses float above the table, so only one is open at a time.
        .attr("name", "variable")
}

/// Sets the names of variables in a sentence in the code font. Names that are also plain words, such as `term`, stay text.
pub fn with_variables(mut text: &str) -> Element {
    let names =
        Variable::ALL.map(Variable::name).into_iter().filter(|name| name.contains(char::is_uppercase));
    let mut sentence = fragment();
    while let Some((start, name)) = names.clone().filter_map(|name| Some((text.find(name)?, name))).min() {
        sentence =
            sentence.child(text[..start].to_owned()).child(el("code").attr("translate", "no").child(name));
        text = &text[start + name.len()..];
    }
    sentence.child(text.to_owned())
}

/// Marks the first use of each term in a sentence.
pub fn glossed(text: &str) -> Html {
    let terms = terms();
    let mut seen = [false; TERMS];
    let mut sentence = fragment();
    let mut plain = String::new();
    for word in words(text, &terms.map(|(term, _)| term)) {
        let core = word.trim_matches(|letter: char| !letter.is_alphanumeric());
        let stem = if core.starts_with("tx") {
            core.trim_end_matches(|letter: char| letter.is_ascii_digit())
        } else {
            core
        };
        let stem = stem.to_lowercase();
        match terms.iter().position(|(term, _)| term.to_lowercase() == stem) {
            Some(place) if !seen[place] => {
                seen[place] = true;
                let (before, after) = word.split_once(core).unwrap_or_default();
                plain.push_str(before);
                let term = explained(core.to_owned(), terms[place].1);
                sentence = sentence.child(std::mem::replace(&mut plain, after.to_owned())).child(term);
            }
            _ => plain.push_str(word),
        }
    }
    sentence.child(plain).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_are_found_without_spaces_around_them() {
        assert_eq!(
            words("新任期的C_new，a term.", &["任期"]),
            ["新", "任期", "的", "C_new", "，", "a ", "term."]
        );
    }
}
