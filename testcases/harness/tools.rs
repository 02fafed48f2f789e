//! The programs of others that some tests need.

use std::env;
use std::path::PathBuf;

const TOOLS: [&str; 3] = ["helm", "kustomize", "kubectl"];

/// Are the tests that need the tools left out?
pub(super) fn are_skipped() -> bool {
    // CI sets this, so that it never skips them.
    let is_required = env::var_os("KRAFTLINT_TEST_TOOLS").is_some();
    let has_tools = TOOLS.iter().all(|tool| find(tool).is_some());
    !has_tools && !is_required
}

pub(super) fn find(tool: &str) -> Option<PathBuf> {
    let name = format!("{tool}{}", env::consts::EXE_SUFFIX);
    let folders = env::var_os("PATH").unwrap_or_default();
    env::split_paths(&folders).map(|folder| folder.join(&name)).find(|program| program.is_file())
}
