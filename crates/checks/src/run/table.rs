//! The table of all checks. A rule that has a page but no check does not compile.

use crate::base::check::Check;
use crate::base::diagnostic::code::{self, Code};
use crate::rules::{
    address, changes, clients, containers, files, identity, image, keys, neighbours, platform, quorum,
    replication, security, sizes, startup, state, storage, syntax,
};

/// The table of checks, a part for each theme.
pub(crate) const CHECKS: [&[Check]; 23] = [
    syntax::CHECKS,
    files::CHECKS,
    quorum::CHECKS,
    identity::CHECKS,
    address::CHECKS,
    startup::CHECKS,
    security::CHECKS,
    storage::CHECKS,
    replication::CHECKS,
    sizes::CHECKS,
    keys::CHECKS,
    image::CHECKS,
    containers::CHECKS,
    clients::CHECKS,
    neighbours::CHECKS,
    state::CHECKS,
    changes::CHECKS,
    platform::ansible::CHECKS,
    platform::docker::CHECKS,
    platform::kubernetes::CHECKS,
    platform::kubernetes::bitnami::CHECKS,
    platform::kubernetes::changes::CHECKS,
    platform::kubernetes::strimzi::CHECKS,
];

/// These run after all others, when it is known which comments were used.
const ABOUT_COMMENTS: &[Code] = &[Code::KL901, Code::KL902];

/// Stops the build if a rule has a page but no check, and names the rule.
#[expect(clippy::indexing_slicing, reason = "runs in the compiler")]
const _: () = {
    const fn has(rules: &[Code], rule: Code) -> bool {
        let mut i = 0;
        while i < rules.len() && rules[i] as usize != rule as usize {
            i += 1;
        }
        i < rules.len()
    }
    let mut rule = 0;
    while rule < code::META.len() {
        let mut is_checked = has(ABOUT_COMMENTS, code::META[rule].code);
        let mut theme = 0;
        while theme < CHECKS.len() {
            let mut check = 0;
            while check < CHECKS[theme].len() {
                is_checked |= has(CHECKS[theme][check].rules, code::META[rule].code);
                check += 1;
            }
            theme += 1;
        }
        if !is_checked {
            panic!("{}", code::META[rule].id); // has no row in the `CHECKS` of its theme
        }
        rule += 1;
    }
};
