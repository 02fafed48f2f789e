//! Which files of a package need which others.
//!
//! A file needs those whose items it names. What the modules around it define is left out: a `mod.rs` has the
//! types that the files of its folder share.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use crate::harness::support::case;

/// The parts of `a::b::C`.
type Path = Vec<String>;

/// The paths that each module names.
#[derive(Default)]
pub(super) struct Package(BTreeMap<Path, Vec<Path>>);

impl Package {
    pub(super) fn read(folder: &std::path::Path) -> Package {
        let mut package = Package::default();
        for file in case::files_below(folder) {
            let name = file.strip_prefix(folder).unwrap().to_string_lossy().replace('\\', "/");
            if name.ends_with(".rs") && !name.ends_with("tests.rs") {
                package.add(&name, &fs::read_to_string(&file).unwrap());
            }
        }
        package
    }

    pub(super) fn add(&mut self, file: &str, text: &str) {
        let parts = file.trim_end_matches(".rs").split('/').filter(|part| !["mod", "lib"].contains(part));
        let product = text.split("\n#[cfg(test)]\nmod tests {").next().unwrap();
        let code = Vec::from_iter(product.lines().filter_map(|line| line.split("//").next())).join(" ");
        // The harness is read as a package of its own, so its paths must start at its folder.
        let code = code.replace("crate::harness::", "crate::");
        self.0.insert(parts.map(str::to_owned).collect(), paths(&code));
    }

    /// The module to which `path` leads from `start`, also through the `use` of another one.
    fn resolve(&self, start: &Path, path: &Path) -> Path {
        let mut module = start.clone();
        for part in path {
            let child = [&module[..], std::slice::from_ref(part)].concat();
            match part.as_str() {
                "crate" => module.clear(),
                "super" => _ = module.pop(),
                _ if self.0.contains_key(&child) => module = child,
                _ if module == *start => break,
                _ => {
                    let import =
                        self.0.get(&module).into_iter().flatten().find(|own| own.last() == Some(part));
                    return import
                        .map_or(module.clone(), |own| self.resolve(&module, &own[..own.len() - 1].to_vec()));
                }
            }
        }
        module
    }

    /// The modules that each module needs, as `a::b`.
    pub(super) fn needs(&self) -> BTreeMap<String, BTreeSet<String>> {
        let mut needs = BTreeMap::new();
        for (module, paths) in &self.0 {
            let named = paths.iter().map(|path| self.resolve(module, path));
            let others = named.filter(|other| !module.starts_with(other)).map(|other| other.join("::"));
            needs.insert(module.join("::"), BTreeSet::from_iter(others));
        }
        needs
    }
}

/// The paths in `code`, with one for each item of `a::{b, c}`.
fn paths(code: &str) -> Vec<Path> {
    let is_end = |c: char| !c.is_alphanumeric() && !"_:".contains(c);
    let (mut paths, mut groups) = (Vec::new(), Vec::new());
    for token in code.split_inclusive(is_end) {
        let name = token.trim_end_matches(is_end);
        if token.ends_with("::{") {
            groups.push(name);
        } else if name.contains("::") || (!name.is_empty() && !groups.is_empty()) {
            paths.push((groups.concat() + name).split("::").map(str::to_owned).collect());
        }
        if token.ends_with('}') {
            groups.pop();
        }
    }
    paths
}
