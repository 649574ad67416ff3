//! Each way to open against each thing on the stage, and random sequences of ordinary actions.

use std::collections::BTreeMap;
use std::rc::Rc;

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_rules::book::Line;
use recraft_scenario::library::{Entry, course, library, line_runs};
use recraft_scenario::practice::question;
use recraft_session::{Action, LessonStep, Preset, Saved, Selection, Speed, TaskStep, Travel};
use recraft_share::hand_in::SubmittedRun;
use recraft_sim::chance::Chance;
use recraft_sim::codec;
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;
use recraft_worker::{Answer, LogFile, Request, read_log, serve};

use super::*;
use crate::keep;
use crate::log_session::Log;

const LESSON: &str = "02-leader-election";
const TASK: &str = "stop-a-cluster";
const OWN_LESSON: &str = r#"recraft scenario 1
title "Mine"
nodes 3
seed 4
until c1 has a leader
say "One."
crash n1
after 100ms
say "Two."

task "Stop it."
goal c1 has no leader for 1s
hint "Crash one more."
"#;

/// The page without a browser.
struct Lab {
    activities: Activities,
    session: Session,
    course: Vec<Rc<Entry>>,
    library: Vec<Rc<Entry>>,
    templates: Vec<Entry>,
}

/// Everything that must be the same when an activity comes back.
#[derive(Debug, PartialEq)]
struct Seen {
    option: Option<String>,
    saved: Saved,
    hash: u64,
    lesson: Option<LessonCard>,
    task: Option<recraft_session::TaskCard>,
    log_at_us: Option<u64>,
}

const WAYS: [fn(&Lab) -> Opening; 14] = [
    |_| Opening::Preset { preset: Preset::Three, seed: 5, chance: Chance::Shared },
    |lab| {
        let mut session = lab.session.blank();
        session.start(Preset::Seven, 2, Chance::Shared);
        session.reach(400_000);
        Opening::Shared(Box::new(session))
    },
    |_| Opening::Example {
        title: "Found",
        run: Box::new(Preset::Five.run(3)),
        at_us: 9_000,
        selection: None,
    },
    |lab| lab.of_course(LESSON),
    |lab| lab.of_course(TASK),
    |lab| lab.of_library("figure-8"),
    |lab| lab.of_library("watch-a-split"),
    |_| written(Asker::Author),
    |_| written(Asker::Reader),
    Lab::question,
    |lab| {
        let Opening::Course { entry, .. } = lab.of_course(TASK) else { unreachable!() };
        let attempt = SubmittedRun { run: entry.run().clone(), at: Moment { at_us: 2_000_000, given: 0 } };
        Opening::Work {
            student: "Zoë".into(),
            of: TASK.into(),
            entry: Some(entry),
            attempt: Some(Box::new(attempt)),
        }
    },
    |_| {
        let text = "000100 LEAD S1 becomes leader at T2\n000200 LEAD S2 becomes leader at T3\n".into();
        let files = vec![LogFile { name: "run.log".into(), text }];
        let Answer::LogRead(read) = read_log(&files, "") else { panic!("it is a log") };
        Opening::Log(Box::new(LogSession::new(Log::read(files, &read, "").unwrap())))
    },
    |_| Opening::Rulebook(RulebookPage::default(), None),
    |lab| {
        let file = lab.library.iter().find(|entry| entry.name() == "without-last-term").cloned();
        Opening::Rulebook(RulebookPage::without(Line::LastTerm), file)
    },
];

fn written(asker: Asker) -> Opening {
    of_text(OWN_LESSON, asker)
}

fn of_text(text: &str, asker: Asker) -> Opening {
    as_of(text, None, asker)
}

fn as_of(text: &str, edition: Option<Edition>, asker: Asker) -> Opening {
    let mut answer = None;
    let request = codec::write(&Request::Play { text: text.into(), edition });
    serve(&request, &mut |bytes| answer = codec::read_own(bytes).ok());
    let Some(Answer::Played(played)) = answer else { panic!("{answer:?}") };
    Opening::Written(Box::new(Written { played, asker }), StartAt::Beginning)
}

fn crash(node: u32) -> Action {
    Action::Do(Command::Crash { node: NodeId(node) })
}

impl Lab {
    fn new(setting: Setting) -> Self {
        let shelf = |entries: Vec<Entry>| entries.into_iter().map(Rc::new).collect();
        Self {
            activities: Activities::new(setting),
            session: Session::new(Preset::Five, 7),
            course: shelf(course(Entry::all())),
            library: shelf([library(Entry::all()), line_runs(Entry::all())].into_iter().flatten().collect()),
            templates: Entry::all_practice(),
        }
    }

    fn of_course(&self, name: &str) -> Opening {
        Opening::Course {
            entry: self.course.iter().find(|entry| entry.name() == name).unwrap().clone(),
            place: 0,
        }
    }

    fn scenario(&self, name: &str) -> Rc<Entry> {
        self.library.iter().find(|entry| entry.name() == name).unwrap().clone()
    }

    fn of_library(&self, name: &str) -> Opening {
        Opening::Library(self.scenario(name))
    }

    fn question(&self) -> Opening {
        let entry = &self.templates[2];
        let made = question(&entry.text(), 7).unwrap();
        let question = Question {
            link: format!("{}-7", entry.name()),
            template: entry.name().into(),
            seed: made.seed(),
            fingerprint: made.fingerprint(),
            right: made.right,
            in_quiz: None,
        };
        Opening::Practice { title: entry.title().into(), made: Box::new(made), question, is_answered: false }
    }

    fn open(&mut self, opening: Opening) -> Opened {
        self.activities.open(opening, &mut self.session).unwrap()
    }

    fn number(&self) -> u32 {
        self.activities.now().number
    }

    fn activity(&self) -> &Activity {
        &self.activities.now().activity
    }

    /// Acts as the page does, and waits until the run stands still.
    fn act(&mut self, action: Action) {
        let side_road =
            if action == Action::Lesson(LessonStep::Next) { self.session.side_road_ahead() } else { None };
        match side_road.map(|name| self.scenario(&name)) {
            Some(side) => assert!(self.session.take_side_road(&side.lesson().script)),
            None => _ = self.activities.act(action, &mut self.session),
        }
        for _ in 0..1_000 {
            self.session.advance(50.0);
        }
    }

    fn pass(&mut self, us: u64) {
        if self.activity().has_run() {
            self.session.reach(self.session.world().now_us() + us);
        }
    }

    /// Makes two branches, and stands in the middle of one.
    fn work(&mut self) {
        self.act(crash(2));
        self.pass(300_000);
        self.act(Action::Travel(Travel::Undo));
        self.act(crash(3));
        self.pass(200_000);
        self.act(Action::Travel(Travel::To(self.session.world().now_us().saturating_sub(50_000))));
        self.act(Action::Select(Some(Selection::Node(NodeId(1)))));
        let first = self.session.history().branches().next().map(recraft_history::Branch::id);
        self.act(Action::Travel(Travel::Compare(first)));
        self.act(Action::SetSpeed(Speed::rung(9)));
    }

    fn events(&mut self) -> Vec<Event> {
        self.activities.take_events(&mut self.session)
    }

    /// Returns how many frames this takes.
    fn go_back(&mut self, number: u32) -> usize {
        let shelves = Shelves { course: &self.course, library: &self.library, templates: &self.templates };
        self.activities.go_back(number, shelves, &self.session);
        let frames =
            (1..).find(|_| self.activities.go_on(&mut self.session).expect("it is kept") == Returned::Whole);
        assert_eq!(self.number(), number);
        frames.unwrap()
    }

    fn go_to_own_run(&mut self) {
        self.go_back(self.activities.own_run().expect("a run is kept").visit.number);
    }

    fn text(&self) -> String {
        self.activities.texts(&self.session).next().unwrap()
    }

    fn reload(&mut self) {
        let (text, number) = (self.text(), self.number());
        (self.activities, self.session) = (Activities::new(Setting::Page), Session::new(Preset::Five, 99));
        assert!(self.activities.read(&text));
        if self.activities.kept(number).is_some() {
            self.go_back(number);
        }
    }

    fn seen(&self) -> Seen {
        Seen {
            option: self.activity().option(),
            saved: self.session.save(),
            hash: self.session.world().full_hash(),
            lesson: self.session.lesson(),
            task: self.session.task(),
            log_at_us: self.activity().log().map(LogSession::now_us),
        }
    }
}

#[test]
#[ignore = "slow"]
fn each_way_to_open_keeps_each_thing_on_the_stage() {
    let mut lab = Lab::new(Setting::Page);
    for (first, on_stage) in WAYS.iter().enumerate() {
        lab.open(on_stage(&lab));
        lab.act(Action::Lesson(LessonStep::Choose(1)));
        lab.act(Action::Lesson(LessonStep::Next));
        lab.work();
        let (number, seen) = (lab.number(), lab.seen());
        for (second, way) in WAYS.iter().enumerate() {
            let opening = way(&lab);
            // One page of the rulebook replaces the other.
            if lab.activity().rulebook().is_some() && matches!(opening, Opening::Rulebook(..)) {
                continue;
            }
            lab.events();
            let Opened { renews, problem } = lab.open(opening);
            assert_eq!((renews, problem, lab.events()[0]), (false, None, Event::Opened), "{first}, {second}");
            assert_ne!(lab.number(), number);
            lab.go_back(number);
            assert_eq!(lab.seen(), seen, "{first}, {second}");
            assert_eq!(lab.events(), [Event::Opened], "nothing counts twice: {first}, {second}");
        }
        if seen.log_at_us.is_none() {
            lab.reload();
            assert_eq!(lab.seen(), seen, "{first} after a reload");
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_sequence_of_ordinary_actions_loses_a_run_or_an_answer() {
    let mut lab = Lab::new(Setting::Page);
    for seed in 0..12 {
        (lab.activities, lab.session) = (Activities::new(Setting::Page), Session::new(Preset::Five, seed));
        let mut rng = Rng::new(seed);
        let mut below = |end: usize| (rng.next_u64() % end as u64) as usize;
        // What was on the stage when a visit left it, for each visit in which the user has done something.
        let mut left: BTreeMap<u32, Seen> = BTreeMap::new();
        for step in 0..70 {
            let (number, seen, was_changed) = (lab.number(), lab.seen(), lab.session.is_changed());
            let (has_work, runs) = (lab.activities.has_work(&lab.session), lab.activities.runs().count());
            match below(16) {
                0..=3 => _ = lab.open(WAYS[below(WAYS.len())](&lab)),
                4 if lab.activities.own_run().is_some() => lab.go_to_own_run(),
                5 if !lab.activities.kept.is_empty() => {
                    lab.go_back(lab.activities.kept[below(lab.activities.kept.len())].visit.number);
                }
                6 => lab.reload(),
                7 | 8 => lab.act(crash(1 + below(3) as u32)),
                9 => lab.pass(1_000 * below(400) as u64),
                10 => lab.act(Action::Travel(Travel::Undo)),
                11 => lab.act(Action::Lesson(LessonStep::Choose(below(2)))),
                12 => {
                    let steps = [TaskStep::Begin, TaskStep::Hint, TaskStep::Again, TaskStep::Close];
                    lab.act(Action::Task(steps[below(4)]));
                }
                13 if below(3) == 0 => lab.act(Action::Lesson(LessonStep::Close)),
                _ => lab.act(Action::Lesson(LessonStep::Next)),
            }
            lab.events();
            if lab.number() == number {
                let is_replaced = was_changed && !lab.session.is_changed();
                assert!(!is_replaced || lab.activities.runs().count() > runs, "seed {seed}, step {step}");
            } else if has_work {
                left.insert(number, seen);
            }
            if let Some(seen) = left.remove(&lab.number()) {
                assert_eq!(lab.seen(), seen, "seed {seed}, step {step}");
            }
            let listed: Vec<u32> = lab.activities.runs().map(|kept| kept.visit.number).collect();
            assert!(left.keys().all(|number| listed.contains(number)), "seed {seed}, step {step}");
        }
        lab.open(WAYS[0](&lab));
        lab.reload();
        assert!(!left.is_empty(), "seed {seed}");
        for (number, seen) in left {
            lab.go_back(number);
            assert_eq!(lab.seen(), seen, "seed {seed}");
        }
    }
}

#[test]
fn back_to_your_run_leads_past_all_own_runs_and_no_exercise() {
    let mut lab = Lab::new(Setting::Page);
    assert!(
        lab.open(Opening::Preset { preset: Preset::Three, seed: 1, chance: Chance::Shared }).renews,
        "nothing has happened yet"
    );
    assert!(lab.activities.own_run().is_none());
    for seed in 2..=3 {
        lab.pass(10_000);
        lab.open(Opening::Preset { preset: Preset::Three, seed, chance: Chance::Shared });
    }
    lab.pass(10_000);
    lab.open(lab.of_course(TASK));
    lab.work();
    lab.open(lab.question());
    let seeds = [(); 5].map(|()| {
        lab.go_to_own_run();
        lab.session.seed()
    });
    assert_eq!(seeds, [3, 2, 1, 3, 2]);
}

#[test]
fn a_long_run_outlasts_practice_and_comes_back_in_pieces() {
    let mut lab = Lab::new(Setting::Page);
    lab.act(Action::Do(Command::Load { clients: 16, pause_us: 1 }));
    lab.pass(40_000_000);
    let (number, seen) = (lab.number(), lab.seen());
    assert!(!lab.open(lab.question()).renews && lab.open(lab.question()).renews);
    assert!(lab.text().len() < 5_000, "only its commands are kept");
    // The user does not wait, and comes back later.
    lab.activities.go_back(number, Shelves::default(), &lab.session);
    assert!(matches!(lab.activities.go_on(&mut lab.session), Some(Returned::Partly(1..100))));
    lab.activities.stop_returning();
    assert!(lab.activities.go_on(&mut lab.session).is_none() && lab.activity().question().is_some());
    assert!(lab.go_back(number) > 1);
    assert_eq!(lab.seen(), seen);
}

#[test]
fn an_answer_counts_once_and_only_when_the_reader_goes_on() {
    let mut lab = Lab::new(Setting::Page);
    let answers = |lab: &mut Lab, steps: &[LessonStep]| {
        steps.iter().for_each(|&step| lab.act(Action::Lesson(step)));
        lab.events().into_iter().filter(|event| matches!(event, Event::Answered { .. })).collect::<Vec<_>>()
    };
    lab.open(lab.question());
    assert_eq!(answers(&mut lab, &[LessonStep::Choose(0), LessonStep::Choose(1)]), []);
    assert_eq!(lab.session.answers(), [None]);
    lab.reload();
    assert_eq!(answers(&mut lab, &[LessonStep::Next]), [Event::Answered { chosen: Some(1) }]);
    lab.act(Action::Lesson(LessonStep::Back));
    lab.reload();
    assert_eq!(answers(&mut lab, &[LessonStep::Choose(0), LessonStep::Next]), []);
    assert_eq!(lab.session.answers(), [Some(1)]);
    lab.open(lab.question());
    lab.session.set_grading(recraft_session::Grading::Off);
    assert_eq!(answers(&mut lab, &[LessonStep::Next]), [Event::Answered { chosen: None }]);
}

#[test]
fn a_task_tells_that_it_has_begun_before_any_attempt() {
    let mut lab = Lab::new(Setting::Page);
    lab.open(lab.of_course(TASK));
    assert_eq!(lab.events(), [Event::Opened, Event::TaskBegun]);
    (1..=2).for_each(|node| lab.act(crash(node)));
    assert_eq!(lab.events(), [Event::Changed]);
    // From here on, marks count the attempt.
    lab.act(crash(3));
    assert_eq!(lab.events(), [Event::Solved, Event::Changed]);
    lab.act(Action::TogglePlay);
    assert!(lab.events().contains(&Event::Solved));
}

#[test]
fn a_side_road_keeps_the_branch_of_the_reader_and_outlasts_a_reload() {
    let mut lab = Lab::new(Setting::Page);
    lab.open(lab.of_library("watch-a-split"));
    lab.act(crash(1));
    let own = lab.session.run();
    while lab.session.lesson().unwrap().fork.is_none() {
        lab.act(Action::Lesson(LessonStep::Next));
    }
    let seen = lab.seen();
    lab.events();
    lab.reload();
    assert_eq!(lab.seen(), seen);
    lab.go_to_own_run();
    assert!(lab.session.history().branches().any(|branch| branch.commands().eq(&own.commands)));
}

#[test]
fn a_link_of_a_caption_and_a_log_have_a_way_back() {
    for setting in [Setting::Page, Setting::Embedded { captions: true }] {
        let mut lab = Lab::new(setting);
        let came_from = |lab: &Lab| lab.activities.came_from().map(|kept| kept.visit.number);
        lab.open(lab.of_course("15-splitting-a-cluster"));
        lab.act(Action::Lesson(LessonStep::Next));
        let lesson = lab.number();
        lab.open(lab.of_library("why-a-split-is-hard"));
        let scenario = lab.number();
        assert_eq!(came_from(&lab), Some(lesson));
        (0..2).for_each(|_| _ = lab.open(WAYS[11](&lab)));
        assert_eq!(came_from(&lab), Some(scenario));
        lab.go_back(scenario);
        assert_eq!(came_from(&lab), Some(lesson));
        lab.open(lab.of_library("figure-8"));
        assert_eq!(came_from(&lab), None, "no caption leads there");
        assert_eq!(lab.activities.kept.is_empty(), setting != Setting::Page);
    }
}

#[test]
fn a_log_that_is_not_kept_leaves_its_name_and_its_way_back() {
    let mut lab = Lab::new(Setting::Page);
    let run = lab.number();
    let logs = [(); 3].map(|()| {
        lab.open(WAYS[11](&lab));
        lab.number()
    });
    lab.go_back(logs[0]);
    assert_eq!(lab.activities.lost_log(&lab.session), Some("run.log"), "only the last log stays in memory");
    lab.go_back(logs[2]);
    assert!(lab.activity().log().is_some());
    (0..2).for_each(|_| lab.reload());
    assert_eq!((lab.number(), lab.activities.lost_log(&lab.session)), (logs[2], Some("run.log")));
    lab.open(WAYS[11](&lab));
    assert_eq!(lab.activities.came_from().map(|kept| kept.visit.number), Some(run));
    lab.go_back(logs[1]);
    lab.act(crash(1));
    assert_eq!(lab.activities.lost_log(&lab.session), None, "now it is the user's own run");
}

#[test]
fn students_get_what_is_on_the_stage() {
    let mut lab = Lab::new(Setting::Page);
    let handouts = WAYS.map(|way| {
        lab.open(lab.of_course(LESSON));
        lab.open(way(&lab));
        lab.activity().handout(&lab.session).map(|handout| match handout {
            Handout::Option(option) => option,
            Handout::Scenario { text, .. } => text.lines().nth(1).unwrap().to_owned(),
        })
    });
    let (lesson, task, own) = (format!("lesson={LESSON}"), format!("lesson={TASK}"), "title \"Mine\"");
    let expected = ["", "", "", &lesson, &task, "", "", own, own, "practice=03-winner-7", "", "", "", ""];
    assert_eq!(handouts.map(Option::unwrap_or_default), expected);
    lab.open(lab.of_course(LESSON));
    lab.act(Action::Lesson(LessonStep::Close));
    assert_eq!((lab.activity().handout(&lab.session), lab.activity().option()), (None, None));
}

#[test]
fn a_run_comes_back_without_a_lesson_that_has_changed() {
    let mut lab = Lab::new(Setting::Page);
    lab.open(lab.of_course(LESSON));
    lab.work();
    let hash = lab.seen().hash;
    let other = format!("lessons/{LESSON}.scenario\nrecraft scenario 1\nnodes 3\nsay \"New.\"\n");
    lab.course = Entry::read(&other).into_iter().map(Rc::new).collect();
    lab.reload();
    assert!(matches!(lab.activity(), Activity::Example) && !lab.session.has_lesson());
    assert_eq!(lab.seen().hash, hash);
}

#[test]
fn a_damaged_text_is_refused_and_a_full_storage_gets_shorter_ones() {
    let mut lab = Lab::new(Setting::Page);
    lab.work();
    lab.open(lab.of_course(LESSON));
    lab.open(lab.of_course(TASK));
    let kept = |text: String| {
        let mut activities = Activities::new(Setting::Page);
        activities.read(&text).then_some(activities.kept.len())
    };
    assert_eq!(
        lab.activities.texts(&lab.session).map(kept).collect::<Vec<_>>(),
        [Some(3), Some(2), Some(2), Some(1)]
    );
    let whole: Vec<char> = lab.text().chars().collect();
    for place in 0..whole.len() {
        let mut changed = whole.clone();
        changed[place] = if changed[place] == 'x' { '€' } else { 'x' };
        assert_eq!(
            (kept(whole[..place].iter().collect()), kept(changed.iter().collect())),
            (None, None),
            "{place}"
        );
    }
}

#[test]
fn the_page_says_that_it_plays_a_link_in_an_earlier_edition() {
    // Only edition 1 repeats a snapshot so soon.
    let old = "recraft scenario 1\nnodes 3\nn1 starts with log 1(x = 1), committed 1\n\
               n2 starts with log 1(x = 1), committed 1\ncompact n1\nn1 times out\nuntil n1 sends install-snapshot\n\
               drop install-snapshot\nuntil n3 has a snapshot within 200ms\n";
    let said = |text: &str| {
        let mut lab = Lab::new(Setting::Page);
        lab.activities
            .open(as_of(text, Some(Edition::LATEST), Asker::Reader), &mut lab.session)
            .unwrap()
            .problem
    };
    assert!(said(old).is_some_and(|note| note.contains("uses edition 1")));
    assert_eq!(said(OWN_LESSON), None);
}

/// The file has what commit ecf027c4 stored in a tab, and then what that page showed of each visit.
#[test]
fn visits_of_an_earlier_edition_come_back_with_their_lessons_and_tasks() {
    let mut lines = include_str!("kept-by-ecf027c4.txt").lines();
    let (_, stored) = recraft_share::text::read(lines.next().unwrap()).unwrap();
    let mut lab = Lab::new(Setting::Page);
    assert!(lab.activities.read(&stored.into_iter().map(char::from).collect::<String>()));
    for line in lines {
        lab.go_back(line.split(' ').next().unwrap().parse().unwrap());
        let Seen { option, lesson, task, .. } = lab.seen();
        let lesson = lesson.map(|card| (card.place, card.right, card.fork.is_some()));
        let task = task.map(|card| (card.actions.len(), card.has_solution));
        let hash = lab.session.world().state_hash();
        assert_eq!(format!("{} {hash:016x} {option:?} {lesson:?} {task:?}", lab.number()), line);
    }
}

/// Its start takes another time in each edition.
const TASK_BY_CHANCE: &str = include_str!("../../crates/apps/cli/tests/saved/own-lesson.scenario");

#[test]
fn a_text_from_a_link_keeps_its_edition_in_its_task_and_for_students() {
    let mut lab = Lab::new(Setting::Page);
    assert_eq!(lab.open(as_of(TASK_BY_CHANCE, Some(Edition::RECOVERY), Asker::Reader)).problem, None);
    assert_eq!(lab.session.edition(), Edition::RECOVERY);
    lab.act(Action::Task(TaskStep::Begin));
    assert_eq!((lab.session.has_task(), lab.session.edition()), (true, Edition::RECOVERY));
    let handout = lab.activity().handout(&lab.session);
    assert!(matches!(handout, Some(Handout::Scenario { edition: Edition::RECOVERY, .. })), "{handout:?}");
}

#[test]
fn an_attempt_of_an_earlier_edition_goes_on_and_its_solution_can_be_watched() {
    let begin = |edition| {
        let mut lab = Lab::new(Setting::Page);
        lab.open(as_of(TASK_BY_CHANCE, Some(edition), Asker::Reader));
        lab.act(Action::Task(TaskStep::Begin));
        lab
    };
    let mut earlier = begin(Edition::RECOVERY);
    (1..=2).for_each(|node| earlier.act(crash(node)));
    let mut lab = begin(Edition::LATEST);
    assert_ne!(lab.session.task_begins(), earlier.session.task_begins());
    lab.session.continue_attempt(earlier.session.attempt().unwrap());
    assert_eq!(lab.seen().hash, earlier.seen().hash);
    lab.reload();
    assert_eq!(lab.session.task(), earlier.session.task());
    (3..=5).for_each(|node| lab.act(crash(node)));
    lab.act(Action::TogglePlay);
    assert!(lab.session.task().unwrap().has_solution);
    let solution = lab.session.attempt().unwrap();
    let mut teacher = begin(Edition::LATEST);
    teacher.session.show_attempt(solution.clone());
    assert_eq!(teacher.session.history().moment(), earlier.session.task_begins().unwrap());
    teacher.session.reach(solution.end.at_us);
    assert!(teacher.session.task().unwrap().is_solved);
}

#[test]
fn the_first_screen_outlasts_a_reload_and_becomes_a_run_only_in_the_sandbox() {
    let mut lab = Lab::new(Setting::Page);
    lab.open(Opening::FirstScreen);
    lab.pass(400_000);
    lab.act(crash(2));
    let hash = lab.seen().hash;
    lab.reload();
    assert!(matches!(lab.activity(), Activity::FirstScreen));
    lab.open(Opening::Sandbox);
    assert_eq!((lab.seen().hash, lab.activities.runs().count()), (hash, 0));
    lab.open(lab.of_course(LESSON));
    lab.go_to_own_run();
    assert_eq!(lab.seen().hash, hash);
}

#[test]
fn the_names_of_nodes_come_and_go_with_their_run() {
    let tells = |lab: &mut Lab, name: &str| {
        lab.session.refresh();
        lab.session.feed().lines.iter().any(|line| line.sentence().text.contains(name))
    };
    let mut lab = Lab::new(Setting::Page);
    lab.open(of_text(&OWN_LESSON.replace("seed 4", "names n1 \"etcd-0\""), Asker::Reader));
    assert!(tells(&mut lab, "etcd-0") && !tells(&mut lab, "n1"));
    // In the Sandbox, the run no longer has its text.
    lab.open(Opening::Sandbox);
    let named = lab.number();
    lab.open(written(Asker::Reader));
    assert!(tells(&mut lab, "n1") && !tells(&mut lab, "etcd-0"));
    lab.reload();
    lab.go_back(named);
    assert!(tells(&mut lab, "etcd-0") && !tells(&mut lab, "n1"));
}

#[test]
fn a_task_with_names_that_an_earlier_page_has_stored_comes_back() {
    let mut lines = include_str!("named-by-e0a9fdd6.txt").lines();
    let (_, stored) = recraft_share::text::read(lines.next().unwrap()).unwrap();
    let (number, hash) = lines.next().unwrap().split_once(' ').unwrap();
    let mut lab = Lab::new(Setting::Page);
    assert!(lab.activities.read(&stored.into_iter().map(char::from).collect::<String>()));
    lab.go_back(number.parse().unwrap());
    assert_eq!(format!("{:016x}", lab.session.world().state_hash()), hash);
    assert_eq!(lab.session.names().of(NodeId(1)), "etcd-0");
    assert_eq!(lab.seen().task.map(|card| card.actions.len()), Some(1));
}

/// In this tab, a user has written a note, crashed n1 at the same time, moved the crash back by 1 ms, and undone that.
#[test]
fn a_tab_of_version_11_keeps_its_note_and_its_undo_and_its_run_outlasts_it() {
    keep::clear();
    let (_, stored) = recraft_share::text::read(include_str!("kept-in-version-11.txt")).unwrap();
    let mut lab = Lab::new(Setting::Page);
    assert!(lab.activities.read(&keep::text_of(stored)));
    lab.go_to_own_run();
    let note = lab.session.notes()[0].clone();
    let after_crash = Moment { at_us: lab.session.run().commands[0].at_us, given: 1 };
    assert_eq!(
        (note.text.as_str(), note.moment_in(lab.session.history().branch())),
        ("all are up", after_crash)
    );
    lab.act(Action::Travel(Travel::Redo));
    assert_eq!(lab.session.run().commands[0].at_us, note.at_us - 1_000);
    for _ in 0..2 {
        lab.act(Action::Travel(Travel::Undo));
    }
    assert_eq!(lab.session.run().commands, []);
    assert!(lab.activities.store_lasting_runs(&lab.session));
    assert_eq!(keep::run_keys().len(), 1);
}
