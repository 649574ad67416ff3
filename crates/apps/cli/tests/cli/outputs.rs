//! No command destroys a file, and no export contains the solution of a task.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use recraft_share::text;

use crate::{err, out, recraft, root};

const TASK: &str = "recraft scenario 1\nnodes 3\nuntil everything is settled\nsay \"Three nodes are running.\"\n\
                    task \"Stop n1\"\ngoal n1 is down\nsolution\ncrash n1 # SECRET\n";

/// Each option that names a file to write, after the rest of its command, and the extension of that file.
const WRITERS: [(&str, &str); 11] = [
    ("run task.scenario --trace", "jsonl"),
    ("run task.scenario --run-file", "json"),
    ("render task.scenario --output", "svg"),
    ("trace m1.log.gz m2.log.gz --picture", "svg"),
    ("trace m1.log.gz m2.log.gz --timeline", "svg"),
    ("open task.scenario --page lab.html --output", "html"),
    ("embed task.scenario --picture", "svg"),
    ("scorm task.scenario --page lab --output", "zip"),
    ("exam --questions 1 --variants 1 --kinds 03-winner --output", "html"),
    ("explore --runs 1 --report", "json"),
    ("combine part.json --output", "json"),
];

/// A user's folder, with an input for each command.
pub(crate) struct Folder(PathBuf);

impl Folder {
    pub(crate) fn new(test: &str) -> Self {
        let folder = Self(PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(test));
        let _ = fs::remove_dir_all(&folder.0);
        fs::create_dir_all(folder.0.join("lab")).unwrap();
        folder.write("task.scenario", TASK);
        folder
            .write("lab.html", r#"<html><script>document.getElementById("recraft-opening")</script></html>"#);
        folder.write("lab/index.html", "<html></html>");
        folder.write("lab/boot.js", "");
        for name in ["m1.log.gz", "m2.log.gz"] {
            let logs = root().join("crates/analysis/trace/tests/real/logs/etcd-3");
            fs::copy(logs.join(name), folder.0.join(name)).unwrap();
        }
        folder
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> Vec<u8> {
        fs::read(self.0.join(name)).unwrap()
    }

    fn text(&self, name: &str) -> String {
        String::from_utf8(self.read(name)).unwrap()
    }

    pub(crate) fn run(&self, line: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_recraft"));
        command.env("RECRAFT_LAB", "https://lab.example/").args(line.split(' ')).current_dir(&self.0);
        command.output().expect("it starts")
    }

    #[track_caller]
    pub(crate) fn succeed(&self, line: &str) -> String {
        let output = self.run(line);
        assert!(output.status.success(), "{line}: {}", err(&output));
        out(&output)
    }

    #[track_caller]
    fn assert_keeps(&self, line: &str, name: &str, reason: &str) {
        let before = self.read(name);
        let output = self.run(line);
        assert!(self.read(name) == before, "{line} has changed {name}");
        assert_eq!(output.status.code(), Some(2), "{line}");
        assert!(err(&output).contains(reason), "{line}: {}", err(&output));
    }
}

#[test]
#[ignore = "slow"]
fn an_option_replaces_only_a_file_of_its_own_kind() {
    let folder = Folder::new("outputs-kinds");
    folder.succeed("explore --runs 1 --report part.json");
    for (command, extension) in WRITERS {
        for name in ["notes.txt", "Makefile", "other.scenario"] {
            folder.write(name, "Mine");
            folder.assert_keeps(&format!("{command} {name}"), name, &format!("is not a .{extension} file"));
        }
        let yesterday = format!("out.{}", extension.to_uppercase());
        folder.write(&yesterday, "Yesterday");
        folder.succeed(&format!("{command} {yesterday}"));
        assert!(folder.read(&yesterday).len() > 100, "{command}");
    }
}

#[test]
fn each_option_that_names_a_file_is_an_input_or_is_tested_as_an_output() {
    const INPUTS: [&str; 4] = ["open --page", "grade --class", "test --labrpc", "explore --rules"];
    let overview = out(&recraft(&["--help"]));
    let mut found = 0;
    for command in overview.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()) {
        for line in out(&recraft(&[command, "--help"])).lines().filter(|line| line.starts_with(' ')) {
            let Some((option, _)) = line.trim().split_once(" <FILE") else { continue };
            let Some(option) = option.rsplit(' ').next().filter(|word| word.starts_with("--")) else {
                continue;
            };
            let is_tested =
                WRITERS.iter().any(|(line, _)| line.starts_with(command) && line.ends_with(option));
            assert!(is_tested || INPUTS.contains(&&*format!("{command} {option}")), "{command} {option}");
            found += usize::from(is_tested);
        }
    }
    assert_eq!(found, WRITERS.len());
}

#[test]
fn no_option_replaces_an_input_even_if_it_is_of_its_kind() {
    let folder = Folder::new("outputs-inputs");
    folder.succeed("run task.scenario --run-file run.json");
    folder.succeed("explore --runs 1 --report part.json");
    for name in ["a.svg", "a.zip", "a.html", "a.jsonl"] {
        folder.write(name, TASK);
    }
    for (line, name) in [
        ("run run.json --run-file lab/../run.json", "run.json"),
        ("run a.jsonl --trace a.jsonl", "a.jsonl"),
        ("combine part.json -o ./part.json", "part.json"),
        ("open task.scenario --page lab.html -o lab.html", "lab.html"),
        ("open a.html --page lab.html -o a.html", "a.html"),
        ("render a.svg -o a.svg", "a.svg"),
        ("embed a.svg --picture a.svg", "a.svg"),
        ("scorm a.zip --page lab -o a.zip", "a.zip"),
        ("trace m1.log.gz a.svg --timeline a.svg", "a.svg"),
    ] {
        folder.assert_keeps(line, name, "is an input");
    }
    folder.assert_keeps("trace --timeline m1.log.gz m2.log.gz", "m1.log.gz", "is not a .svg file");
    folder.assert_keeps("trace m1.log.gz --picture a.svg --timeline ./a.svg", "a.svg", "two options write");
}

#[test]
#[cfg(unix)]
fn a_link_does_not_hide_its_target_and_a_device_can_be_written() {
    let folder = Folder::new("outputs-links");
    std::os::unix::fs::symlink("m1.log.gz", folder.0.join("link.svg")).unwrap();
    folder.assert_keeps("render task.scenario -o link.svg", "m1.log.gz", "is not a .svg file");
    fs::hard_link(folder.0.join("task.scenario"), folder.0.join("hard.svg")).unwrap();
    folder.assert_keeps("render task.scenario -o hard.svg", "task.scenario", "is an input");
    assert!(folder.succeed("render task.scenario -o /dev/stdout").starts_with("<svg"));
}

#[test]
fn a_document_replaces_its_own_picture_but_not_a_drawing_or_that_of_another_document() {
    let folder = Folder::new("outputs-pictures");
    for (name, nodes) in [("a", 3), ("b", 5)] {
        fs::create_dir(folder.0.join(name)).unwrap();
        folder.write(
            &format!("{name}/index.md"),
            &format!("```recraft\nrecraft scenario 1\nnodes {nodes}\n```\n"),
        );
    }
    folder.succeed("markdown a/index.md --pictures ../img");
    let picture = "img/index-a-scenario.svg";
    folder.assert_keeps("markdown b/index.md --pictures ../img", picture, "is not replaced");
    folder.assert_keeps("markdown a/index.md b/index.md --pictures ../img", picture, "is not replaced");

    let before = folder.read(picture);
    folder.write("a/index.md", &folder.text("a/index.md").replace("nodes 3", "nodes 4"));
    folder.succeed("markdown a/index.md --pictures ../img");
    assert!(folder.read(picture) != before, "its own picture is drawn again");

    folder.write("a/index.md", "```recraft\nrecraft scenario 1\nnodes 7\n```\n");
    folder.succeed("markdown ./a/index.md --pictures ./../img");
    let drawn = folder.text(picture);
    assert!(drawn.contains(">n7<"), "also if the document has been generated again");

    folder.write(picture, &drawn.replace('\n', "\r\n"));
    folder.succeed("markdown a/index.md --pictures ./../img --check");

    let without_owner = drawn.strip_suffix("<!-- Drawn for a/index.md -->\n").unwrap();
    folder.write(picture, without_owner);
    folder.succeed("markdown a/index.md --pictures ./../img --check");
    folder.assert_keeps("markdown b/index.md --pictures ../img", picture, "is not replaced");

    folder.write(picture, &drawn);
    folder.write("b/index.md", &folder.text("a/index.md"));
    folder.assert_keeps("markdown b/index.md --pictures ../img", picture, "is not replaced");

    folder.write(picture, "<svg>My drawing</svg>");
    folder.assert_keeps("markdown a/index.md --pictures ../img", picture, "is not replaced");
}

/// The text, followed by the content of each link to a scenario in it.
fn with_links_unpacked(text: &str) -> String {
    let mut all = text.to_owned();
    for link in text.split("scenario=").skip(1) {
        let (packing, packed) = text::read(link.split('&').next().unwrap()).unwrap();
        all += &String::from_utf8(text::unpack(packing, packed).unwrap()).unwrap();
    }
    all
}

#[test]
fn no_export_contains_the_solution_of_a_task() {
    let folder = Folder::new("outputs-secrets");
    folder.write("page.md", &format!("```recraft\n{TASK}```\n"));
    assert!(err(&folder.run("markdown page.md")).starts_with("page.md:1: warning: "));
    let page = folder.text("page.md");
    let (source, figure) = page.split_once("-->").unwrap();
    assert!(source.contains("SECRET"), "the author's own file keeps it");
    folder.succeed("open task.scenario --page lab.html -o open.html");
    folder.succeed("scorm task.scenario --page lab -o module.zip");
    let mut module = zip::ZipArchive::new(fs::File::open(folder.0.join("module.zip")).unwrap()).unwrap();
    let exports = [
        figure.to_owned(),
        folder.text("open.html"),
        std::io::read_to_string(module.by_name("index.html").unwrap()).unwrap(),
        folder.succeed("link task.scenario"),
        folder.succeed("embed task.scenario"),
        folder.succeed("film task.scenario"),
    ];
    for export in exports.map(|export| with_links_unpacked(&export)) {
        assert!(export.contains("goal n1 is down") && !export.contains("SECRET"), "{export}");
    }
    let pictures =
        ["films", "figures"].into_iter().flat_map(|name| fs::read_dir(folder.0.join(name)).unwrap());
    let mut others: Vec<String> =
        pictures.map(|file| fs::read_to_string(file.unwrap().path()).unwrap()).collect();
    others.push(folder.succeed("render task.scenario --animate"));
    others.push(folder.succeed("run task.scenario --quiet --run-file /dev/stdout --trace /dev/null"));
    assert_eq!(others.len(), 5);
    assert!(others.iter().all(|text| !text.contains("SECRET")));
}
