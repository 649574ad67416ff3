//! What the output of `go test` says about each failure.
//!
//! With `-v`, the sentences of a test come before its line `--- FAIL`, and otherwise after it. What a test or a server
//! prints itself always comes before. A test that ends its whole program has no such line.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};

use crate::student_raft::race;
use crate::student_raft::report::printable;

/// Only the beginning of a longer line is read, in bytes.
const LINE_MAX: usize = 20_000;
/// The same for a word in a sentence of the tester, in characters.
const WORD_MAX: usize = 40;

/// The folders and files of a course that students do not write.
const COURSE_FOLDERS: [&str; 5] = ["labrpc", "labgob", "rpc", "tester1", "main"];
const COURSE_FILES: [&str; 5] = ["config.go", "test.go", "proxy.go", "persister.go", "server.go"];

/// A panic or a data race.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Incident {
    pub(super) message: String,
    /// The first line of its stack that is in the student's code: `raft/raft.go:12`.
    pub(super) place: Option<String>,
    /// Without a stack, a program has only printed the word.
    has_stack: bool,
}

/// What was printed during one test.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Clues {
    /// Why the tester has given up.
    pub(super) sentence: Option<String>,
    pub(super) panic: Option<Incident>,
    pub(super) race: Option<Incident>,
}

#[derive(Debug, Default)]
pub(super) struct Output {
    /// For each test: its first failure.
    pub(super) failed: BTreeMap<String, Clues>,
    /// The test that ended its whole program.
    pub(super) aborted: Option<Clues>,
    /// A server that has its own process can panic in a test that passes.
    pub(super) unnoticed_panic: Option<Incident>,
    /// The same for a data race. Go lets a test fail only for a race in its own process.
    pub(super) unnoticed_race: Option<Incident>,
    /// The course prints this only once, but it concerns all tests.
    pub(super) lower_case_field: Option<String>,
    /// The packages whose tests have run.
    pub(super) packages: Vec<String>,
    /// The first package whose tests could not start.
    pub(super) unbuilt: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stack {
    Panic,
    Race,
}

struct Reader<'a> {
    /// The folder that contains the packages of the course.
    root: &'a Path,
    output: Output,
    /// The clues since the last test ended.
    pending: Clues,
    /// The test whose line `--- FAIL` the present lines follow.
    failing: Option<String>,
    /// The stack in which the student's code is still looked for.
    stack: Option<Stack>,
    /// Whether the program of the tests has said how it ends.
    has_ended: bool,
    /// Whether the tester has printed `Fatal: `, but not its sentence yet.
    awaits_sentence: bool,
    /// The last line, if Go's package `log` has printed it.
    logged: Option<String>,
}

/// Copies the output as it comes, also half a line, and reads it.
pub(super) fn pass_on(mut from: impl Read, mut to: impl Write, root: &Path) -> Output {
    let mut reader = Reader {
        root,
        output: Output::default(),
        pending: Clues::default(),
        failing: None,
        stack: None,
        has_ended: false,
        awaits_sentence: false,
        logged: None,
    };
    let mut line = Vec::new();
    let mut buffer = [0; 1 << 14];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        let _ = to.write_all(&buffer[..length]).and_then(|()| to.flush());
        for &byte in &buffer[..length] {
            if byte == b'\n' {
                reader.line(String::from_utf8_lossy(&line).trim_end());
                line.clear();
            } else if line.len() < LINE_MAX {
                line.push(byte);
            }
        }
    }
    // A script can start the program of the tests itself. Then no line follows a panic.
    if reader.pending.panic.as_ref().is_some_and(|panic| panic.has_stack) {
        reader.end_package();
    }
    reader.keep_race();
    reader.output
}

impl Reader<'_> {
    fn clues(&mut self) -> &mut Clues {
        match self.failing.as_ref().and_then(|name| self.output.failed.get_mut(name)) {
            Some(clues) => clues,
            None => &mut self.pending,
        }
    }

    /// The order of the cases matters: Go's own lines end whatever a test or a server was printing.
    fn line(&mut self, line: &str) {
        let text = line.trim_start();
        let logged = std::mem::replace(&mut self.logged, without_date(line).map(printable));
        self.note_package(line);
        if let Some((_, rest)) = line.split_once("--- FAIL: ") {
            self.fail(rest.split([' ', '/']).next().unwrap_or_default());
        } else if ["=== RUN", "--- PASS", "... Passed"].iter().any(|start| text.starts_with(start)) {
            self.pass();
            self.has_ended = false;
        } else if line == "PASS" || line == "FAIL" || line.starts_with("ok  \t") {
            self.pass();
            self.has_ended = line == "FAIL";
        } else if line.starts_with("FAIL\t") {
            self.has_ended |= line.ends_with(" failed]");
            self.end_package();
        } else if line.starts_with("panic: ") || line.starts_with("fatal error: ") {
            self.panic(line);
        } else if let Some(warning) = race::warning(line) {
            self.failing = None;
            self.stack = Some(Stack::Race);
            self.pending.race.get_or_insert_with(|| Incident::new(warning));
        } else if line.starts_with("labgob error: lower-case field") {
            self.output.lower_case_field.get_or_insert_with(|| printable(line));
        } else if let Some((_, rest)) = line.split_once("Fatal: ") {
            self.failing = None;
            self.fatal(rest);
        } else if self.awaits_sentence {
            self.fatal(line);
        } else if let Some(at) = line.find("apply error: ") {
            self.failing = None;
            self.pending.sentence.get_or_insert_with(|| quoted(&line[at..]));
        } else if line.starts_with("exit status ") {
            // `log.Fatalf` prints a line, and ends the program.
            if self.pending.sentence.is_none() && self.pending.panic.is_none() {
                self.pending.sentence = logged;
            }
        } else if let Some(sentence) = sentence_of_test(line) {
            // Go adds this after the sentence that says more.
            if !sentence.starts_with("race detected") {
                self.clues().sentence = Some(quoted(sentence));
            }
        } else {
            self.stack_line(text);
        }
    }

    /// Go ends each package with a line such as `ok  \tlab/raft\t2.1s` or `FAIL\tlab/raft [build failed]`.
    fn note_package(&mut self, line: &str) {
        let Some(("ok  " | "FAIL", rest)) = line.split_once('\t') else { return };
        let package = printable(rest.split(['\t', ' ']).next().unwrap_or_default());
        if line.ends_with(" failed]") {
            self.output.unbuilt.get_or_insert(package);
        } else if !self.output.packages.contains(&package) {
            self.output.packages.push(package);
        }
    }

    fn fail(&mut self, name: &str) {
        let clues = std::mem::take(&mut self.pending);
        self.output.failed.entry(name.to_owned()).or_insert(clues);
        self.failing = Some(name.to_owned());
        self.awaits_sentence = false;
        self.stack = None;
    }

    /// MIT's tester prints the word, the sentence and the line break one by one. Servers can log between them.
    fn fatal(&mut self, text: &str) {
        let logged = text.match_indices("20").find(|(at, _)| without_date(&text[*at..]).is_some());
        let sentence = logged.map_or(text, |(at, _)| &text[..at]);
        self.awaits_sentence = sentence.is_empty();
        if !self.awaits_sentence {
            self.pending.sentence = Some(quoted(sentence));
        }
    }

    /// Keeps a race that belongs to no failed test.
    fn keep_race(&mut self) {
        if let Some(race) = self.pending.race.take() {
            self.output.unnoticed_race.get_or_insert(race);
        }
    }

    fn pass(&mut self) {
        self.keep_race();
        if let Some(panic) = std::mem::take(&mut self.pending).panic
            && panic.has_stack
        {
            self.output.unnoticed_panic.get_or_insert(panic);
        }
        self.failing = None;
        self.stack = None;
    }

    fn end_package(&mut self) {
        if self.has_ended {
            self.keep_race();
        }
        let clues = std::mem::take(&mut self.pending);
        if !std::mem::take(&mut self.has_ended) {
            self.output.aborted = Some(clues);
        }
        self.failing = None;
    }

    fn panic(&mut self, line: &str) {
        // Go names a test that panics in its own goroutine, and then panics again.
        let (message, is_named) = match line.split_once(" [recovered") {
            Some((message, _)) => (message, self.failing.is_some()),
            None => (line, false),
        };
        if is_named {
            self.has_ended = true;
        } else {
            self.failing = None;
        }
        if message.contains("test timed out") || message.contains("all goroutines are asleep") {
            // These stacks are those of the tester, which waits.
            self.stack = None;
            self.clues().sentence = Some(printable(message));
        } else if self.clues().panic.as_ref().is_none_or(|panic| !panic.has_stack) {
            self.stack = Some(Stack::Panic);
            self.clues().panic = Some(Incident::new(message));
        }
    }

    fn stack_line(&mut self, text: &str) {
        let Some(stack) = self.stack else { return };
        let file = file_of_frame(text);
        let mut place = None;
        if let Some((file, line)) = &file
            && let Ok(own) = file.strip_prefix(self.root)
            && is_students(own)
        {
            place = Some(printable(&format!("{}:{line}", own.display())));
        }
        let clues = self.clues();
        let Some(incident) = (if stack == Stack::Panic { &mut clues.panic } else { &mut clues.race }) else {
            return;
        };
        incident.has_stack |= file.is_some();
        if incident.place.is_none() {
            incident.place = place;
        }
        // The stacks of other goroutines follow. In a race, the second one is just as guilty.
        let is_over = match stack {
            Stack::Panic => incident.has_stack && (text.is_empty() || text.starts_with("created by ")),
            Stack::Race => text.starts_with("Goroutine ") || text.starts_with("====="),
        };
        if is_over {
            self.stack = None;
        }
    }
}

impl Incident {
    fn new(message: &str) -> Self {
        Self { message: printable(message), place: None, has_stack: false }
    }
}

/// A sentence can contain a command of thousands of characters, and say only after it what went wrong.
fn quoted(sentence: &str) -> String {
    let short = |word: &str| match word.char_indices().nth(WORD_MAX) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    };
    printable(&sentence.split(' ').map(short).collect::<Vec<_>>().join(" "))
}

/// The text of `    config.go:594: text`.
fn sentence_of_test(line: &str) -> Option<&str> {
    let (file, rest) = line.strip_prefix([' ', '\t'])?.trim_start().split_once(".go:")?;
    let (number, text) = rest.split_once(": ")?;
    let is_place = !file.contains(' ') && number.parse::<u32>().is_ok();
    if is_place { Some(text) } else { None }
}

/// The text of `2026/01/31 12:00:00 text`.
fn without_date(line: &str) -> Option<&str> {
    let (date, rest) = line.split_once(' ')?;
    let (_, text) = rest.split_once(' ')?;
    let is_date = date.len() == 10 && date.split('/').filter(|part| part.parse::<u16>().is_ok()).count() == 3;
    if is_date { Some(text) } else { None }
}

/// The file and line of `/home/me/raft.go:12 +0x1d`.
fn file_of_frame(text: &str) -> Option<(PathBuf, u32)> {
    let (stem, rest) = text.rsplit_once(".go:")?;
    let line = rest.split(' ').next()?.parse().ok()?;
    Some((PathBuf::from(format!("{stem}.go")), line))
}

/// `file` begins with its package.
fn is_students(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    // In the labs that build on Raft, students write `server.go`.
    let is_service = name == "server.go" && !file.starts_with("raft1");
    let is_given = COURSE_FILES.contains(&&*name) || name.ends_with("_test.go");
    !COURSE_FOLDERS.iter().any(|folder| file.starts_with(folder)) && (is_service || !is_given)
}

#[cfg(test)]
mod tests {
    use super::*;

    const STACK: &str = "
goroutine 7 [running]:
panic({0x5, 0x6})
\t/usr/lib/go/src/runtime/panic.go:884 +0x212
lab/labgob.Encode()
\t/lab/src/labgob/labgob.go:30 +0x1
lab/raft.(*Raft).save(...)
\t/lab/src/raft/raft.go:12
lab/raft.(*Raft).Start(0xc0)
\t/lab/src/raft/raft.go:99 +0x1d
";

    fn read(text: &str) -> Output {
        let mut copy = Vec::new();
        let output = pass_on(text.as_bytes(), &mut copy, Path::new("/lab/src"));
        assert_eq!(copy, text.as_bytes());
        output
    }

    #[test]
    fn each_failure_gets_its_own_sentence() {
        for text in [
            "--- FAIL: TestA (1s)\n    a.go:1: first\n--- FAIL: TestB (1s)\n    a.go:2: second\n",
            "=== RUN   TestA\n    a.go:1: first\n--- FAIL: TestA (1s)\n=== RUN   TestB\n    a.go:2: second\n--- FAIL: TestB (1s)\n",
            "warningFatal: 2026/01/31 12:00:00 noise\nfirst\n--- FAIL: TestA (1s)\nFatal: second2026/01/31 12:00:00 noise\n--- FAIL: TestB (1s)\n",
            "Fatal: first\n        /lab/src/raft/test.go:3\n--- FAIL: TestA (1s)\nFatal: second\n--- FAIL: TestB (1s)\n",
        ] {
            let output =
                read(&format!("{text}FAIL\n2026/01/31 12:00:00 noise\nexit status 1\nFAIL\traft\t1s\n"));
            let sentences: Vec<_> = output.failed.values().map(|clues| clues.sentence.as_deref()).collect();
            assert_eq!(sentences, [Some("first"), Some("second")], "{text}");
            assert_eq!(output.aborted, None, "{text}");
        }
    }

    #[test]
    fn a_panic_has_the_first_line_of_the_student() {
        let named = read(&format!(
            "--- FAIL: TestA (1s)\npanic: oh [recovered]\n\tpanic: oh\n{STACK}FAIL\traft\t1s\n"
        ));
        let server =
            read(&format!("panic: oh\n{STACK}Fatal: none\n--- FAIL: TestA (1s)\nFAIL\nFAIL\traft\t1s\n"));
        let aborted =
            read(&format!("--- FAIL: TestA (1s)\npanic: oh\n{STACK}exit status 2\nFAIL\traft\t1s\n"));
        let unnoticed = read(&format!("panic: oh\n{STACK}  ... Passed --\nPASS\n"));
        assert_eq!((&named.aborted, &server.aborted, &aborted.failed["TestA"].panic), (&None, &None, &None));
        for panic in [
            &named.failed["TestA"].panic,
            &server.failed["TestA"].panic,
            &aborted.aborted.unwrap().panic,
            &unnoticed.unnoticed_panic,
        ] {
            let panic = panic.as_ref().unwrap();
            assert_eq!((&*panic.message, panic.place.as_deref()), ("panic: oh", Some("raft/raft.go:12")));
        }
        assert_eq!(read("panic: only a word of the student\nPASS\n").unnoticed_panic, None);
    }

    #[test]
    fn a_long_command_does_not_hide_the_end_of_the_sentence() {
        let output = read(&format!("Fatal: one({}) failed\n--- FAIL: TestA (1s)\n", "x".repeat(5_000)));
        assert_eq!(output.failed["TestA"].sentence, Some(format!("one({}… failed", "x".repeat(36))));
    }

    #[test]
    fn the_packages_are_known() {
        let output = read("ok  \tlab/a\t1s\nFAIL\tlab/b [build failed]\nFAIL\tlab/c\t1s\nok  \tlab/a\t1s\n");
        assert_eq!(output.packages, ["lab/a", "lab/c"]);
        assert_eq!(output.unbuilt.as_deref(), Some("lab/b"));
    }

    #[test]
    fn a_timeout_blames_no_line() {
        let clues =
            read(&format!("panic: test timed out after 10m0s\n{STACK}FAIL\traft\t600s\n")).aborted.unwrap();
        assert_eq!(
            (clues.sentence.as_deref(), clues.panic),
            (Some("panic: test timed out after 10m0s"), None)
        );
    }

    #[test]
    fn a_fatal_line_of_the_log_is_the_sentence() {
        for (text, sentence) in [
            ("2026/01/31 12:00:00 apply error: 3\n2026/01/31 12:00:00 noise\n", "apply error: 3"),
            ("2026/01/31 12:00:00 nil snapshot\n", "nil snapshot"),
        ] {
            let output = read(&format!("{text}exit status 1\nFAIL\traft\t1s\n"));
            assert_eq!(output.aborted.unwrap().sentence.as_deref(), Some(sentence));
        }
        assert_eq!(read("FAIL\traft [build failed]\n").aborted, None);
    }

    #[test]
    fn a_race_has_a_line_and_does_not_hide_the_sentence() {
        let output = read(
            "WARNING: DATA RACE\nWrite at 0x1:\n  raft.f()\n      /lab/src/raft/raft.go:7 +0x1\n==========\n\
             --- FAIL: TestA (1s)\n    a.go:1: first\n    testing.go:9: race detected during execution of test\n",
        );
        let clues = &output.failed["TestA"];
        assert_eq!(clues.race.as_ref().unwrap().place.as_deref(), Some("raft/raft.go:7"));
        assert_eq!(clues.sentence.as_deref(), Some("first"));
        assert_eq!(output.unnoticed_race, None);
    }

    #[test]
    fn a_race_outside_of_a_failed_test_is_kept() {
        let race =
            "WARNING: DATA RACE\nWrite at 0x1:\n  raft.f()\n      /lab/src/raft/raft.go:7 +0x1\n==========\n";
        for (before, after) in [
            ("", "  ... Passed --\nPASS\n"),
            ("half a line", "--- PASS: TestA (1s)\n"),
            ("PASS\n", "ok  \traft\t1s\n"),
            ("FAIL\n", "FAIL\traft\t1s\n"),
            ("ok  \traft\t1s\n", ""),
        ] {
            let found = read(&format!("{before}{race}{after}")).unnoticed_race;
            assert_eq!(
                found.and_then(|race| race.place).as_deref(),
                Some("raft/raft.go:7"),
                "{before}{after}"
            );
        }
    }
}
