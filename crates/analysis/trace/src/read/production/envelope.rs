//! What other tools write before a line of a server: the name of its machine or container, and their own time.

use super::text::json_field;

/// The fields in which collectors of logs name the machine, the most specific one first.
pub(in crate::read) const MACHINE_FIELDS: &[&str] = &[
    "pod",
    "pod_name",
    "k8s_pod_name",
    "k8s.pod.name",
    "kubernetes.pod_name",
    "kubernetes.pod.name",
    "_HOSTNAME",
    "host",
    "hostname",
    "host.name",
    "instance",
];
/// The fields in which they keep the line of the server, and their own time.
const CONTENT_FIELDS: &[&str] = &["MESSAGE", "line", "log", "textPayload", "message"];
const STAMP_FIELDS: &[&str] = &["__REALTIME_TIMESTAMP", "@timestamp", "timestamp", "time"];

/// A line without what other tools have put before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Envelope<'a> {
    /// Empty if the line does not name it.
    pub(super) machine: &'a str,
    /// The system log has the lines of all programs of a machine, and names each of them. Otherwise this is empty.
    pub(super) sender: &'a str,
    /// The time at which the tool got the line. Empty if it writes none.
    pub(super) stamp: &'a str,
    /// If it comes from JSON, it still has its escapes.
    pub(super) content: &'a str,
}

impl<'a> Envelope<'a> {
    /// A prefix can also be inside of JSON. `text` is the line without its JSON.
    pub(super) fn around(text: &'a str, line: &'a str) -> Self {
        // In a table, the line is the last cell.
        let cell = if line.starts_with('"') { line.rsplit_once("\",\"") } else { None };
        let outer = Self::of(cell.map_or(line, |(_, last)| last));
        if !outer.machine.is_empty() || !line.starts_with('{') {
            return outer;
        }
        let inner = Self::of(text);
        let sender = if outer.sender.is_empty() { inner.sender } else { outer.sender };
        Self { machine: inner.machine, sender, ..outer }
    }

    pub(super) fn of(line: &'a str) -> Self {
        if line.starts_with('{') {
            return collector(line);
        }
        let from = |machine, content| Self { machine, sender: "", stamp: "", content };
        if let Some((machine, content)) = container(line).or_else(|| pod(line)) {
            return from(machine, content);
        }
        if let Some(envelope) = system_log(line) {
            return envelope;
        }
        match before_time(line) {
            Some((machine, content)) => from(machine, content),
            None => from("", line),
        }
    }
}

fn is_name(word: &str) -> bool {
    word.len() < 64
        && word.starts_with(|c: char| c.is_ascii_alphabetic())
        && word.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_.@".contains(&c))
}

/// Such a word stands where other lines have the name of a machine.
fn is_level(word: &str) -> bool {
    const WORDS: [&str; 9] =
        ["trace", "debug", "info", "notice", "warn", "warning", "error", "stdout", "stderr"];
    !word.bytes().any(|c| c.is_ascii_lowercase()) || WORDS.contains(&word)
}

fn first_word(text: &str) -> Option<(&str, &str)> {
    text.trim_start().split_once(char::is_whitespace)
}

/// Reads the JSON that a log collector puts around a line: `{"_HOSTNAME":"one","MESSAGE":"…"}`
fn collector(line: &str) -> Envelope<'_> {
    let machine = json_field(line, MACHINE_FIELDS).unwrap_or_default();
    let Some(content) = json_field(line, CONTENT_FIELDS) else {
        return Envelope { machine, sender: "", stamp: "", content: line };
    };
    if let Some(inner) = system_log(content) {
        return Envelope { machine: if machine.is_empty() { inner.machine } else { machine }, ..inner };
    }
    let sender = json_field(line, &["SYSLOG_IDENTIFIER"]).unwrap_or_default();
    let stamp = json_field(line, STAMP_FIELDS).unwrap_or_default();
    if machine.is_empty()
        && let Some((machine, content)) = container(content).or_else(|| pod(content))
    {
        return Envelope { machine, sender, stamp, content };
    }
    Envelope { machine, sender, stamp, content }
}

/// Docker Compose: `etcd-0  | …`
fn container(line: &str) -> Option<(&str, &str)> {
    let (name, content) = line.split_once('|')?;
    let name = name.trim();
    if is_name(name) { Some((name, content)) } else { None }
}

/// `kubectl logs --prefix`: `[pod/vault-0/vault] …`. Other tools: `[vault-0] …`
fn pod(line: &str) -> Option<(&str, &str)> {
    let (inside, content) = line.strip_prefix('[')?.split_once("] ")?;
    let name = inside.strip_prefix("pod/").map_or(inside, |pod| pod.split('/').next().unwrap_or(pod));
    if is_name(name) && !is_level(name) { Some((name, content)) } else { None }
}

/// `Mar 02 00:19:15 host program[12]: …` or `2026-12-20T07:00:38+0000 host program[12]: …`
fn system_log(line: &str) -> Option<Envelope<'_>> {
    let (first, mut rest) = first_word(line)?;
    if first.len() == 3 && first.bytes().all(|c| c.is_ascii_alphabetic()) {
        (_, rest) = first_word(rest)?;
        (_, rest) = first_word(rest)?;
    } else if first.as_bytes().get(10) != Some(&b'T') {
        return None;
    }
    let stamp = line[..line.len() - rest.len()].trim();
    let (machine, rest) = first_word(rest)?;
    let (program, content) = first_word(rest)?;
    // Some tools name no program. Then the level or the time of the server follows: `!INFO | …`, `[INFO] …`, `2026/…`
    let is_id = machine.bytes().all(|c| c.is_ascii_hexdigit());
    let begins_line = program.starts_with(|c: char| c.is_ascii_digit() || "![{".contains(c));
    if begins_line && is_name(machine) && !is_level(machine) && !is_id && first.len() > 3 {
        return Some(Envelope { machine, sender: "", stamp, content: rest });
    }
    let is_program =
        program.ends_with([':', ']']) && program.starts_with(|c: char| c.is_alphanumeric() || c == '/');
    if !is_program || !is_name(machine) || is_level(machine) {
        return None;
    }
    let sender = program.split(['[', ':']).next()?;
    Some(Envelope { machine, sender, stamp, content })
}

/// `stern` and other tools for Kubernetes: `vault-0 vault 2020-01-16T18:06:00.829Z …`
fn before_time(line: &str) -> Option<(&str, &str)> {
    let (name, content) = first_word(line)?;
    let is_time = |word: &str| word.len() >= 19 && word.as_bytes()[4] == b'-' && word.as_bytes()[10] == b'T';
    if is_name(name) && name.contains('-') && content.split_whitespace().take(2).any(is_time) {
        Some((name, content))
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::Envelope;

    #[test]
    fn the_beginning_of_a_line_can_name_the_machine() {
        for (line, name) in [
            ("zero1     | I0325 20:01:55.563296      16 log.go:34] 1 became leader", "zero1"),
            ("[pod/vault-0/vault] 2020-01-16T18:06:00.829Z [INFO]  storage.raft: entering", "vault-0"),
            ("Apr 24 23:00:02 prod-consul28 consul[12697]: raft: Node at", "prod-consul28"),
            ("2026-12-20T07:00:38+0000 node1 etcd[9]: 2026-12-20 07:00:38.1 I | raft: a1", "node1"),
            ("vault-0 vault 2020-01-16T18:06:00.829Z [INFO]  storage.raft: entering", "vault-0"),
            ("2026-12-20T07:00:38.1Z node1 [INFO]  raft: entering", "node1"),
            ("2021-09-11 14:44:52.636867 I | raft: a1 became candidate at term 30", ""),
            ("[INFO] raft: Node at 10.0.0.1:8300", ""),
            ("2026-01-01T10:00:01.100000Z  INFO openraft::engine: become leader id=1", ""),
            ("[7] 2026/03/02 08:32:08.110000 [DBG] RAFT [AAAAAAAA - _meta_] Switching", ""),
            ("2021-05-13T19:39:22.292Z [INFO]  nomad.raft: entering candidate state", ""),
            ("2026-12-29T12:06:23.3Z stderr F [8839] 2026/12/29 12:06:23.3 [INF] Starting", ""),
            ("2026-12-29T12:06:23.3Z a1 [term: 3] received a MsgApp message", ""),
        ] {
            assert_eq!(Envelope::of(line).machine, name, "{line}");
        }
    }

    #[test]
    fn the_system_log_names_the_program() {
        let envelope = Envelope::of("Jan  1 10:00:09 one systemd[1]: Stopped etcd.");
        assert_eq!(
            envelope,
            Envelope {
                machine: "one",
                sender: "systemd",
                stamp: "Jan  1 10:00:09",
                content: "Stopped etcd."
            }
        );
    }
}
