//! The queue of everything that will happen, in order of time. If several things have the same time, they
//! happen in the order in which they were queued.
//!
//! It is a timing wheel. Time is divided into short spans, and each span has a sorted list. After the last list, the
//! first one follows again. A list usually has one or two items. So it takes only a few steps to add, move or remove
//! something. This matters, because each message of a leader moves an election timer. `BinaryHeap` cannot move an item.
//!
//! In a storm of messages, a list would have thousands of items. An item that needs a long search goes to a sorted map instead.
//!
//! The result is the same as with one sorted list.

use std::collections::BTreeMap;

use recraft_protocol::io::Timer;
use recraft_protocol::types::{ClientId, NodeId};

use crate::flight::FlightId;

/// The length of a span is 2 to this power, in microseconds.
const SPAN_BITS: u32 = 11;
/// With so many lists, one turn of the wheel is longer than the usual election timeout.
const LISTS: usize = 256;
/// The search in a list gives up after this many items.
const LONGEST_SEARCH: usize = 16;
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
    /// `NONE` for an item of the overflow.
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
    /// The earliest slot of all lists.
    next: u32,
    /// The items that are in no list, by their time and their order.
    overflow: BTreeMap<(u64, u64), Happening>,
    queued: u64,
}

impl Default for Queue {
    fn default() -> Self {
        Self {
            slots: Vec::new(),
            lists: [NONE; LISTS],
            free: NONE,
            next: NONE,
            overflow: BTreeMap::new(),
            queued: 0,
        }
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
        let Some((before, after)) = self.link(slot, due_us) else {
            self.overflow.insert((due_us, self.queued), happening);
            return Ticket { due_us, order: self.queued, slot: NONE };
        };
        let filled = Slot { due_us, order: self.queued, happening, before, after };
        match self.slots.get_mut(slot as usize) {
            Some(free) => (self.free, *free) = (free.after, filled),
            None => self.slots.push(filled),
        }
        if self.slots.get(self.next as usize).is_none_or(|next| due_us < next.due_us) {
            self.next = slot;
        }
        Ticket { due_us, order: self.queued, slot }
    }

    /// Makes room for a slot in its list, after everything that is not due later. Returns its neighbours, or `None` if the
    /// search is too long.
    fn link(&mut self, slot: u32, due_us: u64) -> Option<(u32, u32)> {
        let first = &mut self.lists[list(span(due_us))];
        let slots = &mut self.slots[..];
        let Some(&Slot { due_us: first_us, mut before, .. }) = slots.get(*first as usize) else {
            *first = slot;
            return Some((slot, slot));
        };
        if due_us < first_us {
            *first = slot;
        } else {
            // From the end, because many messages can have the same time.
            let mut compared = 1;
            while slots[before as usize].due_us > due_us {
                if compared == LONGEST_SEARCH {
                    return None;
                }
                compared += 1;
                before = slots[before as usize].before;
            }
        }
        let after = std::mem::replace(&mut slots[before as usize].after, slot);
        slots[after as usize].before = slot;
        Some((before, after))
    }

    /// Removes something from the queue, if it is still there.
    pub(crate) fn cancel(&mut self, ticket: Option<Ticket>) {
        let Some(ticket) = ticket else { return };
        if ticket.slot == NONE {
            self.overflow.remove(&(ticket.due_us, ticket.order));
        } else if self.slots[ticket.slot as usize].order == ticket.order {
            self.remove(ticket.slot);
        }
    }

    pub(crate) fn next_us(&self) -> Option<u64> {
        self.earliest().map(|(ticket, _)| ticket.due_us)
    }

    pub(crate) fn peek(&self) -> Option<Happening> {
        self.earliest().map(|(_, happening)| happening)
    }

    /// Removes and returns what happens next.
    pub(crate) fn pop(&mut self) -> Option<(u64, Happening)> {
        let (ticket, happening) = self.earliest()?;
        self.cancel(Some(ticket));
        Some((ticket.due_us, happening))
    }

    /// The earliest item of the lists and the overflow.
    fn earliest(&self) -> Option<(Ticket, Happening)> {
        let listed = self.slots.get(self.next as usize);
        if let Some((&(due_us, order), &happening)) = self.overflow.first_key_value()
            && listed.is_none_or(|slot| (due_us, order) < (slot.due_us, slot.order))
        {
            return Some((Ticket { due_us, order, slot: NONE }, happening));
        }
        let &Slot { due_us, order, happening, .. } = listed?;
        Some((Ticket { due_us, order, slot: self.next }, happening))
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

    #[test]
    fn items_with_the_same_time_keep_their_order_between_the_lists_and_the_overflow() {
        let mut queue = Queue::default();
        queue.push(10, flight(1));
        let later: Vec<Ticket> = (0..LONGEST_SEARCH).map(|_| queue.push(20, Happening::Manager)).collect();
        queue.push(10, flight(2));
        for ticket in later {
            queue.cancel(Some(ticket));
        }
        queue.push(10, flight(3));
        assert_eq!(queue.overflow.len(), 1);
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).collect();
        assert_eq!(order, [(10, flight(1)), (10, flight(2)), (10, flight(3))]);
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
        compare_with_sorted_map(
            |id, rng| {
                // The times are close, near or far ahead, and sometimes in the past.
                let ahead_us = [1, 500, 50_000, 500_000, 50_000_000][rng.below(5) as usize];
                id / 4 * 100 + rng.below(ahead_us)
            },
            0,
        );
    }

    #[test]
    fn a_storm_of_messages_keeps_its_order_without_long_lists() {
        let queue = compare_with_sorted_map(|id, rng| id / 50 + rng.below(200), 5_000);
        assert!(queue.slots.len() < 2_500, "{} items were in lists", queue.slots.len());
    }

    /// Adds `first_items` items, and then adds, cancels and removes items at random.
    fn compare_with_sorted_map(draw_due_us: impl Fn(u64, &mut Rng) -> u64, first_items: u64) -> Queue {
        let (mut rng, mut queue, mut plain) = (Rng::new(5), Queue::default(), Plain::default());
        let mut tickets: Vec<Ticket> = Vec::new();
        for id in 1..20_000 {
            let due_us = draw_due_us(id, &mut rng);
            let some = rng.below(tickets.len().max(1) as u64) as usize;
            match (rng.below(6), tickets.get(some).copied()) {
                (0 | 1, Some(ticket)) if id > first_items => {
                    queue.cancel(Some(ticket));
                    plain.waiting.remove(&(ticket.due_us, ticket.order));
                }
                (2 | 3, _) if id > first_items => {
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
        queue
    }
}
