//! Compares ReCraft with stop-and-coordinate: a worker plays both, and the user can open each run.

pub mod model;
pub mod view;

use std::rc::Rc;

use recraft_search::compare::{CHANGE_US, Means};
use recraft_words::t;
use recraft_worker::{Answer, Request};

use crate::activity::Opening;
use crate::msg::{ComparisonMsg, Msg};
use crate::page::Page;
use crate::work::{Job, News, WorkFailure};

use model::Trials;

/// How long before the change an opened run starts, in microseconds.
const BEFORE_US: u64 = 300_000;

#[derive(Default)]
pub struct Comparison {
    pub trials: Rc<Trials>,
    job: Option<Job>,
}

impl Comparison {
    pub fn update(&mut self, msg: ComparisonMsg, page: &mut Page) {
        let trials = Rc::make_mut(&mut self.trials);
        match msg {
            ComparisonMsg::Show(shown) => {
                trials.shown = shown;
                let is_new = self.job.is_none() && trials.played.is_empty() && trials.failure.is_none();
                if shown && is_new {
                    trials.trial.seed = page.session.seed();
                    self.start(page);
                }
            }
            ComparisonMsg::Play(trial) => {
                trials.trial = trial;
                self.start(page);
            }
            ComparisonMsg::Answered(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    handle_report(trials, news);
                }
            }
            ComparisonMsg::Load(means) => {
                let (run, title) = (Box::new(trials.trial.run(means)), title(means));
                page.open(Opening::Example { title, run, at_us: CHANGE_US - BEFORE_US, selection: None });
            }
        }
    }

    fn start(&mut self, page: &Page) {
        let search_job = Rc::make_mut(&mut self.trials).begin();
        page.start_job(&mut self.job, &Request::SearchJob(search_job), |sent| {
            Msg::Comparison(ComparisonMsg::Answered(sent))
        });
    }
}

fn handle_report(trials: &mut Trials, news: News) {
    match news {
        Ok(Answer::Report(report)) => trials.handle_report(report),
        Ok(_) | Err(WorkFailure::BrokeDown) => {
            trials.failure = Some(t!("The comparison failed. Try again with less data.").into());
        }
        Err(failure) => trials.failure = Some(failure.words().into()),
    }
}

fn title(means: Means) -> &'static str {
    match means {
        Means::Recraft => t!("ReCraft, under load"),
        Means::StopAndCoordinate => t!("Stop-and-coordinate, under load"),
    }
}
