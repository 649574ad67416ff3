//! Lessons in the form that the page needs: a run, and its *beats*. At a beat, the run stops for a caption, a
//! question or an answer.
//!
//! You write a lesson as a scenario with captions and questions. `crates/lab/scenario` plays the scenario once. The
//! result has the commands, the moments of the captions and what they point at. It also has the right choice for
//! each question. The page plays the run on its own history from beat to beat. A beat is a [`Moment`], so you can
//! go to it from anywhere, forwards or backwards.
//!
//! # Terms
//!
//! | Term | Meaning |
//! | --- | --- |
//! | story | a scenario with captions. Do not use this word for *browser tests* or *golden tests*, even those in a folder named `stories` |
//! | script | a lesson's run and its beats |
//! | beat | a caption, question or answer at a given moment (a *step* in the interface) |
//! | cue | the symbols that a beat shows and highlights |
//! | staging | everything a beat specifies about its picture, including the cue and layout |
//! | side road | a scenario that opens from a caption and then returns to the lesson |
//! | stop | a story, lesson or level in the course. The *path* is the main sequence of stops |
//! | epilogue | a page that follows a chapter's ending, such as the finale |
//! | move | something the reader does by clicking the picture |
//! | guided move | a move in which the reader gives the script's next commands |
//! | challenge | a move with a goal, after which the run rewinds to the caption |
//! | flashback | a challenge that starts earlier in its story |
//! | toy | a challenge without a goal |
//! | task | a goal outside a story. Its run can be handed in |
//! | attempt | the reader's actions in a challenge or task |
//! | hand-in | the work that a student submits for *marking* |
//! | level | a lesson in which the reader plays a node. Each decision is a *turn*. The timeline's `Level` is unrelated |
//! | postponed question | a question that a presenter, link or program has skipped but that still counts towards the score |
//! | slide | a piece of text or a URL in a lecture (*lecture item* in the code). The `Slide` type is different: a run that starts from given logs, used as a class question |
//! | presenter view | a layout with only the stage and large text. Its IDs and CSS classes begin with `hall` |

mod codec;
mod cue;
mod emphasis;
mod group;
mod moves;
mod names;
mod role;

use std::fmt;

use std::hash::Hasher;

use recraft_protocol::types::{ClientId, ClusterId, Index, NodeId};
use recraft_sim::codec::write_run;
use recraft_sim::command::Command;
use recraft_sim::hash::StableHasher;
use recraft_sim::run::{Moment, Run};
use recraft_sim::world::World;

pub use cue::{Cue, MoveCue, SymbolKind, SymbolKinds, VisibleSymbols};
pub use emphasis::Emphasis;
pub use group::{Group, Grouped};
pub use moves::{Flashback, Press, Spot, Verb, YourMove};
pub use names::{
    Phrase, Piece, Sign, link_targets, named_by_link, nodes_by_name, pieces, read_links, with_node_names,
};
pub use role::{RingTurn, Role};

/// The parts of the course, each for different readers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// For readers who do not know consensus yet.
    Raft,
    /// For readers who know Raft and want to learn ReCraft.
    Recraft,
    /// For readers who want to find deliberate mistakes.
    Puzzles,
    /// For readers who want to try what they know.
    Tasks,
    /// For readers who want to be a node.
    Levels,
}

impl Part {
    /// All parts, in the order of the course.
    pub const ALL: [Self; 5] = [Self::Raft, Self::Recraft, Self::Puzzles, Self::Tasks, Self::Levels];
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The name of the file without its ending.
    pub name: String,
    /// The part of the course, or `None` if the lesson does not belong to the course. Examples are scenarios
    /// of the library with captions, and lessons that you have written.
    pub part: Option<Part>,
    pub title: String,
    /// A short description, in one or two sentences.
    pub about: String,
    /// What students know after the lesson. One sentence for each item.
    pub learned: Vec<String>,
    pub script: Script,
    /// Whether a figure has put a beat with the title before those of the author.
    pub has_opening: bool,
    /// The text of its scenario, from which the page reads the challenges. Without it, they are only captions.
    pub text: String,
}

/// A run and its beats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    pub run: Run,
    /// The beats, in order of time.
    pub beats: Vec<Beat>,
    /// The moment at which the lesson ends.
    pub end: Moment,
    /// The layout of the stage, unless a caption names another one.
    pub layout: Layout,
    pub marks: VisibleSymbols,
    /// One for each beat. Empty if all are [usual](Role::Usual).
    pub roles: Vec<Role>,
}

/// How the stage shows the nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    #[default]
    Ring,
    /// The board: a row for each log.
    Logs,
    /// The board, with the votes that each node can get.
    Chances,
}

impl Lesson {
    /// A lesson that belongs neither to the course nor to the library. It has no name and no title.
    #[must_use]
    pub const fn of(script: Script) -> Self {
        Self {
            name: String::new(),
            part: None,
            title: String::new(),
            about: String::new(),
            learned: Vec::new(),
            script,
            has_opening: false,
            text: String::new(),
        }
    }

    /// The lesson in a figure. If the first caption comes later, this adds one with the title at the beginning. So the reader also
    /// sees what happens before the first caption.
    #[must_use]
    pub fn with_opening(mut self) -> Self {
        if self.script.beats.first().is_some_and(|beat| beat.at.at_us > 0) {
            let text = if self.about.is_empty() { self.title.clone() } else { self.about.clone() };
            self.script.begin_with(Beat { at: Moment { at_us: 0, given: 0 }, says: BeatText::plain(text) });
            self.has_opening = true;
        }
        self
    }

    /// Whether the reader must find the rule that is switched off. Then nothing may name it.
    #[must_use]
    pub fn is_puzzle(&self) -> bool {
        self.part == Some(Part::Puzzles)
    }

    /// Whether this beat is the last caption, and neither the run nor a text follows it.
    #[must_use]
    pub fn ends_with(&self, place: usize) -> bool {
        let Some([last]) = self.script.beats.get(place..) else { return false };
        matches!(last.says, BeatText::Caption { .. })
            && last.at == self.script.end
            && last.side_road().is_none()
            && self.learned.is_empty()
    }

    /// The place of the beat that has this place among those of the author.
    #[must_use]
    pub fn place_of(&self, written: usize) -> usize {
        written.saturating_add(self.has_opening.into()).min(self.script.beats.len())
    }
}

impl Script {
    /// A hash of the questions in the `source` of this script, of their run, and of which choices are right. It is the same in each language,
    /// although the beats list nodes in the reader's. `None` without questions.
    #[must_use]
    pub fn fingerprint(&self, source: &str) -> Option<u32> {
        let questions = source.lines().filter(|line| line.trim_start().to_lowercase().starts_with("ask"));
        let quoted = questions.flat_map(|line| line.split(['"', '“', '”']).skip(1).step_by(2));
        let mut words: Vec<String> = quoted.map(str::to_owned).collect();
        if words.is_empty() && !self.is_level() {
            return None;
        }
        for (index, beat) in self.beats.iter().enumerate() {
            if let BeatText::Question { choices, .. } = &beat.says {
                let right = (0..choices.len()).find(|&choice| self.is_right(index, choice));
                words.extend(right.map(|choice| choice.to_string()));
            }
        }
        // The trait `Hash` can give other bytes with another compiler.
        let mut hasher = StableHasher::default();
        hasher.write(words.join("\n").as_bytes());
        hasher.write(&write_run(&self.run));
        Some(hasher.finish() as u32)
    }

    /// The layout at this beat. That of a caption stays until the next caption.
    #[must_use]
    pub fn layout_at(&self, place: usize) -> Layout {
        let latest =
            self.beats.iter().take(place.saturating_add(1)).rev().find_map(|beat| match &beat.says {
                BeatText::Caption { shows, .. } => Some(shows),
                _ => None,
            });
        let named = |shown: &Shown| if let Shown::Layout(layout) = shown { Some(*layout) } else { None };
        latest.into_iter().flatten().find_map(named).unwrap_or(self.layout)
    }

    /// Whether this choice is right for the question at this beat. The right one has the text of the next answer.
    #[must_use]
    pub fn is_right(&self, question: usize, choice: usize) -> bool {
        let Some(BeatText::Question { choices, .. }) = self.beats.get(question).map(|beat| &beat.says) else {
            return false;
        };
        let answer = self.beats[question..].iter().find_map(|beat| match &beat.says {
            BeatText::Answer { text, .. } => Some(text),
            _ => None,
        });
        answer.is_some() && choices.get(choice) == answer
    }

    /// The moment of a beat. After the last one, it is the end.
    #[must_use]
    pub fn moment_of(&self, place: usize) -> Moment {
        self.beats.get(place).map_or(self.end, |beat| beat.at)
    }

    /// The state that a beat shows. This plays the run from its start.
    #[must_use]
    pub fn world_at(&self, place: usize) -> World {
        match self.beats.get(place).and_then(Beat::flashback) {
            Some(flashback) => flashback.world(&self.run),
            None => self.run.world_at(self.moment_of(place)),
        }
    }

    /// The command with which the run goes on after this beat, if there is one before the next beat.
    #[must_use]
    pub fn next_command(&self, place: usize) -> Option<&Command> {
        let from = self.beats.get(place)?.at.given;
        let to = self.moment_of(place + 1).given;
        self.run.commands.get(from..to)?.first().map(|timed| &timed.command)
    }

    /// How many beats of a side road the reader has behind them at this moment of this script. If both runs are the same
    /// up to there, the side road goes on from that moment. Otherwise, it begins at its first beat.
    #[must_use]
    pub fn shared_beats(&self, side: &Self, at: Moment) -> usize {
        if !self.begins_like(side, at) {
            return 0;
        }
        side.beats.iter().take_while(|beat| beat.at <= at).count()
    }

    /// Whether both runs are the same up to this moment.
    #[must_use]
    pub fn begins_like(&self, side: &Self, at: Moment) -> bool {
        let (own, other) = (&self.run, &side.run);
        own.setup.is_like(&other.setup) && own.commands.get(..at.given) == other.commands.get(..at.given)
    }
}

impl Beat {
    /// The node for which the reader decides here.
    #[must_use]
    pub const fn you(&self) -> Option<NodeId> {
        if let BeatText::Question { you, .. } = self.says { you } else { None }
    }

    #[must_use]
    pub const fn your_move(&self) -> Option<&YourMove> {
        if let BeatText::Caption { your_move, .. } = &self.says { your_move.as_ref() } else { None }
    }

    #[must_use]
    pub const fn is_challenge(&self) -> bool {
        matches!(self.your_move(), Some(YourMove::Challenge | YourMove::Flashback(_)))
    }

    /// `None` unless it is a challenge that starts from an earlier state.
    #[must_use]
    pub const fn flashback(&self) -> Option<&Flashback> {
        if let Some(YourMove::Flashback(flashback)) = self.your_move() { Some(flashback) } else { None }
    }

    /// The presses of a guided move. Their outcome is in the script, so a film or an animation can show them.
    #[must_use]
    pub fn presses(&self) -> &[Press] {
        match self.your_move() {
            Some(YourMove::Guided(presses)) => presses,
            _ => &[],
        }
    }

    /// The author's words for the button that goes on.
    #[must_use]
    pub fn button(&self) -> Option<&str> {
        match &self.says {
            BeatText::Caption { button: Some(button), .. } if !button.trim().is_empty() => Some(button),
            _ => None,
        }
    }

    /// The name of the scenario that follows this beat as a side road, and the text of its button.
    #[must_use]
    pub fn side_road(&self) -> Option<(&str, &str)> {
        let BeatText::Caption { see, .. } = &self.says else { return None };
        see.iter().find_map(|link| match link {
            Link::SideRoad { name, button } => Some((name.as_str(), button.as_str())),
            _ => None,
        })
    }
}

/// A moment at which the run stops and the lesson shows a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    pub at: Moment,
    pub says: BeatText,
}

/// The text at a beat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BeatText {
    Caption {
        /// Without the brackets of its links.
        text: String,
        phrases: Vec<Phrase>,
        shows: Vec<Shown>,
        /// The lessons, scenarios and views that the caption names.
        see: Vec<Link>,
        /// The author's words for the button that goes on.
        button: Option<String>,
        your_move: Option<YourMove>,
    },
    /// A question. The next beat that is an [`Answer`](Self::Answer) answers it.
    Question {
        text: String,
        /// The choices. Empty if students answer in their own words.
        choices: Vec<String>,
        /// The node that the reader is, if this is its [turn](recraft_sim::turn::Turn). The choices are then the answers of the turn.
        you: Option<NodeId>,
        /// The kinds of marks that are its evidence, and what [only its answer](Shown::is_for_answer) has. Empty if it needs all
        /// marks.
        shows: Vec<Shown>,
    },
    /// The answer to the last question.
    Answer {
        /// The right choice, or the answer in words.
        text: String,
        because: Option<String>,
        /// For each choice of the question: why it is right or wrong. It can be empty.
        whys: Vec<String>,
    },
}

impl BeatText {
    /// A caption that points at nothing, and links to nothing.
    #[must_use]
    pub const fn plain(text: String) -> Self {
        Self::Caption {
            text,
            phrases: Vec::new(),
            shows: Vec::new(),
            see: Vec::new(),
            button: None,
            your_move: None,
        }
    }
}

/// Something on the stage that a caption points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    Node(NodeId),
    Cluster(ClusterId),
    Client(ClientId),
    /// The entries with this letter.
    Sign(Sign),
    /// The entries at this index.
    Index(Index),
    /// All marks of a kind. They stay until the next caption.
    Kind(SymbolKind),
    Layout(Layout),
    /// One node of an outlined [`Group`].
    Grouped(Grouped),
}

impl Shown {
    /// The kind of marks that must be there, so that the reader can see it.
    #[must_use]
    pub const fn kind(self) -> Option<SymbolKind> {
        match self {
            Self::Client(_) => Some(SymbolKind::Clients),
            Self::Sign(_) | Self::Index(_) => Some(SymbolKind::Entries),
            Self::Kind(kind) => Some(kind),
            Self::Node(_) | Self::Cluster(_) | Self::Layout(_) | Self::Grouped(_) => None,
        }
    }

    /// Whether it waits for the answer if a question names it. To point at it earlier would give the answer away.
    #[must_use]
    pub const fn is_for_answer(self) -> bool {
        matches!(self, Self::Kind(SymbolKind::Comparison)) || !matches!(self, Self::Kind(_))
    }
}

/// The views of the page that a caption can open.
pub const VIEWS: [&str; 9] =
    ["events", "space-time", "quorums", "data", "charts", "checks", "explore", "rules", "lineage"];

/// A lesson, a scenario or a view that a caption names, so that the reader can open it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Link {
    /// A lesson of the course, by its name.
    Lesson(String),
    /// A scenario of the library, by its name.
    Scenario(String),
    /// A view of the page: one of [`VIEWS`].
    View(String),
    /// A scenario of the library that the reader goes through before the next beat, and the text of the button that leads
    /// there. See [`Script::shared_beats`].
    SideRoad { name: String, button: String },
    /// A page outside the lab on which the caption relies.
    Source { title: String, url: String },
}

/// The host in the URL of a source, which readers see beside its title. `None` unless the URL is plain HTTPS: a scenario can
/// come from a stranger, and must neither run code nor disguise where its link leads.
#[must_use]
pub fn source_host(url: &str) -> Option<&str> {
    let host = url.strip_prefix("https://")?.split(['/', '?', '#']).next()?;
    let is_plain = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-:".contains(&byte));
    if host.is_empty() || !is_plain {
        return None;
    }
    Some(host)
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Lesson(name) => write!(f, "lesson {name}"),
            Self::Scenario(name) | Self::SideRoad { name, .. } => write!(f, "scenario {name}"),
            Self::View(name) => write!(f, "view {name}"),
            Self::Source { title, url } => write!(f, "source {title:?} {url:?}"),
        }
    }
}
