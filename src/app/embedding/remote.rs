//! The embedding page controls the lab: its requests, and the responses.

use recraft_i18n::t;
use recraft_session::input::Source;
use recraft_session::{Action, LessonStep, Travel};
use recraft_sim::command::Command;
use recraft_worker::{Answer, Request};

use super::api::{HostRequest, Level, Read, Refusal, What, last_seq, reachable, read, state};
use super::position::Position;
use super::query_link::name_in;
use crate::activity::{Arrival, Asker};
use crate::app::App;
use crate::browser::{self, Fields, Peer, Value};
use crate::features::sharing::address::{OnStage, Purpose};
use crate::features::sharing::model::NewLink;
use crate::features::sharing::{self, LinkOutcome};
use crate::msg::{Msg, StartAt, Waits};
use crate::page::embed::Embed;
use crate::page::library::{self, Loading};
use crate::work::{News, Sent, WorkFailure};

/// So many requests can wait for the course.
const HELD_MAX: usize = 200;

/// A request that has been read, but not carried out.
pub struct Held {
    asked: Result<HostRequest, Refusal>,
    waits: Waits,
}

/// Whether the library must be loaded before this can open.
fn needs_library(what: &What) -> bool {
    let is_missing = |name: &str| library::scenario(name).is_none();
    match what {
        What::Story(name) => is_missing(name),
        What::Query(start) => {
            start.practice.is_some() || name_in(start).is_some_and(|name| is_missing(&name))
        }
        _ => false,
    }
}

impl App {
    /// Called just before the reader opens the whole lab. Adds this run and this moment to the link, which
    /// does not need them before.
    pub fn update_whole_link(&mut self) {
        let looks = self.page.embedded.as_ref().map_or_else(String::new, Embed::looks);
        if self.page.is_chart_figure() {
            let experiment = self.what_if.link().text(None);
            self.embedding.whole = format!("{}?{looks}#{experiment}", browser::whole_lab()).into();
            return;
        }
        if !self.page.has_run() {
            return;
        }
        let Ok(sent) = NewLink::of(&self.page.session, false, self.page.places.open_view()) else { return };
        let address = OnStage::of(&self.page).address(Purpose::Link);
        let place = address.place_with(&looks, &sent.text(None));
        self.embedding.whole = format!("{}{place}", browser::whole_lab()).into();
    }

    /// Carries out a request of the embedding page, and responds. Returns whether the lab can have changed.
    pub fn handle_request(&mut self, peer: Peer, fields: &Fields) -> bool {
        let accepted = self.embedding.rate_limit.take(browser::now_ms());
        let Read { id, kind, asked } = read(fields);
        let waits = Waits { peer, id, kind, then: (None, false) };
        if !accepted || self.embedding.held.len() >= HELD_MAX {
            // Nothing has changed. A page that sends thousands of requests must not keep the lab busy.
            self.answer(&waits, Err(Refusal::too_many()));
            return false;
        }
        if let Ok(HostRequest::Load { what, .. }) = &asked
            && needs_library(what)
        {
            self.page.fetch_library();
        }
        self.embedding.held.push(Held { asked, waits });
        self.respond_to_held();
        true
    }

    /// Carries out the requests in their order. They wait while the library is loading, because their run can be in it.
    pub fn respond_to_held(&mut self) {
        if self.page.library.loading() == Loading::Begun {
            return;
        }
        self.finish_restore();
        if self.held_requests_await_link() {
            return;
        }
        for held in std::mem::take(&mut self.embedding.held) {
            self.respond(held);
        }
    }

    /// Whether the held requests are about the run in the frame's URL, which has not arrived yet. A request to load another
    /// run does not wait for it.
    fn held_requests_await_link(&self) -> bool {
        let requests = || self.embedding.held.iter().filter_map(|held| held.asked.as_ref().ok());
        let needs_run = requests().any(HostRequest::needs_run);
        let loads = requests().any(|request| matches!(request, HostRequest::Load { .. }));
        needs_run && !loads && self.page.awaits_run && sharing::is_expected()
    }

    fn respond(&mut self, Held { asked, waits }: Held) {
        let refused = self.page.refused.as_ref().map(|why| Refusal::new("unknown", why.to_string()));
        let done = asked.and_then(|asked| match refused {
            Some(refused) if asked.needs_run() => Err(refused),
            _ => self.carry_out_request(asked, &waits),
        });
        self.refresh();
        if done != Ok(false) {
            self.answer(&waits, done.map(drop));
        }
    }

    /// Stops to open anything else. The request that waited for it gets its answer.
    pub(super) fn stop_opening(&mut self) {
        self.reader.stop();
        self.sharing.stop();
        self.hear_end_of_link();
    }

    /// Gives a job to the worker. Returns `Ok(false)`, because the response comes later.
    fn ask_worker(&mut self, request: &Request, waits: Waits) -> Result<bool, Refusal> {
        if self.embedding.job.is_some() {
            return Err(Refusal::too_many());
        }
        self.page.start_job(&mut self.embedding.job, request, move |sent| {
            Msg::HostAnswer(Box::new((waits.clone(), *sent)))
        });
        Ok(false)
    }

    /// Opens a link for the embedding page. The response follows when the run has arrived, or if the link is
    /// not valid.
    fn open_for(&mut self, waits: Waits, code: &str, arrival: Arrival) {
        self.stop_opening();
        // Without a place in the link, the step in the address of the frame counts.
        if arrival != Arrival::default() {
            self.page.activities.await_arrival(arrival);
        }
        self.embedding.link = Some(waits);
        self.sharing.open_link(&mut self.page, code);
    }

    /// Tells the embedding page what has become of its link. Shows an arrived run as the page has asked.
    pub fn answer_link(&mut self, waits: &Waits, outcome: LinkOutcome) {
        self.page.activities.await_arrival(Arrival::default());
        let done = match outcome {
            LinkOutcome::Arrived => self.show_loaded_run(waits.then),
            LinkOutcome::Refused(why) => Err(Refusal::new("link", why)),
            LinkOutcome::Unreadable(why) => Err(Refusal::new("trace", why)),
            LinkOutcome::GivenUp => Err(Refusal::new(
                "link",
                "The link was given up for something else before its run was there.",
            )),
        };
        self.answer(waits, done);
    }

    pub(super) fn show_loaded_run(&mut self, (at_us, play): (Option<u64>, bool)) -> Result<(), Refusal> {
        self.reset_reports();
        at_us.map_or(Ok(()), |us| self.seek(us))?;
        self.play(play)
    }

    /// Carries out the result of the worker, and responds to the embedding page.
    pub fn handle_answer(&mut self, waits: &Waits, sent: Sent) {
        let Some(news) = sent.to(&mut self.embedding.job) else { return };
        let done = self.carry_out(news, waits.then);
        self.refresh();
        self.answer(waits, done);
    }

    fn carry_out(&mut self, news: News, (at_us, play): (Option<u64>, bool)) -> Result<(), Refusal> {
        match news {
            Ok(Answer::Commands(commands)) => {
                commands.into_iter().try_for_each(|command| self.attempt(Action::Do(command)))
            }
            Ok(Answer::Reached(us)) => self.seek(us),
            Ok(Answer::Played(played)) => {
                reachable(at_us.unwrap_or(0), played.script.end.at_us)?;
                self.sharing.stop();
                let start = at_us.map_or(StartAt::Beginning, |us| StartAt::Time { us, given: None });
                self.page.open_scenario(played, Asker::Host, start);
                self.reset_reports();
                self.play(play)
            }
            Ok(Answer::Checked(flaws)) => Err(Refusal::scenario(&flaws)),
            Ok(Answer::Failed(why)) => Err(Refusal::impossible(why)),
            Ok(_) => Err(Refusal::impossible(WorkFailure::BrokeDown.words())),
            Err(failure) => Err(Refusal::impossible(failure.words())),
        }
    }

    /// Returns `Ok(false)` if the response comes later.
    fn carry_out_request(&mut self, asked: HostRequest, waits: &Waits) -> Result<bool, Refusal> {
        match asked {
            HostRequest::Load { what, at_us, play } => {
                return self.load(what, Waits { then: (at_us, play), ..waits.clone() });
            }
            HostRequest::Command(text) if !self.page.has_run() => self.command_log(&text)?,
            HostRequest::Command(text) => {
                let history = self.page.session.history();
                let run = history.run();
                let at = history.moment();
                return self.ask_worker(&Request::Line { run, at, text }, waits.clone());
            }
            HostRequest::Play(speed) => {
                speed.map_or(Ok(()), |speed| self.attempt(Action::SetSpeed(speed)))?;
                self.play(true)?;
            }
            HostRequest::Pause => self.play(false)?,
            HostRequest::Seek(us) => self.seek(us)?,
            HostRequest::Act(Action::Lesson(_)) | HostRequest::Caption(_) if !self.page.has_run() => {
                return Err(Refusal::impossible(t!("A log has no captions.")));
            }
            HostRequest::Act(Action::Lesson(_)) | HostRequest::Caption(_)
                if !self.page.session.has_lesson() =>
            {
                return Err(Refusal::impossible(t!("This run has no captions.")));
            }
            HostRequest::Caption(number) => self.jump_to_caption(number)?,
            HostRequest::Position(wanted) if wanted > Position::of(&self.page).unwrap_or_default().last => {
                return Err(Refusal::new("too-far", t!("This run has fewer captions.")));
            }
            HostRequest::Position(wanted) => self.go_to_position(wanted),
            HostRequest::Act(action) => self.attempt(action)?,
            HostRequest::Events(level) => self.subscribe(&waits.peer, level),
            HostRequest::SetTheme(theme) => self.page.device.show_theme(theme),
            HostRequest::State => {}
        }
        Ok(true)
    }

    /// The picture is in its place at once, so that the lab can take over from a film without a movement.
    fn jump_to_caption(&mut self, number: usize) -> Result<(), Refusal> {
        let Some(card) = self.page.session.lesson() else { return Ok(()) };
        // One more than the last caption is the end.
        let end = card.lesson.script.beats.len() + usize::from(!card.lesson.has_opening);
        if number > end {
            return Err(Refusal::new("too-far", t!("This run has fewer captions.")));
        }
        let place = if number == 0 { 0 } else { card.lesson.place_of(number - 1) };
        let step = Action::Lesson(LessonStep::To(place));
        if card.left {
            // The first step only leads back to the script.
            self.attempt(step.clone())?;
        }
        self.attempt(step)?;
        self.stage.begin_again();
        self.draw(0.0);
        Ok(())
    }

    /// Carries out a line on the log that is shown. Only a condition makes sense there.
    fn command_log(&mut self, line: &str) -> Result<(), Refusal> {
        let Some(shown) = self.page.activities.log_mut() else { return Ok(()) };
        let Some(condition) = line.trim().strip_prefix("until ") else {
            return self.attempt(Action::Do(Command::Heal));
        };
        shown.until(condition.trim()).map_err(Refusal::impossible)?;
        self.page.notice = None;
        Ok(())
    }

    fn attempt(&mut self, action: Action) -> Result<(), Refusal> {
        self.input(action.into(), Source::Host);
        self.page.complaint().map_or(Ok(()), |complaint| Err(Refusal::impossible(complaint)))
    }

    /// Returns `Ok(false)` if the run arrives later.
    fn load(&mut self, what: What, waits: Waits) -> Result<bool, Refusal> {
        let then = waits.then;
        match what {
            What::Scenario(text, edition) => {
                return self.ask_worker(&Request::Play { text, edition }, waits);
            }
            What::Link { fragment, arrival } => {
                self.open_for(waits, &fragment, arrival);
                return Ok(false);
            }
            What::Preset(preset, seed) => {
                self.make_way(then.0)?;
                self.page.start(preset, seed);
            }
            What::Story(name) => {
                self.make_way(then.0)?;
                self.open_named(&name).map_err(|why| Refusal::new("unknown", why))?;
            }
            What::Query(start) => {
                self.make_way(then.0)?;
                self.open_query(&start)?;
            }
            What::Memento(memento) => {
                self.restore_memento(&memento, waits)?;
                return Ok(false);
            }
            What::Trace(text) => {
                self.stop_opening();
                self.embedding.link = Some(waits);
                self.reader.open(vec![(t!("The log").to_owned(), Some(text))], &mut self.page);
                return Ok(false);
            }
        }
        self.show_loaded_run(then).map(|()| true)
    }

    /// Prepares for a new run that will be shown at this time.
    fn make_way(&mut self, at_us: Option<u64>) -> Result<(), Refusal> {
        reachable(at_us.unwrap_or(0), 0)?;
        self.stop_opening();
        Ok(())
    }

    /// Starts the reports again for a new run.
    fn reset_reports(&mut self) {
        self.embedding.heard_seq = 0;
    }

    fn seek(&mut self, us: u64) -> Result<(), Refusal> {
        let watched = self.page.watched();
        let end_us = watched.head_us;
        if watched.is_complete {
            if us > end_us {
                let text = t!("That is too far. This log ends at {ms} ms.", ms = end_us / 1000);
                return Err(Refusal::new("too-far", text));
            }
            return self.attempt(Action::Travel(Travel::To(us)));
        }
        reachable(us, end_us)?;
        self.go_to(us);
        Ok(())
    }

    fn go_to(&mut self, us: u64) {
        if us != self.page.session.world().now_us() {
            self.update_grading(Source::Host);
            self.page.session.reach(us);
            self.page.frames.request();
        }
    }

    fn play(&mut self, plays: bool) -> Result<(), Refusal> {
        if plays {
            self.page.session.pass_captions();
        } else if self.page.has_run() && self.page.playback().glides_to().is_some() {
            // A step that is on its way stops, too.
            self.page.session.pause();
        }
        if self.page.is_running() == plays {
            return Ok(());
        }
        self.attempt(Action::TogglePlay)
    }

    fn subscribe(&mut self, peer: &Peer, level: Option<Level>) {
        self.embedding.hears = level.map(|level| (peer.clone(), level));
        self.embedding.heard_seq = last_seq(&self.page);
        self.embedding.heard_clock = None;
    }

    /// Responds with the state of the run, or with the reason why the request is refused.
    pub(super) fn answer(&mut self, waits: &Waits, done: Result<(), Refusal>) {
        if done.is_ok() {
            // The page can move the element as soon as it has the response.
            self.report_memento();
        }
        let ok = Value::Flag(done.is_ok());
        let (name, value) = match done {
            Ok(()) => ("state", state(&self.page)),
            Err(Refusal { code, text }) => {
                ("error", Value::Record(vec![("code", Value::text(code)), ("message", Value::Text(text))]))
            }
        };
        let id = waits.id.clone();
        let to = Value::text(&waits.kind);
        waits.peer.post("answer", vec![("id", id), ("to", to), ("ok", ok), (name, value)]);
    }
}
