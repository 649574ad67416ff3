//! The places that a user can open: the parts of the side column, the levels of the timeline, the chapters of the map, and the dialogs.

use recraft_i18n::t;
use recraft_scenario::chapters::ChapterWork;

/// Defines the views that captions and links can open. Each one has its name in captions, and its number in links. The
/// number never changes, and is never used for another view.
macro_rules! tabs {
    ($($(#[$doc:meta])* $tab:ident $name:literal $number:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Tab {
            $($(#[$doc])* $tab,)*
        }

        impl Tab {
            pub const ALL: &'static [Self] = &[$(Self::$tab),*];

            pub const fn keyword(self) -> &'static str {
                match self {
                    $(Self::$tab => $name,)*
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
    Inspector "inspector" 1,
    Events "events" 2,
    SpaceTime "space-time" 3,
    Quorums "quorums" 6,
    Data "data" 7,
    Charts "charts" 10,
    Checks "checks" 8,
    Explore "explore" 9,
    Rules "rules" 11,
    Lineage "lineage" 5,
}

impl Tab {
    /// In old links, this number is a view with the logs. It opens the board.
    pub const LOGS: u32 = 4;

    pub const fn place(self) -> Place {
        match self {
            Self::Inspector => Place::Column(Column::Tab(ColumnTab::State)),
            Self::Events => Place::Column(Column::Tab(ColumnTab::Events)),
            Self::Quorums => Place::Column(Column::Section(Section::Quorums)),
            Self::Data => Place::Column(Column::Section(Section::Data)),
            Self::Checks => Place::Column(Column::Section(Section::Checks)),
            Self::Explore => Place::Column(Column::Section(Section::Search)),
            Self::Rules => Place::Column(Column::Tab(ColumnTab::Rules)),
            Self::SpaceTime => Place::Level(Level::Messages),
            Self::Charts => Place::Level(Level::Charts),
            Self::Lineage => Place::Lineage,
        }
    }

    /// The view in a place. `None` if captions and links have no name for that place.
    pub fn at(place: Place) -> Option<Self> {
        Self::ALL.iter().copied().find(|tab| tab.place() == place)
    }

    /// The name under which Search and captions offer the view.
    pub fn name(self) -> &'static str {
        match self {
            Self::Inspector => t!("State"),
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

    /// The view with this keyword in a caption.
    pub fn named(keyword: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|tab| tab.keyword() == keyword)
    }
}

/// Where the page shows a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Column(Column),
    Level(Level),
    /// The lanes, folded into clusters.
    Lineage,
}

/// What the timeline can show instead of the lanes of the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// The space-time diagram, which has that name in captions and links.
    Messages,
    Charts,
}

/// What the side column is asked to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Tab(ColumnTab),
    Section(Section),
}

impl Column {
    pub const fn tab(self) -> ColumnTab {
        match self {
            Self::Tab(tab) => tab,
            Self::Section(section) => section.tab(),
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Tab(tab) => tab.title(),
            Self::Section(section) => section.title(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnTab {
    /// The card of the selected item, or else of the whole run.
    State,
    Events,
    Rules,
    Settings,
}

impl ColumnTab {
    pub const ALL: [Self; 4] = [Self::State, Self::Events, Self::Rules, Self::Settings];

    pub const fn id(self) -> &'static str {
        match self {
            Self::State => "tab-state",
            Self::Events => "tab-events",
            Self::Rules => "tab-rules",
            Self::Settings => "tab-settings",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::State => t!("State"),
            Self::Events => t!("Events"),
            Self::Rules => t!("Rules"),
            Self::Settings => t!(in "tab": "Settings"),
        }
    }
}

/// A part of a tab whose content is made only while it is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Section {
    Flights,
    Quorums,
    Data,
    Legend,
    Checks,
    /// The editor of a function. It takes the place of the other content of its tab.
    Code,
    /// The search for a run that goes wrong.
    Search,
    Extensions,
    /// Regions, single links, disks and clients.
    Environment,
}

impl Section {
    pub const ALL: [Self; 9] = [
        Self::Flights,
        Self::Quorums,
        Self::Data,
        Self::Legend,
        Self::Checks,
        Self::Code,
        Self::Search,
        Self::Extensions,
        Self::Environment,
    ];

    pub const fn tab(self) -> ColumnTab {
        match self {
            Self::Flights | Self::Quorums | Self::Data | Self::Legend => ColumnTab::State,
            Self::Checks | Self::Code | Self::Search => ColumnTab::Rules,
            Self::Extensions | Self::Environment => ColumnTab::Settings,
        }
    }

    /// The id of its title.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Flights => "section-flights",
            Self::Quorums => "section-quorums",
            Self::Data => "section-data",
            Self::Legend => "section-legend",
            Self::Checks => "section-checks",
            Self::Code => "section-code",
            Self::Search => "section-search",
            Self::Extensions => "section-extensions",
            Self::Environment => "section-environment",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Flights => t!("Messages in flight"),
            Self::Quorums => t!("Quorums"),
            Self::Data => t!("Data"),
            Self::Legend => t!("Legend"),
            Self::Checks => t!(in "tab": "Checks"),
            Self::Code => t!("Write your own rule"),
            Self::Search => t!("Find a run that goes wrong"),
            Self::Extensions => t!("Raft extensions"),
            Self::Environment => t!("Regions, links and disks"),
        }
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

    pub const fn story(self) -> ChapterWork {
        ChapterWork::story(self as u32 + 1)
    }

    pub const fn quiz(self) -> ChapterWork {
        ChapterWork::quiz(self as u32 + 1)
    }

    pub const fn of(work: ChapterWork) -> Self {
        Self::ALL[work.chapter as usize - 1]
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
    /// The search for everything that the page can do.
    Search,
    /// The log of another cluster.
    Trace,
    Help,
    /// The deliberate mistakes in an embedded lab, which has no side column.
    Mistakes,
    /// An experiment. It covers the whole page.
    WhatIf,
    /// The scenarios and the ready experiments. It is a page.
    Examples,
    Share,
    /// The QR code of this moment, on the whole screen.
    Code,
    Worksheet,
    /// The map of the course. It is a page.
    Course,
    Writing,
    /// The student's name, and the code for the teacher.
    HandIn,
    /// The marks for what students have handed in.
    Marks,
    /// Lectures, homework, exams and marks. It is a page.
    Teach,
    /// The list of the slides of a lecture.
    Lecture,
}

impl Dialog {
    /// Whether it has a tab in the header. It then covers the whole window, and the run stays behind it.
    pub const fn is_page(self) -> bool {
        matches!(self, Self::Course | Self::Examples | Self::Teach)
    }

    /// Whether it changes or shares the run on the stage.
    pub const fn is_about_run(self) -> bool {
        matches!(self, Self::Mistakes | Self::Share | Self::Code | Self::Worksheet)
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Search => t!("Search"),
            Self::Trace => t!("Open a Raft log"),
            Self::Help => t!("Help"),
            Self::Mistakes => t!("Break a rule"),
            Self::WhatIf => t!("What if?"),
            Self::Examples => t!("Examples"),
            Self::Share => t!("Share this run"),
            Self::Code => t!("QR code of this moment"),
            Self::Worksheet => t!("Print a worksheet"),
            Self::Course => t!("Learn"),
            Self::Writing => t!("Write a lesson"),
            Self::HandIn => t!("Hand in your work"),
            Self::Marks => t!("Mark hand-ins"),
            Self::Teach => t!("Teach"),
            Self::Lecture => t!("Lecture"),
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_lesson::VIEWS;

    use super::Tab;

    #[test]
    fn captions_can_open_every_tab_except_the_inspector() {
        let names: Vec<&str> = Tab::ALL[1..].iter().map(|tab| tab.keyword()).collect();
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
