//! What the user's clients asked last, what they were told, and which values they have written. It is a record of
//! the past, so it is not a part of the state. The clients of a load are left out.

use recraft_protocol::keys::Key;
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::table::Table;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, NodeId};

/// The latest request of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub operation: Operation,
    /// The node that the user has chosen for it.
    pub to: Option<NodeId>,
    pub since_us: u64,
    /// `None` while the client waits.
    pub answer: Option<Reply>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub response: Response,
    pub from: NodeId,
    pub at_us: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Requests {
    latest: Table<ClientId, Request>,
    written: Table<Key, Vec<Written>>,
    /// When a client asked for each key last.
    named: Table<Key, u64>,
}

/// A value that a client has written. The client was told that it is saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    pub value: Text,
    /// From 0 to 2. The next value of the key has another look.
    pub look: usize,
}

/// The values that are kept for each key.
const VALUES_MAX: usize = 8;
/// The number of different looks of values.
const LOOKS: usize = 3;

impl Requests {
    pub(crate) fn ask(&mut self, client: ClientId, operation: &Operation, to: Option<NodeId>, since_us: u64) {
        let request = Request { operation: operation.clone(), to, since_us, answer: None };
        self.latest.insert(client, request);
        self.named.insert(operation.key().clone(), since_us);
    }

    pub(crate) fn answer(&mut self, client: ClientId, answer: Reply) {
        let Some(mut request) = self.latest.remove(&client) else { return };
        if let Operation::Put { key, value } | Operation::CompareAndSet { key, value, .. } =
            &request.operation
            && answer.response == Response::Done
        {
            let look = self.look(key, value);
            let values = self.written.or_default(key.clone());
            if values.last().is_none_or(|last| last.value != *value) {
                values.push(Written { value: value.clone(), look });
            }
            if values.len() > VALUES_MAX {
                values.remove(0);
            }
        }
        request.answer = Some(answer);
        self.latest.insert(client, request);
    }

    /// The latest request of each client.
    pub fn iter(&self) -> impl Iterator<Item = (ClientId, &Request)> {
        self.latest.iter().map(|(&client, request)| (client, request))
    }

    #[must_use]
    pub fn of(&self, client: ClientId) -> Option<&Request> {
        self.latest.get(&client)
    }

    /// All keys that clients have ever asked for, each with the time of its latest request.
    pub fn keys(&self) -> impl Iterator<Item = (&Key, u64)> {
        self.named.iter().map(|(key, &since_us)| (key, since_us))
    }

    /// The values that clients have written to a key, the oldest first.
    #[must_use]
    pub fn written(&self, key: &str) -> &[Written] {
        self.written.get(key).map_or(&[], Vec::as_slice)
    }

    /// The look of a value, which stays the same.
    #[must_use]
    pub fn look(&self, key: &str, value: &str) -> usize {
        let written = self.written(key);
        let known = written.iter().find(|known| known.value.as_str() == value);
        known.map_or_else(|| written.last().map_or(0, |last| (last.look + 1) % LOOKS), |known| known.look)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const K1: ClientId = ClientId(1);

    fn write(requests: &mut Requests, value: &str) {
        let operation = Operation::Put { key: "door".into(), value: value.into() };
        requests.ask(K1, &operation, None, 0);
        requests.answer(K1, Reply { response: Response::Done, from: NodeId(1), at_us: 5 });
    }

    #[test]
    fn values_that_follow_each_other_never_look_the_same() {
        let (mut requests, mut last) = (Requests::default(), None);
        for value in [0, 1, 0, 2, 3].into_iter().chain(4..40) {
            let value = value.to_string();
            let before = requests.look("door", &value);
            write(&mut requests, &value);
            let look = requests.look("door", &value);
            assert!(look == before && Some(look) != last, "{value}: {before}, {look} after {last:?}");
            last = Some(look);
        }
        assert!(requests.written("door").len() <= VALUES_MAX);
        assert!(requests.written("other").is_empty());
    }

    #[test]
    fn a_value_counts_as_written_only_after_its_answer() {
        let mut requests = Requests::default();
        requests.ask(K1, &Operation::Put { key: "door".into(), value: "open".into() }, Some(NodeId(3)), 7);
        assert!(requests.written("door").is_empty() && requests.of(K1).unwrap().answer.is_none());
        write(&mut requests, "open");
        assert_eq!(requests.written("door"), [Written { value: "open".into(), look: 0 }]);
    }
}
