//! Writes a run as a scenario. When you read it again, you get the same run.

mod commands;
mod environment;
mod pieces;
mod settings;

use std::fmt::Write as _;

use recraft_history::Note;
use recraft_sim::baseline::ManagerSetup;
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::check::{is_request, last_refusal};
use crate::grammar::VERSION;
use crate::model::Present;

pub use commands::command;
pub(crate) use pieces::{list, log};
pub use pieces::{operation, quoted, ranges, set, staged_entry, time};
pub use settings::delay;
pub(crate) use settings::settings;

/// Writes a run as a scenario. If you play it, you get the same setup, and the same commands at the same
/// times. At `until_us` or at the last command, whichever is later, you also get the same state.
///
/// This plays the run once to find the commands that fail or are refused. These commands are written with
/// `try`.
#[must_use]
pub fn write(run: &Run, until_us: u64) -> String {
    write_with_notes(run, until_us, &[])
}

/// The same with a caption for each note. The notes must be in [order](Note::order).
#[must_use]
pub fn write_with_notes(run: &Run, until_us: u64, notes: &[Note]) -> String {
    let mut text = format!("recraft scenario {VERSION}\n\n");
    setup(&mut text, &run.setup, Detail::Full);
    let mut world = World::new(run.setup.clone()).without_checks();
    let mut present = Present { settings: run.setup.settings, network: run.setup.network };
    let caption = |note: &Note| (note.at_us, format!("say {}", quoted(&note.text)));
    let mut notes = notes.iter().peekable();
    let mut lines = Vec::new();
    let same_times = run.commands.chunk_by(|one, next| one.at_us == next.at_us);
    for (timed, nth) in same_times.flat_map(|commands| commands.iter().zip(0..)) {
        while let Some(note) = notes.next_if(|note| (note.at_us, note.commands_before) <= (timed.at_us, nth))
        {
            lines.push(caption(note));
        }
        world.run_until(timed.at_us);
        let trying = if succeeds(&mut world, &timed.command) { "" } else { "try " };
        lines.push((timed.at_us, format!("{trying}{}", command(&timed.command, &mut present))));
    }
    lines.extend(notes.map(caption));
    let mut last_us = None;
    for (at_us, line) in &lines {
        if last_us.replace(*at_us) != Some(*at_us) {
            let _ = writeln!(text, "\nat {}", time(*at_us));
        }
        let _ = writeln!(text, "{line}");
    }
    if lines.iter().all(|(at_us, _)| *at_us < until_us) {
        let _ = writeln!(text, "\nat {}", time(until_us));
    }
    text
}

/// Gives a command to the world. Returns `false` if it fails, or if the leader refuses it. Its line then needs `try`.
pub fn succeeds(world: &mut World, command: &Command) -> bool {
    if world.command(command.clone()).is_err() {
        return false;
    }
    !is_request(command) || last_refusal(world).is_none()
}

/// The commands of a run as lines of a scenario, in order.
#[must_use]
pub fn command_lines(run: &Run) -> Vec<String> {
    let mut present = Present { settings: run.setup.settings, network: run.setup.network };
    run.commands.iter().map(|timed| command(&timed.command, &mut present)).collect()
}

/// The lines of a setup, without its seed and without what is as usual.
#[must_use]
pub fn short_setup(start: &Setup) -> Vec<String> {
    let mut text = String::new();
    setup(&mut text, start, Detail::Short);
    text.lines().map(str::to_owned).collect()
}

/// How much a written setup says.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    Full,
    Short,
}

fn setup(text: &mut String, setup: &Setup, detail: Detail) {
    let _ = writeln!(text, "edition {}", setup.edition);
    if detail == Detail::Full {
        let _ = writeln!(text, "seed {}", setup.seed);
    }
    if !setup.chance.is_shared() {
        let _ = writeln!(text, "chance {}", setup.chance.name());
    }
    for cluster in &setup.clusters {
        let size = cluster.members.len() as u32;
        if detail == Detail::Short && setup.clusters == Setup::one_cluster(size, 0).clusters {
            let _ = writeln!(text, "nodes {size}");
        } else {
            let members = set(&cluster.members);
            let _ =
                writeln!(text, "cluster {} of {members} with {}", cluster.cluster, ranges(&cluster.ranges));
        }
    }
    if !setup.spares.is_empty() {
        let _ = writeln!(text, "spares {}", set(&setup.spares));
    }
    if !setup.names.is_empty() {
        let each = setup.names.written().iter().map(|(node, name)| format!("{node} {}", quoted(name)));
        let _ = writeln!(text, "names {}", each.collect::<Vec<_>>().join(", "));
    }
    let plain = Present::default();
    for setting in settings(&plain.settings, &setup.settings) {
        let _ = writeln!(text, "set {setting}");
    }
    if setup.network != plain.network {
        let _ = writeln!(text, "set {}", settings::network(&plain.network, &setup.network, detail));
    }
    if setup.manager != ManagerSetup::default() {
        let _ = writeln!(text, "manager starts nodes in {}", time(setup.manager.start_us));
    }
    for (node, stage) in setup.stage.iter() {
        let role = if stage.leads { "as leader, " } else { "" };
        let _ = write!(text, "{node} starts {role}with term {}", stage.term);
        if let Some(vote) = stage.vote {
            let _ = write!(text, ", vote {vote}");
        }
        if !stage.log.is_empty() {
            let entries: Vec<String> = stage.log.iter().map(staged_entry).collect();
            let _ = write!(text, ", log {}", entries.join(" "));
        }
        let _ = writeln!(text, ", committed {}", stage.commit);
    }
}
