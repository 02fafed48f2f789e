//! The probes of a container in Kubernetes.

use kraftlint_knowledge::script::Script;
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;

/// A startup, readiness or liveness probe.
#[derive(Debug)]
pub struct Probe {
    pub action: ProbeAction,
    /// The commands that the probe runs, if any.
    pub script: Script,
    /// `timeoutSeconds`.
    pub timeout: Option<Text>,
}

/// What a probe does.
#[derive(Debug)]
pub enum ProbeAction {
    /// Runs this command.
    Run(CommandWords),
    /// Only opens a TCP connection to this port.
    Connect(Text),
    /// Sends an HTTP request to this port.
    Get(Text),
}
