//! What programs mean. The rules of Raft are the most important ones.

use recraft_rules::{Call, Program, Value};

use crate::{run, value};

const VOTE: &str = "function vote(me, candidate) {
  if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
  if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
  return candidate.last.index >= me.last.index;
}";

fn votes(voted_for: Value, mine: (f64, f64), theirs: (f64, f64)) -> Value {
    let program = Program::read(VOTE).unwrap();
    let mut call = Call::new(&program, 1000);
    let name = |name| program.symbol(name);
    let mut last = |(term, index)| {
        call.object([(name("term"), Value::Number(term)), (name("index"), Value::Number(index))])
    };
    let (mine, theirs) = (last(mine), last(theirs));
    let me = call.object([(name("votedFor"), voted_for), (name("last"), mine)]);
    let candidate = call.object([(name("id"), Value::Number(2.0)), (name("last"), theirs)]);
    call.run(0, &[me, candidate]).unwrap()
}

#[test]
fn the_rule_for_votes_looks_at_the_vote_and_at_the_log() {
    let (yes, no) = (Value::Bool(true), Value::Bool(false));
    assert_eq!(votes(Value::Null, (1.0, 5.0), (2.0, 1.0)), yes);
    assert_eq!(votes(Value::Null, (2.0, 1.0), (1.0, 5.0)), no);
    assert_eq!(votes(Value::Null, (2.0, 3.0), (2.0, 3.0)), yes);
    assert_eq!(votes(Value::Number(3.0), (1.0, 1.0), (1.0, 1.0)), no);
    assert_eq!(votes(Value::Number(2.0), (1.0, 1.0), (1.0, 1.0)), yes);
}

#[test]
fn a_log_without_its_beginning_has_undefined_items_there() {
    let program =
        Program::read("function f(log, at) { return log[at]?.term === 7 || log[at] === undefined; }")
            .unwrap();
    let mut call = Call::new(&program, 1000);
    let log = call.log(1_000_000, 1, |_, _| Some(Value::Number(7.0)));
    for at in [0.0, 1_000_000.0, 1_000_001.0, -1.0, 0.5] {
        assert_eq!(call.run(0, &[log, Value::Number(at)]), Ok(Value::Bool(true)), "{at}");
    }
}

#[test]
fn functions_skip_the_missing_beginning_of_a_log() {
    for (expression, expected) in [
        ("log.some(e => e.term === 7)", true),
        ("log.every(e => e.term === 7)", true),
        ("log.filter(e => e.term === 7).length === 1", true),
        ("log.map(e => e.term)[0] === undefined", true),
        ("log.indexOf(undefined) === 0", false),
    ] {
        let text = format!("function f(log) {{ return {expression}; }}");
        let program = Program::read(&text).unwrap();
        let mut call = Call::new(&program, 1000);
        let log = call.log(1_000_000, 1, |_, _| Some(Value::Number(7.0)));
        assert_eq!(call.run(0, &[log]), Ok(Value::Bool(expected)), "{expression}");
    }
}

#[test]
fn operators_bind_as_in_javascript() {
    assert_eq!(value("1 + 2 * 3 - 4 / 2 % 3"), Value::Number(5.0));
    assert_eq!(value("1 < 2 && 2 <= 1 || !false"), Value::Bool(true));
    assert_eq!(value("null ?? (0 || 3)"), Value::Number(3.0));
    assert_eq!(value("0 ?? 3"), Value::Number(0.0));
    assert_eq!(value("1 > 2 ? 3 : 4 > 3 ? 5 : 6"), Value::Number(5.0));
    assert_eq!(value("0.1 + 0.2"), Value::Number(0.1 + 0.2));
}

#[test]
fn a_chain_ends_at_a_missing_value() {
    assert_eq!(value("{ a: null }.a?.b.c.d"), Value::Undefined);
    assert_eq!(value("[][3]?.b.filter(n => n > 1)"), Value::Undefined);
    assert_eq!(value("{ a: { b: 3 } }?.a?.b"), Value::Number(3.0));
}

#[test]
fn lists_have_the_usual_methods() {
    for (expression, expected) in [
        ("[3, 10, 9].toSorted((a, b) => b - a)[1]", 9.0),
        ("[3, 10, 9].filter(n => n > 5).length", 2.0),
        ("[3, 10, 9].map((n, place) => n * place).reduce((sum, n) => sum + n, 0)", 28.0),
        ("[...[1, 2], 3].slice(-2)[0]", 2.0),
        ("[1, 2].concat([3]).at(-1)", 3.0),
        ("[4, 5, 6].findIndex(n => n === 6)", 2.0),
        ("[4, 5, 6].findLast(n => n < 6)", 5.0),
        ("[3, 1, 3].map((n, place, all) => all.length)[0]", 3.0),
        ("Math.max(...[3, 10, 9], 4)", 10.0),
    ] {
        assert_eq!(value(expression), Value::Number(expected), "{expression}");
    }
}

#[test]
fn loops_and_variables_work_as_in_javascript() {
    let text = "function f(most) {
      let sum = 0;
      for (let i = 1; i <= most; i++) {
        if (i % 2 === 0) continue;
        let twice;
        twice = add(i, i);
        sum += twice;
      }
      for (const n of [1, 2, 3]) { if (n === 3) break; sum -= n }
      while (sum > 100) sum -= 100
      return sum
    }
    function add(a, b) { return a + b; }";
    assert_eq!(run(text, &[5.0]), Ok(Value::Number(15.0)));
}

#[test]
fn helpers_with_an_arrow_and_names_for_parts_work_as_in_javascript() {
    for (text, expected) in [
        ("const f = (a) => twice(a) + 1; const twice = n => { return 2 * n }", 7.0),
        ("function f(a) { const add = (n) => n + a; a = 10; return add(add(1)); }", 21.0),
        ("function f(a) { let sum = 0; const add = n => { sum += n; }; add(a); add(a); return sum; }", 6.0),
        (
            "function f() { const key = n => { const m = -n; return m; }; return [1, 2].sort((a, b) => key(a) - key(b))[0]; }",
            2.0,
        ),
        (
            "function f(a) { const g = () => 1; return g() + h(); } function h() { const g = () => 2; return g(); }",
            3.0,
        ),
        (
            "function f(a) { const { b, c: { d: e } } = { b: a, c: { d: 4 } }, [g, h] = [5]; return b + e + g + (h ?? 1); }",
            13.0,
        ),
        (
            "function f(a) { return g({ b: 1 }, a, [10]); } function g({ b }, c, [d]) { return b + c + d; }",
            14.0,
        ),
        (
            "function f(a) { for (const { b } of [{ b: 2 }]) a *= b; return [{ c: a }].map(({ c }) => c)[0]; }",
            6.0,
        ),
    ] {
        assert_eq!(run(text, &[3.0]), Ok(Value::Number(expected)), "{text}");
    }
    let counts = "function f() { let n = 0; const key = a => { n++; return a; }; return [1, 2].sort((a, b) => key(a) - key(b)); }";
    assert!(run(counts, &[]).is_err(), "each browser would count differently");
}

#[test]
fn brackets_find_the_field_of_an_object() {
    let one = Value::Number(1.0);
    for (expression, expected) in [
        ("{ a: 1 }[key]", one),
        ("({ a: 1 })[key]", one),
        ("({ a: 1 }).a", one),
        ("{ a: 2, a: 1 }?.[key]", one),
        ("{ a: { a: [2, 1] } }[key][key][1]", one),
        ("{ b: 1 }[key]", Value::Undefined),
        ("{ b: 2 }[key] ?? 1", one),
        ("{ a: 1 }[7]", Value::Undefined),
        ("{ a: 1 }[\"length\"]", Value::Undefined),
        ("{ \"2\": 1 }[1 + 1]", one),
        ("{ 2: 1 }[\"2\"]", one),
        ("{ \"0\": 1 }[-0]", one),
        ("{ true: 1 }[1 < 2]", one),
        ("{ null: 1 }[null]", one),
    ] {
        let text = format!("function f() {{ const key = \"a\"; return {expression}; }}");
        assert_eq!(run(&text, &[]), Ok(expected), "{expression}");
    }
}
