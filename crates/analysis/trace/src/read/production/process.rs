//! Which process a line of the system log is about. This log also reports the end of each other program of the machine.

use std::collections::BTreeSet;

use crate::read::meaning::Meaning;
use crate::read::{Records, System};

use super::Sentence;
use super::envelope::Envelope;
use super::nodes::makes_a_node;

/// The name of the program whose end a line reports, unless this is the server.
pub(super) fn other_that_stops<'a>(sentence: Sentence<'a>, out: &Records) -> Option<&'a str> {
    let Sentence { said, text, line, program } = sentence;
    if said.interpretation.meaning != Meaning::Stops || makes_a_node(said) {
        return None;
    }
    let senders = out.survey.senders(program)?;
    if let Some(name) = unit(text).or_else(|| killed_process(text)) {
        return if is_server(name, senders, out.system) { None } else { Some(name) };
    }
    let sender = Envelope::around(text, line).sender;
    // A user's phrase can describe another line of systemd or the kernel.
    let is_program = !["", "systemd", "kernel"].contains(&sender);
    if is_program && !senders.is_empty() && !senders.contains(sender) { Some(sender) } else { None }
}

/// The `etcd` in `etcd.service: …` or `etcd@2.service: …`
fn unit(text: &str) -> Option<&str> {
    let (before, _) = text.split_once(".service: ")?;
    before.rsplit([' ', '"']).next()?.split('@').next()
}

/// The `etcd` in `Killed process 12 (etcd)`
fn killed_process(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once("Killed process ")?;
    rest.split(['(', ')']).nth(1)
}

/// Whether a unit or a process is the server: `nats` is the sender `nats-server`, but `etcd-backup` is not `etcd`.
fn is_server(name: &str, senders: &BTreeSet<String>, system: Option<System>) -> bool {
    let is_sender = |sender: &String| {
        sender.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with(['-', '.']))
    };
    // The sender can also be a shell, or Docker.
    let is_system = System::named(without_packaging(name))
        .is_some_and(|named| system.is_none_or(|system| system == named));
    is_system || senders.iter().any(is_sender)
}

/// The `etcd` in the names that packages give their units: `etcd3`, `etcd-member`, `snap.etcd.etcd`
fn without_packaging(unit: &str) -> &str {
    let name = unit.rsplit('.').next().unwrap_or(unit);
    name.trim_end_matches("-member")
        .trim_end_matches("-server")
        .trim_end_matches(|c: char| c.is_ascii_digit())
}
