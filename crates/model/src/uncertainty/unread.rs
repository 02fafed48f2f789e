//! What looks like a Kafka deployment, but was not read.

use crate::kafka::node::Node;
use crate::table::NodeRef;
use kraftlint_reading::source::{FileId, Span};

/// Something that was not read.
#[derive(Debug, Clone)]
pub struct UnreadDeployment {
    /// The sign by which it was recognised.
    pub span: Span,
    /// What it is.
    pub form: UnreadKind,
}

/// What it is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UnreadKind {
    /// A Helm chart, with the names of its values files.
    Chart(Vec<String>),
    /// A command or a resource that installs a chart.
    Release,
    /// Values for a chart that is not here.
    Values,
    /// A kustomization that changes Kafka's manifests, or fetches them.
    Overlay,
    /// Something that Helm or Kustomize should have rendered.
    NotRendered {
        /// A chart, a values file or an overlay.
        what: &'static str,
        /// Why it was refused, or the message of the tool.
        reason: String,
        /// The files that the tool may quote.
        inputs: Vec<FileId>,
    },
    /// A resource of this kind for an operator.
    Resource(String),
    /// A container that runs Kafka in an unknown image or with unknown settings.
    Pod,
    /// The `replicas` of a StatefulSet, which are more than this many.
    ManyPods(u32),
    /// A manifest that is not valid YAML, with the reason and the construct around the fault.
    BrokenManifest(String, Option<Span>),
    /// The hosts of Ansible.
    Inventory,
    /// The variables of one host or stage.
    EnvFile,
    /// A template of a server's settings.
    Template,
    /// Any other file with the settings of a server.
    Settings,
    /// The first source file beyond the limit on their number.
    ManySources(usize),
    /// A source file beyond the limit on its bytes.
    LargeSource(usize),
}

/// A size limit that was found by its name, without the program that it belongs to.
#[derive(Debug, Clone, Copy)]
pub struct LooseLimit {
    /// Where it is set.
    pub place: Span,
    /// Its value, if that is known.
    pub bytes: Option<i64>,
}

/// Lines of a template or a script that take effect together, although the whole file was not followed.
#[derive(Debug)]
pub struct Excerpt {
    /// Their settings, with a hole for all that is filled in or set twice. It is not a node of the model.
    pub node: Node,
    /// The node that was made of other parts of the same file.
    pub part_of: Option<NodeRef>,
    /// A condition chooses some of the lines.
    pub is_branch: bool,
    /// It is a service that runs beside the others of its file.
    pub is_service: bool,
    /// Several hosts seem to get these lines, and nothing near them sets a node id.
    pub is_shared: bool,
    /// Something near them may forward another port to the controller listener.
    pub may_forward: bool,
}
