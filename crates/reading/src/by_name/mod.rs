//! What the name of a file or folder suggests: a host, a stage, a backup, a script, source code or a test.
//!
//! Lists of file names belong here, so that no two modules disagree about a name. A test in
//! `testcases/harness/invariants/source_code.rs` enforces that for the packages `model`, `load` and `checks`.
//!
//! A name proves nothing. It may break a tie or make a finding less certain, and the help text or `--show-files` then says so.

mod copies;
mod endings;
mod formats;
mod hosts;
mod purposes;
mod tools;

pub use copies::*;
pub use endings::*;
pub use formats::*;
pub use hosts::*;
pub use purposes::*;
pub use tools::*;

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn letters(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_ascii_digit())
}

fn is_among(word: &str, known: &[&str]) -> bool {
    known.iter().any(|one| one.eq_ignore_ascii_case(word))
}
