//! A stored lab and its host: edits, newer builds, and a port that another project uses later.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use recraft_e2e::{OrFail, Outcome, Page, copy_of_the_page, generators, in_each_browser};
use xtask::process::command;
use xtask::{offline, project};

use super::keeping::{crash, load_again, reload};
use super::offline::{go, run_a_search, serve, wait_for_worker};
use super::sites::{install, npx, sources, write};

fn replace_in(file: &Path, old: &str, new: &str) -> Outcome {
    let text = fs::read_to_string(file).or_fail("a file of the lab cannot be read")?;
    assert!(text.contains(old), "{} has no {old}", file.display());
    fs::write(file, text.replace(old, new)).or_fail("a file of the lab cannot be changed")
}

/// A copy of the page as a build of its own: its program has this name, and its scripts and pages say it.
fn build(test: &str, name: &str) -> Outcome<PathBuf> {
    let folder = copy_of_the_page(&format!("{test}-{name}"))?;
    let files = project::files(&folder)?;
    let mut names = files.iter().filter_map(|file| file.file_name()?.to_str());
    let program =
        names.find(|it| it.starts_with("recraft-lab-") && it.ends_with("_bg.wasm")).expect("a program");
    let renamed = format!("recraft-lab-{name}_bg.wasm");
    fs::rename(folder.join(program), folder.join(&renamed)).or_fail("the program cannot be renamed")?;
    for page in ["index.html", "embed.html"] {
        replace_in(&folder.join(page), program, &renamed)?;
    }
    write(&folder, &[("build.txt", name)])?;
    // A Web Worker must get the script that fits its page.
    let script = fs::read_to_string(folder.join("many_runs.js")).or_fail("a script cannot be read")?;
    write(
        &folder,
        &[("many_runs.js", &format!("{script}\nnew BroadcastChannel('build').postMessage('{name}');"))],
    )?;
    offline::add(&folder)?;
    Ok(folder)
}

/// Edits the page as the notes on hosting in `npm/README.md` describe.
fn edit(folder: &Path, note: &str) -> Outcome {
    let script = format!("<script async src=\"results.js\" data-note=\"{note}\"></script></head>");
    replace_in(&folder.join("index.html"), "</head>", &script)?;
    write(folder, &[("results.js", "")])
}

/// Replaces all files of a site.
fn deploy(build: &Path, site: &Path) -> Outcome {
    fs::remove_dir_all(site).or_fail("the site cannot be emptied")?;
    project::copy(build, site)
}

/// The build of the page, and that of a file which it loads only now.
fn builds(page: &Page) -> Outcome<[String; 2]> {
    page.script(
        "const page = /recraft-lab-(\\w+)_bg/.exec(document.querySelector('script[data-wasm]').dataset.wasm)[1];
         return fetch('build.txt').then((response) => response.text()).then((file) => [page, file]);",
    )
}

fn note(page: &Page) -> Outcome<String> {
    page.script("return document.querySelector('script[data-note]')?.dataset.note ?? '';")
}

fn caches(page: &Page) -> Outcome<Vec<String>> {
    page.script("return caches.keys();")
}

fn wait_for_stored_edit(page: &Page) -> Outcome {
    page.wait_until("the edit is stored", || {
        page.script(
            "return fetch('index.html').then((it) => it.text()).then((html) => html.includes('results.js'));",
        )
    })
}

fn accept_update(page: &Page) -> Outcome {
    page.find("#update-accept")?;
    load_again(page, || page.script("document.querySelector('#update-accept').click();"))
}

#[test]
fn a_second_build_replaces_an_edited_one_and_works_offline() {
    in_each_browser(|page| {
        let (site, second) = (build("update", "first")?, build("update", "second")?);
        edit(&site, "one")?;
        edit(&second, "two")?;
        let down = Arc::default();
        let url = format!("{}?preset=three&seed=3", serve(&site, &down)?.url());
        go(page, &url)?;
        wait_for_worker(page, "active")?;
        crash(page, 2)?;

        deploy(&second, &site)?;
        reload(page)?;
        assert_eq!(builds(page)?, ["first", "first"]);
        assert_eq!(note(page)?, "one");
        crash(page, 3)?;
        accept_update(page)?;
        assert_eq!(builds(page)?, ["second", "second"]);

        down.store(true, Ordering::Relaxed);
        reload(page)?;
        assert_eq!(builds(page)?, ["second", "second"]);
        assert_eq!(note(page)?, "two");
        page.find("#outline-n2[data-role=down]")?;
        page.find("#outline-n3[data-role=down]")?;
        page.wait_until("the first build is deleted", || Ok(caches(page)?.len() == 1))?;
        assert!(page.all("#update")?.is_empty());
        // Without a network, the browser reports the host's own script.
        page.forget_reports()
    });
}

#[test]
#[ignore = "soak"]
fn another_tab_keeps_its_build_until_it_reloads() {
    in_each_browser(|page| {
        let (site, second) = (build("tabs", "first")?, build("tabs", "second")?);
        let url = format!("{}?preset=three&seed=3", serve(&site, &Arc::default())?.url());
        go(page, &url)?;
        wait_for_worker(page, "active")?;
        reload(page)?;
        deploy(&second, &site)?;
        page.in_other_tab(|other| {
            go(other, &url)?;
            accept_update(other)?;
            assert_eq!(builds(other)?, ["second", "second"]);
            // The worker deletes the caches that it no longer needs at the same time as it renews the page.
            edit(&site, "later")?;
            reload(other)?;
            wait_for_stored_edit(other)
        })?;
        page.find("#update-accept")?;
        page.script::<()>(
            "new BroadcastChannel('build').onmessage = ({ data }) => (window.buildOfWorker = data);",
        )?;
        run_a_search(page)?;
        assert_eq!(page.script::<String>("return window.buildOfWorker;")?, "first");
        assert_eq!(builds(page)?, ["first", "first"]);
        reload(page)?;
        assert_eq!(builds(page)?, ["second", "second"]);
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn a_later_edit_reaches_a_returning_visitor() {
    in_each_browser(|page| {
        let site = build("edit", "first")?;
        go(page, &serve(&site, &Arc::default())?.url())?;
        wait_for_worker(page, "active")?;
        edit(&site, "later")?;
        reload(page)?;
        wait_for_stored_edit(page)?;
        reload(page)?;
        assert_eq!(note(page)?, "later");
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn an_incomplete_build_is_not_stored_and_a_complete_one_comes_by_itself() {
    in_each_browser(|page| {
        let (site, second) = (build("half", "first")?, build("half", "second")?);
        let read = |name| fs::read_to_string(site.join(name)).or_fail("a file of the lab cannot be read");
        let earlier = [("index.html", read("index.html")?), ("build.txt", read("build.txt")?)];
        let url = serve(&site, &Arc::default())?.url();
        go(page, &url)?;
        wait_for_worker(page, "active")?;
        for (name, text) in &earlier {
            deploy(&second, &site)?;
            write(&site, &[(name, text)])?;
            // The files that a failed attempt has stored would not be fetched again.
            page.script::<()>("return caches.keys().then((names) => Promise.all(names.slice(1).map((name) => caches.delete(name)))).then(() => {});")?;
            go(page, &url)?;
            page.find("#update")?;
            let waits = "return navigator.serviceWorker.getRegistration().then((it) => Boolean(it.waiting));";
            assert!(!page.script::<bool>(waits)?, "{name}");
            assert_eq!(builds(page)?, ["first", "first"]);
        }

        deploy(&second, &site)?;
        go(page, &url)?;
        wait_for_worker(page, "waiting")?;
        page.wait_until("the newer page", || {
            // Without the `unload` handler, Firefox would keep the page in memory for its Back button.
            page.script::<()>("addEventListener('unload', () => {});")?;
            page.go_to("about:blank")?;
            go(page, &url)?;
            Ok(builds(page)? == ["second", "second"])
        })?;
        page.forget_reports()
    });
}

#[test]
#[ignore = "soak"]
fn a_build_that_does_not_arrive_whole_leaves_the_stored_lab() {
    in_each_browser(|page| {
        let (site, second) = (build("dropped", "first")?, build("dropped", "second")?);
        fs::remove_file(second.join("log_reader_bg.wasm")).or_fail("a file cannot be removed")?;
        let down = Arc::default();
        let lab = serve(&site, &down)?.url();
        go(page, &lab)?;
        wait_for_worker(page, "active")?;
        deploy(&second, &site)?;
        reload(page)?;
        page.find("#update-accept")?.click()?;
        page.wait_for_text("The new version could not be loaded.")?;
        down.store(true, Ordering::Relaxed);
        // This is how a host that shortens URLs names the page of an embedded lab.
        page.go_to(&format!("{lab}embed"))?;
        assert_eq!(builds(page)?, ["first", "first"]);

        down.store(false, Ordering::Relaxed);
        deploy(&build("dropped", "second")?, &site)?;
        go(page, &lab)?;
        accept_update(page)?;
        assert_eq!(builds(page)?, ["second", "second"]);
        page.forget_reports()
    });
}

#[test]
#[ignore = "soak"]
fn the_tab_of_a_first_visit_gets_the_offer_when_the_reader_returns() {
    in_each_browser(|page| {
        let (site, second) = (build("return", "first")?, build("return", "second")?);
        go(page, &serve(&site, &Arc::default())?.url())?;
        wait_for_worker(page, "active")?;
        deploy(&second, &site)?;
        page.script::<()>("document.dispatchEvent(new Event('visibilitychange'));")?;
        accept_update(page)?;
        assert_eq!(builds(page)?, ["second", "second"]);
        Ok(())
    });
}

/// A server in a program of its own, so that its port becomes free when it is dropped.
struct Server {
    program: Child,
    port: String,
}

impl Server {
    /// The first line that the program prints must end with its URL.
    fn start(mut command: Command) -> Outcome<Self> {
        let mut program = command.stdout(Stdio::piped()).spawn().or_fail("Node does not start")?;
        let line = program.stdout.as_mut().and_then(|out| BufReader::new(out).lines().next()?.ok());
        let line = line.unwrap_or_default();
        let port = line.trim_end_matches('/').rsplit(':').next().unwrap_or_default().to_owned();
        Ok(Self { program, port })
    }

    fn of_folder(folder: &Path, port: &str) -> Outcome<Self> {
        const SCRIPT: &str = "
            const [, folder, port] = process.argv;
            const server = require('node:http').createServer((request, response) => require('serve-handler')(request, response, { public: folder }));
            server.listen(port, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}/`));";
        let mut node = command("node");
        node.args(["-e", SCRIPT]).arg(folder).arg(port).current_dir(generators::installed("bundlers"));
        Self::start(node)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

#[test]
fn npx_removes_a_stored_lab_and_leaves_its_port_to_other_projects() {
    const IS_CLEAN: &str = "
        return Promise.all([navigator.serviceWorker.getRegistrations(), caches.keys()]).then((lists) => lists.flat().length === 0);";
    in_each_browser(|page| {
        let folder = sources("bundlers", "port")?;
        install(&folder)?;
        write(
            &folder,
            &[("other/index.html", "<link rel=icon href='data:,'><h1 id=other>Another project</h1>")],
        )?;

        let earlier = Server::of_folder(&build("port", "first")?, "0")?;
        let port = earlier.port.clone();
        let url = format!("http://127.0.0.1:{port}/");
        go(page, &url)?;
        wait_for_worker(page, "active")?;
        drop(earlier);

        let lab = Server::start(npx(&folder, &format!("npx ./recraft-lab.tgz --no-open --port {port}")))?;
        go(page, &url)?;
        page.wait_until("the stored lab is removed", || page.script(IS_CLEAN))?;
        // This visit is the first one that gets its page from `npx`. The page itself would register its worker only later.
        go(page, &url)?;
        page.script::<()>("return navigator.serviceWorker.register('offline.js').then(() => {});")?;
        page.wait_until("the lab stores nothing", || page.script(IS_CLEAN))?;
        drop(lab);

        let _other = Server::of_folder(&folder.join("other"), &port)?;
        page.go_to(&url)?;
        page.find("#other")?;
        page.forget_reports()
    });
}
