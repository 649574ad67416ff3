//! The notes in the corner of the stage about rules that are switched off or changed.

use recraft_explain::lines::made_mistakes;
use recraft_explain::words::rulebook::short_name;
use recraft_explain::words::settings::missing_rule;
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::rules::Rule;
use recraft_sim::world::World;

use crate::view::{RuleNotes, View};

/// The stage names at most this many rules that are switched off.
const RULES_MAX: usize = 3;

/// The rules that are off, by deliberate mistakes or by the code of a switch. A mistake that a function overrides is left out.
pub(crate) fn switched_off(world: &World, view: &View) -> Vec<&'static str> {
    let by_code = match view.rule_notes {
        RuleNotes::Hidden => return Vec::new(),
        RuleNotes::Functions => return of_mistakes(made_mistakes(world)),
        RuleNotes::Lines => world.changed_rules().map_or_default(|code| code.rulebook().off),
    };
    by_code.iter().map(short_name).chain(of_mistakes(made_mistakes(world))).take(RULES_MAX).collect()
}

pub(super) fn of_mistakes(mistakes: Mistakes) -> Vec<&'static str> {
    mistakes.iter_all().take(RULES_MAX).map(missing_rule).collect()
}

/// The names of the functions that the reader has written. `None` if switches have written all of the code.
pub(crate) fn changed(world: &World, view: &View) -> Option<Vec<&'static str>> {
    let code = world.changed_rules()?;
    let names: Vec<&str> = match view.rule_notes {
        RuleNotes::Hidden => return None,
        RuleNotes::Functions => code.rules().map(Rule::name).collect(),
        RuleNotes::Lines => code.own_rules().map(Rule::name).collect(),
    };
    if names.is_empty() { None } else { Some(names) }
}
