//! The clients of Maelstrom's key-value store.
//!
//! Each request has a client of its own, because a client waits for its response. Each write has a value of its own,
//! so a read shows which write it has seen.

use std::sync::Arc;

use recraft_trace::event::{Operation, Request, Response};
use serde_json::{Value, json};

/// Clients use large numbers. So the term is the only small number in an entry that is a tuple.
const FIRST_KEY: usize = 501;
const FIRST_VALUE: usize = 1001;
const FIRST_ID: usize = 90_001;
/// Maelstrom's error for a key without a value.
const NO_SUCH_KEY: u64 = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    Read,
    Write,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Pending,
    Served,
    Refused,
}

/// A new request, in its two forms.
pub(super) struct NewRequest {
    /// Its place among all requests, counted from 0.
    pub(super) number: usize,
    /// For the node.
    pub(super) message: Value,
    /// For the trace.
    pub(super) request: Request,
}

struct Client {
    access: Access,
    status: Status,
}

/// In the order of their requests.
#[derive(Default)]
pub(super) struct Clients(Vec<Client>);

impl Clients {
    pub(super) const fn count(&self) -> usize {
        self.0.len()
    }

    pub(super) fn status(&self, request: usize) -> Status {
        self.0[request].status
    }

    pub(super) fn is_any_served(&self) -> bool {
        self.0.iter().any(|client| client.status == Status::Served)
    }

    /// Makes a request to the node with this name. Keys are counted from 0.
    pub(super) fn request(&mut self, node: &str, access: Access, key: usize) -> NewRequest {
        let number = self.0.len();
        self.0.push(Client { access, status: Status::Pending });
        let client = client_name(number);
        let id = FIRST_ID + number;
        let key = FIRST_KEY + key;
        let value = FIRST_VALUE + number;
        let (body, operation) = match access {
            Access::Read => (json!({ "type": "read", "msg_id": id, "key": key }), Operation::Read),
            Access::Write => (
                json!({ "type": "write", "msg_id": id, "key": key, "value": value }),
                Operation::Write(value.to_string().into()),
            ),
        };
        let message = json!({ "src": client, "dest": node, "body": body });
        let request = Request {
            client: client.into(),
            id: id.to_string().into(),
            key: Some(key.to_string().into()),
            operation,
        };
        NewRequest { number, message, request }
    }

    /// Reads a message to the client with this name. `None` if no client waits for it, as with the answer to `init`.
    pub(super) fn receive(&mut self, name: &str, body: &Value) -> Option<Response> {
        let id = usize::try_from(body["in_reply_to"].as_u64()?).ok()?;
        let number = id.checked_sub(FIRST_ID)?;
        let client = self.0.get_mut(number)?;
        if name != client_name(number) || client.status != Status::Pending {
            return None;
        }
        let is_served = match client.access {
            Access::Read => body["type"] == "read_ok" || body["code"] == NO_SUCH_KEY,
            Access::Write => body["type"] == "write_ok",
        };
        client.status = if is_served { Status::Served } else { Status::Refused };
        let value = if is_served && client.access == Access::Read { value_read(body) } else { None };
        Some(Response { client: name.into(), id: id.to_string().into(), ok: Some(is_served), value })
    }
}

fn client_name(request: usize) -> String {
    format!("c{}", request + 1)
}

/// What a read has returned. `Some(None)` if the key has no value, and `None` if the response is not understood.
fn value_read(body: &Value) -> Option<Option<Arc<str>>> {
    let value = &body["value"];
    if let Some(number) = value.as_f64().or_else(|| value.as_str()?.parse().ok())
        && number > 0.0
    {
        return Some(Some(number.to_string().into()));
    }
    if body["code"] == NO_SUCH_KEY || body.get("value").is_some_and(is_nothing) {
        return Some(None);
    }
    None
}

/// Programs say in many ways that a key has no value: null, 0, -1, an empty string.
fn is_nothing(value: &Value) -> bool {
    value.is_null() || value == "" || value.as_f64().is_some_and(|number| number <= 0.0)
}
