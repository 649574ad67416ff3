//! Makes the page from `index.html`, as Trunk does.
//!
//! `index.html` and `Trunk.toml` describe the page. Trunk can follow them, and so can this module, which needs no
//! installed program: it has wasm-bindgen as a library. `cargo xtask test trunk` compares the two pages.
//!
//! With only Rust installed, you would otherwise compile Trunk and wasm-bindgen first. That would double the time of the first build.

use std::cell::RefCell;
use std::fs;
use std::path::{Path, PathBuf};

use lol_html::html_content::{ContentType, Element};
use lol_html::{RewriteStrSettings, comments, element, rewrite_str};
use wasm_bindgen_cli_support::Bindgen;

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{cargo, command, run_aside};
use crate::{digest, project, setup};

const TARGET: &str = "wasm32-unknown-unknown";
pub const PACKAGE: &str = "recraft-lab";

/// The checks of a debug build would make the quick page slow and large. A profile could switch them off, too. But each
/// profile has its own folder, and would compile the libraries for macros again.
const QUICK_FLAGS: [&str; 3] = ["-Cdebug-assertions=off", "-Coverflow-checks=off", "-Ccodegen-units=16"];

/// The names of a program's files in the page.
struct Program {
    script: String,
    wasm: String,
}

/// Makes the page in an empty folder.
pub fn assemble(form: Form, folder: &Path) -> Outcome {
    let source =
        fs::read_to_string(project::root().join("index.html")).or_fail("index.html cannot be read")?;
    let compiled = compile(form)?;
    let preload = RefCell::new(String::new());
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!("link[data-trunk][rel=rust]", |link| {
            let program = program(link, form, &compiled, folder)?;
            if link.get_attribute("data-type").as_deref() == Some("worker") {
                link.remove();
                return Ok(());
            }
            let program = with_hash(&program, folder)?;
            link.replace(&pattern("pattern_script", &program)?, ContentType::Html);
            preload.replace(pattern("pattern_preload", &program)?);
            Ok(())
        }))
        .append_element_content_handler(element!("link[data-trunk]:not([rel=rust])", |link| {
            Ok(apply_link(link, folder)?)
        }))
        .append_element_content_handler(comments!("*", |comment| {
            comment.remove();
            Ok(())
        }));
    let page = rewrite_str(&source, settings).or_fail("index.html cannot be followed")?;
    let page = page.replacen("</head>", &format!("{}</head>", preload.take()), 1);
    fs::write(folder.join("index.html"), page).or_fail("the page cannot be written")
}

/// Compiles the programs of the page. Returns the folder that has them.
fn compile(form: Form) -> Outcome<PathBuf> {
    let mut build = cargo();
    build.args(["build", "--target", TARGET, "--package", PACKAGE]);
    let profile_folder = match form {
        Form::Release => {
            build.arg("--release");
            "release"
        }
        Form::Quick => {
            build.arg("--config").arg(format!("target.{TARGET}.rustflags = {QUICK_FLAGS:?}"));
            "debug"
        }
    };
    run_aside(&mut build)?;
    Ok(project::build_folder().join(TARGET).join(profile_folder))
}

/// Writes the compiled program of this tag and its JavaScript into the folder.
fn program(link: &Element, form: Form, compiled: &Path, folder: &Path) -> Outcome<Program> {
    let name = link.get_attribute("data-bin").unwrap_or_default();
    eprintln!("Preparing {name} for the browser");
    let compiled = compiled.join(&name).with_extension("wasm");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(compiled).out_name(&name).typescript(false).omit_default_module_path(false);
    // Only the alternate form of the error has its causes.
    let written =
        bindgen.web(true).and_then(|web| web.generate(folder)).map_err(|error| format!("{error:#}"));
    written.or_fail("the program cannot be prepared for the browser")?;
    let program = Program { script: format!("{name}.js"), wasm: format!("{name}_bg.wasm") };
    if let Some(level) = link.get_attribute("data-wasm-opt")
        && form == Form::Release
    {
        let options = link.get_attribute("data-wasm-opt-params").unwrap_or_default();
        optimise(&folder.join(&program.wasm), &level, &options)?;
    }
    Ok(program)
}

/// A new program has a new name, so that browsers never start it with the script of another build.
fn with_hash(program: &Program, folder: &Path) -> Outcome<Program> {
    let script = folder.join(&program.script);
    let wasm = folder.join(&program.wasm);
    let read = |file: &Path| fs::read(file).or_fail("the program cannot be read");
    let hash = digest::short([read(&script)?, read(&wasm)?].concat());
    let names = Program { script: format!("{PACKAGE}-{hash}.js"), wasm: format!("{PACKAGE}-{hash}_bg.wasm") };
    fs::rename(script, folder.join(&names.script)).or_fail("the program cannot be named")?;
    fs::rename(wasm, folder.join(&names.wasm)).or_fail("the program cannot be named")?;
    Ok(names)
}

fn optimise(wasm: &Path, level: &str, options: &str) -> Outcome {
    if !setup::is_optimising() {
        eprintln!(
            "wasm-opt is missing, so the program is about a third larger. Install npm, and build again."
        );
        return Ok(());
    }
    eprintln!("Making it smaller (this can take minutes, without any output)");
    let mut wasm_opt = command("wasm-opt");
    wasm_opt.arg("--output").arg(wasm).arg(format!("-O{level}")).arg(wasm);
    run_aside(wasm_opt.args(options.split_whitespace()))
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
fn pattern(name: &str, program: &Program) -> Outcome<String> {
    let settings =
        fs::read_to_string(project::root().join("Trunk.toml")).or_fail("Trunk.toml cannot be read")?;
    let line = settings
        .lines()
        .find_map(|line| line.strip_prefix(name)?.trim().strip_prefix("= '")?.strip_suffix('\''));
    let line = line.ok_or_else(|| Failure::new(format!("{name} is missing")).at("Trunk.toml"))?;
    Ok(line.replace("{base}", "./").replace("{js}", &program.script).replace("{wasm}", &program.wasm))
}
