//! The event list, with one line for each event. Each line is written at most once.

use std::cell::OnceCell;
use std::rc::Rc;

use recraft_explain::words::{Importance, Sentence, SentenceKind, routine_kind, sentence};
use recraft_i18n::NodeNames;
use recraft_protocol::io::ClientResult;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::NodeId;
use recraft_sim::client::FIRST_LOAD_CLIENT;
use recraft_sim::event::{Event, What};

/// An event with its sentence.
#[derive(Clone, Debug)]
pub struct FeedLine {
    pub event: Event,
    pub kind: SentenceKind,
    pub importance: Importance,
    /// A large cluster under load has hundreds of routine events in each frame, and few of them are ever shown. So their
    /// sentences are written when they are first read.
    sentence: OnceCell<Sentence>,
    names: Rc<NodeNames>,
}

impl PartialEq for FeedLine {
    fn eq(&self, other: &Self) -> bool {
        self.event == other.event && self.sentence() == other.sentence()
    }
}

impl Eq for FeedLine {}

impl FeedLine {
    pub fn of(event: &Event, names: &NodeNames) -> Self {
        Self::with_shared_names(event, Rc::new(names.clone()))
    }

    fn with_shared_names(event: &Event, names: Rc<NodeNames>) -> Self {
        let event = event.clone();
        if let Some(kind) = routine_kind(&event) {
            return Self { event, kind, importance: Importance::Detail, sentence: OnceCell::new(), names };
        }
        let said = sentence(&event, &names);
        Self { event, kind: said.kind, importance: said.importance, sentence: said.into(), names }
    }

    pub fn sentence(&self) -> &Sentence {
        self.sentence.get_or_init(|| sentence(&self.event, &self.names))
    }

    /// The node that the sentence is about. This does not write the sentence.
    pub fn first_node(&self) -> Option<NodeId> {
        match (self.sentence.get(), &self.event.what) {
            (None, What::Observed { node, .. }) => Some(*node),
            _ => self.sentence().nodes.first().copied(),
        }
    }

    /// The same line with other words.
    pub fn with_text(&self, text: String) -> Self {
        Self { sentence: Sentence { text, ..self.sentence().clone() }.into(), ..self.clone() }
    }

    pub fn is_major(&self) -> bool {
        self.importance == Importance::Major
    }

    /// Whether it is the response to a request of the user. The clients of a load do not count.
    pub fn answers_user(&self) -> bool {
        matches!(&self.event.what, What::ClientAnswered { client, result: ClientResult::Applied { .. }, .. } if *client < FIRST_LOAD_CLIENT)
    }

    pub const fn is_loss(&self) -> bool {
        matches!(self.event.what, What::MessageLost { .. })
    }
}

/// The latest events.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Feed {
    pub lines: Rc<Vec<Rc<FeedLine>>>,
    /// The kinds of events that have happened.
    pub kinds: SmallSet<SentenceKind>,
    /// Whether the list belongs to another moment and must be built again.
    pub forgotten: bool,
}

impl Feed {
    /// How many important events are kept, and how many others. The list has separate limits, so that busy
    /// clients do not push out an election.
    const STEPS_KEPT: usize = 200;
    const OTHERS_KEPT: usize = 400;
    /// How many lines are deleted at once.
    const SLACK: usize = 100;

    /// Builds the list again, from the latest events and the important events before them.
    pub fn build_again<'a>(
        &mut self,
        story: impl Iterator<Item = &'a Event>,
        last: impl Iterator<Item = &'a Event>,
        names: &NodeNames,
    ) {
        *self = Self::default();
        let mut last = last.peekable();
        let first_seq = last.peek().map_or(u64::MAX, |event| event.seq);
        self.take(story.take_while(|event| event.seq < first_seq), names);
        self.take(last, names);
    }

    /// Adds the events after the last one in the list.
    pub fn take<'a>(&mut self, events: impl Iterator<Item = &'a Event>, names: &NodeNames) {
        let mut events = events.peekable();
        if events.peek().is_none() {
            return;
        }
        let lines = Rc::make_mut(&mut self.lines);
        let names = Rc::new(names.clone());
        for event in events {
            let line = Rc::new(FeedLine::with_shared_names(event, names.clone()));
            self.kinds.insert(line.kind);
            lines.push(line);
        }
        if lines.len() > Self::STEPS_KEPT + Self::OTHERS_KEPT + Self::SLACK {
            shorten(lines, Self::STEPS_KEPT, Self::OTHERS_KEPT);
        }
    }

    /// The number of the last event in the list.
    pub fn last_seq(&self) -> u64 {
        self.lines.last().map_or(0, |line| line.event.seq)
    }
}

/// Deletes the oldest lines until at most `steps` important events and `others` other events are left.
fn shorten(lines: &mut Vec<Rc<FeedLine>>, steps: usize, others: usize) {
    let all_steps = lines.iter().filter(|line| line.is_major()).count();
    let mut surplus = [all_steps.saturating_sub(steps), (lines.len() - all_steps).saturating_sub(others)];
    lines.retain(|line| {
        let left = &mut surplus[usize::from(!line.is_major())];
        let keep = *left == 0;
        *left -= usize::from(!keep);
        keep
    });
}

#[cfg(test)]
mod tests {
    use recraft_i18n::NUMBERS;
    use recraft_sim::command::Command;
    use recraft_sim::presets::Preset;
    use recraft_sim::world::World;

    use super::*;

    fn line(seq: u64, importance: Importance) -> Rc<FeedLine> {
        let what = What::Crashed { node: NodeId(1) };
        let mut line = FeedLine::of(
            &Event {
                seq,
                at_us: seq,
                what,
                is_overruled: false,
                rules: recraft_sim::event::RunRules::default(),
            },
            NUMBERS,
        );
        line.importance = importance;
        Rc::new(line)
    }

    #[test]
    fn a_line_that_is_written_later_has_the_kind_and_importance_of_its_sentence() {
        let mut world = World::new(Preset::Five.run(1).setup);
        world.command(Command::Load { clients: 3, pause_us: 10_000 }).unwrap();
        world.run_until(1_000_000);
        let mut unwritten = 0;
        for event in world.events() {
            let line = FeedLine::of(event, NUMBERS);
            unwritten += usize::from(line.sentence.get().is_none());
            assert_eq!(line.first_node(), sentence(event, NUMBERS).nodes.first().copied());
            assert_eq!(line.sentence(), &sentence(event, NUMBERS));
            assert_eq!((line.kind, line.importance), (line.sentence().kind, line.sentence().importance));
        }
        assert!(2 * unwritten > world.events().count(), "only {unwritten} events are routine");
    }

    #[test]
    fn minor_events_do_not_push_out_important_events() {
        let importance =
            |seq: u64| if seq.is_multiple_of(10) { Importance::Major } else { Importance::Minor };
        let mut lines: Vec<Rc<FeedLine>> = (0..100).map(|seq| line(seq, importance(seq))).collect();
        shorten(&mut lines, 5, 7);
        let left: Vec<u64> = lines.iter().map(|line| line.event.seq).collect();
        assert_eq!(left, [50, 60, 70, 80, 90, 93, 94, 95, 96, 97, 98, 99]);
    }
}
