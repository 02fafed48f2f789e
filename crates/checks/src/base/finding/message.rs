//! What is wrong, in words. Nothing can read or compare a message until it is printed.

/// The message of a finding.
#[derive(Debug, Clone)]
pub(crate) struct Message(String);

impl Message {
    pub(crate) fn new(words: String) -> Message {
        Message(words)
    }

    /// Only for `run/report/print/`.
    pub(crate) fn print(&self) -> &str {
        &self.0
    }
}
