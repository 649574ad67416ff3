//! Two artificial languages for tests. The first is English with accented letters, and a third longer. It can
//! still be read. It shows texts that do not come from a message file, and texts that do not fit. The second
//! is the same, but written from right to left.

use std::collections::BTreeSet;

use recraft_translations::Language;
use recraft_translations::po::Message;
use recraft_translations::scenarios::references;
use recraft_translations::table::with_arguments;

/// The codes of these languages in the Unicode project. The second is written from right to left.
const NAMES: [&str; 2] = ["en-XA", "ar-XB"];

const PLAIN: &str = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
const OTHER: &str = "áƀçðéƒĝĥîĵķļɱñóþǫŕšţûṽŵẋýžÅƁÇÐÉƑĜĤÎĴĶĻṀÑÖÞǪŔŠŢÛṼŴẊÝŽ";

/// Creates both languages from English. `texts` are those of the scenarios.
pub(super) fn languages(english: &Language, texts: &BTreeSet<String>) -> Vec<Language> {
    NAMES
        .iter()
        .map(|&name| Language {
            name: name.to_owned(),
            // Without a name, the page does not offer them.
            own_name: String::new(),
            messages: english.messages.iter().map(changed).collect(),
            scenarios: texts.iter().map(|text| (text.clone(), longer_caption(text))).collect(),
            ..english.clone()
        })
        .collect()
}

fn changed(message: &Message) -> Message {
    let has_arguments = !message.flags.is_empty();
    let english = std::iter::once(&message.id).chain(&message.plural);
    let translations =
        english.map(|text| if has_arguments { longer(text) } else { longer_as_it_is(text) }).collect();
    Message { translations, ..message.clone() }
}

fn longer(text: &str) -> String {
    // The names of arguments must not change.
    let mut kept = Vec::new();
    let shell = with_arguments(text, |name| {
        kept.push(format!("{{{name}}}"));
        "\u{1}".to_owned()
    });
    let changed = longer_as_it_is(&shell.unwrap_or_default());
    let kept = kept.into_iter().chain([String::new()]);
    changed.split('\u{1}').zip(kept).map(|(part, argument)| format!("{part}{argument}")).collect()
}

/// A text of a scenario. Its names and links must still work.
fn longer_caption(text: &str) -> String {
    let mut longer = longer_as_it_is(text);
    for reference in references(text) {
        let changed: String = reference.chars().map(accented).collect();
        longer = longer.replace(&changed, reference);
    }
    longer
}

fn longer_as_it_is(text: &str) -> String {
    let changed: String = text.chars().map(accented).collect();
    let more = text.chars().filter(char::is_ascii_alphabetic).count() / 3;
    let (body, space) = changed.split_at(changed.trim_end().len());
    format!("{body}{}{space}", "·".repeat(more))
}

fn accented(letter: char) -> char {
    let place = PLAIN.chars().position(|plain| plain == letter);
    place.and_then(|place| OTHER.chars().nth(place)).unwrap_or(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_letter_changes_and_arguments_stay() {
        assert_eq!(PLAIN.chars().count(), OTHER.chars().count());
        assert!(OTHER.chars().all(|letter| !letter.is_ascii()));
        assert_eq!(longer("{node} leads {x}, no"), "{node} ļéáðš {x}, ñó··");
        assert_eq!(longer("leads {{{x}}}"), "ļéáðš {{{x}}}·");
        assert_eq!(longer_as_it_is("Try {this} "), "Ţŕý {ţĥîš}·· ");
        assert_eq!(longer_caption("{boss} has [it](entry 2)"), "{boss} ĥáš [îţ](entry 2)····");
    }
}
