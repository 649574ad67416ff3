//! The rulebook: the rules of Raft and ReCraft as a list of lines with switches.
//!
//! On its own page, a switch plays the run of its line. In the side column, it changes the user's run.
//!
//! | File | Job |
//! | --- | --- |
//! | `list` | the lines, their switches and their lights |
//! | `page` | the list as a page, beside a run |
//! | `run` | that run: its title, its captions and its buttons |
//! | `column` | the list in the side column |
//! | `banner` | the line above the stage that names the rules that are off |
//! | `handout` | what the page prints |

pub mod banner;
pub mod column;
mod handout;
pub mod list;
pub mod page;
pub mod run;

use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_rules::book::{self, Line, LineSet, Part, Protocol};
use recraft_session::{Beside, RulebookPage, Session};

use crate::activity::Opening;
use crate::browser;
use crate::features::rules::decided;
use crate::features::rules::model::Decided;
use crate::msg::{ExplorerMsg, Msg, RulebookMsg, RulesMsg};
use crate::page::Page;

/// What the run says about the lines at this moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LiveLines {
    pub book: book::Rulebook,
    pub lights: Vec<(Line, NodeId)>,
}

impl LiveLines {
    pub fn of(session: &Session) -> Self {
        Self { book: session.rulebook(), lights: session.lights() }
    }
}

/// What the reader has opened in the list.
#[derive(Default)]
pub struct LineList {
    part: Part,
    unfolded: LineSet,
    /// The line to which **See the rule** has led, and the values with which its function has decided.
    seen: Option<(Line, Option<Decided>)>,
    /// The line whose function is in the editor on the page.
    in_editor: Option<Line>,
    /// The line whose run was on the page last.
    played: Option<Line>,
}

impl LineList {
    pub fn update(&mut self, msg: RulebookMsg, page: &mut Page) {
        match msg {
            RulebookMsg::Part(part) => self.turn_to(part, page),
            RulebookMsg::Unfold(line) if self.unfolded.contains(line) => {
                self.unfolded = self.unfolded.without(line);
                self.seen.take_if(|(seen, _)| *seen == line);
            }
            RulebookMsg::Unfold(line) => self.unfolded = self.unfolded.with(line),
            RulebookMsg::Switch(line, is_on) => {
                if !is_on {
                    self.unfolded = self.unfolded.with(line);
                }
                change_run(page, |protocol| protocol.switch(line, is_on));
            }
            RulebookMsg::AllOn => {
                change_run(page, Protocol::switch_all_on);
                // The pressed button goes away.
                page.places.focus(list::part_id(self.part));
            }
            RulebookMsg::See(line, event) => self.see(line, event, page),
            RulebookMsg::Edit(line) => self.edit(line, page),
            RulebookMsg::CloseEditor => self.close_editor(page),
            RulebookMsg::ToList => self.return_to_list(page),
            RulebookMsg::CopyLink => copy_link(page),
            RulebookMsg::Search => search(page),
        }
    }

    /// Opens the page. Without a run, the keyboard focus goes back to the line that has played last.
    pub fn open(&mut self, shown: RulebookPage, page: &mut Page) {
        let had_run = page.activity().rulebook().is_some_and(|before| before.run().is_some());
        self.in_editor = None;
        page.open_rulebook(shown);
        if shown.run().is_none() && had_run {
            self.focus_played(page);
        }
    }

    /// The page without the run of a line has one for each part.
    fn turn_to(&mut self, part: Part, page: &mut Page) {
        self.part = part;
        let Some(shown) = page.activity().rulebook() else { return };
        if shown.beside.is_of_part() && shown.beside != Beside::of_part(part) {
            self.open(RulebookPage { beside: Beside::of_part(part), ..shown }, page);
        }
    }

    /// Another activity is on the stage.
    pub fn hear_opened(&mut self, page: &Page) {
        self.seen = None;
        let shown = page.activity().rulebook();
        match shown.map(|shown| shown.beside) {
            Some(Beside::Line(line)) => {
                self.part = line.group().part();
                self.played = Some(line);
                self.in_editor = None;
            }
            Some(Beside::Code) => {}
            Some(Beside::SplitAndMerge) => {
                self.part = Part::Recraft;
                self.in_editor = None;
            }
            Some(Beside::Cluster) if self.part == Part::Recraft => {
                self.part = Part::Raft;
                self.in_editor = None;
            }
            Some(Beside::Cluster) | None => self.in_editor = None,
        }
    }

    /// The line whose function is in the editor on the page.
    pub const fn in_editor(&self) -> Option<Line> {
        self.in_editor
    }

    fn see(&mut self, line: Line, event: Option<u64>, page: &mut Page) {
        if let Some(why) = page.session.why_lines_are_hidden() {
            return page.complain(why);
        }
        self.part = line.group().part();
        if let Some((earlier, _)) = self.seen {
            self.unfolded = self.unfolded.without(earlier);
        }
        self.unfolded = self.unfolded.with(line);
        let values = match (event, line.function()) {
            (Some(seq), Some(rule)) => decided(seq, rule, &page.session),
            _ => None,
        };
        self.seen = Some((line, values));
        page.places.open(None);
        page.places.show_lines();
        page.places.focus(list::text_id(line));
    }

    /// The line to which **See the rule** has led.
    pub fn seen(&self) -> Option<Line> {
        self.seen.as_ref().map(|(line, _)| *line)
    }

    fn edit(&mut self, line: Line, page: &Page) {
        let Some(rule) = line.function() else { return };
        let off = match page.activity().rulebook() {
            Some(shown) => shown.off,
            None => page.session.rulebook().off,
        };
        self.in_editor = Some(line);
        page.on.emit(Msg::Rules(RulesMsg::OfRun(rule, off)));
    }

    fn close_editor(&mut self, page: &mut Page) {
        let edited = self.in_editor.take();
        let Some(shown) = page.activity().rulebook() else {
            page.places.show_lines();
            if let Some(line) = edited {
                page.places.focus(list::text_id(line));
            }
            return;
        };
        if shown.beside == Beside::Code {
            self.return_to_list(page);
        } else {
            page.places.focus(run::EDIT);
        }
    }

    /// A wide page keeps its run, because the list is beside it.
    fn return_to_list(&mut self, page: &mut Page) {
        let Some(shown) = page.activity().rulebook() else { return };
        if shown.beside == Beside::Code || (page.device.is_narrow() && !shown.beside.is_of_part()) {
            self.open(RulebookPage { beside: Beside::of_part(self.part), ..shown }, page);
        }
        self.focus_played(page);
    }

    fn focus_played(&self, page: &mut Page) {
        match self.played {
            Some(line) if line.group().part() == self.part => page.places.focus(list::switch_id(line)),
            _ => page.places.focus(list::part_id(self.part)),
        }
    }
}

/// Changes what the nodes follow from this moment on, unless a task forbids that.
fn change_run(page: &mut Page, change: impl FnOnce(&mut Protocol)) {
    if let Some(why) = page.session.why_lines_are_locked() {
        return page.complain(why);
    }
    page.on.emit(Msg::Acts(page.session.actions_for(page.session.switched(change))));
}

fn copy_link(page: &Page) {
    let Some(option) = page.activity().option() else { return };
    let link = format!("{}?{option}", browser::address());
    let on = page.on.clone();
    browser::copy(&link.clone(), move |is_copied| {
        let said =
            if is_copied { t!("The link is copied.").to_owned() } else { t!("Copy this link: {link}", link) };
        on.emit(Msg::Complain(said));
    });
}

/// Opens a run with the switches of the page, and starts the search there. The user's own run stays as it is.
fn search(page: &mut Page) {
    let Some(shown) = page.activity().rulebook() else { return };
    let Some(run) = shown.cluster() else { return };
    let title = t!("A cluster with your switches");
    page.open(Opening::Example { title, run: Box::new(run), at_us: 0, selection: None });
    page.on.emit(Msg::Explorer(ExplorerMsg::Wrong));
}
