//! The inspector's card of a client.

use std::rc::Rc;

use recraft_sim::client::ClientView;
use recraft_telling::words::lists::duration;
use recraft_words::t;

use crate::session::Session;
use crate::session::feed::Line;

use super::RECENT_MAX;

#[derive(Clone, Debug, PartialEq)]
pub struct ClientCard {
    pub client: ClientView,
    pub waits: Vec<String>,
    pub recent: Vec<Rc<Line>>,
}

impl ClientCard {
    pub fn new(view: &ClientView, session: &Session) -> Self {
        let now_us = session.world().now_us();
        let waits = view.outstanding.iter().map(|request| {
            let since = duration(now_us.saturating_sub(request.since_us));
            let node = request.node;
            let operation = &request.operation;
            match request.attempt {
                0 | 1 => t!(
                    "it is waiting for {node} to respond to “{operation}”, for {since} so far",
                    node = session.names().of(node),
                    operation,
                    since
                ),
                attempt => t!(
                    "it is waiting for {node} to respond to “{operation}”, for {since} so far (attempt {attempt})",
                    node = session.names().of(node),
                    operation,
                    since,
                    attempt
                ),
            }
        });
        let own = |line: &&Rc<Line>| line.event.client() == Some(view.client);
        Self {
            client: view.clone(),
            waits: waits.collect(),
            recent: session.feed().lines.iter().rev().filter(own).take(RECENT_MAX).cloned().collect(),
        }
    }
}
