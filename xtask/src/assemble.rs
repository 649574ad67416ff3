//! Makes the page from `index.html`, as Trunk does.
//!
//! `index.html` and `Trunk.toml` describe the page. Trunk can follow them, and so can this module, which needs no
//! installed program: it has wasm-bindgen as a library.

use std::fs;
use std::path::Path;

use lol_html::html_content::{ContentType, Element};
use lol_html::{RewriteStrSettings, comments, element, rewrite_str};
use wasm_bindgen_cli_support::Bindgen;

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{cargo, command, run_aside};
use crate::{digest, project, setup};

const TARGET: &str = "wasm32-unknown-unknown";
const PROGRAM: &str = "recraft-lab";

/// The names of the program's files in the page.
struct Program {
    script: String,
    wasm: String,
}

/// Makes the page in an empty folder.
pub fn assemble(form: Form, folder: &Path) -> Outcome {
    let source =
        fs::read_to_string(project::root().join("index.html")).or_fail("index.html cannot be read")?;
    let program = program(form, &source, folder)?;
    let preload = pattern("pattern_preload", &program)?;
    let settings = RewriteStrSettings::new()
        .append_element_content_handler(element!("link[data-trunk]", |link| {
            Ok(follow(link, form, &program, folder)?)
        }))
        .append_element_content_handler(comments!("*", |comment| {
            comment.remove();
            Ok(())
        }))
        .append_element_content_handler(element!("head", |head| {
            head.append(&preload, ContentType::Html);
            Ok(())
        }));
    let page = rewrite_str(&source, settings).or_fail("index.html cannot be followed")?;
    fs::write(folder.join("index.html"), page).or_fail("the page cannot be written")
}

/// Compiles the program, and puts it into the folder.
fn program(form: Form, page: &str, folder: &Path) -> Outcome<Program> {
    run_aside(cargo().args([
        "build",
        "--profile",
        form.profile(),
        "--target",
        TARGET,
        "--package",
        PROGRAM,
    ]))?;
    let compiled =
        project::build_folder().join(TARGET).join(form.profile()).join(PROGRAM).with_extension("wasm");
    bind(&compiled, folder)?;
    let (script, wasm) = (folder.join(format!("{PROGRAM}.js")), folder.join(format!("{PROGRAM}_bg.wasm")));
    if form == Form::Release {
        optimise(&wasm, page)?;
    }
    // A new program has a new name, so that browsers never start it with the script of another build.
    let read = |file: &Path| fs::read(file).or_fail("the program cannot be read");
    let hash = digest::short([read(&script)?, read(&wasm)?].concat());
    let names = Program { script: format!("{PROGRAM}-{hash}.js"), wasm: format!("{PROGRAM}-{hash}_bg.wasm") };
    fs::rename(script, folder.join(&names.script)).or_fail("the program cannot be named")?;
    fs::rename(wasm, folder.join(&names.wasm)).or_fail("the program cannot be named")?;
    Ok(names)
}

/// Writes the compiled program and its JavaScript into the folder.
fn bind(compiled: &Path, folder: &Path) -> Outcome {
    eprintln!("Preparing the program for the browser");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(compiled).out_name(PROGRAM).typescript(false).omit_default_module_path(false);
    // Only the alternate form of the error has its causes.
    let written =
        bindgen.web(true).and_then(|web| web.generate(folder)).map_err(|error| format!("{error:#}"));
    written.or_fail("the program cannot be prepared for the browser")
}

/// Makes the program smaller, with the options that `index.html` gives to Trunk.
fn optimise(wasm: &Path, page: &str) -> Outcome {
    if !setup::is_optimising() {
        eprintln!(
            "wasm-opt is missing, so the program is about a third larger. Install npm, and build again."
        );
        return Ok(());
    }
    let (mut level, mut options) = (String::new(), String::new());
    let settings =
        RewriteStrSettings::new().append_element_content_handler(element!("link[rel=rust]", |link| {
            level = link.get_attribute("data-wasm-opt").unwrap_or_default();
            options = link.get_attribute("data-wasm-opt-params").unwrap_or_default();
            Ok(())
        }));
    rewrite_str(page, settings).or_fail("index.html cannot be followed")?;
    eprintln!("Making the program smaller (about 2 minutes, without any output)");
    let mut optimiser = command("wasm-opt");
    optimiser.arg("--output").arg(wasm).arg(format!("-O{level}")).args(options.split_whitespace()).arg(wasm);
    run_aside(&mut optimiser)
}

/// Does what Trunk does for one of its tags.
fn follow(link: &mut Element, form: Form, program: &Program, folder: &Path) -> Outcome {
    let rel = link.get_attribute("rel").unwrap_or_default();
    let source = project::root().join(link.get_attribute("href").unwrap_or_default());
    let place = folder.join(source.file_name().unwrap_or_default());
    match rel.as_str() {
        "inline" => {
            let styles = match form {
                Form::Release => setup::minified(&source)?,
                Form::Quick => fs::read_to_string(&source).or_fail("styles cannot be read")?,
            };
            link.replace(&format!("<style>{}</style>", styles.trim()), ContentType::Html);
        }
        "copy-file" => {
            fs::copy(&source, place).or_fail("a file cannot be copied")?;
            link.remove();
        }
        "rust" => link.replace(&pattern("pattern_script", program)?, ContentType::Html),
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
