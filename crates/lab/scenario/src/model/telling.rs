//! Captions and questions.

use recraft_lesson as lesson;
use recraft_protocol::types::{ClientId, ClusterId, Index, NodeId};

use super::{Condition, Group, Pick, Step, Who};
use crate::task::Task;

/// A caption, and the items that it points at.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Caption {
    pub text: String,
    pub showing: Vec<Shown>,
    /// The lessons and scenarios that the reader can open from here.
    pub see: Vec<lesson::Link>,
    /// The words on the button that goes on.
    pub button: Option<String>,
    /// `None` for a caption of `say`, at which the reader only reads.
    pub your_move: Option<Move>,
}

/// What the reader does at a caption.
#[derive(Clone, Debug, PartialEq)]
pub enum Move {
    /// They give the commands that follow it.
    Guided,
    Challenge(Box<ChallengeLines>),
}

/// The lines from `allow` to `end`.
#[derive(Clone, Debug, PartialEq)]
pub struct ChallengeLines {
    /// Its text is that of the caption. Without goals, it is a toy.
    pub task: Task,
    /// `None` if it starts from the state at its caption.
    pub flashback: Option<FlashbackLines>,
    /// The lab's own steps in each attempt.
    pub meanwhile: Vec<Step>,
    /// What a win shows.
    pub learned: Option<String>,
}

/// `go back to step 2`, and the steps below it.
#[derive(Clone, Debug, PartialEq)]
pub struct FlashbackLines {
    /// The number of an earlier caption, question or answer, counted from 1.
    pub beat: usize,
    /// They lead from there to the start of the challenge.
    pub steps: Vec<Step>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    Node(Who),
    Cluster(ClusterId),
    Client(ClientId),
    /// The entries at this index.
    Index(Index),
    Kind(lesson::SymbolKind),
    Layout(lesson::Layout),
    /// An outline around those of these nodes that are in the list `of`.
    Group {
        nodes: Group,
        of: Group,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub text: String,
    /// This answer is right if the condition is met when the answer is revealed. Without a condition,
    /// [`Question::answer`] says which answer is right, if any.
    pub when: Option<Condition>,
    /// This stands for several choices: one for each of these nodes. The condition calls the node [`IT`](super::IT).
    pub among: Option<Pick>,
}

/// A question for the class. The scenario can name the right answer. It is better if the run shows it. Then
/// each choice has a condition, and the choice whose condition is met is right.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    pub text: String,
    /// The choices. An open question has none.
    pub choices: Vec<Choice>,
    /// The right answer, if the scenario names it. If there are choices, it is one of them.
    pub answer: Option<String>,
    pub because: Option<String>,
    /// Whether the state at the question decides which choice is right, and not the state when the answer is shown.
    pub is_answered_now: bool,
    /// Whether the seed chooses the order of the choices.
    pub is_mixed: bool,
    /// The node that the reader is, if the question is its turn.
    pub you: Option<NodeId>,
    /// That turn, if its answer does not depend on logs.
    pub without_logs: Option<lesson::RingTurn>,
    /// The kinds of marks that are its evidence, and what its answer points at. Empty if it needs all marks.
    pub showing: Vec<Shown>,
    /// The same after the player has found the nodes.
    pub shows: Vec<lesson::Shown>,
}

impl Question {
    /// Whether the run itself shows which answer is right.
    #[must_use]
    pub fn is_open_until_revealed(&self) -> bool {
        self.choices.iter().any(|choice| choice.when.is_some())
    }
}
