//! Searches for runs in which something goes wrong: a worker searches, and the user can open the found run.

mod goals;
pub mod model;
pub mod view;

use std::rc::Rc;

use recraft_i18n::t;
use recraft_rules::book::Protocol;
use recraft_scene::lanes::Detail;
use recraft_search::explore::hunt::Goal;
use recraft_session::Selection;
use recraft_worker::{Answer, Request};

use crate::activity::Opening;
use crate::browser;
use crate::msg::{ExplorerMsg, Msg, Tab};
use crate::page::Page;
use crate::work::{Job, News, WorkFailure};
use model::Search;

#[derive(Default)]
pub struct Explorer {
    pub search: Rc<Search>,
    job: Option<Job>,
    /// Whether the user has opened the run that the last search found.
    has_opened_find: bool,
}

impl Explorer {
    /// Whether a search is running or has found a run that the user has not opened. A reload would lose both.
    pub fn is_in_use(&self) -> bool {
        self.search.is_under_way() || (self.search.find.is_some() && !self.has_opened_find)
    }

    pub fn update(&mut self, msg: ExplorerMsg, page: &mut Page) {
        let search = Rc::make_mut(&mut self.search);
        match msg {
            ExplorerMsg::Form(form) => search.form = form,
            ExplorerMsg::Wrong => {
                search.form.goal = Goal::AnythingWrong;
                // A small world would ignore the code.
                if page.session.world().changed_rules().is_some() {
                    search.form.world = None;
                }
                page.places.show(Tab::Explore);
                page.places.open(None);
                page.places.focus("stop-search");
                self.start(page);
            }
            ExplorerMsg::Start => self.start(page),
            ExplorerMsg::Stop => {
                self.job = None;
                search.end(t!("Stopped.").into());
            }
            ExplorerMsg::Answered(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    handle_report(search, news, page);
                }
            }
            ExplorerMsg::Load => self.open_found_run(page),
        }
    }

    fn start(&mut self, page: &Page) {
        let search = Rc::make_mut(&mut self.search);
        let Protocol { settings, code } = page.session.protocol();
        let search_job = search.form.search_job(settings, code, browser::fresh_seed());
        search.begin(browser::now_ms());
        self.has_opened_find = false;
        page.start_job(&mut self.job, &Request::SearchJob(search_job), |sent| {
            Msg::Explorer(ExplorerMsg::Answered(sent))
        });
    }

    /// Opens the found run, just before its result happens. The lanes show its faults as pins.
    fn open_found_run(&mut self, page: &mut Page) {
        let Some(card) = &self.search.find else { return };
        self.has_opened_find = true;
        page.open(Opening::Example {
            title: t!("Run found by the search"),
            run: Box::new(card.find.run.clone()),
            at_us: card.before_us(),
            selection: card.node.map(Selection::Node),
        });
        page.places.show_lanes(Detail::Nodes);
        page.places.focus("lanes");
    }
}

fn handle_report(search: &mut Search, news: News, page: &mut Page) {
    match news {
        Ok(Answer::Report(report)) => {
            search.handle_report(&report, browser::now_ms());
            // The result can be outside the visible part of the panel. This also scrolls to it. A user who
            // does something else in the meantime keeps the keyboard focus.
            let waits = ["", "search", "stop-search"].map(Some).contains(&browser::focused_id().as_deref());
            if !search.is_under_way() && search.find.is_some() && waits {
                page.places.focus("load-find");
            }
        }
        Ok(_) | Err(WorkFailure::BrokeDown) => {
            search.end(t!("The search failed. Try again with a lower limit.").into());
        }
        Err(failure) => search.end(failure.words().into()),
    }
}
