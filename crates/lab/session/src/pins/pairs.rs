//! Finds each request of one branch in another one, by the pin that has sent it.

use recraft_explain::difference::RequestPair;
use recraft_history::Branch;
use recraft_history::edit::PinOutline;
use recraft_sim::command::Command;
use recraft_sim::tracks::{Request, Tracks};

/// One of the two runs.
pub(super) struct Side<'a> {
    tracks: &'a Tracks,
    pins: Vec<PinOutline>,
}

struct SentRequest<'a, 'p> {
    request: &'a Request,
    pin: &'p PinOutline,
}

/// Says whether two pins of different branches, which make the same request, are the same one.
type Rule = fn(&PinOutline, &PinOutline) -> bool;

/// The best match comes first. Ids alone are not enough, because a command that the user has given again has a new one.
const RULES: [Rule; 3] = [
    |old, new| old.id == new.id && old.at_us == new.at_us,
    |old, new| old.at_us == new.at_us,
    |old, new| old.id == new.id,
];

/// All requests that begin before `end_us`: those of the present run in order of time, and then those that only the other has.
pub(super) fn pair_requests<'a>(before: &Side<'a>, now: &Side<'a>, end_us: u64) -> Vec<RequestPair<'a>> {
    let mut unpaired = before.requests(end_us);
    let present = now.requests(end_us);
    let mut partners = vec![None; present.len()];
    for rule in RULES {
        for (partner, new) in partners.iter_mut().zip(&present) {
            if partner.is_none()
                && let Some(index) = unpaired
                    .iter()
                    .position(|old| is_same_request(old.pin, new.pin) && rule(old.pin, new.pin))
            {
                *partner = Some(unpaired.remove(index).request);
            }
        }
    }
    let mut pairs = Vec::new();
    for (partner, new) in partners.into_iter().zip(present) {
        let is_edit = partner.is_none() && !before.has_pin(new.pin);
        pairs.push(RequestPair { before: partner, now: Some(new.request), is_edit });
    }
    for old in unpaired {
        pairs.push(RequestPair { before: Some(old.request), now: None, is_edit: !now.has_pin(old.pin) });
    }
    pairs
}

impl<'a> Side<'a> {
    pub(super) fn of(branch: &Branch, tracks: &'a Tracks) -> Self {
        Self { tracks, pins: branch.pin_outlines() }
    }

    fn requests(&self, end_us: u64) -> Vec<SentRequest<'a, '_>> {
        let in_run: Vec<&PinOutline> = self.pins.iter().filter(|pin| pin.is_in_run).collect();
        let begun = self.tracks.requests().iter().filter(|request| request.began.at_us < end_us);
        begun
            .filter_map(|request| Some(SentRequest { request, pin: in_run.get(request.command_index()?)? }))
            .collect()
    }

    /// Whether a pin of the other run is on in this one, even if it does not work here.
    fn has_pin(&self, pin: &PinOutline) -> bool {
        self.pins.iter().any(|own| is_same_request(own, pin) && RULES.iter().any(|rule| rule(own, pin)))
    }
}

/// Two branches can have given the same id to different commands. A client's request stays the same if it moves to another node.
fn is_same_request(one: &PinOutline, other: &PinOutline) -> bool {
    match (&one.command, &other.command) {
        (
            Command::RequestAt { client, operation, .. },
            Command::RequestAt { client: other_client, operation: other_operation, .. },
        ) => client == other_client && operation == other_operation,
        (one, other) => one == other,
    }
}
