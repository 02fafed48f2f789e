//! The kraftlint commands that help texts and errors recommend, and that need the paths of the user's files.
//!
//! The checks do not know the command line. The binary searches its output for exactly these texts, and replaces them
//! by commands with the paths and options of the current run.

/// Accepts the findings of one rule about a change.
pub const ACCEPT: &str = "`kraftlint --since HEAD --add-ignore=REASON`";

/// Starts the step of a help text that leads to the plan. The plan repeats the steps before and after it.
pub(crate) const IF_FINDING_REMAINS: &str = "If this finding remains, accept it with";

/// Starts a piece of advice that the plan repeats between stopping and starting the node.
pub(crate) const WHILE_STOPPED: &str = "While the node is stopped,";

/// Prints the plan for a change.
pub const PLAN: &str = "`kraftlint changes`";

/// Prints how to save the state of a cluster.
pub const SAVE_STATE: &str = "`kraftlint state`";

/// Writes a baseline.
pub const CREATE_BASELINE: &str = "`kraftlint baseline create`";
