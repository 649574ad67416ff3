//! The search for everything that the page can do: actions, views, lessons, settings and scenarios. It also defines the
//! words of the papers.

use std::rc::Rc;

use recraft_i18n::full_width::narrowed;
use recraft_i18n::safe_name::is_invisible;
use recraft_i18n::t;
use recraft_i18n::wide::is_wide;
use recraft_sim::order::Order;
use yew::prelude::*;

use crate::browser::{focus, value_of};
use crate::msg::Msg;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::press::press;

pub const FIELD: &str = "search-field";
/// How many results are shown at most.
const SHOWN_MAX: usize = 12;

#[derive(Clone, Debug)]
pub struct Entry {
    pub title: String,
    /// What it does or what it is about. The search also finds these words.
    pub about: String,
    /// The kind of the result, in words.
    pub kind: &'static str,
    /// Only a definition has this sentence. It says where the result leads.
    pub leads_to: Option<String>,
    pub does: Msg,
}

/// Everything that the search can find.
pub struct Index {
    entries: Vec<Entry>,
    /// The same entries in English, if the page has another language.
    english: Vec<Entry>,
    synonyms: Vec<Vec<String>>,
}

impl Index {
    pub fn new(entries: Vec<Entry>) -> Self {
        let synonyms =
            synonyms().map(|group| group.to_lowercase().split_whitespace().map(str::to_owned).collect());
        Self { entries, english: Vec::new(), synonyms: synonyms.into() }
    }

    pub fn add_english(&mut self, english: Self) {
        // Only its place says to which entry an English name belongs.
        if english.entries.len() == self.entries.len() {
            self.english = english.entries;
        }
        for (group, more) in self.synonyms.iter_mut().zip(english.synonyms) {
            group.extend(more);
        }
    }
}

#[derive(Properties)]
pub struct Props {
    pub index: Rc<Index>,
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.index, &other.index)
    }
}

#[component]
pub fn Search(props: &Props) -> Html {
    let wanted = use_state(String::new);
    // The result to which the arrow keys have led. Until then, screen readers must stay in the field: in the list,
    // they would take the typed letters as their own commands.
    let place = use_state(|| None::<usize>);
    let type_in = {
        let wanted = wanted.clone();
        let place = place.clone();
        move |event: InputEvent| {
            wanted.set(value_of(&event));
            place.set(None);
        }
    };
    let keys = {
        let on = props.on.clone();
        let index = props.index.clone();
        let wanted = wanted.clone();
        let place = place.clone();
        move |event: KeyboardEvent| {
            if !matches!(event.key().as_str(), "ArrowDown" | "ArrowUp" | "Enter") {
                return;
            }
            event.prevent_default();
            // A busy page draws later than keys arrive, so the results on the screen may be old.
            let (found, chosen) = results(&index, &wanted, *place);
            match (event.key().as_str(), found.get(chosen)) {
                ("ArrowDown", _) => place.set(Some((chosen + 1).min(found.len().saturating_sub(1)))),
                ("ArrowUp", _) => place.set(Some(chosen.saturating_sub(1))),
                (_, Some(entry)) => on.emit(Msg::Choose(Box::new(entry.does.clone()))),
                (_, None) => {}
            }
        }
    };
    use_effect_with((), |()| {
        focus(FIELD);
    });
    let (found, chosen) = results(&props.index, &wanted, *place);
    let one = |(at, entry): (usize, &Entry)| {
        el("li").role("none").key(format!("{}{}", entry.kind, entry.title)).child(
            button("entry")
                .id(format!("found-{at}"))
                .role("option")
                .attr("tabindex", "-1")
                .truth("aria-selected", at == chosen)
                .attr("aria-disabled", matches!(entry.does, Msg::Complain(_)).then_some("true"))
                .on_click(press(&props.on, Msg::Choose(Box::new(entry.does.clone()))))
                .child(text_of(entry))
                .child(span("dim small").child(entry.kind)),
        )
    };
    div("search")
        .child(
            el("input")
                .class("input")
                .id(FIELD)
                .role("combobox")
                .attr("autocomplete", "off")
                .attr("spellcheck", "false")
                .attr("maxlength", "60")
                .attr("aria-expanded", "true")
                .attr("aria-controls", "found")
                .attr(
                    "aria-activedescendant",
                    (place.is_some() && !found.is_empty()).then(|| format!("found-{chosen}")),
                )
                .label(t!("Search actions, views, lessons, settings and scenarios"))
                .attr("placeholder", t!("For example: crash n3, timeout, AppendEntries"))
                .value((*wanted).clone())
                .on_input(type_in)
                .on_key_down(keys),
        )
        .child(
            el("ul")
                .class("found")
                .id("found")
                .role("listbox")
                .label(t!("Results"))
                .children(found.iter().copied().enumerate().map(one)),
        )
        .child(p("hidden-visually").role("status").child(found.first().map(|first| &first.title)))
        .child(found.is_empty().then(|| {
            p("empty")
                .role("status")
                .child(t!("Nothing has this name. Try another word, for example “leader”."))
        }))
        .into()
}

/// The title of a result, and the lines below it. A definition is never cut short.
fn text_of(entry: &Entry) -> Element {
    let Some(leads_to) = &entry.leads_to else {
        let about = (!entry.about.is_empty()).then(|| el("small").child(&entry.about));
        return span("word").child(&entry.title).child(about);
    };
    span("word")
        .child(el("b").attr("translate", "no").child(&entry.title))
        .child(el("small").class("definition").child(&entry.about))
        .child(el("small").class("leads-to").child(leads_to))
}

/// The results, and the place of the one that Enter chooses.
fn results<'a>(index: &'a Index, wanted: &str, place: Option<usize>) -> (Vec<&'a Entry>, usize) {
    let found = found(index, wanted);
    let chosen = place.unwrap_or(0).min(found.len().saturating_sub(1));
    (found, chosen)
}

/// Groups of words with the same meaning. The page uses one of them, but people look for any.
fn synonyms() -> [&'static str; 9] {
    [
        t!(in "words with the same meaning": "node server machine computer replica"),
        t!(in "words with the same meaning": "leader primary master"),
        t!(in "words with the same meaning": "timer timeout"),
        t!(in "words with the same meaning": "crash kill stop fail failure"),
        t!(in "words with the same meaning": "cut partition disconnect isolate"),
        t!(in "words with the same meaning": "members membership add remove configuration"),
        t!(in "words with the same meaning": "write put set store"),
        t!(in "words with the same meaning": "gray grey"),
        t!(in "words with the same meaning": "famous incident postmortem"),
    ]
}

/// Whether a text contains this word, its singular, or a word with the same meaning.
fn contains(text: &str, word: &str, synonyms: &[Vec<String>]) -> bool {
    let singular = word.strip_suffix('s').filter(|word| word.len() > 2).unwrap_or(word);
    let means_the_same = |group: &&Vec<String>| group.iter().any(|other| other == word || other == singular);
    text.contains(singular)
        || synonyms.iter().filter(means_the_same).flatten().any(|other| text.contains(other.as_str()))
}

/// The words of a search. Chinese has no spaces, and most of its words have two characters. So each two neighbours count as a
/// word there, unless a known word begins with them.
fn words<'a>(wanted: &'a str, synonyms: &[Vec<String>]) -> Vec<&'a str> {
    let mut words: Vec<&str> = wanted.split(is_wide).flat_map(str::split_whitespace).collect();
    for chinese in wanted.split(|c| !is_wide(c)) {
        let mut covered = 0;
        for (start, _) in chinese.char_indices() {
            let rest = &chinese[start..];
            let known =
                synonyms.iter().flatten().filter(|word| rest.starts_with(*word)).map(String::len).max();
            let length = known.unwrap_or_else(|| rest.chars().take(2).map(char::len_utf8).sum());
            if start + length > covered {
                words.push(&rest[..length]);
                covered = start + length;
            }
        }
    }
    words
}

/// How many of the words a text lacks. If it has 分裂 and 集群, then the pair 裂集 between them is no word, and does not count.
fn missing(words: &[&str], is_found: impl Fn(&str) -> bool) -> usize {
    let is_seam = |three: &&[&str]| {
        let seam = three[0].chars().next_back().into_iter().chain(three[2].chars().next());
        three[1].starts_with(is_wide) && seam.eq(three[1].chars())
    };
    let seams = words.windows(3).filter(is_seam);
    let needless = seams.filter(|three| is_found(three[0]) && !is_found(three[1]) && is_found(three[2]));
    words.iter().filter(|word| !is_found(word)).count() - needless.count()
}

/// A text as the user would type it. The name of a node can have invisible characters, and people write both “split-brain” and
/// “split brain”.
fn comparable(text: &str) -> String {
    narrowed(text).replace(is_invisible, "").replace('-', " ").to_lowercase()
}

/// Whether an entry defines this very name. People write both “AppendEntries” and “append entries”.
fn defines(entry: &Entry, name: &str) -> bool {
    let letters = |text: &str| text.replace([' ', '_', ','], "");
    entry.leads_to.is_some() && letters(&comparable(&entry.title)) == letters(name)
}

/// The entries that contain these words. If no entry contains all of them, those with the most words. First comes their
/// definition, then the titles that have the words as a phrase or start with the first one, then the other titles, then the descriptions.
pub fn found<'a>(index: &'a Index, wanted: &str) -> Vec<&'a Entry> {
    let Index { entries, english, synonyms } = index;
    let wanted = comparable(&wanted.replace(['。', '，', '、', '？', '！'], " "));
    let words = words(&wanted, synonyms);
    let phrase = wanted.trim();
    let place = |entry: &Entry| {
        if defines(entry, phrase) {
            return (0, 0);
        }
        let title = comparable(&format!("{} {}", entry.title, entry.kind));
        let text = format!("{title} {}", comparable(&entry.about));
        let missing = missing(&words, |word| contains(&text, word, synonyms));
        let place = match words.first() {
            _ if title.starts_with(phrase) => 1,
            _ if words.len() > 1 && title.contains(phrase) => 2,
            Some(first) if title.split(' ').next() == Some(first) => 3,
            _ if words.iter().all(|word| title.contains(word)) => 4,
            _ if words.iter().all(|word| contains(&title, word, synonyms)) => 5,
            _ if text.contains(phrase) => 6,
            _ => 7,
        };
        (missing, place)
    };
    let best_place = |nth: usize, entry| match english.get(nth) {
        Some(english) => place(entry).min(place(english)),
        None => place(entry),
    };
    let mut found: Vec<_> =
        entries.iter().enumerate().map(|(nth, entry)| (best_place(nth, entry), entry)).collect();
    let least = found.iter().map(|((missing, _), _)| *missing).min().unwrap_or(0);
    found.retain(|((missing, _), _)| *missing == least && (least == 0 || least < words.len()));
    found.order_by_key(|(place, _)| *place);
    // In English, a term and the variable for it can have the same name and definition.
    found.dedup_by(|(_, one), (_, other)| {
        one.leads_to.is_some() && (&one.title, &one.about) == (&other.title, &other.about)
    });
    found.into_iter().map(|(_, entry)| entry).take(SHOWN_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_needs_all_words_and_sorts_by_match() {
        let entry = |title: &str, kind| Entry {
            title: title.into(),
            about: String::new(),
            kind,
            leads_to: None,
            does: Msg::Dismiss,
        };
        let entries = [
            entry("See the logs", "View"),
            entry("Logs", "View"),
            entry("Crash n3", "Action"),
            entry("Figure 8", "Scenario"),
        ];
        let index = Index::new(entries.into());
        let titles =
            |wanted: &str| found(&index, wanted).iter().map(|it| it.title.clone()).collect::<Vec<_>>();
        assert_eq!(titles("logs"), ["Logs", "See the logs"]);
        assert_eq!(titles("n3 crash"), ["Crash n3"]);
        assert_eq!(titles("FIG 8"), ["Figure 8"]);
        assert_eq!((titles("").len(), titles("paxos").len()), (4, 0));
    }

    #[test]
    fn a_long_name_is_found_as_it_is_typed_and_as_it_is_copied() {
        let name = "kube-master01.fra.example.com";
        let shown = recraft_i18n::safe_name::safe_name(name);
        assert_ne!(shown, name);
        let crash = |node: &str| Entry {
            title: format!("Crash {node}"),
            about: String::new(),
            kind: "Action",
            leads_to: None,
            does: Msg::Dismiss,
        };
        let index = Index::new(vec![crash("ada"), crash(&shown)]);
        for wanted in [name, &shown] {
            assert_eq!(found(&index, &format!("crash {wanted}"))[0].title, format!("Crash {shown}"));
        }
    }

    #[test]
    fn a_search_knows_descriptions_synonyms_and_plurals() {
        let entry = |title: &str, about: &str| Entry {
            title: title.into(),
            about: about.into(),
            kind: "Action",
            leads_to: None,
            does: Msg::Dismiss,
        };
        let entries = [
            entry("CheckQuorum", "A leader that does not hear from a quorum steps down."),
            entry("Force a timeout on n1", "It asks for votes."),
            entry("Change the members of c1…", "Add any number of nodes."),
            entry("Crash n1", ""),
        ];
        let index = Index::new(entries.into());
        let first = |wanted: &str| found(&index, wanted).first().map(|it| it.title.clone());
        for (wanted, title) in [
            ("step down", "CheckQuorum"),
            ("timeouts", "Force a timeout on n1"),
            ("add two servers", "Change the members of c1…"),
            ("kill n1", "Crash n1"),
        ] {
            assert_eq!(first(wanted).as_deref(), Some(title), "{wanted}");
        }
    }

    #[test]
    fn chinese_entries_are_found_without_spaces_and_by_their_english_names() {
        let entry = |title: &str| Entry {
            title: title.into(),
            about: String::new(),
            kind: "",
            leads_to: None,
            does: Msg::Dismiss,
        };
        let mut index =
            Index::new(["让 n1 崩溃", "让 n3 崩溃", "选举超时", "变更 c1 的成员"].map(entry).into());
        index.add_english(Index::new(
            ["Crash n1", "Crash n3", "Election timeout", "Change members"].map(entry).into(),
        ));
        for (wanted, title) in [
            ("崩溃n3", "让 n3 崩溃"),
            ("让ｎ３崩溃", "让 n3 崩溃"),
            ("kill n3", "让 n3 崩溃"),
            ("成员变更", "变更 c1 的成员"),
            ("超", "选举超时"),
            ("election", "选举超时"),
        ] {
            let titles: Vec<_> = found(&index, wanted).iter().map(|entry| &*entry.title).collect();
            assert_eq!(titles, [title], "{wanted}");
        }
        assert!(found(&index, "快照").is_empty());
        let index = Index::new(["分裂集群", "把集群 c1 分裂", "集群"].map(entry).into());
        assert_eq!(found(&index, "分裂集群").len(), 2);
    }
}
