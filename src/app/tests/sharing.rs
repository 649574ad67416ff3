//! Whatever is shared shows what is on the stage. These tests share each activity in each way, open the result, and compare.

use std::rc::Rc;

use recraft_history::Moment;
use recraft_lesson::{BeatText, Layout, Part};
use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_scenario::library::{Entry, course};
use recraft_scenario::practice::{Question as Made, new_question};
use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;
use recraft_scene::view::View;
use recraft_session::link::parse;
use recraft_session::{Action, LessonStep, Preset, Session, TaskStep, Travel, YouCard, YouStep};
use recraft_share::hand_in::SubmittedRun;
use recraft_share::scenario::{BEGINS, ScenarioLink};
use recraft_share::text;
use recraft_sim::chance::Chance;
use recraft_sim::codec;
use recraft_sim::command::Command;
use recraft_worker::{Answer, Request, serve};

use crate::activity::{
    Activities, Activity, Arrival, Asker, Handout, Opening, Question, QuestionLink, Setting, StartAt, Written,
};
use crate::features::sharing::address::{OnStage, Purpose};
use crate::features::sharing::model::{IncomingRun, NewLink, start_of};
use crate::features::sharing::recording::{Source, gives_away, picture};
use crate::features::sharing::students::what_they_get;
use crate::features::sharing::worksheet::Sheet;
use crate::msg::Tab;
use crate::page::library::{scenario, scenario_with};

const LESSON: &str = "05-repairing-logs";
const LEVEL: &str = "level-2-whose-log";
const TASK: &str = "stop-a-cluster";
const OWN_LESSON: &str = r#"recraft scenario 1
title "Mine"
nodes 3
seed 4
until c1 has a leader
say "One."
say "Two, at the same moment." showing logs
ask "Is there a leader?" choices "Yes" when c1 has a leader | "No" when c1 has no leader
reveal
crash n1
after 100ms
say "Three."

task "Stop it."
goal c1 has no leader for 1s
"#;
const SLIDE: &str = "recraft scenario 1\nshow logs\nnodes 3\nn1 starts as leader, with term 2, log 1 2 2\n\
                     n2 starts with log 1 1\nn3 starts with log 1\nafter 200ms\n";

thread_local! {
    static COURSE: Vec<Rc<Entry>> = course(Entry::all()).into_iter().map(Rc::new).collect();
}

fn entry(name: &str) -> Rc<Entry> {
    COURSE.with(|course| course.iter().find(|entry| entry.name() == name).unwrap().clone())
}

fn names_in(part: Part) -> Vec<String> {
    let is_in_part = |entry: &&Rc<Entry>| entry.part() == Some(part);
    COURSE.with(|course| course.iter().filter(is_in_part).map(|entry| entry.name().to_owned()).collect())
}

fn written(text: &str, edition: Edition, start: StartAt) -> Opening {
    let mut answer = None;
    serve(&codec::write(&Request::Play { text: text.into(), edition: Some(edition) }), &mut |bytes| {
        answer = codec::read_own(bytes).ok();
    });
    let Some(Answer::Played(played)) = answer else { panic!("{answer:?}") };
    Opening::Written(Box::new(Written { played, asker: Asker::Reader }), start)
}

fn practice(template: &Entry, made: Made, link: String, in_quiz: Option<usize>) -> Opening {
    let question = Question {
        link,
        template: template.name().into(),
        seed: made.seed(),
        fingerprint: made.fingerprint(),
        right: made.right,
        in_quiz,
    };
    Opening::Practice { title: template.title().into(), made: Box::new(made), question, is_answered: false }
}

/// The page without a browser.
struct Lab {
    activities: Activities,
    session: Session,
    logs: Option<bool>,
}

/// What a person sees of the run.
#[derive(Debug, PartialEq)]
struct Picture {
    hash: u64,
    moment: Moment,
    edition: Edition,
    has_logs: bool,
    /// The node whose knowledge is all that the stage shows.
    alone: Option<NodeId>,
    hides_the_answer: bool,
}

/// What they read beside it.
#[derive(Debug, PartialEq)]
struct Texts {
    says: Option<BeatText>,
    task: Option<String>,
    turn: Option<YouCard>,
}

impl Lab {
    fn of(opening: Opening) -> Self {
        let mut lab = Self::blank(Setting::Page);
        lab.open(opening);
        lab
    }

    fn blank(setting: Setting) -> Self {
        Self { activities: Activities::new(setting), session: Session::new(Preset::Five, 1), logs: None }
    }

    fn of_course(name: &str, edition: Edition, seed: u64) -> Self {
        Self::of(Opening::of_course(&entry(name), edition, seed, 0))
    }

    /// Opens the part of an address from `?` or `#` on, as the page does. The reader has another random seed, and has left
    /// each lesson at its second step.
    fn at(place: &str, setting: Setting) -> Self {
        let (query, fragment) = place.split_once('#').unwrap_or((place, ""));
        let (start, problems) = parse(query.trim_start_matches('?'));
        assert!(problems.is_empty(), "{problems:?}");
        let is_named = start.lesson.is_some() || start.story.is_some() || start.practice.is_some();
        assert_eq!(is_named, fragment.is_empty() || start.ignores_run, "the page must open only one run");
        let mut lab = Self { logs: start.logs, ..Self::blank(setting) };
        lab.activities.await_arrival(Arrival::of(&start));
        if let Some(name) = &start.lesson {
            let edition = start.edition.unwrap_or(Edition::LATEST);
            lab.open(Opening::of_course(&entry(name), edition, start.seed.unwrap_or(999), 1));
        } else if let Some(name) = &start.story {
            lab.open(Opening::Library(scenario(name).unwrap()));
        } else if let Some(named) = &start.practice {
            let link = QuestionLink::read(named).expect("it names one question");
            let templates = Entry::all_practice();
            let template = templates.iter().find(|template| template.name() == link.kind).unwrap();
            lab.open(practice(template, link.question(template).unwrap(), named.clone(), None));
        } else if let Some(link) = fragment.strip_prefix(BEGINS) {
            let link = ScenarioLink::read(link).unwrap();
            let text = String::from_utf8(text::read(link.code).unwrap().1).unwrap();
            lab.open(written(&text, link.edition, start_of(&link)));
        } else {
            lab.open_run(fragment.strip_prefix("r=").unwrap(), setting);
        }
        lab
    }

    fn open_run(&mut self, code: &str, setting: Setting) {
        let mut coming = IncomingRun::read(&text::read(code).unwrap().1, &[]).unwrap();
        while !coming.go_on() {}
        let mut session = self.session.blank();
        assert!(coming.open_in(&mut session));
        let run = session.history().run();
        self.open(Opening::Shared(Box::new(session)));
        let course = if setting == Setting::Page { COURSE.with(Vec::clone) } else { Vec::new() };
        let mut lessons = course.iter().map(|entry| entry.for_setup(&run.setup));
        if let Some(entry) =
            lessons.find(|entry| entry.plays(&run) && entry.beats() > 0).or_else(|| scenario_with(&run))
        {
            self.activities.recognise(&entry, &mut self.session);
        }
    }

    fn open(&mut self, opening: Opening) {
        assert_eq!(self.activities.open(opening, &mut self.session).unwrap().problem, None);
    }

    fn stage(&self) -> OnStage<'_> {
        OnStage { activity: &self.activities.now().activity, session: &self.session, logs: self.logs }
    }

    fn act(&mut self, action: Action) {
        self.activities.act(action, &mut self.session);
    }

    fn go_to(&mut self, place: usize) {
        self.act(Action::Lesson(LessonStep::To(place)));
    }

    fn pass(&mut self, us: u64) {
        self.session.reach(self.session.world().now_us() + us);
    }

    fn beats(&self) -> usize {
        self.session.lesson().map_or(0, |card| card.lesson.script.beats.len())
    }

    /// The places of all questions.
    fn questions(&self) -> Vec<usize> {
        let lesson = self.session.lesson().unwrap().lesson;
        (0..self.beats())
            .filter(|&place| matches!(lesson.script.beats[place].says, BeatText::Question { .. }))
            .collect()
    }

    fn picture(&self) -> Picture {
        let OnStage { activity, session, logs } = self.stage();
        Picture {
            hash: session.world().state_hash(),
            moment: session.history().moment(),
            edition: session.edition(),
            has_logs: (session.sees_only_own_node() && session.decides_on_board())
                || logs.unwrap_or_else(|| activity.layout(session) != Layout::Ring),
            alone: if session.sees_only_own_node() { session.you() } else { None },
            hides_the_answer: activity.hides_the_answer(session),
        }
    }

    fn texts(&self) -> Texts {
        let card = self.session.lesson();
        let task_after_captions = card.as_ref().and_then(|card| card.task.as_deref());
        Texts {
            says: card.as_ref().and_then(|card| card.says().cloned()),
            task: self
                .session
                .task()
                .map(|task| task.text.to_string())
                .or(task_after_captions.map(str::to_owned)),
            turn: self.session.you_card(),
        }
    }

    fn place(&self, purpose: Purpose) -> String {
        let from_the_beginning = matches!(purpose, Purpose::Beginning | Purpose::ShortBeginning);
        let fragment = NewLink::of(&self.session, from_the_beginning, Some(Tab::Data)).unwrap().text(None);
        self.stage().address(purpose).place(&fragment)
    }

    /// Shares this moment as a link, as a QR code and as a figure. The texts must arrive, too, unless the lab says that they do
    /// not. Returns whether it says so.
    fn shares_exactly(&self) -> bool {
        let ways = [
            (Purpose::Link, Setting::Page),
            (Purpose::Short, Setting::Page),
            (Purpose::Short, Setting::Embedded { captions: true }),
        ];
        // The command line and the message `load` take the run from the part after the `#`.
        let link = self.place(Purpose::Link);
        let run = Self::at(&link[link.find('#').expect("a link has its run")..], Setting::Page);
        if !self.session.has_lesson() || self.session.sees_only_own_node() {
            assert_eq!(run.picture().hash, self.picture().hash, "{link:.120}");
        }
        let mut is_said = false;
        for (purpose, setting) in ways {
            let place = self.place(purpose);
            let reader = Self::at(&place, setting);
            let what = format!("{}: {purpose:?} in {setting:?}: {place:.120}", self.session.title());
            assert_eq!(reader.picture(), self.picture(), "{what}");
            if self.stage().address(purpose).omission.is_some() {
                is_said = true;
            } else if self.session.has_lesson() || self.session.has_task() || self.session.has_chosen_node() {
                assert_eq!(reader.texts(), self.texts(), "{what}");
            }
        }
        is_said
    }

    /// The same at each step, and on the way from each step to the next.
    fn shares_each_step(&mut self) {
        for place in 0..=self.beats() {
            self.go_to(place);
            assert!(!self.shares_exactly());
            if place < self.beats() && place % 2 == 0 {
                self.pass(300);
                assert!(!self.shares_exactly());
            }
        }
    }

    /// The code on the worksheet of each question must lead to the answer that this lab gives.
    fn has_right_solutions(&mut self) {
        let questions = self.questions();
        assert!(!questions.is_empty());
        for question in questions {
            self.go_to(question);
            let Some(BeatText::Question { choices, .. }) = self.texts().says else { unreachable!() };
            assert_eq!(Sheet::of(self.stage()).choices, choices);
            let reader = Self::at(&self.place(Purpose::Solution), Setting::Page);
            let is_answer = |place: &usize| {
                matches!(
                    self.session.lesson().unwrap().lesson.script.beats[*place].says,
                    BeatText::Answer { .. }
                )
            };
            let answer = (question..self.beats()).find(is_answer).unwrap();
            self.go_to(answer);
            assert_eq!((reader.picture(), reader.texts()), (self.picture(), self.texts()));
        }
    }

    /// Crashes a node. Returns whether the lab then says that the texts are missing.
    fn shares_a_change(&mut self) -> bool {
        self.act(Action::Do(Command::Crash { node: NodeId(2) }));
        self.pass(50_000);
        let solution = self.place(Purpose::Solution);
        assert!(solution.contains("play=1"), "{solution}");
        assert_eq!(Self::at(&solution, Setting::Page).picture().hash, self.picture().hash);
        self.shares_exactly()
    }
}

/// The test for each activity. A new activity must be added here.
#[expect(dead_code, reason = "the compiler checks that the list is complete")]
fn test_of(activity: &Activity) -> Option<fn()> {
    match activity {
        Activity::Free | Activity::Example => Some(a_run_is_shared_with_its_layout_and_the_node_that_you_are),
        Activity::Course(_) => Some(a_lesson_is_shared_at_each_step_and_in_each_edition),
        Activity::Library(_) => Some(a_story_is_shared_at_each_step_and_on_a_side_road),
        Activity::Written(_) => Some(a_text_is_shared_with_its_step_and_its_edition),
        Activity::Practice(_) => Some(a_question_of_a_quiz_is_shared_as_this_question),
        Activity::Work { .. } => Some(a_task_is_shared_at_its_start_and_an_attempt_as_a_run),
        Activity::Rulebook(_) => Some(super::rulebook::a_link_restores_the_lines_the_run_and_its_step),
        // The page offers none of these ways for a log. It has its own link.
        // The first screen becomes a run of the Sandbox before it is shared.
        Activity::Log(_) | Activity::FirstScreen => None,
    }
}

#[test]
#[ignore = "slow"]
fn a_run_is_shared_with_its_layout_and_the_node_that_you_are() {
    let example = Opening::Example {
        title: "Found",
        run: Box::new(Preset::Five.run(3)),
        at_us: 9_000,
        selection: None,
    };
    for opening in [Opening::Preset { preset: Preset::Three, seed: 5, chance: Chance::Shared }, example] {
        let mut lab = Lab::of(opening);
        assert!(!lab.shares_exactly());
        lab.logs = Some(true);
        assert!(!lab.shares_a_change());
        lab.logs = None;
        assert_eq!(lab.stage().omission_of_file(), None);
        lab.act(Action::You(YouStep::Be(NodeId(3))));
        while !lab.session.sees_only_own_node() {
            lab.session.advance(50.0);
        }
        assert!(lab.stage().omission_of_file().unwrap().contains("It shows every log"));
        assert!(!lab.shares_exactly());
        assert!(Sheet::of(lab.stage()).role.unwrap().starts_with("You are n3, a"));
        assert_eq!(Lab::at(&lab.place(Purpose::Solution), Setting::Page).texts(), lab.texts());
        lab.act(Action::You(YouStep::Answer(0)));
        assert!(lab.shares_exactly(), "the verdict is not in the link");
    }
}

#[test]
#[ignore = "slow"]
fn a_lesson_is_shared_at_each_step_and_in_each_edition() {
    for edition in [Edition::LATEST, Edition::RECOVERY] {
        let mut lab = Lab::of_course(LESSON, edition, 0);
        lab.shares_each_step();
        lab.has_right_solutions();
        lab.go_to(2);
        for purpose in [Purpose::Beginning, Purpose::ShortBeginning] {
            assert_eq!(Lab::at(&lab.place(purpose), Setting::Page).session.lesson().unwrap().place, 0);
        }
        lab.logs = Some(false);
        assert!(!lab.shares_exactly());
        lab.logs = None;
        assert!(lab.shares_a_change());
    }
}

#[test]
#[ignore = "slow"]
fn a_level_is_shared_as_this_game() {
    for (name, seed) in names_in(Part::Levels).iter().zip([7, u64::MAX, 3, 1 << 40, 5]) {
        let mut lab = Lab::of_course(name, Edition::LATEST, seed);
        lab.shares_each_step();
        lab.has_right_solutions();
        lab.go_to(lab.questions()[0]);
        let Some(YouCard::Turn(turn)) = lab.session.you_card() else { panic!("it is a turn") };
        let wrong = turn.answers().iter().position(|answer| *answer != turn.right).unwrap();
        lab.act(Action::You(YouStep::Answer(wrong)));
        assert!(lab.shares_exactly(), "the verdict is not in the link");
        lab.act(Action::You(YouStep::Again));
        assert!(!lab.shares_exactly());
    }
    Lab::of_course(LEVEL, Edition::RECOVERY, 7).has_right_solutions();
}

#[test]
fn the_sheet_of_a_level_shows_only_what_the_node_knows() {
    let has_entries = |scene: &Scene, node: NodeId| {
        scene.rows().any(|row| row.node == node && row.cells.iter().any(|cell| cell.term.is_some()))
    };
    for name in names_in(Part::Levels) {
        let mut lab = Lab::of_course(&name, Edition::LATEST, 7);
        for question in lab.questions() {
            lab.go_to(question);
            let Some(YouCard::Turn(turn)) = lab.session.you_card() else { panic!("it is a turn") };
            let me = turn.me.id();
            let sender = turn.sender();
            let sheet = Sheet::of(lab.stage());
            assert!(sheet.role.unwrap().starts_with(&format!("You are {me}, ")), "{name}");
            // The ring has an arrow in the place of the message, and no logs.
            let is_on_board = lab.session.decides_on_board();
            assert_eq!(sheet.now.rows().count() > 0, is_on_board, "{name}");
            assert_eq!(sheet.now.strips().count(), 0, "{name}");
            assert!(
                sheet.afterwards.is_none()
                    && sheet.now.flights().count() == usize::from(is_on_board && turn.flight().is_some()),
                "{name}"
            );
            assert!(
                gives_away(lab.stage(), lab.session.world().now_us() + 1),
                "a recording would show the answer"
            );
            // A leader knows how far the logs of its followers are like its own.
            let strangers = lab.session.world().everyone();
            for node in
                strangers.iter().filter(|&node| node != me && node != sender && turn.matched(node) == 0)
            {
                assert!(!has_entries(&sheet.now, node), "{name}: {node}");
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_story_is_shared_at_each_step_and_on_a_side_road() {
    let mut lab = Lab::of(Opening::Library(scenario("figure-8").unwrap()));
    lab.shares_each_step();
    lab.go_to(1);
    assert!(lab.shares_a_change());

    let earlier = scenario("figure-8").unwrap().in_edition(Edition::RECOVERY);
    Lab::of(Opening::Library(Rc::new(earlier))).shares_each_step();

    let story = scenario("watch-a-split").unwrap();
    let beats = &story.lesson().script.beats;
    let fork = beats.iter().position(|beat| beat.side_road().is_some()).unwrap();
    let side = scenario(beats[fork].side_road().unwrap().0).unwrap();
    let mut lab = Lab::of(Opening::Library(story.clone()));
    lab.go_to(fork);
    assert!(lab.session.take_side_road(&side.lesson().script));
    while lab.session.playback().is_moving() {
        lab.session.advance(50.0);
    }
    assert!(!lab.shares_exactly());
}

#[test]
fn a_flashback_is_shared_with_its_caption() {
    let story = scenario("chapter-6").unwrap();
    let text = "recraft scenario 1\nnodes 3\nsay \"A\"\ncrash n3\nafter 1ms\nyour move \"B\"\nallow crash\ngo back to step 1\nend";
    for opening in [Opening::Library(story), written(text, Edition::LATEST, StartAt::Beginning)] {
        let mut lab = Lab::of(opening);
        lab.go_to(lab.beats() - 1);
        assert!(lab.session.is_in_attempt() && !lab.shares_exactly());
    }
}

#[test]
#[ignore = "slow"]
fn a_text_is_shared_with_its_step_and_its_edition() {
    for edition in [Edition::LATEST, Edition::RECOVERY] {
        let mut lab = Lab::of(written(OWN_LESSON, edition, StartAt::Beginning));
        lab.shares_each_step();
        lab.has_right_solutions();
        lab.act(Action::Task(TaskStep::Begin));
        assert!(!lab.shares_exactly());
        assert!(lab.shares_a_change());

        let mut slide = Lab::of(written(SLIDE, edition, StartAt::Beginning));
        slide.pass(20_000);
        assert!(!slide.shares_exactly() && !slide.shares_a_change());
    }
}

#[test]
#[ignore = "slow"]
fn a_question_of_a_quiz_is_shared_as_this_question() {
    for template in &Entry::all_practice() {
        let (_, made) = new_question(&template.text(), 4711, &[]).unwrap();
        let mut lab = Lab::of(practice(template, made, "10".into(), Some(3)));
        assert!(!lab.shares_exactly() && lab.picture().hides_the_answer);
        assert!(gives_away(lab.stage(), lab.session.world().now_us() + 1));
        assert!(what_they_get(lab.stage()).contains("other runs"));
        assert!(!Lab::at(&lab.place(Purpose::Short), Setting::Page).shares_exactly(), "it is shared again");
        lab.has_right_solutions();
    }
}

#[test]
fn a_task_is_shared_at_its_start_and_an_attempt_as_a_run() {
    let mut lab = Lab::of_course(TASK, Edition::LATEST, 0);
    assert_eq!(lab.place(Purpose::Short), format!("?lesson={TASK}"));
    lab.shares_exactly();
    assert!(lab.shares_a_change());
    lab.act(Action::Travel(Travel::Undo));
    assert!(lab.shares_exactly());

    let attempt = SubmittedRun { run: entry(TASK).run().clone(), at: Moment { at_us: 2_000_000, given: 0 } };
    let attempt = Some(Box::new(attempt));
    let work = Opening::Work { student: "Zoë".into(), of: TASK.into(), entry: Some(entry(TASK)), attempt };
    assert!(Lab::of(work).shares_exactly());
}

#[test]
fn the_link_for_students_says_that_each_gets_another_game() {
    let lab = Lab::of_course(LEVEL, Edition::LATEST, 7);
    assert_eq!(lab.stage().activity.handout(&lab.session), Some(Handout::Option(format!("lesson={LEVEL}"))));
    assert!(what_they_get(lab.stage()).contains("another game"));
    assert!(
        what_they_get(Lab::of_course(LESSON, Edition::LATEST, 0).stage()).ends_with("begins at the start.")
    );
}

#[test]
fn a_picture_of_an_open_question_hides_what_the_stage_hides() {
    let view = View { captions: false, ..View::sized(900.0, 500.0) };
    let tells_a_status = |scene: &Scene| scene.titles().any(|title| title.status.is_some());
    let mut lab = Lab::of_course("17-merging-clusters", Edition::LATEST, 0);
    let mut hidden = 0;
    for question in lab.questions() {
        lab.go_to(question);
        let cue = lab.session.lesson().expect("a lesson").cue();
        let mut on_stage = recraft_scene::compose::still_at(lab.session.world(), &view, &cue);
        hidden += usize::from(tells_a_status(&on_stage));
        on_stage.hide_answers();
        assert_eq!(svg(&picture(lab.stage(), &view)), svg(&on_stage));
    }
    assert!(hidden > 0);
}

#[test]
fn a_lesson_can_be_recorded_and_keeps_its_questions() {
    let mut lab = Lab::of_course(LESSON, Edition::LATEST, 0);
    lab.go_to(lab.questions()[0]);
    let (picture, texts) = (lab.picture(), lab.texts());
    let end_us = picture.moment.at_us + 500_000;
    assert!(!gives_away(lab.stage(), end_us));
    assert_eq!(Source::of(&lab.session).play_to(end_us, &mut lab.session).now_us(), end_us);
    assert_eq!((lab.picture(), lab.texts()), (picture, texts));
    assert!(lab.session.lesson().unwrap().is_open());
}

#[test]
fn a_turn_can_be_recorded_after_its_answer() {
    let mut lab = Lab::of_course(LEVEL, Edition::LATEST, 7);
    let turn = *lab.questions().last().unwrap();
    lab.go_to(turn);
    assert!(gives_away(lab.stage(), u64::MAX));
    lab.go_to(turn + 1);
    lab.go_to(turn);
    assert!(!gives_away(lab.stage(), u64::MAX));
}

#[test]
fn an_address_with_a_node_that_you_cannot_be_says_so_once() {
    for name in [TASK, LEVEL] {
        let mut lab = Lab::of_course(name, Edition::LATEST, 7);
        lab.activities.await_arrival(Arrival::of(&parse("you=n1").0));
        assert!(lab.activities.arrive(&mut lab.session).is_some() && !lab.session.has_chosen_node());
    }
    let mut lab = Lab::blank(Setting::Page);
    lab.activities.await_arrival(Arrival::of(&parse("you=n9").0));
    let problem = lab.activities.arrive(&mut lab.session).unwrap();
    assert_eq!(problem, "This link asks you to be n9, but its run has no such node.");
    lab.open(Opening::Preset { preset: Preset::Three, seed: 1, chance: Chance::Shared });
}

#[test]
fn a_link_to_a_turn_in_a_chapter_keeps_its_edition() {
    let lab = super::lab::Lab::open("?scenario=chapter-6&step=5");
    let place = OnStage::of(&lab.app.page).address(Purpose::Link).place("r=");
    assert!(place.contains(&format!("scenario=chapter-6&edition={}&", Edition::LATEST)), "{place}");
    // Such links had no edition before there was edition 8.
    assert_eq!(
        super::lab::Lab::open("?scenario=chapter-6&step=5&run=0").session().edition(),
        Edition::FLOW_CONTROL
    );
}
