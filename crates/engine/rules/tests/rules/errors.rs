//! What is refused, and where.

use recraft_rules::Program;

use crate::run;

/// The error of a text, with the part that it marks.
fn error(text: &str) -> (String, String) {
    let flaw = run(text, &[1.0]).unwrap_err();
    (text[flaw.at.from as usize..flaw.at.to as usize].to_owned(), flaw.what)
}

#[test]
fn an_error_marks_its_place() {
    for (text, place) in [
        ("function f(a) { return b; }", "b"),
        ("function f(a) { return a == 1; }", "=="),
        ("function f(a) { return a.length.x > 1; }", "a.length"),
        ("function f(a) { return [].size > 1; }", "[].size"),
        ("function f(a) { a === 1; }", "a === 1"),
        ("function f(a) { return g(a); }", "g"),
        ("function f(a) { const b = 1; b = 2; }", "b"),
        ("function f(a) { return new Set(a); }", "new"),
        ("function f(a) { return 010; }", "010"),
        ("let a = 1;", "let"),
        ("function f(a) { return a", ""),
        ("function f(a) { return 1; } }", "}"),
    ] {
        assert_eq!(error(text).0, place, "{text}: {}", error(text).1);
    }
    let flaw = Program::read("function f() {\n  return x;\n}").unwrap_err();
    assert_eq!(flaw.at.place("function f() {\n  return x;\n}"), (2, 10));
}

#[test]
fn surprises_of_javascript_are_errors() {
    for text in [
        // The inner variable would be meant, before it has a value.
        "function f(a) { { const b = a; let a = 2; } return a; }",
        "function f(a) { let b = b; return b; }",
        "function f(a) { return undefined < a; }",
        "function f(a) { return a ?? a && a; }",
        "function f(a) { return a || a ?? a; }",
        "function f(a) { const list = []; list[3] = a; return list; }",
        "function f(a) { return [10, 9].sort(); }",
        "function f(a) { return { a }.constructor; }",
        "function f(a) { return { a }[\"constructor\"]; }",
        "function f(a) { const key = \"__proto__\"; return { a }[key]; }",
        "function f(a) { return { a }[[\"a\"]]; }",
        "function f(a) { const [b] = { \"0\": a }; return b; }",
        "function f(a) { const b = { a }; b[\"a\"] = 2; return b; }",
        "function f(a) { if (a) let b = 1; return b; }",
        "function f(a) { return a & 1; }",
        "function f(a) { return { a }.b; }",
        "function f(a) { return [a] === [a]; }",
        "function f(a) { return a === \"1\"; }",
        // Each browser has another result.
        "function f(a) { return [10, 12, 11].toSorted((a, b) => a < b ? 1 : 0); }",
        "function f(a) { return [3, 1, 0 / 0, -3].sort((a, b) => a - b); }",
        "function f(a) { const x = [3, 1, 2]; x.sort((a, b) => { x.push(9); return a - b; }); return x; }",
        "function f(a) { let n = 0; [3, 1, 2].sort((a, b) => { n++; return a - b; }); return n; }",
    ] {
        assert!(run(text, &[1.0]).is_err(), "{text}");
    }
}

#[test]
fn common_mistakes_get_their_own_words() {
    for (text, words) in [
        ("function f(a) { return a.length(); }", "without brackets"),
        ("function f(a) { if (a = 1) return a; }", "==="),
        ("function f(a) { return [a].filter(g); } function g(a) { return a > 1; }", "item => g(item)"),
        ("function f(a) { for (const i in [a]) return i; }", "of"),
        ("function f(a) { console.log(a); }", "print"),
        ("function f(a) { return [][0].b; }", "?."),
    ] {
        let (_, what) = error(text);
        assert!(what.contains(words), "{text}: {what}");
    }
}

#[test]
fn a_text_that_earlier_versions_accepted_can_be_read_but_has_no_answer() {
    let text = "function f() { return [1, 2].map(a\n=> a); }";
    let program = Program::read(text).unwrap();
    assert!(program.refusal().is_some_and(|flaw| flaw.at.place(text) == (2, 1)), "{:?}", program.refusal());
    assert!(run(text, &[]).is_err());
}

#[test]
fn javascript_that_rules_do_not_have_is_named() {
    for (body, words) in [
        ("return `a`;", "template string"),
        ("return /a/;", "regular expression"),
        ("const g = (b = 1) => b;", "default value"),
        ("const { b = 1 } = a;", "default value"),
        ("const [b, ...c] = [a];", "“...”"),
        ("return { ...a };", "“...”"),
        ("return (b) => b;", "a function as a value"),
        ("const g = (b) => g(b);", "calls itself"),
        ("return a < Infinity;", "not support: Infinity"),
        ("return Number(a);", "not support: Number"),
        ("return +a;", "this sign"),
        ("a ||= 1;", "not possible"),
        ("return a in [1];", "not possible"),
        ("return [a].map(function (b) { return b; });", "with an arrow"),
        ("const g = (b) => b; return [a].map(g);", "item => g(item)"),
        // In JavaScript, these are errors, too.
        ("const { a: b } = b;", "no value yet"),
        ("g(1); const g = (b) => b;", "no function"),
    ] {
        let (_, what) = error(&format!("function f(a) {{ {body} }}"));
        assert!(what.contains(words), "{body}: {what}");
    }
}
