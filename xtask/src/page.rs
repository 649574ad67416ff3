//! Builds the page: when it is necessary, and in which form.

use std::fs;
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::SystemTime;

use crate::failure::{OrFail, Outcome};
use crate::page_sources::{Sources, changed_at};
use crate::{assemble, compile, complete, preview, project, setup, words};

/// The two forms of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// For visitors: small, with pictures of embedded labs, and usable without a network.
    Release,
    /// For a first look and for development: the same page, built in a fraction of the time. The program is
    /// much larger.
    Quick,
}

impl Form {
    /// The folder with the built page. Only the release page goes into `dist`, where people take it from.
    pub fn folder(self) -> PathBuf {
        match self {
            Self::Release => project::root().join("dist"),
            Self::Quick => project::root().join("target/page"),
        }
    }

    /// The quick form, or else the one for visitors.
    pub fn quick_if(is_quick: bool) -> Self {
        if is_quick { Self::Quick } else { Self::Release }
    }

    /// The form with this name.
    pub fn named(name: &str) -> Option<Self> {
        [Self::Release, Self::Quick].into_iter().find(|form| form.name() == name)
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Release => "release",
            Self::Quick => "quick",
        }
    }
}

/// Builds the page, unless it was already built from the same sources with the same tools.
pub fn build(form: Form) -> Outcome {
    build_and_show(form, || Ok(()))
}

/// Builds the page, and calls `show` as soon as a browser can open it. The quick page gets its workers after that.
pub fn build_and_show(form: Form, show: impl FnOnce() -> Outcome) -> Outcome {
    let stamp = project::root().join("target").join(format!("{}-page-is-built", form.name()));
    if is_current(form, &stamp, &Sources::find()?) {
        eprintln!("The page is built already, from these sources.");
        return show();
    }
    eprintln!("Building the {} page. The first build takes much longer than later ones.", form.name());
    let _ = fs::remove_file(&stamp);
    let begin = SystemTime::now();
    match form {
        Form::Release => {
            build_release()?;
            show()?;
        }
        Form::Quick => {
            build_quick()?;
            show()?;
            add_quick_workers()?;
        }
    }
    fs::write(&stamp, built_with(form)).or_fail("the build cannot be noted")?;
    // Sources that were changed during the build belong to the next one.
    let note = fs::File::options().append(true).open(&stamp).or_fail("the build cannot be noted")?;
    note.set_modified(begin).or_fail("the build cannot be noted")
}

fn build_release() -> Outcome {
    let form = Form::Release;
    let staging = empty_staging_folder(form)?;
    let workers = assemble::workers()?;
    let mut programs = vec![compile::PACKAGE];
    programs.extend(workers.iter().map(|worker| worker.name.as_str()));
    in_parallel(|| compile::release(&programs), || words::add(&staging))?;
    in_parallel(|| assemble::assemble(form, &staging), || assemble::add_workers(&workers, form, &staging))?;
    complete::complete(form, &staging)?;
    replace_page(form, &staging)
}

/// Builds the quick page without its workers.
fn build_quick() -> Outcome {
    let form = Form::Quick;
    let staging = empty_staging_folder(form)?;
    // A small change is compiled on one processor, so another one is free for the texts.
    in_parallel(compile::quick_main, || words::add(&staging))?;
    assemble::assemble(form, &staging)?;
    complete::complete(form, &staging)?;
    replace_page(form, &staging)
}

fn add_quick_workers() -> Outcome {
    let form = Form::Quick;
    let staging = empty_staging_folder(form)?;
    let workers = assemble::workers()?;
    let names: Vec<&str> = workers.iter().map(|worker| worker.name.as_str()).collect();
    eprintln!(
        "Building the workers for logs, searches, marks and Markdown. The rest of the page works without them."
    );
    compile::quick_workers(&names)?;
    assemble::add_workers(&workers, form, &staging)?;
    for file in project::files(&staging)? {
        let destination = form.folder().join(file.file_name().unwrap_or_default());
        fs::rename(&file, destination).or_fail("a worker cannot be moved into the page")?;
    }
    Ok(())
}

/// Files are written here first, so that a browser never gets half of a file.
fn empty_staging_folder(form: Form) -> Outcome<PathBuf> {
    let staging = project::root().join("target").join(format!("{}-page-in-progress", form.name()));
    let _ = fs::remove_dir_all(&staging);
    fs::create_dir_all(&staging).or_fail("the folder for the page cannot be made")?;
    Ok(staging)
}

fn replace_page(form: Form, staging: &Path) -> Outcome {
    let folder = form.folder();
    let _ = fs::remove_dir_all(&folder);
    fs::rename(staging, &folder).or_fail("the built page cannot be moved to its place")
}

fn in_parallel(one: impl FnOnce() -> Outcome, other: impl FnOnce() -> Outcome + Send) -> Outcome {
    thread::scope(|threads| {
        let other = threads.spawn(other);
        one().and(other.join().unwrap_or_else(|panic| resume_unwind(panic)))
    })
}

fn is_current(form: Form, stamp: &Path, sources: &Sources) -> bool {
    let (Some(built), Some(changed)) = (changed_at(stamp), sources.last_change()) else { return false };
    let is_there = form.folder().join("index.html").is_file();
    is_there && changed < built && fs::read_to_string(stamp).is_ok_and(|with| with == built_with(form))
}

fn built_with(form: Form) -> String {
    match form {
        Form::Release => {
            // The help of the page links to these two.
            let links = ["RECRAFT_MANUAL", "RECRAFT_SOURCE"].map(std::env::var_os);
            format!(
                "{:?}, npm: {}, for {:?}, {links:?}",
                setup::optimiser(),
                setup::has_npm(),
                preview::lab()
            )
        }
        Form::Quick => "nothing else".to_owned(),
    }
}
