//! Tells the program into which languages the lab is translated. So a new translation needs no change of the code.

use std::fs;

fn main() {
    const LOCALES: &str = "../../../locales";
    println!("cargo::rerun-if-changed={LOCALES}");
    let files = fs::read_dir(LOCALES).expect("the project has translations").flatten();
    let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
    let mut languages: Vec<String> =
        names.filter_map(|name| Some(name.strip_suffix(".po")?.to_owned())).collect();
    languages.sort();
    println!("cargo::rustc-env=RECRAFT_TRANSLATIONS={}", languages.join(" "));
}
