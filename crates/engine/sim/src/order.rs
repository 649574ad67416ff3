//! Stable sorting that the page contains only once.
//!
//! The compiler copies the sort of the standard library for each kind of item and each key. The page has about eighty such
//! places, and each visitor would load all the copies. So the library sorts only the places of the items here.

use std::cmp::Ordering;

pub trait Order<T> {
    /// The same result as [`slice::sort_by`].
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// The same result as [`slice::sort_by_key`].
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        if self.len() < 2 {
            return;
        }
        let sources = sorted_places(self.len(), &|one, other| compare(&self[one], &self[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

fn sorted_places(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..count).collect();
    places.sort_by(|&one, &other| compare(one, other));
    places
}

/// Brings the item from `sources[place]` to each place. It follows each cycle once, and marks a finished place as its own source.
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for first in 0..sources.len() {
        let mut place = first;
        loop {
            let source = std::mem::replace(&mut sources[place], place);
            if source == first || source == place {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Order;

    #[test]
    fn each_short_list_gets_the_order_of_the_standard_library() {
        for length in 0..=6 {
            for number in 0..4_u32.pow(length) {
                let mut own: Vec<(u32, u32)> =
                    (0..length).map(|place| (number / 4_u32.pow(place) % 4, place)).collect();
                let mut standard = own.clone();
                own.order_by_key(|(key, _)| *key);
                standard.sort_by_key(|(key, _)| *key);
                assert_eq!(own, standard);
            }
        }
    }
}
