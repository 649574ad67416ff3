//! What was left out of a trace, in words.

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{t, tn};

use crate::read::Dropped;

pub(super) fn notice(dropped: &Dropped) -> String {
    let Dropped { events, fields, file, line, field, .. } = dropped;
    let mut sentences = Vec::new();
    if *events > 0 {
        sentences.push(tn!(*events, "{count} event was left out.", "{count} events were left out."));
    }
    if *fields > 0 {
        sentences.push(tn!(*fields, "{count} field was left out.", "{count} fields were left out."));
    }
    sentences.push(match field {
        Some(field) => t!("First problem: line {line} of “{file}” has no valid field “{field}”.", line, file, field),
        None => t!(
            "First problem: line {line} of “{file}” is not valid JSON. Perhaps it is cut off, or several programs wrote at the same time.",
            line,
            file
        ),
    });
    paragraph(&sentences)
}
