//! Reads the samples in the files, and looks for sentences that two programs could have written.

use super::*;

fn files() -> impl Iterator<Item = &'static str> {
    FILES.into_iter().flatten().copied()
}

#[test]
fn each_sample_is_read_by_the_sentence_above_it() {
    for file in files() {
        let (mut above, mut samples) = (None, 0);
        for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with(['#', '+', '?'])) {
            match line.strip_prefix("    ") {
                None => {
                    above =
                        Some(sentence(line).unwrap_or_else(|| panic!("no meaning: {line}")).interpretation);
                }
                Some(sample) => {
                    assert_eq!(read(sample).map(|said| said.interpretation), above, "{sample}");
                    samples += 1;
                }
            }
        }
        assert!(samples > 0, "no sample: {file}");
    }
}

/// A line that fits a sentence.
fn line_of(sentence: &Sentence) -> String {
    let value = |hole: Hole| match hole {
        Hole::Term | Hole::TermBefore | Hole::OldTerm | Hole::Commit | Hole::Last | Hole::LastTerm => "7",
        Hole::PeerLast | Hole::PeerLastTerm => "6",
        Hole::Leader | Hole::OldLeader | Hole::Peer | Hole::Vote => "b2",
        Hole::Any | Hole::Facts => "x",
        _ => "a1",
    };
    let words = sentence.parts.iter().map(|part| match part {
        Part::Text(text) => text,
        Part::Hole(hole) => value(*hole),
        Part::Gap => " and ",
    });
    words.collect()
}

/// The programs that could have written a line. The last file is about the machines of all programs.
fn writers(line: &str) -> Vec<usize> {
    let systems = &programs()[..programs().len() - 1];
    let fits = |(place, program): (usize, &Program)| program.say(line, false).map(|_| place);
    systems.iter().enumerate().filter_map(fits).collect()
}

#[test]
fn no_sentence_fits_another_program() {
    for (place, (file, program)) in files().zip(programs()).enumerate().take(programs().len() - 1) {
        for sentence in &program.sentences {
            let line = line_of(sentence);
            let interpretation = program.say(&line, false).map(|said| said.interpretation);
            assert_eq!(
                interpretation,
                Some(sentence.interpretation),
                "an earlier sentence hides this one: {line}"
            );
            assert_eq!(writers(&line), [place], "another program says this, too: {line}");
        }
        for sample in file.lines().filter_map(|line| line.strip_prefix("    ")) {
            let (text, _) = crate::read::production::text::unwrap(sample);
            assert_eq!(writers(&text), [place], "another program says this, too: {sample}");
        }
    }
}
