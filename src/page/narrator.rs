//! The narrator announces important events to screen readers, slowly enough to follow.

use std::rc::Rc;

use recraft_explain::words::lists::all_of;
use recraft_i18n::punctuation::signs;
use recraft_i18n::wide::word_count;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::{Leadership, Observation};
use recraft_protocol::types::NodeSet;
use recraft_session::feed::FeedLine;
use recraft_sim::event::What;
use yew::{AttrValue, Callback};

use crate::browser::Timeout;
use crate::msg::Msg;

/// How long to wait for more events before an announcement.
const PAUSE_MS: u32 = 600;
/// How long a word takes, at 170 words a minute.
const WORD_MS: u32 = 350;
/// How many sentences an announcement has at most. All other events are in the event list.
const SENTENCES_MAX: usize = 3;

/// When the next announcement comes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Next {
    /// After the next important event.
    #[default]
    Open,
    AfterPause,
    /// When the last one has been read.
    AfterReading,
}

#[derive(Default)]
pub struct Narrator {
    heard: u64,
    waiting: Vec<Rc<FeedLine>>,
    next: Next,
    timer: Option<Timeout>,
    /// The content of the live region.
    pub text: AttrValue,
}

impl Narrator {
    /// Announces this text, and skips all events up to the number `heard`.
    pub fn saying(heard: u64, text: impl Into<AttrValue>) -> Self {
        Self { heard, text: text.into(), ..Self::default() }
    }

    /// Announces the latest events after a pause.
    pub fn announce_soon(&mut self, lines: &[Rc<FeedLine>], on: &Callback<Msg>) {
        if self.take(lines) {
            self.wait(Next::AfterPause, PAUSE_MS, on);
        }
    }

    /// Announces the last event at the moment to which the user has gone, however small it is.
    pub fn arrive(&mut self, lines: &[Rc<FeedLine>]) {
        self.skip(lines);
        self.say(lines.last().map_or(t!("This is the beginning of the run."), |line| &line.sentence().text));
    }

    /// Announces nothing of what has happened until now.
    pub fn skip(&mut self, lines: &[Rc<FeedLine>]) {
        self.heard = lines.last().map_or(0, |line| line.event.seq);
        self.waiting.clear();
    }

    /// Adds the latest events. Returns whether to start the pause before an announcement.
    fn take(&mut self, lines: &[Rc<FeedLine>]) -> bool {
        let fresh = &lines[lines.partition_point(|line| line.event.seq <= self.heard)..];
        self.heard = lines.last().map_or(self.heard, |line| line.event.seq);
        self.waiting.extend(fresh.iter().filter(|line| line.is_major() || is_urgent(line)).cloned());
        match self.next {
            Next::Open => !self.waiting.is_empty(),
            // New events do not restart the pause. Otherwise, a busy run would never be announced.
            Next::AfterPause => false,
            Next::AfterReading => fresh.iter().any(|line| is_urgent(line)),
        }
    }

    /// Announces the waiting events. Returns whether there were any.
    pub fn speak(&mut self, on: &Callback<Msg>, names: &NodeNames) -> bool {
        let Some(reading_ms) = self.announce(names) else { return false };
        self.wait(Next::AfterReading, reading_ms, on);
        true
    }

    /// Returns how long it takes to read the announcement, if there is one.
    fn announce(&mut self, names: &NodeNames) -> Option<u32> {
        self.next = Next::Open;
        let events = sentences(&std::mem::take(&mut self.waiting), names)
            .into_iter()
            .map(|text| text + signs().full_stop);
        let text = events.reduce(|text, more| text + signs().space + &more)?;
        self.say(&text);
        Some(WORD_MS * word_count(&text) as u32)
    }

    fn say(&mut self, text: &str) {
        // Screen readers read only what has changed.
        self.text = if self.text == text { format!("{text}\u{a0}") } else { text.to_owned() }.into();
    }

    fn wait(&mut self, next: Next, ms: u32, on: &Callback<Msg>) {
        let on = on.clone();
        (self.next, self.timer) = (next, Some(Timeout::new(ms, move || on.emit(Msg::Narrate))));
    }
}

/// What the user has done, the answers to it, and violations do not wait for other announcements.
fn is_urgent(line: &FeedLine) -> bool {
    let what = &line.event.what;
    line.answers_user()
        || matches!(what, What::Commanded { .. } | What::CommandFailed { .. } | What::Violated { .. })
}

/// A single event is told with its reason. Of several, only the facts are told: the first, because it caused the
/// others, and then the urgent ones and the last ones. All elections share one sentence.
fn sentences(lines: &[Rc<FeedLine>], names: &NodeNames) -> Vec<String> {
    let mut candidates = NodeSet::new();
    let mut leaders = NodeSet::new();
    let mut told: Vec<&FeedLine> = Vec::new();
    let mut stood = None;
    let mut won = None;
    for (place, line) in lines.iter().enumerate() {
        let has_effect = || lines.get(place + 1).is_some_and(|next| next.event.at_us == line.event.at_us);
        match &line.event.what {
            // Its effect says the same.
            What::Commanded { .. } if has_effect() => {}
            What::Observed { node, observation: Observation::StoodForElection { .. } } => {
                candidates.insert(*node);
                stood = Some(line);
            }
            What::Observed {
                node,
                observation: Observation::BecameLeader { how: Leadership::Elected { .. }, .. },
            } => {
                candidates = candidates.without(&line.sentence().nodes.iter().copied().collect());
                leaders.insert(*node);
                won = Some(line);
            }
            _ => told.push(line),
        }
    }
    let text = |line: &FeedLine| {
        let whole = &line.sentence().text;
        match whole.split_once(signs().colon) {
            Some((fact, _reason)) if lines.len() > 1 && !is_urgent(line) => fact.to_owned(),
            _ => whole.clone(),
        }
    };
    let elections = match (leaders.len(), candidates.len()) {
        (0, 0) => None,
        (0, 1) => stood.map(|line| text(line)),
        (0, _) => Some(t!("{nodes} start elections", nodes = all_of(names.each(candidates.iter())))),
        (1, _) => won.map(|line| text(line)),
        _ => Some(t!("{nodes} become leaders", nodes = all_of(names.each(leaders.iter())))),
    };
    while told.len() + usize::from(elections.is_some()) > SENTENCES_MAX {
        let least = told.iter().skip(1).position(|line| !is_urgent(line));
        told.remove(least.map_or(0, |place| place + 1));
    }
    told.into_iter().map(text).chain(elections).collect()
}

#[cfg(test)]
mod tests {
    use recraft_i18n::NUMBERS;
    use recraft_protocol::types::ClusterId;
    use recraft_session::{Action, Preset, Session, Travel};
    use recraft_sim::command::Command;
    use recraft_sim::presets::figure_3_parts;

    use super::*;

    fn play_to(session: &mut Session, us: u64) {
        session.history_mut().play_to(us);
        session.act(Action::Travel(Travel::Head));
        session.refresh();
    }

    /// What the narrator says about the time up to this moment.
    fn heard(narrator: &mut Narrator, session: &mut Session, us: u64) -> String {
        play_to(session, us);
        assert!(narrator.take(&session.feed().lines), "there is something to say");
        narrator.announce(NUMBERS);
        narrator.text.to_string()
    }

    #[test]
    fn the_elections_of_several_clusters_are_one_sentence_after_their_cause() {
        let (mut narrator, mut session) = (Narrator::default(), Session::new(Preset::Figure3, 7));
        heard(&mut narrator, &mut session, 2_000_000);
        session.act(Action::Do(Command::Split { cluster: ClusterId(1), into: figure_3_parts() }));
        let text = heard(&mut narrator, &mut session, 4_000_000);
        let sentences: Vec<&str> = text.split(". ").collect();
        assert_eq!(sentences.len(), SENTENCES_MAX, "{text}");
        assert!(sentences[0].contains("plit") && text.ends_with("become leaders."), "{text}");
        assert!(!text.contains("starts an election"), "{text}");
    }

    #[test]
    fn only_the_acts_of_the_user_and_their_answers_interrupt_the_reading() {
        let (mut narrator, mut session) = (Narrator::default(), Session::new(Preset::Five, 7));
        narrator.next = Next::AfterReading;
        play_to(&mut session, 1_000_000);
        assert!(!narrator.take(&session.feed().lines), "an election waits");
        session.act(Action::Write { key: "apple".into(), value: "red".into(), at: None });
        let asked = heard(&mut narrator, &mut session, 1_000_000);
        assert!(asked.contains("apple"), "a write is answered while time stands still: {asked}");
        narrator.next = Next::AfterReading;
        assert!(heard(&mut narrator, &mut session, 2_000_000).contains("k1"));
    }

    #[test]
    fn a_repeated_text_is_read_again() {
        let (mut narrator, mut session) = (Narrator::default(), Session::new(Preset::Five, 7));
        let text = heard(&mut narrator, &mut session, 1_000_000);
        assert!(text.contains("becomes leader"), "{text}");
        narrator.say(&text);
        assert_ne!(narrator.text, text);
    }
}
