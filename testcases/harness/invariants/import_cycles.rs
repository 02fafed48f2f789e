//! No files need each other in a circle, so that they can be read one after the other.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use libtest_mimic::Trial;

use super::imports::Package;
use crate::harness::support::{Complaints, case, trial};

/// The circles that are there because the matter itself is recursive: their modules, and why.
const RECURSIONS: &[(&str, &str)] = &[];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("circles::only recursion makes one", in_workspace),
        trial("circles::each form is found", forms),
    ]
}

fn in_workspace(complaints: &mut Complaints) {
    let root = case::root();
    let packages = fs::read_dir(root.join("crates")).unwrap().map(|entry| entry.unwrap().path().join("src"));

    let mut found = BTreeSet::new();
    for folder in packages.chain([root.join("src"), root.join("testcases/harness")]) {
        found.extend(circles(&Package::read(&folder)));
    }

    for (circle, _) in RECURSIONS {
        complaints.check(found.remove(*circle), || format!("remove from the list: {circle}"));
    }
    for circle in found {
        complaints.add(format!("these need each other: {circle}"));
    }
}

fn forms(complaints: &mut Complaints) {
    for (code, is_circle) in [
        ("use super::b::B;", true),
        ("use crate::{c::{C, D},\n b::{self}};", true),
        ("fn f() { crate::b::f() }", true),
        ("use crate::B;", true),
        ("use crate::Shared; // crate::b", false),
    ] {
        let mut package = Package::default();
        package.add("lib.rs", "pub use b::B; use a::A; struct Shared;");
        package.add("a.rs", code);
        package.add("b/mod.rs", "use crate::a::A;");
        complaints.equal(code, &is_circle, &circles(&package).contains("a b"));
    }
}

/// Each largest group of modules that all need each other.
fn circles(package: &Package) -> BTreeSet<String> {
    let needs = package.needs();
    let reach = BTreeMap::from_iter(needs.keys().map(|module| (module.as_str(), reached(&needs, module))));
    let mut circles = BTreeSet::new();
    for (module, others) in reach.iter().filter(|(module, others)| others.contains(*module)) {
        let members = others.iter().copied().filter(|other| reach[other].contains(module));
        circles.insert(Vec::from_iter(members).join(" "));
    }
    circles
}

fn reached<'n>(needs: &'n BTreeMap<String, BTreeSet<String>>, start: &'n str) -> BTreeSet<&'n str> {
    let (mut all, mut open) = (BTreeSet::new(), vec![start]);
    while let Some(module) = open.pop() {
        open.extend(needs[module].iter().map(String::as_str).filter(|other| all.insert(*other)));
    }
    all
}
