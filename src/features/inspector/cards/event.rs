//! The inspector's card of an event: what happened, what caused it, and what it caused.

use recraft_explain::lines::of_event;
use recraft_explain::words::messages;
use recraft_i18n::t;
use recraft_rules::book::{Line as RuleLine, LineSet};
use recraft_session::feed::FeedLine;
use recraft_session::past::{cause, consequences};
use recraft_session::{Selection, Session};
use recraft_sim::event::Event;
use recraft_sim::flight::FlightId;
use recraft_sim::traffic::Sent;

use crate::features::rules::rule_behind;
use crate::ui::words::target;

/// How many of the sent messages are shown at most.
const SENT_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct EventCard {
    pub line: FeedLine,
    /// The message whose arrival caused it, for example "RequestVote from n2".
    pub cause: Option<(FlightId, String)>,
    /// The messages that were sent because of it.
    pub sent: Vec<(FlightId, String)>,
    /// How many sent messages are not shown.
    pub more: usize,
    /// The item whose events the user steps through.
    pub along: Option<String>,
    /// The line of the rulebook behind it, unless that would give an answer away.
    pub rule_line: Option<RuleLine>,
    /// Whether a task asks for the function that has decided it.
    pub is_of_asked_rule: bool,
}

impl EventCard {
    pub fn new(event: &Event, session: &Session) -> Self {
        let names = session.names();
        let world = session.world();
        let title = |sent: &Sent| messages::name(&sent.cargo);
        let from = |sent: &Sent| {
            t!("{message} from {sender}", message = title(sent), sender = messages::end(sent.from, names))
        };
        let to = |sent: &Sent| {
            t!("{message} to {receiver}", message = title(sent), receiver = messages::end(sent.to, names))
        };
        let sent: Vec<&Sent> = consequences(event, world).collect();
        Self {
            rule_line: rule_line(event, session),
            is_of_asked_rule: session.asked_rule().is_some_and(|asked| rule_behind(event) == Some(asked)),
            line: FeedLine::of(event, names),
            cause: cause(event, world).map(|sent| (sent.id, from(sent))),
            sent: sent.iter().take(SENT_MAX).map(|sent| (sent.id, to(sent))).collect(),
            more: sent.len().saturating_sub(SENT_MAX),
            along: session.past().along.map(|item| match item {
                Selection::Entry(_, id) => t!("entry {index}", index = id.index),
                other => target(&other, names),
            }),
        }
    }
}

/// Of several lines behind an event, the one that can show the values of its function is preferred.
fn rule_line(event: &Event, session: &Session) -> Option<RuleLine> {
    if session.why_lines_are_hidden().is_some() {
        return None;
    }
    let lines = of_event(event, session.world());
    let Some(rule) = rule_behind(event) else { return lines.iter().last() };
    let of_function = LineSet::of_function(rule);
    of_function.iter().find(|&line| lines.contains(line)).or(of_function.iter().next())
}
