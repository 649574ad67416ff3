//! What the search offers: everything that the page can do at the moment.

use std::rc::Rc;

use recraft_explain::words::rulebook::{plain_text, result};
use recraft_explain::words::rules::{rule_question, rule_source};
use recraft_explain::words::settings::{mistake_meaning, mistake_title};
use recraft_i18n::t;
use recraft_i18n::table::using;
use recraft_lesson::Part;
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::Extensions;
use recraft_rules::book::Line;
use recraft_scenario::library::{self, Shelf};
use recraft_session::acts::{Act, client};
use recraft_session::preset::title;
use recraft_session::{Action, PinAction, Preset, RulebookPage, Selection, Travel};
use recraft_sim::like::Like;

use crate::app::App;
use crate::app::english::English;
use crate::app::tabs::HeaderTab;
use crate::features::environment::controls;
use crate::features::examples::SHELVES;
use crate::features::introductions::offered_scenarios;
use crate::features::log_reader::can_play_outage;
use crate::features::offers::model::running;
use crate::features::rulebook::page::opening;
use crate::features::search::{Entry, Index};
use crate::features::settings::model::extensions;
use crate::features::settings::view::{extension_id, like_id};
use crate::features::this_run::earlier::about;
use crate::msg::{
    Column, ColumnTab, Dialog, LanesMsg, LessonsMsg, LogMsg, Msg, RulebookMsg, RulesMsg, Section, StageMsg,
    StartLogsMsg, Tab, WhatIfMsg,
};
use crate::page::public_url::is_lab_public;

impl App {
    pub fn search_index(&self) -> Rc<Index> {
        let mut index = Index::new(self.entries(&[]));
        if let English::Loaded { table, scenarios } = &self.english {
            index.add_english(using(*table, || Index::new(self.entries(scenarios))));
        }
        Rc::new(index)
    }

    /// All entries of the search, in the order in which they are offered. Lessons and scenarios take their words from
    /// `originals`, if they are among them.
    pub(super) fn entries(&self, originals: &[library::Entry]) -> Vec<Entry> {
        let of_library = |own: &library::Entry, kind, does| {
            let is_same = |other: &&library::Entry| {
                other.name() == own.name() && other.shelf() == own.shelf() && other.part() == own.part()
            };
            let worded = originals.iter().find(is_same).unwrap_or(own);
            Entry { title: worded.title().into(), about: worded.about(), kind, leads_to: None, does }
        };
        let named = |title: &str, kind, does| Entry {
            title: title.into(),
            about: String::new(),
            kind,
            leads_to: None,
            does,
        };
        let mut entries = self.actions();
        entries.extend(self.aids());
        let terms = t!("Show or hide the terms of entries, and outside the Sandbox those of nodes");
        entries.push(named(terms, t!("View"), Msg::Stage(StageMsg::Terms)));
        entries.push(named(t!("Who can win?"), t!("View"), Msg::Stage(StageMsg::Winners)));
        entries.push(named(t!("Which entries are safe?"), t!("View"), Msg::Stage(StageMsg::Safe)));
        entries.push(Entry {
            about: t!("Turns the ring into the board, with a row for each log, or back.").into(),
            ..named(t!("Logs"), t!("View"), Msg::OtherLayout)
        });
        entries.push(Entry {
            about: t!("Start with the logs of your slide: type or paste them, and choose a leader.").into(),
            ..named(t!("Start from logs…"), t!("New run"), Msg::StartLogs(StartLogsMsg::Open))
        });
        entries.extend(Tab::ALL.iter().skip(1).map(|&tab| named(tab.name(), t!("View"), Msg::Show(tab))));
        entries.push(named(t!(in "level": "Messages"), t!("View"), Msg::Show(Tab::SpaceTime)));
        entries
            .extend(self.dialogs().map(|dialog| named(dialog.title(), t!("Page"), Msg::Open(Some(dialog)))));
        entries.push(Entry {
            about: t!("Collect slides, and present them with one key").into(),
            ..named(Dialog::Lecture.title(), t!("Page"), Msg::Open(Some(Dialog::Lecture)))
        });
        entries.push(named(t!("Add to lecture"), t!("Page"), Msg::AddToLecture));
        entries.extend(self.what_if_entry());
        entries.extend(self.doors_and_views());
        entries.extend(self.page.activities.earlier_runs().map(|kept| Entry {
            title: kept.run.title().into(),
            about: about(kept),
            kind: t!("Earlier run"),
            leads_to: None,
            does: Msg::GoBack(kept.visit.number),
        }));
        entries.extend(self.page.library.lessons().iter().map(|lesson| {
            of_library(lesson, kind_of(lesson), Msg::Lessons(LessonsMsg::Begin(lesson.name().into())))
        }));
        entries.extend(self.rules());
        entries.extend(settings(self.page.session.world().settings().extensions));
        entries.extend(offered_scenarios().iter().map(|scenario| {
            of_library(scenario, kind_of(scenario), Msg::OpenScenario(scenario.name().into()))
        }));
        entries.extend(self.page.library.experiments().iter().map(|experiment| {
            of_library(experiment, t!("Experiment"), Msg::WhatIf(WhatIfMsg::Open(experiment.source().into())))
        }));
        entries.extend(
            Preset::ALL.map(|preset| named(title(preset), t!("New run"), Msg::Start { preset, seed: None })),
        );
        entries.extend(self.definitions());
        entries
    }

    /// The lines of the rulebook, also by the names of their mistakes, and their functions. In the Sandbox, a line opens in the
    /// side column. Elsewhere, its run plays on the page of the rulebook.
    fn rules(&self) -> Vec<Entry> {
        if self.page.session.why_lines_are_hidden().is_some() {
            return Vec::new();
        }
        let entry = |title: String, about: String, does| Entry {
            title,
            about,
            kind: t!("Rule"),
            leads_to: None,
            does,
        };
        let shows = |line: Line| {
            if self.page.is_sandbox() || !line.has_switch() {
                Msg::Rulebook(RulebookMsg::See(line, None))
            } else {
                opening(RulebookPage::without(line))
            }
        };
        let tab = HeaderTab::Rules;
        let page = Entry { kind: t!("Page"), ..entry(tab.name().into(), tab.about().into(), tab.opens()) };
        let mut entries = vec![
            page,
            entry(
                t!("Break a rule").into(),
                t!("Switch off a line of the rulebook in this run").into(),
                Msg::ShowAt(Column::Tab(ColumnTab::Rules), ColumnTab::Rules.id().into()),
            ),
        ];
        for line in Line::ALL {
            let about = format!(
                "{} {}",
                t!("Line {number}.", number = line.number()),
                result(line).unwrap_or_default()
            );
            entries.push(entry(plain_text(line), about, shows(line)));
        }
        for mistake in AnyMistake::all() {
            if let Some(line) = Line::of_mistake(mistake) {
                let about = format!("{} ({mistake})", mistake_meaning(mistake));
                entries.push(entry(mistake_title(mistake).into(), about, shows(line)));
            }
        }
        for rule in Rule::ALL {
            let about = format!("{} {}", rule.name(), rule_source(rule));
            entries.push(entry(rule_question(rule).into(), about, Msg::Rules(RulesMsg::Open(rule))));
        }
        entries
    }

    /// The dialogs that can do their job now.
    fn dialogs(&self) -> impl Iterator<Item = Dialog> {
        // A log has its own link.
        let has_run = self.page.has_run();
        let dialogs = [
            (Dialog::Trace, true),
            (Dialog::Writing, true),
            (Dialog::Share, has_run),
            (Dialog::Code, has_run && is_lab_public()),
            (Dialog::Worksheet, has_run),
            (Dialog::HandIn, self.can_hand_in()),
            (Dialog::Marks, true),
        ];
        dialogs.into_iter().filter(|(_, works)| *works).map(|(dialog, _)| dialog)
    }

    /// A log needs an outage that the lab can play.
    fn what_if_entry(&self) -> Option<Entry> {
        if self.page.log().is_some_and(|shown| !can_play_outage(shown)) {
            return None;
        }
        Some(Entry {
            title: t!("What if?").into(),
            about: t!("Play this run with hundreds of seeds, and compare settings, victims and moments")
                .into(),
            kind: t!("Page"),
            leads_to: None,
            does: Msg::WhatIf(WhatIfMsg::OfRun),
        })
    }

    fn aids(&self) -> Vec<Entry> {
        let session = &self.page.session;
        if !self.page.has_run() || !session.has_pins() {
            return Vec::new();
        }
        let entry = |title: &str, about: &str, does| Entry {
            title: title.into(),
            about: about.into(),
            kind: t!("Action"),
            leads_to: None,
            does,
        };
        let mut entries = vec![
            entry(
                t!("Random faults"),
                t!("Five seconds of chaos: crashes, cuts and writes as pins"),
                Msg::Lanes(LanesMsg::RandomFaults),
            ),
            entry(
                t!("Add a note"),
                t!("Write about this moment. Share turns your notes into captions"),
                Msg::Lanes(LanesMsg::AddNote),
            ),
        ];
        if session.lanes().first_violation_us().is_some() {
            entries.push(act(
                t!("Shorten"),
                t!("Remove the pins that the failed check does not need"),
                Action::Pin(PinAction::Shorten),
            ));
        }
        entries
    }

    fn doors_and_views(&self) -> Vec<Entry> {
        let entry = |title: &str, about: &str, does| Entry {
            title: title.into(),
            about: about.into(),
            kind: t!("Page"),
            leads_to: None,
            does,
        };
        let open = |dialog| Msg::Open(Some(dialog));
        let mut entries = vec![
            entry(
                t!("Lessons: the map of the course"),
                t!("Learn with stories, levels, tasks and the essay"),
                open(Dialog::Course),
            ),
            entry(t!("Practice"), t!("Practise everything"), Msg::Lessons(LessonsMsg::PractiseEverything)),
            entry(t!("Help"), t!("Symbols, terms and shortcuts"), open(Dialog::Help)),
            entry(t!("Theme and language"), "", Msg::OpenAt(Dialog::Help, "theme".into())),
            entry(t!("Try a sample log"), "", Msg::Log(LogMsg::Sample)),
        ];
        let tabs = [HeaderTab::Sandbox, HeaderTab::Examples, HeaderTab::Teach];
        entries.extend(tabs.map(|tab| entry(tab.name(), tab.about(), tab.opens())));
        entries.extend(SHELVES.map(|(topic, _)| entry(topic.title(), t!("Examples"), topic.opens())));
        if self.page.has_run() {
            entries.extend([
                entry(
                    t!("Details"),
                    t!("The state of the run, its events, the rules and the settings"),
                    Msg::Details(!self.page.places.is_kept_open),
                ),
                entry(t!("Speed"), "", Msg::ShowSpeed),
                entry(
                    t!("This run"),
                    t!("Its nodes and its seed"),
                    Msg::ShowAt(Column::Tab(ColumnTab::State), "preset".into()),
                ),
                entry(
                    t!("Protocol settings"),
                    t!("Timing and Raft extensions"),
                    Msg::ShowAt(Column::Tab(ColumnTab::Settings), ColumnTab::Settings.id().into()),
                ),
                entry(t!("Present"), t!("A large picture for the projector"), Msg::Present(true)),
                entry(t!("Legend"), t!("What am I looking at?"), Msg::Legend),
            ]);
        }
        let sections = [Section::Flights, Section::Search, Section::Extensions, Section::Environment];
        entries.extend(sections.map(|section| {
            entry(section.title(), "", Msg::ShowAt(Column::Section(section), section.id().into()))
        }));
        entries
    }

    fn actions(&self) -> Vec<Entry> {
        let session = &self.page.session;
        let playing = session.is_running();
        let mut all = vec![
            act(if playing { t!("Pause") } else { t!("Play") }, "", Action::TogglePlay),
            act(t!("Next event"), "", Action::NextEvent),
            act(t!("Next step"), "", Action::NEXT_STEP),
            act(t!("Previous step"), "", Action::PREVIOUS_STEP),
            act(t!("Skip ahead"), "", Action::SkipAhead),
            act(t!("Go to the beginning"), "", Action::Travel(Travel::Start)),
            act(t!("Undo"), "", Action::Travel(Travel::Undo)),
            act(t!("Redo"), "", Action::Travel(Travel::Redo)),
        ];
        let clusters = running(session);
        all.extend(
            clusters
                .iter()
                .map(|view| entry(session.checked(client::write(session, Some(view), clusters.len() > 1)))),
        );
        for server in session.world().servers() {
            let node = Selection::Node(server.id());
            // The nodes of a region have the same acts for it.
            let acts = session
                .acts(Some(node))
                .into_iter()
                .filter(|act| all.iter().all(|known| known.title != act.title));
            all.extend(acts.map(entry).collect::<Vec<_>>());
            all.push(act(
                t!("Inspect {node}", node = self.page.session.names().of(server.id())),
                "",
                Action::Select(Some(node)),
            ));
        }
        let items = clusters.iter().map(|view| Some(Selection::Cluster(view.cluster))).chain([None]);
        all.extend(items.flat_map(|item| session.acts(item)).map(entry));
        all
    }
}

fn kind_of(entry: &library::Entry) -> &'static str {
    match (entry.part(), entry.shelf()) {
        (Some(Part::Tasks), _) => t!("Task"),
        (Some(Part::Levels), _) => t!("Level"),
        (Some(Part::Raft | Part::Recraft | Part::Puzzles), _) => t!("Lesson"),
        (None, Some(Shelf::Famous)) => t!("Famous failure"),
        (None, Some(Shelf::Runbooks)) => t!("Runbook"),
        (None, _) => t!("Scenario"),
    }
}

fn act(title: impl Into<String>, about: &str, action: Action) -> Entry {
    entry(Act::new(title, about, action))
}

/// An act that is impossible now is found, too, and says why.
fn entry(act: Act) -> Entry {
    let (about, does) = match act.does {
        Ok(action) => (act.about, Msg::Act(action)),
        Err(why_not) => (why_not.clone(), Msg::Complain(why_not)),
    };
    Entry { title: act.title, about, kind: t!("Action"), leads_to: None, does }
}

/// The settings of the protocol. Each one opens at its own control.
fn settings(now: Extensions) -> Vec<Entry> {
    let at = |column, control: String, title: &str, about: &str| Entry {
        title: title.into(),
        about: about.into(),
        kind: t!("Setting"),
        leads_to: None,
        does: Msg::ShowAt(column, control),
    };
    let timing = [
        ("latency", t!("Latency")),
        ("loss", t!("Loss")),
        ("election", t!("Election timeout")),
        ("heartbeat", t!("Heartbeat every")),
        ("retry", t!("Retry after")),
    ]
    .map(|(id, title)| at(Column::Tab(ColumnTab::Settings), id.into(), title, ""));
    let extensions = extensions(now).into_iter().enumerate();
    let extensions = extensions
        .map(|(nth, it)| at(Column::Section(Section::Extensions), extension_id(nth), it.title, it.meaning));
    let environment = controls()
        .map(|(id, title, about)| at(Column::Section(Section::Environment), id.into(), title, about));
    let programs = Like::ALL.map(|like| {
        at(
            Column::Section(Section::Extensions),
            like_id(like),
            &t!("Settings like {program}", program = like.name()),
            "",
        )
    });
    timing.into_iter().chain(environment).chain(programs).chain(extensions).collect()
}
