//! What the source code must contain and must not contain: the boundaries between modules.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use serde::Deserialize as _;

use super::{Complaints, case, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("invariants::only yaml names the YAML parser", |c| only(&["granit"], &["yaml/"], c)),
        trial("invariants::only full names miette", |c| only(&["miette"], &["output/full/snippet.rs"], c)),
        trial("invariants::only source and cli touch the outside", |c| {
            let outside = [
                "std::fs",
                "std::env::",
                "TcpStream",
                "UdpSocket",
                "std::process",
                "println!",
                "print!(",
                "eprintln!",
                "stdout()",
                "stderr()",
                "stdin()",
                "File::open",
                "use std::env",
            ];
            only(&outside, &["source/", "cli/", "main.rs"], c);
        }),
        trial("invariants::only cli writes", |c| {
            only(&["fs::write", "fs::rename", "OpenOptions"], &["cli/"], c)
        }),
        trial("invariants::nothing reads the environment of the process", |c| {
            only(&["env::var"], &["cli/check.rs"], c);
        }),
        trial("invariants::only checks of syntax see the bytes of files", bytes_in_checks),
        trial("invariants::no path of a machine", machine_paths),
        trial("invariants::every YAML file that we ship parses", shipped_yaml),
        trial("invariants::stages of loading only use those before them", order_of_stages),
    ]
}

const PACKAGES: [&str; 7] = [
    "crates/reading",
    "crates/knowledge",
    "crates/model",
    "crates/load",
    "crates/checks",
    "crates/engine",
    "",
];

/// The source files of a package, by path below `src/`, without comments and unit tests.
fn sources_of(package: &str) -> Vec<(String, Vec<(usize, String)>)> {
    let folder = case::root().join(package).join("src");
    let mut out = Vec::new();
    for path in case::files_below(&folder) {
        let name = path.strip_prefix(&folder).unwrap().to_string_lossy().replace('\\', "/");
        if !name.ends_with(".rs") || name.ends_with("tests.rs") {
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        // Unit tests are at the end of a file.
        let end = text.find("\n#[cfg(test)]\nmod tests {").unwrap_or(text.len());
        let code = |line: &str| line.split("//").next().unwrap_or("").to_owned();
        let lines = text[..end].lines().enumerate().map(|(i, l)| (i + 1, code(l))).collect();
        out.push((name, lines));
    }
    assert!(!out.is_empty(), "the sources of {package} were not found");
    out
}

/// None of `words` occurs in a source file, except in those whose path starts with one of `homes`.
fn only(words: &[&str], homes: &[&str], complaints: &mut Complaints) {
    let mut at_home = false;
    for (name, lines) in PACKAGES.into_iter().flat_map(sources_of) {
        let home = homes.iter().any(|h| name.starts_with(h));
        for (number, line) in lines {
            for word in words.iter().filter(|w| line.contains(**w)) {
                at_home |= home;
                complaints.check(home, || format!("src/{name}:{number}: `{word}`: {}", line.trim()));
            }
        }
    }
    // Otherwise the words have changed, and this test checks nothing.
    complaints.check(at_home, || format!("none of {words:?} stands in {homes:?}"));
}

/// Each module of loading only uses those above it in `lib.rs`.
fn order_of_stages(complaints: &mut Complaints) {
    let lib = fs::read_to_string(case::root().join("crates/load/src/lib.rs")).unwrap();
    let order: Vec<&str> =
        lib.lines().filter_map(|line| line.strip_prefix("mod ")?.strip_suffix(';')).collect();
    let module = |path: &str| {
        let name = path.trim_start().split(|c: char| !c.is_alphanumeric() && c != '_').next();
        order.iter().position(|module| Some(*module) == name)
    };
    let mut looked = 0;
    for (name, lines) in sources_of("crates/load") {
        let Some(own) = module(&name) else { continue };
        for (number, line) in lines {
            let Some((_, used)) = line.split_once("crate::") else { continue };
            looked += 1;
            let is_above = |path: &str| module(path).is_none_or(|other| other <= own);
            let in_order =
                used.strip_prefix('{').map_or(is_above(used), |list| list.split(',').all(is_above));
            complaints.check(in_order, || format!("{name}:{number} uses a later stage: {}", line.trim()));
        }
    }
    complaints.check(looked > 50, || format!("only {looked} uses were found"));
}

/// Where rules may see bytes: checks of syntax, builders of fixes, and what arranges findings.
const SEE_BYTES: [&str; 6] = [
    "syntax/",
    "new_lines.rs",
    "identity/missing_cluster_id.rs",
    "suppression.rs",
    "consequences.rs",
    "files/partly_seen.rs",
];

/// Checks that read bytes although loading should give them a fact or a doubt. Add none.
const STILL_SEE_BYTES: &[&str] = &[
    "address/advertised.rs",
    "address/desktop_only_host.rs",
    "address/listener_bound_to_loopback.rs",
    "address/name_on_default_network.rs",
    "clients/port_not_published.rs",
    "context.rs",
    "filled_in.rs",
    "image/wrong_variable_prefix.rs",
    "neighbours/unreachable_program/mod.rs",
    "platform/kubernetes/pod_name_as_id.rs",
    "platform/kubernetes/pod_names.rs",
    "quorum/formatted_elsewhere.rs",
    "quorum/unformatted_storage.rs",
    "replication/replication_exceeds_brokers.rs",
    "replication/transactions.rs",
    "sizes/producers_keep_default.rs",
    "startup/logins.rs",
];

fn bytes_in_checks(complaints: &mut Complaints) {
    const SIGNS: [&str; 10] = [
        "sources.file(",
        "sources.text(",
        "script::parse",
        "dotenv::parse",
        "properties::parse",
        "yaml::parse",
        "comments::blank",
        "is_mentioned",
        ".mentions(",
        "file_says",
    ];
    let mut found = Vec::new();
    for (name, lines) in sources_of("crates/checks") {
        let Some(name) = name.strip_prefix("rules/") else { continue };
        // A chain of calls may have several lines.
        let code: String = lines.iter().map(|(_, line)| line.trim()).collect();
        let Some(sign) = SIGNS.iter().find(|sign| code.contains(**sign)) else { continue };
        let is_listed = SEE_BYTES.iter().chain(STILL_SEE_BYTES).any(|home| name.starts_with(home));
        complaints.check(is_listed, || format!("rules/{name}: `{sign}`: let loading find a fact or a doubt"));
        found.push(name.to_owned());
    }
    for listed in SEE_BYTES.iter().chain(STILL_SEE_BYTES) {
        complaints.check(found.iter().any(|name| name.starts_with(listed)), || {
            format!("rules/{listed} sees no bytes: remove it from the list")
        });
    }
}

/// Test cases are left out: some are broken on purpose.
fn shipped_yaml(complaints: &mut Complaints) {
    let mut walk = ignore::WalkBuilder::new(case::root());
    walk.hidden(false).parents(false).require_git(false).git_global(false);
    walk.filter_entry(|e| e.file_name() != ".git" && e.file_name() != "testcases");
    let mut files: Vec<_> = walk.build().map(|entry| entry.unwrap().into_path()).collect();
    files.retain(|file| file.extension().is_some_and(|end| end == "yml" || end == "yaml"));
    complaints.check(files.iter().any(|file| file.ends_with("action.yml")), || {
        "action.yml was not found".to_owned()
    });
    for file in files {
        let text = fs::read_to_string(&file).unwrap();
        let mut documents = serde_yaml::Deserializer::from_str(&text).map(serde_yaml::Value::deserialize);
        if let Some(error) = documents.find_map(Result::err) {
            complaints.add(format!("{}: {error}", file.display()));
        }
    }
}

/// No file of the package contains paths of the machine on which it was created.
fn machine_paths(complaints: &mut Complaints) {
    // Assembled from parts, so that this file does not match.
    let words = [
        concat!("/wo", "rk/"),
        concat!(".lib", "rary"),
        concat!("../sha", "red/"),
        concat!("/ho", "me/runner"),
    ];
    let root = case::root();
    let mut seen = 0;
    let mut walk = ignore::WalkBuilder::new(&root);
    walk.hidden(false).parents(false).require_git(false).git_global(false);
    walk.filter_entry(|e| e.file_name() != ".git");
    for entry in walk.build() {
        let entry = entry.unwrap();
        let path = entry.path().strip_prefix(&root).unwrap_or(Path::new("")).to_owned();
        if !entry.file_type().is_some_and(|t| t.is_file()) || path.starts_with(".ci") {
            continue;
        }
        let Ok(text) = fs::read_to_string(entry.path()) else { continue };
        seen += 1;
        for (i, line) in text.lines().enumerate() {
            // A folder inside an image has the same name.
            let is_in_image = line.contains("/target/log-dir");
            if let Some(word) = words.iter().find(|w| line.contains(**w) && !is_in_image) {
                complaints.add(format!("{}:{}: `{word}`", path.display(), i + 1));
            }
        }
    }
    complaints.check(seen > 50, || format!("only {seen} files were looked at"));
}
