//! The text of a link to a run, and the code in it.

use recraft_share::library::LibraryRun;
use recraft_share::origin::Origin;
use recraft_share::text::{pack, read, unpack, write};
use recraft_share::{BODY_MAX, LinkError, Packing, Shared};
use recraft_sim::presets::{Preset, figure_3_script};

/// How long an artificial run is played, and with how many steps. This checks that a user can play the run of
/// a link.
const UNTIL_US: u64 = 50_000;
const STEPS: usize = 500;

/// Reads the bytes as the text of a link, and as the unpacked code of a link. A valid run must stay the same
/// when it is written and read again.
pub fn check(data: &[u8]) {
    let story = LibraryRun { name: "s".into(), run: figure_3_script(1) };
    if let Ok(text) = core::str::from_utf8(data) {
        match read(text).and_then(|(packing, packed)| unpack(packing, packed)) {
            Ok(code) => {
                assert!(code.len() <= BODY_MAX.max(data.len()), "it unpacks to {} bytes", code.len());
                again(&code, &story);
            }
            Err(bad) => assert!(!bad.to_string().is_empty()),
        }
    }
    again(data, &story);
    // Browsers unpack any data.
    let _ = unpack(Packing::Deflated, data.to_vec());
}

fn again(code: &[u8], story: &LibraryRun) {
    let Ok(shared) = read_code(code, story) else { return };
    match shared.write() {
        Ok(code) => {
            let (packing, packed) = pack(code);
            let text = write(packing, &packed);
            let (packing, packed) = read(&text).expect("what was written is read");
            let again = unpack(packing, packed).and_then(|code| read_code(&code, story));
            let mut again = again.expect("what was written is read");
            // The origin can differ: the same setup can also come from a preset.
            again.origin = shared.origin.clone();
            assert_eq!(again, shared);
        }
        // An earlier link contains only the name of its scenario. A new one contains the whole run, and can become too
        // long.
        Err(bad) => assert_eq!(bad, LinkError::TooLong),
    }
    play(&shared);
}

fn read_code(code: &[u8], story: &LibraryRun) -> Result<Shared, LinkError> {
    Shared::read(code, std::slice::from_ref(story))
}

fn play(shared: &Shared) {
    if matches!(shared.origin, Origin::Preset(Preset::Hundred | Preset::TenByTen)) {
        return; // These presets are slow.
    }
    let mut world = recraft_sim::world::World::new(shared.run.setup.clone());
    for timed in shared.run.commands.iter().take(20).filter(|timed| timed.at_us <= UNTIL_US) {
        advance(&mut world, timed.at_us);
        let _ = world.command(timed.command.clone());
    }
    advance(&mut world, UNTIL_US);
}

fn advance(world: &mut recraft_sim::world::World, until_us: u64) {
    for _ in 0..STEPS {
        if world.next_event_us().is_none_or(|next| next > until_us) || !world.step() {
            break;
        }
    }
}
