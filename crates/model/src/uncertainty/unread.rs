//! Input that looks like a Kafka deployment but was not read in full, and the settings and limits that were recovered from it.

use crate::kafka::node::Node;
use crate::table::NodeRef;
use kraftlint_reading::source::{FileId, Span};

/// Input that looks like a Kafka deployment, but was not read.
#[derive(Debug, Clone)]
pub struct UnreadDeployment {
    /// The text by which the deployment was recognised.
    pub span: Span,
    pub kind: UnreadKind,
}

/// The kind of input that was not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UnreadKind {
    /// A Helm chart, with the names of its values files.
    Chart(Vec<String>),
    /// A command or a resource that installs a chart.
    Release,
    /// Values for a chart that is not among the checked files.
    Values,
    /// A kustomization that changes Kafka's manifests, or fetches them.
    Overlay,
    /// Input that Helm or Kustomize should have rendered.
    NotRendered {
        /// A chart, a values file or an overlay.
        input_kind: &'static str,
        /// Why rendering was refused, or the tool's error message.
        reason: String,
        /// The files that the tool may quote.
        inputs: Vec<FileId>,
    },
    /// A resource of this kind for an operator.
    Resource(String),
    /// A container that runs Kafka in an unknown image or with unknown settings.
    Pod,
    /// A StatefulSet with more `replicas` than this limit.
    ManyPods(u32),
    /// A manifest that is not valid YAML, with the reason and the construct around the fault.
    BrokenManifest(String, Option<Span>),
    /// An Ansible inventory.
    Inventory,
    /// The variables of one host or stage.
    EnvFile,
    /// A template of a server's settings.
    Template,
    /// Any other file with the settings of a server.
    Settings,
    /// The first source file beyond this limit on the number of files.
    ManySources(usize),
    /// A source file that is larger than this limit in bytes.
    LargeSource(usize),
}

/// A size limit that was found by its name, without the program that it belongs to.
#[derive(Debug, Clone, Copy)]
pub struct UnattributedSizeLimit {
    /// Where the limit is set.
    pub place: Span,
    /// The limit in bytes, if it is known.
    pub bytes: Option<i64>,
}

/// Lines of a template or a script that take effect together, although the whole file was not followed.
#[derive(Debug)]
pub struct Excerpt {
    /// The settings in the lines, with a hole for each value that is filled in or set twice. This node is not part of the model.
    pub node: Node,
    /// The node that was made of other parts of the same file.
    pub part_of: Option<NodeRef>,
    /// Whether a condition selects some of the lines.
    pub is_branch: bool,
    /// Whether the lines belong to a service that runs together with the other services of its file.
    pub is_service: bool,
    /// Whether several hosts seem to get these lines, while nothing near the lines sets a node id.
    pub is_shared_by_hosts: bool,
    /// Whether something near the lines may forward another port to the controller listener.
    pub may_forward: bool,
}
