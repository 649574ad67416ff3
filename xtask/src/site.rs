//! A small server for the built page.
//!
//! It serves the files of one folder under one path, as a static host does. It does not list folders, serves
//! no files outside the folder, and can be reached only from this machine.
//!
//! It serves only tests and `cargo xtask serve`. A library such as `tiny_http` would save less than 100 lines.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use crate::failure::{Failure, OrFail, Outcome};

/// Headers that isolate the page from other origins. Only then is the browser's clock precise.
pub const ISOLATION: [&str; 2] =
    ["Cross-Origin-Opener-Policy: same-origin", "Cross-Origin-Embedder-Policy: require-corp"];

const HTML: &str = "text/html; charset=utf-8";
/// The name of [`Site::first_script`] in the pages.
const FIRST_SCRIPT: &str = "first-script.js";
/// Switches the offline cache off, so that each visit gets its files from this server.
const NO_SERVICE_WORKER: &str = "delete Navigator.prototype.serviceWorker;";

/// The settings of the server.
#[derive(Clone, Debug)]
pub struct Site {
    pub folder: PathBuf,
    /// The path under which the folder is served. It starts and ends with a slash.
    pub under: String,
    /// Additional headers of all responses.
    pub headers: Vec<String>,
    /// A script that runs before the scripts of each page. With it, the site has no offline cache.
    pub first_script: Option<&'static str>,
    /// While this is set, the server does not respond, as if there were no network.
    pub down: Arc<AtomicBool>,
    /// While this is locked, a request for a missing file waits, because a build may still add the file.
    pub building: Arc<Mutex<()>>,
}

/// A running server. It stops when the program ends.
#[derive(Clone, Debug)]
pub struct Running {
    address: SocketAddr,
    under: String,
}

impl Running {
    pub fn url(&self) -> String {
        format!("http://{}{}", self.address, self.under)
    }
}

impl Site {
    /// Serves a folder at the root path.
    pub fn new(folder: impl Into<PathBuf>) -> Self {
        Self {
            folder: folder.into(),
            under: "/".to_owned(),
            headers: Vec::new(),
            first_script: None,
            down: Arc::default(),
            building: Arc::default(),
        }
    }

    /// Starts to serve at a port of this machine. With port 0, the system chooses a free port.
    pub fn start(self, port: u16) -> Outcome<Running> {
        if !self.folder.join("index.html").is_file() {
            return Err(Failure::new("there is no built page to serve")
                .at(self.folder.display())
                .advice("run `cargo xtask build`"));
        }
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
            Failure::new(format!("cannot listen: {error}"))
                .at(format!("port {port} of this machine"))
                .advice("choose another with --port")
        })?;
        let address = listener.local_addr().or_fail("the server has no address")?;
        let running = Running { address, under: self.under.clone() };
        let site = Arc::new(self);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let site = Arc::clone(&site);
                thread::spawn(move || site.answer(&stream));
            }
        });
        Ok(running)
    }

    /// Responds to the requests of one connection, one after the other.
    fn answer(&self, stream: &TcpStream) {
        let _ = stream.set_read_timeout(Some(Duration::from_secs(30)));
        let _ = stream.set_nodelay(true);
        let headers: String = self.headers.iter().map(|header| format!("{header}\r\n")).collect();
        let mut lines = BufReader::new(stream);
        while let Some((method, target)) = read_request(&mut lines) {
            if self.down.load(Ordering::Relaxed) {
                return;
            }
            let reply = self.reply(&method, &target);
            if reply.send(stream, method == "HEAD", &headers).is_err() {
                return;
            }
        }
    }

    fn reply(&self, method: &str, target: &str) -> Reply {
        if method != "GET" && method != "HEAD" {
            return Reply::text(405, "Method Not Allowed");
        }
        let path = decoded(target.split(['?', '#']).next().unwrap_or_default());
        let Some(path) = path.strip_prefix(self.under.as_str()) else {
            return Reply::text(404, "Not Found");
        };
        if let Some(script) = self.first_script
            && path == FIRST_SCRIPT
        {
            let body = format!("{NO_SERVICE_WORKER}\n{script}").into();
            return Reply { status: 200, kind: kind(Path::new(path)), body };
        }
        match self.file(path).and_then(|file| Some((self.read(&file)?, kind(&file)))) {
            Some((body, kind)) if kind == HTML && self.first_script.is_some() => {
                let tag = format!("<head><script src=\"{}{FIRST_SCRIPT}\"></script>", self.under);
                let page = String::from_utf8_lossy(&body).replacen("<head>", &tag, 1);
                Reply { status: 200, kind, body: page.into() }
            }
            Some((body, kind)) => Reply { status: 200, kind, body },
            None => Reply::text(404, "Not Found"),
        }
    }

    fn read(&self, file: &Path) -> Option<Vec<u8>> {
        if let Ok(content) = fs::read(file) {
            return Some(content);
        }
        let _after_build = self.building.lock();
        fs::read(file).ok()
    }

    /// The file for a path relative to `under`. `None` for paths that leave the folder.
    fn file(&self, path: &str) -> Option<PathBuf> {
        let path = Path::new(path);
        if !path.components().all(|part| matches!(part, Component::Normal(_))) {
            return None;
        }
        let file = self.folder.join(path);
        Some(if file.is_dir() { file.join("index.html") } else { file })
    }
}

struct Reply {
    status: u16,
    kind: &'static str,
    body: Vec<u8>,
}

impl Reply {
    fn text(status: u16, text: &str) -> Self {
        Self { status, kind: "text/plain; charset=utf-8", body: text.as_bytes().to_vec() }
    }

    fn send(&self, mut stream: &TcpStream, head_only: bool, headers: &str) -> std::io::Result<()> {
        let reason = if self.status == 200 { "OK" } else { "No" };
        let head = format!(
            "HTTP/1.1 {} {reason}\r\nContent-Type: {}\r\nContent-Length: {}\r\nCache-Control: no-store\r\n{headers}\r\n",
            self.status,
            self.kind,
            self.body.len(),
        );
        stream.write_all(head.as_bytes())?;
        if !head_only {
            stream.write_all(&self.body)?;
        }
        stream.flush()
    }
}

/// The method and the target of the next request. The headers are ignored.
fn read_request(lines: &mut impl BufRead) -> Option<(String, String)> {
    let mut first = String::new();
    lines.read_line(&mut first).ok().filter(|&length| length > 0)?;
    let mut words = first.split_whitespace();
    let request = (words.next()?.to_owned(), words.next()?.to_owned());
    let mut header = String::new();
    while lines.read_line(&mut header).ok()? > 2 {
        header.clear();
    }
    Some(request)
}

/// Decodes `%20` and similar codes in a path.
fn decoded(path: &str) -> String {
    let mut bytes = Vec::with_capacity(path.len());
    let mut rest = path.as_bytes();
    while let [first, after @ ..] = rest {
        if *first == b'%'
            && let Some(byte) = two_digits(after)
        {
            bytes.push(byte);
            rest = &after[2..];
        } else {
            bytes.push(*first);
            rest = after;
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn two_digits(text: &[u8]) -> Option<u8> {
    let digits = str::from_utf8(text.get(..2)?).ok()?;
    u8::from_str_radix(digits, 16).ok()
}

fn kind(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => HTML,
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("json" | "webmanifest") => "application/json",
        Some("txt") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn during_a_build_only_requests_for_missing_files_wait() {
        let folder = std::env::temp_dir().join(format!("recraft-site-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("index.html"), "page").unwrap();
        let site = Site::new(&folder);
        thread::scope(|threads| {
            let building = site.building.lock();
            let worker = threads.spawn(|| site.reply("GET", "/worker.js"));
            let unknown = threads.spawn(|| site.reply("GET", "/unknown.js"));
            assert_eq!(site.reply("GET", "/").body, b"page");
            // A server that does not wait would answer in this time.
            thread::sleep(Duration::from_millis(50));
            fs::write(folder.join("staged"), "worker").unwrap();
            fs::rename(folder.join("staged"), folder.join("worker.js")).unwrap();
            drop(building);
            assert_eq!(worker.join().unwrap().body, b"worker");
            assert_eq!(unknown.join().unwrap().status, 404);
        });
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn paths_are_decoded() {
        assert_eq!(decoded("/a%20b/%C3%BC"), "/a b/ü");
        assert_eq!(decoded("/100%"), "/100%");
    }

    #[test]
    fn nothing_outside_the_folder_is_served() {
        let site = Site::new("/somewhere");
        assert!(site.file("../etc/passwd").is_none());
        assert!(site.file("/etc/passwd").is_none());
        assert!(site.file("page.js").is_some());
    }
}
