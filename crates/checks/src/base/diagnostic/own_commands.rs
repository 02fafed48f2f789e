//! The commands of kraftlint itself that a help or an error may name, if they read the user's files.
//!
//! The engine does not know the command line. The program replaces exactly these texts by commands with the paths and options of its run.

/// Accepts the findings of one rule about a change.
pub const ACCEPT: &str = "`kraftlint --since HEAD --add-ignore=REASON`";

/// Prints the plan for a change.
pub const PLAN: &str = "`kraftlint changes`";

/// Prints how to save the state of a cluster.
pub const SAVE_STATE: &str = "`kraftlint state`";

/// Writes a baseline.
pub const CREATE_BASELINE: &str = "`kraftlint baseline create`";
