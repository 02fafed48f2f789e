//! Lists the pages of the rules, in the order of their codes, for `src/pages.rs`.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=rules");
    let mut names = Vec::new();
    for entry in fs::read_dir("rules")? {
        names.extend(
            entry?.file_name().into_string().ok().filter(|n| n.starts_with("KL") && n.ends_with(".md")),
        );
    }
    names.sort();
    let include = |name| format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/rules/{name}\")),\n");
    let list: String = names.iter().map(include).collect();
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&out).join("pages.rs"), format!("&[\n{list}]"))
}
