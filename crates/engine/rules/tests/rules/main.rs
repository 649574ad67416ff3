//! The language of the rules.

mod book;
mod browser;
mod errors;
mod limits;
mod meaning;

use recraft_rules::{Call, Flaw, Program, Value};

/// Calls the first function of a text with these numbers.
fn run(text: &str, numbers: &[f64]) -> Result<Value, Flaw> {
    let program = Program::read(text)?;
    let arguments: Vec<_> = numbers.iter().copied().map(Value::Number).collect();
    Call::new(&program, 10_000).run(0, &arguments)
}

/// The value of an expression.
fn value(expression: &str) -> Value {
    run(&format!("function f() {{ return {expression}; }}"), &[]).unwrap()
}
