//! What the name of a file or folder suggests: a host, a stage, a backup, a script, source code or a test.
//!
//! Lists of file names belong here, so that no two modules disagree about a name. A test in
//! `testcases/harness/invariants/source_code.rs` enforces that for the packages `model`, `load` and `checks`.
//!
//! A name proves nothing. It may break a tie or make a finding less certain, and the help text or `--show-files` then says so.

mod copies;
mod deployment_files;
mod endings;
mod foreign;
mod formats;
mod hosts;
mod purposes;
mod scripts;
mod stages;
mod tools;
mod variants;

pub use copies::*;
pub use deployment_files::*;
pub use endings::*;
pub use foreign::*;
pub use formats::*;
pub use hosts::*;
pub use purposes::*;
pub use scripts::*;
pub use stages::*;
pub use tools::*;
pub use variants::*;

/// Splits a name or path at every character that is neither a letter nor a digit.
fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Removes the digits at the end of `word`, so that `node1` becomes `node`.
fn without_number(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_ascii_digit())
}

/// Returns `true` if `word` equals one of `candidates`, ignoring ASCII case.
fn is_any_of(word: &str, candidates: &[&str]) -> bool {
    candidates.iter().any(|candidate| candidate.eq_ignore_ascii_case(word))
}
