//! The moves of a reader: what they can press at a caption, and what a press does.

use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::flight::FlightId;
use recraft_sim::run::{Moment, Run};
use recraft_sim::world::World;
use recraft_sim::{codec_of_choice, codec_of_record};

/// What the reader does at a caption that begins with `your move`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum YourMove {
    /// The reader gives the next commands of the script, in any order. Empty if no press can give them.
    Guided(Vec<Press>),
    /// The reader tries to reach a goal. Its lines stay in the scenario, because only `recraft_scenario` can judge them.
    Challenge,
    /// A challenge that starts from an earlier state of the story.
    Flashback(Flashback),
}

/// The way from an earlier beat to the state at which a challenge starts. The beat of the challenge keeps its own moment in the
/// story, so the beats stay in order of time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flashback {
    /// Where it leaves the run of the story.
    pub fork: Moment,
    /// The commands that prepare the challenge.
    pub commands: Vec<TimedCommand>,
    /// The time at which the challenge starts.
    pub at_us: u64,
}

impl Flashback {
    /// The state at which the challenge starts, in a story with this run.
    #[must_use]
    pub fn world(&self, story: &Run) -> World {
        let mut run = story.clone();
        run.commands.truncate(self.fork.given);
        run.commands.extend_from_slice(&self.commands);
        run.world_at(Moment { at_us: self.at_us, given: run.commands.len() })
    }
}

/// One press, and the command that it gives. Several presses can share a command, such as those of a cut around two nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Press {
    pub verb: Verb,
    pub spot: Spot,
    pub command: Command,
}

/// What a press does. Each verb has its own sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Crash,
    Restart,
    Pause,
    Resume,
    EndTimer,
    CutOff,
    Reconnect,
    Heal,
    Add,
    Remove,
    /// A client sends its request.
    Send,
    Drop,
    SwitchRule,
    /// Any other command. Its button names it.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    Node(NodeId),
    Client(ClientId),
    Message(FlightId),
    Manager,
    /// The cut around this node.
    Cut(NodeId),
    /// The AND between the ballots of a split.
    And,
    /// A button below the picture.
    Button,
    /// The switch beside the note about a rule that is off.
    Rule,
}

codec_of_record!(Press { verb, spot, command });
codec_of_choice!(YourMove { 0 => Guided(presses), 1 => Challenge, 2 => Flashback(flashback) });
codec_of_record!(Flashback { fork, commands, at_us });
codec_of_choice!(Spot {
    0 => Node(node),
    1 => Client(client),
    2 => Message(message),
    3 => Manager,
    4 => Cut(node),
    5 => And,
    6 => Button,
    7 => Rule,
});
codec_of_choice!(Verb {
    0 => Crash,
    1 => Restart,
    2 => Pause,
    3 => Resume,
    4 => EndTimer,
    5 => CutOff,
    6 => Reconnect,
    7 => Heal,
    8 => Add,
    9 => Remove,
    10 => Send,
    11 => Drop,
    12 => SwitchRule,
    13 => Other,
});
