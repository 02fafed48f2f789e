//! What Ansible's tasks leave on a host, and which restarts they trigger. Ansible runs a handler whenever its task changes something,
//! even if that is only a comment in a file.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What one round of a task leaves on a host.
#[derive(Debug)]
pub struct TaskOutcome {
    /// Where the task is.
    pub task: Span,
    /// The path of the file that it writes.
    pub path: Option<String>,
    /// The text of that file, if it is filled in. It is never shown.
    pub text: Option<Text>,
    /// Stands for the options of the task, and for each byte of its file.
    pub digest: u64,
    /// What runs if it differs from what the host has.
    pub restart: Option<RestartHandler>,
}

/// A handler that restarts Kafka, or a task that does so if another one has changed something.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RestartHandler {
    /// Otherwise it restarts or runs something that may be Kafka.
    pub is_certain: bool,
    /// It is known to run on several hosts at the same time.
    pub is_parallel: bool,
    /// Where it is.
    pub place: Span,
}

impl TaskOutcome {
    /// The value of `process.roles`, if the file has the settings of a node.
    pub fn roles(&self) -> Option<&str> {
        let mut lines = self.text.as_ref()?.as_str().lines();
        let value = lines.find_map(|line| line.trim().strip_prefix("process.roles"))?;
        Some(value.trim_start_matches([' ', '=', ':']))
    }
}
