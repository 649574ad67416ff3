//! What has become of the requests of clients and administrators.

use recraft_protocol::io::{ClientResult, Refusal};
use recraft_protocol::machine::Response;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::ClientId;
use recraft_protocol::value::Value;
use recraft_sim::command::{Command, CommandKind};
use recraft_sim::event::What;
use recraft_sim::world::World;
use recraft_telling::words::refusals;
use recraft_words::t;

use crate::grammar::names::kebab;
use crate::model::ClientFact;

use super::{Met, equal};

pub(super) fn check_client(world: &World, id: ClientId, fact: &ClientFact) -> Met {
    let client = world.client(id).ok_or_else(|| t!("{id} has not sent any request", id))?;
    let waits = client.outstanding.is_some();
    let answer = world.events().rev().find_map(|event| match &event.what {
        What::ClientAnswered { client, result: ClientResult::Applied { response, .. }, .. }
            if *client == id =>
        {
            Some(response.clone())
        }
        _ => None,
    });
    match fact {
        ClientFact::Waits if waits => Ok(()),
        ClientFact::Waits => Err(t!("{id} has a response", id)),
        ClientFact::IsAnswered | ClientFact::Reads(_) if waits => Err(t!("{id} is still waiting", id)),
        ClientFact::IsAnswered => answer.map(|_| ()).ok_or_else(|| t!("{id} has no response", id)),
        ClientFact::Reads(value) => match answer {
            Some(Response::Value(found)) => {
                equal(&found, &value.as_deref().map(Value::from), |found| match found {
                    Some(found) => t!("{id} read {found}", id, found),
                    None => t!("{id} read a key that has no value", id),
                })
            }
            Some(other) => Err(t!("{id} got the response `{other}`", id, other = kebab(&other))),
            None => Err(t!("{id} has no response", id)),
        },
    }
}

/// The reason why the leader refused the last request of an administrator: its name, and a sentence.
pub(crate) fn last_refusal(world: &World) -> Option<(String, String)> {
    let reason = last_response(world).ok()?.err()?;
    Some((kebab(reason), refusals::refusal(reason, world.names())))
}

/// The leader's response to the last request of an administrator, if there is one. The inner `Err` is a refusal.
pub(super) fn last_response(world: &World) -> Result<Result<(), &Refusal>, String> {
    for event in world.events().rev() {
        match &event.what {
            What::Observed { observation: Observation::RequestAccepted { .. }, .. } => return Ok(Ok(())),
            What::Observed { observation: Observation::RequestRefused { reason, .. }, .. } => {
                return Ok(Err(reason));
            }
            What::Commanded { command } | What::CommandFailed { command, .. } if is_request(command) => break,
            _ => {}
        }
    }
    Err(t!("no request has reached a leader").into())
}

pub(crate) const fn is_request(command: &Command) -> bool {
    matches!(command.kind(), CommandKind::AdminRequest)
}

pub(super) fn check_refused(world: &World, expected: &str) -> Met {
    let Err(reason) = last_response(world)? else { return Err(t!("it was accepted").into()) };
    let name = kebab(reason);
    let broken = match name.as_str() {
        "uncommitted-configuration" | "reconfiguration-in-progress" | "merge-in-progress" => "P1",
        "too-many-removed" => "P2",
        "nothing-committed-in-term" => "P3",
        _ => "",
    };
    if expected == broken || expected == name {
        return Ok(());
    }
    let reason = refusals::refusal(reason, world.names());
    Err(t!("it was refused for another reason ({name}): {reason}", name, reason))
}
