//! One Undo for commands, edits, notes and branches.

use recraft_history::BranchId;
use recraft_history::edit::{Edit, PinId};
use recraft_history::undo::UNDO_MAX;
use recraft_protocol::types::NodeId;
use recraft_session::branches::branches;
use recraft_session::{Action, LessonStep, PinAction, Preset, Saved, Session, Travel};
use recraft_sim::codec;
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;

use super::lab::Lab;
use crate::features::sharing::files::file_text;
use crate::msg::{LaneItem, LanesMsg, Msg};

const FOUR_PINS: &str = include_str!("four-pins.scenario");
const CRASH_OF_N4: PinId = PinId(1);

impl Lab {
    fn add_note(&mut self, text: &str) -> u32 {
        self.send(Msg::Lanes(LanesMsg::AddNote));
        let Some(LaneItem::Note(id)) = self.app.lanes.selected else { panic!("no card of a note") };
        for end in 1..=text.len() {
            self.send(Msg::Lanes(LanesMsg::WriteNote(id, text[..end].into())));
        }
        self.send(Msg::Lanes(LanesMsg::Close));
        id
    }

    fn note_texts(&self) -> Vec<&str> {
        self.session().notes().iter().map(|note| note.text.as_str()).collect()
    }

    fn drop_pin(&mut self, pin: PinId, at_us: u64) {
        self.send(Msg::Act(Action::Pin(PinAction::Edit(Edit::Move { pin, at_us, node: None }))));
        self.wait();
    }

    fn travel(&mut self, travel: Travel) {
        self.send(Msg::Act(Action::Travel(travel)));
        self.wait();
    }

    pub(super) fn notice(&self) -> &str {
        self.app.page.notice.as_deref().unwrap_or_default()
    }
}

#[test]
fn undo_takes_a_note_back_and_leaves_the_pins_of_the_file() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    let run = lab.session().run();
    lab.send(Msg::Lanes(LanesMsg::GoTo(540_000)));
    let id = lab.add_note("look");
    lab.send(Msg::Lanes(LanesMsg::MoveNote(id, 700_000)));
    lab.send(Msg::Lanes(LanesMsg::MoveNote(id, 900_000)));
    lab.run("Undo");
    assert_eq!((lab.notice(), lab.session().notes()[0].at_us), ("Undone: move the note “look”.", 540_000));
    lab.run("Undo");
    assert_eq!((lab.notice(), lab.note_texts()), ("Undone: add the note “look”.", vec![]));
    lab.run("Undo");
    assert_eq!((lab.notice(), lab.session().run()), ("There is nothing to undo.", run));
    lab.run("reload Redo");
    assert_eq!((lab.notice(), lab.note_texts()), ("Redone: add the note “look”.", vec!["look"]));
}

#[test]
fn each_removed_note_comes_back() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    let run = lab.session().run();
    for id in [lab.add_note("one"), lab.add_note("two")] {
        lab.send(Msg::Lanes(LanesMsg::RemoveNote(id)));
    }
    lab.run("#undo-deletion reload Undo");
    assert_eq!((lab.note_texts(), lab.session().run()), (vec!["one", "two"], run));
}

#[test]
fn a_deleted_branch_comes_back_with_its_name_and_the_edits_before_it_can_be_undone() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    let times_us = [600_000, 650_000, 700_000, 750_000, 850_000];
    for at_us in times_us {
        lab.drop_pin(CRASH_OF_N4, at_us);
    }
    lab.travel(Travel::Rename(BranchId(3), "keep me".into()));
    let before = branches(lab.session().history());
    lab.travel(Travel::Remove(BranchId(3)));
    assert_eq!(lab.notice(), "The branch “keep me” is deleted.");
    assert!(lab.controls().contains_key("undo-deletion"));
    lab.run("reload Undo");
    assert_eq!(branches(lab.session().history()), before);

    lab.run("Redo");
    lab.drop_pin(CRASH_OF_N4, 900_000);
    lab.run("Undo Undo Undo");
    assert_eq!(lab.notice(), "Undone: rename a branch.");
    for at_us in times_us.into_iter().rev() {
        assert_eq!(lab.time_of(CRASH_OF_N4), at_us);
        lab.run("Undo");
        assert_eq!(lab.notice(), "Undone: move “crash n4”.");
    }
    assert_eq!(lab.time_of(CRASH_OF_N4), 800_000);
}

#[test]
fn undo_of_an_edit_leaves_the_cursor_at_its_time() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    lab.drop_pin(CRASH_OF_N4, 900_000);
    lab.run("Undo");
    assert_eq!((lab.time_of(CRASH_OF_N4), lab.session().world().now_us()), (800_000, 900_000));
}

#[test]
fn a_command_from_a_lesson_can_be_undone_after_the_lesson_is_closed() {
    let mut lab = Lab::open("?scenario=chapter-1&step=8");
    lab.command(Command::Crash { node: NodeId(2) });
    lab.send(Msg::Act(Action::Lesson(LessonStep::Close)));
    lab.command(Command::Crash { node: NodeId(3) });
    for said in ["Undone: crash n3.", "Undone: crash n2.", "There is nothing to undo."] {
        lab.run("Undo");
        assert_eq!(lab.notice(), said);
    }
}

#[test]
fn a_button_with_several_commands_is_undone_at_once() {
    let mut lab = Lab::led("five");
    let crashes = [1, 2].map(|node| Action::Do(Command::Crash { node: NodeId(node) }));
    lab.send(Msg::Acts(crashes.into()));
    assert_eq!(lab.session().run().commands.len(), 2);
    lab.run("Undo");
    assert_eq!(lab.session().run().commands, []);
}

#[test]
fn an_edited_run_is_saved_with_its_title() {
    let mut lab = Lab::with_scenario(&FOUR_PINS.replace("seed 7", "title \"Four pins\"\nseed 7"));
    lab.drop_pin(CRASH_OF_N4, 600_000);
    let text = file_text("recraft scenario 1\n".into(), false, &lab.app.page);
    assert!(text.contains("title \"Four pins\""), "{text}");
}

/// What the user has made: the open run with its pins, the notes, and the branches with names.
fn work(session: &Session) -> String {
    let history = session.history();
    let editor = history.editor().expect("a short run");
    let pins: Vec<_> = editor.pins().iter().map(|pin| (pin.timed(), pin.is_on, pin.is_in_run)).collect();
    let named: Vec<_> = history.branches().filter_map(|branch| Some((branch.id(), branch.name()?))).collect();
    format!("{:?}\n{pins:?}\n{:?}\n{named:?}", history.run().commands, session.notes())
}

fn sandbox(seed: u64) -> Session {
    let mut session = Session::new(Preset::Three, seed);
    session.pins_mut().allow(true);
    session.refresh();
    session
}

fn reloaded(session: &Session) -> Session {
    let saved: Saved = codec::read_own(&codec::write(&session.save())).expect("it can be read");
    let mut again = session.blank();
    let history = saved.replay(None).finish();
    again.restore(saved, history);
    again.pins_mut().allow(true);
    again.refresh();
    again
}

fn act(session: &mut Session, action: Action) {
    session.act(action);
    session.finish_replays();
    session.refresh();
}

/// Does one thing that Undo must take back with one press, unless it changes nothing.
fn act_at_random(session: &mut Session, rng: &mut Rng) {
    let node = NodeId(1 + rng.below(3) as u32);
    let at_us = rng.below(session.history().branch().head().at_us + 1);
    let pins: Vec<PinId> = session.lanes().now().pins.iter().map(|named| named.pin.id).collect();
    let pin = rng.pick(&pins).copied().unwrap_or_default();
    let ids: Vec<BranchId> = session.history().branches().map(recraft_history::Branch::id).collect();
    let branch = *rng.pick(&ids).expect("a branch");
    let note = rng.pick(session.notes()).map_or(0, |note| note.id);
    let text = format!("text {}", rng.below(1_000_000));
    session.end_note_edit();
    let action = match rng.below(14) {
        0 | 1 => Action::Do(Command::Crash { node }),
        2 => Action::Do(Command::Restart { node }),
        3 => Action::Write { key: "apple".into(), value: text, at: None },
        4 => Action::ToggleLink(NodeId(1), NodeId(2)),
        5 | 6 => Action::Pin(PinAction::Edit(Edit::Move { pin, at_us, node: None })),
        7 => Action::Pin(PinAction::Edit(Edit::Switch { pin, on: rng.percent(50) })),
        8 => Action::Pin(PinAction::Remove(pin)),
        9 if rng.percent(50) => Action::Travel(Travel::Rename(branch, text)),
        9 | 10 => Action::Travel(Travel::Remove(branch)),
        11 => {
            let id = session.add_note().expect("room for a note");
            return session.write_note(id, text);
        }
        12 if rng.percent(50) => return session.write_note(note, text),
        12 => return session.move_note(note, at_us),
        _ => return session.remove_note(note),
    };
    act(session, action);
}

/// Moves through time, and sometimes reloads. Undo does not count this.
fn wander(session: &mut Session, rng: &mut Rng) {
    let head_us = session.history().branch().head().at_us;
    match rng.below(6) {
        0 => act(session, Action::Travel(Travel::To(rng.below(head_us + 1)))),
        1 | 2 => session.reach(head_us + rng.below(60_000)),
        3 => *session = reloaded(session),
        _ => {}
    }
    session.refresh();
}

fn assert_undo_and_redo_retrace(seed: u64, actions: u64) {
    let mut rng = Rng::new(seed);
    let mut session = sandbox(seed);
    let mut states = vec![work(&session)];
    let ids =
        |session: &Session| session.history().branches().map(recraft_history::Branch::id).collect::<Vec<_>>();
    for _ in 0..actions {
        wander(&mut session, &mut rng);
        // An action after Undo replaces what was undone.
        if states.len() > 1 && rng.percent(10) {
            act(&mut session, Action::Travel(Travel::Undo));
            states.pop();
            assert_eq!(Some(&work(&session)), states.last(), "seed {seed}");
        }
        let branches_before = ids(&session);
        act_at_random(&mut session, &mut rng);
        if states.last() != Some(&work(&session)) || ids(&session) != branches_before {
            states.push(work(&session));
        }
    }
    for state in states.iter().rev().skip(1) {
        wander(&mut session, &mut rng);
        act(&mut session, Action::Travel(Travel::Undo));
        assert_eq!(work(&session), *state, "seed {seed}: {:?}", session.report());
    }
    assert_eq!(session.undoable(), None, "seed {seed}");
    for state in &states[1..] {
        wander(&mut session, &mut rng);
        act(&mut session, Action::Travel(Travel::Redo));
        assert_eq!(work(&session), *state, "seed {seed}: {:?}", session.report());
    }
}

#[test]
fn as_many_undos_restore_the_start_and_as_many_redos_restore_the_end() {
    for nth in 0..recraft_soak::size(5, 1_000) {
        assert_undo_and_redo_retrace(recraft_soak::seed(1) + nth, 25);
    }
}

#[test]
#[ignore = "slow"]
fn undo_reaches_back_to_branches_that_had_to_make_room() {
    for nth in 0..recraft_soak::size(3, 40) {
        assert_undo_and_redo_retrace(recraft_soak::seed(1) + nth, 200);
    }
}

#[test]
fn undo_goes_back_as_far_as_stated_and_its_storage_grows_no_faster_than_the_changes() {
    let mut session = sandbox(1);
    let id = session.add_note().unwrap();
    for nth in 0..UNDO_MAX + 2 {
        session.end_note_edit();
        session.write_note(id, nth.to_string());
    }
    while session.undoable().is_some() {
        session.act(Action::Travel(Travel::Undo));
    }
    assert_eq!(session.notes()[0].text, "1");

    let bytes_for = |commands| {
        let mut session = sandbox(1);
        for _ in 0..commands {
            session.play_to(session.world().now_us() + 1_000);
            session.act(Action::Do(Command::Timeout { node: NodeId(1) }));
        }
        codec::write(&session.save()).len()
    };
    assert!(bytes_for(200) < 3 * bytes_for(100));
}

#[test]
fn a_run_in_the_ninth_version_of_the_storage_keeps_its_undo() {
    let mut lab = Lab::led("three");
    lab.run("1 c");
    let saved = lab.session().save();
    let mut bytes = codec::write(&saved);
    // The tenth version appends one field, which is absent here.
    assert_eq!(bytes.pop(), Some(0));
    let mut from = codec::Reader::of_own(&bytes);
    assert_eq!(Saved::read_without_attempted_rule(&mut from).unwrap(), saved);
    assert!(from.end().is_ok());
}
