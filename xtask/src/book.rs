//! `cargo xtask book`: builds the book in `docs/` together with the lab. It also runs every scenario in the
//! book, and checks every link.
//!
//! # Change a page of the manual
//!
//! Each part of the manual is one path, so add to an existing page. Use only the terms that `docs/guide.md` defines, and
//! do not repeat what is on screen. Give each figure an `expect` that verifies what the text claims about the moment shown.
//!
//! Put details that few readers need into a Markdown file beside the code, and link to it: the book publishes it in its
//! [appendix](book_appendix). When you remove a page, add a redirect to `docs/book.toml`.

use std::env;
use std::ffi::OsString;
use std::path::PathBuf;

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{cargo, command, run_aside};
use crate::{book_appendix, book_links, book_pages, page, project, setup};

/// The folder with the built book.
pub fn folder() -> PathBuf {
    project::root().join("target/book")
}

/// Installs the tools, builds the page if necessary, builds the book, and checks its links.
pub fn book() -> Outcome {
    setup::for_book()?;
    page::build(Form::Release)?;
    run_aside(cargo().args(["build", "--package", "mdbook-recraft"]))?;
    let mut mdbook = command("mdbook");
    mdbook.arg("build").arg(project::root().join("docs")).env("PATH", path_with_preprocessor()?);
    run_aside(&mut mdbook)?;
    build_appendix()?;
    book_pages::mend(&folder())?;
    // The figures of the book look for the lab in this folder.
    project::copy(&Form::Release.folder(), &folder().join("lab"))?;
    let wrong = book_links::broken_links(&folder())?;
    if !wrong.is_empty() {
        return Err(Failure::new(format!("links in the book lead nowhere:\n  {}", wrong.join("\n  "))));
    }
    println!("{}", folder().join("index.html").display());
    Ok(())
}

fn build_appendix() -> Outcome {
    let sources = project::root().join("target/book-appendix");
    book_appendix::write_sources(&sources)?;
    let built = folder().join(book_appendix::FOLDER);
    run_aside(command("mdbook").arg("build").arg(sources).arg("--dest-dir").arg(built))
}

/// mdBook looks for preprocessors on the PATH.
fn path_with_preprocessor() -> Outcome<OsString> {
    let tools = project::path_with_tools();
    let built = std::iter::once(project::root().join("target/debug"));
    env::join_paths(built.chain(env::split_paths(&tools))).or_fail("the PATH cannot be made")
}
