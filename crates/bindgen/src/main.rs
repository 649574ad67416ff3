//! `recraft-bindgen PROGRAM.wasm FOLDER`: writes the program and its JavaScript into the folder.
//!
//! This is not a part of `xtask`, because it takes a minute to compile, and only a build of the page needs it.

use std::env;
use std::error::Error;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    let [program, folder] = &arguments[..] else {
        return Err("usage: recraft-bindgen PROGRAM.wasm FOLDER".into());
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(program).out_name("recraft-lab").typescript(false).omit_default_module_path(false);
    Ok(bindgen.web(true)?.generate(folder)?)
}
