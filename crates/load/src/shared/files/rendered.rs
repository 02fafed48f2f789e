//! The files for clients and tools that were filled in for a host. They are read like those on disk.

use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// The configuration of a client or a program.
pub(crate) struct ClientFile {
    /// All of the rendered file.
    pub(crate) text: Text,
    /// Its path on the host.
    pub(crate) path: String,
    /// The name of its client.
    pub(crate) name: String,
    /// The folder from which it looks for its cluster.
    pub(crate) folder: String,
    /// Why it may have more settings.
    pub(crate) incomplete: Option<InputGap>,
}

/// A script, a unit or the command of a task.
pub(crate) struct HostScript {
    pub(crate) file: FileId,
    /// The folder from which it looks for its cluster.
    pub(crate) folder: String,
    /// Where the command is written, if it is that of a task.
    pub(crate) task: Option<Span>,
    /// It may not run, or may test that a login is refused.
    pub(crate) may_fail: bool,
    /// The files of the host that it names, by path.
    pub(crate) files: HashMap<String, Text>,
}

#[derive(Default)]
pub(crate) struct RenderedFiles {
    pub(crate) clients: Vec<ClientFile>,
    pub(crate) scripts: Vec<HostScript>,
}
