//! Damaged files are read as far as possible, and never make the reader, the timeline or the rules panic.

use recraft_trace::rules::check;
use recraft_trace::{Source, plain};

use crate::story::open;

fn samples() -> Vec<(String, Vec<u8>)> {
    let folder = format!("{}/tests/samples", env!("CARGO_MANIFEST_DIR"));
    let folders = [folder.clone(), format!("{folder}/broken"), format!("{folder}/correct")];
    let files = folders.iter().flat_map(|folder| std::fs::read_dir(folder).expect("there is such a folder"));
    let mut files: Vec<_> = files.map(|file| file.expect("it can be read").path()).collect();
    files.retain(|path| path.is_file());
    files.sort();
    files
        .iter()
        .map(|path| (path.display().to_string(), std::fs::read(path).expect("it can be read")))
        .collect()
}

fn read_and_check(bytes: &[u8]) -> usize {
    let text = plain(bytes.to_vec());
    let Ok(trace) = open(&[Source { name: "damaged", text: &text }]) else { return 0 };
    _ = check(&trace);
    _ = trace.leadership();
    _ = trace.state(trace.events().len() / 2);
    trace.events().len()
}

#[test]
fn an_incomplete_file_is_read_as_far_as_possible() {
    for (name, bytes) in samples().iter().filter(|(name, _)| !name.ends_with(".json")) {
        let all = read_and_check(bytes);
        let half = read_and_check(&bytes[..bytes.len() * 2 / 3]);
        assert!(half > 0 && half < all, "{name}: {half} of {all}");
    }
}

#[test]
#[ignore = "slow"]
fn changed_bytes_do_not_cause_a_panic() {
    const SIGNS: &[u8] = b"09-{}[]\",: \n";
    let mut dice: u64 = 1;
    let mut draw = |below: usize| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(dice >> 33).unwrap_or(0) % below
    };
    for (_, bytes) in samples() {
        for _ in 0..20 {
            let mut bytes = bytes.clone();
            for _ in 0..40 {
                let place = draw(bytes.len());
                if draw(3) == 0 {
                    // A very large number.
                    bytes.splice(place..place, *b"99999999999999999");
                } else {
                    bytes[place] = SIGNS[draw(SIGNS.len())];
                }
            }
            read_and_check(&bytes);
        }
    }
}
