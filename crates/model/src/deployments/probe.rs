//! The probes of a container in Kubernetes.

use kraftlint_knowledge::script::Script;
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::Text;

/// A startup, readiness or liveness probe.
#[derive(Debug)]
pub struct Probe {
    /// What it does.
    pub action: ProbeAction,
    /// The commands that it runs, if any.
    pub script: Script,
    /// `timeoutSeconds`.
    pub timeout: Option<Text>,
}

/// What a probe does.
#[derive(Debug)]
pub enum ProbeAction {
    /// It runs this command.
    Run(CommandWords),
    /// It only connects to this port.
    Connect(Text),
    /// It sends an HTTP request to this port.
    Get(Text),
}
