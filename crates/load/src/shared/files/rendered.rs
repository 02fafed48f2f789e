//! The client configurations and scripts that were rendered from templates for a host. They are read like files on disk.

use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// The rendered configuration file of a client or another program.
pub(crate) struct ClientFile {
    /// The whole rendered content.
    pub(crate) text: Text,
    /// The path of the file on the host.
    pub(crate) path: String,
    /// The name of the client.
    pub(crate) name: String,
    /// The folder in which the search for the client's cluster starts.
    pub(crate) folder: String,
    /// The reason why the client may have more settings than this file shows.
    pub(crate) incomplete: Option<InputGap>,
}

/// A script, a systemd unit or the command of an Ansible task that runs on a host.
pub(crate) struct HostScript {
    pub(crate) file: FileId,
    /// The folder in which the search for the cluster that the script connects to starts.
    pub(crate) folder: String,
    /// The location of the command, if it belongs to a task.
    pub(crate) task: Option<Span>,
    /// The script may not run, or may be expected to fail, as in a test that authentication is refused.
    pub(crate) may_fail: bool,
    /// The content of the host's files that the script mentions, by path.
    pub(crate) files: HashMap<String, Text>,
}

/// The rendered files that have not been read yet.
#[derive(Default)]
pub(crate) struct RenderedFiles {
    pub(crate) clients: Vec<ClientFile>,
    pub(crate) scripts: Vec<HostScript>,
}
