//! The entries of splits and merges have one name each: the letter that their cells show.

use recraft_explain::words::settings::missing_rule;
use recraft_protocol::mistakes::Mistake;
use recraft_scene::compose::still;
use recraft_scene::view::View;

use crate::access::painted;
use crate::check::Check;

/// Whether a text has a name of the paper, other than to introduce its letter.
fn has_second_name(text: &str) -> bool {
    let names = [("J", "C_joint"), ("N", "C_new"), ("P", "C_TX"), ("A", "C_abort")];
    names.iter().any(|(letter, name)| text.replace(&format!("{letter} ({name})"), "").contains(name))
}

pub(crate) fn captions_and_questions_call_an_entry_by_its_letter() -> Check {
    Check::of_steps(500, |step, found| found.push(has_second_name(&step.text).then(|| step.text.clone())))
}

pub(crate) fn figures_call_an_entry_by_its_letter() -> Check {
    Check::of_steps(1_000, |step, found| {
        if !step.name.contains("split") && !step.name.contains("merg") {
            return;
        }
        for (text, ..) in painted(&still(&step.world, &View::sized(760.0, 400.0)), |_| true).texts {
            found.push(has_second_name(&text).then_some(text));
        }
    })
}

#[test]
fn a_rule_that_is_off_calls_an_entry_by_its_letter() {
    for mistake in Mistake::ALL {
        assert!(!has_second_name(missing_rule(mistake)), "{mistake:?}");
    }
}
