//! The lab inside another page: the connection to that page, and the messages that it can send. `crate::app`
//! carries them out.

pub mod api;
pub mod bar;
mod memento;
mod position;
mod query_link;
mod remote;

use recraft_i18n::t;
use yew::{AttrValue, Callback};

use crate::browser::{Host, Peer, Value, whole_lab};
use crate::msg::{Msg, Waits};
use crate::page::Page;
use crate::page::embed::Embed;
use crate::work::Job;

use api::{Level, RateLimit, clock, happenings, last_seq};

/// The connection to the embedding page. It does nothing if the lab is not embedded.
#[derive(Default)]
pub struct Embedding {
    /// The address of the whole lab with this run.
    pub whole: AttrValue,
    host: Option<Host>,
    pub rate_limit: RateLimit,
    /// The page that gets reports, and which events it wants. The next two fields are the last event and the
    /// last clock that it got.
    pub hears: Option<(Peer, Level)>,
    pub heard_seq: u64,
    pub heard_clock: Option<Value>,
    /// The job that the worker does for the embedding page. There is only one at a time, so that commands are
    /// carried out in their order.
    pub job: Option<Job>,
    /// The request that waits until the run of a link has arrived.
    pub link: Option<Waits>,
    restore: Option<memento::PendingRestore>,
    /// The memento that the embedding page has received.
    memento: Option<String>,
    /// The requests that wait until the course, or the run of the frame's URL, is loaded.
    held: Vec<remote::Held>,
    /// The moment that the embedding page has heard, and why the lab has nothing to show.
    moment: Option<Value>,
    refused: Option<AttrValue>,
}

impl Embedding {
    pub fn new(options: &Embed, on: &Callback<Msg>) -> Self {
        let on = on.clone();
        let host = Host::new(options.allow_origin.clone(), move |peer, fields| {
            on.emit(Msg::HostRequest(peer, Box::new(fields)));
        });
        Self { whole: format!("{}?{}", whole_lab(), options.rest).into(), host, ..Self::default() }
    }

    pub fn ready(&self) {
        if let Some(host) = &self.host {
            host.tell("ready", &[]);
        }
    }

    /// Tells the element around the frame what it needs: why there is nothing to show, what has gone wrong, and the
    /// moment, at which the lab continues if the element is moved.
    fn tell_element(&mut self, page: &mut Page, now: &Value) {
        let Some(host) = &self.host else { return };
        let error = |code: &str, message: String, shown| {
            let error = Value::Record(vec![("code", Value::text(code)), ("message", Value::Text(message))]);
            host.tell("error", &[("error", error), ("shown", Value::Flag(shown))]);
        };
        if self.refused != page.refused {
            self.refused.clone_from(&page.refused);
            if let Some(why) = &page.refused {
                error("unknown", why.to_string(), false);
            }
        }
        for flaw in page.flaws.drain(..) {
            error("scenario", t!("Line {line}: {what}.", line = flaw.line, what = flaw.what), true);
        }
        if self.moment.as_ref() != Some(now) {
            self.moment = Some(now.clone());
            host.tell("moment", &[("moment", now.clone())]);
        }
    }

    /// Reports what has happened since the last report, if the embedding page has asked for reports.
    pub fn report(&mut self, page: &mut Page) {
        if page.embedded.is_none() {
            return;
        }
        let now = clock(page);
        self.tell_element(page, &now);
        let Some((peer, level)) = &self.hears else { return };
        if self.heard_clock.as_ref() != Some(&now) {
            self.heard_clock = Some(now.clone());
            peer.post("clock", vec![("clock", now)]);
        }
        let last_seq = last_seq(page);
        let events = happenings(page, self.heard_seq.min(last_seq), *level);
        self.heard_seq = last_seq;
        if !events.is_empty() {
            peer.post("events", vec![("events", Value::List(events))]);
        }
    }
}
