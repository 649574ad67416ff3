//! Jobs for workers, which would block the page for too long.
//!
//! The first job starts a worker. Dropping a job cancels it and stops its workers. After a job, a worker is
//! kept for the next one. So the scenario editor does not start a new worker for each check. A worker that is
//! still starting is kept too: Chromium can crash when such a worker is stopped.
//!
//! Several workers share a search through random runs or the seeds of an experiment, one for each core: see [`Team`].

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use recraft_sim::codec::{read_own, write};
use recraft_worker::{Answer, Program, Request, Team};

use crate::browser::{Worker, cores, read_log_here};

pub use crate::browser::WorkFailure;

/// The largest number of workers for one job. It limits the memory.
const WORKERS_MAX: u64 = 8;

/// A response of the workers, or why there is none.
pub type News = Result<Answer, WorkFailure>;

/// News of the job with this number.
#[derive(Clone, Debug)]
pub struct Sent {
    job: u32,
    news: News,
}

impl Sent {
    /// The news, if they belong to the current job. The page handles messages later than it receives them, so
    /// their job may have been cancelled in the meantime. After the last response, there is no current job.
    pub fn to(self, current: &mut Option<Job>) -> Option<News> {
        current.as_ref().filter(|job| job.number == self.job)?;
        if self.news.as_ref().map_or(true, Answer::is_last) {
            *current = None;
        }
        Some(self.news)
    }
}

#[derive(Clone, Default)]
pub struct Jobs {
    idle: Idle,
    started: Rc<Cell<u32>>,
}

/// Workers without a job.
type Idle = Rc<RefCell<Vec<Worker>>>;

/// A job in progress. Dropping it cancels the job.
pub struct Job {
    number: u32,
    crew: Option<Rc<Crew>>,
}

impl Drop for Job {
    fn drop(&mut self) {
        if let Some(crew) = &self.crew {
            crew.stop(|_| true);
        }
    }
}

impl Jobs {
    /// Starts a job. `on_news` gets the responses, up to the [last](Answer::is_last) one or a failure.
    pub fn start(&self, request: &Request, on_news: impl Fn(Sent) + 'static) -> Job {
        let number = self.next_number();
        let on_news = Rc::new(move |news| on_news(Sent { job: number, news }));
        let (team, parts) = Team::divide(request, cores().min(WORKERS_MAX));
        let crew =
            Rc::new(Crew { idle: self.idle.clone(), team: RefCell::new(team), busy: RefCell::default() });
        for (place, part) in parts.iter().enumerate() {
            let Some(worker) = self.worker(part.program()) else {
                on_news(Err(WorkFailure::NoWorkers));
                break;
            };
            let here = Rc::downgrade(&crew);
            let on_news = on_news.clone();
            worker.ask(write(part), move |heard| {
                if let Some(news) = here.upgrade().and_then(|crew| crew.hear(place, heard)) {
                    on_news(news);
                }
            });
            crew.busy.borrow_mut().push(Some(worker));
        }
        Job { number, crew: Some(crew) }
    }

    /// Reads a log without a worker, because some pages do not allow workers.
    pub fn read_log_here(&self, request: &Request, on_news: impl FnOnce(Sent) + 'static) -> Job {
        let number = self.next_number();
        read_log_here(write(request), move |heard| on_news(Sent { job: number, news: news_of(heard) }));
        Job { number, crew: None }
    }

    fn next_number(&self) -> u32 {
        self.started.update(|number| number + 1);
        self.started.get()
    }

    /// A worker with the right program: one that waits, or a new one.
    fn worker(&self, program: Program) -> Option<Worker> {
        let mut idle = self.idle.borrow_mut();
        idle.retain(|worker| !worker.has_failed());
        let waiting = idle.iter().rposition(|worker| worker.program == program);
        waiting.map(|place| idle.remove(place)).or_else(|| Worker::start(program))
    }
}

fn news_of(heard: Result<Vec<u8>, WorkFailure>) -> News {
    // A program of this build always sends valid responses.
    heard.and_then(|bytes| read_own(&bytes).map_err(|_| WorkFailure::BrokeDown))
}

/// The workers of a job.
struct Crew {
    idle: Idle,
    team: RefCell<Team>,
    /// The workers by their place in the team, until they have finished.
    busy: RefCell<Vec<Option<Worker>>>,
}

impl Crew {
    fn hear(&self, place: usize, heard: Result<Vec<u8>, WorkFailure>) -> Option<News> {
        let answer = match news_of(heard) {
            Ok(answer) => answer,
            Err(failure) => {
                self.stop(|_| true);
                return Some(Err(failure));
            }
        };
        if answer.is_last() {
            let worker = self.busy.borrow_mut().get_mut(place).and_then(Option::take);
            let mut idle = self.idle.borrow_mut();
            // One of each program is enough for most jobs, and each worker keeps its memory.
            let worker = worker.filter(|own| idle.iter().all(|other| other.program != own.program));
            idle.extend(worker);
        }
        let news = self.team.borrow_mut().hear(place, answer);
        self.stop(|place| !self.team.borrow().needs(place));
        news.map(Ok)
    }

    /// Stops the workers at these places. Those that have not started yet are kept for the next job.
    fn stop(&self, which: impl Fn(usize) -> bool) {
        for (place, slot) in self.busy.borrow_mut().iter_mut().enumerate() {
            if which(place) {
                self.idle.borrow_mut().extend(slot.take().filter(Worker::withdraw));
            }
        }
    }
}
