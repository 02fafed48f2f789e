//! What is wrong, in words. Nothing can read or compare a message until it is printed.

/// The message of a finding.
#[derive(Debug, Clone)]
pub(crate) struct FindingMessage(String);

impl FindingMessage {
    pub(crate) fn new(words: String) -> FindingMessage {
        FindingMessage(words)
    }

    /// Only for `run/report/print/`.
    pub(crate) fn print(&self) -> &str {
        &self.0
    }
}
