//! Programs mean the same as in JavaScript. Node runs random ones, and its results are compared bit by bit.

use std::fmt::Write as _;
use std::io::Write as _;
use std::process::{Command, Stdio};

use recraft_rules::{Call, Program, Value};

const PROGRAMS: u64 = 1000;

/// Writes programs from numbers that look random, but are always the same.
struct Writer {
    state: u64,
    /// How many numbers and lists are declared around this place.
    numbers: usize,
    lists: usize,
}

impl Writer {
    fn below(&mut self, limit: usize) -> usize {
        self.state =
            self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.state >> 33).unwrap() % limit
    }

    fn pick(&mut self, all: &[&str]) -> String {
        all[self.below(all.len())].to_owned()
    }

    fn number(&mut self, depth: usize) -> String {
        let choice = if depth == 0 { self.below(3) } else { self.below(14) };
        let below = depth.saturating_sub(1);
        match choice {
            0 => self.pick(&["0", "1", "2", "3", "7", "0.5", "10.25", "1000000"]),
            1 | 2 => format!("n{}", self.below(self.numbers)),
            3..=5 => {
                let sign = self.pick(&["+", "-", "*", "/", "%"]);
                format!("({} {sign} {})", self.number(below), self.number(below))
            }
            6 => format!("-{}", self.number(0)),
            7 if self.below(4) == 0 => format!("Math.max(...{}, {})", self.list(below), self.number(below)),
            7 => {
                let name = self.pick(&["floor", "ceil", "round", "abs", "min", "max"]);
                format!("Math.{name}({}, {})", self.number(below), self.number(below))
            }
            8 => format!("{}.length", self.list(below)),
            9 => format!("({}[{}] ?? {})", self.list(below), self.number(0), self.number(below)),
            10 => format!("({} ? {} : {})", self.condition(below), self.number(below), self.number(below)),
            11 => format!("{}.reduce((a, b) => a + b, {})", self.list(below), self.number(below)),
            12 => {
                let named = self.pick(&["'a'", "'b'", "'length'", "null", "undefined", "n0 < n1"]);
                let key = if self.below(2) == 0 { named } else { self.number(below) };
                let fields = "true: 4, null: 5, 0: 6, 2: 7, '-2': 8, '0.5': 9";
                format!("({{ a: {}, {fields} }}[{key}] ?? 11)", self.number(below))
            }
            _ => format!("{}.indexOf({})", self.list(below), self.number(below)),
        }
    }

    fn condition(&mut self, depth: usize) -> String {
        let below = depth.saturating_sub(1);
        match if depth == 0 { 0 } else { self.below(6) } {
            0..=2 => {
                let sign = self.pick(&["<", "<=", ">", ">=", "===", "!=="]);
                format!("{} {sign} {}", self.number(below), self.number(below))
            }
            3 => {
                let sign = self.pick(&["&&", "||"]);
                format!("({} {sign} {})", self.condition(below), self.condition(below))
            }
            4 => format!("!({})", self.condition(below)),
            _ => {
                let name = self.pick(&["some", "every"]);
                format!("{}.{name}(a => a > {})", self.list(below), self.number(0))
            }
        }
    }

    fn list(&mut self, depth: usize) -> String {
        let below = depth.saturating_sub(1);
        match if depth == 0 { self.below(2) } else { self.below(8) } {
            0 => format!("l{}", self.below(self.lists)),
            1 => format!("[{}, {}]", self.number(0), self.number(below)),
            2 => format!("{}.filter(a => a > {})", self.list(below), self.number(0)),
            3 => {
                let value = self.pick(&["a - i", "all.length - a", "all[i]", "all.indexOf(a)"]);
                format!("{}.map((a, i, all) => {value})", self.list(below))
            }
            4 => {
                // Some of these contradict themselves, and are refused.
                let order = [
                    "a - b",
                    "b - a",
                    "a < b ? -1 : 1",
                    "a < b ? 1 : 0",
                    "a % 2 - b % 2",
                    "a > b ? 1 : a < b ? -1 : 0",
                ];
                let effect = ["", "", "", "n0 += 1, ", "l0.push(a), "];
                let (order, effect) = (self.pick(&order), self.pick(&effect));
                let body = if effect.is_empty() {
                    order
                } else {
                    format!("{{ {} return {order}; }}", effect.replace(", ", ";"))
                };
                format!("{}.{}((a, b) => {body})", self.list(below), self.pick(&["toSorted", "sort"]))
            }
            5 => format!("{}.slice({})", self.list(below), self.pick(&["1", "-1", "0, 2", "1, -1", "5"])),
            6 => format!("[...{}, {}]", self.list(below), self.number(below)),
            _ => format!("{}.concat({})", self.list(below), self.list(below)),
        }
    }

    fn statement(&mut self, depth: usize, text: &mut String) {
        let below = depth.saturating_sub(1);
        let number = self.number(depth);
        // All of these end a line, also a comment.
        if self.below(6) == 0 {
            let end = self.pick(&["\n", "\r", "\r\n", "\u{2028}", "\u{2029}"]);
            let _ = write!(text, "// n0 = 7;{end}n0 -= 1{end}");
        }
        let _ = match if depth == 0 { self.below(4) } else { self.below(8) } {
            0 => write!(text, "n{} = {number};", self.below(self.numbers)),
            1 => write!(text, "n{} += {number};", self.below(self.numbers)),
            2 => write!(text, "l{}.push({number});", self.below(self.lists)),
            3 => write!(text, "l{}[0] = {number};", self.below(self.lists)),
            4 => {
                let _ = write!(text, "if ({}) {{", self.condition(depth));
                self.block(below, text);
                text.push_str("} else {");
                self.block(below, text);
                write!(text, "}}")
            }
            5 => {
                let _ =
                    write!(text, "for (const a of {}) {{ if (a > 2) continue; n0 -= a;", self.list(below));
                self.block(below, text);
                write!(text, "}}")
            }
            6 => {
                let _ = write!(text, "for (let i = 0; i < 3; i++) {{ if (n0 === i) break;");
                self.block(below, text);
                write!(text, "}}")
            }
            _ => write!(text, "if ({}) return {number};", self.condition(below)),
        };
    }

    fn block(&mut self, depth: usize, text: &mut String) {
        let (numbers, lists) = (self.numbers, self.lists);
        let _ = write!(text, "let n{numbers} = {};", self.number(1));
        self.numbers += 1;
        let _ = write!(text, "const l{lists} = {};", self.list(1));
        self.lists += 1;
        for _ in 0..=self.below(3) {
            self.statement(depth, text);
        }
        (self.numbers, self.lists) = (numbers, lists);
    }

    fn program(seed: u64) -> String {
        let mut writer = Self { state: seed.wrapping_mul(0x9E37_79B9_7F4A_7C15), numbers: 2, lists: 1 };
        let mut text = "function f(n0, n1, l0) {".to_owned();
        writer.block(2, &mut text);
        let (number, condition) = (writer.number(3), writer.condition(2));
        let _ = write!(text, "return [{number}, n0, ...l0, {condition} ? 1 : 0]; }}");
        text
    }
}

/// The bits of a number, as both sides print them.
fn bits(value: Value) -> String {
    match value {
        Value::Number(number) if number.is_nan() => "NaN".to_owned(),
        Value::Number(number) => number.to_bits().to_string(),
        other => format!("{other:?}"),
    }
}

/// `None` if the text is refused, or has no answer.
fn own_result(text: &str) -> Option<String> {
    let program = Program::read(text).unwrap_or_else(|flaw| panic!("{flaw}: {text}"));
    let mut call = Call::new(&program, 100_000);
    let list = call.list([3.0, 1.0, 2.0].map(Value::Number));
    // What is stricter here than in JavaScript is not compared.
    let result = call.run(0, &[Value::Number(2.0), Value::Number(5.0), list]).ok()?;
    let items = call.items(result).unwrap_or_else(|| vec![result]);
    Some(items.into_iter().map(bits).collect::<Vec<_>>().join(" "))
}

const COMPARE: &str =
    "const bits = n => Number.isNaN(n) ? 'NaN' : String(new BigUint64Array(new Float64Array([n]).buffer)[0]);
const texts = require('fs').readFileSync(0, 'utf8').split('\\0').filter(text => text);
for (const text of texts) {
  const result = new Function('\"use strict\"; return ' + text)()(2, 5, [3, 1, 2]);
  console.log([result].flat().map(bits).join(' '));
}";

#[test]
#[ignore = "needs Node.js: `cargo xtask test scripts`"]
fn random_programs_have_the_same_results_as_in_javascript() {
    let programs: Vec<_> = (0..PROGRAMS)
        .map(Writer::program)
        .filter_map(|text| own_result(&text).map(|result| (text, result)))
        .collect();
    assert!(programs.len() > 300, "only {} programs ran to their end", programs.len());
    let mut node = Command::new("node");
    let mut node = node
        .args(["-e", COMPARE])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("Node.js starts");
    let texts: String = programs.iter().map(|(text, _)| format!("{text}\0")).collect();
    node.stdin.take().unwrap().write_all(texts.as_bytes()).unwrap();
    let output = node.wait_with_output().unwrap();
    let results: Vec<_> = str::from_utf8(&output.stdout).unwrap().lines().collect();
    assert_eq!(results.len(), programs.len());
    for ((text, own), result) in programs.iter().zip(results) {
        assert_eq!(own, result, "{text}");
    }
}
