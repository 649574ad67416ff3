//! The tabs of the header. Sandbox shows the user's own run, and Rules a run of its own. The others open a page over the run.

use recraft_i18n::t;
use recraft_session::RulebookPage;
use yew::prelude::*;

use crate::features::rulebook::page::opening;
use crate::msg::{Dialog, Msg};
use crate::ui::element::{Element, button, el};
use crate::ui::press::press;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeaderTab {
    Learn,
    Rules,
    Sandbox,
    Examples,
    Teach,
}

impl HeaderTab {
    pub const ALL: &'static [Self] = &[Self::Learn, Self::Rules, Self::Sandbox, Self::Examples, Self::Teach];
    /// The heading of a lesson or a task takes the room of the other tabs.
    pub const BESIDE_LESSON: &'static [Self] = &[Self::Learn, Self::Sandbox];
    pub const BESIDE_EXAMPLE: &'static [Self] = &[Self::Learn, Self::Sandbox, Self::Examples];
    pub const BESIDE_OWN_LESSON: &'static [Self] = &[Self::Learn, Self::Sandbox, Self::Teach];

    pub fn of_page(page: Dialog) -> Option<Self> {
        Self::ALL.iter().copied().find(|tab| tab.page() == Some(page))
    }

    const fn page(self) -> Option<Dialog> {
        match self {
            Self::Learn => Some(Dialog::Course),
            Self::Rules | Self::Sandbox => None,
            Self::Examples => Some(Dialog::Examples),
            Self::Teach => Some(Dialog::Teach),
        }
    }

    const fn id(self) -> &'static str {
        match self {
            Self::Learn => "lessons-button",
            Self::Rules => "rules-button",
            Self::Sandbox => "sandbox-button",
            Self::Examples => "examples-button",
            Self::Teach => "teach-button",
        }
    }

    pub fn name(self) -> &'static str {
        match self.page() {
            Some(page) => page.title(),
            None if self == Self::Rules => t!("Rules"),
            None => t!("Sandbox"),
        }
    }

    pub fn about(self) -> &'static str {
        match self {
            Self::Learn => t!("Stories, levels, lessons, tasks and practice"),
            Self::Rules => t!("The rulebook: switch off a line, and watch what goes wrong"),
            Self::Sandbox => t!("Your own run, with all controls"),
            Self::Examples => t!("Scenarios, famous failures, experiments and real logs"),
            Self::Teach => t!("For teachers: lectures, quizzes, links for students, exams and marks"),
        }
    }

    pub fn opens(self) -> Msg {
        match self.page() {
            Some(page) => Msg::Open(Some(page)),
            None if self == Self::Rules => opening(RulebookPage::default()),
            None => Msg::Sandbox,
        }
    }
}

/// Each id begins with `prefix`, because a page and the run behind it have the same tabs.
pub fn tabs(shown: &[HeaderTab], current: Option<HeaderTab>, prefix: &str, on: &Callback<Msg>) -> Element {
    let one = |&tab: &HeaderTab| {
        button("button quiet door")
            .id(format!("{prefix}{}", tab.id()))
            // A lesson has fewer tabs, and the keyboard focus must stay on the same one.
            .key(tab.id())
            .title(tab.about())
            .attr("aria-current", (current == Some(tab)).then_some("page"))
            .on_click(press(on, tab.opens()))
            .child(tab.name())
    };
    el("nav").class("doors").children(shown.iter().map(one))
}
