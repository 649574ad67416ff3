//! Prints links of the present version for `tests/links.txt`: presets, and runs of the library with every
//! kind of command. Run this before you release a new version of links, and add the output to the file. Keep
//! the lines that are already there.

use recraft_history::History;
use recraft_scenario::library::{Entry, library};
use recraft_share::origin::hash;
use recraft_share::text::{pack, write};
use recraft_share::{Shared, VERSION};
use recraft_sim::codec::write_run;
use recraft_sim::presets::{Preset, figure_3_script};
use recraft_sim::run::Run;

fn main() {
    println!("# version {VERSION}");
    for preset in Preset::ALL {
        print(preset.run(42), 0);
    }
    print(figure_3_script(7), 6_500_000);
    for entry in library(Entry::all()) {
        print(entry.run().clone(), entry.run().last_command_us());
    }
}

fn print(run: Run, at_us: u64) {
    let mut history = History::new(run);
    history.play_to(at_us);
    let shared = Shared::new(history.run(), history.moment(), history.world());
    let code = shared.write().expect("it is short enough");
    let (packing, packed) = pack(code);
    let commands = shared.run.commands.len();
    let hash = hash(&write_run(&shared.run));
    println!("{} {commands} {} {} {hash}", write(packing, &packed), shared.at.at_us, shared.at.given);
}
