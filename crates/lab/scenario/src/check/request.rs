//! What has become of the requests of clients and administrators.

use recraft_explain::words::outside::command_error;
use recraft_explain::words::refusals;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::io::{AdminRequest, ClientResult, Refusal};
use recraft_protocol::machine::Response;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId};
use recraft_protocol::value::Value;
use recraft_sim::command::{Command, CommandError, CommandKind};
use recraft_sim::event::What;
use recraft_sim::world::World;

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

/// Why the request of an administrator was refused.
pub(crate) struct Refused {
    /// The name for `expect refused`.
    pub(crate) name: String,
    pub(crate) reason: String,
    /// A line that the scenario needs before the request.
    pub(crate) missing_line: Option<String>,
}

impl Refused {
    fn by_leader(request: &AdminRequest, refusal: &Refusal, names: &NodeNames) -> Self {
        let missing_line = match (refusal, request) {
            (Refusal::SwitchedOff, AdminRequest::ChangeLearners { .. }) => Some("set learners on".to_owned()),
            (Refusal::SwitchedOff, AdminRequest::TransferLeadership { .. }) => {
                Some("set transfer on".to_owned())
            }
            _ => None,
        };
        // The usual text has advice of its own.
        let reason = match missing_line {
            Some(_) => t!("this extension is switched off").to_owned(),
            None => refusals::refusal(refusal, names),
        };
        Self { name: kebab(refusal), reason, missing_line }
    }

    /// As in etcd, `promote` checks its nodes before the request reaches the protocol. `None` for other errors.
    fn before_promotion(world: &World, cluster: ClusterId, error: &CommandError) -> Option<Self> {
        let is_member =
            |node| world.cluster(cluster).is_some_and(|view| view.configuration.members.contains(node));
        // `kebab` would add the debug output of every error to the page.
        let (name, missing_line) = match *error {
            CommandError::NotLearner(node) if is_member(node) || !world.can_join(cluster).contains(node) => {
                ("not-learner", None)
            }
            CommandError::NotLearner(node) => {
                ("not-learner", Some(format!("add learner {node} to {cluster}")))
            }
            CommandError::LearnerNotReady { node, .. } => (
                "learner-not-ready",
                Some(format!("until {node} has the last entry of the leader of {cluster}")),
            ),
            _ => return None,
        };
        Some(Self { name: name.into(), reason: command_error(error, world.names()), missing_line })
    }
}

pub(crate) fn last_refusal(world: &World) -> Option<Refused> {
    last_response(world).ok()?.err()
}

/// The leader's response to the last request of an administrator, if there is one. The inner `Err` is a refusal.
pub(super) fn last_response(world: &World) -> Result<Result<(), Refused>, String> {
    for event in world.events().rev() {
        match &event.what {
            What::Observed { observation: Observation::RequestAccepted { .. }, .. } => return Ok(Ok(())),
            What::Observed { observation: Observation::RequestRefused { request, reason }, .. } => {
                return Ok(Err(Refused::by_leader(request, reason, world.names())));
            }
            What::CommandFailed { command: Command::Promote { cluster, .. }, error } => {
                match Refused::before_promotion(world, *cluster, error) {
                    Some(refused) => return Ok(Err(refused)),
                    None => break,
                }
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

pub(super) fn check_refused(world: &World, expected: Option<&str>) -> Met {
    let Err(Refused { name, reason, .. }) = last_response(world)? else {
        return Err(t!("it was accepted").into());
    };
    let Some(expected) = expected else { return Ok(()) };
    let broken = match name.as_str() {
        "uncommitted-configuration" | "reconfiguration-in-progress" | "merge-in-progress" => "P1",
        "too-many-removed" => "P2",
        "nothing-committed-in-term" => "P3",
        _ => "",
    };
    if expected == broken || expected == name {
        return Ok(());
    }
    Err(t!("it was refused for another reason ({name}): {reason}", name, reason))
}
