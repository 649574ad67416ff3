//! Decides which lines come from the same running program.
//!
//! Usually each file, or each machine in a file, is one program. But users put several logs one after the other into a file,
//! tools sort the lines of several servers by their times, and a log is rotated into several files.

use std::collections::BTreeMap;

use recraft_i18n::t;

use crate::read::production::part::{Part, are_mixed, overlap};

/// A file with more steps back in time is not a few logs, one after the other.
const PARTS_MAX: usize = 25;

/// The lines of one machine in one file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Origin {
    pub(super) file: u32,
    /// Empty if the lines do not name it.
    pub(super) machine: String,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Program {
    /// The name of its node, as long as no line gives a better one.
    pub(super) placeholder: String,
    /// Whether it has the lines of several servers, so that only a name in a line shows who wrote it.
    pub(super) is_mixed: bool,
    /// Each of them with its place among the parts of this origin.
    pub(super) parts: Vec<(Origin, usize)>,
}

pub(super) struct Sorter<'a> {
    pub(super) parts: &'a BTreeMap<Origin, Vec<Part>>,
    pub(super) file_names: &'a BTreeMap<u32, String>,
    pub(super) usual: &'a dyn Fn(&'a str) -> &'a str,
}

impl<'a> Sorter<'a> {
    pub(super) fn programs(&self) -> Vec<Program> {
        let mut programs: Vec<Program> = Vec::new();
        // The programs that another file can continue: by the name of their machine, or of their log.
        let mut open: BTreeMap<(&str, String), usize> = BTreeMap::new();
        for (origin, parts) in self.parts {
            let places = || (0..parts.len()).map(|place| (origin.clone(), place));
            let whole = Program { parts: places().collect(), ..Program::default() };
            if self.has_several_logs(origin, &whole) {
                programs.extend(places().map(|part| Program { parts: vec![part], ..Program::default() }));
                continue;
            }
            let log = if origin.machine.is_empty() {
                log_name(&self.file_names[&origin.file])
            } else {
                String::new()
            };
            let place = *open.entry((&origin.machine, log)).or_insert(programs.len());
            match programs.get_mut(place) {
                Some(earlier) if self.continues(earlier, origin, &whole) => earlier.parts.extend(whole.parts),
                _ => programs.push(whole),
            }
        }
        for program in &mut programs {
            program.is_mixed = are_mixed(&self.parts_of(program), self.usual);
        }
        self.name(&mut programs);
        programs
    }

    pub(super) fn parts_of(&self, program: &Program) -> Vec<&'a Part> {
        program.parts.iter().map(|(origin, place)| &self.parts[origin][*place]).collect()
    }

    /// Whether the logs of several servers follow each other, each of them whole.
    fn has_several_logs(&self, origin: &Origin, whole: &Program) -> bool {
        let parts = self.parts_of(whole);
        if !(2..=PARTS_MAX).contains(&parts.len()) || parts.iter().any(|part| are_mixed(&[part], self.usual))
        {
            return false;
        }
        // If names or a machine show that it is one server, only its clock has jumped.
        let is_named =
            !origin.machine.is_empty() || parts.iter().all(|part| !part.is_writer || part.has_named_events);
        are_mixed(&parts, self.usual) || (overlap(&parts) && !is_named)
    }

    fn continues(&self, earlier: &Program, origin: &Origin, next: &Program) -> bool {
        let both = [self.parts_of(earlier), self.parts_of(next)].concat();
        if are_mixed(&both, self.usual) {
            return false;
        }
        if !origin.machine.is_empty() {
            return true;
        }
        // The files of different servers often have the same name. The files of one log never have.
        let name = &self.file_names[&origin.file];
        let has_same_name = earlier.parts.iter().any(|(other, _)| self.file_names[&other.file] == *name);
        !has_same_name && !overlap(&both)
    }

    /// A placeholder has no number of its own, because it would look like the id of a node.
    fn name(&self, programs: &mut [Program]) {
        let wish = |program: &Program| {
            let (Origin { file, machine }, _) = &program.parts[0];
            let file_name = self.file_names[file].rsplit(['/', '\\']).next().unwrap_or_default();
            if machine.is_empty() { file_name.replace(char::is_control, "\u{fffd}") } else { machine.clone() }
        };
        let is_writer = |program: &Program| self.parts_of(program).iter().any(|part| part.is_writer);
        let writers = programs.iter().filter(|program| is_writer(program)).count();
        let mut wishes: BTreeMap<String, usize> = BTreeMap::new();
        for program in programs.iter() {
            *wishes.entry(wish(program)).or_default() += 1;
        }
        let mut lettered = 0;
        for program in programs {
            let wish = wish(program);
            let has_machine = !program.parts[0].0.machine.is_empty();
            program.placeholder = if writers == 1 && is_writer(program) && !has_machine {
                t!("this server").into()
            } else if wishes[&wish] == 1 && !wish.is_empty() {
                wish
            } else {
                lettered += 1;
                t!("server {letter}", letter = letters(lettered))
            };
        }
    }
}

/// A, B, … Z, AA, AB, … for the numbers from 1.
fn letters(mut number: usize) -> String {
    let mut letters = String::new();
    while number > 0 {
        number -= 1;
        letters.insert(0, char::from(b'A' + (number % 26) as u8));
        number /= 26;
    }
    letters
}

/// The name of a file without what rotation adds: `m1.log.2.gz`, `m1.log-20260101` and `m1-1767261600.log` belong to `m1`.
fn log_name(path: &str) -> String {
    const TIME_DIGITS_MIN: usize = 8;
    let folder_length = path.rfind(['/', '\\']).map_or(0, |place| place + 1);
    let (folder, file) = path.split_at(folder_length);
    let name = match file.find(".log") {
        Some(end) => &file[..end],
        None => file.trim_end_matches(".gz"),
    };
    let is_of_time = |c: char| c.is_ascii_digit() || "-_.TZ".contains(c);
    let is_time = |rest: &str| {
        let has_year_or_seconds = rest.bytes().skip(1).take(4).filter(u8::is_ascii_digit).count() == 4;
        has_year_or_seconds
            && rest.chars().all(is_of_time)
            && rest.bytes().filter(u8::is_ascii_digit).count() >= TIME_DIGITS_MIN
    };
    let end = name.match_indices(['-', '_']).map(|(place, _)| place).find(|place| is_time(&name[*place..]));
    format!("{folder}{}", &name[..end.unwrap_or(name.len())])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_one_log_have_the_same_name() {
        for file in [
            "a/vault-1.log.2.gz",
            "a/vault-1.log-20260101",
            "a/vault-1-1767261600.log",
            "a/vault-1-2026-01-01T10-00-00.000.log",
        ] {
            assert_eq!(log_name(file), "a/vault-1", "{file}");
        }
        assert_eq!(log_name("ip-10-100-200-123.log"), "ip-10-100-200-123");
        assert_eq!([letters(1), letters(26), letters(28)], ["A", "Z", "AB"]);
    }
}
