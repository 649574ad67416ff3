//! `cargo xtask package`: makes the packages of a release, in `target/package`.
//!
//! Their names have no version, so that a link to the latest release stays the same.

use std::fmt::Write as _;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::failure::{Failure, OrFail, Outcome};
use crate::options::{Package, Packages};
use crate::page::Form;
use crate::process::{cargo, command, output, run_aside};
use crate::{bundle, page, project, setup};

/// `index.html` names them, too. So the folder of the page has them, and so does everything that copies this folder.
pub(crate) const LICENCES: [&str; 3] = ["LICENSE-APACHE", "LICENSE-MIT", "LICENSE-WHATWG"];
/// The hook for MkDocs, which is beside the page in every package.
const HOOK: &str = "recraft_mkdocs.py";
/// The scripts with which this hook draws films.
const DRAWING: &str = "drawing";
const VERSION: &str = env!("CARGO_PKG_VERSION");

const ABOUT_THE_PAGE: &str = "\
ReCraft Lab: watch, control, break and understand Raft and ReCraft.

Copy these files to any web server, under any path, and open index.html there. On a learning platform, upload this zip as a
resource that consists of files (in Moodle: \"File\", with index.html as the main file). It reports no marks: `recraft scorm`
makes a SCORM module that does. To open the lab from disk, use recraft-lab.html instead.
";

const ABOUT_RECRAFT: &str = "\
recraft runs, draws and searches scenarios of Raft and ReCraft, and reads the logs of real clusters.

  recraft list           the scenarios and lessons that it contains
  recraft run merge      plays one of them
  recraft trace FILE     finds the rule that was broken first in the log of your cluster
  recraft test -- CMD    tests your own Raft: `recraft test --help` has the CMD for your course
  recraft open FILE      shows a trace or a scenario in your browser
  recraft --help         all commands

Keep recraft-lab.html beside the program: `recraft open` needs it.
";

/// Makes the chosen packages, and prints where they are.
pub fn package(options: &Packages) -> Outcome {
    let chosen = if options.packages.is_empty() { Package::value_variants() } else { &options.packages };
    let form = Form::quick_if(options.quick);
    setup::for_page(form)?;
    page::build(form)?;
    fs::create_dir_all(folder()).or_fail("the folder for the packages cannot be made")?;
    for package in chosen {
        let file = match package {
            Package::Npm => npm(&form.folder(), version(options.tag.as_deref()))?,
            Package::Page => page_archive(&form.folder())?,
            Package::File => write("recraft-lab.html", bundle::document(&form.folder())?.as_bytes())?,
            Package::Recraft => recraft(&form.folder())?,
        };
        let bytes = fs::metadata(&file).map_or(0, |data| data.len());
        println!("{} ({} kB)", project::shown(&file), bytes / 1000);
    }
    Ok(())
}

/// The folder with the packages.
pub fn folder() -> PathBuf {
    project::root().join("target/package")
}

fn write(name: &str, bytes: &[u8]) -> Outcome<PathBuf> {
    let place = folder().join(name);
    fs::write(&place, bytes).or_fail("a package cannot be written")?;
    Ok(place)
}

/// A file in an archive.
pub(crate) struct Entry {
    path: String,
    bytes: Vec<u8>,
    is_program: bool,
}

impl Entry {
    pub(crate) fn new(path: impl Into<String>, bytes: impl Into<Vec<u8>>) -> Self {
        Self { path: path.into(), bytes: bytes.into(), is_program: false }
    }

    fn read(path: impl Into<String>, file: &Path) -> Outcome<Self> {
        let bytes = fs::read(file).or_fail("a file for the package cannot be read");
        Ok(Self::new(path, bytes.map_err(|failure| failure.at(project::shown(file)))?))
    }

    fn mode(&self) -> u32 {
        if self.is_program { 0o755 } else { 0o644 }
    }
}

/// All files of a folder, under a path that is empty or ends with a slash.
fn entries(folder: &Path, under: &str) -> Outcome<Vec<Entry>> {
    let files = project::files(folder)?;
    let entry = |file: &PathBuf| {
        let path = file.strip_prefix(folder).unwrap_or(file).to_string_lossy().replace('\\', "/");
        Entry::read(format!("{under}{path}"), file)
    };
    files.iter().map(entry).collect()
}

pub(crate) fn licences(under: &str) -> Outcome<Vec<Entry>> {
    LICENCES.iter().map(|name| Entry::read(format!("{under}{name}"), &project::root().join(name))).collect()
}

/// The hook for MkDocs with its scripts, under a path that is empty or ends with a slash.
fn for_mkdocs(under: &str) -> Outcome<Vec<Entry>> {
    let source = project::root().join("npm");
    let mut files = entries(&source.join(DRAWING), &format!("{under}{DRAWING}/"))?;
    files.push(Entry::read(format!("{under}{HOOK}"), &source.join(HOOK))?);
    Ok(files)
}

/// The version that a tag names, or else that of the project.
fn version(tag: Option<&str>) -> &str {
    let named = tag.map(|tag| tag.strip_prefix('v').unwrap_or(tag));
    named.filter(|named| semver::Version::parse(named).is_ok()).unwrap_or(VERSION)
}

/// The package for npm, as `npm pack` writes it.
fn npm(page: &Path, version: &str) -> Outcome<PathBuf> {
    let source = project::root().join("npm");
    let mut files = entries(&source, "package/")?;
    files.retain(|entry| !["package/page.d.ts", "package/pictures.d.ts"].contains(&&*entry.path));
    for entry in &mut files {
        entry.is_program = entry.path.starts_with("package/bin/");
        if entry.path == "package/package.json" {
            entry.bytes = manifest(&entry.bytes, version)?;
        }
    }
    let html =
        serde_json::to_string(&bundle::document(page)?).or_fail("the page cannot be written as text")?;
    files.push(Entry::new("package/page.js", format!("export default {html};\n")));
    files.extend(pictures(page)?);
    for name in ["recraft-lab.js", "recraft-lab.d.ts"] {
        files.push(Entry::read(format!("package/{name}"), &page.join(name))?);
    }
    files.extend(licences("package/")?);
    files.extend(entries(page, "package/page/")?);
    files.extend(for_mkdocs("package/page/")?);
    unpack(&files, &project::root().join("target/npm")).or_fail("the npm package cannot be written")?;
    write("recraft-lab.tgz", &tar(&files)?)
}

/// npm takes the package from this folder when it installs from a git address: see `package.json`.
fn unpack(files: &[Entry], folder: &Path) -> std::io::Result<()> {
    let _ = fs::remove_dir_all(folder);
    files.iter().try_for_each(|file| {
        let place = folder.join(file.path.trim_start_matches("package/"));
        fs::create_dir_all(place.parent().unwrap_or(folder))?;
        fs::write(place, &file.bytes)
    })
}

/// The first pictures of the scenarios, each in a module of its own, so that a site loads only those that it shows.
fn pictures(page: &Path) -> Outcome<Vec<Entry>> {
    let folder = page.join("posters");
    // A quick build has no pictures.
    let files = if folder.is_dir() { project::files(&folder)? } else { Vec::new() };
    let mut modules = Vec::new();
    let mut list = String::new();
    for light in &files {
        let name = light.file_name().unwrap_or_default().to_string_lossy();
        let Some(name) = name.strip_suffix(".light.svg") else { continue };
        let read = |theme: &str| {
            let file = folder.join(format!("{name}.{theme}.svg"));
            fs::read_to_string(file).map(Value::from).or_fail("a picture of a scenario cannot be read")
        };
        let text =
            format!("export const light = {};\nexport const dark = {};\n", read("light")?, read("dark")?);
        modules.push(Entry::new(format!("package/pictures/{name}.js"), text));
        let _ = writeln!(list, "  \"{name}\": () => import(\"./pictures/{name}.js\"),");
    }
    modules.push(Entry::new("package/pictures.js", format!("export const pictures = {{\n{list}}};\n")));
    Ok(modules)
}

/// The manifest of the package, with its version and the address of its repository. This changes only one line of the text. A
/// map would sort the conditions of the exports, and Node takes the first one that fits.
fn manifest(text: &[u8], version: &str) -> Outcome<Vec<u8>> {
    const NO_VERSION: &str = r#""version": "0.0.0","#;
    let text = String::from_utf8_lossy(text);
    if !text.contains(NO_VERSION) {
        return Err(Failure::new(format!("the line {NO_VERSION} is missing")).at("npm/package.json"));
    }
    let mut lines = format!(r#""version": {},"#, json!(version));
    // GitHub sets this in workflows. npm compares it with the place from which a package is published.
    if let Ok(name) = std::env::var("GITHUB_REPOSITORY") {
        let repository = json!({ "type": "git", "url": format!("git+https://github.com/{name}.git") });
        let _ = write!(lines, "\n  \"repository\": {repository},");
    }
    Ok(text.replacen(NO_VERSION, &lines, 1).into_bytes())
}

fn page_archive(page: &Path) -> Outcome<PathBuf> {
    write("recraft-lab-page.zip", &zipped(&files_of_page_archive(page)?)?)
}

fn files_of_page_archive(page: &Path) -> Outcome<Vec<Entry>> {
    let mut files = entries(page, "")?;
    files.push(Entry::new("README.txt", ABOUT_THE_PAGE));
    files.extend(for_mkdocs("")?);
    Ok(files)
}

/// Compiles `recraft`, and packs it as usual on this system. The lab is beside it, for `recraft open`.
fn recraft(page: &Path) -> Outcome<PathBuf> {
    let system = output(command("rustc").arg("-vV"))
        .and_then(|text| Some(text.lines().find_map(|line| line.strip_prefix("host: "))?.to_owned()))
        .ok_or_else(|| Failure::new("the name of this system is unknown").at("rustc -vV"))?;
    eprintln!("Compiling recraft (the first time takes several minutes)");
    let mut build = cargo();
    build.args(["build", "--profile", "native", "--package", "recraft-cli", "--target", &system]);
    // Optimising across all crates takes minutes, and makes searches faster.
    build.env("CARGO_PROFILE_NATIVE_LTO", "true").env("CARGO_PROFILE_NATIVE_CODEGEN_UNITS", "1");
    if cfg!(target_os = "linux") {
        // With the C library inside, the program also starts on systems with an older one. It stays glibc, because the
        // allocator of musl makes searches slower.
        let flags = format!("CARGO_TARGET_{}_RUSTFLAGS", system.to_uppercase().replace('-', "_"));
        build.env(flags, "-C target-feature=+crt-static");
    }
    run_aside(&mut build)?;
    let under = format!("recraft-{system}/");
    let program = format!("recraft{}", std::env::consts::EXE_SUFFIX);
    let compiled = project::build_folder().join(&system).join("native").join(&program);
    if cfg!(target_os = "linux") {
        needs_nothing(&compiled)?;
    }
    let mut own = Entry::read(format!("{under}{program}"), &compiled)?;
    own.is_program = true;
    let mut files = vec![own, Entry::new(format!("{under}README.txt"), ABOUT_RECRAFT)];
    files.push(Entry::new(format!("{under}recraft-lab.html"), bundle::document(page)?));
    files.extend(licences(&under)?);
    if cfg!(windows) {
        write(&format!("recraft-{system}.zip"), &zipped(&files)?)
    } else {
        write(&format!("recraft-{system}.tar.gz"), &tar(&files)?)
    }
}

/// Fails if a program for Linux needs libraries of the system. They can be older where people start it.
fn needs_nothing(program: &Path) -> Outcome {
    let parts = output(
        command("readelf").env("LC_ALL", "C").args(["--dynamic", "--program-headers"]).arg(program),
    )
    .ok_or_else(|| Failure::new("the program cannot be read").at("readelf").advice("install binutils"))?;
    match parts.lines().find(|line| line.contains("(NEEDED)") || line.contains("program interpreter")) {
        Some(need) => Err(Failure::new(format!("it needs a library of the system: {}", need.trim()))
            .at(project::shown(program))),
        None => Ok(()),
    }
}

pub(crate) fn zipped(files: &[Entry]) -> Outcome<Vec<u8>> {
    let failed = "the archive cannot be written";
    let mut zip = ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for file in files {
        let options = SimpleFileOptions::default().unix_permissions(file.mode());
        zip.start_file(&file.path, options).or_fail(failed)?;
        zip.write_all(&file.bytes).or_fail(failed)?;
    }
    Ok(zip.finish().or_fail(failed)?.into_inner())
}

fn tar(files: &[Entry]) -> Outcome<Vec<u8>> {
    let failed = "the archive cannot be written";
    let mut tar = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for file in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(file.bytes.len() as u64);
        header.set_mode(file.mode());
        tar.append_data(&mut header, &file.path, &file.bytes[..]).or_fail(failed)?;
    }
    tar.into_inner().and_then(GzEncoder::finish).or_fail(failed)
}

#[cfg(test)]
mod tests {
    #[cfg(target_os = "linux")]
    use super::needs_nothing;
    use super::{Entry, LICENCES, VERSION, files_of_page_archive, manifest, tar, version};
    use crate::{assemble, bundle, offline, project, size};
    use flate2::read::GzDecoder;
    use lol_html::{RewriteStrSettings, element, rewrite_str};

    #[test]
    fn the_page_and_its_archives_have_the_licences_but_no_visit_loads_them() {
        let page = project::build_folder().join("tmp/page-with-licences");
        let _ = std::fs::remove_dir_all(&page);
        std::fs::create_dir_all(&page).unwrap();
        let copy = element!("link[data-trunk][rel=copy-file]", |link| Ok(assemble::apply_link(link, &page)?));
        let settings = RewriteStrSettings::new().append_element_content_handler(copy);
        rewrite_str(include_str!("../../index.html"), settings).unwrap();

        let stored = offline::kept(&page).unwrap();
        assert!(stored.iter().any(|(path, _)| path == "boot.js"));
        let archives = [files_of_page_archive(&page).unwrap(), bundle::files_of_zip(Vec::new()).unwrap()];
        for name in LICENCES {
            assert!(page.join(name).is_file(), "{name}");
            for files in &archives {
                assert_eq!(files.iter().filter(|file| file.path == name).count(), 1, "{name}");
            }
            assert!(stored.iter().all(|(path, _)| path != name), "{name}");
            assert_eq!(size::phase_at_start(name), None);
        }
    }

    #[test]
    fn the_npm_package_has_the_version_of_the_tag_or_else_of_the_project() {
        let written = manifest(include_bytes!("../../npm/package.json"), version(Some("v1.2.0"))).unwrap();
        let written: serde_json::Value = serde_json::from_slice(&written).unwrap();
        assert_eq!((&written["name"], &written["version"]), (&"recraft-lab".into(), &"1.2.0".into()));
        assert_eq!(version(Some("2.0.0-beta.1")), "2.0.0-beta.1");
        assert_eq!([None, Some(""), Some("spring-course"), Some("v1.2")].map(version), [VERSION; 4]);
    }

    #[test]
    fn a_git_address_gives_the_same_exports_as_the_package() {
        let read = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap();
        let from_git = read(&include_str!("../../package.json").replace("target/npm/", ""));
        let packed = read(include_str!("../../npm/package.json"));
        for field in ["name", "bin", "exports", "types", "engines"] {
            assert_eq!(from_git[field], packed[field], "{field}");
        }
        assert_eq!(from_git["version"], VERSION);
    }

    /// This test is compiled as usual, so it needs the C library of this system.
    #[test]
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    fn a_program_that_needs_a_library_of_the_system_is_not_packed() {
        let refused = needs_nothing(&std::env::current_exe().unwrap()).unwrap_err().to_string();
        assert!(refused.contains("it needs a library of the system"), "{refused}");
    }

    #[test]
    fn programs_in_an_archive_can_be_started() {
        let mut program = Entry::new("a/recraft", "program");
        program.is_program = true;
        let packed = tar(&[program, Entry::new("a/README.txt", "text")]).unwrap();
        let mut archive = tar::Archive::new(GzDecoder::new(&packed[..]));
        let modes: Vec<u32> =
            archive.entries().unwrap().map(|entry| entry.unwrap().header().mode().unwrap()).collect();
        assert_eq!(modes, [0o755, 0o644]);
    }
}
