//! The layers of `crates/checks` only use those below them, and the themes of `rules/` do not use each other.

use libtest_mimic::Trial;

use super::imports::Package;
use crate::harness::support::{Complaints, case, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("layers::checks only use what lies below them", in_checks),
        trial("layers::each wrong direction is found", directions),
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
    ] {
        complaints.equal(&format!("{module} may use {other}"), &is_allowed, &may_use(module, other));
    }
}

fn may_use(module: &str, other: &str) -> bool {
    match (Layer::of(module), Layer::of(other)) {
        (Layer::Theme(own), Layer::Theme(used)) => own == used || compares(module),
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
    Run,
    /// `lib.rs`, which names what other packages get.
    Exports,
}

impl<'m> Layer<'m> {
    fn of(module: &'m str) -> Layer<'m> {
        match Vec::from_iter(module.split("::"))[..] {
            ["base", ..] | ["rules"] => Layer::Base,
            ["rules", theme, ..] => Layer::Theme(theme),
            ["run", ..] => Layer::Run,
            [""] => Layer::Exports,
            _ => panic!("{module} belongs in base/, rules/ or run/"),
        }
    }
}
