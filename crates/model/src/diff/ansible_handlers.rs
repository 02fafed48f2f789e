//! What Ansible's tasks leave on a host, and which restarts they trigger. Ansible runs a handler whenever its task changes something,
//! even if that is only a comment in a file.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What one iteration of a task leaves on a host.
#[derive(Debug)]
pub struct TaskOutcome {
    /// Where the task is.
    pub task: Span,
    /// The path of the file that the task writes.
    pub path: Option<String>,
    /// The text of the written file, if it was rendered. It is never shown.
    pub text: Option<Text>,
    /// A digest of the task's options and of every byte of its file.
    pub digest: u64,
    /// The restart that is triggered if the outcome differs from what the host has.
    pub restart: Option<RestartHandler>,
}

/// A handler that restarts Kafka, or a task that does so if another one has changed something.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RestartHandler {
    /// False if the handler only restarts or runs something that may be Kafka.
    pub is_certain: bool,
    /// Whether the handler is known to run on several hosts at the same time.
    pub is_parallel: bool,
    pub place: Span,
}

impl TaskOutcome {
    /// The value of `process.roles` in the written file, if that file sets the key.
    pub fn roles(&self) -> Option<&str> {
        let mut lines = self.text.as_ref()?.as_str().lines();
        let value = lines.find_map(|line| line.trim().strip_prefix("process.roles"))?;
        Some(value.trim_start_matches([' ', '=', ':']))
    }
}
