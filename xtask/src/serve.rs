//! `cargo xtask serve`: builds and serves the page.

use std::fs;
use std::thread;
use std::time::{Duration, SystemTime};

use lol_html::html_content::ContentType;
use lol_html::{RewriteStrSettings, element, rewrite_str};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::page_sources::Sources;
use crate::site::{Running, Site};
use crate::{page, setup};

/// The first port to try if the user has not chosen one.
const USUAL_PORT: u16 = 8080;

/// Reloads the page after each build.
const RELOADING: &str = include_str!("reload.js");

/// Builds the page, and serves it until the user stops it. With `watch`, it is built again after each change, and
/// open pages reload.
pub fn serve(port: Option<u16>, watch: bool) -> Outcome {
    setup::for_page(Form::Quick)?;
    let mut sources = Sources::find()?;
    let mut built = sources.last_change();
    let site = Site::new(Form::Quick.folder());
    let mut running = None;
    let outcome = build(&site, || {
        if watch {
            reload_after_builds()?;
        }
        let server = start(&site, port)?;
        println!("\n  ReCraft Lab is at  {}\n  Ctrl-C stops it.\n", server.url());
        running = Some(server);
        Ok(())
    });
    let Some(server) = running else { return outcome };
    // The output of the workers' build can push the URL out of the terminal.
    match outcome {
        Ok(()) => eprintln!("The build is complete. Serving {}", server.url()),
        Err(failure) => eprintln!("error: {failure}\nServing {} without its workers.", server.url()),
    }
    loop {
        if watch {
            build_if_changed(&mut built, sources.last_change(), || build_again(&site, &mut sources));
            thread::sleep(Duration::from_millis(300));
        } else {
            thread::park();
        }
    }
}

/// Builds the page. A browser that asks for a worker too early waits for it.
fn build(site: &Site, show: impl FnOnce() -> Outcome) -> Outcome {
    let _building = site.building.lock();
    page::build_and_show(Form::Quick, show)
}

fn start(site: &Site, port: Option<u16>) -> Outcome<Running> {
    let mut last = Failure::new("no port was tried");
    for port in port.map_or(USUAL_PORT..=USUAL_PORT + 19, |port| port..=port) {
        match site.clone().start(port) {
            Ok(running) => return Ok(running),
            Err(failure) => last = failure,
        }
    }
    Err(last)
}

/// Builds if the sources have changed since the last build began. A change during a build belongs to the next one, so
/// the time of the last change is read first.
fn build_if_changed<T: PartialEq>(built: &mut T, changed: T, build: impl FnOnce()) {
    if changed != *built {
        *built = changed;
        build();
    }
}

/// Builds the page again. A mistake in the sources is only printed: the next change may correct it.
fn build_again(site: &Site, sources: &mut Sources) {
    // The change may have added a crate.
    if let Ok(found) = Sources::find() {
        *sources = found;
    }
    if let Err(failure) = build(site, reload_after_builds) {
        eprintln!("{failure}");
    }
}

/// Adds a script that reloads the page when it was built again.
fn reload_after_builds() -> Outcome {
    let folder = Form::Quick.folder();
    let built = SystemTime::UNIX_EPOCH.elapsed().or_fail("the clock of this machine is wrong")?.as_millis();
    fs::write(folder.join("built.txt"), built.to_string()).or_fail("the build cannot be noted")?;
    fs::write(folder.join("reload.js"), RELOADING).or_fail("the page cannot be changed")?;
    let index = folder.join("index.html");
    let page = fs::read_to_string(&index).or_fail("the built page cannot be read")?;
    if page.contains("reload.js") {
        return Ok(());
    }
    let settings = RewriteStrSettings::new().append_element_content_handler(element!("body", |body| {
        body.append("<script type=\"module\" src=\"./reload.js\"></script>", ContentType::Html);
        Ok(())
    }));
    let page = rewrite_str(&page, settings).or_fail("the page cannot be changed")?;
    fs::write(index, page).or_fail("the page cannot be changed")
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::build_if_changed;

    #[test]
    fn a_change_during_a_build_starts_another_build() {
        let (saves, builds) = (Cell::new(1), Cell::new(0));
        let mut built = 0;
        for _ in 0..4 {
            build_if_changed(&mut built, saves.get(), || {
                builds.set(builds.get() + 1);
                // The user saves a file while the first build runs.
                saves.set(2);
            });
        }
        assert_eq!(builds.get(), 2);
    }
}
