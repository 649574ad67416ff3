//! The text of a scenario. `recraft check` and `recraft run` read any file.

use recraft_scenario::parse;

/// How long an artificial scenario is played, in simulated microseconds.
const UNTIL_US: u64 = 300_000;

/// Reads the text. If it is a valid scenario, plays a part of it and writes the run as a scenario again. This
/// text must be valid, too.
pub fn check(data: &[u8]) {
    let Ok(text) = core::str::from_utf8(data) else { return };
    match parse(text) {
        Err(errors) => {
            assert!(!errors.is_empty(), "it is refused without a reason");
            errors.iter().for_each(|error| drop(error.to_string()));
        }
        Ok(scenario) => {
            let mut player = recraft_scenario::player::Player::new(&scenario);
            for _ in 0..8 {
                if player.world().now_us() > UNTIL_US || !player.step() {
                    break;
                }
            }
            let report = player.finish();
            let told = recraft_scenario::write(&report.run, UNTIL_US);
            if let Err(errors) = parse(&told) {
                panic!("what was written is not read: {errors:?}\n{told}");
            }
        }
    }
}
