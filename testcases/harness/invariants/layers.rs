//! Imports go one way. The layers of `crates/checks` only use those below them, the themes of `rules/` do not use each other, and the
//! phases of loading only use those before them.

use std::fs;

use libtest_mimic::Trial;

use super::imports::Package;
use crate::harness::support::{Complaints, case, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("layers::checks only use what lies below them", in_checks),
        trial("layers::each wrong direction is found", directions),
        trial("layers::phases of loading only use those before them", in_loading),
    ]
}

fn in_checks(complaints: &mut Complaints) {
    let needs = Package::read(&case::root().join("crates/checks/src")).needs();
    complaints.check(needs.len() > 500, || format!("only {} modules were found", needs.len()));

    for (module, others) in &needs {
        for other in others {
            complaints.check(may_use(module, other), || {
                format!("{module} uses {other}: move what they share to base/")
            });
        }
    }
}

/// The files of `crates/load/src` that declare their modules in the order in which these may use each other.
const ORDERED: [(&str, &str); 7] = [
    ("", "lib.rs"),
    ("select::", "select/mod.rs"),
    ("nodes::", "nodes/mod.rs"),
    ("compose_starts::", "compose_starts/mod.rs"),
    ("uncertainty::", "uncertainty/mod.rs"),
    ("clients::", "clients/mod.rs"),
    ("diff::", "diff/mod.rs"),
];

fn in_loading(complaints: &mut Complaints) {
    let folder = case::root().join("crates/load/src");
    let needs = Package::read(&folder).needs();
    let mut compared = 0;
    for (prefix, file) in ORDERED {
        let text = fs::read_to_string(folder.join(file)).unwrap();
        let order =
            Vec::from_iter(text.lines().filter_map(|line| line.split_once("mod ")?.1.strip_suffix(';')));
        complaints.check(order.len() > 1, || format!("{file} declares no modules"));
        let position = |module: &str| {
            let name = module.strip_prefix(prefix)?.split("::").next()?;
            order.iter().position(|declared| *declared == name)
        };

        for (module, others) in &needs {
            for other in others {
                let Some((own, used)) = position(module).zip(position(other)) else { continue };
                compared += 1;
                complaints
                    .check(used <= own, || format!("{module} uses {other}, which {file} declares later"));
            }
        }
    }
    complaints.check(compared > 500, || format!("only {compared} imports were found"));
}

fn directions(complaints: &mut Complaints) {
    for (module, other, is_allowed) in [
        ("base::a", "rules::quorum::b", false),
        ("base::changes::a", "run::b", false),
        ("rules::changes::a", "run::b", false),
        ("rules::quorum::a", "rules::sizes::b", false),
        ("rules::quorum::a", "rules::changes::b", false),
        ("rules::quorum::a", "rules::quorum::b", true),
        ("rules::changes::a", "rules::quorum::b", true),
        ("run::a", "rules::quorum::b", true),
        ("logs::a", "rules::quorum::b", true),
        ("rules::quorum::a", "logs::b", false),
        ("logs::a", "run::b", false),
        ("run::a", "logs::b", false),
    ] {
        complaints.equal(&format!("{module} may use {other}"), &is_allowed, &may_use(module, other));
    }
}

fn may_use(module: &str, other: &str) -> bool {
    match (Layer::of(module), Layer::of(other)) {
        (Layer::Theme(own), Layer::Theme(used)) => own == used || compares(module),
        (Layer::Run, Layer::Logs) => false,
        (own, used) => used <= own,
    }
}

/// Does it compare two revisions, or the files with a saved state? That touches every theme.
fn compares(module: &str) -> bool {
    module.split("::").any(|part| part == "changes" || part == "state")
}

/// From the bottom to the top.
#[derive(PartialEq, PartialOrd)]
enum Layer<'m> {
    Base,
    Theme(&'m str),
    Logs,
    Run,
    /// `lib.rs`, which names what other packages get.
    Exports,
}

impl<'m> Layer<'m> {
    fn of(module: &'m str) -> Layer<'m> {
        match Vec::from_iter(module.split("::"))[..] {
            ["base", ..] | ["rules"] => Layer::Base,
            ["rules", theme, ..] => Layer::Theme(theme),
            ["logs", ..] => Layer::Logs,
            ["run", ..] => Layer::Run,
            [""] => Layer::Exports,
            _ => panic!("{module} belongs in base/, rules/, logs/ or run/"),
        }
    }
}
