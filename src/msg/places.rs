//! The places that a user can open: the tabs below the stage, the chapters of the map, and the dialogs.

use recraft_words::t;

/// Defines the tabs. Each one has its name in captions and in the HTML page, and its number in links. The
/// number of a tab never changes, and is never used for another one.
macro_rules! tabs {
    ($($(#[$doc:meta])* $tab:ident $name:literal $number:literal,)*) => {
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub enum Tab {
            $($(#[$doc])* $tab,)*
        }

        impl Tab {
            /// All tabs, in the order of the page.
            pub const ALL: &'static [Self] = &[$(Self::$tab),*];

            pub const fn id(self) -> &'static str {
                match self {
                    $(Self::$tab => concat!("tab-", $name),)*
                }
            }

            pub const fn number(self) -> u32 {
                match self {
                    $(Self::$tab => $number,)*
                }
            }
        }
    };
}

tabs! {
    /// The selected item, or what to try next. On wider pages, the inspector is beside the stage.
    #[default]
    Inspector "inspector" 1,
    /// The event list. On the widest pages, it is beside the other tabs.
    Events "events" 2,
    /// The space-time diagram: which node sent which message, and when.
    SpaceTime "space-time" 3,
    Quorums "quorums" 6,
    Data "data" 7,
    Charts "charts" 10,
    Checks "checks" 8,
    Explore "explore" 9,
    /// The rules of Raft as code, which users can change.
    Rules "rules" 11,
    /// Which cluster came from which. It is not in the dock: it opens the lanes, folded into clusters.
    Lineage "lineage" 5,
}

impl Tab {
    /// All but the lineage, which must stay the last one.
    pub const IN_DOCK: &'static [Self] = Self::ALL.split_at(Self::ALL.len() - 1).0;

    /// In old links, this number is a tab with the logs. It opens the board.
    pub const LOGS: u32 = 4;

    pub fn name(self) -> &'static str {
        match self {
            Self::Inspector => t!("Inspector"),
            Self::Events => t!("Events"),
            Self::SpaceTime => t!("Diagram"),
            Self::Lineage => t!("Lineage"),
            Self::Quorums => t!("Quorums"),
            Self::Data => t!("Data"),
            Self::Charts => t!("Charts"),
            Self::Checks => t!(in "tab": "Checks"),
            Self::Explore => t!("Explore"),
            Self::Rules => t!("Rules"),
        }
    }

    /// The tab with this name in a caption.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|tab| tab.id().strip_prefix("tab-") == Some(name))
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Chapter {
    #[default]
    Elect,
    Copy,
    Keep,
    Members,
    Split,
    Merge,
}

impl Chapter {
    pub const ALL: [Self; 6] = [Self::Elect, Self::Copy, Self::Keep, Self::Members, Self::Split, Self::Merge];

    pub const fn number(self) -> usize {
        self as usize + 1
    }
}

/// What the presenter view can have below the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresenterPanel {
    Diagram,
    Terms,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    Tools,
    /// Commands for the whole run.
    Sandbox,
    /// The search for everything that the page can do.
    Search,
    /// The log of another cluster.
    Trace,
    Help,
    Protocol,
    Mistakes,
    /// Regions, single links, disks and clients.
    Environment,
    /// An experiment. It covers the whole page.
    WhatIf,
    /// The scenarios with which a run can start.
    Library,
    /// Only the famous failures among them.
    Famous,
    Share,
    /// The QR code of this moment, on the whole screen.
    Code,
    Worksheet,
    /// The map. It covers the whole page.
    Course,
    Writing,
    /// The student's name, and the code for the teacher.
    HandIn,
    /// The marks for what students have handed in.
    Marks,
    /// Links for students, quizzes, exams and marks.
    Teachers,
    /// The list of the slides of a lecture.
    Lecture,
}

impl Dialog {
    /// Whether it changes or shares the run on the stage.
    pub const fn is_about_run(self) -> bool {
        matches!(
            self,
            Self::Sandbox
                | Self::Protocol
                | Self::Mistakes
                | Self::Environment
                | Self::Share
                | Self::Code
                | Self::Worksheet
        )
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Tools => t!("Tools"),
            Self::Sandbox => t!("Sandbox"),
            Self::Search => t!("Search"),
            Self::Trace => t!("Open a Raft log"),
            Self::Help => t!("Symbols, terms and shortcuts"),
            Self::Protocol => t!("Protocol settings"),
            Self::Mistakes => t!("Break a rule"),
            Self::Environment => t!("Regions, links and disks"),
            Self::WhatIf => t!("What if?"),
            Self::Library => t!("Example scenarios"),
            Self::Famous => t!("Famous failures"),
            Self::Share => t!("Share this run"),
            Self::Code => t!("QR code of this moment"),
            Self::Worksheet => t!("Print a worksheet"),
            Self::Course => t!("Learn"),
            Self::Writing => t!("Write a lesson"),
            Self::HandIn => t!("Hand in your work"),
            Self::Marks => t!("Mark hand-ins"),
            Self::Teachers => t!("For teachers"),
            Self::Lecture => t!("Lecture"),
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::lesson::VIEWS;

    use super::Tab;

    #[test]
    fn captions_can_open_every_tab_except_the_inspector() {
        let names: Vec<&str> = Tab::ALL[1..].iter().filter_map(|tab| tab.id().strip_prefix("tab-")).collect();
        assert_eq!(names, VIEWS);
    }

    #[test]
    fn each_tab_has_its_own_number_in_links() {
        let mut numbers: Vec<u32> = Tab::ALL.iter().map(|tab| tab.number()).collect();
        numbers.sort_unstable();
        numbers.dedup();
        assert!(numbers.len() == Tab::ALL.len() && numbers[0] > 0);
    }
}
