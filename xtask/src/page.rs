//! Builds the page: when it is necessary, and in which form.

use std::fs;
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::SystemTime;

use crate::failure::{OrFail, Outcome};
use crate::page_sources::{Sources, changed_at};
use crate::{assemble, complete, preview, project, setup, words};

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

    /// How long the first build takes. Later builds need a fraction of that.
    fn first_build(self) -> String {
        setup::shown_time(match self {
            Self::Release => 480,
            Self::Quick => 120,
        })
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
    let stamp = project::root().join("target").join(format!("{}-page-is-built", form.name()));
    if is_current(form, &stamp, &Sources::find()?) {
        eprintln!("The page is built already, from these sources.");
        return Ok(());
    }
    eprintln!(
        "Building the page. The first time, this takes about {} on two processors.",
        form.first_build()
    );
    let _ = fs::remove_file(&stamp);
    let begin = SystemTime::now();
    // The old page stays until the new one is complete.
    let making = project::root().join("target").join(format!("{}-page-in-progress", form.name()));
    let _ = fs::remove_dir_all(&making);
    fs::create_dir_all(&making).or_fail("the folder for the page cannot be made")?;
    // A small change is compiled on one processor, so another one is free for the texts.
    thread::scope(|threads| {
        let texts = threads.spawn(|| words::add(&making));
        assemble::assemble(form, &making).and(texts.join().unwrap_or_else(|panic| resume_unwind(panic)))
    })?;
    complete::complete(form, &making)?;
    let folder = form.folder();
    let _ = fs::remove_dir_all(&folder);
    fs::rename(&making, &folder).or_fail("the built page cannot be moved to its place")?;
    fs::write(&stamp, built_with(form)).or_fail("the build cannot be noted")?;
    // Sources that were changed during the build belong to the next one.
    let note = fs::File::options().append(true).open(&stamp).or_fail("the build cannot be noted")?;
    note.set_modified(begin).or_fail("the build cannot be noted")
}

fn is_current(form: Form, stamp: &Path, sources: &Sources) -> bool {
    let (Some(built), Some(changed)) = (changed_at(stamp), sources.last_change()) else { return false };
    let is_there = form.folder().join("index.html").is_file();
    is_there && changed < built && fs::read_to_string(stamp).is_ok_and(|with| with == built_with(form))
}

fn built_with(form: Form) -> String {
    match form {
        Form::Release => format!("{:?} for {:?}", setup::optimiser(), preview::lab()),
        Form::Quick => "nothing else".to_owned(),
    }
}
