//! What is behind the door Tools. Each tool says what it is for, and its group says for whom.

use recraft_words::t;
use yew::prelude::*;

use crate::features::help::language_menu;
use crate::features::this_run::earlier;
use crate::msg::{Dialog, Msg, StartLogsMsg, WhatIfMsg};
use crate::page::Page;
use crate::session::link::Theme;
use crate::ui::element::{Element, button, div, el, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press};

struct Tool {
    id: &'static str,
    icon: Icon,
    title: &'static str,
    purpose: &'static str,
    keys: Option<&'static str>,
    sends: Msg,
    /// Whether it works only on a run, and not on a log.
    needs_run: bool,
}

struct Group {
    whom: &'static str,
    tools: Vec<Tool>,
}

impl Tool {
    const fn new(
        id: &'static str,
        icon: Icon,
        title: &'static str,
        purpose: &'static str,
        sends: Msg,
    ) -> Self {
        Self { id, icon, title, purpose, keys: None, sends, needs_run: false }
    }

    const fn keys(mut self, keys: &'static str) -> Self {
        self.keys = Some(keys);
        self
    }

    const fn of_run(mut self) -> Self {
        self.needs_run = true;
        self
    }

    fn draw(self, on: &Callback<Msg>) -> Element {
        // Another dialog takes the place of this one, and gives the keyboard focus back to the door.
        let opens_dialog = matches!(self.sends, Msg::Open(_) | Msg::WhatIf(_));
        let sends = if opens_dialog { self.sends } else { Msg::Choose(Box::new(self.sends)) };
        button("entry")
            .id(self.id)
            .on_click(press(on, sends))
            .child(self.icon.draw())
            .child(span("word").child(self.title).child(el("small").child(self.purpose)))
            .child(self.keys.map(|keys| el("kbd").child(keys)))
    }
}

const fn open(dialog: Dialog) -> Msg {
    Msg::Open(Some(dialog))
}

fn for_engineers() -> Vec<Tool> {
    vec![
        Tool::new(
            "menu-trace",
            Icon::NodeLog,
            t!("Open a Raft log…"),
            t!("See what happened in your own cluster"),
            open(Dialog::Trace),
        ),
        Tool::new(
            "menu-what-if",
            Icon::Dice,
            t!("What if?"),
            t!("Compare settings in hundreds of runs"),
            Msg::WhatIf(WhatIfMsg::OfRun),
        ),
        Tool::new(
            "menu-library",
            Icon::Play,
            t!("Scenarios…"),
            t!("Elections, figures from the papers, splits, merges, deliberate mistakes"),
            open(Dialog::Library),
        ),
        Tool::new(
            "menu-famous",
            Icon::Zigzag,
            t!("Famous failures…"),
            t!("Bugs and outages of real systems"),
            open(Dialog::Famous),
        ),
    ]
}

fn for_teachers() -> Vec<Tool> {
    vec![
        Tool::new(
            "menu-teachers",
            Icon::Check,
            t!("For teachers…"),
            t!("Links for students, quizzes, exams and marks"),
            open(Dialog::Teachers),
        ),
        Tool::new(
            "menu-lecture",
            Icon::Legend,
            t!("Lecture…"),
            t!("Collect slides, and present them with one key"),
            open(Dialog::Lecture),
        ),
        Tool::new(
            "menu-logs",
            Icon::Rows,
            t!("Start from logs…"),
            t!("Simulate the logs on your slide"),
            Msg::StartLogs(StartLogsMsg::Open),
        )
        .keys("S")
        .of_run(),
        Tool::new(
            "menu-present",
            Icon::Whole,
            t!("Present"),
            t!("A large picture for the projector"),
            Msg::Present(true),
        )
        .keys("P")
        .of_run(),
        Tool::new(
            "menu-code",
            Icon::Code,
            t!("QR code of this moment"),
            t!("Bring this run to the phones in the room"),
            open(Dialog::Code),
        )
        .keys("Q")
        .of_run(),
        Tool::new(
            "menu-print",
            Icon::Print,
            t!("Print a worksheet…"),
            t!("This moment as an exercise on paper"),
            open(Dialog::Worksheet),
        )
        .of_run(),
    ]
}

fn for_authors() -> Vec<Tool> {
    vec![
        Tool::new(
            "menu-share",
            Icon::Share,
            t!("Share…"),
            t!("A link, a picture, a film or a figure for your site"),
            open(Dialog::Share),
        )
        .of_run(),
        Tool::new(
            "write-lesson",
            Icon::Pen,
            t!("Write a lesson"),
            t!("Your own run, captions and questions"),
            open(Dialog::Writing),
        ),
    ]
}

fn for_everyone() -> Vec<Tool> {
    vec![
        Tool::new(
            "menu-search",
            Icon::Search,
            t!("Search"),
            t!("Find any action, lesson or setting"),
            open(Dialog::Search),
        )
        .keys("Ctrl K"),
        Tool::new(
            "menu-legend",
            Icon::Legend,
            t!("What am I looking at?"),
            t!("The legend of this picture"),
            Msg::Legend,
        )
        .keys("K")
        .of_run(),
        Tool::new(
            "menu-hand-in",
            Icon::Check,
            t!("Hand in…"),
            t!("Get a code with your answers for your teacher"),
            open(Dialog::HandIn),
        )
        .of_run(),
        Tool::new(
            "menu-help",
            Icon::Help,
            t!("Help and shortcuts"),
            t!("Look up a symbol, a term or a key"),
            open(Dialog::Help),
        )
        .keys("?"),
    ]
}

/// The tools that work now.
fn groups(page: &Page) -> [Group; 4] {
    let group = |whom, mut tools: Vec<Tool>| {
        tools.retain(|tool| page.has_run() || !tool.needs_run);
        Group { whom, tools }
    };
    let mut common = for_everyone();
    // Beside a caption, the header has no room for this button.
    if !page.is_sandbox() {
        let purpose = t!("The state of the run, its events, the rules and the settings");
        let details = Tool::new(
            "menu-details",
            Icon::Column,
            t!("Details"),
            purpose,
            Msg::Details(!page.places.is_kept_open),
        );
        common.push(details.keys("V").of_run());
    }
    [
        group(t!("If you build or run a cluster"), for_engineers()),
        group(t!("If you teach"), for_teachers()),
        group(t!("If you write about Raft"), for_authors()),
        group(t!("For everyone"), common),
    ]
}

pub fn tools(page: &Page) -> Element {
    let on = &page.on;
    let part = |title: &'static str| section("part").child(el("h3").child(title));
    let groups = groups(page)
        .map(|Group { whom, tools }| part(whom).children(tools.into_iter().map(|tool| tool.draw(on))));
    // The Sandbox has them in This run.
    let earlier_runs = if page.is_sandbox() { None } else { earlier::list(&page.activities, on) };
    div("menu tool-list")
        .child(earlier_runs.map(|list| part(t!("Your earlier runs")).id("earlier-runs").child(list)))
        .children(groups)
        .child(div("row").child(theme_button(page)).child(language_menu(on)))
}

fn theme_button(page: &Page) -> Html {
    // The first press must visibly change the page. So it chooses the opposite of the system's theme.
    let (icon, next, label) = match (page.device.theme, page.device.is_dark()) {
        (None, true) => (Icon::System, Some(Theme::Light), t!("Theme: system. Switch to light")),
        (None, false) => (Icon::System, Some(Theme::Dark), t!("Theme: system. Switch to dark")),
        (Some(Theme::Light), true) => (Icon::Sun, Some(Theme::Dark), t!("Theme: light. Switch to dark")),
        (Some(Theme::Light), false) => {
            (Icon::Sun, Some(Theme::Contrast), t!("Theme: light. Switch to high contrast"))
        }
        (Some(Theme::Dark), true) => {
            (Icon::Moon, Some(Theme::Contrast), t!("Theme: dark. Switch to high contrast"))
        }
        (Some(Theme::Dark), false) => (Icon::Moon, Some(Theme::Light), t!("Theme: dark. Switch to light")),
        (Some(Theme::Contrast), _) => (Icon::Contrast, None, t!("Theme: high contrast. Switch to system")),
    };
    icon_button(icon, label, label).id("menu-theme").on_click(press(&page.on, Msg::Theme(next))).into()
}
