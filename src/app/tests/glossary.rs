//! The words of the papers in the search.

use recraft_explain::node_log::NodeLog;
use recraft_explain::words::papers::{Rpc, Variable, message_name};
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::types::NodeId;
use recraft_session::Selection;
use recraft_sim::flight::Cargo;

use super::lab::Lab;
use crate::features::search::{Entry, found};
use crate::msg::{Dialog, LessonsMsg, Msg};

impl Lab {
    fn results(&mut self, words: &str) -> Vec<Entry> {
        self.open_dialog(Dialog::Search);
        found(&self.app.search_index(), words).into_iter().cloned().collect()
    }

    /// Chooses the first result. Returns where it has promised to lead.
    fn look_up(&mut self, words: &str) -> String {
        let first = self.results(words).remove(0);
        self.send(Msg::Choose(Box::new(first.does)));
        self.wait();
        first.leads_to.unwrap_or_default()
    }

    fn name_of_selected_message(&self) -> String {
        let Some(Selection::Flight(id)) = self.session().selection() else {
            panic!("no message is selected")
        };
        let Cargo::Message(message) = &self.session().world().traffic().get(id).unwrap().cargo else {
            panic!("a message of a client is selected")
        };
        message_name(&message.body)
    }
}

#[test]
fn an_exact_name_comes_first_with_its_definition() {
    let mut lab = Lab::open("?preset=five");
    lab.open_dialog(Dialog::Search);
    let index = lab.app.search_index();
    let others = ["C_joint", "C_new", "C_TX", "C_abort", "C_old,new", "Pre-Vote", "heartbeat", "leaderId"];
    let names = Rpc::ALL.map(Rpc::name).into_iter().chain(Variable::ALL.map(Variable::name)).chain(others);
    for name in names.chain(["shard", "Multi-Raft", "quorum", "Log matching"]) {
        let first = found(&index, name)[0];
        assert_eq!(first.title, name);
        assert!(first.about.ends_with('.') && first.leads_to.is_some(), "{name}");
    }
    for (words, title) in [
        ("append entries", "AppendEntries"),
        ("multiraft", "Multi-Raft"),
        ("cjoint", "C_joint"),
        ("shards", "shard"),
        ("logs", "Logs"),
        ("crash n3", "Crash n3"),
    ] {
        assert_eq!(found(&index, words)[0].title, title);
    }
    assert!(found(&index, "add two servers").iter().any(|entry| entry.title == "Change the members of c1…"));
    assert_eq!(found(&index, "epoch").iter().filter(|entry| entry.title == "epoch").count(), 1);
}

#[test]
fn a_word_selects_its_example_in_the_run() {
    let mut lab = Lab::mid_split();
    assert_eq!(lab.look_up("matchIndex"), "Shows it in n1.");
    assert_eq!(lab.session().selection(), Some(Selection::Node(NodeId(1))));
    for (words, name) in [
        ("AppendEntries", "AppendEntries"),
        ("NotifyCommit", "NotifyCommit"),
        ("success", "AppendEntries reply"),
        ("lastLogTerm", "RequestVote"),
        ("heartbeat", "AppendEntries (heartbeat)"),
    ] {
        lab.look_up(words);
        assert_eq!(lab.name_of_selected_message(), name);
    }
    assert_eq!(lab.look_up("shard"), "Shows it in c2.");
    assert_eq!(lab.look_up("C_joint"), "Shows it in entry 3.");
    let Some(Selection::Entry(_, id)) = lab.session().selection() else { panic!("no entry is selected") };
    let log = NodeLog::of(lab.session().world().server(NodeId(1)).unwrap().durable());
    assert!(matches!(log.at(id.index).unwrap().entry.config(), Some(ConfigEntry::SplitJoint(_))));
}

#[test]
fn a_message_is_shown_in_a_pause_even_from_the_first_screen() {
    let mut lab = Lab::open("");
    lab.play_for_ms(1_000);
    lab.look_up("AppendEntries");
    assert!(lab.app.page.is_sandbox() && !lab.session().playback().is_playing());
    assert!(lab.name_of_selected_message().starts_with("AppendEntries"));
}

#[test]
fn without_an_example_a_lesson_opens_and_the_run_is_kept() {
    let mut lab = Lab::mid_split();
    let run = lab.session().run();
    assert_eq!(lab.look_up("C_TX"), "This run has no example yet. Opens the lesson “Merging clusters”.");
    assert_eq!(lab.app.page.activity().name_in_course(), Some("17-merging-clusters"));
    assert_eq!(lab.look_up("matchIndex"), "Opens the lesson “Repairing logs”.");
    lab.look_up("shard");
    assert_eq!(lab.session().world().clusters().len(), 5);
    assert!(lab.app.page.activities.runs().any(|kept| kept.run.history().run() == run));
}

#[test]
fn every_lesson_and_setting_that_a_word_names_exists() {
    let mut lab = Lab::open("?lesson=02-leader-election");
    lab.open_dialog(Dialog::Search);
    for entry in lab.app.definitions() {
        if let Msg::Lessons(LessonsMsg::Begin(name)) = &entry.does {
            assert!(lab.app.page.library.lessons().iter().any(|lesson| lesson.name() == name), "{name}");
        }
    }
    for (words, setting) in [("Pre-Vote", "Pre-Vote"), ("TimeoutNow", "Leadership transfer")] {
        let of_setting = lab.results(setting).into_iter().find(|entry| entry.kind == "Setting").unwrap();
        assert_eq!(format!("{:?}", lab.results(words)[0].does), format!("{:?}", of_setting.does));
    }
}
