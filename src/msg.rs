//! The messages of the page: everything that a user, the browser or a worker can ask of it.
//!
//! The features send them, and [`crate::app`] passes them on. So a feature never needs to know another one.

mod features;
mod lanes;
mod places;

use recraft_protocol::types::NodeId;
use recraft_scene::hand::{Phase, Pointer};
use recraft_session::input::{Intent, Source};
use recraft_session::link::Theme;
use recraft_session::{Action, Preset, Selection};

use crate::browser::{Fields, KeyPress, Peer};
use crate::work::Sent;

pub use crate::activity::StartAt;
pub use features::{
    DiagramMsg, EditorMsg, EndingMsg, ExplorerMsg, HandInMsg, HomeworkMsg, LectureMsg, LessonsMsg, Linked,
    LogMsg, MarksMsg, OutageMsg, Pane, PresentationMsg, RulebookMsg, RulesMsg, RunOfCase, SharingMsg, Sheet,
    StageMsg, StartLogsMsg, TeachersMsg, TimelineMsg, UpdateMsg, Waits, WhatIfMsg,
};
pub use lanes::{LaneItem, LanesMsg};
pub use places::{Chapter, Column, ColumnTab, Dialog, Level, Place, PresenterPanel, Section, Tab};

#[derive(Clone, Debug)]
pub enum Msg {
    /// It is time to draw a frame. The time is in milliseconds.
    Frame(f64),
    Input(Intent, Source),
    /// A button asks for this action. [`recraft_session::input`] decides what it means now.
    Act(Action),
    /// Several actions that one choice stands for.
    Acts(Vec<Action>),
    /// Select this item of the run. For a message, the run pauses, so that it stays in flight.
    Inspect(Selection),
    Key(KeyPress),
    /// A pointer event on the stage.
    Point(Phase, Pointer),
    /// Show another part of the stage.
    Stage(StageMsg),
    /// The size of the stage has changed, or the preferences of the device.
    Resized,
    /// The browser starts to print the page, or has finished.
    Print(bool),
    Lanes(LanesMsg),
    SaveLanes,
    /// Let the open card say why this node is the leader.
    ExplainCrown(NodeId),
    Start {
        preset: Preset,
        /// `None` means a random seed.
        seed: Option<u64>,
    },
    Diagram(DiagramMsg),
    SaveDiagram,
    /// Open a view by its name in captions and links.
    Show(Tab),
    /// Open a part of the side column.
    ShowColumn(Column),
    /// Open a part of the side column, and move the keyboard focus to the control with this id.
    ShowAt(Column, String),
    /// Turn the side column to the card of the selected item, and give it the keyboard focus.
    ShowCard,
    /// Show the menu of speeds, and give it the keyboard focus.
    ShowSpeed,
    /// Open or fold a section of the side column.
    ToggleSection(Section),
    /// Keep the side column open, or close it.
    Details(bool),
    /// Close the side column, and clear the selection whose card it shows.
    CloseColumn,
    /// Open or close the presentation view.
    Present(bool),
    /// Handle the message that was chosen in a dialog, and close the dialog.
    Choose(Box<Msg>),
    /// Give the content of the open timeline this height.
    ResizeTimeline(f32),
    Sharing(SharingMsg),
    Explorer(ExplorerMsg),
    Rulebook(RulebookMsg),
    Rules(RulesMsg),
    WhatIf(WhatIfMsg),
    Editor(EditorMsg),
    HandIn(HandInMsg),
    Lessons(LessonsMsg),
    /// Add what the user sees to their lecture.
    AddToLecture,
    Lecture(LectureMsg),
    Presentation(PresentationMsg),
    Log(LogMsg),
    Marks(MarksMsg),
    /// News of the search for the harm of an answer.
    Harm(Box<Sent>),
    Teachers(TeachersMsg),
    /// Go to the Sandbox.
    Sandbox,
    /// Go on with the run of a story in the Sandbox, and let time run there.
    PlayInSandbox,
    /// Fold the answer about a crown.
    CloseWhy,
    /// Open or close the legend.
    Legend,
    /// Turn the rings into the board, or back.
    OtherLayout,
    PresenterPanel(Option<PresenterPanel>),
    StartLogs(StartLogsMsg),
    /// The room has raised so many hands for the answer at this place.
    Hands(usize, u32),
    /// Open the library scenario with this name.
    OpenScenario(String),
    /// Bring back the visit with this number.
    GoBack(u32),
    /// Delete the earlier run with this number.
    DeleteRun(u32),
    /// The browser's Back or Forward button has led to the entry of its history with this name.
    Entry(String),
    /// Another tab has stored progress or answers.
    OtherTab,
    /// The page is hidden or closed.
    Leave,
    /// Open a dialog, or close the open one.
    Open(Option<Dialog>),
    /// Open a dialog, and move the keyboard focus to the control with this id.
    OpenAt(Dialog, String),
    /// Choose a theme. `None` follows the system.
    Theme(Option<Theme>),
    Language(String),
    Update(UpdateMsg),
    /// The English texts for the search have arrived. `None` if they could not be loaded.
    English(Option<String>),
    Complain(String),
    Dismiss,
    /// Announce recent events to screen readers.
    Narrate,
    /// The large button on the stage. It plays, and leaves the focus to the button that pauses.
    Begin,
    /// The reader is about to open the whole page from an embedded lab.
    LeaveFrame,
    /// Open the whole lab with this run at this moment.
    OpenWhole,
    /// A request of the embedding page.
    HostRequest(Peer, Box<Fields>),
    /// The worker has finished a request of the embedding page.
    HostAnswer(Box<(Waits, Sent)>),
}
