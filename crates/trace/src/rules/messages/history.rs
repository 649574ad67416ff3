//! Whether the history of the clients is linearizable.
//!
//! In a recording, each value is written once. Then a history is linearizable, unless a value was read before it was
//! written, or two values must each come before the other.

use std::sync::Arc;

use recraft_words::t;

use crate::event::{Operation, What};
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
}

impl Checker {
    pub(super) fn check_history(&mut self, step: &Step<'_>) -> Option<()> {
        let response = match &step.event.what {
            What::Asked(request) if request.operation != Operation::Read => {
                let zones = self.wire.history.of(request.key.as_ref()?);
                match &request.operation {
                    Operation::Write(value)
                        if zones.as_ref()?.iter().all(|zone| zone.value.as_ref() != Some(value)) =>
                    {
                        zones.as_mut()?.push(Zone {
                            value: Some(value.clone()),
                            first_end: usize::MAX,
                            last_start: step.at,
                        });
                    }
                    _ => *zones = None,
                }
                return None;
            }
            What::Answered(response) if response.ok == Some(true) => response,
            _ => return None,
        };
        let start = self.clients.asked_at(response)?;
        let What::Asked(request) = &step.trace.events()[start].what else { return None };
        let key = request.key.as_ref()?;
        let value = match &request.operation {
            Operation::Write(value) => Some(value.clone()),
            _ => response.value.clone()?,
        };
        let zones = self.wire.history.of(key).as_mut()?;
        let said = |value: &Option<Arc<str>>| value.as_deref().unwrap_or(t!("no value")).to_owned();
        let read = said(&value);
        let (what, earlier) = match zones.iter_mut().find(|zone| zone.value == value) {
            None => {
                (t!("A client read {key} = {read}, but no client had written this value.", key, read), vec![])
            }
            Some(own) => {
                (own.first_end, own.last_start) = (own.first_end.min(step.at), own.last_start.max(start));
                let own = own.clone();
                let overlaps =
                    |other: &&Zone| other.first_end < own.last_start && own.first_end < other.last_start;
                let other = zones.iter().filter(|other| other.value != value).find(overlaps)?;
                let what = t!(
                    "A client read {key} = {read}, although {other} had replaced this value.",
                    key,
                    read,
                    other = said(&other.value)
                );
                (
                    what,
                    [own.first_end, other.last_start, other.first_end]
                        .map(|event| Some(event).filter(|it| *it > 0))
                        .to_vec(),
                )
            }
        };
        let earlier = earlier.into_iter().chain([Some(start)]).collect();
        self.conclude(step.at, Proof { rule: Rule::ReadsSeeWrites, what, earlier, is_sure: true });
        Some(())
    }
}
