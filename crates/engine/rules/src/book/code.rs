//! Writes functions without some of their lines, and recognises them in the code of a run.

use recraft_protocol::rules::Rule;

use crate::lex::{Token, lex};
use crate::{ChangedRules, Program, text_of};

use super::lines::Edit;
use super::{Line, LineSet, Rulebook};

/// The function of the papers without the lines that are off. What they said stays as a comment.
#[must_use]
pub fn function_without(rule: Rule, off: LineSet) -> String {
    let mut text = text_of(rule).to_owned();
    for line in LineSet::of_function(rule).iter() {
        if off.contains(line)
            && let Some(edit) = line.edit()
        {
            text = edit.applied_to(&text);
        }
    }
    text
}

impl Edit {
    fn applied_to(self, text: &str) -> String {
        match self {
            Self::CommentOut(beginning) => text.replacen(beginning, &format!("// {beginning}"), 1),
            Self::Never(condition) => text.replacen(condition, &format!("/* {condition} */ false"), 1),
            Self::Replace(right, wrong) => text.replacen(right, wrong, 1),
            Self::LastStatement(statement) => {
                let body = text.trim_end().trim_end_matches('}');
                let (before, last) = body.rsplit_once("\n  ").unwrap_or((body, ""));
                format!("{before}\n  // {last}  {statement}\n}}\n")
            }
        }
    }
}

/// `code` with the functions of `text` instead of the one for `rule`. Other functions stay, unless `text` has their names.
/// An empty text leaves the rule to the papers. The result is empty if it replaces no rule.
#[must_use]
pub fn with_function(code: &str, rule: Rule, text: &str) -> String {
    let added = Program::read(text).ok();
    let is_added = |name: &str| added.as_ref().is_some_and(|program| program.function(name).is_some());
    let others = without_functions(code, |name| name == rule.name() || is_added(name));
    match (others.is_empty(), text.is_empty()) {
        (true, _) => text.to_owned(),
        (false, true) => others,
        (false, false) => format!("{others}\n{text}"),
    }
}

/// A helper that `text` defines differently from `code`, where the function of another rule may call it. [`with_function`]
/// would change that rule, too.
#[must_use]
pub fn clashing_helper(code: &str, rule: Rule, text: &str) -> Option<String> {
    let (old, new) = (Program::read(code).ok()?, Program::read(text).ok()?);
    let is_replaced = |name: &str| name == rule.name() || new.function(name).is_some();
    let mut used_names = Vec::new();
    lex(&without_functions(code, is_replaced), &mut used_names).ok()?;
    let clashes = |name: &&str| {
        let is_used = used_names.iter().any(|used| **used == **name);
        is_used && source(&old, code, name).is_some_and(|own| Some(own) != source(&new, text, name))
    };
    new.functions().filter(|name| !is_rule(name)).find(clashes).map(str::to_owned)
}

/// The text of one function of a program.
fn source<'a>(program: &Program, text: &'a str, name: &str) -> Option<&'a str> {
    let whole = program.functions[program.function(name)?].whole;
    text.get(whole.from as usize..whole.to as usize)
}

/// The function for a rule in the code of a run, with its helpers. `None` if the code does not replace the rule.
#[must_use]
pub fn own_function(code: &ChangedRules, rule: Rule) -> Option<String> {
    code.functions[rule as usize]?;
    let is_other_rule = |name: &str| {
        let is_called =
            code.program.function(name).is_some_and(|index| code.program.functions[index].is_called);
        name != rule.name() && is_rule(name) && !is_called
    };
    Some(without_functions(code.text(), is_other_rule))
}

/// The function for a rule, and only the functions that it needs. Empty if the code does not replace the rule.
pub(super) fn needed_for(code: &str, rule: Rule) -> String {
    let Ok(all) = ChangedRules::read(code) else { return String::new() };
    // This leaves out another rule even if a variable has its name.
    let Some(code) = own_function(&all, rule) else { return String::new() };
    let Ok(program) = Program::read(&code) else { return String::new() };
    let mut needed = String::new();
    let mut names: Vec<Box<str>> = vec![rule.name().into()];
    let mut next = 0;
    while next < names.len() {
        // The lexer appends the names that it has not seen yet.
        if let Some(text) = source(&program, &code, &names[next])
            && lex(text, &mut names).is_ok()
        {
            needed += text;
            needed.push('\n');
        }
        next += 1;
    }
    needed
}

fn is_rule(name: &str) -> bool {
    Rule::ALL.iter().any(|rule| rule.name() == name)
}

/// The code without some functions. Empty if no rule is left.
fn without_functions(code: &str, is_removed: impl Fn(&str) -> bool) -> String {
    let Ok(ChangedRules { program, .. }) = ChangedRules::read(code) else { return String::new() };
    if !program.functions().any(|name| is_rule(name) && !is_removed(name)) {
        return String::new();
    }
    let mut kept = String::new();
    let mut from = 0;
    for (function, name) in program.functions.iter().zip(program.functions()) {
        if is_removed(name) {
            kept += &code[from..function.whole.from as usize];
            let rest = &code[function.whole.to as usize..];
            from = code.len() - rest.trim_start().len();
        }
    }
    kept += &code[from..];
    format!("{}\n", kept.trim_end())
}

/// Whether the code has a function for this rule that no switches write.
pub(super) fn is_own(code: &str, rule: Rule) -> bool {
    let Ok(code) = ChangedRules::read(code) else { return false };
    code.own_rules().any(|own| own == rule)
}

impl ChangedRules {
    /// The lines that this code switches off or replaces.
    pub fn rulebook(&self) -> Rulebook {
        *self.lines.get_or_init(|| {
            let mut book = Rulebook::default();
            for rule in self.rules() {
                match self.lines_left_out(rule) {
                    Some(off) => book.off = book.off.union(off),
                    None => book.edited = book.edited.union(LineSet::of_function(rule)),
                }
            }
            book
        })
    }

    /// The replaced rules whose functions no switches write.
    pub fn own_rules(&self) -> impl Iterator<Item = Rule> {
        let edited = self.rulebook().edited;
        self.rules().filter(move |&rule| edited.iter().any(|line| line.function() == Some(rule)))
    }

    /// The lines without which the function of the papers becomes this one, apart from comments and spaces.
    fn lines_left_out(&self, rule: Rule) -> Option<LineSet> {
        let function = &self.program.functions[self.functions[rule as usize]?];
        // A switch would also change the function that calls it.
        if function.is_called || self.program.refusal().is_some() {
            return None;
        }
        let mut symbols = Vec::new();
        let mut tokens = |text: &str| -> Option<Vec<Token>> {
            Some(lex(text, &mut symbols).ok()?.into_iter().map(|lexed| lexed.token).collect())
        };
        let own = tokens(&self.text()[function.whole.from as usize..function.whole.to as usize])?;
        let editable: LineSet =
            LineSet::of_function(rule).iter().filter(|line: &Line| line.edit().is_some()).collect();
        editable
            .subsets()
            .into_iter()
            .find(|&off| tokens(&function_without(rule, off)).as_ref() == Some(&own))
    }
}
