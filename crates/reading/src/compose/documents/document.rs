//! One YAML document of a compose file, and how strictly Compose checks it.

use crate::compose::merged_files::ScopedNode;
use crate::compose::values::InterpolatedFile;
use crate::yaml::NodeId;

/// The reason why a document is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DocumentRole {
    /// The document is in one of the project's files, or in a file that they include.
    Project,
    /// The document is in a file that `extends` names. Compose ignores its `include`, and does not validate it against the schema.
    Extended,
}

/// A YAML document that is being read.
#[derive(Clone, Copy)]
pub(super) struct ComposeDocument<'v> {
    pub(super) values: &'v InterpolatedFile,
    pub(super) root: NodeId,
    /// The index of the scope in which the document is interpolated.
    pub(super) scope: u32,
    pub(super) role: DocumentRole,
}

impl ComposeDocument<'_> {
    /// Returns `true` if violations of the schema are reported. A template is exempt, because Compose only sees its rendered form.
    pub(super) fn is_validated(self) -> bool {
        self.role == DocumentRole::Project && !self.values.file.is_template
    }

    /// Combines a node of this document with its file and scope.
    pub(super) fn scoped(self, node: NodeId) -> ScopedNode {
        ScopedNode { file: self.values.tree().file(), node, scope: self.scope }
    }
}
