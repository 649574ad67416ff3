//! Tests of the whole preprocessor.

use recraft_share::{Shared, text};
use serde_json::{Value, json};

use crate::{Figures, preprocess};

const BOOK: &str = "# Title\n\nSome text.\n\n```recraft size=small at=300ms\nrecraft scenario 1\ntitle \"A <crash>\"\nnodes 3\nuntil c1 has a leader\n\ncrash the leader of c1\n```\n\nMore.\n";

const SCRIPT: &str = "recraft-lab.js";

fn chapter(text: &str, script: &str, depth: usize) -> Result<String, Vec<String>> {
    let (text, wrong) = Figures { script: script.into(), ..Figures::default() }.chapter(text, depth);
    if wrong.is_empty() { Ok(text) } else { Err(wrong) }
}

#[test]
fn a_scenario_block_becomes_a_lab_with_a_picture() {
    let output = chapter(BOOK, SCRIPT, 1).unwrap();
    let begin =
        "# Title\n\nSome text.\n\n<div><recraft-lab size=\"small\" title=\"A &lt;crash&gt;\" link=\"r=";
    assert!(output.starts_with(begin), "{output}");
    assert!(output.contains("\"><figure><svg ") && output.contains("\n\nMore.\n"), "{output}");
    assert!(output.ends_with("<script defer src=\"../recraft-lab.js\"></script>\n"), "{output}");
    let element = output.lines().find(|line| line.starts_with("<div><recraft-lab")).unwrap();
    assert!(element.ends_with("</recraft-lab></div>"), "a line that ends within would end the HTML");

    let link = element.split("link=\"r=").nth(1).unwrap().split('"').next().unwrap();
    let (packing, packed) = text::read(link).unwrap();
    let shared = Shared::read(&text::unpack(packing, packed).unwrap(), &[]).unwrap();
    assert_eq!((shared.at.at_us, shared.run.commands.len()), (300_000, 1));
    assert!(shared.mark.is_some() && !shared.differs_from(&shared.run.play(300_000)));
}

#[test]
fn other_code_blocks_do_not_change() {
    let text = "````text\n```recraft\nnot a scenario\n```\n````\n\n```rust\nfn main() {}\n```\n";
    assert_eq!(chapter(text, SCRIPT, 0).unwrap(), text);
    let text = BOOK.replace("size=small at=300ms", "text");
    assert_eq!(chapter(&text, SCRIPT, 0).unwrap(), text);
}

#[test]
fn the_legend_replaces_its_comment_in_a_chapter() {
    let output = chapter("Before.\n\n<!-- recraft: legend -->\n\nAfter.\n", SCRIPT, 0).unwrap();
    let rows = recraft_explain::words::legend::legend().len();
    assert_eq!((output.matches("<tr>").count(), output.matches("<svg").count()), (rows, rows));
    let table = output.split("<table").nth(1).unwrap().split("</table>").next().unwrap();
    assert!(!table.contains("\n\n"), "an empty line would end the HTML");
    assert!(output.starts_with("Before.\n\n<table") && output.ends_with("</table>\n\nAfter.\n"), "{output}");
}

#[test]
#[ignore = "slow"]
fn the_gallery_contains_every_scenario_and_lesson() {
    let output = chapter("<!-- recraft: gallery -->\n", SCRIPT, 0).unwrap();
    for folder in ["scenarios", "lessons"] {
        let attribute = folder.trim_end_matches('s');
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content");
        for file in std::fs::read_dir(format!("{root}/{folder}")).unwrap() {
            let path = file.unwrap().path();
            if path.is_file() {
                let name = path.file_stem().unwrap().to_string_lossy().into_owned();
                assert!(
                    output.contains(&format!("<recraft-lab {attribute}=\"{name}\"></recraft-lab>")),
                    "{name}"
                );
            }
        }
    }
    assert!(
        output.matches("<img src=\"data:image/svg+xml,").count() > 40 && output.len() < 2_000_000,
        "{}",
        output.len()
    );
}

#[test]
fn errors_have_a_line_and_a_column() {
    let wrong = |from: &str, to: &str| chapter(&BOOK.replace(from, to), SCRIPT, 0).unwrap_err();
    assert!(wrong("crash the leader", "crush the leader")[0].starts_with("11:1: "));
    assert!(wrong("nodes 3", "nodes lots")[0].starts_with("8:7: "));
    assert!(wrong("size=small", "colour=red")[0].starts_with("5:1: there is no option colour"));
    assert!(wrong("at=300ms", "at=soon")[0].contains("is not a time"));
    assert!(wrong("crash the leader of c1", "expect c1 has no leader")[0].starts_with("11:1: "));
    // A block with the option `text` is also checked.
    assert!(!wrong("size=small at=300ms\nrecraft scenario 1", "text\nrecraft scenario 9").is_empty());
}

#[test]
fn the_preprocessor_converts_a_book_and_names_files_in_errors() {
    let input = |text: &str, items: &str| {
        let below = json!([{ "Chapter": { "content": text, "path": "a/b.md", "source_path": "a/b.md", "sub_items": [] } }]);
        let top = json!({ "Chapter": { "content": "# Top", "path": "top.md", "source_path": "top.md", "sub_items": below } });
        json!([{ "config": { "preprocessor": { "recraft": { "script": "lab/recraft-lab.js" } } } }, { items: [top, "Separator"] }]).to_string()
    };
    for items in ["items", "sections"] {
        let book: Value = serde_json::from_str(&preprocess(&input(BOOK, items)).unwrap().json).unwrap();
        let content = book[items][0]["Chapter"]["sub_items"][0]["Chapter"]["content"].as_str().unwrap();
        assert!(content.contains("<recraft-lab") && content.contains("../lab/recraft-lab.js"), "{content}");
        let wrong = input(&BOOK.replace("nodes 3", "nodes lots"), items);
        let warned = preprocess(&wrong).unwrap();
        assert!(warned.warnings[0].starts_with("a/b.md:8:7: "), "{:?}", warned.warnings);
        assert!(warned.json.contains("```recraft size=small") && !warned.json.contains("<recraft-lab"));
        let error = preprocess(&wrong.replace("\"script\":", "\"strict\":true,\"script\":")).unwrap_err();
        assert_eq!(error, warned.warnings[0]);
    }
    assert!(preprocess("{}").is_err() && preprocess("[").is_err());
}

#[test]
fn the_sources_of_a_book_have_the_films_that_it_shows_and_keep_all_other_files() {
    let root = std::env::temp_dir().join(format!("mdbook-recraft-{}", std::process::id()));
    let folder = root.join("text/recraft-films");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("own.svg"), "").unwrap();
    let build = |caption: &str, language: &str| {
        let text = format!("```recraft\nrecraft scenario 1\nnodes 3\nsay \"{caption}\"\n```\n");
        let chapter = json!({ "Chapter": { "content": text, "path": "a/b.md" } });
        let context = json!({ "root": root, "config": { "book": { "src": "text", "language": language } } });
        let book = preprocess(&json!([context, { "items": [chapter] }]).to_string()).unwrap().json;
        let files =
            std::fs::read_dir(&folder).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
        let mut files: Vec<String> = files.collect();
        files.sort();
        (book, files)
    };
    let (book, first) = build("One.", "en");
    assert!(
        first.len() == 3 && book.contains(&format!("film=\\\"../recraft-films/{}", first[1])),
        "{first:?} {book}"
    );
    let (_, second) = build("Two.", "de");
    assert!(second.len() == 3 && second != first, "{second:?}");
    let (book, third) = build("Dos.", "es-MX");
    assert!(third == ["own.svg"] && book.contains("<recraft-lab") && !book.contains("film="), "{third:?}");
    std::fs::remove_dir_all(root).unwrap();
}

#[test]
fn a_wrong_value_of_an_option_gives_a_warning() {
    let mut figures = Figures { has_films: true, ..Figures::default() };
    let (_, wrong) = figures.chapter(&BOOK.replace("size=small", "size=huge"), 0);
    assert!(wrong[0].starts_with("5:1: size cannot be “huge”"), "{wrong:?}");
}

/// The readers of code blocks in JavaScript and Python are tested with the same examples.
#[test]
fn no_figure_and_no_wrong_block_has_the_solution_of_a_task() {
    let examples: Vec<Value> =
        serde_json::from_str(include_str!("../../figure/tests/options/solutions.json")).unwrap();
    for example in examples {
        let [why, kept, secret] = ["why", "kept", "secret"].map(|name| example[name].as_str().unwrap());
        let whole = format!("{kept}{secret}");
        assert_eq!(recraft_scenario::task::without_solution(&whole).trim_end(), kept.trim_end(), "{why}");
        let captioned = whole.replace("nodes 3", "nodes 3\nsay \"Look.\"");
        let (page, _) = Figures { has_films: true, ..Figures::default() }
            .chapter(&format!("```recraft\n{captioned}```\n"), 0);
        assert!(page.contains(" is down") && !page.contains("SECRET"), "{why}: {page}");
    }
}
