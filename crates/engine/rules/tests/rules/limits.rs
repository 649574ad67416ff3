//! Nothing hangs, and nothing overflows.

use recraft_rules::Program;

use crate::run;

#[test]
fn endless_work_stops() {
    for text in [
        "function f() { while (true) {} }",
        "function f() { for (;;) {} }",
        "function f() { return f(); }",
        "function f() { let a = []; while (true) a = [a]; }",
        "function f() { const a = [1]; for (const b of a) a.push(b); }",
        "function f() { let a = [1, 2]; while (true) a = [...a, ...a]; }",
        "function f() { let a = [1, 2]; while (true) a = a.concat(a); }",
        "function f() { return [1, 2, 3].map(n => f()); }",
        "function f() { const a = []; a.push(a); while (true) a.reverse(); }",
        // A call costs steps for its variables.
        &format!(
            "function f() {{ for (let i = 0; i < 3000; i++) g(); }} function g() {{ {} }}",
            declarations()
        ),
    ] {
        assert!(run(text, &[]).is_err(), "{text}");
    }
}

fn declarations() -> String {
    (0..1_000).map(|number| format!("let a{number};")).collect()
}

#[test]
fn a_list_can_contain_itself() {
    assert!(run("function f() { const a = []; a.push(a); return a[0][0].length; }", &[]).is_ok());
}

#[test]
fn deep_texts_are_refused() {
    for (open, close) in [("(", ")"), ("[", "]"), ("!", ""), ("-", ""), ("{a:", "}"), ("[].map(a => ", ")")] {
        let text = format!("function f() {{ return {}1{}; }}", open.repeat(900), close.repeat(900));
        assert!(Program::read(&text).is_err(), "{open}");
    }
    let blocks = format!("function f() {{ {}{} }}", "{".repeat(9000), "}".repeat(9000));
    assert!(Program::read(&blocks).is_err());
    // A long sum is not deep for the reader, but for the interpreter.
    for part in [" + 1", " && 1", " || 1", "[0]", ".length"] {
        let chain = format!("function f() {{ return 1{}; }}", part.repeat(2000));
        assert!(Program::read(&chain).is_err(), "{part}");
    }
    assert!(Program::read(&"a".repeat(20_001)).is_err());
}
