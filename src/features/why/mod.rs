//! The question of a card, and its answer: first the causes, then the lines with their times.

mod variants;

use std::ops::Range;

use recraft_explain::claims::Claim;
use recraft_explain::diagnosis::Fault;
use recraft_explain::why::{Answer, Finding, Question, Verdict};
use recraft_explain::words::causes::together;
use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::duration;
use recraft_history::edit::{Edit, Pin};
use recraft_i18n::{NodeNames, t};
use recraft_lesson::BeatText;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_session::aids::{Bar, CheckedCause, FaultKind, Subject, Why, can_be_mapped, second_fault};
use recraft_session::{Action, LessonStep, PinAction, Selection, Session};
use recraft_sim::client::FIRST_LOAD_CLIENT;
use recraft_sim::command::Command;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::StepName;

use crate::activity::Activity;
use crate::features::inspector::view::parts::folded_by;
use crate::features::other_settings::{Alternative, changes_method_later, other_settings};
use crate::msg::{LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, press, press_all};

use variants::variant_list;
pub use variants::variants;

pub const WHY: &str = "why-question";
/// A longer answer keeps its first and last lines, and folds those in between.
const LINES_MAX: usize = 12;
/// In a storm of faults, further causes are only counted.
const CAUSES_MAX: usize = 5;

/// The question with its answer. `None` if the open card has no question.
pub fn why(page: &Page) -> Option<Element> {
    let session = &page.session;
    // While a pin is held, the page shows another run.
    if session.pins().trial().is_some() {
        return None;
    }
    let Some(why) = session.aids().why() else { return way_to_sandbox(page) };
    let frame = section("why-part").label(t!("Why?")).truth("aria-busy", why.is_busy());
    let heading = el("h3").class("question").id(WHY).attr("tabindex", "-1");
    let Some(answer) = &why.answer else {
        // With the same number of children as later, the heading stays the same element and keeps the focus.
        return Some(frame.child(heading.child(t!("Replaying the run…"))).child(fragment()));
    };
    let request = why.request().and_then(|id| session.lanes().pin(id)).map(|named| &named.pin);
    let has_method =
        request.is_some_and(|pin| pin.command.changes_members()) && !changes_method_later(session);
    let is_pre_vote = matches!(why.question(), Question::Step { step: StepName::RefusedPreVote, .. });
    let question = match why.bar() {
        Some(bar) => downtime_question(bar, answer, session.names())?,
        None => question(why.question(), answer, request, session)?,
    };
    Some(
        frame.child(heading.child(question)).child(
            fragment()
                .child(causes(why, page))
                .child(lines(why, answer, page))
                .child(why.bar().and_then(|bar| part_of_downtime(bar, answer)))
                .child(why.downtime.as_ref().map(|words| p("small").id("why-downtime").child(words)))
                .child(has_method.then(|| other_settings(&[Alternative::Joint, Alternative::ReCraft], page)))
                .child(is_pre_vote.then(|| other_settings(&[Alternative::PreVote], page))),
        ),
    )
}

/// The answer that the open card shows.
fn answered(session: &Session) -> Option<&Why> {
    session.aids().why().filter(|why| why.answer.is_some() && session.pins().trial().is_none())
}

/// The button that closes the captions of a scenario, so that the card can answer. `None` if a question may be graded.
fn way_to_sandbox(page: &Page) -> Option<Element> {
    let session = &page.session;
    let has_question = match session.selection()? {
        Selection::Entry(..) => true,
        Selection::Client(client) => client < FIRST_LOAD_CLIENT,
        _ => false,
    };
    if !has_question || page.embedded.is_some() || session.has_pins() {
        return None;
    }
    let card = session.lesson()?;
    let only_tells = card
        .lesson
        .script
        .beats
        .iter()
        .all(|beat| matches!(beat.says, BeatText::Caption { your_move: None, .. }));
    let is_free = only_tells || matches!(page.activity(), Activity::Library(_));
    if !is_free || session.is_puzzle() || session.origin.task.is_some() || !page.activity().is_scenario() {
        return None;
    }
    Some(
        button("button")
            .id("why-in-sandbox")
            .on_click(act(&page.on, Action::Lesson(LessonStep::Close)))
            .child(t!("Close the captions, and ask why")),
    )
}

/// Carries out the advice at the cursor. `None` if the cluster is no longer in the state for which it was tried.
fn repair_button(
    faults: &[Fault],
    cluster: ClusterId,
    step: StepName,
    tried_us: u64,
    page: &Page,
) -> Option<Element> {
    let session = &page.session;
    let has_changed = session.history().last_command().is_some_and(|last| last.at_us > tried_us);
    if has_changed
        || session.world().now_us() < tried_us
        || StepName::Phase(Phase::of(session.world(), cluster)) != step
    {
        return None;
    }
    let mut world = session.world().clone();
    let mut actions = Vec::new();
    for fault in faults {
        for command in fault.repair(&world) {
            world.command(command.clone()).ok()?;
            actions.push(Action::Do(command));
        }
    }
    Some(
        div("row").child(
            button("button")
                .id("why-repair")
                .on_click(press(&page.on, Msg::Acts(actions)))
                .child(t!("Repair it now")),
        ),
    )
}

/// The question about the crown of a node. `None` if the node has none, or if the run has no aids.
fn crown_question(node: NodeId, session: &Session) -> Option<String> {
    if !session.has_pins()
        || session.pins().are_awaited()
        || !session.world().server(node)?.node()?.is_leader()
    {
        return None;
    }
    Some(t!("Why is {node} the leader?", node = session.names().of(node)))
}

/// The section of a card that explains the crown of a node. It stays while the user follows the answer to a time without the crown.
pub fn crown_section(node: NodeId, page: &Page) -> Option<Element> {
    let session = &page.session;
    let question = crown_question(node, session);
    let Some(answer) = why(page) else {
        return Some(folded_by("why-crown", question?, None, None, Msg::ExplainCrown(node), &page.on));
    };
    let title = question.unwrap_or_else(|| t!("Why?").into());
    let content = div("").child(answer).child(
        variant_list(page)
            .map(|list| section("why-part").child(el("h3").child(t!("The same run without …"))).child(list)),
    );
    Some(folded_by("why-crown", title, None, Some(content.into()), Msg::CloseWhy, &page.on))
}

pub fn explain_crown(node: NodeId, page: &mut Page) {
    let now_us = page.session.world().now_us();
    page.session.aids_mut().inquire(Some(Subject::Crown(node, now_us)));
    page.places.focus(WHY);
}

pub fn request_name(request: &Pin) -> &'static str {
    match &request.command {
        Command::Split { .. } | Command::ManagedSplit { .. } => t!("the split"),
        Command::Merge { .. } | Command::ManagedMerge { .. } => t!("the merge"),
        Command::ChangeMembers { .. } | Command::Promote { .. } => t!("the membership change"),
        Command::Request { operation: Operation::Get { .. }, .. }
        | Command::RequestAt { operation: Operation::Get { .. }, .. } => t!("the read"),
        _ => t!("the write"),
    }
}

fn question(
    question: &Question,
    answer: &Answer,
    request: Option<&Pin>,
    session: &Session,
) -> Option<String> {
    let names = session.names();
    let end = duration(answer.end_us);
    match *question {
        Question::Step { cluster, step } => {
            return Some(step_question(cluster, step, answer.lines.first()?.at_us, names));
        }
        Question::CatchUp { node, .. } if answer.verdict == Verdict::CaughtUp => {
            return Some(t!("How does {node} catch up?", node = names.of(node)));
        }
        Question::CatchUp { node, .. } => {
            return Some(t!("How far does {node} catch up by {end}?", node = names.of(node), end));
        }
        _ => {}
    }
    let request = request.map(request_name);
    Some(match &answer.verdict {
        Verdict::Took { .. } => {
            t!("Why does {request} take {time}?", request = request?, time = answer.verdict_words(names))
        }
        Verdict::Unfinished => t!("Why has {request} not finished by {end}?", request = request?, end),
        Verdict::Unwritable => {
            t!("Why are some keys still not writable at {end}, after {request}?", end, request = request?)
        }
        Verdict::Aborted => t!("Why is the merge aborted?").into(),
        Verdict::Dropped => t!("Why does the cluster drop {request}?", request = request?),
        Verdict::Leads { leader } => t!("Why does {node} become leader?", node = names.of(leader)),
        Verdict::Committed { entry, at_us } if session.world().now_us() < *at_us => {
            t!("Entry {index} is not committed yet. What must still happen?", index = entry.id.index)
        }
        Verdict::Committed { entry, at_us } => {
            t!("Why is entry {index} committed at {at}?", index = entry.id.index, at = duration(*at_us))
        }
        Verdict::Overwritten { entry } => t!("Why is entry {index} overwritten?", index = entry.id.index),
        Verdict::Uncommitted { entry } => {
            t!("Why is entry {index} not committed by {end}?", index = entry.id.index, end)
        }
        Verdict::Missing
        | Verdict::Serves { .. }
        | Verdict::CaughtUp
        | Verdict::NoLeader
        | Verdict::Described => {
            return None;
        }
    })
}

fn downtime_question(bar: &Bar, answer: &Answer, names: &NodeNames) -> Option<String> {
    let at = duration(answer.lines.first()?.at_us);
    let time = answer.verdict_words(names);
    let end = duration(answer.end_us);
    let has_all_keys = bar.followed == KeyRanges::everything();
    let keys = keys(&bar.followed);
    Some(match (answer.verdict.is_open(), has_all_keys) {
        (false, true) => t!("Why does the downtime from {at} last {time}?", at, time),
        (false, false) => {
            t!("Why does the downtime of {keys} last {time}, starting at {at}?", keys, time, at)
        }
        (true, true) => t!("Why has this downtime not ended by {end}?", end),
        (true, false) => t!("Why has the downtime of {keys} not ended by {end}?", keys, end),
    })
}

/// Says why the answer covers more time than its bar, if it does.
fn part_of_downtime(bar: &Bar, answer: &Answer) -> Option<Element> {
    if bar.time.start <= answer.lines.first()?.at_us && bar.time.end >= answer.end_us {
        return None;
    }
    Some(p("small").id("why-bar").child(t!(
        "The bar at {at} shows only {time} of this, because a new bar begins when other keys stop or resume.",
        at = duration(bar.time.start),
        time = duration(bar.time.end - bar.time.start)
    )))
}

fn step_question(cluster: ClusterId, step: StepName, at_us: u64, names: &NodeNames) -> String {
    let at = duration(at_us);
    match step {
        StepName::Phase(Phase::Stuck) => t!("Why is {cluster} stuck at {at}?", cluster, at),
        StepName::Phase(Phase::Stalled { leader }) => {
            t!("Why is {leader} unable to commit at {at}?", leader = names.of(leader), at)
        }
        StepName::RefusedPreVote => t!("Why is the pre-vote refused?").into(),
        _ => t!("What happens in {cluster} at {at}?", cluster, at),
    }
}

fn causes(why: &Why, page: &Page) -> Option<Element> {
    if why.causes.is_empty() {
        return None;
    }
    let item = |(index, CheckedCause { at_us, causes }): (usize, &CheckedCause)| {
        let go = button("why-line")
            .id(format!("why-cause-{index}"))
            .title(t!("Go to this moment"))
            .on_click(press(&page.on, Msg::Lanes(LanesMsg::GoTo(*at_us))));
        // The time is when the cause began to matter, which is not always that of the fault. Only an election needs it: a node that
        // is down here can vote in the lines below.
        let go = match why.question() {
            Question::Crown { .. } => go.child(el("time").child(duration(*at_us))).child(" "),
            _ => go,
        };
        let words = span("grow").child(together(causes, page.session.names()));
        el("li").child(go.child(words).child(Icon::Following.draw()))
    };
    let more = why.causes.len().saturating_sub(CAUSES_MAX);
    Some(
        el("ul")
            .class("why-causes")
            .label(t!("Causes"))
            .children(why.causes.iter().enumerate().take(CAUSES_MAX).map(item))
            .child((more > 0).then(|| el("li").class("dim small").child(t!("and {more} more", more)))),
    )
}

/// The lines of a request say how long they last. The others say when they happen.
fn lines(why: &Why, answer: &Answer, page: &Page) -> Element {
    let question = why.question();
    let count = answer.lines.len();
    let half = LINES_MAX / 2;
    let folded = if count > LINES_MAX + 1 { half..count - half } else { 0..0 };
    let waits_ms = answer.waits_ms();
    let past = answer.lines.partition_point(|line| line.at_us <= page.session.world().now_us());
    let first_to_come = first_drawn_from(past, &folded);
    let item = |index: usize| {
        let line = &answer.lines[index];
        let mut covered = index..index + 1;
        let mut text = line.finding.words(page.session.names());
        if folded.contains(&index) {
            covered = folded.clone();
            text = t!("and {more} more", more = folded.len());
        }
        if let (Question::Step { cluster, step }, Finding::Claim(Claim::Advice(faults))) =
            (question, &line.finding)
        {
            return el("li")
                .child(p("why-line").id(format!("why-line-{index}")).child(text))
                .child(repair_button(faults, *cluster, *step, line.at_us, page));
        }
        if matches!(question, Question::Entry { .. }) && index == first_to_come {
            text = t!("Still to come: {line}", line = text);
        }
        let time = match question {
            Question::Request | Question::Downtime { .. } => {
                let ms: u64 = waits_ms[covered].iter().sum();
                Some(el("strong").child(if ms == 0 { "<1 ms".to_owned() } else { format!("{ms} ms") }))
            }
            Question::Step { .. } => None,
            _ => Some(el("time").child(duration(line.at_us))),
        };
        let go = button("why-line")
            .id(format!("why-line-{index}"))
            .title(t!("Go to this moment"))
            .on_click(press(&page.on, Msg::Lanes(LanesMsg::GoTo(line.at_us))));
        el("li")
            .child(go.child(time).child(" ").child(span("grow").child(text)).child(Icon::Following.draw()))
    };
    // The account of a step can have the same sentence as one of its causes.
    let names = page.session.names();
    let shown = why.causes.iter().take(CAUSES_MAX).flat_map(|item| &item.causes);
    let told: Vec<String> = shown.map(|cause| cause.words(names)).collect();
    let is_drawn = |index: &usize| {
        let is_told = matches!(question, Question::Step { .. })
            && told.contains(&answer.lines[*index].finding.words(names));
        !is_told && first_drawn_from(*index, &folded) == *index
    };
    el("ol").children((0..count).filter(is_drawn).map(item))
}

/// The first line that is drawn, from this one on. The first of the folded lines stands for all of them.
fn first_drawn_from(index: usize, folded: &Range<usize>) -> usize {
    if index > folded.start && index < folded.end { folded.end } else { index }
}

/// The actions that open the fault map of the request which the card explains.
pub fn map_offer(page: &Page) -> Option<Element> {
    let request = &page.session.lanes().pin(answered(&page.session)?.request()?)?.pin;
    if !can_be_mapped(request) {
        return None;
    }
    let show = Msg::Lanes(LanesMsg::Map(request.id, Some(FaultKind::Crash)));
    let offer = button("button")
        .id("map-show")
        .on_click(press(&page.on, show.clone()))
        .child(t!("Where can this fail?"));
    Some(fragment().child(offer).child(second_fault_button(request, Some(show), page)))
}

/// "With n3 down". It edits the run, and then sends `then`.
pub fn second_fault_button(request: &Pin, then: Option<Msg>, page: &Page) -> Option<Element> {
    let (node, edit) = second_fault(request, page.session.lanes())?;
    let is_down = matches!(edit, Edit::Switch { on: false, .. });
    let node = page.session.names().of(node);
    let name = if then.is_some() { t!("And with {node} down?", node) } else { t!("With {node} down", node) };
    let messages: Vec<Msg> = [Msg::Act(Action::Pin(PinAction::Edit(edit)))].into_iter().chain(then).collect();
    Some(
        button("button")
            .id("map-down")
            .title(t!("Adds a crash at the moment of the request. A second fault shows more."))
            .truth("aria-pressed", is_down)
            .on_click(press_all(&page.on, messages))
            .child(name),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_of_a_hidden_line_goes_to_the_line_after_the_fold() {
        assert_eq!([5, 6, 7, 8, 9, 10].map(|index| first_drawn_from(index, &(6..9))), [5, 6, 9, 9, 9, 10]);
        assert_eq!(first_drawn_from(3, &(0..0)), 3);
    }
}
