//! Starts a real etcd on the loopback address, and kills, freezes and stops its leaders.
//!
//! `cargo xtask test etcd` runs these tests. With `RECORD=1`, they replace their logs in the folder `logs`.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant, SystemTime};

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::Value;

use super::faults::{Fault, Log, judge};

const PATIENCE: Duration = Duration::from_secs(60);

/// Longer than the election timeout. After 5 s, the others give up their connections to a frozen member.
const FROZEN: Duration = Duration::from_secs(6);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Harm {
    Kill,
    Freeze,
    Stop,
    /// A follower is frozen, too. So a cluster of three has no majority for some time.
    KillWithoutMajority,
}

impl Harm {
    const fn name(self) -> &'static str {
        match self {
            Self::Kill => "kill",
            Self::Freeze => "freeze",
            Self::Stop => "stop",
            Self::KillWithoutMajority => "kill without majority",
        }
    }
}

struct Member {
    name: String,
    client_port: u16,
    peer_port: u16,
    process: Option<Child>,
}

struct Cluster {
    folder: PathBuf,
    options: Vec<&'static str>,
    members: Vec<Member>,
}

/// What all members that were asked say.
#[derive(Clone, Copy)]
struct Status {
    leader: usize,
    term: u64,
}

fn now_us() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap().as_micros() as u64
}

impl Cluster {
    fn new(name: &str, size: usize, options: Vec<&'static str>) -> Self {
        let folder = std::env::temp_dir().join(format!("recraft-{name}-{}", std::process::id()));
        fs::create_dir(&folder).unwrap();
        // All ports are taken at once, so that they differ.
        let listeners: Vec<_> =
            (0..2 * size).map(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap()).collect();
        let ports: Vec<u16> =
            listeners.into_iter().map(|listener| listener.local_addr().unwrap().port()).collect();
        let member = |place: usize| Member {
            name: format!("m{}", place + 1),
            client_port: ports[place],
            peer_port: ports[size + place],
            process: None,
        };
        let mut cluster = Self { folder, options, members: (0..size).map(member).collect() };
        for place in 0..size {
            cluster.start(place);
        }
        cluster
    }

    fn start(&mut self, place: usize) {
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        let peers = self.members.iter().map(|member| format!("{}={}", member.name, url(member.peer_port)));
        let peers = peers.collect::<Vec<_>>().join(",");
        let Member { name, client_port, peer_port, process } = &mut self.members[place];
        let log =
            File::options().create(true).append(true).open(self.folder.join(format!("{name}.log"))).unwrap();
        let started = Command::new("etcd")
            .current_dir(&self.folder)
            .args(["--name", name, "--data-dir", name, "--initial-cluster", &peers, "--unsafe-no-fsync"])
            .args(["--listen-client-urls", &url(*client_port), "--advertise-client-urls", &url(*client_port)])
            .args(["--listen-peer-urls", &url(*peer_port), "--initial-advertise-peer-urls", &url(*peer_port)])
            .args(&self.options)
            .stdout(Stdio::null())
            .stderr(log)
            .spawn();
        *process = Some(started.expect("etcd is installed"));
    }

    fn signal(&self, place: usize, signal: &str) {
        let id = self.members[place].process.as_ref().expect("it runs").id();
        let status = Command::new("sh").arg("-c").arg(format!("kill -{signal} {id}")).status().unwrap();
        assert!(status.success(), "the signal {signal} was not sent");
    }

    fn restart(&mut self, place: usize) {
        self.members[place].process.take().expect("it has run").wait().unwrap();
        self.start(place);
    }

    /// The response of a member to a request of etcd's HTTP interface.
    fn ask(&self, place: usize, path: &str, body: &str) -> Option<Value> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.members[place].client_port)).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(2))).ok()?;
        let request = format!("POST /v3/{path} HTTP/1.0\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok()?;
        serde_json::from_str(response.split_once("\r\n\r\n")?.1).ok()
    }

    /// `None` unless these members agree that one of them leads.
    fn status(&self, places: &[usize]) -> Option<Status> {
        let all = places
            .iter()
            .map(|place| self.ask(*place, "maintenance/status", "{}"))
            .collect::<Option<Vec<_>>>()?;
        let (leader, term) = (&all[0]["leader"], &all[0]["raftTerm"]);
        if all.iter().any(|status| status["leader"] != *leader || status["raftTerm"] != *term) {
            return None;
        }
        let leader =
            all.iter().position(|status| status["header"]["member_id"] == *leader && !leader.is_null())?;
        Some(Status { leader: places[leader], term: term.as_str()?.parse().ok()? })
    }

    /// Waits until these members have a leader, and each of them can write.
    fn wait(&self, places: &[usize]) -> Status {
        let can_write = |place: &usize| {
            self.ask(*place, "kv/put", r#"{"key":"eA==","value":"MQ=="}"#)
                .is_some_and(|it| it["header"].is_object())
        };
        let began = Instant::now();
        loop {
            if let Some(status) = self.status(places)
                && places.iter().all(can_write)
            {
                return status;
            }
            assert!(began.elapsed() < PATIENCE, "etcd has no leader:\n{:#?}", self.logs());
            std::thread::sleep(Duration::from_millis(50));
        }
    }

    /// Harms the leader, waits for the next one, and brings the old one back.
    fn harm(&mut self, harm: Harm) -> Fault {
        let all: Vec<usize> = (0..self.members.len()).collect();
        let old = self.wait(&all).leader;
        let others: Vec<usize> = all.iter().copied().filter(|place| *place != old).collect();
        if harm == Harm::KillWithoutMajority {
            self.signal(others[0], "STOP");
        }
        let signal_us = now_us();
        match harm {
            Harm::Kill | Harm::KillWithoutMajority => self.signal(old, "KILL"),
            Harm::Freeze => self.signal(old, "STOP"),
            Harm::Stop => self.signal(old, "TERM"),
        }
        if harm == Harm::KillWithoutMajority {
            std::thread::sleep(FROZEN);
            self.signal(others[0], "CONT");
        }
        let Status { leader, term } = self.wait(&others);
        let leader = self.members[leader].name.clone();
        let fault =
            Fault { kind: harm.name().to_owned(), signal_us, leader, term: Some(term), seen_us: now_us() };
        if harm == Harm::Freeze {
            std::thread::sleep(FROZEN);
            self.signal(old, "CONT");
        } else {
            self.restart(old);
        }
        assert_eq!(
            self.wait(&all).term,
            term,
            "the machine is so busy that etcd has changed its leader by itself"
        );
        // A member that has just started shortens its first election timeout, and has not opened all connections yet.
        std::thread::sleep(Duration::from_secs(2));
        fault
    }

    fn logs(&self) -> Vec<Log> {
        let log = |member: &Member| {
            let name = format!("{}.log", member.name);
            Log { text: fs::read_to_string(self.folder.join(&name)).unwrap(), name }
        };
        self.members.iter().map(log).collect()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for process in self.members.iter_mut().filter_map(|member| member.process.as_mut()) {
            _ = process.kill();
            _ = process.wait();
        }
        _ = fs::remove_dir_all(&self.folder);
    }
}

fn record(name: &str, logs: &[Log], faults: &[Fault]) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/real/logs").join(name);
    fs::create_dir_all(&folder).unwrap();
    for log in logs {
        let file = File::create(folder.join(format!("{}.gz", log.name))).unwrap();
        let mut encoder = GzEncoder::new(file, Compression::best());
        encoder.write_all(log.text.as_bytes()).and_then(|()| encoder.finish()).unwrap();
    }
    let mut rows = "fault,signal_us,next_leader,term,seen_us\n".to_owned();
    for Fault { kind, signal_us, leader, term, seen_us } in faults {
        rows += &format!("{kind},{signal_us},{leader},{},{seen_us}\n", term.unwrap_or_default());
    }
    fs::write(folder.join("faults.csv"), rows).unwrap();
}

fn run(name: &str, size: usize, options: &[&'static str], harms: &[Harm]) {
    let mut cluster = Cluster::new(name, size, options.to_vec());
    let faults: Vec<Fault> = harms.iter().map(|harm| cluster.harm(*harm)).collect();
    let logs = cluster.logs();
    if std::env::var_os("RECORD").is_some() {
        record(name, &logs, &faults);
    }
    judge(name, &logs, &faults);
}

#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn three_members_with_pre_vote() {
    let harms = [Harm::Kill, Harm::Freeze, Harm::Stop, Harm::KillWithoutMajority];
    run("etcd-3", 3, &["--logger=zap", "--pre-vote=true"], &harms);
}

#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn five_members() {
    run(
        "etcd-5",
        5,
        &["--logger=zap", "--pre-vote=true"],
        &[Harm::Kill, Harm::Kill, Harm::Freeze, Harm::Stop],
    );
}

/// Up to version 3.4, the usual log is plain text, with whole seconds for the lines about Raft.
#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn three_members_with_the_usual_log_and_without_pre_vote() {
    run("etcd-3-plain", 3, &["--pre-vote=false"], &[Harm::Kill, Harm::Freeze, Harm::Stop]);
}
