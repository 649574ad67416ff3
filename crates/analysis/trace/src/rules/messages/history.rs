//! Whether the history of the clients is linearizable.
//!
//! In a recording, each value is written once. Then a history is linearizable, unless a value was read before it was
//! written, or two values must each come before the other.

use std::sync::Arc;

use recraft_i18n::t;

use crate::event::{Operation, Request, Response, What};
use crate::names::Names;
use crate::rules::{Checker, Rule, Step};

use super::Proof;

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    keys: Names,
    /// For each key. `None` if its values are not written once, and only written.
    values: Vec<Option<Vec<Zone>>>,
}

/// The write of a value, and its reads.
#[derive(Clone, Debug)]
struct Zone {
    /// `None` is the time before the first write.
    value: Option<Arc<str>>,
    /// The first response to one of them. A write without a response can still take effect.
    first_end: usize,
    /// The last request among them.
    last_start: usize,
}

impl History {
    fn of(&mut self, key: &str) -> &mut Option<Vec<Zone>> {
        let key = self.keys.number(key);
        self.values.resize_with(self.keys.list.len(), || {
            Some(vec![Zone { value: None, first_end: 0, last_start: 0 }])
        });
        &mut self.values[key]
    }

    /// Opens the zone of a new value. After any other change of a key, its reads prove nothing.
    fn add_request(&mut self, request: &Request, at: usize) {
        let Some(key) = &request.key else { return };
        if request.operation == Operation::Read {
            return;
        }
        let of_key = self.of(key);
        let Some(zones) = of_key else { return };
        if let Operation::Write(value) = &request.operation
            && zones.iter().all(|zone| zone.value.as_ref() != Some(value))
        {
            zones.push(Zone { value: Some(value.clone()), first_end: usize::MAX, last_start: at });
        } else {
            *of_key = None;
        }
    }
}

impl Zone {
    /// Whether one of its operations had ended before one of the other zone began.
    const fn must_precede(&self, other: &Self) -> bool {
        self.first_end < other.last_start
    }
}

fn in_words(value: Option<&str>) -> &str {
    value.unwrap_or(t!("no value"))
}

impl Checker {
    pub(super) fn check_history(&mut self, step: &Step<'_>) {
        match &step.event.what {
            What::Asked(request) => self.wire.history.add_request(request, step.at),
            What::Answered(response) if response.ok == Some(true) => {
                if let Some(proof) = self.add_response(step, response) {
                    self.conclude(step.at, proof);
                }
            }
            _ => {}
        }
    }

    /// Adds an operation that has ended to the zone of its value. Returns a proof if no order can explain it.
    fn add_response(&mut self, step: &Step<'_>, response: &Response) -> Option<Proof> {
        let start = self.clients.asked_at(response)?;
        let What::Asked(request) = &step.trace.events()[start].what else { return None };
        let key = request.key.as_ref()?;
        let value = match &request.operation {
            Operation::Write(value) => Some(value.clone()),
            _ => response.value.clone()?,
        };
        let read = in_words(value.as_deref());
        let zones = self.wire.history.of(key).as_mut()?;
        let Some(own) = zones.iter_mut().find(|zone| zone.value == value) else {
            let what = t!("A client read {key} = {read}, but no client had written this value.", key, read);
            return Some(Proof {
                rule: Rule::ReadsSeeWrites,
                what,
                earlier: vec![Some(start)],
                is_sure: true,
            });
        };
        own.first_end = own.first_end.min(step.at);
        own.last_start = own.last_start.max(start);
        let own = own.clone();

        let conflicts = |other: &&Zone| other.must_precede(&own) && own.must_precede(other);
        let other = zones.iter().filter(|other| other.value != value).find(conflicts)?;
        let what = t!(
            "A client read {key} = {read}, although {other} had replaced this value.",
            key,
            read,
            other = in_words(other.value.as_deref())
        );
        let mut earlier = vec![Some(start)];
        for event in [own.first_end, other.last_start, other.first_end] {
            // The time before the first write has no event.
            if event > 0 {
                earlier.push(Some(event));
            }
        }
        Some(Proof { rule: Rule::ReadsSeeWrites, what, earlier, is_sure: true })
    }
}
