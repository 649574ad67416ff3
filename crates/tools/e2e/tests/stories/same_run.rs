//! The same seed and the same commands must give the same run in every browser and natively.

use recraft_e2e::in_each_browser;
use recraft_history::Moment;
use recraft_search::explore::{Campaign, Knobs};
use recraft_share::{Shared, text};
use recraft_sim::chance::Chance;
use recraft_sim::presets::{Preset, figure_3_script};
use recraft_sim::run::Run;
use serde_json::json;

use super::host::{ask, frame, open};

/// How many random runs with many faults there are for each kind of chance.
const RANDOM_RUNS: u64 = 12;

/// Runs with different features, and the time at which their states are compared.
fn runs() -> Vec<(Run, u64)> {
    let presets = Preset::ALL.into_iter().map(|preset| (preset.run(1), 10_000_000));
    let random = Chance::ALL.into_iter().flat_map(|chance| {
        let campaign =
            Campaign { knobs: Knobs { chance, ..Knobs::default() }, ..Campaign::new(7, RANDOM_RUNS) };
        (0..RANDOM_RUNS).map(move |nth| campaign.explore(nth)).map(|end| (end.run, end.world.now_us()))
    });
    presets.chain([(figure_3_script(1), 12_000_000)]).chain(random).collect()
}

/// The code of a link to this moment of a run, and the hash of the state at that moment.
fn link(run: Run, at_us: u64) -> (String, String) {
    let world = run.play(at_us);
    let at = Moment { at_us, given: run.commands.len() };
    let code = Shared::new(run, at, &world).write().expect("the run is short enough for a link");
    let (packing, packed) = text::pack(code);
    (text::write(packing, &packed), format!("{:016x}", world.state_hash()))
}

#[test]
fn runs_end_in_the_same_states_in_the_browser_and_natively() {
    // The hash has the timers and the messages on their way. Any other hidden difference needs time to become visible.
    let twice = |(run, at_us): (Run, u64)| [link(run.clone(), at_us), link(run, at_us + 2_000_000)];
    let links: Vec<_> = runs().into_iter().flat_map(twice).collect();
    in_each_browser(|page| {
        open(page, "same-run", "<recraft-lab id=a preset=three></recraft-lab>")?;
        frame(page, "#a")?;
        for (link, hash) in &links {
            let state = ask(page, "#a", &format!("load({{ link: 'r={link}' }})"))?;
            assert_eq!(state["hash"], json!(hash), "{link}: {state}");
        }
        Ok(())
    });
}
