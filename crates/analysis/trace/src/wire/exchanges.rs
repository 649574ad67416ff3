//! What the clients are doing at a moment.

use crate::event::{Request, Response, What};
use crate::trace::Trace;

/// How many clients are shown, and for how many events.
const CLIENTS: usize = 3;
const EVENTS: usize = 5_000;

/// A request, and its response if there is one already. Each has its event.
#[derive(Clone, Copy, Debug)]
pub struct Exchange<'a> {
    pub asked: usize,
    pub request: &'a Request,
    pub response: Option<(usize, &'a Response)>,
}

/// The clients that have last sent or got something up to this event, the latest first.
#[must_use]
pub fn exchanges(trace: &Trace, event: usize) -> Vec<Exchange<'_>> {
    if !trace.only_messages {
        return Vec::new();
    }
    let events = &trace.events()[..trace.events().len().min(event + 1)];
    let mut found = Vec::<Exchange<'_>>::new();
    // The search goes backwards, so a response comes before its request. It keeps a place among the clients until then.
    let mut responses = Vec::new();
    for (at, event) in events.iter().enumerate().rev().take(EVENTS) {
        match &event.what {
            What::Answered(response) if responses.len() + found.len() < CLIENTS => {
                responses.push((at, &**response));
            }
            What::Asked(request) if request.key.is_some() => {
                let fits = |(_, response): &(usize, &Response)| {
                    (&response.client, &response.id) == (&request.client, &request.id)
                };
                let response = responses.iter().position(fits).map(|place| responses.remove(place));
                if responses.len() + found.len() < CLIENTS {
                    let latest =
                        |exchange: &Exchange<'_>| exchange.response.map_or(exchange.asked, |(at, _)| at);
                    let exchange = Exchange { asked: at, request, response };
                    found.insert(found.partition_point(|other| latest(other) > latest(&exchange)), exchange);
                }
            }
            _ if found.len() == CLIENTS => break,
            _ => {}
        }
    }
    found
}
