//! What a user should know about how a trace was read.

use recraft_i18n::{t, tn};

use super::{dropped, full_width};
use crate::read::phrases::PHRASES_MAX;
use crate::read::{Notice, System};
use crate::trace::Trace;

/// The notices that [limit the verdict](Notice::limits_verdict), and whether the system is less well known.
pub fn caveats(trace: &Trace) -> impl Iterator<Item = String> {
    trace.notices.iter().filter(|it| it.limits_verdict()).map(notice).chain(less_certain(trace))
}

/// The warning for the log of a server that the lab does not fully support.
fn less_certain(trace: &Trace) -> Option<String> {
    if !trace.is_excerpt() {
        return None;
    }
    match trace.system {
        Some(System::Etcd | System::Consul | System::Nomad | System::Vault) => None,
        Some(system) => Some(t!(
            "This result is less certain, because the log is from {system}. The lab fully supports only etcd, Consul, Nomad and Vault.",
            system = system.name()
        )),
        None => Some(t!("This result is less certain, because the lab does not recognise the log as that of etcd, Consul, Nomad or Vault.").into()),
    }
}

/// All notices but the [`caveats`].
pub fn remarks(trace: &Trace) -> impl Iterator<Item = String> {
    let mut remarks: Vec<String> =
        trace.notices.iter().filter(|it| !it.limits_verdict()).map(notice).collect();
    if trace.is_excerpt() && trace.timelines.is_empty() {
        remarks.push(why_no_timeline(trace).into());
    }
    remarks.into_iter()
}

/// A note for the user about how the trace was read.
#[must_use]
pub fn notice(notice: &Notice) -> String {
    match notice {
        Notice::Skipped(name) => {
            t!("“{name}” was skipped, because no known format fits this file.", name)
        }
        Notice::ArrivalUnknown => {
            t!("This log does not say when messages arrive. They are shown as if they arrived at once.").into()
        }
        Notice::ClocksDiffer => t!(
            "The clocks of the machines differ: a message was received before it was sent. The lab has corrected the times."
        )
        .into(),
        Notice::OnlyLeader => t!(
            "At this log level, NATS logs only the leader of JetStream's metadata. To see the elections, start the server with --debug."
        )
        .into(),
        Notice::Dropped(dropped) => dropped::notice(dropped),
        Notice::NotUnderstood(lines, line) => tn!(
            *lines,
            "{count} line was not understood: “{line}”. If it is about an election, say what your words mean. Add a line such as “phrase: took over = leader” to the log.",
            "{count} lines were not understood, for example “{line}”. If they are about elections, say what your words mean. Add a line such as “phrase: took over = leader” to the log.",
            line
        ),
        Notice::Copy(name) => t!("“{name}” was skipped, because another file has all its lines.", name),
        Notice::PerhapsTwice => t!(
            "Some logs do not name their server. So a server can appear twice: with the name of its file, and with the name that the others use. Include the start of each server in its log."
        )
        .into(),
        Notice::OtherProcess(name) => t!(
            "The log says that “{name}” has stopped. This does not count as a stop of the server, because the server has another name.",
            name
        ),
        Notice::OneLine(name) => t!("“{name}” is one long line of JSON. The lab counts each entry as a line.", name),
        Notice::DamagedRows { name, rows, line } => tn!(
            *rows,
            "{count} row of “{name}” was left out, because it has too few or too many cells. It is in line {line}. Export the table again.",
            "{count} rows of “{name}” were left out, because they have too few or too many cells. The first one is in line {line}. Export the table again.",
            name,
            line
        ),
        Notice::Merged(name) => t!(
            "“{name}” has the lines of several servers. Lines that do not show who wrote them were left out, so the story is less exact. Open one file for each server, all at once.",
            name
        ),
        Notice::FullWidth(sign) => full_width(sign),
        Notice::UnusedPhrase(phrase) => t!(
            "This phrase is not used: “{phrase}”. After “=”, write what it means. A log can have {count} phrases.",
            phrase,
            count = PHRASES_MAX
        ),
    }
}

/// All that a user should know about how a trace was read.
#[must_use]
pub fn notices(trace: &Trace) -> Vec<String> {
    caveats(trace).chain(remarks(trace)).collect()
}

fn why_no_timeline(trace: &Trace) -> &'static str {
    let events = trace.events();
    if events.iter().any(|event| event.time_us.is_none()) {
        t!(
            "There is no timeline, because some lines have no time that the lab can read. Export the log with a date and a time in each line."
        )
    } else if events.windows(2).all(|pair| pair[0].time_us == pair[1].time_us) {
        t!("There is no timeline, because all events have the same time. Open a longer part of the log.")
    } else {
        t!(
            "There is no timeline, because the log has too many clusters or members. Open only the lines of one cluster."
        )
    }
}
