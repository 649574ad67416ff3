//! Decides what is lit on the stage, and which kinds of marks wait. The script of a lesson asks for both. But the page
//! also writes captions itself, and the reader can ask for more.

use recraft_lesson::{Cue, SymbolKind, SymbolKinds, Verb, VisibleSymbols};
use recraft_scene::palette::Theme;
use recraft_session::{Choice, Guide, LessonCard, ReaderState, Selection, Session, YouCard};
use recraft_sim::turn::Answer;

use crate::activity::Activity;
use crate::features::you::verdict;

/// The cue of the stage at this moment.
pub fn cue(activity: &Activity, session: &Session, theme: Theme) -> Cue {
    if matches!(activity, Activity::FirstScreen) {
        return recraft_scene::first_screen::cue();
    }
    // The card of the session, not the one in the panels: the panels change only after the picture.
    let mut cue = match session.lesson() {
        Some(card) => of_lesson(&card, session),
        None if session.guide() == Guide::TaskByHand => of_task(session),
        None if activity.rulebook().is_some() => return beside_rulebook(),
        None => return Cue::default(),
    };
    if matches!(theme, Theme::LightContrast | Theme::DarkContrast) {
        cue.dims = false;
    }
    cue.your_move = session.move_cue();
    for kind in session.selection().map_or(&[][..], kinds_of) {
        cue = cue.showing(*kind);
    }
    cue
}

/// A run without captions beside the rulebook shows what its lines speak of.
fn beside_rulebook() -> Cue {
    let shown: SymbolKinds = [
        SymbolKind::Entries,
        SymbolKind::Terms,
        SymbolKind::Votes,
        SymbolKind::Timers,
        SymbolKind::Messages,
        SymbolKind::Clients,
    ]
    .into_iter()
    .collect();
    Cue { shown, used: shown, is_sparing: true, ..Cue::default() }
}

/// The cue of a recording at this simulated time. A recording has no captions, so nothing is lit.
pub fn cue_of_recording(activity: &Activity, session: &Session, now_us: u64) -> Cue {
    match session.lesson() {
        Some(card) if !card.left => {
            let script = &card.lesson.script;
            let place = script.beats.iter().rposition(|beat| beat.at.at_us <= now_us);
            card.cue_at(place.unwrap_or(0)).playing()
        }
        _ => cue(activity, session, Theme::Light).playing(),
    }
}

fn of_lesson(card: &LessonCard, session: &Session) -> Cue {
    let mut cue = if card.left { outside_the_script(card, session) } else { card.cue() };
    if card.lesson.script.marks == VisibleSymbols::All {
        cue.dims = false;
    }
    if matches!(session.reader_state(), ReaderState::Challenge { .. }) {
        // Any node can be pressed, so none steps back.
        cue = Cue { dims: false, named: Vec::new(), ..cue };
        if session.playback().is_moving() || session.presses().iter().any(|press| press.verb == Verb::Drop) {
            cue = cue.showing(SymbolKind::Messages);
        }
    }
    cue
}

/// A task without forms has no script that says what matters, so it has the marks that each of its tools needs.
fn of_task(session: &Session) -> Cue {
    let mut shown: SymbolKinds = [
        SymbolKind::Entries,
        SymbolKind::Votes,
        SymbolKind::Clients,
        SymbolKind::Timers,
        SymbolKind::Messages,
        SymbolKind::Differences,
    ]
    .into_iter()
    .collect();
    if session.needs_terms() {
        shown = shown.with(SymbolKind::Terms);
    }
    Cue { shown, used: shown, is_sparing: true, ..Cue::default() }
}

fn outside_the_script(card: &LessonCard, session: &Session) -> Cue {
    let plays = session.playback().is_moving();
    if let Some(YouCard::Decided { choice, steps }) = session.you_card() {
        let cue = of_answer(card, &choice);
        if plays {
            return cue.showing(SymbolKind::Messages);
        }
        let named = verdict::words(&choice, steps).named();
        return Cue { named, dims: choice.harm().is_some() && !choice.harms_clients(), ..cue };
    }
    // The reader can write a value, or wait for a timer.
    card.cue().showing(SymbolKind::Timers).showing(SymbolKind::Clients)
}

/// The marks after a wrong answer in a level: only those that show its harm.
fn of_answer(card: &LessonCard, choice: &Choice) -> Cue {
    let cue = card.cue();
    if card.lesson.script.marks == VisibleSymbols::All {
        return cue;
    }
    if choice.harms_clients() {
        let shown = SymbolKinds::NONE.with(SymbolKind::Clients).with(SymbolKind::Entries);
        return Cue { shown, used: shown, ..cue };
    }
    if cue.turn.is_some() && choice.harm().is_none() {
        // The ring has its own marks for an answer. Others would need room, and would move the nodes.
        return card.cue_at(card.place);
    }
    let mut shown = SymbolKinds::NONE.with(SymbolKind::Terms).with(SymbolKind::Entries);
    if matches!(choice.answer, Answer::Vote(_) | Answer::Lead(_)) {
        shown = shown.with(SymbolKind::Votes);
    }
    Cue { shown, ..cue }
}

/// The marks that show what a selected item has.
const fn kinds_of(selection: Selection) -> &'static [SymbolKind] {
    match selection {
        Selection::Node(_) => &[SymbolKind::Entries, SymbolKind::Timers],
        Selection::Cluster(_) => &[SymbolKind::Keys, SymbolKind::Followers],
        Selection::Client(_) => &[SymbolKind::Clients],
        Selection::Link(..) => &[SymbolKind::Followers],
        Selection::Entry(..) => &[SymbolKind::Entries],
        Selection::Flight(_) | Selection::Event(_) => &[SymbolKind::Messages],
    }
}
