//! The crate's first page leads to private functions. rustdoc cannot check such links, so this test does.

use std::fs;

use recraft_protocol::rules::Rule;

const PAGE: &str = include_str!("../../src/lib.rs");

/// The code of each function that the page links to, like ``[`vote`][election]``.
fn linked_functions() -> Vec<String> {
    let links = PAGE.split("[`").filter_map(|link| {
        let (function, rest) = link.split_once("`]")?;
        Some((function, rest.strip_prefix('[')?.split_once(']')?.0))
    });
    let code = |(function, file)| {
        let target = format!("[{file}]: ../src/recraft_protocol/node/{file}.rs.html");
        assert!(PAGE.contains(&target), "lib.rs needs the line {target}");
        let source = fs::read_to_string(format!("{}/src/node/{file}.rs", env!("CARGO_MANIFEST_DIR")));
        let source = source.unwrap_or_default();
        let Some((_, rest)) = source.split_once(&format!("fn {function}(")) else {
            panic!("lib.rs links to `{function}`, but it is not in node/{file}.rs");
        };
        rest.lines().take_while(|line| *line != "    }").collect()
    };
    links.map(code).collect()
}

#[test]
fn each_link_leads_to_a_function_and_each_rule_has_a_link() {
    let functions = linked_functions();
    for rule in Rule::ALL {
        let asks = format!("(Rule::{rule:?},");
        assert!(functions.iter().any(|code| code.contains(&asks)), "lib.rs has no link to the rule {rule:?}");
    }
}
