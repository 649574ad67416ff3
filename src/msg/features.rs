//! The messages of single features.
//!
//! # Add a button that changes only the page
//!
//! Have it send one of its feature's messages. Put it beside the thing that it acts on, for example in the side column
//! (`src/app/column.rs`), or on **Teach** (`src/features/teachers/page.rs`). Also add it to the search
//! (`src/app/search.rs`). List any shortcut in `src/app/keys.rs` and `src/features/help.rs`.

use recraft_experiment::Quantity;
use recraft_experiment::export::Format;
use recraft_experiment::outage::Fault;
use recraft_lesson::Shown;
use recraft_protocol::edition::Edition;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::NodeId;
use recraft_rules::book::{Line, LineSet, Part};
use recraft_scene::hand::Pointer;
use recraft_search::form::Form;
use recraft_session::diagram_lanes::DiagramLanes;
use recraft_share::LinkError;
use recraft_trace::Timers;
use recraft_worker::Flaw;
use yew::AttrValue;

use crate::activity::StartAt;
use crate::browser::{Given, Peer, Recorded, Value};
use crate::work::Sent;

/// What needs the library. `app/lessons.rs` passes it on when the library is loaded.
#[derive(Clone, Debug)]
pub enum LessonsMsg {
    /// Load the lessons, unless they are already there.
    Fetch,
    /// The file with the lessons has arrived. `None` if it could not be loaded.
    Fetched(Option<String>),
    /// Add the captions if the run on the stage is that of a lesson or a scenario.
    Recognise,
    /// Start the stop or the task with this name, at the beat where the reader stopped.
    Begin(String),
    /// Open what the option `scenario` of an address names.
    OpenNamed(String),
    /// Start the stop that comes next for this reader.
    Continue,
    /// Open a story or a quiz where the reader still has something to answer.
    DoWork(recraft_scenario::chapters::ChapterWork),
    /// Open a story at this step, with a way back to the question on the stage.
    Review(super::Chapter, usize),
    /// Open the run of this line of the rulebook, with a way back to the story on the stage.
    SeeRule(Line),
    /// Open the last page of the path.
    Finale,
    /// Open this chapter on the map.
    ShowChapter(super::Chapter),
    /// Open the map at the optional stops of this chapter.
    WantMore(super::Chapter),
    /// Open the challenge of the shown ending.
    TryChallenge,
    AtEnding(EndingMsg),
    /// Ask the practice questions of one chapter from now on.
    PractiseChapter(super::Chapter),
    PractiseEverything,
    /// Open the page of the rulebook. The run of a line needs the library.
    Rulebook(recraft_session::RulebookPage),
    /// Bring back the visit with this number, which needs the lessons.
    GoBack(u32),
    /// Ask a practice question: the next one, the next one of a kind, or the one that a link names.
    Practise(Option<String>),
    /// Show what a student has handed in. The text contains the code.
    ShowWork(String),
    /// Something about the homework with this name.
    Homework(String, HomeworkMsg),
    /// Present the lecture of the lab with this name, from the slide at this index.
    Lecture {
        name: String,
        index: usize,
    },
    /// Open the slide of the lecture that has waited for the lessons.
    OpenLectureItem,
}

/// A change of the lecture.
#[derive(Clone, Debug)]
pub enum LectureMsg {
    /// The URL of an added slide is ready.
    Packed {
        title: String,
        address: String,
    },
    AddHeading,
    /// Move the slide at one index to another one.
    Move {
        from: usize,
        to: usize,
    },
    Remove(usize),
    RemoveLecture,
    /// Put back the slide or the lecture that was removed last.
    Undo,
    /// Put back a slide, by its index among the removed ones.
    RestoreItem(usize),
    /// Put back the lecture with this id.
    RestoreLecture(u64),
    /// Ask whether the removed slides and lectures should be deleted.
    AskToDelete,
    CancelDeletion,
    DeleteRemoved,
    /// Show the text in place of the list, or the list again.
    ShowText(bool),
    Type(String),
    New,
    Copy,
    /// Open the user's lecture with this id.
    OpenOwn(u64),
    OpenReady(String),
    /// Add this text to the user's lectures, and show its list. `None` if its file is too large.
    Open(Option<String>),
    Save,
    /// The link with this number is ready. `None` if it is too long.
    Linked(u32, Option<String>),
    /// `None` if it could not be loaded.
    ParserLoaded(Option<crate::browser::MarkdownParser>),
    /// The slides at these indexes have more text than fits.
    Overflowing(Vec<usize>),
    /// End the presentation that is paused.
    End,
    /// The note has stood long enough.
    EndNote,
}

/// A step of the lecturer.
#[derive(Clone, Debug)]
pub enum PresentationMsg {
    /// Present the lecture that a link has brought.
    Linked(String),
    /// Present the slide at this index.
    At(usize),
}

/// What the reader does with the ending of a chapter.
#[derive(Clone, Debug)]
pub enum EndingMsg {
    /// Copy the address of its challenge.
    Dare,
    SaveCard,
    /// Say what has become of one of these two.
    Say(String),
}

#[derive(Clone, Debug)]
pub enum ExplorerMsg {
    /// The user has changed the settings of the search.
    Form(Form),
    /// Search at once for any failure with the present protocol settings.
    Wrong,
    Start,
    Stop,
    Answered(Box<Sent>),
    /// Open the found run.
    Load,
}

#[derive(Clone, Debug)]
pub enum RulesMsg {
    /// Open the editor with the text that the reader has written for this rule. In a task, it begins with that of the run.
    Open(Rule),
    /// In a task, show how the reader's text has decided the event with this number.
    Decided(u64),
    /// Open the editor.
    Change,
    Typed(String),
    /// Move the caret to an error.
    GoTo(recraft_rules::Flaw),
    /// Open the editor with the function of the run on the stage, or else with that of the papers without these lines.
    OfRun(Rule, LineSet),
    /// Put the text of the papers back.
    Restore,
    /// Put back what the reader had written before.
    TakeBack,
    /// Put a function without its body there, and use it in the run.
    Empty,
    /// Show one more hint.
    Hint,
    /// Let the run on the stage continue with this rule.
    Use,
    /// Search for a run that this rule breaks.
    Check,
    Stop,
    Answered(Box<Sent>),
    /// Put the found run on the stage again.
    Show,
}

#[derive(Clone, Debug)]
pub enum WhatIfMsg {
    /// Turn the run on the stage into an experiment.
    OfRun,
    /// The same, including the commands after the cursor.
    OfWholeRun,
    /// Open this experiment, which was made from an outage in a log.
    OfOutage(String),
    /// Open the experiment with this text.
    Open(String),
    /// The user is typing in the text, and has not asked to play it yet.
    Type(String),
    /// The user has changed the text of the open one.
    Change(String),
    Undo,
    Play,
    Stop,
    /// The workers have read the text, or played some runs.
    Answered(Box<Sent>),
    /// A worker has opened a run, or written a file.
    Done(Box<Sent>),
    Measure(Quantity),
    Select(RunOfCase),
    /// Put this run on the stage.
    Watch(RunOfCase),
    /// Go back from this run to the experiment.
    Back,
    /// Whether a table replaces the chart.
    Table(bool),
    Pane(Pane),
    /// Save the results, or without a format the experiment itself.
    Save(Option<Format>),
    /// Copy a link that contains the text.
    Link,
    /// Whether the link was copied.
    Linked(bool),
}

/// A run of an experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunOfCase {
    pub case: usize,
    /// The place of its seed.
    pub nth: u32,
}

/// What is beside the chart of an experiment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pane {
    #[default]
    Sentences,
    Text,
}

#[derive(Clone, Debug)]
pub enum EditorMsg {
    Typed(String),
    /// Check the text, because the user has stopped typing.
    Look,
    Answered(Box<Sent>),
    /// Insert this word at the caret.
    Put(String),
    /// Move the keyboard focus to the first suggestion.
    Offers,
    /// Move the caret to an error.
    GoTo(Flaw),
    /// Start from this text.
    Begin(String),
    /// The text of a file. `None` if it could not be read.
    Opened(Option<String>),
    /// Put back what the user had written before another text replaced it.
    BringBack,
    /// Write the current run as a lesson.
    Record,
    Save,
    /// Copy a link that contains the text.
    Link,
    /// Whether the link was copied.
    Linked(bool),
    /// Play the lesson on the stage.
    Play,
    /// Play a text that came from the editor in this edition. If it is still there, it gets the line `edition`.
    PlayIn {
        text: String,
        edition: Edition,
    },
}

#[derive(Clone, Debug)]
pub enum HandInMsg {
    /// The student has changed the name.
    Name(String),
    /// The student has changed the number or the mail address.
    Id(String),
    /// Ask whether to delete the work of another student, who used this browser before.
    NotYou(bool),
    /// Delete it, and begin again.
    Afresh,
    /// Whether the code contains the work of all lessons and tasks.
    Everything(bool),
    /// Whether the code has the work on the stage instead of the homework.
    Instead(bool),
    /// The student has copied the code or its link.
    Copied,
    Save,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HomeworkMsg {
    Open,
    HandIn,
    /// Learn no longer shows it. Its answers stay.
    Remove,
}

#[derive(Clone, Debug)]
pub enum MarksMsg {
    /// The teacher has dropped or chosen files with hand-ins.
    Unpacking,
    /// What is in them, or why they cannot be read.
    Unpacked(Result<Vec<recraft_worker::Piece>, String>),
    /// A text in the field for codes, or a student's link.
    Paste(String),
    RemoveAll,
    /// What is in the file of the class list.
    Class(Result<Vec<recraft_worker::Piece>, String>),
    /// The reading of the class list at this place has the right letters.
    Reading(usize),
    /// What is in the files of the teacher's own tasks and lessons.
    Own(Result<Vec<recraft_worker::Piece>, String>),
    /// The task, lesson or quiz at this place counts, or no longer counts.
    Count(usize),
    /// The teacher decides an unclear case, or takes this decision back.
    Choose {
        /// Its key.
        case: String,
        choice: u32,
    },
    /// The column of the class list that gets the points.
    Column(String),
    /// From which share of the points a student gets a word of the scale. `None` if its field is empty.
    Threshold {
        step: usize,
        percent: Option<u32>,
    },
    /// What the teacher has typed as the worth of a solved task and a right answer.
    Points(String),
    /// The worker has finished.
    Marked(Box<Sent>),
    Stop,
    Save(Sheet),
}

#[derive(Clone, Debug)]
pub enum TeachersMsg {
    /// What the students get: the value of an option in the list.
    Work(String),
    /// What a hand-in asks for: `number`, `mail` or `name`.
    Ask(String),
    Questions(u32),
    Variants(u32),
    /// The kind of question at this place is asked, or no longer asked.
    Kind(usize),
    /// Add a chapter to the homework, or take it out.
    Chapter(super::Chapter),
    /// The part after `#` of the link to the teacher's own text.
    Packed(String),
    /// Leaves out the kinds of questions that need more than Raft, or asks them again.
    OnlyRaft,
    MakeExam,
    /// The worker has made the exam.
    Made(Box<Sent>),
}

/// The forms in which marks are saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    Csv,
    /// With semicolons, for countries with a decimal comma.
    Excel,
    /// The class list with the points, for Moodle and Canvas.
    Gradebook,
}

/// The messages about the log of another cluster.
#[derive(Clone, Debug)]
pub enum LogMsg {
    /// The user has chosen files or pasted text.
    Open(Given),
    /// Load the sample log.
    Sample,
    /// Its file has arrived. `None` if it could not be loaded.
    SampleFetched(Option<String>),
    /// The text in the field has changed.
    Type(String),
    /// Read the text in the field.
    ReadTyped,
    /// The worker has read the files.
    Read(Box<Sent>),
    /// Show the event in this line.
    Line(usize),
    /// Stop reading the files.
    Stop,
    /// The user writes what the words of the log mean.
    TryPhrases(String),
    /// Read the log again with these phrases.
    UsePhrases,
    /// The link to this log. `None` if the log is too long for a link.
    Linked(Option<AttrValue>),
    /// Save the stage as SVG.
    Save,
    /// Go back to what was on the stage before.
    Close,
    Outage(OutageMsg),
    Timeline(TimelineMsg),
}

/// The messages about the timeline of a server's log.
#[derive(Clone, Debug)]
pub enum TimelineMsg {
    Press(Box<recraft_trace_scene::timeline::Piece>),
    Zoom(crate::log_session::Zoom),
    /// Bring the pressed piece close.
    ZoomToPressed,
    /// Show the timeline with this place.
    Group(usize),
    /// Show or hide the stage, the lines and the space-time diagram.
    ShowEvents(bool),
    /// Show this event among the other lines.
    ShowLine(usize),
    Copy,
    /// Whether the browser has allowed it.
    Copied(bool),
    Save,
}

#[derive(Clone, Debug)]
pub enum OutageMsg {
    /// Open the experiment for the chosen outage, or ask what it needs.
    Play(Option<Fault>),
    /// The text in the field of a timer has changed.
    Type { field: usize, text: String },
    /// Fill these fields with the defaults of a program.
    Defaults(Timers),
    /// Whether the experiment gets the names of the servers.
    ShowNames(bool),
}

#[derive(Clone, Debug)]
pub enum SharingMsg {
    /// Open the scenario with this text.
    OpenText {
        text: String,
        plays: bool,
    },
    /// Whether the link shows the run from its beginning.
    FromTheBeginning(bool),
    /// Whether the link shows the notes as captions.
    Captions(bool),
    /// The worker has written the run with its notes.
    Captioned(Box<Sent>),
    /// The text of the link with this number.
    Packed(u32, String),
    /// Whether pictures are dark.
    Dark(bool),
    /// The scale of a PNG, relative to the stage.
    Scale(u8),
    /// How much simulated time to record, in microseconds.
    Span(u64),
    Svg,
    Png,
    /// Record a video, or else an animated SVG.
    Record(bool),
    /// Stop the recording without saving it.
    Stop,
    /// What has become of the video.
    Recorded(Recorded),
    /// Whether a file was saved.
    Saved(bool),
    /// Save the run as a scenario.
    File,
    /// The user has chosen or dropped files.
    Given(Given),
    /// The worker has written or read a file.
    Filed(Box<Sent>),
    /// The worker has played the scenario of a file or link for a second.
    Slow,
    /// The link for students, and the number of the link to the run beside it.
    ForStudents(u32, String),
    /// The address has changed, and may contain a link.
    Address,
    /// The unpacked content of the link with this number, or why it cannot be unpacked.
    Unpacked(u32, Linked, Result<Vec<u8>, LinkError>),
    /// The runs of the library have arrived, for the link with this number and its content. `None` if they could not be
    /// loaded.
    LibraryRuns(u32, Vec<u8>, Option<String>),
}

/// What a link contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Linked {
    Run,
    /// A scenario with its captions, the edition that the link has recorded, and the moment to show.
    Scenario {
        edition: Edition,
        start: StartAt,
    },
    Log,
    Lecture,
}

/// What the user does in the diagram.
#[derive(Clone, Copy, Debug)]
pub enum DiagramMsg {
    /// The pointer is pressed.
    Down(Pointer),
    /// The pointer moves, pressed or not.
    Move(Pointer),
    Up(Pointer),
    Gone(i32),
    /// How far the pointer is from the left edge, and how far the wheel turns right and down.
    Wheel(f64, f64, f64),
    /// The lanes have scrolled up or down.
    Scrolled,
    Lanes(DiagramLanes),
}

/// A message for the editor of logs to start from.
#[derive(Clone, Debug, PartialEq)]
pub enum StartLogsMsg {
    Open,
    Close,
    Type(String),
    /// Bring back logs that the user has typed earlier.
    BringBack,
    /// Read the text in another way, or add nodes to it.
    Change(recraft_slide::Change),
    /// Make this node the leader, or take its crown away.
    Crown(NodeId),
    Term(recraft_protocol::types::Term),
    /// Put the logs on the stage, and stay paused.
    Show,
    /// The same for the logs in an address. The text follows `#logs=`.
    OpenLink(String),
    /// Show or hide why the logs on the board cannot exist.
    Answer(bool),
    /// Play the events that lead to the logs: to the typed ones, or else to those on the stage.
    History,
}

/// A change of the visible part of the stage. It does not change the run.
#[derive(Clone, Debug, PartialEq)]
pub enum StageMsg {
    /// Show or hide who can win an election.
    Winners,
    /// Show or hide which entries are safe.
    Safe,
    /// The wheel has turned by this amount, at this point.
    Wheel(f64, f64, f64),
    /// Zoom in, or out.
    Closer(bool),
    /// Move right and down by this many steps.
    Shift(f32, f32),
    Whole,
    /// Show the selected cluster. If it is already shown, show the whole stage.
    Fit,
    /// Pick up the scissors, or put them away.
    Scissors,
    /// Show the terms of all nodes and entries, or only those that are needed.
    Terms,
    /// On the board: select the entry that is so many columns to the right, and so many rows down.
    Cell(i8, i8),
    /// Let the nodes show this key, or stop showing it.
    Key(String),
    /// The reader points at a name in the caption, or has stopped.
    Point(Option<Shown>),
}

/// A request of the embedding page that waits for the worker or for a link.
#[derive(Clone, Debug)]
pub struct Waits {
    pub peer: Peer,
    pub id: Value,
    pub kind: String,
    /// The simulated time to show, in microseconds, and whether to play then.
    pub then: (Option<u64>, bool),
}

#[derive(Clone, Copy, Debug)]
pub enum UpdateMsg {
    /// The site has a newer build of the lab.
    Found,
    Accept,
    /// The next load of the page shows the newer build.
    Loaded,
    Failed,
    Dismiss,
}

#[derive(Clone, Copy, Debug)]
pub enum RulebookMsg {
    Part(Part),
    /// Unfold or fold what the list says about a line.
    Unfold(Line),
    /// Switch a line of the user's run on, or off.
    Switch(Line, bool),
    /// Switch all lines of the user's run on, and remove its own code.
    AllOn,
    /// Show a line in the side column, with the values of the event with this number.
    See(Line, Option<u64>),
    /// Open the editor for the function of a line.
    Edit(Line),
    CloseEditor,
    /// On the page, go back from a run to its line in the list.
    ToList,
    CopyLink,
    /// Search for a failure without all lines that are off on the page.
    Search,
}
