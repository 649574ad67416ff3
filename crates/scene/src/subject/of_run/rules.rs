//! The notes in the corner of the stage about rules that are switched off or changed.

use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::rules::Rule;
use recraft_rules::book::{Line, Rulebook};
use recraft_sim::world::World;
use recraft_telling::words::rulebook::short_name;
use recraft_telling::words::settings::missing_rule;

/// The stage names at most this many rules that are switched off.
const RULES_MAX: usize = 3;

/// The rules that are off, by deliberate mistakes or by the code of a switch. A mistake that a function overrides is left out.
pub(crate) fn switched_off(world: &World) -> Vec<&'static str> {
    let Some(code) = world.changed_rules() else { return of_mistakes(world.settings().mistakes) };
    let mistakes = world.settings().mistakes;
    let off = Rulebook::of(world.settings(), Some(code)).off;
    let by_code = code.rulebook().off;
    let applies = |line: Line| off.contains(line) && !by_code.contains(line);
    let made = mistakes.iter_all().filter(|&mistake| Line::of_mistake(mistake).is_none_or(applies));
    by_code.iter().map(short_name).chain(made.map(missing_rule)).take(RULES_MAX).collect()
}

pub(super) fn of_mistakes(mistakes: Mistakes) -> Vec<&'static str> {
    mistakes.iter_all().take(RULES_MAX).map(missing_rule).collect()
}

/// The names of the functions that the reader has written. `None` if switches have written all of the code.
pub(crate) fn changed(world: &World) -> Option<Vec<&'static str>> {
    let code = world.changed_rules()?;
    let names: Vec<&str> = code.own_rules().map(Rule::name).collect();
    if names.is_empty() { None } else { Some(names) }
}
