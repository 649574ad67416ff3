//! The kinds of actions that a task can allow.

use recraft_i18n::t;
use recraft_protocol::machine::Operation;
use recraft_sim::command::Command;

/// What people do to a run, in the groups that a task allows or forbids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ActionKind {
    Crash,
    Restart,
    Pause,
    Resume,
    LoseDisk,
    /// Let a disk lose its last entries.
    LoseEntries,
    Compact,
    TimeOut,
    Partition,
    Cut,
    /// Heal the network or restore a link.
    Heal,
    Drop,
    Delay,
    Duplicate,
    /// Hold messages and timers, and release them.
    Hold,
    Write,
    Read,
    /// Let clients read and write at random.
    Load,
    /// Change the members of a cluster, or add a spare node.
    Members,
    Learners,
    Split,
    /// Merge clusters, or cancel a merge.
    Merge,
    Transfer,
    /// Use the stop-and-coordinate manager, crash it or restart it.
    Manager,
    /// Change the settings of the nodes or of the network.
    Settings,
    /// Change the rules by which the nodes decide.
    Rules,
    /// Force new members on the survivors of a cluster.
    ForceMembers,
}

impl ActionKind {
    /// All kinds, with their names in the scenario language.
    pub const ALL: [(&'static str, Self); 27] = [
        ("crash", Self::Crash),
        ("restart", Self::Restart),
        ("pause", Self::Pause),
        ("resume", Self::Resume),
        ("lose disk", Self::LoseDisk),
        ("lose entries", Self::LoseEntries),
        ("compact", Self::Compact),
        ("time out", Self::TimeOut),
        ("partition", Self::Partition),
        ("cut", Self::Cut),
        ("heal", Self::Heal),
        ("drop", Self::Drop),
        ("delay", Self::Delay),
        ("duplicate", Self::Duplicate),
        ("hold", Self::Hold),
        ("write", Self::Write),
        ("read", Self::Read),
        ("load", Self::Load),
        ("change members", Self::Members),
        ("change learners", Self::Learners),
        ("split", Self::Split),
        ("merge", Self::Merge),
        ("transfer leadership", Self::Transfer),
        ("use the manager", Self::Manager),
        ("change settings", Self::Settings),
        ("change rules", Self::Rules),
        ("force members", Self::ForceMembers),
    ];

    #[must_use]
    pub const fn of(command: &Command) -> Self {
        match command {
            Command::Crash { .. } => Self::Crash,
            Command::Restart { .. } => Self::Restart,
            Command::Pause { .. } => Self::Pause,
            Command::Resume { .. } => Self::Resume,
            Command::LoseDisk { .. } => Self::LoseDisk,
            Command::LoseEntries { .. } => Self::LoseEntries,
            Command::Compact { .. } => Self::Compact,
            Command::Timeout { .. } | Command::FireTimer { .. } => Self::TimeOut,
            Command::Partition { .. } => Self::Partition,
            Command::CutLink { .. } => Self::Cut,
            Command::Heal | Command::MendLink { .. } => Self::Heal,
            Command::Drop { .. } => Self::Drop,
            Command::Delay { .. } => Self::Delay,
            Command::Duplicate { .. } => Self::Duplicate,
            Command::Hold
            | Command::Release
            | Command::Catch { .. }
            | Command::Arrive { .. }
            | Command::Deliver { .. } => Self::Hold,
            Command::Request { operation, .. } | Command::RequestAt { operation, .. } => match operation {
                Operation::Get { .. } => Self::Read,
                _ => Self::Write,
            },
            Command::Load { .. } => Self::Load,
            Command::ChangeMembers { .. } | Command::Promote { .. } | Command::AddSpare { .. } => {
                Self::Members
            }
            Command::ChangeLearners { .. } => Self::Learners,
            Command::Split { .. } => Self::Split,
            Command::Merge { .. } | Command::CancelMerge { .. } => Self::Merge,
            Command::TransferLeadership { .. } => Self::Transfer,
            Command::ManagedSplit { .. }
            | Command::ManagedMerge { .. }
            | Command::CrashManager
            | Command::RestartManager => Self::Manager,
            Command::SetSettings { .. }
            | Command::SetNetwork { .. }
            | Command::SetEnvironment { .. }
            | Command::PlaceClients { .. }
            | Command::CrashRegion { .. }
            | Command::RestartRegion { .. }
            | Command::Decide { .. }
            | Command::DecideAtTimer { .. }
            | Command::SkipNoOp { .. }
            | Command::SetClock { .. }
            | Command::SetElectionTimeout { .. } => Self::Settings,
            Command::SetRules { .. } => Self::Rules,
            Command::ForceMembers { .. } => Self::ForceMembers,
        }
    }

    /// Whether a task with this list allows it. Without a list, a task allows everything except changes of the settings
    /// and the rules, the loss of entries, and a forced recovery. The last two are newer than many tasks, and would be a
    /// short way to their goals.
    #[must_use]
    pub fn is_in(self, allowed: &[Self]) -> bool {
        if allowed.is_empty() {
            !matches!(self, Self::Settings | Self::Rules | Self::LoseEntries | Self::ForceMembers)
        } else {
            allowed.contains(&self)
        }
    }

    /// Whether a press on the stage is enough for it. The others need a form, or a command that the author has written.
    #[must_use]
    pub const fn has_gesture(self) -> bool {
        matches!(
            self,
            Self::Crash
                | Self::Restart
                | Self::Pause
                | Self::Resume
                | Self::TimeOut
                | Self::Partition
                | Self::Heal
                | Self::Drop
                | Self::Write
                | Self::Read
                | Self::Members
        )
    }

    /// Its name for readers, in the middle of a sentence: “crash nodes”.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Crash => t!("crash nodes"),
            Self::Restart => t!("restart nodes"),
            Self::Pause => t!("pause nodes"),
            Self::Resume => t!("let paused nodes continue"),
            Self::LoseDisk => t!("delete disks"),
            Self::LoseEntries => t!("let disks lose their last entries"),
            Self::Compact => t!("compact logs"),
            Self::TimeOut => t!("let timers run out"),
            Self::Partition => t!("partition the network"),
            Self::Cut => t!("cut links"),
            Self::Heal => t!("heal the network"),
            Self::Drop => t!("drop messages"),
            Self::Delay => t!("delay messages"),
            Self::Duplicate => t!("duplicate messages"),
            Self::Hold => t!("hold and release messages"),
            Self::Write => t!("write keys"),
            Self::Read => t!("read keys"),
            Self::Load => t!("let clients read and write"),
            Self::Members => t!("change members"),
            Self::Learners => t!("change learners"),
            Self::Split => t!("split clusters"),
            Self::Merge => t!("merge clusters"),
            Self::Transfer => t!("transfer leadership"),
            Self::Manager => t!("use the external manager"),
            Self::Settings => t!("change settings"),
            Self::Rules => t!("change the rules"),
            Self::ForceMembers => t!("force new members"),
        }
    }
}
