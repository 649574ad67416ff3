//! What an answer has led to: one caption that names what happened, and a quiet line that says what Raft does instead.

use recraft_explain::words::checks::title;
use recraft_explain::words::lists::{all_of, sentence};
use recraft_explain::words::turn::{correction, deed, delay, reason};
use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{NUMBERS, t, tn};
use recraft_scenario::harm::{Finding, Harm};
use recraft_session::{Action, Choice, HarmSearch, YouStep};
use recraft_sim::turn::Answer;
use yew::prelude::*;

use crate::msg::{Msg, Tab};
use crate::ui::element::{Element, button, el, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::names::{Names, Words};
use crate::ui::press::{act, press};

/// The caption of a wrong answer, after so many steps of its harm. It names the harm only when the stage shows it.
pub fn words(choice: &Choice, played: usize) -> Words {
    let deed = sentence(&deed(&choice.turn, choice.answer, NUMBERS), NUMBERS);
    let Some(harm) = choice.harm() else { return Words::plain(deed) };
    if let Some(step) = harm.steps.get(played) {
        return Words::plain(&step.text);
    }
    if let Some(noticed) = &harm.for_clients {
        return Words::plain(two_sentences(deed, noticed));
    }
    loss(choice, harm, &deed)
        .unwrap_or_else(|| Words::plain(two_sentences(deed, sentence(&harm.what, NUMBERS))))
}

/// Says how a committed entry was overwritten, if that is the harm.
fn loss(choice: &Choice, harm: &Harm, deed: &str) -> Option<Words> {
    let lost = harm.overwritten.as_ref()?;
    // Users can type a value with brackets, which would end the link.
    if lost.what.contains(['[', ']']) {
        return None;
    }
    let entry = format!("[{}](entry {})", lost.what, lost.index);
    let leader = lost.by;
    let nodes = all_of(NUMBERS.each(lost.on.iter()));
    let written = if choice.answer == Answer::Commit(true) && choice.turn.entry.index == lost.index {
        let you = choice.turn.me.id();
        t!(
            "[You]({you}) committed {entry}. Then {leader} won without it, and overwrote it on {nodes}.",
            you = NUMBERS.of(you),
            entry,
            leader = NUMBERS.of(leader),
            nodes
        )
    } else {
        let then = t!(
            "Then {leader} won without the committed {entry}, and overwrote it on {nodes}.",
            leader = NUMBERS.of(leader),
            entry,
            nodes
        );
        two_sentences(deed, then)
    };
    Some(Words::linked(&written))
}

/// `has_views` says whether the page can open the view with the checks.
pub fn verdict(choice: &Choice, played: usize, has_views: bool, names: Names<'_>) -> Element {
    let turn = &choice.turn;
    let caption = names.paragraph(&words(choice, played));
    let why = p("aside")
        .child(two_sentences(correction(turn), reason(turn, names.session.names())) + signs().space);
    let finding = match &choice.search {
        HarmSearch::Needless => {
            let right = p("came good").child(Icon::Check.draw()).child(el("strong").child(t!("Right.")));
            return fragment().child(right).child(names.paragraph(&Words::plain(reason(turn, NUMBERS))));
        }
        // The steps of the harm come next. They have the same room, so the picture keeps its size.
        HarmSearch::Running => return fragment().child(caption).child(searching(names.on)),
        HarmSearch::Stopped => {
            let stopped = t!("The search was stopped, so the lab does not know whether this does harm.");
            return fragment().child(caption).child(why).child(p("aside").child(stopped));
        }
        HarmSearch::Done(finding) => &**finding,
    };
    match finding {
        Finding::OnlySlow => {
            let slow = p("came").id("no-harm").child(el("strong").child(t!("Safe, but it costs time.")));
            let cost = two_sentences(words(choice, played).text, delay(turn, NUMBERS));
            fragment().child(slow).child(names.paragraph(&Words::plain(cost))).child(why)
        }
        Finding::NotFound { steps } => fragment().child(caption).child(why).child(no_harm(choice, *steps)),
        Finding::Harm(harm) if played < harm.steps.len() => {
            fragment().child(p("asks").child(t!("This can happen next:"))).child(caption)
        }
        Finding::Harm(harm) => {
            fragment().child(caption.id("harm")).child(why.child(broken_rule(harm, has_views, names.on)))
        }
    }
}

fn searching(on: &Callback<Msg>) -> Element {
    let stop = button("link").id("you-stop-search").on_click(act(on, Action::You(YouStep::StopSearch)));
    p("aside").child(t!("The lab is looking for harm…")).child(" ").child(stop.child(t!("Stop")))
}

fn no_harm(choice: &Choice, steps: u32) -> Element {
    let searched = tn!(
        steps,
        "The lab found no harm within {count} step. This is not a proof.",
        "The lab found no harm within {count} steps. This is not a proof.",
    );
    let cost = t!("Saying no costs time: the cluster must try again.");
    p("aside")
        .id("no-harm")
        .child(searched)
        .child(choice.answer.is_no().then(|| format!("{}{cost}", signs().space)))
}

fn broken_rule(harm: &Harm, has_views: bool, on: &Callback<Msg>) -> Element {
    if !has_views {
        return span("bad").child(t!("{property} is violated.", property = title(harm.property)));
    }
    button("link").id("which-rule").on_click(press(on, Msg::Show(Tab::Checks))).child(t!("Which rule broke?"))
}
