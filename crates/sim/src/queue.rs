//! The queue of everything that will happen, in order of time. If several things have the same time, they
//! happen in the order in which they were queued.
//!
//! It is a timing wheel. Time is divided into short spans, and each span has a sorted list. After the last list, the
//! first one follows again. A list usually has one or two items. So it takes only a few steps to add, move or remove
//! something. This matters, because each message of a leader moves an election timer. `BinaryHeap` cannot move an item.
//!
//! The result is the same as with one sorted list.

use recraft_protocol::io::Timer;
use recraft_protocol::types::{ClientId, NodeId};

use crate::flight::FlightId;

/// The length of a span is 2 to this power, in microseconds.
const SPAN_BITS: u32 = 11;
/// With so many lists, one turn of the wheel is longer than the usual election timeout.
const LISTS: usize = 256;
/// The number of no slot.
const NONE: u32 = u32::MAX;

/// Something that will happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Happening {
    /// A timer of a node runs out.
    Timer(NodeId, Timer),
    /// A message arrives, or is lost on its way.
    Flight(FlightId),
    /// A client stops waiting for a response, or its pause ends.
    Client(ClientId),
    /// The disk of a node has finished a write.
    Written(NodeId),
    /// A leader that waits for its disk sends heartbeats.
    Beat(NodeId),
    /// The manager of the baseline looks through its jobs.
    Manager,
}

/// A place in the queue: the time, a number that goes up with everything that is queued, and the slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Ticket {
    pub(crate) due_us: u64,
    order: u64,
    slot: u32,
}

/// Something in the queue. The slots of a list form a ring.
#[derive(Clone, Copy, Debug, Hash)]
struct Slot {
    due_us: u64,
    /// 0 if the slot is free.
    order: u64,
    happening: Happening,
    before: u32,
    after: u32,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Queue {
    slots: Vec<Slot>,
    /// The first slot of each list.
    lists: [u32; LISTS],
    /// The first free slot. Its `after` is the next free one.
    free: u32,
    /// The slot of what happens next.
    next: u32,
    queued: u64,
}

impl Default for Queue {
    fn default() -> Self {
        Self { slots: Vec::new(), lists: [NONE; LISTS], free: NONE, next: NONE, queued: 0 }
    }
}

const fn span(due_us: u64) -> u64 {
    due_us >> SPAN_BITS
}

const fn list(span: u64) -> usize {
    span as usize % LISTS
}

impl Queue {
    pub(crate) fn push(&mut self, due_us: u64, happening: Happening) -> Ticket {
        self.queued += 1;
        let slot = self.free.min(self.slots.len() as u32);
        let (before, after) = self.link(slot, due_us);
        let filled = Slot { due_us, order: self.queued, happening, before, after };
        match self.slots.get_mut(slot as usize) {
            Some(free) => (self.free, *free) = (free.after, filled),
            None => self.slots.push(filled),
        }
        if self.next_us().is_none_or(|next_us| due_us < next_us) {
            self.next = slot;
        }
        Ticket { due_us, order: self.queued, slot }
    }

    /// Makes room for a slot in its list, after everything that is not due later. Returns its neighbours.
    fn link(&mut self, slot: u32, due_us: u64) -> (u32, u32) {
        let first = &mut self.lists[list(span(due_us))];
        let slots = &mut self.slots[..];
        let Some(&Slot { due_us: first_us, mut before, .. }) = slots.get(*first as usize) else {
            *first = slot;
            return (slot, slot);
        };
        if due_us < first_us {
            *first = slot;
        } else {
            // From the end, because many messages can have the same time.
            while slots[before as usize].due_us > due_us {
                before = slots[before as usize].before;
            }
        }
        let after = std::mem::replace(&mut slots[before as usize].after, slot);
        slots[after as usize].before = slot;
        (before, after)
    }

    /// Removes something from the queue, if it is still there.
    pub(crate) fn cancel(&mut self, ticket: Option<Ticket>) {
        if let Some(ticket) = ticket
            && self.slots[ticket.slot as usize].order == ticket.order
        {
            self.remove(ticket.slot);
        }
    }

    pub(crate) fn next_us(&self) -> Option<u64> {
        self.slots.get(self.next as usize).map(|slot| slot.due_us)
    }

    pub(crate) fn peek(&self) -> Option<Happening> {
        self.slots.get(self.next as usize).map(|slot| slot.happening)
    }

    /// Removes and returns what happens next.
    pub(crate) fn pop(&mut self) -> Option<(u64, Happening)> {
        let Slot { due_us, happening, .. } = *self.slots.get(self.next as usize)?;
        self.remove(self.next);
        Some((due_us, happening))
    }

    fn remove(&mut self, slot: u32) {
        let slots = &mut self.slots[..];
        let Slot { due_us, before, after, .. } = slots[slot as usize];
        slots[before as usize].after = after;
        slots[after as usize].before = before;
        slots[slot as usize].order = 0;
        slots[slot as usize].after = self.free;
        self.free = slot;
        let first = &mut self.lists[list(span(due_us))];
        if *first == slot {
            *first = if after == slot { NONE } else { after };
        }
        if self.next == slot {
            self.next = self.first_from(span(due_us));
        }
    }

    /// The slot of the earliest item. Nothing may be due before the span `from`.
    fn first_from(&self, from: u64) -> u32 {
        let mut earliest = (u64::MAX, NONE);
        for now in from..from + LISTS as u64 {
            let first = self.lists[list(now)];
            let Some(slot) = self.slots.get(first as usize) else { continue };
            if span(slot.due_us) == now {
                return first;
            }
            // This one waits for a later turn of the wheel.
            earliest = earliest.min((slot.due_us, first));
        }
        earliest.1
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::rng::Rng;

    fn flight(id: u64) -> Happening {
        Happening::Flight(FlightId(id))
    }

    #[test]
    fn events_leave_the_queue_by_time_and_then_by_insertion_order() {
        let mut queue = Queue::default();
        queue.push(20, flight(1));
        let cancelled = queue.push(10, flight(2));
        queue.push(10, flight(3));
        queue.push(10, flight(4));
        queue.cancel(Some(cancelled));
        assert_eq!(queue.next_us(), Some(10));
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).collect();
        assert_eq!(order, [(10, flight(3)), (10, flight(4)), (20, flight(1))]);
    }

    #[derive(Default)]
    struct Plain {
        waiting: BTreeMap<(u64, u64), Happening>,
        queued: u64,
    }

    impl Plain {
        fn push(&mut self, due_us: u64, happening: Happening) {
            self.queued += 1;
            self.waiting.insert((due_us, self.queued), happening);
        }
    }

    #[test]
    fn the_queue_behaves_like_a_sorted_map() {
        let (mut rng, mut queue, mut plain) = (Rng::new(5), Queue::default(), Plain::default());
        let mut tickets: Vec<Ticket> = Vec::new();
        for id in 1..20_000 {
            // The times are close, near or far ahead, and sometimes in the past.
            let ahead_us = [1, 500, 50_000, 500_000, 50_000_000][rng.below(5) as usize];
            let due_us = id / 4 * 100 + rng.below(ahead_us);
            let some = rng.below(tickets.len().max(1) as u64) as usize;
            match (rng.below(6), tickets.get(some).copied()) {
                (0 | 1, Some(ticket)) => {
                    queue.cancel(Some(ticket));
                    plain.waiting.remove(&(ticket.due_us, ticket.order));
                }
                (2 | 3, _) => {
                    let first = plain.waiting.pop_first();
                    assert_eq!(queue.pop(), first.map(|((due_us, _), happening)| (due_us, happening)));
                }
                _ => {
                    tickets.push(queue.push(due_us, flight(id)));
                    plain.push(due_us, flight(id));
                }
            }
            assert_eq!(queue.next_us(), plain.waiting.first_key_value().map(|((due_us, _), _)| *due_us));
            if id % 64 == 0 {
                let mut rest = queue.clone();
                let waiting = plain.waiting.iter().map(|(&(due_us, _), &happening)| (due_us, happening));
                assert!(std::iter::from_fn(|| rest.pop()).eq(waiting) && queue.queued == plain.queued);
            }
        }
    }
}
