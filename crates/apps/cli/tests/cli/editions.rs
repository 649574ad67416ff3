//! A scenario without the line `edition` fails if it fails in the latest edition.

use recraft_share::text;

use crate::outputs::Folder;
use crate::{err, out};

/// It passes in edition 3 by luck.
const FAILS: &str = "recraft scenario 1\nseed 6\nnodes 3\nuntil c1 has a leader\nload 3 clients, pausing 20ms\nafter 500ms\n\
                     crash the leader of c1\nuntil c1 has a leader within 5s\nexpect n1 leads\nsay \"n1 is the new leader.\"\n";

#[test]
fn each_command_fails_on_a_scenario_that_passes_only_in_an_earlier_edition_and_names_the_line_to_add() {
    let folder = Folder::new("editions");
    let named = FAILS.replace("seed 6", "edition 3\nseed 6");
    for command in
        ["run", "run --json", "render", "film", "link", "embed", "scorm --page lab -o a.zip", "markdown"]
    {
        let written =
            |text: &str| if command == "markdown" { format!("```recraft\n{text}```\n") } else { text.into() };
        folder.write("a.txt", &written(FAILS));
        let output = folder.run(&format!("{command} a.txt"));
        assert_eq!(output.status.code(), Some(1), "{command}");
        assert!(err(&output).contains("add the line `edition 3`"), "{command}: {}", err(&output));
        folder.write("a.txt", &written(&named));
        folder.succeed(&format!("{command} a.txt"));
    }
}

#[test]
fn a_new_link_to_a_failing_scenario_fails_too_but_a_saved_link_opens_as_before() {
    let folder = Folder::new("edition-links");
    folder.write("a.scenario", FAILS);
    let new = out(&folder.run("link a.scenario"));
    assert_eq!(folder.run(&format!("run {}", new.trim())).status.code(), Some(1));

    let code = text::write(recraft_share::Packing::Plain, FAILS.as_bytes());
    for saved in [format!("#scenario={code}&edition=7"), format!("#scenario={code}&edition=3")] {
        assert!(folder.succeed(&format!("run {saved}")).contains("uses edition 3"));
        assert!(folder.succeed(&format!("film {saved}")).contains("edition 3&#10;"));
    }
}
