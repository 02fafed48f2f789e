//! Which files a platform must be able to read before it starts a node.

use crate::base::prelude::*;
use kraftlint_reading::source::Sources;

/// Compose reads all files of a project or none, and kubectl each manifest by itself. Any manifest beside the
/// resource of an operator may have its pools.
pub(crate) fn is_needed_by(model: &Model, sources: &Sources, file: FileId, node: &Node) -> bool {
    if node.operator_member.is_some() {
        return path::parent(sources.name(file)) == node.folder;
    }
    let project = model.deployment_of(node.process).filter(|own| !own.is_kubernetes());
    file == node.anchor.file || project.is_some_and(|own| own.files.contains(&file))
}
