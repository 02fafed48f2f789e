//! Answers whether the readers have made use of a file.

use std::cell::OnceCell;

use crate::shared::prelude::*;
use kraftlint_model::files::note::FileNote;

/// What the readers have made of each file. The sets of files are built on first use.
pub(super) struct FileUsage<'a> {
    model: &'a Model,
    /// The readers' notes about files, sorted by path.
    notes: &'a [FileNote],
    node_files: OnceCell<HashSet<FileId>>,
    deployment_files: OnceCell<HashSet<FileId>>,
}

impl<'a> FileUsage<'a> {
    pub(super) fn new(model: &'a Model, notes: &'a [FileNote]) -> FileUsage<'a> {
        FileUsage { model, notes, node_files: OnceCell::new(), deployment_files: OnceCell::new() }
    }

    /// Returns `true` if a reader has noted that it uses the file at `path`.
    pub(super) fn is_used(&self, path: &str) -> bool {
        let Ok(index) = self.notes.binary_search_by(|note| note.path.as_str().cmp(path)) else {
            return false;
        };
        self.notes.get(index).is_some_and(|note| note.is_used)
    }

    pub(super) fn contributes_to_node(&self, file: FileId) -> bool {
        self.node_files.get_or_init(|| files_of_nodes(self.model)).contains(&file)
    }

    /// Returns `true` if `file` defines a deployment outside Kubernetes, such as a Compose project.
    pub(super) fn is_deployment_file(&self, file: FileId) -> bool {
        self.deployment_files.get_or_init(|| self.model.non_kubernetes_files()).contains(&file)
    }
}

/// Returns the files that define a node, or that contain one of its settings, its start commands or its gap.
pub(crate) fn files_of_nodes(model: &Model) -> HashSet<FileId> {
    let mut files = HashSet::default();
    for node in &model.nodes {
        files.extend(node.files.iter().copied().chain(node.settings_gap.iter().map(|gap| gap.span.file)));
        files.extend(node.settings.iter().flat_map(|setting| [setting.name.file(), setting.value.file()]));
        files.extend(node.starts.iter().map(|start| start.span.file));
    }
    files
}
