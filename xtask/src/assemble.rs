//! Makes the page from `index.html`, as Trunk does.
//!
//! `index.html` and `Trunk.toml` describe the page. Trunk can follow them, and so can this module, which needs no
//! installed program: it has wasm-bindgen as a library. `cargo xtask test trunk` compares the two pages.
//!
//! With only Rust installed, you would otherwise compile Trunk and wasm-bindgen first. That would double the time of the first build.

use std::cell::RefCell;
use std::fs;
use std::path::Path;

use lol_html::html_content::{ContentType, Element};
use lol_html::{RewriteStrSettings, comments, element, rewrite_str};
use wasm_bindgen_cli_support::Bindgen;

use crate::compile::{self, PACKAGE};
use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{command, run_aside};
use crate::{digest, project, setup};

/// A program of the page, as its tag in `index.html` describes it.
pub struct Program {
    pub name: String,
    /// The arguments for wasm-opt, if the release page uses it.
    optimisation: Option<String>,
}

/// The names of a program's files in the page.
struct Files {
    script: String,
    wasm: String,
}

/// Makes the page in an empty folder, with its main program, which must be compiled. The workers are left out.
pub fn assemble(form: Form, folder: &Path) -> Outcome {
    let preload = RefCell::new(String::new());
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!("link[data-trunk][rel=rust]", |link| {
            if link.get_attribute("data-type").as_deref() == Some("worker") {
                link.remove();
                return Ok(());
            }
            let files = with_hash(&Program::of(link).write(form, folder)?, folder)?;
            link.replace(&pattern("pattern_script", &files)?, ContentType::Html);
            preload.replace(pattern("pattern_preload", &files)?);
            Ok(())
        }))
        .append_element_content_handler(element!("link[data-trunk]:not([rel=rust])", |link| {
            Ok(apply_link(link, folder)?)
        }))
        .append_element_content_handler(comments!("*", |comment| {
            comment.remove();
            Ok(())
        }));
    let page = rewrite_str(&source()?, settings).or_fail("index.html cannot be followed")?;
    let page = page.replacen("</head>", &format!("{}</head>", preload.take()), 1);
    fs::write(folder.join("index.html"), page).or_fail("the page cannot be written")
}

/// The programs that the page loads on request.
pub fn workers() -> Outcome<Vec<Program>> {
    let mut workers = Vec::new();
    let settings = RewriteStrSettings::new().append_element_content_handler(element!(
        "link[data-type=worker]",
        |link| {
            workers.push(Program::of(link));
            Ok(())
        }
    ));
    rewrite_str(&source()?, settings).or_fail("index.html cannot be followed")?;
    Ok(workers)
}

/// Writes the compiled workers into the folder.
pub fn add_workers(workers: &[Program], form: Form, folder: &Path) -> Outcome {
    for worker in workers {
        worker.write(form, folder)?;
    }
    Ok(())
}

fn source() -> Outcome<String> {
    fs::read_to_string(project::root().join("index.html")).or_fail("index.html cannot be read")
}

impl Program {
    fn of(link: &Element) -> Self {
        let options = link.get_attribute("data-wasm-opt-params").unwrap_or_default();
        Self {
            name: link.get_attribute("data-bin").unwrap_or_default(),
            optimisation: link.get_attribute("data-wasm-opt").map(|level| format!("-O{level} {options}")),
        }
    }

    /// Writes the compiled program and its JavaScript into the folder.
    fn write(&self, form: Form, folder: &Path) -> Outcome<Files> {
        let name = &self.name;
        eprintln!("Preparing {name} for the browser");
        let mut bindgen = Bindgen::new();
        bindgen.input_path(compile::output(form, name));
        bindgen.out_name(name).typescript(false).omit_default_module_path(false);
        // Only the alternate form of the error has its causes.
        let written =
            bindgen.web(true).and_then(|web| web.generate(folder)).map_err(|error| format!("{error:#}"));
        written.or_fail("the program cannot be prepared for the browser")?;
        let files = Files { script: format!("{name}.js"), wasm: format!("{name}_bg.wasm") };
        if let Some(arguments) = &self.optimisation
            && form == Form::Release
        {
            optimise(&folder.join(&files.wasm), arguments)?;
        }
        Ok(files)
    }
}

/// A new program has a new name, so that browsers never start it with the script of another build.
fn with_hash(program: &Files, folder: &Path) -> Outcome<Files> {
    let script = folder.join(&program.script);
    let wasm = folder.join(&program.wasm);
    let read = |file: &Path| fs::read(file).or_fail("the program cannot be read");
    let hash = digest::short([read(&script)?, read(&wasm)?].concat());
    let names = Files { script: format!("{PACKAGE}-{hash}.js"), wasm: format!("{PACKAGE}-{hash}_bg.wasm") };
    fs::rename(script, folder.join(&names.script)).or_fail("the program cannot be named")?;
    fs::rename(wasm, folder.join(&names.wasm)).or_fail("the program cannot be named")?;
    Ok(names)
}

fn optimise(wasm: &Path, arguments: &str) -> Outcome {
    if !setup::is_optimising() {
        eprintln!(
            "wasm-opt is missing, so the program is about a third larger. Install npm, and build again."
        );
        return Ok(());
    }
    eprintln!("Making it smaller (this can take minutes, without any output)");
    let mut wasm_opt = command("wasm-opt");
    wasm_opt.arg("--output").arg(wasm).arg(wasm);
    run_aside(wasm_opt.args(arguments.split_whitespace()))
}

/// Does what Trunk does for a tag that names a file.
pub(crate) fn apply_link(link: &mut Element, folder: &Path) -> Outcome {
    let rel = link.get_attribute("rel").unwrap_or_default();
    let source = project::root().join(link.get_attribute("href").unwrap_or_default());
    let place = folder.join(source.file_name().unwrap_or_default());
    match rel.as_str() {
        "inline" => {
            let styles = fs::read_to_string(&source).or_fail("styles cannot be read")?;
            link.replace(&format!("<style>{}</style>", styles.trim()), ContentType::Html);
        }
        "copy-file" => {
            fs::copy(&source, place).or_fail("a file cannot be copied")?;
            link.remove();
        }
        other => {
            return Err(Failure::new(format!("a tag for Trunk is not known here: {other}"))
                .at("index.html")
                .advice("add it to xtask/src/assemble.rs"));
        }
    }
    Ok(())
}

/// A tag from `Trunk.toml`, with the names of the program's files.
fn pattern(name: &str, program: &Files) -> Outcome<String> {
    let settings =
        fs::read_to_string(project::root().join("Trunk.toml")).or_fail("Trunk.toml cannot be read")?;
    let line = settings
        .lines()
        .find_map(|line| line.strip_prefix(name)?.trim().strip_prefix("= '")?.strip_suffix('\''));
    let line = line.ok_or_else(|| Failure::new(format!("{name} is missing")).at("Trunk.toml"))?;
    Ok(line.replace("{base}", "./").replace("{js}", &program.script).replace("{wasm}", &program.wasm))
}
