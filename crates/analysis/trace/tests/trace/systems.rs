//! Which program wrote a log.

use recraft_trace::{Source, System, open};

fn system(text: &str) -> Option<System> {
    open(&[Source { name: "log", text }]).expect("it is a log").system
}

#[test]
fn each_sample_names_its_program() {
    for (text, expected) in [
        (include_str!("../samples/etcd-plain.log"), Some(System::Etcd)),
        (include_str!("../samples/consul.log"), Some(System::Consul)),
        (include_str!("../samples/nats.log"), Some(System::Nats)),
        (include_str!("../samples/tikv.log"), Some(System::Tikv)),
        (include_str!("../samples/kafka.log"), Some(System::Kafka)),
        (include_str!("../samples/lab.log"), None),
        (include_str!("../samples/correct/election.jsonl"), None),
    ] {
        assert_eq!(system(text), expected, "{}", &text[..80]);
    }
}

#[test]
fn the_library_of_etcd_is_not_etcd() {
    let etcd = r#"{"ts":"2026-03-02T08:32:08.112Z","caller":"etcdserver/zap_raft.go:77","msg":"a1 became leader at term 7"}"#;
    for (text, expected) in [
        (etcd.to_owned(), Some(System::Etcd)),
        (format!("2026-03-02T08:32:08+0000 k3s-nomad-1 etcd[9]: {etcd}"), Some(System::Etcd)),
        (format!("2026-03-02T08:32:08+0000 one k3s[9]: {etcd}"), Some(System::K3s)),
        (
            "[2026/03/02 08:32:08.112 +00:00] [INFO] [raft.go:771] [\"a1 became leader at term 7\"]"
                .to_owned(),
            Some(System::Pd),
        ),
        ("I0302 08:32:08.112000      18 log.go:34] 1 became leader at term 7".to_owned(), None),
    ] {
        assert_eq!(system(&text), expected, "{text}");
    }
}

#[test]
fn the_programs_of_hashicorp_differ_in_the_names_of_their_loggers() {
    for (logger, expected) in [
        ("agent.server.raft", Some(System::Consul)),
        ("nomad.raft", Some(System::Nomad)),
        ("storage.raft", Some(System::Vault)),
        ("raft", None),
    ] {
        let text = format!(
            r#"2026-03-02T08:32:08.112Z [INFO]  {logger}: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]""#
        );
        assert_eq!(system(&text), expected, "{logger}");
    }
}
