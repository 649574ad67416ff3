//! The controls for moving through the history: Undo, Redo, and a menu with everything else.

use recraft_history::{MarkKinds, Stop};
use recraft_i18n::t;
use recraft_session::{Action, Travel};
use yew::prelude::*;

use super::model::Timeline;
use crate::browser::take_choice;
use crate::msg::Msg;
use crate::ui::element::{Element, button, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button, send, unless};

pub fn undo_and_redo(line: &Timeline, on: &Callback<Msg>) -> Html {
    let what = |command: &Option<String>| command.clone().unwrap_or_default();
    let undo = t!("Undo: {command} (Ctrl+Z)", command = what(&line.undo));
    let redo = t!("Redo: {command} (Ctrl+Shift+Z)", command = what(&line.redo));
    span("undoing")
        .child(undoing(icon_button(Icon::Undo, t!("Undo"), undo).id("undo"), line, on))
        .child(redoing(icon_button(Icon::Redo, t!("Redo"), redo).id("redo"), line, on))
        .into()
}

pub fn undoing(made: Element, line: &Timeline, on: &Callback<Msg>) -> Element {
    let why_not = line.undo.is_none().then(|| t!("There is nothing to undo."));
    unless(made, why_not, Action::Travel(Travel::Undo), on)
}

pub fn redoing(made: Element, line: &Timeline, on: &Callback<Msg>) -> Element {
    let why_not = line.redo.is_none().then(|| t!("There is nothing to redo."));
    unless(made, why_not, Action::Travel(Travel::Redo), on)
}

/// The entries of the menu in groups. Each group has a title, and each entry has a name and an action.
fn choices(line: &Timeline) -> Vec<(&'static str, Vec<(String, Action)>)> {
    let mut stops = vec![
        (t!("Next step"), t!("Previous step"), Stop::NamedStep),
        (t!("Next election"), t!("Previous election"), Stop::At(MarkKinds::ELECTIONS)),
        (t!("Next commit"), t!("Previous commit"), Stop::At(MarkKinds::COMMITS)),
        (t!("Next reconfiguration"), t!("Previous reconfiguration"), Stop::At(MarkKinds::RECONFIGURATIONS)),
        (t!("Next command or fault"), t!("Previous command or fault"), Stop::At(MarkKinds::COMMANDS)),
        (t!("Next violation"), t!("Previous violation"), Stop::At(MarkKinds::VIOLATIONS)),
    ];
    if let Some(node) = line.node {
        stops.push((
            t!("Next message to the selected node"),
            t!("Previous message to the selected node"),
            Stop::ArrivalAt(node),
        ));
    }
    let mut next = vec![(t!("Next important event").to_string(), Action::SkipAhead)];
    next.extend(stops.iter().map(|&(name, _, stop)| (name.to_owned(), Action::Travel(Travel::On(stop)))));
    let last = stops.iter().map(|&(_, name, stop)| (name.to_owned(), Action::Travel(Travel::Back(stop))));
    let mut run = Vec::new();
    if let Some(undo) = &line.undo {
        run.push((t!("Undo: {undo}", undo), Action::Travel(Travel::Undo)));
    }
    if let Some(redo) = &line.redo {
        run.push((t!("Redo: {redo}", redo), Action::Travel(Travel::Redo)));
    }
    if let Some(command) = &line.to_leave_out {
        run.push((t!("Continue without: {redo}", redo = command), Action::Travel(Travel::LeaveOut)));
    }
    run.push((t!("Beginning").to_owned(), Action::Travel(Travel::Start)));
    run.push((t!("Latest moment").to_owned(), Action::Travel(Travel::Head)));
    vec![(t!("Forward"), next), (t!(in "in time": "Back"), last.collect()), (t!("In this run"), run)]
}

pub fn menu(line: &Timeline, on: &Callback<Msg>) -> Html {
    let groups = choices(line);
    let actions: Vec<Action> =
        groups.iter().flat_map(|(_, choices)| choices).map(|(_, action)| action.clone()).collect();
    let onchange = send(on, move |event: Event| {
        let place: usize = take_choice(&event).parse().ok()?;
        actions.get(place).cloned().map(Msg::Act)
    });
    let mut place = 0;
    el("select")
        .class("select go")
        .id("go")
        .label(t!("Go to …"))
        .title(t!("Go to the next or previous election, commit, fault …"))
        .on_change(onchange)
        .child(el("option").value("").attr("selected", true).child(t!("Go to …")))
        .children(groups.into_iter().map(|(title, choices)| {
            el("optgroup").attr("label", title).children(choices.into_iter().map(|(name, _)| {
                let value = place.to_string();
                place += 1;
                el("option").value(value).child(name)
            }))
        }))
        .into()
}

/// Shows that the cursor is in the past, with a button that goes to the latest moment.
pub fn past(line: &Timeline, on: &Callback<Msg>) -> Html {
    if !line.past {
        return Html::default();
    }
    span("past-note")
        .child(
            button("button")
                .id("head")
                .title(t!("You are in the past. Play repeats what happened; any change starts a new branch. This button goes to the latest moment (End)."))
                .on_click(act(on, Action::Travel(Travel::Head)))
                .child(Icon::ToEnd.draw())
                .label(t!("Latest")).child(span("word").child(t!("Latest"))),
        )
        .into()
}
