//! `bindgen ENGINE` writes the engine and its JavaScript into `generated`.

use std::{env, error::Error};

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let engine = env::args_os().nth(1).ok_or("name the .wasm file")?;
    Ok(Bindgen::new()
        .input_path(engine)
        .web(true)?
        .typescript(true)
        .demangle(false)
        .remove_name_section(true)
        .generate("generated")?)
}
