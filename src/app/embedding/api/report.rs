//! Reports to the embedding page: the state of the run, and its events.

use std::rc::Rc;

use recraft_explain::learners::learners;
use recraft_i18n::NUMBERS;
use recraft_protocol::types::{EpochTerm, NodeSet};
use recraft_session::feed::FeedLine;
use recraft_session::{Playback, Session};
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;

use super::{Level, log};
use crate::app::embedding::position::Position;
use crate::browser::Value;
use crate::page::Page;

/// How many events one report contains at most. Older ones are left out.
pub(super) const EVENTS_MAX: usize = 200;

/// The whole state of what is on the stage: the clock, clusters, nodes, violations, and a hash.
pub fn state(page: &Page) -> Value {
    let Value::Record(mut fields) = clock(page) else { return Value::Nothing };
    fields.extend(match page.log() {
        Some(shown) => log::fields(shown),
        None => of_run(&page.session),
    });
    Value::Record(fields)
}

fn of_run(session: &Session) -> Vec<(&'static str, Value)> {
    let world = session.world();
    let violations = world.checks().violations().map(|violation| violation.property);
    let learners = learners(world);
    vec![
        ("seed", Value::Text(session.seed().to_string())),
        ("clusters", Value::List(world.clusters().iter().map(cluster).collect())),
        ("nodes", Value::List(world.servers().map(|server| node(server, &learners)).collect())),
        ("violations", Value::names(violations)),
        // As a text, because a JavaScript number would lose some digits.
        ("hash", Value::Text(format!("{:016x}", world.state_hash()))),
    ]
}

/// The clock: the present time, the end of the played part, the speed, and the position in the captions.
pub fn clock(page: &Page) -> Value {
    let watched = page.watched();
    let [playing, stepping] = movement(watched.playback);
    let position = Position::of(page);
    Value::Record(vec![
        ("ms", Value::ms(watched.now_us)),
        ("headMs", Value::ms(watched.head_us)),
        playing,
        stepping,
        ("held", Value::Flag(watched.is_held)),
        ("speed", Value::Number(watched.playback.speed.factor())),
        ("position", position.map_or(Value::Nothing, |position| Value::count(position.now as u64))),
        ("lastPosition", position.map_or(Value::Nothing, |position| Value::count(position.last as u64))),
    ])
}

/// Whether time passes, and whether it stops by itself. An element that is moved in its page must not play on after a step.
fn movement(playback: &Playback) -> [(&'static str, Value); 2] {
    [
        ("playing", Value::Flag(playback.is_moving())),
        ("stepping", Value::Flag(playback.glides_to().is_some())),
    ]
}

/// The number of the last event that has happened.
pub fn last_seq(page: &Page) -> u64 {
    page.watched().last_seq
}

/// The events of this level after the event number `after`, oldest first.
pub fn happenings(page: &Page, after: u64, level: Level) -> Vec<Value> {
    match page.log() {
        Some(shown) => log::happenings(shown, after, level),
        None => of_lines(&page.session.feed().lines, after, level),
    }
}

fn of_lines(lines: &[Rc<FeedLine>], after: u64, level: Level) -> Vec<Value> {
    let heard = |line: &&Rc<FeedLine>| line.is_major() || level == Level::All;
    let fresh: Vec<Value> = lines
        .iter()
        .rev()
        .take_while(|line| line.event.seq > after)
        .filter(heard)
        .take(EVENTS_MAX)
        .map(|line| event(line))
        .collect();
    fresh.into_iter().rev().collect()
}

fn event(line: &FeedLine) -> Value {
    // Programs know the nodes by their numbers.
    let line = FeedLine::of(&line.event, NUMBERS);
    let event = &line.event;
    let sentence = line.sentence();
    Value::Record(vec![
        ("seq", Value::count(event.seq)),
        ("ms", Value::ms(event.at_us)),
        ("kind", Value::text(sentence.kind.name())),
        ("name", Value::text(event.name())),
        ("node", Value::name(event.node())),
        ("epoch", Value::count_of(event.at().map(|at| at.epoch))),
        ("term", Value::count_of(event.at().map(|at| at.term))),
        ("client", Value::name(event.client())),
        ("text", Value::text(sentence.text.as_str())),
        ("milestone", Value::Flag(line.is_major())),
        ("nodes", Value::names(sentence.nodes.iter())),
        ("cluster", Value::name(sentence.cluster)),
    ])
}

fn cluster(view: &ClusterView) -> Value {
    Value::Record(vec![
        ("id", Value::text(view.cluster.to_string())),
        ("epoch", Value::count(view.epoch.into())),
        ("term", Value::count(view.term.into())),
        ("members", Value::names(view.configuration.members.iter())),
        ("quorum", Value::count(view.configuration.quorum as u64)),
        ("leader", Value::name(view.leader)),
        ("commit", Value::count(view.commit)),
        ("keys", Value::text(view.ranges().to_string())),
        ("ended", Value::Flag(view.ended)),
    ])
}

fn node(server: &Server, learners: &NodeSet) -> Value {
    let node = server.node_or_disk();
    let EpochTerm { epoch, term } = node.at();
    let role = if !server.is_up() {
        "down"
    } else if learners.contains(server.id()) {
        "learner"
    } else {
        node.role().name()
    };
    Value::Record(vec![
        ("id", Value::text(server.id().to_string())),
        ("up", Value::Flag(server.is_up())),
        ("role", Value::text(role)),
        ("cluster", Value::name(node.cluster())),
        ("epoch", Value::count(epoch.into())),
        ("term", Value::count(term.into())),
        ("commit", Value::count(node.commit())),
    ])
}

#[cfg(test)]
mod tests {
    use recraft_protocol::types::{ClusterId, NodeId};
    use recraft_session::{Action, Preset, Speed};
    use recraft_sim::command::Command;

    use super::*;

    /// A run with a leader and a committed entry.
    fn session_with_leader() -> Session {
        let mut session = Session::new(Preset::Three, 3);
        session.act(Action::SetSpeed(Speed::nearest(5.0)));
        session.act(Action::TogglePlay);
        while session.world().clusters()[0].commit == 0 {
            session.advance(20.0);
        }
        session.act(Action::TogglePlay);
        session
    }

    #[test]
    fn the_reported_state_matches_the_simulation() {
        let session = session_with_leader();
        let state = Value::Record(of_run(&session));
        let view = session.world().cluster(session.world().clusters()[0].cluster).unwrap();
        let cluster = &state.field("clusters").items()[0];
        assert_eq!(cluster.field("leader"), &Value::name(view.leader));
        assert_eq!(cluster.field("term"), &Value::count(view.term.into()));
        assert_eq!(cluster.field("members").items().len(), 3);
        let leading = |node: &&Value| node.field("role") == &Value::text("leader");
        assert_eq!(state.field("nodes").items().iter().filter(leading).count(), 1);
        assert_eq!(state.field("hash"), &Value::text(format!("{:016x}", session.world().state_hash())));
        assert_eq!(state.field("seed"), &Value::text("3"));
    }

    #[test]
    fn a_learner_is_reported_as_one() {
        let mut session = session_with_leader();
        let mut settings = *session.world().settings();
        settings.extensions.learners = true;
        session.act(Action::Do(Command::SetSettings { settings }));
        session.act(Action::Do(Command::AddSpare { node: NodeId(9) }));
        let add = NodeSet::from([9]);
        session.act(Action::Do(Command::ChangeLearners {
            cluster: ClusterId(1),
            add,
            remove: NodeSet::new(),
        }));
        let state = Value::Record(of_run(&session));
        assert_eq!(state.field("nodes").items().last().unwrap().field("role"), &Value::text("learner"));
    }

    #[test]
    fn time_is_reported_to_pass_also_during_a_step() {
        let flags = |playback: &Playback| movement(playback).map(|(_, flag)| flag == Value::Flag(true));
        let mut playback = Playback::default();
        assert_eq!(flags(&playback), [false, false]);
        playback.glide(0, 1_000);
        assert_eq!(flags(&playback), [true, true]);
        playback.play();
        assert_eq!(flags(&playback), [true, false]);
    }

    #[test]
    fn events_of_the_chosen_level_are_reported_once_in_order() {
        let session = session_with_leader();
        let lines = &session.feed().lines;
        let seq = |event: &Value| {
            if let Value::Number(seq) = event.field("seq") { *seq } else { panic!("{event:?}") }
        };
        let all = of_lines(lines, 0, Level::All);
        let milestones = of_lines(lines, 0, Level::Milestones);
        assert!(
            all.is_sorted_by(|a, b| seq(a) < seq(b))
                && !milestones.is_empty()
                && milestones.len() < all.len()
        );
        assert!(milestones.iter().all(|event| event.field("milestone") == &Value::Flag(true)));
        let later = of_lines(lines, seq(&milestones[0]) as u64, Level::Milestones);
        assert_eq!(later.len(), milestones.len() - 1);
        assert!(of_lines(lines, session.world().last_seq(), Level::All).is_empty());
    }
}
