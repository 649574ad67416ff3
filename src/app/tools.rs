//! What is behind the door Tools. Each tool says what it is for, and its group says for whom.

use recraft_words::t;
use yew::prelude::*;

use crate::features::help::language_menu;
use crate::msg::{Dialog, Msg, StartLogsMsg, Tab, WhatIfMsg};
use crate::ui::element::{Element, button, div, el, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::press;

use super::header::{self, theme_button};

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
            "menu-explore",
            Icon::Alarm,
            t!("Explore"),
            t!("Let the lab search for a failure"),
            Msg::Show(Tab::Explore),
        )
        .of_run(),
        Tool::new(
            "menu-rules",
            Icon::Compare,
            t!("Rules"),
            t!("Change the code of a rule, and see what breaks"),
            Msg::Show(Tab::Rules),
        )
        .of_run(),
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
            t!("Let the logs of your slide run"),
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
fn groups(has_run: bool) -> [Group; 4] {
    let group = |whom, mut tools: Vec<Tool>| {
        tools.retain(|tool| has_run || !tool.needs_run);
        Group { whom, tools }
    };
    [
        group(t!("If you build or run a cluster"), for_engineers()),
        group(t!("If you teach"), for_teachers()),
        group(t!("If you write about Raft"), for_authors()),
        group(t!("For everyone"), for_everyone()),
    ]
}

pub fn tools(header: &header::Props) -> Element {
    let on = &header.on;
    let groups = groups(!header.log).map(|Group { whom, tools }| {
        section("part").child(el("h3").child(whom)).children(tools.into_iter().map(|tool| tool.draw(on)))
    });
    let page = div("row").child(theme_button("menu-theme", header)).child(language_menu(on));
    div("menu tool-list").children(groups).child(page)
}
