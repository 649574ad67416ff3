//! Shares the run, and opens shared runs. `recraft_share` stores the run, and this module adds the speed, the
//! tab and the selection.

use recraft_history::{History, Moment, Restoring};
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::task::without_solution;
use recraft_session::{Action, Selection, Session, Speed, Travel, selection_numbers, selection_of};
use recraft_share::library::LibraryRun;
use recraft_share::origin::{Origin, in_common};
use recraft_share::scenario::ScenarioLink;
use recraft_share::{BODY_MAX, LinkError, Packing, Shared, text};
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;

use super::RUN_LINK;
use crate::browser::{Way, pack};
use crate::msg::{StartAt, Tab};
use crate::page::library::{scenario, scenarios};

/// How many steps of the simulator a frame plays on the way to the moment of a link. A link can name any
/// moment, and the page must stay responsive.
const HAPPENINGS_A_FRAME: u64 = 5_000;

/// The parts of the view that a link contains. The theme and sizes stay those of the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Looks {
    pub speed: Speed,
    /// The open tab, if it has a number in links.
    pub tab: Option<Tab>,
    pub selection: Option<Selection>,
    /// Whether the link is so old that it names the view with the logs.
    pub logs: bool,
}

impl Looks {
    fn numbers(self) -> Vec<u32> {
        let mut numbers = vec![self.speed.place() as u32, self.tab.map_or(0, Tab::number)];
        numbers.extend(selection_numbers(self.selection));
        numbers
    }

    /// Reads the numbers in a link. Missing or unknown ones get their default.
    fn of(numbers: &[u32]) -> Self {
        let (seen, selected) = numbers.split_at(numbers.len().min(2));
        let speed = seen.first().map_or_else(Speed::default, |&place| Speed::rung(place as usize));
        let tab = seen.get(1).and_then(|&number| Tab::ALL.iter().copied().find(|tab| tab.number() == number));
        Self { speed, tab, selection: selection_of(selected), logs: seen.get(1) == Some(&Tab::LOGS) }
    }
}

/// A shared run, on its way to the moment at which it will be shown.
pub struct IncomingRun {
    restoring: Restoring,
    preset: Option<Preset>,
    /// A title for the run, if it did not start with a preset.
    pub title: Option<String>,
    pub looks: Looks,
    shared: Shared,
}

impl IncomingRun {
    /// Reads the unpacked code of a link.
    ///
    /// # Errors
    /// Says what is wrong with the code.
    pub fn read(code: &[u8], library: &[LibraryRun]) -> Result<Self, LinkError> {
        let shared = Shared::read(code, library)?;
        let (preset, title) = match &shared.origin {
            Origin::Preset(preset) => (Some(*preset), None),
            Origin::Story(name) => (None, scenario(name).map(|entry| entry.title().into())),
            Origin::Setup => (None, Some(title_of(&shared.run))),
        };
        let looks = Looks::of(&shared.view);
        Ok(Self { restoring: shared.restoring(), preset, title, looks, shared })
    }

    /// Plays for about as long as a frame can take. Returns whether the run has arrived.
    pub fn go_on(&mut self) -> bool {
        self.restoring.go_on(HAPPENINGS_A_FRAME)
    }

    /// How much has been played, in percent.
    pub fn percent(&self) -> u64 {
        self.restoring.percent()
    }

    /// Shows the run in place of the current one, paused. Returns `false` if the link shows that its sender saw another
    /// state.
    pub fn open_in(self, session: &mut Session) -> bool {
        let Looks { speed, selection, .. } = self.looks;
        session.open(self.restoring.finish(), self.preset.unwrap_or(Preset::Five), speed, selection);
        if let Some(two) = &self.shared.compared {
            session.act(Action::Travel(Travel::Compare(Some(two.other))));
        }
        !self.shared.differs_in(session.history())
    }
}

/// The title of the scenario in the library from which this run comes.
fn title_of(run: &Run) -> String {
    // Many scenarios begin with the same setup. So choose the one with the most commands in common.
    let library = scenarios().into_iter().map(|entry| entry.for_setup(&run.setup));
    let library = library.filter(|entry| entry.scenario().setup.is_like(&run.setup));
    let entry = library.max_by_key(|entry| in_common(entry.run(), run));
    entry.map_or_else(|| t!("A shared run").into(), |entry| entry.title().into())
}

/// The code to share: the run of the current branch with its view, at this moment or at its beginning. While
/// a comparison is open, it also has the other branch.
///
/// # Errors
/// If the run is too long for a link.
pub fn shared(session: &Session, from_the_beginning: bool, tab: Option<Tab>) -> Result<Vec<u8>, LinkError> {
    let history = &*session.history_to_share();
    let mut looks =
        Looks { speed: session.playback().speed, tab, selection: session.selection(), logs: false };
    let mut shared = if from_the_beginning {
        looks.selection = None;
        let start = History::new(history.run());
        Shared::new(history.run(), start.moment(), start.world())
    } else {
        Shared::new(history.run(), history.moment(), history.world())
    };
    shared.view = looks.numbers();
    if let Some(other) = session.lanes().compared_branch() {
        shared = shared.compared_with(history, other);
    }
    shared.write()
}

/// Says which branches a link contains, if there are several.
pub fn branches_note(session: &Session) -> Option<&'static str> {
    if session.lanes().compared_branch().is_some() {
        return Some(t!("The link contains both compared branches, and opens their comparison."));
    }
    if session.lanes().now().pins.iter().any(|named| !named.pin.is_in_run) {
        return Some(t!(
            "The link leaves out the pins that are off or hollow. To include them, click the row Before first."
        ));
    }
    let note = t!("The link contains only the current branch. To share two branches, compare them first.");
    (session.history_to_share().branches().count() > 1).then_some(note)
}

/// The content of a new link: a run, or a scenario with everything that its author has written.
pub struct NewLink {
    pub content: Vec<u8>,
    kind: Kind,
}

enum Kind {
    Run,
    /// Without a moment, it opens at its beginning.
    Scenario {
        edition: Edition,
        at: Option<Moment>,
    },
}

impl NewLink {
    /// The run at this moment or at its beginning.
    ///
    /// # Errors
    /// If the run is too long for a link.
    pub fn of(session: &Session, from_the_beginning: bool, tab: Option<Tab>) -> Result<Self, LinkError> {
        let Some(text) = text_to_share(session) else {
            let content = shared(session, from_the_beginning, tab)?;
            return Ok(Self { content, kind: Kind::Run });
        };
        let at = if from_the_beginning { None } else { Some(session.history_to_share().moment()) };
        Ok(Self { content: text.into(), kind: Kind::Scenario { edition: session.edition(), at } })
    }

    /// A scenario at its beginning, without the solution of its task.
    pub fn scenario(text: &str, edition: Edition) -> Self {
        Self { content: without_solution(text).into(), kind: Kind::Scenario { edition, at: None } }
    }

    /// The part of the link after the `#`. It has the content itself or the compressed content, whichever is
    /// shorter.
    pub fn text(&self, deflated: Option<&[u8]>) -> String {
        let code = match deflated.filter(|deflated| deflated.len() < self.content.len()) {
            Some(deflated) => text::write(Packing::Deflated, deflated),
            None => text::write(Packing::Plain, &self.content),
        };
        match self.kind {
            Kind::Run => format!("{RUN_LINK}{code}"),
            Kind::Scenario { edition, at } => ScenarioLink {
                code: &code,
                edition,
                at_us: at.map(|at| at.at_us),
                given: at.map(|at| at.given),
            }
            .write(),
        }
    }

    /// Passes the compressed link to `then`.
    pub fn pack(self, then: impl FnOnce(String) + 'static) {
        pack(Way::Pack, self.content.clone(), BODY_MAX, move |packed| {
            then(self.text(packed.ok().as_deref()));
        });
    }
}

/// The text of the scenario, if a link carries it in place of the run. A text cannot have two branches.
pub fn text_to_share(session: &Session) -> Option<&str> {
    if session.lanes().compared_branch().is_some() { None } else { session.text() }
}

/// The moment that a link to a scenario shows.
pub fn start_of(link: &ScenarioLink<'_>) -> StartAt {
    link.at_us.map_or(StartAt::Beginning, |us| StartAt::Time { us, given: link.given })
}

#[cfg(test)]
mod tests {
    use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, LogId, NodeId};
    use recraft_share::text::read;
    use recraft_sim::command::Command;
    use recraft_sim::flight::FlightId;

    use super::*;

    /// Shares a session's run as a link, and opens the link in another session.
    fn open_shared_link(session: &Session, from_the_beginning: bool) -> Session {
        let sent = NewLink::of(session, from_the_beginning, Some(Tab::Data)).expect("it is short enough");
        let link = sent.text(None);
        let (packing, code) = read(link.strip_prefix(RUN_LINK).expect("it is a run")).expect("it is a link");
        assert_eq!(packing, Packing::Plain);
        let mut coming = IncomingRun::read(&code, &[]).expect("it can be read");
        assert_eq!(coming.looks.tab, Some(Tab::Data));
        while !coming.go_on() {}
        let mut reader = Session::new(Preset::Three, 1);
        assert!(coming.open_in(&mut reader));
        reader
    }

    #[test]
    fn a_link_to_a_scenario_has_its_text_and_the_moment() {
        let text = "recraft scenario 1\nnodes 3\nsay \"One.\"\ncrash n1\nsay \"Two.\"";
        let mut session = Session::new(Preset::Three, 1);
        let mut run = Preset::Three.run(1);
        run.setup.edition = Edition::PROGRESS;
        session.load(run, 0);
        session.origin.text = Some(text.into());
        let link = |session: &Session, from_the_beginning| {
            NewLink::of(session, from_the_beginning, Some(Tab::Data)).unwrap().text(None)
        };
        let begins = format!("scenario={}&edition=2", text::write(Packing::Plain, text.as_bytes()));
        assert_eq!(link(&session, true), begins);
        assert!(link(&session, false).starts_with(&format!("{begins}&us=0&given=")));
        // After a change, it is another run.
        session.act(Action::Do(Command::Crash { node: NodeId(2) }));
        assert!(link(&session, false).starts_with("r="));
        let at = |given| StartAt::Time { us: 5, given };
        let start = |link| start_of(&ScenarioLink::read(link).unwrap());
        assert_eq!((start("AQ&us=5&given=1"), start("AQ&us=5")), (at(Some(1)), at(None)));
        assert_eq!((start("AQ"), start("AQ&us=x&more")), (StartAt::Beginning, StartAt::Beginning));
    }

    /// A run with a crash, a step back in time, and another command instead.
    fn session_with_branch() -> Session {
        let mut session = Session::new(Preset::Five, 7);
        session.history_mut().play_to(900_000);
        session.act(Action::Do(Command::Crash { node: NodeId(2) }));
        session.history_mut().play_to(2_000_000);
        session.history_mut().seek_us(1_200_000);
        session.act(Action::Do(Command::Timeout { node: NodeId(4) }));
        session.act(Action::SetSpeed(Speed::rung(9)));
        session.act(Action::Select(Some(Selection::Node(NodeId(4)))));
        session
    }

    #[test]
    fn a_link_restores_the_branch_the_moment_and_the_selection() {
        let session = session_with_branch();
        let reader = open_shared_link(&session, false);
        assert_eq!(reader.world().full_hash(), session.world().full_hash());
        assert_eq!(reader.history().moment(), session.history().moment());
        assert_eq!(reader.run(), session.run());
        assert_eq!((reader.selection(), reader.playback().speed), (session.selection(), Speed::rung(9)));
        assert_eq!((reader.preset(), reader.playback().is_moving()), (Preset::Five, false));
    }

    #[test]
    fn a_link_opens_the_comparison_of_two_branches() {
        let mut session = session_with_branch();
        let second = session.history().branch().id();
        session.act(Action::Travel(Travel::Rename(second, "The timeout".into())));
        session.history_mut().play_to(1_500_000);
        session.history_mut().seek_us(1_000_000);
        session.act(Action::Do(Command::Crash { node: NodeId(5) }));
        session.history_mut().play_to(1_800_000);
        assert_eq!(open_shared_link(&session, false).history().branches().count(), 1);
        session.act(Action::Travel(Travel::Compare(Some(second))));
        for from_the_beginning in [false, true] {
            let reader = open_shared_link(&session, from_the_beginning);
            assert_eq!(reader.lanes().compared_branch(), Some(second));
            assert_eq!(reader.history().branches().count(), 2);
            assert_eq!(reader.world().now_us(), if from_the_beginning { 0 } else { 1_800_000 });
        }
        session.act(Action::Travel(Travel::Remove(second)));
        assert_eq!(open_shared_link(&session, false).lanes().compared_branch(), None);
    }

    #[test]
    fn a_link_from_the_beginning_starts_at_time_zero() {
        let session = session_with_branch();
        let mut reader = open_shared_link(&session, true);
        assert_eq!((reader.world().now_us(), reader.selection()), (0, None));
        reader.history_mut().play_to(1_200_000);
        assert_eq!(reader.world().full_hash(), session.world().full_hash());
    }

    #[test]
    fn a_link_keeps_the_moment_before_an_undone_command() {
        let mut session = session_with_branch();
        session.act(Action::Travel(Travel::Undo));
        let reader = open_shared_link(&session, false);
        assert_eq!(reader.history().moment(), session.history().moment());
        assert_eq!(reader.world().full_hash(), session.world().full_hash());
    }

    #[test]
    fn every_kind_of_selection_can_be_shared() {
        let id = LogId { at: EpochTerm::new(3, 4), index: 1 << 40 };
        let selections = [
            Selection::Node(NodeId(7)),
            Selection::Cluster(ClusterId(7)),
            Selection::Client(ClientId(7)),
            Selection::Flight(FlightId(1 << 40)),
            Selection::Event(1 << 40),
            Selection::Entry(ClusterId(7), id),
        ];
        for selection in selections.into_iter().map(Some).chain([None]) {
            for &tab in Tab::ALL {
                let looks = Looks { speed: Speed::rung(11), tab: Some(tab), selection, logs: false };
                assert_eq!(Looks::of(&looks.numbers()), looks);
            }
        }
    }

    #[test]
    fn unknown_view_settings_of_a_later_version_are_ignored() {
        let plain = Looks { speed: Speed::default(), tab: None, selection: None, logs: false };
        assert_eq!(Looks::of(&[]), plain);
        assert!(
            Looks::of(&[0, 4]).logs && Looks::of(&[0, 4]).tab.is_none(),
            "the old view with the logs is the board"
        );
        assert_eq!(Looks::of(&[u32::MAX, u32::MAX, 77, 1, 2]), Looks { speed: Speed::rung(99), ..plain });
    }

    #[test]
    fn a_link_cannot_select_a_missing_node() {
        let mut session = session_with_branch();
        session.act(Action::Select(None));
        let code = shared(&session, false, Some(Tab::Data)).unwrap();
        let mut coming = IncomingRun::read(&code, &[]).unwrap();
        coming.looks.selection = Some(Selection::Node(NodeId(99)));
        coming.open_in(&mut session);
        assert_eq!(session.selection(), None);
    }

    #[test]
    fn a_run_that_differs_is_detected() {
        let code = shared(&session_with_branch(), false, Some(Tab::Data)).unwrap();
        let mut changed = Shared::read(&code, &[]).unwrap();
        changed.run.commands[0].command = Command::Crash { node: NodeId(3) };
        let mut coming = IncomingRun::read(&changed.write().unwrap(), &[]).unwrap();
        while !coming.go_on() {}
        assert!(!coming.open_in(&mut Session::new(Preset::Three, 1)));
    }

    #[test]
    fn a_link_of_an_earlier_release_does_not_claim_to_differ() {
        let (_, code) = read("AQABAQEAAoeRKgAD5McMAQMA69g2Ai7EAgA").unwrap();
        let mut coming = IncomingRun::read(&code, &[]).unwrap();
        while !coming.go_on() {}
        let mut reader = Session::new(Preset::Three, 1);
        assert!(coming.open_in(&mut reader));
        assert_eq!(reader.history().moment(), Moment { at_us: 896_107, given: 2 });
    }

    #[test]
    fn a_late_moment_is_reached_in_several_pieces() {
        let mut session = Session::new(Preset::Hundred, 7);
        session.act(Action::Do(Command::Load { clients: 60, pause_us: 1 }));
        session.history_mut().play_to(6_000_000);
        let mut coming = IncomingRun::read(&shared(&session, false, Some(Tab::Data)).unwrap(), &[]).unwrap();
        let mut frames = 1;
        while !coming.go_on() {
            frames += 1;
            assert!(coming.percent() < 100);
        }
        assert!(frames > 3, "{frames}");
        assert!(coming.open_in(&mut Session::new(Preset::Three, 1)));
    }
}
