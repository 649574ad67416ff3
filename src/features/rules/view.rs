//! The panel with a rule: its text with the values of a decision, or an editor, and what a check has found.

use std::rc::Rc;

use recraft_explain::words::rules::{answer_words, rule_hints, rule_question, rule_source, rule_values};
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_rules::book::LineSet;
use recraft_rules::{Flaw, WitnessLine};
use recraft_search::explore::rule_check::Effort;
use recraft_session::Action;
use yew::prelude::*;

use super::model::{Broken, Checked, Decided, Rules};
use crate::browser::value_of;
use crate::msg::{Msg, RulebookMsg, RulesMsg};
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::press::{act, press};
use crate::ui::rule_line::numbers;
use crate::ui::words::milliseconds;

/// The id of the field with the text of the rule.
pub const CODE: &str = "rule-code";
/// The id of the button that opens the editor.
pub const CHANGE: &str = "rule-change";

#[derive(PartialEq)]
pub struct Props {
    pub rules: Rc<Rules>,
    /// Whether the run on the stage decides by other rules than those of the papers.
    pub is_changed: bool,
    /// Whether a task asks the reader to write a rule. Then the right text stays hidden.
    pub is_task: bool,
    /// Whether the editor is on the page of the rulebook, whose runs do not change.
    pub is_on_page: bool,
    /// Whether the stage has left the task for a run that breaks the rule. A rule that is used there earns no point.
    pub is_beside_task: bool,
    /// Whether the reader can go back to an own run.
    pub has_own: bool,
    pub on: Callback<Msg>,
}

pub fn rules(props: &Props) -> Html {
    let rules = &*props.rules;
    let on = &props.on;
    let halves = match &rules.decided {
        Some(decided) if !rules.edits => {
            let change = does("button primary", CHANGE, on, RulesMsg::Change).child(t!("Change it"));
            div("half").child(decision(decided)).child(div("row").child(change))
        }
        _ => fragment().child(editor(rules, on)).child(trial(props)),
    };
    div("rules").child(head(props)).child(div("halves").child(halves)).into()
}

fn head(props: &Props) -> Element {
    let rule = props.rules.rule;
    let lines = LineSet::of_function(rule);
    let numbers = tn!(lines.iter().count(), "Line {lines}", "Lines {lines}", lines = numbers(lines));
    let kicker = if props.is_task {
        rule_source(rule).to_owned()
    } else {
        format!("{numbers} · {}", rule_source(rule))
    };
    let close = button("button quiet")
        .id("rule-close")
        .on_click(press(&props.on, Msg::Rulebook(RulebookMsg::CloseEditor)))
        .child(t!("Close"));
    div("rules-head")
        .child(div("").child(p("dim small").child(kicker)).child(el("strong").child(rule_question(rule))))
        .child(if props.is_task { None } else { Some(close) })
}

/// Sends a message of this feature when the button is pressed.
fn does(class: &'static str, id: &'static str, on: &Callback<Msg>, msg: RulesMsg) -> Element {
    button(class).id(id).on_click(press(on, Msg::Rules(msg)))
}

fn take_back(rules: &Rules, on: &Callback<Msg>) -> Option<Element> {
    let button = || does("button", "rule-take-back", on, RulesMsg::TakeBack).child(t!("Back to your text"));
    rules.text.has_earlier().then(button)
}

fn line(line: &WitnessLine) -> Element {
    let seen: Vec<String> = line.seen.iter().map(|(written, value)| format!("{written} = {value}")).collect();
    el("li")
        .class("code-line")
        .class_if("decides", line.decides)
        .child(el("code").child(&line.text))
        .child((!seen.is_empty()).then(|| span("seen").child(seen.join(", "))))
}

/// The function with the values that it has looked at, and its answer.
pub fn decision(decided: &Decided) -> Element {
    let Decided { event, at_us, mistake, asked } = decided;
    let answer = match &asked.answer {
        Ok(answer) => answer_words(*answer),
        Err(reason) => reason.what.clone(),
    };
    let differs = asked.answer.as_ref().is_ok_and(|answer| *answer != asked.papers);
    fragment()
        .child(p("say").child(el("time").child(milliseconds(*at_us)).child(" ms")).child(" ").child(event))
        .child(el("ol").class("code").label(t!("Text of the rule")).children(asked.lines().iter().map(line)))
        .child(p("answer").child(t!("Answer: ")).child(el("strong").child(answer)))
        .child(mistake.map(|mistake| {
            p("note warn").child(t!(
                "The text shows the right rule. This run follows another one: {rule}",
                rule = recraft_explain::words::settings::mistake_meaning(mistake)
            ))
        }))
        .child(differs.then(|| {
            p("note warn")
                .child(t!("The rule of the papers would say: {answer}", answer = answer_words(asked.papers)))
        }))
}

fn editor(rules: &Rules, on: &Callback<Msg>) -> Html {
    let oninput = on.reform(|event: InputEvent| Msg::Rules(RulesMsg::Typed(value_of(&event))));
    let flaw = rules.flaw();
    let flawed = flaw.as_ref().map(|flaw| flaw.at.place(rules.text.as_str()).0);
    let lines = rules.text.as_str().matches('\n').count() + 1;
    div("half")
        // The script keeps the indentation. Without it, the field works, too.
        .child(el("script").attr("type", "module").attr("src", "./code-editor.js"))
        .child(
            el("recraft-code")
                .class("sheet-text")
                .child(el("ol").class("numbers").attr("aria-hidden", "true").children(
                    (1..=lines).map(|line| el("li").class_if("flawed", flawed == Some(line)).child(line)),
                ))
                .child(
                    el("textarea")
                        .id(CODE)
                        .class("input mono")
                        .label(t!("Text of the rule"))
                        .attr("aria-describedby", "rule-flaw")
                        .truth("aria-invalid", flaw.is_some())
                        .attr("spellcheck", "false")
                        .attr("autocapitalize", "off")
                        .attr("autocomplete", "off")
                        .attr("wrap", "off")
                        .attr("rows", lines.to_string())
                        .value(rules.text.as_str().to_owned())
                        .on_input(oninput),
                ),
        )
        .child(
            div("flaws").id("rule-flaw").role("status").child(flaw.map(|flaw| flaw_line(&flaw, rules, on))),
        )
        .child(p("small dim usable").child(t!("You can use: ")).children(
            rule_values(rules.rule).iter().map(|value| fragment().child(el("code").child(*value)).child(" ")),
        ))
        .into()
}

fn flaw_line(flaw: &Flaw, rules: &Rules, on: &Callback<Msg>) -> Element {
    let (line, column) = flaw.at.place(rules.text.as_str());
    el("button")
        .on_click(press(on, Msg::Rules(RulesMsg::GoTo(flaw.clone()))))
        .child(span("bad").child(t!("Line {line}, column {column}", line, column)))
        .child(" ")
        .child(&flaw.what)
}

/// What the reader can do with the changed text, and what a check has found.
fn trial(props: &Props) -> Html {
    let rules = &*props.rules;
    let on = &props.on;
    let is_wrong = rules.flaw().is_some();
    let check = if rules.is_checking() {
        does("button", "rule-stop", on, RulesMsg::Stop).child(t!("Stop"))
    } else {
        does("button primary", "rule-check", on, RulesMsg::Check)
            .attr("disabled", is_wrong)
            .child(t!("Check"))
    };
    div("half")
        .child(
            div("row")
                .child(check)
                .child((!props.is_on_page && !props.is_beside_task).then(|| {
                    does("button", "rule-use", on, RulesMsg::Use)
                        .attr("disabled", is_wrong || !(rules.is_changed() || props.is_changed))
                        .title(t!("All nodes decide by this rule from now on"))
                        .child(t!("Use in this run"))
                }))
                .child((!props.is_task).then(|| {
                    let restore = does("button", "rule-restore", on, RulesMsg::Restore)
                        .title(t!("Back to the papers’ rule"));
                    let empty = does("button quiet", "rule-empty", on, RulesMsg::Empty);
                    fragment()
                        .child(restore.child(t!(in "rule": "Restore")))
                        .child(empty.child(t!("Write it yourself")))
                }))
                .child(take_back(rules, on)),
        )
        .child(div("result").id("rule-result").role("status").child(result(props)))
        .child(hints(rules, on))
        .into()
}

fn result(props: &Props) -> Html {
    let rules = &*props.rules;
    let on = &props.on;
    let explained = || {
        let text = rules.explanation();
        (!text.is_empty()).then(|| el("p").child(text))
    };
    match &rules.checked {
        Checked::No => p("dim")
            .child(t!("“Check” plays random runs with this rule, first with few nodes. It shows a simple run that goes wrong."))
            .into(),
        Checked::Runs(runs) => p("").child(t!("{runs} random runs, and nothing went wrong so far.", runs)).into(),
        Checked::Shrinking(promise) => fragment()
            .child(broken(promise))
            .child(p("dim").child(t!("Making the run as short as possible, to show it on the stage…")))
            .into(),
        Checked::Broken(found) if props.is_task => fragment()
            .child(broken(&found.promise))
            .child(recap(found))
            .child(explained())
            .child(does("button", "rule-show", on, RulesMsg::Show).child(t!("Show the run")))
            .into(),
        Checked::Broken(found) => fragment()
            .child(broken(&found.promise))
            .child(recap(found))
            .child(explained())
            .child(
                p("dim")
                    .child(if found.is_short {
                        t!("The board shows this run.")
                    } else {
                        t!("The run is on the stage, just before it happens. Press “Next step” to see it.")
                    })
                    .child(" ")
                    .child(does("link", "rule-show", on, RulesMsg::Show).child(t!("Show it again")))
                    .child(props.has_own.then(|| {
                        fragment().child(" ").child(
                            button("link")
                                .id("rule-own-run")
                                .on_click(act(on, Action::OpenOwnRun))
                                .child(t!("Back to your run")),
                        )
                    })),
            )
            .into(),
        Checked::Unbroken(effort) => fragment()
            .child(p("good").child(t!("{runs} random runs, and nothing went wrong.", runs = effort.all())))
            .child(p("").child(tried(*effort)))
            .child(explained())
            .child(p("dim").child(t!(
                "This is no proof. A mistake can need a rare situation, or only make the cluster slower. Press “Check” to play other runs."
            )))
            .into(),
        Checked::Failed(why) => p("note warn").child(why).into(),
    }
}

fn broken(promise: &str) -> Element {
    p("bad").child(el("strong").child(t!("With this rule, a run goes wrong: "))).child(promise.to_owned())
}

fn recap(found: &Broken) -> Option<Element> {
    if found.recap.is_empty() {
        return None;
    }
    Some(p("").id("rule-recap").child(found.recap.join(signs().space)))
}

/// Which kinds of runs a check has played, and what they demand.
fn tried(Effort { fixed, changing, long }: Effort) -> String {
    let mut sentences = Vec::new();
    if fixed > 0 {
        sentences.push(t!(
            "{runs} short runs had three, four or five nodes. Clients got their responses, also while a minority stayed down.",
            runs = fixed
        ));
    }
    if changing > 0 {
        sentences.push(t!(
            "In {runs} short runs, a node crashed during a reconfiguration and stayed down. Clients got their responses.",
            runs = changing
        ));
    }
    sentences.push(t!(
        "{runs} long runs had many faults. When all faults had ended, the nodes agreed.",
        runs = long
    ));
    sentences.join(signs().space)
}

fn hints(rules: &Rules, on: &Callback<Msg>) -> Html {
    let all = rule_hints(rules.rule);
    let shown = rules.hints.min(all.len());
    div("hints")
        .child(el("ol").children(all[..shown].iter().map(|hint| el("li").child(*hint))))
        .child((shown < all.len()).then(|| {
            does("link", "rule-hint", on, RulesMsg::Hint).child(if shown == 0 {
                t!("Show a hint")
            } else {
                t!("Show another hint")
            })
        }))
        .into()
}
