//! `recraft open`. The browser tests open its pages.

use crate::{err, file, recraft};

const LAB: &str = r#"<html><script>document.getElementById("recraft-opening")</script></html>"#;

/// The page that opens this.
fn page(test: &str, what: &str) -> Result<String, String> {
    let (lab, page) = (file(&format!("{test}-lab"), LAB), file(&format!("{test}-page"), ""));
    let output = recraft(&["open", what, "--page", &lab, "-o", &page]);
    if output.status.success() {
        Ok(std::fs::read_to_string(page).expect("it is written"))
    } else {
        Err(err(&output))
    }
}

#[test]
fn the_page_says_what_it_opens() {
    for (what, address) in [
        (
            "docs/sample-trace.jsonl",
            r#"#log-inside</script><script type="text/plain" id="file log-inside.txt">H4sI"#,
        ),
        ("merge", "#scenario="),
        ("content/scenarios/merge.scenario", "#scenario="),
        ("02-leader-election", "?lesson=02-leader-election<"),
        ("practice-10", "?practice=10<"),
    ] {
        let page = page("open", what).unwrap();
        assert!(
            page.starts_with(&format!(r#"<html><script type="text/plain" id="recraft-opening">{address}"#)),
            "{what}: {page}"
        );
    }
}

#[test]
fn what_cannot_be_opened_is_explained() {
    let refused = |what: &str| page("open-bad", what).unwrap_err();
    assert!(refused("no-such-name").contains("recraft list"));
    assert!(refused("LICENSE-MIT").contains("No known format fits"));
    assert!(refused(&file("open-wrong", "recraft scenario 1\nnodes many")).contains("line 2"));
    for lab in ["no-such.html", "LICENSE-MIT"] {
        let output = recraft(&["open", "merge", "--page", lab]);
        assert_eq!((output.status.code(), err(&output).contains("Releases page")), (Some(2), true));
    }
}
