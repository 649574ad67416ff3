//! Captions and questions.

use recraft_i18n::t;
use recraft_lesson::{self as lesson, Layout, Link, VIEWS, source_host};
use winnow::stream::Location;

use super::statement::Statement;
use super::{conditions, nodes};
use crate::expected::TokenKind;
use crate::lex::{
    Line, Read, first_of, has, has_or_had, has_sign, maybe, number, one_word, quoted, word_as, words, wrong,
};
use crate::model::{Caption, Choice, Condition, IT, Instruction, Move, Question, RIGHT, Shown, Step, WRONG};

/// `say "…" showing n1, c1 and k1 see lesson 02-leader-election, scenario figure-8 then scenario figure-7 "Try it"`. `your move` has
/// the same options.
pub(super) fn say(line: &mut Line<'_>) -> Read<Instruction> {
    let mut your_move = None;
    if has(line, "your move") {
        // The next line can still make it a challenge.
        your_move = Some(Move::Guided);
    } else {
        words(line, "say")?;
    }
    let text = quoted(line)?;
    let mut showing = if has(line, "showing") { nodes::list(line, shown)? } else { Vec::new() };
    let mut see = if has(line, "see") { nodes::list(line, link)? } else { Vec::new() };
    // The board has replaced this view.
    if see.extract_if(.., |link| matches!(link, Link::View(name) if name == "logs")).count() > 0 {
        showing.push(Shown::Layout(Layout::Logs));
    }
    let mut button = None;
    if has(line, "then scenario") {
        let name = word_as(line, TokenKind::Scenario, |word| Some(word.to_owned()))?;
        see.push(Link::SideRoad { name, button: quoted(line)? });
    } else if has(line, "then") {
        button = Some(quoted(line)?);
    }
    Ok(Instruction::Say(Caption { text, showing, see, button, your_move }))
}

fn link(line: &mut Line<'_>) -> Read<Link> {
    let name = |word: &str| Some(word.to_owned());
    if has(line, "lesson") {
        return word_as(line, TokenKind::Lesson, name).map(Link::Lesson);
    }
    if has(line, "view") {
        let known = |word: &str| (VIEWS.contains(&word) || word == "logs").then(|| word.to_owned());
        return word_as(line, TokenKind::View, known).map(Link::View);
    }
    if has(line, "source") {
        let title = quoted(line)?;
        let from = line.current_token_start();
        let url = quoted(line)?;
        if source_host(&url).is_none() {
            return wrong(line, from, t!("a source needs a URL such as `https://example.org/report`").into());
        }
        return Ok(Link::Source { title, url });
    }
    words(line, "scenario")?;
    word_as(line, TokenKind::Scenario, name).map(Link::Scenario)
}

fn shown(line: &mut Line<'_>) -> Read<Shown> {
    first_of(
        line,
        &[
            |line| nodes::cluster(line).map(Shown::Cluster),
            |line| nodes::client(line).map(Shown::Client),
            |line| nodes::who(line).map(Shown::Node),
            |line| kind(line).map(Shown::Kind),
            |line| words(line, "entry").and_then(|()| number(line, TokenKind::Number)).map(Shown::Index),
            |line| words(line, "logs").map(|()| Shown::Layout(Layout::Logs)),
            |line| words(line, "ring").map(|()| Shown::Layout(Layout::Ring)),
            |line| words(line, "chances").map(|()| Shown::Layout(Layout::Chances)),
            group,
        ],
    )
}

/// `group n2 n3 n4 of n1 to n5`
fn group(line: &mut Line<'_>) -> Read<Shown> {
    words(line, "group")?;
    let nodes = nodes::subjects(line)?;
    words(line, "of")?;
    Ok(Shown::Group { nodes, of: nodes::subjects(line)? })
}

fn kind(line: &mut Line<'_>) -> Read<lesson::SymbolKind> {
    one_word(line, &lesson::SymbolKind::WORDS)
}

/// `show only what is named`, `show logs`, `show entries and clients`
pub(super) fn show(line: &mut Line<'_>) -> Read<Statement> {
    if has(line, "show only what is named") {
        return Ok(Statement::ShowOnlyNamed);
    }
    if has_or_had(line, "show logs", "showing logs") {
        return Ok(Statement::ShowLogs);
    }
    if has_or_had(line, "show terms", "showing terms") {
        let mut kinds = vec![lesson::SymbolKind::Terms];
        if has_sign(line, ",") || has(line, "and") {
            kinds.extend(nodes::list(line, kind)?);
        }
        return Ok(Statement::Show(kinds));
    }
    words(line, "show")?;
    nodes::list(line, kind).map(Statement::Show)
}

/// `ask "…" showing entries choices "a" | "b" answer "b" because "…"`, `ask "…" choices "a" when n1 leads | "b" when n2
/// leads`
pub(super) fn ask(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "ask")?;
    let from = line.current_token_start();
    let mut question = Question { text: quoted(line)?, ..Question::default() };
    if has(line, "showing") {
        let from = line.current_token_start();
        question.showing = nodes::list(line, shown)?;
        if question.showing.iter().any(|shown| matches!(shown, Shown::Layout(_))) {
            return wrong(line, from, t!("a question keeps the layout of the caption before it").into());
        }
    }
    if has(line, "choices") {
        question.is_mixed = has(line, "in any order");
        question.choices = nodes::separated(line, "|", choice)?;
    }
    if question.choices.iter().any(|choice| choice.among.is_some()) {
        let mut names = line.state.names.borrow_mut();
        names.extend([RIGHT, WRONG].map(str::to_owned));
    }
    if question.is_open_until_revealed() {
        if question.choices.iter().any(|choice| choice.when.is_none()) {
            return wrong(
                line,
                from,
                t!("either every choice has a `when` condition, or none of them has one").into(),
            );
        }
        let _ = has_sign(line, ",");
        question.is_answered_now = has(line, "answered now");
        return Ok(Instruction::Ask(question));
    }
    if has(line, "answer") {
        let from = line.current_token_start();
        let answer = quoted(line)?;
        if !question.choices.is_empty() && question.choices.iter().all(|choice| choice.text != answer) {
            return wrong(line, from, t!("\u{201c}{answer}\u{201d} is not one of the choices", answer));
        }
        question.answer = Some(answer);
    }
    if has(line, "because") {
        question.because = Some(quoted(line)?);
    }
    Ok(Instruction::Ask(question))
}

/// `"a" when n1 leads`, `"None of them" otherwise`, `3 to 4 nodes of c1 when it can win`
fn choice(line: &mut Line<'_>) -> Read<Choice> {
    if let Some(among) = maybe(line, nodes::pick) {
        let is_new = line.state.names.borrow_mut().insert(IT.to_owned());
        let when = words(line, "when").and_then(|()| conditions::condition(line));
        if is_new {
            line.state.names.borrow_mut().remove(&IT.to_owned());
        }
        return Ok(Choice { text: String::new(), when: Some(when?), among: Some(among) });
    }
    text_with_condition(line)
}

/// `"a"`, `"a" when n1 leads`, `"a" otherwise`
fn text_with_condition(line: &mut Line<'_>) -> Read<Choice> {
    let text = quoted(line)?;
    let when = if has(line, "otherwise") {
        Some(Condition::Otherwise)
    } else if has(line, "when") {
        Some(conditions::condition(line)?)
    } else {
        None
    };
    Ok(Choice { text, when, among: None })
}

/// `you are n3`, `you are nobody`
pub(super) fn you(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "you are")?;
    if has(line, "nobody") {
        return Ok(Instruction::You { node: None, in_merges: false });
    }
    let node = Some(nodes::chosen(line)?);
    let in_merges = has_sign(line, ",");
    if in_merges {
        words(line, "also in merges")?;
    }
    Ok(Instruction::You { node, in_merges })
}

/// `reveal because "…"`, `reveal because "…" when n1 leads | "…" otherwise`
pub(super) fn reveal(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "reveal")?;
    let because =
        if has(line, "because") { nodes::separated(line, "|", text_with_condition)? } else { Vec::new() };
    Ok(Instruction::Reveal { because })
}

/// Finds a question whose answer is never revealed, or a `reveal` without a question. Returns its line, and
/// what the author can do.
pub(super) fn unrevealed(steps: &[Step]) -> Option<(usize, String)> {
    let never = |line| {
        Some((
            line,
            t!("the answer to this question is never shown; add `reveal` where it can be seen").into(),
        ))
    };
    let mut asked = None;
    for step in steps {
        match (&step.instruction, asked) {
            (Instruction::Ask(_), Some(line)) => return never(line),
            (Instruction::Ask(question), None) => {
                asked = question.is_open_until_revealed().then_some(step.line);
            }
            (Instruction::Reveal { .. }, None) => {
                return Some((
                    step.line,
                    t!("there is no open question whose choices have a `when` condition").into(),
                ));
            }
            (Instruction::Reveal { .. }, Some(_)) => asked = None,
            _ => {}
        }
    }
    asked.and_then(never)
}
