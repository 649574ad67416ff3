//! `recraft explore --rules` begins with the short runs of the page's check. They are not part of the numbered series.

use std::path::Path;

use recraft_explain::words::recap::recap;
use recraft_explain::words::violations;
use recraft_i18n::NUMBERS;
use recraft_search::explore::hunt::Found;
use recraft_search::explore::rule_check::RuleCheck;

use super::save_run;

/// Plays the short runs, and says what they show. Returns whether none of them has failed.
pub(super) fn pass(rules: &str, seed: u64, directory: Option<&Path>) -> bool {
    let check = RuleCheck::new(rules, seed);
    let Some(find) = check.play_short_runs(&mut |_| {}) else {
        let runs = check.effort().short();
        if runs > 0 {
            eprintln!("{runs} short runs with few nodes: none has failed");
        }
        return true;
    };
    let world = find.run.play(find.at_us);
    let violation = world.checks().first_violation();
    let what = match &find.what {
        Found::Lost(what) | Found::Stuck(what) => what.clone(),
        Found::Violated(_) | Found::Shown(_) => {
            violation.map_or_default(|violation| violations::with_name(violation, NUMBERS))
        }
    };
    eprintln!("a short run with {} nodes fails: {what}", world.everyone().len());
    for sentence in recap(&world) {
        eprintln!("  {sentence}");
    }
    if let Some(directory) = directory {
        let property = violation.map(|violation| violation.property);
        eprint!("{}", save_run(directory, &format!("{seed}-short"), &find.run, find.at_us, property));
    }
    false
}
