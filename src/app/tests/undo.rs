//! One Undo for commands, edits, notes and branches.

use recraft_history::edit::{Edit, PinId};
use recraft_history::undo::UNDO_MAX;
use recraft_history::{BranchId, Moment, Note};
use recraft_protocol::types::NodeId;
use recraft_scenario::lesson::script;
use recraft_scenario::write::write_with_notes;
use recraft_scenario::{parse, play};
use recraft_session::branches::branches;
use recraft_session::{Action, LessonStep, PinAction, Preset, Saved, Session, TaskStep, Travel};
use recraft_sim::codec;
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;

use super::lab::Lab;
use crate::features::sharing::files::file_text;
use crate::msg::{LaneItem, LanesMsg, Msg};

const FOUR_PINS: &str = include_str!("four-pins.scenario");
const CRASH_OF_N4: PinId = PinId(1);

impl Lab {
    pub(super) fn add_note(&mut self, text: &str) -> u32 {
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
    lab.run("#reversal reload Undo");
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
    assert!(lab.controls().contains_key("reversal"));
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
fn undo_and_redo_of_an_edit_show_what_the_user_saw_before_and_after_it() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    lab.send(Msg::Lanes(LanesMsg::GoTo(900_000)));
    let before = stage(lab.session());
    lab.drop_pin(CRASH_OF_N4, 600_000);
    let after = stage(lab.session());
    assert!(!lab.session().world().server(NodeId(4)).unwrap().is_up());
    lab.run("#lanes-undo");
    assert_eq!((lab.time_of(CRASH_OF_N4), stage(lab.session())), (800_000, before));
    lab.run("#lanes-redo");
    assert_eq!((lab.time_of(CRASH_OF_N4), stage(lab.session())), (600_000, after));
}

#[test]
fn the_notice_of_undo_offers_redo_and_the_other_way_round() {
    let mut lab = Lab::led("three");
    lab.run("1 c Undo");
    assert_eq!((lab.notice(), lab.text("reversal").as_str()), ("Undone: crash n1.", "Redo"));
    lab.run("#reversal");
    assert_eq!((lab.notice(), lab.text("reversal").as_str()), ("Redone: crash n1.", "Undo"));
}

#[test]
fn only_small_moves_of_a_pin_are_undone_together() {
    let mut lab = Lab::with_scenario(FOUR_PINS);
    let moves =
        [(0, None), (1_500_000, None), (1_501_000, None), (1_502_000, None), (1_502_000, Some(NodeId(2)))];
    for (at_us, node) in moves {
        lab.send(Msg::Act(Action::Pin(PinAction::Adjust { pin: CRASH_OF_N4, at_us, node })));
        lab.wait();
    }
    assert_eq!(lab.session().history().branches().count(), 2);
    for at_us in [1_502_000, 1_500_000, 0, 800_000] {
        lab.run("Undo");
        let pin = &lab.session().lanes().pin(CRASH_OF_N4).unwrap().pin;
        assert_eq!((pin.at_us, pin.node()), (at_us, Some(NodeId(4))));
    }
}

#[test]
fn a_figure_undoes_the_readers_commands_and_leaves_those_of_its_author() {
    let mut lab = Lab::open("embed?preset=figure-3&controls=all");
    lab.app.page.session.reach(3_000_000);
    let (run, before) = (lab.session().run(), stage(lab.session()));
    assert!(!run.commands.is_empty());
    lab.command(Command::Crash { node: NodeId(2) });
    let after = stage(lab.session());
    lab.run("#undo #undo");
    assert_eq!(
        (lab.notice(), lab.session().run(), stage(lab.session())),
        ("There is nothing to undo.", run, before)
    );
    lab.run("#redo");
    assert_eq!(stage(lab.session()), after);
}

#[test]
fn undo_brings_an_attempt_back_after_the_task_is_started_again() {
    let mut lab = Lab::open("?lesson=stop-a-cluster");
    lab.run("#move-n1 #move-n2");
    let attempt = stage(lab.session());
    lab.send(Msg::Act(Action::Task(TaskStep::Again)));
    lab.run("reload #task-undo");
    assert_eq!((lab.notice(), stage(lab.session())), ("Undone: start again.", attempt));
    lab.run("#task-undo");
    assert_eq!((lab.notice(), lab.session().task().unwrap().actions.len()), ("Undone: crash n2.", 1));
    lab.run("#task-redo");
    assert_eq!((lab.notice(), lab.session().task().unwrap().actions.len()), ("Redone: crash n2.", 2));
}

#[test]
fn a_note_is_shared_over_the_state_that_its_author_saw() {
    let mut lab = Lab::led("five");
    let mut seen = Vec::new();
    let mut ids = Vec::new();
    for node in [1, 2] {
        ids.push(lab.add_note(&format!("n{node} is up")));
        seen.push(lab.session().history().moment());
        lab.command(Command::Crash { node: NodeId(node) });
    }
    // A drag that is cancelled ends where it began.
    for at_us in [0, seen[0].at_us] {
        lab.send(Msg::Lanes(LanesMsg::MoveNote(ids[0], at_us)));
    }
    assert_eq!(lab.session().history().moment(), seen[0]);
    lab.run("reload");
    let text = write_with_notes(&lab.session().run(), 0, lab.session().notes());
    let script = script(play(&parse(&text).unwrap()));
    assert_eq!(script.beats.iter().map(|beat| beat.at).collect::<Vec<_>>(), seen);
}

#[test]
fn a_note_that_was_stored_with_only_its_time_comes_after_all_commands_of_that_time() {
    let mut lab = Lab::led("five");
    lab.run("1 c 2 c");
    let now = lab.session().history().moment();
    let stored = [codec::write(&7_u32), codec::write(&now.at_us), codec::write(&"look".to_owned())].concat();
    let note: Note = codec::read_own(&stored).unwrap();
    assert_eq!(
        (note.id, note.text.as_str(), note.moment_in(lab.session().history().branch())),
        (7, "look", now)
    );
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

/// What the stage shows: the moment, and the whole state of the world.
fn stage(session: &Session) -> (Moment, u64) {
    (session.history().moment(), session.world().full_hash())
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

/// What the user had and saw before an action, and after it.
struct Done {
    works: [String; 2],
    /// `None` if the action has left the open run alone. Then Undo and Redo must not move the cursor.
    stages: Option<[(Moment, u64); 2]>,
}

impl Done {
    /// `side` is 0 for Undo, and 1 for Redo.
    fn assert_restored(&self, side: usize, session: &mut Session, seed: u64) {
        let (branch, unmoved) = (session.history().branch().id(), stage(session));
        act(session, Action::Travel(if side == 0 { Travel::Undo } else { Travel::Redo }));
        let said = session.report();
        assert_eq!(work(session), self.works[side], "seed {seed}: {said:?}");
        match self.stages {
            Some(stages) => assert_eq!(stage(session), stages[side], "seed {seed}: {said:?}"),
            None if session.history().branch().id() == branch => {
                assert_eq!(stage(session), unmoved, "seed {seed}: {said:?}");
            }
            None => {}
        }
    }
}

fn assert_undo_and_redo_retrace(seed: u64, actions: u64) {
    let mut rng = Rng::new(seed);
    let mut session = sandbox(seed);
    let mut all: Vec<Done> = Vec::new();
    let ids =
        |session: &Session| session.history().branches().map(recraft_history::Branch::id).collect::<Vec<_>>();
    for _ in 0..actions {
        wander(&mut session, &mut rng);
        // An action after Undo replaces what was undone.
        if rng.percent(10)
            && let Some(done) = all.pop()
        {
            done.assert_restored(0, &mut session, seed);
        }
        let (ids_before, snapshot) = (ids(&session), session.history().snapshot());
        let (work_before, stage_before) = (work(&session), stage(&session));
        act_at_random(&mut session, &mut rng);
        if work_before != work(&session) || ids(&session) != ids_before {
            let stages =
                if snapshot.is_of(session.history()) { None } else { Some([stage_before, stage(&session)]) };
            all.push(Done { works: [work_before, work(&session)], stages });
        }
    }
    for done in all.iter().rev() {
        wander(&mut session, &mut rng);
        done.assert_restored(0, &mut session, seed);
    }
    assert_eq!(session.undoable(), None, "seed {seed}");
    for done in &all {
        wander(&mut session, &mut rng);
        done.assert_restored(1, &mut session, seed);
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
