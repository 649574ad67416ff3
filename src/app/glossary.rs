//! The words of the papers in the search. Each has a definition, and leads to a place that shows it.

use recraft_checks::Property;
use recraft_explain::words::checks;
use recraft_explain::words::papers::{Rpc, Variable, is_reply};
use recraft_i18n::punctuation::{paragraph, with_full_stop};
use recraft_i18n::t;
use recraft_protocol::config::{ConfigEntry, MembershipStep};
use recraft_protocol::message::{Body, Candidacy};
use recraft_session::examples::{Examples, Wanted};
use recraft_session::input::Source;
use recraft_session::preset::title;
use recraft_session::{Action, Preset, Selection};

use super::App;
use crate::features::inspector::view::parts::TITLE;
use crate::features::search::Entry;
use crate::features::settings::model::extensions;
use crate::features::settings::view::extension_id;
use crate::features::stage::view::PICTURE;
use crate::msg::{Column, LessonsMsg, Msg, Section, Tab};
use crate::ui::gloss;

const ELECTION: Place = Place::Lesson("02-leader-election");
const REPLICATION: Place = Place::Lesson("04-replication");
const REPAIR: Place = Place::Lesson("05-repairing-logs");
const COMMIT: Place = Place::Lesson("06-the-commit-rule");
const SNAPSHOTS: Place = Place::Lesson("10-snapshots");
const JOINT_CONSENSUS: Place = Place::Lesson("12-one-at-a-time-and-joint");
const MEMBERSHIP: Place = Place::Lesson("13-recraft-membership-change");
const EPOCHS: Place = Place::Lesson("14-epochs");
const SPLIT: Place = Place::Lesson("15-splitting-a-cluster");
const MERGE: Place = Place::Lesson("17-merging-clusters");
const FAILED_MERGE: Place = Place::Lesson("18-when-the-coordinator-dies");
const CATCHING_UP: Place = Place::Lesson("19-who-catches-up-and-how");

struct Word {
    name: &'static str,
    definition: String,
    kind: &'static str,
    /// What shows it in the run of the Sandbox.
    in_run: Option<Wanted>,
    /// What shows it otherwise.
    elsewhere: Place,
}

/// A place outside the present run. Whatever it replaces is kept among the earlier runs.
#[derive(Clone, Copy)]
enum Place {
    Lesson(&'static str),
    /// The extension with this title.
    Setting(&'static str),
    NewRun(Preset),
    Checks,
}

impl Word {
    fn concept(name: &'static str, definition: &str, in_run: Option<Wanted>, elsewhere: Place) -> Self {
        Self { name, definition: definition.into(), kind: t!("Definition"), in_run, elsewhere }
    }
}

impl App {
    pub(super) fn definitions(&self) -> Vec<Entry> {
        // A selection would disturb a lesson or a task.
        let is_free = self.page.is_sandbox() || self.page.is_first_screen();
        let examples = is_free.then(|| Examples::of(self.page.session.world()));
        let words = concepts().into_iter().chain(Rpc::ALL.map(call)).chain(Variable::ALL.map(variable));
        let words = words.chain(more_of_raft()).chain(membership()).chain(sharding());
        let entry = |word: Word| {
            let (leads_to, does) = match examples.as_ref().zip(word.in_run) {
                Some((examples, wanted)) => match examples.find(wanted) {
                    Some(item) => (self.selects(item), Msg::Inspect(item)),
                    None => {
                        let (opens, does) = self.way_to(word.elsewhere);
                        (paragraph(&[t!("This run has no example yet."), &opens]), does)
                    }
                },
                None => self.way_to(word.elsewhere),
            };
            Entry {
                title: word.name.into(),
                about: word.definition,
                kind: word.kind,
                leads_to: Some(leads_to),
                does,
            }
        };
        words.chain(Property::ALL.map(property)).map(entry).collect()
    }

    pub(super) fn inspect(&mut self, item: Selection) {
        if matches!(item, Selection::Flight(_)) {
            self.page.session.pause();
        }
        self.input(Action::Select(Some(item)).into(), Source::Button);
        // The presenter view and embedded labs have no cards.
        self.page.places.focus(if self.page.is_whole_page() { TITLE } else { PICTURE });
    }

    fn selects(&self, item: Selection) -> String {
        match item {
            Selection::Node(node) => t!("Shows it in {node}.", node = self.page.session.names().of(node)),
            Selection::Cluster(cluster) => t!("Shows it in {cluster}.", cluster),
            Selection::Entry(_, id) => t!("Shows it in entry {index}.", index = id.index),
            _ => t!("Shows it in a message of this run.").into(),
        }
    }

    /// The sentence that says where a result leads, and the message that leads there.
    fn way_to(&self, place: Place) -> (String, Msg) {
        match place {
            Place::Lesson(name) => {
                let says = match self.page.library.lessons().iter().find(|lesson| lesson.name() == name) {
                    Some(lesson) => t!("Opens the lesson “{title}”.", title = lesson.title()),
                    None => t!("Opens a lesson.").into(),
                };
                (says, Msg::Lessons(LessonsMsg::Begin(name.into())))
            }
            Place::Setting(title) => {
                let all = extensions(self.page.session.world().settings().extensions);
                let nth = all.iter().position(|extension| extension.title == title).unwrap_or(0);
                (
                    t!("Opens the setting “{title}”.", title),
                    Msg::ShowAt(Column::Section(Section::Extensions), extension_id(nth)),
                )
            }
            Place::NewRun(preset) => {
                (t!("Starts the run “{title}”.", title = title(preset)), Msg::Start { preset, seed: None })
            }
            Place::Checks => (t!("Opens the checks.").into(), Msg::Show(Tab::Checks)),
        }
    }
}

fn call(rpc: Rpc) -> Word {
    let source =
        rpc.source().map_or_else(|| t!("The papers do not name this message.").into(), with_full_stop);
    Word {
        name: rpc.name(),
        definition: paragraph(&[rpc.gloss(), &source]),
        kind: t!(in "kind of result": "Message"),
        in_run: Some(Wanted::Request(rpc)),
        elsewhere: place_of(rpc),
    }
}

fn place_of(rpc: Rpc) -> Place {
    match rpc {
        Rpc::RequestVote => ELECTION,
        Rpc::AppendEntries => REPLICATION,
        Rpc::InstallSnapshot | Rpc::SnapshotTaken => SNAPSHOTS,
        Rpc::TimeoutNow => Place::Setting(t!("Leadership transfer")),
        Rpc::NotifyCommit => SPLIT,
        Rpc::PullLog | Rpc::AskPassed | Rpc::HavePassed | Rpc::ReleaseBoundary => CATCHING_UP,
        Rpc::Prepare2PC | Rpc::Commit2PC | Rpc::PullSnapshot | Rpc::HoldsEveryPart => MERGE,
        Rpc::MergeRedirect | Rpc::QueryOutcome => FAILED_MERGE,
        Rpc::Removed | Rpc::AskThese => MEMBERSHIP,
    }
}

fn variable(variable: Variable) -> Word {
    let (name, definition) = (variable.name(), variable.gloss().into());
    let Some(rpc) = variable.field_of() else {
        let (wanted, elsewhere) = match variable {
            Variable::Epoch => (Wanted::NodeInLaterEpoch, EPOCHS),
            Variable::NextIndex | Variable::MatchIndex => (Wanted::Leader, REPAIR),
            Variable::CurrentTerm | Variable::VotedFor => (Wanted::Node, ELECTION),
            _ => (Wanted::Node, REPLICATION),
        };
        return Word { name, definition, kind: t!("Variable"), in_run: Some(wanted), elsewhere };
    };
    let wanted = match variable {
        Variable::VoteGranted => Wanted::Message(|body| Rpc::of(body) == Rpc::RequestVote && is_reply(body)),
        Variable::Success => Wanted::Message(|body| Rpc::of(body) == Rpc::AppendEntries && is_reply(body)),
        Variable::Entries => {
            Wanted::Message(|body| matches!(body, Body::Append { .. }) && !body.is_heartbeat())
        }
        _ => Wanted::Request(rpc),
    };
    Word { name, definition, kind: t!("Field of a message"), in_run: Some(wanted), elsewhere: place_of(rpc) }
}

/// The terms that the page explains in its sentences.
fn concepts() -> Vec<Word> {
    let [joint, new, prepare, abort, tx, coordinator, spare, genesis, epoch, term, quorum, committed, _seed] =
        gloss::terms();
    let entry = |is_wanted| Some(Wanted::Entry(is_wanted));
    let merge = entry(|entry| matches!(entry, ConfigEntry::MergePrepare(_)));
    [
        (joint, entry(|entry| matches!(entry, ConfigEntry::SplitJoint(_))), SPLIT),
        (new, entry(|entry| matches!(entry, ConfigEntry::SplitNew(_) | ConfigEntry::MergeNew(_))), SPLIT),
        (prepare, merge, MERGE),
        (abort, entry(|entry| matches!(entry, ConfigEntry::MergeAbort { .. })), FAILED_MERGE),
        (tx, merge, MERGE),
        (coordinator, merge, MERGE),
        (spare, Some(Wanted::Spare), MEMBERSHIP),
        (genesis, entry(|entry| matches!(entry, ConfigEntry::Genesis(_))), MERGE),
        (epoch, Some(Wanted::NodeInLaterEpoch), EPOCHS),
        (term, Some(Wanted::Node), ELECTION),
        (quorum, Some(Wanted::Cluster), ELECTION),
        (committed, None, COMMIT),
    ]
    .map(|((name, definition), in_run, elsewhere)| Word::concept(name, definition, in_run, elsewhere))
    .into()
}

fn more_of_raft() -> [Word; 8] {
    let is_pre_vote = |body: &Body| matches!(body, Body::RequestVote { how: Candidacy::PreVote, .. });
    [
        Word {
            name: "leaderId",
            definition: t!(
                "The leader that sends an AppendEntries. In the lab, this is the sender of the message."
            )
            .into(),
            kind: t!("Field of a message"),
            in_run: Some(Wanted::Request(Rpc::AppendEntries)),
            elsewhere: REPLICATION,
        },
        Word::concept(
            t!(in "glossary": "heartbeat"),
            t!(
                "An AppendEntries without entries. The leader sends it regularly, so that no follower starts an election."
            ),
            Some(Wanted::Message(Body::is_heartbeat)),
            ELECTION,
        ),
        Word::concept(
            "Pre-Vote",
            t!(
                "Before a node starts an election, it asks whether it could win. So a node that was cut off does not raise the term for nothing."
            ),
            Some(Wanted::Message(is_pre_vote)),
            Place::Setting(t!("Pre-Vote")),
        ),
        Word::concept(
            t!(in "glossary": "leader"),
            t!(
                "The node that has won the election of its term. It accepts requests, and sends its log to the others."
            ),
            Some(Wanted::Leader),
            ELECTION,
        ),
        Word::concept(
            t!(in "glossary": "follower"),
            t!(
                "A node that responds to the leader and to candidates. If its election timer runs out, it starts an election."
            ),
            None,
            ELECTION,
        ),
        Word::concept(
            t!(in "glossary": "candidate"),
            t!("A node that has started an election, and asks the others for their votes."),
            None,
            ELECTION,
        ),
        Word::concept(
            t!(in "glossary": "no-op"),
            t!(
                "An entry without a command. A new leader appends one, so that it can commit the entries of earlier terms."
            ),
            None,
            COMMIT,
        ),
        Word::concept(
            t!(in "glossary": "snapshot"),
            t!("A copy of a node's data. It replaces the log up to some entry."),
            Some(Wanted::Request(Rpc::InstallSnapshot)),
            SNAPSHOTS,
        ),
    ]
}

fn membership() -> [Word; 4] {
    [
        Word::concept(
            "C_old,new",
            t!(
                "The log entry that starts Raft's joint consensus. A node that has it needs a majority of the old members and a majority of the new members."
            ),
            Some(Wanted::Entry(|entry| matches!(entry, ConfigEntry::Joint { .. }))),
            JOINT_CONSENSUS,
        ),
        Word::concept(
            "AddAndResize",
            t!(
                "The log entry with which ReCraft adds several nodes at once. It can make the quorum larger than a majority."
            ),
            Some(Wanted::LargerQuorum(MembershipStep::AddAndResize)),
            MEMBERSHIP,
        ),
        Word::concept(
            "RemoveAndResize",
            t!(
                "The log entry with which ReCraft removes several nodes at once. It can make the quorum larger than a majority."
            ),
            Some(Wanted::LargerQuorum(MembershipStep::RemoveAndResize)),
            MEMBERSHIP,
        ),
        Word::concept(
            "ResizeQuorum",
            t!("The log entry that changes the quorum back to a majority after a membership change."),
            Some(Wanted::Entry(|entry| {
                matches!(entry, ConfigEntry::Membership { step: MembershipStep::ResizeQuorum, .. })
            })),
            MEMBERSHIP,
        ),
    ]
}

/// What other systems call the things that the lab calls clusters.
fn sharding() -> [Word; 2] {
    let shard = t!(
        "A part of the keys, with the nodes that store it. The lab's word is cluster: each cluster owns some keys, and runs Raft on its own."
    );
    let multi_raft = t!(
        "A system with one Raft group for each shard. The lab calls each group a cluster. In Multi-Raft, a server is usually in many groups, but in the lab a node is in only one cluster at a time."
    );
    [("shard", shard), ("Multi-Raft", multi_raft)].map(|(name, definition)| {
        Word::concept(name, definition, Some(Wanted::OneOfSeveralClusters), Place::NewRun(Preset::FiveByFive))
    })
}

fn property(property: Property) -> Word {
    Word::concept(checks::title(property), checks::meaning(property), None, Place::Checks)
}
