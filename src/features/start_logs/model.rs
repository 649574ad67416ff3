//! The logs that the user is typing, and the cluster that they describe.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_protocol::types::{NodeId, Term};
use recraft_scene::view::Crowning;
use recraft_session::{Selection, Session};
use recraft_sim::codec_of_record;
use recraft_sim::command::Command;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;
use recraft_slide::{Change, MoreNodes, Objection, Slide, TERM_MAX, Unreadable, text_of};

use super::link::LogsLink;

/// The logs to begin with, if those of the run cannot be written as rows.
const EXAMPLE: &str = "n1: 1 1 2 2\nn2: 1 1 2\nn3: 1 1 1 1 1";

pub struct Draft {
    pub text: String,
    /// The text with which it began.
    initial_text: String,
    /// Whether its text is the example that replaces the logs of the run.
    pub is_example: bool,
    /// The last text that could be read.
    pub slide: Slide,
    pub problem: Option<Problem>,
    /// The further nodes with which impossible logs can exist.
    pub more_nodes: Option<MoreNodes>,
    /// The scenario that leads to the logs, or why there is none.
    pub history: Result<String, String>,
    /// The term that the user has chosen, if it is higher than it must be.
    chosen_term: Term,
    /// What the board shows.
    pub world: Rc<World>,
}

/// What a draft has besides its text.
pub struct Form {
    initial_text: String,
    chosen_term: Term,
}

codec_of_record!(Form { initial_text, chosen_term });

#[derive(Debug, PartialEq, Eq)]
pub enum Problem {
    Unreadable(Unreadable),
    /// Why no cluster can have these logs.
    Impossible(Objection),
}

impl Draft {
    /// Begins with the logs of the selected cluster, or of the first one.
    pub fn of(session: &Session) -> Self {
        let world = session.world();
        let clusters = session.world().clusters();
        let is_selected = |cluster| session.selection() == Some(Selection::Cluster(cluster));
        // Until something happens, a leader that is down still belongs to the start state, and so does the term.
        let mut staged_leader = None;
        let mut staged_term = 0;
        if world.now_us() == 0 {
            let stages = &world.setup().stage;
            staged_leader = stages.iter().find(|(_, stage)| stage.leads).map(|(&node, _)| node);
            staged_term = stages.values().map(|stage| stage.term).max().unwrap_or(0);
        }
        let present =
            clusters.iter().find(|view| is_selected(view.cluster)).or(clusters.first()).and_then(|view| {
                let nodes: Vec<_> = view.nodes.iter().filter_map(|id| world.server(id)).collect();
                text_of(&nodes, view.leader.or(staged_leader), world.names())
            });
        let is_example = present.is_none();
        let initial_text = present.unwrap_or_else(|| EXAMPLE.into());
        let slide = Slide::default();
        let world = Rc::new(World::new(Setup::one_cluster(1, 1)));
        let mut draft = Self {
            text: String::new(),
            initial_text,
            is_example,
            slide,
            problem: None,
            more_nodes: None,
            history: Err(String::new()),
            chosen_term: 0,
            world,
        };
        draft.set_text(draft.initial_text.clone());
        if staged_term > draft.term() && !is_example {
            draft.set_term(staged_term);
        }
        draft
    }

    pub fn form(&self) -> Form {
        Form { initial_text: self.initial_text.clone(), chosen_term: self.chosen_term }
    }

    /// The draft from before a reload.
    pub fn restored(text: String, form: Form, session: &Session) -> Self {
        let mut draft = Self::of(session);
        draft.is_example = form.initial_text == EXAMPLE;
        draft.initial_text = form.initial_text;
        draft.chosen_term = form.chosen_term.min(TERM_MAX);
        draft.set_text(text);
        draft
    }

    pub fn began_like(&self, other: &Self) -> bool {
        self.initial_text == other.initial_text
    }

    /// Whether the session shows these logs, and nothing has happened to them.
    pub fn is_shown_in(&self, session: &Session) -> bool {
        let is_untouched = session.world().now_us() == 0 && !session.is_changed();
        let texts = self.scenario().zip(session.origin.text.as_deref());
        is_untouched && texts.is_some_and(|(own, shown)| own.trim() == shown.trim())
    }

    pub fn has_as_history(&self, scenario: &str) -> bool {
        self.history.as_ref().is_ok_and(|own| own.trim() == scenario.trim())
    }

    pub fn set_text(&mut self, text: String) {
        let read = Slide::read(&text);
        self.is_example &= text == EXAMPLE;
        self.text = text;
        match read {
            Ok(slide) => {
                self.slide = slide;
                self.build_world();
            }
            Err(unreadable) => {
                self.problem = Some(Problem::Unreadable(unreadable));
                self.more_nodes = None;
                self.history = Err(t!("Correct the logs first.").into());
            }
        }
    }

    pub fn change(&mut self, change: &Change) {
        self.set_text(change.applied_to(&self.text));
    }

    /// Makes this node the leader. If it is the leader already, there is none.
    pub fn crown(&mut self, node: NodeId) {
        if !self.is_unreadable() {
            let leader = (self.slide.leader() != Some(node)).then_some(node);
            self.change(&Change::Crown(leader));
        }
    }

    /// The term in which all nodes start.
    pub fn term(&self) -> Term {
        self.slide.least_term().max(self.chosen_term)
    }

    pub fn set_term(&mut self, term: Term) {
        self.chosen_term = if term > self.slide.least_term() { term.min(TERM_MAX) } else { 0 };
        if !self.is_unreadable() {
            self.build_world();
        }
    }

    pub const fn is_unreadable(&self) -> bool {
        matches!(self.problem, Some(Problem::Unreadable(_)))
    }

    fn build_world(&mut self) {
        let setup = match self.slide.setup(self.term()) {
            Ok(setup) => {
                self.problem = None;
                setup
            }
            Err(why) => {
                // The board shows the logs anyway, so that the user can see what is wrong.
                self.problem = Some(Problem::Impossible(why));
                self.slide.before_election(self.term())
            }
        };
        let mut world = World::new(setup);
        for node in self.slide.down().iter() {
            // This cannot fail, because all nodes of a new world are running.
            let _ = world.command(Command::Crash { node });
        }
        self.world = Rc::new(world);
        self.history = self.slide.history(self.term());
        self.more_nodes = self.slide.more_nodes(&self.text, self.chosen_term);
    }

    pub fn crowning(&self) -> Crowning {
        let mut crowning = Crowning { leader: self.slide.leader(), ..Crowning::default() };
        if let Some(Problem::Impossible(objection)) = &self.problem {
            crowning.is_refused = true;
            for (blamed, node) in crowning.blamed.iter_mut().zip((1..).map(NodeId)) {
                *blamed = objection.entries.get(&node).map_or(0, |&index| index as u16);
            }
        }
        crowning
    }

    /// Why the board cannot show these logs to a room. Logs that cannot exist are a good question.
    pub fn why_not_shown(&self) -> Option<&'static str> {
        if self.is_unreadable() || self.slide.nodes() == 0 {
            Some(t!("Correct the logs first."))
        } else {
            None
        }
    }

    pub fn link(&self) -> LogsLink {
        LogsLink { text: self.text.clone(), term: self.chosen_term }
    }

    /// `None` while there is a problem.
    pub fn scenario(&self) -> Option<String> {
        self.problem.is_none().then(|| self.slide.scenario(self.term()))
    }
}

#[cfg(test)]
mod tests {
    use recraft_session::Preset;

    use super::*;

    fn after(us: u64) -> Session {
        let mut session = Session::new(Preset::Three, 1);
        session.play_to(us);
        session
    }

    #[test]
    fn it_begins_with_the_logs_and_the_leader_of_the_run() {
        let session = after(1_000_000);
        let draft = Draft::of(&session);
        assert_eq!(draft.slide.leader(), session.world().clusters()[0].leader);
        assert_eq!(draft.text.replace(" leader", ""), "n1: 1 |\nn2: 1 |\nn3: 1 |");
        assert_eq!(draft.problem, None);
    }

    #[test]
    fn shown_logs_keep_their_term_and_their_crashed_leader() {
        let mut typed = Draft::of(&after(0));
        typed.set_text("leader for term 8: 1 1 2 down\n1 1\n1".into());
        let scenario = recraft_scenario::parse(&typed.scenario().unwrap()).unwrap();
        let mut session = after(0);
        session.load(recraft_scenario::play(&scenario).run, 0);
        let shown = Draft::of(&session);
        assert_eq!((shown.term(), shown.slide.leader()), (8, Some(NodeId(1))));
        assert_eq!(shown.history, typed.history);
    }

    #[test]
    fn the_names_of_a_slide_are_on_the_board_and_come_back_from_its_run() {
        let mut typed = Draft::of(&after(0));
        typed.set_text("| S3 | 1 | |\n| S1 | 1 | 2 |\n| S2 | 1 | 2 |".into());
        assert_eq!(typed.world.names().of(NodeId(1)), "S3");
        let scenario = recraft_scenario::parse(&typed.scenario().unwrap()).unwrap();
        let mut session = after(0);
        session.load(recraft_scenario::play(&scenario).run, 0);
        assert_eq!(Draft::of(&session).text, "S3: 1\nS1: 1 2\nS2: 1 2");
    }

    #[test]
    fn the_offer_of_more_nodes_belongs_to_the_present_text() {
        let mut draft = Draft::of(&after(0));
        draft.set_text("1 1 2 3 leader\n1 1 1 1 1".into());
        let change = draft.more_nodes.as_ref().unwrap().change();
        draft.change(&change);
        assert_eq!((&draft.problem, &draft.more_nodes), (&None, &None));
        draft.set_text("1 1 2 3 leader\n1 1 1 1 1".into());
        draft.set_text("1 1 2 3 leader\n1 x".into());
        assert_eq!(draft.more_nodes, None);
    }

    #[test]
    fn only_the_example_is_called_an_example() {
        let large = recraft_scenario::parse("recraft scenario 1\nnodes 26").unwrap();
        let mut session = after(0);
        session.load(recraft_scenario::play(&large).run, 0);
        let mut draft = Draft::of(&session);
        assert!(draft.is_example);
        assert!(Draft::restored(draft.text.clone(), draft.form(), &session).is_example);
        draft.set_text("1 1\n1".into());
        assert!(!draft.is_example);
        assert!(!Draft::restored(draft.text.clone(), draft.form(), &session).is_example);
    }

    #[test]
    fn a_table_in_doubt_has_no_scenario_and_no_history() {
        let mut draft = Draft::of(&after(0));
        draft.set_text("S1: (1,e1) (2,e1)\nS2: (1,e1)".into());
        assert!(draft.is_unreadable() && draft.scenario().is_none() && draft.history.is_err());
    }

    #[test]
    fn a_crown_moves_and_goes() {
        let mut draft = Draft::of(&after(0));
        draft.set_text("1 1 2\n1 1\n1".into());
        draft.crown(NodeId(3));
        assert!(draft.crowning().is_refused && draft.scenario().is_none());
        assert_eq!(draft.crowning().blamed[..3], [3, 2, 0]);
        draft.crown(NodeId(2));
        assert_eq!((draft.text.as_str(), draft.term()), ("1 1 2\n1 1 leader\n1", 3));
        assert_eq!(draft.world.clusters()[0].leader, Some(NodeId(2)));
        draft.crown(NodeId(2));
        assert_eq!((draft.text.as_str(), draft.term()), ("1 1 2\n1 1\n1", 2));
    }

    #[test]
    fn the_board_keeps_the_last_rows_that_could_be_read() {
        let mut draft = Draft::of(&after(0));
        draft.set_text("1 1\n1".into());
        draft.set_text("1 1\n1 x\n1".into());
        assert_eq!((draft.world.servers().count(), draft.scenario()), (2, None));
    }
}
